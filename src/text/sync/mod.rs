//! Syncs replicas over a broadcast channel that may lose, duplicate and reorder messages, such as the one between the tabs of a
//! browser.
//!
//! Each tab broadcasts its edits once, and its version in a heartbeat. A tab that lacks operations asks one tab that has them,
//! and all tabs hear the answer. A newcomer asks all tabs: one answers after a short random wait, unless another answers first.
//! Only timers cause questions, and only questions cause answers. No tab forwards a message, and none has a special role.
//!
//! A [`Tab`] has no clock, channel or random source. The caller passes the time in milliseconds, broadcasts the messages that the
//! methods return, and calls [`Tab::tick`] when [`Tab::due`] says so. The caller also applies the changes in a message, so an
//! editor can delay them while its user composes a letter.
//!
//! ```
//! use synod::text::sync::Tab;
//! use synod::text::{Replica, ReplicaId};
//!
//! let mut tabs = [1, 2].map(|name| {
//!     let text = Replica::new(ReplicaId(name));
//!     (Tab::new(text.name(), 0), text)
//! });
//! // Nobody broadcasts this edit, as if its message were lost.
//! tabs[0].1.insert(0, "Hello").unwrap();
//! let mut channel = Vec::new();
//! for now in 0..1000 {
//!     let arrived = std::mem::take(&mut channel);
//!     for (tab, text) in &mut tabs {
//!         channel.extend(tab.tick(now, text));
//!         for message in &arrived {
//!             if let Some(changes) = &message.changes {
//!                 text.apply(changes).unwrap();
//!             }
//!             channel.extend(tab.receive(now, text, message).unwrap());
//!         }
//!     }
//! }
//! assert_eq!(tabs[1].1.text(), "Hello");
//! ```

mod annotations;
mod message;
mod peer;

#[doc(hidden)]
pub use annotations::Summary;
pub use message::{Kind, Message};
pub use peer::Peer;

use super::{Replica, ReplicaId, Version};
use std::fmt;

/// The interval between heartbeats. A heartbeat carries the tab's version, which is enough to repair any loss.
const HEARTBEAT_MS: u64 = 2000;
/// A silent peer gets a ping, because a browser slows down the timers of a hidden tab.
const SILENCE_MS: u64 = 4500;
/// A peer that does not answer its ping within this time is gone.
const GRACE_MS: u64 = 2500;
/// The longest random delay before an answer. It keeps the tabs from answering all at once.
const ANSWER_MS: u64 = 40;
/// Missing operations may still be on their way. So a tab asks after a delay, which doubles with each question.
const ASK_MS: u64 = 300;
const ASK_MAX_MS: u64 = 2400;
/// After so many questions without an answer, a tab asks all tabs.
const UNANSWERED_MAX: u32 = 3;
/// All questions within this time get one common heartbeat.
const HERE_MS: u64 = 5;
/// On a busy machine many tabs ask before they hear the first answer. So the questions after an answer wait, and share one.
const REST_MS: u64 = 500;
/// All moves of the cursors within this time share one message.
const CURSORS_MS: u64 = 40;
const PEERS_MAX: usize = 64;

/// The error of a tab that has 64 peers and hears from a further one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooManyPeers;

impl fmt::Display for TooManyPeers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a tab syncs with at most {PEERS_MAX} others")
    }
}

impl std::error::Error for TooManyPeers {}

/// One participant of the protocol. See the [module](self) for an example.
#[derive(Clone, Debug)]
pub struct Tab {
    name: ReplicaId,
    peers: Vec<Peer>,
    beat_at: u64,
    here_at: Option<u64>,
    /// The earliest time of our next answer to a question for us alone.
    rests_until: u64,
    cursors_at: Option<u64>,
    ask_at: Option<u64>,
    ask_ms: u64,
    /// How many questions we have sent since the last answer.
    unanswered: u32,
    /// The digest of the caller's annotations, if it has any.
    digest: Option<i64>,
    /// Digests whose annotations we have, the latest first.
    known_digests: Vec<i64>,
    /// When we will send all annotations. All questions until then share that answer.
    annotations_at: Option<u64>,
    /// The state of the generator of delays. The name is its seed, so each tab has other delays.
    random: u64,
}

impl Tab {
    /// A tab for the replica `name`. Broadcast its [`hello`](Tab::hello) first, so that it need not wait for heartbeats.
    pub fn new(name: ReplicaId, now: u64) -> Tab {
        Tab {
            name,
            peers: Vec::new(),
            beat_at: now,
            here_at: None,
            rests_until: now,
            cursors_at: None,
            ask_at: None,
            ask_ms: ASK_MS,
            unanswered: 0,
            digest: None,
            known_digests: Vec::new(),
            annotations_at: None,
            random: name.0,
        }
    }

    /// The other tabs, in the order of their first message.
    pub fn peers(&self) -> &[Peer] {
        &self.peers
    }

    /// The largest number of operations that one peer has and `text` lacks.
    pub fn behind(&self, text: &Replica) -> u64 {
        let ours = text.version();
        self.peers.iter().map(|peer| ours.behind(&peer.version)).max().unwrap_or(0)
    }

    /// The largest number of our operations that one peer lacks although they had time to arrive.
    pub fn lagging(&self) -> u64 {
        self.peers.iter().map(|peer| peer.lag).max().unwrap_or(0)
    }

    /// Returns the message that asks for peers and missing operations, as after a start or a sleep.
    pub fn hello(&self, text: &Replica) -> Message {
        let (version, summary) = (Some(text.version()), self.summary(false));
        Message { version, summary, ..Message::new(Kind::Hello, self.name) }
    }

    /// Returns a heartbeat. [`tick`](Tab::tick) returns all that the protocol needs; further ones can carry the caller's news.
    pub fn heartbeat(&self, text: &Replica) -> Message {
        Message { kind: Kind::Here, ..self.hello(text) }
    }

    /// Returns the message for the result of [`Replica::take_changes`], unless that is empty.
    pub fn share(&self, changes: Vec<u8>) -> Option<Message> {
        let message = Message::new(Kind::Changes, self.name);
        (!changes.is_empty()).then_some(Message { changes: Some(changes), ..message })
    }

    /// Schedules a message of the kind [`Kind::Cursors`].
    pub fn move_cursors(&mut self, now: u64) {
        self.cursors_at.get_or_insert(now + CURSORS_MS);
    }

    /// Ends the tab, and returns its last message.
    pub fn leave(self) -> Message {
        Message::new(Kind::Bye, self.name)
    }

    /// Handles a message, and returns the reply if there is an immediate one. Apply the message's changes to `text` first.
    pub fn receive(
        &mut self,
        now: u64,
        text: &Replica,
        message: &Message,
    ) -> Result<Option<Message>, TooManyPeers> {
        if message.from == self.name {
            return Ok(None);
        }
        let ours = text.version();
        let was_peer = self.peer(message.from).is_some();
        let is_known = self.hear(now, &ours, message)?;
        if message.kind == Kind::Bye {
            self.peers.retain(|peer| peer.name != message.from);
            return Ok(None);
        }
        let has_all = message.version.as_ref().map(|theirs| theirs.covers(&ours));
        let answer_at = self.answer_time(now, message);
        if has_all == Some(false)
            && let Some(peer) = self.peer(message.from)
        {
            peer.answer_at = peer.answer_at.or(answer_at);
        }
        // A peer that asks all tabs for operations needs one answer, and not a heartbeat from each.
        let wants_operations = was_peer && message.to.is_none() && has_all == Some(false);
        if let Some(at) = answer_at.filter(|_| !wants_operations) {
            let at = if message.to.is_some() { at } else { now + HERE_MS };
            self.here_at = Some(self.here_at.map_or(at, |planned| planned.min(at)));
        }
        if message.kind == Kind::Missing
            && has_all == Some(true)
            && let Some(peer) = message.to.and_then(|to| self.peer(to))
        {
            // Another tab has sent everything that we could send.
            peer.answer_at = None;
        }
        if message.kind == Kind::Missing || message.summary.is_some_and(|theirs| theirs.is_whole) {
            self.unanswered = 0;
        }
        self.hear_summary(message, answer_at);
        self.plan_question(now, text);
        // The sender's hello was lost, or the sender slept so long that we dropped it.
        Ok((!is_known).then(|| self.ping(message.from)))
    }

    /// The time of the next call of [`tick`](Tab::tick). Each call with `&mut self` may change it.
    pub fn due(&self) -> u64 {
        let answers = self.peers.iter().map(|peer| peer.answer_at);
        let timers = [self.here_at, self.cursors_at, self.ask_at, self.annotations_at];
        timers.into_iter().chain(answers).flatten().fold(self.beat_at, u64::min)
    }

    /// Returns the messages that are due. An early or late call does no harm.
    pub fn tick(&mut self, now: u64, text: &Replica) -> Vec<Message> {
        let expires = |timer: &mut Option<u64>| timer.take_if(|at| *at <= now).is_some();
        let mut messages = Vec::new();
        if expires(&mut self.cursors_at) {
            messages.push(Message::new(Kind::Cursors, self.name));
        }
        let owes_heartbeat = expires(&mut self.here_at);
        if owes_heartbeat {
            self.rests_until = now + REST_MS;
        }
        // Annotations go first, because they may say what the operations mean.
        let owes_annotations = expires(&mut self.annotations_at);
        if owes_annotations {
            messages.push(Message { summary: self.summary(true), ..self.heartbeat(text) });
        }
        messages.extend(self.missing_operations(now, text));
        if expires(&mut self.ask_at) && self.has_question(text) {
            self.ask_ms = ASK_MAX_MS.min(2 * self.ask_ms);
            messages.push(self.question(text));
        }
        let beats = self.beat_at <= now;
        if beats {
            self.beat_at = now + HEARTBEAT_MS;
            self.check_silent_peers(now, &mut messages);
            self.plan_question(now, text);
        }
        if (owes_heartbeat && !owes_annotations) || beats {
            messages.push(self.heartbeat(text));
        }
        messages
    }

    /// Updates the sender's record, and returns whether it has one. Only a hello or a heartbeat adds a peer.
    fn hear(&mut self, now: u64, ours: &Version, message: &Message) -> Result<bool, TooManyPeers> {
        if matches!(message.kind, Kind::Hello | Kind::Here) && self.peer(message.from).is_none() {
            if self.peers.len() >= PEERS_MAX {
                return Err(TooManyPeers);
            }
            let was_first = message.kind == Kind::Here;
            self.peers.push(Peer::new(message.from, was_first, ours.clone(), now));
        }
        let Some(peer) = self.peer(message.from) else { return Ok(false) };
        peer.hear(message.version.as_ref(), ours, now);
        Ok(true)
    }

    /// When to answer a message, if it is a question that we should answer.
    fn answer_time(&mut self, now: u64, message: &Message) -> Option<u64> {
        match (message.kind, message.to) {
            (Kind::Hello, None) => Some(now + self.random_below(ANSWER_MS)),
            (Kind::Hello | Kind::Ping, Some(to)) if to == self.name => {
                Some(self.rests_until.max(now + HERE_MS))
            }
            _ => None,
        }
    }

    /// One answer for all peers whose time has come: the operations that any of them lacks.
    fn missing_operations(&mut self, now: u64, text: &Replica) -> Option<Message> {
        let mut askers = self.peers.iter_mut().filter_map(|peer| {
            peer.answer_at.take_if(|at| *at <= now)?;
            (!peer.version.covers(&text.version())).then_some(peer)
        });
        let first = askers.next()?;
        let mut common = first.version.clone();
        for peer in askers {
            for (replica, _) in first.version.iter() {
                common.set(replica, common.of(replica).min(peer.version.of(replica)));
            }
        }
        Some(Message {
            to: Some(first.name),
            version: Some(text.version()),
            changes: Some(text.changes_since(&common)),
            ..Message::new(Kind::Missing, self.name)
        })
    }

    /// Drops the peers that have not answered their ping, and pings the other silent ones.
    fn check_silent_peers(&mut self, now: u64, messages: &mut Vec<Message>) {
        self.peers.retain(|peer| peer.pinged_at.is_none_or(|at| now < at + GRACE_MS));
        for place in 0..self.peers.len() {
            let peer = &mut self.peers[place];
            if peer.pinged_at.is_none() && now >= peer.heard_at + SILENCE_MS {
                peer.pinged_at = Some(now);
                messages.push(self.ping(self.peers[place].name));
            }
        }
    }

    /// Schedules a question if something is missing. Otherwise it cancels the question, and resets the backoff.
    fn plan_question(&mut self, now: u64, text: &Replica) {
        if !self.has_question(text) {
            (self.ask_at, self.ask_ms, self.unanswered) = (None, ASK_MS, 0);
        } else if self.ask_at.is_none() {
            self.ask_at = Some(now + self.ask_ms + self.random_below(self.ask_ms));
        }
    }

    fn has_question(&self, text: &Replica) -> bool {
        text.held_back() > 0
            || self.behind(text) > 0
            || self.peers.iter().any(Peer::has_other_annotations)
    }

    /// Asks the peer that is most likely to help.
    fn question(&mut self, text: &Replica) -> Message {
        let (ours, mut question) = (text.version(), self.hello(text));
        let rank = |peer: &&mut Peer| {
            let is_ahead = !ours.covers(&peer.version);
            (is_ahead, peer.has_other_annotations(), peer.heard_at)
        };
        let Some(peer) = self.peers.iter_mut().max_by_key(rank) else { return question };
        if self.unanswered < UNANSWERED_MAX {
            question.to = Some(peer.name);
            question.kind = Kind::Ping;
        }
        peer.questions += 1;
        self.unanswered += 1;
        question
    }

    fn ping(&self, to: ReplicaId) -> Message {
        Message { to: Some(to), ..Message::new(Kind::Ping, self.name) }
    }

    fn peer(&mut self, name: ReplicaId) -> Option<&mut Peer> {
        self.peers.iter_mut().find(|peer| peer.name == name)
    }

    /// One step of SplitMix64.
    fn random_below(&mut self, limit: u64) -> u64 {
        self.random = self.random.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.random ^ (self.random >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % limit
    }
}
