//! Draws an example of an anomaly as SVG. The page, the course and `synod check --html` all show this drawing.

mod arrow;
mod card;
mod ring;
mod svg;

use super::result::{EdgeRecord, Example, TransactionRecord};
use arrow::Arrow;
use card::Card;
use ring::Ring;
use svg::Svg;

impl Example {
    /// Draws the transactions as boxes, and the edges as labelled arrows from step to step.
    ///
    /// A narrow drawing has one column of boxes, and fits a phone. Each colour is a CSS variable with a default for a
    /// light background: `--panel`, `--ink`, `--soft`, `--mark`, `--grid`, `--bad`, `--t1`, `--t2` and `--t3`.
    pub fn to_svg(&self, is_narrow: bool) -> String {
        let chain = Chain::of(self);
        let (columns, width_max) = if is_narrow { (1, 270) } else { (2, 360) };
        let width = chain.cards.iter().map(Card::width).fold(210, i32::max).min(width_max);
        let heights: Vec<i32> = chain.cards.iter().map(Card::height).collect();
        let ring = Ring::new(&heights, if is_narrow { width_max } else { width }, columns);
        let mut svg = Svg::default();
        for (place, card) in chain.cards.iter().enumerate() {
            card.draw(&mut svg, ring.frames[place], &|step| chain.colour_of(place, step));
        }
        for arrow in &chain.arrows {
            let [from, to] = arrow.ends.map(|(place, step)| (place, chain.cards[place].port(step)));
            arrow.draw(&mut svg, &ring.route(from, to, arrow.label_width()));
        }
        svg.finish(&self.text)
    }
}

/// The boxes in an order in which each arrow leads to the next box, or from the last box to the first.
#[derive(Default)]
struct Chain<'a> {
    cards: Vec<Card<'a>>,
    arrows: Vec<Arrow<'a>>,
}

impl<'a> Chain<'a> {
    fn of(example: &'a Example) -> Chain<'a> {
        let Example { transactions, edges, omitted, .. } = example;
        let mut chain = Chain::default();
        let mut order = chain.follow(edges, transactions);
        let unlinked: Vec<usize> =
            (0..transactions.len()).filter(|it| !order.contains(it)).collect();
        order.extend(unlinked);
        chain.cards = order.iter().map(|it| Card::Transaction(&transactions[*it])).collect();
        if *omitted > 0 && !order.is_empty() {
            let rest = order.len();
            chain.cards.push(Card::Omitted(*omitted));
            chain.arrows.extend([Arrow::omitted(rest - 1, rest), Arrow::omitted(rest, 0)]);
        } else if edges.is_empty() {
            chain.arrows.extend(contradiction(transactions));
        }
        chain
    }

    /// Adds an arrow for each edge, and returns the transactions on the way. If the edges form no path, one may repeat.
    fn follow(&mut self, edges: &'a [EdgeRecord], all: &[TransactionRecord]) -> Vec<usize> {
        let mut order = Vec::new();
        let numbered = edges.iter().zip(1..);
        for (edge, number) in numbered.filter(|(edge, _)| edge.from.max(edge.to) < all.len()) {
            if order.last() != Some(&edge.from) {
                order.push(edge.from);
            }
            let from = order.len() - 1;
            let is_complete = (0..all.len()).all(|it| order.contains(&it));
            if !(number == edges.len() && edge.to == order[0] && is_complete) {
                order.push(edge.to);
            }
            let places = [from, (from + 1) % order.len()];
            self.arrows.push(Arrow::of(edge, number, places, &all[edge.to]));
        }
        order
    }

    /// A step has the colour of the arrow that leaves it, or else enters it. A single arrow ends at the wrong read, which stays red.
    fn colour_of(&self, place: usize, step: usize) -> Option<&'static str> {
        let with_end =
            |end: usize| self.arrows.iter().find(|it| it.ends[end] == (place, Some(step)));
        with_end(0).or(with_end(1).filter(|_| self.arrows.len() > 1)).map(|arrow| arrow.colour)
    }
}

/// In an anomaly without edges, joins the two steps or the two transactions that do not fit together.
fn contradiction(transactions: &[TransactionRecord]) -> Option<Arrow<'static>> {
    let mut marked = transactions.iter().enumerate().flat_map(|(place, transaction)| {
        let steps = transaction.steps.iter().enumerate();
        steps.filter(|(_, step)| step.marked).map(move |(step, _)| (place, Some(step)))
    });
    let ends = [marked.next()?, marked.next_back()?];
    match (transactions.len(), marked.next()) {
        (1, _) | (2, None) => Some(Arrow::contradiction(ends)),
        (2, Some(_)) => Some(Arrow::contradiction([(0, None), (1, None)])),
        _ => None,
    }
}
