//! The rule panel's fixed sentences for a message that a defence has resent or rejected. Defences work below the
//! programs, so no handler explains them.

use lightcone_diagram::defended::{self, Rejection};
use lightcone_engine::base::{EventId, MessageId};
use lightcone_engine::sim::Trace;
use lightcone_faults::fates;
use lightcone_words::say;

use crate::logic::lab::dots;
use crate::{Model, ViewAs};

/// The effect of a defence on one message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The node and its action, such as "Vega rejects a message".
    pub title: String,
    /// The reason for that action.
    pub sentence: String,
}

/// Explains why `message` was rejected, resent or cut off. Returns `None` if it was none of these, or if the run is
/// seen from a node, whose program does not notice them.
pub fn of_message(model: &Model, message: MessageId) -> Option<Note> {
    let trace = model.trace();
    if model.view.view_as != ViewAs::Outside || message.index() >= trace.messages() {
        return None;
    }
    if defended::is_cut_off(trace, message) {
        return Some(closed(trace, message));
    }
    let resend = (defended::resends(trace, message) > 0).then(|| resend(trace, message));
    let Some(rejection) = Rejection::drawn(trace, message) else { return resend };
    let node = trace.shown_name(trace.receiver(message));
    let mut sentence = match rejection {
        Rejection::BadTag => say!("rules.bad-tag.says", node),
        Rejection::Replay | Rejection::Duplicate => say!("rules.replay.says", node),
        Rejection::TooLate => say!("rules.too-late.says", node),
    };
    if let Some(resend) = resend {
        sentence = format!("{sentence} {}", resend.sentence);
    }
    Some(Note { title: say!("rules.rejected", node), sentence })
}

/// Explains the resend that arrives at the dot of `event`, if there is one.
pub fn of_dot(model: &Model, event: EventId) -> Option<Note> {
    let (trace, first) = (model.trace(), dots::of(model)?.get(event)?.first);
    let is_told = model.view.view_as == ViewAs::Outside && defended::receives_resend(trace, first);
    trace.message(first).filter(|_| is_told).map(|message| resend(trace, message))
}

fn closed(trace: &Trace, message: MessageId) -> Note {
    let (from, to) = (trace.shown_name(trace.sender(message)), trace.shown_name(trace.receiver(message)));
    let has_timed_out = trace.fate(message).iter().any(|entry| entry.effect == fates::TIMED_OUT);
    let sentence =
        if has_timed_out { say!("rules.timed-out.says", from) } else { say!("rules.closed.says").to_owned() };
    Note { title: say!("rules.closed", from, to), sentence }
}

fn resend(trace: &Trace, message: MessageId) -> Note {
    let node = trace.shown_name(trace.sender(message));
    Note { title: say!("rules.resent", node), sentence: say!("rules.resent.says", node) }
}
