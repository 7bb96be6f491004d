//! `synod relay`: runs the relay for shared texts and lectures. `synod serve --share` has the same options.

use super::console::print;
use super::options::{self, number_of, path_of};
use super::outcome::Exit;
use super::server;
use super::text::{self, Text};
use axum::Router;
use axum::http::Uri;
use clap::{Arg, ArgAction, ArgMatches, Command, ValueHint, value_parser};
use std::env;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use synod_relay::{Limits, Relay, public_address};

const PORT: u16 = 8787;
const MIB: usize = 1 << 20;

/// The flag, its help, its unit, and its field.
type Limit = (&'static str, &'static str, usize, fn(&mut Limits) -> &mut usize);

const LIMITS: [Limit; 7] = [
    ("max-message", "The size of an update", MIB, |it| &mut it.payload),
    ("max-text", "The stored size of one text", MIB, |it| &mut it.room),
    ("max-memory", "The memory for open texts and messages", MIB, |it| &mut it.memory),
    ("max-disk", "The size of the database", MIB, |it| &mut it.disk),
    ("max-rooms", "Stored texts and lectures", 1, |it| &mut it.rooms),
    ("max-connections", "Open connections", 1, |it| &mut it.connections),
    ("max-rate", "Messages a second from one connection", 1, |it| &mut it.rate),
];

pub fn command() -> Command {
    Command::new("relay")
        .about("Runs the relay for shared texts and lectures, without the page")
        .arg(server::host_option())
        .arg(
            options::text("port", "PORT", "The port [default: 8787]")
                .value_parser(value_parser!(u16)),
        )
        .args(options())
}

pub fn options() -> impl Iterator<Item = Arg> {
    let data =
        options::path("data", "The relay's folder [default: synod/relay in your data folder]")
            .value_name("FOLDER")
            .value_hint(ValueHint::DirPath);
    let origin = options::text(
        "allow-origin",
        "SITE",
        "Lets the page at this site use the relay; * means all sites",
    )
    .value_parser(origin_of)
    .action(ArgAction::Append);
    let limits = LIMITS.map(|(name, help, unit, field)| {
        options::count(name, help)
            .help(format!("{help} [default: {}]", *field(&mut Limits::default()) / unit))
            .value_name(if unit == MIB { "MIB" } else { "COUNT" })
            .help_heading("Limits of the relay")
    });
    [data, origin].into_iter().chain(limits)
}

pub fn run(args: &ArgMatches) -> Result<Exit, String> {
    let port = args.get_one("port").copied().unwrap_or(PORT);
    let (listener, address) = server::listen(server::host_of(args), port)?;
    let (router, notes) = open(args, address, "ws")?;
    let url = format!("ws://{}/", server::local_address(address));
    print(&Text::new().plain("The relay is at ").styled(text::LITERAL, &url).line(""))?;
    print(&notes)?;
    synod_relay::serve(listener, router).map_err(|error| error.to_string())?;
    Ok(Exit::Good)
}

/// Opens the relay. Returns its routes, and the lines that follow the address.
pub fn open(
    args: &ArgMatches,
    address: SocketAddr,
    scheme: &str,
) -> Result<(Router, Text), String> {
    let folder = path_of(args, "data").map(Path::to_owned).or_else(default_folder);
    let folder = folder.ok_or("you have no home folder. Choose a folder with --data.")?;
    let origins = args.get_many("allow-origin").into_iter().flatten().cloned().collect();
    let mut limits = Limits::default();
    for (name, _, unit, field) in LIMITS {
        if let Some(number) = number_of(args, name) {
            *field(&mut limits) =
                usize::try_from(number).unwrap_or(usize::MAX).saturating_mul(unit);
        }
    }
    let relay = Relay::open(&folder, address, origins, limits)?;
    let reach = match public_address(address) {
        _ if address.ip().is_loopback() => {
            "Only this machine can connect. For other machines, add --host 0.0.0.0.".to_owned()
        }
        public if public.ip().is_loopback() => "This machine is in no network.".to_owned(),
        public => format!("Other machines use {scheme}://{public}/"),
    };
    let stored = format!("The relay stores encrypted texts in {}", folder.display());
    Ok((relay.into_router(), Text::new().line(&reach).line(&stored)))
}

fn default_folder() -> Option<PathBuf> {
    let variable = if cfg!(windows) { "LOCALAPPDATA" } else { "XDG_DATA_HOME" };
    let usual =
        if cfg!(target_os = "macos") { "Library/Application Support" } else { ".local/share" };
    let chosen = env::var_os(variable).map(PathBuf::from).filter(|path| path.is_absolute());
    Some(chosen.or_else(|| Some(env::home_dir()?.join(usual)))?.join("synod").join("relay"))
}

/// Returns the origin of a page's address, as a browser sends it.
fn origin_of(address: &str) -> Result<String, &'static str> {
    let uri: Uri = address.parse().unwrap_or_default();
    match (uri.scheme_str(), uri.host(), uri.port_u16()) {
        _ if address == "*" => Ok(address.to_owned()),
        (Some(scheme @ "http"), Some(host), None | Some(80))
        | (Some(scheme @ "https"), Some(host), None | Some(443)) => {
            Ok(format!("{scheme}://{host}"))
        }
        (Some(scheme @ ("http" | "https")), Some(host), Some(port)) => {
            Ok(format!("{scheme}://{host}:{port}"))
        }
        _ => Err("an address such as https://example.org is expected"),
    }
}
