//! The JSON Schemas of the public formats: made from the Rust types, and checked in under docs/.
//! www/face.schema.json is no public format: the build makes the page's types from it.
//! `UPDATE=1 cargo test --test simulator schema::` rewrites them.

use schemars::generate::{SchemaGenerator, SchemaSettings};
use serde_json::{Map, Value, json};
use std::fs;
use synod::check::{Document, Examination};
use synod::protocol::kv;
use synod::protocol::locks;
use synod::protocol::machine::{KvMachine, KvOp};
use synod::protocol::paxos;
use synod::protocol::pbft;
use synod::protocol::raft::{self, Message, Op, Options, View};
use synod::protocol::sequence;
use synod::scenario::{ProtocolInfo, Report, Scenario, ScenarioError};
use synod::sim::{MessageDetail, NodeDetail, SourceLine, TraceEvent, ViolationRecord};

#[test]
fn the_checked_in_schemas_are_those_of_the_types() {
    let read = SchemaSettings::draft2020_12().for_deserialize();
    let scenario = read.into_generator().into_root_schema_for::<Scenario>();
    let written = SchemaSettings::draft2020_12().for_serialize();
    let report = written.into_generator().into_root_schema_for::<Report>();
    let read = SchemaSettings::draft2020_12().for_deserialize();
    let history = read.into_generator().into_root_schema_for::<Document>();
    let written = SchemaSettings::draft2020_12().for_serialize();
    let judgement = written.into_generator().into_root_schema_for::<Examination>();
    for (path, schema) in [
        ("docs/scenario.schema.json", Value::from(scenario)),
        ("docs/report.schema.json", Value::from(report)),
        ("docs/history.schema.json", Value::from(history)),
        ("docs/judgement.schema.json", Value::from(judgement)),
        ("www/face.schema.json", face()),
    ] {
        let text = format!("{}\n", serde_json::to_string_pretty(&schema).expect("JSON"));
        if std::env::var_os("UPDATE").is_some() {
            fs::write(path, &text).expect("the schema can be written");
        }
        let checked_in = fs::read_to_string(path).unwrap_or_default();
        assert!(checked_in == text, "{path} is not that of the types: UPDATE=1 rewrites it");
    }
}

/// What crosses between Rust and JavaScript beside scenarios and reports, as definitions alone.
fn face() -> Value {
    let mut written = SchemaSettings::draft2020_12().for_serialize().into_generator();
    written.subschema_for::<ProtocolInfo>();
    written.subschema_for::<NodeDetail>();
    written.subschema_for::<MessageDetail>();
    written.subschema_for::<TraceEvent>();
    written.subschema_for::<SourceLine>();
    written.subschema_for::<ViolationRecord>();
    written.subschema_for::<ScenarioError>();
    written.subschema_for::<View<KvMachine>>();
    written.subschema_for::<Message<KvMachine>>();
    written.subschema_for::<kv::View>();
    written.subschema_for::<kv::Message>();
    written.subschema_for::<kv::Reply>();
    written.subschema_for::<locks::LockTable>();
    written.subschema_for::<locks::Dials>();
    written.subschema_for::<locks::Fact>();
    written.subschema_for::<locks::LockOutput>();
    written.subschema_for::<paxos::View>();
    written.subschema_for::<paxos::Message>();
    written.subschema_for::<pbft::View>();
    written.subschema_for::<pbft::Message>();
    written.subschema_for::<sequence::View>();
    written.subschema_for::<sequence::Message>();
    written.subschema_for::<sequence::Reply>();
    written.subschema_for::<sequence::Change>();
    written.subschema_for::<raft::Milestone<locks::Fact>>();
    written.subschema_for::<pbft::Milestone>();
    written.subschema_for::<kv::Milestone>();
    synod::protocol::define_private_types(&mut written);
    let mut read = SchemaSettings::draft2020_12().for_deserialize().into_generator();
    read.subschema_for::<Options>();
    read.subschema_for::<Op<KvOp>>();
    read.subschema_for::<kv::Options>();
    read.subschema_for::<locks::Options>();
    read.subschema_for::<locks::LockOp>();
    read.subschema_for::<kv::Op>();
    read.subschema_for::<paxos::Options>();
    read.subschema_for::<paxos::Op>();
    read.subschema_for::<pbft::Options>();
    read.subschema_for::<sequence::Options>();
    read.subschema_for::<sequence::Op>();
    let definitions = |generator: &mut SchemaGenerator| generator.take_definitions(true);
    let mut all: Map<String, Value> = definitions(&mut written);
    all.extend(definitions(&mut read));
    all.sort_keys();
    json!({
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "title": "Face",
        "description": "What crosses between the wasm module and JavaScript, beside scenarios and reports.",
        "$defs": all,
    })
}
