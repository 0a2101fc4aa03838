//! The next thing to do, as this browser's storage and the site's list of lessons give it, and the button that leads there.
//!
//! It needs no session.

use std::cell::Cell;

use lightcone_app::next::{LAST_LESSON, Learner, Thing};
use lightcone_app::practice::ways::PUZZLES;
use lightcone_app::route::Route;
use lightcone_app::titles;
use lightcone_course::lesson::syllabus;

use crate::kit::el::{self, El, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{frame, storage};
use crate::shell::host::Host;
use crate::shell::{address, form, library};

/// The tab's text that holds the address to which the button has led last.
const FOLLOWED: &str = "followed";

/// The tab's text that is not empty while it shows the Lab. `www/start.js` reads it too.
const IN_LAB: &str = "in-lab";

thread_local! {
    /// The lesson and the step at which the button has resumed it.
    static RESUMED: Cell<Option<(&'static str, usize)>> = const { Cell::new(None) };
    /// The lessons of a teacher's course, once its list has come.
    static LISTED: ArcRwSignal<Vec<&'static str>> = {
        let listed = ArcRwSignal::new(Vec::new());
        let own = listed.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let list = library::list().await;
            if !list.entries.is_empty() {
                own.set(list.entries.iter().map(|entry| entry.id).collect());
            }
        });
        listed
    };
}

/// A thing to do, ready to be shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Next {
    /// What it is.
    pub thing: Thing,
    /// Its name, with the step of a lesson that is under way.
    pub title: String,
    /// Its address, with the `#`.
    pub fragment: String,
}

fn with_learner<T>(host: Host, read: impl FnOnce(Learner<'_>) -> T) -> T {
    let course = host.course.get();
    let mut listed = LISTED.with(ArcRwSignal::clone).get();
    if listed.is_empty() && course.is_listed {
        listed.extend(course.topics().map(|topic| topic.id));
    }
    read(Learner { stored: &storage::setting, listed: &listed, own: &library::known })
}

/// The next thing: after one that has just `ended`, or else for a learner who comes back.
///
/// The calling effect runs again when the course changes, but not when the storage does.
pub fn after(host: Host, ended: Option<Thing>) -> Next {
    with_learner(host, |learner| {
        let thing = learner.next(ended);
        let title = match thing {
            Thing::Lesson(id) => {
                let title =
                    host.course.get().find(id).map_or_else(|| title(thing), |it| titles::term(it).to_owned());
                learner
                    .place_in(id)
                    .map_or_else(|| title.clone(), |(n, all)| say!("next.step", title, n, all))
            }
            _ => title(thing),
        };
        Next { thing, title, fragment: learner.route(thing).to_fragment() }
    })
}

/// A thing's name in the built-in course.
pub fn title(thing: Thing) -> String {
    match thing {
        Thing::Dare(dare) => dare.text(),
        Thing::Puzzle(id) => {
            let title = PUZZLES.iter().find(|drill| drill.id == id).map_or(id, |drill| drill.says());
            say!("next.puzzle", title)
        }
        Thing::Problem(kind) => say!("next.problem", title = kind.title()),
        Thing::Lesson(id) => syllabus::find(id).map_or(id, titles::term).to_owned(),
        Thing::Lab => say!("next.lab").to_owned(),
        Thing::Recap(recap) => match recap.part() {
            Some(part) => say!("recap.of", part = titles::part(part)),
            None => say!("recap.ending").to_owned(),
        },
        Thing::Map => say!("map.title").to_owned(),
    }
}

/// A link to a thing of the path, whose screen then leads on along the path.
pub fn link(thing: Thing) -> El {
    let fragment = thing.route().to_fragment();
    el("a")
        .attr("href", &fragment)
        .on("click", move |_: web_sys::Event| storage::set_of_tab(FOLLOWED, &fragment))
}

/// What follows the Lab, for a learner whom the path or a teacher's course has brought there.
pub fn after_lab(host: Host) -> Option<Next> {
    let (next, lesson) = (after(host, None), Thing::Lesson("constellation"));
    let next = match next.thing {
        Thing::Lab => after(host, Some(Thing::Lab)),
        thing if thing == lesson => next,
        _ if has_led_to(Thing::Lab) => after(host, Some(Thing::Lab)),
        _ => return None,
    };
    (!host.is_embedded).then_some(next)
}

/// Whether the path has this thing.
pub fn is_on_path(host: Host, thing: Thing) -> bool {
    with_learner(host, |learner| learner.path().contains(&thing))
}

/// Whether a thing is done.
pub fn is_done(host: Host, thing: Thing) -> bool {
    with_learner(host, |learner| learner.is_done(thing))
}

/// Whether the path has led this tab to a thing. Otherwise the learner came for its screen, and goes on there.
pub fn has_led_to(thing: Thing) -> bool {
    storage::of_tab(FOLLOWED) == Some(thing.route().to_fragment())
}

/// Whether the button has resumed a lesson at this step.
pub fn has_resumed(lesson: &str, step: usize) -> bool {
    RESUMED.get().is_some_and(|resumed| resumed == (lesson, step))
}

/// How many things of the module or of a listed course are done, and how many it has.
pub fn how_far(host: Host) -> (usize, usize) {
    with_learner(host, |learner| learner.how_far())
}

/// How many of these things are done.
pub fn done_of(host: Host, things: &[Thing]) -> usize {
    with_learner(host, |learner| things.iter().filter(|thing| learner.is_done(**thing)).count())
}

/// Notes that the session is shown, and its lesson if it has one.
pub fn note_session(lesson: Option<&str>) {
    let stored = storage::setting(LAST_LESSON);
    if stored.is_none() || lesson.is_some() && stored.as_deref() != lesson {
        storage::set_setting(LAST_LESSON, lesson.unwrap_or_default());
    }
}

/// Notes whether this tab shows the Lab, which may have a bare address.
pub fn note_lab(is_shown: bool) {
    if is_shown != is_in_lab() && !frame::is_framed() {
        storage::set_of_tab(IN_LAB, if is_shown { "yes" } else { "" });
    }
}

fn is_in_lab() -> bool {
    storage::of_tab(IN_LAB).is_some_and(|flag| !flag.is_empty())
}

/// Whether the visitor has work to go on with. Ask once, when a screen is built: the first dare makes it true.
pub fn is_later_visit(host: Host) -> bool {
    !host.is_embedded && (!form::wants_guided() || with_learner(host, |learner| learner.has_begun()))
}

/// A link to the stored session, if that was left in the Lab. A lesson's is the next thing itself.
pub fn to_lab() -> Option<El> {
    (!form::wants_guided()).then(|| el("a").attr("href", &Route::Lab.to_fragment()).text(say!("next.to-lab")))
}

/// Whether an address opens the front page and not the stored session. `www/start.js` has the same rule.
///
/// A frame, such as a SCORM launch, resumes its session. So does the first visit after a release that noted no last lesson.
pub fn opens_front(link: &str, has_session: bool) -> bool {
    let resumes = match storage::setting(LAST_LESSON).filter(|_| !frame::is_framed()) {
        Some(_) => is_in_lab(),
        None => has_session || !form::wants_guided(),
    };
    link.is_empty() && !resumes && !frame::is_embedded()
}

impl Next {
    /// Goes there; from an embedded page, in a new tab.
    pub fn go(&self, host: Host) {
        storage::set_of_tab(FOLLOWED, &self.thing.route().to_fragment());
        RESUMED.set(match self.thing {
            Thing::Lesson(id) => {
                untrack(|| with_learner(host, |it| it.place_in(id))).map(|(n, _)| (id, n - 1))
            }
            _ => None,
        });
        if host.is_embedded {
            let _ = window().open_with_url(&(address::base() + &self.fragment));
        } else {
            address::go(&self.fragment);
        }
    }

    /// The primary button at an ending: "Up next: TITLE →".
    pub fn button(&self, host: Host) -> El {
        self.plain_button(host).class_by("primary", || true)
    }

    /// The same for a screen that makes it primary once its task is done.
    pub fn plain_button(&self, host: Host) -> El {
        self.labelled(host, &say!("lesson.next-is", what = self.title))
    }

    /// The primary button beside a heading that has the title: "Continue →".
    pub fn continue_button(&self, host: Host) -> El {
        self.named_button(host, say!("next.continue"))
    }

    /// The primary button with another label.
    pub fn named_button(&self, host: Host, label: &str) -> El {
        self.labelled(host, label).class_by("primary", || true)
    }

    fn labelled(&self, host: Host, label: &str) -> El {
        let next = self.clone();
        el::button("to-next", move || next.go(host))
            .text(label)
            .child(el("span").attr("aria-hidden", "true").text(" →"))
    }
}
