//! The playground: the scene `shop`, played in real time while its switches are flipped.
//!
//! | module | job |
//! |---|---|
//! | `round` | one run, addressed by true time |
//! | `replay` | the same orders without a flip, and what differs |
//! | `tally` | the tiles, and their outcomes without the last flip |
//! | `caption` | which order the sentence is about, and its wording |
//! | `saved` | the orders that the idempotency key saved |
//! | `view` | what the stage shows of the order in focus |
//! | `lanes` | one order as a space-time diagram |
//! | `dares` | the dare in sight, and those that were met |
//! | `hurry` | fast-forwarding to the order that meets a dare |
//! | `day` | the last dare: a fixed run with a score |
//! | `labels` | the names of switches and outcomes |

mod caption;
mod dares;
pub mod day;
mod hurry;
pub mod labels;
mod lanes;
mod replay;
mod round;
mod saved;
mod tally;
mod view;

use lightcone_course::scenes::shop::{self, Defence, Flip, Ledger, Order, Switches};
use lightcone_engine::base::{Duration, EventId, MessageId, TrueTime};
use lightcone_words::say;

use self::caption::Topic;
pub use self::caption::{Caption, Mood};
pub use self::dares::{DareCard, Dares};
use self::day::{Day, Ending};
pub use self::round::Round;
pub use self::tally::{FlipLabel, Tile, Tiles};
use crate::{Link, Selection};

/// The first sight has seven served orders, and the eighth on the wire.
const OPENING: Duration = Duration::millis(12_050);
/// True time per real time at normal speed, in per cent.
const PACE: u64 = 70;
/// The speeds on offer, in per cent of the normal one.
pub const SPEEDS: [u64; 5] = [25, 50, 100, 200, 400];

/// What a visitor does, or the passing of time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum PlayMsg {
    /// This much real time has passed.
    Tick(Duration),
    /// Play or pause.
    Toggle,
    /// Go to the next event.
    Step,
    /// Go to the previous event.
    StepBack,
    /// Go to an instant that has been played.
    Seek(TrueTime),
    /// Set one of [`SPEEDS`].
    Speed(u64),
    /// Flip a switch, from now on.
    Flip(Flip),
    /// Lose a message that is drawn in flight.
    Lose(MessageId),
    /// Open the diagram of the order of this number.
    Open(u32),
    /// Return to the world.
    Close,
    /// Show or hide the cones of an event of the open order.
    Select(EventId),
    /// Replay the open order with a defence.
    Again(Defence),
    /// Start again with a healthy, undefended shop.
    Reset,
    /// Show the next dare.
    NextDare,
    /// Show the dare at this place in [`Dares::list`].
    ShowDare(usize),
    /// Go to the beginning of the day. From a link, it comes with the score there.
    BeginDay(Option<i32>),
    /// Skip to the end of the day.
    EndDay,
}

/// The order whose diagram fills the stage.
#[derive(Clone, Copy)]
struct Opened {
    number: u32,
    selected: Option<EventId>,
    resumes: bool,
}

/// The state of the playground's screen.
pub struct Playground {
    round: Round,
    is_playing: bool,
    speed: u64,
    opened: Option<Opened>,
    topic: Topic,
    /// The real time for which the topic has been shown with its present outcome.
    topic_age: Duration,
    is_touched: bool,
    /// The real time that is left for fast-forwarding.
    hurry: Duration,
    dares: Dares,
    day: Option<Day>,
}

impl Playground {
    /// A healthy shop that has been running for a while.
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
            day: None,
        }
    }

    /// Shows the run of a link, paused. Returns false and changes nothing if only the Lab can show it.
    pub fn open_link(&mut self, link: &Link) -> bool {
        let Some(round) = Round::of_link(link) else { return false };
        let parcel = match link.view.selection {
            Selection::Message(message) => round.ledger().parcel(message),
            Selection::Nothing | Selection::Event(_) | Selection::Node(_) => None,
        };
        self.opened = parcel.map(|parcel| Opened { number: parcel.order, selected: None, resumes: false });
        (self.round, self.is_playing, self.is_touched, self.day) = (round, false, true, None);
        self.renew_topic();
        true
    }

    /// The run on screen, with the open order.
    pub fn link(&self) -> Link {
        self.link_with(self.open_order())
    }

    /// The same with the order that the sentence is about, which the Lab then singles out.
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
            PlayMsg::Flip(flip) => {
                self.close();
                self.round.flip(flip);
                (self.is_touched, self.hurry) = (true, hurry::HURRY);
                self.renew_topic();
            }
            PlayMsg::Lose(message) => self.lose(message),
            PlayMsg::Open(number) => self.open(number),
            PlayMsg::Close => self.close(),
            PlayMsg::Select(event) => {
                if let Some(opened) = &mut self.opened {
                    opened.selected = (opened.selected != Some(event)).then_some(event);
                }
            }
            PlayMsg::Again(defence) => self.again(defence),
            PlayMsg::Reset => {
                self.close();
                *self = Self { speed: self.speed, ..Self::new(self.dares.clone(), self.is_playing) };
            }
            PlayMsg::NextDare => self.show_dare(self.dares.next()),
            PlayMsg::ShowDare(place) if place >= Dares::COUNT || is_day && place == Dares::COUNT - 1 => {}
            PlayMsg::ShowDare(place) => self.show_dare(place),
        }
        if !self.is_day() {
            if let Some(dare) = self.dares.judge(self.round.ledger()) {
                self.set_topic(
                    Topic::proof(dare, self.ledger()).unwrap_or_else(|| Topic::latest(&self.round)),
                );
                // Only the diagram shows that the retry left before the goods, and a short window has no room for it below.
                if let Some(number) = self.topic.order().filter(|_| dare == shop::Dare::PayTwice) {
                    self.open(number);
                }
            }
        } else if self.round.is_over() {
            self.is_playing = false;
            self.dares.end_day(day::score(self.round.ledger()));
        }
    }

    fn show_dare(&mut self, place: usize) {
        if self.is_day() {
            self.update(PlayMsg::Reset);
            self.is_touched = true;
        }
        // The faults that have met one dare would be in the way of the next.
        if self.dares.choose(place) {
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
        self.renew_topic();
    }

    /// Defences hold for the whole day, so another choice begins it again.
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

    /// Bounds the memory: a run that has ended gives way to another with the same switches.
    fn renew_round(&mut self) {
        if !self.is_day() && self.round.is_over() {
            (self.round, self.opened) = (self.round.next(), None);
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

    /// An order that is still under way plays on to its end.
    fn open(&mut self, number: u32) {
        let Some(order) = find_order(self.round.ledger(), number) else { return };
        let resumes = self.opened.map_or(self.is_playing, |opened| opened.resumes);
        self.is_playing = resumes && !order.is_settled;
        self.opened = Some(Opened { number, selected: None, resumes });
        self.set_topic(Topic::Order(number));
    }

    /// The order stays the topic for the time that it takes to read.
    fn close(&mut self) {
        if let Some(opened) = self.opened.take() {
            self.is_playing = opened.resumes;
            self.set_topic(Topic::Order(opened.number));
        }
    }

    fn again(&mut self, defence: Defence) {
        let Some(opened) = &mut self.opened else { return };
        opened.selected = None;
        self.round.replay(opened.number, defence);
        (self.is_playing, self.is_touched) = (true, true);
        self.renew_topic();
    }

    fn renew_topic(&mut self) {
        self.set_topic(Topic::latest(&self.round));
    }

    fn set_topic(&mut self, topic: Topic) {
        (self.topic, self.topic_age) = (topic, Duration::ZERO);
    }

    /// The run.
    pub fn round(&self) -> &Round {
        &self.round
    }

    /// The orders and switches up to the instant shown.
    pub fn ledger(&self) -> &Ledger {
        self.round.ledger()
    }

    /// Whether time passes.
    pub fn is_playing(&self) -> bool {
        self.is_playing
    }

    /// One of [`SPEEDS`].
    pub fn speed(&self) -> u64 {
        self.speed
    }

    /// Whether the visitor has changed the run, or opened another.
    pub fn is_touched(&self) -> bool {
        self.is_touched
    }

    /// Adds what [`Dares::store`] wrote elsewhere.
    pub fn merge_dares(&mut self, stored: &str) {
        self.dares.merge(stored);
    }

    /// The dares.
    pub fn dares(&self) -> &Dares {
        &self.dares
    }

    /// Whether the run is the day of the last dare.
    pub fn is_day(&self) -> bool {
        self.day.is_some()
    }

    /// The score so far, while the day is under way.
    pub fn running_score(&self) -> Option<i32> {
        let is_under_way = self.is_day() && !self.round.is_over() && !self.ledger().orders().is_empty();
        is_under_way.then(|| day::score(self.ledger()))
    }

    /// The scores, if the run is the day and stands at its end.
    pub fn ending(&self) -> Option<Ending> {
        let Day { to_beat, .. } = self.day.filter(|_| self.round.is_over())?;
        let score = day::score(self.ledger());
        Some(Ending { score, record: self.dares.record().unwrap_or(score), to_beat })
    }

    /// What a friend's link asks, in place of the dare's own text, until the day's score has met it.
    pub fn challenge(&self) -> Option<String> {
        self.day?.challenge(self.ending().map(|ending| ending.score))
    }

    /// The order whose diagram fills the stage.
    pub fn open_order(&self) -> Option<&Order> {
        find_order(self.ledger(), self.opened?.number)
    }
}

fn find_order(ledger: &Ledger, number: u32) -> Option<&Order> {
    ledger.orders().get(number.checked_sub(1)? as usize)
}
