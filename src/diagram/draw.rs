//! Converts a laid-out picture to layers of shapes. This module draws the lanes and the ruler; its submodules
//! draw everything else.

mod arrows;
mod bands;
mod cut;
mod marks;
mod wire;

pub(crate) use self::arrows::sample;
pub(crate) use self::bands::band;
use lightcone_engine::base::NodeId;

use crate::frame::Frame;
use crate::kit::label_placement::badge;
use crate::kit::marks::leader;
use crate::kit::stamp;
use crate::kit::{chip, icons};
use crate::layout::WaitMark;
use crate::picture::{Label, Lane, Picture, Tick};
use crate::shape::{Anchor, Drawing, Figure, Font, Hit, Point, Shape, Style, cells, orient_layer};
use crate::stage::faces;
use crate::theme::Tone;

/// Distance between rows of lane names, in pixels.
pub(crate) const NAME_ROW_HEIGHT: f64 = 14.0;
/// Distance from a lane's name down to its role, in pixels.
pub(crate) const ROLE_OFFSET: f64 = 13.0;

impl Picture {
    /// Returns whether any label is a vector timestamp.
    pub(crate) fn has_vectors(&self) -> bool {
        self.labels.iter().any(|label| label.font == Font::Cells && cells(&label.text).len() > 1)
    }

    /// Returns the index of the entry that counts the events of `node` in a vector timestamp.
    pub(crate) fn vector_entry(&self, node: NodeId) -> usize {
        self.vector_order.iter().position(|it| *it == node).unwrap_or_else(|| node.index())
    }

    /// Returns the height in pixels of the lane names at the top of a vertical picture.
    pub fn lane_names_height(&self) -> f64 {
        self.frame.left - 12.0
    }

    /// Draws only the lane names of a vertical picture, so that a page can keep them in view while it scrolls.
    pub fn draw_lane_names(&self) -> Drawing {
        let mut names = Vec::new();
        for (own, (at, anchor)) in self.lanes.iter().zip(name_positions(&self.frame, &self.lanes)) {
            let name = text(self.frame.turned(at), &own.text, anchor, Font::Bold);
            let tone = if own.is_own { Tone::Accent } else { Tone::Ink };
            let mut figure = Figure::new("lane-name", "", tone).with(name, Style::fill(tone));
            if self.has_vectors() {
                stamp::colour_name(&mut figure, &own.text, self.vector_entry(own.node));
            }
            names.push(figure);
        }
        let (width, height) = (self.frame.height, self.lane_names_height());
        Drawing { width, height, layers: vec![names], ..Drawing::default() }
    }

    /// Converts the picture to shapes. Use [`Stage::draw`](crate::Stage::draw) to include the node cards.
    pub fn draw(&self) -> Drawing {
        drawing(self, Vec::new())
    }
}

/// Converts a laid-out space-time diagram into layers of shapes. `cards` holds the nodes' state
/// panels, already drawn.
pub(crate) fn drawing(picture: &Picture, cards: Vec<Figure>) -> Drawing {
    let frame = &picture.frame;
    let lanes = picture.lanes.iter().zip(name_positions(frame, &picture.lanes)).map(|it| lane(frame, it));
    let folds = picture.folds.iter().map(|fold| cut::fold(picture, fold));
    let (behind, messages) = arrows::all(picture);
    let traitors = picture.lanes.iter().filter(|lane| lane.is_traitor);
    let rails = traitors.map(|lane| faces::rails(lane.from, lane.to, lane.y));
    let ground = [
        bands::cones(picture),
        ruler(picture),
        bands::unseen(picture),
        picture.ghost.iter().flat_map(|ghost| arrows::ghost(ghost, picture.is_ghost_unsent)).collect(),
        lanes.chain(rails).chain(folds).chain(wire::all(&picture.wires)).collect(),
        bands::all(picture),
    ];
    let leaders = picture.leaders.iter().map(|it| leader(it.from, it.to, it.tone));
    let traffic = [
        marks::aggregates(picture),
        picture.waits.iter().map(WaitMark::figure).chain(behind).collect(),
        marks::breaches(picture),
        messages.into_iter().chain(cut::figures(picture)).collect(),
        arrows::tips(picture).into_iter().chain(leaders).collect(),
    ];
    let mut layers: Vec<Vec<Figure>> = ground.map(|layer| orient_layer(frame.is_vertical, layer)).into();
    if picture.has_vectors() {
        let figures = layers.iter_mut().flatten().filter(|figure| figure.class == "lane");
        figures
            .zip(&picture.lanes)
            .for_each(|(it, lane)| stamp::colour_name(it, &lane.text, picture.vector_entry(lane.node)));
    }
    layers.extend(picture.snapshot_cut.iter().map(|cut| orient_layer(frame.is_vertical, vec![cut.clone()])));
    layers.extend(picture.aids.bars.iter().map(|bar| vec![bar.clone()]));
    layers.extend(traffic.map(|layer| orient_layer(frame.is_vertical, layer)));
    layers.extend(marks::events(picture).map(|layer| thinned(picture, layer)));
    layers.extend(picture.signs.iter().chain(&picture.aids.signs).map(|sign| vec![sign.clone()]));
    layers.extend(cards.into_iter().map(|card| vec![card]));
    let flame =
        |&at: &Point| Figure { shapes: icons::flame(at, 1.3).into(), ..Figure::new("flame", "", Tone::Lost) };
    layers.push(picture.flames.iter().map(flame).collect());
    let (callouts, labels): (Vec<_>, Vec<_>) =
        picture.labels.iter().map(|it| label(picture, it)).partition(|figure| figure.class == "callout");
    layers.extend([labels, picture.legend.iter().map(crate::legend::figure).collect(), callouts]);
    layers.extend(picture.badges.iter().map(|&(owner, sign, at)| vec![badge(sign, at, Some(owner))]));
    let size = frame.turned(Point::new(frame.width, frame.height));
    let (title, description) = (picture.title.clone(), picture.description.clone());
    Drawing { width: size.x, height: size.y, title, description, layers }
}

/// Removes ordinary event dots from `marks` if the picture is too small for a time ruler, because they would
/// cover the state labels. Selected or focused events are kept, as are events with a symbol, such as crashes.
fn thinned(picture: &Picture, mut marks: Vec<Figure>) -> Vec<Figure> {
    if !picture.frame.has_ruler() {
        let chosen = || picture.dots.iter().filter(|dot| dot.is_selected || dot.is_second || dot.is_focused);
        marks.retain(|mark| {
            matches!(mark.kind, "crash" | "restart" | "pause" | "resume" | "clock-step")
                || chosen().any(|dot| mark.hit == Some(Hit::Event(dot.event)))
        });
    }
    marks
}

fn text(at: Point, text: &str, anchor: Anchor, font: Font) -> Shape {
    Shape::Text { at, text: text.to_owned(), anchor, font }
}

/// Returns whether `label` overlaps the text of an axis tick in a vertical diagram. Labels normally avoid
/// ticks, but one that must be shown may have nowhere else to go.
fn covers(label: &Label, tick: &Tick) -> bool {
    let (width, height) = label.font.extent(&label.text);
    let apart = (label.at.x - label.font.baseline_offset()) - (tick.x - 3.0 - Font::Small.baseline_offset());
    label.anchor.start(label.at.y, width) < 2.0 + Font::Small.width(&tick.text)
        && apart.abs() < height / 2.0 + 4.0
}

/// Draws the axis ticks, their faint grid lines and the current-time line.
fn ruler(picture: &Picture) -> Vec<Figure> {
    let frame = &picture.frame;
    let base = frame.ruler();
    let across = |x: f64, from: f64, to: f64| Shape::Line(Point::new(x, from), Point::new(x, to));
    let grid = |x: f64| (across(x, base, frame.height), Style::line(Tone::Lane, 1.0).faint(0.12));
    let mark = |x: f64, length: f64| (across(x, base - length, base), Style::line(Tone::Lane, 1.0));
    let mut minor = Figure::new("ruler", "", Tone::Dim);
    for &x in &picture.minor_ticks {
        // In a vertical diagram, the tick labels extend across the minor ticks.
        let is_under_text =
            frame.is_vertical && picture.ticks.iter().any(|tick| (0.0..14.0).contains(&(tick.x - x)));
        minor.shapes.extend((!is_under_text).then(|| mark(x, 4.0)));
        // On a non-linear axis, dense grid lines show where time is compressed.
        minor.shapes.extend((frame.folds.is_stretched() && !picture.is_compact).then(|| grid(x)));
    }
    let ticks = picture.ticks.iter().map(|tick| {
        let written = match frame.is_vertical {
            true => text(Point::new(tick.x - 3.0, 2.0), &tick.text, Anchor::Start, Font::Small),
            false => {
                let half = Font::Small.width(&tick.text) / 2.0 + 2.0;
                text(
                    Point::new(tick.x.min(frame.width - half).max(half), 20.0),
                    &tick.text,
                    Anchor::Middle,
                    Font::Small,
                )
            }
        };
        let mut shapes = vec![mark(tick.x, 9.0), grid(tick.x)];
        if !frame.is_vertical || !picture.labels.iter().any(|label| covers(label, tick)) {
            shapes.push((written, Style::fill(Tone::Dim)));
        }
        Figure { shapes, ..Figure::new("tick", "", Tone::Dim) }
    });
    let now = picture.now.iter().map(|now| {
        Figure::new("now", "", Tone::Ink)
            .with(across(now.x, now.top, now.bottom), Style::line(Tone::Ink, 1.0).faint(0.5))
    });
    let healthy_end = picture.healthy_end.map(|x| {
        let style = Style::line(Tone::Dim, 1.5).dashed(&[5.0, 4.0]).faint(0.5);
        Figure::new("healthy-end", "", Tone::Dim).with(across(x, base, frame.height), style)
    });
    std::iter::once(minor).chain(ticks).chain(healthy_end).chain(now).collect()
}

/// Returns the position and alignment of each lane's name.
///
/// In a vertical diagram, neighbouring names are staggered in rows so that long names fit. The last row is
/// nearest to the lanes.
pub(crate) fn name_positions(frame: &Frame, lanes: &[Lane]) -> Vec<(Point, Anchor)> {
    if !frame.is_vertical {
        return lanes.iter().map(|lane| (Point::new(frame.left - 12.0, lane.y + 4.5), Anchor::End)).collect();
    }
    let names: Vec<(f64, f64)> = lanes.iter().map(|lane| (lane.y, Font::Bold.width(&lane.text))).collect();
    let turns = name_row_count(&names);
    let row = |nth: usize| (turns - 1 - nth % turns) as f64;
    let place = |(nth, lane): (usize, &Lane)| {
        let half = names[nth].1 / 2.0 + 1.0;
        let above = NAME_ROW_HEIGHT * row(nth) + Font::Bold.extra_height(&lane.text) / 2.0;
        Point::new(frame.left - 16.0 - above, lane.y.min(frame.height - half).max(half))
    };
    lanes.iter().enumerate().map(|lane| (place(lane), Anchor::Middle)).collect()
}

/// Returns how many staggered rows the lane names need, at most three. Each name is given as
/// `(position, width)`.
pub(crate) fn name_row_count(names: &[(f64, f64)]) -> usize {
    let have_room = |turns: &usize| {
        let mut pairs = names.iter().zip(names.iter().skip(*turns));
        pairs.all(|((one, width), (other, beside))| (width + beside) / 2.0 + 4.0 <= other - one)
    };
    (1..3).find(have_room).unwrap_or(3)
}

/// Draws a node's timeline (lane) and its name. The line is solid up to the node's state panel, and dotted
/// from there to the edge.
fn lane(frame: &Frame, (lane, (at, anchor)): (&Lane, (Point, Anchor))) -> Figure {
    let tone = if lane.is_own { Tone::Accent } else { Tone::Ink };
    let font = if frame.has_ruler() { Font::Bold } else { Font::Small };
    let line = |from: f64, to: f64| Shape::Line(Point::new(from, lane.y), Point::new(to, lane.y));
    let mut figure = Figure::new("lane", if lane.is_own { "own" } else { "" }, Tone::Lane)
        .with(line(lane.from, lane.to), Style::line(Tone::Lane, if frame.gap < 40.0 { 1.0 } else { 2.5 }))
        .with(text(at, &lane.text, anchor, font), Style::fill(tone));
    if !lane.role.is_empty() {
        figure = figure
            .with(text(at.moved(0.0, ROLE_OFFSET), &lane.role, anchor, Font::Small), Style::fill(Tone::Dim));
    }
    if lane.to < frame.right {
        figure = figure.with(line(lane.to, frame.right), Style::line(Tone::Lane, 1.0).dashed(&[1.0, 6.0]));
    }
    figure.named(lane.name.clone(), Some(Hit::Node(lane.node)))
}

/// Draws a label in screen coordinates.
fn label(picture: &Picture, label: &Label) -> Figure {
    let at = picture.frame.turned(label.at);
    if label.anchor != Anchor::Middle || label.font.has_halo() {
        return text_figure(&Label { at, ..label.clone() });
    }
    let middle = Point::new(at.x, at.y - label.font.baseline_offset());
    let hit = label.hit.or(label.owner).filter(|_| label.font != Font::Cells);
    Figure { hit, ..chip::figure(&label.text, label.font, label.tone, middle) }
}

/// Draws a label as plain text without a box.
pub(crate) fn text_figure(label: &Label) -> Figure {
    Figure::new("label", "", label.tone)
        .with(text(label.at, &label.text, label.anchor, label.font), Style::fill(label.tone))
}
