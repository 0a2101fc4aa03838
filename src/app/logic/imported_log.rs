//! Handles an imported log or figure, and provides its view-model.
//!
//! A log is presented as a session whose run has ended, so that every view of a run also works for it. The
//! previous model is suspended, and is resumed when the log is closed.

use lightcone_diagram::Axis;
use lightcone_engine::sim::{Recording, Trace};
use lightcone_formats::LOG_STEP;
use lightcone_formats::report::Counts;
use lightcone_formats::trace_json::Record;

use crate::state::imported_log::ImportedLog;
use crate::state::imported_log::file::{LogFile, LogView};
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::session::Session;
use crate::state::titles;
use crate::state::view::View;
use crate::state::view::history::ViewHistory;

/// Returns the initial view settings for a log.
fn view_of(log: &ImportedLog, trace: &Trace) -> View {
    let mut view = View { clock: "vector".to_owned(), axis: axis_of_log(trace), ..View::default() };
    if log.is_untimed() {
        // The bands overlay is derived from timestamps.
        view.show_overlay("bands", false);
    }
    view
}

impl Model {
    /// Displays an imported log. The current session is suspended until the log is closed.
    pub fn open_log(&mut self, file: LogFile) {
        let serial = self.log.as_ref().map_or(0, ImportedLog::serial) + 1;
        let Some((log, trace)) = ImportedLog::open(file, serial) else { return };
        self.update(Msg::Pause);
        self.dialog = None;
        self.close_log();
        let (view, status) = (view_of(&log, &trace), log.summary(&trace));
        let session = Session::new(self.session.spec().clone(), Recording::of_record(trace));
        let mut suspended = std::mem::replace(self, Self::with(session, view));
        self.page = std::mem::take(&mut suspended.page);
        self.suspended = Some(Box::new(suspended));
        self.log = Some(log);
        self.announce(status);
    }

    /// Closes the log, if one is open, and resumes the suspended model.
    pub(crate) fn close_log(&mut self) {
        if let Some(mut suspended) = self.suspended.take() {
            suspended.page = std::mem::take(&mut self.page);
            *self = *suspended;
        }
    }

    /// Displays the log's execution with the given index.
    pub(crate) fn choose_execution(&mut self, index: usize) {
        let Some(log) = self.log.as_mut().filter(|log| log.can_choose(index)) else { return };
        self.compared.clear(Some(log));
        if !log.choose(index, |trace| self.session.replace_trace(trace)) {
            return;
        }
        let summary = log.summary(self.session.trace());
        self.view =
            View { clock: std::mem::take(&mut self.view.clock), ..view_of(log, self.session.trace()) };
        self.announce(summary);
        self.view_history = ViewHistory::default();
        self.follow_session(self.trace().nodes());
    }

    /// Returns the displayed log execution in the form used for export, if a log is open.
    pub(crate) fn record(&self) -> Option<Record<'_>> {
        Some(self.log.as_ref()?.record(self.trace()))
    }

    /// Returns the format name of the displayed log, if a log is open.
    pub fn log_format(&self) -> Option<&str> {
        self.log.as_ref().map(ImportedLog::format)
    }

    /// Returns a cache key that changes whenever a different run or log is displayed.
    pub fn subject(&self) -> (usize, u32) {
        let run = std::sync::Arc::as_ptr(self.engine().setup()).addr();
        (run, self.log.as_ref().map_or(0, ImportedLog::serial))
    }

    /// Returns the title of the displayed log, protocol or scene.
    pub fn title(&self) -> &str {
        if let Some(title) = self.run_kind().title() {
            return title;
        }
        self.log.as_ref().map_or(titles::scene(self.scene()), ImportedLog::title)
    }
}

/// Returns the view-model of the displayed log, if a log is open.
pub fn log_view(model: &Model) -> Option<LogView> {
    Some(model.log.as_ref()?.view(model.trace()))
}

/// Computes summary statistics for the displayed trace. The cost grows with the number of events and hosts.
pub fn log_counts(model: &Model) -> Counts {
    // Count hosts without events too, since they are drawn.
    Counts { hosts: model.trace().nodes(), ..Counts::of(model.trace(), model.causality()) }
}

impl Msg {
    /// Returns whether this message controls a live simulation, and so does not apply to an imported log.
    pub(crate) fn needs_run(&self) -> bool {
        match self {
            Self::Step
            | Self::StepBack
            | Self::StepNode(_)
            | Self::Run
            | Self::Reset
            | Self::ToEnd
            | Self::Until(_)
            | Self::Speed(_)
            | Self::Seek(_)
            | Self::Branch(..)
            | Self::Act(_)
            | Self::Hand(_)
            | Self::Network(_)
            | Self::DeliverNow(_)
            | Self::Choose(_)
            | Self::Assume(..)
            | Self::Dial(..)
            | Self::Seed(_)
            | Self::FromNowOn(_)
            | Self::Preset(..) => true,
            Self::Pause
            | Self::Guide(_)
            | Self::Order(..)
            | Self::Quiz(_)
            | Self::Tick { .. }
            | Self::Scene(_)
            | Self::ViewAs(_)
            | Self::Clock(_)
            | Self::Axis(_)
            | Self::Lane(..)
            | Self::Lanes(_)
            | Self::Look(_)
            | Self::Compare(_)
            | Self::Find(_)
            | Self::Select(_)
            | Self::GoTo(_)
            | Self::Open(_)
            | Self::Execution(_)
            | Self::CloseLog
            | Self::Dialog(_)
            | Self::Close
            | Self::Dismiss(_)
            | Self::Page(_)
            | Self::Instrument(_) => false,
        }
    }
}

/// Number of events inspected to decide whether a log has meaningful times.
const EVENTS_TRIED: usize = 64;

/// Chooses the diagram axis for an imported log or figure. Uses time if the events have meaningful times.
/// Uses causal order if the times are synthetic, with each event one fixed step after its latest cause.
pub fn axis_of_log(trace: &Trace) -> Axis {
    let is_behind_cause = |event| {
        let last = trace.causes(event).map(|cause| trace.at(cause).0).max();
        trace.at(event).0 == last.map_or(0, |last| last + LOG_STEP)
    };
    let has_times = trace.states_walls() || !trace.events().take(EVENTS_TRIED).all(is_behind_cause);
    if has_times { Axis::TrueTime } else { Axis::Causal }
}
