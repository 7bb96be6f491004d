//! The table of the nodes' states and logs.
//!
//! Indexes share a column as long as no row changes its term, so `3-20` can stand for 18 entries. Most logs then fit whole.
//! Of longer ones the table keeps what explains a run: where the logs part, and how each ends.

use super::rules::Breach;
use super::run::{Index, Line, Run, Term};
use std::collections::BTreeSet;
use synod_types::words::joined;

/// The table has at most so many columns of entries.
const COLUMNS_MAX: usize = 10;

/// The first and the last index of a column.
type Span = (Index, Index);

impl Run {
    /// A row for each line. The line and the entry of a breach are marked.
    pub(super) fn table(&self, lines: &[&Line], breach: Option<&Breach>) -> Vec<String> {
        let entry = breach.and_then(|it| it.entry);
        let columns = self.columns(lines, entry);
        let heads = ["", "", "node", "role", "term", "vote", "commit", "last", "| entry"];
        let mut rows = vec![heads.map(str::to_owned).to_vec()];
        rows[0].extend(columns.iter().map(|column| match column {
            None => "…".to_owned(),
            Some((first, last)) if first == last => first.to_string(),
            Some((first, last)) => format!("{first}-{last}"),
        }));
        for line in lines {
            let is_blamed = breach.is_some_and(|it| it.line == line.id);
            let mut row = vec![if is_blamed { ">" } else { "" }.to_owned(), self.place(line)];
            row.extend([self.name(line.node), line.role.name().to_owned(), line.term.to_string()]);
            row.push(self.vote(line).unwrap_or("-".to_owned()));
            row.extend([line.commit.to_string(), line.last.to_string(), "| term".to_owned()]);
            row.extend(columns.iter().map(|column| {
                let Some((index, _)) = *column else { return String::new() };
                let absent = if index <= line.snapshot { "snap" } else { "." };
                let cell = self.term_at(line, index).map_or(absent.to_owned(), |it| it.to_string());
                if is_blamed && entry == Some(index) { format!("[{cell}]") } else { cell }
            }));
            rows.push(row);
        }
        let width =
            |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
        let shown =
            (0..rows[0].len() - usize::from(columns.is_empty())).filter(|it| width(*it) > 0);
        let widths = Vec::from_iter(shown.map(|column| (column, width(column))));
        let aligned = |row: &Vec<String>| {
            joined(widths.iter().map(|&(at, width)| format!("{:width$}", row[at])), "  ")
        };
        rows.iter().map(|row| aligned(row).trim_end().to_owned()).collect()
    }

    /// The columns to show. `None` stands for those that are left out.
    fn columns(&self, lines: &[&Line], entry: Option<Index>) -> Vec<Option<Span>> {
        let spans = self.spans(lines, entry);
        let place_of = |index: Index| spans.partition_point(|span| span.1 < index);
        let end_of =
            |line: &&&Line| -> (Option<Term>, Index) { (self.term_at(line, line.last), line.last) };
        let newest = lines.iter().max_by_key(end_of);
        let parting = |line: &&Line| {
            let terms = |index| self.term_at(line, index).zip(self.term_at(newest?, index));
            spans.iter().map(|span| span.0).find(|it| terms(*it).is_some_and(|(a, b)| a != b))
        };
        let marked = Vec::from_iter(entry.into_iter().chain(lines.iter().filter_map(parting)));
        let ends = lines.iter().map(|line| line.last).filter(|last| *last > 0);
        let beside = marked.iter().flat_map(|index| [index.saturating_sub(1), index + 1]);
        let wanted = marked.iter().copied().chain(ends).chain(beside).map(place_of);
        let mut chosen = BTreeSet::new();
        for place in wanted.chain((0..spans.len()).rev()).filter(|place| *place < spans.len()) {
            if chosen.len() < COLUMNS_MAX {
                chosen.insert(place);
            }
        }
        let mut columns =
            Vec::from_iter((0..spans.len()).map(|at| chosen.get(&at).map(|_| spans[at])));
        columns.dedup();
        columns
    }

    /// Cuts the indexes wherever a row changes. The marked entry stands alone.
    fn spans(&self, lines: &[&Line], entry: Option<Index>) -> Vec<Span> {
        let mut starts = BTreeSet::from([1]);
        starts.extend(entry.into_iter().flat_map(|index| [index, index + 1]));
        for line in lines {
            let mut before = None;
            for index in line.snapshot + 1..=line.last {
                let term = self.term_at(line, index);
                if term != before {
                    starts.insert(index);
                }
                before = term;
            }
            starts.insert(line.last + 1);
        }
        starts.iter().zip(starts.iter().skip(1)).map(|(first, next)| (*first, next - 1)).collect()
    }
}
