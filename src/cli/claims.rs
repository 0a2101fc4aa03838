//! The `claims` command, which checks a scene's claims with one run per seed.
//!
//! An ordinary claim must hold in every requested run, whether its scope is one run or all runs. A rate claim
//! must hold in at least its stated fraction of the runs, and is not judged on a single run. Must not depend
//! on any particular claim.

use std::io::{self, Write};

use lightcone_course::explore::Judgement;
use lightcone_course::scenes::Scope;
use serde::Serialize;

use crate::batch::{Batch, Counts, Row};
use crate::cancel::Extent;
use crate::{CliError, Status, say};

/// Runs the batch and prints the tallies as JSON. Returns `Failed` if a claim is violated or undecided.
pub(crate) fn execute(batch: &Batch, out: &mut dyn Write, err: &mut dyn Write) -> Result<Status, CliError> {
    let counted = batch.count();
    let row = |claim: &Row| ClaimReport {
        counts: Counts::of(claim),
        holds: match claim.tally.judge(claim.scope) {
            Judgement::Holds => Some(true),
            Judgement::Broken => Some(false),
            Judgement::Undecided | Judgement::NotJudged => None,
        },
    };
    let report = Report {
        scene: batch.spec.scene.id,
        seeds: batch.seeds(),
        runs: batch.runs(),
        extent: counted.extent,
        claims: counted.rows.iter().map(row).collect(),
    };
    serde_json::to_writer(&mut *out, &report).map_err(io::Error::from)?;
    out.write_all(b"\n")?;
    let mut status = Status::Done;
    for claim in &counted.rows {
        if let Some(sentence) = complaint(batch, claim) {
            say(err, &sentence);
            status = Status::Failed;
        }
    }
    Ok(counted.extent.conclude(status, err))
}

/// The JSON output of `claims`.
#[derive(Serialize)]
struct Report {
    scene: &'static str,
    seeds: [String; 2],
    runs: u64,
    #[serde(flatten)]
    extent: Extent,
    claims: Vec<ClaimReport>,
}

#[derive(Serialize)]
struct ClaimReport {
    #[serde(flatten)]
    counts: Counts,
    holds: Option<bool>,
}

/// Returns the diagnostic for a violated or undecided claim, or `None` for any other claim.
fn complaint(batch: &Batch, claim: &Row) -> Option<String> {
    let (says, tally) = (&claim.says, &claim.tally);
    match tally.judge(claim.scope) {
        Judgement::Holds | Judgement::NotJudged => None,
        Judgement::Broken => {
            let how = match (claim.scope, tally.share()) {
                (Scope::Rate(min), Some(share)) => {
                    format!("holds in {} of the runs, which is less than the required {min}", share.kept)
                }
                (Scope::Rate(_) | Scope::ThisRun | Scope::EveryRun, _) => "violated".to_owned(),
            };
            // A claim can fail by never becoming true, with no violating run. Any seed shows that, so use the
            // first.
            let seed = tally.first_broken.map_or(batch.seeds.start, |seed| seed.0);
            Some(format!("{how}: {says:?}; see `lightcone run {} --seed {seed}`", batch.spec.scene.id))
        }
        Judgement::Undecided => Some(format!(
            "undecided at the end of {}: {says:?}",
            crate::counted(tally.undecided, "run", "runs")
        )),
    }
}
