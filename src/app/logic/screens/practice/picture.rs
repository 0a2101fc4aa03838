//! Draws a practice attempt: the problem's figure, the answer, and the location of a mistake.

use lightcone_analysis::Causality;
use lightcone_analysis::lettered::Run;
use lightcone_analysis::practice::{
    Answer, Kind, MistakeKind, Problem, Property, Task, is_marker, recorded_cut,
};
use lightcone_diagram::event_diagram::{
    Arrow, Cell, CutLine, End, EventDiagram, Layout, Span, Target, Viewport,
};
use lightcone_diagram::instruments::{Rect, Sheet};
use lightcone_diagram::shape::{Drawing, Point};
use lightcone_diagram::theme::{Colour, Tone};
use lightcone_words::say;

use super::attempt::event_at;
use super::{Attempt, Feedback};

/// Height of a printed lane, in pixels. Timestamps may require more.
const PAPER_LANE: f64 = 90.0;

/// Minimum height in pixels of a lane with messages to itself, which curve around its events.
const LOOP_LANE: f64 = 120.0;

/// Width and height factors to try when a timestamp hides an arrow. The printed sheet scales the picture back
/// to its own width.
const LARGER: [(f64, f64); 6] = [(1.0, 1.3), (1.15, 1.3), (1.15, 1.45), (1.3, 1.45), (1.3, 1.8), (1.45, 1.8)];

/// Height in pixels of one time step in the vertical layout. The second value applies when events carry
/// vector timestamps. `MARGINS` is the total height of that layout's margins.
const COLUMN: [f64; 2] = [44.0, 84.0];
const MARGINS: f64 = 136.0;

const CHOSEN: Tone = Tone::Stage(Colour::Green);
pub(super) const WRONG: Tone = Tone::Lost;
pub(super) const EVIDENCE: Tone = Tone::Past;

/// Draws a problem for printing, with its solution if `with_key`. Time runs left to right.
pub fn paper(problem: &Problem, with_key: bool, width: f64) -> Drawing {
    printed(problem, if with_key { Feedback::Key } else { Feedback::Instruction }, true, width)
}

/// Draws a problem for printing without timestamp boxes, for sheets that provide their own.
pub fn paper_without_boxes(problem: &Problem, width: f64) -> Drawing {
    printed(problem, Feedback::Instruction, false, width)
}

fn printed(problem: &Problem, feedback: Feedback, has_boxes: bool, width: f64) -> Drawing {
    let attempt = Attempt { feedback, ..Attempt::new(problem.clone()) };
    if let Some(sheet) = attempt.sheet((width.max(Sheet::WIDE), 0.0)) {
        return sheet.drawing;
    }
    printed_layout(&attempt, has_boxes, width).draw()
}

/// Lays out a problem's printed solution, and returns it with the causal order of its events. Returns `None`
/// unless the problem has a space-time diagram.
pub(crate) fn key_layout(problem: &Problem, width: f64) -> Option<(Layout, Causality)> {
    let attempt = Attempt { feedback: Feedback::Key, ..Attempt::new(problem.clone()) };
    let trace = if let Answer::Run(run) = &attempt.shown() { run.trace() } else { problem.run.trace() };
    let has_diagram = attempt.sheet((Sheet::WIDE, 0.0)).is_none();
    has_diagram.then(|| (printed_layout(&attempt, true, width), Causality::of(&trace)))
}

fn printed_layout(attempt: &Attempt, has_boxes: bool, width: f64) -> Layout {
    let mut figure = attempt.figure();
    figure.cuts.iter_mut().for_each(|cut| cut.has_handles = false);
    if !has_boxes && matches!(attempt.answer, Answer::Stamps(_)) {
        figure.events.iter_mut().for_each(|dot| dot.stamp.clear());
    }
    let lane = if attempt.problem.task == Task::Broadcast { LOOP_LANE } else { PAPER_LANE };
    let lay_out = |(wider, taller): (f64, f64)| {
        let size = (wider * width, taller * lane * figure.lanes.len() as f64);
        figure.clone().lay_out(&Viewport { size, ..Viewport::default() })
    };
    // On paper, the reader cannot hover over a partly hidden arrow to follow it.
    let (mut best, mut larger) = (lay_out((1.0, 1.0)), LARGER.into_iter());
    while hidden_arrows(&best) > 0
        && let Some(next) = larger.next().map(lay_out)
    {
        if hidden_arrows(&next) < hidden_arrows(&best) {
            best = next;
        }
    }
    best
}

/// Counts the places where an arrow passes under a timestamp.
fn hidden_arrows(layout: &Layout) -> usize {
    let at = |end: End| if let End::Event(event) = end { layout.anchor(Target::Event(event)) } else { None };
    let hidden = |(from, to): (Point, Point)| {
        let passes = |stamp: &&Rect| {
            let dot = |nth: u8| Rect::around(from.toward(to, f64::from(nth) / 100.0), (2.0, 2.0));
            (0..100).any(|nth| stamp.overlaps(dot(nth)))
        };
        layout.stamps.iter().flatten().filter(passes).count()
    };
    layout.figure.arrows.iter().filter_map(|arrow| at(arrow.from).zip(at(arrow.to))).map(hidden).sum()
}

impl Attempt {
    /// Describes the selected events or messages for screen readers, because the figure shows them only by colour.
    /// Returns an empty string if the answer is not a selection.
    pub fn selection(&self) -> String {
        let messages = |is_chosen: &dyn Fn(usize, usize) -> bool| {
            let all = self.problem.run.messages.iter().enumerate();
            Vec::from_iter(
                all.filter(|(_, it)| is_chosen(it.from, it.to)).map(|(index, _)| Target::Arrow(index)),
            )
        };
        let chosen = match (&self.problem.task, &self.answer) {
            (Task::Relation(..), Answer::Events(events)) => {
                events.iter().copied().map(Target::Event).collect()
            }
            (_, Answer::Events(receives)) => messages(&|_, receive| receives.contains(&receive)),
            (_, Answer::Delivery { pair, .. }) => messages(&|send, _| pair.contains(&send)),
            _ => return String::new(),
        };
        if chosen.is_empty() {
            return say!("practice.none-selected").to_owned();
        }
        let figure = EventDiagram::of_run(&self.problem.run);
        say!(
            "practice.selected",
            list = Vec::from_iter(chosen.into_iter().map(|it| figure.describe(it))).join("; ")
        )
    }

    /// Builds the diagram of the problem, the displayed answer and any grading marks.
    pub fn figure(&self) -> EventDiagram {
        let answer = self.shown();
        let run = if let Answer::Run(run) = &answer { run } else { &self.problem.run };
        let mut figure = EventDiagram { title: self.problem.heading(), ..EventDiagram::of_run(run) };
        let causality = || Causality::of(&run.trace());
        match (&self.problem.task, &answer) {
            (_, Answer::Stamps(stamps)) => {
                if let Some(event) = self.typing_at {
                    figure.events[event].tone = Some(Tone::Accent);
                }
                for (dot, stamp) in figure.events.iter_mut().zip(stamps) {
                    dot.stamp = stamp.iter().map(|entry| entry.map(Cell::new).unwrap_or_default()).collect();
                }
            }
            (&Task::Relation(_, pivot), Answer::Events(chosen)) => {
                figure.arrows.iter_mut().for_each(|arrow| arrow.tone = Tone::Message);
                if self.feedback == Feedback::Right {
                    figure.select(&causality(), pivot);
                }
                let key = self.mistake().map(|_| self.problem.key());
                for &event in chosen {
                    let is_wrong = matches!(&key, Some(Answer::Events(right)) if !right.contains(&event));
                    figure.events[event].tone = Some(if is_wrong { WRONG } else { CHOSEN });
                }
                (figure.events[pivot].tone, figure.events[pivot].ring) =
                    (Some(Tone::Accent), Some(Tone::Accent));
            }
            (_, Answer::Events(receives)) => {
                show_markers(&mut figure, run);
                highlight_messages(&mut figure, run, &|_, receive| receives.contains(&receive));
                if matches!(self.feedback, Feedback::Right | Feedback::Key) {
                    figure.cuts.push(cut_line(&recorded_cut(run), Tone::Ink));
                }
            }
            (_, Answer::Arrows(arrows)) => {
                figure.stamp_vectors(&causality());
                self.show_arrows(&mut figure, arrows);
            }
            (Task::Cut(given), Answer::Cut { counts, .. }) => self.show_cut(&mut figure, given, counts),
            (_, Answer::Delivery { pair, .. }) => {
                colour_by_send(&mut figure, run);
                highlight_messages(&mut figure, run, &|send, _| pair.contains(&send));
            }
            (_, Answer::Waits(waits)) => self.show_waits(&mut figure, waits),
            (Task::Construct(property), _) if property.topic() == Kind::Lamport => {
                figure.stamp_lamport(&causality());
            }
            (Task::Construct(property), _) if property.topic() == Kind::Vector => {
                figure.stamp_vectors(&causality());
            }
            _ => {}
        }
        self.show_marking(&mut figure);
        figure
    }

    /// Returns the minimum height at which the whole picture fits and each vector is clearly closest to its
    /// own event.
    pub fn min_height(&self, width: f64) -> f64 {
        let layout = self.figure().lay_out(&Viewport::new(width, 0.0));
        let dots = &layout.figure.events;
        let gaps = dots.windows(2).filter(|pair| pair[0].at < pair[1].at).count() as f64;
        let roomy = MARGINS + gaps * COLUMN[usize::from(dots.iter().any(|dot| dot.stamp.len() > 1))];
        let loops = if self.problem.task == Task::Broadcast {
            LOOP_LANE * layout.figure.lanes.len() as f64
        } else {
            0.0
        };
        layout.size().1.max(if layout.is_vertical { roomy } else { loops }).ceil()
    }

    /// Draws how long each message is held back before delivery. Each of `waits` is (arrival event, event
    /// that ends the wait). Vector clocks are shown at all sends, and at arrivals that explain a mistake.
    fn show_waits(&self, figure: &mut EventDiagram, waits: &[(usize, usize)]) {
        let run = &self.problem.run;
        colour_by_send(figure, run);
        for (event, vector) in self.problem.vectors().into_iter().enumerate() {
            let is_shown =
                self.mistake().is_some_and(|it| it.events.contains(&event) || it.evidence.contains(&event));
            if is_shown || run.messages.iter().any(|message| message.from == event) {
                figure.events[event].stamp = vector.into_iter().map(Cell::new).collect();
            }
        }
        for &(arrival, end) in waits {
            let columns = (figure.events[arrival].at, figure.events[end].at);
            let dot = &mut figure.events[arrival];
            (dot.tone, dot.label) =
                (Some(CHOSEN), say!("practice.holdback.until", end = run.events[end].name));
            figure.spans.push(Span {
                lane: dot.lane,
                columns,
                is_open: false,
                label: String::new(),
                tone: CHOSEN,
            });
        }
        self.tail.into_iter().for_each(|tail| figure.events[tail].tone = Some(Tone::Accent));
    }

    fn show_arrows(&self, figure: &mut EventDiagram, arrows: &[(usize, usize)]) {
        figure.arrows =
            arrows.iter().map(|&(from, to)| Arrow::new(End::Event(from), End::Event(to))).collect();
        let Some(tail) = self.tail.or_else(|| event_at(self.drag?.0)) else { return };
        figure.events[tail].tone = Some(Tone::Accent);
        if let Some((_, mut to)) = self.drag {
            // An arrow beyond the last event would lengthen the lanes.
            to.position.at = to.position.at.min(figure.events.last().map_or(0.0, |dot| dot.at));
            let head =
                self.event_near(to).filter(|head| *head != tail).map_or(End::Free(to.position), End::Event);
            figure.arrows.push(Arrow { is_dashed: true, ..Arrow::new(End::Event(tail), head) });
        }
    }

    fn show_cut(&self, figure: &mut EventDiagram, given: &[usize], counts: &[usize]) {
        let held = self.drag.map(|(from, to)| (from.lane, to.position.at));
        let mut cut =
            CutLine { has_handles: self.feedback != Feedback::Key, held, ..cut_line(counts, Tone::Accent) };
        if let Some((lane, at)) = held {
            cut.counts[lane] = self.count_until(lane, at);
        }
        for dot in &mut figure.events {
            dot.tone = (self.count_until(dot.lane, dot.at) <= cut.counts[dot.lane]).then_some(Tone::Accent);
        }
        figure.arrows.iter_mut().for_each(|arrow| arrow.tone = Tone::Message);
        figure.cuts.extend((cut.counts != given).then(|| cut_line(given, Tone::Concurrent)));
        figure.cuts.push(cut);
    }

    /// Shows the result of grading in `figure`. A mistake is highlighted together with its evidence. If the
    /// learner has constructed a correct run, the decisive events are highlighted, or numbered if they form a
    /// total order.
    pub fn show_marking(&self, figure: &mut EventDiagram) {
        if let (Feedback::Right, Task::Construct(Property::OneChain), Answer::Run(run)) =
            (&self.feedback, &self.problem.task, &self.answer)
        {
            figure.arrows.iter_mut().for_each(|arrow| arrow.tone = CHOSEN);
            // The events form a single chain, so their list order is their causal order.
            for (dot, place) in figure.events.iter_mut().zip(1..=run.events.len()) {
                (dot.tone, dot.stamp) = (Some(CHOSEN), vec![Cell::new(place)]);
            }
        }
        if let (Feedback::Right, Task::Construct(property), Answer::Run(run)) =
            (&self.feedback, &self.problem.task, &self.answer)
        {
            show_witness(figure, &property.witness(run));
        }
        let Some(mistake) = self.mistake() else { return };
        let both = [&mistake.evidence[..], &mistake.events].concat();
        // Without a path to show, the evidence for a relation is a causal cone, and future cones always have
        // their own colour.
        let column = |event: &usize| figure.events.get(*event).map(|dot| dot.at);
        let is_future = matches!(self.problem.task, Task::Relation(..))
            && mistake.kind != MistakeKind::MissedChain
            && mistake.evidence.iter().any(|event| column(event) > mistake.events.first().and_then(column));
        let evidence = if is_future { Tone::Future } else { EVIDENCE };
        for (events, tone) in [(&both, evidence), (&mistake.events, WRONG)] {
            let is_part = |end: End| matches!(end, End::Event(event) if events.contains(&event));
            for arrow in figure.arrows.iter_mut().filter(|arrow| is_part(arrow.from) && is_part(arrow.to)) {
                (arrow.tone, arrow.is_selected) = (tone, !figure.has_grid);
            }
            for (_, dot) in figure.events.iter_mut().enumerate().filter(|(event, _)| events.contains(event)) {
                dot.ring = Some(tone);
            }
        }
        if let Some(dot) = mistake.events.first().and_then(|&event| figure.events.get_mut(event)) {
            mistake.entries.iter().for_each(|&entry| dot.stamp[entry].tone = Some(WRONG));
        }
    }
}

/// Colours the events that solve a construction problem and the arrows between them, and draws a ring around
/// the first.
fn show_witness(figure: &mut EventDiagram, events: &[usize]) {
    let is_part = |end: End| matches!(end, End::Event(event) if events.contains(&event));
    for arrow in figure.arrows.iter_mut().filter(|arrow| is_part(arrow.from) && is_part(arrow.to)) {
        arrow.tone = CHOSEN;
    }
    for (event, dot) in figure.events.iter_mut().enumerate().filter(|(event, _)| events.contains(event)) {
        (dot.tone, dot.ring) = (Some(CHOSEN), (events.first() == Some(&event)).then_some(CHOSEN));
    }
}

fn cut_line(counts: &[usize], tone: Tone) -> CutLine {
    CutLine { name: String::new(), counts: counts.to_vec(), tone, has_handles: false, held: None }
}

fn show_markers(figure: &mut EventDiagram, run: &Run) {
    for (arrow, message) in
        figure.arrows.iter_mut().zip(&run.messages).filter(|(_, message)| is_marker(message))
    {
        *arrow = Arrow { tone: Tone::Future, is_dashed: true, ..Arrow::new(arrow.from, arrow.to) };
        for end in [message.from, message.to] {
            figure.events[end].tone = Some(Tone::Future);
        }
    }
}

/// Gives all arrows of a multicast the same colour, avoiding the colours used for grading.
fn colour_by_send(figure: &mut EventDiagram, run: &Run) {
    const TONES: [Tone; 5] =
        [Tone::Accent, Tone::Future, Tone::Ink, Tone::Stage(Colour::Magenta), Tone::Concurrent];
    let is_send = |event: &usize| run.messages.iter().any(|message| message.from == *event);
    for (arrow, message) in figure.arrows.iter_mut().zip(&run.messages) {
        arrow.tone = TONES[(0..message.from).filter(is_send).count() % TONES.len()];
    }
}

/// Highlights the messages for which `is_chosen(send, receive)` is true.
fn highlight_messages(figure: &mut EventDiagram, run: &Run, is_chosen: &dyn Fn(usize, usize) -> bool) {
    for (arrow, message) in
        figure.arrows.iter_mut().zip(&run.messages).filter(|(_, message)| is_chosen(message.from, message.to))
    {
        arrow.is_selected = true;
        for end in [message.from, message.to] {
            figure.events[end].tone = Some(arrow.tone);
        }
    }
}
