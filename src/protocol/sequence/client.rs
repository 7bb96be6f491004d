//! The state of a client, and the built-in workloads.

use super::op::{Delete, Insert, Op, Refusal, Reply};
use crate::base::{ClientId, Draws, Judgement, explain};

/// What a client remembers.
#[derive(Clone, Debug, Default)]
pub struct Memory {
    /// The length of the text in the last response.
    len: u32,
}

impl Memory {
    /// What the client concludes from a response.
    pub(super) fn judge(&mut self, reply: Option<&Reply>) -> Judgement {
        explain::reached();
        match reply {
            None => return Judgement::Wait,
            Some(Reply::Done { len, .. }) => self.len = *len,
            Some(Reply::Text(text)) => {
                self.len = text.chars().count().try_into().unwrap_or(u32::MAX)
            }
            Some(Reply::Refused(why)) => {
                if let Refusal::BeyondEnd { len, .. } = why {
                    self.len = *len;
                }
                return Judgement::Refused(why.to_string());
            }
        }
        Judgement::Done
    }
}

/// The names of the workloads.
pub(super) const WORKLOADS: &[&str] = &["typing", "one_place", "revising"];

/// The words that clients type. Each client starts at a different word.
#[rustfmt::skip]
const WORDS: [&str; 24] = [
    "every ", "harbour ", "keeps ", "a ", "lamp ", "for ", "late ", "ships, ", "and ", "nobody ",
    "asks ", "which ", "of ", "them ", "came ", "first. ", "Tides ", "write ", "over ", "sand; ",
    "we ", "read ", "what ", "remains. ",
];

/// `typing`: writes words at a cursor, deletes some letters, and sometimes moves the cursor.
/// `one_place`: all clients write at the start. `revising`: deletes and undoes as much as it
/// writes, so that the text stays short.
pub(super) fn workload(
    workload: usize,
    memory: &Memory,
    client: ClientId,
    n: u64,
    rng: &mut Draws,
) -> Op {
    let part = rng.between(0, 99);
    let place = rng.between(0, u64::from(memory.len)) as u32;
    let word = (u64::from(client) * 5 + n) % WORDS.len() as u64;
    let text = WORDS[word as usize].into();
    let typed = Op::Insert(Insert { at: None, text });
    let erased = Op::Delete(Delete { at: None, len: 1 + part as u32 % 6 });
    match (workload, part) {
        (1, 0..50) => Op::Move(0),
        (1, 50..95) => typed,
        (1, _) => Op::Read,
        (2, 0..35) => typed,
        (2, 35..65) => erased,
        (2, 65..75) => Op::Undo,
        (_, 0..68) => typed,
        (_, 68..82) => erased,
        (_, 82..97) => Op::Move(place),
        _ => Op::Read,
    }
}
