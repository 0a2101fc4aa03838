//! The view that the Lab inherits from a lesson step or the shop playground. It lasts until the run is
//! changed or advances.

use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::shop::{self, Ledger, Order, OrderStatus};
use lightcone_diagram::{Broken, Spotlight, Tone};
use lightcone_engine::base::{Duration, EventId, NodeId, TrueTime};
use lightcone_engine::sim::EventKind;

use crate::logic::queries::subject::Subject;
use crate::logic::queries::{self, Caption, cast};
use crate::state::lab::continued::{Continued, Origin};
use crate::{Model, Pace, Phase, Selection, ViewAs};

/// The maximum number of simulation turns replayed immediately when the user switches to the Lab screen. Long
/// runs are normally replayed in slices, but a purchase selected in the shop simulation must be available at
/// once.
const MAX_TURNS: u32 = 20_000;

/// Saves the current lesson step's view just before the user switches to the Lab.
pub(crate) fn leave_step(model: &mut Model) {
    let guide = model.guide();
    let is_pictured = Subject::of(model).has_steps()
        && model.pictured_run().is_some()
        && !guide.is_cluster()
        && !model.shows_search_result();
    let (step, frame) = ((model.lesson_id(), guide.step), guide.frame);
    model.continued = is_pictured.then(|| Continued {
        run: model.spec(),
        position: model.position(),
        frame,
        origin: Origin::Step { step, chosen: model.view.drawn_lanes(), drawn: model.needed_lanes() },
    });
}

/// Makes the Lab screen continue the view of the screen whose link was just opened. A link from the shop
/// simulation selects a message, which identifies the customer order to highlight.
pub fn take_over(model: &mut Model) {
    if matches!(model.pace, Pace::Towards(_)) {
        model.tick(Duration::ZERO, MAX_TURNS);
    }
    model.announce(queries::last_turn(model));
    model.continued = of_order(model);
    if model.continued.is_some() {
        model.view.selection = Selection::Nothing;
    }
}

fn of_order(model: &Model) -> Option<Continued> {
    let Selection::Message(message) = model.view.selection else { return None };
    let ledger = (model.scene().id == shop::SCENE.id).then(|| Ledger::of(model.engine()))?;
    let order = ledger.orders().iter().find(|order| order.messages.contains(&message))?;
    let trace = model.trace();
    let end = if order.is_settled { trace.at(*order.events.last()?) } else { trace.now() };
    let room = Duration(end.since(order.begun).0 / 14).max(shop::THINK);
    Some(Continued {
        run: model.spec(),
        position: model.position(),
        frame: Some((TrueTime(order.begun.0.saturating_sub(room.0)), end + room)),
        origin: Origin::Order(Box::new(order.clone()), shop::explain(&ledger, trace, order).sentence),
    })
}

/// Returns the current run, prepared for use outside the lesson. If the lesson step customises the nodes'
/// state panels, those settings (the cast) are written into the program's source.
pub fn with_cast(model: &Model) -> RunSpec {
    let (run, cards) = (model.spec(), cast::of_step(model));
    let text =
        run.program().filter(|_| !cards.is_empty()).map(|it| cast::write(it, &cards, None, model.trace()));
    text.and_then(|text| run.clone().with_program(&text).ok()).unwrap_or(run)
}

fn current(model: &Model) -> Option<&Continued> {
    model.continued.as_ref().filter(|it| {
        let is_own = || match &it.origin {
            Origin::Step { step, chosen, .. } => {
                *step == (model.lesson_id(), model.guide().step) && *chosen == model.view.drawn_lanes()
            }
            Origin::Order(..) => it.position == model.position() && model.view.view_as == ViewAs::Outside,
        };
        !model.is_guided()
            && model.position() <= it.position
            && it.frame.is_none_or(|(from, _)| from <= model.shown_now())
            && model.others().is_empty()
            && model.scene().id == it.run.scene.id
            && model.session.is_run_of(&it.run)
            && is_own()
    })
}

/// Returns the time range that was visible before the user switched to the Lab screen. Returns `None` once
/// the Lab no longer shows that view.
pub(crate) fn frame(model: &Model) -> Option<(TrueTime, TrueTime)> {
    current(model)?.frame
}

/// Returns the nodes that the lesson step displayed before the user switched to the Lab screen. Returns
/// `None` unless the Lab still shows that view.
pub(crate) fn lanes(model: &Model) -> Option<&[NodeId]> {
    match &current(model)?.origin {
        Origin::Step { drawn, .. } => Some(drawn),
        Origin::Order(..) => None,
    }
}

/// Returns whether a lesson step's diagram is on screen, either in the lesson or carried over to the Lab
/// screen.
pub(crate) fn pictures_step(model: &Model) -> bool {
    model.guide().is_shown || lanes(model).is_some()
}

/// Returns the names of the elements that the lesson step hides from its diagram, such as nodes and fields of
/// their state panels.
pub(crate) fn absent(model: &Model) -> &[String] {
    model.guide().picture().filter(|_| pictures_step(model)).map_or(&[], |picture| &picture.absent)
}

/// Returns whether the Lab is still at the position where the user left the lesson step, with nothing
/// selected.
pub(crate) fn is_as_left(model: &Model) -> bool {
    lanes(model).is_some()
        && current(model).is_some_and(|it| it.position == model.position())
        && model.view.selection == Selection::Nothing
}

/// Returns whether a lesson step's caption stays visible after the user switches to the Lab screen. A caption
/// that compares two runs is dropped, since the Lab shows only one run.
pub(crate) fn keeps_caption(model: &Model) -> bool {
    let guide = model.guide();
    is_as_left(model)
        && (guide.phase == Phase::Answered || guide.task().is_goal())
        && guide.picture().is_none_or(|it| it.aids.twins.is_none())
}

fn order(model: &Model) -> Option<(&Order, &str)> {
    match &current(model)?.origin {
        Origin::Order(order, sentence) if model.view.selection == Selection::Nothing => {
            Some((order, sentence))
        }
        Origin::Order(..) | Origin::Step { .. } => None,
    }
}

/// Returns a caption that explains a customer order, if the user opened that order from the shop simulation.
pub(crate) fn caption(model: &Model) -> Option<Caption> {
    let (order, sentence) = order(model)?;
    let is_failure =
        matches!(order.outcome, OrderStatus::Unserved | OrderStatus::NoGoods | OrderStatus::PaidTwice);
    Some(Caption { text: sentence.to_owned(), is_failure })
}

/// Returns the events at which a customer order went wrong, if the user opened that order from the shop
/// simulation. The scene's correctness checks cannot supply these, because each reports only the first
/// failing order.
pub(crate) fn harms(model: &Model) -> Option<Vec<Broken>> {
    let harms = order(model)?.0.marks.iter().filter(|mark| mark.kind.is_harm());
    let broken = |mark: &shop::Mark| Broken {
        event: mark.event,
        against: None,
        says: mark.kind.text(),
        tone: Tone::Lost,
        fault: None,
    };
    Some(harms.map(broken).collect())
}

/// Returns a highlight of a customer order's messages and notable events, with labels. Returns `None` unless
/// the user opened that order from the shop simulation.
pub(crate) fn spotlight(model: &Model) -> Option<Spotlight> {
    let (order, _) = order(model)?;
    let marked = Vec::from_iter(order.marks.iter().map(|mark| mark.event));
    let is_lit = |event: &EventId| model.trace().kind(*event) != EventKind::Timer || marked.contains(event);
    Some(Spotlight {
        subjects: marked.clone(),
        messages: order.messages.clone(),
        events: order.events.iter().copied().filter(is_lit).collect(),
        tags: order
            .marks
            .iter()
            .filter(|mark| !mark.kind.is_harm())
            .map(|mark| (mark.event, mark.kind.text()))
            .collect(),
        named_events: marked,
        dims: true,
        is_sparse: true,
        labels_all: true,
        ..Spotlight::default()
    })
}
