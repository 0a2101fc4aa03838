//! Interprets a drag as an edit, and previews the resulting figure.

use lightcone_diagram::event_diagram::{self, Arrow, EventDiagram, Place, Position, Span, Target};
use lightcone_diagram::theme::Tone;
use lightcone_formats::notation::source::{Edit, End, Slot};
use lightcone_words::say;

use super::{Action, Editor, FigureView, reason};

/// The maximum distance at which the pointer counts as being on a lane, as a fraction of the lane spacing.
const ON_LANE: f64 = 0.3;

/// A drag in progress.
pub(super) struct ActiveDrag {
    from: Place,
    to: Place,
    /// The edit that corresponds to the current pointer position.
    edit: Option<Edit>,
    /// The figure that would result from releasing the pointer.
    pub(super) preview: Option<Preview>,
}

pub(super) struct Preview {
    source: String,
    pub(super) shown: FigureView,
    pub(super) selected: Option<Target>,
    subject: Option<usize>,
}

pub(super) fn slot(place: Place) -> Slot {
    Slot { lane: place.lane, instant: place.position.at.round() as u32 }
}

impl FigureView {
    /// Returns the index of the event under the pointer, or in the same grid slot.
    pub(super) fn event_at(&self, place: Place) -> Option<usize> {
        match place.target {
            Some(Target::Event(event)) => Some(event),
            _ => self.event_near(place.lane, f64::from(slot(place).instant)),
        }
    }

    fn event_near(&self, lane: usize, at: f64) -> Option<usize> {
        let within = |limit: f64| {
            self.diagram.events.iter().position(|dot| dot.lane == lane && (dot.at - at).abs() <= limit)
        };
        // Pinning a figure's events to fixed times can shift them by a quarter of a slot.
        within(0.0).or_else(|| within(0.26))
    }

    fn end(&self, place: Place) -> End {
        self.event_at(place).map_or(End::Slot(slot(place)), End::Event)
    }

    /// Returns whether the pointer is between two lanes rather than on one.
    fn is_between(&self, place: Place) -> bool {
        let lane = place.position.lane.min(self.diagram.lanes.len() as f64 - 1.0).max(0.0);
        (lane - place.lane as f64).abs() > ON_LANE
    }

    /// Returns whether the pointer is on a part of a lane where the node is crashed or paused.
    fn is_down(&self, place: Place) -> bool {
        let at = f64::from(slot(place).instant);
        let covers =
            |span: &Span| span.columns.0.round() <= at && (span.is_open || at < span.columns.1.round());
        let mut outages = self.diagram.spans.iter().filter(|span| span.tone == Tone::Lost);
        !self.is_between(place) && outages.any(|span| span.lane == place.lane && covers(span))
    }

    /// Returns where a message ends if it is dragged from the timeline `sender` and released at `place`.
    /// Released on a node that is down, the message is lost. Released between two timelines, it is lost on
    /// its way to the farther one.
    fn head(&self, sender: f64, place: Place) -> End {
        if self.is_down(place) {
            return End::Lost(slot(place));
        }
        let across = place.position.lane;
        let lane = if across > sender { across.ceil() } else { across.floor() } as usize;
        if self.is_between(place) { End::Lost(Slot { lane, ..slot(place) }) } else { self.end(place) }
    }

    /// Returns the edit that corresponds to dragging from `from` to `to`.
    fn edit(&self, from: Place, to: Place, pending: Option<Action>) -> Option<Edit> {
        let stays_on_lane = to.lane == from.lane && !self.is_between(to);
        let message = || Edit::Send(self.end(from), self.head(from.lane as f64, to));
        Some(match from.target? {
            Target::Event(event) => {
                self.diagram.events.get(event)?;
                match pending.map_or(stays_on_lane, |action| action == Action::Move) {
                    true if to.target == from.target => return None,
                    true => Edit::Move(event, slot(to)),
                    false => message(),
                }
            }
            // A drag that stays within one slot counts as a tap.
            Target::Lane(_) if stays_on_lane && slot(from) == slot(to) => Edit::Add(slot(to)),
            Target::Lane(_) => message(),
            Target::Arrow(index) => {
                let (arm, arrow) = (self.arm(index)?, &self.diagram.arrows[index]);
                match self.holds_tail(arrow, from) {
                    true => Edit::Tail(arm, self.end(to)),
                    false => Edit::Head(arm, self.head(self.diagram.position(arrow.from).lane, to)),
                }
            }
            Target::Cut(cut, None) => Edit::MoveCut(cut, self.straight_cut(to.position.at)),
            Target::Cut(cut, Some(lane)) => {
                let mut counts = self.diagram.cuts.get(cut)?.counts.clone();
                counts[lane] = self.diagram.count_until(lane, to.position.at);
                Edit::MoveCut(cut, counts)
            }
            Target::Head(lane) => Edit::MoveLane(lane, to.lane),
            Target::Stamp(..) => return None,
        })
    }

    fn holds_tail(&self, arrow: &Arrow, from: Place) -> bool {
        let [tail, head] =
            [arrow.from, arrow.to].map(|end| (self.diagram.position(end).lane - from.position.lane).abs());
        tail < 0.8 * head
    }

    /// Snaps a dragged arrow end to its node's timeline (lane). Returns `None` unless the drag runs roughly
    /// parallel to that lane. Snapping is needed because the user grabs an arrow slightly before its end, and
    /// so off the lane.
    fn along_lane(&self, from: Place, to: Place) -> Option<Place> {
        let Target::Arrow(index) = from.target? else { return None };
        let arrow = self.diagram.arrows.get(index)?;
        let held = if self.holds_tail(arrow, from) { arrow.from } else { arrow.to };
        let end = self.diagram.position(held);
        let position = Position { at: end.at + to.position.at - from.position.at, ..end };
        let is_level = (to.position.lane - from.position.lane).abs() < 0.12 && self.is_between(to);
        is_level.then_some(Place { position, lane: end.lane.round() as usize, target: None })
    }
}

impl Editor {
    pub(super) fn drag(&mut self, from: Place, to: Place) {
        let Some(document) = &self.document else { return };
        let to = self.shown.along_lane(from, to).unwrap_or(to);
        let edit = self.shown.edit(from, to, self.pending);
        let (former, mut preview) =
            self.draft.take().map_or((None, None), |draft| (draft.edit, draft.preview));
        if edit != former {
            let edited = edit.as_ref().map(|edit| document.edited(edit)).transpose();
            self.refusal = edited.as_ref().err().map(reason);
            preview = match edited {
                Ok(edited) => edited.map(|(document, subject)| {
                    let shown = FigureView::of(&document);
                    let selected = self.selection_in(&shown, from, edit.as_ref(), subject);
                    Preview { source: document.source().to_owned(), shown, selected, subject }
                }),
                // A dragged event stays at its last valid position.
                Err(_) => preview
                    .filter(|_| matches!((&edit, former), (Some(Edit::Move(..)), Some(Edit::Move(..))))),
            };
        }
        self.draft = Some(ActiveDrag { from, to, edit, preview });
    }

    /// Returns the selection to show in a drag preview: the dragged element, unless another event was already
    /// selected.
    fn selection_in(
        &self,
        shown: &FigureView,
        from: Place,
        edit: Option<&Edit>,
        subject: Option<usize>,
    ) -> Option<Target> {
        let kept = match (from.target, self.selected) {
            (Some(Target::Cut(..)), _) => return from.target,
            (Some(Target::Head(_)), _) => return None,
            (_, Some(Target::Event(event))) => {
                let dot = &self.shown.diagram.events[event];
                shown.event_near(dot.lane, dot.at).or(subject)
            }
            _ => subject.filter(|_| matches!(edit, Some(Edit::Move(..)))),
        };
        kept.map(Target::Event)
    }

    pub(super) fn finish_drag(&mut self) {
        self.pending = None;
        let Some(ActiveDrag { from, edit, preview, .. }) = self.draft.take() else { return };
        if let Some(preview) = preview {
            let refusal = self.refusal.take();
            let keeps_selection = self.selected.is_some() || matches!(from.target, Some(Target::Cut(..)));
            self.rewrite(&preview.source);
            (self.selected, self.refusal) = (preview.selected.filter(|_| keeps_selection), refusal);
        } else if edit.is_none() {
            self.select(from.target);
        }
    }
}

impl ActiveDrag {
    /// Returns whether the drag is short enough to count as a tap on a lane.
    pub(super) fn is_tap(&self) -> bool {
        matches!(self.edit, Some(Edit::Add(_)))
    }

    /// Returns a warning if releasing the pointer would make a message lost.
    pub(super) fn warning(&self, shown: &FigureView) -> Option<&'static str> {
        let loses = matches!(self.edit, Some(Edit::Send(_, End::Lost(_)) | Edit::Head(_, End::Lost(_))));
        loses
            .then(|| if shown.is_down(self.to) { say!("draw.lane-is-down") } else { say!("draw.would-lose") })
    }

    /// Moves the dragged element in `diagram` to the exact pointer position. If the edit was rejected, adds a
    /// dashed arrow instead.
    pub(super) fn follow_pointer(&self, diagram: &mut EventDiagram) {
        let (pointer, subject) =
            (self.to.position, self.preview.as_ref().and_then(|preview| preview.subject));
        let tip = event_diagram::End::Free(pointer);
        let refused = |from, to| Arrow { tone: Tone::Lost, is_dashed: true, ..Arrow::new(from, to) };
        match (&self.edit, subject, self.from.target) {
            (_, _, Some(Target::Cut(cut, Some(lane)))) => diagram.cuts[cut].held = Some((lane, pointer.at)),
            (Some(Edit::Move(..)), Some(event), _)
                if (diagram.events[event].at - pointer.at).abs() <= 0.5 =>
            {
                diagram.events[event].at = pointer.at;
            }
            (Some(Edit::Send(_, End::Lost(slot)) | Edit::Head(_, End::Lost(slot))), Some(send), _) => {
                let is_own = |arrow: &&mut Arrow| {
                    arrow.from == event_diagram::End::Event(send) && arrow.lost_to == Some(slot.lane)
                };
                diagram.arrows.iter_mut().filter(is_own).for_each(|arrow| arrow.to = tip);
            }
            (Some(Edit::Send(..)), None, _) => {
                diagram.arrows.push(refused(event_diagram::End::Free(self.from.position), tip));
            }
            (Some(Edit::Head(..)), None, Some(Target::Arrow(arrow))) => {
                diagram.arrows.push(refused(diagram.arrows[arrow].from, tip));
            }
            (Some(Edit::Tail(..)), None, Some(Target::Arrow(arrow))) => {
                diagram.arrows.push(refused(tip, diagram.arrows[arrow].to));
            }
            _ => {}
        }
    }
}
