//! The positions in `tests/data/positions` have the answers that are stored with them.

use serde_json::{Value, json};
use synod::position::{PROTOCOLS, analyse};

/// Every list in an answer is a set.
fn sorted(value: &Value) -> Value {
    let Value::Array(items) = value else { return value.clone() };
    let mut items: Vec<Value> = items.iter().map(sorted).collect();
    items.sort_by_key(Value::to_string);
    items.into()
}

#[test]
fn the_sample_positions_have_their_answers() {
    for protocol in PROTOCOLS {
        let file = format!("tests/data/positions/{protocol}.json");
        let cases = std::fs::read_to_string(&file).expect(&file);
        for case in serde_json::from_str::<Vec<Value>>(&cases).expect("a list") {
            let lines = case.get("lines").unwrap_or(&case["logs"]).clone();
            let text = serde_json::from_value::<Vec<String>>(lines).expect("lines").join("\n");
            let answers =
                json!(analyse(protocol, &text).unwrap_or_else(|it| panic!("{it}\n{text}")));
            for (key, wanted) in case["want"].as_object().expect("the answers") {
                assert_eq!(sorted(&answers[key]), sorted(wanted), "{key} of\n{text}");
            }
        }
    }
}
