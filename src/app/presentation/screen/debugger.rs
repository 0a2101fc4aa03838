//! The debugger's view-models: the panel below the picture, and the highlights in the editor.

use lightcone_course::scenes::sandbox::turns::{Input, Lines, Output, OutputKind, Turn, TurnKind};
use lightcone_diagram::{CardView, words};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Face;
use lightcone_words::say;

use crate::Model;
use crate::logic::queries::subject::Subject;
use crate::logic::sandbox::debugger::{
    Focus, Step, focus, is_available, may_move_run, node_of, reachable, target,
};
use crate::presentation::screen;
use crate::state::sandbox::debugger::recorded::{Delivery, RecordedRun};

/// Maximum length of a value in a picture label, in characters.
const MAX_LABELLED: usize = 14;

/// The view-model of the debugger's panel.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DebuggerView {
    /// The turn's one-based number and the total number of turns, or `None` for an event that ran no code.
    pub position: Option<(usize, usize)>,
    /// The name of the node whose turns [`Step::BackAtNode`] and [`Step::ForwardAtNode`] visit.
    pub node: String,
    /// The directions in which stepping is possible.
    pub steps: Vec<Step>,
    /// The input that triggered the turn, such as a message or timer.
    pub input: Row,
    /// The failure message, if the run fails in this turn or because of a reply sent in it. Otherwise empty.
    pub failure: String,
    /// The state after this debugger step, as (node name, fields). For a failed check, all nodes are listed.
    pub fields: Vec<(String, Vec<FieldRow>)>,
    /// The turn's outputs, such as messages sent, timers set and text printed.
    pub outputs: Vec<Row>,
}

/// One input or output of a turn in the debugger's panel.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row {
    /// A description of the input or output.
    pub label: String,
    /// The text or value that the program supplied. May be empty.
    pub value: String,
    /// For a message, the index of the turn at its other end.
    pub other_end: Option<usize>,
}

/// A field of a node's state after a turn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldRow {
    /// The field's name.
    pub name: String,
    /// The value before the turn, or `None` if it is unchanged.
    pub old: Option<String>,
    /// The value after the turn.
    pub value: String,
    /// The index of the most recent earlier turn that changed the field.
    pub last_change: Option<usize>,
}

/// The source lines that the debugger highlights in the editor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CodeMarks {
    /// The lines that ran, including those in helper functions. All others are dimmed.
    pub ran: Vec<u32>,
    /// The lines that ran within the handler itself, to which the editor scrolls.
    pub in_handler: Vec<u32>,
    /// The parts of executed lines that were skipped, as line, start column and exclusive end column.
    pub skipped: Vec<[u32; 3]>,
}

/// The style of the prompt that offers to open the debugger.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Invitation {
    /// An unobtrusive prompt, since nothing has failed.
    Quiet,
    /// A prompt to investigate the run's failure.
    Failure,
}

/// Returns how to offer the debugger, or `None` if the learner is neither editing the program nor viewing a
/// search result.
pub fn invitation(model: &Model) -> Option<Invitation> {
    let is_own = Subject::of(model).own_program().is_some() || model.text_to_mend().is_some();
    (is_available(model) && (is_own || model.shows_search_result())).then(|| {
        let fails = model.engine().halt().is_some() || model.counterexample().is_some();
        if fails { Invitation::Failure } else { Invitation::Quiet }
    })
}

/// Returns the editor highlights for the debugger's turn. Returns `None` if the debugger is closed or `text`
/// is not the program that ran.
pub fn marks(model: &Model, text: &str) -> Option<CodeMarks> {
    let (run, focus) = focus(model).filter(|_| model.program() == Some(text))?;
    let Focus::Turn(turn) = focus else { return Some(CodeMarks::default()) };
    let (first, last) = run.turns.all()[turn].function.as_ref().map_or((0, 0), |function| function.lines);
    let Lines { ran, skipped } = run.turns.lines(turn);
    let skipped = skipped.iter().map(|part| [part.line, part.columns.start, part.columns.end]).collect();
    let in_handler = ran.iter().copied().filter(|line| (first..=last).contains(line)).collect();
    Some(CodeMarks { ran, in_handler, skipped })
}

/// Returns the view-model of the debugger's panel, or `None` if the debugger is closed.
pub fn view(model: &Model) -> Option<DebuggerView> {
    let (run, focus) = focus(model)?;
    let mut steps = vec![Step::Back, Step::Forward, Step::BackAtNode, Step::ForwardAtNode];
    steps.retain(|&step| target(model, &run, focus, step).is_some());
    let content = match focus {
        Focus::Turn(turn) => of_turn(model, &run, turn),
        Focus::Event(event) => {
            let what = screen::event_sentence(model, event);
            let label = say!("debugger.no-code", what = what.trim_end_matches('.'));
            DebuggerView { input: Row { label, ..Row::default() }, ..DebuggerView::default() }
        }
    };
    Some(DebuggerView { node: name(model, node_of(model, &run, focus)), steps, ..content })
}

/// Highlights the fields that the debugger's current step changed in the nodes' state panels, and clears all
/// other highlights. Does nothing if the debugger is closed.
pub(crate) fn light_changes(model: &Model, cards: &mut [CardView]) {
    let Some((run, Focus::Turn(turn))) = focus(model).filter(|_| !model.is_advancing()) else { return };
    let mut changed = run.turns.details(turn).fields;
    changed.retain(|field| field.old.is_some());
    for card in cards {
        for row in &mut card.rows {
            // A card omits the `disk.` prefix, and shows any other struct as one row.
            let mut names = changed
                .iter()
                .filter(|field| field.node == card.node)
                .map(|field| field.name.trim_start_matches("disk."));
            row.glow = if names.any(|name| name.split('.').next() == Some(&row.label)) { 1.0 } else { 0.0 };
        }
    }
}

/// Formats the first state change of the debugger's turn as a label, such as `seq 1 → 2`. Long values are
/// elided.
pub(crate) fn first_change(model: &Model) -> Option<String> {
    let (run, Focus::Turn(turn)) = focus(model)? else { return None };
    let mut fields = run.turns.details(turn).fields.into_iter();
    let short = |value: String| if value.chars().count() > MAX_LABELLED { "…".to_owned() } else { value };
    fields.find_map(|field| Some(format!("{} {} → {}", field.name, short(field.old?), short(field.value))))
}

fn of_turn(model: &Model, run: &RecordedRun, index: usize) -> DebuggerView {
    let (turn, details, count) = (&run.turns.all()[index], run.turns.details(index), reachable(model, run));
    let row = |(label, value), event: Option<_>| {
        let other_end = event.and_then(|event| run.other_end(event)).filter(|&other| other < count);
        Row { label, value, other_end }
    };
    let mut fields: Vec<(String, Vec<FieldRow>)> = Vec::new();
    for (place, field) in details.fields.into_iter().enumerate() {
        let (node, last_change) = (name(model, field.node), run.turns.previous_change(index, place));
        let field = FieldRow { name: field.name, old: field.old, value: field.value, last_change };
        match fields.last_mut().filter(|(last, _)| *last == node) {
            Some((_, rows)) => rows.push(field),
            None => fields.push((node, vec![field])),
        }
    }
    let received = turn.events.first().copied().filter(|_| turn.kind == TurnKind::Message);
    let verdict = || run.failure.clone().filter(|_| run.wrong_answer == Some(index) && may_move_run(model));
    DebuggerView {
        position: Some((index + 1, count)),
        input: row(input_words(model, turn, details.input), received),
        failure: details.failure.or_else(verdict).map_or_else(String::new, |failure| {
            match failure.help.as_str() {
                "" => failure.what,
                help => format!("{}; {}", failure.what, lightcone_words::translate(help)),
            }
        }),
        fields,
        outputs: details
            .outputs
            .iter()
            .map(|output| row(output_words(model, run, output), output.event))
            .collect(),
        ..DebuggerView::default()
    }
}

fn input_words(model: &Model, turn: &Turn, input: Option<Input>) -> (String, String) {
    let node = name(model, turn.node);
    let node = match turn.face {
        Some(Face::First) => say!("debugger.first-face", node),
        Some(Face::Second) => say!("debugger.second-face", node),
        None => node,
    };
    let label = match (input, turn.kind, &turn.function) {
        (Some(Input::Message { from, text }), ..) => {
            return (say!("debugger.gets", node, from = name(model, from)), text);
        }
        (Some(Input::Timer { name }), ..) => return (say!("debugger.timer", node), name),
        (None, TurnKind::Check, Some(function)) => say!("debugger.check", name = function.name),
        (None, TurnKind::Check, None) => say!("debugger.stops").to_owned(),
        (None, TurnKind::Start, _) => say!("debugger.starts", node),
        (None, TurnKind::Restart, _) => say!("debugger.restarts", node),
        (None, TurnKind::Crash, _) => say!("debugger.crashes", node),
        (None, TurnKind::Message | TurnKind::Timer, _) => say!("debugger.unread", node),
    };
    (label, String::new())
}

fn output_words(model: &Model, run: &RecordedRun, output: &Output) -> (String, String) {
    let (label, value) = match &output.kind {
        OutputKind::Send { to, text } if output.event.is_none() => {
            (say!("debugger.unsent", to = name(model, *to)), text.as_str())
        }
        OutputKind::Send { to, text } => {
            // While a question is open, the message's fate could reveal the answer.
            let sent = output.event.filter(|_| may_move_run(model));
            let to = name(model, *to);
            let label = match sent.and_then(|event| run.deliveries.get(&event)) {
                Some(Delivery::Lost) => say!("debugger.sends-lost", to),
                Some(Delivery::UnderWay) => say!("debugger.sends-pending", to),
                Some(Delivery::After(time)) => say!("debugger.sends-timed", to, time = words::rough(*time)),
                None => say!("debugger.sends", to),
            };
            (label, text.as_str())
        }
        OutputKind::SetTimer { name, ms } => (say!("debugger.sets", ms), name.as_str()),
        OutputKind::CancelTimer { name } => (say!("debugger.cancels").to_owned(), name.as_str()),
        OutputKind::Note(text) => (say!("debugger.notes").to_owned(), text.as_str()),
        OutputKind::Print(text) => (say!("debugger.prints").to_owned(), text.as_str()),
        OutputKind::Disk => (say!("debugger.writes").to_owned(), ""),
    };
    (label, value.to_owned())
}

/// Returns a node's display name, or its number if the program addressed a node that does not exist.
fn name(model: &Model, node: NodeId) -> String {
    if node.index() < model.trace().nodes() { model.shown_name(node).to_owned() } else { node.0.to_string() }
}
