//! A random run with many small faults, for a protocol that lists the faults it survives.
//!
//! Nobody has told the search where such a protocol is weak. Each run first draws its own rate for each kind of fault, so
//! that some runs have only losses, and others only crashes.

use lightcone_engine::base::{Duration, NodeId};

use super::attempts::{Attempts, Dice};
use super::plan::{Move, Site, What};
use super::player::{Played, Player};
use crate::protocols::fault_model::FaultModel;

/// The percentages of the messages that a kind of fault may affect.
const RATES: &[usize] = &[0, 0, 3, 15, 35];
/// The bounds on the length of a storm, in turns.
const TURNS: (usize, usize) = (4, 400);

const MILLISECOND: u64 = 1_000_000;

struct Storm<'a> {
    attempts: &'a Attempts,
    model: &'a FaultModel,
    /// The percentages of the messages that are lost, duplicated, late, and slow but on time.
    rates: [usize; 4],
    turns: usize,
    turns_left: usize,
    /// The mean numbers of crashes, pauses and partitions.
    outages: [usize; 3],
    /// The percentages of the announcements after which the node is cut off, and after which a command follows at once.
    ambushes: [usize; 2],
    /// Whether each such cut ends the fault before it, so that the others can go on.
    hands_over: bool,
    /// The node that is about to be cut off, and the number of turns until then.
    target: Option<(NodeId, usize)>,
}

pub(super) fn play(attempts: &Attempts, model: &FaultModel, player: &Player, dice: &mut Dice) -> Played {
    if !model.faults.restarts.is_empty() && dice.has_luck(15) {
        return player.replay(&echoes(attempts, model, dice));
    }
    if (model.faults.is_late || model.faults.loses) && !attempts.messages.is_empty() && dice.has_luck(15) {
        return laggards(attempts, model, player, dice);
    }
    if model.faults.loses && dice.has_luck(8) {
        return outcast(attempts, model, player, dice);
    }
    let turns = (attempts.turns.len() * dice.pick(&[1, 2, 4, 8]) / 2).clamp(TURNS.0, TURNS.1);
    let late = if model.faults.is_late { dice.pick(RATES) } else { 0 };
    let mut storm = Storm {
        attempts,
        model,
        rates: [dice.pick(RATES), dice.pick(RATES), late, dice.pick(&[0, 10, 30, 60])],
        turns,
        turns_left: turns,
        outages: [dice.pick(&[0, 1, 3, 8]), dice.pick(&[0, 1, 3]), dice.pick(&[0, 0, 1, 3, 6])],
        ambushes: [dice.pick(&[0, 30, 70]), dice.pick(&[0, 0, 30])],
        hands_over: dice.has_luck(40),
        target: None,
    };
    // Half the storms have one or two kinds of fault, which the others would mask.
    if dice.has_luck(50) {
        storm.rates.iter_mut().chain(&mut storm.outages).filter(|_| dice.has_luck(70)).for_each(|it| *it = 0);
    }
    let mut plan = attempts.first_moves(dice);
    plan.extend(storm.opening(dice).into_iter().map(|what| Move(Site::START.anchor, what)));
    player.play(&plan, &mut |site, actions| {
        if storm.turns_left > 0 {
            let drawn =
                if site.message.is_some() { storm.on_message(dice) } else { storm.after_turn(site, dice) };
            actions.extend(drawn.into_iter().flatten().filter_map(|what| attempts.allowed(what)));
        }
    })
}

/// Plans a quick restart at some turn of the user's run, after which the node gets a command, and late copies of the
/// messages from before its crash.
fn echoes(attempts: &Attempts, model: &FaultModel, dice: &mut Dice) -> Vec<Move> {
    let (one, other) = (dice.pick(&attempts.turns), dice.pick(&attempts.turns));
    let (turn, outage) = (if one.is_decision { one } else { other }, Duration::millis(1));
    let mut plan = vec![Move(turn.anchor, What::Crash(turn.node, Some(outage)))];
    plan.extend(command(attempts, Some(turn.node), outage, dice).map(|what| Move(turn.anchor, what)));
    for (sent, _) in
        attempts.messages.iter().filter(|(sent, to)| *to == turn.node && sent.at + model.delay <= turn.at)
    {
        if dice.has_luck(60) {
            let by = turn.at.since(sent.at + model.delay) + outage + outage + up_to(model.delay, dice);
            plan.extend([What::Duplicate, What::Delay(by)].map(|what| Move(sent.anchor, what)));
        }
    }
    plan.into_iter().filter_map(|it| Some(Move(it.0, attempts.allowed(it.1)?))).collect()
}

/// Plays a run in which half the messages of one kind are held up, while commands follow each other closely. The
/// commands then meet an update that has reached only some nodes.
fn laggards(attempts: &Attempts, model: &FaultModel, player: &Player, dice: &mut Dice) -> Played {
    let (shape, mut commands_left) = (dice.pick(&attempts.messages).0.shape, 2 + dice.below(12));
    let (late, mut turns_left) = (model.jitter + attempts.time(dice).max(attempts.time(dice)), TURNS.1);
    let hold_up = if model.faults.is_late { What::Delay(late) } else { What::Lose };
    player.play(&attempts.first_moves(dice), &mut |site, actions| {
        let what = match site.message {
            _ if turns_left == 0 => None,
            Some(_) if site.shape == shape && dice.has_luck(50) => Some(hold_up),
            Some(_) if model.jitter > Duration::ZERO && dice.has_luck(30) => {
                Some(What::Delay(up_to(model.jitter, dice).max(Duration::MICROSECOND)))
            }
            None if commands_left > 0 && dice.has_luck(20) => {
                commands_left -= 1;
                command(attempts, None, up_to(model.patience, dice), dice)
            }
            _ => None,
        };
        turns_left = turns_left.saturating_sub(site.message.is_none().into());
        actions.extend(what.and_then(|what| attempts.allowed(what)));
    })
}

/// Plays a run in which one node is cut off, and so acts on old news: it gets commands after the others' announcements,
/// and late messages from before the cut.
fn outcast(attempts: &Attempts, model: &FaultModel, player: &Player, dice: &mut Dice) -> Played {
    let (one, other) = (dice.pick(&attempts.turns), dice.pick(&attempts.turns));
    let (turn, mut commands_left) = (if one.is_decision { one } else { other }, 1 + dice.below(4));
    let mut plan = vec![Move(turn.anchor, What::Partition(1 << turn.node.0, Some(attempts.deadline)))];
    let earlier = attempts.messages.iter().rev().filter(|(sent, to)| *to == turn.node && sent.at <= turn.at);
    for (sent, _) in earlier.take(4) {
        if dice.has_luck(40) {
            plan.push(Move(sent.anchor, What::Delay(model.jitter + attempts.time(dice))));
        }
    }
    let plan = Vec::from_iter(plan.into_iter().filter_map(|it| Some(Move(it.0, attempts.allowed(it.1)?))));
    player.play(&plan, &mut |site, actions| {
        let is_missed = site.is_decision && site.node != turn.node && site.at > turn.at;
        if is_missed && commands_left > 0 && dice.has_luck(50) {
            commands_left -= 1;
            actions.extend(command(attempts, Some(turn.node), Duration::MICROSECOND, dice));
        }
    })
}

/// Draws a command, for `node` if that is given.
fn command(attempts: &Attempts, node: Option<NodeId>, wait: Duration, dice: &mut Dice) -> Option<What> {
    let mut offers = Vec::new();
    for command in &attempts.commands {
        if let What::Offer(own, index, _) = *command
            && node.is_none_or(|node| node == own)
        {
            offers.push(What::Offer(own, index, wait));
        }
    }
    (!offers.is_empty()).then(|| dice.pick(&offers))
}

/// Returns a whole number of milliseconds up to `most`.
fn up_to(most: Duration, dice: &mut Dice) -> Duration {
    Duration::millis(dice.below((most.0 / MILLISECOND) as usize + 1) as u64)
}

impl Storm<'_> {
    /// Draws the errors of the clocks, and the commands with their times.
    fn opening(&self, dice: &mut Dice) -> Vec<What> {
        let (skew, mut all) = (self.model.faults.skew, Vec::new());
        for node in NodeId::first(self.attempts.nodes).filter(|_| skew > Duration::ZERO) {
            let some = up_to(skew, dice);
            all.push(What::Clock(node, dice.pick(&[skew, skew, some]).0 as i64 * dice.pick(&[1, -1])));
        }
        let span = Duration(self.model.patience.0 * dice.pick(&[1, 2, 4, 8]));
        for _ in 0..dice.pick(&[0, 1, 2, 3, 5, 8]) {
            all.extend(command(self.attempts, None, up_to(span, dice), dice));
        }
        all
    }

    fn on_message(&self, dice: &mut Dice) -> [Option<What>; 3] {
        let ([lost, duplicated, late, slow], jitter) = (self.rates, self.model.jitter);
        if self.model.faults.loses && dice.has_luck(lost) {
            return [Some(What::Lose), None, None];
        }
        let delay = if dice.has_luck(late) {
            Some(jitter + self.attempts.time(dice))
        } else if dice.has_luck(slow) && jitter > Duration::ZERO {
            // A microsecond decides whether the message precedes or follows whatever else is due when it arrives.
            let (some, tick) = (up_to(jitter, dice).max(Duration::MICROSECOND), Duration::MICROSECOND);
            Some(dice.pick(&[some, some, some, jitter, jitter, Duration(jitter.0 - tick.0), tick]))
        } else {
            None
        };
        [dice.has_luck(duplicated).then_some(What::Duplicate), delay.map(What::Delay), None]
    }

    fn after_turn(&mut self, site: &Site, dice: &mut Dice) -> [Option<What>; 3] {
        self.turns_left -= 1;
        let everyone = 1 << self.attempts.nodes;
        let [crash, pause, partition] = self.outages.map(|mean| dice.below(self.turns) < mean);
        let node = if dice.has_luck(70) { site.node } else { NodeId(dice.below(self.attempts.nodes) as u16) };
        let mut outage = None;
        if crash {
            let (brief, other) = (Duration::millis(1), self.attempts.time(dice));
            outage =
                Some(What::Interrupt(node, Some(dice.pick(&[brief, other])), dice.below(everyone) as u16));
        } else if pause {
            outage = Some(What::Pause(node, self.attempts.time(dice)));
        }
        if site.is_decision && dice.has_luck(self.ambushes[0]) {
            self.target = Some((site.node, dice.pick(&[0, 0, 0, 0, 1, 3, 8])));
        }
        let mut cut =
            partition.then(|| What::Partition(dice.below(everyone) as u16, Some(self.attempts.time(dice))));
        match &mut self.target {
            Some((node, 0)) => {
                let group =
                    (1 << node.0) | (dice.below(everyone) & dice.below(everyone) & dice.below(everyone));
                let time = if self.hands_over { self.attempts.deadline } else { self.attempts.time(dice) };
                cut = Some(What::Isolate(*node, group as u16, time));
                outage = outage.or((self.hands_over && self.model.faults.loses).then_some(What::Repair));
                self.target = None;
            }
            Some((_, turns)) => *turns -= 1,
            None => {}
        }
        let command = if site.is_restart && dice.has_luck(50) {
            command(self.attempts, Some(site.node), Duration::ZERO, dice)
        } else if site.is_decision && dice.has_luck(self.ambushes[1]) {
            command(self.attempts, None, Duration::ZERO, dice)
        } else {
            None
        };
        [outage, cut, command]
    }
}
