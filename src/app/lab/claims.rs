//! The claims beside the Lab's stage: the harm that they tell of, and the way to a breach.

use lightcone_course::scenes::{Finding, Verdict, harms};
use lightcone_words::{say, translate};

use crate::screen::Caption;
use crate::session::after_turn;
use crate::subject::Subject;
use crate::{Model, Msg, Pace, PageMsg, Selection, ViewAs, titles};

/// The claims of a longer run are not checked after each turn while it plays.
const MAX_LIVE_EVENTS: usize = 300;

/// Whether the Lab plays its run at a pace that can be followed.
pub(crate) fn is_playing(model: &Model) -> bool {
    !model.is_guided() && matches!(model.pace, Pace::Playing(_))
}

/// The findings for a frame. While a long run moves, they are those that were last asked for.
pub(crate) fn findings(model: &Model) -> &[Finding] {
    match model.pace != Pace::Still && model.trace().len() > MAX_LIVE_EVENTS {
        true => model.session.recent_findings(),
        false => model.findings(),
    }
}

/// The harm done so far. At the end of a run without any, it says that the promises were kept.
pub(crate) fn outcome(model: &Model) -> Option<Caption> {
    let (scene, findings) = (model.scene(), told_findings(model));
    let broken = || {
        let is_broken = |finding: &&Finding| matches!(finding.verdict, Verdict::Broken(_));
        let finding =
            findings.iter().filter(is_broken).find(|finding| harms::is_promise(scene, finding.claim.id))?;
        Some(failure(say!("drive.broken", says = titles::claim(scene.id, finding.claim))))
    };
    let kept = || {
        // A program's claims hold even if it asserts nothing.
        let is_kept = model.session.is_over()
            && model.program().is_none()
            && findings.iter().any(|finding| harms::is_promise(scene, finding.claim.id))
            && findings.iter().all(|finding| finding.verdict == Verdict::Holds);
        is_kept.then(|| Caption { text: say!("caption.all-kept").to_owned(), is_failure: false })
    };
    findings.iter().find_map(|finding| harm(model, finding)).or_else(broken).or_else(kept)
}

/// The harm of the claim that was tapped, while its event is selected.
pub(crate) fn tapped(model: &Model) -> Option<Caption> {
    let id = model.page.shown_claim()?;
    let finding = told_findings(model).iter().find(|finding| finding.claim.id == id)?;
    let Verdict::Broken(event) = finding.verdict else { return None };
    harm(model, finding)
        .filter(|_| model.view.selection == event.map_or(Selection::Nothing, Selection::Event))
}

/// A lesson has its own captions, and a node does not know the verdicts.
fn told_findings(model: &Model) -> &[Finding] {
    let is_told = !model.is_guided() && model.view.view_as == ViewAs::Outside && Subject::of(model).can_run();
    if is_told { findings(model) } else { &[] }
}

fn harm(model: &Model, finding: &Finding) -> Option<Caption> {
    harms::told(model.scene(), finding).map(|says| failure(translate(says).to_owned()))
}

fn failure(text: String) -> Caption {
    Caption { text, is_failure: true }
}

/// Goes back to the turn that broke a claim, and selects the event to blame. That event may be much earlier, as is an
/// order whose goods never come.
pub fn show_breach(model: &mut Model, id: &'static str) {
    let verdict = |model: &Model| {
        model.findings().iter().find(|finding| finding.claim.id == id).map(|finding| finding.verdict)
    };
    model.update(Msg::Pause);
    let broken @ Some(Verdict::Broken(event)) = verdict(model) else { return };
    let (here, has_ended) = (model.position(), model.engine().ended().is_some());
    let (mut low, mut high) = (event.map_or(0, |event| model.trace().turn_of(event)), here.turn);
    while low < high {
        let middle = low.midpoint(high);
        model.seek(after_turn(model.engine(), middle));
        if verdict(model) == broken { high = middle } else { low = middle + 1 }
    }
    model.update(Msg::Seek(high));
    if verdict(model) != broken {
        // An act after the last turn broke it, or the end of the run did.
        model.seek(here);
        if has_ended {
            model.step();
        }
    }
    model.update(Msg::Page(PageMsg::ShowClaim(id)));
    if event.is_some() || model.view.selection != Selection::Nothing {
        model.update(Msg::Select(event.map_or(Selection::Nothing, Selection::Event)));
    }
}
