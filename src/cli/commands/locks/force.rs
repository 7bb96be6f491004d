//! `synod locks force-start`: tells the nodes that wait (`survey.rs`) to go on without the missing nodes and journals.
//!
//! It is a request to running nodes, and no option of `serve`. An option would stay in a service file, and then accept each
//! later loss in silence. This command acts once, and fails unless it names exactly the nodes that are missing at present.

use super::super::console;
use super::super::text::Text;
use super::client::Client;
use super::survey::{listed, without_option};
use serde::{Deserialize, Serialize};
use synod::base::NodeId;

pub const PATH: &str = "/force-start";

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Order {
    pub without: Vec<NodeId>,
}

/// Returns when each node that waits has the order.
pub async fn start(client: Client, mut without: Vec<NodeId>) -> Result<(), String> {
    let rows = client.survey("/node").await;
    let reports =
        Vec::from_iter(rows.iter().flat_map(|it| Some((it.address, it.report.as_ref()?))));
    let Some((_, waiting)) = reports.iter().find(|(_, report)| report.waiting) else {
        return Err("no node that responds is waiting: see `synod locks status`".to_owned());
    };
    let is_missing = |node: &NodeId| reports.iter().all(|(_, report)| report.node != *node);
    let missing = Vec::from_iter(NodeId::first(waiting.nodes.len()).filter(is_missing));
    without.sort();
    without.dedup();
    if without != missing {
        return Err(match missing.is_empty() {
            true => {
                "all nodes respond, so none can be left out: see `synod locks status`".to_owned()
            }
            false => format!(
                "exactly the missing nodes must be named, and there is no response from {}. Start what is missing, or give `{}`",
                listed(&missing),
                without_option(&missing)
            ),
        });
    }
    let left_out = match missing.is_empty() {
        true => "the lost entries".to_owned(),
        false => listed(&missing),
    };
    let order = Order { without };
    for (address, report) in reports.iter().filter(|(_, report)| report.waiting) {
        let failure = |why| format!("node {} has not confirmed the command: {why}", report.node);
        client.post(*address, PATH, &order).await.map_err(|it| failure(it.message))?;
        let line = format!("Node {} goes on without {left_out}.", report.node);
        console::print(&Text::new().line(&line))?;
    }
    Ok(())
}
