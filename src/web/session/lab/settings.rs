//! The few settings that a protocol shows without *Tools*.

use lightcone_app::lab::settings;
use lightcone_app::{Msg, protocol_task};
use lightcone_course::protocols::Setting;
use lightcone_words::translate;

use super::tools::field;
use crate::kit::el::{El, el, follow};
use crate::kit::words::say;
use crate::session::page::Page;

/// Builds a drop-down list for each setting of the current protocol. Consecutive counts share a row.
pub(super) fn settings(page: Page) -> El {
    let control = |setting: &Setting| {
        let setting = setting.clone();
        let Setting { name, title, .. } = setting;
        let choices = page.slow_part(move |model| settings::choices(model, &setting));
        let has_effect = page.slow_part(move |model| settings::has_effect(model, name));
        let choose = move |value: String| {
            if let Ok(value) = value.parse() {
                page.send(Msg::Dial(name.to_owned(), value));
            }
        };
        let is_locked = page.part(move |model| protocol_task::locks(model, name));
        let field = field(translate(title), choices, choose).has_by("hidden", move || !has_effect.get());
        let select = field.raw().last_element_child();
        follow(move || {
            let _ = select.as_ref().map(|it| it.toggle_attribute_with_force("disabled", is_locked.get()));
        });
        field
    };
    let row = |settings: &[Setting]| match settings {
        [only] => control(only),
        _ => el("div").class("counts").children(settings.iter().map(control)),
    };
    let offered = page.read(settings::offered);
    el("fieldset")
        .class("lab-settings")
        .attr("aria-label", say!("lab.settings"))
        .children(offered.chunk_by(|one, next| is_count(one) && is_count(next)).map(row))
}

/// Returns whether every choice of `setting` is a single character, so that its list is narrow.
fn is_count(setting: &Setting) -> bool {
    setting.choices.iter().all(|(_, label)| label.len() == 1)
}
