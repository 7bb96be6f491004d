//! Prints the states of a Raft for `synod check`. Copy this file beside your `lib.rs`; it needs no changes.
//!
//! 1. Add `mod state_printer;` to `lib.rs`, and `use crate::state_printer::{At, StatePrinter, here};` to your Raft.
//!    Give it a field `printer`, which is a `StatePrinter::new()` at each start of a node.
//!
//! 2. Add this method. Use your own names.
//!
//!    ```ignore
//!    fn print_state(&self, at: At) {
//!        let log = self.log.iter().map(|entry| (entry.term, &entry.command));
//!        self.printer.print(at, log, &[
//!            ("node", &self.id), ("nodes", &self.cluster.len()), ("term", &self.term),
//!            ("role", &self.role), ("vote", &self.voted_for), ("commit", &self.commit_index),
//!        ]);
//!    }
//!    ```
//!
//! 3. Call `self.print_state(here!())` at the start, after each message and each timer, and before each send.
//!
//! 4. Run: `cargo test -- --nocapture --test-threads=1 2>&1 | tee out.log | synod check`
//!    To run tests in parallel, add the field `run`, with the name of each test.
//!
//! Indexes count from 1, so 0 means none. `log` has no placeholder. If you take snapshots, add `snapshot`, the last index
//! in it; `log` then starts behind it. Other fields, such as `applied` and `group`, are printed as they are.
//! If a node's threads or timers outlive its crash, call `self.printer.stop()` at the crash.
//!
//! Fields need `Debug`. A newtype such as `Term(3)` or `Term { value: 3 }` counts as its number.
//! Commands need `Hash` too, which keeps out a `HashMap`: each node would print it in another order.
//! If your commands cannot have both, pass `()` in their place.

#![allow(dead_code)]

use std::collections::hash_map::{DefaultHasher, RandomState};
use std::fmt::Debug;
use std::hash::{BuildHasher, Hash, Hasher};
use std::io::Write;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::UNIX_EPOCH;

/// A pipe on Linux keeps a write of this size in one piece, even if other processes write at the same time.
const LINE_BYTES_MAX: usize = 4096;
const COMMAND_BYTES_MAX: usize = 60;
const AT_BYTES_MAX: usize = 100;

/// A place in your code, from `here!()`.
#[derive(Clone, Copy, Debug)]
pub struct At {
    pub closure: &'static str,
    pub file: &'static str,
    pub line: u32,
}

/// Rust has no macro for the name of a function, but the type of a closure has it: `raft::Raft::on_append::{{closure}}`.
macro_rules! here {
    () => {
        At { closure: ::std::any::type_name_of_val(&|| ()), file: file!(), line: line!() }
    };
}
pub(crate) use here;

impl At {
    /// Such as `on_append raft.rs:150`.
    fn text(self) -> String {
        // Type arguments have paths too, as in `on_append<raft::Disk>`.
        let mut depth = 0;
        let mut path = self.closure.replace("->", "");
        path.retain(|sign| {
            depth += i32::from(sign == '<') - i32::from(sign == '>');
            depth == 0 && sign != '>'
        });
        let function = path.rsplit("::").find(|part| !part.is_empty() && !part.starts_with('{'));
        let file = self.file.rsplit(['/', '\\']).next();
        format!("{} {}:{}", function.unwrap_or_default(), file.unwrap_or_default(), self.line)
    }
}

#[derive(Debug)]
pub struct StatePrinter {
    boot: u64,
    shown: Mutex<Shown>,
}

/// What the lines have shown so far.
#[derive(Debug, Default)]
struct Shown {
    fields: String,
    snapshot: usize,
    /// The hash of each entry.
    log: Vec<u64>,
    is_stopped: bool,
}

impl Default for StatePrinter {
    fn default() -> Self {
        Self::new()
    }
}

impl StatePrinter {
    pub fn new() -> Self {
        let boot = RandomState::new().build_hasher().finish() >> 16;
        Self { boot, shown: Mutex::default() }
    }

    pub fn stop(&self) {
        self.shown().is_stopped = true;
    }

    fn shown(&self) -> MutexGuard<'_, Shown> {
        self.shown.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Prints a line if the state has changed. `log` has a pair (term, command) for each entry.
    pub fn print<T: Debug + Hash, C: Debug + Hash>(
        &self,
        at: At,
        log: impl IntoIterator<Item = (T, C)>,
        fields: &[(&str, &dyn Debug)],
    ) {
        let (mut text, mut snapshot, mut log) =
            (String::new(), 0, log.into_iter().collect::<Vec<_>>());
        for &(name, value) in fields {
            let value = field_json(name, value);
            text += &format!("{}:{value},", quoted(name));
            if name == "snapshot" {
                snapshot = value.parse().unwrap_or(0);
            } else if name == "role" && value == "\"down\"" {
                // Synod does not read the log of a node that is down, so the next line must have all of it.
                log.clear();
            }
        }
        // We look at all entries, because a bug can change one in the middle and leave the end as it is.
        let hashes: Vec<_> = log.iter().map(hash_of).collect();
        let mut shown = self.shown();
        let compacted = usize::checked_sub(snapshot, shown.snapshot);
        let old = compacted.and_then(|count| shown.log.get(count..)).unwrap_or_default();
        if shown.is_stopped || text == shown.fields && old == hashes {
            return;
        }
        let kept = old.iter().zip(&hashes).take_while(|(old, new)| old == new).count();

        let ms = UNIX_EPOCH.elapsed().unwrap_or_default().as_millis();
        let mut line = format!("{{{text}\"boot\":\"{:x}\",\"ms\":{ms}", self.boot);
        if kept > 0 {
            line += &format!(",\"from\":{}", snapshot + kept + 1);
        }
        let line = with_log(line, at, &log[kept..]);
        // Unlike `eprintln!`, this is one write, and `cargo test` does not hold it back.
        let _ = std::io::stderr().write_all(line.as_bytes());
        *shown = Shown { fields: text, snapshot, log: hashes, is_stopped: false };
    }
}

/// Ends a line. Each entry gets its term. The room that is left goes to `at`, and then to the newest commands.
fn with_log(mut line: String, at: At, entries: &[(impl Debug, impl Debug)]) -> String {
    let mut items: Vec<_> = entries.iter().map(|(term, _)| field_json("term", term)).collect();
    let needed = line.len() + ",\"log\":[]}\n".len() + items.join(",").len();
    let mut room = LINE_BYTES_MAX.saturating_sub(needed);
    let at = format!(",\"at\":{}", quoted(&at.text()));
    if at.len() <= room.min(AT_BYTES_MAX) {
        room -= at.len();
        line += &at;
    }
    for (item, (_, command)) in items.iter_mut().zip(entries).rev() {
        let Some(command) = command_json(command) else { continue };
        let Some(left) = room.checked_sub(command.len() + "[,]".len()) else { break };
        room = left;
        *item = format!("[{item},{command}]");
    }
    format!("{line},\"log\":[{}]}}\n", items.join(","))
}

/// `Some(2)` and `Term(2)` become 2, and a role with data, such as `Leader { next_index: … }`, becomes "leader".
fn field_json(name: &str, value: &dyn Debug) -> String {
    let text = format!("{value:?}");
    let text = text.strip_prefix("Some(").and_then(|it| it.strip_suffix(')')).unwrap_or(&text);
    if text == "None" {
        "null".into()
    } else if name == "role" {
        let word = unquoted(text).split([' ', '(']).next().unwrap_or_default();
        quoted(&word.to_lowercase())
    } else if let Some(number) = number_in(text) {
        number.to_string()
    } else if ["term", "commit", "applied", "snapshot"].contains(&name) {
        // A `Debug` of your own may print `T3`.
        let number = number_in(unquoted(text).trim_start_matches(char::is_alphabetic));
        number.unwrap_or_else(|| panic!("`{name}` is {text}. Pass its number.")).to_string()
    } else {
        quoted(unquoted(text))
    }
}

/// The integer in a `Debug` text, if there are only types with a single field around it.
fn number_in(text: &str) -> Option<i128> {
    text.parse().ok().or_else(|| {
        let rest = text.trim_start_matches(|it: char| it.is_alphanumeric() || it == '_');
        let in_tuple = rest.strip_prefix('(').and_then(|it| it.strip_suffix(')'));
        let in_struct = || Some(rest.strip_prefix(" { ")?.strip_suffix(" }")?.split_once(": ")?.1);
        number_in(in_tuple.or_else(in_struct)?)
    })
}

/// A long command becomes its start and a checksum.
fn command_json(command: &impl Debug) -> Option<String> {
    let text = format!("{command:?}");
    let bare = unquoted(&text);
    if bare.len() > COMMAND_BYTES_MAX {
        let end = (0..=COMMAND_BYTES_MAX / 2).rfind(|&end| bare.is_char_boundary(end))?;
        return Some(quoted(&format!("{}...{:08x}", &bare[..end], hash_of(bare) >> 32)));
    }
    (text != "()").then(|| quoted(bare))
}

fn hash_of(value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

fn unquoted(text: &str) -> &str {
    text.strip_prefix('"').and_then(|it| it.strip_suffix('"')).unwrap_or(text)
}

fn quoted(text: &str) -> String {
    let escaped = text.replace('\\', "\\\\").replace('"', "\\\"").replace(char::is_control, " ");
    format!("\"{escaped}\"")
}
