//! Lines that cannot be read, and the findings that stand in spite of them.
//!
//! The reader skips such a line and goes on, for two reasons. Later lines may show that the earlier ones mislead, as a
//! second test does. And they may clear a node, as a follower's copy of a committed entry does. The run can no longer pass.
//! Nor is a later line of that file accused, because the skipped line may have been a restart.

use super::refusal::Refusal;
use super::rules::{Breach, Kind, Rule};
use super::run::{Line, LineId, Run, Unread};

impl Unread {
    pub fn note(&self) -> String {
        let Refusal { file, line, problem, advice } = &self.refusal;
        match line {
            0 => format!("{file} was not checked: {problem}. {advice}"),
            _ => format!("{file} was checked only up to line {line}: {problem}. {advice}"),
        }
    }

    /// Whether a breach holds, whatever this line has said.
    pub fn leaves(&self, run: &Run, rule: &Rule, breach: &Breach) -> bool {
        let is_before = |id: LineId| id < self.next || !self.is_in_file(run, run.line(id));
        // These rules accuse a line because some other line is not there.
        let needs_all_lines = matches!(rule.kind, Kind::Counting | Kind::Plain);
        is_before(breach.line)
            && breach.witness.is_none_or(is_before)
            && (!needs_all_lines || self.was_printed_after(run, run.line(breach.line)))
    }

    fn is_in_file(&self, run: &Run, line: &Line) -> bool {
        run.node(line.node).file == self.file
    }

    /// A file's order is that of time, unless the nodes' files were joined. Then, and between files, only terms tell.
    fn was_printed_after(&self, run: &Run, line: &Line) -> bool {
        if run.is_test {
            return line.id < self.next;
        }
        let mut firsts = run.nodes.iter().filter_map(|node| Some(run.line(*node.lines.first()?)));
        let is_in_time = self.is_in_file(run, line)
            && firsts.all(|first| first.id <= line.id || !self.is_in_file(run, first));
        let above = run.lines[..self.next as usize].last().filter(|it| self.is_in_file(run, it));
        let has_no_states = self.refusal.line == 0;
        is_in_time || has_no_states || above.is_some_and(|it| it.term > line.term)
    }
}
