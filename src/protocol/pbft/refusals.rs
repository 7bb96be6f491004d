//! Why a replica refuses a message: no correct replica or client sends it, or its proof is invalid.
//! Other messages that a replica ignores are only late, repeated or useless.

/// Declares a constant for each reason, and the list `ALL`.
macro_rules! reasons {
    ($($name:ident = $text:literal,)+) => {
        $(pub(super) const $name: &str = $text;)+
        pub(super) const ALL: &[&str] = &[$($name),+];
    };
}

reasons! {
    NOT_SIGNED = "a request that its client did not sign",
    BAD_SIGNATURE = "an invalid signature",
    BAD_AUTHENTICATOR = "an invalid authenticator",
    BAD_PROOFS = "a view change with invalid proofs",
    OTHER_DIGEST = "a digest that does not match the request",
    NOT_PRIMARY = "a pre-prepare from a replica that is not the primary",
    NULL_REQUEST = "a null request that is part of no new view",
    SECOND_REQUEST = "a second request for the same number",
    FEW_CHANGES = "a new view without enough view changes",
    BAD_CHANGE = "a new view with an invalid view change",
    WRONG_CHOICE = "a new view that does not match its view changes",
}
