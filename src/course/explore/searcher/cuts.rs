//! Replaces several cuts of a failing run by fewer and longer ones, which leaving out single faults cannot do.
//!
//! A storm cuts in short stretches, so a node that has to be away for long is cut off several times in a row.

use lightcone_engine::base::Sort;
use lightcone_engine::sim::{Act, Action, Disruption, Engine, Planned, Span, SpanKind, Tape};

use crate::scenes::RunSpec;

/// A run with more cuts than this is left as it is, since each merger lists all candidates anew.
const MAX_CUTS: usize = 60;

/// Whether a run has cuts to merge.
pub(super) fn can_merge(run: &RunSpec) -> bool {
    (2..=MAX_CUTS).contains(&cuts(run.tape.actions()).len())
}

/// The run with its cuts merged as far as it still `fails`; `None` if it is unchanged. `ended` is the run at its end.
pub(super) fn merged(
    run: &RunSpec,
    ended: &Engine,
    mut fails: impl FnMut(&RunSpec) -> bool,
) -> Option<RunSpec> {
    let with = |actions: &[Action]| {
        let mut other = run.clone();
        other.tape = Tape::new(actions.to_vec()).expect("the actions keep their turns and their order");
        other
    };
    let mut fails = |actions: &[Action]| fails(&with(actions));
    let given = run.tape.actions();
    // Ambushes first stay what they are, so that the later ones follow the leader if a merger changes it.
    let mut actions = fewest(given.to_vec(), &mut fails);
    if actions == given {
        let pinned: Vec<Action> = given.iter().map(|action| pinned(action, ended)).collect();
        if pinned != given && fails(&pinned) {
            actions = fewest(pinned, &mut fails);
        }
    }
    (actions != given).then(|| with(&actions))
}

/// Merges pair after pair.
fn fewest(mut actions: Vec<Action>, fails: &mut dyn FnMut(&[Action]) -> bool) -> Vec<Action> {
    // A merger that was refused is not tried again: the cuts would be the same, and only their surroundings differ.
    let mut refused: Vec<(Planned, Planned)> = Vec::new();
    while let Some(fewer) = pairs(&actions).into_iter().find_map(|[(kept, longer), (dropped, gone)]| {
        let pair = (longer.clone(), gone.clone());
        if refused.contains(&pair) {
            return None;
        }
        refused.push(pair);
        let (from, until) = (longer.from.min(gone.from), longer.until.max(gone.until));
        let mut fewer = actions.clone();
        fewer[kept].act = Act::Plan(Planned { from, until, fault: longer.fault.clone() });
        fewer.remove(dropped);
        fails(&fewer).then_some(fewer)
    }) {
        actions = fewer;
    }
    actions
}

/// An ambush as the cut that it has made, which strikes the same node whatever is done to the other faults.
fn pinned(action: &Action, ended: &Engine) -> Action {
    let Act::Plan(Planned { from, until, fault: Disruption::Ambush { .. } }) = action.act else {
        return action.clone();
    };
    let is_own = |span: &Span| {
        (span.kind, span.one_way, span.nodes.len()) == (SpanKind::Partition, false, 1)
            && (from..until).contains(&span.from)
            && span.to.is_none_or(|to| to == until)
    };
    let Some(span) = ended.trace().spans().find(is_own) else { return action.clone() };
    let fault = Disruption::Isolate { node: span.nodes[0], one_way: false };
    Action { after_turn: action.after_turn, act: Act::Plan(Planned { from: span.from, until, fault }) }
}

/// The cuts with their places on the tape, in the order of time.
fn cuts(actions: &[Action]) -> Vec<(usize, &Planned)> {
    let mut all = Vec::new();
    for (place, action) in actions.iter().enumerate() {
        if let Act::Plan(cut) = &action.act
            && matches!(
                cut.fault,
                Disruption::Isolate { .. } | Disruption::Cut { .. } | Disruption::Ambush { .. }
            )
        {
            all.push((place, cut));
        }
    }
    all.order_by_key(|(_, cut)| cut.from);
    all
}

/// Pairs of cuts of which the first may take over the time of the second: each with the next like it, and then any neighbours.
fn pairs(actions: &[Action]) -> Vec<[(usize, &Planned); 2]> {
    let cuts = cuts(actions);
    let alike = cuts.iter().enumerate().filter_map(|(nth, one)| {
        Some([*one, *cuts[nth + 1..].iter().find(|other| other.1.fault == one.1.fault)?])
    });
    let unlike = cuts.iter().zip(cuts.iter().skip(1)).filter(|(one, next)| one.1.fault != next.1.fault);
    alike.chain(unlike.flat_map(|(one, next)| [[*one, *next], [*next, *one]])).collect()
}
