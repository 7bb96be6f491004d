//! Finds the lines that describe nodes, and their names.

use super::choices::{Attempt, Doubt};
use super::doubts;
use super::lines::{Kind, Line, TAB};
use super::name::{Grammar, Row, Style};
use super::opening::{Candidate, Mode, Opening, is_prose, is_sentence, is_stray, title_or_node};
use super::signs;
use super::words::{
    DOWN, INDEX, NODE, OTHER_STATE, ROLE, TITLE, counts_up, first_word, has_digit, words,
};
use crate::base::printable;
use crate::base::words::flag;
use crate::position::error::PositionError;
use crate::position::limits::{NODES_MIN, quoted};
use crate::position::names::Names;

/// The most lines of text. It keeps the comparison of each line with all others quick.
pub(super) const LINES_MAX: usize = 50;

/// The nodes of a text.
#[derive(Default)]
pub(super) struct Table {
    pub rows: Vec<Row>,
    /// The last line above the nodes. It may label the columns.
    pub header: Option<String>,
    /// All lines that are no nodes, in lowercase.
    pub titles: String,
    /// The line that numbers the columns, and its numbers, if they begin above 1.
    pub later_indexes: Option<(usize, Vec<u32>)>,
    /// What was left out or assumed, in sentences.
    pub notes: Vec<String>,
    pub mode: Mode,
    /// Whether the text says that each line is a node.
    pub is_declared: bool,
    /// The lines that may be nodes or titles, in their order.
    pub doubts: Vec<Doubt>,
    /// The lines that are left out although they have data: each one's number and text.
    pub unread_data: Vec<(usize, String)>,
    /// The assumptions that the user must confirm, in sentences.
    pub open: Vec<String>,
    /// The lines that are left out, and could be nodes.
    pub left_out: Vec<Line>,
}

impl Table {
    pub(super) fn read(
        lines: &[Line],
        grammar: &Grammar,
        Attempt { mode, flips }: Attempt<'_>,
    ) -> Result<Table, PositionError> {
        let texts: Vec<&Line> = lines.iter().filter(|line| line.kind == Kind::Text).collect();
        if let Some(line) = texts.get(LINES_MAX) {
            let cause = format!("A position has at most {LINES_MAX} lines, one for each node.");
            return Err(PositionError::at_line(line.number, cause));
        }
        let is_declared = lines.iter().any(|it| it.kind == Kind::AllNodes);
        let mut table = Table { mode, is_declared, ..Table::default() };
        if let Some(rows) = declared_rows(&texts).filter(|_| is_declared) {
            table.rows = rows;
            table.number_repeated_names();
            return Ok(table);
        }
        table.find_rows(lines, &texts, grammar)?;
        table.number_repeated_names();
        doubts::settle(&mut table, grammar, flips);
        match table.rows.is_empty() {
            true => Err(PositionError::new("There is no node.")),
            false => Ok(table),
        }
    }

    /// Notes an assumption that the user must confirm.
    pub(super) fn doubt(&mut self, note: &str) {
        self.notes.push(note.to_owned());
        self.open.push(note.to_owned());
    }

    fn find_rows(
        &mut self,
        lines: &[Line],
        texts: &[&Line],
        grammar: &Grammar,
    ) -> Result<(), PositionError> {
        let start = self.read_opening(lines, texts, grammar)?;
        if start == texts.len() {
            let cause =
                format!("There is no node. Write one line for each, as in “{}”.", grammar.example);
            let line = texts.first().map(|line| line.number);
            return Err(PositionError { line, ..PositionError::new(cause) });
        }
        let first = lines.iter().position(|line| line == texts[start]);
        for (at, line) in lines.iter().enumerate().filter(|(_, it)| it.kind == Kind::Unread) {
            self.notes.push(not_read(line.number, &line.text));
            self.left_out.push(line.clone());
            self.titles += &(line.text.to_lowercase() + "\n");
            if Some(at) < first && texts[..start].iter().all(|it| it.number < line.number) {
                self.header = Some(line.text.clone());
            }
        }
        self.rows = self.split_rows(&texts[start..], grammar);
        for (row, line) in self.rows.iter().zip(&texts[start..]) {
            check_row(row, &self.rows, &line.text, grammar, self.mode)
                .map_err(|cause| PositionError::at_line(row.line, cause))?;
        }
        self.join_names_with_next_lines();
        self.check_unnamed(lines)
    }

    /// The names. `Node 2` as the name of node 2 is no name.
    pub(super) fn names(&self) -> Names {
        let typed = self.rows.iter().enumerate().map(|(node, row)| {
            (!row.name.is_empty() && row.name != format!("Node {node}")).then(|| row.name.clone())
        });
        Names(typed.collect())
    }

    /// The columns after the names, each with its label and its cells. A title has none: it has no cells that match those of the rows.
    pub(super) fn columns(&self) -> Vec<(&str, Vec<&str>)> {
        let header = self.header.as_deref().unwrap_or_default();
        let separator = ["\t", ";", ",", "  "].into_iter().find(|it| header.trim().contains(it));
        let mut labels = Vec::from_iter(cells_of(header, separator));
        let has_corner = self.rows[0].style != Style::Unnamed && !labels.is_empty();
        let corner = if has_corner { labels.remove(0) } else { "" };
        let cells = Vec::from_iter(labels.iter().copied().filter(|cell| !cell.is_empty()));
        let is_for_names = NODE.has(corner) || ["name", "id"].contains(&&*corner.to_lowercase());
        let has_as_many = |row: &Row| signs::items(&row.body).len() == cells.len();
        let is_table = match separator {
            _ if words(corner).next().is_some_and(|word| TITLE.has(word)) => false,
            Some("\t") => true,
            Some(_) => is_for_names || !corner.contains(' ') && self.rows.iter().all(has_as_many),
            None if cells.first().is_some_and(|it| has_digit(it)) => false,
            None if cells.last().is_some_and(|it| it.eq_ignore_ascii_case("log")) => is_for_names,
            None => is_for_names && self.rows.iter().all(has_as_many) && !cells.contains(&"logs"),
        };
        let below =
            |at| self.rows.iter().filter_map(move |it| cells_of(&it.body, separator).nth(at));
        let labelled =
            labels.into_iter().zip(0..LINES_MAX).filter(|it| is_table && !it.0.is_empty());
        labelled.map(|(label, at)| (label, below(at).collect())).collect()
    }

    /// Reads each row with `read`, and gives an error its line.
    pub(super) fn map<T>(
        &self,
        mut read: impl FnMut(&Row) -> Result<T, String>,
    ) -> Result<Vec<T>, PositionError> {
        let at_line = |row| read(row).map_err(|cause| PositionError::at_line(row.line, cause));
        self.rows.iter().map(at_line).collect()
    }

    /// Gives the error of a position the line of its node. Too few nodes are reported at the last line.
    pub(super) fn locate(&self, error: PositionError) -> PositionError {
        let row = error.node.map_or(self.rows.last(), |node| self.rows.get(node));
        PositionError { line: row.map(|row| row.line), ..error }
    }

    /// Refuses indexes that begin above 1. Only logs have them.
    pub(super) fn refuse_later_indexes(&self) -> Result<(), PositionError> {
        let cause = "This line has no name, and the others have one. Name it, or remove it.";
        self.later_indexes.as_ref().map_or(Ok(()), |it| Err(PositionError::at_line(it.0, cause)))
    }

    /// Notes each remark that the system has not used.
    pub(super) fn note_remarks(&mut self) {
        let remarks = self.rows.iter().filter(|row| !row.remark.is_empty());
        self.notes.extend(remarks.map(|row| not_read(row.line, &row.remark)));
    }

    /// Reads the titles and the header. Returns how many lines of text they take.
    fn read_opening(
        &mut self,
        lines: &[Line],
        texts: &[&Line],
        grammar: &Grammar,
    ) -> Result<usize, PositionError> {
        let split = |line: &&Line| Row::split(line.number, &line.text, grammar, &[]);
        let rows: Vec<Row> = texts.iter().map(split).collect();
        for (at, line) in texts.iter().enumerate() {
            let (number, text) = (line.number, line.text.as_str());
            let is_set_off = is_set_off(line, &texts[at + 1..], lines);
            let candidate = Candidate { text, row: &rows[at], below: &rows[at + 1..], is_set_off };
            let refuse = |cause| PositionError::at_line(number, cause);
            self.notes.push(match candidate.classify(grammar, self.mode).map_err(refuse)? {
                Opening::Node => return Ok(at),
                Opening::Title => {
                    self.left_out.push(Line::clone(line));
                    not_read(number, text)
                }
                Opening::Indexes(indexes) => {
                    // As in `Host: 1 2`.
                    let is_like_row = rows[at].style == Style::Marked || indexes.len() == 1;
                    if is_like_row && !words(text).any(|it| INDEX.has(it)) {
                        self.left_out.push(Line::clone(line));
                    }
                    let more = flag(indexes[0] == 0, " The answers count entries from 1.");
                    self.later_indexes = (indexes[0] > 1).then_some((number, indexes));
                    format!("Line {number} is taken as a row of indexes.{more}")
                }
            });
            self.titles += &(text.to_lowercase() + "\n");
            self.header = Some(text.to_owned());
        }
        Ok(texts.len())
    }

    fn split_rows(&self, texts: &[&Line], grammar: &Grammar) -> Vec<Row> {
        let numbered = numbered_words(texts);
        let name_column = self.header.as_deref().and_then(separator_after_names);
        let split = |line: &&Line| {
            let row = Row::split(line.number, &line.text, grammar, &numbered);
            let cells = name_column.and_then(|separator| line.text.split_once(separator));
            match cells.filter(|(name, _)| row.style == Style::Unnamed && has_digit(name)) {
                Some((name, body)) => Row::named(line.number, name, Style::Cell, body),
                None => row,
            }
        };
        texts.iter().map(split).collect()
    }

    /// Joins `S1` and `1 1 2` where every body stands on the line below its name.
    fn join_names_with_next_lines(&mut self) {
        let is_body = |row: &Row| row.style == Style::Unnamed;
        let is_joinable =
            |pair: &[Row]| !is_body(&pair[1]) || !is_body(&pair[0]) && pair[0].is_blank();
        let are_names_alone = self.rows.iter().all(|row| is_body(row) || row.is_blank());
        if is_body(&self.rows[0]) || !are_names_alone || !self.rows.windows(2).all(is_joinable) {
            return;
        }
        self.rows.dedup_by(|row, above| {
            if is_body(row) {
                (above.line, above.body) = (row.line, row.body.clone());
            }
            is_body(row)
        });
    }

    /// A row without a name may be the rest of the line above, and a gap between such rows may be an empty node.
    fn check_unnamed(&mut self, lines: &[Line]) -> Result<(), PositionError> {
        let Some(unnamed) = self.rows.iter().find(|row| row.style == Style::Unnamed) else {
            return Ok(());
        };
        let named = self.rows.iter().filter(|row| row.style != Style::Unnamed).count();
        if named >= NODES_MIN {
            let cause = "This line has no name, and the others have one. Name it, or join it to the line above.";
            return Err(PositionError::at_line(unnamed.line, cause));
        }
        let is_unmarked = |row: &&Row| matches!(row.style, Style::Bare | Style::Cell);
        if let Some(row) = self.rows.iter().filter(is_unmarked).find(|row| !ROLE.has(&row.name)) {
            let cause = format!(
                "{} may be a name or a mistake. Put a colon after a name.",
                quoted(&row.name)
            );
            return Err(PositionError::at_line(row.line, cause));
        }
        if named > 0 {
            self.notes.push(format!("Line {} has no name, and is taken as a node.", unnamed.line));
        }
        let (first, last) = (self.rows[0].line, self.rows[self.rows.len() - 1].line);
        let is_spaced = self.is_evenly_spaced();
        let may_be_node = |line: &&Line| match line.kind {
            // The parts of a position on one line all have the same number.
            Kind::Blank if first == last => line.number == first,
            Kind::Blank => (first..last).contains(&line.number) && !is_spaced,
            Kind::EmptyCells => true,
            Kind::Dashes => line.number >= first || self.header.is_none(),
            Kind::Text | Kind::Unread | Kind::Border | Kind::AllNodes => false,
        };
        let cause =
            "This line may be a node that has nothing. If it is, write “-”. If not, remove it.";
        let gap = lines.iter().find(may_be_node);
        gap.map_or(Ok(()), |line| Err(PositionError::at_line(line.number, cause)))
    }

    fn is_evenly_spaced(&self) -> bool {
        self.rows.windows(3).all(|it| it[1].line - it[0].line == it[2].line - it[1].line)
            && self.rows.len() >= NODES_MIN
    }

    /// Turns `follower:` and `follower:` into "follower 1" and "follower 2".
    fn number_repeated_names(&mut self) {
        let typed: Vec<String> = self.rows.iter().map(|row| row.name.clone()).collect();
        for (at, row) in self.rows.iter_mut().enumerate() {
            let count = |names: &[String]| names.iter().filter(|name| **name == typed[at]).count();
            let is_noun = row.name.chars().count() > 3 && !has_digit(&row.name);
            if is_noun && row.style != Style::Bare && count(&typed) > 1 {
                row.name = format!("{} {}", row.name, count(&typed[..=at]));
            }
        }
    }
}

/// The rows of a text which says that each line is a node, if each has a name with a colon.
fn declared_rows(texts: &[&Line]) -> Option<Vec<Row>> {
    let row = |line: &&Line| {
        let (name, body) = line.text.split_once(':')?;
        Some(Row::named(line.number, name, Style::Marked, body))
    };
    (!texts.is_empty()).then(|| texts.iter().map(row).collect())?
}

/// Quotes the whole text: the words that matter may be its last.
fn not_read(line: usize, text: &str) -> String {
    format!("Not read: “{}” (line {line}).", shown(text))
}

pub(super) fn shown(text: &str) -> String {
    printable(&text.trim().replace(TAB, "|")).to_string()
}

/// Spaces only align cells, so they make no empty ones.
fn cells_of<'a>(text: &'a str, separator: Option<&'a str>) -> impl Iterator<Item = &'a str> {
    let separator = separator.unwrap_or(" ");
    text.split(separator)
        .map(str::trim)
        .filter(move |it| !it.is_empty() || !separator.contains(' '))
}

/// Refuses a row that describes something other than a node.
fn check_row(
    row: &Row,
    all: &[Row],
    text: &str,
    grammar: &Grammar,
    mode: Mode,
) -> Result<(), String> {
    let first = words(&row.name).next().unwrap_or_default();
    if DOWN.has(first) {
        return Err("Write “down” at the end of the line of each node that is down.".to_owned());
    }
    let no_node =
        |text| format!("{} is not a node. Remove the line, or begin it with “# ”.", quoted(text));
    if OTHER_STATE.has(first) {
        return Err(no_node(&row.name));
    }
    (grammar.check)(&row.body).map_err(|cause| match is_prose(text) {
        true if is_sentence(row, all) => no_node(text),
        true => format!("{cause} If the line is no node, begin it with “# ”."),
        false => cause,
    })?;
    if is_stray(row, all, mode) { Err(title_or_node(text, grammar)) } else { Ok(()) }
}

/// Whether a line stands apart from the rows below: only it has a border below it, or it has an empty corner.
fn is_set_off(line: &Line, below: &[&Line], lines: &[Line]) -> bool {
    let has_border = |line: &Line| {
        lines.iter().any(|it| it.number == line.number + 1 && it.kind == Kind::Border)
    };
    let empty_cells = |line: &Line| {
        let start = line.text.chars().take_while(|it| [' ', TAB, ',', ';'].contains(it));
        start.filter(|it| *it != ' ').count()
    };
    below.first().is_some_and(|next| {
        has_border(line) && !has_border(next) || empty_cells(line) > empty_cells(next)
    })
}

/// The separator of a header whose first column is for names: its label is empty, or a word such as "Node".
fn separator_after_names(header: &str) -> Option<char> {
    let (at, separator) = header.char_indices().find(|(_, it)| [TAB, ',', ';'].contains(it))?;
    let is_label =
        |word: &str| NODE.has(word) || ["name", "id", "index"].contains(&&*word.to_lowercase());
    (words(&header[..at]).any(is_label) && !has_digit(&header[..at])
        || header[..at].trim().is_empty())
    .then_some(separator)
}

/// The words that begin three or more lines, and are followed by numbers that count up: `Follower 1`, `Follower 2` and so on.
fn numbered_words(texts: &[&Line]) -> Vec<String> {
    let start_of = |line: &&Line| {
        let (word, rest) = first_word(line.text.trim_start());
        (word.to_lowercase(), first_word(rest.trim_start()).0.parse::<u32>().ok())
    };
    let starts: Vec<(String, Option<u32>)> = texts.iter().map(start_of).collect();
    let is_numbered = |word: &String| {
        let numbers = starts.iter().filter(|(other, _)| other == word).map(|(_, number)| *number);
        let numbers: Option<Vec<u32>> = numbers.collect();
        numbers.is_some_and(|numbers| numbers.len() >= NODES_MIN && counts_up(&numbers))
    };
    starts.iter().map(|(word, _)| word.clone()).filter(is_numbered).collect()
}
