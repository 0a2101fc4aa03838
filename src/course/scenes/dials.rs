//! The dials of a scene with what their values mean in it: `run.dial(REMEDY)` is a `Remedy`.

use std::sync::Arc;

use lightcone_engine::base::Duration;
use lightcone_engine::sim::{Dial, Settings};

use super::Scene;
use super::sandbox::Source;

/// A dial, and the type that its values stand for in its scene.
#[derive(Debug)]
pub struct DialOf<T> {
    /// The dial as menus and commands see it.
    pub dial: Dial,
    /// What a value of it means.
    pub read: fn(i64) -> T,
}

impl<T> Clone for DialOf<T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T> Copy for DialOf<T> {}

impl DialOf<Duration> {
    /// A dial that sets a length of time.
    pub const fn time(dial: Dial) -> Self {
        Self { dial, read: |value| Duration(value.unsigned_abs()) }
    }
}

impl DialOf<u64> {
    /// A dial that sets a plain number.
    pub const fn count(dial: Dial) -> Self {
        Self { dial, read: i64::unsigned_abs }
    }
}

/// A dial that picks one of several values. Each stands beside its id and its title, so that none can be taken for another:
/// `choices!("remedy", text("…"), text("…"), [("none", text("…"), Remedy::None), …], "none")`, the choice at first last.
macro_rules! choices {
    ($id:literal, $title:expr, $effect:expr, [$(($choice:literal, $words:expr, $value:expr)),+ $(,)?], $first:literal $(,)?) => {
        $crate::scenes::dials::DialOf {
            dial: lightcone_engine::sim::Dial::choice(
                $id,
                $title,
                $effect,
                &[$(lightcone_engine::sim::DialChoice { id: $choice, title: $words }),+],
                $first,
            ),
            read: |value| {
                let values = [$($value),+];
                values[usize::try_from(value).expect("a value is a place among the choices")]
            },
        }
    };
}
pub(super) use choices;

/// Where the dials of a scene stand in a run.
#[derive(Clone, Copy, Debug)]
pub struct Dials<'a> {
    pub(super) scene: &'static Scene,
    pub(super) settings: &'a Settings,
    pub(super) program: Option<&'a Arc<Source>>,
}

impl Dials<'_> {
    /// What the scene's dial is set to.
    pub fn get<T>(self, dial: DialOf<T>) -> T {
        let DialOf { dial, read } = dial;
        debug_assert!(self.scene.dials.contains(&dial), "{} is not a dial of {}", dial.id, self.scene.id);
        read(self.value(self.scene.id, &dial))
    }

    /// Where a dial of the scene or of a fault stands: where it was set, where the scene turns it, or where it stands at
    /// first.
    pub(super) fn value(self, owner: &str, dial: &Dial) -> i64 {
        let name = [owner, ".", dial.id].concat();
        let turned = || self.scene.turns.iter().find(|(turned, _)| *turned == name).map(|(_, value)| *value);
        self.settings.dials.get(&name).copied().or_else(turned).unwrap_or(dial.default)
    }
}
