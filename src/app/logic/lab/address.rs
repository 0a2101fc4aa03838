//! Converts between a protocol's address and what the Lab shows: the run, the step, the view and the title.

use std::sync::Arc;

use lightcone_course::protocols::{self, Property, Protocol};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::Position;
use lightcone_words::say;

use super::rules::{panel, predict};
use super::undo::ChangeKind;
use super::{protocol, scenario};
use crate::logic::address::link::{MAX_LENGTH, NO_HASH};
use crate::logic::address::route::{ProtocolRoute, ProtocolRun, ProtocolView, RuleMode, clean_title};
use crate::logic::hand_in::TaskRun;
use crate::state::msg::view::InstrumentMsg;
use crate::state::session::displaced;
use crate::{FORMAT, Link, Model, Msg, Pace, Panel};

/// The reason why an address could not be opened in its protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OpenError {
    /// The address is invalid. Holds the reason and the remedy.
    Invalid(String),
    /// The address holds this link, which is damaged or runs something else, such as another release's program.
    OtherLink(String),
}

/// Returns the title or question of the open protocol, or an empty string if there is none.
pub fn title(model: &Model) -> &str {
    if model.features().has_address { &model.page.title } else { "" }
}

/// Sets the title or question of the open protocol. It is saved with the protocol's session.
pub fn set_title(model: &mut Model, text: &str) {
    model.page.title = clean_title(text);
}

/// Returns the shortest address of what the open protocol shows, if one is open.
pub fn shortest(model: &Model) -> Option<ProtocolRoute> {
    let open = protocol::current(model)?;
    // Only a link holds a drawing, the timestamps, the selection and a displaced choice.
    let has_displaced = !displaced::chosen(model.session.spec()).is_empty();
    if !model.features().has_named_address || has_displaced || model.view != protocol::first_view(open) {
        return with_link(model);
    }
    if protocol::is_unchanged(model) && protocol::is_at_end(model) {
        let route = without_run(model)?;
        // A bare address would open the reader's own run.
        return Some(ProtocolRoute { run: route.is_bare().then_some(ProtocolRun::Healthy), ..route });
    }
    match scenario::active(model).filter(|_| is_at_first_key_event(model)) {
        Some(active) => {
            let mut route = without_run(model)?;
            route.run = Some(ProtocolRun::Scenario(active.id.to_string()));
            route.view = match route.view {
                ProtocolView::Usual if open.lanes.opens_in_picture => ProtocolView::Diagram,
                ProtocolView::Picture if open.lanes.opens_in_picture => ProtocolView::Usual,
                view => view,
            };
            Some(route)
        }
        None => with_link(model),
    }
}

/// Returns whether the active scenario is at the event at which it opens, or is playing towards it.
fn is_at_first_key_event(model: &Model) -> bool {
    let Some(first) = scenario::key_turns(model).first().copied() else { return false };
    let turn = model.position().turn;
    if model.is_moving() { turn <= first } else { turn == first && !protocol::is_at_end(model) }
}

/// Returns an address of what the open protocol shows that does not depend on the reader's saved session.
pub fn with_link(model: &Model) -> Option<ProtocolRoute> {
    let route = without_run(model)?;
    let link = model.link().write().trim_start_matches('#').to_owned();
    // A link to the last turn opens at the end of the run, which would give away a missed deadline.
    let is_last_turn = protocol::turns(model).is_some_and(|turns| turns <= model.position().turn);
    let needs_time =
        (is_last_turn || model.shown_now() != model.engine().now()) && !protocol::is_at_end(model);
    let time = needs_time.then(|| model.shown_now());
    Some(ProtocolRoute { run: Some(ProtocolRun::Link(link)), time, ..route })
}

fn without_run(model: &Model) -> Option<ProtocolRoute> {
    let open = protocol::current(model)?;
    let view = match model.instrument() {
        Some(shown) if open.run.picture.instrument.as_ref() == Some(shown) => ProtocolView::Picture,
        _ if model.page.is_open(Panel::World) => ProtocolView::Map,
        _ => ProtocolView::Usual,
    };
    let rule = match panel::is_shown(model) {
        true if panel::is_editing(model) => RuleMode::Edit,
        true if model.page.is_open(Panel::Predict) => RuleMode::Predict,
        true => RuleMode::Explain,
        false => RuleMode::Closed,
    };
    Some(ProtocolRoute {
        view,
        rule,
        shows_routine: model.page.is_open(Panel::Heartbeats),
        title: model.page.title.clone(),
        ..ProtocolRoute::bare(open.heading.id)
    })
}

/// Returns whether the link in `route` is too long to be opened again.
pub fn is_too_long(route: &ProtocolRoute) -> bool {
    route.link().is_some_and(|link| link.len() > MAX_LENGTH)
}

/// Shows what `route` describes. *Undo* returns to the run and the title that it replaces.
///
/// # Errors
/// Fails, and changes nothing, if a part of the address is invalid. If the link is valid but runs something
/// else, the protocol opens as the user left it.
pub fn open(model: &mut Model, route: &ProtocolRoute) -> Result<(), OpenError> {
    check_with_link(route)?;
    protocol::open(model, &route.id).map_err(OpenError::Invalid)?;
    if route.is_bare() {
        return Ok(());
    }
    // The editor opens on the user's run.
    if *route != (ProtocolRoute { rule: RuleMode::Edit, ..ProtocolRoute::bare(&route.id) }) {
        model.change_run(ChangeKind::Edit, |model| open_run(model, route))?;
    }
    show_panels(model, route);
    Ok(())
}

/// Shows the picture and the panels that `route` selects, once its run is on screen.
pub(crate) fn show_panels(model: &mut Model, route: &ProtocolRoute) {
    model.page.set(Panel::Heartbeats, route.shows_routine);
    let is_scenario = matches!(route.run, Some(ProtocolRun::Scenario(_)));
    let opens_in_picture =
        is_scenario && protocol::current(model).is_some_and(|open| open.lanes.opens_in_picture);
    if route.view == ProtocolView::Picture || route.view == ProtocolView::Usual && opens_in_picture {
        scenario::show_picture(model);
    } else {
        model.update_instrument(InstrumentMsg::Show(None));
    }
    model.page.set(Panel::World, route.view == ProtocolView::Map);
    let rule = if model.features().has_rules { route.rule } else { RuleMode::Closed };
    model.page.set(Panel::Predict, rule == RuleMode::Predict);
    panel::restore(model, rule != RuleMode::Closed);
    model.page.rule.is_editing = rule == RuleMode::Edit;
    predict::restore(model, route.link().is_some());
}

fn open_run(model: &mut Model, route: &ProtocolRoute) -> Result<(), OpenError> {
    // A question would stop the run short of the address's step.
    if route.link().is_none() {
        model.page.set(Panel::Predict, false);
    }
    match &route.run {
        Some(ProtocolRun::Link(link)) => open_link(model, format!("#{link}"), route.time)?,
        Some(ProtocolRun::Scenario(id)) => {
            model.view.beside.rivals.clear();
            scenario::open(model, id).map_err(OpenError::Invalid)?;
            reset_view(model);
        }
        Some(ProtocolRun::Healthy) | None => {
            if protocol::empty::is_on(model) {
                protocol::empty::set(model, false);
            }
            model.dispatch(if protocol::is_unchanged(model) { Msg::ToEnd } else { Msg::Reset });
            reset_view(model);
        }
    }
    model.page.title.clone_from(&route.title);
    Ok(())
}

/// Checks every part of `route`.
///
/// # Errors
/// Fails if a part is invalid, or if the link cannot be read.
pub fn check_with_link(route: &ProtocolRoute) -> Result<(), OpenError> {
    check(route).map_err(OpenError::Invalid)?;
    match route.link() {
        Some(link) if Link::parse(&link).is_err() => Err(OpenError::OtherLink(link)),
        _ => Ok(()),
    }
}

/// Checks every part of `route` except its link, and returns the protocol.
///
/// # Errors
/// Fails with the reason and the remedy if a part is invalid.
pub fn check(route: &ProtocolRoute) -> Result<Arc<Protocol>, String> {
    let open = protocols::load(&route.id)?;
    if let Some(part) = &route.invalid_part {
        return Err(say!("address.invalid-part", part = quoted(part)));
    }
    if route.time.is_some() && route.link().is_none() {
        return Err(say!("address.time-alone").to_owned());
    }
    if let Some(ProtocolRun::Scenario(id)) = &route.run {
        open.scenario(id)?;
    }
    Ok(open)
}

/// Quotes the beginning of a user's text for an error message.
fn quoted(text: &str) -> String {
    format!("{:?}", text.chars().take(40).collect::<String>())
}

fn open_link(model: &mut Model, link: String, time: Option<TrueTime>) -> Result<(), OpenError> {
    // After a reload, the session is already there, and it also has the run's history.
    let is_shown = model.pace == Pace::Still && model.link().write() == link;
    if !is_shown && !protocol::open_link(model, &link) {
        return Err(OpenError::OtherLink(link));
    }
    show_time(model, time);
    Ok(())
}

/// Sets the displayed time at a link's position. `None` stands for the time of its step, or for the end of the run.
pub(crate) fn show_time(model: &mut Model, time: Option<TrueTime>) {
    let Some((last_turn, end)) = protocol::turns(model).zip(protocol::end(model)) else { return };
    // A long run is replayed in slices, but its time can be set only once it has arrived.
    while matches!(&model.pace, Pace::Towards(journey) if journey.to.turn <= last_turn) {
        model.tick(Duration::ZERO, u32::MAX);
    }
    let (now, is_last_turn) = (model.engine().now(), model.position().turn >= last_turn);
    let latest = if is_last_turn { end } else { model.engine().next_at().unwrap_or(now) };
    model.session.rest_at(time.unwrap_or(if is_last_turn { end } else { now }).min(latest));
}

/// Restores the view with which the open protocol starts, since only a link holds a view.
fn reset_view(model: &mut Model) {
    if let Some(open) = protocol::current(model) {
        model.view = protocol::first_view(open);
        model.sync_compared_runs();
    }
}

/// The run that an address describes, for use outside the Lab.
#[derive(Debug)]
pub struct AddressedRun {
    /// The run, its step and its view. An address without a link stands for the end of its run.
    pub link: Link,
    /// The run's protocol, or `None` if the address holds a link that runs something else.
    pub protocol: Option<Arc<Protocol>>,
}

/// Returns the run that `route` describes for a user without a saved session.
///
/// # Errors
/// Fails with the reason and the remedy if a part of the address is invalid.
pub fn resolve(route: &ProtocolRoute) -> Result<AddressedRun, String> {
    let open = check(route)?;
    let spec = match &route.run {
        Some(ProtocolRun::Link(text)) => {
            let link = Link::parse_of_protocol(text).map_err(|bad| bad.to_string())?;
            let protocol =
                protocols::of_own_work(&link.spec).or(protocol::is_run_of(&open, &link.spec).then_some(open));
            return Ok(AddressedRun { link, protocol });
        }
        Some(ProtocolRun::Scenario(id)) => open.scenario_run(id)?,
        Some(ProtocolRun::Healthy) | None => open.run.spec.clone(),
    };
    Ok(AddressedRun { link: link_to_end(&open, spec), protocol: Some(open) })
}

/// Returns a link to the position at which the Lab stops `spec`, with the view in which the protocol opens.
pub fn link_to_end(open: &Protocol, spec: RunSpec) -> Link {
    let (position, view) = (last_position(open, &spec), protocol::first_view(open));
    Link { spec, position, view, format: FORMAT, hash: NO_HASH.to_owned() }
}

/// Returns the URL fragment that opens a learner's `run` in the Lab, at its end.
pub fn of_task_run(run: &TaskRun) -> String {
    of_run(&run.protocol, &run.spec)
}

/// Returns the URL fragment that opens `run` in the Lab, at its end.
pub fn of_run(protocol: &Protocol, run: &RunSpec) -> String {
    let link = link_to_end(protocol, run.clone()).write().trim_start_matches('#').to_owned();
    let route = ProtocolRoute::bare(protocol.heading.id);
    ProtocolRoute { run: Some(ProtocolRun::Link(link)), ..route }.to_fragment()
}

/// Simulates `run` as far as the Lab does, and returns the protocol's properties at that point.
pub fn final_properties(open: &Protocol, run: &RunSpec) -> Vec<Property> {
    open.outcome(run).properties
}

/// Returns the position at which the Lab stops `run`.
pub fn last_position(protocol: &Protocol, run: &RunSpec) -> Position {
    protocol::record_until(run, protocol.end(run)).position()
}
