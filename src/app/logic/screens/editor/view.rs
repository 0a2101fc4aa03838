//! A figure's display options. They are stored as a comment in the source, so that links and saved figures
//! keep them.

use lightcone_formats::notation::sequence::{Diagram, Language};

const TAG: &str = " view:";
/// The characters that indent a diagram, also in a Markdown quotation.
const MARGIN: [char; 3] = [' ', '\t', '>'];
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
    /// Parses the display options from a comment such as `# view: vector` in `source`, if there is one.
    pub(super) fn read(source: &str) -> Option<Self> {
        source.lines().find_map(|line| {
            let (sign, options) = line.split_once(TAG)?;
            let is_comment = sign == "#" || ["%%", "'"].contains(&sign.trim_start_matches(MARGIN));
            let mut words = is_comment.then_some(options)?.split_whitespace();
            let first = words.next()?;
            let stamps = Stamps::ALL.into_iter().find(|stamps| stamps.id() == first)?;
            let rest = Vec::from_iter(words);
            (rest.is_empty() || rest == [MONOCHROME])
                .then_some(Self { stamps, is_monochrome: !rest.is_empty() })
        })
    }

    /// Returns `source` with its comment set to these options. If the source shows a sequence `diagram`, the comment
    /// goes below that diagram's header, in its language.
    pub(super) fn write(self, source: &str, diagram: Option<&Diagram>) -> String {
        let (sign, above) = match diagram.map(|it| (it.language, it.line as usize)) {
            Some((Language::Mermaid, header)) => ("%%", header),
            Some((Language::PlantUml, header)) => ("'", header),
            None => ("#", 0),
        };
        let mut lines = Vec::from_iter(source.lines());
        let is_view = |line: &&str| Self::read(line).is_some();
        // A document with several diagrams keeps its comment in place, so that no other line moves.
        let own = lines.iter().position(|line| is_view(line) && above > 0 && !line.starts_with('#'));
        let (place, start) = match own {
            Some(own) => (own, lines[own].split_once(TAG).unwrap_or_default().0.to_owned()),
            None => {
                let header = lines.iter().take(above).next_back().copied().unwrap_or_default();
                let margin = &header[..header.len() - header.trim_start_matches(MARGIN).len()];
                (above.min(lines.len()), [margin, sign].concat())
            }
        };
        let colours = if self.is_monochrome { MONOCHROME } else { "" };
        let comment = format!("{start}{TAG} {} {colours}", self.stamps.id());
        let place = lines[..place].iter().filter(|line| !is_view(line)).count();
        lines.retain(|line| !is_view(line));
        lines.insert(place, comment.trim_end());
        lines.into_iter().flat_map(|line| [line, "\n"]).collect()
    }
}
