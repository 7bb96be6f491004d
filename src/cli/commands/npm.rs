//! Points to the npm package's program, which is also named `synod`, for the commands that only it has.

use super::text::Text;
use clap::error::{ContextKind, ContextValue};
use std::ffi::OsString;
use synod_harness::shell;

const COMMANDS: [&str; 3] = ["grade", "init", "set-relay"];
const PACKED: &str = concat!("synod-", env!("CARGO_PKG_VERSION"), ".tgz");

/// The last paragraph of the program's help.
pub fn after_help() -> String {
    format!("Synod's npm package has further commands: {}.", COMMANDS.join(", "))
}

/// Says how to get the command, if a usage error is about one of the npm package.
pub fn advice(error: &clap::Error, arguments: &[OsString]) -> Option<Text> {
    let Some(ContextValue::String(name)) = error.get(ContextKind::InvalidSubcommand) else {
        return None;
    };
    let words = arguments.iter().skip(1).map(|word| word.to_string_lossy().into_owned());
    let mut words: Vec<String> = words.skip_while(|word| word != name).skip(1).collect();
    if words.is_empty() {
        words.push("--help".to_owned());
    }
    COMMANDS.contains(&name.as_str()).then(|| {
        Text::error(&format!(
            "`{name}` is a command of Synod's npm package, not of the native CLI."
        ))
        .line(&format!("In a checkout, `./build.sh release` writes release/{PACKED}."))
        .line("Copy that file into the folder in which you work, and run there:")
        .line(&format!("  npm install ./{PACKED}"))
        .line(&format!("  node_modules/.bin/{}", shell::command(name, &words)))
    })
}
