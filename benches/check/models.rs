//! Generates a linearizable `history.edn` for each model other than registers: 100 keys, and ten clients on each.

use std::collections::VecDeque;
use std::fmt::Write;
use synod::base::{Chance, Draws};
use synod::check::Kind;

/// The models that [`history`] generates.
pub const MODELS: [Kind; 9] = [
    Kind::Mutex,
    Kind::ReentrantMutex,
    Kind::Semaphore,
    Kind::Set,
    Kind::Counter,
    Kind::Queue,
    Kind::FifoQueue,
    Kind::UniqueIds,
    Kind::Bank,
];

/// The permits of a semaphore.
pub const PERMITS: u64 = 3;

const KEYS: usize = 100;
const CLIENTS: usize = 10 * KEYS;

/// One in this many operations on a set is a read. A read lists all members, so reads make the file itself long.
const SET_READS: u64 = 5_000;

/// The object of one key.
#[derive(Clone, Default)]
struct Object {
    /// The sum of a counter, or the permits that are taken.
    count: u64,
    items: VecDeque<u64>,
}

/// What a client does next.
#[derive(Clone, Copy)]
enum Stage {
    Invoke,
    TakeEffect,
    Complete { ok: bool },
}

#[derive(Clone)]
struct Client {
    next: Stage,
    holds: bool,
    verb: &'static str,
    /// The number of the operation. It serves as a unique value.
    number: u64,
    /// The argument, and later the result.
    value: String,
}

/// At each step a random client invokes an operation, has it take effect, or completes it.
pub fn history(model: Kind, operations: u64) -> String {
    let mut rng = Draws::new(Chance::from_seed(operations));
    let idle =
        Client { next: Stage::Invoke, holds: false, verb: "", number: 0, value: String::new() };
    let mut clients = vec![idle; CLIENTS];
    let mut objects = vec![Object::default(); KEYS];
    let (mut invoked, mut completed) = (0, 0);
    let mut text = String::new();
    while completed < operations {
        let process = rng.between(0, CLIENTS as u64 - 1) as usize;
        let (client, key) = (&mut clients[process], process % KEYS);
        let stage = match client.next {
            Stage::Invoke if invoked == operations => continue,
            Stage::Invoke => {
                invoked += 1;
                client.number = invoked;
                (client.verb, client.value) = choose(model, client, &mut rng);
                client.next = Stage::TakeEffect;
                "invoke"
            }
            Stage::TakeEffect => {
                client.next = Stage::Complete { ok: apply(model, &mut objects[key], client) };
                continue;
            }
            Stage::Complete { ok } => {
                completed += 1;
                client.next = Stage::Invoke;
                if ok { "ok" } else { "fail" }
            }
        };
        let Client { verb, value, .. } = client;
        let _ = writeln!(
            text,
            "{{:type :{stage}, :f :{verb}, :value [{key} {value}], :process {process}}}"
        );
    }
    text
}

/// The next operation of a client, and its argument.
fn choose(model: Kind, client: &Client, rng: &mut Draws) -> (&'static str, String) {
    let nil = |verb| (verb, "nil".to_owned());
    let updates = rng.between(1, if model == Kind::Set { SET_READS } else { 2 }) > 1;
    match model {
        Kind::Set if updates => ("add", client.number.to_string()),
        Kind::Counter if updates => ("add", rng.between(1, 5).to_string()),
        Kind::Bank if updates => ("transfer", "{:from 0, :to 1, :amount 0}".to_owned()),
        Kind::Set | Kind::Counter | Kind::Bank => nil("read"),
        Kind::Queue | Kind::FifoQueue if updates => ("enqueue", client.number.to_string()),
        Kind::Queue | Kind::FifoQueue => nil("dequeue"),
        Kind::UniqueIds => nil("generate"),
        _ if client.holds => nil("release"),
        _ => nil("acquire"),
    }
}

/// Applies a client's operation, and stores its result in the client. Returns false if the operation fails.
fn apply(model: Kind, object: &mut Object, client: &mut Client) -> bool {
    match (client.verb, model) {
        ("add", Kind::Counter) => object.count += client.value.parse::<u64>().expect("an amount"),
        ("add" | "enqueue", _) => object.items.push_back(client.number),
        ("read", Kind::Counter) => client.value = object.count.to_string(),
        ("read", Kind::Set) => client.value = format!("{:?}", object.items),
        ("read", _) => client.value = "{0 5, 1 5}".to_owned(),
        ("dequeue", _) => {
            let taken = match model {
                Kind::FifoQueue => object.items.pop_front(),
                _ => object.items.pop_back(),
            };
            client.value = taken.map_or("nil".to_owned(), |it| it.to_string());
        }
        ("generate", _) => client.value = client.number.to_string(),
        ("acquire", _) if object.count == if model == Kind::Semaphore { PERMITS } else { 1 } => {
            return false;
        }
        ("acquire", _) => (object.count, client.holds) = (object.count + 1, true),
        ("release", _) => (object.count, client.holds) = (object.count - 1, false),
        _ => {}
    }
    true
}
