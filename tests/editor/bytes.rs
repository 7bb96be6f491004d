//! Saved documents and messages: what is written is read back, and nothing else is.

use crate::pair::Rng;
use synod::text::{Anchor, Bias, Error, Extent, LazyReplica, Replica, ReplicaId, Version};

/// A document with everything in it: several authors, every width, deletions, undo.
fn sample(seed: u64) -> Replica {
    let mut rng = Rng::new(seed);
    let mut all: Vec<Replica> = (1..4).map(|i| Replica::new(ReplicaId(i))).collect();
    for _ in 0..60 {
        let i = rng.below(3);
        let other = all[(i + 1) % 3].clone();
        let replica = &mut all[i];
        let len = replica.len();
        match rng.below(9) {
            0 => drop(replica.undo()),
            1 => drop(replica.merge(&other)),
            8 => {
                let past = replica.version_after(rng.below(40) as u64);
                replica.revert(&past, &replica.version());
            }
            2 | 3 if len > 0 => {
                let at = rng.below(len);
                let deleted = 1 + rng.below((len - at).min(6));
                replica.delete(at, deleted).unwrap();
            }
            _ => {
                let text = rng.scalars();
                replica.insert(rng.below(len + 1), &text).unwrap();
            }
        }
    }
    let (other, third) = (all[1].clone(), all[2].clone());
    all[0].merge(&other);
    all[0].merge(&third);
    all.swap_remove(0)
}

/// Whether two replicas hold the same in every respect that can be asked for.
fn assert_equal(a: &mut Replica, b: &mut Replica, rng: &mut Rng) {
    assert_eq!(a.text(), b.text());
    assert_eq!((a.len(), a.len_utf16()), (b.len(), b.len_utf16()));
    assert_eq!(a.version(), b.version());
    assert_eq!(a.attribution(), b.attribution());
    assert!(a.elements().eq(b.elements()), "the same origins and deletions");
    for _ in 0..4 {
        let mut version = Version::new();
        for (name, count) in a.version().iter() {
            version.set(name, rng.below(count as usize + 1) as u32);
        }
        assert_eq!(a.at(&version), b.at(&version));
    }
    for _ in 0..4 {
        let index = rng.below(a.len() + 1);
        let anchors = [a.anchor(index, Bias::Before), b.anchor(index, Bias::Before)];
        assert_eq!(anchors[0], anchors[1]);
        let anchor = anchors[0].unwrap();
        assert_eq!(a.resolve(&anchor), b.resolve(&anchor));
    }
}

#[test]
#[ignore = "slow"]
fn documents_are_read_back_as_they_were() {
    for seed in 0..300 {
        let mut rng = Rng::new(seed);
        let mut replica = sample(seed);
        let bytes = replica.encode();
        let mut opened = Replica::decode(&bytes, ReplicaId(77)).unwrap();
        assert_equal(&mut opened, &mut replica, &mut rng);
        assert_eq!(opened.encode(), bytes, "saving again changes nothing");
        assert!(opened.take_changes().is_empty());
        for n in [0, 1, 17, replica.history_len() / 2] {
            assert_eq!(opened.version_after(n), replica.version_after(n));
        }
        let mut copy = Replica::new(ReplicaId(78));
        let patches = copy.apply(&bytes).unwrap();
        assert_equal(&mut copy, &mut replica, &mut rng);
        let shown: String = patches.into_iter().map(|patch| patch.text).collect();
        assert_eq!(shown, replica.text());
        copy.insert(0, "!").unwrap();
        replica.apply(&copy.take_changes()).unwrap();
        assert_eq!(replica.text(), copy.text());
    }
}

#[test]
fn a_repeated_passage_is_stored_once_also_if_it_was_saved_before() {
    let mut rng = Rng::new(1);
    let words = Vec::from_iter((0..100).map(|_| format!("{} ", rng.below(1_000_000))));
    let passage = String::from_iter((0..1_000).map(|_| words[rng.below(100)].as_str()));
    let mut replica = Replica::new(ReplicaId(1));
    replica.insert(0, &passage).unwrap();
    let once = replica.save().len();
    replica.insert(0, &passage).unwrap();
    for twice in [replica.encode().len(), replica.save().len()] {
        assert!(twice < once + once / 4, "{once} bytes, and then {twice}");
    }
}

/// Incremental saving writes the same document as a fresh encoding.
#[test]
#[ignore = "slow"]
fn repeated_saves_give_the_same_document() {
    for seed in 0..100 {
        let mut rng = Rng::new(seed);
        let mut saved = sample(seed);
        let mut other = Replica::new(ReplicaId(78));
        for round in 0..30 {
            let at = rng.below(saved.len() + 1);
            let deleted = rng.below((saved.len() - at).min(9) + 1);
            match rng.below(6) {
                0 => drop(saved.undo()),
                1 => drop(saved.merge(&other)),
                2 => saved.delete(at, deleted).unwrap(),
                3 => saved.insert(at, &"again and again, ".repeat(round)).unwrap(),
                _ => saved.replace(at, deleted, &rng.scalars()).unwrap(),
            }
            let end = other.len();
            other.insert(end, "more").unwrap();
            if rng.below(3) > 0 {
                let mut lazy = LazyReplica::decode(&saved.save(), ReplicaId(77)).unwrap();
                assert_eq!(lazy.text(), saved.text(), "before the history is read");
                let opened = lazy.get_mut().unwrap();
                assert_equal(opened, &mut saved, &mut rng);
                assert_eq!(opened.encode(), saved.encode());
                opened.insert(0, "!").unwrap();
                assert_eq!(lazy.text(), format!("!{}", saved.text()));
            }
        }
    }
}

/// What was opened goes on like what was saved, whoever else there is.
#[test]
#[ignore = "slow"]
fn an_opened_document_keeps_merging_with_other_replicas() {
    for seed in 0..100 {
        let mut rng = Rng::new(seed);
        let mut saved = sample(seed);
        let mut opened = Replica::decode(&saved.encode(), ReplicaId(77)).unwrap();
        let mut other = Replica::new(ReplicaId(78));
        other.insert(0, "apart").unwrap();
        for _ in 0..30 {
            let (a, b) = match rng.below(3) {
                0 => (&mut opened, &mut other),
                1 => (&mut other, &mut opened),
                _ => (&mut saved, &mut opened),
            };
            if rng.below(3) == 0 {
                a.merge(b);
            } else if rng.below(4) == 0 {
                a.undo();
            } else {
                let at = rng.below(a.len() + 1);
                let deleted = rng.below((a.len() - at).min(4) + 1);
                a.replace(at, deleted, &rng.scalars()).unwrap();
            }
        }
        opened.merge(&saved);
        opened.merge(&other);
        saved.apply(&opened.encode()).unwrap();
        other.apply(&opened.changes_since(&other.version())).unwrap();
        assert_equal(&mut saved, &mut opened, &mut rng);
        assert_equal(&mut other, &mut opened, &mut rng);
    }
}

/// Three who type, delete and undo at the same places, one keystroke apart from each other.
#[test]
#[ignore = "slow"]
fn keystrokes_at_the_same_places_are_read_back() {
    for seed in 0..60 {
        let mut rng = Rng::new(seed);
        let mut all: Vec<Replica> = (1..4).map(|i| Replica::new(ReplicaId(i))).collect();
        for _ in 0..120 {
            let i = rng.below(3);
            let bytes = all[i].take_changes();
            let j = rng.below(3);
            if !bytes.is_empty() {
                for replica in &mut all {
                    if rng.below(4) > 0 {
                        replica.apply(&bytes).unwrap();
                    }
                }
            }
            let other = all[j].clone();
            let replica = &mut all[i];
            let at = rng.below(replica.len().min(3) + 1);
            match rng.below(8) {
                0 => drop(replica.merge(&other)),
                1 => drop(replica.undo()),
                2 if at > 0 => replica.delete(at - 1, 1).unwrap(),
                _ => replica.insert(at, "x").unwrap(),
            }
        }
        // What waits for others is not saved, so it has to come first.
        for i in 0..3 {
            let others = all.clone();
            for other in &others {
                all[i].merge(other);
            }
            let replica = &mut all[i];
            let mut opened = Replica::decode(&replica.encode(), ReplicaId(9)).unwrap();
            assert_equal(&mut opened, replica, &mut rng);
        }
    }
}

/// Three wrote this, with undo and a past version brought back, before documents were in columns.
#[test]
fn a_document_in_the_earlier_form_is_read() {
    const SAVED: &str = "\
        d2030a01000000000000000200000000000000030000000000000002040404040403030903f8012408201400\
        23002514040d110612092409170d170e0f02041414090c53015e145335f012416c6c20746861742069732073\
        6f6c6964206d656c747320696e746f20616972771c00f001c39c6e6420f09f98806f6e6574776f785a3ea0ed";
    let byte = |at| u8::from_str_radix(&SAVED[at..at + 2], 16).unwrap();
    let bytes: Vec<u8> = (0..SAVED.len()).step_by(2).map(byte).collect();
    let mut opened = Replica::decode(&bytes, ReplicaId(9)).unwrap();
    assert_eq!(opened.text(), "twxl whis solid melts into air");
    assert_eq!(opened.history_len(), 84);
    let mut again = Replica::decode(&opened.encode(), ReplicaId(9)).unwrap();
    assert_equal(&mut opened, &mut again, &mut Rng::new(1));
    assert!(Replica::decode(&bytes[..bytes.len() - 1], ReplicaId(9)).is_err());
}

#[test]
fn an_empty_document_is_valid() {
    let empty = Replica::new(ReplicaId(1));
    let opened = Replica::decode(&empty.encode(), ReplicaId(2)).unwrap();
    assert!(opened.is_empty() && opened.version() == Version::new());
    assert!(empty.clone().take_changes().is_empty());
}

/// All but the first operation, as an update.
fn large_update(replica: &Replica) -> Vec<u8> {
    replica.changes_since(&replica.version_after(1))
}

#[test]
fn damaged_bytes_are_refused_and_change_nothing() {
    let replica = sample(5);
    let document = replica.encode();
    let update = large_update(&replica);
    let mut reader = Replica::new(ReplicaId(50));
    reader.insert(0, "mine").unwrap();
    for sound in [&document, &update] {
        for at in 0..sound.len() {
            for bit in 0..8 {
                let mut bytes = sound.clone();
                bytes[at] ^= 1 << bit;
                assert!(Replica::decode(&bytes, ReplicaId(2)).is_err());
                assert!(reader.apply(&bytes).is_err(), "byte {at}, bit {bit}");
            }
            assert!(Replica::decode(&sound[..at], ReplicaId(2)).is_err());
            // No bytes are what `take_changes` returns without changes.
            assert_eq!(reader.apply(&sound[..at]).ok(), (at == 0).then(Vec::new));
        }
    }
    assert_eq!(reader.text(), "mine");
    assert_eq!(reader.held_back(), 0);
    assert_eq!(reader.version().iter().count(), 1);
}

#[test]
fn errors_name_their_cause() {
    let replica = sample(5);
    let decode = |bytes: &[u8]| Replica::decode(bytes, ReplicaId(2)).unwrap_err();
    let mut bytes = replica.encode();
    assert_eq!(decode(&[]), Error::Truncated);
    assert_eq!(decode(b"{\"json\": true}"), Error::UnknownFormat);
    let last = bytes.len() - 1;
    bytes[last] ^= 1;
    assert_eq!(decode(&bytes), Error::Checksum);
    let update = large_update(&replica);
    assert_eq!(decode(&update), Error::UnknownFormat);
    let mut ann = Replica::new(ReplicaId(1));
    ann.insert(0, "a😀b").unwrap();
    let (index, len) = (9, 3);
    assert_eq!(ann.delete(3, 6), Err(Error::OutOfRange { index, len }));
    assert_eq!(ann.replace_utf16(2, 0, "x"), Err(Error::SplitsPair { index: 2 }));
    assert_eq!(ann.replace_utf16(0, 2, ""), Err(Error::SplitsPair { index: 2 }));
    assert!(ann.delete(1, usize::MAX).is_err());
    assert_eq!(ann.text(), "a😀b");
}

#[test]
fn indexes_in_utf16_units_are_those_of_a_browser() {
    for seed in 0..200 {
        let mut rng = Rng::new(seed);
        let mut replica = Replica::new(ReplicaId(1));
        let mut plain: Vec<u16> = Vec::new();
        for _ in 0..40 {
            let at = rng.below(plain.len() + 1);
            let deleted = rng.below((plain.len() - at).min(5) + 1);
            let text = rng.scalars();
            let is_low = |i: usize| plain.get(i).is_some_and(|u| (0xDC00..0xE000).contains(u));
            let splits = is_low(at) || is_low(at + deleted);
            let result = replica.replace_utf16(at, deleted, &text);
            assert_eq!(result.is_err(), splits);
            if !splits {
                plain.splice(at..at + deleted, text.encode_utf16());
            }
            assert_eq!(replica.text(), String::from_utf16(&plain).unwrap());
            assert_eq!(replica.len_utf16(), plain.len());
        }
    }
}

#[test]
fn anchors_stay_at_their_letters() {
    let (mut ann, mut bob) = (Replica::new(ReplicaId(1)), Replica::new(ReplicaId(2)));
    ann.insert(0, "one 😀 two").unwrap();
    bob.merge(&ann);
    let before = ann.anchor_utf16(6, Bias::Before).unwrap();
    let after = ann.anchor_utf16(6, Bias::After).unwrap();
    assert!(ann.anchor_utf16(5, Bias::After).is_err(), "inside the pair");
    for anchor in [before, after] {
        assert_eq!(Anchor::from_bytes(&anchor.to_bytes()), Ok(anchor));
    }
    bob.insert(5, "HERE").unwrap();
    bob.insert(0, "😀").unwrap();
    let utf16 = |at: Option<Extent>| at.map(|at| at.utf16);
    assert_eq!(utf16(bob.resolve(&before)), Some(8));
    assert_eq!(utf16(bob.resolve(&after)), Some(12));
    bob.delete(2, 8).unwrap();
    assert_eq!(utf16(bob.resolve(&before)), Some(3), "the letter is gone");
    let start = bob.anchor(0, Bias::Before).unwrap();
    let end = bob.anchor(bob.len(), Bias::After).unwrap();
    bob.insert(0, "<").unwrap();
    bob.insert(bob.len(), ">").unwrap();
    assert_eq!(bob.resolve(&start).map(|at| at.chars), Some(0));
    assert_eq!(bob.resolve(&end).map(|at| at.chars), Some(bob.len()));
    let news = bob.anchor(1, Bias::Before).unwrap();
    assert_eq!(ann.resolve(&news), None, "it has not come here");
}

#[test]
fn an_update_that_lists_a_name_twice_is_refused() {
    let (mut ann, mut bob) = crate::undo::two("a");
    bob.insert(1, "b").unwrap();
    let mut update = bob.take_changes();
    // The format and the number of names take one byte each.
    update.copy_within(2..10, 10);
    crate::checksum::fix(&mut update);
    assert_eq!(ann.apply(&update), Err(Error::Corrupt("a name that appears twice")));
}
