//! The rules that a node names as it applies them. Authors' files select events by these names, so they must stay.

use crate::base::{DescribeChoices, Schema};

/// What a node has just done.
#[derive(Clone, Copy, DescribeChoices, Schema)]
#[schemars(rename = "LockRule", rename_all = "snake_case")]
pub(super) enum Rule {
    /// It refuses a release, for example by the wrong holder or with the wrong token.
    RefuseRelease,
    /// It refuses a try, because the client would have to wait.
    RefuseBusyLock,
    /// It grants a lock to a client from its queue.
    GrantToWaiter,
    /// It applies a renewal.
    RenewSession,
    /// It refuses a renewal.
    RefuseRenewal,
    /// As leader, it restarts a lease, because a waiting client has repeated its request.
    RestartLeaseOnRetry,
    /// As leader, it finds that a lease has timed out.
    ProposeExpiry,
    /// As leader, it finds that a wait has timed out.
    ProposeEndOfWait,
    /// An expiry has no effect, because the session was renewed or has already ended.
    IgnoreOutdatedExpiry,
}
