//! Many tabs with annotations.

use super::{Editor, Packet, World};
use crate::sample;
use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};
use synod::text::sync::{Kind, Message};

pub type Entries = BTreeSet<u64>;

#[derive(Default)]
pub struct Annotations {
    entries: Entries,
    /// Whether the tab refuses all entries of others.
    refuses: bool,
}

impl Editor {
    pub fn digest(&self) -> Option<i64> {
        let mut hasher = DefaultHasher::new();
        self.annotations.as_ref()?.entries.hash(&mut hasher);
        Some(hasher.finish() as i64)
    }

    pub fn tell_digest(&mut self) {
        let digest = self.digest();
        if let (Some(tab), Some(digest)) = (&mut self.tab, digest) {
            tab.set_digest(digest);
        }
    }

    pub fn pack(&self, message: Message) -> Packet {
        let Some(annotations) = &self.annotations else { return (message, None) };
        let is_whole = message.summary.is_some_and(|summary| summary.is_whole);
        (message, is_whole.then(|| annotations.entries.clone()))
    }
}

impl World {
    /// Tabs that know each other.
    fn annotated(seed: u64, tabs: usize) -> World {
        let mut world = World::new(seed, tabs as u64);
        for who in 0..tabs {
            world.editors[who].annotations = Some(Annotations::default());
            world.enter(who);
            let pause = world.rng.below(500);
            world.pass(pause as u64);
        }
        world.pass(100);
        world.forget_counts();
        world
    }

    fn forget_counts(&mut self) {
        self.sent.clear();
        self.wholes = 0;
        self.editors.iter_mut().for_each(|editor| editor.sent = 0);
    }

    fn annotations(&mut self, who: usize) -> &mut Annotations {
        self.editors[who].annotations.as_mut().expect("the editor has annotations")
    }

    fn annotate(&mut self, who: usize) {
        let entry = self.rng.below(1 << 30) as u64;
        self.annotations(who).entries.insert(entry);
        self.editors[who].tell_digest();
        self.announce(who, [entry].into());
    }

    /// Sends entries in a heartbeat, whose digest the others do not read.
    fn announce(&mut self, who: usize, entries: Entries) {
        let Editor { text, tab: Some(tab), .. } = &self.editors[who] else { return };
        let mut heartbeat = tab.heartbeat(text);
        heartbeat.summary = None;
        self.post(who, (heartbeat, Some(entries)));
    }

    pub fn unpack(&mut self, to: usize, (message, entries): Packet) {
        let editor = &mut self.editors[to];
        if let (Some(annotations), Some(_)) = (&mut editor.annotations, &editor.tab) {
            match entries {
                Some(_) if annotations.refuses => return,
                _ => annotations.entries.extend(entries.into_iter().flatten()),
            }
            editor.tell_digest();
        }
        self.deliver(to, &message);
    }

    /// All tabs send what the editor sends for three letters. Returns the most messages of one tab until all agree.
    fn type_at_once(&mut self) -> usize {
        let tabs = 0..self.editors.len();
        for _ in 0..3 {
            for who in tabs.clone() {
                self.annotate(who);
                self.edit(who);
                self.editors[who].tab.as_mut().unwrap().move_cursors(self.now);
            }
            self.pass(100);
        }
        self.pass(1400);
        tabs.for_each(|who| self.annotate(who));
        let end = self.now + 120_000;
        while !self.has_converged() {
            assert!(self.now < end, "the tabs do not agree");
            self.pass(100);
        }
        self.editors.iter().map(|editor| editor.sent).max().unwrap()
    }

    fn sends_only_heartbeats(&mut self) -> bool {
        self.forget_counts();
        self.pass(10_000);
        self.wholes == 0 && self.sent == vec![Kind::Here; 5 * self.editors.len()]
    }
}

#[test]
#[ignore = "slow"]
fn ten_tabs_that_type_at_once_send_few_messages() {
    for seed in 0..20 {
        let mut world = World::annotated(seed, 10);
        let most = world.type_at_once();
        assert!(most <= 12, "seed {seed}: {most} messages");
        assert!(world.sends_only_heartbeats(), "seed {seed}");
    }
}

#[test]
#[ignore = "slow"]
fn ten_tabs_agree_under_loss_and_become_quiet() {
    let mut counts = Vec::new();
    for seed in sample::of(0..48) {
        let mut world = World::annotated(seed, 10);
        world.is_hostile = true;
        counts.push(world.type_at_once());
        world.is_hostile = false;
        world.pass(15_000);
        assert!(world.sends_only_heartbeats(), "seed {seed}");
    }
    // The channel loses 40 % of the messages, so an unlucky run takes longer.
    counts.sort();
    assert!(counts[counts.len() * 9 / 10] <= 50, "{counts:?}");
}

#[test]
fn a_repair_costs_no_more_with_more_tabs() {
    for tabs in [2, 10, 20] {
        for seed in sample::of(0..48) {
            // One tab's messages are lost, or it misses those of another.
            let is_deaf = seed / 8 % 2 == 1;
            let mut world = World::annotated(seed, tabs);
            let writer = if seed / 16 == 0 { tabs - 1 } else { 0 };
            world.annotate(writer);
            if seed / 16 == 2 {
                world.edit(writer);
            }
            for packets in world.flying.values_mut() {
                packets.retain(|&(to, _)| is_deaf && to != tabs - 1 - writer);
            }
            world.forget_counts();
            world.pass(4000);
            assert!(world.has_converged(), "{tabs} tabs, seed {seed}");
            let repairs = world.sent.len() - 2 * tabs;
            assert!(repairs <= 12, "{tabs} tabs, seed {seed}: {:?}", world.sent);
        }
    }
}

#[test]
fn a_tab_that_comes_back_exchanges_annotations_within_a_second() {
    for seed in 0..20 {
        let mut world = World::annotated(seed, 10);
        world.leave(9);
        world.annotate(0);
        world.annotate(9);
        world.pass(100);
        world.enter(9);
        world.pass(100);
        assert_eq!(world.annotations(9).entries.len(), 2, "seed {seed}");
        world.pass(600);
        assert!(world.has_converged(), "seed {seed}");
        assert!(world.wholes <= 5, "seed {seed}: {} answers", world.wholes);
    }
}

#[test]
fn tabs_that_cannot_agree_stop_asking() {
    let mut world = World::annotated(3, 2);
    world.annotations(1).refuses = true;
    world.annotate(0);
    world.pass(300_000);
    assert!(!world.has_converged() && world.sends_only_heartbeats());
}
