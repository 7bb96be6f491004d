//! Logs as people save them.

use super::line::{Found, lines_of, objects_in};
use super::read::{Reader, refusal};
use super::refusal::Refusal;
use super::run::Run;
use crate::read::encoding::{self, Decoded};
use crate::read::gzip::unpacked;
use std::borrow::Cow;
use std::collections::BTreeSet;
use synod_types::InvalidValue;

/// The files of one run.
pub struct Logs<'a> {
    /// Their state lines.
    pub run: Run,
    pub(super) texts: Vec<Cow<'a, str>>,
}

impl<'a> Logs<'a> {
    /// Reads at least one file. Each comes with its name.
    ///
    /// # Errors
    /// The lines would mislead the check. Or a file or a line cannot be read, and there is no finding before it.
    pub fn read(files: impl IntoIterator<Item = (String, &'a [u8])>) -> Result<Logs<'a>, Refusal> {
        let (mut reader, mut texts) = (Reader::default(), Vec::new());
        for (name, bytes) in files {
            let decoded = decode_file(&name, bytes);
            reader.read_file(&name, decoded.as_ref())?;
            texts.push(decoded.unwrap_or_default().text);
        }
        Ok(Logs { run: reader.finish()?, texts })
    }
}

/// The text of a log, which may be packed with gzip. A program's other output may have bytes that are not UTF-8.
///
/// # Errors
/// The file is damaged or too large.
pub fn decode<'a>(name: &str, bytes: &'a [u8]) -> Result<Cow<'a, str>, Refusal> {
    decode_file(name, bytes).map(|it| it.text)
}

fn decode_file<'a>(name: &str, bytes: &'a [u8]) -> Result<Decoded<'a>, Refusal> {
    unpacked(bytes.into()).map(encoding::decode).map_err(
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
    has_any(text, |it| matches!(it, Found::State(_) | Found::Hidden(_)))
}

fn has_any(text: &str, is_wanted: fn(&Found) -> bool) -> bool {
    let has = |word: &&str| memchr::memmem::find(text.as_bytes(), word.as_bytes()).is_some();
    ["role", "Role", "ROLE", "r\0o\0l\0e"].iter().any(has)
        && lines_of(text).any(|line| objects_in(line).iter().any(is_wanted))
}

/// The nodes that have lines in a text. Several files are one run if their nodes differ.
pub fn nodes_in(text: &str) -> BTreeSet<String> {
    let node_of = |found| if let Found::State(fields) = found { fields.node() } else { None };
    lines_of(text).flat_map(objects_in).filter_map(node_of).collect()
}
