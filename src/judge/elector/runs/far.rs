//! Tests for overflow in solutions that store terms in 8, 16 or 32 bits.
//!
//! Any node may request votes for a higher term, so a simulated correct peer introduces such a term directly,
//! without that many timeouts. The other test runs are in `runs`.

use std::rc::Rc;

use lightcone_interpreter::{Diagnostic, DiagnosticKind, Program, Value};
use lightcone_words::say;

use super::{Act, Violation, World};
use crate::{FailedClaim, Kind, OVERFLOW_VALUES};

pub(super) fn judge(program: &Program) -> Result<Option<FailedClaim>, Diagnostic> {
    let terms = [1 << 7, 1 << 8].into_iter().chain(OVERFLOW_VALUES);
    for (term, is_late) in terms.flat_map(|term| [(term, false), (term, true)]) {
        match check_term_overflow(program, i128::from(term) - 1, is_late) {
            Ok(None) => {}
            // The program may be correct, but the interpreter cannot run it to completion.
            Err(fault) if fault.when != DiagnosticKind::Unwritten => {}
            found => return found,
        }
    }
    Ok(None)
}

/// Tests overflow just after the term `last`, with three nodes.
///
/// After a first election, the second node requests votes for the highest term that it can reach up to
/// `last`. The other two receive the request and must then elect a leader on their own. If `is_late` is set,
/// the first node instead starts the next term and then receives the second node's very first request.
fn check_term_overflow(
    program: &Program,
    last: i128,
    is_late: bool,
) -> Result<Option<FailedClaim>, Diagnostic> {
    let mut world = World::new(program, 3)?;
    world.forbids_double_votes = is_late;
    if is_late && world.act(Act::Wakes(1))?.is_some() || world.check_liveness(&[2, 0, 1], None)?.is_some() {
        return Ok(None);
    }
    let mut real = world.clone();
    let (first, mut net) = (real.call_wake(1)?, real.call_wake(1)?);
    let (Some(first), Some(second)) = (world.last_sent_term(&first), world.last_sent_term(&net)) else {
        return Ok(None);
    };
    // The peer uses the learner's own term increment, because a term may encode its candidate.
    let step = second - first;
    if step <= 0 || first > last {
        return Ok(None);
    }
    let more = (last - first) / step;
    let term = first + more * step;
    world.step(1, Kind::Does(say!("judge.elector.wakes-times", times = more + 1)), String::new());
    world.has_injected_term = true;
    world.set_sent_terms(&mut net, term);
    let start = world.mail.len();
    world.apply_outputs(1, &net)?;
    let found = match world.deliver(1, &[0, 2], start)? {
        Some(wrong) => Some(world.failing_run(wrong, &[], None)),
        None if is_late => world.late()?.map(|wrong| world.failing_run(wrong, &[], None)),
        None => world.check_liveness(&[0, 2], None)?,
    };
    Ok(found.map(|found| FailedClaim {
        why: say!("judge.old-peer", node = "S2", why = found.broken.why),
        ..found.broken
    }))
}

impl World<'_> {
    /// Lets the first node time out, then delivers to it the second node's very first vote request.
    fn late(&mut self) -> Result<Option<Violation>, Diagnostic> {
        let request = Act::Arrives(1, 0, 1);
        match self.act(Act::Wakes(0))? {
            None if self.is_possible(request) => self.act(request),
            wrong => Ok(wrong),
        }
    }

    /// Calls the `wake` handler of `node` and returns its `Net` without processing the output.
    fn call_wake(&mut self, node: usize) -> Result<Value, Diagnostic> {
        let mut net = [Value::clone(&self.net)];
        self.program.call("Elector::wake", Some(Rc::make_mut(&mut self.nodes[node])), &mut net)?;
        let [net] = net;
        Ok(net)
    }

    /// Returns the term of the last message sent through `net`.
    fn last_sent_term(&self, net: &Value) -> Option<i128> {
        let [_, Value::Variant(_, parts)] = net.parts().get(self.fields.0)?.parts().last()?.parts() else {
            return None;
        };
        if let [Value::Int(term)] = parts[..] { Some(term) } else { None }
    }

    /// Overwrites the term in every message sent through `net`.
    fn set_sent_terms(&self, net: &mut Value, term: i128) {
        if let Value::List(fields) = net
            && let Some(Value::List(sent)) = fields.get_mut(self.fields.0)
        {
            for mail in sent {
                if let Value::List(mail) = mail
                    && let Some(Value::Variant(_, parts)) = mail.last_mut()
                {
                    *parts = vec![Value::Int(term)];
                }
            }
        }
    }
}
