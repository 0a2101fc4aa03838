//! Draws the runs reported by the exercise judge.

use lightcone_diagram as diagram;
use lightcone_diagram::replicas::{Chip, ReplicaRun, Row};
use lightcone_diagram::{Axis, Selection, Source, Stamps, Theme, svg};
use lightcone_engine::base::{EventId, LinkId, MessageId, NodeId, TrueTime};
use lightcone_engine::sim::{
    EventKind, FateEntry, FateUnit, ForeignEvent, ForeignMessage, Outcome, Span, SpanKind, Trace,
};
use lightcone_exercises::{FailedClaim, Flaw, Kind, Line, Partition, Run, Version};
use lightcone_words::say;

use crate::presentation::picture::{figure, with_trace};

/// The simulated time, in nanoseconds, between consecutive steps when drawing an exercise's test run.
const STEP: u64 = 10_000_000;

/// The width in pixels below which the diagram is laid out vertically.
const NARROW: f64 = 500.0;
/// Height in pixels of the node names in the vertical layout.
const LANES_TOP: f64 = 170.0;
/// Height in pixels of one step in the vertical layout.
const STEP_HEIGHT: f64 = 34.0;

/// Maximum height of a horizontal picture in pixels, so that it fits next to the editor.
const MAX_HEIGHT: f64 = 440.0;

/// Maximum number of nodes for which state cards are drawn.
const MAX_CARDS: usize = 3;

/// Converts a test run reported by the exercise grader to a trace. Each step becomes the event with the same
/// index.
#[must_use]
pub fn trace(run: &Run) -> Trace {
    let mut trace = Trace::of_log(run.nodes.clone());
    // For each step, the messages sent and their receivers.
    let mut sent: Vec<Vec<(usize, MessageId)>> = vec![Vec::new(); run.steps.len()];
    let mut nth = vec![0; run.nodes.len() * run.nodes.len()];
    for (index, step) in run.steps.iter().enumerate() {
        let node = NodeId(step.node as u16);
        let (kind, text, received) = match &step.kind {
            Kind::Does(words) => (EventKind::Local, words.as_str(), None),
            Kind::Sends(to, words) => {
                for to in to {
                    let nth = &mut nth[step.node * run.nodes.len() + to];
                    *nth += 1;
                    let message = ForeignMessage {
                        from: node,
                        to: NodeId(*to as u16),
                        nth: *nth - 1,
                        is_sent: true,
                        payload: &[],
                    };
                    sent[index].push((*to, trace.add_message(&message)));
                }
                (EventKind::Send, words.as_str(), None)
            }
            Kind::Gets(from) => {
                let message =
                    sent[*from].iter().find(|(to, _)| *to == step.node).map(|(_, message)| *message);
                let words =
                    if let Kind::Sends(_, words) = &run.steps[*from].kind { words.as_str() } else { "" };
                (EventKind::Receive, words, message)
            }
        };
        let copies =
            run.steps[..index].iter().filter(|it| it.node == step.node && it.kind == step.kind).count();
        let event = ForeignEvent {
            kind,
            node,
            at: TrueTime(index as u64 * STEP),
            wall: None,
            line: index as u32 + 1,
            text,
            is_suspect: false,
            copy: if received.is_some() { copies as u16 } else { 0 },
        };
        trace.add_event(&event, received.as_slice(), sent[index].first().map(|(_, message)| *message));
        if let Some(partition) = &run.partition {
            add_partition(&mut trace, partition, (index, step.node), &sent[index]);
        }
    }
    trace
}

/// Records a partition's effects at one step: its start, if it begins there, and the loss of any messages
/// that it blocks.
fn add_partition(
    trace: &mut Trace,
    partition: &Partition,
    (place, node): (usize, usize),
    sent: &[(usize, MessageId)],
) {
    let before = |step: usize| TrueTime((step as u64 * STEP).saturating_sub(STEP / 4));
    if place == partition.from {
        trace.add_span(Span {
            kind: SpanKind::Partition,
            from: before(place),
            to: Some(before(partition.to)),
            nodes: partition.nodes.iter().map(|node| NodeId(*node as u16)).collect(),
            one_way: false,
        });
    }
    for (_, message) in sent.iter().filter(|(to, _)| partition.loses(place, node, *to)) {
        trace.add_fate(FateEntry {
            message: *message,
            fault: "partition",
            effect: "",
            size: 0,
            unit: FateUnit::None,
            at: TrueTime(place as u64 * STEP),
            copy: 0,
            hop: 0,
            link: Some(LinkId(0)),
            outcome: Outcome::Lost,
        });
    }
}

/// Renders the first `steps` steps of the smallest failing run as a standalone SVG document, with the
/// learner's timestamps next to the events.
///
/// The scale does not depend on `steps`. A narrow picture uses a vertical layout.
#[must_use]
pub fn svg(broken: &FailedClaim, steps: usize, look: (f64, Theme)) -> String {
    run_svg(&broken.run, &format!("{} {}", broken.claim, broken.why), steps, look)
}

/// Renders the first `steps` steps of an exercise's test run as SVG. `title` is the picture's accessible
/// name.
#[must_use]
pub fn run_svg(run: &Run, title: &str, steps: usize, (width, theme): (f64, Theme)) -> String {
    if run.has_replicas() {
        return svg::write(&replica_run(run).draw(title, steps, width), theme);
    }
    let whole = run.steps.len();
    let run = &Run { steps: run.steps[..steps.min(whole)].to_vec(), ..run.clone() };
    let trace = trace(run);
    // Highlight the offending events at the end of the run, and the latest event before that.
    let is_shown = |index: &usize| {
        if steps < whole { index + 1 == run.steps.len() } else { run.steps[*index].is_marked }
    };
    let marked: Vec<EventId> =
        (0..run.steps.len()).filter(is_shown).map(|index| EventId(index as u32)).collect();
    let is_narrow = width < NARROW;
    let height = if is_narrow {
        LANES_TOP + STEP_HEIGHT * whole as f64
    } else {
        figure::height(run.nodes.len()).min(MAX_HEIGHT)
    };
    let mut seen = diagram::View {
        axis: Axis::TrueTime,
        stamps_first: true,
        gap_most: 200.0,
        selection: marked.last().map_or(Selection::Nothing, |event| Selection::Event(*event)),
        second: marked.first().copied().filter(|_| marked.len() > 1),
        ..diagram::View::new(width, height)
    };
    seen.look.is_vertical = is_narrow;
    let step = STEP as f64;
    seen.window = Some(diagram::Window::new(-step / 2.0, (whole as f64 - 0.5) * step));
    seen.overlays.retain(|id| *id != "now");
    seen.overlays.extend(["letters", "stamps"]);
    let stamp =
        |event: EventId| run.steps.get(event.index()).map_or_else(String::new, |step| step.stamp.clone());
    // Cards would only repeat the names, and with many nodes the long timestamps need the space.
    let staging = if run.nodes.len() > MAX_CARDS {
        diagram::Staging::default()
    } else {
        diagram::Staging::of_log(&trace)
    };
    let stamps = Some(Stamps { title: say!("write.your-stamps"), of: &stamp });
    let mut stage = with_trace(&trace, seen.axis, |source| {
        diagram::stage(&Source { stamps, ..*source }, &seen, &staging)
    });
    title.clone_into(&mut stage.picture.title);
    svg::write(&stage.draw(), theme)
}

/// Converts a run of the `replica` exercise to the input of its diagram.
fn replica_run(run: &Run) -> ReplicaRun {
    let chip = |version: &Version| Chip {
        text: version.label(),
        lane: version.writer.filter(|_| version.flaw.is_none()),
        is_missing: version.flaw == Some(Flaw::Lost),
    };
    let row = |(index, line): (usize, Line)| {
        let step = &run.steps[index];
        let event = step.replica.as_ref()?;
        let is_cut = |to: &usize| run.partition.as_ref().is_some_and(|it| it.loses(index, step.node, *to));
        Some(Row {
            node: step.node,
            name: line.to_string(),
            action: event.action.clone(),
            write: Chip { text: event.write.name_and_value(), ..chip(&event.write) },
            stamp: event.write.stamp.clone(),
            versions: event.versions.as_ref().map(|versions| versions.iter().map(chip).collect()),
            sent: if let Kind::Gets(sent) = step.kind { Some(sent) } else { None },
            is_blocked: matches!(&step.kind, Kind::Sends(to, _) if to.iter().any(is_cut)),
            is_marked: step.is_marked,
        })
    };
    ReplicaRun {
        nodes: run.nodes.clone(),
        rows: run.lines().into_iter().enumerate().map_while(row).collect(),
        partition: run.partition.as_ref().and_then(|it| Some((*it.nodes.first()?, it.from..it.to))),
    }
}
