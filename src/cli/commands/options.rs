//! Defines and reads the kinds of options that several subcommands have.

use super::files::is_stream;
use clap::{Arg, ArgAction, ArgMatches, ValueHint, value_parser};
use std::env;
use std::path::{Path, PathBuf};

/// An argument that is a path.
pub fn input(name: &'static str, value_name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).value_name(value_name).help(help).value_parser(value_parser!(PathBuf))
}

/// An option that takes a path.
pub fn path(name: &'static str, help: &'static str) -> Arg {
    input(name, "FILE", help).long(name)
}

/// An option that takes text. The shell offers no file names for it.
pub fn text(name: &'static str, value_name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).value_name(value_name).help(help).value_hint(ValueHint::Other)
}

/// An option that takes a whole number.
pub fn number(name: &'static str, unit: &'static str, help: &'static str) -> Arg {
    text(name, unit, help)
        .value_parser(|text: &str| text.parse::<u64>().map_err(|_| "a whole number is expected"))
}

/// An option that takes a positive integer.
pub fn count(name: &'static str, help: &'static str) -> Arg {
    text(name, "COUNT", help).value_parser(|text: &str| match text.parse::<u64>() {
        Ok(count) if count > 0 => Ok(count),
        _ => Err("a whole number from 1 on is expected"),
    })
}

/// An option without a value.
pub fn flag(name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).help(help).action(ArgAction::SetTrue)
}

pub fn path_of<'a>(args: &'a ArgMatches, name: &str) -> Option<&'a Path> {
    args.get_one(name).map(PathBuf::as_path)
}

pub fn paths_of<'a>(args: &'a ArgMatches, name: &str) -> Vec<&'a Path> {
    args.get_many(name).into_iter().flatten().map(PathBuf::as_path).collect()
}

pub fn number_of(args: &ArgMatches, name: &str) -> Option<u64> {
    args.get_one(name).copied()
}

/// The folder of `--data`. The default is `synod/NAME` in the user's data folder.
pub fn data_folder(args: &ArgMatches, name: &str) -> Result<PathBuf, &'static str> {
    let variable = if cfg!(windows) { "LOCALAPPDATA" } else { "XDG_DATA_HOME" };
    let usual =
        if cfg!(target_os = "macos") { "Library/Application Support" } else { ".local/share" };
    let chosen = env::var_os(variable).map(PathBuf::from).filter(|path| path.is_absolute());
    let data = chosen.or_else(|| Some(env::home_dir()?.join(usual)));
    let default = data.map(|data| data.join("synod").join(name));
    let folder = path_of(args, "data").map(Path::to_owned).or(default);
    folder.ok_or("you have no home folder. Choose a folder with --data.")
}

/// Whether `--json` or one of the given options writes a document to standard output. No other text may go there then.
///
/// # Errors
/// Two options write to the same place.
pub fn is_stdout_taken(args: &ArgMatches, outputs: &[&str]) -> Result<bool, String> {
    let json = args.get_flag("json").then_some(("json", Path::new("-")));
    let others = outputs.iter().filter_map(|name| Some((*name, path_of(args, name)?)));
    let all: Vec<(&str, &Path)> = json.into_iter().chain(others).collect();
    let resolved = |path: &Path| std::path::absolute(path).unwrap_or_else(|_| path.to_owned());
    for (index, (second, to)) in all.iter().enumerate() {
        let same = all[..index].iter().find(|(_, other)| resolved(other) == resolved(to));
        if let Some((first, _)) = same {
            let both = format!("--{first} and --{second} both write to");
            return Err(match is_stream(to) {
                true => format!("{both} standard output: name a file for --{second}"),
                false => format!("{both} {}: name two files", to.display()),
            });
        }
    }
    Ok(all.iter().any(|(_, to)| is_stream(to)))
}
