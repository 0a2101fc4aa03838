//! Tests that a lesson's address in the Lab shows that lesson's program, whichever program ran before.

use lightcone_app::{LessonMsg, Model, Msg, lab, restore, save};
use lightcone_course::scenes;

use crate::players::learner::{learner_at, lesson, step_index};

/// Returns the program that runs after loading the address of a step in the Lab, with the session of `earlier`.
fn program_at(earlier: &Model, id: &'static str, step: usize) -> Option<String> {
    let mut model = restore(&save(earlier)).unwrap();
    model.dispatch(Msg::Guide(LessonMsg::Show(false)));
    model.open_lesson(id);
    model.begin_lesson(lesson(id), Some(step));
    model.program().map(str::to_owned)
}

fn chosen_in_lab(id: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    model.dispatch(Msg::Guide(LessonMsg::Show(false)));
    lab::choose(&mut model, id);
    model.begin_lesson(lesson(id), None);
    model
}

#[test]
#[ignore = "slow"]
fn each_step_replaces_the_program_of_another_lesson_or_step() {
    let mut behind_protocol = chosen_in_lab("paxos");
    lab::protocol::open(&mut behind_protocol, "raft").unwrap();
    for earlier in [chosen_in_lab("paxos"), chosen_in_lab("chain"), behind_protocol] {
        for (index, step) in lesson("chain").steps.iter().enumerate() {
            if let Some(own) = step.run.as_ref().and_then(|run| run.spec.program()) {
                assert_eq!(program_at(&earlier, "chain", index).as_deref(), Some(own), "{}", step.id);
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_reload_keeps_the_learners_edit_of_a_steps_program() {
    let index = step_index("paxos", "mend-acceptor");
    let mut model = learner_at("paxos", index);
    let edited = format!("{}\n// Mine\n", model.text_to_mend().unwrap());
    model.run_program(&edited, false);
    assert_eq!(program_at(&model, "paxos", index), Some(edited));
}
