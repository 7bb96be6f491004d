//! Porcupine's public histories as calls, for the tests and benchmarks that start the search directly. Line numbers serve as
//! times. It trusts its input, because `public_data` has only files with a known hash.

use std::collections::BTreeMap;
use synod::check::{Call, KvCall, KvResult, Micros, TextCall};

/// Reads lines such as `INFO jepsen.util - 3 :invoke :cas [1 2]`: one compare-and-swap register.
pub fn read_register_log(text: &str) -> Vec<Call<KvCall, KvResult>> {
    calls(text, |line| {
        let words = Vec::from_iter(line.split([' ', '\t', '[', ']']).filter(|it| !it.is_empty()));
        let (key, number) = (String::new(), |at: usize| words.get(at)?.parse().ok());
        // A completion without an answer has `:timed-out` in the place of its argument.
        let written = |at| number(at).unwrap_or_default();
        let (op, answer) = match words[5] {
            ":read" => (KvCall::Get(key), KvResult::Value(number(6))),
            ":write" => (KvCall::Put(key, written(6)), KvResult::Ok),
            _ => (KvCall::Cas(key, number(6), written(7)), KvResult::Swapped(true)),
        };
        (words[3], op, answer)
    })
}

/// Reads lines such as `{:process 0, :type :invoke, :f :append, :key "7", :value "x"}`: a store of texts.
pub fn read_text_store(text: &str) -> Vec<Call<TextCall, Option<String>>> {
    calls(text, |line| {
        let words = Vec::from_iter(line.split([' ', ',']));
        let mut texts = line.split('"').skip(1).step_by(2).map(str::to_owned);
        let (key, value) = (texts.next().expect("a key"), texts.next().unwrap_or_default());
        let (op, answer) = match words[7] {
            ":get" => (TextCall::Get(key), Some(value)),
            ":put" => (TextCall::Put(key, value), None),
            _ => (TextCall::Append(key, value), None),
        };
        (words[1], op, answer)
    })
}

/// Pairs the lines, and leaves out the calls that failed. `read` returns a line's client, operation and answer.
fn calls<O, R>(text: &str, read: fn(&str) -> (&str, O, R)) -> Vec<Call<O, R>> {
    let (mut calls, mut open) = (BTreeMap::new(), BTreeMap::new());
    for (line, time) in text.lines().zip((1..).map(Micros)) {
        let (client, op, answer) = read(line);
        let client = client.parse().expect("a client's number");
        if line.contains(":invoke") {
            open.insert(client, time);
            calls.insert(time, Call { client, op, called: time, returned: None });
        } else if line.contains(":ok") {
            calls.get_mut(&open[&client]).expect("its call").returned = Some((time, answer));
        } else if line.contains(":fail") {
            calls.remove(&open[&client]);
        }
    }
    calls.into_values().collect()
}
