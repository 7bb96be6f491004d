//! Logs as people save them: packed or not, in any encoding, and of any size.

use super::fields::Problem;
use super::line::{Found, lines_of, objects_in};
use super::read::refusal;
use super::refusal::Refusal;
use super::runners::Events;
use crate::read::encoding;
use crate::read::formats::TEXT_MAX;
use crate::read::gzip::{is_tar, unpacked, unpacking};
use std::borrow::Cow;
use std::io::{self, Read};
use synod_types::InvalidValue;

/// A log is read in pieces of about this many bytes.
const PIECE: u64 = 1 << 18;

/// Returns the bytes of a file from its start.
pub type Opener<'a> = Box<dyn Fn() -> io::Result<Box<dyn Read + 'a>> + 'a>;

/// A file that may have state lines.
pub struct Input<'a> {
    /// Its name, with its folders.
    pub name: String,
    /// Whether it only came along with others, as in a folder. Then it is left out if it has no states.
    pub is_optional: bool,
    /// The check of a single file calls this once.
    pub open: Opener<'a>,
}

impl<'a> Input<'a> {
    /// A file in memory that must be a log.
    pub fn of_bytes(name: String, bytes: &'a [u8]) -> Input<'a> {
        Input { name, is_optional: false, open: Box::new(move || Ok(Box::new(bytes))) }
    }

    pub(super) fn folder(&self) -> &str {
        self.name.rsplit_once(['/', '\\']).map_or("", |it| it.0)
    }

    /// Calls `read` with one piece of whole lines after another, until it returns false. It gets the number of lines
    /// before the piece, and adds those that it has read.
    ///
    /// # Errors
    /// The rest of the file cannot be read.
    pub(super) fn read_pieces(
        &self,
        mut read: impl FnMut(&str, &mut u32) -> bool,
    ) -> Result<(), Refusal> {
        let (mut lines, mut events) = (0, Events::default());
        let unwrapped = |piece: &str| match has(piece, "\"Output\":") {
            true => {
                let plain = lines_of(piece)
                    .map(|it| events.output_of(it).unwrap_or_else(|| it.into()) + "\n");
                read(&String::from_iter(plain), &mut lines)
            }
            false => read(piece, &mut lines),
        };
        self.pieces(unwrapped).map_err(|problem| {
            refusal(&self.name, if lines > 0 { lines.saturating_add(1) } else { 0 }, problem)
        })
    }

    fn pieces(&self, mut read: impl FnMut(&str) -> bool) -> Result<(), Problem> {
        let lost = |error: io::Error| {
            (format!("the file is damaged or cannot be read ({error})"), "Save it again.".into())
        };
        let mut source = (self.open)().and_then(unpacking).map_err(lost)?;
        let (mut bytes, mut is_first) = (Vec::new(), true);
        loop {
            let old = bytes.len();
            let is_last =
                source.by_ref().take(PIECE).read_to_end(&mut bytes).map_err(lost)? < PIECE as usize;
            if old == 0 && is_first && is_tar(&bytes) && !self.is_optional {
                return Err(("found a tar archive".into(), "Unpack the archive first.".into()));
            }
            let (mark, lf) = last_line_end(&bytes, old);
            let Some(end) = is_last.then_some(bytes.len()).or(lf) else {
                if bytes.len() > TEXT_MAX {
                    let problem = format!("a line has more than {} MB", TEXT_MAX >> 20);
                    return Err((problem, "Print each state on a line of its own.".into()));
                }
                continue;
            };
            let mut piece = encoding::decode(&bytes[..end]).text;
            // Without an LF, `lines_of` would take each CR for the end of a line.
            if lf.is_none() && !is_first {
                piece.to_mut().push('\n');
            }
            if !read(&piece) || is_last {
                return Ok(());
            }
            // The mark of UTF-16 stays, so that each piece is decoded as the first one is.
            bytes.drain(mark..end);
            is_first = false;
        }
    }
}

/// Whether a file's name is that of a program or a document. Those can have the text of a state, and are no logs.
pub fn is_source(name: &str) -> bool {
    let endings = "go py pyc rs java kt scala js mjs ts c cc cpp h cs rb ex erl sh md html svg xml";
    name.rsplit_once('.').is_some_and(|(_, it)| endings.split(' ').any(|end| end == it))
}

/// The length of a mark of UTF-16, and the end of the last LF behind the first `old` bytes.
fn last_line_end(bytes: &[u8], old: usize) -> (usize, Option<usize>) {
    let lf = match bytes {
        [0xff, 0xfe, ..] => [b'\n', 0],
        [0xfe, 0xff, ..] => [0, b'\n'],
        _ => return (0, memchr::memrchr(b'\n', &bytes[old..]).map(|at| old + at + 1)),
    };
    let place = bytes[old & !1..].as_chunks().0.iter().rposition(|unit| *unit == lf);
    (2, place.map(|at| (old & !1) + 2 * at + 2))
}

/// The text of a log, which may be packed with gzip. A program's other output may have bytes that are not UTF-8.
///
/// # Errors
/// The file is damaged or too large.
pub fn decode<'a>(name: &str, bytes: &'a [u8]) -> Result<Cow<'a, str>, Refusal> {
    unpacked(bytes.into()).map(|bytes| encoding::decode(bytes).text).map_err(
        |InvalidValue { found, expected, .. }| {
            refusal(name, 0, (format!("found {found}"), format!("Expected {expected}.")))
        },
    )
}

/// Whether a text has state lines, or lines that are meant to be some.
pub fn is_log(text: &str) -> bool {
    has_any(text, |it| !matches!(it, Found::Keys(_)))
}

/// Whether a text has a state with all its fields, in any encoding. Then it is a log, whatever else it is.
pub fn has_whole_state(text: &str) -> bool {
    has_any(text, |it| matches!(it, Found::State(_) | Found::Unread(_)))
}

fn has(text: &str, word: &str) -> bool {
    memchr::memmem::find(text.as_bytes(), word.as_bytes()).is_some()
}

fn has_any(text: &str, is_wanted: fn(&Found) -> bool) -> bool {
    ["role", "Role", "ROLE", "r\0o\0l\0e"].iter().any(|word| has(text, word))
        && lines_of(text).any(|line| objects_in(line).iter().any(is_wanted))
}

/// Whether a text has the call of a history. A history that cannot be read must not count as a Raft's other output.
pub fn has_invocation(text: &str) -> bool {
    (has(text, ":invoke") || has(text, "\"process\""))
        && text.lines().any(|line| {
            let has = |word: &str| line.contains(word);
            has(" :invoke")
                || has("\t:invoke")
                || has("\"process\"") && (has("\"invoke\"") || has("\"call\""))
        })
}
