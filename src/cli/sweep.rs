//! `sweep`: in which share of a batch of runs each claim of a scene was kept, and how sure that is.
//!
//! It reports and does not judge: see `claims` for that. Must not know what is claimed.

use std::io::{self, Write};

use lightcone_course::explore::{Share, Tally};
use lightcone_course::scenes::Claim;
use lightcone_course::scenes::sandbox::Review;
use lightcone_engine::base::Ratio;
use lightcone_engine::sim::Settings;
use serde::Serialize;

use crate::batch::{Batch, Counted, Counts};
use crate::cancel::Extent;
use crate::{Status, Stop};

/// Counts and prints, as one JSON object or as lines for a person.
pub(crate) fn carry_out(
    batch: &Batch,
    json: bool,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Status, Stop> {
    let counted = batch.count();
    if json {
        write_json(batch, &counted, out)?;
    } else {
        write_text(batch, &counted, out)?;
    }
    Ok(counted.extent.conclude(Status::Done, err))
}

/// What is printed.
#[derive(Serialize)]
struct Report {
    scene: &'static str,
    seeds: [String; 2],
    runs: u64,
    #[serde(flatten)]
    extent: Extent,
    /// Those in force at the start, as in an exported run.
    settings: Settings,
    claims: Vec<Row>,
}

/// Shares are in millionths. `low` and `high` are the ends of Wilson's interval at 95 %.
#[derive(Serialize)]
struct Row {
    #[serde(flatten)]
    counts: Counts,
    /// False where a program has no assertion that could break the claim.
    checked: bool,
    kept_ppm: Option<u32>,
    low_ppm: Option<u32>,
    high_ppm: Option<u32>,
}

fn write_json(batch: &Batch, counted: &Counted, out: &mut dyn Write) -> io::Result<()> {
    let review = Review::of(&batch.spec);
    let row = |(claim, tally): &(&'static Claim, Tally)| {
        let share = tally.share();
        Row {
            counts: Counts::of(claim, tally),
            checked: review.checks(claim.id) || tally.broken > 0,
            kept_ppm: share.map(|share| share.kept.millionths()),
            low_ppm: share.map(|share| share.low.millionths()),
            high_ppm: share.map(|share| share.high.millionths()),
        }
    };
    let report = Report {
        scene: batch.spec.scene.id,
        seeds: batch.seeds(),
        runs: batch.runs(),
        extent: counted.extent,
        settings: batch.spec.all_settings(),
        claims: counted.claims.iter().map(row).collect(),
    };
    serde_json::to_writer(&mut *out, &report)?;
    out.write_all(b"\n")
}

fn write_text(batch: &Batch, counted: &Counted, out: &mut dyn Write) -> io::Result<()> {
    let [first, end] = batch.seeds();
    let scene = batch.spec.scene;
    writeln!(out, "{} ({}), seeds {first}..{end}", scene.title, scene.id)?;
    if let Some(sentence) = counted.extent.sentence() {
        writeln!(out, "{sentence}")?;
    }
    let runs = counted.extent.runs_counted();
    writeln!(out, "share of the {runs} runs that kept each claim, with its interval at 95 %")?;
    let review = Review::of(&batch.spec);
    for (claim, tally) in &counted.claims {
        let Some(Share { kept, low, high }) = tally.share() else { continue };
        if !review.checks(claim.id) && tally.broken == 0 {
            writeln!(out, "not checked  {}", claim.says)?;
            continue;
        }
        let [kept, low, high] = [kept, low, high].map(percent);
        write!(out, "{kept:>6} % ({low} to {high})  {}", claim.says)?;
        match tally.first_broken {
            Some(seed) => writeln!(out, "  [broken in {}, first at seed {}]", tally.broken, seed.0)?,
            None if tally.undecided > 0 => writeln!(out, "  [never decided in {}]", tally.undecided)?,
            None => writeln!(out)?,
        }
    }
    Ok(())
}

/// A percentage with two decimals. Only none is 0.00, and only all is 100.00.
fn percent(share: Ratio) -> String {
    let nearest = (share.millionths() + 50) / 100;
    let hundredths =
        if share == Ratio::ZERO || share == Ratio::ONE { nearest } else { nearest.clamp(1, 9_999) };
    format!("{}.{:02}", hundredths / 100, hundredths % 100)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_all_is_100_and_only_none_is_0() {
        let shown =
            |held, broken| percent(Tally { held, broken, ..Tally::default() }.share().expect("runs").kept);
        assert_eq!([shown(29_999, 1), shown(9_999_999, 1), shown(30_000, 0)], ["99.99", "99.99", "100.00"]);
        assert_eq!([shown(1, 29_999), shown(1, 9_999_999), shown(0, 30_000)], ["0.01", "0.01", "0.00"]);
        assert_eq!([shown(2, 1), shown(1, 1)], ["66.67", "50.00"]);
    }
}
