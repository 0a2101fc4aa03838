//! Recognises an event of one run in another run of the same simulation.
//!
//! Links store these types for an inactive action, and so depend on the order of their fields and variants.

use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::{EventKind, MessageRef, Trace};
use serde::{Deserialize, Serialize};

/// An event that is being searched for while a run is recorded.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct TrackedEvent {
    /// The event's label, as the user knows it.
    pub label: String,
    /// Descriptions of the event, from the strictest to the loosest.
    descriptions: Vec<Description>,
    /// The number of descriptions that are in use. The others wait for [`Self::loosen`].
    in_use: usize,
    #[serde(skip)]
    examined: usize,
    /// The tape index of a command that the earlier run lacked. The events that it causes are not the tracked one.
    #[serde(skip)]
    pub ignored: Option<usize>,
}

#[derive(Clone, Serialize, Deserialize)]
struct Description {
    pattern: Pattern,
    /// The number of earlier events that also fit the pattern.
    earlier: usize,
    /// The examined events that fit the pattern.
    #[serde(skip)]
    matches: Vec<EventId>,
}

#[derive(Clone, Serialize, Deserialize)]
struct Pattern {
    node: NodeId,
    kind: EventKind,
    /// The sender and receiver of the event's message, if any.
    ends: Option<(NodeId, NodeId)>,
    text: Text,
    /// The event's time, or `None` if any will do.
    at: Option<TrueTime>,
    /// The name of the event's message, or `None` if any will do.
    name: Option<MessageRef>,
}

#[derive(Clone, Serialize, Deserialize)]
enum Text {
    Label(String),
    /// The label without its numbers and values.
    Word(String),
    Any,
}

impl Pattern {
    fn of(trace: &Trace, event: EventId, text: Text) -> Self {
        let (node, kind) = (trace.node(event), trace.kind(event));
        Self { node, kind, ends: ends(trace, event), text, at: None, name: None }
    }

    fn fits(&self, trace: &Trace, event: EventId) -> bool {
        (trace.node(event), trace.kind(event), ends(trace, event)) == (self.node, self.kind, self.ends)
            && self.at.is_none_or(|at| trace.at(event) == at)
            && self.name.is_none_or(|name| {
                trace.message(event).is_some_and(|it| trace.message_ref(it, name.copy) == name)
            })
            && match &self.text {
                Text::Label(label) => trace.label(event) == *label,
                Text::Word(word) => first_word(trace, event) == word,
                Text::Any => true,
            }
    }
}

impl TrackedEvent {
    fn undescribed(trace: &Trace, event: EventId) -> Self {
        Self {
            label: trace.spoken_label(event),
            descriptions: Vec::new(),
            in_use: 1,
            examined: 0,
            ignored: None,
        }
    }

    /// Tracks the sending of the message `name` in a run that is simulated only once, so that all descriptions are
    /// in use from the start. `shifts_times` says whether the message may be sent at another time.
    pub(super) fn of_message(trace: &Trace, name: MessageRef, shifts_times: bool) -> Option<Self> {
        let sent = trace.sent(trace.message_ids().find(|it| trace.message_ref(*it, name.copy) == name)?)?;
        let labelled = Pattern::of(trace, sent, Text::Label(trace.label(sent)));
        let timed = Pattern { at: Some(trace.at(sent)), ..labelled.clone() };
        // The name decides between equal messages that are sent at the same time. It also identifies a message
        // whose content has changed, such as a vote.
        let named = Pattern { name: Some(name), ..timed.clone() };
        let reworded = Pattern { text: Text::Any, ..named.clone() };
        let mut tracked = Self::undescribed(trace, sent);
        for pattern in [named, timed, reworded] {
            tracked.descriptions.push(Description { pattern, earlier: 0, matches: Vec::new() });
        }
        // A loss may change how many equal messages precede this one.
        if shifts_times || trace.events().filter(|event| labelled.fits(trace, *event)).count() == 1 {
            tracked.add(trace, sent, labelled.text);
        }
        tracked.in_use = tracked.descriptions.len();
        Some(tracked)
    }

    pub(super) fn of(trace: &Trace, event: EventId) -> Self {
        let mut tracked = Self::undescribed(trace, event);
        tracked.add(trace, event, Text::Label(trace.label(event)));
        tracked.add(trace, event, Text::Word(first_word(trace, event).to_owned()));
        // A node that decides otherwise has still reached its decision.
        if trace.kind(event) == EventKind::Decide {
            tracked.add(trace, event, Text::Any);
        }
        tracked
    }

    /// Accepts the arrival `trigger` as a last resort, since the node may react to it in another way.
    pub(super) fn or_cause(mut self, trace: &Trace, trigger: EventId) -> Self {
        if trace.kind(trigger) == EventKind::Receive {
            self.add(trace, trigger, Text::Label(trace.label(trigger)));
        }
        self
    }

    fn add(&mut self, trace: &Trace, event: EventId, text: Text) {
        let pattern = Pattern::of(trace, event, text);
        let earlier = trace.events().take(event.index()).filter(|other| pattern.fits(trace, *other)).count();
        self.descriptions.push(Description { pattern, earlier, matches: Vec::new() });
    }

    /// Returns the event in `trace`, if it has happened. The strictest description takes precedence, and then the
    /// earliest event.
    pub(super) fn find(&mut self, trace: &Trace) -> Option<EventId> {
        let first = std::mem::replace(&mut self.examined, trace.len());
        let is_ignored = |event| self.ignored.is_some() && trace.command_of(event) == self.ignored;
        for Description { pattern, matches, .. } in self.descriptions.iter_mut().take(self.in_use) {
            matches
                .extend(trace.events_from(first).filter(|it| pattern.fits(trace, *it) && !is_ignored(*it)));
        }
        let mut found = self.descriptions.iter().map(|it| it.matches.get(it.earlier).copied());
        found.next()?.or_else(|| found.flatten().min())
    }

    /// Stops counting the events that `command` has caused in `trace`. Returns `false` if the tracked event is one.
    pub(super) fn outlasts(&mut self, trace: &Trace, command: usize) -> bool {
        let mut outlasts = true;
        for Description { pattern, earlier, .. } in &mut self.descriptions {
            let equal = trace.events().filter(|event| pattern.fits(trace, *event));
            let mut are_caused = equal.map(|event| trace.command_of(event) == Some(command));
            *earlier = are_caused.by_ref().take(*earlier).filter(|is_caused| !is_caused).count();
            outlasts &= are_caused.next() != Some(true);
        }
        outlasts
    }

    /// Calls `change` with each node that the descriptions name.
    pub(super) fn change_nodes(&mut self, change: &mut dyn FnMut(&mut NodeId)) {
        for Description { pattern, .. } in &mut self.descriptions {
            change(&mut pattern.node);
            if let Some((sender, receiver)) = &mut pattern.ends {
                change(sender);
                change(receiver);
            }
        }
    }

    /// Forgets all but the first `length` events, after the run was rewound.
    pub(super) fn rewind(&mut self, length: usize) {
        self.examined = self.examined.min(length);
        for description in &mut self.descriptions {
            description.matches.retain(|event| event.index() < length);
        }
    }

    /// Switches to the next looser description. Returns `false` if there is none.
    pub(super) fn loosen(&mut self) -> bool {
        let has_more = self.descriptions.len() > 1;
        if has_more {
            self.descriptions.remove(0);
            self.rewind(0);
        }
        has_more
    }
}

fn ends(trace: &Trace, event: EventId) -> Option<(NodeId, NodeId)> {
    trace.message(event).map(|message| (trace.sender(message), trace.receiver(message)))
}

fn first_word(trace: &Trace, event: EventId) -> &str {
    trace.label_word(event).split(' ').next().unwrap_or_default()
}
