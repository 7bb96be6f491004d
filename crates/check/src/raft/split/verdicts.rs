//! Hands the tester's verdicts to the runs that they are about.
//!
//! The runners give verdicts late and in any order. So a verdict with a name goes to the first of these that there is:
//!
//! 1. the runs whose `run` or `group` is that name;
//! 2. those that printed while that test ran;
//! 3. those that have failed under that name already, because this line may add the reason;
//! 4. the one that has just printed, if nothing says that it is another test's. Go without `-v` names only failures.
//!
//! Otherwise the test is *bare*: it has no states, or they follow later, as cargo and pytest print a failed test's output.

use super::{Now, OPEN_END, OPEN_MAX, Part, Splitter, Splitting};
use crate::raft::runners::{Kind, Said};
use crate::raft::tester::{Detail, Ending, Quote, Test, is_same_test};

impl Splitter {
    pub(super) fn hear(&mut self, Said { kind, name, line, text }: Said) {
        let quote = Quote { file: self.files[self.file].clone(), line, text };
        match kind {
            Kind::Open => (self.now.opened, self.now.awaited) = (Some(line), Some(String::new())),
            Kind::Close => self.close(),
            Kind::Start | Kind::Section | Kind::Title => return self.head(kind, name, &quote),
            Kind::Verdict(ending, detail) => self.judge(ending, detail, name, &quote),
            // The first error of a compiler is enough, because it often causes the others.
            Kind::Build if self.now.bare.last().is_some_and(|it| it.1.name.is_none()) => {}
            Kind::Build => {
                let mut test = Test::default();
                test.end(Ending::Crashed, Detail::Build, &quote);
                self.now.bare.push((line, test));
            }
            Kind::Aside => self.asides.push(format!("{}:{line}: {}", quote.file, quote.text)),
        }
        self.ended.extend(self.waiting.extract_if(.., |it| !it.waits()));
        (self.now.mark, self.now.heading) = (self.now.mark.max(line), None);
    }

    /// A line that begins a test, or its output. Only the runner gives a `name`; a title is the test's own print.
    fn head(&mut self, kind: Kind, name: Option<String>, Quote { line, text, .. }: &Quote) {
        if name.is_some() || self.now.test.result.is_some() {
            self.now.end_test();
        }
        if name.is_some() && self.splitting == Splitting::ByTesterToo {
            self.listeners().for_each(|part| part.last = line - 1);
        }
        let now = &mut self.now;
        if let Some(name) = name {
            let replayed = now.bare_test(&name).filter(|_| kind == Kind::Section);
            now.test = replayed.map(|at| now.bare.remove(at).1).unwrap_or_default();
            now.start = if is_subtest(&name) { now.start } else { Some(*line) };
            (now.named, now.awaited) = (kind == Kind::Start).then(|| (*line, name.clone())).unzip();
            now.test.name.get_or_insert(name);
        } else {
            now.test.title = Some(text.trim_end_matches(['.', ' ']).to_owned());
            // The labs' tester answers each such heading with a verdict.
            if text.starts_with("Test (") && text.ends_with("...") {
                now.awaited.get_or_insert_default();
            }
        }
        (now.mark, now.last_heading) = (*line, *line);
        now.heading.get_or_insert(*line);
    }

    /// The runner's session ends, so each of its runs that has not failed has passed.
    fn close(&mut self) {
        let opened = self.now.opened.take();
        let is_over = |it: &&mut Part| match opened {
            Some(line) => it.printed.0 > line,
            None => it.last == OPEN_END || it.awaited.is_empty(),
        };
        for part in self.open.iter_mut().chain(&mut self.waiting).filter(is_over) {
            part.awaited.clear();
            part.test.result.get_or_insert(Ending::Passed);
        }
        self.now.end_test();
        (self.now.named, self.now.awaited) = (None, None);
    }

    /// Which of the open runs, and then of the waiting ones, a verdict is about.
    fn addressees(&self, name: Option<&str>, detail: Detail) -> Vec<bool> {
        let all = |is_meant: &dyn Fn(&Part) -> bool| {
            let meant = Vec::from_iter(self.open.iter().chain(&self.waiting).map(is_meant));
            meant.contains(&true).then_some(meant)
        };
        let listeners = || self.open.iter().filter(|it| it.last == OPEN_END);
        let latest = listeners().max_by_key(|it| it.printed.1).map(|it| &it.cluster.run);
        let is_latest = |it: &Part| it.last == OPEN_END && Some(&it.cluster.run) == latest;
        let is_only = |it: &Part| is_latest(it) && listeners().all(is_latest);
        let Some(name) = name else {
            let is_meant = |it: &Part| match detail {
                Detail::Total => is_only(it) && it.test.result.is_none(),
                _ => is_latest(it),
            };
            return all(&is_meant).unwrap_or_default();
        };
        let has_failed = |it: &Part| {
            let is_same = |own: &str| is_same_test(own, name) || is_below(name, own);
            it.test.failure.is_some() && it.test.name.as_deref().is_some_and(is_same)
        };
        let is_free = |it: &Part| {
            let goes_on = it.test.failure.is_none() && it.printed.0 > self.now.mark;
            (it.test.name.is_none() || goes_on) && it.awaited.iter().all(String::is_empty)
        };
        // The four steps at the top of this file.
        all(&|it| it.cluster.run.iter().chain(&it.cluster.group).any(|run| is_run_of(run, name)))
            .or_else(|| all(&|it| it.awaited.contains(name)))
            .or_else(|| all(&has_failed))
            .or_else(|| {
                self.now.bare_test(name).is_none().then_some(())?;
                all(&|it| is_free(it) && !it.is_of_other_test(Some(name)) && is_only(it))
            })
            .unwrap_or_default()
    }

    fn judge(&mut self, ending: Ending, detail: Detail, name: Option<String>, quote: &Quote) {
        let meant = self.addressees(name.as_deref(), detail);
        if detail == Detail::Total && meant.is_empty() {
            // Some test has failed, and it may be any of those without a verdict.
            let open = self.listeners().filter(|it| it.test.result.is_none());
            open.for_each(|part| part.test.result = Some(Ending::Unfinished));
        }
        let now = &mut self.now;
        // The labs' `... Passed` ends only a heading. The runner's own verdict follows.
        let ends_unnamed = name.is_some() || now.opened.is_none();
        let named = Test { name: name.clone(), ..Test::default() };
        let parts = self.open.iter_mut().chain(&mut self.waiting).zip(&meant);
        for (part, _) in parts.filter(|it| *it.1) {
            let is_known = name.is_some() || part.is_of_other_test(now.test.name.as_deref());
            part.test.take_names(if is_known { &named } else { &now.test }, ending.is_failure());
            part.test.end(ending, detail, quote);
            part.awaited.retain(|it| Some(it) != name.as_ref() && !(ends_unnamed && it.is_empty()));
            if self.splitting == Splitting::ByTesterToo && ending.is_failure() && name.is_some() {
                part.failed.get_or_insert(quote.line);
            }
        }
        let is_current = match (&now.test.name, &name) {
            (Some(own), Some(name)) => is_same_test(own, name),
            _ => true,
        };
        if meant.is_empty() {
            now.test_without_run(named.name, is_current, quote.line).end(ending, detail, quote);
        } else if is_current && now.test.result.is_none() {
            // The runs have taken its names, so the next run must not.
            now.test.title = None;
            now.test.name.take_if(|_| name.is_some());
        }
        now.note_verdict(name.as_deref(), ending.is_failure());
    }

    /// At the end of a file: the bare tests that have failed or never ended, each with its line.
    pub(super) fn take_bare_tests(&mut self) -> Vec<(u32, Test)> {
        let is_awaited = self.open.iter().chain(&self.waiting).any(|it| !it.awaited.is_empty());
        let now = &mut self.now;
        let is_running = now.named.is_some() || now.opened.is_some() && !now.has_failure;
        if is_running && !is_awaited && now.test.failure.is_none() {
            now.test.result = Some(Ending::Unfinished);
        }
        now.end_test();
        let mut bare = std::mem::take(&mut now.bare);
        // Go's parent only repeats the verdicts of its subtests, unless it fails alone or has a reason of its own.
        bare.retain(|(_, test)| match test.name.as_ref().and_then(|it| now.parents.get(it)) {
            Some(has_failed) => {
                test.failure.is_some() && (!has_failed || test.detail > Detail::Test)
            }
            None => test.result != Some(Ending::Skipped),
        });
        let passed = bare.extract_if(.., |it| it.1.result == Some(Ending::Passed));
        self.silent.extend(passed.filter_map(|it| it.1.name.or(it.1.title)));
        bare
    }
}

impl Now {
    /// The test that keeps a verdict which no run has taken: an earlier bare one, the current one, or a new one.
    fn test_without_run(&mut self, name: Option<String>, is_current: bool, line: u32) -> &mut Test {
        let has_begun = name.is_none() || self.test.label().is_some();
        let test = match name.as_ref().and_then(|name| self.bare_test(name)) {
            Some(at) => &mut self.bare[at].1,
            None if is_current && has_begun => &mut self.test,
            None => &mut self.bare.push_mut((line, Test::default())).1,
        };
        test.name = test.name.take().or(name);
        test
    }

    /// Later states no longer wait for this verdict. A subtest's verdict is also noted for each test above it.
    fn note_verdict(&mut self, name: Option<&str>, has_failed: bool) {
        self.has_failure |= has_failed;
        if self.awaited.as_deref().is_some_and(|it| it.is_empty() || Some(it) == name) {
            (self.named, self.awaited) = (None, self.opened.map(|_| String::new()));
        }
        let Some(subtest) = name.filter(|it| is_subtest(it)) else { return };
        for (at, _) in subtest.match_indices('/') {
            *self.parents.entry(subtest[..at].to_owned()).or_default() |= has_failed;
        }
    }

    /// A runner may have very many tests without states. So of those that have passed, only the last ones are compared.
    fn bare_test(&self, name: &str) -> Option<usize> {
        let is_same = |test: &Test| test.name.as_ref().is_some_and(|it| is_same_test(it, name));
        let latest = self.bare.iter().enumerate().rev().take(10 * OPEN_MAX);
        let mut near =
            latest.filter(|(at, it)| it.1.failure.is_some() || self.bare.len() - at < 100);
        near.find(|(_, it)| is_same(&it.1)).map(|it| it.0)
    }

    fn end_test(&mut self) {
        let test = std::mem::take(&mut self.test);
        let line = test.failure.as_ref().map_or(self.mark, |it| it.line);
        self.bare.extend(test.result.is_some().then_some((line, test)));
    }
}

impl Part {
    /// Takes note that it prints during the current test.
    pub(super) fn join_test(&mut self, now: &mut Now) {
        let is_other = self.is_of_other_test(now.test.name.as_deref());
        // A failure before the first state is this run's. A test that has passed is over.
        if now.test.result.is_some_and(|it| !it.is_failure()) && now.mark > now.last_heading {
            now.end_test();
        }
        if !is_other {
            self.test.absorb(&now.test);
            now.test.forget_verdict();
        }
        let awaited = now.awaited.clone().map(|it| if is_other { String::new() } else { it });
        self.awaited.extend(awaited.filter(|it| !it.is_empty() || self.test.result.is_none()));
    }

    /// Whether its `run` is the name of a test, and not of this one. Tests in parallel print amid each other.
    fn is_of_other_test(&self, name: Option<&str>) -> bool {
        let is_name = |run: &&String| {
            run.starts_with("Test") || run.starts_with("test") || run.contains("::")
        };
        let is_this = |run: &str| name.is_some_and(|it| is_run_of(run, it) || is_below(it, run));
        self.cluster.run.as_ref().filter(is_name).is_some_and(|run| !is_this(run))
    }
}

/// A test with several clusters may number them, as in `TestAgree-2`.
fn is_run_of(run: &str, test: &str) -> bool {
    is_same_test(run, test)
        || run.strip_prefix(test).is_some_and(|it| it.starts_with(['-', '#', ' ']))
}

fn is_subtest(name: &str) -> bool {
    name.contains('/') && !name.contains("::")
}

fn is_below(subtest: &str, parent: &str) -> bool {
    subtest.strip_prefix(parent).is_some_and(|it| it.starts_with('/'))
}
