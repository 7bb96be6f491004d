//! The part of the HTML page for a history of transactions: each anomaly with its drawing, and the ladder of levels.

use super::{capitalised, escaped};
use synod::base::counted;
use synod::check::transactions::{AnomalyRecord, Dependency, LevelJudgement, TransactionJudgement};

/// The columns of the ladder.
const ORDERS: [(Option<Dependency>, &str); 3] = [
    (None, "plain"),
    (Some(Dependency::Process), "strong session"),
    (Some(Dependency::Realtime), "strong (strict)"),
];

/// `is_judged` is false if the history gives no evidence for any level.
pub fn body(found: &TransactionJudgement, is_judged: bool) -> String {
    let anomalies = match found.anomalies.is_empty() {
        true => "<p>No anomaly was found.</p>\n".to_owned(),
        false => found.anomalies.iter().map(|it| anomaly(it, &found.levels)).collect(),
    };
    let ladder = if is_judged { ladder(&found.levels) } else { String::new() };
    format!("<main>\n<div>\n{anomalies}</div>\n{ladder}</main>\n")
}

fn anomaly(
    AnomalyRecord { name, common_name, forbidden, count, example, .. }: &AnomalyRecord,
    levels: &[LevelJudgement],
) -> String {
    let level_forbids = levels.iter().any(|it| it.asked && it.anomalies.contains(name));
    let cause = if level_forbids == *forbidden { "at the chosen level" } else { "by your options" };
    let mut about = format!("{} {cause}.", if *forbidden { "Forbidden" } else { "Allowed" });
    if *count > 1 {
        about += &format!(" This is the smallest of {}.", counted(*count, "case"));
    }
    if !example.shortest {
        about += " A shorter cycle may exist.";
    }
    let mut reasons = String::new();
    for edge in &example.edges {
        reasons += &format!("<li>{} <small>{}</small></li>\n", escaped(&edge.text), edge.kind);
    }
    let history = example.history.as_ref().map_or(String::new(), |history| {
        let lines = Vec::from_iter(history.lines().map(escaped)).join("\n");
        format!("<details><summary>The smallest history that shows it</summary><pre>{lines}</pre></details>\n")
    });
    format!(
        "<section id=\"{name}\">\n<h2>{} <small>{name}</small></h2>\n<p>{about}</p>\n\
         <div class=\"wide\">{}</div>\n<div class=\"narrow\">{}</div>\n<ol type=\"a\">\n{reasons}</ol>\n<p><b>{}</b></p>\n{history}</section>\n",
        escaped(&capitalised(common_name)),
        example.to_svg(false),
        example.to_svg(true),
        escaped(&example.text),
    )
}

/// A row for each plain level, the strongest first.
fn ladder(levels: &[LevelJudgement]) -> String {
    let mut rows = String::new();
    for plain in levels.iter().rev().filter(|it| it.order.is_none()) {
        let row = ORDERS.map(|(order, _)| {
            levels.iter().find(|it| it.plain == plain.level && it.order == order)
        });
        let cause = row.iter().flatten().find_map(|it| it.anomalies.first());
        rows += &format!(
            "<tr><th scope=\"row\">{}{}</th>{}</tr>\n",
            capitalised(&plain.level.to_string().replace('-', " ")),
            cause.map_or(String::new(), |name| format!("<a href=\"#{name}\">{name}</a>")),
            row.map(|level| level.map_or("<td></td>".to_owned(), cell)).concat(),
        );
    }
    let heads = ORDERS.map(|(_, name)| format!("<th scope=\"col\">{name}</th>")).concat();
    format!(
        "<section>\n<h2>Isolation levels</h2>\n<table>\n<tr><td></td>{heads}</tr>\n{rows}</table>\n\
         <p><small>✓ holds, (✓) no anomaly found, ✕ violated, ? undecided. The chosen level has a frame. \
         “Strong session” also keeps the order of each process, and “strong” keeps real time.</small></p>\n</section>\n"
    )
}

fn cell(it: &LevelJudgement) -> String {
    let (class, sign, words) = match (it.holds, it.proven) {
        (true, true) => ("holds", "✓", "holds"),
        (true, false) => ("holds", "(✓)", "no anomaly found"),
        (false, _) if it.anomalies.is_empty() => ("undecided", "?", "undecided"),
        (false, _) => ("violated", "✕", "violated"),
    };
    let asked = if it.asked { " asked" } else { "" };
    format!("<td class=\"{class}{asked}\" title=\"{}: {words}\">{sign}</td>", it.level)
}
