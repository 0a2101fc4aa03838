//! A figure's display options. They are stored as a comment in the source, so that links and saved figures
//! keep them.

const PREFIX: &str = "# view:";
const MONOCHROME: &str = "black-and-white";

/// The kind of timestamps shown next to a figure's events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stamps {
    /// No timestamps.
    None,
    /// Lamport timestamps.
    Lamport,
    /// Vector timestamps.
    Vector,
}

impl Stamps {
    /// All timestamp options.
    pub const ALL: [Self; 3] = [Self::None, Self::Lamport, Self::Vector];

    /// Returns the clock's ID, or `"none"`.
    pub const fn id(self) -> &'static str {
        match self {
            Self::None => "none",
            Self::Lamport => "lamport",
            Self::Vector => "vector",
        }
    }
}

/// A figure's display options: timestamps and colour mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct View {
    /// The kind of timestamps to show.
    pub stamps: Stamps,
    /// Whether the figure is drawn in black and white.
    pub is_monochrome: bool,
}

impl View {
    /// Parses the display options from the `# view:` comment in `source`, if there is one.
    pub(super) fn read(source: &str) -> Option<Self> {
        source.lines().find_map(|line| {
            let mut words = line.strip_prefix(PREFIX)?.split_whitespace();
            let first = words.next()?;
            let stamps = Stamps::ALL.into_iter().find(|stamps| stamps.id() == first)?;
            let rest = Vec::from_iter(words);
            (rest.is_empty() || rest == [MONOCHROME])
                .then_some(Self { stamps, is_monochrome: !rest.is_empty() })
        })
    }

    /// Returns `source` with its `# view:` comment set to these options.
    pub(super) fn write(self, source: &str) -> String {
        let choice = [PREFIX, self.stamps.id(), if self.is_monochrome { MONOCHROME } else { "" }].join(" ");
        let others = source.lines().filter(|line| Self::read(line).is_none());
        [choice.trim_end()].into_iter().chain(others).flat_map(|line| [line, "\n"]).collect()
    }
}
