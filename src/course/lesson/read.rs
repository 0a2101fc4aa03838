//! Reads a lesson's Markdown into its steps.

mod challenge;
mod practice;
mod program;

use std::cell::RefCell;
use std::sync::Arc;

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Tag, TagEnd};

use super::beats::{self, Beat};
use super::file::{front_matter_end, with_plain_indents};
use super::moment::{Bad, Line};
use super::reader::Reader;
use super::sanitize::{Piece, inline, marked, render};
use super::source::{Legible, Stated, StepSource};
use super::{
    Choice, Figure, Lesson, MAX_LENGTH, Moment, Problem, ReadFigure, Said, StagedLesson, Staging, Step,
    StepIds, id_of, ids, moment, nearest, setups, summary,
};
use crate::scenes::{self, RunSpec, Scene, sandbox};
use program::Program;

/// Reads a lesson as far as it can be read, and lists its mistakes by line. A step may lack lines, or be left out. `scene` is given
/// where the lesson is that scene's own, whatever its `name`.
pub(super) fn lesson(
    name: &str,
    text: &str,
    scene: Option<&'static Scene>,
    figures: ReadFigure<'_>,
) -> (StagedLesson, Vec<Problem>) {
    let mut staged = StagedLesson::from(Lesson { title: String::new(), steps: Vec::new() });
    staged.id = scene.map_or_else(|| id_of(name), |scene| scene.id);
    let text = &with_plain_indents(text);
    // `sandbox.md` has another id, and still runs the scene of its name.
    let own =
        || scenes::find(staged.id).or((staged.id == id_of(sandbox::SCENE.id)).then_some(&sandbox::SCENE));
    let mut source = Source { text, scene: scene.or_else(own), figures, mistakes: RefCell::default() };
    let read = source.lesson(&mut staged);
    source.or_note(read);
    (staged, source.mistakes.into_inner())
}

struct Source<'t> {
    text: &'t str,
    /// `None` for a lesson of figures alone.
    scene: Option<&'static Scene>,
    figures: ReadFigure<'t>,
    mistakes: RefCell<Vec<Problem>>,
}

/// What a step hands on to those that have no run or figure of their own.
struct Shown {
    reader: Reader,
    staging: Staging,
    figure: Option<Arc<Figure>>,
    /// The sandbox's own run of the lesson's program, as it stands by now.
    program: Option<RunSpec>,
}

impl Source<'_> {
    fn bad(&self, at: usize, what: &str) -> Problem {
        Problem::error(self.line(at), what.to_owned())
    }

    /// Keeps a mistake after which reading goes on.
    fn note(&self, mistake: Problem) {
        let mut all = self.mistakes.borrow_mut();
        let place = all.partition_point(|it| it.line <= mistake.line);
        all.insert(place, mistake);
    }

    fn or_note<T>(&self, read: Result<T, Problem>) -> Option<T> {
        read.map_err(|mistake| self.note(mistake)).ok()
    }

    fn line(&self, at: usize) -> usize {
        self.text[..at.min(self.text.len())].matches('\n').count() + 1
    }

    fn lesson(&mut self, staged: &mut StagedLesson) -> Result<(), Problem> {
        if self.text.len() > MAX_LENGTH {
            let why =
                format!("the lesson has {} bytes and may have {MAX_LENGTH}; make two of it", self.text.len());
            return Err(Problem::error(0, why));
        }
        if self.text.contains('\0') {
            return Err(Problem::error(0, "the file is no text; save it as plain text".to_owned()));
        }
        if let Some(last) = front_matter_end(self.text) {
            let way_out =
                "delete it, begin with a title such as `# Silence`, and write `scene: ID` below that";
            return Err(
                self.bad(0, &format!("a lesson has no front matter, as here up to line {last}; {way_out}"))
            );
        }
        let pieces = marked(self.text);
        let mut rest = &pieces[..];
        staged.lesson.title = match rest.first() {
            Some((Event::Start(Tag::Heading { level: HeadingLevel::H1, .. }), _)) => {
                text_of(take_block(&mut rest))
            }
            Some((first, at)) => {
                let mistake = self.bad(*at, "put a title such as `# Silence` first");
                let is_step = matches!(first, Event::Start(Tag::Heading { level: HeadingLevel::H2, .. }));
                if !is_step && !self.text[*at..].starts_with("scene:") {
                    return Err(mistake);
                }
                self.note(mistake);
                String::new()
            }
            None => return Err(self.bad(0, "the lesson is empty; put a title such as `# Silence` first")),
        };
        self.find_scene(&mut rest)?;
        staged.scene = self.scene.unwrap_or(scenes::OPENING);
        self.steps(rest, staged);
        let is_whole = self.mistakes.borrow().is_empty();
        if staged.lesson.steps.is_empty() && is_whole {
            return Err(self.bad(0, "the lesson has no steps; add one, `## Did it arrive?`"));
        }
        if self.scene.is_none() && is_whole && staged.staging.iter().all(|staging| staging.problem.is_none())
        {
            // There is no run to show before the first figure.
            let first = staged.figures.iter().flatten().next().ok_or_else(|| self.no_scene(0))?;
            let bare = Arc::new(Figure { clock: None, select: None, ..Figure::clone(first) });
            for figure in staged.figures.iter_mut().take_while(|figure| figure.is_none()) {
                *figure = Some(Arc::clone(&bare));
            }
        }
        Ok(())
    }

    /// The lesson's scene is the one below its title, or else that of its id, or else the sandbox if it has a program, or else
    /// the first that a step names.
    fn find_scene(&mut self, rest: &mut &[Piece<'_>]) -> Result<(), Problem> {
        let named = |text: &str| {
            let lines = moment::lines(text).ok()?;
            Some(moment::named_scene(lines.iter().find(|(_, key, _)| key.eq_ignore_ascii_case("scene"))?.2))
        };
        let mut after = *rest;
        if let Some(&(Event::Start(Tag::Paragraph), at)) = rest.first()
            && let Some(scene) = named(&text_of(take_block(&mut after)))
        {
            (self.scene, *rest) = (Some(scene.map_err(|why| self.bad(at, &why))?), after);
        }
        self.scene = self.scene.or(rest.iter().any(program::is_whole_text).then_some(&sandbox::SCENE));
        let mut runs = (0..rest.len()).filter(|place| is_fenced("run", &rest[*place]));
        self.scene =
            self.scene.or_else(|| runs.find_map(|it| named(&text_of(take_block(&mut &rest[it..])))?.ok()));
        Ok(())
    }

    fn no_scene(&self, at: usize) -> Problem {
        let ids = moment::scene_ids();
        self.bad(
            at,
            &format!("the lesson names no scene; write `scene: ID` below its title, with one of {ids}"),
        )
    }

    fn steps(&self, mut rest: &[Piece<'_>], staged: &mut StagedLesson) {
        let reader = Reader::new(&RunSpec::of(staged.scene));
        let mut shown = Shown { reader, staging: Staging::default(), figure: None, program: None };
        let mut own_ids = Vec::new();
        let mut flips: Vec<(&'static str, Said)> = Vec::new();
        let mut scene_of_flips = staged.scene.id;
        while let Some(&(ref event, at)) = rest.first() {
            let (heading, section) = (take_block(&mut rest), take_section(&mut rest));
            if !matches!(event, Event::Start(Tag::Heading { level: HeadingLevel::H2, .. })) {
                self.note(self.bad(at, "a step begins with a heading of its own, `## Did it arrive?`"));
                continue;
            }
            let heading = inline(&heading[1..heading.len() - 1]);
            let mut source = StepSource { heading: self.line(at), ..StepSource::default() };
            let split = self.or_note(ids::split(&heading, &own_ids).map_err(|why| self.bad(at, &why)));
            // A number would draw the linter's warning of a missing id too.
            let (heading, id) = split.unwrap_or_else(|| (&heading, format!("step-{}", own_ids.len() + 1)));
            if section.iter().any(|piece| is_fenced("problem", piece)) {
                if let Some((step, spec)) =
                    self.or_note(self.problem_step(heading.to_owned(), section, &mut source))
                {
                    own_ids.push(id);
                    staged.push(step, Staging { problem: Some(spec), ..Staging::default() }, None, source);
                }
                continue;
            }
            let Some(mut step) =
                self.or_note(self.step(heading.to_owned(), section, &mut shown, &mut source))
            else {
                continue;
            };
            // The switches stay in sight, and what is said of them until a later step says it otherwise.
            if let Some(moment) = &mut step.moment {
                // Their texts quote the nodes and numbers of one scene.
                if std::mem::replace(&mut scene_of_flips, moment.run.scene.id) != moment.run.scene.id {
                    flips.clear();
                }
                for flip in std::mem::take(&mut moment.flips) {
                    match flips.iter_mut().find(|(id, _)| *id == flip.0) {
                        Some(known) => *known = flip,
                        None => flips.push(flip),
                    }
                }
                moment.flips.clone_from(&flips);
                let stated: Vec<&str> = source.facts.iter().map(|stated| stated.text.as_str()).collect();
                setups::add(&format!("{}/{id}", staged.id), &stated, moment, &mut shown.staging);
            }
            let ends_on =
                source.ends_on.as_ref().filter(|_| step.moment.is_none() && step.choices.is_empty());
            let place = ends_on.and_then(|(_, id)| own_ids.iter().position(|own| own == id));
            // With a wrong id the lesson still opens, and the linter reports it.
            if let Some(place) = place.filter(|place| staged.has_picture(*place)) {
                (shown.staging, shown.figure) = (staged.ending_on(place), staged.figures[place].clone());
            }
            own_ids.push(id);
            staged.push(step, shown.staging.clone(), shown.figure.clone(), source);
        }
        staged.ids = StepIds::new(staged.id, own_ids);
    }

    fn step(
        &self,
        heading: String,
        section: &[Piece<'_>],
        shown: &mut Shown,
        source: &mut StepSource,
    ) -> Result<Step, Problem> {
        let (exercise, section) = self.exercise(section);
        let (program, section) = self.program(&section, shown)?;
        let (summary, section) = take_fenced("summary", &section);
        let summary = summary.and_then(|(at, block)| self.or_note(self.summary(at, &block, source)));
        let (beats, section) = take_fenced("beats", &section);
        let (figure, section) = take_fenced("figure", &section);
        let is_run = |piece: &Piece<'_>| is_fenced("run", piece);
        let is_list = |(event, _): &Piece<'_>| matches!(event, Event::Start(Tag::List(_)));
        // Beside a figure a question needs no `run` block, and what follows its answers is told with the answer.
        let behind_list = || section.iter().position(is_list).map(|it| it + block_length(&section[it..]));
        let place = section.iter().position(is_run).or_else(behind_list);
        let (before, mut after) = section.split_at(place.unwrap_or(section.len()));
        let run = after.first().filter(|piece| is_run(piece)).map(|(_, at)| *at);
        let run = run.map(|at| (at, text_of(take_block(&mut after))));
        if let Some((_, at)) = after.iter().find(|piece| is_run(piece)) {
            return Err(self.bad(*at, "a step has one run; make two steps of it"));
        }
        if let Some((_, at)) = section.iter().find(|piece| is_fenced("figure", piece)) {
            return Err(self.bad(*at, "a step has one figure; make two steps of it"));
        }
        // A program without a `run` block runs to its end.
        let run = run.or_else(|| Some((program.at?, "until: the end".to_owned())));
        let (run_at, block) = run.as_ref().map_or((0, ""), |(at, block)| (*at, block.as_str()));
        let (lines, mut bad) = moment::lines_and_mistakes(block);
        let of_run = self.lines_of_run(&program, (run_at, &lines))?;
        let moment = self.picture(figure, run.as_ref().map(|_| run_at), &of_run, &program, shown, &mut bad);
        let mut unread: Vec<usize> =
            bad.iter().map(|it| self.line(run_at).saturating_add(it.0).saturating_add(1)).collect();
        for (place, why) in bad {
            self.note(self.in_block(run_at, (if place == moment::NO_LINE { 0 } else { place }, why)));
        }
        let mut moment = moment?;
        match (&mut moment, program.at) {
            (Some(moment), _) => {
                let staged = self.stage_program(&program, (run_at, &lines), moment, &mut shown.staging);
                source.legible = self.or_note(staged).map_or(Legible::Labels, |()| source.legible);
            }
            (None, Some(at)) => {
                return Err(self.bad(at, "a step shows a figure or a program; make two steps of it"));
            }
            (None, None) => {}
        }
        source.keys.extend(program.at.map(|at| (self.line(at), "program".to_owned())));
        source.keys.extend(program.challenge.map(|at| (self.line(at), "challenge".to_owned())));
        if let Some(at) = program.at.filter(|_| program.mended.is_some()) {
            source.keys.push((self.line(at), "solved by".to_owned()));
        }
        if let Some((_, at)) = section.iter().find(|piece| is_fenced("beats", piece)) {
            self.note(self.bad(*at, "a step has one `beats` block; join the two"));
        }
        let beats = beats.filter(|_| unread.is_empty());
        shown.staging.beats =
            beats.map(|block| self.beats(&block, moment.as_ref(), &program, &of_run)).unwrap_or_default();
        let reader = &shown.reader;
        let (text, mut list) = before.split_at(before.iter().position(is_list).unwrap_or(before.len()));
        let list_at = list.first().map_or(0, |(_, at)| *at);
        let items = items_of(take_block(&mut list));
        source.choices =
            items.iter().map(|item| self.line(item.first().map_or(list_at, |it| it.1))).collect();
        let choices = self.choices(&items, list_at, reader, source);
        if let Some((_, at)) = list.first() {
            self.note(self.bad(*at, "nothing stands between the choices and the run; put it after the run"));
        }
        if !choices.is_empty() && moment.is_none() && shown.figure.is_none() {
            return Err(
                self.bad(list_at, "a question needs a run that answers it: a block of code marked `run`")
            );
        }
        for &(place, key, value) in &lines {
            let line = self.line(run_at) + 1 + place;
            source.keys.push((line, key.to_owned()));
            if let Some(nth) = key.strip_prefix("shows").filter(|nth| nth.is_empty() || nth.starts_with(' '))
            {
                let Some(stated) = self.or_note(stated(line, nth.trim(), value, reader, choices.len()))
                else {
                    unread.push(line);
                    continue;
                };
                let is_marked = stated.choice.is_none_or(|choice| choices[choice].is_right);
                if let Some(moment) = moment.as_mut().filter(|_| is_marked) {
                    moment.shows.push(stated.fact.clone());
                }
                source.facts.push(stated);
            }
        }
        unread.dedup();
        unread.into_iter().for_each(|line| source.forget(line));
        source.answer = after.first().map_or(source.heading, |(_, at)| self.line(*at));
        let result = match after.first() {
            Some((Event::Start(Tag::Heading { level: HeadingLevel::H3, .. }), _)) => {
                let heading = take_block(&mut after);
                self.said(&heading[1..heading.len() - 1], reader)
            }
            _ => Said::default(),
        };
        let answer = self.said(after, reader);
        let text = summary.map_or_else(|| render(text), |it| it.below(&render(text)));
        Ok(Step { heading, text, choices, moment, exercise, result, answer })
    }

    fn beats(
        &self,
        (at, block): &(usize, String),
        moment: Option<&Moment>,
        program: &Program,
        lines: &[Line<'_>],
    ) -> Arc<[Beat]> {
        let Some(scene) = moment.map(|moment| moment.run.scene) else {
            self.note(self.bad(*at, "beats play a run; add a `run` block with `until`, and no figure"));
            return Arc::default();
        };
        let own =
            program.run.clone().filter(|run| run.scene.id == scene.id).unwrap_or_else(|| RunSpec::of(scene));
        let mut bad = Vec::new();
        let beats = beats::read(block, self.line(*at) + 1, &own, lines, &mut bad);
        bad.into_iter().for_each(|mistake| self.note(self.in_block(*at, mistake)));
        beats.into()
    }

    fn summary(&self, at: usize, block: &str, source: &mut StepSource) -> Result<summary::Summary, Problem> {
        let summary = summary::read(block).map_err(|bad| self.in_block(at, bad))?;
        source.ends_on = summary.ends_on.clone().map(|(below, id)| (self.line(at) + 1 + below, id));
        Ok(summary)
    }

    /// Reads what a step shows: a figure, the figure before it, or a run, which is returned.
    fn picture(
        &self,
        figure: Option<(usize, String)>,
        run_at: Option<usize>,
        lines: &[Line<'_>],
        program: &Program,
        shown: &mut Shown,
        bad: &mut Vec<Bad>,
    ) -> Result<Option<Moment>, Problem> {
        let has = |wanted: &str| lines.iter().any(|(_, key, _)| *key == wanted);
        let in_run = |bad| self.in_block(run_at.unwrap_or(0), bad);
        let trace = match (figure, run_at, &shown.figure) {
            (Some((at, text)), ..) => {
                (self.figures)(&text).map_err(|(line, why)| Problem::error(self.line(at) + line, why))?
            }
            (None, None, _) => return Ok(None),
            (None, _, Some(before)) if !has("until") => before.trace.clone(),
            (None, Some(at), _) => {
                let scene = self.scene.or_else(|| has("scene").then_some(scenes::OPENING));
                let own = program
                    .run
                    .clone()
                    .or_else(|| scene.map(RunSpec::of))
                    .ok_or_else(|| self.no_scene(at))?;
                let (moment, staging) = moment::moment(own, lines, program.is_goal(), bad).map_err(in_run)?;
                (shown.reader, shown.staging, shown.figure) = (Reader::new(&moment.run), staging, None);
                shown.reader.twins.clone_from(&shown.staging.aids.twins);
                return Ok(Some(moment));
            }
        };
        let reader = Reader::of_figure(&trace);
        let figure = Figure::new(trace, &reader, lines, bad);
        (shown.reader, shown.staging, shown.figure) = (reader, Staging::default(), Some(Arc::new(figure)));
        Ok(None)
    }

    /// The exercise that a block `write` names, and the section without that block.
    fn exercise<'t>(&self, section: &[Piece<'t>]) -> (Option<String>, Vec<Piece<'t>>) {
        let (block, section) = take_fenced("write", section);
        let Some((at, id)) = block else { return (None, section) };
        if id != super::DRAWS && !lightcone_exercises::TITLES.iter().any(|(known, _)| *known == id) {
            let advice =
                nearest::advice(&id, &nearest::plain(&lightcone_exercises::TITLES.map(|(id, _)| id)));
            self.note(self.bad(at, &format!("there is no exercise \"{id}\"; {advice}")));
            return (None, section);
        }
        (Some(id), section)
    }

    /// A mistake in the block of code that begins at this byte.
    fn in_block(&self, at: usize, (below, why): Bad) -> Problem {
        Problem::error(self.line(at) + 1 + below, why)
    }

    fn choices(
        &self,
        items: &[&[Piece<'_>]],
        at: usize,
        reader: &Reader,
        source: &mut StepSource,
    ) -> Vec<Choice> {
        let mut choices: Vec<Choice> = items.iter().map(|item| self.choice(item, reader)).collect();
        let right = choices.iter().filter(|choice| choice.is_right).count();
        if !choices.is_empty() && (choices.len() < 2 || right != 1) {
            let what = "a question needs two choices or more, and exactly one of them in bold, `- **choice**`, the right one";
            self.note(self.bad(at, what));
            choices.iter_mut().for_each(|choice| choice.is_right = false);
            source.legible = source.legible.min(Legible::Run);
        }
        choices
    }

    /// A choice, and under it what is said to whoever chose it.
    fn choice(&self, item: &[Piece<'_>], reader: &Reader) -> Choice {
        let is_paragraph = matches!(item.first(), Some((Event::Start(Tag::Paragraph), _)));
        let mut rest = item;
        let text = if is_paragraph { take_block(&mut rest) } else { std::mem::take(&mut rest) };
        // The bold marks the right one for the author; shown, it would give the answer away.
        let is_strong =
            |event: &Event<'_>| matches!(event, Event::Start(Tag::Strong) | Event::End(TagEnd::Strong));
        let plain: Vec<Piece<'_>> = text.iter().filter(|(event, _)| !is_strong(event)).cloned().collect();
        let is_right = plain.len() < text.len();
        Choice { text: inline(&plain), is_right, reply: self.said(rest, reader) }
    }

    fn said(&self, pieces: &[Piece<'_>], reader: &Reader) -> Said {
        let at = pieces.first().map_or(0, |(_, at)| *at);
        let (said, mistakes) = reader.said_with_mistakes(&render(pieces));
        mistakes.iter().for_each(|why| self.note(self.bad(at, why)));
        said
    }
}

/// A `shows` line, or with `nth` a `shows N` line.
fn stated(line: usize, nth: &str, text: &str, reader: &Reader, choices: usize) -> Result<Stated, Problem> {
    let choice = nth.parse::<usize>().ok().filter(|nth| (1..=choices).contains(nth)).map(|nth| nth - 1);
    if choice.is_none() && !nth.is_empty() {
        let why = format!("the step has no answer {nth}; write `shows 2:` for the second of its {choices}");
        return Err(Problem::error(line, why));
    }
    let fact = reader.fact(text).map_err(|why| Problem::error(line, why))?;
    Ok(Stated { line, choice, text: text.to_owned(), fact })
}

pub(super) fn is_fenced(name: &str, (event, _): &Piece<'_>) -> bool {
    matches!(event, Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) if info.eq_ignore_ascii_case(name))
}

/// The first block of code with this name, as its byte and text, and the section without it.
fn take_fenced<'t>(name: &str, section: &[Piece<'t>]) -> (Option<(usize, String)>, Vec<Piece<'t>>) {
    let place = section.iter().position(|piece| is_fenced(name, piece)).unwrap_or(section.len());
    let (before, mut after) = section.split_at(place);
    let block = after.first().map(|(_, at)| *at).map(|at| (at, text_of(take_block(&mut after))));
    (block, [before, after].concat())
}

/// Takes the first block, from its start to its end.
pub(super) fn take_block<'s, 't>(rest: &mut &'s [Piece<'t>]) -> &'s [Piece<'t>] {
    let (block, after) = rest.split_at(block_length(rest));
    *rest = after;
    block
}

fn block_length(pieces: &[Piece<'_>]) -> usize {
    let mut depth = 0_usize;
    for (place, (event, _)) in pieces.iter().enumerate() {
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth = depth.saturating_sub(1),
            _ => {}
        }
        if depth == 0 {
            return place + 1;
        }
    }
    pieces.len()
}

/// Takes everything up to the next heading of the first or second level.
pub(super) fn take_section<'s, 't>(rest: &mut &'s [Piece<'t>]) -> &'s [Piece<'t>] {
    let is_next = |(event, _): &Piece<'_>| {
        matches!(event, Event::Start(Tag::Heading { level: HeadingLevel::H1 | HeadingLevel::H2, .. }))
    };
    let end = rest.iter().position(is_next).unwrap_or(rest.len());
    let (section, after) = rest.split_at(end);
    *rest = after;
    section
}

/// The items of a list, without the list's own pieces.
fn items_of<'s, 't>(list: &'s [Piece<'t>]) -> Vec<&'s [Piece<'t>]> {
    let mut rest = list.get(1..list.len().max(2) - 1).unwrap_or_default();
    let mut items = Vec::new();
    while !rest.is_empty() {
        let item = take_block(&mut rest);
        items.push(&item[1..item.len().max(2) - 1]);
    }
    items
}

pub(super) fn text_of(pieces: &[Piece<'_>]) -> String {
    let mut text = String::new();
    for (event, _) in pieces {
        match event {
            Event::Text(part) | Event::Code(part) => text.push_str(part),
            Event::SoftBreak | Event::HardBreak => text.push(' '),
            _ => {}
        }
    }
    text.trim_end().to_owned()
}
