//! The playground, which plays the `shop` scene continuously while the visitor toggles faults and defences.
//!
//! | Module | Responsibility |
//! |---|---|
//! | `round` | one run, addressed by simulation time |
//! | `replay` | reruns the same orders without a switch change, and finds the differences |
//! | `tally` | one tile per order, and its outcome without the last switch change |
//! | `caption` | chooses the order that the caption describes, and words it |
//! | `saved` | the orders that the idempotency key saved from a double charge |
//! | `view` | what the picture shows of the focused order |
//! | `lanes` | one order as a space-time diagram |
//! | `dares` | the current dare (a short task) and the completed ones |
//! | `repair` | replays the order that a warm-up dare broke, with the visitor's defences |
//! | `hurry` | fast-forwards to the order that completes a dare |
//! | `day` | the last dare, a fixed run with a score |
//! | `labels` | the names of switches and outcomes |

mod caption;
mod dares;
pub mod day;
mod hurry;
pub mod labels;
mod lanes;
mod repair;
mod replay;
mod round;
mod saved;
pub mod shop_world;
mod tally;
mod view;

use lightcone_course::scenes::shop::{self, Defence, Flip, Ledger, Order, Switches};
use lightcone_engine::base::{Duration, EventId, MessageId, TrueTime};
use lightcone_words::say;

use self::caption::Topic;
pub use self::caption::{Caption, Mood};
pub use self::dares::{DareCard, Dares};
use self::day::{Day, Ending};
pub use self::repair::Repair;
pub use self::round::Round;
pub use self::tally::{FlipLabel, Tile, Tiles};
use crate::{Link, Selection};

/// The simulation time at which the playground opens, with seven orders served and the eighth in flight.
const OPENING: Duration = Duration::millis(12_050);
/// Simulation time per unit of real time at normal speed, in per cent.
const PACE: u64 = 70;
/// The available playback speeds, in per cent of normal speed.
pub const SPEEDS: [u64; 5] = [25, 50, 100, 200, 400];

/// An input to the playground: a visitor's action or a clock tick.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum PlayMsg {
    /// This much real time has passed.
    Tick(Duration),
    /// Toggles between playing and paused.
    Toggle,
    /// Steps to the next event.
    Step,
    /// Steps back to the previous event.
    StepBack,
    /// Seeks to a time that has already been played.
    Seek(TrueTime),
    /// Sets the playback speed to one of [`SPEEDS`].
    Speed(u64),
    /// Changes a switch from the current time onwards.
    Flip(Flip),
    /// Drops a message that is drawn in flight.
    Lose(MessageId),
    /// Opens the space-time diagram of the customer order with this number.
    Open(u32),
    /// Closes the order's diagram and returns to the World view.
    Close,
    /// Toggles the causal cones of an event in the open order's diagram.
    Select(EventId),
    /// Replays the open order with this defence enabled.
    Again(Defence),
    /// Restarts the shop with no faults and no defences.
    Reset,
    /// Shows the next dare.
    NextDare,
    /// Shows the dare with this index in [`Dares::list`].
    ShowDare(usize),
    /// Starts the scored day, which is the last dare. Holds the score to beat if it comes from a link.
    BeginDay(Option<i32>),
    /// Skips to the end of the scored day.
    EndDay,
}

/// The customer order whose space-time diagram is open.
#[derive(Clone, Copy)]
struct OpenOrder {
    number: u32,
    selected: Option<EventId>,
    resumes: bool,
}

/// The state of the playground screen.
pub struct Playground {
    round: Round,
    is_playing: bool,
    speed: u64,
    opened: Option<OpenOrder>,
    topic: Topic,
    /// Real time since the caption last changed its topic, or since the order it describes changed outcome.
    topic_age: Duration,
    is_touched: bool,
    /// The remaining real-time budget for fast-forwarding.
    hurry: Duration,
    dares: Dares,
    repair: Option<Repair>,
    day: Option<Day>,
}

impl Playground {
    /// Creates a playground whose shop has been running without faults for a while.
    pub fn new(dares: Dares, is_playing: bool) -> Self {
        let mut round = Round::new(shop::round(shop::SCENE.seed.0, Switches::default()));
        round.seek(TrueTime::ZERO + OPENING);
        Self {
            round,
            is_playing,
            speed: 100,
            opened: None,
            topic: Topic::Summary,
            topic_age: Duration::ZERO,
            is_touched: false,
            hurry: Duration::ZERO,
            dares,
            repair: None,
            day: None,
        }
    }

    /// Opens the run in `link`, paused. Returns `false` and changes nothing if only the Lab can show that
    /// run.
    pub fn open_link(&mut self, link: &Link) -> bool {
        let Some(round) = Round::of_link(link) else { return false };
        let parcel = match link.view.selection {
            Selection::Message(message) => round.ledger().parcel(message),
            Selection::Nothing | Selection::Event(_) | Selection::Node(_) => None,
        };
        self.opened = parcel.map(|parcel| OpenOrder { number: parcel.order, selected: None, resumes: false });
        (self.round, self.is_playing, self.is_touched, self.day) = (round, false, true, None);
        self.repair = None;
        self.renew_topic();
        true
    }

    /// Returns a link to the current run and the open order.
    pub fn link(&self) -> Link {
        self.link_with(self.open_order())
    }

    /// Returns a link to the current run in which the Lab highlights the order that the caption describes.
    pub fn lab_link(&self) -> Link {
        self.link_with(self.topic_order().and_then(|number| find_order(self.ledger(), number)))
    }

    fn link_with(&self, order: Option<&Order>) -> Link {
        let mut link = self.round.link();
        if let Some(&message) = order.and_then(|order| order.messages.first()) {
            link.view.selection = Selection::Message(message);
        }
        link
    }

    /// Applies a message.
    pub fn update(&mut self, msg: PlayMsg) {
        if let Some(day) = &mut self.day {
            day.refusal = day.refusal.filter(|_| matches!(msg, PlayMsg::Tick(_)));
        }
        let is_day = self.is_day();
        match msg {
            PlayMsg::Flip(flip) if is_day => self.choose(flip),
            PlayMsg::Lose(_) | PlayMsg::Again(_) if is_day => {}
            PlayMsg::Toggle if self.opened.is_none() && self.ending().is_some() => {
                self.begin_day(self.ledger().switches().defences);
                self.is_playing = true;
            }
            PlayMsg::BeginDay(to_beat) => {
                let defences = if is_day { self.ledger().switches().defences } else { [false; 8] };
                let day = self.day.get_or_insert_default();
                day.to_beat = to_beat.or(day.to_beat);
                self.dares.show_day();
                self.begin_day(defences);
            }
            PlayMsg::EndDay => {
                while is_day && !self.round.is_over() {
                    self.round.seek(self.round.now() + shop::GAP);
                }
                self.close();
            }
            PlayMsg::Tick(passed) => self.tick(passed),
            PlayMsg::Toggle => {
                self.is_playing = !self.is_playing;
                if self.open_order().is_some_and(|order| order.is_settled) {
                    self.opened = None;
                }
            }
            PlayMsg::Step | PlayMsg::StepBack => self.step(msg == PlayMsg::Step),
            PlayMsg::Seek(to) => {
                self.round.seek(to.min(self.round.furthest()));
                (self.is_playing, self.opened) = (false, None);
                self.renew_topic();
            }
            PlayMsg::Speed(speed) => self.speed = speed,
            PlayMsg::Flip(flip) => self.flip(flip),
            PlayMsg::Lose(message) => self.lose(message),
            PlayMsg::Open(number) => self.open(number),
            PlayMsg::Close => self.close(),
            PlayMsg::Select(event) => {
                if let Some(opened) = &mut self.opened {
                    opened.selected = (opened.selected != Some(event)).then_some(event);
                }
            }
            PlayMsg::Again(defence) => self.replay_with_defence(defence),
            PlayMsg::Reset => {
                self.close();
                *self = Self { speed: self.speed, ..Self::new(self.dares.clone(), self.is_playing) };
            }
            PlayMsg::NextDare => self.show_dare(self.dares.next()),
            PlayMsg::ShowDare(place) if place >= Dares::COUNT || is_day && place == Dares::COUNT - 1 => {}
            PlayMsg::ShowDare(place) => self.show_dare(place),
        }
        if !self.is_day() {
            self.judge_repair();
            if let Some(dare) = self.dares.judge(self.round.ledger()) {
                self.set_topic(
                    Topic::proof(dare, self.ledger()).unwrap_or_else(|| Topic::latest(&self.round)),
                );
                // Only the diagram shows that the retry was sent before the goods, and a short window has no
                // space for it below.
                if let Some(number) = self.topic.order().filter(|_| dare == shop::Dare::PayTwice) {
                    self.open(number);
                }
            }
        } else if self.round.is_over() {
            self.is_playing = false;
            self.dares.end_day(day::score(self.round.ledger()));
        }
    }

    fn flip(&mut self, flip: Flip) {
        if self.try_repair(flip) {
            return;
        }
        self.close();
        self.round.flip(flip);
        (self.is_touched, self.hurry) = (true, hurry::FAST_FORWARD_BUDGET);
        self.renew_topic();
    }

    fn show_dare(&mut self, index: usize) {
        self.repair = None;
        if self.is_day() {
            self.update(PlayMsg::Reset);
            self.is_touched = true;
        }
        // Disable the faults used for the previous dare, which would interfere with the next.
        if self.dares.choose(index) {
            self.close();
            for (fault, _) in
                self.ledger().switches().broken.into_iter().enumerate().filter(|(_, is_on)| *is_on)
            {
                self.round.flip(Flip::Fault(fault, false));
            }
            self.renew_topic();
        }
    }

    fn begin_day(&mut self, defences: [bool; 8]) {
        (self.round, self.opened, self.is_playing, self.is_touched) =
            (day::round(defences), None, false, true);
        self.repair = None;
        self.renew_topic();
    }

    /// Handles a switch change during the final, scored challenge (the "day"). Changing a defence restarts
    /// the challenge, because defences apply to the whole run.
    fn choose(&mut self, flip: Flip) {
        let mut switches = self.ledger().switches();
        switches.apply(flip);
        let refusal = match (flip, switches.defences.iter().filter(|&&is_on| is_on).count()) {
            (Flip::Defence(..), ..=day::MAX_DEFENCES) => return self.begin_day(switches.defences),
            (Flip::Defence(..), _) => say!("playground.day.too-many"),
            (Flip::Fault(..) | Flip::Timeout(_), _) => say!("playground.day.fixed"),
        };
        (self.day, self.is_playing) = (self.day.map(|day| Day { refusal: Some(refusal), ..day }), false);
    }

    fn tick(&mut self, passed: Duration) {
        if !self.is_playing {
            return;
        }
        self.renew_round();
        let outcome = |play: &Self| Some(find_order(play.ledger(), play.topic.order()?)?.outcome);
        let before = outcome(self);
        let ahead = self.spend(passed);
        self.round.seek(self.round.now() + ahead);
        self.is_playing = !self.open_order().is_some_and(|order| order.is_settled);
        self.topic_age = if outcome(self) == before { self.topic_age + passed } else { Duration::ZERO };
        let topic = self.topic.after(self.topic_age, &self.round);
        if topic != self.topic {
            self.set_topic(topic);
        }
    }

    /// Replaces a finished run with a new one that has the same switches, which bounds memory use.
    fn renew_round(&mut self) {
        if !self.is_day() && self.round.is_over() {
            (self.round, self.opened, self.repair) = (self.round.next(), None, None);
            self.renew_topic();
        }
    }

    fn step(&mut self, is_forwards: bool) {
        self.is_playing = false;
        let only = self.opened.as_mut().map(|opened| {
            opened.selected = None;
            opened.number
        });
        if is_forwards && only.is_none() {
            self.renew_round();
        }
        match self.round.step(is_forwards, only) {
            Some((number, event)) => self.set_topic(Topic::Event(number, event)),
            None => self.renew_topic(),
        }
    }

    fn lose(&mut self, message: MessageId) {
        if let Some(number) = self.ledger().parcel(message).map(|parcel| parcel.order)
            && self.round.lose(message)
        {
            self.is_touched = true;
            if !self.is_playing {
                self.round.seek(self.round.now() + caption::FALL);
            }
            self.set_topic(Topic::Order(number));
        }
    }

    /// Opens the diagram of order `number`. If the order is still in progress, playback continues until it
    /// ends.
    fn open(&mut self, number: u32) {
        let Some(order) = find_order(self.round.ledger(), number) else { return };
        let resumes = self.opened.map_or(self.is_playing, |opened| opened.resumes);
        self.is_playing = resumes && !order.is_settled;
        self.opened = Some(OpenOrder { number, selected: None, resumes });
        self.set_topic(Topic::Order(number));
    }

    /// Closes the order's diagram. The caption stays on that order long enough to be read.
    fn close(&mut self) {
        if let Some(opened) = self.opened.take() {
            self.is_playing = opened.resumes;
            self.set_topic(Topic::Order(opened.number));
        }
    }

    fn replay_with_defence(&mut self, defence: Defence) {
        let Some(opened) = &mut self.opened else { return };
        opened.selected = None;
        self.round.replay(opened.number, Flip::Defence(defence, true));
        (self.is_playing, self.is_touched) = (true, true);
        self.renew_topic();
    }

    fn renew_topic(&mut self) {
        self.set_topic(Topic::latest(&self.round));
    }

    fn set_topic(&mut self, topic: Topic) {
        (self.topic, self.topic_age) = (topic, Duration::ZERO);
    }

    /// Returns the current run.
    pub fn round(&self) -> &Round {
        &self.round
    }

    /// Returns the record of orders and switch changes up to the displayed time.
    pub fn ledger(&self) -> &Ledger {
        self.round.ledger()
    }

    /// Returns whether the simulation is playing.
    pub fn is_playing(&self) -> bool {
        self.is_playing
    }

    /// Returns the playback speed, which is one of [`SPEEDS`].
    pub fn speed(&self) -> u64 {
        self.speed
    }

    /// Returns whether the visitor has changed the run or opened a different one.
    pub fn is_touched(&self) -> bool {
        self.is_touched
    }

    /// Merges in dare progress that [`Dares::store`] serialised elsewhere.
    pub fn merge_dares(&mut self, stored: &str) {
        self.dares.merge(stored);
    }

    /// Returns the visitor's progress in the dares.
    pub fn dares(&self) -> &Dares {
        &self.dares
    }

    /// Returns whether the current run is the scored day, which is the last dare.
    pub fn is_day(&self) -> bool {
        self.day.is_some()
    }

    /// Returns the score so far, if the scored day is in progress.
    pub fn running_score(&self) -> Option<i32> {
        let is_under_way = self.is_day() && !self.round.is_over() && !self.ledger().orders().is_empty();
        is_under_way.then(|| day::score(self.ledger()))
    }

    /// Returns the final scores, if the scored day has ended.
    pub fn ending(&self) -> Option<Ending> {
        let Day { to_beat, .. } = self.day.filter(|_| self.round.is_over())?;
        let score = day::score(self.ledger());
        Some(Ending { score, record: self.dares.record().unwrap_or(score), to_beat })
    }

    /// Returns the challenge text from a friend's link. It replaces the dare's own text until the challenge
    /// is met.
    pub fn challenge(&self) -> Option<String> {
        self.day?.challenge(self.ending().map(|ending| ending.score))
    }

    /// Returns the customer order whose diagram is open, if any.
    pub fn open_order(&self) -> Option<&Order> {
        find_order(self.ledger(), self.opened?.number)
    }
}

fn find_order(ledger: &Ledger, number: u32) -> Option<&Order> {
    ledger.orders().get(number.checked_sub(1)? as usize)
}
