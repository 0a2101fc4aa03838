//! Infers what each line waits for, and adds a switch for every guess. `docs/development/inference.md` lists
//! the rules.

use super::super::{Flipped, Line, MAX_SWITCHES, Role, Switch, SwitchKind, Wait};
use super::{Inference, is_one_way_label};

const fn certain(step: usize) -> Wait {
    Wait { step, switch: None, is_per_run: true }
}

const fn once(step: usize, switch: Option<usize>) -> Wait {
    Wait { step, switch, is_per_run: false }
}

impl Inference<'_> {
    pub(super) fn find_waits(&mut self) {
        for index in 0..self.written.len() {
            if self.line(index).role == Role::Note {
                let above = self.preceding(index).last().map(|it| self.line(*it).end());
                self.wait_for(index, above.map(certain));
                continue;
            }
            let own = self.own_lines(index);
            let request = self.line(index).handles.and_then(|it| self.line(it).arrival);
            let steps = Vec::from_iter(own.iter().map(|it| self.line(*it).step));
            self.wait_for(index, request.into_iter().chain(steps).map(certain));
            self.wait_for_replies(index, &own);
            self.wait_for_unanswered(index, own);
            self.wait_for_creation(index);
            for other in self.assumed_predecessors(index) {
                // One switch covers all the open requests, so it names none of them.
                let named = self.line(index).request.map(|_| other);
                self.assume_order(index, other, named);
            }
            self.wait_for_line_above(index);
        }
        for index in (0..self.written.len()).rev() {
            self.remove_inherited_waits(index);
        }
        self.merge_further_switches();
    }

    /// Returns the earlier lines of the handler of the line `index`.
    fn own_lines(&self, index: usize) -> Vec<usize> {
        let mut lines = self.preceding(index);
        lines.retain(|it| self.line(*it).shares_handler(self.line(index)));
        lines
    }

    /// Adds those of `waits` that are new, and drawn before the line `index`.
    fn wait_for(&mut self, index: usize, waits: impl IntoIterator<Item = Wait>) {
        let line = &mut self.sequence.lines[index];
        for wait in waits {
            let is_known =
                |it: &Wait| it.step == wait.step && (it.switch.is_none() || it.switch == wait.switch);
            if wait.step < line.step && !line.waits.iter().any(is_known) {
                line.waits.push(wait);
            }
        }
    }

    /// Returns the index of the switch that makes the same guess as `new`, and adds it if there is none.
    fn switch(&mut self, new: Switch) -> usize {
        let is_same = |known: &Switch| {
            let (one, other) = (self.line(known.line), self.line(new.line));
            known.kind == new.kind
                && one.from == other.from
                && match new.kind {
                    SwitchKind::Calls => true,
                    SwitchKind::Notification | SwitchKind::Replies => one.label == other.label,
                    SwitchKind::Order | SwitchKind::Rest => one.step == other.step,
                }
        };
        let Some(index) = self.sequence.switches.iter().position(is_same) else {
            self.sequence.switches.push(new);
            return self.sequence.switches.len() - 1;
        };
        let first = self.sequence.switches[index].line;
        if new.kind == SwitchKind::Calls && self.line(first).label != self.line(new.line).label {
            self.sequence.switches[index].other = Some(new.line);
        }
        index
    }

    /// Waits for the replies to the `own` lines. Equally labelled requests to several lanes may need only a
    /// majority.
    fn wait_for_replies(&mut self, index: usize, own: &[usize]) {
        let step = self.line(index).step;
        let answered = |request: &usize| {
            let reply = self.line(*request).reply.filter(|it| *it < index)?;
            Some((*request, reply, self.line(reply).arrival.filter(|it| *it < step)?))
        };
        let mut rest = Vec::from_iter(own.iter().filter_map(answered));
        while let Some(&(first, first_reply, _)) = rest.first() {
            let group: Vec<_>;
            (group, rest) = rest.into_iter().partition(|it| self.line(it.0).label == self.line(first).label);
            let follows_reply =
                |request| self.preceding(request).iter().any(|line| group.iter().any(|it| it.1 == *line));
            let is_broadcast = group.iter().any(|it| self.line(it.1).from != self.line(first_reply).from)
                && !group.iter().any(|it| follows_reply(it.0));
            let arrivals = Vec::from_iter(group.iter().map(|it| it.2));
            let mut switch = None;
            if is_broadcast && (self.names_majority || group.len() > 2) {
                let starts_on = !self.names_majority;
                switch = Some(self.switch(Switch {
                    kind: SwitchKind::Replies,
                    line: first,
                    other: None,
                    starts_on,
                }));
                self.sequence.lines[index].majorities.push(arrivals.clone());
            }
            self.wait_for(index, arrivals.into_iter().map(|step| Wait { switch, ..certain(step) }));
        }
    }

    /// Waits for the unanswered requests that the same initiator has meanwhile sent to this lane, and for the
    /// end of every call without a reply among the `own` lines and the handlers of those requests.
    fn wait_for_unanswered(&mut self, index: usize, own: Vec<usize>) {
        let line = self.line(index).clone();
        let mut joined = self.above(index);
        let since =
            line.request.or_else(|| joined.iter().copied().rfind(|it| self.line(*it).from == line.from));
        joined.retain(|it| {
            Some(*it) > since
                && Some(*it) != line.handles
                && self.line(*it).to == line.from
                && self.line(*it).is_implied
                && self.sequence.initiator(*it) == self.sequence.initiator(index)
        });
        let mut calls = own;
        for request in joined {
            self.wait_for(index, [once(self.line(request).end(), None)]);
            calls.extend(self.sequence.handler(request).map(|(it, _)| it).filter(|it| *it < index));
        }
        // The messages of a broadcast do not wait for each other.
        let is_same_broadcast = |call: &Line| call.label == line.label && call.to != line.to;
        calls.retain(|it| self.line(*it).is_implied && !is_same_broadcast(self.line(*it)));
        let above = self.above(index);
        for call in calls {
            let is_one_way = self.line(call).is_one_way;
            let kind = if is_one_way { SwitchKind::Notification } else { SwitchKind::Calls };
            let switch = Some(self.switch(Switch { kind, line: call, other: None, starts_on: !is_one_way }));
            self.sequence.lines[call].acknowledgement = switch;
            let steps = self.completion(call, index, &above);
            self.wait_for(index, steps.into_iter().map(|step| once(step, switch)));
        }
    }

    /// Makes a request wait until its receiver exists, if a message creates that lane.
    fn wait_for_creation(&mut self, index: usize) {
        let line = self.line(index);
        let creates_receiver = |it: &usize| self.written[*it].creates && self.line(*it).to == line.to;
        if line.role == Role::Request
            && let Some(creation) = (0..index).rfind(creates_receiver)
            && let Some(arrival) = self.line(creation).arrival
        {
            self.wait_for(index, [once(arrival, None)]);
        }
    }

    /// Returns the steps with which `call` is handled, as far as they are drawn `above` the line `index`.
    fn completion(&self, call: usize, index: usize, above: &[usize]) -> Vec<usize> {
        let mut steps = vec![self.line(call).end()];
        for (inner, line) in self.sequence.handler(call).filter(|(it, _)| above.contains(it)) {
            steps.push(line.step);
            if line.is_implied && !line.is_one_way {
                steps.extend(self.completion(inner, index, above));
            }
            steps.extend(line.reply.filter(|it| *it < index).map(|it| self.line(it).end()));
        }
        steps
    }

    /// Waits for the line above, if that involves only other lanes and nothing else orders the two.
    fn wait_for_line_above(&mut self, index: usize) {
        let line = self.line(index);
        let Some(&above) = self.above(index).last() else { return };
        let owes_reply = line.handles.is_some_and(|it| self.line(it).reply >= Some(index));
        // Work in the background goes on whether or not the answer to its original request arrives.
        let mut callers = std::iter::successors(line.handles, |it| self.line(*it).handles);
        let is_background = callers.any(|it| self.line(it).reply == Some(above));
        // The receivers of a fan-out are drawn one below another, but each acts on its own request.
        let is_fanned_out = line.handles.is_some_and(|it| {
            self.line(it).reply.is_none()
                && self.sequence.handler(it).next().is_some_and(|(first, _)| first == index)
                && self.sequence.initiator(above) == self.sequence.initiator(index)
        });
        let is_exempt = line.role == Role::Reply
            || is_fanned_out
            || is_background
            || line.is_async
            || is_one_way_label(&line.label)
            || owes_reply
            || line.handles.is_some() && line.role == Role::Local
            || [self.line(above).from, self.line(above).to].contains(&line.from);
        if is_exempt || !self.assume_order(index, above, Some(above)) {
            return;
        }
        let line = &mut self.sequence.lines[index];
        line.is_assumed = true;
        // Such a line starts a new piece of work, which a duplicate of an earlier message does not repeat.
        line.waits.iter_mut().for_each(|wait| wait.is_per_run = false);
    }

    /// Makes the line `index` wait for the end of `other` under a switch, which mentions the `named` line. Returns
    /// `false` if that wait is impossible or implied.
    fn assume_order(&mut self, index: usize, other: usize, named: Option<usize>) -> bool {
        let (step, end) = (self.line(index).step, self.line(other).end());
        if end >= step || self.sequence.prerequisites(step, Flipped::default())[end] {
            return false;
        }
        let switch =
            self.switch(Switch { kind: SwitchKind::Order, line: index, other: named, starts_on: true });
        self.sequence.lines[index].waits.push(once(end, Some(switch)));
        true
    }

    /// Removes the waits that an earlier line of the handler shares. Otherwise a link would grow with the square
    /// of the diagram's length.
    fn remove_inherited_waits(&mut self, index: usize) {
        if self.line(index).role == Role::Note {
            return;
        }
        let own = self.own_lines(index);
        let (earlier, rest) = self.sequence.lines.split_at_mut(index);
        for inherited in own.into_iter().map(|it| &earlier[it]) {
            let is_shared = |wait: &Wait| {
                inherited.waits.iter().any(|it| (it.step, it.switch) == (wait.step, wait.switch))
            };
            rest[0].waits.retain(|wait| !is_shared(wait));
            rest[0].majorities.retain(|group| !inherited.majorities.contains(group));
        }
    }

    /// Puts the guesses beyond the limit under the last switch, except those that start off.
    fn merge_further_switches(&mut self) {
        const LAST: usize = MAX_SWITCHES - 1;
        let switches = &mut self.sequence.switches;
        if switches.len() <= MAX_SWITCHES {
            return;
        }
        let is_kept = |switch: &usize| *switch < LAST || switches[*switch].starts_on;
        for line in &mut self.sequence.lines {
            line.waits.retain(|wait| wait.switch.as_ref().is_none_or(is_kept));
            line.waits.iter_mut().for_each(|wait| wait.switch = wait.switch.map(|it| it.min(LAST)));
            line.acknowledgement = line.acknowledgement.filter(is_kept).map(|it| it.min(LAST));
        }
        switches.truncate(MAX_SWITCHES);
        switches[LAST] = Switch { kind: SwitchKind::Rest, starts_on: true, ..switches[LAST] };
    }
}
