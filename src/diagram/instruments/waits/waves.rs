//! Shows many clients retrying: a row of attempts for each, and below them a histogram in which synchronised
//! retries appear as waves.

use std::collections::BTreeMap;

use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::{EventKind, SpanKind};
use lightcone_words::say;

use crate::instruments::pen::Pen;
use crate::instruments::timeline::{self, Timeline};
use crate::instruments::{Input, Instrument, Rect, TextTable, slider};
use crate::shape::{Anchor, Font, Point, Style};
use crate::theme::{Colour, Tone};
use crate::words;

const ATTEMPT: Tone = Tone::Stage(Colour::Violet);
const WAIT: Tone = Tone::Stage(Colour::Amber);
const ANSWER: Tone = Tone::Stage(Colour::Green);
/// Minimum row height at which the senders' names are shown, in pixels.
const MIN_NAMED: f64 = 12.0;

struct Sender {
    node: NodeId,
    attempts: Vec<TrueTime>,
    /// The time at which the sender received its first reply, if it has.
    answered: Option<TrueTime>,
}

pub(super) fn draw(input: &Input<'_>) -> Result<Instrument, String> {
    input.spec.check_options(&["of", "timeout", "waves", "slider"])?;
    slider::check(input)?;
    let way_out = "waves need one server and a timeout; write `of = S; timeout = 500 ms; waves = 100 ms`";
    let length = |option| timeline::duration(input.spec.option(option).ok_or(way_out)?);
    let (timeout, wave) = (length("timeout")?, length("waves")?.max(Duration(1)));
    let [server] = timeline::nodes(input, "of")?[..] else { return Err(way_out.to_owned()) };
    let (trace, senders, mut pen) = (input.trace(), senders(input, server), Pen::new(input.view));
    let handles = Vec::from_iter(slider::draw(&mut pen, input, input.view.height - 22.0));
    // Reserve space for the senders that a later beat will reveal.
    let (seats, floor) =
        (trace.nodes().max(2) as f64 - 1.0, input.view.height - if handles.is_empty() { 30.0 } else { 74.0 });
    let pitch = 0.62 * (floor - 22.0) / seats;
    let left = if input.is_narrow() { 72.0 } else { 110.0 };
    let time = Timeline::new(input, (left, input.view.width - 28.0), Vec::new()).fixed(input);
    let name = trace.shown_name(server);
    for outage in timeline::spans(input, SpanKind::Outage, server) {
        let Some((from, to)) = time.extent(outage.from, outage.to) else { continue };
        pen.rect(Rect::new(from, 2.0, to - from, floor - 2.0), 4.0, Style::fill(Tone::Lost).faint(0.1));
        let text = say!("waves.down", name);
        if Font::Bold.width(&text) < to - from {
            pen.text(Point::new(from.midpoint(to), 12.0), &text, Font::Bold, Tone::Lost, Anchor::Middle);
        }
    }
    time.ruler(&mut pen, floor + 15.0, floor);
    let label = |pen: &mut Pen, y: f64, text: &str, font: Font| {
        pen.text(Point::new(left - 8.0, y), &font.truncate(text, left - 8.0), font, Tone::Ink, Anchor::End);
    };
    for (nth, sender) in senders.iter().enumerate() {
        let y = 22.0 + pitch * (nth as f64 + 0.5);
        draw_row(
            &mut pen,
            &time,
            sender,
            timeout,
            (y, (0.42 * pitch).min(if input.is_narrow() { 5.5 } else { 10.0 })),
        );
        if pitch >= MIN_NAMED {
            label(&mut pen, y, trace.shown_name(sender.node), Font::Small);
        }
    }
    if pitch < MIN_NAMED {
        label(
            &mut pen,
            22.0 + pitch * seats / 2.0,
            &say!("waves.senders", count = senders.len()),
            Font::Small,
        );
    }
    label(&mut pen, floor - 10.0, &say!("waves.load", name), Font::Bold);
    draw_histogram(&mut pen, &time, &senders, wave, (floor, (floor - 42.0 - pitch * seats) / seats));
    let says = say!(
        "waves.says",
        senders = senders.len(),
        attempts = senders.iter().map(|sender| sender.attempts.len()).sum::<usize>(),
        answered = senders.iter().filter(|sender| sender.answered.is_some()).count()
    );
    let row = |sender: &Sender| {
        let answered = sender.answered.map(|at| words::rough(at.since_epoch())).unwrap_or_default();
        vec![trace.shown_name(sender.node).to_owned(), sender.attempts.len().to_string(), answered]
    };
    let head = [say!("waves.sender"), say!("waves.attempts"), say!("waves.answered")];
    let text_table =
        TextTable { head: head.map(str::to_owned).to_vec(), rows: senders.iter().map(row).collect() };
    Ok(Instrument {
        drawing: pen.finish(say!("instrument.waits"), says),
        handles,
        text_table,
        ..Instrument::default()
    })
}

fn senders(input: &Input<'_>, server: NodeId) -> Vec<Sender> {
    let trace = input.trace();
    let is_sender = |node: &NodeId| *node != server && input.absent.iter().all(|id| id != trace.name(*node));
    let nodes = NodeId::first(trace.nodes()).filter(is_sender);
    let mut senders: Vec<Sender> =
        nodes.map(|node| Sender { node, attempts: Vec::new(), answered: None }).collect();
    for event in trace.events() {
        let sender = senders.iter_mut().find(|sender| sender.node == trace.node(event));
        let Some((sender, message)) = sender.zip(trace.message(event)) else { continue };
        let is_request = input.spec.fields.iter().any(|label| label == trace.label_word(event));
        match trace.kind(event) {
            EventKind::Send if is_request && trace.receiver(message) == server => {
                sender.attempts.push(trace.at(event));
            }
            EventKind::Receive if trace.sender(message) == server => {
                sender.answered.get_or_insert(trace.at(event));
            }
            _ => {}
        }
    }
    senders
}

/// Draws a sender's row: a dot for each attempt, a bar for each wait, and a tick for the reply.
fn draw_row(pen: &mut Pen, time: &Timeline, sender: &Sender, timeout: Duration, (y, radius): (f64, f64)) {
    pen.line(Point::new(time.left, y), Point::new(time.right, y), Style::line(Tone::Lane, 1.0).faint(0.25));
    for &at in &sender.attempts {
        let end = (at + timeout)
            .min(sender.answered.filter(|answered| at < *answered).unwrap_or(time.now))
            .min(time.now);
        if let Some((from, to)) = time.extent(at, Some(end)) {
            pen.rect(
                Rect::new(from, y - 0.5 * radius, to - from, radius),
                radius,
                Style::fill(WAIT.filling()),
            );
        }
        if is_in_sight(time, at) {
            pen.circle(Point::new(time.x(at), y), 0.85 * radius, Style::fill(ATTEMPT));
        }
    }
    if let Some(x) = sender.answered.filter(|at| is_in_sight(time, *at)).map(|at| time.x(at)) {
        pen.circle(Point::new(x, y), 1.15 * radius, Style::fill(ANSWER));
        let tick = [(-0.55, 0.0), (-0.15, 0.4), (0.55, -0.4)]
            .map(|(right, down)| Point::new(x + right * radius, y + down * radius));
        pen.path(tick.to_vec(), Style::line(Tone::Stage(Colour::OnLine), 0.25 * radius));
    }
}

fn is_in_sight(time: &Timeline, at: TrueTime) -> bool {
    (time.from..=time.now).contains(&at)
}

/// Draws a histogram of the attempts, with one block per attempt and bins of duration `wave`.
fn draw_histogram(
    pen: &mut Pen,
    time: &Timeline,
    senders: &[Sender],
    wave: Duration,
    (floor, brick): (f64, f64),
) {
    let mut piles: BTreeMap<u64, usize> = BTreeMap::new();
    for at in senders.iter().flat_map(|sender| &sender.attempts).filter(|at| is_in_sight(time, **at)) {
        *piles.entry(at.0 / wave.0).or_default() += 1;
    }
    pen.line(Point::new(time.left, floor), Point::new(time.right, floor), Style::line(Tone::Lane, 2.0));
    pen.class("wave");
    for (nth, count) in piles {
        let (x, width) = (time.x(TrueTime(nth * wave.0)), (0.9 * time.width(wave)).min(36.0));
        let is_crowd = count > 1 && 2 * count >= senders.len();
        let (tone, height) = (if is_crowd { Tone::Lost } else { ATTEMPT }, count.min(senders.len()));
        for level in 1..=height {
            pen.rect(
                Rect::new(x - width / 2.0, floor - brick * level as f64, width, 0.85 * brick),
                2.0,
                Style::fill(tone),
            );
        }
        if is_crowd {
            pen.text(
                Point::new(x, floor - brick * height as f64 - 9.0),
                &count.to_string(),
                Font::Bold,
                tone,
                Anchor::Middle,
            );
        }
    }
    pen.class("");
}
