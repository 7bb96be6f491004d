//! Signatures and MACs: the proofs of who sent a message.

use crate::base::{ClientId, DebugDisplay, DescribeChoices, NodeId, Schema};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::hash::{Hash, Hasher};

/// How replicas and clients authenticate their messages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[derive(Serialize, Deserialize, DescribeChoices, Schema)]
#[serde(rename_all = "snake_case")]
pub enum Authentication {
    /// A replica can show a message to others, and they can check who sent it.
    ///
    /// Castro and Liskov 1999.
    #[default]
    #[describe("Ed25519 signatures")]
    Signatures,
    /// Each pair of replicas shares a key, so what convinces one replica convinces no other.
    ///
    /// Castro and Liskov 2002.
    #[describe("HMAC-SHA256 authenticators (fast)")]
    Macs,
}

/// The owner of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Party {
    /// A replica. A twin has the number of the replica that it copies.
    Replica(NodeId),
    /// A client.
    Client(ClientId),
}

/// A proof of who sent a message.
#[derive(Clone, PartialEq, Eq, DebugDisplay)]
pub enum Proof {
    /// No proof.
    None,
    /// An Ed25519 signature. It convinces everybody who sees it.
    Signature([u8; 64]),
    /// The first 128 bits of an HMAC-SHA256 under the key that sender and receiver share. It
    /// convinces only this receiver.
    Mac(Party, u128),
    /// One such MAC for each replica: an authenticator (Castro and Liskov 2002).
    Authenticator(Box<[u128]>),
}

impl Proof {
    /// An invalid copy: some bits are inverted.
    pub(super) fn corrupted(&self) -> Proof {
        match self {
            Proof::None => Proof::None,
            Proof::Signature(bytes) => {
                let mut bytes = *bytes;
                bytes[40] ^= 0x55;
                Proof::Signature(bytes)
            }
            Proof::Mac(to, tag) => Proof::Mac(*to, !tag),
            Proof::Authenticator(tags) => {
                Proof::Authenticator(tags.iter().map(|tag| !tag).collect())
            }
        }
    }
}

impl Hash for Proof {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Proof::None => 0u8.hash(state),
            Proof::Signature(bytes) => {
                1u8.hash(state);
                let words = bytes.as_chunks::<8>().0.iter();
                words.for_each(|word| state.write_u64(u64::from_le_bytes(*word)));
            }
            Proof::Mac(to, tag) => (2u8, to, tag).hash(state),
            Proof::Authenticator(tags) => (3u8, tags).hash(state),
        }
    }
}

impl fmt::Display for Proof {
    /// The first bytes.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let hex = |bytes: &[u8]| bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>();
        f.write_str(&match self {
            Proof::None => "nothing".to_owned(),
            Proof::Signature(bytes) => hex(&bytes[..6]),
            Proof::Mac(_, tag) => hex(&tag.to_le_bytes()[..6]),
            Proof::Authenticator(tags) => {
                let each = tags.iter().map(|tag| hex(&tag.to_le_bytes()[..2]));
                each.collect::<Vec<_>>().join(" ")
            }
        })
    }
}
