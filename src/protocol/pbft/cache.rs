//! A cache of valid signatures.

use super::{Digest, Party};

/// Signatures that their owner has made, or that were found valid. So thirty replicas, or a replay,
/// need not verify them again. An entry holds signer, content and signature, so that the cache
/// gives the same answer as a check. It changes only how long a run takes.
///
/// The cache is set-associative. A set discards its oldest entry when it is full.
pub(super) struct SignatureCache {
    /// The number of sets. In a view change of many replicas, each has prepared hundreds of
    /// requests and checks the same votes for every other.
    sets: usize,
    places: Vec<Option<(Party, Digest, [u8; 64])>>,
}

impl SignatureCache {
    /// The entries of one set.
    const WAYS: usize = 8;

    pub(super) fn new(replicas: usize) -> SignatureCache {
        SignatureCache { sets: (4 * replicas * replicas).clamp(512, 4096), places: Vec::new() }
    }

    /// The index at which the set for `content` begins.
    fn set(&self, content: &Digest) -> usize {
        usize::from(u16::from_le_bytes([content.0[0], content.0[1]])) % self.sets
            * SignatureCache::WAYS
    }

    /// The valid signature of this signer under this content, if the cache has it.
    pub(super) fn get(&self, signer: Party, content: &Digest) -> Option<&[u8; 64]> {
        let set = self.places.iter().skip(self.set(content)).take(SignatureCache::WAYS);
        let mut found = set.flatten().filter(|it| (it.0, &it.1) == (signer, content));
        found.next().map(|(.., signature)| signature)
    }

    pub(super) fn put(&mut self, signer: Party, content: &Digest, signature: &[u8; 64]) {
        if self.places.is_empty() {
            self.places.resize(self.sets * SignatureCache::WAYS, None);
        }
        let from = self.set(content);
        if let Some(set) = self.places.get_mut(from..from + SignatureCache::WAYS) {
            set.rotate_right(1);
            set[0] = Some((signer, *content, *signature));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::NodeId;

    /// In a view change of many replicas, the same signatures are checked again and again.
    #[test]
    fn signatures_of_one_set_do_not_displace_each_other() {
        let (mut known, content) = (SignatureCache::new(4), Digest::of(&1u8));
        let signer = |id| Party::Replica(NodeId(id));
        (0..4).for_each(|id| known.put(signer(id), &content, &[id as u8; 64]));
        for id in 0..8 {
            let expected = (id < 4).then_some([id as u8; 64]);
            assert_eq!(known.get(signer(id), &content).copied(), expected);
            assert_eq!(known.get(signer(id), &Digest::of(&2u8)), None);
        }
    }
}
