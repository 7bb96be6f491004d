//! In virtual time, short writes to standard error need no stop, and none is lost.

use crate::common::{events, shell};
use synod_supervisor::{EventKind, Time};

/// The lines of a script, with `!` before those of the log.
fn lines(script: &str) -> Vec<String> {
    let mut cluster = shell(Time::Virtual { seed: 1 }, script);
    let lines = events(&mut cluster).map_while(|event| match event {
        EventKind::Output(line) => Some(line),
        EventKind::Log(line) => Some(format!("!{}", String::from_utf8_lossy(&line))),
        _ => None,
    });
    let lines = lines.collect();
    assert!(cluster.why_not_repeatable().is_none_or(|reason| !reason.contains("interrupt")));
    lines
}

fn python(code: &str) -> Vec<String> {
    lines(&format!("exec python3 -Sc 'import os, time\n{code}'"))
}

#[test]
fn many_short_writes_take_no_time_and_keep_their_order() {
    let said = python(
        r#"start = time.monotonic()
for number in range(50_000): os.write(2, b"%d\n" % number)
os.write(2, b"a"); os.write(2, b"b" * 5000); os.write(2, b"c\n")
print(time.monotonic() - start < 0.001)"#,
    );
    let numbers = (0..50_000).map(|number| format!("!{number}"));
    let rest = [format!("!a{}c", "b".repeat(5000)), "True".to_owned()];
    assert!(numbers.chain(rest).eq(said));
}

#[test]
fn descriptor_2_can_become_another_file() {
    assert_eq!(python(r#"os.dup2(1, 2); os.write(2, b"output\n")"#), ["output"]);
    let reused = r#"import threading
os.close(2); counter = os.eventfd(0)
threading.Timer(1, lambda: (os.eventfd_write(counter, 7), time.sleep(9999))).start()
print(counter, os.eventfd_read(counter), flush=True); os._exit(0)"#;
    assert_eq!(python(reused), ["2 7"]);
    let script = "ls /no-such-file 2>&1 | wc -l; echo one >&2; echo two > /dev/stderr";
    assert_eq!(lines(script), ["1", "!one", "!two"]);
}
