//! The sync of a text between the tabs of a browser: [`crate::text::sync`] on a `BroadcastChannel`.

mod format;
mod link;

use super::text::{WebTextReplica, show_name};
use js_sys::{Array, Object, Uint8Array};
use link::Link;
use std::rc::Rc;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"/** A message between tabs. The sync ignores fields that it does not know, so they can carry presence and other data. */
export interface TabMessage {
  kind: "hello" | "here" | "ping" | "changes" | "missing" | "cursors" | "bye";
  /** The name of the sender's replica. */
  from: string;
  [field: string]: unknown;
}
/** Another tab. `wasFirst` says whether it was on the channel before this one. `version` is the last one that it has announced. */
export interface TabPeer { name: string; wasFirst: boolean; version: Uint8Array }
/** The callbacks of a `TabSync`. Most programs need only `onPatches`. */
export interface TabHooks {
  /** Called when another tab's edits have changed the replica's text. */
  onPatches?(patches: TextPatch[]): void;
  /** Called when `peers`, `behind` or `lagging` may have changed. */
  onChange?(): void;
  /** Called once if another tab has this replica's name. Without this hook, the error is thrown. */
  onError?(error: Error): void;
  /** Called before a message is sent. It may add fields. */
  onSend?(message: TabMessage): void;
  /** Checks the added fields of a message that has arrived. If it returns false, the sync ignores the message. */
  accepts?(message: TabMessage): boolean;
  /** Called after the sync has handled a message. */
  onReceive?(message: TabMessage): void;
  /** Called for data that the sync ignores. "foreign" means a message of another version of the protocol. */
  onIgnore?(reason: "invalid" | "foreign"): void;
  /** Applies others' changes to the replica, at once or later, in place of the sync and `onPatches`. It throws if they are invalid. */
  apply?(changes: Uint8Array): void;
  /** Simulates faults, in both directions. Returns the delay of each copy of a message in milliseconds: `[]` loses it.
   * Without a result the message passes at once. */
  delays?(data: unknown): number[] | undefined;
}
/** Data beside the text, which the sync repairs too. Send new entries with `announce({ entries })`. */
export interface TabAnnotations {
  /** An integer hash of all entries. */
  readonly digest: number;
  all(): unknown[];
  /** Takes another tab's entries, in any order and any number of times. It throws if they are invalid. */
  merge(entries: unknown): void;
  /** Called before another tab's changes are applied. */
  beforeChanges?(): void;
}"#;

/// Keeps a replica in sync with those of other tabs, and repairs lost messages. It runs until `close` is called.
#[wasm_bindgen(js_name = TabSync)]
pub struct WebTabSync {
    link: Rc<Link>,
}

impl WebTabSync {
    /// Joins the tabs on the `BroadcastChannel` with the name `channel`, without annotations.
    ///
    /// # Errors
    /// When the browser cannot open the channel.
    pub fn new(
        replica: &WebTextReplica,
        channel: &str,
        hooks: JsValue,
    ) -> Result<WebTabSync, JsValue> {
        WebTabSync::open(replica, channel, hooks, JsValue::UNDEFINED)
    }
}

#[wasm_bindgen(js_class = TabSync)]
impl WebTabSync {
    /// Joins the tabs on the `BroadcastChannel` with the name `channel`.
    ///
    /// # Errors
    /// When the browser cannot open the channel.
    #[wasm_bindgen(constructor)]
    pub fn open(
        replica: &WebTextReplica,
        channel: &str,
        #[wasm_bindgen(unchecked_optional_param_type = "TabHooks")] hooks: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "TabAnnotations | null")]
        annotations: JsValue,
    ) -> Result<WebTabSync, JsValue> {
        Ok(WebTabSync { link: Link::open(replica.shared(), channel, hooks, annotations)? })
    }

    /// Sends the result of the replica's `takeChanges` to the other tabs. Without this call they get an edit only after the
    /// next heartbeat.
    ///
    /// # Errors
    /// When a hook throws.
    pub fn share(&self, changes: Vec<u8>) -> Result<(), JsValue> {
        let message = self.link.with(|tab, _| tab.share(changes)).flatten();
        message.map_or(Ok(()), |message| self.link.send(&message, None))
    }

    /// Asks the other tabs at once for what this tab lacks, as after a sleep.
    ///
    /// # Errors
    /// When a hook throws.
    #[wasm_bindgen(js_name = catchUp)]
    pub fn catch_up(&self) -> Result<(), JsValue> {
        self.link.hello()
    }

    /// Sends a heartbeat at once, with these added fields.
    ///
    /// # Errors
    /// When a hook throws, or the channel cannot copy a field.
    pub fn announce(&self, fields: Option<Object>) -> Result<(), JsValue> {
        let heartbeat = self.link.with(|tab, text| tab.heartbeat(text));
        heartbeat.map_or(Ok(()), |heartbeat| self.link.send(&heartbeat, fields.as_ref()))
    }

    /// Sends a message of the kind "cursors" soon, to which `onSend` adds the positions. Calls in quick succession share one.
    #[wasm_bindgen(js_name = moveCursors)]
    pub fn move_cursors(&self) {
        self.link.move_cursors();
    }

    /// The other tabs.
    #[wasm_bindgen(getter, unchecked_return_type = "TabPeer[]")]
    pub fn peers(&self) -> Array {
        let peers = Array::new();
        self.link.with(|tab, _| {
            for peer in tab.peers() {
                let shown = Object::new();
                format::set(&shown, "name", show_name(peer.name).into());
                format::set(&shown, "wasFirst", peer.was_first.into());
                format::set(
                    &shown,
                    "version",
                    Uint8Array::from(&peer.version.to_bytes()[..]).into(),
                );
                peers.push(&shown);
            }
        });
        peers
    }

    /// The largest number of operations that one other tab has and this tab lacks.
    #[wasm_bindgen(getter)]
    pub fn behind(&self) -> f64 {
        self.link.with(|tab, text| tab.behind(text)).unwrap_or(0) as f64
    }

    /// The largest number of this tab's operations that one other tab lacks although they had time to arrive.
    #[wasm_bindgen(getter)]
    pub fn lagging(&self) -> f64 {
        self.link.with(|tab, _| tab.lagging()).unwrap_or(0) as f64
    }

    /// Leaves the other tabs and closes the channel. Later calls of any method do nothing. To join again, make a new `TabSync`.
    ///
    /// # Errors
    /// When a hook throws.
    pub fn close(&self) -> Result<(), JsValue> {
        self.link.close()
    }
}
