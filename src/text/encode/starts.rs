//! Finds the run that contains a number, in constant time. Saving and opening do that for every operation.

/// The starts of consecutive runs, as one bit for each number.
#[derive(Clone, Debug, Default)]
pub(super) struct Starts {
    /// For each 32 numbers: how many runs start before them, and a bit for each start among them.
    words: Vec<(u32, u32)>,
    len: u32,
}

impl Starts {
    /// Adds a run. It must start after all earlier ones.
    #[inline]
    pub fn push(&mut self, start: u32) {
        let at = start as usize / 32;
        while self.words.len() <= at {
            self.words.push((self.len, 0));
        }
        self.words[at].1 |= 1 << (start % 32);
        self.len += 1;
    }

    /// Removes the last run, which has this start.
    pub fn pop(&mut self, start: u32) {
        let at = start as usize / 32;
        self.words.truncate(at + 1);
        self.words[at].1 &= !(1 << (start % 32));
        self.len -= 1;
    }

    /// The index of the last run that starts at `number` or before it. There must be one.
    #[inline]
    pub fn run_of(&self, number: u32) -> u32 {
        match self.words.get(number as usize / 32) {
            Some((before, bits)) => before + (bits << (31 - number % 32)).count_ones() - 1,
            None => self.len - 1,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_agrees_with_a_search() {
        let mut all = vec![3, 4, 31, 32, 33, 200, 223];
        let mut starts = Starts::default();
        all.iter().for_each(|start| starts.push(*start));
        for replacement in [500, 230] {
            for number in 3..600 {
                let expected = all.partition_point(|start| *start <= number) - 1;
                assert_eq!(starts.run_of(number) as usize, expected, "{number}");
            }
            starts.pop(all.pop().expect("a start"));
            starts.push(replacement);
            all.push(replacement);
        }
    }
}
