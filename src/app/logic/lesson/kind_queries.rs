//! Public methods of [`Model`] that are specific to one kind of step and delegate to it.

use lightcone_course::lesson::Pick;
use lightcone_engine::base::NodeId;

use super::kinds;
use crate::Model;
use crate::state::lesson::kind::ByHand;

impl Model {
    /// Returns the filter for the events at which a game pauses for the learner's move. Returns `None` if the
    /// current lesson step is not a game.
    pub fn beat(&self) -> Option<&Pick> {
        self.active_kind().beat()
    }

    /// Returns whether the current step is a game that has ended or been lost.
    pub fn is_played_out(&self) -> bool {
        kinds::is_game_over(self)
    }

    /// Returns the names of the current step's manual controls. Most steps have none.
    pub fn by_hand_controls(&self) -> &[String] {
        self.active_kind().hand().map_or(&[], ByHand::controls)
    }

    /// Returns whether the current step is played with manual controls.
    pub fn is_by_hand(&self) -> bool {
        self.active_kind().hand().is_some()
    }

    /// Returns the node on which the manual controls act.
    pub fn hand_node(&self) -> NodeId {
        self.lesson.kind().hand().map_or(NodeId(0), |hand| hand.node(self))
    }

    /// Returns the faulty source code, if the current step asks the learner to fix a program.
    pub fn text_to_mend(&self) -> Option<&str> {
        self.active_kind().run_to_mend()?.program()
    }
}
