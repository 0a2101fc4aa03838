//! Tests that a strike has the same companion settings in the page, in lessons and on the command line.

use lightcone_app::lab::{protocol, safeguards};
use lightcone_app::{Model, Msg, lesson_file};
use lightcone_course::protocols::{self, rules};
use lightcone_course::scenes::{self, RunSpec};

fn lab(id: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    protocol::open(&mut model, id).unwrap();
    model
}

fn of_lesson(lines: &str) -> RunSpec {
    let text = format!("# Homework\n\n## Try it {{#try}}\n\n```run\n{lines}\n```\n");
    let lesson = lesson_file::read("homework.md", &text).unwrap_or_else(|bad| panic!("{bad}"));
    lesson.steps[0].run.as_ref().unwrap().spec.clone()
}

fn of_task(protocol: &str, property: &str, set: &str) -> RunSpec {
    of_lesson(&format!("protocol: {protocol}\nset: {set}\nshows: {property} breaks\nfaults: none"))
}

fn value(run: &RunSpec, name: &str) -> String {
    let (owner, dial) = run.find_dial(name).unwrap();
    dial.write(run.settings().dial(owner, dial))
}

#[test]
fn lessons_and_host_pages_strike_like_the_rule_panel() {
    let mut checked = 0;
    for id in protocols::headings().iter().map(|it| it.id) {
        for safeguard in rules::of(id).unwrap().safeguards.iter().filter(|it| !it.companions.is_empty()) {
            let (name, mut tapped, mut hosted) = (format!("without.{}", safeguard.id), lab(id), lab(id));
            safeguards::flip(&mut tapped, &safeguard.id);
            hosted.dispatch(Msg::Dial(name.clone(), 1));
            hosted.dispatch(Msg::ToEnd);
            let task = of_task(id, &safeguard.property, &format!("{name} = on"));
            assert_eq!(hosted.spec().settings(), tapped.spec().settings(), "{name}");
            // A task without a version starts from the protocol's first healthy run.
            let first = protocols::load_start(id, 1).unwrap();
            assert_eq!(task.settings(), safeguard.strike(&first.run.spec).unwrap().settings(), "{name}");
            let step = of_lesson(&format!("scene: {}\nset: {name} = on\nuntil: 1 s", task.scene.id));
            for (companion, wanted) in &safeguard.companions {
                assert_eq!([value(&task, companion), value(&step, companion)], [*wanted; 2], "{name}");
                checked += 1;
            }
        }
    }
    assert!(checked >= 5);
}

#[test]
fn companion_that_the_user_sets_wins_in_either_order() {
    for set in ["raft.no-op = on; without.own-term = on", "without.own-term = on; raft.no-op = on"] {
        assert_eq!(value(&of_task("raft", "state-machine-safety", set), "raft.no-op"), "on");
        assert_eq!(value(&of_lesson(&format!("scene: raft\nset: {set}\nuntil: 1 s")), "raft.no-op"), "on");
    }
    let (mut tapped, mut hosted) = (lab("quorum-store"), lab("quorum-store"));
    for model in [&mut tapped, &mut hosted] {
        model.dispatch(Msg::Dial("protocol.write-back".to_owned(), 1));
        model.dispatch(Msg::ToEnd);
    }
    safeguards::flip(&mut tapped, "newest");
    hosted.dispatch(Msg::Dial("without.newest".to_owned(), 1));
    hosted.dispatch(Msg::ToEnd);
    for model in [tapped, hosted] {
        assert!(model.spec().struck() == ["newest"] && value(&model.spec(), "protocol.write-back") == "on");
        assert!(safeguards::notice(&model).companions.is_empty());
    }
}

#[test]
fn saved_task_keeps_its_settings() {
    let run = of_task("raft version 1", "state-machine-safety", "without.own-term = on");
    assert_eq!(value(&run, "raft.no-op"), "on");
}

#[test]
fn command_line_sets_the_companion_unless_it_is_given() {
    let output = |more: &[&str]| {
        let (mut out, mut err) = (Vec::new(), Vec::new());
        let arguments =
            [&["lightcone", "run", "raft-protocol", "--dial", "without.own-term=on"], more].concat();
        assert_eq!(lightcone_cli::answer(&[], arguments, &mut out, &mut err), 0);
        String::from_utf8(out).unwrap()
    };
    let [on, off] = ["raft.no-op=on", "raft.no-op=off"].map(|it| output(&["--dial", it]));
    assert_ne!(on, off);
    assert_eq!(output(&[]), off);
}

#[test]
fn each_rule_of_abd_prevents_only_its_own_failure() {
    for (id, cure, other) in [("query", "query", "reads"), ("write-back", "reads", "query")] {
        let mut model = lab("quorum-store");
        safeguards::show_why(&mut model, id);
        let is_violated = |model: &mut Model| {
            model.dispatch(Msg::ToEnd);
            protocol::properties(model)[0].is_violated()
        };
        assert!(is_violated(&mut model), "{id}");
        safeguards::flip(&mut model, id);
        assert_eq!(
            (is_violated(&mut model), value(&model.spec(), "protocol.write-back")),
            (false, cure.into())
        );
        let only_other = model.spec().with_dials(&[("protocol.write-back", other)]).unwrap();
        let safeguard = rules::of("quorum-store").unwrap().safeguard(id).unwrap();
        let both = safeguard.restore(&only_other).unwrap();
        assert_eq!(value(&both, "protocol.write-back"), "on");
        assert_eq!(safeguard.strike(&both).unwrap().settings(), only_other.settings());
    }
    let skewed = "protocol.workload = empty; at 10 ms set clock A to 5 s; at 20 ms write 1 at A; \
                  at 1 s write 2 at B; at 2 s read at B";
    let store = protocols::load("quorum-store").unwrap();
    for (set, is_violated) in [
        ("ABD rules = Reads write back", true),
        ("ABD rules = Writes query first", false),
        ("Write-back = On (ABD)", false),
        ("Write-back = Off", true),
    ] {
        let run = of_task("quorum-store", "linearizable", &format!("{set}; {skewed}"));
        assert_eq!(store.outcome(&run).properties[0].is_violated(), is_violated, "{set}");
    }
}
