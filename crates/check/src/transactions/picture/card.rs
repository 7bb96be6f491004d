//! The box of a transaction: its name, a row for each step, and its place in the file.

use super::svg::{BOLD, BORDER, CENTRED, DASHED, INK, PANEL, RED, RIGHT, RULE, SOFT};
use super::svg::{Frame, Svg, fitted, width_of};
use crate::read::record::Status;
use crate::transactions::result::{StepRecord, TransactionRecord};
use synod_types::words::counted;

/// The heights of the name, of a step, and of a line of small print.
const HEAD: i32 = 38;
const ROW: i32 = 36;
const NOTE: i32 = 20;
const PADDING: i32 = 14;
const NAME_SIZE: i32 = 17;
const STEP_SIZE: i32 = 15;
const NOTE_SIZE: i32 = 12;

pub(super) enum Card<'a> {
    Transaction(&'a TransactionRecord),
    /// Stands for this many transactions of a long cycle.
    Omitted(usize),
}

impl Card<'_> {
    /// The width at which no text is cut.
    pub(super) fn width(&self) -> i32 {
        let Card::Transaction(it) = self else { return 250 };
        let step =
            |step| verb_width(it) + width_of(&key(step), STEP_SIZE) + value_width(step) + PADDING;
        let head = width_of(&it.name, NAME_SIZE) + PADDING + width_of(outcome(it), NOTE_SIZE);
        let notes = notes(it).into_iter().map(|note| width_of(&note, NOTE_SIZE));
        it.steps.iter().map(step).chain(notes).fold(head, i32::max) + 2 * PADDING
    }

    pub(super) fn height(&self) -> i32 {
        let Card::Transaction(it) = self else { return HEAD };
        HEAD + ROW * it.steps.len() as i32 + NOTE * notes(it).len() as i32 + 8
    }

    /// The distance from the top at which an arrow meets a step, or else the name.
    pub(super) fn port(&self, step: Option<usize>) -> i32 {
        match (self, step) {
            (Card::Transaction(it), Some(step)) if step < it.steps.len() => {
                HEAD + ROW * step as i32 + ROW / 2
            }
            _ => HEAD / 2,
        }
    }

    pub(super) fn draw(
        &self,
        svg: &mut Svg,
        frame: Frame,
        colour_of: &dyn Fn(usize) -> Option<&'static str>,
    ) {
        let Frame { x, y, width, .. } = frame;
        let it = match self {
            Card::Transaction(it) => it,
            Card::Omitted(count) => {
                svg.rect(frame, 10, [PANEL, BORDER], DASHED);
                let words = counted(*count, "more transaction");
                return svg.text((x + width / 2, y + HEAD / 2), &words, STEP_SIZE, SOFT, CENTRED);
            }
        };
        svg.open("anomaly-box", &it.name);
        draw_head(svg, frame, it);
        let mut top = y + HEAD;
        for (number, step) in it.steps.iter().enumerate() {
            let colour = colour_of(number).or(step.marked.then_some(RED));
            draw_step(svg, Frame { y: top, height: ROW, ..frame }, step, verb_width(it), colour);
            top += ROW;
        }
        for note in notes(it) {
            let note = fitted(&note, NOTE_SIZE, width - 2 * PADDING);
            svg.text((x + PADDING, top + NOTE / 2 + 4), &note, NOTE_SIZE, SOFT, "");
            top += NOTE;
        }
        svg.close();
    }
}

fn draw_head(svg: &mut Svg, frame: Frame, it: &TransactionRecord) {
    let Frame { x, y, width, .. } = frame;
    let (border, colour, weight) =
        if it.status == Status::Fail { (RED, RED, BOLD) } else { (BORDER, SOFT, "") };
    svg.rect(frame, 10, [PANEL, border], if it.status == Status::Ok { "" } else { DASHED });
    svg.rect(
        Frame { x: x + 1, y: y + HEAD - 1, width: width - 2, height: 1 },
        0,
        [RULE, "none"],
        "",
    );
    let name = fitted(&it.name, NAME_SIZE, width - 3 * PADDING - width_of(outcome(it), NOTE_SIZE));
    svg.text((x + PADDING, y + HEAD / 2), &name, NAME_SIZE, INK, BOLD);
    svg.text(
        (x + width - PADDING, y + HEAD / 2),
        outcome(it),
        NOTE_SIZE + 1,
        colour,
        &[RIGHT, weight].concat(),
    );
}

/// A step without a colour is not part of the anomaly.
fn draw_step(svg: &mut Svg, row: Frame, step: &StepRecord, verb_width: i32, colour: Option<&str>) {
    let (key, middle) = (key(step), row.y + ROW / 2);
    svg.open("anomaly-step", &format!("{} {key}: {}", verb(step), step.value));
    if let Some(colour) = colour {
        let band = Frame { x: row.x + 1, y: row.y + 1, width: row.width - 2, height: ROW - 2 };
        svg.rect(band, 0, [colour, "none"], r#" fill-opacity="0.09""#);
    }
    let room = row.width - 3 * PADDING - verb_width;
    let key = fitted(&key, STEP_SIZE, (room - value_width(step)).max(room * 2 / 5));
    let width = value_width(step).min(room - width_of(&key, STEP_SIZE));
    svg.text((row.x + PADDING, middle), verb(step), STEP_SIZE - 1, SOFT, "");
    svg.text((row.x + PADDING + verb_width, middle), &key, STEP_SIZE, INK, BOLD);
    // A value that is written is filled, and a value that is read is outlined.
    let (paint, ink) = match colour {
        Some(colour) if step.verb == "read" => ([PANEL, colour], colour),
        Some(colour) => ([colour, colour], PANEL),
        None if step.verb == "read" => ([PANEL, RULE], SOFT),
        None => ([RULE, RULE], SOFT),
    };
    let x = row.x + row.width - PADDING - width;
    svg.rect(Frame { x, y: middle - 12, width, height: 24 }, 6, paint, "");
    let value = fitted(value(step), STEP_SIZE, width - PADDING);
    svg.text((x + width / 2, middle), &value, STEP_SIZE, ink, CENTRED);
    svg.close();
}

fn verb(step: &StepRecord) -> &str {
    if step.verb == "append" { "append to" } else { &step.verb }
}

fn verb_width(it: &TransactionRecord) -> i32 {
    it.steps.iter().map(|step| width_of(verb(step), STEP_SIZE - 1)).fold(0, i32::max) + 4
}

/// A key that is a bare number would look like a value.
fn key(StepRecord { key, .. }: &StepRecord) -> String {
    if key.parse::<i128>().is_ok() { format!("key {key}") } else { key.clone() }
}

/// Without a space, an empty list looks like a missing character.
fn value(step: &StepRecord) -> &str {
    if step.value == "[]" { "[ ]" } else { &step.value }
}

fn value_width(step: &StepRecord) -> i32 {
    width_of(value(step), STEP_SIZE) + PADDING
}

fn outcome(it: &TransactionRecord) -> &'static str {
    match it.status {
        Status::Ok => "committed",
        Status::Fail => "✕ aborted",
        Status::Unknown => "no answer",
    }
}

/// The small print. A transaction with the line 0 is from no file.
fn notes(it: &TransactionRecord) -> Vec<String> {
    let others =
        (it.other_steps > 0).then(|| format!("and {}", counted(it.other_steps, "other step")));
    let place = (it.call_line > 0).then(|| match it.end_line.filter(|end| *end != it.call_line) {
        Some(end) => format!("process {}, lines {} and {end}", it.process, it.call_line),
        None => format!("process {}, line {}", it.process, it.call_line),
    });
    others.into_iter().chain(place).collect()
}
