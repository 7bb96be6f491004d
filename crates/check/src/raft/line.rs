//! Finds the states in one line of a log, and the traces of states that cannot be read.

use super::fields::{Fields, NEEDED, Problem, State, place_of};
use super::plain;
use crate::read::encoding::{BAD_BYTE, hides_words};
use crate::read::formats::cleaned;

/// Nested objects are read once for each level, so a line may be read this many times.
const PASSES_MAX: usize = 64;
/// A short line may take this many bytes of reading, however deep it is.
const BUDGET_MIN: usize = 1 << 16;

/// What a part of a line is, if it has to do with Raft.
#[derive(Clone)]
pub enum Found {
    State(Box<State>),
    /// An object that lacks a field. Unless it is meant as a state, it is the program's own message.
    Lacking {
        field: &'static str,
        is_state: bool,
    },
    /// It has the fields of a state, and is not JSON.
    Broken {
        is_cut: bool,
    },
    /// A state with a wrong value, or a part that may hide states.
    Unread(Problem),
    /// The needed fields whose names stand outside every whole object, with one bit for each. They remain of a state that
    /// has lost its start, or that is spread over several lines.
    Keys(u8),
}

impl Found {
    pub fn is_meant_as_state(&self) -> bool {
        !matches!(self, Found::Keys(_) | Found::Lacking { is_state: false, .. })
    }
}

/// A lone CR ends a line only in a file without LF. In others it redraws a line, and editors do not count it.
pub fn lines_of(text: &str) -> impl Iterator<Item = &str> {
    let end = if text.contains('\n') { b'\n' } else { b'\r' };
    let open_end = (!text.is_empty() && !text.ends_with(char::from(end))).then_some(text.len());
    let mut start = 0;
    let ends = memchr::memchr_iter(end, text.as_bytes()).chain(open_end);
    ends.map(move |end| &text[std::mem::replace(&mut start, end + 1)..end])
}

/// What a line has to do with Raft.
pub fn objects_in(line: &str) -> Vec<Found> {
    let is_ascii = line.is_ascii();
    let has_bad_bytes = !is_ascii && line.contains(BAD_BYTE);
    // A line that is one object has no room for a part in another encoding.
    let is_object = is_ascii && line.starts_with('{') && line.ends_with('}');
    if is_object && let Some(state) = plain::state_in(line) {
        return vec![Found::State(state)];
    }
    if !is_object && !has_bad_bytes && !has_other_encoding(line) {
        if memchr::memchr3(b'"', b'\'', b'\\', line.as_bytes()).is_none() {
            return Vec::new();
        }
        if let Some(state) = plain::state_in(line) {
            return vec![Found::State(state)];
        }
    }
    all_objects_in(line, has_bad_bytes)
}

/// Two threads can write into one line, a prefix can have braces too, and a list has many states. So each object is tried.
fn all_objects_in(line: &str, has_bad_bytes: bool) -> Vec<Found> {
    let budget = line.len().saturating_mul(PASSES_MAX).max(BUDGET_MIN);
    let mut scan = Scan { found: Vec::new(), budget, has_bad_bytes };
    scan.read(line);
    for found in scan.found.iter_mut().filter(|_| has_bad_bytes) {
        if matches!(found, Found::Lacking { is_state: true, .. } | Found::Broken { is_cut: false })
        {
            *found = bad_byte();
        }
    }
    if has_other_encoding(line) {
        let advice = "Write the whole log in one encoding, or save it as UTF-8. In Windows PowerShell, >> appends UTF-16.";
        let problem = "a part of it has another encoding, or is packed";
        scan.found.push(Found::Unread((problem.to_owned(), advice.to_owned())));
    }
    scan.found
}

struct Scan {
    found: Vec<Found>,
    /// How many more bytes may be read. Without a limit, deep nesting would take quadratic time.
    budget: usize,
    has_bad_bytes: bool,
}

/// What a try at one brace has done, in bytes from there.
struct Step {
    read: usize,
    /// The length of the object or the string, or 0 if it is not JSON.
    whole: usize,
    /// The distance to the next try.
    next: usize,
}

impl Scan {
    fn read(&mut self, line: &str) {
        let line = cleaned(line.into());
        let starts_object = |rest: &str| rest[1..].trim_start().starts_with(['"', '\'', '\\']);
        // The text up to `covered` has been searched for keys, or is whole JSON.
        let (mut at, mut covered, mut keys) = (0, 0, 0);
        let first = self.found.len();
        while let Some(start) = memchr::memchr_iter(b'{', &line.as_bytes()[at..])
            .map(|offset| at + offset)
            .find(|start| starts_object(&line[*start..]))
        {
            let rest = &line[start..];
            if self.budget == 0 {
                self.found.extend((roles_in(rest.as_bytes()) > 0).then(too_deep));
                return;
            }
            let step = match is_quoted(rest) {
                true => self.read_quoted(rest),
                false => self.read_object(rest, &line[..start]),
            };
            if step.whole > 0 && start + step.whole > covered {
                keys |= keys_in(&line[covered.min(start)..start]);
                covered = start + step.whole;
            }
            self.budget = self.budget.saturating_sub(step.read);
            at = start + step.next;
        }
        keys |= keys_in(&line[covered..]);
        if keys != 0 && !self.found[first..].iter().any(|it| matches!(it, Found::Broken { .. })) {
            self.found.insert(first, Found::Keys(keys));
        }
    }

    fn read_object(&mut self, rest: &str, prefix: &str) -> Step {
        let mut objects = serde_json::Deserializer::from_str(rest).into_iter::<Fields>();
        let fields = match objects.next() {
            Some(Ok(fields)) => fields,
            error => {
                let error = error.and_then(Result::err);
                let is_cut = error.as_ref().is_some_and(serde_json::Error::is_eof);
                self.found.extend(looks_like_state(rest).then_some(Found::Broken { is_cut }));
                let read = error.filter(|it| it.line() == 1).map_or(rest.len(), |it| it.column());
                return Step { read, whole: 0, next: 1 };
            }
        };
        let whole = objects.byte_offset();
        let lacking = fields.lacking();
        match lacking[..] {
            [] if self.has_bad_bytes && fields.has(BAD_BYTE) => self.found.push(bad_byte()),
            [] => self
                .found
                .push(fields.into_state().map(Box::new).map_or_else(Found::Unread, Found::State)),
            [field] | [field, _] => {
                let is_state = fields.is_meant_as_state(!prefix.trim_start().is_empty());
                self.found.push(Found::Lacking { field, is_state });
            }
            _ => {}
        }
        Step { read: whole, whole, next: if lacking.is_empty() { whole } else { 1 } }
    }

    /// A logger that writes JSON has put a line into a string. `rest` starts within that string.
    fn read_quoted(&mut self, rest: &str) -> Step {
        let mut is_escaped = false;
        let end = rest.bytes().position(|byte| {
            let is_end = byte == b'"' && !is_escaped;
            is_escaped = byte == b'\\' && !is_escaped;
            is_end
        });
        let string = &rest[..end.unwrap_or(rest.len())];
        self.budget = self.budget.saturating_sub(string.len());
        let Ok(inner) = serde_json::from_str::<String>(&format!("\"{string}\"")) else {
            let is_state = looks_like_state(&string.replace('\\', ""));
            self.found.extend(is_state.then_some(Found::Broken { is_cut: end.is_none() }));
            return Step { read: 0, whole: 0, next: 1 };
        };
        self.read(&inner);
        Step { read: 0, whole: string.len(), next: string.len() }
    }
}

/// Whether the first key behind a brace has escaped quotes.
fn is_quoted(object: &str) -> bool {
    let key = object[1..].trim_start_matches([' ', '\\', 'n', 'r', 't']);
    object[..object.len() - key.len()].ends_with('\\')
        && (key.starts_with('"') || key.starts_with("u0022"))
}

fn bad_byte() -> Found {
    let problem = "it has a byte of another encoding";
    Found::Unread((problem.to_owned(), "Open the log, and save it as UTF-8.".to_owned()))
}

fn too_deep() -> Found {
    let advice = "Print each state on a line of its own.";
    Found::Unread(("its objects are nested too deeply".to_owned(), advice.to_owned()))
}

/// The needed fields that a text has as keys in double quotes, with one bit for each.
fn keys_in(text: &str) -> u8 {
    let places = text.rsplit(':').skip(1).filter_map(|piece| {
        let piece = piece.trim_end().strip_suffix('"')?.trim_end_matches(['"', '\\']);
        place_of(piece.rsplit_once('"')?.1).filter(|place| *place < NEEDED)
    });
    places.fold(0, |keys, place| keys | 1 << place)
}

/// Whether a line has states in another encoding, or the start of a packed file.
fn has_other_encoding(line: &str) -> bool {
    hides_words(line, roles_in) || !line.is_ascii() && line.contains("\u{1f}\u{fffd}\u{2063}\u{8}")
}

/// How often the bytes spell `role"`, in any case. The quote may be escaped.
fn roles_in(bytes: &[u8]) -> usize {
    let text = Vec::from_iter(bytes.iter().filter(|it| **it != b'\\').map(u8::to_ascii_lowercase));
    memchr::memmem::find_iter(&text, b"role\"").count()
}

/// Whether a broken object has most fields of a state, or ends early with nothing but such fields.
fn looks_like_state(object: &str) -> bool {
    let own = object[1..].split('{').next().unwrap_or_default();
    let quoted =
        own.rsplit(':').skip(1).filter_map(|piece| piece.trim_end().strip_suffix(['"', '\'']));
    let names = quoted.filter_map(|piece| Some(piece.rsplit_once(['"', '\''])?.1));
    let places: Vec<Option<usize>> = names.map(place_of).collect();
    let needed = (0..NEEDED).filter(|place| places.contains(&Some(*place))).count();
    let is_start = places.len() > 1 || places == [Some(0)];
    needed >= NEEDED - 1 || is_start && !own.contains('}') && !places.contains(&None)
}
