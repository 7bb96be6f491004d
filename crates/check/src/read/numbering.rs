//! Gives names the numbers 0, 1, 2 and so on, in the order in which they first occur.

use std::collections::BTreeMap;

/// A map from integers to numbers. Tests count their processes and values from 0, and those need no search.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct ByInteger {
    small: Vec<Option<u32>>,
    others: BTreeMap<i64, Option<u32>>,
}

impl ByInteger {
    const SMALL: usize = 1 << 20;

    pub(crate) fn entry(&mut self, integer: i64) -> &mut Option<u32> {
        let Ok(small @ ..ByInteger::SMALL) = usize::try_from(integer) else {
            return self.others.entry(integer).or_default();
        };
        if self.small.len() <= small {
            self.small.resize(small + 1, None);
        }
        &mut self.small[small]
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Numbering {
    pub names: Vec<String>,
    numbers: BTreeMap<String, u32>,
    of_integers: ByInteger,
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
        let known = *self.of_integers.entry(name);
        known.unwrap_or_else(|| {
            let number = self.number(&name.to_string());
            *self.of_integers.entry(name).insert(number)
        })
    }
}
