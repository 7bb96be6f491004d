//! Public recordings of people who edit texts. docs/internals/testing.md says how to get them.

#[path = "../common/public_path.rs"]
mod public_path;

use crate::merge::writer::{Pages, Writer, sync};
use crate::pair::Rng;
use std::io::Read;
use std::process::Command;
use synod::text::{Replica, ReplicaId};

fn trace(name: &str) -> serde_json::Value {
    let path = public_path::public_path(&format!("traces/{name}.json.gz"));
    assert!(path.exists(), "{} is missing: see docs/internals/testing.md", path.display());
    let unzip = Command::new("gzip").arg("-dc").arg(&path).output();
    let output = unzip.expect("gzip runs");
    let mut text = String::new();
    output.stdout.as_slice().read_to_string(&mut text).expect("UTF-8");
    serde_json::from_str(&text).expect("the recording is JSON")
}

fn number(value: &serde_json::Value) -> usize {
    value.as_u64().expect("a number") as usize
}

fn patches(txn: &serde_json::Value) -> impl Iterator<Item = (usize, usize, &str)> {
    let patches = txn["patches"].as_array().expect("patches");
    patches.iter().map(|p| {
        let text = p[2].as_str().expect("text");
        (number(&p[0]), number(&p[1]), text)
    })
}

/// Plays a recording by one person; each transaction is sent to a second replica.
fn play_alone(name: &str) {
    let trace = trace(name);
    let mut author = Replica::new(ReplicaId(7));
    let mut reader = Replica::new(ReplicaId(8));
    for txn in trace["txns"].as_array().expect("txns") {
        for (at, deleted, text) in patches(txn) {
            author.replace(at, deleted, text).expect("inside the text");
        }
        reader.apply(&author.take_changes()).expect("sound bytes");
    }
    let expected = trace["endContent"].as_str().expect("a text");
    assert!(author.text() == expected && reader.text() == expected);
    let opened = Replica::decode(&author.encode(), ReplicaId(9)).expect("sound bytes");
    assert!(opened.text() == expected);
    assert_eq!(opened.version(), author.version());
    let half = author.version_after(author.history_len() / 2);
    assert_eq!(opened.at(&half), reader.at(&half));
}

#[test]
#[ignore = "needs the public editing traces: see docs/internals/testing.md"]
fn automerge_paper() {
    play_alone("automerge-paper");
}

#[test]
#[ignore = "needs the public editing traces: see docs/internals/testing.md"]
fn rustcode() {
    play_alone("rustcode");
}

#[test]
#[ignore = "needs the public editing traces: see docs/internals/testing.md"]
fn sveltecomponent() {
    play_alone("sveltecomponent");
}

/// Plays a recording by several people, each of whom receives what the recording says they saw,
/// one transaction at a time. `watch` gets the writer after each.
fn play_together(trace: &serde_json::Value, mut watch: impl FnMut(usize, &Writer)) -> Vec<Writer> {
    let agents = number(&trace["numAgents"]);
    let mut people: Vec<Writer> = (0..agents as u64).map(Writer::new).collect();
    let txns = trace["txns"].as_array().expect("txns");
    let mut sent: Vec<(Vec<u8>, Pages)> = Vec::with_capacity(txns.len());
    let mut seen = vec![vec![false; txns.len()]; agents];
    for (index, txn) in txns.iter().enumerate() {
        let who = number(&txn["agent"]);
        let mut missing = Vec::new();
        let mut ancestors = vec![index];
        while let Some(descendant) = ancestors.pop() {
            for parent in txns[descendant]["parents"].as_array().expect("parents") {
                let parent = number(parent);
                if !std::mem::replace(&mut seen[who][parent], true) {
                    missing.push(parent);
                    ancestors.push(parent);
                }
            }
        }
        missing.sort_unstable();
        for ancestor in missing {
            let (changes, pages) = &sent[ancestor];
            people[who].take_pages(pages);
            people[who].replica.apply(changes).expect("sound bytes");
        }
        for (at, deleted, text) in patches(txn) {
            people[who].splice(at, deleted, text);
        }
        seen[who][index] = true;
        let writer = &mut people[who];
        let own = writer.pages.iter().filter(|(key, _)| key.0 == writer.replica.name());
        let newest = own.rev().take(2).map(|(key, page)| (*key, page.clone())).collect();
        sent.push((writer.replica.take_changes(), newest));
        watch(index, writer);
    }
    people
}

#[test]
#[ignore = "needs the public editing traces: see docs/internals/testing.md"]
fn friendsforever() {
    let trace = trace("friendsforever");
    let expected = trace["endContent"].as_str().expect("a text");
    let mut people =
        Vec::from_iter(play_together(&trace, |_, _| {}).into_iter().map(|it| it.replica));
    for i in 0..people.len() {
        let other = people[(i + 1) % people.len()].clone();
        people[i].merge(&other);
        assert!(people[i].text() == expected);
    }
    let bytes = people[0].encode();
    let mut opened = Replica::decode(&bytes, ReplicaId(9)).expect("sound bytes");
    assert!(opened.text() == expected);
    assert_eq!(opened.encode(), bytes, "what was opened is saved as it was");
    assert_eq!(opened.attribution(), people[1].attribution());
    let mut rng = Rng::new(5);
    for _ in 0..20 {
        let n = rng.below(people[0].history_len() as usize);
        let version = people[0].version_after(n as u64);
        assert_eq!(opened.at(&version), people[1].at(&version));
    }
    // Editing goes on in what was opened, and others take it in.
    opened.insert(100, "something new").expect("inside the text");
    people[0].merge(&opened);
    assert_eq!(people[0].text(), opened.text());
}

/// Prints each mark that a writer would have seen. `--nocapture` shows them.
#[test]
#[ignore = "needs the public editing traces: see docs/internals/testing.md"]
fn two_people_who_type_at_once_get_few_marks() {
    let mut seen = std::collections::BTreeSet::new();
    let mut watch = |index: usize, writer: &Writer| {
        for conflict in writer.conflicts().into_iter().filter(|each| seen.insert(each.id)) {
            assert_ne!(conflict.kind, synod::text::merge::ConflictKind::Lines);
            let place = &conflict.places[0];
            let start = place.start.chars.saturating_sub(30);
            let context =
                String::from_iter(writer.text().chars().take(place.end.chars + 30).skip(start));
            let wordings = Vec::from_iter(conflict.wordings.iter().map(|each| &each.text));
            println!("{index}: {:?} became {wordings:?} in {context:?}", conflict.before);
        }
    };
    let mut people = play_together(&trace("friendsforever"), |index, writer| {
        if crate::sample::is_whole() || index.is_multiple_of(20) {
            watch(index, writer);
        }
    });
    sync(&mut people);
    watch(usize::MAX, &people[0]);
    let (left, bytes) =
        (people[0].conflicts(), people[0].pages.values().map(Vec::len).sum::<usize>());
    println!(
        "{} marks appeared, {} are left; the journals have {bytes} bytes",
        seen.len(),
        left.len()
    );
    assert_eq!(left, people[1].conflicts());
    assert!(seen.len() <= 3 && bytes < 5_000);
}
