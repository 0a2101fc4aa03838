//! The built-in rules files, which the release page keeps out of the Lab's first download.

use std::cell::RefCell;
use std::sync::OnceLock;

use lightcone_engine::base::late::Missing;
use lightcone_engine::late;

use super::{ReviewedRun, Rules};
use crate::protocols;
use crate::protocols::catalogue::{RULES as FILES, SAFEGUARD_RUNS};

static PARSED: [OnceLock<Option<Rules>>; FILES.len()] = [const { OnceLock::new() }; FILES.len()];

thread_local! {
    /// The reviewed runs that have been needed, by protocol and safeguard. Their stops' sentences are translated.
    static REVIEWED: RefCell<Vec<(&'static str, &'static str, Reviewed)>> = const { RefCell::new(Vec::new()) };
}

type Reviewed = Result<&'static ReviewedRun, String>;

#[derive(Clone, Copy)]
struct Finders {
    rules: fn(&str) -> Option<&'static Rules>,
    reviewed: fn(&'static str, &str) -> Reviewed,
}

late! {
    const FIND_RULES: Late<Finders> = Finders { rules: find, reviewed: find_reviewed };
    pub fn provide;
}

fn find(id: &str) -> Option<&'static Rules> {
    let index = FILES.iter().position(|file| file.0 == id)?;
    PARSED[index].get_or_init(|| super::parse(FILES[index].1).ok()).as_ref()
}

/// Returns the rules of a built-in protocol.
///
/// # Errors
/// Fails if the rules have not loaded, or there is no such protocol.
pub fn of(id: &str) -> Result<&'static Rules, Missing> {
    (FIND_RULES.get()?.rules)(id).ok_or(Missing::Unknown)
}

fn find_reviewed(protocol: &'static str, id: &str) -> Reviewed {
    let known =
        REVIEWED.with_borrow(|all| Some(all.iter().find(|it| (it.0, it.1) == (protocol, id))?.2.clone()));
    if let Some(known) = known {
        return known;
    }
    let rules = find(protocol).ok_or_else(|| format!("{protocol} has no safeguards"))?;
    let Some(safeguard) = rules.safeguard(id) else {
        let ids = Vec::from_iter(rules.safeguards.iter().map(|it| it.id)).join(", ");
        return Err(format!("{protocol} has no safeguard {id:?}; choose one of {ids}"));
    };
    let file = SAFEGUARD_RUNS.iter().find(|it| it.0 == protocol).map_or("", |it| it.1);
    let run = ReviewedRun::parse(file, &*protocols::load(protocol)?, rules, safeguard);
    let run = run.map(|run| &*Box::leak(Box::new(run)));
    REVIEWED.with_borrow_mut(|all| all.push((protocol, safeguard.id, run.clone())));
    run
}

/// Returns the reviewed run of the safeguard `id` of a built-in protocol.
///
/// # Errors
/// Fails if the rules have not loaded, or there is no such run.
pub fn reviewed(protocol: &'static str, id: &str) -> Result<&'static ReviewedRun, String> {
    (FIND_RULES.get().map_err(|_| "the rules have not loaded; reload the page")?.reviewed)(protocol, id)
}
