//! Changes to the source text. Tells an edit of the current figure from the paste of another one, which must not be
//! saved over it.

use lightcone_formats::notation::sequence;

use super::{Details, Editor, Version, branches};

/// The length in bytes above which a single pasted line may be a whole log, such as one in JSON.
const MAX_LINE: usize = 200;

/// The number of pasted lines that are examined for errors. The readers report no more.
const MAX_EXAMINED: usize = 20;

/// The effect of a change to the source text.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Effect {
    /// The text is still the current figure.
    Edits,
    /// The text has changed so much that it counts as a new figure.
    Departs,
    /// The inserted text is another figure, which opens without the text around it.
    Opens,
}

impl Editor {
    /// Updates the source text after a keystroke. Consecutive keystrokes form one undo step.
    pub fn type_source(&mut self, source: &str) {
        let branches = branches::moved(&self.branches, &self.source, source);
        if self.is_typing {
            self.load(self.edited(source, branches));
        } else if source == self.source {
            return;
        } else {
            self.change(source, branches);
        }
        self.is_typing = true;
    }

    /// Updates the source text after any change in a text field. `inserted` is the typed, pasted or dropped text, if
    /// the field reports it.
    ///
    /// If the user has erased the whole text in several steps, returns the figure as it was [saved](Self::saved)
    /// before. It should replace the remains that those steps have saved.
    pub fn enter_source(&mut self, source: &str, inserted: Option<&str>) -> Option<String> {
        let inserted = inserted.unwrap_or_else(|| difference(&self.source, source));
        let earlier = self.before_erasing.take();
        let is_erasing = inserted.is_empty() && source.len() < self.source.len();
        let whole = earlier.clone().or_else(|| (is_erasing && self.is_readable()).then(|| self.saved()));
        match self.effect(source, inserted) {
            Effect::Edits => self.type_source(source),
            Effect::Opens => self.replace(inserted),
            Effect::Departs => {
                let branches = branches::moved(&self.branches, &self.source, source);
                let details = Details { name: String::new(), ..self.details.clone() };
                let other = self.separate(Version { details, ..self.edited(source, branches) });
                self.advance(other);
                self.is_typing = true;
            }
        }
        if source.trim().is_empty() {
            return earlier;
        }
        if is_erasing {
            self.before_erasing = whole;
        }
        None
    }

    fn effect(&self, source: &str, inserted: &str) -> Effect {
        if source.trim().is_empty() {
            return Effect::Departs;
        }
        // A keyboard may insert a whole word, and some words are the headers of diagrams.
        let is_pasted = inserted.trim().contains(char::is_whitespace);
        if is_pasted && (inserted.trim() == source.trim() || sequence::has_head(inserted)) {
            return Effect::Opens;
        }
        let removed = (self.source.len() + inserted.len()).saturating_sub(source.len());
        let by_size = if 2 * removed > self.source.len() { Effect::Departs } else { Effect::Edits };
        if !inserted.trim().contains('\n') && inserted.len() <= MAX_LINE {
            return by_size;
        }
        let read = |text: &str| Self::with(text, self.stamps, self.find_diagrams);
        let alone = read(inserted);
        let declares_lanes = |text: &str| text.lines().any(|line| line.trim_start().starts_with("lanes "));
        let shares_lane = alone.shown.diagram.lanes.iter().any(|it| self.shown.diagram.lanes.contains(it));
        if alone.figure().is_none_or(|figure| figure.trace.messages() == 0) {
            let has_other_lanes = alone.figure().is_some_and(|it| !it.trace.is_empty()) && !shares_lane;
            self.effect_of_other_text(&read(source), inserted).unwrap_or(if has_other_lanes {
                Effect::Departs
            } else {
                by_size
            })
        } else if shares_lane && !declares_lanes(inserted) {
            if read(source).is_readable() { by_size } else { Effect::Departs }
        } else if declares_lanes(inserted) && declares_lanes(&self.source) || !read(source).is_readable() {
            Effect::Opens
        } else {
            // These lines could be meant either way.
            Effect::Departs
        }
    }

    /// Returns the effect of pasted lines that hold no message by themselves, or `None` if they fit where they
    /// are. They may be a log, which only the importer can tell. `merged` holds the text after the paste.
    fn effect_of_other_text(&self, merged: &Self, inserted: &str) -> Option<Effect> {
        let lines = || inserted.lines().map(str::trim).filter(|line| !line.is_empty());
        if merged.is_readable() {
            // Text after `@enduml` would be ignored.
            let is_bare = self.outline()?.text.trim() == self.source.trim();
            return (is_bare && !merged.outline()?.text.contains(lines().next_back()?))
                .then_some(Effect::Opens);
        }
        let is_log = self.document.is_none() && self.mistakes.is_empty();
        let added = merged.mistakes.len().saturating_sub(self.mistakes.len());
        let is_mostly_wrong = 2 * added > lines().take(MAX_EXAMINED).count();
        Some(if is_mostly_wrong && !is_log { Effect::Opens } else { Effect::Departs })
    }
}

/// Returns the part of `new` that lies between the start and the end that it shares with `old`.
fn difference<'t>(old: &str, new: &'t str) -> &'t str {
    let start = old.bytes().zip(new.bytes()).take_while(|(one, other)| one == other).count();
    let start = new.floor_char_boundary(start);
    let ends = old.bytes().skip(start).rev().zip(new.bytes().skip(start).rev());
    let end = new.len() - ends.take_while(|(one, other)| one == other).count();
    &new[start..new.ceil_char_boundary(end)]
}
