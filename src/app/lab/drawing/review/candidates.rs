//! Proposes findings from the structure of a diagram, and words them. Only a replay confirms one.
//!
//! "Either order" is the race of R. Alur, G. Holzmann and D. Peled, *An Analyzer for Message Sequence Charts*
//! (1996): a drawn order that nothing enforces.

use lightcone_course::scenes::drawing::Plan;
use lightcone_course::scenes::drawing::sequence::{Flipped, Keywords, Line, Role, Sequence, SwitchKind};
use lightcone_engine::base::NodeId;
use lightcone_words::say;

use super::FindingKind;
use super::replay::{Claim, Fault, Replay};
use crate::titles;

/// The score of an ordinary candidate.
const PLAIN: usize = 30;
/// The score of a candidate with several effects, or with one that nobody would notice.
const SERIOUS: usize = 40;
/// The scores of a crash between two writes, if the first has no reply and if it has one.
const HALFWAY: (usize, usize) = (34, 36);

/// A finding that has not been confirmed.
pub(super) struct Candidate {
    pub kind: FindingKind,
    pub score: usize,
    /// The index of the line or lane that the candidate is about. Each gets at most one finding of a kind.
    pub subject: usize,
    pub title: String,
    pub text: String,
    /// The indices of the lines that the text names.
    pub lines: Vec<usize>,
    pub replay: Replay,
}

struct Search<'a> {
    plan: &'a Plan,
    sequence: &'a Sequence,
    lines: &'a [Line],
    flipped: Flipped,
    /// The index of the line from which effects are taken to be safe against duplicates.
    guard: usize,
    /// The effects of each line.
    effects: Vec<Vec<usize>>,
}

/// Returns the index of the line from which a duplicate check protects the effects, if the diagram mentions one.
pub(super) fn guard(sequence: &Sequence) -> Option<usize> {
    let is_check = |line: &Line| line.role != Role::Note && Keywords::DuplicateCheck.occur_in(&line.label);
    sequence
        .lines
        .iter()
        .position(is_check)
        .or_else(|| Keywords::DuplicateCheck.occur_in(&sequence.text).then_some(0))
}

pub(super) fn of(plan: &Plan, sequence: &Sequence, flipped: Flipped) -> Vec<Candidate> {
    let lines = &sequence.lines[..];
    let effects = (0..lines.len()).map(|line| sequence.effects(line)).collect();
    let search =
        Search { plan, sequence, lines, flipped, guard: guard(sequence).unwrap_or(lines.len()), effects };
    let requests = Vec::from_iter((0..lines.len()).filter(|it| lines[*it].role == Role::Request));

    let mut candidates = Vec::new();
    let mut covered = Vec::new();
    for &request in &requests {
        candidates.extend(search.repetition(request, &mut covered));
        candidates.extend(search.vanishing(request));
    }
    if !Keywords::Majority.occur_in(&sequence.text) {
        candidates.extend(requests.iter().filter_map(|it| search.interruption(*it)));
    }
    for second in (0..lines.len()).filter(|it| lines[*it].arrival.is_some()) {
        let past = sequence.prerequisites(lines[second].step, flipped);
        for first in
            (0..second).filter(|it| lines[*it].arrival.is_some() && lines[*it].to == lines[second].to)
        {
            candidates.extend(search.late_copy(first, second));
            candidates.extend(search.race(first, second, &past));
        }
    }
    candidates
}

impl Search<'_> {
    fn quoted(&self, line: usize) -> String {
        self.sequence.quoted(line, self.plan)
    }

    fn name(&self, lane: NodeId) -> &str {
        &self.plan.lanes[lane.index()]
    }

    /// Names an effect and its lane.
    fn located(&self, line: usize) -> String {
        say!("review.at", what = self.quoted(line), node = self.name(self.lines[line].to))
    }

    fn replay(&self, fault: Fault, claim: Claim) -> Replay {
        Replay { fault, flipped: self.flipped, claim }
    }

    /// Proposes to repeat `request`, unless an outer request has `covered` all its effects.
    fn repetition(&self, request: usize, covered: &mut Vec<usize>) -> Option<Candidate> {
        let call = &self.lines[request];
        let mut found = self.effects[request].clone();
        found.retain(|it| {
            let effect = &self.lines[*it];
            *it < self.guard
                && effect.optional.iter().all(|block| call.optional.contains(block))
                && !effect.is_idempotent
                && (call.is_one_way || !covered.contains(it))
        });
        if found.is_empty() || call.is_read || call.is_async {
            return None;
        }
        covered.extend(&found);
        let is_bare = found == [request];
        let named = self.sequence.most_telling(found);
        let what = self.quoted(request);
        let effects = Vec::from_iter(named.iter().map(|it| self.located(*it)));
        let effects = titles::listed(&Vec::from_iter(effects.iter().map(String::as_str)));
        let reply = call.reply.filter(|it| !self.lines[*it].is_lost());
        let (from, to) = (self.name(call.from), self.name(call.to));
        let mut text = match (reply.map(|it| self.quoted(it)), is_bare) {
            (Some(reply), false) => say!("review.retry", reply, node = from, what, effects),
            (None, false) => say!("review.copy", what, effects),
            (Some(reply), true) => say!("review.bare-retry", reply, node = to, what),
            (None, true) => say!("review.bare-copy", node = to, what),
        };
        let decided = named.iter().map(|it| &self.lines[*it]).filter(|it| it.handles == Some(request));
        let mut branches = decided.filter(|it| it.alternative != call.alternative);
        if let Some(branch) =
            branches.find_map(|it| it.alternative.as_ref().filter(|label| !label.is_empty()))
        {
            text += &format!(" {}", say!("review.other-branch", branch));
        }
        let claim = Claim::Repeats(named.iter().map(|it| self.lines[*it].end()).collect());
        Some(Candidate {
            kind: if is_bare { FindingKind::HandledTwice } else { FindingKind::HappensTwice },
            score: if named.len() > 1 { SERIOUS } else { PLAIN },
            subject: named[0],
            title: if is_bare { what } else { say!("review.title.twice", what = self.quoted(named[0])) },
            text,
            lines: named.into_iter().chain([request]).chain(reply).collect(),
            replay: self.replay(reply.map_or(Fault::Duplicate(request), Fault::LoseAndRetry), claim),
        })
    }

    /// Proposes to lose `request` if it is a one-way message with an effect.
    fn vanishing(&self, request: usize) -> Option<Candidate> {
        let call = Some(&self.lines[request]).filter(|it| it.is_one_way)?;
        let effect = *self.sequence.most_telling(self.effects[request].clone()).first()?;
        let observers = [call.from, self.sequence.initiator(request)];
        let despite = self.lines.iter().filter(|it| observers.contains(&it.to)).filter_map(|it| it.arrival);
        let claim = Claim::Omits { lacking: self.lines[effect].end(), despite: despite.collect() };
        let what = self.quoted(request);
        let text = if effect == request {
            say!("review.vanishes-itself", what, node = self.name(call.to))
        } else {
            say!(
                "review.vanishes",
                what,
                effect = self.quoted(effect),
                node = self.name(self.lines[effect].to)
            )
        };
        Some(Candidate {
            kind: FindingKind::Vanishes,
            score: SERIOUS,
            subject: request,
            title: say!("review.title.vanishes", what),
            text,
            lines: vec![request, effect],
            replay: self.replay(Fault::Lose(request), claim),
        })
    }

    fn is_write(&self, index: usize) -> bool {
        let line = &self.lines[index];
        line.role == Role::Request
            && !self.effects[index].is_empty()
            && !line.is_read
            && !self.sequence.people.contains(&line.to)
    }

    /// Proposes a crash between the write `second` and its handler's previous write, if that is to another lane.
    fn interruption(&self, second: usize) -> Option<Candidate> {
        let two = Some(&self.lines[second]).filter(|_| self.is_write(second))?;
        let own = |it: &usize| self.lines[*it].shares_handler(two) && self.lines[*it].role != Role::Note;
        let first = (0..second).filter(own).rfind(|it| self.is_write(*it))?;
        let one = &self.lines[first];
        let is_protected = first >= self.guard
            || (0..=first).filter(own).any(|it| Keywords::Transaction.occur_in(&self.lines[it].label))
            || (first + 1..=second).filter(own).any(|it| self.lines[it].is_assumed);
        // A client that stops between two requests has done no harm.
        let first_lane = self.lines.iter().find(|it| it.role != Role::Note)?.from;
        let is_client = one.handles.is_none()
            && (self.sequence.people.contains(&one.from) || one.from == first_lane && one.label != two.label);
        let node = self.name(one.from);
        if one.to == two.to || is_protected || is_client || two.is_parallel || Keywords::Broker.occur_in(node)
        {
            return None;
        }
        let (done, undone) = (self.quoted(first), self.quoted(second));
        let claim = Claim::Omits { lacking: two.step, despite: vec![one.end()] };
        Some(Candidate {
            kind: FindingKind::StopsHalfway,
            score: if one.reply.is_some() { HALFWAY.1 } else { HALFWAY.0 },
            subject: one.from.index(),
            title: say!("review.title.halfway", node),
            text: say!("review.halfway", node, done, undone, place = self.name(two.to)),
            lines: vec![first, second],
            replay: self.replay(Fault::CrashBefore(second), claim),
        })
    }

    /// Returns whether the arrival of a message changes something. A reply does if a local effect follows it.
    fn changes_state(&self, index: usize) -> bool {
        let Some(request) = self.lines[index].request else { return !self.effects[index].is_empty() };
        let next = (index + 1..self.lines.len()).find(|it| self.lines[*it].role != Role::Note);
        next.is_some_and(|next| {
            self.lines[next].role == Role::Local
                && self.lines[next].shares_handler(&self.lines[request])
                && !self.effects[next].is_empty()
        })
    }

    /// Proposes a late copy of the request `first`, if `second` from the same sender overwrites what it stores.
    fn late_copy(&self, first: usize, second: usize) -> Option<Candidate> {
        let (one, two) = (&self.lines[first], &self.lines[second]);
        let (&old, &new) = self.effects[first].first().zip(self.effects[second].first())?;
        let (stale, fresh) = (&self.lines[old], &self.lines[new]);
        let overwrites = [stale.role, fresh.role] == [Role::Local; 2]
            && stale.label != fresh.label
            && stale.label.split_whitespace().next() == fresh.label.split_whitespace().next();
        if one.from != two.from || one.reply.and(two.reply).is_none() || second >= self.guard || !overwrites {
            return None;
        }
        let (what, node) = (self.quoted(first), self.name(two.to));
        let (stale_label, fresh_label) = (self.quoted(old), self.quoted(new));
        let claim = Claim::Swaps { early: fresh.step, late: stale.step };
        Some(Candidate {
            kind: FindingKind::EitherOrder,
            score: PLAIN,
            subject: two.to.index(),
            title: say!("review.title.stale", what = stale_label),
            text: say!("review.late-copy", what, node, stale = stale_label, fresh = fresh_label),
            lines: vec![first, old, new],
            replay: self.replay(Fault::LateCopy(first, fresh.step), claim),
        })
    }

    /// Proposes to delay `first` until `second` has reached the same lane. `past` flags the steps that must
    /// precede the sending of `second`.
    fn race(&self, first: usize, second: usize, past: &[bool]) -> Option<Candidate> {
        let (one, two) = (&self.lines[first], &self.lines[second]);
        let precedes = |step: usize| past.get(step) == Some(&true);
        let changes = [self.changes_state(first), self.changes_state(second)];
        let both_change = changes == [true; 2];
        let is_informed = self.lines[first + 1..]
            .iter()
            .any(|it| it.role == Role::Reply && it.from == one.to && precedes(it.step));
        let has_reply = one.role == Role::Reply || two.role == Role::Reply;
        if changes == [false; 2] || is_informed || one.label == two.label || has_reply && !both_change {
            return None;
        }
        let (what, other, node) = (self.quoted(first), self.quoted(second), self.name(two.to));
        let are_independent =
            one.from != two.from && self.sequence.initiator(first) != self.sequence.initiator(second);
        let (score, text, flipped) = if !precedes(one.end()) {
            (if both_change { SERIOUS } else { PLAIN }, say!("review.race", what, other, node), self.flipped)
        } else if both_change && are_independent {
            let (waiting, awaited) = (self.name(two.from), self.name(one.from));
            let text = say!("review.race-unless", waiting, awaited, what, other, node);
            (PLAIN, text, self.without_assumed_order(first + 1..=second))
        } else {
            return None;
        };
        let claim = Claim::Swaps { early: two.end(), late: one.end() };
        Some(Candidate {
            kind: FindingKind::EitherOrder,
            score,
            subject: two.to.index(),
            title: say!("review.title.race", what = other),
            text,
            lines: vec![first, second],
            replay: Replay { fault: Fault::Delay(first, two.end()), flipped, claim },
        })
    }

    /// Returns the switches with those turned off that make one of `lines` wait for the line above it.
    fn without_assumed_order(&self, lines: std::ops::RangeInclusive<usize>) -> Flipped {
        let mut flipped = self.flipped;
        for (index, switch) in self.sequence.switches.iter().enumerate() {
            if switch.kind == SwitchKind::Order
                && lines.contains(&switch.line)
                && self.sequence.is_on(index, flipped)
            {
                flipped = flipped.toggled(index);
            }
        }
        flipped
    }
}
