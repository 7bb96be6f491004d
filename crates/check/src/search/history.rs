//! The input of a search.

use super::model::Model;
use synod_types::{ClientId, Micros};

/// An operation as its client saw it.
#[derive(Clone, Debug)]
pub struct Call<O, R> {
    /// The client. If it calls at the instant of its last return, the two operations keep that order.
    pub client: ClientId,
    /// The operation.
    pub op: O,
    /// The time of the call.
    pub called: Micros,
    /// The time and the content of the response. `None` for a pending operation, which may take effect later or never.
    pub returned: Option<(Micros, R)>,
}

/// A history of calls to a model.
pub type History<M> = [Call<<M as Model>::Op, <M as Model>::Outcome>];
