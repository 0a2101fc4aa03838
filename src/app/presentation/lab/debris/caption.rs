//! The caption above the debris diagram: what happened, feedback on the learner's last action, and the next
//! task.

use lightcone_course::scenes::debris::harness::{Clock, Law};
use lightcone_course::scenes::debris::plan::Plan;
use lightcone_course::scenes::debris::run::{Flight, Run, is_harness_run};
use lightcone_engine::base::EventId;
use lightcone_faults::ids;
use lightcone_words::say;

use crate::Model;
use crate::logic::lab::debris::sentences::{self, Caption, CaptionTarget, seconds};
use crate::logic::lab::debris::{
    Inquiry, asks_for_forgery, clock, gesture, is_whole, last_action, next_fault, pair, selected, study,
    task_faults,
};
use crate::presentation::lab::debris::card;
use crate::state::lab::debris::{AnalysedRun, LastAction};

/// Returns the caption for the debris scene, or `None` if its custom view is not shown.
pub fn caption(model: &Model) -> Option<Caption> {
    let study = study(model)?;
    let run = &study.run;
    if let Some(inquiry) = Inquiry::of(model) {
        return inquiry.caption(run);
    }
    let has_pair = selected(model).is_some() && last_action(model) != Some(LastAction::Stepped);
    let mut caption = match is_whole(model, run) {
        is_whole if is_harness_run(&run.spec) && (is_whole || has_pair) => of_counterexample(model, run),
        false => of_step(model, run),
        true if run.faults().is_empty() && run.plan == Plan::default() && selected(model).is_none() => {
            of_opening(model)
        }
        true => of_verdict(model, &study),
    };
    if is_harness_run(&run.spec) {
        caption.onward = Some(CaptionTarget::OwnRun);
    } else if caption.task.is_empty() && !caption.links_retries {
        caption.task = task(model, &study);
    }
    if let Some(hint) = gesture::hint(model, run) {
        (caption.remark, caption.links_retries, caption.task) = (String::new(), false, hint);
    }
    Some(caption)
}

/// Returns where the learner should go next: to the eight tasks, then the questions, then the clock test.
fn next_target(model: &Model) -> CaptionTarget {
    match last_action(model) {
        Some(LastAction::Inquired(inquiry)) if inquiry.answer.is_some() => inquiry.onward(1),
        Some(LastAction::Inquired(inquiry)) => CaptionTarget::Inquiry(inquiry),
        _ if model.debris.ticks.is_empty() => CaptionTarget::FirstFault,
        _ if next_fault(model).is_some() => CaptionTarget::NextFault,
        _ if model.debris.has_finished_inquiry => CaptionTarget::Harness,
        _ => CaptionTarget::Inquiry(Inquiry::FIRST),
    }
}

/// Announces the eight tasks above the run that has no faults.
fn of_opening(model: &Model) -> Caption {
    Caption {
        headline: say!("debris.opening").to_owned(),
        remark: say!("debris.opening-run").to_owned(),
        onward: Some(next_target(model)),
        ..Caption::default()
    }
}

fn of_step(model: &Model, run: &Run) -> Caption {
    let last = model.trace().events().next_back();
    let sum = last.zip(clock(model)).map(|(event, clock)| sentences::explain_timestamp(run, event, clock));
    let count = || say!("debris.event-of", n = model.trace().len(), all = run.events.len());
    Caption {
        headline: last.map_or_else(|| say!("debris.start").to_owned(), |event| sentences::step(run, event)),
        remark: sum.unwrap_or_else(count),
        ..Caption::default()
    }
}

fn of_counterexample(model: &Model, run: &Run) -> Caption {
    let (a, b) = pair(model, run);
    let is_broken = |is_converse| {
        let (a, b) = (&run.events[a.index()], &run.events[b.index()]);
        clock(model).is_some_and(|clock| Law { clock, is_converse }.is_broken_by(a, b, &run.causality))
    };
    let [one, other] =
        [a, b].map(|it| sentences::stamp(&run.events[it.index()], clock(model).unwrap_or(Clock::Vector)));
    let (headline, is_good) = match (is_broken(false), is_broken(true)) {
        (true, _) => (say!("debris.breaks-law", a = one, b = other), Some(false)),
        (_, true) => (say!("debris.breaks-converse", a = one, b = other), Some(false)),
        _ => (say!("debris.breaks-nothing").to_owned(), None),
    };
    let why = match clock(model) {
        _ if is_good.is_none() => card::relation(run, (a, b)),
        Some(Clock::Wall) if run.leads(a, b) || run.leads(b, a) => say!("debris.cause-skew"),
        Some(Clock::Wall | Clock::Lamport) if !run.leads(a, b) && !run.leads(b, a) => {
            say!("debris.cause-concurrent")
        }
        _ => say!("debris.cause-attacker"),
    };
    let remark = say!("debris.run-of-harness", n = run.spec.seed.0.saturating_add(1), why);
    Caption { headline, is_good, remark, ..Caption::default() }
}

fn of_verdict(model: &Model, study: &AnalysedRun) -> Caption {
    let (run, action) = (&study.run, last_action(model));
    let is_found = action == Some(LastAction::FoundForgery);
    let is_lucky = study.is_rescued && !run.flights.iter().any(|it| it.added.is_some() && run.carries(it));
    let links_retries = action == Some(LastAction::Earned)
        && study.rescued_from == Some(ids::RELIABLE)
        && selected(model).is_none();
    let remark = match selected(model) {
        None if asks_for_forgery(model, run) => say!("debris.how-vector").to_owned(),
        _ if asks_for_forgery(model, run) => String::new(),
        event if is_found && event == run.first_wrong_vector() => say!("debris.sign-stamps").to_owned(),
        Some(_) => card::relation(run, pair(model, run)).to_owned(),
        None if links_retries => say!("debris.hindsight").to_owned(),
        None if action == Some(LastAction::FlippedInVain) => say!("debris.flip-in-vain").to_owned(),
        None if action == Some(LastAction::Overreached) => say!("debris.only-neighbours").to_owned(),
        None if let Some(fault) = study.rescued_from => moral(fault).to_owned(),
        None if is_lucky => say!("debris.luck").to_owned(),
        None if run.flights.iter().any(|it| outruns_wall(run, it)) => say!("debris.outruns-wall").to_owned(),
        None if run.plan.partition.is_some() && run.plan.messages.is_empty() => {
            say!("debris.partition").to_owned()
        }
        None if run.plan.messages.is_empty() && (run.is_saved() || run.faults() == [ids::RELIABLE]) => {
            say!("debris.timetable").to_owned()
        }
        None if run.is_saved() && !study.is_rescued => say!("debris.not-needed").to_owned(),
        None => progress(run).unwrap_or_default(),
    };
    let headline = match action {
        _ if asks_for_forgery(model, run) => selected(model).map(|event| wrong_guess(run, event)),
        Some(LastAction::FoundForgery) => forgery(run),
        Some(LastAction::Added | LastAction::Overreached) => miss(run),
        _ => None,
    };
    let is_healthy = run.faults().is_empty() && run.plan.partition.is_none();
    let is_done = is_found || study.rescued_from.is_some_and(|it| model.debris.ticks.contains(&it));
    let is_inquiring = matches!(action, Some(LastAction::Inquired(_)));
    Caption {
        headline: headline.unwrap_or_else(|| sentences::verdict(study)),
        is_good: (is_found || study.is_rescued && !is_lucky || !run.is_saved()).then(|| run.is_saved()),
        remark,
        links_retries,
        onward: (is_done || is_healthy || is_inquiring).then(|| next_target(model)),
        ..Caption::default()
    }
}

fn forgery(run: &Run) -> Option<String> {
    let flight = run.flight_of(run.first_wrong_vector()?)?;
    let (entry, sent, got) = sentences::altered_entry(run, flight)?;
    let [node, from, to] = [entry, flight.from, flight.to].map(|it| run.trace().shown_name(it));
    Some(say!("debris.forgery", node, from, sent, to, got))
}

/// Returns the takeaway message shown after the learner overcomes `fault`.
fn moral(fault: &str) -> &'static str {
    match fault {
        ids::RELIABLE => say!("debris.moral-reliable"),
        ids::LATENCY => say!("debris.moral-latency"),
        ids::BANDWIDTH => say!("debris.moral-bandwidth"),
        ids::TOPOLOGY => say!("debris.moral-topology"),
        ids::ADMINISTRATOR => say!("debris.moral-administrator"),
        ids::TRANSPORT_COST => say!("debris.moral-transport-cost"),
        _ => say!("debris.moral-homogeneous"),
    }
}

/// Returns whether a message arrives even though a partition or firewall starts on its link while it is in
/// flight.
fn outruns_wall(run: &Run, flight: &Flight) -> bool {
    let (link, way) = (flight.from.min(flight.to), flight.leaves..flight.arrives);
    flight.received.is_some()
        && run.barriers().any(|(_, wall)| wall.below == link && way.contains(&wall.from))
}

/// Explains why `event` is not the first one with an incorrect vector timestamp.
fn wrong_guess(run: &Run, event: EventId) -> String {
    match run.has_wrong_vector(event) {
        true => say!("debris.inherits").to_owned(),
        false => say!("debris.follows-rule", sum = sentences::explain_timestamp(run, event, Clock::Vector)),
    }
}

/// Returns the instruction for finding the vector timestamp in which an attacker flipped a bit. Normally the
/// learner can just look for an entry that decreased. If messages were added, the entry may have increased
/// instead, so the full vector clock rule is needed.
fn forgery_task(model: &Model, run: &Run) -> &'static str {
    match run.first_wrong_vector().and_then(|event| sentences::altered_entry(run, run.flight_of(event)?)) {
        _ if clock(model) != Some(Clock::Vector) => say!("debris.task-vector"),
        Some((_, sent, got)) if got < sent => say!("debris.task-drop"),
        _ => say!("debris.task-forgery"),
    }
}

/// Explains why the message that the learner last added did not save the satellite Draco from the debris.
/// Returns `None` if that message passed the warning on. The caption then names the next hop that failed.
fn miss(run: &Run) -> Option<String> {
    let added = run.plan.messages.last().filter(|_| !run.is_saved())?;
    let why = match run.newest() {
        Some(flight) => sentences::miss(run, flight, run.miss(flight)?),
        None => say!("debris.never-sent", from = run.trace().shown_name(added.from)),
    };
    Some(sentences::joined(&[say!("debris.hit"), &why]))
}

/// Returns feedback for a partial success: the learner's latest message passed the warning on, but the debris
/// still hits the satellite Draco. Returns `None` in any other case.
fn progress(run: &Run) -> Option<String> {
    let flight = run.newest().filter(|it| !run.is_saved() && run.miss(it).is_none())?;
    Some(say!(
        "debris.not-enough",
        to = run.trace().shown_name(flight.to),
        at = seconds(run.trace().at(flight.received?).0)
    ))
}

fn task(model: &Model, study: &AnalysedRun) -> String {
    let (run, ticks) = (&study.run, &model.debris.ticks);
    let is_alone = run.faults().len() == 1 && run.plan.partition.is_none();
    let lacks_tick = is_alone && !ticks.contains(&run.faults()[0]);
    let is_healthy = run.faults().is_empty() && run.plan.partition.is_none();
    let index = task_faults().position(|fault| lacks_tick && fault == run.faults()[0]);
    let numbered = |task: &str| match index {
        Some(index) => say!("debris.task-numbered", n = index + 1, task),
        None => task.to_owned(),
    };
    match run.allowance() {
        _ if asks_for_forgery(model, run) => numbered(forgery_task(model, run)),
        1 if study.has_rescue && run.plan.messages.is_empty() => numbered(say!("debris.task-save")),
        1 if study.has_rescue => say!("debris.task-again").to_owned(),
        n if study.has_rescue => say!("debris.task-save-many", n),
        _ if !is_whole(model, run) => String::new(),
        _ if !run.is_saved() => say!("debris.task-none").to_owned(),
        _ if lacks_tick && study.is_rescued => say!("debris.task-carry").to_owned(),
        _ if lacks_tick => say!("debris.task-reset").to_owned(),
        _ if next_fault(model).is_none() => say!("debris.task-harness").to_owned(),
        _ if is_alone || is_healthy && !ticks.is_empty() => say!("debris.task-next", n = ticks.len()),
        _ if is_healthy => say!("debris.task-flip").to_owned(),
        _ => say!("debris.task-alone").to_owned(),
    }
}
