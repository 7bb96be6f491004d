//! Does a subcommand's work in a child process, the worker. So a lack of memory ends with a message and an exit code.
//!
//! Rust aborts a process whose allocation fails, and the system may kill a process that takes too much memory. Only another
//! process can report both.

use super::console;
use super::outcome::{Exit, Outcome};
use super::text::Text;
use std::env;
use std::io::{self, BufRead, BufReader, Read, Write, stderr, stdout};
use std::process::{Command, ExitCode, ExitStatus};

/// The variables that a worker gets: the id of its parent, and the index of its first input file.
const PARENT: &str = "SYNOD_WORKER_PARENT";
const FIRST_FILE: &str = "SYNOD_WORKER_FIRST_FILE";

/// A worker sends an [`Outcome`] on standard error: this byte, JSON, and a line break. No other output has this byte,
/// because control characters are escaped.
const RECORD: u8 = 0x1e;

/// The start of the message that Rust's runtime prints before it aborts.
const ALLOCATION_FAILED: &[u8] = b"memory allocation of ";

const SIGKILL: u8 = 9;

/// How a worker has ended.
#[derive(Clone, Copy)]
pub enum End {
    Code(u8),
    OutOfMemory,
    Signal(u8),
}

impl End {
    pub fn is_lack_of_memory(self) -> bool {
        matches!(self, End::OutOfMemory | End::Signal(SIGKILL))
    }

    /// Why the work is not finished.
    pub fn cause(self) -> String {
        match self {
            End::OutOfMemory => "out of memory".to_owned(),
            End::Signal(SIGKILL) => {
                "the system stopped the work, probably because it ran out of memory".to_owned()
            }
            End::Signal(signal) => format!("signal {signal} stopped the work"),
            End::Code(code) => format!("the work failed with exit code {code}"),
        }
    }
}

/// In a worker, the index of its first input file. `None` in any other process.
pub fn first_file() -> Option<usize> {
    env::var(FIRST_FILE).ok()?.parse().ok()
}

/// Makes a worker end soon after its parent, for example when `timeout` has killed the parent.
pub fn end_with_parent() {
    if let Some(parent) = env::var(PARENT).ok().and_then(|id| id.parse().ok()) {
        watch(parent);
    }
}

/// The variable that makes a child of this process a worker for [`end_with_parent`].
pub fn parent_variable() -> (&'static str, String) {
    (PARENT, std::process::id().to_string())
}

/// Sends the result for one file to the parent.
pub fn send(outcome: &Outcome) {
    let json = serde_json::to_vec(outcome).unwrap_or_default();
    let _ = stderr().write_all(&[&[RECORD], &json[..], b"\n"].concat());
}

/// Runs the whole subcommand in a worker, and returns its exit code. `None` if this process must do the work: it is the
/// worker, or it cannot start one.
pub fn delegate() -> Option<ExitCode> {
    if first_file().is_some() {
        return None;
    }
    Some(match run(&mut Vec::new())? {
        End::Code(code) => code.into(),
        // A shell reports a signal in the same way.
        End::Signal(signal) if signal != SIGKILL => (128 + signal).into(),
        end => {
            let advice =
                "Free some memory, or use a smaller input. A hunt needs less with fewer --jobs.";
            console::eprint(&Text::error(&format!("{}. {advice}", end.cause())));
            Exit::Undecided.into()
        }
    })
}

/// Runs a worker with the arguments of this process. It starts at the first file that has no outcome yet, and adds to
/// `outcomes`. `None` if no worker can be started.
pub fn run(outcomes: &mut Vec<Outcome>) -> Option<End> {
    let (reader, writer) = io::pipe().ok()?;
    let mut command = Command::new(env::current_exe().ok()?);
    command.args(env::args_os().skip(1)).envs([
        parent_variable(),
        (FIRST_FILE, outcomes.len().to_string()),
        console::worker_variable(),
    ]);
    // If both streams go to one place, one pipe keeps their order.
    if streams_are_joined() {
        command.stdout(writer.try_clone().ok()?);
    }
    let mut child = command.stderr(writer).spawn().ok()?;
    // The command keeps the writing end of the pipe open.
    drop(command);
    let held_back = relay(reader, outcomes);
    let Ok(status) = child.wait() else {
        return Some(End::Code(Exit::Undecided as u8));
    };
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    if code.is_none() && !held_back.is_empty() {
        return Some(End::OutOfMemory);
    }
    console::relay(&held_back);
    Some(code.map_or_else(|| End::Signal(signal(status).unwrap_or(0)), End::Code))
}

/// Copies a worker's output to standard error, and collects its outcomes. Holds back and returns the last output if that
/// may be the runtime's message about a failed allocation.
fn relay(output: impl Read, outcomes: &mut Vec<Outcome>) -> Vec<u8> {
    let mut output = BufReader::with_capacity(1 << 16, output);
    let mut held_back = Vec::new();
    while let Ok(chunk @ [first, ..]) = output.fill_buf() {
        if *first == RECORD {
            // The worker still runs, so the message was a quote from the input.
            console::relay(&std::mem::take(&mut held_back));
            let mut record = Vec::new();
            let _ = output.read_until(b'\n', &mut record);
            outcomes.extend(serde_json::from_slice::<Outcome>(&record[1..]).ok());
            continue;
        }
        let length = chunk.iter().position(|byte| *byte == RECORD).unwrap_or(chunk.len());
        let text = &chunk[..length];
        let message = text.windows(ALLOCATION_FAILED.len()).position(|it| it == ALLOCATION_FAILED);
        let shown = if held_back.is_empty() { message.unwrap_or(length) } else { 0 };
        console::relay(&text[..shown]);
        held_back.extend(&text[shown..]);
        output.consume(length);
    }
    held_back
}

#[cfg(unix)]
fn signal(status: ExitStatus) -> Option<u8> {
    std::os::unix::process::ExitStatusExt::signal(&status).and_then(|it| u8::try_from(it).ok())
}

#[cfg(not(unix))]
fn signal(_: ExitStatus) -> Option<u8> {
    None
}

/// Whether standard output and standard error are the same terminal, pipe or file.
#[cfg(unix)]
fn streams_are_joined() -> bool {
    use std::os::fd::{AsFd, BorrowedFd};
    use std::os::unix::fs::MetadataExt;

    let identity = |stream: BorrowedFd| {
        let metadata = std::fs::File::from(stream.try_clone_to_owned().ok()?).metadata().ok()?;
        Some((metadata.dev(), metadata.ino()))
    };
    identity(stdout().as_fd()).is_some_and(|out| Some(out) == identity(stderr().as_fd()))
}

#[cfg(not(unix))]
fn streams_are_joined() -> bool {
    use std::io::IsTerminal;

    stdout().is_terminal() && stderr().is_terminal()
}

#[cfg(unix)]
fn watch(parent: u32) {
    use std::os::unix::process::parent_id;
    use std::thread::{Builder, sleep};
    use std::time::Duration;

    let wait = move || {
        while parent_id() == parent {
            sleep(Duration::from_millis(100));
        }
        std::process::exit(1)
    };
    // Without the thread, the work still ends by itself.
    let _ = Builder::new().stack_size(1 << 16).spawn(wait);
}

#[cfg(not(unix))]
fn watch(_: u32) {}
