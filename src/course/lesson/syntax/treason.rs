//! Parses a lesson's directives for Byzantine nodes, such as `Lyra talks with both faces`, and prepends them
//! to the tape.

use lightcone_engine::base::{Sort, TrueTime};
use lightcone_engine::sim::PlannedFaultKind;

use super::block::BlockError;
use super::expressions::Reader;
use super::quantity::time;
use crate::scenes::{RunSpec, sandbox};

const TALKS: [&str; 2] = [" talks with ", " talk with "];
const TRAITORS: [&str; 2] = [" is the traitor", " are the traitors"];

const FACES: [(&str, [bool; 2]); 4] = [
    ("the first face", [true, false]),
    ("the second face", [false, true]),
    ("both faces", [true, true]),
    ("neither face", [false, false]),
];

/// Returns whether the setting `set` configures traitors (Byzantine nodes).
pub(in crate::lesson) fn is_traitor_setting(set: &str) -> bool {
    !set.contains(['"', '=']) && TALKS.iter().chain(&TRAITORS).any(|words| set.contains(words))
}

/// Applies the directives in `acts` that configure Byzantine nodes (traitors), by recording them in
/// `run.tape`. Returns the other directives, unparsed.
pub(in crate::lesson) fn add<'a>(
    run: &mut RunSpec,
    reader: &Reader,
    acts: &[(usize, &'a str)],
) -> Result<Vec<(usize, &'a str)>, BlockError> {
    let (mut plans, mut others) = (Vec::new(), Vec::new());
    for &(place, text) in acts {
        match is_traitor_setting(text) {
            true => plans.extend(read(run, reader, text).map_err(|why| (place, why))?),
            false => others.push((place, text)),
        }
    }
    plans.order_by_key(|(from, _)| *from);
    run.tape = sandbox::with_treason(plans, &run.tape);
    Ok(others)
}

fn read(run: &RunSpec, reader: &Reader, text: &str) -> Result<Vec<(TrueTime, PlannedFaultKind)>, String> {
    let source = run.program().map(|_| sandbox::source(run.dials()));
    let traitors = source.as_ref().and_then(|it| it.traitors.as_ref());
    let count = traitors.ok_or("this run has no traitor; add `// traitors: 1` to its program")?.nodes.len();
    let nodes = |names: &str| {
        let names = names.split([',', ' ']).filter(|name| !name.is_empty());
        names.map(|name| reader.node(name)).collect::<Result<Vec<_>, _>>()
    };
    if let Some(names) = TRAITORS.iter().find_map(|words| text.strip_suffix(words)) {
        let named = nodes(names)?;
        let plain = traitors.map_or(&[][..], |it| &it.nodes);
        let new: Vec<_> = named.iter().filter(|node| !plain.contains(node)).collect();
        let replaced: Vec<u16> =
            (0..).zip(plain).filter(|(_, it)| !named.contains(it)).map(|it| it.0).collect();
        if named.len() != count || new.len() != replaced.len() {
            return Err(format!(
                "name one distinct node for each traitor in the program's header, which declares {count}"
            ));
        }
        let plan = |(nth, &node)| (TrueTime::ZERO, PlannedFaultKind::Traitor { nth, node });
        return Ok(replaced.into_iter().zip(new).map(plan).collect());
    }
    let form = || {
        let faces = FACES.map(|(words, _)| format!("`{words}`")).join(", ");
        format!(
            "{text:?} cannot be read; write `A is the traitor`, or `A talks with` or `at 1 s A talks with` and one of {faces}"
        )
    };
    let (who, faces) = TALKS.iter().find_map(|words| text.split_once(words)).ok_or_else(form)?;
    let (_, [first, second]) =
        FACES.into_iter().find(|(words, _)| *words == faces.trim()).ok_or_else(form)?;
    let (from, who) = match who.strip_prefix("at ") {
        Some(rest) => {
            let (when, who) = rest.split_at(rest.find("s ").ok_or_else(form)? + 1);
            (time(when)?, who)
        }
        None => (TrueTime::ZERO, who),
    };
    if from > TrueTime::ZERO + source.as_ref().map(|it| it.ends).unwrap_or_default() {
        return Err("the run has ended by then; act earlier".to_owned());
    }
    Ok(nodes(who)?.into_iter().map(|node| (from, PlannedFaultKind::Faces { node, first, second })).collect())
}
