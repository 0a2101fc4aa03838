//! Free play, in which the user picks any run and plays it move by move.

use std::cell::RefCell;

use lightcone_app::puzzle::free::goals::{self, LISTED, Listed};
use lightcone_app::puzzle::free::{self, FreePlay};
use lightcone_app::puzzle::{Address, Game, GameMsg};
use lightcone_app::route::{Form, Route};
use lightcone_app::shell::Screen;
use lightcone_app::titles;
use lightcone_course::board::{Budget, MoveKind};
use lightcone_course::protocols::Heading;
use lightcone_course::puzzle::assertions;
use lightcone_course::scenes::{self, Claim, RunSpec, sandbox};
use lightcone_words::translate;

use super::{GameHandle, Hooks, Step, alert, fragment, game, heading};
use crate::kit::el::{El, button, el, follow};
use crate::kit::prelude::*;
use crate::kit::split::{SplitPoint, split};
use crate::kit::words::say;
use crate::kit::{drafts, interpreter};
use crate::shell::address;
use crate::shell::host::Host;

thread_local! {
    /// Where the back button of free play leads. Holds the ID ([`run_of`]) of the run last passed to
    /// [`open`], and the screen that was showing at that time.
    static ORIGIN: RefCell<Option<(String, Screen)>> = const { RefCell::new(None) };
}

/// The content of the free-play page.
#[derive(Clone)]
pub(super) enum Content {
    /// The list of runs to choose from, with an error message if the URL was invalid.
    Choice(Option<String>),
    Game(FreePlay),
}

/// Opens a run in free play, remembering the current screen for the back button.
pub(crate) fn open(host: Host, address: Address) {
    ORIGIN.set(Some((run_of(&address), untrack(|| host.screen()))));
    address::go(&address::of(&Route::Step(address)));
}

fn run_of(address: &Address) -> String {
    address.game.split('/').next().unwrap_or_default().to_owned()
}

/// Loads the free-play page for the encoded `game`.
///
/// # Errors
///
/// Fails if the interpreter cannot load the game's program.
pub(super) async fn load(game: &str) -> Result<Content, String> {
    // Only the lessons' chunks contain all scenes.
    SplitPoint::Lessons.load().await;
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
        Content::Choice(problem) => choice(&problem.unwrap_or_default()),
        Content::Game(play) => board(step, &play),
    }
}

split! { lessons:
    fn protocol_of(run: &RunSpec) -> Option<&'static Heading> {
        goals::protocol_of(run)
    }
}

pub(super) fn title(run: &RunSpec) -> &'static str {
    match (protocol_of(run), run.program()) {
        (Some(protocol), _) => translate(protocol.title),
        (None, Some(text)) if text == sandbox::DEFAULT => say!("free-play.program"),
        (None, Some(text)) if drafts::last(drafts::SANDBOX).as_deref() == Some(text) => {
            say!("free-play.program")
        }
        (None, Some(_)) => say!("free-play.other-program"),
        (None, None) => titles::scene(run.scene),
    }
}

fn goal(run: &RunSpec) -> Option<&'static str> {
    if let Some(listed) = goals::listed(run) {
        return Some(translate(listed.goal));
    }
    let can_fail = !assertions::of(run.program()?).is_empty() || !workload_claims(run).is_empty();
    Some(if can_fail { say!("free-play.program-says") } else { say!("free-play.no-goal") })
}

/// Returns the claims that a program's workload adds to its assertions.
fn workload_claims(run: &RunSpec) -> &'static [Claim] {
    run.scene.claims.get(sandbox::SCENE.claims.len()..).unwrap_or_default()
}

fn choice(problem: &str) -> El {
    let entry = |listed: &Listed| {
        let plain = RunSpec::of(scenes::find(listed.scene)?);
        let own =
            plain.program().and_then(|_| plain.clone().with_program(&drafts::last(drafts::SANDBOX)?).ok());
        let run = own.unwrap_or(plain);
        let link = el("a").attr("href", &address::of(&Route::Step(free::address(&run))));
        Some(el("li").child(link.children([el("span").text(title(&run)), el("b").text(goal(&run)?)])))
    };
    el("div").class("free-choice").children([
        el("div").class("game-head").child(heading(say!("free-play.title"))).maybe(alert(problem)),
        el("p").text(say!("free-play.choose")),
        el("ul").children(LISTED.iter().filter_map(entry)),
        el("p").text(say!("free-play.other-scenes")),
    ])
}

fn board(step: Step, play: &FreePlay) -> El {
    let (game, problem) = play.game();
    let (start, own) = (run_of(&play.address(&game)), play.clone());
    let table = GameHandle::new(game, Hooks::default());
    let address = table.part(move |game| own.address(game));
    follow(move || {
        step.current_address.set_value(Some(address.get()));
        step.host.show(Screen::Step(address.get()));
    });
    let origin = ORIGIN.with_borrow(|origin| origin.clone().filter(|(run, _)| *run == start));
    let back = origin.map(|(_, screen)| {
        let is_lab = screen == Screen::Session(Form::Lab);
        let name = if is_lab { say!("free-play.to-lab") } else { say!("free-play.to-sandbox") };
        button("link", move || step.host.show(screen.clone())).text(name)
    });
    let can_deliver = table.part(|game| game.can_use(MoveKind::Deliver));
    let rest = button("", move || table.send(GameMsg::DeliverRest))
        .flag_by("aria-disabled", move || !can_deliver.get())
        .text(say!("free-play.deliver-rest"));
    let others = || el("a").attr("href", &fragment(free::ID)).text(say!("free-play.others"));
    let ways = el("div")
        .class("free-ways")
        .child(rest)
        .children(budget(table, play.clone()))
        .child(back.unwrap_or_else(others));
    let head = el("div")
        .class("game-head")
        .child(el("p").class("game-place").text(&say!("free-play.place", title = title(&play.run))))
        .child(heading(goal(&play.run).unwrap_or(title(&play.run))))
        .maybe(alert(&problem.unwrap_or_default()))
        .child(ways);
    game::view(step.host, table, head, &about(&play.run).raw().inner_html(), None)
}

/// Builds the text that introduces a simulation in free play. A simulation from the built-in list shows its
/// protocol rules. Any other shows the correctness properties or assertions that the player can try to
/// violate.
fn about(run: &RunSpec) -> El {
    let list =
        |lead: &str, items: Vec<El>| [el("p").text(lead), el("ul").class("game-rules").children(items)];
    let item = |english: &'static str| el("li").text(translate(english));
    let mut text = el("div");
    if let Some(listed) = goals::listed(run) {
        text = text.child(el("ul").class("game-rules").children(listed.rules.iter().copied().map(item)));
    } else if run.program().is_none() {
        let claims = run.scene.claims.iter().map(|claim| item(claim.says));
        text = text.children(list(say!("free-play.claims"), claims.collect()));
    }
    let protocol = protocol_of(run);
    text = text.maybe(protocol.map(|it| el("p").text(translate(it.summary))));
    if let Some(program) = run.program() {
        let assertion = |(line, code): (u32, String)| {
            el("li").text(&say!("free-play.line", line)).text(" ").child(el("code").text(&code))
        };
        let of_workload = workload_claims(run).iter().map(|claim| item(claim.says));
        let all = Vec::from_iter(assertions::of(program).into_iter().map(assertion).chain(of_workload));
        let lead = match (all.is_empty(), protocol) {
            (false, _) => say!("free-play.assertions"),
            (true, Some(_)) => say!("free-play.no-properties"),
            (true, None) => say!("free-play.no-assertion"),
        };
        text = text.children(list(lead, all));
    }
    text.maybe(goals::listed(run).is_none().then(|| el("p").text(say!("free-play.held"))))
}

/// Builds the form for changing the fault budget, and the button that expands it.
fn budget(table: GameHandle, play: FreePlay) -> [El; 2] {
    let (is_open, chosen) = (RwSignal::new(false), StoredValue::new(play.budget));
    let field = |name: &str, verb: MoveKind, set: fn(&mut Budget, Option<u8>)| {
        let own = play.budget.count(verb);
        let counts =
            (0..=u8::MAX).map(Some).filter(|count| matches!(count, Some(0..=5 | 20)) || *count == own);
        let option = |count: Option<u8>| {
            let text = count.map_or_else(|| say!("free-play.no-limit").to_owned(), |count| count.to_string());
            el("option").text(&text).attrs(if count == own { &[("selected", "")] } else { &[] })
        };
        let choose = move |event: web_sys::Event| {
            chosen.update_value(|budget| set(budget, event_target_value(&event).parse().ok()));
        };
        let options = counts.chain((verb == MoveKind::Ring).then_some(None)).map(option);
        el("label").text(name).child(el("select").children(options).on("change", choose))
    };
    let fields = [
        field(say!("free-play.losses"), MoveKind::Lose, |budget, count| budget.losses = count.unwrap_or(0)),
        field(say!("free-play.copies"), MoveKind::Copy, |budget, count| budget.copies = count.unwrap_or(0)),
        field(say!("free-play.restarts"), MoveKind::Restart, |budget, count| {
            budget.restarts = count.unwrap_or(0);
        }),
        field(say!("free-play.timers"), MoveKind::Ring, |budget, count| budget.rings = count),
    ];
    let opener = button("", move || is_open.update(|is_open| *is_open = !*is_open))
        .flag_by("aria-expanded", move || is_open.get())
        .text(say!("free-play.budget"));
    let back = opener.clone();
    let apply = move || {
        is_open.set(false);
        back.focus();
        address::go(&address::of(&Route::Step(
            table.read(|game| play.address_within(chosen.get_value(), game)),
        )));
    };
    let form = el("div")
        .class("free-budget")
        .attrs(&[("role", "group"), ("aria-label", say!("free-play.budget"))])
        .has_by("hidden", move || !is_open.get())
        .children(fields)
        .maybe(table.read(Game::has_hints).then(|| el("p").text(say!("free-play.budget-says"))))
        .child(button("", apply).text(say!("free-play.set-budget")));
    [opener, form]
}
