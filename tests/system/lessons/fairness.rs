//! A wrong answer and the right one face the same faults, unless the fault is the answer.
//!
//! Whether those are the faults that the question's words name is left to a reader.

use std::collections::BTreeMap;

use lightcone::app::Model;
use lightcone::base::TrueTime;

use super::walk::{Sight, Stop};

/// The lessons and steps that ask which fault does the harm.
const FAULT_IS_THE_ANSWER: [&str; 3] = ["code-review/", "code-reading/power-cut", "telemetry/mss-23"];

/// The faults of a run so far, each with its beginning.
#[derive(Default)]
struct Faults(BTreeMap<String, TrueTime>);

impl Faults {
    fn of(model: &Model) -> Self {
        let (trace, spec) = (model.trace(), model.spec());
        let (settings, mut all) = (spec.all_settings(), BTreeMap::new());
        for (fault, _) in settings.assume.iter().filter(|(_, is_held)| !**is_held) {
            let dials = settings.dials.iter().filter(|(dial, _)| dial.starts_with(&format!("{fault}.")));
            all.insert(format!("{fault} {:?}", Vec::from_iter(dials)), TrueTime(0));
        }
        for span in trace.spans() {
            let nodes = Vec::from_iter(span.nodes.iter().map(|node| trace.shown_name(*node)));
            all.entry(format!("{:?} of {nodes:?}", span.kind)).or_insert(span.from);
        }
        for fate in trace.fates().filter(|fate| fate.fault == "hand") {
            let ends = [trace.sender(fate.message), trace.receiver(fate.message)];
            let [from, to] = ends.map(|node| trace.shown_name(node));
            all.entry(format!("{} from {from} to {to}", fate.effect)).or_insert(fate.at);
        }
        Self(all)
    }
}

/// A wrong answer's run may end before a fault that the right one goes on to face.
pub fn a_wrong_answer_faces_the_faults_of_the_right_one(sight: &Sight<'_>) -> Vec<String> {
    let (at, now) = (sight.at, sight.model.shown_now());
    let address = format!("{}/{}", at.lesson.topic.id, at.id());
    if at.moment().tried.is_empty() || FAULT_IS_THE_ANSWER.iter().any(|it| address.starts_with(it)) {
        return Vec::new();
    }
    let own = Faults::of(sight.model);
    at.lesson.recall(|right: &mut Faults| {
        if sight.stop == Stop::Answered {
            *right = own;
            return Vec::new();
        }
        at.lesson.count();
        let more = own.0.keys().filter(|fault| !right.0.contains_key(*fault));
        let fewer = right.0.iter().filter(|(fault, since)| **since < now && !own.0.contains_key(*fault));
        more.map(|fault| format!("only this answer faces {fault}"))
            .chain(fewer.map(|(fault, _)| format!("only the right answer faces {fault}")))
            .collect()
    })
}
