//! Decides when annotations are repaired: data beside the text, which the caller keeps and merges.
//!
//! A digest does for them what the version does for the text. Digests have no order, so a tab remembers the ones whose
//! annotations it has: its own earlier ones, and those of answers. Any other digest is a reason to ask.

use super::{Message, Tab};

/// A forgotten digest costs one more question.
const KNOWN_MAX: usize = 64;

/// What a message says about its sender's annotations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Summary {
    /// A hash of all of them.
    pub digest: i64,
    /// Whether all of them travel with the message. The sender adds them, and the receiver merges them before `receive`.
    pub is_whole: bool,
}

impl Summary {
    /// The summary in a heartbeat.
    pub fn new(digest: i64) -> Summary {
        Summary { digest, is_whole: false }
    }
}

impl Tab {
    /// Tells the tab the digest of the caller's annotations. Call it after each change of them.
    #[doc(hidden)]
    pub fn set_digest(&mut self, digest: i64) {
        if self.digest.replace(digest) != Some(digest) {
            self.learn(digest);
        }
    }

    pub(super) fn summary(&self, is_whole: bool) -> Option<Summary> {
        self.digest.map(|digest| Summary { digest, is_whole })
    }

    /// Handles the summary of a message. A question to us has the time of its answer.
    pub(super) fn hear_summary(&mut self, message: &Message, answer_at: Option<u64>) {
        let (Some(ours), Some(theirs)) = (self.digest, message.summary) else { return };
        if theirs.is_whole {
            self.learn(theirs.digest);
        }
        if theirs.digest != ours {
            self.annotations_at = self.annotations_at.or(answer_at);
        } else if theirs.is_whole {
            // Another tab has sent everything that we could send.
            self.annotations_at = None;
        }
        let is_known = self.known_digests.contains(&theirs.digest);
        if let Some(peer) = self.peer(message.from) {
            peer.set_open_digest((theirs.digest != ours && !is_known).then_some(theirs.digest));
        }
    }

    /// Records that we have all annotations with this digest.
    fn learn(&mut self, digest: i64) {
        self.known_digests.retain(|&known| known != digest);
        self.known_digests.insert(0, digest);
        self.known_digests.truncate(KNOWN_MAX);
        for peer in &mut self.peers {
            peer.open_digest.take_if(|open| *open == digest);
        }
    }
}
