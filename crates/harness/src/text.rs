//! Quotes what a program printed.

use std::borrow::Cow;
pub use synod_types::words::shortened;

/// The start of a text, short enough for a message.
pub fn excerpt(text: &str) -> Cow<'_, str> {
    shortened(text, 200)
}

/// How often something happened: `once`, `twice`, `3 times`.
pub fn times(count: usize) -> String {
    match count {
        1 => "once".to_owned(),
        2 => "twice".to_owned(),
        _ => format!("{count} times"),
    }
}
