//! Checks histories of 10,000 transactions from a simulated store, within the budgets of `lightcone check`.

use lightcone_engine::base::Draw;

use super::forced::assert_serial;
use super::random::{below, draws, is_extended};
use super::*;

const TRANSACTIONS: usize = 10_000;
const CLIENTS: u32 = 10;

/// The number of appends after which a list is replaced by a new key, as in Jepsen's list-append test.
const MAX_APPENDS: usize = 32;

/// A multi-version store that aborts the commits which its isolation level forbids.
struct Store {
    level: Level,
    has_lists: bool,
    /// The versions of each key, as `(commit time, value)`.
    versions: Vec<Vec<(u32, String)>>,
    /// The keys that clients choose from.
    active: Vec<usize>,
    open: Vec<Option<Transaction>>,
    ended: Vec<(Transaction, Option<u32>)>,
    now: u32,
}

#[derive(Default)]
struct Transaction {
    client: u16,
    call: u32,
    /// The transaction's operations, as `(key, is a write, value)`.
    operations: Vec<(usize, bool, String)>,
}

impl Store {
    fn new(level: Level, has_lists: bool, keys: usize) -> Self {
        let (versions, active) = (vec![vec![(0, String::new())]; keys], (0..keys).collect());
        let open = (0..CLIENTS).map(|_| None).collect();
        Self { level, has_lists, versions, active, open, ended: Vec::new(), now: 0 }
    }

    fn begin(&mut self, client: usize) {
        self.now += 1;
        self.open[client] =
            Some(Transaction { client: client as u16, call: self.now, operations: Vec::new() });
    }

    /// Returns the value of `key` after applying the writes of the transaction `own` to `version`.
    fn after(&self, own: &Transaction, key: usize, version: &str) -> String {
        let writes = own.operations.iter().filter(|it| it.0 == key && it.1);
        writes.fold(version.to_owned(), |held, it| if self.has_lists { held + &it.2 } else { it.2.clone() })
    }

    fn operate(&mut self, client: usize, key: usize, is_write: bool) {
        self.now += 1;
        let mut own = self.open[client].take().expect("it has begun");
        let until = if self.level == Level::ReadCommitted { self.now } else { own.call };
        let version = &self.versions[key].iter().rfind(|it| it.0 < until).expect("the first version").1;
        let value = if is_write { format!("{},", self.now) } else { self.after(&own, key, version) };
        own.operations.push((key, is_write, value));
        self.open[client] = Some(own);
    }

    fn commit(&mut self, client: usize, is_answered: bool) {
        self.now += 1;
        let mut own = self.open[client].take().expect("it has begun");
        let is_checked = |&(key, is_write, _): &(usize, bool, String)| match self.level {
            // Reading one's own append reveals the whole list, which a write lock would have kept unchanged.
            Level::ReadCommitted => {
                self.has_lists && !is_write && own.operations.iter().any(|it| it.0 == key && it.1)
            }
            Level::SnapshotIsolation => is_write,
            _ => true,
        };
        let has_changed = |key: usize| self.versions[key].last().is_some_and(|it| it.0 > own.call);
        if own.operations.iter().any(|it| is_checked(it) && has_changed(it.0)) {
            return;
        }
        let written: BTreeMap<usize, String> = (own.operations.iter().filter(|it| it.1))
            .map(|it| (it.0, self.after(&own, it.0, &self.versions[it.0].last().expect("a version").1)))
            .collect();
        written.into_iter().for_each(|(key, value)| self.versions[key].push((self.now, value)));
        own.operations.retain(|it| is_answered || it.1);
        self.ended.push((own, is_answered.then_some(self.now)));
    }

    /// Runs random transactions until at least `until` have committed. One in a hundred gets no reply.
    fn run(&mut self, until: usize, draw: &mut Draw) {
        while self.ended.len() < until || self.open.iter().any(Option::is_some) {
            let client = below(draw, CLIENTS) as usize;
            match &self.open[client] {
                None if self.ended.len() < until => self.begin(client),
                None => {}
                Some(own) if own.operations.len() > below(draw, 5) as usize => {
                    self.commit(client, below(draw, 100) > 0);
                }
                Some(_) => {
                    let index = below(draw, self.active.len() as u32) as usize;
                    if self.has_lists && self.versions[self.active[index]].len() > MAX_APPENDS {
                        self.active[index] = self.versions.len();
                        self.versions.push(vec![(0, String::new())]);
                    }
                    self.operate(client, self.active[index], below(draw, 2) == 0);
                }
            }
        }
    }

    /// Executes scripted transactions without conflict checks. For example, `0( 0rx 0wy 0)` makes client 0
    /// begin, read `x`, write `y` and commit. `x` and `y` are two keys that the random transactions also use.
    fn play(&mut self, steps: &str) {
        let level = std::mem::replace(&mut self.level, Level::ReadCommitted);
        for step in steps.split(' ').map(str::as_bytes) {
            let client = usize::from(step[0] - b'0');
            match step[1..] {
                [b'('] => self.begin(client),
                [does, key] => self.operate(client, self.active[usize::from(key - b'x')], does == b'w'),
                _ => {
                    let call =
                        self.open[client].as_mut().map(|own| std::mem::replace(&mut own.call, u32::MAX));
                    self.commit(client, true);
                    self.ended.last_mut().expect("it has committed").0.call = call.expect("it has begun");
                }
            }
        }
        self.level = level;
    }

    fn history(mut self) -> History {
        let mut history = History::default();
        self.ended.sort_unstable_by_key(|(own, _)| own.call);
        for (nth, (own, answer)) in (0..).zip(&self.ended) {
            for (key, is_write, value) in &own.operations {
                let action = match (is_write, self.has_lists) {
                    (false, _) => Action::Read,
                    (true, false) => Action::Write,
                    (true, true) => Action::Append,
                };
                let action = action(history.value(value));
                history.add(own.client, &key.to_string(), action, own.call, *answer);
                history.in_transaction(nth);
            }
        }
        history
    }
}

/// The test workloads, as `(uses lists, number of active keys)`.
const WORKLOADS: [(bool, usize); 4] = [(false, 6), (false, 300), (true, 6), (true, 300)];

/// Returns every workload in an extended test run, and otherwise only the one with the given index. Each test
/// passes a different index.
fn workloads(index: usize) -> Vec<(bool, usize)> {
    if is_extended() { WORKLOADS.to_vec() } else { vec![WORKLOADS[index]] }
}

fn simulated(level: Level, (has_lists, keys): (bool, usize), steps: Option<&str>) -> History {
    let draw = &mut draws("store", 1).next().expect("a draw");
    let mut store = Store::new(level, has_lists, keys);
    store.run(TRANSACTIONS / 2, draw);
    steps.into_iter().for_each(|steps| store.play(steps));
    store.run(TRANSACTIONS, draw);
    store.history()
}

/// Asserts that `level` is violated and the next weaker level is satisfied, and returns the reported anomaly.
fn anomaly(history: &History, level: Level) -> Option<Anomaly> {
    let mut checker = Checker::new(history);
    // Roughly the budget of a secondary level.
    let share = || Budget::new(Budget::MAX_DETAILS / 4);
    let weaker = Level::ISOLATION.into_iter().find(|&it| it > level).expect("a weaker level");
    for (level, is_kept) in [(Level::StrictlySerializable, false), (level, false), (weaker, true)] {
        let verdict = checker.verdict(level, &mut share());
        assert_eq!((verdict.is_kept(), verdict.is_broken()), (is_kept, !is_kept), "{level:?}");
    }
    let witness = checker.witness(level, &mut share());
    assert!(witness.is_minimal && witness.operations.len() < 30, "{witness:?}");
    checker.anomaly(level, &witness)
}

fn assert_named(steps: &str, level: Level, name: Anomaly, workload_index: usize) {
    for workload in workloads(workload_index) {
        let history = simulated(Level::Serializable, workload, Some(steps));
        assert_eq!(anomaly(&history, level), Some(name), "{workload:?}");
    }
}

#[test]
#[ignore = "slow"]
fn single_read_skew_is_identified_in_a_long_history() {
    let steps = "0( 0wx 0wy 0) 1( 1rx 2( 2wx 2wy 2) 1ry 1)";
    assert_named(steps, Level::SnapshotIsolation, Anomaly::ReadSkew, 3);
}

#[test]
#[ignore = "slow"]
fn single_write_skew_is_identified_in_a_long_history() {
    let steps = "0( 0wx 0wy 0) 1( 2( 1ry 2rx 1wx 2wy 1) 2)";
    assert_named(steps, Level::Serializable, Anomaly::WriteSkew, 1);
}

#[test]
#[ignore = "slow"]
fn single_lost_update_is_identified_in_a_long_history() {
    assert_named("1( 2( 1rx 2rx 1wx 2wx 1) 2)", Level::SnapshotIsolation, Anomaly::LostUpdate, 2);
}

#[test]
#[ignore = "slow"]
fn long_history_satisfies_the_isolation_level_that_the_store_implements() {
    for workload in workloads(0) {
        let history = simulated(Level::Serializable, workload, None);
        let Verdict::Kept(lines) = history.judge(Level::StrictlySerializable) else { panic!("{workload:?}") };
        assert_serial(&history, &lines[0].order, true);
        for (own, stronger) in [
            (Level::SnapshotIsolation, Level::Serializable),
            (Level::ReadCommitted, Level::SnapshotIsolation),
        ] {
            let history = simulated(own, workload, None);
            let (mut checker, budget) = (Checker::new(&history), &mut Budget::new(Budget::MAX_DETAILS));
            assert!(checker.verdict(own, budget).is_kept(), "{own:?} {workload:?}");
            match &*checker.verdict(stronger, budget) {
                // With many keys, anomalies are rare, and a different write order may explain them.
                Verdict::Kept(lines) if workload.1 > 100 && stronger == Level::Serializable => {
                    assert_serial(&history, &lines[0].order, false);
                }
                Verdict::Kept(_) if workload.1 > 100 => {}
                Verdict::Broken => {
                    let witness = checker.witness(stronger, budget);
                    let anomaly = checker.anomaly(stronger, &witness).expect("a name");
                    assert_eq!(
                        anomaly == Anomaly::WriteSkew,
                        own == Level::SnapshotIsolation,
                        "{workload:?}"
                    );
                }
                other => panic!("{stronger:?} {workload:?}: {:?}", other.is_kept()),
            }
        }
    }
}
