//! The stage's palette: colours for conversations, fills, the backdrop and icons.

use super::{Theme, Tone};

/// A colour in the palette of the stage, the main picture area.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Colour {
    /// The first of seven line colours that distinguish values, election terms or groups of related messages.
    Violet,
    /// The second of seven line colours that distinguish values, election terms or groups of related
    /// messages.
    Green,
    /// The third of seven line colours that distinguish values, election terms or groups of related messages.
    Yellow,
    /// The fill that goes with [`Self::Violet`].
    VioletFill,
    /// The fill that goes with [`Self::Green`].
    GreenFill,
    /// The fill that goes with [`Self::Yellow`].
    YellowFill,
    /// The fill that goes with [`Tone::Past`].
    PastFill,
    /// The fill that goes with [`Tone::Future`].
    FutureFill,
    /// The fill that goes with [`Tone::Lost`].
    FailureFill,
    /// The fill for tones that have no fill of their own.
    NeutralFill,
    /// The colour of text on a light fill, and of icon outlines.
    OnFill,
    /// The colour of text whose background is one of the line colours.
    OnLine,
    /// The colour of the sky near the horizon.
    Horizon,
    /// The Earth's sea.
    Sea,
    /// The Earth's land.
    Land,
    /// The Earth's atmosphere.
    Air,
    /// The colour of stars. In the light theme it matches the sky, which hides them.
    Star,
    /// The gold used in icons.
    Gold,
    /// The blue used in icons.
    Blue,
    /// The off-white used in icons.
    White,
    /// The skin colour used in icons of people.
    Skin,
    /// The brown used in icons.
    Brown,
    /// The pink used in icons.
    Pink,
    /// The orange used in icons.
    Orange,
    /// The slate grey used in icons.
    Slate,
    /// The fourth of seven line colours that distinguish values, election terms or groups of related
    /// messages.
    Azure,
    /// The fill that goes with [`Self::Azure`].
    AzureFill,
    /// The fifth of seven line colours that distinguish values, election terms or groups of related messages.
    Magenta,
    /// The fill that goes with [`Self::Magenta`].
    MagentaFill,
    /// The sixth of seven line colours that distinguish values, election terms or groups of related messages.
    Lime,
    /// The fill that goes with [`Self::Lime`].
    LimeFill,
    /// The last of seven line colours that distinguish values, election terms or groups of related messages.
    Amber,
    /// The fill that goes with [`Self::Amber`].
    AmberFill,
    /// The background of a clock that is drawn as a measuring tape.
    Tape,
}

impl Colour {
    /// Returns the light colour, the dark colour, the CSS value and the name of the CSS custom property. The
    /// name is empty if both themes use the same colour.
    const fn values(self) -> [&'static str; 4] {
        const fn fixed(colour: &'static str) -> [&'static str; 4] {
            [colour, colour, colour, ""]
        }
        match self {
            Self::Violet => ["#5134d0", "#b9a8ff", "var(--violet)", "--violet"],
            Self::Green => ["#006b58", "#5fdcb4", "var(--green)", "--green"],
            Self::Yellow => ["#7d5a00", "#ffe27a", "var(--yellow)", "--yellow"],
            Self::Azure => ["#0062a8", "#6dbcff", "var(--azure)", "--azure"],
            Self::Magenta => ["#a3196e", "#ff9ed8", "var(--magenta)", "--magenta"],
            Self::Lime => ["#476400", "#bfe45c", "var(--lime)", "--lime"],
            Self::Amber => ["#8f4500", "#ffad5c", "var(--amber)", "--amber"],
            Self::Tape => ["#fff4cf", "#35301c", "var(--tape)", "--tape"],
            Self::OnLine => ["#faf8f3", "#0a0c19", "var(--on)", "--on"],
            Self::Horizon => ["#fcfcff", "#151c42", "var(--horizon)", "--horizon"],
            Self::Sea => ["#c8e6fa", "#0e2c5a", "var(--sea)", "--sea"],
            Self::Land => ["#b4e2c6", "#12484f", "var(--land)", "--land"],
            Self::Air => ["#58b0f0", "#4aa8ff", "var(--air)", "--air"],
            Self::Star => ["#e6e9fd", "#7c86b8", "var(--star)", "--star"],
            Self::VioletFill => fixed("#c0b0ff"),
            Self::GreenFill => fixed("#5fdcb4"),
            Self::YellowFill => fixed("#ffe27a"),
            Self::PastFill | Self::AzureFill => fixed("#8ccbff"),
            Self::MagentaFill => fixed("#ff9ed8"),
            Self::LimeFill => fixed("#bfe45c"),
            Self::AmberFill => fixed("#ffad5c"),
            Self::FutureFill => fixed("#ffc457"),
            Self::FailureFill => fixed("#ffb3a6"),
            Self::NeutralFill => fixed("#dfe2ee"),
            Self::OnFill => fixed("#14172b"),
            Self::Gold => fixed("#ffc94d"),
            Self::Blue => fixed("#5b8cff"),
            Self::White => fixed("#f2f4ff"),
            Self::Skin => fixed("#f0c29c"),
            Self::Brown => fixed("#8a4b2a"),
            Self::Pink => fixed("#ff9ec7"),
            Self::Orange => fixed("#ff7a2f"),
            Self::Slate => fixed("#59608a"),
        }
    }

    pub(super) const fn token(self) -> &'static str {
        self.values()[3]
    }

    pub(super) const fn value(self, theme: Theme) -> &'static str {
        self.values()[theme as usize]
    }
}

impl Tone {
    /// Returns one of seven colours, chosen by `number` modulo 7. They distinguish values, election terms and
    /// conversations (groups of related messages).
    pub const fn conversation(number: u32) -> Self {
        use Colour::{Amber, Azure, Green, Lime, Magenta, Violet, Yellow};
        Self::Stage([Amber, Violet, Green, Yellow, Azure, Magenta, Lime][number as usize % 7])
    }

    /// Returns the light fill colour that goes with this tone. Text on the fill should use
    /// [`Colour::OnFill`].
    #[must_use]
    pub const fn filling(self) -> Self {
        Self::Stage(match self {
            Self::Stage(Colour::Violet) | Self::Accent | Self::Selected => Colour::VioletFill,
            Self::Stage(Colour::Green) => Colour::GreenFill,
            Self::Stage(Colour::Yellow) => Colour::YellowFill,
            Self::Stage(Colour::Azure) => Colour::AzureFill,
            Self::Stage(Colour::Magenta) => Colour::MagentaFill,
            Self::Stage(Colour::Lime) => Colour::LimeFill,
            Self::Stage(Colour::Amber) => Colour::AmberFill,
            Self::Past => Colour::PastFill,
            Self::Future => Colour::FutureFill,
            Self::Lost | Self::Fallacy(_) => Colour::FailureFill,
            _ => Colour::NeutralFill,
        })
    }
}
