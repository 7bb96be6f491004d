//! Hinted handoff (Dynamo, section 4.6).

use super::desk::{Desk, blind, node, text};
use synod::base::Micros;
use synod::protocol::kv::{Options, Timer, position_of};

#[test]
fn many_hints_for_a_node_that_is_down_do_not_delay_those_for_another() {
    let mut desk = Desk::new(3, Options { n: 1, r: 1, w: 1, sloppy: true, ..Options::default() });
    let ring = desk.cores[0].ring().clone();
    let is_at = |key: &str, id| ring.replicas(position_of(key)) == [node(id)];
    let backlog = (0..).map(|n| format!("a{n}")).filter(|key| is_at(key, 1)).take(100);
    let last = (0..).map(|n| format!("z{n}")).find(|key| is_at(key, 2)).expect("a key");
    for _ in 0..2 {
        desk.pass_time(desk.options.suspect + Micros(1));
        desk.fire(0, Timer::Gossip);
    }
    for key in backlog.chain([last.clone()]) {
        desk.ask_next(0, 1, blind(&key, text("kept")));
    }
    desk.in_flight.clear();
    assert_eq!(desk.cores[0].owed().len(), 101);

    for id in [2, 0].repeat(10) {
        desk.fire(id, Timer::Gossip);
        desk.deliver(|(_, to, _)| *to == node(1));
    }
    assert_eq!((desk.values(2, &last).len(), desk.cores[0].owed().len()), (1, 100));
}
