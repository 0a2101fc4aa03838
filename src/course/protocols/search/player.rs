//! Plays a plan on the real engine, about as far as the Lab would.

use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId, TrueTime, WallReading};
use lightcone_engine::sim::{Act, Engine, EventKind, Tape};

use super::plan::{Move, Site, Sites, What};
use crate::protocols::Protocol;
use crate::protocols::ending::{Settling, time_left};
use crate::scenes::RunSpec;

/// How often the properties are checked within one deadline. They cost more than the simulation.
const CHECKS: u64 = 8;

pub(super) struct Player {
    pub protocol: Arc<Protocol>,
    /// The user's run without its actions.
    pub run: RunSpec,
    pub start: Engine,
    pub times: Settling,
    /// The user's commands and timeouts, latest first.
    workload: Vec<(TrueTime, Act)>,
}

pub(super) struct Played {
    pub engine: Engine,
    /// The moves that were applied, in order.
    pub plan: Vec<Move>,
    pub sites: Vec<Site>,
    /// The repairs that the run still lacks at its end.
    pub unrepaired: Vec<Act>,
}

/// Adds further actions at a site to those that are planned there.
pub(super) type Improvise<'a> = &'a mut dyn FnMut(&Site, &mut Vec<What>);

impl Player {
    pub(super) fn new(protocol: &Arc<Protocol>, own: &RunSpec) -> Self {
        let mut engine = own.start();
        let mut workload = Vec::new();
        for action in own.tape.actions() {
            while engine.turns() < action.after_turn && engine.step().is_ok() {}
            if engine.follow_tape() == Ok(true) && matches!(action.act, Act::Order { .. } | Act::Timeout(_)) {
                workload.insert(0, (engine.now(), action.act.clone()));
            }
        }
        let mut run = own.clone();
        run.tape = Tape::default();
        let times = protocol.times(&run);
        Self { protocol: Arc::clone(protocol), start: run.start(), run, times, workload }
    }

    /// Returns the player of the same workload on `run`, which has no actions.
    pub(super) fn with_settings_of(&self, run: &RunSpec) -> Self {
        Self { workload: self.workload.clone(), ..Self::new(&self.protocol, run) }
    }

    pub(super) fn replay(&self, plan: &[Move]) -> Played {
        self.play(plan, &mut |_, _| {})
    }

    pub(super) fn play(&self, plan: &[Move], improvise: Improvise<'_>) -> Played {
        let mut start = self.start.clone();
        if let Some(Move(_, What::Seed(seed))) = plan.first() {
            start = start.start_anew(*seed);
        }
        let mut game = Game::new(self, start);
        let (mut waiting, mut applied, mut sites) = (plan.to_vec(), Vec::new(), Sites::new());
        let (mut offered, mut overruled) = (0, 0);
        loop {
            sites.scan(game.engine.trace(), game.engine.overruled() > overruled);
            overruled = game.engine.overruled();
            game.apply_due();
            for site in &sites.all[offered..] {
                let mut planned = Vec::from_iter(waiting.extract_if(.., |it| site.takes(it)).map(|it| it.1));
                improvise(site, &mut planned);
                for what in planned {
                    if game.apply(site, what) {
                        applied.push(Move(site.anchor, what));
                    }
                }
            }
            offered = sites.all.len();
            // A restart has events of its own, without a turn.
            if sites.is_behind(game.engine.trace()) {
                continue;
            }
            if game.is_over(waiting.is_empty()) || game.engine.step().is_err() {
                break;
            }
        }
        let unrepaired = game.repairs.into_iter().map(|it| it.1).collect();
        Played { engine: game.engine, plan: applied, sites: sites.all, unrepaired }
    }

    /// Returns the ordinary run that `played` is.
    pub(super) fn lab_run(&self, played: &Played) -> RunSpec {
        let mut run = self.run.clone();
        (run.seed, run.tape) = (played.engine.setup().seed, played.engine.tape().clone());
        run
    }
}

/// The state of one run.
struct Game<'a> {
    player: &'a Player,
    engine: Engine,
    /// The repairs of the lasting faults, oldest first, each with its time if it has one.
    repairs: Vec<(Option<TrueTime>, Act)>,
    /// The [`What::Offer`]s that are waiting for their time.
    offers: Vec<(TrueTime, NodeId, usize)>,
    /// The number of actions of the workload that are still to come.
    commands_left: usize,
    earliest_end: TrueTime,
    deadline: TrueTime,
    next_check: TrueTime,
}

impl<'a> Game<'a> {
    fn new(player: &'a Player, mut engine: Engine) -> Self {
        let earliest_end = player.times.earliest_end;
        for (at, _) in player.workload.iter().rev().filter(|it| it.0 > TrueTime::ZERO) {
            let _ = engine.act(&Act::Idle(*at));
        }
        Self {
            player,
            engine,
            repairs: Vec::new(),
            offers: Vec::new(),
            commands_left: player.workload.len(),
            earliest_end,
            deadline: player.times.deadline_after(TrueTime::ZERO, earliest_end),
            next_check: TrueTime::ZERO,
        }
    }

    /// Applies `act` if it is possible, and moves the run's end as the Lab does.
    fn act(&mut self, act: &Act) -> bool {
        if self.engine.act(act).is_err() {
            return false;
        }
        let (now, times) = (self.engine.now(), &self.player.times);
        let watch =
            if matches!(act, Act::Pause(_)) { times.watch.max(times.watch_pause) } else { times.watch };
        // Even without a `watch`, a command needs its turn.
        self.earliest_end =
            self.earliest_end.max(now + times.reach(act, &self.engine) + watch.max(Duration(1)));
        self.deadline = times.deadline_after(now, self.earliest_end);
        true
    }

    fn apply_due(&mut self) {
        let (now, player) = (self.engine.now(), self.player);
        while let Some(index) = self.repairs.iter().position(|it| it.0.is_some_and(|at| at <= now)) {
            let (_, repair) = self.repairs.remove(index);
            self.act(&repair);
        }
        while let Some(index) = self.offers.iter().position(|it| it.0 <= now) {
            let (_, node, command) = self.offers.remove(index);
            self.give(node, command);
        }
        while let Some((at, act)) = player.workload[..self.commands_left].last()
            && *at <= now
        {
            self.commands_left -= 1;
            // A fault may have changed which timer comes first.
            if let Act::Timeout(node) = act
                && player.protocol.offers(&self.engine, *node).iter().all(|it| it.act != *act)
            {
                continue;
            }
            self.act(act);
        }
    }

    fn give(&mut self, node: NodeId, command: usize) -> bool {
        let command = &self.player.protocol.composing.commands[command];
        let number = command.numbers(&self.engine).first().copied().unwrap_or(0);
        self.act(&Act::Order { node, what: command.what.to_string(), number })
    }

    /// Returns whether `what` keeps the run within the protocol's own faults, if it lists them.
    fn is_within_model(&self, site: &Site, what: What) -> bool {
        let Some(model) = &self.player.protocol.aim.model else { return true };
        let trace = self.engine.trace();
        let is_for_good = |repair: &Act| matches!(repair, Act::Restart(node) if !model.restarts(*node));
        what.kind().is_none_or(|kind| model.has(kind))
            && match what {
                What::Lose => site.message.is_some_and(|it| trace.sender(it) != trace.receiver(it)),
                What::Delay(by) if !model.faults.is_late => {
                    let left = site.message.map(|it| time_left(&self.engine, trace.message_ref(it, 0)));
                    left.is_some_and(|left| left + by <= model.delay + model.jitter)
                }
                What::Crash(node, time) | What::Interrupt(node, time, _) if !model.restarts(node) => {
                    let mut down = vec![node];
                    for (_, repair) in self.repairs.iter().filter(|it| is_for_good(&it.1)) {
                        down.extend(if let Act::Restart(other) = repair { Some(*other) } else { None });
                    }
                    time.is_none() && model.tolerates(&down)
                }
                What::Clock(_, by) => by.unsigned_abs() <= model.faults.skew.0,
                What::Repair => self.repairs.first().is_some_and(|it| !is_for_good(&it.1)),
                _ => true,
            }
    }

    /// Loses the messages that `node` has sent in this turn to the nodes in the bit mask `unreached`.
    fn lose_last_messages(&mut self, node: NodeId, unreached: u16) {
        let trace = self.engine.trace();
        let own = trace.events().rev().take_while(|it| trace.turn_of(*it) == trace.turns());
        let sent = own.filter(|it| trace.node(*it) == node && trace.kind(*it) == EventKind::Send);
        let lost = sent
            .filter_map(|it| trace.message(it))
            .filter(|it| (unreached >> trace.receiver(*it).0) & 1 == 1);
        for message in Vec::from_iter(lost.map(|it| trace.message_ref(it, 0))).into_iter().rev() {
            self.act(&Act::Drop(message));
        }
    }

    /// Returns whether `what` was possible at `site`.
    fn apply(&mut self, site: &Site, what: What) -> bool {
        if !self.is_within_model(site, what) {
            return false;
        }
        let now = self.engine.now();
        let message = site.message.map(|it| self.engine.trace().message_ref(it, 0));
        let (act, repair) = match what {
            What::Lose => (message.map(Act::Drop), None),
            What::Duplicate => (message.map(Act::Duplicate), None),
            What::Delay(by) => (message.map(|it| Act::Delay(it, by)), None),
            What::Isolate(node, group, time) => {
                let is_applied = self.apply(site, What::Partition(group, Some(time)));
                if is_applied {
                    self.lose_last_messages(node, !group);
                }
                return is_applied;
            }
            What::Seed(seed) => return seed == self.engine.setup().seed,
            What::Offer(node, command, Duration::ZERO) => return self.give(node, command),
            What::Offer(node, command, wait) => {
                self.offers.push((now + wait, node, command));
                return self.engine.act(&Act::Idle(now + wait)).is_ok();
            }
            What::Interrupt(node, time, unreached) => {
                if self.engine.check(&Act::Crash(node)).is_ok() {
                    self.lose_last_messages(node, unreached);
                }
                (Some(Act::Crash(node)), Some((time, Act::Restart(node))))
            }
            What::Crash(node, time) => (Some(Act::Crash(node)), Some((time, Act::Restart(node)))),
            What::Pause(node, time) => (Some(Act::Pause(node)), Some((Some(time), Act::Resume(node)))),
            What::Partition(mask, time) => {
                let group = Vec::from_iter((0..16).filter(|it| (mask >> it) & 1 == 1).map(NodeId));
                let join = Act::Join { group: group.clone() };
                if self.repairs.iter().any(|it| it.1 == join) {
                    return false;
                }
                (Some(Act::Partition { group, one_way: false }), Some((time, join)))
            }
            What::Clock(node, by) => (Some(Act::SetClock(node, WallReading(now.0 as i64 + by))), None),
            What::Repair if self.repairs.is_empty() => return false,
            What::Repair => (Some(self.repairs.remove(0).1), None),
            What::Command(index) => {
                (self.player.protocol.commands(&self.engine).swap_remove(index).act, None)
            }
        };
        if !act.is_some_and(|act| self.act(&act)) {
            return false;
        }
        if let Some((time, repair)) = repair {
            let at = time.map(|time| now + time);
            if let Some(at) = at {
                let _ = self.engine.act(&Act::Idle(at));
            }
            self.repairs.push((at, repair));
        }
        true
    }

    /// Returns whether the run has lasting faults that excuse a protocol with a model from making progress.
    fn is_beyond_model(&self) -> bool {
        let Some(model) = self.player.protocol.aim.model.as_ref().filter(|_| !self.repairs.is_empty()) else {
            return false;
        };
        let crashed =
            |(_, repair): &(_, Act)| if let Act::Restart(node) = repair { Some(*node) } else { None };
        self.repairs
            .iter()
            .map(crashed)
            .collect::<Option<Vec<_>>>()
            .is_none_or(|down| !model.tolerates(&down))
    }

    fn is_over(&mut self, is_plan_done: bool) -> bool {
        let (now, player) = (self.engine.now(), self.player);
        if self.commands_left > 0 || !self.offers.is_empty() || self.repairs.iter().any(|it| it.0.is_some()) {
            return false;
        }
        if now >= self.deadline || now >= self.earliest_end + player.times.watch && self.is_beyond_model() {
            return true;
        }
        if !is_plan_done || now < self.earliest_end.max(self.next_check) {
            return false;
        }
        let times = &player.times;
        self.next_check = now + Duration(if times.lingers { times.watch } else { times.deadline }.0 / CHECKS);
        player.protocol.is_settled(&player.run, &self.engine)
    }
}
