//! One run with the text of its files, which the page shows.

use super::fields::Cluster;
use super::files::Input;
use super::line::{Found, lines_of, objects_in};
use super::refusal::Refusal;
use super::run::Run;
use super::split::{Splitter, Splitting};
use std::ops::RangeInclusive;

/// The files of one run.
pub struct Logs {
    /// Their state lines.
    pub run: Run,
    /// The lines of other runs are empty here, so that each line keeps its number.
    pub(super) texts: Vec<String>,
}

impl Logs {
    /// Reads at least one file, and takes all lines for one run. Each file comes with its name.
    ///
    /// # Errors
    /// The lines would mislead the check. Or a file or a line cannot be read, and there is no finding before it.
    pub fn read<'a>(files: impl IntoIterator<Item = (String, &'a [u8])>) -> Result<Logs, Refusal> {
        let inputs = Vec::from_iter(files.into_iter().map(|it| Input::of_bytes(it.0, it.1)));
        Logs::of_part(&Vec::from_iter(&inputs), 1..=u32::MAX, None)
    }

    /// Reads only these lines, and among them only the states of one cluster.
    pub(super) fn of_part(
        inputs: &[&Input],
        lines: RangeInclusive<u32>,
        cluster: Option<&Cluster>,
    ) -> Result<Logs, Refusal> {
        let names = inputs.iter().map(|it| it.name.clone()).collect();
        let (mut splitter, mut texts) = (Splitter::new(names, Splitting::Never), Vec::new());
        let is_own = |object: &Found| match object {
            Found::State(state) => cluster.is_none_or(|it| *it == state.cluster),
            _ => true,
        };
        for input in inputs {
            let mut text = String::new();
            let result = input.read_pieces(|piece, number| {
                for line in lines_of(piece) {
                    *number = number.saturating_add(1);
                    if lines.contains(number) {
                        let mut objects = objects_in(line);
                        let is_other_output = objects.is_empty();
                        objects.retain(is_own);
                        if is_other_output || !objects.is_empty() {
                            splitter.read_line(*number, objects, line);
                            text.push_str(line);
                        }
                    }
                    text.push('\n');
                }
                *number < *lines.end()
            });
            splitter.end_file(result.err());
            texts.push(text);
        }
        let mut part = splitter.ended.pop().expect("there is a file, and so a run");
        Ok(Logs { run: splitter.finish(&mut part)?, texts })
    }
}
