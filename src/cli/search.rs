//! The `search` command, which finds and explains a run that violates a claim. It uses the same search as the
//! browser.

mod calls;
mod each_rule;
mod orders;
pub(crate) mod protocol;

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use lightcone_app::matrix::thousands;
use lightcone_app::{Counterexample, FORMAT, Link, figure};
use lightcone_course::explore::every_order::DRAWN;
use lightcone_course::explore::searcher::random_faults::RandomFaults;
use lightcone_course::explore::searcher::{self, Searched, Searcher};
use lightcone_course::lesson::Until;
use lightcone_course::scenes::sandbox::Review;
use lightcone_course::scenes::sandbox::turns::{TurnKind, Turns};
use lightcone_course::scenes::{self, Claim, RunSpec};
use lightcone_diagram::Theme;
use lightcone_engine::sim::{Engine, Position, Settings};
use serde::Serialize;

use crate::run::write_file;
use crate::waiting::Waiting;
use crate::{CliError, Status, cancel, names, say, values};
use calls::Call;

/// Number of states expanded between checks for Ctrl-C.
const SLICE: usize = 256;

/// The validated arguments of `search`.
#[derive(Debug)]
pub(crate) struct SearchCommand {
    pub(crate) spec: RunSpec,
    /// Maximum total number of turns when searching a program, or `None` for the default.
    pub(crate) turns: Option<u64>,
    pub(crate) json: bool,
    pub(crate) svg: Option<PathBuf>,
    /// Whether to print every step of a counterexample, with the source lines that ran.
    pub(crate) all_steps: bool,
    /// Path of the user's sandbox program, or `None` without `--program`.
    pub(crate) program: Option<PathBuf>,
    /// The value of `--moves` (empty by default), or `None` without `--orders`.
    pub(crate) moves: Option<String>,
    /// Whether the command fails unless the search proves that no counterexample exists.
    pub(crate) prove: bool,
}

/// The result of `search`, printed as text or JSON.
#[derive(Serialize)]
struct Report {
    scene: &'static str,
    settings: Settings,
    /// The outcome of the search: `counterexample`, `proven`, `none-found` or `cancelled`.
    result: &'static str,
    /// Whether the result is `proven`.
    proved: bool,
    /// Whether the search found no failure only within a limit that it added, which proves nothing.
    limited: bool,
    /// A human-readable description of the result.
    says: String,
    states: usize,
    max_states: usize,
    bounds: String,
    /// The handlers of a program that never ran in a search which has ended without a failure.
    never_ran: Vec<String>,
    counterexample: Option<Found>,
}

#[derive(Serialize)]
pub(crate) struct Found {
    claim: &'static str,
    says: &'static str,
    turns: usize,
    /// Number of final moves that repeat for ever, or `None` if the run is finite.
    #[serde(skip_serializing_if = "Option::is_none")]
    lap: Option<usize>,
    /// Whether the search showed that no shorter counterexample exists within its bounds.
    is_shortest: bool,
    pub(crate) narration: Vec<Sentence>,
    /// The full explanation of a program's failure, including the handler calls that `narration` omits.
    pub(crate) story: Vec<Step>,
    pub(crate) link: String,
    /// A text diagram of the run for the terminal.
    #[serde(skip)]
    drawing: String,
}

#[derive(Serialize)]
pub(crate) struct Sentence {
    pub(crate) turn: u64,
    pub(crate) text: String,
}

#[derive(Serialize)]
pub(crate) struct Step {
    turn: u64,
    /// The number of the move that this step describes, or `None` without `--orders`. It can differ from
    /// `turn`, which does not count losses, duplications or restarts.
    #[serde(rename = "move", skip_serializing_if = "Option::is_none")]
    nth_move: Option<usize>,
    event: u32,
    text: String,
    /// Whether this step of the counterexample is printed even without `--all-steps`.
    is_main: bool,
    /// The handler calls that this step describes, or the check that failed.
    calls: Vec<Call>,
}

/// Returns an error unless `id` names a searchable scene.
pub(crate) fn check_scene(id: &str) -> Result<(), CliError> {
    names::check_not_misplaced(id)?;
    match scenes::find(id) {
        Some(scene) if searcher::is_searchable(scene) => Ok(()),
        _ => Err(unsearchable(id)),
    }
}

/// Parses `text`, the value of `--turns`. Fails if `--turns` or `--seed` is given for a built-in scene, whose
/// search is not random.
pub(crate) fn turns(spec: &RunSpec, has_seed: bool, text: Option<&str>) -> Result<Option<u64>, CliError> {
    if spec.program().is_none() && (has_seed || text.is_some()) {
        let id = spec.scene.id;
        return Err(CliError::Refused(format!(
            "--seed and --turns apply only with --program; the search of {id} is not random, so leave them \
             out"
        )));
    }
    match text.map(|text| values::whole("--turns", text)).transpose()? {
        Some(0) => {
            Err(CliError::Refused("--turns: a search needs at least 1 step; try --turns 1000000".to_owned()))
        }
        turns => Ok(turns),
    }
}

fn unsearchable(id: &str) -> CliError {
    let protocols =
        Vec::from_iter(lightcone_course::protocols::headings().iter().map(crate::protocols::name));
    let scenes = scenes::ALL.iter().filter(|it| searcher::is_searchable(it)).map(|it| it.id);
    let ids = Vec::from_iter(scenes.chain(protocols.iter().map(String::as_str)));
    CliError::Refused(format!("{id:?} is not a searchable simulation; {}", names::advice(id, &ids)))
}

impl SearchCommand {
    pub(crate) fn execute(&self, out: &mut dyn Write, err: &mut dyn Write) -> Result<Status, CliError> {
        let scene = self.spec.scene;
        let mut orders =
            self.moves.as_ref().map(|moves| orders::AllOrders::new(&self.spec, moves)).transpose()?;
        let mut other: Box<dyn Searcher>;
        let search: &mut dyn Searcher = match (&mut orders, self.turns) {
            (Some(orders), _) => orders,
            (None, Some(turns)) => &mut RandomFaults::new(&self.spec, turns, None),
            (None, None) => {
                other = searcher::start(&self.spec)?.ok_or_else(|| unsearchable(scene.id))?;
                &mut *other
            }
        };
        let searched = finish(search, err);
        let unchecked = Review::of(&self.spec).empty_search();
        let (result, status) = match searched {
            Some(Searched::Counterexample { .. }) => ("counterexample", Status::Failed),
            Some(Searched::Proven) if unchecked.is_none() => ("proven", Status::Done),
            Some(_) => ("none-found", if self.prove { Status::Failed } else { Status::Done }),
            None => ("cancelled", Status::Cancelled),
        };
        let (states, max_states, bounds) = (search.states(), search.cap(), search.bounds());
        let plain = sentence(searched.as_ref(), search);
        let coverage = search.coverage().filter(|_| ["proven", "none-found"].contains(&result));
        let never_ran = coverage.map(|it| Review::never_ran(&self.spec, it)).unwrap_or_default();
        let mut says = match (unchecked.filter(|_| result == "none-found"), &orders) {
            (Some(_), Some(_)) => orders::NO_ASSERTION.to_owned(),
            (Some(unchecked), None) => unchecked.to_owned(),
            (None, orders) => orders.as_ref().and_then(orders::AllOrders::sentence).unwrap_or(plain),
        };
        says.extend(Review::untested(&never_ran).map(|sentence| format!(" {sentence}")));
        let mut counterexample = match searched {
            Some(Searched::Counterexample { run, claim, turns, drawn }) => {
                Some(replay(*run, claim, turns, drawn.is_some(), self.svg.as_deref())?)
            }
            _ => None,
        };
        if let Some((orders, found)) = orders.as_ref().zip(counterexample.as_mut()) {
            orders.number_moves(found);
        }
        if status == Status::Cancelled {
            say(err, &format!("cancelled after {} states", thousands(states as u64)));
        }
        if let (Some(file), None) = (&self.svg, &counterexample) {
            say(err, &format!("there is no counterexample to draw, so {file:?} was not written"));
        }
        let report = Report {
            scene: scene.id,
            settings: self.spec.all_settings(),
            result,
            proved: result == "proven",
            limited: orders.is_some_and(|orders| orders.is_limited),
            says,
            states,
            max_states,
            bounds,
            never_ran,
            counterexample,
        };
        if self.json {
            serde_json::to_writer(&mut *out, &report).map_err(io::Error::from)?;
            writeln!(out)?;
        } else {
            writeln!(out, "{} ({})", scene.title, scene.id)?;
            write_text(&report, self.all_steps, out)?;
        }
        Ok(status)
    }
}

/// Replays a counterexample until `claim` is violated, and writes its diagram to `svg` if given.
pub(crate) fn replay(
    run: RunSpec,
    claim: &'static Claim,
    turns: usize,
    is_shortest: bool,
    svg: Option<&Path>,
) -> Result<Found, CliError> {
    let reached = Until::Claim { claim: claim.id, holds: false }.reach(&run).ok_or_else(|| {
        CliError::Refused(format!("the run that was found does not violate {}; please report this", claim.id))
    })?;
    let (engine, told) = (&reached.engine, Counterexample::of_found(&run));
    let mut view = figure::first_view(run.scene, engine);
    let mut broken = figure::broken(run.scene, &run.findings(engine, reached.is_over), engine);
    if let Some(told) = &told {
        told.fit(&mut view, engine.trace());
        told.mark(&mut broken, engine.trace());
    }
    if let Some(file) = svg {
        let figure = figure::svg(run.scene.title, engine, &view, &broken, (figure::WIDTH, Theme::Light));
        write_file("--svg", file, figure.as_bytes())?;
    }
    let story = told.as_ref().map_or_else(Vec::new, |told| steps(told, engine));
    let sentences = told.into_iter().flat_map(|told| told.sentences);
    let narration = sentences.map(|(at, text)| Sentence { turn: at.turn, text }).collect();
    let drawing = figure::text(engine, &view);
    let position = Position { turn: engine.turns(), actions: engine.actions_done() };
    let link = Link { spec: run, position, view, format: FORMAT, hash: engine.trace().hash().short() };
    Ok(Found {
        claim: claim.id,
        says: claim.says,
        turns,
        lap: None,
        is_shortest,
        narration,
        story,
        link: link.write(),
        drawing,
    })
}

fn steps(counterexample: &Counterexample, engine: &Engine) -> Vec<Step> {
    let turns = Turns::of(engine);
    let mut steps = Vec::new();
    for (at, sentence) in &counterexample.story {
        let calls = sentence.turns.iter().filter_map(|&turn| Call::of(&turns, turn)).collect();
        let (event, text) = (sentence.event.0, sentence.text.clone());
        steps.push(Step { turn: at.turn, nth_move: None, event, text, is_main: sentence.is_main, calls });
    }
    let check = turns.all().iter().rposition(|turn| turn.kind == TurnKind::Check);
    if let Some((failure, check)) = steps.last_mut().zip(check) {
        failure.calls.extend(Call::of(&turns, check));
    }
    steps
}

/// Runs the search to completion. Returns `None` if it is cancelled by Ctrl-C.
fn finish(search: &mut dyn Searcher, err: &mut dyn Write) -> Option<Searched> {
    cancel::listen();
    let (mut waiting, mut searched) = (Waiting::new(err), None);
    while searched.is_none() && !cancel::was_asked() {
        searched = search.advance(SLICE);
        let [states, cap] = [search.states(), search.cap()].map(|count| count as u64);
        waiting.report_progress(|_| format!("{} of at most {} states", thousands(states), thousands(cap)));
    }
    waiting.end();
    searched
}

fn sentence(searched: Option<&Searched>, search: &dyn Searcher) -> String {
    let states = thousands(search.states() as u64);
    let bounds = format!(" {}", search.bounds().trim());
    let bounds = bounds.trim_end();
    let steps = |turns: &_| if *turns == 1 { "1 step".to_owned() } else { format!("{turns} steps") };
    match searched {
        Some(Searched::Counterexample { turns, drawn: Some(drawn), .. }) => format!(
            "The shortest counterexample takes {} ({states} states). Of {DRAWN} random orders, {drawn} violate the property.",
            steps(turns)
        ),
        Some(Searched::Counterexample { turns, .. }) => {
            format!("The shortest counterexample found takes {} ({states} states).", steps(turns))
        }
        Some(Searched::Proven) => {
            format!("Searched completely{bounds}: {states} states, and no counterexample.")
        }
        Some(Searched::NoneFound(why)) => {
            let why = if why.is_empty() { "The search stopped at its limit." } else { why };
            format!("No counterexample in {states} states{bounds}, which proves nothing. {why}")
        }
        None => format!("Cancelled: no counterexample in the first {states} states{bounds}."),
    }
}

fn write_text(report: &Report, all_steps: bool, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "{}", report.says)?;
    let Some(found) = &report.counterexample else { return Ok(()) };
    if found.narration.is_empty() {
        out.write_all(found.drawing.as_bytes())?;
    }
    write_story(found, all_steps, out)?;
    // A program's explanation already ends with the failed assertion's message.
    if found.story.is_empty() {
        writeln!(out, "violated: {}", found.says)?;
    }
    writeln!(out, "link {}", found.link)
}

/// Prints the main steps of a counterexample, or with `all_steps` every step and the source lines that ran.
pub(crate) fn write_story(found: &Found, all_steps: bool, out: &mut dyn Write) -> io::Result<()> {
    let hidden = found.story.iter().filter(|step| !step.is_main && !all_steps).count();
    if hidden > 0 {
        writeln!(out, "With --all-steps, the explanation has {} sentences.", found.story.len())?;
    }
    let turn = |turn: u64| format!("step {turn:>3}");
    let place = |step: &Step| step.nth_move.map_or_else(|| turn(step.turn), |nth| format!("move {nth:>3}"));
    let told = found.story.iter().filter(|step| step.is_main || all_steps);
    let lines: Vec<(String, &String, &[Call])> = match found.story.is_empty() {
        true => found.narration.iter().map(|it| (turn(it.turn), &it.text, &[][..])).collect(),
        false => told.map(|step| (place(step), &step.text, &step.calls[..])).collect(),
    };
    for (place, text, calls) in lines {
        writeln!(out, "{place}  {text}")?;
        if all_steps {
            for row in calls.chunk_by(Call::eq).flat_map(|repeats| repeats[0].rows()) {
                writeln!(out, "{:12}{row}", "")?;
            }
        }
    }
    Ok(())
}
