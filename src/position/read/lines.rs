//! Cuts a text into lines, and removes what editors, slides and Markdown add to them.

use super::signs::without_pairs;
use crate::position::error::PositionError;
use crate::position::limits::TEXT_MAX;
use crate::position::names::ALL_NODES;
use synod_check::BAD_BYTE;

/// Ends a cell of a table. A bar between cells becomes a tab too.
pub(super) const TAB: char = '\t';

#[derive(Clone, PartialEq, Eq)]
pub(super) struct Line {
    /// Its place in the text, from 1.
    pub number: usize,
    pub text: String,
    pub kind: Kind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Text,
    /// Words beside the nodes, which a note quotes.
    Unread,
    Blank,
    /// A row of a table with nothing in its cells.
    EmptyCells,
    /// Only dashes: a rule, unless it is meant as an empty log.
    Dashes,
    /// A border of a table or of a block of code.
    Border,
    /// The comment [`ALL_NODES`].
    AllNodes,
}

/// The number of the first line that has a bad byte outside its comment.
pub(in crate::position) fn line_with_bad_byte(text: &str) -> Option<usize> {
    let plain: String = text.replace("\r\n", "\n").chars().filter_map(plain_sign).collect();
    plain.split('\n').position(|line| without_comment(line).contains(BAD_BYTE)).map(|at| at + 1)
}

/// Returns the lines without comments. A position on one line is split at `/`, or else at `other_separator`.
pub(super) fn lines(text: &str, other_separator: Option<&str>) -> Result<Vec<Line>, PositionError> {
    if text.len() > TEXT_MAX {
        let cause = format!("The text is longer than {} KB.", TEXT_MAX / 1024);
        return Err(PositionError::new(cause));
    }
    let text = text.replace("\r\n", "\n").replace('…', "...");
    refuse_joined_numbers(&text)?;
    let text: String = text.chars().filter_map(plain_sign).collect();
    let numbered = text.split('\n').zip(1..);
    let mut lines: Vec<Line> = numbered.filter_map(|(text, number)| line(number, text)).collect();
    // A list over several lines has both of its brackets.
    let has_line = |bracket| lines.iter().any(|line| line.text == bracket);
    if has_line("[") != has_line("]") {
        let lone = lines.iter_mut().filter(|line| matches!(&*line.text, "[" | "]"));
        lone.for_each(|line| line.kind = Kind::Text);
    }
    let texts: Vec<usize> = (0..lines.len()).filter(|at| lines[*at].kind == Kind::Text).collect();
    // Two lines of text are a title and a position on one line.
    if let [at] | [_, at] = texts[..] {
        let parts = split_one_line(&lines[at], other_separator);
        lines.splice(at..=at, parts);
    }
    Ok(lines)
}

/// [`plain_sign`] would turn `1₂` into 12, and so it would two digits with an invisible sign between them.
fn refuse_joined_numbers(text: &str) -> Result<(), PositionError> {
    for (line, number) in text.split('\n').zip(1..) {
        let mut parts = line.split(|it: char| it.is_ascii_digit()).skip(1).peekable();
        while let Some(part) = parts.next() {
            let is_invisible = !part.is_empty() && part.chars().all(|it| plain_sign(it).is_none());
            let is_digit = part.chars().find_map(plain_sign).is_some_and(|it| it.is_ascii_digit());
            if is_digit || is_invisible && parts.peek().is_some() {
                let cause = "A subscript or an invisible character stands inside a number. Remove it, or write a space.";
                return Err(PositionError::at_line(number, cause));
            }
        }
    }
    Ok(())
}

/// Replaces a typographic sign with the one on a keyboard. Invisible signs have none.
fn plain_sign(sign: char) -> Option<char> {
    Some(match sign {
        '\u{feff}' | '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{1a}' => return None,
        '\n' | '\r' | '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}' => '\n',
        TAB => TAB,
        '“' | '”' | '„' | '″' | 'ʺ' => '"',
        _ if sign.is_whitespace() => ' ',
        '\u{2010}'..='\u{2015}' | '−' | '∅' | '⊥' => '-',
        '│' | '┃' | '║' => '|',
        '\u{2500}'..='\u{257f}' => '+',
        '⟨' | '〈' => '<',
        '⟩' | '〉' => '>',
        '→' => ':',
        '‘' | '’' | '′' | '´' | 'ʹ' | 'ʻ' | 'ʼ' | 'ʽ' | 'ˈ' | 'ˊ' => '\'',
        '₀'..='₉' => char::from_digit(u32::from(sign) - u32::from('₀'), 10)?,
        // The wide forms of ASCII.
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(sign) - 0xfee0)?,
        _ => sign,
    })
}

/// Cleans one line. Returns `None` if it has only a comment.
fn line(number: usize, raw: &str) -> Option<Line> {
    let text = without_comment(raw);
    if text.len() < raw.len() && text.trim().is_empty() {
        let mark = Line { number, text: String::new(), kind: Kind::AllNodes };
        return (raw.trim() == ALL_NODES).then_some(mark);
    }
    let text = without_pairs(&without_pairs(text, "\""), "'");
    let kind = kind_of(&text);
    let text = with_colons(&without_pairs(&without_pairs(&text, "**"), "`"));
    let text = text.trim_matches(' ');
    let text = text.strip_prefix('|').unwrap_or(text).replace('|', "\t");
    // A column with the label `#` has no label.
    let cells = text.trim_start_matches(' ').strip_prefix('#').map(|it| it.trim_start_matches(' '));
    let text = cells.filter(|it| it.starts_with([TAB, ',', ';'])).unwrap_or(&text);
    Some(Line { number, text: without_bullet(text).to_owned(), kind })
}

/// Writes `->` as a colon, unless it ends a pair such as `<3, ->`.
fn with_colons(text: &str) -> String {
    let (before, rest) = text.split_at(text.find('<').unwrap_or(text.len()));
    before.replace("->", ":") + rest
}

/// Cuts off what follows `//` or `# `. The name `#1`, a spreadsheet's `#N/A` and a column with the label `#` are no comments.
fn without_comment(text: &str) -> &str {
    let starts_comment = |at: &usize| {
        let (before, rest) = text.split_at(*at);
        let after = rest.trim_start_matches('#');
        let is_cell = after.trim_start_matches(' ').starts_with([TAB, '|', ',', ';']);
        let is_mark = rest.starts_with('#') && (after.is_empty() || after.starts_with(' '));
        (before.is_empty() || before.ends_with([' ', TAB]))
            && (rest.starts_with("//") || is_mark && !is_cell)
    };
    let start = text.match_indices(['#', '/']).map(|(at, _)| at).find(starts_comment);
    &text[..start.unwrap_or(text.len())]
}

/// Removes the mark of a list or of a quotation. A dash is such a mark only before a name: it also means "nothing".
fn without_bullet(text: &str) -> &str {
    let is_name = |rest: &&str| {
        rest.starts_with(char::is_alphabetic) && rest.contains(|it| ":=".contains(it))
    };
    let marked = ["* ", "> ", "•", "◦", "▪"].iter().find_map(|mark| text.strip_prefix(mark));
    marked.or(text.strip_prefix("- ").filter(is_name)).map_or(text, str::trim_start)
}

fn kind_of(text: &str) -> Kind {
    let has_only = |signs: &str| text.chars().all(|it| signs.contains(it));
    let trimmed = text.trim();
    let is_fence = trimmed.starts_with("```") && !trimmed.trim_start_matches('`').contains('`');
    let has_stroke = ["--", "==", "++", "__", "~~", ":-", "-:"].iter().any(|it| text.contains(it));
    if has_only(" ") {
        Kind::Blank
    } else if has_only(" \t|,;") {
        Kind::EmptyCells
    } else if trimmed.len() >= 3 && trimmed.chars().all(|it| it == '-') {
        Kind::Dashes
    } else if is_fence
        || matches!(trimmed, "[" | "]")
        || trimmed.len() >= 3 && has_stroke && has_only(" -=+_~:|")
    {
        Kind::Border
    } else {
        Kind::Text
    }
}

fn split_one_line(whole: &Line, other_separator: Option<&str>) -> Vec<Line> {
    let text = whole.text.trim();
    let nested = text.strip_prefix('[').and_then(|it| it.strip_suffix(']')).map(str::trim);
    let parts: Vec<&str> = match (nested, other_separator) {
        (Some(lists), _) if lists.starts_with('[') => {
            lists.split_inclusive(']').map(|list| list.trim_start_matches([',', ' '])).collect()
        }
        (_, Some(separator)) if !text.contains('/') => text.split_terminator(separator).collect(),
        _ => text.split('/').collect(),
    };
    parts.into_iter().filter_map(|part| line(whole.number, part)).collect()
}
