//! Compares the times of a log's events with the order of its lines, and decides which of the two counts.
//!
//! Jepsen's threads read the clock shortly before they write an event. So its times are slightly out of order, and its
//! lines decide. If the logs of several clients were joined, the times jump far back, and only they show the order.
//!
//! The times decide if every event has one, some event is earlier than one above it by more than a tenth of the history,
//! the times of each process rise, and `:index` does not rise through the whole file.

use crate::read::dates::{Date, count_from_start};
use crate::read::notes::{Cases, Note};
use crate::read::record::Moment;
use serde_json::{Number, Value};

/// The time of an event.
#[derive(Debug, Default)]
pub(super) enum Stamp {
    #[default]
    Missing,
    Unreadable,
    Number(Number),
    Date(Date),
}

impl Stamp {
    pub(super) fn of(value: Value) -> Stamp {
        match value {
            Value::Null => Stamp::Missing,
            Value::Number(number) => Stamp::Number(number),
            Value::String(text) => match text.parse() {
                Ok(number) => Stamp::Number(number),
                Err(_) => Date::parse(&text).map_or(Stamp::Unreadable, Stamp::Date),
            },
            _ => Stamp::Unreadable,
        }
    }
}

/// The times decide if an event is late by more than this share of the whole history.
const LAG_SHARE_MAX: f64 = 0.1;

/// The times and the indexes of the events so far.
#[derive(Debug, Default)]
pub(crate) struct Clock {
    events: usize,
    /// The times of the events that have one.
    times: Vec<Number>,
    /// How many of the times are dates without a zone, and how many are dates with one.
    dates: [usize; 2],
    /// The earliest and the latest time.
    span: Option<[Moment; 2]>,
    /// The events whose time is before that of an earlier line, and the largest such difference.
    late: Cases,
    lag: f64,
    unreadable: Cases,
    /// The last time of each process.
    last_times: Vec<Option<Moment>>,
    /// Whether the times of one process go back.
    goes_back: bool,
    last_index: Option<i64>,
    /// How many events have an index above the one before, and the events whose index is not.
    rising: usize,
    falling: Cases,
}

/// The times of all events, where they decide the order.
pub(crate) struct Times {
    pub times: Vec<Number>,
    pub unit: &'static str,
}

impl Clock {
    pub(super) fn see(&mut self, line: usize, process: usize, stamp: &Stamp, index: Option<i64>) {
        self.events += 1;
        if index.is_some() {
            match std::mem::replace(&mut self.last_index, index) < index {
                true => self.rising += 1,
                false => self.falling.add(line),
            }
        }
        let number = match stamp {
            Stamp::Missing => return,
            Stamp::Unreadable => return self.unreadable.add(line),
            Stamp::Number(number) => number.clone(),
            Stamp::Date(date) => {
                self.dates[usize::from(date.has_zone)] += 1;
                date.nanos.into()
            }
        };
        let time = Moment::of(&number);
        self.times.push(number);
        let [earliest, latest] = self.span.get_or_insert([time, time]);
        if time < *latest {
            self.late.add(line);
            self.lag = self.lag.max(latest.since(time));
        } else {
            *latest = time;
        }
        if time < *earliest {
            *earliest = time;
        }
        if self.last_times.len() <= process {
            self.last_times.resize(process + 1, None);
        }
        self.goes_back |= self.last_times[process].replace(time) > Some(time);
    }

    /// Returns the times if they decide the order, and `None` if the lines do. Notes each disagreement.
    pub(crate) fn decide(mut self, notes: &mut Vec<Note>) -> Option<Times> {
        if let Some(events) = self.unreadable.words("event") {
            notes.push(Note::skipped(format!(
                "Ignored the time of {events}: it is neither a number nor in ISO 8601."
            )));
        }
        let Some(late) = self.late.words("event") else {
            notes.extend(self.falling.words("event").map(|events| {
                Note::assumed(format!(
                    "The index does not rise at {events}. The order of the lines decides."
                ))
            }));
            return None;
        };
        let disagree = format!("Times and lines disagree: the time goes back at {late}.");
        if let Some(reason) = self.reason_for_lines() {
            notes.push(Note::assumed(format!("{disagree} The lines decide, because {reason}.")));
            return None;
        }
        notes.push(Note::assumed(format!(
            "{disagree} This looks like joined logs, so the times decide. They must come from clocks that agree."
        )));
        let mut unit = "";
        if self.dates != [0, 0] {
            let (name, note) = count_from_start(self.times.iter_mut().collect());
            unit = name;
            notes.push(note);
        }
        Some(Times { times: self.times, unit })
    }

    /// Whether the file may join several logs, if these times follow the events so far.
    pub(super) fn may_be_joined(&self, later: impl Iterator<Item = Stamp>) -> bool {
        let Some([earliest, latest]) = self.span else { return false };
        let lags = later.filter_map(|stamp| match stamp {
            Stamp::Number(number) if self.dates == [0, 0] => Some(number),
            Stamp::Date(date) if self.dates != [0, 0] => Some(date.nanos.into()),
            _ => None,
        });
        let lag = lags.map(|time| latest.since(Moment::of(&time))).fold(self.lag, f64::max);
        lag > latest.since(earliest) * LAG_SHARE_MAX
    }

    /// A note for a history of transactions whose lines are not in the order of its times.
    pub(crate) fn warning(&self) -> Option<Note> {
        let late = self.late.words("event").filter(|_| self.reason_for_lines().is_none())?;
        Some(Note::unchecked(format!(
            "Times and lines disagree: the time goes back at {late}. So the order in real time was not checked. If logs were joined, sort the lines by time."
        )))
    }

    fn reason_for_lines(&self) -> Option<&'static str> {
        let span = self.span.map_or(0.0, |[earliest, latest]| latest.since(earliest));
        if self.rising == self.events {
            Some("the index rises from line to line, as in Jepsen’s own histories")
        } else if self.times.len() < self.events {
            Some("some events have no time")
        } else if self.dates != [0, 0] && !self.dates.contains(&self.events) {
            Some("the times are written in different ways")
        } else if self.goes_back {
            Some("the time goes back even within one process")
        } else if self.lag <= span * LAG_SHARE_MAX {
            Some(
                "the differences are small, as in Jepsen’s own logs. If logs were joined, sort the lines by time",
            )
        } else {
            None
        }
    }
}
