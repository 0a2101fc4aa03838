//! Parses arrows, including the variants that word processors and other notations produce.

use super::Reader;

/// The maximum number of characters in an arrow's shaft.
const MAX_SHAFT: usize = 64;

impl Reader {
    /// Counts the consecutive characters from index `from` that occur in `signs`, up to the given limit.
    fn run_of(&self, from: usize, signs: &str, max: usize) -> usize {
        self.chars.iter().skip(from).take(max).take_while(|it| signs.contains(**it)).count()
    }

    pub(super) fn take_arrow(&mut self) -> bool {
        self.peek();
        let shaft = self.run_of(self.at, "-=–—─", MAX_SHAFT);
        let head = match shaft {
            0 => self.run_of(self.at, "→⟶⇒➔➜", 1),
            _ => self.run_of(self.at + shaft, ">", 2),
        };
        self.at += if head > 0 { shaft + head } else { 0 };
        head > 0
    }

    /// Returns whether an arrow starts at the cursor. This decides whether a dash ends a name, since an arrow
    /// may follow it without a space.
    pub(super) fn is_at_arrow(&self) -> bool {
        let dashes = self.run_of(self.at, "-", MAX_SHAFT);
        // `node-x1` is one name.
        let is_numbered = self.chars[..self.at].last().is_some_and(|it| it.is_alphabetic())
            && self.chars.get(self.at + 1) == Some(&'x')
            && self.chars.get(self.at + 2).is_some_and(char::is_ascii_digit);
        !is_numbered
            && matches!(
                (dashes, self.chars.get(self.at + dashes)),
                (1.., Some('>')) | (1 | 2, Some('x')) | (1, Some(' ') | None)
            )
    }

    /// Skips Mermaid's activation marker after an arrow, as in `a->>+b` and `b-->>-a`.
    pub(super) fn skip_activation(&mut self) {
        let is_mermaid =
            self.chars[..self.at].ends_with(&['>', '>']) || self.chars.get(self.at) == Some(&'-');
        let is_sign = self.peek().is_some_and(|it| it == '+' || it == '-' && is_mermaid);
        let next = self.chars.iter().skip(self.at + 1).find(|it| !it.is_whitespace());
        let is_before_name = next.is_some_and(|it| !it.is_ascii_digit());
        self.at += usize::from(is_sign && is_before_name);
    }
}
