//! Turns taps, drags and typing into changes to a practice answer, and chooses the feedback.

use lightcone_analysis::lettered::{Event, Run, free_names};
use lightcone_analysis::practice::{Answer, Mistake, MistakeKind, Problem, Task, is_marker};
use lightcone_diagram::event_diagram::{Gesture, Place, Target};
use lightcone_words::say;

/// Maximum distance from an event at which a dragged arrow snaps to it, as (lanes, columns).
const SNAP_DISTANCE: (f64, f64) = (0.35, 0.8);

/// The feedback shown in a practice problem's caption.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Feedback {
    /// The problem's instructions.
    Instruction,
    /// A hint, or a comment on the learner's last gesture.
    Note(String),
    /// The answer is wrong or incomplete.
    Mistake(Box<Mistake>),
    /// The answer is correct.
    Right,
    /// The solution is shown in place of the learner's answer, which cannot be edited meanwhile.
    Key,
}

/// A learner's work on a practice problem.
#[derive(Clone, Debug, PartialEq)]
pub struct Attempt {
    /// The problem being solved.
    pub problem: Problem,
    /// The learner's answer so far.
    pub answer: Answer,
    /// The feedback on the learner's last action.
    pub feedback: Feedback,
    /// The index of the event whose timestamp field was focused last.
    pub typing_at: Option<usize>,
    /// The start and current positions of the drag in progress.
    pub(super) drag: Option<(Place, Place)>,
    /// The event tapped first in an unfinished two-tap gesture. This is the start of a new message arrow, or
    /// the arrival of a message to hold back.
    pub(super) tail: Option<usize>,
    /// The undo stack of earlier answers, oldest first.
    pub(super) history: Vec<Answer>,
}

impl Attempt {
    /// Creates an attempt with a blank answer.
    pub fn new(problem: Problem) -> Self {
        Self {
            answer: problem.blank(),
            problem,
            feedback: Feedback::Instruction,
            typing_at: None,
            drag: None,
            tail: None,
            history: Vec::new(),
        }
    }

    /// Returns the caption shown above the picture.
    pub fn caption(&self) -> String {
        // In a `delivery` problem the remark reveals the answer, so it waits until the answer is correct or
        // claims all three orderings.
        let has_remark = match (&self.feedback, &self.answer) {
            (Feedback::Right | Feedback::Key, _) | (Feedback::Instruction, Answer::Run(_)) => true,
            (Feedback::Mistake(_), Answer::Delivery { holds, .. }) => *holds == [Some(true); 3],
            _ => false,
        };
        if has_remark { super::with_remark(&self.problem, &self.response()) } else { self.response() }
    }

    fn response(&self) -> String {
        match &self.feedback {
            Feedback::Instruction
                if let Answer::History { holds: [Some(first), Some(second), Some(third)], .. } =
                    self.answer =>
            {
                match (first, second, third) {
                    (true, true, _) => say!("practice.history.tap-linearizable"),
                    (false, true, _) => say!("practice.history.tap-sequential"),
                    (_, false, true) => say!("practice.history.tap-not-sequential"),
                    (_, false, false) => say!("practice.history.tap-not-causal"),
                }
                .to_owned()
            }
            Feedback::Instruction => self.problem.instruction(),
            Feedback::Note(note) => note.clone(),
            // Nothing else on screen says what to draw.
            Feedback::Mistake(mistake) if matches!(self.answer, Answer::Run(_)) => {
                format!("{} {}", mistake.says, self.problem.instruction())
            }
            Feedback::Mistake(mistake) => mistake.says.clone(),
            Feedback::Right => self.problem.praise(),
            Feedback::Key if matches!(self.answer, Answer::Stamps(_) | Answer::Run(_)) => {
                say!("practice.shown").to_owned()
            }
            Feedback::Key => say!("practice.shown-in-words", key = self.problem.key_text()),
        }
    }

    /// Returns the displayed answer: the solution while that is shown, otherwise the learner's.
    pub fn shown(&self) -> Answer {
        if self.feedback != Feedback::Key {
            return self.answer.clone();
        }
        let mut key = self.problem.key();
        if let Answer::Run(run) = &mut key {
            name_lanes(run, &self.problem.run);
        }
        key
    }

    /// Returns the mistake being shown, if any.
    pub fn mistake(&self) -> Option<&Mistake> {
        if let Feedback::Mistake(mistake) = &self.feedback { Some(mistake) } else { None }
    }

    /// Returns whether the answer was graded as correct, or `None` if it is ungraded or incomplete.
    pub fn verdict(&self) -> Option<bool> {
        match &self.feedback {
            Feedback::Right => Some(true),
            Feedback::Mistake(mistake) if mistake.kind != MistakeKind::Unfinished => Some(false),
            _ => None,
        }
    }

    /// Grades the answer and sets the feedback.
    pub fn check(&mut self) {
        (self.tail, self.typing_at) = (None, None);
        self.feedback = self.problem.mark(&self.answer).map_or_else(Feedback::Mistake, |()| Feedback::Right);
    }

    /// Toggles the display of a hint or the solution.
    pub fn toggle(&mut self, feedback: Feedback) {
        (self.tail, self.typing_at) = (None, None);
        self.feedback = if self.feedback == feedback { Feedback::Instruction } else { feedback };
    }

    /// Replaces the answer.
    pub fn set_answer(&mut self, answer: Answer) {
        if self.answer != answer {
            (self.answer, self.feedback, self.tail) = (answer, Feedback::Instruction, None);
        }
    }

    /// Replaces the answer with a stored one. A stored drawing has no names, so it takes those of the
    /// problem's figure, and the learner's own events get the unused letters in time order.
    pub fn restore(&mut self, mut answer: Answer) {
        if let Answer::Run(run) = &mut answer {
            let given = &self.problem.run;
            name_lanes(run, given);
            let mut letters = free_names(given.events.iter().map(|event| event.name.as_str()).collect());
            let mut unused: Vec<&Event> = given.events.iter().collect();
            for event in &mut run.events {
                event.name = match unused.iter().position(|it| (it.lane, it.at) == (event.lane, event.at)) {
                    Some(index) => unused.remove(index).name.clone(),
                    None => letters.next().unwrap_or_default(),
                };
            }
        }
        self.set_answer(answer);
    }

    /// Returns whether there is a change to undo.
    pub fn can_undo(&self) -> bool {
        self.feedback != Feedback::Key && (!self.history.is_empty() || self.answer != self.problem.blank())
    }

    /// Undoes the last tap, drag or yes/no choice. An answer restored from storage is undone as a whole.
    pub fn undo(&mut self) {
        let earlier = self.history.pop().unwrap_or_else(|| self.problem.blank());
        self.set_answer(earlier);
    }

    pub(super) fn remember(&mut self, earlier: Answer) {
        if earlier != self.answer {
            self.history.push(earlier);
        }
    }

    /// Sets one entry of an event's timestamp in the learner's answer. Feedback on a mistake in that
    /// timestamp stays visible until all its wrong entries are retyped.
    pub fn type_entry(&mut self, event: usize, entry: usize, number: Option<u32>) {
        let Answer::Stamps(stamps) = &mut self.answer else { return };
        stamps[event][entry] = number;
        if let Feedback::Mistake(mistake) = &mut self.feedback
            && mistake.events == [event]
        {
            mistake.entries.retain(|wrong| *wrong != entry || number.is_none());
            if !mistake.entries.is_empty() {
                return;
            }
        }
        self.feedback = Feedback::Instruction;
    }

    /// Answers the yes/no question with index `question`. A cut problem has one, and delivery and history
    /// problems have three.
    pub fn judge(&mut self, question: usize, verdict: bool) {
        let earlier = self.answer.clone();
        self.feedback = Feedback::Instruction;
        match (&mut self.answer, &self.problem.task) {
            (Answer::Cut { is_consistent, counts }, Task::Cut(given)) => {
                *is_consistent = Some(verdict);
                if verdict {
                    counts.clone_from(given);
                }
            }
            (Answer::Delivery { holds, .. }, _) => holds[question] = Some(verdict),
            (Answer::History { holds, chosen }, _) => {
                holds[question] = Some(verdict);
                // The answer now needs a single refuting read, so discard a chosen ordering.
                if holds[1] == Some(false) && chosen.len() > 1 {
                    chosen.clear();
                }
            }
            _ => {}
        }
        self.remember(earlier);
    }

    /// Returns the displayed answer to the yes/no question with index `question`.
    pub fn judged(&self, question: usize) -> Option<bool> {
        match self.shown() {
            Answer::Cut { is_consistent, .. } => is_consistent,
            Answer::Delivery { holds, .. } | Answer::History { holds, .. } => holds[question],
            _ => None,
        }
    }

    /// Returns whether a drag may start at `from`.
    pub fn can_drag(&self, from: Place) -> bool {
        self.feedback != Feedback::Key
            && matches!(
                (&self.answer, from.target),
                (Answer::Arrows(_), Some(Target::Event(_))) | (Answer::Cut { .. }, Some(Target::Cut(..)))
            )
    }

    /// Applies a gesture on the picture.
    pub fn apply(&mut self, gesture: Gesture) {
        let earlier = self.answer.clone();
        self.drag = None;
        match gesture {
            Gesture::Tap(place) if self.feedback != Feedback::Key => self.tap(place),
            Gesture::Drag(from, to) if self.can_drag(from) => {
                (self.drag, self.tail, self.feedback) = (Some((from, to)), None, Feedback::Instruction);
            }
            Gesture::Drop(from, to) if self.can_drag(from) => match (event_at(from), self.event_near(to)) {
                (Some(send), Some(receive)) => self.connect(send, receive),
                (Some(_), None) => {
                    self.feedback = Feedback::Note(say!("practice.arrows.no-event").to_owned());
                }
                (None, _) => self.move_cut(from.lane, self.count_until(from.lane, to.position.at)),
            },
            _ => {}
        }
        self.remember(earlier);
    }

    fn tap(&mut self, place: Place) {
        let (event, messages) = (event_at(place), &self.problem.run.messages);
        let arrow = if let Some(Target::Arrow(arrow)) = place.target { Some(arrow) } else { None };
        let message = arrow.and_then(|arrow| messages.get(arrow)).or_else(|| {
            messages.iter().find(|message| event == Some(message.from) || event == Some(message.to))
        });
        match (&self.problem.task, &mut self.answer, event, message) {
            (Task::Relation(_, pivot), Answer::Events(chosen), Some(event), _) if event != *pivot => {
                toggle(chosen, event);
            }
            (Task::Snapshot, _, _, Some(message)) if is_marker(message) => {
                self.feedback = Feedback::Note(say!("practice.snapshot.marker").to_owned());
                return;
            }
            (Task::Snapshot, Answer::Events(chosen), _, Some(message)) => toggle(chosen, message.to),
            (_, Answer::Delivery { pair, .. }, _, Some(message)) => {
                toggle(pair, message.from);
                pair.drain(..pair.len().saturating_sub(2));
            }
            (_, Answer::Waits(_), _, Some(message)) => return self.tap_arrival(event.unwrap_or(message.to)),
            (_, Answer::Arrows(_), Some(event), _) => return self.tap_end(event),
            (_, Answer::Arrows(arrows), ..) if arrow.is_some() || self.tail.is_some() => {
                if let Some(arrow) = arrow.filter(|arrow| *arrow < arrows.len()) {
                    arrows.remove(arrow);
                }
                self.tail = None;
            }
            (_, Answer::Cut { counts, .. }, Some(event), _) => {
                // The cut jumps to the event's other side.
                let (lane, at) = (self.problem.run.events[event].lane, self.problem.run.events[event].at);
                let (inside, nth) = (counts[lane], self.count_until(lane, f64::from(at)));
                self.move_cut(lane, if nth <= inside { nth - 1 } else { nth });
            }
            _ => return,
        }
        self.feedback = Feedback::Instruction;
    }

    fn tap_end(&mut self, event: usize) {
        let events = &self.problem.run.events;
        match self.tail.take() {
            Some(tail) if tail == event => self.feedback = Feedback::Instruction,
            Some(tail) if events[tail].lane != events[event].lane => self.connect(tail, event),
            _ => {
                self.tail = Some(event);
                self.feedback = Feedback::Note(say!("practice.arrows.begun", send = events[event].name));
            }
        }
    }

    /// Handles a tap in a problem that asks which messages must be held back before delivery. Tapping an
    /// arrival starts, ends or removes a message's waiting period.
    fn tap_arrival(&mut self, event: usize) {
        let (Answer::Waits(waits), run) = (&mut self.answer, &self.problem.run) else { return };
        let (name, lane) = (&run.events[event].name, run.events[event].lane);
        if !run.messages.iter().any(|message| message.to == event) {
            self.feedback = Feedback::Note(say!("practice.holdback.send", event = name));
            return;
        }
        self.feedback = Feedback::Instruction;
        match self.tail.take() {
            Some(tail) if tail == event => {}
            Some(tail) if tail < event && run.events[tail].lane == lane => waits.push((tail, event)),
            _ if waits.iter().any(|wait| wait.0 == event) => waits.retain(|wait| wait.0 != event),
            _ if !run.messages.iter().any(|it| it.to > event && run.events[it.to].lane == lane) => {
                self.feedback =
                    Feedback::Note(say!("practice.holdback.last", event = name, lane = run.lanes[lane]));
            }
            _ => {
                self.tail = Some(event);
                self.feedback =
                    Feedback::Note(say!("practice.holdback.begun", event = name, lane = run.lanes[lane]));
            }
        }
    }

    /// Adds an arrow between two events, replacing any other arrow to the same receive event.
    fn connect(&mut self, from: usize, to: usize) {
        let Answer::Arrows(arrows) = &mut self.answer else { return };
        let [send, receive] = [from, to].map(|event| &self.problem.run.events[event]);
        self.feedback = Feedback::Note(if send.lane == receive.lane {
            say!("practice.arrows.no-event").to_owned()
        } else if receive.at <= send.at {
            say!("practice.arrows.backwards", send = send.name, receive = receive.name)
        } else {
            arrows.retain(|arrow| arrow.1 != to);
            arrows.push((from, to));
            say!("practice.arrows.drawn", send = send.name, receive = receive.name)
        });
    }

    /// Moves the cut so that it includes `count` events of `lane`. Moving it implies that the original cut
    /// was wrong, so the learner's verdict is set to "inconsistent".
    fn move_cut(&mut self, lane: usize, count: usize) {
        if let Answer::Cut { is_consistent, counts } = &mut self.answer
            && counts[lane] != count
        {
            (counts[lane], *is_consistent, self.feedback) = (count, Some(false), Feedback::Instruction);
        }
    }

    pub(super) fn count_until(&self, lane: usize, at: f64) -> usize {
        self.problem.run.events.iter().filter(|event| event.lane == lane && f64::from(event.at) <= at).count()
    }

    /// Returns the event to which an arrow released at this position would snap.
    pub(super) fn event_near(&self, place: Place) -> Option<usize> {
        let events = &self.problem.run.events;
        let miss = |event: usize| (f64::from(events[event].at) - place.position.at).abs();
        let is_near = |&event: &usize| {
            (events[event].lane as f64 - place.position.lane).abs() < SNAP_DISTANCE.0
                && miss(event) < SNAP_DISTANCE.1
        };
        event_at(place).or_else(|| {
            (0..events.len()).filter(is_near).min_by(|&one, &other| miss(one).total_cmp(&miss(other)))
        })
    }
}

pub(super) fn event_at(place: Place) -> Option<usize> {
    if let Some(Target::Event(event) | Target::Stamp(event, _)) = place.target { Some(event) } else { None }
}

pub(super) fn toggle<T: PartialEq>(chosen: &mut Vec<T>, item: T) {
    if chosen.contains(&item) { chosen.retain(|other| *other != item) } else { chosen.push(item) }
}

/// Gives the lanes of `run` the names that they have in `given`, unless two lanes would then share a name.
fn name_lanes(run: &mut Run, given: &Run) {
    if !run.lanes.iter().skip(given.lanes.len()).any(|name| given.lanes.contains(name)) {
        run.lanes.iter_mut().zip(&given.lanes).for_each(|(lane, name)| lane.clone_from(name));
    }
}
