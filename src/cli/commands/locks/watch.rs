//! `synod locks watch`: serves the nodes' reports to the page. Only this process talks to the nodes, and knows the secret.

use super::super::open;
use super::super::server::{Private, UNCACHED};
use super::client::Client;
use clap::ArgMatches;
use std::thread;
use std::time::Duration;

const PAUSE: Duration = Duration::from_millis(150);

pub fn serve(client: Client, args: &ArgMatches) -> Result<(), String> {
    let runtime = super::runtime()?;
    let survey = move || {
        let rows = runtime.block_on(client.survey("/node?details"));
        serde_json::to_vec(&rows).unwrap_or_default()
    };
    let private = Private::new(vec![("nodes", survey())]);
    let shared = private.clone();
    thread::spawn(move || {
        loop {
            thread::sleep(PAUSE);
            shared.replace("nodes", survey());
        }
    });
    let route = format!("{UNCACHED}#/cluster?file={}", private.id);
    open::show(args, "the cluster", &route, Some(private)).map(drop)
}
