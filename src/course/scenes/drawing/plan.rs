//! The events and arrows of a drawing, and their encoding in links.
//!
//! A link stores the plan as well as the source, so that a change to the notation's reader cannot change a
//! shared run.

use lightcone_analysis::lettered;
use lightcone_analysis::outline::Outline;
use lightcone_engine::base::{Duration, EventId, MessageId, NodeId, TrueTime};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_words::say;
use serde::{Deserialize, Serialize};

use super::blocks::Blocks;
use super::sequence::answers::without_answers;
use super::sequence::{self, Flipped, Sequence};

/// The maximum number of lanes in a drawing that runs.
pub const MAX_LANES: usize = 12;
/// The maximum number of events in a drawing that runs.
pub const MAX_EVENTS: usize = 200;
/// The maximum length of the source in bytes, which keeps a link below its own limit.
pub const MAX_SOURCE: usize = 20_000;
/// The maximum length of an encoded plan in bytes.
const MAX_ENCODED: usize = 400_000;
/// The first line of an encoded plan gives the version of the format and of the rule. This one is for a plan
/// without a sequence.
const DRAWN_VERSION: &str = "1";
/// The version of a plan with a sequence.
const IMPORTED_VERSION: &str = "2";
/// The version of a plan with a sequence in which lanes share a process, or a lane restarts.
const PROCESSES_VERSION: &str = "3";

/// The simulated time of one column of a drawing, in milliseconds.
const COLUMN_MS: u64 = 120;
/// The time before the first event, in milliseconds. It lets the user act before anything has happened.
const LEAD_MS: u16 = 40;
/// The maximum time between consecutive events, in milliseconds.
const MAX_GAP_MS: u16 = 6_000;

/// The kind of a drawn event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum StepKind {
    /// An event that involves no other lane.
    Local,
    /// A decision.
    Decide,
    /// The start of one or more arrows.
    Send,
    /// The end of an arrow.
    Receive,
    /// A crash.
    Crash,
    /// A restart.
    Restart,
    /// The start of a pause.
    Pause,
    /// The end of a pause.
    Resume,
}

impl StepKind {
    /// Returns whether the event happens to the node, rather than being the work of its program.
    pub const fn is_external(self) -> bool {
        matches!(self, Self::Crash | Self::Restart | Self::Pause | Self::Resume)
    }
}

/// A drawn event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    /// The event's lane.
    pub lane: NodeId,
    /// The time since the previous event on any lane, in milliseconds.
    gap: u16,
    /// The kind of event.
    pub kind: StepKind,
    /// The label, which is empty for a receive.
    pub label: String,
    /// The event's name, such as `a`, or an empty string.
    pub name: String,
}

/// A drawn message to one receiver.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arrow {
    /// The index of the step that sends the message.
    pub send: usize,
    /// The receiver.
    pub to: NodeId,
    /// The indices of the steps that receive it: none if it is drawn as lost, and several for a duplicate.
    pub receives: Vec<usize>,
}

/// A drawing in the form that the simulator runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Plan {
    /// The drawing's title, or an empty string.
    pub title: String,
    /// The ID of the clock whose timestamps the drawing shows. Any other text means none.
    pub clock: String,
    /// The names of the lanes.
    pub lanes: Vec<String>,
    /// The events in order of time.
    pub steps: Vec<Step>,
    /// The messages in the order of their send events.
    pub arrows: Vec<Arrow>,
    /// The text that Draw edits. It is empty for an imported diagram, whose text is in its sequence.
    pub source: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    sequence: Option<Sequence>,
    #[serde(skip)]
    encoded: String,
    #[serde(skip)]
    times: Vec<TrueTime>,
    #[serde(skip)]
    pub(super) blocks: Blocks,
}

/// Checks that a figure is within the limits of a run.
///
/// # Errors
/// Fails with a sentence that names the limit.
pub fn check_size(figure: &Trace, source: &str) -> Result<(), String> {
    Err(if figure.is_empty() {
        lightcone_words::translate(say!("drawing.empty")).to_owned()
    } else if figure.nodes() > MAX_LANES {
        say!("drawing.too-many-lanes", n = figure.nodes(), max = MAX_LANES)
    } else if figure.len() > MAX_EVENTS {
        say!("drawing.too-many-events", n = figure.len(), max = MAX_EVENTS)
    } else if source.len() > MAX_SOURCE {
        say!("drawing.too-long", n = source.len(), max = MAX_SOURCE)
    } else {
        return Ok(());
    })
}

impl Plan {
    /// Converts a parsed figure.
    ///
    /// # Errors
    /// Fails if the figure is empty or too large.
    pub fn of(title: &str, figure: &Trace, source: &str, clock: &str) -> Result<Self, String> {
        check_size(figure, source)?;
        // A message to the sender itself, or to or from outside the figure, crosses no link.
        let is_arrow = |it: &MessageId| figure.sender(*it) != figure.receiver(*it);
        let arrow = |message| {
            Some(Arrow {
                send: figure.sent(message)?.index(),
                to: figure.receiver(message),
                receives: figure.arrivals(message).into_iter().map(EventId::index).collect(),
            })
        };
        let arrows: Vec<Arrow> = figure.message_ids().filter(is_arrow).filter_map(arrow).collect();
        let millis = |event: usize| figure.at(EventId(event as u32)).0 / (lettered::COLUMN / COLUMN_MS);
        let step = |event: EventId| {
            let index = event.index();
            let kind = match figure.kind(event) {
                _ if arrows.iter().any(|it| it.receives.contains(&index)) => StepKind::Receive,
                _ if arrows.iter().any(|it| it.send == index) => StepKind::Send,
                EventKind::Decide => StepKind::Decide,
                EventKind::Crash => StepKind::Crash,
                EventKind::Restart => StepKind::Restart,
                EventKind::Pause => StepKind::Pause,
                EventKind::Resume => StepKind::Resume,
                _ => StepKind::Local,
            };
            let gap = |previous| millis(index).saturating_sub(millis(previous)).min(MAX_GAP_MS.into()) as u16;
            Step {
                lane: figure.node(event),
                gap: index.checked_sub(1).map_or(LEAD_MS, gap),
                kind,
                label: if kind == StepKind::Receive { String::new() } else { figure.label(event) },
                name: lettered::name(figure, event).to_owned(),
            }
        };
        let steps = figure.events().map(step).collect();
        let mut plan = Self::new(figure.names().to_vec(), steps, arrows, source);
        title.clone_into(&mut plan.title);
        clock.clone_into(&mut plan.clock);
        plan.validated().ok_or_else(|| lightcone_words::translate(say!("drawing.unsupported")).to_owned())
    }

    /// Converts an imported sequence diagram, infers what waits for what, and applies the author's answers.
    ///
    /// # Errors
    /// Fails if the diagram is empty or too large.
    pub fn of_import(title: &str, figure: &Trace, outline: &Outline, clock: &str) -> Result<Self, String> {
        let mut plan = Self::of(title, figure, &outline.text, clock)?;
        // The words of an answer must not influence the guesses.
        let unanswered = Outline { text: without_answers(&outline.text), ..outline.clone() };
        let mut sequence = sequence::infer(&unanswered, figure, &plan);
        sequence.text.clone_from(&outline.text);
        sequence.forget_at_restarts(&plan);
        plan.sequence = Some(sequence);
        plan.source.clear();
        plan.with_text(&outline.text)
    }

    /// Returns this imported plan with `text`, which may differ from its own only in the answers.
    ///
    /// # Errors
    /// Fails if the text is too long.
    pub fn with_text(&self, text: &str) -> Result<Self, String> {
        if text.len() > MAX_SOURCE {
            return Err(say!("drawing.too-long", n = text.len(), max = MAX_SOURCE));
        }
        let mut plan = self.clone();
        if let Some(sequence) = &mut plan.sequence {
            sequence.set_text(text, self);
        }
        plan.validated().ok_or_else(|| lightcone_words::translate(say!("drawing.unsupported")).to_owned())
    }

    /// Returns this hand drawing with its nodes numbered as in `lanes`, or `None` if those are other names.
    pub fn with_lane_order(&self, lanes: &[String]) -> Option<Self> {
        let position = |name: &String| lanes.iter().position(|it| it == name).map(|it| NodeId(it as u16));
        let nodes = self.lanes.iter().map(position).collect::<Option<Vec<_>>>()?;
        if self.sequence.is_some() || nodes.len() != lanes.len() {
            return None;
        }
        let mut plan = Self { lanes: lanes.to_vec(), ..self.clone() };
        plan.steps.iter_mut().for_each(|step| step.lane = nodes[step.lane.index()]);
        plan.arrows.iter_mut().for_each(|arrow| arrow.to = nodes[arrow.to.index()]);
        plan.validated()
    }

    fn new(lanes: Vec<String>, steps: Vec<Step>, arrows: Vec<Arrow>, source: &str) -> Self {
        Self {
            title: String::new(),
            clock: String::new(),
            lanes,
            steps,
            arrows,
            source: source.to_owned(),
            sequence: None,
            encoded: String::new(),
            times: Vec::new(),
            blocks: Blocks::default(),
        }
    }

    pub(crate) fn request_and_reply() -> Self {
        let step = |(lane, gap, kind, label): (u16, u16, StepKind, &str)| Step {
            lane: NodeId(lane),
            gap,
            kind,
            label: label.to_owned(),
            name: String::new(),
        };
        let steps = [
            (0, LEAD_MS, StepKind::Send, "request"),
            (1, 80, StepKind::Receive, ""),
            (1, 40, StepKind::Send, "reply"),
            (0, 80, StepKind::Receive, ""),
        ];
        let arrow = |send, to| Arrow { send, to: NodeId(to), receives: vec![send + 1] };
        let plan = Self::new(
            vec!["Client".to_owned(), "Server".to_owned()],
            steps.map(step).into(),
            vec![arrow(0, 1), arrow(2, 0)],
            "Client -> Server: request\nServer -> Client: reply\n",
        );
        plan.validated().expect("the default drawing is valid")
    }

    /// Returns the plan as text for a link. It is stored, so that code that writes links needs no encoder.
    pub fn encoded(&self) -> &str {
        &self.encoded
    }

    /// Decodes untrusted text from a link. The error is a clause without a full stop.
    pub(super) fn decode(text: &str) -> Result<Self, String> {
        let error = |english| lightcone_words::translate(english).to_owned();
        let (version, json) = text.split_once('\n').unwrap_or_default();
        let is_known = [DRAWN_VERSION, IMPORTED_VERSION, PROCESSES_VERSION].contains(&version);
        if !is_known && version.parse::<u32>().is_ok() {
            return Err(error(say!("drawing.newer")));
        }
        let is_readable = is_known && json.len() <= MAX_ENCODED;
        let plan = is_readable.then(|| serde_json::from_str::<Self>(json).ok()).flatten();
        let plan = plan.filter(|it| it.version() == version);
        plan.and_then(Self::validated).ok_or_else(|| error(say!("drawing.damaged")))
    }

    fn version(&self) -> &'static str {
        let has_restart = self.steps.iter().any(|it| it.kind == StepKind::Restart);
        match &self.sequence {
            None => DRAWN_VERSION,
            Some(sequence) if sequence.processes.is_empty() && !has_restart => IMPORTED_VERSION,
            Some(_) => PROCESSES_VERSION,
        }
    }

    /// Checks every index and the order of the events, and computes the fields that links omit.
    fn validated(mut self) -> Option<Self> {
        let is_sized = (1..=MAX_LANES).contains(&self.lanes.len())
            && (1..=MAX_EVENTS).contains(&self.steps.len())
            && self.arrows.len() <= MAX_EVENTS * MAX_LANES;
        let is_step = |it: &Step| it.lane.index() < self.lanes.len() && it.gap <= MAX_GAP_MS;
        let is_valid = is_sized
            && self.steps.iter().all(is_step)
            && self.arrows.is_sorted_by_key(|it| it.send)
            && self.arrows.iter().all(|it| self.is_arrow(it))
            && (0..self.steps.len()).all(|index| self.has_its_arrows(index))
            && self.sequence.as_ref().is_none_or(|it| it.is_valid(&self));
        if !is_valid {
            return None;
        }
        let mut time = TrueTime::ZERO;
        self.times.clear();
        for step in &self.steps {
            // The extra microsecond keeps simultaneous events in their drawn order.
            time = time + Duration::millis(step.gap.into()) + Duration::MICROSECOND;
            self.times.push(time);
        }
        self.blocks = Blocks::of(&self);
        self.encoded = format!("{}\n{}", self.version(), serde_json::to_string(&self).ok()?);
        Some(self)
    }

    fn is_arrow(&self, arrow: &Arrow) -> bool {
        let is_receive = |index: &usize| {
            let step = self.steps.get(*index).filter(|_| *index > arrow.send);
            step.is_some_and(|it| it.kind == StepKind::Receive && it.lane == arrow.to)
        };
        self.steps.get(arrow.send).is_some_and(|it| it.kind == StepKind::Send && it.lane != arrow.to)
            && arrow.to.index() < self.lanes.len()
            && arrow.receives.is_sorted()
            && arrow.receives.iter().all(is_receive)
    }

    fn has_its_arrows(&self, step: usize) -> bool {
        match self.steps[step].kind {
            StepKind::Send => (1..MAX_LANES).contains(&self.sent_by(step).len()),
            StepKind::Receive => {
                self.arrows.iter().flat_map(|it| &it.receives).filter(|it| **it == step).count() == 1
            }
            _ => true,
        }
    }

    /// Returns the calls and waits of an imported diagram, or `None` for a diagram that was drawn by hand.
    pub const fn sequence(&self) -> Option<&Sequence> {
        self.sequence.as_ref()
    }

    /// Returns whether the plan comes from a Mermaid or PlantUML diagram.
    pub const fn is_imported(&self) -> bool {
        self.sequence.is_some()
    }

    /// Returns the label of `step` as its author wrote it. A receive has the label of its message.
    pub fn full_label(&self, step: usize) -> &str {
        let written = self.sequence().and_then(|it| Some(&it.lines[it.line_of(step)?].label));
        written
            .unwrap_or_else(|| &self.received_by(step).map_or(&self.steps[step], |it| self.send_of(it)).label)
    }

    /// Returns whether `step` is a send or local event that happens at its drawn time, whatever else happens.
    pub(super) fn starts_by_itself(&self, step: usize, flipped: Flipped) -> bool {
        let Some(sequence) = self.sequence() else { return self.is_scheduled(step) };
        let kind = self.steps[step].kind;
        kind != StepKind::Receive
            && !kind.is_external()
            && sequence.line_of(step).is_none_or(|line| sequence.is_scheduled(&sequence.lines[line], flipped))
    }

    /// Returns the time at which a step happens without faults.
    pub fn time(&self, step: usize) -> TrueTime {
        self.times[step]
    }

    /// Returns the time from the start to the last drawn event.
    pub fn duration(&self) -> Duration {
        self.time(self.steps.len() - 1).since_epoch()
    }

    /// Returns the indices of the arrows that start at `step`.
    pub fn sent_by(&self, step: usize) -> std::ops::Range<usize> {
        let first = |step| self.arrows.partition_point(|it| it.send < step);
        first(step)..first(step + 1)
    }

    /// Returns the index of the arrow that ends at `step`, or `None` unless the step is a receive.
    pub fn received_by(&self, step: usize) -> Option<usize> {
        self.arrows.iter().position(|it| it.receives.contains(&step))
    }

    /// Returns the step that sends `arrow`.
    pub fn send_of(&self, arrow: usize) -> &Step {
        &self.steps[self.arrows[arrow].send]
    }
}
