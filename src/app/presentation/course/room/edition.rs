//! Editions of the module's ending, the lesson from which an exam takes its multiple-choice questions.
//!
//! An exam's file names an edition, so that its answer key still matches the printed sheets after the lesson
//! has changed.

use std::fmt;

use crc::{CRC_32_ISO_HDLC, Crc, NoTable};
use lightcone_course::lesson::Lesson;

use super::QUESTIONS;

/// Identifies a version of the final lesson, from which exams take their multiple-choice questions.
///
/// It is a checksum of everything that determines the answer key: the questions' order and IDs, the number of
/// answers, the position of the right one, and whether the answers form a matrix (which is not shuffled).
/// Wording is excluded, so a translation has the same checksum as its original.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EndingEdition(u32);

impl EndingEdition {
    /// The version of the final lesson in release 0.8. Assumed for exam files that do not specify a version.
    pub const FIRST: Self = Self(0x263c_021a);

    /// Computes the checksum that identifies this version of the final lesson, `ending`. Exam files store the
    /// result, so the formula must not change.
    pub fn of(ending: &Lesson) -> Self {
        let mut layout = String::new();
        for step in ending.steps.iter().take(QUESTIONS) {
            layout.push_str(&step.id);
            layout.push(' ');
            layout.extend(step.text.choices.iter().map(|choice| if choice.is_right { '+' } else { '-' }));
            layout.push_str(if step.text.matrix.is_some() { " matrix\n" } else { "\n" });
        }
        Self(Crc::<u32, NoTable>::new(&CRC_32_ISO_HDLC).checksum(layout.as_bytes()))
    }

    /// Returns the path of the archived lesson file for this version, relative to the web page. Returns
    /// `None` if the version was never released.
    pub fn released_file(self) -> Option<&'static str> {
        match self {
            Self::FIRST => Some("editions/60d23731/five-outcomes.md"),
            _ => None,
        }
    }

    /// Parses the eight hexadecimal digits that `Display` writes.
    pub(super) fn parse(digits: &str) -> Option<Self> {
        u32::from_str_radix(digits, 16).ok().filter(|_| digits.len() == 8).map(Self)
    }
}

impl fmt::Display for EndingEdition {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:08x}", self.0)
    }
}
