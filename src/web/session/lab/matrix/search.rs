//! The page side and the worker side of a counterexample search in a dedicated worker. The page side exposes
//! its state as signals.
//!
//! The page sends `["search", link]`. The worker replies with `[tag, states, cap, bounds, …]`, where the tag
//! is `searching` any number of times and finally `counterexample`, `proven` or `none`. The page stops a
//! search by terminating its worker. A sandbox program is searched on all cores instead: see [`super::jobs`].

use js_sys::Array;
use lightcone_app::matrix::thousands;
use lightcone_app::{Link, screen, survived};
use lightcone_course::explore::searcher::{self, Searched, random_faults};
use lightcone_course::scenes::sandbox::Review;
use lightcone_words::translate;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;

use super::jobs::ParallelSearch;
use super::{pool, worker};
use crate::kit::interpreter;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::worker_client::WorkerClient;
use crate::session::page::Page;

/// The number of states that are expanded between progress reports.
const SLICE: usize = 256;

/// Runs the worker side of a counterexample search, starting from the run that the given share `link`
/// encodes. Passes progress messages to `report`, and returns the message with the result.
pub(super) fn serve(link: &str, report: &dyn Fn(&Array)) -> Result<Array, String> {
    let link = Link::parse(link).map_err(|bad| bad.to_string())?;
    let mut search = searcher::start(&link.spec).map_err(|bad| bad.0)?.ok_or_else(String::new)?;
    let number = |count: usize| JsValue::from(count as f64);
    loop {
        let searched = search.advance(SLICE);
        let message = worker::tagged_message("searching", &[number(search.states()), number(search.cap())]);
        let Some(searched) = searched else {
            report(&message);
            continue;
        };
        message.push(&search.bounds().into());
        let word = match searched {
            Searched::Counterexample { run, claim, turns, drawn } => {
                let drawn = drawn.map_or(JsValue::NULL, number);
                for part in [screen::run_link(*run).into(), claim.id.into(), number(turns), drawn] {
                    message.push(&part);
                }
                "counterexample"
            }
            Searched::Proven => "proven",
            Searched::NoneFound(why) => {
                message.push(&why.into());
                "none"
            }
        };
        message.set(0, word.into());
        return Ok(message);
    }
}

/// The status of a counterexample search.
#[derive(Clone)]
pub(crate) enum State {
    /// The search has not been started, or was stopped.
    Idle,
    /// The search is in progress.
    Running,
    /// The search has finished. The string describes the limits within which it searched, and the second
    /// field is the result.
    Done(String, Searched),
    /// The search failed with the given error message.
    Failed(String),
}

/// The page's handle to a counterexample search. Copies share state, and the worker is terminated when the
/// view that created the handle is removed.
#[derive(Clone, Copy)]
pub(crate) struct Search {
    /// The current status of the search.
    pub state: RwSignal<State, LocalStorage>,
    /// The number of states visited so far, and the limit at which the search gives up.
    pub progress: RwSignal<(usize, usize)>,
    worker: StoredValue<Option<WorkerClient>, LocalStorage>,
    /// The state of the multi-worker search that is used for sandbox programs, if one was started. It is kept
    /// after the workers stop, so that the search can be resumed.
    parallel: StoredValue<Option<ParallelSearch>, LocalStorage>,
}

impl Search {
    /// Creates an idle search.
    pub(crate) fn idle() -> Self {
        let (state, progress) = (RwSignal::new_local(State::Idle), RwSignal::new((0, 0)));
        Self { state, progress, worker: StoredValue::new_local(None), parallel: StoredValue::new_local(None) }
    }

    /// Starts a counterexample search from the run that the given share `link` encodes. Calls `then` when the
    /// search ends.
    pub(crate) fn start(self, link: &str, then: impl Fn() + 'static) {
        if let Ok(link) = Link::parse(link)
            && let Some(text) = link.spec.program().map(str::to_owned)
        {
            self.parallel.set_value(Some(ParallelSearch::new(link.spec)));
            self.progress.set((0, 0));
            self.state.set(State::Running);
            // The workers get the page's interpreter, which may still be loading.
            return spawn_local(async move {
                let admitted = interpreter::admit(&text).await;
                let is_running = self.state.try_with_untracked(|state| matches!(state, State::Running));
                if is_running == Some(true) && self.with_parallel(|it| it.has_workers()) == Some(false) {
                    match admitted {
                        Ok(()) => self.start_workers(then),
                        Err(why) => self.end(failed(&format!("{why}."))),
                    }
                }
            });
        }
        let task = worker::tagged_message("search", &[link.into()]);
        let worker = pool::start_worker(Box::new(move |heard| {
            let state = heard.map_or_else(|_| failed(""), |message| self.read(&message, &task));
            if !matches!(state, State::Running) {
                self.end(state);
                then();
            }
        }));
        self.progress.set((0, 0));
        self.state.set(if worker.is_some() { State::Running } else { failed("") });
        self.worker.set_value(worker);
    }

    /// Returns whether the search used up its budget without a finding and can be resumed.
    pub(crate) fn can_resume(self) -> bool {
        self.state.with(|state| matches!(state, State::Done(..)))
            && self.parallel.with_value(|parallel| {
                parallel.as_ref().is_some_and(|parallel| parallel.schedule.can_resume())
            })
    }

    /// Says which of a program's handlers never ran, if its search has ended without a failure.
    pub(crate) fn untested(self) -> Option<String> {
        self.state.with(|state| matches!(state, State::Done(_, Searched::NoneFound(_)))).then_some(())?;
        self.with_parallel(|it| Review::untested(&Review::never_ran(&it.run, it.schedule.coverage())))?
    }

    /// Resumes the search with twice the budget, and calls `then` when it ends.
    pub(crate) fn resume(self, then: impl Fn() + 'static) {
        self.with_parallel(|parallel| parallel.schedule.resume());
        self.start_workers(then);
    }

    fn with_parallel<T>(self, work: impl FnOnce(&mut ParallelSearch) -> T) -> Option<T> {
        self.parallel.try_update_value(|parallel| parallel.as_mut().map(work)).flatten()
    }

    fn start_workers(self, then: impl Fn() + 'static) {
        let then = std::rc::Rc::new(then);
        let hear = move |place, message: Option<Array>| {
            let heard = self.with_parallel(|parallel| {
                parallel.on_message(place, &message?)?;
                Some((parallel.schedule.progress(), state_of(parallel)))
            });
            let (progress, state) = heard.flatten().unwrap_or_else(|| ((0, 0), failed("")));
            self.progress.set(progress);
            if !matches!(state, State::Running) {
                self.end(state);
                then();
            }
        };
        let has_workers = self.with_parallel(|parallel| parallel.start_workers(hear)) == Some(true);
        self.state.set(if has_workers { State::Running } else { failed("") });
    }

    /// Stops the search, or discards its result if it has finished.
    pub(crate) fn reset(self) {
        self.end(State::Idle);
    }

    fn end(self, state: State) {
        self.worker.set_value(None);
        self.with_parallel(ParallelSearch::stop_workers);
        self.state.set(state);
    }

    /// Returns whether the search has yet to be started.
    pub(crate) fn is_idle(self) -> bool {
        self.state.with(|state| matches!(state, State::Idle))
    }

    /// Returns whether the search is in progress.
    pub(crate) fn is_running(self) -> bool {
        self.state.with(|state| matches!(state, State::Running))
    }

    /// Returns whether the search has found a counterexample.
    pub(crate) fn has_found(self) -> bool {
        self.state.with(|state| matches!(state, State::Done(_, Searched::Counterexample { .. })))
    }

    /// Formats the search's progress, as in `1,200 of at most 200,000 states`.
    pub(crate) fn progress_text(self) -> String {
        match self.progress.get() {
            (_, 0) => say!("orders.starting").to_owned(),
            (seen, cap) => say!("orders.so-far", n = thousands(seen as u64), cap = thousands(cap as u64)),
        }
    }

    /// Displays the counterexample that the search found. If it found none, displays one of the runs that the
    /// program passed.
    pub(crate) fn show(self, page: Page) {
        match self.state.get_untracked() {
            State::Done(_, Searched::Counterexample { run, claim, .. }) => {
                page.change(|model| model.show_counterexample(&run, claim));
                // On a phone the stage is above the button.
                window().scroll_to_with_x_and_y(0.0, 0.0);
            }
            State::Done(_, Searched::NoneFound(_)) => {
                let searched =
                    self.with_parallel(|parallel| (parallel.run.clone(), parallel.schedule.runs().0));
                if let Some((run, tried)) = searched {
                    page.change(|model| survived::show(model, &run, tried));
                }
            }
            _ => {}
        }
    }

    fn read(self, message: &Array, task: &Array) -> State {
        let number = |place: u32| message.get(place).as_f64().map(|number| number as usize);
        let text = |place: u32| message.get(place).as_string().unwrap_or_default();
        if let Some(progress) = number(1).zip(number(2)) {
            self.progress.set(progress);
        }
        let searched = match text(0).as_str() {
            "ready" => {
                self.worker.with_value(|worker| worker.as_ref().map(|worker| worker.post(task)));
                return State::Running;
            }
            "searching" => return State::Running,
            "proven" => Searched::Proven,
            "none" => Searched::NoneFound(translate(&text(4)).to_owned()),
            "counterexample" => {
                let Ok(Link { spec, .. }) = Link::parse(&text(4)) else { return failed("") };
                let Some(claim) = spec.scene.claim(&text(5)) else { return failed("") };
                let (turns, drawn) = (number(6).unwrap_or(0), number(7));
                Searched::Counterexample { run: Box::new(spec), claim, turns, drawn }
            }
            _ => return failed(translate(&text(1))),
        };
        State::Done(translate(&text(3)).to_owned(), searched)
    }
}

fn state_of(parallel: &ParallelSearch) -> State {
    let Some(searched) = parallel.schedule.result() else { return State::Running };
    match Review::of(&parallel.run).empty_search().filter(|_| !parallel.schedule.has_failure()) {
        Some(says) => failed(says),
        None => State::Done(random_faults::bounds().to_owned(), searched),
    }
}

fn failed(why: &str) -> State {
    State::Failed(if why.is_empty() { say!("orders.failed") } else { why }.to_owned())
}
