//! `check`: which consistency levels a history of operations keeps.

mod input;
mod reasons;
mod report;

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use lightcone_analysis::history::{Budget, Level};
use lightcone_formats::Execution;

use crate::waiting::Waiting;
use crate::{Status, Stop};
use report::Report;

/// The arguments of `check`.
#[derive(Debug, clap::Args)]
pub(crate) struct Order {
    /// A history of Jepsen (EDN, JSON or its log), lines such as `P1: W(x)1 R(x)2`, or what `lightcone run --json`
    /// printed; - is standard input. Several are judged one by one
    #[arg(value_name = "HISTORY", required = true)]
    histories: Vec<PathBuf>,
    /// What a history must keep for status 0; it is judged and printed first. One of linearizable (the default),
    /// sequential, causal, writes-follow-reads, monotonic-writes, monotonic-reads, read-your-writes; for transactions one
    /// of strictly-serializable (the default), serializable, snapshot-isolation, read-committed
    #[arg(long, value_name = "LEVEL")]
    level: Option<String>,
    /// Give the verdict on that level alone: no other level, and no search for the operations that break it
    #[arg(long)]
    only: bool,
    /// What every key holds at first, nil for nothing. Without it that is nothing, or 0 where 0 was read before it was written
    #[arg(long, value_name = "VALUE", allow_hyphen_values = true)]
    initial: Option<String>,
    /// Take a compare-and-set that failed without an :error to say that the key held another value. Without this, :fail
    /// says only that it did not happen, as in Jepsen
    #[arg(long)]
    strict_cas: bool,
    /// Judge the history although this field of its entries looks like a key or a value; may be repeated
    #[arg(long, value_name = "NAME")]
    ignore_field: Vec<String>,
    /// Print one JSON object for each history, on a line of its own
    #[arg(long)]
    json: bool,
}

impl Order {
    pub(crate) fn carry_out(self, out: &mut dyn Write, err: &mut dyn Write) -> Result<Status, Stop> {
        let wanted = self.level.as_deref().map(level).transpose()?;
        let mut is_kept = true;
        let mut refused = Vec::new();
        for file in &crate::wildcards::expand(&self.histories) {
            match self.judge_file(file, wanted, out, err) {
                Ok(holds) => is_kept &= holds,
                // The others are judged all the same.
                Err(Stop::Refused(why)) => refused.push(why),
                Err(stop) => return Err(stop),
            }
        }
        match (refused.is_empty(), is_kept) {
            (false, _) => Err(Stop::Refused(refused.join("\n"))),
            (true, true) => Ok(Status::Done),
            (true, false) => Ok(Status::Failed),
        }
    }

    /// Whether all histories of a file keep the level.
    fn judge_file(
        &self,
        file: &Path,
        wanted: Option<Level>,
        out: &mut dyn Write,
        err: &mut dyn Write,
    ) -> Result<bool, Stop> {
        let import = input::import(file)?;
        let mut is_kept = true;
        for execution in &import.executions {
            let name = match import.executions.len() {
                1 => file.display().to_string(),
                _ => format!("{}, {}", file.display(), execution.name),
            };
            if import.format == "jepsen" {
                input::check_entries(&name, execution)?;
            }
            is_kept &= self.judge(name, execution, wanted, out, err)?;
        }
        Ok(is_kept)
    }

    fn judge(
        &self,
        name: String,
        execution: &Execution,
        wanted: Option<Level>,
        out: &mut dyn Write,
        err: &mut dyn Write,
    ) -> Result<bool, Stop> {
        let history = input::history(self, &name, execution)?;
        let levels = history.levels();
        let asked = wanted.unwrap_or(levels[0]);
        if !levels.contains(&asked) {
            let has = if levels == Level::ISOLATION { "has transactions" } else { "has no transactions" };
            return Err(Stop::Refused(format!("--level: {name} {has}; choose {}", ids(levels))));
        }
        let mut report = Report::new(name, &history, execution, asked);
        report.warn(err);
        with_progress(asked.id(), Budget::MAX_VERDICT, err, |budget| report.judge_asked(budget));
        if !self.json {
            report.print_verdict(out)?;
            out.flush()?;
        }
        let is_kept = report.is_kept();
        if !self.only {
            with_progress("the other levels", Budget::MAX_DETAILS, err, |budget| {
                report.judge_rest(self.json, budget);
            });
        }
        if self.json {
            serde_json::to_writer(&mut *out, &report).map_err(io::Error::from)?;
            writeln!(out)?;
        } else {
            report.print_rest(self.only, out)?;
        }
        out.flush()?;
        Ok(is_kept)
    }
}

/// Runs `work` within a budget, and shows on a terminal how much of that is spent.
fn with_progress(what: &str, limit: u64, err: &mut dyn Write, work: impl FnOnce(&mut Budget<'_>)) {
    let mut waiting = Waiting::new(err);
    let mut tell = |spent: u64| {
        waiting.tell(|_| format!("judging {what}: {} % of the work limit", (spent * 100 / limit).min(100)));
    };
    work(&mut Budget::with_progress(limit, &mut tell));
    waiting.end();
}

fn level(id: &str) -> Result<Level, Stop> {
    Level::named(id).ok_or_else(|| {
        let (plain, isolation) = (ids(&Level::OPERATIONS), ids(&Level::ISOLATION));
        Stop::Refused(format!("--level: there is no level {id:?}; choose {plain}, {isolation}"))
    })
}

fn ids(levels: &[Level]) -> String {
    levels.iter().map(|level| level.id()).collect::<Vec<_>>().join(", ")
}
