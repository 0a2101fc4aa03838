//! Shows the run for a cell of a step's board, a table that compares settings. Must not depend on how the
//! cells are measured.

use lightcone_analysis::history::Level;
use lightcone_course::lesson::Until;
use lightcone_course::scenes::board::{self, Board};
use lightcone_course::scenes::{Claim, RunSpec};
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_words::translate;

use super::Stop;
use crate::logic::queries;
use crate::state::msg::lesson::CellRun;
use crate::state::view::{Selection, ViewAs};
use crate::{Model, Pace};

/// Returns the settings table of the current step or of its summary, if any.
pub(crate) fn present_board(model: &Model) -> Option<&'static Board> {
    let of_summary = || board::find(model.scene().id, model.guide().present()?.ending?.board?);
    of_summary().or_else(|| model.present_run()?.controls.board)
}

impl Model {
    /// Shows the run behind a cell of the lesson's comparison table. Stops at the event that violates a
    /// property checked by the cell, or else at the end of the run.
    pub(super) fn show_cell(&mut self, cell: CellRun) {
        let CellRun { row, column, seed } = cell;
        let Some(board) = present_board(self) else { return };
        let Ok(mut run) = board.run(row, column) else { return };
        run.seed = seed.unwrap_or(run.seed);
        let claims = || board.asks(column).iter().filter_map(|ask| ask.claim(board));
        self.lesson.set_level(claims().find_map(|claim| Level::named(claim.id)));
        if let Some(end) = self.show_until_violation(&run, claims()) {
            // The violation may come after the step's time window, or very early in it.
            let is_beside =
                |(from, to): (TrueTime, TrueTime)| end > to || end.since(from).0 < to.since(from).0 / 3;
            if self.guide().frame.is_none_or(is_beside) {
                self.lesson.set_frame(Some((TrueTime::ZERO, end + Duration((end.0 / 14).max(1)))));
            }
            let (row, column) = (translate(board.rows[row].title), translate(board.columns[column].title));
            self.announce(format!("{row}; {column}: {}", queries::last_turn(self)));
        }
    }

    /// Shows `run` up to the event that violates one of `claims`, or else to its end. Returns the time at
    /// which it stops.
    pub(super) fn show_until_violation(
        &mut self,
        run: &RunSpec,
        claims: impl Iterator<Item = &'static Claim>,
    ) -> Option<TrueTime> {
        let mut broken = claims.map(|claim| Until::Claim { claim: claim.id, holds: false });
        let reached = broken.find_map(|until| until.reach(run)).or_else(|| Until::End.reach(run));
        self.pace = Pace::Still;
        self.stage(run);
        self.view.view_as = ViewAs::Outside;
        let stop = reached.as_ref().map(Stop::of)?;
        self.lesson.set_decides(stop.event);
        self.seek_to_stop(stop);
        self.view.selection = stop.event.map_or(Selection::Nothing, Selection::Event);
        Some(stop.now)
    }
}
