//! Reads [`Settings`] from flags, and writes them as flags.

use super::challenges;
use super::settings::{Distribution, Nemesis, Settings, Topology};
use crate::Workload;
use crate::net::services::Service;
use crate::time::{SECOND, in_seconds};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::parser::ValueSource;
use clap::{Arg, ArgAction, ArgMatches, Command, value_parser};
use std::fs;
use synod_check::text_of;
use synod_check::transactions::Consistency;
use synod_types::words::joined;

const NODES_MAX: usize = 250;
const WORKERS_MAX: usize = 10_000;
const FAULTS_MAX: u64 = 100_000;

type Names<T> = &'static [(&'static str, T)];

const DISTRIBUTIONS: Names<Distribution> = &[
    ("constant", Distribution::Constant),
    ("uniform", Distribution::Uniform),
    ("exponential", Distribution::Exponential),
];
const NEMESES: Names<Nemesis> =
    &[("partition", Nemesis::Partition), ("kill", Nemesis::Kill), ("pause", Nemesis::Pause)];
const TOPOLOGIES: Names<Topology> = &[
    ("grid", Topology::Grid),
    ("line", Topology::Line),
    ("total", Topology::Total),
    ("tree", Topology::Tree),
    ("tree2", Topology::Tree2),
    ("tree3", Topology::Tree3),
    ("tree4", Topology::Tree4),
];

/// A flag that takes a value.
pub fn flag(name: &'static str, value: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).value_name(value).help(help).allow_negative_numbers(true)
}

/// A flag that takes no value.
pub fn switch(name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).action(ArgAction::SetTrue).help(help)
}

/// All flags that [`read`] needs.
pub fn all() -> impl Iterator<Item = Arg> {
    let groups = [
        ("What to test", test_flags()),
        ("Nodes and network", network_flags()),
        ("Requests", request_flags()),
    ];
    groups
        .into_iter()
        .flat_map(|(heading, flags)| flags.into_iter().map(move |flag| flag.help_heading(heading)))
}

fn test_flags() -> Vec<Arg> {
    let workloads = PossibleValuesParser::new(Workload::ALL.map(Workload::name))
        .try_map(|name| Workload::named(&name).ok_or("unknown workload"));
    vec![
        flag("workload", "NAME", "What the clients ask for")
            .short('w')
            .value_parser(workloads)
            .default_value("lin-kv"),
        flag("challenge", "NAME", "Uses the flags and limits of a Gossip Glomers challenge")
            .value_parser(challenges::NAMES),
        flag("seed", "N", "The same seed gives the same run [default: a random one]")
            .value_parser(value_parser!(u64)),
        switch("strict", "Also fails for the workload's warnings, such as a stall"),
        switch("raft", "Also checks the states that a Raft prints to standard error"),
        flag("availability", "SHARE", "How many operations must succeed: 0 to 1, or total")
            .value_parser(parse_availability),
        flag("consistency-models", "LIST", "The isolation levels that transactions must satisfy")
            .visible_alias("consistency")
            .value_parser(parse_models)
            .default_value("strict-serializable"),
    ]
}

fn network_flags() -> Vec<Arg> {
    vec![
        flag("node-count", "N", "The number of nodes, named from n0 [default: n1 to n5]")
            .value_parser(value_parser!(u64).range(1..=NODES_MAX as u64)),
        flag("node", "NAME", "The name of a node; repeat it for each")
            .short('n')
            .action(ArgAction::Append),
        flag("nodes", "LIST", "The names of the nodes, with commas between them"),
        flag("nodes-file", "FILE", "A file with the name of a node on each line"),
        flag("latency", "MS", "The mean delay of a message between nodes")
            .value_parser(value_parser!(u64).range(..=3_600_000))
            .default_value("0"),
        flag("latency-dist", "NAME", "How that delay varies")
            .value_parser(one_of(DISTRIBUTIONS))
            .default_value("constant"),
        flag("topology", "NAME", "The neighbours that broadcast suggests")
            .value_parser(one_of(TOPOLOGIES))
            .default_value("grid"),
        flag("nemesis", "LIST", "The faults to cause: partition, kill, pause")
            .value_parser(parse_nemesis),
        flag("nemesis-interval", "SECONDS", "The mean length of faults, and of the gaps between")
            .value_parser(parse_seconds)
            .default_value("10"),
    ]
}

fn request_flags() -> Vec<Arg> {
    let count = |name, max: u64, help| {
        flag(name, "N", help).value_parser(value_parser!(u64).range(1..=max))
    };
    vec![
        flag("time-limit", "SECONDS", "How long the clients send requests")
            .value_parser(parse_seconds)
            .default_value("60"),
        flag("rate", "N", "Requests a second, of all clients together")
            .value_parser(|text: &str| parse_number(text, 0.0, 1e6))
            .default_value("5"),
        flag(
            "concurrency",
            "N",
            "The number of clients; 2n is two for each node [default: 1n; for lin-kv 2n]",
        ),
        flag(
            "client-timeout",
            "SECONDS",
            "How long a client waits for a reply [default: as in Maelstrom]",
        )
        .value_parser(parse_seconds),
        count("key-count", 1_000_000, "The keys in use at once, in transactions and kafka")
            .default_value("10"),
        count("max-txn-length", 10_000, "The most steps in a transaction").default_value("4"),
        count("max-writes-per-key", u64::MAX, "After this many writes, a new key replaces the key")
            .default_value("16"),
    ]
}

/// The settings of each test that the flags ask for. Without `--seed`, they have `seed`.
pub fn read(given: &ArgMatches, seed: u64) -> Result<Vec<Settings>, String> {
    let challenge = given.get_one::<String>("challenge").map_or("", String::as_str);
    let read = |preset: &String| {
        Flags { given, preset: &parse(preset.split_whitespace())? }.settings(challenge, seed)
    };
    challenges::tests(challenge).iter().map(read).collect()
}

fn parse<'a>(words: impl Iterator<Item = &'a str>) -> Result<ArgMatches, String> {
    let command = Command::new("test").no_binary_name(true).disable_help_flag(true).args(all());
    command.try_get_matches_from(words).map_err(|error| error.to_string().lines().take(1).collect())
}

/// The user's flags, which override those of a challenge.
struct Flags<'a> {
    given: &'a ArgMatches,
    preset: &'a ArgMatches,
}

impl Flags<'_> {
    fn settings(&self, challenge: &str, seed: u64) -> Result<Settings, String> {
        let (workload, nodes) = (self.value("workload"), self.nodes()?);
        if !challenge.is_empty() && self.preset.get_one("workload") != Some(&workload) {
            return Err(format!(
                "challenge {challenge} has another workload; leave out --workload"
            ));
        }
        let settings = Settings {
            concurrency: self.concurrency(workload, nodes.len())?,
            workload,
            nodes,
            time_limit_ns: self.value("time-limit"),
            rate: self.value("rate"),
            client_timeout_ns: self.optional("client-timeout"),
            latency_ms: self.value("latency"),
            latency_distribution: self.value("latency-dist"),
            nemesis: self.optional("nemesis").unwrap_or_default(),
            nemesis_interval_ns: self.value("nemesis-interval"),
            topology: self.value("topology"),
            availability: self.optional("availability"),
            consistency_models: self.value("consistency-models"),
            key_count: self.value("key-count"),
            max_txn_length: self.value("max-txn-length"),
            max_writes_per_key: self.value("max-writes-per-key"),
            seed: self.optional("seed").unwrap_or(seed),
            is_strict: self.value("strict"),
            checks_raft: self.value("raft"),
            limits: challenges::LIMITS.into_iter().find(|limits| limits.challenge == challenge),
        };
        if settings.time_limit_ns / settings.nemesis_interval_ns > 2 * FAULTS_MAX {
            return Err(format!("this --nemesis-interval gives more than {FAULTS_MAX} faults"));
        }
        Ok(settings)
    }

    fn nodes(&self) -> Result<Vec<String>, String> {
        let mut lists = Vec::new();
        if let Some(path) = self.given.get_one::<String>("nodes-file") {
            let bytes = fs::read(path).map_err(|error| format!("{path}: {error}"))?;
            lists.push(text_of(&bytes).map_err(|error| format!("{path}: {error}"))?.into_owned());
        }
        lists.extend(self.optional("nodes"));
        lists.extend(self.given.get_many::<String>("node").into_iter().flatten().cloned());
        match self.optional::<u64>("node-count") {
            Some(count) if lists.is_empty() || self.given.contains_id("node-count") => {
                Ok(numbered(0..count))
            }
            _ if lists.is_empty() => Ok(numbered(1..6)),
            _ => parse_names(&lists.join(",")),
        }
    }

    fn concurrency(&self, workload: Workload, nodes: usize) -> Result<usize, String> {
        let group = if workload == Workload::LinKv { 2 * nodes } else { 1 };
        let Some(text) = self.optional::<String>("concurrency") else {
            return Ok(group.max(nodes));
        };
        let (digits, factor) =
            text.strip_suffix('n').map_or((text.as_str(), 1), |digits| (digits, nodes));
        match digits.parse::<usize>().map(|count| count.saturating_mul(factor)) {
            Ok(count @ 1..=WORKERS_MAX) if count % group == 0 => Ok(count),
            Ok(1..=WORKERS_MAX) => Err(format!(
                "lin-kv needs a --concurrency that is a multiple of 2n, here of {group}"
            )),
            _ => Err(format!(
                "--concurrency must give 1 to {WORKERS_MAX} clients, as 4 or 2n do, but is {text}"
            )),
        }
    }

    fn optional<T: Clone + Send + Sync + 'static>(&self, name: &str) -> Option<T> {
        let is_given = self.given.value_source(name) == Some(ValueSource::CommandLine);
        (if is_given { self.given } else { self.preset }).get_one(name).cloned()
    }

    fn value<T: Clone + Send + Sync + 'static>(&self, name: &str) -> T {
        self.optional(name).expect("the flag has a default")
    }
}

impl TryFrom<Vec<String>> for Settings {
    type Error = String;

    fn try_from(words: Vec<String>) -> Result<Settings, String> {
        let flags = parse(words.iter().map(String::as_str))?;
        if flags.contains_id("nodes-file") {
            return Err("a plan cannot read another file".to_owned());
        }
        Ok(read(&flags, 0)?.remove(0))
    }
}

impl From<Settings> for Vec<String> {
    fn from(settings: Settings) -> Vec<String> {
        let nemesis = joined(settings.nemesis.iter().map(|it| name_in(NEMESES, it)), ",");
        let share = |share: f64| if share < 1.0 { share.to_string() } else { "total".to_owned() };
        let count = settings.nodes.len() as u64;
        let flags = [
            ("--workload", settings.workload.name().to_owned()),
            match settings.nodes == numbered(0..count) {
                true => ("--node-count", count.to_string()),
                false => ("--nodes", settings.nodes.join(",")),
            },
            ("--concurrency", settings.concurrency.to_string()),
            ("--time-limit", in_seconds(settings.time_limit_ns).to_string()),
            ("--rate", settings.rate.to_string()),
            (
                "--client-timeout",
                settings.client_timeout_ns.map(|it| in_seconds(it).to_string()).unwrap_or_default(),
            ),
            ("--latency", settings.latency_ms.to_string()),
            ("--latency-dist", name_in(DISTRIBUTIONS, &settings.latency_distribution)),
            ("--nemesis", nemesis),
            ("--nemesis-interval", in_seconds(settings.nemesis_interval_ns).to_string()),
            ("--topology", name_in(TOPOLOGIES, &settings.topology)),
            ("--availability", settings.availability.map(share).unwrap_or_default()),
            ("--consistency-models", settings.consistency_models),
            ("--key-count", settings.key_count.to_string()),
            ("--max-txn-length", settings.max_txn_length.to_string()),
            ("--max-writes-per-key", settings.max_writes_per_key.to_string()),
            ("--challenge", settings.limits.map_or("", |limits| limits.challenge).to_owned()),
            ("--seed", settings.seed.to_string()),
        ];
        let flags = flags.into_iter().filter(|(_, value)| !value.is_empty());
        let words = flags.flat_map(|(name, value)| [name.to_owned(), value]);
        let switches = [("--strict", settings.is_strict), ("--raft", settings.checks_raft)];
        words.chain(switches.into_iter().filter(|it| it.1).map(|it| it.0.to_owned())).collect()
    }
}

fn numbered(numbers: std::ops::Range<u64>) -> Vec<String> {
    numbers.map(|number| format!("n{number}")).collect()
}

fn parse_names(list: &str) -> Result<Vec<String>, String> {
    let names: Vec<&str> =
        list.split([',', '\n', '\r']).map(str::trim).filter(|name| !name.is_empty()).collect();
    if !(1..=NODES_MAX).contains(&names.len()) {
        return Err(format!("a test needs 1 to {NODES_MAX} nodes"));
    }
    for (index, name) in names.iter().enumerate() {
        // The name is also that of the node's log file.
        if name.starts_with(['.', '-'])
            || !name.chars().all(|it| it.is_alphanumeric() || "-_.".contains(it))
        {
            return Err(format!(
                "{name:?} cannot name a node: use letters and digits, with - _ or . between"
            ));
        }
        let is_client = name.strip_prefix('c').is_some_and(|number| number.parse::<u64>().is_ok());
        if is_client
            || Service::ALL.map(Service::name).contains(name)
            || names[..index].contains(name)
        {
            return Err(format!("{name} is already the name of a node, a client or a service"));
        }
    }
    Ok(names.into_iter().map(String::from).collect())
}

pub fn parse_number(text: &str, min: f64, max: f64) -> Result<f64, String> {
    let number = text.parse().ok().filter(|number| (min..=max).contains(number));
    number.ok_or_else(|| format!("expected a number from {min} to {max}"))
}

fn parse_seconds(text: &str) -> Result<u64, String> {
    Ok((parse_number(text, 0.001, 1e6)? * SECOND as f64).round() as u64)
}

fn parse_availability(text: &str) -> Result<f64, String> {
    if text == "total" {
        Ok(1.0)
    } else {
        parse_number(text, 0.0, 1.0).map_err(|error| error + ", or total")
    }
}

fn parse_models(text: &str) -> Result<String, String> {
    let list = joined(text.split(',').map(str::trim), ",");
    list.parse::<Consistency>().map_err(|error| error.to_string())?;
    Ok(list)
}

fn parse_nemesis(text: &str) -> Result<Vec<Nemesis>, String> {
    text.split(',').map(|name| named(NEMESES, name.trim())).collect()
}

fn one_of<T: Copy + Send + Sync>(names: Names<T>) -> impl TypedValueParser<Value = T> {
    PossibleValuesParser::new(names.iter().map(|(name, _)| *name))
        .try_map(|name| named(names, &name))
}

fn named<T: Copy>(names: Names<T>, name: &str) -> Result<T, String> {
    let found = names.iter().find(|(known, _)| *known == name).map(|(_, value)| *value);
    found.ok_or_else(|| {
        format!("expected one of {}", joined(names.iter().map(|(name, _)| name), ", "))
    })
}

fn name_in<T: PartialEq>(names: Names<T>, value: &T) -> String {
    names.iter().filter(|(_, known)| known == value).map(|(name, _)| *name).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    impl Settings {
        pub fn of(flags: &str) -> Settings {
            read(&parse(flags.split_whitespace()).unwrap(), 0).unwrap().remove(0)
        }
    }

    #[test]
    fn settings_survive_being_written_as_flags() {
        let own =
            "-n a --nodes b,d --nemesis kill,pause --availability 0.5 --time-limit 1.001 --client-timeout 2 --strict --raft"
                .to_owned();
        for flags in
            challenges::NAMES.map(|name| format!("--challenge {name}")).into_iter().chain([own])
        {
            for settings in read(&parse(flags.split(' ')).unwrap(), 7).unwrap() {
                assert_eq!(Settings::try_from(Vec::from(settings.clone())), Ok(settings));
            }
        }
    }

    #[test]
    fn a_flag_overrides_the_challenge() {
        let settings = Settings::of("--challenge 5b --nodes x,y,z --rate=5");
        assert_eq!(
            (settings.concurrency, settings.rate, settings.time_limit_ns),
            (6, 5.0, 20 * SECOND)
        );
    }
}
