//! When each request began and ended, and the longest time in which clients got no answer.

use super::client::RequestStatus;
use super::json::to_value;
use super::run::Run;
use super::simulation::Operation;
use super::trace::EventKind;
use crate::base::{ClientId, Core, Micros};
use serde::Serialize;
use serde_json::Value;

/// The clients' requests up to some moment, without their contents.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timings {
    /// The requests, in order of the calls.
    pub requests: Vec<Timing>,
    /// The longest outage. `None` without a request.
    pub outage: Option<Outage>,
}

/// When a request began and ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timing {
    /// Who asked.
    pub client: ClientId,
    /// The event in which the client first sent it, and its time.
    pub call: (u32, Micros),
    /// The event in which it ended, and its time. `None` while the client waits.
    pub end: Option<(u32, Micros)>,
    /// How far it has come.
    pub status: RequestStatus,
    /// Its number in the trace.
    number: u32,
}

/// A span in which clients asked, and none of them got an answer. An error is no answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(schemars::JsonSchema))]
pub struct Outage {
    /// When it began, in milliseconds: with a request, or with an answer while other clients still waited.
    #[serde(rename = "from_ms")]
    pub from: Micros,
    /// When it ended, in milliseconds: with an answer, with the run, or with an error after which nobody asked again
    /// within the clients' timeout, or within their longest pause if that is longer.
    #[serde(rename = "to_ms")]
    pub to: Micros,
    /// How long it lasted, in milliseconds.
    #[serde(rename = "length_ms")]
    pub length: Micros,
}

/// Finds the longest outage.
///
/// The gap between two answers would overstate it, because a cluster that nobody asks is not down. The longest wait of
/// one request would understate it, because a client gives up, pauses and asks again. So an outage goes on across a
/// pause after an error, but only a short one. With a `pause_max` of 500 ms, requests that fail from 0 to 200 ms and
/// from 250 to 450 ms are one outage of 450 ms. One more that fails from 5,000 to 5,200 ms begins another.
#[derive(Default)]
struct OutageFinder {
    pause_max: Micros,
    /// How many requests are open.
    open: usize,
    /// When the present outage began.
    since: Option<Micros>,
    last_end: Micros,
    longest: Option<Outage>,
}

impl OutageFinder {
    fn begin_request(&mut self, at: Micros) {
        let goes_on = self.open > 0 || at.since(self.last_end) <= self.pause_max;
        self.since = self.since.filter(|_| goes_on).or(Some(at));
        self.open += 1;
    }

    fn end_request(&mut self, at: Micros, is_answered: bool) {
        let from = self.since.unwrap_or(at);
        let length = at.since(from);
        if self.longest.is_none_or(|longest| length > longest.length) {
            self.longest = Some(Outage { from, to: at, length });
        }
        self.open -= 1;
        self.last_end = at;
        if is_answered {
            self.since = (self.open > 0).then_some(at);
        }
    }

    fn finish(mut self, at: Micros) -> Option<Outage> {
        if self.open > 0 {
            self.end_request(at, false);
        }
        self.longest
    }
}

impl<C: Core> Run<C> {
    /// See [`Simulation::timings`](super::Simulation::timings).
    pub(super) fn timings_until(&self, until: Option<Micros>) -> Timings {
        let (trace, clients) = (&self.trace, &self.world.setup.clients);
        let (count, until) = match until.map(|until| until.min(self.end())) {
            Some(until) => (trace.events.partition_point(|event| event.at <= until), until),
            None => (self.position() as usize, self.now()),
        };
        let pause_max = clients.timeout.max(clients.think[1]);
        let mut finder = OutageFinder { pause_max, ..OutageFinder::default() };
        // By the requests' numbers. A keep-alive has a number too, but no timing.
        let mut requests: Vec<Option<Timing>> = Vec::new();
        let request_of = |reply: u32| trace.replies[reply as usize].request;
        for (event, id) in trace.events[..count].iter().zip(0..) {
            let (number, status) = match event.kind {
                EventKind::Request(number) => (number, RequestStatus::Waiting),
                EventKind::Answer(reply) => (request_of(reply), RequestStatus::Answered),
                EventKind::Refused(reply) => (request_of(reply), RequestStatus::Refused),
                EventKind::GiveUp(number) => (number, RequestStatus::GaveUp),
                _ => continue,
            };
            let request = trace.requests[number as usize].id;
            if request.is_background() {
                requests.resize(requests.len().max(number as usize + 1), None);
            } else if let Some(Some(timing)) = requests.get_mut(number as usize) {
                (timing.end, timing.status) = (Some((id, event.at)), status);
                finder.end_request(event.at, status == RequestStatus::Answered);
            } else {
                let (client, call) = (request.client, (id, event.at));
                requests.push(Some(Timing { client, call, end: None, status, number }));
                finder.begin_request(event.at);
            }
        }
        Timings { requests: requests.into_iter().flatten().collect(), outage: finder.finish(until) }
    }

    /// A request with its contents and its response.
    pub(super) fn operation(&self, timing: &Timing) -> Operation {
        let request = &self.trace.requests[timing.number as usize];
        let reply = |number: u32| &self.trace.replies[number as usize].reply;
        let ending = timing.end.map(|(event, _)| self.trace.events[event as usize].kind);
        let (result, error) = match ending {
            Some(EventKind::Answer(number)) => (C::result(reply(number)), None),
            Some(EventKind::Refused(number)) => (Value::Null, Some(reply(number).to_string())),
            _ => (Value::Null, ending.map(|_| "gave up without an answer".to_owned())),
        };
        let response = timing.end.filter(|_| timing.status != RequestStatus::GaveUp);
        let (call, returned) = (timing.call.1, response.map(|(_, at)| at));
        let (client, id, op) = (timing.client, request.id.serial, to_value(&request.op));
        Operation { client, id, op, call, returned, result, error }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The longest outage up to 10 s. In `history`, `?` asks, `+` answers and `-` fails, each at a time in milliseconds.
    fn outage(history: &str) -> Option<[u64; 2]> {
        let mut finder = OutageFinder { pause_max: Micros::from_ms(500), ..Default::default() };
        for (sign, at) in history.split_whitespace().map(|step| step.split_at(1)) {
            let at = Micros::from_ms(at.parse().expect("a time"));
            match sign {
                "?" => finder.begin_request(at),
                _ => finder.end_request(at, sign == "+"),
            }
        }
        let outage = finder.finish(Micros::from_ms(10_000))?;
        assert_eq!(outage.from + outage.length, outage.to);
        Some([outage.from.0 / 1_000, outage.to.0 / 1_000])
    }

    #[test]
    fn a_cluster_that_nobody_asks_is_not_down() {
        assert_eq!(outage(""), None);
        assert_eq!(outage("?1000 +1030 ?1100 +1120 ?9000 +9010"), Some([1_000, 1_030]));
        assert_eq!(outage("?0 -200 ?701 +720"), Some([0, 200]));
        assert_eq!(outage("?0 -200 ?5000 -5300"), Some([5_000, 5_300]));
    }

    #[test]
    fn an_error_is_no_answer() {
        assert_eq!(outage("?0 -200 ?700 +720"), Some([0, 720]));
        assert_eq!(outage("?0 +10 ?50 -55 ?100 -105 ?150 -155"), Some([50, 155]));
    }

    #[test]
    fn an_outage_that_lasts_until_the_end_counts() {
        assert_eq!(outage("?0 +30 ?3000"), Some([3_000, 10_000]));
        assert_eq!(outage("?3000 -7000 ?7040"), Some([3_000, 10_000]));
    }

    #[test]
    fn an_answer_to_any_client_ends_an_outage() {
        assert_eq!(outage("?0 ?10 +4000 ?4100 +9000 +9001"), Some([4_000, 9_000]));
        assert_eq!(outage("?0 ?10 -20 ?2000 +2010 +2020"), Some([0, 2_010]));
    }
}
