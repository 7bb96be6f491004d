use super::*;
use crate::recording::*;
use std::io::Read;

const MS: u64 = 1_000_000;
const MARKUP: &str = "</script><img src=x>\u{1b}";
/// The page's tests read this file too.
const SAMPLE: &str = "../../tests/data/recording.json";

/// n1 passes 7 on to n2 and n3 while n3 is cut off.
fn lost_broadcast() -> Recording {
    let actor = |name: &str| {
        let role = if name.starts_with('n') { Role::Node } else { Role::Client };
        Actor { name: name.to_owned(), role }
    };
    let message = |from, to, sent_ms: u64, fate, body: &str| Message {
        from,
        to,
        sent: sent_ms * MS,
        ended: (sent_ms + 1) * MS,
        fate,
        body: body.into(),
    };
    let operation = |client: u32, node, function: &str, start_ms: u64, value: &str| Operation {
        process: u64::from(client) - 3,
        client,
        node,
        function: function.to_owned(),
        start: start_ms * MS,
        end: (start_ms + 2) * MS,
        outcome: Outcome::Ok,
        value: value.to_owned(),
    };
    let faults = [
        (50, FaultKind::Partition(vec![(0, 2), (2, 0), (1, 2), (2, 1)])),
        (200, FaultKind::Pause(1)),
        (300, FaultKind::Heal),
        (400, FaultKind::Resume(1)),
        (500, FaultKind::Kill(1)),
        (600, FaultKind::Restart(1)),
    ];
    let ok = Fate::Delivered;
    Recording {
        workload: "broadcast".to_owned(),
        command: "synod test -w broadcast --bin node.py --seed 1".to_owned(),
        virtual_time: true,
        end: 1000 * MS,
        actors: ["n1", "n2", "n3", "c1", "c2"].map(actor).into(),
        messages: vec![
            message(3, 0, 100, ok, r#"{"type":"broadcast","message":7,"msg_id":1}"#),
            message(0, 1, 101, ok, r#"{"type":"gossip","message":7}"#),
            message(0, 2, 101, Fate::Partitioned, r#"{"type":"gossip","message":7}"#),
            message(0, 3, 101, ok, r#"{"type":"broadcast_ok","in_reply_to":1}"#),
            message(0, 2, 700, ok, r#"{"type":"<img src=x>","msg_id":7}"#),
            message(4, 2, 900, ok, r#"{"type":"read","msg_id":1}"#),
            message(2, 4, 901, ok, r#"{"type":"read_ok","messages":[],"in_reply_to":1}"#),
        ],
        logs: vec![LogLine { time: 101 * MS, node: 0, text: MARKUP.into() }],
        faults: faults.map(|(ms, kind)| Fault { time: ms * MS, kind }).into(),
        operations: vec![
            operation(3, 0, "broadcast", 100, "7"),
            operation(4, 2, "read", 900, "[]"),
        ],
        verdict: Verdict::Invalid,
        failure: Some(Failure {
            headline: "Node n3 never got value 7.".to_owned(),
            details: vec!["n1 sent it once, at 0.1 s, during a partition.".to_owned()],
            subject: Some(Subject::Value(7.into())),
            nodes: vec![2],
            operations: vec![0, 1],
            ..Failure::default()
        }),
        warnings: Vec::new(),
    }
}

fn report_of(run: &Recording) -> String {
    let charts =
        [charts::latencies, charts::quantiles, charts::rate, lanes::timeline, lanes::messages];
    let charts = &charts.map(|draw| draw(run));
    html::Report { whole: run, shrunk: Some(run), charts, player: None, plays_whole: false }
        .to_html()
}

#[test]
fn the_file_has_the_format_that_the_page_reads() {
    let file = encode(Some(Stored(&lost_broadcast(), None)), None).unwrap();
    let mut text = String::new();
    flate2::read::GzDecoder::new(&file[..]).read_to_string(&mut text).unwrap();
    let parse = |text: &str| serde_json::from_str::<serde_json::Value>(text).unwrap();
    assert!(parse(&text) == parse(&fs::read_to_string(SAMPLE).unwrap()), "{text}");
}

#[test]
fn a_damaged_or_newer_file_is_refused() {
    let file = encode(Some(Stored(&lost_broadcast(), None)), None).unwrap();
    assert!(is_recording(&file) && !is_recording(b"{:type :invoke}"));
    assert_eq!(verify(&file), Ok(()));
    for length in 0..file.len() {
        assert!(verify(&file[..length]).unwrap_err().contains("damaged"), "{length}");
    }
    assert!(verify(br#"{"synod_recording":2}"#).unwrap_err().contains("version 2"));
}

#[test]
fn what_a_node_prints_stays_text() {
    let mut run = lost_broadcast();
    run.actors[0].name = MARKUP.to_owned();
    run.operations[0].value = MARKUP.to_owned();
    run.command = MARKUP.to_owned();
    run.warnings.push(MARKUP.to_owned());
    run.failure.as_mut().unwrap().headline = MARKUP.to_owned();
    let report = report_of(&run);
    assert!(report.contains("&lt;/script&gt;&lt;img src=x&gt;\\u{1b}"));
    assert!(!report.contains("<img") && !report.contains('\u{1b}'));
}

#[test]
fn overlapping_faults_are_one_shade() {
    assert_eq!(plot::fault_spans(&lost_broadcast()), [50 * MS..400 * MS, 500 * MS..600 * MS]);
}

#[test]
fn a_run_in_which_nothing_happened_has_a_report() {
    let report = report_of(&Recording::default());
    assert!(report.contains("no verdict") && !report.contains("NaN"));
}

#[test]
fn the_charts_of_a_long_run_are_small_and_show_the_failure() {
    let mut run = lost_broadcast();
    run.operations.splice(0..0, vec![run.operations[0].clone(); 20_000]);
    run.messages.extend(vec![run.messages[6].clone(); 20_000]);
    run.failure.as_mut().unwrap().operations = vec![20_001];
    let report = report_of(&run);
    assert!(report.contains("(1000 of 20002)") && report.contains("<title>read []</title>"));
    assert!(report.len() < 400_000, "{}", report.len());
}
