//! Decides a register without a search, where every value was written once (Gibbons and Korach 1997).
//!
//! With unique values, a read identifies the write that it saw, and a swap identifies the write that it replaced. So a
//! write, the reads of its value, the swap of that value, the reads of the next value and so on form one block with a
//! fixed order. Two blocks conflict if each has an operation that returned before an operation of the other was called.
//! It is enough to check pairs: in any longer cycle, the block with the latest call conflicts with its neighbour.
//!
//! Sets, and lists and queues with unique values, need no search either: see [`Model::layers`].

use super::model::{Layers, Model};
use super::walk::SearchOp;
use std::collections::{BTreeMap, BTreeSet};
use synod_types::Micros;

/// The result of [`decide`].
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Decision {
    /// A valid order.
    Ordered(Vec<usize>),
    /// There is no valid order. It may have a guess at the time of the first wrong response.
    Broken(Option<Micros>),
    /// A search is needed, because a value was written twice or a response is missing.
    Open,
}

/// A time. The initial value has time 0, and a pending operation returns at `Moment::MAX`.
type Moment = u64;

/// Decides whether the operations on one key have a valid order.
pub(crate) fn decide<M: Model>(model: &M, asked: &[SearchOp<'_, M>]) -> Decision {
    match model.layers(asked.iter().map(|asked| (asked.op, asked.outcome, asked.span))) {
        Layers::Unknown => {}
        Layers::Broken => return Decision::Broken(None),
        Layers::Known(layers) => return layered(asked, &layers),
    }
    let Some(values) = Values::of(model, asked) else {
        return Decision::Open;
    };
    match values.blocks().and_then(in_order) {
        Ok(order) => place_the_rest(model, asked, order, &values.apart),
        Err(suspect) => Decision::Broken(suspect),
    }
}

/// The first return among the operations that were called after `time`.
fn first_return<'a>(spans: impl IntoIterator<Item = &'a Span>, time: Moment) -> Option<Micros> {
    let later = spans.into_iter().filter(|span| span.call > time);
    later.map(|span| Micros(span.end - 1)).min()
}

/// Orders operations by their layers, if that keeps real time.
fn layered<M: Model>(asked: &[SearchOp<'_, M>], layers: &[Option<usize>]) -> Decision {
    let spans = (0..asked.len()).map(|number| span(asked, number));
    let counts = |(layer, span): &(usize, Span)| *layer < usize::MAX || span.end < Moment::MAX;
    let numbered = layers.iter().map(|layer| layer.unwrap_or(usize::MAX));
    let mut all: Vec<(usize, Span)> = numbered.zip(spans).filter(counts).collect();
    all.sort_unstable_by_key(|(layer, span)| (*layer, span.call, span.number));
    let mut called_last = 0;
    for layer in all.chunk_by(|(one, _), (other, _)| one == other) {
        if let Some((late, span)) = layer.iter().find(|(_, span)| span.end < called_last) {
            let earlier = all.iter().take_while(|(layer, _)| layer < late).map(|(_, span)| span);
            return Decision::Broken(first_return(earlier, span.end));
        }
        let called = layer.iter().map(|(_, span)| span.call);
        called_last = called.fold(called_last, Moment::max);
    }
    Decision::Ordered(all.into_iter().map(|(_, span)| span.number).collect())
}

/// The interval of an operation. Spans sort by call time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Span {
    call: Moment,
    number: usize,
    end: Moment,
}

fn span<M: Model>(asked: &[SearchOp<'_, M>], number: usize) -> Span {
    let (called, returned) = asked[number].span;
    Span {
        number,
        call: called.0.saturating_add(1),
        end: returned.map_or(Moment::MAX, |at| at.0.saturating_add(1)),
    }
}

/// The operations that involve one value.
#[derive(Default)]
struct Value {
    /// The operation that wrote it. `None` for the initial value.
    writer: Option<Span>,
    /// The value that it replaced, if a swap wrote it.
    before: Option<usize>,
    reads: Vec<Span>,
    /// The value that a swap replaced it with.
    next: Option<usize>,
}

struct Values {
    all: Vec<Value>,
    /// Read-only operations that do not reveal which value they saw, such as an unsuccessful swap.
    apart: Vec<Span>,
    /// Whether a response needs a value that was never written, or two swaps replaced the same value.
    broken: bool,
}

/// Marks a pending write whose value no operation saw.
const UNSEEN: usize = usize::MAX;

impl Values {
    /// Returns `None` if a value was written twice or a response is missing.
    fn of<M: Model>(model: &M, asked: &[SearchOp<'_, M>]) -> Option<Values> {
        let mut numbers: BTreeMap<M::State, usize> = BTreeMap::new();
        numbers.insert(model.init(), 0);
        let mut all = vec![Value::default()];
        // For each value, the state that its swap expected.
        let mut found: Vec<Option<M::State>> = vec![None];
        let mut seen: Vec<(usize, M::State)> = Vec::new();
        let mut apart = Vec::new();
        for (number, SearchOp { op, outcome, span: (_, returned), .. }) in asked.iter().enumerate()
        {
            let own = span(asked, number);
            if outcome.is_some() && model.looks(op, *outcome) {
                match model.needs(op, (*outcome)?) {
                    Some(state) => seen.push((number, state)),
                    None => apart.push(own),
                }
                continue;
            }
            let takes = match model.is_blind(op) {
                true => None,
                // The swap must either have a known result or be pending.
                false if outcome.is_some() || returned.is_none() => Some(model.takes(op)?),
                false => return None,
            };
            if numbers.insert(model.leaves(op)?, all.len()).is_some() {
                return None;
            }
            found.push(takes);
            all.push(Value { writer: Some(own), ..Value::default() });
        }
        let mut values = Values { all, apart, broken: false };
        for (number, state) in seen {
            match numbers.get(&state) {
                Some(value) => values.all[*value].reads.push(span(asked, number)),
                None => values.broken = true,
            }
        }
        values.link(&numbers, &found);
        Some(values)
    }

    /// Links each value to its successor, for all swaps that must have taken effect.
    fn link<S: Ord>(&mut self, numbers: &BTreeMap<S, usize>, found: &[Option<S>]) {
        let counts = |value: &Value| {
            let completed = value.writer.is_some_and(|writer| writer.end != Moment::MAX);
            completed || !value.reads.is_empty()
        };
        let mut waiting: Vec<usize> =
            (1..self.all.len()).filter(|at| counts(&self.all[*at])).collect();
        let mut known = vec![false; self.all.len()];
        while let Some(value) = waiting.pop() {
            if std::mem::replace(&mut known[value], true) {
                continue;
            }
            let Some(state) = &found[value] else { continue };
            let Some(before) = numbers.get(state).copied() else {
                self.broken = true;
                continue;
            };
            self.broken |= self.all[before].next.is_some();
            self.all[before].next = Some(value);
            self.all[value].before = Some(before);
            if before > 0 {
                waiting.push(before);
            }
        }
        // A pending write that no operation saw can be left out.
        for (value, known) in self.all.iter_mut().zip(known).skip(1) {
            if !known {
                value.before = Some(UNSEEN);
            }
        }
    }

    /// The blocks. Fails if the order within a block violates real time.
    fn blocks(&self) -> Result<Vec<Block>, Option<Micros>> {
        if self.broken {
            return Err(None);
        }
        let mut blocks = Vec::new();
        let mut left = self.all.iter().filter(|value| value.before != Some(UNSEEN)).count();
        for (first, begin) in self.all.iter().enumerate() {
            if begin.before.is_some() {
                continue;
            }
            let mut block = Block::default();
            let mut at = Some(first);
            while let Some(value) = at {
                let Value { writer, reads, next, .. } = &self.all[value];
                block.add(writer.iter().copied().collect())?;
                block.add(reads.clone())?;
                left -= 1;
                at = *next;
            }
            // The initial value comes before all operations.
            if first == 0 {
                block.ends_first = 0;
            }
            if !block.order.is_empty() {
                blocks.push(block);
            }
        }
        // Any remaining values are swaps that form a cycle.
        (left == 0).then_some(blocks).ok_or(None)
    }
}

/// Operations that must be adjacent, in their order.
struct Block {
    order: Vec<Span>,
    /// The earliest return and the latest call in the block.
    ends_first: Moment,
    called_last: Moment,
}

impl Default for Block {
    fn default() -> Block {
        Block { order: Vec::new(), ends_first: Moment::MAX, called_last: 0 }
    }
}

impl Block {
    /// Appends operations. Fails if one of them returned before an earlier operation of the block was called.
    fn add(&mut self, mut spans: Vec<Span>) -> Result<(), Option<Micros>> {
        spans.sort_unstable();
        let (Some(first), Some(last)) = (spans.iter().map(|span| span.end).min(), spans.last())
        else {
            return Ok(());
        };
        if first < self.called_last {
            return Err(first_return(&self.order, first));
        }
        self.ends_first = self.ends_first.min(first);
        self.called_last = self.called_last.max(last.call);
        self.order.append(&mut spans);
        Ok(())
    }
}

/// Orders the blocks so that real time is respected, if possible. The block whose last call is earliest comes next. If
/// another block has a return before that call, only that block can come next.
fn in_order(blocks: Vec<Block>) -> Result<Vec<Span>, Option<Micros>> {
    let keyed = |key: fn(&Block) -> Moment| -> BTreeSet<(Moment, usize)> {
        blocks.iter().enumerate().map(|(at, block)| (key(block), at)).collect()
    };
    let mut by_end = keyed(|block| block.ends_first);
    let mut by_call = keyed(|block| block.called_last);
    let mut order = Vec::new();
    while let (Some((_, first)), Some((_, ended))) = (by_call.first(), by_end.first()) {
        let may_come = |at: usize| {
            let mut others = by_end.iter().filter(|(_, other)| *other != at);
            others.next().is_none_or(|(end, _)| *end >= blocks[at].called_last)
        };
        let next = [*first, *ended].into_iter().find(|at| may_come(*at));
        // The oldest block has an operation that was called after a return in the next one.
        let next =
            next.ok_or_else(|| first_return(&blocks[*ended].order, by_end.iter().nth(1)?.0))?;
        by_call.remove(&(blocks[next].called_last, next));
        by_end.remove(&(blocks[next].ends_first, next));
        order.extend_from_slice(&blocks[next].order);
    }
    Ok(order)
}

/// Inserts the read-only operations that do not reveal which value they saw, each at its first valid position.
fn place_the_rest<M: Model>(
    model: &M,
    asked: &[SearchOp<'_, M>],
    order: Vec<Span>,
    apart: &[Span],
) -> Decision {
    let number = |span: &Span| span.number;
    if apart.is_empty() {
        return Decision::Ordered(order.iter().map(number).collect());
    }
    let mut states = vec![model.init()];
    for Span { number, .. } in &order {
        let SearchOp { op, outcome, .. } = asked[*number];
        match states.last().and_then(|state| model.step(state, op, outcome)) {
            Some(state) => states.push(state),
            None => return Decision::Open,
        }
    }
    let positions = Positions::of(&order);
    let mut apart = apart.to_vec();
    apart.sort_unstable();
    // The return times and positions of the operations inserted so far.
    let mut ends: BTreeSet<(Moment, usize)> = BTreeSet::new();
    let mut least = 0;
    let mut placed = Vec::with_capacity(apart.len());
    for (nth, span) in apart.iter().enumerate() {
        while let Some((end, at)) = ends.first().copied().filter(|(end, _)| *end < span.call) {
            least = least.max(at);
            ends.remove(&(end, at));
        }
        let SearchOp { op, outcome, .. } = asked[span.number];
        let (from, to) = positions.around(span);
        let mut places = from.max(least)..=to;
        let Some(at) = places.find(|at| model.step(&states[*at], op, outcome).is_some()) else {
            return Decision::Open;
        };
        ends.insert((span.end, at));
        placed.push((at, nth));
    }
    placed.sort_unstable();
    let mut placed = placed.into_iter().peekable();
    let mut all = Vec::with_capacity(asked.len());
    for at in 0..=order.len() {
        while let Some((_, nth)) = placed.next_if(|(place, _)| *place == at) {
            all.push(apart[nth].number);
        }
        all.extend(order.get(at).map(number));
    }
    Decision::Ordered(all)
}

/// An index of the positions in an order that real time allows.
struct Positions {
    /// For each return time, the position after all operations that had returned by then.
    ended: Vec<(Moment, usize)>,
    /// For each call time, latest first, the first position of an operation called then or later.
    called: Vec<(Moment, usize)>,
}

impl Positions {
    fn of(order: &[Span]) -> Positions {
        let numbered = || order.iter().enumerate();
        let mut ended: Vec<(Moment, usize)> =
            numbered().map(|(at, span)| (span.end, at + 1)).collect();
        let mut called: Vec<(Moment, usize)> =
            numbered().map(|(at, span)| (span.call, at)).collect();
        ended.sort_unstable();
        called.sort_unstable();
        called.reverse();
        for at in 1..ended.len() {
            ended[at].1 = ended[at].1.max(ended[at - 1].1);
            called[at].1 = called[at].1.min(called[at - 1].1);
        }
        Positions { ended, called }
    }

    /// The first and the last position at which an operation with this span can be inserted.
    fn around(&self, span: &Span) -> (usize, usize) {
        let before = self.ended.partition_point(|(end, _)| *end < span.call);
        let behind = self.called.partition_point(|(call, _)| *call > span.end);
        let from = before.checked_sub(1).map_or(0, |at| self.ended[at].1);
        let to = behind.checked_sub(1).map_or(self.ended.len(), |at| self.called[at].1);
        (from, to)
    }
}
