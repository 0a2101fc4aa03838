//! The playground: the scene `shop`, played in real time while its switches are flipped.
//!
//! | module | job |
//! |---|---|
//! | `round` | one run, addressed by true time |
//! | `replay` | the same orders without a flip, and what differs |
//! | `tally` | the tiles and the counts |
//! | `caption` | which order the sentence is about, and its wording |
//! | `lanes` | one order as a space-time diagram |
//! | `dares` | the dare in sight, and those that were met |
//! | `labels` | the names of switches and outcomes |

mod caption;
mod dares;
pub mod labels;
mod lanes;
mod replay;
mod round;
mod tally;

use lightcone_course::scenes::shop::{self, Defence, Flip, Ledger, Order, Switches};
use lightcone_diagram::exchange::Exchange;
use lightcone_engine::base::{Duration, EventId, MessageId, TrueTime};

use self::caption::Topic;
pub use self::caption::{Caption, Mood};
pub use self::dares::{DareCard, Dares};
pub use self::round::Round;
pub use self::tally::{Count, FlipLabel, Tile, Tiles};
use crate::shop_world::{ShopWorld, shop_world};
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
    /// The real time for which the topic has been shown.
    topic_age: Duration,
    has_defences: bool,
    dares: Dares,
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
            has_defences: false,
            dares,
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
        (self.round, self.is_playing, self.has_defences) = (round, false, true);
        self.renew_topic();
        true
    }

    /// The run on screen, with the open order.
    pub fn link(&self) -> Link {
        let mut link = self.round.link();
        if let Some(&message) = self.open_order().and_then(|order| order.messages.first()) {
            link.view.selection = Selection::Message(message);
        }
        link
    }

    /// Applies a message.
    pub fn update(&mut self, msg: PlayMsg) {
        match msg {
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
                self.has_defences = true;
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
            PlayMsg::NextDare => self.dares.show_next(),
        }
        self.dares.judge(self.round.ledger());
    }

    fn tick(&mut self, passed: Duration) {
        if !self.is_playing {
            return;
        }
        self.renew_round();
        self.round.seek(self.round.now() + Duration(passed.0 * PACE / 100 * self.speed / 100));
        self.is_playing = !self.open_order().is_some_and(|order| order.is_settled);
        self.dares.tick(passed);
        self.topic_age = self.topic_age + passed;
        let topic = self.topic.after(self.topic_age, &self.round);
        if topic != self.topic {
            self.set_topic(topic);
        }
    }

    /// Bounds the memory: a run that has ended gives way to another with the same switches.
    fn renew_round(&mut self) {
        if self.round.is_over() {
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
            self.has_defences = true;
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
        self.renew_topic();
    }

    fn close(&mut self) {
        if let Some(opened) = self.opened.take() {
            self.is_playing = opened.resumes;
        }
    }

    fn again(&mut self, defence: Defence) {
        let Some(opened) = &mut self.opened else { return };
        opened.selected = None;
        self.round.replay(opened.number, defence);
        (self.is_playing, self.has_defences) = (true, true);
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

    /// Whether the defences are on offer, as they are once something was broken.
    pub fn has_defences(&self) -> bool {
        self.has_defences
    }

    /// The dares.
    pub fn dares(&self) -> &Dares {
        &self.dares
    }

    /// The order whose diagram fills the stage.
    pub fn open_order(&self) -> Option<&Order> {
        find_order(self.ledger(), self.opened?.number)
    }

    /// The number of the order that the sentence is about.
    pub fn topic_order(&self) -> Option<u32> {
        self.opened.map(|opened| opened.number).or(self.topic.order())
    }

    /// The sentence above the picture.
    pub fn caption(&self) -> Caption {
        match (self.topic, self.opened) {
            (Topic::Summary | Topic::Order(_), Some(opened)) => Topic::Order(opened.number),
            (topic, _) => topic,
        }
        .caption(&self.round, self.is_playing)
    }

    /// The latest orders, in a row of so many slots.
    pub fn tiles(&self, slots: usize) -> Tiles {
        tally::tiles(self.ledger(), slots, self.opened.map(|opened| opened.number))
    }

    /// The outcomes since the last flip.
    pub fn counts(&self) -> Vec<Count> {
        tally::counts(&self.round)
    }

    /// Which orders are counted, and when one is late.
    pub fn scope(&self) -> String {
        tally::scope(&self.round)
    }

    /// The world, in a picture of this size.
    pub fn world(&self, size: (f64, f64)) -> ShopWorld {
        let face = match self.topic.mood(&self.round) {
            Mood::Good => 1,
            Mood::Neutral | Mood::Warning => 0,
            Mood::Bad => -1,
        };
        shop_world(self.round.engine(), self.ledger(), self.round.now(), size, face)
    }

    /// The diagram of the caption's order, or else of the latest.
    pub fn lanes(&self) -> Option<Exchange> {
        let latest = || self.ledger().orders().last().map(|order| order.number);
        let number = self.topic_order().or_else(latest)?;
        lanes::exchange(&self.round, number, self.opened.and_then(|opened| opened.selected))
    }
}

fn find_order(ledger: &Ledger, number: u32) -> Option<&Order> {
    ledger.orders().get(number.checked_sub(1)? as usize)
}
