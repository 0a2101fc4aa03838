//! The figure editor's diagram, its caption, and its drawing for export.

use lightcone_analysis::{Causality, Frontier, Relation};
use lightcone_diagram::event_diagram::{Arrow, CutLine, End, EventDiagram, Target, monochrome};
use lightcone_diagram::shape::Font;
use lightcone_diagram::{Drawing, Tone};
use lightcone_engine::base::{EventId, Sort};
use lightcone_engine::sim::Trace;
use lightcone_formats::notation::Figure;
use lightcone_formats::notation::source::Document;
use lightcone_words::say;

use super::{Editor, Stamps};
use crate::state::view::WIDTH;

/// The maximum number of events that a caption lists by name.
const MAX_LISTED: usize = 9;
/// The width up to which a label is whole on the narrowest screen, in pixels.
const MAX_WHOLE_LABEL: f64 = 270.0;

/// A figure, with its diagram and causal order.
pub(super) struct FigureView {
    pub(super) figure: Figure,
    /// The figure's plain diagram, without timestamps or a selection.
    pub(super) diagram: EventDiagram,
    causality: Causality,
}

impl FigureView {
    pub(super) fn empty() -> Self {
        Self::of_figure(Figure {
            title: String::new(),
            trace: Trace::of_log(["P", "Q", "R"].map(String::from).to_vec()),
        })
    }

    pub(super) fn of_figure(figure: Figure) -> Self {
        let diagram = EventDiagram { title: figure.title.clone(), ..EventDiagram::of_trace(&figure.trace) };
        Self { causality: Causality::of(&figure.trace), diagram, figure }
    }

    pub(super) fn of(document: &Document) -> Self {
        let mut shown = Self::of_figure(document.figure().clone());
        shown.diagram.cuts = document.cuts().iter().map(CutLine::of).collect();
        shown
    }

    /// Returns the number of events on each lane that lie before a straight cut at time `at`.
    pub(super) fn straight_cut(&self, at: f64) -> Vec<usize> {
        (0..self.diagram.lanes.len()).map(|lane| self.diagram.count_until(lane, at)).collect()
    }

    /// Returns the arrows that make a cut inconsistent by being received inside it but sent outside. Each is
    /// `(arrow index, [send, receive])`.
    fn breaches(&self, cut: usize) -> Vec<(usize, [usize; 2])> {
        let frontier =
            Frontier::of_counts(self.diagram.cuts[cut].counts.iter().map(|&count| count as u32).collect());
        let is_inside = |event: usize| frontier.contains(&self.figure.trace, EventId(event as u32));
        let breach = |(index, arrow): (usize, &Arrow)| match (arrow.from, arrow.to) {
            (End::Event(send), End::Event(receive)) if is_inside(receive) && !is_inside(send) => {
                Some((index, [send, receive]))
            }
            _ => None,
        };
        self.diagram.arrows.iter().enumerate().filter_map(breach).collect()
    }

    fn on_grid(&self, stamps: Stamps, selected: Option<Target>, has_cones: bool) -> EventDiagram {
        let mut diagram = EventDiagram { has_grid: true, ..self.diagram.clone() };
        diagram.cuts.iter_mut().for_each(|cut| cut.has_handles = true);
        match stamps {
            Stamps::None => {}
            Stamps::Lamport => diagram.stamp_lamport(&self.causality),
            Stamps::Vector => diagram.stamp_vectors(&self.causality),
        }
        match selected {
            Some(Target::Event(event)) if has_cones => diagram.select(&self.causality, event),
            Some(Target::Event(event)) => diagram.events[event].tone = Some(Tone::Accent),
            Some(Target::Arrow(arrow)) => diagram.arrows[arrow].is_selected = true,
            Some(Target::Cut(cut, _)) => {
                diagram.cuts[cut].tone = Tone::conversation(2);
                for (arrow, ends) in self.breaches(cut) {
                    (diagram.cuts[cut].tone, diagram.arrows[arrow].tone) = (Tone::Lost, Tone::Lost);
                    ends.into_iter().for_each(|event| diagram.events[event].tone = Some(Tone::Lost));
                }
            }
            _ => {}
        }
        diagram
    }

    /// Lists the names of the events that have `relation` to `event`, or gives their count if they are
    /// unnamed or too many.
    fn related(&self, event: usize, relation: Relation) -> String {
        let is_related =
            |other: u32| self.causality.relation(EventId(other), EventId(event as u32)) == relation;
        let related = (0..).zip(&self.diagram.events).filter(|(other, _)| is_related(*other));
        let mut names = Vec::from_iter(related.map(|(_, dot)| dot.name.as_str()));
        names.order();
        match names[..] {
            [] => say!("draw.no-events").to_owned(),
            [""] => say!("draw.one-event").to_owned(),
            [first, ..] if first.is_empty() || names.len() > MAX_LISTED => {
                say!("draw.events", count = names.len())
            }
            _ => names.join(", "),
        }
    }

    fn caption(&self, selected: Target) -> (String, bool) {
        let diagram = &self.diagram;
        let sentence = match selected {
            Target::Event(event) => {
                let [before, after, concurrent] = [Relation::Before, Relation::After, Relation::Concurrent]
                    .map(|relation| self.related(event, relation));
                say!("draw.relations", name = diagram.name(event), before, after, concurrent)
            }
            Target::Cut(cut, _) => {
                let name = &diagram.cuts[cut].name;
                if let Some((_, ends)) = self.breaches(cut).first() {
                    let [send, receive] = ends.map(|event| diagram.name(event));
                    return (say!("draw.inconsistent", name, send, receive), true);
                }
                say!("draw.consistent", name)
            }
            Target::Arrow(_) => say!("draw.arrow", message = diagram.describe(selected)),
            _ => say!("draw.lane", lane = diagram.describe(selected)),
        };
        (sentence, false)
    }
}

impl Editor {
    /// Returns the displayed figure and selection. During a drag, these come from its preview.
    fn on_screen(&self) -> (&FigureView, Option<Target>) {
        let preview = self.draft.as_ref().and_then(|draft| draft.preview.as_ref());
        preview.map_or((&self.shown, self.selected), |preview| (&preview.shown, preview.selected))
    }

    /// Returns whether the displayed diagram matches the source, rather than being a drag preview or an
    /// earlier valid figure.
    pub fn is_settled(&self) -> bool {
        self.draft.is_none() && self.document.is_some()
    }

    /// Returns the diagram to display in the editor, including the grid, selection and any drag.
    pub fn diagram(&self) -> EventDiagram {
        let (shown, selected) = self.on_screen();
        let mut diagram = shown.on_grid(self.view().stamps, selected, self.has_cones);
        if let Some(draft) = &self.draft {
            draft.follow_pointer(&mut diagram);
        }
        diagram
    }

    /// Returns the caption shown above the diagram, and whether it reports a problem.
    pub fn caption(&self) -> (String, bool) {
        let (shown, selected) = self.on_screen();
        let warning = self.draft.as_ref().and_then(|draft| draft.warning(&self.shown));
        let hint = match (&self.refusal, selected) {
            _ if !self.mistakes.is_empty() => {
                let says = if self.undo.is_empty() {
                    say!("draw.opened-with-mistakes")
                } else {
                    say!("draw.has-mistakes")
                };
                return (says.to_owned(), true);
            }
            (Some(refusal), _) => return (refusal.clone(), true),
            _ if warning.is_some() => warning.unwrap_or_default(),
            _ if self.pending.is_some() => say!("draw.choose-place"),
            _ if let Some(conversion) = &self.conversion => conversion.notice,
            (_, None) if let Some(remark) = self.remark => remark,
            (_, None | Some(Target::Event(_))) if !self.has_cones => say!("draw.invitation"),
            (_, Some(_)) if let Some(label) = self.long_label() => {
                return (say!("draw.whole-label", label), false);
            }
            (_, Some(selected)) => return shown.caption(selected),
            _ if self.document.is_none() => say!("draw.foreign"),
            _ if shown.diagram.events.is_empty() => say!("draw.invitation"),
            _ => say!("draw.invitation-more"),
        };
        (hint.to_owned(), false)
    }

    /// Returns the label of the selected event or arrow as its author wrote it, if it is so long that the picture
    /// may shorten it.
    pub fn long_label(&self) -> Option<String> {
        let diagram = &self.shown.diagram;
        let (drawn, ends) = match self.selected()? {
            Target::Event(event) => (&diagram.events.get(event)?.label, [End::Event(event); 2]),
            Target::Arrow(arrow) => diagram.arrows.get(arrow).map(|it| (&it.label, [it.from, it.to]))?,
            _ => return None,
        };
        if !drawn.ends_with('…') && Font::Reply.width(drawn) <= MAX_WHOLE_LABEL {
            return None;
        }
        let lines = self.chosen_diagram().map(|(_, diagram)| diagram.written_lines()).unwrap_or_default();
        let written = lines.into_iter().find(|line| ends.contains(&End::Event(line.event.index())));
        Some(written.map_or_else(|| drawn.clone(), |line| line.label))
    }

    /// Draws the whole figure for a file, including its title and the causal past and future of a selected event.
    pub fn drawing(&self) -> Drawing {
        let selected = self.selected.filter(|target| matches!(target, Target::Event(_)));
        let diagram = self.shown.on_grid(self.view().stamps, selected, self.has_cones);
        let drawing = diagram.export(self.is_downward(), WIDTH);
        if self.view().is_monochrome { monochrome(drawing) } else { drawing }
    }
}
