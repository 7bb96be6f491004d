//! What the reader can decide only when it has all lines: their order, the names in votes, and whether they are one run.

use super::fields::Problem;
use super::run::{Line, LineId, Node, Role, Run, Vote};
use std::collections::BTreeSet;

pub const VOTE_ADVICE: &str = "Print the vote as that node prints `node`, and null for none.";
pub const SIZE_ADVICE: &str = "If a new test starts here, keep the tester's lines in the log (`go test -v`), \
    or print `run`. If several clusters print at once, print `group`. If the members change, print \"nodes\":\"changing\".";

/// Orders the lines by `ms`. Several files without it are merged by how far their nodes have come.
pub fn put_in_order(run: &mut Run) {
    let times = &run.times;
    run.order = Vec::from_iter(0..run.lines.len() as LineId);
    let mut pairs = run.lines.iter().zip(times);
    let has_times = pairs.all(|(line, ms)| ms.is_some() || line.role == Role::Down);
    if run.is_test || !has_times && run.files.len() == 1 {
        return;
    }
    if !has_times {
        run.notes
            .push("The order between the files is a guess. Print `ms` for the true one.".into());
    }
    // A key never falls, so the lines of one node, or of one file, keep their order.
    let mut latest = vec![(f64::MIN, 0); run.nodes.len().max(run.files.len())];
    let keys = Vec::from_iter(run.lines.iter().zip(times).map(|(line, ms)| {
        let progress = 2 * u64::from(line.last) + 2 * u64::from(line.commit);
        let (owner, key) = match has_times {
            true => (line.node.into(), (ms.unwrap_or(f64::MIN), 0)),
            false => {
                let key = (line.term.into(), progress + u64::from(line.role.follows()));
                (run.node(line.node).file, key)
            }
        };
        if key > latest[owner] {
            latest[owner] = key;
        }
        latest[owner]
    }));
    let order = |a: &(f64, u64), b: &(f64, u64)| a.0.total_cmp(&b.0).then(a.1.cmp(&b.1));
    run.order.sort_by(|a, b| order(&keys[*a as usize], &keys[*b as usize]));
}

/// Only now is it known whether a node is called 0, and whether each vote names a node.
pub fn resolve_votes(run: &mut Run) -> Result<(), (LineId, Problem)> {
    let is_complete = run.size == Some(run.members().len() as u32);
    for line in &mut run.lines {
        let Vote::For(id) = line.vote else { continue };
        let Node { name, lines, .. } = &run.nodes[usize::from(id)];
        if lines.is_empty() && name == "0" {
            line.vote = Vote::Nobody;
        } else if lines.is_empty() && is_complete {
            let id = line.id;
            let vote = run.vote(run.line(id)).unwrap_or_default();
            return Err((
                id,
                (format!("`vote` is {vote}, and no node has that name"), VOTE_ADVICE.into()),
            ));
        }
    }
    Ok(())
}

/// Finds where a second test begins: its nodes seem to restart with nothing. One such node may have crashed before its
/// first write to disk, and so may two, unless a former leader has lost its state too. If a node keeps its `boot`, that is a
/// bug and no new test, unless the `boot` may be a counter and all nodes go back.
pub fn second_test(run: &Run) -> Option<(LineId, Problem)> {
    let size = run.size.map_or(run.members().len(), |it| it as usize);
    let (is_alone, mut keeps_boot) = (size == 1, false);
    let (mut leaders, mut emptied, mut had_leader) = (BTreeSet::new(), BTreeSet::new(), false);
    let line = run.in_order().find(|line| {
        let may_be_new = !line.keeps_boot || run.has_short_boots;
        let is_restart = line.is_restart || may_be_new && has_fallen_back(run, line, is_alone);
        let is_early = is_restart && goes_back_to_start(run, line, is_alone);
        // A node that is alone may lead, and add an entry, before its first line.
        let is_empty = is_early && line.last <= first_of(run, line).last + u32::from(is_alone);
        let is_new = is_empty || is_restart && !is_alone && comes_late_to_new_test(run, line);
        emptied.extend(is_new.then_some(line.node));
        had_leader |= (is_early || is_new) && leaders.contains(&line.node);
        if line.role == Role::Leader {
            leaders.insert(line.node);
        }
        keeps_boot |= is_new && line.keeps_boot;
        emptied.len() >= if is_alone || keeps_boot { size } else { 3 - usize::from(had_leader) }
    })?;
    Some(starts_again(run, line))
}

/// Where all nodes were blank at once, one that has lost its state is enough. `starts` has the line after each such moment.
pub fn blank_cluster(run: &Run, starts: &[LineId]) -> Option<(LineId, Problem)> {
    let is_first = |line: &&Line| starts.iter().any(|it| line.previous < *it && *it <= line.id);
    let mut firsts = run.in_order().filter(|line| line.follows_blank).filter(is_first);
    firsts.find(|line| goes_back_to_start(run, line, false)).map(|line| starts_again(run, line))
}

fn starts_again(run: &Run, line: &Line) -> (LineId, Problem) {
    let problem = format!("node {} starts again with nothing", run.name(line.node));
    let advice = "If a new test starts here, let the tester name it: use `go test -v` or `pytest -sv`, with `2>&1`. \
        If one test starts several clusters, print a `run` that is new for each. \
        If this is one cluster, the nodes do not store their state, or do not read it at a start.";
    (line.id, (problem, advice.to_owned()))
}

/// Whether a node seems to have started again, although no `boot` says so: its term falls, or all that it had committed is gone.
fn has_fallen_back(run: &Run, line: &Line, is_alone: bool) -> bool {
    let before = run.before(line);
    !is_alone && line.term < before.term || line.commit == 0 && line.kept < before.commit
}

fn first_of<'a>(run: &'a Run, line: &Line) -> &'a Line {
    run.line(run.node(line.node).lines[0])
}

/// Whether a restart has lost a term, a vote or a committed entry, and is back in the first term.
fn goes_back_to_start(run: &Run, line: &Line, is_alone: bool) -> bool {
    let before = run.before(line);
    let has_lost_vote = matches!(before.vote, Vote::For(_))
        && ![before.vote, Vote::NotPrinted].contains(&line.vote)
        && line.term == before.term;
    let has_lost =
        line.kept < before.committed || !is_alone && (line.term < before.term || has_lost_vote);
    has_lost && line.term <= first_of(run, line).term.max(1)
}

/// A node's first line in a new test may have a later term already, or some entries. It then lacks a committed entry that it
/// had on two lines, which no crash explains. A bug in storing does, so it takes two more signs of a new test.
fn comes_late_to_new_test(run: &Run, line: &Line) -> bool {
    let before = run.before(line);
    let has_new_log = line.kept <= first_of(run, line).last;
    let signs = [line.follows_blank, line.term < before.term, has_new_log];
    line.kept < before.committed.min(run.before(before).last)
        && signs.iter().filter(|it| **it).count() > 1
}

/// Two tests may give their nodes different names. A finding among too many nodes may compare one test with the other.
pub fn extra_node(run: &Run) -> Option<(LineId, Problem)> {
    let mut firsts = run.in_order().filter(|line| first_of(run, line).id == line.id);
    let (size, members) = (run.size?, run.members().len());
    let line = (members > size as usize).then(|| firsts.nth(size as usize))??;
    let problem = format!("`nodes` is {size}, and {members} nodes have lines");
    Some((line.id, (problem, SIZE_ADVICE.to_owned())))
}

/// Without `nodes`, two tests with different names for their nodes look like one cluster with two leaders. But the nodes of
/// each vote only among themselves.
pub fn second_cluster(run: &Run) -> Option<(LineId, Problem)> {
    let mut sides = Vec::from_iter(0..run.nodes.len());
    for line in run.lines.iter().filter(|_| run.size.is_none()) {
        let Vote::For(other) = line.vote else { continue };
        let (own, other) = (sides[usize::from(line.node)], sides[usize::from(other)]);
        sides.iter_mut().filter(|side| **side == own).for_each(|side| *side = other);
    }
    let side = |line: &Line| sides[usize::from(line.node)];
    let has_voters = |line: &&Line| sides.iter().filter(|it| **it == side(line)).count() > 1;
    let mut leaders = run.in_order().filter(|line| line.role == Role::Leader).filter(has_voters);
    let first = leaders.next()?;
    let second = leaders.find(|line| side(line) != side(first))?;
    let (first, name) = (run.name(first.node), run.name(second.node));
    let problem =
        format!("the voters of node {first} and of node {name} never vote for each other");
    let advice = "If they are two clusters, print `run` or `group`. If they are one, print its size as `nodes`.";
    Some((second.id, (problem, advice.to_owned())))
}
