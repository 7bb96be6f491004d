//! Three processes of one service, on loopback.

use crate::clients::{Client, Result};
use std::fs;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

pub struct Nodes {
    commands: Vec<Command>,
    processes: Vec<Child>,
    /// Where the clients connect.
    pub ports: [u16; 3],
    folder: PathBuf,
}

fn free_ports<const N: usize>() -> [u16; N] {
    let listeners = [(); N].map(|()| TcpListener::bind("127.0.0.1:0").expect("a free port"));
    listeners.each_ref().map(|listener| listener.local_addr().expect("its address").port())
}

impl Nodes {
    pub fn synod(program: &str, folder: &Path) -> Result<Nodes> {
        let ports = free_ports();
        let nodes = ports.map(|port| format!("127.0.0.1:{port}")).join(",");
        Nodes::start(ports, folder, |id| {
            let mut command = Command::new(program);
            command.args(["locks", "serve", "--node", &id.to_string(), "--nodes", &nodes]);
            command.arg("--data").arg(folder).env_remove("SYNOD_LOCKS_SECRET");
            command
        })
    }

    /// With etcd's defaults, which include the sync.
    pub fn etcd(folder: &Path) -> Result<Nodes> {
        let ports: [u16; 6] = free_ports();
        let urls = ports.map(|port| format!("http://127.0.0.1:{port}"));
        let members = [0, 1, 2].map(|id| format!("n{id}={}", urls[3 + id])).join(",");
        Nodes::start([ports[0], ports[1], ports[2]], folder, |id| {
            let (name, client, peer) = (format!("n{id}"), &urls[id], &urls[3 + id]);
            let mut command = Command::new("etcd");
            command.args(["--name", &name, "--initial-cluster", &members]);
            command.args(["--listen-client-urls", client, "--advertise-client-urls", client]);
            command.args(["--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer]);
            command.arg("--data-dir").arg(folder.join(name));
            command
        })
    }

    fn start(ports: [u16; 3], folder: &Path, command: impl Fn(usize) -> Command) -> Result<Nodes> {
        fs::create_dir(folder)?;
        let commands = (0..3).map(command).collect();
        let mut nodes = Nodes { commands, processes: Vec::new(), ports, folder: folder.to_owned() };
        for command in &mut nodes.commands {
            nodes.processes.push(command.stderr(Stdio::null()).spawn()?);
        }
        Ok(nodes)
    }

    /// Returns the leader, and a client of it.
    pub async fn leader<C: Client>(&self) -> Result<(usize, C)> {
        let start = Instant::now();
        while start.elapsed() < Duration::from_secs(30) {
            for (id, port) in self.ports.into_iter().enumerate() {
                let connected =
                    tokio::time::timeout(Duration::from_secs(1), C::connect(port, true));
                if let Ok(Ok(client)) = connected.await {
                    return Ok((id, client));
                }
            }
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        Err("no node leads".into())
    }

    pub fn kill(&mut self, id: usize) -> Result<()> {
        self.processes[id].kill()?;
        Ok(self.processes[id].wait().map(drop)?)
    }

    pub fn restart(&mut self, id: usize) -> Result<()> {
        self.processes[id] = self.commands[id].spawn()?;
        Ok(())
    }

    /// The largest resident memory of a node, and its largest file, in MB.
    pub fn sizes(&self) -> Result<(f64, f64)> {
        let (mut memory, mut file) = (0.0, 0.0);
        for process in &self.processes {
            let status = fs::read_to_string(format!("/proc/{}/status", process.id()))?;
            let kib = status.split_whitespace().skip_while(|word| *word != "VmRSS:").nth(1);
            memory = f64::max(memory, kib.ok_or("no VmRSS")?.parse::<f64>()? * 1024e-6);
        }
        for entry in fs::read_dir(&self.folder)?.flatten().filter_map(|entry| entry.metadata().ok())
        {
            file = f64::max(file, entry.len() as f64 / 1e6);
        }
        Ok((memory, file))
    }
}

impl Drop for Nodes {
    fn drop(&mut self) {
        (0..self.processes.len()).for_each(|id| drop(self.kill(id)));
        let _ = fs::remove_dir_all(&self.folder);
    }
}
