//! Runs `synod test` on small nodes in Python, and checks its output, its exit codes and its store.
#![cfg(all(target_os = "linux", target_arch = "x86_64"))]

mod bad_programs;
mod chances;
mod failures;
mod hunts;
mod raft;
mod runs;
mod surroundings;
mod workloads;

use std::fs;
use std::io::{BufRead, BufReader};
use std::os::unix::process::ExitStatusExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::LazyLock;
use std::sync::atomic::{AtomicUsize, Ordering};

const CRATE: &str = env!("CARGO_MANIFEST_DIR");

/// The interpreter itself. `python3` may be a version manager's script, which starts slowly.
static PYTHON: LazyLock<String> = LazyLock::new(|| {
    let asked =
        Command::new("python3").args(["-c", "import sys; print(sys.executable, end='')"]).output();
    String::from_utf8(asked.expect("the tests need python3").stdout).unwrap()
});

/// An empty working folder for tests.
struct Folder(PathBuf);

struct Ended {
    code: i32,
    output: String,
}

impl Folder {
    fn new() -> Folder {
        static COUNT: AtomicUsize = AtomicUsize::new(0);
        let name =
            format!("harness-{}-{}", std::process::id(), COUNT.fetch_add(1, Ordering::Relaxed));
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        fs::create_dir_all(&path).unwrap();
        Folder(path)
    }

    /// Runs `synod test` with the words of `flags`, and then with `more`.
    fn test(&self, flags: &str, more: &[&str]) -> Ended {
        let mut command = Command::new(env!("CARGO_BIN_EXE_synod-test"));
        let ended = command
            .current_dir(&self.0)
            .args(flags.split_whitespace())
            .args(more)
            .output()
            .unwrap();
        let output = String::from_utf8([ended.stdout, ended.stderr].concat()).unwrap();
        Ended { code: ended.status.code().unwrap(), output }
    }

    /// Runs a short test of `node.py`. The flags can override each default.
    fn test_node(&self, mode: &str, flags: &str) -> Ended {
        let flags =
            format!("-w broadcast --node-count 1 --time-limit 2 --seed 1 --shrink-limit 0 {flags}");
        self.test(
            &flags,
            &["--bin", &PYTHON, "--", "-S", &format!("{CRATE}/tests/harness/node.py"), mode],
        )
    }

    /// Tests the correct `node.py`, and sends a signal once a line contains `cue`. Returns the output after that line.
    fn interrupt(&self, flags: &str, cue: &str, signal: i32) -> String {
        let mut test = Command::new(env!("CARGO_BIN_EXE_synod-test"));
        test.args(format!("-w echo --node-count 1 --seed 1 {flags}").split(' '));
        test.args([
            "--bin",
            &PYTHON,
            "--",
            "-S",
            &format!("{CRATE}/tests/harness/node.py"),
            "good",
        ]);
        let mut test = test.current_dir(&self.0).stdout(Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(test.stdout.take().unwrap()).lines().map(Result::unwrap);
        lines.find(|line| line.contains(cue)).unwrap();
        let kill = format!("kill -{signal} {}", test.id());
        assert!(Command::new("sh").args(["-c", &kill]).status().unwrap().success());
        let rest = Vec::from_iter(lines).join("\n");
        assert_eq!(test.wait().unwrap().signal(), Some(signal));
        rest
    }

    /// A file of the latest run.
    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.join("store/latest").join(name)).unwrap()
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

impl Ended {
    #[track_caller]
    fn expect(&self, code: i32, parts: &[&str]) {
        assert_eq!(self.code, code, "{}", self.output);
        for part in parts {
            assert!(self.output.contains(part), "{part:?} is missing in:\n{}", self.output);
        }
    }
}

fn is_long() -> bool {
    std::env::var_os("SYNOD_LONG").is_some()
}
