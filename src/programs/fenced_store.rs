//! A record store that rejects outdated terms. It serves as a fenced store, a voter and a Paxos acceptor.
//!
//! A node that wants to write first obtains a number that has not been used before. A lock service calls it a
//! *fencing token*, Raft a *term* and Paxos a *ballot*. The store promises the highest number that it has
//! seen to one holder, and then rejects every request with a lower one. A holder that is unaware of having
//! been replaced thus does no harm, however late its write arrives. The protection begins only when the store
//! sees the new number, so a new holder sends it with its first read rather than its first write.
//!
//! The store is a plain value. Its owner must persist it before replying, so that a crash cannot lose a
//! promise. Like CASPaxos, it holds the latest state of each record and no log. It must not depend on who
//! sends a request, or why.
//!
//! # Sources
//! L. Lamport, *Paxos Made Simple* (2001), phases 1 and 2 of the acceptor. D. Ongaro and J. Ousterhout, *In
//! Search of an Understandable Consensus Algorithm* (2014), section 5.2, for the vote. D. Rystsov, *CASPaxos*
//! (2018). M. Kleppmann, *How to do distributed locking* (2016), for the token.

use std::collections::BTreeMap;

use lightcone_engine::base::NodeId;
use serde::{Deserialize, Serialize};

/// The unique version of a write. Versions are ordered by term, then by sequence number, then by writer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Version {
    /// The writer's term (its fencing token or ballot number), or 0 if fencing is not used.
    pub term: u32,
    /// The sequence number of the write within its term, starting at 1.
    pub nth: u32,
    /// The writing node, which breaks ties between concurrent writes with equal sequence numbers.
    pub writer: NodeId,
}

/// The error for a request whose term (fencing token) the store rejects.
///
/// If `term` equals the requested term, the store has already granted that term to another node, `holder`.
/// Otherwise the request is outdated, because `term` is higher.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refused {
    /// The highest term that the store has seen.
    pub term: u32,
    /// The node to which the store has promised its highest term.
    pub holder: NodeId,
}

/// A store's promise to the node `holder` that it will reject requests with a term lower than `term`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Promise {
    term: u32,
    holder: NodeId,
}

/// A map from each record's name to its version and value.
pub type Records<V> = BTreeMap<char, (Version, V)>;

/// A record store that rejects outdated terms (a fenced store or Paxos acceptor).
///
/// # Example
/// ```
/// use lightcone_engine::base::NodeId;
/// use lightcone_programs::fenced_store::{Keeper, Version};
///
/// let (old, new) = (NodeId(1), NodeId(2));
/// let mut keeper = Keeper::default();
/// assert!(keeper.ask(33, old).is_ok());
/// // The next lease holder reads with its own term before it writes.
/// assert!(keeper.ask(34, new).is_ok());
/// let late = Version { term: 33, nth: 1, writer: old };
/// assert_eq!(keeper.keep('x', late, "from the past").unwrap_err().term, 34);
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Keeper<V> {
    promised: Option<Promise>,
    held: Records<V>,
}

impl<V> Default for Keeper<V> {
    fn default() -> Self {
        Self { promised: None, held: BTreeMap::new() }
    }
}

impl<V> Keeper<V> {
    /// Returns the stored records. Unlike `ask`, this does not change which terms the store will reject.
    pub fn held(&self) -> &Records<V> {
        &self.held
    }

    /// Returns the highest term seen so far, or 0 if there is none.
    pub fn term(&self) -> u32 {
        self.promised.map_or(0, |promise| promise.term)
    }

    /// Returns the node to which the highest term is promised, if any.
    pub(crate) fn holder(&self) -> Option<NodeId> {
        self.promised.map(|promise| promise.holder)
    }

    /// Promises `term` to the node `who`, and returns the stored records. A repeated request from that node
    /// also succeeds, because the first reply may have been lost.
    ///
    /// # Errors
    /// Fails if the store has seen a higher term, or has promised this term to another node.
    pub fn ask(&mut self, term: u32, who: NodeId) -> Result<&Records<V>, Refused> {
        match self.promised {
            Some(Promise { term: seen, holder }) if term < seen || (term == seen && who != holder) => {
                Err(Refused { term: seen, holder })
            }
            _ => {
                self.promised = Some(Promise { term, holder: who });
                Ok(&self.held)
            }
        }
    }

    /// Stores `value` under `name`. If a newer version is already stored, the call succeeds and leaves that
    /// version in place.
    ///
    /// If the write's term is new and not 0, the store grants that term to the writer and rejects lower terms
    /// from then on.
    ///
    /// # Errors
    /// Fails if the store has seen a higher term. This cannot happen if all requests use term 0.
    pub fn keep(&mut self, name: char, version: Version, value: V) -> Result<(), Refused> {
        match self.promised {
            Some(Promise { term, holder }) if version.term < term => return Err(Refused { term, holder }),
            Some(Promise { term, .. }) if version.term == term => {}
            _ if version.term == 0 => {}
            _ => self.promised = Some(Promise { term: version.term, holder: version.writer }),
        }
        if self.held.get(&name).is_none_or(|(held, _)| *held < version) {
            self.held.insert(name, (version, value));
        }
        Ok(())
    }

    /// Removes the record `name`, so that any version can take its place.
    pub(crate) fn remove(&mut self, name: char) {
        self.held.remove(&name);
    }

    /// Forgets the highest term seen, so that outdated terms are accepted again. The records are kept. This
    /// simulates a crash of a store that does not persist that term.
    pub fn forget_promise(&mut self) {
        self.promised = None;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Runs a script such as `ask 2 S2 · keep 1.2 y · ask` against a new store, and returns its replies as
    /// text.
    fn answers(line: &str) -> String {
        let mut keeper = Keeper::default();
        let refusal = |asked: u32, refused: Refused| match refused.term == asked {
            true => format!("refuses: the vote of term {asked} is S{}'s", refused.holder.0),
            false => format!("refuses: term {}", refused.term),
        };
        let holds = |held: &Records<String>| match held.get(&'x') {
            Some((version, value)) => format!("holds {value} of {}.{}", version.term, version.nth),
            None => "holds nothing".to_owned(),
        };
        let say = |asked: &str| {
            let words: Vec<&str> = asked.split_whitespace().collect();
            match words[..] {
                ["ask"] => holds(keeper.held()),
                ["ask", term, who] => {
                    let (term, who) = (term.parse().expect("a term"), who[1..].parse().expect("a node"));
                    match keeper.ask(term, NodeId(who)) {
                        Ok(held) => format!("votes, {}", holds(held)),
                        Err(refused) => refusal(term, refused),
                    }
                }
                ["keep", version, value] => {
                    let (term, nth) = version.split_once('.').expect("a version");
                    let term = term.parse().expect("a term");
                    let version = Version { term, nth: nth.parse().expect("a count"), writer: NodeId(1) };
                    match keeper.keep('x', version, value.to_owned()) {
                        Ok(()) => "keeps".to_owned(),
                        Err(refused) => refusal(term, refused),
                    }
                }
                ["restart"] => {
                    let disk = serde_json::to_string(&keeper).expect("a keeper can be written down");
                    keeper = serde_json::from_str(&disk).expect("and read again");
                    "–".to_owned()
                }
                ["restart", "forgetful"] => {
                    keeper.forget_promise();
                    "–".to_owned()
                }
                _ => panic!("{asked}?"),
            }
        };
        line.split(" · ").map(say).collect::<Vec<_>>().join(" · ")
    }

    #[test]
    fn store_rejects_requests_that_conflict_with_a_term_already_promised() {
        let cases = [
            ("ask 1 S1 · keep 1.1 x · ask", "votes, holds nothing · keeps · holds x of 1.1"),
            ("ask 1 S1 · ask 1 S2", "votes, holds nothing · refuses: the vote of term 1 is S1's"),
            ("ask 1 S1 · ask 1 S1", "votes, holds nothing · votes, holds nothing"),
            ("ask 2 S2 · ask 1 S1", "votes, holds nothing · refuses: term 2"),
            (
                "keep 1.1 x · ask 2 S2 · keep 1.2 y · keep 2.1 x",
                "keeps · votes, holds x of 1.1 · refuses: term 2 · keeps",
            ),
            ("keep 1.2 y · keep 1.1 x · ask", "keeps · keeps · holds y of 1.2"),
            ("keep 1.1 x · keep 1.1 x", "keeps · keeps"),
            (
                "keep 3.1 z · ask 2 S2 · ask 3 S2 · ask 4 S2",
                "keeps · refuses: term 3 · refuses: the vote of term 3 is S1's · votes, holds z of 3.1",
            ),
            (
                "keep 1.1 x · ask 2 S2 · restart · keep 1.2 y · ask 2 S3",
                "keeps · votes, holds x of 1.1 · – · refuses: term 2 · refuses: the vote of term 2 is S2's",
            ),
            (
                "keep 1.1 x · ask 2 S2 · restart forgetful · keep 1.2 y · ask 2 S3",
                "keeps · votes, holds x of 1.1 · – · keeps · votes, holds y of 1.2",
            ),
        ];
        for (asked, answered) in cases {
            assert_eq!(answers(asked), answered, "{asked}");
        }
    }

    /// A setting for whether fencing tokens are checked: never, on writes only, or on all requests.
    #[derive(Clone, Copy, PartialEq)]
    enum Tokens {
        None,
        Writes,
        All,
    }

    /// Runs a script of reads and writes with fencing tokens, such as `r34 w33`, and returns whether each was
    /// accepted.
    fn accepted_requests(asked: &str, tokens: Tokens) -> Vec<bool> {
        let mut keeper = Keeper::default();
        let take = |(nth, asked): (usize, &str)| {
            let token: u32 = asked[1..].parse().expect("a token");
            let holder = NodeId(token as u16);
            let term = if tokens == Tokens::None { 0 } else { token };
            match &asked[..1] {
                "r" => tokens != Tokens::All || keeper.ask(term, holder).is_ok(),
                _ => keeper.keep('x', Version { term, nth: nth as u32 + 1, writer: holder }, ()).is_ok(),
            }
        };
        asked.split(' ').enumerate().map(take).collect()
    }

    #[test]
    fn store_rejects_a_stale_fencing_token_only_after_seeing_a_newer_token() {
        const Y: bool = true;
        const N: bool = false;
        let cases: [(&str, &[bool], &[bool]); 10] = [
            ("w33 w34", &[Y, Y], &[Y, Y]),
            ("w34 w33", &[Y, N], &[Y, N]),
            ("w33 w34 w33", &[Y, Y, N], &[Y, Y, N]),
            ("r34 w33", &[Y, Y], &[Y, N]),
            ("w34 w34", &[Y, Y], &[Y, Y]),
            ("r33 r34 w33 w34", &[Y, Y, Y, Y], &[Y, Y, N, Y]),
            ("w33 r34 w33", &[Y, Y, Y], &[Y, Y, N]),
            ("w35 w34 w36", &[Y, N, Y], &[Y, N, Y]),
            ("r34 r33", &[Y, Y], &[Y, N]),
            ("w33", &[Y], &[Y]),
        ];
        for (asked, at_writes, at_all) in cases {
            assert!(accepted_requests(asked, Tokens::None).into_iter().all(|is_taken| is_taken), "{asked}");
            assert_eq!(accepted_requests(asked, Tokens::Writes), at_writes, "{asked}");
            assert_eq!(accepted_requests(asked, Tokens::All), at_all, "{asked}");
        }
    }

    #[test]
    fn writes_with_equal_sequence_numbers_converge_in_any_order() {
        let [a, b] = [1, 2].map(|writer| Version { term: 0, nth: 1, writer: NodeId(writer) });
        let orders = [[(a, 'a'), (b, 'b')], [(b, 'b'), (a, 'a')]];
        for order in orders {
            let mut keeper = Keeper::default();
            for (version, value) in order {
                keeper.keep('x', version, value).expect("nothing was promised");
            }
            assert_eq!(keeper.held()[&'x'], (b, 'b'));
        }
    }
}
