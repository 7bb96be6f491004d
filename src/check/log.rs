//! Parses the logs of Jepsen and related tools, and pairs each invocation with its completion.

use super::edn::Reader;
use super::jepsen::{BadLine, Expected};
use super::packed::Packed;
use serde_json::Value;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// An operation of a log.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Logged {
    /// An index into [`Log::processes`].
    pub process: usize,
    /// An index into [`Log::verbs`].
    pub verb: usize,
    /// The `:key` field, if any.
    pub key: Option<Value>,
    /// The argument. An object in it or in the result may be empty: see [`Logged::unpacked`].
    pub argument: Value,
    /// The result, or null.
    pub answer: Value,
    /// The index of the invocation among all events.
    pub call: usize,
    /// The index of the completion among all events.
    pub end: Option<usize>,
    /// The outcome.
    pub outcome: Outcome,
    /// The objects in `argument` and `answer`, once the operation has ended.
    packed: [Packed; 2],
}

impl Logged {
    /// The argument and the result, with the fields of their objects.
    pub(super) fn unpacked(&self) -> [Value; 2] {
        self.clone().take_values()
    }

    /// Like [`Logged::unpacked`], but leaves nulls behind.
    pub(super) fn take_values(&mut self) -> [Value; 2] {
        let mut values = [self.argument.take(), self.answer.take()];
        for (value, packed) in values.iter_mut().zip(&self.packed) {
            packed.restore(value);
        }
        values
    }
}

/// The outcome of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    /// It took place.
    Done,
    /// It did not take place.
    Failed,
    /// It may take place at any later time, or never.
    Open,
}

/// A parsed log.
#[derive(Debug, Default)]
pub(super) struct Log {
    pub operations: Vec<Logged>,
    pub processes: Vec<String>,
    /// The names of the operations, without colons.
    pub verbs: Vec<String>,
    /// The line number of each event.
    pub lines: Vec<usize>,
    known_processes: BTreeMap<String, usize>,
    known_verbs: BTreeMap<String, usize>,
    /// The index of each process's pending operation.
    open: BTreeMap<usize, usize>,
}

/// An invocation or a completion.
#[derive(Debug, Default)]
struct Event<'a> {
    line: usize,
    process: Value,
    stage: Cow<'a, str>,
    verb: Cow<'a, str>,
    key: Option<Value>,
    value: Value,
    error: Value,
}

/// The error for a completion that does not match its invocation.
pub(super) const AS_CALLED: Expected = "the same operation and argument as in the client’s :invoke";

const STAGES: [&str; 4] = ["invoke", "ok", "fail", "info"];
const STAGE: Expected = ":invoke, :ok, :fail or :info";

/// The operations whose `:ok` has a result. A lone colon is what a cut leaves of a name.
const WITH_RESULT: [&str; 6] = [":read", ":get", ":dequeue", ":drain", ":generate", ":"];

/// The error for a transaction.
pub(super) const TRANSACTIONS: Expected =
    "operations on one key each: transactions are not judged yet";

impl Log {
    /// Reads maps, in EDN or JSON: one a line, or in one list.
    pub(super) fn of_maps(text: &str) -> Result<Log, BadLine> {
        let mut reader = Reader::new(text, 1);
        let mut log = Log::default();
        reader.tags()?;
        let end = match reader.peek() {
            Some('[') => Some(']'),
            Some('(') => Some(')'),
            _ => None,
        };
        if end.is_some() {
            reader.take('[');
            reader.take('(');
        }
        loop {
            reader.tags()?;
            match reader.peek() {
                Some('{') => {
                    let start = reader.line();
                    log.take(map(&mut reader).map_err(|bad| begun_in(start, bad))?)?;
                }
                None if end.is_none() => return Ok(log),
                Some(sign) if Some(sign) == end => {
                    reader.take(sign);
                    return match reader.peek() {
                        None => Ok(log),
                        Some(_) => Err(reader.wrong("nothing after the list")),
                    };
                }
                _ => return Err(reader.wrong("an operation: {:process 0, :type :invoke, ...}")),
            }
        }
    }

    /// Reads lines such as `3 :invoke :cas [1 2]`, with any log prefix. Skips all other lines.
    pub(super) fn of_lines(text: &str) -> Result<Log, BadLine> {
        let mut log = Log::default();
        for (number, line) in (1..).zip(text.lines()) {
            // Files that were joined may each have a byte-order mark.
            if let Some(event) = event(line.trim_start_matches('\u{feff}'), number)? {
                log.take(event)?;
            }
        }
        Ok(log)
    }

    /// Reads a log whose lines are JSON objects with a `message`, as Jepsen writes it with `--logging-json`.
    pub(super) fn of_messages(text: &str) -> Result<Log, BadLine> {
        let mut log = Log::default();
        for (number, line) in (1..).zip(text.lines()) {
            if !line.trim_start().starts_with('{') {
                continue;
            }
            let fields = Reader::new(line, number).value(0)?;
            let message = fields["message"].as_str().and_then(|it| it.lines().next());
            if let Some(event) = event(message.unwrap_or_default(), number)? {
                log.take(event)?;
            }
        }
        Ok(log)
    }

    fn take(&mut self, event: Event<'_>) -> Result<(), BadLine> {
        let line = event.line;
        let wrong = |found: String, expected| Err(BadLine { line, found, expected });
        // The nemesis is not a client. Its events describe the faults that it injects.
        let name = match &event.process {
            Value::String(name) if is_nemesis(name) => return Ok(()),
            Value::String(name) => Cow::Borrowed(&**name),
            Value::Number(number) => Cow::Owned(number.to_string()),
            _ if is_transaction(&event) => return wrong("a transaction".to_owned(), TRANSACTIONS),
            _ => return wrong("an operation without its process".to_owned(), "a :process"),
        };
        if is_transaction(&event) {
            return wrong("a transaction".to_owned(), TRANSACTIONS);
        }
        let process = known(&mut self.known_processes, &mut self.processes, &name);
        let at = self.lines.len();
        self.lines.push(line);
        let quoted = || format!("`:{} :{}`", event.stage, event.verb);
        if event.stage == "invoke" {
            let verb = known(&mut self.known_verbs, &mut self.verbs, &event.verb);
            self.operations.push(Logged {
                process,
                verb,
                key: event.key,
                argument: event.value,
                answer: Value::Null,
                call: at,
                end: None,
                outcome: Outcome::Open,
                packed: Default::default(),
            });
            return match self.open.insert(process, self.operations.len() - 1) {
                None => Ok(()),
                Some(_) => wrong(quoted(), "the completion of this client’s previous operation"),
            };
        }
        let place = self.open.remove(&process);
        let Some(logged) = place.and_then(|place| self.operations.get_mut(place)) else {
            return wrong(quoted(), "an :invoke of this client first");
        };
        if !matches_invocation(logged, &self.verbs[logged.verb], &event) {
            return wrong(quoted(), AS_CALLED);
        }
        logged.end = Some(at);
        // Some tests put the reason in place of the value. The repeated argument is no reason.
        let timed_out =
            is_timeout(&event.error) || event.value != logged.argument && is_timeout(&event.value);
        logged.outcome = match &*event.stage {
            "ok" => Outcome::Done,
            // An operation that timed out may still take effect.
            "fail" if !timed_out => Outcome::Failed,
            _ => Outcome::Open,
        };
        if logged.outcome == Outcome::Done && !repeats(&self.verbs[logged.verb]) {
            logged.answer = event.value;
        }
        logged.packed = [&mut logged.argument, &mut logged.answer].map(Packed::take);
        Ok(())
    }
}

fn known(numbers: &mut BTreeMap<String, usize>, names: &mut Vec<String>, name: &str) -> usize {
    if let Some(number) = numbers.get(name) {
        return *number;
    }
    names.push(name.to_owned());
    numbers.insert(name.to_owned(), names.len() - 1);
    names.len() - 1
}

fn is_nemesis(name: &str) -> bool {
    name.starts_with(':') || name == "nemesis"
}

/// Whether the completion of this operation only repeats the argument.
fn repeats(verb: &str) -> bool {
    matches!(verb, "write" | "cas" | "put" | "append" | "add" | "enqueue" | "transfer")
}

/// Whether a completion matches its invocation. Its value may differ if it is a result or the reason for a failure.
fn matches_invocation(logged: &Logged, verb: &str, end: &Event<'_>) -> bool {
    let same = |one: &Value, other: &Value| one.is_null() || other.is_null() || one == other;
    let is_reason = end.stage != "ok" && (end.value.is_string() && !logged.argument.is_string());
    let is_keyword = |value: &Value| value.as_str().is_some_and(|text| text.starts_with(':'));
    let may_differ = !repeats(verb)
        || is_reason
        || end.stage != "ok" && is_keyword(end.value.get(0).unwrap_or(&end.value));
    (end.verb.is_empty() || end.verb == verb)
        && end.key.iter().all(|key| logged.key.as_ref() == Some(key))
        && (may_differ || same(&end.value, &logged.argument))
}

/// Whether a reason names a timeout: `:timed-out`, `[:net-timeout "n1"]`, `{:type :timeout}`, `"Read timed out"`.
fn is_timeout(reason: &Value) -> bool {
    match reason {
        Value::String(text) => text
            .to_lowercase()
            .split("time")
            .skip(1)
            .any(|rest| rest.trim_start_matches(['d', '-', '_', ' ']).starts_with("out")),
        Value::Array(parts) => parts.first().is_some_and(is_timeout),
        Value::Object(fields) => fields.values().any(is_timeout),
        _ => false,
    }
}

/// Whether an operation does several things at once: `[[:r 1 nil] [:append 2 3]]`. An independent test pairs such a
/// list with a key.
fn is_transaction(event: &Event<'_>) -> bool {
    let step = |part: &Value| {
        let verb = part.get(0).and_then(Value::as_str);
        let verb = verb.map(|verb| verb.trim_start_matches(':'));
        part.is_array() && matches!(verb, Some("r" | "w" | "read" | "write" | "append"))
    };
    let has_steps = |value: &Value| {
        value.as_array().is_some_and(|steps| !steps.is_empty() && steps.iter().all(step))
    };
    event.verb == "txn" || has_steps(&event.value) || has_steps(&event.value[1])
}

/// Names the first line of an operation in its error. A missing bracket or quote is noticed only much later.
fn begun_in(start: usize, mut bad: BadLine) -> BadLine {
    if bad.line != start {
        bad.found += &format!(" in the operation that begins in line {start}");
    }
    bad
}

/// Reads an event that is written as a map.
fn map<'a>(reader: &mut Reader<'a>) -> Result<Event<'a>, BadLine> {
    let mut event = Event { line: reader.line(), ..Event::default() };
    reader.take('{');
    while !reader.take('}') {
        match &*reader.name()? {
            "process" => event.process = reader.value(1)?,
            "type" => event.stage = reader.keyword()?,
            "f" => event.verb = reader.keyword()?,
            "key" => event.key = Some(reader.value(1)?),
            "value" => event.value = reader.value(1)?,
            "error" => event.error = reader.value(1)?,
            _ => drop(reader.value(1)?),
        }
        reader.tags()?;
    }
    if !STAGES.contains(&&*event.stage) {
        return Err(BadLine {
            line: event.line,
            found: format!("an operation with the :type `{}`", event.stage),
            expected: STAGE,
        });
    }
    Ok(event)
}

/// Reads a line of a log. Returns `None` if the line is not an event of a client.
fn event(line: &str, number: usize) -> Result<Option<Event<'_>>, BadLine> {
    let wrong = |expected| BadLine {
        line: number,
        found: format!("`{}`", line.trim().chars().take(200).collect::<String>()),
        expected,
    };
    // Each word with the offset of its end.
    let words = line.split_whitespace();
    let words: Vec<(&str, usize)> = words
        .map(|word| (word, word.as_ptr().addr() - line.as_ptr().addr() + word.len()))
        .collect();
    let is_event = |three: &&[(&str, usize)]| {
        let (process, stage, verb) = (three[0].0, three[1].0, three[2].0);
        is_stage(stage)
            && (process.ends_with("nemesis")
                || client_in(process).is_some() && verb.starts_with(':'))
    };
    let Some([(process, _), (stage, _), (verb, end)]) = words.windows(3).find(is_event) else {
        return damage(line, &words).map_or(Ok(None), |expected| Err(wrong(expected)));
    };
    let Some(client) = client_in(process) else {
        return Ok(None);
    };
    let stage = stage.trim_start_matches(':');
    let mut rest = Reader::in_log(&line[*end..], number);
    let value = match rest.peek() {
        // Jepsen always writes the result, so this log was cut off. Reading `nil` could change the verdict.
        None if stage == "ok" && WITH_RESULT.contains(verb) => {
            return Err(wrong("a result, which may be nil"));
        }
        None => Value::Null,
        Some(_) => match rest.value(0) {
            Ok(value) => value,
            Err(_) if matches!(stage, "fail" | "info") => Value::Null,
            Err(bad) => return Err(bad),
        },
    };
    Ok(Some(Event {
        line: number,
        process: Value::String(client.to_owned()),
        stage: Cow::Borrowed(stage),
        verb: Cow::Borrowed(verb.trim_start_matches(':')),
        key: None,
        value,
        error: Value::String(rest.rest().trim().to_owned()),
    }))
}

fn is_stage(word: &str) -> bool {
    word.strip_prefix(':').is_some_and(|it| STAGES.contains(&it))
}

/// The client number in a word. A log prefix may end without a space, as in `[main]3`.
fn client_in(word: &str) -> Option<&str> {
    let number = word.rsplit([':', ']', ')', '}', '|', '>', '=']).next()?;
    number.parse::<u64>().is_ok().then_some(number)
}

/// The error for a line that is clearly a damaged event. Skipping it could change the verdict.
fn damage(line: &str, words: &[(&str, usize)]) -> Option<Expected> {
    let is_logger = |word: &str| word.contains("jepsen.util") || word.contains("jepsen.print");
    let logger = words.iter().position(|(word, _)| is_logger(word));
    let message = words[logger.map_or(0, |at| at + 1)..].iter().map(|(word, _)| *word);
    let mut message = message.skip_while(|word| *word == "-");
    let (client, stage) = (message.next()?, message.next()?);
    // Jepsen's analysis prints maps, whose lines are indented.
    if line.starts_with(' ') && logger.is_none() || client.contains(':') {
        return None;
    }
    match (client_in(client), is_stage(stage)) {
        (Some(_), true) => Some("client :kind :operation argument"),
        (Some(_), false) if stage.starts_with(':') => Some(STAGE),
        (None, true) if message.next()?.starts_with(':') => Some("a client's number"),
        _ => None,
    }
}
