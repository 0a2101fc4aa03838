//! The `search` command on one of the Lab's protocols.

use std::io::{self, Write};
use std::num::NonZero;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use lightcone_app::lab::address::{self, AddressedRun};
use lightcone_app::lab::search;
use lightcone_app::matrix::thousands;
use lightcone_app::route::{ProtocolRoute, ProtocolRun, Route};
use lightcone_course::protocols::Protocol;
use lightcone_course::protocols::search::{Attempt, Failure, Question, Search, Worker};
use lightcone_course::scenes::RunSpec;
use lightcone_diagram::Theme;
use lightcone_engine::base::Seed;
use serde_json::{Value, json};

use crate::run::{Output, RunCommand, Shared, Until};
use crate::waiting::Waiting;
use crate::{CliError, Status, cancel, say, values};

/// The number of attempts that the threads make before the results are read. Most searches end within the first few.
const FIRST_BATCH: u64 = 64;
const MAX_BATCH: u64 = 2_048;

const NO_PROTOCOL: &str = "this is not the address of a protocol; copy one from the Lab, such as #home/paxos";

/// The validated arguments of `search` on a protocol.
#[derive(Debug)]
pub(crate) struct ProtocolSearch {
    pub(crate) question: Question,
    pub(crate) json: bool,
    pub(crate) svg: Option<PathBuf>,
}

/// Returns the run and the protocol of the value of `--link`.
pub(crate) fn read_address(text: &str) -> Result<(RunSpec, Option<Arc<Protocol>>), CliError> {
    let refused = |why: &str| CliError::Refused(format!("--link: {why}"));
    let route = Route::protocol_in(text).ok_or_else(|| refused(NO_PROTOCOL))?;
    let AddressedRun { link, protocol } = address::resolve(&route).map_err(|why| refused(&why))?;
    Ok((link.spec, protocol))
}

/// Validates the values of `--property`, `--seed` and `--runs`.
pub(crate) fn question(
    protocol: Option<Arc<Protocol>>,
    run: RunSpec,
    [property, seed, runs]: [Option<&str>; 3],
) -> Result<Question, CliError> {
    let Some(protocol) = protocol.filter(|it| it.deadline().is_some()) else {
        return Err(CliError::Refused(format!("--link: {NO_PROTOCOL}")));
    };
    let mut question = search::question(&protocol, run, None);
    if let Some(given) = property {
        let all = protocol.property_names();
        let Some((_, id)) = all.iter().find(|(name, id)| name.eq_ignore_ascii_case(given) || *id == given)
        else {
            let ids = Vec::from_iter(all.iter().map(|it| it.1)).join(", ");
            return Err(CliError::Refused(format!(
                "--property: there is no property {given:?}; choose one of {ids}"
            )));
        };
        question.property = Some(*id);
    }
    if let Some(text) = seed {
        question.seed = Seed(values::whole("--seed", text)?);
    }
    if let Some(text) = runs {
        question.budget = values::whole("--runs", text)?;
    }
    if question.budget == 0 {
        return Err(CliError::Refused("--runs: a search needs at least 1 run; try --runs 100000".to_owned()));
    }
    Ok(question)
}

impl ProtocolSearch {
    pub(crate) fn execute(&self, out: &mut dyn Write, err: &mut dyn Write) -> Result<Status, CliError> {
        let search = self.finish(err);
        let (failure, tried) = (search.failure(), search.tried());
        let (result, status) = match failure {
            Some(_) => ("counterexample", Status::Failed),
            None if search.is_over() => ("none-found", Status::Done),
            None => ("cancelled", Status::Cancelled),
        };
        let says = search::summary(&self.question, failure.as_ref(), tried);
        match (&self.svg, &failure) {
            (Some(file), Some(failure)) => {
                let svg = Output::Svg(file.clone(), lightcone_app::figure::WIDTH, Theme::Light);
                self.print_run(failure, svg, out, err)?;
            }
            (Some(file), None) => {
                say(err, &format!("there is no counterexample to draw, so {file:?} was not written"));
            }
            (None, _) => {}
        }
        let heading = self.question.protocol.heading;
        if self.json {
            let report = json!({
                "protocol": heading.id,
                "settings": self.question.run.all_settings(),
                "result": result,
                "says": says,
                "runs": { "single": tried.single, "random": tried.random, "overruled": tried.overruled },
                "counterexample": failure.map(|it| self.describe(&it)),
            });
            serde_json::to_writer(&mut *out, &report).map_err(io::Error::from)?;
            writeln!(out)?;
            return Ok(status);
        }
        writeln!(out, "{says}")?;
        if let Some(failure) = &failure {
            for action in search::actions(&self.question.protocol, &failure.run) {
                writeln!(out, "  {action}")?;
            }
            self.print_run(failure, Output::Text, out, err)?;
            self.print_run(failure, Output::Summary, out, err)?;
        }
        Ok(status)
    }

    /// Runs the search on all cores, until it ends or Ctrl-C is pressed.
    fn finish(&self, err: &mut dyn Write) -> Search {
        cancel::listen();
        let (mut search, mut waiting) = (Search::new(&self.question), Waiting::new(err));
        while !search.is_over() && !cancel::was_asked() {
            let first = search.attempts();
            let end = (first + first.clamp(FIRST_BATCH, MAX_BATCH)).min(search.limit());
            for attempt in attempts(&self.question, first, end) {
                if !search.is_over() {
                    search.take(attempt);
                }
                while search.is_shrinking() {
                    search.advance();
                }
            }
            let [done, all] = [search.attempts(), search.limit()].map(thousands);
            let goal = search::progress(search.goal());
            waiting.report_progress(|_| format!("{goal} {done} of at most {all} runs"));
        }
        waiting.end();
        search
    }

    /// Prints the run as the `run` command would.
    fn print_run(
        &self,
        failure: &Failure,
        output: Output,
        out: &mut dyn Write,
        err: &mut dyn Write,
    ) -> Result<Status, CliError> {
        let shared = Some(Shared::of_protocol(self.question.protocol.clone(), &failure.run));
        RunCommand { spec: failure.run.clone(), shared, until: Until::End, output, program: None }
            .execute(out, err)
    }

    fn describe(&self, failure: &Failure) -> Value {
        let protocol = &self.question.protocol;
        let link = address::link_to_end(protocol, failure.run.clone()).write();
        let run = Some(ProtocolRun::Link(link.trim_start_matches('#').to_owned()));
        json!({
            "property": failure.property,
            "is_blocked": failure.is_blocked,
            "faults": failure.faults,
            "actions": search::actions(protocol, &failure.run),
            "is_due_to_struck_rule": failure.is_due_to_struck_rule,
            "link": ProtocolRoute { run, ..ProtocolRoute::bare(protocol.heading.id) }.to_fragment(),
        })
    }
}

/// Makes the attempts from `first` to before `end` on all cores, and returns their results in order.
fn attempts(question: &Question, first: u64, end: u64) -> Vec<Attempt> {
    let next = AtomicU64::new(first);
    let work = || {
        let (worker, mut done) = (Worker::new(question), Vec::new());
        loop {
            let number = next.fetch_add(1, Ordering::Relaxed);
            if number >= end {
                return done;
            }
            done.push((number, worker.attempt(number)));
        }
    };
    let mut all = Vec::new();
    std::thread::scope(|scope| {
        let cores = std::thread::available_parallelism().map_or(1, NonZero::get);
        for thread in Vec::from_iter((0..cores).map(|_| scope.spawn(work))) {
            all.extend(thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
        }
    });
    all.sort_unstable_by_key(|it| it.0);
    all.into_iter().map(|it| it.1).collect()
}
