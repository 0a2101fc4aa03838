//! The program editor, with the errors in the source code and the failures of its run.
//!
//! The program runs shortly after the last keystroke. If it has an error, the last valid run stays on screen.

use std::time::Duration;

use lightcone_app::subject::Subject;
use lightcone_app::submission::SubmissionView;
use lightcone_app::{Model, debugger, screen, unrun};
use lightcone_course::scenes::sandbox;
use lightcone_exercises::SourceError;
use wasm_bindgen_futures::spawn_local;

use super::{own_run, reference, submission};
use crate::kit::code_field::{self, CodeField, scroll};
use crate::kit::el::{El, button, el, follow, with_inline_code};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::words::say;
use crate::kit::{dom, drafts, interpreter, judge};
use crate::session::page::Page;

/// The delay between the last keystroke and running the program.
const RUN_DELAY: Duration = Duration::from_millis(120);

/// The delay between the last keystroke and the worker's check of the program. It is short so that the check
/// finishes before the program runs.
const CHECK_DELAY: Duration = Duration::from_millis(15);

/// The reason why the program in the editor is not running.
#[derive(Clone, PartialEq)]
enum Obstacle {
    Loading,
    Mistake(SourceError),
    /// The interpreter did not respond. Holds the reason, as a sentence without a full stop.
    Unloaded(String),
}

/// A handle to an open program editor. Copies of this handle share state.
#[derive(Clone, Copy)]
pub(super) struct Editor {
    page: Page,
    /// The key under which the editor's drafts are stored, or `None` if the editor is read-only.
    draft_key: StoredValue<Option<String>>,
    /// The source code shown in the editor.
    pub text: RwSignal<String>,
    /// The source code of the program that is running.
    running: RwSignal<String>,
    obstacle: RwSignal<Option<Obstacle>>,
    /// A counter that increases with each edit, used to detect outdated asynchronous results.
    version: StoredValue<u32>,
    /// A signal that fires when another program replaces the one in the editor.
    replaced: RwSignal<()>,
}

/// Returns the key under which the current editor's drafts are stored, or `None` if nothing is editable.
pub(super) fn draft_key(page: Page, model: &Model) -> Option<String> {
    if let Subject::Sandbox { .. } = Subject::of(model) {
        return (!page.is_embedded || page.opened_from.with(String::is_empty)).then(|| super::ID.to_owned());
    }
    model.text_to_mend().map(|_| format!("{}/{}", model.lesson_id(), model.guide().step_id()))
}

impl Editor {
    /// Creates an editor that shows the last saved draft, or the running program if there is no draft.
    pub(super) fn new(page: Page) -> Self {
        let own = page.read(|model| draft_key(page, model));
        let running = page.read(|model| model.program().unwrap_or_default().to_owned());
        // Lecture mode shows the faulty program, not the lecturer's saved solution.
        let is_lecture = untrack(|| page.is_lecture());
        let left = own.as_deref().filter(|_| !is_lecture).and_then(drafts::last);
        let text = left.unwrap_or_else(|| unrun::text_of(&running).to_owned());
        let is_sandbox = own.as_deref() == Some(super::ID);
        if is_sandbox {
            // A restored session's program may not be saved as a draft yet, and must survive a visit to a
            // lesson.
            drafts::open(super::ID, &text);
        }
        let editor = Self {
            page,
            draft_key: StoredValue::new(own.clone()),
            text: RwSignal::new(text),
            running: RwSignal::new(running),
            obstacle: RwSignal::new(None),
            version: StoredValue::new(0),
            replaced: RwSignal::new(()),
        };
        super::TYPED.set(Some(editor.text));
        follow(move || {
            let running = editor.running.get();
            if !is_sandbox {
                own_run::mark_foreign();
            } else if !own_run::is_foreign() || editor.text.with_untracked(|text| *text == running) {
                own_run::record(&running);
            }
        });
        editor.run_loaded();
        follow(move || {
            page.is_program_stale
                .set(editor.obstacle.with(|obstacle| matches!(obstacle, Some(Obstacle::Mistake(_)))));
        });
        on_cleanup(move || _ = page.is_program_stale.try_set(false));
        // A link, a lesson step or a revealed solution can load another program.
        let brought = page
            .part(move |model| model.program().filter(|_| draft_key(page, model) == own).map(str::to_owned));
        follow(move || {
            if let Some(text) = brought.get().filter(|text| editor.running.with_untracked(|it| it != text)) {
                editor.running.set(text.clone());
                editor.show(unrun::text_of(&text).to_owned());
                editor.run_loaded();
            }
        });
        // A link may load the program that is already running, while the editor holds one with an error.
        follow(move || {
            page.opened_from.track();
            let linked = is_sandbox.then(|| drafts::last(super::ID)).flatten();
            if let Some(text) = linked.filter(|text| editor.text.with_untracked(|it| it != text)) {
                editor.running.set(page.read(|model| model.program().unwrap_or_default().to_owned()));
                editor.set(text);
                editor.run_loaded();
            }
        });
        editor
    }

    /// Opens another program and starts a fresh run. The previously typed code remains among the drafts.
    pub(super) fn open(self, text: String) {
        self.show(text);
        self.run(true);
    }

    fn show(self, text: String) {
        if let Some(editor_id) = &self.draft_key.get_value() {
            permit(Replacement::OpenProgram { editor_id, new: &text });
        }
        self.set(text);
        self.replaced.notify();
    }

    fn set(self, text: String) {
        self.text.set(text);
        self.version.update_value(|version| *version = version.wrapping_add(1));
    }

    /// Runs a program that was loaded rather than typed, unless it is already running.
    fn run_loaded(self) {
        let text = self.text.get_untracked();
        let is_other = self.running.with_untracked(|running| *running != text);
        if is_other || !interpreter::is_admitted(&text) {
            self.obstacle.set(Some(Obstacle::Loading));
            return self.run(is_other);
        }
        // A link may contain a program with an error.
        self.obstacle.set(sandbox::check(&text).err().map(Obstacle::Mistake));
    }

    fn try_again(self) {
        interpreter::forget_failure();
        self.obstacle.set(Some(Obstacle::Loading));
        let (version, text) = (Some(self.version.get_value()), self.text.get_untracked());
        spawn_local(async move {
            let is_reopened = super::follow_again(self.page, &text).await;
            match self.version.try_get_value() == version {
                true if is_reopened => self.run_loaded(),
                true => self.run(false),
                false => {}
            }
        });
    }

    fn typed(self, text: String) {
        self.draft_key.with_value(|place| place.iter().for_each(|place| drafts::keep(place, &text)));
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
        set_timeout(run, RUN_DELAY);
        spawn_local(async move {
            crate::kit::texts::sleep(CHECK_DELAY).await;
            judge::when_free().await;
            if self.version.try_get_value() == version {
                interpreter::read_ahead(&self.text.get_untracked()).await;
            }
        });
    }

    /// Starts simulating the editor's program asynchronously. The request is dropped if the code is edited
    /// first. If `is_fresh` is true, the simulation's settings and the user's recorded actions are cleared.
    fn run(self, is_fresh: bool) {
        self.run_then(is_fresh, |_| {});
    }

    /// Runs the program immediately. If the program serves simulated client requests (a workload), also
    /// submits it for checking.
    pub(super) fn submit(self) {
        self.run_then(false, Model::submit);
    }

    /// Returns whether an error or a missing interpreter keeps the editor's program from running.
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
            if has_mistake && self.draft_key.with_value(|place| place.as_deref() == Some(super::ID)) {
                self.restore_own_run().await;
            }
        });
    }

    /// Restores the sandbox's own program if a lesson's program is still running in its place.
    async fn restore_own_run(self) {
        let before = self.running.get_untracked();
        let Some(text) = own_run::replacement(&before) else { return };
        if interpreter::admit(&text).await.is_ok() && self.running.try_get_untracked() == Some(before) {
            self.page.change(|model| model.run_program(&text, true));
            self.running.set(text);
        }
    }

    /// Builds the editor and the verdict below it. While `is_folded` is set, only the highlighted lines are
    /// visible.
    pub(super) fn view(self, is_folded: RwSignal<bool>) -> [El; 5] {
        // A workload's own verdict has no line number, and is shown as the picture's caption instead.
        let failure = self.page.slow_part(|model| {
            let failure = debugger::failure(model);
            failure.filter(|it| it.line > 0 || model.workload().is_none())
        });
        let of_step = self.page.part(|model| screen::step_lines(model).filter(|_| !debugger::is_open(model)));
        let is_read_only = self.draft_key.with_value(Option::is_none);
        let wrong = Memo::new(move || match self.obstacle.get() {
            Some(Obstacle::Mistake(mistake)) => Some(mistake),
            Some(_) => None,
            // A step that shows no code must not refer to a line.
            None if is_read_only && is_folded.get() && of_step.with(Option::is_none) => None,
            // A run failure has a line, but no column to underline.
            None => failure.get().map(|failure| SourceError { column: 0, ..failure }),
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
            on_input: Box::new(move |text| self.typed(text)),
            on_run: Box::new(move || self.submit()),
        }
        .view();
        if !is_read_only {
            reference::enable_completion(&field);
        }
        let frame = el("div")
            .class("program-text")
            .class_by("is-folded", move || is_folded.get())
            .has_by("hidden", move || is_read_only && is_folded.get())
            .child(field.clone());
        self.follow_debugger(&field, is_folded);
        let of_lesson = field.clone();
        // In a lecture the solution replaces the program, and the audience should see the fixed lines.
        let is_revealed = self.page.part(move |model| self.page.is_lecture() && !model.is_asking());
        follow(move || {
            is_folded.track();
            self.replaced.track();
            is_revealed.with(|_| ());
            // Typing may close the debugger, and must not scroll away from the caret.
            if let Some(step) = of_step.get().filter(|_| !has_focus(&of_lesson)) {
                scroll(&of_lesson, self.changed_line(&step).unwrap_or(step.first));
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

    /// Returns the first line that differs from the program to be fixed, if the `step` highlights that line.
    fn changed_line(self, step: &screen::StepLines) -> Option<u32> {
        let text = self.text.get_untracked();
        let same = self.page.read(|model| {
            model.text_to_mend()?.lines().zip(text.lines()).position(|(faulty, own)| faulty != own)
        })?;
        let line = same as u32 + 1;
        step.marked_in(&text).iter().any(|(first, last)| (*first..=*last).contains(&line)).then_some(line)
    }

    /// Highlights the lines executed in the debugger's current turn, and expands the editor while the
    /// debugger is open.
    fn follow_debugger(self, field: &El, is_folded: RwSignal<bool>) {
        let marks = self.page.slow_part(move |model| self.text.with(|text| debugger::marks(model, text)));
        let selection = self.page.part(|model| model.view.selection);
        let editor = field.clone();
        follow(move || {
            // Two turns may run the same lines, and the learner may have scrolled away from them.
            selection.with(|_| ());
            let marks = marks.get().unwrap_or_default();
            code_field::mark_run(&editor, &marks);
            // The highlights reappear after an edit, which must not scroll away from the caret.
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
                // In the one-column layout the editor is undocked, possibly while the learner is typing.
                if has_focus(&editor) { dom::reveal(editor.raw().clone()) } else { is_folded.set(was_folded) }
            }
        });
    }

    fn verdict(
        self,
        error: Memo<Option<SourceError>>,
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
                || self.draft_key.with_value(Option::is_some);
            (is_own && obstacle.with(Option::is_none))
                .then(|| page.read(|model| sandbox::Review::of(&model.spec())))
        });
        let says = move || {
            let line = |class: &str, text: &str| el("p").class(class).children(with_inline_code(text));
            let located = |class: &str, SourceError { line: n, what, help, .. }: SourceError| {
                let field = field.clone();
                let show = move || {
                    is_folded.set(false);
                    let field = field.clone();
                    // Wait until the editor has scrolled to the step's own lines.
                    dom::when_settled(move || scroll(&field, n));
                };
                let place = button("link", show).text(&say!("sandbox.line", n));
                let says = el("p").class(class).maybe((n > 0).then_some(place)).text(" ");
                vec![says.children(with_inline_code(&what)), line("help", &help)]
            };
            let mut all = match (obstacle.get(), error.get()) {
                (Some(Obstacle::Loading), _) => vec![line("", say!("sandbox.loading"))],
                (Some(Obstacle::Unloaded(why)), _) => {
                    let says = line("broken", &say!("sandbox.unloaded", why));
                    vec![says, button("", move || self.try_again()).text(say!("write.again"))]
                }
                (obstacle, Some(mistake)) => {
                    let mut says = located("broken", mistake);
                    // The running program has an error too if it came from a link.
                    let is_valid = |text: &String| !own_run::is_blank(text) && sandbox::check(text).is_ok();
                    let stays = obstacle.is_some() && self.running.with(is_valid);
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
            .shows(self.counterexample_notice())
    }

    /// Returns a view of the notice that the sandbox is showing a counterexample, with a button that restores
    /// the previous run.
    fn counterexample_notice(self) -> impl Fn() -> Vec<El> {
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
