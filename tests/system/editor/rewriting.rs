//! Tests how graphical edits rewrite a figure's hand-typed source.

use std::assert_matches;

use lightcone_diagram::event_diagram::EventDiagram;
use lightcone_formats::notation::source::{Arm, Edit, End, Refusal, Slot, from_run, to_run};

use super::{document, guide};

const HEAD: &str = "lanes a, b, c\npinned\n";

fn edited(lines: &str, edit: &Edit) -> Result<String, Refusal> {
    Ok(document(&format!("{HEAD}{lines}")).edited(edit)?.0.source().replace(HEAD, "").trim_end().to_owned())
}

fn slot(lane: usize, instant: u32) -> Slot {
    Slot { lane, instant }
}

#[test]
fn graphical_edit_rewrites_only_the_affected_source_statements() {
    for (before, edit, after) in [
        (
            "- a => b :x   # one\nc:y # two",
            Edit::Move(2, slot(2, 3)),
            "- a => b :x   # one\nwait 2\nc:y # two",
        ),
        ("a:x  &  b:y", Edit::Rename(1, "e".into()), "a:x & b [e]: y"),
        ("a: x # why\nb: y", Edit::Delete(0), "wait # why\nb: y"),
        ("a -> b +4: x", Edit::Move(0, slot(0, 1)), "wait\na -> b +3: x"),
        ("a -> b @7", Edit::Move(1, slot(2, 2)), "a -> c as m1: \"\"\nwait\nc @7 receives m1"),
        ("a -> b +1 +2: x", Edit::Move(2, slot(1, 5)), "a -> b +1 +5: x"),
        ("a -> b +1 +2: x", Edit::Rename(2, "e".into()), "a -> b [] [e] +1 +2: x"),
        ("a -> b, c: x", Edit::Head(Arm::To(2), End::Lost(slot(2, 2))), "a -> b -x c after 2: x"),
        (
            "a [s] -x b by rain: x",
            Edit::Head(Arm::Lost(0, 1), End::Slot(slot(1, 1))),
            "a [s] -> b: x\nb [a] receives s",
        ),
        ("a -> b: x\nb: y", Edit::Unsend(Arm::To(1)), "a does\nb does & b: y"),
        ("a crashes\na restarts\na: x", Edit::Delete(0), "wait 2\na: x"),
        (
            "a -> b as m: x\na -> b as m: y\nb receives m\nb receives m",
            Edit::Move(2, slot(1, 4)),
            "a -> b as m1: x\na -> b as m: y\nwait\nb receives m\nb receives m1",
        ),
    ] {
        assert_eq!(edited(before, &edit).as_deref(), Ok(after), "{before}");
    }
}

#[test]
fn impossible_edits_are_refused() {
    let delivery = "a [s] -> b\nb [r] receives s\nb delivers s";
    assert_eq!(edited(delivery, &Edit::Move(0, slot(0, 1))), Err(Refusal::IntoThePast));
    assert_eq!(edited(delivery, &Edit::Move(1, slot(1, 5))), Err(Refusal::Undelivered));
    assert_eq!(edited(delivery, &Edit::Rename(0, " r ".into())), Err(Refusal::NameTaken("r".into())));
    assert_eq!(edited(delivery, &Edit::RenameLane(0, " ".into())), Err(Refusal::NoName));
    let while_down = edited("a crashes", &Edit::Add(slot(0, 3)));
    assert_matches!(while_down, Err(Refusal::Impossible(why)) if why.contains("is down"));
    assert_eq!(document("a: x").edited(&Edit::DeleteLane(0)).err(), Some(Refusal::LastLane));
}

#[test]
fn renaming_nodes_leaves_the_rest_of_each_example_diagram_unchanged() {
    for source in guide() {
        let mut renamed = document(source);
        let mut expected = EventDiagram::of_trace(&renamed.figure().trace);
        for (lane, name) in expected.lanes.iter_mut().enumerate() {
            *name = format!("lane {lane}");
            renamed = renamed.edited(&Edit::RenameLane(lane, name.clone())).expect(source).0;
        }
        assert_eq!(EventDiagram::of_trace(&renamed.figure().trace), expected, "{}", renamed.source());
    }
}

#[test]
fn run_is_unchanged_after_conversion_to_diagram_source_and_back() {
    let run =
        to_run("lanes P, \"Q 1\", R\nP -> \"Q 1\", R +3: a & R [a]\nwait 2\nR -> P\ncut C: R 2").unwrap();
    assert_eq!((run.events.len(), run.messages.len(), &run.cuts[0].counts[..]), (6, 3, &[0, 0, 2][..]));
    assert_eq!(to_run(&from_run(&run)), Ok(run));
}
