//! Typed access to a scene's dials (adjustable parameters). For example, `run.dial(REMEDY)` returns a
//! `Remedy`.

use std::sync::Arc;

use lightcone_engine::base::Duration;
use lightcone_engine::sim::{Dial, Settings};

use super::Scene;
use super::algorithm::Text;
use super::drawing::Plan;
use super::sandbox::Source;

/// A dial (an adjustable parameter of a scene) whose raw integer value converts to a `T`.
#[derive(Debug)]
pub struct DialOf<T> {
    /// The untyped dial, as used by menus and the command line.
    pub dial: Dial,
    /// Converts the dial's raw value to a `T`.
    pub read: fn(i64) -> T,
}

impl<T> Clone for DialOf<T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T> Copy for DialOf<T> {}

impl DialOf<Duration> {
    /// Wraps a dial whose value is a duration in nanoseconds.
    pub const fn time(dial: Dial) -> Self {
        Self { dial, read: |value| Duration(value.unsigned_abs()) }
    }
}

impl DialOf<u64> {
    /// Wraps a dial whose value is an unsigned integer.
    pub const fn count(dial: Dial) -> Self {
        Self { dial, read: i64::unsigned_abs }
    }
}

/// Defines a dial that selects one of several values. Each choice is an `(id, title, value)` tuple, so the
/// three cannot get out of step. The last argument is the ID of the default choice:
/// `choices!("remedy", text("…"), text("…"), [("none", text("…"), Remedy::None), …], "none")`.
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

/// The values of a scene's dials in one run.
#[derive(Clone, Copy, Debug)]
pub struct Dials<'a> {
    pub(super) scene: &'static Scene,
    pub(super) settings: &'a Settings,
    pub(super) program: Option<&'a Arc<Source>>,
    pub(super) drawing: Option<&'a Arc<Plan>>,
    pub(super) algorithm: Option<&'a dyn Text>,
}

impl Dials<'_> {
    /// Returns the typed value of one of the scene's dials.
    pub fn get<T>(self, dial: DialOf<T>) -> T {
        let DialOf { dial, read } = dial;
        debug_assert!(self.scene.dials.contains(&dial), "{} is not a setting of {}", dial.id, self.scene.id);
        read(self.value(self.scene.id, &dial))
    }

    /// Returns the raw value of a scene's or fault's dial. The run's settings take precedence, then the
    /// scene's overrides, then the dial's default.
    pub(super) fn value(self, owner: &str, dial: &Dial) -> i64 {
        let name = [owner, ".", dial.id].concat();
        let turned = || self.scene.turns.iter().find(|(turned, _)| *turned == name).map(|(_, value)| *value);
        self.settings.dials.get(&name).copied().or_else(turned).unwrap_or(dial.default)
    }
}
