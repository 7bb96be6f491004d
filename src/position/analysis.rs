//! All that `synod analyse` says about a text, as JSON and in words.

use super::answer::{Answers, Finding};
use super::any::{Position, Reading};
use super::error::PositionError;
use super::names::ALL_NODES;
use super::readings::Alternative;
use serde::Serialize;
use std::fmt;
use std::mem::discriminant;

/// Reads the text of a position, and answers every question about it.
///
/// # Errors
/// See [`Reading::of`].
pub fn analyse(protocol: &str, text: &str) -> Result<Analysis, PositionError> {
    Reading::of(protocol, text).map(Analysis::from)
}

/// A position with all its answers. `to_string` gives them in words: how the text was read, the headline, and the findings.
/// If the text is doubtful, it gives the readings instead.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Analysis {
    /// The position, and how its text was understood.
    #[serde(flatten)]
    pub reading: Reading,
    /// Whether the answers hold for the text. If not, they are only those of the first of `readings`.
    pub decided: bool,
    /// The readings between which the user must choose. Empty if the analysis is decided.
    pub readings: Vec<Alternative>,
    /// The answers.
    #[serde(flatten)]
    pub answers: Answers,
}

impl From<Reading> for Analysis {
    fn from(reading: Reading) -> Analysis {
        let readings = reading.alternatives();
        let first = readings.first().map(|it| it.answers.clone());
        let answers = first.unwrap_or_else(|| reading.position.analyse());
        Analysis { reading, decided: readings.is_empty(), readings, answers }
    }
}

impl fmt::Display for Analysis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.decided {
            return self.write_readings(f);
        }
        self.write_position(f)?;
        if let Some(headline) = &self.answers.headline {
            writeln!(f, "\n{}\n{}", headline.text, headline.why)?;
        }
        let mut findings: Vec<&Finding> = self.answers.findings.iter().collect();
        let kind = |finding: &Finding| discriminant(&finding.question);
        let all = &self.answers.findings;
        findings.sort_by_key(|finding| all.iter().position(|first| kind(first) == kind(finding)));
        for group in findings.chunk_by(|a, b| kind(a) == kind(b)) {
            writeln!(f)?;
            write_findings(f, group)?;
        }
        self.write_assumptions(f)
    }
}

impl Analysis {
    fn write_readings(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "Undecided: the answers depend on how the text is read.")?;
        self.reading.doubts.iter().try_for_each(|doubt| writeln!(f, "{doubt}"))?;
        for (reading, number) in self.readings.iter().zip(1..) {
            write!(f, "\nReading {number}: {reading}")?;
        }
        let last = self.readings.len();
        writeln!(
            f,
            "\nChoose a reading, as in --reading {last}. Or replace your text with its lines."
        )
    }

    /// Writes the position as it was read. Nodes without names get the numbers that the sentences use.
    fn write_position(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Reading { position, text, notes, .. } = &self.reading;
        let (names, lines_above) = match position {
            Position::Raft(position) => (position.names(), 0),
            Position::Paxos(position) => (position.names(), 0),
            Position::Kv(position) => (position.names(), 1),
        };
        writeln!(f, "The text is read as:")?;
        text.lines().take(lines_above).try_for_each(|line| writeln!(f, "  {line}"))?;
        let rows = || text.lines().skip(lines_above).filter(|it| *it != ALL_NODES).enumerate();
        let width = rows().map(|(node, _)| names.subject(node).chars().count()).max();
        for (node, line) in rows() {
            let (name, width) = (names.subject(node) + ":", width.unwrap_or(0) + 1);
            let body =
                line.strip_prefix(&names.label(node)).filter(|_| names.typed(node).is_some());
            let body = body.or(line.strip_prefix(&format!("Node {node}: "))).unwrap_or(line);
            writeln!(f, "  {name:width$} {body}")?;
        }
        notes.iter().try_for_each(|note| writeln!(f, "Note: {note}"))
    }

    fn write_assumptions(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let assumed = match self.reading.position {
            Position::Kv(_) => "no other node stands in, and that no repair comes before a read",
            _ => "no message is under way, and that all nodes have restarted",
        };
        writeln!(f, "\nThe answers assume that {assumed}.")?;
        if !self.answers.is_possible() && self.answers.findings.len() > 1 {
            writeln!(
                f,
                "They apply the rules to the position as typed, although no run leads to it."
            )?;
        }
        Ok(())
    }
}

/// Writes questions of one kind. Neighbours with the same reason share it.
fn write_findings(f: &mut fmt::Formatter<'_>, findings: &[&Finding]) -> fmt::Result {
    for alike in findings.chunk_by(|a, b| a.reason.why == b.reason.why) {
        for finding @ Finding { id, has_run, .. } in alike {
            let run = if *has_run { format!("  [run: {id}]") } else { String::new() };
            writeln!(f, "{}{run}", finding.in_words())?;
        }
        writeln!(f, "    {}", alike[0].reason.why)?;
    }
    Ok(())
}
