//! The keys, in one table: what the handlers look up, what the help sheet lists, and what a test holds to be
//! without doubles.
//!
//! A key of a single character never acts while someone is typing, and can be switched off, because people
//! who speak to their computers press keys without meaning to (WCAG 2.1.4). Must not know what a command does.

use lightcone_app::debugger;
use lightcone_words::say;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

/// Where a key works.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// Wherever the focus is.
    Anywhere,
    /// With the focus in the space-time diagram.
    Diagram,
    /// With the focus in the network.
    Network,
    /// In lecture mode.
    Lecture,
    /// While the debugger is open.
    Debugger,
}

impl Place {
    /// All places in the order of the help sheet, with their captions there.
    pub const ALL: [(Self, &'static str); 5] = [
        (Self::Anywhere, say!("key.anywhere")),
        (Self::Diagram, say!("key.in-the-diagram")),
        (Self::Network, say!("key.in-the-network")),
        (Self::Lecture, say!("key.in-a-lecture")),
        (Self::Debugger, say!("key.in-the-debugger")),
    ];
}

/// What a key asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Take one turn.
    Step,
    /// Go back one turn.
    StepBack,
    /// Run, or stand still.
    RunOrPause,
    /// Go back to the start.
    Reset,
    /// Go to the end of what is recorded, or run to the end.
    ToEnd,
    /// Choose what to run until.
    RunUntil,
    /// Open or close the inspector.
    Inspector,
    /// Show the picture or the table.
    Table,
    /// Show the picture or the measures.
    Measures,
    /// Show the help sheet.
    Help,
    /// Open the command palette.
    Palette,
    /// Show the answer of a lesson's step, or go to the next step.
    Advance,
    /// Go to a lesson's previous step.
    PreviousStep,
    /// Close what is open.
    Close,
    /// The event before, on this lane.
    EventBefore,
    /// The event after, on this lane.
    EventAfter,
    /// The nearest event on the lane above.
    LaneAbove,
    /// The nearest event on the lane below.
    LaneBelow,
    /// The other end of the message.
    FollowMessage,
    /// Select.
    Select,
    /// Move this event's lane up.
    LaneUp,
    /// Move it down.
    LaneDown,
    /// Open the menu of this event's lane.
    LaneMenu,
    /// Hold this event against the selected one.
    Second,
    /// See less, larger.
    ZoomIn,
    /// See more, smaller.
    ZoomOut,
    /// See all.
    Fit,
    /// Move what is seen to earlier.
    PanBack,
    /// Move what is seen to later.
    PanOn,
    /// The nearest thing on the left.
    Left,
    /// The nearest thing on the right.
    Right,
    /// The nearest thing above.
    Up,
    /// The nearest thing below.
    Down,
    /// Its menu.
    Menu,
    /// Open the search.
    Search,
    /// Cut at the event that has the focus.
    CutHere,
    /// Move the cut back on that event's lane.
    CutBack,
    /// Move it on.
    CutOn,
    /// The first consistent cut from here on.
    CutWhole,
    /// Take back the last change of the view.
    UndoView,
    /// Make it again.
    RedoView,
    /// Choose a group of nodes to part from the others.
    Partition,
    /// Take a step in the debugger.
    DebuggerStep(debugger::Step),
}

/// One key: where it works, what it asks for, and what the help sheet says of it.
#[derive(Clone, Copy, Debug)]
pub struct Key {
    /// Where it works.
    pub place: Place,
    /// What the browser calls it.
    pub key: &'static str,
    /// Whether it is pressed together with Shift. Keys of one character contain their Shift already.
    pub shift: bool,
    /// Whether it is pressed together with Ctrl, or with Command on a Mac.
    pub control: bool,
    /// What it asks for.
    pub command: Command,
    /// The name of its line on the help sheet. Keys that follow one another with the same line share it.
    pub says: &'static str,
}

const fn key(place: Place, key: &'static str, command: Command, says: &'static str) -> Key {
    Key { place, key, shift: false, control: false, command, says }
}

const fn shifted(place: Place, key: &'static str, command: Command, says: &'static str) -> Key {
    Key { place, key, shift: true, control: false, command, says }
}

/// All keys, in the order of the help sheet.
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
        key(Lecture, "ArrowRight", Step, say!("key.onward")),
        key(Lecture, "ArrowLeft", StepBack, say!("key.backward")),
        key(Lecture, "PageDown", Advance, say!("key.advance")),
        key(Lecture, "PageUp", PreviousStep, say!("key.previous-step")),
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
    /// The key as its cap is labelled.
    pub fn cap(&self) -> &'static str {
        match self.key {
            " " => say!("key.cap-space"),
            "ArrowLeft" => "←",
            "ArrowRight" => "→",
            "ArrowUp" => "↑",
            "ArrowDown" => "↓",
            "Escape" => say!("key.cap-escape"),
            "-" => "−",
            key => key,
        }
    }

    /// Whether it is a key of a single character.
    pub fn is_single(&self) -> bool {
        self.key.len() == 1 && !self.control
    }

    fn is(&self, event: &KeyboardEvent) -> bool {
        let pressed = crate::kit::dom::shortcut_key(event);
        // With the capitals locked an `r` is still meant.
        pressed.eq_ignore_ascii_case(self.key)
            && self.control == (event.ctrl_key() || event.meta_key())
            && (self.is_single() || self.shift == event.shift_key())
    }
}

/// What a key press asks for at a place, if anything. `singles` says whether keys of a single character work.
pub fn command(place: Place, event: &KeyboardEvent, singles: bool) -> Option<Command> {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let key = KEYS.iter().find(|key| key.place == place && key.is(event))?;
    // German and French Macs type `[` and `]` with Option.
    let may_need_alt = key.is_single() && key.key.starts_with(|it: char| it.is_ascii_punctuation());
    let is_ours = !event.default_prevented() && (may_need_alt || !event.alt_key());
    let is_typed = target.as_ref().is_some_and(is_typed_into);
    let is_pressed = key.key == " " && target.as_ref().is_some_and(is_pressed_by_space);
    let is_allowed = is_ours && !is_pressed && !(key.is_single() && (is_typed || !singles));
    is_allowed.then_some(key.command)
}

/// Whether keys of a single character mean something to this element already.
pub fn is_typed_into(element: &Element) -> bool {
    let typed = "textarea, code-editor, select, [contenteditable], input:not([type=range], [type=radio], [type=checkbox])";
    element.closest(typed).is_ok_and(|found| found.is_some())
}

/// Whether the space bar presses this element.
fn is_pressed_by_space(element: &Element) -> bool {
    let pressed =
        "button, a[href], input, summary, [role=button], [role=tab], [role=menuitem], [role=switch]";
    element.closest(pressed).is_ok_and(|found| found.is_some())
}
