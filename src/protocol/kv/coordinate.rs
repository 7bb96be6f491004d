//! The coordinator of a request: it forwards the request, or asks the replicas and responds to the
//! client (Dynamo, section 4.5).

use super::message::{Forward, HOPS_MAX, Message};
use super::state::{Asked, Kv, Out};
use super::{Basis, Context, Op, Refusal, Reply, Rule, position_of};
use crate::base::{NodeId, RequestId, explain};
use std::sync::Arc;

impl Kv {
    pub(super) fn on_request(
        &mut self,
        id: RequestId,
        op: Op,
        stamp: Option<Arc<Context>>,
        out: &mut Out,
    ) {
        if op.key().is_none() {
            return self.on_membership(id, &op, out);
        }
        let context = match op.basis() {
            Some(Basis::LastRead) => stamp,
            Some(Basis::Context(context)) => Some(Arc::clone(context)),
            Some(Basis::Nothing) | None => None,
        };
        self.coordinate(&Forward { id, op, context, hops: 0 }, out);
    }

    /// A node coordinates a request if it is among the key's first N nodes on the ring (section 4.5). Any other
    /// node forwards it.
    pub(super) fn coordinate(&mut self, request: &Forward, out: &mut Out) {
        let Forward { id, op, context, hops } = request;
        let Some(key) = op.key() else { return out.ignore("a forwarded membership change") };
        if let Some(why) = Refusal::of(key, op.value(), context.as_deref()) {
            explain::applied(Rule::RefuseRequest);
            return out.reply(*id, Reply::Refused(why));
        }
        let position = position_of(key);
        let targets = self.targets(position);
        let Some((first, _)) = targets.first().copied() else {
            return out.reply(*id, Reply::AskAnother);
        };
        if !targets.iter().any(|(node, _)| *node == self.id) {
            // Section 4.5: a node that is not among the first N forwards the request to the first of
            // them that can be reached.
            if *hops >= HOPS_MAX {
                return out.ignore("a request that was forwarded too often");
            }
            let up = targets.iter().find(|(node, _)| !self.is_suspect(*node));
            let to = up.map_or(first, |(node, _)| *node);
            let forward = Forward { hops: hops + 1, ..request.clone() };
            explain::applied(Rule::ForwardRequest);
            return out.send(to, Message::Forward(Arc::new(forward)));
        }
        let own = self.disk.store.get(position, key).map(Arc::clone);
        match op {
            Op::Get(_) => self.start_read(*id, key, own, targets, out),
            _ => self.start_write(request, key, own, targets, out),
        }
    }

    /// The nodes to ask for a key. Strict quorums always ask the N replicas. Sloppy quorums ask the
    /// first N nodes that seem to be up (section 4.6).
    fn targets(&self, position: u64) -> Vec<Asked> {
        let is_down = |node: &NodeId| self.options.sloppy && self.is_suspect(*node);
        let replicas = self.replicas(position);
        if !replicas.iter().any(is_down) {
            return replicas.iter().map(|node| (*node, None)).collect();
        }
        let (down, up): (Vec<NodeId>, Vec<NodeId>) = replicas.iter().copied().partition(is_down);
        let mut next = self.ring.walk(position).skip(replicas.len()).filter(|node| !is_down(node));
        let stand_ins = down.into_iter().map(|owner| match next.next() {
            Some(node) => (node, Some(owner)),
            None => (owner, None),
        });
        up.into_iter().map(|node| (node, None)).chain(stand_ins).collect()
    }
}
