//! The caption above the picture, which explains what the picture means or what has just happened in the run.

mod brief;
mod step;

use lightcone_course::lesson::{Fact, StepCaption, Task};
use lightcone_course::scenes::Evidence;
use lightcone_course::scenes::breaches::is_harm;
use lightcone_diagram::{Broken, Tone, defended, is_left_out};
use lightcone_engine::base::{EventId, NodeId};
use lightcone_words::{say, translate};

use super::{Eyes, chosen_sentence, is_told_of_another_run, sentences_told};
use crate::logic::lab::moment::Moment;
use crate::logic::lab::{camera, claims, continued, dots, instrument, kind, loaded, rules, scenario};
use crate::logic::queries::searches::{sentences, story};
use crate::logic::queries::subject::Subject;
use crate::logic::queries::{Caption, cast};
use crate::logic::sandbox::{debugger, survived};
use crate::presentation::picture;
use crate::presentation::screen::submission;
use crate::{Model, Panel, Phase, Selection, ViewAs};

/// Maximum number of records searched backwards for the latest visible event or loss.
const MAX_LOOKED_AT: usize = 2_000;

/// Returns the caption to show above the picture.
///
/// It uses the first of these that applies: an open question of *Predict*, a test verdict, a counterexample's narration, the lesson step's
/// own caption, a violated claim, the selected event's causal past and future, an event circled by an
/// answered step, or the latest visible event. Lessons describe the latest event only while the learner is
/// single-stepping.
pub fn caption(model: &Model) -> Caption {
    if let Some(text) = loaded::PROTOCOLS.get().ok().and_then(|it| (it.question)(model)) {
        return Caption { text, is_failure: false };
    }
    if let Some(told) = submission::caption(model)
        .or_else(|| survived::caption(model))
        .or_else(|| narrated(model))
        .or_else(|| claims::tapped(model))
        .or_else(|| continued::caption(model))
        .or_else(|| of_tapped_dot(model))
    {
        return told;
    }
    let (trace, eyes) = (model.trace(), Eyes::of(model));
    let is_there = |event: EventId| event.index() < trace.len() && eyes.see(model, event);
    let lanes = model.view.drawn_lanes();
    let is_on_lane = |event: EventId| {
        lanes.is_empty() || model.page().is_open(Panel::World) || lanes.contains(&trace.node(event))
    };
    let frame = model
        .guide()
        .frame
        .filter(|_| model.guide().is_shown)
        .or_else(|| camera::frame(model).filter(|_| !model.features().is_previewed));
    let is_in_sight = |event| is_on_lane(event) && frame.is_none_or(|(from, _)| from <= trace.at(event));
    let decides = model.guide().decides;
    let mut marks = model.broken();
    marks.retain(|it| is_there(it.event) && (is_in_sight(it.event) || Some(it.event) == decides));
    let breaches = marks.iter().filter(|it| it.is_failure() && !left_out(model).contains(&it.says));
    let is_tapped = |event| !model.is_guided() && model.view.selection == Selection::Event(event);
    let breach = breaches.min_by_key(|mark| (!is_tapped(mark.event), Some(mark.event) != decides));
    if let Some((_, caption)) = of_step(model, breach.is_some()) {
        return with_switches(model, caption);
    }
    if let Some(breach) =
        breach.filter(|it| !model.features().has_properties && !has_stepped_past(model, it.event))
    {
        return Caption { text: describe_mark(model, breach), is_failure: true };
    }
    // Selected dots have a sentence of their own, below the caption.
    let selection = if dots::are_shown(model) { Selection::Nothing } else { model.view.selection };
    if (model.is_advancing() || !matches!(selection, Selection::Event(_)))
        && (camera::frame(model).is_none() || model.session.is_over() || model.features().is_previewed)
        && let Some(outcome) = kind::outcome(model)
    {
        return outcome;
    }
    let is_shown = |event: EventId| {
        is_there(event)
            && is_on_lane(event)
            && frame.is_none_or(|(_, end)| trace.at(event) <= end)
            && !is_hidden(model, event)
    };
    let text = match selection {
        Selection::Event(event) if debugger::ringed(model).is_some() && !model.is_advancing() => {
            sentence(&brief::single_event(model, event))
        }
        Selection::Event(event)
            if is_there(event) && !model.is_advancing() && !model.page().is_open(Panel::World) =>
        {
            describe_cones(model, event, &|other| is_shown(other) && is_in_sight(other))
        }
        _ => ring_of_step(model, &marks)
            .or_else(|| is_silent(model).then(String::new))
            .or_else(|| cluster_caption(model))
            .or_else(|| match dots::of(model) {
                Some(dots) => step::describe(model, &dots, &is_there, &is_on_lane),
                None => describe_latest(model, &is_shown),
            })
            .unwrap_or_else(|| say!("said.nothing-has-happened-yet").to_owned()),
    };
    Caption { text, is_failure: false }
}

/// Says why the node acted at the dot that the user has tapped, unless two dots are compared or a scenario's caption
/// already says so.
fn of_tapped_dot(model: &Model) -> Option<Caption> {
    if model.view.selection == Selection::Nothing || model.view.second.is_some() {
        return None;
    }
    let Moment::Selected(event) = Moment::of(model) else { return None };
    let dots = dots::of(model)?;
    if scenario::shown_key(model).is_some_and(|key| dots.index(key.event) == dots.index(event)) {
        return None;
    }
    Some(Caption { text: rules::explain(model, event)?.sentence, is_failure: false })
}

/// Describes the selected event, and gives the colour of each of its cones that contains a visible event.
fn describe_cones(model: &Model, event: EventId, is_visible: &dyn Fn(EventId) -> bool) -> String {
    let (trace, causality, what) = (model.trace(), model.causality(), brief::single_event(model, event));
    // The events of one turn may share a dot.
    let is_separate = |other| trace.turn_of(other) != trace.turn_of(event) || trace.is_of_log();
    let [mut has_past, mut has_future] = [false; 2];
    let first = event.index().saturating_sub(MAX_LOOKED_AT);
    for other in trace.events_from(first).take(2 * MAX_LOOKED_AT) {
        if other.max(event).index() < causality.len() && is_separate(other) && is_visible(other) {
            has_past |= causality.before(other, event);
            has_future |= causality.before(event, other);
        }
    }
    match (has_past, has_future) {
        (true, true) => say!("caption.cones", what),
        (true, false) => say!("caption.past-cone", what),
        (false, true) => say!("caption.future-cone", what),
        (false, false) => sentence(&what),
    }
}

/// Describes the selected dot of a protocol or a drawing, or how it is related to a second one. Returns `None`
/// if the diagram shows no selected event.
pub fn selected_dots(model: &Model) -> Option<String> {
    let Selection::Event(event) = model.view.selection else { return None };
    let is_seen = event.index() < model.trace().len() && Eyes::of(model).see(model, event);
    if !is_seen || model.is_advancing() || model.page().is_open(Panel::World) {
        return None;
    }
    let dots = dots::of(model)?;
    let Some(index) = dots.index(event) else {
        return Some(say!("dots.hidden", what = brief::single_event(model, event)));
    };
    if let Some(comparison) = dots::comparison(model, &dots) {
        return Some(comparison);
    }
    let what = brief::turn(model, event, &|other| dots.index(other) == Some(index));
    // A crowded picture omits some timestamps.
    Some(match model.view.overlays.contains(&"stamps") {
        true => say!("dots.stamped", what, stamp = super::stamp(model, event)),
        false => say!("dots.selected", what),
    })
}

/// Returns whether the caption would only repeat the lesson step's result, which the picture and the heading
/// already show.
pub fn repeats_verdict(model: &Model) -> bool {
    let guide = model.guide();
    guide.is_shown
        && guide.phase == Phase::Answered
        && !guide.is_ending()
        && !guide.is_in_beats()
        && guide.picture().is_some_and(|picture| !picture.aids.outcomes.is_empty())
        && guide.present().is_some_and(|step| !step.text.result.is_empty())
        && guide.chosen.is_none_or(|nth| {
            guide.present().and_then(|it| it.text.choices.get(nth)).is_some_and(|it| it.is_right)
        })
        && !is_told_of_another_run(model)
        && super::flips(model).is_empty()
        && of_step(model, false).is_some()
}

/// Returns the lesson step's first caption whose conditions hold, as (definition, rendered caption).
///
/// The caption is styled as a failure if its conditions require a harmful violation of a claim. If they
/// mention no such claim, `has_breach` decides, which says whether the picture marks a violation.
fn of_step(model: &Model, has_breach: bool) -> Option<(&StepCaption, Caption)> {
    // A fix step's captions describe its own run, not the refuting one.
    let is_refuted = matches!(model.guide().task(), Task::Mend(_)) && model.shows_search_result();
    let is_told = (model.guide().is_shown || continued::keeps_caption(model))
        && !is_refuted
        && !model.is_advancing()
        && !model.has_open_question();
    let captions = &model.guide().picture().filter(|it| is_told && !it.captions.is_empty())?.captions;
    let spec = model.spec();
    let run = Evidence::new(model.engine(), &spec, model.session.is_over());
    let withheld = (!super::miss(model).is_empty()).then(|| success(model, captions)).flatten();
    captions.iter().enumerate().filter(|(index, _)| Some(*index) != withheld).find_map(|(_, caption)| {
        let names = |holds| {
            let is_it =
                |fact: &Fact| matches!(fact, Fact::Claim(id, it) if *it == holds && is_harm(spec.scene, id));
            caption.conditions().iter().any(is_it)
        };
        Some((
            caption,
            Caption { text: caption.text(&run)?, is_failure: names(false) || has_breach && !names(true) },
        ))
    })
}

/// Adds a note to `caption` if several faults are enabled, since one fault can mask another.
fn with_switches(model: &Model, caption: Caption) -> Caption {
    match super::flips(model).iter().filter(|row| !row.is_held).count() {
        0 | 1 => caption,
        count => Caption { text: say!("caption.switches-off", count, what = caption.text), ..caption },
    }
}

/// Returns the index of the caption that announces success in a lesson task. Callers hide that caption after
/// a failed attempt, because its conditions can hold then too.
fn success(model: &Model, captions: &[StepCaption]) -> Option<usize> {
    *model.guide().camera.success.get_or_init(|| {
        let shown = model.guide().present()?.run.as_ref()?;
        let solution = model.pictured_task().solution()?;
        let stops = shown.asked_at.iter().chain([&shown.until]).filter_map(|until| until.reach(solution));
        let end = stops.max_by_key(|reached| (reached.engine.turns(), reached.is_over))?;
        let run = Evidence::new(&end.engine, solution, end.is_over);
        captions.iter().position(|caption| caption.text(&run).is_some())
    })
}

/// Returns whether the learner has moved on from `event`. In the Lab, this means selecting another event. On
/// other screens, it means stepping past it.
fn has_stepped_past(model: &Model, event: EventId) -> bool {
    if !model.is_guided() {
        return !model.is_advancing()
            && matches!(model.view.selection, Selection::Event(other) if other != event);
    }
    let turn = model.position().turn;
    let is_past_answer = model.answered_at().is_some_and(|at| at.turn < turn)
        && !model.is_by_hand()
        && !is_told_of_another_run(model);
    (is_past_answer || !model.guide().is_shown)
        && !model.session.is_over()
        && model.trace().turn_of(event) < turn
}

/// Formats the label of a marked event as a sentence that names its node, such as
/// `Vega: one command, two burns.`
fn describe_mark(model: &Model, mark: &Broken) -> String {
    let (trace, says) = (model.trace(), translate(&mark.says));
    let name = trace.shown_name(trace.node(mark.event));
    let is_halt = mark.is_failure() && model.engine().halt().is_some_and(|(at, _)| at == mark.event);
    let has_subject = (0..trace.nodes()).any(|node| {
        says.strip_prefix(trace.shown_name(NodeId(node as u16)))
            .is_some_and(|rest| rest.starts_with([' ', '\'']))
    });
    if is_halt
        && cast::is_in_lab(model)
        && let Some(failure) = cast::failure(model.engine())
    {
        return sentence(&failure);
    }
    if is_halt && trace.is_of_all_nodes(mark.event) {
        let says = says.trim_end_matches('.');
        return match picture::hides_line_numbers(model) {
            true => say!("caption.at-end-without-line", says),
            false => say!("caption.at-end", says),
        };
    }
    if has_subject { sentence(says) } else { sentence(&say!("caption.at-node", name, what = says)) }
}

/// Appends a full stop, unless the text already ends with terminal punctuation.
fn sentence(what: &str) -> String {
    if what.ends_with(['.', '…', '?', '!']) { what.to_owned() } else { say!("caption.sentence", what) }
}

/// Returns the conditions that the lesson attaches to the current caption. Empty if none of the lesson step's
/// captions applies.
pub(crate) fn caption_facts(model: &Model) -> &[Fact] {
    of_step(model, false).map_or(&[], |(caption, _)| caption.conditions())
}

/// Returns whether the caption should refrain from describing each event. This is the case in lessons, except
/// in games and while the learner is single-stepping.
fn is_silent(model: &Model) -> bool {
    let guide = model.guide();
    let is_stepping =
        guide.stepped_to == Some(model.position()) && !model.is_advancing() || model.beat().is_some();
    guide.is_shown && Subject::of(model).has_steps() && !guide.is_cluster() && !is_stepping
}

/// Describes the latest significant event while the learner experiments with a cluster. Skipping minor events
/// leaves time to read the caption. Returns `None` while single-stepping, when every step is described.
fn cluster_caption(model: &Model) -> Option<String> {
    let is_stepped = model.guide().stepped_to == Some(model.position()) && !model.is_moving();
    let spec = (instrument::shows_free_cluster(model) && !is_stepped).then(|| model.spec())?;
    Some(lightcone_course::scenes::narration::of(&Evidence::new(model.engine(), &spec, false)).pop()?.text)
}

/// Describes the last event that the lesson circles after a question is answered. Returns `None` once the run
/// has moved away from that position.
fn ring_of_step(model: &Model, marks: &[Broken]) -> Option<String> {
    if model.answered_at() != Some(model.position()) || model.is_advancing() || is_told_of_another_run(model)
    {
        return None;
    }
    let rings = marks.iter().filter(|it| it.tone == Tone::Accent && it.fault.is_none());
    rings.max_by_key(|ring| ring.event).map(|ring| describe_mark(model, ring))
}

/// Returns the current sentence of a counterexample's narration as a caption. Returns `None` if playback has
/// passed the end of the counterexample, or the user has selected another event.
fn narrated(model: &Model) -> Option<Caption> {
    let counterexample = model.counterexample().filter(|it| model.position().turn <= it.end.turn)?;
    if let Some((_, chosen)) = chosen_sentence(model).map(|place| &story(model)[place]) {
        return Some(Caption { text: chosen.text.clone(), is_failure: chosen.event == counterexample.event });
    }
    let (_, text) = sentences(model).get(sentences_told(model).checked_sub(1)?)?;
    let is_failure = counterexample.event.index() < model.trace().len();
    let halt = model.engine().halt().filter(|(_, halt)| halt.line > 0 && picture::hides_line_numbers(model));
    let mark = halt.and_then(|(event, _)| model.broken().into_iter().find(|mark| mark.event == event));
    let text = mark.map_or_else(|| text.clone(), |mark| describe_mark(model, &mark));
    (!matches!(model.view.selection, Selection::Event(_))).then_some(Caption { text, is_failure })
}

/// Returns the labels of the events that the step or protocol hides.
fn left_out(model: &Model) -> &[String] {
    if continued::pictures_step(model) || model.features().is_standalone {
        model.hidden_labels()
    } else {
        &[]
    }
}

/// Returns whether the current lesson step hides `event`. A step can hide events by label, and can hide
/// messages to or from nodes that are not drawn.
fn is_hidden(model: &Model, event: EventId) -> bool {
    let (trace, lanes) = (model.trace(), model.view.drawn_lanes());
    let is_lanes_only = model.guide().is_shown
        && !lanes.is_empty()
        && !model.page().is_open(Panel::World)
        && model.pictured_run().is_some_and(|shown| shown.picture.only_conversation);
    let leaves =
        |message| ![trace.sender(message), trace.receiver(message)].iter().all(|end| lanes.contains(end));
    is_left_out(trace, left_out(model), event) || is_lanes_only && trace.message(event).is_some_and(leaves)
}

/// Describes the most recent activity: either the last visible events or, if it came later, the loss of a
/// message.
fn describe_latest(model: &Model, is_shown: &dyn Fn(EventId) -> bool) -> Option<String> {
    let trace = model.trace();
    let event = trace.events().rev().take(MAX_LOOKED_AT).find(|&event| is_shown(event))?;
    let mut losses = trace.fates().rev().take(MAX_LOOKED_AT).filter(|entry| defended::is_drawn(trace, entry));
    let loss = losses.find(|it| it.at >= trace.at(event) && trace.sent(it.message).is_some_and(is_shown));
    // Unlike lanes, an instrument may no longer show an earlier turn.
    let is_stepped = model.guide().is_shown && model.guide().stepped_to == Some(model.position());
    let is_past = |at| is_stepped && model.instrument().is_some() && at < model.engine().now();
    Some(match loss.filter(|_| model.view.view_as == ViewAs::Outside) {
        Some(loss) if is_past(loss.at) => String::new(),
        None if is_past(trace.at(event)) => String::new(),
        Some(loss) => sentence(&brief::lost(model, loss.message)),
        None => sentence(&brief::turn(model, event, is_shown)),
    })
}
