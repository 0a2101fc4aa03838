//! The fonts of pictures, and how much room a text takes in each.

/// How a text is set.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Font {
    /// Words in charts: 11 px, with a halo.
    #[default]
    Words,
    /// Names and numbers of equal width in charts: 11 px, with a halo.
    Code,
    /// Small numbers of equal width in charts: 10 px, with a halo.
    Stamp,
    /// What a chart is about, in a few bold words: 13 px, with a halo.
    Call,
    /// Remarks and the labels of a card's rows: 12 px.
    Small,
    /// Names and short texts on the stage: 13 px, bold.
    Bold,
    /// A value on a card: 15 px, bold.
    Value,
    /// A card's title: 16 px, bold.
    Title,
    /// The name of an area: 17 px, in an italic serif.
    Aside,
    /// What a node did: bold, on a plain box.
    Tag,
    /// What a request carries: bold, on a filled box.
    Chip,
    /// What a reply carries: bold, in a hollow pill.
    Reply,
    /// A remark that stands out: bold, on a box in its tone.
    Badge,
    /// What broke a claim: a large badge.
    Alarm,
    /// A clock's stamp: a cell for each of its numbers.
    Cells,
    /// Remarks on an instrument: 14 px.
    Body,
    /// Names on an instrument: 20 px, bold.
    Large,
    /// Values on an instrument: 24 px, bold.
    Larger,
    /// A term or an item's number: 32 px, bold.
    Huge,
    /// An instrument's one large figure: 46 px, bold.
    Giant,
    /// A figure that fills an instrument: 84 px, bold.
    Colossal,
    /// Chips in a small world: 11 px, bold.
    #[doc(hidden)]
    Tiny,
    /// Names in a large world: 18 px, bold.
    #[doc(hidden)]
    Medium,
}

/// The advance widths of Helvetica Bold from the space to the tilde, in hundredths of the size.
const ADVANCES: [u8; 95] = [
    28, 33, 47, 56, 56, 89, 72, 24, 33, 33, 39, 58, 28, 33, 28, 28, 56, 56, 56, 56, 56, 56, 56, 56, 56, 56,
    33, 33, 58, 58, 58, 61, 98, 72, 72, 72, 72, 67, 61, 78, 72, 28, 56, 72, 61, 83, 72, 78, 67, 78, 72, 67,
    61, 72, 67, 94, 67, 67, 61, 33, 28, 33, 58, 56, 33, 56, 61, 56, 61, 56, 33, 61, 61, 28, 28, 56, 28, 89,
    61, 61, 61, 61, 39, 56, 33, 61, 56, 78, 56, 56, 50, 39, 28, 39, 58,
];

/// The most numbers of a stamp that get a cell each.
const MAX_CELLS: usize = 8;

impl Font {
    /// The size in pixels.
    pub const fn size(self) -> f64 {
        match self {
            Self::Stamp => 10.0,
            Self::Words | Self::Code | Self::Tiny => 11.0,
            Self::Medium => 18.0,
            Self::Small | Self::Cells => 12.0,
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

    /// The largest plain bold font within a size, or else the smallest.
    pub(crate) fn bold(size: f64) -> Self {
        let fonts = [Self::Larger, Self::Large, Self::Medium, Self::Title, Self::Value, Self::Bold];
        fonts.into_iter().find(|font| font.size() <= size).unwrap_or(Self::Tiny)
    }

    /// The weight, as CSS counts it.
    pub const fn weight(self) -> u16 {
        match self {
            Self::Words | Self::Code | Self::Stamp | Self::Small | Self::Cells | Self::Body => 400,
            Self::Call => 650,
            _ => 700,
        }
    }

    /// Whether the text has a halo in the tone of the panel.
    pub const fn has_halo(self) -> bool {
        matches!(self, Self::Words | Self::Code | Self::Stamp | Self::Call)
    }

    /// How wide a text will be, in pixels. It is an estimate, so that the same picture comes out natively.
    pub fn width(self, text: &str) -> f64 {
        // After DejaVu Sans, which is among the widest of the systems' fonts.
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

    /// The width and height of a text with its box, if it has one.
    pub fn extent(self, text: &str) -> (f64, f64) {
        let (padding, height) = match self {
            Self::Cells => return (cells(text).iter().map(|cell| cell_width(cell)).sum(), 19.0),
            Self::Tag => (12.0, 20.0),
            Self::Chip | Self::Reply | Self::Badge => (15.0, 22.0),
            Self::Alarm => (22.0, 32.0),
            _ => (0.0, self.size()),
        };
        (self.width(text) + padding, height)
    }

    /// How far the base line lies below the middle of a text.
    pub(crate) const fn drop(self) -> f64 {
        0.35 * self.size()
    }

    /// The text, cut to a width with an ellipsis.
    pub(crate) fn cut(self, text: &str, width: f64) -> String {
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

/// The numbers of a stamp such as `[1 3 0]`; any other stamp is one cell.
pub(crate) fn cells(stamp: &str) -> Vec<&str> {
    let inner = stamp.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
    let numbers: Vec<&str> = inner.into_iter().flat_map(|inner| inner.split(' ')).collect();
    let is_vector =
        (1..=MAX_CELLS).contains(&numbers.len()) && numbers.iter().all(|it| it.parse::<u64>().is_ok());
    if is_vector { numbers } else { vec![stamp] }
}

pub(crate) fn cell_width(cell: &str) -> f64 {
    (Font::Cells.width(cell) + 7.0).max(17.0)
}
