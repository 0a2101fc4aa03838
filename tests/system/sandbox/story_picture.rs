//! The picture of a story: a label for each of its messages and changes. Slow searches run only with `LIGHTCONE_ALL=1`.

use lightcone::app::picture::PictureCache;
use lightcone::app::{LessonMsg, Model, Msg, screen};
use lightcone::diagram::{Hit, Stage};
use lightcone::explore::searcher::Searched;
use lightcone::scenes::sandbox;

use super::storms::{is_full_size, text};
use super::{search, spec};

/// The stage in windows that are 1440 and 390 px wide, and whether time runs down.
const STAGES: [((f64, f64), bool); 2] = [((820.0, 420.0), false), ((374.0, 400.0), true)];

fn found(text: &str) -> Model {
    let (Searched::Counterexample { run, claim, .. }, _) = search(&spec(text)) else { panic!("none found") };
    let mut model = Model::new(&sandbox::SCENE);
    model.update(Msg::Guide(LessonMsg::Show(true)));
    model.run_program(text, true);
    model.show_counterexample(&run, claim);
    model
}

/// The messages and changes of the short story and of the `chosen` sentence that have happened and lack a label.
fn unlabelled(model: &Model, stage: &Stage, chosen: usize) -> Vec<String> {
    let (trace, labels, mut missing) = (model.trace(), &stage.picture.labels, Vec::new());
    let story = screen::story(model).iter().map(|(_, sentence)| sentence).enumerate();
    for (_, sentence) in story.filter(|(place, sentence)| sentence.is_main || *place == chosen) {
        let count = if sentence.has_fault && sentence.messages.len() > 6 { 2 } else { usize::MAX };
        for &message in
            sentence.messages.iter().take(count).filter(|message| message.index() < trace.messages())
        {
            let word = trace.label_word(trace.sent(message).expect("a send"));
            let mut chips = labels
                .iter()
                .filter(|label| matches!(label.hit, Some(Hit::Message(own, _)) if own == message));
            if !chips.any(|label| label.text.starts_with(word)) {
                missing.push(format!("{word} {message:?}"));
            }
        }
        let is_due = !sentence.tag.is_empty() && sentence.event.index() < trace.len();
        if is_due && labels.iter().all(|label| label.text != sentence.tag) {
            missing.push(sentence.tag.clone());
        }
    }
    missing
}

#[test]
fn every_message_and_change_of_a_story_is_labelled_at_each_sentence() {
    let quick = ["backup", "broadcast", "chord", "mutex", "snapshot", "causal", "commit"];
    let slow = ["figure8", "paxos", "kafka", "redlock", "redlock-clock", "phi"];
    let mut missing = Vec::new();
    for name in quick.into_iter().chain(slow.into_iter().filter(|_| is_full_size())) {
        let (mut model, mut cache) = (found(&text(&format!("{name}-bug"))), PictureCache::default());
        assert!(screen::story(&model).iter().any(|(_, sentence)| !sentence.messages.is_empty()), "{name}");
        for place in 0..screen::story(&model).len() {
            model.update(Msg::Guide(LessonMsg::Story(place)));
            for (size, is_vertical) in STAGES {
                let stage = cache.stage(&model, &model.lesson_view(size, is_vertical), 0.0);
                let bare = unlabelled(&model, &stage, place);
                missing.extend(
                    (!bare.is_empty()).then(|| format!("{name}, sentence {place}, {size:?}: {bare:?}")),
                );
            }
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}
