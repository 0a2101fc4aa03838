//! The safeguards of the open protocol: striking and restoring them, their reviewed runs, and whether a strike has
//! caused a failure.
//!
//! All of it needs the rules, so code that loads earlier calls only [`may_be_struck`], or goes through [`super::loaded`].

pub(crate) mod of_run;

use lightcone_course::protocols::rules::{self, ReviewedRun, Safeguard};
use lightcone_course::protocols::{self, Property, Protocol, Scenario};
use lightcone_course::scenes::struck::dial_name;
use lightcone_course::scenes::{RunSpec, Verdict};
use lightcone_engine::sim::Word;
use lightcone_words::{say, translate};

pub use self::of_run::struck_in;
use self::of_run::{restore, restored_run, unedited_run};
use super::kind::Features;
use super::rules::panel;
use super::{loaded, pin, protocol, scenario, search, settings};
use crate::state::lab::protocol::Protected;
use crate::state::msg::view::InstrumentMsg;
use crate::state::session::Change;
use crate::{Model, Selection};

/// A failed property, and the sentence that blames the struck safeguards for it.
pub type Blame<'p> = (&'p Property, &'static str);

/// The notice above the diagram about the struck safeguards.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Notice {
    /// The struck safeguards, except those that the protocol starts without.
    pub struck: Vec<Safeguard>,
    /// The companion settings that differ from the healthy start, such as "No-op: Off".
    pub companions: Vec<String>,
    /// The safeguard whose absence the run shows, and the translated reason for the rule, if that is known.
    pub why: Option<(Safeguard, String)>,
    /// Whether the run can be pinned against the same actions with the safeguards that it fails without.
    pub offers_comparison: bool,
    /// Whether each safeguard has a reviewed run.
    pub has_reviewed_runs: bool,
    /// Whether a task forbids changes and reviewed runs.
    pub is_locked: bool,
}

/// Returns whether the open protocol's dials have changed, which may have struck a safeguard, or its text has, or a
/// reviewed run is open. The run of a safeguard that is off by default changes no dial.
pub fn may_be_struck(model: &Model) -> bool {
    let dials = &model.session.spec().settings().dials;
    model.features().has_rules
        && protocol::current(model).is_some_and(|it| it.run.spec.settings().dials != *dials)
        || !model.session.spec().struck().is_empty()
        || model.session.spec().original_text().is_some()
        || loaded::EXPLAINER.get().is_ok_and(|code| (code.reviewed_scenario)(model).is_some())
}

/// Returns the open protocol's safeguards, or none until its rules have loaded.
pub fn all(model: &Model) -> &[Safeguard] {
    protocol::current(model).map_or(&[], |open| open.safeguards())
}

/// Returns the safeguard `id` of the open protocol, and whether it is struck.
pub fn find(model: &Model, id: &str) -> Option<(Safeguard, bool)> {
    let safeguard = all(model).iter().find(|it| it.id == id)?;
    Some((safeguard.clone(), safeguard.is_struck(model.session.spec())))
}

/// Describes the struck safeguards of the open protocol.
pub fn notice(model: &Model) -> Notice {
    let (Some(open), run) = (protocol::current(model), model.session.spec()) else {
        return Notice::default();
    };
    let (struck, mut companions) = (struck_in(open, run), Vec::new());
    for (name, value) in struck.iter().flat_map(|it| run.companions(&dial_name(&it.id), 1)) {
        if run.settings().dials.get(name) == Some(&value)
            && let Some(text) = settings::describe_change(model, name, &open.run.spec)
            && !companions.contains(&text)
        {
            companions.push(text);
        }
    }
    let blamed = blamed(model);
    let why = match (reviewed(model), &blamed[..]) {
        (Some((safeguard, run)), _) => Some((safeguard.clone(), translate(run.why).to_owned())),
        (None, [only]) if !only.reason.is_empty() => Some((only.clone(), only.reason.to_string())),
        (None, _) => None,
    };
    let is_blamed = !blamed.is_empty() || blames_edits(model);
    let offers_comparison = is_blamed && pin::is_offered(model) && !pin::is_on(model);
    let Features { has_named_address, is_task, .. } = model.features();
    Notice {
        struck,
        companions,
        why,
        offers_comparison,
        has_reviewed_runs: has_named_address,
        is_locked: is_task,
    }
}

/// Strikes out or restores `safeguard`, as one undo step. The user's actions stay with their events.
pub fn set(model: &mut Model, safeguard: &Safeguard, is_struck: bool) {
    if model.features().is_task {
        return model.notice(say!("protocol-task.unavailable").to_owned());
    }
    if model.program().is_some() {
        return model.notice(say!("safeguard.former-program").to_owned());
    }
    model.finish_rerun();
    model.undo.close_step();
    let run = model.spec();
    let start = protocol::current(model).map_or(&run, |open| &open.run.spec);
    let changed = if is_struck { safeguard.strike_after(start, &run) } else { safeguard.restore(&run) };
    let Ok(changed) = changed else { return };
    let title = translate(&safeguard.title);
    let says = if is_struck { say!("safeguard.struck", title) } else { say!("safeguard.restored", title) };
    model.rerun(changed.settings().clone(), Change { says, fault: None, dial: None });
    model.finish_rerun();
    model.sync_compared_runs();
}

/// Strikes out or restores the safeguard `id` from the rule panel. The panel stays open, and stays with its step unless
/// a property now fails.
pub fn flip(model: &mut Model, id: &str) {
    let Some((safeguard, is_struck)) = find(model, id) else { return };
    if !panel::lists_all(model)
        && let Some(event) = panel::explained(model)
    {
        model.view.selection = Selection::Event(event);
    }
    set(model, &safeguard, !is_struck);
    if !is_struck && protocol::failure(&protocol::properties(model)).is_some() {
        model.view.selection = Selection::Nothing;
    }
    panel::open(model);
}

/// Replaces the run with the reviewed run of the safeguard `id`, as one undo step, and plays it up to its first stop.
pub fn show_why(model: &mut Model, id: &str) {
    panel::list_all(model, false);
    // A run that was pinned for another safeguard would hide the stops.
    model.view.beside.rivals.clear();
    if let Err(why) = scenario::choose(model, &[rules::SCENARIO_PREFIX, id].concat()) {
        model.notice(why);
    }
}

/// Plays `reviewed` like [`show_why`], although it may not be built in.
pub fn play(model: &mut Model, reviewed: &ReviewedRun) {
    scenario::play(model, &reviewed.scenario);
}

/// Returns the reviewed run that is open, if any, with its safeguard.
fn reviewed(model: &Model) -> Option<(&Safeguard, &ReviewedRun)> {
    if !model.features().has_named_address {
        return None;
    }
    let open = protocol::current(model)?;
    let struck = all(model).iter().filter(|it| it.is_struck(model.session.spec()));
    let mut runs = struck.filter_map(|it| Some((it, open.reviewed(&it.id).ok()?)));
    runs.find(|(_, it)| model.session.is_run_of(&it.scenario.run))
}

pub(super) fn reviewed_scenario(model: &Model) -> Option<&Scenario> {
    reviewed(model).map(|(_, run)| &run.scenario)
}

/// Forgets which events are shown. A reviewed run that opened before the rules had loaded then gets its stops.
pub fn refresh(model: &mut Model) {
    if let Some(open) = &mut model.protocol {
        *open.projection.get_mut() = None;
    }
}

/// Returns the safeguards whose absence the open run shows, if it is a reviewed run or one that a search has found.
/// An algorithm has no reviewed runs, so any failure counts that its strikes cause.
fn blamed(model: &Model) -> Vec<Safeguard> {
    match reviewed(model) {
        Some((safeguard, _)) => vec![safeguard.clone()],
        None if let (Some(open), Some(_)) =
            (protocol::current(model), model.session.spec().algorithm_text()) =>
        {
            let all = protocol::properties(model);
            let is_caused = protocol::failure(&all).is_some() && cause(model, &all).is_some();
            if is_caused { struck_in(open, model.session.spec()) } else { Vec::new() }
        }
        None => search::request::report(model).map(|it| it.blamed.clone()).unwrap_or_default(),
    }
}

/// Returns whether the open run has failed, and restoring the edited lines of its algorithm prevents that.
fn blames_edits(model: &Model) -> bool {
    let Some(open) = model.protocol.as_ref().filter(|_| model.session.spec().original_text().is_some())
    else {
        return false;
    };
    let all = protocol::properties(model);
    protocol::failure(&all).is_some()
        && cause(model, &all).is_some()
        && open.protected.borrow().as_ref().is_some_and(|(_, it)| it.needs_original)
}

/// Pins the same actions with the rules restored above a run that fails without them, and shows both to their end.
pub fn compare(model: &mut Model) {
    let Some(open) = protocol::current(model) else { return };
    let restored = match &blamed(model)[..] {
        _ if blames_edits(model) => unedited_run(open, &model.spec()),
        [] => None,
        struck => restore(open, &model.spec(), struck).map(|it| it.run),
    };
    let Some(restored) = restored else { return };
    model.update_instrument(InstrumentMsg::Show(None));
    model.pin(&restored);
    protocol::show_outcome(model);
}

/// Returns the IDs of the properties that hold in `run` with the `struck` safeguards restored. There are none unless
/// the same actions then do no harm.
pub fn protected(protocol: &Protocol, run: &RunSpec, struck: &[Safeguard]) -> Vec<Word> {
    if struck.is_empty() {
        return Vec::new();
    }
    restored_run(protocol, run, struck).map(|restored| all_holding(protocol, &restored)).unwrap_or_default()
}

/// Returns what restoring the `struck` safeguards saves in `run`, or else what restoring its edited lines too does.
fn protected_by_lines(protocol: &Protocol, run: &RunSpec, struck: &[Safeguard]) -> Protected {
    let ids = protected(protocol, run, struck);
    if ids.is_empty()
        && let Some(unedited) = unedited_run(protocol, run)
        && let Some(original) = protocols::of_own_work(&unedited)
    {
        return Protected { ids: all_holding(&original, &unedited), needs_original: true };
    }
    Protected { ids, needs_original: false }
}

/// Returns the IDs of the properties if all hold at the end of `run`, and otherwise none.
fn all_holding(protocol: &Protocol, run: &RunSpec) -> Vec<Word> {
    let mut properties = protocol.outcome(run).properties;
    properties.retain(|it| !it.is_harmless());
    if properties.iter().any(|it| it.verdict != Verdict::Holds) {
        return Vec::new();
    }
    properties.into_iter().map(|it| it.id).collect()
}

/// Returns the failure among `all` that restoring the `struck` safeguards prevents, and the sentence that says so.
/// `protected` is the result of [`protected`].
pub fn blame<'p>(all: &'p [Property], struck: &[Safeguard], protected: &[Word]) -> Option<Blame<'p>> {
    let candidates = || all.iter().filter(|it| protected.contains(&it.id));
    let property =
        candidates().find(|it| it.is_harmful()).or_else(|| candidates().find(|it| it.is_blocked))?;
    Some((
        property,
        if struck.len() == 1 { say!("safeguard.caused") } else { say!("safeguard.several-caused") },
    ))
}

/// Returns the [`blame`] for the open run, whose properties are `all`.
pub(super) fn cause<'p>(model: &Model, all: &'p [Property]) -> Option<Blame<'p>> {
    let open = model.protocol.as_ref()?;
    // A setting's own headlines explain its failures.
    let mut struck = struck_in(&open.protocol, model.session.spec());
    struck.retain(|it| it.setting().is_none());
    if struck.is_empty() {
        struck.extend(reviewed(model).map(|(safeguard, _)| safeguard.clone()));
    }
    let mut cached = open.protected.borrow_mut();
    cached.take_if(|(revision, _)| *revision != model.revision());
    let find = || (model.revision(), protected_by_lines(&open.protocol, &model.spec(), &struck));
    let (_, protected) = cached.get_or_insert_with(find);
    let (property, sentence) = blame(all, &struck, &protected.ids)?;
    Some(match (protected.needs_original, struck.is_empty()) {
        (false, _) => (property, sentence),
        (true, true) => (property, say!("safeguard.edits-caused")),
        (true, false) => (property, say!("safeguard.all-caused")),
    })
}

/// Returns the healthy start with the open run's strikes, unless they are only the settings of an ordinary scenario.
pub(super) fn struck_start(model: &Model) -> Option<RunSpec> {
    let open = protocol::current(model)?;
    let struck = match reviewed(model) {
        Some((safeguard, _)) => vec![safeguard.clone()],
        None if scenario::active(model).is_some() => return None,
        None => struck_in(open, model.session.spec()),
    };
    struck.iter().try_fold(open.run.spec.clone(), |run, it| it.strike(&run).ok())
}
