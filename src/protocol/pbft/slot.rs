//! What a replica knows about one sequence number.

use super::{Certificate, Claim, Digest, Phase, PrePrepare, Request, Sealed, Vote};
use std::sync::Arc;

/// One sequence number of the log.
#[derive(Clone, Debug, Default)]
pub(super) struct Slot {
    /// The pre-prepare that was accepted in the present view.
    pub pre_prepare: Option<Arc<Sealed<PrePrepare>>>,
    /// The first prepare of each replica.
    pub prepares: Vec<Arc<Sealed<Vote>>>,
    /// The first commit of each replica.
    pub commits: Vec<Arc<Sealed<Vote>>>,
    /// `prepared` of section 4.2, in the present view.
    pub prepared: bool,
    /// `committed-local` of section 4.2, in the present view.
    pub committed: bool,
    /// Another replica has named another request for this number.
    pub conflict: bool,
    /// Proves that a request was prepared here, in the last view in which one was. View changes
    /// report it in the set P (section 4.4).
    pub certificate: Option<Arc<Certificate>>,
    /// With MACs: the requests that were pre-prepared here, each with its last view. View changes
    /// report them in the set Q.
    pub pre_prepared: Vec<Claim>,
}

impl Slot {
    /// The digest in the pre-prepare.
    pub fn digest(&self) -> Option<Digest> {
        self.pre_prepare.as_ref().map(|sealed| sealed.body().digest)
    }

    /// The request in the pre-prepare.
    pub fn request(&self) -> Option<&Arc<Request>> {
        self.pre_prepare.as_ref()?.body().request.as_ref()
    }

    pub fn votes(&self, phase: Phase) -> &[Arc<Sealed<Vote>>] {
        match phase {
            Phase::Prepare => &self.prepares,
            Phase::Commit => &self.commits,
        }
    }

    /// Whether there is a request here, or more than `faults` replicas vote for one.
    pub fn is_in_use(&self, faults: usize) -> bool {
        let most = self.prepares.len().max(self.commits.len());
        self.pre_prepare.is_some() || most > faults
    }

    /// Adds a vote. Returns whether it is the sender's first of this phase.
    pub fn add_vote(&mut self, vote: Arc<Sealed<Vote>>) -> bool {
        let votes = match vote.body().phase {
            Phase::Prepare => &mut self.prepares,
            Phase::Commit => &mut self.commits,
        };
        let is_first = votes.iter().all(|known| known.sender() != vote.sender());
        if is_first {
            votes.push(vote);
        }
        is_first
    }

    /// Discards the votes and what they proved in this view.
    pub fn discard_votes(&mut self) {
        self.prepares.clear();
        self.commits.clear();
        (self.prepared, self.committed) = (false, false);
    }

    /// Discards what belongs to the view that ends. What was proven in it stays.
    pub fn leave_view(&mut self) {
        self.discard_votes();
        self.pre_prepare = None;
        self.conflict = false;
    }

    /// Remembers that a request was pre-prepared here.
    pub fn add_pre_prepared(&mut self, ordered: &PrePrepare) {
        let PrePrepare { view, seq, digest, ref request } = *ordered;
        match self.pre_prepared.iter_mut().find(|claim| claim.digest == digest) {
            Some(claim) => claim.view = claim.view.max(view),
            None => {
                let request = request.clone();
                self.pre_prepared.push(Claim { seq, view, digest, request, proof: None });
            }
        }
        if self.pre_prepared.len() as u64 > Claim::VIEWS_KEPT {
            let claims = self.pre_prepared.iter().enumerate();
            if let Some((oldest, _)) = claims.min_by_key(|(_, claim)| claim.view) {
                self.pre_prepared.remove(oldest);
            }
        }
    }
}
