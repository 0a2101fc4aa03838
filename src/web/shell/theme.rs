//! Light, dark, or as the system has it. All colours follow an attribute of the root element.

use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, storage};

/// The learner's choice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// As the system has it.
    #[default]
    System,
    /// Light.
    Light,
    /// Dark.
    Dark,
}

impl Theme {
    /// All choices with their names in the menu.
    pub fn all() -> [(Self, &'static str); 3] {
        [
            (Self::System, say!("theme.system")),
            (Self::Light, say!("theme.light")),
            (Self::Dark, say!("theme.dark")),
        ]
    }

    /// The choice that was made before.
    pub fn stored() -> Self {
        match storage::setting("theme").as_deref() {
            Some("light") => Self::Light,
            Some("dark") => Self::Dark,
            _ => Self::System,
        }
    }

    /// Whether it is dark now.
    pub fn is_dark(self) -> bool {
        match self {
            Self::System => dom::matches("(prefers-color-scheme: dark)"),
            Self::Light => false,
            Self::Dark => true,
        }
    }

    const fn attribute(self) -> Option<&'static str> {
        match self {
            Self::System => None,
            Self::Light => Some("light"),
            Self::Dark => Some("dark"),
        }
    }
}

/// Has the document follow the choice, and the choice stored.
pub fn follow(theme: RwSignal<Theme>) {
    // Paper is white, and what is painted for a dark ground is not painted anew for it.
    dom::listen::<web_sys::Event>(&window(), "beforeprint", move |_| {
        if let Some(root) = document().document_element() {
            let _ = root.toggle_attribute_with_force("data-inverts", theme.get_untracked().is_dark());
        }
    });
    crate::kit::el::follow(move || {
        let attribute = theme.get().attribute();
        storage::set_setting("theme", attribute.unwrap_or("system"));
        let Some(root) = document().document_element() else { return };
        let _ = match attribute {
            Some(value) => root.set_attribute("data-theme", value),
            None => root.remove_attribute("data-theme"),
        };
    });
}
