//! The editor's look inside a text, as methods of `TextReplica`. See [`crate::text::inside`].

use super::shown;
use super::text::{WebTextReplica, show_name, wrong};
use crate::text::{Anchor, EditKind, ElementId, Version};
use serde::Serialize;
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"/** The identity of a letter or an operation. */
export type TextId = [replica: string, seq: number];
/** `letter` is null for letters that are left out. `parent` is null for the root of the tree. */
export interface TextLetter { id: TextId; letter: string | null; visible: boolean; parent: TextId | null; isLeft: boolean }
/** Two insertions at one place whose writers had not seen each other's. They meet at `at`. Identities order them, or else right origins. `fates` says what has become of the words. */
export interface TextTie { at: number; siblings: [id: TextId, words: string][]; fates: ("kept" | "moved" | "deleted")[]; isById: boolean }
/** The letters around a cursor, how many are before it, and the nearest tie. */
export interface TextInside { letters: TextLetter[]; cursor: number; tie: TextTie | null }
/** `len` operations of one kind. `text` is the start of an insertion. */
export interface TextEdit { id: TextId; len: number; kind: "insert" | "delete" | "restore"; text: string }"#;

type WebId = (String, u32);

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct WebLetter {
    id: WebId,
    letter: Option<char>,
    visible: bool,
    parent: Option<WebId>,
    is_left: bool,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct WebTie {
    at: usize,
    siblings: [(WebId, String); 2],
    fates: [&'static str; 2],
    is_by_id: bool,
}

#[derive(Serialize)]
struct WebInside {
    letters: Vec<WebLetter>,
    cursor: usize,
    tie: Option<WebTie>,
}

#[derive(Serialize)]
struct WebEdit<'a> {
    id: WebId,
    len: u32,
    kind: &'static str,
    text: &'a str,
}

#[wasm_bindgen(js_class = TextReplica)]
impl WebTextReplica {
    /// At most `count` letters around an anchor, deleted ones included; null until the anchor's letter has arrived.
    ///
    /// # Errors
    /// When the bytes are not a valid anchor.
    #[wasm_bindgen(unchecked_return_type = "TextInside | null")]
    pub fn inside(&mut self, anchor: &[u8], count: usize) -> Result<JsValue, JsError> {
        let anchor = Anchor::from_bytes(anchor).map_err(wrong)?;
        let Some(inside) = self.replica_mut().inside(&anchor, count) else {
            return Ok(JsValue::NULL);
        };
        let inside = self.replica_mut().with_roots(inside, count);
        let letters = inside.letters.iter().map(|letter| WebLetter {
            id: web_id(letter.id),
            letter: letter.scalar,
            visible: letter.visible,
            parent: letter.hook.parent.map(web_id),
            is_left: letter.hook.is_left,
        });
        let fate = |hidden: Option<[Anchor; 2]>| match hidden {
            None => "kept",
            Some(ends) if self.journal.follow(&self.replica(), &[ends])[0].is_empty() => "deleted",
            Some(_) => "moved",
        };
        let tie = inside.tie.map(|tie| WebTie {
            at: tie.at.utf16,
            siblings: tie.siblings.map(|(id, words)| (web_id(id), words)),
            fates: tie.hidden.map(fate),
            is_by_id: tie.is_by_id,
        });
        Ok(shown(&WebInside { letters: letters.collect(), cursor: inside.cursor, tie }))
    }

    /// The last `count` edits of each replica that `version` lacks.
    ///
    /// # Errors
    /// When `version` is not a valid version.
    #[wasm_bindgen(js_name = lastEdits, unchecked_return_type = "TextEdit[]")]
    pub fn last_edits(&self, version: &[u8], count: usize) -> Result<JsValue, JsError> {
        let version = Version::from_bytes(version).map_err(wrong)?;
        let edits = self.replica().last_edits(&version, count);
        let edits = edits.iter().map(|edit| {
            let (kind, text) = match &edit.what {
                EditKind::Insert { text, .. } => ("insert", &**text),
                EditKind::Delete { .. } => ("delete", ""),
                EditKind::Restore { .. } | EditKind::RestoreOthers { .. } => ("restore", ""),
            };
            WebEdit { id: web_id(edit.id), len: edit.len, kind, text }
        });
        Ok(shown(&edits.collect::<Vec<_>>()))
    }
}

fn web_id(id: ElementId) -> WebId {
    (show_name(id.replica), id.seq)
}
