//! Multi-Paxos: one phase 1 for all slots, a leader, gaps, snapshots, leases (Simple, section 3;
//! Live).

use super::desk::{
    Desk, accept, accepted, ballot, get, node, prepare, promise, put, put_value, report,
};
use std::collections::BTreeMap;
use synod::base::{Micros, Milestone, NodeId};
use synod::protocol::machine::KvOutput;
use synod::protocol::paxos::{
    Accept, Learning, Message, Mutant, Options, Promise, Reads, Reply, Report, Timer, Value,
};

impl Desk {
    /// What a node proposes for each slot in the messages that are in flight.
    fn proposals(&self, of: usize) -> BTreeMap<u64, String> {
        let accepts = self.in_flight.iter().filter_map(|envelope| match envelope {
            (from, _, Message::Accept(accept)) if *from == node(of) => Some(accept),
            _ => None,
        });
        let values = accepts.flat_map(|accept| accept.values.slots_from(accept.slot));
        values.map(|(slot, value)| (slot, value.to_string())).collect()
    }
}

fn heartbeat(of: usize, round: u32, chosen: u64) -> Message {
    Message::Heartbeat { ballot: ballot(round, of), chosen, lease: 0 }
}

fn is_prepare(message: &Message) -> bool {
    matches!(message, Message::Prepare { .. })
}

/// Simple, section 3: phase 1 is done once for all slots. After that, a command needs only phase 2.
#[test]
fn a_leader_needs_only_phase_2() {
    let mut desk = Desk::new(5, Options::default());
    desk.elect(0);
    for serial in 1..=10 {
        desk.ask(0, 1, serial, put("x", serial as i64));
        let kinds = desk.in_flight.iter().map(|(_, _, message)| message);
        assert_eq!(kinds.clone().count(), 4, "one message to each of the others");
        assert!(!kinds.clone().any(is_prepare));
        desk.deliver_all();
    }
    assert_eq!(desk.answers(1).len(), 10);
    assert_eq!(desk.cores[0].executed(), 10);
    // The others learn what is chosen from the leader's next message.
    assert_eq!(desk.cores[1].executed(), 9);
    desk.fire(0, Timer::Heartbeat);
    desk.deliver_all();
    for id in 0..5 {
        assert_eq!(desk.cores[id].executed(), 10);
        assert_eq!(desk.cores[id].chain(), desk.cores[0].chain());
        assert_eq!(desk.cores[id].machine().value("x"), Some(10));
    }
}

/// Simple, section 3: the reports of its quorum decide what a new leader proposes for each slot.
#[test]
fn a_new_leader_finishes_what_was_begun() {
    let value = |n| put_value(9, n as u64, n);
    type Reports<'a> = &'a [(u64, u32, i64)];
    type Expected<'a> = &'a [(u64, &'a str)];
    // Two acceptors report slot, round and value; node 4 has accepted nothing.
    let cases: &[([Reports; 2], Expected, u64)] = &[
        ([&[], &[]], &[], 1),
        ([&[(1, 1, 7)], &[]], &[(1, "put x 7")], 2),
        ([&[(1, 1, 7)], &[(1, 2, 8)]], &[(1, "put x 8")], 2),
        ([&[(1, 3, 7)], &[(1, 2, 8)]], &[(1, "put x 7")], 2),
        ([&[(1, 1, 7), (3, 1, 9)], &[]], &[(1, "put x 7"), (2, "no-op"), (3, "put x 9")], 4),
        (
            [&[(4, 1, 9)], &[(2, 2, 8), (4, 2, 6)]],
            &[(1, "no-op"), (2, "put x 8"), (3, "no-op"), (4, "put x 6")],
            5,
        ),
    ];
    for (reports, expected, free) in cases {
        let mut desk = Desk::new(5, Options::default());
        desk.answers_to(3, 4, prepare(ballot(4, 3)));
        desk.fire(4, Timer::Election);
        desk.in_flight.clear();
        for (acceptor, reports) in reports.iter().enumerate() {
            let reports =
                reports.iter().map(|(slot, round, n)| report(*slot, ballot(*round, 0), value(*n)));
            let sent = Message::Promise(Promise {
                ballot: ballot(5, 4),
                reports: reports.collect(),
                snapshot: None,
            });
            let before = desk.in_flight.len();
            desk.give(acceptor, 4, sent);
            assert!(acceptor == 1 || desk.in_flight.len() == before, "two are not enough");
        }
        let expected: BTreeMap<u64, String> =
            expected.iter().map(|(slot, text)| (*slot, (*text).to_owned())).collect();
        assert_eq!(desk.proposals(4), expected, "{reports:?}");
        desk.in_flight.clear();
        desk.ask(4, 1, 1, put("x", 5));
        let next = BTreeMap::from([(*free, "put x 5".to_owned())]);
        assert_eq!(desk.proposals(4), next, "the first free slot, {reports:?}");
    }
}

/// Simple, section 3: a command is executed when the commands of all slots before it have been.
#[test]
fn nothing_is_executed_after_a_gap() {
    let mut desk = Desk::new(3, Options::default());
    desk.elect(0);
    desk.ask(0, 1, 1, put("x", 1));
    desk.in_flight.clear();
    desk.ask(0, 2, 1, put("x", 2));
    desk.deliver_all();
    assert_eq!(desk.chosen(0, 2).as_deref(), Some("put x 2"));
    assert_eq!((desk.cores[0].executed(), desk.replies.len()), (0, 0));
    // The leader sends a lost proposal again once it has waited for a heartbeat.
    desk.fire(0, Timer::Heartbeat);
    desk.deliver_all();
    desk.fire(0, Timer::Heartbeat);
    desk.deliver_all();
    assert_eq!((desk.cores[0].executed(), desk.replies.len()), (2, 2));
}

/// A leader says up to where every slot is chosen. A follower takes what it has accepted there for
/// the chosen value only if that was in the leader's ballot. It asks for the other values.
#[test]
fn a_follower_learns_what_it_accepted_from_the_leader() {
    let mut desk = Desk::new(3, Options::default());
    desk.answers_to(0, 1, accept(ballot(1, 0), 1, put_value(1, 1, 1)));
    desk.answers_to(2, 1, accept(ballot(2, 2), 2, put_value(2, 1, 2)));
    let sent = desk.answers_to(2, 1, heartbeat(2, 2, 2));
    assert_eq!(desk.cores[1].executed(), 0, "slot 1 may hold something else");
    assert_eq!(sent, [Message::Ask { from: 1 }]);
    let chosen = Message::Chosen { slot: 1, values: Value::noop().into() };
    desk.answers_to(2, 1, chosen);
    desk.answers_to(2, 1, heartbeat(2, 2, 2));
    assert_eq!(desk.cores[1].executed(), 2);
    assert_eq!(desk.chosen(1, 1).as_deref(), Some("no-op"));
}

/// A leader that hears of a later ballot stops leading. Its proposals may still be chosen.
#[test]
fn a_later_ballot_deposes() {
    let mut desk = Desk::new(3, Options::default());
    desk.elect(0);
    let refusal = Message::Refuse { ballot: ballot(1, 0), promised: ballot(4, 2) };
    desk.answers_to(1, 0, refusal);
    assert_eq!(desk.cores[0].leader(), None);
    assert!(desk.timers[0].contains_key(&Timer::Election), "it can lead again");
    assert!(!desk.timers[0].contains_key(&Timer::Heartbeat));
    desk.ask(0, 1, 1, put("x", 1));
    assert!(matches!(desk.answers(1)[..], [Reply::NotLeader(None)]));
    // The response to a late heartbeat of a deposed leader names the ballot that deposed it.
    let mut desk = Desk::new(3, Options::default());
    desk.answers_to(2, 1, prepare(ballot(4, 2)));
    let sent = desk.answers_to(0, 1, heartbeat(0, 1, 0));
    let refusal = Message::Refuse { ballot: ballot(1, 0), promised: ballot(4, 2) };
    assert_eq!(sent, [refusal]);
}

/// A node that does not lead names the leader.
#[test]
fn followers_send_clients_to_the_leader() {
    let mut desk = Desk::new(3, Options::default());
    desk.elect(1);
    desk.ask(0, 4, 1, put("x", 5));
    assert!(matches!(desk.answers(4)[..], [Reply::NotLeader(Some(NodeId(1)))]));
}

/// A retried command is executed once, and gets the same reply.
#[test]
fn a_retried_command_is_executed_once() {
    let mut desk = Desk::new(3, Options::default());
    desk.elect(0);
    desk.ask(0, 4, 1, put("x", 5));
    desk.ask(0, 4, 1, put("x", 5));
    desk.deliver_all();
    desk.ask(0, 4, 1, put("x", 5));
    desk.deliver_all();
    assert_eq!(desk.cores[0].executed(), 2, "the copy under way took a slot");
    assert_eq!(desk.answers(4), [&Reply::Done(KvOutput::Ok); 3]);
}

/// Live, 5.5: a node forgets the slots that a snapshot covers. A node that needs them gets the
/// snapshot.
#[test]
fn snapshots_replace_old_slots() {
    let options = Options { snapshot_every: 3, ..Options::default() };
    let mut desk = Desk::new(3, options);
    desk.elect(0);
    for serial in 1..=7 {
        desk.ask(0, 1, serial, put("x", serial as i64));
        desk.deliver(|(_, to, _)| *to == node(2));
    }
    assert_eq!((desk.chosen(0, 6), desk.accepted(0, 6)), (None, None));
    assert_eq!(desk.chosen(0, 7).as_deref(), Some("put x 7"));
    // A learner that has missed all of it asks, and at the next heartbeat asks for what comes after the snapshot.
    for executed in [6, 7] {
        desk.fire(0, Timer::Heartbeat);
        desk.deliver_all();
        assert_eq!(desk.cores[2].executed(), executed);
    }
    assert_eq!(desk.cores[2].machine().value("x"), Some(7));
    assert_eq!(desk.cores[2].chain(), desk.cores[0].chain());
    // After a crash, the node gets its state from the snapshot and the slots after it.
    desk.restart(2);
    assert_eq!((desk.cores[2].executed(), desk.cores[2].chain()), (7, desk.cores[0].chain()));
}

/// A new leader that lags behind gets the snapshot with the promises.
#[test]
fn a_promise_brings_a_lagging_leader_up_to_date() {
    let options = Options { snapshot_every: 3, ..Options::default() };
    let mut desk = Desk::new(3, options);
    desk.elect(0);
    for serial in 1..=8 {
        desk.ask(0, 1, serial, put("x", serial as i64));
        desk.deliver(|(_, to, _)| *to == node(2));
    }
    // Node 0 is down: node 1 knows seven slots to be chosen, and has accepted the eighth.
    desk.fire(2, Timer::Election);
    desk.deliver(|(from, to, _)| node(0) == *from || node(0) == *to);
    assert_eq!(desk.cores[2].leader(), Some(node(2)));
    assert_eq!(desk.cores[2].executed(), 8);
    assert_eq!(desk.cores[2].machine().value("x"), Some(8));
}

/// A snapshot that is older than a node's state changes nothing.
#[test]
fn an_old_snapshot_is_not_installed() {
    let options = Options { snapshot_every: 2, ..Options::default() };
    let mut desk = Desk::new(3, options);
    desk.elect(0);
    desk.ask(0, 1, 1, put("x", 1));
    desk.ask(0, 1, 2, put("x", 2));
    desk.deliver_all();
    let old = desk.answers_to(2, 0, Message::Ask { from: 1 });
    assert!(matches!(old[..], [Message::Install { .. }]));
    desk.ask(0, 1, 3, put("x", 3));
    desk.deliver_all();
    desk.fire(0, Timer::Heartbeat);
    desk.deliver_all();
    desk.answers_to(0, 1, old[0].clone());
    assert_eq!(desk.cores[1].machine().value("x"), Some(3));
    assert_eq!(desk.cores[1].executed(), 3);
}

fn leases(drift: u32, mutant: Option<Mutant>) -> Desk {
    let options =
        Options { reads: Reads::Lease, lease_drift_ppm: drift, mutant, ..Options::default() };
    let mut desk = Desk::new(3, options);
    desk.elect(0);
    desk.ask(0, 1, 1, put("x", 5));
    desk.deliver_all();
    desk
}

fn ms(ms: u64) -> Micros {
    Micros::from_ms(ms)
}

/// Live, 5.2: while its lease runs, a leader answers reads at once; after that, through the log
/// again. The lease counts from when it was requested, and the assumed clock drift shortens it.
#[test]
fn a_lease_lets_the_leader_answer_reads() {
    for (drift, mutant, span) in
        [(0, None, 150), (100_000, None, 123), (0, Some(Mutant::LeaseFromAnswer), 190)]
    {
        let mut desk = leases(drift, mutant);
        let asked = desk.clocks[0];
        desk.fire(0, Timer::Heartbeat);
        desk.clocks.fill(asked + ms(40));
        desk.deliver_all();
        for (after, at_once) in [(span - 1, true), (span, false)] {
            desk.clocks.fill(asked + ms(after));
            desk.in_flight.clear();
            let before = desk.replies.len();
            desk.ask(0, 7, after, get("x"));
            assert_eq!(desk.in_flight.is_empty(), at_once, "{after} ms, drift {drift}");
            assert_eq!(desk.replies.len() - before, usize::from(at_once));
        }
    }
}

/// Live, 5.2: an acceptor that has granted a lease promises nothing to another proposer until the
/// lease has ended, not even after a crash.
#[test]
fn rivals_are_turned_away_while_a_lease_runs() {
    for (mutant, honoured) in [(None, true), (Some(Mutant::LeaseNotHonoured), false)] {
        let mut desk = leases(0, mutant);
        let from = desk.clocks[0];
        for (after, restarts, promises) in
            [(149, false, !honoured), (150, false, true), (160, true, !honoured)]
        {
            desk.clocks.fill(from + ms(after));
            if restarts {
                desk.restart(1);
                desk.pass_time(ms(140));
            }
            let round = after as u32;
            let sent = desk.answers_to(2, 1, prepare(ballot(round, 2)));
            assert_eq!(!sent.is_empty(), promises, "after {after} ms, {mutant:?}");
        }
        // After a crash, it does not even promise its own ballot: it has forgotten who has the
        // lease.
        let mut desk = leases(0, mutant);
        desk.restart(1);
        let before = desk.cores[1].promised();
        desk.fire(1, Timer::Election);
        assert_eq!(desk.cores[1].promised() > before, !honoured, "{mutant:?}");
        // The leader that has the lease may prepare another ballot.
        let mut desk = leases(0, mutant);
        assert_eq!(desk.answers_to(0, 1, prepare(ballot(9, 0))).len(), 1);
    }
}

/// A lease needs a grant from an acceptor of each quorum of phase 1.
#[test]
fn a_lease_needs_enough_grants_for_its_quorums() {
    for (first, second, grants) in [(2, 4, 4), (3, 3, 3), (4, 2, 2), (5, 1, 1)] {
        let options = Options {
            reads: Reads::Lease,
            phase1_quorum: first,
            phase2_quorum: second,
            ..Options::default()
        };
        let mut desk = Desk::new(5, options);
        desk.elect(0);
        desk.pass_time(ms(1_000));
        desk.fire(0, Timer::Heartbeat);
        for granted in 1..=5 {
            desk.replies.clear();
            desk.ask(0, 7, granted as u64, get("x"));
            let at_once = matches!(desk.replies[..], [(_, Reply::Done(_))]);
            // With a quorum of one for phase 2, the leader's own vote is enough to answer at once.
            let holds = granted >= grants || second == 1;
            assert_eq!(at_once, holds, "{granted} grants, quorums {first} and {second}");
            desk.pass(0, granted.min(4));
            desk.pass(granted.min(4), 0);
        }
    }
}

/// If acceptors send their votes to every node, each node counts them itself, also in Multi-Paxos.
#[test]
fn every_node_can_count_the_votes() {
    let options = Options { learners: Learning::Everybody, ..Options::default() };
    let mut desk = Desk::new(5, options);
    desk.elect(0);
    desk.ask(0, 1, 1, put("x", 1));
    desk.deliver_all();
    let executed: Vec<_> = desk.cores.iter().map(|core| core.executed()).collect();
    assert_eq!(executed, [1; 5]);
}

/// A ballot has one value for a slot. So a leader repeats only its own proposals, even if it has
/// got votes for another value in a later ballot, or a message that another value is chosen.
#[test]
fn a_leader_repeats_only_its_own_proposals() {
    let options = Options { learners: Learning::Everybody, ..Options::default() };
    for chosen in [false, true] {
        let mut desk = Desk::new(5, options.clone());
        desk.elect(0);
        desk.ask(0, 1, 1, put("x", 1));
        desk.ask(0, 2, 1, put("x", 2));
        desk.in_flight.clear();
        let later = put_value(7, 1, 7);
        desk.answers_to(1, 0, accepted(ballot(1, 0), 2, put_value(2, 1, 2)));
        if chosen {
            let values = later.into();
            desk.answers_to(3, 0, Message::Chosen { slot: 1, values });
        } else {
            desk.answers_to(3, 0, accepted(ballot(2, 2), 1, later));
        }
        for _ in 0..3 {
            if desk.timers[0].contains_key(&Timer::Heartbeat) {
                desk.fire(0, Timer::Heartbeat);
            }
        }
        for (_, _, message) in &desk.in_flight {
            if let Message::Accept(accept) = message {
                let values = accept.values.slots_from(accept.slot);
                for (slot, value) in values {
                    assert_eq!(value.to_string(), format!("put x {slot}"), "{message}");
                }
            }
        }
    }
}

/// When a leader says that a slot is chosen, others take its proposal for the chosen value. So a
/// leader ignores what other nodes call chosen, and stops leading when it gets votes of a later
/// ballot.
#[test]
fn a_leader_calls_only_its_own_proposals_chosen() {
    let options = Options { learners: Learning::Everybody, ..Options::default() };
    let later = put_value(7, 1, 7);
    for votes in [true, false] {
        let mut desk = Desk::new(5, options.clone());
        desk.elect(0);
        desk.ask(0, 1, 1, put("x", 1));
        // Node 4 alone accepts it, and the later ballot 2.2 never reaches node 0 or node 4.
        desk.deliver(|(_, to, _)| to.index() != 4);
        assert_eq!(desk.accepted(4, 1).as_deref(), Some("put x 1@1.0"));
        if votes {
            for voter in 1..=3 {
                desk.answers_to(voter, 0, accepted(ballot(2, 2), 1, later.clone()));
            }
        } else {
            let values = later.clone().into();
            desk.answers_to(2, 0, Message::Chosen { slot: 1, values });
        }
        if desk.timers[0].contains_key(&Timer::Heartbeat) {
            desk.fire(0, Timer::Heartbeat);
        }
        desk.pass(0, 4);
        assert_eq!(desk.chosen(4, 1), None, "votes: {votes}");
    }
}

/// Flexible: with a large quorum for phase 1, two votes of six are enough for a command. A new
/// leader needs five promises, so at least one of the two voters reports the command.
#[test]
fn flexible_quorums_trade_one_phase_for_the_other() {
    let options = Options { phase1_quorum: 5, phase2_quorum: 2, ..Options::default() };
    let mut desk = Desk::new(6, options);
    desk.elect(0);
    desk.ask(0, 1, 1, put("x", 1));
    desk.deliver(|(_, to, _)| to.index() > 1);
    assert_eq!(desk.answers(1).len(), 1, "two are enough");
    desk.fire(5, Timer::Election);
    desk.deliver(|(_, to, message)| to.index() < 2 && is_prepare(message));
    assert_eq!(desk.cores[5].leader(), None, "four promises are not");
    desk.fire(5, Timer::Election);
    desk.deliver(|(_, to, message)| to.index() < 1 && is_prepare(message));
    assert_eq!(desk.cores[5].leader(), Some(node(5)));
    assert_eq!(desk.chosen(5, 1).as_deref(), Some("put x 1"));
}

/// Clusters of one and of a hundred and one.
#[test]
fn a_cluster_can_be_small_or_large() {
    let mut alone = Desk::new(1, Options::default());
    alone.elect(0);
    alone.ask(0, 1, 1, put("x", 1));
    assert_eq!(alone.replies.len(), 1, "nobody else need agree");
    let mut many = Desk::new(101, Options::default());
    many.elect(7);
    many.ask(7, 1, 1, put("x", 1));
    many.deliver(|(_, to, _)| to.index() > 57);
    assert_eq!(many.replies.len(), 1, "51 of 101 agree");
}

/// A new leader that recovers many slots proposes all of them, in several messages.
#[test]
fn a_long_log_is_recovered_whole() {
    let mut desk = Desk::new(3, Options::default());
    let reports: Vec<Report> = (1..=600)
        .filter(|slot| slot % 7 > 0)
        .map(|slot| report(slot, ballot(1, 0), put_value(1, slot, slot as i64)))
        .collect();
    desk.fire(2, Timer::Election);
    desk.in_flight.clear();
    desk.give(1, 2, promise(ballot(1, 2), &reports));
    let proposals = desk.proposals(2);
    assert_eq!(proposals.len(), 600);
    assert_eq!((&*proposals[&7], &*proposals[&600]), ("no-op", "put x 600"));
    desk.deliver_all();
    assert_eq!(desk.cores[2].executed(), 600);
}

/// A message about a slot far ahead does not fill a node's memory.
#[test]
fn slots_far_ahead_are_ignored() {
    let mut desk = Desk::new(3, Options::default());
    let far = accept(ballot(1, 0), 1 << 40, Value::noop());
    assert_eq!(desk.answers_to(0, 1, far), []);
    assert_eq!(desk.ignored, ["a slot too far ahead"]);
    for message in [
        accepted(ballot(1, 0), 1 << 50, Value::noop()),
        Message::Chosen { slot: 1 << 50, values: Value::noop().into() },
        Message::Accept(Accept {
            ballot: ballot(1, 0),
            slot: 1,
            values: Value::noop().into(),
            chosen: 1 << 50,
        }),
        heartbeat(0, 1, 1 << 50),
    ] {
        desk.answers_to(0, 1, message);
    }
    assert!(desk.cores[1].executed() <= 1);
    desk.fire(2, Timer::Election);
    let far = report(1 << 50, ballot(1, 0), Value::noop());
    desk.ignored.clear();
    desk.answers_to(1, 2, promise(desk.cores[2].promised(), &[far]));
    assert_eq!(desk.ignored, ["a slot too far ahead"]);
}

#[test]
fn a_new_leader_says_which_slots_it_finishes() {
    for (open, ending) in [(0, None), (1, Some("slot 1")), (3, Some("slots 1 to 3"))] {
        let mut desk = Desk::new(3, Options::default());
        desk.elect(0);
        (1..=open).for_each(|client| desk.ask(0, client, 1, put("x", 1)));
        desk.deliver(|envelope| envelope.1 == node(0));
        desk.elect(1);
        let (_, fact) = desk.facts.iter().rfind(|(_, fact)| fact.kind() == "elected").unwrap();
        assert_eq!(fact.sentence(node(1)).split("; it finishes ").nth(1), ending);
    }
}
