//! Starts all nodes of a cluster on this machine, each as a process that the user can kill.

use super::super::outcome::Exit;
use super::super::text::Text;
use super::super::{console, worker};
use super::cluster::{Cluster, DEFAULT_NODES};
use super::log::log;
use std::path::Path;
use std::process::{Command, Stdio};
use std::{env, io, thread};
use synod_harness::shell;

/// Returns when all nodes have ended. They end with this process.
pub fn serve(cluster: &Cluster, folder: &Path) -> Result<(), String> {
    let files = format!("The nodes keep their files in {}. Ctrl+C stops them.", folder.display());
    log(&files);
    let start = |id: usize| -> io::Result<()> {
        let mut words = ["serve", "--node", &id.to_string()].map(str::to_owned).to_vec();
        if cluster.list() != DEFAULT_NODES {
            words.extend(["--nodes".to_owned(), cluster.list()]);
        }
        let mut command = Command::new(env::current_exe()?);
        command.arg("locks").args(&words).arg("--data").arg(folder).stdin(Stdio::null());
        let status = command.envs([worker::parent_variable()]).status()?;
        // The node has said why it cannot run.
        if status.code() == Some(Exit::Unreadable as i32) {
            return Ok(());
        }
        words.extend(["--data".to_owned(), folder.display().to_string()]);
        let purpose = format!("Node {id} has ended ({status}). To start it again");
        console::eprint(&Text::new().command(&purpose, &shell::command("locks", &words)));
        Ok(())
    };
    thread::scope(|scope| {
        let nodes =
            Vec::from_iter((0..cluster.nodes.len()).map(|id| scope.spawn(move || start(id))));
        nodes.into_iter().flat_map(|node| node.join()).collect::<io::Result<()>>()
    })
    .map_err(|error| format!("cannot start a node: {error}"))?;
    Err("all nodes that this command has started have ended".to_owned())
}
