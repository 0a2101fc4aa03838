//! Classifies names by their spelling style. The lanes of one figure usually share a style.

/// Common role names for a process, other than those that end in `er` or `or`.
const ROLES: &str =
    "client participant node replica primary backup database disk store cache proxy bank network master host";

/// The spelling style of a lane name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Style {
    /// A single lowercase letter with an optional suffix, such as `a` or `p1`.
    LowerSymbol,
    /// A single uppercase letter with an optional suffix, such as `P` or `N_2`.
    UpperSymbol,
    /// A word that starts in lowercase, such as `alice`.
    Lower,
    /// A capitalised word, such as `Alice`.
    Capitalised,
    /// Any other name, such as `DB`, `Node1` or `7`.
    Other,
}

impl Style {
    pub(super) fn of(name: &str) -> Self {
        let mut letters = name.chars();
        let Some(first) = letters.next().filter(|it| it.is_alphabetic()) else { return Self::Other };
        match (first.is_uppercase(), letters.as_str().contains(char::is_alphabetic)) {
            (false, false) => Self::LowerSymbol,
            (true, false) => Self::UpperSymbol,
            (false, true) => Self::Lower,
            (true, true) if letters.all(char::is_lowercase) => Self::Capitalised,
            (true, true) => Self::Other,
        }
    }

    pub(super) fn is_symbol(self) -> bool {
        matches!(self, Self::LowerSymbol | Self::UpperSymbol)
    }
}

/// Returns whether `name` describes a process's role, such as a `Coordinator` alongside the lanes `A` and
/// `B`.
pub(super) fn is_role(name: &str) -> bool {
    let name = name.to_lowercase();
    name.ends_with("er") || name.ends_with("or") || ROLES.split(' ').any(|role| role == name)
}
