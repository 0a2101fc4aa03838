//! Finds lines that follow the grammar but mean something else: a heading that would become a lane, or a second statement that
//! would become part of a label.
//!
//! The author can overrule each finding: by listing the lane in `lanes`, or by quoting the label.

use std::collections::BTreeMap;

use super::line::{self, spelt};
use super::{Deed, Mistake, Script, What, Wrong};

const CUT: &str = "a cut has a name, as in `cut C: P 2, Q 1`";
const LIST: &str = "write each message on a line of its own, from lane to lane, with the names of its events in brackets, as in \
                    `P [a] -> Q [b]`";

/// The first such line.
pub(super) fn first(script: &Script) -> Option<Mistake> {
    let lanes = Lanes::of(script);
    script.deeds.iter().find_map(|deed| {
        let stray = || {
            let (lane, advice) = lanes.stray(deed).filter(|_| !script.is_closed)?;
            let name = &script.lanes[lane];
            let says = format!("{name:?} would become a lane; {advice}. If it is one, list all in `lanes`");
            Some((deed.column as usize, says))
        };
        let (column, says) = stray().or_else(|| lanes.second_statement(deed))?;
        Some(Mistake { line: deed.line, column: column as u32, says })
    })
}

/// How a figure uses its lanes.
struct Lanes<'s> {
    names: &'s [String],
    /// For each lane, the number of its statements if all are a word, a colon and a label, and nothing is sent to it.
    bare: Vec<Option<usize>>,
    /// The words that may be such a lane's events, on one line or one a line; each with the first lane that has it.
    listed: BTreeMap<&'s str, usize>,
    /// For each lane, an earlier one whose name differs only by a slip.
    alike: Vec<Option<usize>>,
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphanumeric() && !"_'".contains(it)).filter(|word| !word.is_empty())
}

fn receivers(deed: &Deed) -> impl Iterator<Item = usize> {
    let to = if let What::Message(message) = &deed.what { message.to.as_slice() } else { &[] };
    to.iter().map(|(lane, _)| *lane)
}

/// The sender and the first receiver, if a statement is a message.
fn ends(statement: &line::Deed) -> Option<[&str; 2]> {
    let line::What::Message(message) = &statement.what else { return None };
    Some([statement.lane.text.as_str(), message.to.first()?.0.text.as_str()])
}

/// A name without a final full stop, and without case unless it is as short as `p` beside `P`.
fn plain(name: &str) -> String {
    let name = name.trim_end_matches('.');
    if name.chars().count() > 2 { name.to_lowercase() } else { name.to_owned() }
}

impl<'s> Lanes<'s> {
    fn of(script: &'s Script) -> Self {
        let mut bare = vec![Some(0_usize); script.lanes.len()];
        for deed in &script.deeds {
            bare[deed.lane] = bare[deed.lane].filter(|_| deed.spelling.is_bare).map(|count| count + 1);
            receivers(deed).for_each(|lane| bare[lane] = None);
        }
        let mut listed = BTreeMap::new();
        let is_list =
            |deed: &&Deed| bare[deed.lane].is_some_and(|count| count == 1 || words(&deed.text).count() == 1);
        for deed in script.deeds.iter().filter(is_list) {
            for word in words(&deed.text) {
                listed.entry(word).or_insert(deed.lane);
            }
        }
        let plain = Vec::from_iter(script.lanes.iter().map(|name| plain(name)));
        let alike =
            (0..plain.len()).map(|lane| plain[..lane].iter().position(|it| *it == plain[lane])).collect();
        Self { names: &script.lanes, bare, listed, alike }
    }

    fn has(&self, name: &str) -> bool {
        self.names.iter().any(|lane| lane == name)
    }

    /// The two lanes that list these names as their events.
    fn listing(&self, [from, to]: [&str; 2]) -> Option<[usize; 2]> {
        Some([*self.listed.get(from)?, *self.listed.get(to)?]).filter(|[one, other]| one != other)
    }

    /// Whether a label is like `P 2, Q 1`, and leaves its own lane out.
    fn is_counts(&self, own: &str, label: &str) -> bool {
        let is_count = |part: &str| {
            let pair = part.trim().split_once(' ');
            pair.is_some_and(|(lane, count)| lane != own && self.has(lane) && count.parse::<u32>().is_ok())
        };
        label.contains(',') && label.split(',').all(is_count)
    }

    /// A lane of this statement that is none, and the advice.
    fn stray(&self, deed: &Deed) -> Option<(usize, String)> {
        let name = self.names[deed.lane].as_str();
        let alike = |lane: usize| Some((lane, format!("spell it {}", spelt(&self.names[self.alike[lane]?]))));
        let advice = if name.starts_with('\'') && !name.ends_with('\'') {
            Some("a comment begins with `#`")
        } else if receivers(deed).any(|to| self.listing([name, self.names[to].as_str()]).is_some()) {
            Some(LIST)
        } else {
            self.heading(deed)
        };
        let own = advice.map(|advice| (deed.lane, advice.to_owned()));
        own.or_else(|| std::iter::once(deed.lane).chain(receivers(deed)).find_map(alike))
    }

    /// The advice for a statement whose lane is a keyword or a heading.
    fn heading(&self, deed: &Deed) -> Option<&'static str> {
        let count = self.bare[deed.lane].filter(|_| self.names.len() > 1)?;
        let (name, text) = (self.names[deed.lane].to_lowercase(), deed.text.as_str());
        let begins_with_lane = words(text).next().is_some_and(|word| self.has(word));
        let statement = line::statement(text);
        let message = statement.as_ref().and_then(ends);
        let has_label = statement.as_ref().is_some_and(|it| !it.text.is_empty());
        let is_numbered = count == 1 && name.ends_with(char::is_numeric) && message.is_some();
        let joins_lists = |lanes: [usize; 2]| {
            !lanes.contains(&deed.lane)
                && self.listed.values().filter(|&lane| lanes.contains(lane)).count() > 2
        };
        Some(match name.trim_end_matches(char::is_numeric).trim_end_matches(['_', '-']) {
            "cut" | "cuts" => CUT,
            "wait" => "leave out the colon, as in `wait 3`",
            "pinned" if ["", "true", "yes", "on"].contains(&text) => "write `pinned` alone",
            "title" => "leave out the colon, as in `title Two letters`",
            "lanes" | "participants" | "processes" | "actors" | "nodes" | "hosts" if begins_with_lane => {
                "begin the figure with a line such as `lanes a, b`"
            }
            "note" | "notes" | "comment" | "caption" | "legend" | "figure" | "exercise" => {
                "put `title` or `#` before a remark"
            }
            "lane" | "participant" | "process" if count == 1 && begins_with_lane => {
                "begin the figure with a line such as `lanes a, b`"
            }
            "events" | "steps" | "time" | "start" | "end" if text.is_empty() => "put `#` before a heading",
            "messages" | "markers" | "arrows" => LIST,
            "m" | "msg" | "message" if is_numbered => "a label stands last, as in `a -> b: m1`",
            "" | "t" | "step" if is_numbered && has_label => "leave it out, since each line is an instant",
            _ if count == 1 && message.and_then(|ends| self.listing(ends)).is_some_and(joins_lists) => LIST,
            _ if count == 1 && self.is_counts(&self.names[deed.lane], text) => CUT,
            _ => return None,
        })
    }

    fn second_statement(&self, deed: &Deed) -> Option<Wrong> {
        let column = deed.spelling.label?;
        let is_meant = |before: usize, sign: char, second: &line::Deed| {
            let has_label = second.spelling.label.is_some() || !second.text.is_empty();
            match ends(second) {
                Some(ends) if ends.iter().any(|end| self.has(end)) => sign != ',' || has_label,
                Some(_) => sign != ',' && has_label && matches!(deed.what, What::Message(_)),
                // The labels `P: up; Q: down` and `votes; Q: 1` are states.
                None => {
                    let is_state = deed.text.chars().take(before).any(|it| it == ':')
                        || second.text.starts_with(char::is_numeric);
                    sign != ',' && self.has(&second.lane.text) && !is_state
                }
            }
        };
        let (before, sign, _) =
            line::statements_in(&deed.text).find(|(at, sign, it)| is_meant(*at, *sign, it))?;
        let says = format!(
            "a second statement seems to follow this `{sign}`; give it a line of its own, or ` & ` with blanks for the same \
             instant. If it belongs to the label, put that in quotes"
        );
        Some((column + before, says))
    }
}
