//! The *Make a problem* feature, which lists the questions that can be asked about a figure and generates a
//! lesson file for one.

use lightcone_analysis::lettered::Run;
use lightcone_analysis::practice::{Kind, Problem, Property, Side, Task};

/// Returns what a problem of this `kind` could ask about in the figure `run`, such as an event or a cut. Each
/// option is `(value of the ask key, display label)`. The first is the default.
pub fn asks(kind: Kind, run: &Run) -> Vec<(String, String)> {
    match kind {
        Kind::Relation => relations(run),
        Kind::Cut => run.cuts.iter().map(|cut| (cut.name.clone(), cut.name.clone())).collect(),
        Kind::Construct => {
            Property::ALL.map(|property| (property.id().to_owned(), property.title().to_owned())).into()
        }
        _ => Vec::new(),
    }
}

fn relations(run: &Run) -> Vec<(String, String)> {
    let Ok(mut problem) = Problem::on_figure(Kind::Relation, run.clone(), "") else { return Vec::new() };
    let (most_telling, mut all) = (problem.task.clone(), Vec::new());
    for side in [Side::Concurrent, Side::Before, Side::After] {
        for (pivot, event) in run.events.iter().enumerate() {
            problem.task = Task::Relation(side, pivot);
            let place = if problem.task == most_telling { 0 } else { all.len() };
            all.insert(place, (format!("{} {}", side.id(), event.name), problem.heading()));
        }
    }
    all
}

/// Generates a one-step lesson file that poses `problem` on the figure with the given source.
pub fn write(problem: &Problem, source: &str, ask: &str) -> String {
    let kind = problem.kind();
    let ticks = source.split(|sign| sign != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(ticks.max(2) + 1);
    let ask = if ask.is_empty() { String::new() } else { format!("ask: {ask}\n") };
    let (title, id, heading, source) = (kind.title(), kind.id(), problem.heading(), source.trim());
    format!(
        "# {title}\n\n## {heading} {{#{id}}}\n\n{fence}figure\n{source}\n{fence}\n\n```problem\nkind: {id}\n{ask}```\n"
    )
}
