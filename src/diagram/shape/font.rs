//! The fonts used in drawings, and estimates of text size.

/// A text style: size, weight and, for some, a background box.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Font {
    /// Text in charts: 11 px, with a halo.
    #[default]
    Words,
    /// Monospaced names and numbers in charts: 11 px, with a halo.
    Code,
    /// Small monospaced numbers in charts: 10 px, with a halo.
    Stamp,
    /// A chart's main annotation: 13 px, bold, with a halo.
    Call,
    /// Notes, and row labels on node cards: 12 px.
    Small,
    /// Names and short texts in the main picture: 13 px, bold.
    Bold,
    /// A value on a node card: 15 px, bold.
    Value,
    /// The title of a node card: 16 px, bold.
    Title,
    /// The label of a shaded area: 17 px, italic serif.
    Aside,
    /// An event label: bold, on a plain box.
    Tag,
    /// The label of a node's key state, inside the strip on its lane: 12 px, bold, on the strip's tint.
    State,
    /// The label of a request: bold, on a filled box.
    Chip,
    /// The label of a reply: bold, in an outlined pill.
    Reply,
    /// A prominent note: bold, on a coloured box.
    Badge,
    /// The label that reports a violated property: a larger version of `Badge`.
    Alarm,
    /// A timestamp, with one cell for each component.
    Cells,
    /// Body text in a specialised view (instrument), such as a queue or a log: 14 px.
    Body,
    /// Names in a specialised view (instrument), such as a queue or a log: 20 px, bold.
    Large,
    /// Values in a specialised view (instrument), such as a queue or a log: 24 px, bold.
    Larger,
    /// An election term or an item number: 32 px, bold.
    Huge,
    /// The headline number of a specialised view (instrument): 46 px, bold.
    Giant,
    /// A single number that fills a view: 84 px, bold.
    Colossal,
    /// Message labels in a small picture of the network: 11 px, bold.
    Tiny,
    /// Node names in a large picture of the network: 18 px, bold.
    Medium,
}

/// Advance widths of the printable ASCII characters in Helvetica Bold, in hundredths of the font size.
const ADVANCES: [u8; 95] = [
    28, 33, 47, 56, 56, 89, 72, 24, 33, 33, 39, 58, 28, 33, 28, 28, 56, 56, 56, 56, 56, 56, 56, 56, 56, 56,
    33, 33, 58, 58, 58, 61, 98, 72, 72, 72, 72, 67, 61, 78, 72, 28, 56, 72, 61, 83, 72, 78, 67, 78, 72, 67,
    61, 72, 67, 94, 67, 67, 61, 33, 28, 33, 58, 56, 33, 56, 61, 56, 61, 56, 33, 61, 61, 28, 28, 56, 28, 89,
    61, 61, 61, 61, 39, 56, 33, 61, 56, 78, 56, 56, 50, 39, 28, 39, 58,
];

/// The character that separates the lines of a wrapped text in an [exported](crate::export) picture.
pub(crate) const LINE_BREAK: char = '\u{b}';

/// Maximum length of a vector timestamp that is drawn with one cell per component.
const MAX_CELLS: usize = 8;

impl Font {
    /// Returns the font size in pixels.
    pub const fn size(self) -> f64 {
        match self {
            Self::Stamp => 10.0,
            Self::Words | Self::Code | Self::Tiny => 11.0,
            Self::Medium => 18.0,
            Self::Small | Self::Cells | Self::State => 12.0,
            Self::Call | Self::Bold | Self::Tag | Self::Chip | Self::Reply | Self::Badge => 13.0,
            Self::Value => 15.0,
            Self::Title | Self::Alarm => 16.0,
            Self::Aside => 17.0,
            Self::Body => 14.0,
            Self::Large => 20.0,
            Self::Larger => 24.0,
            Self::Huge => 32.0,
            Self::Giant => 46.0,
            Self::Colossal => 84.0,
        }
    }

    /// Returns the largest plain bold font no larger than `size` pixels, or the smallest one if none fits.
    pub(crate) fn bold(size: f64) -> Self {
        let fonts = [Self::Larger, Self::Large, Self::Medium, Self::Title, Self::Value, Self::Bold];
        fonts.into_iter().find(|font| font.size() <= size).unwrap_or(Self::Tiny)
    }

    /// Returns the CSS font weight.
    pub const fn weight(self) -> u16 {
        match self {
            Self::Words | Self::Code | Self::Stamp | Self::Small | Self::Cells | Self::Body => 400,
            Self::Call => 650,
            _ => 700,
        }
    }

    /// Returns whether text in this font has a halo in the background colour.
    pub const fn has_halo(self) -> bool {
        matches!(self, Self::Words | Self::Code | Self::Stamp | Self::Call)
    }

    /// Estimates the width of `text` in pixels. Text is not measured, so that native and browser layouts are
    /// identical.
    pub fn width(self, text: &str) -> f64 {
        if text.contains(LINE_BREAK) {
            return text.split(LINE_BREAK).map(|line| self.width(line.trim_end())).fold(0.0, f64::max);
        }
        // Based on DejaVu Sans, one of the widest system fonts.
        let letter = |letter: char| match letter {
            ' ' | 'i' | 'j' | 'l' | 'I' | '.' | ',' | ':' | ';' | '\'' => 3.3,
            'f' | 'r' | 't' | '(' | ')' | '-' => 4.3,
            'c' | 's' | '?' => 5.9,
            'm' | 'w' | 'M' | 'W' | '→' | '−' => 9.8,
            _ => 6.9,
        };
        let advance = |letter: char| match ADVANCES.get((letter as usize).wrapping_sub(32)) {
            Some(&advance) => f64::from(advance),
            None if matches!(letter, '→' | '…' | '\u{2e80}'..) => 100.0,
            // Cyrillic letters are wider than Latin ones.
            None if matches!(letter, '\u{400}'..'\u{430}') => 78.0,
            None if matches!(letter, '\u{430}'..'\u{530}') => 64.0,
            None => 56.0,
        };
        let bold = || text.chars().map(advance).sum::<f64>() * self.size() / 100.0;
        match self {
            Self::Words => text.chars().map(letter).sum(),
            Self::Call => 1.35 * Self::Words.width(text),
            Self::Code => 6.63 * text.chars().count() as f64,
            Self::Stamp => 6.03 * text.chars().count() as f64,
            Self::Small | Self::Cells | Self::Body => 0.96 * bold(),
            _ => 1.03 * bold(),
        }
    }

    /// Returns the width and height of `text`, including the font's background box if it has one.
    pub fn extent(self, text: &str) -> (f64, f64) {
        let (padding, height) = match self {
            Self::Cells => return (cells(text).iter().map(|cell| cell_width(cell)).sum(), 19.0),
            Self::State => (4.0, 14.0),
            Self::Tag => (12.0, 20.0),
            Self::Chip | Self::Reply | Self::Badge => (15.0, 22.0),
            Self::Alarm => (22.0, 32.0),
            _ => (0.0, self.size()),
        };
        (self.width(text) + padding, height + self.extra_height(text))
    }

    /// Returns the distance between the lines of a wrapped text, in pixels.
    pub(crate) const fn leading(self) -> f64 {
        self.size() + 4.0
    }

    /// Returns the height in pixels that wrapping has added to `text`.
    pub(crate) fn extra_height(self, text: &str) -> f64 {
        text.bytes().filter(|byte| *byte == LINE_BREAK as u8).count() as f64 * self.leading()
    }

    /// Returns the distance from a text's vertical centre down to its baseline.
    pub(crate) const fn baseline_offset(self) -> f64 {
        0.35 * self.size()
    }

    /// Truncates `text` with an ellipsis if it is wider than `width` pixels.
    pub(crate) fn truncate(self, text: &str, width: f64) -> String {
        if self.width(text) <= width {
            return text.to_owned();
        }
        let mut room = width - self.width("…");
        let fits = |letter: &char| {
            room -= self.width(letter.encode_utf8(&mut [0; 4]));
            room >= 0.0
        };
        text.chars().take_while(fits).chain(['…']).collect()
    }
}

/// Splits a vector timestamp such as `[1 3 0]` into its components. Any other timestamp is returned as a
/// single cell.
pub(crate) fn cells(stamp: &str) -> Vec<&str> {
    let inner = stamp.strip_circumfix('[', ']');
    let numbers: Vec<&str> = inner.into_iter().flat_map(|inner| inner.split(' ')).collect();
    let is_vector =
        (1..=MAX_CELLS).contains(&numbers.len()) && numbers.iter().all(|it| it.parse::<u64>().is_ok());
    if is_vector { numbers } else { vec![stamp] }
}

fn cell_width(cell: &str) -> f64 {
    (Font::Cells.width(cell) + 7.0).max(17.0)
}
