//! Leases (Live, section 5.2): while a lease runs, enough acceptors refuse other proposers that
//! none of them can finish phase 1. So the leader may answer reads from its own state.

use super::{Mutant, Options, Voters};
use crate::base::{Micros, NodeId};

/// The leader's side: its present request for a lease, and the lease that it has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Lease {
    request: u64,
    requested_at: Micros,
    /// Whether too few acceptors have granted the request so far.
    pending: bool,
    granted: Voters,
    /// When the lease ends, by the leader's own clock.
    pub until: Option<Micros>,
}

impl Lease {
    /// The number of the request that the next heartbeat carries. A request is repeated until it is
    /// granted, and the lease counts from when it was made first.
    pub fn request(&mut self, now: Micros) -> u64 {
        if !self.pending {
            self.request += 1;
            self.requested_at = now;
            self.pending = true;
            self.granted = Voters::default();
        }
        self.request
    }

    /// Counts an acceptor's grant. The lease begins once `needed` acceptors have granted the
    /// request.
    pub fn grant(
        &mut self,
        acceptor: NodeId,
        request: u64,
        needed: usize,
        now: Micros,
        options: &Options,
    ) {
        if !self.pending || request != self.request {
            return;
        }
        self.granted.insert(acceptor);
        if self.granted.len() >= needed {
            self.pending = false;
            // An acceptor grants the lease after it was requested, and keeps it for the same time by
            // its own clock. So the lease must not count from when the response arrives.
            let mut since = self.requested_at;
            if options.acts(Mutant::LeaseFromAnswer) {
                since = now;
            }
            self.until = Some(since + options.lease());
        }
    }
}

/// An acceptor's side: the lease that it has granted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Grant {
    /// The leader, unless the acceptor has forgotten it in a crash.
    pub leader: Option<NodeId>,
    /// When the lease ends, by the acceptor's own clock.
    pub until: Micros,
}

impl Grant {
    /// Whether the acceptor has to refuse `proposer`.
    pub fn excludes(self, proposer: NodeId, now: Micros, options: &Options) -> bool {
        self.leader != Some(proposer) && now < self.until && !options.acts(Mutant::LeaseNotHonoured)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lease_counts_from_its_first_request() {
        for (mutant, since) in [(None, 10), (Some(Mutant::LeaseFromAnswer), 90)] {
            let options = Options { mutant, ..Options::default() };
            let ms = Micros::from_ms;
            let mut lease = Lease::default();
            assert_eq!((lease.request(ms(10)), lease.request(ms(60))), (1, 1), "it is repeated");
            let mut grant = |acceptor, request, at| {
                lease.grant(NodeId(acceptor), request, 2, ms(at), &options);
                lease.until
            };
            assert_eq!(grant(0, 1, 80), None);
            assert_eq!(grant(0, 1, 85), None, "the same acceptor again");
            assert_eq!(grant(1, 7, 85), None, "another request");
            assert_eq!(grant(1, 1, 90), Some(ms(since) + options.lease()));
            assert_eq!(lease.request(ms(100)), 2);
        }
    }

    #[test]
    fn a_granted_lease_excludes_all_but_its_leader() {
        let options = Options::default();
        let grant = |leader| Grant { leader, until: Micros(9) };
        let excludes = |leader, now| grant(leader).excludes(NodeId(1), Micros(now), &options);
        assert!(excludes(Some(NodeId(0)), 8) && !excludes(Some(NodeId(0)), 9));
        assert!(excludes(None, 8) && !excludes(Some(NodeId(1)), 8));
    }
}
