//! Shows where and why messages were lost.
//!
//! # What it does
//!
//! Draws each lost packet as a line that ends in a cross, labelled with the cause. If the receiver's lane is
//! hidden, the packet is a short outgoing arrow, like any other message to a hidden lane.
//!
//! # The assumption it breaks
//!
//! The network is reliable: every message that is sent arrives.
//!
//! # What to look for
//!
//! The sender's lane. Nothing on it distinguishes a lost request from a lost reply or a slow one.
//!
//! # Sources
//!
//! Deutsch and others 1994, "The eight fallacies of distributed computing"; Akkoyunlu, Ekanadham and Huber
//! 1975, "Some constraints and tradeoffs in the design of network communications" (two generals).

use lightcone_engine::base::{EventId, Sort};
use lightcone_engine::sim::{FateEntry, SpanKind, defence_fates};
use lightcone_words::{english, say, translate};

use super::Overlay;
use crate::defended::{self, Rejection};
use crate::index::Loss;
use crate::layout::{
    Course, LabelAttachment, LabelPriority, MAX_LOSSES, PictureBuilder, Text, VisibleLane, plural,
};
use crate::picture::{Arrow, ArrowKind, BandKind, Cluster};
use crate::shape::{Anchor, Font, Hit, Point};
use crate::source::flight_time;
use crate::theme::Tone;
use crate::view::Axis;
use crate::words;

pub(super) const OVERLAY: Overlay = Overlay {
    id: "lost",
    title: english!("overlay.lost"),
    effect: english!("overlay.lost-effect"),
    is_usual: true,
    doc: lightcone_engine::module_doc!("lost.rs"),
    draw,
};

/// Minimum length of a lost message's line, in pixels, so that its cross does not touch the send event.
const MIN_LENGTH: f64 = 17.0;
/// Maximum horizontal extent of a lost message's line when its latency cannot be estimated, in pixels.
const SLANT: f64 = 14.0;
/// Horizontal extent allowed for a lost message that was sent at the current instant, in pixels, so that its
/// line is not vertical.
const MIN_SLANT: f64 = 3.0;
/// Preferred distance between a lost message's cross and any lane, in pixels.
const CLEAR: f64 = 20.0;

/// Lays out the arrows of lost messages. The labels that give the reasons are added later.
pub(crate) fn lay_arrows(sheet: &mut PictureBuilder<'_>) {
    // No node can know that its message was lost.
    if !sheet.is_outside() || !sheet.view.shows(OVERLAY.id) {
        return;
    }
    let (index, trace, window) = (sheet.source.index, sheet.source.trace, sheet.frame.window);
    // Losses on the way to a hidden lane are not shown: such a message is drawn only as leaving its sender.
    let is_shown = |loss: &&Loss| {
        let is_left_out = trace.sent(loss.message).is_some_and(|sent| sheet.is_hidden(sent));
        sheet.y(loss.sender).is_some()
            && sheet.y(trace.receiver(loss.message)).is_some()
            && !is_left_out
            && defended::is_drawn(trace, &trace.fate_entry(loss.index as usize))
    };
    let found: Vec<&Loss> = index.losses(trace, window).filter(is_shown).collect();
    if found.len() > MAX_LOSSES {
        return draw_clusters(sheet, &found);
    }
    let ends = |loss: &&Loss| {
        let sent = trace.sent(loss.message)?;
        Some((trace.fate_entry(loss.index as usize), sent, sheet.point(sent)?))
    };
    let losses: Vec<(FateEntry<'_>, EventId, Point)> = found.iter().filter_map(ends).collect();
    let before = sheet.picture.arrows.len();
    for (entry, sent, from) in &losses {
        draw_loss(sheet, entry, *sent, *from);
    }
    sheet.picture.counts.losses = sheet.picture.arrows.len() - before;
}

fn draw_loss(sheet: &mut PictureBuilder<'_>, entry: &FateEntry, sent: EventId, from: Point) {
    let receiver = sheet.source.trace.receiver(entry.message);
    let to = end(sheet, entry, from, sheet.y(receiver));
    let before = sheet.picture.arrows.len();
    let (message, copy, kind) = (entry.message, entry.copy, ArrowKind::Lost);
    sheet.lay_course(Course { message, copy, kind, sent: Some(sent), received: None, from, to });
    if sheet.picture.arrows.len() > before {
        let mut text = words::loss(sheet.source.faults, entry);
        let is_said = matches!(entry.effect, "" | "dropped" | defence_fates::CLOSED)
            || text == entry.effect
            || Rejection::of(entry).is_some();
        let effect = match sheet.source.trace.is_of_log() {
            _ if is_said => String::new(),
            true => format!(" ({})", entry.effect),
            false => format!(" ({})", translate(lightcone_engine::label(entry.effect))),
        };
        let is_timeless = sheet.source.trace.is_timeless();
        let at = if is_timeless {
            String::new()
        } else {
            format!(" {}", say!("arrow.at", time = words::moment(sheet.source.trace, entry.at)))
        };
        let resent = match defended::resends(sheet.source.trace, message) {
            0 => String::new(),
            n => format!("; {}", defended::times_resent(n)),
        };
        let mut description = format!("{text}{effect}{at}{resent}");
        // The closed connection matters more than the first loss, unless the picture shows a crash as its cause.
        let is_closed = entry.fault != "crash" && defended::is_cut_off(sheet.source.trace, message);
        if is_closed && entry.effect != defence_fates::CLOSED {
            text = say!("loss.closed").to_owned();
            description = format!("{description}; {text}");
        }
        let name = sheet.message_name(message, &description);
        sheet.picture.arrows[before].name = name;
        let tone = if sheet.view.colours_faults {
            Tone::of_fault(sheet.source.faults, entry.fault)
        } else {
            Tone::Lost
        };
        // A compact diagram keeps red crosses and their reasons for the losses that the network caused.
        if sheet.view.is_compact && entry.fault == "crash" && sheet.named_message() != Some(message) {
            sheet.picture.arrows[before].is_undeliverable = true;
        } else {
            sheet.lost.push((before, text, tone));
        }
    }
}

/// Writes why messages were lost beside the crosses that mark the losses. Each reason appears once, at the
/// first cross with space for it. A reason is skipped if the diagram already shows the cut link, outage or
/// partition.
fn draw(sheet: &mut PictureBuilder<'_>) {
    if sheet.view.hides_loss_reasons {
        return;
    }
    let mut said: Vec<String> = Vec::new();
    if sheet.picture.bands.iter().any(|band| band.kind == BandKind::Cut) {
        said.push(say!("loss.cut").to_owned());
    }
    if sheet.is_sparse() && sheet.picture.bands.iter().any(|band| band.kind == BandKind::Outage) {
        said.push(say!("loss.crash").to_owned());
    }
    let has_walls = sheet.view.shows("spans") && !sheet.view.without.iter().any(|word| word == "partition");
    if has_walls
        && !sheet.view.colours_faults
        && sheet.source.trace.spans().any(|it| it.kind == SpanKind::Partition)
    {
        said.extend([say!("loss.partition"), say!("loss.firewall")].map(str::to_owned));
    }
    let mut losses = sheet.lost.clone();
    let named = sheet.named_message();
    losses.order_by_key(|(index, ..)| named != Some(sheet.picture.arrows[*index].message));
    for (index, reason, tone) in losses {
        let Arrow { message, copy, from, to, has_tip, .. } = sheet.picture.arrows[index];
        let fate = sheet.source.trace.fate(message);
        let is_rejected = fate.iter().any(|entry| entry.copy == copy && Rejection::of(entry).is_some());
        let is_repeat = said.contains(&reason);
        let is_rejected = is_rejected || !is_repeat && reason == say!("loss.closed");
        let is_dimmed = sheet.picture.arrows[index].is_hairline();
        if !has_tip || is_dimmed || is_repeat && !is_rejected {
            continue;
        }
        let short = reason.split_once(": ").map_or(reason.as_str(), |(_, why)| why);
        let tie = LabelAttachment { owner: Some(Hit::Message(message, copy)), ..LabelAttachment::default() };
        let led = LabelAttachment { leader_targets: &[to], ..tie };
        // Nothing else tells a rejection from a loss, so its reason is required once, and repeated where it fits.
        let last = match (is_rejected, is_repeat) {
            (true, false) => (short, LabelAttachment { need: LabelPriority::Named, ..led }),
            (true, true) => (short, tie),
            (false, _) => (say!("arrow.lost"), led),
        };
        let tries = [(reason.as_str(), tie), (short, tie), (short, led), last];
        // The text above a compact diagram already says why the message that it names was lost.
        let skipped = if named == Some(message) || is_repeat { tries.len() - 1 } else { 0 };
        let is_said = tries.into_iter().skip(skipped).any(|(text, tie)| {
            let text = Text(text, Font::Tag, tone);
            let size = sheet.label_size(text);
            let (along, across) = (size.x / 2.0 + 13.0, (size.y / 2.0 + 12.0).copysign(to.y - from.y));
            let aside =
                (1..6).flat_map(|nth| [1.0, -1.0].map(|way| (way * (along + 5.0 * f64::from(nth)), 0.0)));
            let places = [(along, 0.0), (0.0, across), (-along, 0.0)].into_iter().chain(aside);
            // A label that spans several lanes hides more than it explains.
            size.y < 1.9 * sheet.frame.gap
                && sheet.put_tied(text, &Vec::from_iter(places.map(|(x, y)| to.moved(x, y))), tie).is_some()
        });
        said.extend(is_said.then_some(reason));
    }
}

/// Returns the point at which a lost message's line ends. The y coordinate shows how far the message
/// travelled. On a true-time axis, the x coordinate shows when it was lost.
///
/// The trace dates a loss to when the packet entered the link, which would give a vertical line that looks
/// like a marker. The line therefore takes the slope of the previous message, but stops at the current time.
fn end(sheet: &PictureBuilder<'_>, entry: &FateEntry, from: Point, lane: Option<f64>) -> Point {
    let whole = lane.map_or(sheet.frame.gap * 0.8, |y| y - from.y);
    // A cut link or a manual drop has no position between the lanes, and a compact diagram ignores hops.
    // Put the cross just before the receiver's
    // lane, to show where the message was going.
    let is_placeless = (entry.fault == "cut" || entry.effect == "dropped") && whole.abs() > sheet.frame.gap
        || entry.effect == "dropped" && sheet.is_sparse() && lane.is_some()
        || sheet.view.is_compact && whole.abs() > sheet.frame.gap;
    let way = if is_placeless && Rejection::of(entry).is_none() {
        // Messages from different senders to one receiver get separate crosses in a compact diagram.
        let lanes = whole.abs() / sheet.frame.gap;
        let short = if sheet.view.is_compact { (0.4 + 0.12 * lanes).min(0.69) } else { 0.5 };
        1.0 - short * sheet.frame.gap / whole.abs()
    } else {
        sheet.source.fraction_travelled(entry)
    };
    let down = if way >= 1.0 { whole - (0.3 * whole.abs()).min(26.0) * whole.signum() } else { whole * way };
    let down = if down.abs() < MIN_LENGTH { MIN_LENGTH * whole.signum() } else { down };
    let walls = walls(sheet, entry)
        .into_iter()
        .map(|y| y - from.y)
        .filter(|down| (0.0..1.0).contains(&(down / whole)));
    let to_bar = walls.min_by(|a, b| a.abs().total_cmp(&b.abs()));
    let down = to_bar.unwrap_or_else(|| off_lanes(sheet, from.y, down));
    let slanted = from.x + (down.abs() * 0.4).min(SLANT);
    let x = match sheet.frame.axis {
        Axis::TrueTime => {
            let now = sheet.view.present(sheet.source.trace.now());
            let present = sheet.frame.x(now.0 as f64).max(from.x + MIN_SLANT);
            let trace = sheet.source.trace;
            let link = entry.link.and_then(|link| sheet.source.topology?.links.get(link.index()));
            let delay = link
                .filter(|_| entry.fault == "cut" || sheet.view.is_compact)
                .map(|link| link.delay.0 as f64);
            let flight = flight_time(trace, entry.message).or(delay).zip(trace.sent(entry.message));
            let on_way = flight.map_or(slanted, |(time, sent)| {
                from.x
                    + (sheet.frame.x(trace.at(sent).0 as f64 + time / 2.0) - from.x)
                        * (2.0 * down / whole).min(1.0)
            });
            sheet.frame.x(entry.at.0 as f64).max(on_way.min(present))
        }
        Axis::Causal | Axis::Lamport | Axis::Wall => slanted,
    };
    Point::new(x, from.y + down)
}

/// Returns the y coordinates of the partition walls that were in place when a message was lost to a
/// partition, or of the borders at which an administrator blocked it. Its line ends at the first one it meets.
fn walls(sheet: &PictureBuilder<'_>, entry: &FateEntry) -> Vec<f64> {
    if entry.fault == "administrator" && sheet.view.is_compact {
        let owner = |row: &VisibleLane| sheet.source.topology?.agencies().owner(row.node);
        let borders = sheet.rows.windows(2).filter(|pair| owner(&pair[0]) != owner(&pair[1]));
        return borders.map(|pair| pair[0].y.midpoint(pair[1].y)).collect();
    }
    let is_walled = entry.fault == "partition" || entry.effect == "partition";
    let lasting = sheet.source.trace.spans().take_while(|_| is_walled).filter(|span| {
        span.kind == SpanKind::Partition && span.from <= entry.at && span.to.is_none_or(|to| entry.at <= to)
    });
    lasting.flat_map(|span| super::spans::walls(sheet, &span)).collect()
}

/// Keeps the cross that marks a lost message off the lanes, where it would look like a crash. Returns `down`,
/// the cross's vertical offset from `from`, shortened if necessary.
fn off_lanes(sheet: &PictureBuilder<'_>, from: f64, down: f64) -> f64 {
    let clear = (sheet.frame.gap * 0.3).min(CLEAR);
    let is_near = |down: f64| sheet.rows.iter().any(|row| (row.y - from - down).abs() < clear);
    let nearer = down - 1.6 * clear * down.signum();
    if is_near(down) && nearer.abs() >= MIN_LENGTH { nearer } else { down }
}

/// Draws the number of losses per lane and axis interval, for when there are too many to draw individually.
fn draw_clusters(sheet: &mut PictureBuilder<'_>, found: &[&Loss]) {
    let marks: Vec<_> = found.iter().map(|loss| (loss.sender, loss.value())).collect();
    for (VisibleLane { node, y, .. }, x, losses) in sheet.bucket_counts(&marks) {
        let at = Point::new(x, y - sheet.frame.half_band() * 0.9);
        let name = sheet.accessible_name(|| {
            let name = sheet.source.trace.shown_name(node);
            say!(
                "block.losses",
                name,
                losses,
                losses_word = plural(losses as usize, say!("word.loss"), say!("word.losses"))
            )
        });
        let places = [(Point::new(at.x + 6.0, at.y + 3.5), Anchor::Start)];
        sheet.write(&losses.to_string(), Font::Small, Tone::Lost, &places);
        sheet.picture.counts.losses += losses as usize;
        sheet.picture.clusters.push(Cluster { node, at, losses, name });
    }
}
