//! Runs one handler or one check, and collects its outcome.

use lightcone_exercises::sandbox::{
    Bytes, Call, CallResult, Effect, EffectKind, Entry, FailureKind, HandlerCall, Input, NodeView,
};
use lightcone_interpreter::{Diagnostic, DiagnosticKind, Program, Region, STEPS, SourcePos, Traced, Value};
use lightcone_words::say;

use super::codec::{MAX_BYTES, decode, encode};
use super::protocol::{Function, Protocol};
use super::show::{self, sanitise};
use super::{DISK, MAX_SENTENCE, WHOLE, exceeded, failure};

/// Maximum number of messages, timers and notes that one handler call may produce.
const MAX_COMMANDS: usize = 200;

/// Maximum length of a timer's name, in characters.
const MAX_NAME: usize = 40;

/// Maximum timer duration in milliseconds: one day, far longer than any run.
const MAX_TIMER: u64 = 86_400_000;

/// The number of steps after which a call that has exceeded its limit counts as stuck rather than slow.
const PATIENCE: u32 = 20 * STEPS;

/// Initial buffer capacity, enough for a typical message or state.
const USUAL_BYTES: usize = 512;

/// Variant index of `NetCommand::Answer`, which exists only in programs with a client workload.
const ANSWER: u16 = 4;

/// Executes one call of a handler or check and accumulates its outcome.
pub(super) struct Runner<'a> {
    pub(super) protocol: &'a Protocol,
    /// The program to execute: either the plain one or its copy instrumented for coverage.
    pub(super) program: &'a Program,
    pub(super) outcome: CallResult,
    pub(super) entered: Vec<Region>,
}

impl<'a> Runner<'a> {
    /// Executes `call` and returns its outcome. If `program` is instrumented, also returns the coverage
    /// regions entered.
    pub(super) fn run(
        protocol: &'a Protocol,
        program: &'a Program,
        call: &Call,
    ) -> (CallResult, Vec<Region>) {
        let mut runner = Self { protocol, program, outcome: CallResult::default(), entered: Vec::new() };
        let done = match call {
            Call::Handler(call) => runner.handle(call),
            Call::Always(views) => runner.check(Entry::Always, views),
            Call::AtEnd(views) => runner.check(Entry::AtEnd, views),
        };
        if let Err(fault) = done {
            // A failed call has no effects other than its printed output.
            runner.outcome.effects.retain(|effect| matches!(effect.kind, EffectKind::Print(_)));
            let mut failure = failure(&fault);
            // Only a workload's stress runs excuse a slow call.
            if fault.when == DiagnosticKind::Spent && protocol.calls.is_some() && is_slow(protocol, call) {
                failure.kind = FailureKind::Limit;
            }
            runner.outcome.failure = Some(Box::new(failure));
        }
        (runner.outcome, runner.entered)
    }

    fn check(&mut self, entry: Entry, views: &[NodeView]) -> Result<(), Diagnostic> {
        let protocol = self.protocol;
        let Some(function) = protocol.function(entry) else { return Ok(()) };
        let bytes = views.iter().map(|view| view.state.len().max(protocol.default_node.1)).sum();
        let mut args = protocol.check_arguments(function, views);
        self.call(function, &mut args, bytes)?;
        // A check does not modify the nodes, so they can go back into the cache.
        if let Value::List(nodes) = std::mem::take(&mut args[0]) {
            views.iter().zip(nodes).for_each(|(view, node)| protocol.put_node(view.state.clone(), node));
        }
        Ok(())
    }

    fn handle(&mut self, call: &HandlerCall) -> Result<(), Diagnostic> {
        let protocol = self.protocol;
        let Some((entry, input)) = protocol.arguments(call) else {
            self.outcome.is_rejected = true;
            return Ok(());
        };
        let Some(function) = protocol.function(entry) else { return Ok(()) };
        if let (Entry::Message, Some(Value::Variant(variant, _))) = (entry, input.last()) {
            self.outcome.variant = Some(*variant);
        }
        let node = protocol.take_node(&call.state);
        let disk_before = protocol.disk_of(&node);
        let mut args = handler_arguments(call, node, input);
        let input_bytes = if let Input::Message { message, .. } = &call.input { message.len() } else { 0 };
        let done = self.call(function, &mut args, call.state.len() + input_bytes);
        let [node, .., net] = &args[..] else { return Ok(()) };

        // A failure may have left the node partially moved.
        let is_valid = |state: &Bytes| done.is_ok() || decode(&state[1..], &protocol.node).is_some();
        self.outcome.state = protocol.state_of(node).filter(is_valid);
        let (sites, first) = (done?, SourcePos { line: function.lines.0, column: 1 });
        let state = self.outcome.state.clone().ok_or_else(|| protocol.too_large(node, first))?;
        if state != call.state
            && let Some(disk) = protocol.disk_of(node).filter(|disk| disk_before.as_ref() != Some(disk))
        {
            self.add(0, EffectKind::Disk(Bytes::new(&disk)));
        }
        let mut count = 0;
        for (index, command) in net.parts().last().map_or(&[][..], Value::parts).iter().enumerate() {
            let at = sites.get(index).copied().unwrap_or(first);
            let receivers = command.parts().first().filter(|_| !matches!(command, Value::Variant(ANSWER, _)));
            count += receivers.map_or(1, |receivers| receivers.parts().len().max(1));
            if count > MAX_COMMANDS {
                return Err(exceeded(
                    at,
                    say!("sandbox.commands", most = MAX_COMMANDS),
                    say!("sandbox.commands.help"),
                ));
            }
            let of_face = self.as_sent_by_face(command, call.traitor)?;
            match (command, &protocol.calls) {
                (Value::Variant(ANSWER, parts), Some(calls)) => {
                    self.outcome.effects.extend(calls.send(parts, call.nodes, at)?);
                }
                _ => self.command(of_face.as_ref().unwrap_or(command), at)?,
            }
        }
        if protocol.cache.round_trips {
            protocol.put_node(state, args.swap_remove(0));
        }
        Ok(())
    }

    fn add(&mut self, line: u32, kind: EffectKind) {
        self.outcome.effects.push(Effect { line, kind });
    }

    /// Calls the learner's `function`. Returns the source position of each command that it issued through
    /// `Net`, such as a send.
    ///
    /// `bytes` is the serialised size of the arguments. Decoding them is charged at one interpreter step per
    /// byte.
    fn call(
        &mut self,
        function: Function,
        args: &mut [Value],
        bytes: usize,
    ) -> Result<Vec<SourcePos>, Diagnostic> {
        let Traced { done, steps, printed, calls, entered } =
            self.program.call_traced(function.path, args, self.protocol.lines);
        self.entered = entered;
        self.outcome.function = Some((function.entry, function.lines));
        self.outcome.steps = u64::from(steps) + bytes as u64;
        for line in printed {
            self.add(0, EffectKind::Print(sanitise(&line, MAX_SENTENCE)));
        }
        done.map_err(|fault| match fault.at.line {
            0 => Diagnostic { at: SourcePos { line: function.lines.0, column: 1 }, ..fault },
            line if line > self.protocol.lines => {
                Diagnostic { at: calls.last().map_or_else(SourcePos::default, |(_, at)| *at), ..fault }
            }
            _ => fault,
        })?;
        Ok(calls.into_iter().filter(|(name, _)| *name != "random").map(|(_, at)| at).collect())
    }

    /// Records the effects of an interpreted `NetCommand`, whose variants are identified by index.
    fn command(&mut self, command: &Value, at: SourcePos) -> Result<(), Diagnostic> {
        let Value::Variant(tag, parts) = command else { return Ok(()) };
        match (tag, &parts[..]) {
            (0, [receivers, message]) => {
                let (shape, mut bytes) = (&self.protocol.message, Vec::with_capacity(USUAL_BYTES));
                encode(message, shape, &mut bytes).ok_or_else(|| {
                    exceeded(at, say!("sandbox.message", most = MAX_BYTES), say!("sandbox.message.help"))
                })?;
                let sent = (show::message_label(message, shape), Bytes::new(&bytes));
                let copies = std::iter::repeat_n(sent, receivers.parts().len());
                for (to, (label, message)) in receivers.parts().iter().filter_map(Value::number).zip(copies) {
                    self.add(
                        at.line,
                        EffectKind::Send { to: u16::try_from(to).unwrap_or(u16::MAX), label, message },
                    );
                }
            }
            (1 | 2, [Value::Str(name), ms @ ..]) => {
                // The name is passed back to the handler, so it cannot be truncated or sanitised.
                if sanitise(name, MAX_NAME) != **name {
                    return Err(exceeded(at, say!("sandbox.timer", most = MAX_NAME), ""));
                }
                let ms = ms.first().and_then(Value::number).map(|ms| ms.min(MAX_TIMER) as u32);
                self.add(at.line, EffectKind::Timer { name: String::from(&**name), ms });
            }
            (_, [Value::Str(word), number]) => {
                self.add(at.line, EffectKind::Note(show::label(word, Some(number))));
            }
            _ => {}
        }
        Ok(())
    }
}

/// Returns a handler's arguments: `node`, then `input`, then a `Net` without commands.
fn handler_arguments(call: &HandlerCall, node: Value, input: Vec<Value>) -> Vec<Value> {
    let net = Value::List(vec![
        Value::Int(call.me.into()),
        Value::Int(call.nodes.into()),
        Value::Int(call.now.into()),
        Value::Int(call.wall.into()),
        Value::Int(call.seed.into()),
        Value::List(Vec::new()),
    ]);
    [node].into_iter().chain(input).chain([net]).collect()
}

/// Repeats a call that has run out of steps, and returns whether it ends within [`PATIENCE`].
fn is_slow(protocol: &Protocol, call: &Call) -> bool {
    let prepared = match call {
        Call::Handler(call) => protocol.arguments(call).and_then(|(entry, input)| {
            Some((protocol.function(entry)?, handler_arguments(call, protocol.take_node(&call.state), input)))
        }),
        Call::Always(views) => {
            protocol.function(Entry::Always).map(|check| (check, protocol.check_arguments(check, views)))
        }
        // A stress run never calls it.
        Call::AtEnd(_) => None,
    };
    prepared.is_some_and(|(function, mut args)| {
        protocol.program.returns_within(function.path, &mut args, PATIENCE)
    })
}

impl Protocol {
    /// Returns the handler for the call's input, and its arguments other than `self` and `net`. Returns
    /// `None` if a message cannot be decoded.
    fn arguments(&self, call: &HandlerCall) -> Option<(Entry, Vec<Value>)> {
        Some(match &call.input {
            Input::Start => (Entry::Start, Vec::new()),
            Input::Timer(name) => (Entry::Timer, vec![Value::Str(name.as_str().into())]),
            Input::Message { from, message } => match from.checked_sub(call.nodes) {
                Some(client) => (Entry::Request, self.calls.as_ref()?.arguments(client, message)?),
                None => (Entry::Message, vec![Value::Int((*from).into()), decode(message, &self.message)?]),
            },
        })
    }

    /// Serialises a whole node, or returns `None` if it is too large.
    fn state_of(&self, node: &Value) -> Option<Bytes> {
        let mut state = Vec::with_capacity(USUAL_BYTES);
        state.push(WHOLE);
        encode(node, &self.node, &mut state).map(|()| Bytes::new(&state))
    }

    /// Serialises only a node's `disk` field. Returns `None` if it has none or it is too large.
    fn disk_of(&self, node: &Value) -> Option<Vec<u8>> {
        let (place, shape) = self.disk()?;
        let mut state = Vec::with_capacity(USUAL_BYTES);
        state.push(DISK);
        encode(&node.parts()[place], shape, &mut state).map(|()| state)
    }

    fn too_large(&self, node: &Value, at: SourcePos) -> Diagnostic {
        let largest = node.parts().iter().zip(self.fields()).max_by_key(|(value, _)| value.weight());
        let field = largest.map_or("", |(_, (name, _))| name);
        exceeded(at, say!("sandbox.state", most = MAX_BYTES, field), say!("sandbox.state.help"))
    }
}
