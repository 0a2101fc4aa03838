//! The user's drawing in the Lab: opening it, its address, and the search for another outcome.
//!
//! A drawing shares a protocol's timeline, so [`super::protocol`] steps it, saves it and applies actions.

pub mod answers;
pub mod assumptions;
pub(crate) mod illustration;
pub mod review;
pub(crate) mod sentences;

use std::sync::Arc;

use lightcone_analysis::outline::Outline;
use lightcone_course::protocols::{self, Property, Protocol};
use lightcone_course::scenes::RunSpec;
pub use lightcone_course::scenes::drawing::check_size;
use lightcone_course::scenes::drawing::{self, Comparison, Plan};
use lightcone_engine::base::{EventId, NodeId, Seed, Sort};
use lightcone_engine::sim::{FaultKind, Position};
use lightcone_formats::notation::Figure;
use lightcone_words::say;

use self::sentences::Narrator;
pub use self::sentences::Sentence;
use super::effect::impact::impacts;
use super::undo::ChangeKind;
use super::{effect, fit, protocol};
use crate::logic::address::link::NO_HASH;
use crate::logic::queries::Caption;
use crate::logic::screens::editor::{self, Stamps};
pub(crate) use crate::state::lab::drawing::comparison;
pub use crate::state::lab::drawing::current;
use crate::state::status::Status;
use crate::{Link, Model, Msg, Selection, ViewAs};

/// The number of seeds that *Another outcome* tries with one choice of fault settings.
const SEEDS: u64 = 32;

/// Returns the text with which Draw shows the open drawing. For an imported diagram, that is its original text
/// with the chosen branches.
pub fn editable_text(model: &Model) -> Option<String> {
    let plan = current(model)?;
    Some(match plan.sequence() {
        Some(sequence) => editor::with_choices(&sequence.text, sequence.first_line, &sequence.choices),
        None => plan.source.clone(),
    })
}

/// Opens a figure in the Lab, at the end of its run. The switches, defences and seed of the previous drawing
/// are kept. So are the user's actions and the pinned run, if only labels, the clock or the order of the lanes
/// have changed.
///
/// # Errors
/// Fails, and changes nothing, if the figure is empty or too large.
pub fn run(model: &mut Model, figure: &Figure, source: &str, stamps: Stamps) -> Result<(), String> {
    run_plan(model, Plan::of(&figure.title, &figure.trace, source, stamps.id())?)
}

/// Opens an imported sequence diagram like [`run`]. Its steps wait for their requests and calls.
///
/// # Errors
/// Fails, and changes nothing, if the diagram is empty or too large.
pub fn run_imported(
    model: &mut Model,
    figure: &Figure,
    outline: &Outline,
    stamps: Stamps,
) -> Result<(), String> {
    run_plan(model, Plan::of_import(&figure.title, &figure.trace, outline, stamps.id())?)
}

fn run_plan(model: &mut Model, plan: Plan) -> Result<(), String> {
    protocol::open(model, drawing::ID)?;
    let earlier = model.spec();
    // Actions refer to nodes by number, so reordered lanes keep their numbers and only move in the view.
    let drawn_order = plan.lanes.clone();
    let renumbered = earlier
        .drawing()
        .and_then(|old| plan.with_lane_order(&old.lanes).filter(|it| has_same_events(old, it)));
    let plan = Arc::new(renumbered.unwrap_or(plan));
    let mut run = RunSpec::of_drawing(Arc::clone(&plan));
    run.seed = earlier.seed;
    let mut settings = earlier.settings().clone();
    let is_alike = earlier.drawing().is_some_and(|old| has_same_events(old, &plan));
    let pinned = model.pinned().cloned();
    let notes = earlier.notes().filter(|_| is_alike).cloned().unwrap_or_default();
    if is_alike {
        run.tape = earlier.tape;
    } else {
        settings.dials.remove(drawing::FLIPPED_DIAL);
    }
    run.set(settings).map_err(|bad| bad.0)?;
    run.set_notes(notes);
    open_plan(model, &plan);
    if !model.session.is_run_of(&run) {
        model.load_run(&run);
    }
    if plan.lanes != drawn_order {
        let mut lanes = Vec::from_iter(NodeId::first(model.trace().nodes()));
        let place = |name: &String| drawn_order.iter().position(|it| it == name);
        lanes.order_by_key(|lane| plan.lanes.get(lane.index()).and_then(place).unwrap_or(usize::MAX));
        model.view.lanes = lanes;
    }
    protocol::show_outcome(model);
    // A fault that was aimed at a message of the previous drawing may miss this one.
    for fault in enabled_faults(&run) {
        if impacts(model.trace(), fault).is_empty() {
            fit::flip(model, fault, true);
            fit::flip(model, fault, false);
        }
    }
    model.undo.clear();
    model.effect = None;
    let mut remarks = Vec::new();
    match pinned {
        // A pinned run is cached by its address, and the cached one has the old labels.
        Some(pinned) if is_alike => {
            model.view.beside.rivals.push(Arc::new((*pinned).clone()));
            model.view.look.is_vertical = false;
        }
        Some(_) => remarks.push(say!("drawing.unpinned")),
        None => {}
    }
    if !enabled_faults(&run).is_empty() {
        remarks.push(say!("drawing.kept"));
    }
    if remarks.is_empty() {
        model.status = Status::Caption;
    } else {
        model.announce(remarks.join(" "));
        effect::record_status(model);
    }
    Ok(())
}

fn has_same_events(one: &Plan, other: &Plan) -> bool {
    let events = |plan: &Plan| Vec::from_iter(plan.steps.iter().map(|it| (it.lane, it.kind)));
    let waits = |plan: &Plan| Some(Vec::from_iter(plan.sequence()?.lines.iter().map(|it| it.waits.clone())));
    waits(one) == waits(other)
        && one.arrows == other.arrows
        && one.lanes.len() == other.lanes.len()
        && events(one) == events(other)
}

fn open_plan(model: &mut Model, plan: &Arc<Plan>) {
    model.become_another(protocol::healthy(protocols::of_drawing(plan)));
    model.page.title.clear();
}

fn enabled_faults(run: &RunSpec) -> Vec<&'static str> {
    let fallacies = lightcone_faults::ALL.iter().filter(|entry| entry.kind == FaultKind::Fallacy);
    fallacies.map(|entry| entry.id).filter(|id| !fit::is_held(run, id)).collect()
}

/// Opens the drawing of an address of release 0.10, which holds no actions, position or trace hash. If the
/// drawing is open already, as after a reload, its run stays as it is. Returns `false` for any other link.
pub(super) fn open_address(model: &mut Model, link: &Link) -> bool {
    let is_address = link.hash == NO_HASH && link.position == Position::default();
    let Some(plan) = link.spec.drawing().filter(|_| is_address) else { return false };
    if current(model) != Some(plan) {
        open_plan(model, plan);
    }
    true
}

/// Describes how the run so far differs from the open drawing, in at most three sentences. There are none
/// for the drawing's own run, or in a single node's view.
pub fn sentences(model: &Model) -> Vec<Sentence> {
    let is_described = model.view.view_as == ViewAs::Outside && !protocol::is_unchanged(model);
    if let Some(shown) = illustration::shown(model).filter(|_| is_described) {
        let subject = if protocol::is_at_end(model) { shown.subject } else { Selection::Nothing };
        return vec![Sentence { text: shown.text.clone(), subject }];
    }
    let Some(comparison) = comparison(model).filter(|_| is_described) else { return Vec::new() };
    narrator(model, &comparison).sentences(protocol::is_at_end(model), drawing::retries(model.session.spec()))
}

fn narrator<'a>(model: &'a Model, run: &'a Comparison<'a>) -> Narrator<'a> {
    Narrator { run, engine: model.engine(), flipped: drawing::flipped(model.session.spec()) }
}

/// Returns whether `lane` belongs to an imported diagram, and may be a person.
pub(crate) fn may_be_person(model: &Model, lane: NodeId) -> bool {
    current(model).and_then(|plan| plan.sequence()).is_some_and(|it| it.may_be_person(lane))
}

/// Returns the headline of the open drawing's run, once that has ended. A single node's view has none.
pub(super) fn headline(model: &Model) -> Option<Caption> {
    if model.view.view_as != ViewAs::Outside || !protocol::is_at_end(model) {
        return None;
    }
    if let Some(shown) = illustration::shown(model) {
        return Some(Caption { text: shown.outcome.clone(), is_failure: true });
    }
    let comparison = comparison(model)?;
    if let Some(news) = narrator(model, &comparison).headline() {
        return Some(news);
    }
    let Some(violated) = protocol::properties(model).into_iter().find(Property::is_violated) else {
        return Some(Caption { text: say!("drawing.all-hold").to_owned(), is_failure: false });
    };
    let mut letters = violated.detail.chars();
    let what = String::from_iter(letters.next().into_iter().flat_map(char::to_uppercase).chain(letters));
    Some(Caption { text: say!("caption.sentence", what), is_failure: true })
}

/// Returns the event at which the open drawing's finished run goes wrong, or at which a defence takes effect.
pub fn headline_event(model: &Model) -> Option<EventId> {
    let run = comparison(model).filter(|_| protocol::is_at_end(model))?;
    if let Some(shown) = illustration::shown(model) {
        return Some(shown.event);
    }
    if let Some((_, event)) = run.first_repetition() {
        return Some(event);
    }
    if let Some(swap) = run.swaps().first().filter(|_| run.missing().is_empty()) {
        return Some(swap.event);
    }
    match (super::loaded::EFFECTS.get().ok()?.of_drawing)(model).first()?.subject {
        Selection::Event(event) => Some(event),
        Selection::Message(message) => run.trace.sent(message),
        Selection::Nothing | Selection::Node(_) => None,
    }
}

/// Pauses playback and selects what the sentence with this index is about.
pub fn show_sentence(model: &mut Model, index: usize) {
    if let Some(sentence) = sentences(model).get(index) {
        if model.is_moving() {
            model.dispatch(Msg::Pause);
        }
        model.dispatch(Msg::Select(sentence.subject));
    }
}

/// The missing, repeated and reordered steps of a finished run.
#[derive(Default, PartialEq)]
struct Differences(Vec<usize>, Vec<usize>, Vec<(usize, usize)>);

/// Reruns the drawing with a seed that gives another result, as one change that *Undo* reverts.
pub fn another_outcome(model: &mut Model) {
    let Some(open) = protocol::current(model).filter(|_| current(model).is_some()).cloned() else { return };
    model.dispatch(Msg::Pause);
    model.change_run(ChangeKind::Edit, |model| load_another_outcome(model, &open));
}

fn load_another_outcome(model: &mut Model, open: &Protocol) {
    let shown = model.spec();
    let faults = enabled_faults(&shown);
    if faults.is_empty() {
        model.announce(say!("drawing.no-fault"));
        return effect::record_status(model);
    }
    protocol::show_outcome(model);
    let Some(carrier) = protocol::carrier(model) else { return };
    let differences = |run: &RunSpec| {
        let recording = protocol::record_until(run, open.end(run));
        let comparison = drawing::compare_trace(run, recording.engine().trace());
        let swaps = comparison.swaps().iter().map(|swap| (swap.early, swap.late)).collect();
        Differences(comparison.missing(), comparison.repeated(), swaps)
    };
    let known = differences(&shown);
    // Fitting may have aimed a fault at one message, which no seed changes.
    let mut unaimed = shown.clone();
    let mut settings = shown.settings().clone();
    settings.dials.retain(|name, _| faults.iter().all(|id| name.split('.').next() != Some(id)));
    let is_aimed = settings != *shown.settings() && fit::is_fitted(model, &faults);
    let starts = [Some(&shown), unaimed.set(settings).ok().filter(|()| is_aimed).map(|()| &unaimed)];
    let candidates = starts.into_iter().flatten().flat_map(|start| {
        (1..=SEEDS).map(|offset| {
            let mut run = start.clone();
            run.seed = Seed(shown.seed.0.wrapping_add(offset));
            carrier.carry(run).run
        })
    });
    let mut found = None;
    for run in candidates {
        let result = differences(&run);
        // A run without differences is the least instructive outcome.
        if result != known && result != Differences::default() {
            found = Some(run);
            break;
        }
        found = found.or((result != known).then_some(run));
    }
    let status = match found {
        Some(run) => {
            model.view.selection = Selection::Nothing;
            model.view.second = None;
            model.load_run(&run);
            protocol::show_outcome(model);
            say!("drawing.other-seed", seed = run.seed.0)
        }
        None => say!("drawing.no-other-outcome", n = SEEDS),
    };
    model.announce(status);
    effect::record_status(model);
}
