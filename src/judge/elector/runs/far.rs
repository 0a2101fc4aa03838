//! Terms that are kept in one or two bytes: one day they are full.
//!
//! Until then a node has to wake tens of thousands of times. That is only done for a program that fails when it hears of such a
//! term. Which runs are tried otherwise is in `runs`.

use std::rc::Rc;

use lightcone_code::{Fault, Program, Value, When};
use lightcone_words::told;

use super::World;
use crate::Broken;
use crate::run::Kind;

/// The last terms that fit one or two bytes, with a sign and without one.
const FULL: [i128; 4] = [127, 255, 32_767, 65_535];

pub(super) fn judge(program: &Program) -> Result<Option<Broken>, Fault> {
    for term in FULL {
        match full(program, term) {
            Ok(None) => {}
            // It may be right, and cannot be followed to its end here.
            Err(fault) if fault.when != When::Unwritten => {}
            found => return found,
        }
    }
    Ok(None)
}

/// The third of three nodes leads. The second wakes until it asks for votes in the last term that fits. The others hear it, and
/// then only one another.
fn full(program: &Program, last: i128) -> Result<Option<Broken>, Fault> {
    let mut world = World::new(program, 3)?;
    if world.calm(&[2, 0, 1], None)?.is_some() {
        return Ok(None);
    }
    let mut real = world.clone();
    let (first, mut net) = (real.speak(1)?, real.speak(1)?);
    let (Some(first), Some(second)) = (world.asked(&first), world.asked(&net)) else { return Ok(None) };
    // Some count in steps.
    let step = second - first;
    if step <= 0 || first > last {
        return Ok(None);
    }
    let more = (last - first) / step;
    let term = first + more * step;
    world.step(1, Kind::Does(told!("judge.elector.wakes-times", times = more + 1)), String::new());
    world.acts.extend((0..=more).map(|_| super::Act::Wakes(1)));
    world.set_asked(&mut net, term);
    let start = world.mail.len();
    world.read(1, &net)?;
    let found = match world.deliver(1, &[0, 2], start)? {
        Some(wrong) => Some(world.bad(wrong, &[], None)),
        None => world.calm(&[0, 2], None)?,
    };
    let Some(found) = found else { return Ok(None) };
    // So far that node has only been said to have woken so often.
    for _ in 1..more {
        net = real.speak(1)?;
    }
    Ok((real.asked(&net) == Some(term)).then_some(found.broken))
}

impl World<'_> {
    /// A node wakes, and what it gives to the net is not looked at.
    fn speak(&mut self, node: usize) -> Result<Value, Fault> {
        let mut net = [Value::clone(&self.net)];
        self.program.call("Elector::wake", Some(Rc::make_mut(&mut self.nodes[node])), &mut net)?;
        let [net] = net;
        Ok(net)
    }

    /// The term for which somebody asks last.
    fn asked(&self, net: &Value) -> Option<i128> {
        let [_, Value::Variant(_, parts)] = net.parts().get(self.fields.0)?.parts().last()?.parts() else {
            return None;
        };
        if let [Value::Int(term)] = parts[..] { Some(term) } else { None }
    }

    /// Writes another term into all that is sent.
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
