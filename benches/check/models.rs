//! Generates a `history.edn` for each model, with ten clients on each key. `tests/checker/slow/growth.rs` uses it too.

use serde_json::{Value, json};
use std::collections::VecDeque;
use std::fmt::Write;
use synod::base::{Chance, Draws};
use synod::check::Kind;

/// The models that [`history`] generates, and whether their values can be either unique or repeated.
const MODELS: [(Kind, bool); 12] = [
    (Kind::Register, true),
    (Kind::Mutex, false),
    (Kind::ReentrantMutex, false),
    (Kind::Semaphore, false),
    (Kind::Set, true),
    (Kind::Counter, false),
    (Kind::Queue, true),
    (Kind::FifoQueue, true),
    (Kind::UniqueIds, false),
    (Kind::Bank, false),
    (Kind::AppendList, true),
    (Kind::TextStore, true),
];

/// Each model, with whether its values repeat.
pub fn cases() -> impl Iterator<Item = (Kind, bool)> {
    let repeated = MODELS.into_iter().filter(|(_, has_both)| *has_both);
    MODELS.into_iter().map(|(model, _)| (model, false)).chain(repeated)
}

const PERMITS: u64 = 3;
const CLIENTS_PER_KEY: usize = 10;

/// The number of different values, if they repeat.
const VALUES: u64 = 5;

/// About this many operations on a list or a large set are reads. A read lists all members, so reads make the file long.
const LONG_READS: u64 = 4;

/// The parameters of a generated history.
#[derive(Clone, Copy, Debug)]
pub struct Shape {
    pub model: Kind,
    pub operations: u64,
    pub keys: usize,
    /// Whether values repeat.
    pub repeats: bool,
    /// Whether key 0 has a violation after nine tenths of the operations.
    pub violated: bool,
}

impl Shape {
    /// The initial value that the checker needs.
    pub fn initial(self) -> Value {
        if self.model == Kind::Semaphore { json!(PERMITS) } else { Value::Null }
    }
}

/// The object of one key.
#[derive(Clone, Default)]
struct Object {
    /// The sum of a counter, or the permits that are taken.
    count: u64,
    items: VecDeque<u64>,
}

/// What a client does next.
#[derive(Clone, Copy, Default)]
enum Stage {
    #[default]
    Invoke,
    TakeEffect,
    Complete {
        ok: bool,
    },
}

#[derive(Clone, Default)]
struct Client {
    next: Stage,
    holds: bool,
    verb: &'static str,
    /// The value that the operation writes.
    number: u64,
    /// The argument, and later the result.
    value: String,
}

/// At each step a random client invokes an operation, has it take effect, or completes it.
pub fn history(shape: Shape) -> String {
    let Shape { model, operations, keys, .. } = shape;
    let mut rng = Draws::new(Chance::from_seed(operations));
    let mut clients = vec![Client::default(); CLIENTS_PER_KEY * keys];
    let mut objects = vec![Object::default(); keys];
    let [before, violation, after] =
        violation(model).map(|all| if shape.violated { all } else { &[] });
    let mut text = String::new();
    let extra = clients.len();
    let add = |text: &mut String, all: &[Added]| {
        for (process, (verb, argument, result)) in (extra..).zip(all) {
            event(text, ("invoke", verb), (0, argument), process);
            event(text, ("ok", verb), (0, result), process);
        }
    };
    add(&mut text, before);
    let operations = operations - (before.len() + violation.len() + after.len()) as u64;
    let (mut invoked, mut completed) = (0, 0);
    while completed < operations {
        let process = rng.between(0, clients.len() as u64 - 1) as usize;
        let (client, key) = (&mut clients[process], process % keys);
        let stage = match client.next {
            Stage::Invoke if invoked == operations => continue,
            Stage::Invoke => {
                invoked += 1;
                if invoked == operations / 10 * 9 {
                    add(&mut text, violation);
                }
                client.number = if shape.repeats { rng.between(1, VALUES) } else { invoked };
                (client.verb, client.value) = choose(shape, client, &mut rng);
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
        event(&mut text, (stage, client.verb), (key, &client.value), process);
    }
    add(&mut text, after);
    text
}

fn event(text: &mut String, (stage, verb): (&str, &str), (key, value): (usize, &str), by: usize) {
    let _ = writeln!(text, "{{:type :{stage}, :f :{verb}, :value [{key} {value}], :process {by}}}");
}

/// An operation with its argument and its result.
type Added = (&'static str, &'static str, &'static str);

/// The operations to add at the start, after nine tenths, and at the end. The values that they see are written too early or
/// too late, so that counting alone does not find the violation.
fn violation(model: Kind) -> [&'static [Added]; 3] {
    match model {
        Kind::Register => {
            [&[("write", "0", "0"), ("write", "nil", "nil")], &[("read", "nil", "0")], &[]]
        }
        Kind::Set => [&[], &[("read", "nil", "[0]")], &[("add", "0", "0")]],
        Kind::AppendList => [&[], &[("read", "nil", "[0]")], &[("append", "0", "0")]],
        Kind::TextStore => [&[], &[("get", "nil", "\"0\"")], &[("put", "\"0\"", "\"0\"")]],
        Kind::Counter => [&[], &[("read", "nil", "0")], &[]],
        Kind::Queue | Kind::FifoQueue => {
            [&[], &[("dequeue", "nil", "0")], &[("enqueue", "0", "0")]]
        }
        Kind::UniqueIds => [&[], &[("generate", "nil", "1")], &[]],
        Kind::Bank => [&[], &[("read", "nil", "{0 1}")], &[]],
        _ => [&[], &[("acquire", "nil", "nil"); 2 * PERMITS as usize + 1], &[]],
    }
}

/// The next operation of a client, and its argument.
fn choose(shape: Shape, client: &Client, rng: &mut Draws) -> (&'static str, String) {
    let nil = |verb| (verb, "nil".to_owned());
    let one_read_in = match shape.model {
        Kind::Set if shape.repeats => 2,
        Kind::Set | Kind::AppendList => shape.operations / shape.keys as u64 / LONG_READS,
        Kind::TextStore => 20,
        _ => 2,
    };
    let updates = rng.between(1, one_read_in) > 1;
    let number = client.number;
    match shape.model {
        Kind::Register if updates => ("write", number.to_string()),
        Kind::Set if updates => ("add", number.to_string()),
        Kind::AppendList if updates => ("append", number.to_string()),
        Kind::TextStore if !updates => nil("get"),
        Kind::TextStore if rng.between(1, 30) == 1 => ("put", format!("\"{number} \"")),
        Kind::TextStore => ("append", format!("\"{number} \"")),
        Kind::Counter if updates => ("add", rng.between(1, VALUES).to_string()),
        Kind::Bank if updates => ("transfer", "{:from 0, :to 1, :amount 0}".to_owned()),
        Kind::Register | Kind::Set | Kind::AppendList | Kind::Counter | Kind::Bank => nil("read"),
        Kind::Queue | Kind::FifoQueue if updates => ("enqueue", number.to_string()),
        Kind::Queue | Kind::FifoQueue => nil("dequeue"),
        Kind::UniqueIds => nil("generate"),
        _ if client.holds => nil("release"),
        _ => nil("acquire"),
    }
}

/// Applies a client's operation, and stores its result in the client. Returns false if the operation fails.
fn apply(model: Kind, object: &mut Object, client: &mut Client) -> bool {
    let or_nil = |item: Option<u64>| item.map_or("nil".to_owned(), |it| it.to_string());
    let items = &mut object.items;
    match (client.verb, model) {
        ("add", Kind::Counter) => object.count += client.value.parse::<u64>().expect("an amount"),
        ("add", _) if client.number <= VALUES && items.contains(&client.number) => {}
        ("add" | "append" | "enqueue", _) => items.push_back(client.number),
        ("write" | "put", _) => *items = VecDeque::from([client.number]),
        ("read", Kind::Register) => client.value = or_nil(items.front().copied()),
        ("read", Kind::Counter) => client.value = object.count.to_string(),
        ("read", Kind::Bank) => {
            client.value = "{0 5, 1 5, 2 5, 3 5, 4 5, 5 5, 6 5, 7 5}".to_owned()
        }
        ("read", _) => client.value = format!("{items:?}"),
        ("get", _) => {
            let words: Vec<String> = items.iter().map(|item| format!("{item} ")).collect();
            client.value = format!("{:?}", words.concat());
        }
        ("dequeue", Kind::FifoQueue) => client.value = or_nil(items.pop_front()),
        ("dequeue", _) => client.value = or_nil(items.pop_back()),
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
