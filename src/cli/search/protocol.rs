//! The `search` command on one of the Lab's protocols.

use std::io::{self, Write};
use std::num::NonZero;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use lightcone_app::lab::address::{self, AddressedRun};
use lightcone_app::lab::search;
use lightcone_app::matrix::thousands;
use lightcone_app::route::Route;
use lightcone_course::protocols::Protocol;
use lightcone_course::protocols::search::{Attempt, Failure, Question, Search, Worker};
use lightcone_course::scenes::RunSpec;
use lightcone_diagram::Theme;
use lightcone_engine::base::Seed;
use lightcone_words::controls::{Escaping, printable};
use serde_json::{Value, json};

use crate::run::{Output, RunCommand, Shared, Until};
use crate::waiting::Waiting;
use crate::{CliError, Status, cancel, say, values};

/// The number of attempts that the threads make before the results are read. Most searches end within the first few.
const FIRST_BATCH: u64 = 64;
const MAX_BATCH: u64 = 2_048;

/// The number of steps that are drawn of a blocked run, which may repeat itself until its deadline.
const BLOCKED_STEPS: u64 = 60;

const NO_PROTOCOL: &str = "this is not the address of a protocol; copy one from the Lab, such as #home/paxos";

/// The validated arguments of `search` on a protocol.
#[derive(Debug)]
pub(crate) struct ProtocolSearch {
    pub(crate) question: Question,
    pub(crate) json: bool,
    pub(crate) svg: Option<PathBuf>,
    /// The number by which the budget is divided for each rule, if each is to be struck out in turn.
    pub(crate) rule_share: Option<u64>,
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
        let Some((_, id)) = all.iter().find(|(name, id)| name.eq_ignore_ascii_case(given) || **id == given)
        else {
            let ids = Vec::from_iter(all.iter().map(|it| it.1.as_str())).join(", ");
            return Err(CliError::Refused(format!(
                "--property: there is no property {given:?}; choose one of {ids}"
            )));
        };
        question.property = Some((*id).clone());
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
        let coverage = search.coverage();
        let (result, status) = match failure {
            Some(_) => ("counterexample", Status::Failed),
            None if !search.is_over() => ("cancelled", Status::Cancelled),
            None if coverage.as_ref().is_some_and(|it| !it.never_held.is_empty()) => {
                ("never-held", Status::Failed)
            }
            None => ("none-found", Status::Done),
        };
        if let Some(share) = self.rule_share {
            if status == Status::Done {
                let question =
                    Question { budget: self.question.budget.div_ceil(share), ..self.question.clone() };
                return super::each_rule::print(&question, self.json, out, err);
            }
            say(err, "no rule was struck out, because the search must first pass with all of them");
        }
        let says = search::conclusion(&search, failure.as_ref());
        match (&self.svg, &failure) {
            (Some(file), Some(failure)) => {
                let svg = Output::Svg(file.clone(), lightcone_app::figure::WIDTH, Theme::Light);
                self.print_run(failure, Until::End, svg, out, err)?;
            }
            (Some(file), None) => {
                say(err, &format!("there is no counterexample to draw, so {file:?} was not written"));
            }
            (None, _) => {}
        }
        let heading = self.question.protocol.heading;
        if self.json {
            let mut report = json!({
                "protocol": heading.id,
                "settings": self.question.run.all_settings(),
                "result": result,
                "says": says,
                "runs": { "single": tried.single, "random": tried.random, "overruled": tried.overruled },
                "counterexample": failure.map(|it| describe(&self.question.protocol, &it)),
            });
            if let Some(coverage) = coverage {
                report["never_held"] = json!(coverage.never_held);
                report["lines_never_run"] = json!(coverage.never_run);
            }
            serde_json::to_writer(Escaping(&mut *out), &report).map_err(io::Error::from)?;
            writeln!(out)?;
            return Ok(status);
        }
        writeln!(out, "{}", printable(&says))?;
        if let Some(failure) = &failure {
            for action in search::actions(&self.question.protocol, &failure.run) {
                writeln!(out, "  {}", printable(&action))?;
            }
            let steps = self.question.protocol.outcome(&failure.run).engine().turns();
            if failure.is_blocked && steps > BLOCKED_STEPS {
                self.print_run(failure, Until::Turns(BLOCKED_STEPS), Output::Text, out, err)?;
                writeln!(
                    out,
                    "These are the first {BLOCKED_STEPS} of {steps} steps. The link opens them all."
                )?;
            } else {
                self.print_run(failure, Until::End, Output::Text, out, err)?;
            }
            self.print_run(failure, Until::End, Output::Summary, out, err)?;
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
        until: Until,
        output: Output,
        out: &mut dyn Write,
        err: &mut dyn Write,
    ) -> Result<Status, CliError> {
        let shared = Some(Shared::of_protocol(self.question.protocol.clone(), &failure.run));
        RunCommand { spec: failure.run.clone(), shared, until, output, program: None }.execute(out, err)
    }
}

/// Returns the JSON form of `failure`.
pub(super) fn describe(protocol: &Protocol, failure: &Failure) -> Value {
    json!({
        "property": failure.property,
        "is_blocked": failure.is_blocked,
        "faults": failure.faults,
        "actions": search::actions(protocol, &failure.run),
        "is_due_to_struck_rule": failure.is_due_to_struck_rule,
        "link": address::of_run(protocol, &failure.run),
    })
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
