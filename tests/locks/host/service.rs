//! The lock table with named clients.

use super::commands::locks::command::{Command, Refusal, Response, Wish};
use super::commands::locks::service::{CLIENTS_MAX, HOLDS_MAX, QUEUE_MAX, Service};
use super::{acquire, grant, wish};
use serde_json::{Value, json};
use synod::base::{Context, Micros, NodeId, RequestId};
use synod::protocol::locks::{Clocks, Mode, Options};
use synod::protocol::machine::{Answer, INTERNAL, StateMachine, Step};

#[derive(Default)]
struct Table {
    service: Service,
    clocks: Clocks,
    index: u64,
    /// The responses to requests that have waited, with the index of each request.
    later: Vec<(u64, Response)>,
}

impl Table {
    fn apply_as(&mut self, id: RequestId, command: &Command) -> Response {
        self.index += 1;
        let options = Options::default();
        let mut step = Step::new(&options, self.index, Micros::ZERO);
        let Answer::Now(response) = self.service.apply(&mut step, id, command) else { panic!() };
        self.later.extend(step.answers.into_iter().map(|(id, response)| (id.serial, response)));
        response
    }

    fn apply(&mut self, command: Command) -> Response {
        self.apply_as(RequestId { client: 0, serial: self.index + 1 }, &command)
    }

    fn release(&mut self, client: &str, lock: &str, token: u64) -> bool {
        self.apply(Command::Release(grant(client, lock, token)))
            == Response::Released { released: true }
    }

    fn check_timeouts(&mut self, ms: u64) {
        for command in self.service.due(&Options::default(), &mut self.clocks, Micros::from_ms(ms))
        {
            self.apply_as(INTERNAL, &command);
        }
    }

    fn assert_nothing_is_left(&self) {
        let mut state = json!(self.service);
        state["table"]["token"] = Value::from(0);
        assert_eq!(state, json!(Service::default()));
    }
}

fn held(token: u64) -> Response {
    Response::Held { token, ttl_ms: 3_600_000 }
}

fn refusal(response: &Response) -> Option<Refusal> {
    if let Response::Refused { error, .. } = response { Some(*error) } else { None }
}

#[test]
fn a_repeated_request_keeps_its_grant_and_its_place() {
    let mut table = Table::default();
    assert_eq!(
        [table.apply(acquire("ann", "a")), table.apply(acquire("ann", "a"))],
        [held(1), held(1)]
    );
    for client in ["bob", "cat", "bob"] {
        assert_eq!(table.apply(acquire(client, "a")), Response::WAITING);
    }
    assert!(!table.release("bob", "a", 1) && !table.release("ann", "a", 2));
    assert!(table.release("ann", "a", 1) && !table.release("ann", "a", 1));
    assert_eq!(table.later, [(5, held(2))], "Bob's second request gets the grant");
    assert!(table.release("bob", "a", 2) && table.release("cat", "a", 3));
    table.assert_nothing_is_left();
}

#[test]
fn the_youngest_client_of_a_deadlock_is_refused() {
    for (first, second) in [(("old", "b"), ("young", "a")), (("young", "a"), ("old", "b"))] {
        let mut table = Table::default();
        // The young client gets the number of one that came before the old client.
        table.apply(acquire("gone", "b"));
        table.apply(acquire("old", "a"));
        table.release("gone", "b", 1);
        table.apply(acquire("young", "b"));
        table.apply(acquire(first.0, first.1));
        let closing = table.apply(acquire(second.0, second.1));
        let refused = if second.0 == "young" { closing } else { table.later[0].1.clone() };
        let message = format!("deadlock: {0} waits for {1} waits for {0}", second.0, first.0);
        assert_eq!(refused, Response::refused(Refusal::Deadlock, message));
        assert!(table.release("young", "b", 3));
        assert_eq!(table.later.last().unwrap().1, held(4));
    }
}

#[test]
fn leases_and_waits_end() {
    let mut table = Table::default();
    table.apply(Command::Acquire(Wish { ttl_ms: 1_000, ..wish("ann", "a") }));
    table.apply(Command::Acquire(Wish { wait_ms: Some(500), ..wish("bob", "a") }));
    table.apply(Command::Acquire(Wish { ttl_ms: 700, ..wish("cat", "a") }));
    table.apply(acquire("dan", "a"));
    table.check_timeouts(0);
    table.apply(Command::Renew(grant("ann", "a", 1)));
    table.check_timeouts(600);
    table.check_timeouts(1_500);
    let ends = Vec::from_iter(table.later.drain(..).map(|(index, it)| (index, refusal(&it))));
    assert_eq!(ends, [(2, Some(Refusal::TimedOut)), (3, Some(Refusal::Lost))]);
    table.check_timeouts(1_600);
    assert_eq!(table.later, [(4, held(2))]);
    // A new lease does not bring the old lock back.
    assert_eq!(table.apply(acquire("ann", "b")), held(3));
    assert_eq!(refusal(&table.apply(Command::Renew(grant("ann", "a", 1)))), Some(Refusal::Lost));
    table.check_timeouts(2_000);
    table.check_timeouts(4_000_000);
    table.assert_nothing_is_left();
}

#[test]
fn a_try_leaves_the_queue_and_other_requests_do_not() {
    let mut table = Table::default();
    for (client, lock) in [("ann", "a"), ("bob", "b"), ("bob", "a"), ("cat", "a")] {
        table.apply(acquire(client, lock));
    }
    table.apply(Command::Renew(grant("bob", "b", 2)));
    table.release("bob", "b", 2);
    let tried = table.apply(Command::Acquire(Wish { wait_ms: Some(0), ..wish("cat", "a") }));
    assert_eq!(refusal(&tried), Some(Refusal::Busy));
    assert!(table.release("ann", "a", 1) && table.release("bob", "a", 3));
    table.assert_nothing_is_left();
}

#[test]
fn one_release_ends_an_upgraded_lock() {
    let mut table = Table::default();
    table.apply(Command::Acquire(Wish { mode: Mode::Shared, ..wish("ann", "a") }));
    assert_eq!(table.apply(acquire("ann", "a")), held(2));
    assert!(table.release("ann", "a", 2));
    table.assert_nothing_is_left();
}

#[test]
fn each_limit_is_exact() {
    let first_refused = |command: fn(&str) -> Command| {
        let mut table = Table::default();
        (0..).find(|n| refusal(&table.apply(command(&n.to_string()))) == Some(Refusal::Limit))
    };
    assert_eq!(first_refused(|n| acquire("ann", n)), Some(HOLDS_MAX));
    assert_eq!(first_refused(|n| acquire(n, "a")), Some(1 + QUEUE_MAX));
    assert_eq!(first_refused(|n| acquire(n, n)), Some(CLIENTS_MAX));
}

#[test]
#[ignore = "slow"]
fn a_node_that_starts_from_a_snapshot_gives_the_same_responses() {
    let mut rng = Context::rng_of(1, NodeId(0));
    let (mut table, mut copy) = (Table::default(), Table::default());
    for round in 0..5_000 {
        let [client, lock] = [5, 2].map(|last| rng.between(0, last).to_string());
        let locks = table.service.locks(usize::MAX);
        let holders = locks.iter().filter(|it| *it.lock == *lock).flat_map(|it| &it.holders);
        let own =
            holders.filter(|holder| *holder.client == *client).find_map(|holder| holder.token);
        let command = match own {
            Some(token) if rng.between(0, 2) > 0 => Command::Release(grant(&client, &lock, token)),
            _ => Command::Acquire(Wish {
                mode: [Mode::Shared, Mode::Exclusive][rng.between(0, 1) as usize],
                ttl_ms: rng.between(100, 400),
                wait_ms: [None, Some(0), Some(50)][rng.between(0, 2) as usize],
                ..wish(&client, &lock)
            }),
        };
        copy.service = serde_json::from_value(json!(copy.service)).unwrap();
        assert_eq!(table.apply(command.clone()), copy.apply(command));
        table.check_timeouts(10 * round);
        copy.check_timeouts(10 * round);
    }
    assert!(table.later.len() > 500);
    assert_eq!(table.later, copy.later);
}

#[test]
fn a_cycle_through_parents_ends_the_wait_that_closes_it() {
    let nested = |parent: &str, client, lock| {
        Command::Acquire(Wish { parent: Some(parent.into()), ..wish(client, lock) })
    };
    let mut table = Table::default();
    table.apply(acquire("ann", "a"));
    table.apply(acquire("bob", "b"));
    assert_eq!(table.apply(nested("ann", "first", "c")), held(3));
    assert_eq!(table.apply(nested("ann", "second", "c")), Response::WAITING);
    assert_eq!(table.apply(nested("first", "inner", "b")), Response::WAITING);
    let before = table.service.locks(usize::MAX);
    let cycle = "deadlock: last waits for the lock a of ann, which waits for its child first, which waits for its child inner, \
        which waits for the lock b of bob, which waits for its child last";
    assert_eq!(
        table.apply(nested("bob", "last", "a")),
        Response::refused(Refusal::Deadlock, cycle)
    );
    assert_eq!((table.service.locks(usize::MAX), table.later.len()), (before, 0));
}

#[test]
fn a_repeated_request_lengthens_the_lease_except_in_a_released_log() {
    let mut table = Table::default();
    table.apply(Command::Acquire(Wish { ttl_ms: 500, ..wish("ann", "a") }));
    assert_eq!(table.apply(acquire("ann", "a")), Response::Held { token: 1, ttl_ms: 500 });
    table.check_timeouts(0);
    table.apply(Command::Name(7));
    assert_eq!(table.apply(acquire("ann", "a")), held(1));
    [100, 10_000].into_iter().for_each(|ms| table.check_timeouts(ms));
    assert!(table.release("ann", "a", 1));
}
