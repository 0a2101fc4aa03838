//! Builds the diagram of a debris run, with its colours, icons, labels and timestamps.

use lightcone_course::scenes::debris::harness::{Clock, Stamped};
use lightcone_course::scenes::debris::plan::{DRACO, END, Plan};
use lightcone_course::scenes::debris::rescue::MissReason;
use lightcone_course::scenes::debris::run::{FailureCause, Flight, Run, is_harness_run};
use lightcone_course::scenes::debris::{NODES, SCENE};
use lightcone_diagram::debris::{Arrow, DebrisDiagram, Dot, Label, Sign, Stretch};
use lightcone_diagram::shape::Drawing;
use lightcone_diagram::theme::{Colour, Tone};
use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_words::say;

use super::excerpt;
use crate::logic::lab::debris::sentences::{self, joined, seconds};
use crate::logic::lab::debris::{
    Inquiry, asks_for_forgery, clock, guess, is_whole, last_action, pair, selected, study,
};
use crate::state::lab::debris::LastAction;
use crate::{Model, Msg};
use lightcone_faults::ids::SECURE;

/// A run and the options with which it is drawn.
#[derive(Clone, Copy)]
struct View<'a> {
    run: &'a Run,
    /// The event whose causal future is highlighted in amber.
    apex: EventId,
    /// Whether the causal past of `apex` is also highlighted.
    has_past: bool,
    /// The two events being compared, labelled A and B.
    pair: (EventId, EventId),
    /// Whether the caption is about the timestamps of A and B, rather than about the warning.
    explains_pair: bool,
    clock: Option<Clock>,
    /// Whether the forged timestamp is left unmarked for the learner to find.
    hides_forgery: bool,
    /// The event that the caption refers to, which is drawn with a ring.
    ringed: Option<EventId>,
}

/// Builds the diagram of the current run, including a preview of any drag in progress.
pub fn picture(model: &Model) -> Option<DebrisDiagram> {
    let (study, gesture) = (study(model)?, model.debris.gesture);
    let parted = gesture
        .partition
        .and_then(|it| study.run.with(&Plan { partition: Some(it), ..study.run.plan.clone() }));
    let run = parted.as_ref().unwrap_or(&study.run);
    let (inquiry, guess) = (Inquiry::of(model), guess(model, run));
    let (is_whole, selected) = (
        parted.is_some() || is_whole(model, run),
        selected(model).filter(|_| parted.is_none() && guess.is_none()),
    );
    let pair = if parted.is_some() { (run.sighting, run.meeting) } else { pair(model, run) };
    let is_counterexample = is_harness_run(&run.spec)
        && model.view.second.is_some()
        && model.trace().events().next_back() == Some(pair.0.max(pair.1))
        && last_action(model) != Some(LastAction::Stepped);
    let view = View {
        run,
        apex: selected.filter(|_| model.view.second.is_none()).unwrap_or(pair.0),
        has_past: selected.is_some() && !is_counterexample,
        explains_pair: is_counterexample || inquiry.is_some(),
        pair,
        clock: clock(model),
        hides_forgery: asks_for_forgery(model, run),
        ringed: model.trace().events().next_back().filter(|_| !is_whole && !is_counterexample).or(guess),
    };
    let drafted = gesture.draft.and_then(|added| run.with(&run.plan_with(added)));
    let draft = drafted.as_ref().and_then(|run| {
        let arrow = View { run, apex: run.sighting, has_past: false, ..view }.arrow(run.newest()?);
        let received = arrow.received.map(|(at, _)| (at, None));
        Some(Arrow { sent: (arrow.sent.0, None), received, ..arrow })
    });
    let timetable = DebrisDiagram {
        title: say!("debris.picture").to_owned(),
        lanes: NodeId::first(NODES).map(|node| run.trace().shown_name(node).to_owned()).collect(),
        end: secs(END),
        now: secs(if is_whole { END } else { model.shown_now() }),
        events: run.events.iter().map(|event| view.dot(event)).collect(),
        shown: if is_whole { run.events.len() } else { model.trace().len() },
        arrows: run.flights.iter().map(|flight| view.arrow(flight)).collect(),
        draft,
        walls: walls(run),
        bands: bands(run),
        cones: view.cones(),
        remarks: view.remarks(),
        impact: Some(run.meeting.index()),
        anchors: quoted_arrivals(run),
        is_saved: run.is_saved(),
        outcome: if run.is_saved() { say!("debris.event-dodges") } else { say!("debris.event-hit") }
            .to_owned(),
        cursor: gesture.cursor.map(|(node, at)| (node.index(), secs(at))),
    };
    Some(match inquiry {
        Some(Inquiry { answer: None, .. }) => excerpt::only_pair(timetable),
        _ if is_counterexample => excerpt::up_to_now(timetable),
        _ => timetable,
    })
}

/// Draws a complete run with `fault` enabled, or with no fault. Returns the drawing and the verdict text.
pub fn poster(fault: Option<&str>, size: (f64, f64)) -> (Drawing, String) {
    let mut model = Model::new(&SCENE);
    model.dispatch(fault.map_or(Msg::Reset, |fault| Msg::Assume(fault.to_owned(), false)));
    let drawing = picture(&model).map(|it| it.lay_out(size).draw().drawing());
    drawing.zip(study(&model).map(|it| sentences::verdict(&it))).unwrap_or_default()
}

/// Returns the indices of the receive events whose times a caption may quote: those of the learner's newest
/// message, of the message that failed, and of the warning that saves Draco.
fn quoted_arrivals(run: &Run) -> Vec<usize> {
    let flights = [run.newest(), run.failure().map(|(flight, _)| flight)];
    let arrivals = flights.into_iter().flatten().filter_map(|flight| flight.received);
    arrivals.chain(run.first_warned(DRACO)).map(EventId::index).collect()
}

fn secs(at: TrueTime) -> f64 {
    at.0 as f64 / 1e9
}

fn fault_label(sign: Option<Sign>, text: &str) -> Label {
    Label { sign, text: text.to_owned(), tone: Tone::Lost }
}

/// Returns whether the message `flight` is lost but still ties up a low-bandwidth link. This happens to the
/// scene's large message, a photo.
fn occupies_link(flight: &Flight) -> bool {
    flight.loss.is_some() && matches!(flight.delay, Some((FailureCause::Size, _)))
}

/// Returns a key that identifies a message across runs.
fn key(flight: &Flight) -> String {
    format!("{}>{} {} {} {}", flight.from.0, flight.to.0, flight.due.0, flight.copy, flight.added.is_some())
}

impl View<'_> {
    fn tone(self, event: EventId) -> Option<Tone> {
        match self.run.leads(self.apex, event) {
            true => Some(Tone::Future),
            false => (self.has_past && self.run.leads(event, self.apex)).then_some(Tone::Past),
        }
    }

    fn cones(self) -> Vec<(Tone, Vec<usize>)> {
        let cone = |tone| {
            let events = self.run.events.iter().map(|it| it.event).filter(|it| self.tone(*it) == Some(tone));
            (tone, std::iter::once(self.apex).chain(events).map(EventId::index).collect())
        };
        self.has_past.then_some(Tone::Past).into_iter().chain([Tone::Future]).map(cone).collect()
    }

    fn remarks(self) -> Vec<Label> {
        let plain = |text, tone| Label { sign: None, text, tone };
        let letter = if self.apex == self.pair.0 { 'A' } else { 'B' };
        let mut remarks = match self.has_past {
            true => vec![
                plain(say!("debris.legend-future", letter), Tone::Future),
                plain(say!("debris.legend-past", letter), Tone::Past),
            ],
            false => vec![plain(say!("debris.legend").to_owned(), Tone::Future)],
        };
        let has_struck = !self.hides_forgery && self.run.flights.iter().any(|it| self.run.is_altered(it));
        if self.run.faults().contains(&SECURE) && !has_struck {
            let text =
                if self.hides_forgery { say!("debris.label-attacker") } else { say!("debris.label-idle") };
            remarks.push(fault_label(Some(Sign::Attacker), text));
        }
        remarks
    }

    /// Returns whether the run is simple enough to leave room for labels on the consequences of its fault.
    fn labels_consequences(self) -> bool {
        self.clock.is_none() && self.run.allowance() == 1
    }

    /// Returns the label of an event that explains the caption, or `None` for any other event.
    fn event_label(self, event: EventId) -> Option<Label> {
        let (run, (a, b)) = (self.run, self.pair);
        let label = |sign, text: &str, tone| Label { sign, text: text.to_owned(), tone };
        if self.explains_pair && event == b {
            let (ahead, behind, by) = sentences::skew(run, a, b);
            let is_behind =
                self.clock == Some(Clock::Wall) && ahead != behind && behind == sentences::node(run, b);
            return Some(match run.leads(a, b) {
                true if is_behind => fault_label(None, &say!("debris.label-behind", by)),
                true => label(None, say!("debris.label-heard"), Tone::Future),
                false => fault_label(None, say!("debris.label-unheard")),
            });
        }
        if event == run.sighting && (event == a || !self.explains_pair) {
            return Some(label(Some(Sign::Debris), say!("debris.label-sees"), Tone::Future));
        }
        if !self.labels_consequences() {
            return None;
        }
        if run.is_saved() {
            let warned = || label(None, say!("debris.label-in-time"), Tone::Stage(Colour::Green));
            return (run.first_warned(DRACO) == Some(event)).then(warned);
        }
        let (flight, why) = run.failure()?;
        (flight.received == Some(event) && matches!(why, MissReason::AfterReport))
            .then(|| fault_label(None, say!("debris.label-too-late")))
    }

    fn dot(self, stamped: &Stamped) -> Dot {
        let (run, event) = (self.run, stamped.event);
        let letter =
            [(self.pair.0, "A"), (self.pair.1, "B")].iter().find(|it| it.0 == event).map_or("", |it| it.1);
        let is_wrong =
            self.clock == Some(Clock::Vector) && !self.hides_forgery && run.has_wrong_vector(event);
        // A wall-clock time does not depend on earlier events, so their times would explain nothing.
        let is_relevant = |clock: &Clock| *clock != Clock::Wall || !self.explains_pair || !letter.is_empty();
        let stamp = self.clock.filter(is_relevant).map(|clock| sentences::stamp(stamped, clock));
        let lane = run.trace().node(event).index();
        Dot {
            key: format!("{lane} {}", run.flight_of(event).map(key).unwrap_or_default()),
            name: joined(&[
                letter,
                &sentences::timed_event(run, event),
                stamp.as_deref().unwrap_or_default(),
            ]),
            lane,
            at: secs(run.trace().at(event)),
            tone: if self.has_past && event == self.apex { Some(Tone::Accent) } else { self.tone(event) },
            letter,
            ring: (self.ringed == Some(event)).then_some(Tone::Accent),
            stamp: stamp.map(|it| (it, if is_wrong { Tone::Lost } else { Tone::Dim })),
            label: self.event_label(event),
        }
    }

    fn arrow(self, flight: &Flight) -> Arrow {
        let (run, trace) = (self.run, self.run.trace());
        let is_past = self.has_past && flight.received.is_some_and(|it| run.leads(it, self.apex));
        let tone = match self.tone(flight.sent) {
            _ if flight.added.is_some() => Tone::Accent,
            Some(Tone::Future) => Tone::Future,
            _ if is_past => Tone::Past,
            _ => Tone::Concurrent,
        };
        let received = match flight.received {
            Some(event) => (secs(trace.at(event)), Some(event.index())),
            None => (
                secs(trace.first_arrival(flight.message).map_or(END, |it| trace.at(it)).max(flight.arrives)),
                None,
            ),
        };
        let cross = match flight.delay {
            Some((_, takes)) if occupies_link(flight) => {
                secs(flight.leaves) + 0.9 * secs(TrueTime::ZERO + takes)
            }
            _ => secs(flight.leaves).midpoint(secs(flight.arrives)),
        };
        Arrow {
            key: key(flight),
            name: joined(&[
                &sentences::timed_event(run, flight.sent),
                &sentences::describe_failure(run, flight),
            ]),
            lanes: (flight.from.index(), flight.to.index()),
            sent: (secs(trace.at(flight.sent)), Some(flight.sent.index())),
            leaves: secs(flight.leaves),
            arrives: if flight.loss.is_some() { cross } else { secs(flight.arrives) },
            received: flight.loss.is_none().then_some(received),
            tone,
            width: if flight.is_photo {
                5.0
            } else if flight.is_warning {
                3.2
            } else {
                2.0
            },
            labels: self.labels(flight, tone),
        }
    }

    /// Returns the labels to draw on the arrow of the message `flight`. While timestamps are shown, only
    /// faults and messages added by the learner are labelled. Blocked links and busy processors get their
    /// labels elsewhere.
    fn labels(self, flight: &Flight, tone: Tone) -> Vec<Label> {
        let takes = seconds(flight.arrives.since(flight.leaves).0);
        let is_explained = self.labels_consequences() && flight.is_warning;
        let trouble = match sentences::cause(self.run, flight) {
            _ if flight.copy > 0 => Some(fault_label(None, say!("debris.label-copy"))),
            Some(FailureCause::Leak) => Some(fault_label(Some(Sign::Leak), say!("debris.label-lost"))),
            Some(FailureCause::Latency) if self.clock.is_none() && flight.is_warning => {
                Some(fault_label(Some(Sign::Snail), &say!("debris.label-slow", takes)))
            }
            Some(FailureCause::StaleAddress) if occupies_link(flight) => {
                Some(fault_label(Some(Sign::Photo), say!("debris.label-misaddressed")))
            }
            Some(FailureCause::StaleAddress) if is_explained && !self.run.is_saved() => {
                Some(fault_label(None, say!("debris.label-misaddressed")))
            }
            Some(FailureCause::BusyReceiver) if is_explained => {
                Some(fault_label(Some(Sign::Queue), say!("debris.label-waiting")))
            }
            None if is_explained && self.run.stale_until().is_some_and(|(moved, _)| moved == flight.to) => {
                Some(Label { sign: None, text: say!("debris.label-readdressed").to_owned(), tone })
            }
            Some(FailureCause::Queue) => Some(fault_label(Some(Sign::Queue), say!("debris.label-queued"))),
            Some(FailureCause::OldRadio) => Some(fault_label(Some(Sign::Radio), say!("debris.label-radio"))),
            _ => None,
        };
        let is_altered = !self.hides_forgery && self.run.is_altered(flight);
        let change = match sentences::altered_entry(self.run, flight) {
            Some((_, sent, got)) if self.clock == Some(Clock::Vector) => format!("{sent} → {got}"),
            Some(_) => say!("debris.label-altered").to_owned(),
            None => say!("debris.label-altered-lamport").to_owned(),
        };
        let altered = is_altered.then(|| fault_label(Some(Sign::Attacker), &change));
        let (sign, text, tone) = match flight {
            Flight { added: Some(_), .. } => (None, say!("debris.label-yours"), Tone::Accent),
            Flight { is_photo: true, .. } => (Some(Sign::Photo), say!("debris.label-photo"), Tone::Dim),
            Flight { is_warning: true, .. } => (None, say!("debris.label-warning"), tone),
            Flight { from, to, .. } if from < to && self.labels_consequences() => {
                (None, say!("debris.label-no-warning"), Tone::Dim)
            }
            Flight { .. } => (None, say!("debris.label-report"), Tone::Dim),
        };
        let is_named = flight.added.is_some() || self.clock.is_none() && trouble.is_none();
        [trouble, altered, is_named.then(|| Label { sign, text: text.to_owned(), tone })]
            .into_iter()
            .flatten()
            .collect()
    }
}

fn walls(run: &Run) -> Vec<Stretch> {
    let walls = run.barriers().map(|(trouble, wall)| Stretch {
        lane: wall.below.index(),
        times: (secs(wall.from), secs(wall.until)),
        label: match trouble {
            FailureCause::Firewall => fault_label(Some(Sign::Flame), say!("debris.label-firewall")),
            _ => fault_label(None, say!("debris.label-partition")),
        },
        is_movable: trouble == FailureCause::Partition && run.plan.partition.is_some(),
    });
    walls.collect()
}

/// Returns the labelled time intervals to draw on the node timelines. One shows how long a node's address is
/// out of date. Another shows how long a node is busy decoding a photo.
fn bands(run: &Run) -> Vec<Stretch> {
    let band = |node: NodeId, from, to, label| Stretch {
        lane: node.index(),
        times: (secs(from), secs(to)),
        label,
        is_movable: false,
    };
    let stale = run.stale_until().map(|(node, until)| {
        band(node, TrueTime::ZERO, until, fault_label(Some(Sign::Address), say!("debris.label-stale")))
    });
    let busy =
        run.flights.iter().find(|it| it.is_photo && it.loss.is_none() && run.bill(it) > 0).map(|photo| {
            let cents = run.bill(photo).div_ceil(10_000);
            let text = say!("debris.label-busy", bill = format!("{}.{:02}", cents / 100, cents % 100));
            band(
                photo.to,
                photo.arrives,
                photo.received.map_or(END, |it| run.trace().at(it)),
                fault_label(Some(Sign::Bill), &text),
            )
        });
    stale.into_iter().chain(busy).collect()
}
