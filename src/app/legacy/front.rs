//! A deprecated demo model in which two letters cross in transit. Tapping either of two ringed events shows
//! its causal cones. Nothing is graded.

use lightcone_course::lesson::StagedLesson;
use lightcone_course::scenes;
use lightcone_words::say;

use crate::{LessonMsg, Model, Msg};

/// The simulation settings of the demo, written as the `run` block of a lesson file.
const RUN: &str = include_str!("front.txt");

impl Model {
    /// Creates a demo in which two letters cross in transit. If `reduces_motion` is set, both have
    /// already arrived. Otherwise they are about to be sent.
    ///
    /// # Panics
    /// Panics if the built-in step is invalid for the scene, which is a bug.
    #[deprecated]
    pub fn of_front_page(reduces_motion: bool) -> Self {
        // The answers serve only as labels for the rings.
        let (alice, bob) = (say!("front.ring-alice"), say!("front.ring-bob"));
        let text = format!("# -\n\n## ?\n\n- **{alice}**\n- {bob}\n\n```run\n{RUN}\n```\n");
        let lesson =
            StagedLesson::parse("front.txt", &text, scenes::OPENING).expect("the step fits the scene");
        let mut model = Self::new(scenes::OPENING);
        model.lesson.stop_grading();
        model.update(Msg::Guide(LessonMsg::Show(true)));
        model.update(Msg::Guide(LessonMsg::Calm(reduces_motion)));
        model.begin_lesson(lesson, None);
        model
    }
}
