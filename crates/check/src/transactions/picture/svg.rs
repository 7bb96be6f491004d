//! Writes SVG, and keeps track of the area that it covers.

pub(super) const PANEL: &str = "var(--panel, #ffffff)";
pub(super) const INK: &str = "var(--ink, #1d2230)";
pub(super) const SOFT: &str = "var(--soft, #555c6b)";
pub(super) const BORDER: &str = "var(--mark, #8a91a0)";
pub(super) const RULE: &str = "var(--grid, #e9e5db)";
pub(super) const RED: &str = "var(--bad, #b3261e)";
pub(super) const BLUE: &str = "var(--t1, #00789c)";
pub(super) const VIOLET: &str = "var(--t2, #7a4fc4)";
pub(super) const BROWN: &str = "var(--t3, #9a5b00)";

pub(super) const BOLD: &str = r#" font-weight="600""#;
pub(super) const CENTRED: &str = r#" font-weight="600" text-anchor="middle""#;
pub(super) const RIGHT: &str = r#" text-anchor="end""#;
pub(super) const DASHED: &str = r#" stroke-dasharray="6 5""#;

const MARGIN: i32 = 6;
const CORNER: i32 = 14;

pub(super) type Point = (i32, i32);

#[derive(Clone, Copy)]
pub(super) struct Frame {
    pub x: i32,
    pub y: i32,
    pub width: i32,
    pub height: i32,
}

#[derive(Default)]
pub(super) struct Svg {
    body: String,
    min: Point,
    max: Point,
}

impl Svg {
    fn cover(&mut self, (x, y): Point) {
        self.min = (self.min.0.min(x), self.min.1.min(y));
        self.max = (self.max.0.max(x), self.max.1.max(y));
    }

    /// Begins a group with a tooltip.
    pub(super) fn open(&mut self, class: &str, title: &str) {
        self.body += &format!(r#"<g class="{class}"><title>{}</title>"#, escaped(title));
    }

    pub(super) fn close(&mut self) {
        self.body += "</g>\n";
    }

    /// `more` holds further attributes, here and below.
    pub(super) fn rect(
        &mut self,
        frame: Frame,
        radius: i32,
        [fill, stroke]: [&str; 2],
        more: &str,
    ) {
        let Frame { x, y, width, height } = frame;
        self.cover((x, y));
        self.cover((x + width, y + height));
        self.body += &format!(
            r#"<rect x="{x}" y="{y}" width="{width}" height="{height}" rx="{radius}" fill="{fill}" stroke="{stroke}"{more}/>"#
        );
    }

    /// `y` is the middle of the line of text.
    pub(super) fn text(&mut self, (x, y): Point, text: &str, size: i32, fill: &str, more: &str) {
        let (y, text) = (y + (size + 1) / 3, escaped(text));
        self.body += &format!(
            r#"<text x="{x}" y="{y}" font-size="{size}" fill="{fill}"{more}>{text}</text>"#
        );
    }

    /// Draws horizontal and vertical lines through two or more points, with round corners.
    pub(super) fn line(&mut self, points: &[Point], stroke: &str, more: &str) {
        let towards = |(x, y): Point, other: Point| {
            let step = |distance: i32| (distance / 2).clamp(-CORNER, CORNER);
            format!("{} {}", x + step(other.0 - x), y + step(other.1 - y))
        };
        let mut path = format!("M{} {}", points[0].0, points[0].1);
        for turn in points.windows(3) {
            let (x, y) = turn[1];
            self.cover((x, y));
            path +=
                &format!("L{}Q{x} {y} {}", towards(turn[1], turn[0]), towards(turn[1], turn[2]));
        }
        let (x, y) = points[points.len() - 1];
        self.body += &format!(
            r#"<path d="{path}L{x} {y}" fill="none" stroke="{stroke}" stroke-width="2.2"{more}/>"#
        );
    }

    /// The head of an arrow. It points right for the direction 1, and left for -1.
    pub(super) fn head(&mut self, (x, y): Point, direction: i32, fill: &str) {
        let (tip, back) = (x + 5 * direction, -14 * direction);
        self.body += &format!(r#"<path d="M{tip} {y}l{back} -7v14z" fill="{fill}"/>"#);
    }

    pub(super) fn dot(&mut self, (x, y): Point, radius: i32, fill: &str) {
        self.body += &format!(r#"<circle cx="{x}" cy="{y}" r="{radius}" fill="{fill}"/>"#);
    }

    pub(super) fn finish(self, label: &str) -> String {
        let (x, y) = (self.min.0 - MARGIN, self.min.1 - MARGIN);
        let (width, height) = (self.max.0 + MARGIN - x, self.max.1 + MARGIN - y);
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"{x} {y} {width} {height}\" width=\"{width}\" height=\"{height}\" \
             font-family=\"Inter, system-ui, sans-serif\" stroke-width=\"1.4\" role=\"img\" aria-label=\"{}\">\n{}</svg>",
            escaped(label),
            self.body,
        )
    }
}

/// Estimates the width of a text. The reader's font is unknown, so the estimate is generous.
pub(super) fn width_of(text: &str, size: i32) -> i32 {
    let percent = |letter: char| match letter {
        ' ' | 'i' | 'j' | 'l' | '.' | ',' | ':' => 32,
        'f' | 'r' | 't' | '[' | ']' | '-' => 45,
        'm' | 'w' | 'M' | 'W' | '@' | '%' | '…' => 104,
        'a'..='z' | '0'..='9' => 66,
        _ if is_hidden(letter) => 110,
        '\0'..='\u{52f}' => 80,
        _ => 125,
    };
    text.chars().take(1000).map(percent).sum::<i32>() * size / 100
}

/// Cuts the middle out of a text that is too wide. Keys and lists often differ only at their end.
pub(super) fn fitted(text: &str, size: i32, width: i32) -> String {
    if width_of(text, size) <= width {
        return text.to_owned();
    }
    let letters: Vec<char> = text.chars().collect();
    let cut = |kept: usize| {
        let (start, end) = (&letters[..kept / 3], &letters[letters.len() - (kept - kept / 3)..]);
        start.iter().chain(&['…']).chain(end).collect::<String>()
    };
    let fitting = (0..letters.len()).map(cut).take_while(|it| width_of(it, size) <= width);
    fitting.last().unwrap_or_default()
}

/// Whether XML forbids a character, or a browser would hide it or reverse the text after it.
fn is_hidden(letter: char) -> bool {
    letter.is_control()
        || matches!(letter, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{fffe}' | '\u{ffff}')
}

fn escaped(text: &str) -> String {
    synod_types::escaped_markup(&text.replace(is_hidden, "\u{fffd}"))
}
