//! Judges a cure: no run may break it, its goals must be met, and both again under the variation.
//!
//! The page, the linter and the command line share it.

use lightcone_engine::base::NodeId;
use lightcone_exercises::Mistake;
use lightcone_exercises::sandbox::own_part;
use lightcone_words::{say, translated};

use super::guarded::{Guarded, with_goal};
use crate::board::{Board, Budget, Close, Continuation};
use crate::explore::solver::{AtEnd, Proof, Solver, Solving, Verdict};
use crate::lesson::puzzle::{Demand, Goal, PuzzleSpec, run_of};
use crate::scenes::sandbox::code::Code;
use crate::scenes::sandbox::{self, HANDLERS};

/// The searches of one cure.
pub struct Referee {
    searches: Vec<Search>,
    /// How many of them have passed.
    passed: usize,
    solving: Option<(Board, Solving)>,
    changed_lock: Option<Mistake>,
    /// What the search of the assertions has covered, under the tightest limits of all searches.
    proof: Proof,
    /// The line that the verdict is about.
    line: Option<u32>,
}

#[derive(Clone)]
struct Search {
    /// The cure, under the variation if that applies.
    cure: String,
    /// The program that is searched.
    text: String,
    budget: Budget,
    at_end: AtEnd,
    /// The goal that is searched for; `None` if the puzzle's assertions are checked instead.
    goal: Option<Goal>,
    /// The variation's words with its inputs, if it applies.
    variation: String,
    /// Its line of the checklist.
    item: String,
}

/// The result of all searches of a cure.
#[derive(Clone)]
pub enum CureVerdict {
    /// All searches have passed. The sentence names states and bounds, and first [a limit of their own](Referee::own_limit).
    Holds(String),
    /// A run breaks it.
    Broken(Box<Attack>),
    /// No run reaches a goal, as the sentence says.
    Missed(String),
    /// A search proves nothing. The sentence says why, and what to try.
    Undecided(String),
    /// The text does not compile, or changes what is locked.
    Refused(Mistake),
}

impl CureVerdict {
    /// Whether the cure holds; `None` if that is undecided.
    pub fn holds(&self) -> Option<bool> {
        (!matches!(self, Self::Undecided(_))).then_some(matches!(self, Self::Holds(_)))
    }
}

/// A shortest run that breaks a cure.
#[derive(Clone)]
pub struct Attack {
    /// Its start. The program may be a variation of the cure, with the same line numbers.
    pub start: Board,
    /// Its moves.
    pub run: Continuation,
    /// The board after them.
    pub end: Board,
    /// Sentences on how the inputs or nodes differ from the puzzle's; may be empty.
    pub setting: String,
}

impl Referee {
    /// Prepares the searches of a cure's text. [`Self::advance`] runs them.
    pub fn new(spec: &PuzzleSpec, text: &str) -> Self {
        let (guarded, guards, mut searches) = (Guarded::of(spec), &spec.guards, Vec::new());
        let text = own_part(text);
        let checks = if guards.checks.is_empty() {
            translated!("referee.assertions").to_owned()
        } else {
            guards.checks.join(" ")
        };
        for varied in [None].into_iter().chain(guards.variation.iter().map(Some)) {
            let cure = if varied.is_some() { guarded.varied(text) } else { text.to_owned() };
            let words = varied.map(|it| it.sentence.trim_end_matches('.'));
            let variation = words.map_or_else(String::new, |words| with_inputs(words, &guarded));
            let item = |own: &String| {
                words.map_or_else(|| own.clone(), |variation| say!("referee.varied-item", variation))
            };
            let (text, budget, at_end) = (cure.clone(), spec.budget, AtEnd::Ends);
            let first = Search { cure, text, budget, at_end, goal: None, variation, item: item(&checks) };
            searches.push(first.clone());
            for goal in &guards.goals {
                let goal = if varied.is_some() { guarded.varied_goal(goal) } else { goal.clone() };
                searches.push(Search {
                    text: with_goal(&first.cure, &goal),
                    budget: goal.budget,
                    at_end: if goal.after.is_some() { AtEnd::AfterMarker } else { AtEnd::Ends },
                    item: item(&goal.sentence),
                    goal: Some(goal),
                    ..first.clone()
                });
            }
        }
        // An offered cure may change the header, as for links that keep their order.
        let is_offered = spec.cures.iter().any(|cure| cure.version.text == text);
        let changed_lock = guarded.changed_lock(text).filter(|_| !is_offered);
        Self { searches, passed: 0, solving: None, changed_lock, proof: Proof::default(), line: None }
    }

    /// The program that the next call of [`Self::advance`] runs.
    pub fn program(&self) -> Option<&str> {
        self.searches.get(self.passed).map(|search| search.text.as_str())
    }

    /// How many searches have passed.
    pub fn passed(&self) -> usize {
        self.passed
    }

    /// The line, from 1, that the verdict is about: where an undecided cure reads a clock or draws a number, or where one
    /// that misses a goal sets the timer that it relies on.
    pub fn line(&self) -> Option<u32> {
        self.line
    }

    /// If the cure holds, the tightest limit that one of its searches set itself: `at most 3 timers`.
    pub fn own_limit(&self) -> Option<String> {
        self.proof.own_limit().filter(|_| self.passed == self.searches.len())
    }

    /// The nodes that run no handler in the search that is under way, or has failed.
    pub fn down(&self) -> &[usize] {
        self.searches
            .get(self.passed)
            .and_then(|search| search.goal.as_ref())
            .map_or(&[], |goal| &goal.without)
    }

    /// What is checked, each with whether it has passed. After a failure, the first that has not is the one that failed.
    pub fn checklist(&self) -> Vec<(String, bool)> {
        let mut items: Vec<(String, bool)> = Vec::new();
        for (nth, search) in self.searches.iter().enumerate() {
            items.pop_if(|(item, _)| *item == search.item);
            items.push((search.item.clone(), nth < self.passed));
        }
        items
    }

    /// Searches so many further states; `None` while there is no verdict.
    pub fn advance(&mut self, states: usize) -> Option<CureVerdict> {
        let Some(search) = self.searches.get(self.passed) else {
            let accepted = self.own_limit().map(|_| translated!("referee.accepted").to_owned());
            return Some(CureVerdict::Holds(
                Vec::from_iter([self.proof.sentence()].into_iter().chain(accepted)).join(" "),
            ));
        };
        let Some((start, solving)) = &mut self.solving else {
            if let Some(mistake) = search.mistake().or_else(|| self.changed_lock.clone()) {
                return Some(CureVerdict::Refused(mistake));
            }
            let start = Board::new(&run_of(&search.text), search.budget);
            match Solver::checking(&start, search.at_end).map(|solver| solver.search(&start)) {
                Ok(solving) => self.solving = Some((start, solving)),
                Err(why) => return Some(CureVerdict::Undecided(why.to_owned())),
            }
            return None;
        };
        let verdict = solving.advance(states)?;
        let is_end_missed = verdict == Verdict::Safe && search.demand() == Some(Demand::End);
        if is_end_missed && search.at_end == AtEnd::Ends && solving.has_timers() {
            // A timer may undo the goal, as when an entry expires. Then a state in which only timers wait counts as an end,
            // but for the assertions too: otherwise expiry alone would be a cure.
            let goal = Search { at_end: AtEnd::Rests, ..search.clone() };
            let assertions = Search { text: goal.cure.clone(), goal: None, ..goal.clone() };
            self.searches[self.passed] = goal;
            self.searches.insert(self.passed + 1, assertions);
            self.solving = None;
            return None;
        }
        match verdict {
            Verdict::Safe if self.passed == 0 => self.proof = solving.proof(),
            Verdict::Safe => self.proof.restrict(&solving.proof()),
            _ => {}
        }
        let failure = search.failure(start, verdict, &mut self.line);
        self.passed += usize::from(failure.is_none());
        self.solving = None;
        failure
    }

    /// Searches to the end.
    pub fn run(&mut self) -> CureVerdict {
        loop {
            if let Some(verdict) = self.advance(usize::MAX) {
                return verdict;
            }
        }
    }
}

impl Search {
    fn demand(&self) -> Option<Demand> {
        self.goal.as_ref().map(|goal| goal.demand)
    }

    fn mistake(&self) -> Option<Mistake> {
        let mistake = sandbox::check(&self.text).err()?;
        let Some(goal) = &self.goal else { return Some(mistake) };
        let what = say!("referee.unfit", goal = goal.sentence, what = mistake.what);
        let code = Vec::from_iter(goal.conditions().map(String::as_str)).join("; ");
        Some(Mistake { line: 0, column: 0, what, help: say!("referee.keep-fields", code) })
    }

    /// The verdict on the cure, unless this search has passed. Sets the line that it is about.
    fn failure(&self, start: &Board, verdict: Verdict, line: &mut Option<u32>) -> Option<CureVerdict> {
        let wanted = self.goal.as_ref().filter(|goal| goal.demand.needs_one_run());
        let varied = (!self.variation.is_empty()).then(|| say!("referee.varied", variation = self.variation));
        let run = match verdict {
            Verdict::Unproven(why) => return Some(CureVerdict::Undecided(way_out(start, why, line))),
            Verdict::Safe if varied.is_some() => {
                return wanted
                    .map(|_| CureVerdict::Missed(say!("referee.varied-missed", variation = self.variation)));
            }
            Verdict::Safe => return wanted.map(|goal| CureVerdict::Missed(goal.missed.clone())),
            Verdict::Breakable(moves) => Continuation { moves, rest: Vec::new(), close: Close::Halt },
            Verdict::BreakableLater(run) => run,
        };
        let end = match start.continued(&run) {
            Ok(end) => end,
            Err(why) => return Some(CureVerdict::Undecided(why)),
        };
        if wanted.is_some()
            && !has_handler_failed(&end)
            && end.harm().map(|it| it.line as usize) == Some(self.text.lines().count())
        {
            return None;
        }
        if self.at_end == AtEnd::Rests && !has_handler_failed(&end) {
            *line = timer_line(&self.cure, &end);
            return Some(CureVerdict::Missed(say!("referee.expiry", line = line.unwrap_or_default())));
        }
        let (names, without) =
            (start.engine().trace().names(), self.goal.iter().flat_map(|goal| &goal.without));
        let without = without.filter_map(|node| names.get(*node)).map(|node| say!("referee.without", node));
        let setting = Vec::from_iter(varied.into_iter().chain(without)).join(" ");
        Some(CureVerdict::Broken(Box::new(Attack { start: start.clone(), run, end, setting })))
    }
}

/// Whether a handler has halted a run, and not a check.
pub fn has_handler_failed(board: &Board) -> bool {
    board.engine().halt().is_some_and(|(_, halt)| halt.claim == HANDLERS)
}

/// `With a falling price (“Set(3)” for “Set(7)”)`.
fn with_inputs(variation: &str, guarded: &Guarded<'_>) -> String {
    let inputs = guarded.varied_inputs();
    let inputs =
        Vec::from_iter(inputs.iter().map(|(old, new)| say!("referee.input-for", old, new))).join(", ");
    if inputs.is_empty() { variation.to_owned() } else { format!("{variation} ({inputs})") }
}

/// The line that sets a timer which waits on a board, or else the first that sets any.
fn timer_line(cure: &str, board: &Board) -> Option<u32> {
    let (code, nodes) = (Code::of(cure), NodeId::first(board.engine().setup().nodes.len()));
    let calls = nodes.filter_map(|node| board.timer(node)).map(|name| format!(".timer({name:?}"));
    calls.chain([".timer(".to_owned()]).find_map(|call| Some(code.line(code.find(&call).first()?.start)))
}

/// Replaces the solver's advice, which names budgets that the author of a cure cannot change. Sets the line at fault.
fn way_out(start: &Board, why: String, at_fault: &mut Option<u32>) -> String {
    let (clock, chance) = sandbox::source(start.run().dials()).input_lines();
    *at_fault = clock.or(chance);
    match (clock, chance) {
        (Some(line), _) => say!("referee.clock-at", line),
        (_, Some(line)) => say!("referee.chance-at", line),
        _ if why.contains(translated!("verdict.too-many")) => translated!("referee.too-many").to_owned(),
        _ => why,
    }
}
