//! The history tree: every branch of a run that the learner has explored, and the points where two branches
//! reach the same state.
//!
//! A branch stores only settings and a tape, and so takes a few bytes; its states are recomputed when it is
//! visited. Must not depend on how a run is executed.

use std::collections::BTreeMap;

use lightcone_engine::sim::{Act, Action, Position, Settings, StateDigest, Tape};

/// Identifies a branch by its index in the history's append-only list.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct BranchId(pub u32);

/// One version of a run, defined by its settings and the user's interventions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Branch {
    /// The settings with which this branch's run starts.
    pub settings: Settings,
    /// The user's interventions in this branch.
    pub tape: Tape,
    /// The parent branch and the position at which this branch diverged from it. `None` for a root branch.
    pub parent: Option<(BranchId, Position)>,
    /// The furthest position that the user has reached in this branch.
    pub furthest: Position,
}

/// The tree of all branches of a run, and which of them is current.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct History {
    branches: Vec<Branch>,
    current: BranchId,
    /// The branch and position at which each state was first seen. Only states where the learner stopped are
    /// recorded.
    seen: BTreeMap<StateDigest, (BranchId, Position)>,
    /// The points at which a branch stopped in a state that another branch had already reached.
    meetings: Vec<Meeting>,
}

/// Two positions in different branches that have the same state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Meeting {
    /// The branch that reached the state later, and its position.
    pub here: (BranchId, Position),
    /// The branch that reached the state first, and its position.
    pub there: (BranchId, Position),
}

impl History {
    /// Creates a history with a single branch.
    pub fn new(settings: Settings, tape: Tape) -> Self {
        let root = Branch { settings, tape, parent: None, furthest: Position::default() };
        Self { branches: vec![root], current: BranchId(0), seen: BTreeMap::new(), meetings: Vec::new() }
    }

    /// Restores a history from saved branches. Returns `None` if `current` or a parent reference is invalid.
    pub fn of(branches: Vec<Branch>, current: BranchId) -> Option<Self> {
        let has_parent_before = |(place, branch): (usize, &Branch)| {
            branch.parent.is_none_or(|(parent, _)| (parent.0 as usize) < place)
        };
        let fits =
            (current.0 as usize) < branches.len() && branches.iter().enumerate().all(has_parent_before);
        fits.then(|| Self { branches, current, seen: BTreeMap::new(), meetings: Vec::new() })
    }

    /// Returns all branches with their IDs, oldest first.
    pub fn branches(&self) -> impl ExactSizeIterator<Item = (BranchId, &Branch)> {
        self.branches.iter().enumerate().map(|(index, branch)| (BranchId(index as u32), branch))
    }

    /// Looks up a branch by ID.
    pub fn branch(&self, id: BranchId) -> Option<&Branch> {
        self.branches.get(id.0 as usize)
    }

    /// Returns the ID of the current branch.
    pub fn current(&self) -> BranchId {
        self.current
    }

    /// Returns the current branch.
    pub fn current_branch(&self) -> &Branch {
        &self.branches[self.current.0 as usize]
    }

    /// Returns the points at which two branches have reached the same state.
    pub fn meetings(&self) -> &[Meeting] {
        &self.meetings
    }

    /// Records that the current branch has been played up to `position`.
    pub fn reached(&mut self, position: Position) {
        let branch = &mut self.branches[self.current.0 as usize];
        branch.furthest = branch.furthest.max(position);
    }

    /// Records that the learner stopped in `state`. If another branch has already reached that state, returns
    /// both positions.
    pub fn stopped(&mut self, position: Position, state: StateDigest) -> Option<Meeting> {
        let here = (self.current, position);
        let there = *self.seen.entry(state).or_insert(here);
        if there.0 == self.current || self.is_shared(there, here) {
            return None;
        }
        let meeting = Meeting { here, there };
        if !self.meetings.contains(&meeting) {
            self.meetings.push(meeting);
        }
        Some(meeting)
    }

    /// Returns whether `a` and `b` are the same point in the common prefix of two branches.
    fn is_shared(&self, a: (BranchId, Position), b: (BranchId, Position)) -> bool {
        let actions = |(id, position): (BranchId, Position)| {
            let branch = &self.branches[id.0 as usize];
            (&branch.settings, branch.tape.prefix(position.actions))
        };
        a.1 == b.1 && actions(a) == actions(b)
    }

    /// Records a user intervention at `position`, and returns the new current branch if it changed.
    ///
    /// Repeating an existing branch's action switches to that branch. Acting at the end of the current branch
    /// extends it. Anything else creates a new branch. `kept` is the position up to which the current branch
    /// has been recorded.
    pub fn act(&mut self, position: Position, kept: Position, act: &Act) -> Option<BranchId> {
        let action = Action { after_turn: position.turn, act: act.clone() };
        let present = self.current_branch();
        if present.tape.actions().get(position.actions) == Some(&action) {
            return None;
        }
        let done = present.tape.prefix(position.actions);
        let settings = present.settings.clone();
        let redone = self.branches().find(|(_, branch)| {
            branch.settings == settings
                && branch.tape.prefix(position.actions) == done
                && branch.tape.actions().get(position.actions) == Some(&action)
        });
        if let Some((id, _)) = redone {
            self.current = id;
            return Some(id);
        }
        let is_tip = present.tape.actions().len() == position.actions && position >= kept;
        if is_tip {
            self.extend(action);
            return None;
        }
        let tape = with(done, action);
        self.branches.push(Branch {
            settings,
            tape,
            parent: Some((self.current, position)),
            furthest: Position { turn: position.turn, actions: position.actions + 1 },
        });
        self.current = BranchId(self.branches.len() as u32 - 1);
        Some(self.current)
    }

    fn extend(&mut self, action: Action) {
        let branch = &mut self.branches[self.current.0 as usize];
        branch.tape = with(branch.tape.clone(), action);
    }

    /// Switches to a root branch with `settings`, creating it if none exists.
    pub fn start_anew(&mut self, settings: Settings) -> BranchId {
        let same = |branch: &Branch| branch.settings == settings && branch.parent.is_none();
        let found = self.branches().find(|(_, branch)| same(branch)).map(|(id, _)| id);
        self.current = found.unwrap_or_else(|| {
            let (tape, furthest) = (Tape::default(), Position::default());
            self.branches.push(Branch { settings, tape, parent: None, furthest });
            BranchId(self.branches.len() as u32 - 1)
        });
        self.current
    }

    /// Records a rerun with new `settings` and the interventions in `tape` as a root branch. An identical
    /// root is reused.
    ///
    /// Set `replaces` if the user is still adjusting the same parameter. The rerun then overwrites the
    /// current branch, if that is a childless root. The first branch is never overwritten.
    pub fn made_again(&mut self, settings: Settings, tape: Tape, replaces: bool) {
        let is_same =
            |branch: &Branch| branch.parent.is_none() && branch.settings == settings && branch.tape == tape;
        let same = self.branches().find(|(_, branch)| is_same(branch)).map(|(id, _)| id);
        if let Some(id) = same {
            self.current = id;
            return;
        }
        let branch = Branch { settings, tape, parent: None, furthest: Position::default() };
        let current = self.current;
        let is_left = self.branches.iter().any(|branch| branch.parent.is_some_and(|(id, _)| id == current));
        if replaces && current.0 > 0 && self.current_branch().parent.is_none() && !is_left {
            self.branches[current.0 as usize] = branch;
            self.seen.retain(|_, (id, _)| *id != current);
            self.meetings.retain(|meeting| meeting.here.0 != current && meeting.there.0 != current);
        } else {
            self.branches.push(branch);
            self.current = BranchId(self.branches.len() as u32 - 1);
        }
    }

    /// Switches to the branch `id` and returns it, or returns `None` if it does not exist.
    pub fn go(&mut self, id: BranchId) -> Option<&Branch> {
        let branch = self.branches.get(id.0 as usize)?;
        self.current = id;
        Some(branch)
    }
}

fn with(tape: Tape, action: Action) -> Tape {
    let mut actions = tape.actions().to_vec();
    actions.push(action);
    Tape::new(actions).unwrap_or(tape)
}

#[cfg(test)]
mod tests {
    use super::*;
    use lightcone_engine::base::NodeId;

    const fn at(turn: u64, actions: usize) -> Position {
        Position { turn, actions }
    }

    fn crash(node: u16) -> Act {
        Act::Crash(NodeId(node))
    }

    #[test]
    fn action_creates_a_new_branch_only_when_taken_in_the_past() {
        let mut history = History::new(Settings::default(), Tape::default());
        assert_eq!(history.act(at(5, 0), at(5, 0), &crash(1)), None);
        assert_eq!(history.act(at(3, 0), at(9, 1), &crash(2)), Some(BranchId(1)));
        assert_eq!(history.branch(BranchId(1)).expect("new").parent, Some((BranchId(0), at(3, 0))));
        assert_eq!(
            history.branch(BranchId(0)).expect("old").tape.actions().len(),
            1,
            "the old branch is kept"
        );
    }

    #[test]
    fn repeating_an_action_reuses_the_existing_branch() {
        let mut history = History::new(Settings::default(), Tape::default());
        history.act(at(5, 0), at(5, 0), &crash(1));
        history.act(at(5, 0), at(9, 1), &crash(2));
        assert_eq!(history.current(), BranchId(1));
        assert_eq!(history.act(at(5, 0), at(9, 1), &crash(2)), None, "the next action of this branch");
        assert_eq!(history.act(at(5, 0), at(9, 1), &crash(1)), Some(BranchId(0)), "that of the other");
        assert_eq!(history.branches().len(), 2);
    }

    #[test]
    fn each_distinct_set_of_settings_gets_one_root_branch() {
        let mut history = History::new(Settings::default(), Tape::default());
        let mut settings = Settings::default();
        settings.assume.insert("latency".to_owned(), false);
        assert_eq!(history.start_anew(settings.clone()), BranchId(1));
        assert_eq!(history.start_anew(Settings::default()), BranchId(0));
        assert_eq!(history.start_anew(settings), BranchId(1));
    }
}
