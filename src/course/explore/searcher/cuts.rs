//! Shrinks a failing run by merging its network partitions (cuts) into fewer, longer ones. Removing single
//! faults cannot achieve this.
//!
//! Random partitions are short, so a failure that needs a node to be isolated for long contains several in a
//! row.

use lightcone_engine::base::Sort;
use lightcone_engine::sim::{Act, Action, Engine, PlannedFault, PlannedFaultKind, Span, SpanKind, Tape};

use crate::scenes::RunSpec;

/// Runs with more network partitions than this are not simplified by merging them. It would be slow, because
/// each merge enumerates all candidate pairs again.
const MAX_CUTS: usize = 60;

/// Returns whether `run` has enough partitions to merge, but not too many.
pub(super) fn can_merge(run: &RunSpec) -> bool {
    (2..=MAX_CUTS).contains(&cuts(run.tape.actions()).len())
}

/// Merges the partitions of `run` for as long as `fails` still holds. Returns `None` if nothing changed.
/// `ended` is the engine at the end of `run`.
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
    // First leave ambushes unpinned, so that later ones still hit the leader if a merge changes which node
    // leads.
    let mut actions = merge_greedily(given.to_vec(), &mut fails);
    if actions == given {
        let pinned: Vec<Action> = given.iter().map(|action| pinned(action, ended)).collect();
        if pinned != given && fails(&pinned) {
            actions = merge_greedily(pinned, &mut fails);
        }
    }
    (actions != given).then(|| with(&actions))
}

/// Repeatedly merges two partitions into one, for as long as `fails` still holds.
fn merge_greedily(mut actions: Vec<Action>, fails: &mut dyn FnMut(&[Action]) -> bool) -> Vec<Action> {
    // Do not retry a rejected merge: the two partitions would be the same, and only the other faults differ.
    let mut refused: Vec<(PlannedFault, PlannedFault)> = Vec::new();
    while let Some(fewer) = pairs(&actions).into_iter().find_map(|[(kept, longer), (dropped, gone)]| {
        let pair = (longer.clone(), gone.clone());
        if refused.contains(&pair) {
            return None;
        }
        refused.push(pair);
        let (from, until) = (longer.from.min(gone.from), longer.until.max(gone.until));
        let mut fewer = actions.clone();
        fewer[kept].act = Act::Plan(PlannedFault { from, until, fault: longer.fault.clone() });
        fewer.remove(dropped);
        fails(&fewer).then_some(fewer)
    }) {
        actions = fewer;
    }
    actions
}

/// Replaces an `Ambush` fault, which chooses a node to isolate at run time, with a fixed isolation of the
/// node that it chose in the finished run `ended`. Changing other faults then cannot change the victim.
fn pinned(action: &Action, ended: &Engine) -> Action {
    let Act::Plan(PlannedFault { from, until, fault: PlannedFaultKind::Ambush { .. } }) = action.act else {
        return action.clone();
    };
    let is_own = |span: &Span| {
        (span.kind, span.one_way, span.nodes.len()) == (SpanKind::Partition, false, 1)
            && (from..until).contains(&span.from)
            && span.to.is_none_or(|to| to == until)
    };
    let Some(span) = ended.trace().spans().find(is_own) else { return action.clone() };
    let fault = PlannedFaultKind::Isolate { node: span.nodes[0], one_way: false };
    Action { after_turn: action.after_turn, act: Act::Plan(PlannedFault { from: span.from, until, fault }) }
}

/// Returns the planned partitions with their indices in `actions`, sorted by start time.
fn cuts(actions: &[Action]) -> Vec<(usize, &PlannedFault)> {
    let mut all = Vec::new();
    for (index, action) in actions.iter().enumerate() {
        if let Act::Plan(cut) = &action.act
            && matches!(
                cut.fault,
                PlannedFaultKind::Isolate { .. }
                    | PlannedFaultKind::Cut { .. }
                    | PlannedFaultKind::Ambush { .. }
            )
        {
            all.push((index, cut));
        }
    }
    all.order_by_key(|(_, cut)| cut.from);
    all
}

/// Returns the pairs of network partitions to try merging. A merge extends the first partition's duration to
/// cover the second's. Successive partitions that cut the same links are listed first, then all other
/// neighbours in time.
fn pairs(actions: &[Action]) -> Vec<[(usize, &PlannedFault); 2]> {
    let cuts = cuts(actions);
    let alike = cuts.iter().enumerate().filter_map(|(nth, one)| {
        Some([*one, *cuts[nth + 1..].iter().find(|other| other.1.fault == one.1.fault)?])
    });
    let unlike = cuts.iter().zip(cuts.iter().skip(1)).filter(|(one, next)| one.1.fault != next.1.fault);
    alike.chain(unlike.flat_map(|(one, next)| [[*one, *next], [*next, *one]])).collect()
}
