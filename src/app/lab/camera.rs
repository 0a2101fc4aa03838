//! Frames the long `clock-sync` run in the Lab. It shows one gossip round at a time, and hides bookkeeping
//! events unless *Tools* is open.

use lightcone_diagram::{Staging, View, Window};
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{EventKind, Widget};

use crate::subject::Subject;
use crate::{Axis, Model, Panel, ViewAs};

/// The length of one gossip round.
const ROUND: Duration = Duration::secs(1);
/// How long before the start of a gossip round the visible window begins.
const LEAD: Duration = Duration::millis(100);
/// The previous gossip round stays visible until the current one has this many receive events.
const MIN_ARRIVALS: usize = 3;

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

/// Restricts `view` to the current gossip round, and hides timers and disk writes unless *Tools* is open.
pub(crate) fn narrow(model: &Model, view: &mut View) {
    view.window = window(model).or(view.window);
    if is_plain(model) {
        view.without.extend(["timer", "write"].map(str::to_owned));
    }
}

/// Hides the vector clocks in node state panels and message labels, unless the *Tools* panel is open. Event
/// timestamps stay visible.
pub(crate) fn simplify(model: &Model, staging: &mut Staging<'_>) {
    if is_plain(model) {
        staging.has_plain_chips = true;
        for card in &mut staging.cards {
            card.rows.retain(|row| !matches!(row.widget, Widget::Vector { .. }));
        }
    }
}
