//! The wasm exports, in a real browser.
#![cfg(target_arch = "wasm32")]

use js_sys::{Array, Function, JSON, Promise, Reflect};
use synod::web::{
    WebHunt, WebSimulation, WebTabSync, WebTextLab, WebTextReplica, check, check_file, describe,
    draw_anomaly, lab_algorithms, no_return, protocols, run, set_program_from_js, shrink, version,
};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

fn parse(text: &str) -> JsValue {
    JSON::parse(text).expect("it is JSON")
}

/// The value at a path such as `anomalies.0.example`.
fn field(value: &JsValue, path: &str) -> JsValue {
    let step = |value, name: &str| Reflect::get(&value, &name.into()).expect(path);
    path.split('.').fold(value.clone(), step)
}

fn json(value: &JsValue) -> String {
    JSON::stringify(value).expect("plain data").into()
}

/// The value of a JavaScript expression.
fn js<T: JsCast>(expression: &str) -> T {
    let function = Function::new_no_args(&format!("return {expression}"));
    function.call0(&JsValue::NULL).expect("it runs").unchecked_into()
}

#[wasm_bindgen_test]
fn says_its_version_and_its_protocols() {
    assert_eq!(version(), env!("CARGO_PKG_VERSION"));
    assert!(protocols().contains(&"raft".to_owned()));
    assert!(json(&describe("raft").unwrap()).contains("half_quorum"));
    assert_eq!(field(&describe("rift").unwrap_err(), "name"), "ScenarioError");
}

#[wasm_bindgen_test]
fn fifty_scenarios_run_here_as_they_do_natively() {
    let fifty = Array::from(&parse(include_str!("data/hashes.json")));
    assert_eq!(fifty.length(), 50);
    for each in fifty.iter() {
        let Ok(report) = run(field(&each, "scenario")) else {
            panic!("a sound scenario is refused");
        };
        assert_eq!(field(&report, "trace_hash"), field(&each, "trace_hash"));
    }
}

#[wasm_bindgen_test]
fn a_run_is_walked_acted_on_and_rewound() {
    let scenario = r#"{ "protocol": "raft", "clients": { "count": 2 } }"#;
    let mut sim = WebSimulation::new(parse(scenario)).unwrap_or_else(|_| panic!("it is sound"));
    sim.advance_ms(1_000.0).expect("within budget");
    let hash = sim.trace_hash();
    let crash = parse(r#"{ "do": "crash", "node": 2 }"#);
    assert!(!sim.apply(crash.clone()).expect("it is up"), "there was no future to cut");
    assert!(sim.apply(crash).is_err());
    sim.advance_ms(500.0).expect("within budget");
    sim.seek_ms(1_000.0).expect("within budget");
    assert!(sim.step_back());
    sim.seek_ms(999.0).expect("within budget");
    let heal = parse(r#"{ "do": "heal" }"#);
    assert!(sim.apply(heal).expect("possible"), "the crash lay in the future");
    assert_ne!(sim.trace_hash(), hash);
    let frame = sim.frame(None);
    assert_eq!(frame.get_index(2), 5.0);
    assert!(frame.get_index(4) >= 0.0);
}

#[wasm_bindgen_test]
fn a_text_is_edited_in_the_units_of_a_browser() {
    let replica = |name: &str| WebTextReplica::new(name).unwrap_or_else(|_| panic!("a name"));
    let (mut ann, mut bob) = (replica("00000000000000aa"), replica("00000000000000bb"));
    assert!(WebTextReplica::new("ann").is_err());
    let fine = |done: Result<(), wasm_bindgen::JsError>| assert!(done.is_ok());
    fine(ann.replace_with_utf8(0, 0, "a🙂b".as_bytes()));
    assert!(ann.replace_with_utf8(0, 4, &[0xff]).is_err(), "no UTF-8");
    assert_eq!(ann.length(), 4);
    assert!(ann.insert(2, "x").is_err(), "that is inside the pair");
    let Ok(patches) = bob.apply(&ann.take_changes()) else {
        panic!("sound bytes are refused");
    };
    assert_eq!(
        JSON::stringify(&patches).expect("plain data"),
        r#"[{"at":0,"deleted":0,"text":"a🙂b"}]"#
    );
    fine(bob.replace_with_scalar(3, 1, u32::from('🙃')));
    fine(ann.delete(0, 1));
    assert_eq!(ann.behind(&bob.version()).ok(), Some(2.0));
    ann.merge(&bob);
    bob.merge(&ann);
    assert_eq!((ann.text(), bob.text()), ("🙂🙃".into(), "🙂🙃".into()));
    assert_eq!(ann.version(), bob.version());
    assert!(ann.apply(&[1, 2, 3]).is_err());
    ann.undo();
    assert_eq!(ann.text(), "a🙂🙃");
}

#[wasm_bindgen_test]
fn javascript_runs_custom_nodes() {
    set_program_from_js(js(r#"{
        state: 0, hunted: "", begin() {}, timer: () => "", request: () => "", memory: () => "{}",
        start: (node) => (node === 0 ? 'broadcast "ping"' : ""),
        message: (_state, _now, from, text) => `log ${JSON.stringify(`${JSON.parse(text)} from ${from}`)}`,
    }"#));
    let scenario = r#"{ "protocol": "custom", "nodes": 3, "clients": { "count": 0 } }"#;
    let mut sim = WebSimulation::new(parse(scenario)).unwrap();
    sim.advance_ms(200.0).unwrap();
    let events = Array::from(&sim.trace(0, sim.length()).unwrap());
    assert_eq!(events.iter().filter(|event| json(event).contains("ping from 0")).count(), 2);
}

#[wasm_bindgen_test]
fn the_checker_judges_histories_and_draws_an_anomaly() {
    let history = |read: u32| {
        let write = "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n";
        format!("{write}1\t:invoke\t:read\tnil\n1\t:ok\t:read\t{read}\n")
    };
    for (read, answer) in [(1, "yes"), (2, "no")] {
        let judgement = check(history(read), JsValue::UNDEFINED).unwrap();
        assert_eq!(field(&judgement, "linearizable"), answer);
    }
    let refused = check("no history".into(), JsValue::UNDEFINED).unwrap_err();
    assert_eq!(field(&refused, "name"), "HistoryError");
    let skew = include_bytes!("../examples/write-skew.edn").to_vec();
    let judgement = check_file(skew, JsValue::UNDEFINED).unwrap();
    let example = field(&judgement, "transactions.anomalies.0.example");
    assert!(draw_anomaly(example, None).unwrap().contains("<svg"));
}

#[wasm_bindgen_test]
fn a_hunt_finds_and_shrinks_a_counterexample() {
    let order =
        r#"{ "protocol": "raft", "mutant": "half_quorum", "strategy": "swarm", "seed": 1 }"#;
    let go_on: Function = js("() => true");
    let found = WebHunt::new(parse(order)).unwrap().run(&go_on).unwrap();
    let (scenario, breach) = (field(&found, "scenario"), field(&found, "breach"));
    let patience_ms = field(&found, "patience_ms").as_f64().unwrap();
    let shrunk = shrink(scenario, breach.clone(), patience_ms, JsValue::NULL, 30, &go_on).unwrap();
    let entries = |of: &JsValue| field(of, "scenario.script.length").as_f64().unwrap();
    assert!(entries(&shrunk) < entries(&found));
    let scenario = field(&shrunk, "scenario");
    let violation = field(&run(scenario.clone()).unwrap(), "violations.0");
    assert_eq!(field(&violation, "invariant"), field(&breach, "invariant"));
    let event = field(&violation, "event").as_f64().unwrap() as u32;
    assert_eq!(field(&no_return(scenario, breach, event, 2, 1).unwrap(), "violated"), 2);
}

#[wasm_bindgen_test]
fn the_lab_delivers_changes_under_each_algorithm() {
    assert!(lab_algorithms().len() > 1);
    for algorithm in lab_algorithms() {
        let mut lab = WebTextLab::new(&algorithm, 2).unwrap();
        let changes = lab.replace(0, 0, 0, "ab").unwrap();
        assert_eq!(field(&lab.replica(1).unwrap(), "text"), "", "{algorithm}");
        changes.into_iter().for_each(|change| lab.deliver(1, change as usize));
        assert_eq!(field(&lab.replica(1).unwrap(), "text"), "ab", "{algorithm}");
    }
}

/// Waits until a condition holds. The test runner has the time limit.
async fn until(is_done: impl Fn() -> bool) {
    while !is_done() {
        js::<Promise>("new Promise((resolve) => setTimeout(resolve))").await.unwrap();
    }
}

#[wasm_bindgen_test]
async fn replicas_sync_over_a_broadcast_channel() {
    let replica = |name: u64| WebTextReplica::new(&format!("{name:016x}")).unwrap();
    let (mut ann, mut bob, eve) = (replica(1), replica(2), replica(3));
    ann.insert(0, "Hello").unwrap();
    ann.take_changes();
    let hooks: JsValue = js("{
        patches: [], ignored: [],
        onPatches(patches) { this.patches.push(...patches) },
        onIgnore(reason) { this.ignored.push(reason) },
    }");
    let lossy = js(r#"{ delays: (data) => (data?.kind === "changes" ? [] : [0, 20]) }"#);
    let join = |replica, hooks| WebTabSync::new(replica, "notes", hooks).unwrap();
    let syncs = [join(&ann, JsValue::UNDEFINED), join(&bob, hooks.clone()), join(&eve, lossy)];
    until(|| bob.text() == "Hello" && eve.text() == "Hello").await;
    assert_eq!(json(&field(&hooks, "patches")), r#"[{"at":0,"deleted":0,"text":"Hello"}]"#);

    let stranger = web_sys::BroadcastChannel::new("notes").unwrap();
    for data in ["null", r#"{ "mark": "synod-text", "protocol": 2 }"#] {
        stranger.post_message(&parse(data)).unwrap();
    }
    until(|| field(&hooks, "ignored.length") == 2).await;
    assert_eq!(json(&field(&hooks, "ignored")), r#"["invalid","foreign"]"#);
    stranger.close();

    // Eve loses both messages, and gets the edits by asking for them.
    ann.insert(0, "Oh! ").unwrap();
    bob.insert(5, " 🙂").unwrap();
    syncs[0].share(ann.take_changes()).unwrap();
    syncs[1].share(bob.take_changes()).unwrap();
    until(|| [&ann, &bob, &eve].iter().all(|replica| replica.text() == "Oh! Hello 🙂")).await;
    assert_eq!((syncs[2].peers().length(), syncs[2].behind()), (2, 0.0));

    syncs[0].close().unwrap();
    until(|| syncs[1].peers().length() == 1).await;
    syncs.iter().for_each(|sync| sync.close().unwrap());
}
