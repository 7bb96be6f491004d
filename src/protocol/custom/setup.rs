//! The test setup for nodes with their own code: the cluster that their program names.

use super::op::WORKLOADS;
use super::program::ask;
use crate::base::{Hardships, TestSetup};
use serde::Deserialize;
use serde_json::{Map, Value};

#[derive(Deserialize)]
struct Cluster {
    nodes: u16,
    options: Map<String, Value>,
    workload: String,
}

pub(super) fn setup() -> TestSetup {
    let text = ask(|program| program.hunted());
    let Ok(cluster) = serde_json::from_str::<Cluster>(&text) else { return TestSetup::default() };
    let workload = WORKLOADS.iter().position(|name| *name == cluster.workload);
    TestSetup {
        nodes: cluster.nodes,
        options: cluster.options,
        workload: workload.unwrap_or_default(),
        hardships: Hardships { timers: true, clients: true, ..Hardships::default() },
        // The code sets its own timers, so a hunt cannot delay them.
        of_time: true,
        ..TestSetup::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::custom::{HandlerInput, Program, Start, set_program};

    struct Named;

    impl Program for Named {
        fn start(&mut self, _: Start<'_>) -> (u32, String) {
            (0, String::new())
        }
        fn handle(&mut self, _: u32, _: f64, _: HandlerInput<'_>) -> (u32, String) {
            (0, String::new())
        }
        fn memory(&mut self, _: u32) -> String {
            String::new()
        }
        fn hunted(&mut self) -> String {
            r#"{ "nodes": 5, "options": { "code": "x" }, "workload": "registers" }"#.to_owned()
        }
    }

    #[test]
    fn the_program_names_the_cluster() {
        assert_eq!(setup(), TestSetup::default());
        set_program(Box::new(Named));
        let setup = setup();
        assert_eq!((setup.nodes, setup.workload), (5, 1));
        assert_eq!(setup.options["code"], "x");
    }
}
