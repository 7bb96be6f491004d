//! A commit index that moves past the end of the log: a bug, or a slip in the printing?
//!
//! A correct node prints that too, if it compacts its log and leaves out `snapshot`. Its entries 7 and 8 then look like
//! entries 1 and 2, beside a commit index of 8. So the rule `commits-past-log` applies only if nothing in the run allows
//! that reading. Otherwise the log is refused, because every other rule would get wrong indexes too.

use super::fields::Problem;
use super::run::{Line, LineId, NO_LINE, Role, Run};
use super::survey::Survey;

/// The first line whose commit index moves past its log, unless the run shows that the line is right.
pub fn doubt(run: &Run) -> Option<(LineId, Problem)> {
    let line = run.lines.iter().find(|line| run.overruns(line))?;
    let survey = Survey::of(run);
    // A node's later lines may count from the snapshot that its first one has hidden.
    let first_of = |node| run.lines_of(node).find(|line| run.overruns(line));
    let firsts = Vec::from_iter(run.members().into_iter().filter_map(first_of));
    if shows_whole_logs(&survey) && firsts.iter().all(|line| is_right(run, line, &firsts)) {
        return None;
    }
    let problem = format!("`commit` moves to {}, and the log ends at {}", line.commit, line.last);
    let advice = "If the log is compacted, print `snapshot`. If there is a `from`, it must be the index of the first item. \
        If the line is right, the node commits entries that it lacks.";
    Some((line.id, (problem, advice.to_owned())))
}

/// Whether all nodes print from the first election on, and none seems to drop or renumber entries.
fn shows_whole_logs(survey: &Survey) -> bool {
    let has_start = survey.lines.iter().any(|it| it.term <= 1 && !it.role.follows());
    // A node that is alone can add, commit and compact an entry between two lines.
    let has_all_nodes = !survey.lacks_nodes && survey.members().len() > 1;
    has_start
        && has_all_nodes
        && !survey.lines.iter().any(|line| line.has_odd_from || may_compact(survey, line))
        && survey.strays().is_empty()
}

/// Whether a line drops entries, and no conflict with its leader explains that. Terms alone do not show which end a log
/// has lost: `[1,1]` becomes `[1]` also when entry 1 goes into a snapshot.
fn may_compact(survey: &Survey, line: &Line) -> bool {
    let before = survey.before(line);
    let conflicts = || {
        let [leader] = survey.reigns(line.term..=line.term) else { return false };
        let entry = survey.entry(before, line.kept + 1);
        line.role.follows() && entry.is_some_and(|it| survey.has(leader, it) == Some(false))
    };
    line.kept < before.last && (line.commit > line.last || !conflicts())
}

/// Whether a node's first such line shows its true log. `firsts` has that line of each node.
fn is_right(run: &Run, line: &Line, firsts: &[&Line]) -> bool {
    let before = run.before(line);
    if line.previous == NO_LINE || line.is_restart {
        return false;
    }
    // A node that prints only its newest entries has a log of the same length while its commit index goes on.
    let is_window = run.lines.iter().all(|it| it.last <= line.last)
        && run.lines_of(line.node).any(|it| it.commit > line.commit);
    if line.role == Role::Leader {
        // If the very first commit is off, the log and the commit index may count differently.
        return before.commit > 0 && !is_window;
    }
    // Some programs move the commit index when a snapshot arrives, and replace the log in a later step.
    let may_install = run.lines.iter().any(|it| it.snapshot > line.last);
    // A snapshot from the leader would have replaced the log. If that was empty or has changed, the entries must tell.
    let is_untouched = line.last > line.snapshot && line.last == before.last;
    !may_install && !is_window && (is_untouched || has_entry_in_place(run, line, firsts))
}

/// Whether this line or the node's longest later one ends with an entry that no hidden snapshot can have moved there.
/// If the commit index is 3 too high, a hidden snapshot has at least 3 entries. Then other nodes show that entry at least
/// 3 indexes later.
fn has_entry_in_place(run: &Run, line: &Line, firsts: &[&Line]) -> bool {
    let longest = run.around(line).1.iter().map(|id| run.line(*id)).max_by_key(|it| it.last);
    let is_trusted = |id| firsts.iter().all(|first| first.node != run.line(id).node);
    let mut ends = [line].into_iter().chain(longest).filter_map(|it| run.entry(it, it.last));
    ends.any(|end| {
        let equal = run.replicas.iter().filter(|it| !it.differs(end.term, end.command.as_deref()));
        let shifts = equal
            .filter(|it| is_trusted(it.added))
            .filter_map(|it| it.index.checked_sub(end.index));
        shifts.max().is_some_and(|shift| shift < line.commit - line.last)
    })
}
