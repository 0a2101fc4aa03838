//! Tests the sample run with faults that the page shows after a search finds no counterexample or a
//! submission passes.

use lightcone_app::submission::{self, SubmissionStatus};
use lightcone_app::{LessonMsg, Model, Msg, restore, save, screen, survived};
use lightcone_course::challenge;
use lightcone_course::explore::searcher::random_faults::Attempts;
use lightcone_course::scenes::sandbox;
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, EventKind};

use super::finish;
use crate::seeds::first_unless_extended;

const REDLOCK: &str = include_str!("bugs/redlock-fixed.txt");

fn sandbox_with_program(text: &str) -> Model {
    let mut model = Model::new(&sandbox::SCENE);
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    model.run_program(text, true);
    model
}

/// Asserts that the caption reports as many crashes as the trace contains.
fn assert_counts_crashes(model: &Model) {
    let (trace, caption) = (model.trace(), screen::caption(model));
    let words = match trace.events().filter(|&event| trace.kind(event) == EventKind::Crash).count() {
        0 => {
            return assert!(
                [" tried this run. ", " throughout this run, "].iter().any(|it| caption.text.contains(it))
                    && !caption.text.contains("crash"),
                "{caption:?}"
            );
        }
        1 => " a crash".to_owned(),
        count => format!(" {count} crashes"),
    };
    assert!(!caption.is_failure && caption.text.contains(&words), "{words}: {caption:?}");
}

#[test]
#[ignore = "slow"]
fn showing_a_sample_run_does_not_modify_the_users_own_run() {
    let mut model = sandbox_with_program(REDLOCK);
    model.dispatch(Msg::Seek(6));
    model.dispatch(Msg::Act(Act::Crash(NodeId(1))));
    let state = |model: &Model| {
        (model.trace().hash(), model.spec().tape, model.position(), screen::search_offer(model))
    };
    let (own, before) = (model.spec(), state(&model));
    assert!(!own.tape.actions().is_empty());
    // The second iteration simulates a longer search.
    for tried in [20, 40] {
        survived::show(&mut model, &own, tried);
        let attempts = Attempts::new(&own);
        assert!((1..tried).any(|nth| finish(&attempts.run(nth)).trace().hash() == model.trace().hash()));
        assert!(screen::has_held(&model) && model.shows_search_result());
        assert_counts_crashes(&model);
        assert_eq!(screen::search_offer(&model), before.3);
    }
    assert_eq!(state(&restore(&save(&model)).expect("it was saved")), before);
    model.leave_counterexample();
    assert_eq!(state(&model), before);
}

#[test]
#[ignore = "slow"]
fn search_after_an_edit_does_not_inherit_the_faults_of_the_sample_run() {
    let (mut model, edited) = (sandbox_with_program(REDLOCK), format!("{REDLOCK}// x"));
    let own = model.spec();
    survived::show(&mut model, &own, 20);
    let stormy = model.trace().hash();
    model.run_program(&edited, false);
    assert_eq!(
        (model.trace().hash(), screen::search_offer(&model)),
        (stormy, screen::search_offer(&sandbox_with_program(&edited)))
    );
}

#[test]
fn sample_run_is_not_shown_for_a_different_program_or_without_faults() {
    let calm = sandbox_with_program(&REDLOCK.replace("reliable, latency, crashes", "none"));
    let (mut lab, run) = (sandbox_with_program(REDLOCK), sandbox_with_program(REDLOCK).spec());
    lab.dispatch(Msg::Guide(LessonMsg::Show(false)));
    for (searched, mut model) in
        [(calm.spec(), calm), (run.clone(), sandbox_with_program(sandbox::DEFAULT)), (run, lab)]
    {
        let before = model.trace().hash();
        survived::show(&mut model, &searched, 8);
        assert_eq!((model.trace().hash(), model.shows_search_result()), (before, false));
    }
}

#[test]
#[ignore = "slow"]
fn passing_submission_shows_a_sample_run_with_faults() {
    let texts =
        [include_str!("../../challenges/once/right.txt"), include_str!("../../challenges/counter/right.txt")];
    for text in first_unless_extended(1, texts) {
        let mut model = sandbox_with_program(text);
        let (first, calm) = (model.spec(), model.trace().hash());
        let standing = |model: &Model| submission::view(model).map(|view| (view.standing, view.is_other_run));
        crate::judged::submit(&mut model);
        assert_eq!(standing(&model), Some((SubmissionStatus::Passed, true)));
        assert!(
            (2..=32)
                .any(|nth| finish(&challenge::nth_run(&first, nth)).trace().hash() == model.trace().hash())
        );
        assert_counts_crashes(&model);
        assert_eq!(crate::instruments::faults(&model), [""; 0]);
        submission::search_longer(&mut model);
        assert_eq!(model.submitted().map(|run| finish(run).trace().hash()), Some(calm));
        model.stop_submission();
        model.show_first_run();
        assert_eq!((standing(&model), model.trace().hash()), (Some((SubmissionStatus::Passed, false)), calm));
    }
}
