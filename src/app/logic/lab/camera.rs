//! Chooses what the Lab's diagram shows of a run, and how it marks the faults that the user has enabled.
//!
//! The long `clock-sync` run is shown one gossip round at a time, without bookkeeping events unless *Tools* is
//! open. The classic protocols are framed by `picture::protocol`.

use lightcone_diagram::{Staging, View, Window};
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{EventKind, Widget};
use lightcone_faults::ids;

use super::continued;
use crate::logic::queries::subject::Subject;
use crate::{Axis, Model, Panel, ViewAs};

/// The length of one gossip round.
const ROUND: Duration = Duration::secs(1);
/// How long before the start of a gossip round the visible window begins.
const LEAD: Duration = Duration::millis(100);
/// The previous gossip round stays visible until the current one has this many receive events.
const MIN_ARRIVALS: usize = 3;
/// The faults that can keep changing the network after the nodes have stopped.
const PERIODIC_FAULTS: [&str; 3] = [ids::RELIABLE, ids::TOPOLOGY, ids::ADMINISTRATOR];
/// The faults that make messages wait.
const DELAYING_FAULTS: [&str; 3] = [ids::BANDWIDTH, ids::TRANSPORT_COST, ids::HOMOGENEOUS];
/// Maximum number of events in view when the diagram ends before the current time.
const MAX_EVENTS: usize = 200;

/// Returns whether the user has enabled `fault` in the Lab. A lesson's picture and the satellite scene have
/// their own ways to show faults, so the result is `false` there.
fn is_enabled(model: &Model, fault: &str) -> bool {
    let is_ordinary = || {
        let scene = model.scene();
        !model.is_guided()
            && !continued::pictures_step(model)
            && !model.features().has_own_picture
            && !scene.breaks.contains(&fault)
    };
    model.engine().fault(fault).is_some_and(|(is_held, _)| !is_held)
        && (model.features().is_previewed || is_ordinary())
}

/// Returns a window that ends with the last activity of the nodes, if only a periodic fault has kept the
/// finished run going since then.
fn active_window(model: &Model, view: &View) -> Option<Window> {
    let is_prolonged = model.session.is_over()
        && view.drawn_axis() == Axis::TrueTime
        && model.others().is_empty()
        && PERIODIC_FAULTS.iter().any(|fault| is_enabled(model, fault))
        && model.engine().in_flight().is_empty();
    let trace = model.trace();
    let last = trace.events().next_back().filter(|_| is_prolonged)?;
    let from = trace.events().nth_back(MAX_EVENTS).map_or(0.0, |first| trace.at(first).0 as f64);
    let end = trace.at(last).max(trace.fates().next_back().map_or(TrueTime::ZERO, |entry| entry.at)).0 as f64;
    // The margin leaves space for the cross of a message that was lost at the very end.
    let to = end + (end - from) / 20.0;
    let has_later_action =
        model.engine().tape().actions().last().is_some_and(|it| it.after_turn >= trace.turn_of(last));
    (from < to && to < model.shown_now().0 as f64 && !has_later_action).then(|| Window::new(from, to))
}

/// Enables the marks for the faults that the user has enabled.
pub(crate) fn mark_faults(model: &Model, view: &mut View) {
    let is_defended = |fault| super::defence::chosen(model.session.spec(), fault).is_some();
    let has_waits = DELAYING_FAULTS.iter().any(|fault| is_enabled(model, fault))
        || lightcone_faults::defences::ALL.iter().any(|menu| is_defended(menu.fault));
    view.marks_waits = !view.is_strip && has_waits;
    view.hides_idle_partitions = is_enabled(model, ids::ADMINISTRATOR);
}

/// Returns the IDs of the parts of the picture that the open protocol or the lesson step leaves out.
pub(crate) fn absent(model: &Model) -> &[String] {
    match model.run_kind().picture() {
        Some(picture) => &picture.absent,
        None => continued::absent(model),
    }
}

fn is_long_run(model: &Model) -> bool {
    !model.is_guided() && Subject::of(model).scene().is_some_and(|scene| scene.id == "clock-sync")
}

/// Returns the time range to display, which covers the latest gossip round. The previous round stays in view
/// until enough of the new round's messages have arrived. Returns `None` if the view is not following gossip
/// rounds.
pub(crate) fn frame(model: &Model) -> Option<(TrueTime, TrueTime)> {
    let is_framed = is_long_run(model)
        && model.view.axis == Axis::TrueTime
        && model.view.view_as == ViewAs::Outside
        && model.others().is_empty()
        && model.frame().is_none();
    let last = model.trace().events().next_back().filter(|_| is_framed)?;
    let trace = model.trace();
    let round = |event| (trace.at(event).0 + LEAD.0) / ROUND.0;
    let mut arrivals = trace.events().rev().filter(|event| trace.kind(*event) == EventKind::Receive);
    let first = arrivals.nth(MIN_ARRIVALS - 1).map_or(0, round).max(round(last).saturating_sub(1));
    let start = |round: u64| TrueTime((round * ROUND.0).saturating_sub(LEAD.0));
    Some((start(first), start(round(last) + 1)))
}

/// Returns the time window that fills the diagram's width: from the start of the displayed gossip rounds to
/// the current time.
pub(crate) fn window(model: &Model) -> Option<Window> {
    frame(model).map(|(from, _)| Window::new(from.0 as f64, model.shown_now().max(from + LEAD).0 as f64))
}

/// Returns whether to hide timers, disk writes and the program's own vector clocks.
pub(crate) fn is_plain(model: &Model) -> bool {
    is_long_run(model) && !model.page().is_open(Panel::Tools)
}

/// Restricts `view` to the interesting part of the run, and hides routine events.
pub(crate) fn narrow(model: &Model, view: &mut View) {
    if model.features().is_previewed {
        view.without = model.hidden_labels().to_vec();
        // The proof of a consistency violation would take its space from the lanes.
        view.overlays.retain(|id| *id != "bands" || model.page().is_open(Panel::Tools));
        return;
    }
    view.window = window(model).or(view.window).or_else(|| active_window(model, view));
    if is_plain(model) {
        view.without.extend(["timer", "write"].map(str::to_owned));
    }
}

/// Makes `view` independent of the *Tools* panel.
pub(crate) fn ignore_panels(model: &Model, view: &mut View) {
    view.overlays.clone_from(&model.view.overlays);
    if is_long_run(model) {
        view.without.extend(["timer", "write"].map(str::to_owned));
    }
}

/// Returns whether `view` leaves the program's own vector clocks out of the messages' labels.
pub(crate) fn has_plain_chips(model: &Model, view: &View) -> bool {
    is_plain(model) || view.is_export && is_long_run(model)
}

/// Hides the vector clocks in node state panels, unless the *Tools* panel is open.
pub(crate) fn simplify(model: &Model, staging: &mut Staging<'_>) {
    if is_plain(model) {
        simplify_always(model, staging);
    }
}

/// Like [`simplify`], but ignores the *Tools* panel.
pub(crate) fn simplify_always(model: &Model, staging: &mut Staging<'_>) {
    for card in staging.cards.iter_mut().filter(|_| is_long_run(model)) {
        card.rows.retain(|row| !matches!(row.widget, Widget::Vector { .. }));
    }
}
