//! The address of a protocol or a running drawing, which names its run, step, view and title:
//!
//! ```text
//! #home/ID[/LINK | /scenario=NAME | /healthy][/at=NANOSECONDS][/view=diagram|picture|map][/all][/rule | /predict | /edit]
//!     [/title=TEXT][/show]
//! ```

use lightcone_course::protocols::rules::SCENARIO_PREFIX;
use lightcone_course::scenes::algorithm;
use lightcone_engine::base::TrueTime;
use lightcone_words::controls::printable;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use super::{FRONT, LECTURE, decoded};
use crate::logic::address::link;

/// Maximum length of a title, in characters.
pub const MAX_TITLE: usize = 120;

const SCENARIO: &str = "scenario";
const HEALTHY: &str = "healthy";
const TIME: &str = "at";
const VIEW: &str = "view";
const DIAGRAM: &str = "diagram";
const PICTURE: &str = "picture";
const MAP: &str = "map";
const ROUTINE: &str = "all";
const RULE: &str = "rule";
const PREDICT: &str = "predict";
const EDIT: &str = "edit";
const TITLE: &str = "title";

/// A route to a protocol or a drawing in the Lab. Its names are checked only when it is opened, so that not
/// every screen has to load the list of protocols.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProtocolRoute {
    /// The protocol's ID.
    pub id: String,
    /// The run to show, or `None` for the healthy run. See also [`Self::is_bare`].
    pub run: Option<ProtocolRun>,
    /// The displayed time, if the link's step does not determine it.
    pub time: Option<TrueTime>,
    /// The picture to show.
    pub view: ProtocolView,
    /// Whether routine events, such as heartbeats, are shown.
    pub shows_routine: bool,
    /// The state of the rule panel.
    pub rule: RuleMode,
    /// The title or question that replaces the headline. Empty if there is none.
    pub title: String,
    /// Whether the protocol is shown in *Present* mode.
    pub is_presented: bool,
    /// The first part of the address that is not understood, if any.
    pub invalid_part: Option<String>,
}

/// The way in which an address specifies a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProtocolRun {
    /// A link, without its `#`.
    Link(String),
    /// The ID of one of the protocol's scenarios.
    Scenario(String),
    /// The healthy run. An address needs this only if it would otherwise be [bare](ProtocolRoute::is_bare).
    Healthy,
}

/// The picture that a protocol's address selects.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ProtocolView {
    /// The diagram, or the picture in which the protocol opens its scenarios if the address names one.
    #[default]
    Usual,
    /// The space-time diagram.
    Diagram,
    /// The picture of the protocol's lesson.
    Picture,
    /// The network map.
    Map,
}

/// The state of the rule panel that a protocol's address selects.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RuleMode {
    /// The panel is closed.
    #[default]
    Closed,
    /// The panel explains each step.
    Explain,
    /// The panel also asks what a node will do before it acts.
    Predict,
    /// The panel is the editor of an algorithm.
    Edit,
}

impl ProtocolRoute {
    /// Creates the route `#home/ID`.
    pub fn bare(id: &str) -> Self {
        Self { id: id.to_owned(), ..Self::default() }
    }

    /// Returns whether the address consists of the ID alone. It then opens the protocol as the user left it.
    pub fn is_bare(&self) -> bool {
        *self == Self::bare(&self.id)
    }

    /// Returns whether the protocol's rules must have loaded before the address can be opened.
    pub fn needs_rules(&self) -> bool {
        self.rule != RuleMode::Closed
            || matches!(&self.run, Some(ProtocolRun::Scenario(id)) if id.starts_with(SCENARIO_PREFIX))
    }

    /// Returns whether the language of algorithms must have loaded before the address can be opened.
    pub fn needs_language(&self) -> bool {
        self.id == algorithm::ID
    }

    /// Returns the link in the address, including its `#`.
    pub fn link(&self) -> Option<String> {
        match &self.run {
            Some(ProtocolRun::Link(link)) => Some(format!("#{link}")),
            Some(ProtocolRun::Scenario(_) | ProtocolRun::Healthy) | None => None,
        }
    }

    /// Parses the `parts` that follow the ID, which may be in any order.
    pub(super) fn parse(id: &str, parts: &[&str]) -> Self {
        let mut route = Self::bare(id);
        let mut is_in_title = false;
        for part in parts.iter().filter(|part| !part.is_empty()) {
            let part = decoded(part);
            if route.read_part(&part) {
                is_in_title = part.starts_with(TITLE);
            } else if is_in_title {
                // A title that was typed into the address may contain slashes.
                route.title.push('/');
                route.title.push_str(&part);
            } else {
                route.invalid_part.get_or_insert(part);
            }
        }
        route.title = clean_title(&route.title);
        route
    }

    /// Stores the value of one part. Returns `false` if the part is unknown, or names a second run.
    fn read_part(&mut self, part: &str) -> bool {
        let has_run = self.run.is_some();
        match part.split_once('=') {
            Some((SCENARIO, id)) if !has_run => self.run = Some(ProtocolRun::Scenario(id.to_owned())),
            Some((TIME, nanos)) if let Ok(nanos) = nanos.parse() => self.time = Some(TrueTime(nanos)),
            Some((VIEW, DIAGRAM)) => self.view = ProtocolView::Diagram,
            Some((VIEW, PICTURE)) => self.view = ProtocolView::Picture,
            Some((VIEW, MAP)) => self.view = ProtocolView::Map,
            Some((TITLE, text)) => text.clone_into(&mut self.title),
            None if part == HEALTHY && !has_run => self.run = Some(ProtocolRun::Healthy),
            None if part == ROUTINE => self.shows_routine = true,
            None if part == PREDICT => self.rule = RuleMode::Predict,
            None if part == EDIT => self.rule = RuleMode::Edit,
            None if part == RULE && self.rule != RuleMode::Closed => {}
            None if part == RULE => self.rule = RuleMode::Explain,
            None if part == LECTURE => self.is_presented = true,
            _ if !has_run && is_link(part) => self.run = Some(ProtocolRun::Link(part.to_owned())),
            _ => return false,
        }
        true
    }

    /// Returns the URL fragment, including its `#`.
    pub fn to_fragment(&self) -> String {
        let run = self.run.as_ref().map(|run| match run {
            ProtocolRun::Link(link) => link.clone(),
            ProtocolRun::Scenario(id) => format!("{SCENARIO}={}", percent_encoded(id)),
            ProtocolRun::Healthy => HEALTHY.to_owned(),
        });
        let view = match self.view {
            ProtocolView::Usual => None,
            ProtocolView::Diagram => Some(DIAGRAM),
            ProtocolView::Picture => Some(PICTURE),
            ProtocolView::Map => Some(MAP),
        };
        let rule = match self.rule {
            RuleMode::Closed => None,
            RuleMode::Explain => Some(RULE),
            RuleMode::Predict => Some(PREDICT),
            RuleMode::Edit => Some(EDIT),
        };
        let parts = [
            run,
            self.invalid_part.as_deref().map(percent_encoded),
            self.time.map(|time| format!("{TIME}={}", time.0)),
            view.map(|view| format!("{VIEW}={view}")),
            self.shows_routine.then(|| ROUTINE.to_owned()),
            rule.map(str::to_owned),
            (!self.title.is_empty()).then(|| format!("{TITLE}={}", percent_encoded(&self.title))),
            self.is_presented.then(|| LECTURE.to_owned()),
        ];
        let mut fragment = format!("#{FRONT}/{}", self.id);
        for part in parts.iter().flatten() {
            fragment.push('/');
            fragment.push_str(part);
        }
        fragment
    }
}

/// Returns `text` as a title: one line of at most [`MAX_TITLE`] characters, without control characters.
pub fn clean_title(text: &str) -> String {
    let title: String = printable(text).trim_start().chars().take(MAX_TITLE).collect();
    title.trim_end().to_owned()
}

/// Returns whether `part` begins like a link of any version, such as `v2:`.
fn is_link(part: &str) -> bool {
    part.split_once(':').is_some_and(|(version, _)| link::is_version(version))
}

/// Encodes everything but letters, digits and hyphens, because chat apps cut punctuation off the end of a URL.
fn percent_encoded(text: &str) -> String {
    const ENCODED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-');
    utf8_percent_encode(text, ENCODED).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(parts: &str) -> ProtocolRoute {
        ProtocolRoute::parse("raft", &Vec::from_iter(parts.split('/')))
    }

    #[test]
    fn every_part_survives_a_round_trip() {
        for parts in [
            "v2:AB/at=5/view=map/all/rule/title=Why%3F/show",
            "scenario=old-leader/view=picture/predict",
            "healthy/show",
        ] {
            let route = parse(parts);
            assert_eq!((route.to_fragment(), route.invalid_part), (format!("#home/raft/{parts}"), None));
        }
        let title = "50% of <b>A/B</b>/show #1 & größer = 🛰?";
        let fragment = ProtocolRoute { title: title.to_owned(), ..ProtocolRoute::bare("raft") }.to_fragment();
        let route = parse(&fragment["#home/raft/".len()..]);
        assert_eq!((route.title.as_str(), route.is_presented), (title, false));
    }

    #[test]
    fn typed_and_re_encoded_addresses_are_understood() {
        assert_eq!(parse("show/all/v2%3AAB/view%3Dmap/"), parse("v2:AB/view=map/all/show"));
        assert_eq!([parse("rule/predict"), parse("predict/rule")], [parse("predict"), parse("predict")]);
        assert!(parse("/").is_bare());
        let typed = parse("title=50%%20loss:%20commit/abort?/show");
        assert_eq!((typed.title.as_str(), typed.is_presented), ("50% loss: commit/abort?", true));
    }

    #[test]
    fn title_is_one_short_line_without_control_characters() {
        assert_eq!(parse("title=%20a%0Ab%1B%FF%20").title, "a b\u{fffd}\u{fffd}");
        assert_eq!(parse(&format!("title={}", "é".repeat(500))).title, "é".repeat(MAX_TITLE));
    }

    #[test]
    fn unknown_parts_and_second_runs_are_invalid() {
        for part in ["scenaro=x", "view=table", "at=1s", "at=-1", "Show", "v2:CD", "scenario=x", "healthy"] {
            assert_eq!(parse(&format!("v2:AB/{part}")).invalid_part.as_deref(), Some(part));
        }
    }
}
