//! The next thing: a learner who follows only it, and one who comes back.

use std::collections::BTreeMap;

use lightcone::app::{LessonMsg, Model, Msg, lesson_file};
use lightcone::scenes::{self, lesson::syllabus};
use lightcone_app::next::{LAST_LESSON, Learner, Thing};
use lightcone_app::practice::ways::{self, PUZZLES};
use lightcone_app::route::Route;

#[derive(Default)]
struct Profile {
    stored: BTreeMap<String, String>,
    listed: Vec<&'static str>,
}

impl Profile {
    fn of(stored: &[(&str, &str)]) -> Self {
        let stored = stored.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
        Self { stored: stored.collect(), listed: Vec::new() }
    }

    fn ask<T>(&self, ask: impl FnOnce(Learner<'_>) -> T) -> T {
        ask(Learner { stored: &|name| self.stored.get(name).cloned(), listed: &self.listed, own: &|_| None })
    }

    fn next(&self, ended: Option<Thing>) -> Thing {
        self.ask(|learner| learner.next(ended))
    }

    fn address(&self) -> String {
        self.ask(|learner| learner.route(learner.next(None)).to_fragment())
    }

    /// Opens a thing's address, and stores what its screen does at the end.
    fn finish(&mut self, thing: Thing) {
        let route = Route::parse(&self.ask(|learner| learner.route(thing)).to_fragment(), &|_| None);
        let (name, value) = match (thing, route) {
            (Thing::Dare(dare), Route::Play(_)) => {
                let met = self.stored.get("dares").cloned().unwrap_or_default();
                ("dares".to_owned(), format!("{met} {}", dare.id()))
            }
            (_, Route::Step(address)) => {
                assert!(PUZZLES.iter().any(|drill| drill.id == address.puzzle), "{thing:?}");
                (format!("puzzle-{}", address.puzzle), "4".to_owned())
            }
            (_, Route::Practice(Some(address))) => {
                assert!(ways::kinds().any(|(kind, _)| kind == address.kind), "{thing:?}");
                (format!("practised-{}", address.kind.id()), "1/small".to_owned())
            }
            (_, Route::Lesson(route)) => {
                let file = format!("www/lessons/{}.md", route.id);
                let text = std::fs::read_to_string(&file).expect("a file");
                let lesson = lesson_file::read(&file, &text).expect("a lesson");
                assert!(route.step.is_none_or(|step| lesson.ids.all().contains(&step)), "{thing:?}");
                let (mut model, last) = (Model::new(scenes::OPENING), lesson.ids.all().len() - 1);
                model.update(Msg::Guide(LessonMsg::Show(true)));
                model.open_lesson(route.id);
                model.begin_lesson(lesson, Some(last));
                self.stored.insert(LAST_LESSON.to_owned(), route.id.to_owned());
                (
                    format!("progress-{}", route.id),
                    model.guide().progress.store(route.id).expect("it is begun"),
                )
            }
            other => panic!("{other:?}"),
        };
        self.stored.insert(name, value);
    }

    /// What the button leads through, and where it ends. A later visit agrees with it at each point.
    fn follow(&mut self) -> (Vec<Thing>, Thing) {
        let (mut met, mut next) = (Vec::new(), self.next(None));
        while !matches!(next, Thing::Ending | Thing::Map) {
            assert!(!met.contains(&next), "{next:?} comes twice");
            assert_eq!(self.next(None), next, "a later visit");
            self.finish(next);
            met.push(next);
            next = self.next(Some(next));
        }
        (met, next)
    }
}

#[test]
fn the_next_thing_leads_from_an_empty_profile_to_the_end_of_the_core_path() {
    let mut profile = Profile::default();
    assert!(!profile.ask(|learner| learner.has_begun()));
    let (met, end) = profile.follow();
    let lines = include_str!("../../src/app/next.txt").lines().filter(|line| !line.starts_with('#'));
    assert_eq!((met.len(), end), (lines.count(), Thing::Ending));
    assert!(matches!(met[..4], [Thing::Dare(_), Thing::Dare(_), Thing::Dare(_), Thing::Puzzle("oven")]));
    let is_core = |thing: &&Thing| matches!(thing, Thing::Lesson(id) if syllabus::find(id).is_some_and(|it| it.is_core));
    assert_eq!(met[4..].iter().step_by(2).filter(is_core).count(), 10);
    assert_eq!(profile.ask(|learner| learner.how_far()), (met.len(), met.len()));
    assert_eq!(profile.next(None), Thing::Map);
}

#[test]
fn in_a_teachers_course_the_next_thing_follows_the_list() {
    let mut profile = Profile::of(&[(LAST_LESSON, "raft"), ("progress-batch", "one+ >two+")]);
    profile.listed = vec!["gossip", "batch", "fallacies"];
    assert_eq!(profile.follow(), (vec![Thing::Lesson("gossip"), Thing::Lesson("fallacies")], Thing::Map));
}

#[test]
fn a_later_visit_goes_on_with_the_work_under_way() {
    let under_way = Profile::of(&[(LAST_LESSON, "gossip"), ("progress-gossip", "one+ >two summary")]);
    assert_eq!(under_way.address(), "#gossip");
    assert_eq!(under_way.ask(|learner| learner.place_in("gossip")), Some((2, 3)));
    let solved =
        Profile::of(&[(LAST_LESSON, "gossip"), ("progress-gossip", "one >two+ three+ four summary")]);
    assert_eq!(solved.address(), "#gossip/four");
    assert_eq!(solved.ask(|learner| learner.place_in("gossip")), Some((4, 5)));
    // Neither a skipped step nor the skipped dares lead back.
    let ended = Profile::of(&[(LAST_LESSON, "fallacies"), ("progress-fallacies", "break >summary+")]);
    assert_eq!(ended.address(), "#step/chat");
    let released = Profile::of(&[("steps-thruster", "1/2 0 1"), ("puzzle-door", "5+hint")]);
    assert_eq!(released.address(), "#real-causes");
}

#[test]
fn after_the_dares_lesson_1_begins_where_the_shop_ends() {
    let mut profile =
        Profile::of(&[("dares", "pay-for-nothing pay-twice survive-loss"), ("puzzle-oven", "3")]);
    assert_eq!(profile.address(), "#fallacies/spare-copy");
    profile.finish(Thing::Lesson("fallacies"));
    assert_eq!(profile.ask(|learner| learner.covered("fallacies")), 2);
    assert_eq!(Profile::of(&[(LAST_LESSON, "fallacies")]).address(), "#fallacies");
}
