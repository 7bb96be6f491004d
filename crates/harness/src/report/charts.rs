//! The charts of latency and rate.

use super::plot::{BAD, Plot, TONES, WARN, round_step};
use crate::recording::{Operation, Outcome, Recording};
use crate::time::SECOND;
use std::collections::{BTreeMap, BTreeSet};

const HEIGHT: f64 = 240.0;
/// Quantiles and rates are computed for at most this many intervals.
const INTERVALS_MAX: u64 = 40;
const QUANTILES: [(&str, usize); 4] = [("maximum", 100), ("99%", 99), ("95%", 95), ("median", 50)];

/// Operations that are drawn in one colour.
pub struct Series<'a> {
    pub label: &'a str,
    pub colour: &'static str,
    pub operations: Vec<&'a Operation>,
}

/// One series for each function that succeeded, one for failures, and one for unknown outcomes.
pub fn series_of(operations: &[Operation]) -> Vec<Series<'_>> {
    let mut groups: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for operation in operations {
        let label = match operation.outcome {
            Outcome::Ok => operation.function.as_str(),
            Outcome::Fail => "failed",
            Outcome::Info => "unknown outcome",
        };
        groups.entry((operation.outcome, label)).or_default().push(operation);
    }
    let groups = groups.into_iter().zip(TONES.into_iter().cycle());
    let series = groups.map(|(((outcome, label), operations), tone)| {
        let colour = match outcome {
            Outcome::Ok => tone,
            Outcome::Fail => BAD,
            Outcome::Info => WARN,
        };
        Series { label, colour, operations }
    });
    series.collect()
}

pub fn latencies(run: &Recording) -> String {
    let mut plot = Plot::new("Latency of each operation", run, 0..run.end, HEIGHT);
    let share = draw_latency_axis(&mut plot, run);
    for Series { label, colour, operations } in series_of(&run.operations) {
        // Dots that would cover each other are drawn once.
        let snap = |at: f64| (at / 2.0).round() as u32 * 2;
        let dot = |it: &Operation| (snap(plot.x(it.start)), snap(plot.y(share(latency_of(it)))));
        let dots: BTreeSet<_> = operations.into_iter().map(dot).collect();
        let data: String = dots.iter().map(|(x, y)| format!("M{x} {y}h0")).collect();
        plot.path(&data, colour, if run.operations.len() > 2000 { 2.0 } else { 4.5 });
        plot.legend(colour, label);
    }
    plot.finish()
}

pub fn quantiles(run: &Recording) -> String {
    let mut plot = Plot::new("Quantiles of latency", run, 0..run.end, HEIGHT);
    let share = draw_latency_axis(&mut plot, run);
    let length = interval_of(run);
    let mut intervals: BTreeMap<u64, Vec<u64>> = BTreeMap::new();
    for operation in &run.operations {
        intervals.entry(operation.start / length).or_default().push(latency_of(operation));
    }
    intervals.values_mut().for_each(|latencies| latencies.sort_unstable());
    for ((label, percent), colour) in QUANTILES.into_iter().zip(TONES) {
        let points = intervals.iter().map(|(at, sorted)| (*at, share(quantile(sorted, percent))));
        draw_line(&mut plot, points, length, colour);
        plot.legend(colour, label);
    }
    plot.finish()
}

pub fn rate(run: &Recording) -> String {
    let mut plot = Plot::new("Operations per second", run, 0..run.end, HEIGHT);
    let length = interval_of(run);
    let rates_of = |series: &Series| {
        let mut rates = vec![0.0; (run.end / length) as usize + 1];
        for operation in &series.operations {
            rates[(operation.end.min(run.end) / length) as usize] += SECOND as f64 / length as f64;
        }
        rates
    };
    let series = series_of(&run.operations);
    let rates: Vec<_> = series.iter().map(rates_of).collect();
    let highest = rates.iter().flatten().copied().fold(1.0, f64::max).ceil() as u64;
    let step = round_step(highest.div_ceil(5));
    let top = highest.next_multiple_of(step);
    for rate in (0..=top).step_by(step as usize) {
        plot.row(plot.y(rate as f64 / top as f64), &rate.to_string());
    }
    for (Series { label, colour, .. }, rates) in series.into_iter().zip(rates) {
        draw_line(&mut plot, (0..).zip(rates.iter().map(|it| it / top as f64)), length, colour);
        plot.legend(colour, label);
    }
    plot.finish()
}

pub fn latency_of(operation: &Operation) -> u64 {
    operation.end.saturating_sub(operation.start)
}

/// `sorted` must not be empty.
pub fn quantile(sorted: &[u64], percent: usize) -> u64 {
    sorted[(sorted.len() * percent / 100).min(sorted.len() - 1)]
}

fn interval_of(run: &Recording) -> u64 {
    round_step(run.end / INTERVALS_MAX).max(SECOND / 10)
}

/// Draws a logarithmic axis. Returns the function from a latency to its share of the axis.
fn draw_latency_axis(plot: &mut Plot, run: &Recording) -> impl Fn(u64) -> f64 + use<> {
    const LATENCY_MIN: u64 = 10_000;
    let powers = run.operations.iter().map(|it| latency_of(it).max(LATENCY_MIN).ilog10());
    let (low, high) = (powers.clone().min().unwrap_or(6), powers.max().unwrap_or(6) + 1);
    let share = move |latency: u64| {
        ((latency.max(LATENCY_MIN) as f64).log10() - f64::from(low)) / f64::from(high - low)
    };
    for latency in (low..=high).map(|power| 10u64.saturating_pow(power)) {
        plot.row(plot.y(share(latency)), &format!("{} ms", latency as f64 / 1e6));
    }
    share
}

/// Each point is the number of an interval and a share of the axis. The line has a gap where an interval has no point.
fn draw_line(plot: &mut Plot, points: impl Iterator<Item = (u64, f64)>, length: u64, colour: &str) {
    let (mut line, mut dots, mut next) = (String::new(), String::new(), None);
    for (interval, share) in points {
        let point = format!("{:.0} {:.0}", plot.x(interval * length + length / 2), plot.y(share));
        line += &format!("{}{point}", if next == Some(interval) { 'L' } else { 'M' });
        dots += &format!("M{point}h0");
        next = Some(interval + 1);
    }
    plot.path(&line, colour, 1.5);
    plot.path(&dots, colour, 4.5);
}
