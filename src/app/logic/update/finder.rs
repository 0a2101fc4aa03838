//! Searches a run's events, and navigates between the matches.
//!
//! Only events visible to the current observer are found. Must not depend on how a query is entered.

use lightcone_analysis::search::Query;
use lightcone_analysis::{Matches, Pattern, Shapes};
use lightcone_engine::base::EventId;
use lightcone_engine::sim::Trace;
use lightcone_words::say;

use crate::logic::queries;
use crate::logic::queries::sight::Eyes;
use crate::state::model::Model;
use crate::state::msg::view::Find;
use crate::state::view::Selection;
use crate::state::view::finder::Finder;

/// The status of the event search, for display.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Found {
    /// The query text.
    pub text: String,
    /// The error message, if the query is invalid.
    pub problem: Option<String>,
    /// The number of matches.
    pub count: usize,
    /// The 1-based number of the selected match, if a match is selected.
    pub at: Option<usize>,
    /// The search status as text, such as `3 of 17`.
    pub says: String,
}

impl Model {
    pub(crate) fn find(&mut self, find: Find) {
        match find {
            Find::Text(text) => {
                let parsed = Query::parse(&text);
                self.finder.text = text;
                self.finder.drawn = None;
                (self.finder.query, self.finder.problem) = match parsed {
                    Ok(query) => (query, None),
                    Err(problem) => (Query::default(), Some(problem.to_string())),
                };
                self.announce(found(self).says);
            }
            Find::Next => self.select_match(true),
            Find::Previous => self.select_match(false),
        }
    }

    /// Searches for a pattern of events that the user drew. See [`Pattern`].
    pub fn find_drawn(&mut self, shape: &Trace) {
        self.finder.text.clear();
        self.finder.matches.take();
        (self.finder.query, self.finder.drawn, self.finder.problem) = match Pattern::of(shape) {
            Ok(pattern) => (Query::drawn(), Some(pattern), None),
            Err(bad) => (Query::default(), None, Some(say!("finder.that-cannot-be-looked", bad))),
        };
        self.announce(found(self).says);
    }

    fn matches(&self) -> Option<&Matches> {
        let pattern = self.finder.drawn.as_ref()?;
        Some(self.finder.matches.get_or_init(|| pattern.find(self.trace(), self.causality())))
    }

    /// Describes the events of the pattern match that starts at `first`.
    fn describe_match(&self, first: EventId) -> String {
        let Some(events) = self.matches().and_then(|matches| matches.events(first)) else {
            return String::new();
        };
        let mut names: Vec<String> = Vec::new();
        for name in events.iter().map(|event| queries::event_name(self, *event)) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        format!("{} ", say!("finder.shape", names = names.join(", ")))
    }

    fn select_match(&mut self, is_next: bool) {
        if let Some(event) = nearest(self, is_next) {
            self.view.selection = Selection::Event(event);
            self.announce(format!(
                "{} {}{}",
                found(self).says,
                self.describe_match(event),
                queries::selected(self)
            ));
        } else {
            self.announce(found(self).says);
        }
    }

    fn shapes(&self) -> Option<&Shapes> {
        let is_asked = self.finder.query.needs_shapes();
        is_asked.then(|| self.finder.shapes.get_or_init(|| Shapes::of(self.trace(), self.causality())))
    }

    fn selected_event(&self) -> Option<EventId> {
        match self.view.selection {
            Selection::Event(event) => Some(event),
            Selection::Nothing | Selection::Message(_) | Selection::Node(_) => None,
        }
    }
}

/// Returns the next or previous visible match, wrapping around at the end of the trace.
fn nearest(model: &Model, is_next: bool) -> Option<EventId> {
    let search = model.finder.query.on(model.trace(), model.shapes(), model.matches());
    let eyes = Eyes::of(model);
    let step = |from: Option<EventId>| {
        let one = |from: Option<EventId>| if is_next { search.next(from) } else { search.previous(from) };
        std::iter::successors(one(from), |event| one(Some(*event))).find(|event| eyes.see(model, *event))
    };
    let from = model.selected_event();
    step(from).or_else(|| from.and_then(|_| step(None)))
}

/// Returns the status of the current event search.
pub fn found(model: &Model) -> Found {
    let Finder { text, query, problem, .. } = &model.finder;
    let mut found = Found { text: text.clone(), ..Found::default() };
    if let Some(problem) = problem {
        found.problem = Some(problem.clone());
        found.says.clone_from(problem);
        return found;
    }
    if query.is_empty() {
        found.says = say!("finder.nothing-is-looked-for").to_owned();
        return found;
    }
    let search = query.on(model.trace(), model.shapes(), model.matches());
    let eyes = Eyes::of(model);
    let selected = model.selected_event();
    for event in search.within(0, u32::MAX).filter(|event| eyes.see(model, *event)) {
        found.count += 1;
        if selected == Some(event) {
            found.at = Some(found.count);
        }
    }
    found.says = match (found.at, found.count) {
        (_, 0) => say!("finder.no-event-matches").to_owned(),
        (Some(at), count) => say!("finder.match-of", at, count),
        (None, 1) => say!("finder.1-event-matches").to_owned(),
        (None, count) => say!("finder.events-match", count),
    };
    if model.matches().is_some_and(Matches::is_cut_off) {
        found.says += &format!(" {}", say!("finder.timed-out"));
    }
    found
}
