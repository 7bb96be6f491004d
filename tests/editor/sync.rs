//! The tabs' protocol in virtual time, on a channel that loses, duplicates and reorders.

mod annotations;

use crate::pair::Rng;
use crate::sample;
use annotations::{Annotations, Entries};
use std::collections::{BTreeMap, BTreeSet};
use synod::text::sync::{Kind, Message, Tab};
use synod::text::{Replica, ReplicaId, Version};

struct Editor {
    text: Replica,
    /// `None` while the editor is offline.
    tab: Option<Tab>,
    /// Only a ping wakes its timers.
    is_hidden: bool,
    /// All its messages are lost.
    is_mute: bool,
    /// `None` for a caller that has none.
    annotations: Option<Annotations>,
    /// How many messages it has sent.
    sent: usize,
}

/// A message, and the annotations that its sender has added.
type Packet = (Message, Option<Entries>);

struct World {
    now: u64,
    rng: Rng,
    editors: Vec<Editor>,
    is_hostile: bool,
    /// The messages on their way, with their receivers, by the time of arrival.
    flying: BTreeMap<u64, Vec<(usize, Packet)>>,
    sent: Vec<Kind>,
    /// How many messages had all annotations of their sender.
    wholes: usize,
}

impl World {
    /// Editors that are offline.
    fn new(seed: u64, editors: u64) -> World {
        let editor = |number| {
            let text = Replica::new(ReplicaId(100 * seed + number));
            Editor { text, tab: None, is_hidden: false, is_mute: false, annotations: None, sent: 0 }
        };
        let editors = (0..editors).map(editor).collect();
        let (flying, sent) = Default::default();
        World { now: 0, rng: Rng::new(seed), editors, is_hostile: false, flying, sent, wholes: 0 }
    }

    /// Editors that know each other.
    fn joined(seed: u64, editors: u64) -> World {
        let mut world = World::new(seed, editors);
        (0..world.editors.len()).for_each(|who| world.enter(who));
        world.pass(100);
        world.sent.clear();
        world
    }

    fn tab(&self, who: usize) -> &Tab {
        self.editors[who].tab.as_ref().expect("the editor is online")
    }

    fn enter(&mut self, who: usize) {
        let editor = &mut self.editors[who];
        editor.tab = Some(Tab::new(editor.text.name(), self.now));
        editor.tell_digest();
        let hello = self.tab(who).hello(&self.editors[who].text);
        self.broadcast(who, [hello]);
    }

    fn leave(&mut self, who: usize) {
        let bye = self.editors[who].tab.take().map(Tab::leave);
        self.broadcast(who, bye);
    }

    fn edit(&mut self, who: usize) {
        let Editor { text, tab, .. } = &mut self.editors[who];
        let at = self.rng.below(text.len() + 1);
        let deleted = self.rng.below((text.len() - at).min(2) + 1);
        text.replace(at, deleted, &self.rng.scalars()).unwrap();
        let changes = text.take_changes();
        let message = tab.as_ref().and_then(|tab| tab.share(changes));
        self.broadcast(who, message);
    }

    fn broadcast(&mut self, from: usize, messages: impl IntoIterator<Item = Message>) {
        for message in messages {
            self.post(from, self.editors[from].pack(message));
        }
    }

    fn post(&mut self, from: usize, packet: Packet) {
        let message = &packet.0;
        assert!(message.is_complete(), "{message:?}");
        self.sent.push(message.kind);
        self.wholes += usize::from(message.summary.is_some_and(|summary| summary.is_whole));
        self.editors[from].sent += 1;
        if self.editors[from].is_mute {
            return;
        }
        for to in (0..self.editors.len()).filter(|&to| to != from) {
            let (copies, delay_max) = match self.rng.below(10) {
                _ if !self.is_hostile => (1, 1),
                0..=3 => (0, 1),
                4..=5 => (2, 1200),
                _ => (1, 1200),
            };
            for _ in 0..copies {
                let at = self.now + 1 + self.rng.below(delay_max) as u64;
                self.flying.entry(at).or_default().push((to, packet.clone()));
            }
        }
    }

    fn deliver(&mut self, to: usize, message: &Message) {
        let Editor { text, tab: Some(tab), is_hidden, .. } = &mut self.editors[to] else { return };
        if let Some(changes) = &message.changes {
            text.apply(changes).unwrap();
        }
        let mut replies = Vec::from_iter(tab.receive(self.now, text, message).unwrap());
        if *is_hidden && message.kind == Kind::Ping {
            replies.extend(tab.tick(self.now + 5, text));
        }
        self.broadcast(to, replies);
    }

    fn pass(&mut self, ms: u64) {
        let end = self.now + ms;
        loop {
            let awake = self.editors.iter().filter(|editor| !editor.is_hidden);
            let timers = awake.filter_map(|editor| editor.tab.as_ref().map(Tab::due));
            let next = timers.chain(self.flying.keys().next().copied()).min();
            let Some(next) = next.filter(|&next| next <= end) else { break };
            self.now = next;
            for (to, packet) in self.flying.remove(&next).unwrap_or_default() {
                self.unpack(to, packet);
            }
            for who in 0..self.editors.len() {
                if let Editor { text, tab: Some(tab), is_hidden: false, .. } =
                    &mut self.editors[who]
                    && tab.due() <= next
                {
                    let messages = tab.tick(next, text);
                    self.broadcast(who, messages);
                }
            }
        }
        self.now = end;
    }

    fn count(&self, kind: Kind) -> usize {
        self.sent.iter().filter(|&&sent| sent == kind).count()
    }

    fn has_converged(&self) -> bool {
        let state = |editor: &Editor| {
            (editor.text.text(), editor.text.version().to_bytes(), editor.digest())
        };
        self.editors.iter().map(state).collect::<BTreeSet<_>>().len() == 1
    }

    fn peers_of(&self, who: usize) -> Vec<ReplicaId> {
        self.tab(who).peers().iter().map(|peer| peer.name).collect()
    }
}

fn announcement(kind: Kind, from: u64, version: Version) -> Message {
    let mut message = Message::new(kind, ReplicaId(from));
    message.version = Some(version);
    message
}

#[test]
#[ignore = "slow"]
fn tabs_converge_under_loss_duplication_and_reordering() {
    for seed in sample::of(0..800) {
        let editors = 2 + seed as usize / 4 % 4;
        let mut world = World::new(seed, editors as u64);
        world.is_hostile = true;
        for _ in 0..60 {
            let who = world.rng.below(editors);
            match (world.editors[who].tab.is_some(), world.rng.below(20)) {
                (true, 0) => world.leave(who),
                (true, 1) => world.editors[who].tab = None,
                (false, 0..10) => world.enter(who),
                _ => {}
            }
            world.edit(who);
            let pause = world.rng.below(400);
            world.pass(pause as u64);
        }
        for who in 0..editors {
            if world.editors[who].tab.is_none() {
                world.enter(who);
            }
        }
        world.pass(120_000);
        assert!(world.has_converged(), "seed {seed}");

        // On a sound channel the tabs find each other again, and then send only heartbeats.
        world.is_hostile = false;
        world.pass(10_000);
        world.sent.clear();
        world.pass(10_000);
        assert_eq!(world.sent, vec![Kind::Here; 5 * editors], "seed {seed}");
        for (who, editor) in world.editors.iter().enumerate() {
            let tab = world.tab(who);
            let state = (tab.peers().len(), tab.behind(&editor.text), tab.lagging());
            assert_eq!(state, (editors - 1, 0, 0), "seed {seed}");
        }
    }
}

#[test]
fn a_sound_channel_carries_each_edit_once() {
    let mut world = World::joined(7, 4);
    for k in 0..40 {
        world.edit(k % 4);
        world.pass(150);
    }
    assert!(world.has_converged());
    let kinds = [Kind::Changes, Kind::Missing, Kind::Hello, Kind::Ping];
    assert_eq!(kinds.map(|it| world.count(it)), [40, 0, 0, 0]);
    assert_eq!(world.tab(0).share(Vec::new()), None);
}

#[test]
fn a_gap_is_repaired_before_the_next_heartbeat() {
    let mut world = World::joined(1, 2);
    world.editors[0].is_mute = true;
    world.edit(0);
    world.editors[0].is_mute = false;
    world.edit(0);
    world.pass(10);
    assert!(world.editors[1].text.held_back() > 0);
    world.pass(700);
    assert!(world.has_converged());
}

#[test]
fn a_heartbeat_just_ahead_of_its_changes_causes_no_question() {
    let (mut ann, mut bob) = (Replica::new(ReplicaId(1)), Replica::new(ReplicaId(2)));
    let (writer, mut reader) = (Tab::new(ReplicaId(1), 0), Tab::new(ReplicaId(2), 0));
    for now in (0..2_000).step_by(100) {
        ann.insert(0, "a").unwrap();
        reader.receive(now, &bob, &writer.heartbeat(&ann)).unwrap();
        assert!(reader.tick(now, &bob).iter().all(|sent| sent.kind != Kind::Ping), "at {now}");
        let changes = ann.take_changes();
        bob.apply(&changes).unwrap();
        reader.receive(now, &bob, &writer.share(changes).unwrap()).unwrap();
    }
}

#[test]
fn one_tab_answers_a_newcomer_who_brings_its_own_edits() {
    let mut answers = 0;
    for seed in 0..50 {
        let mut world = World::joined(seed, 5);
        world.leave(4);
        world.edit(0);
        world.edit(4);
        world.pass(100);
        world.enter(4);
        world.pass(100);
        answers += world.count(Kind::Missing);
        assert!(world.editors[4].text.version().covers(&world.editors[0].text.version()));
        assert!(world.tab(4).peers().iter().all(|peer| peer.was_first));
        assert!(!world.tab(0).peers()[3].was_first);
        world.pass(1400);
        assert!(world.has_converged(), "seed {seed}");
    }
    // Two tabs answer only if they draw the same delay.
    assert!((50..60).contains(&answers), "{answers} answers");
}

#[test]
fn a_dead_tab_is_dropped_and_a_hidden_one_stays() {
    let mut world = World::joined(5, 4);
    let names = world.peers_of(0);
    world.editors[1].is_hidden = true;
    world.editors[2].tab = None;
    world.leave(3);
    world.pass(10);
    assert_eq!(world.peers_of(0), names[..2]);
    world.pass(20_000);
    assert_eq!(world.peers_of(0), names[..1]);
}

#[test]
fn an_unknown_sender_gets_a_ping_and_answers_it() {
    let text = Replica::new(ReplicaId(1));
    let mut tab = Tab::new(text.name(), 0);
    let reply = tab.receive(0, &text, &Message::new(Kind::Cursors, ReplicaId(2))).unwrap().unwrap();
    assert_eq!((reply.kind, reply.to), (Kind::Ping, Some(ReplicaId(2))));
    assert_eq!(tab.receive(0, &text, &tab.hello(&text)), Ok(None));
    assert!(tab.peers().is_empty(), "a tab is not its own peer");
    for (name, answers) in [(2, true), (3, false)] {
        let text = Replica::new(ReplicaId(name));
        let mut other = Tab::new(text.name(), 0);
        other.tick(0, &text);
        other.receive(1, &text, &reply).unwrap();
        assert_eq!(other.tick(10, &text).contains(&other.heartbeat(&text)), answers);
    }
}

#[test]
fn questions_without_an_answer_become_rare() {
    let mut world = World::joined(9, 1);
    let mut claimed = Version::new();
    claimed.set(ReplicaId(255), 10);
    for _ in 0..60 {
        world.deliver(0, &announcement(Kind::Here, 255, claimed.clone()));
        world.pass(1000);
    }
    assert_eq!(world.tab(0).behind(&world.editors[0].text), 10);
    let questions = world.count(Kind::Ping) + world.count(Kind::Hello);
    assert!((10..22).contains(&questions), "{questions} questions in a minute");
}

#[test]
fn a_tab_knows_when_others_lack_its_edits() {
    let mut world = World::joined(11, 2);
    for _ in 0..30 {
        world.edit(0);
        // A heartbeat crosses the edit.
        let heartbeat = world.tab(1).heartbeat(&world.editors[1].text);
        world.deliver(0, &heartbeat);
        assert_eq!(world.tab(0).lagging(), 0, "an edit on its way is no lag");
        world.pass(190);
    }
    world.editors[0].is_mute = true;
    world.edit(0);
    world.pass(5000);
    assert!(world.tab(0).lagging() > 0);
    world.editors[0].is_mute = false;
    world.pass(10_000);
    assert_eq!(world.tab(0).lagging(), 0);
    assert!(world.has_converged());
}

#[test]
fn a_crowd_gets_one_heartbeat_and_64_places() {
    let text = Replica::new(ReplicaId(0));
    let mut tab = Tab::new(text.name(), 0);
    tab.tick(0, &text);
    let hellos = (1..=300).map(|from| announcement(Kind::Hello, from, Version::new()));
    let accepted = hellos.filter(|hello| tab.receive(1, &text, hello).is_ok()).count();
    assert_eq!((accepted, tab.peers().len()), (64, 64));
    assert_eq!(tab.tick(100, &text), [tab.heartbeat(&text)]);
}

#[test]
fn questions_that_follow_an_answer_share_the_next_one() {
    let mut world = World::joined(2, 10);
    world.pass(600);
    world.editors[0].is_mute = true;
    let mut pings = Vec::new();
    // Each tab lacks more than the one before it.
    for asker in (1..10).rev() {
        let mut ping = announcement(Kind::Ping, 200 + asker, world.editors[0].text.version());
        ping.to = Some(ReplicaId(200));
        pings.push(ping);
        let text = world.editors[0].text.clone();
        world.editors[asker as usize].text.merge(&text);
        world.edit(0);
    }
    world.sent.clear();
    for ping in pings.iter().rev() {
        world.deliver(0, ping);
        world.pass(20);
    }
    world.editors[0].is_mute = false;
    world.pass(340);
    assert_eq!([Kind::Here, Kind::Missing].map(|kind| world.count(kind)), [2, 2]);
    assert!(world.has_converged());
}

#[test]
fn quick_moves_of_the_cursors_share_a_message() {
    let text = Replica::new(ReplicaId(0));
    let mut tab = Tab::new(text.name(), 0);
    tab.tick(0, &text);
    (0..30).for_each(|now| tab.move_cursors(now));
    assert_eq!(tab.due(), 40);
    assert!(tab.tick(39, &text).is_empty());
    assert_eq!(tab.tick(40, &text), [Message::new(Kind::Cursors, text.name())]);
}
