//! Keeps what a sequence diagram says beyond its events, after a gesture has converted it to the figure notation.
//!
//! Arrow styles and enclosing blocks become *marks*, which are comments in square brackets. From these, the
//! diagram's outline is read again, so that it runs with the same waits:
//!
//! ```text
//! # sequence diagram
//! # actors: Customer
//! Stock -> Shop: reserved # [dashed, par 4.1]
//! ```

use lightcone_analysis::outline::{Line, Outline};
use lightcone_course::scenes::drawing::sequence::Keywords;
use lightcone_course::scenes::drawing::sequence::answers::{addressed, without_answers};
use lightcone_engine::base::{EventId, NodeId, Sort};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_formats::notation::{self, Part};

use super::Editor;
use super::answers::Renaming;

/// The line which says that a figure runs as a sequence diagram.
const HEAD: &str = "# sequence diagram";
/// The start of the line that names the lanes which are people.
const ACTORS: &str = "# actors: ";
/// The line that stands for a mention of a majority in a part of the original that is not drawn.
const MAJORITY: &str = "# A majority of the replies is enough.";
/// The text before the marks of each statement on a line.
const OPENING: &str = "# [";
/// The mark before the label of another branch. It comes last, since the label may contain commas.
const ALTERNATIVE: &str = "instead of ";

/// Returns the marks of `line`, separated by commas.
fn spell(line: &Line) -> String {
    let flags = [
        (line.is_note, "note"),
        (line.is_dashed, "dashed"),
        (line.is_async, "async"),
        (line.creates, "creates"),
    ];
    let mut marks =
        Vec::from_iter(flags.iter().filter(|(is_set, _)| *is_set).map(|(_, it)| (*it).to_owned()));
    marks.extend(line.parallel.iter().map(|(block, branch)| format!("par {block}.{branch}")));
    marks.extend(line.optional.iter().map(|block| format!("opt {block}")));
    marks.extend(
        line.alternative.iter().map(|label| format!("{ALTERNATIVE}{}", label.replace(['[', ']'], ""))),
    );
    marks.join(", ")
}

/// Applies the result of [`spell`] to `line`. Returns `None` if the text is some other comment.
fn apply(marks: &str, mut line: Line) -> Option<Line> {
    let (marks, alternative) =
        marks.split_once(ALTERNATIVE).map_or((marks, None), |(it, label)| (it, Some(label)));
    line.alternative = alternative.map(str::to_owned);
    for mark in marks.split(',').map(str::trim).filter(|it| !it.is_empty()) {
        match mark.split_once(' ').unwrap_or((mark, "")) {
            ("note", "") => line.is_note = true,
            ("dashed", "") => line.is_dashed = true,
            ("async", "") => line.is_async = true,
            ("creates", "") => line.creates = true,
            ("opt", block) => line.optional.push(block.parse().ok()?),
            ("par", place) => {
                let (block, branch) = place.split_once('.')?;
                line.parallel.push((block.parse().ok()?, branch.parse().ok()?));
            }
            _ => return None,
        }
    }
    Some(line)
}

fn unmarked(number: u32, event: EventId) -> Line {
    Line {
        number,
        event,
        label: String::new(),
        is_note: false,
        is_dashed: false,
        is_async: false,
        creates: false,
        parallel: Vec::new(),
        optional: Vec::new(),
        alternative: None,
    }
}

/// Separates a comment into the marks of each statement, and the rest.
fn split(comment: &str) -> (Vec<&str>, String) {
    let mut pieces = comment.split(OPENING);
    let (mut groups, mut rest) = (Vec::new(), pieces.next().unwrap_or_default().to_owned());
    for piece in pieces {
        match piece.split_once(']').filter(|(marks, _)| apply(marks, unmarked(0, EventId(0))).is_some()) {
            Some((marks, after)) => {
                groups.push(marks);
                rest = [rest.trim_end(), after].concat();
            }
            None => rest = [&rest, OPENING, piece].concat(),
        }
    }
    (groups, rest)
}

/// Returns a line without marks for each event of `trace` that is not the end of an arrow between two lanes.
fn lines_of(trace: &Trace) -> Vec<Line> {
    let line = |event: EventId| {
        let send = trace
            .message(event)
            .filter(|_| trace.kind(event) == EventKind::Receive)
            .and_then(|it| trace.sent(it));
        if send.is_some_and(|send| trace.node(send) != trace.node(event)) {
            return None;
        }
        // The arrival of a message to its own sender does no work.
        Some(Line {
            label: trace.label(event),
            is_note: send.is_some(),
            ..unmarked(trace.line(event)?, event)
        })
    };
    trace.events().filter_map(line).collect()
}

/// Returns the outline of a converted diagram, whose text is `source` and whose events are `trace`. Returns `None`
/// for any other figure, and for one with a duplicate, which no sequence diagram can state.
pub fn outline(source: &str, trace: &Trace) -> Option<Outline> {
    if !source.lines().any(|line| line == HEAD) || trace.message_ids().any(|it| trace.arrivals(it).len() > 1)
    {
        return None;
    }
    let parts = notation::outline(source);
    let mut lines = Vec::<Line>::new();
    for line in lines_of(trace) {
        let (groups, _) = split(parts.get((line.number as usize).checked_sub(1)?)?.comment);
        let nth = lines.iter().filter(|it| it.number == line.number).count();
        lines.push(groups.get(nth).and_then(|marks| apply(marks, line.clone())).unwrap_or(line));
    }
    // Parallel branches are drawn in turns, but were written one after the other.
    let written_order = |line: &Line| {
        let mut order = Vec::new();
        for (block, branch) in &line.parallel {
            let first = lines.iter().find(|it| it.parallel.iter().any(|(other, _)| other == block));
            order.extend([first.unwrap_or(line).event.index(), *branch]);
        }
        order.push(line.event.index());
        order
    };
    let mut ordered = Vec::from_iter(lines.iter().map(|line| (written_order(line), line)));
    ordered.order_by_key(|(order, _)| order.clone());
    let actors =
        source.lines().find_map(|line| line.strip_prefix(ACTORS)).map(|names| format!(", {names}, "));
    let is_person =
        |lane: &NodeId| actors.as_ref().is_some_and(|it| it.contains(&format!(", {}, ", trace.name(*lane))));
    Some(Outline {
        text: source.to_owned(),
        first_line: 1,
        choices: Vec::new(),
        people: NodeId::first(trace.nodes()).filter(is_person).collect(),
        lines: ordered.into_iter().map(|(_, line)| line.clone()).collect(),
    })
}

/// Returns, for each of the `new` lines, the index of the `old` line that it was before an edit.
fn origins((before, old): (&Trace, &[Line]), (after, new): (&Trace, &[Line])) -> Vec<Option<usize>> {
    let labels = Vec::from_iter(old.iter().map(|it| before.label(it.event)));
    let mut origins = vec![None; new.len()];
    let mut is_taken = vec![false; old.len()];
    // One edit changes only one of an event's time, lane name and label.
    for changed in [None, Some(0), Some(1), Some(2)] {
        for (line, origin) in new.iter().zip(&mut origins).filter(|(_, origin)| origin.is_none()) {
            let is_same = |index: &usize| {
                let (one, other) = (old[*index].event, line.event);
                !is_taken[*index]
                    && before.kind(one) == after.kind(other)
                    && (changed == Some(0) || before.at(one) == after.at(other))
                    && (changed == Some(1) || before.name(before.node(one)) == after.name(after.node(other)))
                    && (changed == Some(2) || labels[*index] == line.label)
            };
            *origin = (0..old.len()).find(is_same);
            if let Some(index) = *origin {
                is_taken[index] = true;
            }
        }
    }
    origins
}

/// Returns `edited`, which is the editor's figure after a gesture, with the marks and answers of the sequence
/// diagram that the editor shows, if it shows one.
pub(super) fn carried_over(editor: &Editor, edited: &str) -> String {
    let (Some(outline), Ok(figure)) = (editor.outline(), notation::read(edited)) else {
        return edited.to_owned();
    };
    let (before, after, new) = (&editor.shown.figure.trace, &figure.trace, lines_of(&figure.trace));
    let origins = origins((before, &outline.lines), (after, &new));
    let renaming = Renaming::of((before, &outline.lines), (after, &new), &origins);

    let mut result = format!("{HEAD}\n");
    let people = outline.people.iter().map(|lane| renaming.lane(before.name(*lane)));
    let people = Vec::from_iter(people.filter(|name| after.names().iter().any(|it| it == name)));
    if !people.is_empty() {
        result += &format!("{ACTORS}{}\n", people.join(", "));
    }
    if Keywords::Majority.occur_in(&without_answers(&outline.text))
        && !Keywords::Majority.occur_in(&without_answers(edited))
    {
        result += &format!("{MAJORITY}\n");
    }
    for (number, (text, Part { words, comment, .. })) in
        (1..).zip(edited.lines().zip(notation::outline(edited)))
    {
        let (former, rest) = split(comment);
        let is_only_marks = !former.is_empty() && words.is_empty() && rest.trim().is_empty();
        if text == HEAD || text.starts_with(ACTORS) || addressed(text).is_some() || is_only_marks {
            continue;
        }
        let own = new.iter().zip(&origins).filter(|(line, _)| line.number == number);
        let mut groups =
            Vec::from_iter(own.map(|(_, it)| it.map(|it| spell(&outline.lines[it])).unwrap_or_default()));
        while groups.pop_if(|marks| marks.is_empty()).is_some() {}
        result += words;
        result += rest.trim_end();
        for marks in groups {
            result += &format!(" {OPENING}{marks}]");
        }
        result.push('\n');
    }
    for statement in outline.text.lines().filter_map(addressed) {
        result += &format!("# {}\n", renaming.comment(statement));
    }
    result
}
