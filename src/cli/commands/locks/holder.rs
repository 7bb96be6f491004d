//! `synod locks run`: runs a command while it holds a lock.

use super::super::console;
use super::super::text::Text;
use super::client::{ATTEMPT_MAX, Client, LEADER_TIMEOUT};
use super::command::{Command, Grant, Refusal, Response, Wish};
use super::ending::await_end;
use super::log::{self, log};
use super::processes::{CLIENT_VARIABLE, MARKS_VARIABLE, Tree, Watchdog};
use super::signals::Signals;
use std::ffi::OsString;
use std::io::{self, ErrorKind};
use std::time::Duration;
use tokio::process::Child;
use tokio::time::{Instant, sleep_until, timeout, timeout_at};

/// The exit codes of `run` itself. The first two are those of `sysexits.h` for a temporary failure and a broken protocol.
const NOT_GRANTED: u8 = 75;
const LOST: u8 = 76;
const CANNOT_START: u8 = 126;
const NOT_FOUND: u8 = 127;

/// Why the command has not run to its end.
struct Failure(u8, String);

struct Holder {
    client: Client,
    wish: Wish,
    ttl: Duration,
}

/// Returns the exit code.
pub async fn run(client: Client, wish: Wish, words: &[&OsString]) -> Result<u8, String> {
    let mut signals = Signals::listen().await.map_err(|error| error.to_string())?;
    // An update may replace this program during the wait.
    let mut watchdog = Watchdog::start(&wish.client)
        .map_err(|error| format!("cannot start the watchdog: {error}"))?;
    let mut holder = Holder { client, ttl: Duration::from_millis(wish.ttl_ms), wish };
    let acquired = tokio::select! {
        acquired = holder.acquire() => acquired,
        (_, code) = signals.next() => {
            watchdog.dismiss();
            holder.leave().await;
            return Ok(code);
        }
    };
    let ended = match acquired {
        Ok((token, since)) => holder.hold(token, since, words, &mut signals, &mut watchdog).await,
        Err(failure) => Err(failure),
    };
    watchdog.dismiss();
    log::flush();
    Ok(ended.unwrap_or_else(|Failure(code, message)| {
        console::eprint(&Text::error(&message));
        code
    }))
}

impl Holder {
    /// Returns the token, and the time from which the lease counts.
    async fn acquire(&mut self) -> Result<(u64, Instant), Failure> {
        let (start, mut tells) = (Instant::now(), console::stderr_is_terminal());
        loop {
            let waited = start.elapsed().as_millis() as u64;
            let wait_ms = self.wish.wait_ms.map(|limit| limit.saturating_sub(waited));
            let command = Command::Acquire(Wish { wait_ms, ..self.wish.clone() });
            let each = ATTEMPT_MAX.min(self.ttl * 2 / 3);
            let limit =
                wait_ms.map_or(LEADER_TIMEOUT, |ms| Duration::from_millis(ms) + ATTEMPT_MAX);
            let Ok((response, sent)) = timeout(limit, self.client.call(&command, each)).await
            else {
                let failure = Failure(NOT_GRANTED, self.client.no_leader());
                self.leave().await;
                return Err(failure);
            };
            let (code, message) = match response {
                // Too little of this lease is left. The same request renews it.
                Response::Held { .. } if sent.elapsed() > self.ttl / 2 => continue,
                Response::Held { token, .. } => return Ok((token, sent)),
                Response::Waiting { .. } | Response::Refused { error: Refusal::Lost, .. } => {
                    if std::mem::take(&mut tells) {
                        log(&format!("Waiting for the lock {}.", self.wish.lock));
                    }
                    continue;
                }
                Response::Refused {
                    error: Refusal::WrongSecret | Refusal::BadRequest,
                    message,
                } => (2, message),
                Response::Refused { message, .. } => (NOT_GRANTED, message),
                other => (NOT_GRANTED, other.to_string()),
            };
            return Err(Failure(
                code,
                format!("did not get the lock {}: {message}", self.wish.lock),
            ));
        }
    }

    /// Tries once to give up the place in the queue, or a grant whose response is lost. The lease bounds the rest.
    async fn leave(&mut self) {
        if !self.client.has_sent() {
            return;
        }
        let command = Command::Acquire(Wish { wait_ms: Some(0), ..self.wish.clone() });
        let call = timeout(ATTEMPT_MAX, self.client.call(&command, ATTEMPT_MAX));
        if let Ok((Response::Held { token, .. }, _)) = call.await {
            self.release(token).await;
        }
    }

    /// Runs the command, and releases the lock. Returns the command's exit code.
    async fn hold(
        &mut self,
        token: u64,
        mut since: Instant,
        words: &[&OsString],
        signals: &mut Signals,
        watchdog: &mut Watchdog,
    ) -> Result<u8, Failure> {
        let mut tree = Tree::below(&self.wish.client, watchdog.id(), signals.witness());
        let mut child = match start(words, &self.wish.client, token) {
            Ok(started) => started,
            Err(failure) => {
                self.release(token).await;
                return Err(failure);
            }
        };
        child.id().and_then(|id| tree.plant(id)).inspect(|root| watchdog.watch(*root));
        let lock = self.wish.lock.clone();
        let cause = tokio::select! {
            // After a pause of this process, the command may have run on without the lock.
            biased;
            cause = self.renew(token, &mut since) => cause,
            code = await_end(&mut child, &mut tree, signals, &lock) => {
                watchdog.dismiss();
                self.release(token).await;
                return Ok(code.unwrap_or(CANNOT_START));
            }
        };
        // The service may have ended the lease long before that is due.
        let deadline = (since + self.ttl * 9 / 10).min(Instant::now() + self.ttl / 10);
        let outcome = match tree.stop(deadline.into_std()) {
            Err(failure) => failure,
            Ok(0) => "the command may have finished without it".to_owned(),
            Ok(_) => "stopped the command".to_owned(),
        };
        Err(Failure(LOST, format!("lost the lock {lock}, and {outcome}: {cause}")))
    }

    /// Renews the lease until that fails. Returns the cause while a fifth of the lease is left to stop the command.
    /// `since` is the time from which the lease counts.
    async fn renew(&mut self, token: u64, since: &mut Instant) -> String {
        let command = Command::Renew(self.grant(token));
        loop {
            sleep_until(*since + self.ttl / 5).await;
            let call = self.client.call(&command, ATTEMPT_MAX.min(self.ttl / 5));
            match timeout_at(*since + self.ttl * 4 / 5, call).await {
                Ok((Response::Held { .. }, sent)) => *since = sent,
                Ok((Response::Refused { error: Refusal::Lost, .. }, _)) => {
                    return "its lease has ended".to_owned();
                }
                // The nodes that serve this client may come back in time.
                Ok(_) if since.elapsed() < self.ttl * 4 / 5 => {}
                _ => return "no leader has renewed its lease in time".to_owned(),
            }
        }
    }

    async fn release(&mut self, token: u64) {
        let command = Command::Release(self.grant(token));
        if timeout(LEADER_TIMEOUT.min(self.ttl), self.client.call(&command, ATTEMPT_MAX))
            .await
            .is_err()
        {
            console::eprint_line(
                "No leader has confirmed the release. The lock is free when its lease ends.",
            );
        }
    }

    fn grant(&self, token: u64) -> Grant {
        Grant { client: self.wish.client.clone(), lock: self.wish.lock.clone(), token }
    }
}

fn start(words: &[&OsString], client: &str, token: u64) -> Result<Child, Failure> {
    let failure = |error: io::Error| {
        let code = if error.kind() == ErrorKind::NotFound { NOT_FOUND } else { CANNOT_START };
        Failure(code, format!("cannot start {}: {error}", words[0].display()))
    };
    let outer = std::env::var(MARKS_VARIABLE).unwrap_or_default();
    let mut command = tokio::process::Command::new(words[0]);
    command
        .args(&words[1..])
        .env("SYNOD_LOCK_TOKEN", token.to_string())
        .env(CLIENT_VARIABLE, client)
        .env(MARKS_VARIABLE, format!("{outer} {client}").trim_start());
    command.spawn().map_err(failure)
}
