//! Compares what the lines that ran claim with what the program did: its disk writes, messages, timers and variables.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_app::lab::rules::{Outcome, Replay};
use lightcone_course::protocols::rules::{self, Path, Role};
use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_engine::sim::{EventKind, HandlerRecord, RuleValue};

use super::names;
use super::statements::{self, Claim, Statement};

/// Checks the calls of one run, which must be passed in order.
pub(super) struct Effects<'r> {
    replay: &'r Replay,
    /// The name of each message that arrived intact, from the first line of the handler that received it.
    messages: BTreeMap<MessageId, &'static str>,
    /// The variables that each node read from its disk when it last started.
    durable: BTreeMap<NodeId, Vec<&'static str>>,
}

/// One call, with the statements that ran and the path of each.
struct Step<'s> {
    replay: &'s Replay,
    role: &'static Role,
    call: &'s HandlerRecord,
    /// The node's previous call, if it has made one.
    previous: Option<&'s HandlerRecord>,
    statements: Vec<(Statement, &'s Path<'s>)>,
    faults: Vec<String>,
}

impl<'r> Effects<'r> {
    pub(super) fn of(rules: &rules::Rules, replay: &'r Replay) -> Self {
        let (trace, mut messages) = (&replay.trace, BTreeMap::new());
        for call in replay.calls.iter().filter(|call| call.sender.is_some() && !call.events.is_empty()) {
            let event = EventId(call.events.start as u32);
            if trace.kind(event) == EventKind::Receive
                && let Some(message) = trace.message(event)
                && trace.received_payload(event) == Some(trace.payload(message))
                && trace.receiver(message) == call.node
                && let Some(role) = rules.role_of(trace.name(call.node))
                && let Some(handler) = call.rules.first().and_then(|rule| role.handler(&rule.id))
                && handler.input().starts_with(char::is_uppercase)
            {
                messages.insert(message, handler.input());
            }
        }
        Self { replay, messages, durable: BTreeMap::new() }
    }

    /// Returns the faults of the call with this index.
    pub(super) fn check(&mut self, role: &'static Role, index: usize, paths: &[Path<'_>]) -> Vec<String> {
        let (replay, call) = (self.replay, &self.replay.calls[index]);
        let previous = replay.calls[..index].iter().rfind(|it| it.node == call.node);
        let mut step = Step { replay, role, call, previous, statements: Vec::new(), faults: Vec::new() };
        for path in paths {
            let ran = path.lines().into_iter().filter(|it| it.outcome == Outcome::Taken);
            for mut statement in ran.flat_map(|it| statements::of(it.line)) {
                match statement.guard.map(|guard| step.held_before(guard)) {
                    Some(Some(false)) => continue,
                    Some(None) => statement.is_optional = true,
                    Some(Some(true)) | None => {}
                }
                step.statements.push((statement, path));
            }
        }
        if step.claims().any(|it| it.claim == Claim::Undefined) {
            let assumed = replay.run.all_settings().assume;
            if ["secure", "reliable"].iter().all(|fault| assumed.get(*fault) != Some(&false)) {
                step.faults.push("it is undefined, although no message can be corrupted".to_owned());
            }
            return step.faults;
        }
        let reads = step.claims().filter(|it| matches!(it.claim, Claim::Read(_)));
        let read = Vec::from_iter(reads.flat_map(|it| it.claim.targets()).copied());
        if !read.is_empty() {
            self.durable.insert(call.node, read);
        }
        step.check_ignoring();
        step.check_disk(self.durable.get(&call.node).map_or(&[][..], Vec::as_slice));
        step.check_messages(&self.messages);
        step.check_timers();
        step.check_variables();
        step.faults
    }
}

impl Step<'_> {
    fn claims(&self) -> impl Iterator<Item = &Statement> {
        self.statements.iter().map(|it| &it.0)
    }

    fn events(&self, kind: EventKind) -> impl Iterator<Item = EventId> {
        let events = self.call.events.clone().map(|index| EventId(index as u32));
        events.filter(move |event| self.replay.trace.kind(*event) == kind)
    }

    /// Returns a variable's value after `call`, or `None` if the role has no such variable.
    fn value(&self, name: &str, call: &HandlerRecord) -> Option<RuleValue> {
        let field = self.role.state.iter().find(|field| field.name == name)?;
        Some(field.after(call).unwrap_or(RuleValue::Flag(false)))
    }

    /// Formats a value for comparison. A card has only texts, and a missing list is an empty one.
    fn text(&self, value: &RuleValue) -> String {
        let text = rules::show(value, &self.replay.trace);
        if text == "[]" { "none".to_owned() } else { text }
    }

    /// Returns whether the call starts a node that has lost its disk.
    fn is_without_disk(&self) -> bool {
        let trace = &self.replay.trace;
        let restart = trace.events().rfind(|it| {
            it.index() < self.call.events.end
                && trace.node(*it) == self.call.node
                && trace.kind(*it) == EventKind::Restart
        });
        restart.is_some_and(|it| trace.label_word(it) == lightcone_engine::sim::RESTART_WITHOUT_DISK)
    }

    /// Returns whether struck words of the role name the variable, which a restart may then lose.
    fn is_volatile(&self, name: &str) -> bool {
        let struck = self.replay.run.struck();
        let lines = self.role.handlers.iter().flat_map(|handler| &handler.lines);
        let mut marks = lines.filter(|line| line.text.contains("save")).flat_map(|line| &line.marks);
        marks.any(|mark| {
            struck.iter().any(|id| id == mark.safeguard) && statements::words(mark.words).any(|it| it == name)
        })
    }

    fn has_changed(&self, name: &str) -> bool {
        self.previous.is_some_and(|previous| self.value(name, previous) != self.value(name, self.call))
    }

    /// Evaluates `NAME = WORD` or `NAME ≠ WORD` on the state before the call. Returns `None` for any other test.
    fn held_before(&self, test: &str) -> Option<bool> {
        let (name, word) = test.split_once(" = ").or_else(|| test.split_once(" ≠ "))?;
        Some((self.text(&self.value(name, self.previous?)?) == word) == test.contains(" = "))
    }

    /// A local event that only labels the dot, such as "discards reply", is no effect.
    fn check_ignoring(&mut self) {
        let is_ignored = !self.statements.is_empty() && self.claims().all(|it| it.claim == Claim::Ignore);
        let has_changed = self.previous.is_some_and(|it| it.memory != self.call.memory);
        if is_ignored && (has_changed || self.events(EventKind::Decide).count() > 0) {
            self.faults.push("`ignore` changes or decides something".to_owned());
        }
    }

    /// Checks that writes and `save` agree, and that a changed variable in `durable` is saved before any send, or
    /// atomically with it.
    fn check_disk(&mut self, durable: &[&str]) {
        let (mut faults, mut unsaved, mut saves) = (Vec::new(), BTreeSet::new(), false);
        let write = self.events(EventKind::Write).next();
        let is_atomic =
            self.claims().any(|it| it.text.starts_with("save ") && it.text.contains("atomically"));
        for statement in self.claims() {
            match &statement.claim {
                Claim::Save(names) => {
                    saves = true;
                    unsaved.retain(|name| !names.contains(name));
                    // A program may skip a write that would change nothing.
                    let is_needed = names.iter().any(|name| self.has_changed(name))
                        || names.iter().all(|name| self.value(name, self.call).is_none());
                    if write.is_none() && is_needed && !statement.is_optional {
                        faults.push(format!("`{}` writes nothing", statement.text));
                    }
                }
                Claim::Send { .. } if !unsaved.is_empty() && !is_atomic => {
                    faults.push(format!("`{}` precedes the saving of {unsaved:?}", statement.text));
                }
                Claim::Read(_) => {}
                claim => {
                    let is_due = |name: &&str| {
                        durable.contains(name) && self.has_changed(name) && !self.is_volatile(name)
                    };
                    unsaved.extend(claim.targets().iter().copied().filter(is_due));
                }
            }
        }
        if !unsaved.is_empty() {
            faults.push(format!("a restart reads {unsaved:?} from disk, but no line saves the change"));
        }
        if let Some(write) = write
            && !saves
        {
            faults.push(format!(
                "no line saves, but the program writes {:?}",
                self.replay.trace.label_word(write)
            ));
        }
        self.faults.extend(faults);
    }

    fn check_messages(&mut self, messages: &BTreeMap<MessageId, &'static str>) {
        let (trace, mut faults) = (&self.replay.trace, Vec::new());
        // A message that never arrived intact has no name, and fits any.
        let fits = |statement: &Statement, event: EventId| {
            let (Claim::Send { names, is_reply }, Some(message)) = (&statement.claim, trace.message(event))
            else {
                return false;
            };
            (names.is_empty() || messages.get(&message).is_none_or(|name| names.contains(name)))
                && (!is_reply || self.call.sender == Some(trace.receiver(message)))
        };
        for event in self.events(EventKind::Send) {
            if !self.claims().any(|statement| fits(statement, event)) {
                faults.push(format!("no line sends {:?}", trace.label_word(event)));
            }
        }
        for statement in self.claims().filter(|it| matches!(it.claim, Claim::Send { .. }) && !it.is_optional)
        {
            if !self.events(EventKind::Send).any(|event| fits(statement, event)) {
                faults.push(format!("`{}` sends nothing", statement.text));
            }
        }
        self.faults.extend(faults);
    }

    /// The pseudocode has its own names for timers, so only their number is compared.
    fn check_timers(&mut self) {
        let (mut required, mut allowed) = (BTreeSet::new(), BTreeSet::new());
        for statement in self.claims() {
            if let Claim::SetTimer(name) = statement.claim {
                allowed.insert(name);
                if !statement.is_optional {
                    required.insert(name);
                }
            }
        }
        let set = BTreeSet::from_iter(self.call.timers.iter().map(|name| &**name));
        if !(required.len()..=allowed.len()).contains(&set.len()) {
            self.faults.push(format!("the lines set the timers {allowed:?}, but the program sets {set:?}"));
        }
    }

    fn check_variables(&mut self) {
        for field in &self.role.state {
            let name = field.name;
            let changes =
                Vec::from_iter(self.statements.iter().filter(|it| it.0.claim.targets().contains(&name)));
            let fault = match changes.last() {
                None if self.has_changed(name) => format!("no line changes `{name}`"),
                Some((last, path))
                    if !last.is_optional && !self.has_effect(name, last, path, changes.len()) =>
                {
                    format!("`{}` does not give `{name}` its new value", last.text)
                }
                _ => continue,
            };
            self.faults.push(fault);
        }
    }

    /// Returns whether the variable `name` has the value that `last`, the last of its `changes`, gives it. A value that
    /// is stated in words is not checked.
    fn has_effect(&self, name: &str, last: &Statement, path: &Path<'_>, changes: usize) -> bool {
        let (handler, input) = (path.handler, path.values_at(0));
        let Some(after) = self.value(name, self.call) else { return true };
        // A crash may have come between a change and its write.
        let before =
            self.previous.filter(|it| changes == 1 && !it.is_cut_short).and_then(|it| self.value(name, it));
        let expected = match (&last.claim, before) {
            (Claim::Clear(_), _) | (Claim::Assign(_, Some("[]")), _) => RuleValue::None,
            (Claim::Read(_), _) if self.is_without_disk() || self.is_volatile(name) => return true,
            (Claim::Read(_), Some(before)) => before,
            (Claim::Append(_), Some(before)) => return after != before,
            (Claim::Add(_, item), _) if handler.sender() == Some(*item) => {
                let RuleValue::List(items) = &after else { return false };
                return input.get(item).is_some_and(|sender| items.contains(sender));
            }
            (Claim::Assign(_, Some("self")), _) => self.call.node.into(),
            (Claim::Assign(_, Some("[self]")), _) => RuleValue::from_iter([self.call.node]),
            (Claim::Assign(_, Some(value)), Some(RuleValue::Number(before)))
                if *value == format!("{name} + 1") =>
            {
                (before + 1).into()
            }
            (Claim::Assign(_, Some(value)), _)
                if value.chars().all(|it| it.is_alphanumeric() || it == '-') =>
            {
                let is_input = handler.fields().chain(handler.sender()).any(|field| field == *value);
                match input.get(value) {
                    Some(given) if is_input => given.clone(),
                    _ if self.text(&after) == *value => return true,
                    // Otherwise the word must be a variable rather than a constant.
                    _ => return names::defined(self.role, handler).contains(value),
                }
            }
            _ => return true,
        };
        self.text(&after) == self.text(&expected)
    }
}
