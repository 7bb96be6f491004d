//! Seeds, clients, faults and the store.

use crate::{Folder, is_long};

#[test]
fn a_seed_decides_the_history_and_the_stored_plan_repeats_it() {
    let folder = Folder::new();
    let history = |seed: u64| {
        let flags = "-w g-counter --node-count 2 --rate 30 --latency 5 --latency-dist exponential";
        folder.test_node(
            "counter",
            &format!("{flags} --nemesis partition,pause --nemesis-interval 0.5 --seed {seed}"),
        );
        folder.read("history.edn")
    };
    let (other, first) = (history(2), history(1));
    assert_ne!(other, first);
    for _ in 1..if is_long() { 20 } else { 2 } {
        assert_eq!(history(1), first);
    }
    let node = format!("{}/tests/harness/node.py", crate::CRATE);
    let replay =
        folder.test("--replay store/latest --bin", &[&crate::PYTHON, "--", "-S", &node, "counter"]);
    assert!(replay.output.contains("the partitions tested nothing"), "{}", replay.output);
    assert_eq!(folder.read("history.edn"), first);
}

#[test]
fn a_pass_says_that_its_partitions_cut_no_link() {
    let node = format!("{}/../../examples/broadcast.py", crate::CRATE);
    let flags = "-w broadcast --node-count 3 --time-limit 2 --nemesis partition --seed 1 --bin";
    let passed = Folder::new().test(flags, &[&crate::PYTHON, "--", "-S", &node]);
    passed.expect(0, &["none of them cut a link"]);
}

#[test]
fn a_run_in_real_time_fills_the_store() {
    let folder = Folder::new();
    let flags =
        "-w echo --real-time --time-limit=0.3 --no-ssh --username me --log-net-send --log-net-recv";
    let init = r#"{"id":0,"src":"c0","dest":"n0","body":{"type":"init","node_id":"n0","node_ids":["n0"],"msg_id":1}}"#;
    folder.test_node("good", flags).expect(
        0,
        &["real time", "--no-ssh has no effect", &format!("send {init}"), &format!("recv {init}")],
    );
    assert!(folder.read("results.edn").ends_with(":valid? true}\n"));
    assert!(folder.read("history.txt").starts_with("0\t:invoke\t:echo\t\"Please echo "));
    assert!(folder.read("jepsen.log").ends_with("Everything looks good!\n"));
    assert!(folder.0.join("store/current/node-logs/n0.log").exists());
}

#[test]
fn the_store_replaces_only_its_own_links() {
    let folder = Folder::new();
    let own = folder.0.join("store/current");
    std::fs::create_dir(folder.0.join("store")).unwrap();
    std::fs::write(&own, "my stock").unwrap();
    folder.test_node("good", "-w echo").expect(0, &["store/current is not a link"]);
    assert_eq!(std::fs::read_to_string(own).unwrap(), "my stock");
    assert!(folder.read("results.edn").starts_with("{:synod {:valid? true},"));
}

#[test]
fn an_error_ends_an_operation_as_its_code_and_workload_say() {
    for (code, workload, lines) in [
        (
            "11",
            "broadcast",
            ["0\t:fail\t:broadcast\t1\t[:temporarily-unavailable nil]", ":fail\t:read"],
        ),
        ("13", "broadcast", ["1\t:info\t:broadcast\t1\t[:crash nil]", ":fail\t:read"]),
        ("11", "g-set", [":info\t:add", ":info\t:read"]),
    ] {
        let folder = Folder::new();
        folder.test_node(code, &format!("-w {workload}")).expect(1, &[]);
        let history = folder.read("history.txt");
        assert!(lines.iter().all(|line| history.contains(line)), "{history}");
    }
}

#[test]
fn a_kill_erases_the_memory_but_not_the_disk_and_a_pause_erases_nothing() {
    let test = |mode, fault| {
        Folder::new().test_node(mode, &format!("--rate 50 --nemesis-interval 1 --nemesis {fault}"))
    };
    test("memory", "kill").expect(1, &["Synod killed n0 at"]);
    test("disk", "kill").expect(0, &[]);

    let folder = Folder::new();
    folder.test_node("memory", "--rate 200 --nemesis pause --nemesis-interval 0.3").expect(0, &[]);
    let history = folder.read("history.txt");
    let paused = history.split(":pause").nth(2).unwrap().split(":resume").collect::<Vec<_>>();
    assert!(paused[0].matches(":invoke").count() <= 1, "the client waits: {history}");
    assert!(paused[2].lines().nth(1).unwrap().contains(":ok"), "and gets its reply: {history}");
}

#[test]
fn shards_share_the_seeds_and_the_first_failure_ends_the_test() {
    let seeds = |mode, flags| {
        let output = Folder::new().test_node(mode, flags).output;
        output
            .lines()
            .filter_map(|line| line.strip_prefix("Seed ")?.chars().next())
            .collect::<String>()
    };
    assert_eq!(seeds("good", "--test-count 5 --shard 1/2"), "135");
    assert_eq!(seeds("good", "--test-count 5 --shard 2/2"), "24");
    assert_eq!(seeds("extra", "--test-count 5"), "1");
}
