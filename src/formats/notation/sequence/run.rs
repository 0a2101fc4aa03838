//! Picks one path through a sequence diagram's blocks, writes it in the figure notation, and reports what it
//! omits.

use std::collections::BTreeMap;
use std::ops::Range;

use lightcone_analysis::outline::{Choice, Line, Outline};
use lightcone_engine::base::{EventId, NodeId, Sort};

use super::blocks::{Blocks, Span};
use super::choose::Offer;
use super::label;
use super::notes::{self, Calculation};
use super::{Arrow, Block, Branches, Diagram, Mistake, Statement, mistake};
use crate::notation::accents::composed;
use crate::notation::line::MAX_INSTANTS;
use crate::notation::source::spell;
use crate::notation::{MAX_LANES, MAX_LINES, quote};

/// The maximum number of blocks, such as `alt` or `loop`, whose translation is explained to the user
/// individually.
const MAX_BLOCKS: usize = 20;
/// The maximum number of line numbers in each explanation.
const MAX_LISTED: usize = 4;

/// The number of preceding steps that are searched for the event to which a note refers.
const MAX_LOOK_BACK: usize = 64;

/// A note for the user about how some lines were translated. Notes are listed in the order of these variants.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Remark {
    /// A block's line number, and a description of how the block was interpreted.
    Block(u32, String),
    LeftOut(&'static str),
    Read(&'static str),
}

struct Lane {
    id: String,
    name: String,
    order: i32,
    /// The lane's position among those with the same `order`.
    place: usize,
    is_person: bool,
}

/// One message of the sequence diagram. A message that a participant sends only to itself is drawn as a local
/// event.
struct Step {
    /// The index of the statement.
    index: usize,
    from: Option<usize>,
    to: Vec<usize>,
    is_lost: bool,
    /// The step's entry in the outline. Its event is not known yet.
    line: Line,
}

impl Step {
    fn is_local(&self) -> bool {
        self.from.is_some_and(|from| self.to == [from])
    }
}

/// A branch of a block, or the whole diagram.
#[derive(Default)]
struct Branch {
    /// The messages and local events in this part of the diagram, in consecutive groups. Those within one
    /// group happen concurrently.
    rounds: Vec<Vec<Step>>,
}

/// Orders the branches of a `par2` block, which authors use to put the hops of one message in a row.
#[derive(Default)]
struct Relays {
    /// For each lane, the round and the sender of a message that it receives in an earlier branch.
    received: BTreeMap<usize, (usize, Option<usize>)>,
}

impl Relays {
    /// Returns the round in which the next branch starts: 0, unless its first message forwards an earlier
    /// branch's message to a third participant.
    fn schedule(&mut self, rounds: &[Vec<Step>]) -> usize {
        let first = rounds.iter().flatten().next().filter(|step| !step.is_local());
        let after_receipt = |step: &Step| {
            let (round, sender) = self.received.get(&step.from?)?;
            sender.is_none_or(|sender| step.to != [sender]).then_some(round + 1)
        };
        let start = first.and_then(after_receipt).unwrap_or(0);
        for (index, round) in rounds.iter().enumerate().rev() {
            for step in round.iter().filter(|step| !step.is_lost && !step.is_local()) {
                self.received.extend(step.to.iter().map(|&lane| (lane, (start + index, step.from))));
            }
        }
        start
    }
}

/// The blocks around a statement, in the form that [`Line`] records.
#[derive(Clone, Default)]
struct Context {
    parallel: Vec<(u32, usize)>,
    optional: Vec<u32>,
    alternative: Option<String>,
}

/// How a sequence of statements ends.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Exit {
    Normal,
    /// The rest of the enclosing block is left out, as after a `break`.
    Early,
}

struct Run<'d> {
    blocks: &'d Blocks<'d>,
    wanted: &'d Branches,
    title: String,
    lanes: Vec<Lane>,
    /// The branch to which statements are currently being added.
    branch: Branch,
    /// The branches around `branch`, from the outermost inwards.
    enclosing: Vec<Branch>,
    /// The statements that follow the open block in each branch of `enclosing`.
    later: Vec<Range<usize>>,
    context: Context,
    /// Whether the next message creates its receiver.
    is_creating: bool,
    choices: Vec<Choice>,
    remarks: Vec<(Remark, u32)>,
}

/// Translates the path through `statements` that takes the `wanted` branches, and returns `diagram` with the
/// resulting source, outline and notes filled in.
pub(super) fn translate(
    diagram: &Diagram,
    title: &str,
    statements: &[(u32, Statement)],
    wanted: &Branches,
) -> Result<Diagram, Mistake> {
    let blocks = Blocks::of(diagram.language, statements)?;
    let mut run = Run {
        blocks: &blocks,
        wanted,
        title: label::plain(title.trim().trim_matches(['"', '\''])),
        lanes: Vec::new(),
        branch: Branch::default(),
        enclosing: Vec::new(),
        later: Vec::new(),
        context: Context::default(),
        is_creating: false,
        choices: Vec::new(),
        remarks: Vec::new(),
    };
    run.add_all(diagram.line)?;
    let remarks = sentences(std::mem::take(&mut run.remarks));
    let mut source = Vec::from_iter(remarks.iter().map(|remark| (diagram.line, format!("# {remark}"))));
    let mut steps = run.write(diagram.line, &mut source)?;
    steps.order_by_key(|(_, step)| step.index);
    let (places, lines) = steps.into_iter().map(|(place, step)| (place, step.line.clone())).unzip();
    let people = (0..).zip(run.lane_order()).filter(|(_, lane)| run.lanes[*lane].is_person);
    let people = people.map(|(node, _)| NodeId(node)).collect();
    Ok(Diagram {
        name: if run.title.is_empty() { diagram.name.clone() } else { run.title },
        remarks,
        source: Ok(source),
        outline: Some(Outline { choices: run.choices, people, lines, ..Outline::default() }),
        places,
        offers: Offer::all(&blocks),
        ..diagram.clone()
    })
}

impl Run<'_> {
    fn add_all(&mut self, head: u32) -> Result<(), Mistake> {
        self.walk(0..self.blocks.statements.len())?;
        if let Some(step) = self.branch.rounds.iter().flatten().nth(MAX_LINES) {
            let says =
                format!("there are more than {MAX_LINES} messages and notes; split it into two diagrams");
            return Err(mistake(step.line.number, says));
        }
        if self.lanes.iter().map(|lane| &lane.name).chain([&self.title]).any(|name| label::is_truncated(name))
        {
            self.remarks.push((Remark::LeftOut("the ends of long names"), head));
        }
        if self.lanes.is_empty() {
            return Err(mistake(head, "this diagram has no participant; add a message".to_owned()));
        }
        Ok(())
    }

    /// Adds the statements of one branch, or of the whole diagram.
    fn walk(&mut self, mut rest: Range<usize>) -> Result<Exit, Mistake> {
        let blocks = self.blocks;
        while let Some(index) = rest.next() {
            let Some(span) = blocks.spans.get(&index) else {
                self.declare(index..index + 1)?;
                self.add(index);
                continue;
            };
            rest.start = rest.end.min(span.end() + 1);
            self.later.push(rest.clone());
            let exit = self.block(index as u32, span)?;
            self.later.pop();
            if exit == Exit::Early {
                self.declare(rest)?;
                return Ok(exit);
            }
        }
        Ok(Exit::Normal)
    }

    /// Records the title and the participants of some statements. Lanes do not depend on the chosen branches.
    fn declare(&mut self, statements: Range<usize>) -> Result<(), Mistake> {
        let blocks = self.blocks;
        for (line, statement) in &blocks.statements[statements] {
            match statement {
                Statement::Title(title) => self.title.clone_from(title),
                Statement::Participant(id, name, order) => {
                    let lane = self.lane(id);
                    let lane = &mut self.lanes[lane];
                    if let Some(name) = name.as_ref().filter(|name| !name.is_empty()) {
                        lane.name.clone_from(name);
                    }
                    lane.order = if *order == 0 { lane.order } else { *order };
                }
                Statement::Actor(id) => {
                    let lane = self.lane(id);
                    self.lanes[lane].is_person = true;
                }
                Statement::Redeclared(id) => {
                    let lane = self.lane(id);
                    self.lanes[lane].place = self.last_place();
                }
                Statement::Note(ids, _) => ids.iter().for_each(|id| _ = self.lane(id)),
                _ => {}
            }
            if self.lanes.len() > MAX_LANES {
                let says =
                    format!("there are more than {MAX_LANES} participants; split it into two diagrams");
                return Err(mistake(*line, says));
            }
        }
        Ok(())
    }

    fn add(&mut self, index: usize) {
        let blocks = self.blocks;
        match &blocks.statements[index] {
            (_, Statement::Arrow(arrow)) => self.arrow(index, arrow),
            (_, Statement::Creation) => self.is_creating = true,
            (line, Statement::Note(ids, text)) => {
                let remark = self.note(index, ids, text);
                self.remarks.push((remark, *line));
            }
            (line, Statement::LeftOut(what)) => self.remarks.push((Remark::LeftOut(what), *line)),
            (line, Statement::Read(says)) => self.remarks.push((Remark::Read(says), *line)),
            _ => {}
        }
    }

    fn note(&mut self, index: usize, ids: &[String], text: &str) -> Remark {
        let mut lanes = Vec::from_iter(ids.iter().map(|id| self.lane(id)));
        lanes.dedup();
        match lanes[..] {
            [] => Remark::LeftOut("notes without a lane"),
            [_] if notes::is_stamp(text) => Remark::LeftOut("notes that are only a stamp"),
            [lane] if self.calculates_last_stamp(lane, text) => {
                Remark::LeftOut("notes that calculate the preceding event's timestamp")
            }
            [lane] => {
                let line = Line { is_note: true, ..self.line(index, text) };
                self.step(Step { index, from: Some(lane), to: lanes, is_lost: false, line }, false);
                Remark::Read("A note at one lane is a local event")
            }
            _ => Remark::LeftOut("notes over several lanes"),
        }
    }

    fn line(&self, index: usize, label: &str) -> Line {
        let Context { parallel, optional, alternative } = self.context.clone();
        Line {
            number: self.blocks.statements[index].0,
            event: EventId(0),
            label: label.to_owned(),
            is_note: false,
            is_dashed: false,
            is_async: false,
            creates: false,
            parallel,
            optional,
            alternative,
        }
    }

    /// Returns whether `note` only calculates the timestamp of the latest event on `lane`.
    fn calculates_last_stamp(&self, lane: usize, note: &str) -> bool {
        let enclosing = self.enclosing.iter().rev();
        let steps =
            [&self.branch].into_iter().chain(enclosing).flat_map(|it| it.rounds.iter().flatten().rev());
        let is_on_lane = |step: &&Step| step.from == Some(lane) || !step.is_lost && step.to.contains(&lane);
        let Some(last) = steps.take(MAX_LOOK_BACK).find(is_on_lane).filter(|step| !step.is_local()) else {
            return false;
        };
        let is_known = |word: &str| {
            let ends = [Some(lane), last.from, last.to.first().copied()].into_iter().flatten();
            let names =
                ends.flat_map(|end| [&self.lanes[end].id, &self.lanes[end].name]).chain([&last.line.label]);
            names.flat_map(|name| name.split(|it: char| !it.is_alphabetic())).any(|it| it == word)
        };
        let kind = if last.from == Some(lane) { Calculation::Send } else { Calculation::Receive };
        notes::calculation(note, &is_known) == Some(kind)
    }

    /// Returns the index of the lane for `id`, adding the lane if it is new. A quoted id may also match a
    /// lane's display name.
    fn lane(&mut self, id: &str) -> usize {
        let name = label::unquoted(id);
        let known = self.lanes.iter().position(|lane| lane.id == id || Some(lane.name.as_str()) == name);
        known.unwrap_or_else(|| {
            let name = label::plain(name.unwrap_or(id));
            let place = self.last_place();
            self.lanes.push(Lane { id: id.to_owned(), name, order: 0, place, is_person: false });
            self.lanes.len() - 1
        })
    }

    /// Returns a place behind all lanes.
    fn last_place(&self) -> usize {
        self.lanes.iter().map(|lane| lane.place + 1).max().unwrap_or(0)
    }

    fn arrow(&mut self, index: usize, arrow: &Arrow) {
        let from = arrow.from.as_ref().map(|id| self.lane(id));
        let to = arrow.to.iter().map(|id| self.lane(id)).collect();
        let (is_dashed, is_async) = (arrow.is_dashed, arrow.is_async);
        let creates = std::mem::take(&mut self.is_creating);
        let line = Line { is_dashed, is_async, creates, ..self.line(index, &arrow.label) };
        let step = Step { index, from, to, is_lost: arrow.is_lost, line };
        let line = step.line.number;
        let last = self.branch.rounds.last().and_then(|round| round.last());
        let is_second_way = arrow.is_parallel && last.is_some_and(|last| last.line.number == line);
        let remark = match from {
            _ if step.is_local() => Some(Remark::Read("A message to its own sender is a local event")),
            None if step.is_lost => Some(Remark::LeftOut("lost messages from outside")),
            _ if step.is_lost => Some(Remark::Read("An arrow that ends in a cross is a lost message")),
            _ => is_second_way.then_some(Remark::Read("A two-way arrow is two messages that cross")),
        };
        self.remarks.extend(remark.map(|remark| (remark, line)));
        if !(step.is_lost && from.is_none() || step.is_local() && is_second_way) {
            self.step(step, arrow.is_parallel);
        }
    }

    fn step(&mut self, mut step: Step, is_parallel: bool) {
        if label::is_truncated(&step.line.label) {
            self.remarks.push((Remark::LeftOut("the ends of long labels"), step.line.number));
        }
        let Some(round) = self.branch.rounds.last_mut().filter(|_| is_parallel) else {
            return self.branch.rounds.push(vec![step]);
        };
        // Simultaneous steps count as the branches of a block, which is numbered after its first statement.
        let block = round[0].index as u32;
        if round[0].line.parallel.last() != Some(&(block, 0)) {
            round.iter_mut().enumerate().for_each(|(nth, it)| it.line.parallel.push((block, nth)));
        }
        step.line.parallel.push((block, round.len()));
        round.push(step);
    }

    /// Adds a block such as `alt` or `loop`, whose unique number is `id`. A figure shows only one execution,
    /// so it takes all branches of a parallel block, and otherwise at most one besides the body of a `critical`.
    fn block(&mut self, id: u32, span: &Span) -> Result<Exit, Mistake> {
        let early_reply = self.blocks.early_reply(span, &self.later);
        let taken = self.choose(span, early_reply.is_some());
        // An `alt` that gives the only reply is an early return, which authors draw in place of a `break`.
        let is_exit = span.block == Block::Break || span.block == Block::Alt && early_reply == Some(true);
        let is_exit = is_exit && span.is_optional() && taken == 0;
        let says = describe(span, taken, is_exit);
        let remark = says.map_or(Remark::LeftOut("frames"), |says| Remark::Block(span.line, says));
        self.remarks.push((remark, span.line));

        let (outer, mut drawn, mut exit) = (self.context.clone(), Vec::new(), Exit::Normal);
        let has_body = span.block == Block::Critical;
        if has_body {
            self.walk(span.branches[0].statements.clone())?;
        }
        for (index, branch) in span.branches.iter().enumerate().skip(usize::from(has_body)) {
            if index != taken && !span.is_parallel() {
                self.declare(branch.statements.clone())?;
                continue;
            }
            if span.is_parallel() {
                self.context.parallel.push((id, index));
            } else if span.is_optional() && span.block != Block::Condition {
                self.context.optional.push(id);
            } else if let Some(other) = span.branches.get(usize::from(taken == 0)) {
                self.context.alternative = Some(other.label.clone());
            }
            self.enclosing.push(std::mem::take(&mut self.branch));
            exit = self.walk(branch.statements.clone())?;
            drawn.push(std::mem::replace(&mut self.branch, self.enclosing.pop().unwrap_or_default()));
            self.context = outer.clone();
        }
        self.append(span.block, drawn);
        Ok(match span.block {
            _ if is_exit => Exit::Early,
            // These blocks are not part of the interaction, so a `break` ends the block around them.
            Block::Highlight | Block::Condition => exit,
            _ => Exit::Normal,
        })
    }

    /// Returns the index of the branch to draw, which is 1 if a single branch is skipped.
    fn choose(&mut self, span: &Span, has_early_reply: bool) -> usize {
        let default = match span.is_optional() {
            true => usize::from(span.block == Block::Break || has_early_reply),
            false => self.blocks.default_branch(span),
        };
        if !span.is_choice() {
            return default;
        }
        let wanted = self.wanted.get(&span.line).filter(|index| **index < span.branches.len().max(2));
        let taken = wanted.copied().unwrap_or_else(|| span.consistent_branch(default, &self.choices));
        self.choices.push(Choice { line: span.line, branches: span.labels(), taken });
        taken
    }

    /// Appends the drawn branches of a block to the current branch, side by side.
    fn append(&mut self, block: Block, branches: Vec<Branch>) {
        let start = self.branch.rounds.len();
        let mut relays = Relays::default();
        for Branch { rounds } in branches {
            let delay = if block == Block::Row { relays.schedule(&rounds) } else { 0 };
            if delay > 0 {
                let says = "In `par2`, a relay forwards a message after it has received it";
                self.remarks.push((Remark::Read(says), rounds[0][0].line.number));
            }
            for (place, round) in (start + delay..).zip(rounds) {
                match self.branch.rounds.get_mut(place) {
                    Some(shared) => shared.extend(round),
                    None => self.branch.rounds.push(round),
                }
            }
        }
    }

    /// Returns the indices of the lanes, in the order in which they are drawn.
    fn lane_order(&self) -> Vec<usize> {
        let mut indices = Vec::from_iter(0..self.lanes.len());
        indices.order_by_key(|index| (self.lanes[*index].order, self.lanes[*index].place));
        indices
    }

    /// Returns a unique name for each lane. Lanes with the same display name get their ids appended.
    fn names(&self) -> Vec<String> {
        let mut names = Vec::<String>::new();
        for Lane { id, name, .. } in &self.lanes {
            let is_shared =
                name != id && self.lanes.iter().any(|other| other.name == *name && other.id != *id);
            let mut name = if is_shared { format!("{name} ({})", label::plain(id)) } else { name.clone() };
            while name.is_empty() || names.iter().any(|other| composed(other) == composed(&name)) {
                name.push('′');
            }
            names.push(name);
        }
        names
    }

    /// Writes the diagram in the figure notation, appending `(original line number, text)` pairs to `source`.
    ///
    /// Concurrent messages are written one after another. If a message's receiver acts later in such a group,
    /// the message is delayed until after the group. Returns each step with its line number in `source`.
    fn write(&self, head: u32, source: &mut Vec<(u32, String)>) -> Result<Vec<(u32, &Step)>, Mistake> {
        if !self.title.is_empty() {
            source.push((head, format!("title {}", quote(&self.title))));
        }
        let names = self.names();
        let ordered = Vec::from_iter(self.lane_order().into_iter().map(|lane| names[lane].clone()));
        source.push((head, spell::lanes(&ordered)));
        let mut steps = Vec::new();
        for round in &self.branch.rounds {
            let mut delayed = 0;
            for (index, step) in round.iter().enumerate() {
                let later = &round[index + 1..];
                let is_awaited = later.iter().filter_map(|it| it.from).any(|lane| step.to.contains(&lane));
                let is_delayed = is_awaited && step.from.is_some() && !step.is_local() && !step.is_lost;
                let instants = later.len() + 1 + delayed;
                if is_delayed && instants > MAX_INSTANTS as usize {
                    let says = format!("more than {MAX_INSTANTS} messages are parallel; split the block");
                    return Err(mistake(step.line.number, says));
                }
                let delay = if is_delayed { format!(" +{instants}") } else { String::new() };
                delayed += usize::from(is_delayed);
                source.push((step.line.number, statement(step, &names, &delay)));
                steps.push((source.len() as u32, step));
            }
            if delayed > 1 {
                source.push((round[0].line.number, format!("wait {}", delayed - 1)));
            }
        }
        Ok(steps)
    }
}

/// Tells the user how a block is drawn. Returns `None` for a mere frame.
fn describe(span: &Span, taken: usize, is_exit: bool) -> Option<String> {
    let (name, all) = (&span.branches[0].quoted, span.branches.len());
    Some(match span.block {
        Block::Parallel | Block::Row if all == 1 => format!("{name} has one branch, which is drawn in order"),
        Block::Parallel | Block::Row => {
            format!("The {all} branches of {name} advance side by side, a line of each at a time")
        }
        Block::Critical if taken > 0 => {
            let others = if all > 2 { ", and its other options are left out" } else { "" };
            format!("{name} is followed by {}{others}", span.branches[taken].quoted)
        }
        Block::Critical if all > 1 => format!("{name} is drawn without its options"),
        _ if all > 1 => {
            let more = if all > 2 { format!(" and {} more are", all - 2) } else { " is".to_owned() };
            let (name, other) =
                (&span.branches[taken].quoted, &span.branches[usize::from(taken == 0)].quoted);
            format!("{name} is taken, and {other}{more} left out")
        }
        Block::Critical | Block::Frame | Block::Highlight => return None,
        Block::Loop => format!("{name} is drawn once"),
        _ if taken > 0 => format!("{name} is not taken, so its lines are left out"),
        _ if is_exit => format!("{name} is taken, so the rest of the enclosing block or diagram is left out"),
        _ => format!("{name} is taken"),
    })
}

fn statement(step: &Step, names: &[String], delay: &str) -> String {
    let from = step.from.map_or(String::new(), |lane| spell::name(&names[lane]));
    let to = Vec::from_iter(step.to.iter().map(|&lane| spell::name(&names[lane]) + delay)).join(", ");
    let label = if step.line.label.is_empty() { String::new() } else { spell::label(&step.line.label) };
    let words = match step.is_local() {
        true if label.is_empty() => format!("{from} does"),
        true => from,
        false if step.is_lost && !to.is_empty() => format!("{from} -x {to}"),
        false => format!("{from} -> {to}"),
    };
    format!("{}{label}", words.trim())
}

/// Formats the remarks on a diagram's translation as sentences for the user. There is one for each block
/// (such as `alt`), one for each interpretation rule applied, and one that lists everything omitted.
fn sentences(remarks: Vec<(Remark, u32)>) -> Vec<String> {
    let mut grouped = BTreeMap::<Remark, Vec<u32>>::new();
    for (remark, line) in remarks {
        grouped.entry(remark).or_default().push(line);
    }
    let (mut all, mut left_out, mut read) = (Vec::new(), Vec::new(), Vec::new());
    for (remark, mut lines) in grouped {
        lines.dedup();
        let listed = Vec::from_iter(lines.iter().take(MAX_LISTED).map(u32::to_string)).join(", ");
        let place = match lines.len() {
            1 => format!("line {listed}"),
            count if count > MAX_LISTED => format!("lines {listed} and {} more", count - MAX_LISTED),
            _ => format!("lines {listed}"),
        };
        match remark {
            Remark::Block(_, says) => all.push(format!("{says} ({place}).")),
            Remark::LeftOut(what) => left_out.push(format!("{what} ({place})")),
            Remark::Read(says) => read.push(format!("{says} ({place}).")),
        }
    }
    if all.len() > MAX_BLOCKS + 1 {
        let more = all.split_off(MAX_BLOCKS).len();
        all.push(format!("{more} more blocks are read alike."));
    }
    all.extend((!left_out.is_empty()).then(|| format!("Left out: {}.", left_out.join("; "))));
    all.extend(read);
    all
}
