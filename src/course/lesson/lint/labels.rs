//! Finds labels that a lesson refers to but that no event has. Counting such a label always gives 0, so an
//! assertion about it checks nothing.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::sim::{Settings, Trace};

use super::MAX_SUGGESTIONS;
use crate::lesson::aids::Aids;
use crate::lesson::measure::Part;
use crate::lesson::names::Names;
use crate::lesson::source::{ParsedExtent, StepSource};
use crate::lesson::syntax::suggestions::{self, Candidate};
use crate::lesson::{Fact, Lesson, Measure, Problem, Said, Step, Until};
use crate::scenes::RunSpec;

/// Finds event labels that the lesson uses but no run produces. Returns them, each mapped to `true` for an
/// error or `false` for a warning, and a diagnostic for every line that uses one.
pub(super) fn unknown(lesson: &Lesson) -> (BTreeMap<String, bool>, Vec<Problem>) {
    let steps = &lesson.steps;
    let named = steps.iter().flat_map(labels_of).map(|(_, label)| label);
    let mut search = Search { missing: named.map(str::to_owned).collect(), seen: BTreeMap::new() };
    for figure in steps.iter().filter_map(|step| step.task.figure()) {
        search.read(&figure.trace, 0, &Names::of_figure(&figure.trace));
    }
    let mut runs: Vec<RunSpec> = Vec::new();
    for run in steps.iter().flat_map(runs_of) {
        if runs.iter().all(|other| !is_same(&run, other)) {
            runs.push(run);
        }
    }
    for shown in steps.iter().filter_map(|step| step.run.as_ref()) {
        runs.extend(shown.picture.aids.twins.iter().map(|twins| twins.of(&shown.spec)));
    }
    runs.iter().for_each(|run| search.run(run));
    let offered = search.seen.clone();
    // A lesson may rightly assert that `wrote 30` never happens, provided that a label such as `wrote 10`
    // does.
    search.missing.retain(|label| catalogue_word(label).is_none_or(|word| !offered.contains_key(&word)));
    for run in &runs {
        if !search.missing.is_empty() {
            variants(run).iter().for_each(|variant| search.run(variant));
        }
    }
    let (mut unknown, mut problems, mut has_program) = (BTreeMap::new(), Vec::new(), false);
    for step in steps {
        problems.extend(misspelt_without(step));
        has_program = step.run.as_ref().map_or(has_program, |shown| shown.spec.program().is_some());
        for (line, label) in labels_of(step).into_iter().filter(|it| search.missing.contains(it.1)) {
            let advice = as_chip(step, label).unwrap_or_else(|| advice(label, &offered));
            let text = format!("no event of this lesson is labelled {label:?}; {advice}");
            // Editing the program or intervening manually may still produce such an event.
            let is_possible = has_program || catalogue_word(label).is_some();
            unknown.insert(label.to_owned(), !is_possible);
            problems.push(if is_possible {
                Problem::warning(line, text)
            } else {
                Problem::error(line, text)
            });
        }
    }
    (unknown, problems)
}

/// Warns about likely typos in a step's `without` key, which lists things to hide. An unknown entry is
/// flagged only if it resembles one of the scene's labels, because it could also name an event kind, a span
/// or a caption.
fn misspelt_without(step: &Step) -> Vec<Problem> {
    let Some(shown) = step.run.as_ref().filter(|it| !it.picture.without.is_empty()) else {
        return Vec::new();
    };
    let names = Names::of(&shown.spec);
    let warn = |text: &String| Some(Problem::warning(step.line_of("without"), names.why_not_hidden(text)?));
    shown.picture.without.iter().filter_map(warn).collect()
}

/// The state of a search through runs for the event labels that a lesson uses.
struct Search {
    missing: BTreeSet<String>,
    /// The event labels seen so far. Maps each internal label, without its number, to the text that a lesson
    /// author would write.
    seen: BTreeMap<String, String>,
}

impl Search {
    fn read(&mut self, trace: &Trace, from: usize, names: &Names) {
        for event in trace.events_from(from) {
            let word = trace.label_word(event);
            if !self.seen.contains_key(word) {
                self.seen.insert(word.to_owned(), names.written(word));
            }
            self.missing.remove(word);
            if trace.label_number(event).is_some() {
                self.missing.remove(&trace.label(event));
            }
        }
    }

    /// Executes `run` until it ends or all missing labels have been found.
    fn run(&mut self, run: &RunSpec) {
        if self.missing.is_empty() {
            return;
        }
        let (mut engine, mut read, mut goes_on) = (run.start(), 0, true);
        let names = Names::of(run);
        while goes_on && !self.missing.is_empty() {
            goes_on = engine.step().is_ok();
            self.read(engine.trace(), read, &names);
            read = engine.trace().len();
        }
    }
}

fn is_same(one: &RunSpec, other: &RunSpec) -> bool {
    let key = |run: &RunSpec| (run.scene.id, run.seed);
    key(one) == key(other)
        && (one.settings(), &one.tape, one.program()) == (other.settings(), &other.tape, other.program())
}

fn runs_of(step: &Step) -> Vec<RunSpec> {
    let Some(shown) = &step.run else { return Vec::new() };
    let own = [&shown.spec].into_iter().chain(step.task.solution()).chain(&shown.before);
    let mut runs: Vec<RunSpec> = own.chain(step.task.tried().iter().map(|(_, run)| run)).cloned().collect();
    let mended = step.task.solution().and_then(RunSpec::program);
    for stated in &step.source.facts {
        if let Fact::If(run, _) | Fact::Alike(_, run) = &stated.fact {
            runs.push(RunSpec::clone(run));
            runs.extend(mended.and_then(|text| run.rewritten(text).ok()));
        }
    }
    runs
}

/// Returns the variants of `run` that differ in one multiple-choice parameter or one toggled fault.
fn variants(run: &RunSpec) -> Vec<RunSpec> {
    let (all, mut changes) = (run.all_settings(), Vec::new());
    for (name, value) in &all.dials {
        let Ok((owner, dial)) = run.find_dial(name) else { continue };
        // The dials of a disabled fault have no effect.
        let choices = if all.assume.get(owner) == Some(&true) { 0 } else { dial.choices.len() as i64 };
        for choice in (0..choices).filter(|choice| choice != value) {
            changes.push(Settings { dials: [(name.clone(), choice)].into(), ..Settings::default() });
        }
    }
    for (fault, is_held) in &all.assume {
        changes.push(Settings { assume: [(fault.clone(), !is_held)].into(), ..Settings::default() });
    }
    let changed = |change: Settings| {
        let mut variant = run.clone();
        variant.set(run.settings().clone().overlaid(&change)).ok().map(|()| variant)
    };
    changes.into_iter().filter_map(changed).collect()
}

/// Returns the event labels that a step or its visual aids refer to, as (line number, label).
fn labels_of(step: &Step) -> Vec<(usize, &str)> {
    let mut all = of_step(step);
    all.extend(step.run.iter().flat_map(|shown| of_aids(&shown.picture.aids, &step.source)));
    all
}

/// Returns the event labels that a step refers to, as (line number, label).
///
/// Running a step already checks the labels in its `until`, `asked at` and `pick` keys, so those are included
/// only if the step cannot be run.
fn of_step<'s>(step: &'s Step) -> Vec<(usize, &'s str)> {
    let (mut all, source) = (Vec::new(), &step.source);
    let mut add =
        |line: usize, labels: Vec<&'s str>| all.extend(labels.into_iter().map(|label| (line, label)));
    source.facts.iter().for_each(|stated| add(stated.line, of_fact(&stated.fact)));
    step.text
        .choices
        .iter()
        .zip(&source.choices)
        .for_each(|(choice, line)| add(*line, of_text(&choice.reply)));
    [&step.text.result, &step.text.answer].into_iter().for_each(|text| add(source.answer, of_text(text)));
    if let Some(shown) = &step.run {
        let look = &shown.picture;
        if source.legible == ParsedExtent::Labels {
            for (key, until) in [("until", Some(&shown.until)), ("asked at", shown.asked_at.as_ref())] {
                if let Some(Until::Event(pick)) = until {
                    add(source.line(key), vec![&pick.label]);
                }
            }
            step.task
                .picks()
                .iter()
                .zip(source.lines("pick"))
                .for_each(|(it, line)| add(line, vec![&it.label]));
        }
        look.tally.iter().zip(source.lines("tally")).for_each(|((_, it), line)| add(line, of_measure(it)));
        look.rings.iter().zip(source.lines("ring")).for_each(|((it, _), line)| add(line, vec![&it.label]));
        let drag = shown.controls.drag.as_ref().map(|(pick, _)| pick);
        let game = step.task.game();
        let picks =
            [look.select.as_ref(), game.map(|it| &it.beat), game.and_then(|it| it.lost_at.as_ref()), drag];
        for (key, pick) in ["select", "beat", "lost at", "drag"].into_iter().zip(picks) {
            add(source.line(key), pick.iter().map(|pick| pick.label.as_str()).collect());
        }
        add(source.line("cut"), look.cut.iter().map(String::as_str).collect());
        add(source.line("miss"), step.task.miss().map(of_text).unwrap_or_default());
        // A step without a `flip` line has inherited its flips from an earlier step.
        if let Some(line) = source.lines("flip").next() {
            shown.controls.flips.iter().for_each(|(_, text)| add(line, of_text(text)));
        }
    }
    all.retain(|(_, label)| !label.is_empty());
    all
}

/// Returns each event label in a step's `mark` and `outcome` lines, with its line number.
fn of_aids<'s>(aids: &'s Aids, source: &StepSource) -> Vec<(usize, &'s str)> {
    let marks = aids.marks.iter().map(|(_, pick)| pick.label.as_str());
    let mut all: Vec<_> = source.lines_of_aid("mark").zip(marks).collect();
    for (line, spec) in source.lines_of_aid("outcome").zip(&aids.outcomes) {
        let labels = spec.measures().flat_map(of_measure).chain(spec.conditions.iter().flat_map(of_fact));
        all.extend(labels.map(|label| (line, label)));
    }
    all.retain(|(_, label)| !label.is_empty());
    all
}

/// Returns the event labels that `fact` refers to.
pub(super) fn of_fact(fact: &Fact) -> Vec<&str> {
    match fact {
        Fact::Compare(one, _, other) => [of_measure(one), of_measure(other)].concat(),
        Fact::Concurrent(one, other) | Fact::Before(one, other) => vec![&one.label, &other.label],
        Fact::If(_, fact) | Fact::InTwin(_, fact) => of_fact(fact),
        _ => Vec::new(),
    }
}

fn of_measure(measure: &Measure) -> Vec<&str> {
    match measure {
        Measure::Count(pick, _) | Measure::Time(pick) => vec![&pick.label],
        Measure::Span(from, to) => vec![&from.label, &to.label],
        _ => Vec::new(),
    }
}

fn of_text(text: &Said) -> Vec<&str> {
    let measures =
        text.0.iter().filter_map(|part| if let Part::Number(measure) = part { Some(measure) } else { None });
    measures.flat_map(of_measure).collect()
}

/// Returns the entry of `labels.txt` that `label` matches, either exactly or with a number or node name
/// filled in.
fn catalogue_word(label: &str) -> Option<String> {
    let is_number = |text: &str| text.parse::<u32>().is_ok();
    let mut words =
        lightcone_words::entries(lightcone_engine::LABELS).map(|(word, _)| word.replace(';', ":"));
    words.find(|word| {
        let hole = |sign: &str| {
            let (before, after) = word.split_once(sign)?;
            label.strip_circumfix(before, after)
        };
        let number =
            label.strip_prefix(word.as_str()).and_then(|rest| rest.strip_prefix(' ')).or_else(|| hole("{n}"));
        label == word || number.is_some_and(is_number) || hole("{}").is_some_and(|node| !node.contains(' '))
    })
}

/// Returns a hint if the author wrote the text drawn on a message's arrow, `text`, where the event's label
/// was needed.
fn as_chip(step: &Step, text: &str) -> Option<String> {
    let run = &step.run.as_ref()?.spec;
    Names::of(run).advice_for_chip(&Until::End.reach(run)?.engine, text)
}

/// Suggests replacements for an unknown label: the most similar known ones, or else the first few.
fn advice(label: &str, seen: &BTreeMap<String, String>) -> String {
    let words = seen.iter().filter(|(word, _)| !word.is_empty());
    let known: Vec<Candidate> = words.map(|(word, written)| (format!("{written:?}"), word.clone())).collect();
    suggestions::guess(label.trim_end_matches(|it: char| it.is_ascii_digit()).trim_end(), &known)
        .unwrap_or_else(|| {
            format!(
                "it has {}",
                Vec::from_iter(known.iter().take(MAX_SUGGESTIONS).map(|it| it.0.as_str())).join(", ")
            )
        })
}
