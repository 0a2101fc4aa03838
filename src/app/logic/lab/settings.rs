//! The settings that the Lab shows beside a protocol, the dials that *Tools* then omits, and the latency switch.

use lightcone_course::protocols::Setting;
use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::drawing::FLIPPED_DIAL;
use lightcone_engine::sim::{Dial, FaultEntry};
use lightcone_faults::ids::LATENCY;
use lightcone_words::{say, translate};

use super::protocol;
use crate::Model;
use crate::logic::queries;
use crate::logic::queries::controls::{Assumption, Choices};
use crate::state::titles;

/// Returns the current protocol's settings. A stored run that stays on the interpreter lacks those of the scene.
pub fn offered(model: &Model) -> Vec<Setting> {
    let mut settings = model.run_kind().settings().to_vec();
    settings.retain(|it| model.session.spec().find_dial(it.name).is_ok());
    settings
}

fn is_offered(model: &Model, dial: &str) -> bool {
    model.run_kind().settings().iter().any(|it| it.name == dial)
}

/// Returns the assumptions, without the dials that the protocol offers as its own settings.
pub fn assumptions(model: &Model) -> Vec<Assumption> {
    let mut rows = queries::assumptions(model);
    for row in &mut rows {
        row.dials.retain(|dial| !is_offered(model, &dial.name));
    }
    rows
}

/// Returns the names of the scene's dials that *Setup* omits, because they have no effect or the protocol offers
/// them as its own settings. A dial that only the lesson uses appears if a link or the palette has changed it.
pub fn omitted_from_setup(model: &Model) -> Vec<String> {
    let mut names = Vec::from_iter(queries::overridden_dial(model));
    let Some(protocol) = protocol::current(model) else { return names };
    let (start, run) = (&protocol.run.spec, model.session.spec());
    let is_unchanged = |name: &&&str| {
        let value =
            |run: &RunSpec| run.find_dial(name).ok().map(|(owner, it)| run.settings().dial(owner, it));
        value(start) == value(run)
    };
    // An imported diagram shows this dial as switches.
    names.push(FLIPPED_DIAL.to_owned());
    names.extend(protocol.settings.iter().map(|it| it.name.to_owned()));
    names.extend(protocol.lesson_dials.iter().filter(is_unchanged).map(|name| (*name).to_owned()));
    names
}

/// Returns the options of `setting`. They include the current value, which *Tools* or a link may have set.
/// An option without a label shows its value.
pub fn choices(model: &Model, setting: &Setting) -> Choices {
    let Ok((owner, dial)) = model.spec().find_dial(setting.name) else {
        return Choices { options: Vec::new(), chosen: String::new() };
    };
    let most = model.session.spec().most(setting.name);
    let current = model.settings().dial(owner, dial).min(most);
    let unlisted = setting.choices.iter().all(|(value, _)| *value != current).then_some((current, ""));
    let option = |(value, label): (i64, &'static str)| match label {
        "" => (value.to_string(), titles::dial_value(owner, dial, value)),
        label => (value.to_string(), translate(label).to_owned()),
    };
    Choices {
        options: setting
            .choices
            .iter()
            .copied()
            .filter(|it| it.0 <= most)
            .chain(unlisted)
            .map(option)
            .collect(),
        chosen: current.to_string(),
    }
}

/// Names a dial and its value, in the protocol's words if it offers the dial as a setting.
pub(super) fn describe(model: &Model, (owner, dial): (&str, &'static Dial), value: i64) -> String {
    let setting =
        model.run_kind().settings().iter().find(|it| it.name.split_once('.') == Some((owner, dial.id)));
    let title = setting.map_or_else(|| titles::dial(owner, dial), |it| translate(it.title));
    let choice =
        setting.and_then(|it| it.choices.iter().find(|(own, label)| *own == value && !label.is_empty()));
    let value =
        choice.map_or_else(|| titles::dial_value(owner, dial, value), |it| translate(it.1).to_owned());
    say!("pin.setting", title, value)
}

/// Names the dial `name` and its value, unless it has the same value in `other`.
pub(super) fn describe_change(model: &Model, name: &str, other: &RunSpec) -> Option<String> {
    let run = model.session.spec();
    let (owner, dial) = run.find_dial(name).ok()?;
    let value = run.settings().dial(owner, dial);
    (value != other.settings().dial(owner, dial)).then(|| describe(model, (owner, dial), value))
}

/// Returns whether the setting `name` affects the run. A fault's setting does so only while the fault is on.
pub fn has_effect(model: &Model, name: &str) -> bool {
    let fault = name.split_once('.').and_then(|(owner, _)| model.engine().fault(owner));
    fault.is_none_or(|(is_held, _)| !is_held)
}

/// Returns whether `fault` is the ordinary latency with which the simulation starts. Without it, all events
/// would happen at one instant.
pub fn is_normal_latency(model: &Model, fault: &str) -> bool {
    let start = || match model.run_kind().start() {
        Some(run) => run.all_settings(),
        None => RunSpec::of(model.scene()).all_settings(),
    };
    fault == LATENCY && start().assume.get(LATENCY) == Some(&false)
}

/// Returns whether `fault` is the latency of a drawing, whose arrows take their drawn times even without it.
pub fn is_drawn_latency(model: &Model, fault: &str) -> bool {
    fault == LATENCY && model.features().follows_drawing
}

/// Returns the name of a fault's switch. In a drawing, “Latency is zero” would contradict the slanted arrows.
pub fn switch_name(model: &Model, entry: &'static FaultEntry) -> &'static str {
    if is_drawn_latency(model, entry.id) { say!("drawing.latency-switch") } else { titles::fault(entry) }
}
