//! The table of keyboard shortcuts. Key handlers and the help dialog both use it, and a test checks it for
//! duplicates.
//!
//! Single-character shortcuts are ignored while the user is typing. They can also be disabled, because speech
//! input can trigger them by accident (WCAG 2.1.4). Must not depend on what a command does.

use lightcone_app::debugger;
use lightcone_words::say;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

/// The context in which a keyboard shortcut is active.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// Active wherever the focus is.
    Anywhere,
    /// Active while the space-time diagram has focus.
    Diagram,
    /// Active while a message in the space-time diagram has focus.
    Message,
    /// Active while the network view has focus.
    Network,
    /// Active in the Lab.
    Lab,
    /// Active while *Predict* asks a question.
    Predict,
    /// Active in lecture mode.
    Lecture,
    /// Active while the debugger is open.
    Debugger,
}

impl Place {
    /// All shortcut contexts with their headings, in the order used by the help dialog.
    pub const ALL: [(Self, &'static str); 8] = [
        (Self::Anywhere, say!("key.anywhere")),
        (Self::Lab, say!("key.in-the-lab")),
        (Self::Predict, say!("key.in-predict")),
        (Self::Message, say!("key.on-a-message")),
        (Self::Diagram, say!("key.in-the-diagram")),
        (Self::Network, say!("key.in-the-network")),
        (Self::Lecture, say!("key.in-a-lecture")),
        (Self::Debugger, say!("key.in-the-debugger")),
    ];
}

/// The action that a keyboard shortcut triggers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Advances the simulation by one engine step (turn).
    Step,
    /// Rewinds the simulation by one engine step (turn).
    StepBack,
    /// Starts or pauses playback.
    RunOrPause,
    /// Returns to the start of the run.
    Reset,
    /// Undoes the last change to the run.
    Undo,
    /// Jumps to the end of the recording, or runs the simulation to its end.
    ToEnd,
    /// Lets the user choose a condition at which to stop running.
    RunUntil,
    /// Opens or closes the inspector.
    Inspector,
    /// Switches between showing the simulation as a diagram and as a table.
    Table,
    /// Switches between the simulation's diagram and its metrics panel.
    Measures,
    /// Opens the help dialog.
    Help,
    /// Opens the command palette.
    Palette,
    /// Reveals the answer of the current lesson step, or goes to the next step.
    Advance,
    /// Goes to the previous lesson step.
    PreviousStep,
    /// Closes the open panel or popup.
    Close,
    /// Moves focus to the previous event on the same lane.
    EventBefore,
    /// Moves focus to the next event on the same lane.
    EventAfter,
    /// Moves focus to the nearest event on the lane above.
    LaneAbove,
    /// Moves focus to the nearest event on the lane below.
    LaneBelow,
    /// Moves focus to the other end of the focused event's message.
    FollowMessage,
    /// Moves focus to the previous message.
    MessageBefore,
    /// Moves focus to the next message.
    MessageAfter,
    /// Increases the focused message's delay.
    DelayMore,
    /// Reduces the focused message's delay.
    DelayLess,
    /// Selects or activates the focused element.
    Select,
    /// Moves the focused event's lane up.
    LaneUp,
    /// Moves the focused event's lane down.
    LaneDown,
    /// Opens the menu of the focused event's lane.
    LaneMenu,
    /// Compares the focused event with the selected one.
    Second,
    /// Zooms in.
    ZoomIn,
    /// Zooms out.
    ZoomOut,
    /// Zooms to fit the whole run.
    Fit,
    /// Pans the diagram to earlier times.
    PanBack,
    /// Pans the diagram to later times.
    PanOn,
    /// Moves focus to the nearest node or packet on the left.
    Left,
    /// Moves focus to the nearest node or packet on the right.
    Right,
    /// Moves focus to the nearest node or packet above.
    Up,
    /// Moves focus to the nearest node or packet below.
    Down,
    /// Opens the menu of the focused node or packet.
    Menu,
    /// Opens the event search.
    Search,
    /// Shows the earliest consistent cut that includes the focused event. A cut is a line across all node
    /// timelines that separates past events from future ones.
    CutHere,
    /// Moves the cut, the diagram's line between past and future events, earlier on the timeline of the
    /// focused event's node.
    CutBack,
    /// Moves the cut, the diagram's line between past and future events, later on the timeline of the focused
    /// event's node.
    CutOn,
    /// Moves the cut, the diagram's line between past and future events, forwards just enough to make it
    /// consistent. Every message received before the cut is then also sent before it.
    CutWhole,
    /// Undoes the last change to the view.
    UndoView,
    /// Redoes the last undone change to the view.
    RedoView,
    /// Starts selecting a group of nodes to partition from the others.
    Partition,
    /// Answers the question of *Predict* with the choice that has this index.
    Answer(usize),
    /// Takes a step in the debugger.
    DebuggerStep(debugger::Step),
}

/// A keyboard shortcut: its context, key combination, command and help text.
#[derive(Clone, Copy, Debug)]
pub struct Key {
    /// The context in which the shortcut is active.
    pub scope: Place,
    /// The key's name, as in `KeyboardEvent.key`.
    pub key: &'static str,
    /// Whether Shift must be held. Ignored for single-character shortcuts, where the character already
    /// reflects Shift.
    pub shift: bool,
    /// Whether Ctrl, or Command on a Mac, must be held.
    pub control: bool,
    /// The command that the shortcut triggers.
    pub command: Command,
    /// The description in the help dialog. Consecutive shortcuts with the same description share a row.
    pub says: &'static str,
}

const fn key(scope: Place, key: &'static str, command: Command, says: &'static str) -> Key {
    Key { scope, key, shift: false, control: false, command, says }
}

const fn shifted(scope: Place, key: &'static str, command: Command, says: &'static str) -> Key {
    Key { scope, key, shift: true, control: false, command, says }
}

/// All keyboard shortcuts, in the order used by the help dialog.
pub const KEYS: &[Key] = {
    use Command::*;
    use Place::*;
    &[
        key(Anywhere, ".", Step, say!("key.step")),
        key(Anywhere, ",", StepBack, say!("key.step-back")),
        key(Anywhere, " ", RunOrPause, say!("key.run-or-pause")),
        key(Anywhere, "r", Reset, say!("key.reset")),
        key(Anywhere, "e", ToEnd, say!("key.to-end")),
        key(Anywhere, "u", RunUntil, say!("key.run-until")),
        key(Anywhere, "i", Inspector, say!("key.open-or-close-the")),
        key(Anywhere, "t", Table, say!("key.picture-or-table")),
        key(Anywhere, "g", Measures, say!("key.picture-or-measures")),
        Key { control: true, ..key(Anywhere, "k", Palette, say!("key.palette")) },
        key(Anywhere, "?", Help, say!("key.this-sheet")),
        key(Anywhere, "Escape", Close, say!("key.close-what-is-open")),
        key(Lab, "PageDown", Step, say!("key.step")),
        key(Lab, "ArrowRight", Step, say!("key.step")),
        key(Lab, "PageUp", StepBack, say!("key.step-back")),
        key(Lab, "ArrowLeft", StepBack, say!("key.step-back")),
        Key { control: true, ..key(Lab, "z", Undo, say!("key.undo")) },
        key(Predict, "1", Answer(0), say!("key.choose-answer")),
        key(Predict, "2", Answer(1), say!("key.choose-answer")),
        key(Predict, "3", Answer(2), say!("key.choose-answer")),
        key(Predict, "4", Answer(3), say!("key.choose-answer")),
        key(Predict, "5", Answer(4), say!("key.choose-answer")),
        key(Predict, "6", Answer(5), say!("key.choose-answer")),
        key(Predict, "7", Answer(6), say!("key.choose-answer")),
        key(Predict, "8", Answer(7), say!("key.choose-answer")),
        key(Predict, "9", Answer(8), say!("key.choose-answer")),
        key(Predict, "PageDown", Step, say!("key.show-answer")),
        key(Lecture, "ArrowRight", Step, say!("key.onward")),
        key(Lecture, "ArrowLeft", StepBack, say!("key.backward")),
        key(Lecture, "PageDown", Advance, say!("key.advance")),
        key(Lecture, "PageUp", PreviousStep, say!("key.previous-step")),
        key(Message, "ArrowLeft", MessageBefore, say!("key.previous-message")),
        key(Message, "ArrowUp", MessageBefore, say!("key.previous-message")),
        key(Message, "ArrowRight", MessageAfter, say!("key.next-message")),
        key(Message, "ArrowDown", MessageAfter, say!("key.next-message")),
        shifted(Message, "ArrowRight", DelayMore, say!("key.delay-more")),
        shifted(Message, "ArrowDown", DelayMore, say!("key.delay-more")),
        shifted(Message, "ArrowLeft", DelayLess, say!("key.delay-less")),
        shifted(Message, "ArrowUp", DelayLess, say!("key.delay-less")),
        key(Diagram, "ArrowLeft", EventBefore, say!("key.event-before-after-on")),
        key(Diagram, "ArrowRight", EventAfter, say!("key.event-before-after-on")),
        key(Diagram, "ArrowUp", LaneAbove, say!("key.nearest-event-on-the")),
        key(Diagram, "ArrowDown", LaneBelow, say!("key.nearest-event-on-the")),
        key(Diagram, "m", FollowMessage, say!("key.follow-the-message")),
        key(Diagram, "Enter", Select, say!("key.select")),
        shifted(Diagram, "Enter", Second, say!("key.compare-with-the-selected")),
        key(Diagram, "+", ZoomIn, say!("key.zoom-in-out-fit")),
        key(Diagram, "-", ZoomOut, say!("key.zoom-in-out-fit")),
        key(Diagram, "0", Fit, say!("key.zoom-in-out-fit")),
        shifted(Diagram, "ArrowLeft", PanBack, say!("key.pan")),
        shifted(Diagram, "ArrowRight", PanOn, say!("key.pan")),
        shifted(Diagram, "ArrowUp", LaneUp, say!("key.move-the-lane")),
        shifted(Diagram, "ArrowDown", LaneDown, say!("key.move-the-lane")),
        key(Diagram, "l", LaneMenu, say!("key.menu-of-the-lane")),
        key(Diagram, "/", Search, say!("key.search-the-events")),
        key(Diagram, "c", CutHere, say!("key.first-consistent-cut-with")),
        key(Diagram, "[", CutBack, say!("key.move-the-cut-on")),
        key(Diagram, "]", CutOn, say!("key.move-the-cut-on")),
        key(Diagram, "x", CutWhole, say!("key.first-consistent-cut-after")),
        key(Diagram, "z", UndoView, say!("key.undo-redo-a-change")),
        key(Diagram, "y", RedoView, say!("key.undo-redo-a-change")),
        key(Network, "ArrowLeft", Left, say!("key.nearest-node-or-packet")),
        key(Network, "ArrowRight", Right, say!("key.nearest-node-or-packet")),
        key(Network, "ArrowUp", Up, say!("key.nearest-node-or-packet")),
        key(Network, "ArrowDown", Down, say!("key.nearest-node-or-packet")),
        key(Network, "Enter", Select, say!("key.lose-or-menu")),
        shifted(Network, "Enter", Menu, say!("key.its-menu")),
        key(Network, "p", Partition, say!("key.partition")),
        key(Debugger, ",", DebuggerStep(debugger::Step::Back), say!("key.event-of-run")),
        key(Debugger, ".", DebuggerStep(debugger::Step::Forward), say!("key.event-of-run")),
        key(Debugger, "<", DebuggerStep(debugger::Step::BackAtNode), say!("key.event-of-node")),
        key(Debugger, ">", DebuggerStep(debugger::Step::ForwardAtNode), say!("key.event-of-node")),
    ]
};

impl Key {
    /// Returns the key's display label, such as `←` for `ArrowLeft`.
    pub fn cap(&self) -> &'static str {
        match self.key {
            " " => say!("key.cap-space"),
            "ArrowLeft" => "←",
            "ArrowRight" => "→",
            "ArrowUp" => "↑",
            "ArrowDown" => "↓",
            "Escape" => say!("key.cap-escape"),
            "PageDown" => say!("key.cap-page-down"),
            "PageUp" => say!("key.cap-page-up"),
            "-" => "−",
            key => key,
        }
    }

    /// Returns whether the shortcut is a single character without Ctrl.
    pub fn is_single(&self) -> bool {
        self.key.len() == 1 && !self.control
    }

    fn matches_event(&self, event: &KeyboardEvent) -> bool {
        let pressed = crate::kit::dom::shortcut_key(event);
        // Ignore case, so that shortcuts work with Caps Lock on.
        pressed.eq_ignore_ascii_case(self.key)
            && self.control == (event.ctrl_key() || event.meta_key())
            && (self.is_single() || self.shift == event.shift_key())
    }
}

/// Returns the command that a key press triggers in the given context, if any. `singles` enables
/// single-character shortcuts.
pub fn command(scope: Place, event: &KeyboardEvent, singles: bool) -> Option<Command> {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let key = KEYS.iter().find(|key| key.scope == scope && key.matches_event(event))?;
    // German and French Macs type `[` and `]` with Option.
    let may_need_alt = key.is_single() && key.key.starts_with(|it: char| it.is_ascii_punctuation());
    let is_ours = !event.default_prevented() && (may_need_alt || !event.alt_key());
    let is_typed = target.as_ref().is_some_and(is_typed_into);
    let is_pressed = key.key == " " && target.as_ref().is_some_and(is_pressed_by_space);
    let is_allowed = is_ours && !is_pressed && !(key.is_single() && (is_typed || !singles));
    is_allowed.then_some(key.command)
}

/// Returns whether `element` takes typed input, so that single-character shortcuts must not apply.
pub fn is_typed_into(element: &Element) -> bool {
    let typed = "textarea, code-editor, select, [contenteditable], input:not([type=range], [type=radio], [type=checkbox])";
    element.closest(typed).is_ok_and(|found| found.is_some())
}

/// Returns whether `element` is a control that handles the space bar itself, such as a button.
fn is_pressed_by_space(element: &Element) -> bool {
    let pressed =
        "button, a[href], input, summary, [role=button], [role=tab], [role=menuitem], [role=switch]";
    element.closest(pressed).is_ok_and(|found| found.is_some())
}
