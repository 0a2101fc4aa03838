//! The catalogue of scenes. A [`Scene`] consists of a topology, programs, a script, dials and [`Claim`]s. A
//! [`RunSpec`] adds the seed, settings and tape that determine one run of it.
//!
//! To add a scene, create its file in `scenes/catalogue/`, and add a `mod` line in `scenes/catalogue.rs` and
//! an entry in `CATALOGUE` below. Its lesson is `www/lessons/ID.md`. The scene's file defines `SCENE` and
//! `ENTRY`, which lists the scene's optional features. These modules look the features up:
//!
//! | module | feature |
//! |---|---|
//! | [`breaches`] | captions for the event that violates a claim |
//! | [`by_hand`] | commands that a learner can give to nodes |
//! | [`plots`] | plots of one run |
//! | [`figures`] | metrics that a lesson can quote |
//! | [`scores`] | the status line of a game against the scene |
//! | [`board`] | tables of settings, measured over many seeds |
//! | [`every_order`] | a claim that an exhaustive search can prove |
//! | [`narration`] | sentences that narrate a run |
//! | `explore::measured` | plots of many runs |

pub mod algorithm;
pub mod board;
pub mod breaches;
pub mod by_hand;
mod catalogue;
mod claim;
mod classic;
mod dials;
pub mod drawing;
pub mod every_order;
pub(crate) mod extras;
pub mod figures;
pub mod given_disks;
pub mod harms;
pub mod history;
mod legacy;
pub mod loaded;
pub mod narration;
mod notes;
pub(crate) mod on_board;
pub mod plots;
pub mod protocol_dials;
pub(crate) mod received;
mod rewritten;
mod run_spec;
pub mod sandbox;
mod scene;
pub mod scores;
pub mod struck;

pub(crate) use catalogue::answer_first::news::read_before_its_cause;
pub(crate) use catalogue::audit::ALL as TOTAL_STOCK;
pub(crate) use catalogue::raft::{audit as raft_audit, has_elections_by_hand};
pub use catalogue::{batch, cascade, circuit, local_and_remote, six_worlds, timeouts};
pub use catalogue::{debris, shop};
pub use claim::{Claim, Evidence, Finding, Scope, Verdict};
pub(crate) use classic::paxos::members as paxos_members;
pub use dials::{DialOf, Dials};
pub use legacy::is_legacy;
pub use legacy::{delivery, real_causes};
pub use notes::Notes;
pub use run_spec::RunSpec;
pub use scene::{Question, Scene, Stage};

use extras::Entry;
use lightcone_engine::base::Seed;
use lightcone_engine::sim::{BadSetting, Settings, Tape};
use lightcone_words::say;
use scene::STEADY;

/// The registry of all scenes and the optional features that each supports, in teaching order.
pub static CATALOGUE: &[&Entry] = &[
    &catalogue::crossed_letters::ENTRY,
    &catalogue::fallacies::ENTRY,
    &catalogue::switches::ENTRY,
    &shop::ENTRY,
    &local_and_remote::ENTRY,
    &catalogue::telemetry::ENTRY,
    &six_worlds::ENTRY,
    &catalogue::calls::ENTRY,
    &catalogue::firewall::ENTRY,
    &catalogue::code_reading::ENTRY,
    &catalogue::code_review::ENTRY,
    &catalogue::thruster::ENTRY,
    &delivery::ENTRY,
    &catalogue::two_generals::ENTRY,
    &timeouts::ENTRY,
    &catalogue::heartbeats::ENTRY,
    &batch::ENTRY,
    &catalogue::addresses::ENTRY,
    &catalogue::versions::ENTRY,
    &circuit::ENTRY,
    &real_causes::ENTRY,
    &catalogue::failover::ENTRY,
    &catalogue::herd::ENTRY,
    &cascade::ENTRY,
    &catalogue::queue_limit::ENTRY,
    &catalogue::chaos_day::ENTRY,
    &catalogue::stopwatch::ENTRY,
    &catalogue::last_write_wins::ENTRY,
    &catalogue::two_clocks::ENTRY,
    &catalogue::inquiry::ENTRY,
    &catalogue::phone_call::ENTRY,
    &catalogue::clock_sync::ENTRY,
    &catalogue::logical_clocks::ENTRY,
    &debris::ENTRY,
    &catalogue::answer_first::ENTRY,
    &catalogue::audit::ENTRY,
    &catalogue::ghost::ENTRY,
    &catalogue::antarctica::ENTRY,
    &catalogue::raft::ENTRY,
    &catalogue::deposed::ENTRY,
    &catalogue::undecided::ENTRY,
    &catalogue::models::ENTRY,
    &catalogue::traitor::ENTRY,
    &catalogue::in_doubt::ENTRY,
    &catalogue::two_questions::ENTRY,
    &catalogue::promises::ENTRY,
    &legacy::vendor::ENTRY,
    &catalogue::guards::ENTRY,
    &sandbox::ENTRY,
];

/// The scenes that no list offers and no lesson can name: the user's drawing and algorithm, and those that only a protocol runs.
pub static UNLISTED: &[&Entry] = &[
    &drawing::ENTRY,
    &algorithm::ENTRY,
    &classic::NTP,
    &classic::GOSSIP,
    &classic::CRDT,
    &classic::paxos::ENTRY,
];

/// All scenes, in teaching order.
pub static ALL: &[&Scene] = &{
    let mut all = [OPENING; CATALOGUE.len()];
    let mut place = 0;
    while place < all.len() {
        all[place] = CATALOGUE[place].scene;
        place += 1;
    }
    all
};

/// A scene's ID, title and lesson. Unlike a [`Scene`], it references no code, so any WebAssembly chunk can
/// read it without pulling in the scene.
#[derive(Clone, Copy, Debug)]
pub struct Heading {
    /// The scene's id.
    pub id: &'static str,
    /// The scene's title.
    pub title: &'static str,
    /// The ID of the lesson that is opened together with the scene.
    pub lesson_id: &'static str,
}

/// The headings of all scenes, in teaching order.
pub static HEADINGS: &[Heading] = &{
    let mut all = [Heading { id: "", title: "", lesson_id: "" }; CATALOGUE.len()];
    let mut place = 0;
    while place < all.len() {
        let Entry { scene, lesson, .. } = CATALOGUE[place];
        let lesson_id = if let Some(id) = lesson { id } else { scene.id };
        all[place] = Heading { id: scene.id, title: scene.title, lesson_id };
        place += 1;
    }
    all
};

/// Looks up a scene's heading by scene ID.
pub fn heading(id: &str) -> Option<&'static Heading> {
    HEADINGS.iter().find(|heading| heading.id == id)
}

/// The default scene, opened when the URL names none.
pub static OPENING: &Scene = &catalogue::crossed_letters::SCENE;

/// The scene with a fault switch for each of the eight fallacies of distributed computing. The URL
/// `#home/switches` opens it in the Lab, the page for free experiments.
pub static OF_LAB: &Scene = &catalogue::switches::SCENE;

/// Looks up a scene by ID. [`loaded::entry`] also tells whether a missing one may still load.
pub fn find(id: &str) -> Option<&'static Scene> {
    // A lesson may have the ID of an unlisted scene.
    heading(id)?;
    entry(id).map(|entry| entry.scene)
}

/// Returns the scenes that have a lesson with the same ID, in teaching order. See the syllabus for all
/// lessons.
pub fn with_lessons() -> impl Iterator<Item = &'static Scene> {
    CATALOGUE.iter().filter(|entry| entry.lesson.is_none()).map(|entry| entry.scene)
}

/// Looks up a scene's catalogue entry by ID.
pub(crate) fn entry(id: &str) -> Option<&'static Entry> {
    loaded::entry(id).ok()
}

/// Returns the instruments (specialised state views) that `scene` declares.
pub fn instruments(scene: &Scene) -> Vec<lightcone_analysis::instrument::InstrumentSpec> {
    let declared = entry(scene.id).map_or(&[][..], |entry| entry.instruments);
    declared.iter().map(|text| text.parse().expect("a scene's instruments are well formed")).collect()
}

// These methods need the catalogue. Defining them here keeps the modules that each scene imports from
// depending on every scene.

impl Scene {
    /// Returns whether the scene supports searching for counterexamples.
    pub(crate) fn is_searchable(&self) -> bool {
        self.id == sandbox::SCENE.id
            || entry(self.id)
                .is_some_and(|entry| entry.every_order.is_some() || entry.conversations.is_some())
    }

    /// Returns the main scene of the lesson in which this scene appears. A lesson can use several scenes; for
    /// its main scene, this returns `self`.
    #[doc(hidden)]
    pub fn lesson(&'static self) -> &'static Self {
        entry(self.id).and_then(|entry| find(entry.lesson?)).unwrap_or(self)
    }

    /// Returns the ID of the lesson that is opened together with this scene. Lessons are often named after a
    /// scene, but this ID need not be a scene ID.
    #[doc(hidden)]
    pub fn lesson_id(&self) -> &'static str {
        let unlisted = if self.id == drawing::ID {
            drawing::LESSON
        } else {
            entry(self.id).and_then(|it| it.lesson).unwrap_or(self.id)
        };
        heading(self.id).map_or(unlisted, |heading| heading.lesson_id)
    }
}

impl Question {
    /// Returns the scenes grouped under this topic, in teaching order.
    #[doc(hidden)]
    pub fn scenes(self) -> impl Iterator<Item = &'static Scene> {
        ALL.iter().copied().filter(move |scene| scene.question == self)
    }
}

impl RunSpec {
    /// Returns the nodes that are Byzantine because of the scene's own parameters. The separate fault setting
    /// named `liars` is not considered.
    pub fn liars(&self) -> Vec<lightcone_engine::base::NodeId> {
        entry(self.scene.id).map_or_else(Vec::new, |entry| (entry.liars)(self.dials()))
    }

    /// Sets the run's [text](Self::text). Does nothing in other scenes. The
    /// call is indirect, so that a WebAssembly module can parse URLs without linking these scenes.
    ///
    /// # Errors
    /// Fails if the program's header, the plan or the algorithm is invalid.
    #[doc(hidden)]
    pub fn with_linked_program(self, text: &str) -> Result<Self, lightcone_exercises::SourceError> {
        match entry(self.scene.id).and_then(|entry| entry.with_program) {
            Some(with_program) => with_program(self, text),
            None => Ok(self),
        }
    }

    /// Creates the specification of a run of the scene with ID `scene`.
    ///
    /// # Errors
    /// Fails if there is no such scene or a setting is invalid for it. The message names the setting and its
    /// value, and suggests a correction.
    #[doc(hidden)]
    pub fn new(scene: &str, seed: Option<Seed>, settings: Settings, tape: Tape) -> Result<Self, BadSetting> {
        let found = entry(scene).map(|entry| entry.scene).ok_or_else(|| {
            let ids: Vec<&str> = HEADINGS.iter().map(|scene| scene.id).collect();
            BadSetting(say!("refused.no-scene", scene = format_args!("{scene:?}"), ids = ids.join(", ")))
        })?;
        let mut spec = Self::of(found);
        spec.seed = seed.unwrap_or(found.seed);
        spec.tape = tape;
        spec.set(settings)?;
        Ok(spec)
    }
}
