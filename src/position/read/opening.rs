//! Decides what a line above the nodes is: a title, a row of indexes, or the first node.
//!
//! `Figure 8` reads like a node with one entry, and a mistyped first node reads like a title. So a line is compared with the
//! lines below it.

use super::lines::TAB;
use super::name::{Grammar, Row, Style};
use super::series::{Member, members_in};
use super::signs;
use super::words::{
    INDEX, NODE, NOTHING, OTHER_STATE, ROLE, TITLE, Vocabulary, counts_up, has_digit, is_number,
    words,
};
use crate::position::limits::{NODES_MIN, quoted};

/// What the reader does with a line that has two readings.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Mode {
    /// It fails, so that the next attempt can leave out a caption, or find a node in a title.
    #[default]
    Strict,
    /// It takes the plain reading, and a note says so. Stored texts rely on that.
    Lenient,
}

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
    pub(super) fn classify(&self, grammar: &Grammar, mode: Mode) -> Result<Opening, String> {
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
            // As in `The logs are S1: 1,` above S2 to S5. `Without S1: who can win?` has no node.
            let is_next = |it: Member| {
                let next = format!("{}{}", it.stem, it.id.saturating_add(1));
                let rest = &self.text[it.body..];
                let is_remark =
                    is_prose(rest) && words(rest).count() > 1 && !has_row_of_numbers(rest);
                below.first().is_some_and(|row| row.name.eq_ignore_ascii_case(&next))
                    && (mode == Mode::Strict || !is_remark)
            };
            let is_title = is_title && !members_in(self.text).any(is_next);
            return Ok(if is_title { Opening::Title } else { Opening::Node });
        }
        // `Midterm 2019, problem 2` would be a promise and a vote.
        let is_dated = row.style == Style::Bare && is_date(&row.body) && is_prose(self.text);
        let is_dated =
            is_dated && mode == Mode::Strict && !below.iter().any(|it| is_date(&it.body));
        if is_heading(row) || is_dated || has_title_word && row.style != Style::Marked {
            return Ok(Opening::Title);
        }
        match is_stray(row, below, mode) {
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
        let values = Vec::from_iter(parts.into_iter().filter(|it| !(grammar.is_key)(it)));
        let data = values.iter().take_while(|it| is_figure(it) || NOTHING.has(it)).count();
        let is_alike = below.iter().any(|other| other.style == row.style);
        let is_series = |it: &&Row| shares_stem(it, below) && !shares_stem(row, below);
        let are_names_free = is_alike && below.iter().filter(is_series).count() < 2;
        let begins_as_node = data > 0 && has_node_word(row) || data == 1 && are_names_free;
        // `1 2` is a row wherever it stands. Within a sentence, `1, 2` is mostly a list.
        let numbers = Vec::from_iter(self.text.split(' ').map(|it| it.parse::<u8>().is_ok()));
        begins_as_node && !words(&row.body).any(counts_nodes)
            || (data > 1 || is_alike && row.style == Style::Marked) && has_row_of_numbers(&row.body)
            || numbers.windows(2).any(|pair| pair == [true, true])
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
pub(super) fn is_stray(row: &Row, all: &[Row], mode: Mode) -> bool {
    let others = || all.iter().filter(|other| !std::ptr::eq(*other, row));
    let is_bare = row.style == Style::Bare;
    // `Why?` would be an acceptor with an open promise.
    let is_question = is_bare && row.body == "?" && is_prose(&row.name) && !shares_stem(row, all);
    // `Servers: 3` and `Next term: 4` show that they are captions. `Observer: 1` does not.
    let is_plain_caption = words(&row.name).any(is_label) && is_number(row.body.trim())
        || is_bare && (row.body.contains(':') || others().all(|it| it.style != row.style));
    if (is_lone_number(row, all) || is_question) && (mode == Mode::Strict || is_plain_caption) {
        return true;
    }
    let is_bare_number = is_bare && words(&row.body).count() == 1;
    let is_thin = row.style != Style::Unnamed && (row.is_blank() || is_bare_number);
    if !is_thin || has_node_word(row) || shares_stem(row, all) {
        return false;
    }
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

/// Whether a row is like `Servers: 3` or `Next term: 4` beside S1, S2 and S3. `Leader: 1`, `L: 1` and `db2: 1` are nodes.
fn is_lone_number(row: &Row, all: &[Row]) -> bool {
    const OTHER_ROLE: Vocabulary = Vocabulary("master coordinator learner witness");
    let are_numbered = all.iter().any(|it| has_digit(&it.name));
    let is_lone = |it: &Row| {
        let is_node = has_node_word(it) || OTHER_ROLE.has(&it.name) || has_digit(&it.name);
        let is_word = it.name.chars().count() > 2 || it.name.eq_ignore_ascii_case("n");
        let is_thin = is_number(it.body.trim()) && !is_node && are_numbered || is_caption(it);
        is_word && is_thin && !shares_stem(it, all)
    };
    let in_series = all.iter().filter(|it| shares_stem(it, all)).count();
    let is_free = |it: &Row| !is_lone(it) && !shares_stem(it, all) && !has_node_word(it);
    is_lone(row) && in_series >= NODES_MIN && !all.iter().any(is_free)
}

/// Whether a row has one number, and says that it is no entry: `Servers: 3`, `Next term: 4` or `Figure 7`.
pub(super) fn is_caption(row: &Row) -> bool {
    let all = || words(&row.name).chain(words(&row.body));
    let is_title = TITLE.has(&row.name) && row.style == Style::Bare;
    let has_label = is_title || all().any(is_label);
    // `Leader term: 4` is about a node, and `Leader: term 4` is one.
    let is_node =
        has_node_word(row) && !(row.style == Style::Bare && row.body.contains([':', '=']));
    has_label && all().filter(|it| has_digit(it)).count() == 1 && !is_node
}

fn is_label(word: &str) -> bool {
    OTHER_STATE.has(word) || counts_nodes(word)
}

fn counts_nodes(word: &str) -> bool {
    word.strip_suffix('s').is_some_and(|it| NODE.has(it))
}

/// Whether a line of prose names no node, such as the question below the logs of an exam.
pub(super) fn is_sentence(row: &Row, all: &[Row]) -> bool {
    let is_node = row.name.chars().count() == 1 || has_node_word(row) || shares_stem(row, all);
    row.style == Style::Bare && !is_node
}

/// Whether two numbers follow each other, as in a log. `Task 3 (10 points)` and `terms 1, 2 and 3` are no such rows.
pub(super) fn has_row_of_numbers(text: &str) -> bool {
    text.split(['(', ':']).flat_map(|part| part.split(". ")).any(|part| {
        let items = signs::items(part);
        let runs = Vec::from_iter(items.chunk_by(|a, b| is_figure(a) == is_figure(b)));
        let is_list = |at: usize| at + 2 < runs.len() && matches!(runs[at + 1], ["and" | "or"]);
        (0..runs.len()).any(|at| runs[at].len() > 1 && is_figure(runs[at][0]) && !is_list(at))
    })
}

fn is_figure(item: &str) -> bool {
    item.starts_with(|sign: char| sign.is_ascii_digit()) && !is_date(item) || item.contains('@')
}

pub(super) fn has_node_word(row: &Row) -> bool {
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
    // `Name | Log` would be a node with an empty log.
    let is_label = is_label || Vocabulary("log terms").has(row.body.trim());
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
