//! Copies of the world along a run, so that going back replays only a few events.

/// The number of events between two keyframes at first.
const SPACING: u32 = 8_192;

/// The largest number of keyframes.
const COUNT_MAX: usize = 96;

/// The largest number of bytes that all keyframes may take together.
const WEIGHT_MAX: usize = 64 << 20;

/// The least number of events between a bookmark and the copy before it.
pub(super) const BOOKMARK_SPACING: u32 = 64;

/// The largest number of bookmarks, and of bytes that they may take together.
const BOOKMARKS_MAX: usize = 48;
const BOOKMARKS_WEIGHT_MAX: usize = 32 << 20;

/// Keyframes in order of the run. When there are too many or they become too large, every second
/// one is removed, except the first, and the distance between them doubles.
#[derive(Clone)]
pub(super) struct Keyframes<W> {
    /// The number of events so far, the world at that moment, and its size in bytes.
    frames: Vec<(u32, W, usize)>,
    spacing: u32,
    /// More copies, near the places that a user has seen last. The oldest comes first.
    bookmarks: Vec<(u32, W, usize)>,
}

impl<W> Default for Keyframes<W> {
    fn default() -> Keyframes<W> {
        Keyframes { frames: Vec::new(), spacing: SPACING, bookmarks: Vec::new() }
    }
}

impl<W: Clone> Keyframes<W> {
    /// Whether a keyframe is due after `events` events.
    pub(super) fn wants(&self, events: u32) -> bool {
        self.frames.last().is_none_or(|(last, ..)| events >= last.saturating_add(self.spacing))
    }

    /// Adds a keyframe.
    pub(super) fn offer(&mut self, events: u32, world: &W, weight: impl Fn(&W) -> usize) {
        let weight = weight(world);
        self.frames.push((events, world.clone(), weight));
        while self.frames.len() > 2
            && (self.frames.len() > COUNT_MAX || weight_of(&self.frames) > WEIGHT_MAX)
        {
            self.thin();
        }
    }

    /// Adds a bookmark, unless a copy lies shortly before it.
    pub(super) fn bookmark(&mut self, events: u32, world: &W, weight: impl Fn(&W) -> usize) {
        if self.before(events).is_some_and(|(at, _)| events - at < BOOKMARK_SPACING) {
            return;
        }
        self.bookmarks.push((events, world.clone(), weight(world)));
        if self.bookmarks.len() > BOOKMARKS_MAX {
            // The older half becomes sparser, so a long look ahead leaves some where it began.
            let mut place = 0;
            self.bookmarks.retain(|_| {
                place += 1;
                place % 2 == 1 || place > BOOKMARKS_MAX / 2
            });
        }
        while weight_of(&self.bookmarks) > BOOKMARKS_WEIGHT_MAX {
            self.bookmarks.remove(0);
        }
    }

    fn thin(&mut self) {
        let mut place = 0;
        self.frames.retain(|_| {
            place += 1;
            place % 2 == 1
        });
        self.spacing = self.spacing.saturating_mul(2);
    }

    /// The latest keyframe or bookmark at which at most `events` events had happened.
    pub(super) fn before(&self, events: u32) -> Option<(u32, &W)> {
        let after = self.frames.partition_point(|(at, ..)| *at <= events);
        let bookmarks = self.bookmarks.iter().filter(|(at, ..)| *at <= events);
        let latest = bookmarks.chain(self.frames[..after].last()).max_by_key(|(at, ..)| *at);
        latest.map(|(at, world, _)| (*at, world))
    }

    pub(super) fn first(&self) -> Option<&W> {
        self.frames.first().map(|(_, world, _)| world)
    }

    /// Removes the keyframes after `events` events.
    pub(super) fn cut(&mut self, events: u32) {
        self.frames.retain(|(at, ..)| *at <= events);
        self.bookmarks.retain(|(at, ..)| *at <= events);
    }

    pub(super) fn weight(&self) -> usize {
        weight_of(&self.frames) + weight_of(&self.bookmarks)
    }
}

fn weight_of<W>(copies: &[(u32, W, usize)]) -> usize {
    copies.iter().map(|(.., weight)| weight).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn thinning_keeps_the_first_and_bounds_count_and_weight() {
        let mut frames = Keyframes::default();
        for event in 0..2_000_000u32 {
            if frames.wants(event) {
                frames.offer(event, &event, |_| 1 << 20);
            }
        }
        assert!(frames.frames.len() <= COUNT_MAX && frames.weight() <= WEIGHT_MAX);
        assert_eq!(frames.first(), Some(&0));
        for event in (0..2_000_000).step_by(9_973) {
            let (at, world) = frames.before(event).expect("the first is always there");
            assert!(at == *world && at <= event && event - at <= 2 * frames.spacing);
        }
        frames.cut(100_000);
        assert!(frames.before(u32::MAX).is_some_and(|(at, _)| at <= 100_000));
    }

    #[test]
    fn bookmarks_are_bounded_and_denser_near_the_last_place() {
        let mut frames = Keyframes::default();
        frames.offer(0, &0, |_| 1);
        for event in 0..8_000u32 {
            frames.bookmark(event, &event, |_| 1);
        }
        assert!(frames.bookmarks.len() <= BOOKMARKS_MAX);
        let gap = |event| frames.before(event).map(|(at, _)| event - at);
        assert!((7_000..8_000).all(|event| gap(event) < Some(BOOKMARK_SPACING)));
        assert!((5_000..7_000).all(|event| gap(event) < Some(8 * BOOKMARK_SPACING)));
        frames.cut(100);
        assert!(frames.before(u32::MAX).is_some_and(|(at, _)| at <= 100));
    }
}
