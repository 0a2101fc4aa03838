//! Free play: the choice of a run, and its game.

use std::cell::RefCell;

use lightcone_app::puzzle::Address;
use lightcone_app::puzzle::free::{self, FreePlay};
use lightcone_app::route::{Form, Route};
use lightcone_app::shell::Screen;
use lightcone_app::titles;
use lightcone_course::scenes::{Question, RunSpec, Scene, sandbox};
use lightcone_words::translate;

use super::{Hooks, Step, Table, game};
use crate::kit::el::{El, button, el, follow};
use crate::kit::prelude::*;
use crate::kit::split::SplitPoint;
use crate::kit::words::say;
use crate::kit::{dom, drafts, interpreter};
use crate::shell::address;
use crate::shell::host::Host;

thread_local! {
    /// The last run of [`open`], as [`Address::game`], and the screen that it was opened from.
    static ORIGIN: RefCell<Option<(String, Screen)>> = const { RefCell::new(None) };
}

/// What an address of free play shows.
#[derive(Clone)]
pub(super) enum Content {
    /// The choice of a run, with what was wrong with the address.
    Choice(Option<String>),
    Game(FreePlay),
}

/// Opens a run on the board, with a way back to the present screen.
pub(crate) fn open(host: Host, address: Address) {
    ORIGIN.set(Some((address.game.clone(), untrack(|| host.screen()))));
    address::go(&Route::Step(address).to_fragment());
}

/// # Errors
/// When the interpreter does not load.
pub(super) async fn load(game: &str) -> Result<Content, String> {
    // Only those chunks have all scenes.
    SplitPoint::Session.load().await;
    if game.is_empty() {
        return Ok(Content::Choice(None));
    }
    let play = match FreePlay::read(game) {
        Ok(play) => play,
        Err(why) => return Ok(Content::Choice(Some(why))),
    };
    if let Some(text) = play.run.program() {
        interpreter::admit(text).await.map_err(|why| say!("free-play.not-run", why))?;
        if let Err(mistake) = sandbox::check(text) {
            return Ok(Content::Choice(Some(say!(
                "free-play.mistake",
                line = mistake.line,
                what = mistake.what
            ))));
        }
    }
    Ok(Content::Game(play))
}

pub(super) fn view(step: Step, content: Content) -> El {
    match content {
        Content::Choice(problem) => choice(problem.as_deref()),
        Content::Game(play) => board(step, play),
    }
}

fn heading(text: &str) -> El {
    let heading = el("h1").attr("tabindex", "-1").text(text);
    dom::start_at(heading.raw());
    heading
}

fn alert(problem: Option<&str>) -> Option<El> {
    problem.map(|problem| el("p").class("game-problem").attr("role", "alert").text(problem))
}

fn choice(problem: Option<&str>) -> El {
    let entry = |run: &RunSpec, title: &str, text: &str| {
        let link = el("a").attr("href", &Route::Step(free::address(run)).to_fragment());
        el("li").child(link.children([el("b").text(title), el("span").text(text)]))
    };
    let group = |title: &str, entries: Vec<El>| [el("h2").text(title), el("ul").children(entries)];
    let plain = RunSpec::of(&sandbox::SCENE);
    let own = drafts::last(drafts::SANDBOX).and_then(|text| plain.clone().with_program(&text).ok());
    let own = entry(&own.unwrap_or(plain), say!("free-play.program"), say!("free-play.program-says"));
    let scenes = free::scenes();
    let of_question = |question: Question| {
        let of_scene = |scene: &&'static Scene| {
            entry(&RunSpec::of(scene), titles::scene(scene), titles::scene_effect(scene))
        };
        let entries = Vec::from_iter(scenes.iter().filter(|scene| scene.question == question).map(of_scene));
        (!entries.is_empty()).then(|| group(translate(question.says()), entries))
    };
    let head = el("div").class("game-head").child(heading(say!("free-play.title"))).maybe(alert(problem));
    el("div")
        .class("free-choice")
        .children([head, el("p").text(say!("free-play.choose")), el("ul").child(own)])
        .children(Question::ALL.into_iter().filter_map(of_question).flatten())
}

fn board(step: Step, play: FreePlay) -> El {
    let (game, problem) = play.game();
    let (scene, is_program) = (play.run.scene, play.run.program().is_some());
    let start = play.address(&game).game.split('/').next().unwrap_or_default().to_owned();
    let table = Table::new(game, Hooks::default());
    let address = table.part(move |game| play.address(game));
    follow(move || {
        step.own.set_value(Some(address.get()));
        step.host.show(Screen::Step(address.get()));
    });
    let origin = ORIGIN.with_borrow(|origin| origin.clone().filter(|(run, _)| *run == start));
    let back = origin.map(|(_, screen)| {
        let is_lab = screen == Screen::Session(Form::Lab);
        let name = if is_lab { say!("free-play.to-lab") } else { say!("free-play.to-sandbox") };
        button("link", move || step.host.show(screen.clone())).text(name)
    });
    let all = Route::Step(Address { puzzle: free::ID.to_owned(), game: String::new() }).to_fragment();
    let ways = el("p")
        .class("free-ways")
        .maybe(back)
        .child(el("a").attr("href", &all).text(say!("free-play.others")));
    let title = if is_program { say!("free-play.program") } else { titles::scene(scene) };
    let head = el("div")
        .class("game-head")
        .child(el("p").class("game-place").text(say!("free-play.title")))
        .child(heading(title))
        .maybe(alert(problem.as_deref()))
        .child(ways);
    let goal = is_program.then(|| el("p").text(say!("free-play.program-says")));
    let text = el("div").maybe(goal).child(el("p").text(say!("free-play.held")));
    game::view(step.host, table, head, &text.raw().inner_html(), None)
}
