//! Bytes with a right checksum that nobody wrote: refused, or read the same by everybody.

use crate::checksum::fix;
use crate::forge::{damage, document, update};
use crate::pair::Rng;
use synod::text::{Error, LazyReplica, Replica, ReplicaId};

/// A name that no damaged message happens to hit.
const UNHEARD: ReplicaId = ReplicaId(0x0123_4567_89ab_cdef);

/// Two who have a few things in common.
fn two() -> (Replica, Replica) {
    let (mut ann, mut bob) = (Replica::new(ReplicaId(1)), Replica::new(ReplicaId(2)));
    ann.insert(0, "some w😀rds").unwrap();
    bob.merge(&ann);
    bob.delete(2, 4).unwrap();
    ann.insert(4, "more").unwrap();
    ann.undo();
    ann.merge(&bob);
    ann.redo();
    bob.insert(3, "é!").unwrap();
    (ann, bob)
}

#[test]
#[ignore = "slow"]
fn forged_documents_are_refused_or_whole() {
    let (ann, bob) = two();
    let sound = [ann.encode(), bob.encode()];
    let mut rng = Rng::new(1);
    let mut accepted = 0;
    for _ in 0..100_000 {
        let mut bytes = sound[rng.below(2)].clone();
        damage(&mut bytes, &sound[rng.below(2)], &mut rng);
        fix(&mut bytes);
        let Ok(opened) = Replica::decode(&bytes, ReplicaId(9)) else {
            continue;
        };
        accepted += 1;
        let again = Replica::decode(&opened.encode(), ReplicaId(9)).unwrap();
        assert_eq!(again.text(), opened.text());
        assert_eq!(again.version(), opened.version());
        assert_eq!(opened.text().chars().count(), opened.len());
        assert_eq!(opened.text().encode_utf16().count(), opened.len_utf16());
    }
    assert!(accepted > 1000, "{accepted} were read at all");
}

#[test]
#[ignore = "slow"]
fn a_forged_text_that_differs_from_its_history_is_refused() {
    let valid = two().1.encode();
    let mut rng = Rng::new(3);
    let mut differing = 0;
    for _ in 0..20_000 {
        let mut bytes = valid.clone();
        damage(&mut bytes, &valid, &mut rng);
        fix(&mut bytes);
        let Ok(lazy) = LazyReplica::decode(&bytes, ReplicaId(9)) else {
            continue;
        };
        let agrees = Replica::decode(&bytes, ReplicaId(9)).map(|it| it.text() == lazy.text());
        differing += usize::from(agrees == Ok(false));
        assert_eq!(lazy.get().is_ok(), agrees == Ok(true));
    }
    assert!(differing > 10, "only {differing} forged texts were tried");
}

/// Long enough that its columns are in Huffman's code, which damage then meets as well.
#[test]
#[ignore = "slow"]
fn long_forged_documents_are_refused_or_whole() {
    let mut ann = Replica::new(ReplicaId(1));
    let mut rng = Rng::new(5);
    for word in 0..400 {
        let text = ["all ", "that ", "is ", "solid ", "mélts ", "into ", "air "][rng.below(7)];
        let at = if word % 3 == 0 { ann.len() / 2 } else { ann.len() };
        ann.insert(at, text).unwrap();
        ann.delete(rng.below(ann.len()), 1).unwrap();
    }
    let sound = ann.encode();
    assert!((sound.len() as u64) < 2 * ann.history_len(), "its columns are compressed");
    let mut accepted = 0;
    for _ in 0..20_000 {
        let mut bytes = sound.clone();
        damage(&mut bytes, &sound, &mut rng);
        fix(&mut bytes);
        let Ok(opened) = Replica::decode(&bytes, ReplicaId(9)) else {
            continue;
        };
        accepted += 1;
        let again = Replica::decode(&opened.encode(), ReplicaId(9)).unwrap();
        assert_eq!(again.text(), opened.text());
        assert_eq!(again.version(), opened.version());
    }
    assert!(accepted > 100, "{accepted} were read at all");
}

/// What claims to hold more than its bytes can is refused before any room is made for it.
#[test]
#[ignore = "slow"]
fn no_document_claims_more_than_it_holds() {
    let name = [1, 1, 0, 0, 0, 0, 0, 0, 0];
    // An insertion of 2^32 letters, in the earlier form; then a column of so many bytes, as they are and in
    // Huffman's code.
    let earlier = [0xD2, 1].into_iter().chain(name).chain([1]);
    let long = [0xF8, 0xFF, 0xFF, 0xFF, 0x0F];
    let claims: [Vec<u8>; 3] = [
        earlier.chain(long).chain([0; 5]).collect(),
        [0xD3].into_iter().chain(long).chain([0; 5]).collect(),
        [0xD3, 0xF9].into_iter().chain(long).chain([0x11; 200]).collect(),
    ];
    for mut bytes in claims {
        fix(&mut bytes);
        assert!(Replica::decode(&bytes, ReplicaId(2)).is_err());
    }
}

/// A document tells no order: who opens it and who plays its changes have the same one, whatever
/// origins it makes up.
#[test]
#[ignore = "slow"]
fn a_document_cannot_impose_another_order() {
    let mut rng = Rng::new(2);
    let (mut accepted, mut refused) = (0, 0);
    for _ in 0..40_000 {
        let bytes = document(&mut rng);
        let mut opened = match Replica::decode(&bytes, ReplicaId(50)) {
            Ok(opened) => opened,
            Err(error) => {
                let is_known = matches!(error, Error::Corrupt(_) | Error::Truncated);
                assert!(is_known, "{error}");
                refused += 1;
                continue;
            }
        };
        accepted += 1;
        let mut player = Replica::new(ReplicaId(51));
        player.insert(0, "<>").unwrap();
        player.apply(&bytes).unwrap();
        opened.merge(&player);
        assert_eq!(player.held_back(), 0);
        assert!(player.elements().eq(opened.elements()));
        let again = Replica::decode(&player.encode(), ReplicaId(52)).unwrap();
        assert!(again.elements().eq(opened.elements()));
        assert_eq!(again.version(), opened.version());
    }
    assert!(accepted > 4000 && refused > 4000, "{accepted} {refused}");
}

/// Two who know the same, though it came in another order, read the same in any bytes; so does who
/// hears of it later, and who opens what they saved.
#[test]
#[ignore = "slow"]
fn forged_updates_change_all_replicas_alike() {
    let (mut ann, mut bob) = two();
    let sound = [
        ann.changes_since(&ann.version_after(3)),
        bob.changes_since(&bob.version_after(3)),
        ann.take_changes(),
    ];
    let (a, b) = (ann.clone(), bob.clone());
    ann.merge(&b);
    bob.merge(&a);
    let mut rng = Rng::new(3);
    let mut accepted = 0;
    for _ in 0..30_000 {
        let (mut one, mut two) = (ann.clone(), bob.clone());
        for _ in 0..3 {
            let mut bytes = sound[rng.below(3)].clone();
            damage(&mut bytes, &sound[rng.below(3)], &mut rng);
            fix(&mut bytes);
            let accepts = apply_or_not(&mut one, &bytes);
            assert_eq!(accepts, apply_or_not(&mut two, &bytes));
            accepted += usize::from(accepts);
        }
        assert!(one.elements().eq(two.elements()));
        let mut later = Replica::new(UNHEARD);
        later.insert(0, "<>").unwrap();
        later.merge(&one);
        two.merge(&later);
        assert!(later.elements().eq(two.elements()));
        let opened = Replica::decode(&two.encode(), ReplicaId(9)).unwrap();
        assert!(opened.elements().eq(two.elements()));
        assert_eq!(opened.version(), two.version());
        assert_eq!(opened.text(), two.text());
    }
    assert!(accepted > 10_000, "{accepted} were read at all");
}

/// Whoever hears of made-up operations in whatever order has the same in the end, and can save it.
#[test]
#[ignore = "slow"]
fn random_operations_change_all_replicas_alike() {
    let mut rng = Rng::new(4);
    let (mut same, mut held) = (0, 0);
    for _ in 0..40_000 {
        let updates: [Vec<u8>; 3] = std::array::from_fn(|author| update(author, &mut rng));
        let (mut one, mut two) = (Replica::new(ReplicaId(1)), Replica::new(ReplicaId(2)));
        one.insert(0, "<>").unwrap();
        two.merge(&one);
        for at in 0..3 {
            apply_or_not(&mut one, &updates[at]);
            apply_or_not(&mut two, &updates[2 - at]);
        }
        for _ in 0..3 {
            one.merge(&two);
            two.merge(&one);
        }
        for replica in [&one, &two] {
            held += replica.held_back();
            let opened = Replica::decode(&replica.encode(), ReplicaId(9)).unwrap();
            assert!(opened.elements().eq(replica.elements()));
            assert_eq!(opened.version(), replica.version());
            assert_eq!(opened.at(&one.version()), replica.at(&one.version()));
        }
        if one.version() == two.version() {
            same += 1;
            assert!(one.elements().eq(two.elements()));
        }
    }
    assert!(same > 30_000 && held > 10_000, "{same} the same, {held} held");
}

/// Applies bytes if they are accepted; if not, nothing has changed.
fn apply_or_not(replica: &mut Replica, bytes: &[u8]) -> bool {
    let (text, version, held) = (replica.text(), replica.version(), replica.held_back());
    let accepts = replica.apply(bytes).is_ok();
    if !accepts {
        assert_eq!(replica.text(), text);
        assert_eq!(replica.version(), version);
        assert_eq!(replica.held_back(), held);
    }
    accepts
}
