//! Starts the session and handles its global keyboard shortcuts.
//!
//! Must not depend on what its components display.

use std::rc::Rc;

use lightcone_app::lab::dots;
use lightcone_app::lab::opening;
use lightcone_app::lab::rules::predict::is_asking;
use lightcone_app::route::{Form, Route};
use lightcone_app::shell::Screen;
use lightcone_app::subject::Subject;
use lightcone_app::{Dialog, LessonMsg, Model, Msg, PageMsg, Panel};
use lightcone_course::scenes;
use wasm_bindgen::JsCast;
use web_sys::{Event, KeyboardEvent};

use crate::kit::el::{El, el};
use crate::kit::keys::{self, Command, Place};
use crate::kit::prelude::*;
use crate::kit::split::{BoxedFuture, SplitPoint};
use crate::kit::storage::Record;
use crate::kit::words::say;
use crate::kit::{dom, interpreter, scorm, storage};
use crate::session::browser::routes;
use crate::session::code::sandbox;
use crate::session::lab::{drawer, predict};
use crate::session::lesson::guided;
use crate::session::on_demand;
use crate::session::page::browser_notice::BrowserNotice;
use crate::session::page::{Page, frames, saving};
use crate::session::teach::own_lessons;
use crate::session::views::SessionViews;
use crate::shell::host::Host;
use crate::shell::start::Visit;
use crate::shell::{address, form, library, navigation, next};

/// When the session starts, relative to the page load.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum StartTiming {
    /// The session starts with the page, and so opens the route in the URL.
    First,
    /// The session starts in the background while another screen is already showing.
    Later,
}

/// A session that is ready to be shown.
struct Restored {
    visit: Visit,
    moment: StartTiming,
    model: Model,
    /// A notice about a problem with the stored session, if any.
    remark: Option<BrowserNotice>,
    /// Whether the visitor is shown the front page.
    is_new: bool,
    /// The new route, if the URL changed while the session was loading.
    later: Option<Route>,
}

/// A callback that attaches a restored session to the host.
pub(crate) type Attach = Box<dyn FnOnce(Host)>;

/// Restores the session, and returns the callback that attaches it and its views to the host.
pub(crate) fn start(visit: Visit, moment: StartTiming) -> BoxedFuture<Attach> {
    Box::pin(async move {
        let restored = restore(visit, moment).await;
        Box::new(|host: Host| host.set_views(Rc::new(SessionViews::new(open(host, restored))))) as Attach
    })
}

/// Restores the previous session from storage, and loads the resources that it and the URL need.
async fn restore(visit: Visit, moment: StartTiming) -> Restored {
    let Visit { link, route, found, .. } = &visit;
    let lesson = route.lesson_id();
    if let Some((step, _)) = address::borrowed().filter(|_| lesson.is_none()) {
        address::resolve(&step).await;
    }
    let is_unvisited = guided::is_unvisited();
    // Without its program, the session would lose its run, and then be saved like that.
    if let Some(text) = found.record.as_ref().and_then(|record| lightcone_app::saved_program(&record.text)) {
        interpreter::admit_with_retries(&text).await;
    }
    if found.record.as_ref().is_some_and(|record| lightcone_app::has_saved_algorithm(&record.text)) {
        SplitPoint::Language.load().await;
    }
    if needs_every_scene(found.record.as_ref(), is_unvisited).await || scorm::is_package() {
        SplitPoint::Lessons.load().await;
    }
    // Keep the initial picture until the link's and the session's programs can run. If they cannot, the
    // editor shows why.
    if let Some(text) = sandbox::program_of(if let Route::LinkInLab(run) = route { run } else { link }) {
        interpreter::admit_with_retries(&text).await;
        on_demand::EXTRAS.load().await;
    }
    routes::admit_protocol(route).await;
    let restore = || saving::of_record(found.record.as_ref(), found.bug, is_unvisited);
    let (model, remark) = interpreter::admitting(restore).await.unwrap_or_else(|_| restore());
    if is_unvisited {
        // A stored session without a lesson opens in the Lab, because the guided form would replace its run
        // with a step's.
        form::store(model.is_none() || lesson.is_some());
    }
    let is_new = next::opens_front(link, model.is_some());
    if is_new {
        SplitPoint::Play.load().await;
    }
    let has_no_lesson = match route {
        Route::Protocol(_) | Route::Debris { .. } => true,
        Route::Lab | Route::Start => model.as_ref().map_or(*route == Route::Lab, opening::needs_no_lesson),
        _ => false,
    };
    let mut model = model.unwrap_or_else(|| Model::new(scenes::OPENING));
    model.dispatch(Msg::Guide(LessonMsg::Calm(dom::matches(dom::REDUCED_MOTION))));
    if moment == StartTiming::Later || matches!(route, Route::Course(_)) {
        model.set_course(library::course().await);
    }
    // Keep the initial picture until the real one can replace it, which requires the lesson's code and file.
    let is_sandbox = lesson.unwrap_or_else(|| model.lesson_id()) == sandbox::ID;
    if moment == StartTiming::First && !is_new && !route.is_away() && !is_sandbox && !has_no_lesson {
        SplitPoint::Lessons.load().await;
        let _ = library::text(lesson.unwrap_or_else(|| model.lesson_id())).await;
    }
    if moment == StartTiming::First && (on_demand::is_used_by_route(route) || is_sandbox && !route.is_away())
    {
        on_demand::EXTRAS.load().await;
    }
    let later = if moment == StartTiming::First { address::changed_since(link).await } else { None };
    Restored { visit, moment, model, remark, is_new, later }
}

/// Returns whether restoring the stored session may need a scene that has not loaded. Without that scene, the session
/// would be set aside as damaged.
async fn needs_every_scene(record: Option<&Record>, is_first_release: bool) -> bool {
    let Some(record) = record else { return false };
    if SplitPoint::Lessons.is_loaded() {
        return false;
    }
    // The first release's sessions are converted together with those of all other scenes.
    if is_first_release || address::borrowed().is_some() {
        return true;
    }
    interpreter::admitting(|| lightcone_app::restore(&record.text).is_err()).await.unwrap_or(true)
}

/// Attaches a restored session to `host`, opens the route in the URL, and installs the window and document
/// listeners.
fn open(host: Host, Restored { visit, moment, model, remark, is_new, later }: Restored) -> Page {
    let Visit { untranslated, link, route, found } = visit;
    // A reload restores the session, rather than restarting the link that it was opened from.
    let opened_from = found.record.map(|record| record.link).unwrap_or_default();
    let page = Page::within(host, model);
    if moment == StartTiming::First {
        page.show_session();
    }
    crate::session::lab::tools::watch(page);
    page.opened_from.set(opened_from.clone());
    let old = dom::is_old_browser().then_some(BrowserNotice::OldBrowser);
    page.remarks
        .set([untranslated.map(BrowserNotice::Untranslated), remark, old].into_iter().flatten().collect());
    // Wait, because the page that this tab has just left holds its lock a little longer.
    let look = move || wasm_bindgen_futures::spawn_local(check_other_tabs(page));
    set_timeout(look, std::time::Duration::from_secs(1));
    if route.lesson_id().is_none() && opened_from.is_empty() {
        routes::resume(page);
    }
    if moment == StartTiming::First {
        routes::open_behind_exercise(page, &route);
    }
    let is_wanted = route.form().map_or_else(form::wants_guided, |form| form != Form::Lab)
        && !matches!(route, Route::LinkInLab(_));
    match moment {
        StartTiming::First if is_new => page.show(Screen::Front),
        StartTiming::First if link != opened_from => navigation::open(host, route),
        StartTiming::First | StartTiming::Later => {}
    }
    // A link describes an exact state, which the Lab can show in full.
    let is_exact = !page.opened_from.get_untracked().is_empty();
    // An embedded page uses the Lab's layout only for the opening scene and the protocols.
    let is_framed_lab = page.is_embedded && page.read(opening::is_playground);
    let is_guided = !is_exact && !is_framed_lab && (page.is_embedded || is_wanted);
    page.send(Msg::Guide(LessonMsg::Show(is_guided)));
    if page.is_embedded && !is_framed_lab {
        page.arrange(PageMsg::Embed);
    }
    if let Some(route) = later {
        navigation::open(host, route);
    }
    crate::session::lab::opening::watch(page);
    guided::watch(page);
    own_lessons::update_course(page);
    saving::watch(page);
    frames::watch(page);
    dom::listen(&document(), "keydown", move |event: KeyboardEvent| on_key(page, &event));
    page
}

/// Starts the parts of the session that require the page to be mounted in the document.
pub(crate) fn run(page: Page) {
    if let Some(lessons) = on_demand::LESSONS.if_loaded() {
        (lessons.watch_lms)(page);
    }
    // Resume a long seek that was in progress when the session was left.
    frames::wake(page);
}

/// Builds the accessibility link that skips to the playback controls.
pub(crate) fn skip_link(page: Page) -> El {
    el("a")
        .class("skip")
        .attr("href", "#transport")
        .text(say!("root.skip-to-the-step"))
        .has_by("hidden", move || !page.screen().is_session())
        .on("click", skip)
}

/// Shows a notice if another tab has the page open.
async fn check_other_tabs(page: Page) {
    if storage::is_open_in_other_tab().await {
        page.remarks.update(|remarks| remarks.push(BrowserNotice::Elsewhere));
    }
}

/// Handles a click on the skip link. It moves the focus without changing the URL fragment, which may hold a
/// shared link.
#[expect(clippy::needless_pass_by_value, reason = "listeners are given the event itself")]
fn skip(event: Event) {
    event.prevent_default();
    if let Some(transport) = dom::by_id("transport") {
        dom::focus(&transport);
    }
}

/// Returns whether a key acts on the Lab's run, rather than going to the focused element.
fn steps_in_lab(page: Page, event: &KeyboardEvent) -> bool {
    // A presentation remote must keep working after the lecturer has changed a setting.
    let users = match event.key().starts_with("Arrow") {
        true => {
            "textarea, code-editor, select, input:not([type=checkbox]), [role=slider], [role=application]"
        }
        // A text field has its own undo.
        false if event.ctrl_key() || event.meta_key() => {
            "textarea, code-editor, input:not([type=checkbox], [type=radio], [type=range])"
        }
        false => "textarea, code-editor",
    };
    let is_taken = document().active_element().is_some_and(|at| matches!(at.closest(users), Ok(Some(_))));
    !is_taken
        && untrack(|| page.screen() == Screen::Session(Form::Lab))
        && page.read(|model| Subject::of(model).can_run())
}

/// Handles the session's global keyboard shortcuts, unless a dialog or popover is open.
fn on_key(page: Page, event: &KeyboardEvent) {
    let is_covered = document()
        .query_selector("dialog[open], :popover-open:is(:not(.is-row), :focus-within)")
        .is_ok_and(|found| found.is_some());
    let is_projected = page.is_projected.get_untracked();
    let is_lecture = untrack(|| page.is_lecture());
    let command = |place| keys::command(place, event, page.has_single_keys.get_untracked());
    // Arrow keys move the timeline while it has the focus.
    let is_on_input = document().active_element().is_some_and(|at| at.local_name() == "input");
    // Presentation remotes also send arrow keys, and stepping a single turn could reveal a pending question's
    // answer.
    let is_lesson = page.read(|model| Subject::of(model).has_steps() && !model.guide().is_cluster());
    let of_lecture = || match command(Place::Lecture) {
        _ if !is_lecture || is_on_input && event.key().starts_with("Arrow") => None,
        Some(Command::Step) if is_lesson => Some(Command::Advance),
        Some(Command::StepBack) if is_lesson => Some(Command::PreviousStep),
        other => other,
    };
    let of_lab = || command(Place::Lab).filter(|_| steps_in_lab(page, event));
    let of_question =
        || command(Place::Predict).filter(|_| steps_in_lab(page, event) && page.read(is_asking));
    let is_debugging = page.read(lightcone_app::debugger::is_open);
    let of_debugger = command(Place::Debugger).filter(|_| is_debugging);
    // In the editor, Escape only releases the Tab key.
    let is_in_editor = document().active_element().is_some_and(|at| at.local_name() == "code-editor");
    let command = of_debugger
        .or_else(|| command(Place::Anywhere))
        .or_else(of_lecture)
        .or_else(of_question)
        .or_else(of_lab);
    let Some(command) = command.filter(|_| !is_covered && untrack(|| page.screen().is_session())) else {
        return;
    };
    match command {
        Command::Step => predict::step(page, event),
        Command::Answer(choice) => predict::answer(page, Some(choice)),
        Command::StepBack => page.send(Msg::StepBack),
        Command::RunOrPause => page.run_or_pause(),
        Command::Reset => page.send(Msg::Reset),
        // Going through the button keeps the Lab's code out of the lessons' download.
        Command::Undo => {
            if let Ok(Some(button)) = document().query_selector(".to-undo") {
                button.unchecked_ref::<web_sys::HtmlElement>().click();
            }
        }
        Command::ToEnd => crate::session::lab::transport::to_end(page),
        Command::RunUntil => page.open(Dialog::Until),
        Command::Palette if !page.is_guided.get_untracked() => page.arrange(PageMsg::Open(Panel::Palette)),
        Command::Help => page.open(Dialog::Help),
        // Only the Lab has the measures.
        Command::Measures if !page.is_guided.get_untracked() => {
            page.arrange(PageMsg::Toggle(Panel::Measures));
        }
        Command::Table => page.arrange(PageMsg::Toggle(Panel::Table)),
        Command::Inspector if page.is_drawer_open.get_untracked() => {
            page.arrange(PageMsg::Close(Panel::Inspector));
        }
        Command::Inspector => drawer::show_details(page, page.read(|model| model.view.selection)),
        Command::Advance => page.send(Msg::Guide(LessonMsg::Advance)),
        Command::PreviousStep => guided::go_back(page),
        Command::DebuggerStep(step) => sandbox::debugger::step(page, step),
        Command::Close
            if page.is_table.get_untracked() && page.is_guided.get_untracked() && !is_in_editor =>
        {
            page.arrange(PageMsg::Close(Panel::Table));
        }
        Command::Close if is_debugging && !is_in_editor => {
            sandbox::debugger::close(page);
            page.arrange(PageMsg::Close(Panel::Inspector));
        }
        Command::Close if is_projected => page.is_projected.set(false),
        Command::Close if is_lecture => page.show_session(),
        Command::Close if page.read(dots::has_selection) && !page.is_drawer_open.get_untracked() => {
            page.send(Msg::Select(lightcone_app::Selection::Nothing));
        }
        Command::Close => page.arrange(PageMsg::Close(Panel::Inspector)),
        // Other commands belong to individual components.
        _ => return,
    }
    event.prevent_default();
}
