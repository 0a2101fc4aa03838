//! Challenges in a hand-in: the contents of their editors, and grading them by resubmitting the learner's
//! program.

use lightcone_course::challenge::Score;
use lightcone_course::lesson::{Challenge, Lesson, messages_of, syllabus};
use lightcone_course::scenes::RunSpec;
use lightcone_words::say;

use super::driver::Verdict;
use crate::logic::hand_in::{Gradebook, Mark, Outcome, Row, evidence, is_id};
use crate::state::stored::evidence::{RUN, SHOWN};
use crate::state::stored::task::Task;

/// The latest contents of a challenge's code editor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draft {
    /// The id of the lesson.
    pub lesson: String,
    /// The id of the step.
    pub step: String,
    /// The time of the last change, in milliseconds since the Unix epoch. If there are two drafts, the editor
    /// opens the newer one.
    pub at: u64,
    /// The source code in the editor.
    pub text: String,
}

impl Draft {
    /// Formats the draft's header in a hand-in, as `LESSON/STEP TIME`.
    pub(crate) fn head(&self) -> String {
        format!("{}/{} {}", self.lesson, self.step, self.at)
    }

    /// Parses a `LESSON/STEP TIME` header into a draft with an empty text.
    pub(crate) fn of_head(head: &str) -> Option<Self> {
        let (place, at) = head.split_once(char::is_whitespace)?;
        let (lesson, step) = place.split_once('/').filter(|(lesson, step)| is_id(lesson) && is_id(step))?;
        let at = at.trim().parse().ok()?;
        Some(Self { lesson: lesson.to_owned(), step: step.to_owned(), at, text: String::new() })
    }
}

/// The grading result of a challenge that the learner attempted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Submission {
    /// The id of the lesson.
    pub lesson: &'static str,
    /// The id of the step.
    pub step: String,
    /// The outcome of grading the challenge.
    pub outcome: Outcome,
    /// The score that the grader measured, if the program passed.
    pub score: Option<Score>,
}

/// Returns a lesson's challenges, each with the ID of its step.
fn challenges(lesson: &Lesson) -> impl Iterator<Item = (&String, &Challenge)> {
    lesson.steps.iter().filter_map(|step| Some((&step.id, step.task.challenge()?)))
}

impl Gradebook {
    /// Returns the built-in programming challenges that some learner has started.
    pub(super) fn begun_challenges(&self) -> Vec<&'static str> {
        let is_begun = |id: &&str| {
            self.rows.iter().flat_map(|row| &row.hand_in).any(|work| {
                !work.progress.way(id).done.is_empty() || work.drafts.iter().any(|draft| draft.lesson == *id)
            })
        };
        syllabus::challenges().map(|topic| topic.id).filter(is_begun).collect()
    }

    /// Returns whether any challenge has been graded.
    pub fn has_challenges(&self) -> bool {
        !self.challenges.is_empty()
    }

    /// Returns one run for each distinct program submitted for the lesson's challenges. The caller evaluates
    /// them and passes the verdicts to [`Gradebook::grade_challenges`].
    pub(super) fn submissions(&self, lesson: &Lesson) -> Vec<RunSpec> {
        let mut all: Vec<RunSpec> = Vec::new();
        for (id, challenge) in challenges(lesson) {
            for run in self.rows.iter().filter_map(|row| row.attempt(lesson, id, challenge)?.ok()) {
                if !all.iter().any(|known| is_same_submission(known, &run)) {
                    all.push(run);
                }
            }
        }
        all
    }

    /// Records the verdicts for [`Gradebook::submissions`], given in the same order. Points are awarded
    /// when the lesson is graded afterwards.
    pub(super) fn grade_challenges(&mut self, lesson: &Lesson, verdicts: &[Verdict<Score>]) {
        let submitted = self.submissions(lesson);
        let verdict = |run: &RunSpec| {
            verdicts.get(submitted.iter().position(|it| is_same_submission(it, run))?).copied()
        };
        for (id, challenge) in challenges(lesson) {
            self.challenges.push((lesson.id, id.clone()));
            for row in &mut self.rows {
                let (outcome, score) =
                    match row.attempt(lesson, id, challenge).map(|it| it.map(|run| verdict(&run))) {
                        None => continue,
                        Some(Err(outcome)) => (outcome, None),
                        Some(Ok(None | Some(Verdict::Undecided))) => (Outcome::Unverified, None),
                        Some(Ok(Some(Verdict::Failed))) => (Outcome::Failed, None),
                        Some(Ok(Some(Verdict::Passed(score)))) => (Outcome::Passed, Some(score)),
                    };
                row.submissions.push(Submission { lesson: lesson.id, step: id.clone(), outcome, score });
            }
        }
        self.note_titles(lesson);
    }

    /// Returns the CSV column names for the graded challenges, three per challenge.
    pub(crate) fn challenge_columns(&self) -> Vec<String> {
        let three = |(lesson, step): &(&str, String)| {
            ["passed", "messages", "ms"].map(|figure| format!("challenge:{lesson}/{step}:{figure}"))
        };
        self.challenges.iter().flat_map(three).collect()
    }

    /// Returns a hand-in's CSV cells for the graded challenges, three per challenge.
    pub(crate) fn challenge_cells(&self, row: &Row) -> Vec<String> {
        let three =
            |(lesson, step): &(&str, String)| match row.submission(lesson, step).and_then(|it| it.score) {
                Some(score) => ["1".to_owned(), messages_of(score), score.ms.to_string()],
                None => [if row.hand_in.is_ok() { "0" } else { "" }, "", ""].map(str::to_owned),
            };
        self.challenges.iter().flat_map(three).collect()
    }
}

fn is_same_submission(one: &RunSpec, other: &RunSpec) -> bool {
    (one.seed, one.program()) == (other.seed, other.program())
}

impl Row {
    /// Returns this hand-in's result for a challenge, if the learner attempted it.
    pub fn submission(&self, lesson: &str, step: &str) -> Option<&Submission> {
        self.submissions.iter().find(|it| it.lesson == lesson && it.step == step)
    }

    /// Returns a description of each task result that satisfies `is_wanted`, followed by one for each
    /// programming challenge with its score.
    pub fn describe_results(&self, is_wanted: &dyn Fn(&Mark) -> bool) -> Vec<String> {
        let is_told = |mark: &&Mark| is_wanted(mark) && self.submission(mark.lesson, &mark.id).is_none();
        let challenge = |it: &Submission| {
            let (lesson, id, outcome) = (it.lesson, it.step.clone(), it.outcome);
            let says = self.titled(Mark { lesson, id, task: Task::Program, outcome }.says());
            let says = it.score.map_or_else(|| says.clone(), |score| format!("{says}, {score}"));
            let counts = self.marks.iter().any(|mark| mark.lesson == lesson && mark.id == it.step);
            if counts { says } else { say!("grade.uncounted", says) }
        };
        self.marks
            .iter()
            .filter(is_told)
            .map(|mark| self.titled(self.says(mark)))
            .chain(self.submissions.iter().map(challenge))
            .collect()
    }

    /// Builds the run that tests the learner's program for a challenge. Uses the best passing program, or
    /// else the contents of the editor.
    ///
    /// Returns `None` if the challenge was not attempted. Returns `Some(Err(outcome))` if there is nothing to
    /// run, for example because the solution was revealed.
    fn attempt(
        &self,
        lesson: &Lesson,
        step: &str,
        challenge: &Challenge,
    ) -> Option<Result<RunSpec, Outcome>> {
        let progress = self.progress_in(lesson);
        let evidence = progress.evidence(lesson.id, step);
        let is_done = progress.records(lesson.id).iter().any(|it| it.id == step && it.is_done);
        let mut drafts = self.hand_in.iter().flat_map(|work| &work.drafts);
        let draft = drafts.find(|draft| draft.lesson == lesson.id && draft.step == step);
        let text = match (evidence::kind(evidence), draft) {
            (SHOWN, _) => return Some(Err(Outcome::Shown)),
            (RUN, _) => evidence::program(evidence),
            (_, Some(draft)) => Some(draft.text.clone()),
            (_, None) => return is_done.then_some(Err(Outcome::Unverified)),
        };
        Some(text.and_then(|text| challenge.run_of(&text)).ok_or(Outcome::Rejected))
    }
}
