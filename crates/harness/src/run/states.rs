//! `--raft`: gives each line of the nodes' standard error to the check of Raft, also those that the recording drops.

use synod_check::raft::{Reader, Refusal, Run};

/// The nodes' states, and for each its row in the recording's log.
pub type Printed = Result<(Run, Vec<Option<usize>>), Refusal>;

pub struct States {
    /// The reader skips a line that it cannot read. It refuses only one that casts doubt on the earlier lines too.
    reader: Result<Reader, Refusal>,
    /// How many lines the nodes have written.
    lines: usize,
    /// For each state, how many lines were written before it.
    rows: Vec<usize>,
    /// When each node was last killed.
    killed: Vec<Option<u64>>,
}

impl States {
    pub fn new(nodes: &[String]) -> States {
        let reader = Ok(Reader::for_test(nodes));
        States { reader, lines: 0, rows: Vec::new(), killed: vec![None; nodes.len()] }
    }

    pub fn on_kill(&mut self, now: u64, node: usize) {
        self.killed[node] = Some(now);
    }

    /// The last lines of a process can arrive after its kill. So only a start ends its life.
    pub fn on_start(&mut self, node: usize) {
        self.reader.iter_mut().for_each(|reader| reader.stop(node));
    }

    pub fn on_line(&mut self, now: u64, node: usize, line: &str) {
        if let Ok(reader) = &mut self.reader {
            match reader.read_line(node, line) {
                Ok(()) => self.rows.resize(reader.states(), self.lines),
                Err(refusal) => self.reader = Err(refusal),
            }
        }
        // If the node started again at once, this line may still be from the old process.
        if self.killed[node] == Some(now) {
            self.on_start(node);
        }
        self.lines += 1;
    }

    /// The recording has the last `kept` lines.
    pub fn finish(self, kept: usize) -> Printed {
        let rows = self.rows.iter().map(|row| row.checked_sub(self.lines - kept));
        Ok((self.reader?.finish()?, rows.collect()))
    }
}
