//! The options of `synod check` for histories of transactions, and `--explain`.

use super::files::Format;
use super::text::Text;
use super::{console, files, options, picture};
use clap::{Arg, ArgAction, ArgMatches};
use std::fs;
use std::path::Path;
use synod::base::InvalidValue;
use synod::check::transactions::{Consistency, Workload};
use synod::check::{Answer, CheckOptions, Examination, Judgement};

const EXPLANATION: &str = "explanation.txt";

pub fn consistency_option() -> Arg {
    let help = "The isolation levels that transactions must satisfy, such as read-committed, snapshot-isolation \
        or serializable [default: strict-serializable]";
    let option =
        options::text("consistency", "LEVEL", help).short('c').visible_alias("consistency-models");
    with_names(option, str::parse)
}

pub fn anomalies_option() -> Arg {
    let help = "Anomalies of transactions to forbid in addition, such as G1a,lost-update";
    with_names(options::text("anomalies", "NAMES", help).short('a'), |names| {
        Consistency::default().forbidding(names)
    })
}

pub fn allow_option() -> Arg {
    let help = "Anomalies of transactions to allow in spite of the level, such as G2-item";
    with_names(options::text("allow", "NAMES", help), |names| {
        Consistency::default().allowing(names)
    })
}

/// The further options of elle-cli. Synod has no use for the hidden ones, except `--output`.
pub fn elle_options() -> [Arg; 7] {
    let directory = "Writes the explanation, and a text and a picture of each forbidden anomaly";
    let hidden = |name| options::text(name, "VALUE", "An option of elle-cli").hide(true);
    [
        options::input("directory", "FOLDER", directory).long("directory").short('d'),
        hidden("output").value_parser(["text", "json"]),
        hidden("format").short('f'),
        hidden("cycle-search-timeout").short('s'),
        hidden("plot-format").short('p'),
        hidden("plot-timeout").short('t'),
        hidden("max-plot-bytes").short('b'),
    ]
}

/// Lets an option repeat, and refuses its unknown names before any file is read.
fn with_names(option: Arg, parse: fn(&str) -> Result<Consistency, InvalidValue>) -> Arg {
    option.action(ArgAction::Append).value_parser(move |names: &str| match parse(names) {
        Ok(_) => Ok(names.to_owned()),
        Err(InvalidValue { found, expected, .. }) => {
            Err(format!("found {found}, expected {expected}"))
        }
    })
}

/// Applies the options. They replace what the folder of a test says.
pub fn apply(args: &ArgMatches, terms: &mut CheckOptions<'_>) -> Result<(), InvalidValue> {
    let names = |option| Some(Vec::from_iter(args.get_many::<String>(option)?.cloned()).join(","));
    if let Some(levels) = names("consistency") {
        terms.consistency = levels.parse()?;
    }
    if let Some(anomalies) = names("anomalies") {
        terms.consistency = terms.consistency.forbidding(&anomalies)?;
    }
    if let Some(anomalies) = names("allow") {
        terms.consistency = terms.consistency.allowing(&anomalies)?;
    }
    if let Some(model) = args.get_one::<String>("model") {
        terms.transactions = Workload::named(model);
    }
    Ok(())
}

/// Refuses a `--directory` whose explanation cannot be replaced. With several inputs, each has a folder with its number.
pub fn protect_directory(args: &ArgMatches, inputs: &[&Path]) -> Result<(), String> {
    let Some(folder) = options::path_of(args, "directory") else { return Ok(()) };
    (1..=inputs.len()).try_for_each(|number| {
        let folder = if inputs.len() > 1 { &folder.join(number.to_string()) } else { folder };
        files::protect(&folder.join(EXPLANATION), Format::Explanation, inputs)
    })
}

/// Writes the part of the history that shows the worst forbidden anomaly, or a violation. Prints the reason if it writes nothing.
pub fn write_excerpt(to: &Path, judgement: &Examination) -> Result<(), String> {
    let worst = judgement.transactions.iter().flat_map(|it| &it.anomalies).find(|it| it.forbidden);
    let first = judgement.evidence.iter().find_map(|it| it.history.as_ref());
    if let Some(history) = worst.and_then(|it| it.example.history.as_ref()).or(first) {
        return files::write(to, Format::Excerpt, &[], &synod::base::printable_lines(history));
    }
    console::eprint_line(match judgement.transactions {
        Some(_) => "--explain wrote nothing: there is no forbidden anomaly.",
        None if judgement.verdict != Answer::No => {
            "--explain wrote nothing: there is no violation."
        }
        None => "--explain wrote nothing: Synod found no small history that shows the violation.",
    });
    Ok(())
}

/// Replaces what an earlier check has written for `--html` and `--directory`. Otherwise its pass would stay if this check
/// refuses the file, or is killed.
pub fn withdraw_reports(args: &ArgMatches, file: &Path, inputs: &[&Path]) -> Result<(), String> {
    let name = files::name_of(file);
    let replace = |to: &Path, format, document: &str| match to.is_file() && !files::is_stream(to) {
        true => files::write(to, format, inputs, document),
        false => Ok(()),
    };
    if let Some(to) = options::path_of(args, "html") {
        replace(to, Format::Html, &picture::without_verdict(&name))?;
    }
    let Some(folder) = options::path_of(args, "directory") else { return Ok(()) };
    let number = 1 + inputs.iter().take_while(|other| **other != file).count();
    let folder = if inputs.len() > 1 { &folder.join(number.to_string()) } else { folder };
    let text = Text::new().line(&format!("{name}: not judged: it was not checked to its end"));
    replace(&folder.join(EXPLANATION), Format::Explanation, &text.without_colour())
}

/// Writes the explanation into a folder. As with Elle, an anomaly has files such as `G1c.txt` and `G1c/0.svg`.
pub fn write_directory(
    folder: &Path,
    inputs: &[&Path],
    judgement: &Judgement,
    explanation: &Text,
) -> Result<(), String> {
    let write = |name: &str, format: Format, document: &str| {
        let to = folder.join(name);
        let parent = to.parent().unwrap_or(folder);
        fs::create_dir_all(parent).map_err(|error| files::in_file(parent, error))?;
        files::write(&to, format, inputs, document)
    };
    write(EXPLANATION, Format::Explanation, &explanation.without_colour())?;
    let Some(found) = &judgement.transactions else { return Ok(()) };
    let lines = found.lines();
    let paragraphs = lines.split(String::is_empty).skip(1);
    for (anomaly, lines) in found.anomalies.iter().filter(|it| it.forbidden).zip(paragraphs) {
        let text = lines.iter().fold(Text::new(), |text, line| text.line(line));
        write(&format!("{}.txt", anomaly.name), Format::Explanation, &text.without_colour())?;
        write(&format!("{}/0.svg", anomaly.name), Format::Svg, &anomaly.example.to_svg(false))?;
    }
    Ok(())
}
