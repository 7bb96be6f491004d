//! The signals that `synod locks run` passes on to its command.

use std::io;
use sysinfo::Signal;

/// The exit code that a shell reports after Ctrl+C.
pub const INTERRUPTED: u8 = 130;

#[cfg(unix)]
pub use unix::Signals;

#[cfg(unix)]
mod unix {
    use super::{Signal, io};
    use std::process::Stdio;
    use std::task::Poll;
    use std::time::Duration;
    use tokio::process::{Child, Command};
    use tokio::signal::unix::{self, SignalKind};
    use tokio::time::timeout;

    const PASSED: [(&str, Signal, SignalKind); 6] = [
        ("INT", Signal::Interrupt, SignalKind::interrupt()),
        ("TERM", Signal::Term, SignalKind::terminate()),
        ("HUP", Signal::Hangup, SignalKind::hangup()),
        ("QUIT", Signal::Quit, SignalKind::quit()),
        ("USR1", Signal::User1, SignalKind::user_defined1()),
        ("USR2", Signal::User2, SignalKind::user_defined2()),
    ];
    /// Prints the signals that this process ignores, as under `nohup` or in a script's background. A shell cannot trap those.
    const IGNORED: &str =
        "for s in INT HUP QUIT USR1 USR2; do trap s= $s; kill -s $s $$; echo $s; done";
    /// Fails with any of the signals, and succeeds at the end of its input.
    const WITNESS: &str = "trap 'exit 1' QUIT; read line; exit 0";
    /// A sender may signal this process first, and the group within this time.
    const GROUP_DELAY_MAX: Duration = Duration::from_millis(100);
    /// A witness that needs longer to end is stopped.
    const WITNESS_MAX: Duration = Duration::from_secs(3);

    pub struct Signals {
        streams: Vec<(Signal, u8, unix::Signal)>,
        /// Another process of this process group.
        witness: Option<Child>,
    }

    fn shell(script: &str) -> Command {
        let mut shell = Command::new("/bin/sh");
        shell
            .args(["-c", script])
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        shell
    }

    impl Signals {
        pub async fn listen() -> io::Result<Signals> {
            let ignored = shell(IGNORED).output().await.map(|it| it.stdout).unwrap_or_default();
            let mut streams = Vec::new();
            for (name, signal, kind) in PASSED {
                if !String::from_utf8_lossy(&ignored).contains(name) {
                    streams.push((signal, 128 + kind.as_raw_value() as u8, unix::signal(kind)?));
                }
            }
            Ok(Signals { streams, witness: shell(WITNESS).spawn().ok() })
        }

        /// Returns the next signal, and the exit code that a shell reports for it.
        pub async fn next(&mut self) -> (Signal, u8) {
            std::future::poll_fn(|context| {
                let ready = self.streams.iter_mut().find_map(|(signal, code, stream)| {
                    stream.poll_recv(context).is_ready().then_some((*signal, *code))
                });
                ready.map_or(Poll::Pending, Poll::Ready)
            })
            .await
        }

        pub fn witness(&self) -> Option<u32> {
            self.witness.as_ref()?.id()
        }

        /// Whether the last signal went to the whole process group. A second copy would end the command's cleanup.
        pub async fn has_reached_group(&mut self) -> bool {
            let Some(mut witness) = self.witness.take() else { return false };
            // Waiting would close the input.
            let input = witness.stdin.take();
            let _ = timeout(GROUP_DELAY_MAX, witness.wait()).await;
            self.witness = shell(WITNESS).spawn().ok();
            // On a busy machine the witness may not have run yet. It then gets its signal before the end of its input.
            drop(input);
            matches!(timeout(WITNESS_MAX, witness.wait()).await, Ok(Ok(end)) if !end.success())
        }
    }
}

#[cfg(windows)]
pub struct Signals(tokio::signal::windows::CtrlC);

#[cfg(windows)]
impl Signals {
    pub async fn listen() -> io::Result<Signals> {
        tokio::signal::windows::ctrl_c().map(Signals)
    }

    pub async fn next(&mut self) -> (Signal, u8) {
        self.0.recv().await;
        (Signal::Interrupt, INTERRUPTED)
    }

    pub fn witness(&self) -> Option<u32> {
        None
    }

    pub async fn has_reached_group(&mut self) -> bool {
        true
    }
}
