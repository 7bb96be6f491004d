//! The network: it decides the fate of the n-th message on each link. It sees numbers, never
//! contents.

use super::sites::Sites;
use super::trace::Peer;
use crate::base::{Chance, ClientId, Micros, NodeId, Ratio};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// How a link carries messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
pub struct Conditions {
    /// Least and greatest latency in milliseconds; each message draws its own.
    #[serde(rename = "latency_ms")]
    pub latency: [Micros; 2],
    /// The share of messages lost.
    pub loss: Ratio,
    /// The share of messages delivered twice.
    pub duplicate: Ratio,
    /// The share of messages that may overtake those before them; the others keep their order.
    pub reorder: Ratio,
}

impl Default for Conditions {
    /// 5 to 15 ms, in order, nothing lost and nothing twice.
    fn default() -> Conditions {
        Conditions {
            latency: [Micros::from_ms(5), Micros::from_ms(15)],
            loss: Ratio::ZERO,
            duplicate: Ratio::ZERO,
            reorder: Ratio::ZERO,
        }
    }
}

/// The fate of a message: when it arrives, or when and why it is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Fate {
    /// When it arrives or is lost; `NEVER` where it waits for manual delivery.
    pub due: Micros,
    /// Why it will be lost, if it will be.
    pub lost: Option<Loss>,
    /// When a second copy arrives.
    pub copy_due: Option<Micros>,
}

/// Why a message did not arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Loss {
    /// The network lost it by chance.
    Chance,
    /// The link is cut.
    Cut,
    /// The receiver is down.
    Down,
    /// A user or a script dropped it.
    ByHand,
    /// There is no such receiver.
    Nobody,
}

impl Loss {
    /// All reasons, in the order of their numbers.
    pub const ALL: [Loss; 5] = [Loss::Chance, Loss::Cut, Loss::Down, Loss::ByHand, Loss::Nobody];

    /// The reason in a few words, as reports show it.
    pub const fn name(self) -> &'static str {
        match self {
            Loss::Chance => "lost by chance",
            Loss::Cut => "link cut",
            Loss::Down => "receiver down",
            Loss::ByHand => "dropped by hand",
            Loss::Nobody => "no such receiver",
        }
    }
}

/// One direction of a link between two nodes.
#[derive(Clone, Copy, Debug)]
struct Link {
    chance: Chance,
    last_due: Micros,
    sent: u32,
    conditions: u32,
    cut: bool,
}

/// All links between nodes.
#[derive(Clone, Debug)]
pub(super) struct Network {
    chance: Chance,
    nodes: usize,
    /// `links[from * nodes + to]`.
    links: Vec<Link>,
    /// Conditions by number. Links have condition 0 unless an action sets another one.
    conditions: Vec<Conditions>,
    cuts: usize,
    /// The links between clients and nodes that are cut, in both directions.
    client_cuts: BTreeSet<(ClientId, NodeId)>,
    pub manual: bool,
    /// The share of lost messages between clients and nodes.
    pub client_loss: Ratio,
    pub sites: Sites,
}

impl Network {
    pub(super) fn new(seed: u64, nodes: usize, conditions: Conditions, manual: bool) -> Network {
        let chance = Chance::from_seed(seed).of(0x6c69_6e6b);
        let links = Vec::new();
        let mut network = Network {
            chance,
            nodes: 0,
            links,
            conditions: vec![conditions],
            cuts: 0,
            client_cuts: BTreeSet::new(),
            manual,
            client_loss: conditions.loss,
            sites: Sites::default(),
        };
        network.grow(nodes);
        network
    }

    /// Makes room for `nodes` nodes. Existing links stay as they are.
    pub(super) fn grow(&mut self, nodes: usize) {
        let old = std::mem::take(&mut self.links);
        let was = self.nodes;
        self.links = (0..nodes * nodes)
            .map(|place| match (place / nodes, place % nodes) {
                (from, to) if from < was && to < was => old[from * was + to],
                (from, to) => Link {
                    chance: self.chance.of(from as u64).of(to as u64),
                    last_due: Micros::ZERO,
                    sent: 0,
                    conditions: 0,
                    cut: false,
                },
            })
            .collect();
        self.nodes = nodes;
    }

    fn link_mut(&mut self, from: NodeId, to: NodeId) -> &mut Link {
        &mut self.links[from.index() * self.nodes + to.index()]
    }

    /// The least and greatest latency of a link, with the distance between its ends.
    #[inline]
    pub(super) fn latency_range(&self, from: NodeId, to: NodeId) -> [Micros; 2] {
        let link = &self.links[from.index() * self.nodes + to.index()];
        let distance = self.sites.distance((Peer::Node(from), Peer::Node(to)));
        self.conditions[link.conditions as usize].latency.map(|own| own + distance)
    }

    /// The directed links that an action has made slower than they were at the start.
    pub(super) fn slow_links(&self) -> Vec<[NodeId; 2]> {
        let greatest = |conditions: u32| self.conditions[conditions as usize].latency[1];
        (0..self.links.len())
            .filter(|&place| greatest(self.links[place].conditions) > greatest(0))
            .map(|place| [place / self.nodes, place % self.nodes].map(|end| NodeId(end as u16)))
            .collect()
    }

    /// The fate of the next message on a link, sent at this moment.
    #[inline]
    pub(super) fn fate(&mut self, from: NodeId, to: NodeId, now: Micros) -> Fate {
        let place = from.index() * self.nodes + to.index();
        let [low, high] = self.latency_range(from, to);
        let Network { links, conditions, manual, .. } = self;
        let link = &mut links[place];
        let conditions = &conditions[link.conditions as usize];
        let n = u64::from(link.sent) * 8;
        link.sent += 1;
        let latency = |draw| Micros(link.chance.between(n + draw, low.0, high.0));
        let travel = latency(0);
        if link.cut || link.chance.happens(n + 1, conditions.loss) {
            let why = if link.cut { Loss::Cut } else { Loss::Chance };
            let due = now + Micros(travel.0 / 2);
            return Fate { due, lost: Some(why), copy_due: None };
        }
        if *manual {
            return Fate { due: Micros::NEVER, lost: None, copy_due: None };
        }
        let mut due = now + travel;
        if !link.chance.happens(n + 2, conditions.reorder) {
            due = due.max(link.last_due);
            link.last_due = due;
        }
        let twice = link.chance.happens(n + 3, conditions.duplicate);
        Fate { due, lost: None, copy_due: twice.then(|| now + travel + latency(4)) }
    }

    /// A latency for a copy that an action made, or for a message that was released: the next one
    /// of the link.
    pub(super) fn latency(&mut self, from: NodeId, to: NodeId) -> Micros {
        let [low, high] = self.latency_range(from, to);
        let link = self.link_mut(from, to);
        let n = u64::from(link.sent) * 8;
        link.sent += 1;
        Micros(link.chance.between(n + 5, low.0, high.0))
    }

    pub(super) fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        let known = from.index() < self.nodes && to.index() < self.nodes;
        self.cuts > 0 && known && self.links[from.index() * self.nodes + to.index()].cut
    }

    /// What is wrong with the network, and what ends that. Nothing is wrong if no link is cut, loses messages, reorders them
    /// or is slower than at the start. The links of one node may be slower, up to `distant`.
    #[cfg(feature = "hunt")]
    pub(super) fn fault(&self, distant: Micros) -> Option<&'static str> {
        let usual = self.conditions[0].latency[1];
        let link = |(place, link): (usize, &Link)| {
            ([place / self.nodes, place % self.nodes], &self.conditions[link.conditions as usize])
        };
        // No message uses the link from a node to itself, and no action changes it.
        let links = self.links.iter().enumerate().map(link).filter(|([from, to], _)| from != to);
        let any = |is_bad: &dyn Fn(&Conditions) -> bool| links.clone().any(|(_, it)| is_bad(it));
        let slow = self.slow_links();
        let has_all_slow_links = |node| slow.iter().all(|ends| ends.contains(&node));
        if self.cuts > 0 || !self.client_cuts.is_empty() {
            Some("a link is cut. `heal` ends that")
        } else if self.manual {
            Some("the network is `manual`")
        } else if self.client_loss > Ratio::ZERO || any(&|it| it.loss > Ratio::ZERO) {
            Some("messages get lost. A `link` for all nodes with `loss` 0 ends that")
        } else if any(&|it| it.reorder > Ratio::ZERO) {
            Some("messages overtake each other. A `link` with `reorder` 0 ends that")
        } else if any(&|it| it.latency[1] > usual.max(distant))
            || !NodeId::first(self.nodes).any(has_all_slow_links)
        {
            Some("a link is slower than `network` says. A `link` with that `latency_ms` ends that")
        } else {
            None
        }
    }

    /// Whether the network has no fault, and at most `latency`. The links of one node may be slower, up to `distant`.
    /// Both bounds include the greatest distance between sites, so they hold wherever the nodes are.
    #[cfg(feature = "hunt")]
    pub(super) fn is_timely(&self, latency: Micros, distant: Micros) -> bool {
        let width = self.sites.width();
        self.conditions[0].latency[1] + width <= latency
            && self.fault(distant.since(width)).is_none()
    }

    /// From this moment on random numbers come from another seed.
    pub(super) fn reseed(&mut self, seed: u64) {
        self.chance = Chance::from_seed(seed).of(0x6c69_6e6b);
        let nodes = self.nodes.max(1);
        for (place, link) in self.links.iter_mut().enumerate() {
            let (from, to) = (place / nodes, place % nodes);
            link.chance = self.chance.of(from as u64).of(to as u64);
        }
    }

    /// Cuts or mends the links that `cuts` selects. Returns whether a link has changed.
    pub(super) fn set_cuts(&mut self, cuts: impl Fn(NodeId, NodeId) -> Option<bool>) -> bool {
        let mut changed = false;
        for from in NodeId::first(self.nodes) {
            for to in NodeId::first(self.nodes) {
                if from != to
                    && let Some(cut) = cuts(from, to)
                {
                    changed |= std::mem::replace(&mut self.link_mut(from, to).cut, cut) != cut;
                }
            }
        }
        self.cuts = self.links.iter().filter(|link| link.cut).count();
        changed
    }

    /// Cuts the links between a client and `nodes`. Returns whether a link has changed.
    pub(super) fn cut_client(&mut self, client: ClientId, nodes: &[NodeId]) -> bool {
        let before = self.client_cuts.len();
        self.client_cuts.extend(nodes.iter().map(|node| (client, *node)));
        self.client_cuts.len() != before
    }

    /// Mends the links of the clients that `which` selects. Returns whether a link has changed.
    pub(super) fn mend_clients(&mut self, which: impl Fn(ClientId) -> bool) -> bool {
        let before = self.client_cuts.len();
        self.client_cuts.retain(|(client, _)| !which(*client));
        self.client_cuts.len() != before
    }

    /// Whether the link between two ends of a message is cut.
    #[inline]
    pub(super) fn is_cut_between(&self, ends: (Peer, Peer)) -> bool {
        match ends {
            (Peer::Node(from), Peer::Node(to)) => self.is_cut(from, to),
            (Peer::Client(client), Peer::Node(node)) | (Peer::Node(node), Peer::Client(client)) => {
                self.client_cuts.contains(&(client, node))
            }
            (Peer::Client(_), Peer::Client(_)) => false,
        }
    }

    /// Whether a client can reach every node.
    pub(super) fn reaches_all(&self, client: ClientId) -> bool {
        let own = (client, NodeId(0))..=(client, NodeId(u16::MAX));
        self.client_cuts.range(own).next().is_none()
    }

    /// The directed links that are cut.
    pub(super) fn cut_links(&self) -> impl Iterator<Item = (NodeId, NodeId)> + '_ {
        let places = if self.cuts == 0 { 0 } else { self.links.len() };
        (0..places)
            .filter(|&place| self.links[place].cut)
            .map(|place| (NodeId((place / self.nodes) as u16), NodeId((place % self.nodes) as u16)))
    }

    /// Changes the conditions of the links that `which` selects.
    pub(super) fn set_conditions(
        &mut self,
        change: impl Fn(&mut Conditions),
        which: impl Fn(NodeId, NodeId) -> bool,
    ) {
        for from in NodeId::first(self.nodes) {
            for to in NodeId::first(self.nodes) {
                if from == to || !which(from, to) {
                    continue;
                }
                let known = self.link_mut(from, to).conditions;
                let mut changed = self.conditions[known as usize];
                change(&mut changed);
                let number = self.conditions.iter().position(|known| *known == changed);
                let number = number.unwrap_or_else(|| {
                    self.conditions.push(changed);
                    self.conditions.len() - 1
                });
                self.link_mut(from, to).conditions = number as u32;
            }
        }
    }

    /// Roughly how many bytes a clone takes.
    pub(super) fn weight(&self) -> usize {
        self.links.len() * size_of::<Link>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: NodeId = NodeId(0);
    const B: NodeId = NodeId(1);

    fn ratio(parts: u32) -> Ratio {
        Ratio::from_millionths(parts).expect("at most one million")
    }

    #[test]
    fn the_fate_of_a_message_depends_on_its_link_and_number_alone() {
        let mut one = Network::new(5, 3, Conditions::default(), false);
        let mut two = Network::new(5, 3, Conditions::default(), false);
        let fates: Vec<_> = (0..50).map(|_| one.fate(A, B, Micros::ZERO)).collect();
        for fate in fates {
            two.fate(B, A, Micros(3));
            assert_eq!(two.fate(A, B, Micros::ZERO), fate);
        }
    }

    #[test]
    fn links_keep_their_order_by_default() {
        let mut network = Network::new(5, 2, Conditions::default(), false);
        let dues: Vec<_> = (0..200).map(|t| network.fate(A, B, Micros(t)).due).collect();
        assert!(dues.is_sorted());
        network.set_conditions(|c| c.reorder = ratio(1_000_000), |_, _| true);
        let dues: Vec<_> = (0..200).map(|t| network.fate(A, B, Micros(t)).due).collect();
        assert!(!dues.is_sorted());
    }

    #[test]
    fn cuts_are_one_way_and_survive_growth() {
        let mut network = Network::new(5, 2, Conditions::default(), false);
        network.set_cuts(|from, to| ((from, to) == (A, B)).then_some(true));
        network.grow(3);
        assert_eq!(network.fate(A, B, Micros::ZERO).lost, Some(Loss::Cut));
        assert_eq!(network.fate(B, A, Micros::ZERO).lost, None);
        assert_eq!(network.cut_links().collect::<Vec<_>>(), [(A, B)]);
        network.set_cuts(|_, _| Some(false));
        assert!(!network.is_cut(A, B));
    }

    #[cfg(feature = "hunt")]
    #[test]
    fn a_network_that_is_slower_or_reorders_is_not_whole() {
        type Change = fn(&mut Conditions);
        let changes: [(Change, bool); 4] = [
            (|_| (), true),
            (|c| c.latency = [Micros::ZERO; 2], true),
            (|c| c.latency[1] = Micros::from_ms(3_000), false),
            (|c| c.reorder = ratio(1), false),
        ];
        for (change, whole) in changes {
            let mut network = Network::new(9, 2, Conditions::default(), false);
            network.set_conditions(change, |from, _| from == A);
            assert_eq!(network.fault(Micros::ZERO).is_none(), whole);
        }
    }

    #[cfg(feature = "hunt")]
    #[test]
    fn a_timely_network_has_at_most_one_distant_node() {
        let [latency, distant] = [25, 50].map(Micros::from_ms);
        let mut network = Network::new(9, 4, Conditions::default(), false);
        network.set_conditions(|c| c.latency[1] = distant, |from, to| from == A || to == A);
        assert!(network.is_timely(latency, distant) && !network.is_timely(latency, latency));
        network.set_conditions(|c| c.latency[1] = distant, |from, _| from == B);
        assert!(!network.is_timely(latency, distant));
    }

    #[test]
    fn loss_and_duplication_come_as_often_as_asked() {
        let conditions =
            Conditions { loss: ratio(200_000), duplicate: ratio(100_000), ..Default::default() };
        let mut network = Network::new(9, 2, conditions, false);
        let fates: Vec<_> = (0..10_000).map(|_| network.fate(A, B, Micros::ZERO)).collect();
        let lost = fates.iter().filter(|fate| fate.lost.is_some()).count();
        let twice = fates.iter().filter(|fate| fate.copy_due.is_some()).count();
        assert!((1_850..2_150).contains(&lost), "{lost}");
        assert!((700..900).contains(&twice), "{twice}");
    }
}
