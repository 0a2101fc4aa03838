//! Reports who voted for a candidate, who refused, and why.

use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_programs::raft::labels;
use lightcone_programs::round::majority;
use lightcone_words::{say, translated};

use crate::phrases::listed;
use crate::protocols::checks::observations::Values;
use crate::protocols::checks::{events, names};
use crate::scenes::raft_audit::{Audit, Replica};
use crate::scenes::{Evidence, has_elections_by_hand};

/// A server's answer to a candidate.
#[derive(Clone, Copy, PartialEq)]
enum Answer {
    Granted,
    /// The server had already reached this term.
    Reached(u32),
    VotedFor(NodeId),
    LogBehind,
    /// The server refused a pre-vote because it knows of a working leader.
    HasLeader,
    /// The server refused for a reason that only a struck safeguard or an altered message explains.
    Refused,
    /// No answer has reached the candidate.
    Missing,
}

/// One server's attempt to get votes, or pre-votes, for one term.
struct Campaign {
    candidate: NodeId,
    /// The sending of the first request.
    start: EventId,
    term: u32,
    is_pre_vote: bool,
    /// The term and index of the candidate's last entry.
    last_entry: (u32, usize),
    /// Each server's answer, as far as the candidate has received it.
    answers: Vec<Answer>,
    /// Whether any server has since won this term or a later one.
    is_decided: bool,
}

fn last_entry(server: &Replica) -> (u32, usize) {
    (server.log.last().map_or(0, |entry| entry.term), server.log.len())
}

/// Returns whether `event` sends a request for a vote or a pre-vote.
fn is_request(trace: &Trace, event: EventId) -> bool {
    trace.kind(event) == EventKind::Send
        && matches!(trace.label_word(event), labels::REQUEST_VOTE | labels::PRE_VOTE)
}

/// Returns whether any server has timed out.
pub(super) fn has_begun(run: &Evidence<'_>) -> bool {
    run.trace().events().any(|event| is_request(run.trace(), event))
}

/// Returns the run's campaigns in the order in which they began.
fn campaigns(run: &Evidence<'_>) -> Vec<Campaign> {
    let (trace, mut audit, mut all) = (run.trace(), Audit::new(run), Vec::<Campaign>::new());
    // The index of each request's campaign, and the campaign that each server is answering.
    let (mut requests, mut answering) = (Vec::<(MessageId, usize)>::new(), vec![None; trace.nodes()]);
    for event in trace.events() {
        audit.apply_event(trace, event);
        let (node, number) = (trace.node(event), trace.label_number(event).unwrap_or(0));
        let Some(server) = audit.replicas.get(node.index()) else { continue };
        match (trace.kind(event), trace.message(event)) {
            (EventKind::Send, Some(message)) if is_request(trace, event) => {
                if !trace
                    .previous(event)
                    .is_some_and(|it| is_request(trace, it) && trace.turn_of(it) == trace.turn_of(event))
                {
                    let mut answers = vec![Answer::Missing; audit.replicas.len()];
                    answers[node.index()] = Answer::Granted;
                    all.push(Campaign {
                        candidate: node,
                        start: event,
                        term: number,
                        is_pre_vote: trace.label_word(event) == labels::PRE_VOTE,
                        last_entry: last_entry(server),
                        answers,
                        is_decided: false,
                    });
                }
                requests.push((message, all.len() - 1));
            }
            (EventKind::Receive, Some(message)) => {
                answering[node.index()] = requests.iter().find(|it| it.0 == message).map(|it| it.1);
            }
            (EventKind::Send, Some(message)) => {
                if let Some(index) = answering[node.index()].take()
                    && trace.first_arrival(message).is_some()
                    && all[index].answers[node.index()] != Answer::Granted
                {
                    all[index].answers[node.index()] = all[index].answer(server, trace.label_word(event));
                }
            }
            (EventKind::Decide, _) if trace.label_word(event) == labels::LEADS => {
                all.iter_mut().for_each(|it| it.is_decided |= it.term <= number);
            }
            _ => {}
        }
    }
    all
}

impl Campaign {
    /// Explains the reply with this `label` that `voter` has just sent.
    fn answer(&self, voter: &Replica, label: &str) -> Answer {
        match voter.vote {
            _ if label.ends_with(labels::GRANTED) => Answer::Granted,
            _ if voter.term > self.term || self.is_pre_vote && voter.term == self.term => {
                Answer::Reached(voter.term)
            }
            Some(other) if !self.is_pre_vote && other != self.candidate => Answer::VotedFor(other),
            _ if self.last_entry < last_entry(voter) => Answer::LogBehind,
            _ if self.is_pre_vote => Answer::HasLeader,
            _ => Answer::Refused,
        }
    }

    fn servers_with(&self, answer: Answer) -> Vec<NodeId> {
        NodeId::first(self.answers.len()).filter(|it| self.answers[it.index()] == answer).collect()
    }

    /// Lists the voters, as in "itself and Lyra".
    fn voters(&self, run: &Evidence<'_>) -> String {
        let mut voters = vec![translated!("election.itself")];
        for voter in self.servers_with(Answer::Granted) {
            if voter != self.candidate {
                voters.push(run.trace().shown_name(voter));
            }
        }
        listed(&voters)
    }

    /// Returns a sentence without a full stop for each kind of answer other than a vote.
    fn others(&self, run: &Evidence<'_>) -> Vec<String> {
        let (name, mut sentences) = (run.trace().shown_name(self.candidate), Vec::new());
        for (index, &answer) in self.answers.iter().enumerate() {
            if self.answers[..index].contains(&answer) {
                continue;
            }
            let names = names(run, &self.servers_with(answer));
            sentences.push(match answer {
                Answer::Granted | Answer::Missing => continue,
                Answer::Reached(term) => say!("election.reached", names, term),
                Answer::VotedFor(other) => {
                    say!("election.voted", names, other = run.trace().shown_name(other))
                }
                Answer::LogBehind => say!("election.behind", names, name),
                Answer::HasLeader => say!("election.has-leader", names),
                Answer::Refused => say!("election.refused", names),
            });
        }
        let silent = self.servers_with(Answer::Missing);
        if !silent.is_empty() {
            sentences.push(say!("election.missing", names = names(run, &silent)));
        }
        sentences
    }
}

/// Describes the latest election in sentences without the last full stop, unless somebody has won it.
pub(super) fn standing(run: &Evidence<'_>) -> Option<String> {
    let (trace, all) = (run.trace(), campaigns(run));
    let last = all.last().filter(|it| !it.is_decided)?;
    let (name, term, needed) = (trace.shown_name(last.candidate), last.term, majority(last.answers.len()));
    let count = last.servers_with(Answer::Granted).len();
    let mut rivals = Vec::<&Campaign>::new();
    for campaign in all.iter().filter(|it| it.term == term && !it.is_pre_vote && !it.is_decided) {
        rivals.retain(|it| it.candidate != campaign.candidate);
        if campaign.servers_with(Answer::Granted).len() < needed {
            rivals.push(campaign);
        }
    }
    if rivals.len() > 1 && count < needed && !last.is_pre_vote {
        return Some(contest(run, &rivals));
    }
    let voters = last.voters(run);
    let mut sentences = vec![match last.is_pre_vote {
        _ if count >= needed => say!("election.too-late", name, term),
        true => say!("election.lacks-pre-votes", name, count, needed, term, voters),
        false => say!("election.lacks-votes", name, count, needed, term, voters),
    }];
    sentences.extend(last.others(run));
    Some(sentences.join(". "))
}

/// Describes a term with several candidates and no winner.
fn contest(run: &Evidence<'_>, rivals: &[&Campaign]) -> String {
    let (trace, term, needed) = (run.trace(), rivals[0].term, majority(rivals[0].answers.len()));
    let is_open = run.engine.in_flight().iter().filter_map(|it| trace.sent(it.message)).any(|sent| {
        matches!(trace.label_word(sent), labels::REQUEST_VOTE | labels::GRANTED)
            && trace.label_number(sent) == Some(term)
    });
    let mut sentences = vec![match is_open {
        true => say!("election.open", term, needed),
        false => say!("election.split", term, needed),
    }];
    for rival in rivals {
        let (name, voters) = (trace.shown_name(rival.candidate), rival.voters(run));
        let (count, ahead) =
            (rival.servers_with(Answer::Granted).len(), rival.servers_with(Answer::LogBehind));
        sentences.push(say!("election.share", name, count, voters));
        if !ahead.is_empty() {
            sentences.push(say!("election.behind", names = names(run, &ahead), name));
        }
    }
    sentences.join(". ")
}

/// Names the `rivals` that began the latest election at the same instant, and its `term`, unless somebody has won it.
pub(super) fn simultaneous(run: &Evidence<'_>) -> Option<Values> {
    let (trace, all) = (run.trace(), campaigns(run));
    let last = all.last().filter(|it| !it.is_decided && !it.is_pre_vote)?;
    let at = trace.at(last.start);
    let mut rivals = Vec::new();
    for campaign in &all {
        if campaign.term == last.term && !campaign.is_pre_vote && trace.at(campaign.start) == at {
            rivals.push(campaign.candidate);
        }
    }
    (rivals.len() > 1).then(|| vec![("rivals", names(run, &rivals)), ("term", last.term.to_string())])
}

/// Returns whether the user has arranged the elections, and so wants to know how each server voted.
fn is_arranged(run: &Evidence<'_>) -> bool {
    has_elections_by_hand(run.dials()) || run.dials().has_given_disks()
}

/// Names the `voters` of the last winner in an arranged run, and describes the `others` if there are any.
pub(super) fn victory(run: &Evidence<'_>) -> Option<Values> {
    if !is_arranged(run) {
        return None;
    }
    let (trace, all) = (run.trace(), campaigns(run));
    let win = events(run, EventKind::Decide, labels::LEADS).next_back()?;
    let is_won = |it: &&Campaign| it.candidate == trace.node(win) && Some(it.term) == trace.label_number(win);
    let won = all.iter().filter(|it| !it.is_pre_vote).rfind(is_won)?;
    // After losing its disk, a candidate may also count the answers to its earlier campaign for the same term.
    if won.servers_with(Answer::Granted).len() < majority(won.answers.len()) {
        return None;
    }
    let (mut values, others) = (vec![("voters", won.voters(run))], won.others(run));
    if !others.is_empty() {
        values.push(("others", others.join(". ")));
    }
    Some(values)
}

/// Gives the [`standing`] of an arranged run as its `tally`.
pub(super) fn defeat(run: &Evidence<'_>) -> Option<Values> {
    if !is_arranged(run) {
        return None;
    }
    Some(vec![("tally", standing(run)?)])
}
