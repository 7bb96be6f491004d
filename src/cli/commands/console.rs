//! Writes to standard output and standard error, and decides on colour.
//!
//! A closed pipe, as in `synod check | head`, does not change the exit code.

use super::text::{Text, printable, printable_lines};
use anstream::stream::{AsLockedWrite, RawStream};
use anstream::{AutoStream, ColorChoice};
use serde::{Deserialize, Serialize};
use std::cell::Cell;
use std::env;
use std::ffi::OsString;
use std::io::{self, ErrorKind, IsTerminal, Write, stderr, stdout};
use std::sync::LazyLock;
use std::time::{Duration, Instant};

/// The variable in which a worker gets its parent's [`Streams`]. The worker itself writes to a pipe.
const STREAMS_VARIABLE: &str = "SYNOD_WORKER_STREAMS";

/// The properties of the streams that the user reads.
#[derive(Serialize, Deserialize)]
struct Streams {
    stdout_has_colour: bool,
    stderr_has_colour: bool,
    stderr_is_terminal: bool,
}

static STREAMS: LazyLock<Streams> = LazyLock::new(|| {
    let inherited = env::var(STREAMS_VARIABLE).ok().and_then(|it| serde_json::from_str(&it).ok());
    inherited.unwrap_or_else(|| Streams {
        stdout_has_colour: AutoStream::choice(&stdout()) != ColorChoice::Never,
        stderr_has_colour: AutoStream::choice(&stderr()) != ColorChoice::Never,
        stderr_is_terminal: stderr().is_terminal(),
    })
});

/// Applies `--color` and `--json`. This runs before clap parses the arguments, because clap prints the help while it parses.
/// With `auto`, anstream follows `NO_COLOR`, `CLICOLOR_FORCE`, `CLICOLOR` and `TERM`.
pub fn choose_colours(arguments: &[OsString]) {
    let words = arguments.iter().map(|argument| argument.to_str().unwrap_or_default());
    let mut words = words.take_while(|word| *word != "--");
    let mut choice = ColorChoice::Auto;
    while let Some(word) = words.next() {
        let value = match word {
            "--json" => return ColorChoice::Never.write_global(),
            "--color" => words.next(),
            _ => word.strip_prefix("--color="),
        };
        choice = match value {
            Some("always") => ColorChoice::Always,
            Some("never") => ColorChoice::Never,
            Some(_) => ColorChoice::Auto,
            None => choice,
        };
    }
    choice.write_global();
}

/// The environment variable that makes a worker write as this process does.
pub fn worker_variable() -> (&'static str, String) {
    (STREAMS_VARIABLE, serde_json::to_string(&*STREAMS).unwrap_or_default())
}

/// Whether a person reads standard error while it is written.
pub fn stderr_is_terminal() -> bool {
    STREAMS.stderr_is_terminal
}

/// Writes text to standard output.
pub fn print(text: &Text) -> Result<(), String> {
    stdout_result(write_text(stdout(), text, STREAMS.stdout_has_colour))
}

/// Writes a document such as JSON or HTML to standard output. A document never has colour.
pub fn print_document(document: &str) -> Result<(), String> {
    stdout_result(write(stdout(), printable_lines(document).as_bytes(), false))
}

/// Writes a value as one line of JSON to standard output.
pub fn print_json_line(value: &impl Serialize) -> Result<(), String> {
    let json = serde_json::to_string(value).map_err(|error| error.to_string())?;
    print_document(&(json + "\n"))
}

/// Writes text to standard error, and ignores write errors.
pub fn eprint(text: &Text) {
    let _ = write_text(stderr(), text, STREAMS.stderr_has_colour);
}

/// Writes one line without colour to standard error.
pub fn eprint_line(line: &str) {
    eprint(&Text::new().line(line));
}

/// Shows how far a long job is. A terminal has one line that changes every second. A log gets a new line every ten seconds.
pub struct Status {
    pub start: Instant,
    /// The time of the last update, since the start.
    last_update: Cell<Duration>,
}

impl Status {
    pub fn start() -> Status {
        Status { start: Instant::now(), last_update: Cell::default() }
    }

    /// Shows a text if one is due. `text` gets the seconds so far.
    pub fn update(&self, text: impl FnOnce(u64) -> String) {
        let interval = Duration::from_secs(if stderr_is_terminal() { 1 } else { 10 });
        let now = self.start.elapsed();
        if now >= self.last_update.get() + interval {
            self.last_update.set(now);
            let show = if stderr_is_terminal() { show_status } else { eprint_line };
            show(&text(now.as_secs()));
        }
    }

    pub fn clear(&self) {
        if stderr_is_terminal() && !self.last_update.get().is_zero() {
            show_status("");
        }
    }
}

/// Replaces the current line of the terminal. An empty text clears the line.
fn show_status(status: &str) {
    let _ = write(stderr(), format!("\r{:60}\r", printable(status)).as_bytes(), false);
}

/// Copies a worker's output to standard error. The worker has already escaped it.
pub fn relay(output: &[u8]) {
    let _ = write(stderr(), output, STREAMS.stderr_has_colour);
}

fn write_text(
    stream: impl RawStream + AsLockedWrite,
    text: &Text,
    has_colour: bool,
) -> io::Result<()> {
    match has_colour {
        true => write(stream, text.with_colour().as_bytes(), true),
        false => write(stream, text.without_colour().as_bytes(), false),
    }
}

fn write(
    mut stream: impl RawStream + AsLockedWrite,
    bytes: &[u8],
    has_colour: bool,
) -> io::Result<()> {
    if has_colour {
        // On Windows, anstream prepares the console for colour.
        let mut stream = AutoStream::always(stream);
        return stream.write_all(bytes).and_then(|()| stream.flush());
    }
    stream.write_all(bytes).and_then(|()| stream.flush())
}

fn stdout_result(result: io::Result<()>) -> Result<(), String> {
    match result {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            Err(format!("standard output: {error}"))
        }
        _ => Ok(()),
    }
}
