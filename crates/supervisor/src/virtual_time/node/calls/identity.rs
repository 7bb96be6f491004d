//! Process ids and cores, which would differ between runs and machines.
//!
//! A thread that asks for its own id gets a virtual one. `fork` and `wait` give real ids. The two
//! ranges do not overlap, so the calls here accept both.

use super::{Action, replace, replace_with_path};
use crate::virtual_time::{node::Node, tracee::Call};
use nix::{Result, errno::Errno, libc};

pub(super) fn read_id(node: &mut Node, call: &Call) -> Result<Action> {
    let id = match call.number() {
        libc::SYS_gettid => node.threads.current_id(),
        libc::SYS_getpid => node.threads.current().process.id,
        _ => node.threads.current().process.parent,
    };
    Ok(Action::Return(id.into()))
}

pub(super) fn send_signal(node: &mut Node, call: &Call) -> Result<Action> {
    node.has_new_signals = true;
    let [target, second, third, ..] = call.arguments().map(|argument| argument as i32);
    let signal = match call.number() {
        libc::SYS_pidfd_send_signal => return translate_ids(node, call),
        libc::SYS_tgkill | libc::SYS_rt_tgsigqueueinfo => third,
        _ => second,
    };
    // The supervisor sends SIGSTOP for its own purposes, so it emulates that of the program.
    if signal == libc::SIGSTOP && node.set_stopped(target, true) {
        return Ok(Action::Return(0));
    }
    if signal == libc::SIGCONT {
        node.set_stopped(target, false);
    }
    translate_ids(node, call)
}

/// Ids are among the first two arguments. Other values there are far smaller than a virtual id.
pub(super) fn translate_ids(node: &mut Node, call: &Call) -> Result<Action> {
    let mut arguments = call.arguments();
    for argument in &mut arguments[..2] {
        // A negative id names a process group.
        let id = *argument as i32;
        if let Some(real) = node.threads.real(id.unsigned_abs()) {
            *argument = (real.0.as_raw() * id.signum()) as u64;
        }
    }
    replace(call, call.number(), arguments)
}

pub(super) fn translate_path(node: &mut Node, call: &Call) -> Result<Action> {
    let place = usize::from(matches!(call.number(), libc::SYS_openat | libc::SYS_readlinkat));
    let bytes = call.tracee.read(call.arguments()[place], PATH_BYTES)?;
    let path = std::ffi::CStr::from_bytes_until_nul(&bytes).unwrap_or_default().to_string_lossy();
    // Java keeps statistics in a file that is named after the process id, and runs with one seed
    // would share it. Java does without the file.
    if path.starts_with("/tmp/hsperfdata_") {
        return Err(Errno::EACCES);
    }
    if !path.starts_with("/proc/") {
        return Ok(Action::PassFreely);
    }
    let translate = |part: &str| match part.parse().ok().and_then(|id| node.threads.real(id)) {
        Some(real) => real.0.to_string(),
        None => part.to_owned(),
    };
    let real_path = path.split('/').map(translate).collect::<Vec<_>>().join("/");
    if real_path == path {
        return Ok(Action::PassFreely);
    }
    replace_with_path(call, call.number(), call.arguments(), place, &real_path)
}

pub(super) fn read_cores(_: &mut Node, call: &Call) -> Result<Action> {
    let [first, second, third, ..] = call.arguments();
    if call.number() == libc::SYS_getcpu {
        call.tracee.write(first, &[0; 4])?;
        call.tracee.write(second, &[0; 4])?;
        return Ok(Action::Return(0));
    }
    if second < 8 {
        return Err(Errno::EINVAL);
    }
    call.tracee.write_words(third, [(1 << CORE_COUNT) - 1])?;
    Ok(Action::Return(8))
}

/// With one core, a thread pool would have one worker, and a task that blocks would stop all others.
const CORE_COUNT: u32 = 4;
/// Longer paths are left as they are.
const PATH_BYTES: usize = 96;
