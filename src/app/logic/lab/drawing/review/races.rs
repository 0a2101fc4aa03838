//! Proposes the questions about the order in which two messages reach a lane.
//!
//! A race is that of R. Alur, G. Holzmann and D. Peled, *An Analyzer for Message Sequence Charts* (1996): a drawn
//! order that nothing enforces.

use lightcone_course::scenes::drawing::sequence::{Line, Role, Sequence};

use super::candidates::{Candidate, Search, Shape, best, when};

/// Proposes that the message `second` overtakes the heaviest earlier message to its lane.
pub(super) fn race(search: &Search<'_>, second: usize) -> Option<Candidate> {
    let sequence = search.sequence;
    let two = &sequence.lines[second];
    let late_weight = arrival_weight(search, second)?;
    let past = sequence.prerequisites(two.step, search.flipped);
    let candidate = |first: usize| {
        let one = Some(&sequence.lines[first]).filter(|it| it.to == two.to)?;
        let weight = arrival_weight(search, first)?;
        let is_assumed = past.get(one.end()) == Some(&true);
        let is_by_person = |line: usize| sequence.is_person(sequence.lines[line].from);
        let are_independent = one.from != two.from
            && sequence.initiator(first) != sequence.initiator(second)
            && sequence.lines[first..second].iter().all(|it| it.from != two.to || it.role == Role::Note);
        if [one.role, two.role] == [Role::Reply; 2]
            || is_assumed && !are_independent
            || (is_by_person(first) || is_by_person(second)) && !two.is_parallel
            || may_cause(sequence, first, second, is_assumed)
        {
            return None;
        }
        let score = 24 + weight.min(late_weight) + weight.max(late_weight) / 2
            - when(is_assumed, 20)
            - when(one.from == two.from, 8)
            - when(one.label == two.label, 8);
        Some(Candidate { shape: Shape::Race { first, second, is_assumed }, score })
    };
    best((0..second).rev().filter_map(candidate))
}

/// Returns how much the arrival of a message changes, or `None` if it starts no work. A reply starts work if a
/// message to self follows it.
fn arrival_weight(search: &Search<'_>, index: usize) -> Option<i32> {
    let lines = &search.sequence.lines;
    let Some(request) = lines[index].request else {
        return search.causes.is_request(index).then(|| search.total_weight(index));
    };
    let next = (index + 1..lines.len()).find(|it| lines[*it].role != Role::Note)?;
    let is_work = lines[next].role == Role::Local && lines[next].shares_handler(&lines[request]);
    (is_work && !lines[index].is_lost() && search.causes.is_step(next)).then(|| search.weights[next])
}

/// Returns whether the diagram allows that `second` is sent because `first` has arrived, as when a worker polls
/// for a job that `first` has queued. If their order `is_assumed`, news from the sender of `first` counts too.
fn may_cause(sequence: &Sequence, first: usize, second: usize, is_assumed: bool) -> bool {
    let lines = &sequence.lines;
    let two = &lines[second];
    let mut informed = vec![lines[first].to];
    informed.extend(is_assumed.then_some(lines[first].from));
    let at_first = informed.len();
    for line in lines[first + 1..second].iter().filter(|it| it.arrival.is_some()) {
        if informed.contains(&line.from) {
            informed.push(line.to);
        } else if informed.contains(&line.to) && line.role == Role::Request && line.reply.is_none() {
            // The author may have left out the reply.
            informed.push(line.from);
        }
    }
    // A lane that acts without having heard anything may have been told in a way that is not drawn.
    let origin = sequence.initiator(second);
    let is_unexplained = !two.is_parallel
        && origin != sequence.initiator(first)
        && informed.len() > at_first
        && lines[..second].iter().all(|it| it.to != origin || it.arrival.is_none());
    is_unexplained || informed.contains(&two.from)
}

/// Proposes a late copy of the previous request on the link of `second`, if each leads to a message to self.
pub(super) fn late_copy(search: &Search<'_>, second: usize) -> Option<Candidate> {
    let lines = &search.sequence.lines;
    let two = &lines[second];
    let is_on_link = |it: &Line| (it.role, it.from, it.to) == (Role::Request, two.from, two.to);
    let request = lines[..second].iter().rposition(is_on_link)?;
    let write_of = |request: usize| {
        let is_own = |it: &usize| lines[*it].role == Role::Local && search.causes.cause(*it) == Some(request);
        (request..lines.len()).filter(is_own).min_by_key(|it| -search.weights[*it])
    };
    let (stale, fresh) = (write_of(request)?, write_of(second)?);
    let verb = |line: usize| lines[line].label.split_whitespace().next();
    let may_overwrite = verb(stale) == verb(fresh) && lines[stale].label != lines[fresh].label;
    let score = 10 + search.weights[stale].min(search.weights[fresh]) + when(may_overwrite, 24);
    Some(Candidate { shape: Shape::LateCopy { request, stale, fresh }, score })
}
