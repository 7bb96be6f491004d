//! `synod locks status`: shows the leader, the holders and the queues.

use super::super::console;
use super::super::text::{HEADING, LITERAL, Text};
use super::client::{ATTEMPT_MAX, Client, LEADER_TIMEOUT};
use super::command::{Command, LockStatus, Party, Response};
use serde_json::json;
use synod::protocol::locks::Mode;

pub async fn show(mut client: Client, as_json: bool) -> Result<(), String> {
    let call = tokio::time::timeout(LEADER_TIMEOUT, client.call(&Command::Status, ATTEMPT_MAX));
    let locks = match call.await {
        Ok((Response::Status { locks }, _)) => locks,
        Ok((Response::Refused { message, .. }, _)) => return Err(message),
        _ => return Err(client.no_leader()),
    };
    let (leader, node) = (client.node.to_string(), client.number());
    let silent = client.silent_nodes().await;
    if as_json {
        return console::print_json_line(
            &json!({ "leader": leader, "silent": silent, "locks": locks }),
        );
    }
    let node = node.map(|node| format!("node {node}, ")).unwrap_or_default();
    let text =
        Text::new().plain(&format!("The leader is {node}at ")).styled(LITERAL, &leader).line(".");
    let text = silent
        .iter()
        .fold(text, |text, node| text.line(&format!("The node at {node} does not respond.")));
    let text = if locks.is_empty() { text.line("No lock is held.") } else { text };
    console::print(&locks.iter().fold(text, add_lock))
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
