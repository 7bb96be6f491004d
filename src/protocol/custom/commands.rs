//! Reads a program's commands. Each is one line: words with spaces between them, then JSON.

use super::{Custom, Json, Message, Milestone, Reply, Timer};
use crate::base::{Effects, Micros, NodeId, RequestId};

/// Executes the commands of `text` at `node`, and ignores all other lines.
pub(super) fn carry_out(node: &mut Custom, text: &str, out: &mut Effects<Custom>) {
    for line in text.lines() {
        let _ = carry_out_one(node, line, out);
    }
}

fn carry_out_one(node: &mut Custom, line: &str, out: &mut Effects<Custom>) -> Option<()> {
    let (verb, rest) = line.split_once(' ')?;
    match verb {
        "send" => {
            let (to, text) = rest.split_once(' ')?;
            out.send(NodeId(to.parse().ok()?), Message(Json::written(text)));
        }
        "broadcast" => {
            let message = Message(Json::written(rest));
            let others = NodeId::first(node.nodes).filter(|id| *id != node.id);
            others.for_each(|id| out.send(id, message.clone()));
        }
        "timer" => {
            let (after, name) = rest.split_once(' ')?;
            let after = Micros::try_from_ms(after.parse().ok()?)?;
            out.set_timer(Timer::named(name), after);
        }
        "stop" => out.cancel_timer(Timer::named(rest)),
        "reply" => {
            let (request, text) = rest.split_once(' ')?;
            out.reply(request_of(request)?, Reply(Json::written(text)));
        }
        "save" => node.saved = Some(Json::written(rest)),
        "log" => out.milestone(Milestone::Log(text_of(rest)?)),
        "failed" => out.milestone(Milestone::Failed(text_of(rest)?)),
        _ => {}
    }
    Some(())
}

fn text_of(json: &str) -> Option<std::sync::Arc<str>> {
    serde_json::from_str::<String>(json).ok().map(Into::into)
}

/// Reads a request's name, as `RequestId` writes it: `c1#4`.
fn request_of(name: &str) -> Option<RequestId> {
    let (client, serial) = name.strip_prefix('c')?.split_once('#')?;
    Some(RequestId { client: client.parse().ok()?, serial: serial.parse().ok()? })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Effect;

    #[test]
    fn lines_become_effects() {
        let mut node = Custom { id: NodeId(0), nodes: 2, state: 1, saved: None };
        let mut out = Effects::default();
        let text = "send 2 {\"a\":1}\nbroadcast 5\ntimer 1.5 tick\nstop tick\nreply c1#4 7\nsave [1]\nlog \"hi\"\nsend x 1\n?";
        carry_out(&mut node, text, &mut out);
        assert_eq!(node.saved, Some(Json::written("[1]")));
        let message = Message(Json::written("{\"a\":1}"));
        let (client, serial) = (1, 4);
        assert_eq!(
            out.list,
            [
                Effect::Send { to: NodeId(2), message },
                Effect::Send { to: NodeId(1), message: Message(Json::written("5")) },
                Effect::SetTimer { timer: Timer::named("tick"), after: Micros(1_500) },
                Effect::CancelTimer(Timer::named("tick")),
                Effect::Reply {
                    id: RequestId { client, serial },
                    reply: Reply(Json::written("7"))
                },
                Effect::Milestone(Milestone::Log("hi".into())),
            ]
        );
    }
}
