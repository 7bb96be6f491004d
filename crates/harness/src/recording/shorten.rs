//! Shortens the longest texts of a run, so that all of them together fit a budget.

use std::borrow::Cow;

/// No text is cut below this length, which has room for a message's type and ids.
const LENGTH_MIN: usize = 120;

/// The greatest length to which texts can be cut so that their sum fits the budget.
pub fn length_limit(lengths: impl Iterator<Item = usize>, mut budget: usize) -> usize {
    let mut lengths: Vec<usize> = lengths.collect();
    lengths.sort_unstable();
    for (index, &length) in lengths.iter().enumerate() {
        let share = budget / (lengths.len() - index);
        if length > share {
            return share.max(LENGTH_MIN);
        }
        budget -= length;
    }
    usize::MAX
}

/// Replaces the middle of a long text with `…`. If a list in the text has the element `kept`, that element stays.
pub fn shortened<'a>(text: &'a str, limit: usize, kept: Option<&str>) -> Cow<'a, str> {
    if text.len() <= limit {
        return Cow::Borrowed(text);
    }
    let is_boundary = |at: &usize| text.is_char_boundary(*at);
    let head = &text[..(0..=limit / 2).rfind(is_boundary).unwrap_or(0)];
    let tail = &text[(text.len() - limit / 2..).find(is_boundary).unwrap_or(text.len())..];
    // A part of a number would look like another number.
    let is_digit = |sign: char| sign.is_ascii_digit();
    let (head, tail) = (head.trim_end_matches(is_digit), tail.trim_start_matches(is_digit));
    Cow::Owned(match kept.filter(|element| has_element(text, element)) {
        Some(element) => format!("{head}…,{element},…{tail}"),
        None => format!("{head}…{tail}"),
    })
}

fn has_element(json: &str, element: &str) -> bool {
    json.match_indices(element).any(|(at, _)| {
        json[..at].trim_end().ends_with(['[', ','])
            && json[at + element.len()..].trim_start().starts_with([']', ','])
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_longest_texts_are_cut() {
        assert_eq!(length_limit([100, 5000, 900].into_iter(), 6000), usize::MAX);
        assert_eq!(length_limit([100, 5000, 900].into_iter(), 3000), 2000);
        assert_eq!(length_limit([100, 5000, 900].into_iter(), 1100), 500);
    }

    #[test]
    fn a_cut_keeps_the_followed_value_and_invents_none() {
        let list = "[10,711,12, 7,13,147,15]";
        assert_eq!(shortened(list, 10, Some("7")), "[10,…,7,…,15]");
        assert_eq!(shortened(list, 10, Some("1")), "[10,…,15]");
        assert_eq!(shortened("éééééé", 6, None), "é…é");
    }
}
