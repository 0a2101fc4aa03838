//! What the Lab says of a claim whose verdict means harm.

use super::{Finding, Scene, Verdict, breaches, entry};

/// The Lab's caption for a claim that has no [`breaches::Breach`]. Lessons neither show nor mark it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Harm {
    /// The name of the caption's string: `harm.SCENE.CLAIM`.
    pub name: &'static str,
    pub says: &'static str,
    /// Whether the claim states the harm, which is then done when it holds.
    pub when_holds: bool,
}

/// The [`Harm`] of a name in `words.txt`.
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

/// Whether breaking a claim does harm. Other claims only describe a run.
pub fn is_promise(scene: &Scene, claim: &str) -> bool {
    breaches::is_harm(scene, claim) || find(scene, claim).is_some_and(|harm| !harm.when_holds)
}

/// The harm that a finding tells of, in English.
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
    fn every_harm_is_of_a_claim() {
        for entry in CATALOGUE {
            for harm in entry.harms {
                let claim = harm.name.rsplit('.').next().and_then(|id| entry.scene.claim(id));
                assert!(claim.is_some(), "{}: {harm:?}", entry.scene.id);
            }
        }
    }
}
