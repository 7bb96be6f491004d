//! Mistakes in the printing that the lines themselves show. They make a correct Raft look broken, or switch rules off.
//!
//! A bug must not be explained away. So one odd line is never enough: a slip is in the code that prints or saves the lines,
//! and each test here looks for its pattern in the whole run.

use super::fields::{Problem, place_of};
use super::run::{Line, LineId, NO_LINE, Role, Run, Vote};

type Slip = Option<(LineId, Problem)>;

const LOG_ADVICE: &str =
    "Print each entry in `log` as its term, or as [term, command], and without its index.";

fn slip(line: &Line, problem: impl Into<String>, advice: &str) -> Slip {
    Some((line.id, (problem.into(), advice.to_owned())))
}

/// A field that holds something else than it should.
pub fn in_fields(run: &Run) -> Slip {
    let tests = [swapped_pairs, terms_of_nobody, log_backwards, swapped_roles, boot_on_each_line];
    tests.iter().find_map(|test| test(run))
}

/// Each line that follows another one of the same life, with that one.
fn steps(run: &Run) -> impl Iterator<Item = (&Line, &Line)> + Clone {
    let has_before = |it: &&Line| it.previous != NO_LINE && !it.is_restart && it.role != Role::Down;
    run.lines.iter().filter(has_before).map(|line| (run.before(line), line))
}

fn leaders_steps(run: &Run) -> impl Iterator<Item = (&Line, &Line)> + Clone {
    steps(run).filter(|(before, line)| line.role == Role::Leader && before.term == line.term)
}

/// `[index, term]` or `[command, term]`. A leader adds entries of its own term, and here that term always comes second.
fn swapped_pairs(run: &Run) -> Slip {
    let added =
        || leaders_steps(run).flat_map(|(_, line)| run.added_by(line).map(move |it| (line, it)));
    let (line, entry) = added().find(|(line, entry)| entry.term != line.term)?;
    added().all(|(line, it)| it.command.as_deref() == Some(&line.term.to_string())).then_some(())?;
    let (first, term) = (entry.term, line.term);
    slip(line, format!("`log` has the term in second place, as in [{first},{term}]"), LOG_ADVICE)
}

/// Indexes or commands in place of terms.
fn terms_of_nobody(run: &Run) -> Slip {
    let highest = run.lines.iter().map(|line| line.term).max()?;
    let mut beyond = run.replicas.iter().filter(|it| it.term > highest);
    let first = beyond.next()?;
    beyond.find(|it| it.term != first.term)?;
    let problem = format!("`log` has {}, and no node gets beyond term {highest}", first.words());
    let advice = format!("{LOG_ADVICE} If the lines are right, the nodes store wrong terms.");
    slip(run.line(first.added), problem, &advice)
}

/// The newest entry comes first. Then a leader seems to change its log, although the old entries have only moved right.
fn log_backwards(run: &Run) -> Slip {
    let mut changes =
        leaders_steps(run).filter(|(before, line)| line.kept < before.last).peekable();
    let (_, first) = *changes.peek()?;
    let has_moved = |(before, line): (&Line, &Line)| {
        let is_moved = |index| {
            let entries =
                run.entry(before, index).zip(run.entry(line, index + (line.last - before.last)));
            entries.is_some_and(|(old, new)| !old.differs(new.term, new.command.as_deref()))
        };
        line.last > before.last && (before.snapshot + 1..=before.last).all(is_moved)
    };
    changes.all(has_moved).then_some(())?;
    slip(first, "`log` grows at its start", "Print the oldest entry first.")
}

/// A role is a number in many programs, and the list of names that prints it can have another order.
fn swapped_roles(run: &Run) -> Slip {
    let advice =
        "Print each role by its own name. If a list turns a number into the name, check its order.";
    let stands = |(before, line): &(&Line, &Line)| {
        line.term > before.term && line.vote == Vote::For(line.node)
    };
    let wins_as = |role| {
        steps(run).any(|(a, b)| {
            (a.role, b.role, a.term, a.vote) == (Role::Candidate, role, b.term, b.vote)
        })
    };
    // Followers are called leaders, and leaders followers.
    let mut firsts = run.nodes.iter().filter_map(|node| Some(run.line(*node.lines.first()?)));
    if firsts.all(|it| (it.role, it.term) == (Role::Leader, 0))
        && wins_as(Role::Follower)
        && !wins_as(Role::Leader)
    {
        return slip(
            &run.lines[0],
            "each node starts as `leader`, and candidates become `follower`",
            advice,
        );
    }
    // In each other order, candidates have a wrong name, and followers or leaders have theirs.
    let (_, line) = steps(run).find(stands)?;
    let is_no_candidate = |it: &Line| {
        it.term == 0
            || it.previous != NO_LINE && {
                let before = run.before(it);
                before.role == Role::Candidate && it.last > before.last
            }
    };
    let is_misused = run.lines.iter().any(|it| it.role == Role::Candidate && is_no_candidate(it));
    (is_misused && steps(run).filter(stands).all(|(_, it)| it.role != Role::Candidate))
        .then_some(())?;
    let (name, role) = (run.name(line.node), line.role.name());
    slip(
        line,
        format!("node {name} starts an election as `{role}`, and none does as `candidate`"),
        advice,
    )
}

/// If each line is a restart, no rule compares it with the line before. But no node of a cluster restarts as its leader.
fn boot_on_each_line(run: &Run) -> Slip {
    let restarts = || run.lines.iter().filter(|line| line.is_restart);
    let is_each = !run.is_test && steps(run).next().is_none() && restarts().count() > 2;
    let line = restarts().find(|line| is_each && line.role == Role::Leader)?;
    slip(line, "`boot` is new on each line", "Choose `boot` once, when the node starts.")
}

/// How far a node has come. Within a life, a correct node only goes back when it cuts its log.
fn progress(line: &Line) -> impl Ord {
    (line.term, line.commit, line.last, line.role != Role::Candidate)
}

/// Lines that are not in the order of printing. This is asked only about a run that has a finding or a refusal anyway.
pub fn in_order(run: &Run, times: &[Option<f64>], sorting: &Sorting) -> Slip {
    let advice = "Keep each node's lines in the order of printing, with the oldest first.";
    if let Some(line) = against_the_clock(run, times) {
        let problem =
            format!("`ms` falls, and node {} goes back to an earlier state", run.name(line.node));
        return slip(line, problem, &format!("{advice} If the node restarted, print `boot`."));
    }
    let backs = steps(run).filter(|(before, line)| progress(line) < progress(before));
    let (_, first) = backs.clone().next()?;
    let moves_on = |(before, line): &(&Line, &Line)| {
        let ticks = times[before.id as usize].zip(times[line.id as usize]);
        progress(line) > progress(before) || ticks.is_some_and(|(earlier, later)| later > earlier)
    };
    match backs.count() {
        backs @ 3.. if backs > 4 * steps(run).filter(moves_on).count() => {
            slip(first, "the newest line seems to come first", advice)
        }
        2.. if !sorting.is_refuted && steps(run).count() >= 6 => {
            slip(first, "the lines seem to be sorted by their text", advice)
        }
        _ => None,
    }
}

/// A clock may jump back. So `ms` shows a wrong order only if the node's states fit together better in the order of `ms`.
fn against_the_clock<'a>(run: &'a Run, times: &[Option<f64>]) -> Option<&'a Line> {
    let lives =
        run.nodes.iter().flat_map(|it| it.lines.chunk_by(|_, id| !run.line(*id).is_restart));
    let mut wrong = lives.filter_map(|ids| {
        let lines = ids.iter().map(|id| run.line(*id)).filter(|line| line.role != Role::Down);
        let mut timed = Vec::from_iter(lines.filter_map(|it| Some((times[it.id as usize]?, it))));
        let goes_back = |pair: &&[(f64, &Line)]| progress(pair[1].1) < progress(pair[0].1);
        let (_, line) = timed.windows(2).filter(goes_back).find(|it| it[1].0 < it[0].0)?[1];
        let as_printed = timed.windows(2).filter(goes_back).count();
        timed.sort_by(|a, b| a.0.total_cmp(&b.0).then(progress(a.1).cmp(&progress(b.1))));
        (timed.windows(2).filter(goes_back).count() < as_printed).then_some(line)
    });
    wrong.next()
}

/// Watches whether each node's lines are sorted as text, as `sort -u` leaves them.
#[derive(Default)]
pub struct Sorting {
    /// By node.
    last_lines: Vec<String>,
    pub is_refuted: bool,
}

impl Sorting {
    /// Lines that start with a time are sorted too, and in the right order. So a field of the state must decide.
    pub fn see(&mut self, node: usize, text: &str) {
        if self.is_refuted {
            return;
        }
        self.last_lines.resize(self.last_lines.len().max(node + 1), String::new());
        let last = &mut self.last_lines[node];
        let same = last.bytes().zip(text.bytes()).take_while(|(a, b)| a == b).count();
        let start = String::from_utf8_lossy(&text.as_bytes()[..same]);
        let key = start.rsplit_once("\":").and_then(|(before, _)| before.rsplit('"').next());
        let is_by_state = key.is_some_and(|key| key != "ms" && place_of(key).is_some());
        self.is_refuted = !last.is_empty() && (text < last.as_str() || !is_by_state);
        text.clone_into(last);
    }
}
