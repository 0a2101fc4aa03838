//! The dials `without.ID`, each of which strikes out one safeguard of a protocol's program.

use std::sync::LazyLock;

use lightcone_engine::late;
use lightcone_engine::sim::{BadSetting, Dial};
use lightcone_words::say;

use super::RunSpec;
use super::protocol_dials::OFF_OR_ON;
use crate::protocols::catalogue::SAFEGUARD_IDS;

/// The part of the dials' full names before the dot.
pub const OWNER: &str = "without";

type Find = fn(&str, &str) -> Result<&'static Dial, BadSetting>;

late! {
    /// Looks up a dial by the IDs of a scene and a safeguard. It loads with the protocols' scenes.
    pub(super) const FIND: Late<Find> = find;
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
