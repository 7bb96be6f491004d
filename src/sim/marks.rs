//! The marks that a timeline shows for events.

use super::action::Action;
use super::run::Run;
use super::simulation::MarkCode;
use super::trace::{Event, EventKind};
use crate::base::{Class, Core, Milestone};

impl<C: Core> Run<C> {
    pub(super) fn mark_of(&self, event: &Event<C::Timer>) -> Option<MarkCode> {
        match event.kind {
            EventKind::Milestone(number) => match self.trace.milestones[number as usize].class() {
                Class::Leadership => Some(MarkCode::Leadership),
                Class::Decision => Some(MarkCode::Decision),
                Class::Change => Some(MarkCode::Change),
                Class::Quiet | Class::Step => None,
            },
            EventKind::Action(number, true) => mark_of_action(&self.trace.actions[number as usize]),
            EventKind::Violation(_) => Some(MarkCode::Violation),
            _ => None,
        }
    }
}

fn mark_of_action(action: &Action) -> Option<MarkCode> {
    use Action::*;
    match action {
        Crash { .. } | DiskLoss { .. } => Some(MarkCode::Crash),
        Restart { .. } => Some(MarkCode::Restart),
        CutClient { nodes, .. } if nodes.is_empty() => None,
        Pause { .. }
        | PauseClient { .. }
        | Skew { .. }
        | SkewClient { .. }
        | Cut { .. }
        | CutClient { .. }
        | Isolate { .. }
        | Partition { .. }
        | Link { .. }
        | Drop(_)
        | Garbage { .. }
        | Conduct { .. } => Some(MarkCode::Fault),
        Resume { .. } | ResumeClient { .. } | Mend { .. } | MendClient { .. } | Heal {} => {
            Some(MarkCode::Mend)
        }
        Request { .. } => Some(MarkCode::Request),
        Join {} | JoinLearner | Leave { .. } | Remove { .. } => Some(MarkCode::Change),
        Move { .. } | MoveClient { .. } => Some(MarkCode::Change),
        Manual { .. }
        | Deliver(_)
        | Duplicate(_)
        | Delay { .. }
        | Timeout { .. }
        | Bandwidth { .. }
        | Reseed { .. } => None,
    }
}
