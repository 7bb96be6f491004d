//! Why a replica refuses a message: no correct replica or client sends it, or its proof is invalid.
//! Other messages that a replica ignores are only late, repeated or useless.

use crate::base::explain;

/// Declares a constant for each reason, the list `ALL`, and the names of their rules in the same order.
macro_rules! reasons {
    ($($name:ident, $rule:literal = $text:literal,)+) => {
        $(pub(super) const $name: &str = $text;)+
        pub(super) const ALL: &[&str] = &[$($name),+];
        const RULES: &[&str] = &[$($rule),+];
    };
}

reasons! {
    NOT_SIGNED, "refuse_unsigned_request" = "a request that its client did not sign",
    BAD_SIGNATURE, "refuse_bad_signature" = "an invalid signature",
    BAD_AUTHENTICATOR, "refuse_bad_authenticator" = "an invalid authenticator",
    BAD_PROOFS, "refuse_bad_proofs" = "a view change with invalid proofs",
    OTHER_DIGEST, "refuse_other_digest" = "a digest that does not match the request",
    NOT_PRIMARY, "refuse_not_primary" = "a pre-prepare from a replica that is not the primary",
    NULL_REQUEST, "refuse_null_request" = "a null request that is part of no new view",
    SECOND_REQUEST, "refuse_second_request" = "a second request for the same number",
    FEW_CHANGES, "refuse_few_changes" = "a new view without enough view changes",
    BAD_CHANGE, "refuse_bad_change" = "a new view with an invalid view change",
    WRONG_CHOICE, "refuse_wrong_choice" = "a new view that does not match its view changes",
}

/// Names the rule by which a replica ignores a message, if that is a refusal.
pub(super) fn name_rule(reason: &str) {
    if let Some(place) = ALL.iter().position(|refusal| *refusal == reason) {
        explain::rule("refuse_message");
        explain::rule(RULES[place]);
    }
}
