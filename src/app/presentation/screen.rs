//! The view-models: plain data, including display text, that describes what is on screen.
//!
//! Each is a function of the model, so the page redraws a part only when its data changes. Must not depend on
//! how anything is drawn.

mod beliefs;
pub(crate) mod caption;
mod controls;
pub(crate) mod debugger;
mod inspector;
mod lesson;
mod lists;
mod measures;
mod message;
mod palette;
mod program;
mod searches;
pub(crate) mod submission;
mod worlds;

use crate::presentation::screen::lesson::{guided, hand, pictured, played};

pub use self::lesson::beat::{Sentence, beat_sentence};
pub use self::lists::cast;
pub use crate::logic::lesson::hand_actions::{
    HandButton, acted_on, hand_actions, has_node_buttons, tap_action,
};
pub use crate::logic::lesson::step_view::{Next, Outcome, Searched, StepView, miss, next, search, step};
pub use crate::logic::queries::Caption;
pub use crate::logic::queries::agencies::{AgencyRow, agencies, refusal};
pub use crate::logic::queries::comparing::{
    ComparisonView, DifferenceRow, Side, SideBySide, compared, comparison, is_visible_there, side_by_side,
};
pub use crate::logic::queries::controls::{
    Assumption, Choices, ClaimRow, DialRow, Header, assumptions, claims, header, overridden_dial,
};
pub use crate::logic::queries::cut::{CutLane, CutView, cut};
pub use crate::logic::queries::exceptions::exceptions;
pub use crate::logic::queries::quiz::{QuizView, quiz, quiz_marks, quiz_needs};
pub use crate::logic::queries::searches::{run_link, search_board, sentences, story};
pub use crate::logic::queries::second::Cause;
pub use crate::logic::queries::second::{SecondView, second};
pub use crate::logic::queries::sight::{
    Eyes, is_visible, listed_count, listed_events, visible_count, visible_events,
};
pub(crate) use crate::logic::queries::stamps::stamp_among;
pub use crate::logic::queries::stamps::{StampRow, TrialRow, stamp, trial};
pub use crate::logic::queries::words::{
    clock_time, done, event_in_full, event_name, event_sentence, last_turn, message_name, reading, selected,
    whose_view,
};
pub use crate::logic::sandbox::survived::has_held;
pub use beliefs::Belief;
pub use caption::caption;
pub(crate) use caption::caption_facts;
pub use caption::{repeats_verdict, selected_dots};
pub use controls::{Mark, MarkKind, Share, Strip, Transport, is_set, scene_dials, share, strip, transport};
pub use guided::{
    BoardView, FlipRow, Handles, LessonRow, abilities, board, flips, handles, is_told_of_another_run, map,
};
pub use guided::{answered_code, in_display_order};
pub use hand::hand_links;
pub(crate) use hand::node_taps;
pub use hand::{cluster_actions, server_actions};
pub use inspector::{EventView, Inspector, NodeView, Tip, inspector, tip};
pub use lists::{BranchRow, EventRow, FlightRow, Table, branches, events, in_flight};
pub use measures::{Measures, measures};
pub use message::{Journey, MessageView};
pub use palette::{Command, palette};
pub use pictured::is_chart_asked;
pub use pictured::{Charted, charted, tally};
pub use played::{First, firsts, is_cut_of_step, odds_asked, score};
pub use program::{StepLines, excerpt, handler, step_lines};
pub use searches::{SearchOffer, is_search_refused, search_offer, sentences_told};
pub use searches::{chosen_sentence, sentence_before};
pub use worlds::{WorldRow, Worlds, worlds};
