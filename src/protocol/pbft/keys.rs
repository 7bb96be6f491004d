//! The keys of a run. Signatures and MACs are real.
//!
//! All keys follow from the run's seed. A correct replica signs only with its own key, and a faulty
//! one also with the keys of its allies. The simulation does not hide keys: the code of a node
//! simply does not use those of others.

use super::cache::SignatureCache;
use super::{Authentication, Digest, Party, Proof};
use crate::base::{ClientId, DebugDisplay, Display, Identity, NodeId};
use ed25519_dalek::{Signature, Signer, SigningKey};
use hmac::KeyInit;
use hmac::block_api::HmacCore;
use hmac::digest::block_api::{Buffer, FixedOutputCore};
use sha2::Sha256;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// An HMAC that has hashed its key. Without the buffer that `hmac::Hmac` adds, a MAC takes a quarter less time.
type MacKey = HmacCore<Sha256>;

/// The keys of one run. A client's keys are made when they are first needed.
#[derive(Display, DebugDisplay)]
#[display("Keys of {replicas} replicas")]
pub struct Keys {
    seed: u64,
    auth: Authentication,
    secret: Digest,
    replicas: usize,
    signing: Vec<SigningKey>,
    /// The key that replicas i and j share, at `i * replicas + j`.
    shared: Vec<MacKey>,
    clients: Mutex<BTreeMap<ClientId, Arc<ClientKeys>>>,
    verified: Mutex<SignatureCache>,
}

struct ClientKeys {
    signing: Option<SigningKey>,
    /// The keys that the client shares with the replicas, in their order.
    shared: Vec<MacKey>,
}

/// The keys of at most this many clients are kept.
const CLIENTS_KEPT: usize = 512;

thread_local! {
    /// The newest keys. Many runs with one seed, as in a hunt, use the same ones.
    static LAST: RefCell<Option<Arc<Keys>>> = const { RefCell::new(None) };
}

impl Keys {
    /// The keys for a run with this seed.
    pub(super) fn of(seed: u64, replicas: usize, auth: Authentication) -> Arc<Keys> {
        LAST.with_borrow_mut(|last| {
            let same =
                |keys: &&Arc<Keys>| (keys.seed, keys.replicas, keys.auth) == (seed, replicas, auth);
            if let Some(keys) = last.as_ref().filter(same) {
                return Arc::clone(keys);
            }
            let keys = Arc::new(Keys::new(seed, replicas, auth));
            *last = Some(Arc::clone(&keys));
            keys
        })
    }

    fn new(seed: u64, replicas: usize, auth: Authentication) -> Keys {
        let secret = Digest::of(&("keys", seed));
        let mut keys = Keys {
            seed,
            auth,
            secret,
            replicas,
            signing: Vec::new(),
            shared: Vec::new(),
            clients: Mutex::default(),
            verified: Mutex::new(SignatureCache::new(replicas)),
        };
        match auth {
            Authentication::Signatures => {
                keys.signing = keys.parties().map(|party| keys.signing_key(party)).collect();
            }
            Authentication::Macs => {
                keys.shared = keys.parties().flat_map(|party| keys.shared_keys(party)).collect();
            }
        }
        keys
    }

    /// The replicas as owners of keys.
    fn parties(&self) -> impl Iterator<Item = Party> + use<> {
        NodeId::first(self.replicas).map(Party::Replica)
    }

    /// How many replicas have keys.
    pub(super) fn replicas(&self) -> usize {
        self.replicas
    }

    fn signing_key(&self, party: Party) -> SigningKey {
        SigningKey::from_bytes(&Digest::of(&("sign", self.secret, party)).0)
    }

    /// The keys that a party shares with the replicas, in their order.
    fn shared_keys(&self, party: Party) -> Vec<MacKey> {
        let shared_key = |replica: Party| -> MacKey {
            let key = ("share", self.secret, party.min(replica), party.max(replica));
            // An HMAC key may have any length, so this never fails.
            MacKey::new_from_slice(&Digest::of(&key).0)
                .unwrap_or_else(|_| MacKey::new(&Default::default()))
        };
        self.parties().map(shared_key).collect()
    }

    fn client(&self, client: ClientId) -> Arc<ClientKeys> {
        let mut clients = lock(&self.clients);
        if let Some(keys) = clients.get(&client) {
            return Arc::clone(keys);
        }
        let party = Party::Client(client);
        let keys = Arc::new(match self.auth {
            Authentication::Signatures => {
                ClientKeys { signing: Some(self.signing_key(party)), shared: Vec::new() }
            }
            Authentication::Macs => ClientKeys { signing: None, shared: self.shared_keys(party) },
        });
        if clients.len() >= CLIENTS_KEPT {
            clients.clear();
        }
        clients.insert(client, Arc::clone(&keys));
        keys
    }

    /// Proves to all replicas that `signer` sends `content`.
    pub(super) fn prove(&self, signer: Party, content: &Digest) -> Proof {
        let authenticator = |keys: &[MacKey]| {
            Proof::Authenticator(keys.iter().map(|key| mac(key, content)).collect())
        };
        match (self.auth, signer) {
            (Authentication::Signatures, _) => self.sign(signer, content),
            (Authentication::Macs, Party::Replica(id)) => {
                let row = self.shared.chunks(self.replicas).nth(id.index());
                authenticator(row.unwrap_or_default())
            }
            (Authentication::Macs, Party::Client(id)) => authenticator(&self.client(id).shared),
        }
    }

    /// Proves to one party that `signer` sends `content`.
    pub(super) fn prove_to(&self, to: Party, signer: Party, content: &Digest) -> Proof {
        match self.auth {
            Authentication::Signatures => self.sign(signer, content),
            Authentication::Macs => {
                self.mac(signer, to, content).map_or(Proof::None, |tag| Proof::Mac(to, tag))
            }
        }
    }

    /// Calls `act` with a party's signing key, if it has one.
    fn with_signing_key<T>(&self, party: Party, act: impl FnOnce(&SigningKey) -> T) -> Option<T> {
        match party {
            Party::Replica(id) => self.signing.get(id.index()).map(act),
            Party::Client(id) => self.client(id).signing.as_ref().map(act),
        }
    }

    fn sign(&self, signer: Party, content: &Digest) -> Proof {
        // Ed25519 is deterministic: the same content gets the same signature.
        if let Some(signature) = lock(&self.verified).get(signer, content) {
            return Proof::Signature(*signature);
        }
        let signature = self.with_signing_key(signer, |key| key.sign(&content.0).to_bytes());
        // It is valid for the key's owner. A forger names another sender, so its receivers find no entry.
        if let Some(signature) = &signature {
            lock(&self.verified).put(signer, content, signature);
        }
        signature.map_or(Proof::None, Proof::Signature)
    }

    /// The MAC of `content` under the key that two parties share.
    fn mac(&self, one: Party, other: Party, content: &Digest) -> Option<u128> {
        match (one, other) {
            (Party::Replica(a), Party::Replica(b)) if b.index() < self.replicas => {
                let key = self.shared.get(a.index() * self.replicas + b.index())?;
                Some(mac(key, content))
            }
            (Party::Client(client), Party::Replica(id))
            | (Party::Replica(id), Party::Client(client)) => {
                Some(mac(self.client(client).shared.get(id.index())?, content))
            }
            _ => None,
        }
    }

    /// Whether `proof` proves to `receiver` that `sender` sent `content`.
    pub(super) fn is_valid(
        &self,
        sender: Party,
        receiver: Party,
        content: &Digest,
        proof: &Proof,
    ) -> bool {
        let claimed = match (self.auth, proof, receiver) {
            (Authentication::Signatures, Proof::Signature(signature), _) => {
                return self.verify(sender, content, signature);
            }
            (Authentication::Macs, Proof::Mac(to, claimed), _) if *to == receiver => Some(claimed),
            (Authentication::Macs, Proof::Authenticator(tags), Party::Replica(id)) => {
                tags.get(id.index())
            }
            _ => None,
        };
        claimed.is_some_and(|claimed| self.mac(sender, receiver, content) == Some(*claimed))
    }

    fn verify(&self, sender: Party, content: &Digest, bytes: &[u8; 64]) -> bool {
        if lock(&self.verified).get(sender, content) == Some(bytes) {
            return true;
        }
        let signature = Signature::from_bytes(bytes);
        // The stricter check guards against weak keys. No party chooses its key here.
        let verifies = |key: &SigningKey| key.verify(&content.0, &signature).is_ok();
        let is_valid = self.with_signing_key(sender, verifies) == Some(true);
        if is_valid {
            lock(&self.verified).put(sender, content, bytes);
        }
        is_valid
    }
}

/// Locks a cache. It is still valid after another thread has panicked.
fn lock<T>(cache: &Mutex<T>) -> MutexGuard<'_, T> {
    cache.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The first 128 bits of the HMAC.
fn mac(key: &MacKey, content: &Digest) -> u128 {
    let mut code = Default::default();
    key.clone().finalize_fixed_core(&mut Buffer::<MacKey>::new(&content.0), &mut code);
    code.first_chunk().map_or(0, |half| u128::from_le_bytes(*half))
}

/// The keys of a run, as a field of its options. No scenario contains them. They follow from the
/// seed and the other options, so they never tell two values apart.
#[derive(Clone, Debug, Default, Identity)]
#[identity()]
pub struct KeyRing(pub(super) Option<Arc<Keys>>);

#[cfg(test)]
mod tests {
    use super::*;
    use hmac::{Hmac, Mac};

    #[test]
    fn the_same_content_gets_the_same_signature() {
        let (seed, content) = (77, Digest::of(&"again"));
        let signer = Party::Replica(NodeId(1));
        let keys = Keys::of(seed, 4, Authentication::Signatures);
        let first = keys.prove(signer, &content);
        assert!(keys.is_valid(signer, Party::Replica(NodeId(2)), &content, &first));
        let again = Keys::of(seed, 4, Authentication::Signatures);
        assert!(Arc::ptr_eq(&keys, &again), "the keys are cached");
        assert_eq!(again.prove(signer, &content), first);
        let uncached = Keys::new(seed, 4, Authentication::Signatures);
        assert_eq!(uncached.prove(signer, &content), first);
        let other = Keys::of(seed + 1, 4, Authentication::Signatures);
        assert_ne!(other.prove(signer, &content), first);
        assert!(!other.is_valid(signer, Party::Replica(NodeId(2)), &content, &first));
    }

    #[test]
    fn a_signature_that_was_just_made_needs_no_check() {
        let (mut keys, content) = (Keys::new(3, 4, Authentication::Signatures), Digest::of(&"new"));
        let [signer, other] = [1, 2].map(|id| Party::Replica(NodeId(id)));
        let proof = keys.prove(signer, &content);
        // Without keys, each check fails.
        keys.signing.clear();
        assert!(keys.is_valid(signer, other, &content, &proof));
        assert!(!keys.is_valid(other, signer, &content, &proof));
        assert!(!keys.is_valid(signer, other, &content, &proof.corrupted()));
    }

    #[test]
    fn proofs_convince_only_their_receivers() {
        let content = Digest::of(&"content");
        let replica = |id| Party::Replica(NodeId(id));
        let parties = [replica(0), replica(1), replica(2), replica(3), Party::Client(7)];
        for auth in [Authentication::Signatures, Authentication::Macs] {
            let keys = Keys::new(1, 4, auth);
            let other_run = Keys::new(2, 4, auth);
            for signer in parties {
                let proof = keys.prove(signer, &content);
                for receiver in parties.into_iter().take(4).filter(|party| *party != signer) {
                    assert!(keys.is_valid(signer, receiver, &content, &proof));
                    assert!(!keys.is_valid(signer, receiver, &Digest::of(&"other"), &proof));
                    assert!(!keys.is_valid(signer, receiver, &content, &proof.corrupted()));
                    assert!(!other_run.is_valid(signer, receiver, &content, &proof));
                    for claimed in parties.into_iter().filter(|claimed| *claimed != signer) {
                        assert!(!keys.is_valid(claimed, receiver, &content, &proof));
                    }
                }
            }
            let reply = keys.prove_to(Party::Client(7), replica(2), &content);
            assert!(keys.is_valid(replica(2), Party::Client(7), &content, &reply));
            let for_all = auth == Authentication::Signatures;
            assert_eq!(keys.is_valid(replica(2), Party::Client(8), &content, &reply), for_all);
        }
    }

    /// The first test vector of RFC 8032 and the second of RFC 4231.
    #[test]
    fn signatures_and_macs_follow_the_standards() {
        let hex = |text: &str| -> Vec<u8> {
            let pairs = text.as_bytes().chunks(2).map(|pair| std::str::from_utf8(pair));
            pairs.map(|pair| u8::from_str_radix(pair.expect("ASCII"), 16).expect("hex")).collect()
        };
        let secret = hex("9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60");
        let key = SigningKey::from_bytes(&secret.try_into().expect("32 bytes"));
        let public = hex("d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a");
        assert_eq!(key.verifying_key().to_bytes().to_vec(), public);
        let signature = key.sign(b"").to_bytes();
        assert!(key.verify(b"", &Signature::from_bytes(&signature)).is_ok());
        assert_eq!(signature[..8], hex("e5564300c360ac72")[..]);
        let mut mac = Hmac::<Sha256>::new_from_slice(b"Jefe").expect("any length");
        mac.update(b"what do ya want for nothing?");
        let code = mac.finalize().into_bytes();
        assert_eq!(code[..8], hex("5bdcc146bf60754e")[..]);
    }

    #[test]
    fn a_mac_is_the_first_half_of_the_standard_hmac() {
        let content = Digest::of(&"content");
        let standard = Hmac::<Sha256>::new_from_slice(b"key").expect("any length");
        let expected = standard.chain_update(content.0).finalize().into_bytes();
        let key = MacKey::new_from_slice(b"key").expect("any length");
        assert_eq!(mac(&key, &content).to_le_bytes(), expected[..16]);
    }
}
