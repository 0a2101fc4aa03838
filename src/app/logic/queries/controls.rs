//! The choices, switches, settings and claims that a run offers, with their current values.

use lightcone_analysis::stamps::can_be_told;
use lightcone_course::lesson::syllabus;
use lightcone_course::scenes::{self, Scope, Verdict};
use lightcone_engine::base::{NodeId, Sort};
use lightcone_engine::sim::{Dial, DialChoice, FaultKind, Unit};
use lightcone_words::say;

use crate::Model;
use crate::logic::queries::subject::Subject;
use crate::logic::queries::{assertions, cast};
use crate::state::titles;
use crate::state::view::{Sight, ViewAs};

/// The options and selected value of a drop-down list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choices {
    /// The options in order, as (value, label) pairs.
    pub options: Vec<(String, String)>,
    /// The selected value.
    pub chosen: String,
}

/// The view-model of the header bar.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Header {
    /// The scene selector.
    pub scenes: Choices,
    /// The run's random seed, as text.
    pub seed: String,
    /// The observer selector, with values such as `outside`, `saw:3` and `could:3`.
    pub view_as: Choices,
    /// The selector for the clock whose timestamps are shown.
    pub clocks: Choices,
}

/// The value that represents an imported log in the scene selector.
pub(crate) const LOG: &str = "log";

/// Builds the view-model of the header bar.
pub fn header(model: &Model) -> Header {
    let nodes = NodeId::first(model.trace().nodes());
    let views = nodes.flat_map(|node| {
        let name = model.shown_name(node);
        let saw = (view_value(ViewAs::Node(node, Sight::Saw)), say!("controls.what-it-saw", name));
        let could =
            (view_value(ViewAs::Node(node, Sight::CouldKnow)), say!("controls.what-it-could-have", name));
        [saw, could]
    });
    let outside = (view_value(ViewAs::Outside), say!("controls.outside-observer").to_owned());
    let clock =
        |entry: &lightcone_engine::clocks::ClockEntry| (entry.id.to_owned(), titles::clock(entry).to_owned());
    let mut scenes = Choices { options: scene_options(), chosen: model.scene().id.to_owned() };
    if let Subject::Log { title, .. } = Subject::of(model) {
        scenes.chosen = LOG.to_owned();
        scenes.options.push((LOG.to_owned(), title.to_owned()));
    }
    Header {
        scenes,
        seed: model.session.spec().seed.0.to_string(),
        view_as: Choices {
            options: std::iter::once(outside).chain(views).collect(),
            chosen: view_value(model.view.view_as),
        },
        clocks: Choices {
            options: lightcone_engine::clocks::ALL
                .iter()
                .filter(|entry| can_be_told(entry, model.trace()))
                .map(clock)
                .collect(),
            chosen: model.view.clock.clone(),
        },
    }
}

/// Returns the options of the scene drop-down in course order, as (scene ID, label). The label is the topic
/// of the scene's lesson. A lesson's secondary scenes add their own titles.
fn scene_options() -> Vec<(String, String)> {
    let mut all = Vec::from_iter(scenes::HEADINGS);
    all.order_by_key(|scene| {
        syllabus::topics().position(|it| it.id == scene.lesson_id).unwrap_or(usize::MAX)
    });
    let option = |scene: &scenes::Heading| {
        let (title, term) = (titles::heading(scene), syllabus::find(scene.lesson_id).map(titles::term));
        let name = match term {
            Some(term) if scene.lesson_id == scene.id => term.to_owned(),
            Some(_) if scene.id == scenes::sandbox::SCENE.id => title.to_owned(),
            Some(term) => format!("{term} · {title}"),
            None => title.to_owned(),
        };
        (scene.id.to_owned(), name)
    };
    all.into_iter().map(option).collect()
}

/// Returns the value that represents `view` in the observer selector.
fn view_value(view: ViewAs) -> String {
    match view {
        ViewAs::Outside => "outside".to_owned(),
        ViewAs::Node(node, Sight::Saw) => format!("saw:{}", node.0),
        ViewAs::Node(node, Sight::CouldKnow) => format!("could:{}", node.0),
    }
}

/// The view-model of a dial, an adjustable parameter of a scene or fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DialRow {
    /// The dial's qualified name, such as `reliable.loss`.
    pub name: String,
    /// The dial's display name.
    pub title: &'static str,
    /// A description of what the dial changes.
    pub effect: &'static str,
    /// The minimum value.
    pub least: i64,
    /// The maximum value.
    pub most: i64,
    /// The current value.
    pub value: i64,
    /// The current value, formatted with its unit.
    pub shown: String,
    /// The dial's named choices. Empty for a numeric dial.
    pub choices: &'static [DialChoice],
    /// Whether the slider should use a logarithmic scale, because the range is very wide.
    pub is_logarithmic: bool,
}

pub(crate) fn dial_row(owner: &str, dial: &'static Dial, value: i64) -> DialRow {
    let is_wide = dial.least >= 0 && dial.most / dial.least.max(1) > 1_000;
    DialRow {
        name: format!("{owner}.{}", dial.id),
        title: titles::dial(owner, dial),
        effect: titles::dial_effect(owner, dial),
        least: dial.least,
        most: dial.most,
        value,
        shown: titles::dial_value(owner, dial, value),
        choices: dial.choices,
        is_logarithmic: is_wide
            && !dial.is_even
            && !matches!(dial.unit, Unit::Ppm | Unit::Count | Unit::Thousandths | Unit::Choice),
    }
}

/// The view-model of the switch for an assumption, such as that the network is reliable. Turning the switch
/// off enables the corresponding fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assumption {
    /// The fault's id.
    pub id: &'static str,
    /// The switch's label, which states the assumption.
    pub name: &'static str,
    /// Whether this is one of the eight fallacies or another hazard.
    pub kind: FaultKind,
    /// Whether the assumption holds, which means that its fault is disabled.
    pub is_held: bool,
    /// A description of what happens when the assumption is broken.
    pub effect: &'static str,
    /// The dials that configure the fault.
    pub dials: Vec<DialRow>,
}

/// Returns the switches of all assumptions, in catalogue order.
pub fn assumptions(model: &Model) -> Vec<Assumption> {
    let row = |entry: &'static lightcone_engine::sim::FaultEntry| {
        let (is_held, values) = model.engine().fault(entry.id).unwrap_or((true, &[]));
        let dials = entry.dials.iter().zip(values).map(|(dial, value)| dial_row(entry.id, dial, *value));
        Assumption {
            id: entry.id,
            name: titles::fault(entry),
            kind: entry.kind,
            is_held,
            effect: titles::fault_effect(entry),
            dials: dials.collect(),
        }
    };
    lightcone_faults::ALL.iter().map(row).collect()
}

/// Returns the name of a scene dial that is hidden because another dial overrides it.
pub fn overridden_dial(model: &Model) -> Option<String> {
    Some(format!("{}.{}", model.scene().id, model.session.spec().overridden_dial()?))
}

/// A claim and its verdict in the current run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClaimRow {
    /// The claim's ID, by which lessons refer to it.
    pub id: &'static str,
    /// The claim's text.
    pub says: String,
    /// The set of runs that the claim is about.
    pub scope: Scope,
    /// The claim's verdict in the current run.
    pub verdict: Verdict,
}

/// Returns the scene's claims with their verdicts, in the order in which the scene lists them.
pub fn claims(model: &Model) -> Vec<ClaimRow> {
    let review = scenes::sandbox::Review::of(model.session.spec());
    // The names of the checks mean something only to the program's author.
    let is_of_lesson = !model.is_guided() && Subject::of(model).has_steps() && model.workload().is_none();
    let is_plain = model.program().is_some() && (is_of_lesson || cast::is_in_lab(model));
    let failures = |check| assertions::failures(model.program()?, check);
    let row = |finding: &scenes::Finding| {
        let (claim, verdict) = (finding.claim, review.verdict(finding));
        let says = match claim.id {
            "always" if is_plain => match failures("always") {
                Some(failures) => say!("said.never-fails-with", failures),
                None => say!("said.no-harm-on-the-way").to_owned(),
            },
            "at-end" if is_plain => match failures("at_end") {
                Some(failures) => say!("said.does-not-end-with", failures),
                None => say!("said.no-harm-at-the-end").to_owned(),
            },
            _ => titles::claim(model.scene().id, claim).to_owned(),
        };
        ClaimRow { id: claim.id, says, scope: claim.scope, verdict }
    };
    model.findings().iter().map(row).collect()
}
