//! Places the boxes, and finds the way of each arrow.
//!
//! The rows run to the right and to the left in turn. An arrow enters a box on one side, and the next arrow leaves it on
//! the other side. So no two arrows cross, and a cycle looks like a ring.

use super::svg::{Frame, Point};

/// The gaps between boxes. Each has room for a label.
const COLUMN_GAP: i32 = 216;
const ROW_GAP: i32 = 64;
/// The distance between a box and an arrow that passes it.
const LANE: i32 = 28;
/// How far a label extends beyond the vertical line that it lies on.
const OVERHANG: i32 = 14;

pub(super) struct Ring {
    pub frames: Vec<Frame>,
    columns: usize,
    /// The lower edge of each row.
    bottoms: Vec<i32>,
    width: i32,
}

pub(super) struct Route {
    pub points: Vec<Point>,
    /// The left end of the label.
    pub label: Point,
}

/// The number of a box, and a distance from its top.
type Port = (usize, i32);

impl Ring {
    pub(super) fn new(heights: &[i32], width: i32, columns: usize) -> Ring {
        let columns = columns.min(heights.len()).max(1);
        let span = |boxes: usize| boxes as i32 * (width + COLUMN_GAP) - COLUMN_GAP;
        let mut ring =
            Ring { frames: Vec::new(), columns, bottoms: Vec::new(), width: span(columns) };
        for (row, heights) in heights.chunks(columns).enumerate() {
            let y = ring.bottoms.last().map_or(0, |bottom| bottom + ROW_GAP);
            let indent = (ring.width - span(heights.len())) / 2;
            for (column, &height) in (0..).zip(heights) {
                let x = indent + column * (width + COLUMN_GAP);
                let x = if row.is_multiple_of(2) { x } else { ring.width - width - x };
                ring.frames.push(Frame { x, y, width, height });
            }
            ring.bottoms.push(y + heights.iter().copied().fold(0, i32::max));
        }
        ring
    }

    fn runs_right(&self, place: usize) -> bool {
        (place / self.columns).is_multiple_of(2)
    }

    fn point(&self, (place, depth): Port, is_right: bool) -> Point {
        let Frame { x, y, width, .. } = self.frames[place];
        (if is_right { x + width } else { x }, y + depth)
    }

    /// The way to the next box, or from the last box to the first.
    pub(super) fn route(&self, from: Port, to: Port, label_width: i32) -> Route {
        let runs_right = self.runs_right(from.0);
        let (start, end) = (self.point(from, runs_right), self.point(to, !self.runs_right(to.0)));
        let via =
            |x: i32, label| Route { points: vec![start, (x, start.1), (x, end.1), end], label };
        let row = from.0 / self.columns;
        let below = self.bottoms[row] + ROW_GAP / 2;
        let right = self.width + LANE;
        // The closing arrow passes outside the arrows that lead from row to row.
        let left = if row < 2 { -LANE } else { -2 * LANE };
        let is_straight = start.1 == end.1;
        let inset = (COLUMN_GAP - label_width - if is_straight { 0 } else { LANE + OVERHANG }) / 2;
        match (to.0 <= from.0, row == to.0 / self.columns, runs_right) {
            (true, _, true) => Route {
                points: vec![
                    start,
                    (right, start.1),
                    (right, below),
                    (left, below),
                    (left, end.1),
                    end,
                ],
                label: ((self.width - label_width) / 2, below),
            },
            (true, _, false) => via(left, (left - OVERHANG, self.bottoms[0] + ROW_GAP / 2)),
            (false, true, true) => via(end.0 - LANE, (start.0 + inset, start.1)),
            (false, true, false) => via(end.0 + LANE, (start.0 - inset - label_width, start.1)),
            (false, false, true) => via(right, (right + OVERHANG - label_width, below)),
            (false, false, false) => via(-LANE, (-LANE - OVERHANG, below)),
        }
    }
}
