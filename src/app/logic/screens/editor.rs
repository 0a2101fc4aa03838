//! The figure editor, as a state machine. The figure's source text is the only persistent state: each gesture
//! becomes an edit of it.

mod actions;
mod answers;
mod branches;
mod diagrams;
pub(crate) mod direction;
mod drag;
pub mod marks;
mod picture;
mod saved;
mod typing;
mod view;

use std::mem::replace;

use lightcone_diagram::event_diagram::{Gesture, Place, Target};
use lightcone_formats::notation::sequence::{Branches, Diagram};
use lightcone_formats::notation::source::{Document, Edit, Naming, Refusal};
use lightcone_formats::notation::{Figure, Mistake};
use lightcone_words::say;

pub use self::actions::Action;
pub use self::answers::is_answered_copy;
pub use self::branches::with_choices;
use self::diagrams::Conversion;
use self::drag::ActiveDrag;
use self::picture::FigureView;
pub use self::saved::{Details, split_details};
pub use self::view::{Stamps, View};
use crate::logic::address::sketch;

/// The sources of the examples that Draw offers: a checkout, a webhook race, a group chat and a textbook
/// exercise.
pub const EXAMPLES: [&str; 4] = [
    include_str!("editor/examples/checkout.txt"),
    include_str!("editor/examples/webhook.txt"),
    include_str!("editor/examples/chat.txt"),
    include_str!("editor/examples/textbook.txt"),
];

/// The maximum number of undo steps.
const MAX_UNDO: usize = 500;

/// A state of the editor to which Undo and Redo can return.
struct Version {
    source: String,
    branches: Branches,
    details: Details,
    /// See [`Editor::figure_id`].
    figure_id: u32,
}

/// The state of the editor for space-time figures.
pub struct Editor {
    source: String,
    /// The parsed source. `None` if the source has errors or is the output of an external tool.
    document: Option<Document>,
    mistakes: Vec<Mistake>,
    /// Finds the Mermaid and PlantUML sequence diagrams in a source text.
    find_diagrams: fn(&str, &Branches) -> Vec<Diagram>,
    /// Adds to an edited source what only the displayed sequence diagram says. See [`marks`].
    carry_over: fn(&Self, &str) -> String,
    diagrams: Vec<Diagram>,
    details: Details,
    figure_id: u32,
    /// The highest figure ID so far.
    last_figure_id: u32,
    /// The branches that the user has chosen in `diagrams`.
    branches: Branches,
    /// The displayed figure, which is the most recent one that parsed without errors.
    shown: FigureView,
    /// The kind of timestamps to show if the source does not specify one.
    stamps: Stamps,
    /// Whether selecting an event highlights its causal past and future, and lists them in the caption.
    has_cones: bool,
    undo: Vec<Version>,
    redo: Vec<Version>,
    /// Whether the last change was typed. If so, the next keystroke is merged into the same undo step.
    is_typing: bool,
    /// The figure as it was saved before the user began to erase its text, while they are doing so.
    before_erasing: Option<String>,
    selected: Option<Target>,
    draft: Option<ActiveDrag>,
    /// The menu action that is waiting for the user to choose a destination.
    pending: Option<Action>,
    /// The reason why the last edit was rejected, if it was.
    refusal: Option<String>,
    /// A notice about a non-obvious effect of the last edit.
    remark: Option<&'static str>,
    /// The conversion of a sequence diagram, if the last edit caused one.
    conversion: Option<Conversion>,
}

impl Editor {
    /// Creates an editor for `source`, which may contain errors.
    pub fn new(source: &str, stamps: Stamps) -> Self {
        Self::with(source, stamps, |_, _| Vec::new())
    }

    fn with(source: &str, stamps: Stamps, find_diagrams: fn(&str, &Branches) -> Vec<Diagram>) -> Self {
        let mut editor = Self {
            source: String::new(),
            document: None,
            mistakes: Vec::new(),
            find_diagrams,
            carry_over: |_, edited| edited.to_owned(),
            diagrams: Vec::new(),
            details: Details::default(),
            figure_id: 0,
            last_figure_id: 0,
            branches: Branches::new(),
            shown: FigureView::empty(),
            stamps,
            has_cones: true,
            undo: Vec::new(),
            redo: Vec::new(),
            is_typing: false,
            before_erasing: None,
            selected: None,
            draft: None,
            pending: None,
            refusal: None,
            remark: None,
            conversion: None,
        };
        editor.load(editor.read_saved(source));
        editor
    }

    /// Creates an editor for exams, which shows neither timestamps nor causal relations.
    pub fn unaided(source: &str) -> Self {
        Self { has_cones: false, ..Self::new(source, Stamps::None) }
    }

    /// Returns the figure's source text.
    pub fn source(&self) -> &str {
        &self.source
    }

    /// Returns the errors in the source text.
    pub fn mistakes(&self) -> &[Mistake] {
        &self.mistakes
    }

    /// Returns the parsed figure, or `None` if the source has errors.
    pub fn figure(&self) -> Option<&Figure> {
        self.mistakes.is_empty().then_some(&self.shown.figure)
    }

    /// Returns the selected element, or `None` during a drag or while a destination is being chosen.
    pub fn selected(&self) -> Option<Target> {
        self.selected.filter(|_| self.draft.is_none() && self.pending.is_none())
    }

    /// Selects an event, an arrow, a cut or a lane's name; anything else clears the selection.
    pub fn select(&mut self, target: Option<Target>) {
        (self.refusal, self.remark, self.conversion) = (None, None, None);
        self.selected = match target {
            Some(Target::Stamp(event, _)) => Some(Target::Event(event)),
            Some(Target::Lane(_)) => None,
            target => target,
        };
    }

    /// Returns a number that changes when another figure takes the place of the current one, also through Undo
    /// or Redo. The new figure must not be saved over the previous one.
    pub fn figure_id(&self) -> u32 {
        self.figure_id
    }

    /// Returns the current figure with another source text and other branches.
    fn edited(&self, source: &str, branches: Branches) -> Version {
        Version {
            source: source.to_owned(),
            branches,
            details: self.details.clone(),
            figure_id: self.figure_id,
        }
    }

    /// Returns `version` as a figure of its own.
    fn separate(&mut self, version: Version) -> Version {
        self.last_figure_id += 1;
        Version { figure_id: self.last_figure_id, ..version }
    }

    /// Parses and displays `version`, and returns the previous one.
    fn load(&mut self, version: Version) -> Version {
        let former = Version {
            source: replace(&mut self.source, version.source),
            branches: replace(&mut self.branches, version.branches),
            details: replace(&mut self.details, version.details),
            figure_id: replace(&mut self.figure_id, version.figure_id),
        };
        let source = &self.source;
        self.diagrams = (self.find_diagrams)(source, &self.branches);
        let read = self.chosen_diagram().map_or_else(|| Document::read(source), |(_, it)| it.document());
        (self.document, self.mistakes) = match read {
            Ok(document) => (Some(document), Vec::new()),
            Err(mistakes) => (None, mistakes),
        };
        if let Some(document) = &self.document {
            self.shown = FigureView::of(document);
        }
        (self.selected, self.draft, self.pending, self.refusal) = (None, None, None, None);
        (self.is_typing, self.remark, self.before_erasing, self.conversion) = (false, None, None, None);
        former
    }

    /// Replaces the figure with another one, as a single undo step.
    pub fn replace(&mut self, source: &str) {
        if source != self.saved() {
            let other = self.separate(self.read_saved(source));
            self.advance(other);
        }
    }

    /// Edits the current figure, as a single undo step.
    fn change(&mut self, source: &str, branches: Branches) {
        if source != self.source || branches != self.branches {
            self.advance(self.edited(source, branches));
        }
    }

    fn advance(&mut self, version: Version) {
        let former = self.load(version);
        self.undo.drain(..self.undo.len().saturating_sub(MAX_UNDO - 1));
        self.undo.push(former);
        self.redo.clear();
    }

    /// Shows `figure`, which the log importer parsed from the source text, unless it equals the current
    /// figure. A difference means that the text is another tool's output, so the figure becomes read-only.
    pub fn show_foreign(&mut self, figure: Figure) {
        if self.figure().is_none_or(|own| own.trace.hash() != figure.trace.hash()) {
            (self.document, self.mistakes, self.selected, self.draft) = (None, Vec::new(), None, None);
            self.shown = FigureView::of_figure(figure);
        }
    }

    /// Replaces the errors of the source with the reason why the log importer refused it.
    pub fn refuse_foreign(&mut self, says: String) {
        if !self.mistakes.is_empty() {
            self.mistakes = vec![Mistake { line: 1, column: 1, says }];
        }
    }

    /// Returns whether undo is available, and whether redo is.
    pub fn history(&self) -> (bool, bool) {
        (!self.undo.is_empty(), !self.redo.is_empty())
    }

    /// Undoes the last change.
    pub fn undo(&mut self) {
        let former = self.undo.pop().map(|version| self.load(version));
        self.redo.extend(former);
    }

    /// Redoes the last undone change.
    pub fn redo(&mut self) {
        let former = self.redo.pop().map(|version| self.load(version));
        self.undo.extend(former);
    }

    /// Returns the figure's display options: timestamps and colour mode.
    pub fn view(&self) -> View {
        // Timestamps would take the space that a sequence diagram's labels need.
        let stamps = if self.is_downward() && self.document.is_some() { Stamps::None } else { self.stamps };
        View::read(&self.source).unwrap_or(View { stamps, is_monochrome: false })
    }

    /// Sets the figure's display options: timestamps and colour mode.
    pub fn set_view(&mut self, view: View) {
        if self.document.is_none() {
            // Do not write the option comment, which would make an external tool's output unparsable.
            self.stamps = view.stamps;
            return;
        }
        let selected = self.selected;
        let source = view.write(&self.source, self.chosen_diagram().map(|(_, diagram)| diagram));
        self.change(&source, branches::moved(&self.branches, &self.source, &source));
        self.selected = selected;
    }

    /// Removes everything from the figure except its lanes.
    pub fn clear(&mut self) {
        let view = View::read(&self.source).unwrap_or(View { stamps: self.stamps, is_monochrome: false });
        self.replace(&view.write(&sketch::empty(&self.shown.diagram.lanes), None));
    }

    /// Adds a lane after the others.
    pub fn add_lane(&mut self) {
        self.apply(&Edit::AddLane);
    }

    /// Renames every event.
    pub fn name_all(&mut self, naming: Naming) {
        self.apply(&Edit::NameAll(naming));
    }

    /// Adds a straight cut after the selected event, or near the middle if none is selected, and selects the
    /// cut.
    pub fn add_cut(&mut self) {
        let diagram = &self.shown.diagram;
        let cuts = diagram.cuts.len();
        let event = match self.selected {
            Some(Target::Event(event)) => event,
            _ => (diagram.events.len() / 2 + 2 * cuts) % diagram.events.len().max(1),
        };
        let counts = self.shown.straight_cut(diagram.events.get(event).map_or(0.0, |dot| dot.at));
        if self.apply(&Edit::AddCut(counts)).is_some() {
            self.selected = Some(Target::Cut(cuts, None));
        }
    }

    /// Applies an edit, or records why it was rejected and returns `None`. On success, the inner value is the
    /// index of the affected event, if any.
    fn apply(&mut self, edit: &Edit) -> Option<Option<usize>> {
        let edited = self.document.as_ref()?.edited(edit);
        self.refusal = edited.as_ref().err().map(reason);
        let (document, subject) = edited.ok()?;
        self.rewrite(document.source());
        Some(subject)
    }

    /// Returns whether a drag can start at `from`.
    pub fn can_drag(&self, from: Place) -> bool {
        self.document.is_some() && !matches!(from.target, None | Some(Target::Stamp(..)))
    }

    /// Handles a pointer or keyboard gesture.
    pub fn gesture(&mut self, gesture: Gesture) {
        match gesture {
            Gesture::Tap(place @ Place { target: Some(Target::Lane(_)), .. }) => {
                match self.shown.event_at(place) {
                    Some(event) => self.select(Some(Target::Event(event))),
                    None if self.restart_at(place).is_some() => {}
                    None => _ = self.apply(&Edit::Add(drag::slot(place))),
                }
            }
            Gesture::Tap(place) => self.select(place.target),
            Gesture::Drag(from, to) => self.drag(from, to),
            Gesture::Drop(from, to) => {
                self.drag(from, to);
                if !self.draft.as_ref().is_some_and(ActiveDrag::is_tap) || self.restart_at(to).is_none() {
                    self.finish_drag();
                }
            }
            Gesture::Cancel => (self.draft, self.pending, self.refusal) = (None, None, None),
        }
    }
}

fn reason(refusal: &Refusal) -> String {
    match refusal {
        Refusal::IntoThePast => say!("draw.into-the-past").to_owned(),
        Refusal::SameLane => say!("sketch.two-lanes").to_owned(),
        Refusal::SameReceiver => say!("draw.same-receiver").to_owned(),
        Refusal::Taken => say!("sketch.taken").to_owned(),
        Refusal::Undelivered => say!("draw.undelivered").to_owned(),
        Refusal::NameTaken(name) => say!("draw.name-taken", name),
        Refusal::NoName => say!("draw.no-name").to_owned(),
        Refusal::LastLane => say!("draw.last-lane").to_owned(),
        // Drop the advice after the semicolon, which applies only to editing the source text.
        Refusal::Impossible(why) => {
            say!("draw.impossible", why = why.rsplit_once("; ").map_or(why.as_str(), |(fact, _)| fact))
        }
    }
}
