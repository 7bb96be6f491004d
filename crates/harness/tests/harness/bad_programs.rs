//! Programs that break the protocol, and wrong command lines.

use crate::{Folder, is_long};

#[test]
fn a_bad_program_gets_a_message_and_its_exit_code() {
    for (mode, code, parts) in [
        ("no-init", 255, ["n0 did not answer init", "Flush"]),
        ("no-topology", 255, ["n0 did not answer topology", "Flush"]),
        ("no-newline", 255, ["n0 did not answer init", "without a line break"]),
        ("exit", 255, ["exit status: 1", "| my last words"]),
        ("exit", 255, ["Node n0 crashed at", "The program crashed"]),
        ("no-code", 1, ["An error has no integer in \"code\"", r#"n0 sent {"#]),
        ("banner", 255, ["not a message", "starting"]),
        ("print", 1, ["not a message", "hello there"]),
        ("stranger", 1, ["unknown node", "n99"]),
        ("extra", 1, ["has the extra key \"more\"", "0 ok"]),
        ("extra", 1, ["has an unknown outcome (The reply", "0 failed"]),
        ("unanswered", 1, ["ignored a message whose \"in_reply_to\"", "0 ok"]),
    ] {
        Folder::new().test_node(mode, "").expect(code, &parts);
    }
    Folder::new().test("--bin ./absent", &[]).expect(255, &["absent"]);
}

#[test]
fn a_program_that_never_rests_is_stopped() {
    Folder::new().test_node("storm", "--shrink-limit 9").expect(
        1,
        &[
            "in a circle",
            "flood the network",
            "within 0.2 s",
            "storm",
            "does not shrink this failure, because each attempt",
        ],
    );
    if is_long() {
        Folder::new().test_node("spin", "").expect(1, &["Node n0 spins"]);
    }
}

#[test]
fn one_reply_that_cannot_be_used_keeps_a_test_from_passing() {
    let test = |mode| Folder::new().test_node(mode, "-w unique-ids");
    test("once-extra").expect(1, &["has the extra key", "Maelstrom would pass"]);
    test("once-nested").expect(2, &["nested more than 127 levels deep"]);
}

#[test]
fn the_command_in_the_log_is_accepted() {
    let folder = Folder::new();
    folder.test_node("good", "-w echo").expect(0, &[]);
    let log = folder.read("jepsen.log");
    let (flags, _) = log.split_once("synod test").unwrap().1.split_once("--bin").unwrap();
    folder.test_node("good", flags).expect(0, &[]);
}

#[test]
fn wrong_arguments_give_254() {
    for (flags, part) in [
        ("-w queue", "g-counter"),
        ("--rate -1", "from 0"),
        ("--time-limit NaN", "expected a number"),
        ("--nemesis clock", "partition, kill, pause"),
        ("--concurrency 3", "multiple of 2n"),
        ("--nodes a,../b", "cannot name a node"),
        ("--nodes a,seq-kv", "already the name"),
        ("--consistency-models nice", "serializable"),
        ("--challenge 3d -w echo", "another workload"),
        ("-w lin-kv --consistency serializable", "without a workload of transactions"),
        ("--nemesis-interval 3", "without --nemesis"),
        ("--latency-dist uniform", "without --latency"),
        ("–-nemesis partition", "long dash; write --nemesis"),
        ("—w echo", "long dash; write --workload"),
        ("--shard 2/2", "nothing to do"),
        ("--replay nowhere", "cannot replay nowhere"),
        ("--replay store/latest/shrunk", "each replay moves `latest`"),
    ] {
        Folder::new().test(flags, &["--bin", "true"]).expect(254, &[part]);
    }
}
