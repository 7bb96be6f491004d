//! Converts a judgement to text and to an exit code.

use super::outcome::Exit;
use super::text::{HEADING, Text};
use synod::base::{counted, noun};
use synod::check::transactions::TransactionJudgement;
use synod::check::{Answer, Examination, Judgement, NoteKind};

const MAY_BE_EARLIER: &str =
    "The first wrong response may be earlier: the search for it reached a limit.";

/// The exit code for a verdict.
pub fn exit_of(verdict: Answer) -> Exit {
    match verdict {
        Answer::Yes => Exit::Good,
        Answer::No => Exit::Violated,
        Answer::Unknown => Exit::Undecided,
    }
}

/// Whether the history has no verdict for a reason other than a limit.
fn is_not_judged(judgement: &Judgement) -> bool {
    judgement.notes.iter().any(|note| note.kind == NoteKind::NotJudged)
}

/// The verdict in a few words.
pub fn verdict(judgement: &Judgement) -> &str {
    if let Some(transactions) = &judgement.transactions {
        return &transactions.summary;
    }
    let is_tested = judgement.sessions.iter().flatten().all(|each| each.held > 0);
    match (judgement.verdict, &*judgement.model) {
        (Answer::No, "workload") => "not valid",
        _ if judgement.operations.is_empty() => "not judged: it has no operations of clients",
        (_, "nothing_promised") => "not judged: this system promises no single copy",
        (Answer::Unknown, _) if is_not_judged(judgement) => "not judged",
        (Answer::Unknown, _) => "undecided",
        // The bank model accepts stale reads, so it proves less than linearizability.
        (Answer::Yes, "bank") => "balances are consistent",
        (Answer::Yes, "eventual_counter" | "eventual_set") => "eventually consistent",
        (Answer::No, "eventual_counter" | "eventual_set") => "not eventually consistent",
        (Answer::Yes, "workload") => "valid",
        (Answer::Yes, "echo") => "every echo is right",
        (Answer::No, "echo") => "an echo is wrong",
        (Answer::Yes, "siblings") if is_tested => "all session guarantees held",
        (Answer::Yes, "siblings") => "the tested session guarantees held",
        (Answer::No, "siblings") => "session guarantees are broken",
        (Answer::Yes, _) => "linearizable",
        (Answer::No, _) => "not linearizable",
    }
}

/// The judgement as text: one line for the verdict, each violation with its evidence, and one for each note.
pub fn describe(name: &str, judgement: &Examination) -> Text {
    if let Some(transactions) = &judgement.transactions {
        return describe_transactions(name, judgement, transactions);
    }
    let operations = counted(judgement.operations.len(), "operation");
    let keys = counted(judgement.keys.len(), "key");
    let model = judgement.model.replace('_', " ");
    let size = match judgement.operations.is_empty() {
        true => String::new(),
        false if model == "workload" => format!(" ({}, {operations})", judgement.operations[0].key),
        false => format!(" ({model}, {operations}, {keys})"),
    };
    let headline = headline(name, judgement, &size);
    details(judgement).iter().fold(headline, |text, line| text.plain("  ").line(line))
}

fn headline(name: &str, judgement: &Judgement, size: &str) -> Text {
    Text::new()
        .plain(&format!("{name}: "))
        .styled(exit_of(judgement.verdict).style(), verdict(judgement))
        .line(size)
}

/// The verdict, the levels and the notes, and then an example of each forbidden anomaly.
fn describe_transactions(
    name: &str,
    judgement: &Examination,
    found: &TransactionJudgement,
) -> Text {
    let workload = judgement.model.replace('_', "-");
    let size = format!(
        " ({workload}, {}, {})",
        counted(found.count, "transaction"),
        counted(found.keys, "key")
    );
    let indented = |text: Text, line: &String| text.plain("  ").line(line);
    let lines = found.lines();
    let mut paragraphs = lines.split(String::is_empty);
    let levels = paragraphs.next().unwrap_or_default();
    let mut text =
        levels.iter().chain(&details(judgement)).fold(headline(name, judgement, &size), indented);
    for (title, example) in paragraphs.filter_map(<[String]>::split_first) {
        text = example
            .iter()
            .fold(text.line("").plain("  ").styled(HEADING, title).line(""), indented);
    }
    text
}

/// The lines below the verdict.
fn details(judgement: &Examination) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for key in &judgement.keys {
        if let Some(blame) = &key.blame {
            let (key, at) = (noun("key", &key.key), position_text(judgement, blame.operation));
            lines.push(format!("{key}, {at}: {}", blame.text));
            if !blame.shortest {
                lines.push(MAY_BE_EARLIER.to_owned());
            }
        }
        if let Some(evidence) = judgement.evidence_on(&key.key) {
            if let Some(text) = &evidence.text {
                lines.push(text.clone());
                lines.extend(evidence.excerpt.iter().map(|it| format!("  {}", it.text)));
            }
            lines.extend(evidence.circumstances.clone());
        }
    }
    if verdict(judgement) == "undecided" {
        lines.push("The search reached a limit. Raise --timeout or --memory.".to_owned());
    }
    if let Some(sequential) = &judgement.sequential
        && judgement.linearizable != Some(Answer::Yes)
        && !is_not_judged(judgement)
    {
        let line = match sequential.verdict {
            Answer::Yes => "It is sequentially consistent.",
            Answer::No => "It is not sequentially consistent.",
            Answer::Unknown if judgement.verdict == Answer::No => {
                "Sequential consistency is undecided. --sequential allows the longest search."
            }
            Answer::Unknown => "Sequential consistency is undecided.",
        };
        lines.push(line.to_owned());
    }
    let guarantees = judgement.sessions.iter().flatten();
    lines.extend(guarantees.filter_map(|each| Some(each.breaches.first()?.text.clone())));
    for note in &judgement.notes {
        let is_reason = note.kind == NoteKind::NotJudged && judgement.verdict != Answer::No;
        let label = if is_reason { "" } else { "Note: " };
        lines.push(format!("{label}{}", note.text));
    }
    lines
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
