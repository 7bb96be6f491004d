//! Converts a judgement to text and to an exit code.

use super::Exit;
use synod::base::counted;
use synod::check::{Answer, Judgement};

/// The exit code for a judgement.
pub fn end(judgement: &Judgement) -> Exit {
    let mut sessions = judgement.sessions.iter().flatten();
    match judgement.linearizable {
        // An empty history proves nothing.
        _ if judgement.operations.is_empty() => Exit::Undecided,
        Some(Answer::No) => Exit::Violated,
        Some(Answer::Unknown) => Exit::Undecided,
        Some(Answer::Yes) => Exit::Good,
        None if sessions.any(|each| each.broken > 0) => Exit::Violated,
        None if judgement.sessions.is_some() => Exit::Good,
        None => Exit::Undecided,
    }
}

/// The verdict in a few words.
pub fn verdict(judgement: &Judgement) -> &'static str {
    match (judgement.linearizable, end(judgement)) {
        _ if judgement.operations.is_empty() => "not judged: it has no operations of clients",
        // The bank model accepts stale reads, so it proves less than linearizability.
        (Some(Answer::Yes), _) if judgement.model == "bank" => "balances are consistent",
        (Some(Answer::Yes), _) => "linearizable",
        (Some(Answer::No), _) => "not linearizable",
        (Some(Answer::Unknown), _) => "undecided",
        (None, Exit::Violated) => "session guarantees are broken",
        (None, Exit::Good) => "all session guarantees held",
        (None, _) => "not judged: this system promises no single copy",
    }
}

/// The judgement as text: one line for the verdict, and one for each key with a violation.
pub fn words(name: &str, judgement: &Judgement) -> String {
    let operations = counted(judgement.operations.len(), "operation");
    let keys = counted(judgement.keys.len(), "key");
    let model = judgement.model.replace('_', " ");
    let verdict = verdict(judgement);
    let mut text = format!("{name}: {verdict} ({model}, {operations}, {keys})\n");
    for key in &judgement.keys {
        if let Some(blame) = &key.blame {
            let (key, at) = (noun("key", &key.key), position_text(judgement, blame.operation));
            text += &format!("  {}\n", printable(&format!("{key}, {at}: {}", blame.text)));
            if !blame.shortest {
                text += "  The first wrong response may be earlier: the search for it reached a limit.\n";
            }
        }
    }
    if judgement.linearizable == Some(Answer::Unknown) {
        text += "  The search reached a limit. Raise --timeout or --memory.\n";
    }
    if let Some(sequential) = &judgement.sequential
        && judgement.linearizable != Some(Answer::Yes)
    {
        text += match sequential.verdict {
            Answer::Yes => "  It is sequentially consistent.\n",
            Answer::No => "  It is not sequentially consistent.\n",
            Answer::Unknown => "  Sequential consistency is undecided.\n",
        };
    }
    let breaches = judgement.sessions.iter().flatten();
    for breach in breaches.filter_map(|each| each.breaches.first()) {
        text += &format!("  {}\n", printable(&breach.text));
    }
    text
}

/// Escapes control characters, so that a value of a history cannot move the cursor or forge a line of the output.
pub fn printable(text: &str) -> String {
    let escaped = |sign: char| match sign.is_control() && sign != '\t' {
        true => sign.escape_default().to_string(),
        false => sign.to_string(),
    };
    text.chars().map(escaped).collect()
}

/// The position of an operation in the history: "line 7", "at 12 ms".
pub fn position_text(judgement: &Judgement, place: usize) -> String {
    let operation = &judgement.operations[place];
    let at = operation.end.unwrap_or(operation.call);
    match judgement.unit.as_str() {
        "line" => format!("line {at}"),
        unit => format!("at {at} {unit}").trim_end().to_owned(),
    }
}

/// Puts a noun before a numeric name: "key 7".
pub fn noun(noun: &str, name: &str) -> String {
    match name.parse::<f64>() {
        Ok(_) => format!("{noun} {name}"),
        Err(_) => name.to_owned(),
    }
}
