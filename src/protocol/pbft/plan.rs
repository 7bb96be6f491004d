//! What a new view begins with (section 4.4). It follows from the view changes alone, so that every
//! backup can check the primary.

use super::{Checkpoint, Claim, Digest, Mutant, Request, Sealed, ViewChange};
use std::cmp::Reverse;
use std::sync::Arc;

/// What a new view begins with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Plan {
    /// The checkpoint that the view starts from. Its number is min-s of section 4.4.
    pub start: Checkpoint,
    /// The digests and requests for the numbers after min-s, up to max-s.
    pub chosen: Vec<(Digest, Option<Arc<Request>>)>,
}

/// The view changes of a new view: the set V.
pub(super) struct ViewChanges<'a> {
    pub changes: &'a [Arc<Sealed<ViewChange>>],
    pub quorum: usize,
    pub faults: usize,
    pub mutant: Option<Mutant>,
}

impl ViewChanges<'_> {
    /// With signatures (section 4.4): "the primary determines the sequence number min-s of the
    /// latest stable checkpoint in V and the highest sequence number max-s in a prepare message in
    /// V". Each number between them gets the request of the certificate with the highest view, or
    /// the null request if there is no certificate.
    pub fn plan_with_signatures(&self) -> Plan {
        let stable = self.changes.iter().map(|change| change.body().stable);
        let start = stable.max_by_key(|stable| stable.seq).unwrap_or_default();
        let chosen = (start.seq + 1..=self.max_s()).map(|seq| {
            let prepared = self.prepared(seq);
            let certificate = match self.mutant {
                Some(Mutant::LowestViewWins) => prepared.min_by_key(|claim| claim.view),
                _ => prepared.min_by_key(|claim| Reverse(claim.view)),
            };
            choice(certificate)
        });
        Plan { start, chosen: chosen.collect() }
    }

    /// With MACs: the decision procedure of Castro and Liskov 2002. `None` if these view changes do
    /// not decide everything yet.
    pub fn plan_with_macs(&self, window: u64) -> Option<Plan> {
        let start = self.start()?;
        let last = self.max_s().min(start.seq + window);
        let chosen = (start.seq + 1..=last).map(|seq| self.choose(seq));
        Some(Plan { start, chosen: chosen.collect::<Option<_>>()? })
    }

    /// The highest checkpoint that f + 1 replicas have, and that is not below the last stable
    /// checkpoint of 2f + 1.
    fn start(&self) -> Option<Checkpoint> {
        let all = self.changes.iter().flat_map(|change| &change.body().checkpoints);
        let possible = all.filter(|checkpoint| {
            self.count(|change| change.stable.seq <= checkpoint.seq) >= self.quorum
                && self.count(|change| change.checkpoints.contains(checkpoint)) > self.faults
        });
        possible.max_by_key(|checkpoint| checkpoint.seq).copied()
    }

    /// The request for number `seq`.
    ///
    /// - Condition A: a request that was prepared in some view, if 2f + 1 replicas have nothing
    ///   that contradicts it (A1), and f + 1 pre-prepared it in that view or later (A2).
    /// - Condition B: the null request, if 2f + 1 replicas prepared nothing.
    fn choose(&self, seq: u64) -> Option<(Digest, Option<Arc<Request>>)> {
        let lowest_wins = self.mutant == Some(Mutant::LowestViewWins);
        let mut candidates: Vec<&Claim> = self.prepared(seq).collect();
        // The highest view first. If a lower one also passes, it is the same request.
        candidates.sort_by_key(|claim| Reverse((claim.view, claim.digest)));
        if lowest_wins {
            candidates.reverse();
        }
        let is_open = |change: &ViewChange| change.stable.seq < seq;
        let found = candidates.into_iter().find(|claim| {
            let agrees = |own: &Claim| {
                own.view < claim.view || (own.view, own.digest) == (claim.view, claim.digest)
            };
            let a1 = self.count(|change| {
                let own = change.prepared.iter().find(|own| own.seq == seq);
                is_open(change) && own.is_none_or(agrees)
            });
            let a2 = self.count(|change| {
                change.pre_prepared.iter().any(|own| {
                    (own.seq, own.digest) == (seq, claim.digest) && own.view >= claim.view
                })
            });
            (a1 >= self.quorum || lowest_wins)
                && (a2 > self.faults || self.mutant == Some(Mutant::ProofsUnchecked))
        });
        let nothing = self
            .count(|change| is_open(change) && change.prepared.iter().all(|own| own.seq != seq));
        (found.is_some() || nothing >= self.quorum).then(|| choice(found))
    }

    /// How many view changes have a property.
    fn count(&self, has: impl Fn(&ViewChange) -> bool) -> usize {
        self.changes.iter().filter(|change| has(change.body())).count()
    }

    /// What the view changes report as prepared.
    fn claims(&self) -> impl Iterator<Item = &Claim> {
        self.changes.iter().flat_map(|change| &change.body().prepared)
    }

    /// What they report as prepared for one number.
    fn prepared(&self, seq: u64) -> impl Iterator<Item = &Claim> {
        self.claims().filter(move |claim| claim.seq == seq)
    }

    /// The highest number that they report as prepared.
    fn max_s(&self) -> u64 {
        self.claims().map(|claim| claim.seq).max().unwrap_or_default()
    }
}

/// The digest and the request of a claim, or the null request.
fn choice(claim: Option<&Claim>) -> (Digest, Option<Arc<Request>>) {
    claim.map_or((Digest::NULL, None), |claim| (claim.digest, claim.request.clone()))
}
