//! Turns the bytes of a file into text. A byte order mark chooses UTF-16, and any other file is UTF-8.
//!
//! A byte that does not fit becomes [`BAD_BYTE`], which does no harm in a comment. But `é` and `è` of Windows-1252 both become
//! that, and two keys would be one. So a reader refuses it in all that it uses.

use std::borrow::Cow;
use synod_types::InvalidValue;

const EXPECTED: &str = "a text: save it as UTF-8";
pub(crate) const ONE_ENCODING: &str = "one encoding in the whole file: save it as UTF-8";
/// Stands for a bad byte. It looks like U+FFFD, and its invisible second sign tells it from a U+FFFD that a file really has.
pub const BAD_BYTE: &str = "\u{fffd}\u{2063}";
const MARK: &str = "\u{feff}";

/// The text of a file, without byte order marks.
#[derive(Default)]
pub struct Decoded<'a> {
    /// It has [`BAD_BYTE`] for each bad byte.
    pub text: Cow<'a, str>,
    /// The line of the first bad byte.
    pub bad_line: Option<usize>,
}

/// Decodes any bytes. It does not copy valid UTF-8.
pub fn decode<'a>(bytes: impl Into<Cow<'a, [u8]>>) -> Decoded<'a> {
    let bytes = bytes.into();
    let (text, first_bad) = match *bytes {
        [0xff, 0xfe, ..] => from_utf16(&bytes, u16::from_le_bytes),
        [0xfe, 0xff, ..] => from_utf16(&bytes, u16::from_be_bytes),
        _ => from_utf8(bytes),
    };
    let line_of = |at: usize| 1 + text[..at].replace("\r\n", "\n").matches(['\n', '\r']).count();
    Decoded { bad_line: first_bad.map(line_of), text: without_marks(text) }
}

/// The text of a file in which every byte counts, such as JSON.
///
/// # Errors
/// The file is not UTF-8, nor UTF-16 with a byte order mark.
pub fn text_of(bytes: &[u8]) -> Result<Cow<'_, str>, InvalidValue> {
    let Decoded { text, bad_line } = decode(bytes);
    match bad_line {
        _ if starts_with_zeros(&text) => Err(binary_data().under("the file")),
        Some(line) => Err(bad_byte(format!("line {line}"))),
        None => Ok(text),
    }
}

/// The text in at most `size` bytes at the start of a file.
pub(crate) fn text_at_start(bytes: &[u8], size: usize) -> Cow<'_, str> {
    decode(&bytes[..bytes.len().min(size)]).text
}

/// The text, and the offset of the first bad byte in it.
type Lossy<'a> = (Cow<'a, str>, Option<usize>);

fn from_utf8(bytes: Cow<'_, [u8]>) -> Lossy<'_> {
    let text = match bytes {
        Cow::Borrowed(bytes) => {
            str::from_utf8(bytes).map(Cow::from).map_err(|it| (it, bytes.into()))
        }
        Cow::Owned(bytes) => String::from_utf8(bytes)
            .map(Cow::from)
            .map_err(|it| (it.utf8_error(), Cow::from(it.into_bytes()))),
    };
    match text {
        Ok(text) => (text, None),
        Err((error, bytes)) => (lossy_utf8(&bytes).into(), Some(error.valid_up_to())),
    }
}

/// Decodes a part of a stream of UTF-8, with [`BAD_BYTE`] for each bad byte.
pub fn lossy_utf8(bytes: &[u8]) -> String {
    let chunks = bytes.utf8_chunks();
    chunks
        .flat_map(|it| [it.valid(), if it.invalid().is_empty() { "" } else { BAD_BYTE }])
        .collect()
}

/// Half a unit at the end is left out, because a log may be cut anywhere.
fn from_utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Lossy<'static> {
    let (pairs, half) = bytes.as_chunks();
    let (mut text, mut first_bad) = (String::new(), None);
    for sign in char::decode_utf16(pairs.iter().copied().map(unit)) {
        match sign {
            Ok(sign) => text.push(sign),
            Err(_) => {
                first_bad.get_or_insert(text.len());
                text += BAD_BYTE;
            }
        }
    }
    let first_bad = first_bad.or(half.first().map(|_| text.len()));
    (text.into(), first_bad)
}

/// Removes the mark at the start of each line, because files that were joined may each have one.
fn without_marks(text: Cow<'_, str>) -> Cow<'_, str> {
    let text = match text {
        Cow::Borrowed(text) => Cow::Borrowed(text.trim_start_matches(MARK)),
        Cow::Owned(mut text) => {
            text.drain(..text.len() - text.trim_start_matches(MARK).len());
            Cow::Owned(text)
        }
    };
    if memchr::memmem::find(text.as_bytes(), MARK.as_bytes()).is_none() {
        return text;
    }
    text.split_inclusive(['\n', '\r']).map(|line| line.trim_start_matches(MARK)).collect()
}

/// The error for a bad byte in something that a reader uses.
pub fn bad_byte(path: impl Into<String>) -> InvalidValue {
    InvalidValue::new(path, "a byte of another encoding, such as Windows-1252", EXPECTED)
}

/// Refuses a part of a file if it has a bad byte.
pub(crate) fn refuse_bad_byte(path: &str, text: &str) -> Result<(), InvalidValue> {
    if text.contains(BAD_BYTE) { Err(bad_byte(path)) } else { Ok(()) }
}

/// Whether a file has a zero near its start, as programs, archives and UTF-16 without a mark do.
pub(crate) fn starts_with_zeros(text: &str) -> bool {
    text.bytes().take(256).any(|byte| byte == 0)
}

pub(crate) fn binary_data() -> InvalidValue {
    let found = "binary data, or UTF-16 without a byte order mark";
    InvalidValue::new("", found, "a text: unpack the file first, or save it as UTF-8")
}

/// Whether a line of a log has words in another encoding than its file. `count` counts the words that matter.
///
/// A file is decoded as a whole, so such a part comes out garbled, and a reader would skip it. UTF-16 in a file of UTF-8
/// has a zero between its letters, and UTF-8 in a file of UTF-16 has two letters in each character. In both cases the
/// bytes of the characters, without the zeros, spell more of the words than the line does.
pub(crate) fn hides_words(line: &str, count: fn(&[u8]) -> usize) -> bool {
    // Two letters in one character make it U+0800 or higher, which starts with E0 or more in UTF-8.
    let has_wide_sign = !line.is_ascii() && line.bytes().any(|byte| byte >= 0xe0);
    if !has_wide_sign && memchr::memchr(0, line.as_bytes()).is_none() {
        return false;
    }
    [u16::to_le_bytes, u16::to_be_bytes].iter().any(|bytes_of| {
        let bytes = line.encode_utf16().flat_map(bytes_of).filter(|byte| *byte != 0);
        count(&Vec::from_iter(bytes)) > count(line.as_bytes())
    })
}

/// The better error for a line that could not be read because it is in another encoding than its file.
pub(crate) fn other_encoding(text: &str, error: &InvalidValue) -> Option<InvalidValue> {
    let number: usize = error.path.strip_prefix("line ")?.parse().ok()?;
    let line = text.lines().nth(number.checked_sub(1)?)?;
    let has_zeros = line.as_bytes().windows(5).any(|it| matches!(it, [0, 1..=127, 0, 1..=127, 0]));
    // A few Chinese signs may also consist of ASCII bytes, but hardly with separators among them.
    let is_ascii_text = |bytes: &[u8]| {
        bytes.iter().all(|it| it.is_ascii_graphic() || it.is_ascii_whitespace())
            && bytes.iter().filter(|it| b" \t,;:|".contains(it)).count() >= 2
    };
    let units = Vec::from_iter(line.encode_utf16().map(u16::to_le_bytes));
    let found = match has_zeros {
        true => "UTF-16 in a file of UTF-8",
        false if units.windows(6).any(|it| is_ascii_text(it.as_flattened())) => {
            "UTF-8 in a file of UTF-16"
        }
        false => return None,
    };
    Some(InvalidValue::new(&error.path, found, ONE_ENCODING))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mark_chooses_the_encoding_and_is_removed() {
        let (joined, text) = ("\u{feff}é😀\u{feff}\n\u{feff}\u{fffd}", "é😀\u{feff}\n\u{fffd}");
        assert_eq!(text_of(joined.as_bytes()).expect("UTF-8"), text);
        assert!(matches!(text_of(b"\xef\xbb\xbfa"), Ok(Cow::Borrowed("a"))));
        for unit in [u16::to_le_bytes, u16::to_be_bytes] {
            let bytes = Vec::from_iter(joined.encode_utf16().flat_map(unit));
            assert_eq!(text_of(&bytes).expect("UTF-16"), text);
            assert!(text_of(&bytes[..bytes.len() - 1]).is_err());
        }
    }

    #[test]
    fn other_encodings_are_refused() {
        for (bytes, start) in [
            (&b"\xef\xbf\xbd\rb\r\n\xe9"[..], "line 3: found a byte"),
            (b"\xff\xfea\0\n\0\0\xd8b\0", "line 2: found a byte"),
            (b"{\0}\0", "found binary data"),
            (b"\xff\xfe\0\0a\0\0\0", "found binary data"),
        ] {
            let error = text_of(bytes).expect_err("another encoding").to_string();
            assert!(error.contains(start) && error.contains("save it as UTF-8"), "{error}");
        }
    }
}
