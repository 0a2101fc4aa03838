//! Parses the lines of a `run` block that define the learner's task, and builds the [`Task`] from them.

use lightcone_engine::sim::{Act, Settings};

use super::block::{BlockError, Line, list};
use super::expressions::Reader;
use super::settings::run_with;
use super::{acts, controls};
use crate::lesson::design::{AnswerProgram, DesignLine};
use crate::lesson::sanitize::{inline, marked};
use crate::lesson::task::added_actions;
use crate::lesson::{AnswerMatrix, ByHand, Game, Goal, Pick, Question, Said, Search, Task};
use crate::scenes::RunSpec;

/// The rest of the step, against which a line of its task is read.
pub(super) struct Context<'a> {
    /// The step's run before any settings are applied.
    pub own: &'a RunSpec,
    pub sets: &'a [(usize, &'a str)],
    pub reader: &'a Reader,
    pub lines: &'a [Line<'a>],
    pub programs: &'a [AnswerProgram],
    /// Whether the learner solves the step by editing code.
    pub is_mended: bool,
    /// Returns whether some unreadable line may be the key that seems to be missing.
    pub is_unsure: &'a dyn Fn() -> bool,
}

/// The values of the task's keys, before it is known which kind of task they add up to.
#[derive(Default)]
pub(in crate::lesson) struct TaskKeys {
    pub question: Question,
    pub matrix: Option<AnswerMatrix>,
    pub solution: Option<RunSpec>,
    pub hints: Vec<String>,
    pub miss: Said,
    actions: Vec<String>,
    tap: Option<String>,
    beat: Option<Pick>,
    lost_at: Option<Pick>,
    finds: Option<Settings>,
}

impl TaskKeys {
    /// Parses one line. Returns `false` if its key does not belong to a task.
    pub(super) fn read_line(&mut self, step: &Context<'_>, line: Line<'_>) -> Result<bool, BlockError> {
        let (&Context { own, sets, reader, lines, is_mended, .. }, (place, key, value)) = (step, line);
        let at = |why: String| (place, why);
        let is_goal = || is_mended || lines.iter().any(|(_, key, _)| *key == "solved by");
        match key {
            "matrix" => self.matrix = Some(AnswerMatrix::read(value).map_err(at)?),
            "pick" => self.question.picks.push(reader.pick(value).map_err(at)?),
            _ if let Some(rest) = key.strip_prefix("answer ") => self.read_answer(step, line, rest)?,
            "solved by" => self.solution = Some(run_with(own, sets, (place, value))?),
            "hint" if is_goal() || (step.is_unsure)() => self.hints.push(inline(&marked(value))),
            "hint" => return Err(at("only a goal can have hints; add `solved by:`".to_owned())),
            "miss" => self.miss = reader.sentence(value).map_err(at)?,
            "otherwise" if is_mended => {}
            "otherwise" => {
                return Err(at(
                    "only a step with a `mend` block can have `otherwise`; use `miss:`".to_owned()
                ));
            }
            "by hand" => self.actions = acts::controls(own.scene, list(value)).map_err(at)?,
            "tap" => {
                let is_offered =
                    |line: &Line<'_>| line.1 == "by hand" && list(line.2).iter().any(|word| word == value);
                if !lines.iter().any(is_offered) {
                    return Err(at(format!(
                        "the step has no manual control {value:?}; add it to `by hand:`"
                    )));
                }
                self.tap = Some(value.to_owned());
            }
            "beat" => self.beat = Some(reader.pick(value).map_err(at)?),
            "lost at" => self.lost_at = Some(reader.pick(value).map_err(at)?),
            "finds" => {
                controls::check_searchable(own.scene).map_err(at)?;
                if is_goal() {
                    return Err(at("a step can have `finds` or `solved by`, not both".to_owned()));
                }
                self.finds = Some(run_with(own, sets, (place, value))?.settings().clone());
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// Parses a line about one answer's run. `rest` is its key without the first word.
    fn read_answer(
        &mut self,
        step: &Context<'_>,
        (place, key, value): Line<'_>,
        rest: &str,
    ) -> Result<(), BlockError> {
        let at = |why: String| (place, why);
        let (nth, word) = rest.split_once(' ').unwrap_or((rest, ""));
        let nth: usize =
            nth.parse().ok().filter(|nth| *nth > 0).ok_or_else(|| {
                at(format!("{key:?} is not an answer; write `answer 2:` for the second one"))
            })?;
        let program = step.programs.iter().find(|program| program.answer == nth - 1);
        if word.is_empty() {
            let base = program.map_or(step.own, |program| &program.run);
            self.question.tried.push((nth - 1, run_with(base, step.sets, (place, value))?));
        } else if program.is_none() && step.lines.iter().all(|line| line.1 != format!("answer {nth}")) {
            return Err(at(format!(
                "this answer has no run of its own; add `answer {nth}:` with its settings"
            )));
        } else {
            self.question.designs.push(DesignLine::read(step.reader, nth - 1, word, value).map_err(at)?);
        }
        Ok(())
    }

    /// Returns whether the learner has to tap an event or a message of the run `given`.
    pub(super) fn needs_lanes(&self, given: &RunSpec) -> bool {
        let mut solving = self.solution.iter().flat_map(|solution| added_actions(given, solution));
        solving.any(|action| matches!(action.act, Act::Drop(_) | Act::Delay(..)))
            || !self.question.picks.is_empty()
            || self.beat.is_some()
    }

    /// Builds the task of a step that has a run and no code to write. If the keys fit several kinds of task,
    /// the first match wins, and the other kinds' keys have no effect.
    pub(in crate::lesson) fn into_task(self, has_choices: bool) -> Task {
        let Self { question, matrix: _, solution, hints, miss, actions, tap, beat, lost_at, finds } = self;
        if !actions.is_empty() && !has_choices {
            Task::ByHand(ByHand {
                actions,
                tap,
                goal: solution.map(|solution| Goal { solution, hints, miss }),
            })
        } else if let Some(beat) = beat {
            Task::Game(Game { beat, lost_at, solution, hints, miss })
        } else if let Some(solution) = solution {
            Task::Goal(Goal { solution, hints, miss })
        } else if let Some(finds) = finds {
            Task::Search(Search { finds })
        } else {
            Task::Question(question)
        }
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use crate::lesson::{Lesson, Task};
    use crate::scenes::find;

    #[test]
    fn kind_of_task_follows_from_the_keys() {
        const ANSWERS: &str = "- a\n- **b**\n\n";
        let cases = [
            ("", "", "Question", false),
            (ANSWERS, "", "Question", false),
            ("", "solved by: seed = 2", "Goal", true),
            ("", "by hand: crash", "ByHand", false),
            ("", "by hand: crash\nsolved by: seed = 2", "ByHand", true),
            (ANSWERS, "by hand: crash", "Question", false),
            ("", "beat: send at S1", "Game", false),
            ("", "beat: send at S1\nsolved by: seed = 2", "Game", true),
            ("", "search: any\nfinds: seed = 2", "Search", false),
        ];
        for (answers, keys, kind, is_goal) in cases {
            let text = format!("# T\n\n## A\n\n{answers}```run\nuntil: the end\n{keys}\n```\n\n## B\n");
            let steps = Lesson::parse("t.md", &text, find("raft").expect("a scene")).expect(keys).steps;
            assert!(format!("{:?}", steps[0].task).starts_with(kind), "{keys}");
            assert_eq!(steps[0].task.is_goal(), is_goal, "{keys}");
            assert_matches!(steps[1].task, Task::Text, "{keys}");
        }
    }
}
