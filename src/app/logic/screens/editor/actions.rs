//! The menu actions for the figure editor's selection.

use lightcone_analysis::lettered::crossing;
use lightcone_diagram::event_diagram::{self, Place, Position, Target};
use lightcone_engine::base::EventId;
use lightcone_engine::sim::EventKind;
use lightcone_formats::notation::source::{Arm, Edit, End, Slot};
use lightcone_words::say;

use super::{Editor, FigureView, drag};

/// An action in the menu of the figure editor's selected element.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Prompts for a new name for the selected element.
    Rename,
    /// Prompts for a label for the selected event or message.
    Label,
    /// Prompts for the destination of a new message from the selected event.
    Send,
    /// Prompts for a new position for the selected element.
    Move,
    /// Inserts an empty time slot before the selected event.
    MakeRoom,
    /// Marks the selected message as lost.
    Lose,
    /// Makes the selected lost message arrive.
    Deliver,
    /// Adds a crash to the selected node.
    Crash,
    /// Restarts a node that would otherwise stay crashed.
    Restart,
    /// Deletes the selected element.
    Delete,
}

impl Action {
    /// All actions.
    pub const ALL: [Self; 10] = [
        Self::Rename,
        Self::Label,
        Self::Send,
        Self::Move,
        Self::MakeRoom,
        Self::Lose,
        Self::Deliver,
        Self::Crash,
        Self::Restart,
        Self::Delete,
    ];

    /// Returns the label of the action's button.
    pub fn title(self) -> &'static str {
        match self {
            Self::Rename => say!("draw.rename"),
            Self::Label => say!("draw.label"),
            Self::Send => say!("draw.send"),
            Self::Move => say!("draw.move"),
            Self::MakeRoom => say!("draw.make-room"),
            Self::Lose => say!("draw.lose"),
            Self::Deliver => say!("draw.deliver"),
            Self::Crash => say!("draw.crash"),
            Self::Restart => say!("draw.restart"),
            Self::Delete => say!("draw.delete"),
        }
    }

    /// Returns the action's keyboard shortcuts, in lower case.
    pub const fn keys(self) -> &'static [&'static str] {
        match self {
            Self::Rename => &["r", "f2"],
            Self::Label => &["l"],
            Self::Send => &["s"],
            Self::Move => &["g"],
            Self::MakeRoom => &["i"],
            Self::Lose | Self::Deliver => &["x"],
            Self::Crash | Self::Restart => &["c"],
            Self::Delete => &["delete", "backspace"],
        }
    }
}

impl FigureView {
    /// Converts a message arrow's index to an `Arm`, which is how edits of the source text refer to it.
    /// Returns `None` if the arrow starts or ends outside the figure.
    pub(super) fn arm(&self, arrow: usize) -> Option<Arm> {
        let arrow = self.diagram.arrows.get(arrow)?;
        match (arrow.from, arrow.to) {
            (event_diagram::End::Event(_), event_diagram::End::Event(receive)) => Some(Arm::To(receive)),
            (event_diagram::End::Event(send), _) => Some(Arm::Lost(send, arrow.lost_to?)),
            _ => None,
        }
    }

    /// Returns the index of the targeted event, or of the first event of a targeted arrow.
    fn event_of(&self, target: Target) -> Option<usize> {
        match target {
            Target::Event(event) => Some(event),
            Target::Arrow(arrow) => match (self.diagram.arrows[arrow].from, self.diagram.arrows[arrow].to) {
                (event_diagram::End::Event(event), _) | (_, event_diagram::End::Event(event)) => Some(event),
                _ => None,
            },
            _ => None,
        }
    }

    fn has_crashed(&self, event: usize) -> bool {
        self.figure.trace.kind(EventId(event as u32)) == EventKind::Crash
    }

    fn restarts(&self) -> usize {
        let trace = &self.figure.trace;
        trace.events().filter(|&event| trace.kind(event) == EventKind::Restart).count()
    }

    fn last_event(&self, lane: usize) -> Option<usize> {
        self.diagram.events.iter().rposition(|dot| dot.lane == lane)
    }

    /// Returns the lane's last event if it is a crash, meaning that the node never restarts.
    fn final_crash(&self, lane: usize) -> Option<usize> {
        self.last_event(lane).filter(|&event| self.has_crashed(event))
    }

    fn edit_for(&self, action: Action, target: Target, text: String) -> Option<Edit> {
        let event = self.event_of(target);
        Some(match (action, target) {
            (Action::Rename, Target::Head(lane)) => Edit::RenameLane(lane, text),
            (Action::Rename, Target::Cut(cut, _)) => Edit::RenameCut(cut, text),
            (Action::Rename, _) => Edit::Rename(event?, text),
            (Action::Label, _) => Edit::Label(event?, text),
            (Action::MakeRoom, _) => Edit::MakeRoom(event?),
            (Action::Crash, Target::Head(lane)) => {
                let last = self.last_event(lane).map_or(0.0, |event| self.diagram.events[event].at);
                Edit::Crash(End::Slot(Slot { lane, instant: last.round() as u32 + 1 }))
            }
            (Action::Crash, _) => Edit::Crash(End::Event(event?)),
            (Action::Restart, Target::Head(lane)) => Edit::Restart(self.final_crash(lane)?),
            (Action::Restart, _) => Edit::Restart(event?),
            (Action::Delete, Target::Head(lane)) => Edit::DeleteLane(lane),
            (Action::Delete, Target::Cut(cut, _)) => Edit::DeleteCut(cut),
            (Action::Delete, Target::Arrow(arrow)) => {
                self.arm(arrow).map_or(Edit::Delete(event?), Edit::Unsend)
            }
            (Action::Delete, _) => Edit::Delete(event?),
            (Action::Lose | Action::Deliver, Target::Arrow(arrow)) => {
                let (arm, head) = (self.arm(arrow)?, self.diagram.position(self.diagram.arrows[arrow].to));
                let instant = head.at.round() as u32;
                match arm {
                    Arm::To(_) => Edit::Head(arm, End::Lost(Slot { lane: head.lane as usize, instant })),
                    Arm::Lost(_, lane) => Edit::Head(arm, End::Slot(Slot { lane, instant })),
                }
            }
            _ => return None,
        })
    }
}

impl Editor {
    /// Returns the actions available for the selected element.
    pub fn actions(&self) -> &'static [Action] {
        use Action::{Crash, Delete, Deliver, Label, Lose, MakeRoom, Move, Rename, Restart, Send};
        let shown = &self.shown;
        match self.selected().filter(|_| self.document.is_some()) {
            None => &[],
            Some(Target::Event(event))
                if shown.final_crash(shown.diagram.events[event].lane) == Some(event) =>
            {
                &[Rename, Label, Move, MakeRoom, Restart, Delete]
            }
            Some(Target::Event(event)) if shown.has_crashed(event) => {
                &[Rename, Label, Move, MakeRoom, Delete]
            }
            Some(Target::Event(_)) => &[Rename, Label, Send, Move, MakeRoom, Crash, Delete],
            Some(Target::Head(lane)) if shown.final_crash(lane).is_some() => &[Rename, Move, Restart, Delete],
            Some(Target::Head(_)) => &[Rename, Move, Crash, Delete],
            Some(Target::Arrow(arrow)) => match shown.arm(arrow) {
                Some(Arm::To(_)) => &[Label, Lose, Move, Delete],
                Some(Arm::Lost(..)) => &[Label, Deliver, Move, Delete],
                None => &[Label, Delete],
            },
            Some(_) => &[Rename, Move, Delete],
        }
    }

    /// Returns an action's menu text for the current selection. On a send or receive event, `Label` refers to
    /// the message, since the event has no label of its own.
    pub fn title(&self, action: Action) -> &'static str {
        let is_end = |event: usize| {
            let mut ends = self.shown.diagram.arrows.iter().flat_map(|arrow| [arrow.from, arrow.to]);
            ends.any(|end| end == event_diagram::End::Event(event))
        };
        match (action, self.selected) {
            (Action::Label, Some(Target::Event(event))) if is_end(event) => say!("draw.label-message"),
            _ => action.title(),
        }
    }

    /// Returns the source line that defines the selected event or message.
    pub fn selected_line(&self) -> Option<u32> {
        let line = self.figure()?.trace.line(EventId(self.shown.event_of(self.selected?)? as u32))?;
        Some(self.chosen_diagram().map_or(line, |(_, diagram)| diagram.line_in_text(line)))
    }

    /// Returns the selection's current name or label, if `action` prompts for one.
    pub fn text(&self, action: Action) -> Option<&str> {
        let diagram = &self.shown.diagram;
        match (action, self.selected?) {
            (Action::Rename, Target::Event(event)) => Some(&diagram.events[event].name),
            (Action::Rename, Target::Head(lane)) => Some(&diagram.lanes[lane]),
            (Action::Rename, Target::Cut(cut, _)) => Some(&diagram.cuts[cut].name),
            (Action::Label, target) => Some(self.document.as_ref()?.label(self.shown.event_of(target)?)),
            _ => None,
        }
    }

    /// Applies `action` to the selection, and returns whether it succeeded. `text` is the new name or label,
    /// where one is needed.
    pub fn act(&mut self, action: Action, text: &str) -> bool {
        let edit = self.selected.and_then(|target| self.shown.edit_for(action, target, text.to_owned()));
        let restarts = self.shown.restarts();
        let Some(subject) = edit.and_then(|edit| self.apply(&edit)) else { return false };
        self.remark = match action {
            Action::Crash if self.shown.restarts() > restarts => Some(say!("draw.restarts-too")),
            Action::Crash => Some(say!("draw.stays-down")),
            Action::Restart => Some(say!("draw.keeps-clock")),
            _ => None,
        };
        // Keep the event selected, so that *Make room* can be repeated.
        self.selected = subject.filter(|_| action == Action::MakeRoom).map(Target::Event);
        true
    }

    /// Adds a restart at the pointer's position as one undo step, if the node there has crashed and never
    /// restarts.
    pub(super) fn restart_at(&mut self, place: Place) -> Option<()> {
        let is_earlier = |crash: &usize| self.shown.diagram.events[*crash].at < place.position.at;
        let crash = self.shown.final_crash(place.lane).filter(is_earlier)?;
        let (document, restart) = self.document.as_ref()?.edited(&Edit::Restart(crash)).ok()?;
        let (document, _) = document.edited(&Edit::Move(restart?, drag::slot(place))).ok()?;
        self.rewrite(document.source());
        self.remark = Some(say!("draw.keeps-clock"));
        Some(())
    }

    /// Starts a `Move` or `Send` action on the selection, as if the user had begun dragging it. Returns the
    /// drag's starting position, or `None` for any other action.
    pub fn pick_up(&mut self, action: Action) -> Option<Place> {
        let (diagram, target) = (&self.shown.diagram, self.selected?);
        let position = match target {
            _ if !matches!(action, Action::Move | Action::Send) => return None,
            Target::Event(event) | Target::Stamp(event, _) => {
                diagram.position(event_diagram::End::Event(event))
            }
            Target::Arrow(arrow) => diagram.position(diagram.arrows[arrow].to),
            Target::Head(lane) | Target::Lane(lane) => Position { lane: lane as f64, at: -1.5 },
            Target::Cut(cut, lane) => {
                let lane = lane.unwrap_or(0);
                Position {
                    lane: lane as f64,
                    at: crossing(&diagram.columns(lane), diagram.cuts[cut].counts[lane]),
                }
            }
        };
        self.pending = Some(action);
        Some(Place { position, lane: position.lane.round() as usize, target: Some(target) })
    }
}
