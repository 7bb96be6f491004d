//! Reads the usual state line by hand, which is several times as fast as `line` and `fields` are.
//!
//! It takes only a line with one whole and valid state, and gives up on all else. So it words no refusal, and its result
//! is always that of the general reader. A test compares the two.

use super::fields::{Item, Size, State, command_of, may_hide_field, origin, role_named};
use super::run::{NUMBER_MAX, Role};
use serde::de::{DeserializeOwned, IgnoredAny};

/// The state of a line such as `12:00:01 {"node":1,"term":4,"role":"follower","commit":0,"log":[1]}`.
pub fn state_in(line: &str) -> Option<Box<State>> {
    let start = line.bytes().position(|it| matches!(it, b'{' | b'"'))?;
    let (mut rest, mut state, mut seen) = (Rest(&line[start..]), Box::<State>::default(), 0u16);
    rest.skip(b'{')?;
    loop {
        let key = rest.string()?;
        rest.skip(b':')?;
        let bit = rest.field(key, &mut state)?;
        (seen & bit == 0).then_some(())?;
        seen |= bit;
        if rest.skip(b',').is_none() {
            break;
        }
    }
    rest.skip(b'}')?;
    let is_whole = seen & 0b11111 == 0b11111 && !state.node.is_empty() && state.role != Role::Down;
    (is_whole && !rest.0.contains(['{', '"', '\0'])).then_some(state)
}

/// What is left of the line.
struct Rest<'a>(&'a str);

impl<'a> Rest<'a> {
    /// Reads a value into the state. Returns the field's bit, or 0 for a key of the program's own.
    fn field(&mut self, key: &str, state: &mut State) -> Option<u16> {
        fn set<T>(place: u16, field: &mut T, value: T) -> Option<u16> {
            *field = value;
            Some(1 << place)
        }
        match key {
            "node" => set(0, &mut state.node, self.name()?.to_owned()),
            "term" => set(1, &mut state.term, self.number()?),
            "role" => set(2, &mut state.role, role_named(self.string()?)?),
            "commit" => set(3, &mut state.commit, self.number()?),
            "log" => set(4, &mut state.log, self.log()?),
            "vote" | "votedfor" | "voted_for" => {
                let name = if self.null() { "" } else { self.name()? };
                set(5, &mut state.vote, Some(if name == "-1" { "" } else { name }.to_owned()))
            }
            "nodes" if self.0.trim_start().starts_with('"') => {
                (self.string()? == "changing").then_some(())?;
                set(6, &mut state.nodes, Some(Size::Changing))
            }
            "nodes" => set(6, &mut state.nodes, Some(Size::Fixed(self.number()?))),
            "snapshot" => set(7, &mut state.snapshot, Some(self.number()?)),
            "from" => set(8, &mut state.from, Some(self.number()?)),
            "boot" => set(9, &mut state.boot, Some(self.name()?.to_owned())),
            "ms" => set(10, &mut state.ms, Some(self.json()?)),
            "applied" => set(11, &mut state.applied, Some(self.number()?)),
            "run" => set(12, &mut state.cluster.run, Some(self.name()?.to_owned())),
            "group" => set(13, &mut state.cluster.group, Some(self.name()?.to_owned())),
            "at" => set(14, &mut state.at, origin(self.string()?)),
            _ if key.bytes().any(|it| it.is_ascii_uppercase()) => {
                self.field(&key.to_ascii_lowercase(), state)
            }
            _ if may_hide_field(key) => None,
            _ => self.json().map(|IgnoredAny| 0),
        }
    }

    fn log(&mut self) -> Option<Vec<Item>> {
        if self.skip(b'[').is_none() {
            return self.null().then(Vec::new);
        }
        if self.skip(b']').is_some() {
            return Some(Vec::new());
        }
        let mut log = Vec::with_capacity(32);
        loop {
            // Most of a long log is like this.
            while let [term @ b'0'..=b'9', b',', ..] = self.0.as_bytes() {
                log.push((u32::from(term - b'0'), None));
                self.take(2);
            }
            let has_command = self.skip(b'[').is_some();
            log.push((self.number()?, if has_command { self.command()? } else { None }));
            if self.skip(b',').is_none() {
                return self.skip(b']').map(|()| log);
            }
        }
    }

    /// The rest of `[term, command]`. A whole number and a simple string are already as `command_of` would write them.
    fn command(&mut self) -> Option<Option<Box<str>>> {
        self.skip(b',')?;
        self.skip_space();
        let all = self.0;
        let command = if self.name().is_some() {
            Some(all[..all.len() - self.0.len()].into())
        } else {
            self.0 = all;
            command_of(&mut self.json()?)
        };
        self.skip(b']').map(|()| command)
    }

    #[inline]
    fn skip_space(&mut self) {
        while let Some(rest) = self.0.strip_prefix(' ') {
            self.0 = rest;
        }
    }

    #[inline]
    fn skip(&mut self, sign: u8) -> Option<()> {
        self.skip_space();
        (self.0.as_bytes().first() == Some(&sign)).then(|| self.0 = &self.0[1..])
    }

    #[inline]
    fn take(&mut self, length: usize) -> &'a str {
        let taken;
        (taken, self.0) = self.0.split_at(length);
        taken
    }

    fn null(&mut self) -> bool {
        self.skip_space();
        self.0.strip_prefix("null").map(|rest| self.0 = rest).is_some()
    }

    /// A string without escapes.
    #[inline]
    fn string(&mut self) -> Option<&'a str> {
        self.skip(b'"')?;
        let length = self.0.bytes().position(|it| matches!(it, b'"' | b'\\' | ..b' '))?;
        let string = self.take(length);
        self.skip(b'"').map(|()| string)
    }

    /// The digits of a whole number that fits 64 bits.
    #[inline]
    fn digits(&mut self) -> Option<&'a str> {
        self.skip_space();
        let bytes = self.0.as_bytes();
        let length = bytes.iter().position(|it| !it.is_ascii_digit())?;
        let is_plain = length == 1 || (2..20).contains(&length) && bytes[0] != b'0';
        (is_plain && !matches!(bytes[length], b'.' | b'e' | b'E')).then(|| self.take(length))
    }

    #[inline]
    fn number(&mut self) -> Option<u32> {
        let number = self.digits()?.bytes().fold(0, |sum, it| 10 * sum + u64::from(it - b'0'));
        u32::try_from(number).ok().filter(|it| *it <= NUMBER_MAX)
    }

    fn name(&mut self) -> Option<&'a str> {
        self.skip_space();
        match self.0.as_bytes() {
            [b'"', ..] => self.string(),
            [b'-', b'1', b',' | b'}', ..] => Some(self.take(2)),
            _ => self.digits(),
        }
    }

    fn json<T: DeserializeOwned>(&mut self) -> Option<T> {
        let mut values = serde_json::Deserializer::from_str(self.0).into_iter();
        let value = values.next()?.ok()?;
        self.take(values.byte_offset());
        Some(value)
    }
}
