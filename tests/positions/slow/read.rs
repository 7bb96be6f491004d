//! The reader accepts what people type and paste, and refuses what could mean two things.
//!
//! In an expected text, ` / ` stands for a line break.

use synod::base::{Chance, Draws};
use synod::position::{PROTOCOLS, Position, Reading, analyse};

/// Each text reads as `expected`, and so does the text that is written for it.
#[track_caller]
fn assert_read(protocol: &str, expected: &str, texts: &[&str]) {
    let outcome = |text: &str| match Reading::of(protocol, text) {
        Ok(reading)
            if Position::parse(protocol, &reading.text).as_ref() != Ok(&reading.position) =>
        {
            format!("{:?}, which does not read back", reading.text)
        }
        Ok(reading) => reading.text.trim_end().replace('\n', " / "),
        Err(error) => error.to_string(),
    };
    let wrong = texts.iter().filter(|text| outcome(text) != expected);
    let wrong: Vec<String> = wrong.map(|text| format!("{text:?}: {}", outcome(text))).collect();
    assert!(wrong.is_empty(), "not read as {expected}:\n{}", wrong.join("\n"));
}

/// Each text is refused at a line, with a cause that has some words.
#[track_caller]
fn assert_refused(protocol: &str, cases: &[(&str, usize, &str)]) {
    let wrong = cases.iter().filter_map(|(text, line, words)| match Reading::of(protocol, text) {
        Err(error) if error.line == Some(*line) && error.cause.contains(words) => None,
        Err(error) => Some(format!("{text:?}: {error}")),
        Ok(reading) => Some(format!("{text:?}: read as {:?}", reading.text)),
    });
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "not refused as expected:\n{}", wrong.join("\n"));
}

#[test]
fn logs_without_names() {
    let texts = [
        "1 1 2\n1\n-",
        "\u{feff}1 1 2\r\n1\r\n–\r\n\r\n",
        "1 1 2\r1\r-\r",
        "\n\n  1  1  2 \n\u{a0}1\n∅\n",
        "1 1 2\n\n1\n\nempty",
        "1 1 2 / 1 / -",
        "Logs:\n1 1 2/1/-",
        "1,1,2; 1; -",
        "1, 1, 2,\n1,\nNone",
        "[1, 1, 2]\n[1]\n[]",
        "[[1, 1, 2], [1], []]",
        "[\n  [1, 1, 2],\n  [1],\n  []\n]",
        "[1][1][2]\n[1]\n[ ]",
        "(1) (1) (2)\n(1)\n(empty)",
        "<1,1,2>\n⟨1⟩\n{}",
        "1\t1\t2\n1\t\t\n-\t\t",
        "\t1\t1\t2\n\t1\n\t-",
        "1;1;2\n1;;\n-;;",
        "1 1 2\n1 - -\n- - -",
        "|1|1|2|\n|1| | |\n|-|-|-|",
        "1.0\t1.0\t2.0\n1.0\n-",
        "* 1 1 2\n* 1\n* -",
        "```\n1 1 2\n1\n-\n```",
        "# three logs\n1 1 2 # the leader\n1 // slow\n-",
        "Figure 8\n1 1 2\n1\n-",
        "(c)\n1 1 2\n1\n-",
        "Midterm 2\n1 1 2\n1\n-",
        "Exported 2024-01-05\n\n1 1 2\n1\n-",
        "Our cluster\n-----------\n1 1 2\n1\n-",
        "index 1 2 3\n1 1 2\n1\n-",
        "| 1 | 2 | 3 |\n|---|---|---|\n| 1 | 1 | 2 |\n| 1 | | |\n| - | | |",
        "Node 0: 1 1 2\nNode 1: 1\nNode 2:",
    ];
    assert_read("raft", "1 1 2 / 1 / -", &texts);
}

#[test]
fn logs_with_names() {
    let texts = [
        "S1: 1,1,2\nS2: 1\nS3:",
        "S1:1,1,2\nS2:1\nS3:-",
        "S1 1 1 2\nS2 1\nS3",
        "S1 = [1, 1, 2]\nS2 = [1]\nS3 = []",
        "S1: log = [1, 1, 2]\nS2: log = [1]\nS3: log = []",
        "S1 -> 1 1 2\nS2 → 1\nS3 -> (empty)",
        "S1 - 1 1 2\nS2 - 1\nS3 -",
        "[S1] 1 1 2\n[S2] 1\n[S3]",
        "S₁：1，1，2\nS₂：1\nS₃：—",
        "- **S1**: `1 1 2`\n- **S2**: `1`\n- **S3**: empty",
        "> S1: 1 1 2\n> S2: 1\n> S3: -",
        "S1: 1 1 2\n\nS2: 1\n\n\n\t\t\nS3: -",
        "S1\n1 1 2\nS2\n1\nS3\n-",
        "S1: 1 1 2; S2: 1; S3: -",
        "S1:\t\t1 1 2\nS2:\t1\nS3:",
        "S1\t1\t1\t2\t\t\nS2\t1\t\t\t\t\nS3\t\t\t\t\t",
        "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t\t\nS3\t\t\t",
        "    1 2 3\nS1  1 1 2\nS2  1\nS3",
        "log index: 1 2 3 4 5\nS1: 1 1 2\nS2: 1\nS3: -",
        "Server,1.0,2.0,3.0\nS1,1.0,1.0,2.0\nS2,1.0,,\nS3,,,",
        "Server 1 2 3\nS1 1 1 2\nS2 1\nS3",
        "Server,Entry 1,Entry 2,Entry 3\nS1,1,1,2\nS2,1,,\nS3,,,",
        "sep=;\n\"Server\";\"Log\"\n\"S1\";\"1,1,2\"\n\"S2\";\"1\"\n\"S3\";\"\"",
        "| Server | 1 | 2 | 3 |\n|:--|--:|--:|--:|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | | |\n| S3 | | | |",
        "| Node | Log |\n| --- | --- |\n| S1 | 1, 1, 2 |\n| S2 | 1 |\n| S3 | – |",
        "| S1 | 1 | 1 | 2 |\n|---|---|---|---|\n| S2 | 1 |\n| S3 |",
        "    +---+---+---+\nS1: | 1 | 1 | 2 |\n    +---+---+---+\nS2: | 1 |\n    +---+\nS3:",
        "Question 3 (10 points)\nConsider these logs of three servers:\nS1: 1 1 2\nS2: 1\nS3: -",
        "Figure 7\nS1 1 1 2\nS2 1\nS3 -",
        "Initial state:\nS1: 1 1 2\nS2: 1\nS3: -",
        "S1 (leader): 1 1 2\nS2 (slow): 1\nS3: -",
        "S1: 1 1 2 <- leader\nS2: 1 (follower)\nS3: -",
        "S1: 1.1 1.2 2.3\nS2: 1.1\nS3: -",
        "S1 1:1 2:1 3:2\nS2: 1:1\nS3 -",
        "S1: (1,1), (2,1), (3,2)\nS2: (1,1)\nS3: -",
        "S1: [[1,1],[1,2],[2,3]]\nS2: [[1,1]]\nS3: []",
    ];
    assert_read("raft", "S1: 1 1 2 / S2: 1 / S3: -", &texts);
}

#[test]
fn names_of_other_kinds() {
    let read = |expected, texts: &[&str]| assert_read("raft", expected, texts);
    read(
        "leader: 1 2 / (a): 1 / (b): -",
        &["leader 1 2\n(a) 1\n(b)", "leader:\t1\t2\n(a)\t1\n(b)\t"],
    );
    read("leader for term 8: 1 2 / a: 1 / b: 1", &["leader for term 8\t1\t2\na) 1\nb. 1"]);
    read(
        "1: 1 2 / 2: 1 / 3: 1",
        &[
            "1: 1 2\n2: 1\n3: 1",
            "1. 1 2\n2. 1\n3. 1",
            "(1) 1 2\n(2) 1\n(3) 1",
            "#1: 1 2\n#2: 1\n#3: 1",
            "node\t1\t2\n1\t1\t2\n2\t1\n3\t1",
            "\t1\t2\n1\t1\t2\n2\t1\n3\t1",
            "| # | 1 | 2 |\n|---|---|---|\n| 1 | 1 | 2 |\n| 2 | 1 |\n| 3 | 1 |",
        ],
    );
    read(
        "Server 1: 2 3 / Server 2: 1 / Server 3: -",
        &["Server 1 2 3\nServer 2 1\nServer 3", "Server,1,2\nServer 1,2,3\nServer 2,1\nServer 3"],
    );
    read(
        "Follower 1: 1 / Follower 2: 1 / Follower 3: 2",
        &["Follower 1 1\nFollower 2 1\nFollower 3 2"],
    );
    read("leader: 1 / follower 1: 1 / follower 2: -", &["leader: 1\nfollower: 1\nfollower:"]);
    read(
        "Alice: 1 / Bob: - / Zoë: 1",
        &["Alice 1\nBob\nZoë 1", "Midterm 2\nAlice: 1\nBob:\nZoë: 1"],
    );
    read("S1: 1 / Node 1: 1 2 / Node 2: -", &["S1: 1\n1 2\n-"]);
    read("Log 1: - / Log 2: 1 / Log 3: 1", &["Log 1:\nLog 2: 1\nLog 3: 1"]);
    read("New York: 1 2 / Alpha: 1 2 / Rome: -", &["New York,1,2\n Alpha ,1,2\nRome,,"]);
    read("S1': 1 / S1: 1 / S2: 1", &["S1': 1\n'S1': 1\nS2: 1"]);
    read("A: 1 / B: 1 / C: 1 / Dave: 1", &["A: 1\nB: 1\nC: 1\nDave: 1"]);
    read("[12] / 10 / -", &["[12]\n10\n-"]);
    read("12 12 / 12 / 1", &["12 12\n12\n1"]);
}

#[test]
fn nodes_that_are_down() {
    let texts = [
        "S1: 1 2 down\nS2: 1\nS3: - down",
        "S1: [1, 2] (crashed)\nS2: [1]\nS3: DOWN",
        "S1 (down): 1 2\nS2: 1\nS3 down:",
        "S1 (leader, crashed) 1 2\nS2 1\nS3 offline",
        "S1\t1\t2\tdown\nS2\t1\t\t\nS3\t\t\tdown",
    ];
    assert_read("raft", "S1: 1 2 down / S2: 1 / S3: - down", &texts);
    assert_read("raft", "- down / 1 / 1 down", &["down\n1\n1 down"]);
}

#[test]
fn logs_that_could_mean_two_things_are_refused() {
    let cases = [
        ("S1: 112\nS2: 11\nS3: 1", 1, "put spaces between"),
        ("S1: 1\nS2: 12\nS3: 11", 2, "one term or two"),
        ("1.1 2.2\n1.1 1.2 4.4\n-", 1, "which numbers are the terms"),
        ("1.1 2\n1\n1", 1, "which numbers are the terms"),
        ("1,1 1,2\n1,1\n-", 1, "Use one separator"),
        ("1 1\n\n1\n1", 2, "may be a node"),
        ("1 1 / / 1 / 1", 1, "may be a node"),
        ("1\t1\n1\t\n1\t\n\t", 4, "may be a node"),
        ("1 1\n---\n1\n1", 2, "may be a node"),
        ("S1\t1\t\t2\nS2\t1\nS3\t1", 1, "Entry 2 is missing"),
        ("S1\t1\t2\nS2\t\t2\nS3\t1", 2, "Entry 1 is missing"),
        ("1 2\n- 2\n1", 2, "Entry 1 is missing"),
        ("S1: 1 1\n2 2\nS2: 1\nS3: 1", 2, "no name"),
        ("[1, 1,\n2]\n[1]\n[1]", 1, "brackets"),
        ("    20 21\nS1: 3\nS2: 3 3\nS3: 3 3", 1, "at most 20 entries"),
        ("7\nS1: 3\nS2: 3\nS3: 3", 1, "may have indexes"),
        ("S1: ... 3\nS2: 3\nS3: 3", 1, "leaves out entries"),
        ("Node,currentTerm,Log\nS1,3,1\nS2,3,1\nS3,3,1", 2, "cannot be told from the entries"),
        ("Index\n1 2 3\n1 1 2\n1 1\n1", 2, "If they are the indexes"),
        ("log index:\n4 5\n1 2\n1 1\n1", 2, "If they are the indexes"),
        ("matchIndex\nS1: 3\nS2: 2\nS3: 2", 2, "may be no log"),
        ("S1: term 1, term 2\nS2: 1\nS3: 1", 1, "twice"),
        ("S1 S2 S3\n1 1 1\n1 2 2\n2 2 2", 1, "columns"),
        ("index\tA\tB\tC\n1\t1\t1\t1\n2\t1\t2\t2\n3\t2\t2\t2", 1, "columns"),
        ("Node 1,Node 2,Node 3\n1,1,1\n1,2,2\n2,2,2", 1, "columns"),
        ("Knoten,1,2,3\nS1,1\nS2,1\nS3,1", 1, "a title or a node"),
        ("NaN\t2\t2\n1\t2\n1\t2", 1, "a name or a mistake"),
        ("1\t#N/A\n1\t2\n1\t2", 1, "is not a term"),
        ("Q3:\nS1: 1\nS2: 1\nS3: 1", 1, "a title or a node"),
        ("Midterm 2\nS1 1\nS2 1\nS3 1", 1, "a title or a node"),
        ("S1: 1\nS2: 1\nS3: 1\nPage 7", 4, "a title or a node"),
        ("Leader 1 1\nFollower 1 1\nFollower 2 1", 3, "Two nodes"),
    ];
    assert_refused("raft", &cases);
}

#[test]
fn other_text_and_positions_past_the_limits_are_refused() {
    let long = format!("1\n{}\n1", "1 ".repeat(21));
    let cases = [
        ("Dear reader, this is no position.", 1, "There is no node"),
        ("S1: 1 x 2\nS2: 1\nS3: 1\nS4: 1", 1, "“x” is not a term"),
        ("leader: 1 1 two\nS2: 1\nS3: 1\nS4: 1", 1, "“two” is not a term"),
        ("leader: not known\nS2: 1\nS3: 1\nS4: 1", 1, "“not” is not a term"),
        ("1 x\n1\n1\n1", 1, "“x” is not a term"),
        ("S1: (1, 2, 3) (2, 3, 4)\nS2: -\nS3: -", 1, "“1, 2, 3” is not a term"),
        ("1 1 3 3 5", 1, "To ask about one log"),
        ("T1 T2\nT2\nT3 T3", 1, "a name or a term"),
        ("1 1 ...\n1\n1", 1, "is not a term"),
        ("1\n-1\n1", 2, "is not a term"),
        ("S1: 1\nS2: 1\nS3: 1\ndown: 2", 4, "at the end of the line"),
        ("currentTerm: 5\noslo: 1\nrome: 1\nbern: 1", 1, "not a node"),
        ("S1: 1\nS2: 1\nS1: 1", 3, "Two nodes"),
        ("1\n1", 2, "3 to 7 nodes"),
        ("1\n1\n1\n1\n1\n1\n1\n1\n1", 8, "3 to 7 nodes"),
        (&long, 2, "at most 20 entries"),
        ("1\n1 100\n1", 2, "highest term"),
        ("1\n1 99999999999999999999\n1", 2, "highest term"),
        ("1\n0 1\n1", 2, "count from 1"),
        ("3 A@1\n2 B@2\n3 A@3", 1, "is not a term"),
    ];
    assert_refused("raft", &cases);
    let cause = |protocol, text: &str| Reading::of(protocol, text).expect_err("no position").cause;
    assert!(cause("raft", "").contains("no node"));
    assert!(cause("raft", &" ".repeat(70_000)).contains("64 KB"));
    assert!(cause("pbft", "1\n1\n1").contains("raft, paxos or kv"));
}

#[test]
fn terms_may_have_a_letter() {
    let texts =
        ["S1: T1 T2\nS2: t1\nS3: -", "S1\tT1\tT2\nS2\tT1\nS3", "S1 [T1, T2]\nS2 [T1]\nS3 []"];
    assert_read("raft", "S1: 1 2 / S2: 1 / S3: -", &texts);
    assert_read("raft", "T1: 1 2 / T2: 1 / T3: -", &["T1 1 2\nT2 1\nT3", "T1: T1 T2\nT2: T1\nT3:"]);
}

#[test]
fn what_is_left_out_or_assumed_has_a_note() {
    for (text, note) in [
        ("Figure 8\n1\n1\n1", "Not read: “Figure 8” (line 1)."),
        ("0 1\nS1: 1\nS2: 1\nS3: 1", "count entries from 1"),
        ("S1 (leader): 1\nS2: 1\nS3: 1", "Not read: “leader” (line 1)."),
        ("1.1 2.1\n1.1\n-", "For an index and a term"),
        ("a: 1:1 2:1\nb: 1:1\nc: -", "as an index and a term"),
        ("1 2'\n1\n1", "A prime marks another entry"),
        ("1:a 2:b\n1:a\n-", "Commands such as “a”"),
        ("1 currentTerm=3\n1\n1", "The current terms are only compared"),
        ("1 votedFor=S2\n1\n1", "“votedFor=S2” is left out"),
        ("S1 (was leader in term 2): 3\nS2: 3\nS3: 3", "“was leader in term 2”"),
        ("1 2 3 4\n1 1\n1\n1", "If it has the indexes"),
        ("1 1 1\n2 1\n3 1", "If it is a name"),
    ] {
        let notes = Reading::of("raft", text).expect("a position").notes;
        assert!(matches!(&notes[..], [only] if only.contains(note)), "{text:?}: {notes:?}");
    }
    assert_eq!(Reading::of("raft", "S1: 1 2\nS2: 1\nS3: -").expect("a position").notes, [""; 0]);
    assert!(Reading::of("raft", "Votes\nS1: 1 1 2\nS2: 1 1\nS3: 1").is_ok());
    let titled = Reading::of("raft", "Figure 7\n1 2 3 4\n1 1\n1\n1").expect("a position").notes;
    assert!(titled.iter().any(|note| note.contains("If it has the indexes")), "{titled:?}");
}

#[test]
fn promises_and_votes() {
    let texts = [
        "S1: 3 A@2\nS2: 3 -\nS3: -",
        "Acceptors after round 3\nS1 3 A @ 2\nS2 3\nS3",
        "S1: 3, (2, A)\nS2: 3, none\nS3: none, none",
        "S1: (3, <\"A\", 2>)\nS2: (3, ⊥)\nS3: (⊥, ⊥)",
        "S1: promised=3, accepted=(2, A)\nS2: promised=3\nS3: -",
        "S1 n_a: 2 v_a: A n_p: 3\nS2 n_a: 0 v_a: nil n_p: 3\nS3 n_p: -",
        "Acceptor\tPromise\tVote\nS1\t3\tA@2\nS2\t3\t\nS3\t\t",
        "Acceptor\tVote\tPromise\nS1\tA@2\t3\nS2\t\t3\nS3\t\t",
        "node,acceptedProposal,acceptedValue,minProposal\nS1,2,A,3\nS2,,,3\nS3,-,-,-",
    ];
    assert_read("paxos", "S1: 3 A@2 / S2: 3 - / S3: -", &texts);
    assert_read(
        "paxos",
        "? 7@2.10 / 2.9 none@2.9 / - vote@1",
        &["? 7@2.10 / 2.9 none@2.9 / - vote@1"],
    );
    let tables = [
        "promised,accepted\n3,A@2\n3,-\n2,A'@1",
        "n_p n_a v_a\n3 2 A\n3 - -\n2 1 A'",
        "minProposal\tacceptedProposal\tacceptedValue\n3\t2\tA\n3\t\t\n2\t1\tA'",
        "<3, (2, A)>\n<3, ⊥>\n<2, (1, A')>",
    ];
    assert_read("paxos", "3 A@2 / 3 - / 2 A'@1", &tables);
    assert_read("paxos", "1 - / 2 - / 3 -", &["1\n2\n3", "1 -\n2 -\n3 -"]);
    let cases = [
        ("3 A@2\n3 2 5\n-", 2, "either number may be the value"),
        ("3 A\n3 -\n-\n-", 1, "is not a vote"),
        ("3 A@1 B@2\n-\n-", 1, "is not a vote"),
        ("-\n3 A@x\n-", 2, "is not a ballot"),
        ("-\n3 A@99999999999\n-", 2, "too large"),
        ("2 -\n2.1 -\n-", 2, "comes first"),
        ("-\n-\n3 A@2 down", 3, "who is down"),
        ("-\n-\n3 a/b@2", 3, "is not a value"),
        ("1 1 2\n1 1\n1", 1, "is not a vote"),
        ("1 -\npromised accepted\n1 -\n1 -", 2, "no values"),
        ("n_p,n_a,v_a\n3,2,A\n,2,\n3,,", 3, "is not a vote"),
        ("S1: p3 a3X\nS2: p3 a3 p5\nS3: -", 2, "“a3” is not an event"),
        ("S1: p3\nS2: p=3, a=(2, X)\nS3: -", 2, "“p” is no label"),
        ("S1: p3 a3X\nS2: 3 X@3\nS3: -", 2, "“3” is not an event"),
    ];
    assert_refused("paxos", &cases);
}

#[test]
fn versions_and_their_vectors() {
    let texts = [
        "R = 2\nx: A {x:2 y:1}; B {} + y:3\ny: -",
        "Shopping cart\nr=2\nx: A {x: 2, y: 1}, B {} + (y, 3)\ny:",
        "N=2, R=2, W=1\nx A ([x,2],[y,1]) B () + y:3\ny empty",
        "x\tA = [(x, 2), (y, 1)]\tB [] + y:3\ny\t\t\nR: 2",
        "R = 2 / x: A {\"x\": 2, \"y\": 1}; B {}+y:3 / y: -",
    ];
    assert_read("kv", "R = 2 / x: A {x:2 y:1}; B {} + y:3 / y: -", &texts);
    assert_read("kv", "R = 1 / A {p1:2 p2:0} / B {p1:1 p2:1}", &["R = 1\nA [2, 0]\nB <1,1>"]);
    assert_read("kv", "R = 1 / r: A {0:2 1:1} / w: - / n: -", &["R 1\nr: A {0:2 1:1}\nw: -\nn: -"]);
    let cases = [
        ("R = 3\nA {x:1}\n-", 1, "from 1 to the number of replicas"),
        ("R = 0\nA {x:1}", 1, "from 1 to the number of replicas"),
        ("R = 1\nR = 1\n-", 2, "twice"),
        ("N = 3, R = 1\n-\n-", 1, "N is 3"),
        ("R = 1\nA {x:1}\nA {x:2}", 3, "same name"),
        ("R = 1\nA {x:1}; A {x:1}", 2, "twice"),
        ("R = 1\nA {x:1 x:2}", 2, "twice"),
        ("R = 1\nx: {x:1}; {y:1}", 2, "is not a version"),
        ("R = 1\nx: A {x:1\ny: -", 2, "brackets"),
        ("R = 1\nx: A [x:1}\ny: -", 2, "brackets"),
        ("R = 1\nA {x:-1}", 2, "its counter"),
        ("R = 1\nA {} + x:0", 2, "count from 1"),
        ("R = 1\nA {} + x:1 + x:2", 2, "is not a version"),
        ("R = 1\nA [1, 0]\nB [1, 0, 0]", 3, "same length"),
    ];
    assert_refused("kv", &cases);
}

#[test]
#[ignore = "slow"]
fn any_text_is_refused_or_read_back_from_its_plain_form() {
    let seeds = [
        "Logs\nS1: 1 1 2\nS2: [1, 3] down\n(c) -",
        "S1: 3 A@2\nS2: ? (1, B)\nS3: 2.1 -",
        "R = 2\nx: A {x:2 y:1}; B {} + y:3\ny: A ([x,2],[y,1])",
    ];
    let signs: Vec<char> = "0129 \t\n:;,.-=/#@+?|()[]{}<>'aé—\u{0}".chars().collect();
    let mut draws = Draws::new(Chance::from_seed(3));
    let mut accepted = 0;
    for (protocol, seed) in PROTOCOLS.into_iter().zip(seeds).cycle().take(3_000) {
        let mut text: Vec<char> = seed.chars().collect();
        for _ in 0..=draws.between(0, 2) {
            let at = draws.between(0, text.len() as u64 - 1) as usize;
            let sign = (draws.between(0, 2) > 0)
                .then(|| signs[draws.between(0, signs.len() as u64 - 1) as usize]);
            text.splice(at..at + draws.between(0, 1) as usize, sign);
        }
        let text = String::from_iter(text);
        let Ok(analysis) = analyse(protocol, &text) else { continue };
        let Reading { position, text: plain, .. } = &analysis.reading;
        assert_eq!(Position::parse(protocol, plain).as_ref(), Ok(position), "{text:?}, {plain:?}");
        assert!(!analysis.to_string().contains('\u{0}'));
        accepted += 1;
    }
    assert!(accepted > 400, "{accepted}");
}

#[test]
fn a_line_that_may_be_data_is_no_title() {
    assert_refused(
        "raft",
        &[
            ("Leader 1 3 (has won an election)\nS2 1\nS3 1\nS4 1", 1, "S1: 1 1 2"),
            ("Its whole log is 1 2\nS1: 1\nS2: 1\nS3: 1", 1, "“# ”"),
            ("S0 (log unknown)\nS1: 1\nS2: 1\nS3: 1", 1, "must be known"),
            ("oslo 1 was slow today\nrome 1\nbern 1 1\nriga 1 1", 1, "oslo"),
            ("oslo: once led, and has 1 2\nrome: 1\nbern: 1\nriga: 1", 1, "S1: 1 1 2"),
            ("1 2 and it was cut off\n1\n1\n1", 1, "S1: 1 1 2"),
        ],
    );
    assert_refused(
        "paxos",
        &[("oslo,2,2,tea,was slow\nrome,2,2,tea\nbern,1,1,tea\nriga,1,1,tea", 1, "oslo")],
    );
    let titles = [
        "Aufgabe 3 (10 Punkte) zu Raft",
        "Midterm - the logs",
        "3 servers after a crash",
        "Leader election",
        "Terms at each index",
        "Server logs, after the crash",
    ];
    for title in titles {
        assert_read(
            "raft",
            "S1: 1 2 / S2: 1 1 / S3: 1 1",
            &[&format!("{title}\nS1 1 2\nS2 1 1\nS3 1 1")],
        );
    }
}

#[test]
fn an_unknown_column_is_refused() {
    assert_refused(
        "raft",
        &[
            ("node|last term|last index\nS1|1|3\nS2|2|2\nS3|1|1", 2, "“last term” is not known"),
            ("node|T|I\nS1|1|3\nS2|2|2\nS3|1|1", 2, "“T” is not known"),
            ("node epoch size\nS1 1 3\nS2 2 2\nS3 1 1", 2, "“epoch” is not known"),
            ("server,commit,log\nS1,1,1,2\nS2,1,1\nS3,1,1", 2, "“commit” is not known"),
            ("Knoten|Protokoll\nS1|3\nS2|2\nS3|1", 2, "“Protokoll” is not known"),
            ("server|log length\nS1|3\nS2|2\nS3|1", 2, "“log length” is not known"),
            (
                "Logs as (index, term):\nS1: (1, 3)\nS2: (2, 2)\nS3: (1, 1)",
                2,
                "a term and an index",
            ),
        ],
    );
    assert_refused(
        "paxos",
        &[("node|age|vote\nS1|3|A@1\nS2|2|A@1\nS3|1|-", 2, "“age” is not known")],
    );
    assert_read(
        "raft",
        "S1: 1 2 / S2: 1 / S3: 1",
        &["node|role|log\nS1|leader|1 2\nS2|follower|1\nS3|follower|1"],
    );
}

#[test]
fn equations_and_lone_votes_have_one_reading() {
    let text = |protocol, text| Reading::of(protocol, text).unwrap().text;
    for form in
        ["a = [2,0], b = [0,1]", "V(a) = (2,0)\nV(b) = (0,1)", "VC(a)=<2,0> and VC(b)=<0,1>."]
    {
        assert_eq!(text("kv", form), text("kv", "a: [2,0]\nb: [0,1]"));
    }
    let lone = Reading::of("paxos", "(1, A)\n2 -\n-").unwrap();
    assert_eq!((lone.text, lone.notes.len()), (text("paxos", "? A@1\n2 -\n? -"), 2));
}

#[test]
fn words_above_or_below_the_nodes_are_quoted_whole() {
    let logs = "S1: 1 2\nS2: 1 1\nS3: 1 3\n";
    for words in [
        "The leader has crashed. Who can win term 4?",
        "Can S3 get a quorum?",
        "Each number is the term of the entry at that index.",
        "Each log shows the term of each entry",
        "Suppose that S1 crashes now, and stays down for ever.",
        "Are entries 1, 2 and 3 committed?",
        "Servers: 3",
        "Next term: 4",
        "currentTerm: 5",
        "Leader: S1",
        "Leader term: 4",
        "Figure 7",
    ] {
        for (text, line) in [(format!("{words}\n{logs}"), 1), (format!("{logs}{words}"), 4)] {
            let reading = Reading::of("raft", &text).expect(&text);
            assert_eq!(reading.text, logs, "{text}");
            let notes = reading.notes.into_iter().filter(|it| !it.contains("does not count"));
            assert_eq!(Vec::from_iter(notes), [format!("Not read: “{words}” (line {line}).")]);
        }
    }
}

#[test]
fn the_names_of_a_series_are_the_nodes_wherever_they_stand() {
    let texts = [
        "S1: [1, 2]   S2: [1]   S3: []",
        "S1: 1,2  S2: 1  S3: -",
        "Who wins with S1: 1 2, S2: 1, while S3: []?",
        "Given S1: 1 2, S2: 1, and S3: - who can win?",
        "The logs are S1 = 1 2, S2 = 1 and S3 = empty. Who can win term 4?",
        "Given S1: [1, 2], S2: [1],\nS3: [], which node wins?",
        "logs = {'S1': [1, 2], 'S2': [1], 'S3': []}",
        "1. S1: 1 2\n2. S2: 1\n3. S3: -\nWho wins?",
        "S1: 1 2 <- just elected\nS2: 1\nS3: -",
        "Name|Log\nS1|1 2\nS2|1\nS3|-",
        "|Server|Log|Note|\n|S1|1 2|slow link|\n|S2|1||\n|S3|-||\nExplain your answer.",
        "S1 1 2\nS2 1\nS3\nWho can win?",
    ];
    assert_read("raft", "S1: 1 2 / S2: 1 / S3: -", &texts);
    let texts = ["Leader: 1\nF1: 1\nF2: 1\nF3: 1", "Leader: 1, F1: 1, F2: 1, F3: 1. Who wins?"];
    assert_read("raft", "Leader: 1 / F1: 1 / F2: 1 / F3: 1", &texts);
    let texts = ["The logs are S1: [1] and\nS2: 1\nS3: 1\nS4: 1"];
    assert_read("raft", "S1: 1 / S2: 1 / S3: 1 / S4: 1", &texts);
    let texts =
        ["A: (4, red), B: (4, red), C: -", "We have A=(4,red), B=(4,red), C=none. Decided?"];
    assert_read("paxos", "A: ? red@4 / B: ? red@4 / C: ? -", &texts);
    assert_read("paxos", "S1: p1 a1X / S2: p1 / S3: p2", &["S1: p1 a1X, S2: p1, S3: p2"]);
    let texts = ["x: A {x:1}, y: A {x:1}, z: B {z:1}. Which version survives?"];
    assert_read("kv", "R = 1 / x: A {x:1} / y: A {x:1} / z: B {z:1}", &texts);
}

#[test]
fn what_may_be_data_beside_a_series_is_refused() {
    let cases = [
        ("S1: 1, S2: 1, S3: 1. The fourth has 1, 2.", 1, "a title or a node"),
        ("S1: 1, S2: 1, S3: 1. S4 and S5 are empty.", 1, "a title or a node"),
        ("S1: 1, S2: 1, S3: 1\n2 2", 2, "no name"),
        ("S1: 1\nand one of term 2\nS2: 1\nS3: 1", 2, "not a node"),
        ("S1: 1\nServers: 3\nS2: 1\nS3: 1", 2, "a title or a node"),
        ("S1 = S2 = [1, 2]\nS3 = [1]\nS4 = [1]", 1, "is not a term"),
        ("S1: 1 2, S2: 1, crashed S3: 1", 1, "“crashed” may be"),
        ("matchIndex: S1=3, S2=2, S3=2", 1, "“matchIndex:” may be"),
        ("S1: 1, S2: 1 x, S3: 1", 1, "“x” is not a term"),
        ("As (term, index): S1: (2, 4), S2: (1, 6), S3: (2, 3)", 1, "a term and an index"),
        ("Server|Log|Note\nS1|1 1|2\nS2|1|2\nS3|1|2\nWho wins?", 2, "“Note” is not known"),
    ];
    assert_refused("raft", &cases);
    assert_refused("paxos", &[("A: 3. It voted for X in 2. B: 3, C: 3", 1, "a title or a node")]);
}

/// Each line of the file has a protocol, a generated paste, and what the reader of release 5 made of it.
/// It has no unknown label above one number for each node: release 5 guessed that those are logs, and they may be lengths.
#[test]
fn pastes_that_release_5_read_rightly_keep_their_meaning() {
    for line in include_str!("../../data/released/4fefe6d5/pastes.jsonl").lines() {
        let [protocol, paste, plain]: [String; 3] = serde_json::from_str(line).unwrap();
        assert_read(&protocol, &plain.trim_end().replace('\n', " / "), &[&paste]);
    }
}
