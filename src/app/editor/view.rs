//! How a figure is shown. The choice is a comment in the source, so that links and storage carry it.

const PREFIX: &str = "# view:";
const MONOCHROME: &str = "black-and-white";

/// The stamps at the events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stamps {
    /// No stamps.
    None,
    /// Lamport's counter.
    Lamport,
    /// Vector clocks.
    Vector,
}

impl Stamps {
    /// All choices.
    pub const ALL: [Self; 3] = [Self::None, Self::Lamport, Self::Vector];

    /// The clock's id, or `none`.
    pub const fn id(self) -> &'static str {
        match self {
            Self::None => "none",
            Self::Lamport => "lamport",
            Self::Vector => "vector",
        }
    }
}

/// Stamps and colours.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct View {
    /// The stamps.
    pub stamps: Stamps,
    /// Whether it is in black and white.
    pub is_monochrome: bool,
}

impl View {
    /// The view that a source chooses.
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

    /// The same source with this view.
    pub(super) fn write(self, source: &str) -> String {
        let choice = [PREFIX, self.stamps.id(), if self.is_monochrome { MONOCHROME } else { "" }].join(" ");
        let others = source.lines().filter(|line| Self::read(line).is_none());
        [choice.trim_end()].into_iter().chain(others).flat_map(|line| [line, "\n"]).collect()
    }
}
