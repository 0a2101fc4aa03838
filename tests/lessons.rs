//! The lessons: every question is answered by the run that the lesson names, and by no run before it.
//!
//! What each step shows is kept in `tests/golden/lessons`, with the numbers that its texts take from the run.
//! `UPDATE_EXPECT=1 cargo test --test lessons` rewrites them, to be read in review.

use std::fmt::Write as _;

use expect_test::expect_file;
use lightcone::app::{Guiding, Model, Msg, Selection, screen};
use lightcone::base::{Duration, EventId};
use lightcone::diagram::shape::Point;
use lightcone::diagram::{
    Band, BandKind, Index, Label, Picture, Sign, Source, Stamps, Theme, space_time, svg,
};
use lightcone::scenes::lesson::{Choice, Lesson, Moment, Step, Until};
use lightcone::scenes::{self, Evidence, RunSpec, Scene};

/// The most words that a learner sees at once.
const WORDS_MOST: usize = 60;

/// All lessons, in the order of the map.
fn lessons() -> impl Iterator<Item = (&'static Scene, Lesson)> {
    scenes::ALL.iter().map(|scene| {
        let file = format!("www/lessons/{}.md", scene.id);
        let text = std::fs::read_to_string(&file).unwrap_or_else(|why| panic!("{file}: {why}"));
        (*scene, Lesson::parse(&file, &text, scene).unwrap_or_else(|bad| panic!("{bad}")))
    })
}

/// Steps with the run that stood before them: the one with which the step before ended, or the scene's own.
fn steps(scene: &'static Scene, lesson: &Lesson) -> Vec<(String, Step, RunSpec)> {
    let mut before = RunSpec::of(scene);
    let step = |(place, step): (usize, &Step)| {
        let name = format!("{}/{}, {:?}", scene.id, place + 1, step.heading);
        let former = before.clone();
        if let Some(moment) = &step.moment {
            before = moment.solution.as_ref().unwrap_or(&moment.run).clone();
        }
        (name, step.clone(), former)
    };
    lesson.steps.iter().enumerate().map(step).collect()
}

fn is_same(one: &RunSpec, other: &RunSpec) -> bool {
    one.seed == other.seed && one.all_settings() == other.all_settings() && one.tape == other.tape
}

/// Whether a run comes to the moment and then shows what the answer rests on.
fn is_so(moment: &Moment, run: &RunSpec) -> bool {
    moment.until.reach(run).is_some_and(|reached| {
        let evidence = Evidence::new(&reached.engine, run, reached.is_over);
        moment.shows.iter().all(|fact| fact.is_shown(&evidence))
    })
}

/// The words of HTML, a number of the run being one.
fn words(html: &str) -> usize {
    let mut is_tag = false;
    let text: String = html
        .chars()
        .map(|c| {
            let was_tag = is_tag;
            is_tag = if c == '<' { true } else { is_tag && c != '>' };
            if was_tag || is_tag { ' ' } else { c }
        })
        .collect();
    text.split_whitespace().filter(|word| word.chars().any(char::is_alphanumeric)).count()
}

#[test]
fn every_scene_has_a_lesson_that_asks_first_or_lets_touch() {
    let files = std::fs::read_dir("www/lessons").expect("the lessons").count();
    assert_eq!(files, scenes::ALL.len(), "each lesson is a scene's");
    for (scene, lesson) in lessons() {
        assert_eq!(lesson.title, scene.title);
        assert!(lesson.steps[0].moment.is_some(), "{}: begin with a run", scene.id);
        let asks = lesson.steps.iter().filter(|step| !step.choices.is_empty()).count();
        assert!(asks >= 1, "{}: ask something", scene.id);
    }
}

#[test]
fn the_right_answer_is_not_told_by_its_place_or_its_length() {
    let (mut asked, mut first, mut last, mut longest) = (0, 0, 0, 0);
    for (_, lesson) in lessons() {
        for step in lesson.steps.iter().filter(|step| !step.choices.is_empty()) {
            let place = step.choices.iter().position(|choice| choice.is_right).expect("one is right");
            let length = |choice: &Choice| choice.text.chars().count();
            asked += 1;
            first += usize::from(place == 0);
            last += usize::from(place + 1 == step.choices.len());
            let others = step.choices.iter().filter(|choice| !choice.is_right).map(length);
            longest += usize::from(others.max() < Some(length(&step.choices[place])));
        }
    }
    // With two or three answers each, chance alone would give some four of ten.
    for (what, count) in [("last", last), ("longest", longest)] {
        assert!(count * 100 <= asked * 60, "of {asked} right answers {count} are the {what} one");
    }
    assert!(first * 100 >= asked * 20, "of {asked} right answers {first} stand first");
}

#[test]
fn every_answer_is_what_the_run_shows_and_no_run_before_it_did() {
    let mut failed = String::new();
    for (scene, lesson) in lessons() {
        for (name, step, before) in steps(scene, &lesson) {
            let Some(moment) = &step.moment else { continue };
            let mut says = |what: &str| writeln!(failed, "{name}: {what}").expect("a string takes all");
            if moment.reach_question().is_none() {
                says("the run never comes to where the question is asked");
            }
            if let Some(solution) = &moment.solution {
                if is_so(moment, &moment.run) {
                    says("it is done before the learner has done anything");
                }
                if !is_so(moment, solution) {
                    says("the solution does not lead there");
                }
                continue;
            }
            let Some(reached) = moment.reach() else {
                says("the run never comes to the moment");
                continue;
            };
            let evidence = reached.evidence(moment);
            for (place, fact) in moment.shows.iter().enumerate() {
                if !fact.is_shown(&evidence) {
                    says(&format!("line {} of `shows` is not so", place + 1));
                }
            }
            let mut texts = vec![&step.result, &step.answer];
            texts.extend(step.choices.iter().map(|choice| &choice.reply));
            if !texts.iter().all(|text| text.is_known(&evidence)) {
                says("a number in its text is not in the run");
            }
            for (nth, run) in &moment.tried {
                if *nth >= step.choices.len() || !is_so(moment, run) {
                    says(&format!("answer {} is not tried, or its run shows something else", nth + 1));
                }
            }
            if !step.choices.is_empty() && moment.shows.is_empty() {
                says("nothing says what the run must show; add `shows:`");
            }
            // A question that names settings is answered by them, and not by what stood there before.
            let names_settings = !is_same(&moment.run, &RunSpec::of(scene)) && !is_same(&moment.run, &before);
            if names_settings && !step.choices.is_empty() && is_so(moment, &before) {
                says("the run before shows the same, so the settings make no difference");
            }
        }
    }
    assert!(failed.is_empty(), "\n{failed}");
}

#[test]
fn no_step_shows_more_than_sixty_words() {
    let mut failed = String::new();
    for (scene, lesson) in lessons() {
        for (name, step, _) in steps(scene, &lesson) {
            let choices: usize = step.choices.iter().map(|choice| words(&choice.text)).sum();
            let asked = words(&step.heading) + words(&step.text) + choices;
            // Once the run has answered: the result or the heading, what was chosen, what is right, and what is said.
            let (moment, run) = match &step.moment {
                Some(moment) => (moment.solution.as_ref().unwrap_or(&moment.run), &moment.until),
                None => (&RunSpec::of(scene), &Until::End),
            };
            let Some(reached) = run.reach(moment) else { continue };
            let evidence = Evidence::new(&reached.engine, moment, reached.is_over);
            let chosen = |choice: &Choice| words(&choice.text) + words(&choice.reply.html(&evidence));
            let right =
                step.choices.iter().find(|choice| choice.is_right).map_or(0, |choice| words(&choice.text));
            let wrong = step.choices.iter().filter(|choice| !choice.is_right).map(chosen).max().unwrap_or(0);
            let heading = if step.result.is_empty() {
                words(&step.heading)
            } else {
                words(&step.result.html(&evidence))
            };
            let answered = heading + wrong + right + words(&step.answer.html(&evidence));
            for (when, count) in [("asked", asked), ("answered", answered)] {
                if count > WORDS_MOST {
                    writeln!(failed, "{name}: {count} words when {when}").expect("a string takes all");
                }
            }
        }
    }
    assert!(failed.is_empty(), "\n{failed}");
}

/// A learner at the beginning of a lesson, who sees the end of each move at once.
fn learner(scene: &'static Scene, lesson: &Lesson) -> Model {
    let mut model = Model::new(scene);
    model.update(Msg::Guide(Guiding::Show(true)));
    model.update(Msg::Guide(Guiding::Calm(true)));
    model.begin_lesson(lesson.clone(), None);
    model
}

/// A learner at this step, who has answered it or found what was to be found.
fn answered(model: &mut Model, place: usize, step: &Step) {
    model.update(Msg::Guide(Guiding::Step(place)));
    if let Some(right) = step.choices.iter().position(|choice| choice.is_right) {
        model.update(Msg::Guide(Guiding::Choose(right)));
    }
    model.update(Msg::Guide(Guiding::Commit));
    let solution = step.moment.as_ref().and_then(|moment| moment.solution.as_ref());
    for (dial, value) in solution.iter().flat_map(|run| &run.settings().dials) {
        model.update(Msg::Dial(dial.clone(), *value));
    }
    for (fault, held) in solution.iter().flat_map(|run| &run.settings().assume) {
        model.update(Msg::Assume(fault.clone(), *held));
    }
    for action in solution.iter().flat_map(|run| run.tape.actions()) {
        model.update(Msg::Seek(action.after_turn));
        model.update(Msg::Act(action.act.clone()));
    }
    while model.is_moving() {
        model.update(Msg::Tick { passed: Duration::secs(20), turns_most: 10_000 });
    }
}

/// What the page paints for the step: of this size, with time running down where it is narrow.
fn painted(model: &Model, (width, height): (f64, f64)) -> Picture {
    let trace = model.trace();
    let view = model.lesson_view((width, height), width < height);
    let mut index = Index::new();
    index.follow(trace, view.drawn_axis());
    let (broken, flights) = (model.broken(), model.engine().in_flight());
    let stamp = |event| screen::stamp(model, event);
    let source = Source {
        broken: &broken,
        in_flight: &flights,
        faults: &model.engine().setup().faults,
        topology: Some(model.engine().topology()),
        stamps: Some(Stamps { title: "", of: &stamp }),
        ..Source::new(trace, &index, model.causality())
    };
    // A former run that was the same must lie exactly behind the present one.
    space_time(&Source { ghost: Some(&source), ..source }, &view)
}

/// From where to where a text reaches on the screen: left, right, top, bottom.
fn box_of(picture: &Picture, label: &Label) -> [f64; 4] {
    let (width, size, at) =
        (label.font.width(&label.text), label.font.size(), picture.frame.turned(label.at));
    let left = label.anchor.start(at.x, width);
    [left, left + width, at.y - 0.7 * size, at.y]
}

/// The same for a band.
fn box_of_band(picture: &Picture, band: &Band) -> [f64; 4] {
    let far = Point { x: band.at.x + band.width, y: band.at.y + band.height };
    let [near, far] = [band.at, far].map(|corner| picture.frame.turned(corner));
    [near.x, far.x, near.y, far.y]
}

/// What was painted and where, a line for each kind: boxes as left..right top..bottom, marks by their centres.
fn described(picture: &Picture) -> String {
    let boxed = |name: &str, [left, right, top, bottom]: [f64; 4]| {
        format!("{name} [{left:.0}..{right:.0} {top:.0}..{bottom:.0}]")
    };
    let centred = |name: &str, at: Point| {
        let Point { x, y } = picture.frame.turned(at);
        format!("{name} [{x:.0} {y:.0}]")
    };
    let kinds: [(&str, Vec<String>); 5] = [
        ("labels", picture.labels.iter().map(|it| boxed(&it.text, box_of(picture, it))).collect()),
        ("callouts", picture.breaches.iter().map(|it| centred(&it.name, it.at)).collect()),
        (
            "bands",
            picture
                .bands
                .iter()
                .map(|it| boxed(&format!("{:?}", it.kind), box_of_band(picture, it)))
                .collect(),
        ),
        ("marks", picture.dots.iter().map(|it| centred(&format!("{:?}", it.mark), it.at)).collect()),
        ("piles", picture.blocks.iter().map(|it| centred(&format!("×{}", it.events), it.at)).collect()),
    ];
    let line = |(kind, all): &(&str, Vec<String>)| format!("\n    {kind}: {}", all.join(" · "));
    kinds.iter().filter(|(_, all)| !all.is_empty()).map(line).collect()
}

/// The picture on pages of 1,440 and 360 pixels, in its own pixels; on a phone its height varies with the text.
const SIZES: [((f64, f64), &str); 2] = [((741.0, 558.0), "wide"), ((360.0, 380.0), "phone")];

/// The same on the smallest phones.
const NARROW: (f64, f64) = (292.0, 330.0);

/// What is wrong with where the parts of a picture stand: each belongs inside, and no text lies on another one or on an
/// event that the step points at.
fn misplaced(picture: &Picture, point: Option<EventId>) -> Vec<String> {
    let (width, height) = match picture.frame.is_vertical {
        true => (picture.frame.height, picture.frame.width),
        false => (picture.frame.width, picture.frame.height),
    };
    let mut wrong = Vec::new();
    let boxes: Vec<(&Label, [f64; 4])> =
        picture.labels.iter().map(|label| (label, box_of(picture, label))).collect();
    for (place, (label, [left, right, top, bottom])) in boxes.iter().enumerate() {
        if *left < 0.0 || *right > width || *top < 0.0 || *bottom > height {
            wrong.push(format!("{:?} reaches out of the picture", label.text));
        }
        for (other, [l, r, t, b]) in &boxes[..place] {
            if left < r && l < right && top < b && t < bottom {
                wrong.push(format!("{:?} lies on {:?}", label.text, other.text));
            }
        }
        for dot in picture.dots.iter().filter(|dot| Some(dot.event) == point) {
            let at = picture.frame.turned(dot.at);
            if (*left..*right).contains(&at.x) && (*top..*bottom).contains(&at.y) {
                wrong.push(format!("{:?} covers {}", label.text, dot.name));
            }
        }
    }
    for dot in &picture.dots {
        let at = picture.frame.turned(dot.at);
        if !(0.0..=width).contains(&at.x) || !(0.0..=height).contains(&at.y) {
            wrong.push(format!("{} stands outside", dot.name));
        }
    }
    for band in &picture.bands {
        let [left, right, top, bottom] = box_of_band(picture, band);
        if left < 0.0 || right > width || top < 0.0 || bottom > height {
            wrong.push(format!("the band {:?} reaches out of the picture", band.name));
        }
    }
    for former in picture.ghost.iter().flat_map(|ghost| &ghost.lanes) {
        if !picture.lanes.iter().any(|it| (it.y, it.from, it.to) == (former.y, former.from, former.to)) {
            wrong.push(format!("the former run's lane {} stands elsewhere", former.text));
        }
    }
    let is_explained = |sign| picture.legend.iter().any(|entry| entry.sign == sign);
    let marks = picture.dots.iter().map(|dot| Sign::Event(dot.mark));
    let beliefs = picture.bands.iter().filter(|it| it.kind == BandKind::Belief).map(|it| Sign::Band(it.kind));
    if let Some(sign) = marks.chain(beliefs).find(|sign| !is_explained(*sign)) {
        wrong.push(format!("{sign:?} is not in the legend"));
    }
    let is_missing = picture.counts.unsaid + picture.counts.unstamped > 0;
    if is_missing && !picture.labels.iter().any(|label| label.text.contains("no room")) {
        wrong.push("labels are missing without a sign".to_owned());
    }
    for breach in picture.breaches.iter().filter(|breach| Some(breach.event) == point) {
        if !picture.labels.iter().any(|label| label.text == breach.name) {
            wrong.push(format!("{:?} is not said", breach.name));
        }
    }
    wrong
}

#[test]
fn the_point_of_each_step_lies_in_its_picture() {
    // For people: `LIGHTCONE_PICTURES=folder` writes each picture there as an SVG file.
    let folder = std::env::var("LIGHTCONE_PICTURES").ok();
    let mut failed = String::new();
    for (scene, lesson) in lessons() {
        let mut told = String::new();
        let mut model = learner(scene, &lesson);
        for (place, step) in lesson.steps.iter().enumerate() {
            let Some(moment) = &step.moment else { continue };
            let write = |picture: &Picture, size: &str, when: &str| {
                let Some(folder) = &folder else { return };
                let file = format!("{folder}/{size}-{}-{}{when}.svg", scene.id, place + 1);
                std::fs::write(file, svg::write(&picture.draw(), Theme::Dark)).expect("the folder is there");
            };
            if folder.is_some() {
                model.update(Msg::Guide(Guiding::Step(place)));
                SIZES.into_iter().for_each(|(size, name)| write(&painted(&model, size), name, "a"));
            }
            answered(&mut model, place, step);
            let selected = match model.view.selection {
                Selection::Event(event) => Some(event),
                _ => None,
            };
            // A claim about the whole run is decided by no event of a lane.
            let point = selected.or_else(|| model.guide().decides.filter(|_| moment.look.chart.is_none()));
            if let Some(chart) = screen::charted(&model) {
                let says = chart.says();
                writeln!(told, "{} chart: {} · {says}", place + 1, chart.plot.title)
                    .expect("a string takes all");
                for (width, height) in [(720.0, 290.0), (290.0, 250.0)] {
                    let chart = chart.chart(width, height);
                    let room = chart.field.1.y - chart.field.0.y;
                    if room < 0.4 * height {
                        writeln!(
                            failed,
                            "{}/{}: {room} of {height} pixels are left for the lines",
                            scene.id,
                            place + 1
                        )
                        .expect("a string takes all");
                    }
                }
            }
            let tally = screen::tally(&model);
            if !tally.is_empty() {
                let rows: Vec<String> = tally.iter().map(|(name, value)| format!("{name} {value}")).collect();
                writeln!(told, "{} tally: {}", place + 1, rows.join(" · ")).expect("a string takes all");
            }
            // The narrowest page: all lanes that the step is about are in sight there, with room for their marks.
            let narrow = painted(&model, NARROW);
            if let Some(lane) = narrow.lanes.iter().find(|lane| lane.y > NARROW.0 - 12.0) {
                writeln!(failed, "{}/{}: {} is out of sight on a phone", scene.id, place + 1, lane.text)
                    .expect("a string takes all");
            }
            for (size, name) in SIZES {
                let picture = painted(&model, size);
                write(&picture, name, "b");
                let mut says = |what: &str| {
                    writeln!(failed, "{}/{}, {name}: {what}", scene.id, place + 1)
                        .expect("a string takes all");
                };
                misplaced(&picture, point).iter().for_each(|what| says(what));
                let dot = picture.dots.iter().find(|dot| Some(dot.event) == point);
                // On a phone it may share a mark with others of its instant, which bears their number.
                let is_in_pile = picture.blocks.iter().any(|block| {
                    point.is_some_and(|point| {
                        (block.first..=block.last).contains(&point) && model.trace().node(point) == block.node
                    })
                });
                if let Some(point) = point
                    && dot.is_none()
                    && !(is_in_pile && name == "phone")
                {
                    let trace = model.trace();
                    says(&format!(
                        "{} at {} can't be seen",
                        trace.label(point),
                        trace.name(trace.node(point))
                    ));
                }
                let lanes: Vec<&str> = picture.lanes.iter().map(|lane| lane.text.as_str()).collect();
                let seen = dot.map_or("–", |dot| dot.name.as_str());
                writeln!(
                    told,
                    "{} {name}: {} · {} events, {} in piles · point: {seen}{}",
                    place + 1,
                    lanes.join(", "),
                    picture.dots.len(),
                    picture.blocks.iter().map(|block| block.events).sum::<u32>(),
                    described(&picture)
                )
                .expect("a string takes all");
            }
        }
        let path = format!("{}/tests/golden/lessons/{}.pictures.txt", env!("CARGO_MANIFEST_DIR"), scene.id);
        expect_file![path].assert_eq(&told);
    }
    assert!(failed.is_empty(), "\n{failed}");
}

#[test]
fn no_question_is_asked_over_an_empty_picture() {
    let mut empty = Vec::new();
    for (scene, lesson) in lessons() {
        let mut model = learner(scene, &lesson);
        for (place, _) in lesson.steps.iter().enumerate().filter(|(_, step)| !step.choices.is_empty()) {
            model.update(Msg::Guide(Guiding::Step(place)));
            let picture = painted(&model, NARROW);
            if picture.dots.is_empty() && picture.blocks.is_empty() && screen::charted(&model).is_none() {
                empty.push(format!("{}/{}", scene.id, place + 1));
            }
        }
    }
    assert!(
        empty.is_empty(),
        "no event is in sight at {empty:?}; ask later with `asked at:`, or show a run with `before:`"
    );
}

#[test]
fn each_step_shows_what_it_did() {
    for (scene, lesson) in lessons() {
        let mut told = format!("{}\n", lesson.title);
        for (place, step) in lesson.steps.iter().enumerate() {
            tell(&mut told, place, step);
        }
        let path = format!("{}/tests/golden/lessons/{}.txt", env!("CARGO_MANIFEST_DIR"), scene.id);
        expect_file![path].assert_eq(&told);
    }
}

/// A step as a learner meets it.
fn tell(told: &mut String, place: usize, step: &Step) {
    let mut line = |text: &str| writeln!(told, "{text}").expect("a string takes all");
    line(&format!("\n{} {}", place + 1, step.heading));
    if !step.text.is_empty() {
        line(&format!("  {}", step.text));
    }
    let Some(moment) = &step.moment else { return };
    let run = moment.solution.as_ref().unwrap_or(&moment.run);
    let Some(reached) = moment.until.reach(run) else { return };
    let evidence = Evidence::new(&reached.engine, run, reached.is_over);
    for choice in &step.choices {
        let sign = if choice.is_right { '●' } else { '○' };
        let reply = choice.reply.html(&evidence);
        line(&format!("  {sign} {}{}{reply}", choice.text, if reply.is_empty() { "" } else { " → " }));
    }
    if let Some(asked) = moment.reach_question() {
        line(&format!("  asked at {}", asked.engine.now()));
    }
    let trace = reached.engine.trace();
    let event = reached.event.map_or_else(String::new, |event| {
        format!(": {} {} at {}", trace.kind(event).name(), trace.label(event), trace.name(trace.node(event)))
    });
    line(&format!("  decided at {}, turn {}{event}", reached.engine.now(), reached.engine.turns()));
    if !step.result.is_empty() {
        line(&format!("  ### {}", step.result.html(&evidence)));
    }
    if !step.answer.is_empty() {
        line(&format!("  {}", step.answer.html(&evidence)));
    }
}
