//! An exhaustive search that simulates every pattern of captured messengers.
//!
//! A pattern specifies, for each messenger, whether it is captured if it is ever sent. There are few enough
//! patterns to try them all, so the result is exact. Must not depend on the generals' decision rule.

use std::sync::Arc;

use lightcone_engine::base::Seed;
use lightcone_engine::sim::{Act, Engine, EventKind, Setup};
use lightcone_programs::general::{ATTACK, Rule};

use super::{FIRST, SECOND, stage_with};
use crate::scenes::Stage;

/// Returns the loss patterns in which exactly one general attacks, each as a bit mask of the captured
/// messengers. No other faults are enabled.
pub(super) fn disagreeing_patterns(acknowledgements: u32, rule: Rule) -> Vec<u32> {
    let all = (acknowledgements + 1).min(20);
    let Stage { nodes, topology, spawn, script, horizon, stay_least, limits } =
        stage_with(acknowledgements, rule);
    let (seed, faults) = (Seed(0), Vec::new());
    let setup = Arc::new(Setup { nodes, topology, spawn, script, seed, faults, horizon, stay_least, limits });
    let parts = |pattern: &u32| {
        let mut engine = Engine::new(Arc::clone(&setup));
        play(&mut engine, *pattern);
        attackers(&engine) == 1
    };
    (0..1_u32 << all).filter(parts).collect()
}

/// Runs `engine` to the end, dropping messenger n if bit n - 1 of `pattern` is set.
fn play(engine: &mut Engine, pattern: u32) {
    loop {
        let trace = engine.trace();
        let number = |message| trace.sent(message).and_then(|sent| trace.label_number(sent)).unwrap_or(0);
        let is_captured = |nth: u32| nth > 0 && pattern >> (nth - 1) & 1 == 1;
        let under_way = engine.in_flight();
        let captured = under_way.iter().find(|packet| is_captured(number(packet.message)));
        match captured.map(|packet| Act::Drop(packet.name)) {
            // Dropping a message in flight cannot fail.
            Some(act) => drop(engine.act(&act)),
            None => {
                if engine.step().is_err() {
                    return;
                }
            }
        }
    }
}

fn attackers(engine: &Engine) -> usize {
    let trace = engine.trace();
    let attacks = |general| {
        trace.events().any(|event| {
            trace.node(event) == general
                && trace.kind(event) == EventKind::Decide
                && trace.label_word(event) == ATTACK
        })
    };
    [FIRST, SECOND].into_iter().filter(|&general| attacks(general)).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn message_loss_can_make_the_generals_disagree_for_any_number_of_acknowledgements() {
        for acknowledgements in 0..=9 {
            let all = acknowledgements + 1;
            // Generals who require all messengers disagree only if exactly the last one is lost.
            assert_eq!(
                disagreeing_patterns(acknowledgements, Rule::All),
                [1 << (all - 1)],
                "{acknowledgements}"
            );
            // Generals who require one messenger disagree if the first arrives and the second does not,
            // regardless of the rest. With only one messenger, they disagree if it is lost.
            let one = disagreeing_patterns(acknowledgements, Rule::One);
            let expected: Vec<u32> = (0..1_u32 << all)
                .filter(|pattern| if all == 1 { *pattern == 1 } else { pattern & 0b11 == 0b10 })
                .collect();
            assert_eq!(one, expected, "{acknowledgements}");
        }
    }

    #[test]
    fn generals_who_resend_the_plan_disagree_only_if_every_message_is_lost() {
        for repeats in 0..=5 {
            assert_eq!(disagreeing_patterns(repeats, Rule::Repeat), [(2 << repeats) - 1], "{repeats}");
        }
    }

    #[test]
    fn generals_agree_when_no_messenger_is_captured() {
        for acknowledgements in 0..=5 {
            assert!(!disagreeing_patterns(acknowledgements, Rule::All).contains(&0));
            assert!(!disagreeing_patterns(acknowledgements, Rule::One).contains(&0));
        }
    }
}
