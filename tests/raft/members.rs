//! Changes of the members (section 6; thesis, chapter 4).

use super::desk::{Desk, Envelope, append, at, entries, node, put, unprotected};
use synod::protocol::raft::{Admin, Milestone, Op, Options, Reply, Timer};

impl Desk {
    /// Delivers messages in order until `done` is true.
    fn deliver_until(&mut self, done: impl Fn(&Desk) -> bool) {
        while !done(self) {
            let next = self.in_flight.pop_front();
            let (from, to, message) = next.expect("the condition holds before the end");
            self.give(from.index(), to.index(), message);
        }
    }
}

/// Two clusters whose leader 0 and node 1 have C_old,new in their logs, and nobody else has: one
/// grows from three nodes to four, where 0 and 1 are a majority of the old ones alone, and one
/// shrinks from four to three, where they are a majority of the new ones alone.
fn between_two_configurations() -> [Desk; 2] {
    let mut shrinking = Desk::new(4, Options::default());
    shrinking.elect(0);
    shrinking.ask(0, 9, 1, Op::Admin(Admin::Remove(node(3))));
    [growing(3), shrinking].map(|mut desk| {
        assert!(desk.cores[0].config().is_joint(), "in effect at once");
        desk.deliver(|(from, to, _)| from.index() >= 2 || to.index() >= 2);
        assert!(desk.cores[1].config().is_joint(), "for node 1 too");
        desk
    })
}

/// Section 6 and thesis, section 4.3: what is decided in between takes a majority of the old
/// members and one of the new.
#[test]
fn joint_consensus_needs_both_majorities_to_commit() {
    for mut desk in between_two_configurations() {
        let joint = desk.cores[0].log().last_index();
        desk.fire(0, Timer::Heartbeat);
        desk.deliver(|(from, to, _)| from.index() >= 2 || to.index() >= 2);
        assert!(desk.cores[0].commit() < joint, "two of three, and of four");
        assert!(desk.cores[0].config().is_joint());
        desk.fire(0, Timer::Heartbeat);
        desk.deliver(|(from, to, _)| from.index() == 2 || to.index() == 2);
        assert!(desk.cores[0].commit() > joint, "three of four");
        assert!(!desk.cores[0].config().is_joint());
        assert_eq!(desk.answers(9), [&Reply::Changed]);
    }
}

/// The same for an election.
#[test]
fn joint_consensus_needs_both_majorities_to_elect() {
    for mut desk in between_two_configurations() {
        desk.wait();
        desk.fire(1, Timer::Election);
        desk.deliver(|(_, to, _)| [0, 3].contains(&to.index()));
        assert!(!desk.cores[1].is_leader(), "two of three, and of four");
        desk.fire(1, Timer::Election);
        desk.deliver(|(_, to, _)| to.index() == 0);
        assert!(desk.cores[1].is_leader(), "three of four");
    }
}

/// The flaw of 2015: without a committed entry of its own term, a leader may not know of a change
/// that its predecessor has committed.
#[test]
fn members_change_once_the_leader_knows_what_is_committed() {
    let mut desk = Desk::new(3, Options { no_op: false, ..Options::default() });
    desk.elect(0);
    desk.ask(0, 9, 1, Op::Admin(Admin::Remove(node(2))));
    assert_eq!(desk.answers(9), [&Reply::NotLeader(None)]);
    assert!(!desk.cores[0].config().is_joint());
    // It has written an entry of its own term, and takes the request once that is committed.
    desk.deliver_all();
    desk.ask(0, 9, 1, Op::Admin(Admin::Remove(node(2))));
    assert!(desk.cores[0].config().is_joint());
}

/// Section 6: a configuration that is cut out of the log is in effect no more.
#[test]
fn a_configuration_that_is_cut_off_is_taken_back() {
    let [mut desk, _] = between_two_configurations();
    let before = desk.cores[2].config().clone();
    let at_joint = desk.cores[1].log().last_index();
    // Node 2 leads term 2; its log ends before C_old,new.
    let prev = at(1, at_joint - 1);
    desk.hand(2, 1, append(2, prev, 0, &entries(&[2])));
    assert_eq!(desk.terms(1).last(), Some(&2), "C_old,new is overwritten");
    assert_eq!(desk.cores[1].config(), &before);
    desk.wait();
    desk.fire(1, Timer::Election);
    desk.deliver(|(_, to, _)| to.index() == 0);
    assert!(desk.cores[1].is_leader(), "with one more vote than its own");
}

/// Section 6: a leader that is not in the new configuration steps down once that is committed.
#[test]
fn a_leader_can_remove_itself() {
    let mut desk = Desk::new(3, Options::default());
    desk.elect(0);
    desk.ask(0, 9, 1, Op::Admin(Admin::Remove(node(0))));
    desk.deliver_all();
    assert!(!desk.cores[0].is_leader());
    assert!(desk.facts.iter().any(|(_, fact)| matches!(fact, Milestone::ConfigCommitted { .. })));
    let others = [1, 2].map(|id| desk.cores[id].config().voters.clone());
    assert_eq!(others[0], [node(1), node(2)]);
}

/// One change at a time (thesis, section 4.1).
#[test]
fn members_change_one_after_the_other() {
    let mut desk = Desk::new(4, Options::default());
    desk.elect(0);
    desk.ask(0, 9, 1, Op::Admin(Admin::Remove(node(3))));
    desk.ask(0, 8, 1, Op::Admin(Admin::Remove(node(2))));
    let joint = desk.cores[0].config().clone();
    assert_eq!(joint.voters.len(), 3, "the second change is refused: {joint:?}");
    assert!(matches!(desk.answers(8)[..], [Reply::Refused(_)]));
    desk.deliver_all();
    assert_eq!(desk.answers(9), [&Reply::Changed]);
}

/// A cluster in the middle of taking one more node in, at the moment when C_old,new is in the log
/// of its leader 0 alone. Client 9 has asked for it.
fn growing(founders: usize) -> Desk {
    let mut desk = Desk::new(founders, Options::default());
    let newcomer = desk.join();
    desk.elect(0);
    desk.ask(0, 9, 1, Op::Admin(Admin::Add(node(newcomer))));
    desk.deliver_until(|desk| desk.cores[0].config().is_joint());
    desk
}

/// Section 6: while members are added, every old voter is in C_old; that does not make a wish to
/// remove one of them a part of the change.
#[test]
fn a_removal_is_no_part_of_an_addition() {
    let mut desk = growing(4);
    desk.ask(0, 8, 1, Op::Admin(Admin::Remove(node(2))));
    assert!(matches!(desk.answers(8)[..], [Reply::Refused(_)]));
    desk.deliver_all();
    assert_eq!(desk.answers(9), [&Reply::Changed], "the addition is done");
    let config = desk.cores[0].config();
    assert!(config.votes(node(2)) && config.votes(node(4)) && !config.is_joint());
}

/// What is part of the change under way is answered when that is done, even if others wait for it.
#[test]
fn everybody_who_waits_for_a_change_is_answered() {
    let mut desk = growing(4);
    desk.ask(0, 7, 1, Op::Admin(Admin::Add(node(4))));
    desk.ask(0, 8, 1, Op::Admin(Admin::Add(node(1))));
    assert!(desk.replies.is_empty(), "nothing is settled yet");
    desk.deliver_all();
    for client in [7, 8, 9] {
        assert_eq!(desk.answers(client), [&Reply::Changed], "client {client}");
    }
}

/// A learner may be sent away before it gets its vote; who wished for it hears so.
#[test]
fn an_addition_can_be_taken_back() {
    let mut desk = Desk::new(3, Options::default());
    let newcomer = desk.join();
    desk.elect(0);
    let dead = |envelope: &Envelope| envelope.1 == node(newcomer);
    desk.ask(0, 9, 1, Op::Admin(Admin::Add(node(newcomer))));
    desk.deliver(dead);
    desk.ask(0, 8, 1, Op::Admin(Admin::Remove(node(newcomer))));
    desk.deliver(dead);
    assert!(matches!(desk.answers(9)[..], [Reply::Refused(_)]));
    assert_eq!(desk.answers(8), [&Reply::Changed]);
    assert!(!desk.cores[0].config().knows(node(newcomer)));
}

/// Section 6: a leader that is not in C_new steps down once that is committed, even if somebody
/// still learns the log who never answers.
#[test]
fn a_learner_does_not_keep_a_removed_leader_in_office() {
    let mut desk = Desk::new(3, Options::default());
    let newcomer = desk.join();
    desk.elect(0);
    let dead = |envelope: &Envelope| envelope.1 == node(newcomer);
    desk.ask(0, 9, 1, Op::Admin(Admin::Add(node(newcomer))));
    desk.deliver(dead);
    desk.ask(0, 8, 1, Op::Admin(Admin::Remove(node(0))));
    desk.deliver(dead);
    assert!(!desk.cores[0].is_leader(), "C_new is committed without it");
    assert_eq!(desk.answers(8), [&Reply::Changed]);
    assert_eq!(desk.cores[1].config().voters, [node(1), node(2)]);
    desk.elect(1);
    desk.fire(1, Timer::Heartbeat);
    desk.deliver_all();
    let voters = &desk.cores[1].config().voters;
    assert_eq!(voters[..], [node(1), node(2), node(3)], "its successor goes on");
}

/// Section 6: a configuration is in effect as soon as it is in the log, and with it the newcomer's
/// duty to stand for election (section 5.2). Here nobody else can win: C_new is on 0, 1 and 4, and
/// 0 and 1 are gone.
#[test]
fn a_learner_that_becomes_a_voter_stands_for_election() {
    let mut desk = growing(4);
    let mut lost = 0;
    while desk.cores[0].config().is_joint() {
        // What is sent to it of C_old,new is lost, so that it gets both in one append.
        lost += desk.hold(|envelope| envelope.1 == node(4)).len();
        let (from, to, message) = desk.in_flight.pop_front().expect("a majority of both answers");
        let answers = desk.hand(from.index(), to.index(), message);
        desk.in_flight.extend(answers);
    }
    assert!(lost > 0);
    desk.hold(|envelope| [2, 3].contains(&envelope.1.index()));
    desk.deliver_until(|desk| desk.cores[4].config().voters.len() == 5);
    desk.in_flight.clear();
    assert_eq!(desk.cores[4].config().voters.len(), 5);
    assert_eq!(desk.cores[2].config().outgoing.len(), 4, "it has C_old,new at the most");
    desk.wait();
    desk.fire(4, Timer::Election);
    desk.deliver(|(_, to, _)| to.index() < 2);
    assert!(desk.cores[4].is_leader());
}

/// Thesis, section 4.2.2: a node that is being removed may be the only one with the newest log. Then
/// it has to stand for election, and its own vote does not count.
#[test]
fn a_node_that_is_being_removed_stands_for_election() {
    let mut desk = Desk::new(2, Options::default());
    desk.elect(0);
    desk.ask(0, 9, 1, Op::Admin(Admin::Remove(node(0))));
    desk.deliver_until(|desk| !desk.cores[0].config().is_joint());
    desk.in_flight.clear();
    assert!(desk.cores[1].config().is_joint(), "C_new is on node 0 alone");
    desk.restart(0);
    desk.wait();
    desk.fire(1, Timer::Election);
    desk.deliver_all();
    assert!(!desk.cores[1].is_leader(), "its log is too old");
    desk.fire(0, Timer::Election);
    assert_eq!(desk.in_flight.len(), 1, "its own vote is not enough");
    desk.deliver_all();
    assert_eq!(desk.cores[1].config().voters, [node(1)]);
    assert!(!desk.cores[0].is_leader(), "it steps down again");
    desk.elect(1);
}

/// A node that was removed learns that this is committed, so that it does not stand for election.
#[test]
fn a_removed_node_does_not_stand_for_election() {
    let mut desk = Desk::new(4, Options::default());
    desk.elect(0);
    desk.ask(0, 9, 1, Op::Admin(Admin::Remove(node(3))));
    desk.deliver_all();
    for _ in 0..3 {
        desk.fire(0, Timer::Heartbeat);
        desk.deliver_all();
    }
    desk.wait();
    desk.fire(3, Timer::Election);
    assert!(desk.in_flight.is_empty());
    desk.fire(0, Timer::Heartbeat);
    assert_eq!(desk.in_flight.len(), 2, "nobody speaks to it any more");
}

/// Section 6: "removed servers can disrupt the cluster". They do not where the leader is protected,
/// neither by their vote requests nor by what they answer to the leader.
#[test]
fn a_removed_node_deposes_nobody() {
    for (options, stays) in [(Options::default(), true), (unprotected(), false)] {
        let mut desk = Desk::new(4, options);
        desk.elect(0);
        desk.ask(0, 9, 1, Op::Admin(Admin::Remove(node(3))));
        desk.deliver(|(from, to, _)| from.index() == 3 || to.index() == 3);
        assert_eq!(desk.answers(9), [&Reply::Changed]);
        for _ in 0..3 {
            desk.fire(3, Timer::Election);
        }
        desk.deliver_all();
        if stays {
            desk.fire(0, Timer::Heartbeat);
            desk.deliver_all();
        }
        assert_eq!(desk.cores[0].is_leader(), stays);
    }
}

/// A node that has not heard the leader for long, perhaps because it was removed, sends no client
/// there: two such nodes could send a client back and forth forever.
#[test]
fn a_leader_that_was_not_heard_for_long_is_not_named() {
    let mut desk = Desk::new(3, Options::default());
    desk.elect(0);
    desk.ask(1, 4, 1, put("x", 5));
    desk.wait();
    desk.wait();
    desk.ask(1, 4, 1, put("x", 5));
    desk.ask(1, 5, 1, Op::Admin(Admin::Remove(node(2))));
    let nobody = Reply::NotLeader(None);
    assert_eq!(desk.answers(4), [&Reply::NotLeader(Some(node(0))), &nobody]);
    assert_eq!(desk.answers(5), [&nobody]);
}
