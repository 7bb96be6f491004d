//! Three writers edit, move, undo and settle at random, over a channel that loses, repeats and reorders messages.

use super::writer::{Pages, Writer, sync, writers};
use crate::pair::Rng;
use crate::sample;
use std::ops::Range;
use synod::text::{ReplicaId, Version};

const TEXT: &str = "Book the hall.\nPay the band 400 euros.\nOrder 😀 food.\nClean up.\n";
const WORDS: [&str; 8] = ["", "a", "650", "red ", " now", "\n", "New line.\n", "漢"];

/// Operations and pages travel apart, so either can be lost without the other.
#[derive(Clone)]
enum Message {
    Changes(Vec<u8>),
    Pages(Pages),
}

fn act(writer: &mut Writer, rng: &mut Rng) {
    let text: Vec<char> = writer.text().chars().collect();
    let at = rng.below(text.len() + 1);
    let mut len = |limit: usize| rng.below(limit.min(text.len() - at) + 1);
    let (short, long) = (len(4), len(25));
    match rng.below(10) {
        0..=3 => writer.overwrite(at, short, WORDS[rng.below(WORDS.len())]),
        4 | 5 => {
            writer.cut(at, long);
            writer
                .paste(rng.below(text.len() - long + 1), &String::from_iter(&text[at..at + long]));
        }
        6 => writer.undo(1 + rng.below(2)),
        _ if !writer.keeps_journal => {}
        _ => {
            let conflicts = writer.conflicts();
            if let Some(conflict) = conflicts.get(rng.below(conflicts.len().max(1))) {
                let choice = rng.below(conflict.wordings.len() + 1);
                let Range { start, end } = &conflict.places[0];
                match rng.below(3) {
                    0 => writer.overwrite(start.chars, rng.below(end.chars - start.chars + 1), ""),
                    _ => writer
                        .settle(conflict, (choice < conflict.wordings.len()).then_some(choice)),
                }
            }
        }
    }
}

fn play(seed: u64) -> [Writer; 3] {
    let mut rng = Rng::new(seed);
    let mut all: [Writer; 3] = writers(TEXT);
    all[2].keeps_journal = !seed.is_multiple_of(5);
    let mut channel: Vec<(usize, Message)> = Vec::new();
    for step in 0..40 {
        let k = rng.below(3);
        act(&mut all[k], &mut rng);
        if rng.below(25) == 0 {
            all[k] = all[k].reload(10 + step);
        }
        for to in (0..3).filter(|&to| to != k) {
            let known = if rng.below(3) == 0 { Version::new() } else { all[to].replica.version() };
            let messages = [
                Message::Changes(all[k].replica.changes_since(&known)),
                Message::Pages(all[k].pages.clone()),
            ];
            for message in messages {
                channel.extend(std::iter::repeat_n((to, message), rng.below(3)));
            }
        }
        for _ in 0..rng.below(8).min(channel.len()) {
            let (to, message) = channel.swap_remove(rng.below(channel.len()));
            match message {
                Message::Changes(bytes) => {
                    drop(all[to].replica.apply(&bytes).expect("sound bytes"))
                }
                Message::Pages(pages) => all[to].take_pages(&pages),
            }
            all[to].repair();
        }
    }
    sync(&mut all);
    all
}

#[test]
#[ignore = "slow"]
fn all_replicas_end_with_the_same_text_authors_and_marks() {
    let mut marks = 0;
    for seed in 0..sample::count(400) {
        let all = play(seed);
        let state = |it: &Writer| (it.journal.at(&it.replica, None), it.conflicts());
        let expected = state(&all[0].reload(99));
        assert!(all.iter().all(|each| state(each) == expected), "seed {seed}");
        marks += expected.1.len();
    }
    assert!(marks > 60, "only {marks} marks");
}

#[test]
#[ignore = "slow"]
fn choices_settle_all_conflicts() {
    for seed in 0..sample::count(160) {
        let (mut all, mut rng) = (play(seed), Rng::new(seed));
        let rounds = (0..60).take_while(|_| {
            let Some(conflict) = all[0].conflicts().into_iter().next() else {
                return false;
            };
            for writer in &mut all[..2] {
                writer.settle(&conflict, Some(rng.below(conflict.wordings.len())));
            }
            sync(&mut all);
            true
        });
        assert!(rounds.count() < 60, "seed {seed}");
    }
}

#[test]
#[ignore = "slow"]
fn a_conflict_survives_moves_and_any_ways_to_settle_it_at_once_leave_one_wording() {
    const EDITS: [[&str; 3]; 2] =
        [["[400|657]", "[400|512]", "[400|839]"], ["[400|657]", "4[0|2]0", "40[0|9]"]];
    let lines =
        |writer: &Writer| Vec::from_iter(writer.text().split_inclusive('\n').map(String::from));
    for seed in 0..sample::count(400) {
        let (mut all, mut rng) = (writers::<3>(TEXT), Rng::new(seed));
        let edits = &EDITS[rng.below(2)][..2 + rng.below(2)];
        all.iter_mut().zip(edits).for_each(|(writer, edit)| writer.edit(edit));
        sync(&mut all);
        let wordings = all[0].wordings();
        for _ in 0..rng.below(4) {
            let (mut lines, mover) = (lines(&all[0]), &mut all[rng.below(3)]);
            let line = lines.remove(rng.below(lines.len()));
            mover.shift(&line, lines.get(rng.below(lines.len() + 1)).map(String::as_str));
            sync(&mut all);
            assert_eq!(all[0].wordings(), wordings, "seed {seed}");
        }
        let conflict = all[0].conflicts().remove(0);
        let place = conflict.places[0].start.chars..conflict.places[0].end.chars;
        let merged = String::from_iter(all[0].text().chars().take(place.end).skip(place.start));
        for writer in &mut all {
            let choice = rng.below(conflict.wordings.len());
            let text = &conflict.wordings[choice].text;
            match (merged.strip_prefix(text).or(merged.strip_suffix(text)), rng.below(3)) {
                (Some(rest), 0) => writer.edit(&format!("[{rest}|]")),
                (Some(rest), 1) => writer.backspace(rest),
                _ => writer.settle(&conflict, Some(choice)),
            }
        }
        let meant = all.each_ref().map(Writer::text);
        let early = all[rng.below(3)].clone();
        all[rng.below(3)].receive(&early);
        sync(&mut all);
        assert!(meant.contains(&all[0].text()), "seed {seed}: {meant:?} {:?}", all[0].text());
        assert!(
            all.iter().all(|it| it.text() == all[0].text() && it.conflicts().is_empty()),
            "seed {seed}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn damaged_pages_cause_no_panic() {
    for seed in 0..sample::count(80) {
        let ([writer, ..], mut rng) = (play(seed), Rng::new(seed));
        for _ in 0..10 {
            let mut pages = writer.pages.clone();
            for bytes in pages.values_mut() {
                let at = rng.below(bytes.len());
                bytes[at] =
                    [rng.below(256) as u8, bytes[at].wrapping_add(1), bytes[at]][rng.below(3)];
            }
            pages.insert((ReplicaId(5), usize::MAX), vec![0xff; 300]);
            let mut reader = Writer::new(99);
            reader.take_pages(&pages);
            reader.replica.merge(&writer.replica);
            reader.repair();
            assert_eq!(reader.journal.at(&reader.replica, None).text, reader.text());
            if let Some(conflict) = reader.conflicts().pop() {
                reader.settle(&conflict, Some(1));
            }
        }
    }
}
