//! Quotes what a program printed, and what a user can type.

use std::borrow::Cow;

/// The start of a text, short enough for a message.
pub fn excerpt(text: &str) -> Cow<'_, str> {
    shortened(text, 200)
}

pub fn shortened(text: &str, characters: usize) -> Cow<'_, str> {
    match text.char_indices().nth(characters) {
        Some((end, _)) => format!("{}…", &text[..end]).into(),
        None => text.into(),
    }
}

/// A word as the system's usual shell reads it.
pub fn quoted(word: &str) -> Cow<'_, str> {
    let is_plain = |it: char| {
        it.is_alphanumeric() || "-_./,:=+@".contains(it) || it == std::path::MAIN_SEPARATOR
    };
    if !word.is_empty() && word.chars().all(is_plain) {
        word.into()
    } else if cfg!(windows) {
        format!("\"{}\"", word.replace('"', "\"\"")).into()
    } else {
        format!("'{}'", word.replace('\'', r"'\''")).into()
    }
}

/// How often something happened: `once`, `twice`, `3 times`.
pub fn times(count: usize) -> String {
    match count {
        1 => "once".to_owned(),
        2 => "twice".to_owned(),
        _ => format!("{count} times"),
    }
}
