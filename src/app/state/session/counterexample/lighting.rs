//! Highlights the events in the narration of a program's counterexample, and labels those of its main
//! sentences.

use lightcone_course::scenes::sandbox::Sentence;
use lightcone_diagram::Spotlight;
use lightcone_engine::base::EventId;
use lightcone_engine::sim::Trace;

/// If a narration has more sentences than this, only its main sentences and the selected one are highlighted.
const MAX_WHOLE: usize = 12;

/// Maximum number of messages affected by a fault for all of them to be highlighted. A cut link may block
/// dozens.
const MAX_MESSAGES: usize = 6;
/// Number of messages highlighted if a fault affects more than [`MAX_MESSAGES`].
const EXAMPLES: usize = 2;

/// Highlights the narrated events that have happened so far. The labels of the `chosen` sentence are placed
/// first.
pub(crate) fn light(trace: &Trace, story: &[&Sentence], chosen: Option<usize>) -> Spotlight {
    let mut light = Spotlight { dims: true, is_sparse: true, labels_all: true, ..Spotlight::default() };
    let chosen = chosen.map(|index| story[index]);
    let labelled = || chosen.into_iter().chain(story.iter().rev().copied().filter(|it| it.is_main));
    for sentence in labelled().chain(story.iter().rev().copied().filter(|_| story.len() <= MAX_WHOLE)) {
        let is_shown = |it: &&EventId| {
            it.index() < trace.len() && (**it == sentence.event || trace.message(**it).is_none())
        };
        light.events.extend(sentence.events.iter().filter(is_shown));
        let count =
            if sentence.has_fault && sentence.messages.len() > MAX_MESSAGES { EXAMPLES } else { usize::MAX };
        for &message in sentence.messages.iter().take(count).filter(|it| it.index() < trace.messages()) {
            if !light.messages.contains(&message) {
                light.messages.push(message);
                light.events.extend(trace.sent(message).into_iter().chain(trace.arrivals(message)));
            }
        }
    }
    for sentence in labelled().filter(|it| it.event.index() < trace.len()) {
        light.subjects.push(sentence.event);
        if !sentence.tag.is_empty() {
            light.named_events.push(sentence.event);
            light.tags.insert(sentence.event, sentence.tag.clone());
        }
    }
    light.named_messages.extend(chosen.and_then(|it| trace.message(it.event)));
    light
}

/// Adjusts the diagram's labels while the debugger is stopped at the event `ringed`. `change` describes that
/// event's state change.
///
/// On a phone, the debugger leaves little room, so all other labels are removed. If another event at the same
/// position has a label, `ringed` gets one too, to avoid confusion.
pub(crate) fn adapt_to_debugger(
    light: &mut Spotlight,
    trace: &Trace,
    ringed: EventId,
    change: impl FnOnce() -> Option<String>,
    is_phone: bool,
) {
    if is_phone {
        light.named_events.retain(|&event| event == ringed);
        light.tags.retain(|&event, _| event == ringed);
    }
    let dot = |event: EventId| (trace.node(event), trace.at(event));
    if !light.tags.contains_key(&ringed) && light.tags.keys().any(|&event| dot(event) == dot(ringed)) {
        light.tags.extend(change().map(|change| (ringed, change)));
    }
}
