//! Gives names the numbers 0, 1, 2 and so on, in the order in which they first occur.

use std::collections::BTreeMap;

/// The names that are integers below this one are found in a table, without a search.
const SMALL: usize = 1 << 16;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Numbering {
    pub names: Vec<String>,
    numbers: BTreeMap<String, u32>,
    of_small_integers: Vec<Option<u32>>,
}

impl Numbering {
    pub(crate) fn find(&self, name: &str) -> Option<u32> {
        self.numbers.get(name).copied()
    }

    /// The number of a name, which may be new.
    pub(crate) fn number(&mut self, name: &str) -> u32 {
        self.find(name).unwrap_or_else(|| {
            let number = self.names.len() as u32;
            self.names.push(name.to_owned());
            self.numbers.insert(name.to_owned(), number);
            number
        })
    }

    /// The number of an integer's text.
    pub(crate) fn number_of_integer(&mut self, name: i64) -> u32 {
        let Ok(small @ ..SMALL) = usize::try_from(name) else {
            return self.number(&name.to_string());
        };
        if self.of_small_integers.len() <= small {
            self.of_small_integers.resize(small + 1, None);
        }
        let number =
            self.of_small_integers[small].unwrap_or_else(|| self.number(&name.to_string()));
        *self.of_small_integers[small].insert(number)
    }
}
