//! The view-model of a submission: the status and score below the editor, and the caption above the picture.

use lightcone_course::challenge::{self, RunDetail, Score};
use lightcone_words::say;

use crate::Model;
use crate::logic::queries::Caption;
use crate::logic::sandbox::submission::{is_first, pass};
use crate::logic::sandbox::survived;

/// The submission status of the current program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SubmissionStatus {
    /// The program has neither failed nor passed yet.
    Open,
    /// The program cannot be submitted, because the learner has changed the header comments that configure
    /// the challenge.
    Refused,
    /// The program has been submitted, and the result is pending.
    Running,
    /// The program fails in the run on screen.
    Fails,
    /// The program passes the run in which an earlier version failed.
    Survives,
    /// The program has passed all test runs.
    Passed,
}

/// One metric of a submission's score.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScoreMetric {
    /// The formatted value.
    pub value: String,
    /// A description of what the value measures.
    pub unit: &'static str,
    /// The formatted target value and whether it is met, if the step sets a target.
    pub par: Option<(String, bool)>,
}

/// The view-model of the submission panel below the editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SubmissionView {
    /// The status of the current program.
    pub standing: SubmissionStatus,
    /// A short description of the status. Empty while the tests are running.
    pub says: String,
    /// The score's metrics, if the program has passed.
    pub figures: Vec<ScoreMetric>,
    /// An additional note, which may be empty. It says what was tested if the program passed, or why the
    /// current run could not be fully checked.
    pub remark: String,
    /// Whether the run on screen differs from the first test run.
    pub is_other_run: bool,
}

/// Returns the submission panel's view-model, or `None` if neither the program nor the step has a workload.
pub fn view(model: &Model) -> Option<SubmissionView> {
    let (kind, text, spec) = (model.step_kind(), model.program()?, model.spec());
    let runs = model.workload().or_else(|| kind.run_to_mend()?.workload())?.runs();
    let (refuted, is_other_run) = (model.refuted(), !is_first(&spec));
    let passed = pass(model).map(|(_, pass)| pass);
    let run = match refuted.and_then(|it| it.number) {
        Some(number) => say!("submit.run", number),
        None if is_other_run => say!("submit.this-run").to_owned(),
        None => say!("submit.run", number = 1),
    };
    let is_edited = refuted.is_some_and(|it| it.run.program() != Some(text));
    let fails = challenge::judge(model.engine()).is_some();
    let (standing, says) = match passed {
        _ if !kind.accepts(text) => (SubmissionStatus::Refused, say!("submit.header").to_owned()),
        _ if model.submitted().is_some() => (SubmissionStatus::Running, String::new()),
        _ if fails && is_edited => (SubmissionStatus::Fails, say!("submit.still-fails", run)),
        _ if fails || refuted.is_some() && !is_edited => (SubmissionStatus::Fails, say!("submit.fails", run)),
        Some(pass) => (SubmissionStatus::Passed, say!("submit.passed", runs = pass.runs)),
        None if !model.session.is_over() => (SubmissionStatus::Open, say!("submit.invite", runs)),
        None if is_edited => (SubmissionStatus::Survives, say!("submit.survives", run, runs)),
        None => (SubmissionStatus::Open, say!("submit.holds", run, runs)),
    };
    let (figures, remark) = match passed.filter(|_| standing == SubmissionStatus::Passed) {
        Some(pass) => (figures(pass.score, kind.par()), pass.tried.clone()),
        None if challenge::is_judged_in_full(&spec) => Default::default(),
        None => (Vec::new(), say!("submit.by-hand").to_owned()),
    };
    Some(SubmissionView { standing, says, figures, remark, is_other_run })
}

fn figures(score: Score, par: Option<Score>) -> Vec<ScoreMetric> {
    let messages = |score: Score| format!("{}.{}", score.tenths / 10, score.tenths % 10);
    let time = |score: Score| format!("{} ms", score.ms);
    let [per, until, size] = match score.is_per_change {
        true => [say!("submit.per-change"), say!("submit.until-read"), say!("submit.bytes-per-change")],
        false => [say!("submit.per-call"), say!("submit.until-answer"), say!("submit.bytes-per-call")],
    };
    let bytes = score.bytes.unwrap_or(0);
    vec![
        ScoreMetric {
            value: messages(score),
            unit: per,
            par: par.map(|par| (say!("submit.par", par = messages(par)), score.tenths <= par.tenths)),
        },
        ScoreMetric {
            value: time(score),
            unit: until,
            par: par.map(|par| (say!("submit.par", par = time(par)), score.ms <= par.ms)),
        },
        ScoreMetric {
            value: bytes.to_string(),
            unit: size,
            par: par.and_then(|par| par.bytes).map(|par| (say!("submit.par", par), bytes <= par)),
        },
    ]
}

/// Returns a caption that says whether the displayed test run passed, once it has failed or ended.
pub(crate) fn caption(model: &Model) -> Option<Caption> {
    model
        .workload()
        .filter(|_| model.view.selection == crate::Selection::Nothing || model.instrument().is_some())?;
    if let Some(breach) = challenge::judge(model.engine()) {
        return Some(Caption { text: breach.sentence, is_failure: true });
    }
    if !model.session.is_over() {
        return None;
    }
    let text = match RunDetail::of(model.engine()) {
        RunDetail::Undecided => say!("submit.caption-undecided"),
        RunDetail::CutShort => say!("submit.caption-cut-short"),
        _ if model.refuted().is_some() => say!("submit.caption-survives"),
        _ if is_first(&model.spec()) => say!("submit.caption-first"),
        _ => match survived::faults(model.trace()) {
            Some(faults) => {
                return Some(Caption { text: say!("stormy.submission", faults), is_failure: false });
            }
            None => say!("submit.caption-holds"),
        },
    };
    Some(Caption { text: text.to_owned(), is_failure: false })
}
