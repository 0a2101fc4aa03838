//! The editor of a run's program, and what is wrong with the text or the run.
//!
//! A moment after the last key the text becomes the run's, unless it has a mistake: then the last good run stays.

use std::time::Duration;

use lightcone_app::subject::Subject;
use lightcone_app::submission::SubmissionView;
use lightcone_app::{Model, debugger, screen};
use lightcone_course::scenes::sandbox;
use lightcone_exercises::Mistake;
use wasm_bindgen_futures::spawn_local;

use super::{own_run, reference, submission};
use crate::kit::code_field::{self, CodeField, scroll};
use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, drafts, interpreter, judge};
use crate::session::code::exercise::in_words;
use crate::session::page::Page;

/// How long nothing must be typed before the text runs.
const PAUSE: Duration = Duration::from_millis(120);

/// How long nothing must be typed before the worker reads the text, so that it is done when the pause ends.
const PAUSE_TO_READ: Duration = Duration::from_millis(15);

/// Why the run is not that of the text.
#[derive(Clone, PartialEq)]
enum Obstacle {
    Loading,
    Mistake(Mistake),
    /// The interpreter gave no answer: why, in a sentence without its end.
    Unloaded(String),
}

/// An editor that is open. Copies are the same.
#[derive(Clone, Copy)]
pub struct Editor {
    page: Page,
    /// Where its texts are stored; `None` if it is read only.
    place: StoredValue<Option<String>>,
    /// The text on screen.
    pub text: RwSignal<String>,
    /// The text of the run.
    running: RwSignal<String>,
    obstacle: RwSignal<Option<Obstacle>>,
    /// Counts the texts, so that an old answer is known.
    version: StoredValue<u32>,
    /// Notifies when a text replaces the one on screen.
    replaced: RwSignal<()>,
}

/// Where the texts of the present editor are stored; `None` where nothing is edited.
pub fn place(page: Page, model: &Model) -> Option<String> {
    if let Subject::Sandbox { .. } = Subject::of(model) {
        return (!page.is_embedded || page.opened_from.with(String::is_empty)).then(|| super::ID.to_owned());
    }
    model.text_to_mend().map(|_| format!("{}/{}", model.lesson_id(), model.guide().step_id()))
}

impl Editor {
    /// Opens the text that was left here, or else the run's.
    pub fn new(page: Page) -> Self {
        let own = page.read(|model| place(page, model));
        let running = page.read(|model| model.program().unwrap_or_default().to_owned());
        // A lecture shows the mistake, and not the lecturer's solution.
        let is_lecture = untrack(|| page.is_lecture());
        let left = own.as_deref().filter(|_| !is_lecture).and_then(drafts::last);
        let text = left.unwrap_or_else(|| running.clone());
        let is_sandbox = own.as_deref() == Some(super::ID);
        if is_sandbox {
            // The text of a restored session may be in no draft, and has to outlast a visit to a lesson.
            drafts::open(super::ID, &text);
        }
        let editor = Self {
            page,
            place: StoredValue::new(own.clone()),
            text: RwSignal::new(text),
            running: RwSignal::new(running),
            obstacle: RwSignal::new(None),
            version: StoredValue::new(0),
            replaced: RwSignal::new(()),
        };
        follow(move || {
            let running = editor.running.get();
            if !is_sandbox {
                own_run::lend();
            } else if !own_run::is_foreign() || editor.text.with_untracked(|text| *text == running) {
                own_run::keep(&running);
            }
        });
        editor.take_up();
        follow(move || {
            page.is_program_stale
                .set(editor.obstacle.with(|obstacle| matches!(obstacle, Some(Obstacle::Mistake(_)))));
        });
        on_cleanup(move || _ = page.is_program_stale.try_set(false));
        // A link, a step or a shown solution brings another text.
        let brought =
            page.part(move |model| model.program().filter(|_| place(page, model) == own).map(str::to_owned));
        follow(move || {
            if let Some(text) = brought.get().filter(|text| editor.running.with_untracked(|it| it != text)) {
                editor.running.set(text.clone());
                editor.show(text);
                editor.take_up();
            }
        });
        // A link may bring the run's own text, while the editor has one with a mistake.
        follow(move || {
            page.opened_from.track();
            let linked = is_sandbox.then(|| drafts::last(super::ID)).flatten();
            if let Some(text) = linked.filter(|text| editor.text.with_untracked(|it| it != text)) {
                editor.running.set(page.read(|model| model.program().unwrap_or_default().to_owned()));
                editor.set(text);
                editor.take_up();
            }
        });
        editor
    }

    /// Opens another text with a run of its own. What was typed stays among the drafts.
    pub fn open(self, text: String) {
        self.show(text);
        self.run(true);
    }

    fn show(self, text: String) {
        self.place.with_value(|place| place.iter().for_each(|place| drafts::open(place, &text)));
        self.set(text);
        self.replaced.notify();
    }

    fn set(self, text: String) {
        self.text.set(text);
        self.version.update_value(|version| *version = version.wrapping_add(1));
    }

    /// Runs a text that was not typed, unless the run on screen is its run already.
    fn take_up(self) {
        let text = self.text.get_untracked();
        let is_other = self.running.with_untracked(|running| *running != text);
        if is_other || !interpreter::is_admitted(&text) {
            self.obstacle.set(Some(Obstacle::Loading));
            return self.run(is_other);
        }
        // A link may hold a text with a mistake.
        self.obstacle.set(sandbox::check(&text).err().map(Obstacle::Mistake));
    }

    fn try_again(self) {
        interpreter::forget_failure();
        self.obstacle.set(Some(Obstacle::Loading));
        let (version, text) = (Some(self.version.get_value()), self.text.get_untracked());
        spawn_local(async move {
            let is_reopened = super::follow_again(self.page, &text).await;
            match self.version.try_get_value() == version {
                true if is_reopened => self.take_up(),
                true => self.run(false),
                false => {}
            }
        });
    }

    fn typed(self, text: String) {
        self.place.with_value(|place| place.iter().for_each(|place| drafts::keep(place, &text)));
        self.set(text);
        if self.page.read(|model| model.submitted().is_some()) {
            self.page.change(Model::stop_submission);
        }
        let version = Some(self.version.get_value());
        let run = move || {
            if self.version.try_get_value() == version {
                self.run(false);
            }
        };
        set_timeout(run, PAUSE);
        spawn_local(async move {
            crate::kit::texts::rest(PAUSE_TO_READ).await;
            judge::when_free().await;
            if self.version.try_get_value() == version {
                interpreter::read_ahead(&self.text.get_untracked()).await;
            }
        });
    }

    /// Makes the text the run's, unless another has come by then. A fresh run has no settings and no acts.
    fn run(self, is_fresh: bool) {
        self.run_then(is_fresh, |_| {});
    }

    /// Runs the text at once, and submits it if it has a workload.
    pub(super) fn submit(self) {
        self.run_then(false, Model::submit);
    }

    /// Whether the text on screen is not the run's.
    pub(super) fn has_obstacle(self) -> bool {
        self.obstacle.with(Option::is_some)
    }

    fn run_then(self, is_fresh: bool, then: fn(&mut Model)) {
        let (version, text) = (Some(self.version.get_value()), self.text.get_untracked());
        spawn_local(async move {
            let admitted = interpreter::admitting(|| sandbox::check(&text)).await;
            if self.version.try_get_value() != version {
                return;
            }
            let obstacle = match admitted {
                Ok(checked) => checked.err().map(Obstacle::Mistake),
                Err(why) => Some(Obstacle::Unloaded(why)),
            };
            if obstacle.is_none() {
                self.page.change(|model| {
                    debugger::run_edited(model, &text, is_fresh);
                    then(model);
                });
                self.running.set(self.page.read(|model| model.program().unwrap_or_default().to_owned()));
            }
            let has_mistake = matches!(obstacle, Some(Obstacle::Mistake(_)));
            self.obstacle.set(obstacle);
            if has_mistake && self.place.with_value(|place| place.as_deref() == Some(super::ID)) {
                self.restore_own_run().await;
            }
        });
    }

    /// Replaces a run that a lesson has left in the sandbox.
    async fn restore_own_run(self) {
        let before = self.running.get_untracked();
        let Some(text) = own_run::replacement(&before) else { return };
        if interpreter::admit(&text).await.is_ok() && self.running.try_get_untracked() == Some(before) {
            self.page.change(|model| model.run_program(&text, true));
            self.running.set(text);
        }
    }

    /// The text in its frame, and below it the verdict. While it `is_folded`, only the marked lines are in sight.
    pub fn view(self, is_folded: RwSignal<bool>) -> [El; 5] {
        // A workload's own verdict has no line, and is the picture's caption.
        let failure = self.page.slow_part(|model| {
            let failure = debugger::failure(model);
            failure.filter(|it| it.line > 0 || model.workload().is_none())
        });
        let of_step = self.page.part(|model| screen::step_lines(model).filter(|_| !debugger::is_open(model)));
        let is_read_only = self.place.with_value(Option::is_none);
        let wrong = Memo::new(move || match self.obstacle.get() {
            Some(Obstacle::Mistake(mistake)) => Some(mistake),
            Some(_) => None,
            // A step that shows no code cites no line.
            None if is_read_only && is_folded.get() && of_step.with(Option::is_none) => None,
            // A failure has a line, and no letter to underline.
            None => failure.get().map(|failure| Mistake { column: 0, ..failure }),
        });
        let marked = move || {
            of_step
                .with(|step| self.text.with(|text| step.as_ref().map(|step| step.marked_in(text))))
                .unwrap_or_default()
        };
        let excerpt = move || {
            let lines = self.text.with(|text| screen::excerpt(text, &marked()));
            let is_shown = is_read_only && is_folded.get() && !lines.is_empty();
            is_shown.then(|| code_field::excerpt(&lines))
        };
        let field = CodeField {
            text: self.text,
            mistakes: Box::new(move || {
                self.obstacle.track();
                Vec::from_iter(wrong.get())
            }),
            marked: Box::new(marked),
            is_read_only,
            typed: Box::new(move |text| self.typed(text)),
            now: Box::new(move || self.submit()),
        }
        .view();
        if !is_read_only {
            reference::complete_in(&field);
        }
        let frame = el("div")
            .class("program-text")
            .class_by("is-folded", move || is_folded.get())
            .has_by("hidden", move || is_read_only && is_folded.get())
            .child(field.clone());
        self.follow_debugger(&field, is_folded);
        let of_lesson = field.clone();
        // A lecture's solution replaces the text, and the room is to see the mended lines.
        let is_revealed = self.page.part(move |model| self.page.is_lecture() && !model.is_asking());
        follow(move || {
            is_folded.track();
            self.replaced.track();
            is_revealed.with(|_| ());
            // Typing may close the debugger, and must not scroll away from the caret.
            if let Some(step) = of_step.get().filter(|_| !has_focus(&of_lesson)) {
                scroll(&of_lesson, step.first);
            }
        });
        let submitted = submission::view(self.page);
        [
            submission::brief(self.page, &field),
            el("div").class("program-excerpt").shows(move || excerpt().into_iter().collect()),
            frame,
            self.verdict(wrong, submitted, &field, is_folded),
            submission::controls(self.page, self, submitted),
        ]
    }

    /// Marks the lines of the debugger's turn, and unfolds the text while the debugger is open.
    fn follow_debugger(self, field: &El, is_folded: RwSignal<bool>) {
        let marks = self.page.slow_part(move |model| self.text.with(|text| debugger::marks(model, text)));
        let selection = self.page.part(|model| model.view.selection);
        let editor = field.clone();
        follow(move || {
            // Two turns may run the same lines, and the learner may have scrolled away from them.
            selection.with(|_| ());
            let marks = marks.get().unwrap_or_default();
            code_field::mark_run(&editor, &marks);
            // The marks return after an edit, and must not scroll away from the caret.
            if !has_focus(&editor) {
                code_field::scroll_to_lines(&editor, marks.in_handler);
            }
        });
        let found = self.page.part(|model| {
            screen::chosen_sentence(model).filter(|_| !debugger::is_open(model))?;
            sandbox::failure(model.engine()).map(|(_, failure)| failure.line)
        });
        let editor = field.clone();
        follow(move || found.get().into_iter().for_each(|line| scroll(&editor, line)));
        let (is_open, editor, mut was_folded) = (self.page.part(debugger::is_open), field.clone(), None);
        follow(move || {
            if is_open.get() {
                was_folded = was_folded.or(Some(is_folded.get_untracked()));
                is_folded.set(false);
            } else if let Some(was_folded) = was_folded.take() {
                // In one column the editor leaves its dock, perhaps while the learner types.
                if has_focus(&editor) { dom::reveal(editor.raw().clone()) } else { is_folded.set(was_folded) }
            }
        });
    }

    fn verdict(
        self,
        wrong: Memo<Option<Mistake>>,
        submitted: Memo<Option<SubmissionView>>,
        field: &El,
        is_folded: RwSignal<bool>,
    ) -> El {
        let (page, field) = (self.page, field.clone());
        let has_held = page.slow_part(screen::has_held);
        let obstacle = Memo::new(move || self.obstacle.get());
        let review = Memo::new(move || {
            self.running.track();
            let is_own = page.read(|model| Subject::of(model).own_program().is_some())
                || self.place.with_value(Option::is_some);
            (is_own && obstacle.with(Option::is_none))
                .then(|| page.read(|model| sandbox::Review::of(&model.spec())))
        });
        let says = move || {
            let line = |class: &str, text: &str| el("p").class(class).children(in_words(text));
            let located = |class: &str, Mistake { line: n, what, help, .. }: Mistake| {
                let field = field.clone();
                let show = move || {
                    is_folded.set(false);
                    let field = field.clone();
                    // After the step's own lines have been scrolled to.
                    dom::when_settled(move || scroll(&field, n));
                };
                let place = button("link", show).text(&say!("sandbox.line", n));
                let says = el("p").class(class).maybe((n > 0).then_some(place)).text(" ");
                vec![says.children(in_words(&what)), line("help", &help)]
            };
            let mut all = match (obstacle.get(), wrong.get()) {
                (Some(Obstacle::Loading), _) => vec![line("", say!("sandbox.loading"))],
                (Some(Obstacle::Unloaded(why)), _) => {
                    let says = line("broken", &say!("sandbox.unloaded", why));
                    vec![says, button("", move || self.try_again()).text(say!("write.again"))]
                }
                (obstacle, Some(mistake)) => {
                    let mut says = located("broken", mistake);
                    let stays = obstacle.is_some() && !self.running.with(|text| own_run::is_blank(text));
                    says.push(line("help", if stays { say!("sandbox.stays") } else { "" }));
                    says
                }
                (_, None) => Vec::from_iter(has_held.get().then(|| line("kept", say!("sandbox.held")))),
            };
            all.extend(
                submitted
                    .get()
                    .filter(|_| obstacle.with(Option::is_none))
                    .into_iter()
                    .flat_map(submission::verdict),
            );
            if let Some(review) = review.get() {
                let missing = review.missing_assertion().filter(|_| {
                    page.read(|model| {
                        Subject::of(model).own_program().is_some() && model.workload().is_none()
                    })
                });
                all.extend(review.failed_tests.into_iter().flat_map(|test| located("broken", test)));
                all.extend(missing.into_iter().chain(review.warnings).flat_map(|it| located("warns", it)));
            }
            all
        };
        let survived = super::judging::survived(page);
        el("div")
            .class("program-verdict")
            .attrs(&[("role", "status"), ("aria-label", say!("sandbox.verdict"))])
            .shows(says)
            .shows(super::judging::status(page))
            .shows(move || if obstacle.with(Option::is_some) { Vec::new() } else { survived() })
            .shows(self.kept_faults())
    }

    /// Says that the sandbox's run is a counterexample's, and leads back to the run before.
    fn kept_faults(self) -> impl Fn() -> Vec<El> {
        let is_kept = self.page.part(|model| {
            Subject::of(model).own_program().is_some() && model.is_guided() && model.shows_search_result()
        });
        let leave = move || {
            self.page.change(Model::leave_counterexample);
            self.run(false);
        };
        move || {
            Vec::from_iter(is_kept.get().then(|| {
                let says = el("p").class("help").text(say!("sandbox.faults-stay")).text(" ");
                says.child(button("link", leave).text(say!("sandbox.drop-faults")))
            }))
        }
    }
}

fn has_focus(field: &El) -> bool {
    field.raw().matches(":focus-within") == Ok(true)
}
