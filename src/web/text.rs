//! The sequence CRDT, as JavaScript edits it: indexes are UTF-16 code units throughout, bytes are
//! `Uint8Array`s, sequence numbers are numbers, and replicas' names are 16 hexadecimal digits.

use super::shown;
use crate::text::merge::Journal;
use crate::text::{Anchor, Bias, Error, LazyReplica, Patch, Replica, ReplicaId, Snapshot, Version};
use serde::Serialize;
use std::cell::{Ref, RefCell, RefMut};
use std::rc::Rc;
use wasm_bindgen::prelude::{JsError, wasm_bindgen};
use wasm_bindgen::throw_val;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"/** One change of the text: at `at`, `deleted` units give way to `text`. A list of them is carried out in order. */
export interface TextPatch { at: number; deleted: number; text: string }
/** A stretch of text and the replica that wrote it, `len` in UTF-16 units. */
export interface TextAuthor { replica: string; len: number }
/** The text as it was once, and its authors from start to end. */
export interface TextSnapshot { text: string; authors: TextAuthor[] }
/** A replica's operations from `start` up to `end`, which all delete. `needs` counts the operations of each replica that had inserted the letters. */
export interface TextRemoval { replica: string; start: number; end: number; needs: [string, number][] }"#;

#[wasm_bindgen]
extern "C" {
    /// Changes of the text, as TypeScript knows them.
    #[wasm_bindgen(typescript_type = "TextPatch[]")]
    pub type JsPatches;
    /// A past text, as TypeScript knows it.
    #[wasm_bindgen(typescript_type = "TextSnapshot")]
    pub type JsSnapshot;
    /// Who wrote what, as TypeScript knows it.
    #[wasm_bindgen(typescript_type = "TextAuthor[]")]
    pub type JsAuthors;
    /// The deletions of a history, as TypeScript knows them.
    #[wasm_bindgen(typescript_type = "TextRemoval[]")]
    pub type JsRemovals;

    #[wasm_bindgen(js_namespace = crypto, js_name = getRandomValues)]
    fn fill_randomly(bytes: &mut [u8]);
}

/// A replica that JavaScript edits, and that a `TabSync` uses when a message arrives.
pub(super) type SharedReplica = Rc<RefCell<LazyReplica>>;

/// One copy of a document. Free it when it is no longer needed.
#[wasm_bindgen(js_name = TextReplica)]
pub struct WebTextReplica {
    replica: SharedReplica,
    pub(super) journal: Journal,
}

impl WebTextReplica {
    /// An empty document, edited under `name`: 16 hexadecimal digits that nobody else has or had.
    ///
    /// # Errors
    /// When `name` is not 16 hexadecimal digits.
    pub fn new(name: &str) -> Result<WebTextReplica, JsError> {
        WebTextReplica::create(Some(name.into()))
    }

    /// A replica called `name` of the document that [`encode`](WebTextReplica::encode) wrote.
    ///
    /// # Errors
    /// When the bytes are damaged or are not a whole document.
    pub fn decode(bytes: &[u8], name: &str) -> Result<WebTextReplica, JsError> {
        WebTextReplica::open(bytes, Some(name.into()))
    }

    fn of(replica: LazyReplica) -> WebTextReplica {
        WebTextReplica { replica: Rc::new(RefCell::new(replica)), journal: Journal::default() }
    }

    pub(super) fn shared(&self) -> SharedReplica {
        Rc::clone(&self.replica)
    }

    pub(super) fn with_journal<T>(
        &mut self,
        run: impl FnOnce(&mut Journal, &mut Replica) -> T,
    ) -> T {
        drop(self.replica_mut()); // It throws if the history is invalid.
        let mut lazy = self.replica.borrow_mut();
        run(&mut self.journal, lazy.get_mut().expect("the history has been read"))
    }

    pub(super) fn replica(&self) -> Ref<'_, Replica> {
        let replica = Ref::filter_map(self.replica.borrow(), |lazy| lazy.get().ok()).ok();
        replica.unwrap_or_else(|| self.throw_invalid_history())
    }

    #[inline]
    pub(super) fn replica_mut(&mut self) -> RefMut<'_, Replica> {
        let replica =
            RefMut::filter_map(self.replica.borrow_mut(), |lazy| lazy.get_mut().ok()).ok();
        replica.unwrap_or_else(|| self.throw_invalid_history())
    }

    /// Throws the error in the history of a decoded document. Throwing runs no destructors, so nothing may be borrowed then.
    #[cold]
    fn throw_invalid_history(&self) -> ! {
        let error = self.replica.borrow().get().err();
        throw_val(wrong(error.unwrap_or(Error::Corrupt("a history"))).into())
    }
}

/// A patch, in JavaScript's unit.
#[derive(Serialize)]
struct WebPatch<'a> {
    at: usize,
    deleted: usize,
    text: &'a str,
}

/// An author, in JavaScript's unit.
#[derive(Serialize)]
struct WebAuthor {
    replica: String,
    len: usize,
}

#[derive(Serialize)]
struct WebSnapshot<'a> {
    text: &'a str,
    authors: Vec<WebAuthor>,
}

#[derive(Serialize)]
struct WebRemoval {
    replica: String,
    start: u32,
    end: u32,
    needs: Vec<(String, u32)>,
}

#[wasm_bindgen(js_class = TextReplica)]
impl WebTextReplica {
    /// An empty document, edited under `name`: 16 hexadecimal digits that nobody else has or had. Without a name, the
    /// replica chooses a random one.
    ///
    /// # Errors
    /// When `name` is not 16 hexadecimal digits.
    #[wasm_bindgen(constructor)]
    pub fn create(name: Option<String>) -> Result<WebTextReplica, JsError> {
        Ok(WebTextReplica::of(Replica::new(name_or_random(name)?).into()))
    }

    /// A replica of the document that [`encode`](WebTextReplica::encode) wrote, with this name or a random one.
    /// It reads the history at the first call other than `text`. That call throws if the history is invalid
    /// although the checksum is correct. For bytes that may be forged use `apply`, which checks everything at once.
    ///
    /// # Errors
    /// When the bytes are damaged or are not a whole document.
    #[wasm_bindgen(js_name = decode)]
    pub fn open(
        #[wasm_bindgen(unchecked_param_type = "Uint8Array | ArrayBuffer | number[]")]
        bytes: &[u8],
        name: Option<String>,
    ) -> Result<WebTextReplica, JsError> {
        let replica = LazyReplica::decode(bytes, name_or_random(name)?).map_err(wrong)?;
        Ok(WebTextReplica::of(replica))
    }

    /// The name under which this replica edits.
    #[wasm_bindgen(getter)]
    pub fn name(&self) -> String {
        show_name(self.replica().name())
    }

    /// The length of the text.
    #[wasm_bindgen(getter)]
    pub fn length(&self) -> usize {
        self.replica().len_utf16()
    }

    /// The whole text.
    pub fn text(&self) -> String {
        self.replica.borrow().text()
    }

    /// Puts `text` before unit `index`.
    ///
    /// # Errors
    /// When `index` is outside the text or inside a surrogate pair.
    pub fn insert(&mut self, index: usize, text: &str) -> Result<(), JsError> {
        self.replace(index, 0, text)
    }

    /// Removes `len` units from `index` on.
    ///
    /// # Errors
    /// When the range is not in the text, or cuts a surrogate pair.
    pub fn delete(&mut self, index: usize, len: usize) -> Result<(), JsError> {
        self.replace(index, len, "")
    }

    /// Puts `text` in the place of `len` units from `index` on: one step of undo.
    ///
    /// # Errors
    /// When the range is not in the text, or cuts a surrogate pair.
    pub fn replace(&mut self, index: usize, len: usize, text: &str) -> Result<(), JsError> {
        self.replica_mut().replace_utf16(index, len, text).map_err(wrong)
    }

    /// Puts one scalar, given by its code point, in the place of `len` units: what `replace` does
    /// with a text of one letter, without a string crossing the border.
    ///
    /// # Errors
    /// As for `replace`, and when `code` is no Unicode scalar.
    #[wasm_bindgen(js_name = replaceWithScalar)]
    pub fn replace_with_scalar(
        &mut self,
        index: usize,
        len: usize,
        code: u32,
    ) -> Result<(), JsError> {
        let Some(scalar) = char::from_u32(code) else {
            return Err(JsError::new(&format!("{code} is no Unicode scalar")));
        };
        let mut space = [0; 4];
        self.replace(index, len, scalar.encode_utf8(&mut space))
    }

    /// Like `replace`, for UTF-8 from a `TextEncoder`. A long text, such as a pasted one, reaches wasm many times faster
    /// this way.
    ///
    /// # Errors
    /// As for `replace`, and when `utf8` is no UTF-8.
    #[wasm_bindgen(js_name = replaceWithUtf8)]
    pub fn replace_with_utf8(
        &mut self,
        index: usize,
        len: usize,
        utf8: &[u8],
    ) -> Result<(), JsError> {
        self.replace(index, len, std::str::from_utf8(utf8)?)
    }

    /// Applies changes or a whole document made elsewhere, in any order and any number of times.
    /// Returns how the text changed. The empty result of `takeChanges` changes nothing.
    ///
    /// # Errors
    /// When the bytes are damaged or say something impossible; the replica is as it was.
    pub fn apply(&mut self, bytes: &[u8]) -> Result<JsPatches, JsError> {
        let patches = self.replica_mut().apply(bytes).map_err(wrong)?;
        Ok(show_patches(&patches))
    }

    /// Like `apply`, without returning the patches.
    ///
    /// # Errors
    /// As for `apply`.
    #[wasm_bindgen(js_name = applyQuietly)]
    pub fn apply_quietly(&mut self, bytes: &[u8]) -> Result<(), JsError> {
        self.replica_mut().apply(bytes).map(drop).map_err(wrong)
    }

    /// Takes in everything that another replica knows. Returns how the text changed.
    pub fn merge(&mut self, other: &WebTextReplica) -> JsPatches {
        let other = other.replica();
        show_patches(&self.replica_mut().merge(&other))
    }

    /// Our own changes since this was last called, to be sent to everybody else; empty if none.
    #[wasm_bindgen(js_name = takeChanges)]
    pub fn take_changes(&mut self) -> Vec<u8> {
        self.replica_mut().take_changes()
    }

    /// The changes that a replica at `version` lacks (see [`version`](WebTextReplica::version)).
    ///
    /// # Errors
    /// When `version` is not a valid version.
    #[wasm_bindgen(js_name = changesSince)]
    pub fn changes_since(&self, version: &[u8]) -> Result<Vec<u8>, JsError> {
        let version = Version::from_bytes(version).map_err(wrong)?;
        Ok(self.replica().changes_since(&version))
    }

    /// Which operations are known: a version vector, as bytes.
    pub fn version(&self) -> Vec<u8> {
        self.replica().version().to_bytes()
    }

    /// How many operations in `version` are not known here.
    ///
    /// # Errors
    /// When `version` is not a valid version.
    pub fn behind(&self, version: &[u8]) -> Result<f64, JsError> {
        let other = Version::from_bytes(version).map_err(wrong)?;
        Ok(self.replica().version().behind(&other) as f64)
    }

    /// How many operations known here are not in `version`.
    ///
    /// # Errors
    /// When `version` is not a valid version.
    pub fn ahead(&self, version: &[u8]) -> Result<f64, JsError> {
        let other = Version::from_bytes(version).map_err(wrong)?;
        Ok(other.behind(&self.replica().version()) as f64)
    }

    /// How many changes wait for others that they build on.
    #[wasm_bindgen(getter, js_name = heldBack)]
    pub fn held_back(&self) -> usize {
        self.replica().held_back()
    }

    /// The whole document with its history, as bytes. Later calls take less time: they look only at what is new.
    pub fn encode(&mut self) -> Vec<u8> {
        self.replica_mut().save()
    }

    /// All that was ever inserted, deleted text included. Only the page's backups use this.
    #[wasm_bindgen(js_name = insertedText)]
    pub fn inserted_text(&self) -> String {
        self.replica().inserted_text()
    }

    /// Overwrites an ASCII secret with hyphens, in the text and in its history. Only the page's backups use this.
    #[wasm_bindgen(js_name = blankOut)]
    pub fn blank_out(&mut self, secret: &str) {
        self.replica_mut().blank_out(secret);
    }

    /// The number of known operations. The number of versions is one higher.
    #[wasm_bindgen(getter, js_name = historyLength)]
    pub fn history_length(&self) -> f64 {
        self.replica().history_len() as f64
    }

    /// The version after the first `n` operations, in the order in which they came here.
    #[wasm_bindgen(js_name = versionAfter)]
    pub fn version_after(&self, n: f64) -> Vec<u8> {
        self.replica().version_after(n.max(0.0) as u64).to_bytes()
    }

    /// The text as it was when just the operations in `version` had been made.
    ///
    /// # Errors
    /// When `version` is not a valid version.
    pub fn at(&self, version: &[u8]) -> Result<JsSnapshot, JsError> {
        let version = Version::from_bytes(version).map_err(wrong)?;
        let Snapshot { text, authors } = self.journal.at(&self.replica(), Some(&version));
        let authors = authors.iter().map(web_author).collect();
        let text = &text;
        Ok(shown(&WebSnapshot { text, authors }).into())
    }

    /// Who wrote the text as it is now, from its start to its end. A move that the journal records keeps the authors.
    pub fn attribution(&self) -> JsAuthors {
        let Snapshot { authors, .. } = self.journal.at(&self.replica(), None);
        shown(&Vec::from_iter(authors.iter().map(web_author))).into()
    }

    /// A cursor at `index` that stays with the letter before it, or with the one behind it if
    /// `holds_next`, while others edit.
    ///
    /// # Errors
    /// When `index` is outside the text or inside a surrogate pair.
    pub fn anchor(&mut self, index: usize, holds_next: bool) -> Result<Vec<u8>, JsError> {
        let bias = if holds_next { Bias::After } else { Bias::Before };
        let anchor = self.replica_mut().anchor_utf16(index, bias).map_err(wrong)?;
        Ok(anchor.to_bytes())
    }

    /// Where a cursor from [`anchor`](WebTextReplica::anchor) is now; undefined as long as what it
    /// holds on to has not come here.
    ///
    /// # Errors
    /// When the bytes are not a valid anchor.
    pub fn resolve(&mut self, anchor: &[u8]) -> Result<Option<usize>, JsError> {
        let anchor = Anchor::from_bytes(anchor).map_err(wrong)?;
        Ok(self.replica_mut().resolve(&anchor).map(|extent| extent.utf16))
    }

    /// Makes the text again what it was at `version`, as one step of undo. Returns how the text changed. What was inserted
    /// since `seen` stays with its whole word, and what it replaced stays away. So does a move that the journal records,
    /// if its passage has such an insertion.
    ///
    /// # Errors
    /// When `version` or `seen` is not a valid version.
    pub fn revert(&mut self, version: &[u8], seen: &[u8]) -> Result<JsPatches, JsError> {
        self.revert_sparing(version, seen, &[])
    }

    /// Undoes all deletions since `version`, and keeps all insertions, whatever words that gives.
    ///
    /// # Errors
    /// When `version` is not a valid version.
    #[wasm_bindgen(js_name = revertDeletions)]
    pub fn revert_deletions(&mut self, version: &[u8]) -> Result<JsPatches, JsError> {
        let version = Version::from_bytes(version).map_err(wrong)?;
        Ok(show_patches(&self.replica_mut().revert_deletions(&version)))
    }

    /// Like `revert`, but also keeps some ranges of the current text. `spared` has the start and the end of each.
    ///
    /// # Errors
    /// As for `revert`, and when a range is not in the text, or cuts a surrogate pair.
    #[wasm_bindgen(js_name = revertSparing)]
    pub fn revert_sparing(
        &mut self,
        version: &[u8],
        seen: &[u8],
        spared: &[u32],
    ) -> Result<JsPatches, JsError> {
        let version = Version::from_bytes(version).map_err(wrong)?;
        let seen = Version::from_bytes(seen).map_err(wrong)?;
        let (pairs, _) = spared.as_chunks::<2>();
        let spared: Vec<_> = pairs.iter().map(|&[from, to]| from as usize..to as usize).collect();
        let patches = self.with_journal(|journal, it| journal.revert(it, &version, &seen, &spared));
        Ok(show_patches(&patches.map_err(wrong)?))
    }

    /// Whether the last step is a revert, or the redo of one.
    #[wasm_bindgen(getter, js_name = hasReverted)]
    pub fn has_reverted(&self) -> bool {
        self.replica().has_reverted()
    }

    /// Whether the last undone step is a revert.
    #[wasm_bindgen(getter, js_name = hasUndoneRevert)]
    pub fn has_undone_revert(&self) -> bool {
        self.replica().has_undone_revert()
    }

    /// All deletions in the history, by replica and then in the order of its operations.
    pub fn removals(&self) -> JsRemovals {
        let removals = self.replica().removals().into_iter().map(|removal| WebRemoval {
            replica: show_name(removal.replica),
            start: removal.start,
            end: removal.end,
            needs: removal.needs.iter().map(|(name, count)| (show_name(name), count)).collect(),
        });
        shown(&removals.collect::<Vec<_>>()).into()
    }

    /// Whether a replica's operations from `start` up to `end` delete some text, and insert the same letters again.
    ///
    /// # Errors
    /// When `name` is not 16 hexadecimal digits.
    #[wasm_bindgen(js_name = onlyMoves)]
    pub fn only_moves(&self, name: &str, start: u32, end: u32) -> Result<bool, JsError> {
        Ok(self.replica().only_moves(read_name(name)?, start..end))
    }

    /// Takes back the last step of our own that still shows. Returns how the text changed.
    pub fn undo(&mut self) -> JsPatches {
        show_patches(&self.replica_mut().undo())
    }

    /// Does again what was undone last. Returns how the text changed.
    pub fn redo(&mut self) -> JsPatches {
        show_patches(&self.replica_mut().redo())
    }

    /// Whether there is a step to undo.
    #[wasm_bindgen(getter, js_name = canUndo)]
    pub fn can_undo(&self) -> bool {
        self.replica().can_undo()
    }

    /// Whether there is a step to redo.
    #[wasm_bindgen(getter, js_name = canRedo)]
    pub fn can_redo(&self) -> bool {
        self.replica().can_redo()
    }

    /// Ends the step that typing on would continue: after a pause, say.
    #[wasm_bindgen(js_name = sealStep)]
    pub fn seal_step(&mut self) {
        self.replica_mut().seal_step();
    }

    /// Makes the next edit part of the last step: the second cursor's, say.
    #[wasm_bindgen(js_name = joinStep)]
    pub fn join_step(&mut self) {
        self.replica_mut().join_step();
    }
}

fn name_or_random(name: Option<String>) -> Result<ReplicaId, JsError> {
    if let Some(name) = name {
        return read_name(&name);
    }
    let mut bytes = [0; 8];
    fill_randomly(&mut bytes);
    Ok(ReplicaId(u64::from_le_bytes(bytes)))
}

pub(super) fn read_name(name: &str) -> Result<ReplicaId, JsError> {
    let digits = name.len() == 16 && name.bytes().all(|b| b.is_ascii_hexdigit());
    match u64::from_str_radix(name, 16) {
        Ok(number) if digits => Ok(ReplicaId(number)),
        _ => Err(JsError::new(&format!("a replica's name is 16 hexadecimal digits, not '{name}'"))),
    }
}

pub(super) fn show_name(name: ReplicaId) -> String {
    format!("{:016x}", name.0)
}

fn web_author(author: &crate::text::Author) -> WebAuthor {
    WebAuthor { replica: show_name(author.replica), len: author.len.utf16 }
}

pub(super) fn show_patches(patches: &[Patch]) -> JsPatches {
    let patches: Vec<WebPatch<'_>> = patches.iter().map(web_patch).collect();
    shown(&patches).into()
}

fn web_patch(patch: &Patch) -> WebPatch<'_> {
    WebPatch { at: patch.at.utf16, deleted: patch.deleted.utf16, text: &patch.text }
}

pub(super) fn wrong(error: Error) -> JsError {
    JsError::new(&error.to_string())
}
