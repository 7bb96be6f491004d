//! A checked run in the format that the page plays (docs/reference/recording.md). The player of an HTML report has no
//! wasm module, so the recording carries the states and the findings.

use super::line::lines_of;
use super::logs::Logs;
use super::report::{Finding, Report};
use super::run::{Line, NodeId, Replica, Run};
use crate::read::formats::cleaned;
use crate::report::judgement::Answer;
use serde_json::{Value, json};
use std::borrow::Cow;

/// The recording of a longer log has only so many states, around the first finding or else at the end.
const STATES_MAX: usize = 120_000;
/// Rough limits for one recording: the number of ordinary log lines that it keeps, and the size of its text.
const OTHER_LINES_MAX: usize = 400_000;
const BYTES_MAX: usize = 48 << 20;
/// A line with several states is shown for each of them, unless it has more bytes. It can be a list of all states.
const SHARED_LINE_MAX: usize = 1_000;
/// A log has no clock, so its states are this many nanoseconds apart.
const STEP_NS: u64 = 10_000_000;

impl Run {
    /// The place of a line's node among the recording's actors. In a test, a node without lines is an actor too.
    fn actor(&self, line: &Line, members: &[NodeId]) -> usize {
        let member = members.iter().position(|node| *node == line.node).filter(|_| !self.is_test);
        member.unwrap_or(self.node(line.node).file)
    }

    /// The field `raft` of a test's recording. `rows` has the row of the recording's `logs` for each state that was read.
    pub fn states(&self, report: &Report, rows: &[Option<usize>]) -> Value {
        let first = self.in_order().position(|line| rows[line.id as usize].is_some()).unwrap_or(0);
        // The picture needs each node's last state before the first row too.
        let mut earlier = vec![None; self.nodes.len()];
        self.in_order().take(first).for_each(|line| earlier[usize::from(line.node)] = Some(line));
        let shown = self.in_order().filter(|line| rows[line.id as usize].is_some());
        let lines = Vec::from_iter(earlier.into_iter().flatten().chain(shown));
        let members = self.members();
        let state = |line: &&Line| {
            let (row, node, vote) =
                (rows[line.id as usize], self.actor(line, &members), self.vote(line));
            let entry = |it: &Replica| json!([it.index, it.term, it.command]);
            let all = (line.snapshot + 1..=line.last).filter_map(|index| self.entry(line, index));
            let new: Value = match row {
                Some(_) => self.added_by(line).map(entry).collect(),
                None => all.map(entry).collect(),
            };
            let Line { role, term, commit, snapshot, last, is_restart, .. } = line;
            let place = self.place(line);
            let (at, applied, ms) = (self.at(line), line.applied, self.times[line.id as usize]);
            json!([
                row, place, node, role, term, vote, commit, snapshot, last, is_restart, new, at,
                applied, ms
            ])
        };
        let in_rows = report.findings.iter().filter(|it| rows[it.state as usize].is_some());
        let findings = in_rows.map(|finding| {
            let Finding { rule, entry, headline, demand, doubt, cause, at, .. } = finding;
            let state = lines.iter().position(|line| line.id == finding.state);
            let why = format!("{demand}{doubt}");
            json!({
                "state": state, "rule": rule, "entry": entry, "headline": headline, "why": why, "cause": cause, "at": at,
            })
        });
        // A node's last line may be far above the rows. It is then among the earlier states.
        let stalls = Vec::from_iter(report.stalls.iter().filter_map(|it| {
            let node = self.line(it.state).node;
            let state = lines.iter().position(|line| line.node == node && line.id >= it.state)?;
            Some(json!({
                "state": state, "kind": it.kind, "entry": it.entry, "headline": it.text, "why": report.stall_caveat,
                "cause": it.cause, "at": it.at,
            }))
        }));
        let mut raft = json!({
            "states": Vec::from_iter(lines.iter().map(state)),
            "findings": Vec::from_iter(findings),
            "summary": report.summary,
            "report": report.lines(),
            "notes": report.notes,
        });
        if !stalls.is_empty() {
            raft["stalls"] = stalls.into();
        }
        raft
    }
}

impl Logs {
    /// The whole recording of a log.
    pub fn recording(&self, report: &Report) -> Value {
        let run = &self.run;
        let found =
            report.findings.first().and_then(|it| run.order.iter().position(|id| *id == it.state));
        let end =
            found.map_or(usize::MAX, |at| STATES_MAX.max(at + STATES_MAX / 4)).min(run.order.len());
        let shown = &run.order[end.saturating_sub(STATES_MAX)..end];
        let (sources, members) = (self.sources(), run.members());
        let others = shown.iter().flat_map(|id| sources[*id as usize]);
        let counts = Vec::from_iter(others.map(|text| written_lines(text).count()));
        let mut others_max = OTHER_LINES_MAX;
        while others_max > 4
            && counts.iter().map(|it| others_max.min(*it)).sum::<usize>()
                > OTHER_LINES_MAX + shown.len()
        {
            others_max -= others_max / 4;
        }
        let (mut rows, mut logs, mut left_out) =
            (vec![None; run.lines.len()], Vec::new(), run.order.len() - shown.len());
        for ((step, &id), counts) in (0..).zip(shown).zip(counts.chunks(3)) {
            let line = run.line(id);
            let (actor, number) = (run.actor(line, &members), line.number as usize);
            for (part, (text, count)) in sources[id as usize].into_iter().zip(counts).enumerate() {
                if part == 1 {
                    rows[id as usize] = Some(logs.len());
                }
                // Of too many lines between two states, the first and the last stay. The tester's failure is among the last.
                let skipped = others_max / 2..others_max / 2 + count.saturating_sub(others_max);
                let kept = written_lines(text).enumerate().filter(|(k, _)| !skipped.contains(k));
                let first = if part == 0 { 1 } else { number };
                logs.extend(kept.map(|(_, (k, text))| (step * STEP_NS, actor, text, first + k)));
                left_out += skipped.len();
            }
        }
        let bytes_max = (BYTES_MAX / logs.len()).max(200);
        let logs = Vec::from_iter(
            logs.into_iter()
                .map(|(time, actor, text, line)| (time, actor, cut(text, bytes_max), line)),
        );
        let actors = members.iter().map(|node| json!({ "name": run.name(*node), "role": "node" }));
        let verdict = match report.verdict {
            Answer::Yes => "valid",
            Answer::No => "invalid",
            Answer::Unknown => "unknown",
        };
        let mut whole = json!({
            "workload": "raft-log", "command": "", "end": (shown.len() as u64 - 1) * STEP_NS, "verdict": verdict,
            "warnings": [], "left_out": { "messages": 0, "logs": left_out, "bodies": 0 },
            "actors": Vec::from_iter(actors), "faults": [], "operations": [], "messages": [], "logs": logs,
        });
        whole["raft"] = run.states(report, &rows);
        whole["raft"]["test"] = json!(report.test);
        Value::from_iter([("synod_recording", 1.into()), ("whole", whole)])
    }

    /// For each state: the lines above it if it is the first of its file, its own line, and the lines up to the next state.
    fn sources(&self) -> Vec<[&str; 3]> {
        let mut sources: Vec<[&str; 3]> = Vec::new();
        let file_of = |line: &Line| self.run.node(line.node).file;
        let files = self.run.lines.chunk_by(|a, b| file_of(a) == file_of(b));
        for states in files {
            let text = &self.texts[file_of(&states[0])];
            let (mut lines, mut read) = (lines_of(text), 0);
            let (mut own, mut end) = ("", 0);
            for state in states {
                // Two states can share a line.
                let skipped = (state.number - read).checked_sub(1);
                own = skipped.and_then(|count| lines.nth(count as usize)).unwrap_or(own);
                let start = own.as_ptr().addr() - text.as_ptr().addr();
                let between = text.get(end..start).unwrap_or_default();
                let is_repeated = skipped.is_none() && own.len() > SHARED_LINE_MAX;
                let shown = if is_repeated { "… (later in the same line)" } else { own };
                sources.push([if read == 0 { between } else { "" }, shown, ""]);
                if read > 0 {
                    let before = sources.len() - 2;
                    sources[before][2] = between;
                }
                (read, end) = (state.number, start + own.len());
            }
            sources.last_mut().into_iter().for_each(|last| last[2] = &text[end..]);
        }
        sources
    }
}

/// The lines that are not blank, each with the number of lines above it.
fn written_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    lines_of(text).enumerate().filter(|(_, line)| !line.trim().is_empty())
}

/// A line without its colours, and at most this long.
fn cut(line: &str, bytes_max: usize) -> Cow<'_, str> {
    let line = cleaned(line.trim_end().into());
    if line.len() <= bytes_max {
        return line;
    }
    let end = (0..=bytes_max).rfind(|at| line.is_char_boundary(*at)).unwrap_or(0);
    format!("{}…", &line[..end]).into()
}
