//! A run that advances only when the player makes a move. Each move is recorded as acts on the engine's tape,
//! and drawn as one column of the diagram.
//!
//! All faults are disabled, so every node is up and each chosen event takes exactly one engine turn. The
//! scene's time limit does not apply.

mod budget;
mod continuation;
mod moves;
mod script;

use std::ops::Range;

use lightcone_engine::base::{Duration, EventId, MessageId, NodeId};
use lightcone_engine::sim::{Act, Engine, EventKind, InFlight, MessageRef};
use lightcone_exercises::SourceError;
use lightcone_words::{say, translated};

pub use self::budget::Budget;
pub use self::continuation::{Continuation, FailureEnding};
pub(crate) use self::moves::MoveKey;
pub use self::moves::{Move, MoveKind};
pub use self::script::Cue;
use crate::scenes::sandbox::turns::{Lines, Turns};
use crate::scenes::{RunSpec, on_board, sandbox};

/// The maximum number of moves in a game.
pub const MAX_MOVES: usize = 200;

/// A simulation run that is played move by move, with the moves made so far.
#[derive(Clone)]
pub struct Board {
    /// The specification of the run before any move.
    start: RunSpec,
    budget: Budget,
    left: Budget,
    is_fifo: bool,
    engine: Engine,
    columns: Vec<Column>,
    max_moves: usize,
    close: FailureEnding,
}

/// A played move with its effects, drawn as one column of the diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// The move that was played.
    pub made: Move,
    /// The node that acted or to which the message was addressed. May be `None` for a step of the scene's
    /// script.
    pub node: Option<NodeId>,
    /// The message that was delivered, dropped or duplicated, if any.
    pub message: Option<Message>,
    /// The move's label: the message's text, the timer's name or the label of the script's [`Cue`]. Empty for
    /// a restart.
    pub label: String,
    /// The labels of the local events, such as printed lines, that the node's handler recorded during the
    /// move.
    pub notes: Vec<String>,
    /// The trace indices of the events that the move caused.
    pub events: Range<usize>,
    pub(crate) key: MoveKey,
}

/// A message as shown to the player. Each duplicate is a separate value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// The reference by which moves identify the message. It includes the sender and receiver.
    pub name: MessageRef,
    /// The message's content as text, such as `Put old`.
    pub text: String,
    /// The first word of the message's label, such as `Put`.
    pub kind: String,
    /// The number of moves played when the message was sent, or 0 if it was sent at start-up.
    pub sent_at: usize,
    id: MessageId,
}

impl Board {
    /// Creates a game at the start of `run`, ignoring the run's recorded interventions and its faults.
    pub fn new(run: &RunSpec, budget: Budget) -> Self {
        let start = on_board::start(run, budget.restarts > 0);
        let is_fifo = start.program().is_some() && sandbox::source(start.dials()).is_fifo;
        let engine = start.start();
        let mut board = Self {
            start,
            budget,
            left: budget,
            is_fifo,
            engine,
            columns: Vec::new(),
            max_moves: MAX_MOVES,
            close: FailureEnding::Halt,
        };
        board.check_end();
        board
    }

    /// Returns a new board on which `moves` have been played from this game's start.
    ///
    /// # Errors
    /// Fails if a move is not legal in its position.
    pub fn after(&self, moves: &[Move]) -> Result<Self, String> {
        let mut board = Self::new(&self.start, self.budget);
        for (nth, made) in moves.iter().enumerate() {
            board.play(*made).map_err(|why| say!("refused.step", step = nth + 1, why))?;
        }
        Ok(board)
    }

    /// Plays a move.
    ///
    /// # Errors
    /// Fails if the move is not legal, in which case the board is unchanged.
    pub fn play(&mut self, made: Move) -> Result<(), String> {
        if !self.legal_moves().contains(&made) {
            return Err(translated!("board.not-offered").to_owned());
        }
        let packet = self.engine.in_flight().into_iter().find(|packet| Some(packet.name) == made.message());
        let message = packet.map(|packet| self.message(packet));
        let timer = if let Move::Ring(node) = made { self.timer(node) } else { None };
        let (key, first) = (self.key(made), self.engine.trace().len());
        // Work on a clone, so that a failed move leaves nothing on the tape. A board's engine is cheap to
        // clone.
        let mut engine = self.engine.clone();
        let cue = execute(made, &mut engine)?;
        self.engine = engine;
        self.left = self.left.after(made.kind());
        let trace = self.engine.trace();
        let halt = self.engine.halt().map(|(event, _)| event);
        let events = || trace.events_from(first).filter(|event| Some(*event) != halt);
        let label = message.as_ref().map(|it| it.text.clone()).or(timer);
        let scripted = events().next().filter(|_| made == Move::Script);
        let is_note = |event: &EventId| {
            matches!(trace.kind(*event), EventKind::Local | EventKind::Decide) && Some(*event) != scripted
        };
        self.columns.push(Column {
            made,
            node: made.node().or(cue.as_ref().and_then(|cue| cue.node)),
            label: label.or(cue.map(|cue| cue.label)).unwrap_or_default(),
            message,
            notes: events().filter(is_note).map(|event| trace.spoken_label(event)).collect(),
            events: first..trace.len(),
            key,
        });
        self.check_end();
        Ok(())
    }

    /// Undoes the last move, if there is one.
    pub fn undo(&mut self) {
        if let Some((_, before)) = self.moves().split_last()
            && let Ok(board) = self.after(before)
        {
            *self = board;
        }
    }

    /// Runs the sandbox program's `at_end` check if no message or timer is pending.
    fn check_end(&mut self) {
        if self.start.program().is_some() && self.is_quiet() {
            // The only remaining turns are the silent script steps of the `calm` setting, and a failed check.
            while self.engine.halt().is_none() && self.engine.step().is_ok() {}
        }
    }

    /// Returns whether no message, timer or script step is pending.
    pub fn is_quiet(&self) -> bool {
        self.engine.choices().is_empty() && !self.has_script()
    }

    /// Returns whether the scene has a scripted action left to execute. Always `false` for a sandbox program,
    /// whose script only disables faults that are already off here.
    fn has_script(&self) -> bool {
        self.start.program().is_none() && self.engine.check(&Act::ChooseScript).is_ok()
    }

    /// Returns what the scene's next scripted action would do, without executing it. Returns `None` if no
    /// such action is left.
    pub fn cue(&self) -> Option<Cue> {
        self.has_script().then(|| script::advance(&mut self.engine.clone()).ok()).flatten()
    }

    /// Returns the legal moves in this order: deliveries (oldest first), timers, the script's step, drops,
    /// duplications and restarts.
    pub fn legal_moves(&self) -> Vec<Move> {
        if self.engine.halt().is_some() || self.columns.len() >= self.max_moves {
            return Vec::new();
        }
        let names: Vec<MessageRef> = self.engine.in_flight().iter().map(|packet| packet.name).collect();
        let is_first = |(place, name): &(usize, &MessageRef)| {
            !self.is_fifo || names[..*place].iter().all(|it| (it.from, it.to) != (name.from, name.to))
        };
        let nodes = || NodeId::first(self.engine.setup().nodes.len());
        let on_links = || names.iter().copied().filter(|name| name.from != name.to);
        let deliverable = names.iter().enumerate().filter(is_first);
        let mut offers: Vec<Move> = deliverable.map(|(_, name)| Move::Deliver(*name)).collect();
        offers.extend(nodes().filter(|node| self.engine.timers(*node).next().is_some()).map(Move::Ring));
        offers.extend(self.has_script().then_some(Move::Script));
        offers.extend(on_links().map(Move::Lose).chain(on_links().map(Move::Copy)));
        offers.extend(nodes().filter(|node| self.left.may_restart(*node)).map(Move::Restart));
        offers.retain(|offer| self.left.allows(offer.kind()));
        offers
    }

    /// Returns the messages in flight, oldest first.
    pub fn waiting(&self) -> Vec<Message> {
        self.engine.in_flight().into_iter().map(|packet| self.message(packet)).collect()
    }

    fn message(&self, InFlight { name, message: id, .. }: InFlight) -> Message {
        let trace = self.engine.trace();
        let sent = trace.sent(id);
        let chip = self.engine.chip(id, trace.payload(id)).map(|item| item.text);
        let is_before = |column: &Column| sent.is_some_and(|it| column.events.start <= it.index());
        Message {
            name,
            text: chip.or(sent.map(|event| trace.spoken_label(event))).unwrap_or_default(),
            kind: sent.map_or("", |event| trace.label_word(event)).to_owned(),
            sent_at: self.columns.partition_point(is_before),
            id,
        }
    }

    /// Returns the display name of a node's earliest timer, if it has one.
    pub fn timer(&self, node: NodeId) -> Option<String> {
        Some(self.engine.trace().spoken(&self.earliest_timer(node)?).to_owned())
    }

    /// Returns the name of a node's earliest timer as it appears in the program.
    fn earliest_timer(&self, node: NodeId) -> Option<String> {
        let trace = self.engine.trace();
        if self.engine.timers(node).filter(|(.., left)| *left == Duration::ZERO).count() > 1 {
            // The engine does not report how overdue a timer is, so fire one in a clone to see which comes
            // first.
            let mut rung = self.engine.clone();
            if choose_and_step(&Act::ChooseTimer(node), &mut rung).is_ok() {
                let event = rung.trace().events_from(trace.len()).next()?;
                return Some(rung.trace().label_word(event).to_owned());
            }
        }
        let (name, ..) = self.engine.timers(node).min_by_key(|(.., left)| *left)?;
        Some(name.to_owned())
    }

    /// Returns the line and message of the program's failed assertion, if any.
    pub fn failed_assertion(&self) -> Option<SourceError> {
        let (_, mistake) = sandbox::failure(&self.engine)?;
        let what = sandbox::story::strip_assert_prefix(&mistake.what);
        // An assertion without a message has only Rust's default text, so reword that.
        let what = match what.strip_prefix("assertion `left ").and_then(|it| it.split_once("` failed ")) {
            Some((_, values)) => say!("board.comparison", line = mistake.line, values),
            None => what,
        };
        Some(SourceError { what, ..mistake })
    }

    /// Returns the program lines executed by the move at index `column`.
    pub fn lines(&self, column: usize) -> Lines {
        let turns = Turns::of(&self.engine);
        let events = self.columns.get(column).map_or(0..0, |column| column.events.clone());
        let is_input = |event: &EventId| {
            let kind = self.engine.trace().kind(*event);
            matches!(kind, EventKind::Receive | EventKind::Timer | EventKind::Restart)
        };
        let input = events.map(|index| EventId(index as u32)).find(is_input);
        input.and_then(|event| turns.of_event(event)).map_or_else(Lines::default, |turn| turns.lines(turn))
    }

    /// Returns the moves played, with their effects.
    pub fn columns(&self) -> &[Column] {
        &self.columns
    }

    /// Returns the moves played, without their effects.
    pub fn moves(&self) -> Vec<Move> {
        self.columns.iter().map(|column| column.made).collect()
    }

    /// Returns the move budget for the whole game.
    pub fn budget(&self) -> Budget {
        self.budget
    }

    /// Returns the remaining move budget.
    pub fn remaining_budget(&self) -> Budget {
        self.left
    }

    /// Returns the engine after the last move, which gives access to node states and the trace.
    pub fn engine(&self) -> &Engine {
        &self.engine
    }

    /// Returns the game as an ordinary run, which can be shared as a link or opened in the Lab.
    pub fn run(&self) -> RunSpec {
        let mut run = self.start.clone();
        run.tape = self.engine.tape().clone();
        run
    }

    /// Converts the legal move `offer` to a form that can be compared with the solver's moves, which identify
    /// messages by content.
    pub(crate) fn key(&self, offer: Move) -> MoveKey {
        let (trace, packets) = (self.engine.trace(), self.engine.in_flight());
        let index = offer.message().and_then(|name| packets.iter().position(|it| it.name == name));
        let message = index.map(|index| {
            let content = |index: usize| {
                let packet = &packets[index];
                (packet.name.from, packet.name.to, trace.payload(packet.message))
            };
            let (from, _, payload) = content(index);
            (from, payload.into(), (0..index).filter(|other| content(*other) == content(index)).count())
        });
        let timer = if let Move::Ring(node) = offer { self.earliest_timer(node) } else { None };
        MoveKey { kind: offer.kind(), node: offer.node(), message, timer }
    }
}

fn execute(made: Move, engine: &mut Engine) -> Result<Option<Cue>, String> {
    match made {
        Move::Lose(name) => engine.act(&Act::Drop(name))?,
        Move::Copy(name) => engine.act(&Act::Duplicate(name))?,
        Move::Restart(node) => {
            engine.act(&Act::Crash(node))?;
            if engine.halt().is_none() {
                engine.act(&Act::Restart(node))?;
            }
        }
        Move::Deliver(name) => choose_and_step(&Act::Choose(name), engine)?,
        Move::Ring(node) => choose_and_step(&Act::ChooseTimer(node), engine)?,
        Move::Script => return script::advance(engine).map(Some),
    }
    Ok(None)
}

fn choose_and_step(choice: &Act, engine: &mut Engine) -> Result<(), String> {
    engine.act(choice)?;
    engine.step().map(|_| ()).map_err(|why| why.to_string())
}
