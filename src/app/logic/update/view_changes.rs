//! Handles changes to the view (lanes, axis and cut), with undo and redo.
//!
//! View changes do not affect the run, so their history is a plain list of views and creates no branch. Must
//! not depend on how anything is drawn.

use lightcone_analysis::Frontier;
use lightcone_diagram::{groups_by_name, overlays};
use lightcone_engine::base::NodeId;
use lightcone_words::{say, translate};

use crate::logic::queries::{cut, second};
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::msg::view::{Comparing, ViewMsg};
use crate::state::view::View;

impl Msg {
    /// Returns the affected node, if this message drags a node's lane or moves the cut along that lane.
    pub(crate) fn dragged(&self) -> Option<NodeId> {
        match self {
            Self::Look(ViewMsg::SetCut(node, _) | ViewMsg::DragLane(node, _)) => Some(*node),
            _ => None,
        }
    }

    /// Returns whether this message changes only the view, and so belongs in the view's undo history.
    pub(crate) fn is_view_change(&self) -> bool {
        match self {
            Self::Look(ViewMsg::Undo | ViewMsg::Redo) => false,
            Self::Look(_)
            | Self::ViewAs(_)
            | Self::Clock(_)
            | Self::Axis(_)
            | Self::Lane(..)
            | Self::Lanes(_)
            | Self::Compare(Comparing::With(_) | Comparing::Drop(_) | Comparing::Stop) => true,
            _ => false,
        }
    }
}

impl Model {
    /// Returns whether a view change can be undone, and whether one can be redone.
    pub fn can_undo(&self) -> (bool, bool) {
        self.view_history.can_undo_and_redo()
    }

    pub(crate) fn look(&mut self, change: ViewMsg) {
        let on = |is_on: bool| if is_on { say!("word.on") } else { say!("word.off") };
        match change {
            ViewMsg::FoldIdle(is_on) => {
                self.view.look.folds_idle = is_on;
                self.announce(say!("looks.folding-idle-stretches", is_on = on(is_on)));
            }
            ViewMsg::Vertical(is_on) => {
                self.view.look.is_vertical = is_on;
                self.announce(say!(
                    "looks.time-runs",
                    is_on = if is_on { say!("looks.downwards") } else { say!("looks.rightwards") }
                ));
            }
            ViewMsg::CollapseLocal(is_on) => {
                self.view.look.collapses_local = is_on;
                self.announce(say!("looks.runs-of-local-events", is_on = on(is_on)));
            }
            ViewMsg::TalksWith(one) => {
                let one = one.filter(|node| node.index() < self.trace().nodes());
                self.view.look.talks_with = one;
                self.announce(match one {
                    Some(one) => say!("looks.only-and-those-that", one = self.shown_name(one)),
                    None => say!("looks.all-chosen-lanes-are").to_owned(),
                });
            }
            ViewMsg::Group(is_on) => {
                let groups = if is_on { groups_by_name(self.trace().names()) } else { Vec::new() };
                self.announce(match groups.len() {
                    0 if is_on => say!("looks.no-two-names-differ").to_owned(),
                    0 => say!("looks.every-lane-by-itself").to_owned(),
                    count => say!("looks.groups-of-lanes-one", count),
                });
                self.view.look.groups = groups;
            }
            ViewMsg::MoveLane(node, by) => self.move_lane(node, by),
            ViewMsg::DragLane(node, onto) => {
                let lanes = self.chosen_lanes();
                let index = |node: NodeId| lanes.iter().position(|lane| *lane == node);
                if let (Some(from), Some(to)) = (index(node), index(onto)) {
                    self.move_lane(node, to as i32 - from as i32);
                }
            }
            ViewMsg::Join(node, other) if node != other => {
                ungroup_lane(&mut self.view, node);
                let groups = &mut self.view.look.groups;
                match groups.iter_mut().find(|group| group.contains(&other)) {
                    Some(group) => group.push(node),
                    None => groups.push(vec![other, node]),
                }
                self.announce(say!(
                    "looks.and-are-one-band",
                    node = self.shown_name(node),
                    other = self.shown_name(other)
                ));
            }
            ViewMsg::Join(..) => {}
            ViewMsg::Part(node) => {
                ungroup_lane(&mut self.view, node);
                self.announce(say!("looks.has-a-lane-by", node = self.shown_name(node)));
            }
            ViewMsg::Overlay(id, is_on) => {
                let Some(overlay) = overlays::named(id) else { return };
                self.view.show_overlay(id, is_on);
                self.announce(format!("{}: {}.", translate(overlay.title), on(is_on)));
            }
            ViewMsg::Second(event) => {
                self.view.second = event.filter(|event| event.index() < self.trace().len());
                self.announce(
                    second::second(self)
                        .map_or_else(|| say!("looks.one-event-is-looked").to_owned(), |second| second.says),
                );
            }
            ViewMsg::CutNow => {
                let counts = vec![u32::MAX; self.trace().nodes()];
                self.cut(Frontier::new(self.causality(), &counts));
            }
            ViewMsg::CutAt(event) => self.cut(Frontier::of_past(self.causality(), event)),
            ViewMsg::MoveCut(node, by) => {
                let cut = self.present_cut().moved(self.causality(), node, by);
                self.cut(cut);
            }
            ViewMsg::SetCut(node, count) => {
                let cut = self.present_cut().with(self.causality(), node, count);
                self.cut(cut);
            }
            ViewMsg::ExtendCut => {
                let cut = self.present_cut().extended(self.causality());
                self.cut(cut);
            }
            ViewMsg::NoCut => {
                self.view.cut = None;
                self.announce(say!("looks.no-cut"));
            }
            ViewMsg::Undo => self.undo_or_redo_view(true),
            ViewMsg::Redo => self.undo_or_redo_view(false),
        }
    }

    /// Returns the current cut, clamped to the events that have happened so far.
    fn present_cut(&self) -> Frontier {
        let counts = self.view.cut.as_ref().map_or(&[][..], Frontier::counts);
        Frontier::new(self.causality(), counts)
    }

    fn cut(&mut self, cut: Frontier) {
        self.view.cut = Some(cut);
        self.announce(cut::cut(self).map_or_else(String::new, |cut| cut.says));
    }

    /// Returns the selected lanes in display order, or all lanes if none are selected.
    fn chosen_lanes(&self) -> Vec<NodeId> {
        match self.view.lanes.as_slice() {
            [] => NodeId::first(self.trace().nodes()).collect(),
            chosen => chosen.to_vec(),
        }
    }

    /// Shows or hides a lane. The last visible lane cannot be hidden.
    pub(crate) fn show_lane(&mut self, node: NodeId, is_shown: bool) {
        let mut lanes = self.chosen_lanes();
        if !is_shown && lanes == [node] {
            self.announce(say!("looks.is-the-last-lane", node = self.shown_name(node)));
            return;
        }
        lanes.retain(|lane| *lane != node);
        if is_shown {
            // If the lanes are in node order, keep them so.
            let place =
                if lanes.is_sorted() { lanes.partition_point(|lane| *lane < node) } else { lanes.len() };
            lanes.insert(place, node);
        }
        self.view.lanes = lanes;
        let what = if is_shown { say!("looks.shown") } else { say!("looks.hidden") };
        self.announce(say!("looks.is", node = self.shown_name(node), what));
    }

    fn move_lane(&mut self, node: NodeId, by: i32) {
        let mut lanes = self.chosen_lanes();
        let Some(index) = lanes.iter().position(|lane| *lane == node) else { return };
        let to = index.saturating_add_signed(by as isize).min(lanes.len() - 1);
        let lane = lanes.remove(index);
        lanes.insert(to, lane);
        self.announce(say!(
            "looks.is-lane-of",
            node = self.shown_name(node),
            place = to + 1,
            lanes = lanes.len()
        ));
        self.view.lanes = lanes;
    }

    fn undo_or_redo_view(&mut self, is_back: bool) {
        let Some(view) = self.view_history.step(is_back, &self.view) else {
            self.announce(say!(
                "looks.there-is-no-change",
                is_back = if is_back { say!("looks.undo") } else { say!("looks.redo") }
            ));
            return;
        };
        self.view = View { selection: self.view.selection, second: self.view.second, ..view };
        let what =
            if is_back { say!("looks.as-before-the-last") } else { say!("looks.as-after-that-change") };
        self.announce(say!("looks.you-look-at-the", what));
    }
}

/// Removes a lane from its group.
fn ungroup_lane(view: &mut View, node: NodeId) {
    let groups = &mut view.look.groups;
    groups.iter_mut().for_each(|group| group.retain(|other| *other != node));
    groups.retain(|group| group.len() > 1);
}
