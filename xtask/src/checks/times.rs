//! Measures processor time, and prints the table with which `.ci/run` ends.
//!
//! The script and every xtask process append to the log that [`LOG`] names. A row has a name and the elapsed, user
//! and system seconds, separated by tabs. The script copies the first line of `/proc/stat` at its start and its end.
//! Any other line is a note. Only Linux reports processor time here.

use std::io::Write as _;
use std::{env, fs};

use crate::{TaskResult, say};

/// The environment variable with the log's path.
pub const LOG: &str = "LIGHTCONE_TIMES";

/// The unit of the times in `/proc`, which is fixed by Linux's interface.
const TICKS_PER_SECOND: f64 = 100.0;

/// Measures the elapsed time, and the processor time of this process and of the children that it waits for.
pub struct Meter {
    watch: say::Stopwatch,
    start: [f64; 2],
}

impl Meter {
    /// Starts measuring.
    pub fn start() -> Self {
        Self { watch: say::Stopwatch::start(), start: processor_seconds() }
    }

    /// Appends a row to the log, if there is one. Returns the elapsed seconds.
    pub fn record(&self, name: &str) -> u64 {
        let ([user, system], elapsed) = (processor_seconds(), self.watch.seconds());
        append(&format!("{name}\t{elapsed}\t{:.0}\t{:.0}", user - self.start[0], system - self.start[1]));
        elapsed
    }
}

/// Prints `line` now, and again below the table.
pub fn note(line: &str) {
    say::line(&format!("    {line}"));
    append(line);
}

fn append(line: &str) {
    // The parts in unit tests are made up.
    let Some(path) = env::var_os(LOG).filter(|_| !cfg!(test)) else { return };
    let file = fs::File::options().create(true).append(true).open(path);
    if let Err(why) = file.and_then(|mut file| file.write_all(format!("{line}\n").as_bytes())) {
        say::warning(&format!("cannot write the file in {LOG}: {why}"));
    }
}

/// Returns the user and system time so far, or zeros if they are unknown.
fn processor_seconds() -> [f64; 2] {
    fs::read_to_string("/proc/self/stat").ok().and_then(|stat| parse_stat(&stat)).unwrap_or_default()
}

fn parse_stat(stat: &str) -> Option<[f64; 2]> {
    // The program's name, in parentheses, may contain spaces.
    let fields = stat.rsplit_once(')')?.1.split_whitespace().skip(11).take(4);
    let ticks: Vec<f64> = fields.map(|field| field.parse().ok()).collect::<Option<_>>()?;
    let [user, system, children_user, children_system] = ticks[..] else { return None };
    Some([user + children_user, system + children_system].map(|ticks| ticks / TICKS_PER_SECOND))
}

/// Prints the log as a table. This is the entry point of `xtask times`.
///
/// # Errors
/// Fails if there is no log.
pub fn print() -> TaskResult {
    let path = env::var_os(LOG).ok_or("this command is only for `.ci/run`.")?;
    let log = fs::read_to_string(path).map_err(|why| format!("cannot read the file in {LOG}: {why}"))?;
    say::step("Processor time of each compilation and part, largest first");
    table(&log).iter().for_each(|line| say::line(&format!("    {line}")));
    Ok(())
}

fn table(log: &str) -> Vec<String> {
    let (mut rows, mut notes) = (Vec::new(), Vec::new());
    for line in log.lines().filter(|line| busy_seconds(line).is_none()) {
        let (name, numbers) = line.split_once('\t').unwrap_or((line, ""));
        match Vec::from_iter(numbers.split('\t').filter_map(|number| number.parse::<f64>().ok()))[..] {
            [elapsed, user, system] => rows.push((name, user + system, elapsed)),
            _ => notes.push(line.to_owned()),
        }
    }
    rows.sort_by(|one, other| other.1.total_cmp(&one.1));
    let total: f64 = rows.iter().map(|row| row.1).sum();
    let mut lines = vec![format!("{:18} {:>9} {:>9}", "", "processor", "elapsed")];
    lines
        .extend(rows.iter().map(|(name, used, elapsed)| format!("{name:18} {used:>7.0} s {elapsed:>7.0} s")));
    lines.push(format!("{:18} {total:>7.0} s", "total"));
    if let [start, end] = Vec::from_iter(log.lines().filter_map(busy_seconds))[..] {
        // Chromium does not wait for its renderers, so no row has their time.
        lines.push(format!("{:18} {:>7.0} s, with the browsers' renderers", "whole machine", end - start));
    }
    lines.extend(notes);
    lines
}

/// Parses the first line of `/proc/stat`, and returns the user and system time of all processors.
fn busy_seconds(line: &str) -> Option<f64> {
    let ticks = line.strip_prefix("cpu ")?.split_whitespace().take(3).map(|ticks| ticks.parse::<f64>().ok());
    Some(ticks.sum::<Option<f64>>()? / TICKS_PER_SECOND)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn processor_time_includes_the_children() {
        assert_eq!(
            parse_stat("7 (a b) c) R 1 7 7 0 -1 4 9 0 0 0 100 200 1000 2000 20 0"),
            Some([11.0, 22.0])
        );
        assert_eq!(parse_stat("7 (a) R 1"), None);
    }

    #[test]
    fn table_has_the_largest_row_first_and_then_the_total_and_the_notes() {
        let lines = table(
            "cpu  100 0 0 7\nformat\t3\t2\t0\nscreens: 5 page loads\nscreens\t60\t90\t20\ncpu  9100 1000 5000 9\n",
        );
        let words =
            Vec::from_iter(lines.iter().map(|line| Vec::from_iter(line.split_whitespace()).join(" ")));
        let expected = [
            "processor elapsed",
            "screens 110 s 60 s",
            "format 2 s 3 s",
            "total 112 s",
            "whole machine 150 s, with the browsers' renderers",
            "screens: 5 page loads",
        ];
        assert_eq!(words, expected);
    }
}
