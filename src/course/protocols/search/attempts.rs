//! The runs that the search tries, by number.

use lightcone_engine::base::{Cause, Chance, Draw, Duration, NodeId, Seed};
use lightcone_engine::sim::Act;

use super::plan::{Move, Site, What, mix};
use super::player::{Played, Player};
use super::{Question, budget, storm};
use crate::protocols::fault_model::FaultModel;
use crate::protocols::task::FaultKind;

/// The kinds of action on a message, and after a turn, each as often as it should be drawn.
const ON_MESSAGE: &[Kind] = &[Kind::Lose, Kind::Lose, Kind::Delay, Kind::Delay, Kind::Delay, Kind::Duplicate];
const AFTER_TURN: &[Kind] = {
    use Kind::{Clock, Command, Crash, Partition, Pause, Repair};
    &[Crash, Crash, Crash, Pause, Partition, Partition, Partition, Repair, Repair, Command, Command, Clock]
};

/// The deadline is divided by this for a crash that ends before anybody notices it.
const BRIEF: u64 = 400;

/// The faults of a protocol that lists its own last at most this many times as long as its nodes wait.
const PATIENCES: u64 = 4;

/// The most single actions that are tried on a run of the usual length. More would leave no budget for combinations.
const MAX_SINGLES: u64 = 5_000;

#[derive(Clone, Copy)]
enum Kind {
    Lose,
    Delay,
    Duplicate,
    Crash,
    Pause,
    Partition,
    Repair,
    Command,
    Clock,
}

/// A random stream.
pub(super) struct Dice(Draw);

impl Dice {
    pub(super) fn new(seed: Seed, purpose: &str, nth: u64) -> Self {
        let cause = Cause { from: NodeId(0), to: NodeId(0), nth, copy: 0, hop: 0 };
        Self(Chance::new(seed, "search").draw(purpose, cause))
    }

    pub(super) fn below(&mut self, end: usize) -> usize {
        self.0.below(end as u64) as usize
    }

    pub(super) fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }

    pub(super) fn has_luck(&mut self, percent: usize) -> bool {
        percent > 0 && self.below(100) < percent
    }

    /// Returns true once in `rarity` times at the first event of its class. Routine events, such as heartbeats, get
    /// ever fewer actions.
    pub(super) fn picks(&mut self, site: &Site, rarity: usize) -> bool {
        self.below(rarity * (1 + site.anchor.nth as usize)) == 0
    }
}

pub(super) struct Attempts {
    seed: Seed,
    pub nodes: usize,
    /// The longest time that a fault lasts. It is the protocol's deadline, unless that has a model.
    pub deadline: Duration,
    pub commands: Vec<What>,
    allowed: Vec<FaultKind>,
    model: Option<FaultModel>,
    /// Whether an attempt may change the run's seed.
    varies_seed: bool,
    /// The sites of the user's run after its turns, and those of its messages, each with the receiver.
    pub turns: Vec<Site>,
    pub messages: Vec<(Site, NodeId)>,
    /// The single actions on the user's run, plainest first.
    singles: Vec<Move>,
    /// Whether those are only a sample.
    pub is_truncated: bool,
}

impl Attempts {
    pub(super) fn new(player: &Player, question: &Question) -> Self {
        let commands = player.protocol.commands(&player.start).into_iter().enumerate();
        let commands = commands.filter(|it| matches!(it.1.act, Some(Act::Order { .. })));
        let plain = player.replay(&[]);
        let mut attempts = Self {
            seed: question.seed,
            nodes: player.start.setup().nodes.len(),
            deadline: player.times.deadline,
            commands: commands.map(|it| What::Command(it.0)).collect(),
            allowed: question.task.as_ref().map_or_else(|| FaultKind::ALL.to_vec(), |it| it.kinds.clone()),
            model: player.protocol.aim.model.clone(),
            varies_seed: question.task.is_none(),
            turns: plain.sites.iter().copied().filter(|it| it.message.is_none()).collect(),
            messages: plain
                .sites
                .iter()
                .filter_map(|it| Some((*it, plain.engine.trace().receiver(it.message?))))
                .collect(),
            singles: Vec::new(),
            is_truncated: false,
        };
        if let Some(model) = &attempts.model {
            attempts.deadline = Duration(PATIENCES * model.patience.0);
            attempts.allowed.retain(|kind| model.has(*kind));
            let names = player.start.trace().names();
            for (index, command) in player.protocol.composing.commands.iter().enumerate() {
                let nodes = NodeId::first(attempts.nodes).filter(|it| command.is_for(&names[it.index()]));
                attempts.commands.extend(nodes.map(|node| What::Offer(node, index, Duration::ZERO)));
            }
        }
        let all = attempts.single_actions(&plain.sites);
        let most = budget::fitted(&player.protocol, plain.engine.trace().len(), MAX_SINGLES) as usize;
        // A text's weak spots are unknown, so its random runs must get most of even a small budget.
        let most = if attempts.model.is_some() { most.min(question.budget as usize / 4) } else { most };
        let count = all.len().min(most);
        // An even sample has every kind of action, in every part of the run.
        attempts.singles = Vec::from_iter((0..count).map(|nth| all[nth * all.len() / count]));
        attempts.is_truncated = count < all.len();
        attempts
    }

    /// Returns the number of attempts with at most one action.
    pub(super) const fn single_count(&self) -> u64 {
        self.singles.len() as u64 + 1
    }

    pub(super) fn play(&self, player: &Player, number: u64) -> Played {
        let mut dice = Dice::new(self.seed, "attempt", number);
        match number {
            0 => player.replay(&[]),
            _ if number < self.single_count() => player.replay(&[self.singles[number as usize - 1]]),
            _ if let Some(model) = self.model.as_ref().filter(|_| !number.is_multiple_of(4)) => {
                storm::play(self, model, player, &mut dice)
            }
            _ if number.is_multiple_of(3) => self.aimed_run(player, &mut dice),
            _ => self.random_run(player, &mut dice),
        }
    }

    fn single_actions(&self, sites: &[Site]) -> Vec<Move> {
        let (brief, middle, long) = (self.part(BRIEF), self.part(16), self.part(2));
        let (messages, turns): (Vec<&Site>, Vec<&Site>) = sites.iter().partition(|it| it.message.is_some());
        let mut all = Vec::new();
        for command in &self.commands {
            all.extend(turns.iter().map(|site| Move(site.anchor, *command)));
        }
        for what in [What::Lose, What::Duplicate, What::Delay(middle), What::Delay(long)] {
            all.extend(messages.iter().map(|site| Move(site.anchor, what)));
        }
        for site in &turns {
            let (node, alone) = (site.node, 1 << site.node.0);
            let crashes = [Some(brief), Some(long), None].map(|time| What::Crash(node, time));
            let others =
                [What::Pause(node, long), What::Partition(alone, Some(long)), What::Partition(alone, None)];
            all.extend(crashes.into_iter().chain(others).map(|what| Move(site.anchor, what)));
        }
        for by in [long.0 as i64, -(long.0 as i64)] {
            all.extend(turns.iter().map(|site| Move(site.anchor, What::Clock(site.node, by))));
        }
        let mut all = Vec::from_iter(all.into_iter().filter_map(|it| Some(Move(it.0, self.allowed(it.1)?))));
        all.dedup();
        all
    }

    /// Returns the nearest action to `what` that is allowed, if there is one of its kind.
    pub(super) fn allowed(&self, what: What) -> Option<What> {
        if what.kind().is_some_and(|kind| !self.allowed.contains(&kind)) {
            return None;
        }
        let Some(model) = &self.model else { return Some(what) };
        let skew = model.faults.skew.0 as i64;
        Some(match what {
            What::Delay(by) if !model.faults.is_late => What::Delay(by.min(model.jitter)),
            What::Crash(node, _) if !model.restarts(node) => What::Crash(node, None),
            What::Interrupt(node, _, unreached) if !model.restarts(node) => {
                What::Interrupt(node, None, unreached)
            }
            What::Clock(node, by) => What::Clock(node, by.clamp(-skew, skew)),
            _ => what,
        })
    }

    /// Returns the protocol's deadline divided by `parts`, with two significant digits.
    fn part(&self, parts: u64) -> Duration {
        let nanos = (self.deadline.0 / parts).max(10);
        let unit = 10_u64.pow(nanos.ilog10() - 1);
        Duration(nanos / unit * unit)
    }

    /// Returns a time between the deadline and a 256th of it, evenly on a logarithmic scale.
    pub(super) fn time(&self, dice: &mut Dice) -> Duration {
        const PARTS: [u64; 16] = [1, 2, 2, 3, 4, 6, 8, 11, 16, 23, 32, 45, 64, 90, 128, 256];
        self.part(PARTS[dice.below(PARTS.len())])
    }

    /// Returns an action at `site`, unless its kind is not in the bit mask `kinds`, or is not allowed.
    pub(super) fn random_action(&self, dice: &mut Dice, site: &Site, kinds: usize) -> Option<What> {
        let all = if site.message.is_some() { ON_MESSAGE } else { AFTER_TURN };
        let kind = all[dice.below(all.len())];
        if (kinds >> kind as usize) & 1 == 0 {
            return None;
        }
        let time = self.time(dice);
        let node = if dice.below(3) > 0 { site.node } else { NodeId(dice.below(self.nodes) as u16) };
        let lasts = (dice.below(4) > 0).then_some(time);
        let what = match kind {
            Kind::Lose => What::Lose,
            // A delay does not move the deadline, so a longer one would block any protocol.
            Kind::Delay => What::Delay(time.min(self.part(2))),
            Kind::Duplicate => What::Duplicate,
            Kind::Crash if dice.below(3) == 0 => What::Crash(node, Some(self.part(BRIEF))),
            Kind::Crash => What::Crash(node, lasts),
            Kind::Pause => What::Pause(node, time),
            Kind::Partition if dice.below(2) == 0 => What::Partition(1 << node.0, lasts),
            Kind::Partition => What::Partition((1 << node.0) | (1 << dice.below(self.nodes)), lasts),
            Kind::Repair => What::Repair,
            Kind::Command => *self.commands.get(dice.below(self.commands.len().max(1)))?,
            Kind::Clock => What::Clock(node, time.0 as i64 * [1, -1][dice.below(2)]),
        };
        self.allowed(what)
    }

    /// Returns the moves with which a random run begins. A built-in protocol's run does not depend on luck.
    pub(super) fn first_moves(&self, dice: &mut Dice) -> Vec<Move> {
        if self.model.is_none() || !self.varies_seed {
            return Vec::new();
        }
        vec![Move(Site::START.anchor, What::Seed(Seed(2 + dice.below(1_000_000) as u64)))]
    }

    /// Plays a run whose actions are drawn as it goes. Each run has its own kinds of action and its own rate.
    fn random_run(&self, player: &Player, dice: &mut Dice) -> Played {
        let (kinds, rarity) = (dice.below(512) | dice.below(512), 2 << dice.below(4));
        let mut left = 1 + dice.below(8);
        player.play(&self.first_moves(dice), &mut |site, actions| {
            if left > 0
                && dice.picks(site, rarity)
                && let Some(what) = self.random_action(dice, site, kinds)
            {
                left -= 1;
                actions.push(what);
            }
        })
    }

    /// Plays a run that stops a node just after some kinds of event, or after it has missed a safeguard. Each such
    /// fault may take over from the one before, as in Figure 8 of the Raft paper.
    fn aimed_run(&self, player: &Player, dice: &mut Dice) -> Played {
        let (salt, mut left) = (dice.below(1 << 30) as u64, 2 + dice.below(5));
        let partner = (1_u32 << dice.below(2 * self.nodes)) & ((1 << self.nodes) - 1);
        let (hands_over, rarity, crashes) = (dice.below(3) > 0, 16 << dice.below(5), dice.below(4));
        player.play(&self.first_moves(dice), &mut |site, actions| {
            let is_target =
                (mix(site.shape, salt) >> 40).is_multiple_of(if site.is_decision { 2 } else { 8 });
            let is_aimed = site.message.is_none()
                && (is_target || site.is_overruled)
                && dice.below(3) > site.anchor.nth.min(2) as usize;
            if left == 0 || !is_aimed && !dice.picks(site, rarity) {
                return;
            }
            left -= 1;
            if !is_aimed {
                return actions.extend(self.random_action(dice, site, usize::MAX));
            }
            let time = (!hands_over).then(|| self.time(dice));
            let fault = if dice.below(4) < crashes {
                What::Crash(site.node, time)
            } else {
                What::Partition((1 << site.node.0) | partner as u16, time)
            };
            actions.extend(hands_over.then_some(What::Repair).into_iter().chain(self.allowed(fault)));
        })
    }
}
