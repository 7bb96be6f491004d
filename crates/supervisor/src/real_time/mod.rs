//! Nodes as ordinary processes, on any system.
#![expect(clippy::disallowed_types, reason = "this mode reads the real clock")]

#[cfg_attr(windows, path = "job.rs")]
mod group;
mod node;
mod usage;

use crate::event::{Event, EventKind};
use crate::{limits::Limits, lines::Lines, mode::Mode, program::Launcher};
use node::{Chunk, Node};
use std::sync::mpsc::{self, Receiver, SyncSender};
use std::time::{Duration, Instant};
use std::{collections::VecDeque, io};
use usage::ProcessTable;

pub struct RealTime {
    nodes: Vec<Option<Node>>,
    launcher: Launcher,
    limits: Limits,
    table: ProcessTable,
    sender: SyncSender<Chunk>,
    chunks: Receiver<Chunk>,
    events: VecDeque<Event>,
    start_count: u64,
    began: Instant,
    next_check: Duration,
}

impl RealTime {
    pub fn new(launcher: Launcher, node_count: usize, limits: Limits) -> Self {
        let (sender, chunks) = mpsc::sync_channel(CHUNKS_MAX);
        Self {
            nodes: (0..node_count).map(|_| None).collect(),
            launcher,
            limits,
            table: ProcessTable::default(),
            sender,
            chunks,
            events: VecDeque::new(),
            start_count: 0,
            began: Instant::now(),
            next_check: CHECK_INTERVAL,
        }
    }

    fn on_chunk(&mut self, chunk: &Chunk) {
        let now = self.now();
        for slot in &mut self.nodes {
            let Some(node) = slot.as_mut().filter(|it| it.serial == chunk.serial) else { continue };
            node.on_chunk(chunk);
            if let Err(flood) = node.lines.push(chunk.stream, &chunk.bytes, now, &mut self.events) {
                node.lines.finish(EventKind::Flood(flood), now, &mut self.events);
                *slot = None;
            }
        }
    }

    fn check_nodes(&mut self) {
        self.update_families();
        let now = self.now();
        for slot in &mut self.nodes {
            let Some(node) = slot else { continue };
            if let Some(kind) = node.check(&mut self.table, &self.limits, now) {
                node.lines.finish(kind, now, &mut self.events);
                *slot = None;
            }
        }
        self.next_check = self.now() + CHECK_INTERVAL;
    }

    fn update_families(&mut self) {
        self.table.refresh();
        self.nodes.iter_mut().flatten().for_each(|node| node.update_family(&self.table));
    }
}

impl Mode for RealTime {
    fn start(&mut self, node: usize) -> io::Result<()> {
        self.start_count += 1;
        let (command, lines) = (self.launcher.command(node)?, Lines::new(node, self.limits));
        self.nodes[node] = Some(Node::start(command, self.start_count, lines, &self.sender)?);
        Ok(())
    }

    fn kill(&mut self, node: usize) {
        if self.nodes[node].is_some() {
            self.update_families();
            self.nodes[node] = None;
        }
    }

    fn set_paused(&mut self, node: usize, is_paused: bool) {
        if let Some(node) = &mut self.nodes[node] {
            node.set_paused(is_paused);
        }
    }

    fn send(&mut self, node: usize, line: &str) {
        if let Some(node) = &mut self.nodes[node] {
            node.send(format!("{line}\n"));
        }
    }

    fn expect_output(&mut self, node: usize) {
        if let Some(node) = &mut self.nodes[node] {
            node.expect_output();
        }
    }

    fn advance(&mut self, deadline: Duration) -> io::Result<Option<Event>> {
        while self.events.is_empty() {
            if self.now() >= self.next_check {
                self.check_nodes();
                continue;
            }
            let timeout = deadline.min(self.next_check).saturating_sub(self.now());
            if let Ok(chunk) = self.chunks.recv_timeout(timeout) {
                self.on_chunk(&chunk);
            }
            if self.now() >= deadline {
                break;
            }
        }
        Ok(self.events.pop_front().map(|event| Event { time: self.now(), ..event }))
    }

    fn now(&self) -> Duration {
        self.began.elapsed()
    }

    fn unfinished_output(&self, node: usize) -> Option<String> {
        Some(self.nodes[node].as_ref()?.lines.unfinished_output())
    }

    fn why_not_repeatable(&self) -> Option<&'static str> {
        Some("the nodes ran in real time")
    }
}

impl Drop for RealTime {
    fn drop(&mut self) {
        self.update_families();
    }
}

const CHECK_INTERVAL: Duration = Duration::from_millis(250);
/// When this many chunks wait, the nodes block on their pipes.
const CHUNKS_MAX: usize = 256;
