//! Why a replica refuses a message: no correct replica or client sends it, or its proof is invalid.
//! Other messages that a replica ignores are only late, repeated or useless.

use super::Rule;
use crate::base::explain;

/// Declares a constant for each reason, the list `ALL`, and their rules in the same order.
macro_rules! reasons {
    ($($name:ident, $rule:ident = $text:literal,)+) => {
        $(pub(super) const $name: &str = $text;)+
        pub(super) const ALL: &[&str] = &[$($name),+];
        const RULES: &[Rule] = &[$(Rule::$rule),+];
    };
}

reasons! {
    NOT_SIGNED, RefuseUnsignedRequest = "a request that its client did not sign",
    BAD_SIGNATURE, RefuseBadSignature = "an invalid signature",
    BAD_AUTHENTICATOR, RefuseBadAuthenticator = "an invalid authenticator",
    BAD_PROOFS, RefuseBadProofs = "a view change with invalid proofs",
    OTHER_DIGEST, RefuseOtherDigest = "a digest that does not match the request",
    NOT_PRIMARY, RefuseNotPrimary = "a pre-prepare from a replica that is not the primary",
    NULL_REQUEST, RefuseNullRequest = "a null request that is part of no new view",
    SECOND_REQUEST, RefuseSecondRequest = "a second request for the same number",
    FEW_CHANGES, RefuseFewChanges = "a new view without enough view changes",
    BAD_CHANGE, RefuseBadChange = "a new view with an invalid view change",
    WRONG_CHOICE, RefuseWrongChoice = "a new view that does not match its view changes",
}

/// Names the rule by which a replica ignores a message, if that is a refusal.
#[track_caller]
pub(super) fn name_rule(reason: &str) {
    if let Some(place) = ALL.iter().position(|refusal| *refusal == reason) {
        explain::applied(Rule::RefuseMessage);
        explain::applied(RULES[place]);
    }
}
