//! Reads a test's settings from the command line in its `jepsen.log`.

use super::test::{Test, Workload};
use crate::transactions::Consistency;
use synod_types::InvalidValue;

/// A command line with more nodes cannot have run.
const NODES_MAX: usize = 10_000;

/// Maelstrom has the first flag. Many of Jepsen's tests have the second.
const LEVEL_FLAGS: [&str; 2] = ["--consistency-models", "--expected-consistency-model"];

/// The isolation levels that the command line in a `jepsen.log` asks for, or the default.
///
/// # Errors
/// It names a level that Synod does not check.
pub fn consistency_in_log(log: &str) -> Result<Consistency, InvalidValue> {
    let list = LEVEL_FLAGS.iter().find_map(|flag| Flags::in_log(log, flag)?.list(flag));
    list.map_or(Ok(Consistency::default()), |list| list.parse())
}

impl Test {
    /// The test that wrote this log. `None` if the log has no command line of `maelstrom test` or `synod test`.
    /// With an unsupported level the test gets the default, which is the strictest: see [`consistency_in_log`].
    pub fn from_log(log: &str) -> Option<Test> {
        let flags = Flags::in_log(log, "--bin")?;
        let workload = Workload::named(flags.last(&["-w", "--workload"]).unwrap_or("lin-kv"))?;
        let nodes = flags.nodes();
        let workers = flags.last(&["--concurrency"]).unwrap_or("1n");
        let (number, factor) =
            workers.strip_suffix('n').map_or((workers, 1), |number| (number, nodes.len()));
        let share = |share: &str| if share == "total" { Some(1.0) } else { share.parse().ok() };
        let has_transactions = workload.functions() == ["txn"];
        Some(Test {
            nodes,
            concurrency: factor.saturating_mul(number.parse().unwrap_or(0)),
            availability: flags.last(&["--availability"]).and_then(share),
            consistency: consistency_in_log(log)
                .ok()
                .filter(|_| has_transactions)
                .unwrap_or_default(),
            latency_ms: flags.last(&["--latency"]).and_then(|ms| ms.parse().ok()).unwrap_or(0),
            strict: flags.0.contains(&"--strict"),
            is_by_synod: flags.0.starts_with(&["synod", "test"]),
            ..Test::new(workload)
        })
    }
}

/// The words of a command line, without quotes.
struct Flags<'a>(Vec<&'a str>);

impl<'a> Flags<'a> {
    /// The command line of a log, if it has `flag`.
    fn in_log(log: &'a str, flag: &str) -> Option<Flags<'a>> {
        // A log in JSON may have the command in the same line.
        let line =
            log.split_once("Command line:")?.1.lines().take(3).find(|line| line.contains(flag))?;
        let line = line.split_once(r#""message":"#).map_or(line, |(_, message)| message);
        let line = line.split_once(r#"",""#).map_or(line, |(message, _)| message);
        let words = line.split([' ', '=', '"', '\'', '\\']).filter(|word| !word.is_empty());
        Some(Flags(words.take_while(|word| *word != "--").collect()))
    }

    fn all(&self, names: &[&str]) -> Vec<&'a str> {
        self.0.windows(2).filter(|pair| names.contains(&pair[0])).map(|pair| pair[1]).collect()
    }

    fn last(&self, names: &[&str]) -> Option<&'a str> {
        self.all(names).pop()
    }

    fn nodes(&self) -> Vec<String> {
        let name = |number: usize| format!("n{number}");
        let named = [self.all(&["--nodes"]), self.all(&["-n", "--node"])].concat();
        match self.last(&["--node-count"]).and_then(|count| count.parse().ok()) {
            Some(count) => (0..NODES_MAX.min(count)).map(name).collect(),
            None if self.0.contains(&"--nodes-file") => Vec::new(),
            None if named.is_empty() => (1..=5).map(name).collect(),
            None => named.iter().flat_map(|list| list.split(',')).map(str::to_owned).collect(),
        }
    }

    /// The comma-separated list after the last use of a flag. It may have spaces around its commas.
    fn list(&self, flag: &str) -> Option<String> {
        let place = self.0.iter().rposition(|word| *word == flag)?;
        let mut list = String::new();
        for word in &self.0[place + 1..] {
            if !(list.is_empty() || list.ends_with(',') || word.starts_with(',')) {
                break;
            }
            list.push_str(word);
        }
        Some(list)
    }
}
