//! Derives the diagram's view settings for the Lab and for lesson steps, and chooses the events to mark.

use lightcone_analysis::history::Level;
use lightcone_course::lesson::{Fact, Pick, Until};
use lightcone_course::scenes::{Finding, RunSpec};
use lightcone_diagram as diagram;
use lightcone_diagram::{Broken, Tone, Window};
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{Act, Action};

use crate::logic::lab::{camera, claims, continued};
use crate::logic::queries::cast;
use crate::logic::queries::subject::Subject;
use crate::logic::sandbox::debugger;
use crate::logic::sandbox::program::hides_line_numbers;
use crate::presentation::picture::figure::{MAX_GAP, broken};
use crate::presentation::screen;
use crate::{Axis, Model, Phase, Selection, ViewAs};

impl Model {
    /// Returns the Lab's diagram settings for a picture of the given size in pixels.
    pub fn lab_view(&self, (width, height): (f64, f64)) -> diagram::View {
        let frame = self.frame().filter(|_| !self.guide().is_shown && self.view.axis == Axis::TrueTime);
        let frame = frame.filter(|_| self.view.view_as == ViewAs::Outside);
        // A narrated event gets a ring instead of causal cones, which would cover the narrated chain of
        // events.
        let story = screen::story(self);
        let chosen = screen::chosen_sentence(self).map(|index| story[index].1.event);
        let chosen = chosen.or_else(|| debugger::ringed(self));
        let tagged = story.iter().filter(|(_, it)| it.is_main && it.event.index() < self.trace().len());
        let mut view = diagram::View {
            window: frame
                .map(|it| self.fitted_window(it))
                .map(|(from, to)| Window::new(from.0 as f64, to.0 as f64)),
            lanes: self.view.drawn_lanes(),
            look: self.view.drawn_look(),
            cut: self.view.cut.clone(),
            is_cut_asked: self.open_question().is_some(),
            is_cut_before: screen::is_cut_of_step(self),
            overlays: self.view.overlays.clone(),
            second: chosen.or(self.view.second),
            axis: self.view.axis,
            selection: if chosen.is_some() { Selection::Nothing } else { self.view.selection },
            view_as: self.view.view_as,
            now: Some(self.shown_now()),
            named: screen::quiz_needs(self).into_iter().chain(tagged.map(|(_, it)| it.event)).collect(),
            level: match &self.log {
                Some(log) if log.is_untimed() => Level::Sequential,
                _ => Level::Linearizable,
            },
            gap_most: MAX_GAP,
            ..diagram::View::new(width, height)
        };
        camera::narrow(self, &mut view);
        if let Some(lanes) = continued::lanes(self) {
            view.lanes = lanes.to_vec();
            narrow_to_step(self, &mut view);
            // The step's `harm` labels replace the failed assertion, whose label includes a line number.
            let marks = harms(self, self.trace());
            let halt = self.engine().halt().map(|(event, _)| event).filter(|_| !marks.is_empty());
            let unmarked = halt.filter(|event| marks.iter().all(|mark| mark.event != *event));
            view.without.extend(unmarked.map(|event| self.trace().label(event)));
        }
        view
    }

    /// Returns the diagram settings for a lesson step, which sets the time window and hides irrelevant lanes
    /// and events.
    pub fn lesson_view(&self, (width, height): (f64, f64), is_vertical: bool) -> diagram::View {
        let mut view = self.lab_view((width, height));
        if self.features().is_standalone {
            return view;
        }
        view.overlays = self.lesson_overlays();
        view.is_brief = true;
        view.lanes = self.needed_lanes();
        view.level = self.lesson_level();
        // Time runs left to right in an instrument, so it must in the lanes below too.
        let is_vertical = is_vertical && self.instrument().is_none();
        view.look.is_vertical = is_vertical && !self.guide().is_time_rightwards();
        narrow_to_step(self, &mut view);
        let on_axis = |at: TrueTime| match (view.drawn_axis(), view.view_as) {
            (Axis::TrueTime, _) => Some(at.0 as f64),
            (Axis::Wall, ViewAs::Node(node, _)) => Some(self.trace().wall_at(node, at).0 as f64),
            (Axis::Wall | Axis::Causal | Axis::Lamport, _) => None,
        };
        view.window = self
            .visible_frame(is_vertical)
            .or_else(|| self.frame())
            .map(|frame| self.fitted_window(frame))
            .and_then(|(from, to)| Some(Window::new(on_axis(from)?, on_axis(to)?)));
        view
    }

    /// Returns the events to mark in the picture, such as violations of the scene's correctness claims.
    ///
    /// While a lesson plays, only events named by its `harm` directives are marked. Violations are hidden
    /// while a question is open, since they would reveal the answer. The exception is a claim that the
    /// learner is asked to fix.
    pub fn broken(&self) -> Vec<Broken> {
        if !Subject::of(self).can_run() || self.is_advancing() && !claims::is_playing(self) {
            return harms(self, self.trace());
        }
        if self.features().has_properties {
            return super::loaded::PREVIEWER.get().map(|it| (it.violations)(self)).unwrap_or_default();
        }
        if let Some(of_order) = continued::harms(self) {
            return of_order;
        }
        let mut all = harms(self, self.trace());
        if all.is_empty() {
            all = self.broken_claims();
        }
        if let Some((event, halt)) =
            self.engine().halt().filter(|(_, halt)| halt.line > 0 && hides_line_numbers(self))
        {
            for mark in all.iter_mut().filter(|mark| mark.event == event) {
                if let Some((_, what)) = mark.says.split_once(&format!(" {}: ", halt.line)) {
                    mark.says = cast::harm(self).unwrap_or(what).to_owned();
                }
            }
        }
        all.extend(self.fault_labels());
        for ringed in self.ringed() {
            all.retain(|other| other.event != ringed.event);
            all.push(ringed);
        }
        all
    }

    /// Returns the events to circle and label once the learner has answered the lesson step. The labels were
    /// written for one particular run, so the result is empty for any other run.
    fn ringed(&self) -> Vec<Broken> {
        let is_told = continued::pictures_step(self) && !is_unanswered(self);
        let Some(shown_run) = self.pictured_run().filter(|it| is_told && !it.picture.rings.is_empty()) else {
            return Vec::new();
        };
        let (told, shown) = (self.pictured_task().solution().unwrap_or(&shown_run.spec), self.spec());
        if (told.seed, told.all_settings(), normalised_acts(told))
            != (shown.seed, shown.all_settings(), normalised_acts(&shown))
        {
            return Vec::new();
        }
        let ring = |(pick, says): &(Pick, String)| {
            let event = pick.find(self.trace())?;
            Some(Broken { event, against: None, says: says.clone(), tone: Tone::Accent, fault: None })
        };
        shown_run.picture.rings.iter().filter_map(ring).collect()
    }

    fn broken_claims(&self) -> Vec<Broken> {
        if !self.is_asking() || self.workload().is_some() {
            let mut marks = broken(self.scene(), claims::findings(self), self.engine());
            if let Some(counterexample) = self.counterexample() {
                counterexample.mark(&mut marks, self.trace());
            }
            marks.extend(self.refuting_mark().filter(|_| marks.is_empty()));
            return marks;
        }
        let shown = self.present_run().filter(|_| self.guide().task().is_goal());
        let Some(Until::Claim { claim, holds: true }) = shown.map(|shown| &shown.until) else {
            return Vec::new();
        };
        let to_mend: Vec<Finding> =
            self.findings().iter().filter(|finding| finding.claim.id == *claim).copied().collect();
        broken(self.scene(), &to_mend, self.engine())
    }

    /// Returns the IDs of the overlays in a lesson's picture. The `bands` overlay, which shows what a single
    /// copy of the data would have held, is hidden while a question is open.
    pub fn lesson_overlays(&self) -> Vec<&'static str> {
        let is_task = self.guide().task().is_goal();
        let is_shown = |id: &&str| *id != "bands" || is_task || !self.is_asking();
        let look = self.guide().picture();
        let is_wanted = |id: &&str| *id != "bands" || !look.is_some_and(|look| look.hides_proof);
        let has_skew = look.is_some_and(|look| look.shows_skew) && !self.is_asking();
        let shown = self.view.overlays.iter().copied().filter(is_shown).filter(is_wanted);
        shown.chain(has_skew.then_some("skew")).collect()
    }

    /// Returns the consistency level against which a lesson's operations are checked: the one whose violation
    /// the step demonstrates, or else linearizability.
    pub fn lesson_level(&self) -> Level {
        let facts = self.pictured_run().map_or(&[][..], |shown| &shown.shows);
        let broken = facts.iter().filter_map(|fact| match fact {
            Fact::Claim(claim, false) => Level::named(claim),
            _ => None,
        });
        self.guide().level.or_else(|| broken.into_iter().next()).unwrap_or(Level::Linearizable)
    }
}

/// Hides events that are irrelevant to the step, and keeps the events that it names from being merged with
/// others.
fn narrow_to_step(model: &Model, view: &mut diagram::View) {
    if let Some(shown) = model.pictured_run() {
        view.only_conversation = shown.picture.only_conversation;
        view.colours_faults = !shown.controls.flips.is_empty();
        view.without = model.hidden_labels().to_vec();
        view.named.splice(..0, shown.named(model.trace()));
        // The step's deciding event is never merged with others.
        view.named.extend(model.guide().decides.filter(|event| event.index() < model.trace().len()));
    }
}

/// Returns whether the current step is unanswered, even while the Lab is shown.
pub(super) fn is_unanswered(model: &Model) -> bool {
    model.is_asking() || !model.guide().is_shown && model.guide().phase != Phase::Answered
}

/// Returns a failure mark for each event that the lesson step names in a `harm` directive. Events that have
/// not happened yet are skipped.
pub(super) fn harms(model: &Model, trace: &lightcone_engine::sim::Trace) -> Vec<Broken> {
    let guide = model.guide();
    let is_open = guide.asks() && guide.phase == Phase::Asked;
    let is_shown = continued::pictures_step(model)
        && Subject::of(model).has_steps()
        && !is_open
        && !model.shows_search_result();
    let mark = |(pick, says): &(Pick, String)| {
        let event = pick.find(trace)?;
        Some(Broken { event, against: None, says: says.clone(), tone: Tone::Lost, fault: None })
    };
    guide
        .picture()
        .filter(|_| is_shown)
        .into_iter()
        .flat_map(|picture| &picture.harms)
        .filter_map(mark)
        .collect()
}

/// Returns the actions taken in `run`, normalised so that two runs can be compared. Timing and delay lengths
/// are removed, because a learner cannot reproduce them exactly by dragging.
fn normalised_acts(run: &RunSpec) -> Vec<Act> {
    let plain = |action: &Action| match &action.act {
        Act::Delay(name, _) => Act::Delay(*name, Duration::ZERO),
        other => other.clone(),
    };
    run.tape.actions().iter().filter(|action| !matches!(action.act, Act::Idle(_))).map(plain).collect()
}
