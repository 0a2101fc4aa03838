//! How every step plays: its beats, its reveal, a second answer, and the controls of its goal.

use lightcone::app::beats::BeatMsg;
use lightcone::app::picture::PictureCache;
use lightcone::app::{HandMsg, LessonMsg, Model, Msg, Phase, screen};
use lightcone::base::{Duration, NodeId, TrueTime};
use lightcone::scenes::Evidence;
use lightcone::scenes::lesson::{Moment, Step, StepKind};
use lightcone::sim::Act;

use super::pictures::{SIZES, learner, staged};
use super::{lessons, network_msg, report, wait};

/// Calls `check` for each step with a run that `is_chosen`, as it asks and with motion, and fails with what it finds.
fn each_step(
    is_chosen: fn(&Step, &Moment) -> bool,
    check: impl Fn(&mut Model, &Step, &Moment) -> Option<String>,
) {
    let mut failed = Vec::new();
    for (topic, lesson) in lessons() {
        let mut model = learner(topic.id);
        for (place, step) in lesson.steps.iter().enumerate() {
            let Some(moment) = step.moment.as_ref().filter(|moment| is_chosen(step, moment)) else {
                continue;
            };
            guide(&mut model, &[LessonMsg::Calm(true), LessonMsg::Step(place), LessonMsg::Calm(false)]);
            let found = check(&mut model, step, moment);
            failed.extend(found.map(|what| format!("{}/{}: {what}", topic.id, model.guide().step_id())));
        }
    }
    report(&failed);
}

fn guide(model: &mut Model, msgs: &[LessonMsg]) {
    msgs.iter().for_each(|msg| model.update(Msg::Guide(*msg)));
}

fn is_question(step: &Step, _: &Moment) -> bool {
    !step.choices.is_empty()
}

fn is_goal(_: &Step, moment: &Moment) -> bool {
    moment.solution.is_some() && moment.own_mend().is_none()
}

/// Watches a playback to its end, and says what is wrong with it.
fn watch(model: &mut Model) -> Option<String> {
    let axis = |model: &Model| model.lesson_view(SIZES[0].0, false).window;
    let first = axis(model);
    for _ in 0..10 {
        if model.is_moving() && axis(model) != first {
            return Some("the axis moves".to_owned());
        }
        model.update(Msg::Tick { passed: Duration::secs(1), turns_most: 100_000 });
    }
    model.is_moving().then(|| "it plays for more than ten seconds".to_owned())
}

#[test]
fn a_reveal_begins_at_the_question_and_its_axis_holds_still() {
    each_step(is_question, |model, step, moment| {
        let (asked, frame) = (model.shown_now(), model.lesson_view(SIZES[0].0, false).window);
        let ends = |model: &Model| SIZES.map(|(size, _)| staged(model, size).picture.frame.right.round());
        let asked_ends = ends(model);
        let right = step.choices.iter().position(|choice| choice.is_right)?;
        guide(model, &[LessonMsg::Choose(right), LessonMsg::Commit]);
        let end = model.guide().frame.map_or(TrueTime(u64::MAX), |(_, end)| end);
        if model.shown_now().min(end) > asked {
            return Some(format!("it jumps from {asked} to {}", model.shown_now()));
        }
        let is_same_run = moment.tried.is_empty() && moment.before.is_none();
        if is_same_run && model.is_moving() && model.instrument().is_none() && ends(model) != asked_ends {
            return Some(format!("the end of the axis moves from {asked_ends:?} to {:?}", ends(model)));
        }
        let has_moved = model.is_moving() && model.lesson_view(SIZES[0].0, false).window != frame;
        (has_moved && moment.tried.is_empty() && moment.look.chart.is_none())
            .then(|| "the axis jumps".to_owned())
            .or_else(|| watch(model))
    });
}

#[test]
fn a_wrong_answer_can_be_replaced_by_the_right_one() {
    each_step(is_question, |model, step, _| {
        let place = |is_right| step.choices.iter().position(|choice| choice.is_right == is_right);
        guide(model, &[LessonMsg::Calm(true), LessonMsg::Choose(place(false)?), LessonMsg::Commit]);
        let is_offered = !screen::step(model)?.choices.is_empty() || !model.picks().is_empty();
        guide(model, &[LessonMsg::Choose(place(true)?), LessonMsg::Commit]);
        let is_free = model.guide().progress.way(model.lesson_id()).missed.is_empty();
        (!(is_offered && is_free && model.guide().phase == Phase::Answered)).then(|| "it cannot".to_owned())
    });
}

#[test]
fn beats_play_on_a_still_axis_and_a_strip_is_asked_for() {
    each_step(
        |_, _| true,
        |model, _, _| {
            let strip = PictureCache::default()
                .instrument(model, SIZES[0].0)
                .and_then(Result::ok)
                .map(|drawn| drawn.strip);
            if strip.is_some_and(|share| share > 0.0) && !model.guide().staging()?.has_strip {
                return Some("it has a strip".to_owned());
            }
            (0..model.guide().beats().len()).find_map(|place| {
                guide(model, &[LessonMsg::Beat(BeatMsg::Go(place))]);
                watch(model).map(|what| format!("beat {}: {what}", place + 1))
            })
        },
    );
}

#[test]
fn on_a_phone_time_keeps_its_direction_through_a_lesson() {
    use lightcone::diagram::instruments::InstrumentKind::{Clocks, Cut, History, Roles, Waits};
    for (topic, lesson) in lessons() {
        let (mut model, mut runs_down) = (learner(topic.id), Vec::new());
        for place in (0..lesson.steps.len()).filter(|place| lesson.steps[*place].moment.is_some()) {
            guide(&mut model, &[LessonMsg::Step(place)]);
            let staging = model.guide().staging().expect("a step");
            match &staging.instrument {
                Some(spec) => runs_down
                    .extend(matches!(spec.kind, Clocks | Cut | History | Roles | Waits).then_some(false)),
                None if staging.is_world => {}
                None => runs_down.push(
                    screen::charted(&model).is_none() && model.lesson_view(SIZES[1].0, true).look.is_vertical,
                ),
            }
        }
        assert!(runs_down.windows(2).all(|pair| pair[0] == pair[1]), "{}: {runs_down:?}", topic.id);
    }
}

#[test]
fn a_tap_or_a_choice_plays_before_its_verdict_and_a_drag_does_not() {
    each_step(is_goal, |model, _, moment| {
        let solved =
            moment.solution.as_ref().filter(|_| model.guide().kind() == StepKind::Goal)?.all_settings();
        let (own, mut moves) = (model.settings(), Vec::new());
        for (name, value) in solved.dials.iter().filter(|(name, value)| own.dials.get(*name) != Some(value)) {
            moves.push((
                Msg::Dial(name.clone(), *value),
                !moment.run.find_dial(name).ok()?.1.choices.is_empty(),
            ));
        }
        for (name, held) in solved.assume.iter().filter(|(name, held)| own.assume.get(*name) != Some(held)) {
            moves.push((Msg::Assume(name.clone(), *held), true));
        }
        for action in moment.solving_actions() {
            moves.push((network_msg(&action.act)?, matches!(action.act, Act::Drop(_))));
        }
        for (msg, is_played) in moves {
            model.update(msg.clone());
            while model.works_unseen() {
                model.update(Msg::Tick { passed: Duration::ZERO, turns_most: 100_000 });
            }
            if (model.is_moving() && model.guide().phase == Phase::Asked) != is_played {
                return Some(format!("{msg:?} should be played: {is_played}"));
            }
            if let Some(what) = watch(model) {
                return Some(what);
            }
        }
        (model.guide().phase != Phase::Answered).then(|| "the goal is not reached".to_owned())
    });
}

#[test]
fn a_goal_by_hand_preselects_no_node_and_a_tap_acts() {
    each_step(is_goal, |model, _, moment| {
        if screen::hand_actions(model).iter().any(|button| button.msg.is_some()) {
            return Some("a node is preselected".to_owned());
        }
        screen::tap_action(model)?;
        for node in NodeId::first(model.trace().nodes()) {
            model.update(Msg::Hand(HandMsg::Tap(node)));
            wait(model);
        }
        (model.spec().tape == moment.run.tape).then(|| "a tap does nothing".to_owned())
    });
}

#[test]
fn a_tenth_of_a_sliders_travel_solves_its_goal_and_a_tenth_does_not() {
    each_step(is_goal, |model, _, moment| {
        let solution = moment.solution.as_ref()?;
        let of_faults = screen::assumptions(model).into_iter().flat_map(|row| row.dials);
        let mut dials = screen::scene_dials(model).into_iter().chain(of_faults);
        let dial = dials.find(|dial| {
            let is_moved =
                solution.settings().dials.get(&dial.name).is_some_and(|value| *value != dial.value);
            is_moved && dial.choices.is_empty() && moment.controls.contains(&dial.name)
        })?;
        let (least, most) = match model.guide().range(&dial.name) {
            Some(range) => (range.least, range.most),
            None if dial.is_logarithmic => return Some(format!("give {} a `range`", dial.name)),
            None => (dial.least, dial.most),
        };
        let parts = (most - least).min(19);
        let solves = |part: i64| {
            let (mut run, mut settings) = (solution.clone(), solution.settings().clone());
            settings.dials.insert(dial.name.clone(), least + (most - least) * part / parts);
            run.set(settings).ok().and_then(|()| moment.until.reach(&run)).is_some_and(|reached| {
                moment
                    .shows
                    .iter()
                    .all(|fact| fact.is_shown(&Evidence::new(&reached.engine, &run, reached.is_over)))
            })
        };
        let travel: String = (0..=parts).map(|part| if solves(part) { '+' } else { '-' }).collect();
        let is_fair = ['+', '-'].iter().all(|sign| 10 * travel.matches(*sign).count() >= travel.len());
        (!is_fair)
            .then(|| format!("{} from {least} to {most} solves at {travel}; give it a `range`", dial.name))
    });
}

#[test]
fn of_the_course_next_stays_on_the_way_that_the_learner_came_by() {
    let next = |id: &str, came_from: Option<&str>| {
        let mut model = learner(id);
        let way =
            came_from.and_then(|before| screen::next_on_main_way(&learner(before))).map(|topic| topic.id);
        guide(&mut model, &[LessonMsg::MainWay(way), LessonMsg::Step(crate::course::place(id, "summary"))]);
        match screen::next(&model) {
            screen::Next::Lesson(id, _) => id,
            screen::Next::Recap(recap) => recap.id(),
            other => panic!("{other:?}"),
        }
    };
    assert_eq!(next("thruster", Some("code-reading")), "timeouts");
    assert_eq!(next("thruster", Some("fallacies")), "real-causes");
    assert_eq!(next("two-questions", None), "ending");
    assert_eq!(next("ntp", None), "inquiry");
}
