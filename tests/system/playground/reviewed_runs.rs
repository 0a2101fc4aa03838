//! Replays each safeguard's reviewed run with and without the safeguard.
//!
//! The runs are read from their files, so they can be edited without a rebuild. `LIGHTCONE_PROTOCOL=ID` checks only one
//! protocol, and `LIGHTCONE_SAFEGUARD=ID` checks only one safeguard and prints its runs.

use lightcone_app::lab::{protocol, safeguards};
use lightcone_app::{Model, Msg, screen};
use lightcone_course::protocols::rules::{self, ReviewedRun, Rules, Safeguard};
use lightcone_course::protocols::{self, Property};
use lightcone_course::scenes::Verdict;
use lightcone_engine::base::Duration;

use super::addresses::visit;
use super::folders::read;

/// The length beyond which a sentence takes more than four lines on a phone.
const MAX_SENTENCE_LENGTH: usize = 150;
/// The length beyond which a title does not fit in a phone's chip.
const MAX_TITLE_LENGTH: usize = 36;

fn is_selected(variable: &str, id: &str) -> bool {
    std::env::var(variable).ok().is_none_or(|only| only == id)
}

/// Shows the end of the run, and returns its properties.
fn finish(model: &mut Model) -> Vec<Property> {
    // The first jump may stop at a violation.
    for _ in 0..2 {
        model.dispatch(Msg::ToEnd);
        while model.is_moving() {
            model.dispatch(Msg::Tick { passed: Duration::secs(1), turns_most: 10_000 });
        }
    }
    protocol::properties(model)
}

fn describe(model: &Model) -> String {
    let (trace, mut lines) = (model.trace(), Vec::new());
    for event in trace.events() {
        let (at, node) = (trace.at(event).since_epoch().to_string(), trace.name(trace.node(event)));
        lines.push(format!(
            "{:>5} {at:>10} {node} {:?} {}",
            event.index(),
            trace.kind(event),
            trace.label(event)
        ));
    }
    lines.push(format!("headline: {}", screen::caption(model).text));
    lines.join("\n")
}

fn action_count(model: &Model) -> usize {
    model.engine().tape().actions().iter().filter(|it| !it.act.is_timing()).count()
}

#[expect(clippy::print_stdout, reason = "the author of a run asks to see it")]
fn check(id: &str, rules: &'static Rules, safeguard: &Safeguard) -> Result<(), String> {
    let is_printed = std::env::var("LIGHTCONE_SAFEGUARD").is_ok();
    let reviewed = ReviewedRun::parse(read(id, "safeguards.txt"), &*protocols::load(id)?, rules, safeguard)?;
    let mut model = visit(&format!("#home/{id}"));
    safeguards::play(&mut model, &reviewed);
    let (without, actions) = (finish(&mut model), action_count(&model));
    let open = protocols::load(id)?;
    let is_blamed = safeguards::protected(&open, &model.spec(), std::slice::from_ref(safeguard))
        .contains(&safeguard.property);
    let stops = reviewed.scenario.key_events(model.trace());
    if is_printed {
        println!("Without {}:\n{}", safeguard.id, describe(&model));
        stops.iter().for_each(|stop| println!("stop at event {}: {}", stop.event.index(), stop.caption));
    }
    safeguards::set(&mut model, safeguard, false);
    let with = finish(&mut model);
    if is_printed {
        println!("\nRestored, with {} of {actions} actions:\n{}", action_count(&model), describe(&model));
    }
    let verdict = |all: &[Property]| all.iter().find(|it| it.id == safeguard.property).map(|it| it.verdict);
    let lines = rules.roles.iter().flat_map(|role| &role.handlers).flat_map(|handler| &handler.lines);
    let has_sentence =
        lines.flat_map(|line| &line.marks).any(|it| it.safeguard == safeguard.id && it.would.is_some());
    let mut sentences = stops.iter().map(|stop| stop.caption.as_str()).chain([reviewed.why]);
    let fault = match (verdict(&without), verdict(&with)) {
        (None, _) => "the protocol has no such property",
        (Some(Verdict::Holds | Verdict::Undecided), _) => "the property does not fail without the safeguard",
        (_, restored) if restored != Some(Verdict::Holds) => "the property does not hold with the safeguard",
        _ if with.iter().any(Property::is_harmful) => "another property is violated with the safeguard",
        _ if action_count(&model) != actions => {
            return Err(format!(
                "actions are inactive with the safeguard: {:?}",
                protocol::inactive::names(&model)
            ));
        }
        _ if !is_blamed && with.iter().all(|it| it.is_harmless() || it.verdict == Verdict::Holds) => {
            "the failure is not blamed on the strike"
        }
        _ if stops.len() < reviewed.scenario.key_event_count() => "a stop does not occur before the run ends",
        _ if !has_sentence && safeguard.setting().is_none() => "the safeguard has no `would` line",
        _ if safeguard.title.chars().count() > MAX_TITLE_LENGTH => "the title is too long",
        _ if sentences.any(|it| it.chars().count() > MAX_SENTENCE_LENGTH) => {
            "`why` or a stop's sentence is too long"
        }
        _ => return Ok(()),
    };
    Err(fault.to_owned())
}

#[test]
#[ignore = "slow"]
fn property_fails_without_each_safeguard_and_holds_with_it() {
    let mut faults = Vec::new();
    for id in protocols::headings().iter().map(|it| it.id).filter(|id| is_selected("LIGHTCONE_PROTOCOL", id))
    {
        let rules = rules::parse(read(id, "rules.txt")).unwrap_or_else(|why| panic!("{id}/rules.txt, {why}"));
        let rules = &*Box::leak(Box::new(rules));
        for safeguard in rules.safeguards.iter().filter(|it| is_selected("LIGHTCONE_SAFEGUARD", &it.id)) {
            faults.extend(
                check(id, rules, safeguard).err().map(|why| format!("{id}, {}: {why}", safeguard.id)),
            );
        }
        let entries = read(id, "safeguards.txt").lines().filter_map(|line| line.strip_circumfix('[', ']'));
        let undeclared = entries.filter(|entry| rules.safeguard(entry).is_none());
        faults.extend(undeclared.map(|entry| format!("{id}: rules.txt does not declare {entry}")));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
