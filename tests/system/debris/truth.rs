//! Checks every sentence of the `debris` caption against the arrows in the picture, for all 256 combinations
//! of faults.

use std::collections::BTreeSet;

use lightcone_app::Model;
use lightcone_app::lab::debris;
use lightcone_course::scenes::Verdict;
use lightcone_course::scenes::debris::run::{Run, fallacies};
use lightcone_diagram::debris::{Arrow, DebrisDiagram};

use super::{PHONE, caption, message, plan, with};
use crate::seeds::is_extended;

/// A rule for verifying a diagram's caption: a phrase, and a predicate on message arrows. A sentence that
/// contains the phrase is checked with the predicate.
type Rule<'a> = (&'static str, &'a dyn Fn(&Arrow) -> bool);

fn arrival(arrow: &Arrow) -> Option<usize> {
    arrow.received?.1
}

/// Returns, for each event in the picture, whether it is reachable from the given event along lanes and
/// arrows.
pub fn future(picture: &DebrisDiagram, origin: usize) -> Vec<bool> {
    let mut reached: Vec<bool> = Vec::new();
    for (event, dot) in picture.events.iter().enumerate() {
        let by_lane = (0..event).any(|it| reached[it] && picture.events[it].lane == dot.lane);
        let by_arrow = picture
            .arrows
            .iter()
            .any(|it| arrival(it) == Some(event) && it.sent.1.is_some_and(|it| reached[it]));
        reached.push(event == origin || by_lane || by_arrow);
    }
    reached
}

/// Asserts that each arrow starts at its send event, never goes back in time, and crosses no partition or
/// firewall.
pub fn check_geometry(picture: &DebrisDiagram) {
    let layout = picture.clone().lay_out(PHONE);
    for arrow in &picture.arrows {
        let course = layout.arrow_points(arrow);
        assert_eq!(Some(course[0]), arrow.sent.1.map(|it| layout.dot(it)));
        assert!(course.windows(2).all(|it| it[0].x <= it[1].x + 0.5), "{arrow:?}: {course:?}");
        for wall in picture.walls.iter().map(|it| layout.wall(it)) {
            let mut points = course
                .windows(2)
                .flat_map(|it| (0..20).map(|nth| it[0].toward(it[1], f64::from(nth) / 20.0)));
            assert!(
                !points
                    .any(|it| (wall.x..wall.right()).contains(&it.x)
                        && (wall.y..wall.bottom()).contains(&it.y)),
                "{arrow:?}"
            );
        }
    }
}

/// Asserts that each sentence of the caption is true of the picture, and returns the phrases that matched.
fn check(model: &Model, faults: &[&str]) -> Vec<&'static str> {
    let (picture, caption) = (debris::picture(model).expect("a picture"), caption(model));
    check_geometry(&picture);
    let amber =
        future(&picture, picture.events.iter().position(|it| it.letter == "A").expect("the sighting"));
    let is_saved = amber[picture.impact.expect("the debris")];
    assert_eq!([picture.is_saved, model.findings()[0].verdict == Verdict::Holds], [is_saved; 2]);
    assert!(is_saved || caption.headline.len() > "Draco is hit.".len(), "{faults:?}: no reason");
    let is_yours = |it: &Arrow| it.labels.iter().any(|label| label.text == "your message");
    let warns = |it: &Arrow| it.sent.1.is_some_and(|it| amber[it]);
    let hears = |lane| (0..amber.len()).find(|&it| amber[it] && picture.events[it].lane == lane);
    let is_first = |it: &Arrow| arrival(it).is_some() && arrival(it) == hears(it.lanes.1);
    let report = |lane| picture.arrows.iter().rfind(|it| it.lanes == (lane, lane + 1) && !is_yours(it));
    let photo = picture.arrows.iter().find(|it| it.name.contains("a photo")).expect("the photo");
    let is_walled = |it: &Arrow, name| {
        let mut walls =
            picture.walls.iter().filter(|wall| wall.lane == it.lanes.0 && wall.label.text == name);
        it.received.is_none() && walls.any(|wall| (wall.times.0..wall.times.1).contains(&it.leaves))
    };
    let (mut subjects, mut patterns) = (Vec::from_iter(&picture.arrows), Vec::new());
    // The remark after a rescue is a general lesson, not a statement about this run.
    let is_moral =
        Run::of(model.spec()).is_some_and(|it| it.rescued_from().is_some()) && !caption.links_retries;
    let remark = if is_moral { "" } else { caption.remark.trim_end_matches("You can drag the partition.") };
    let text = format!("{} {remark} ", caption.headline).replace("! ", ". ");
    for sentence in text.split(". ").map(str::trim).filter(|it| !it.is_empty()) {
        if let Some(lane) =
            picture.lanes.iter().position(|it| sentence.starts_with(&format!("{it}'s warning")))
        {
            subjects = Vec::from_iter(report(lane).filter(|it| warns(it)));
        } else if sentence.to_lowercase().contains("your message")
            && !sentence.contains("cannot send your message")
            && !sentence.contains("without your message")
        {
            subjects = picture.arrows.iter().filter(|it| is_yours(it)).collect();
        }
        let number = sentence.split(' ').find_map(|word| word.parse::<f64>().ok());
        let is_about = |value: f64| number.is_some_and(|it| (it - value).abs() < 0.051);
        let names = |lane: usize| sentence.contains(&picture.lanes[lane]);
        let reaches = |it: &Arrow| names(it.lanes.1) && it.received.is_some_and(|it| is_about(it.0));
        let has = |fault| faults.contains(&fault);
        let rules: [Rule<'_>; 36] = [
            ("by luck", &|it| {
                is_saved
                    && it.received.is_none()
                    && names(it.lanes.0)
                    && report(it.lanes.0).is_some_and(is_first)
            }),
            ("warning arrives at", &|it| is_saved && it.lanes.1 == 3 && is_first(it) && reaches(it)),
            ("No network faults", &|_| is_saved && faults.is_empty()),
            ("but an attacker", &|_| is_saved && has("secure")),
            ("Draco dodges", &|_| is_saved),
            ("Draco is hit", &|_| !is_saved),
            ("deliver", &|it| is_saved && is_first(it)),
            ("is lost on the way", &|it| has("reliable") && it.received.is_none() && names(it.lanes.1)),
            ("slow, old radio", &|it| {
                has("homogeneous") && it.lanes == (1, 2) && is_about(it.arrives - it.leaves)
            }),
            (" takes ", &|it| has("latency") && is_about(it.arrives - it.leaves)),
            ("behind a large photo", &|it| {
                has("bandwidth") && it.lanes == photo.lanes && it.leaves > it.sent.0
            }),
            ("has moved", &|_| has("topology") && names(1)),
            ("old address", &|it| {
                it.received.is_none() && it.lanes.1 == 1 && it.leaves < picture.bands[0].times.1
            }),
            ("Draco's firewall", &|it| is_walled(it, "firewall")),
            ("because of the partition", &|it| is_walled(it, "partition") && names(it.lanes.1)),
            ("Lyra decodes a photo", &|it| {
                has("transport-cost") && photo.received.zip(it.received).is_some_and(|(a, b)| a.0 < b.0)
            }),
            ("cannot send your message", &|_| photo.received.is_some_and(|it| it.0 > picture.end)),
            ("too late for", &|it| {
                reaches(it) && is_first(it) && report(it.lanes.1).is_some_and(|it| !warns(it))
            }),
            ("after the debris hits", &|it| reaches(it) && arrival(it) > picture.impact),
            ("not receive the message in time", &|it| names(it.lanes.1) && arrival(it).is_none()),
            ("had not been warned yet", &|it| names(it.lanes.0) && !warns(it)),
            ("away from Draco", &|it| names(it.lanes.1) && it.lanes.1 < it.lanes.0),
            ("sooner anyway", &|it| {
                names(it.lanes.1)
                    && hears(it.lanes.1).is_some_and(|first| Some(first) < arrival(it).or(it.sent.1))
            }),
            ("leaves late", &|it| {
                it.lanes.0 == 1
                    && has("transport-cost")
                    && photo.received.is_some_and(|at| (0.0..0.2).contains(&(it.sent.0 - at.0)))
            }),
            ("already in flight", &|_| !picture.walls.is_empty()),
            ("rely on luck", &|_| caption.headline.contains("by luck")),
            ("breaks a link", &|_| plan(model).partition.is_some()),
            ("thanks to your message", &|it| !is_saved && is_first(it) && reaches(it)),
            ("without your message", &|_| is_saved),
            ("cannot see that its message", &|_| faults == ["reliable"]),
            // These say nothing about this run's arrows.
            ("Vega sees debris", &|_| true),
            ("scheduled time", &|_| true),
            ("Changing that assumption", &|_| true),
            ("Eight tasks", &|_| true),
            ("A real sender", &|_| true),
            ("Each entry of a vector", &|_| true),
        ];
        let (pattern, rule) = rules
            .iter()
            .find(|(it, _)| sentence.contains(it))
            .unwrap_or_else(|| panic!("no rule for {sentence:?}"));
        subjects.retain(|it| rule(it));
        assert!(
            !subjects.is_empty(),
            "{sentence:?} in {text:?} is false with {faults:?} and {:?}",
            plan(model)
        );
        patterns.push(*pattern);
    }
    patterns
}

#[test]
#[ignore = "slow"]
fn every_caption_sentence_matches_the_diagram() {
    let mut seen = BTreeSet::new();
    for bits in 0..256_u64 {
        if seen.len() == 36 && !bits.is_multiple_of(5) && !is_extended() {
            continue;
        }
        let faults =
            Vec::from_iter(fallacies().enumerate().filter(|(nth, _)| bits >> nth & 1 == 1).map(|it| it.1));
        let mut model = with(&faults);
        seen.extend(check(&model, &faults));
        for _ in 0..2 {
            debris::toggle_partition(&mut model);
            seen.extend(check(&model, &faults));
        }
        let rescue = Run::of(model.spec()).and_then(|run| run.rescue()).filter(|it| !it.messages.is_empty());
        assert_eq!(caption(&model).task.contains("Save Draco"), rescue.is_some(), "{faults:?}");
        for added in rescue.iter().flat_map(|it| &it.messages) {
            debris::add(&mut model, *added);
            seen.extend(check(&model, &faults));
        }
        assert!(rescue.is_none() || model.findings()[0].verdict == Verdict::Holds, "{faults:?}");
        for nth in 0..if faults.len() < 2 { 40 } else { 8 } {
            if nth % 8 == 5 {
                debris::toggle_partition(&mut model);
            }
            let (from, to) =
                [(0, 1), (1, 2), (2, 3), (0, 1), (1, 2), (2, 1), (3, 2)][(bits + nth) as usize % 7];
            debris::add(&mut model, message(from, to, 1 + (bits * 31 + nth * 23) % 79));
            seen.extend(check(&model, &faults));
        }
    }
    assert_eq!(seen.len(), 36, "only these sentences came up: {seen:?}");
}
