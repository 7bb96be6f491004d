//! The numbers of a run: for the terminal, for `results.edn`, and against the limits of a challenge.

use crate::edn::string;
use crate::plan::Limits;
use crate::recording::{Failure, Fate, FaultKind, Message, Outcome, Role};
use crate::run::Run;
use synod_check::workloads::Analysis;
use synod_types::words::{counted, joined};

pub struct Figures {
    operations: usize,
    all: Count,
    clients: Count,
    /// Messages without a client at either end.
    servers: Count,
    between_nodes: Count,
    /// The median and the maximum of the stable latencies.
    latencies_ms: Option<[u64; 2]>,
}

struct Count {
    sent: usize,
    received: usize,
}

impl Figures {
    pub fn of(run: &Run, analysis: Option<&Analysis>) -> Figures {
        let run = &run.recording;
        let roles = |message: &Message| [message.from, message.to].map(|actor| run.role_of(actor));
        let count = |counts: fn([Role; 2]) -> bool| {
            let messages = run.messages.iter().filter(|message| counts(roles(message)));
            Count {
                sent: messages.clone().count(),
                received: messages.filter(|it| it.fate == Fate::Delivered).count(),
            }
        };
        Figures {
            operations: run.operations.len(),
            all: count(|_| true),
            clients: count(|roles| roles.contains(&Role::Client)),
            servers: count(|roles| !roles.contains(&Role::Client)),
            between_nodes: count(|roles| roles == [Role::Node; 2]),
            latencies_ms: analysis
                .and_then(|it| it.stable_latencies)
                .map(|[_, median, .., max]| [median, max]),
        }
    }

    pub fn sentences(&self, run: &Run) -> Vec<String> {
        let count =
            |outcome| run.recording.operations.iter().filter(|it| it.outcome == outcome).count();
        let [ok, failed, unknown] = [Outcome::Ok, Outcome::Fail, Outcome::Info].map(count);
        let mut sentences = vec![format!(
            "{}: {ok} ok, {failed} failed, {unknown} unknown.",
            counted(self.operations, "operation")
        )];
        let crashes = run.recording.operations.iter().filter(|it| it.function == "crash").count();
        if crashes > 0 {
            sentences[0] += &format!(
                " Of the unknown ones, the test itself caused {crashes} by crashing a client."
            );
        }
        if let Some(share) = self.per_operation(&self.servers).filter(|&share| share > 0.0) {
            sentences.push(format!(
                "{} between nodes: {share:.2} for each operation.",
                counted(self.servers.sent, "message")
            ));
        }
        if let Some([median, max]) = self.latencies_ms {
            sentences.push(format!("Stable latency: median {median} ms, maximum {max} ms."));
            if let Some(limits) =
                run.plan.settings.limits.filter(|&limits| self.beyond(limits).is_empty())
            {
                sentences
                    .push(format!("That is within the limits of challenge {}.", limits.challenge));
            }
        }
        if run.has_polled {
            sentences.push(
                "A node polls: its loop never blocks. Synod skips its idle time, so its timers fire a little late."
                    .to_owned(),
            );
        }
        if let Some(reason) = self.why_partitions_tested_nothing(run) {
            sentences.push(format!("Warning: the partitions tested nothing. {reason}"));
        }
        sentences
    }

    fn why_partitions_tested_nothing(&self, run: &Run) -> Option<&'static str> {
        let sizes = run.recording.faults.iter().filter_map(|fault| match &fault.kind {
            FaultKind::Partition(links) => Some(links.len()),
            _ => None,
        });
        let most_links = sizes.max()?;
        if self.between_nodes.sent == 0 {
            let reason = "The nodes talked only to services, which no partition cuts off.";
            return (self.servers.sent > 0).then_some(reason);
        }
        // As in Jepsen, one kind of partition isolates fewer than a third of the nodes.
        // With three nodes, it isolates no node.
        (most_links == 0).then_some("With this seed, none of them cut a link. Try other seeds.")
    }

    /// The limits that the run did not stay below.
    pub fn beyond(&self, limits: Limits) -> Vec<Failure> {
        let latency = |index: usize| self.latencies_ms.map(|latencies| latencies[index] as f64);
        let checks = [
            (
                "The nodes sent",
                self.per_operation(&self.servers),
                limits.messages_per_operation,
                "messages for each operation",
            ),
            ("The median stable latency is", latency(0), limits.latency_ms_median, "ms"),
            ("The maximum stable latency is", latency(1), limits.latency_ms_max, "ms"),
        ];
        let missed = checks.into_iter().filter_map(|(what, figure, limit, unit)| {
            let figure = (figure.filter(|&figure| figure >= limit.into())? * 100.0).round() / 100.0;
            let promise = format!(
                "Promised: Challenge {} has a limit: below {limit} {unit}.",
                limits.challenge
            );
            Some(Failure {
                headline: format!("{what} {figure} {unit}."),
                details: vec![promise],
                ..Failure::default()
            })
        });
        missed.collect()
    }

    /// The entries of `results.edn`, without the verdict.
    pub fn entries(&self, run: &Run, analysis: Option<&Analysis>) -> String {
        let remarks = run.remarks.iter().map(|it| {
            format!(
                "{{:count {}, :message {}, :example {}}}",
                it.count,
                string(&it.fault),
                string(&it.example)
            )
        });
        let exceptions = if run.remarks.is_empty() {
            String::new()
        } else {
            format!(", :exceptions [{}]", joined(remarks, " "))
        };
        let mut entries = vec![format!(":exceptions {{:valid? true{exceptions}}}")];
        entries.extend(analysis.map(|analysis| analysis.results.clone()));
        entries.push(self.net_entry());
        entries
            .extend(run.abort.as_ref().map(|abort| format!(":error {}", string(&abort.headline))));
        if let Some(limits) = run.plan.settings.limits.filter(|_| analysis.is_some()) {
            entries.push(format!(
                ":challenge {{:name {}, :valid? {}}}",
                string(limits.challenge),
                self.beyond(limits).is_empty()
            ));
        }
        entries.join(",\n ")
    }

    /// Each figure has a line of its own, as in Maelstrom, because scripts search the file by line.
    fn net_entry(&self) -> String {
        let parts = [("all", &self.all), ("clients", &self.clients), ("servers", &self.servers)]
            .map(|(name, count)| {
                let Count { sent, received } = count;
                let mut figures = vec![
                    format!(":send-count {sent}"),
                    format!(":recv-count {received}"),
                    format!(":msg-count {sent}"),
                ];
                let share = self.per_operation(count).filter(|_| name != "clients");
                figures.extend(share.map(|share| format!(":msgs-per-op {:?}", share as f32)));
                format!(
                    ":{name} {{{}}},\n       ",
                    figures.join(&format!(",\n{}", " ".repeat(name.len() + 10)))
                )
            });
        format!(":net {{{}:valid? true}}", parts.concat())
    }

    fn per_operation(&self, count: &Count) -> Option<f64> {
        (self.operations > 0).then(|| count.sent as f64 / self.operations as f64)
    }
}
