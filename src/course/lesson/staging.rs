//! What a step picks for the stage: the rows of cards, the world view, the scale of time, hints and searches.
//!
//! These are no fields of [`Step`](super::Step) or [`Look`](super::Look), because users build those structs.

use std::sync::Arc;

use lightcone_analysis::instrument::InstrumentSpec;
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::Settings;

use super::beats::Beat;
use super::design::DesignLine;
use super::names::{self, Names};
use super::nearest;
use super::range::DialRange;
use super::source::{Legible, StepSource};
use super::{Figure, Lesson, Pick, StepCaption, StepIds};
use crate::scenes::{self, RunSpec, Scene};

/// The most rows that a card shows.
const MAX_ROWS: usize = 4;

/// How a step's run is staged.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Staging {
    /// Nodes by their ids, each with the labels of the rows that its card shows; without labels, its first three.
    pub cards: Vec<(String, Vec<String>)>,
    /// The first and last lines of what is marked in the step's program, counted from 1.
    pub lines: Vec<(u32, u32)>,
    /// The changed lines instead, for each answer that has a program of its own, by the answer's place.
    #[doc(hidden)]
    pub answer_lines: Vec<(usize, Vec<(u32, u32)>)>,
    /// The line to which the editor scrolls.
    pub first_line: Option<u32>,
    /// Whether the step opens on the world view.
    pub is_world: bool,
    /// The instrument that the step opens on.
    #[doc(hidden)]
    pub instrument: Option<InstrumentSpec>,
    /// The events that the step adds to the spotlight.
    #[doc(hidden)]
    pub spotlight: Vec<Pick>,
    /// The events that the step's question is about.
    #[doc(hidden)]
    pub asked_events: Vec<Pick>,
    /// The nodes of which it asks what happens next.
    #[doc(hidden)]
    pub asked_nodes: Vec<NodeId>,
    /// The events at which harm lands, each with its words.
    #[doc(hidden)]
    pub harms: Vec<(Pick, String)>,
    /// The step's captions. The first whose conditions hold is shown.
    #[doc(hidden)]
    pub captions: Vec<StepCaption>,
    /// Whether time is drawn to scale, and not stretched.
    pub is_true_scale: bool,
    /// The fuses, marks, outcomes and twins.
    #[doc(hidden)]
    pub aids: super::aids::Aids,
    /// A goal's hints, as HTML, in the order in which they are given.
    pub hints: Vec<String>,
    /// For each fact with `if` of a mend goal, as HTML: its `otherwise` line, or else the fact itself.
    #[doc(hidden)]
    pub otherwise: Vec<String>,
    /// The lines that a mend goal offers to tap.
    #[doc(hidden)]
    pub offers: Vec<super::Offer>,
    /// The problem that takes the place of the step's run.
    #[doc(hidden)]
    pub problem: Option<super::practice::ProblemSpec>,
    /// The puzzle that takes the place of the step's run.
    #[doc(hidden)]
    pub puzzle: Option<Arc<super::puzzle::PuzzleSpec>>,
    /// Whether the step offers a search for a counterexample.
    pub has_search: bool,
    /// For a search task, settings with which the search finds what the step asks for.
    pub finds: Option<Settings>,
    /// The dial whose choices are the rows of a board of searches.
    pub searches: Option<String>,
    /// The hand controls that the step offers: the words of orders, `timeout`, `crash`, `pause` and `cut`.
    pub by_hand: Vec<String>,
    /// The hand control that a tap on a node works, where there are several.
    #[doc(hidden)]
    pub tap: Option<String>,
    /// The ranges of its sliders and handles, where they are narrower than the dials'.
    #[doc(hidden)]
    pub ranges: Vec<DialRange>,
    /// The beats with which the step opens.
    #[doc(hidden)]
    pub beats: Arc<[Beat]>,
    /// The nodes, rows and parts that the picture leaves out, by their ids.
    #[doc(hidden)]
    pub absent: Vec<String>,
    /// Whether the lanes stand below an instrument or a chart.
    #[doc(hidden)]
    pub has_strip: bool,
    /// The headings of the table in which the answers stand.
    #[doc(hidden)]
    pub matrix: Option<super::AnswerMatrix>,
    pub(super) designs: Vec<DesignLine>,
    /// For an ending, the place of the earlier step whose answered picture it shows.
    #[doc(hidden)]
    pub ends_on: Option<usize>,
    /// The id of the table that an ending shows above that picture.
    #[doc(hidden)]
    pub board: Option<&'static str>,
}

/// A lesson with the staging of its steps.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct StagedLesson {
    /// Its id in addresses, progress and messages to a host page. Empty for a bare [`Lesson`], which is taken to be the
    /// lesson of the scene on screen.
    pub id: &'static str,
    /// The scene that its steps run unless they name another.
    pub scene: &'static Scene,
    /// The lesson.
    pub lesson: Lesson,
    /// One for each step. A step without a run has that of the step before.
    pub staging: Vec<Staging>,
    /// The ids of the steps.
    pub ids: StepIds,
    /// For each step, the figure that is its picture, if one is. Such a step has no moment.
    pub figures: Vec<Option<Arc<Figure>>>,
    pub(super) sources: Vec<StepSource>,
}

impl StagedLesson {
    /// The line of a key in a step's `run` block, counted from 1; without that key, the line of the step's heading.
    #[doc(hidden)]
    pub fn line_of(&self, place: usize, key: &str) -> usize {
        self.sources.get(place).map_or(0, |source| source.line(key))
    }

    /// Whether the step at this place can be played, although lines of it or other steps may have mistakes.
    #[doc(hidden)]
    pub fn is_playable(&self, place: usize) -> bool {
        self.sources.get(place).is_none_or(|source| source.legible == Legible::Task)
    }

    pub(super) fn push(
        &mut self,
        step: super::Step,
        staging: Staging,
        figure: Option<Arc<Figure>>,
        source: StepSource,
    ) {
        self.lesson.steps.push(step);
        self.staging.push(staging);
        self.figures.push(figure);
        self.sources.push(source);
    }

    /// Whether the step at this place has a run of its own, or a figure.
    pub(super) fn has_picture(&self, place: usize) -> bool {
        self.lesson.steps[place].moment.is_some() || self.figures[place].is_some()
    }

    /// The staging of an ending on the step at this place: that step's picture, without what it lets the learner do.
    pub(super) fn ending_on(&self, place: usize) -> Staging {
        let Staging { cards, is_world, instrument, spotlight, captions, is_true_scale, .. } =
            self.staging[place].clone();
        let ends_on = Some(place);
        Staging {
            aids: self.staging[place].aids.clone(),
            absent: self.staging[place].absent.clone(),
            has_strip: self.staging[place].has_strip,
            cards,
            is_world,
            instrument,
            spotlight,
            harms: self.staging[place].harms.clone(),
            captions,
            is_true_scale,
            ends_on,
            ..Staging::default()
        }
    }
}

impl From<Lesson> for StagedLesson {
    fn from(lesson: Lesson) -> Self {
        let steps = lesson.steps.len();
        Self {
            id: "",
            scene: scenes::OPENING,
            staging: vec![Staging::default(); steps],
            ids: StepIds::numbered(steps),
            figures: vec![None; steps],
            sources: Vec::new(),
            lesson,
        }
    }
}

/// Reads one card of `S burns, keys seen; G timeout`.
pub(super) fn card(run: &RunSpec, names: &Names, text: &str) -> Result<(String, Vec<String>), String> {
    let engine = run.start();
    let words: Vec<&str> = text.split(' ').collect();
    let (name, rows) = words.split_at(names.length_of_node(&words));
    let name = name.join(" ");
    // A fault's agent has a card, although nothing else can name it.
    let ids = engine.trace().names();
    let place =
        ids.iter().position(|id| *id == name).map_or_else(|| names.node(&name).map(NodeId::index), Ok)?;
    let card = &engine.cards(TrueTime::ZERO)[place];
    let labels: Vec<&str> = card.rows.iter().map(|row| row.label.as_str()).collect();
    let label = |row: &str| {
        names::row(&labels, row).map(str::to_owned).ok_or_else(|| {
            let advice = nearest::advice(row, &names::known_rows(&labels, card.is_verbatim));
            format!("the card of {name} has no row {row:?}; {advice}")
        })
    };
    let rows = rows.join(" ");
    let rows = rows.split(',').map(str::trim).filter(|row| !row.is_empty());
    let rows: Vec<String> = rows.map(label).collect::<Result<_, _>>()?;
    if rows.len() > MAX_ROWS {
        return Err(format!("a card shows {MAX_ROWS} rows at most; pick fewer for {name}"));
    }
    Ok((ids[place].clone(), rows))
}

/// Reads an instrument. Without settings it takes those that the scene declares for it.
pub(super) fn instrument(run: &RunSpec, names: &Names, text: &str) -> Result<InstrumentSpec, String> {
    let mut spec: InstrumentSpec = text.parse()?;
    names.resolve_instrument(run, &mut spec);
    let is_bare = spec == InstrumentSpec::of(spec.kind);
    Ok(scenes::instruments(run.scene)
        .into_iter()
        .find(|own| is_bare && own.kind == spec.kind)
        .unwrap_or(spec))
}
