//! Resolves the values of `--branch` to branches of a text's diagrams.

use super::blocks::{Blocks, Span};
use super::label::quoted;
use super::{Branches, read_with};

/// The maximum number of blocks that an error message lists.
const MAX_LISTED: usize = 20;

/// A block that offers a choice, whether or not the drawn path reaches it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Offer {
    line: u32,
    labels: Vec<String>,
    /// The branches that enclose the block, as the line of their block and their index.
    around: Vec<(u32, usize)>,
}

impl Offer {
    pub(super) fn all(blocks: &Blocks<'_>) -> Vec<Self> {
        let enclosing = |(start, branch): &(usize, usize)| {
            blocks.spans.get(start).filter(|it| it.is_choice()).map(|it| (it.line, *branch))
        };
        let offer = |span: &Span| Self {
            line: span.line,
            labels: span.labels(),
            around: span.around.iter().filter_map(enclosing).collect(),
        };
        blocks.spans.values().filter(|span| span.is_choice()).map(offer).collect()
    }

    /// Returns the number of options, which for a single branch includes skipping it.
    fn options(&self) -> usize {
        self.labels.len().max(2)
    }

    fn describe(&self, index: usize) -> String {
        let name = self.labels.get(index).map_or_else(|| "(skipped)".to_owned(), |label| quoted(label));
        format!("{}={} {name}", self.line, index + 1)
    }
}

/// Resolves each of `options`, which is a branch's label or `LINE=N`. `LINE` is the line that opens the
/// block, and `N` counts from 1. Choosing a nested branch also chooses the branches around it.
///
/// # Errors
/// Returns a message if an option matches no branch or several, or if no run takes all the branches.
pub fn parse_branches(text: &str, options: &[String]) -> Result<Branches, String> {
    let mut branches = Branches::new();
    if options.is_empty() {
        return Ok(branches);
    }
    let diagrams = read_with(text, &branches);
    let offers = Vec::from_iter(diagrams.iter().flat_map(|it| &it.offers));
    if let Some(mistake) = diagrams.iter().find_map(|it| it.source.as_ref().err()?.first())
        && offers.is_empty()
    {
        return Err(mistake.to_string());
    }
    let mut wanted = Vec::new();
    for option in options {
        let refusal = |why: String| format!("--branch {}: {why}", quoted(option));
        let (offer, index) = resolve(&offers, option).map_err(refusal)?;
        for &(line, index) in offer.around.iter().chain([&(offer.line, index)]) {
            if branches.insert(line, index).is_some_and(|earlier| earlier != index) {
                let why = format!("another --branch needs a different branch of the block on line {line}");
                return Err(refusal(format!("{why}; leave out one of them")));
            }
        }
        wanted.push((option, offer.line));
    }
    let chosen = read_with(text, &branches);
    let is_reached = |line: u32| chosen.iter().flat_map(super::Diagram::choices).any(|it| it.line == line);
    let has_errors = chosen.iter().any(|it| it.source.is_err());
    match wanted.into_iter().find(|(_, line)| !has_errors && !is_reached(*line)) {
        Some((option, line)) => Err(format!(
            "--branch {}: another --branch ends the run before line {line}; leave out one of them",
            quoted(option)
        )),
        None => Ok(branches),
    }
}

fn resolve<'o>(offers: &[&'o Offer], option: &str) -> Result<(&'o Offer, usize), String> {
    if offers.is_empty() {
        return Err("there is no `alt`, `opt` or `break` block to choose from; leave it out".to_owned());
    }
    let numbers = option
        .split_once('=')
        .and_then(|(line, nth)| Some((line.trim().parse::<u32>().ok()?, nth.trim().parse::<usize>().ok()?)));
    let comparable = |label: &str| {
        Vec::from_iter(label.trim().trim_matches(['[', ']']).split_whitespace()).join(" ").to_lowercase()
    };
    let label = comparable(option);
    let is_meant = |(offer, index): &(&Offer, usize)| match numbers {
        Some(numbers) => numbers == (offer.line, index + 1),
        None => offer.labels.get(*index).is_some_and(|it| comparable(it) == label),
    };
    let all = offers.iter().flat_map(|&offer| (0..offer.options()).map(move |index| (offer, index)));
    match Vec::from_iter(all.filter(is_meant))[..] {
        [] => Err(format!("there is no such branch; give the label or LINE=N of one of {}", list(offers))),
        [first, ref others @ ..] if others.is_empty() || numbers.is_some() => Ok(first),
        ref several => {
            let names = several.iter().take(MAX_LISTED).map(|(offer, index)| offer.describe(*index));
            Err(format!(
                "several branches have this label; give LINE=N of one of {}",
                Vec::from_iter(names).join(", ")
            ))
        }
    }
}

fn list(offers: &[&Offer]) -> String {
    let options =
        |offer: &&Offer| Vec::from_iter((0..offer.options()).map(|it| offer.describe(it))).join(", ");
    let mut blocks = Vec::from_iter(offers.iter().take(MAX_LISTED).map(options));
    if offers.len() > MAX_LISTED {
        blocks.push(format!("and {} more blocks", offers.len() - MAX_LISTED));
    }
    blocks.join("; ")
}
