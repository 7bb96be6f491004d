//! What a new view begins with (section 4.4). It follows from the view changes alone, so that every
//! backup can check the primary.

use super::{Checkpoint, Claim, Digest, Mutant, Request, Sealed, ViewChange};
use crate::base::explain;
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
            let mut certificate = self.prepared(seq).min_by_key(|claim| Reverse(claim.view));
            if self.mutant == Some(Mutant::LowestViewWins) {
                let lowest = self.prepared(seq).min_by_key(|claim| claim.view);
                explain::left_out(|| lowest.map(|it| it.digest) != certificate.map(|it| it.digest));
                certificate = lowest;
            }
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

    /// The request for number `seq`: one that meets conditions A1 and A2, or else the null request if
    /// condition B holds.
    fn choose(&self, seq: u64) -> Option<(Digest, Option<Arc<Request>>)> {
        let mut candidates: Vec<&Claim> = self.prepared(seq).collect();
        // The highest view first. If a lower one also passes, it is the same request.
        candidates.sort_by_key(|claim| Reverse((claim.view, claim.digest)));
        let correct = candidates.iter().find(|claim| self.a1(claim) && self.a2(claim));
        let found = match self.mutant {
            Some(Mutant::LowestViewWins) => candidates.iter().rfind(|claim| self.a2(claim)),
            Some(Mutant::ProofsUnchecked) => candidates.iter().find(|claim| self.a1(claim)),
            _ => correct,
        };
        explain::left_out(|| found.map(|it| it.digest) != correct.map(|it| it.digest));
        (found.is_some() || self.b(seq)).then(|| choice(found.copied()))
    }

    /// Condition A1: 2f + 1 replicas have prepared nothing that contradicts the claim.
    fn a1(&self, claim: &Claim) -> bool {
        let agrees = |own: &Claim| {
            own.view < claim.view || (own.view, own.digest) == (claim.view, claim.digest)
        };
        let agreeing = self.count(|change| {
            let own = change.prepared.iter().find(|own| own.seq == claim.seq);
            change.stable.seq < claim.seq && own.is_none_or(agrees)
        });
        agreeing >= self.quorum
    }

    /// Condition A2: f + 1 replicas have pre-prepared the claim's request, in its view or a later one.
    fn a2(&self, claim: &Claim) -> bool {
        let confirms = |own: &Claim| {
            (own.seq, own.digest) == (claim.seq, claim.digest) && own.view >= claim.view
        };
        self.count(|change| change.pre_prepared.iter().any(confirms)) > self.faults
    }

    /// Condition B: 2f + 1 replicas have prepared nothing for number `seq`.
    fn b(&self, seq: u64) -> bool {
        let has_nothing = |change: &ViewChange| {
            change.stable.seq < seq && change.prepared.iter().all(|own| own.seq != seq)
        };
        self.count(has_nothing) >= self.quorum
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
