//! The Lab's picture of the long run `clock-sync`: one round of gossip at a time, and without *Tools* no bookkeeping.

use lightcone_diagram::{Staging, View, Window};
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::Widget;

use crate::subject::Subject;
use crate::{Axis, Model, Panel, ViewAs};

/// The period of the gossip.
const ROUND: Duration = Duration::secs(1);
/// How long before its round a window begins.
const LEAD: Duration = Duration::millis(100);

fn is_long_run(model: &Model) -> bool {
    !model.is_guided() && Subject::of(model).scene().is_some_and(|scene| scene.id == "clock-sync")
}

/// The round of the last event.
pub(crate) fn frame(model: &Model) -> Option<(TrueTime, TrueTime)> {
    let is_framed = is_long_run(model)
        && model.view.axis == Axis::TrueTime
        && model.view.view_as == ViewAs::Outside
        && model.others().is_empty()
        && model.frame().is_none();
    let last = model.trace().events().next_back().filter(|_| is_framed)?;
    let end = ((model.trace().at(last).0 + LEAD.0) / ROUND.0 + 1) * ROUND.0 - LEAD.0;
    Some((TrueTime(end.saturating_sub(ROUND.0)), TrueTime(end)))
}

/// The same as a window of the axis.
pub(crate) fn window(model: &Model) -> Option<Window> {
    frame(model).map(|(from, to)| Window::new(from.0 as f64, to.0 as f64))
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
