//! Adapts the Lab's diagram to a drawing: its time axis, the names of its events, and the differences from it.

use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::drawing::{Comparison, StepKind, compare_trace};
use lightcone_diagram::{Broken, EventFilter, Spotlight, Tone, View, Window};
use lightcone_engine::base::EventId;
use lightcone_engine::sim::Trace;
use lightcone_words::say;

/// The usual time between a receive and the next drawn event, in nanoseconds.
const TYPICAL_GAP: f64 = 40e6;
/// The part of the picture's length, in pixels, that keeps two such events apart.
const MIN_GAP_WIDTH: f64 = 17.0;

/// Returns whether a linear time axis, on which the run looks like its drawing, leaves room for the events.
pub(super) fn fits_linear_axis(view: &View, window: Window) -> bool {
    let length = if view.look.is_vertical { view.height } else { view.width };
    length * TYPICAL_GAP / (window.to - window.from) >= MIN_GAP_WIDTH
}

/// Returns a filter for the `healthy` run that keeps only the messages which `trace` never sends.
pub(super) fn unsent(run: &RunSpec, trace: &Trace, healthy: &Trace) -> EventFilter {
    let sent = compare_trace(run, trace).transmissions;
    let drawn = compare_trace(run, healthy).transmissions;
    let unsent = drawn.iter().zip(sent).filter(|(_, sent)| sent.is_empty());
    let unsent = Vec::from_iter(unsent.flat_map(|(messages, _)| messages));
    let is_hidden = |event| healthy.message(event).is_none_or(|message| !unsent.contains(&&message));
    EventFilter::new(healthy.events().map(is_hidden).collect())
}

/// Labels the named events, and every step that happens again. The run of a question marks all repeated work,
/// so that the event that is `asked` about does not seem to be the only one.
pub(super) fn label(run: &Comparison<'_>, asked: Option<EventId>, light: &mut Spotlight) {
    let repeated = run.repeated();
    // In an imported diagram, a label on every repeated step would bury the effects.
    let effects = run.plan.sequence().map(|sequence| {
        let effects = (0..sequence.lines.len()).flat_map(|line| sequence.effects(line));
        match asked {
            Some(_) => run.repeated_work(),
            None => Vec::from_iter(effects.map(|line| sequence.lines[line].end())),
        }
    });
    for (index, (step, events)) in run.plan.steps.iter().zip(&run.occurrences).enumerate() {
        let is_message = matches!(step.kind, StepKind::Send | StepKind::Receive);
        let name = match (step.name.as_str(), step.label.as_str()) {
            (name, label) if is_message || label.is_empty() => name.to_owned(),
            ("", label) => label.to_owned(),
            (name, label) => format!("{name}: {label}"),
        };
        for (nth, event) in events.iter().enumerate() {
            // A repeated receive with later steps shows in those.
            let is_last = step.kind != StepKind::Receive || run.plan.block(index).actions.is_empty();
            if nth > 0
                && repeated.contains(&index)
                && (asked == Some(*event) || effects.as_ref().map_or(is_last, |it| it.contains(&index)))
            {
                light.tags.insert(*event, say!("drawing.again", name).trim().to_owned());
            } else if !step.name.is_empty() {
                light.tags.insert(*event, name.clone());
            }
        }
    }
}

/// Returns a ring for the first repeated step, and one for the first step that is out of order. The second
/// is left out while timestamps are shown, because its label would displace the one that has changed. If a
/// question's run is open, only the event that is `asked` about gets a ring.
pub(super) fn marks(run: &Comparison<'_>, asked: Option<EventId>, has_timestamps: bool) -> Vec<Broken> {
    let mark =
        |event, against, says| Broken { event, against: Some(against), says, tone: Tone::Lost, fault: None };
    let repetition = match asked {
        Some(event) => run.occurrences.iter().position(|it| it.get(1) == Some(&event)).zip(asked),
        None => run.first_repetition(),
    };
    let repetition = repetition.map(|(step, event)| {
        let says = match run.occurrences[step].len() {
            2 => say!("drawing.mark-twice").to_owned(),
            n => say!("drawing.mark-times", n),
        };
        mark(event, run.occurrences[step][0], says)
    });
    let swap = run
        .swaps()
        .into_iter()
        .find(|it| !has_timestamps && asked.is_none_or(|event| event == it.event))
        .map(|it| mark(it.event, run.occurrences[it.early][0], say!("drawing.mark-order").to_owned()));
    repetition.into_iter().chain(swap).collect()
}
