//! JSON and numbers as readable text.

use serde_json::Value;
use std::borrow::Cow;
use std::fmt::Display;

/// An operation or a response as text: `put x 1`, not `{"put":["x",1]}`.
#[must_use]
pub fn plain_words(value: &Value) -> String {
    match value {
        Value::Null => "nothing".to_owned(),
        Value::String(text) => text.clone(),
        Value::Array(items) => joined(items.iter().map(plain_words), " "),
        Value::Object(fields) => {
            joined(fields.iter().map(|(verb, of)| format!("{verb} {}", plain_words(of))), " ")
        }
        other => other.to_string(),
    }
}

/// A count with its noun: `1 letter`, `2 letters`.
#[must_use]
pub fn counted(count: impl TryInto<u64>, word: &str) -> String {
    let count = count.try_into().unwrap_or(u64::MAX);
    let end = if count == 1 { "" } else { "s" };
    format!("{count} {word}{end}")
}

/// A text with at most so many characters, and `…` if it has more.
pub fn shortened(text: &str, characters: usize) -> Cow<'_, str> {
    match text.char_indices().nth(characters) {
        Some((end, _)) => format!("{}…", &text[..end]).into(),
        None => text.into(),
    }
}

/// Puts a noun before a numeric name: `key 7`, but `x`.
pub fn noun(noun: &str, name: &str) -> String {
    match name.parse::<f64>() {
        Ok(_) => format!("{noun} {name}"),
        Err(_) => name.to_owned(),
    }
}

/// The items as text, with `separator` between them.
pub fn joined(items: impl IntoIterator<Item = impl Display>, separator: &str) -> String {
    let texts: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    texts.join(separator)
}

/// Items in a sentence: `2`, `2 and 1`, `2, 1 and 4`.
pub fn listed(items: impl IntoIterator<Item = impl Display>) -> String {
    let texts: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    match texts.split_last() {
        Some((last, most)) if !most.is_empty() => format!("{} and {last}", most.join(", ")),
        _ => texts.concat(),
    }
}

/// The items as text, each after a space.
pub fn spaced(items: impl IntoIterator<Item = impl Display>) -> String {
    let text = joined(items, " ");
    flag(!text.is_empty(), &text)
}

/// `name=number` after a space, and nothing for zero.
pub fn unless_zero(name: &str, number: u64) -> String {
    flag(number != 0, &format!("{name}={number}"))
}

/// A word after a space if `is_set`, and nothing otherwise.
pub fn flag(is_set: bool, word: &str) -> String {
    if is_set { format!(" {word}") } else { String::new() }
}

/// A list of which only the first items are shown: `[a, b, 3 more]`.
pub fn first_of(items: impl ExactSizeIterator<Item = impl Display>, shown: usize) -> String {
    let more = items.len().saturating_sub(shown);
    let first = joined(items.take(shown), ", ");
    if more == 0 { format!("[{first}]") } else { format!("[{first}, {more} more]") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_read_well_at_every_length() {
        assert_eq!([0, 1, 2, 3].map(|n| listed(0..n)), ["", "0", "0 and 1", "0, 1 and 2"]);
        assert_eq!([0, 2, 3].map(|n| first_of(0..n, 2)), ["[]", "[0, 1]", "[0, 1, 1 more]"]);
    }

    #[test]
    fn one_is_no_plural() {
        let words = [0_u64, 1, 2].map(|count| counted(count, "letter"));
        assert_eq!(words, ["0 letters", "1 letter", "2 letters"]);
    }
}
