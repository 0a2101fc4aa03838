//! Describes an event, turn or message loss in at most ten words, omitting brackets and payloads.

use lightcone_diagram::defended::{self, Rejection};
use lightcone_diagram::words::{altered, carried};
use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_engine::sim::{EventKind, NodeStatus, RESTART_WITHOUT_DISK};
use lightcone_faults::{defences, fates};
use lightcone_words::say;

use crate::Model;
use crate::logic::lab::{defence, drawing};
use crate::logic::queries::subject::Subject;

const MAX_WORDS: usize = 10;
/// Maximum number of words that a caption quotes from an event or message label.
const MAX_LABEL: usize = 5;
/// Maximum number of words that a caption quotes from a node name.
const MAX_NAME: usize = 2;
/// Maximum number of characters that a caption quotes from a label or a node name.
const MAX_CHARACTERS: usize = 32;
/// Labels of local events that are bare nouns. Unlike verbs, they cannot follow a node's name as a sentence.
const NOUNS: [&str; 2] = ["log", "photo"];

/// Describes the visible events of the turn that contains `event`, such as
/// `Vega receives “burn 1” and answers “done 1”`.
pub(super) fn turn(model: &Model, event: EventId, is_shown: &dyn Fn(EventId) -> bool) -> String {
    let trace = model.trace();
    if !Subject::of(model).can_run() || !trace.kind(event).is_noticed() {
        return single_event(model, event);
    }
    let nth = trace.turn_of(event);
    let all = trace.events_from(trace.turn_first(nth).index()).take_while(|&it| trace.turn_of(it) == nth);
    let is_own = |it: EventId| trace.node(it) == trace.node(event) && trace.at(it) == trace.at(event);
    let events: Vec<EventId> = all.filter(|&it| it == event || is_own(it) && is_shown(it)).collect();
    let last = |kind: EventKind| events.iter().copied().rfind(|&it| trace.kind(it) == kind);
    let main = [EventKind::Decide, EventKind::Local, EventKind::Send, EventKind::Write, EventKind::Receive];
    // The Lab's picture shows the arrival, to which a write is incidental.
    let hides_write = !model.is_guided() && last(EventKind::Receive).is_some();
    let main = main
        .into_iter()
        .filter(|kind| !hides_write || *kind != EventKind::Write)
        .find_map(last)
        .unwrap_or(event);
    let (name, what) = (name(model, trace.node(main)), label(model, main, MAX_LABEL));
    let is_like =
        |it: &&EventId| trace.kind(**it) == EventKind::Send && label(model, **it, MAX_LABEL) == what;
    let mut receivers = vec![false; trace.nodes()];
    for message in events.iter().filter(is_like).filter_map(|&it| trace.message(it)) {
        receivers[trace.receiver(message).index()] = true;
    }
    let count = receivers.iter().filter(|it| **it).count();
    let got = last(EventKind::Receive).map(|it| label(model, it, MAX_LABEL)).unwrap_or_default();
    let text = match trace.kind(main) {
        _ if what.is_empty() => None,
        EventKind::Send if count > 1 => Some(say!("caption.sends-to-many", name, what, count)),
        _ if got.is_empty() => None,
        EventKind::Send if trace.message(main).is_some_and(|it| trace.is_reply(it)) => {
            Some(say!("caption.receives-and-answers", name, got, what))
        }
        EventKind::Send => Some(say!("caption.receives-and-sends", name, got, what)),
        EventKind::Decide | EventKind::Local if got != what => {
            Some(say!("caption.receives-and-does", name, got, what))
        }
        _ => None,
    };
    text.filter(|text| fits(text)).unwrap_or_else(|| single_event(model, main))
}

/// Describes a single event, such as `Kourou sends “burn 1” to Vega again`.
pub(super) fn single_event(model: &Model, event: EventId) -> String {
    shortened(&|words| sentence(model, event, &label(model, event, words)))
}

/// Describes a lost message, such as `“done 1” never reaches Kourou`.
pub(super) fn lost(model: &Model, message: MessageId) -> String {
    let trace = model.trace();
    let to = name(model, trace.receiver(message));
    let reason = Rejection::drawn(trace, message).map(Rejection::reason);
    let is_resent = defended::resends(trace, message) > 0;
    // Even if the run ends first, a sender that resends has not given up, so "never" would be false.
    let is_final = !is_resent && !awaits_resend(model, message);
    let is_cut_off = defended::is_cut_off(trace, message);
    shortened(&|words| {
        let what = trace.sent(message).map(|sent| label(model, sent, words)).filter(|it| !it.is_empty());
        match (what, reason) {
            (Some(what), Some(reason)) => say!("caption.rejects-named", what, to, reason),
            (None, Some(reason)) => say!("caption.rejects", to, reason),
            (Some(what), None) if is_cut_off => say!("caption.closed-named", what, to),
            (None, None) if is_cut_off => say!("caption.closed", to),
            // An earlier attempt may have arrived.
            (Some(what), None) if is_final && trace.is_retry(message) => {
                say!("caption.retry-never-reaches", what, to)
            }
            (Some(what), None) if is_final => say!("caption.never-reaches", what, to),
            (None, None) if is_final => say!("caption.message-never-reaches", to),
            (Some(what), None) if is_resent => say!("caption.was-resent", what, to),
            (None, None) if is_resent => say!("caption.message-was-resent", to),
            (Some(what), None) => say!("caption.to-be-resent", what, to),
            (None, None) => say!("caption.message-to-be-resent", to),
        }
    })
}

/// Returns whether a defence will resend `message`, unless its sender crashes first.
fn awaits_resend(model: &Model, message: MessageId) -> bool {
    let (engine, sender) = (model.engine(), model.trace().sender(message));
    let mut chosen =
        defences::ALL.iter().filter_map(|menu| defence::chosen(model.session.spec(), menu.fault));
    chosen.any(|it| it.cost.contains(&fates::RESENT))
        && sender.index() < engine.setup().nodes.len()
        && engine.status(sender) != NodeStatus::Down
}

/// Builds a sentence, shortening its quoted labels until it fits the word limit. `with_words(n)` must return
/// the sentence with labels of at most `n` words.
fn shortened(with_words: &dyn Fn(usize) -> String) -> String {
    (2..=MAX_LABEL).rev().map(with_words).find(|text| fits(text)).unwrap_or_else(|| with_words(1))
}

fn fits(text: &str) -> bool {
    text.split_whitespace().count() <= MAX_WORDS
}

fn sentence(model: &Model, event: EventId, label: &str) -> String {
    let trace = model.trace();
    let message = trace.message(event).filter(|_| !trace.is_with_outside(event));
    let to = message.map(|it| name(model, trace.receiver(it)));
    let from = message.map(|it| name(model, trace.sender(it)));
    let name = name(model, trace.node(event));
    match (trace.kind(event), to.zip(from)) {
        (EventKind::Crash, _) if drawing::may_be_person(model, trace.node(event)) => {
            say!("caption.person-stops", name)
        }
        (EventKind::Crash, _) => say!("said.crashes-and-loses-its", name),
        (EventKind::Restart, _) if trace.label(event) == RESTART_WITHOUT_DISK => say!("caption.wiped", name),
        (EventKind::Restart, _) => say!("caption.restarts", name),
        (EventKind::Pause, _) => say!("said.is-paused-and-does", name),
        (EventKind::Resume, _) => say!("caption.resumes", name),
        (EventKind::ClockStep, _) => say!("said.s-wall-clock-is", name),
        (EventKind::Send, Some((to, _))) if label.is_empty() => say!("said.sends-a-message", name, to),
        (EventKind::Send, Some((to, _))) if message.is_some_and(|it| trace.is_retry(it)) => {
            say!("caption.sends-again", name, label, to)
        }
        (EventKind::Send, Some((to, _))) => say!("said.sends-to", name, label, to),
        (EventKind::Receive, Some((_, from))) if label.is_empty() => {
            say!("said.receives-a-message", name, copy = "", from, again = "")
        }
        (EventKind::Receive, Some((_, from))) => {
            say!("said.receives-from", name, label, copy = "", from, again = "")
        }
        (EventKind::Receive, None) if label.is_empty() => {
            format!("{name} {}", lightcone_diagram::words::what_happened(trace, event))
        }
        _ if label.is_empty() => say!("said.does-something", name),
        (EventKind::Timer, _) => say!("said.s-timer-runs-out", name, label),
        (EventKind::Decide, _) if model.session.spec().algorithm_text().is_some() => {
            say!("said.announces", name, label)
        }
        (EventKind::Decide, _) => say!("said.decides", name, label),
        // A label such as `writes to disk` already names the action.
        (EventKind::Write, _) if !label.starts_with("writes ") => {
            say!("said.writes-to-its-disk", name, label)
        }
        (EventKind::Local, _) if NOUNS.contains(&trace.label_word(event)) => say!("said.does", name, label),
        _ => say!("caption.at-node", name, what = label),
    }
}

fn name(model: &Model, node: NodeId) -> String {
    let name = model.trace().shown_name(node);
    // A log's process may be named `[main]`.
    let own = Some(gist(model, name, MAX_NAME)).filter(|it| !it.is_empty());
    own.unwrap_or_else(|| gist(model, &name.replace(|it| nesting(it) != 0, " "), MAX_NAME))
}

/// Returns a name for `event` of at most `words` words. Uses the text drawn on its message if that needs no
/// shortening, and otherwise shortens the event's label.
fn label(model: &Model, event: EventId, words: usize) -> String {
    let trace = model.trace();
    if let Some(arrived) = Subject::of(model).engine().and_then(|engine| altered(engine, event)) {
        return gist(model, &arrived, words);
    }
    let chip = trace.message(event).and_then(|message| Some(carried(Subject::of(model).engine()?, message)));
    let is_plain = |chip: &String| !chip.is_empty() && gist(model, chip, words) == *chip;
    chip.filter(is_plain).unwrap_or_else(|| gist(model, &trace.spoken_label(event), words))
}

/// Returns the first `words` words of `text`. Truncation is marked with `…`.
fn gist(model: &Model, text: &str, words: usize) -> String {
    // In a drawing, brackets are part of what the author wrote, as in `PUT /{tenant}`, and not a payload.
    let text = if drawing::current(model).is_some() { text.to_owned() } else { without_payload(text) };
    let all: Vec<&str> = text.split_whitespace().collect();
    let kept: String = all[..words.min(all.len())].join(" ").chars().take(MAX_CHARACTERS).collect();
    let mark = if kept == all.join(" ") { "" } else { "…" };
    [kept.trim_end().trim_end_matches(SEPARATORS), mark].concat()
}

/// Removes anything in brackets, and the separators that are then left standing alone.
fn without_payload(text: &str) -> String {
    let (mut outside, mut depth) = (String::new(), 0_u32);
    for letter in text.chars() {
        depth = depth.saturating_add_signed(nesting(letter));
        outside.push(if depth == 0 && nesting(letter) == 0 { letter } else { ' ' });
    }
    let words = outside.split_whitespace().filter(|word| !word.trim_matches(SEPARATORS).is_empty());
    Vec::from_iter(words).join(" ")
}

/// Punctuation to clean up after shortening a label, such as a colon that preceded a removed payload.
const SEPARATORS: [char; 5] = [',', ':', ';', '=', '.'];

fn nesting(letter: char) -> i32 {
    match letter {
        '(' | '[' | '{' | '⟨' => 1,
        ')' | ']' | '}' | '⟩' => -1,
        _ => 0,
    }
}
