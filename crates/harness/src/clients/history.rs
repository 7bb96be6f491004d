//! The lines of `history.edn` and `history.txt`.

use std::fmt::Write;

/// The error of an operation that got no reply in time.
pub const TIMEOUT: &str = ":net-timeout";

/// The start or the end of an operation, or a step of the nemesis. Its value and its error are EDN.
#[derive(Clone, Debug, Default)]
pub struct Entry {
    pub time: u64,
    pub kind: &'static str,
    /// The nemesis has no number.
    pub process: Option<u64>,
    pub function: &'static str,
    pub value: String,
    pub error: Option<String>,
    /// A further key with its value, such as `:final? true`.
    pub mark: Option<String>,
    /// Its index among the recording's operations.
    pub operation: Option<usize>,
}

impl Entry {
    /// The entry as a line of `history.txt`.
    pub fn text(&self) -> String {
        let error = self.error.as_ref().map(|error| format!("\t{error}")).unwrap_or_default();
        format!("{}\t:{}\t:{}\t{}{error}", self.process(), self.kind, self.function, self.value)
    }

    fn process(&self) -> String {
        self.process.map_or_else(|| ":nemesis".to_owned(), |number| number.to_string())
    }
}

/// The content of `history.edn`.
pub fn to_edn(entries: &[Entry]) -> String {
    let mut edn = String::new();
    for (index, entry) in entries.iter().enumerate() {
        let Entry { time, kind, function, value, .. } = entry;
        let process = entry.process();
        let error =
            entry.error.as_ref().map(|error| format!(", :error {error}")).unwrap_or_default();
        let mark = entry.mark.as_ref().map(|mark| format!(", {mark}")).unwrap_or_default();
        let _ = writeln!(
            edn,
            "{{:index {index}, :time {time}, :type :{kind}, :process {process}, :f :{function}, :value {value}{error}{mark}}}"
        );
    }
    edn
}
