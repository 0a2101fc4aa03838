//! Reads a step with a `puzzle` block. The prose behind that block is shown once the puzzle is solved.

use std::sync::Arc;

use pulldown_cmark::{Event, HeadingLevel, Tag};

use super::{Shown, Source};
use crate::lesson::block::Bad;
use crate::lesson::markdown::{is_fenced, take_block, take_fenced, text_of};
use crate::lesson::puzzle::PuzzleSpec;
use crate::lesson::sanitize::{Piece, inline, render};
use crate::lesson::source::StepSource;
use crate::lesson::{Problem, Said, Step, program};

/// The blocks that would give the step a second task or picture.
const EXCLUDED: [&str; 9] =
    ["puzzle", "cause", "figure", "run", "beats", "mend", "challenge", "write", "summary"];

/// Adds a block, given with its line.
type Add = fn(&mut PuzzleSpec, &str, usize) -> Result<(), Bad>;

/// The blocks that add to the `puzzle` block, in the order in which they are read.
const PARTS: [(&str, Add); 4] = [
    ("cure", PuzzleSpec::add_cure),
    ("goal", PuzzleSpec::add_goal),
    ("variation", PuzzleSpec::add_variation),
    ("cheat", PuzzleSpec::add_cheat),
];

impl Source<'_> {
    pub(super) fn puzzle_step(
        &self,
        heading: String,
        section: &[Piece<'_>],
        shown: &mut Shown,
        source: &mut StepSource,
    ) -> Result<(Step, Arc<PuzzleSpec>), Problem> {
        let (cause, section) = take_fenced("cause", section);
        let own = section.iter().find(|piece| is_fenced("puzzle", piece)).map_or(0, |(_, at)| *at);
        for piece in section.iter().filter(|(_, at)| *at != own) {
            if let Some(name) = EXCLUDED.iter().find(|name| is_fenced(name, piece)) {
                let why =
                    format!("a step with a puzzle has no room for this `{name}` block; make two steps of it");
                return Err(self.bad(piece.1, &why));
            }
        }
        let (program, mut section) = self.program(&section, shown)?;
        let text = program.run.as_ref().and_then(|run| run.program());
        let text = text.ok_or_else(|| self.bad(own, "the puzzle has no program; add a `program` block"))?;
        let mut parts = Vec::new();
        for (name, add) in PARTS {
            while let (Some((at, block)), rest) = take_fenced(name, &section) {
                parts.push((at, block, add));
                section = rest;
            }
        }
        let (before, mut after) =
            section.split_at(section.iter().position(|(_, at)| *at == own).unwrap_or(0));
        let block = text_of(take_block(&mut after));
        let mut spec = PuzzleSpec::read(&block, text).map_err(|bad| self.in_block(own, bad))?;
        for (at, block, add) in parts {
            add(&mut spec, &block, self.line(at)).map_err(|bad| self.in_block(at, bad))?;
        }
        spec.check_slots(&block).map_err(|bad| self.in_block(own, bad))?;
        if let Some((at, diff)) = &cause {
            spec.given.noted = Some(program::changed(text, diff).map_err(|bad| self.in_block(*at, bad))?.0);
            for version in spec.cures.iter_mut().map(|cure| &mut cure.version) {
                version.noted = program::changed(&version.text, diff).ok().map(|(noted, _)| noted);
            }
            source.keys.push((self.line(*at), "cause".to_owned()));
        }
        source.keys.push((self.line(own), "puzzle".to_owned()));
        source.keys.extend(program.at.map(|at| (self.line(at), "program".to_owned())));
        let keys =
            block.lines().enumerate().filter_map(|(below, line)| Some((below, line.split_once(':')?.0)));
        source.keys.extend(keys.map(|(below, key)| (self.line(own) + 1 + below, key.trim().to_lowercase())));
        if let Some((Event::Start(Tag::Heading { level: HeadingLevel::H3, .. }), _)) = after.first() {
            let result = take_block(&mut after);
            spec.result = inline(&result[1..result.len() - 1]);
        }
        spec.answer = render(after);
        let step = Step {
            heading,
            text: render(before),
            choices: Vec::new(),
            moment: None,
            exercise: Some(spec.exercise()),
            result: Said::default(),
            answer: Said::default(),
        };
        Ok((step, Arc::new(spec)))
    }
}
