//! Keeps records and remembers the highest number under which it was asked: a storage with fencing tokens, a voter and an
//! acceptor are this one type.
//!
//! Whoever wants to write for a while first gets a number that nobody has had before. A lock service calls it a *fencing
//! token*, Raft a *term*, Paxos a *ballot*. The keeper promises the highest number that it has seen to one holder, and from
//! then on refuses everything under a lower one. So a holder that does not know that its time is over does no harm, however
//! late its write arrives. That only protects once the keeper has seen the new number, which is why a new holder shows it
//! with its first question and not with its first write.
//!
//! A keeper is a plain value. Who runs it writes it to the disk before the answer leaves: a promise that a crash forgets was
//! none. It keeps the last state of each record and no log, as CASPaxos does. Must not know who asks, or why.
//!
//! # Sources
//! L. Lamport, *Paxos Made Simple* (2001), phases 1 and 2 of the acceptor. D. Ongaro and J. Ousterhout, *In Search of an
//! Understandable Consensus Algorithm* (2014), section 5.2, for the vote. D. Rystsov, *CASPaxos* (2018). M. Kleppmann, *How
//! to do distributed locking* (2016), for the token.

use std::collections::BTreeMap;

use lightcone_engine::base::NodeId;
use serde::{Deserialize, Serialize};

/// The number of a write. Versions compare by term, then by count, then by writer, and no two writes share one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Version {
    /// The number under which the writer holds the record. 0 where nobody needs one to write.
    pub term: u32,
    /// Which write under that number, counted from 1.
    pub nth: u32,
    /// Who writes. Two who take the same count at once differ by it.
    pub writer: NodeId,
}

/// Why a keeper did not do what it was asked: it has promised `term` to `holder`. Where that is the term under which it was
/// asked, the vote was given to someone else; otherwise the asker's time is over.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refused {
    /// The highest term that it has seen.
    pub term: u32,
    /// Who holds that term.
    pub holder: NodeId,
}

/// What a keeper has promised: a term, and to whom.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Promise {
    term: u32,
    holder: NodeId,
}

/// What is kept under each name, with the version that wrote it.
pub type Records<V> = BTreeMap<char, (Version, V)>;

/// Keeps records, and a promise.
///
/// # Example
/// ```
/// # mod lightcone { pub use lightcone_engine::base; pub use lightcone_programs as programs; }
/// use lightcone::base::NodeId;
/// use lightcone::programs::fenced_store::{Keeper, Version};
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
    /// What it holds. Looking promises nothing.
    pub fn held(&self) -> &Records<V> {
        &self.held
    }

    /// The highest term that it has seen; 0 before the first.
    pub fn term(&self) -> u32 {
        self.promised.map_or(0, |promise| promise.term)
    }

    /// The node to which the highest term is promised.
    pub(crate) fn holder(&self) -> Option<NodeId> {
        self.promised.map(|promise| promise.holder)
    }

    /// Gives its vote for `term` to `who`, and tells what it holds. It says yes again to whom it has said yes: the first
    /// answer may have been lost.
    ///
    /// # Errors
    /// When it has seen a higher term, or has given the vote of this one to someone else.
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

    /// Holds `value` under `name`, unless what it holds there is newer; that is no refusal, since what is newer came later.
    /// Whoever writes under a term holds it, so the vote of that term is the writer's.
    ///
    /// # Errors
    /// When it has seen a higher term. Under term 0 nobody promises anything, and nothing is refused.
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

    /// Forgets its promise and holds what it held: a keeper with its promise in memory, after a crash.
    pub fn forget_promise(&mut self) {
        self.promised = None;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Carries out a line such as `ask 2 S2 · keep 1.2 y · ask` and says what was answered.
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
    fn it_votes_once_a_term_and_takes_nothing_of_an_older_one() {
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

    /// With which reads and writes a token goes.
    #[derive(Clone, Copy, PartialEq)]
    enum Tokens {
        None,
        Writes,
        All,
    }

    /// What a storage says to reads and writes, `r34 w33`, whose tokens it looks at or not.
    fn taken(asked: &str, tokens: Tokens) -> Vec<bool> {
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
    fn a_token_protects_once_the_storage_has_seen_it() {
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
            assert!(taken(asked, Tokens::None).into_iter().all(|is_taken| is_taken), "{asked}");
            assert_eq!(taken(asked, Tokens::Writes), at_writes, "{asked}");
            assert_eq!(taken(asked, Tokens::All), at_all, "{asked}");
        }
    }

    #[test]
    fn two_writers_who_take_the_same_count_leave_one_value_everywhere() {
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
