//! All unsafe code of this crate. It exists for two reasons:
//!
//! 1. A child must ask for tracing between `fork` and `exec`, and `pre_exec` is unsafe.
//! 2. `nix` cannot name real-time signals, which glibc and Java use, signal one thread of
//!    another process, or trap the cycle counter.
#![allow(unsafe_code)]

use nix::sys::personality::{self, Persona};
use nix::sys::{prctl, ptrace, signal::Signal};
use nix::unistd::{Pid, getpid, getppid, setpgid};
use nix::{Result, errno::Errno, libc};
use seccompiler::BpfProgramRef;
use std::{io, os::unix::process::CommandExt, process::Command};

/// The kernel's `siginfo_t`: the signal, an error, a code, padding, and fields that depend on the code.
pub type SignalInfo = [i32; 32];

/// Makes the command's process stop after `exec`, traced by the thread that spawns it.
pub fn trace_on_spawn(command: &mut Command, filter: BpfProgramRef<'static>) {
    let parent = getpid();
    let prepare = move || {
        prctl::set_pdeathsig(Signal::SIGKILL)?;
        if getppid() != parent {
            return Err(Errno::ESRCH.into());
        }
        setpgid(Pid::from_raw(0), Pid::from_raw(0))?;
        // Some containers forbid this. `Cluster::why_not_repeatable` then says so.
        let _ = personality::set(Persona::ADDR_NO_RANDOMIZE);
        trap_cycle_counter();
        ptrace::traceme()?;
        seccompiler::apply_filter(filter).map_err(|_| io::Error::last_os_error())
    };
    // SAFETY: the closure only makes system calls. It neither allocates nor takes a lock.
    unsafe { command.pre_exec(prepare) };
}

/// Makes `rdtsc` raise SIGSEGV in this thread and its descendants, if the kernel can do that.
fn trap_cycle_counter() {
    // SAFETY: this request takes no pointer.
    unsafe { libc::prctl(libc::PR_SET_TSC, libc::PR_TSC_SIGSEGV as libc::c_ulong) };
}

/// Returns the raw status of `waitpid`.
pub fn wait(thread: Pid, flags: i32) -> Result<i32> {
    let mut status = 0;
    loop {
        // SAFETY: `status` is valid for the write of one integer.
        let result = unsafe { libc::waitpid(thread.as_raw(), &mut status, libc::__WALL | flags) };
        match Errno::result(result) {
            Err(Errno::EINTR) => {}
            result => return result.map(|_| status),
        }
    }
}

/// Lets a stopped thread go on, and delivers `signal` unless it is 0.
pub fn resume(thread: Pid, signal: i32) -> Result<()> {
    // SAFETY: this request takes no pointer.
    let result =
        unsafe { libc::ptrace(libc::PTRACE_CONT, thread.as_raw(), 0_usize, signal as usize) };
    Errno::result(result).map(drop)
}

/// Sends SIGSTOP to a traced thread. Its id cannot be reused before the tracer has reaped it.
pub fn send_stop(thread: Pid) -> Result<()> {
    // SAFETY: this call takes no pointer.
    Errno::result(unsafe { libc::syscall(libc::SYS_tkill, thread.as_raw(), libc::SIGSTOP) })
        .map(drop)
}

/// Sends a signal to a process, or to one of its threads.
pub fn send_signal(process: Pid, thread: Option<Pid>, info: &SignalInfo) -> Result<()> {
    let (process, signal, info) = (process.as_raw(), info[0], info.as_ptr());
    // SAFETY: the kernel reads at most the 128 bytes of `info`.
    let result = unsafe {
        match thread.map(Pid::as_raw) {
            Some(id) => libc::syscall(libc::SYS_rt_tgsigqueueinfo, process, id, signal, info),
            None => libc::syscall(libc::SYS_rt_sigqueueinfo, process, signal, info),
        }
    };
    Errno::result(result).map(drop)
}

/// Changes the details of the signal at which a thread has stopped.
pub fn edit_signal(thread: Pid, edit: impl FnOnce(&mut SignalInfo)) -> Result<()> {
    let transfer = |request, info: &mut SignalInfo| {
        // SAFETY: both requests below read or write the 128 bytes of `info`.
        Errno::result(unsafe { libc::ptrace(request, thread.as_raw(), 0_usize, info.as_mut_ptr()) })
    };
    let mut info = [0; 32];
    transfer(libc::PTRACE_GETSIGINFO, &mut info)?;
    edit(&mut info);
    transfer(libc::PTRACE_SETSIGINFO, &mut info).map(drop)
}
