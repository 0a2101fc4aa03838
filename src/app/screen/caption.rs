//! The sentence above the picture: what has just happened in the run on screen.

use lightcone_diagram::is_left_out;
use lightcone_diagram::words::{carried, loss};
use lightcone_engine::base::{EventId, MessageId};
use lightcone_engine::sim::{EventKind, MessageState, Outcome};
use lightcone_words::{say, translate};

use super::{Eyes, event_sentence, sentences, sentences_told};
use crate::{Model, Panel, Selection, ViewAs};

/// How far back the last event or loss in sight is looked for.
const MAX_LOOKED_AT: usize = 2_000;

/// The sentence above the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Caption {
    /// What it says.
    pub text: String,
    /// Whether it tells of a broken claim.
    pub is_failure: bool,
}

/// The caption: a counterexample's narration, else a broken claim, else the cones of the selected event, else the last thing that happened in sight.
pub fn caption(model: &Model) -> Caption {
    if let Some(narrated) = narrated(model) {
        return narrated;
    }
    if let Some(text) = of_step(model) {
        return Caption {
            text,
            is_failure: model.broken().iter().any(lightcone_diagram::Broken::is_failure),
        };
    }
    let (trace, eyes) = (model.trace(), Eyes::of(model));
    let is_there = |event: EventId| event.index() < trace.len() && eyes.see(model, event);
    let without = left_out(model);
    let lanes = model.view.drawn_lanes();
    let is_on_lane = |event: EventId| {
        lanes.is_empty() || model.page().is_open(Panel::World) || lanes.contains(&trace.node(event))
    };
    let frame = model.guide().frame.filter(|_| model.guide().is_shown);
    let is_in_sight = |event| is_on_lane(event) && frame.is_none_or(|(from, _)| from <= trace.at(event));
    let is_told =
        |event: EventId| is_there(event) && (is_in_sight(event) || Some(event) == model.guide().decides);
    let broken = model
        .broken()
        .into_iter()
        .filter(|it| it.is_failure() && is_told(it.event) && !without.contains(&it.says))
        .min_by_key(|it| Some(it.event) != model.guide().decides);
    if let Some(broken) = broken {
        let (what, says) = (cause(model, broken.event), translate(&broken.says));
        // A program's failure is an event of its turn, and so is told already.
        let is_said = model.spec().program().is_some() && what.contains(says);
        let text = match is_said {
            _ if trace.is_of_all_nodes(broken.event) => say!("caption.at-end", says),
            true => say!("caption.sentence", what),
            false => say!("caption.breach", what, says),
        };
        return Caption { text, is_failure: true };
    }
    let end = frame.map(|(_, to)| to);
    let is_shown = |event: &EventId| {
        is_on_lane(*event)
            && is_there(*event)
            && end.is_none_or(|end| trace.at(*event) <= end)
            && !is_hidden(model, *event)
    };
    let text = match model.view.selection {
        Selection::Event(event)
            if is_there(event) && !model.is_moving() && !model.page().is_open(Panel::World) =>
        {
            say!("caption.cones", what = event_sentence(model, event))
        }
        _ => match trace.events().rev().take(MAX_LOOKED_AT).find(is_shown) {
            Some(event) => say!("caption.sentence", what = happened(model, event, &is_shown)),
            None => say!("said.nothing-has-happened-yet").to_owned(),
        },
    };
    Caption { text, is_failure: false }
}

/// The first of the step's captions whose conditions hold in the run on screen.
fn of_step(model: &Model) -> Option<String> {
    let is_told = model.guide().is_shown && !model.is_moving() && !model.has_open_question();
    let captions = &model.guide().staging().filter(|_| is_told)?.captions;
    let spec = model.spec();
    let run = lightcone_course::scenes::Evidence::new(model.engine(), &spec, model.session.is_over());
    captions.iter().find_map(|caption| caption.text(&run))
}

/// The latest sentence of a counterexample's narration, until the run goes beyond it or an event is selected.
fn narrated(model: &Model) -> Option<Caption> {
    let counterexample = model.counterexample().filter(|it| model.position().turn <= it.end.turn)?;
    let (_, text) = sentences(model).get(sentences_told(model).checked_sub(1)?)?;
    let is_failure = counterexample.event.index() < model.trace().len();
    (!matches!(model.view.selection, Selection::Event(_))).then(|| Caption { text: text.clone(), is_failure })
}

/// The words of the events that the step hides.
fn left_out(model: &Model) -> &[String] {
    if model.guide().is_shown { model.left_out() } else { &[] }
}

/// Whether the step hides an event: by its word, or because it is part of a talk with a node that has no lane.
fn is_hidden(model: &Model, event: EventId) -> bool {
    let (trace, lanes) = (model.trace(), model.view.drawn_lanes());
    let is_lanes_only = model.guide().is_shown
        && !lanes.is_empty()
        && !model.page().is_open(Panel::World)
        && model.pictured_moment().is_some_and(|moment| moment.look.only_conversation);
    let leaves =
        |message| ![trace.sender(message), trace.receiver(message)].iter().all(|end| lanes.contains(end));
    is_left_out(trace, left_out(model), event) || is_lanes_only && trace.message(event).is_some_and(leaves)
}

/// The last event with its turn; or a loss, if that came later or the learner caused it.
fn happened(model: &Model, event: EventId, is_shown: &dyn Fn(&EventId) -> bool) -> String {
    let trace = model.trace();
    let losses = trace.fates().rev().take(MAX_LOOKED_AT).filter(|entry| entry.outcome == Outcome::Lost);
    let mut losses = losses.filter(|entry| trace.sent(entry.message).as_ref().is_some_and(is_shown));
    let last =
        losses.find(|entry| entry.at >= trace.at(event)).filter(|_| model.view.view_as == ViewAs::Outside);
    last.and_then(|entry| lost(model, entry.message)).unwrap_or_else(|| turn(model, event))
}

/// What led to a breach: the loss of a message that followed from its send, or else its turn.
fn cause(model: &Model, event: EventId) -> String {
    let trace = model.trace();
    let follows = |message: &MessageId| {
        let is_own = |sent| {
            trace.label_number(sent) == trace.label_number(event)
                && (sent == event || model.causality().before(event, sent))
        };
        trace.state(*message) == MessageState::Lost && trace.sent(*message).is_some_and(is_own)
    };
    let is_outside = model.view.view_as == ViewAs::Outside;
    let loss =
        trace.message_ids().take_while(|_| is_outside && trace.kind(event) == EventKind::Send).find(follows);
    let mut earlier = std::iter::successors(trace.previous(event), |&event| trace.previous(event));
    match loss.and_then(|message| lost(model, message)) {
        Some(what) => what,
        None if earlier.any(|event| trace.kind(event) == EventKind::Restart) => {
            say!("caption.after-restart", what = turn(model, event))
        }
        None => turn(model, event),
    }
}

/// `“done 1” never reaches Kourou (lost: the link is cut)`.
fn lost(model: &Model, message: MessageId) -> Option<String> {
    let trace = model.trace();
    let fate = trace.fate(message);
    let entry = fate.iter().find(|entry| entry.outcome == Outcome::Lost)?;
    let why = loss(&model.engine().setup().faults, entry);
    let why = why.split_once(": ").map_or(why.as_str(), |(_, reason)| reason);
    Some(say!(
        "caption.lost",
        what = carried(model.engine(), message),
        to = trace.shown_name(trace.receiver(message)),
        why
    ))
}

/// An event's turn in one clause: `Vega receives “burn 1” from Kourou (burned 1) and answers “done 1”`.
fn turn(model: &Model, event: EventId) -> String {
    let (trace, engine) = (model.trace(), model.engine());
    if model.is_log() || !trace.kind(event).is_noticed() {
        return event_sentence(model, event);
    }
    let (node, nth) = (trace.node(event), trace.turn_of(event));
    let all =
        trace.events_from(trace.turn_first(nth).index()).take_while(|&other| trace.turn_of(other) == nth);
    let is_own = |other: EventId| trace.node(other) == node && trace.at(other) == trace.at(event);
    let is_shown = |other: EventId| other == event || !is_hidden(model, other);
    let events: Vec<EventId> = all.filter(|&other| is_own(other) && is_shown(other)).collect();
    let of_kind = |kind: EventKind| events.iter().copied().filter(move |&event| trace.kind(event) == kind);
    let mut deeds: Vec<EventId> = of_kind(EventKind::Local).chain(of_kind(EventKind::Decide)).collect();
    if deeds.is_empty() {
        deeds.extend(of_kind(EventKind::Write));
    }
    let deeds: Vec<String> = deeds.iter().take(2).map(|&event| trace.spoken_label(event)).collect();
    let name = trace.shown_name(node);
    let received = of_kind(EventKind::Receive).find_map(|event| trace.message(event)).map(|message| {
        say!(
            "caption.receives",
            what = carried(engine, message),
            from = trace.shown_name(trace.sender(message))
        )
    });
    let sends: Vec<MessageId> = of_kind(EventKind::Send).filter_map(|event| trace.message(event)).collect();
    // Of several sends, the one that the event led to.
    let caused = of_kind(EventKind::Send).find(|&send| send > event && trace.kind(event) != EventKind::Send);
    let sent = caused.and_then(|send| trace.message(send)).or(sends.first().copied()).map(|message| {
        let (what, to) = (carried(engine, message), trace.shown_name(trace.receiver(message)));
        match sends.iter().filter(|&&other| carried(engine, other) == what).count() {
            1 if trace.is_reply(message) && received.is_some() => say!("caption.answers", what),
            1 if trace.is_retry(message) => say!("caption.retries", what, to),
            1 => say!("caption.sends", what, to),
            count => say!("caption.broadcasts", what, count),
        }
    });
    let done = if deeds.is_empty() { String::new() } else { format!(" ({})", deeds.join(", ")) };
    match (received, sent) {
        (Some(received), Some(sent)) => say!("caption.both", name, received, done, sent),
        (Some(one), None) | (None, Some(one)) => format!("{name} {one}{done}"),
        (None, None) if deeds.is_empty() => event_sentence(model, event),
        (None, None) => say!("caption.deeds", name, what = deeds.join(", ")),
    }
}
