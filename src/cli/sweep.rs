//! The `sweep` command, which reports the fraction of runs in which each claim holds, with a confidence
//! interval.
//!
//! Unlike in `claims`, violations do not affect the exit status. Must not depend on any particular claim.

use std::io::{self, Write};

use lightcone_course::explore::Share;
use lightcone_engine::base::Ratio;
use lightcone_engine::sim::Settings;
use lightcone_words::controls::printable;
use serde::Serialize;

use crate::batch::{Batch, Counted, Counts, Row};
use crate::cancel::Extent;
use crate::{CliError, Status, protocols, run};

/// Runs the batch and prints the results as JSON or text.
pub(crate) fn execute(
    batch: &Batch,
    json: bool,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Status, CliError> {
    let counted = batch.count();
    if json {
        write_json(batch, &counted, out)?;
    } else {
        write_text(batch, &counted, out)?;
    }
    Ok(counted.extent.conclude(Status::Done, err))
}

/// The JSON output of `sweep`.
#[derive(Serialize)]
struct Report {
    scene: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    protocol: Option<&'static str>,
    seeds: [String; 2],
    runs: u64,
    #[serde(flatten)]
    extent: Extent,
    /// The settings at the start of each run, in the same format as in an exported run.
    settings: Settings,
    claims: Vec<SweepReport>,
}

/// One claim's results. Fractions are in millionths; `low_ppm` and `high_ppm` bound the 95 % Wilson
/// confidence interval.
#[derive(Serialize)]
struct SweepReport {
    #[serde(flatten)]
    counts: Counts,
    /// Whether the claim was checked. False if the program has no assertion that could violate it.
    checked: bool,
    /// The number of the `broken` runs in which a protocol only missed its deadline.
    blocked: u64,
    kept_ppm: Option<u32>,
    low_ppm: Option<u32>,
    high_ppm: Option<u32>,
}

fn write_json(batch: &Batch, counted: &Counted, out: &mut dyn Write) -> io::Result<()> {
    let row = |row: &Row| {
        let share = if row.is_checked { row.tally.share() } else { None };
        SweepReport {
            counts: Counts::of(row),
            checked: row.is_checked,
            blocked: row.blocked,
            kept_ppm: share.map(|share| share.kept.millionths()),
            low_ppm: share.map(|share| share.low.millionths()),
            high_ppm: share.map(|share| share.high.millionths()),
        }
    };
    let report = Report {
        scene: batch.spec.scene.id,
        protocol: batch.protocol.as_ref().map(|protocol| protocol.heading.id),
        seeds: batch.seeds(),
        runs: batch.runs(),
        extent: counted.extent,
        settings: batch.spec.all_settings(),
        claims: counted.rows.iter().map(row).collect(),
    };
    serde_json::to_writer(&mut *out, &report)?;
    out.write_all(b"\n")
}

fn write_text(batch: &Batch, counted: &Counted, out: &mut dyn Write) -> io::Result<()> {
    let [first, end] = batch.seeds();
    let (title, name) = match &batch.protocol {
        Some(protocol) => (printable(&protocol.title).to_string(), protocols::name(&protocol.heading)),
        None => (run::title(&batch.spec), batch.spec.scene.id.to_owned()),
    };
    writeln!(out, "{title} ({name}), seeds {first}..{end}")?;
    if let Some(sentence) = counted.extent.sentence() {
        writeln!(out, "{sentence}")?;
    }
    let runs = counted.extent.runs_counted();
    writeln!(out, "how often each property holds in {runs} runs (95 % confidence interval)")?;
    for claim @ Row { tally, .. } in &counted.rows {
        let Some(Share { kept, low, high }) = tally.share() else { continue };
        if !claim.is_checked {
            writeln!(out, "not checked  {}", printable(&claim.says))?;
            continue;
        }
        let [kept, low, high] = [kept, low, high].map(percent);
        write!(out, "{kept:>6} % ({low} to {high})  {}", printable(&claim.says))?;
        match tally.first_broken {
            Some(seed) => writeln!(out, "  [{}, first at seed {}]", failures(claim), seed.0)?,
            None if tally.undecided > 0 => writeln!(out, "  [undecided in {}]", tally.undecided)?,
            None => writeln!(out)?,
        }
    }
    Ok(())
}

/// Says in how many runs a property was violated, and in how many it was blocked.
fn failures(row: &Row) -> String {
    match (row.tally.broken - row.blocked, row.blocked) {
        (violated, 0) => format!("violated in {violated}"),
        (0, blocked) => format!("blocked in {blocked}"),
        (violated, blocked) => format!("violated in {violated}, blocked in {blocked}"),
    }
}

/// Formats a percentage with two decimals, never rounding to 0.00 or 100.00 unless that is exact.
fn percent(share: Ratio) -> String {
    let nearest = (share.millionths() + 50) / 100;
    let hundredths =
        if share == Ratio::ZERO || share == Ratio::ONE { nearest } else { nearest.clamp(1, 9_999) };
    format!("{}.{:02}", hundredths / 100, hundredths % 100)
}

#[cfg(test)]
mod tests {
    use lightcone_course::explore::Tally;

    use super::*;

    #[test]
    fn percentages_never_round_to_0_or_100() {
        let shown =
            |held, broken| percent(Tally { held, broken, ..Tally::default() }.share().expect("runs").kept);
        assert_eq!([shown(29_999, 1), shown(9_999_999, 1), shown(30_000, 0)], ["99.99", "99.99", "100.00"]);
        assert_eq!([shown(1, 29_999), shown(1, 9_999_999), shown(0, 30_000)], ["0.01", "0.01", "0.00"]);
        assert_eq!([shown(2, 1), shown(1, 1)], ["66.67", "50.00"]);
    }
}
