//! Random invalid messages, which nodes have to refuse.

use super::message::{
    Bits, Branch, Branches, Entries, Forward, Grave, HOPS_MAX, LIST_MAX, Leaf, Leaves, Message,
    Parcel, Store,
};
use super::vector::{Actor, Dot, VersionVector};
use super::{
    Beat, DvvSet, FAN, Item, KEY_MAX, Key, Member, Op, Part, Siblings, Table, Version, WriteId,
    position_of,
};
use crate::base::{Draws, Micros, NodeId, RequestId};
use crate::protocol::validate::NUMBER_MAX;
use std::sync::Arc;

/// The smallest invalid counter.
const INVALID: u64 = NUMBER_MAX + 1;

/// A message that breaks one rule of `Message::validate`, and is valid otherwise.
pub(super) fn garbage(rng: &mut Draws) -> Message {
    let digest = Bits(rng.bits());
    match rng.between(0, 17) {
        0 => {
            let (id, op) = (RequestId::default(), Op::Get("x".into()));
            Message::Forward(Arc::new(Forward { id, op, context: None, hops: HOPS_MAX + 1 }))
        }
        1 => Message::Gossip(Arc::new(table(rng))),
        2 => Message::GossipReply(Arc::new(table(rng))),
        3 => {
            let part = Part { from: rng.bits() | 1, depth: rng.between(0, 15) as u8 };
            let list = vec![Branch { part, sums: [digest; FAN] }];
            Message::Branches(Arc::new(Branches { ring: digest, list }))
        }
        4 => {
            let held = vec![(Bits(9), digest), (Bits(3), digest)];
            let list = vec![Leaf { part: Part::WHOLE, held }];
            Message::Leaves(Arc::new(Leaves { ring: digest, list }))
        }
        5 => {
            Message::TooOld { call: rng.between(0, 9), beat: beat(rng.between(INVALID, u64::MAX)) }
        }
        6..10 => with_invalid_key(rng, digest),
        _ => with_invalid_data(rng),
    }
}

fn beat(count: u64) -> Beat {
    Beat { born: Micros::ZERO, count }
}

fn with_invalid_key(rng: &mut Draws, digest: Bits) -> Message {
    let key: Key = if rng.between(0, 1) == 0 { "".into() } else { "k".repeat(KEY_MAX + 1).into() };
    let call = rng.between(0, 9);
    let grave = Grave { ring: digest, round: call, key: Arc::clone(&key), digest };
    match rng.between(0, 4) {
        0 => Message::Fetch { call, key },
        1 => Message::HandedOff { key, digest },
        2 => Message::AskReap(grave),
        3 => Message::ReapAnswer { grave, yes: true },
        _ => Message::Reap(grave),
    }
}

fn with_invalid_data(rng: &mut Draws) -> Message {
    let call = rng.between(0, 9);
    let heard = beat(rng.between(0, 9));
    let item = item(rng);
    match rng.between(0, 6) {
        0 => Message::Store(Store { call, heard, hint: None, item }),
        1 => {
            let heard = beat(rng.between(INVALID, u64::MAX));
            Message::Store(Store { call, heard, hint: Some(NodeId(1)), item })
        }
        2 => Message::Fetched { call, item: Some(item) },
        3 => Message::Repair(Parcel { heard, item }),
        4 => Message::Handoff(Parcel { heard, item }),
        5 => Message::Entries(Arc::new(Entries { heard, items: vec![item], want: Vec::new() })),
        _ => {
            let want = vec![Bits(call); LIST_MAX + 1];
            Message::Entries(Arc::new(Entries { heard, items: Vec::new(), want }))
        }
    }
}

fn table(rng: &mut Draws) -> Table {
    let member = |node, turn, count| {
        let (node, beat) = (NodeId(node), beat(count));
        Member { node, turn, emptied: false, removed: false, beat }
    };
    let members = match rng.between(0, 2) {
        0 => vec![member(1, 1, 4), member(1, 1, 5)],
        1 => vec![member(0, u32::MAX, 4)],
        _ => vec![member(0, 1, INVALID)],
    };
    Table { members }
}

/// Versions with invalid vectors, or a key with the wrong position.
fn item(rng: &mut Draws) -> Arc<Item> {
    let actor = Actor::replica(NodeId(rng.between(0, 3) as u16), Micros::ZERO);
    let clock = |entries| VersionVector { entries };
    let version = |counter| {
        let id = WriteId { at: Micros(7), ..WriteId::default() };
        let version = Version::new(id, None, Box::default());
        (Dot { actor, counter }, Arc::new(version))
    };
    let dotted = |clock, versions| Siblings::Dotted(DvvSet { clock, versions });
    let mut position = position_of("x");
    let siblings = match rng.between(0, 4) {
        0 => dotted(clock(vec![(actor, 0)]), Vec::new()),
        1 => dotted(clock(vec![(actor, 2), (actor, 1)]), Vec::new()),
        2 => dotted(clock(vec![(actor, INVALID)]), Vec::new()),
        3 => dotted(clock(vec![(actor, 1)]), vec![version(2)]),
        _ => {
            position ^= 1;
            dotted(clock(vec![(actor, 1)]), vec![version(1)])
        }
    };
    Arc::new(Item::from_raw(position, "x".into(), siblings))
}
