//! Measures three nodes of `synod locks` beside three of etcd, on Linux. Prints; decides nothing.
//!
//! The arguments are the program `synod` and a new folder for the nodes' files. `QUICK=1` leaves out the million locks.
//! With another `synod` as a third argument, it only compares the pairs per second of the two programs.

mod clients;
mod nodes;

use clients::{Client, Etcd, Result, Synod};
use nodes::Nodes;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};
use std::{env, fs};
use tokio::task::{JoinSet, LocalSet};

const WARM_UP: Duration = Duration::from_secs(1);
const MEASURED: Duration = Duration::from_secs(3);
const KILLS: usize = 10;
/// The two systems take turns this often, and each row is the median run.
const ROUNDS: usize = 3;

/// The number of clients, whether they share one lock, and whether they ask the leader.
type Row = (usize, bool, bool);
const ROWS: [Row; 6] = [
    (1, false, true),
    (16, false, true),
    (256, false, true),
    (16, true, true),
    (256, true, true),
    (16, false, false),
];

/// The seconds for which this process has used a core.
fn own_time() -> Result<f64> {
    let statistics = fs::read_to_string("/proc/self/schedstat")?;
    Ok(statistics.split(' ').next().unwrap_or_default().parse::<f64>()? / 1e9)
}

async fn connect_all<C: Client>(nodes: &Nodes, count: usize, leads: bool) -> Result<Vec<C>> {
    let (leader, _) = nodes.leader::<C>().await?;
    // A follower needs time to hear from the leader.
    tokio::time::sleep(WARM_UP / 4).await;
    let mut clients = Vec::new();
    while clients.len() < count {
        clients.push(C::connect(nodes.ports[(leader + usize::from(!leads)) % 3], leads).await?);
    }
    Ok(clients)
}

/// Returns the number of pairs that end in the measured time, and a line for the table.
async fn throughput<C: Client>(
    nodes: Nodes,
    (count, is_shared, leads): Row,
) -> Result<(usize, String)> {
    let clients = connect_all::<C>(&nodes, count, leads).await?;
    let (start, used) = (Instant::now(), own_time()?);
    let mut tasks = JoinSet::new();
    for (index, mut client) in clients.into_iter().enumerate() {
        tasks.spawn_local(async move {
            let (name, mut times) = (format!("client-{index}"), Vec::new());
            loop {
                let asked = Instant::now();
                client.pair(&name, if is_shared { "shared" } else { &name }).await?;
                match start.elapsed() {
                    now if now > WARM_UP + MEASURED => return Result::Ok(times),
                    now if now > WARM_UP => times.push(asked.elapsed().as_secs_f64() * 1e3),
                    _ => {}
                }
            }
        });
    }
    let mut times = tasks.join_all().await.into_iter().collect::<Result<Vec<_>>>()?.concat();
    times.sort_by(f64::total_cmp);
    let (median, tail) = (times[times.len() / 2], times[times.len() * 99 / 100]);
    let rate = times.len() as f64 / MEASURED.as_secs_f64();
    let load = 100.0 * (own_time()? - used) / start.elapsed().as_secs_f64();
    let line = format!(
        "{rate:6.0} pairs/s, median {median:7.2} ms, 99th {tail:7.2} ms, clients {load:2.0} % of a core"
    );
    Ok((times.len(), line))
}

async fn failover<C: Client>(mut nodes: Nodes) -> Result<String> {
    let mut times = Vec::new();
    for _ in 0..KILLS {
        let (leader, _) = nodes.leader::<C>().await?;
        // The restarted node needs time to hear from the leader.
        tokio::time::sleep(WARM_UP).await;
        let killed = Instant::now();
        nodes.kill(leader)?;
        nodes.leader::<C>().await?.1.pair("client", "lock").await?;
        times.push(killed.elapsed().as_millis());
        nodes.restart(leader)?;
    }
    times.sort_unstable();
    Ok(format!("median {} ms, longest {} ms", times[KILLS / 2], times[KILLS - 1]))
}

async fn million_locks(nodes: Nodes) -> Result<()> {
    for step in 1..=5 {
        let mut tasks = JoinSet::new();
        for (index, mut client) in
            connect_all::<Synod>(&nodes, 250, true).await?.into_iter().enumerate()
        {
            tasks.spawn_local(async move {
                for round in 0..800 {
                    let name = format!("{step}-{index}-{round}");
                    client.pair(&name, &name).await?;
                }
                Result::Ok(())
            });
        }
        let (mut memory, mut file) = (0.0, 0.0);
        while !tasks.is_empty() {
            if let Ok(Some(ended)) =
                tokio::time::timeout(Duration::from_millis(50), tasks.join_next()).await
            {
                ended??;
            }
            let now = nodes.sizes()?;
            (memory, file) = (now.0.max(memory), now.1.max(file));
        }
        println!("  up to {:7}: memory {memory:.1} MB, file {file:.2} MB", step * 200_000);
    }
    Ok(())
}

fn title((count, is_shared, leads): Row) -> String {
    let locks = if is_shared { "on one lock" } else { "each with its own lock" };
    format!("{count} clients at {}, {locks}", if leads { "the leader" } else { "a follower" })
}

async fn compare(programs: [&str; 2], folder: &Path) -> Result<()> {
    for row in ROWS {
        println!("{}", title(row));
        let mut runs = [Vec::new(), Vec::new()];
        for _ in 0..ROUNDS {
            for (program, runs) in programs.iter().zip(&mut runs) {
                runs.push(throughput::<Synod>(Nodes::synod(program, folder)?, row).await?);
            }
        }
        let [first, other] = runs.map(|mut runs| {
            runs.sort();
            runs.swap_remove(ROUNDS / 2)
        });
        let ratio = first.0 as f64 / other.0 as f64;
        println!("  first {}\n  other {}\n  ratio {ratio:6.2}", first.1, other.1);
    }
    Ok(())
}

async fn measure(program: &str, folder: &Path) -> Result<()> {
    let version = Command::new("etcd").arg("--version").output().ok();
    let version =
        version.and_then(|it| Some(String::from_utf8(it.stdout).ok()?.lines().next()?.to_owned()));
    println!(
        "{}",
        version.as_deref().unwrap_or("There is no etcd in PATH, so only Synod is measured.")
    );
    for row in ROWS {
        println!("{}", title(row));
        let (mut ours, mut theirs) = (Vec::new(), Vec::new());
        for _ in 0..ROUNDS {
            ours.push(throughput::<Synod>(Nodes::synod(program, folder)?, row).await?);
            if version.is_some() {
                theirs.push(throughput::<Etcd>(Nodes::etcd(folder)?, row).await?);
            }
        }
        for (name, mut runs) in [("Synod", ours), ("etcd ", theirs)] {
            runs.sort();
            runs.get(ROUNDS / 2).inspect(|(_, line)| println!("  {name} {line}"));
        }
    }
    println!("from the leader's kill to the next pair, {KILLS} times");
    println!("  Synod {}", failover::<Synod>(Nodes::synod(program, folder)?).await?);
    if version.is_some() {
        println!("  etcd  {}", failover::<Etcd>(Nodes::etcd(folder)?).await?);
    }
    if env::var_os("QUICK").is_none() {
        println!("the largest node over a million locks, each with a new client and a new name");
        million_locks(Nodes::synod(program, folder)?).await?;
    }
    Ok(())
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    let tasks = LocalSet::new();
    match &env::args().collect::<Vec<_>>()[1..] {
        [program, folder] => tasks.run_until(measure(program, Path::new(folder))).await,
        [program, folder, other] => {
            tasks.run_until(compare([program, other], Path::new(folder))).await
        }
        _ => Err("the arguments are the program, a new folder, and perhaps another program".into()),
    }
}
