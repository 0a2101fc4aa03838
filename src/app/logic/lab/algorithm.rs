//! Edits the open algorithm, and opens a text as one. This code loads with the language.

use std::collections::BTreeSet;
use std::sync::Arc;

use lightcone_course::protocols::algorithm::{self, Algorithm, EXAMPLE, Error};
use lightcone_course::protocols::catalogue::TEXTS;
use lightcone_words::say;

use super::{address, protocol};
use crate::Model;
use crate::logic::address::route::{ProtocolRoute, ProtocolRun, RuleMode};

/// The number of lines from which a text is more than a beginning.
const MIN_LINES: usize = 4;
/// The greatest number of pairs of lines that are compared after a keystroke.
const MAX_COMPARISONS: usize = 1_000_000;

/// Returns the text of the open algorithm, unless there is none or a task locks it.
pub fn text(model: &Model) -> Option<&str> {
    model.session.spec().algorithm_text().filter(|_| model.features().is_composable)
}

/// Returns the text that *Edit* opens in place of the open protocol, if that is a built-in one with a text.
pub fn built_in_text(model: &Model) -> Option<&'static str> {
    let id = model.run_heading().filter(|_| !model.features().is_task)?.id;
    TEXTS.iter().find(|it| it.0 == id).map(|it| it.1)
}

/// Returns the URL fragment that opens `text` in the editor, at the end of its prepared run.
///
/// # Errors
/// Fails with the first mistake in the text.
pub fn address(text: &str) -> Result<String, Error> {
    let protocol = algorithm::of(Algorithm::parse(text)?);
    let link = address::link_to_end(&protocol, protocol.run.spec.clone()).write();
    let run = Some(ProtocolRun::Link(link.trim_start_matches('#').to_owned()));
    Ok(ProtocolRoute { run, rule: RuleMode::Edit, ..ProtocolRoute::bare(protocol.heading.id) }.to_fragment())
}

/// Gives the open algorithm another `text`, as one undo step. The user's actions stay with their events, unless it
/// is another algorithm altogether.
///
/// # Errors
/// Fails with the first mistake in the text, and leaves the run as it is. A mistake in a scenario is reported too, but
/// does not keep the text from running.
pub fn edit(model: &mut Model, text: &str) -> Result<(), Error> {
    let algorithm = Algorithm::parse(text)?;
    let source = algorithm.source();
    if let Some(running) = self::text(model).filter(|it| *it != source) {
        let has_title = |run: &Arc<Algorithm>| run.header.title == algorithm.header.title;
        let is_another =
            is_replaced(running, source) && !model.session.spec().algorithm().is_some_and(has_title);
        let original = original_of(model, source).map(str::to_owned);
        model.finish_rerun();
        if is_another {
            let run = model.spec().anew().with_algorithm(algorithm, original.as_deref());
            model.view.beside.rivals.clear();
            protocol::replace(model, &run, say!("algorithm.replaced").to_owned(), false);
        } else {
            let run = model.spec().with_algorithm(algorithm, original.as_deref());
            protocol::rebuild(model, run, say!("algorithm.edited").to_owned());
        }
    }
    protocol::current(model).map_or(Ok(()), |open| algorithm::check_scenarios(open))
}

/// Returns the text against which edits are marked: the one that the user began to edit, or else the running one. A text
/// without a property is still being written, so it has none.
pub fn original(model: &Model) -> Option<&str> {
    let run = model.session.spec();
    run.original_text()
        .or(text(model).filter(|_| run.algorithm().is_some_and(|it| !it.properties.is_empty())))
}

/// Returns the text of which `source` is an edit, if any: the running text's [`original`], or else a built-in one.
fn original_of<'m>(model: &'m Model, source: &str) -> Option<&'m str> {
    let mut known = original(model).into_iter().chain(TEXTS.map(|it| it.1)).chain([EXAMPLE]);
    known.find(|it| changed_lines(it, source).is_some()).filter(|it| *it != source)
}

/// Returns the numbers of the lines of `text` that differ from `original`. The line after a deleted one counts. Returns
/// `None` if most lines differ, since `text` is then another algorithm.
pub fn changed_lines(original: &str, text: &str) -> Option<Vec<u32>> {
    let [old, new] = [original, text].map(|it| Vec::from_iter(it.lines().map(str::trim_end)));
    if old.len() * new.len() > MAX_COMPARISONS {
        return None;
    }
    // The lengths of the longest common subsequences of all their ends.
    let mut common = vec![vec![0_u16; new.len() + 1]; old.len() + 1];
    for (i, j) in (0..old.len()).rev().flat_map(|i| (0..new.len()).rev().map(move |j| (i, j))) {
        common[i][j] =
            if old[i] == new[j] { common[i + 1][j + 1] + 1 } else { common[i + 1][j].max(common[i][j + 1]) };
    }
    let (mut changed, mut i, mut j) = (Vec::new(), 0, 0);
    while j < new.len() {
        if old.get(i) == Some(&new[j]) {
            (i, j) = (i + 1, j + 1);
            continue;
        }
        changed.push(j as u32 + 1);
        if i < old.len() && common[i + 1][j] >= common[i][j + 1] { i += 1 } else { j += 1 }
    }
    changed.extend((i < old.len()).then_some(new.len() as u32));
    changed.dedup();
    (2 * usize::from(common[0][0]) >= old.len().max(new.len())).then_some(changed)
}

/// Returns whether `new` lacks most lines of `old`, which is more than a beginning.
pub fn is_replaced(old: &str, new: &str) -> bool {
    let kept = BTreeSet::from_iter(new.lines().map(str::trim));
    let lines = Vec::from_iter(old.lines().map(str::trim).filter(|line| !line.is_empty()));
    lines.len() >= MIN_LINES && 2 * lines.iter().filter(|line| kept.contains(*line)).count() < lines.len()
}
