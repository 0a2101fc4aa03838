//! The view-models: plain data, including display text, that describes what is on screen.
//!
//! Each is a function of the model, so the page redraws a part only when its data changes. Must not depend on
//! how anything is drawn.

pub(crate) mod agencies;
mod beliefs;
pub(crate) mod caption;
mod comparing;
mod controls;
pub(crate) mod cut;
pub(crate) mod exceptions;
mod inspector;
mod lists;
mod measures;
mod message;
mod palette;
mod presenter;
mod program;
mod searches;
pub(crate) mod second;
mod sight;
mod stamps;
mod words;
mod worlds;

use crate::lesson::screen::{guided, hand, pictured, played};

pub use self::lists::cast;
pub use self::second::Cause;
pub use crate::lesson::hand_actions::{HandButton, acted_on, hand_actions, has_node_buttons, tap_action};
pub(crate) use crate::lesson::hand_actions::{repairs, timeouts};
pub use crate::lesson::screen::quiz::{QuizView, quiz, quiz_marks, quiz_needs};
pub use crate::lesson::step_view::{Next, Outcome, Searched, StepView, miss, next, search, step};
pub use crate::queries::Caption;
pub(crate) use crate::queries::controls::LOG;
pub use crate::queries::controls::{
    Assumption, Choices, ClaimRow, DialRow, Header, assumptions, claims, header, overridden_dial,
};
pub use crate::queries::searches::{run_link, search_board, sentences, story};
pub use crate::sandbox::survived::has_held;
pub use agencies::{AgencyRow, agencies, refusal};
pub use beliefs::Belief;
pub use caption::caption;
pub(crate) use caption::caption_facts;
pub use caption::{repeats_verdict, selected_dots};
pub use comparing::{
    ComparisonView, DifferenceRow, Side, SideBySide, compared, comparison, is_visible_there, side_by_side,
};
pub use controls::{Mark, MarkKind, Share, Strip, Transport, is_set, scene_dials, share, strip, transport};
pub use cut::{CutLane, CutView, cut};
pub use exceptions::exceptions;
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
pub use second::{SecondView, second};
pub use sight::{Eyes, is_visible, listed_count, listed_events, visible_count, visible_events};
pub use stamps::{StampRow, TrialRow, stamp, trial};
pub(crate) use stamps::{how_lamport, stamp_among};
pub use words::{
    clock_time, done, event_in_full, event_name, event_sentence, last_turn, message_name, reading, selected,
    whose_view,
};
pub use worlds::{WorldRow, Worlds, worlds};
