//! Divides the network among agencies that each set their own policies.
//!
//! # What it does
//! Each node belongs to an *agency*, an organisation that manages its own part of the network. Unless the
//! simulation defines its own agencies, there are two, with half of the nodes each.
//!
//! - **Firewalls.** Each agency blocks a fraction of the message types at its border (`filter`).
//! - **Rate limits.** An agency accepts `rate` messages per second from each other agency, and up to `burst`
//!   at once after a quiet period. Each agency's rate is the previous agency's multiplied by `stricter`.
//! - **Maintenance.** Each agency closes its border at regular intervals (`window`) for a fixed duration
//!   (`maintenance`), at a different time from the others. If `closer` selects an agency, only that one
//!   closes its border, starting immediately.
//! - **Time sources.** Each agency's clocks are ahead of the previous agency's by a fixed amount (`gap`).
//! - **Upgrades.** The first agency installs a new software version after a delay (`rollout`), and each of
//!   the others follows after a further delay (`lag`).
//! - **Permissions.** You can control only your own agency's nodes, unless you change `reach`.
//!
//! With the defence *Ask the administrator* (`defence`), an agency is asked to lift a rule when that rule first
//! rejects a message, and does so after twice the `timeout`. Each blocked message type and each rate limit is
//! a separate rule. Messages that were rejected meanwhile stay lost, and maintenance still happens.
//!
//! # The assumption it breaks
//! *There is one administrator.* One person can observe, configure and repair the whole system.
//!
//! # What to look for
//! Everything works within an agency, so nobody there can see why the rest of the network does not reply. A
//! message that passed every local test is rejected at another agency's border. During an upgrade, two
//! versions of the software have to talk to each other.
//!
//! # Sources
//! Token buckets: Turner (1986) and RFC 2697. GPS time ignores leap seconds and has been 18 s ahead of UTC
//! since 2017: IS-GPS-200, section 3.3.4, and IERS Bulletin C 52. Staged rollouts: Beyer and others, *Site
//! Reliability Engineering* (2016), chapter 8.

use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId, Ratio, TokenBucket, TrueTime};
use lightcone_engine::sim::{
    Act, Agencies, Dial, DialChoice, Effects, FateUnit, Fault, FaultEntry, FaultKind, Hop, Stage, Unit,
    World, WorldActs,
};
use lightcone_words::{say, translated};

use crate::dials::{each, nanos, share};
use crate::{defences, fates, ids};

/// The catalogue entry for the `administrator` fault.
pub(crate) const ENTRY: FaultEntry = FaultEntry {
    id: ids::ADMINISTRATOR,
    assumption: say!("fault.administrator"),
    kind: FaultKind::Fallacy,
    effect: say!("fault.administrator.effect"),
    doc: lightcone_engine::module_doc!("administrator.rs"),
    dials: &DIALS,
    make: |values| Box::new(Administrator { dials: Dials::of(values), ..Administrator::default() }),
};

const SECOND: i64 = 1_000_000_000;
const HOUR: i64 = 3_600 * SECOND;

const DIALS: [Dial; 14] = [
    Dial::number(
        "yours",
        say!("dial.administrator.yours"),
        say!("dial.administrator.yours.effect"),
        Unit::Count,
        (1, 8),
        1,
    ),
    Dial::share("filter", say!("dial.administrator.filter"), say!("dial.administrator.filter.effect"), 0),
    Dial::number(
        "rate",
        say!("dial.administrator.rate"),
        say!("dial.administrator.rate.effect"),
        Unit::Count,
        (1, 1_000_000),
        50,
    ),
    Dial::number(
        "burst",
        say!("dial.administrator.burst"),
        say!("dial.administrator.burst.effect"),
        Unit::Count,
        (1, 1_000_000),
        20,
    ),
    Dial::nanos(
        "window",
        say!("dial.administrator.window"),
        say!("dial.administrator.window.effect"),
        (SECOND / 10, 24 * HOUR),
        60 * SECOND,
    ),
    Dial::nanos(
        "maintenance",
        say!("dial.administrator.maintenance"),
        say!("dial.administrator.maintenance.effect"),
        (0, HOUR),
        5 * SECOND,
    ),
    Dial::nanos(
        "gap",
        say!("dial.administrator.gap"),
        say!("dial.administrator.gap.effect"),
        (-HOUR, HOUR),
        18 * SECOND,
    ),
    Dial::nanos(
        "rollout",
        say!("dial.administrator.rollout"),
        say!("dial.administrator.rollout.effect"),
        (0, 24 * HOUR),
        30 * SECOND,
    ),
    Dial::nanos(
        "lag",
        say!("dial.administrator.lag"),
        say!("dial.administrator.lag.effect"),
        (0, 24 * HOUR),
        30 * SECOND,
    ),
    Dial::share(
        "stricter",
        say!("dial.administrator.stricter"),
        say!("dial.administrator.stricter.effect"),
        1_000_000,
    ),
    Dial::number(
        "closer",
        say!("dial.administrator.closer"),
        say!("dial.administrator.closer.effect"),
        Unit::Count,
        (0, 8),
        0,
    ),
    Dial::choice(
        "reach",
        say!("dial.administrator.reach"),
        say!("dial.administrator.reach.effect"),
        &[
            DialChoice { id: "own", title: say!("dial.administrator.reach.own") },
            DialChoice { id: "all", title: say!("dial.administrator.reach.all") },
        ],
        "own",
    ),
    defences::ADMINISTRATOR_DIAL,
    defences::TIMEOUT,
];

/// The software version that nodes get when their organisation rolls out its upgrade.
const NEW_VERSION: u16 = 2;

/// The current settings of the `administrator` fault, converted from its dial values.
#[derive(Clone, Copy, Debug, Default)]
struct Dials {
    yours: usize,
    filter: Ratio,
    rate: u32,
    burst: u32,
    window: Duration,
    maintenance: Duration,
    gap: i64,
    rollout: Duration,
    lag: Duration,
    stricter: Ratio,
    closer: Option<u64>,
    reaches_all: bool,
    /// How long an administrator takes to lift a rule, or `None` if nobody asks.
    answer_time: Option<Duration>,
}

impl Dials {
    fn of(values: &[i64]) -> Self {
        let [
            yours,
            filter,
            rate,
            burst,
            window,
            maintenance,
            gap,
            rollout,
            lag,
            stricter,
            closer,
            reach,
            defence,
            timeout,
        ] = each(values);
        let count = |value: i64| u32::try_from(value).unwrap_or(u32::MAX);
        Self {
            yours: usize::try_from(yours - 1).unwrap_or(0),
            filter: share(filter),
            rate: count(rate),
            burst: count(burst),
            window: nanos(window),
            maintenance: nanos(maintenance),
            gap,
            rollout: nanos(rollout),
            lag: nanos(lag),
            stricter: share(stricter),
            closer: u64::try_from(closer - 1).ok(),
            reaches_all: reach == 1,
            answer_time: (defence != 0).then_some(defences::answer_time(nanos(timeout))),
        }
    }
}

#[derive(Clone, Debug, Default)]
struct Administrator {
    dials: Dials,
    agencies: Arc<Agencies>,
    since: TrueTime,
    /// The rate limit of each organisation that owns nodes: how many messages per second it accepts from any
    /// one other organisation.
    rates: Vec<u32>,
    /// The rate limiters for traffic between the organisations that own the nodes. There is one per ordered
    /// pair, at index `receiver * organisation count + sender`.
    buckets: Vec<TokenBucket>,
    /// For each organisation that owns nodes, whether its connection to the other organisations is closed for
    /// maintenance.
    closed: Vec<bool>,
    /// The rules that their administrators have been asked to lift, and when each is lifted.
    requests: Vec<(BorderRule, TrueTime)>,
}

/// One rule by which the agency `owner` rejects incoming messages.
#[derive(Clone, Debug, PartialEq, Eq)]
enum BorderRule {
    /// The firewall blocks messages with this label.
    Filter { owner: usize, label: String },
    /// The messages from the agency `sender` are limited to a rate.
    RateLimit { owner: usize, sender: usize },
}

/// The kind of timer that starts an organisation's maintenance.
const CLOSE: u32 = 0;
/// The kind of timer that ends an organisation's maintenance.
const OPEN: u32 = 1;
/// The kind of timer that installs an organisation's upgrade.
const ROLLOUT: u32 = 2;
/// The number of kinds of timer. A timer's token is `organisation * KINDS + kind`.
const KINDS: u32 = 3;

impl Fault for Administrator {
    fn stage(&self) -> Stage {
        Stage::Gate
    }

    fn retune(&mut self, values: &[i64], world: &World<'_>, acts: &mut WorldActs) {
        let before = std::mem::replace(&mut self.dials, Dials::of(values));
        if self.dials.answer_time.is_none() {
            self.requests.clear();
        }
        acts.sleep();
        self.reopen(acts);
        self.set_clocks(self.dials.gap, acts);
        self.limit();
        if self.dials.burst != before.burst {
            self.buckets.fill(TokenBucket::full(self.dials.burst));
        }
        self.plan(world, acts);
    }

    fn begin(&mut self, world: &World<'_>, acts: &mut WorldActs) {
        self.agencies = Arc::new(world.topology.agencies().into_owned());
        self.since = world.now;
        let agencies = self.agencies.len();
        self.buckets = vec![TokenBucket::full(self.dials.burst); agencies * agencies];
        self.closed = vec![false; agencies];
        self.limit();
        self.set_clocks(self.dials.gap, acts);
        self.plan(world, acts);
    }

    fn remembers(&self, now: TrueTime) -> Vec<i64> {
        // All buckets in a row use the receiving agency's rate.
        let agencies = self.rates.len().max(1);
        let rates = self.rates.iter().flat_map(|&rate| std::iter::repeat_n(rate, agencies));
        let levels = self.buckets.iter().zip(rates).map(|(bucket, rate)| bucket.level(now.0, rate) as i64);
        let mut state: Vec<i64> = self.closed.iter().map(|&closed| closed.into()).chain(levels).collect();
        for (rule, lifted) in &self.requests {
            state.push(lifted.since(now).0 as i64);
            match rule {
                BorderRule::Filter { owner, label } => {
                    state.extend([*owner as i64, label.len() as i64]);
                    state.extend(label.bytes().map(i64::from));
                }
                BorderRule::RateLimit { owner, sender } => state.extend([*owner as i64, -1, *sender as i64]),
            }
        }
        state
    }

    fn hop(&mut self, hop: &Hop<'_>, effects: &mut Effects) {
        let (from, to) = (self.agencies.owner(hop.link.from), self.agencies.owner(hop.link.to));
        let (Some(from), Some(to)) = (from, to) else { return };
        if from == to {
            return;
        }
        if self.dials.filter > Ratio::ZERO
            && let Some(label) = hop.label()
            && hop.draw_word(label, to as u64).happens(self.dials.filter)
            && !self.ask_to_lift(BorderRule::Filter { owner: to, label: label.to_owned() }, hop.at, effects)
        {
            return effects.lose(fates::FILTERED);
        }
        if !self.buckets[to * self.agencies.len() + from].take(hop.at.0, self.rates[to])
            && !self.ask_to_lift(BorderRule::RateLimit { owner: to, sender: from }, hop.at, effects)
        {
            effects.lose(fates::RATE_LIMIT);
        }
    }

    fn wake(&mut self, token: u32, world: &World<'_>, acts: &mut WorldActs) {
        let agency = (token / KINDS) as usize;
        match token % KINDS {
            CLOSE => {
                self.closed[agency] = true;
                acts.act(Act::Partition { group: self.group(agency), one_way: false });
                acts.wake_at(world.now + self.dials.maintenance, token - CLOSE + OPEN);
                acts.wake_at(world.now + self.dials.window, token);
            }
            OPEN => self.open(agency, acts),
            _ => self.group(agency).into_iter().for_each(|node| acts.install(node, NEW_VERSION)),
        }
    }

    fn end(&mut self, world: &World<'_>, acts: &mut WorldActs) {
        self.reopen(acts);
        self.set_clocks(0, acts);
        world.nodes().for_each(|node| acts.install(node, 1));
    }

    fn forbids(&self, act: &Act, world: &World<'_>) -> Option<String> {
        if self.dials.reaches_all {
            return None;
        }
        let is_yours = |node: NodeId| self.agencies.owner(node).is_none_or(|owner| owner == self.dials.yours);
        // If the user's agency does not exist, every owned node is foreign. The error names the dial to
        // change.
        let foreign = match act {
            Act::Assume { .. }
            | Act::Turn { .. }
            | Act::Only { .. }
            | Act::Plan(_)
            | Act::ChooseScript
            | Act::End
            | Act::Wait(_)
            | Act::ByHand
            | Act::Idle(_) => None,
            Act::Deliver(name)
            | Act::Drop(name)
            | Act::Duplicate(name)
            | Act::Delay(name, _)
            | Act::Choose(name) => (!is_yours(name.from) && !is_yours(name.to)).then_some(name.from),
            Act::ChooseTimer(node)
            | Act::Timeout(node)
            | Act::Order { node, .. }
            | Act::Crash(node)
            | Act::CrashAfter(node, _)
            | Act::Restart(node)
            | Act::Wipe(node)
            | Act::Pause(node)
            | Act::Resume(node)
            | Act::SetClock(node, _)
            | Act::SetSpeed(node, _) => Some(*node).filter(|node| !is_yours(*node)),
            Act::Cut { from, to, .. } | Act::Heal { from, to } => {
                (!is_yours(*from) && !is_yours(*to)).then_some(*from)
            }
            Act::Partition { group, .. } | Act::Join { group } => {
                group.iter().copied().find(|node| !is_yours(*node))
            }
        }?;
        let owner = self
            .agencies
            .owner(foreign)
            .map_or(translated!("refused.someone-else"), |owner| self.agencies.name(owner));
        let own = match self.dials.yours {
            place if place < self.agencies.len() => self.agencies.name(place),
            _ => translated!("refused.no-agency"),
        };
        let name = world.name(foreign);
        Some(say!("refused.not-yours", name, owner, own))
    }
}

impl Administrator {
    /// Asks for `rule` to be lifted, unless the defence is off or that has been asked before. Returns whether
    /// the rule has been lifted by `now`.
    fn ask_to_lift(&mut self, rule: BorderRule, now: TrueTime, effects: &mut Effects) -> bool {
        let Some(answer_time) = self.dials.answer_time else { return false };
        let Some(&(_, lifted)) = self.requests.iter().find(|(asked, _)| *asked == rule) else {
            self.requests.push((rule, now + answer_time));
            effects.note(fates::ASKED, 0, FateUnit::None);
            return false;
        };
        if now >= lifted {
            effects.note(fates::RULE_LIFTED, 0, FateUnit::None);
        }
        now >= lifted
    }

    fn group(&self, agency: usize) -> Vec<NodeId> {
        self.agencies.nodes(agency).collect()
    }

    /// Recomputes the rate limit of each organisation that owns nodes. The first gets the configured rate,
    /// and each later one a fixed fraction of the previous limit.
    fn limit(&mut self) {
        let share = u64::from(self.dials.stricter.millionths());
        // The rate never increases, so the cast cannot overflow.
        let next = |&rate: &u32| Some((u64::from(rate) * share / 1_000_000) as u32);
        self.rates = std::iter::successors(Some(self.dials.rate), next).take(self.agencies.len()).collect();
    }

    /// Schedules the next maintenance window and the software upgrade for each organisation that owns nodes.
    fn plan(&self, world: &World<'_>, acts: &mut WorldActs) {
        let agencies = self.agencies.len() as u64;
        for agency in 0..agencies {
            let token = agency as u32 * KINDS;
            if self.dials.maintenance > Duration::ZERO
                && self.dials.closer.is_none_or(|closer| closer == agency)
            {
                let window = self.dials.window.0;
                // Stagger the agencies across the interval, so that their windows do not coincide.
                let first =
                    if self.dials.closer.is_some() { 0 } else { window / (agencies + 1) * (agency + 1) };
                let passed = world.now.since(self.since).0;
                let wait = (first + window - passed % window) % window;
                acts.wake_at(world.now + Duration(wait), token + CLOSE);
            }
            let takes_hold =
                self.since + self.dials.rollout + Duration(self.dials.lag.0.saturating_mul(agency));
            if takes_hold >= world.now {
                acts.wake_at(takes_hold, token + ROLLOUT);
            }
        }
    }

    fn open(&mut self, agency: usize, acts: &mut WorldActs) {
        if std::mem::take(&mut self.closed[agency]) {
            acts.act(Act::Join { group: self.group(agency) });
        }
    }

    fn reopen(&mut self, acts: &mut WorldActs) {
        (0..self.closed.len()).for_each(|agency| self.open(agency, acts));
    }

    /// Makes the organisations that own the nodes disagree about the time. Each one's time source is set
    /// `gap` nanoseconds ahead of the previous one's.
    fn set_clocks(&self, gap: i64, acts: &mut WorldActs) {
        for agency in 1..self.agencies.len() {
            let ahead = gap.saturating_mul(agency as i64);
            self.agencies.nodes(agency).for_each(|node| acts.follow_time(node, ahead));
        }
    }
}
