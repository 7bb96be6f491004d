//! Reads and writes files. The path `-` means standard input or standard output.

use super::console::{eprint_line, print_document};
pub use super::formats::Format;
use std::alloc::{Layout, handle_alloc_error};
use std::fmt::Display;
use std::fs::{self, File};
use std::io::{self, ErrorKind, IsTerminal, Read, stdin};
use std::path::Path;
use synod::check::decode;

/// Whether the path is `-`, or the system's name for standard output.
pub fn is_stream(path: &Path) -> bool {
    matches!(path.to_str(), Some("-" | "/dev/stdout"))
}

/// The name of an input file in messages.
pub fn name_of(path: &Path) -> String {
    match is_stream(path) {
        true => "standard input".to_owned(),
        false => path.display().to_string(),
    }
}

/// A message about an input file.
pub fn in_file(path: &Path, message: impl Display) -> String {
    format!("{}: {message}", name_of(path))
}

pub fn read(path: &Path) -> Result<Vec<u8>, String> {
    let result = if is_stream(path) { read_from(stdin_with_hint()) } else { fs::read(path) };
    result.map_err(|error| why_unread(path, &error))
}

/// Returns `None` for a longer input, and does not read the rest of it.
pub fn read_at_most(path: &Path, bytes_max: usize) -> Result<Option<Vec<u8>>, String> {
    let (bytes, _) = read_start(path, bytes_max as u64 + 1)?;
    Ok((bytes.len() <= bytes_max).then_some(bytes))
}

/// Returns at most so many bytes, and the input behind them.
pub fn read_start(path: &Path, bytes_max: u64) -> Result<(Vec<u8>, Box<dyn Read>), String> {
    let unread = |error| why_unread(path, &error);
    let mut input: Box<dyn Read> = match is_stream(path) {
        true => Box::new(stdin_with_hint()),
        false => Box::new(File::open(path).map_err(unread)?),
    };
    Ok((read_from(input.by_ref().take(bytes_max)).map_err(unread)?, input))
}

pub fn why_unread(path: &Path, error: &io::Error) -> String {
    match error.kind() {
        ErrorKind::NotFound => in_file(path, "there is no such file"),
        ErrorKind::IsADirectory => in_file(path, "this is a folder, and a file is expected"),
        // The file is not invalid. The worker ends as it does after any other failed allocation.
        ErrorKind::OutOfMemory => handle_alloc_error(Layout::new::<u8>()),
        _ => in_file(path, error),
    }
}

fn stdin_with_hint() -> io::Stdin {
    if stdin().is_terminal() {
        eprint_line("Reading standard input. Ctrl+D ends it, or Ctrl+Z and Enter on Windows.");
    }
    stdin()
}

fn read_from(mut input: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    input.read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// The first bytes of a regular file. Empty if there is no such file, or if it cannot be read.
pub fn bytes_at_start(path: &Path, bytes_max: u64) -> Vec<u8> {
    let mut bytes = Vec::new();
    if path.is_file() {
        let _ = File::open(path).and_then(|file| file.take(bytes_max).read_to_end(&mut bytes));
    }
    bytes
}

/// Writes an output file, unless [`protect`] refuses. Each option that names an output writes through this function.
pub fn write(to: &Path, format: Format, inputs: &[&Path], document: &str) -> Result<(), String> {
    protect(to, format, inputs)?;
    match is_stream(to) {
        true => print_document(document),
        false => fs::write(to, document).map_err(|error| format!("{}: {error}", to.display())),
    }
}

/// Refuses to replace an input, or a file of another format. A command also calls this before its work, to refuse early.
///
/// The usual slip is a forgotten name: the shell turns `--trace *.json` into `--trace a.json b.json`.
pub fn protect(to: &Path, format: Format, inputs: &[&Path]) -> Result<(), String> {
    // A device or a pipe has no content to lose, and reading it could wait forever.
    if is_stream(to) || !to.is_file() {
        return Ok(());
    }
    let refusal = |cause: &str| format!("{}: {cause}, so it is not overwritten", to.display());
    if inputs.iter().any(|input| is_same_file(to, input)) {
        return Err(refusal("this is an input file"));
    }
    let start = File::open(to).and_then(|file| read_from(file.take(format.bytes_needed())));
    let start = start.map_err(|error| refusal(&format!("this file cannot be read ({error})")))?;
    let is_whole = (start.len() as u64) < format.bytes_needed();
    let text = decode(start).text;
    let text = text.trim_start();
    match text.is_empty() && is_whole || format.matches(text) {
        true => Ok(()),
        false => Err(refusal(&format!("this is not {}", format.noun()))),
    }
}

/// Also sees through hard links, and through `- < FILE`.
#[cfg(unix)]
fn is_same_file(output: &Path, input: &Path) -> bool {
    use std::os::unix::fs::MetadataExt;
    let input = if is_stream(input) { Path::new("/dev/stdin") } else { input };
    let id = |path: &Path| path.metadata().ok().map(|it| (it.dev(), it.ino()));
    id(output).is_some_and(|output| Some(output) == id(input))
}

#[cfg(not(unix))]
fn is_same_file(output: &Path, input: &Path) -> bool {
    output.canonicalize().is_ok_and(|output| input.canonicalize().is_ok_and(|it| it == output))
}
