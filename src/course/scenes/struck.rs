//! The dials `without.ID`, each of which strikes out one safeguard of a protocol's program.

use std::sync::LazyLock;

use lightcone_engine::late;
use lightcone_engine::sim::{BadSetting, Dial, Settings};
use lightcone_words::say;

use super::RunSpec;
use super::protocol_dials::OFF_OR_ON;
use crate::protocols::catalogue::{COMPANIONS, SAFEGUARD_IDS};

/// The part of the dials' full names before the dot.
pub const OWNER: &str = "without";

#[derive(Clone, Copy)]
pub(super) struct Finders {
    /// Looks up a dial by the IDs of a scene and a safeguard.
    pub dial: fn(&str, &str) -> Result<&'static Dial, BadSetting>,
    companions: fn(&RunSpec, &str) -> Vec<(&'static str, i64)>,
}

late! {
    /// The look-ups, which load with the protocols' scenes.
    pub(super) const FIND: Late<Finders> = Finders { dial: find, companions };
    pub fn provide;
}

fn find(scene: &str, id: &str) -> Result<&'static Dial, BadSetting> {
    static ALL: LazyLock<Vec<(&str, Dial)>> = LazyLock::new(|| {
        let mut all = Vec::new();
        for (scene, ids) in SAFEGUARD_IDS {
            for id in ids.split_whitespace() {
                all.push((scene, Dial::choice(id, say!("dial.without"), "", OFF_OR_ON, "off")));
            }
        }
        all
    });
    if let Some((_, dial)) = ALL.iter().find(|it| it.0 == scene && it.1.id == id) {
        return Ok(dial);
    }
    let name = format!("{:?}", dial_name(id));
    let ids = SAFEGUARD_IDS.iter().find(|it| it.0 == scene).map_or("", |it| it.1.trim());
    Err(BadSetting(match ids {
        "" => say!("refused.no-safeguards", name),
        ids => say!("refused.no-safeguard", name, ids = ids.replace(' ', ", ")),
    }))
}

fn companions(run: &RunSpec, id: &str) -> Vec<(&'static str, i64)> {
    let Some(index) = SAFEGUARD_IDS.iter().position(|it| it.0 == run.scene.id) else { return Vec::new() };
    let start = ["safeguard ", id, ":"].concat();
    let line = COMPANIONS[index].lines().find(|it| it.starts_with(&start)).unwrap_or_default();
    let read = |field: &'static str| {
        let (name, value) = field.strip_prefix("with ")?.split_once(" = ")?;
        let (owner, dial) = run.find_dial(name).ok()?;
        Some((name, dial.parse(owner, value).ok()?))
    };
    line.split(" | ").filter_map(read).collect()
}

/// Returns the full name of the dial that strikes out the safeguard `id`.
pub fn dial_name(id: &str) -> String {
    [OWNER, ".", id].concat()
}

/// Returns the ID of the safeguard that the dial `name` strikes out, or `None` for any other dial.
pub fn safeguard_of(name: &str) -> Option<&str> {
    name.strip_prefix("without.")
}

impl RunSpec {
    /// Returns the IDs of the safeguards that the programs leave out.
    pub fn struck(&self) -> Vec<String> {
        let mut ids = Vec::new();
        for (name, value) in &self.settings().dials {
            if let Some(id) = self.struck_by(name, *value) {
                ids.push(id.to_owned());
            }
        }
        ids
    }

    /// Returns the safeguard that the dial `name` strikes out when it has this value, if any.
    pub fn struck_by<'n>(&self, name: &'n str, value: i64) -> Option<&'n str> {
        if value == 0 {
            return None;
        }
        if let Some(id) = safeguard_of(name) {
            return Some(id);
        }
        let dial = name.strip_prefix(self.scene.id)?.strip_prefix('.')?;
        let table = super::entry(self.scene.id)?.strikes?;
        (dial == table.dial.id).then(|| (table.read)(value))
    }

    /// Returns the dials and values that are set along with the dial `name`, if `value` makes it strike a safeguard.
    pub fn companions(&self, name: &str, value: i64) -> Vec<(&'static str, i64)> {
        match (safeguard_of(name), FIND.get()) {
            (Some(id), Ok(find)) if value != 0 => (find.companions)(self, id),
            _ => Vec::new(),
        }
    }

    /// Completes the settings that a user has `written` with the companions of their strikes, except those that they set.
    /// A stored run already has the companions that it was made with, so it must not pass through here.
    pub fn add_companions(&self, written: &mut Settings) {
        for (name, value) in written.dials.clone() {
            for (companion, value) in self.companions(&name, value) {
                if !written.dials.contains_key(companion) {
                    written.dials.insert(companion.to_owned(), value);
                }
            }
        }
    }

    /// Returns whether the dial `name` has the same value in `other`.
    pub fn has_same_dial(&self, other: &Self, name: &str) -> bool {
        self.find_dial(name).is_ok_and(|(owner, it)| other.has_dial_at(name, self.settings().dial(owner, it)))
    }

    /// Returns this run with all its safeguards. The tape is unchanged, although its turns may now mean something else.
    #[must_use]
    pub fn restored(&self) -> Self {
        self.struck().iter().fold(self.clone(), |run, id| run.with_safeguard(id))
    }

    /// Returns this run without the dials that strike out the safeguard `id`.
    #[must_use]
    pub fn with_safeguard(&self, id: &str) -> Self {
        let (mut run, mut settings) = (self.clone(), self.settings().clone());
        for (name, value) in &self.settings().dials {
            if self.struck_by(name, *value) == Some(id) {
                settings.dials.remove(name);
            }
        }
        // Cannot fail, because the remaining settings were valid before.
        let _ = run.set(settings);
        run
    }

    /// Returns whether the dial `name` has this value. `without.ID` is also on if another dial strikes out `ID`.
    pub(crate) fn has_dial_at(&self, name: &str, value: i64) -> bool {
        match safeguard_of(name) {
            Some(id) => self.struck().iter().any(|it| it == id) == (value != 0),
            None => {
                self.find_dial(name).is_ok_and(|(owner, dial)| self.settings().dial(owner, dial) == value)
            }
        }
    }
}
