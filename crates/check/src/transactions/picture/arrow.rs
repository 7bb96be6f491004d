//! An arrow with its label. The step at its start, the label and the step at its end read as a sentence.

use super::ring::Route;
use super::svg::{BLUE, BROWN, CENTRED, DASHED, Frame, PANEL, RED, SOFT, Svg, VIOLET, width_of};
use crate::transactions::anomaly::Dependency;
use crate::transactions::result::{EdgeRecord, TransactionRecord};

const LABEL_HEIGHT: i32 = 28;
const TEXT_SIZE: i32 = 14;

/// The number of a box, and one of its steps. Without a step it means the whole transaction.
type End = (usize, Option<usize>);

pub(super) struct Arrow<'a> {
    pub ends: [End; 2],
    pub colour: &'static str,
    /// The letter of the sentence that explains it, or a symbol.
    badge: String,
    words: &'static str,
    tooltip: &'a str,
    has_head: bool,
}

impl<'a> Arrow<'a> {
    pub(super) fn of(
        edge: &'a EdgeRecord,
        number: usize,
        [from, to]: [usize; 2],
        target: &TransactionRecord,
    ) -> Arrow<'a> {
        let appends = target.steps.iter().any(|step| step.verb == "append");
        let (words, colour) = match edge.kind {
            Dependency::Ww if appends => ("is followed by", VIOLET),
            Dependency::Ww => ("is replaced by", VIOLET),
            Dependency::Wr => ("is seen by", BLUE),
            Dependency::Rw => ("does not see", RED),
            Dependency::Process => ("same process", BROWN),
            Dependency::Realtime => ("ends before", BROWN),
        };
        let ends = [(from, edge.from_step), (to, edge.to_step)];
        Arrow { ends, colour, badge: letters(number), words, tooltip: &edge.text, has_head: true }
    }

    /// Leads to or from the part of a cycle that is left out.
    pub(super) fn omitted(from: usize, to: usize) -> Arrow<'a> {
        let (ends, tooltip) = ([(from, None), (to, None)], "The cycle continues.");
        Arrow {
            ends,
            colour: SOFT,
            badge: "…".into(),
            words: "comes before",
            tooltip,
            has_head: true,
        }
    }

    pub(super) fn contradiction(ends: [End; 2]) -> Arrow<'a> {
        let tooltip = "These steps contradict each other.";
        Arrow {
            ends,
            colour: RED,
            badge: "!".into(),
            words: "contradicts",
            tooltip,
            has_head: false,
        }
    }

    pub(super) fn label_width(&self) -> i32 {
        LABEL_HEIGHT + width_of(self.words, TEXT_SIZE) + 10
    }

    pub(super) fn draw(&self, svg: &mut Svg, Route { points, label: (x, y) }: &Route) {
        let [start, .., before, end] = points[..] else { return };
        let Arrow { colour, .. } = *self;
        svg.open("anomaly-arrow", self.tooltip);
        svg.line(points, colour, if self.ends[0].1.is_some() { "" } else { DASHED });
        svg.dot(start, 4, colour);
        match self.has_head {
            true => svg.head(end, (end.0 - before.0).signum(), colour),
            false => svg.dot(end, 4, colour),
        }
        let (width, radius) = (self.label_width(), LABEL_HEIGHT / 2);
        let frame = Frame { x: *x, y: y - radius, width, height: LABEL_HEIGHT };
        svg.rect(frame, radius, [PANEL, colour], "");
        svg.dot((x + radius, *y), radius - 4, colour);
        svg.text((x + radius, *y), &self.badge, 12, PANEL, CENTRED);
        svg.text((x + width / 2 + 10, *y), self.words, TEXT_SIZE, colour, CENTRED);
        svg.close();
    }
}

/// Counts from 1 as a list in HTML does: a to z, then aa. A digit would look like a value.
fn letters(number: usize) -> String {
    let Some(index) = number.checked_sub(1) else { return String::new() };
    format!("{}{}", letters(index / 26), char::from(b'a' + (index % 26) as u8))
}
