//! The texts and pictures of the pages below `learn/`, for `xtask/src/page/learn`, which runs this module in Node.
//!
//! The optimiser removes the exports `learn_…` from the release.

use js_sys::{Array, Function, Object, Reflect, Uint8Array};
use lightcone_analysis::practice::{Kind, Problem, Size};
use lightcone_app::lab::debris::poster;
use lightcone_app::paper::{PrintedChoice, PrintedLine, PrintedStep};
use lightcone_app::puzzle::ladder::Ladder;
use lightcone_app::puzzle::{Group, Puzzle};
use lightcone_app::recap::Ending;
use lightcone_app::{lesson_file, paper, practice, titles};
use lightcone_course::lesson::StagedLesson;
use lightcone_course::lesson::syllabus::{self, Topic};
use lightcone_course::scenes::debris;
use lightcone_diagram::{Theme, emblem, svg};
use lightcone_formats::worker_protocol::{self, Answer, Ask};
use wasm_bindgen::prelude::*;

use crate::kit::interpreter;
use crate::kit::split::{provide_all_scenes, split};

/// The size in which an emblem is laid out, in pixels.
const EMBLEM: (f64, f64) = (192.0, 128.0);

/// The size of a step's picture in the notes, in pixels: that of the stage on a phone, so that one picture serves everywhere.
const NOTE: (f64, f64) = (378.0, 384.0);

/// The seed of the problem that is shown solved.
const SEED: u64 = 4;

/// Installs the judge's compiled module as the interpreter.
#[wasm_bindgen(skip_typescript)]
pub async fn learn_start(judge: JsValue) {
    interpreter::adopt(judge).await;
}

/// The ids of the built-in lessons, challenges, problem sets and sets of puzzles.
#[wasm_bindgen(skip_typescript)]
pub fn learn_ids() -> Array {
    syllabus::topics().chain(syllabus::beside_course()).map(|topic| JsValue::from(topic.id)).collect()
}

/// What the page of a lesson shows: the `Lesson` of `xtask/src/page/learn/lessons.mjs`.
///
/// `sizes` has a width and a height for each picture; in one that is higher than wide, time runs down. `read` takes a question
/// for the reader's worker and a figure's text, and returns the worker's answer.
///
/// # Errors
/// The first mistake in the lesson's text.
#[wasm_bindgen(skip_typescript)]
pub fn learn_lesson(id: &str, text: &str, sizes: &[f64], read: &Function) -> Result<Object, JsError> {
    provide_all_scenes();
    loaded_lesson(id, text, sizes, read)
}

split! { session:
    fn loaded_lesson(id: &str, text: &str, sizes: &[f64], read: &Function) -> Result<Object, JsError> {
        lesson(id, text, sizes, read)
    }
}

/// What the page of the Lab's opening scene shows, with this assumption broken: the `Lab` of `xtask/src/page/learn/lessons.mjs`.
#[wasm_bindgen(skip_typescript)]
pub fn learn_lab(fault: &str, sizes: &[f64]) -> Object {
    provide_all_scenes();
    loaded_lab(fault, sizes)
}

split! { session:
    fn loaded_lab(fault: &str, sizes: &[f64]) -> Object {
        lab(fault, sizes)
    }
}

fn lab(fault: &str, sizes: &[f64]) -> Object {
    let (pictures, mut caption) = (Array::new(), String::new());
    for &[width, height] in sizes.as_chunks::<2>().0 {
        let (drawing, sentence) = poster(Some(fault), (width, height));
        pictures.push(&JsValue::from(svg::write(&drawing, Theme::Page)));
        caption = sentence;
    }
    object([
        ("title", titles::scene(&debris::SCENE).into()),
        ("lesson", debris::SCENE.lesson_id().into()),
        ("caption", caption.into()),
        ("pictures", pictures.into()),
    ])
}

fn lesson(id: &str, text: &str, sizes: &[f64], read: &Function) -> Result<Object, JsError> {
    let topic = syllabus::find(id).ok_or_else(|| JsError::new(id))?;
    let figure = |text: &str| {
        let ask = Uint8Array::from(worker_protocol::ask(&Ask::Figure).as_slice());
        let answer = read.call2(&JsValue::NULL, &ask, &text.into()).ok().and_then(|it| it.dyn_into().ok());
        match answer.and_then(|bytes: Uint8Array| worker_protocol::unpack(&bytes.to_vec())) {
            Some(Answer::Figure(read)) => lesson_file::trace_of(read.map(|figure| *figure)),
            _ => Err(Default::default()),
        }
    };
    let lesson = StagedLesson::read(id, text, &figure).map_err(|bad| JsError::new(&bad.to_string()))?;
    let steps = &lesson.lesson.steps;
    let step = |(id, step): (&String, &lightcone_course::lesson::Step)| {
        object([("id", id.into()), ("heading", (&step.heading).into()), ("text", (&step.text).into())])
    };
    let steps: Array = lesson.ids.all().iter().zip(steps).map(step).collect();
    let kind = id.strip_prefix("practice-").and_then(Kind::named);
    // A problem set's page explains its solved problem.
    let noted = if kind.is_some() { 0 } else { lesson.lesson.steps.len() };
    let notes: Array = (0..noted).filter_map(|place| paper::note(&lesson, place, NOTE)).map(note).collect();
    let after: Array = topic.prepared_by().iter().map(|topic| JsValue::from(topic.id)).collect();
    let puzzles = lesson.staging.iter().flat_map(|staging| &staging.puzzle);
    let bugs: Array =
        puzzles.map(|it| object([("name", (&it.result).into()), ("text", (&it.answer).into())])).collect();
    let main: Array = Ladder::new(vec![Group::of(&lesson)]).main().map(|it| unsolved(it, sizes)).collect();
    let problem = kind.map(|kind| Problem::generate(kind, Size::Small, SEED));
    Ok(object([
        ("id", id.into()),
        ("term", titles::term(topic).into()),
        ("title", (&lesson.lesson.title).into()),
        ("minutes", syllabus::minutes([topic]).into()),
        ("steps", steps.into()),
        ("notes", notes.into()),
        ("after", after.into()),
        ("bugs", bugs.into()),
        ("puzzles", main.into()),
        ("rule", problem.as_ref().map(Problem::rule).into()),
        ("task", problem.as_ref().map(Problem::paper_instruction).into()),
        ("pictures", pictures(topic, lesson, problem.as_ref(), sizes).into()),
    ]))
}

/// A step with its answer: the `Note` of `xtask/src/page/learn/lessons.mjs`.
fn note(step: PrintedStep) -> Object {
    fn array<T: Into<JsValue>>(items: impl IntoIterator<Item = T>) -> JsValue {
        items.into_iter().map(Into::<JsValue>::into).collect::<Array>().into()
    }
    let choice = |it: PrintedChoice| object([("text", it.text.into()), ("isRight", it.is_marked.into())]);
    let line = |it: PrintedLine| {
        object([("number", it.number.into()), ("text", it.text.into()), ("isMarked", it.is_marked.into())])
    };
    let matrix = step.matrix.map(|it| object([("rows", array(it.rows)), ("columns", array(it.columns))]));
    object([
        ("beats", array(step.beats.into_iter().map(|(sentence, _)| sentence))),
        ("text", step.text.into()),
        ("choices", array(step.choices.into_iter().map(choice))),
        ("matrix", matrix.into()),
        ("changes", array(step.changes)),
        ("excerpt", array(step.excerpt.into_iter().map(line))),
        ("result", step.told.result.into()),
        ("answer", step.told.answer.into()),
        ("picture", step.picture.into()),
        ("caption", step.caption.into()),
        ("tally", array(step.tally.into_iter().map(|(name, value)| [name, value].join(": ")))),
    ])
}

/// What a player sees of a puzzle before the first move.
fn unsolved(Puzzle { id, goal, text, spec }: &Puzzle, sizes: &[f64]) -> Object {
    let rules: Array = spec.given.rules.iter().map(|rule| JsValue::from(&rule.sentence)).collect();
    let picture = |size: &[f64; 2]| JsValue::from(paper::healthy_picture(spec, (*size).into()));
    let pictures: Array = sizes.as_chunks().0.iter().map(picture).collect();
    object([
        ("id", id.into()),
        ("title", (&spec.title).into()),
        ("goal", goal.into()),
        ("text", text.into()),
        ("rules", rules.into()),
        ("pictures", pictures.into()),
    ])
}

/// A solved problem or puzzle, a challenge's emblem, or the picture on which a lesson ends, as SVG in each size.
fn pictures(topic: &Topic, lesson: StagedLesson, problem: Option<&Problem>, sizes: &[f64]) -> Array {
    let sign = topic.emblem().filter(|_| topic.is_challenge());
    let puzzle = lesson.staging.first().and_then(|staging| staging.puzzle.clone());
    let ending = (problem.is_none() && sign.is_none() && puzzle.is_none()).then(|| Ending::of(lesson));
    let picture = |&[width, height]: &[f64; 2]| match (problem, &sign, &ending) {
        _ if let Some(puzzle) = &puzzle => paper::won_picture(puzzle, (width, height)),
        (Some(problem), ..) => svg::write(&practice::paper(problem, true, width), Theme::Page),
        (_, Some((icon, widget)), _) => svg::write(&emblem(*icon, widget, EMBLEM), Theme::Page),
        (.., ending) => ending.iter().map(|it| it.picture((width, height), height > width)).collect(),
    };
    sizes.as_chunks().0.iter().map(picture).map(JsValue::from).collect()
}

fn object<const N: usize>(fields: [(&str, JsValue); N]) -> Object {
    let object = Object::new();
    for (name, value) in fields {
        let _ = Reflect::set(&object, &name.into(), &value);
    }
    object
}
