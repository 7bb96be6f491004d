//! The resources that locks protect. A resource knows nothing about locks, leases or clients. It
//! only refuses a write with an outdated token (Kleppmann, *How to do distributed locking*, 2016;
//! Burrows, *Chubby*, 2006, section 2.4, on sequencers).

use super::trie::HashTrie;
use std::sync::Arc;

/// A protected resource.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Resource {
    pub value: Option<i64>,
    /// The greatest token that it has seen.
    pub token: u64,
}

/// All protected resources.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Resources {
    trie: HashTrie<Arc<str>, Resource>,
}

impl Resources {
    /// The resource with this name. It is empty before the first write.
    pub fn get(&self, name: &str) -> Resource {
        self.trie.get(name).copied().unwrap_or_default()
    }

    /// Writes a value. If `fenced` is set and the token is outdated, it returns the newest token
    /// instead.
    pub fn write(
        &mut self,
        name: &Arc<str>,
        token: u64,
        value: i64,
        fenced: bool,
    ) -> Result<(), u64> {
        let newest = self.get(name).token;
        if fenced && token < newest {
            return Err(newest);
        }
        let resource = self.trie.entry(name, Resource::default);
        resource.value = Some(value);
        resource.token = newest.max(token);
        Ok(())
    }

    /// All resources that were ever written.
    pub fn iter(&self) -> impl Iterator<Item = (&Arc<str>, &Resource)> {
        self.trie.iter()
    }
}
