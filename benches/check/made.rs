//! Histories for the benchmark: generated ones, and porcupine's public ones.

use super::porcupine::{read_register_log, read_text_store};
use super::public_data;
use synod::base::{Chance, Draws, Micros};
use synod::check::{
    Balances, Bank, BankCall, Call, KeyValue, KvCall, KvResult, ListCall, Model, TextCall,
    TextStore,
};

/// A history of one of the kinds that are measured.
pub enum History {
    Kv(KeyValue, Vec<Call<KvCall, KvResult>>),
    Text(TextStore, Vec<Call<TextCall, Option<String>>>),
    Set(Vec<Call<ListCall, Option<Vec<i64>>>>),
    Bank(Bank, Vec<Call<BankCall, Balances>>),
}

/// What a history is like.
#[derive(Clone, Copy)]
pub struct Load {
    pub operations: u64,
    pub clients: u64,
    pub keys: u64,
    /// Each client stays with one key.
    pub loyal: bool,
    /// One operation in so many is never answered; none at 0.
    pub lost: u64,
    /// One read, at two thirds, is answered with what was overwritten long before.
    pub spoilt: bool,
}

/// Clients that are never idle read, write and swap registers. Each operation takes effect at a moment
/// chosen between its call and its return, so that there is an order; unless it is spoilt.
pub fn made_up(load: Load) -> History {
    let mut rng = Draws::new(Chance::from_seed(load.operations ^ load.clients << 32));
    let mut free = vec![0u64; load.clients as usize];
    // By moment of effect: client, call, return.
    let mut effects = Vec::new();
    for n in 0..load.operations {
        let client = (n % load.clients) as usize;
        let called = free[client] + rng.between(1, 20);
        let effect = called + rng.between(1, 1_000);
        let returned = effect + rng.between(1, 1_000);
        free[client] = returned;
        effects.push((effect, n, client, called, returned));
    }
    effects.sort_unstable();
    let mut held = vec![None; load.keys as usize];
    let mut calls = Vec::new();
    let spoil_at = load.operations * 2 / 3;
    let mut spoilt = !load.spoilt;
    for (place, (_, n, client, called, returned)) in (0..).zip(effects) {
        let key = match load.loyal {
            true => client % load.keys as usize,
            false => rng.between(0, load.keys - 1) as usize,
        };
        let name = format!("k{key}");
        let op = match rng.between(0, 9) {
            0..=4 => KvCall::Get(name),
            5..=7 => KvCall::Put(name, n as i64),
            8 => KvCall::Cas(name, held[key], n as i64),
            _ => KvCall::Cas(name, Some(-1), n as i64),
        };
        let state = held[key];
        let mut result = match &op {
            KvCall::Get(_) => KvResult::Value(state),
            KvCall::Cas(_, old, _) => KvResult::Swapped(*old == state),
            _ => KvResult::Ok,
        };
        held[key] = KeyValue::default().step(&state, &op, None).flatten();
        if !spoilt && place > spoil_at && matches!(op, KvCall::Get(_)) {
            result = KvResult::Value(Some(-2));
            spoilt = true;
        }
        let lost = load.lost > 0 && rng.between(1, load.lost) == 1;
        calls.push(Call {
            client: client as u32,
            op,
            called: Micros(called),
            returned: (!lost).then_some((Micros(returned), result)),
        });
    }
    History::Kv(KeyValue::default(), calls)
}

/// Returns porcupine's histories with their verdicts. Prints the name of each one that is missing.
pub fn folder() -> Vec<(String, History, bool)> {
    let listed = public_data::histories().into_iter().filter(|it| it.operations.is_some());
    let histories = listed.filter_map(|listed| {
        let text = listed.read().inspect_err(|why| println!("Left out: {why}")).ok()?;
        let history = if listed.file.ends_with(".log") {
            History::Kv(KeyValue::default(), read_register_log(&text))
        } else {
            History::Text(TextStore, read_text_store(&text))
        };
        Some((listed.file.replace("histories/", ""), history, listed.verdict == "yes"))
    });
    histories.collect()
}
