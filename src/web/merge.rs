//! Conflicts and moves, as methods of `TextReplica`. See [`crate::text::merge`].

use super::shown;
use super::text::{JsPatches, WebTextReplica, read_name, show_name, show_patches, wrong};
use crate::text::merge::{Conflict, ConflictKind, Cut, Harm, Journal};
use crate::text::{Anchor, ElementId, Extent};
use js_sys::Uint8Array;
use serde::{Deserialize, Serialize};
use std::ops::Range;
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"/** A range of the text. */
export interface TextRange { from: number; to: number }
/** The operations of a replica that deleted one range. */
export interface TextCut { replica: string; seq: number; len: number }
/** Why a step is skipped: its passage has been edited or moved since, or it would join words or tear one. */
export type TextHarm = "edited" | "moved" | "word";
/** What one side of a conflict meant. `place` is the index of the place where it would stand. The last wording may keep what all sides have added. */
export interface TextWording { words: string; writers: string[]; place: number; keepsAll?: boolean }
/** Edits whose writers had not seen each other's. The first place is the main one; a place may be empty. */
export interface TextConflict {
  id: string;
  kind: "edits" | "move-and-edit" | "moves";
  places: TextRange[];
  before: string;
  sides: TextWording[];
}
/** A conflict, or lines that a merge has spoiled. The only side of those mends them, and has no writers. */
export interface TextMark extends Omit<TextConflict, "kind"> { kind: TextConflict["kind"] | "lines" }"#;

#[derive(Serialize)]
struct WebRange {
    from: usize,
    to: usize,
}

#[derive(Serialize, Deserialize)]
struct WebCut {
    replica: String,
    seq: u32,
    len: u32,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct WebWording<'a> {
    words: &'a str,
    writers: Vec<String>,
    place: usize,
    keeps_all: bool,
}

#[derive(Serialize)]
struct WebConflict<'a> {
    id: String,
    kind: &'static str,
    places: Vec<WebRange>,
    before: &'a str,
    sides: Vec<WebWording<'a>>,
}

#[wasm_bindgen(js_class = TextReplica)]
impl WebTextReplica {
    /// Gives the same text as `replace`. Lines that it adds or deletes merge as whole lines, whichever keys made the edit.
    /// The text is UTF-8, as for `replaceWithUtf8`. The npm package also takes a string.
    ///
    /// # Errors
    /// As for `replaceWithUtf8`.
    #[wasm_bindgen(js_name = replaceByLines)]
    pub fn replace_by_lines(
        &mut self,
        index: usize,
        len: usize,
        utf8: &[u8],
    ) -> Result<(), JsError> {
        self.replica_mut()
            .replace_by_lines_utf16(index, len, std::str::from_utf8(utf8)?)
            .map_err(wrong)
    }

    /// The index behind the last letter that this replica has inserted. For typing that goes on there, use `replace` and
    /// not `replaceByLines`. Then it stays in one piece.
    #[wasm_bindgen(js_name = typedUntil)]
    pub fn typed_until(&mut self) -> Option<usize> {
        self.replica_mut().typed_until().map(|at| at.utf16)
    }

    /// Mends the lines that a merge has joined although no writer did. Call it before `conflicts`, `undo` and `redo`.
    /// Returns how the text changed. It types misplaced letters again, so their writer's undo misses them.
    #[wasm_bindgen(js_name = mendLines)]
    pub fn mend_lines(&mut self) -> JsPatches {
        show_patches(&self.with_journal(|journal, replica| journal.mend_lines(replica)))
    }

    /// Makes `undo` and `redo` pass over our edits in lines that others have deleted. Returns whether there are any.
    #[wasm_bindgen(js_name = findVoidEdits)]
    pub fn find_void_edits(&mut self) -> bool {
        self.with_journal(|journal, replica| journal.find_void_edits(replica))
    }

    /// Drops the next step of `undo`, or of `redo`, if it would spoil another writer's later edit, and returns why. Call it
    /// after `findVoidEdits`. If it returns nothing, go on with `undo` or `redo`.
    #[wasm_bindgen(js_name = skipHarmfulStep, unchecked_return_type = "TextHarm | undefined")]
    pub fn skip_harmful_step(&mut self, redoes: bool) -> Option<String> {
        let harm = self.with_journal(|journal, replica| journal.skip_harmful_step(replica, redoes));
        let name = match harm? {
            Harm::Edited => "edited",
            Harm::Moved => "moved",
            Harm::Word => "word",
        };
        Some(name.to_owned())
    }

    /// Records what this replica had seen when it made its latest edits. Returns the changed pages of its journal, to be
    /// sent and stored with the edits. Call it after each edit, before others' changes are applied.
    #[wasm_bindgen(js_name = takeJournal, unchecked_return_type = "[page: number, bytes: number[]][]")]
    pub fn take_journal(&mut self) -> JsValue {
        self.take_pages(false)
    }

    /// The same pages for the package's `TabSync`, which must leave `takeJournal` to the program.
    #[wasm_bindgen(js_name = takeJournalForSync, unchecked_return_type = "[page: number, bytes: number[]][]")]
    pub fn take_journal_for_sync(&mut self) -> JsValue {
        self.take_pages(true)
    }

    fn take_pages(&mut self, is_sync: bool) -> JsValue {
        shown(&self.with_journal(|journal, replica| {
            journal.record(replica);
            journal.take_pages_for(replica.name(), is_sync)
        }))
    }

    /// Takes a page of any replica's journal, in any order and any number of times.
    ///
    /// # Errors
    /// When `writer` is not the name of a replica.
    #[wasm_bindgen(js_name = readJournal)]
    pub fn read_journal(&mut self, writer: &str, page: usize, bytes: &[u8]) -> Result<(), JsError> {
        self.journal.read(read_name(writer)?, page, bytes);
        Ok(())
    }

    /// The ranges that this replica has deleted from its operation `since` on.
    #[wasm_bindgen(js_name = cutsSince, unchecked_return_type = "TextCut[]")]
    pub fn cuts_since(&mut self, since: u32) -> JsValue {
        let cuts = Cut::since(&mut self.replica_mut(), since).into_iter();
        let show = |Cut { first, len, .. }| WebCut {
            replica: show_name(first.replica),
            seq: first.seq,
            len,
        };
        shown(&Vec::from_iter(cuts.map(show)))
    }

    /// Records each insertion from our operation `since` on as a move, if it repeats the text of a cut that is still gone.
    ///
    /// # Errors
    /// When `cuts` is not a list of cuts.
    #[wasm_bindgen(js_name = recordPastes)]
    pub fn record_pastes(
        &mut self,
        since: u32,
        #[wasm_bindgen(unchecked_param_type = "TextCut[]")] cuts: JsValue,
    ) -> Result<(), JsError> {
        let read = |WebCut { replica, seq, len }| {
            Ok(Cut::new(ElementId { replica: read_name(&replica)?, seq }, len))
        };
        let cuts: Vec<WebCut> = serde_wasm_bindgen::from_value(cuts)?;
        let cuts = cuts.into_iter().map(read).collect::<Result<Vec<_>, JsError>>()?;
        self.with_journal(|journal, replica| journal.record_pastes(replica, since, &cuts));
        Ok(())
    }

    /// For each pair of anchors, the ranges that hold the text between them now, wherever it was moved.
    ///
    /// # Errors
    /// When the bytes are not valid anchors.
    #[wasm_bindgen(unchecked_return_type = "TextRange[][]")]
    pub fn follow(&self, anchors: Vec<Uint8Array>) -> Result<JsValue, JsError> {
        let anchors = anchors.iter().map(|bytes| Anchor::from_bytes(&bytes.to_vec()));
        let anchors = anchors.collect::<Result<Vec<_>, _>>().map_err(wrong)?;
        let ranges = self.journal.follow(&self.replica(), anchors.as_chunks().0);
        Ok(shown(&Vec::from_iter(ranges.iter().map(|each| web_ranges(each)))))
    }

    /// Where a cursor belongs whose letter was moved. Undefined if the letter is still in its place, or visible nowhere.
    ///
    /// # Errors
    /// When the bytes are not a valid anchor.
    #[wasm_bindgen(js_name = followCursor)]
    pub fn follow_cursor(&mut self, anchor: &[u8]) -> Result<Option<usize>, JsError> {
        let anchor = Anchor::from_bytes(anchor).map_err(wrong)?;
        Ok(self
            .with_journal(|journal, replica| journal.follow_cursor(replica, &anchor))
            .map(|at| at.utf16))
    }

    /// The open conflicts, in the order of the text. Replicas with the same operations and journals have the same ones.
    #[wasm_bindgen(unchecked_return_type = "TextConflict[]")]
    pub fn conflicts(&self) -> JsValue {
        shown(&Vec::from_iter(self.journal.conflicts(&self.replica()).iter().map(web_conflict)))
    }

    /// Like `conflicts`, with the lines that a merge has spoiled. `settle` takes those too.
    #[wasm_bindgen(unchecked_return_type = "TextMark[]")]
    pub fn marks(&self) -> JsValue {
        shown(&Vec::from_iter(self.journal.marks(&self.replica()).iter().map(web_conflict)))
    }

    /// Gives the text the wording of one side of a conflict, as one step of undo. Without `side`, it keeps the text as it
    /// is. Returns how the text changed.
    ///
    /// # Errors
    /// When there is no such conflict or side.
    pub fn settle(&mut self, id: &str, side: Option<usize>) -> Result<JsPatches, JsError> {
        self.with_journal(|journal, replica| {
            let has_side = |each: &Conflict| side.is_none_or(|side| side < each.wordings.len());
            let conflict = [Journal::conflicts, Journal::marks]
                .into_iter()
                .flat_map(|search| search(journal, replica))
                .find(|each| id_of(each) == id)
                .filter(has_side);
            let conflict =
                conflict.ok_or_else(|| JsError::new("there is no such conflict or side"))?;
            Ok(show_patches(&journal.settle(replica, &conflict, side).map_err(wrong)?))
        })
    }

    /// Settles each conflict that has only one wording, as one step of undo. Returns how the text changed.
    ///
    /// # Errors
    /// When the replica is full.
    #[wasm_bindgen(js_name = settleEqual)]
    pub fn settle_equal(&mut self) -> Result<JsPatches, JsError> {
        let patches = self.with_journal(|journal, replica| journal.settle_equal(replica));
        Ok(show_patches(&patches.map_err(wrong)?))
    }

    /// Like `settle`, for a conflict that `conflicts` does not list: it puts `words` in the place of a range.
    ///
    /// # Errors
    /// When the range is not in the text, or cuts a surrogate pair.
    #[wasm_bindgen(js_name = settleRange)]
    pub fn settle_range(
        &mut self,
        from: usize,
        to: usize,
        words: &str,
    ) -> Result<JsPatches, JsError> {
        let patches =
            self.with_journal(|journal, replica| journal.settle_range(replica, from..to, words));
        Ok(show_patches(&patches.map_err(wrong)?))
    }

    /// Call it just before the user deletes a range in a conflict. If that settles the conflict, it is recorded as a
    /// choice. Returns whether it was.
    ///
    /// # Errors
    /// When the range is not in the text, or cuts a surrogate pair.
    #[wasm_bindgen(js_name = recordDeletion)]
    pub fn record_deletion(&mut self, from: usize, to: usize) -> Result<bool, JsError> {
        self.with_journal(|journal, replica| journal.record_deletion(replica, from..to))
            .map_err(wrong)
    }

    /// A number for this replica's latest choice that has lost against another wording.
    #[wasm_bindgen(getter, js_name = overruledChoice)]
    pub fn overruled_choice(&self) -> Option<u32> {
        self.journal.overruled()
    }

    /// Leaves one wording where several replicas have settled a conflict at once. Call it after changes or pages have
    /// arrived. Returns how the text changed.
    #[wasm_bindgen(js_name = repairChoices)]
    pub fn repair_choices(&mut self) -> JsPatches {
        show_patches(&self.with_journal(|journal, replica| journal.repair(replica)))
    }
}

fn kind_of(conflict: &Conflict) -> &'static str {
    match conflict.kind {
        ConflictKind::Edits => "edits",
        ConflictKind::MoveAndEdit => "move-and-edit",
        ConflictKind::Moves => "moves",
        ConflictKind::Lines => "lines",
    }
}

fn id_of(conflict: &Conflict) -> String {
    format!("{}-{}-{}", kind_of(conflict), show_name(conflict.id.replica), conflict.id.seq)
}

fn web_ranges(ranges: &[Range<Extent>]) -> Vec<WebRange> {
    ranges.iter().map(|range| WebRange { from: range.start.utf16, to: range.end.utf16 }).collect()
}

fn web_conflict(conflict: &Conflict) -> WebConflict<'_> {
    let sides = conflict.wordings.iter().map(|each| WebWording {
        words: &each.text,
        writers: each.writers.iter().copied().map(show_name).collect(),
        place: each.place,
        keeps_all: each.keeps_all,
    });
    WebConflict {
        id: id_of(conflict),
        kind: kind_of(conflict),
        places: web_ranges(&conflict.places),
        before: &conflict.before,
        sides: sides.collect(),
    }
}
