//! How a scene's nodes are shown: names, icons and captions. Runs, hashes and links use the nodes' ids and never these.

use super::node::Role;

/// The picture on a node's card.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Icon {
    /// A satellite.
    Satellite,
    /// A ground station's dish.
    Station,
    /// A rack of servers.
    Server,
    /// A person with long hair.
    Woman,
    /// A person with short hair.
    Man,
    /// A person in orbit.
    Astronaut,
    /// An attacker.
    Attacker,
    /// A shop.
    Shop,
    /// A bank.
    Bank,
    /// A person with red bunches.
    #[doc(hidden)]
    Redhead,
    /// [`Self::Man`] in a clear helmet.
    #[doc(hidden)]
    ManInOrbit,
}

impl Icon {
    /// The icon for a node of this English name. One name has one face: Alice must not look like Ann, nor Bob like Cy.
    pub(crate) fn worn_by(self, name: &str) -> Self {
        match (self, name) {
            (Self::Woman, "Alice") => Self::Redhead,
            (Self::Astronaut, "Bob") => Self::ManInOrbit,
            _ => self,
        }
    }

    /// Whether it is a person whose face can show a mood.
    #[doc(hidden)]
    pub const fn has_face(self) -> bool {
        matches!(self, Self::Woman | Self::Man | Self::Redhead | Self::ManInOrbit)
    }
}

impl From<Role> for Icon {
    fn from(role: Role) -> Self {
        match role {
            Role::Satellite => Self::Satellite,
            Role::Station => Self::Station,
            Role::Server => Self::Server,
            Role::Client => Self::Woman,
            Role::Attacker => Self::Attacker,
        }
    }
}

/// How one node is shown. A node without a member has its id for a name, and the icon of its [`Role`].
///
/// ```
/// # use lightcone_engine as lightcone;
/// use lightcone::sim::{Icon, Member, Script};
///
/// static CAST: [Member; 2] = [Member::new("G", "Kourou"), Member::new("shop", "Shop").icon(Icon::Shop)];
/// Script::default().cast(&CAST);
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Member {
    /// The node's id: the name in its [`NodeSpec`](super::NodeSpec).
    pub id: &'static str,
    /// The name that is shown.
    pub name: &'static str,
    /// The icon, if not that of its role.
    pub icon: Option<Icon>,
    /// What it is, beside its name, if not its role: `coordinator`.
    pub job: Option<&'static str>,
    /// Labels of its protocol, each with the text that replaces the catalogue's on every lane of the run.
    pub(crate) labels: &'static [(&'static str, &'static str)],
}

impl Member {
    /// The node of this id is shown under this name.
    pub const fn new(id: &'static str, name: &'static str) -> Self {
        Self { id, name, icon: None, job: None, labels: &[] }
    }

    /// The same with an icon.
    #[must_use]
    pub const fn icon(self, icon: Icon) -> Self {
        Self { icon: Some(icon), ..self }
    }

    /// The same with a word for what it is.
    #[must_use]
    pub const fn job(self, job: &'static str) -> Self {
        Self { job: Some(job), ..self }
    }

    /// The same with texts for labels that mean something else in other protocols: `("stay", "abort")`. They hold on every
    /// lane of the run, since a receiver shows the sender's label.
    #[must_use]
    pub const fn labels(self, labels: &'static [(&'static str, &'static str)]) -> Self {
        Self { labels, ..self }
    }
}
