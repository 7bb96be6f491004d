//! Reads the logs of Raft. It compares the lines to decide what their numbers mean.

use super::choices::{Attempt, Read};
use super::doubts;
use super::lines::{Line, lines};
use super::log::{GRAMMAR, Log, has_term_letter, hole, is_variable};
use super::name::{Row, Style};
use super::opening::Mode;
use super::series::read_or_find;
use super::signs::SEPARATORS;
use super::table::Table;
use super::words::{DOWN, ROLE, Vocabulary, counts_up, has_digit, words};
use crate::base::words::joined;
use crate::position::error::PositionError;
use crate::position::limits::{ENTRIES_MAX, NODES_MIN, quoted};
use crate::position::raft::{Details, Position, could_be_two_entries};
use std::collections::BTreeMap;
use std::str::FromStr;

/// Returns the position, and notes on what was left out or assumed.
pub(in crate::position) fn read(text: &str) -> Result<Read<Position>, PositionError> {
    read_or_find(&lines(text, Some(";"))?, &GRAMMAR, read_lines)
}

fn read_lines(lines: &[Line], attempt: Attempt<'_>) -> Result<(Position, Table), PositionError> {
    let mut table = Table::read(lines, &GRAMMAR, attempt)?;
    let mut logs = table.map(|row| Log::read(&row.body))?;
    check_header(&table)
        .and_then(|()| check_label(&logs, &table))
        .and_then(|()| check_columns(&logs, &table))
        .and_then(|()| check_rows(&logs, &table))
        .map_err(|it| table.locate(it))?;
    let down = read_remarks(&mut logs, &mut table);
    let hidden = hidden_entries(&logs, &mut table)?;
    let mut terms = terms_of(&logs, hidden, &mut table).map_err(|error| table.locate(error))?;
    note_likely_labels(&terms, &mut table);
    let mut details = Details {
        primes: primes_of(&logs, &terms, &mut table),
        current_terms: logs.iter().map(|log| log.variables.current_term).collect(),
    };
    // No other term leaves more room for the entries that follow.
    terms.iter_mut().for_each(|log| *log = [&vec![1; hidden], &log[..]].concat());
    details.primes.iter_mut().for_each(|log| *log = [&vec![0; hidden], &log[..]].concat());
    let position = Position::named(table.names(), terms, down).and_then(|it| it.with(details));
    Ok((position.map_err(|it| table.locate(it))?, table))
}

impl FromStr for Position {
    type Err = PositionError;

    fn from_str(text: &str) -> Result<Position, PositionError> {
        Ok(read(text)?.position)
    }
}

/// Refuses a single log, an unknown one, and a name that may be the first entry.
fn check_rows(logs: &[Log], table: &Table) -> Result<(), PositionError> {
    if logs.len() == 1 {
        return Err(PositionError::new(format!(
            "A position has at least {NODES_MIN} nodes. To ask about one log, add two lines with “-”."
        )));
    }
    if let Some(node) =
        table.rows.iter().position(|it| it.is_blank() && it.remark.contains("known"))
    {
        return Err(PositionError::at_node(
            node,
            "Each log must be known. Write its terms, or “-” if it is empty.",
        ));
    }
    let may_be_entry = |row: &Row| row.style != Style::Marked && has_term_letter(&row.name);
    match table.rows.iter().position(may_be_entry) {
        Some(node) if logs.iter().any(|log| log.has_letters) => {
            let name = quoted(&table.rows[node].name);
            let cause =
                format!("{name} may be a name or a term. Begin each line with a name and a colon.");
            Err(PositionError::at_node(node, cause))
        }
        _ => Ok(()),
    }
}

/// Refuses a column such as `currentTerm`, whose numbers would pass as entries.
fn check_header(table: &Table) -> Result<(), PositionError> {
    let header = table.header.as_deref().unwrap_or_default();
    let has_cells = header.contains(SEPARATORS);
    let cells =
        header.split(|it| SEPARATORS.contains(&it) || it == ' ' && !has_cells).map(str::trim);
    let is_sentence = !has_cells && words(header).count() > 5 && !header.contains("current");
    let has_log = !is_sentence && cells.clone().any(|cell| cell.eq_ignore_ascii_case("log"));
    // Alone, “term” labels the entries.
    let mut labels =
        cells.filter(|cell| is_variable(cell) && (has_log || cell.len() > "term".len()));
    labels.next().map_or(Ok(()), |label| {
        let cause = format!(
            "The column {} cannot be told from the entries. Write it as in “S1: 1 2 currentTerm=5”.",
            quoted(label)
        );
        Err(PositionError::at_node(0, cause))
    })
}

/// Refuses a label that stands alone above its numbers, as text from a PDF often has it. `Index` above `1 2 3` would make
/// the row of indexes a node, and `matchIndex` would turn a leader's counters into logs.
fn check_label(logs: &[Log], table: &Table) -> Result<(), PositionError> {
    let header = table.header.as_deref().unwrap_or_default();
    let label = String::from_iter(words(header)).to_lowercase();
    let first = Vec::from_iter(logs[0].entries.iter().map(|entry| entry.first));
    let may_be_indexes =
        table.rows[0].style == Style::Unnamed && first.len() > 1 && counts_up(&first);
    // Above whole logs, such a word is only a title.
    let may_be_counters = logs.iter().all(|log| log.entries.len() <= 1);
    let advice = match label.strip_prefix("log").unwrap_or(&label) {
        "index" | "indexes" | "indices" | "idx" if may_be_indexes => {
            "If they are the indexes, write them in the label’s line."
        }
        "nextindex" | "matchindex" | "lastapplied" | "votes" if may_be_counters => {
            "Write whole logs, with the term of each entry, as in “S1: 1 1 2”."
        }
        _ => return Ok(()),
    };
    let cause = format!("The numbers below {} may be no log. {advice}", quoted(header.trim()));
    Err(PositionError::at_node(0, cause))
}

/// Refuses numbers that the lines above them call something else than the terms of a log.
fn check_columns(logs: &[Log], table: &Table) -> Result<(), PositionError> {
    const LOG: Vocabulary = Vocabulary("log logs entries entry term terms of the");
    let has_entries = |cell: &&str| Log::read(cell).map_or(true, |it| !it.entries.is_empty());
    let mut columns = table.columns();
    // In `S1 1 1 2 leader` the cells do not line up with the labels, but the last label is that of the word.
    let ends_in_word = |row: &Row| words(&row.body).next_back().is_some_and(|it| !has_digit(it));
    if let [(label, _), (_, cells)] = &columns[..]
        && Vocabulary("log logs entries").has(label)
        && !table.titles.contains('\t')
        && table
            .rows
            .iter()
            .any(|it| ends_in_word(it) || cells.is_empty() && it.body.starts_with("  "))
    {
        columns.pop();
    }
    columns.retain(|(_, cells)| cells.is_empty() || cells.iter().any(has_entries));
    let mut labels = Vec::from_iter(columns.into_iter().map(|(label, _)| label));
    labels.retain(|label| !Vocabulary("role state status ...").has(label));
    labels.dedup();
    let have = |count: usize| {
        let is_such =
            |log: &Log| log.entries.len() == count && log.entries.iter().all(|it| it.is_number());
        logs.iter().all(|log| is_such(log) || log.entries.is_empty())
    };
    let is_unknown = |label: &&&str| match labels.len() {
        // A spreadsheet calls its columns A, B and C.
        _ if has_digit(label) || label.len() == 1 && labels.contains(&"B") => false,
        1 => {
            have(1)
                && logs.iter().all(|log| log.groups == 0)
                && !words(label).all(|word| LOG.has(word))
        }
        _ => !label.eq_ignore_ascii_case("log"),
    };
    let doubt = match labels.iter().find(is_unknown) {
        Some(label) => format!("The column {} is not known.", quoted(label)),
        None if have(2) && names_pairs(logs, table) => {
            "Each pair may be a log of two entries, or a term and an index.".to_owned()
        }
        None => return Ok(()),
    };
    let form = "Write whole logs, with the term of each entry, as in “S1: 1 1 2”.";
    Err(PositionError::at_node(0, format!("{doubt} {form}")))
}

/// Whether the words around logs of two numbers call them a term and an index. `(term, index)` is enough. Weaker signs count
/// only in twos, because `Is the last entry safe?` and `Compare term and index` are harmless.
fn names_pairs(logs: &[Log], table: &Table) -> bool {
    let are_adjacent = |fillers: Vocabulary| {
        let all = Vec::from_iter(words(&table.titles).filter(|word| !fillers.has(word)));
        let has = |pair: &[&str], end| pair.iter().any(|word| word.ends_with(end));
        let is_pair = |it| has(it, "term") && (has(it, "index") || has(it, "length"));
        let is_of_each = table.mode == Mode::Lenient && table.titles.contains("each index");
        all.windows(2).any(is_pair) && !table.titles.contains("index 1") && !is_of_each
    };
    let are_tuples = table.rows.iter().any(|row| row.body.contains(['(', '<']));
    let says_last = table.titles.contains("last entr") || table.titles.contains("last log");
    let names_both = are_adjacent(Vocabulary("and then the its of last log entry"));
    are_adjacent(Vocabulary("last"))
        || names_both
            && (table.titles.contains("last")
                || logs.iter().any(|it| it.has_cells || it.groups > 0))
        || says_last && (are_tuples || table.titles.starts_with("last entr"))
}

/// Reads and notes what the lines say besides their entries. Returns the nodes that are down.
fn read_remarks(logs: &mut [Log], table: &mut Table) -> Vec<usize> {
    let mut down = Vec::new();
    for (node, (row, log)) in table.rows.iter_mut().zip(logs.iter_mut()).enumerate() {
        let line = row.line;
        // `(was leader in term 2)` has no current term, and is left out as a whole.
        let mut variables = log.variables.clone();
        let is_plain = |rest: &String| words(rest).all(|it| ROLE.has(it) || DOWN.has(it));
        if let Some(rest) = variables.take_from(&row.remark).ok().filter(is_plain) {
            log.variables = variables;
            row.remark = rest.trim_matches([' ', ',', ';']).to_owned();
        }
        if take_down_mark(row) || log.is_down {
            down.push(node);
        }
        let role = log.has_role.then(|| "the role".to_owned());
        let left_out = role.into_iter().chain(log.variables.ignored.iter().map(|it| quoted(it)));
        table.notes.extend(left_out.map(|what| format!("Line {line}: {what} is left out.")));
    }
    table.note_remarks();
    if logs.iter().any(|log| log.variables.current_term.is_some()) {
        let note = "The current terms are only compared with the terms of the entries. \
            The other answers and the runs leave them out.";
        table.notes.push(note.to_owned());
    }
    down
}

/// The number of entries before the first column.
fn hidden_entries(logs: &[Log], table: &mut Table) -> Result<usize, PositionError> {
    let Some((line, indexes)) = &table.later_indexes else {
        let cause = "“...” leaves out entries. Write their indexes above the logs, as in “7 8 9”.";
        let cut = logs.iter().position(|log| log.is_cut);
        return cut.map_or(Ok(0), |node| Err(table.locate(PositionError::at_node(node, cause))));
    };
    let hidden = indexes[0] as usize - 1;
    let longest = logs.iter().map(|log| log.entries.len()).max().unwrap_or(0);
    if indexes.len() < longest.max(2) {
        let cause =
            "This line may have indexes. If so, write one for each column, and at least two.";
        return Err(PositionError::at_line(*line, cause));
    }
    if hidden.saturating_add(longest) > ENTRIES_MAX {
        let cause = format!("A log has at most {ENTRIES_MAX} entries. Number the columns from 2.");
        return Err(PositionError::at_line(*line, cause));
    }
    table.notes.push(format!(
        "The logs begin at index {}. Before it, all are taken to have the same entries, of term 1.",
        hidden + 1
    ));
    Ok(hidden)
}

/// Removes "down" from a row's name or remark, and returns whether it was there.
fn take_down_mark(row: &mut Row) -> bool {
    if let Some((name, _)) = row.name.rsplit_once(' ').filter(|(_, last)| DOWN.has(last)) {
        row.name = name.to_owned();
        return true;
    }
    let is_mark = |word| DOWN.has(word) || ROLE.has(word);
    let is_down = words(&row.remark).all(is_mark) && words(&row.remark).any(|it| DOWN.has(it));
    if is_down {
        row.remark =
            joined(row.remark.split([' ', ',']).filter(|it| !it.is_empty() && !DOWN.has(it)), " ");
    }
    is_down
}

/// Returns the terms of the typed entries. `hidden` entries come before them.
fn terms_of(
    logs: &[Log],
    hidden: usize,
    table: &mut Table,
) -> Result<Vec<Vec<u32>>, PositionError> {
    check_indents(logs)?;
    let has_pair = |log: &Log| log.entries.iter().any(|entry| entry.second.is_some());
    if let Some(node) = logs.iter().position(has_pair) {
        let unclear = "It is not clear which numbers are the terms. In “2.1 2.2 3.1” each term counts \
            its entries from 1. Or write only the term of each entry, in all lines.";
        let (terms, form) =
            terms_of_pairs(logs, hidden).ok_or(PositionError::at_node(node, unclear))?;
        table.notes.extend(form.map(|form| format!("Each entry is taken as {form}.")));
        return Ok(terms);
    }
    let terms: Vec<Vec<u32>> =
        logs.iter().map(|it| it.entries.iter().map(|it| it.first).collect()).collect();
    let is_bare = |log: &Log| log.groups == 0 && log.entries.iter().all(|it| it.primes == 0);
    let is_unclear = |node: &usize| is_bare(&logs[*node]) && could_be_two_entries(&terms, *node);
    if let Some(node) = (0..logs.len()).find(is_unclear) {
        let term = terms[node][0];
        let cause = format!(
            "“{term}” may be one term or two. Write “[{term}]” or “{} {}”.",
            term / 10,
            term % 10
        );
        return Err(PositionError::at_node(node, cause));
    }
    Ok(terms)
}

/// Refuses a log that begins in a later column than another. Tabs that only align whole logs do not count.
fn check_indents(logs: &[Log]) -> Result<(), PositionError> {
    let filled = || logs.iter().enumerate().filter(|(_, log)| !log.entries.is_empty());
    let least = filled().map(|(_, log)| log.indent).min();
    match filled().find(|(_, log)| Some(log.indent) != least) {
        Some((node, _)) if filled().any(|(_, log)| log.has_cells) => {
            Err(PositionError::at_node(node, hole(1)))
        }
        _ => Ok(()),
    }
}

/// Reads entries such as `2.3`, and says how. One number counts the entries: those of the log, or those of its term.
fn terms_of_pairs(logs: &[Log], hidden: usize) -> Option<(Vec<Vec<u32>>, Option<&'static str>)> {
    let pairs_of = |log: &Log| match &log.entries[..] {
        [a, b] if log.groups == 1 && [a, b].iter().all(|it| it.is_number()) => {
            Some(vec![(a.first, b.first)])
        }
        entries => entries.iter().map(|entry| Some((entry.first, entry.second?))).collect(),
    };
    let pairs: Vec<Vec<(u32, u32)>> = logs.iter().map(pairs_of).collect::<Option<_>>()?;
    let part = |pick: fn(&(u32, u32)) -> u32| -> Vec<Vec<u32>> {
        pairs.iter().map(|log| log.iter().map(pick).collect()).collect()
    };
    let (firsts, seconds) = (part(|pair| pair.0), part(|pair| pair.1));
    let are_indexes = |lists: &[Vec<u32>]| {
        let counts_from = |start| {
            lists
                .iter()
                .all(|it| counts_up(it) && it.first().is_none_or(|it| *it as usize == start))
        };
        counts_from(hidden + 1) || hidden == 0 && counts_from(0)
    };
    let counts_in_terms = |log: &Vec<(u32, u32)>| {
        let mut terms = log.chunk_by(|a, b| a.0 == b.0);
        terms.all(|term| term.iter().zip(1..).all(|(pair, number)| pair.1 == number))
    };
    let mut entries = logs.iter().flat_map(|log| &log.entries);
    let are_nth = entries.all(|entry| entry.has_dot) && pairs.iter().all(counts_in_terms);
    Some(match (are_indexes(&firsts), are_indexes(&seconds)) {
        // A spreadsheet writes 2 as 2.0.
        _ if seconds.iter().flatten().all(|second| *second == 0) => (firsts, None),
        (true, false) if are_nth => (firsts, Some(NTH_OR_INDEX)),
        (true, false) => (seconds, Some("an index and a term")),
        (true, true) if firsts != seconds => return None,
        (_, true) => (firsts, Some("a term and an index")),
        (false, false) if are_nth => (firsts, Some("a term and the entry’s number in that term")),
        (false, false) => return None,
    })
}

/// `1.1 2.1` has two readings. Courses print the first.
const NTH_OR_INDEX: &str = "a term and the entry’s number in that term. \
    For an index and a term, write “1:1 2:1”";

/// Returns each entry's primes. If entries of one index and term have different commands, the later ones get primes too.
fn primes_of(logs: &[Log], terms: &[Vec<u32>], table: &mut Table) -> Vec<Vec<usize>> {
    let mut commands: BTreeMap<(usize, u32), Vec<&str>> = BTreeMap::new();
    let mut primes = Vec::new();
    for (log, terms) in logs.iter().zip(terms) {
        let mut own = Vec::new();
        for (place, (entry, term)) in log.entries.iter().zip(terms).enumerate() {
            own.push(entry.primes);
            if !entry.command.is_empty() {
                let known = commands.entry((place, *term)).or_default();
                own[place] = known.iter().take_while(|it| **it != entry.command).count();
                known.extend((own[place] == known.len()).then_some(&*entry.command));
            }
        }
        primes.push(own);
    }
    if let Some(example) = commands.values().flatten().next() {
        table.notes.push(format!(
            "Commands such as {} only tell entries apart. Another command at the same index and \
            term is shown with a prime.",
            quoted(example)
        ));
    }
    if logs.iter().flat_map(|log| &log.entries).any(|entry| entry.primes > 0) {
        table.notes.push("A prime marks another entry of the same term.".to_owned());
    }
    primes
}

/// Numbers that label rows or columns can be terms too. They are read as terms, with a note.
fn note_likely_labels(logs: &[Vec<u32>], table: &mut Table) {
    if table.is_declared {
        return;
    }
    if logs.iter().all(|log| log.len() == 2) && table.rows.iter().all(|row| row.body.contains('('))
    {
        table.doubt("Each pair is taken as a log of two entries, not as a term and an index.");
    }
    if table.rows.iter().any(|row| row.style != Style::Unnamed) {
        return;
    }
    if doubts::may_begin_with_indexes(table) {
        let line = table.rows[0].line;
        table
            .notes
            .push(format!("Line {line} is taken as a log. If it has the indexes, remove it."));
    }
    let is_row_number = |(log, number): (&Vec<u32>, u32)| log.first() == Some(&number);
    if logs.iter().zip(1..).all(is_row_number) && logs.iter().any(|log| !log.is_sorted()) {
        table.doubt(
            "The first number of each line is taken as a term. If it is a name, add a colon.",
        );
    }
}
