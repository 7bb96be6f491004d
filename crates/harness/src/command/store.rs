//! The folder `store/`, with Maelstrom's text files.

use super::options::PLAN_FILE;
use crate::verdict::Tested;
use jiff::{SignedDuration, Timestamp};
use std::fmt::Display;
use std::fs::{self, File};
use std::io::{self, BufWriter, ErrorKind, Write};
use std::path::{Path, PathBuf};
use synod_types::{printable, printable_lines};

pub const ROOT: &str = "store";

/// Creates `store/WORKLOAD/TIMESTAMP`.
pub fn create_folder(workload: &str) -> io::Result<PathBuf> {
    let parent = Path::new(ROOT).join(workload);
    fs::create_dir_all(&parent)?;
    let mut time = Timestamp::now();
    loop {
        let folder = parent.join(time.strftime("%Y%m%dT%H%M%S%.3fZ").to_string());
        match fs::create_dir(&folder) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => {
                time += SignedDuration::from_millis(1)
            }
            result => return result.map(|()| folder),
        }
    }
}

/// Lets `store/latest`, `store/current` and `store/WORKLOAD/latest` lead to the folder. It replaces only links.
pub fn link(folder: &Path) -> io::Result<()> {
    let (root, mut refusal) = (Path::new(ROOT), Ok(()));
    for (parent, name) in
        [(root, "latest"), (root, "current"), (folder.parent().unwrap_or(root), "latest")]
    {
        let link = parent.join(name);
        if link.exists() && !link.is_symlink() {
            let message = format!("{} is not a link, so it is not replaced", link.display());
            refusal = Err(io::Error::other(message));
            continue;
        }
        replace_link(&link, folder.strip_prefix(parent).unwrap_or(folder))?;
    }
    refusal
}

#[cfg(unix)]
fn replace_link(link: &Path, target: &Path) -> io::Result<()> {
    // Renaming is atomic, so several tests can share a store.
    let new = link.with_extension(std::process::id().to_string());
    std::os::unix::fs::symlink(target, &new)?;
    fs::rename(&new, link).inspect_err(|_| drop(fs::remove_file(&new)))
}

#[cfg(windows)]
fn replace_link(link: &Path, target: &Path) -> io::Result<()> {
    if link.is_symlink() {
        fs::remove_dir(link)?;
    }
    std::os::windows::fs::symlink_dir(target, link)
}

/// Writes the text files of a run. `log` has the lines of `jepsen.log`. Only the nodes' logs keep their control
/// characters, which are mostly colours.
pub fn write(folder: &Path, tested: &Tested, log: impl Iterator<Item = String>) -> io::Result<()> {
    let run = &tested.run;
    fs::create_dir_all(folder.join("node-logs"))?;
    fs::write(folder.join("history.edn"), &*printable_lines(&tested.history))?;
    fs::write(folder.join("results.edn"), &*printable_lines(&tested.results()))?;
    write_lines(&folder.join(PLAN_FILE), [serde_json::to_string(&run.plan)?])?;
    let escape = |line: String| printable(&line).into_owned();
    write_lines(&folder.join("history.txt"), run.history.iter().map(|it| escape(it.text())))?;
    for (name, node) in run.plan.settings.nodes.iter().zip(0..) {
        let lines = run.recording.logs.iter().filter(|line| line.node == node);
        write_lines(&folder.join(format!("node-logs/{name}.log")), lines.map(|line| &line.text))?;
    }
    write_lines(&folder.join("jepsen.log"), log.map(escape))
}

fn write_lines(path: &Path, lines: impl IntoIterator<Item = impl Display>) -> io::Result<()> {
    let mut file = BufWriter::new(File::create(path)?);
    lines.into_iter().try_for_each(|line| writeln!(file, "{line}"))?;
    file.flush()
}
