//! Captions that the Lab shows when a claim's verdict indicates a failure.

use super::{Finding, Scene, Verdict, breaches, entry};

/// A caption that tells the user what went wrong in a run, for a claim that has no [`breaches::Breach`]. It
/// appears only on the page for free experiments (the Lab). Lessons neither show nor mark this failure.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Harm {
    /// The caption's translation key, of the form `harm.SCENE.CLAIM`.
    pub name: &'static str,
    pub says: &'static str,
    /// Whether the caption is shown when the claim holds, instead of when it is violated. Used for claims
    /// that state that something bad happens.
    pub when_holds: bool,
}

/// Creates a [`Harm`] caption from its key in `words.txt`.
macro_rules! harm {
    ($name:literal) => {
        $crate::scenes::harms::Harm { name: $name, says: lightcone_words::say!($name), when_holds: false }
    };
    ($name:literal, holds) => {
        $crate::scenes::harms::Harm { when_holds: true, ..harm!($name) }
    };
}
pub(super) use harm;

fn find(scene: &Scene, claim: &str) -> Option<&'static Harm> {
    entry(scene.id)?.harms.iter().find(|harm| harm.name.rsplit('.').next() == Some(claim))
}

/// Returns whether `claim` is a guarantee (promise), so that violating it means that the simulated system has
/// failed. Other claims are only observations about a run.
pub fn is_promise(scene: &Scene, claim: &str) -> bool {
    breaches::is_harm(scene, claim) || find(scene, claim).is_some_and(|harm| !harm.when_holds)
}

/// Returns the English caption that describes the failure in `finding`, for display on the Lab page. Returns
/// `None` if the verdict is not a failure, or if the claim has no such caption.
pub fn told(scene: &Scene, finding: &Finding) -> Option<&'static str> {
    let harm = find(scene, finding.claim.id)?;
    match finding.verdict {
        Verdict::Holds => harm.when_holds,
        Verdict::Broken(_) => !harm.when_holds,
        Verdict::Undecided => false,
    }
    .then_some(harm.says)
}

#[cfg(test)]
mod tests {
    use crate::scenes::CATALOGUE;

    #[test]
    fn every_failure_caption_refers_to_a_property_that_the_scene_checks() {
        for entry in CATALOGUE {
            for harm in entry.harms {
                let claim = harm.name.rsplit('.').next().and_then(|id| entry.scene.claim(id));
                assert!(claim.is_some(), "{}: {harm:?}", entry.scene.id);
            }
        }
    }
}
