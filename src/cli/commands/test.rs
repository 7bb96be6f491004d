//! `synod test`: tests a program that speaks Maelstrom's protocol. The crate `synod-harness` does the work.

use super::text::{self, Text};
use super::{console, page};
use anstyle::Style;
use clap::ArgMatches;
use std::process::ExitCode;
use synod_harness::Tone;

pub use synod_harness::command;

/// The exit codes are Maelstrom's.
pub fn run(args: &ArgMatches) -> ExitCode {
    ExitCode::from(synod_harness::test(args, &print, page::player().as_deref()) as u8)
}

fn print(tone: Tone, line: &str) {
    let style = match tone {
        Tone::Error => return console::eprint(&Text::error(line)),
        Tone::Heading => text::HEADING,
        Tone::Command => text::LITERAL,
        Tone::Good => text::GOOD,
        Tone::Warning => text::WARNING,
        Tone::Bad => text::BAD,
        _ => Style::new(),
    };
    // The exit code and the store still have the verdict.
    if let Err(message) = console::print(&Text::new().styled(style, line).line("")) {
        console::eprint(&Text::error(&message));
    }
}
