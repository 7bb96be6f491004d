//! Reads the verdict that `synod test` has stored in `results.edn`.
//!
//! A history does not show every cause of a failure: a crash, a broken rule of Raft, or a challenge's limits. So a folder passes
//! only if its test has passed too.

use super::test::Test;
use crate::report::judgement::Answer;

pub(super) const RESULTS: &str = "results.edn";

/// Why a test did not pass.
pub(super) struct Ending {
    /// `No` or `Unknown`.
    pub verdict: Answer,
    pub text: String,
}

impl Test {
    /// Keeps the checks from blaming a program for the way in which `synod test` ran it. A crash or Ctrl+C leaves requests
    /// open, and a hunt starves them. Too few successes count only if the test has failed.
    pub(super) fn learn_from(&mut self, ending: Option<&Ending>) {
        let verdict = ending.map(|it| it.verdict);
        self.is_by_synod |= ending.is_some();
        self.expects_progress = !self.is_by_synod || verdict == Some(Answer::No);
        self.may_be_cut_short = verdict == Some(Answer::Unknown);
    }
}

impl Ending {
    /// Returns `None` if the test has passed, or if another tool ran it. `results` may be only the start of the file.
    pub(super) fn read(results: &str, has_synod_log: bool) -> Option<Ending> {
        let results = results.trim();
        let entry = |name| {
            results.lines().find_map(|line| line.trim().strip_prefix(name)?.strip_suffix(','))
        };
        let (summary, error) = (entry("{:synod {:valid? "), entry(":error "));
        let challenge = entry(":challenge ");
        // Up to 0.1.8 the file had no summary, and its verdict was only in the last line.
        let is_by_synod = has_synod_log
            || summary.or(error).or(challenge).is_some()
            || results.starts_with("{:exceptions {:valid? true") && results.contains(":net {:all");
        let last = results.lines().next_back().and_then(|it| it.trim().strip_prefix(":valid? "));
        let (verdict, what) = match summary.or(last) {
            _ if !is_by_synod => return None,
            Some(valid) if valid.starts_with("true") => return None,
            Some(valid) if valid.starts_with("false") => (Answer::No, "failed"),
            Some(_) => (Answer::Unknown, "ended without a verdict"),
            None => {
                let text = format!(
                    "The verdict of the test is not in {RESULTS}, and the history does not show every failure."
                );
                return Some(Ending { verdict: Answer::Unknown, text });
            }
        };
        let reason = summary.and_then(|it| it.split_once(", :reason ")?.1.strip_suffix('}'));
        let text = match reason.or(error).and_then(|it| serde_json::from_str::<String>(it).ok()) {
            Some(reason) => format!("The test {what}: {reason}"),
            None if challenge.is_some_and(|it| it.ends_with(":valid? false}")) => {
                "The test failed on a limit of its challenge.".to_owned()
            }
            None => format!("The test {what}. Its recording has the reason."),
        };
        Some(Ending { verdict, text })
    }
}
