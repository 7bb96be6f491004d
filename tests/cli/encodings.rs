//! A byte that is not UTF-8 matters only where a command uses it.

use super::{folder, synod, write};

const WRITE: &str = "0 :invoke :write 1\n0 :ok :write 1\n";
const STALE_READ: &str = "1 :invoke :read nil\n1 :ok :read 2\n";

/// The exit code and all output of a command on a file with these bytes.
fn result(name: &str, command: &[&str], bytes: &[u8]) -> (i32, String) {
    let file = write(&folder(name), "input", bytes);
    let (code, said, wrong) = synod(&[command, &[&file]].concat(), "");
    (code, said + &wrong)
}

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn a_bad_byte_is_refused_with_its_line_unless_it_is_in_a_comment() {
    let cases: [(&[&str], &[u8], Option<&str>); 9] = [
        (&["analyse", "raft"], b"1 1 # caf\xe9\n1\n1\n", None),
        (&["analyse", "raft"], b"# caf\xe9\n\x96\n1\n1\n", Some("line 2")),
        (&["analyse", "raft"], b"Pr\xfcfung\nS1: 1\nS2: 1\nS3: 1\n", None),
        (&["check"], b"[{:process 0 :type :invoke :f :write :value \"\xef\xbf\xbd\"} ; caf\xe9\n{:process 0 :type :ok :f :write :value \"\xef\xbf\xbd\"}]", None),
        (&["check"], b"; caf\xe9\n{:process 0 :type :invoke :value [[:append \"\\ufffd\" 1]]}\n{:process 0 :type :ok :value [[:append \"\\ufffd\" 1]]}\n{:process 0 :type :invoke :value [[:r \"\\ufffd\" nil]]}\n{:process 0 :type :ok :value [[:r \"\\ufffd\" [1]]]}", None),
        (&["run"], b"{\"protocol\":\"raft\",\n\"title\":\"caf\xe9\"}", Some("line 2")),
        (&["check"], b"caf\xe9\n0 :invoke :write 1\n0 :ok :write 1\n", None),
        (&["check"], b"0 :invoke :write \"\xef\xbf\xbd\"\n0 :ok :write \"\xef\xbf\xbd\"\n", None),
        (
            &["check"],
            b"\n0 :invoke :send [[:send 0 \"\xe9\"]]\n0 :ok :send [[:send 0 [1 \"\xe9\"]]]\n",
            Some("line 2"),
        ),
    ];
    for (command, bytes, line) in cases {
        let (code, output) = result("bad-byte", command, bytes);
        match line {
            None => assert_eq!(code, 0, "{output}"),
            Some(line) => {
                assert!(output.contains(line) && output.contains("save it as UTF-8"), "{output}")
            }
        }
    }
}

#[test]
fn a_history_with_a_part_in_another_encoding_does_not_pass() {
    for bytes in [
        [WRITE.repeat(20).into_bytes(), utf16(STALE_READ)].concat(),
        [utf16(&format!("\u{feff}{WRITE}")), STALE_READ.into()].concat(),
        [utf16("\u{feff}process,op,value,call,return\n0,write,1,1,2\n"), b"1,read,2,3,4\n".into()]
            .concat(),
        utf16(WRITE),
    ] {
        let (code, output) = result("mixed-encodings", &["check"], &bytes);
        assert!(code != 0 && output.contains("save it as UTF-8"), "{output}");
    }
}

#[test]
fn each_format_names_the_line_where_another_encoding_starts() {
    for (header, write, read) in [
        (
            "",
            "{:process 0, :type :invoke, :f :write, :value 1} {:process 0, :type :ok, :f :write, :value 1}",
            "{:process 1, :type :invoke, :f :read} {:process 1, :type :ok, :f :read, :value 2}",
        ),
        (
            "",
            r#"{"process":N,"op":"write","value":1,"call":1,"return":2}"#,
            r#"{"process":0,"op":"read","result":2,"call":3,"return":4}"#,
        ),
        ("process,op,value,result,call,return", "N,write,1,,1,2", "0,read,,2,30,40"),
    ] {
        let writes = (1..30).map(|process| write.replace('N', &process.to_string()) + "\n");
        let start = format!("{header}\n{}", String::from_iter(writes));
        for end in [read.to_owned(), format!("{read}\n"), format!("{read}\r\n")] {
            for bytes in [
                [start.clone().into(), utf16(&end)],
                [start.clone().into(), utf16(&format!("\u{feff}{end}"))],
                [utf16(&format!("\u{feff}{start}")), end.clone().into()],
            ] {
                let (code, output) = result("line-of-encoding", &["check"], &bytes.concat());
                let is_clear = output.contains("line 31") && output.contains("save it as UTF-8");
                assert!(code == 2 && is_clear, "{end:?}: {output}");
            }
        }
    }
}
