//! The tabs' messages as the plain objects that travel on the channel. docs/reference/tab-sync.md lists them.

use super::super::text::show_name;
use crate::text::sync::{Kind, Message, Summary};
use crate::text::{ReplicaId, Version};
use js_sys::{Array, Number, Object, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};

const MARK: &str = "synod-text";
const PROTOCOL: f64 = 1.0;

/// The reason why a tab ignores what has arrived.
#[derive(Clone, Copy)]
pub(super) enum Ignored {
    /// It is not our message, or it is malformed.
    Invalid,
    /// It belongs to another version of the protocol.
    Foreign,
}

/// Returns a field of an object, and `undefined` for any other value.
pub(super) fn field(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

pub(super) fn set(object: &Object, name: &str, value: JsValue) {
    // Setting a field of an ordinary object cannot fail.
    let _ = Reflect::set(object, &name.into(), &value);
}

pub(super) fn write(message: &Message) -> Object {
    let data = Object::new();
    set(&data, "mark", MARK.into());
    set(&data, "protocol", PROTOCOL.into());
    set(&data, "kind", message.kind.name().into());
    set(&data, "from", show_name(message.from).into());
    if let Some(to) = message.to {
        set(&data, "to", show_name(to).into());
    }
    if let Some(version) = &message.version {
        set(&data, "version", Uint8Array::from(&version.to_bytes()[..]).into());
    }
    if let Some(changes) = &message.changes {
        set(&data, "changes", Uint8Array::from(&changes[..]).into());
    }
    if let Some(summary) = message.summary {
        set(&data, "entriesDigest", (summary.digest as f64).into());
        if summary.is_whole {
            set(&data, "hasAllEntries", true.into());
        }
    }
    // The editor refuses these kinds without presence. The caller may replace the empty values.
    if matches!(message.kind, Kind::Hello | Kind::Here | Kind::Cursors) {
        set(&data, "cursors", Array::new().into());
    }
    if matches!(message.kind, Kind::Hello | Kind::Here) {
        let person = Object::new();
        set(&person, "name", "".into());
        set(&person, "tone", 1.into());
        set(&data, "person", person.into());
    }
    data
}

pub(super) fn read(data: &JsValue) -> Result<Message, Ignored> {
    let protocol = field(data, "protocol");
    if field(data, "mark") != MARK || !Number::is_integer(&protocol) {
        return Err(Ignored::Invalid);
    }
    if protocol.as_f64() != Some(PROTOCOL) {
        return Err(Ignored::Foreign);
    }
    read_fields(data).filter(Message::is_complete).ok_or(Ignored::Invalid)
}

/// An optional field must be valid if it is present, even if the kind does not need it.
fn read_fields(data: &JsValue) -> Option<Message> {
    let present = |name| Some(field(data, name)).filter(|value| !value.is_undefined());
    let kind = Kind::named(&field(data, "kind").as_string()?)?;
    let mut message = Message::new(kind, read_name(&field(data, "from"))?);
    if let Some(to) = present("to") {
        message.to = Some(read_name(&to)?);
    }
    if let Some(version) = present("version") {
        message.version = Some(Version::from_bytes(&read_bytes(&version)?).ok()?);
    }
    if let Some(changes) = present("changes") {
        message.changes = Some(read_bytes(&changes)?);
    }
    message.summary = read_summary(data);
    Some(message)
}

fn read_summary(data: &JsValue) -> Option<Summary> {
    let mut summary = Summary::new(read_digest(data, "entriesDigest")?);
    summary.is_whole = field(data, "hasAllEntries").is_truthy();
    // The digest beside a new entry proves no loss: when several tabs write at once, their entries cross.
    (summary.is_whole || field(data, "entries").is_undefined()).then_some(summary)
}

pub(super) fn read_digest(object: &JsValue, name: &str) -> Option<i64> {
    field(object, name).as_f64().map(|digest| digest as i64)
}

/// Accepts only the spelling that tabs write, because callers compare names as strings.
fn read_name(value: &JsValue) -> Option<ReplicaId> {
    let text = value.as_string()?;
    let name = ReplicaId(u64::from_str_radix(&text, 16).ok()?);
    (show_name(name) == text).then_some(name)
}

fn read_bytes(value: &JsValue) -> Option<Vec<u8>> {
    value.dyn_ref::<Uint8Array>().map(Uint8Array::to_vec)
}
