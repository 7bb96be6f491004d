//! Moved passages: their authors, their comments' places, and their conflicts.

use super::writer::{Writer, sync, writers};
use synod::text::Bias;
use synod::text::merge::ConflictKind;

const PLAN: &str = "Book the hall.\nSend cards.\nPay the band 400 euros.\nOrder food.\nClean up.\n";
const PAY: &str = "Pay the band 400 euros.\n";

/// The plan with the line about the band replaced, and at the end.
fn ending_with(line: &str) -> String {
    PLAN.replace(PAY, "") + line
}

fn authors(writer: &Writer) -> Vec<(u64, usize)> {
    let snapshot = writer.journal.at(&writer.replica, None);
    snapshot.authors.iter().map(|each| (each.replica.0, each.len.chars)).collect()
}

/// Checks that any two concurrent choices leave one of `texts`, and no conflict.
fn assert_settles(all: &[Writer], texts: [&str; 2]) {
    assert_eq!(all[0].conflicts().len(), 1, "{:?} {:?}", all[0].text(), all[0].wordings());
    for choices in [[1, 1], [2, 2], [1, 2], [2, 1]] {
        let mut all = all.to_vec();
        for (writer, name) in all.iter_mut().zip(choices) {
            writer.choose(Some(name));
            assert_eq!(
                (writer.text().as_str(), writer.wordings()),
                (texts[name as usize - 1], vec![])
            );
        }
        sync(&mut all);
        assert!(
            choices.iter().any(|&name| texts[name as usize - 1] == all[0].text()),
            "{:?}",
            all[0].text()
        );
        assert!(all.iter().all(|each| each.text() == all[0].text() && each.conflicts().is_empty()));
    }
}

#[test]
fn a_moved_passage_keeps_its_authors_but_a_second_paste_does_not() {
    let [mut ann] = writers("one two three");
    ann.edit("[two|2]");
    ann.shift("one 2", None);
    ann.shift("one 2", Some(" three"));
    assert_eq!(authors(&ann), [(9, 4), (1, 1), (9, 6)]);
    ann.paste(11, "one 2");
    assert_eq!(authors(&ann), [(9, 4), (1, 1), (9, 6), (1, 5)]);
    assert_eq!(ann.wordings(), [""; 0]);
}

#[test]
fn a_paste_after_undoing_the_cut_is_a_copy() {
    let [mut ann] = writers("one two");
    ann.cut(0, 3);
    ann.undo(1);
    ann.paste(7, "one");
    assert_eq!((authors(&ann), ann.wordings()), (vec![(9, 7), (1, 3)], vec![]));
}

#[test]
fn a_comment_follows_its_letters_through_moves_and_their_undo() {
    let [mut ann, mut bob] = writers(PLAN);
    let at = bob.find("band 400");
    let passage = [(at, Bias::After), (at + 8, Bias::Before)]
        .map(|(at, bias)| bob.replica.anchor(at, bias).unwrap());
    let marked = |writer: &Writer| {
        let ranges = writer.journal.follow(&writer.replica, &[passage]).remove(0);
        Vec::from_iter(
            ranges
                .iter()
                .map(|it| (it.start.chars, writer.text()[it.start.chars..it.end.chars].to_owned())),
        )
    };
    ann.shift(PAY, None);
    ann.edit("band [|its ]");
    ann.shift("Pay the band its 400 euros.\n", Some("Book"));
    assert_eq!(marked(&ann), [(8, "band its 400".into())]);
    ann.undo(5);
    assert_eq!(marked(&ann), [(at, "band 400".into())]);
    ann.shift("400 euros", Some("Book"));
    assert_eq!(marked(&ann), [(0, "400".into()), (at + 9, "band ".into())]);
}

#[test]
fn an_edit_of_a_moved_passage_is_offered_at_its_new_place() {
    for (edits, line) in [
        (&["[400|650]"][..], "Pay the band 650 euros.\n"),
        (&["4[00|50]"], "Pay the band 450 euros.\n"),
        (&["[Pay|Give]"], "Give the band 400 euros.\n"),
        (&["[|Then ]Pay"], "Then Pay the band 400 euros.\n"),
        (&["euros.[| In cash.]"], "Pay the band 400 euros. In cash.\n"),
        (&["[the |]band"], "Pay band 400 euros.\n"),
        (&["the [|new ]band", "[euros|dollars]"], "Pay the new band 400 dollars.\n"),
        (&["[Pay the band 400 euros.|Hire a DJ]"], "Hire a DJ\n"),
        (&["[Pay the band 400 euros.\n|]"], ""),
    ] {
        let mut pair: [Writer; 2] = writers(PLAN);
        pair[0].shift(PAY, None);
        edits.iter().for_each(|edit| pair[1].edit(edit));
        sync(&mut pair);
        assert_settles(&pair, [&ending_with(PAY), &ending_with(line)]);
        for name in [1, 2] {
            let mut chooser = pair[0].clone();
            chooser.choose(Some(name));
            chooser.undo(1);
            assert_eq!((chooser.text(), chooser.wordings()), (pair[0].text(), pair[0].wordings()));
        }
    }
}

#[test]
fn a_carried_edit_keeps_its_author_and_the_movers_other_edits() {
    for (own, theirs) in
        [("[the band|us]", "Pay us 650 euros.\n"), ("[400|500]", "Pay the band 650 euros.\n")]
    {
        let mut pair: [Writer; 2] = writers(PLAN);
        pair[0].shift(PAY, Some("Book"));
        pair[0].shift(PAY, None);
        pair[0].edit(own);
        pair[1].edit("[400|650]");
        let meant = pair[0].text();
        sync(&mut pair);
        assert_settles(&pair, [&meant, &ending_with(theirs)]);
        pair[0].choose(Some(2));
        assert!(authors(&pair[0]).contains(&(2, 3)));
    }
}

#[test]
fn a_reload_between_cut_and_paste_still_moves() {
    let [mut ann, mut bob] = writers(PLAN);
    ann.cut(ann.find(PAY), PAY.len());
    let mut ann = ann.reload(7);
    bob.edit("[400|650]");
    ann.receive(&bob);
    ann.paste(ann.replica.len(), PAY);
    ann.choose(Some(2));
    assert_eq!((ann.text(), ann.wordings()), (ending_with("Pay the band 650 euros.\n"), vec![]));
}

#[test]
fn edits_beside_a_moved_passage_are_no_conflict() {
    for edit in
        ["cards.[| Soon.]", "[Order|Buy]", "cards.\n[|Rest.\n]", "[Send cards.\n|]", "[Clean|Tidy]"]
    {
        let mut pair: [Writer; 2] = writers(PLAN);
        pair[0].shift(PAY, None);
        pair[1].edit(edit);
        sync(&mut pair);
        assert_eq!(pair[0].wordings(), [""; 0], "{edit}");
    }
}

#[test]
fn typing_at_the_old_place_after_seeing_the_move_is_no_conflict() {
    let [mut ann] = writers("Book the hall.\nPay the band.\nOrder food.\n");
    ann.shift("Pay the band.\nOrder food.\n", Some("Book"));
    for at in 0..=ann.replica.len() {
        for keys in ["\n", "Rest.", "Rest.\n", "\nRest."] {
            let mut reloaded = ann.reload(7);
            reloaded.splice(at, 0, keys);
            assert_eq!(reloaded.wordings(), [""; 0], "{:?}", reloaded.text());
        }
    }
}

#[test]
fn words_that_were_typed_at_the_old_place_have_ordinary_conflicts() {
    let [mut ann] = writers("Book the hall.\nPay the band.\nOrder food.\n");
    ann.shift("Pay the band.\nOrder food.\n", Some("Book"));
    let mut bob = ann.reload(2);
    bob.splice(bob.replica.len(), 0, "\nRest 3 days.");
    let mut pair = [bob.reload(3), bob.reload(4)];
    pair[0].edit("[3|5]");
    pair[1].edit("[3|8]");
    sync(&mut pair);
    assert_eq!(pair[0].wordings(), ["5|8"]);
}

#[test]
fn two_moves_of_one_passage_leave_one_copy() {
    for (passage, next) in [
        (PAY, None),
        (PAY, Some("Book")),
        (PAY, Some("Send")),
        ("Pay the band 400 euros.", Some("Clean")),
    ] {
        let mut pair: [Writer; 2] = writers(PLAN);
        pair[0].shift(PAY, Some("Book"));
        pair[1].shift(passage, next);
        let meant = [pair[0].text(), pair[1].text().replace("\n\n", "\n")];
        sync(&mut pair);
        assert_settles(&pair, [&meant[0], &meant[1]]);
    }
}

/// Two writers who have moved the line about the band to the start and to the end. The first edits it before or after that.
fn both_moved(edits: [&[&str]; 2], edits_first: bool) -> [Writer; 2] {
    let mut pair: [Writer; 2] = writers(PLAN);
    if !edits_first {
        pair[0].shift(PAY, Some("Book"));
    }
    edits[0].iter().for_each(|edit| pair[0].edit(edit));
    if edits_first {
        let line = pair[0].text().split_inclusive('\n').nth(2).unwrap().to_owned();
        pair[0].shift(&line, Some("Book"));
    }
    pair[1].shift(PAY, None);
    edits[1].iter().for_each(|edit| pair[1].edit(edit));
    sync(&mut pair);
    pair
}

#[test]
fn the_edits_of_a_dropped_copy_arrive_in_the_kept_one() {
    for (edit, line) in [
        ("[400|650]", "Pay the choir 650 euros.\n"),
        ("4[0|5]0", "Pay the choir 450 euros.\n"),
        ("[Pay|Give]", "Give the choir 400 euros.\n"),
        ("euros.[| In cash.]", "Pay the choir 400 euros. In cash.\n"),
        ("[band|choir]", "Pay the choir 400 euros.\n"),
    ] {
        let pair = both_moved([&[edit], &["[band|choir]"]], false);
        assert_settles(&pair, [&(line.to_owned() + &ending_with("")), &ending_with(line)]);
        let mut ann = pair[0].clone();
        ann.choose(Some(2));
        ann.undo(1);
        assert_eq!((ann.text(), ann.wordings()), (pair[0].text(), pair[0].wordings()));
    }
}

#[test]
fn other_edits_of_a_dropped_copy_are_offered_in_the_kept_one() {
    for (edits, edits_first, line) in [
        ([&["[400|650]"][..], &["[400|500]"]], false, "Pay the band 650 euros.\n"),
        ([&["[the |]band"], &[]], false, "Pay band 400 euros.\n"),
        ([&["[400|650]"], &["[band|choir]"]], true, "Pay the choir 650 euros.\n"),
    ] {
        for chooser in 0..2 {
            let writer = &mut both_moved(edits, edits_first)[chooser];
            writer.choose(Some(2));
            let offer = writer.conflicts().remove(0);
            writer.settle(&offer, Some(1));
            assert_eq!((writer.text(), writer.wordings()), (ending_with(line), vec![]));
        }
    }
    let [mut ann, _] = both_moved([&["[400|650]"], &[]], true);
    ann.choose(Some(1));
    assert_eq!(
        (ann.text(), ann.wordings()),
        (PAY.replace("400", "650") + &ending_with(""), vec![])
    );
}

#[test]
fn deleting_different_copies_by_hand_leaves_one() {
    type Act = fn(&mut Writer);
    let keep_first: [Act; 3] = [
        |it| it.choose(Some(1)),
        |it| it.edit("up.[\nPay the band 400 euros.|]"),
        |it| {
            ["up.\n[Pay the band 400 euros.|]", "up.[\n|]"]
                .into_iter()
                .for_each(|edit| it.edit(edit))
        },
    ];
    let keep_last: [Act; 3] =
        [|it| it.choose(Some(2)), |it| it.edit(&format!("[{PAY}|]")), |it| it.backspace(PAY)];
    for (first, last) in keep_first.into_iter().flat_map(|a| keep_last.map(|b| (a, b))) {
        for k in 0..2 {
            let mut pair = both_moved([&[], &[]], false);
            first(&mut pair[k]);
            last(&mut pair[1 - k]);
            let meant = pair.each_ref().map(Writer::text);
            sync(&mut pair);
            assert!(meant.contains(&pair[0].text()), "{:?}", pair[0].text());
            assert_eq!(pair[0].wordings(), [""; 0]);
        }
    }
}

#[test]
fn a_cursor_follows_its_letter_only_when_that_has_moved() {
    let [mut ann] = writers(PLAN);
    let cursor = ann.replica.anchor(ann.find(" euros"), Bias::Before).unwrap();
    let follow =
        |it: &mut Writer| it.journal.follow_cursor(&mut it.replica, &cursor).map(|at| at.chars);
    ann.shift("Clean up.\n", Some("Book"));
    assert_eq!(follow(&mut ann), None);
    ann.cut(ann.find(PAY), PAY.len());
    assert_eq!(follow(&mut ann), None);
    ann.paste(0, PAY);
    assert_eq!(follow(&mut ann), Some("Pay the band 400".len()));
}

#[test]
fn moves_of_overlapping_passages_leave_each_line_once() {
    for (second, texts) in [
        ("c\nd\n", ["b\nc\na\ne\nd\n", "b\na\ne\nc\nd\n"]),
        ("c\n", ["b\nc\na\nd\ne\n", "b\na\nd\ne\nc\n"]),
    ] {
        let mut pair: [Writer; 2] = writers("a\nb\nc\nd\ne\n");
        pair[0].shift("b\nc\n", Some("a"));
        pair[1].shift(second, None);
        sync(&mut pair);
        assert_settles(&pair, texts);
    }
}

#[test]
fn an_undone_move_is_no_move_and_brings_edits_back() {
    let mut pair: [Writer; 2] = writers(PLAN);
    pair[0].shift(PAY, None);
    pair[0].undo(2);
    pair[1].edit("[400|650]");
    sync(&mut pair);
    assert_eq!((pair[0].text(), pair[0].wordings()), (PLAN.replace("400", "650"), vec![]));

    for has_seen_edit in [false, true] {
        let mut pair: [Writer; 2] = writers(PLAN);
        pair[0].shift(PAY, None);
        sync(&mut pair);
        pair[1].edit("[400|650]");
        if has_seen_edit {
            sync(&mut pair);
        }
        pair[0].undo(2);
        sync(&mut pair);
        if has_seen_edit {
            // The undo skips the move.
            let moved = ending_with(&PAY.replace("400", "650"));
            assert_eq!((pair[0].text(), pair[0].wordings()), (moved, vec![]));
        } else {
            assert_settles(&pair, [PLAN, &PLAN.replace("400", "650")]);
        }
    }
}

#[test]
fn restoring_the_version_before_a_move_is_no_conflict() {
    let mut pair: [Writer; 2] = writers(PLAN);
    let version = pair[0].replica.version();
    pair[0].shift(PAY, None);
    pair[0].edit("[400|650]");
    sync(&mut pair);
    for writer in &mut pair {
        writer.replica.revert(&version, &writer.replica.version());
        writer.record();
    }
    sync(&mut pair);
    assert_eq!((pair[0].text().as_str(), pair[0].wordings()), (PLAN, vec![]));
}

#[test]
fn two_editors_of_a_moved_word_each_have_a_wording() {
    let mut all: [Writer; 3] = writers(PLAN);
    all[0].shift(PAY, None);
    all[1].edit("[400|650]");
    all[2].edit("[400|500]");
    sync(&mut all);
    assert_eq!(all[0].wordings(), ["400|500|650"]);
    all[0].choose(Some(3));
    assert_eq!(
        (all[0].text(), all[0].wordings()),
        (ending_with("Pay the band 500 euros.\n"), vec![])
    );
}

#[test]
fn an_edit_survives_two_moves_whichever_copy_stays() {
    for kept in [1, 2] {
        let mut all: [Writer; 3] = writers(PLAN);
        all[0].shift(PAY, Some("Book"));
        all[1].shift(PAY, None);
        all[2].edit("[400|650]");
        let meant = all[kept - 1].text().replace("400", "650");
        sync(&mut all);
        let ann = &mut all[0];
        let copies = ann.conflicts().into_iter().find(|it| it.kind == ConflictKind::Moves).unwrap();
        ann.settle(&copies, Some(kept - 1));
        ann.choose(Some(3));
        assert_eq!((ann.text(), ann.wordings()), (meant, vec![]));
    }
}

#[test]
fn edits_are_carried_through_partial_moves_and_redo_also_from_a_writer_without_a_journal() {
    type Act = fn(&mut Writer);
    let at_end: Act = |it| it.shift(PAY, None);
    let cases: [(Act, Act, &str); 6] = [
        // A part of the passage moves on.
        (
            |it| {
                [(PAY, None), ("400 euros", Some("Book"))]
                    .into_iter()
                    .for_each(|(a, b)| it.shift(a, b))
            },
            |it| it.edit("[400|650]"),
            "650 eurosBook the hall.\nSend cards.\nOrder food.\nClean up.\nPay the band .\n",
        ),
        // The deletion is larger than the passage.
        (
            at_end,
            |it| it.edit("[Send cards.\nPay the band 400 euros.\nOrder food.\n|]"),
            "Book the hall.\nClean up.\n",
        ),
        // A line of the passage is deleted, or added.
        (
            |it| it.shift("Send cards.\nPay the band 400 euros.\n", None),
            |it| it.edit("[Pay the band 400 euros.\n|]"),
            "Book the hall.\nOrder food.\nClean up.\nSend cards.\n",
        ),
        (
            |it| it.shift("Book the hall.\nSend cards.\n", None),
            |it| it.edit("hall.[|\nRest 😀.]"),
            "Pay the band 400 euros.\nOrder food.\nClean up.\nBook the hall.\nRest 😀.\nSend cards.\n",
        ),
        // The other writer moves something into the passage.
        (
            at_end,
            |it| it.shift("Order ", Some("400")),
            "Book the hall.\nSend cards.\nfood.\nClean up.\nPay the band Order 400 euros.\n",
        ),
        // The move is undone and redone.
        (
            |it| {
                it.shift(PAY, None);
                it.undo(2);
                (0..2).for_each(|_| drop(it.replica.redo()));
                it.record();
            },
            |it| it.edit("[400|650]"),
            "Book the hall.\nSend cards.\nOrder food.\nClean up.\nPay the band 650 euros.\n",
        ),
    ];
    for ((shift, edit, expected), has_journal) in
        cases.into_iter().flat_map(|it| [(it, true), (it, false)])
    {
        let mut pair: [Writer; 2] = writers(PLAN);
        pair[1].keeps_journal = has_journal;
        shift(&mut pair[0]);
        edit(&mut pair[1]);
        sync(&mut pair);
        pair[0].choose(Some(2));
        assert_eq!(
            (pair[0].text().as_str(), pair[0].wordings()),
            (expected, vec![]),
            "{has_journal}"
        );
    }
}

#[test]
fn an_open_conflict_moves_with_its_passage() {
    let mut pair: [Writer; 2] = writers(PLAN);
    pair[0].edit("[400|650]");
    pair[1].edit("[400|500]");
    sync(&mut pair);
    for next in [Some("Book"), None] {
        pair[0].shift("Pay the band 650500 euros.\n", next);
    }
    sync(&mut pair);
    let texts = ["650", "500"].map(|sum| ending_with(&PAY.replace("400", sum)));
    assert_settles(&pair, [&texts[0], &texts[1]]);
    pair[0].choose(None);
    pair[0].shift("Pay the band 650500 euros.\n", Some("Book"));
    assert_eq!(pair[0].wordings(), [""; 0]);
}

#[test]
fn a_dropped_copy_takes_the_blank_before_it_along() {
    let mut all: [Writer; 2] = writers("Buy fresh apples and pears, then plums.");
    all[0].shift(" fresh apples", Some(","));
    all[1].shift(" fresh apples", Some("."));
    sync(&mut all);
    let texts =
        ["Buy and pears fresh apples, then plums.", "Buy and pears, then plums fresh apples."];
    assert_settles(&all, texts);
}
