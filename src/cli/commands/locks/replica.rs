//! One node of the service, without sockets and without a clock: the core, its journal, and the requests that wait.
//!
//! The core is the Raft that the playground runs. There, a write to disk takes no time, and each disk belongs to its cluster.
//! Neither is true of a real process, and this type closes both gaps. It gets the time as an argument and returns [`Output`],
//! so seeded tests can run whole clusters of it. `node.rs` adds the threads and sockets.
//!
//! **A sync is slow.** The caller passes all inputs that have arrived, and then calls [`Replica::flush`]. So they share one sync.
//! For example, a client asks a follower for a lock:
//!
//! 1. The follower passes the request to the leader. That promises nothing, so it leaves before the sync (`passed`).
//! 2. The leader appends an entry, and sends it. All nodes sync their journals at the same time.
//! 3. A follower's acknowledgement waits in `output` until its sync has ended.
//! 4. The leader commits and applies the entry. The response returns through the follower.
//!
//! **A node may have the wrong folder, or have lost its disk.** So `accept` checks each message before the core sees it.
//! `identity.rs` refuses the nodes of another cluster, and `survey.rs` keeps an empty node from breaking its old promises.
//!
//! **The other nodes may have been forced to start without this one.** The core trusts its leader, and would replace entries that
//! it has applied. So `hear` compares the logs first, and the node stops if they contradict each other.
//!
//! **A link may deliver a request long after its client has gone on.** `recent.rs` finds such requests.
//!
//! What must stay true:
//!
//! - No vote, acknowledgement or grant leaves before the state that it promises is on the device.
//! - A request is passed on at most once, so two nodes that take each other for the leader make no loop.
//! - If the node keeps a message from its core, it says why, in its log or its status.

use super::super::host::driver::{Driver, Effects};
use super::super::host::wire::RaftMessage;
use super::command::{Command, LockStatus, Refusal, Response};
use super::digests::Digests;
use super::identity::{self, Claim, Excerpt};
use super::journal::{Journal, Seat, Storage, needs_repair};
use super::pace::Pace;
use super::recent::Recent;
use super::report::Report;
use super::service::Service;
use super::survey::{Answer, Survey};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::io;
use synod::base::{Effect, Micros, Milestone as _, NodeId, RequestId};
use synod::protocol::locks;
use synod::protocol::raft::{self, Append, Batch, Disk, Milestone, Options, Position, Reply};

/// The longest time until a client in a queue is told to repeat its request.
pub const POLL: Micros = Micros::from_ms(1_000);
/// The requests without a response.
pub const OPEN_MAX: usize = 10_000;
/// A node's last words name at most this many holders.
const NAMED_MAX: usize = 100;

pub const NO_LEADER: &str = "this node knows no leader";
/// Why a follower gives up a request that it has passed on.
pub const LEADER_LOST: &str = "this node has lost its leader";
pub const LEADER_SILENT: &str = "the leader has not responded";
const LATE: &str =
    "this node lacks entries, so the request may be older than another one of this client";

#[derive(Serialize, Deserialize)]
pub struct Message {
    claim: Claim,
    /// Where the sender's log ends.
    last: Position,
    /// How long the sender's disk needs for a sync.
    sync_us: u64,
    body: Body,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Body {
    /// An append comes with the digest of the log before its entries.
    Raft(RaftMessage<Service>, u64),
    /// A follower passes on a request, with its own serial number.
    Request(u64, Command),
    Response(u64, Response),
    /// A node without a whole journal asks. The answer repeats the number.
    Question(u64),
    Answer(Answer),
}

/// `C` is the connection of a client.
pub enum Output<C> {
    Send(NodeId, Message),
    Respond(C, Response),
    /// The node refuses another one, for this reason.
    Refuse(NodeId, String),
    Log(String),
}

/// Why a message does not reach the core.
enum Objection {
    /// The sender belongs to another cluster, for this reason.
    Foreign(String),
    /// The sender is this node's leader, and their logs differ at this index or before.
    Contradiction(u64),
}

enum Caller<C> {
    Client(C),
    Follower(NodeId, u64),
}

struct Open<C> {
    caller: Caller<C>,
    /// When a leader tells the client that it still waits, or a follower gives up.
    due: Micros,
    is_queued: bool,
}

pub struct Replica<S, C> {
    driver: Driver<Service>,
    journal: Journal<S>,
    digests: Digests,
    pace: Pace,
    recent: Recent,
    /// Where the log of each other node has last ended.
    ends: BTreeMap<NodeId, Position>,
    survey: Survey,
    /// The node votes only for logs that reach this entry. Without one, it waits for the survey's result.
    floor: Option<Position>,
    /// The survey's last sentence in the log.
    said: String,
    /// The identity that this node proposes if the cluster has none.
    random: u64,
    /// The requests without a response, by their serial numbers, and the leader that has them.
    open: BTreeMap<u64, Open<C>>,
    leader: Option<NodeId>,
    output: Vec<Output<C>>,
    /// What promises nothing, such as a request that a follower passes on. It need not wait for the disk.
    passed: Vec<Output<C>>,
}

/// The options of a real node.
pub fn options() -> Options<locks::Options> {
    Options {
        // A split vote must also be over within a second.
        election_timeout: [200, 400].map(Micros::from_ms),
        heartbeat: Micros::from_ms(40),
        pre_vote: true,
        check_quorum: true,
        // With few messages in flight, the requests of many clients share one.
        window: 4,
        batch: 1_000,
        snapshot_every: 10_000,
        // `Service` makes a repeated request harmless.
        sessions: false,
        ..Options::default()
    }
}

impl<S: Storage, C> Replica<S, C> {
    /// Starts a node at time zero. `seed` must differ for each start.
    pub fn start(
        options: Options<locks::Options>,
        storage: S,
        seat: Seat,
        seed: u64,
        warn: impl FnOnce(String),
    ) -> io::Result<Replica<S, C>> {
        let journal = Journal::open(storage, seat, warn)?;
        let mut replica = Replica {
            driver: Driver::boot(options, seat.node, seat.nodes, journal.saved().clone(), seed),
            digests: Digests::new(&journal.saved().log),
            floor: journal.floor(),
            survey: Survey::new(seat.node, seat.nodes, journal.saved().log.last_index() > 0, seed),
            journal,
            pace: Pace::default(),
            recent: Recent::default(),
            ends: BTreeMap::new(),
            said: String::new(),
            random: seed,
            open: BTreeMap::new(),
            leader: None,
            output: Vec::new(),
            passed: Vec::new(),
        };
        // A single node has nobody to ask.
        replica.end_survey(Micros::ZERO);
        Ok(replica)
    }

    /// Sets the command that the node names while it waits.
    pub fn name_command(&mut self, force_start: String) {
        self.survey.command = force_start;
    }

    pub fn next_deadline(&self) -> Option<Micros> {
        self.driver.next_deadline().into_iter().chain(self.next_round()).min()
    }

    fn next_round(&self) -> Option<Micros> {
        self.is_waiting().then_some(self.survey.due)
    }

    /// Whether the node has all that it may have promised. Only then does it stand for election.
    pub fn is_whole(&self) -> bool {
        self.floor.is_some_and(|floor| self.driver.raft().log().last() >= floor)
    }

    fn is_waiting(&self) -> bool {
        !self.is_whole() && self.leader.is_none()
    }

    fn why_it_waits(&self) -> Option<String> {
        self.is_waiting().then(|| self.survey.sentence(self.floor)).flatten()
    }

    pub fn report(&self, details: bool) -> Report {
        let report = Report::of(self.driver.raft(), self.journal.identity(), details);
        let role = if self.is_whole() { report.role } else { "follower".to_owned() };
        let refusals = self.why_it_waits().into_iter().collect();
        Report { role, refusals, waiting: self.is_waiting(), ..report }
    }

    /// Makes a node that waits go on without these nodes, and without entries that no other node has.
    pub fn force(&mut self, without: Vec<NodeId>, now: Micros) {
        if self.is_waiting() {
            let line = format!("Node {} is forced to start, and may lack grants.", self.id());
            self.output.push(Output::Log(line));
            self.floor = None;
            self.survey.force(without);
            self.end_survey(now);
        }
    }

    /// Takes the survey's result, if the node waits for that and it is there. The next flush syncs it.
    fn end_survey(&mut self, now: Micros) {
        let Some((term, floor)) = self.survey.result().filter(|_| self.floor.is_none()) else {
            return;
        };
        // A vote for itself is one that no other node can get.
        let (disk, vote) = (self.driver.disk(), Some(self.id()));
        self.driver.reboot(Disk { term: term.max(disk.term), vote, ..disk }, now);
        (self.floor, self.survey.without) = (Some(floor), None);
        self.output.extend(self.survey.finding().filter(|_| !self.is_whole()).map(Output::Log));
    }

    /// Fails if the message proves that the journal is not from the cluster that runs at these addresses, or that
    /// this cluster has lost entries.
    pub fn receive(&mut self, from: NodeId, message: Message, now: Micros) -> io::Result<()> {
        let has_majority =
            matches!(&message.body, Body::Raft(it, _) if identity::has_majority(it, message.claim));
        match self.accept(from, message, now) {
            Ok(()) => {}
            Err(Objection::Contradiction(index)) => return Err(self.give_up(from, index)),
            Err(Objection::Foreign(why)) if has_majority && self.leader.is_none() => {
                let doubt = "If the other nodes have the wrong --data, this may be the only file with your grants: \
                    stop them, and start them with their own folders. Otherwise this node needs a repair";
                let cause =
                    format!("the file is from another cluster. Node {from} leads, but {why}");
                return Err(needs_repair(format!("{cause}. {doubt}. {}", self.holders())));
            }
            Err(Objection::Foreign(why)) => self.output.push(Output::Refuse(from, why)),
        }
        Ok(())
    }

    /// Keeps a copy of the journal, and returns the node's last words. A restart forgets the commit index, and the leader
    /// then replaces the entries that follow the snapshot.
    fn give_up(&mut self, leader: NodeId, index: u64) -> io::Error {
        let copy = match self.save().and_then(|()| self.journal.keep_copy()) {
            Ok(name) => format!("so this node has kept a copy in {name}"),
            Err(error) => {
                format!("but this node could not keep a copy ({error}). Copy it yourself")
            }
        };
        needs_repair(format!(
            "node {leader} leads, but its log contradicts this node's log at entry {index} or before. So some nodes \
            have lost their data, and the leader may lack committed entries. This may be the only file with some grants, \
            {copy} because a restart can overwrite them. {}",
            self.holders()
        ))
    }

    /// The first step of a repair. The leader may give the locks of these holders to others.
    fn holders(&self) -> String {
        let service = self.driver.raft().machine();
        let mut holds = Vec::new();
        for LockStatus { lock, holders, .. } in service.locks(NAMED_MAX) {
            holds.extend(holders.iter().map(|it| format!("{} holds {lock}", it.client)));
        }
        if service.lock_count().max(holds.len()) > NAMED_MAX {
            holds.truncate(NAMED_MAX);
            holds.push("and there are more, so stop all clients".to_owned());
        }
        let advice = "The holders of this file's grants may still work, so stop them first";
        match holds.is_empty() {
            true => advice.to_owned(),
            false => format!("{advice}. As far as this node knows, {}", holds.join(", ")),
        }
    }

    fn accept(&mut self, from: NodeId, message: Message, now: Micros) -> Result<(), Objection> {
        let (own, Message { claim, last, sync_us, body }) = (self.claim(), message);
        own.conflict(claim, self.driver.raft())
            .map_or(Ok(()), |why| Err(Objection::Foreign(why)))?;
        self.note_sync(from, Micros(sync_us), now);
        self.ends.insert(from, last);
        match body {
            // The survey's sentence gives the reason.
            Body::Raft(message, _) if !self.may_hear(&message) => {}
            Body::Raft(message, _) if identity::wants_to_lead(&message) && own.bars(claim) => {
                // A node with an empty log only waits to catch up, and says so itself.
                if last.index > 0 {
                    self.output.push(Output::Refuse(from, identity::BARRED.to_owned()));
                }
            }
            Body::Raft(message, chain) => self.hear(from, message.into(), chain, last, now)?,
            Body::Request(serial, command)
                if self.driver.raft().is_leader()
                    && self.recent.is_late(&command, (from, serial), last) =>
            {
                self.passed.push(self.message(from, Body::Response(serial, unavailable(LATE))));
            }
            Body::Request(serial, command) => {
                self.admit(Caller::Follower(from, serial), command, now)
            }
            Body::Response(serial, response) => {
                let open = self.open.remove(&serial);
                self.passed.extend(open.map(|open| self.response(open.caller, response)));
            }
            Body::Question(number) => self.answer(from, number),
            Body::Answer(answer) => {
                self.survey.note(from, answer, claim);
                self.end_survey(now);
            }
        }
        Ok(())
    }

    /// Passes a message to the core, unless it shows a log that cannot exist beside this node's log.
    fn hear(
        &mut self,
        from: NodeId,
        message: raft::Message<Service>,
        chain: u64,
        last: Position,
        now: Micros,
    ) -> Result<(), Objection> {
        let raft = self.driver.raft();
        if let Some(theirs) = Excerpt::of(&message, chain) {
            let conflict = theirs.conflict(raft);
            if let Some(index) = conflict.filter(|_| !matches!(self.claim(), Claim::Committed(_))) {
                return Err(Objection::Foreign(identity::other_entry(index)));
            }
            // A deposed leader may lack committed entries. The core refuses it, and tells it the new term.
            let index = conflict.or_else(|| theirs.contradiction(raft, &self.digests, last));
            if let Some(index) = index.filter(|_| theirs.term >= raft.term()) {
                if theirs.term > raft.term() || raft.leader().is_none_or(|it| it == from) {
                    return Err(Objection::Contradiction(index));
                }
                self.output.push(Output::Refuse(from, identity::RIVAL.to_owned()));
                return Ok(());
            }
        }
        let effects = self.driver.receive(from, message, now);
        self.perform(effects, now);
        Ok(())
    }

    /// Whether a message may reach the core. It must not break a promise that the node has forgotten.
    fn may_hear(&self, message: &RaftMessage<Service>) -> bool {
        self.floor.is_some_and(|floor| match message {
            RaftMessage::PreVote(ask) | RaftMessage::RequestVote(ask) => ask.last >= floor,
            // Without pre-votes the core does not stand.
            RaftMessage::PreVoteReply(_) => self.is_whole(),
            _ => true,
        })
    }

    /// The device has all that the asker's earlier starts can have seen, because each flush ends with a sync.
    fn answer(&mut self, to: NodeId, question: u64) {
        let (saved, floor) = (self.journal.saved(), self.journal.floor());
        let answer = Answer { question, term: saved.term, last: saved.log.last(), floor };
        self.passed.push(self.message(to, Body::Answer(answer)));
        // So the nodes of a new cluster end their surveys together, and the first leader has no follower that still asks.
        if self.floor.is_none() && !self.survey.has_heard(to) {
            self.passed.push(self.message(to, Body::Question(self.survey.question)));
        }
    }

    fn log_survey(&mut self) {
        let news = self.why_it_waits().filter(|it| *it != self.said);
        self.output.extend(news.inspect(|it| self.said.clone_from(it)).map(Output::Log));
    }

    pub fn request(&mut self, caller: C, command: Command, now: Micros) {
        self.admit(Caller::Client(caller), command, now);
    }

    fn admit(&mut self, caller: Caller<C>, command: Command, now: Micros) {
        // A request is passed on only once. A status is too long for a link (`listing.rs`).
        let may_pass = matches!(caller, Caller::Client(_)) && command != Command::Status;
        let leads = self.driver.raft().is_leader();
        let Some(leader) = self.leader.filter(|_| leads || may_pass) else {
            let why = self.why_it_waits().unwrap_or_else(|| NO_LEADER.to_owned());
            return self.output.push(self.response(caller, unavailable(&why)));
        };
        if self.open.len() >= OPEN_MAX {
            let message = format!("{OPEN_MAX} requests are under way already");
            return self.output.push(self.response(caller, unavailable(&message)));
        }
        // A client counts its lease from its request, so most of the lease must be left when the grant arrives.
        let time = match &command {
            _ if !leads => Micros(POLL.0 * (1 + self.driver.timeout_factor)),
            Command::Acquire(wish) => POLL.min(Micros::from_ms(wish.ttl_ms / 3)),
            _ => POLL,
        };
        let serial = self.driver.next_serial();
        let origin = if let Caller::Follower(node, it) = caller { Some((node, it)) } else { None };
        self.open.insert(serial, Open { caller, due: now + time, is_queued: false });
        if leads {
            let last = self.driver.raft().log().last();
            self.recent.note(&command, Position { index: last.index + 1, ..last }, origin);
            self.propose(serial, command, now);
        } else {
            self.passed.push(self.message(leader, Body::Request(serial, command)));
        }
    }

    fn propose(&mut self, serial: u64, command: Command, now: Micros) {
        let id = RequestId { client: self.id().0.into(), serial };
        let effects = self.driver.request(id, command, now);
        self.perform(effects, now);
    }

    pub fn fire_timers(&mut self, now: Micros) {
        self.note_sync(self.id(), self.journal.sync_time(), now);
        // A link may have dropped a request or its response.
        while !self.driver.raft().is_leader()
            && let Some((&serial, _)) = self.open.first_key_value().filter(|(_, it)| it.due <= now)
        {
            self.respond(serial, unavailable(LEADER_SILENT));
        }
        if self.next_round().is_some_and(|due| due <= now) {
            for other in self.survey.ask(now) {
                self.passed.push(self.message(other, Body::Question(self.survey.question)));
            }
            self.log_survey();
        }
        if self.driver.next_deadline().is_none_or(|due| due > now) {
            return;
        }
        let effects = self.driver.fire_timers(now);
        self.perform(effects, now);
        let is_due = |open: &Open<C>| open.is_queued && open.due <= now;
        let due = self.open.iter().filter(|(_, open)| is_due(open)).map(|(serial, _)| *serial);
        for serial in due.collect::<Vec<_>>() {
            self.respond(serial, Response::WAITING);
        }
    }

    fn note_sync(&mut self, node: NodeId, sync: Micros, now: Micros) {
        self.pace.note(node, sync, now);
        if self.driver.timeout_factor != self.pace.factor() {
            self.driver.timeout_factor = self.pace.factor();
            self.output.push(Output::Log(self.pace.sentence(self.id())));
        }
    }

    /// Saves the node's state, and passes on the output. Nothing leaves before the state that it promises is on the device.
    pub fn flush(&mut self, mut emit: impl FnMut(Output<C>)) -> io::Result<()> {
        self.passed.drain(..).for_each(&mut emit);
        let (raft, saved) = (self.driver.raft(), self.journal.saved());
        // A leader's new entries promise nothing until it commits them, and it hears no follower before its own sync has
        // ended. So all nodes can sync at the same time (thesis, 10.2.1).
        let is_saved = saved.term == raft.term() && saved.log.last_index() >= raft.commit();
        if raft.is_leader() && is_saved {
            self.output.drain(..).for_each(&mut emit);
        }
        self.save()?;
        self.output.drain(..).for_each(emit);
        Ok(())
    }

    fn save(&mut self) -> io::Result<()> {
        // From now on the log itself keeps the promises. A later leader may replace its end with older entries.
        if self.is_whole() {
            self.floor = Some(Position::default());
        }
        self.journal.save(self.driver.disk(), self.driver.raft().machine().identity, self.floor)
    }

    fn id(&self) -> NodeId {
        self.driver.raft().id()
    }

    fn claim(&self) -> Claim {
        Claim::of(self.driver.raft(), self.journal.identity())
    }

    fn message(&self, to: NodeId, body: Body) -> Output<C> {
        let (last, sync_us) = (self.driver.raft().log().last(), self.journal.sync_time().0);
        Output::Send(to, Message { claim: self.claim(), last, sync_us, body })
    }

    fn send(&mut self, to: NodeId, message: raft::Message<Service>) {
        // A snapshot does not show which entries it replaces. So a heartbeat first lets the follower compare its own.
        if let raft::Message::InstallSnapshot { term, .. } = message
            && let Some(prev) = self.ends.get(&to).and_then(|last| self.digests.fork(*last))
        {
            let probe = Append { term, round: 0, prev, commit: prev.index, entries: Batch::EMPTY };
            self.send(to, raft::Message::AppendEntries(probe));
        }
        let index = match &message {
            raft::Message::AppendEntries(append) => append.prev.index,
            _ => 0,
        };
        let output = match self.driver.raft().chain_at(index).or_else(|| self.digests.at(index)) {
            Some(chain) => self.message(to, Body::Raft(message.into(), chain)),
            None => Output::Refuse(to, "it needs entries whose digest is forgotten".to_owned()),
        };
        self.output.push(output);
    }

    fn perform(&mut self, effects: Effects<Service>, now: Micros) {
        // An append may stand before the facts of the snapshot that has replaced its entries.
        for effect in &effects {
            if let Effect::Milestone(fact) = effect {
                self.digests.note(fact);
            }
        }
        for effect in effects {
            match effect {
                Effect::Send { to, message } => self.send(to, message),
                Effect::Reply { id, reply } if id.client == u32::from(self.id().0) => {
                    self.on_reply(id.serial, reply);
                }
                Effect::Milestone(
                    fact @ (Milestone::Elected { .. }
                    | Milestone::SteppedDown { .. }
                    | Milestone::SnapshotInstalled { .. }),
                ) => self.output.push(Output::Log(format!("{}.", fact.sentence(self.id())))),
                _ => {}
            }
        }
        if self.leader == self.driver.raft().leader() {
            return;
        }
        self.leader = self.driver.raft().leader();
        self.recent = Recent::after(self.driver.raft().log().last());
        // The next leader may still commit these requests. Their clients repeat them.
        while let Some((&serial, _)) = self.open.first_key_value() {
            self.respond(serial, unavailable(LEADER_LOST));
        }
        if self.driver.raft().is_leader() && self.claim() == Claim::Unknown {
            let serial = self.driver.next_serial();
            self.propose(serial, Command::Name(self.random), now);
        }
    }

    fn on_reply(&mut self, serial: u64, reply: Reply<Response>) {
        match reply {
            Reply::Done(Response::Waiting { .. }) => {
                self.open.entry(serial).and_modify(|open| open.is_queued = true);
            }
            Reply::Done(response) => self.respond(serial, response),
            Reply::NotLeader(_) => self.respond(serial, unavailable("the leader has changed")),
            Reply::Changed | Reply::Refused(_) => unreachable!("the members never change"),
        }
    }

    fn respond(&mut self, serial: u64, response: Response) {
        let open = self.open.remove(&serial);
        self.output.extend(open.map(|open| self.response(open.caller, response)));
    }

    fn response(&self, caller: Caller<C>, response: Response) -> Output<C> {
        match caller {
            Caller::Client(client) => Output::Respond(client, response),
            Caller::Follower(node, serial) => self.message(node, Body::Response(serial, response)),
        }
    }
}

pub fn unavailable(message: &str) -> Response {
    Response::refused(Refusal::Unavailable, message)
}
