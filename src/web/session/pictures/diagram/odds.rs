//! The odds of a claim below the lanes: from each turn, the share of sampled futures that do not break it, and the event that made the difference.
//!
//! They are worked out a turn at a time, between frames, and drawn on the picture's own axis as they come. Must not know what is
//! claimed.

use std::time::Duration as Wait;

use lightcone_app::matrix::percent;
use lightcone_app::subject::Subject;
use lightcone_app::{Axis, Model, Msg, screen, titles};
use lightcone_course::explore::odds::{FUTURES, Jump, Odds, Point};
use lightcone_course::scenes;
use lightcone_diagram::Picture;
use lightcone_engine::base::{Ratio, TrueTime};

use super::Diagram;
use crate::kit::dom;
use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;

/// What is known so far.
#[derive(Clone, Debug, Default, PartialEq)]
struct Known {
    /// The claim in words.
    claim: &'static str,
    points: Vec<Point>,
    jump: Option<Jump>,
    is_done: bool,
}

/// How much room the strip and its sentence take below the lanes, in pixels, and how much the legend takes
/// below them.
const ROOM: f64 = 96.0;
const OFF: f64 = 18.0;

/// How much room must be left below the lanes, which is none unless odds are asked for.
pub(super) fn room(page: Page, model: &Model) -> f64 {
    let asked =
        screen::odds_asked(model).or(page.odds.get_untracked()).and_then(|claim| model.scene().claim(claim));
    asked.map_or(0.0, |_| ROOM)
}

/// The strip, if odds are asked for.
pub(crate) fn odds(diagram: Diagram) -> El {
    let known = RwSignal::new(Known::default());
    let wanted = asked(diagram);
    // What is being worked out; another question ends it.
    let question = StoredValue::new(0_u32);
    follow(move || {
        question.update_value(|it| *it += 1);
        known.set(Known::default());
        let Some((claim, turns)) = wanted.get() else { return };
        let odds = diagram.page.read(|model| {
            let claim = model.scene().claim(claim)?;
            Some((Odds::new(model.spec(), claim, turns), titles::claim(model.scene().id, claim)))
        });
        if let Some((odds, claim)) = odds {
            work(odds, claim, known, question, question.get_value());
        }
    });
    let strip = move || {
        diagram.painted.track();
        let known = known.get();
        bars(diagram, &known).into_iter().chain([scale()]).chain(said(diagram, &known)).collect()
    };
    let place = el("div").class("odds").has_by("hidden", move || wanted.with(Option::is_none)).shows(strip);
    let own = place.clone();
    follow(move || {
        diagram.painted.track();
        let below = diagram.picture(|picture| {
            if picture.frame.is_vertical { None } else { Some(picture.frame.height - ROOM - OFF) }
        });
        if let Some(below) = below.flatten() {
            dom::set_style(own.raw(), "--below", &format!("{below}px"));
        }
    });
    place
}

/// The claim whose odds are asked for, and how far the run has come.
fn asked(diagram: Diagram) -> Memo<Option<(&'static str, u64)>> {
    let page = diagram.page;
    let now = page.part(|model| {
        let is_still = !model.is_moving() && Subject::of(model).can_run();
        (model.scene().id, screen::odds_asked(model), is_still.then(|| model.position().turn))
    });
    Memo::new(move || {
        let (scene, of_step, turn) = now.get();
        let claim = of_step.or(page.odds.get()).and_then(|claim| scenes::find(scene)?.claim(claim))?;
        Some((claim.id, turn?))
    })
}

/// Works out one turn more, lets the browser paint, and goes on.
fn work(mut odds: Odds, claim: &'static str, known: RwSignal<Known>, question: StoredValue<u32>, own: u32) {
    let next = move || {
        if question.try_get_value() != Some(own) {
            return;
        }
        let is_done = !odds.advance();
        let (points, jump) = (odds.points().collect(), odds.jump().filter(|_| is_done));
        known.set(Known { claim, points, jump, is_done });
        if !is_done {
            work(odds, claim, known, question, own);
        }
    };
    set_timeout(next, Wait::ZERO);
}

/// The share of the futures that do not break the claim.
fn unbroken(broken: u32) -> Ratio {
    Ratio::per_million((FUTURES - broken) * 1_000_000 / FUTURES)
}

/// The labels of the strip's three lines.
fn scale() -> El {
    let label = |share| el("span").text(&percent(Ratio::percent(share)));
    el("div").class("odds-scale").attr("aria-hidden", "true").children([100, 50, 0].map(label))
}

/// A bar from each turn that is known to the next, as high as the odds.
fn bars(diagram: Diagram, known: &Known) -> Vec<El> {
    let now = diagram.page.read(Model::shown_now);
    let places = |picture: &Picture| -> Vec<(f64, f64, u32)> {
        let x = |at: TrueTime| picture.frame.x(at.0 as f64).clamp(picture.frame.left, picture.frame.right);
        let is_upright = !picture.frame.is_vertical && picture.frame.axis == Axis::TrueTime;
        let ends = known.points.iter().skip(1).map(|point| x(point.at)).chain([x(now)]);
        let bars = known.points.iter().zip(ends).map(|(point, end)| (x(point.at), end, point.broken));
        if is_upright { bars.collect() } else { Vec::new() }
    };
    let bar = |(from, to, broken): (f64, f64, u32)| {
        let bar = el("i").attr("aria-hidden", "true");
        dom::set_style(bar.raw(), "--x", &format!("{from}px"));
        dom::set_style(bar.raw(), "--w", &format!("{}px", (to - from).max(1.0)));
        dom::set_style(bar.raw(), "--share", &format!("{}", f64::from(unbroken(broken).millionths()) / 1e6));
        bar
    };
    diagram.picture(places).unwrap_or_default().into_iter().map(bar).collect()
}

/// What has made the difference, and how the odds stood.
fn said(diagram: Diagram, known: &Known) -> Vec<El> {
    if !known.is_done {
        return vec![el("p").class("muted").text(say!("odds.counting"))];
    }
    let scale = say!("odds.scale", all = FUTURES, claim = known.claim);
    let Some(Jump { event, broken: (before, after) }) = known.jump else {
        let last = percent(unbroken(known.points.last().map_or(0, |point| point.broken)));
        return vec![el("p").text(&say!("odds.even", last, scale))];
    };
    let what = diagram.page.read(|model| screen::event_sentence(model, event));
    let (before, after) = (percent(unbroken(before)), percent(unbroken(after)));
    let says = say!("odds.jump", what, before, after, scale);
    vec![button("link", move || diagram.page.send(Msg::GoTo(event))).text(&says)]
}
