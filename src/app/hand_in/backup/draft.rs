//! A stored program or figure: its time, its editor and its text, each from a new line.

/// The editor of figures.
pub(super) const DRAW: &str = "draw";

#[derive(Clone, Copy)]
pub(super) struct Draft<'t> {
    /// When it was changed last, in milliseconds since 1970.
    pub at: u64,
    /// `sandbox`, `draw`, `step/PUZZLE` or `LESSON/STEP`. In a SCORM package, the attempt precedes a step.
    pub place: &'t str,
    pub text: &'t str,
}

impl<'t> Draft<'t> {
    /// `None` also for one without a text.
    pub fn read(stored: &'t str) -> Option<Self> {
        let (at, rest) = stored.split_once('\n')?;
        let (place, text) = rest.split_once('\n').filter(|(_, text)| !text.trim().is_empty())?;
        Some(Self { at: at.parse().ok()?, place, text })
    }

    pub fn write(self) -> String {
        format!("{}\n{}\n{}", self.at, self.place, self.text)
    }

    /// The lesson that it was typed in.
    pub fn lesson(self) -> Option<&'t str> {
        self.place.rsplit('/').nth(1)
    }

    /// What is equal for two copies of it. A hand-in does not keep the blanks at the end of a line.
    pub fn content(self) -> String {
        let lines = self.text.trim_end().lines().map(str::trim_end);
        Vec::from_iter([self.place].into_iter().chain(lines)).join("\n")
    }
}
