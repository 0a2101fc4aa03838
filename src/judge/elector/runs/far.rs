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

/// Tests whether term numbers overflow when they pass `last`, in a cluster of three nodes.
///
/// After a first election, node 1 jumps to the highest term that it can reach without exceeding `last`, and
/// requests votes. Nodes 0 and 2 receive the request and must then elect a leader on their own.
///
/// `is_late` selects a different ending: node 0 starts the next term and then receives node 1's oldest vote
/// request.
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
    /// Tests a long-delayed vote request: node 0 times out, and then receives the first request that node 1
    /// ever sent it.
    fn late(&mut self) -> Result<Option<Violation>, Diagnostic> {
        let request = Act::Arrives(1, 0, 1);
        match self.act(Act::Wakes(0))? {
            None if self.is_possible(request) => self.act(request),
            wrong => Ok(wrong),
        }
    }

    /// Calls the learner's election timeout handler, `wake`, on `node`. Returns the `Net` value that holds
    /// the handler's output, without sending any of its messages.
    fn call_wake(&mut self, node: usize) -> Result<Value, Diagnostic> {
        let mut net = [Value::clone(&self.net)];
        self.program.call("Elector::wake", Some(Rc::make_mut(&mut self.nodes[node])), &mut net)?;
        let [net] = net;
        Ok(net)
    }

    /// Returns the election term of the last outgoing message in `net`, the output of a handler call.
    fn last_sent_term(&self, net: &Value) -> Option<i128> {
        let [_, Value::Variant(_, parts)] = net.parts().get(self.fields.0)?.parts().last()?.parts() else {
            return None;
        };
        if let [Value::Int(term)] = parts[..] { Some(term) } else { None }
    }

    /// Sets the election term of every outgoing message in `net`, the output of a handler call.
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
