//! The Lab's picture of the long run `clock-sync`: one round of gossip at a time, and without *Tools* no bookkeeping.

use lightcone_diagram::{Staging, View, Window};
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{EventKind, Widget};

use crate::subject::Subject;
use crate::{Axis, Model, Panel, ViewAs};

/// The period of the gossip.
const ROUND: Duration = Duration::secs(1);
/// How long before its round a window begins.
const LEAD: Duration = Duration::millis(100);
/// The round before stays in sight until this one has so many arrivals.
const MIN_ARRIVALS: usize = 3;

fn is_long_run(model: &Model) -> bool {
    !model.is_guided() && Subject::of(model).scene().is_some_and(|scene| scene.id == "clock-sync")
}

/// The round of the last event, at first with the one before it.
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

/// The part of that frame which has happened, and fills the width.
pub(crate) fn window(model: &Model) -> Option<Window> {
    frame(model).map(|(from, _)| Window::new(from.0 as f64, model.shown_now().max(from + LEAD).0 as f64))
}

/// Whether timers, disk writes and the program's own vectors are left out.
pub(crate) fn is_plain(model: &Model) -> bool {
    is_long_run(model) && !model.page().is_open(Panel::Tools)
}

/// Frames a view, and leaves out its timers and disk writes.
pub(crate) fn narrow(model: &Model, view: &mut View) {
    view.window = window(model).or(view.window);
    if is_plain(model) {
        view.without.extend(["timer", "write"].map(str::to_owned));
    }
}

/// Leaves the stamps on the lanes as the only vectors.
pub(crate) fn simplify(model: &Model, staging: &mut Staging<'_>) {
    if is_plain(model) {
        staging.has_plain_chips = true;
        for card in &mut staging.cards {
            card.rows.retain(|row| !matches!(row.widget, Widget::Vector { .. }));
        }
    }
}
