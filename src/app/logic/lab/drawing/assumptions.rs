//! The choices that an imported diagram leaves to the user: its branches, and the guesses about its waits.
//!
//! The page loads this module on demand, so the rest of the Lab must not refer to it.

use lightcone_analysis::outline::Choice;
use lightcone_course::scenes::drawing::sequence::Flipped;
use lightcone_course::scenes::drawing::{self, Plan};
use lightcone_formats::notation::sequence::{self, Branches};
use lightcone_words::say;

use super::{answers, run_plan};
use crate::logic::lab::effect;
use crate::state::lab::drawing::current;
use crate::{Model, Msg};

/// Returns the switches that the user has flipped.
pub fn flipped(model: &Model) -> Flipped {
    current(model).map(|_| drawing::flipped(model.session.spec())).unwrap_or_default()
}

/// Flips the switch with this index, and records that in the diagram's text, as one change that *Undo* reverts.
/// A switch that only the open run has flipped returns to the position that the text gives it.
pub fn flip(model: &mut Model, switch: usize) {
    let Some(plan) = current(model).cloned() else { return };
    let Some(sequence) = plan.sequence().filter(|it| switch < it.switches.len()) else { return };
    let flipped = flipped(model);
    let is_on = !sequence.is_on(switch, flipped);
    if flipped.contains(switch) {
        model.dispatch(Msg::Dial(drawing::FLIPPED_DIAL.to_owned(), flipped.toggled(switch).0.into()));
        model.finish_rerun();
    } else {
        let (opposite, mut wanted) =
            (sequence.corrections(switch, !is_on, &plan), sequence.corrections(switch, is_on, &plan));
        wanted.retain(|_| is_on != sequence.is_guessed_on(switch));
        answers::set(model, &opposite, &wanted);
        if current(model) == Some(&plan) {
            return;
        }
    }
    let assumption = sequence.assumption(switch, &plan);
    let change = match is_on {
        true => say!("drawing.now-assumes", assumption),
        false => say!("drawing.no-longer-assumes", assumption),
    };
    model.announce(format!("{change} {}", model.caveat).trim_end().to_owned());
    effect::record_status(model);
}

/// Returns the name of each option of `choice`.
pub fn options(choice: &Choice) -> Vec<String> {
    let name = |(index, label): (usize, &String)| match label.as_str() {
        "" => say!("drawing.branch-number", n = index + 1),
        label => label.to_owned(),
    };
    match &choice.branches[..] {
        [only] => {
            let branch = name((0, only));
            vec![say!("drawing.branch-taken", branch), say!("drawing.branch-skipped", branch)]
        }
        all => all.iter().enumerate().map(name).collect(),
    }
}

/// Runs the open diagram with another option of the block that opens on `line`.
///
/// # Errors
/// Fails, and changes nothing, if that path is empty or too large.
pub fn choose_branch(model: &mut Model, line: u32, option: usize) -> Result<(), String> {
    let Some(plan) = current(model).cloned() else { return Ok(()) };
    let Some(open) = plan.sequence() else { return Ok(()) };
    // The text starts on line 1, but the choices are numbered as in the input from which it was taken.
    let in_text = |line: u32| line.saturating_sub(open.first_line).saturating_add(1);
    // A later block with one of the same conditions follows the new choice.
    let changed = open.choices.iter().filter(|it| it.line == line).flat_map(Choice::conditions);
    let is_changed = |label: &String| changed.clone().any(|(it, _)| it.eq_ignore_ascii_case(label));
    let follows = |it: &Choice| it.line > line && it.branches.iter().any(is_changed);
    let kept = open.choices.iter().filter(|it| !follows(it));
    let mut branches = Branches::from_iter(kept.map(|it| (in_text(it.line), it.taken)));
    branches.insert(in_text(line), option);
    run_plan(model, path(&plan, &branches)?)
}

/// Returns the plan of another path through the imported `plan`. The lines of `branches` count from the start of
/// its text.
pub(super) fn path(plan: &Plan, branches: &Branches) -> Result<Plan, String> {
    let unreadable = || say!("drawing.branch-unreadable").to_owned();
    let text = &plan.sequence().ok_or_else(unreadable)?.text;
    let diagram = sequence::read_with(text, branches).into_iter().next().ok_or_else(unreadable)?;
    let (figure, outline) = diagram.figure().ok().zip(diagram.outline()).ok_or_else(unreadable)?;
    Plan::of_import(&plan.title, &figure.trace, &outline, &plan.clock)
}
