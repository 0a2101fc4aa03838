//! The state of a program's submission, and the test run in which it failed.

use lightcone_course::challenge::Pass;
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::NodeId;

/// Identifies a client call across program versions: the client, and the number of calls that it made before.
pub(crate) type CallName = (NodeId, usize);

/// The state of a program's submission to the test runs.
#[derive(Default)]
pub(crate) struct Submission {
    /// The submission being tested, identified by its first test run.
    pub(crate) running: Option<RunSpec>,
    /// The last submission that passed, as (first test run, result). It is kept while additional tests run.
    pub(crate) passed: Option<(RunSpec, Pass)>,
    pub(crate) refuted: Option<Refuted>,
}

/// A test run in which a program has failed.
pub(crate) struct Refuted {
    /// The failing run. It keeps the program that first failed, even after the learner edits the code.
    pub(crate) run: RunSpec,
    /// The number of the failing test run that was minimised to give `run`. `None` if `run` came from a link.
    pub(crate) number: Option<u64>,
    /// The client calls responsible for the failure, as of the last program version that failed.
    pub(crate) calls: Vec<CallName>,
}
