//! Writers add, delete, move and change lines while apart, each with other keys. Each line has a label, so the test
//! knows the right result by itself.

use super::writer::{Writer, sync, writers};
use crate::pair::Rng;
use crate::sample;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use synod::text::merge::ConflictKind;

const STARTS: [&str; 5] = ["- ", "- [ ] ", "## ", "", "1. "];

fn label_of(line: &str) -> Option<&str> {
    line.split([' ', '.']).find(|word| word.starts_with('L'))
}

/// The lines that are not blank, without their line breaks. The texts here are ASCII.
fn lines_of(text: &str) -> Vec<(Range<usize>, &str)> {
    let mut start = 0;
    let all = text.split('\n').map(|line| {
        start += line.len() + 1;
        (start - line.len() - 1..start - 1, line)
    });
    all.filter(|(_, line)| !line.is_empty()).collect()
}

struct Typist {
    rng: Rng,
    words: usize,
    /// For each label, the writers who have touched its line.
    touched: BTreeMap<String, BTreeSet<usize>>,
    moved: BTreeSet<String>,
    log: Vec<String>,
}

impl Typist {
    fn word(&mut self) -> String {
        self.words += 1;
        format!("w{}x", self.words)
    }

    fn line(&mut self) -> String {
        let (start, first, last) = (STARTS[self.rng.below(STARTS.len())], self.word(), self.word());
        format!("{start}{first} L{} {last}", self.words)
    }

    fn text(&mut self) -> String {
        let lines = (0..4 + self.rng.below(4)).map(|_| match self.rng.below(4) {
            0 => self.line() + "\n",
            _ => self.line(),
        });
        Vec::from_iter(lines).join("\n") + ["", "\n"][self.rng.below(2)]
    }

    fn act(&mut self, k: usize, writer: &mut Writer, may_share: bool) {
        let text = writer.text();
        let lines = lines_of(&text);
        let (place, line) = lines[self.rng.below(lines.len())].clone();
        let label = label_of(line).expect("a label").to_owned();
        let is_free = self.touched.get(&label).is_none_or(|all| all.iter().all(|&it| it == k));
        let kind = if (is_free || may_share) && lines.len() > 2 { self.rng.below(6) } else { 0 };
        let label = match kind {
            0 | 1 => self.add(writer, place),
            _ => {
                match kind {
                    2 => self.delete(writer, place),
                    3 => self.shift(writer, place, &label),
                    _ => self.change(writer, place, line),
                }
                label
            }
        };
        self.touched.entry(label).or_default().insert(k);
        self.log.push(format!("{k} does {kind}: {:?}", writer.text()));
    }

    fn add(&mut self, writer: &mut Writer, Range { start, end }: Range<usize>) -> String {
        let line = self.line();
        match self.rng.below(5) {
            0 => writer.type_keys(end, &format!("\n{line}")),
            1 => writer.type_keys(start, &format!("{line}\n")),
            2 => ["\n", &line].into_iter().for_each(|keys| writer.type_keys(start, keys)),
            3 => writer.paste(end, &format!("\n{line}")),
            _ => writer.paste(start, &format!("{line}\n")),
        }
        label_of(&line).expect("a label").to_owned()
    }

    fn delete(&mut self, writer: &mut Writer, line: Range<usize>) {
        let is_last = line.end == writer.replica.len();
        let whole = match line.start > 0 && (is_last || self.rng.below(2) == 0) {
            true => line.start - 1..line.end,
            false => line.start..line.end + 1,
        };
        match self.rng.below(4) {
            0 => writer.overwrite(whole.start, whole.len(), ""),
            1 => whole.rev().for_each(|at| writer.overwrite(at, 1, "")),
            2 => whole.clone().for_each(|_| writer.overwrite(whole.start, 1, "")),
            _ => {
                writer.overwrite(line.start, line.len(), "");
                writer.overwrite(whole.start, 1, "");
            }
        }
    }

    fn shift(&mut self, writer: &mut Writer, line: Range<usize>, label: &str) {
        let words = writer.text()[line.clone()].to_owned();
        let start = line.start - usize::from(line.end == writer.replica.len());
        writer.cut(start, line.len() + 1);
        let text = writer.text();
        let lines = lines_of(&text);
        let (Range { start, end }, _) = lines[self.rng.below(lines.len())];
        match self.rng.below(3) {
            0 => writer.paste(start, &format!("{words}\n")),
            1 => writer.paste(end, &format!("\n{words}")),
            _ => {
                writer.type_keys(end, "\n");
                writer.paste(end + 1, &words);
            }
        }
        self.moved.insert(label.to_owned());
    }

    fn change(&mut self, writer: &mut Writer, Range { start, end }: Range<usize>, line: &str) {
        let word = self.word();
        let around = |at: usize| start + at..start + at + line[at..].find('x').map_or(0, |n| n + 1);
        let [first, last] = [line.find('w'), line.rfind('w')].map(|at| around(at.expect("a word")));
        let (old, new) = match self.rng.below(7) {
            0 => (start..start, ["## ", "- ", "- [x] "][self.rng.below(3)].to_owned()),
            1 => (start..start, format!("{word} ")),
            2 => (end..end, format!(" {word}")),
            3 => (end..end, ".".to_owned()),
            4 if line.starts_with("- [ ]") => (start + 3..start + 4, "x".to_owned()),
            4 if line.starts_with("- ") => (start..start + 2, String::new()),
            5 => (first, word),
            _ => (last, word),
        };
        writer.overwrite(old.start, old.len(), "");
        writer.type_keys(old.start, &new);
    }

    /// Checks the lines that at most one writer has touched, and those that all who touched them have deleted.
    fn check(&self, merged: &Writer, texts: &[String]) -> Result<(), String> {
        let (text, conflicts) = (merged.text(), merged.conflicts());
        let lines = lines_of(&text);
        let labels_of = |text: &str| {
            Vec::from_iter(lines_of(text).iter().filter_map(|it| Some(label_of(it.1)?.to_owned())))
        };
        let in_text = |text: &'_ str, label: &str| {
            let found = lines_of(text).into_iter().find(|it| label_of(it.1) == Some(label));
            found.map(|it| it.1.to_owned())
        };
        let mut is_disputed = false;
        for label in texts.iter().flat_map(|it| labels_of(it)).chain(self.touched.keys().cloned()) {
            let writers = self.touched.get(&label).cloned().unwrap_or([0].into());
            let meant = Vec::from_iter(writers.iter().map(|&k| in_text(&texts[k], &label)));
            let has_moved = self.moved.contains(&label);
            if meant.len() > 1 && (has_moved || meant.iter().any(Option::is_some)) {
                is_disputed = true;
                continue;
            }
            let found = Vec::from_iter(lines.iter().filter(|it| label_of(it.1) == Some(&label)));
            if !found.iter().map(|it| it.1).eq(meant[0].as_deref()) {
                return Err(format!("{label} is not {:?}", meant[0]));
            }
            let mut marks = conflicts.iter().flat_map(|each| &each.places);
            let is_in = |line: &Range<usize>| {
                marks.any(|mark| mark.start.chars < line.end && line.start < mark.end.chars)
            };
            if found.first().map(|it| &it.0).is_some_and(is_in) {
                return Err(format!("{label} is marked: {:?}", merged.wordings()));
            }
        }
        let has_strays = lines.iter().any(|it| label_of(it.1).is_none());
        if !is_disputed && (has_strays || !conflicts.is_empty()) {
            return Err(format!("something is left over: {:?}", merged.wordings()));
        }
        for own in texts {
            let [own, all] = [own, &text].map(|it| labels_of(it));
            let stays = |it: &&String| {
                !self.moved.contains(*it)
                    && self.touched.get(*it).is_none_or(|all| all.len() < 2)
                    && (own.contains(it) && all.contains(it))
            };
            if !own.iter().filter(stays).eq(all.iter().filter(stays)) {
                return Err("the lines have another order".to_owned());
            }
        }
        Ok(())
    }
}

/// With `may_share`, several writers may touch one line. Then the choices must leave the other lines right too.
/// Each attempt makes other choices. Returns whether lines were marked.
fn play(seed: u64, may_share: bool, mends_unasked: bool, attempt: usize) -> Result<bool, String> {
    let (touched, moved, log) = Default::default();
    let mut typist = Typist { rng: Rng::new(seed), words: 0, touched, moved, log };
    let first = typist.text();
    let mut all: [Writer; 3] = writers(&first);
    let all = &mut all[..2 + typist.rng.below(2)];
    all.iter_mut().for_each(|each| each.mends_unasked = mends_unasked);
    for _ in 0..2 + typist.rng.below(7) {
        let k = typist.rng.below(all.len());
        typist.act(k, &mut all[k], may_share);
    }
    let texts = Vec::from_iter(all.iter().map(Writer::text));
    if typist.rng.below(3) == 0 {
        all[0] = all[0].reload(7);
    }
    (0..attempt).for_each(|_| _ = typist.rng.below(2));
    let mut was_marked = false;
    for round in 0..20 {
        sync(all);
        let (log, text) = (typist.log.join("\n"), all[0].text());
        let story = |why| format!("seed {seed}, round {round}: {why}\n{first:?}\n{log}\n{text:?}");
        let conflicts = all[0].conflicts();
        let mend = conflicts.iter().find(|it| it.kind == ConflictKind::Lines);
        // A disputed line may be joined to the next one until its conflict is settled.
        if conflicts.is_empty() || mends_unasked || (mend.is_none() && !may_share) {
            typist.check(&all[0], &texts).map_err(story)?;
        }
        was_marked |= mend.is_some();
        let Some(conflict) = mend.or(conflicts.last()) else { return Ok(was_marked) };
        all[0].settle(conflict, Some(typist.rng.below(conflict.wordings.len())));
    }
    Err(format!("seed {seed}: the conflicts do not end"))
}

/// Merges of rare kinds, which a sample would miss.
const RARE_SEEDS: [u64; 34] = [
    1184, 1382, 1394, 1413, 1636, 1707, 2321, 2428, 2676, 2825, 2845, 2974, 3274, 3279, 4536, 4809,
    4939, 5562, 6571, 7555, 9951, 11607, 11668, 14079, 17839, 18155, 18761, 21234, 22058, 879,
    6737, 6755, 14221, 20688,
];

fn play_all(may_share: bool, mends_unasked: bool) {
    let seeds = BTreeSet::from_iter((0..sample::count(4000)).chain(RARE_SEEDS));
    // Lines that were typed in one go with a disputed word are part of its wording. Only that choice keeps them.
    let mut retried = BTreeSet::new();
    let results = Vec::from_iter(seeds.iter().map(|&seed| {
        let attempts = 1..if may_share && !mends_unasked { 20 } else { 1 };
        attempts.fold(play(seed, may_share, mends_unasked, 0), |result, attempt| {
            result.or_else(|_| {
                retried.insert(seed);
                play(seed, may_share, mends_unasked, attempt)
            })
        })
    }));
    assert!(
        retried.len() * 1000 < seeds.len(),
        "only certain choices keep the lines of {retried:?}"
    );
    let marked = results.iter().filter(|it| **it == Ok(true)).count();
    println!("{marked} of {} merges have marked lines", seeds.len());
    let mut faults = Vec::from_iter(results.into_iter().filter_map(Result::err));
    faults.sort_by_key(String::len);
    let shortest = faults[..faults.len().min(6)].join("\n\n");
    assert!(faults.is_empty(), "{} of {} merges are wrong:\n{shortest}", faults.len(), seeds.len());
}

#[test]
#[ignore = "slow"]
fn a_line_that_one_writer_has_touched_arrives_whole_or_with_a_choice_that_makes_it_whole() {
    play_all(false, false);
}

#[test]
#[ignore = "slow"]
fn the_choices_in_a_conflict_leave_the_other_lines_whole() {
    play_all(true, false);
}

#[test]
#[ignore = "slow"]
fn mend_lines_makes_lines_whole_and_then_no_conflict_touches_another_line() {
    play_all(false, true);
    play_all(true, true);
}

/// Two writers whose merge has `## Staff⏎Budget` and `milkrice`, unless it is mended. The second edits as earlier releases do.
fn needing_both_mends() -> [Writer; 2] {
    let [mut ann, mut bob] = writers("Budget\nmilk\neggs\nrice");
    ["[eggs\n|]", "[|## ]Budget"].into_iter().for_each(|edit| ann.edit(edit));
    for (at, len, text) in [(11, 5, ""), (0, 0, "Staff\n")] {
        bob.replica.replace(at, len, text).expect("inside the text");
    }
    bob.record();
    [ann, bob]
}

#[test]
fn many_replicas_mend_at_once_and_the_letters_keep_their_author() {
    let [ann, bob] = needing_both_mends();
    let mut all = [ann.reload(3), ann.reload(4), bob.reload(5), ann, bob];
    all.iter_mut().for_each(|each| each.mends_unasked = true);
    sync(&mut all);
    let merged = all[0].journal.at(&all[0].replica, None);
    assert_eq!((merged.text.as_str(), all[0].wordings()), ("Staff\n## Budget\nmilk\nrice", vec![]));
    assert!(merged.authors.iter().map(|each| each.replica.0).eq([2, 1, 9]));
}

#[test]
fn a_merge_between_earlier_releases_stays_as_it_was_stored() {
    const MENDS_LINES: [u8; 6] = [0xff, 0xff, 0xff, 0xff, 0x3f, 8];
    let mut reader = Writer::new(3);
    reader.mends_unasked = true;
    for mut writer in needing_both_mends() {
        for page in writer.pages.values_mut() {
            let at = page.windows(6).position(|bytes| bytes == MENDS_LINES).expect("the flag");
            page.drain(at..at + 6);
        }
        reader.receive(&writer);
    }
    assert_eq!(reader.text(), "## Staff\nBudget\nmilkrice");
}

#[test]
fn typing_into_a_new_line_stays_there_while_its_page_is_on_the_way() {
    let [mut ann, mut bob] = writers("one\ntwo");
    bob.edit("one[|\n]");
    let mut reader = bob.reload(3);
    ann.edit("[|.]one");
    reader.take_pages(&ann.pages);
    ann.receive(&bob);
    ann.edit("one\n[|new]");
    reader.replica.merge(&ann.replica);
    reader.repair();
    assert!(reader.conflicts().iter().all(|it| it.kind != ConflictKind::Lines));
}

fn mend(writer: &mut Writer) {
    let conflict = writer.conflicts().remove(0);
    assert_eq!(conflict.kind, ConflictKind::Lines);
    writer.settle(&conflict, Some(0));
}

const LIST: &str = "one\nbuy red apples\nthree";

/// Ann edits the first and the second line. Bob sees that, and deletes the second.
fn edited_and_deleted(edit: &str) -> [Writer; 2] {
    let mut pair: [Writer; 2] = writers(LIST);
    ["[one|1]", edit].into_iter().for_each(|edit| pair[0].edit(edit));
    pair[0].replica.seal_step();
    sync(&mut pair);
    let line = pair[1].text().split_inclusive('\n').nth(1).expect("three lines").to_owned();
    pair[1].edit(&format!("[{line}|]"));
    pair
}

#[test]
fn undo_passes_over_an_edit_in_a_line_that_another_has_deleted_since() {
    for edit in ["[red|ripe]", "[buy|get]", "[ apples|]", "[buy red apples|rest]"] {
        let mut pair = edited_and_deleted(edit);
        sync(&mut pair);
        while pair[0].replica.can_undo() {
            pair[0].undo(1);
        }
        sync(&mut pair);
        assert_eq!((pair[0].text().as_str(), pair[0].wordings()), ("one\nthree", vec![]), "{edit}");
        let (old, new) = edit.trim_matches(['[', ']']).split_once('|').expect("an edit");
        pair[1].undo(1);
        sync(&mut pair);
        assert_eq!(pair[0].text(), LIST.replace(old, new));
    }
}

#[test]
fn undo_takes_an_edit_back_once_its_line_is_back() {
    let mut pair = edited_and_deleted("[ red|]");
    sync(&mut pair);
    pair[1].undo(1);
    sync(&mut pair);
    pair[0].undo(1);
    assert_eq!(pair[0].text(), LIST.replace("one", "1"));
}

#[test]
fn an_undo_at_the_same_time_as_the_deletion_of_its_line_is_marked_in_a_line_of_its_own() {
    let mut pair = edited_and_deleted("[ red|]");
    pair[0].undo(1);
    sync(&mut pair);
    mend(&mut pair[0]);
    assert_eq!(pair[0].text(), "1\n red\nthree");
    assert_eq!(pair[0].wordings(), ["|buy red apples\n"]);
}

#[test]
fn undo_brings_a_line_back_whose_empty_rest_another_has_removed() {
    let mut pair: [Writer; 2] = writers(LIST);
    pair[0].edit("[buy red apples|]");
    sync(&mut pair);
    pair[1].edit("\n[\n|]");
    sync(&mut pair);
    pair[0].undo(1);
    mend(&mut pair[0]);
    assert_eq!((pair[0].text().as_str(), pair[0].wordings()), (LIST, vec![]));
}

#[test]
fn choosing_the_deletion_of_a_moved_line_takes_the_movers_additions_too() {
    let mut pair: [Writer; 2] = writers(LIST);
    pair[0].edit("[|## ]buy");
    pair[0].shift("## buy red apples\n", Some("one"));
    pair[0].edit("apples[| now]");
    pair[1].edit("[buy red apples\n|]");
    sync(&mut pair);
    pair[0].choose(Some(2));
    assert_eq!((pair[0].text().as_str(), pair[0].wordings()), ("one\nthree", vec![]));
}

#[test]
#[ignore = "slow"]
fn an_edit_by_lines_gives_the_same_text_as_a_plain_one_and_is_one_undo_step() {
    const TYPED: [&str; 7] = ["", "", "\n", "\n😀", "a\n", "b", "\n\nc\n"];
    for seed in 0..200 {
        let (mut rng, [mut plain, mut by_lines]) = (Rng::new(seed), writers("one\n\ntwo\nthree"));
        for _ in 0..30 {
            let (before, at) = (plain.text(), rng.below(plain.replica.len() + 1));
            let len = rng.below(4.min(plain.replica.len() - at + 1));
            let text = TYPED[rng.below(TYPED.len())];
            plain.replica.replace(at, len, text).expect("inside the text");
            by_lines.replica.seal_step();
            by_lines.splice(at, len, text);
            assert_eq!(by_lines.text(), plain.text(), "seed {seed}");
            if len + text.len() > 0 {
                let mut undone = by_lines.clone();
                undone.undo(1);
                assert_eq!(undone.text(), before, "seed {seed}");
            }
        }
        assert_eq!(by_lines.reload(3).text(), plain.text(), "seed {seed}");
    }
}
