//! The expected text: the order of FugueMax as the paper defines it, built letter by letter from
//! all edits of a run. It gives the text of any version, and shares no algorithm with
//! [`crate::text`].
//!
//! The order of two letters never changes, so one tree serves all nodes. The letters are kept in blocks, each with its
//! text, so an edit reads only a few blocks. If two edits have the same id, a version is ambiguous and the checks stop.

use crate::text::{Edit, EditKind, ElementId, ReplicaId, Version};
use std::cmp::{Ordering, Reverse};
use std::collections::BTreeMap;

/// The root of the tree.
const ROOT: u32 = 0;

/// A block with more letters is split.
const BLOCK_MAX: usize = 128;

/// A place in the order: a block, and an index in it.
type Place = (usize, usize);

/// What one operation did.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Operation {
    /// Inserted this letter.
    Letter(u32),
    /// Deleted that letter.
    Deleted(u32),
    /// Undid the same author's operation with this number.
    Undid(u32),
    /// Nothing that the oracle knows about.
    Nothing,
}

/// A deletion of a letter.
#[derive(Clone, Copy, Debug)]
struct Deletion {
    id: ElementId,
    /// The author's operation that undid it.
    undone_by: Option<u32>,
}

/// A node of the tree.
#[derive(Clone, Debug)]
pub(super) struct Letter {
    pub id: ElementId,
    pub letter: char,
    /// The left origin; the root for the start of the text.
    pub left: u32,
    /// The right origin; `None` for the end of the text.
    pub right: Option<u32>,
    /// Children to the left and to the right, each in order.
    children: [Vec<u32>; 2],
    deletions: Vec<Deletion>,
    /// The id of its block.
    block: usize,
}

/// Letters that follow each other. An edit concerns few blocks, so the others need not be read letter by letter.
#[derive(Clone, Debug, Default)]
struct Block {
    id: usize,
    letters: Vec<u32>,
    /// The time of the last operation on these letters.
    changed: usize,
    /// The text after that operation, and the number of its letters.
    text: String,
    len: usize,
}

/// All edits of a run.
#[derive(Clone, Debug)]
pub(super) struct Oracle {
    /// By author, what each operation did.
    made: BTreeMap<ReplicaId, Vec<Operation>>,
    letters: Vec<Letter>,
    /// The letters in order, without the root.
    blocks: Vec<Block>,
    /// The place of each block, by its id.
    places: Vec<usize>,
    /// The time of each operation on a letter: how many of them were recorded before it.
    times: BTreeMap<(ReplicaId, u32), usize>,
    /// Covers all these operations.
    latest: Version,
}

impl Default for Oracle {
    fn default() -> Oracle {
        let root = ElementId { replica: ReplicaId(u64::MAX), seq: u32::MAX };
        Oracle {
            made: BTreeMap::new(),
            letters: vec![letter(root, ' ', ROOT, None)],
            blocks: vec![Block::default()],
            places: vec![0],
            times: BTreeMap::new(),
            latest: Version::new(),
        }
    }
}

fn letter(id: ElementId, letter: char, left: u32, right: Option<u32>) -> Letter {
    let (children, deletions) = Default::default();
    Letter { id, letter, left, right, children, deletions, block: 0 }
}

impl Oracle {
    pub fn letter(&self, number: u32) -> &Letter {
        &self.letters[number as usize]
    }

    /// How many operations an author has made.
    pub fn count(&self, author: ReplicaId) -> u32 {
        self.made.get(&author).map_or(0, |made| made.len() as u32)
    }

    /// The letter with this identity.
    pub fn find(&self, id: ElementId) -> Option<u32> {
        match self.made.get(&id.replica)?.get(id.seq as usize)? {
            Operation::Letter(number) => Some(*number),
            _ => None,
        }
    }

    /// Records an edit that its author made at `version`. Returns an id that a different operation
    /// has already used, if there is one.
    pub fn record(&mut self, edit: &Edit, version: &Version) -> Option<ElementId> {
        let mut twice = None;
        let mut letters = match &edit.what {
            EditKind::Insert { text, .. } => text.chars(),
            _ => "".chars(),
        };
        for n in 0..edit.len {
            let id = ElementId { seq: edit.id.seq + n, ..edit.id };
            let scalar = letters.next().unwrap_or_default();
            let known = self.made.get(&id.replica);
            if let Some(before) = known.and_then(|made| made.get(id.seq as usize)) {
                let same = self.is_same(*before, edit, n, scalar);
                twice = twice.or((!same).then_some(id));
                continue;
            }
            let made = self.make(edit, n, scalar, version);
            let list = self.made.entry(id.replica).or_default();
            list.resize(id.seq as usize, Operation::Nothing);
            list.push(made);
        }
        twice
    }

    /// Whether the `n`-th operation of `edit` equals an earlier operation.
    fn is_same(&self, before: Operation, edit: &Edit, n: u32, scalar: char) -> bool {
        match (before, &edit.what) {
            (Operation::Letter(number), EditKind::Insert { left, .. }) => {
                let known = self.letter(number);
                let behind = (known.left != ROOT).then(|| self.letter(known.left).id);
                known.letter == scalar && (n > 0 || behind == *left)
            }
            (Operation::Deleted(number), EditKind::Delete { target, backwards }) => {
                self.find(nth(*target, *backwards, n)) == Some(number)
            }
            (Operation::Undid(known), EditKind::Restore { seq }) => known == seq + n,
            _ => false,
        }
    }

    fn make(&mut self, edit: &Edit, n: u32, scalar: char, version: &Version) -> Operation {
        let id = ElementId { seq: edit.id.seq + n, ..edit.id };
        match &edit.what {
            EditKind::Insert { left, right, .. } => {
                let before = ElementId { seq: id.seq.saturating_sub(1), ..id };
                let left = if n > 0 { Some(before) } else { *left };
                let left = left.and_then(|id| self.find(id)).unwrap_or(ROOT);
                let right = right.and_then(|id| self.find(id));
                Operation::Letter(self.insert(letter(id, scalar, left, right), version))
            }
            EditKind::Delete { target, backwards } => {
                let Some(number) = self.find(nth(*target, *backwards, n)) else {
                    return Operation::Nothing;
                };
                let deletion = Deletion { id, undone_by: None };
                self.letters[number as usize].deletions.push(deletion);
                self.note_edit(number, id);
                Operation::Deleted(number)
            }
            EditKind::Restore { seq } => {
                let seq = seq + n;
                let made = self.made.get(&id.replica);
                if let Some(&Operation::Deleted(number)) =
                    made.and_then(|made| made.get(seq as usize))
                {
                    let deletions = &mut self.letters[number as usize].deletions;
                    let undone = ElementId { seq, ..id };
                    if let Some(deletion) = deletions.iter_mut().find(|it| it.id == undone) {
                        deletion.undone_by = deletion.undone_by.or(Some(id.seq));
                    }
                    self.note_edit(number, id);
                }
                Operation::Undid(seq)
            }
            // The nodes of this protocol never restore a past version.
            EditKind::RestoreOthers { .. } => Operation::Nothing,
        }
    }

    /// Inserts a letter into the tree (Fugue's `insert`). It becomes a right child of its left
    /// origin if its author saw no such child. Otherwise it becomes a left child of its right
    /// origin.
    fn insert(&mut self, new: Letter, version: &Version) -> u32 {
        let number = self.letters.len() as u32;
        let known = |number: &u32| {
            let ElementId { replica, seq } = self.letter(*number).id;
            seq < version.of(replica) || (replica == new.id.replica && seq < new.id.seq)
        };
        let [_, right_children] = &self.letter(new.left).children;
        let is_right = !right_children.iter().any(known) || new.right.is_none();
        let parent = match new.right {
            Some(right) if !is_right => right,
            _ => new.left,
        };
        let side = usize::from(is_right);
        let siblings = &self.letter(parent).children[side];
        let at = siblings
            .iter()
            .position(|other| self.comes_before(&new, self.letter(*other), is_right))
            .unwrap_or(siblings.len());
        let (block, place) = self.place_of_child(parent, side, at);
        let id = new.id;
        self.letters.push(Letter { block: self.blocks[block].id, ..new });
        self.letters[parent as usize].children[side].insert(at, number);
        self.blocks[block].letters.insert(place, number);
        self.note_edit(number, id);
        if self.blocks[block].letters.len() > BLOCK_MAX {
            self.split(block);
        }
        number
    }

    /// The operation `by` has changed a letter.
    fn note_edit(&mut self, number: u32, by: ElementId) {
        let block = self.places[self.letter(number).block];
        self.blocks[block].changed = self.times.len();
        self.times.insert((by.replica, by.seq), self.times.len());
        self.latest.set(by.replica, by.seq.saturating_add(1));
        self.refresh(block);
    }

    /// The time of the first operation that `version` lacks. Blocks that have not changed since then show their text.
    fn first_unknown(&self, version: &Version) -> usize {
        let first = |(author, _)| {
            self.times.range((author, version.of(author))..=(author, u32::MAX)).next()
        };
        self.latest.iter().filter_map(first).fold(usize::MAX, |least, (_, time)| least.min(*time))
    }

    fn refresh(&mut self, place: usize) {
        let block = &self.blocks[place];
        let text: String = self.letters_in(block, &self.latest).collect();
        (self.blocks[place].len, self.blocks[place].text) = (text.chars().count(), text);
    }

    fn split(&mut self, place: usize) {
        let first = &mut self.blocks[place];
        let (letters, changed) = (first.letters.split_off(BLOCK_MAX / 2), first.changed);
        let id = self.places.len();
        letters.iter().for_each(|number| self.letters[*number as usize].block = id);
        self.places.push(0);
        self.blocks.insert(place + 1, Block { id, letters, changed, ..Block::default() });
        for (later, block) in self.blocks.iter().enumerate().skip(place + 1) {
            self.places[block.id] = later;
        }
        self.refresh(place);
        self.refresh(place + 1);
    }

    /// The order of siblings. Right children go by their right origins, the later one first:
    /// FugueMax adds this to Fugue. Ids break ties.
    fn comes_before(&self, new: &Letter, other: &Letter, is_right: bool) -> bool {
        let by_origin = match is_right && new.right != other.right {
            true => Reverse(self.place(new.right)).cmp(&Reverse(self.place(other.right))),
            false => Ordering::Equal,
        };
        by_origin.then(new.id.cmp(&other.id)) == Ordering::Less
    }

    /// The place of a letter in the order; its end for `None`.
    fn place(&self, number: Option<u32>) -> Place {
        let last = self.blocks.len() - 1;
        let block = number.map_or(last, |number| self.places[self.letter(number).block]);
        let letters = &self.blocks[block].letters;
        (block, letters.iter().position(|it| Some(*it) == number).unwrap_or(letters.len()))
    }

    /// The place in the order for a new `at`-th child on one side of `parent`.
    fn place_of_child(&self, parent: u32, side: usize, at: usize) -> Place {
        let behind = |number: u32| {
            let (block, index) = self.place(Some(number));
            if number == ROOT { (0, 0) } else { (block, index + 1) }
        };
        let siblings = &self.letter(parent).children[side];
        match (side, at) {
            (1, 0) => behind(parent),
            (1, _) => behind(self.edge(siblings[at - 1], 1)),
            _ => match siblings.get(at) {
                Some(next) => self.place(Some(self.edge(*next, 0))),
                None => self.place(Some(parent)),
            },
        }
    }

    /// The first or the last letter of a subtree.
    fn edge(&self, mut number: u32, side: usize) -> u32 {
        loop {
            let children = &self.letter(number).children[side];
            let next = if side == 0 { children.first() } else { children.last() };
            match next {
                Some(next) => number = *next,
                None => return number,
            }
        }
    }

    /// The letters that are visible at `version`, in order, from the position `at` on.
    pub fn visible(&self, version: &Version, mut at: usize) -> impl Iterator<Item = u32> {
        let (mut blocks, unknown) = (&self.blocks[..], self.first_unknown(version));
        while let [block, later @ ..] = blocks {
            let Some(rest) = at.checked_sub(self.len_of(block, version, unknown)) else { break };
            (blocks, at) = (later, rest);
        }
        blocks.iter().flat_map(|block| self.visible_in(block, version)).skip(at)
    }

    /// The number of letters that are visible at `version`.
    pub fn len(&self, version: &Version) -> usize {
        let unknown = self.first_unknown(version);
        self.blocks.iter().map(|block| self.len_of(block, version, unknown)).sum()
    }

    #[inline]
    fn len_of(&self, block: &Block, version: &Version, unknown: usize) -> usize {
        if block.changed < unknown { block.len } else { self.visible_in(block, version).count() }
    }

    fn letters_in(&self, block: &Block, version: &Version) -> impl Iterator<Item = char> {
        self.visible_in(block, version).map(|number| self.letter(number).letter)
    }

    fn visible_in(&self, block: &Block, version: &Version) -> impl Iterator<Item = u32> {
        // Neighbours mostly have the same author, which saves a lookup.
        let (mut author, mut known) = (None, 0);
        let seen = move |number: &u32| {
            let ElementId { replica, seq } = self.letter(*number).id;
            if author != Some(replica) {
                (author, known) = (Some(replica), version.of(replica));
            }
            seq < known && !self.is_deleted(*number, version)
        };
        block.letters.iter().copied().filter(seen)
    }

    /// Whether a letter is deleted at `version`.
    #[inline]
    pub fn is_deleted(&self, number: u32, version: &Version) -> bool {
        self.letter(number).deletions.iter().any(|deletion| {
            let known = version.of(deletion.id.replica);
            deletion.id.seq < known && deletion.undone_by.is_none_or(|seq| seq >= known)
        })
    }

    /// The text at `version`.
    pub fn text(&self, version: &Version) -> String {
        let mut text = String::with_capacity(self.letters.len());
        let unknown = self.first_unknown(version);
        for block in &self.blocks {
            match block.changed < unknown {
                true => text.push_str(&block.text),
                false => text.extend(self.letters_in(block, version)),
            }
        }
        text
    }

    /// Roughly how many bytes it takes.
    pub fn weight(&self) -> usize {
        self.letters.len() * (size_of::<Letter>() + 24) + self.times.len() * 32
    }
}

/// The `n`-th element that a deletion deletes.
pub(super) fn nth(target: ElementId, backwards: bool, n: u32) -> ElementId {
    let seq = match backwards {
        true => target.seq.saturating_sub(n),
        false => target.seq.saturating_add(n),
    };
    ElementId { seq, ..target }
}
