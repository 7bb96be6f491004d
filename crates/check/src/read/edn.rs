//! One parser for EDN and JSON, whose syntax is nearly a subset of EDN.
//!
//! The parser produces JSON values. A keyword becomes a string with its colon, a set becomes a list, and an integer of
//! more than 64 bits becomes a string. Tags are ignored. Jepsen also prints Java objects and errors, which are not
//! strict EDN. So the parser accepts any input with balanced brackets and quotes.

mod fast;

use super::bad_line::{BadLine, Expected};
use serde_json::{Map, Number, Value};
use std::borrow::Cow;
use std::ops::Range;

/// The maximum nesting depth of lists and maps.
const DEPTH_MAX: u32 = 100;

/// What an error has found if the text stops too early.
pub(crate) const END_OF_TEXT: &str = "the end of the text";
pub(crate) const UNTERMINATED: &str = "an unterminated string";

const NOT_DEEPER: Expected = "at most 100 levels of nesting";

/// A cursor in the input.
#[derive(Clone)]
pub(crate) struct Reader<'a> {
    text: &'a str,
    at: usize,
    line: usize,
    /// In JSON a colon separates a name from its value. In EDN it begins a keyword.
    json: bool,
    /// The number of discarded values (`#_`) around the cursor.
    discards: u32,
}

impl<'a> Reader<'a> {
    /// A reader for `text`, which starts at line number `line` of its file.
    pub(crate) fn new(text: &'a str, line: usize) -> Reader<'a> {
        let mut reader = Reader { text, at: 0, line, json: false, discards: 0 };
        // The input is JSON if the first field name is quoted.
        let mut ahead = reader.clone();
        while matches!(ahead.peek(), Some('[' | '(' | '{')) {
            ahead.bump();
        }
        reader.json = ahead.peek() == Some('"');
        reader
    }

    /// A reader for the value in a line of a log. There a map with quoted names is EDN, unless a colon directly
    /// follows the first name.
    pub(crate) fn in_log(text: &'a str, line: usize) -> Reader<'a> {
        let reader = Reader::new(text, line);
        let has_colon = text.split('"').nth(2).is_some_and(|rest| rest.starts_with(':'));
        Reader { json: reader.json && has_colon, ..reader }
    }

    /// A reader for a part of the same text, which starts in line `line`.
    pub(crate) fn within(&self, part: Range<usize>, line: usize) -> Reader<'a> {
        Reader { text: &self.text[..part.end], at: part.start, line, ..*self }
    }

    /// The number of bytes before the cursor.
    pub(crate) fn offset(&self) -> usize {
        self.at
    }

    /// The line, from 1.
    pub(crate) fn line(&self) -> usize {
        self.line
    }

    /// Whether it is JSON, and not EDN.
    pub(crate) fn is_json(&self) -> bool {
        self.json
    }

    /// Consumes the first map, which may be inside a list, and returns its field names. Returns no names if the input
    /// does not start with a map.
    pub(crate) fn first_names(&mut self) -> Vec<String> {
        let mut names = Vec::new();
        let _ = self.tags();
        if !self.take('[') {
            self.take('(');
        }
        let _ = self.tags();
        if !self.take('{') {
            return names;
        }
        while !matches!(self.peek(), None | Some('}')) {
            let Ok(name) = self.name() else {
                return names;
            };
            names.push(name.into_owned());
            self.skip();
        }
        self.take('}');
        names
    }

    /// Moves to the JSON value at `path`, such as `operations[3].call`. Returns its line, or else the line of the
    /// innermost value that would contain it.
    pub(crate) fn line_of(&mut self, mut path: &str) -> usize {
        loop {
            self.peek();
            let line = self.line;
            match self.enter(path) {
                Some(rest) => path = rest.strip_prefix('.').unwrap_or(rest),
                None => return line,
            }
        }
    }

    /// The line of each element of the JSON list at `path`.
    pub(crate) fn lines_in(&mut self, path: &str) -> Vec<u64> {
        let mut lines = Vec::new();
        self.line_of(path);
        self.take('[');
        while !matches!(self.peek(), None | Some(']' | ')' | '}')) {
            lines.push(self.line as u64);
            self.skip();
        }
        lines
    }

    /// Moves to the element or field with which `path` starts. Returns the rest of the path.
    fn enter<'p>(&mut self, path: &'p str) -> Option<&'p str> {
        if let Some((place, rest)) = path.strip_prefix('[').and_then(|it| it.split_once(']')) {
            self.take('[').then_some(())?;
            (0..place.parse::<usize>().ok()?).for_each(|_| self.skip());
            return Some(rest);
        }
        (!path.is_empty() && self.take('{')).then_some(())?;
        while self.peek() == Some('"') {
            let name = self.text().ok()?;
            self.take(':');
            match path.strip_prefix(&*name) {
                Some(rest) if rest.is_empty() || rest.starts_with(['.', '[']) => return Some(rest),
                _ => self.skip(),
            }
        }
        None
    }

    /// Skips a value without building it.
    fn skip(&mut self) {
        let mut depth = 0;
        while let Some(sign) = self.peek() {
            match sign {
                '"' => drop(self.text()),
                '[' | '(' | '{' => {
                    self.bump();
                    depth += 1;
                }
                ']' | ')' | '}' if depth == 0 => return,
                ']' | ')' | '}' => {
                    self.bump();
                    depth -= 1;
                }
                '#' => {
                    self.bump();
                    continue;
                }
                '\\' => {
                    self.bump();
                    self.bump();
                }
                _ if self.word().is_empty() => drop(self.bump()),
                _ => {}
            }
            if depth == 0 {
                return;
            }
        }
    }

    /// The remaining input.
    pub(crate) fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    /// Skips spaces, commas and comments, and returns the next character.
    #[inline]
    pub(crate) fn peek(&mut self) -> Option<char> {
        loop {
            match *self.text.as_bytes().get(self.at)? {
                b' ' | b',' => self.at += 1,
                byte @ (b'!'..=b':' | b'<'..=b'~') => return Some(byte.into()),
                _ => return self.peek_past_any_space(),
            }
        }
    }

    /// The slow path of [`Reader::peek`], for line ends, comments and characters outside ASCII.
    fn peek_past_any_space(&mut self) -> Option<char> {
        loop {
            let next = self.rest().chars().next()?;
            if next == ';' {
                let rest = self.rest();
                self.at += rest.find('\n').unwrap_or(rest.len());
            } else if next == ',' || next.is_whitespace() || next == '\u{feff}' {
                self.bump();
            } else {
                return Some(next);
            }
        }
    }

    fn bump(&mut self) -> Option<char> {
        let next = self.rest().chars().next()?;
        self.at += next.len_utf8();
        self.line += usize::from(next == '\n');
        Some(next)
    }

    /// Consumes `sign`, which is no space, if it comes next.
    #[inline]
    pub(crate) fn take(&mut self, sign: char) -> bool {
        let is_next = self.peek() == Some(sign);
        if is_next {
            self.at += sign.len_utf8();
        }
        is_next
    }

    /// A syntax error at the cursor.
    pub(crate) fn wrong(&mut self, expected: Expected) -> BadLine {
        let next = self.peek();
        let found = match next {
            None => END_OF_TEXT.to_owned(),
            Some(_) => {
                let line = self.rest().lines().next().unwrap_or_default();
                format!("`{}`", line.chars().take(60).collect::<String>().trim_end())
            }
        };
        BadLine { line: self.line, found, expected }
    }

    /// Skips tags such as `#jepsen.history.Op` and discarded values such as `#_ 5`.
    #[inline]
    pub(crate) fn tags(&mut self) -> Result<(), BadLine> {
        if self.peek() == Some('#') { self.skip_tags() } else { Ok(()) }
    }

    fn skip_tags(&mut self) -> Result<(), BadLine> {
        while self.peek() == Some('#') {
            let rest = &self.rest()[1..];
            if rest.starts_with(['{', '"', '#', '\'', '<']) {
                return Ok(());
            }
            self.bump();
            if rest.starts_with('_') {
                self.bump();
                self.discards = self.deeper(self.discards)?;
                // The discarded value may nest only a little, which bounds the recursion.
                self.value(DEPTH_MAX - 10)?;
                self.discards -= 1;
            } else {
                self.word();
            }
        }
        Ok(())
    }

    /// A word: up to a space, a bracket, a quote or a comma.
    fn word(&mut self) -> &'a str {
        let rest = self.rest();
        let is_sign = |sign| matches!(sign, '(' | ')' | '[' | ']' | '{' | '}' | '"' | ',' | ';');
        let ends = |sign: char| is_sign(sign) || sign.is_whitespace();
        // Most words have only such bytes, which need no decoding.
        let is_plain = |byte: &u8| matches!(byte, b'-'..=b':' | b'a'..=b'z');
        let plain = rest.bytes().take_while(is_plain).count();
        let word = match rest.as_bytes().get(plain) {
            Some(next) if fast::is_usual_end(*next) => &rest[..plain],
            _ => &rest[..rest[plain..].find(ends).map_or(rest.len(), |end| plain + end)],
        };
        self.at += word.len();
        word
    }

    /// The name of a field, without its colon; the value comes next.
    pub(crate) fn name(&mut self) -> Result<Cow<'a, str>, BadLine> {
        let name = self.keyword()?;
        self.colon()?;
        Ok(name)
    }

    /// Consumes the colon that JSON has after a name.
    #[inline]
    fn colon(&mut self) -> Result<(), BadLine> {
        match !self.json || self.take(':') && self.peek() != Some(':') {
            true => Ok(()),
            false => Err(self.wrong("one colon after the name")),
        }
    }

    /// Reads a keyword or a string, without the leading colon. `nil` gives an empty string.
    pub(crate) fn keyword(&mut self) -> Result<Cow<'a, str>, BadLine> {
        self.tags()?;
        let word = match self.peek() {
            Some('"') => self.text()?,
            Some('[' | '(' | '{' | '#' | '\\' | ']' | ')' | '}') | None => {
                Cow::Owned(self.value(0)?.to_string())
            }
            Some(_) => match self.word() {
                "nil" | "null" => Cow::Borrowed(""),
                word => Cow::Borrowed(word),
            },
        };
        Ok(match word {
            Cow::Borrowed(word) => Cow::Borrowed(word.trim_start_matches(':')),
            Cow::Owned(word) => Cow::Owned(word.trim_start_matches(':').to_owned()),
        })
    }

    /// Reads a value at nesting depth `depth`.
    pub(crate) fn value(&mut self, depth: u32) -> Result<Value, BadLine> {
        self.tags()?;
        match self.peek() {
            None | Some(')' | ']' | '}') => Err(self.wrong("a value")),
            Some('"') => Ok(Value::String(self.text()?.into_owned())),
            Some('[') => self.list(']', depth),
            Some('(') => self.list(')', depth),
            Some('{') => self.map(depth),
            Some('#') => {
                self.bump();
                match self.rest().chars().next() {
                    Some('{') => self.list('}', depth),
                    // `##Inf`, or a var such as `#'db/commit!`.
                    Some('#' | '\'') => Ok(Value::String(self.word().to_owned())),
                    Some('<') => self.object(),
                    _ => self.value(depth),
                }
            }
            Some('\\') => {
                self.bump();
                let sign = self.bump().map(String::from).unwrap_or_default();
                Ok(Value::String(sign + self.word()))
            }
            Some(_) => Ok(plain(self.word())),
        }
    }

    /// Reads an object as older versions of Clojure print it: `#<Atom@1f: 3>`.
    fn object(&mut self) -> Result<Value, BadLine> {
        let (rest, mut depth) = (self.rest(), 0);
        let end = rest.bytes().take_while(|byte| *byte != b'\n').position(|byte| {
            depth += i32::from(byte == b'<') - i32::from(byte == b'>');
            depth == 0
        });
        let end = end.ok_or_else(|| self.wrong("a `>` that ends the object"))?;
        self.at += end + 1;
        Ok(Value::String(rest[..=end].to_owned()))
    }

    fn deeper(&mut self, depth: u32) -> Result<u32, BadLine> {
        match depth < DEPTH_MAX {
            true => Ok(depth + 1),
            false => Err(self.wrong(NOT_DEEPER)),
        }
    }

    fn list(&mut self, end: char, depth: u32) -> Result<Value, BadLine> {
        let deeper = self.deeper(depth)?;
        self.bump();
        let mut items = Vec::new();
        while !self.take(end) {
            items.push(self.value(deeper)?);
            self.tags()?;
        }
        // A long history has millions of pairs.
        items.shrink_to_fit();
        Ok(Value::Array(items))
    }

    fn map(&mut self, depth: u32) -> Result<Value, BadLine> {
        let deeper = self.deeper(depth)?;
        self.bump();
        let mut fields = Map::new();
        while !self.take('}') {
            let name = match self.value(deeper)? {
                Value::String(name) => name,
                other => other.to_string(),
            };
            self.colon()?;
            if self.json && fields.contains_key(&name) {
                return Err(BadLine::twice(&name, self.line));
            }
            fields.insert(name, self.value(deeper)?);
            self.tags()?;
        }
        Ok(Value::Object(fields))
    }

    fn text(&mut self) -> Result<Cow<'a, str>, BadLine> {
        let begun = self.line;
        self.bump();
        let rest = self.rest();
        if let Some(end) = rest.find(['"', '\\', '\n']).filter(|end| rest[*end..].starts_with('"'))
        {
            self.at += end + 1;
            return Ok(Cow::Borrowed(&rest[..end]));
        }
        let mut text = String::new();
        loop {
            let rest = self.rest();
            let Some(plain) = rest.find(['"', '\\']) else {
                return Err(BadLine {
                    line: begun,
                    found: UNTERMINATED.to_owned(),
                    expected: "a closing quote",
                });
            };
            text += &rest[..plain];
            self.line += rest[..plain].matches('\n').count();
            self.at += plain;
            if self.bump() == Some('"') {
                return Ok(Cow::Owned(text));
            }
            match self.bump() {
                Some('n') => text.push('\n'),
                Some('t') => text.push('\t'),
                Some('r') => text.push('\r'),
                Some('b') => text.push('\u{8}'),
                Some('f') => text.push('\u{c}'),
                Some('u') => text.push(self.code_point()),
                Some(other) => text.push(other),
                None => {}
            }
        }
    }

    /// Reads the four digits after `\u`, and the second half of a surrogate pair.
    fn code_point(&mut self) -> char {
        let first = self.unit();
        let halves = match first {
            0xd800..0xdc00 if self.rest().starts_with("\\u") => {
                self.at += 2;
                vec![first, self.unit()]
            }
            _ => vec![first],
        };
        let mut read = char::decode_utf16(halves);
        read.next().and_then(Result::ok).unwrap_or('\u{fffd}')
    }

    fn unit(&mut self) -> u16 {
        let digits = self.rest().get(..4).unwrap_or_default();
        let unit = u16::from_str_radix(digits, 16);
        self.at += unit.as_ref().map_or(0, |_| 4);
        unit.unwrap_or(0xfffd)
    }
}

/// Parses an unquoted word: nil, a boolean, a number or a symbol.
fn plain(word: &str) -> Value {
    match word {
        "nil" | "null" => return Value::Null,
        "true" => return Value::Bool(true),
        "false" => return Value::Bool(false),
        _ => {}
    }
    let number = word.strip_suffix(['N', 'M']).unwrap_or(word);
    if !number.starts_with(|first: char| first.is_ascii_digit() || "+-.".contains(first)) {
        return Value::String(word.to_owned());
    }
    if let Ok(whole) = number.parse::<i64>() {
        return Value::from(whole);
    }
    let digits = number.trim_start_matches(['+', '-']);
    let is_whole = !digits.is_empty() && digits.bytes().all(|digit| digit.is_ascii_digit());
    let part = number.parse().ok().filter(|_| !is_whole);
    match part.and_then(Number::from_f64) {
        Some(part) => Value::Number(part),
        None => Value::String(number.to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn read(text: &str) -> Result<Value, BadLine> {
        Reader::new(text, 1).value(0)
    }

    #[test]
    fn what_jepsen_prints_is_read() {
        for (text, value) in [
            ("nil", json!(null)),
            ("-12", json!(-12)),
            ("5N", json!(5)),
            ("0.5", json!(0.5)),
            ("123456789012345678901N", json!("123456789012345678901")),
            (":timed-out", json!(":timed-out")),
            ("[0 [1, 2]]", json!([0, [1, 2]])),
            ("#{3 4}", json!([3, 4])),
            ("#jepsen.history.Op{:f :read}", json!({ ":f": ":read" })),
            ("{0 10, 1 20}", json!({ "0": 10, "1": 20 })),
            ("#inst \"2026\"", json!("2026")),
            ("[1 #_ {:a 2} 3 #_4]", json!([1, 3])),
            ("; first\n(1 2) ; last", json!([1, 2])),
            ("\\a", json!("a")),
            ("{:in #'db.client/commit!}", json!({ ":in": "'db.client/commit!" })),
            ("[#<Ref@1f: #<Foo a b>> 2]", json!(["<Ref@1f: #<Foo a b>>", 2])),
            (
                "#object[java.lang.Object 0x1f \"x\\b\"]",
                json!(["java.lang.Object", "0x1f", "x\u{8}"]),
            ),
            ("#error {:cause \"a \\\"b\\\"\"}", json!({ ":cause": "a \"b\"" })),
        ] {
            assert_eq!(read(text), Ok(value), "{text}");
        }
    }

    #[test]
    fn json_is_read_too() {
        let text =
            "{\"f\": \"cas\", \"value\" :[2, null, true],\"x\":{\"\\u00e9\\ud83d\\ude00\":1e3}}";
        let value = json!({ "f": "cas", "value": [2, null, true], "x": { "é😀": 1e3 } });
        assert_eq!(read(text), Ok(value));
    }

    #[test]
    fn a_syntax_error_has_its_line() {
        for (text, line, found) in [
            ("[1\n2", 2, "the end of the text"),
            ("{:a\n1 :b}", 2, "`}`"),
            ("[1 \"a\n\n", 1, "an unterminated string"),
            ("", 1, "the end of the text"),
        ] {
            let bad = read(text).expect_err(text);
            assert_eq!((bad.line, bad.found.as_str()), (line, found), "{text}");
        }
        let deep = read(&"[".repeat(1_000_000)).expect_err("too deep");
        assert_eq!(deep.expected, NOT_DEEPER);
        assert_eq!(read(&"#_".repeat(100_000)).expect_err("too deep").expected, NOT_DEEPER);
    }
}
