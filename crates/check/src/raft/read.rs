//! Reads logs into a [`Run`]. It refuses what would lead to a false accusation, such as two tests in one file.

use super::fields::{COMMITS, EXAMPLE, NEEDED, Problem, Size, State, is_same};
use super::line::{Found, objects_in};
use super::overrun;
use super::refusal::Refusal;
use super::run::{Index, Line, LineId, NO_LINE, Node, NodeId, Replica, Role, Run, Unread, Vote};
use super::slips::{self, Sorting};
use super::tester::Test;
use super::whole::{
    SIZE_ADVICE, VOTE_ADVICE, blank_cluster, extra_node, put_in_order, resolve_votes,
    second_cluster, second_test,
};
use crate::read::values::shortened;
use serde_json::Value;
use std::collections::{BTreeSet, VecDeque};
use synod_types::words::counted;

const NODES_MAX: usize = 64;
const LINES_MAX: usize = 1_000_000;
const REPLICAS_MAX: usize = 10_000_000;
/// A `boot` of so many characters is random or a time. A process id has at most 7.
const UNIQUE_BOOT_MIN: usize = 8;

pub(super) fn refusal(file: &str, line: u32, (problem, advice): Problem) -> Refusal {
    Refusal { file: file.to_owned(), line, problem, advice }
}

fn refusal_at(run: &Run, (id, problem): (LineId, Problem)) -> Refusal {
    refusal(run.file(run.line(id)), run.line(id).number, problem)
}

/// Why a line is not taken.
enum Rejection {
    /// Only this line is lost.
    Unread(Problem),
    /// The lines before it may mislead too, so they get no finding either.
    Doubt(Problem),
}

fn skip<T>(problem: impl Into<String>, advice: &str) -> Result<T, Rejection> {
    Err(Rejection::Unread((problem.into(), advice.to_owned())))
}

fn refuse<T>(problem: impl Into<String>, advice: &str) -> Result<T, Rejection> {
    Err(Rejection::Doubt((problem.into(), advice.to_owned())))
}

/// Reads the lines of one run.
#[derive(Default)]
pub struct Reader {
    run: Run,
    files: Vec<File>,
    /// For each of the run's nodes.
    lives: Vec<Life>,
    size: Option<Size>,
    sorting: Sorting,
    /// The first state below a second `=== RUN`.
    second_start: Option<(LineId, Problem)>,
    /// See [`blank_cluster`].
    blank_starts: Vec<LineId>,
}

#[derive(Default)]
struct File {
    lines: u32,
    /// A state that ends early. Only the last line may.
    cut: Option<u32>,
    /// Whether the first line is the end of a state.
    starts_cut: bool,
    /// The loose keys since the last state: their first line, the number of their lines, and the keys.
    keys: Option<(u32, u32, u8)>,
    /// The first object that is almost a state, and a field that it lacks.
    lacking: Option<(u32, &'static str)>,
}

#[derive(Default)]
struct Life {
    boot: Option<String>,
    boots: BTreeSet<String>,
    /// Whether its next line is a restart.
    has_stopped: bool,
    is_blank: bool,
    has_negative_commit: bool,
    /// The same field of its last state.
    misnamed: Vec<(&'static str, String, Value)>,
    /// Its replicas behind the snapshot, as places in the run's.
    log: VecDeque<usize>,
}

impl Reader {
    /// A reader for the standard error of these nodes. It gets their lines with [`Reader::read_line`], in the order of time.
    pub fn for_test(nodes: &[String]) -> Reader {
        let mut reader = Reader::for_files(nodes.iter().map(|it| format!("{it}.log")).collect());
        (reader.run.is_test, reader.run.shows_restarts) = (true, true);
        reader
    }

    pub(super) fn for_files(names: Vec<String>) -> Reader {
        let mut reader = Reader::default();
        reader.files.resize_with(names.len(), File::default);
        reader.run.files = names;
        reader
    }

    /// Says that the node of a test was killed.
    pub fn stop(&mut self, file: usize) {
        self.files[file].cut = None;
        let nodes = self.run.nodes.iter().zip(&mut self.lives);
        nodes.filter(|(it, _)| it.file == file).for_each(|(it, life)| {
            life.has_stopped = !it.lines.is_empty();
        });
    }

    /// Takes note that a file has no states, or that its rest is lost.
    pub(super) fn lose_file(&mut self, file: usize, loss: Option<Refusal>) {
        self.leave_out(file, loss.unwrap_or_else(|| self.without_states(file)));
    }

    /// Takes note that the next state is in another test, by the lines of their `=== RUN`.
    pub(super) fn note_second_test(&mut self, first: u32, second: u32) {
        let problem = format!("it has two tests, at line {first} and at line {second}");
        let advice = match self.run.shows_restarts {
            true => {
                "Their nodes cannot be told apart. Check one test at a time, or print each test's name as `run`."
            }
            false => {
                "Their nodes cannot be told apart. Check one test at a time, or print a `boot` that is new at each start."
            }
        };
        self.second_start.get_or_insert((self.run.lines.len() as LineId, (problem, advice.into())));
    }

    /// Reads the next line of a file. If only this line cannot be read, [`Reader::finish`] decides what follows from that.
    ///
    /// # Errors
    /// The line casts doubt on the earlier ones.
    pub fn read_line(&mut self, file: usize, text: &str) -> Result<(), Refusal> {
        if let Some(cut) = self.files[file].cut.take_if(|_| !text.trim().is_empty()) {
            self.leave_out(file, refusal(&self.run.files[file], cut, broken()));
        }
        let number = self.files[file].lines + 1;
        objects_in(text).into_iter().try_for_each(|it| self.read_object(file, number, it, text))?;
        self.files[file].lines = number;
        Ok(())
    }

    /// Like [`Reader::read_line`], for a part of the line with this number.
    pub(super) fn read_object(
        &mut self,
        file: usize,
        number: u32,
        object: Found,
        text: &str,
    ) -> Result<(), Refusal> {
        self.sorting.is_refuted |= std::mem::replace(&mut self.files[file].lines, number) == number;
        match self.take(file, object, text) {
            Ok(()) => {}
            Err(Rejection::Unread(problem)) => {
                self.leave_out(file, refusal(&self.run.files[file], number, problem));
            }
            Err(Rejection::Doubt(problem)) => {
                let doubt = refusal(&self.run.files[file], number, problem);
                return Err(first_unread(&self.run).unwrap_or(doubt));
            }
        }
        Ok(())
    }

    fn take(&mut self, file: usize, object: Found, text: &str) -> Result<(), Rejection> {
        let number = self.files[file].lines;
        match object {
            Found::State(mut state) => {
                self.files[file].keys = None;
                self.add(file, &mut state, text)?;
            }
            Found::Lacking { field, is_state: true } => {
                return Err(Rejection::Unread(lacks(field)));
            }
            Found::Lacking { field, .. } => {
                self.files[file].lacking.get_or_insert((number, field));
            }
            Found::Broken { is_cut: true } => self.files[file].cut = Some(number),
            Found::Broken { is_cut: false } => return Err(Rejection::Unread(broken())),
            Found::Unread(problem) => return Err(Rejection::Unread(problem)),
            Found::Keys(keys) => self.take_keys(file, keys),
        }
        Ok(())
    }

    /// Most keys of a state on one or two lines, or all of them between two states, are a state that was not read.
    fn take_keys(&mut self, file: usize, keys: u8) {
        let File { lines: number, keys: loose, starts_cut, .. } = &mut self.files[file];
        let (first, lines, all) = loose.get_or_insert((*number, 0, 0));
        (*lines, *all) = (*lines + 1, *all | keys);
        let enough = if *lines <= 2 { NEEDED - 1 } else { NEEDED };
        let line = match keys.count_ones() as usize >= NEEDED - 1 {
            // A log may start anywhere, as after `tail -c`.
            true if *number == 1 && !self.run.is_test => {
                (*starts_cut, *loose) = (true, None);
                return;
            }
            true => *number,
            false if all.count_ones() as usize >= enough => *first,
            false => return,
        };
        self.leave_out(file, refusal(&self.run.files[file], line, broken()));
    }

    fn leave_out(&mut self, file: usize, refusal: Refusal) {
        if self.run.unread.iter().all(|it| it.file != file) {
            self.run.unread.push(Unread { refusal, file, next: self.run.lines.len() as LineId });
        }
    }

    /// The number of states so far.
    pub fn states(&self) -> usize {
        self.run.lines.len()
    }

    fn without_states(&self, file: usize) -> Refusal {
        let File { cut, lacking, .. } = self.files[file];
        let none = ("it has no state line".to_owned(), format!("Print lines such as {EXAMPLE}"));
        let (line, problem) = (lacking.map(|(line, field)| (line, lacks(field))))
            .or(cut.map(|line| (line, broken())))
            .unwrap_or((0, none));
        refusal(&self.run.files[file], line, problem)
    }

    fn add(&mut self, file: usize, state: &mut State, text: &str) -> Result<(), Rejection> {
        self.check_limits(state)?;
        let node = self.node_of(file, &state.node)?;
        let previous = self.run.node(node).lines.last().copied().unwrap_or(NO_LINE);
        let before = *self.run.line(previous);
        let (id, number) = (self.run.lines.len() as LineId, self.files[file].lines);
        let (role, kept) = (state.role, before.last);
        let mut line = Line { id, previous, number, node, role, kept, is_restart: false, ..before };
        if role == Role::Down {
            self.lives[usize::from(node)].has_stopped = true;
            self.run.shows_restarts = true;
        } else {
            line.keeps_boot = self.note_boot(node, state.boot.take())?;
            self.check_commit(&line, state)?;
            let from = set_bounds(&mut line, state, &before)?;
            let life = &mut self.lives[usize::from(node)];
            life.check_names(&line, &before, state)?;
            // The node has started again, and has not read its disk yet.
            let is_blank = (line.term, line.last) == (0, 0) && (before.term, before.last) != (0, 0);
            if is_blank && (!line.keeps_boot || self.run.has_short_boots) {
                (life.has_stopped, life.is_blank) = (true, true);
                let has_begun =
                    |it: &Node| it.lines.last().is_some_and(|id| self.run.line(*id).term > 0);
                if self
                    .run
                    .nodes
                    .iter()
                    .zip(&self.lives)
                    .all(|(it, life)| life.is_blank || !has_begun(it))
                {
                    self.blank_starts.push(id);
                }
                return Ok(());
            }
            line.is_restart = std::mem::take(&mut life.has_stopped) && previous != NO_LINE;
            line.follows_blank = std::mem::take(&mut life.is_blank);
            line.vote = match state.vote.as_deref() {
                None => Vote::NotPrinted,
                Some("") => Vote::Nobody,
                Some(name) => Vote::For(self.id_of(name)?),
            };
            self.store_log(&mut line, &before, from, state);
            self.sorting.see(node.into(), text);
        }
        if let Some(key) = state.misnamed_vote.take() {
            self.run.misnamed_vote.get_or_insert((id, key));
        }
        self.run.nodes[usize::from(node)].lines.push(id);
        self.run.lines.push(line);
        self.run.origins.push(state.at.take());
        self.run.times.push(state.ms);
        Ok(())
    }

    /// A program that counts from 0 starts with a `commit` of -1. If the node has printed a right one before, it has a bug.
    fn check_commit(&mut self, line: &Line, state: &mut State) -> Result<(), Rejection> {
        let Some(commit) = state.negative_commit else { return Ok(()) };
        if self.run.node(line.node).lines.first().is_none_or(|id| self.run.line(*id).last > 0) {
            return skip(format!("`commit` is {commit}"), &format!("Print {COMMITS}."));
        }
        let life = &mut self.lives[usize::from(line.node)];
        state.commit = if life.has_stopped { 0 } else { line.commit };
        if !std::mem::replace(&mut life.has_negative_commit, true) {
            let (name, place) = (self.run.name(line.node), self.run.place(line));
            self.run.notes.push(format!(
                "Node {name} sets its commit index to {commit} ({place}). It is never below 0."
            ));
        }
        Ok(())
    }

    fn check_limits(&mut self, state: &State) -> Result<(), Rejection> {
        if state.nodes == Some(Size::Fixed(0)) {
            return skip("`nodes` is 0", "Print the size of the cluster.");
        }
        if let Some((size, other)) = self.size.zip(state.nodes).filter(|(a, b)| a != b) {
            return refuse(format!("`nodes` is {other}, and was {size} before"), SIZE_ADVICE);
        }
        self.size = self.size.or(state.nodes);
        let shorter = "Check a shorter run, or only the start of this one.";
        match (self.run.lines.len(), self.run.replicas.len() + state.log.len()) {
            (LINES_MAX.., _) => skip("it has more than 1,000,000 state lines", shorter),
            (_, REPLICAS_MAX..) => skip("its nodes add more than 10,000,000 entries", shorter),
            _ => Ok(()),
        }
    }

    /// The node that has printed a line.
    fn node_of(&mut self, file: usize, name: &str) -> Result<NodeId, Rejection> {
        let id = self.id_of(name)?;
        let Node { lines, file: own, .. } = self.run.node(id);
        if lines.is_empty() {
            let members = self.run.members();
            if members.len() == NODES_MAX {
                return refuse("it has more than 64 nodes", "Print a node's own name as `node`.");
            }
            if self.run.is_test && members.iter().any(|it| self.run.node(*it).file == file) {
                return refuse("`node` has changed", "Print a node's own name as `node`.");
            }
            self.run.nodes[usize::from(id)].file = file;
        } else if *own != file {
            let problem = format!("{} has node {} too", self.run.files[*own], self.run.name(id));
            return refuse(problem, "Several files are one run only if their nodes differ.");
        }
        Ok(id)
    }

    fn id_of(&mut self, name: &str) -> Result<NodeId, Rejection> {
        let nodes = &mut self.run.nodes;
        let id = nodes.iter().position(|node| is_same(&node.name, name)).unwrap_or(nodes.len());
        if id == 2 * NODES_MAX {
            return refuse("its votes name more than 64 nodes", VOTE_ADVICE);
        }
        if id == nodes.len() {
            nodes.push(Node { name: name.to_owned(), ..Node::default() });
            self.lives.push(Life::default());
        }
        Ok(id as NodeId)
    }

    /// Returns whether `boot` says that the node has not restarted.
    fn note_boot(&mut self, node: NodeId, boot: Option<String>) -> Result<bool, Rejection> {
        let life = &mut self.lives[usize::from(node)];
        let Some(boot) = boot.filter(|_| !self.run.is_test) else { return Ok(false) };
        if Some(&boot) == life.boot.as_ref() {
            return Ok(!life.has_stopped);
        }
        self.run.has_short_boots |= boot.len() < UNIQUE_BOOT_MIN;
        if !life.boots.insert(boot.clone()) {
            let problem = format!("node {} goes back to an earlier `boot`", self.run.name(node));
            let advice = "A stopped node must not print, and `boot` must be new at each start. \
                If several tests or clusters print at once, print `run` or `group`.";
            return refuse(problem, advice);
        }
        (life.boot, life.has_stopped, self.run.shows_restarts) = (Some(boot), true, true);
        Ok(false)
    }

    /// Compares the log with that of the line before, and stores what has changed.
    fn store_log(&mut self, line: &mut Line, before: &Line, from: Index, state: &mut State) {
        let (log, replicas) = (&mut self.lives[usize::from(line.node)].log, &mut self.run.replicas);
        let shown = |after: Index| (after + 1).saturating_sub(from) as usize;
        let old = (from..).zip(&state.log).skip(shown(line.snapshot.max(before.snapshot)));
        let changed = old.take_while(|(index, _)| *index <= before.last).find(|(index, item)| {
            replicas[log[(index - before.snapshot - 1) as usize]].differs(item.0, item.1.as_deref())
        });
        line.kept = changed.map_or(before.last.min(line.last), |(index, _)| index - 1);
        while let Some(&gone) = log.back().filter(|it| replicas[**it].index > line.kept) {
            replicas[gone].removed = line.id;
            log.pop_back();
        }
        // An older snapshot uncovers entries. They need not be those that the newer one held.
        let same = if line.snapshot < before.snapshot { 0 } else { line.kept };
        log.drain(..log.partition_point(|it| same == 0 || replicas[*it].index <= line.snapshot));
        let new = (from..).zip(state.log.drain(..)).skip(shown(same.max(line.snapshot)));
        for (index, (term, command)) in new {
            self.run.nodes[usize::from(line.node)].replicas.push((index, replicas.len() as u32));
            log.push_back(replicas.len());
            replicas.push(Replica { index, term, command, added: line.id, removed: NO_LINE });
        }
        line.committed =
            before.committed.min(same).max(line.commit.min(line.last)).max(line.snapshot);
    }

    /// Like [`Reader::finish`], with what the tester has said, and the lines that nodes of earlier tests have printed.
    pub(super) fn finish_with(mut self, test: Test, strays: &[u32]) -> Result<Run, Refusal> {
        self.run.test = test;
        self.run.notes.extend(strays.first().map(|first| {
            let lines = counted(strays.len(), "state line");
            format!(
                "Nodes of an earlier test print {lines}, from line {first} on. Those are left out."
            )
        }));
        self.finish()
    }

    /// Ends the reading.
    ///
    /// # Errors
    /// The lines would mislead the check. Or a line could not be read, and there is no finding before it.
    pub fn finish(mut self) -> Result<Run, Refusal> {
        if self.run.lines.is_empty() {
            let file = self.files.iter().position(|it| it.lacking.is_some());
            return Err(first_unread(&self.run).unwrap_or(self.without_states(file.unwrap_or(0))));
        }
        self.run.nodes.iter_mut().for_each(|node| node.replicas.sort_unstable());
        match self.size {
            Some(Size::Fixed(size)) => self.run.size = Some(size),
            Some(Size::Changing) => self.run.has_changing_members = true,
            None => self.run.size = self.run.is_test.then_some(self.files.len() as u32),
        }
        self.note_what_is_left_out();
        put_in_order(&mut self.run);
        let doubt = resolve_votes(&mut self.run).err().or_else(|| self.doubt());
        let mut run = self.run;
        let has_no_result = doubt.is_some() || !run.unread.is_empty() && !run.has_finding();
        let refusal = first_unread(&run).or(doubt.map(|it| refusal_at(&run, it)));
        if let Some(refusal) = refusal.filter(|_| has_no_result) {
            return Err(refusal);
        }
        for id in if run.is_test { run.members() } else { Vec::new() } {
            let node = &mut run.nodes[usize::from(id)];
            node.name = run.files[node.file].strip_suffix(".log").unwrap_or_default().to_owned();
        }
        Ok(run)
    }

    /// Why the lines as a whole would mislead the check.
    fn doubt(&self) -> Option<(LineId, Problem)> {
        let run = &self.run;
        if let Some(slip) = overrun::doubt(run).or_else(|| slips::in_fields(run)) {
            return Some(slip);
        }
        if run.is_test {
            return None;
        }
        // Lines in a wrong order can look like a second test.
        let order = slips::in_order(run, &run.times, &self.sorting);
        let start = self.second_start.clone().filter(|it| (it.0 as usize) < run.lines.len());
        let has_lost = |line: &Line| line.is_restart && line.kept < run.before(line).committed;
        if start.as_ref().is_some_and(|it| has_lost(run.line(it.0))) {
            return start;
        }
        match second_test(run) {
            Some(second) => start.or(order).or(Some(second)),
            None => (start.or(order).or_else(|| extra_node(run)).or_else(|| second_cluster(run)))
                .or_else(|| blank_cluster(run, &self.blank_starts))
                .filter(|_| run.has_finding()),
        }
    }

    fn note_what_is_left_out(&mut self) {
        self.run.notes.extend(self.run.unread.iter().map(Unread::note));
        for (File { cut, starts_cut, lacking, .. }, name) in self.files.iter().zip(&self.run.files)
        {
            let cut = starts_cut.then_some(1).into_iter().chain(*cut);
            let cut =
                cut.map(|line| format!("Line {line} of {name} is cut off, so it is left out."));
            let lacking = lacking.map(|(line, field)| {
                format!(
                    "Line {line} of {name} has no `{field}`, so such lines count as other output."
                )
            });
            self.run.notes.extend(cut.chain(lacking));
        }
    }
}

impl Life {
    /// Without `snapshot` or `boot`, a compaction or a restart looks like a bug. A similar key that changes gives them away.
    fn check_names(
        &mut self,
        line: &Line,
        before: &Line,
        state: &mut State,
    ) -> Result<(), Rejection> {
        let earlier = std::mem::replace(&mut self.misnamed, std::mem::take(&mut state.misnamed));
        let goes_back = |field: &str| match field {
            "boot" => !self.has_stopped && (line.term < before.term || line.last < before.last),
            _ => state.from.is_none() && line.last < before.last,
        };
        match self.misnamed.iter().find(|it| goes_back(it.0) && !earlier.contains(it)) {
            Some((field, key, _)) => {
                let problem = format!("a state has no `{field}`, and `{}` changes", shortened(key));
                refuse(problem, &format!("Print that value as `{field}`."))
            }
            None => Ok(()),
        }
    }
}

/// It comes before any doubt, which may only follow from the skipped line.
fn first_unread(run: &Run) -> Option<Refusal> {
    run.unread.first().map(|it| it.refusal.clone())
}

fn broken() -> Problem {
    let advice = "Print it with a JSON library, in one write, and on one line.";
    ("a state line is not whole JSON".to_owned(), advice.to_owned())
}

fn lacks(field: &str) -> Problem {
    (format!("a state line has no `{field}`"), format!("Print all of these fields: {EXAMPLE}"))
}

/// Sets the numbers of a line, and returns the index of the first item of its `log`.
fn set_bounds(line: &mut Line, state: &State, before: &Line) -> Result<Index, Rejection> {
    let snapshot = state.snapshot.unwrap_or(if state.from.is_some() { before.snapshot } else { 0 });
    let from = state.from.unwrap_or(snapshot + 1);
    let last = (from + state.log.len() as Index).saturating_sub(1).max(snapshot);
    let known = if snapshot < before.snapshot { snapshot } else { before.last.max(snapshot) };
    if state.from.is_none() && state.log.first().is_some_and(|(term, _)| *term == 0) {
        let advice = "If that is a placeholder, leave it out or print \"from\":0. If it is entry 1, print \"from\":1.";
        return refuse("`log` starts with term 0", advice);
    }
    if from > known + 1 {
        let problem = format!("`from` is {from}, and no line has shown entry {}", known + 1);
        return skip(problem, "Print the whole log after a start, and `snapshot` if there is one.");
    }
    if state.snapshot.is_none() && snapshot < before.snapshot && state.commit > last {
        let problem = format!("`snapshot` was {}, and this state has none", before.snapshot);
        return refuse(problem, "Once a log is compacted, print `snapshot` on each line.");
    }
    let is_placeholder = state.log.first().is_some_and(|(term, _)| *term == 0);
    (line.applied, line.has_odd_from) =
        (state.applied, from < snapshot || from == 0 && !is_placeholder);
    (line.term, line.commit, line.snapshot, line.last) = (state.term, state.commit, snapshot, last);
    Ok(from)
}
