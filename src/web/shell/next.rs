//! Determines the next item of the learning path from browser storage and the site's lesson list, and builds
//! the button that opens it.
//!
//! This module does not need a session.

use std::cell::Cell;

use lightcone_app::next::{Learner, PathItem, path};
use lightcone_app::route::Route;
use lightcone_app::storage_keys::{FOLLOWED, IN_LAB, LAST_LESSON};
use lightcone_app::titles;

use crate::kit::double_tap::once;
use crate::kit::el::{self, El, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{frame, restores, storage};
use crate::shell::host::Host;
use crate::shell::{address, form, library};

thread_local! {
    /// The lesson id and step index at which the *Continue* button resumed a lesson, if it did.
    static RESUMED: Cell<Option<(&'static str, usize)>> = const { Cell::new(None) };
    /// Becomes true when the list of a teacher's course has loaded.
    static HAS_LIST: ArcRwSignal<bool> = {
        let has_list = ArcRwSignal::new(false);
        let own = has_list.clone();
        wasm_bindgen_futures::spawn_local(async move {
            if !library::list().await.entries.is_empty() {
                own.set(true);
            }
        });
        has_list
    };
}

/// The next item of the learning path, with its title and URL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Next {
    /// The item of the learning path.
    pub item: PathItem,
    /// The item's title. For a lesson in progress, it includes the step number.
    pub title: String,
    /// The item's URL fragment, including `#`.
    pub fragment: String,
}

fn with_learner<T>(host: Host, read: impl FnOnce(Learner<'_>) -> T) -> T {
    let course = host.course.get();
    // Reading the signal reruns the calling effect when the list arrives.
    let _ = HAS_LIST.with(ArcRwSignal::clone).get();
    let list = library::loaded_list().unwrap_or_default();
    let mut listed = Vec::from_iter(list.entries.iter().map(|entry| entry.id));
    if listed.is_empty() && course.is_listed {
        listed.extend(course.topics().map(|topic| topic.id));
    }
    read(Learner {
        stored: &storage::setting,
        listed: &listed,
        module: list.module.or(course.module),
        own: &library::known,
    })
}

/// Returns the item of the learning path that follows `ended`. If `ended` is `None`, returns the item at
/// which a returning learner should continue.
///
/// The calling effect reruns when the course changes, but not when storage does.
pub(crate) fn after(host: Host, ended: Option<PathItem>) -> Next {
    with_learner(host, |learner| {
        let item = learner.next(ended);
        let title = match item {
            PathItem::Lesson(id) => {
                let title =
                    host.course.get().find(id).map_or_else(|| item.title(), |it| titles::term(it).to_owned());
                learner
                    .progress_in(id)
                    .map_or_else(|| title.clone(), |(n, all)| say!("next.step", title, n, all))
            }
            _ => item.title(),
        };
        Next { item, title, fragment: address::of(&learner.route(item)) }
    })
}

/// Returns the URL fragment of an item's open task.
pub(crate) fn fragment(host: Host, item: PathItem) -> String {
    address::of(&untrack(|| with_learner(host, |learner| learner.route(item))))
}

/// Builds a link to an item's open task. The click is recorded, so that the item's screen then continues along the
/// path.
pub(crate) fn link(host: Host, item: PathItem) -> El {
    let href = move || {
        storage::track_results();
        storage::track_other_tabs();
        restores::track();
        Some(fragment(host, item))
    };
    let note = move |_: web_sys::Event| storage::set_setting(&FOLLOWED, &item.route().to_fragment());
    el("a").attr_by("href", href).on("click", note)
}

/// Returns the item after the Lab, if the learner reached the Lab through the learning path or a teacher's
/// course.
pub(crate) fn after_lab(host: Host) -> Option<Next> {
    let (next, lesson) = (after(host, None), PathItem::Lesson("constellation"));
    let next = match next.item {
        PathItem::Lab => after(host, Some(PathItem::Lab)),
        thing if thing == lesson => next,
        _ if has_led_to(PathItem::Lab) => after(host, Some(PathItem::Lab)),
        _ => return None,
    };
    (!host.is_embedded).then_some(next)
}

/// Returns whether the learning path contains this item.
pub(crate) fn is_on_path(host: Host, item: PathItem) -> bool {
    with_learner(host, |learner| learner.path().contains(&item))
}

/// Returns whether the learner has reached the end of this item, possibly by skipping its tasks.
pub(crate) fn is_done(host: Host, item: PathItem) -> bool {
    with_learner(host, |learner| learner.is_done(item))
}

/// Returns whether the learner opened `item` by following the learning path in this tab. If they opened its
/// screen directly instead, they should continue within that screen rather than along the path.
///
/// An activity that a teacher has assigned always continues along the path, however it was opened.
pub(crate) fn has_led_to(item: PathItem) -> bool {
    let marker = library::loaded_list().and_then(|list| list.module);
    let parts = marker.map_or_else(Vec::new, |marker| path::assigned(marker, &|_| false));
    let is_assigned = parts.iter().any(|part| part.items.contains(&item));
    is_assigned || storage::setting(&FOLLOWED) == Some(item.route().to_fragment())
}

/// Returns whether the *Continue* button resumed `lesson` at `step`.
pub(crate) fn has_resumed(lesson: &str, step: usize) -> bool {
    RESUMED.get().is_some_and(|resumed| resumed == (lesson, step))
}

/// Returns whether the learner has opened a lesson or finished any activity on the learning path.
pub(crate) fn has_begun(host: Host) -> bool {
    with_learner(host, |learner| learner.has_begun())
}

/// Records that the session has been shown, and its current lesson if it has one.
pub(crate) fn note_session(lesson: Option<&str>) {
    let stored = storage::setting(&LAST_LESSON);
    if stored.is_none() || lesson.is_some() && stored.as_deref() != lesson {
        storage::set_setting(&LAST_LESSON, lesson.unwrap_or_default());
    }
}

/// Records whether this tab is showing the Lab, which cannot always be seen from the URL.
pub(crate) fn note_lab(is_shown: bool) {
    if is_shown != is_in_lab() && !frame::is_framed() {
        storage::set_setting(&IN_LAB, if is_shown { "yes" } else { "" });
    }
}

fn is_in_lab() -> bool {
    storage::setting(&IN_LAB).is_some_and(|flag| !flag.is_empty())
}

/// Returns whether the visitor has earlier work to continue. Call this only once, when a screen is built,
/// because even a new visitor's first front-page task (dare) makes it true.
pub(crate) fn is_later_visit(host: Host) -> bool {
    !host.is_embedded && (!form::wants_guided() || has_begun(host))
}

/// Builds a link back to the Lab, if that is where the visitor left off. A visitor who left off in a lesson
/// needs no such link, because the learning path already resumes that lesson.
pub(crate) fn to_lab() -> Option<El> {
    (!form::wants_guided()).then(|| el("a").attr("href", &address::of(&Route::Lab)).text(say!("next.to-lab")))
}

/// Returns whether loading the page with the URL fragment `link` shows the front page rather than resuming
/// the stored session. `www/start.js` has the same rule.
///
/// The session is resumed inside an iframe, such as a SCORM launch. It is also resumed if it was saved by an
/// older release that did not record the last lesson.
pub(crate) fn opens_front(link: &str, has_session: bool) -> bool {
    let resumes = match storage::setting(&LAST_LESSON).filter(|_| !frame::is_framed()) {
        Some(_) => is_in_lab(),
        None => has_session || !form::wants_guided(),
    };
    link.is_empty() && !resumes && !frame::is_embedded()
}

impl Next {
    /// Navigates to this item. An embedded page opens it in a new tab.
    pub(crate) fn go(&self, host: Host) {
        storage::set_setting(&FOLLOWED, &self.item.route().to_fragment());
        RESUMED.set(match self.item {
            PathItem::Lesson(id) => {
                untrack(|| with_learner(host, |it| it.progress_in(id))).map(|(n, _)| (id, n - 1))
            }
            _ => None,
        });
        if host.is_embedded {
            let _ = window().open_with_url(&address::in_new_tab(&self.fragment));
        } else {
            address::go(&self.fragment);
        }
    }

    /// Builds the primary button "Up next: TITLE →" for the end of an activity.
    pub(crate) fn button(&self, host: Host) -> El {
        self.plain_button(host).class_by("primary", || true)
    }

    /// Builds the "Up next" button without the primary style, for screens that add that style once their task
    /// is done.
    pub(crate) fn plain_button(&self, host: Host) -> El {
        self.labelled(host, &say!("lesson.next-is", what = self.title))
    }

    /// Builds the primary button "Continue →", for use beside a heading that already shows the item's title.
    pub(crate) fn continue_button(&self, host: Host) -> El {
        self.named_button(host, say!("next.continue"))
    }

    /// Builds a primary button with a custom `label` that opens this item.
    pub(crate) fn named_button(&self, host: Host, label: &str) -> El {
        self.labelled(host, label).class_by("primary", || true)
    }

    fn labelled(&self, host: Host, label: &str) -> El {
        let next = self.clone();
        once(el::button("to-next", move || next.go(host)))
            .text(label)
            .child(el("span").attr("aria-hidden", "true").text(" →"))
    }
}
