//! What the connections of one node share.

use super::cluster::Cluster;
use super::log::log;
use super::node::Input;
use std::collections::BTreeMap;
use std::sync::mpsc::SyncSender;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use synod::base::NodeId;
use tokio::time::{Instant, sleep};

/// A refused node tries again at once, so a refusal is over after this time without another.
const REFUSAL_LASTS: Duration = Duration::from_secs(3);
/// The process looks at the clock this often. After a longer gap than `PAUSE_MIN`, it was paused.
const LOOK: Duration = Duration::from_millis(200);
const PAUSE_MIN: Duration = Duration::from_secs(1);

pub struct Site {
    pub cluster: Cluster,
    pub id: NodeId,
    pub inbox: SyncSender<Input>,
    refusals: Mutex<BTreeMap<String, Instant>>,
    /// The look before the last one.
    looked: Mutex<Instant>,
}

impl Site {
    pub fn start(cluster: Cluster, id: NodeId, inbox: SyncSender<Input>) -> Arc<Site> {
        let looked = Mutex::new(Instant::now());
        let site = Arc::new(Site { cluster, id, inbox, refusals: Mutex::default(), looked });
        let own = Arc::clone(&site);
        tokio::spawn(async move {
            loop {
                let before = Instant::now();
                sleep(LOOK).await;
                *own.looked.lock().expect("no holder panics") = before;
            }
        });
        site
    }

    /// Whether the process has just been paused. The requests that it finds then are old, and their clients have gone.
    pub fn was_paused(&self) -> bool {
        self.looked.lock().expect("no holder panics").elapsed() > PAUSE_MIN
    }

    /// Notes that one node refuses another, and logs that if it is news.
    pub fn note_refusal(&self, by: NodeId, of: NodeId, why: &str) {
        let sentence = format!("Node {by} refuses node {of}: {why}.");
        if !self.refusals().contains(&sentence) {
            log(&sentence);
        }
        self.refusals.lock().expect("no holder panics").insert(sentence, Instant::now());
    }

    pub fn refusals(&self) -> Vec<String> {
        let mut refusals = self.refusals.lock().expect("no holder panics");
        refusals.retain(|_, at| at.elapsed() < REFUSAL_LASTS);
        refusals.keys().cloned().collect()
    }
}
