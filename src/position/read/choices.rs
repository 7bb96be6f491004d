//! Reads a text again with other choices on its doubtful lines.
//!
//! [`doubts`](super::doubts) finds the lines that may be nodes or titles. The reader always makes the same choice for each, so a
//! stored text keeps its meaning. Here it also makes the other choices. With `N = 3` above S1 to S3, that gives a second
//! position of three nodes. A choice that gives no valid position is no reading.

use super::opening::Mode;
use super::table::Table;
use crate::base::words::joined;
use crate::position::error::PositionError;
use crate::position::limits::quoted;

/// With more doubtful lines, the combinations are too many to show.
const COMBINED_MAX: usize = 3;

/// How the reader goes through the lines.
#[derive(Clone, Copy)]
pub(super) struct Attempt<'a> {
    pub mode: Mode,
    /// The numbers of the doubts at which it makes the other choice.
    pub flips: &'a [usize],
}

/// A line that may be a node or a title.
pub(super) struct Doubt {
    pub line: usize,
    pub name: String,
    /// The reader's usual choice.
    pub is_node: bool,
}

/// What the reader makes of a text.
pub(in crate::position) struct Read<P> {
    pub position: P,
    pub notes: Vec<String>,
    /// Each reading with its choices in words. The first is `position`.
    pub readings: Vec<(String, P)>,
    /// What the user must settle even if all readings have the same answers, in sentences.
    pub open: Vec<String>,
}

impl<P> Read<P> {
    pub(in crate::position) fn map<Q>(self, convert: fn(P) -> Q) -> Read<Q> {
        let Read { position, notes, readings, open } = self;
        let readings = readings.into_iter().map(|(choice, it)| (choice, convert(it))).collect();
        Read { position: convert(position), notes, readings, open }
    }
}

/// Calls `read` with the usual choices, and then with the others.
pub(super) fn read_all<P: Clone>(
    mode: Mode,
    read: impl Fn(Attempt<'_>) -> Result<(P, Table), PositionError>,
) -> Result<Read<P>, PositionError> {
    let (position, table) = read(Attempt { mode, flips: &[] })?;
    let Table { notes, doubts, unread_data, mut open, .. } = table;
    let with = |flips: &[usize]| Some(read(Attempt { mode, flips }).ok()?.0);
    let real = Vec::from_iter((0..doubts.len()).filter(|at| with(&[*at]).is_some()));
    for (line, text) in unread_data {
        if !real.iter().any(|at| doubts[*at].line == line && !doubts[*at].is_node) {
            open.push(format!(
                "Line {line} has data that was not read: {}. Write it like the other nodes, or begin it with “# ”.",
                quoted(&text)
            ));
        }
    }
    if real.len() > COMBINED_MAX {
        let note = "More readings are possible. Begin each line that is no node with “# ”.";
        open.push(note.to_owned());
    }
    let mut readings = vec![(in_words(&doubts, &real, &[]), position.clone())];
    for flips in combinations(&doubts, &real) {
        readings.extend(with(&flips).map(|other| (in_words(&doubts, &real, &flips), other)));
    }
    Ok(Read { position, notes, readings, open })
}

/// All non-empty sets of the doubts in `real`. If those are many, only "no line is a node" and "each line is one".
fn combinations(doubts: &[Doubt], real: &[usize]) -> Vec<Vec<usize>> {
    if real.len() > COMBINED_MAX {
        let (nodes, titles): (Vec<usize>, _) = real.iter().partition(|at| doubts[**at].is_node);
        return [nodes, titles].into_iter().filter(|flips| !flips.is_empty()).collect();
    }
    let subset = |bits: usize| (0..real.len()).filter(move |at| bits >> at & 1 == 1);
    (1..1 << real.len()).map(|bits| subset(bits).map(|at| real[at]).collect()).collect()
}

/// Such as `“N” (line 1) is no node, and “Observer” (line 5) is a node`.
fn in_words(doubts: &[Doubt], real: &[usize], flips: &[usize]) -> String {
    let choice = |at: &usize| {
        let Doubt { line, name, is_node } = &doubts[*at];
        let kind = if *is_node == flips.contains(at) { "no node" } else { "a node" };
        format!("{} (line {line}) is {kind}", quoted(name))
    };
    match real {
        [] => "The text as it was read".to_owned(),
        _ => joined(real.iter().map(choice), ", and "),
    }
}
