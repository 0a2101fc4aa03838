//! The encoding of dial values in links. A choice is stored by name, or by index in version 1.
//!
//! With names, inserting a choice in the middle of a dial's list does not affect existing links.

use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::map_of;
use lightcone_engine::sim::Settings;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::BadLink;
use super::former_defaults::{self, Defaults};

/// The representation of a dial value in one version of the link format.
pub(super) trait DialValue: Serialize + DeserializeOwned + Default {
    /// Encodes `value` for the dial named `dial` in `spec`.
    fn write(spec: &RunSpec, dial: &str, value: i64) -> Self;
    /// Returns the value in the form that [`lightcone_engine::sim::Dial::parse`] accepts.
    fn text(&self) -> String;
}

impl DialValue for i64 {
    fn write(_: &RunSpec, _: &str, value: i64) -> Self {
        value
    }

    fn text(&self) -> String {
        self.to_string()
    }
}

/// A dial value stored as text: a number, or the ID of a choice.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct Named(String);

impl DialValue for Named {
    fn write(spec: &RunSpec, dial: &str, value: i64) -> Self {
        Self(spec.find_dial(dial).map_or_else(|_| value.to_string(), |(_, dial)| dial.write(value)))
    }

    fn text(&self) -> String {
        self.0.clone()
    }
}

/// A run's non-default settings, as stored in a link. The first list has
/// `(fault ID, whether the fault is off)` pairs, and the second `(parameter name, value)` pairs. The first
/// may end with [`former_defaults::MARK`] in the place of a fault.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct LinkSettings<D>(Vec<(String, bool)>, Vec<(String, D)>);

impl<D: DialValue> LinkSettings<D> {
    pub(super) fn of(spec: &RunSpec) -> Self {
        let settings = spec.settings();
        let mut assume = Vec::from_iter(settings.assume.clone());
        if former_defaults::needs_mark(spec) {
            assume.push((former_defaults::MARK.to_owned(), true));
        }
        let dial = |(name, value): (&String, &i64)| (name.clone(), D::write(spec, name, *value));
        Self(assume, settings.dials.iter().map(dial).collect())
    }

    /// Validates the stored values against `scene` and converts them to `Settings`. Also returns the
    /// defaults that apply to the other dials.
    pub(super) fn read(mut self, scene: &str) -> Result<(Settings, Defaults), BadLink> {
        let mark = self.0.pop_if(|(name, _)| name == former_defaults::MARK);
        let defaults = if mark.is_some() { Defaults::Current } else { Defaults::Former };
        let impossible = |bad: lightcone_engine::sim::BadSetting| BadLink::Impossible(format!("{bad}."));
        let spec = RunSpec::new(scene, None, Settings::default(), lightcone_engine::sim::Tape::default());
        let spec = spec.map_err(impossible)?;
        let mut dials = std::collections::BTreeMap::new();
        for (name, stands) in self.1 {
            let (owner, dial) = spec.find_dial(&name).map_err(impossible)?;
            let value = dial.parse(owner, &stands.text()).map_err(impossible)?;
            dials.insert(name, value);
        }
        Ok((Settings { assume: map_of(self.0), dials }, defaults))
    }
}
