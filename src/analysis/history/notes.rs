//! Builds a history from the client operations recorded in a trace.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::{EventId, NodeId, Sort, TrueTime};
use lightcone_engine::sim::{Note, NoteKind, Trace};
use serde_json::Value as Json;

use super::{Action, ELEMENT_TERMINATOR, History, Moment};

impl History {
    /// Builds the history of a trace's client operations. Omits unanswered reads, and failed operations,
    /// which had no effect.
    pub fn of(trace: &Trace) -> Self {
        Self::of_notes(trace, false)
    }

    /// Builds a trace's history, treating a failed compare-and-set as a read of any value other than the
    /// expected one.
    ///
    /// This is correct only for stores in which a compare-and-set fails for no other reason.
    pub fn with_failed_cas(trace: &Trace) -> Self {
        Self::of_notes(trace, true)
    }

    fn of_notes(trace: &Trace, has_failed_cas: bool) -> Self {
        let notes: Vec<Note<'_>> = trace.notes().collect();
        let mut ends: Vec<(TrueTime, EventId, usize, bool)> = Vec::new();
        for (index, note) in notes.iter().enumerate().filter(|(_, note)| note.kind.is_operation()) {
            let event = |event: Option<EventId>| event.unwrap_or(EventId(u32::MAX));
            ends.push((note.from, event(note.began), index, false));
            ends.extend(note.to.map(|to| (to, event(note.ended), index, true)));
        }
        ends.order();
        let (mut history, mut spelling) = (Self::default(), ValueEncoder::of(&notes));
        let mut called: Vec<Option<usize>> = vec![None; notes.len()];
        for (instant, &(at, event, index, is_answer)) in (0..).zip(&ends) {
            history.moments.push(Moment { at, event: Some(event).filter(|event| event.0 < u32::MAX) });
            let note = &notes[index];
            if let Some(operation) = called[index] {
                history.operations[operation].answer = Some(instant);
            } else if !is_answer
                && (!note.is_refused || has_failed_cas && note.kind == NoteKind::Cas)
                && let Some(action) = history.action(note, &mut spelling)
            {
                let added = history.operations.len();
                history.add(note.node.0, note.words, action, instant, None);
                history.operations[added].note = index;
                called[index] = Some(added);
            }
        }
        history.find_transactions(&notes);
        history
    }

    fn action<'t>(&mut self, note: &Note<'t>, spelling: &mut ValueEncoder<'t>) -> Option<Action> {
        let mut value = |json: &Json| self.value(&spelling.text(note, json));
        Some(match (note.kind, &values(note)[..]) {
            (NoteKind::Read, [found]) if note.to.is_some() => Action::Read(value(found)),
            (NoteKind::Write, [new]) => Action::Write(value(new)),
            (NoteKind::Append, [more]) => Action::Append(value(more)),
            (NoteKind::Cas, [old, _]) if note.is_refused => Action::Refused(value(old)),
            (NoteKind::Cas, [old, new]) => Action::Swap(value(old), value(new)),
            _ => return None,
        })
    }

    /// Assigns operations to transactions. The trace records each transaction as a time span labelled
    /// `transaction`. All operations that the client called during the span belong to it.
    fn find_transactions(&mut self, notes: &[Note<'_>]) {
        let mut last: BTreeMap<NodeId, u32> = BTreeMap::new();
        let mut of_note = vec![None; notes.len()];
        for (index, note) in notes.iter().enumerate() {
            if note.kind == NoteKind::Stretch && note.words == "transaction" {
                last.insert(note.node, index as u32);
            }
            let is_within =
                |&of: &u32| notes[of as usize].to.is_none_or(|to| note.from < to || note.to == Some(to));
            of_note[index] = last.get(&note.node).copied().filter(is_within);
        }
        self.operations.iter_mut().for_each(|operation| operation.transaction = of_note[operation.note]);
    }
}

/// Returns an operation's value or, for a compare-and-set, its expected and new values.
fn values(note: &Note<'_>) -> Vec<Json> {
    match (note.kind, note.number) {
        (NoteKind::Cas, _) => serde_json::from_str(note.value).unwrap_or_default(),
        (_, Some(number)) => vec![number.into()],
        _ if note.value.is_empty() => vec![Json::Null],
        _ => vec![serde_json::from_str(note.value).unwrap_or_default()],
    }
}

/// Encodes JSON values as strings. Two values are equal exactly when their encodings are, and appending to a
/// value is string concatenation.
///
/// A list is encoded as its elements, each followed by [`ELEMENT_TERMINATOR`]. A string has no quotes unless
/// it would collide with another value.
#[derive(Default)]
struct ValueEncoder<'t> {
    wholes: Names,
    elements: Names,
    /// The keys that are the target of an append. The next field, `lists`, has the keys whose value is a list
    /// at any point.
    appended: BTreeSet<&'t str>,
    lists: BTreeSet<&'t str>,
    /// Whether `""` and `[]` count as real values rather than "key not found", which is what many stores mean
    /// by them. Applies only to keys that are never appended to.
    is_empty_a_value: bool,
}

impl<'t> ValueEncoder<'t> {
    fn of(notes: &[Note<'t>]) -> Self {
        let mut spelling = Self::default();
        let (mut finds_nothing, mut writes_empty) = (false, false);
        for note in notes.iter().filter(|note| note.kind.is_operation()) {
            let values = values(note);
            let (Some(first), Some(last)) = (values.first(), values.last()) else { continue };
            let is_answered = note.to.is_some() && !note.is_refused;
            finds_nothing |=
                is_answered && matches!(note.kind, NoteKind::Read | NoteKind::Cas) && first.is_null();
            writes_empty |= matches!(note.kind, NoteKind::Write | NoteKind::Cas) && is_empty(last);
            if note.kind == NoteKind::Append {
                spelling.appended.insert(note.words);
            }
            // Reserve the names of numbers first, so that in a collision the string gets the quotes.
            for value in &values {
                let (names, atoms) = match value {
                    Json::Array(all) => (&mut spelling.elements, all.as_slice()),
                    _ if note.kind == NoteKind::Append => {
                        (&mut spelling.elements, std::slice::from_ref(value))
                    }
                    _ => (&mut spelling.wholes, std::slice::from_ref(value)),
                };
                atoms.iter().filter(|it| it.is_number() || it.is_boolean()).for_each(|it| names.reserve(it));
                if value.is_array() {
                    spelling.lists.insert(note.words);
                }
            }
        }
        spelling.is_empty_a_value = finds_nothing && (writes_empty || spelling.appended.is_empty());
        spelling
    }

    fn text(&mut self, note: &Note<'t>, value: &Json) -> String {
        let is_appended = self.appended.contains(note.words);
        match value {
            Json::String(text) if is_appended && !self.lists.contains(note.words) => text.clone(),
            Json::Array(all) if !all.is_empty() => all.iter().map(|it| self.element(it)).collect(),
            _ if note.kind == NoteKind::Append && !value.is_array() => self.element(value),
            Json::Null => String::new(),
            _ if is_empty(value) && (is_appended || !self.is_empty_a_value) => String::new(),
            Json::String(text) if !text.is_empty() && !text.ends_with(ELEMENT_TERMINATOR) => {
                self.wholes.name(value, text)
            }
            _ => self.wholes.name(value, &value.to_string()),
        }
    }

    fn element(&mut self, value: &Json) -> String {
        let plain =
            value.as_str().filter(|it| !it.is_empty()).map_or_else(|| value.to_string(), str::to_owned);
        let mut name = self.elements.name(value, &plain.replace(ELEMENT_TERMINATOR, " "));
        name.push(ELEMENT_TERMINATOR);
        name
    }
}

fn is_empty(value: &Json) -> bool {
    value.as_str().is_some_and(str::is_empty) || value.as_array().is_some_and(Vec::is_empty)
}

/// A registry that gives each distinct value a unique name.
#[derive(Default)]
struct Names {
    /// A map from each name to the JSON of the value that has it.
    owners: BTreeMap<String, String>,
}

impl Names {
    fn reserve(&mut self, value: &Json) {
        self.owners.entry(value.to_string()).or_insert_with_key(String::clone);
    }

    /// Returns the name of `value`: `plain`, wrapped in as many quotes as needed to make it unique.
    fn name(&mut self, value: &Json, plain: &str) -> String {
        let (json, mut name) = (value.to_string(), plain.to_owned());
        while *self.owners.entry(name.clone()).or_insert_with(|| json.clone()) != json {
            name = format!("\"{name}\"");
        }
        name
    }
}
