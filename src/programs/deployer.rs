//! Deploys a new version to several servers, and rolls back or forward if a health check fails.
//!
//! # What it does
//! On command, the deployer installs version 2 on all servers at once or on one at a time. It sends each
//! updated server a task as a health check, which fails if the task times out. After a failure, the deployer
//! either waits until the bug is found and installs the fixed version 3, or immediately restores version 1 on
//! every updated server.
//!
//! # The assumption it breaks
//! That a tested version works. Production always differs from the test in some way.
//!
//! # What to look for
//! `roll back` comes seconds after the first symptom, and needs no diagnosis. `roll forward` comes only once
//! somebody understands the bug, which stays in production until then.
//!
//! # Sources
//! *Site Reliability Engineering* (Beyer and others 2016), chapters 8 and 14: mitigate first, find the cause
//! afterwards. Canaries: Beyer and others, *The Site Reliability Workbook* (2018), chapter 16.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::Serialize;

use crate::ProgramEntry;
use crate::backend::{Task, WORK};

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "deployer",
    title: "Deployer",
    effect: "installs a new version, then continues the rollout, fixes it or rolls it back",
    doc: lightcone_engine::module_doc!("deployer.rs"),
};

/// The command that starts the deployment.
pub const DEPLOY: &str = "deploy";

/// The label of an installation request. It is followed by the version number.
pub const INSTALL: &str = "install";

/// The label of a failed health check. It is followed by the server's 1-based index.
pub const UNWELL: &str = "unwell";

/// The label of the decision to restore the old version.
pub const ROLL_BACK: &str = "roll back";

/// The label of the decision to install a fixed version.
pub const ROLL_FORWARD: &str = "roll forward";

/// A policy for rolling out a new version.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Policy {
    /// Whether each server must pass its health check before the next one is updated.
    pub is_gradual: bool,
    /// Whether the old version is restored after the first failed health check.
    pub rolls_back: bool,
    /// The timeout for a server's health check.
    pub patience: Duration,
    /// The time needed to find and fix a bug.
    pub mending: Duration,
}

const PROBE: &str = "probe";
const MENDED: TimerId = TimerId::new("mended", 0);

const OLD: u16 = 1;
const NEW: u16 = 2;
const MENDED_VERSION: u16 = 3;

/// A node that rolls out a new version to servers and checks their health.
#[derive(Clone, Debug, Serialize)]
pub struct Deployer {
    servers: Vec<NodeId>,
    policy: Policy,
    /// The number of servers that have been sent the new version.
    reached: usize,
    /// Whether any health check has failed.
    is_in_trouble: bool,
}

impl Deployer {
    /// Creates a deployer that updates `servers` according to `policy`.
    pub fn new(servers: Vec<NodeId>, policy: Policy) -> Self {
        Self { servers, policy, reached: 0, is_in_trouble: false }
    }

    fn install(&self, index: usize, version: u16, cx: &mut Context<'_>) {
        cx.send_nth(self.servers[index], INSTALL, version.into(), &Task::Install { version });
    }

    /// Installs the new version on the next server and starts its health check. Unless the rollout is
    /// gradual, continues with all remaining servers.
    fn deploy_next(&mut self, cx: &mut Context<'_>) {
        if self.reached == self.servers.len() || self.is_in_trouble {
            return;
        }
        let index = self.reached;
        self.reached += 1;
        self.install(index, NEW, cx);
        let ticket = self.reached as u32;
        cx.send_nth(self.servers[index], WORK, ticket, &Task::Work { ticket });
        cx.set_timer(TimerId::new(PROBE, ticket), self.policy.patience);
        if !self.policy.is_gradual {
            self.deploy_next(cx);
        }
    }

    fn handle_failed_check(&mut self, nth: u32, cx: &mut Context<'_>) {
        cx.local_nth(UNWELL, nth);
        if std::mem::replace(&mut self.is_in_trouble, true) {
            return;
        }
        if self.policy.rolls_back {
            cx.decide(ROLL_BACK);
            (0..self.reached).for_each(|place| self.install(place, OLD, cx));
        } else {
            cx.set_timer(MENDED, self.policy.mending);
        }
    }
}

impl Actor for Deployer {
    type Message = Task;

    fn message(&mut self, from: NodeId, message: Task, cx: &mut Context<'_>) {
        let Task::Done { ticket } = message else { return };
        let index = self.servers.iter().position(|&server| server == from);
        if index.is_some_and(|index| index as u32 + 1 == ticket) {
            cx.cancel_timer(TimerId::new(PROBE, ticket));
            if self.policy.is_gradual && ticket as usize == self.reached {
                self.deploy_next(cx);
            }
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        if timer != MENDED {
            return self.handle_failed_check(timer.nth, cx);
        }
        cx.decide(ROLL_FORWARD);
        (0..self.servers.len()).for_each(|place| self.install(place, MENDED_VERSION, cx));
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what == DEPLOY && self.reached == 0 {
            self.deploy_next(cx);
        }
    }

    fn card(&self, card: &mut Card) {
        card.value("rolled out", format!("{} of {}", self.reached, self.servers.len()));
        card.maybe("version 2", self.is_in_trouble.then(|| Item::from("broken").wrong(true)));
        card.timers("health check", PROBE);
        card.timer("fix", &MENDED);
    }
}
