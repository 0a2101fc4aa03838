//! The `arrows` problem: reconstruct the messages from the given vector timestamps.

use lightcone_words::{say, translated};

use super::figure::Figure;
use super::stamps::Clock;
use super::{GradeResult, Mistake, MistakeKind, Row};

/// Returns whether the diagram makes an instructive problem. Every message must change its receiver's vector
/// timestamp. At least one must raise several entries, so that its sender is not obvious.
pub(super) fn has_trap(figure: &Figure) -> bool {
    let mut raised = figure
        .run
        .messages
        .iter()
        .map(|message| Clock::Vector.update(figure, message.to, Some(message.from)).raised());
    raised.clone().all(|entries| entries > 0) && raised.any(|entries| entries > 1)
}

/// Grades the messages that the learner drew, given as `(send, receive)` event indices. Checks that each
/// event's vector timestamp follows from those of its direct causes. By induction, the messages then explain
/// all the timestamps.
pub(super) fn mark(figure: &Figure, drawn: &[(usize, usize)]) -> GradeResult {
    if drawn.is_empty() {
        return Mistake::unfinished(translated!("practice.arrows.unfinished"));
    }
    for at in figure.events() {
        let send = drawn.iter().find(|(_, to)| *to == at).map(|(from, _)| *from);
        let update = Clock::Vector.update(figure, at, send);
        let (got, given) = (update.result(), Clock::Vector.stamp(figure, at));
        let entries: Vec<usize> = figure.lanes().filter(|&entry| got[entry] != given[entry]).collect();
        let Some(&entry) = entries.first() else { continue };
        let (event, lane) = (figure.name(at), &figure.run.lanes[entry]);
        let is_hearsay = |send| {
            figure
                .send_of(at)
                .is_some_and(|real| figure.lane(real) != figure.lane(send) && figure.before(send, real))
        };
        let (kind, says) = match send {
            None => (MistakeKind::Other, say!("practice.arrows.missing", event, lane)),
            Some(send) if is_hearsay(send) => {
                (MistakeKind::Hearsay, say!("practice.arrows.hearsay", event, lane, send = figure.name(send)))
            }
            Some(_) => (
                MistakeKind::Other,
                say!("practice.arrows.wrong", event, lane, got = got[entry], given = given[entry]),
            ),
        };
        let mut working = update.rows(figure, at, send);
        working.push(Row::new(translated!("practice.working.arrows"), &got));
        let events = [at].into_iter().chain(send).collect();
        return Err(Box::new(Mistake { kind, says, events, evidence: Vec::new(), working, entries }));
    }
    Ok(())
}
