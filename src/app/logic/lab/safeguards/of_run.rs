//! The struck safeguards of any run. The grader needs them, so this module must not depend on the model.

use lightcone_course::protocols::Protocol;
use lightcone_course::protocols::rules::Safeguard;
use lightcone_course::scenes::RunSpec;

use crate::state::session::schedule::{Carried, Carrier};

/// Returns the safeguards that `run` lacks, except for settings that are off in `protocol`'s healthy start too.
pub fn struck_in(protocol: &Protocol, run: &RunSpec) -> Vec<Safeguard> {
    let all = protocol.safeguards();
    let is_default = |it: &Safeguard| it.setting().is_some() && it.is_struck(&protocol.run.spec);
    all.iter().filter(|it| it.is_struck(run) && !is_default(it)).cloned().collect()
}

/// Returns `run` with the `struck` safeguards restored. Their companions stay, so that only the rules differ.
pub(super) fn restore(protocol: &Protocol, run: &RunSpec, struck: &[Safeguard]) -> Option<Carried> {
    let restored = struck.iter().try_fold(run.clone(), |run, it| it.restore(&run).ok())?;
    Some(Carrier::of(protocol, run, None).carry(restored))
}

/// Returns `run` with the text of which its algorithm is an edit and with nothing struck, unless it then suffers other faults.
pub(super) fn unedited_run(protocol: &Protocol, run: &RunSpec) -> Option<RunSpec> {
    let unedited = run.restored().with_algorithm_text(run.original_text()?)?;
    Some(Carrier::of(protocol, run, None).carry(unedited)).filter(|it| it.has_same_faults).map(|it| it.run)
}

/// Returns `run` with the `struck` safeguards restored, unless it then suffers other faults and so proves nothing.
pub(crate) fn restored_run(protocol: &Protocol, run: &RunSpec, struck: &[Safeguard]) -> Option<RunSpec> {
    restore(protocol, run, struck).filter(|it| it.has_same_faults).map(|it| it.run)
}
