//! What all charts share: a title, a legend, a time axis, and a shade for the times with a fault.

use crate::recording::{FaultKind, Recording};
use crate::time::in_seconds;
use std::collections::BTreeSet;
use std::ops::Range;

pub const LEFT: f64 = 76.0;
pub const RIGHT: f64 = 930.0;
pub const TOP: f64 = 64.0;
const WIDTH: f64 = 960.0;

// The light colours of www/app/base.css.
pub const TONES: [&str; 5] = ["#00789c", "#7a4fc4", "#5c6b1f", "#b5327c", "#2f5bd0"];
pub const BAD: &str = "#b3261e";
pub const WARN: &str = "#c98a00";
pub const SOFT: &str = "#555c6b";
const GRID: &str = "#e4e1d8";
const SHADE: &str = "#f9e7e5";

/// A chart that is being drawn.
pub struct Plot {
    title: String,
    times: Range<u64>,
    bottom: f64,
    /// Where the next entry of the legend begins.
    legend_x: f64,
    markup: String,
}

impl Plot {
    pub fn new(title: &str, run: &Recording, times: Range<u64>, height: f64) -> Plot {
        let mut plot = Plot {
            title: escaped(title),
            times: times.start..times.end.max(times.start + 1000),
            bottom: TOP + height,
            legend_x: LEFT,
            markup: String::new(),
        };
        plot.draw_faults(run);
        plot.draw_time_axis();
        plot
    }

    pub fn x(&self, time: u64) -> f64 {
        let Range { start, end } = self.times;
        LEFT + (RIGHT - LEFT) * (time.clamp(start, end) - start) as f64 / (end - start) as f64
    }

    /// The height at a share of the vertical axis, from 0 at the bottom to 1 at the top.
    pub fn y(&self, share: f64) -> f64 {
        self.bottom - share * (self.bottom - TOP)
    }

    pub fn add(&mut self, markup: &str) {
        self.markup += markup;
    }

    pub fn path(&mut self, data: &str, colour: &str, width: f64) {
        self.add(&format!(
            r#"<path d="{data}" fill="none" stroke="{colour}" stroke-width="{width}"/>"#
        ));
    }

    pub fn text(&mut self, x: f64, y: f64, anchor: &str, text: &str) {
        let (y, text) = (y + 4.0, escaped(text));
        self.add(&format!(r#"<text x="{x:.0}" y="{y:.0}" text-anchor="{anchor}">{text}</text>"#));
    }

    /// Draws a horizontal line with a label on its left.
    pub fn row(&mut self, y: f64, label: &str) {
        self.path(&format!("M{LEFT} {y:.0}H{RIGHT}"), GRID, 1.0);
        self.text(LEFT - 8.0, y, "end", label);
    }

    pub fn legend(&mut self, colour: &str, label: &str) {
        self.path(&format!("M{} 44h4", self.legend_x + 5.0), colour, 10.0);
        self.text(self.legend_x + 20.0, 44.0, "start", label);
        self.legend_x += 40.0 + 7.0 * label.chars().count() as f64;
    }

    pub fn finish(self) -> String {
        let (Plot { title, markup, .. }, height) = (&self, self.bottom + 34.0);
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {WIDTH} {height}\" role=\"img\" \
             aria-label=\"{title}\" font-family=\"Inter, system-ui, sans-serif\" font-size=\"13\" \
             fill=\"{SOFT}\" stroke-linecap=\"round\" stroke-linejoin=\"round\">\
             <rect width=\"{WIDTH}\" height=\"{height}\" fill=\"#fff\"/>\
             <text x=\"{LEFT}\" y=\"24\" font-size=\"16\" font-weight=\"600\" fill=\"#1d2230\">{title}</text>\
             {markup}</svg>\n"
        )
    }

    fn draw_faults(&mut self, run: &Recording) {
        let mut spans = fault_spans(run);
        spans.retain(|span| span.start < self.times.end && span.end > self.times.start);
        for span in &spans {
            let (from, to, bottom) = (self.x(span.start), self.x(span.end), self.bottom);
            self.add(&format!(
                r#"<path d="M{from:.1} {TOP}H{to:.1}V{bottom}H{from:.1}Z" fill="{SHADE}"/>"#
            ));
        }
        if !spans.is_empty() {
            self.legend(SHADE, "during a fault");
        }
    }

    fn draw_time_axis(&mut self) {
        let Range { start, end } = self.times;
        let step = round_step((end - start) / 10);
        for time in (start.div_ceil(step)..=end / step).map(|count| count * step) {
            let x = self.x(time);
            self.path(&format!("M{x:.0} {TOP}V{}", self.bottom), GRID, 1.0);
            self.text(x, self.bottom + 16.0, "middle", &format!("{} s", in_seconds(time)));
        }
    }
}

/// The times in which a link was cut, or a node was killed or paused.
pub fn fault_spans(run: &Recording) -> Vec<Range<u64>> {
    let (mut spans, mut since) = (Vec::new(), None);
    // `None` stands for the network.
    let mut broken = BTreeSet::new();
    for fault in &run.faults {
        match &fault.kind {
            FaultKind::Partition(links) if !links.is_empty() => broken.insert(None),
            FaultKind::Partition(_) | FaultKind::Heal => broken.remove(&None),
            FaultKind::Kill(node) | FaultKind::Pause(node) => broken.insert(Some(*node)),
            FaultKind::Restart(node) | FaultKind::Resume(node) => broken.remove(&Some(*node)),
        };
        if broken.is_empty() {
            spans.extend(since.take().map(|start| start..fault.time));
        } else {
            since.get_or_insert(fault.time);
        }
    }
    spans.extend(since.map(|start| start..run.end));
    spans
}

/// The smallest of 1, 2, 5, 10, 20, … that is not below `least`.
pub fn round_step(least: u64) -> u64 {
    let unit = 10u64.pow(least.max(1).ilog10());
    [unit, 2 * unit, 5 * unit].into_iter().find(|step| *step >= least).unwrap_or(10 * unit)
}

/// Makes a text safe for HTML and SVG, also in an attribute. XML allows no control characters, so they become escapes.
pub fn escaped(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    for sign in text.chars() {
        match sign {
            '\n' | '\t' => safe.push(sign),
            '\0'..='\x1f' | '\u{fffe}' | '\u{ffff}' => safe.extend(sign.escape_unicode()),
            _ => safe.push(sign),
        }
    }
    synod_types::escaped_markup(&safe)
}
