//! Tests practice problems: creating them from an author's figure, their URLs and pictures, and solving them
//! by tapping. The test oracle for their answers is in `tests/sweeps`.

mod authored;
mod credit;
mod given;
mod later;

use lightcone_analysis::practice::{Answer, Kind, MistakeKind, Problem, Size, log_part};
use lightcone_app::practice::{Address, Attempt, Feedback, working_box};
use lightcone_app::route::Route;
use lightcone_diagram::event_diagram::{End, Gesture, Layout, Viewport};
use lightcone_formats::notation::source::{from_run, to_run};

use crate::players::flaws::{Rules, Survey, through_events};
use crate::seeds::seed_count;

const PHONE: (f64, f64) = (372.0, 480.0);
const RELAY: &str = "P [a] -> Q [b]\nQ [c] -> R [d]\nP [e] does\n";

fn addresses(seeds: u64) -> impl Iterator<Item = Address> {
    Kind::ALL.into_iter().flat_map(move |kind| {
        (0..seeds).flat_map(move |seed| Size::ALL.map(|size| Address { kind, size, seed }))
    })
}

fn figures(seeds: u64) -> impl Iterator<Item = Address> {
    addresses(seeds).filter(|address| address.kind.has_figure())
}

#[test]
fn selected_events_and_messages_are_described() {
    let attempt = |kind| {
        let mut problems = (1..).map(|seed| Address { kind, size: Size::Small, seed }.problem());
        Attempt::new(problems.find(|it| it.key() != it.blank()).expect("a problem with something to select"))
    };
    assert_eq!(attempt(Kind::Lamport).selection(), "");
    for (kind, start) in [(Kind::Relation, "Selected: "), (Kind::Snapshot, "Selected: Message from ")] {
        let mut attempt = attempt(kind);
        assert_eq!(attempt.selection(), "Nothing is selected.");
        let Answer::Events(key) = attempt.problem.key() else { panic!("{kind:?} asks for a selection") };
        attempt.set_answer(Answer::Events(key.clone()));
        let said = attempt.selection();
        assert!(said.starts_with(start) && said.split("; ").count() == key.len(), "{said}");
    }
}

fn layout(attempt: &Attempt, (width, height): (f64, f64)) -> Layout {
    attempt.figure().lay_out(&Viewport::new(width, height))
}

fn tap(attempt: &mut Attempt, event: usize) {
    let layout = layout(attempt, PHONE);
    attempt.apply(Gesture::Tap(layout.place(layout.dot(event))));
}

fn on_figure(kind: Kind, source: &str, ask: &str) -> Result<Problem, String> {
    Problem::on_figure(kind, to_run(source).expect("the figure has no mistake"), ask)
}

#[test]
#[ignore = "slow"]
fn every_problem_kind_can_be_solved_on_a_phone() {
    for address in addresses(seed_count(10)) {
        let mut attempt = Attempt::new(address.problem());
        match attempt.problem.key() {
            Answer::Stamps(stamps) => {
                for (event, stamp) in stamps.into_iter().enumerate() {
                    stamp
                        .into_iter()
                        .enumerate()
                        .for_each(|(entry, number)| attempt.type_entry(event, entry, number));
                }
            }
            Answer::Events(events) => events.into_iter().for_each(|event| tap(&mut attempt, event)),
            Answer::Arrows(arrows) | Answer::Waits(arrows) => {
                arrows.into_iter().flat_map(<[usize; 2]>::from).for_each(|end| tap(&mut attempt, end));
            }
            Answer::Cut { counts, .. } => {
                attempt.judge(0, true);
                let layout = layout(&attempt, PHONE);
                let mut cut = layout.figure.cuts[0].clone();
                let handles = layout.crossings(&cut);
                cut.counts = counts;
                for (from, to) in handles.into_iter().zip(layout.crossings(&cut)) {
                    attempt.apply(Gesture::Drop(layout.place(from), layout.place(to)));
                }
            }
            Answer::Delivery { holds, pair } => {
                holds
                    .into_iter()
                    .flatten()
                    .enumerate()
                    .for_each(|(order, holds)| attempt.judge(order, holds));
                pair.into_iter().for_each(|send| tap(&mut attempt, send));
            }
            Answer::History { holds, chosen } => {
                holds
                    .into_iter()
                    .flatten()
                    .enumerate()
                    .for_each(|(level, holds)| attempt.judge(level, holds));
                chosen.into_iter().for_each(|operation| attempt.tap_part(operation));
            }
            Answer::Logs { can_win, safe } => {
                let winners = Vec::from_iter((0..5).filter(|&server| can_win[server]));
                winners.iter().for_each(|&server| attempt.tap_part(log_part(server, 0)));
                safe.into_iter().for_each(|(index, _)| attempt.tap_part(log_part(winners[index % 3], index)));
            }
            Answer::Run(run) => {
                attempt.set_answer(Answer::Run(to_run(&from_run(&run)).expect("the notation can say it")));
            }
        }
        attempt.check();
        assert_eq!(attempt.feedback, Feedback::Right, "{address:?}");
    }
}

#[test]
#[ignore = "slow"]
fn problem_diagrams_fit_every_screen_width_without_overlaps() {
    let mut survey = Survey::new("#practice", 13);
    for address in figures(20) {
        let mut attempt = Attempt::new(address.problem());
        attempt.toggle(Feedback::Key);
        for room in [(342.0, 0.0), PHONE, (900.0, 0.0), (1_050.0, 680.0)] {
            let layout = layout(&attempt, room);
            let (group, case) = (format!("{} px", room.0), format!("{address:?}"));
            survey.look(&group, &case, &layout.draw(), Rules::lettered(layout.radius));
            assert!(layout.size().0 <= room.0, "{address:?} in {room:?}");
        }
    }
    survey.finish();
}

#[test]
#[ignore = "slow"]
fn no_arrow_passes_through_an_unrelated_event() {
    for address in figures(20) {
        let mut attempt = Attempt::new(address.problem());
        attempt.toggle(Feedback::Key);
        for width in [PHONE.0, 1_050.0] {
            let layout = layout(&attempt, (width, attempt.min_height(width)));
            let dots = Vec::from_iter((0..layout.figure.events.len()).map(|event| layout.dot(event)));
            let event = |end| if let End::Event(event) = end { Some(event) } else { None };
            let ends = layout
                .figure
                .arrows
                .iter()
                .map(|it| [it.from, it.to].into_iter().filter_map(event).collect());
            let found = through_events(&layout.draw(), &dots, &Vec::from_iter(ends), layout.radius);
            assert_eq!(found, [], "{address:?} at {width} px");
        }
    }
}

#[test]
fn feedback_box_does_not_cover_the_incorrect_timestamp() {
    for address in addresses(1).filter(|address| address.kind == Kind::Vector) {
        let mut attempt = Attempt::new(address.problem());
        for (event, right) in attempt.problem.vectors().into_iter().enumerate() {
            (0..2).for_each(|entry| attempt.type_entry(event, entry, Some(9)));
            attempt.check();
            attempt.type_entry(event, 0, Some(right[0]));
            let layout = layout(&attempt, PHONE);
            let working = working_box(&layout, attempt.mistake().expect("one entry is left"))
                .expect("it has a working");
            assert!(
                layout.stamps[event].is_some_and(|stamp| !stamp.overlaps(working)),
                "{address:?} {event}"
            );
            assert!(working.x >= 0.0 && working.right() <= PHONE.0, "{working:?}");
            attempt.type_entry(event, 1, Some(right[1]));
            assert_eq!(attempt.feedback, Feedback::Instruction);
        }
    }
}

#[test]
fn drawing_a_message_that_goes_back_in_time_is_rejected() {
    let mut attempt = Attempt::new(on_figure(Kind::Arrows, RELAY, "").expect("it suits"));
    tap(&mut attempt, 1);
    tap(&mut attempt, 0);
    assert_eq!(attempt.answer, attempt.problem.blank());
    assert!(attempt.caption().contains("a is not later than b"), "{}", attempt.caption());
}

#[test]
fn undo_restores_a_replaced_arrow() {
    let mut attempt = Attempt::new(on_figure(Kind::Arrows, RELAY, "").expect("it suits"));
    let events = &attempt.problem.run.events;
    let [first, second, receive] =
        ["a", "c", "d"].map(|name| events.iter().position(|event| event.name == name).expect("an event"));
    for end in [first, receive, second, receive] {
        tap(&mut attempt, end);
    }
    for send in [second, first] {
        assert_eq!(attempt.answer, Answer::Arrows(vec![(send, receive)]));
        assert!(attempt.can_undo());
        attempt.undo();
    }
    assert!(!attempt.can_undo());
}

#[test]
fn custom_diagram_becomes_an_exercise_or_gives_a_helpful_error() {
    let with_cut = format!("{RELAY}cut C: P 2, Q 1, R 1\n");
    let overtaken = "P [a] -> Q as one\nP [b] -> Q as two\nQ [c] receives two\nQ [d] receives one\n";
    let late_marker = "P -> Q: marker\nQ -> P: money\nQ -> P: marker\n";
    for (kind, source, ask, expected) in [
        (Kind::Lamport, RELAY, "", Ok("a 1, e 2, b 2, c 3, d 4")),
        (Kind::Relation, RELAY, "before d", Ok("a, b, c")),
        (Kind::Cut, &with_cut, "C", Ok("events: a, e, b")),
        (Kind::Snapshot, "P -> Q: marker & Q -> P: money\nQ -> P: marker\n", "", Ok("from Q to P")),
        (Kind::Vector, "P does\n", "", Err("Draw one.")),
        (Kind::Vector, RELAY, "before d", Err("Remove the line `ask: before d`.")),
        (Kind::Relation, RELAY, "before z", Err("one of a, e, b, c, d.")),
        (Kind::Cut, RELAY, "", Err("`cut C: P 1, Q 2`.")),
        (Kind::Cut, &with_cut, "D", Err("one of C.")),
        (Kind::Snapshot, RELAY, "", Err("the label `marker`.")),
        (Kind::Snapshot, late_marker, "", Err("Send the marker first.")),
        (Kind::Delivery, RELAY, "", Err("Add a message.")),
        (Kind::Broadcast, "P -> P, Q\nQ -> P, Q\n", "", Ok("Total order holds.")),
        (Kind::Broadcast, RELAY, "", Err("as in `P -> P, Q, R`.")),
        (Kind::Holdback, overtaken, "", Ok("The message that arrives at c waits until event d.")),
        (Kind::Holdback, "P -> Q\nQ -> P\n", "", Err("that it causally depends on.")),
        (Kind::Holdback, RELAY, "", Err("must not go to its own sender.")),
        (Kind::History, RELAY, "", Err("to generate the problem.")),
        (Kind::Construct, RELAY, "fifo", Err("total-not-causal.")),
    ] {
        match (on_figure(kind, source, ask).map(|problem| problem.key_text()), expected) {
            (Ok(said), Ok(end)) | (Err(said), Err(end)) => assert!(said.ends_with(end), "{kind:?}: {said}"),
            (other, _) => panic!("{kind:?} {ask}: {other:?}"),
        }
    }
}

#[test]
fn corrupt_answer_is_rejected_or_graded_without_panicking() {
    let mut marked = 0;
    for address in addresses(1) {
        let problem = address.problem();
        let text = problem.key().to_text();
        for junk in ["", "x", "1..2", "-1", "99999999999", "é"] {
            assert_eq!(problem.read_answer(junk), None, "{address:?}");
        }
        for (place, patch) in (0..text.len())
            .flat_map(|place| ["", "0", "3", "_", ",", "4294967295"].map(|patch| (place, patch)))
        {
            let Some(answer) = problem.read_answer(&[&text[..place], patch, &text[place + 1..]].concat())
            else {
                continue;
            };
            marked += usize::from(
                problem.mark(&answer).is_err_and(|mistake| mistake.kind != MistakeKind::Unfinished),
            );
        }
    }
    assert!(marked > 300, "{marked}");
}

#[test]
fn practice_routes_round_trip_through_url_fragments() {
    let parse = |fragment: &str| Route::parse(fragment, &|_| None);
    let beside_lesson =
        |fragment: &str| Route::parse(fragment, &|name| (name == "practice").then_some("practice"));
    for route in addresses(2).map(|address| Route::Practice(Some(address))) {
        assert_eq!(parse(&route.to_fragment()), route);
        assert_eq!(beside_lesson(&route.to_fragment()), route);
    }
    assert_eq!(parse("#practice"), Route::Practice(None));
    assert_eq!(parse("#practice/cut").to_fragment(), "#practice/cut/1");
    for fragment in ["#practice", "#practice/cut", "#practice/cut/show"] {
        assert_eq!(beside_lesson(fragment).lesson_id(), Some("practice"));
    }
    for fragment in ["#practice/nope", "#practice/", "#practice/cut/-1", "#practice/cut/1/huge"] {
        assert_eq!(parse(fragment), Route::Practice(None), "{fragment}");
    }
}
