//! The struck safeguards of any run. The grader needs them, so this module must not depend on the model.

use lightcone_course::protocols::Protocol;
use lightcone_course::protocols::rules::{self, Safeguard};
use lightcone_course::scenes::RunSpec;

/// Returns the safeguards that `run` lacks, except for settings that are off in `protocol`'s healthy start too.
pub fn struck_in(protocol: &Protocol, run: &RunSpec) -> Vec<&'static Safeguard> {
    let all = rules::of(protocol.heading.id).map_or(&[][..], |rules| &rules.safeguards);
    let is_default = |it: &Safeguard| it.setting().is_some() && it.is_struck(&protocol.run.spec);
    all.iter().filter(|it| it.is_struck(run) && !is_default(it)).collect()
}
