//! Hands each line to its run, while the lines stream by. Only the open runs are in memory.
//!
//! A state belongs to the open run with its `run` and `group`, unless `cuts` says that a new test starts there. To decide
//! that, the lines behind a possible cut wait in a queue. The states that cannot be read name no
//! run. They go to all runs that *listen*: those that have printed during the current test. `verdicts` hands out the tester's lines.

mod verdicts;

use super::cuts::{Ahead, Gap, Past};
use super::fields::{Cluster, State};
use super::line::Found;
use super::read::{Reader, refusal};
use super::refusal::Refusal;
use super::run::{Role, Run};
use super::runners::{Said, Tester};
use super::tester::{Detail, Ending, Test};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The look ahead from a possible cut ends when it has both so many lines and so many bytes.
const AHEAD: (usize, usize) = (200, 256 << 10);
/// A `run` has ended when the others have printed so many states since its last one.
const IDLE_MAX: usize = 100_000;
const OPEN_MAX: usize = 1_000;
/// The nodes of so many earlier tests are remembered.
const EARLIER_MAX: usize = 100;
/// The last line of a run that listens.
const OPEN_END: u32 = u32::MAX;

/// What may separate runs.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Splitting {
    #[default]
    Never,
    /// `run` and `group`. That is all for a run in several files.
    ByFields,
    ByTesterToo,
}

enum Item {
    Object(Found),
    Tester(Said),
}

/// A run, and where its lines are.
pub struct Part {
    pub cluster: Cluster,
    pub first: u32,
    pub last: u32,
    pub test: Test,
    pub past: Past,
    /// The lines that nodes of earlier tests have printed meanwhile.
    pub strays: Vec<u32>,
    /// The runs before the cut.
    earlier: Vec<Past>,
    /// The last of them, if it has no verdict. Further lines of its nodes show two tests at once.
    unfinished: Option<Past>,
    /// The line of its `--- FAIL`.
    failed: Option<u32>,
    /// The tests during which it has printed, and that have not ended. The empty name stands for one that is not known.
    awaited: BTreeSet<String>,
    reader: Result<Reader, Refusal>,
    /// The line of its last state, and how many states all runs had then.
    printed: (u32, usize),
    /// The line of the `=== RUN` above its last state.
    start: Option<u32>,
}

#[derive(Default)]
pub struct Splitter {
    splitting: Splitting,
    pub files: Vec<String>,
    file: usize,
    open: Vec<Part>,
    /// The runs that have ended, and wait for their verdict or its reason.
    waiting: Vec<Part>,
    ended: Vec<Part>,
    forgotten: BTreeSet<Cluster>,
    /// The files without states.
    empty: Vec<(usize, Option<Refusal>)>,
    pub states: usize,
    /// Whether a line is meant as a state.
    pub has_traces: bool,
    /// The tests that have passed without a state.
    pub silent: Vec<String>,
    /// The panics and exceptions that belong to no failure.
    pub asides: Vec<String>,
    /// See [`Tester::command`].
    pub command: &'static str,
    tester: Tester,
    queue: VecDeque<(u32, Item, String)>,
    queued_bytes: usize,
    now: Now,
}

/// What holds at the current line of a file.
#[derive(Default)]
struct Now {
    states: usize,
    /// A state that ends early. Only the last line may.
    cut: Option<u32>,
    /// What is no state, and waits for the next one to show its run.
    unread: Vec<(u32, Found)>,
    /// The current test. It has a verdict only if no run listens.
    test: Test,
    /// The lines of its `=== RUN`, of its first heading if no state has followed, and of the last heading or verdict.
    start: Option<u32>,
    heading: Option<u32>,
    mark: u32,
    last_heading: u32,
    last_state: u32,
    has_failure: bool,
    /// What a run that prints now has to wait for, as in [`Part::awaited`].
    awaited: Option<String>,
    /// The lines that have begun the current named test, and the runner's session, until those end.
    named: Option<u32>,
    opened: Option<u32>,
    /// The tests with a verdict and without states, each with its line.
    bare: Vec<(u32, Test)>,
    /// Go's tests with subtests, and whether one of those has failed.
    parents: BTreeMap<String, bool>,
}

impl Splitter {
    pub fn new(files: Vec<String>, splitting: Splitting) -> Splitter {
        Splitter { splitting, files, ..Splitter::default() }
    }

    pub fn read_line(&mut self, number: u32, objects: Vec<Found>, text: &str) {
        if let Some(cut) = self.now.cut.take_if(|_| !text.trim().is_empty()) {
            self.push(cut, Item::Object(Found::Broken { is_cut: false }), "");
        }
        for said in self.tester.read(number, text, !objects.is_empty()) {
            self.push(number, Item::Tester(said), "");
        }
        let text = if objects.len() == 1 { text } else { "" };
        for object in objects {
            self.has_traces |= object.is_meant_as_state();
            match object {
                Found::Broken { is_cut: true } => self.now.cut = Some(number),
                object => self.push(number, Item::Object(object), text),
            }
        }
    }

    /// Ends a file. `loss` says why its rest could not be read.
    pub fn end_file(&mut self, loss: Option<Refusal>) {
        if let Some(cut) = self.now.cut.take() {
            self.push(cut, Item::Object(Found::Broken { is_cut: true }), "");
        }
        self.command = self.tester.command;
        for said in std::mem::take(&mut self.tester).finish() {
            self.push(said.line, Item::Tester(said), "");
        }
        self.drain(true);
        let bare = self.take_bare_tests();
        self.ended.append(&mut self.waiting);
        if self.now.states == 0 || loss.is_some() {
            self.empty.push((self.file, loss));
        }
        if self.open.is_empty() {
            self.open.push(self.part(Cluster::default(), 1));
        }
        if self.listeners().next().is_none() && !self.now.unread.is_empty() {
            self.open.last_mut().into_iter().for_each(|part| part.last = OPEN_END);
        }
        self.hand_out_unread();
        match self.splitting {
            // A test that has failed without any state is a run too, so that the whole does not pass.
            Splitting::ByTesterToo if self.now.states > 0 => {
                for (line, test) in bare {
                    self.ended.push(Part { test, ..self.part(Cluster::default(), line) });
                }
            }
            _ => self
                .open
                .iter_mut()
                .for_each(|part| bare.iter().for_each(|it| part.test.absorb(&it.1))),
        }
        (self.file, self.now) = (self.file + 1, Now::default());
        self.open.iter_mut().for_each(|part| part.start = None);
        if self.file == self.files.len() {
            self.ended.append(&mut self.open);
        } else if self.splitting == Splitting::ByFields {
            self.listeners().for_each(|part| part.last = 0);
        }
    }

    /// Takes the runs that have ended.
    pub fn take_ended(&mut self) -> Vec<Part> {
        for reader in self.ended.iter_mut().flat_map(|part| &mut part.reader) {
            self.empty.iter().for_each(|(file, loss)| reader.lose_file(*file, loss.clone()));
        }
        for part in
            self.ended.iter_mut().filter(|it| !it.awaited.is_empty() && it.test.failure.is_none())
        {
            part.test.result = Some(Ending::Unfinished);
        }
        std::mem::take(&mut self.ended)
    }

    fn push(&mut self, number: u32, item: Item, text: &str) {
        if self.queue.is_empty() && self.before_cut(&item).is_none() {
            return self.take(number, item, text, false);
        }
        self.queued_bytes += text.len() + 1;
        self.queue.push_back((number, item, text.to_owned()));
        // A few lines usually decide. Each try reads all of them, so the tries get rarer.
        if self.queue.len().is_power_of_two() || self.is_queue_full() {
            self.drain(false);
        }
    }

    fn is_queue_full(&self) -> bool {
        self.queue.len() >= AHEAD.0 && self.queued_bytes >= AHEAD.1
    }

    /// Takes lines from the queue, up to a possible cut with too few lines behind it.
    fn drain(&mut self, is_at_end: bool) {
        while let Some((_, item, _)) = self.queue.front() {
            let mut is_cut = false;
            if let Some((part, state, gap)) = self.before_cut(item) {
                is_cut = match self.ends_here(part, state, gap) {
                    Ok(is_cut) => is_cut,
                    Err(guess) if is_at_end || self.is_queue_full() => guess,
                    Err(_) => return,
                };
            }
            let Some((number, item, text)) = self.queue.pop_front() else { return };
            self.queued_bytes -= text.len() + 1;
            self.take(number, item, &text, is_cut);
        }
    }

    /// Whether a run ends before the queue, which starts with `first`. If that takes more lines, the error has the best guess.
    fn ends_here(&self, part: &Part, first: &State, gap: Gap) -> Result<bool, bool> {
        let is_reused = part.reuses_boot(first);
        let ahead = self.queue.iter().filter_map(|(_, item, _)| match item {
            Item::Object(Found::State(it)) if it.cluster == part.cluster => {
                (is_reused || !part.is_stray(it, &self.now)).then_some(Ahead::State(it))
            }
            Item::Tester(said) => Some(Ahead::Tester(said)),
            Item::Object(_) => None,
        });
        let starts_over = match part.past.may_end_before(first, gap) {
            true => part.past.ends_before(ahead.clone(), gap),
            false => Ok(false),
        };
        if starts_over == Ok(true) || !gap.is_named {
            return starts_over;
        }
        let strangers = part.past.has_only_strangers(ahead);
        if strangers == Ok(false) { starts_over } else { strangers }
    }

    /// The run that may end before this line. The field `run` settles that by itself.
    fn before_cut<'a>(&self, item: &'a Item) -> Option<(&Part, &'a State, Gap)> {
        let Item::Object(Found::State(state)) = item else { return None };
        (self.splitting == Splitting::ByTesterToo && state.cluster.run.is_none()).then_some(())?;
        let part = &self.open[self.place_of(state)?];
        let gap = Gap {
            is_marked: self.now.mark > part.printed.0,
            has_verdict: part.test.result.is_some(),
            is_named: self.now.named.is_some_and(|line| line > part.printed.0),
        };
        let is_within_test = self.now.named.is_some() && !gap.is_named && !gap.has_verdict;
        let may_end =
            part.past.may_end_before(state, gap) || gap.is_named && part.past.is_stranger(state);
        (may_end && !is_within_test && !part.is_stray(state, &self.now))
            .then_some((part, state, gap))
    }

    fn place_of(&self, state: &State) -> Option<usize> {
        let is_own = |it: &Part| self.splitting == Splitting::Never || it.cluster == state.cluster;
        self.open.iter().rposition(is_own)
    }

    fn listeners(&mut self) -> impl Iterator<Item = &mut Part> {
        self.open.iter_mut().filter(|part| part.last == OPEN_END)
    }

    fn take(&mut self, number: u32, item: Item, text: &str, is_cut: bool) {
        match item {
            Item::Tester(said) => self.hear(said),
            Item::Object(Found::State(state)) => self.take_state(number, state, text, is_cut),
            Item::Object(other) => {
                self.now.unread.push((number, other));
                if self.now.last_state > self.now.mark {
                    self.hand_out_unread();
                }
            }
        }
    }

    fn hand_out_unread(&mut self) {
        let file = self.file;
        for (number, object) in std::mem::take(&mut self.now.unread) {
            self.listeners().for_each(|part| part.read(file, number, object.clone(), ""));
        }
    }

    fn take_state(&mut self, number: u32, state: Box<State>, text: &str, is_cut: bool) {
        let place = match self.place_of(&state) {
            Some(place) if self.open[place].is_stray(&state, &self.now) => {
                let part = &mut self.open[place];
                if part.reader.is_ok()
                    && part.unfinished.as_ref().is_some_and(|it| it.has_boot(&state))
                {
                    let problem =
                        "a node of the test before still prints, and that test has no verdict"
                            .to_owned();
                    let advice =
                        "Give each test that runs in parallel a file of its own, or print `run`.";
                    part.reader =
                        Err(refusal(&self.files[self.file], number, (problem, advice.into())));
                }
                return part.strays.push(number);
            }
            Some(place) if !is_cut => place,
            before => self.begin(number, &state, before),
        };
        let (part, now) = (&mut self.open[place], &mut self.now);
        // With `run`, the nodes of a test that has ended may go on printing.
        if state.cluster.run.is_none() || part.test.result.is_none() {
            part.last = OPEN_END;
            if now.mark > part.printed.0 || part.printed.0 == 0 {
                part.join_test(now);
            }
        }
        part.last = part.last.max(number);
        if let (Some(first), Some(second)) =
            (std::mem::replace(&mut part.start, now.start), now.start)
            && first != second
            && state.cluster.run.is_none()
        {
            part.reader.iter_mut().for_each(|it| it.note_second_test(first, second));
        }
        // The same `boot` in the next test is a constant, and no sign of an earlier node.
        part.failed.take_if(|line| *line < now.last_heading);
        part.past.see(&state);
        (self.states, now.states, now.heading) = (self.states + 1, now.states + 1, None);
        if state.role != Role::Down {
            (part.printed, now.last_state) = ((number, self.states), number);
        }
        self.hand_out_unread();
        self.open[place].read(self.file, number, Found::State(state), text);
    }

    /// Opens a run, and returns its place. `before` is the place of the run that ends there.
    fn begin(&mut self, number: u32, state: &State, before: Option<usize>) -> usize {
        let above = self.now.unread.first().map(|it| it.0).into_iter().chain(self.now.heading);
        let is_top = self.now.states == 0 && !self.now.has_failure;
        let first = above.fold(if is_top { 1 } else { number }, u32::min);
        let mut part = self.part(state.cluster.clone(), first);
        self.listeners().filter(|it| it.test.result.is_some()).for_each(|it| it.last = first - 1);
        if let Some(mut old) = before.map(|place| self.open.remove(place)) {
            old.last = old.last.min(first - 1).max(old.printed.0);
            part.strays = old.strays.split_off(old.strays.partition_point(|it| *it < first));
            part.past = old.past.next();
            if !old.reuses_boot(state) {
                part.earlier = std::mem::take(&mut old.earlier);
            }
            part.earlier.drain(..part.earlier.len().saturating_sub(EARLIER_MAX));
            part.earlier.push(old.past.clone());
            part.unfinished = old.test.result.is_none().then(|| old.past.clone());
            old.earlier.clear();
            // Its nodes have only gone on printing into the test that starts here.
            old.awaited
                .retain(|it| old.test.result.is_none() || Some(it) != self.now.awaited.as_ref());
            if old.waits() && self.waiting.len() < OPEN_MAX {
                self.waiting.push(old);
            } else {
                self.ended.push(old);
            }
        }
        let (is_full, states) = (self.open.len() == OPEN_MAX, self.states);
        let is_idle = |it: &Part| {
            let may_end = self.splitting == Splitting::ByTesterToo && it.cluster.run.is_some();
            is_full || may_end && states - it.printed.1 > IDLE_MAX
        };
        for mut old in self.open.extract_if(.., |it| is_idle(it)).take(2) {
            old.last = old.last.min(number);
            self.forgotten.insert(old.cluster.clone());
            self.ended.push(old);
        }
        if self.forgotten.contains(&part.cluster) {
            let problem = "a run goes on long after its last line".to_owned();
            let advice = "Give each run a `run` of its own, and keep its lines together.";
            part.reader = Err(refusal(&self.files[self.file], number, (problem, advice.into())));
        }
        self.open.push(part);
        self.open.len() - 1
    }

    fn part(&self, cluster: Cluster, first: u32) -> Part {
        Part {
            cluster,
            first,
            last: OPEN_END,
            test: Test::default(),
            past: Past::default(),
            strays: Vec::new(),
            earlier: Vec::new(),
            unfinished: None,
            failed: None,
            awaited: BTreeSet::new(),
            reader: Ok(Reader::for_files(self.files.clone())),
            printed: (0, self.states),
            start: None,
        }
    }
}

impl Part {
    /// Ends the reading.
    pub fn finish(&mut self) -> Result<Run, Refusal> {
        let reader = std::mem::replace(&mut self.reader, Ok(Reader::default()))?;
        reader.finish_with(self.test.clone(), &self.strays)
    }

    /// Python and Rust list all failures again at the very end, often with their reasons. Go prints a reason at once.
    fn waits(&self) -> bool {
        let Test { name, failure, detail, .. } = &self.test;
        !self.awaited.is_empty()
            || failure.is_some()
                && name
                    .as_ref()
                    .is_some_and(|it| *detail <= Detail::Test || !it.starts_with("Test"))
    }

    /// If a new test has the `boot` of an earlier one, the values say nothing about a line's test.
    fn reuses_boot(&self, first: &State) -> bool {
        self.earlier.iter().any(|it| it.has_boot(first))
    }

    /// Whether a state is from a node whose test has ended.
    fn is_stray(&self, state: &State, now: &Now) -> bool {
        let is_over = self.failed.is_some_and(|line| line < now.last_heading);
        let is_old = || self.earlier.iter().any(|it| it.goes_on_with(state));
        state.cluster.run.is_none()
            && (is_over && self.past.goes_on_with(state)
                || !self.earlier.is_empty()
                    && state.boot.is_some()
                    && !self.past.has_boot(state)
                    && is_old())
    }

    fn read(&mut self, file: usize, number: u32, object: Found, text: &str) {
        if let Ok(reader) = &mut self.reader
            && let Err(refusal) = reader.read_object(file, number, object, text)
        {
            self.reader = Err(refusal);
        }
    }
}
