//! The crate `jsonschema` holds the scenario's JSON Schema against the Rust reader.

use crate::mutate::{gallery, mutation};
use serde_json::Value;
use synod::scenario::Scenario;

#[test]
fn the_schema_takes_what_the_reader_takes() {
    let text = include_str!("../../../../docs/scenario.schema.json");
    let schema: Value = serde_json::from_str(text).expect("it is JSON");
    let schema = jsonschema::validator_for(&schema).expect("it is a schema");
    let gallery = gallery("raft");
    for document in &gallery {
        assert!(schema.is_valid(document), "{document}");
    }
    let (mut both, mut neither) = (0, 0);
    for n in 0..4_000 {
        let document = mutation(n, &gallery);
        let read = Scenario::read(document.clone());
        let errors: Vec<String> = schema.iter_errors(&document).map(|e| e.to_string()).collect();
        match (read.is_ok(), errors.is_empty()) {
            (true, true) => both += 1,
            (false, false) => neither += 1,
            (true, false) => {
                panic!("the reader takes what the schema refuses: {errors:?}\n{document}")
            }
            // What a schema cannot say: that a node is there, and that the least comes first.
            (false, true) => {}
        }
    }
    assert!(both > 400 && neither > 1_000, "{both} {neither}");
}
