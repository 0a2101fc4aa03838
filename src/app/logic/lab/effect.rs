//! Describes the effect of the user's last change on the Lab's run.

mod baseline;
mod consequence;
mod defence;
pub(super) mod impact;
pub(super) mod owner;
mod story;

use std::collections::BTreeSet;

use lightcone_course::protocols::Setting;
use lightcone_course::scenes::{Verdict, harms};
use lightcone_engine::base::MessageId;
use lightcone_engine::sim::{FateEntry, FateUnit, FaultKind, Outcome, SpanKind};
use lightcone_faults::{fates, ids};
use lightcone_words::{say, translate};

use self::consequence::Comparison;
use self::story::Story;
use super::kind::Features;
use super::undo::is_at_end;
use super::{dots, drawing, fit, protocol, settings};
use crate::logic::queries::controls::ClaimRow;
use crate::logic::queries::{self, agencies, cast, exceptions};
use crate::state::lab::effect::{Effect, Variant};
use crate::state::{session, titles};
use crate::{Model, Msg, Selection, ViewAs};

/// Records the current status message as the description of the last change.
pub(crate) fn record_status(model: &mut Model) {
    let effect = || Effect {
        run: model.spec(),
        says: model.status.text().to_owned(),
        missing: Vec::new(),
        actions: model.position().actions,
        fault: None,
        is_rerun: false,
        subject: None,
        compared: None,
        claims: Vec::new(),
    };
    model.effect = (!model.is_guided()).then(effect);
    end_comparison(model);
}

/// Ends the comparison of two dots, whose sentence would hide the one about the change.
fn end_comparison(model: &mut Model) {
    if dots::are_shown(model) {
        model.view.second = None;
    }
}

/// Records the effect of a rerun that has just finished. `before` holds the claims of the replaced run.
pub(crate) fn record_rerun(model: &mut Model, outcome: &session::RerunResult, before: &[ClaimRow]) {
    let fault = outcome.change.fault.filter(|id| is_enabled(model, id));
    // A protocol may offer a network dial as a setting. The sentence then stays with the user's switch.
    let fault = fault.filter(|_| protocol_setting(model, &outcome.change).is_none());
    let is_broken = |row: &ClaimRow| matches!(row.verdict, Verdict::Broken(_));
    let differs = |(now, before): &(ClaimRow, &ClaimRow)| {
        std::mem::discriminant(&now.verdict) != std::mem::discriminant(&before.verdict)
    };
    let changed: Vec<_> = queries::claims(model).into_iter().zip(before).filter(differs).collect();
    let is_promise = |row: &ClaimRow| harms::is_promise(model.scene(), row.id);
    let is_let_in = fault.is_some() && outcome.change.dial.is_none();
    let result = match changed
        .iter()
        .min_by_key(|(now, before)| (!is_broken(now), !is_broken(before), !is_promise(now)))
    {
        // A program's own message says what went wrong. Only a failed assertion or a panic has a line.
        Some((now, _))
            if model.engine().halt().is_some_and(|(_, halt)| halt.claim == now.id && halt.line > 0)
                && let Some(failure) = cast::failure(model.engine()) =>
        {
            say!("effect.now-fails", failure = failure.trim_end_matches('.'))
        }
        Some((now, _)) if is_broken(now) => say!("effect.now-broken", claim = now.says),
        Some((now, before)) if is_broken(before) && is_let_in && is_promise(now) => {
            say!("effect.masked").to_owned()
        }
        Some((now, _)) if now.verdict == Verdict::Holds => say!("effect.now-kept", claim = now.says),
        Some((now, _)) => say!("effect.now-open", claim = now.says),
        None if outcome.is_same && is_at_end(model) => say!("effect.none").to_owned(),
        None if outcome.is_same || model.trace().is_empty() => say!("whole.up-to-here-that").to_owned(),
        None => say!("effect.same-verdicts").to_owned(),
    };
    model.effect = Some(Effect {
        run: model.spec(),
        says: describe(model, &outcome.change).unwrap_or_else(|| outcome.change.says.clone()),
        missing: outcome.missing.clone(),
        actions: 0,
        fault,
        is_rerun: true,
        subject: outcome.change.fault,
        // A protocol shows its own properties instead of the scene's claims.
        compared: (!model.features().has_properties).then(|| (model.position(), result)),
        claims: changed.iter().map(|(now, _)| now.id).collect(),
    });
    end_comparison(model);
}

/// Describes a flipped switch or a changed protocol setting. Returns `None` for any other change.
fn describe(model: &Model, change: &session::Change) -> Option<String> {
    if change.dial.is_some() {
        let setting = protocol_setting(model, change)?;
        let choices = settings::choices(model, &setting);
        let (_, value) = choices.options.iter().find(|(id, _)| *id == choices.chosen)?;
        let setting = say!("effect.setting", title = translate(setting.title), value);
        let is_idle = change.fault == Some(ids::LATENCY) && !is_enabled(model, ids::LATENCY);
        return Some(if is_idle { say!("effect.idle-setting", setting) } else { setting });
    }
    let entry = lightcone_faults::find(change.fault?)?;
    let assumption = settings::switch_name(model, entry);
    Some(match is_enabled(model, entry.id) {
        true => say!("effect.switched-off", assumption),
        false if entry.id == ids::LATENCY && !model.features().follows_drawing => {
            say!("effect.set.no-latency").to_owned()
        }
        false => say!("effect.switched-on", assumption),
    })
}

fn protocol_setting(model: &Model, change: &session::Change) -> Option<Setting> {
    settings::offered(model).into_iter().find(|it| change.dial.as_deref() == Some(it.name))
}

fn current(model: &Model) -> Option<&Effect> {
    model
        .effect
        .as_ref()
        .filter(|it| model.session.is_run_of(&it.run) && it.actions <= model.position().actions)
}

/// Returns whether the last change altered the verdict of `claim`.
pub fn has_changed(model: &Model, claim: &str) -> bool {
    current(model).is_some_and(|it| it.claims.contains(&claim))
}

/// Describes the last change, what a fault has done up to the moment on screen, and the consequence. When the
/// run is viewed as a single node, only the change is described.
pub fn sentence(model: &Model) -> Option<String> {
    if super::rules::predict::is_asking(model) {
        return Some(say!("predict.hint").to_owned());
    }
    if let Some(progress) = super::scenario::progress(model) {
        return Some(progress);
    }
    let effect = current(model);
    let change = effect.map(|it| it.says.clone());
    if model.view.view_as != ViewAs::Outside {
        return change;
    }
    let compared = effect.and_then(|it| it.compared.as_ref()).filter(|(at, _)| *at == model.position());
    let result = compared.map(|(_, says)| says.clone());
    let fault = described_fault(model);
    let parts = if let Some((fault, defended)) =
        fault.and_then(|it| Some((it, defence::sentence(model, it)?)))
    {
        [effect.filter(|it| it.fault != Some(fault)).map(|it| introduce(it, fault)), Some(defended), None]
    } else if let Some(fault) = fault {
        let mut story = story_of(model, fault);
        story.count_hidden(&dots::drawn_events(model));
        let other_change = effect.filter(|it| it.fault != Some(fault)).map(|it| introduce(it, fault));
        let clock = shifted_clock(model, fault).filter(|_| story.message().is_none());
        match clock {
            Some(_) => [change, clock, result],
            None => [
                // The bill already includes the setting.
                other_change.or_else(|| story.setting().or(change).filter(|_| story.bill().is_none())),
                Some(outcome(model, fault, &story)),
                result
                    .filter(|_| story.message().is_some() || effect.is_some_and(|it| !it.claims.is_empty())),
            ],
        }
    } else {
        let fault = effect?.fault;
        let tally = fault.and_then(|fault| tally(model, fault).or_else(|| shifted_clock(model, fault)));
        let is_idle = fault.is_some() && result.is_none();
        [change, tally.or_else(|| is_idle.then(|| say!("effect.no-message").to_owned())), result]
    };
    let missing = effect.into_iter().flat_map(|it| it.missing.clone());
    Some(parts.into_iter().flatten().chain(missing).collect::<Vec<_>>().join(" "))
}

/// Describes the last change to a drawing's run, by the fault's setting where there is one. The consequences
/// are in [`drawing::sentences`].
pub fn change_to_drawing(model: &Model) -> Option<String> {
    let defended = |fault| defence::sentence(model, fault);
    let setting = |fault| drawing_setting(model, fault);
    let Some(effect) = current(model) else {
        // A link or a reload keeps the faults, but not the last change.
        let faults = || baseline::added_faults(model).into_iter();
        return faults().find_map(defended).or_else(|| faults().find_map(setting)).or_else(|| {
            let entry = lightcone_faults::find(faults().next()?)?;
            Some(say!("effect.switched-off", assumption = settings::switch_name(model, entry)))
        });
    };
    let fault = effect.fault.filter(|id| fit::is_adjustable(model, id));
    let change = fault.and_then(defended).or_else(|| setting(fault?)).unwrap_or_else(|| effect.says.clone());
    Some([&[change], &effect.missing[..]].concat().join(" "))
}

/// Describes how `fault` is set in a drawing's run.
fn drawing_setting(model: &Model, fault: &'static str) -> Option<String> {
    if fault == ids::LATENCY {
        return Some(say!("drawing.latency").to_owned());
    }
    let mut story = Story::of(model.engine(), fault, &[]);
    if let Some(message) = named_message(model) {
        story.focus_on(message);
    }
    story.bill().map(|what| say!("caption.sentence", what)).or_else(|| story.setting())
}

/// Describes a change that is followed by the story of an earlier `fault`. It names that fault, because the story
/// would otherwise seem to be the consequence of the change.
fn introduce(change: &Effect, fault: &str) -> String {
    match lightcone_faults::find(fault).filter(|_| change.subject != Some(fault)).map(titles::fault) {
        Some(assumption) if change.is_rerun => say!("effect.still-off", change = change.says, assumption),
        Some(assumption) => format!("{} {}", change.says, say!("effect.switched-off", assumption)),
        None => change.says.clone(),
    }
}

fn story_of<'a>(model: &'a Model, fault: &'static str) -> Story<'a> {
    let hidden = hidden_labels(model);
    let mut story = Story::of(model.engine(), fault, hidden);
    if protocol::hold::is_held(model) {
        story.omit_pending_delays(hidden);
    }
    if let Some((protocol, comparison)) = protocol::current(model).zip(Comparison::of(model, fault)) {
        if let Some(property) = comparison.caused_failure() {
            story.focus(property, protocol.needed_messages(&property.id), hidden);
        } else if let Some((cost, _)) = comparison.delay() {
            story.focus_on_result(cost, hidden);
        }
    }
    story
}

/// Returns a sentence about the protocol's assumptions, if the network has caused the failure that the caption
/// reports.
pub(super) fn note(model: &Model) -> Option<&'static str> {
    let ending = baseline::ending(model, Variant::All)?;
    let failure = ending.failures().next()?;
    let is_caused = |variant| baseline::ending(model, variant).is_some_and(|other| !other.shares(failure));
    let fault = described_fault(model).filter(|fault| is_caused(Variant::Without(fault)));
    if fault.is_some_and(|fault| story_of(model, fault).is_altered()) {
        return Some(say!("effect.outside-model"));
    }
    let note = protocol::current(model)?.note(&failure.id, &model.spec(), model.engine())?;
    // A crash, a pause or a lasting partition would be the better explanation.
    let has_outage = model.trace().spans().any(|it| it.to.is_none() || it.kind != SpanKind::Partition);
    (fault.is_some() || !has_outage && is_caused(Variant::NoActions)).then_some(note)
}

fn outcome(model: &Model, fault: &'static str, story: &Story<'_>) -> String {
    let outcome = match Comparison::of(model, fault) {
        Some(comparison) => comparison.sentence(model, story),
        None => story.so_far(is_at_end(model)),
    };
    match story.other_losses() {
        Some(more) => format!("{outcome} {more}"),
        None => outcome,
    }
}

/// Returns the network fault that the sentence is about: the one that was just enabled or adjusted, or else one
/// that the user enabled earlier. Of several, it prefers the one whose removal repairs the most properties.
fn described_fault(model: &Model) -> Option<&'static str> {
    let Features { is_standalone, follows_drawing, .. } = model.features();
    if model.view.view_as != ViewAs::Outside || model.is_guided() && !is_standalone || follows_drawing {
        return None;
    }
    if let Some(fault) = current(model).and_then(|it| it.fault) {
        return Some(fault).filter(|fault| fit::is_adjustable(model, fault));
    }
    // After an action, a fault's earlier effects would read as its consequences.
    if current(model).is_some_and(|it| it.actions > 0) {
        return None;
    }
    if !is_standalone && model.pictured_run().is_some_and(|it| model.session.is_run_of(&it.spec)) {
        return None;
    }
    let failures_without = |id| Some(baseline::ending(model, Variant::Without(id))?.failures().count());
    let faults = baseline::added_faults(model);
    // Each comparison is a simulation, so the search stops at a fault that explains every failure.
    let culprit = faults.iter().copied().find(|id| failures_without(*id) == Some(0));
    culprit.or_else(|| faults.into_iter().min_by_key(|id| failures_without(*id)))
}

fn is_enabled(model: &Model, fault: &str) -> bool {
    model.engine().fault(fault).is_some_and(|(is_held, _)| !is_held)
}

/// Returns the labels that are hidden by default, so that showing heartbeats does not change which message is named.
fn hidden_labels(model: &Model) -> &[String] {
    model.run_kind().routine_labels().unwrap_or_default()
}

/// Returns the message that [`sentence`] names, if any.
pub fn named_message(model: &Model) -> Option<MessageId> {
    if let Some(Selection::Message(message)) = drawing::sentences(model).first().map(|it| it.subject) {
        return Some(message);
    }
    story_of(model, described_fault(model)?).message()
}

/// Pauses playback and selects the message that [`sentence`] names.
pub fn show_event(model: &mut Model) {
    if let Some(message) = named_message(model) {
        if model.is_moving() {
            model.dispatch(Msg::Pause);
        }
        model.dispatch(Msg::Select(Selection::Message(message)));
    }
}

/// Explains why an assumption, such as "the network is reliable", is shown struck through although the user
/// has it switched on. Returns `None` if no assumption is in that state. The sentence is about the whole run, so a
/// protocol or a drawing gives it only at its end.
pub fn contradiction(model: &Model) -> Option<String> {
    if model.features().is_previewed && !is_at_end(model) {
        return None;
    }
    exceptions::exceptions(model).into_iter().find_map(|(id, but)| {
        let entry = lightcone_faults::find(id).filter(|entry| entry.kind == FaultKind::Fallacy)?;
        Some(say!("effect.contradicted", assumption = titles::fault(entry), but))
    })
}

/// Describes the clock offset caused by the fault that puts some nodes under a second administrator. It needs
/// its own description because it can change a run without affecting any message.
fn shifted_clock(model: &Model, fault: &str) -> Option<String> {
    let dials = queries::assumptions(model).into_iter().find(|it| it.id == fault)?.dials;
    let gap = dials.into_iter().find(|it| it.name == "administrator.gap" && it.value > 0)?.shown;
    let node = model.shown_name(*agencies::agencies(model).get(1)?.nodes.first()?);
    Some(say!("effect.shifted-clock", node, gap))
}

/// Describes how many messages `fault` has lost, duplicated, forged and delayed. Returns `None` if it has
/// affected none.
fn tally(model: &Model, fault: &str) -> Option<String> {
    let mut fates: Vec<_> = model.trace().fates().filter(|entry| entry.fault == fault).collect();
    if super::defence::chosen(model.session.spec(), fault).is_some() {
        // A message that a resend has delivered is not lost, and neither is one whose duplicate was discarded.
        fates.retain(|it| it.outcome != Outcome::Lost || model.trace().first_arrival(it.message).is_none());
    }
    let count = |is_it: fn(&FateEntry<'_>) -> bool| {
        let messages: BTreeSet<_> = fates.iter().filter(|it| is_it(it)).map(|it| it.message).collect();
        Some(messages.len()).filter(|n| *n > 0)
    };
    let counts = [
        count(|it| it.outcome == Outcome::Lost).map(|n| say!("effect.lost", n)),
        count(|it| it.effect == fates::COPY).map(|n| say!("effect.copied", n)),
        count(|it| it.unit == FateUnit::Node).map(|n| say!("effect.faked", n)),
        count(|it| it.outcome == Outcome::Onward && it.unit == FateUnit::Nanos && it.size > 0)
            .map(|n| say!("effect.delayed", n)),
    ];
    let counts = counts.into_iter().flatten().collect::<Vec<_>>().join(", ");
    let counts = if counts.is_empty() { say!("effect.affected", n = count(|_| true)?) } else { counts };
    let (trace, is_drawn) = (model.trace(), dots::drawn_events(model));
    let all = trace.messages();
    Some(match trace.message_ids().filter_map(|it| trace.sent(it)).filter(|sent| !is_drawn(*sent)).count() {
        0 => say!("effect.messages", counts, all),
        hidden => say!("effect.messages-with-hidden", counts, all, hidden),
    })
}
