//! Tests *What can go wrong?* on imported diagrams.

use lightcone_app::lab::drawing::review::{self, Finding, FindingKind};
use lightcone_app::lab::{drawing, protocol, undo};
use lightcone_app::{Msg, screen};
use lightcone_course::lesson::syllabus;
use lightcone_course::scenes::drawing::sequence::Flipped;

use super::drawings::{count, defend};
use super::imports::{NAMES, TICKETS, imported, input, opened, told};

fn findings(text: &str) -> Vec<Finding> {
    review::findings(&imported(text).1, Flipped::default())
}

fn kinds(text: &str) -> Vec<FindingKind> {
    findings(text).iter().map(|it| it.kind).collect()
}

/// The expected kinds and their order come from a separate model of the rule, which has no simulator.
#[test]
fn the_findings_match_a_separate_model() {
    use FindingKind::{EitherOrder, HandledTwice, HappensTwice, StopsHalfway, Vanishes};
    let expected: [&[FindingKind]; 10] = [
        &[HappensTwice, EitherOrder, HappensTwice],
        &[HappensTwice],
        &[HappensTwice, EitherOrder, EitherOrder, HandledTwice],
        &[HappensTwice, HandledTwice],
        &[HandledTwice, HandledTwice],
        &[HappensTwice],
        &[HappensTwice],
        &[HappensTwice],
        &[HappensTwice],
        &[EitherOrder, HandledTwice, HandledTwice],
    ];
    for (name, expected) in NAMES.into_iter().zip(expected) {
        assert_eq!(kinds(&input(name)), expected, "{name}");
    }
    assert_eq!(kinds(TICKETS), [HappensTwice, Vanishes, StopsHalfway]);
}

#[test]
fn each_finding_plays_a_run_whose_headline_and_sentences_report_it() {
    let mut stories = String::new();
    for text in NAMES.map(input).into_iter().chain([TICKETS.to_owned()]) {
        let mut model = opened(&text);
        for finding in review::findings(&drawing::current(&model).unwrap().clone(), Flipped::default()) {
            review::play(&mut model, &finding);
            assert!(review::is_shown(&model, &finding) && syllabus::find(finding.kind.lesson()).is_some());
            stories +=
                &format!("{} {:?}\n{}\n{}\n", finding.title, finding.lines, finding.text, told(&mut model));
            assert!(screen::caption(&model).is_failure, "{}", finding.text);
            undo::undo(&mut model);
            assert!(protocol::is_unchanged(&model) && !review::is_shown(&model, &finding));
        }
    }
    expect_test::expect_file!["imports/findings.golden.txt"].assert_eq(&stories);
}

#[test]
fn duplicate_detection_cures_a_finding_and_keeps_it_selected() {
    let mut model = opened(TICKETS);
    let finding = findings(TICKETS).remove(0);
    review::play(&mut model, &finding);
    model.dispatch(Msg::ToEnd);
    assert_eq!(count(&model, "charge the card"), 2);
    let harm = drawing::headline_event(&model).unwrap();
    assert_eq!(model.trace().label(harm), "charge the card");
    defend(&mut model, "deduplicate");
    assert_eq!((count(&model, "charge the card"), review::is_shown(&model, &finding)), (1, true));
}

#[test]
fn reads_drawn_checks_and_transactions_give_no_finding() {
    let diagram = |lines: &str| kinds(&format!("sequenceDiagram\n{lines}"));
    assert_eq!(diagram("A->>B: getUser\nB->>DB: SELECT user\nDB-->>B: row\nB-->>A: user"), []);
    let payment =
        "A->>B: pay\nB->>B: CHECK\nB->>C: charge\nC-->>B: ok\nB->>D: book\nD-->>B: ok\nB-->>A: paid";
    assert_eq!(diagram(payment), [FindingKind::HappensTwice, FindingKind::StopsHalfway]);
    assert_eq!(diagram(&payment.replace("CHECK", "check the idempotency key")), []);
    let guarded = imported(&format!("sequenceDiagram\n{}", payment.replace("CHECK", "dedup"))).1;
    assert!(
        review::omissions(&guarded).unwrap().contains("from line 3 on")
            && review::omissions(&imported(TICKETS).1).is_none()
    );
    assert_eq!(diagram(&payment.replace("CHECK", "BEGIN")), [FindingKind::HappensTwice]);
}

#[test]
fn a_race_that_only_a_guess_prevents_says_so_and_turns_that_switch_off() {
    let text = "sequenceDiagram\nA->>Cache: store old\nB->>Cache: evict key";
    let race = findings(text).into_iter().find(|it| it.kind == FindingKind::EitherOrder).unwrap();
    assert_eq!(race.text, "Unless B waits for A, a delay of “store old” lets “evict key” reach Cache first.");
    let mut model = opened(text);
    review::play(&mut model, &race);
    assert_eq!(drawing::assumptions::flipped(&model), Flipped(1));
    assert!(told(&mut model).starts_with("Cache received “evict key” before “store old”."));
}
