//! Writes: the coordinator makes a new version in place of those that the client has read, and sends
//! it to the other replicas (Dynamo, sections 4.4 and 4.5).

use super::replica::{explain_change, missing_in};
use super::state::{Asked, CallKind, Kv, Out};
use super::vector::{Actor, Dot, VersionVector};
use super::{
    Basis, Clocks, Context, Count, Forward, Item, Key, Milestone, Mutant, Refusal, Reply, Resolver,
    Rule, SIBLINGS_MAX, Siblings, Value, Version, WriteId, position_of,
};
use crate::base::{NodeId, explain};
use crate::protocol::validate::NUMBER_MAX;
use serde_json::json;
use std::sync::Arc;

impl Kv {
    /// A write (section 4.5): the coordinator makes a new version, stores it, and sends it to the other
    /// replicas. A repeated request makes no second version if this node still has the first.
    pub(super) fn start_write(
        &mut self,
        request: &Forward,
        key: &Key,
        own: Option<Arc<Item>>,
        targets: Vec<Asked>,
        out: &mut Out,
    ) {
        let id = request.id;
        if let Some(call) = self.calls.iter().find(|call| call.id == id) {
            // The client repeats its request. The response may have been lost.
            if let (CallKind::Write { context, .. }, true) = (&call.kind, call.done) {
                explain::applied(Rule::RepeatResult);
                return out.reply(id, Reply::Stored(Arc::clone(context)));
            }
            return out.ignore("a request that is already being handled");
        }
        let read = request.context.clone().unwrap_or_else(|| Arc::new(Context::empty(key)));
        // Another coordinator may have made the write already.
        let known = own.as_ref().and_then(|item| item.heads().find(|write| write.request == id));
        let (item, write, context) = match (own, known) {
            (Some(item), Some(write)) => {
                explain::applied(Rule::ResendWrite);
                // The first response is lost, and with it the context that covers the write.
                let is_alone = self.covers_writes
                    && self.has_contexts()
                    && item.heads().all(|head| head.request == id);
                let context = if is_alone { Arc::new(item.context()) } else { read };
                (item, write, context)
            }
            (own, _) => match self.write(request, read, own, out) {
                Ok(written) => written,
                Err(why) => {
                    explain::applied(Rule::RefuseWrite);
                    return out.reply(id, Reply::Refused(why));
                }
            },
        };
        if !self.keeps(item.position()) {
            let own = targets.iter().find(|(node, _)| *node == self.id);
            self.stand_in(&item, own.and_then(|(_, hint)| *hint), out);
        }
        self.start_call(id, key, CallKind::Write { context, write }, targets, out);
    }

    /// Makes a new version and stores it. Returns what this node has of the key afterwards, the write,
    /// and what the client knows from now on.
    fn write(
        &mut self,
        request: &Forward,
        context: Arc<Context>,
        own: Option<Arc<Item>>,
        out: &mut Out,
    ) -> Result<(Arc<Item>, WriteId, Arc<Context>), Refusal> {
        if let Some(why) = self.refusal(request, &context, own.as_deref()) {
            return Err(why);
        }
        let widened = own.as_ref().and_then(|item| self.widen(request, &context, item));
        let read = widened.clone().or_else(|| request.context.clone());
        let context = widened.unwrap_or(context);
        let clocks = self.options.clocks;
        let none = || Siblings::none(clocks);
        let mut siblings = own.as_ref().map_or_else(none, |item| item.siblings().clone());
        // The store believes the contexts in a script, so other nodes may know of writes under this
        // node's name that it never made. They would ignore its next writes as known.
        if siblings.counted(self.actor()) > self.disk.writes {
            self.take_new_name();
        }
        // A replica numbers its writes over all keys, and uses no number twice. So no write is mistaken
        // for an older one, even if the replica has deleted all that it knew of the key.
        self.disk.writes += 1;
        let count = Count {
            replica: self.actor(),
            counter: self.disk.writes,
            limit: self.options.vector_limit as usize,
        };
        let write = WriteId { at: self.now, node: self.id, request: request.id };
        let value = request.op.value().cloned();
        let version = Arc::new(Version::new(write, value, context.read.as_slice().into()));
        // The version replaces those that its client has read. The others stay as its siblings.
        let clock = self.add(&mut siblings, &context.clock, count, &version);
        self.report_overtaken(&context.key, &siblings, out);
        self.resolve(&mut siblings);
        let context = match clock {
            Some(clock) => {
                Arc::new(Context { key: Arc::clone(&context.key), clock, read: vec![write] })
            }
            None => context,
        };
        let client = Actor::client(request.id.client);
        let dot = match clocks {
            Clocks::ClientVv => Dot { actor: client, counter: context.clock.get(client) },
            Clocks::Dvv | Clocks::ServerVv => Dot { actor: count.replica, counter: count.counter },
        };
        let item = Arc::new(Item::new(Arc::clone(&context.key), siblings));
        self.put(Arc::clone(&item));
        self.explain_write(&version, own.as_deref(), &item, &context);
        out.milestone(Milestone::Wrote { version, dot, context: read, item: Arc::clone(&item) });
        self.report_conflict(own.as_deref(), &item, out);
        Ok((item, write, context))
    }

    /// Whether the response to a write can carry a context that covers it.
    fn has_contexts(&self) -> bool {
        self.options.resolver != Resolver::Lww && self.options.clocks != Clocks::ServerVv
    }

    /// A read would tell a client nothing if all values that it has not read are its own. So its write
    /// counts as if the client had read this node's versions. Returns that context, if the write needs it:
    ///
    /// - An own value would stay. For example, two coordinators have accepted a repeated request.
    /// - This node has counted writes that a deletion has replaced. A vector could not cover the new
    ///   value without them, so the client's next write would not replace it. Before format version 3,
    ///   this applies only to a client that creates the key.
    fn widen(&self, request: &Forward, context: &Context, item: &Item) -> Option<Arc<Context>> {
        let Siblings::Dotted(set) = item.siblings() else { return None };
        if !self.has_contexts() || request.op.basis() != Some(&Basis::LastRead) {
            return None;
        }
        let values = set.versions().iter().filter(|(_, version)| !version.is_tombstone());
        let mut unread = values.filter(|(dot, _)| !context.clock.covers(*dot)).peekable();
        let has_gap = context.clock.get(self.actor()) < set.clock().get(self.actor());
        let closes_gap =
            request.op.value().is_some() && (self.covers_writes || context.clock.is_empty());
        let is_needed = unread.peek().is_some() || (has_gap && closes_gap);
        (is_needed && unread.all(|(_, old)| supersedes(request, context, old))).then(|| {
            let new = item.heads().filter(|head| !context.read.contains(head));
            let read = context.read.iter().copied().chain(new).collect();
            let clock = context.clock.joined(set.clock());
            Arc::new(Context { key: Arc::clone(&context.key), clock, read })
        })
    }

    /// Notes which versions a write replaces: those that its client has read. If the last writer
    /// wins, a version with a later timestamp stays. It also notes which versions this node has removed,
    /// and whether the context in the response covers the write.
    #[track_caller]
    fn explain_write(&self, version: &Version, own: Option<&Item>, item: &Item, context: &Context) {
        explain_change(own, item);
        if version.is_tombstone() {
            explain::applied(Rule::WriteTombstone);
        }
        explain::note("wrote", || {
            let by_time = self.options.resolver == Resolver::Lww;
            let read = version.read().iter();
            let replaced: Vec<_> = read.filter(|old| !by_time || **old < version.id()).collect();
            let (removed, is_covered) =
                (missing_in(Some(item), own), context.read == [version.id()]);
            json!({ "replaces": replaced, "removed": removed, "is_covered": is_covered })
        });
    }

    /// The reason why this node cannot accept a write, if there is one.
    fn refusal(&self, request: &Forward, context: &Context, own: Option<&Item>) -> Option<Refusal> {
        let clock = &context.clock;
        let client = Actor::client(request.id.client);
        let has_no_next =
            self.options.clocks == Clocks::ClientVv && clock.get(client) >= NUMBER_MAX;
        if clock.get(self.actor()) > self.disk.writes || has_no_next {
            return Some(Refusal::UnknownContext);
        }
        // A deletion replaces only what its client has read. If the last writer wins, it replaces all
        // older versions. A node that stands in for a replica does not know which versions that has.
        let by_time = self.options.resolver == Resolver::Lww;
        let may_replace =
            own.is_some() || !clock.is_empty() || by_time && !self.keeps(position_of(&context.key));
        if request.op.value().is_none() && !may_replace {
            return Some(Refusal::UnknownKey(Arc::clone(&context.key)));
        }
        let siblings = own?.siblings();
        let is_full = siblings.len() >= SIBLINGS_MAX && !clock.descends(&siblings.clock());
        is_full.then_some(Refusal::TooManyVersions)
    }

    /// Adds a new version to the others. Returns what its client knows from now on, if a vector can
    /// say it.
    fn add(
        &self,
        siblings: &mut Siblings,
        read: &VersionVector,
        count: Count,
        version: &Arc<Version>,
    ) -> Option<VersionVector> {
        let by_time = self.options.resolver == Resolver::Lww;
        // Section 4.4: the new version replaces what its client has read, and is concurrent with the
        // rest.
        let mut replaced = if by_time { VersionVector::new() } else { read.clone() };
        match self.options.mutant {
            Some(Mutant::KeepDominated) => replaced = VersionVector::new(),
            Some(Mutant::DropConcurrent) if !by_time => replaced = siblings.clock(),
            _ => {}
        }
        explain::left_out(|| !by_time && replaced != *read);
        siblings.update(&replaced, count, Arc::clone(version)).filter(|_| !by_time)
    }

    /// A replica confirms a write. The coordinator answers the client once W nodes have stored it.
    pub(super) fn on_stored(&mut self, from: NodeId, number: u64, out: &mut Out) {
        explain::reached();
        if let Some(mut call) = self.take_call(from, number) {
            call.responded.push(from);
            self.continue_call(call, out);
        }
    }
}

/// Whether a write may replace a value that its context does not cover: an earlier one of the same client.
///
/// A client makes a set from its last read, which may have missed its own write. So a set stays if the new value
/// lacks some of its items, unless the client knows another copy of it.
fn supersedes(request: &Forward, context: &Context, old: &Version) -> bool {
    let earlier = old.id().request;
    let is_own = earlier.client == request.id.client && earlier.serial < request.id.serial;
    let drops_items = || match (old.value(), request.op.value()) {
        (Some(Value::Set(items)), Some(new)) => {
            !items.iter().all(|item| new.members().any(|kept| kept == item))
        }
        _ => false,
    };
    is_own && (context.read.iter().any(|write| write.request == earlier) || !drops_items())
}
