//! Builds a practice problem from an author's figure, and warns about parts of the figure that the problem
//! cannot show.
//!
//! Line numbers are one-based within the figure, and 0 refers to the whole figure.

use lightcone_analysis::lettered::{self, Message, Run};
use lightcone_analysis::practice::{Kind, Problem, Property};
use lightcone_engine::base::EventId;
use lightcone_engine::sim::{EventKind, MessageState, Trace};
use lightcone_formats::notation::READING;
use lightcone_formats::notation::source::Document;
use lightcone_words::say;

use super::given;

fn line(trace: &Trace, event: usize) -> usize {
    trace.line(EventId(event as u32)).unwrap_or(0) as usize
}

/// Returns whether the problem's solution depends on the order of delivery.
fn is_on_delivery(kind: Kind, ask: &str) -> bool {
    let asked = Property::ALL.into_iter().find(|it| kind == Kind::Construct && it.id() == ask.trim());
    matches!(asked.map_or(kind, Property::topic), Kind::Delivery | Kind::Broadcast)
}

/// Builds a problem from the figure `source`. In a problem about delivery order, each arrow ends where its
/// message is delivered.
///
/// # Errors
/// Returns a line number and the reason why the figure is unsuitable.
pub fn problem(kind: Kind, source: &str, ask: &str) -> Result<Problem, (usize, String)> {
    match kind {
        _ if !kind.has_figure() && !ask.is_empty() => {
            return Err((0, say!("practice.given.no-ask").to_owned()));
        }
        Kind::History => return given::history(source),
        Kind::RaftLogs => return given::logs(source),
        _ => {}
    }
    let document = Document::read(source).map_err(|mistakes| {
        mistakes.into_iter().next().map(|first| (first.line as usize, first.says)).unwrap_or_default()
    })?;
    let (mut run, trace) = (document.run(), &document.figure().trace);
    for event in (0..trace.len()).filter(|_| is_on_delivery(kind, ask)) {
        let Some(receive) = document.delivered(event) else { continue };
        let message = run.messages.iter_mut().find(|message| message.to == receive);
        message.ok_or_else(|| (line(trace, event), say!("practice.author.twice").to_owned()))?.to = event;
    }
    Problem::on_figure(kind, run.clone(), ask).map_err(|why| {
        let has_letters = trace.events().any(|event| lettered::name(trace, event).is_empty());
        match kind {
            Kind::Snapshot => as_written(&run, trace, why),
            Kind::Relation if has_letters && why.contains(&format!("`{}`", ask.trim())) => {
                (0, format!("{why} {}", say!("practice.author.unnamed")))
            }
            _ => (0, why),
        }
    })
}

/// Rewrites the error `why` to name a message as the figure's author did, instead of by generated letters
/// such as `a → b`. Returns the message's line number and the new text.
fn as_written(run: &Run, trace: &Trace, why: String) -> (usize, String) {
    let arrow = |from: &str, to: &str| format!("{from}\u{a0}→\u{a0}{to}");
    let path = |message: &Message| arrow(&run.events[message.from].name, &run.events[message.to].name);
    // Take the longest match, since `a → b` is a substring of `a → b2`.
    let named = run.messages.iter().filter(|message| why.contains(&path(message)));
    let Some(message) = named.max_by_key(|message| path(message).len()) else { return (0, why) };
    let ends = [message.from, message.to];
    let name = if !message.label.is_empty() {
        format!("“{}”", message.label)
    } else if ends.iter().any(|&end| lettered::name(trace, EventId(end as u32)).is_empty()) {
        arrow(&run.lanes[run.events[message.from].lane], &run.lanes[run.events[message.to].lane])
    } else {
        path(message)
    };
    (line(trace, message.from), why.replace(&path(message), &name))
}

/// Returns warnings about what the problem's picture omits or renames. Each kind is reported once, with its
/// first line and a suggested fix.
pub fn omissions(kind: Kind, source: &str, ask: &str) -> Vec<(usize, String)> {
    let Some(Ok(document)) = kind.has_figure().then(|| Document::read(source)) else { return Vec::new() };
    let (run, trace) = (document.run(), &document.figure().trace);
    let hidden_words = |event: EventId| {
        let label = trace.label(event);
        let reading =
            trace.fields(event).find(|(field, _)| *field == READING).map(|(_, it)| format!("@{it}"));
        let words = match trace.kind(event) {
            EventKind::Send => None,
            EventKind::Receive => {
                trace.cause_elsewhere(event).filter(|&it| trace.label(it) != label).map(|_| label)
            }
            EventKind::Local if is_on_delivery(kind, ask) && document.delivered(event.index()).is_some() => {
                None
            }
            EventKind::Local => Some(label),
            other => Some(if label.is_empty() { other.name().to_owned() } else { label }),
        };
        words.filter(|words| !words.is_empty()).or(reading)
    };
    let is_ambiguous = |event: &EventId| {
        let letter = &run.events[event.index()].name;
        lettered::name(trace, *event).is_empty()
            && (run.lanes.contains(letter) || run.messages.iter().any(|message| message.label == *letter))
    };
    let lost = trace.message_ids().find(|&message| trace.state(message) == MessageState::Lost);
    let outside = trace.events().find(|&event| trace.is_with_outside(event));
    let labelled = trace.events().find_map(|event| Some((event, hidden_words(event)?)));
    let ambiguous = trace.events().find(is_ambiguous);
    let at_events = [
        lost.and_then(|message| trace.sent(message))
            .map(|send| (send, say!("practice.author.lost").to_owned())),
        outside.map(|event| (event, say!("practice.author.outside").to_owned())),
        labelled.map(|(event, label)| (event, say!("practice.author.label", label))),
        ambiguous
            .map(|event| (event, say!("practice.author.letter", letter = run.events[event.index()].name))),
    ];
    let stretch =
        trace.notes().next().map(|note| (0, say!("practice.author.stretch", label = note.says(trace))));
    let at_lines = at_events.into_iter().flatten().map(|(event, why)| (line(trace, event.index()), why));
    at_lines.chain(stretch).collect()
}
