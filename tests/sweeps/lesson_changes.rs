//! Checks the layout invariants of each lesson step after random message losses, delays and dial changes.

use lightcone_app::picture::PictureCache;
use lightcone_app::{Model, Msg, NetworkMsg};
use lightcone_course::lesson::syllabus;
use lightcone_engine::base::{Duration, MessageId};

use crate::players::learner::{answered, learner, lesson, wait};
use crate::players::pictures::{DESKTOP, Layout, SIZES, faults, shown, spotlight_faults};
use crate::seeds::one_in;

/// The number of successive random changes applied to each lesson step's run.
const CHANGES: usize = 2;

/// A linear congruential generator. It is seeded from the lesson and step IDs, so that failures are
/// reproducible.
struct Dice(u64);

impl Dice {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % bound.max(1)
    }

    /// Returns a random UI action that drops or delays a message, or sets one of the step's dials.
    fn change(&mut self, model: &Model) -> Option<Msg> {
        let (trace, spec) = (model.trace(), model.spec());
        let controls = model.present_run().into_iter().flat_map(|it| &it.controls.settings);
        let dials: Vec<_> = controls.filter_map(|name| Some((name, spec.find_dial(name).ok()?.1))).collect();
        if let Some((name, dial)) = dials.get(self.below(2 * dials.len() as u64) as usize) {
            let share = self.below(21) as i64;
            return Some(Msg::Dial((*name).clone(), dial.least + (dial.most - dial.least) * share / 20));
        }
        let message: MessageId = trace.message_ids().nth(self.below(trace.messages() as u64) as usize)?;
        let name = trace.message_ref(message, 0);
        Some(Msg::Network(match self.below(2) {
            0 => NetworkMsg::Toggle(name),
            _ => NetworkMsg::Delay(name, Duration::millis(1 + self.below(500))),
        }))
    }
}

fn layout_violations(model: &mut Model, dice: &mut Dice) -> Vec<String> {
    let mut wrong = Vec::new();
    for (size, name) in SIZES {
        let found = spotlight_faults(model, &Layout::of(&mut PictureCache::default(), model, size));
        wrong.extend(found.into_iter().map(|what| format!("{name}: {what}")));
    }
    if model.instrument().is_some() {
        wrong.extend(faults(model));
        // Seeking backwards and forwards to the same turn must show the same state.
        let (end, middle) = (model.position().turn, dice.below(model.position().turn));
        let [back, forward] = [end, 0].map(|from| {
            for turn in [from, middle] {
                model.dispatch(Msg::Seek(turn));
                wait(model);
            }
            model.instrument().map(|_| shown(model, DESKTOP).text_table)
        });
        wrong.extend((back != forward).then(|| format!("turn {middle} differs after going back")));
        model.dispatch(Msg::Seek(end));
    }
    wrong
}

#[test]
fn layout_invariants_hold_after_random_changes_to_lesson_runs() {
    let (mut failed, mut runs) = (Vec::new(), 0);
    for topic in one_in(5, 0, syllabus::topics()) {
        let (parsed, mut model) = (lesson(topic.id), learner(topic.id));
        for (index, step) in parsed.steps.iter().enumerate().filter(|(_, step)| step.run.is_some()) {
            let address = format!("{}/{}", topic.id, parsed.ids.all()[index]);
            let mut dice = Dice(address.bytes().map(u64::from).sum());
            answered(&mut model, index, step);
            for _ in 0..CHANGES {
                let Some(change) = dice.change(&model) else { break };
                model.dispatch(change.clone());
                wait(&mut model);
                runs += 1;
                let wrong = layout_violations(&mut model, &mut dice);
                failed.extend(wrong.iter().map(|what| format!("{address} after {change:?}, {what}")));
            }
        }
    }
    assert!(runs > 0);
    assert!(failed.is_empty(), "\n{}", failed.join("\n"));
}
