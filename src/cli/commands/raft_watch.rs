//! Shows a tester's failures while its output still arrives. The pipe into `synod check` hides them from the user, and
//! nodes that outlive their test can keep it open for good.

use super::console::eprint_line;
use std::io::{self, Read};
use std::sync::mpsc::{self, Sender};
use std::sync::{Arc, Weak};
use std::thread::{Builder, sleep};
use std::time::{Duration, Instant};
use synod::check::raft::Watch;

/// If the input ends within this time after a failure, the report comes soon enough.
const PATIENCE: Duration = Duration::from_secs(1);
/// A tester's line is short, so the rest of a longer one is not kept.
const LINE_BYTES_MAX: usize = 8 << 10;
const WAITING: &str = "Synod waits for the end of its input. If the tests are over, stop the processes that they have left.";

/// Passes its input on unchanged.
pub struct Watched {
    input: Box<dyn Read>,
    watch: Watch,
    line: Vec<u8>,
    /// It leads to the thread that prints, and is dropped at the end of the input.
    news: Option<Arc<Sender<(Instant, String)>>>,
}

impl Watched {
    pub fn new(input: Box<dyn Read>) -> Watched {
        let (sender, receiver) = mpsc::channel::<(Instant, String)>();
        let sender = Arc::new(sender);
        let open: Weak<_> = Arc::downgrade(&sender);
        // Without the thread, the report still has all failures.
        let _ = Builder::new().spawn(move || {
            for (count, (arrival, text)) in receiver.iter().enumerate() {
                sleep(PATIENCE.saturating_sub(arrival.elapsed()));
                if open.strong_count() > 0 {
                    eprint_line(&text);
                    (count == 0).then(|| eprint_line(WAITING));
                }
            }
        });
        Watched { input, watch: Watch::default(), line: Vec::new(), news: Some(sender) }
    }
}

impl Read for Watched {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.input.read(buffer)?;
        self.news.take_if(|_| count == 0 && !buffer.is_empty());
        for piece in buffer[..count].split_inclusive(|byte| *byte == b'\n') {
            self.line.extend(&piece[..piece.len().min(LINE_BYTES_MAX - self.line.len())]);
            if let Some(news) = self.news.as_ref().filter(|_| piece.ends_with(b"\n")) {
                for (line, text) in self.watch.read(String::from_utf8_lossy(&self.line).trim_end())
                {
                    let _ =
                        news.send((Instant::now(), format!("The tester, at line {line}: {text}")));
                }
                self.line.clear();
            }
        }
        Ok(count)
    }
}
