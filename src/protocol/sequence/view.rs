//! Views of a node: in full for the inspector, and as a few numbers for the picture.

use super::edits::{Entry, entries, node_of, shown_id, shown_name};
use super::state::{PeerState, Sequence};
use crate::base::wiring::summary;
use crate::base::{DescribeChoices, NodeId, Schema};
use crate::text::{Element, ElementId, Replica, Version};
use serde::Serialize;

/// The most letters, deleted ones included, that a view shows one by one.
const LETTERS_SHOWN: usize = 4_000;

/// A node in full.
#[derive(Clone, Debug, PartialEq, Serialize, Schema)]
#[schemars(rename = "SequenceView")]
pub struct View {
    /// The name of the node's role.
    pub role: &'static str,
    /// The name under which the node edits.
    pub name: String,
    /// The node's text.
    pub text: String,
    /// The number of visible letters.
    pub length: u32,
    /// The number of tombstones.
    pub deleted: u32,
    /// How many operations the node knows: one for each letter inserted or deleted.
    pub edits: u64,
    /// The document in order, deleted letters included: its first 4,000.
    pub runs: Vec<Run>,
    /// How many letters, deleted ones included, are left out there.
    pub left_out: u32,
    /// The node's version vector.
    pub version: Vec<Entry>,
    /// What the node knows about the other nodes.
    pub peers: Vec<Peer>,
    /// How many edits wait for others that they build on.
    pub waiting: u32,
    /// Where its clients' cursors are.
    pub carets: Vec<Caret>,
    /// Whether the node has an edit to undo.
    pub can_undo: bool,
}

/// Adjacent letters with the same author and visibility, which the same nodes know.
#[derive(Clone, Debug, PartialEq, Serialize, Schema)]
#[schemars(rename = "SequenceRun")]
pub struct Run {
    /// The identity of its first letter: the author's name and a number.
    pub id: String,
    /// The node that inserted it.
    pub node: NodeId,
    /// The letters.
    pub text: String,
    /// Whether they were deleted.
    pub deleted: bool,
    /// The nodes that have not confirmed the insertion of these letters.
    pub unknown_to: Vec<NodeId>,
}

/// What a node knows about another node.
#[derive(Clone, Debug, PartialEq, Serialize, Schema)]
#[schemars(rename = "SequencePeer")]
pub struct Peer {
    /// The other node.
    pub node: NodeId,
    /// The last version vector that the other node sent; null before the first one.
    pub version: Option<Vec<Entry>>,
    /// How many of this node's operations it was missing.
    pub lacks: u64,
    /// How many of the other node's operations this node is missing.
    pub ahead: u64,
}

/// A client's cursor.
#[derive(Clone, Debug, PartialEq, Serialize, Schema)]
#[schemars(rename = "SequenceCaret")]
pub struct Caret {
    /// The client.
    pub client: u32,
    /// The index of the letter after the cursor.
    pub at: u32,
}

/// Whether a node knows that there are edits which it lacks.
#[derive(Clone, Copy, DescribeChoices)]
pub(super) enum Role {
    /// Has a copy of the text.
    Replica,
    /// Knows that it is missing edits.
    Behind,
}

fn role(node: &Sequence) -> Role {
    if node.document.held_back() > 0 || ahead(node) > 0 { Role::Behind } else { Role::Replica }
}

/// The most operations that another node is known to have and this one is missing.
fn ahead(node: &Sequence) -> u64 {
    let heard = node.others.iter().filter_map(|other| other.version.as_deref());
    heard.map(|version| node.known.behind(version)).max().unwrap_or(0)
}

impl View {
    pub(super) fn of(node: &Sequence) -> View {
        let document = &node.document;
        let mut runs: Vec<Run> = Vec::new();
        let mut last: Option<Element> = None;
        let (mut letters, mut deleted) = (0, 0);
        for element in document.elements() {
            letters += 1;
            deleted += u32::from(!element.visible);
            if letters > LETTERS_SHOWN {
                continue;
            }
            let unknown_to = unknown_to(node, &element);
            if let (Some(run), Some(last)) = (runs.last_mut(), last)
                && last.id.replica == element.id.replica
                && last.visible == element.visible
                && run.unknown_to == unknown_to
            {
                run.text.push(element.letter);
            } else {
                runs.push(Run {
                    id: shown_id(element.id),
                    node: node_of(element.id.replica),
                    text: element.letter.to_string(),
                    deleted: !element.visible,
                    unknown_to,
                });
            }
            last = Some(element);
        }
        let mut scratch = node.clone();
        let clients: Vec<u32> = node.cursors.keys().copied().collect();
        let carets = clients.into_iter().map(|client| Caret { client, at: scratch.cursor(client) });
        View {
            role: Role::NAMES[role(node) as usize],
            name: shown_name(document.name()),
            text: document.text(),
            length: document.len() as u32,
            deleted,
            edits: document.history_len(),
            runs,
            left_out: letters.saturating_sub(LETTERS_SHOWN) as u32,
            version: entries(&node.known).collect(),
            peers: node.others.iter().map(|other| peer(node, other)).collect(),
            waiting: document.held_back() as u32,
            carets: carets.collect(),
            can_undo: document.can_undo(),
        }
    }
}

/// Adjacent letters with the same visibility, whose IDs follow each other.
#[derive(Serialize, Schema)]
#[schemars(rename = "SequenceSpan")]
pub(super) struct Span {
    /// The replica that inserted them.
    name: String,
    node: NodeId,
    /// The number of the first letter.
    first: u32,
    letters: String,
    deleted: bool,
}

/// The letters that a view shows, and as many visible ones after them, in a form that gives the ID
/// of each.
pub(super) fn spans(document: &Replica) -> Vec<Span> {
    let mut spans: Vec<Span> = Vec::new();
    let mut next = None;
    let shown =
        document.elements().enumerate().filter(|(at, it)| *at < LETTERS_SHOWN || it.visible);
    for (_, Element { id, letter, visible, .. }) in shown.take(2 * LETTERS_SHOWN) {
        match spans.last_mut() {
            Some(span) if next == Some((id, visible)) => span.letters.push(letter),
            _ => spans.push(Span {
                name: shown_name(id.replica),
                node: node_of(id.replica),
                first: id.seq,
                letters: letter.to_string(),
                deleted: !visible,
            }),
        }
        next = Some((ElementId { seq: id.seq.wrapping_add(1), ..id }, visible));
    }
    spans
}

/// The nodes that have not confirmed a letter.
fn unknown_to(node: &Sequence, element: &Element) -> Vec<NodeId> {
    let id = element.id;
    let author = node_of(id.replica);
    let unknown = node.others.iter().filter(|other| {
        let known = other.version.as_deref().map_or(0, |v| v.of(id.replica));
        // The author needs no confirmation.
        known <= id.seq && other.node != author
    });
    unknown.map(|other| other.node).collect()
}

fn peer(node: &Sequence, other: &PeerState) -> Peer {
    let nothing = Version::new();
    let version = other.version.as_deref();
    Peer {
        node: other.node,
        version: version.map(|version| entries(version).collect()),
        lacks: version.unwrap_or(&nothing).behind(&node.known),
        ahead: version.map_or(0, |version| node.known.behind(version)),
    }
}

summary! {
    /// The epoch is a hash of the text.
    fn summary(node: &Sequence) {
        let is_complete = |version: &Version| version.covers(&node.known);
        let lacks = |other: &&PeerState| !other.version.as_deref().is_some_and(is_complete);
        [
            role: role(node) as u8,
            epoch: text_hash(&node.document.text()),
            length: node.document.len(),
            edits: node.document.history_len(),
            waiting: node.document.held_back(),
            ahead: ahead(node),
            lacking: node.others.iter().filter(lacks).count(),
        ]
    }
}

/// The hash of a text (FNV-1a); 0 for the empty text.
fn text_hash(text: &str) -> u32 {
    const BASIS: u32 = 0x811c_9dc5;
    let step = |hash: u32, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    text.bytes().fold(BASIS, step) ^ BASIS
}

/// What a clone does not share, once either of the two is edited.
pub(super) fn weight(node: &Sequence) -> usize {
    let document = 4_096 + node.document.history_len() as usize * 4;
    size_of::<Sequence>() + document + node.others.len() * 64 + node.sessions.len() * 64
}
