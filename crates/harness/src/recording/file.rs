//! The recording as a file: JSON, compressed with gzip. Long lists are rows without field names.

use super::shorten::{length_limit, shortened};
use super::{Recording, Story, Subject};
use flate2::Compression;
use flate2::write::GzEncoder;
use serde::de::IgnoredAny;
use serde::ser::SerializeMap;
use serde::{Deserialize, Serialize, Serializer};
use serde_json::{Value, json};
use std::io::{self, BufWriter};
use synod_check::{decode, text_of, unpacked_start, unpacked_within};

/// The name of the recording in the folder of a test.
pub const FILE_NAME: &str = "recording.json.gz";

const VERSION: u64 = 1;
const MARK: &str = "\"synod_recording\"";
/// A string in Chromium cannot be much longer.
const UNPACKED_BYTES_MAX: usize = 500 << 20;

// These limits hold for each run. They keep the file quick to write, and small enough for a browser.
const MESSAGES_MAX: usize = 1_000_000;
pub const LOG_LINES_MAX: usize = 300_000;
const BODY_BYTES_MAX: usize = 48 << 20;
const LOG_BYTES_MAX: usize = 16 << 20;
const OPERATION_VALUE_BYTES_MAX: usize = 200;

/// A run, and the field `raft` of its file.
#[derive(Clone, Copy)]
pub struct Stored<'a>(pub &'a Recording, pub Option<&'a Value>);

/// Returns the file with these runs.
pub fn encode(whole: Option<Stored>, shrunk: Option<Stored>) -> io::Result<Vec<u8>> {
    #[derive(Serialize)]
    struct File<'a> {
        synod_recording: u64,
        whole: Option<Stored<'a>>,
        shrunk: Option<Stored<'a>>,
    }
    packed(&File { synod_recording: VERSION, whole, shrunk })
}

pub fn packed(file: &impl Serialize) -> io::Result<Vec<u8>> {
    let mut out =
        BufWriter::with_capacity(1 << 16, GzEncoder::new(Vec::new(), Compression::fast()));
    serde_json::to_writer(&mut out, file)?;
    out.into_inner()?.finish()
}

/// Whether a file begins like a recording, compressed or not.
pub fn is_recording(bytes: &[u8]) -> bool {
    const START_BYTES: usize = 128;
    let start = unpacked_start(bytes, START_BYTES);
    decode(&start[..start.len().min(START_BYTES)]).text.contains(MARK)
}

/// Checks that a recording is complete and has a known version. The page checks its fields.
pub fn verify(bytes: &[u8]) -> Result<(), String> {
    #[derive(Deserialize)]
    struct File {
        synod_recording: u64,
        whole: Option<IgnoredAny>,
        shrunk: Option<IgnoredAny>,
    }
    let damaged = |cause: &dyn ToString| {
        format!("this recording is damaged or incomplete ({})", cause.to_string())
    };
    let content = unpacked_within(bytes.into(), UNPACKED_BYTES_MAX).map_err(|it| it.to_string())?;
    let json = text_of(&content).map_err(|error| damaged(&error))?;
    let file: File = serde_json::from_str(&json).map_err(|error| damaged(&error))?;
    match file.synod_recording {
        VERSION => file.whole.or(file.shrunk).map(drop).ok_or_else(|| damaged(&"it has no run")),
        other => Err(format!(
            "this recording has version {other}, and this Synod reads version {VERSION}. Update Synod."
        )),
    }
}

impl Serialize for Stored<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Stored(run, raft) = self;
        let messages = &run.messages[..run.messages.len().min(MESSAGES_MAX)];
        let logs = &run.logs[..run.logs.len().min(LOG_LINES_MAX)];
        let body_limit = length_limit(messages.iter().map(|it| it.body.len()), BODY_BYTES_MAX);
        let log_limit = length_limit(logs.iter().map(|it| it.text.len()), LOG_BYTES_MAX);
        let mut failure = run.failure.clone();
        if let Some(failure) = &mut failure {
            failure.messages.retain(|index| *index < messages.len());
        }
        let mut story = Story::steps_of(run);
        story.retain(|step| step.message.is_none_or(|index| index < messages.len()));
        let kept = match failure.as_ref().and_then(|it| it.subject.as_ref()) {
            Some(Subject::Value(value)) => Some(value.to_string()),
            _ => None,
        };
        let left_out = json!({
            "messages": run.messages.len() - messages.len(),
            "logs": run.logs.len() - logs.len(),
            "bodies": messages.iter().filter(|it| it.body.len() > body_limit).count(),
        });
        let messages = messages.iter().map(|it| {
            let body = shortened(&it.body, body_limit, kept.as_deref());
            (it.from, it.to, it.sent, it.ended.saturating_sub(it.sent), it.fate, body)
        });
        let logs = logs.iter().map(|it| (it.time, it.node, shortened(&it.text, log_limit, None)));
        let operations = run.operations.iter().map(|it| {
            let value = shortened(&it.value, OPERATION_VALUE_BYTES_MAX, None);
            (it.process, it.client, it.node, &it.function, it.start, it.end, it.outcome, value)
        });
        let mut map = serializer.serialize_map(None)?;
        map.serialize_entry("workload", &run.workload)?;
        map.serialize_entry("command", &run.command)?;
        map.serialize_entry("virtual_time", &run.virtual_time)?;
        map.serialize_entry("end", &run.end)?;
        map.serialize_entry("verdict", &run.verdict)?;
        map.serialize_entry("failure", &failure)?;
        if !story.is_empty() {
            map.serialize_entry("story", &story)?;
        }
        map.serialize_entry("warnings", &run.warnings)?;
        map.serialize_entry("left_out", &left_out)?;
        map.serialize_entry("actors", &run.actors)?;
        map.serialize_entry("faults", &run.faults)?;
        map.serialize_entry("operations", &Rows(operations))?;
        map.serialize_entry("messages", &Rows(messages))?;
        map.serialize_entry("logs", &Rows(logs))?;
        if let Some(raft) = raft {
            map.serialize_entry("raft", raft)?;
        }
        map.end()
    }
}

/// A list that is written without being collected first.
struct Rows<I>(I);

impl<I: Iterator<Item: Serialize> + Clone> Serialize for Rows<I> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.0.clone())
    }
}

/// The page gets the value as text, because JavaScript would round a long integer.
impl Serialize for Subject {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (kind, value) = match self {
            Subject::Value(value) => ("value", value),
            Subject::Key(key) => ("key", key),
        };
        let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        json!({ "kind": kind, "text": text }).serialize(serializer)
    }
}
