//! Parses URL fragments into routes, and builds the fragment for what a model shows.

mod current;
pub(crate) mod print;
mod protocol;

use lightcone_course::lesson::syllabus::{self, Recap};
use lightcone_course::lesson::{StepIds, chapter, id_of, retired};
use lightcone_course::scenes::{self, sandbox};

pub use self::protocol::{MAX_TITLE, ProtocolRoute, ProtocolRun, ProtocolView, RuleMode, clean_title};
use crate::CLUSTER;
use crate::logic::address::link::without_punctuation;
use crate::logic::address::route::print::Print;
use crate::logic::address::sketch;
use crate::logic::screens::practice::Address;
use crate::logic::screens::{exercise, puzzle};

const FRONT: &str = "home";
const COURSE: &str = "course";
const TEACH: &str = "teach";
const DRAW: &str = "draw";
const SANDBOX: &str = "sandbox";
/// The Lab's route name. It is not reserved, so a teacher's `lab.md` takes precedence.
const LAB: &str = "lab";
/// The challenge list's route name. A teacher's lesson with this ID takes precedence.
const CHALLENGES: &str = "challenges";
/// The playground's route name. A teacher's lesson with this ID takes precedence.
const PLAY: &str = "play";
/// The route name of the Practice page and its problems. A teacher's lesson with this ID takes
/// precedence.
const PRACTICE: &str = "practice";
/// The puzzle screen's route name. A teacher's lesson with this ID takes precedence.
const STEP: &str = "step";
/// The screens whose names a teacher's lesson may take. They remain reachable as `#home/NAME`.
const UNRESERVED: [&str; 5] = [LAB, CHALLENGES, PLAY, PRACTICE, STEP];
const EXAM: &str = "exam";
const LECTURE: &str = "show";
const WORKSHEET: &str = "worksheet";
const GUIDE: &str = "guide";
const KEY: &str = "key";
const READ: &str = "read";

/// A function that looks up a teacher's lesson by name and returns its ID.
pub type OwnLessons<'a> = &'a dyn Fn(&str) -> Option<&'static str>;

/// A parsed URL fragment, which identifies what the page shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    /// An empty fragment, which opens the saved session or else the front page.
    Start,
    /// The front page: `#home`.
    Front,
    /// The course map (`#course`), or the recap of one part (`#course/PART`).
    Course(Option<Recap>),
    /// The teachers' page (`#teach`), or a printout or guide below it.
    Teach(TeachRoute),
    /// The current session in the Lab: `#lab`.
    Lab,
    /// The sandbox: `#sandbox` or `#sandbox/lab`.
    Sandbox(Form),
    /// The figure editor: `#draw`, or `#figure=TEXT` with a figure's source.
    Draw(Option<String>),
    /// A coding exercise: `#write=ID`, or `#write=ID.TEXT` with source code.
    Exercise(String, Option<String>),
    /// A lesson: `#LESSON` or `#LESSON/STEP`. The step may be followed by a run link, `/show` or `/lab`.
    Lesson(LessonRoute),
    /// A link to an exact run and position, including its `#`. Unrecognised fragments also parse to this, and
    /// are rejected when opened.
    Link(String),
    /// `#home/switches`: the Lab scene with a switch for each of the eight fallacies. It is not under `#lab`,
    /// because a teacher's lesson may also be named `lab`.
    Switches,
    /// The list of coding challenges: `#challenges`.
    Challenges,
    /// The playground: `#play`, optionally followed by a run link, `/show` or both.
    Play(PlayRoute),
    /// The Practice page: `#practice`, or `#practice/KIND/SEED[/SIZE]` for one problem.
    Practice(Option<Address>),
    /// The puzzle screen: `#step`, or `#step/ID` optionally followed by a game's moves.
    Step(puzzle::Address),
    /// A mock exam: `#practice/exam/PATH`. Holds the path, which [`crate::practice::exam::Exam`] parses.
    Exam(String),
    /// A run from an embedded frame, continued in the Lab: `#lab/LINK`. Holds the link with its `#`.
    LinkInLab(String),
    /// The Lab's opening scene: `#home/debris` or `#home/debris/show`.
    Debris {
        /// Whether the scene is shown in lecture mode.
        is_lecture: bool,
    },
    /// A chapter: `#course/PART/read` or `#course/PART/read/SECTION`.
    Chapter(ChapterRoute),
    /// A classic protocol or a drawing in the Lab: `#home/ID`, optionally followed by a run, a view and a
    /// title.
    Protocol(ProtocolRoute),
}

/// A route to a chapter, and optionally to one of its sections.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChapterRoute {
    /// The id of the chapter's part of the course.
    pub id: &'static str,
    /// The id of a section, or of a lesson that a section discusses. Empty for the start of the chapter.
    pub section: String,
}

impl ChapterRoute {
    /// Creates the route to a part's chapter. Returns `None` if the part has none.
    pub fn new(part: &str, section: &str) -> Option<Self> {
        Some(Self { id: chapter::IDS.into_iter().find(|id| *id == part)?, section: section.to_owned() })
    }

    /// Returns the chapter's number, counting from 1.
    pub fn number(&self) -> usize {
        1 + chapter::IDS.iter().take_while(|id| **id != self.id).count()
    }
}

/// The options in a playground URL.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlayRoute {
    /// A shared run, as a link without its `#`.
    pub run: Option<String>,
    /// Whether the playground is shown in lecture mode.
    pub is_lecture: bool,
}

/// A page for teachers, at or below `#teach`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TeachRoute {
    /// The main page for teachers.
    Plan,
    /// The worksheet or answer key of the lesson with this ID.
    Paper(String, Print),
    /// A page of the manual, given by its name and a section ID, which may be empty.
    Guide(String, String),
    /// The page for creating printed exams, which also lists the stored ones.
    Exams,
    /// The sheets or answer key of the exam that the browser has stored under this number.
    Exam(u32, Print),
}

/// The layout in which a step or the sandbox is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// The step's text next to its picture.
    Guided,
    /// Only the picture, for presenting.
    Lecture,
    /// The Lab, with all controls.
    Lab,
}

/// A route to a lesson, and optionally to one of its steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonRoute {
    /// The lesson's id.
    pub id: &'static str,
    /// The step's ID or legacy number, or `None` for the step that was visited last.
    pub step: Option<String>,
    /// The run played in the step so far, as a link without its `#`. Requires `step`.
    pub run: Option<String>,
    /// The layout in which to show the lesson. The Lab layout requires `step`.
    pub form: Form,
}

impl Route {
    /// Parses a URL fragment, including its `#`.
    pub fn parse(fragment: &str, own: OwnLessons<'_>) -> Self {
        let fragment = without_punctuation(fragment);
        let path = fragment.trim_prefix('#');
        if let Some((id, text)) = exercise::address::read_link(fragment) {
            return Self::Exercise(id, text);
        }
        if let Some(text) = sketch::read_link(fragment) {
            return Self::Draw(Some(text));
        }
        let parts: Vec<&str> = path.split('/').collect();
        let name = decoded(parts[0]);
        let exam = || Self::Exam(decoded(&parts[2..].join("/")));
        match (name.as_str(), &parts[1..]) {
            ("", []) => Self::Start,
            (FRONT, []) => Self::Front,
            (FRONT, [scene]) if *scene == scenes::OF_LAB.id => Self::Switches,
            (FRONT, [scene] | [scene, LECTURE]) if *scene == scenes::debris::ID => {
                Self::Debris { is_lecture: parts.len() > 2 }
            }
            (FRONT, [screen, ..]) if UNRESERVED.contains(screen) => {
                Self::parse(&parts[1..].join("/"), &|_| None)
            }
            (FRONT, [id, rest @ ..]) if !id.is_empty() => Self::Protocol(ProtocolRoute::parse(id, rest)),
            (COURSE, []) => Self::Course(None),
            (COURSE, [id]) if let Some(recap) = Recap::all().find(|recap| recap.id() == *id) => {
                Self::Course(Some(recap))
            }
            (COURSE, [id, READ, section @ ..])
                if let Some(route) = ChapterRoute::new(id, &section.join("/")) =>
            {
                Self::Chapter(route)
            }
            (TEACH, []) => Self::Teach(TeachRoute::Plan),
            (TEACH, [EXAM]) => Self::Teach(TeachRoute::Exams),
            (TEACH, [EXAM, number, rest @ ..]) if matches!(rest, [] | [KEY]) => {
                let print = if rest.is_empty() { Print::Worksheet } else { Print::Key };
                Self::Teach(
                    number.parse().map_or(TeachRoute::Exams, |number| TeachRoute::Exam(number, print)),
                )
            }
            (TEACH, [WORKSHEET, id]) => Self::Teach(TeachRoute::Paper(decoded(id), Print::Worksheet)),
            (TEACH, [KEY, id]) => Self::Teach(TeachRoute::Paper(decoded(id), Print::Key)),
            (TEACH, [GUIDE, name, section @ ..])
                if name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-') =>
            {
                Self::Teach(TeachRoute::Guide((*name).to_owned(), section.join("/")))
            }
            (DRAW, []) => Self::Draw(None),
            (SANDBOX, [LAB]) => Self::Sandbox(Form::Lab),
            (SANDBOX, _) => Self::Sandbox(Form::Guided),
            // A step ID never contains a colon, so this cannot be a teacher's lesson.
            (PLAY, [run] | [run, LECTURE]) if run.contains(':') => {
                Self::Play(PlayRoute { run: Some((*run).to_owned()), is_lecture: parts.len() > 2 })
            }
            (LAB, [run]) if run.contains(':') => Self::LinkInLab(format!("#{run}")),
            // A step ID is never followed by a number, so this cannot be a teacher's lesson.
            (PRACTICE, rest @ [_, _, ..]) if let Some(address) = Address::parse(rest) => {
                Self::Practice(Some(address))
            }
            (PRACTICE, [EXAM, seed, ..]) if seed.parse::<u64>().is_ok() => exam(),
            (_, rest) if let Some(id) = find_lesson(&name, own) => Self::Lesson(LessonRoute::parse(id, rest)),
            (PLAY, [] | [LECTURE]) => Self::Play(PlayRoute { run: None, is_lecture: parts.len() > 1 }),
            (PRACTICE, [EXAM, ..]) => exam(),
            (PRACTICE, rest) => Self::Practice(Address::parse(rest)),
            (STEP, rest) => Self::Step(puzzle::Address {
                puzzle: rest.first().map(|id| decoded(id)).unwrap_or_default(),
                game: rest.get(1..).unwrap_or_default().join("/"),
            }),
            (LAB, []) => Self::Lab,
            (CHALLENGES, []) => Self::Challenges,
            _ => Self::Link(format!("#{path}")),
        }
    }

    /// Returns the URL fragment including its `#`, or an empty string for [`Route::Start`].
    pub fn to_fragment(&self) -> String {
        let parts = match self {
            Self::Start => return String::new(),
            Self::Link(fragment) => return fragment.clone(),
            Self::Draw(Some(text)) => return sketch::link(text),
            Self::Exercise(id, Some(text)) => return exercise::address::link(id, text),
            Self::Exercise(id, None) => return [exercise::address::PREFIX, id].concat(),
            Self::Front => vec![FRONT],
            Self::Course(None) => vec![COURSE],
            Self::Course(Some(recap)) => vec![COURSE, recap.id()],
            Self::Chapter(ChapterRoute { id, section }) if section.is_empty() => vec![COURSE, id, READ],
            Self::Chapter(ChapterRoute { id, section }) => vec![COURSE, id, READ, section],
            Self::Teach(TeachRoute::Plan) => vec![TEACH],
            Self::Teach(TeachRoute::Exams) => vec![TEACH, EXAM],
            Self::Teach(TeachRoute::Exam(number, Print::Worksheet)) => {
                return format!("#{TEACH}/{EXAM}/{number}");
            }
            Self::Teach(TeachRoute::Exam(number, Print::Key)) => {
                return format!("#{TEACH}/{EXAM}/{number}/{KEY}");
            }
            Self::Teach(TeachRoute::Paper(id, Print::Worksheet)) => vec![TEACH, WORKSHEET, id],
            Self::Teach(TeachRoute::Paper(id, Print::Key)) => vec![TEACH, KEY, id],
            Self::Teach(TeachRoute::Guide(name, section)) if section.is_empty() => vec![TEACH, GUIDE, name],
            Self::Teach(TeachRoute::Guide(name, section)) => vec![TEACH, GUIDE, name, section],
            Self::Play(PlayRoute { run, is_lecture }) => {
                [Some(PLAY), run.as_deref(), is_lecture.then_some(LECTURE)].into_iter().flatten().collect()
            }
            Self::Practice(None) => vec![PRACTICE],
            Self::Practice(Some(address)) => return format!("#{PRACTICE}/{}", address.path()),
            Self::Step(puzzle::Address { puzzle, game }) => {
                [STEP, puzzle, game].into_iter().take_while(|part| !part.is_empty()).collect()
            }
            Self::Exam(path) => [PRACTICE, EXAM, path].into_iter().filter(|part| !part.is_empty()).collect(),
            Self::Lab => vec![LAB],
            Self::LinkInLab(link) => vec![LAB, link.trim_start_matches('#')],
            Self::Challenges => vec![CHALLENGES],
            Self::Switches => vec![FRONT, scenes::OF_LAB.id],
            Self::Debris { is_lecture: false } => vec![FRONT, scenes::debris::ID],
            Self::Debris { is_lecture: true } => vec![FRONT, scenes::debris::ID, LECTURE],
            Self::Protocol(route) => return route.to_fragment(),
            Self::Draw(None) => vec![DRAW],
            Self::Sandbox(Form::Lab) => vec![SANDBOX, LAB],
            Self::Sandbox(Form::Guided | Form::Lecture) => vec![SANDBOX],
            Self::Lesson(LessonRoute { id, step, run, form }) => {
                let form = match form {
                    Form::Guided => None,
                    Form::Lecture => Some(LECTURE),
                    Form::Lab => Some(LAB),
                };
                [Some(*id), step.as_deref(), run.as_deref(), form].into_iter().flatten().collect()
            }
        };
        format!("#{}", parts.join("/"))
    }

    /// Like [`Self::to_fragment`], but never returns a fragment that one of the `own` lessons has taken from a screen.
    pub fn to_fragment_among(&self, own: OwnLessons<'_>) -> String {
        let fragment = self.to_fragment();
        let path = fragment.trim_prefix('#');
        let is_taken = !matches!(self, Self::Lesson(_))
            && path.split('/').next().is_some_and(|name| UNRESERVED.contains(&name))
            && matches!(Self::parse(&fragment, own), Self::Lesson(_));
        if is_taken { ["#", FRONT, "/", path].concat() } else { fragment }
    }

    /// Returns the protocol that a URL or its fragment names, if any.
    pub fn protocol_in(url: &str) -> Option<ProtocolRoute> {
        let fragment = url.split_once('#').map_or(url, |(_, fragment)| fragment);
        match Self::parse(fragment.trim(), &|_| None) {
            Self::Protocol(route) => Some(route),
            _ => None,
        }
    }

    /// Returns the ID of a lesson file to request from the site, if `fragment` could refer to a lesson that
    /// is not known yet.
    pub fn unknown_lesson(fragment: &str, own: OwnLessons<'_>) -> Option<&'static str> {
        let name = decoded(without_punctuation(fragment).trim_start_matches('#').split('/').next()?);
        let is_id = !name.is_empty() && name.chars().all(|it| it.is_alphanumeric() || it == '-');
        let is_open = is_id
            && matches!(
                Self::parse(fragment, own),
                Self::Link(_)
                    | Self::Lab
                    | Self::Practice(_)
                    | Self::Exam(_)
                    | Self::Step(_)
                    | Self::Challenges
                    | Self::Play(PlayRoute { run: None, .. })
            );
        is_open.then(|| id_of(&name)).filter(|id| *id == name)
    }

    /// Creates the route to a lesson step.
    pub fn step(id: &'static str, step: &str, form: Form) -> Self {
        Self::Lesson(LessonRoute { id, step: Some(step.to_owned()), run: None, form })
    }

    /// Returns the ID of the lesson or sandbox that this route opens, if any.
    pub fn lesson_id(&self) -> Option<&'static str> {
        match self {
            Self::Lesson(route) => Some(route.id),
            Self::Sandbox(_) => Some(sandbox::SCENE.id),
            _ => None,
        }
    }

    /// Returns the ID or legacy number of the step that this route names, if any.
    pub fn step_name(&self) -> Option<&str> {
        match self {
            Self::Lesson(route) => route.step.as_deref(),
            _ => None,
        }
    }

    /// Returns the layout that this route requests, if any.
    pub fn form(&self) -> Option<Form> {
        match self {
            Self::Lesson(LessonRoute { form, .. }) | Self::Sandbox(form) => Some(*form),
            Self::Lab | Self::Switches | Self::Debris { .. } | Self::Protocol(_) => Some(Form::Lab),
            _ => None,
        }
    }

    /// Returns whether this route shows a separate screen instead of the lesson or Lab session.
    pub fn is_away(&self) -> bool {
        matches!(
            self,
            Self::Front
                | Self::Play(_)
                | Self::Course(_)
                | Self::Chapter(_)
                | Self::Teach(_)
                | Self::Challenges
                | Self::Draw(_)
                | Self::Practice(_)
                | Self::Exam(_)
                | Self::Step(_)
        )
    }

    /// Returns whether this route opens a dialog over the current screen.
    pub fn is_dialog(&self) -> bool {
        matches!(self, Self::Exercise(..))
    }
}

impl LessonRoute {
    /// Returns whether this route's step has moved to another built-in lesson. A teacher's copy of the lesson
    /// may still contain it.
    pub fn may_have_moved(&self) -> bool {
        let names = retired::moves().filter(|(from, _)| from.0 == self.id);
        names.flat_map(|(from, _)| retired::names(from)).any(|name| self.step == Some(name))
    }

    /// Redirects this route if its step has moved to another lesson. `ids` holds the step IDs of the lesson
    /// that the route currently names.
    pub fn follow_move(&mut self, ids: &StepIds) {
        if let Some((lesson, step)) = self.step.as_ref().and_then(|name| ids.moved_to(name)) {
            (self.id, self.step) = (lesson, Some(step.to_owned()));
        }
    }

    fn parse(id: &'static str, parts: &[&str]) -> Self {
        let (parts, form) = match parts {
            [before @ .., LECTURE] => (before, Form::Lecture),
            // Directly after the lesson, `lab` is a step ID and not the layout.
            [_, LAB] => (&parts[..1], Form::Lab),
            _ => (parts, Form::Guided),
        };
        let step = parts.first().filter(|step| !step.is_empty()).map(|step| (*step).to_owned());
        let run = parts.get(1..).map(|rest| rest.join("/")).filter(|run| !run.is_empty());
        Self { id, step, run, form }
    }
}

/// Resolves a lesson ID, or the ID of one of a lesson's scenes, to the lesson's ID.
fn find_lesson(name: &str, own: OwnLessons<'_>) -> Option<&'static str> {
    let built_in = || syllabus::find(name).map(|topic| topic.id).or((name == CLUSTER).then_some(CLUSTER));
    // A teacher's unlisted `shop.md` or `debris.md` had these URLs before the scenes existed.
    let scene = || {
        scenes::heading(name)
            .filter(|scene| ![scenes::shop::SCENE.id, scenes::debris::ID].contains(&scene.id))
    };
    own(name).or_else(built_in).or_else(|| Some(scene()?.lesson_id))
}

/// Decodes percent-encoding as browsers do: a `%` without two hex digits, as in "50% loss", stands for itself.
pub(crate) fn decoded(part: &str) -> String {
    percent_encoding::percent_decode_str(part).decode_utf8_lossy().into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn own(name: &str) -> Option<&'static str> {
        ["week-3", "übung"].into_iter().find(|id| *id == name)
    }

    fn lesson(id: &'static str, step: Option<&str>, run: Option<&str>, form: Form) -> Route {
        Route::Lesson(LessonRoute { id, step: step.map(str::to_owned), run: run.map(str::to_owned), form })
    }

    #[test]
    fn routes_round_trip_through_url_fragments() {
        let cases = [
            ("", Route::Start),
            ("#home", Route::Front),
            ("#lab/shop:1", Route::LinkInLab("#shop:1".to_owned())),
            ("#course", Route::Course(None)),
            ("#course/ending", Route::Course(Some(Recap::ENDING))),
            ("#course/time/read", Route::Chapter(ChapterRoute { id: "time", section: String::new() })),
            ("#course/time/read/a", Route::Chapter(ChapterRoute { id: "time", section: "a".to_owned() })),
            ("#teach", Route::Teach(TeachRoute::Plan)),
            ("#teach/worksheet/ghost", Route::Teach(TeachRoute::Paper("ghost".to_owned(), Print::Worksheet))),
            ("#teach/exam", Route::Teach(TeachRoute::Exams)),
            ("#teach/exam/2/key", Route::Teach(TeachRoute::Exam(2, Print::Key))),
            ("#teach/guide/lessons", Route::Teach(TeachRoute::Guide("lessons".to_owned(), String::new()))),
            ("#teach/guide/cli/list", Route::Teach(TeachRoute::Guide("cli".to_owned(), "list".to_owned()))),
            ("#teach/key/week-3", Route::Teach(TeachRoute::Paper("week-3".to_owned(), Print::Key))),
            ("#play", Route::Play(PlayRoute::default())),
            ("#play/show", Route::Play(PlayRoute { run: None, is_lecture: true })),
            ("#play/v2:AB", Route::Play(PlayRoute { run: Some("v2:AB".to_owned()), is_lecture: false })),
            ("#lab", Route::Lab),
            ("#challenges", Route::Challenges),
            ("#challenge-cas", lesson("challenge-cas", None, None, Form::Guided)),
            ("#home/switches", Route::Switches),
            ("#home/debris", Route::Debris { is_lecture: false }),
            ("#home/debris/show", Route::Debris { is_lecture: true }),
            ("#home/raft", Route::Protocol(ProtocolRoute::bare("raft"))),
            ("#sandbox", Route::Sandbox(Form::Guided)),
            ("#sandbox/lab", Route::Sandbox(Form::Lab)),
            ("#draw", Route::Draw(None)),
            ("#write=lamport", Route::Exercise("lamport".to_owned(), None)),
            ("#thruster", lesson("thruster", None, None, Form::Guided)),
            ("#thruster/show", lesson("thruster", None, None, Form::Lecture)),
            ("#thruster/3", lesson("thruster", Some("3"), None, Form::Guided)),
            ("#thruster/retry/show", lesson("thruster", Some("retry"), None, Form::Lecture)),
            ("#thruster/retry/lab", lesson("thruster", Some("retry"), None, Form::Lab)),
            ("#week-3/lab", lesson("week-3", Some("lab"), None, Form::Guided)),
            ("#cluster/play/v2:AB", lesson(CLUSTER, Some("play"), Some("v2:AB"), Form::Guided)),
            ("#cluster/play/v2:AB/show", lesson(CLUSTER, Some("play"), Some("v2:AB"), Form::Lecture)),
            ("#v2:AB", Route::Link("#v2:AB".to_owned())),
            ("#course/nowhere", Route::Link("#course/nowhere".to_owned())),
            ("#%zz%", Route::Link("#%zz%".to_owned())),
        ];
        for (fragment, route) in cases {
            assert_eq!(Route::parse(fragment, &own), route, "{fragment}");
            assert_eq!(route.to_fragment(), fragment);
        }
        let text = Some("fn größer() {}\n".to_owned());
        for route in [Route::Draw(text.clone()), Route::Exercise("lease".to_owned(), text)] {
            assert_eq!(Route::parse(&route.to_fragment(), &own), route);
        }
    }

    #[test]
    fn percent_encoded_lesson_ids_and_scene_ids_resolve_to_lessons() {
        assert_eq!(Route::parse("#%C3%BCbung/2", &own), lesson("übung", Some("2"), None, Form::Guided));
        for scene in scenes::ALL.iter().filter(|scene| ![SANDBOX, "shop", "debris"].contains(&scene.id)) {
            let id = Route::parse(&format!("#{}", scene.id), &own).lesson_id();
            assert!(id.is_some_and(|id| syllabus::find(id).is_some()), "{}", scene.id);
        }
    }

    #[test]
    fn lesson_file_named_like_a_built_in_route_is_still_reachable() {
        for name in [
            FRONT, COURSE, TEACH, DRAW, SANDBOX, LAB, PLAY, PRACTICE, STEP, CHALLENGES, CLUSTER, LECTURE,
            "write", "figure", "v2",
        ] {
            let id = id_of(&format!("{name}.md"));
            let route = Route::parse(&format!("#{id}"), &|name| (name == id).then_some(id));
            assert_eq!(route, lesson(id, None, None, Form::Guided), "{name}");
        }
    }

    #[test]
    fn only_unknown_lesson_ids_are_requested_from_the_site() {
        let unknown = |fragment| Route::unknown_lesson(fragment, &own);
        assert_eq!(["#week-4/intro", "#lab"].map(unknown), [Some("week-4"), Some("lab")]);
        assert_eq!(["#play", "#shop", "#play/v2:AB"].map(unknown), [Some("play"), Some("shop"), None]);
        assert_eq!(["#debris", "#home/debris"].map(unknown), [Some("debris"), None]);
        for fragment in ["", "#week-3", "#thruster/retry/lab", "#course/x", "#v2:AB", "#Week", "#../a"] {
            assert_eq!(unknown(fragment), None, "{fragment}");
        }
    }
}
