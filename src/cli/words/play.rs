//! Finds the strings that a lesson displays, by playing it with a pseudo-translation that tags each string
//! with its index.
//!
//! The simulated learner tries each answer, moves each control, drops messages, and views each kind of event
//! on both a wide screen and a phone.

use std::collections::BTreeSet;
use std::fmt::Debug;
use std::sync::atomic::{AtomicUsize, Ordering};

use lightcone_app::beats::BeatMsg;
use lightcone_app::instrument::InstrumentMsg;
use lightcone_app::picture::PictureCache;
use lightcone_app::{LessonMsg, Model, Msg, NetworkMsg, Phase, figure, lesson_file, screen, titles};
use lightcone_course::explore::searcher::{self, Searched};
use lightcone_course::lesson::{Lesson, ShownRun, Task};
use lightcone_course::protocols;
use lightcone_diagram::{Theme, svg, words};
use lightcone_engine::base::Duration;
use lightcone_words::{install_translation, translate};

use super::{English, File};

/// The first private-use code point used to detect which translatable strings are displayed. String number
/// `i` is tagged with the character `FIRST_MARK + i`.
const FIRST_MARK: u32 = 0xf_0000;

/// The two screens to simulate, a wide one and a phone, as (picture size, whether time runs vertically).
const SCREENS: [((f64, f64), bool); 2] = [((1_040.0, 700.0), false), ((360.0, 480.0), true)];

/// Maximum number of message types to drop, one at a time, in each lesson step.
const MAX_LOST: usize = 6;

/// Maximum number of messages per picture whose hover text is collected.
const MAX_CHIPS: usize = 50;

/// Stack size of a worker thread in bytes. It is large because the interpreter is recursive.
const STACK: usize = 16 << 20;

/// Plays each lesson, and returns the keys of the strings that it displayed.
pub(super) fn shown<'e>(english: &'e English, files: &[File]) -> Vec<BTreeSet<&'e str>> {
    // As in the site's catalogue, labels and card texts take precedence over other keys with the same
    // English.
    let mut names: Vec<&str> = english.keys().map(String::as_str).collect();
    names.sort_by_key(|name| (!name.starts_with("label."), !name.starts_with("stage.")));
    let (mut plain, mut marked) = (String::new(), String::new());
    for (mark, name) in (FIRST_MARK..).filter_map(char::from_u32).zip(&names) {
        plain += &format!("{name}: {}\n", english[*name]);
        marked += &format!("{name}: {mark}{}\n", english[*name]);
    }
    let next = AtomicUsize::new(0);
    // Translations are thread-local, so each worker installs its own.
    let work = || {
        install_translation(&plain, &marked);
        let places = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        places.map_while(|index| Some((index, play(files.get(index)?)))).collect::<Vec<_>>()
    };
    let mut all = vec![BTreeSet::new(); files.len()];
    std::thread::scope(|scope| {
        let count = std::thread::available_parallelism().map_or(1, usize::from).min(files.len());
        let spawn =
            |_| std::thread::Builder::new().stack_size(STACK).spawn_scoped(scope, work).expect("a thread");
        for thread in (0..count).map(spawn).collect::<Vec<_>>() {
            for (index, marks) in thread.join().expect("a lesson can be played") {
                all[index] = marks.into_iter().filter_map(|mark| names.get(mark).copied()).collect();
            }
        }
    });
    all
}

fn play((name, text): &File) -> BTreeSet<usize> {
    let Ok(lesson) = lesson_file::read(name, text) else { return BTreeSet::new() };
    let mut player =
        Player { model: Model::new(lesson.scene), marks: BTreeSet::new(), visited: BTreeSet::new() };
    player.model.open_lesson(lesson.id);
    player.model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    player.model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    player.model.begin_lesson(lesson.clone(), None);
    (0..lesson.steps.len()).for_each(|place| player.step(&lesson, place));
    // Switching to the lane view persists across steps, so do it last.
    (0..lesson.steps.len()).for_each(|place| player.lanes(&lesson, place));
    // The summary links to the lesson's protocols.
    for heading in protocols::headings().iter().filter(|it| it.lesson == lesson.id) {
        player.read(translate(heading.title));
    }
    player.marks
}

struct Player {
    model: Model,
    /// Indices of the translatable strings that the lesson has displayed so far.
    marks: BTreeSet<usize>,
    /// The kinds of event whose strings have already been collected in the current lesson step.
    visited: BTreeSet<String>,
}

impl Player {
    fn read(&mut self, text: &str) {
        let marks = text.chars().filter_map(|letter| u32::from(letter).checked_sub(FIRST_MARK));
        self.marks.extend(marks.map(|mark| mark as usize));
    }

    fn send(&mut self, message: Msg) {
        self.model.dispatch(message);
        while self.model.is_moving() {
            self.model.dispatch(Msg::Tick { passed: Duration::secs(20), turns_most: 10_000 });
        }
    }

    /// Restarts a lesson step, applies `messages`, and records the strings that are displayed.
    fn attempt(&mut self, index: usize, messages: Vec<Msg>) {
        self.send(Msg::Guide(LessonMsg::Step(index)));
        messages.into_iter().for_each(|message| self.send(message));
        self.look();
        self.rewind();
    }

    fn step(&mut self, lesson: &Lesson, index: usize) {
        let step = &lesson.steps[index];
        self.visited.clear();
        self.attempt(index, Vec::new());
        for beat in 0..step.beats.len() {
            self.send(Msg::Guide(LessonMsg::Beat(BeatMsg::Go(beat))));
            self.look();
        }
        let answer = |nth| vec![Msg::Guide(LessonMsg::Choose(nth)), Msg::Guide(LessonMsg::Commit)];
        (0..step.text.choices.len()).for_each(|nth| self.attempt(index, answer(nth)));
        let Some(shown) = &step.run else { return };
        self.send(Msg::Guide(LessonMsg::Step(index)));
        if self.model.guide().phase == Phase::Asked {
            self.attempt(index, vec![Msg::Guide(LessonMsg::Advance)]);
        }
        let answered = if step.text.choices.is_empty() { Vec::new() } else { answer(0) };
        let mut changes = self.controls(shown);
        self.send(Msg::Guide(LessonMsg::Step(index)));
        answered.iter().for_each(|message| self.send(message.clone()));
        changes.extend(self.losses());
        for change in changes {
            self.attempt(index, [answered.clone(), vec![change]].concat());
        }
        self.search(index, shown, &step.task);
    }

    /// Switches lesson step `index` from its specialised view to the space-time diagram, and collects the
    /// strings displayed. Does nothing if the step offers no such choice.
    fn lanes(&mut self, lesson: &Lesson, index: usize) {
        self.send(Msg::Guide(LessonMsg::Step(index)));
        if self.model.offered_instruments().is_empty() {
            return;
        }
        if !lesson.steps[index].text.choices.is_empty() {
            self.send(Msg::Guide(LessonMsg::Choose(0)));
            self.send(Msg::Guide(LessonMsg::Commit));
        }
        self.send(Msg::Instrument(InstrumentMsg::Show(None)));
        self.look();
    }

    /// Collects the strings displayed by a lesson step's controls. Returns UI messages that set the controls
    /// to other values, for the caller to try.
    fn controls(&mut self, shown_run: &ShownRun) -> Vec<Msg> {
        let names = shown_run
            .controls
            .settings
            .iter()
            .map(String::as_str)
            .chain(shown_run.controls.flips.iter().map(|it| it.0));
        let (held, mut changes) = (shown_run.spec.all_settings().assume, Vec::new());
        for name in names.chain(shown_run.controls.drag.iter().map(|it| it.1.as_str())) {
            let mut dials = Vec::from_iter(shown_run.spec.find_dial(name).ok());
            if let Some(fault) = lightcone_faults::find(name) {
                self.read(&[titles::fault(fault), titles::fault_effect(fault)].concat());
                changes.push(Msg::Assume(name.to_owned(), held.get(name) != Some(&true)));
                // An assumption listed in `controls` shows its dials when it is turned off.
                let shown =
                    fault.dials.iter().filter(|_| shown_run.controls.settings.iter().any(|it| it == name));
                dials.extend(shown.map(|dial| (fault.id, dial)));
            }
            for (owner, dial) in dials {
                let own = format!("{owner}.{}", dial.id);
                self.read(&[titles::dial(owner, dial), titles::dial_effect(owner, dial)].concat());
                dial.choices.iter().for_each(|choice| self.read(titles::choice(&own, choice)));
                let values = match dial.choices {
                    _ if own != name => Vec::new(),
                    [] => vec![dial.least, dial.least.midpoint(dial.most), dial.most],
                    _ => (dial.least..=dial.most).collect(),
                };
                changes.extend(values.into_iter().map(|value| Msg::Dial(own.clone(), value)));
            }
        }
        changes
    }

    /// Returns UI actions that each drop one network message, with one action per message type shown. Empty
    /// if the lesson step does not let the learner drop messages.
    fn losses(&self) -> Vec<Msg> {
        let (model, trace, mut words) = (&self.model, self.model.trace(), BTreeSet::new());
        let stage = PictureCache::default().stage(model, &model.lesson_view(SCREENS[0].0, false), 0.0);
        let messages = stage.picture.arrows.iter().map(|arrow| arrow.message).filter(|_| model.is_network());
        let first =
            messages.filter(|it| trace.sent(*it).is_some_and(|sent| words.insert(trace.label_word(sent))));
        first.take(MAX_LOST).map(|it| Msg::Network(NetworkMsg::Toggle(trace.message_ref(it, 0)))).collect()
    }

    /// Collects the strings displayed by a lesson step's search or comparison table. If the step asks the
    /// learner to find a counterexample, also plays through one.
    fn search(&mut self, index: usize, shown: &ShownRun, task: &Task) {
        let scene = shown.spec.scene;
        if shown.controls.offers_search() || shown.controls.board.is_some() {
            scene.claims.iter().for_each(|claim| self.read(titles::claim(scene.id, claim)));
        }
        let mut run = shown.spec.clone();
        if task.search().is_none_or(|search| run.set(search.finds.clone()).is_err()) {
            return;
        }
        let found = searcher::start(&run).ok().flatten().and_then(|mut search| search.advance(usize::MAX));
        if let Some(Searched::Counterexample { run, claim, .. }) = found {
            self.send(Msg::Guide(LessonMsg::Step(index)));
            self.model.show_counterexample(&run, claim);
            for nth in 0..screen::sentences(&self.model).len().max(1) {
                self.send(Msg::Guide(LessonMsg::Sentence(nth)));
                self.look();
            }
        }
    }

    /// Collects the strings displayed at earlier points in the run. Seeks to the first event of each kind
    /// that has not yet been visited in this lesson step.
    fn rewind(&mut self) {
        let (trace, mut turns) = (self.model.trace(), BTreeSet::from([0]));
        if self.model.guide().figure().is_some() {
            return;
        }
        let from = self.model.guide().frame.map(|frame| frame.0);
        for event in trace.events().filter(|event| from.is_none_or(|from| from <= trace.at(*event))) {
            let word = lightcone_words::numbers_as_placeholders(trace.label_word(event)).0;
            if self.visited.insert(format!("{:?} {word}", trace.kind(event))) {
                turns.insert(trace.turn_of(event));
            }
        }
        let is_new = turns.len() > 1;
        for turn in turns.into_iter().rev().filter(|_| is_new) {
            self.send(Msg::Seek(turn));
            self.look();
        }
    }

    /// Records every string that is currently displayed or announced to screen readers.
    fn look(&mut self) {
        let model = &self.model;
        let mut texts =
            vec![screen::miss(model), screen::last_turn(model), model.caveat.clone(), model.status()];
        for (size, is_vertical) in SCREENS {
            texts.push(figure::of_lesson(model, size, is_vertical));
            let instrument = PictureCache::default().instrument(model, size).and_then(Result::ok);
            texts.extend(
                instrument
                    .iter()
                    .flat_map(|it| [&it.text_table.head].into_iter().chain(&it.text_table.rows))
                    .flatten()
                    .cloned(),
            );
            texts.extend(instrument.iter().map(|it| marks_of(&(&it.handles, &it.targets))));
        }
        let size = SCREENS[0].0;
        if model.guide().figure().is_none() {
            texts.push(svg::write(&model.world(&model.world_view(size)).draw(), Theme::Page));
            let stage = PictureCache::default().stage(model, &model.lesson_view(size, false), 0.0);
            // The table for screen readers also lists events that the picture hides.
            let (trace, mut seen) = (model.trace(), BTreeSet::new());
            for event in
                trace.events().filter(|it| seen.insert((trace.kind(*it).name(), trace.label_word(*it))))
            {
                texts.extend([screen::event_in_full(model, event), words::what_happened(trace, event)]);
            }
            texts.extend(
                stage
                    .picture
                    .arrows
                    .iter()
                    .take(MAX_CHIPS)
                    .map(|it| words::carried(model.engine(), it.message)),
            );
            texts.extend([stage.picture.title, stage.picture.description]);
        }
        if let Some(chart) = screen::charted(model) {
            texts.extend([svg::write(&chart.chart(size.0, size.1).draw(), Theme::Page), chart.says()]);
        }
        texts.extend(model.instrument().map(|it| lightcone_diagram::instruments::title(it.kind).to_owned()));
        texts.extend(screen::search(model).map(|it| translate(it.claim.within).to_owned()));
        texts.push(marks_of(&(
            (screen::step(model), screen::caption(model), screen::flips(model), screen::handles(model)),
            model.is_by_hand().then(|| {
                (screen::hand_actions(model), [false, true].map(|one_way| screen::hand_links(model, one_way)))
            }),
            (
                screen::firsts(model),
                screen::score(model),
                screen::search_offer(model),
                screen::search_board(model),
            ),
            (screen::sentences(model), screen::story(model), screen::transport(model)),
        )));
        texts.iter().for_each(|text| self.read(text));
    }
}

/// Returns the tag characters that identify the translatable strings in `view`. They are read from its
/// `Debug` output, where they appear as Unicode escapes.
fn marks_of(view: &dyn Debug) -> String {
    let code = |rest: &str| char::from_u32(u32::from_str_radix(rest.split('}').next()?, 16).ok()?);
    format!("{view:?}").split("\\u{").skip(1).filter_map(code).collect()
}
