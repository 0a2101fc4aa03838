//! The view of an open exercise, which connects its [`Editor`] to the browser's storage and the judge's worker.

mod aids;
mod answer;
mod code;
mod list;
mod onward;
mod run;

use std::rc::Rc;
use std::time::Duration;

use lightcone_app::exercise::{CodeOrigin, Editor, Status, Storage, Version};
use lightcone_app::route::Route;
use lightcone_app::storage_keys::{CODE, Key};
use lightcone_exercises::{Answer, Ask, Task};
use wasm_bindgen_futures::spawn_local;

use self::list::name;
pub(crate) use self::list::{marked, open, sheet};
use crate::kit::double_tap::FirstTap;
use crate::kit::el::{El, el, follow};
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::versions::SavedText;
use crate::kit::words::say;
use crate::kit::{judge, scorm, storage};
use crate::session::page::Page;
use crate::shell::address;

/// Delay between the last keystroke and checking the code.
const PAUSE: Duration = Duration::from_millis(200);

/// The element ID of the open exercise's heading.
const HEADING: &str = "write-heading";

/// The browser's storage, with the exercise's own text.
struct Browser(SavedText);

impl Storage for Browser {
    fn get(&self, key: &Key) -> Option<String> {
        storage::setting(key)
    }

    fn set(&mut self, key: &Key, value: &str) {
        storage::set_setting(key, value);
    }

    fn load_code(&mut self) -> Option<String> {
        self.0.load()
    }

    fn save_code(&mut self, text: &str) {
        self.0.save(text);
    }

    fn keep_version(&mut self, text: &str) {
        permit(Replacement::ExerciseCode(&self.0.key(), text));
    }

    fn versions(&self) -> Vec<String> {
        self.0.versions().into_iter().map(|(_, text)| text).collect()
    }

    fn is_scorm(&self) -> bool {
        scorm::is_package()
    }
}

/// The view's state. Copies of this handle share it.
#[derive(Clone, Copy)]
struct OpenExercise {
    page: Page,
    editor: RwSignal<Editor>,
    saved: SavedText,
    // Copies of the editor's parts, so that a keystroke rebuilds only the views that it changes.
    task: RwSignal<Option<Task>>,
    text: RwSignal<String>,
    origin: RwSignal<CodeOrigin>,
    status: RwSignal<Status>,
    is_stale: RwSignal<bool>,
    /// Whether a narrow window hides the task to make room for the editor.
    is_task_folded: RwSignal<bool>,
    /// The number of hints revealed.
    hints: RwSignal<usize>,
    /// Whether the learner has closed the revealed hints.
    are_hints_closed: RwSignal<bool>,
    /// Whether the learner is being asked to confirm that they want to see the solution.
    is_confirming: RwSignal<bool>,
    /// The tap that asked for the solution.
    hint_tap: FirstTap,
}

/// Builds a self-contained view of the exercise `id`. `linked` is the code from a shared link, if one was
/// opened.
fn exercise(page: Page, id: &str, linked: Option<String>) -> El {
    let has_link = linked.is_some();
    let editor = Editor::new(id, linked.clone());
    let writing = OpenExercise {
        page,
        saved: SavedText::new(CODE.of(id)),
        task: RwSignal::new(None),
        text: RwSignal::new(String::new()),
        origin: RwSignal::new(editor.origin()),
        status: RwSignal::new(Status::Loading),
        is_stale: RwSignal::new(false),
        is_task_folded: RwSignal::new(false),
        hints: RwSignal::new(0),
        are_hints_closed: RwSignal::new(false),
        is_confirming: RwSignal::new(false),
        hint_tap: FirstTap::new(),
        editor: RwSignal::new(editor),
    };
    writing.load();
    if has_link && !page.is_embedded {
        writing.keep_address(linked);
    }
    on_cleanup(move || writing.judge_after_closing());
    let show_own = move |text: String| writing.change(&|editor, storage| editor.edit(text.clone(), storage));
    let name = name(id);
    let title = move || if writing.task.with(Option::is_some) { name.to_owned() } else { String::new() };
    let heading = el("div")
        .class("write-head")
        .child(el("h3").attrs(&[("id", HEADING), ("tabindex", "-1")]).text(name))
        .child(writing.task_toggle())
        .shows(move || Vec::from_iter(writing.skip_button()));
    el("section")
        .class("write")
        .class_by("is-folded", move || writing.is_task_folded.get())
        .attr_by("aria-label", move || Some(title()))
        .child(heading)
        .child(writing.task().class("task"))
        .maybe(has_link.then(|| writing.choice()))
        .shows(writing.saved.view(Rc::new(show_own)))
        .child(
            el("div")
                .class("panes")
                .child(el("div").class("text").child(writing.code_field()))
                .child(writing.answer())
                .child(writing.hints())
                .child(writing.aids()),
        )
}

impl OpenExercise {
    fn id(self) -> String {
        self.editor.with_untracked(|editor| editor.id().to_owned())
    }

    /// Keeps the `linked` code in the URL only while it is shown, so that a reload shows the learner's edits.
    fn keep_address(self, linked: Option<String>) {
        let mut shown = CodeOrigin::Linked;
        follow(move || {
            let origin = self.origin.get();
            if std::mem::replace(&mut shown, origin) != origin {
                let code = linked.clone().filter(|_| origin == CodeOrigin::Linked);
                address::write(&Route::Exercise(self.id(), code), true);
            }
        });
    }

    fn has_passed(self) -> bool {
        self.status.with(Status::has_passed)
    }

    /// Calls `using` with the editor and updates the view. Returns `None` if the view no longer exists.
    fn update<T>(self, using: impl FnOnce(&mut Editor, &mut dyn Storage) -> T) -> Option<T> {
        // A write to storage notifies views that read the editor, so it must not be borrowed meanwhile.
        let mut editor = self.editor.try_get_untracked()?;
        let result = using(&mut editor, &mut Browser(self.saved));
        self.publish(editor);
        Some(result)
    }

    fn publish(self, editor: Editor) {
        set_if_changed(self.task, editor.task().cloned());
        set_if_changed(self.text, editor.text().to_owned());
        set_if_changed(self.origin, editor.origin());
        set_if_changed(self.status, editor.status().clone());
        set_if_changed(self.is_stale, editor.is_stale());
        self.editor.set(editor);
    }

    /// Makes a change to the code, and checks that after a pause.
    fn change(self, change: &dyn Fn(&mut Editor, &mut dyn Storage)) {
        self.update(|editor, storage| {
            let before = editor.version();
            change(editor, storage);
            let version = editor.version();
            if version != before {
                set_timeout(move || self.judge(version), PAUSE);
            }
        });
    }

    /// Fetches the exercise, and runs the first check.
    fn load(self) {
        let asked = Ask { exercise: self.id(), text: None };
        spawn_local(async move {
            let task = match judge::ask(&asked).await {
                Ok(Answer::Task(task)) => Ok(task),
                Ok(Answer::Judged(_)) => return,
                Ok(Answer::Unknown) => Err(say!("write.unknown", id = asked.exercise)),
                Err(why) => Err(why),
            };
            let has_task = task.is_ok();
            self.update(|editor, storage| editor.load(task, storage));
            if has_task {
                self.judge_now();
            }
        });
    }

    fn judge_now(self) {
        let version = self.update(|editor, _| {
            editor.cancel_checks();
            editor.version()
        });
        if let Some(version) = version {
            self.judge(version);
        }
    }

    /// Sends the code to the judge, unless it has been edited since `version`.
    fn judge(self, version: Version) {
        let Some(asked) = self.update(|editor, _| editor.begin_check(version)).flatten() else { return };
        spawn_local(async move {
            let reply = match judge::ask(&asked).await {
                Ok(Answer::Judged(report)) => Ok(report),
                Ok(Answer::Task(_) | Answer::Unknown) => return,
                Err(why) => Err(why),
            };
            self.note_solved(
                self.update(|editor, storage| editor.finish_check(version, reply, storage)).flatten(),
            );
        });
    }

    /// Checks the code of a view that is closing before it got a verdict, so that a pass still counts.
    fn judge_after_closing(self) {
        let Some(mut editor) = self.editor.try_get_untracked() else { return };
        if editor.task().is_none() || !editor.is_stale() && editor.status().report().is_some() {
            return;
        }
        let version = editor.version();
        let Some(asked) = editor.begin_check(version) else { return };
        spawn_local(async move {
            if let Ok(Answer::Judged(report)) = ask_in_background(&asked).await {
                self.note_solved(editor.finish_check(version, Ok(report), &mut Browser(self.saved)));
            }
        });
    }

    fn note_solved(self, id: Option<&'static str>) {
        let Some(id) = id else { return };
        self.page.solved.update(|solved| {
            if !solved.contains(&id) {
                solved.push(id);
            }
        });
    }
}

/// Asks the judge, but gives way to every other request, and starts again after being cancelled by one.
async fn ask_in_background(asked: &Ask) -> Result<Answer, String> {
    loop {
        judge::when_free().await;
        match judge::ask(asked).await {
            Err(why) if why == say!("write.overtaken") => {}
            answer => return answer,
        }
    }
}

fn set_if_changed<T: PartialEq + Send + Sync + 'static>(signal: RwSignal<T>, value: T) {
    if signal.with_untracked(|old| *old != value) {
        signal.set(value);
    }
}
