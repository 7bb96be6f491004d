//! Keyed randomness: each choice is a hash of the seed and of what the choice is for.
//!
//! So a run without one of its requests makes the same choices for the others, which shrinking depends on.

/// The source of one random choice, from which further sources derive.
#[derive(Clone, Copy, Debug)]
pub struct Random(u64);

impl Random {
    pub fn new(seed: u64) -> Random {
        Random(0).nth(seed)
    }

    /// The source for a purpose.
    pub fn of(self, purpose: &str) -> Random {
        purpose.bytes().fold(self, |random, byte| random.nth(byte.into()))
    }

    /// The source for the item with this number. This is SplitMix64 (Steele, Lea and Flood, OOPSLA 2014).
    pub fn nth(self, number: u64) -> Random {
        let x = self.0.wrapping_add(number.wrapping_add(1).wrapping_mul(0x9e37_79b9_7f4a_7c15));
        let x = (x ^ (x >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let x = (x ^ (x >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        Random(x ^ (x >> 31))
    }

    pub fn bits(self) -> u64 {
        self.0
    }

    /// A number from 0 up to `limit`, which is excluded. A limit of 0 gives 0.
    pub fn below(self, limit: u64) -> u64 {
        ((u128::from(self.0) * u128::from(limit)) >> 64) as u64
    }

    pub fn index(self, length: usize) -> usize {
        self.below(length as u64) as usize
    }

    pub fn one_in(self, count: u64) -> bool {
        self.below(count) == 0
    }

    /// The numbers below `count` in a random order.
    pub fn shuffled(self, count: usize) -> Vec<usize> {
        let mut numbers: Vec<usize> = (0..count).collect();
        numbers.sort_by_key(|&number| self.nth(number as u64).0);
        numbers
    }

    /// An exponentially distributed number, rounded down. Von Neumann's method needs no logarithm, whose last digit
    /// differs between machines: it accepts a fraction if the falling sequence that starts with it has an odd length.
    pub fn exponential(self, mean: u64) -> u64 {
        let mut whole = 0;
        loop {
            let draws = self.nth(whole);
            let falls = (0..).take_while(|&n| draws.nth(n + 1).0 < draws.nth(n).0).count();
            if falls % 2 == 0 {
                return whole * mean + draws.nth(0).below(mean);
            }
            whole += 1;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exponential_draws_have_the_mean_and_the_median_of_that_distribution() {
        let mut draws: Vec<u64> = (0..20_000).map(|n| Random::new(n).exponential(1000)).collect();
        draws.sort_unstable();
        assert!((970..1030).contains(&(draws.iter().sum::<u64>() / 20_000)));
        assert!((670..720).contains(&draws[10_000]));
    }
}
