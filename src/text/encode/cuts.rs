//! How often each element is deleted, stored as ranges within each insertion.

use super::weave::Typed;

/// A range of one insertion whose deletion count rises or falls by one.
#[derive(Clone, Copy, Debug)]
pub(super) struct Deletion {
    pub home: u32,
    pub from: u32,
    pub to: u32,
    pub delta: i32,
}

/// An offset, and the deletion count of an insertion's elements from that offset on. During construction the
/// count is a difference from the previous cut. The offset is in the high half of the number.
type Cut = u64;

fn cut(offset: u32, dels: i32) -> Cut {
    Cut::from(offset) << 32 | Cut::from(dels as u32)
}

fn offset(cut: Cut) -> u32 {
    (cut >> 32) as u32
}

/// The cuts of all insertions. The cuts of one insertion are read from last to first.
pub(super) struct Cuts {
    cuts: Vec<Cut>,
    /// For each insertion, the range of its cuts.
    ranges: Vec<(u32, u32)>,
}

impl Cuts {
    pub fn new(typed: &[Typed], deletions: &[Deletion]) -> Cuts {
        let mut ranges = vec![(0, 0); typed.len()];
        for deletion in deletions {
            ranges[deletion.home as usize].1 += 2;
        }
        let mut sum = 0;
        for (start, len) in &mut ranges {
            (*start, sum, *len) = (sum, sum + *len, sum);
        }
        let mut cuts = vec![Cut::default(); deletions.len() * 2];
        for &Deletion { home, from, to, delta } in deletions {
            let end = &mut ranges[home as usize].1;
            cuts[*end as usize] = cut(from, delta);
            cuts[*end as usize + 1] = cut(to, -delta);
            *end += 2;
        }
        for range in &mut ranges {
            let own = &mut cuts[range.0 as usize..range.1 as usize];
            range.1 = range.0 + sum_up(own) as u32;
        }
        Cuts { cuts, ranges }
    }

    /// Finds the last range with one deletion count among the elements of `home` between two offsets. Returns
    /// its start and that count.
    pub fn last_before(&mut self, home: u32, from: u32, to: u32) -> (u32, u32) {
        let (start, end) = &mut self.ranges[home as usize];
        while end > start {
            let cut = self.cuts[*end as usize - 1];
            if offset(cut) < to {
                return (offset(cut).max(from), cut as u32);
            }
            *end -= 1;
        }
        (from, 0)
    }
}

/// Turns differences into running sums, and returns how many cuts remain.
fn sum_up(own: &mut [Cut]) -> usize {
    if own.len() > 2 {
        own.sort_unstable();
    }
    let (mut kept, mut sum, mut last) = (0, 0, 0);
    for at in 0..own.len() {
        let here = offset(own[at]);
        sum += own[at] as i32;
        let next = own.get(at + 1);
        if sum != last && next.is_none_or(|&next| offset(next) > here) {
            last = sum;
            own[kept] = cut(here, sum);
            kept += 1;
        }
    }
    kept
}
