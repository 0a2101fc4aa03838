//! Evaluates a timeout. Draws the two headline metrics, and the ranges in which a fixed timeout would avoid
//! false alarms or detect a crash in time.

use lightcone_engine::base::Duration;
use lightcone_words::say;

use super::chart::Chart;
use super::read::State;
use crate::instruments::Rect;
use crate::instruments::pen::Pen;
use crate::shape::{Anchor, Font, Point, Style};
use crate::theme::{Colour, Tone};
use crate::words::rough;

const GOOD: Tone = Tone::Stage(Colour::Green);

/// Draws the number of false alarms and the time taken to detect the first crash.
pub(super) fn head(pen: &mut Pen, chart: &Chart<'_>) {
    let (count, width, is_narrow) =
        (chart.waits.false_alarms(), chart.input.view.width, chart.input.is_narrow());
    let name = if count == 1 { say!("waits.false-alarm") } else { say!("waits.false-alarms") };
    let (remark, tone) =
        if count == 0 { (say!("waits.none"), GOOD) } else { (say!("waits.alive"), Tone::Lost) };
    pen.class("alarms");
    figure(
        pen,
        chart,
        if is_narrow { 10.0 } else { chart.time.left },
        [&count.to_string(), name, remark],
        tone,
    );
    let Some(crash) = chart.waits.crash else { return };
    let (after, so_far) = (crash.noticed_after(), chart.time.now.since(crash.at));
    let (remark, tone) = match chart.settings.goal {
        Some(goal) if after.unwrap_or(so_far) > goal => (say!("waits.missed", time = goal), Tone::Lost),
        Some(goal) if after.is_some() => (say!("waits.met", time = goal), GOOD),
        _ if after.is_none() => (say!("waits.not-yet").to_owned(), Tone::Ink),
        _ => (String::new(), Tone::Ink),
    };
    let value = after.map_or_else(|| "…".to_owned(), rough);
    pen.class("detection");
    figure(
        pen,
        chart,
        if is_narrow { 0.52 * width } else { 0.5 * width },
        [&value, say!("waits.to-notice"), &remark],
        tone,
    );
}

fn figure(pen: &mut Pen, chart: &Chart<'_>, x: f64, [value, name, remark]: [&str; 3], tone: Tone) {
    let room = chart.input.view.width - x - 4.0;
    if chart.input.view.width < 860.0 {
        pen.text(Point::new(x, 20.0), value, Font::Huge, tone, Anchor::Start);
        pen.text(Point::new(x, 46.0), &Font::Bold.truncate(name, room), Font::Bold, Tone::Ink, Anchor::Start);
        // Next to the number, a cross would be read as a multiplication sign.
        let beside = Font::Bold.width(name).min(room - 20.0) + 6.0;
        let mark: String = remark.chars().take_while(|it| ['✓', '✕'].contains(it)).collect();
        pen.text(Point::new(x + beside, 46.0), &mark, Font::Bold, tone, Anchor::Start);
    } else {
        let (y, beside) = ((chart.top - 40.0) / 2.0 + 4.0, Font::Giant.width(value) + 14.0);
        pen.text(Point::new(x, y), value, Font::Giant, tone, Anchor::Start);
        let name = Font::Large.truncate(name, room - beside);
        pen.text(Point::new(x + beside, y - 10.0), &name, Font::Large, Tone::Ink, Anchor::Start);
        pen.text(
            Point::new(x + beside, y + 13.0),
            &Font::Body.truncate(remark, room - beside),
            Font::Body,
            tone,
            Anchor::Start,
        );
    }
}

/// Shades two ranges of timeout values on the chart: those long enough to raise no false alarm, and those
/// short enough to detect the crash in time. Does nothing unless the lesson sets a target detection time and
/// all waits share one timeout.
pub(super) fn zones(pen: &mut Pen, chart: &Chart<'_>) {
    let Some(goal) = chart.settings.goal.filter(|_| chart.common_timeout.is_some()) else { return };
    let alive = chart.waits.all.iter().filter(|wait| matches!(wait.state, State::Answered | State::UnderWay));
    let Some(safe) = alive.map(|wait| wait.length).max() else { return };
    let fast = chart.waits.crash.and_then(|it| Some((it.at + goal).since(it.asked?)));
    // Overlapping zones would reveal the solution, so hide them until the timeout lies in both.
    if fast.is_some_and(|fast| safe < fast)
        && !(Some(safe) < chart.common_timeout && chart.common_timeout <= fast)
    {
        return;
    }
    pen.class("zone");
    zone(
        pen,
        chart,
        (chart.top, chart.y(safe)),
        [say!("waits.safe"), &say!("waits.over", time = rough(safe))],
    );
    let Some(fast) = fast else { return };
    if fast > Duration::ZERO {
        let texts = [say!("waits.fast"), &say!("waits.up-to", time = rough(fast))];
        zone(pen, chart, (chart.y(fast), chart.bottom), texts);
    }
    let (upper, lower, x) = (chart.y(safe), chart.y(fast), chart.time.right + 94.0);
    if lower - upper > 90.0 && !chart.input.is_narrow() {
        let middle = (upper + lower) / 2.0;
        for (way, end, text) in [(-1.0, upper, say!("waits.gap-1")), (1.0, lower, say!("waits.gap-2"))] {
            pen.text(Point::new(x, middle + way * 11.0), text, Font::Aside, Tone::Ink, Anchor::Middle);
            pen.arrow(
                Point::new(x, middle + way * 30.0),
                Point::new(x, end - way * 4.0),
                Style::line(Tone::Ink, 1.5),
            );
        }
    }
}

fn zone(pen: &mut Pen, chart: &Chart<'_>, (top, bottom): (f64, f64), [name, remark]: [&str; 2]) {
    let (left, right) = (chart.time.left, chart.input.view.width - 8.0);
    pen.rect(Rect::new(left, top, right - left, bottom - top), 6.0, Style::fill(GOOD.filling()).faint(0.28));
    if chart.input.is_narrow() {
        // The lower zone is behind the bars, so its label goes below them.
        let y = if bottom < chart.bottom { top + 10.0 } else { bottom + 10.0 };
        pen.text(Point::new(left + 4.0, y), name, Font::Bold, GOOD, Anchor::Start);
    } else {
        let (x, y) = (chart.time.right + 26.0, (top + bottom) / 2.0);
        pen.text(
            Point::new(x, y - 8.0),
            &Font::Value.truncate(name, right - x),
            Font::Value,
            GOOD,
            Anchor::Start,
        );
        pen.text(
            Point::new(x, y + 10.0),
            &Font::Small.truncate(remark, right - x),
            Font::Small,
            GOOD,
            Anchor::Start,
        );
    }
}
