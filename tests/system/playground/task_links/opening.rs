//! Opening a task: its address as people paste it, its name, and the view in which it was left.

use lightcone_app::hand_in::courses::GradedCourse;
use lightcone_app::lab::rules::{panel, predict};
use lightcone_app::lab::{address, clock};
use lightcone_app::next::PathItem;
use lightcone_app::route::Route;
use lightcone_app::{Link, Msg, protocol_task, task_link};

use super::Tap::Message;
use super::{opened_task, perform};

const OSLO: &str = "task-paxos-oslo";

#[test]
fn punctuation_after_an_address_is_ignored() {
    let link = opened_task(OSLO).link().write();
    let parse = |fragment: &str| Route::parse(fragment, &|id| (id == OSLO).then_some(OSLO));
    let in_lab = format!("#home/paxos/{}", &link[1..]);
    let addresses =
        ["#task-paxos-oslo/solve", "#home/raft", "#home/raft/title=A%3F/show", "#course", &link, &in_lab];
    for end in [".", ")", ").", ",", ":", "!", "%22", "%3E", "%E2%80%9D.", "。"] {
        for address in addresses {
            assert_eq!(parse(&format!("{address}{end}")), parse(address), "{address}{end}");
        }
        let task = format!("#{OSLO}{end}");
        assert_eq!(Route::unknown_lesson(&task, &|_| None), Some(OSLO), "{end}");
        assert_eq!(GradedCourse::of_task(&task).unwrap().lessons, [OSLO], "{end}");
        assert_eq!(Link::parse(&format!("{link}{end}")).unwrap().write(), link, "{end}");
    }
    for (typed, title) in [("Why%3F", "Why?"), ("Who%20wins%20(and%20why)?", "Who wins (and why)?")] {
        assert_eq!(Route::protocol_in(&format!("#home/raft/title={typed}")).unwrap().title, title);
    }
    assert_eq!(parse("#v2:"), Route::Link("#v2:".to_owned()));
}

#[test]
fn address_that_is_cut_anywhere_gets_the_error_of_a_task() {
    for id in task_link::BUILT_IN {
        for cut in ("task".len()..id.len()).map(|length| &id[..length]) {
            let fragment = format!("#{cut}");
            let why = match Route::unknown_lesson(&fragment, &|_| None) {
                Some(id) if task_link::is_damaged(id) => task_link::text(id, &[]).unwrap_err(),
                _ => Link::parse(&fragment).unwrap_err().to_string(),
            };
            assert!(why.contains("mistyped or cut off"), "{cut}: {why}");
        }
    }
    assert!(task_link::is_damaged("task-pax"));
}

#[test]
fn task_has_the_same_name_before_and_after_it_is_opened() {
    for id in task_link::BUILT_IN {
        let (name, brief) = (PathItem::Lesson(id).title(), protocol_task::brief(&opened_task(id)).unwrap());
        assert!(task_link::text(id, &[]).unwrap().starts_with(&format!("# {name} (")), "{id}: {name}");
        assert_eq!((brief.goal, brief.heading), (name, None));
    }
    assert_eq!(PathItem::Lesson("task-crdt-lost-gift").title(), "Lose a gift");
    assert_eq!(PathItem::Lesson("task-paxos-11800h1rqh549qfe6").title(), "Your Lab task");
}

#[test]
fn resumed_task_keeps_its_step_its_timestamps_and_its_question() {
    let mut model = opened_task(OSLO);
    perform(&mut model, &[Message("Lose", ("Ann", "Accept", 0))]);
    clock::choose(&mut model, "vector".to_owned());
    for is_predicting in [false, true] {
        model.dispatch(Msg::StepBack);
        model.dispatch(Msg::StepBack);
        if is_predicting {
            panel::flip_predict(&mut model);
        }
        let mut resumed = opened_task(OSLO);
        let view = protocol_task::save_view(&model).unwrap();
        protocol_task::resume_view(&mut resumed, &view);
        assert_eq!(resumed.link().write(), opened_task(OSLO).link().write(), "the view is of another run");
        protocol_task::resume(&mut resumed, &protocol_task::save(&model).unwrap());
        protocol_task::resume_view(&mut resumed, &view);
        assert_eq!(address::with_link(&resumed), address::with_link(&model));
        assert_eq!((predict::is_asking(&resumed), resumed.shown_now()), (is_predicting, model.shown_now()));
    }
}
