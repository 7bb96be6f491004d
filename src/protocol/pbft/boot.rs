//! How a replica starts, at first and after a crash.

use super::lag::Lag;
use super::outbox::Outbox;
use super::{Checkpoint, Disk, Options, Pbft, Replicas, Request, RoleName, Rule};
use crate::base::{Context, Micros, NodeId, explain};
use serde_json::json;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

impl Pbft {
    pub(super) fn start(
        options: &Arc<Options>,
        disk: Disk,
        ctx: &mut Context,
        out: &mut Outbox,
    ) -> Pbft {
        let nodes = ctx.members.len().max(1);
        let replicas = options.replicas(nodes);
        let me = options.identity(ctx.id, replicas);
        let others = NodeId::first(nodes).filter(|id| options.identity(*id, replicas) != me);
        let mut pbft = Pbft {
            id: ctx.id,
            me,
            replicas,
            others: others.collect(),
            keys: options.keys(nodes),
            options: Arc::clone(options),
            waiting: VecDeque::new(),
            awaited: None,
            view_changes_in_a_row: 0,
            announced: BTreeMap::new(),
            changes: vec![None; replicas],
            acks: BTreeMap::new(),
            unproven: None,
            awaits_view: false,
            early: Vec::new(),
            fetching: None,
            status_timer_is_set: false,
            progress_at_status: (0, false, 0),
            lag: Lag::new(replicas, ctx.version),
            reads: BTreeMap::new(),
            liar: None,
            now: ctx.now,
            disk,
        };
        if let Some(change) = &pbft.disk.view_change {
            pbft.changes[me.index()] = Some(Arc::clone(change));
        }
        let role = RoleName::NAMES[pbft.role() as usize];
        explain::note("started", || json!({ "role": role, "view": pbft.disk.view }));
        pbft.resume(out);
        pbft
    }

    /// Continues after a crash. The disk may be behind the others, and messages may have been lost.
    fn resume(&mut self, out: &mut Outbox) {
        let slots = self.disk.slots.iter();
        let requests: Vec<Arc<Request>> =
            slots.filter_map(|slot| slot.request().cloned()).collect();
        requests.iter().for_each(|request| self.expect_execution(request, out));
        for (&seq, &(digest, _)) in self.disk.checkpoints.range(self.low() + 1..) {
            let own = Arc::new(self.seal(Checkpoint { seq, digest }));
            self.announced.entry(seq).or_default().push(own);
        }
        let Disk { stable, start, .. } = self.disk;
        let needed = if start.seq > stable.seq { start } else { stable };
        if self.disk.executed < needed.seq {
            self.fetch(needed, Replicas::default(), out);
        }
        if self.disk.executed > 0 || self.disk.view > 0 || !self.disk.slots.is_empty() {
            self.start_status_timer(out);
        }
        // Even an empty disk may be behind, unless the run has just begun.
        if self.lag.keeps_in_step && self.now > Micros::ZERO {
            explain::applied(Rule::AskAfterRestart);
            self.announce_status(out);
        }
    }
}
