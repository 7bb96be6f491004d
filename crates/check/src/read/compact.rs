//! JSON values as bytes in one buffer. A long history has millions of small lists, and a [`Value`] allocates for each.
//!
//! A value starts with a tag. Equal values have equal bytes.

use super::values::Shape;
use serde_json::Value;

/// The tags below this one are the integers from 0, which most values are.
const NULL: u8 = 240;
const FALSE: u8 = 241;
const TRUE: u8 = 242;
const I32: u8 = 243;
const I64: u8 = 244;
const U64: u8 = 245;
const F64: u8 = 246;
/// This tag and those above it are followed by the size of their content.
const TEXT: u8 = 247;
const LIST: u8 = 248;
const OBJECT: u8 = 249;

/// The bytes of a tag and a size of 40 bits.
const HEADER: usize = 6;

/// The position of a value in a [`Store`]. The default is null.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Slot(usize);

/// A buffer of values.
#[derive(Debug)]
pub(crate) struct Store(Vec<u8>);

impl Default for Store {
    fn default() -> Store {
        Store(vec![NULL])
    }
}

impl Store {
    #[inline]
    pub(crate) fn get(&self, slot: Slot) -> Compact<'_> {
        Compact::first_in(&self.0[slot.0..])
    }

    #[inline]
    fn tagged(&mut self, tag: u8, content: &[u8]) -> Slot {
        let slot = Slot(self.0.len());
        self.0.push(tag);
        self.0.extend_from_slice(content);
        slot
    }

    #[inline]
    pub(crate) fn add_integer(&mut self, number: i64) -> Slot {
        match (u8::try_from(number), i32::try_from(number)) {
            (Ok(small @ ..NULL), _) => self.tagged(small, &[]),
            (_, Ok(number)) => self.tagged(I32, &number.to_le_bytes()),
            _ => self.tagged(I64, &number.to_le_bytes()),
        }
    }

    pub(crate) fn add_text(&mut self, text: &str) -> Slot {
        let slot = self.open(TEXT);
        self.0.extend_from_slice(text.as_bytes());
        self.close(slot)
    }

    /// Begins a list. Its elements are the values that are added before [`Store::close`].
    pub(crate) fn open_list(&mut self) -> Slot {
        self.open(LIST)
    }

    fn open(&mut self, tag: u8) -> Slot {
        self.tagged(tag, &[0; HEADER - 1])
    }

    pub(crate) fn close(&mut self, slot: Slot) -> Slot {
        let size = (self.0.len() - slot.0 - HEADER) as u64;
        self.0[slot.0 + 1..slot.0 + HEADER].copy_from_slice(&size.to_le_bytes()[..HEADER - 1]);
        slot
    }

    /// Adds a value of another store.
    pub(crate) fn copy(&mut self, value: Compact<'_>) -> Slot {
        self.tagged(value.0[0], &value.0[1..])
    }

    pub(crate) fn add(&mut self, value: &Value) -> Slot {
        match value {
            Value::Null => self.tagged(NULL, &[]),
            Value::Bool(truth) => self.tagged(if *truth { TRUE } else { FALSE }, &[]),
            Value::Number(number) => match (number.as_i64(), number.as_u64()) {
                (Some(number), _) => self.add_integer(number),
                (_, Some(number)) => self.tagged(U64, &number.to_le_bytes()),
                // Adding 0 turns -0 into 0.
                _ => self.tagged(F64, &(number.as_f64().unwrap_or_default() + 0.0).to_le_bytes()),
            },
            Value::String(text) => self.add_text(text),
            Value::Array(items) => {
                let slot = self.open(LIST);
                for item in items {
                    self.add(item);
                }
                self.close(slot)
            }
            Value::Object(fields) => {
                let slot = self.open(OBJECT);
                for (name, value) in fields {
                    self.add_text(name);
                    self.add(value);
                }
                self.close(slot)
            }
        }
    }
}

/// A value in a [`Store`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Compact<'a>(&'a [u8]);

impl<'a> Compact<'a> {
    pub(crate) const NULL: Compact<'static> = Compact(&[NULL]);

    #[inline]
    fn first_in(bytes: &'a [u8]) -> Compact<'a> {
        let size = match bytes[0] {
            ..I32 => 1,
            I32 => 5,
            I64 | U64 | F64 => 9,
            TEXT.. => {
                let low = u32::from_le_bytes(bytes[1..5].try_into().expect("four bytes"));
                HEADER + (u64::from(low) | u64::from(bytes[5]) << 32) as usize
            }
        };
        Compact(&bytes[..size])
    }

    pub(crate) fn encoding(self) -> &'a [u8] {
        self.0
    }

    pub(crate) fn is_null(self) -> bool {
        self.0[0] == NULL
    }

    pub(crate) fn is_text(self) -> bool {
        self.0[0] == TEXT
    }

    pub(crate) fn is_list(self) -> bool {
        self.0[0] == LIST
    }

    pub(crate) fn shape(self) -> Shape {
        match self.0[0] {
            NULL => Shape::Null,
            FALSE | TRUE => Shape::Boolean,
            TEXT => Shape::Text,
            LIST if self.0.len() == HEADER => Shape::EmptyList,
            LIST => Shape::List,
            OBJECT => Shape::Object,
            _ => Shape::Number,
        }
    }

    fn number<const SIZE: usize>(self) -> [u8; SIZE] {
        self.0[1..].try_into().expect("the tag gives the size")
    }

    #[inline]
    pub(crate) fn as_i64(self) -> Option<i64> {
        match self.0[0] {
            small @ ..NULL => Some(small.into()),
            I32 => Some(i32::from_le_bytes(self.number()).into()),
            I64 => Some(i64::from_le_bytes(self.number())),
            _ => None,
        }
    }

    /// The bytes of a text. This is faster than [`Compact::as_str`].
    pub(crate) fn as_bytes(self) -> Option<&'a [u8]> {
        self.is_text().then(|| &self.0[HEADER..])
    }

    pub(crate) fn as_str(self) -> Option<&'a str> {
        std::str::from_utf8(self.as_bytes()?).ok()
    }

    /// The elements of a list. Other values have none.
    pub(crate) fn items(self) -> Items<'a> {
        Items(if self.is_list() { &self.0[HEADER..] } else { &[] })
    }

    /// The elements of a list that has exactly two.
    pub(crate) fn as_pair(self) -> Option<[Compact<'a>; 2]> {
        let mut items = self.items();
        let pair = [items.next()?, items.next()?];
        items.next().is_none().then_some(pair)
    }

    pub(crate) fn to_value(self) -> Value {
        match self.0[0] {
            NULL => Value::Null,
            FALSE => false.into(),
            TRUE => true.into(),
            U64 => u64::from_le_bytes(self.number()).into(),
            F64 => f64::from_le_bytes(self.number()).into(),
            TEXT => self.as_str().into(),
            LIST => self.items().map(Compact::to_value).collect(),
            OBJECT => {
                let mut parts = Items(&self.0[HEADER..]);
                let field = || Some((parts.next()?.as_str()?, parts.next()?.to_value()));
                std::iter::from_fn(field).collect()
            }
            _ => self.as_i64().into(),
        }
    }
}

/// The elements of a list.
#[derive(Clone)]
pub(crate) struct Items<'a>(&'a [u8]);

impl<'a> Iterator for Items<'a> {
    type Item = Compact<'a>;

    #[inline]
    fn next(&mut self) -> Option<Compact<'a>> {
        let item = (!self.0.is_empty()).then(|| Compact::first_in(self.0))?;
        self.0 = &self.0[item.0.len()..];
        Some(item)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn each_kind_of_value_comes_back() {
        let numbers = json!([0, 239, 240, 255, -1, i32::MAX, 1_i64 << 31, i64::MIN, u64::MAX, 0.1]);
        let value = json!([numbers, null, true, false, "é".repeat(40_000), [], { "a": [{}, ""] }]);
        let (mut store, mut other) = (Store::default(), Store::default());
        let slot = store.add(&value);
        let copy = other.copy(store.get(slot));
        assert_eq!(other.get(copy).to_value(), value);
        assert!(other.get(Slot::default()).is_null());
    }
}
