//! Finds what makes a property false, in the property's own terms.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::Word;

use crate::error::Result;
use crate::machine::Machine;
use crate::syntax::{Comparison, Comprehension, Expr, ExprKind, Name, Quantifier, Shape};
use crate::value::Value;

/// The greatest number of facts of each kind. The latest are kept.
const MAX_FACTS: usize = 6;

/// The facts that make a property false.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Witness {
    /// The nodes' variables that it read, each with its value.
    pub variables: Vec<(NodeId, Word, String)>,
    /// The events of the announcements that it read, in order.
    pub announcements: Vec<EventId>,
    /// The kinds of announcement among which it found none that fits.
    pub missing: Vec<Word>,
    /// The kinds of announcement that it read as a whole, each with its number of items.
    pub counts: Vec<(Word, usize)>,
    /// The nodes for which an `all` is false.
    pub subjects: Vec<NodeId>,
}

impl Witness {
    fn merge(&mut self, other: Self) {
        fn add<T: PartialEq>(all: &mut Vec<T>, more: Vec<T>) {
            for item in more {
                if !all.contains(&item) {
                    all.push(item);
                }
            }
        }
        add(&mut self.variables, other.variables);
        add(&mut self.announcements, other.announcements);
        add(&mut self.missing, other.missing);
        add(&mut self.counts, other.counts);
        add(&mut self.subjects, other.subjects);
    }
}

/// How much of a comprehension matters.
#[derive(Clone, Copy, Default)]
struct Interest {
    /// Whether every counterexample of an `all` matters, and not only the first.
    wants_all: bool,
    /// Whether a set matters for the items that coincide in it, and not for those that differ.
    wants_repeats: bool,
}

impl Machine<'_, '_> {
    /// Explains why `expr` is false. A progress property lists every node that waits.
    pub(crate) fn witness(&mut self, expr: &Expr, wants_all: bool) -> Witness {
        let mut witness = Witness::default();
        // An error or the limit on work leaves the facts so far.
        let _ = self.facts(expr, Interest { wants_all, wants_repeats: false }, &mut witness);
        witness.announcements.sort_unstable();
        witness.announcements.drain(..witness.announcements.len().saturating_sub(MAX_FACTS));
        witness.variables.truncate(2 * MAX_FACTS);
        witness
    }

    fn facts(&mut self, expr: &Expr, interest: Interest, found: &mut Witness) -> Result<()> {
        self.deeper(expr.span, |machine| machine.facts_of_parts(expr, interest, found))
    }

    fn facts_of_parts(&mut self, expr: &Expr, mut interest: Interest, found: &mut Witness) -> Result<()> {
        let algorithm = self.algorithm;
        self.charge(1, expr.span)?;
        match &expr.kind {
            ExprKind::Field(whole, field) if let Value::Node(node) = self.eval(whole)? => {
                let fact =
                    (NodeId(node), algorithm.name(field.name).clone(), algorithm.show(&self.eval(expr)?));
                found.merge(Witness { variables: vec![fact], ..Witness::default() });
                return Ok(());
            }
            ExprKind::Logic(decisive, operands) => {
                for (operand, _) in operands {
                    if self.truth(operand)? == *decisive {
                        return self.facts(operand, interest, found);
                    }
                }
            }
            ExprKind::Conditional(test, parts) => {
                let holds = self.truth(&test.expr)?;
                self.facts(&test.expr, interest, found)?;
                return self.facts(&parts[usize::from(!holds)], interest, found);
            }
            ExprKind::Define(index, arguments) => {
                let define = &algorithm.defines[usize::from(*index)];
                self.push_all(arguments)?;
                self.framed(define.slots, arguments.len(), |machine| {
                    machine.facts(&define.body, interest, found)
                })?;
            }
            ExprKind::Announced(kind) => {
                let name = algorithm.name(algorithm.announcements[usize::from(*kind)]).clone();
                let count = self.eval(expr)?.items().map_or(0, |items| items.len());
                found.merge(Witness { counts: vec![(name, count)], ..Witness::default() });
            }
            ExprKind::Over(over) => return self.facts_of_items(over, interest, found),
            // `size({e.term for e in Elected}) = size(Elected)` fails because two terms coincide.
            ExprKind::Compare(comparison, sides) => {
                let counts_announcements =
                    |side: &Expr| side.parts().iter().any(|it| matches!(it.kind, ExprKind::Announced(_)));
                interest.wants_repeats =
                    *comparison != Comparison::In && sides.iter().any(counts_announcements);
            }
            _ => {}
        }
        expr.parts().into_iter().try_for_each(|part| self.facts(part, interest, found))
    }

    fn facts_of_items(
        &mut self,
        over: &Comprehension,
        interest: Interest,
        found: &mut Witness,
    ) -> Result<()> {
        let (mut cases, decisive) = (Vec::<(Value, Witness)>::new(), over.kind == Quantifier::Any);
        let is_collection = matches!(over.kind, Quantifier::Collect(_));
        self.each(over, 0, &mut |machine| {
            let value = machine.eval(&over.body[0])?;
            if !is_collection && value != Value::Bool(decisive) {
                return Ok(false);
            }
            let mut own = machine.bound_items(over);
            for part in
                over.body.iter().chain(over.filter.iter().map(|it| &it.expr).filter(|_| is_collection))
            {
                machine.facts(part, interest, &mut own)?;
            }
            machine.charge(cases.len() as u32, over.body[0].span)?;
            cases.push((value, own));
            Ok(!is_collection && (decisive || !interest.wants_all))
        })?;
        if decisive
            && cases.is_empty()
            && let ExprKind::Announced(kind) = over.binders[0].items.kind
        {
            let name = self.algorithm.name(self.algorithm.announcements[usize::from(kind)]);
            found.merge(Witness { missing: vec![name.clone()], ..Witness::default() });
        }
        for (index, (value, own)) in cases.iter().enumerate() {
            let is_repeated = |others: &[(Value, Witness)]| others.iter().any(|it| it.0 == *value);
            let matters = match over.kind {
                Quantifier::Collect(Shape::Set) if interest.wants_repeats => {
                    is_repeated(&cases[..index]) || is_repeated(&cases[index + 1..])
                }
                Quantifier::Collect(Shape::Set) => !is_repeated(&cases[..index]),
                _ => true,
            };
            if matters {
                found.merge(own.clone());
            }
        }
        Ok(())
    }

    /// Returns the announcements that the binders of `over` stand for now, and the node that a failed `all` is about.
    fn bound_items(&self, over: &Comprehension) -> Witness {
        let (mut own, mut subject) = (Witness::default(), None);
        for binder in &over.binders {
            match self.local(binder.slot) {
                Value::Node(node) => subject = Some(NodeId(*node)),
                Value::Record(record) if let Some(Value::Number(step)) = record.field(Name::STEP) => {
                    let events = self.world.map_or(0, |world| world.events);
                    own.announcements
                        .extend((0..events as i64).contains(step).then_some(EventId(*step as u32)));
                    if let Some(Value::Node(node)) = record.field(Name::NODE) {
                        subject.get_or_insert(NodeId(*node));
                    }
                }
                _ => {}
            }
        }
        own.subjects.extend(subject.filter(|_| over.kind == Quantifier::All));
        own
    }
}
