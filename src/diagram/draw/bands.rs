//! Draws shaded areas: causal cones, regions that a node cannot see, states on lanes and hatched partitions.

use crate::kit::chip::{filled, hollow, tinted};
use crate::picture::{Band, BandKind, Picture, Wedge};
use crate::shape::{Figure, Point, Shape, Style};
use crate::theme::Tone;

const DASH: &[f64] = &[4.0, 4.0];
/// Distance between hatching lines, in pixels.
const HATCH: f64 = 9.0;
/// Maximum total length in pixels of a picture's partitions for them to be hatched.
const MAX_HATCHED: f64 = 2_400.0;

/// Shades the causal past and future (the cones) of the selected event. If a second event is selected, also
/// highlights the causal chain between the two.
pub(super) fn cones(picture: &Picture) -> Vec<Figure> {
    let frame = &picture.frame;
    let apex = picture.dots.iter().find(|dot| dot.is_selected).map(|dot| dot.at);
    let cone = |Wedge { kind, corners }: &Wedge| {
        let (class, tone) =
            if *kind == BandKind::Past { ("cone-past", Tone::Past) } else { ("cone-future", Tone::Future) };
        let open = 1.0 - picture.cones_closed;
        let area = match apex {
            Some(at) => {
                let far = corners.iter().map(|corner| (corner.x - at.x).abs()).fold(0.0, f64::max);
                let radius =
                    Point::default().distance(Point::new(1.3 * far, 2.0 * frame.gap.max(120.0))) * open + 1.0;
                (Shape::Glow { points: corners.clone(), at, radius }, Style::fill(tone.filling()).faint(0.7))
            }
            None => (
                Shape::Path { points: corners.clone(), closed: true },
                Style::fill(tone.filling()).faint(0.25),
            ),
        };
        Figure { shapes: vec![area], ..Figure::new(class, "", tone) }
    };
    let chain = (picture.chain.len() > 1).then(|| {
        let path = Shape::Path { points: picture.chain.clone(), closed: false };
        Figure::new("chain", "", Tone::Accent).with(path, Style::line(Tone::Accent, 9.0).round().faint(0.4))
    });
    picture.wedges.iter().map(cone).chain(chain).collect()
}

/// Draws a translucent cover over the parts of the diagram that a node cannot see, when the run is shown from
/// that node's point of view.
pub(super) fn unseen(picture: &Picture) -> Vec<Figure> {
    let unseen = picture.bands.iter().filter(|it| it.kind == BandKind::Unseen);
    unseen.map(|it| band(it, false)).collect()
}

/// Draws the diagram's shaded intervals (bands), such as node states, outages and partitions. Bands of the
/// kind `Unseen` are left to the function `unseen`.
pub(super) fn all(picture: &Picture) -> Vec<Figure> {
    let is_wall = |band: &&Band| band.kind == BandKind::Partition;
    let is_hatched = picture.bands.iter().filter(is_wall).map(|band| band.width).sum::<f64>() <= MAX_HATCHED;
    let bands = picture.bands.iter().filter(|it| it.kind != BandKind::Unseen);
    bands.map(|it| band(it, is_hatched)).collect()
}

/// Draws a shaded interval (band), styled according to `band.kind`. `is_hatched` applies only to
/// partitions.
pub(crate) fn band(band: &Band, is_hatched: bool) -> Figure {
    let (pill, tone) = (band.height / 2.0, band.tone);
    let (class, kind, style, round) = match band.kind {
        BandKind::Belief => return belief(band),
        BandKind::Unanswered => return fading(band),
        BandKind::Partition => return partition_bar(band, is_hatched),
        BandKind::Cut => return super::wire::broken(band),
        BandKind::Outage => ("span", "outage", hollow(Tone::Lane), 4.0),
        BandKind::Past => ("cone-past", "lane", Style::fill(Tone::Past), 0.0),
        BandKind::Future => ("cone-future", "lane", Style::fill(Tone::Future), 0.0),
        BandKind::Unseen => ("unseen", "", Style::fill(Tone::Line).faint(0.85), 22.0),
        BandKind::Pause => ("span", "pause", hollow(Tone::Lost).dashed(DASH), pill),
        BandKind::State => ("state", "", filled(tone), pill),
        BandKind::KeyState => ("key-state", "", tinted(tone), 3.0),
        BandKind::Group => ("group", "", Style::line(Tone::Line, 1.2), 6.0),
        BandKind::Operation => ("operation", "", filled(tone), 5.0),
        BandKind::Aside => ("operation", "aside", Style::line(Tone::Lane, 1.0), 5.0),
        BandKind::Moment => ("moment", "", Style::fill(Tone::Accent), 1.5),
        BandKind::Whole => ("value", "", Style::fill(Tone::Lost).faint(0.45), 3.0),
        BandKind::Part => ("value", "part", Style::line(Tone::Lost, 1.6).dashed(DASH), 3.0),
    };
    Figure::new(class, kind, tone).with(rect(band, round), style).named(band.name.clone(), None)
}

fn rect(band: &Band, round: f64) -> Shape {
    Shape::Rect { at: band.at, width: band.width, height: band.height, round: round.min(band.width / 2.0) }
}

/// Draws a partition or firewall as a red, optionally hatched bar between lanes.
fn partition_bar(band: &Band, is_hatched: bool) -> Figure {
    let Band { at, width, height, .. } = *band;
    let mut figure = Figure::new("span", "partition", Tone::Lost)
        .with(rect(band, 5.0), Style::fill(Tone::Lost).faint(0.1));
    let lines = if is_hatched { ((width + height) / HATCH) as u32 } else { 0 };
    for along in (1..=lines).map(|nth| HATCH * f64::from(nth)) {
        let upper = Point::new(at.x + along.min(width), at.y + (along - width).max(0.0));
        let lower = Point::new(at.x + (along - height).max(0.0), at.y + along.min(height));
        figure = figure.with(Shape::Line(upper, lower), Style::line(Tone::Lost, 2.0).faint(0.35));
    }
    figure.with(rect(band, 5.0), Style::line(Tone::Lost, 1.5)).named(band.name.clone(), None)
}

/// Draws an interval during which a node believes something, which need not be true. It appears as a dashed
/// line with a tick at each end.
fn belief(band: &Band) -> Figure {
    let (left, right, middle) = (band.at.x, band.at.x + band.width, band.at.y + band.height / 2.0);
    let style = Style::line(band.tone, 1.6);
    let end = |x: f64| Shape::Line(Point::new(x, band.at.y), Point::new(x, band.at.y + band.height));
    Figure::new("belief", "", band.tone)
        .with(Shape::Line(Point::new(left, middle), Point::new(right, middle)), style.dashed(DASH))
        .with(end(left), style)
        .with(end(right), style)
        .named(band.name.clone(), None)
}

/// Draws an unanswered operation as a bar that fades out to the right.
fn fading(band: &Band) -> Figure {
    const STEPS: u32 = 8;
    let width = band.width / f64::from(STEPS);
    let piece = |nth: u32| {
        let at = Point::new(band.at.x + width * f64::from(nth), band.at.y);
        let shape = Shape::Rect { at, width, height: band.height, round: 0.0 };
        (shape, Style::fill(Tone::Message).faint(0.4 * f64::from(STEPS - nth) / f64::from(STEPS)))
    };
    let figure = Figure::new("operation", "unanswered", Tone::Message);
    Figure { shapes: (0..STEPS).map(piece).collect(), ..figure }.named(band.name.clone(), None)
}
