//! The Lab's list of claims: captions for their failures, and navigation to a violation.

use lightcone_course::scenes::{Finding, Verdict, harms};
use lightcone_words::{say, translate};

use crate::logic::queries::Caption;
use crate::logic::queries::subject::Subject;
use crate::state::session::after_turn;
use crate::state::titles;
use crate::{Model, Msg, Pace, PageMsg, Selection, ViewAs};

/// The maximum number of events for which claims are rechecked after every turn during playback.
const MAX_LIVE_EVENTS: usize = 300;

/// Returns whether the Lab is in normal playback, as opposed to paused or fast-forwarding.
pub(crate) fn is_playing(model: &Model) -> bool {
    !model.is_guided() && matches!(model.pace, Pace::Playing(_))
}

/// Returns the claim verdicts to display. While a long run is advancing, the most recently computed ones are
/// reused.
pub(crate) fn findings(model: &Model) -> &[Finding] {
    match model.pace != Pace::Still && model.trace().len() > MAX_LIVE_EVENTS {
        true => model.session.recent_findings(),
        false => model.findings(),
    }
}

/// Returns a caption for the first failure in the run so far. If the run has ended without one, the caption
/// says that all claims held.
pub(super) fn outcome(model: &Model) -> Option<Caption> {
    let (scene, findings) = (model.scene(), visible_findings(model));
    let broken = || {
        let is_broken = |finding: &&Finding| matches!(finding.verdict, Verdict::Broken(_));
        let finding =
            findings.iter().filter(is_broken).find(|finding| harms::is_promise(scene, finding.claim.id))?;
        Some(failure(say!("drive.broken", says = titles::claim(scene.id, finding.claim))))
    };
    let kept = || {
        // Exclude sandbox programs, whose claims hold trivially if they assert nothing.
        let is_kept = model.session.is_over()
            && model.program().is_none()
            && findings.iter().any(|finding| harms::is_promise(scene, finding.claim.id))
            && findings.iter().all(|finding| finding.verdict == Verdict::Holds);
        is_kept.then(|| Caption { text: say!("caption.all-kept").to_owned(), is_failure: false })
    };
    findings.iter().find_map(|finding| harm(model, finding)).or_else(broken).or_else(kept)
}

/// Returns the failure caption of the claim that the user tapped, for as long as its violating event is
/// selected.
pub(crate) fn tapped(model: &Model) -> Option<Caption> {
    let id = model.page.shown_claim()?;
    let finding = visible_findings(model).iter().find(|finding| finding.claim.id == id)?;
    let Verdict::Broken(event) = finding.verdict else { return None };
    harm(model, finding)
        .filter(|_| model.view.selection == event.map_or(Selection::Nothing, Selection::Event))
}

/// Returns the results of the run's correctness checks (claims) that captions may mention. Empty in a lesson,
/// which has its own captions. Also empty from a single node's perspective, since a node cannot know these
/// results.
fn visible_findings(model: &Model) -> &[Finding] {
    let is_told = !model.is_guided() && model.view.view_as == ViewAs::Outside && Subject::of(model).can_run();
    if is_told { findings(model) } else { &[] }
}

fn harm(model: &Model, finding: &Finding) -> Option<Caption> {
    harms::told(model.scene(), finding).map(|says| failure(translate(says).to_owned()))
}

fn failure(text: String) -> Caption {
    Caption { text, is_failure: true }
}

/// Rewinds to the point at which the correctness claim `id` first failed, and selects the offending event.
/// The event may lie much earlier than that point, as with a purchase whose goods never arrive.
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
        // The violation was caused by an act after the last turn, or by the end of the run.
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
