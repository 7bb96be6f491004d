//! `synod locks status`: shows the nodes, the holders and the queues.

use super::super::console;
use super::super::text::{HEADING, LITERAL, Text};
use super::client::{ATTEMPT_MAX, Client, LEADER_TIMEOUT, Row};
use super::command::{Command, LockStatus, Party, Response};
use super::report::Report;
use serde_json::json;
use std::time::Duration;
use synod::protocol::locks::Mode;

/// Without a leader it shows the nodes, and fails.
pub async fn show(mut client: Client, as_json: bool) -> Result<(), String> {
    let mut locks = read_locks(&mut client, ATTEMPT_MAX).await;
    let mut rows = client.survey("/node").await;
    // A majority may still elect a leader.
    if locks.is_err() && 2 * rows.iter().flat_map(|row| &row.report).count() > rows.len() {
        locks = read_locks(&mut client, LEADER_TIMEOUT - ATTEMPT_MAX).await;
        rows = client.survey("/node").await;
    }
    let led = rows.iter().flat_map(|row| &row.report).filter(|it| it.leader.is_some());
    let newest = led.max_by_key(|report| report.term).filter(|_| locks.is_ok());
    let (node, leader) =
        newest.and_then(|it| it.leader.zip(it.nodes.get(it.leader?.index()))).unzip();
    if as_json {
        let is_silent = |row: &&Row| row.trouble.as_ref().is_some_and(|it| it.error.is_none());
        let silent = Vec::from_iter(rows.iter().filter(is_silent).map(|row| row.address));
        let held = locks.as_ref().ok();
        console::print_json_line(
            &json!({ "leader": leader, "silent": silent, "nodes": rows, "locks": held }),
        )?;
        return locks.map(drop);
    }
    let text = node.zip(leader).map_or_else(Text::new, |(node, leader)| {
        let text = Text::new().plain(&format!("The leader is node {node}, at "));
        text.styled(LITERAL, &leader.to_string()).line(".")
    });
    console::print(&rows.iter().fold(text, add_row))?;
    let locks = locks?;
    let text = if locks.is_empty() { Text::new().line("No lock is held.") } else { Text::new() };
    console::print(&locks.iter().fold(text, add_lock))
}

async fn read_locks(client: &mut Client, limit: Duration) -> Result<Vec<LockStatus>, String> {
    match tokio::time::timeout(limit, client.call(&Command::Status, ATTEMPT_MAX)).await {
        Ok((Response::Status { locks }, _)) => Ok(locks),
        Ok((Response::Refused { message, .. }, _)) => Err(message),
        _ => Err(client.no_leader()),
    }
}

fn add_row(text: Text, Row { address, report, trouble }: &Row) -> Text {
    let Some(Report { node, process, role, term, applied, last, cluster, refusals, .. }) = report
    else {
        return text.line(&match trouble.as_ref().filter(|it| it.error.is_some()) {
            Some(refusal) => {
                format!("The node at {address} refuses this client: {}.", refusal.message)
            }
            None => format!("The node at {address} does not respond."),
        });
    };
    let cluster = cluster.as_deref().unwrap_or("unknown");
    let row = format!(
        "Node {node} at {address}: {role:9} term {term}, applied {applied} of {last} entries, cluster {cluster}, process {process}"
    );
    refusals.iter().fold(text.line(&row), |text, refusal| text.line(&format!("  {refusal}")))
}

fn add_lock(text: Text, LockStatus { lock, holders, queue }: &LockStatus) -> Text {
    let add_party = |text: Text, Party { client, mode, token }: &Party| {
        let mode = if *mode == Mode::Shared { " (shared)" } else { "" };
        text.line(&match token {
            Some(token) => format!("  {client} holds it with token {token}{mode}"),
            None => format!("  {client} waits{mode}"),
        })
    };
    holders.iter().chain(queue).fold(text.styled(HEADING, lock).line(""), add_party)
}
