//! The view-models: plain data, including display text, that describes what is on screen.
//!
//! Each is a function of the model, so the page redraws a part only when its data changes. Must not depend on
//! how anything is drawn.

mod agencies;
mod beliefs;
mod caption;
mod comparing;
mod controls;
mod cut;
mod exceptions;
mod inspector;
mod lists;
mod measures;
mod message;
mod palette;
mod program;
mod searches;
mod second;
mod sight;
mod stamps;
mod words;
mod worlds;

use crate::lesson::screen::{guided, hand, pictured, played, quiz};

pub use agencies::{AgencyRow, agencies, refusal};
pub use beliefs::Belief;
pub(crate) use caption::caption_facts;
pub use caption::{Caption, caption};
pub use caption::{repeats_verdict, selected_dots};
pub use comparing::{
    ComparisonView, DifferenceRow, Side, SideBySide, compared, comparison, is_visible_there, side_by_side,
};
pub(crate) use controls::LOG;
pub use controls::overridden_dial;
pub use controls::{
    Assumption, Choices, ClaimRow, DialRow, Header, Mark, MarkKind, Share, Strip, Transport, assumptions,
    claims, header, is_set, scene_dials, share, strip, transport,
};
pub use cut::{CutLane, CutView, cut};
pub use exceptions::exceptions;
pub use guided::{
    BoardView, FlipRow, Handles, LessonRow, Next, Outcome, Searched, StepView, abilities, board, flips,
    handles, is_told_of_another_run, map, miss, next, search, step,
};
pub use guided::{answered_code, in_display_order};
pub use hand::{HandButton, hand_actions, hand_links};
pub use hand::{acted_on, cluster_actions, has_node_buttons, server_actions, tap_action};
pub(crate) use hand::{node_taps, repairs, timeouts};
pub use inspector::{Cause, EventView, Inspector, NodeView, Tip, inspector, tip};
pub use lists::{BranchRow, EventRow, FlightRow, Table, branches, events, in_flight};
pub use measures::{Measures, measures};
pub use message::{Journey, MessageView};
pub use palette::{Command, palette};
pub use pictured::is_chart_asked;
pub use pictured::{Charted, charted, tally};
pub use played::{First, firsts, is_cut_of_step, odds_asked, score};
pub use program::{StepLines, excerpt, handler, has_held, step_lines};
pub use quiz::{QuizView, quiz, quiz_marks, quiz_needs};
pub use searches::{
    SearchOffer, is_search_refused, run_link, search_board, search_offer, sentences, sentences_told,
};
pub use searches::{chosen_sentence, sentence_before, story};
pub use second::{SecondView, second};
pub use sight::{Eyes, is_visible, listed_count, listed_events, visible_count, visible_events};
pub use stamps::{StampRow, TrialRow, stamp, trial};
pub(crate) use stamps::{how_lamport, stamp_among};
pub use words::cast;
pub use words::{
    clock_time, done, event_in_full, event_name, event_sentence, last_turn, message_name, reading, selected,
    whose_view,
};
pub use worlds::{WorldRow, Worlds, worlds};
