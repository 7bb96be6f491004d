//! `synod check` on histories of transactions.

use crate::{GOOD, folder, synod, write};
use serde_json::{Value, json};
use std::fs::read_to_string;

const WRITE_SKEW: &str = include_str!("../../examples/write-skew.edn");

#[test]
fn the_options_choose_the_verdict() {
    let file = write(&folder("levels"), "skew.edn", WRITE_SKEW);
    for (options, expected, words) in [
        ("", 1, "not strict-serializable"),
        ("--timeout 0", 1, "not strict-serializable"),
        ("--consistency snapshot-isolation", 0, "no anomaly found for snapshot-isolation"),
        (
            "--model list-append --consistency-models read-committed,serializable",
            1,
            "not serializable",
        ),
        ("-m txn-list-append -c serializable -c read-committed", 1, "not serializable"),
        ("-c read-committed -a G2", 1, "has G2-item"),
        ("-c read-committed -v", 0, "\"valid?\":true"),
        ("-c read-atomic", 2, "unsupported level `read-atomic`"),
        ("-a G9", 2, "unsupported anomaly `G9`"),
        ("-m rw-register", 2, "line 1"),
        ("-c serializable --allow G2", 0, "serializable, except G2-item"),
        ("--allow G9", 2, "unsupported anomaly `G9`"),
        ("-f edn -s 1000 -p svg -t 5000 -b 65536 --output text", 1, "not strict-serializable"),
        ("--format edn --cycle-search-timeout 1 --plot-format png", 1, "not strict-serializable"),
        ("--plot-timeout 1 --max-plot-bytes 1 --output json", 1, "\"valid?\":false"),
        ("-c read-committed -v json", 0, "\"valid?\":true"),
        ("--initial 0", 2, "each list starts empty"),
    ] {
        let args: Vec<&str> =
            ["check", &file].into_iter().chain(options.split_whitespace()).collect();
        let (code, out, err) = synod(&args, "");
        assert!(
            code == expected && format!("{out}{err}").contains(words),
            "{options}: {code} {out}{err}"
        );
    }
    for option in [["-c", "serializable"], ["-a", "G1"]] {
        let (code, out, _) = synod(&[&["check"], &option[..]].concat(), GOOD);
        assert!(code == 3 && out.contains("No isolation level was checked"), "{code} {out}");
    }
}

#[test]
fn a_level_that_the_history_cannot_test_is_undecided() {
    let ends = "{:process 0, :type :ok, :value [[:append :x 1]]}\n{:process 1, :type :ok, :value [[:r :x []]]}\n";
    let unnamed = ends.replace(":process 0, ", "").replace(":process 1, ", "");
    // The second client's log comes first. By the lines its read is stale, and by the times it is not.
    let joined = "{:process 0, :type :invoke, :value [[:append :x 1]], :time 50}
        {:process 0, :type :ok, :value [[:append :x 1]], :time 60}
        {:process 1, :type :invoke, :value [[:r :x nil]], :time 10}
        {:process 1, :type :ok, :value [[:r :x []]], :time 20}";
    for (history, options, expected) in [
        (ends, "", 3),
        (ends, "-c strong-read-committed", 3),
        (ends, "-c serializable -a G-single-realtime", 3),
        (ends, "-c strong-session-serializable", 0),
        (&unnamed, "-c strong-session-serializable", 3),
        (&unnamed, "-c serializable", 0),
        (joined, "", 3),
        (joined, "-c serializable", 0),
    ] {
        let args =
            Vec::from_iter(["check", "--json"].into_iter().chain(options.split_whitespace()));
        let (code, out, _) = synod(&args, history);
        let line: Value = serde_json::from_str(&out).expect("JSON");
        let valid = if expected == 0 { json!(true) } else { json!("unknown") };
        assert_eq!((code, &line["valid?"]), (expected, &valid), "{options}\n{history}");
        let found = &line["judgement"]["transactions"];
        assert!(!found["strongest"].to_string().contains("strict"), "{found}");
        assert_eq!(found["levels"][12]["holds"], false);
    }
    assert!(synod(&["check"], ends).1.contains("`--consistency serializable`"));
}

#[test]
fn the_reports_of_an_earlier_pass_do_not_outlive_a_refusal() {
    let at = folder("stale-reports");
    let (html, out) = (write(&at, "report.html", ""), write(&at, "explanation.txt", ""));
    let directory = out.trim_end_matches("explanation.txt");
    for (history, expected) in [(GOOD, 0), ("no history\n", 2), (GOOD, 0)] {
        let (code, _, err) = synod(&["check", "--html", &html, "-d", directory], history);
        assert_eq!(code, expected, "{err}");
        for report in [&html, &out] {
            let text = read_to_string(report).expect("a report").to_lowercase();
            assert_eq!(text.contains("linearizable"), expected == 0, "{text}");
        }
    }
}

#[test]
fn json_has_the_fields_of_elle_beside_the_judgement() {
    let line: Value =
        serde_json::from_str(&synod(&["check", "--json"], WRITE_SKEW).1).expect("JSON");
    assert_eq!(
        json!([line["valid?"], line["anomaly-types"], line["not"]]),
        json!([false, ["G2-item"], ["repeatable-read"]])
    );
    assert_eq!(line["judgement"]["transactions"]["anomalies"][0]["common_name"], "write skew");
}

#[test]
fn explain_writes_a_history_with_the_anomaly_and_overwrites_no_other() {
    let folder = folder("explain");
    let longer = format!("{WRITE_SKEW}{}", WRITE_SKEW.replace(":x", ":a").replace(":y", ":b"));
    let [input, other] = ["long.edn", "other.edn"].map(|name| write(&folder, name, &longer));
    let small = write(&folder, "small.edn", "");
    let (code, _, err) = synod(&["check", &input, "-c", "read-committed", "--explain", &small], "");
    assert!(code == 0 && err.contains("wrote nothing"), "{err}");
    for _ in 0..2 {
        assert_eq!(synod(&["check", &input, "--explain", &small], "").0, 1);
    }
    let out = synod(&["check", &small], "").1;
    assert!(out.contains("2 transactions") && out.contains("G2-item"), "{out}");
    assert_eq!(
        synod(&["check", &input, "--explain", "-"], "").1,
        read_to_string(&small).expect("it exists")
    );
    for kept in [&input, &other] {
        assert_eq!(synod(&["check", &input, "--explain", kept], "").0, 2);
        assert_eq!(read_to_string(kept).expect("it exists"), longer);
    }
}

#[test]
fn a_directory_gets_the_explanation_and_each_anomaly() {
    let folder = folder("directory");
    let input = write(&folder, "explanation.txt", WRITE_SKEW);
    let out = folder.join("new/out").to_string_lossy().into_owned();
    let read = |name| read_to_string(format!("{out}/{name}")).expect(name);
    let (code, text, _) = synod(&["check", &input, "--directory", &out], "");
    assert_eq!((code, text), (1, read("explanation.txt")));
    assert!(read("G2-item.txt").starts_with("write skew, G2-item:"));
    assert!(read("G2-item/0.svg").contains("xmlns="));

    let register = write(&folder, "register.txt", GOOD);
    assert_eq!(synod(&["check", &register, &input, "-d", &out], "").0, 1);
    assert!(read("1/explanation.txt").contains(": linearizable"));
    assert_eq!(read("2/G2-item.txt"), read("G2-item.txt"));

    assert_eq!(synod(&["check", &input, "-d", &folder.to_string_lossy()], "").0, 2);
    assert_eq!(read_to_string(&input).expect("it exists"), WRITE_SKEW);
}

#[test]
fn a_batch_may_mix_folders_of_transactions_with_other_histories() {
    let folder = folder("transaction-batch");
    write(&folder, "latest/history.edn", WRITE_SKEW);
    let register = write(&folder, "register.txt", GOOD);
    let (code, xml, _) =
        synod(&["check", &folder.to_string_lossy(), &register, "--junit", "-"], "");
    assert_eq!(code, 1);
    for part in ["tests=\"2\"", "failures=\"1\"", "not strict-serializable", "T1 before T2"] {
        assert!(xml.contains(part), "{part}: {xml}");
    }
}

#[test]
fn a_folder_is_judged_at_the_levels_of_its_test() {
    let folder = folder("transaction-levels");
    let path = folder.to_string_lossy();
    let maelstrom = "-w txn-list-append --bin a --consistency-models";
    for (flags, expected) in [
        (format!("{maelstrom} read-committed serializable"), 0),
        (format!("{maelstrom} \"read-committed , serializable\""), 1),
        (format!("{maelstrom} read-committed,read-atomic,serializable"), 2),
        ("--consistency-models=read-committed".to_owned(), 0),
        ("--expected-consistency-model snapshot-isolation --rate 5".to_owned(), 0),
        ("--expected-consistency-model read-atomic".to_owned(), 2),
    ] {
        write(&folder, "history.edn", WRITE_SKEW);
        write(&folder, "jepsen.log", format!("INFO Command line:\nlein run test {flags}\n"));
        let (code, out, error) = synod(&["check", &path], "");
        assert_eq!(
            (code, error.contains("read-atomic")),
            (expected, expected == 2),
            "{flags}: {out}{error}"
        );
        assert_eq!(synod(&["check", &path, "-c", "serializable"], "").0, 1, "{flags}");
    }
    write(&folder, "history.edn", GOOD);
    assert_eq!(synod(&["check", &path], "").0, 0, "a register needs no level");
}

#[test]
fn a_key_stays_text_in_the_terminal_and_in_the_excerpt() {
    let history = WRITE_SKEW.replace(":x", r#""\u001b[2J\n\"]""#);
    let out = synod(&["check"], &history).1;
    assert!(!out.contains('\u{1b}') && out.lines().count() == 10, "{out}");
    let excerpt = synod(&["check", "--explain", "-"], &history).1;
    let again = synod(&["check"], &excerpt).1;
    assert!(out.lines().all(|line| again.contains(line)), "{again}");
}

#[test]
fn the_html_draws_the_cycle_and_the_levels() {
    let history = WRITE_SKEW.replace(":x", "\"<script>\"");
    let (code, page, _) = synod(&["check", "-c", "serializable", "--html", "-"], &history);
    assert_eq!(code, 1);
    for part in [
        "<h2>Write skew",
        ">does not see<",
        "asked\" title=\"serializable: violated",
        "&lt;script&gt;",
    ] {
        assert!(page.contains(part), "{part}: {page}");
    }
    assert!(!page.contains("<script"), "{page}");
    assert!(page.contains("Forbidden at the chosen level."), "{page}");
    let (_, page, _) = synod(&["check", "--allow", "G2-item", "--html", "-"], &history);
    assert!(page.contains("Allowed by your options."), "{page}");
}
