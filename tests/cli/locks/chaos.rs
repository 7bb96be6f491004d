//! Real nodes are killed, paused and cut off from each other, and one at a time loses its disk.
//!
//! Each link between two nodes goes through a proxy, which can stall it. Clients never release a lock, and no lease ends.
//! So each second grant of a lock is a fault. `SYNOD_SEED` and `SYNOD_RUNS` choose the faults; the timing is the machine's.

use super::seeds::seeds;
use super::{Api, Cluster, HANG_LIMIT, SECRET};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use std::{fs, thread};
use synod::base::{Context, Draws, NodeId};

const ROUNDS: usize = 4;
const PAUSE: Duration = Duration::from_millis(20);

/// Whether each node is cut off from all others.
type Cuts = Arc<Vec<AtomicBool>>;

/// Passes the connections at `listener` to a node. It puts that node's `list` into each request, because each has its own.
fn proxy(listener: TcpListener, to: SocketAddr, list: String, cuts: Cuts, ends: [usize; 2]) {
    let pump = move |from: &mut dyn Read, mut to: &TcpStream| {
        let mut bytes = [0; 16 << 10];
        while let Ok(count @ 1..) = from.read(&mut bytes) {
            // What a stalled link has taken arrives later, also after its sender has lost its disk.
            while ends.iter().any(|id| cuts[*id].load(Relaxed)) {
                thread::park_timeout(PAUSE);
            }
            if to.write_all(&bytes[..count]).is_err() {
                break;
            }
        }
        to.shutdown(Shutdown::Both)
    };
    let connect = move |near: TcpStream| -> io::Result<()> {
        let (mut reader, far) = (BufReader::new(&near), TcpStream::connect(to)?);
        near.set_nodelay(true).and(far.set_nodelay(true))?;
        let lines = (&mut reader).lines().map_while(Result::ok).take_while(|it| !it.is_empty());
        let head = Vec::from_iter(lines.filter(|line| !line.starts_with("synod-nodes")));
        let head = format!("{}\r\nsynod-nodes: {list}\r\n\r\n", head.join("\r\n"));
        thread::scope(|scope| {
            scope.spawn(|| pump(&mut &far, &near));
            pump(&mut head.as_bytes().chain(reader), &far)
        })
    };
    for near in listener.incoming().flatten() {
        let connect = connect.clone();
        thread::spawn(move || connect(near));
    }
}

/// The token of each granted lock, and what has gone wrong.
#[derive(Default)]
struct Ledger {
    tokens: BTreeMap<u64, u64>,
    /// The lock after all that are known as taken. The response to a grant may be lost.
    free: u64,
    faults: Vec<String>,
}

/// Asks one node for the newest granted lock and for a free one, in turn.
fn contend(api: &Api, node: usize, ledger: &Mutex<Ledger>, is_over: &AtomicBool) {
    for turn in (0..).take_while(|_| !is_over.load(Relaxed)) {
        let (lock, newest) = {
            let Ledger { tokens, free, .. } = &*ledger.lock().unwrap();
            let held = tokens.keys().last().filter(|_| turn % 2 == 0);
            (*held.unwrap_or(free), tokens.values().max().copied())
        };
        let client = format!("{node}-{turn}");
        let wish = json!({ "client": client, "lock": lock.to_string(), "wait_ms": 0, "ttl_ms": 3_600_000 });
        let response = api.send(node, "/acquire", &api.headers(), &wish.to_string());
        if let Some((200 | 409, _)) = response {
            let free = &mut ledger.lock().unwrap().free;
            *free = (lock + 1).max(*free);
        }
        if let Some((200, grant)) = response {
            let (token, ledger) = (grant["token"].as_u64().unwrap(), &mut *ledger.lock().unwrap());
            if let Some(first) = ledger.tokens.insert(lock, token) {
                ledger.faults.push(format!("lock {lock} has the tokens {first} and {token}"));
            } else if Some(token) <= newest {
                ledger.faults.push(format!("token {token} follows {newest:?}"));
            }
        }
        thread::park_timeout(2 * PAUSE);
    }
}

struct World {
    cluster: Cluster,
    rng: Draws,
    /// The nodes as each node knows them: its own address, and proxies.
    lists: Vec<String>,
    cuts: Cuts,
    counts: BTreeMap<&'static str, u64>,
}

impl World {
    fn new(seed: u64, nodes: usize) -> World {
        let cluster = Cluster::stopped(nodes, SECRET);
        let cuts = Cuts::new((0..nodes).map(|_| AtomicBool::new(false)).collect());
        let (addresses, mut listeners) = (&cluster.api.addresses, Vec::new());
        let mut address = |from: usize, to: usize| {
            if from == to {
                return addresses[to].to_string();
            }
            listeners.push((TcpListener::bind("127.0.0.1:0").unwrap(), from, to));
            listeners.last().unwrap().0.local_addr().unwrap().to_string()
        };
        let list = |from| Vec::from_iter((0..nodes).map(|to| address(from, to))).join(",");
        let lists = Vec::from_iter((0..nodes).map(list));
        for (listener, from, to) in listeners {
            let (address, list, cuts) = (addresses[to], lists[to].clone(), Arc::clone(&cuts));
            thread::spawn(move || proxy(listener, address, list, cuts, [from, to]));
        }
        World {
            cluster,
            rng: Context::rng_of(seed, NodeId(0)),
            lists,
            cuts,
            counts: BTreeMap::new(),
        }
    }

    fn draw(&mut self, count: usize) -> usize {
        self.rng.between(0, count as u64 - 1) as usize
    }

    /// Lets the clients work. No assertion depends on this time.
    fn linger(&mut self) {
        thread::park_timeout(Duration::from_millis(self.rng.between(200, 2_500)));
    }

    fn harm(&mut self, id: usize) {
        let fault = ["kills", "pauses", "partitions"][self.draw(3)];
        match fault {
            "kills" => self.cluster.nodes[id] = None,
            "pauses" if self.cluster.nodes[id].is_some() => self.cluster.signal(id, "STOP"),
            _ => self.cuts[id].store(true, Relaxed),
        }
        *self.counts.entry(fault).or_default() += 1;
    }

    fn mend(&mut self, id: usize) {
        self.cuts[id].store(false, Relaxed);
        if self.cluster.nodes[id].is_some() {
            return self.cluster.signal(id, "CONT");
        }
        let line = self.cluster.launch(id, &format!("SYNOD_LOCKS_NODES={}", self.lists[id]));
        assert!(line.contains("listens at"), "{line}");
    }

    /// Some nodes fall behind. Then they are left with a node that has lost its disk, and others fail at random.
    fn round(&mut self, ledger: &Mutex<Ledger>) {
        let mut ids = Vec::from_iter(0..self.lists.len());
        (1..ids.len()).for_each(|place| ids.swap(place, self.draw(place + 1)));
        let (behind, gone) = ids[1..].split_at(ids.len() / 2);
        behind.iter().for_each(|id| self.harm(*id));
        let (start, grants) = (Instant::now(), || ledger.lock().unwrap().tokens.len());
        let wanted = grants() + 10;
        while grants() < wanted {
            assert!(start.elapsed() < HANG_LIMIT, "a majority grants nothing");
            thread::park_timeout(PAUSE);
        }
        gone.iter().for_each(|id| self.harm(*id));
        self.cluster.nodes[ids[0]] = None;
        for extension in ["journal", "lock"] {
            let name = format!("data/node-{}.{extension}", ids[0]);
            fs::remove_file(self.cluster.folder.path().join(name)).unwrap();
        }
        *self.counts.entry("lost disks").or_default() += 1;
        behind.iter().chain(&ids[..1]).for_each(|id| self.mend(*id));
        // An empty node that gave up on a silent one after some seconds would do so here.
        (0..3).for_each(|_| self.linger());
        for _ in 0..3 {
            let [better, worse] = [self.draw(ids.len()), self.draw(ids.len())];
            self.mend(better);
            self.harm(worse);
            self.linger();
        }
    }

    /// Ends all faults, and waits until each node has applied a new grant. Returns how long that has taken.
    fn heal(&mut self, round: usize) -> Duration {
        let (start, ids) = (Instant::now(), 0..self.lists.len());
        ids.clone().for_each(|id| self.mend(id));
        let api = &self.cluster.api;
        let wish =
            json!({ "client": "healer", "lock": format!("round-{round}"), "ttl_ms": 3_600_000 });
        let (node, grant) = api.call_at(0, "/acquire", &wish);
        assert!(grant["token"].is_u64(), "{grant}");
        let report = |id| api.send(id, "/node", &api.headers(), "").unwrap_or_default().1;
        let last = api.call_at(node, "/node", &Value::Null).1["applied"].as_u64();
        while ids.clone().any(|id| report(id)["applied"].as_u64() < last) {
            assert!(start.elapsed() < HANG_LIMIT, "{:?}", Vec::from_iter(ids.map(report)));
            thread::park_timeout(PAUSE);
        }
        start.elapsed()
    }
}

#[test]
#[ignore = "slow"]
fn no_lock_has_two_holders_and_the_cluster_returns() {
    for seed in seeds(1).take(20) {
        let mut world = World::new(seed, [3, 5][seed as usize % 2]);
        world.heal(0);
        let (ledger, is_over) = (Arc::<Mutex<Ledger>>::default(), Arc::<AtomicBool>::default());
        let clients = Vec::from_iter((0..world.lists.len()).map(|node| {
            let (api, ledger, is_over) =
                (world.cluster.api.clone(), ledger.clone(), is_over.clone());
            thread::spawn(move || contend(&api, node, &ledger, &is_over))
        }));
        let mut slowest = Duration::ZERO;
        for round in 1..=ROUNDS {
            world.round(&ledger);
            assert_eq!(ledger.lock().unwrap().faults, [""; 0], "seed {seed}");
            slowest = slowest.max(world.heal(round));
        }
        is_over.store(true, Relaxed);
        clients.into_iter().for_each(|client| client.join().unwrap());
        let Ledger { tokens, faults, .. } = &*ledger.lock().unwrap();
        assert_eq!(*faults, [""; 0], "seed {seed}");
        let status = world.cluster.api.call("/status", &Value::Null);
        for (lock, token) in tokens {
            let mut locks = status["locks"].as_array().unwrap().iter();
            let held = locks.find(|it| it["lock"].as_str() == Some(&lock.to_string()));
            assert_eq!(
                held.map(|it| &it["holders"][0]["token"]),
                Some(&json!(token)),
                "seed {seed}"
            );
        }
        println!(
            "seed {seed}: {} grants, {:?}, back within {slowest:?}",
            tokens.len(),
            world.counts
        );
    }
}
