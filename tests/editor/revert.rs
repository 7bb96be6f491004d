//! A past version is brought back whole, once however many do it, and takes nothing that was not seen.

use super::undo::{meet, two};
use crate::pair::{Rng, carry_out};
use std::collections::BTreeSet;
use synod::text::merge::Journal;
use synod::text::{Replica, ReplicaId};

#[test]
fn two_restores_of_one_version_do_not_double_the_text() {
    let (mut ann, mut bob) = two("The first draft.");
    let first = ann.version();
    bob.replace(0, 16, "nonsense").unwrap();
    meet(&mut ann, &mut bob);
    ann.replace(3, 5, "e").unwrap();
    meet(&mut ann, &mut bob);
    for replica in [&mut ann, &mut bob] {
        let seen = replica.version();
        replica.revert(&first, &seen);
        assert_eq!(replica.text(), "The first draft.");
    }
    meet(&mut ann, &mut bob);
    assert_eq!(ann.text(), "The first draft.");
    for both_at_once in [false, true] {
        let (mut ann, mut bob) = (ann.clone(), bob.clone());
        ann.undo();
        assert_eq!(ann.text(), "none");
        if !both_at_once {
            meet(&mut ann, &mut bob);
        }
        bob.undo();
        meet(&mut ann, &mut bob);
        assert_eq!(bob.text(), "none");
        bob.redo();
        meet(&mut ann, &mut bob);
        assert_eq!(bob.text(), "The first draft.");
    }
}

#[test]
fn the_undo_of_a_partly_reverted_deletion_keeps_what_another_has_deleted() {
    let (mut bob, mut ann) = two("abcd");
    ann.delete(0, 1).unwrap();
    let between = ann.version();
    ann.join_step();
    ann.delete(0, 1).unwrap();
    bob.delete(0, 1).unwrap();
    meet(&mut ann, &mut bob);
    bob.revert(&between, &bob.version());
    meet(&mut ann, &mut bob);
    assert_eq!(ann.text(), "bcd");
    ann.undo();
    assert_eq!(ann.text(), "bcd", "bob has deleted a too");
}

#[test]
fn undo_and_redo_pass_through_reverts() {
    for seed in 0..300 {
        let mut rng = Rng::new(seed);
        let mut ann = Replica::new(ReplicaId(1));
        let mut past = vec![(ann.version(), String::new())];
        for _ in 0..12 {
            let seen = ann.version();
            ann.seal_step();
            if rng.below(3) == 0 {
                ann.revert(&past[rng.below(past.len())].0, &seen);
            } else {
                let at = rng.below(ann.len() + 1);
                ann.replace(at, rng.below(ann.len() - at + 1), &rng.scalars()).unwrap();
            }
            if ann.version() != seen {
                past.push((ann.version(), ann.text()));
            }
        }
        for _ in 0..2 {
            for (_, text) in past.iter().rev().skip(1) {
                ann.undo();
                assert_eq!(&ann.text(), text, "undo, seed {seed}");
            }
            for (_, text) in &past[1..] {
                ann.redo();
                assert_eq!(&ann.text(), text, "redo, seed {seed}");
            }
        }
    }
}

#[test]
fn a_restore_keeps_unseen_edits() {
    let (mut ann, mut bob) = two("Minutes.");
    let first = ann.version();
    ann.insert(8, " Nonsense.").unwrap();
    meet(&mut ann, &mut bob);
    let seen = ann.version();
    bob.insert(18, " A whole paragraph.").unwrap();
    meet(&mut ann, &mut bob);
    ann.revert(&first, &seen);
    assert_eq!(ann.text(), "Minutes. A whole paragraph.");
    meet(&mut ann, &mut bob);
    ann.undo();
    assert_eq!(ann.text(), "Minutes. Nonsense. A whole paragraph.");
}

/// Makes an edit such as `on [Monday|Friday]`. The text before the bracket finds the place.
fn edit(replica: &mut Replica, edit: &str) {
    let [before, old, new, _] = Vec::from_iter(edit.split(['[', '|', ']']))[..] else {
        panic!("{edit}")
    };
    let text = replica.text();
    let at = text.find(&format!("{before}{old}")).expect(edit) + before.len();
    replica.replace(text[..at].chars().count(), old.chars().count(), new).unwrap();
}

/// Ann edits the first text, Bob edits too, and she restores the first text without having seen his edits.
fn restored(first: &str, own: &str, theirs: &[&str], is_concurrent: bool) -> String {
    let (mut ann, mut bob) = two(first);
    let version = ann.version();
    edit(&mut ann, own);
    let seen = ann.version();
    if !is_concurrent {
        meet(&mut ann, &mut bob);
    }
    theirs.iter().for_each(|it| edit(&mut bob, it));
    meet(&mut ann, &mut bob);
    let before = ann.text();
    ann.revert(&version, &seen);
    let text = ann.text();
    if text != before {
        ann.undo();
        assert_eq!(ann.text(), before);
    }
    text
}

#[test]
fn a_restore_keeps_whole_edits_and_whole_words() {
    let cases: [(&str, &[&str], &str); 14] = [
        ("[ten|nine]", &["[Monday|Friday]"], "Meet on Friday at ten."),
        ("[ten|nine]", &["[on Monday|tomorrow]"], "Meet tomorrow at ten."),
        ("[ten|nine]", &["[Mon|Fri]"], "Meet on Friday at ten."),
        ("[ten|nine]", &["Meet [|today ]", "[on Monday |]"], "Meet today at ten."),
        ("[ten|nine]", &["[on Monday|]", "[Meet|Eat]", "Eat [|now]"], "Eat now at ten."),
        ("[ten|nine]", &["[on Monday |]"], "Meet on Monday at ten."),
        ("[ten|nine]", &["[.|!]"], "Meet on Monday at nine!"),
        ("[ten|nine]", &["nine[| sharp]"], "Meet on Monday at nine sharp."),
        ("[on Monday|next week]", &["[next week|today]"], "Meet today at ten."),
        ("[ten|half past nine]", &["[nine|six]"], "Meet on Monday at half past six."),
        ("[Monday|]", &["on [|Friday]"], "Meet on Friday at ten."),
        ("Meet [|my old friend ]", &["friend[|s]"], "Meet friends on Monday at ten."),
        ("ten.[| Oops.\n]", &["\n[|Bye.]"], "Meet on Monday at ten.\nBye."),
        ("[ten|十時]", &["[Monday|月曜日]"], "Meet on 月曜日 at ten."),
    ];
    for (own, theirs, expected) in cases {
        assert_eq!(restored("Meet on Monday at ten.", own, theirs, false), expected);
    }
}

#[test]
fn a_restore_brings_back_the_passage_around_a_concurrent_edit() {
    for (own, theirs, expected) in [
        ("[Pay 100 euros.\n|]", "[100|250]", "Pay 250 euros.\nGo."),
        ("[Pay 100 euros.\n|]", "1[|5]", "Pay 1500 euros.\nGo."),
        ("[Pay 100 euros.\n|]", "euros[| now]", "Pay 100 euros now.\nGo."),
        ("[100|150]", "[100|120]", "Pay 120 euros.\nGo."),
    ] {
        assert_eq!(restored("Pay 100 euros.\nGo.", own, &[theirs], true), expected);
    }
}

#[test]
fn a_restore_makes_no_word_that_nobody_wrote() {
    let words = |replica: &Replica| {
        BTreeSet::from_iter(replica.text().split_whitespace().map(String::from))
    };
    for seed in 0..300 {
        let mut rng = Rng::new(seed);
        let mut pair = <[Replica; 2]>::from(two("one two three\nfour five"));
        let (mut past, mut written) = (vec![pair[0].version()], words(&pair[0]));
        for _ in 0..12 {
            let [ann, bob] = &mut pair;
            let writer = if rng.below(2) == 0 { &mut *ann } else { &mut *bob };
            if rng.below(4) == 0 {
                let version = rng.below(past.len());
                writer.revert(&past[version], &past[version + rng.below(past.len() - version)]);
                assert!(words(writer).is_subset(&written), "seed {seed}: {:?}", writer.text());
            } else {
                let at = rng.below(writer.len() + 1);
                let deleted = rng.below(2) * rng.below((writer.len() - at).min(8) + 1);
                writer.replace(at, deleted, ["", "x", " yy", "zz ", "u v"][rng.below(5)]).unwrap();
                written.extend(words(writer));
            }
            meet(ann, bob);
            past.push(ann.version());
        }
    }
}

#[test]
#[ignore = "slow"]
fn every_version_can_be_restored() {
    for seed in 0..300 {
        let mut rng = Rng::new(seed);
        let mut all: Vec<Replica> = (1..4).map(|i| Replica::new(ReplicaId(i))).collect();
        let mut past = vec![(all[0].version(), String::new())];
        for _ in 0..60 {
            let i = rng.below(3);
            let other = all[(i + 1) % 3].clone();
            let replica = &mut all[i];
            let mut shown = replica.text();
            match rng.below(8) {
                0 => drop(replica.undo()),
                1 => drop(replica.redo()),
                2 | 3 => drop(replica.merge(&other)),
                4 => {
                    let (version, text) = &past[rng.below(past.len())];
                    let seen = replica.version();
                    // Elements that were never here cannot come back.
                    if !seen.covers(version) {
                        continue;
                    }
                    let patches = replica.revert(version, &seen);
                    carry_out(&mut shown, &patches);
                    assert_eq!((&shown, &replica.text()), (text, text), "seed {seed}");
                }
                _ => {
                    let at = rng.below(replica.len() + 1);
                    let deleted = rng.below((replica.len() - at).min(5) + 1);
                    replica.replace(at, deleted, &rng.scalars()).unwrap();
                }
            }
            let replica = &all[i];
            past.push((replica.version(), replica.text()));
        }
        let last = all[0].clone();
        all[1].merge(&last);
        for (version, text) in past {
            if all[1].version().covers(&version) {
                assert_eq!(all[1].at(&version).text, text, "seed {seed}");
            }
        }
    }
}

#[test]
fn a_revert_spares_ranges_of_the_current_text() {
    let (mut ann, _) = two("old 😀 end");
    let first = ann.version();
    ann.insert(0, "a😀b c d ").unwrap();
    let (seen, journal) = (ann.version(), Journal::default());
    for wrong in [0..2, 3..99] {
        assert!(journal.revert(&mut ann, &first, &seen, &[wrong]).is_err());
    }
    assert_eq!(ann.version(), seen);
    journal.revert(&mut ann, &first, &seen, &[7..9, 0..5, 3..4]).unwrap();
    assert_eq!(ann.text(), "a😀b d old 😀 end");
    assert!(ann.has_reverted() && !ann.has_undone_revert());
    ann.undo();
    assert_eq!(ann.text(), "a😀b c d old 😀 end");
    assert!(!ann.has_reverted() && ann.has_undone_revert());
}

#[test]
fn removals_join_consecutive_deletions_of_any_writer() {
    let (mut ann, mut bob) = two("abcd");
    bob.insert(4, "efg").unwrap();
    for index in (2..7).rev() {
        bob.delete(index, 1).unwrap();
    }
    bob.insert(2, "x").unwrap();
    bob.undo();
    meet(&mut ann, &mut bob);
    let of = |needs: &synod::text::Version| [ann.name(), bob.name()].map(|name| needs.of(name));
    let found: Vec<_> =
        ann.removals().iter().map(|it| (it.replica, it.start..it.end, of(&it.needs))).collect();
    assert_eq!(found, [(bob.name(), 3..8, [4, 3]), (bob.name(), 9..10, [0, 9])]);
}
