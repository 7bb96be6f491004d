//! One run with the text of its files, which the page shows.

use super::fields::Cluster;
use super::files::Input;
use super::line::{Found, lines_of, objects_in};
use super::refusal::Refusal;
use super::run::Run;
use super::split::{Splitter, Splitting};
use super::tester::Test;
use std::ops::RangeInclusive;

/// Which lines of a file are those of one run.
pub struct Selection {
    pub lines: RangeInclusive<u32>,
    pub cluster: Cluster,
    /// The lines of nodes of earlier tests among them.
    pub strays: Vec<u32>,
}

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
        Logs::of_part(&Vec::from_iter(&inputs), None)
    }

    /// Reads all lines, or only those of a run that has been found before.
    pub(super) fn of_part(
        inputs: &[&Input],
        only: Option<(&Selection, &Test)>,
    ) -> Result<Logs, Refusal> {
        let (selection, test) = only.unzip();
        let lines = selection.map_or(1..=u32::MAX, |it| it.lines.clone());
        let strays = selection.map_or(&[][..], |it| &it.strays);
        let names = inputs.iter().map(|it| it.name.clone()).collect();
        let (mut splitter, mut texts) = (Splitter::new(names, Splitting::Never), Vec::new());
        let is_own = |object: &Found| match object {
            Found::State(state) => selection.is_none_or(|it| it.cluster == state.cluster),
            _ => true,
        };
        for input in inputs {
            let mut text = String::new();
            let result = input.read_pieces(|piece, number| {
                for line in lines_of(piece) {
                    *number = number.saturating_add(1);
                    if lines.contains(number) && strays.binary_search(number).is_err() {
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
        let mut part = splitter.take_ended().pop().expect("there is a file, and so a run");
        (part.test, part.strays) = (test.cloned().unwrap_or(part.test), strays.to_vec());
        Ok(Logs { run: part.finish()?, texts })
    }
}
