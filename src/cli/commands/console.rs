//! Console output. A closed pipe, as in `synod check | head`, does not change the exit code.

use std::io::{ErrorKind, Write, stderr, stdout};

/// Writes to standard output.
///
/// # Errors
/// Any write error except a closed pipe.
pub fn print(text: &str) -> Result<(), String> {
    let mut out = stdout().lock();
    match out.write_all(text.as_bytes()).and_then(|()| out.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            Err(format!("standard output: {error}"))
        }
        _ => Ok(()),
    }
}

/// Writes a line to standard error, and ignores write errors.
pub fn eprint_line(line: &str) {
    eprint(&format!("{line}\n"));
}

/// Writes to standard error without ending the line.
pub fn eprint(text: &str) {
    let _ = stderr().write_all(text.as_bytes());
}
