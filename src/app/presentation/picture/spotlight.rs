//! Chooses the spotlight: the events that a picture is about (its *subjects*) and their causes, which are
//! highlighted.
//!
//! | Picture | Subjects |
//! |---|---|
//! | an answered step | its violations and ringed events, or else its deciding event; its facts' events |
//! | an open question or goal, a playing run | the most recent events |
//! | a counterexample | its failure; for a sandbox program, the events in its narration |
//! | the Lab, a log | the selection, and whatever the previous screen highlighted |
//!
//! A step also highlights messages affected by acts, and everything that its text, facts and caption mention.

mod timers;
mod walk;

use lightcone_course::lesson::{Fact, Measure, Pick, ShownRun};
use lightcone_course::scenes::sandbox;
use lightcone_diagram::{Axis, Broken, Selection, Spotlight, View, ViewAs, words};
use lightcone_engine::base::{EventId, MessageId};
use lightcone_engine::sim::{Act, Action, Engine, EventKind, Outcome, Trace};

pub(crate) use self::timers::TimerCache;
use self::walk::{Visible, Walk};
use super::view::is_unanswered;
use crate::Model;
use crate::logic::lab::continued;
use crate::logic::queries::cast;
use crate::logic::queries::subject::Subject;
use crate::logic::sandbox::debugger;
use crate::presentation::screen;
use crate::state::session::counterexample::{is_choice, lighting, specifies_faults};

/// Minimum number of messages to highlight when the lesson step refers to specific events. Any shortfall is
/// filled with the most recent messages.
const MIN_LIT: usize = 3;
/// Minimum number of highlighted messages in a step that refers to no specific event.
const MIN_LIT_PRESENT: usize = 6;
/// Limits label priority for the events that a lesson's assertion counts. If there are more than this, they
/// are still highlighted, but their labels get no priority.
const MAX_COUNTED: usize = 6;
/// If a step shows at most this many messages, all of them are highlighted.
const MAX_ALL_LIT: usize = 12;
/// Limits label priority for the events whose label the lesson's text quotes. If more than this many match,
/// all are highlighted, but only the latest one's label gets priority.
const MAX_QUOTED: usize = 3;
/// With more visible messages than this, their payload labels (chips) are not searched for phrases quoted in
/// the lesson's text. Computing each label takes a call into the node's program.
const MAX_CHIPS: usize = 80;

/// Returns the events and messages to highlight in the model's picture, if any.
pub(super) fn of(
    model: &Model,
    view: &View,
    broken: &[Broken],
    timers: &mut TimerCache,
) -> Option<Spotlight> {
    if cast::is_in_lab(model) && selected(model.trace(), view).is_none() && view.view_as == ViewAs::Outside {
        return cast::failure_spotlight(model.engine());
    }
    if let Some(light) = continued::spotlight(model) {
        return Some(light);
    }
    let told = screen::story(model);
    if !told.is_empty() && selected(model.trace(), view).is_none() {
        let sentences: Vec<_> = told.iter().map(|(_, sentence)| sentence).collect();
        let mut light = lighting::light(model.trace(), &sentences, screen::chosen_sentence(model));
        if let Some(ringed) = debugger::ringed(model) {
            let change = || screen::debugger::first_change(model);
            lighting::adapt_to_debugger(&mut light, model.trace(), ringed, change, view.look.is_vertical);
        }
        return Some(light);
    }
    let shown =
        model.pictured_run().filter(|_| continued::pictures_step(model) && Subject::of(model).has_steps());
    let is_found = model.counterexample().is_some()
        || model.shows_search_result()
        || Subject::of(model).own_program().is_some();
    let is_counterexample = is_found && broken.iter().any(Broken::is_failure);
    let selected = selected(model.trace(), view);
    if shown.is_none() && !is_counterexample && selected.is_none() {
        return None;
    }
    let trace = model.trace();
    let visible = Visible::of(trace, view);
    let mut walk = Walk::new(trace, &visible, Subject::of(model).engine().map(|engine| (engine, timers)));
    let is_sparse = Subject::of(model).can_run() && (shown.is_some() || is_counterexample);
    // In a node's view, highlighting causes and losses could reveal more than the node knows.
    let is_outside = view.view_as == ViewAs::Outside;
    if is_outside {
        selected.into_iter().for_each(|event| walk.subject(event));
        if let Selection::Message(message) = view.selection {
            selected.into_iter().for_each(|_| walk.light(message));
        }
        match shown {
            Some(shown) if is_sparse => light_step(&mut walk, model, shown, broken),
            _ if is_counterexample => light_marks(&mut walk, model.engine(), broken),
            _ => {}
        }
    } else if shown.is_some() {
        frame_question(&mut walk, model);
    }
    let is_tap_goal = shown.is_some_and(|shown| is_tap_goal(model, shown));
    let counts_all = view.shows("stamps") || view.cut.is_some() || view.selected_event().is_some();
    let dims = is_outside && !is_tap_goal && !(is_sparse && counts_all) && model.quiz().is_none();
    let is_drag = |action: &&Action| matches!(action.act, Act::Delay(..));
    let awaits_drag =
        is_tap_goal && shown.is_some_and(|it| model.pictured_task().solving_actions(it).iter().any(is_drag));
    Some(Spotlight { dims, is_sparse, awaits_drag, ..walk.finish() })
}

/// Returns the highlights for a counterexample, without needing an application `Model`. Returns `None` unless
/// the run fails and its interleaving or faults were chosen by a search.
pub(crate) fn of_counterexample(engine: &Engine, view: &View, broken: &[Broken]) -> Option<Spotlight> {
    let is_chosen = |action: &Action| is_choice(&action.act) || specifies_faults(&action.act);
    if !engine.tape().actions().iter().any(is_chosen) || !broken.iter().any(Broken::is_failure) {
        return None;
    }
    if engine.halt().is_some() && view.view_as == ViewAs::Outside {
        let told = sandbox::story(engine, None).sentences;
        return Some(lighting::light(engine.trace(), &told.iter().collect::<Vec<_>>(), None));
    }
    let (visible, mut timers) = (Visible::of(engine.trace(), view), TimerCache::default());
    let mut walk = Walk::new(engine.trace(), &visible, Some((engine, &mut timers)));
    light_marks(&mut walk, engine, broken);
    Some(Spotlight { dims: view.view_as == ViewAs::Outside, is_sparse: true, ..walk.finish() })
}

/// Returns the selected event, or the send event of the selected message.
fn selected(trace: &Trace, view: &View) -> Option<EventId> {
    let event = match view.selection {
        Selection::Event(event) => event,
        Selection::Message(message) if message.index() < trace.messages() => trace.sent(message)?,
        _ => return None,
    };
    (event.index() < trace.len()).then_some(event)
}

/// Returns whether the learner still has to pick a message to drop or delay. Dimming other messages would
/// give away the answer.
fn is_tap_goal(model: &Model, shown: &ShownRun) -> bool {
    let solution = model.pictured_task().solution().into_iter().flat_map(|run| run.tape.actions());
    let is_new = |action: &&Action| shown.spec.tape.actions().iter().all(|own| own.act != action.act);
    is_unanswered(model)
        && model.pictured_task().own_mend().is_none()
        && solution.filter(is_new).any(|action| matches!(action.act, Act::Drop(_) | Act::Delay(..)))
}

fn light_step(walk: &mut Walk<'_>, model: &Model, shown: &ShownRun, broken: &[Broken]) {
    let (trace, is_open) = (model.trace(), is_unanswered(model));
    light_marks(walk, model.engine(), broken);
    let decides = model.guide().decides.filter(|event| !is_open && event.index() < trace.len());
    if let Some(event) = decides.filter(|_| walk.light.subjects.is_empty()) {
        walk.subject_with_context(event);
    }
    let has_subject = !walk.light.subjects.is_empty();
    let done = &model.engine().tape().actions()[..model.position().actions];
    for message in acted_on(trace, walk.visible, done).into_iter().rev() {
        walk.light(message);
    }
    // For each fault switch, highlight the first message that its fault lost.
    for (fault, _) in &shown.controls.flips {
        let is_lost = |message: &MessageId| {
            trace.fate(*message).iter().any(|entry| entry.fault == *fault && entry.outcome == Outcome::Lost)
        };
        walk.visible.messages.iter().copied().find(is_lost).into_iter().for_each(|it| walk.light(it));
    }
    if !model.shows_search_result() {
        frame_question(walk, model);
        let facts = shown.shows.iter().filter(|_| !is_open).chain(screen::caption_facts(model));
        for fact in facts {
            let events = [fact.events(trace), counted(trace, walk.visible, fact)].concat();
            if events.len() <= MAX_COUNTED {
                walk.light
                    .named_events
                    .extend(events.iter().filter(|&&event| trace.message(event).is_none()));
            }
            events.into_iter().for_each(|event| walk.subject(event));
        }
        walk.light.events.extend(decides);
    }
    walk.follow();
    if !model.shows_search_result() {
        label_picks(walk, model, shown);
        // Skip the Lab's own captions, which quote the last turn regardless of the step.
        if model.guide().is_shown || continued::keeps_caption(model) {
            label_quoted(walk, model, &[&screen::caption(model).text]);
        }
        label_quoted(walk, model, &texts(model, is_tap_goal(model, shown)));
    }
    let has_subject = has_subject || !walk.light.asked_events.is_empty();
    let has_names = !walk.light.named_messages.is_empty();
    let min = if has_subject || has_names { MIN_LIT } else { MIN_LIT_PRESENT };
    walk.follow_present(!has_subject || model.is_moving(), min);
    if walk.visible.messages.len() <= MAX_ALL_LIT {
        walk.visible.messages.iter().for_each(|&message| walk.light(message));
    }
}

/// Highlights the events and nodes that the lesson's question is about, while it is unanswered. The lesson
/// file lists them in `about` lines.
fn frame_question(walk: &mut Walk<'_>, model: &Model) {
    let Some(ShownRun { picture, .. }) = model.present_run() else { return };
    walk.light.has_question_room = !picture.asked_nodes.is_empty()
        || picture.asked_events.iter().any(|pick| pick.kind.is_none_or(|kind| kind == EventKind::Send));
    let events: Vec<EventId> =
        picture.asked_events.iter().filter_map(|pick| pick.find(model.trace())).collect();
    if super::question::is_framed(model) {
        events.iter().for_each(|&event| walk.name(event));
        walk.light.asked_events = events;
        walk.light
            .asked_nodes
            .extend(picture.asked_nodes.iter().filter(|node| node.index() < model.trace().nodes()));
    }
}

/// Highlights the events in `broken`, which are violations and other circled events. A failed assertion
/// concerns all nodes, so it also highlights each node's last local event.
fn light_marks(walk: &mut Walk<'_>, engine: &Engine, broken: &[Broken]) {
    let trace = engine.trace();
    let (failures, others): (Vec<&Broken>, Vec<&Broken>) =
        broken.iter().filter(|it| it.event.index() < trace.len()).partition(|it| it.is_failure());
    for mark in failures.iter().chain(&others) {
        match mark.against {
            Some(against) => [mark.event, against].into_iter().for_each(|event| walk.subject(event)),
            None if mark.fault.is_some() => walk.subject(mark.event),
            None => walk.subject_with_context(mark.event),
        }
    }
    for failure in failures.iter().filter(|it| it.against.is_none()).map(|it| it.event) {
        let is_assertion = engine.halt().is_some_and(|(event, _)| event == failure);
        let is_rival = |event: EventId| match trace.kind(event) {
            EventKind::Local | EventKind::Decide => {
                is_assertion || trace.label_word(event) == trace.label_word(failure)
            }
            _ => false,
        };
        let mut nodes = vec![trace.node(failure)];
        for &event in walk.visible.events.iter().rev().filter(|&&it| it < failure && is_rival(it)) {
            if !nodes.contains(&trace.node(event)) {
                nodes.push(trace.node(event));
                walk.subject(event);
            }
        }
    }
    if !failures.is_empty() && engine.halt().is_some() {
        walk.light_troubled();
    }
}

/// Returns the visible messages that `actions` drop, delay or duplicate.
fn acted_on(trace: &Trace, visible: &Visible, actions: &[Action]) -> Vec<MessageId> {
    let message = |action: &Action| match action.act {
        Act::Drop(name) | Act::Delay(name, _) | Act::Duplicate(name) => {
            visible.messages.iter().copied().find(|&message| trace.message_ref(message, name.copy) == name)
        }
        _ => None,
    };
    actions.iter().filter_map(message).collect()
}

/// Returns the visible events that the lesson's assertion `fact` counts. Empty unless the assertion compares
/// event counts.
fn counted(trace: &Trace, visible: &Visible, fact: &Fact) -> Vec<EventId> {
    let Fact::Compare(one, _, other) = fact else { return Vec::new() };
    let events = |measure: &Measure| {
        let Measure::Count(pick, within) = measure else { return None };
        let is_counted = |&event: &EventId| {
            pick.is_like(trace, event)
                && within.is_none_or(|(from, to)| (from..to).contains(&trace.at(event)))
        };
        Some(visible.events.iter().copied().filter(is_counted).collect::<Vec<_>>())
    };
    [one, other].into_iter().filter_map(events).flatten().collect()
}

/// Makes sure that the labels the learner needs are placed first. These are on the events named by the lesson
/// step's `spotlight`, `pick` and `drag` keys, and on the messages to tap or drag to solve its task.
fn label_picks(walk: &mut Walk<'_>, model: &Model, shown: &ShownRun) {
    let trace = model.trace();
    let own = &shown.picture.spotlight;
    let picks = own
        .iter()
        .chain(model.pictured_task().picks())
        .chain(shown.controls.drag.iter().map(|(pick, _)| pick));
    picks.filter_map(|pick: &Pick| pick.find(trace)).for_each(|event| walk.name(event));
    if let Some(solution) = model.pictured_task().solution().filter(|_| is_tap_goal(model, shown)) {
        let messages = acted_on(trace, walk.visible, solution.tape.actions());
        walk.light.named_messages.extend(messages);
    }
}

/// Returns the step texts that are shown next to the picture, as HTML.
fn texts(model: &Model, with_hints: bool) -> Vec<&String> {
    let guide = model.guide();
    let Some(step) = guide.present() else { return Vec::new() };
    let hints = if with_hints { model.pictured_task().hints() } else { &[] };
    match model.is_asking() || guide.told.answer.is_empty() {
        true => [&step.text.heading, &step.text.body].into_iter().chain(hints).collect(),
        false => vec![&guide.told.result, &guide.told.answer, &step.text.heading],
    }
}

/// Extracts the quoted phrases from HTML, ignoring tags, and converts them to lower case.
fn quotations(html: &str) -> Vec<String> {
    let plain: String = html.split('<').map(|part| part.split_once('>').map_or(part, |it| it.1)).collect();
    let plain = plain.replace("&quot;", "\"").replace('\n', " ").to_lowercase();
    let quoted = plain.split(['"', '“', '”']).skip(1).step_by(2);
    quoted.map(|it| it.trim_end_matches(['.', ',']).to_owned()).filter(|it| !it.is_empty()).collect()
}

/// Highlights and labels the messages and local events that `texts` quote. If many match, those already
/// highlighted are preferred.
fn label_quoted(walk: &mut Walk<'_>, model: &Model, texts: &[&String]) {
    let quotes: Vec<String> = texts.iter().flat_map(|html| quotations(html)).collect();
    if quotes.is_empty() {
        return;
    }
    let (trace, visible) = (model.trace(), walk.visible);
    let mut labels: Vec<(EventId, String)> = Vec::new();
    for &message in &visible.messages {
        let Some(sent) = trace.sent(message) else { continue };
        labels.push((sent, trace.spoken_label(sent)));
        labels.extend(
            (visible.messages.len() <= MAX_CHIPS).then(|| (sent, words::carried(model.engine(), message))),
        );
    }
    let is_deed = |event: &&EventId| matches!(trace.kind(**event), EventKind::Local | EventKind::Decide);
    let first_deed = labels.len();
    labels.extend(visible.events.iter().filter(is_deed).map(|&event| (event, trace.spoken_label(event))));
    let mut quoted: Vec<EventId> = Vec::new();
    for quote in quotes {
        let fits = |(event, label): &(EventId, String)| {
            let label = label.to_lowercase();
            let rest = label.strip_prefix(&quote)?;
            (rest.is_empty() || rest.starts_with([' ', ':', ','])).then_some(*event)
        };
        let mut found: Vec<EventId> = labels[..first_deed].iter().filter_map(fits).collect();
        if found.is_empty() {
            found = labels[first_deed..].iter().filter_map(fits).collect();
        }
        found.dedup();
        quoted.extend(&found);
        if found.len() > MAX_QUOTED && found.iter().any(|event| walk.light.events.contains(event)) {
            found.retain(|event| walk.light.events.contains(event));
        }
        let max = if found.len() > MAX_QUOTED { 1 } else { MAX_QUOTED };
        found.into_iter().rev().take(max).for_each(|event| walk.name(event));
    }
    walk.light.events.extend(&quoted);
    quoted.into_iter().filter_map(|event| trace.message(event)).for_each(|message| walk.light(message));
}

/// Returns the range of simulation time that `view` shows, in nanoseconds.
fn shown_time(view: &View) -> (f64, f64) {
    let window = view.window.filter(|_| view.drawn_axis() == Axis::TrueTime);
    window.map_or((0.0, f64::MAX), |window| (window.from, window.to))
}
