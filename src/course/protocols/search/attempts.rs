//! The runs that the search tries, by number.

use lightcone_engine::base::{Cause, Chance, Draw, Duration, NodeId, Seed};
use lightcone_engine::sim::Act;

use super::plan::{Move, Site, What, mix};
use super::player::{Played, Player};
use super::{Question, budget};
use crate::protocols::task::FaultKind;

/// The kinds of action on a message, and after a turn, each as often as it should be drawn.
const ON_MESSAGE: &[Kind] = &[Kind::Lose, Kind::Lose, Kind::Delay, Kind::Delay, Kind::Delay, Kind::Duplicate];
const AFTER_TURN: &[Kind] = {
    use Kind::{Clock, Command, Crash, Partition, Pause, Repair};
    &[Crash, Crash, Crash, Pause, Partition, Partition, Partition, Repair, Repair, Command, Command, Clock]
};

/// The deadline is divided by this for a crash that ends before anybody notices it.
const BRIEF: u64 = 400;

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

    /// Returns true once in `rarity` times at the first event of its class. Routine events, such as heartbeats, get
    /// ever fewer actions.
    pub(super) fn picks(&mut self, site: &Site, rarity: usize) -> bool {
        self.below(rarity * (1 + site.anchor.nth as usize)) == 0
    }
}

pub(super) struct Attempts {
    seed: Seed,
    nodes: usize,
    deadline: Duration,
    commands: Vec<What>,
    allowed: Vec<FaultKind>,
    /// The single actions on the user's run, plainest first.
    singles: Vec<Move>,
    /// Whether those are only a sample.
    pub is_truncated: bool,
}

impl Attempts {
    pub(super) fn new(player: &Player, question: &Question) -> Self {
        let commands = player.protocol.commands(&player.start).into_iter().enumerate();
        let commands = commands.filter(|it| matches!(it.1.act, Some(Act::Order { .. })));
        let mut attempts = Self {
            seed: question.seed,
            nodes: player.start.setup().nodes.len(),
            deadline: player.times.deadline,
            commands: commands.map(|it| What::Command(it.0)).collect(),
            allowed: question.task.as_ref().map_or_else(|| FaultKind::ALL.to_vec(), |it| it.kinds.clone()),
            singles: Vec::new(),
            is_truncated: false,
        };
        let plain = player.replay(&[]);
        let all = attempts.single_actions(&plain.sites);
        let most = budget::fitted(&player.protocol, plain.engine.trace().len(), MAX_SINGLES) as usize;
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
        all.retain(|it| self.allows(it.1));
        all
    }

    fn allows(&self, what: What) -> bool {
        what.kind().is_none_or(|kind| self.allowed.contains(&kind))
    }

    /// Returns the protocol's deadline divided by `parts`, with two significant digits.
    fn part(&self, parts: u64) -> Duration {
        let nanos = (self.deadline.0 / parts).max(10);
        let unit = 10_u64.pow(nanos.ilog10() - 1);
        Duration(nanos / unit * unit)
    }

    /// Returns a time between the deadline and a 256th of it, evenly on a logarithmic scale.
    fn time(&self, dice: &mut Dice) -> Duration {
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
        self.allows(what).then_some(what)
    }

    /// Plays a run whose actions are drawn as it goes. Each run has its own kinds of action and its own rate.
    fn random_run(&self, player: &Player, dice: &mut Dice) -> Played {
        let (kinds, rarity) = (dice.below(512) | dice.below(512), 2 << dice.below(4));
        let mut left = 1 + dice.below(8);
        player.play(&[], &mut |site| {
            if left == 0 || !dice.picks(site, rarity) {
                return [None; 2];
            }
            let what = self.random_action(dice, site, kinds);
            left -= usize::from(what.is_some());
            [what, None]
        })
    }

    /// Plays a run that stops a node just after some kinds of event, or after it has missed a safeguard. Each such
    /// fault may take over from the one before, as in Figure 8 of the Raft paper.
    fn aimed_run(&self, player: &Player, dice: &mut Dice) -> Played {
        let (salt, mut left) = (dice.below(1 << 30) as u64, 2 + dice.below(5));
        let partner = (1_u32 << dice.below(2 * self.nodes)) & ((1 << self.nodes) - 1);
        let (hands_over, rarity, crashes) = (dice.below(3) > 0, 16 << dice.below(5), dice.below(4));
        player.play(&[], &mut |site| {
            let is_target =
                (mix(site.shape, salt) >> 40).is_multiple_of(if site.is_decision { 2 } else { 8 });
            let is_aimed = site.message.is_none()
                && (is_target || site.is_overruled)
                && dice.below(3) > site.anchor.nth.min(2) as usize;
            if left == 0 || !is_aimed && !dice.picks(site, rarity) {
                return [None; 2];
            }
            left -= 1;
            if !is_aimed {
                return [self.random_action(dice, site, usize::MAX), None];
            }
            let time = (!hands_over).then(|| self.time(dice));
            let fault = if dice.below(4) < crashes {
                What::Crash(site.node, time)
            } else {
                What::Partition((1 << site.node.0) | partner as u16, time)
            };
            [hands_over.then_some(What::Repair), self.allows(fault).then_some(fault)]
        })
    }
}
