//! The files of a test that are made from its recording: the recording itself, the charts and the HTML report.

mod charts;
mod html;
mod lanes;
mod plot;
#[cfg(test)]
mod tests;

use crate::recording::{self, Recording, Stored};
use serde_json::Value;
use std::path::Path;
use std::{fs, io};

/// The name of the report in the folder of a test.
pub const FILE_NAME: &str = "report.html";

/// A larger recording is not put into the report, so that the report can be sent by mail.
const EMBEDDED_BYTES_MAX: usize = 10 << 20;

/// Writes the files into a folder that exists. `player` is the page's file `report-player.txt`. Without it, the report
/// cannot play the run.
pub fn write(
    folder: &Path,
    whole: &Recording,
    shrunk: Option<&Recording>,
    player: Option<&str>,
) -> io::Result<()> {
    write_stored(folder, Stored(whole, None), shrunk.map(|it| Stored(it, None)), player)
}

/// The report of `synod check` on the log of a Raft: its text, below the player of its recording.
pub fn of_log(
    title: &str,
    text: &str,
    recording: &Value,
    player: Option<&str>,
) -> io::Result<String> {
    let file = recording::packed(recording)?;
    Ok(html::of_log(title, text, player.map(|it| (it, &file[..]))))
}

pub(crate) fn write_stored(
    folder: &Path,
    stored @ Stored(whole, _): Stored,
    shrunk: Option<Stored>,
    player: Option<&str>,
) -> io::Result<()> {
    let mut file = recording::encode(Some(stored), shrunk)?;
    fs::write(folder.join(recording::FILE_NAME), &file)?;
    let timeline = lanes::timeline(whole);
    fs::write(folder.join("timeline.html"), html::timeline(&timeline))?;
    let charts = [
        ("latency-raw.svg", charts::latencies(whole)),
        ("latency-quantiles.svg", charts::quantiles(whole)),
        ("rate.svg", charts::rate(whole)),
        ("timeline.svg", timeline),
        ("messages.svg", lanes::messages(whole)),
    ];
    for (name, svg) in &charts {
        fs::write(folder.join(name), svg)?;
    }
    let plays_whole = player.is_some() && file.len() <= EMBEDDED_BYTES_MAX;
    if player.is_some() && !plays_whole && shrunk.is_some() {
        file = recording::encode(None, shrunk)?;
    }
    let report = html::Report {
        whole,
        shrunk: shrunk.map(|it| it.0),
        charts: &charts.map(|(_, svg)| svg),
        player: player.filter(|_| file.len() <= EMBEDDED_BYTES_MAX).map(|it| (it, &file[..])),
        plays_whole,
    };
    fs::write(folder.join(FILE_NAME), report.to_html())
}
