//! The [`Rulebook`] of a compiled protocol, which follows the branches that its program records.

use std::sync::Arc;

use lightcone_engine::sim::{Act, HandlerRecord, Tape, Word};
use lightcone_words::say;

use super::{
    CodeLine, Explanation, Handler, Line, Listing, Path, Replay, ReviewedRun, Role, Rulebook, Rules,
    Safeguard, StateChange, StateField, TracedLine, choices, show,
};
use crate::protocols::Protocol;
use crate::protocols::catalogue::SAFEGUARD_RUNS;

impl Rulebook for &'static Rules {
    fn safeguards(&self) -> &[Safeguard] {
        &self.safeguards
    }

    fn listing(&self, tape: &Tape) -> Vec<Listing> {
        let lines = |handler: &Handler| handler.lines.iter().map(Line::code).collect();
        let listing = |role: &Role| Listing {
            role: role.title.into(),
            handlers: listed(role, tape).into_iter().map(lines).collect(),
        };
        self.roles.iter().map(listing).collect()
    }

    fn role(&self, node: &str) -> Option<&str> {
        Some(self.role_of(node)?.title)
    }

    fn explain(&self, replay: &Replay, index: usize) -> Option<Explanation> {
        let (call, trace, rules) = (replay.calls.get(index)?, &replay.trace, *self);
        let role = rules.role_of(trace.name(call.node))?;
        let paths = Path::all(role, call, trace, &replay.run);
        let path = paths.first()?;
        let (handler, input) = (path.handler, path.values_at(0));
        let node = trace.shown_name(call.node);
        let title = match handler.title {
            Some(title) => input.fill(title),
            None => say!("rules.receives", node, message = handler.input()),
        };
        let names = handler.fields().chain([handler.sender().unwrap_or("from")]);
        let fields = names.filter_map(|name| Some((name.into(), input.show(input.get(name)?)))).collect();
        let mut sentence =
            Path::sentence_of(&paths).unwrap_or_else(|| say!("caption.sentence", what = title));
        if call.is_cut_short {
            sentence = say!("rules.cut-short", node);
        }
        let shown = path.lines();
        let lines = shown.iter().map(|it| TracedLine {
            line: it.line.code(),
            outcome: it.outcome,
            test: it.test.clone(),
        });
        let answer = path.answer().filter(|_| !call.is_cut_short);
        let branch =
            answer.and_then(|answer| handler.lines[answer].id).map(|id| (handler.id().into(), id.into()));
        let (events, state) = (call.events.clone(), state(replay, role, handler, index));
        let (node, lines, given, choices) = (call.node, lines.collect(), Vec::new(), Vec::new());
        let mut step =
            Explanation { node, events, title, fields, lines, state, sentence, branch, given, choices };
        choices::add(&mut step, replay, role, (path, &shown), index);
        Some(step)
    }

    fn state_after(&self, replay: &Replay, index: usize) -> Vec<(Word, String)> {
        let call = &replay.calls[index];
        let fields = self.role_of(replay.trace.name(call.node)).map_or(&[][..], |role| &role.state);
        fields.iter().filter_map(|it| Some((it.name.into(), show(&it.after(call)?, &replay.trace)))).collect()
    }

    fn reviewed_run(
        &self,
        protocol: &Protocol,
        safeguard: &Safeguard,
    ) -> Option<Result<ReviewedRun, String>> {
        let (_, file) = SAFEGUARD_RUNS.iter().find(|it| it.0 == protocol.heading.id)?;
        Some(ReviewedRun::parse(file, protocol, self, safeguard))
    }
}

/// Returns the handlers to list for `role`. A deliberate mistake is a rare flag that a command of the same name sets. A
/// handler whose first line names one appears only in a run that has the command.
fn listed<'r>(role: &'r Role, tape: &Tape) -> Vec<&'r Handler> {
    let mut handlers = Vec::from_iter(&role.handlers);
    for mistake in role.state.iter().filter(|it| it.is_rare && role.handler(it.name).is_some()) {
        if !tape.actions().iter().any(|it| matches!(&it.act, Act::Order { what, .. } if what == mistake.name))
        {
            handlers.retain(|it| !it.lines[0].text.contains(mistake.name));
        }
    }
    handlers
}

fn state(replay: &Replay, role: &Role, handler: &Handler, index: usize) -> Vec<StateChange> {
    let call = &replay.calls[index];
    let previous = replay.previous_call(index).unwrap_or(call);
    // A crash discards what an unfinished handler has computed.
    if call.is_cut_short {
        return Vec::new();
    }
    let change = |field: &StateField| {
        let shown = |call: &HandlerRecord| Some(show(&field.after(call)?, &replay.trace));
        Some(StateChange { name: field.name.into(), before: shown(previous)?, after: shown(call)? })
    };
    role.state_of(handler).filter_map(change).collect()
}

impl Line {
    fn code(&self) -> CodeLine {
        CodeLine {
            depth: self.depth,
            call_depth: self.call_depth,
            kind: self.kind,
            text: self.text.into(),
            pieces: Arc::clone(self.pieces.get_or_init(|| self.pieces().into())),
            head: self.head().into(),
            test: self.test().map(Word::new),
            action: self.action().into(),
            is_never_taken: self.is_never_taken(),
            reason: Word::default(),
        }
    }
}
