//! Checks a figure's declared control against its step, and describes it for the page.

use lightcone_course::lesson::chapter::{Control, Values};
use lightcone_course::lesson::range::DialRange;
use lightcone_course::lesson::{Lesson, read_setting};
use lightcone_course::scenes::RunSpec;
use lightcone_diagram::instruments::Effect;
use lightcone_engine::sim::{Act, Action, Dial, MessageRef, Settings};

use crate::Model;
use crate::logic::queries::controls::DialRow;
use crate::presentation::screen;
use crate::state::titles;

/// A slider is linear unless its maximum is more than this many times its initial value.
const MAX_LINEAR_RATIO: i64 = 20;

/// The view-model of a live figure's control.
#[derive(Clone, Debug)]
pub enum ControlView {
    /// A slider for a dial.
    Slider {
        /// The dial, which formats the values.
        dial: &'static Dial,
        /// The dial's name, title and initial value, and the slider's range.
        row: DialRow,
    },
    /// A choice between values of a dial.
    Choices {
        /// The dial's name, title and initial value.
        row: DialRow,
        /// The values, each with its label.
        options: Vec<(i64, String)>,
    },
    /// A choice between dropping these messages (the initial value, 1) and delivering them (0).
    Lost(Vec<MessageRef>),
    /// The picture's handles that are not dials.
    Handles,
    /// A choice between a protocol's scenarios, each with its name.
    Scenarios(Vec<(i64, String)>),
}

impl ControlView {
    /// Returns `None` if `control` does not apply to the solved step in `model`.
    pub(super) fn new(model: &Model, control: &Control) -> Option<Self> {
        // The narration of a counterexample describes only that run.
        let shown = model.pictured_run().filter(|_| !model.shows_search_result())?;
        match control {
            Control::Dial { id, values } => of_dial(model, id, values),
            Control::Lost => {
                let of_solution = dropped(model.pictured_task().solving_actions(shown));
                let names = if of_solution.is_empty() {
                    dropped(model.engine().tape().actions())
                } else {
                    of_solution
                };
                (!names.is_empty()).then_some(Self::Lost(names))
            }
            Control::Handles => Some(Self::Handles),
            Control::Scenarios(_) => None,
        }
    }

    /// Returns the dial that the control sets, if any.
    pub(super) fn dial(&self) -> Option<&DialRow> {
        match self {
            Self::Slider { row, .. } | Self::Choices { row, .. } => Some(row),
            Self::Lost(_) | Self::Handles | Self::Scenarios(_) => None,
        }
    }

    pub(super) fn initial_value(&self) -> i64 {
        self.dial().map_or(1, |row| row.value)
    }

    /// Returns whether a handle with this effect belongs to the control.
    pub(super) fn owns(&self, effect: &Effect) -> bool {
        match (self, effect) {
            (Self::Slider { row, .. }, Effect::Dial(name)) => row.name == *name,
            (Self::Handles, Effect::Delay(_) | Effect::View(_)) => true,
            _ => false,
        }
    }
}

fn dropped<'a>(actions: impl IntoIterator<Item = &'a Action>) -> Vec<MessageRef> {
    let name = |action: &Action| if let Act::Drop(name) = action.act { Some(name) } else { None };
    actions.into_iter().filter_map(name).collect()
}

fn of_dial(model: &Model, name: &str, values: &Values) -> Option<ControlView> {
    let run = model.spec();
    let (owner, dial) = run.find_dial(name).ok()?;
    let of_faults = screen::assumptions(model).into_iter().flat_map(|it| it.dials);
    let mut row = screen::scene_dials(model).into_iter().chain(of_faults).find(|it| it.name == name)?;
    let choices: Vec<i64> = match values {
        Values::Choices(texts) => texts.iter().map(|text| parse(&run, name, text)).collect::<Option<_>>()?,
        Values::All => (0..dial.choices.len() as i64).collect(),
        Values::Range(min, max) => {
            (row.least, row.most) = (parse(&run, name, min)?, parse(&run, name, max)?);
            row.is_logarithmic = false;
            Vec::new()
        }
    };
    if choices.is_empty() {
        row.is_logarithmic &= row.most / row.value.max(1) > MAX_LINEAR_RATIO;
        let is_valid = row.least < row.most && (row.least..=row.most).contains(&row.value);
        return is_valid.then_some(ControlView::Slider { dial, row });
    }
    let options = choices.iter().map(|&value| (value, titles::dial_value(owner, dial, value))).collect();
    choices.contains(&row.value).then_some(ControlView::Choices { row, options })
}

fn parse(run: &RunSpec, dial: &str, text: &str) -> Option<i64> {
    let mut settings = Settings::default();
    read_setting(run, dial, text, &mut settings).ok()?;
    settings.dials.get(dial).copied()
}

/// Returns a copy of `lesson` in which the step at `index` limits its handles to the range of `control`.
pub(super) fn with_range(lesson: &Lesson, index: usize, control: Option<&Control>) -> Lesson {
    let range = || {
        let Control::Dial { id, values: Values::Range(min, max) } = control? else { return None };
        let run = &lesson.steps.get(index)?.run.as_ref()?.spec;
        let (min, max) = (parse(run, id, min)?, parse(run, id, max)?);
        (min < max).then(|| DialRange { dial: id.clone(), min, max, notch: None })
    };
    let mut lesson = lesson.clone();
    if let Some(shown) = lesson.pictured_index(index).and_then(|it| lesson.steps[it].run.as_mut()) {
        shown.controls.ranges = Vec::from_iter(range());
    }
    lesson
}
