//! Readers for the two formats of porcupine's test data, for programs that call the search directly. Line numbers serve
//! as times.

use super::bad_line::{BadLine, Expected};
use super::compact::Compact;
use super::log::{Log, Logged, Written};
use super::record::Status;
use crate::model::register::{KvCall, KvResult};
use crate::model::text_store::TextCall;
use crate::search::history::Call;
use serde_json::Value;
use synod_types::Micros;

/// The key of the only register in such a log.
const REGISTER: &str = "the register";

/// Reads a log such as `INFO jepsen.util - 3 :invoke :cas [1 2]`: one compare-and-swap register. Calls
/// that failed without any effect are left out.
///
/// # Errors
/// The first invalid line.
pub fn read_register_log(text: &str) -> Result<Vec<Call<KvCall, KvResult>>, BadLine> {
    let log = Log::read(text, Written::Lines)?;
    if let Some(first) = text.lines().next().filter(|_| log.operations.is_empty())
        && !text.trim().is_empty()
    {
        return Err(BadLine {
            line: 1,
            found: first.trim().to_owned(),
            expected: "a log with at least one operation: INFO jepsen.util - 0 :invoke :read nil",
        });
    }
    calls(&log, |logged, verb| {
        let [argument, answer] = log.values(logged).map(Compact::to_value);
        let key = REGISTER.to_owned();
        let (op, answer) = match (verb, &argument) {
            ("read", _) => (KvCall::Get(key), KvResult::Value(optional_number(&answer)?)),
            ("write", value) => (KvCall::Put(key, number(value)?), KvResult::Ok),
            ("cas", Value::Array(values)) => {
                let [old, new] = &values[..] else {
                    return Err(SWAP);
                };
                let op = KvCall::Cas(key, optional_number(old)?, number(new)?);
                (op, KvResult::Swapped(true))
            }
            ("cas", _) => return Err(SWAP),
            _ => return Err(":read, :write or :cas"),
        };
        Ok((op, answer))
    })
}

const SWAP: Expected = "two values after :cas, [old new]";

/// A number, or `None` for `nil`.
fn optional_number(value: &Value) -> Result<Option<i64>, Expected> {
    match value {
        Value::Null => Ok(None),
        value => value.as_i64().map(Some).ok_or("a whole number or nil"),
    }
}

fn number(value: &Value) -> Result<i64, Expected> {
    optional_number(value)?.ok_or("a whole number")
}

/// Reads lines such as `{:process 0, :type :invoke, :f :append, :key "7", :value "x"}`: a store of
/// texts. Calls that failed without any effect are left out.
///
/// # Errors
/// The first invalid line.
pub fn read_text_store(text: &str) -> Result<Vec<Call<TextCall, Option<String>>>, BadLine> {
    let log = Log::read(text, Written::Maps)?;
    calls(&log, |logged, verb| {
        let [argument, answer] = log.values(logged).map(Compact::to_value);
        let key = match log.key(logged).map(Compact::to_value) {
            Some(Value::String(key)) => key,
            Some(Value::Number(key)) => key.to_string(),
            _ => return Err(":key with a text"),
        };
        let text = |value: &Value| value.as_str().map(str::to_owned).ok_or(":value with a text");
        Ok(match verb {
            // A missing key reads as an empty string.
            "get" if answer.is_null() => (TextCall::Get(key), Some(String::new())),
            "get" => (TextCall::Get(key), Some(text(&answer)?)),
            "put" => (TextCall::Put(key, text(&argument)?), None),
            "append" => (TextCall::Append(key, text(&argument)?), None),
            _ => return Err(":f with :get, :put or :append"),
        })
    })
}

/// Converts the operations of a log to calls, and leaves out the failed ones.
fn calls<O, R>(
    log: &Log,
    read: impl Fn(&Logged, &str) -> Result<(O, R), Expected>,
) -> Result<Vec<Call<O, R>>, BadLine> {
    let moment = |at: u32| Micros(log.line(at) as u64);
    let mut calls = Vec::with_capacity(log.operations.len());
    for logged in &log.operations {
        let verb = log.verb(logged);
        let bad = |expected| BadLine {
            line: log.line(logged.call),
            found: format!(":{verb} {}", log.values(logged)[0].to_value()),
            expected,
        };
        let (op, answer) = read(logged, verb).map_err(bad)?;
        let name = &log.processes.names[logged.process as usize];
        let client = name.parse().map_err(|_| bad("a client's number"))?;
        let end = logged.end.filter(|_| logged.status == Status::Ok);
        if logged.status != Status::Fail {
            calls.push(Call {
                client,
                op,
                called: moment(logged.call),
                returned: end.map(|end| (moment(end), answer)),
            });
        }
    }
    Ok(calls)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::read::log::AS_CALLED;

    #[test]
    fn a_log_of_a_register_is_read() {
        let log = "INFO  jepsen.util - 4\t:invoke\t:read\tnil\n\
                   INFO  jepsen.util - 1 :invoke :cas [nil 4]\n\
                   INFO  jepsen.util - 4\t:fail\t:read\t:timed-out\n\n\
                   INFO  jepsen.util - 2 :invoke :write 3\n\
                   INFO  jepsen.util - 1 :fail :cas [nil 4]\n\
                   INFO  jepsen.util - 2 :info :write :timed-out\n";
        let calls = read_register_log(log).expect("a log");
        let ops: Vec<_> = calls.iter().map(|call| (call.client, &call.op, call.returned)).collect();
        let write = KvCall::Put(REGISTER.into(), 3);
        let read = KvCall::Get(REGISTER.into());
        assert_eq!(ops, [(4, &read, None), (2, &write, None)]);
    }

    #[test]
    fn a_store_of_texts_is_read() {
        let lines = "{:process 3, :type :invoke, :f :append, :key \"7\", :value \"a, \\\"b\\\"\"}\n\
                     {:process 3, :type :ok, :f :append, :key \"7\", :value \"a, \\\"b\\\"\"}\n\
                     {:process 0, :type :invoke, :f :get, :key \"7\", :value nil}\n\
                     {:process 0, :type :ok, :f :get, :key \"7\", :value \"\"}";
        let calls = read_text_store(lines).expect("a history");
        assert_eq!(calls[0].op, TextCall::Append("7".into(), "a, \"b\"".into()));
        assert_eq!(calls[1].returned, Some((Micros(4), Some(String::new()))));
    }

    #[test]
    fn an_invalid_line_is_reported_with_its_number() {
        let error = |text: &str| read_register_log(text).expect_err("no log");
        let valid = "INFO jepsen.util - 1 :invoke :read nil\n";
        assert_eq!(error("nonsense").line, 1);
        let done = "INFO jepsen.util - 1 :done :read";
        assert_eq!(error(&format!("{valid}{done}")).line, 2);
        assert_eq!(
            error(&format!("{valid}{valid}")).expected,
            "the completion of this client’s previous operation"
        );
        let ends = "INFO jepsen.util - 1 :ok :read 4";
        assert_eq!(error(ends).expected, "an :invoke of this client first");
        assert_eq!(error("INFO jepsen.util - x :ok :read 4").expected, "a client's number");
        assert_eq!(
            error("INFO jepsen.util - 1 :invoke :write x").expected,
            "a whole number or nil"
        );
        let error = |text: &str| read_text_store(text).expect_err("no history").expected;
        for (line, expected) in [
            ("[1 2]", "an operation: {:process 0, :type :invoke, ...}"),
            ("{:process \"0}", "a closing quote"),
            ("{:type :ok}", "a :process"),
            ("{:process 0, :type :invoke, :f :drop, :key \"a\"}", ":f with :get, :put or :append"),
            ("{:process 0, :type :invoke, :f :put, :key \"a\", :value 1}", ":value with a text"),
        ] {
            assert_eq!(error(line), expected, "{line}");
        }
    }

    #[test]
    fn a_completion_must_match_its_invocation() {
        let log = |lines: &[&str]| {
            let lines = lines.iter().map(|line| format!("INFO jepsen.util - {line}"));
            read_register_log(&lines.collect::<Vec<_>>().join("\n"))
        };
        for [call, end] in [
            ["0 :invoke :write 1", "0 :ok :read 1"],
            ["0 :invoke :write 1", "0 :ok :write 2"],
            ["0 :invoke :read nil", "0 :ok :write 2"],
            ["0 :invoke :cas [1 2]", "0 :ok :read 1"],
            ["0 :invoke :cas [1 2]", "0 :fail :cas [1 3]"],
            ["0 :invoke :write 1", "0 :info :cas :timed-out"],
        ] {
            let bad = log(&[call, end]).expect_err(end);
            assert_eq!((bad.line, bad.expected), (2, AS_CALLED), "{end}");
        }
        let bad = log(&["0 :invoke :cas [1]"]).expect_err("one value");
        assert_eq!(bad.expected, "two values after :cas, [old new]");
        let bad = log(&["0 :invoke :write 1", "0 :done :write 1"]).expect_err("no end");
        assert_eq!(bad.expected, ":invoke, :ok, :fail or :info");
        let text = |end: &str| {
            let call = "{:process 0, :type :invoke, :f :put, :key \"a\", :value \"x\"}";
            read_text_store(&format!("{call}\n{{:process 0, {end}}}"))
        };
        for end in [
            ":type :ok, :f :get, :key \"a\", :value \"x\"",
            ":type :ok, :f :put, :key \"b\", :value \"x\"",
            ":type :ok, :f :put, :key \"a\", :value \"y\"",
            ":type :fail, :f :append",
        ] {
            let bad = text(end).expect_err(end);
            assert_eq!((bad.line, bad.expected), (2, AS_CALLED), "{end}");
        }
        assert!(text(":type :ok, :f :put").is_ok());
        assert!(text(":type :info, :f :put, :key \"a\", :value :timed-out").is_ok());
    }

    #[test]
    fn what_failed_had_no_effect() {
        let log = "INFO jepsen.util - 0 :invoke :write 1\nINFO jepsen.util - 0 :fail :write 1";
        assert!(read_register_log(log).expect("a log").is_empty());
        let lines = "{:process 0, :type :invoke, :f :put, :key \"a\", :value \"x\"}\n\
                     {:process 0, :type :fail, :f :put, :key \"a\", :value \"x\"}";
        assert!(read_text_store(lines).expect("a history").is_empty());
    }
}
