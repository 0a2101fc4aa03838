//! Icons by the names that lessons give them, with those that no scene has.

use lightcone_engine::sim::Icon;

use super::icons::{self, arc, disc, rect};
use crate::shape::{Figure, Point};
use crate::theme::Colour;

/// The names of the icons that scenes have too.
const OF_SCENES: [(&str, Icon); 8] = [
    ("server", Icon::Server),
    ("woman", Icon::Woman),
    ("man", Icon::Man),
    ("astronaut", Icon::Astronaut),
    ("shop", Icon::Shop),
    ("bank", Icon::Bank),
    ("satellite", Icon::Satellite),
    ("station", Icon::Station),
];

/// All names.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    OF_SCENES.into_iter().map(|(name, _)| name).chain(["store", "cache", "lock", "tent", "cart"])
}

/// A scene's icon of this name.
pub(crate) fn icon(name: &str) -> Option<Icon> {
    OF_SCENES.into_iter().find(|(own, _)| *own == name).map(|(_, icon)| icon)
}

/// The icon of this name, or else the `usual` one, in a square of so many pixels.
pub(crate) fn figure(name: &str, usual: Icon, at: Point, side: f64) -> Figure {
    let oval = |y: f64, from: f64, to: f64| arc((0.0, y), (18.0, 7.0), from, to);
    let band = |y: f64| (Colour::Blue, [oval(y, 0.0, 1.0), oval(y + 10.0, 1.0, 0.0)].concat());
    let bow = |radius: f64, from: f64, to: f64| arc((0.0, -4.0), (radius, radius + 5.0), from, to);
    let parts = match name {
        "store" => vec![band(6.0), band(-4.0), band(-14.0), (Colour::White, oval(-14.0, 0.0, 2.0))],
        "cache" => {
            let bolt = vec![(5.0, -16.0), (-11.0, 3.0), (-1.0, 3.0), (-5.0, 16.0), (11.0, -3.0), (1.0, -3.0)];
            vec![(Colour::Slate, disc(0.0, 0.0, 22.0)), (Colour::Gold, bolt)]
        }
        "lock" => vec![
            (Colour::White, [bow(13.0, 1.0, 2.0), bow(7.0, 2.0, 1.0)].concat()),
            (Colour::Gold, rect(-18.0, -4.0, 36.0, 26.0)),
            (Colour::Slate, disc(0.0, 9.0, 4.0)),
        ],
        "tent" => vec![
            (Colour::Blue, vec![(0.0, -11.0), (0.0, -25.0), (14.0, -20.5), (1.5, -16.0)]),
            (Colour::Gold, vec![(0.0, -12.0), (24.0, 19.0), (-24.0, 19.0)]),
            (Colour::Brown, vec![(0.0, -1.0), (8.0, 19.0), (-8.0, 19.0)]),
        ],
        "cart" => vec![
            (
                Colour::White,
                vec![(-24.0, -19.0), (-15.0, -19.0), (-9.0, 7.0), (-17.5, -16.0), (-24.0, -16.0)],
            ),
            (Colour::Gold, vec![(-15.0, -12.0), (22.0, -12.0), (16.0, 8.0), (-10.0, 8.0)]),
            (Colour::Slate, disc(-6.0, 15.0, 4.5)),
            (Colour::Slate, disc(12.0, 15.0, 4.5)),
        ],
        _ => return icons::figure(icon(name).unwrap_or(usual), at, side / icons::SIZE),
    };
    icons::painted(parts, at, side / icons::SIZE, 0.0)
}
