//! The glossary of technical terms, and the search for those terms in a lesson's HTML.

use std::ops::Range;

use lightcone_words::markup::escape;

/// A list of technical terms with their definitions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Glossary {
    entries: Vec<Entry>,
}

/// A glossary term with its definition.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Entry {
    /// The term itself, followed by its alternative forms.
    pub forms: Vec<String>,
    /// The term's definition, as plain text.
    pub meaning: String,
}

impl Glossary {
    /// Parses the Markdown lines of the form `- **term**, other form: Meaning.`, and ignores all others.
    pub fn parse(text: &str) -> Self {
        Self::parse_lines(text, "- **")
    }

    /// Parses the terms in italics too, which lessons do not mark.
    pub(super) fn parse_all(text: &str) -> Self {
        Self::parse_lines(text, "- *")
    }

    fn parse_lines(text: &str, prefix: &str) -> Self {
        let entry = |line: &str| {
            let (forms, meaning) = line.strip_prefix(prefix)?.split_once(": ")?;
            let forms = forms.split(", ").map(|form| form.trim_matches(['*', ' ']).to_owned());
            Some(Entry {
                forms: forms.filter(|form| !form.is_empty()).collect(),
                meaning: meaning.trim().to_owned(),
            })
        };
        Self { entries: text.lines().filter_map(entry).filter(|entry| !entry.forms.is_empty()).collect() }
    }

    /// Returns the glossary's entries in file order.
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Returns the byte range of each term's first occurrence in `html`, skipping code, links and `dt`
    /// labels. The longest match wins.
    pub fn find(&self, html: &str) -> Vec<(Range<usize>, &Entry)> {
        let mut found: Vec<(Range<usize>, &Entry)> = Vec::new();
        let (mut at, mut is_in_word) = (0, false);
        while let Some(letter) = html[at..].chars().next() {
            let rest = &html[at..];
            let mut length = letter.len_utf8();
            if letter == '<' {
                let skipped = [("<code", "</code>"), ("<a ", "</a>"), ("<dt", "</dt>")];
                let end =
                    skipped.iter().find(|(start, _)| rest.starts_with(start)).map_or(">", |(_, end)| end);
                length = rest.find(end).map_or(rest.len(), |place| place + end.len());
            } else if let Some((matched, entry)) = (!is_in_word).then(|| self.longest(rest)).flatten() {
                length = matched;
                if !found.iter().any(|(_, known)| std::ptr::eq(*known, entry)) {
                    found.push((at..at + length, entry));
                }
            }
            is_in_word = is_word(letter);
            at += length;
        }
        found
    }

    /// Wraps the first occurrence of each glossary term in a focusable element of class `term` that carries
    /// its definition.
    pub fn mark(&self, html: &str) -> String {
        let (mut out, mut done) = (String::new(), 0);
        for (place, entry) in self.find(html) {
            out.extend([&html[done..place.start], entry.wrap(&html[place.clone()]).as_str()]);
            done = place.end;
        }
        out + &html[done..]
    }

    /// Replaces each link to `#glossary/TERM` with its text, marked as by [`Self::mark`] if the term is known.
    /// `TERM` is one of an entry's forms, in lower case and with hyphens between its words.
    pub(super) fn mark_links(&self, html: &str) -> String {
        let mut parts = html.split("<a href=\"#glossary/");
        let mut out = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let name = part.split('"').next().unwrap_or_default();
            let content = part.split_once('>').map_or(part, |(_, content)| content);
            let (text, rest) = content.split_once("</a>").unwrap_or((content, ""));
            let entry = self.entries.iter().find(|entry| entry.forms.iter().any(|form| slug(form) == name));
            out += &entry.map_or_else(|| text.to_owned(), |entry| entry.wrap(text));
            out += rest;
        }
        out
    }

    fn longest(&self, text: &str) -> Option<(usize, &Entry)> {
        let forms = self.entries.iter().flat_map(|entry| entry.forms.iter().map(move |form| (form, entry)));
        forms
            .filter_map(|(form, entry)| Some((match_length(form, text)?, entry)))
            .max_by_key(|(length, _)| *length)
    }
}

impl Entry {
    /// Wraps `html` in a focusable element of class `term` that carries the definition.
    fn wrap(&self, html: &str) -> String {
        let meaning = escape(&self.meaning);
        format!("<span class=\"term\" tabindex=\"0\" data-meaning=\"{meaning}\">{html}</span>")
    }
}

fn slug(form: &str) -> String {
    let form = form.to_ascii_lowercase().replace(['\'', '’'], "");
    let words = form.split(|it: char| !it.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    Vec::from_iter(words).join("-")
}

fn is_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '-'
}

/// Returns the length in bytes of the match if `text` starts with the whole word `form`. An initial capital
/// and a plural "s" are allowed.
fn match_length(form: &str, text: &str) -> Option<usize> {
    let mut rest = text;
    for (index, wanted) in form.chars().enumerate() {
        rest = match wanted {
            ' ' => rest.strip_prefix([' ', '\n']),
            '>' => rest.strip_prefix("&gt;"),
            _ if index == 0 => rest.strip_prefix([wanted, wanted.to_ascii_uppercase()]),
            _ => rest.strip_prefix(wanted),
        }?;
    }
    let rest = rest.trim_prefix('s');
    (!rest.starts_with(is_word)).then_some(text.len() - rest.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "# Glossary\n\n- **clock**: Tells \"time\" <b>.\n- **vector clock**: Counts.\n- **retry**, retries: Again.\n";

    fn terms(html: &str) -> Vec<&str> {
        Glossary::parse(TEXT).find(html).into_iter().map(|(index, _)| &html[index]).collect()
    }

    #[test]
    fn glossary_matches_only_the_first_whole_word_occurrence_of_each_term() {
        assert_eq!(
            terms("<p>Vector\nclocks, a <em>clock</em>, a clock. Retries!</p>"),
            ["Vector\nclocks", "clock", "Retries"]
        );
        let none = "o-clock clocked <code>retry</code> <a href=\"clock\">clock</a> <span class=\"retry\">é</span> <dt>clock</dt> <";
        assert_eq!(terms(none), [""; 0]);
    }

    #[test]
    fn definitions_are_html_escaped() {
        let marked = "A <span class=\"term\" tabindex=\"0\" data-meaning=\"Tells &quot;time&quot; &lt;b&gt;.\">clock</span>.";
        assert_eq!(Glossary::parse(TEXT).mark("A clock."), marked);
    }
}
