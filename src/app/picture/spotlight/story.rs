//! Lights what the story of a program's counterexample tells, and labels its short form.

use lightcone_course::scenes::sandbox::Sentence;
use lightcone_diagram::Spotlight;
use lightcone_engine::sim::Trace;

/// The spotlight on a story, as far as the trace has come. The `chosen` sentence gets its labels first.
pub(super) fn light(trace: &Trace, story: &[&Sentence], chosen: Option<usize>) -> Spotlight {
    let mut light = Spotlight { dims: true, is_sparse: true, ..Spotlight::default() };
    let chosen = chosen.map(|place| story[place]);
    let labelled = || chosen.into_iter().chain(story.iter().rev().copied().filter(|it| it.is_main));
    for sentence in labelled().chain(story.iter().rev().copied()) {
        light.events.extend(sentence.events.iter().filter(|it| it.index() < trace.len()));
        for &message in sentence.messages.iter().filter(|it| it.index() < trace.messages()) {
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
