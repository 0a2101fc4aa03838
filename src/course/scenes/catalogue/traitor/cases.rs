//! An exhaustive check of every liar, order and lie, using the program's own decision rules. Must not depend
//! on latency: all messages arrive in time.

use lightcone_engine::base::NodeId;
use lightcone_programs::oral::{Oral, Pact, Told};

use super::{C, UNTIL};

/// One scenario of the Byzantine generals problem. It specifies which node lies, what the commander orders if
/// it is honest, and what the liar tells each listener.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Case {
    pub(super) liar: NodeId,
    pub(super) burns: bool,
    pub(super) lie: Vec<Option<bool>>,
}

/// Tries every way in which one of `count` nodes can lie. Returns the number of cases tried, and the cases in
/// which honest lieutenants disagree or disobey an honest commander.
///
/// A liar can say *burn*, say *stay* or keep silent. Without signatures, silence is equivalent to *stay*,
/// which leaves two options per listener. With signatures, a lying commander has all three options, but a
/// lying lieutenant can only forward the real command or keep silent.
pub(super) fn failing_cases(count: u16, is_signed: bool) -> (usize, Vec<Case>) {
    let mut cases = Vec::new();
    for liar in (0..count).map(NodeId) {
        let listeners = usize::from(if liar == C { count - 1 } else { count - 2 });
        let orders: &[bool] = if liar == C { &[false] } else { &[false, true] };
        for &burns in orders {
            let says: &[Option<bool>] = match (is_signed, liar == C) {
                (false, _) => &[Some(false), Some(true)],
                (true, true) => &[Some(false), Some(true), None],
                (true, false) => &[Some(burns), None],
            };
            let all = says.len().pow(listeners as u32);
            let lie = |nth: usize| {
                (0..listeners).map(|to| says[nth / says.len().pow(to as u32) % says.len()]).collect()
            };
            cases.extend((0..all).map(|nth| Case { liar, burns, lie: lie(nth) }));
        }
    }
    let count_all = cases.len();
    cases.retain(|case| is_wrong(count, is_signed, case));
    (count_all, cases)
}

fn is_wrong(count: u16, is_signed: bool, case: &Case) -> bool {
    let pact = Pact { commander: C, lieutenants: count - 1, is_signed, trusts: false, until: UNTIL };
    let lie = |node| (node == case.liar).then(|| case.lie.clone());
    let mut all: Vec<Oral> =
        NodeId::first(usize::from(count)).map(|node| Oral::new(node, pact, case.burns, lie(node))).collect();
    let tell = |all: &mut Vec<Oral>, from: NodeId, words: Vec<(NodeId, Told)>| {
        for (to, told) in &words {
            all[to.index()].hear(from, told);
        }
    };
    let orders = all[0].tells();
    tell(&mut all, C, orders);
    let passed: Vec<_> =
        NodeId::first(all.len()).skip(1).map(|node| (node, all[node.index()].tells())).collect();
    passed.into_iter().for_each(|(from, words)| tell(&mut all, from, words));
    let honest = NodeId::first(all.len()).skip(1).filter(|node| *node != case.liar);
    let done: Vec<bool> = honest.map(|node| all[node.index()].does()).collect();
    let is_obeyed = case.liar == C || done.iter().all(|burns| *burns == case.burns);
    !is_obeyed || done.iter().any(|burns| *burns != done[0])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn number_of_cases_where_a_traitor_succeeds_matches_an_independent_model() {
        // The expected counts come from an independently written model.
        assert_eq!((failing_cases(4, false).0, failing_cases(4, false).1.len()), (32, 0));
        assert_eq!((failing_cases(5, false).0, failing_cases(5, false).1.len()), (80, 0));
        assert_eq!((failing_cases(3, true).0, failing_cases(3, true).1.len()), (17, 0));
        let (all, wrong) = failing_cases(3, false);
        let lies = [2, 1].map(|liar| Case { liar: NodeId(liar), burns: true, lie: vec![Some(false)] });
        assert!(all == 12 && wrong.len() == 2 && lies.iter().all(|case| wrong.contains(case)), "{wrong:?}");
    }
}
