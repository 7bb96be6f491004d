//! The report: one HTML file that fetches nothing. Its text and charts need no JavaScript.

use super::charts::{latency_of, quantile};
use super::plot::escaped;
use crate::recording::{Fate, Operation, Outcome, Recording, Role, Verdict};
use crate::time::in_seconds;
use base64::prelude::{BASE64_STANDARD, Engine};
use std::collections::BTreeMap;

const STYLE: &str = include_str!("report.css");
const POLICY: &str = "default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval'; \
    style-src 'unsafe-inline'; img-src data:; connect-src data:; base-uri 'none'; form-action 'none'";

pub struct Report<'a> {
    pub whole: &'a Recording,
    pub shrunk: Option<&'a Recording>,
    pub charts: &'a [String],
    /// The player's HTML, and the recording that it plays.
    pub player: Option<(&'a str, &'a [u8])>,
    /// Whether that recording has the whole run.
    pub plays_whole: bool,
}

impl Report<'_> {
    pub fn to_html(&self) -> String {
        let verdict = match self.whole.verdict {
            Verdict::Valid => "valid",
            Verdict::Invalid => "not valid",
            Verdict::Unknown => "no verdict",
        };
        let title = format!("Test of {}: {verdict}", self.whole.workload);
        let mut text = element("h1", &title) + &summary(self.whole);
        if !self.plays_whole {
            text += "<p>To play the whole run, use <code>synod open</code> on the folder of this test.</p>";
        }
        if let Some(shrunk) = self.shrunk {
            text += &(element("h2", "The shrunk run") + &summary(shrunk));
        }
        text += &element("h2", "Figures of the whole run");
        text += &format!(
            r#"<div class="charts" role="group" aria-label="Figures" tabindex="0">{}{}</div>"#,
            table(self.whole),
            self.charts.concat()
        );
        below_player(&title, &text, self.player)
    }
}

pub fn of_log(title: &str, text: &str, player: Option<(&str, &[u8])>) -> String {
    let text = format!(r#"<pre class="log-report" tabindex="0">{}</pre>"#, escaped(text));
    below_player(title, &(element("h1", title) + &text), player)
}

fn below_player(title: &str, text: &str, player: Option<(&str, &[u8])>) -> String {
    let body = match player {
        None => format!(r#"<main class="test-report">{text}</main>"#),
        Some((player, file)) => format!(
            "<div id=\"recording\" class=\"recording-page\" hidden></div>\n\
             <section class=\"test-report\" aria-label=\"Report\">{text}</section>\n\
             <script type=\"text/plain\" id=\"recording-file\">{}</script>\n{player}",
            BASE64_STANDARD.encode(file)
        ),
    };
    document(title, &body)
}

/// The chart of operations as a page, under the name that Maelstrom uses.
pub fn timeline(svg: &str) -> String {
    let help = "<h1>Timeline</h1><p>Point at an operation to see its value.</p>";
    document("Timeline", &format!(r#"<main class="test-report">{help}{svg}</main>"#))
}

fn document(title: &str, body: &str) -> String {
    format!(
        "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"{POLICY}\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta name=\"color-scheme\" content=\"light dark\">\n\
         {}<style>{STYLE}</style></head>\n<body>{body}</body></html>\n",
        element("title", title)
    )
}

fn element(tag: &str, text: &str) -> String {
    format!("<{tag}>{}</{tag}>\n", escaped(text))
}

fn summary(run: &Recording) -> String {
    let mut html = String::new();
    if let Some(failure) = &run.failure {
        html += &format!("<p><strong>{}</strong></p>", escaped(&failure.headline));
        html += &element("p", &failure.details.join("\n"));
    }
    html.extend(run.warnings.iter().map(|it| element("p", &format!("Warning: {it}"))));
    let is_lost = |fate| matches!(fate, Fate::Partitioned | Fate::ReceiverDown);
    let clock = if run.virtual_time { "Virtual time" } else { "Real time" };
    let figures = [
        ("Nodes", run.actors.iter().filter(|it| it.role == Role::Node).count().to_string()),
        ("Operations", run.operations.len().to_string()),
        ("Messages", run.messages.len().to_string()),
        ("Lost messages", run.messages.iter().filter(|it| is_lost(it.fate)).count().to_string()),
        (clock, format!("{:.1} s", in_seconds(run.end))),
    ];
    let figures =
        figures.map(|(name, value)| format!("<div><dt>{name}</dt><dd>{value}</dd></div>"));
    format!("{html}<dl>{}</dl>{}", figures.concat(), element("pre", &run.command))
}

fn table(run: &Recording) -> String {
    let mut by_function: BTreeMap<&str, Vec<&Operation>> = BTreeMap::new();
    for operation in &run.operations {
        by_function.entry(&operation.function).or_default().push(operation);
    }
    let heads = ["Operation", "Succeeded", "Failed", "Unknown", "Median latency", "99%", "Maximum"];
    let mut rows = format!("<tr>{}</tr>", heads.map(|head| element("th", head)).concat());
    for (function, operations) in by_function {
        let counts = [Outcome::Ok, Outcome::Fail, Outcome::Info].map(|outcome| {
            format!("<td>{}</td>", operations.iter().filter(|it| it.outcome == outcome).count())
        });
        let mut latencies: Vec<_> = operations.into_iter().map(latency_of).collect();
        latencies.sort_unstable();
        let times = [50, 99, 100].map(|percent| {
            format!("<td>{:.1} ms</td>", quantile(&latencies, percent) as f64 / 1e6)
        });
        rows +=
            &format!("<tr>{}{}{}</tr>", element("td", function), counts.concat(), times.concat());
    }
    format!("<table>{rows}</table>")
}
