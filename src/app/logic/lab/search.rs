//! The Lab's side of the search for a failing run: its question, its result, and the sentences about that.
//!
//! This code is loaded on demand. Code that loads earlier calls only [`request`].

pub mod request;
pub mod what_if;

use std::sync::Arc;

use lightcone_course::protocols::Protocol;
use lightcone_course::protocols::search::{
    Failure, Finding, Goal, Question, Search, Stall, Tried, fitted_budget,
};
use lightcone_course::scenes::{Notes, RunSpec};
use lightcone_diagram::words::{carried, without_margin};
use lightcone_engine::base::{Duration, NodeId, Seed};
use lightcone_engine::sim::{Act, Engine, MessageRef, Word};
use lightcone_words::{say, translate};

use super::matrix::thousands;
use super::{pin, protocol, safeguards, scenario};
pub use crate::state::lab::search::{Report, Request};
use crate::state::titles;
use crate::{Model, message_named};

/// Returns the question whether `run` can fail, with the protocol's default budget fitted to the run's length.
pub fn question(protocol: &Arc<Protocol>, mut run: RunSpec, property: Option<&str>) -> Question {
    run.set_notes(Notes::default());
    Question {
        protocol: Arc::clone(protocol),
        struck: safeguards::struck_in(protocol, &run),
        budget: fitted_budget(protocol, &run, protocol.aim.search_runs()),
        run,
        property: property.map(|id| id.to_owned().into()),
        needs_violation: false,
        seed: Seed(1),
        restore: safeguards::of_run::restored_run,
        task: None,
    }
}

/// Returns the question of the search that the user is waiting for, if any.
pub fn asked(model: &Model) -> Option<Question> {
    let (open, request) = (protocol::current(model)?, request::pending(model)?);
    let property = request.property.and_then(|index| Some(open.property_names().get(index)?.1));
    Some(question(open, model.spec(), property.map(Word::as_str)))
}

/// Ends `request` with the result of its `search`, unless it has been cancelled. A failing run replaces the user's as one
/// undo step, and is shown at its failure.
pub fn finish(model: &mut Model, request: Request, search: &Search) {
    if request::pending(model) != Some(request) {
        return;
    }
    let failure = search.failure();
    let summary = conclusion(search, failure.as_ref());
    show(model, search.question(), failure, summary);
}

/// Reports the result of a search for `question`, and opens its `failure` if it has one.
fn show(model: &mut Model, question: &Question, failure: Option<Failure>, summary: String) {
    let mut report = Report { run: model.spec(), summary, is_found: false, actions: vec![], blamed: vec![] };
    if let Some(failure) = failure {
        let is_own = model.session.is_run_of(&failure.run);
        let status = if is_own { say!("find.own-run") } else { say!("find.opened") };
        scenario::replace_run(model, &failure.run, status.to_owned());
        // A pinned run is shown whole, and so is the run that it is compared with.
        if pin::is_on(model) {
            protocol::show_outcome(model);
        } else {
            protocol::show_verdict(model);
        }
        model.sync_compared_runs();
        report.actions = actions(&question.protocol, &failure.run);
        if failure.is_due_to_struck_rule {
            report.blamed.clone_from(&question.struck);
        }
        (report.run, report.is_found) = (failure.run, true);
    }
    if let Some(open) = &mut model.protocol {
        (open.search, open.search_report) = (None, Some(report));
    }
}

/// Says what a search in progress has found so far, and what it is looking for.
pub fn progress(goal: Goal) -> &'static str {
    match goal {
        Goal::Any => say!("find.running"),
        Goal::WithoutOwnFaults => say!("find.running-own"),
        Goal::Blamed => say!("find.running-blamed"),
        Goal::Smaller => say!("find.running-smaller"),
    }
}

/// Extends the [`summary`] of a search that has found no `failure` in an algorithm with what it has left untested.
pub fn conclusion(search: &Search, failure: Option<&Failure>) -> String {
    let mut sentences = vec![summary(search.question(), failure, search.tried())];
    let Some(coverage) = search.coverage().filter(|_| failure.is_none()) else { return sentences.concat() };
    if !coverage.never_held.is_empty() {
        let names = titles::listed(&Vec::from_iter(coverage.never_held.iter().map(Word::as_str)));
        sentences[0] = say!("find.never-held", names, runs = runs(search.tried()));
    }
    sentences.push(match coverage.faults.as_str() {
        "" => say!("find.no-faults").to_owned(),
        faults => say!("find.own-faults", faults),
    });
    if !coverage.has_properties {
        sentences.push(say!("find.no-property").to_owned());
    }
    let numbers = Vec::from_iter(coverage.never_run.iter().map(u32::to_string));
    let lines = titles::listed(&Vec::from_iter(numbers.iter().map(String::as_str)));
    match numbers.len() {
        0 => {}
        1 => sentences.push(say!("find.line-never-ran", lines)),
        _ => sentences.push(say!("find.lines-never-ran", lines)),
    }
    sentences.join(" ")
}

/// Says what the trial of a strike has found, as a clause such as "violates Agreement".
pub fn finding(protocol: &Protocol, finding: &Finding) -> String {
    match finding {
        Finding::Violates(it) => say!("find.violates", name = protocol.property_name(&it.property)),
        Finding::Errs(_) => say!("find.errs").to_owned(),
        Finding::Blocks(it) => say!("find.blocks", name = protocol.property_name(&it.property)),
        Finding::Prevents(name) => say!("find.prevents", name),
        Finding::Nothing => say!("find.nothing").to_owned(),
    }
}

/// Says what a search has found, or else what it has tried.
pub fn summary(question: &Question, failure: Option<&Failure>, tried: Tried) -> String {
    let mut sentences = match failure {
        Some(failure) => found(question, failure, tried),
        None => not_found(question, tried),
    };
    let is_several = question.struck.len() > 1;
    let rules = if is_several { say!("find.rules") } else { say!("find.rule") };
    if failure.is_some_and(|it| it.is_due_to_struck_rule) {
        sentences.push(say!("find.blamed", rules));
    } else if !question.struck.is_empty() && question.counts_overrulings() && tried.overruled == 0 {
        sentences.push(say!("find.never-applied", rules));
    } else if failure.is_some_and(|it| it.fails_when_restored) {
        sentences.push(say!("find.not-blamed", rules));
    }
    if question.leaves_out_actions() && failure.is_none_or(|it| !it.is_own) {
        sentences.push(say!("find.left-out").to_owned());
    }
    sentences.join(" ")
}

fn found(question: &Question, failure: &Failure, tried: Tried) -> Vec<String> {
    let name = question.protocol.property_name(&failure.property);
    let breaks = if failure.is_blocked { say!("find.blocks", name) } else { say!("find.violates", name) };
    if failure.is_own {
        return vec![say!("find.only-own", breaks, runs = runs(tried))];
    }
    let mut sentences = vec![match failure.faults {
        0 if failure.has_added_action => say!("find.only-commands", breaks),
        0 => say!("find.no-action", breaks),
        1 => say!("find.one-fault", breaks),
        faults => say!("find.faults", breaks, faults),
    }];
    if failure.run.seed != question.run.seed {
        sentences.push(say!("find.other-seed", seed = failure.run.seed.0));
    }
    let has_delay = failure.run.tape.actions().iter().any(|it| matches!(it.act, Act::Delay(..)));
    if let Some(text) = failure.run.algorithm().filter(|it| has_delay && !it.header.faults.is_late) {
        let most = text.header.max_delay;
        sentences.push(if text.header.is_fifo {
            say!("find.usual-delay", most)
        } else {
            say!("find.usual-reordering", most)
        });
    }
    if failure.faults > 1 && failure.survives_singles {
        sentences.push(say!("find.no-single", single = thousands(tried.single)));
    }
    sentences
}

fn not_found(question: &Question, tried: Tried) -> Vec<String> {
    let mut sentences = Vec::from_iter(tried.own_stall.map(|stall| own_stall(question, stall)));
    let runs = runs(tried);
    sentences.push(match &question.property {
        _ if tried.own_stall.is_some() => say!("find.no-other", runs),
        Some(id) => say!("find.no-failure-of", name = question.protocol.property_name(id), runs),
        None => say!("find.no-failure", runs),
    });
    if tried.stalled > 0 && tried.own_stall.is_none() {
        sentences.push(say!("find.stalled").to_owned());
    }
    if tried.harmless > 0 {
        sentences.push(say!("find.harmless").to_owned());
    }
    sentences
}

fn own_stall(question: &Question, Stall { property, crashed }: Stall) -> String {
    let (name, start) = (translate(question.protocol.property_names()[property].0), question.run.start());
    let down = NodeId::first(start.trace().nodes()).filter(|node| (crashed >> node.0) & 1 == 1);
    let nodes = titles::listed(&Vec::from_iter(down.map(|node| start.trace().shown_name(node))));
    if crashed == 0 { say!("find.own-cut-off", name) } else { say!("find.own-crashed", name, nodes) }
}

/// Counts the runs of each kind.
fn runs(tried: Tried) -> String {
    let single = match tried.single {
        1 => say!("find.single-run").to_owned(),
        n => say!("find.single-runs", n = thousands(n)),
    };
    let random = match tried.random {
        1 => say!("find.random-run").to_owned(),
        n => say!("find.random-runs", n = thousands(n)),
    };
    titles::listed(&[single.as_str(), random.as_str()])
}

/// Describes the faults, repairs and commands of a run that a search has found, each with its time.
pub fn actions(protocol: &Protocol, run: &RunSpec) -> Vec<String> {
    let (mut engine, mut all) = (run.start(), Vec::new());
    for action in run.tape.actions() {
        while engine.turns() < action.after_turn && engine.step().is_ok() {}
        if let Some(what) = describe(protocol, &engine, &action.act) {
            all.push(say!("pin.at", what, at = without_margin(engine.now())));
        }
        let _ = engine.follow_tape();
    }
    all
}

fn describe(protocol: &Protocol, engine: &Engine, act: &Act) -> Option<String> {
    let trace = engine.trace();
    let name = |node: &NodeId| trace.shown_name(*node);
    let names = |group: &[NodeId]| titles::listed(&Vec::from_iter(group.iter().map(name)));
    let message = |it: &MessageRef| {
        let label = message_named(trace, *it).map(|message| carried(engine, message)).unwrap_or_default();
        say!("effect.message-between", label, from = name(&it.from), to = name(&it.to))
    };
    Some(match act {
        Act::Drop(it) => say!("pin.lost", message = message(it)),
        Act::Duplicate(it) => say!("pin.duplicated", message = message(it)),
        Act::Delay(it, by) => say!("pin.delayed", message = message(it), by),
        Act::Crash(node) => say!("pin.crash", node = name(node)),
        Act::Restart(node) => say!("pin.restart", node = name(node)),
        Act::Pause(node) => say!("pin.pause", node = name(node)),
        Act::Resume(node) => say!("pin.resume", node = name(node)),
        Act::Timeout(node) => say!("pin.timeout", node = name(node)),
        Act::Order { node, what, number } => {
            say!(
                "pin.command",
                node = name(node),
                what = protocol.command_label(trace.name(*node), what, *number)
            )
        }
        Act::Partition { group, .. } => say!("find.partition", nodes = names(group)),
        Act::Join { group } => say!("find.reconnection", nodes = names(group)),
        Act::SetClock(node, reading) => {
            let offset = reading.0 - engine.now().0 as i64;
            let (node, by) = (name(node), Duration(offset.unsigned_abs()));
            if offset < 0 { say!("find.clock-behind", node, by) } else { say!("find.clock-ahead", node, by) }
        }
        _ => return None,
    })
}
