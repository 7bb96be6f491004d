//! What messages cost to send and to check. Messages that carry a request seal only its digest, so
//! the request is added here.

use super::{Body, Claim, Message, Request, Sealed, ViewChange};
use crate::base::Cost;
use std::ops::Add;

/// The receiver computes the sealed digest itself, so it is not sent.
const DIGEST_BYTES: u32 = 32;

pub(super) fn of_message(message: &Message) -> Cost {
    match message {
        Message::Relay(request) => of_request(request),
        Message::PrePrepare(sealed) => {
            let request = sealed.body().request.as_deref();
            of(sealed) + request.map(of_request).unwrap_or_default()
        }
        Message::Vote(sealed) => of(sealed),
        Message::Checkpoint(sealed) => of(sealed),
        Message::ViewChange(sealed) => of_view_change(sealed),
        Message::NewView(sealed) => {
            let body = sealed.body();
            let changes = body.changes.iter().map(|change| of_view_change(change));
            let chosen = body.pre_prepares.iter().map(|each| of(each));
            changes.chain(chosen).fold(of_seal(sealed), Cost::add)
        }
        Message::State(sealed) => of(sealed),
        Message::Note(sealed) => of(sealed),
    }
}

fn of<T: Body>(sealed: &Sealed<T>) -> Cost {
    of_seal(sealed) + Cost::of(sealed.body())
}

/// The cost of the sender's name and the proof.
fn of_seal<T: Body>(sealed: &Sealed<T>) -> Cost {
    let seal = Cost::of(sealed);
    let bytes = seal.bytes.saturating_sub(DIGEST_BYTES);
    Cost { bytes, proofs: 1 }
}

fn of_request(request: &Request) -> Cost {
    Cost::of(request).with_proofs(1)
}

/// The cost of a view change with its certificates.
fn of_view_change(sealed: &Sealed<ViewChange>) -> Cost {
    let body = sealed.body();
    let votes = |claim: &Claim| claim.proof.as_ref().map_or(0, |it| 1 + it.prepares.len());
    let proofs = body.proof.len() + body.prepared.iter().map(votes).sum::<usize>();
    of(sealed).with_proofs(1 + proofs)
}
