//! Runs one node as a process. One thread has the core and the disk, and another has all sockets.
//! Both carry the heartbeats. So neither writes to the terminal (`log.rs`), or lists all locks (`listing.rs`).

use super::super::host::driver::Clock;
use super::cluster::Cluster;
use super::command::{Command, Response};
use super::files::Files;
use super::force::Order;
use super::journal::Seat;
use super::log::log;
use super::replica::{self, Message, OPEN_MAX, Output, Replica};
use super::report::Report;
use super::site::Site;
use super::{http, listener, peers};
use std::hash::{BuildHasher, RandomState};
use std::net::SocketAddr;
use std::path::Path;
use std::sync::{Arc, mpsc};
use std::{io, thread};
use synod::base::NodeId;
use synod_harness::shell;
use tokio::net::{TcpListener, TcpSocket};
use tokio::sync::oneshot;

const REPAIR: &str = ". To repair the node, rename the file, and start the node: it copies the entries of the others, once \
    they all run. Do not delete the file.";
const REPAIR_ALONE: &str = ". No other node has its grants. To start empty, stop all holders of locks, and rename the file. \
    Tokens then begin at 1 again.";

pub enum Input {
    Message(NodeId, Message),
    Request(oneshot::Sender<Response>, Command),
    /// Asks for a report, with or without details.
    Report(oneshot::Sender<Report>, bool),
    Force(oneshot::Sender<()>, Order),
}

/// Returns only with an error.
pub fn serve(cluster: Cluster, id: NodeId, folder: &Path) -> Result<(), String> {
    let (address, nodes) = (cluster.nodes[id.index()], cluster.nodes.len());
    let path = folder.join(format!("node-{id}.journal"));
    let repair = if nodes == 1 { REPAIR_ALONE } else { REPAIR };
    let stop = |error: io::Error| {
        let advice = if error.kind() == io::ErrorKind::InvalidData { repair } else { "" };
        format!("node {id} stops: {}: {error}{advice}", path.display())
    };
    let runtime = super::runtime()?;
    let handle = runtime.handle().clone();
    let _context = handle.enter();
    let socket = listen(address)
        .map_err(|error| format!("node {id} cannot listen at {address}: {error}"))?;
    let (files, seed) = (Files::open(&path).map_err(stop)?, RandomState::new().hash_one(()));
    let seat = Seat { node: id, nodes };
    let mut warning = None;
    let replica = Replica::start(replica::options(), files, seat, seed, |it| warning = Some(it));
    if replica.is_ok() {
        // Scripts wait for this line, so it comes first.
        log(&format!("Node {id} listens at {address}, as process {}.", std::process::id()));
    }
    warning.inspect(|warning| log(&format!("Node {id} {warning}: {}", path.display())));
    let mut replica = replica.map_err(stop)?;
    // In another terminal, a command without the nodes might reach another cluster.
    replica.name_command(shell::command("locks force-start", &["--nodes".into(), cluster.list()]));

    let (sender, inbox) = mpsc::sync_channel(OPEN_MAX);
    let site = Site::start(cluster, id, sender);
    let link = |to| (to != id).then(|| peers::link(Arc::clone(&site), to));
    let links: Vec<_> = NodeId::first(nodes).map(link).collect();
    let router = http::router(Arc::clone(&site));
    thread::spawn(move || runtime.block_on(listener::serve(socket, router)));

    let emit = |output: Output<oneshot::Sender<Response>>| match output {
        Output::Send(to, message) => {
            if let Some(link) = &links[to.index()] {
                link.send(message);
            }
        }
        Output::Respond(caller, response) => drop(caller.send(response)),
        Output::Refuse(other, why) => site.note_refusal(id, other, &why),
        Output::Log(line) => log(&line),
    };
    let clock = Clock::start();
    loop {
        let first = clock.wait(&inbox, replica.next_deadline());
        for input in first.into_iter().chain(inbox.try_iter()).take(OPEN_MAX) {
            match input {
                Input::Message(from, message) => {
                    replica.receive(from, message, clock.now()).map_err(stop)?
                }
                Input::Report(caller, details) => drop(caller.send(replica.report(details))),
                Input::Force(caller, Order { without }) => {
                    if caller.send(()).is_ok() {
                        replica.force(without, clock.now());
                    }
                }
                // The client has gone while this thread waited for the disk.
                Input::Request(caller, Command::Acquire(_)) if caller.is_closed() => {}
                Input::Request(caller, command) => replica.request(caller, command, clock.now()),
            }
        }
        replica.fire_timers(clock.now());
        replica.flush(emit).map_err(stop)?;
    }
}

fn listen(address: SocketAddr) -> io::Result<TcpListener> {
    let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
    // A node must get its port back at once after a crash. On Windows, this option would let two processes share it.
    socket.set_reuseaddr(cfg!(unix))?;
    socket.bind(address)?;
    // After an election all clients connect at once.
    socket.listen(listener::CONNECTIONS_MAX as u32)
}
