//! The editor of figures, as a state machine. The source is its only lasting state: each gesture becomes an edit of it.

mod actions;
mod diagrams;
mod drag;
mod picture;
mod view;

use lightcone_diagram::lettered::{Gesture, Place, Target};
use lightcone_formats::notation::sequence::Diagram;
use lightcone_formats::notation::source::{Document, Edit, Naming, Refusal};
use lightcone_formats::notation::{Figure, Mistake};
use lightcone_words::say;

pub use self::actions::Action;
use self::drag::Draft;
use self::picture::Shown;
pub use self::view::{Stamps, View};
use crate::sketch;

/// How many steps can be undone.
const MAX_UNDO: usize = 500;

/// A figure under edit.
pub struct Editor {
    source: String,
    /// `None` while the source has mistakes, or is a tool's output.
    document: Option<Document>,
    mistakes: Vec<Mistake>,
    /// Finds the diagrams of Mermaid and PlantUML in a source.
    find_diagrams: fn(&str) -> Vec<Diagram>,
    diagrams: Vec<Diagram>,
    /// The place of the diagram that is shown.
    chosen: usize,
    /// The last figure without mistakes.
    shown: Shown,
    /// The stamps of a source that does not choose any.
    stamps: Stamps,
    /// Whether a selected event shows its cones, and the caption its relations.
    has_cones: bool,
    undo: Vec<String>,
    redo: Vec<String>,
    /// Whether the last change was typed, so that the next key joins its step of undo.
    is_typing: bool,
    selected: Option<Target>,
    draft: Option<Draft>,
    /// The action that waits for its destination.
    pending: Option<Action>,
    /// Why the last edit was not made.
    refusal: Option<String>,
    /// What the last edit did that its button does not say.
    remark: Option<&'static str>,
}

impl Editor {
    /// An editor of a source, which may have mistakes.
    pub fn new(source: &str, stamps: Stamps) -> Self {
        Self::with(source, stamps, |_| Vec::new())
    }

    fn with(source: &str, stamps: Stamps, find_diagrams: fn(&str) -> Vec<Diagram>) -> Self {
        let mut editor = Self {
            source: String::new(),
            document: None,
            mistakes: Vec::new(),
            find_diagrams,
            diagrams: Vec::new(),
            chosen: 0,
            shown: Shown::empty(),
            stamps,
            has_cones: true,
            undo: Vec::new(),
            redo: Vec::new(),
            is_typing: false,
            selected: None,
            draft: None,
            pending: None,
            refusal: None,
            remark: None,
        };
        editor.load(source);
        editor
    }

    /// An editor for an exam, which shows no stamps, cones or relations.
    pub fn unaided(source: &str) -> Self {
        Self { has_cones: false, ..Self::new(source, Stamps::None) }
    }

    /// The source.
    pub fn source(&self) -> &str {
        &self.source
    }

    /// The source's mistakes.
    pub fn mistakes(&self) -> &[Mistake] {
        &self.mistakes
    }

    /// The figure, unless the source has mistakes.
    pub fn figure(&self) -> Option<&Figure> {
        self.mistakes.is_empty().then_some(&self.shown.figure)
    }

    /// What is selected, unless a drag is under way.
    pub fn selected(&self) -> Option<Target> {
        self.selected.filter(|_| self.draft.is_none() && self.pending.is_none())
    }

    /// Selects an event, an arrow, a cut or a lane's name; anything else clears the selection.
    pub fn select(&mut self, target: Option<Target>) {
        (self.refusal, self.remark) = (None, None);
        self.selected = match target {
            Some(Target::Stamp(event, _)) => Some(Target::Event(event)),
            Some(Target::Lane(_)) => None,
            target => target,
        };
    }

    /// Shows a source, and returns the former one.
    fn load(&mut self, source: &str) -> String {
        self.diagrams = (self.find_diagrams)(source);
        let read = self.chosen_diagram().map_or_else(|| Document::read(source), |(_, it)| it.document());
        (self.document, self.mistakes) = match read {
            Ok(document) => (Some(document), Vec::new()),
            Err(mistakes) => (None, mistakes),
        };
        if let Some(document) = &self.document {
            self.shown = Shown::of(document);
        }
        (self.selected, self.draft, self.pending, self.refusal) = (None, None, None, None);
        (self.is_typing, self.remark) = (false, None);
        std::mem::replace(&mut self.source, source.to_owned())
    }

    /// Takes another source, as one step of undo.
    pub fn replace(&mut self, source: &str) {
        if source != self.source {
            let former = self.load(source);
            self.undo.drain(..self.undo.len().saturating_sub(MAX_UNDO - 1));
            self.undo.push(former);
            self.redo.clear();
        }
    }

    /// Takes the source after a key. A run of keys is one step of undo.
    pub fn type_source(&mut self, source: &str) {
        if self.is_typing {
            self.load(source);
        } else if source == self.source {
            return;
        }
        self.replace(source);
        self.is_typing = true;
    }

    /// Shows what the log reader made of the source, if that is another figure: the lines of a tool, which can't be edited.
    pub fn show_foreign(&mut self, figure: Figure) {
        if self.figure().is_none_or(|own| own.trace.hash() != figure.trace.hash()) {
            (self.document, self.mistakes, self.selected, self.draft) = (None, Vec::new(), None, None);
            self.shown = Shown::of_figure(figure);
        }
    }

    /// Whether there is a step to undo, and one to redo.
    pub fn history(&self) -> (bool, bool) {
        (!self.undo.is_empty(), !self.redo.is_empty())
    }

    /// Takes back the last change.
    pub fn undo(&mut self) {
        let former = self.undo.pop().map(|source| self.load(&source));
        self.redo.extend(former);
    }

    /// Makes the last undone change again.
    pub fn redo(&mut self) {
        let former = self.redo.pop().map(|source| self.load(&source));
        self.undo.extend(former);
    }

    /// The stamps and colours.
    pub fn view(&self) -> View {
        View::read(&self.source).unwrap_or(View { stamps: self.stamps, is_monochrome: false })
    }

    /// Chooses stamps and colours.
    pub fn set_view(&mut self, view: View) {
        if self.document.is_none() {
            // A comment would stop a tool's output from being read.
            self.stamps = view.stamps;
            return;
        }
        let selected = self.selected;
        self.replace(&view.write(&self.source));
        self.selected = selected;
    }

    /// Leaves only the lanes.
    pub fn clear(&mut self) {
        self.replace(&self.view().write(&sketch::empty(&self.shown.diagram.lanes)));
    }

    /// Adds a lane after the others.
    pub fn add_lane(&mut self) {
        self.apply(&Edit::AddLane);
    }

    /// Renames every event.
    pub fn name_all(&mut self, naming: Naming) {
        self.apply(&Edit::NameAll(naming));
    }

    /// Adds a straight cut after the selected event or else through the middle, and selects it.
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

    /// Makes an edit or notes why not. If it is made, returns the event that it was about.
    fn apply(&mut self, edit: &Edit) -> Option<Option<usize>> {
        let edited = self.document.as_ref()?.edited(edit);
        self.refusal = edited.as_ref().err().map(reason);
        let (document, subject) = edited.ok()?;
        self.rewrite(document.source());
        Some(subject)
    }

    /// Whether a drag may begin at a place.
    pub fn can_drag(&self, from: Place) -> bool {
        self.document.is_some() && !matches!(from.target, None | Some(Target::Stamp(..)))
    }

    /// Follows the pointer or the keys.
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
                if !self.draft.as_ref().is_some_and(Draft::is_tap) || self.restart_at(to).is_none() {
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
        // The advice behind the semicolon is for those who type.
        Refusal::Impossible(why) => {
            say!("draw.impossible", why = why.rsplit_once("; ").map_or(why.as_str(), |(fact, _)| fact))
        }
    }
}
