//! Tests of the tasks that need no file: the built-in ones, *Set as task*, and the IDs that it gives.

mod agreement;
mod built_in;
mod composed;
mod notes;
mod opening;
mod recorded;
mod setting;
mod struck;
mod work;

use lightcone_app::lab::actions;
use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::protocol_task::{self, Standing};
use lightcone_app::{LessonMsg, Model, Msg, lesson_file, task_link};
use lightcone_course::lesson::Lesson;
use lightcone_course::scenes;
use lightcone_engine::base::EventId;
use lightcone_engine::sim::EventKind;

/// An event, as its node's name, the start of its label, and its rank among such events from 0. A label that begins
/// with `<` is that of a receive event.
type Event = (&'static str, &'static str, usize);

/// Something that a user does in the Lab.
#[derive(Clone, Copy, Debug)]
enum Tap {
    /// Chooses the entry that begins with this text in the menu of the message that an event sends.
    Message(&'static str, Event),
    /// Chooses such an entry in the menu of an event's dot.
    Dot(&'static str, Event),
    /// Sets the clock of an event's node ahead of true time by this many milliseconds.
    Clock(i64, Event),
    /// Goes back to an event.
    Seek(Event),
    /// Presses the protocol's button with this label.
    Command(&'static str),
}

/// Reads the solution of a protocol's task from its `tests.txt`.
fn solution(protocol: &str) -> Vec<Tap> {
    let event = |node, label, nth: &str| (node, label, nth.parse().expect("a rank"));
    let tap = |fields: Vec<&'static str>| match fields[..] {
        ["message", entry, node, label, nth] => Tap::Message(entry, event(node, label, nth)),
        ["dot", entry, node, label, nth] => Tap::Dot(entry, event(node, label, nth)),
        ["clock", ms, node, label, nth] => Tap::Clock(ms.parse().expect("a number"), event(node, label, nth)),
        ["seek", node, label, nth] => Tap::Seek(event(node, label, nth)),
        ["command", label] => Tap::Command(label),
        _ => panic!("{protocol}/tests.txt: {fields:?} is not a tap"),
    };
    super::folders::cases(protocol, "solution").into_iter().map(tap).collect()
}

fn find(model: &Model, (node, label, nth): Event) -> EventId {
    let trace = model.trace();
    let fits = |event: &EventId| {
        let (kind, start) = (trace.kind(*event), label.trim_start_matches('<'));
        model.shown_name(trace.node(*event)) == node
            && kind != EventKind::Write
            && (kind == EventKind::Receive) == label.starts_with('<')
            && trace.label(*event).starts_with(start)
    };
    trace.events().filter(fits).nth(nth).unwrap_or_else(|| panic!("{node} has no {label:?} {nth}"))
}

fn perform(model: &mut Model, taps: &[Tap]) {
    for tap in taps {
        let (offers, entry) = match *tap {
            Tap::Message(entry, event) => {
                let message = model.trace().message(find(model, event)).expect("a send event");
                (edits::of_message(model, model.trace().message_ref(message, 0)), entry)
            }
            Tap::Dot(entry, event) => (edits::of_dot(model, find(model, event)), entry),
            Tap::Clock(millis, event) => {
                let event = find(model, event);
                let edit = Edit::SetClock(When::Event(event), model.trace().node(event), millis * 1_000_000);
                (vec![edits::Offer { label: String::new(), edit: Some(edit) }], "")
            }
            Tap::Seek(event) => {
                model.dispatch(Msg::Seek(model.trace().turn_of(find(model, event))));
                continue;
            }
            Tap::Command(label) => {
                let button = actions::commands(model).into_iter().find(|it| it.text == label);
                model.dispatch(button.and_then(|it| it.msg).expect("an enabled button"));
                model.dispatch(Msg::ToEnd);
                continue;
            }
        };
        let edit = offers.iter().find(|it| it.label.starts_with(entry)).and_then(|it| it.edit.clone());
        edits::apply(model, &edit.unwrap_or_else(|| panic!("{tap:?} is not among {offers:?}")));
        model.dispatch(Msg::ToEnd);
    }
}

/// Opens the task `id` as a student's page does.
pub(super) fn opened_task(id: &str) -> Model {
    opened(lesson_of(id))
}

fn lesson_of(id: &str) -> Lesson {
    let text = task_link::text(id, &[]).unwrap_or_else(|why| panic!("{id}: {why}"));
    lesson_file::read(&format!("{id}.md"), &text).unwrap_or_else(|bad| panic!("{bad}\n{text}"))
}

pub(crate) fn opened(lesson: Lesson) -> Model {
    let mut model = Model::new(scenes::OPENING);
    model.open_lesson(lesson.id);
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    model.begin_lesson(lesson, None);
    model
}

pub(crate) fn is_solved(model: &Model) -> bool {
    protocol_task::attempt(model).expect("an open task").standing == Standing::Solved
}
