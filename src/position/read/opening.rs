//! Decides what a line above the nodes is: a title, a row of indexes, or the first node.
//!
//! `Figure 8` reads like a node with one entry, and a mistyped first node reads like a title. So a line is compared with the
//! lines below it.

use super::lines::TAB;
use super::name::{Grammar, Row, Style};
use super::signs;
use super::words::{
    DOWN, INDEX, NODE, NOTHING, ROLE, TITLE, Vocabulary, counts_up, has_digit, is_number, words,
};
use crate::position::limits::quoted;

pub(super) enum Opening {
    Title,
    /// A row that numbers the columns.
    Indexes(Vec<u32>),
    Node,
}

/// A line, and what is known about the lines below it.
pub(super) struct Candidate<'a> {
    pub text: &'a str,
    pub row: &'a Row,
    pub below: &'a [Row],
    /// Whether a border follows it, or it begins with more empty cells than the next line.
    pub is_set_off: bool,
}

impl Candidate<'_> {
    pub(super) fn classify(&self, grammar: &Grammar) -> Result<Opening, String> {
        if self.names_columns(grammar) {
            let cause = match self.below {
                [] => "This line seems to have several nodes.",
                _ => "The nodes seem to be the columns.",
            };
            return Err(format!("{cause} Write one line for each node."));
        }
        if let Some(indexes) = self.indexes() {
            return Ok(Opening::Indexes(indexes));
        }
        let Candidate { row, below, .. } = *self;
        // `Log 1:` is one of a series, and `Server logs:` is not.
        let has_id = words(&row.name).any(|word| has_digit(word) || word.chars().count() == 1);
        if shares_stem(row, below) && (has_id || !is_heading(row)) {
            return Ok(Opening::Node);
        }
        let has_title_word = words(self.text).next().is_some_and(|word| TITLE.has(word));
        if (grammar.check)(&row.body).is_err() {
            let is_title = match row.style {
                Style::Marked => is_prose(self.text) && (has_title_word || !has_node_word(row)),
                _ => is_prose(self.text) || has_title_word,
            };
            let is_title = is_title && (has_title_word || !self.may_have_data(grammar));
            return Ok(if is_title { Opening::Title } else { Opening::Node });
        }
        if is_heading(row) || has_title_word && row.style != Style::Marked {
            return Ok(Opening::Title);
        }
        match is_stray(row, below) {
            true if below.iter().all(|other| other.style != row.style) => Ok(Opening::Title),
            true => Err(title_or_node(self.text, grammar)),
            false if self.may_be_header() => Err(title_or_node(self.text, grammar)),
            false => Ok(Opening::Node),
        }
    }

    /// Whether a line that cannot be read may be a node with a remark. One number is not enough, as `Aufgabe 3` shows.
    fn may_have_data(&self, grammar: &Grammar) -> bool {
        let Candidate { row, below, .. } = *self;
        let parts = signs::items(&row.body);
        let is_datum = |it: &&&str| {
            it.starts_with(|sign: char| sign.is_ascii_digit()) && !is_date(it)
                || NOTHING.has(it)
                || DOWN.has(it)
        };
        let is_alike = below.iter().any(|other| other.style == row.style);
        let is_series = |it: &Row| shares_stem(it, below) && !shares_stem(row, below);
        let counts_nodes = parts.get(1).is_some_and(|it| NODE.has(it.trim_end_matches('s')));
        let data = match row.style {
            Style::Marked if is_alike && !is_number(&row.name) => {
                parts.iter().filter(is_datum).count()
            }
            _ => parts.iter().filter(|it| !(grammar.is_key)(it)).take_while(is_datum).count(),
        };
        // A title may have its points in brackets.
        let numbers =
            parts.iter().filter(|it| has_digit(it)).skip(row.body.contains('(').into()).count();
        let belongs = has_node_word(row) || is_alike && !below.iter().all(is_series);
        data > 1 && numbers > 1 || data > 0 && belongs && !counts_nodes || tells_state(self.text)
    }

    /// Whether the line lists nodes, as in `index S1 S2 S3`, above rows that name none.
    fn names_columns(&self, grammar: &Grammar) -> bool {
        let is_node = |word: &&str| {
            let is_short = word.chars().count() == 1 || has_digit(word);
            NODE.has(word) || ROLE.has(word) || is_short && word.starts_with(char::is_alphabetic)
        };
        let labels = words(self.text).filter(|word| !is_number(word));
        let nodes = labels.clone().filter(is_node).count();
        let is_unnamed = |row: &Row| words(&row.name).all(|it| is_number(it) || INDEX.has(it));
        nodes >= 3
            && labels.count() <= nodes + 1
            && !self.text.contains(['@', '{', '[', '<', '='])
            && !self.text.split([' ', TAB, ',', ';']).any(grammar.is_key)
            && (self.row.style != Style::Unnamed || (grammar.check)(self.text).is_err())
            && self.below.iter().all(is_unnamed)
    }

    /// Whether the line is like `Knoten 1 2 3` above `S1`, `S2` and `S3`: indexes with a label that the reader does not know.
    fn may_be_header(&self) -> bool {
        let Candidate { row, below, .. } = *self;
        let numbers: Option<Vec<u32>> = words(&row.body).map(|it| it.parse().ok()).collect();
        numbers.is_some_and(|numbers| numbers.len() > 1 && numbers[0] <= 1 && counts_up(&numbers))
            && matches!(row.style, Style::Bare | Style::Cell)
            && !has_node_word(row)
            && !has_digit(&row.name)
            && below.iter().all(|other| shares_stem(other, below))
    }

    /// The numbers, if the line numbers the columns.
    fn indexes(&self) -> Option<Vec<u32>> {
        // A spreadsheet writes 2 as 2.0.
        let text = self.text.replace("...", " ").replace(".0", "");
        let (numbers, labels): (Vec<&str>, Vec<&str>) = words(&text).partition(|it| is_number(it));
        let numbers: Vec<u32> = numbers.iter().map(|it| it.parse().ok()).collect::<Option<_>>()?;
        let is_header = match labels[..] {
            [] => {
                let are_named = self.below.iter().all(|row| row.style != Style::Unnamed);
                self.row.style == Style::Unnamed && (self.is_set_off || are_named)
            }
            _ => {
                let is_node = has_digit(&self.row.name) && shares_stem(self.row, self.below);
                let is_index = |word: &&str| INDEX.has(word) || NODE.has(word);
                let is_marked_node = self.row.style == Style::Marked && has_digit(&self.row.name);
                labels.iter().all(is_index) && !is_node && !is_marked_node
            }
        };
        let is_plain =
            text.chars().all(|it| it.is_alphanumeric() || " \t,;:=_#/\\()[]".contains(it));
        let has_rows = !numbers.is_empty() && !self.below.is_empty();
        (is_header && is_plain && has_rows && counts_up(&numbers)).then_some(numbers)
    }
}

/// Whether a row that can be read may still be a caption: its name is unlike the others, and at most a number follows.
pub(super) fn is_stray(row: &Row, all: &[Row]) -> bool {
    let is_bare_number = row.style == Style::Bare && words(&row.body).count() == 1;
    let is_thin = row.style != Style::Unnamed && (row.is_blank() || is_bare_number);
    if !is_thin || has_node_word(row) || shares_stem(row, all) {
        return false;
    }
    let others = || all.iter().filter(|other| !std::ptr::eq(*other, row));
    let is_short = |row: &Row| row.stem().is_none_or(|stem| stem.chars().count() < 3);
    let is_in_series = |it: &Row| it.name.is_empty() || has_node_word(it) || shares_stem(it, all);
    if is_short(row) {
        // `Q3` or `(c)` above `S1`, `S2` and `S3`.
        return row.is_blank() && others().all(is_in_series) && others().count() > 0;
    }
    words(&row.name).next().is_some_and(|word| TITLE.has(word))
        || others().all(|other| is_in_series(other) || is_short(other))
        || others().all(|other| other.style != row.style)
}

/// Whether a line of prose names no node, such as the question below the logs of an exam.
pub(super) fn is_sentence(row: &Row, all: &[Row]) -> bool {
    let is_node = row.name.chars().count() == 1 || has_node_word(row) || shares_stem(row, all);
    row.style == Style::Bare && !is_node
}

/// Whether a sentence has a row of numbers, or gives a number for a node or a quorum.
fn tells_state(text: &str) -> bool {
    const HOLDS: Vocabulary = Vocabulary("has holds stores promised accepted voted");
    let has = |these: Vocabulary| words(text).any(|word| these.has(word));
    let numbers = Vec::from_iter(text.split(' ').map(|it| it.parse::<u8>().is_ok()));
    numbers.windows(2).any(|pair| pair == [true, true])
        || has_digit(text) && (has(HOLDS) && (has(NODE) || has(ROLE)) || has(Vocabulary("quorum")))
}

fn has_node_word(row: &Row) -> bool {
    words(&row.name).any(|word| NODE.has(word) || ROLE.has(word))
}

pub(super) fn title_or_node(text: &str, grammar: &Grammar) -> String {
    let (text, example) = (quoted(text.trim()), grammar.example);
    format!(
        "{text} may be a title or a node. Begin a title with “# ”, and write a node as “{example}”."
    )
}

fn shares_stem(row: &Row, others: &[Row]) -> bool {
    let is_other = |other: &&Row| !std::ptr::eq(*other, row);
    row.stem().is_some_and(|stem| {
        others.iter().filter(is_other).any(|it| it.stem().as_ref() == Some(&stem))
    })
}

/// Whether a row is a heading such as `Logs:` or `The five servers:`, or has the labels of columns.
fn is_heading(row: &Row) -> bool {
    let is_word = |word: &str| word.chars().count() > 1 && !has_digit(word);
    let is_phrase = words(&row.name).filter(|word| is_word(word)).count() > 1;
    let has_title_word = words(&row.name).any(|word| TITLE.has(word));
    let is_numbered_node = has_digit(&row.name) && words(&row.name).any(|word| NODE.has(word));
    let is_node = is_numbered_node || words(&row.name).any(|word| ROLE.has(word));
    let is_label = NODE.has(&row.name) && !has_digit(&row.body) && words(&row.body).count() > 0;
    row.is_blank() && (is_phrase || has_title_word) && !is_node || is_label
}

/// Whether a text has more words than numbers, and none of the signs of votes and vectors. A date is no number.
pub(super) fn is_prose(text: &str) -> bool {
    let parts = text.split([' ', TAB, ',', ';']);
    let is_word = |part: &&str| part.chars().filter(|it| it.is_alphabetic()).count() > 1;
    let is_figure = |part: &&str| words(part).next().is_some_and(is_number) && !is_date(part);
    parts.clone().filter(is_word).count() > parts.filter(is_figure).count()
        && !text.contains(['@', '{'])
}

fn is_date(text: &str) -> bool {
    words(text).any(|it| it.len() == 4 && is_number(it))
}
