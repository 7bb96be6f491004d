//! What each writer had seen, moved and chosen.
//!
//! Each replica appends to a list of entries of its own. Its bytes travel beside the text, in pages that only grow. So
//! pages may arrive in any order and any number of times, and a reader uses the entries up to the first gap.

use super::entry::{Choice, Entry, Move, Names};
use crate::text::encode::bytes::Reader;
use crate::text::id::Id;
use crate::text::oplog::{Op, Piece, Run};
use crate::text::{ElementId, ME, Replica, ReplicaId, Version};
use std::collections::BTreeMap;
use std::ops::Range;

/// The size of a full page. A new entry sends its whole page again.
const PAGE_BYTES: usize = 240;
/// Others' edits at a greater distance from the cursor, in scalars, do not interrupt typing with a sighting.
const NEAR: u32 = 80;
/// With more runs of new operations than this, recording a sighting is cheaper than looking where they are.
const NEWS_MAX: usize = 64;

/// The journals of all writers of a text. Use it with one replica.
#[derive(Clone, Debug, Default)]
pub struct Journal {
    writers: BTreeMap<ReplicaId, Writer>,
    /// Whether some writer's base is not looked up yet.
    has_open_bases: bool,
    /// How many of our own operations the sightings describe.
    recorded: u32,
    /// How many operations of each replica we had at our last edit, in the order of the replica's table.
    received: Vec<u32>,
    /// How many bytes of our own journal the caller has taken, and how many a sync.
    taken: [usize; 2],
    /// How many choices the last repair knew.
    pub(super) repaired: usize,
    /// The end of the operations of our latest choice that has lost.
    pub(super) overruled: Option<u32>,
    /// What [`arrived`](Journal::arrived) was when the lines were last mended.
    pub(super) mended: u64,
    /// The same for the last search for void edits.
    pub(super) voided: u64,
}

/// One writer's journal, as far as it has arrived.
#[derive(Clone, Debug, Default)]
struct Writer {
    bytes: Vec<u8>,
    /// Pages that arrived after a gap.
    early: BTreeMap<usize, Vec<u8>>,
    /// How many of the bytes are read into the fields below.
    read: usize,
    names: Names,
    base: Option<(ReplicaId, u32)>,
    /// What the base stands for; `None` until the journal that it names has arrived.
    start: Option<Version>,
    /// For each sighting, the first operation after it.
    sightings: Vec<u32>,
    /// For each other replica, the sightings that raised its count, with that count.
    counts: BTreeMap<ReplicaId, Vec<(u32, u32)>>,
    moves: Vec<Move>,
    /// Each with the last sighting before it.
    choices: Vec<(u32, Choice)>,
    mends_lines: bool,
    /// The starts and ends of its undos, in order.
    undo_bounds: Vec<u32>,
}

/// The operations that a writer had at some moment.
#[derive(Clone, Copy, Debug)]
pub(super) struct View<'a> {
    pub writer: ReplicaId,
    pub mends_lines: bool,
    own: u32,
    sighting: u32,
    start: &'a Version,
    counts: &'a BTreeMap<ReplicaId, Vec<(u32, u32)>>,
}

impl View<'_> {
    pub fn count(&self, replica: ReplicaId) -> u32 {
        if replica == self.writer {
            return self.own;
        }
        let counts = self.counts.get(&replica).map_or(&[][..], Vec::as_slice);
        let earlier = &counts[..counts.partition_point(|&(at, _)| at <= self.sighting)];
        earlier.last().map_or_else(|| self.start.of(replica), |&(_, count)| count)
    }

    pub fn has(&self, op: ElementId) -> bool {
        op.seq < self.count(op.replica)
    }

    /// The same view, with all operations of its own writer.
    pub fn with_later_edits(self) -> Self {
        View { own: u32::MAX, ..self }
    }

    /// The same view, with this many operations of its own writer.
    pub fn with_edits(self, own: u32) -> Self {
        View { own, ..self }
    }

    /// The operations of the others.
    pub fn received(&self) -> Version {
        let mut version = self.start.clone();
        for &replica in self.counts.keys().filter(|&&replica| replica != self.writer) {
            version.set(replica, self.count(replica));
        }
        version
    }
}

impl Journal {
    /// Takes a page of a writer's journal. Reading stops at an invalid entry.
    pub fn read(&mut self, writer: ReplicaId, page: usize, bytes: &[u8]) {
        let journal = self.writers.entry(writer).or_default();
        journal.add_page(page, bytes);
        self.has_open_bases |= journal.start.is_none();
        self.look_up_bases();
    }

    /// Records what `replica` had seen when it made its latest operations. Call this after each edit, before the
    /// replica applies others' changes.
    pub fn record(&mut self, replica: &mut Replica) {
        for choice in std::mem::take(&mut replica.steps.toggled) {
            self.append(replica.name(), &Entry::Toggle(choice));
        }
        let ops = replica.log.next(ME);
        if ops == self.recorded {
            return;
        }
        if !self.types_on_undisturbed(replica) {
            self.record_sighting(replica);
        }
        for seq in std::mem::take(&mut replica.steps.undo_bounds) {
            self.append(replica.name(), &Entry::UndoBound(seq));
        }
        self.recorded = ops;
        self.received.clear();
        self.received.extend(replica.log.agents.iter().map(|agent| agent.next));
    }

    /// The pages of `writer`, our own replica, that have changed since the last call, with their numbers.
    pub fn take_pages(&mut self, writer: ReplicaId) -> Vec<(usize, Vec<u8>)> {
        self.take_pages_for(writer, false)
    }

    /// The caller and `TabSync` each receive every page, in any order of calls.
    pub fn take_pages_for(&mut self, writer: ReplicaId, is_sync: bool) -> Vec<(usize, Vec<u8>)> {
        let bytes = self.writers.get(&writer).map_or(&[][..], |own| &own.bytes);
        let taken = std::mem::replace(&mut self.taken[usize::from(is_sync)], bytes.len());
        if taken == bytes.len() {
            return Vec::new();
        }
        let pages = bytes.chunks(PAGE_BYTES).enumerate().skip(taken / PAGE_BYTES);
        pages.map(|(number, page)| (number, page.to_vec())).collect()
    }

    /// What the writer of `op` had when it made it; `None` if that is not recorded.
    pub(super) fn view_at(&self, op: ElementId) -> Option<View<'_>> {
        let writer = self.writers.get(&op.replica)?;
        let sighting = writer.sightings.partition_point(|&at| at <= op.seq).checked_sub(1)?;
        writer.view(op.replica, op.seq, sighting as u32)
    }

    /// The same view, with the edits that its writer went on to make until `other` arrived.
    pub(super) fn until<'a>(&self, view: View<'a>, other: ElementId) -> View<'a> {
        let mut counts = view.counts.get(&other.replica).into_iter().flatten();
        let arrival = counts.find(|&&(_, count)| other.seq < count);
        let sightings = &self.writers[&view.writer].sightings;
        View { own: arrival.map_or(u32::MAX, |&(at, _)| sightings[at as usize]), ..view }
    }

    /// Whether the journal says that the writer of `op` had `other` by then.
    pub(super) fn saw(&self, op: ElementId, other: ElementId) -> bool {
        self.view_at(op).is_some_and(|view| view.has(other))
    }

    /// Whether the journal says that the writer of `op` lacked `other` then.
    pub(super) fn missed(&self, op: ElementId, other: ElementId) -> bool {
        self.view_at(op).is_some_and(|view| !view.has(other))
    }

    /// The first operation of `writer` for which the journal says that it had `other`.
    pub(super) fn first_to_see(&self, writer: ReplicaId, other: ElementId) -> Option<u32> {
        let sightings = &self.writers.get(&writer)?.sightings;
        let is_blind = |&seq: &u32| !self.saw(ElementId { replica: writer, seq }, other);
        sightings.get(sightings.partition_point(is_blind)).copied()
    }

    /// The operations of `writer` that its undos made.
    pub(super) fn undos(&self, writer: ReplicaId) -> impl Iterator<Item = Range<u32>> {
        let bounds = self.writers.get(&writer).map_or(&[][..], |it| &it.undo_bounds);
        bounds.chunks(2).map(|pair| pair[0]..pair.get(1).copied().unwrap_or(u32::MAX))
    }

    /// Whether the journal says that an undo made `op`.
    pub(super) fn is_undo(&self, op: ElementId) -> bool {
        let writer = self.writers.get(&op.replica);
        writer.is_some_and(|it| it.undo_bounds.partition_point(|&seq| seq <= op.seq) % 2 == 1)
    }

    /// A number that grows whenever operations or pages of others arrive, or we undo a deletion.
    pub(super) fn arrived(&self, replica: &Replica) -> u64 {
        let others = self.writers.iter().filter(|each| *each.0 != replica.name());
        let bytes: usize = others.map(|(_, writer)| writer.read).sum();
        let own = &replica.log.agents[ME as usize];
        let restored: u64 = own.restored.iter().map(|(start, end)| u64::from(end - start)).sum();
        replica.history_len() - u64::from(own.next) + bytes as u64 + restored
    }

    pub(super) fn moves(&self) -> impl Iterator<Item = (ReplicaId, &Move)> {
        self.writers.iter().flat_map(|(&name, writer)| writer.moves.iter().map(move |m| (name, m)))
    }

    /// Each choice with what its writer had just after it.
    pub(super) fn choices(&self) -> impl Iterator<Item = (View<'_>, &Choice)> {
        self.writers.iter().flat_map(|(&name, writer)| {
            writer.choices.iter().filter_map(move |(sighting, choice)| {
                Some((writer.view(name, choice.ops.end, *sighting)?, choice))
            })
        })
    }

    pub(super) fn append(&mut self, writer: ReplicaId, entry: &Entry) {
        let own = self.writers.entry(writer).or_default();
        own.bytes.extend(own.names.write(entry));
        own.read_entries();
        self.has_open_bases |= own.start.is_none();
        self.look_up_bases();
    }

    /// Records exactly what the replica has now, for its operations that no sighting describes yet.
    pub(super) fn record_sighting(&mut self, replica: &Replica) {
        let (name, version) = (replica.name(), replica.version());
        let is_first = self.writers.get(&name).is_none_or(|own| own.bytes.is_empty());
        if is_first {
            let base = self.best_base(&version);
            base.iter().chain([&Entry::MendsLines]).for_each(|entry| self.append(name, entry));
        }
        let own = self.writers.entry(name).or_default();
        let view = own.view(name, u32::MAX, u32::MAX);
        let is_new = |&(other, count): &(ReplicaId, u32)| {
            other != name && count > view.map_or(0, |view| view.count(other))
        };
        let news = version.iter().filter(is_new).map(|(other, n)| (other, n - own.count(other)));
        let news: Vec<_> = news.collect();
        if own.sightings.is_empty() || !news.is_empty() {
            let ops = self.recorded.saturating_sub(own.sightings.last().copied().unwrap_or(0));
            self.append(name, &Entry::Sighting { ops, news });
        }
    }

    /// The sighting that spares a new writer the most names. Without it, each visit would list all earlier ones.
    fn best_base(&self, version: &Version) -> Option<Entry> {
        let bases = self.writers.iter().filter_map(|(&name, writer)| {
            let sighting = writer.sightings.len().checked_sub(1)? as u32;
            let received = writer.view(name, 0, sighting)?.received();
            let names = received.iter().count();
            (names > 1 && version.covers(&received)).then_some((names, name, sighting))
        });
        bases.max().map(|(_, writer, sighting)| Entry::Base { writer, sighting })
    }

    fn look_up_bases(&mut self) {
        while self.has_open_bases {
            let open = self.writers.iter().filter(|(_, writer)| writer.start.is_none());
            self.has_open_bases = open.clone().next().is_some();
            let start_of = |(&name, writer): (&ReplicaId, &Writer)| {
                let (other, sighting) = writer.base?;
                let base = self.writers.get(&other)?;
                let view = base.view(other, 0, sighting)?;
                ((sighting as usize) < base.sightings.len()).then(|| (name, view.received()))
            };
            let found: Vec<_> = open.filter_map(start_of).collect();
            if found.is_empty() {
                return;
            }
            for (name, start) in found {
                self.writers.entry(name).or_default().start = Some(start);
            }
        }
    }

    /// Whether the new operations continue a run of typing, and all that has arrived since the last key is far from
    /// it. The next sighting then records those arrivals. This keeps the journal small while many people type.
    fn types_on_undisturbed(&self, replica: &mut Replica) -> bool {
        let own = &replica.log.agents[ME as usize];
        let goes_on = |run: &Run| run.seq < self.recorded && matches!(run.op, Op::Insert { .. });
        if !own.runs.last().is_some_and(goes_on) {
            return false;
        }
        let cursor = Id { agent: ME, seq: own.next - 1 };
        let others = replica.log.agents.iter().zip(0..).skip(1);
        let news = others.flat_map(|(agent, number)| {
            let known = self.received.get(number as usize).copied().unwrap_or(0);
            agent.pieces(number, known, agent.next).map(move |piece| (number, piece))
        });
        let news: Vec<(u32, Piece)> = news.take(NEWS_MAX + 1).collect();
        news.len() <= NEWS_MAX
            && news
                .iter()
                .all(|(agent, piece)| is_far(replica, cursor, *agent, piece) == Some(true))
    }
}

/// Whether all letters that a piece inserts or deletes are far on one side of `cursor`.
fn is_far(replica: &mut Replica, cursor: Id, agent: u32, piece: &Piece) -> Option<bool> {
    let (first, len) = match piece.op {
        Op::Insert { .. } => (Id { agent, seq: piece.seq }, piece.len),
        _ => piece.targets()?,
    };
    let mut index = |id: Id| {
        let place = replica.tree.locate(id)?;
        Some(replica.tree.before(place, &replica.log.agents).chars)
    };
    let (at, a, b) = (index(cursor)?, index(first)?, index(first.plus(len - 1))?);
    Some(a.max(b) + NEAR < at || at + NEAR < a.min(b))
}

impl Writer {
    fn view(&self, writer: ReplicaId, own: u32, sighting: u32) -> Option<View<'_>> {
        let Writer { start, counts, mends_lines, .. } = self;
        Some(View {
            writer,
            mends_lines: *mends_lines,
            own,
            sighting,
            start: start.as_ref()?,
            counts,
        })
    }

    /// The sum of the news about a replica.
    fn count(&self, replica: ReplicaId) -> u32 {
        self.counts.get(&replica).and_then(|counts| counts.last()).map_or(0, |&(_, count)| count)
    }

    fn add_page(&mut self, number: usize, bytes: &[u8]) {
        let known = self.early.entry(number).or_default();
        if known.len() < bytes.len() && bytes.len() <= PAGE_BYTES {
            *known = bytes.to_vec();
        }
        while let Some(page) = self.early.first_entry()
            && *page.key() <= self.bytes.len() / PAGE_BYTES
        {
            let known = self.bytes.len() - page.key() * PAGE_BYTES;
            self.bytes.extend(page.remove().get(known..).unwrap_or_default());
        }
        self.read_entries();
    }

    fn read_entries(&mut self) {
        let bytes = std::mem::take(&mut self.bytes);
        let mut rest = Reader(&bytes[self.read..]);
        while let Ok(entry) = self.names.read(&mut rest) {
            self.add(entry);
        }
        self.read = bytes.len() - rest.0.len();
        self.bytes = bytes;
    }

    fn add(&mut self, entry: Entry) {
        let sightings = self.sightings.len() as u32;
        match entry {
            Entry::Base { writer, sighting } if sightings == 0 => {
                self.base.get_or_insert((writer, sighting));
            }
            Entry::Sighting { ops, news } => {
                if self.base.is_none() {
                    self.start.get_or_insert_default();
                }
                self.sightings.push(self.sightings.last().unwrap_or(&0).saturating_add(ops));
                for (replica, more) in news {
                    let count = self.count(replica).saturating_add(more);
                    self.counts.entry(replica).or_default().push((sightings, count));
                }
            }
            Entry::Move(each) => self.moves.push(each),
            Entry::Choice(choice) if sightings > 0 => self.choices.push((sightings - 1, choice)),
            Entry::Toggle(number) => {
                if let Some((_, choice)) = self.choices.get_mut(number as usize) {
                    choice.is_undone = choice.ops.is_empty() && !choice.is_undone;
                }
            }
            Entry::UndoBound(seq) => self.undo_bounds.push(seq),
            Entry::MendsLines => self.mends_lines = true,
            Entry::Base { .. } | Entry::Choice(_) => {}
        }
    }
}
