//! Sites, such as data centres: groups of nodes and clients with a distance between them.
//!
//! A distance is added to the latency of each message between two sites. It is no property of a link, so no action on
//! links can remove it, and a node that moves takes its links along. With a `latency_ms` of 5 to 15 and a distance of
//! 20 ms, a message takes 5 to 15 ms within a site, and 25 to 35 ms to the other one.

use super::action::Action;
use super::client::CLIENTS_MAX;
use super::trace::Peer;
use crate::base::{ClientId, InvalidValue, Micros, NodeId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

const SITES_MAX: usize = 16;

/// The most characters in a site's name.
const NAME_MAX: usize = 40;

/// A place with nodes and clients. Within it, messages take the `latency_ms` of `network` or `clients`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Site {
    /// Its name, of 1 to 40 characters.
    pub name: String,
    /// Its nodes at first. Each of the first nodes is in exactly one site. A node that joins starts in the first site.
    #[serde(default)]
    pub nodes: Vec<NodeId>,
    /// Its clients at first. A client that no site names is in the first site.
    #[serde(default)]
    pub clients: Vec<ClientId>,
    /// For other sites by name: the milliseconds that are added to each message to or from there. Of two sites, exactly
    /// one names the other.
    #[serde(default, rename = "distance_ms", skip_serializing_if = "BTreeMap::is_empty")]
    pub distances: BTreeMap<String, Micros>,
}

/// A site at one moment of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SiteSummary {
    /// Its name.
    pub name: String,
    /// The nodes that are there.
    pub nodes: Vec<NodeId>,
    /// The clients that exist, and are there.
    pub clients: Vec<ClientId>,
    /// The distance to each site, in their order.
    #[serde(rename = "distance_ms")]
    pub distances: Vec<Micros>,
}

/// The sites of a run, and who is where.
#[derive(Clone, Debug, Default)]
pub struct Sites {
    names: Vec<String>,
    /// `distances[from * names.len() + to]`.
    distances: Vec<Option<Micros>>,
    /// The site of each node, and of each client, by its number. All others are in the first site.
    homes: [Vec<Option<u8>>; 2],
}

/// Where [`Sites::homes`] has a node or a client.
fn slot(peer: Peer) -> (usize, usize) {
    match peer {
        Peer::Node(node) => (0, node.index()),
        Peer::Client(client) => (1, client as usize),
    }
}

/// Each of `count` nodes once, beginning with `first`.
pub(super) fn round_from(first: NodeId, count: usize) -> impl Iterator<Item = NodeId> {
    (0..count).map(move |k| NodeId(((first.index() + k) % count) as u16))
}

fn refuse<T>(path: &str, found: String, expected: &str) -> Result<T, InvalidValue> {
    Err(InvalidValue::new(path, found, expected))
}

impl Sites {
    /// Checks the sites of a scenario with so many `nodes`.
    pub(crate) fn new(list: &[Site], nodes: u16) -> Result<Sites, InvalidValue> {
        let count = list.len();
        if count > SITES_MAX {
            return refuse("sites", format!("{count} sites"), &format!("at most {SITES_MAX}"));
        }
        let names = list.iter().map(|site| site.name.clone()).collect();
        let mut sites = Sites { names, distances: vec![None; count * count], ..Sites::default() };
        for (number, site) in list.iter().enumerate() {
            sites.add(number, site, nodes).map_err(|it| it.under(&format!("sites[{number}]")))?;
        }
        if let Some(place) = sites.distances.iter().position(Option::is_none) {
            let path = format!("sites[{}].distance_ms", place % count);
            let expected = format!("the distance to {:?}", sites.names[place / count]);
            return refuse(&path, "nothing".into(), &expected);
        }
        let is_homeless = |node: &NodeId| count > 0 && sites.home(Peer::Node(*node)).is_none();
        match NodeId::first(nodes.into()).find(is_homeless) {
            Some(node) => {
                refuse("sites", format!("no site with node {node}"), "a site for each node")
            }
            None => Ok(sites),
        }
    }

    fn add(&mut self, number: usize, site: &Site, nodes: u16) -> Result<(), InvalidValue> {
        let length = site.name.chars().count();
        if site.name.trim().is_empty() || length > NAME_MAX || site.name.contains(char::is_control)
        {
            let found = format!("{:?}", String::from_iter(site.name.chars().take(2 * NAME_MAX)));
            return refuse(
                "name",
                found,
                &format!("a name of 1 to {NAME_MAX} characters on one line"),
            );
        }
        if self.names[..number].contains(&site.name) {
            return refuse("name", format!("{:?}", site.name), "a name that no other site has");
        }
        let members = site.nodes.iter().map(|node| Peer::Node(*node)).enumerate();
        let clients = site.clients.iter().map(|client| Peer::Client(*client)).enumerate();
        for (place, peer) in members.chain(clients) {
            let (kind, id) = slot(peer);
            let (noun, end) =
                [("node", usize::from(nodes)), ("client", CLIENTS_MAX as usize)][kind];
            let path = format!("{noun}s[{place}]");
            if id >= end {
                let expected = format!("a {noun} from 0 to {}", end.saturating_sub(1));
                return refuse(&path, id.to_string(), &expected);
            }
            if self.home(peer).is_some() {
                return refuse(
                    &path,
                    format!("{noun} {id} for the second time"),
                    "one site for each",
                );
            }
            self.put(peer, number);
        }
        let count = self.names.len();
        self.distances[number * count + number] = Some(Micros::ZERO);
        for (name, distance) in &site.distances {
            let other = self.find("distance_ms", name)?;
            if self.distances[number * count + other].replace(*distance).is_some() {
                let found = format!("a distance to {name:?}, which is known already");
                return refuse("distance_ms", found, "one distance for each two sites");
            }
            self.distances[other * count + number] = Some(*distance);
        }
        Ok(())
    }

    /// The number of a site, whose name stands at `path`.
    fn find(&self, path: &str, name: &str) -> Result<usize, InvalidValue> {
        self.names.iter().position(|known| known == name).ok_or_else(|| {
            let expected = match self.is_empty() {
                true => "a scenario with `sites`".into(),
                false => format!("one of {}", self.names.join(", ")),
            };
            InvalidValue::new(path, format!("{name:?}"), expected)
        })
    }

    /// Whom an action moves, and to which site. Refuses a site that does not exist.
    pub(crate) fn move_of(&self, action: &Action) -> Result<Option<(Peer, usize)>, InvalidValue> {
        let (peer, site) = match action {
            Action::Move { node, site } => (Peer::Node(*node), site),
            Action::MoveClient { client, site } => (Peer::Client(*client), site),
            _ => return Ok(None),
        };
        Ok(Some((peer, self.find("site", site)?)))
    }

    /// Carries out a move.
    pub(super) fn perform(&mut self, action: &Action) {
        if let Ok(Some((peer, site))) = self.move_of(action) {
            self.put(peer, site);
        }
    }

    fn put(&mut self, peer: Peer, site: usize) {
        let (kind, id) = slot(peer);
        let homes = &mut self.homes[kind];
        homes.resize(homes.len().max(id + 1), None);
        homes[id] = Some(site as u8);
    }

    fn home(&self, peer: Peer) -> Option<usize> {
        let (kind, id) = slot(peer);
        self.homes[kind].get(id)?.map(usize::from)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.names.is_empty()
    }

    /// The time that is added to a message between two ends.
    #[inline]
    pub(super) fn distance(&self, (from, to): (Peer, Peer)) -> Micros {
        if self.is_empty() {
            return Micros::ZERO;
        }
        let [from, to] = [from, to].map(|peer| self.home(peer).unwrap_or(0));
        self.distances[from * self.names.len() + to].unwrap_or_default()
    }

    /// The node that is nearest to a client. Among equals it is the first from `first` on, so without sites it is `first`.
    pub(super) fn nearest(&self, client: ClientId, first: NodeId, nodes: usize) -> NodeId {
        let distance = |node: &NodeId| self.distance((Peer::Client(client), Peer::Node(*node)));
        round_from(first, nodes).min_by_key(distance).unwrap_or(first)
    }

    /// The first node from `first` on that is in another site than `node`.
    pub(super) fn elsewhere(&self, node: NodeId, first: NodeId, nodes: usize) -> Option<NodeId> {
        let site = |node| self.home(Peer::Node(node)).unwrap_or(0);
        round_from(first, nodes).find(|other| site(*other) != site(node))
    }

    /// The greatest distance between two sites.
    #[cfg(feature = "hunt")]
    pub(super) fn width(&self) -> Micros {
        self.distances.iter().flatten().copied().max().unwrap_or_default()
    }

    /// Each site with those of the first `nodes` nodes and `clients` clients that are there.
    pub(super) fn summaries(&self, nodes: usize, clients: usize) -> Vec<SiteSummary> {
        let summary = |(number, name): (usize, &String)| {
            let is_here = |peer| self.home(peer).unwrap_or(0) == number;
            let distances = &self.distances[number * self.names.len()..][..self.names.len()];
            SiteSummary {
                name: name.clone(),
                nodes: NodeId::first(nodes).filter(|node| is_here(Peer::Node(*node))).collect(),
                clients: (0..clients as u32).filter(|it| is_here(Peer::Client(*it))).collect(),
                distances: distances.iter().flatten().copied().collect(),
            }
        };
        self.names.iter().enumerate().map(summary).collect()
    }
}
