//! Cleans up even if this process is killed.

use std::io::{self, Write};
use std::process::{Child, Command, Stdio};
use std::{ffi::OsStr, os::unix::process::CommandExt};

/// A shell that runs a command when its input closes. That happens when the guard is dropped, and
/// when this process ends in any way. The shell leads a new process group, so Ctrl+C misses it.
pub struct Guard(Child);

impl Guard {
    /// The command can use `argument` as `$1`, and the latest note as `$note`.
    pub fn new(command: &str, argument: &OsStr) -> io::Result<Self> {
        let script =
            format!("trap '' HUP INT TERM; while read -r line; do note=$line; done; {command}");
        let mut shell = Command::new("/bin/sh");
        shell
            .args(["-c", &script, "synod-guard"])
            .arg(argument)
            .env_remove("note")
            .process_group(0);
        shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null()).spawn().map(Self)
    }

    pub fn note(&mut self, note: &str) {
        if let Some(input) = &mut self.0.stdin {
            // This fails only if somebody has killed the shell.
            let _ = input.write_all(format!("{note}\n").as_bytes());
        }
    }

    pub fn id(&self) -> u32 {
        self.0.id()
    }
}

impl Drop for Guard {
    fn drop(&mut self) {
        // `wait` closes the input first.
        let _ = self.0.wait();
    }
}
