//! The program editor and its buttons, for the sandbox at `#sandbox` and for lesson steps that show a
//! program.

pub(crate) mod debugger;
mod divider;
mod editor;
mod judging;
mod offers;
mod own_run;
mod reference;
mod submission;

use std::cell::{Cell, RefCell};

use lightcone_app::debugger::{invitation, is_available, is_open};
use lightcone_app::puzzle::marks;
use lightcone_app::subject::Subject;
use lightcone_app::{Dialog, Link, Model, Msg, PageMsg, Panel, unrun};
use lightcone_course::lesson::Outline;
use lightcone_course::scenes::sandbox;
use wasm_bindgen_futures::spawn_local;

use crate::kit::el::{El, button, el};
use crate::kit::menu::{self, Item};
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::words::say;
use crate::kit::{dialog, dom, drafts, interpreter, texts};
use crate::session::lab::free_play;
use crate::session::lesson::guided;
use crate::session::on_demand;
use crate::session::page::Page;
use crate::session::page::browser_notice::BrowserNotice;
use crate::shell::address;
use crate::shell::share::{self, Sharing};
pub(crate) use divider::divider;
use editor::Editor;

/// The sandbox's ID, used where a lesson ID is expected.
pub(crate) const ID: &str = drafts::SANDBOX;

/// The program template that the *New* button opens.
const SKELETON: &str = include_str!("sandbox/skeleton.txt");

thread_local! {
    /// The most recently opened link, if its program failed to load.
    static UNRUN: RefCell<Option<String>> = const { RefCell::new(None) };
    /// The text of the most recent editor. It is disposed of when that editor closes.
    static TYPED: Cell<Option<RwSignal<String>>> = const { Cell::new(None) };
}

/// Opens the program editor (sandbox) with the learner's own program. Uses the lesson-style layout if
/// `is_guided` is true, and otherwise the full simulator view (the Lab).
pub(crate) fn open(page: Page, is_guided: bool) {
    // A restored session does not record whether its program came from a lesson.
    let is_of_lesson = address::borrowed().is_some_and(|(_, scene)| scene == ID);
    if is_of_lesson || page.read(|model| Subject::of(model).own_program().is_none()) {
        own_run::mark_foreign();
        if drafts::last(ID).is_none() {
            drafts::open(ID, sandbox::DEFAULT);
        }
    }
    guided::show(page, is_guided);
    page.change(Model::open_sandbox);
}

/// Returns the program source contained in a link to a sandbox run, if any.
pub(crate) fn program_of(link: &str) -> Option<String> {
    Link::parse(link).ok()?.spec.program().map(str::to_owned)
}

/// Builds the *Share* dialog for the text in the open editor. Returns `None` if that text is the running
/// program, whose run is shared instead.
pub(crate) fn share_unrun_text(page: Page) -> Option<Vec<El>> {
    let text = TYPED.get()?.try_get_untracked()?;
    let link = page.read(|model| editor::draft_key(page, model).map(|_| unrun::link(model, &text)))?;
    let title = say!("sandbox.title").to_owned();
    let Ok(link) = link else {
        let body = el("div").class("sheet-body").child(el("p").text(say!("sandbox.too-long-to-share")));
        return Some(vec![dialog::head("share", &say!("share.title", title)), body]);
    };
    let framed = link?;
    let sharing = Sharing { title, links: vec![(say!("share.link"), address::full_url(&framed))], framed };
    Some(share::sheet("share", &sharing, vec![el("p").text(say!("sandbox.shares-text"))]))
}

/// Opens a shared `link` that contains a program with the source `text`. First loads the program into the
/// interpreter, then passes the link to `follow`. A failed download can be retried. After any other failure,
/// the link opens, and the editor shows the reason.
pub(crate) fn follow_link(page: Page, link: String, text: String, follow: fn(Page, &str)) {
    let is_decided = interpreter::is_admitted(&text)
        || interpreter::failure(&text).is_some_and(|why| !interpreter::is_temporary(&text, &why));
    let show = move |link: String, text: &str| {
        page.remarks.update(|remarks| remarks.retain(|remark| !remark.is_of_link()));
        let is_guided =
            page.is_guided.get_untracked() || page.read(|model| Subject::of(model).own_program().is_none());
        if page.read(|model| model.program().is_some()) {
            // Leave any lesson that has a program, or it would stay open around the linked run.
            page.change(Model::open_sandbox);
        }
        follow(page, &link);
        UNRUN.set(interpreter::failure(text).map(|_| link));
        if !page.is_embedded {
            // The learner owns the program from now on, so a reload must not restore the link's version.
            permit(Replacement::OpenProgram { editor_id: ID, new: unrun::text_of(text) });
            address::clear_fragment();
            page.opened_from.set(String::new());
            guided::show(page, is_guided);
        }
    };
    if is_decided {
        return show(link, &text);
    }
    page.remarks.update(|remarks| remarks.push(BrowserNotice::Found(say!("sandbox.loading").to_owned())));
    interpreter::forget_failure();
    let opened_at = address::last_seen();
    spawn_local(async move {
        match interpreter::admit(&text).await {
            Err(why) if interpreter::is_temporary(&text, &why) => {
                page.remarks.update(|remarks| remarks.retain(|it| !matches!(it, BrowserNotice::Found(_))));
                if address::last_seen() == opened_at {
                    page.host.after_retry(why, Box::new(move || follow_link(page, link, text, follow)));
                }
            }
            _ => show(link, &text),
        }
    });
}

/// Retries a shared link whose program, with the source `text`, previously failed to load. Returns `true` if
/// the program now loads and the link was reopened.
async fn follow_again(page: Page, text: &str) -> bool {
    if interpreter::admit(text).await.is_ok()
        && let Some(link) = UNRUN.take().filter(|link| program_of(link).as_deref() == Some(text))
        && page.read(|model| Subject::of(model).own_program() == Some(text))
    {
        page.send(Msg::Open(link));
        return true;
    }
    false
}

/// Builds the sandbox's side panel, with the editor and its toolbars.
pub(crate) fn panel(page: Page) -> El {
    let editor = Editor::new(page);
    let is_guided = page.is_guided.get_untracked();
    let download = move || {
        dom::download("protocol.rs", "text/plain", &editor.text.with_untracked(|it| sandbox::standalone(it)));
    };
    let tools = (!page.is_embedded).then(|| {
        el("div")
            .class("program-tools")
            .child(button("quiet", move || editor.open(SKELETON.to_owned())).text(say!("sandbox.new")))
            .children(examples(editor))
            .children(drafts_menu(editor))
            .child(button("quiet", download).text(say!("sandbox.download")))
            .maybe(
                is_guided
                    .then(|| button("quiet", move || page.open(Dialog::Share)).text(say!("sandbox.share"))),
            )
    });
    let assumptions = button("link", move || page.arrange(PageMsg::Open(Panel::Assumptions)));
    let assumptions = assumptions.attr("aria-haspopup", "dialog").text(say!("assume.open"));
    // The Lab has its own switches and search.
    let foot = (is_guided && !page.is_embedded).then(|| {
        el("div").class("program-foot").children([guided::search(page), free_play::opener(page), assumptions])
    });
    let help = (!page.is_embedded).then(|| {
        let to_algorithm = el("a").class("to-algorithm").attr("href", "#home/algorithm/edit");
        el("div")
            .class("program-tools")
            .children(reference::opener("link"))
            .child(to_algorithm.text(say!("sandbox.to-algorithm")))
    });
    el("section")
        .class("say sandbox")
        .attr("aria-label", say!("sandbox.title"))
        .child(el("div").class("program-head").child(el("h1").text(say!("sandbox.title"))).maybe(tools))
        .maybe(help)
        .child(el("div").class("program").children(editor.view(RwSignal::new(false))))
        .maybe(foot)
}

/// Returns a reactive view of the code editor for the current lesson step. It is empty if the step has no
/// program. Any lines of code that the step suggests as a fix appear above the editor.
pub(crate) fn of_step(page: Page) -> impl Fn() -> Vec<El> {
    let place = page.part(move |model| model.has_step_program().then(|| editor::draft_key(page, model)));
    let editor = move |is_edited| on_demand::EXTRAS.view(|extras| (extras.step_program)(page, is_edited));
    move || place.get().map(|place| editor(place.is_some())).unwrap_or_default()
}

/// Builds the editor of a lesson step's program, with its buttons.
pub(crate) fn beside_step(page: Page, is_edited: bool) -> Vec<El> {
    let editor = Editor::new(page);
    let given = page.read(|model| model.text_to_mend().map(str::to_owned)).unwrap_or_default();
    let own = given.clone();
    let start_over = is_edited.then(|| {
        button("link", move || editor.open(given.clone()))
            .has_by("hidden", move || editor.text.with(|text| *text == own))
            .text(say!("write.over"))
    });
    let editor_id = page.read(|model| editor::draft_key(page, model));
    let others = editor_id.map(|id| drafts::others(id, editor.text, move |text| editor.open(text)));
    let take_along = move || {
        permit(Replacement::OpenProgram { editor_id: ID, new: &editor.text.get_untracked() });
        page.send(Msg::Pause);
        page.change(Model::open_sandbox);
    };
    // A challenge has no marked lines to which the program could be folded.
    let is_challenge = page.read(|model| model.workload().is_some());
    let is_folded = RwSignal::new(!is_challenge);
    let fold = button("link", move || is_folded.update(|it| *it = !*it))
        .flag_by("aria-expanded", move || !is_folded.get())
        .text(say!("sandbox.whole"));
    let open =
        button("link", take_along).has_by("hidden", move || is_folded.get()).text(say!("sandbox.open"));
    // For an editable program, this button is below the stage instead.
    let can_debug = page.part(|model| is_available(model) && invitation(model).is_none() && !is_open(model));
    let debug = button("link", move || debugger::open(page))
        .has_by("hidden", move || is_folded.get() || !can_debug.get())
        .text(say!("debugger.open"));
    let access = if is_edited { say!("sandbox.editable") } else { say!("sandbox.read-only") };
    let tools = el("div")
        .class("program-tools")
        .child(el("span").class("program-access").text(access))
        .child(guided::best(page, editor.text, move |text| editor.open(text)))
        .maybe(start_over)
        .shows(move || others.as_ref().map_or_else(Vec::new, |menu| menu()))
        .maybe((!is_challenge).then_some(fold))
        .child(debug)
        .children((is_edited && !page.is_embedded).then(|| reference::opener("link")).into_iter().flatten())
        .maybe((!page.is_embedded).then_some(open));
    let program = el("div")
        .class("program")
        .class_by("is-folded", move || is_folded.get())
        .child(tools)
        .children(editor.view(is_folded));
    offers::view(page, editor).into_iter().chain([program]).collect()
}

/// Builds the menu of example programs taken from the lessons.
fn examples(editor: Editor) -> [El; 2] {
    let all = RwSignal::new(vec![(name_of(sandbox::DEFAULT, ID), sandbox::DEFAULT.to_owned())]);
    spawn_local(async move {
        for file in texts::GALLERY {
            let Outline { title, programs, .. } = Outline::of(&texts::fetch(file).await.unwrap_or_default());
            all.try_update(|all| all.extend(programs.into_iter().map(|text| (name_of(&text, &title), text))));
        }
    });
    let item = move |(name, text): (String, String)| Item::new(name, move || editor.open(text.clone()));
    let items = move || all.get().into_iter().map(item).collect();
    menu::list_button("quiet", say!("sandbox.examples"), say!("sandbox.none"), Box::new(items))
}

/// Builds the menu of all program drafts saved in this browser.
fn drafts_menu(editor: Editor) -> [El; 2] {
    let items = move || drafts::items(ID, name_of_draft, move |text| editor.open(text));
    menu::list_button("quiet", say!("sandbox.earlier"), say!("sandbox.none"), Box::new(items))
}

fn name_of_draft(draft: &drafts::Draft) -> String {
    let own_cure = marks::title_at(&draft.editor_id).map(|title| say!("puzzle-ladder.own-cure", title));
    own_cure.unwrap_or_else(|| name_of(&draft.text, &draft.editor_id))
}

/// Returns a program's name: its first leading comment that is not a directive such as `nodes:`, or else
/// `otherwise`.
fn name_of(text: &str, otherwise: &str) -> String {
    let is_name = |line: &&str| {
        line.split_whitespace()
            .next()
            .is_some_and(|word| !word.ends_with(':') || word.starts_with(char::is_uppercase))
    };
    let name = text.lines().map_while(|line| line.strip_prefix("//")).find(is_name);
    lightcone_app::titles::shortened(name.unwrap_or(otherwise), 60)
}
