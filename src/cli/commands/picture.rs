//! A self-contained HTML page with the verdict, the explanation, and a drawing. Operations get a row for each process.

mod transactions;

use super::text::printable;
use super::verdict::{position_text, verdict};
use std::cmp::Ordering;
use std::collections::BTreeMap;
use synod::base::{counted, noun, shortened};
use synod::check::{
    Answer, Examination, Exhibit, Fault, Judgement, KeyJudgement, Moment, Shown, Status,
};

/// The drawing shows the first `DRAWN_MAX` operations, or the last `LAST_MAX` before a violation.
const DRAWN_MAX: usize = 300;
const LAST_MAX: usize = 60;

/// The maximum number of further keys whose violations are listed.
const KEYS_MAX: usize = 20;

/// The maximum number of characters of a label. A read of a set can have thousands.
const LABEL_MAX: usize = 60;

/// In pixels: the minimum distance between two times, the height of a row, and the width of a character.
const STEP: usize = 16;
const ROW: usize = 44;
const LETTER: usize = 7;

/// In pixels: the room for the names of faults, and for the role of an operation.
const TOP: usize = 20;
const LINE: usize = 14;

const STYLE: &str = include_str!("picture/style.css");

/// Returns the HTML for the history in the file `name`.
pub fn page(name: &str, judgement: &Examination) -> String {
    if let Some(found) = &judgement.transactions {
        let size = [counted(found.count, "transaction"), counted(found.keys, "key")];
        let body = transactions::body(found, found.committed > 0);
        return document(name, judgement, size, &body);
    }
    let mut violated = judgement.keys.iter().filter(|key| key.blame.is_some());
    let is_open =
        |key: &&KeyJudgement| key.linearizable == Some(Answer::Unknown) && key.order.is_none();
    let undecided = judgement.keys.iter().find(is_open);
    let key = violated.next().or(undecided).or(judgement.keys.first());
    let first = key.map_or(String::new(), |key| section(judgement, key));
    let others: Vec<&KeyJudgement> = violated.collect();
    let mut rest = String::new();
    for key in others.iter().take(KEYS_MAX) {
        rest += &format!("<h2>{}</h2>\n{}", title(&key.key), explanation(judgement, key));
    }
    if others.len() > KEYS_MAX {
        let more = counted(others.len() - KEYS_MAX, "more key");
        rest += &format!("<p>There is no order for {more} either.</p>\n");
    }
    let size =
        [counted(judgement.operations.len(), "operation"), counted(judgement.keys.len(), "key")];
    document(name, judgement, size, &(first + &rest))
}

/// Puts the verdict and the size of the history above `body`, and the notes below it.
fn document(
    name: &str,
    judgement: &Judgement,
    [operations, keys]: [String; 2],
    body: &str,
) -> String {
    let breaches = judgement.sessions.iter().flatten().filter_map(|each| each.breaches.first());
    let notes =
        breaches.map(|breach| &breach.text).chain(judgement.notes.iter().map(|note| &note.text));
    let notes: String = notes.map(|text| format!("<li>{}</li>\n", with_code(text))).collect();
    let notes =
        if notes.is_empty() { notes } else { format!("<h2>Notes</h2>\n<ul>\n{notes}</ul>\n") };
    let (name, model) = (escaped(name), judgement.model.replace('_', " "));
    let body = format!("<p>{name}: {operations} on {keys}, judged as: {model}.</p>\n{body}{notes}");
    frame(&name, &capitalised(verdict(judgement)), &body)
}

/// Returns the HTML for a file that has no verdict yet, or never gets one.
pub fn without_verdict(name: &str) -> String {
    let name = escaped(name);
    let body =
        format!("<p>{name} was not checked to its end. The output of the command says why.</p>\n");
    frame(&name, "No verdict", &body)
}

/// All arguments are HTML.
fn frame(name: &str, verdict: &str, body: &str) -> String {
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width\">\n<title>{verdict}: {name}</title>\n\
         <style>\n{STYLE}</style>\n<h1>{verdict}</h1>\n{body}</html>\n"
    )
}

/// The explanation of a key's violation, with its evidence.
fn explanation(judgement: &Examination, key: &KeyJudgement) -> String {
    if key.linearizable == Some(Answer::Unknown) && key.order.is_none() {
        return "<p>The search reached a limit on this key.</p>\n".to_owned();
    }
    let Some(blame) = &key.blame else { return String::new() };
    let at = escaped(&capitalised(&position_text(judgement, blame.operation)));
    let mut html = format!("<p><strong>{at}: {}</strong></p>\n", escaped(&blame.text));
    if let Some(evidence) = judgement.evidence_on(&key.key) {
        if let Some(text) = &evidence.text {
            let item = |it: &Exhibit| format!("<li>{}</li>\n", escaped(&capitalised(&it.text)));
            let items = String::from_iter(evidence.excerpt.iter().map(item));
            html += &format!("<p>{}</p>\n<ol>\n{items}</ol>\n", escaped(text));
        }
        html.extend(evidence.circumstances.iter().map(|it| format!("<p>{}</p>\n", with_code(it))));
    }
    html
}

/// A key's explanation and its drawings: first the excerpt alone, then the operations around the violation.
fn section(judgement: &Examination, key: &KeyJudgement) -> String {
    let mut html = format!("<h2>{}</h2>\n{}", title(&key.key), explanation(judgement, key));
    let excerpt = judgement.evidence_on(&key.key).map_or(&[][..], |it| &it.excerpt);
    let proof = Vec::from_iter(excerpt.iter().map(|it| it.operation));
    let mut places = drawn(key);
    if !proof.is_empty() && places.iter().any(|place| !proof.contains(place)) {
        html += &drawing(judgement, key, &proof, excerpt);
        html += "<h2>The operations before the violation</h2>\n";
        html += &drawing(judgement, key, &places, &[]);
    } else {
        places = if proof.is_empty() { places } else { proof };
        html += &drawing(judgement, key, &places, excerpt);
    }
    // The key's own list has no failed operations.
    let all = judgement.operations.iter().filter(|it| it.key == key.key).count();
    let left_out = all.max(key.operations.len()).saturating_sub(places.len());
    if left_out > 0 {
        let verb = if left_out == 1 { "is" } else { "are" };
        let others = counted(left_out, "other operation");
        html += &format!("<p>{others} on this key {verb} not drawn.</p>\n");
    }
    html
}

/// Draws the operations at `places`. Those in `excerpt` get their labels.
fn drawing(
    judgement: &Examination,
    key: &KeyJudgement,
    places: &[usize],
    excerpt: &[Exhibit],
) -> String {
    let role_of = |place: &usize| excerpt.iter().find(|it| it.operation == *place);
    let role_of = |place: &usize| role_of(place).map_or("", |it| &it.label);
    let shown = |place: &usize| &judgement.operations[*place];
    let process = |row: &usize| judgement.processes.get(*row).map_or("", String::as_str);
    let mut rows: Vec<usize> = places.iter().map(|place| shown(place).process).collect();
    rows.sort_by_key(|row| (process(row).parse().unwrap_or(u64::MAX), *row));
    rows.dedup();
    let rows: BTreeMap<usize, usize> = rows.into_iter().zip(0..).collect();
    let letters = |place: &usize| label(shown(place)).chars().count().max(role_of(place).len());
    let columns = Columns::of(places.iter().map(|place| (shown(place), letters(place))));
    let row_height = if excerpt.is_empty() { ROW } else { ROW + LINE };
    let mut names = String::new();
    for (process_row, row) in &rows {
        let y = TOP + row_height * row + 14;
        let name = escaped(&noun("process", process(process_row)));
        names += &format!("<text x=\"0\" y=\"{y}\">{name}</text>\n");
    }
    let longest = rows.keys().map(|row| noun("process", process(row)).len());
    let names_width = LETTER * longest.max().unwrap_or_default() + STEP;
    let (width, height) = (columns.width, TOP + row_height * rows.len());
    let mut svg = shades(&judgement.faults, &columns, height);
    for place in places {
        let operation = shown(place);
        let (class, mark) = role(key, *place, operation.status);
        let (from, to) = columns.span(operation);
        let y = TOP + row_height * rows[&operation.process];
        let (label, description) = (escaped(&label(operation)), escaped(&describe(operation)));
        let at = escaped(&position_text(judgement, *place));
        svg += &format!(
            "<g class=\"{class}\"><title>{description}, {at}</title>\
             <rect x=\"{from}\" y=\"{y}\" width=\"{}\" height=\"18\" rx=\"4\"/>\
             <text x=\"{from}\" y=\"{}\">{mark}{label}</text>\
             <text class=\"role\" x=\"{from}\" y=\"{}\">{}</text></g>\n",
            to - from,
            y + 31,
            y + 31 + LINE,
            escaped(role_of(place)),
        );
    }
    let ends = if key.blame.is_some() && excerpt.is_empty() { " ends" } else { "" };
    format!(
        "<div class=\"drawing\">\n<svg class=\"names\" width=\"{names_width}\" height=\"{height}\">\n{names}</svg>\n\
         <div class=\"moments{ends}\" tabindex=\"0\">\n<svg width=\"{width}\" height=\"{height}\" role=\"img\" \
         aria-label=\"The operations of each process in order of time\">\n{svg}</svg>\n</div>\n</div>\n{}",
        legend(judgement, key, places),
    )
}

/// Shades the faults that overlap the drawn times. A fault has its name where there is room.
fn shades(faults: &[Fault], columns: &Columns, height: usize) -> String {
    let edge = |time: Moment| match columns.moments.partition_point(|other| *other < time) {
        0 => 0,
        column => columns.at.get(column).map_or(columns.width, |x| x - STEP / 2),
    };
    let spans = faults.iter().map(|it| ((edge(it.from), it.to.map_or(columns.width, edge)), it));
    let spans =
        BTreeMap::from_iter(spans.filter(|((from, to), _)| *from < columns.width && *to > 0));
    let (mut svg, mut free) = (String::new(), 0);
    for ((from, to), Fault { name, detail, .. }) in spans {
        // A fault between two drawn times is a thin stripe.
        let (width, title) = ((to - from).max(STEP / 4), escaped(&format!("{name} {detail}")));
        let name = if from < free { "" } else { name };
        free = free.max(from + LETTER * name.len());
        svg += &format!(
            "<g class=\"fault\"><title>{title}</title><rect x=\"{from}\" width=\"{width}\" height=\"{height}\"/>\
             <text x=\"{}\" y=\"13\">{}</text></g>\n",
            from + 4,
            escaped(name),
        );
    }
    svg
}

/// The CSS class of an operation, and a symbol that shows its role without colour.
fn role(key: &KeyJudgement, place: usize, status: Status) -> (&'static str, &'static str) {
    match (&key.blame, status) {
        (Some(blame), _) if blame.operation == place => ("blamed", "✗ "),
        (Some(blame), _) if blame.against.contains(&place) => ("against", "≠ "),
        (_, Status::Ok) => ("ok", ""),
        (_, Status::Fail) => ("fail", ""),
        (_, Status::Unknown) => ("unknown", ""),
    }
}

/// The legend for the styles that the drawing uses.
fn legend(judgement: &Judgement, key: &KeyJudgement, places: &[usize]) -> String {
    let is_drawn = |class: &str| {
        let mut each = places.iter();
        each.any(|place| role(key, *place, judgement.operations[*place].status).0 == class)
    };
    let meanings = [
        ("blamed", "✗ no order explains this response"),
        ("against", "≠ these responses conflict with it"),
        ("unknown", "dashed: no response, so it may take effect later or never"),
        ("fail", "empty: it failed, and had no effect"),
    ];
    let used = meanings.iter().filter(|(class, _)| is_drawn(class));
    let used: Vec<&str> = used.map(|(_, meaning)| *meaning).collect();
    match used.is_empty() {
        true => String::new(),
        false => format!("<p>{}.</p>\n", used.join("; ")),
    }
}

/// The x coordinate of each time. Only the order of times matters, so the labels decide the distances.
struct Columns {
    moments: Vec<Moment>,
    at: Vec<usize>,
    width: usize,
}

impl Columns {
    /// Each operation comes with the length of its label.
    fn of<'a>(operations: impl Iterator<Item = (&'a Shown, usize)> + Clone) -> Columns {
        let both = |(shown, _): (&Shown, _)| [Some(shown.call), shown.end];
        let mut moments: Vec<Moment> = operations.clone().flat_map(both).flatten().collect();
        moments.sort_by(|one, other| one.partial_cmp(other).unwrap_or(Ordering::Equal));
        moments.dedup();
        let mut starting: Vec<Vec<(&Shown, usize)>> = vec![Vec::new(); moments.len()];
        for (shown, letters) in operations {
            starting[moments.partition_point(|other| *other < shown.call)].push((shown, letters));
        }
        // The right edge of the last label in each row.
        let mut free: BTreeMap<usize, usize> = BTreeMap::new();
        let mut x = 2;
        let mut at = Vec::with_capacity(moments.len());
        for starting in starting {
            let room = starting.iter().filter_map(|(shown, _)| free.get(&shown.process));
            x = room.copied().fold(x, usize::max);
            for (shown, letters) in starting {
                free.insert(shown.process, x + LETTER * (letters + 3));
            }
            at.push(x);
            x += STEP;
        }
        let width = free.values().copied().fold(x, usize::max) + STEP;
        Columns { moments, at, width }
    }

    /// The left and right edge of an operation. A pending operation extends to the end.
    fn span(&self, shown: &Shown) -> (usize, usize) {
        let column = |at: Moment| self.at[self.moments.partition_point(|other| *other < at)];
        let from = column(shown.call);
        let to = shown.end.map_or(self.width - STEP, column);
        (from, to.max(from + STEP / 2))
    }
}

/// The operations to draw. They always include the blamed ones.
fn drawn(key: &KeyJudgement) -> Vec<usize> {
    let Some(blame) = &key.blame else {
        return key.operations.iter().take(DRAWN_MAX).copied().collect();
    };
    let from = blame.prefix.len().saturating_sub(LAST_MAX);
    let mut places = blame.prefix[from..].to_vec();
    places.extend_from_slice(&blame.against);
    places.push(blame.operation);
    places.sort_unstable();
    places.dedup();
    places
}

/// An operation with its result.
fn describe(operation: &Shown) -> String {
    match &operation.result {
        Some(result) if result != "ok" => format!("{} → {result}", operation.op),
        _ => operation.op.clone(),
    }
}

/// The text under an operation. Its tooltip has the whole text.
fn label(operation: &Shown) -> String {
    shortened(&describe(operation), LABEL_MAX).into_owned()
}

/// A key's own name keeps its case. A history without keys has one such as "the register".
fn title(key: &str) -> String {
    escaped(&if key.starts_with("the ") { capitalised(key) } else { noun("Key", key) })
}

fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().map(|first| first.to_uppercase().to_string());
    first.unwrap_or_default() + letters.as_str()
}

/// Escapes a text, and marks the parts between backticks as code.
fn with_code(text: &str) -> String {
    let parts = text.split('`').map(escaped).enumerate();
    parts.map(|(n, part)| if n % 2 == 1 { format!("<code>{part}</code>") } else { part }).collect()
}

fn escaped(text: &str) -> String {
    synod_types::escaped_markup(&printable(text))
}
