//! Tests counterexample searches in lessons without a browser: the searches that a step offers, how a
//! counterexample is shown, and the linter's check of search tasks.

use std::assert_matches;

use lightcone_app::subject::Subject;
use lightcone_app::{LessonMsg, Link, Model, Msg, lesson_file, screen};
use lightcone_course::explore::every_order::{Found, Searching};
use lightcone_course::explore::searcher::{self, Searched};
use lightcone_course::lesson::Task;
use lightcone_course::scenes::every_order::{self, EveryOrder};
use lightcone_course::scenes::{self, Claim, Evidence, RunSpec, Verdict};
use lightcone_engine::base::NodeId;
use lightcone_programs::vote::Vote;

use crate::guided::watch;

/// A test lesson whose only step asks the learner to search for a counterexample. The step's view settings
/// hide most of the run.
const TASK: &str = "# Votes\n\nscene: antarctica\n\n## Elect two leaders {#two}\n\nSearch.\n\n```run\n\
    set: antarctica.satellites = 3\nuntil: 1 s\nwindow: 0.9 s to 1 s\nlanes: S2\nonly: conversation\nwithout: leads\n\
    search: any\nsearches: antarctica.votes\ncontrols: antarctica.votes\n\
    finds: antarctica.votes = memory\nshows: one-leads breaks\n```\n\nIt took {count crash} crash.\n";

fn begun(text: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    model.begin_lesson(lesson_file::read("votes.md", text).expect("a lesson"), None);
    watch(&mut model);
    model
}

/// Searches the run in `link` as a web worker would. Returns the counterexample and the claim that it
/// violates.
fn search(link: &str) -> (RunSpec, &'static Claim) {
    let run = Link::parse(link).expect("a link").spec;
    let mut search = searcher::start(&run).expect("settings that fit").expect("a search");
    match search.advance(usize::MAX) {
        Some(Searched::Counterexample { run, claim, .. }) => (*run, claim),
        other => panic!("{other:?}"),
    }
}

#[test]
fn counterexample_replaces_the_lesson_diagram_until_a_control_changes() {
    let mut model = begun(TASK);
    let before = screen::search_offer(&model).expect("a search");
    model.dispatch(Msg::Dial("antarctica.votes".to_owned(), memory()));
    let (offer, rows) = (screen::search_offer(&model).expect("a search"), screen::search_board(&model));
    assert_ne!(offer, before);
    let shown = |model: &Model| (model.link().write(), model.guide().frame, screen::step(model));
    let own = shown(&model);
    assert!(screen::step(&model).is_some_and(|step| step.text.contains("Search.")));

    let (run, claim) = search(&offer.link);
    model.show_counterexample(&run, claim);
    let event = model.counterexample().expect("it is recognised").event;
    let view = model.lesson_view((900.0, 600.0), false);
    assert!(view.without.is_empty() && !view.only_conversation);
    assert!(model.trace().events().all(|event| view.lanes.contains(&model.trace().node(event))));
    assert!(model.broken().iter().any(|mark| mark.event == event));
    assert!(model.has_solved_search());
    assert!(screen::step(&model).is_some_and(|step| step.text.contains("It took 1 crash.")));
    assert_eq!((screen::search_offer(&model), screen::search_board(&model)), (Some(offer), rows));

    model.leave_counterexample();
    assert_eq!(shown(&model), own);
    model.show_counterexample(&run, claim);
    model.dispatch(Msg::Dial("antarctica.votes".to_owned(), 1 - memory()));
    assert!(model.spec().tape.actions().is_empty() && !model.has_solved_search());
    assert_eq!(model.settings(), begun(TASK).settings());
}

#[test]
fn no_search_is_offered_for_programs_that_it_cannot_check() {
    for (recovery, is_offered) in [("off", true), ("on", false)] {
        let run = RunSpec::of(scenes::find("answer-first").expect("a scene"));
        let mut model = Model::new(scenes::OPENING);
        let run = run.with_dials(&[("protocol.recovery", recovery)]).expect("a choice");
        model.dispatch(Msg::Open(screen::run_link(run)));
        assert_eq!(screen::search_offer(&model).is_some(), is_offered, "{recovery}");
    }
}

#[test]
fn property_says_so_if_it_cannot_read_a_program() {
    for (id, property) in [("causal-broadcast", "broadcast-delivered"), ("lease", "lease-progress")] {
        let protocol = lightcone_course::protocols::load(id).expect("a protocol");
        let run = protocol.run.spec.clone().with_dials(&[("protocol.recovery", "off")]).expect("a choice");
        let all = protocol.properties(&run, &run.start(), true);
        let found = all.iter().find(|it| it.id == property).expect("a property");
        assert_eq!(found.verdict, Verdict::Undecided, "{id}");
        assert!(found.detail.contains("cannot be checked"), "{id}: {}", found.detail);
    }
}

#[test]
fn search_proves_nothing_if_it_cannot_read_a_program_on_the_way() {
    let scene = scenes::find("ghost").expect("a scene");
    let sound = EveryOrder { is_broken: |_, _| Ok(false), ..*every_order::of(scene).expect("a search") };
    let blind = EveryOrder { loses_patience: |node| Ok(node.program::<Vote>()?.is_some()), ..sound };
    let mut search = Searching::new(Box::leak(Box::new(blind)), &RunSpec::of(scene)).expect("a search");
    assert_matches!(search.advance(usize::MAX), Some(Found::Unproven(why)) if why.contains("cannot read"));
}

#[test]
fn claim_is_undecided_if_it_cannot_read_a_program() {
    let run = RunSpec::of(scenes::find("ghost").expect("a scene"));
    let claim = Claim {
        check: |run| {
            if run.state::<Vote>(NodeId(0)).is_some() { Verdict::Broken(None) } else { Verdict::Holds }
        },
        ..run.scene.claims[0]
    };
    assert_eq!(claim.verdict(&Evidence::new(&run.start(), &run, true)), Verdict::Undecided);
}

fn memory() -> i64 {
    let run = RunSpec::of(scenes::find("antarctica").expect("a scene"));
    run.with_dials(&[("antarctica.votes", "memory")]).expect("a choice").settings().dials["antarctica.votes"]
}

#[test]
fn search_table_has_a_row_for_each_parameter_value() {
    let rows = screen::search_board(&begun(TASK));
    let value = |link: &str| Link::parse(link).expect("a link").spec.all_settings().dials["antarctica.votes"];
    assert_eq!(rows.iter().map(|(_, link)| value(link)).collect::<Vec<_>>(), [0, 1]);
}

#[test]
#[ignore = "slow"]
fn linter_reports_an_invalid_or_unsolvable_counterexample_exercise() {
    let report = |from: &str, to: &str| lesson_file::lint("votes.md", &TASK.replace(from, to)).to_string();
    assert!(report("", "").contains("no problems"), "{}", report("", ""));
    for (from, to, error) in [
        ("votes = memory", "votes = disk", "the search finds no counterexample"),
        ("one-leads breaks", "one-leads holds", "`one-leads holds` is false"),
        ("searches: antarctica.votes\ncontrols: antarctica.votes\n", "", "cannot set antarctica.votes"),
        ("search: any", "search: luck", "write one-leads or any"),
        ("searches: antarctica.votes", "searches: antarctica.spread", "has no named choices"),
        ("set: antarctica.satellites = 3", "scene: thruster\nsearch: any", "cannot be searched"),
    ] {
        assert!(report(from, to).contains(error), "{}", report(from, to));
    }
}

#[test]
fn counterexample_opened_from_a_link_is_explained_one_sentence_at_a_time() {
    let raft = RunSpec::of(scenes::find("raft").expect("a scene"));
    let (run, claim) =
        search(&screen::run_link(raft.with_dials(&[("raft.bug", "volatile-vote")]).expect("a bug")));
    let mut model = Model::new(scenes::OPENING);
    model.dispatch(Msg::Open(screen::run_link(run)));
    assert_eq!(model.counterexample().map(|it| it.claim.id), Some(claim.id));
    let count = screen::sentences(&model).len();
    let mut told = Vec::new();
    for nth in 0..count {
        model.dispatch(Msg::Guide(LessonMsg::Sentence(nth)));
        let caption = screen::caption(&model);
        assert_eq!((screen::sentences_told(&model), caption.is_failure), (nth + 1, nth + 1 == count));
        // Every election win narrated so far has already happened in the displayed run.
        told.push(caption.text);
        let wins = model.trace().events().filter(|&event| model.trace().label(event).starts_with("leads"));
        assert_eq!(
            wins.count(),
            told.iter().filter(|text| text.contains(" wins term 1 ")).count(),
            "{told:?}"
        );
    }
    assert!(told.iter().any(|text| text.contains("restarts")), "{told:?}");
    let window = model.lab_view((900.0, 600.0)).window.expect("the picture is framed");
    assert!(window.from == 0.0 && window.to >= model.engine().now().0 as f64);
    assert_eq!(model.broken().len(), 1);
}

#[test]
#[ignore = "slow"]
fn shared_counterexample_for_a_user_program_is_shown_with_an_explanation() {
    let lesson = crate::course::lesson("d223fa9d/paxos");
    let place = lesson.steps.iter().position(|step| matches!(step.task, Task::Mend(_)));
    let faulty = lesson.steps[place.expect("a mend")].run.as_ref().and_then(|it| it.spec.program());
    let sandbox = RunSpec::of(&scenes::sandbox::SCENE).with_program(faulty.expect("a program"));
    let (run, _) = search(&screen::run_link(sandbox.expect("it is read")));
    let mut model = Model::new(scenes::OPENING);
    model.dispatch(Msg::Open(screen::run_link(run)));
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    let count = screen::sentences(&model).len();
    assert!(Subject::of(&model).own_program().is_some() && count > 1, "{count} sentences");
    model.dispatch(Msg::Guide(LessonMsg::Sentence(count - 1)));
    assert!(screen::caption(&model).is_failure && model.broken().len() == 1);
}
