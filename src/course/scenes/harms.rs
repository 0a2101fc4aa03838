//! Captions that the Lab shows when a claim's verdict indicates a failure.

use super::{Finding, Scene, Verdict, breaches, entry};

/// A failure caption for a claim that has no [`breaches::Breach`]. Only the Lab uses it; lessons neither show
/// nor mark the failure.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Harm {
    /// The caption's translation key, of the form `harm.SCENE.CLAIM`.
    pub name: &'static str,
    pub says: &'static str,
    /// Whether the claim describes the failure itself, so that the caption applies when the claim holds.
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

/// Returns whether violating `claim` counts as a failure of the system. Other claims only describe a run.
pub fn is_promise(scene: &Scene, claim: &str) -> bool {
    breaches::is_harm(scene, claim) || find(scene, claim).is_some_and(|harm| !harm.when_holds)
}

/// Returns the Lab's English caption for `finding`, if its verdict indicates a failure.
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
    fn every_failure_caption_refers_to_an_existing_claim() {
        for entry in CATALOGUE {
            for harm in entry.harms {
                let claim = harm.name.rsplit('.').next().and_then(|id| entry.scene.claim(id));
                assert!(claim.is_some(), "{}: {harm:?}", entry.scene.id);
            }
        }
    }
}
