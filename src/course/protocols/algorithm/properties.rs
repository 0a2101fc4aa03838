//! The verdicts on an algorithm's properties, and the clauses that say what conflicts.

use lightcone_analysis::history::{History, Level};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Word;
use lightcone_pseudocode::{Algorithm, Error, Observations, PropertyKind, Witness};
use lightcone_words::{say, translated};

use crate::protocols::checks::{PropertyState, names};
use crate::protocols::properties::{PropertySpec, Source, Written};
use crate::scenes::{Evidence, Verdict, algorithm};

static ALWAYS: Written = Written { check: always, is_open: None };
static EVENTUALLY: Written = Written { check: eventually, is_open: Some(is_pending) };
static LINEARIZABLE: Written = Written { check: linearizable, is_open: None };
static NO_ERROR: Written = Written { check: no_error, is_open: None };

/// Returns the properties that one run can violate or block. Only a search can judge a `sometimes`.
pub(super) fn of(algorithm: &Algorithm) -> Vec<PropertySpec> {
    let (mut all, mut progress) = (Vec::new(), Vec::new());
    for (index, property) in algorithm.properties.iter().enumerate() {
        let (list, kind) = match property.kind {
            PropertyKind::Always => (&mut all, &ALWAYS),
            PropertyKind::Linearizable => (&mut all, &LINEARIZABLE),
            PropertyKind::Eventually => (&mut progress, &EVENTUALLY),
            PropertyKind::Sometimes => continue,
        };
        let mut texts = [&property.id, &property.name, &property.says].map(Word::clone);
        if property.kind == PropertyKind::Linearizable && property.says == property.name {
            texts[2] = Word::new(say!("algorithm.linearizable.says"));
        }
        list.push(PropertySpec::with_source(texts, Source::Written(index, kind)));
    }
    let texts =
        [Algorithm::ERROR, say!("algorithm.no-error"), say!("algorithm.no-error.says")].map(Word::new);
    let mut no_error = PropertySpec::with_source(texts, Source::Written(0, &NO_ERROR));
    no_error.is_implicit = true;
    all.into_iter().chain([no_error]).chain(progress).collect()
}

fn always(run: &Evidence<'_>, index: usize) -> PropertyState {
    let Some(failure) = Observations::of(run.engine).and_then(|it| it.violation(index)) else {
        return PropertyState::Holds;
    };
    let (mut facts, nodes) = facts(run, &failure.witness);
    facts.extend(failure.witness.missing.iter().map(|name| say!("algorithm.no-match", name)));
    let detail = if facts.is_empty() { translated!("algorithm.false").to_owned() } else { facts.join("; ") };
    PropertyState::Violated(failure.event, detail, nodes)
}

fn check_now(run: &Evidence<'_>, index: usize, explains: bool) -> Result<Option<Witness>, Error> {
    run.spec.algorithm().map_or(Ok(None), |it| it.check_now(run.engine, index, explains))
}

fn is_pending(run: &Evidence<'_>, index: usize) -> bool {
    check_now(run, index, false) != Ok(None)
}

fn eventually(run: &Evidence<'_>, index: usize) -> PropertyState {
    let witness = match check_now(run, index, true) {
        Ok(None) => return PropertyState::Holds,
        Ok(Some(witness)) => witness,
        // A value that the property reads may not exist yet.
        Err(error) => return PropertyState::Pending(say!("algorithm.unchecked", error), Vec::new()),
    };
    let (facts, nodes) = facts(run, &Witness { announcements: Vec::new(), ..witness.clone() });
    let waiting = match &witness.subjects[..] {
        [] if facts.is_empty() => translated!("algorithm.still-false").to_owned(),
        [] => return PropertyState::Pending(facts.join("; "), nodes),
        nodes => say!("algorithm.waits-for", names = names(run, nodes)),
    };
    let detail = if facts.is_empty() {
        waiting
    } else {
        say!("algorithm.with-facts", waiting, facts = facts.join("; "))
    };
    PropertyState::Pending(detail, witness.subjects)
}

fn linearizable(run: &Evidence<'_>, _: usize) -> PropertyState {
    match algorithm::linearizability(&Evidence::new(run.engine, run.spec, true)) {
        Verdict::Holds => PropertyState::Holds,
        Verdict::Undecided => PropertyState::Unknown(translated!("algorithm.no-history").to_owned()),
        Verdict::Broken(event) => {
            let nodes = Vec::from_iter(event.map(|event| run.trace().node(event)));
            let history = History::of(run.trace());
            let mut conflict = history.least(Level::Linearizable);
            conflict.sort_unstable();
            let said = |it| format!("{} at {}", history.says(it), names(run, &[history.node(it)]));
            let operations = Vec::from_iter(conflict.into_iter().map(said)).join(", ");
            PropertyState::Violated(event, say!("algorithm.not-linearizable", operations), nodes)
        }
    }
}

fn no_error(run: &Evidence<'_>, _: usize) -> PropertyState {
    let Some((event, halt)) = run.engine.halt() else { return PropertyState::Holds };
    PropertyState::Violated(Some(event), halt.sentence.clone(), vec![run.trace().node(event)])
}

/// Returns the clauses of `witness`, such as "A and C have state = inside", and the nodes that they name.
fn facts(run: &Evidence<'_>, witness: &Witness) -> (Vec<String>, Vec<NodeId>) {
    let (trace, mut groups) = (run.trace(), Vec::<(Option<&Word>, &str, Vec<NodeId>)>::new());
    let announced = witness.announcements.iter().filter(|it| it.index() < trace.len());
    let announced = announced.map(|it| (trace.node(*it), None, trace.label_word(*it)));
    let read = witness.variables.iter().map(|(node, name, value)| (*node, Some(name), value.as_str()));
    let mut nodes = Vec::new();
    for (node, name, value) in announced.chain(read) {
        match groups.iter_mut().find(|it| (it.0, it.1) == (name, value)) {
            Some(group) => group.2.push(node),
            None => groups.push((name, value, vec![node])),
        }
        if !nodes.contains(&node) {
            nodes.push(node);
        }
    }
    let clause = |(name, value, mut group): (Option<&Word>, &str, Vec<NodeId>)| {
        let n = group.len();
        group.sort_unstable();
        group.dedup();
        let names = names(run, &group);
        match (name, group.len()) {
            (Some(name), 1) => say!("algorithm.has", names, name, value),
            (Some(name), _) => say!("algorithm.have", names, name, value),
            (None, 1) if n > 1 => say!("algorithm.announced-again", names, value, n),
            (None, _) => say!("algorithm.announced", names, value),
        }
    };
    if groups.is_empty() && witness.subjects.is_empty() {
        return (witness.counts.iter().map(|(name, n)| say!("algorithm.count", name, n)).collect(), nodes);
    }
    (groups.into_iter().map(clause).collect(), nodes)
}
