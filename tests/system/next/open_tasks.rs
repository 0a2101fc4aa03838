//! Tests that the step bar, the map, *Continue* and the hand-in agree on what is done, and lead to the open task.

use lightcone_analysis::practice::{Kind, Size};
use lightcone_app::hand_in::points::Tasks;
use lightcone_app::{problem_step, screen};

use super::*;
use crate::players::learner::{self, learner_at};

const LESSON: PathItem = PathItem::Lesson("timeouts");

impl Profile {
    /// Returns a learner who has stored the progress of the model's lesson, and saw that lesson last.
    fn of_model(model: &Model) -> Self {
        let (id, progress) = (model.lesson_id(), &model.guide().progress);
        let line = progress.store(id).expect("it is begun");
        let mut profile = Self::of(&[("last-lesson", id), (&format!("progress-{id}"), &line)]);
        for step in progress.steps(id) {
            profile.set(&format!("evidence-{id}/{step}"), progress.evidence(id, &step));
        }
        profile
    }

    /// Returns a learner who has completed the whole module.
    fn of_graduate() -> Self {
        let mut profile = Self::of(&[("rescues", &Vec::from_iter(fallacies()).join(" "))]);
        let items = path::module().into_iter().flat_map(|part| part.items);
        items.filter(|it| *it != PathItem::Lab).for_each(|it| profile.finish(it));
        profile
    }

    fn set(&mut self, name: &str, value: &str) {
        self.stored.insert(name.to_owned(), value.to_owned());
    }

    /// Returns the address of an activity's row on the map.
    fn row(&self, item: PathItem) -> String {
        self.ask(|learner| learner.route(item).to_fragment())
    }
}

/// Plays a lesson to its end. At the step `odd`, it calls `instead` and leaves without pressing *Next*.
fn played(id: &str, odd: usize, instead: impl Fn(&mut Model)) -> Model {
    let mut model = learner_at(id, 0);
    for (index, step) in lesson(id).steps.iter().enumerate() {
        model.dispatch(Msg::Guide(LessonMsg::Step(index)));
        if index == odd {
            instead(&mut model);
        } else if problem_step::spec(&model).is_some() {
            crate::hand_in::problems::solve(&mut model, &[]);
        } else {
            learner::answer(&mut model, step);
        }
    }
    model
}

fn answer_wrongly(model: &mut Model) {
    let wrong = model.guide().present().and_then(|step| step.text.choices.iter().position(|it| !it.is_right));
    model.dispatch(Msg::Guide(LessonMsg::Choose(wrong.expect("a question"))));
    model.dispatch(Msg::Guide(LessonMsg::Commit));
}

/// Returns the IDs of the steps that the step bar leaves empty, after checking that the map and the hand-in agree.
fn uncounted(model: &Model) -> Vec<String> {
    let (parsed, mut progress) = (lesson(model.lesson_id()), model.guide().progress.clone());
    let steps = parsed.ids.all().iter().zip(screen::step(model).expect("a step").done);
    let empty = Vec::from_iter(steps.filter(|(_, is_done)| !is_done).map(|(id, _)| id.clone()));
    let way = progress.counted_way(parsed.id);
    assert_eq!(way.steps - way.done.len(), empty.len(), "the map of {}", parsed.id);
    let missing = Tasks::new(&parsed).missing(&mut progress, false);
    assert_eq!(Vec::from_iter(missing.into_iter().map(|it| it.id)), empty, "the hand-in of {}", parsed.id);
    empty
}

#[test]
#[ignore = "slow"]
fn completed_lesson_counts_everywhere_and_opens_at_its_start() {
    for id in path::module().iter().flat_map(path::PathPart::lessons) {
        let model = played(id, usize::MAX, |_| {});
        assert_eq!(uncounted(&model), [""; 0]);
        let profile = Profile::of_model(&model);
        assert_ne!(profile.next(None), PathItem::Lesson(id));
        assert_eq!(profile.row(PathItem::Lesson(id)), format!("#{id}/start"));
    }
}

#[test]
fn wrong_answer_stays_open_until_its_correction_is_accepted() {
    let mut model = learner_at("code-review", 0);
    answer_wrongly(&mut model);
    let profile = Profile::of_model(&model);
    assert_eq!(profile.address(), "#code-review");
    assert_eq!(profile.ask(|learner| learner.progress_in("code-review")), Some((1, 6)));

    let mut model = played("code-review", 0, answer_wrongly);
    let first = lesson("code-review").ids.all()[0].clone();
    assert_eq!(Profile::of_model(&model).address(), format!("#code-review/{first}"));
    assert_eq!(uncounted(&model), [first]);
    model.dispatch(Msg::Guide(LessonMsg::Step(0)));
    answer_wrongly(&mut model);
    model.dispatch(Msg::Guide(LessonMsg::Correct));
    assert_eq!(uncounted(&model), [""; 0]);
    assert_eq!(Profile::of_model(&model).address(), "#code-reading");
}

#[test]
fn skipped_goal_is_reopened_by_continue_and_the_map_but_next_moves_on() {
    let model = played("timeouts", learner::step_index("timeouts", "tune"), |_| {});
    assert_eq!(uncounted(&model), ["tune"]);
    let mut profile = Profile::of_model(&model);
    assert_eq!([profile.address(), profile.row(LESSON)], ["#timeouts/tune"; 2]);
    assert_eq!(profile.next(Some(LESSON)), PathItem::Lesson("thruster"));
    profile.finish(PathItem::Lesson("thruster"));
    assert_eq!(profile.address(), "#timeouts/tune");
}

#[test]
fn viewed_solution_is_not_done_and_does_not_hold_up_continue() {
    let reveal = |model: &mut Model| model.dispatch(Msg::Guide(LessonMsg::Advance));
    let model = played("timeouts", learner::step_index("timeouts", "tune"), reveal);
    assert_eq!(uncounted(&model), ["tune"]);
    let mut profile = Profile::of_model(&model);
    assert_eq!([profile.address(), profile.row(LESSON)], ["#thruster", "#timeouts/tune"]);
    profile.set("evidence-timeouts/tune", "other");
    assert_eq!(profile.address(), "#timeouts/tune", "a change that the step does not offer can be redone");
}

#[test]
fn optional_lesson_or_challenge_does_not_displace_an_open_question_of_the_module() {
    let mut model = learner_at("code-review", 0);
    answer_wrongly(&mut model);
    for optional in ["challenge-ids", "gossip"] {
        let mut profile = Profile::of_model(&model);
        profile.set("last-lesson", optional);
        assert_eq!(profile.address(), "#code-review", "{optional}");
    }
    let only_tried = Profile::of(&[("last-lesson", "challenge-ids")]);
    assert_eq!(only_tried.next(None), Profile::default().next(None));
}

#[test]
fn optional_lessons_are_suggested_only_when_the_module_has_no_open_task() {
    assert_eq!(Profile::of_graduate().address(), "#real-causes");
    for (changes, open) in [
        (&[("progress-ghost", "")][..], "#ghost"),
        (&[("progress-ghost", "one+ two >summary+")], "#ghost/two"),
        (&[("rescues", "reliable")], "#home/debris"),
        (&[("solved-vector", ""), ("skipped-vector", "yes")], "#write=vector"),
        (&[("record-puzzle/door", "shown")], "#step/door"),
        (&[("record-problem/construct", "shown"), ("revealed-construct", "1 2")], "#practice/construct/3"),
    ] {
        let mut profile = Profile::of_graduate();
        for (name, value) in changes {
            profile.set(name, value);
        }
        assert_eq!(profile.address(), open);
        assert_eq!(profile.row(profile.next(Some(PathItem::Recap(Recap::ENDING)))), open);
    }
}

#[test]
fn tasks_added_after_a_lesson_was_finished_are_not_owed() {
    let mut profile = Profile::of_graduate();
    profile.set("progress-ghost", "one+ added >summary+ | removed+");
    assert_eq!(profile.address(), "#real-causes");
}

#[test]
fn restored_half_of_a_lesson_makes_a_returning_learner() {
    let profile = Profile::of(&[("puzzle-oven", "2"), ("progress-fallacies", ">one+ two summary")]);
    assert_eq!(profile.address(), "#fallacies/two");
}

#[test]
fn each_warm_up_has_its_own_address() {
    let dares = Profile::default().ask(|learner| learner.path()).into_iter().take(2);
    assert_eq!(Vec::from_iter(dares.map(|it| it.route().to_fragment())), ["#play/task:1", "#play/task:2"]);
}

#[test]
fn revealed_drawing_problem_is_recognised_under_each_of_its_seeds() {
    let stored = |_: &_| Some("2".to_owned());
    let is_revealed = |seed| {
        let address = lightcone_app::practice::Address { kind: Kind::Construct, size: Size::Small, seed };
        address.is_revealed(&stored)
    };
    assert_eq!([1, 2, 12].map(is_revealed), [false, true, true]);
}
