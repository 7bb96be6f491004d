//! Other ways to write a history, each against the exhaustive judge or against the plain form.

use crate::exhaustive::is_valid;
use crate::sloppy::{History, Transaction};
use crate::{assert_excerpts, forbidden, history, judge, judgement, sample};
use fastrand::Rng;
use serde_json::json;
use synod_check::transactions::{Dependency, Level, TransactionJudgement};
use synod_check::{Answer, CheckOptions, Judgement, judge_file};

const STRICT: &str = "strict-serializable";

fn holding(found: &TransactionJudgement) -> Vec<bool> {
    found.levels.iter().map(|it| it.anomalies.is_empty()).collect()
}

fn has_note(judgement: &Judgement, words: &str) -> bool {
    judgement.notes.iter().any(|note| note.text.contains(words))
}

fn without_calls(edn: &str) -> String {
    edn.split_inclusive('\n').filter(|line| !line.contains(":invoke")).collect()
}

#[test]
fn without_calls_or_processes_a_level_demands_no_such_order() {
    for seed in 0..sample(400, 20_000) {
        let history = History::random(seed, 6);
        let (whole, ends) = (judge(&history.edn(), STRICT), without_calls(&history.edn()));
        let unnamed =
            (0..4).fold(ends.clone(), |edn, it| edn.replace(&format!(":process {it},"), ""));
        for (edn, order) in [(ends, Some(Dependency::Process)), (unnamed, None)] {
            let found = judge(&edn, STRICT);
            for it in &found.levels {
                let known = (it.plain, it.order.and(order));
                let same = whole.levels.iter().find(|other| (other.plain, other.order) == known);
                let same = same.expect("a level");
                let is_clean = it.anomalies.is_empty();
                assert_eq!(is_clean, same.anomalies.is_empty(), "{}\n{edn}", it.level);
                assert!(is_clean || !is_valid(&history, same.level.name()), "{}\n{edn}", it.level);
                assert!(!it.holds || it.level == same.level, "{}\n{edn}", it.level);
            }
            assert_excerpts(&edn, &found, STRICT);
        }
    }
}

#[test]
fn a_level_that_needs_calls_is_undecided_without_them() {
    let ends = without_calls(&history("x?[1]; x+1"));
    let judged = judgement(&ends, Level::StrictSerializable.into());
    assert!(judged.verdict == Answer::Unknown && has_note(&judged, "`--consistency serializable`"));
    assert_eq!(judgement(&ends, Level::StrongSessionSerializable.into()).verdict, Answer::Yes);
}

/// Lets two processes run the transactions of both histories. Returns them as one history with independent keys.
fn interleave(parts: &mut [History; 2], random: &mut Rng) -> String {
    let mut free_from = [0; 2];
    let mut events = Vec::new();
    let mut all: Vec<(usize, &mut Transaction)> =
        parts.iter_mut().flat_map(|part| part.all.iter_mut().enumerate()).collect();
    all.sort_by_key(|(place, _)| *place);
    for (number, (_, it)) in all.into_iter().enumerate() {
        it.process = random.usize(..2);
        let call = free_from[it.process] + random.usize(..3);
        free_from[it.process] = call + random.usize(2..5);
        [it.call, it.end] = [call, free_from[it.process] - 1].map(|time| 100 * time + number);
    }
    for (key, part) in parts.iter().enumerate() {
        let mut times = Vec::from_iter(part.all.iter().flat_map(|it| [it.call, it.end]));
        times.sort_unstable();
        let keyed = part.edn().replace(":value ", &format!(":value [{key} ")).replace('}', "]}");
        events.extend(times.into_iter().zip(keyed.split_inclusive('\n').map(str::to_owned)));
    }
    events.sort();
    events.into_iter().map(|(_, line)| line).collect()
}

#[test]
fn each_independent_key_is_a_history_of_its_own() {
    for seed in 0..sample(1500, 40_000) {
        let mut parts = [2 * seed, 2 * seed + 1].map(|seed| History::random(seed, 4));
        if parts[0].has_lists != parts[1].has_lists {
            continue;
        }
        let edn = interleave(&mut parts, &mut Rng::with_seed(seed as u64));
        let found = judge(&edn, STRICT);
        let alone = parts.each_ref().map(|part| holding(&judge(&part.edn(), STRICT)));
        for (rank, it) in found.levels.iter().enumerate() {
            assert_eq!(
                it.anomalies.is_empty(),
                alone[0][rank] && alone[1][rank],
                "{}\n{edn}",
                it.level
            );
            let is_valid = || parts.iter().all(|part| is_valid(part, it.level.name()));
            assert!(it.anomalies.is_empty() || !is_valid(), "{}\n{edn}", it.level);
        }
        assert_excerpts(&edn, &found, STRICT);
    }
}

fn judge_from(edn: &str, initial: u32) -> Judgement {
    let options = CheckOptions { initial: &json!(initial), ..CheckOptions::default() };
    judge_file(edn.as_bytes(), &options).expect(edn)
}

#[test]
fn an_initial_value_takes_the_place_of_nil() {
    let all = (0..sample(400, 20_000)).map(|seed| History::random(seed, 6));
    for edn in all.filter(|it| !it.has_lists).map(|it| it.edn()).filter(|it| it.contains(":w")) {
        let expected = judge(&edn, STRICT);
        let found = judge_from(&edn.replace("nil", "77"), 77).transactions.expect(&edn);
        assert_eq!(found.lines().join("\n"), expected.lines().join("\n").replace("nil", "77"));
        for anomaly in found.anomalies.iter().filter(|it| it.forbidden) {
            let excerpt = anomaly.example.history.as_deref().expect("an excerpt");
            assert_eq!(judge_from(excerpt, 77).verdict, Answer::No, "{excerpt}");
        }
    }
    let missing = judge_from(&history("x?nil"), 0).transactions.expect("transactions");
    assert_eq!(forbidden(&missing), ["garbage-read"]);
}

#[test]
fn a_read_of_an_unwritten_zero_gets_a_hint() {
    for (short, has_hint) in [("x=1; y?0", true), ("x=1; y?5", false), ("x=0; x?0", false)] {
        let judged = judgement(&history(short), Level::ReadUncommitted.into());
        assert_eq!(has_note(&judged, "must return null, not 0"), has_hint, "{short}");
    }
}

#[test]
fn a_failure_with_a_timeout_has_a_verdict_only_if_both_readings_agree() {
    let mut undecided = 0;
    for seed in 0..sample(2000, 50_000) {
        let mut history = History::random(seed, 6);
        let level = Level::ALL[seed % Level::ALL.len()];
        let edn = history.edn();
        let verdict = |edn: &str| judgement(edn, level.into()).verdict;
        if !edn.contains(":fail") {
            continue;
        }
        history.all.iter_mut().filter(|it| it.ending == "fail").for_each(|it| it.ending = "info");
        let expected = match (verdict(&edn), verdict(&history.edn())) {
            (_, Answer::No) => Answer::No,
            (Answer::Yes, Answer::Yes) => Answer::Yes,
            _ => Answer::Unknown,
        };
        let found = verdict(&edn.replace(":fail", ":fail, :error :lock-wait-timeout"));
        assert_eq!(found, expected, "{level}\n{edn}");
        assert!(found != Answer::No || !is_valid(&history, level.name()), "{level}\n{edn}");
        undecided += usize::from(found == Answer::Unknown && edn.contains(":ok"));
    }
    assert!(undecided > 5, "only {undecided} histories rest on the doubt");
}
