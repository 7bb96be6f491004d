//! Converts a parsed log to a history.

use super::compact::Compact;
use super::document::OPERATIONS_MAX;
use super::entry::{Ending, Entry};
use super::faults::{self, Disturbance};
use super::log::{Log, Logged, Times, Written};
use super::notes::Note;
use super::overrides::Overrides;
use super::parsed::Parsed;
use super::reading::Reading;
use super::recognise::{Features, Sample, first_mismatch, recognise};
use super::record::{Context, Form, Moment, Ranks, Record, Status};
use super::transactions::edn_text;
use super::values::shortened;
use crate::model::kind::Kind;
use crate::search::parallel::{for_pieces, in_pieces};
use serde_json::{Number, Value};
use synod_types::InvalidValue;

const CAS: &str = "[from to]; or, if every operation has its key, [key [from to]] or [key from to]";

pub(crate) fn history(
    mut log: Log,
    written: Written,
    overrides: Overrides<'_>,
) -> Result<Parsed, InvalidValue> {
    log.keep_clients(overrides.model);
    log.refuse_faults_of_clients()?;
    let Some(builder) = log.transactions.take().filter(|builder| builder.is_chosen()) else {
        return record(log, written, overrides).map(Parsed::Operations);
    };
    let form = if written == Written::Maps { Form::Operations } else { Form::Log };
    let mut history = builder.finish(form, log.processes.names);
    log.disturbances.iter().for_each(|it| log.remarks.skip_event(&it.process, &it.verb, it.line));
    if !log.nodes.is_empty() {
        log.remarks.skip_field("node");
    }
    let warning = log.clock.warning().filter(|_| history.has_calls);
    history.has_calls &= warning.is_none();
    history.notes.extend(log.remarks.notes().into_iter().chain(warning));
    Ok(Parsed::Transactions(history))
}

/// Converts a log of operations. Infers the model unless the user has chosen one.
fn record(
    mut parsed: Log,
    written: Written,
    overrides: Overrides<'_>,
) -> Result<Record, InvalidValue> {
    let mut notes = Vec::new();
    let times = std::mem::take(&mut parsed.clock).decide(&mut notes);
    // If a line has several events, event numbers serve as times instead of line numbers.
    let in_lines = parsed.lines.is_sorted_by(|one, next| one < next);
    let context = context(&mut parsed, in_lines, times.is_some());
    notes.splice(..0, parsed.remarks.notes());
    let log = &parsed;
    if log.operations.len() > OPERATIONS_MAX {
        let found = format!("{} operations", log.operations.len());
        return Err(InvalidValue::new("", found, format!("{OPERATIONS_MAX} at the most")));
    }
    let keyed = is_keyed(log)?;
    let model = overrides.model.map_or_else(|| infer(log, keyed, overrides, &mut notes), Ok)?;
    let finals = (0..).zip(&log.operations).filter(|(_, logged)| logged.is_final);
    let finals = (written == Written::Maps).then(|| finals.map(|(place, _)| place).collect());
    let (ranks, unit) = match &times {
        Some(Times { times, unit }) => (Ranks::of(times.iter().map(Moment::of).collect()), *unit),
        None => (Ranks::Given, if in_lines { "line" } else { "" }),
    };
    let moment = |at: u32| match &times {
        Some(Times { times, .. }) => times[at as usize].clone(),
        None => if in_lines { log.lines[at as usize] } else { at + 1 }.into(),
    };
    let reading =
        Reading::all(model, overrides, ranks, |reading| convert(log, keyed, &moment, reading))?;
    let form = match (written, model) {
        (Written::Lines | Written::Messages, Kind::CasRegister) if !keyed => Form::RegisterLog,
        (Written::Lines | Written::Messages, _) => Form::Log,
        (Written::Maps, Kind::TextStore) => Form::TextLog,
        (Written::Maps, _) => Form::Operations,
    };
    let mut record = reading.finish(form, unit.to_owned());
    record.notes.append(&mut notes);
    Ok(Record { finals, context, ..record })
}

/// The faults, nodes and lines of a log. If times decide the order, the place of a line does not say when a fault began.
fn context(log: &mut Log, in_lines: bool, by_times: bool) -> Context {
    let at = |event: &Disturbance| {
        let between = Number::from_f64(f64::from(event.after) + 0.5).filter(|_| !in_lines);
        Moment::of(&between.unwrap_or_else(|| event.line.into()))
    };
    let (faults, skipped) = match by_times || log.operations.is_empty() {
        true => (Vec::new(), log.disturbances.iter().collect()),
        false => faults::pair(&log.disturbances, at),
    };
    skipped.iter().for_each(|it| log.remarks.skip_event(&it.process, &it.verb, it.line));
    let node = |event: u32| *log.nodes.get(event as usize)?;
    let with_nodes = log.operations.iter().take_while(|it| (it.call as usize) < log.nodes.len());
    let with_lines = log.operations.iter().take_while(|_| by_times || !in_lines);
    let steps = log.disturbances.iter().filter(|it| !by_times && it.is_of_nemesis());
    Context {
        faults,
        steps: steps.map(|it| (at(it), shortened(&it.verb), it.line)).collect(),
        lines: with_lines.map(|it| log.line(it.end.unwrap_or(it.call)) as u64).collect(),
        nodes: with_nodes.map(|it| it.end.and_then(node).or(node(it.call))).collect(),
        node_names: log.node_names.names.iter().map(|name| shortened(name)).collect(),
    }
}

/// The model of the test's workload if the operations fit it, or else the model that they suggest.
fn infer(
    log: &Log,
    keyed: bool,
    overrides: Overrides<'_>,
    notes: &mut Vec<Note>,
) -> Result<Kind, InvalidValue> {
    let mut features = Features::default();
    let of_piece = |_, operations: &[Logged]| {
        let mut features = Features::default();
        for logged in operations {
            let (verb, argument, answer) = sign(log, logged, keyed);
            features.see(verb, argument, answer);
            features.has_final_reads |= logged.is_final;
        }
        features
    };
    for_pieces(&log.operations, of_piece, |other| features.merge(other));
    recognise(&features, overrides.workload, notes).map_err(|invalid| {
        let odd = first_mismatch(log.operations.iter().map(|logged| sign(log, logged, keyed)));
        odd.map_or(invalid, |(place, odd)| {
            let line = log.line(log.operations[place].call);
            InvalidValue { path: format!("line {line}"), ..odd }
        })
    })
}

/// Converts all operations. `moment` gives the time of an event.
fn convert(
    log: &Log,
    keyed: bool,
    moment: &(dyn Fn(u32) -> Number + Sync),
    reading: &mut Reading,
) -> Result<(), InvalidValue> {
    let mut processes = vec![None; log.processes.names.len()];
    for process in log.operations.iter().map(|logged| logged.process as usize) {
        processes[process]
            .get_or_insert_with(|| reading.process_named(&log.processes.names[process]));
    }
    let fill = |reading: &mut Reading, start: usize, operations: &[Logged]| {
        (start..).zip(operations).try_for_each(|(place, logged @ Logged { call, end, .. })| {
            let entry =
                Entry { call: moment(*call), end: end.map(moment), ..entry(log, logged, keyed) };
            let process = processes[logged.process as usize].unwrap_or_default();
            if entry.op == "cas" && entry.to.is_none() {
                let found = format!("a cas of {}", edn_text(&log.values(logged)[0].to_value()));
                return Err(InvalidValue::new(format!("line {}", log.line(*call)), found, CAS));
            }
            reading.take_of(process, place, &entry).map_err(|invalid| {
                let event = end.filter(|_| invalid.path.starts_with("result")).unwrap_or(*call);
                InvalidValue { path: format!("line {}", log.line(event)), ..invalid }
            })
        })
    };
    reading.reserve(log.operations.len());
    let Some(empty) = reading.pieces() else {
        return fill(reading, 0, &log.operations);
    };
    let piece = |start, operations: &[Logged]| {
        let mut piece = empty(operations.len());
        fill(&mut piece, start, operations).map(|()| piece)
    };
    in_pieces(&log.operations, piece, |piece| piece.map(|piece| reading.append(piece)))
}

/// Whether every argument is a pair of a key and a value, as in Jepsen's independent tests: `[7 nil]` reads key 7, and
/// `[7 [1 2]]` or `[7 1 2]` is a compare-and-swap. Results then have their key too.
fn is_keyed(log: &Log) -> Result<bool, InvalidValue> {
    // Fails at an argument that is no pair. Otherwise it gives the first result without its key.
    let of_piece = |_, operations: &[Logged]| {
        let mut first = None;
        for logged in operations {
            let [argument, answer] = log.values(logged);
            if log.verb(logged) == "cas" {
                keyed_swap(argument).ok_or(())?;
                continue;
            }
            let [key, value] = argument.as_pair().ok_or(())?;
            if !answer.is_null() && answer.as_pair().is_none_or(|[repeated, _]| repeated != key) {
                first.get_or_insert((logged.end, key, value, answer));
            }
        }
        Ok::<_, ()>(first)
    };
    let mut first_without_key = None;
    let keep_first =
        |first: Result<_, ()>| first.map(|it| first_without_key = first_without_key.or(it));
    if in_pieces(&log.operations, of_piece, keep_first).is_err() {
        return Ok(false);
    }
    match first_without_key {
        None => Ok(!log.operations.is_empty()),
        // Taking the pairs as values would report a violation that is not there.
        Some((Some(end), key, value, answer)) if value.is_null() && !answer.is_list() => {
            let expected = format!("a result with its key: [{} value]", key.to_value());
            let line = format!("line {}", log.line(end));
            Err(InvalidValue::new(line, answer.to_value().to_string(), expected))
        }
        Some(_) => Ok(false),
    }
}

/// The old and the new value of a compare-and-swap whose argument starts with its key.
fn keyed_swap(argument: Compact<'_>) -> Option<[Compact<'_>; 2]> {
    let mut items = argument.items().skip(1);
    match [items.next(), items.next(), items.next()] {
        [Some(pair), None, _] => pair.as_pair(),
        [Some(from), Some(to), None] => Some([from, to]),
        _ => None,
    }
}

/// The key, the argument and the result of an operation.
fn parts<'a>(
    log: &'a Log,
    logged: &Logged,
    keyed: bool,
) -> (Option<Compact<'a>>, Compact<'a>, Compact<'a>) {
    let [argument, answer] = log.values(logged);
    let second = |pair: Compact<'a>| pair.items().nth(1).unwrap_or(Compact::NULL);
    match keyed {
        true => (argument.items().next(), second(argument), second(answer)),
        false => (log.key(logged), argument, answer),
    }
}

fn sign<'a>(log: &'a Log, logged: &Logged, keyed: bool) -> Sample<'a> {
    let (_, argument, answer) = parts(log, logged, keyed);
    (log.verb(logged), argument.shape(), answer.shape())
}

/// Converts an operation to an entry of a document. It has no process, and the caller sets its times.
fn entry(log: &Log, logged: &Logged, keyed: bool) -> Entry {
    let (key, argument, answer) = parts(log, logged, keyed);
    let swap = match log.verb(logged) {
        "cas" if keyed => keyed_swap(log.values(logged)[0]),
        "cas" => argument.as_pair(),
        _ => None,
    };
    Entry {
        id: None,
        process: Value::Null,
        op: log.verb(logged).to_owned(),
        key: key.map(Compact::to_value),
        value: swap.is_none().then(|| argument.to_value()),
        from: swap.map(|[from, _]| from.to_value()),
        to: swap.map(|[_, to]| to.to_value()),
        call: 0.into(),
        end: None,
        result: Some(if swap.is_some() { Value::Bool(true) } else { answer.to_value() }),
        status: Some(match logged.status {
            Status::Ok => Ending::Ok,
            Status::Fail => Ending::Fail,
            Status::Unknown => Ending::Unknown,
        }),
    }
}
