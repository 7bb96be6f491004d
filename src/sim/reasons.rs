//! Finds the action that caused the loss of a message.

use super::action::Action;
use super::network::Loss;
use super::run::Run;
use super::trace::{EventKind, Flight, Peer};
use crate::base::Core;

impl<C: Core> Run<C> {
    /// The action that caused the loss of a message: it crashed the receiver, cut the link, set its
    /// loss rate, or dropped the message. No message connects that action with the loss, so the
    /// trace does not list it as a cause.
    pub(super) fn lost_for(&self, flight: &Flight<C>) -> Option<u32> {
        let ending = self.trace.events.get(flight.ended as usize)?;
        let EventKind::Lose(_, why) = ending.kind else {
            return None;
        };
        // A message is lost if its link is cut when it is sent or when it would arrive.
        let sent = flight.sent_by.saturating_add(1);
        match why {
            Loss::Down => self.since(flight.ended, flight, |action| match action {
                Action::Crash { node } | Action::DiskLoss { node } => {
                    (flight.to() == Peer::Node(*node)).then_some(true)
                }
                Action::Restart { node } => (flight.to() == Peer::Node(*node)).then_some(false),
                _ => None,
            }),
            Loss::Cut => {
                let cuts = |action: &Action| match flight.ends() {
                    (Peer::Node(from), Peer::Node(to)) => action.cuts(from, to),
                    (Peer::Client(client), Peer::Node(node))
                    | (Peer::Node(node), Peer::Client(client)) => action.cuts_client(client, node),
                    (Peer::Client(_), Peer::Client(_)) => None,
                };
                let found = self.since(sent, flight, cuts);
                found.or_else(|| self.since(flight.ended, flight, cuts))
            }
            Loss::Chance => self
                .actions_before(sent, flight)
                .find(|(_, action)| sets_loss(action, flight.ends()))
                .map(|(id, _)| id),
            Loss::ByHand => Some(ending.cause),
            Loss::Nobody => None,
        }
    }

    /// The last action before event `until` that changed a condition. `what` says whether the
    /// condition holds after an action, or `None` if the action does not change it.
    fn since(
        &self,
        until: u32,
        flight: &Flight<C>,
        what: impl Fn(&Action) -> Option<bool>,
    ) -> Option<u32> {
        self.actions_before(until, flight)
            .filter_map(|(id, action)| what(action).map(|holds| (id, holds)))
            .take_while(|(_, holds)| *holds)
            .last()
            .map(|(id, _)| id)
    }

    /// The actions before event `until`, the latest first, while both ends of a message existed.
    fn actions_before(
        &self,
        until: u32,
        flight: &Flight<C>,
    ) -> impl Iterator<Item = (u32, &Action)> {
        let (from, to) = flight.ends();
        let trace = &self.trace;
        // A new node starts in the event after its action.
        let starts_end = move |id: u32| {
            let boot = trace.events.get(id as usize + 1).filter(|_| id + 1 < until);
            boot.is_some_and(|boot| [from, to].contains(&boot.spot.into()))
        };
        let before = &trace.action_events[..trace.action_events.partition_point(|id| *id < until)];
        let done = before.iter().rev().filter_map(|id| match trace.events[*id as usize].kind {
            EventKind::Action(number, true) => Some((*id, &trace.actions[number as usize])),
            _ => None,
        });
        done.take_while(move |(id, action)| !(action.starts_node() && starts_end(*id)))
    }
}

/// Whether an action sets the loss rate from one end to the other.
fn sets_loss(action: &Action, ends: (Peer, Peer)) -> bool {
    let Action::Link { from, to, loss: Some(_), .. } = action else {
        return false;
    };
    match ends {
        (Peer::Node(a), Peer::Node(b)) => {
            from.is_none_or(|from| from == a) && to.is_none_or(|to| to == b)
        }
        // Messages between clients and nodes have the loss rate that is set for all links.
        _ => from.is_none() && to.is_none(),
    }
}
