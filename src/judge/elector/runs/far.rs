//! Tests for overflow in solutions that store terms in 8, 16 or 32 bits.
//!
//! Any node may request votes for a higher term, so a simulated correct peer introduces such a term directly,
//! without that many timeouts. The other test runs are in `runs`.

use std::rc::Rc;

use lightcone_interpreter::{Diagnostic, Program, Value, DiagnosticKind};
use lightcone_words::say;

use super::{Act, World, Violation};
use crate::{FailedClaim, FULL, Kind};

pub(super) fn judge(program: &Program) -> Result<Option<FailedClaim>, Diagnostic> {
    let terms = [1 << 7, 1 << 8].into_iter().chain(FULL);
    for (term, is_late) in terms.flat_map(|term| [(term, false), (term, true)]) {
        match full(program, i128::from(term) - 1, is_late) {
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
fn full(program: &Program, last: i128, is_late: bool) -> Result<Option<FailedClaim>, Diagnostic> {
    let mut world = World::new(program, 3)?;
    world.counts_votes = is_late;
    if is_late && world.act(Act::Wakes(1))?.is_some() || world.calm(&[2, 0, 1], None)?.is_some() {
        return Ok(None);
    }
    let mut real = world.clone();
    let (first, mut net) = (real.speak(1)?, real.speak(1)?);
    let (Some(first), Some(second)) = (world.asked(&first), world.asked(&net)) else { return Ok(None) };
    // The peer uses the learner's own term increment, because a term may encode its candidate.
    let step = second - first;
    if step <= 0 || first > last {
        return Ok(None);
    }
    let more = (last - first) / step;
    let term = first + more * step;
    world.step(1, Kind::Does(say!("judge.elector.wakes-times", times = more + 1)), String::new());
    world.is_far = true;
    world.set_asked(&mut net, term);
    let start = world.mail.len();
    world.read(1, &net)?;
    let found = match world.deliver(1, &[0, 2], start)? {
        Some(wrong) => Some(world.bad(wrong, &[], None)),
        None if is_late => world.late()?.map(|wrong| world.bad(wrong, &[], None)),
        None => world.calm(&[0, 2], None)?,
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
    fn speak(&mut self, node: usize) -> Result<Value, Diagnostic> {
        let mut net = [Value::clone(&self.net)];
        self.program.call("Elector::wake", Some(Rc::make_mut(&mut self.nodes[node])), &mut net)?;
        let [net] = net;
        Ok(net)
    }

    /// Returns the term of the last message sent through `net`.
    fn asked(&self, net: &Value) -> Option<i128> {
        let [_, Value::Variant(_, parts)] = net.parts().get(self.fields.0)?.parts().last()?.parts() else {
            return None;
        };
        if let [Value::Int(term)] = parts[..] { Some(term) } else { None }
    }

    /// Overwrites the term in every message sent through `net`.
    fn set_asked(&self, net: &mut Value, term: i128) {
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
