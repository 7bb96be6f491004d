//! Clients' requests. A node executes them at once, without waiting for other nodes.

use super::edits::entries;
use super::op::{DOCUMENT_MAX, Delete, Insert, Op, Refusal, Reply};
use super::state::{Out, Sequence};
use super::{Change, ClientEdit, Message, Milestone, Rule};
use crate::base::{ClientId, RequestId, explain};
use crate::text::{Bias, Edit, Replica};
use std::sync::Arc;

/// The kind of an edit, and its changes to the text.
type Edited = (ClientEdit, Vec<Change>);

impl Sequence {
    /// A client edits or reads this node's copy. The node answers at once, and waits for no other node.
    pub(super) fn on_request(&mut self, id: RequestId, op: &Op, out: &mut Out) {
        // A retry gets the same response, and is not executed again.
        match self.sessions.get(&id.client) {
            Some((serial, reply)) if *serial == id.serial => {
                explain::applied(Rule::RepeatResponse);
                return out.reply(id, reply.clone());
            }
            Some((serial, _)) if *serial > id.serial => {
                return out.ignore("a request older than the client's latest");
            }
            _ => {}
        }
        let reply = match self.execute(id.client, op) {
            Ok(_) if matches!(op, Op::Read) => Reply::Text(self.document.text().into()),
            Ok(edited) => {
                self.publish(id, edited, out);
                Reply::Done { len: self.document.len() as u32, cursor: self.cursor(id.client) }
            }
            Err(refusal) => {
                explain::applied(Rule::RefuseEdit);
                Reply::Refused(refusal)
            }
        };
        let sessions = Arc::make_mut(&mut self.sessions);
        sessions.insert(id.client, (id.serial, reply.clone()));
        out.reply(id, reply);
    }

    /// The position of a client's cursor. It starts at the end of the text.
    pub(super) fn cursor(&mut self, client: ClientId) -> u32 {
        let anchor = self.cursors.get(&client).copied();
        let found = anchor.and_then(|anchor| Arc::make_mut(&mut self.document).resolve(&anchor));
        found.map_or(self.document.len(), |extent| extent.chars) as u32
    }

    fn execute(&mut self, client: ClientId, op: &Op) -> Result<Option<Edited>, Refusal> {
        match op {
            Op::Insert(Insert { at, text }) => {
                let at = at.unwrap_or_else(|| self.cursor(client));
                if self.document.history_len() >= DOCUMENT_MAX as u64 {
                    return Err(Refusal::Full);
                }
                let document = Arc::make_mut(&mut self.document);
                let done = document.insert(at as usize, text);
                done.map_err(|_| refusal(document, at, 0))?;
                self.move_cursor(client, at as usize + text.chars().count());
                let change = Change { at, deleted: 0, text: Arc::clone(text) };
                Ok(Some((ClientEdit::Insert, vec![change])))
            }
            Op::Delete(Delete { at, len }) => {
                let (at, len) = match at {
                    Some(at) => (*at, *len),
                    None => {
                        let cursor = self.cursor(client);
                        let at = cursor.saturating_sub(*len);
                        (at, cursor - at)
                    }
                };
                let document = Arc::make_mut(&mut self.document);
                let done = document.delete(at as usize, len as usize);
                done.map_err(|_| refusal(document, at, len))?;
                self.move_cursor(client, at as usize);
                let change = Change { at, deleted: len, text: "".into() };
                Ok(Some((ClientEdit::Delete, vec![change])))
            }
            Op::Undo => {
                let patches = Arc::make_mut(&mut self.document).undo();
                let changes: Vec<Change> = patches.iter().map(Change::of).collect();
                Ok(Some((ClientEdit::Undo, changes)))
            }
            Op::Move(to) => {
                self.move_cursor(client, (*to as usize).min(self.document.len()));
                Ok(None)
            }
            Op::Read => Ok(None),
        }
    }

    /// Moves a client's cursor. It is anchored to the letter before it, so it follows others'
    /// edits.
    fn move_cursor(&mut self, client: ClientId, at: usize) {
        let anchor = Arc::make_mut(&mut self.document).anchor(at, Bias::Before);
        if let Ok(anchor) = anchor {
            Arc::make_mut(&mut self.cursors).insert(client, anchor);
        }
    }

    /// Reports a client's edit, and sends it to the other nodes.
    fn publish(&mut self, request: RequestId, edited: Option<Edited>, out: &mut Out) {
        let Some((how, changes)) = edited else { return };
        let edits: Arc<[Edit]> = Arc::make_mut(&mut self.document).take_edits().into();
        if edits.is_empty() {
            return; // Nothing to erase, or to undo.
        }
        debug_assert!(
            edits.iter().all(|edit| edit.id.replica == self.document.name()),
            "a node publishes only edits under its own name"
        );
        // Each request is one undo step.
        Arc::make_mut(&mut self.document).seal_step();
        self.update_version();
        explain::note("wrote", || entries(&self.known).collect::<Vec<_>>());
        out.milestone(Milestone::Wrote {
            request,
            how,
            changes: changes.into(),
            edits: Arc::clone(&edits),
        });
        if self.options.push {
            for other in &self.others {
                out.send(other.node, Message::Edits(Arc::clone(&edits)));
            }
        }
    }
}

/// Why the document refuses an edit.
fn refusal(document: &Replica, at: u32, len: u32) -> Refusal {
    let (end, held) = (u64::from(at) + u64::from(len), document.len() as u32);
    match end > u64::from(held) {
        true => Refusal::BeyondEnd { end, len: held },
        false => Refusal::Full,
    }
}
