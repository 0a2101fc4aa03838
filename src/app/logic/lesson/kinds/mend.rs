//! A goal that is solved by fixing the program in the editor, without changing anything else about the run.
//!
//! A fix is tested on the step's run, then on the runs of its `if` facts, and finally by a search. The first
//! failing run is shown. In a browser the search runs in a worker: see [`Model::unjudged_mend`].

use std::cmp::Ordering;
use std::sync::{MutexGuard, PoisonError};

use lightcone_course::explore::searcher::mend::MendSearch;
use lightcone_course::lesson::{Fact, Measure, Pick, PictureSpec, ShownRun, Until, keeps_checks};
use lightcone_course::scenes::{Evidence, RunSpec, sandbox};
use lightcone_diagram::{Broken, Tone};
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_words::say;

use super::goal::{self, Attempt};
use super::kind::{Entry, Kind};
use crate::state::lesson::kind::{Judging, Mend};
use crate::{Model, Phase, Selection};

enum Verdict {
    /// No extra test run found a flaw in the learner's fix, so the verdict depends on the lesson step's main
    /// run.
    ByAttempt,
    Waiting,
    /// The learner's fix fails one of the lesson step's extra test cases (`if` facts). Holds the index of
    /// that fact, and the failing run.
    Fact(usize, RunSpec),
    Search(RunSpec),
}

impl Mend {
    fn judging(&self) -> MutexGuard<'_, Judging> {
        self.judging.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn verdict(&self, attempt: &Attempt, text: &str) -> Verdict {
        if attempt.found.is_none() {
            let refuted = attempt.is_right_here.then(|| attempt.shown.refuting_fact(text)).flatten();
            return refuted.map_or(Verdict::ByAttempt, |(nth, run)| Verdict::Fact(nth, run));
        }
        let (search, mut judging) = (MendSearch::new(&self.solution), self.judging());
        let refuting = match &judging.searched {
            Some((searched, refuting)) if searched == text => refuting.clone(),
            _ if cfg!(target_arch = "wasm32") && search.is_needed(text) => {
                judging.waiting = Some(text.to_owned());
                return Verdict::Waiting;
            }
            _ => search.refute(text).map(|failure| failure.shrunk()),
        };
        judging.searched = Some((text.to_owned(), refuting.clone()));
        refuting.map_or(Verdict::ByAttempt, Verdict::Search)
    }

    /// Returns whether the current run differs from the step's run in nothing but its program.
    fn is_own_run(model: &Model) -> bool {
        let run = model.spec();
        let evidence = Evidence::new(model.engine(), &run, model.session.is_over());
        let mut facts = model.guide().present().into_iter().flat_map(|it| &it.run).flat_map(|it| &it.shows);
        facts.all(|fact| !matches!(fact, Fact::Mended(_)) || fact.is_shown(&evidence))
    }

    fn miss(&self, model: &Model, shown: &ShownRun) -> String {
        match self.given.program().zip(model.program()) {
            Some((given, text)) if !keeps_checks(given, text) => say!("mend.checks").to_owned(),
            _ if sandbox::is_stuck(model.engine()) => say!("mend.stuck").to_owned(),
            _ if !Self::is_own_run(model) => say!("mend.other-run").to_owned(),
            _ => goal::miss_feedback(model, shown),
        }
    }

    /// Shows the end of a run in which the fix fails. The next edit restores the step's own run.
    fn show_refutation(
        &self,
        model: &mut Model,
        shown: &ShownRun,
        run: RunSpec,
        fact: Option<&Fact>,
        reply: String,
    ) {
        ask(model, say!("mend.fails-elsewhere").to_owned());
        model.lesson.interrupt(model.spec(), model.position(), model.view.clone(), run.clone());
        model.load(&run);
        model.show_whole_run();
        model.session.set_ghost(None);
        if fact.is_none() {
            model.session.mark_as_search_result();
        }
        (model.view.selection, model.view.second, model.view.cut) = (Selection::Nothing, None, None);
        if model.guide().is_shown {
            // The step's window and filters were chosen for its own run, and could hide the cause.
            let without =
                shown.picture.without.iter().filter(|word| ["timer", "write"].contains(&word.as_str()));
            let picture = PictureSpec {
                without: without.cloned().collect(),
                ..shown.picture.clone().for_another_run()
            };
            model.lesson.override_run(ShownRun {
                spec: run.clone(),
                until: Until::End,
                picture,
                ..shown.clone()
            });
            let end =
                model.trace().events().next_back().map_or(TrueTime::ZERO, |last| model.trace().at(last));
            model.lesson.set_frame(Some((TrueTime::ZERO, end + Duration((end.0 / 14).max(1)))));
        }
        let mark = fact.and_then(|fact| mark(&Evidence::new(model.engine(), &run, true), fact));
        self.judging().mark = mark;
        self.judging().shown = Some(run);
        ask(model, reply);
    }
}

/// Returns a highlight that shows where `run` violates the assertion `fact`. If the assertion counts events,
/// the last counted event is highlighted. Otherwise, it is the last event of the node concerned.
fn mark(run: &Evidence<'_>, fact: &Fact) -> Option<Broken> {
    let trace = run.trace();
    let (mut event, mut says) = (None, say!("mend.mark").to_owned());
    if let Fact::Compare(measure, ways, wanted) = fact {
        let values = measure.read(run).zip(wanted.read(run)).filter(|_| **ways == [Ordering::Equal]);
        match measure {
            Measure::Count(pick, _) => {
                let last = Pick { nth: None, ..pick.clone() }.find(trace);
                event = last.or_else(|| trace.last_of(pick.node?));
                if let Some((found, wanted)) = values.filter(|_| !pick.label.is_empty()) {
                    says = match pick.node {
                        Some(_) => say!("mend.mark-count", what = pick.label, found, wanted),
                        None => say!("mend.mark-count-all", what = pick.label, found, wanted),
                    };
                }
            }
            Measure::Memory(node, what) => {
                event = trace.last_of(*node);
                if let Some((found, wanted)) = values {
                    says = say!("mend.mark-value", what, found, wanted);
                }
            }
            _ => {}
        }
    }
    let event = event.or_else(|| trace.events().next_back())?;
    Some(Broken { event, against: None, says, tone: Tone::Lost, fault: None })
}

fn ask(model: &mut Model, reply: String) {
    model.lesson.set_decides(None);
    model.lesson.ask(reply);
    model.announce_heading();
}

impl Kind for Mend {
    fn enter(&self, model: &mut Model, _: Entry) {
        model.stage_own_run();
        self.run_changed(model);
    }

    fn reveal(&self, model: &mut Model) -> bool {
        model.leave_counterexample();
        self.goal.reveal(model)
    }

    fn run_changed(&self, model: &mut Model) {
        self.judging().waiting = None;
        if model.shows_search_result() {
            if self.judging().shown.as_ref().is_some_and(|run| model.session.is_run_of(run)) {
                return;
            }
            if !Self::is_own_run(model) {
                if model.guide().is_shown {
                    model.wind(|run| while run.step().is_ok() {});
                }
                return ask(model, say!("mend.other-run").to_owned());
            }
            model.lesson.resume();
        }
        let (Some(attempt), Some(text)) = (Attempt::judge(model), model.program()) else { return };
        let (verdict, shown) = (self.verdict(&attempt, text), &attempt.shown);
        attempt.show(model);
        match verdict {
            Verdict::ByAttempt => attempt.conclude(model, &|model| self.miss(model, shown)),
            Verdict::Waiting => ask(model, String::new()),
            Verdict::Fact(nth, run) => {
                let why = model
                    .guide()
                    .task()
                    .mend()
                    .and_then(|it| it.otherwise.get(nth))
                    .map_or("", String::as_str);
                let reply = say!("mend.refuted", why);
                let mut facts = shown.shows.iter().filter_map(|fact| match fact {
                    Fact::If(_, fact) => Some(&**fact),
                    _ => None,
                });
                self.show_refutation(model, shown, run, facts.nth(nth), reply);
            }
            Verdict::Search(run) => {
                self.show_refutation(model, shown, run, None, say!("mend.refuted-by-search").to_owned());
            }
        }
    }

    fn run_to_mend(&self) -> Option<&RunSpec> {
        Some(&self.given)
    }

    fn mend(&self) -> Option<&Self> {
        Some(self)
    }
}

impl Model {
    /// Returns a highlight for the event at which the learner's fix fails a test case. Returns `None` unless
    /// the failing run is on screen and has reached that event.
    pub(crate) fn refuting_mark(&self) -> Option<Broken> {
        let judging = self.active_kind().mend()?.judging();
        let is_shown = self.shows_search_result()
            && judging.shown.as_ref().is_some_and(|run| self.session.is_run_of(run));
        judging.mark.clone().filter(|mark| is_shown && mark.event.index() < self.trace().len())
    }

    /// Returns the learner's corrected program if it still needs a counterexample search, as
    /// `(run of the reference solution, learner's source code)`.
    pub fn unjudged_mend(&self) -> Option<(RunSpec, String)> {
        let mend = self.active_kind().mend()?;
        let text = mend.judging().waiting.clone()?;
        Some((mend.solution.clone(), text))
    }

    /// Returns the run of the learner's fix, if that fix has solved the current goal.
    pub fn passed_mend(&self) -> Option<RunSpec> {
        let solution = &self.active_kind().mend()?.solution;
        let is_solved = self.guide().phase == Phase::Answered && !self.shows_search_result();
        solution.clone().with_program(self.program().filter(|_| is_solved)?).ok()
    }

    /// Applies the search result for the program `text`. `refuting` is the failing run, if one was found.
    /// Ignored unless the step is waiting for this program.
    pub fn judge_mend(&mut self, text: &str, refuting: Option<RunSpec>) {
        let kind = self.step_kind();
        let Some(mend) = kind.mend().filter(|mend| mend.judging().waiting.as_deref() == Some(text)) else {
            return;
        };
        mend.judging().searched = Some((text.to_owned(), refuting));
        mend.run_changed(self);
        self.sync_compared_runs();
    }
}
