//! The client (section 4.1; reads as in section 5.1).

use super::{Answer, Mutant, Options, Party, Replicas, Reply, Rule};
use crate::base::{Judgement, NodeId, RequestId, Schema, Target, explain};
use crate::protocol::machine::{KvMachine, KvOp, KvOutput, StateMachine};
use serde::Serialize;
use serde_json::json;

/// What a client remembers.
#[derive(Clone, Debug, Default)]
pub struct Memory {
    /// The cluster's view, as far as the client knows.
    view: u64,
    /// The request that the results belong to.
    id: RequestId,
    results: Vec<Received>,
}

impl Memory {
    /// The cluster's view, as far as the client knows.
    pub(super) fn view(&self) -> u64 {
        self.view
    }

    /// Counts a replica's reply, and returns its result with all who have sent the same. Only the last reply
    /// of each replica counts, since it may have caught up.
    fn count(&mut self, sender: NodeId, answer: &Answer) -> &Received {
        let &Answer { id, result, read_only, view } = answer;
        if self.id != id {
            *self = Memory { view: self.view, id, ..Memory::default() };
        }
        self.results.iter_mut().for_each(|known| known.by.remove(sender));
        let same = |known: &Received| (known.result, known.read_only) == (result, read_only);
        let place = self.results.iter().position(same).unwrap_or_else(|| {
            self.results.push(Received { result, read_only, by: Replicas::default(), view });
            self.results.len() - 1
        });
        let received = &mut self.results[place];
        received.by.add(sender);
        received.view = received.view.min(view);
        received
    }

    /// For the page: each result that the client has received for a request, and who sent it.
    pub(super) fn replies_to(&self, id: RequestId) -> Vec<Replies> {
        let results = self.results.iter().filter(|known| self.id == id && !known.by.is_empty());
        let describe =
            |known: &Received| Replies { result: known.result, from: known.by.iter().collect() };
        results.map(describe).collect()
    }
}

/// A result and its senders, as the page shows them.
#[derive(Serialize, Schema)]
#[schemars(inline)]
pub(super) struct Replies {
    result: KvOutput,
    from: Vec<NodeId>,
}

/// A result that some replicas have sent.
#[derive(Clone, Debug)]
struct Received {
    result: KvOutput,
    read_only: bool,
    by: Replicas,
    /// The lowest view that they named.
    view: u64,
}

/// Where a client sends a request first: "the client sends a request to the primary" (section 4).
/// With fast reads, it sends a read to all.
pub(super) fn asks(options: &Options, memory: &Memory, op: &KvOp, nodes: usize) -> Target {
    explain::reached();
    if options.read_only && KvMachine::is_read(op) {
        return Target::All;
    }
    let replicas = options.replicas(nodes) as u64;
    Target::Node(NodeId((memory.view % replicas) as u16))
}

/// Section 4.1: "the client waits for f + 1 replies with valid signatures from different replicas,
/// and with the same t and r, before accepting the result r". With fast reads, it waits for a
/// quorum, for reads and for writes. Then one of the replicas that answer a read is correct and has
/// executed the write.
pub(super) fn judge(
    options: &Options,
    memory: &mut Memory,
    id: RequestId,
    replies: &[(NodeId, Reply)],
    nodes: usize,
) -> Judgement {
    let Some((_, Reply(last))) = replies.last() else { return Judgement::Wait };
    let replicas = options.replicas(nodes);
    let answer = last.body();
    let is_authentic = last.holds(&options.keys(nodes), Party::Client(id.client))
        || options.acts(Mutant::NoAuthentication);
    if last.sender().index() >= replicas || answer.id != id || !is_authentic {
        explain::reached();
        return Judgement::Wait;
    }
    let received = memory.count(last.sender(), answer);
    if received.by.len() < options.reply_quorum(replicas) {
        explain::applied(Rule::AwaitReplies);
        explain::note("reply", || json!({ "request": id, "from": last.sender() }));
        return Judgement::Wait;
    }
    explain::reached();
    explain::left_out(|| options.is(Mutant::FirstReply));
    explain::note("responders", || received.by.iter().collect::<Vec<_>>());
    // At least one of these replicas is correct and has reached this view.
    let view = received.view;
    memory.view = memory.view.max(view);
    memory.results.clear();
    Judgement::Done
}
