//! The look inside a text, against the whole tree that `elements` gives.

use crate::pair::Rng;
use synod::text::inside::{Hook, Inside};
use synod::text::{Bias, EditKind, Element, ElementId, Replica, ReplicaId, Version};

fn inside(replica: &mut Replica, index: usize, count: usize) -> Inside {
    let anchor = replica.anchor(index, Bias::Before).unwrap();
    replica.inside(&anchor, count).unwrap()
}

/// An element and its ancestors, each with its hook.
fn ancestors(all: &[Element], id: ElementId) -> Vec<(Element, Hook)> {
    let find = |id: Option<ElementId>| all.iter().find(|each| Some(each.id) == id);
    let with_hook = |element: &Element| {
        let is_left = find(element.right).is_some_and(|right| right.left == element.left);
        (*element, Hook { parent: if is_left { element.right } else { element.left }, is_left })
    };
    let first = find(Some(id)).map(with_hook);
    std::iter::successors(first, |(_, hook)| find(hook.parent).map(with_hook)).collect()
}

/// The two siblings that an element and the previous one descend from.
fn siblings(all: &[Element], at: usize) -> Option<[Element; 2]> {
    let before = ancestors(all, all[at.checked_sub(1)?].id);
    ancestors(all, all[at].id).into_iter().find_map(|(second, hook)| {
        let first = before.iter().find(|(first, other)| *other == hook && first.id != second.id)?;
        Some([first.0, second])
    })
}

fn random_text(seed: u64) -> Replica {
    let mut rng = Rng::new(seed);
    let mut replicas = [1, 2, 3].map(|name| Replica::new(ReplicaId(name)));
    for _ in 0..30 {
        let (one, other) = (rng.below(3), replicas[rng.below(3)].clone());
        let replica = &mut replicas[one];
        let at = if rng.below(2) == 0 { replica.len() } else { rng.below(replica.len() + 1) };
        match rng.below(5) {
            0 => drop(replica.merge(&other)),
            1 if at > 0 => replica.delete(at - 1, 1).unwrap(),
            _ => replica.insert(at, ["a", "é😀", "xyz"][rng.below(3)]).unwrap(),
        }
    }
    let [mut all, second, third] = replicas;
    all.merge(&second);
    all.merge(&third);
    all
}

#[test]
#[ignore = "slow"]
fn each_window_has_the_elements_and_the_nearest_tie_of_the_whole_tree() {
    let mut rules = [0, 0];
    for seed in 0..100 {
        let mut replica = random_text(seed);
        let all: Vec<Element> = replica.elements().collect();
        let visible_before = |at: usize| all[..at].iter().filter(|each| each.visible).count();
        for index in 0..=replica.len() {
            let Inside { letters, cursor, tie } = inside(&mut replica, index, 6);
            let start = all.iter().position(|each| each.id == letters[0].id).unwrap();
            assert_eq!((letters.len(), visible_before(start + cursor)), (6, index), "seed {seed}");
            for (letter, element) in letters.iter().zip(&all[start..]) {
                let hook = ancestors(&all, element.id)[0].1;
                let expected = (element.id, Some(element.letter), element.visible, hook);
                assert_eq!((letter.id, letter.scalar, letter.visible, letter.hook), expected);
            }
            let ties = (start..start + 6).filter_map(|at| Some((at, siblings(&all, at)?)));
            let nearest = ties.min_by_key(|(at, _)| at.abs_diff(start + cursor));
            let expected = nearest.map(|(at, pair)| (visible_before(at), pair.map(|each| each.id)));
            let found = tie.as_ref().map(|tie| (tie.at.chars, [0, 1].map(|k| tie.siblings[k].0)));
            assert_eq!(found, expected, "seed {seed}, index {index}");

            let (Some(tie), Some((_, [first, second]))) = (tie, nearest) else { continue };
            let place = |id| all.iter().position(|each| Some(each.id) == id).unwrap_or(all.len());
            let is_true = match tie.is_by_id {
                true => first.id < second.id && first.right == second.right,
                false => place(first.right) > place(second.right),
            };
            assert!(is_true, "seed {seed}: the stated rule does not give this order");
            rules[usize::from(tie.is_by_id)] += 1;
        }
    }
    assert!(rules.iter().all(|&count| count > 20), "{rules:?}");
}

#[test]
fn a_long_deleted_passage_takes_a_few_places() {
    let mut replica = Replica::new(ReplicaId(1));
    replica.insert(0, &format!("({})", "x".repeat(1000))).unwrap();
    replica.delete(1, 1000).unwrap();
    let letters = inside(&mut replica, 2, 20).letters;
    let shown: String = letters.iter().map(|letter| letter.scalar.unwrap_or('…')).collect();
    assert_eq!(shown, "(xxxxxxxx…)");
    assert!(inside(&mut Replica::new(ReplicaId(1)), 0, 20).letters.is_empty());
}

#[test]
fn the_last_edits_are_few_and_short() {
    let mut replica = Replica::new(ReplicaId(1));
    replica.insert(0, "one").unwrap();
    replica.delete(0, 2).unwrap();
    replica.insert(0, &"x".repeat(1000)).unwrap();
    let edits = replica.last_edits(&Version::new(), 2);
    assert_eq!(Vec::from_iter(edits.iter().map(|edit| edit.len)), [2, 1000]);
    assert!(matches!(&edits[1].what, EditKind::Insert { text, .. } if text.len() == 24));
    assert!(replica.last_edits(&replica.version(), 2).is_empty());
}
