//! Tests the chapters' live figures: their controls, their playback and the selection of events.
//!
//! Set `LIGHTCONE_PICTURES=folder` to save each figure's initial and extreme pictures there as SVG.

use std::path::Path;

use lightcone_app::chapter::{ControlView, FigureMsg, FigureView, LiveFigure};
use lightcone_app::lesson_file;
use lightcone_course::lesson::chapter::{
    self, Chapter, ChapterFigure, FigureSource, FigureStep, IDS, Section,
};
use lightcone_course::lesson::{KeyOverrides, Lesson};
use lightcone_diagram::instruments::Handle;
use lightcone_diagram::{Theme, svg};
use lightcone_engine::base::Duration;
use lightcone_formats::notation;

use crate::players::learner::{lesson, lesson_path};
use crate::seeds::is_extended;

fn figures_in(text: &str) -> Vec<ChapterFigure> {
    Chapter::parse(text, "").sections.iter().flat_map(Section::figures).cloned().collect()
}

/// Parses the step's lesson with the chapter's changes.
pub fn adapted_lesson(step: &FigureStep) -> Lesson {
    if step.run.is_empty() {
        return lesson(&step.lesson);
    }
    let path = lesson_path(&step.lesson);
    let text = std::fs::read_to_string(&path).expect("the lesson exists");
    let figures = |text: &str| lesson_file::trace_of(notation::read(text));
    Lesson::read_with(&path, &text, &figures, Some(step.overrides()))
        .unwrap_or_else(|bad| panic!("{}: {bad}", step.step))
}

/// Creates a figure as the page does.
pub fn open(figure: &ChapterFigure, is_phone: bool) -> Option<LiveFigure> {
    match &figure.source {
        FigureSource::Step(step) => LiveFigure::of_step(&adapted_lesson(step), figure, is_phone),
        FigureSource::Scenario(_) => LiveFigure::of_scenario(figure, is_phone),
        FigureSource::Diagram(text) => {
            let trace = lesson_file::trace_of(notation::read(text)).expect("the notation is valid");
            Some(LiveFigure::of_diagram(trace, figure, is_phone))
        }
    }
}

fn figures_of(id: &str) -> Vec<ChapterFigure> {
    figures_in(
        &std::fs::read_to_string(Path::new("www").join(chapter::path(id))).expect("the chapter exists"),
    )
}

/// Creates the figure with the given link target, such as `#ghost/wakes-up "ghost.length"`.
fn live(target: &str) -> LiveFigure {
    let figure = figures_in(&format!("![A]({target})\n")).pop().expect("a figure");
    open(&figure, false).expect("the target exists")
}

fn after(figure: &mut LiveFigure, msg: FigureMsg) -> FigureView {
    figure.update(msg);
    figure.view()
}

fn to_svg(view: &FigureView) -> String {
    svg::write(&view.picture.drawing, Theme::Light)
}

fn save(name: &str, view: &FigureView) {
    if let Ok(folder) = std::env::var("LIGHTCONE_PICTURES") {
        std::fs::write(format!("{folder}/{name}.svg"), to_svg(view)).expect("the folder exists");
    }
}

/// Returns groups of inputs: the two ends of a slider or a handle, or all choices.
fn extremes(control: &ControlView, handles: &[Handle]) -> Vec<Vec<FigureMsg>> {
    let ends = |handle: &Handle| {
        <[i64; 2]>::from(handle.range()).map(|value| FigureMsg::Drag(handle.effect.clone(), value)).to_vec()
    };
    match control {
        ControlView::Slider { row, .. } => vec![vec![FigureMsg::Set(row.least), FigureMsg::Set(row.most)]],
        ControlView::Choices { options, .. } | ControlView::Scenarios(options) => {
            vec![options.iter().map(|it| FigureMsg::Set(it.0)).collect()]
        }
        ControlView::Lost(_) => vec![vec![FigureMsg::Set(0), FigureMsg::Set(1)]],
        ControlView::Handles => handles.iter().map(ends).collect(),
    }
}

/// Plays a figure halfway, selects an event, and plays it to its end.
fn play(figure: &mut LiveFigure) {
    figure.update(FigureMsg::Seek(0.0));
    figure.view();
    let halfway = after(figure, FigureMsg::Seek(0.5));
    after(figure, FigureMsg::Select(halfway.picture.events.last().map(|it| it.event)));
    while figure.view().progress.is_some_and(|progress| progress < 1.0) {
        figure.update(FigureMsg::Play);
        figure.update(FigureMsg::Tick(Duration::secs(60)));
    }
}

/// Uses a figure in every way, and returns its faults. `name` starts the names of its saved pictures.
fn faults(declared: &ChapterFigure, name: &str) -> Vec<String> {
    let Some(mut figure) = open(declared, false) else {
        return Vec::from_iter(
            declared.control.as_ref().map(|_| "the step cannot have a control".to_owned()),
        );
    };
    let (initial, mut faults) = (figure.view(), Vec::new());
    let last = after(&mut figure, FigureMsg::Seek(1.0));
    save(name, &last);
    if declared.first.is_some() && initial.picture.drawing == last.picture.drawing {
        faults.push("the first frame is the last".to_owned());
    }
    let groups = figure.control().map(|it| extremes(it, &last.picture.handles)).unwrap_or_default();
    if declared.control.is_some() && groups.is_empty() {
        faults.push("the control does not apply".to_owned());
    }
    play(&mut figure);
    if figure.view().is_playing || initial.progress.is_some() && figure.view() != last {
        save(&format!("{name}--played"), &figure.view());
        faults.push("playback does not end at the last frame".to_owned());
    }
    for (group, inputs) in groups.into_iter().enumerate() {
        let mut pictures = Vec::new();
        for (index, msg) in inputs.into_iter().enumerate() {
            figure.update(FigureMsg::Reset);
            let view = after(&mut figure, msg);
            save(&format!("{name}--{group}-{index}"), &view);
            pictures.push(view.picture.drawing);
            if (group, index) == (0, 0) || is_extended() {
                play(&mut figure);
            }
        }
        // Some choices may draw the same, to show that a remedy does not help.
        if pictures.windows(2).all(|pair| pair[0] == pair[1]) {
            faults.push("the control does not change the picture".to_owned());
        }
    }
    if after(&mut figure, FigureMsg::Reset) != initial {
        faults.push("Reset does not restore the picture".to_owned());
    }
    faults
}

#[test]
#[ignore = "slow"]
fn every_control_changes_its_picture_and_reset_restores_it() {
    let mut all = Vec::new();
    for (chapter, id) in (1..).zip(IDS) {
        for (number, figure) in (1..).zip(figures_of(id)) {
            let name = format!("{chapter}.{number:02}");
            all.extend(faults(&figure, &name).into_iter().map(|fault| format!("{name}: {fault}")));
        }
    }
    assert!(all.is_empty(), "\n{}", all.join("\n"));
}

#[test]
fn at_least_twenty_figures_of_the_module_have_a_control() {
    let count = IDS[..3].iter().flat_map(|id| figures_of(id)).filter(|it| it.control.is_some()).count();
    assert!(count >= 20, "{count}");
}

#[test]
fn dragging_the_clock_back_saves_the_lost_write() {
    let mut figure = live("#last-write-wins/lost-write \"two-clocks.ahead\"");
    let initial = figure.view();
    let [clock] = &initial.picture.handles[..] else { panic!("{:?}", initial.picture.handles) };
    let changed = after(&mut figure, FigureMsg::Drag(clock.effect.clone(), 0));
    assert_eq!(changed.value, 0);
    assert_ne!(changed.picture.drawing.description, initial.picture.drawing.description);
    assert_eq!(after(&mut figure, FigureMsg::Set(initial.value)), initial);
}

#[test]
fn removing_the_delay_keeps_a_guard_on_duty() {
    let mut figure = live("#vendor/both-leave \"handles\"");
    let initial = figure.view();
    let delayed = initial.picture.handles.iter().find(|it| it.value > 0).expect("a delayed message");
    let changed = after(&mut figure, FigureMsg::Drag(delayed.effect.clone(), 0));
    assert!(to_svg(&initial).contains("nobody guards") && to_svg(&changed).contains("the door is guarded"));
    let again = after(&mut figure, FigureMsg::Drag(delayed.effect.clone(), delayed.value));
    assert!(to_svg(&again).contains("nobody guards"));
}

#[test]
fn lost_message_can_be_delivered_whether_the_step_or_its_solution_drops_it() {
    for step in ["old-value", "single-copy"] {
        let mut figure = live(&format!("#two-questions/{step} \"lost\""));
        assert_eq!(figure.view().value, 1, "{step}");
        assert_ne!(figure.view().picture, after(&mut figure, FigureMsg::Set(0)).picture, "{step}");
    }
}

#[test]
fn control_that_does_not_apply_leaves_only_playback() {
    for control in
        ["ghost.nothing", "ghost.length: 1s to 2s", "ghost.length: x to y", "ghost.remedy: x", "lost"]
    {
        let mut figure = live(&format!("#ghost/wakes-up \"{control}; until soon\""));
        let initial = figure.view();
        assert!(figure.control().is_none() && initial.picture.handles.is_empty(), "{control}");
        assert_eq!(after(&mut figure, FigureMsg::Set(0)), initial, "{control}");
        assert!(after(&mut figure, FigureMsg::Play).is_playing, "{control}");
    }
}

#[test]
fn until_sets_a_later_end() {
    assert_eq!(live("#thruster/keys \"until 5.6s\"").view().time, "5.600 s");
    assert_eq!(live("#thruster/keys \"until 100 ms\"").view().time, live("#thruster/keys").view().time);
}

#[test]
fn tapping_an_event_shows_its_past_and_future() {
    for target in ["#crossed-letters/which-first", "#crossed-letters/find-concurrent", "#clock-sync/count"] {
        let mut figure = live(target);
        let initial = figure.view();
        let spot = initial.picture.events.last().expect("an event");
        let tapped = after(&mut figure, FigureMsg::Select(initial.picture.event_at(spot.at)));
        assert_eq!(tapped.selected, Some(spot.event), "{target}");
        assert_ne!(tapped.picture.drawing, initial.picture.drawing, "{target}");
        assert_eq!(after(&mut figure, FigureMsg::Reset), initial, "{target}");
    }
}

#[test]
fn figure_opens_at_its_first_frame_and_prints_its_last() {
    let mut figure = live("#thruster/keys \"first 3.3s; height 300\"");
    let first = figure.view();
    assert_eq!((first.time.as_str(), first.picture.drawing.height), ("3.300 s", 300.0));
    assert_eq!(figure.last_frame(), live("#thruster/keys \"height 300\"").view().picture.drawing);
    assert_eq!(figure.view(), first);
}

#[test]
fn replay_shows_a_changed_run_from_its_start_within_three_seconds() {
    let mut figure = live("#ghost/wakes-up \"ghost.length: 1s to 15s\"");
    let changed = after(&mut figure, FigureMsg::Set(Duration::secs(2).0 as i64));
    let start = after(&mut figure, FigureMsg::Replay);
    assert_eq!((start.is_playing, start.progress), (true, Some(0.0)));
    assert_eq!(after(&mut figure, FigureMsg::Tick(Duration::millis(3_001))), changed);
}

#[test]
fn run_block_replaces_the_headline_and_window_of_its_step_only() {
    let text = "![A](#thruster/keys)\n\n```run\nwindow: 2 s to 5 s\nring:\noutcome if count send at G > 0: Asked; good = twice\n```\n";
    let figure = figures_in(text).pop().expect("a figure");
    let mut own = open(&figure, false).expect("the step exists");
    let (picture, plain) = (to_svg(&own.view()), to_svg(&live("#thruster/keys").view()));
    for text in ["on target", "key 1 kept", "no second burn"] {
        assert!(plain.contains(text) && !picture.contains(text), "{text}");
    }
    assert!(picture.contains("Asked"));
    assert_eq!(after(&mut own, FigureMsg::Seek(0.0)).time, "2.000 s");
}

#[test]
fn overrides_reach_their_step_however_its_markdown_is_written() {
    let run = "until: 3 s\nwindow: 1 s to 2 s\nring: first = 1st send at G";
    // The second step has a heading in the underlined form, and a block fenced with tildes.
    let text = format!("# T\n\n## A {{#a}}\n\n```run\n{run}\n```\n\nB {{#b}}\n---\n\n~~~run\n{run}\n~~~\n");
    let read = |lines| {
        let overrides = KeyOverrides { step: "b", lines };
        Lesson::read_with("thruster.md", &text, &|_| unreachable!("no figure"), Some(overrides))
    };
    let steps = read("window: 0 s to 3 s\nring:").expect("a lesson").steps;
    let pictures = steps.iter().map(|step| &step.run.as_ref().expect("a run").picture);
    let seen = pictures.map(|it| (it.window.expect("a window").1.since_epoch(), it.rings.len()));
    assert_eq!(Vec::from_iter(seen), [(Duration::secs(2), 1), (Duration::secs(3), 0)]);
    assert!(read("window").is_err() && read("lanes: Nobody").is_err());
}

#[test]
fn scenario_pauses_at_each_caption_and_links_to_the_chosen_one() {
    let address = "#home/two-phase-commit/scenario=";
    let mut figure =
        live(&format!("{address}coordinator-crashes \"scenarios: coordinator-crashes, abort-alone\""));
    let mut view = figure.view();
    for caption in ["By voting yes", "All votes are yes", "Orion cannot know", "Termination"] {
        assert!(view.narration.as_ref().is_some_and(|it| it.text.contains(caption)), "{:?}", view.narration);
        assert_eq!(view.is_blocked, caption == "Termination");
        figure.update(FigureMsg::Play);
        view = after(&mut figure, FigureMsg::Tick(Duration::secs(60)));
    }
    figure.update(FigureMsg::Set(1));
    let end = after(&mut figure, FigureMsg::Seek(1.0));
    assert_eq!(end.address, Some(format!("{address}abort-alone")));
    assert!(
        end.narration.is_some_and(|it| it.is_failure && it.text.contains("Agreement")) && !end.is_blocked
    );
}

#[test]
fn address_without_a_scenario_gives_no_figure() {
    for target in ["#home/paxos", "#home/paxos/scenario=none", "#home/none/scenario=duel"] {
        let figure = figures_in(&format!("![A]({target})\n")).pop().expect("a figure");
        assert!(open(&figure, false).is_none(), "{target}");
    }
}

#[test]
fn map_counts_as_many_losses_as_the_record_has_unanswered_requests() {
    let mut figure = live("#telemetry/mss-23 \"telemetry.cause: request-lost, reply-lost\"");
    for msg in extremes(figure.control().expect("a control"), &[]).concat() {
        assert!(to_svg(&after(&mut figure, msg)).contains(">8 lost<"));
    }
}

#[test]
fn interrupted_scenario_skips_to_its_next_caption_and_ends_by_naming_its_properties() {
    let mut figure = live("#home/paxos/scenario=bo-adopts-rome");
    figure.update(FigureMsg::Play);
    figure.update(FigureMsg::Tick(Duration::millis(50)));
    let text = |view: FigureView| view.narration.filter(|_| !view.is_playing).expect("a caption").text;
    assert!(text(after(&mut figure, FigureMsg::Pause)).contains("Rome is now chosen"));
    assert!(text(after(&mut figure, FigureMsg::Seek(1.0))).ends_with("hold: Agreement, Termination."));
}
