//! The page's addresses: what a fragment names, and the fragment for what a model shows.

use lightcone_course::lesson::syllabus::{self, Recap};
use lightcone_course::lesson::{StepIds, id_of, retired};
use lightcone_course::scenes::{self, sandbox};

use crate::paper::Print;
use crate::practice::Address;
use crate::subject::Subject;
use crate::{CLUSTER, Model, judged, puzzle, sketch};

const FRONT: &str = "home";
const COURSE: &str = "course";
const TEACH: &str = "teach";
const DRAW: &str = "draw";
const SANDBOX: &str = "sandbox";
/// Not reserved: a teacher's `lab.md` keeps its address.
const LAB: &str = "lab";
/// Not reserved either.
const CHALLENGES: &str = "challenges";
/// Not reserved either.
const PLAY: &str = "play";
/// Not reserved either.
const PRACTICE: &str = "practice";
/// Not reserved either.
const STEP: &str = "step";
const EXAM: &str = "exam";
const LECTURE: &str = "show";
const WORKSHEET: &str = "worksheet";
const GUIDE: &str = "guide";
const KEY: &str = "key";

/// Looks up a lesson that is not built in, and returns its id.
pub type OwnLessons<'a> = &'a dyn Fn(&str) -> Option<&'static str>;

/// What an address names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    /// No fragment: the stored session, or else the front page.
    Start,
    /// `#home`.
    Front,
    /// `#course`, or with a recap `#course/PART`.
    Course(Option<Recap>),
    /// `#teach`, and the prints below it.
    Teach(Teaching),
    /// `#lab`: the present session in the Lab.
    Lab,
    /// `#sandbox`, or `#sandbox/lab`.
    Sandbox(Form),
    /// `#draw`, or with a text `#figure=TEXT`.
    Draw(Option<String>),
    /// `#write=ID`, or with a text `#write=ID.TEXT`.
    Exercise(String, Option<String>),
    /// `#LESSON`, `#LESSON/STEP`, and behind the step a link, `/show` or `/lab`.
    Lesson(LessonRoute),
    /// A link to an exact state, with its `#`. Any other fragment is one too, and is refused when it is opened.
    Link(String),
    /// `#home/switches`: the Lab on the scene of the eight switches. Below `#lab` it could be a teacher's step.
    #[doc(hidden)]
    Switches,
    /// `#challenges`: the ladder.
    #[doc(hidden)]
    Challenges,
    /// `#play`, and behind it a link, `/show` or both.
    #[doc(hidden)]
    Play(PlayRoute),
    /// `#practice`, or with a problem `#practice/KIND/SEED` and perhaps its size.
    #[doc(hidden)]
    Practice(Option<Address>),
    /// `#step`, or with a puzzle `#step/ID` and perhaps a game.
    #[doc(hidden)]
    Step(puzzle::Address),
    /// `#practice/exam`, and the path behind it, which [`crate::practice::exam::Exam`] reads.
    #[doc(hidden)]
    Exam(String),
    /// `#lab/LINK`: the run of a frame, continued in the Lab. It holds the link with its `#`.
    #[doc(hidden)]
    LinkInLab(String),
    /// `#home/debris`, or `#home/debris/show`: the Lab on its opening scene.
    #[doc(hidden)]
    Debris {
        /// Whether it is in lecture mode.
        is_lecture: bool,
    },
}

/// How the playground is opened.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlayRoute {
    /// A shared run, as a link without its `#`.
    pub run: Option<String>,
    /// Whether it is in lecture mode.
    pub is_lecture: bool,
}

/// A page below `#teach`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Teaching {
    /// The page for teachers.
    Plan,
    /// A print of the lesson of this id.
    Paper(String, Print),
    /// The guide of this name, at the section of this id if that is not empty.
    Guide(String, String),
    /// The form for an exam for the room, and the stored ones.
    Exams,
    /// A print of the exam that has this number in the browser.
    Exam(u32, Print),
}

/// The layout in which a step or the sandbox is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// The step beside its picture.
    Guided,
    /// The picture alone.
    Lecture,
    /// All controls.
    Lab,
}

/// A place in a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonRoute {
    /// The lesson's id.
    pub id: &'static str,
    /// The step's id or released number; `None` for the step that was visited last.
    pub step: Option<String>,
    /// How far the step was played, as a link without its `#`. It needs a step.
    pub run: Option<String>,
    /// The layout. The Lab needs a step.
    pub form: Form,
}

impl Route {
    /// Reads a fragment, with its `#`.
    pub fn parse(fragment: &str, own: OwnLessons<'_>) -> Self {
        let path = fragment.strip_prefix('#').unwrap_or(fragment);
        if let Some((id, text)) = judged::read_link(fragment) {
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
            (COURSE, []) => Self::Course(None),
            (COURSE, [id]) if let Some(recap) = Recap::all().find(|recap| recap.id() == *id) => {
                Self::Course(Some(recap))
            }
            (TEACH, []) => Self::Teach(Teaching::Plan),
            (TEACH, [EXAM]) => Self::Teach(Teaching::Exams),
            (TEACH, [EXAM, number, rest @ ..]) if matches!(rest, [] | [KEY]) => {
                let print = if rest.is_empty() { Print::Worksheet } else { Print::Key };
                Self::Teach(number.parse().map_or(Teaching::Exams, |number| Teaching::Exam(number, print)))
            }
            (TEACH, [WORKSHEET, id]) => Self::Teach(Teaching::Paper(decoded(id), Print::Worksheet)),
            (TEACH, [KEY, id]) => Self::Teach(Teaching::Paper(decoded(id), Print::Key)),
            (TEACH, [GUIDE, name, section @ ..])
                if name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-') =>
            {
                Self::Teach(Teaching::Guide((*name).to_owned(), section.join("/")))
            }
            (DRAW, []) => Self::Draw(None),
            (SANDBOX, [LAB]) => Self::Sandbox(Form::Lab),
            (SANDBOX, _) => Self::Sandbox(Form::Guided),
            // No step's id has a colon.
            (PLAY, [run] | [run, LECTURE]) if run.contains(':') => {
                Self::Play(PlayRoute { run: Some((*run).to_owned()), is_lecture: parts.len() > 2 })
            }
            (LAB, [run]) if run.contains(':') => Self::LinkInLab(format!("#{run}")),
            // No address of a step has a number behind it.
            (PRACTICE, rest @ [_, _, ..]) if let Some(address) = Address::parse(rest) => {
                Self::Practice(Some(address))
            }
            (PRACTICE, [EXAM, seed, ..]) if seed.parse::<u64>().is_ok() => exam(),
            (_, rest) if let Some(id) = find_lesson(&name, own) => Self::Lesson(LessonRoute::parse(id, rest)),
            (PLAY, [] | [LECTURE]) => Self::Play(PlayRoute { run: None, is_lecture: parts.len() > 1 }),
            (PRACTICE, []) => Self::Practice(None),
            (PRACTICE, [EXAM, ..]) => exam(),
            (PRACTICE, rest) if let Some(address) = Address::parse(rest) => Self::Practice(Some(address)),
            (STEP, rest) => Self::Step(puzzle::Address {
                puzzle: rest.first().map(|id| decoded(id)).unwrap_or_default(),
                game: rest.get(1..).unwrap_or_default().join("/"),
            }),
            (LAB, []) => Self::Lab,
            (CHALLENGES, []) => Self::Challenges,
            _ => Self::Link(format!("#{path}")),
        }
    }

    /// The fragment, with its `#`; empty for [`Route::Start`].
    pub fn to_fragment(&self) -> String {
        let parts = match self {
            Self::Start => return String::new(),
            Self::Link(fragment) => return fragment.clone(),
            Self::Draw(Some(text)) => return sketch::link(text),
            Self::Exercise(id, Some(text)) => return judged::link(id, text),
            Self::Exercise(id, None) => return [judged::PREFIX, id].concat(),
            Self::Front => vec![FRONT],
            Self::Course(None) => vec![COURSE],
            Self::Course(Some(recap)) => vec![COURSE, recap.id()],
            Self::Teach(Teaching::Plan) => vec![TEACH],
            Self::Teach(Teaching::Exams) => vec![TEACH, EXAM],
            Self::Teach(Teaching::Exam(number, Print::Worksheet)) => {
                return format!("#{TEACH}/{EXAM}/{number}");
            }
            Self::Teach(Teaching::Exam(number, Print::Key)) => {
                return format!("#{TEACH}/{EXAM}/{number}/{KEY}");
            }
            Self::Teach(Teaching::Paper(id, Print::Worksheet)) => vec![TEACH, WORKSHEET, id],
            Self::Teach(Teaching::Paper(id, Print::Key)) => vec![TEACH, KEY, id],
            Self::Teach(Teaching::Guide(name, section)) if section.is_empty() => vec![TEACH, GUIDE, name],
            Self::Teach(Teaching::Guide(name, section)) => vec![TEACH, GUIDE, name, section],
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

    /// The id that a lesson beside the page would have, if a fragment may name one that is not known yet.
    pub fn unknown_lesson(fragment: &str, own: OwnLessons<'_>) -> Option<&'static str> {
        let name = decoded(fragment.trim_start_matches('#').split('/').next()?);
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

    /// A step of a lesson.
    pub fn step(id: &'static str, step: &str, form: Form) -> Self {
        Self::Lesson(LessonRoute { id, step: Some(step.to_owned()), run: None, form })
    }

    /// The sandbox, or the present step of a model's lesson. That of the free cluster holds its run while that stands.
    pub fn of_model(model: &Model, form: Form) -> Self {
        if let Subject::Sandbox { .. } = Subject::of(model) {
            return Self::Sandbox(if form == Form::Lab { form } else { Form::Guided });
        }
        let has_run = model.guide().is_cluster() && model.is_by_hand() && !model.is_moving();
        Self::of_step(model, has_run.then(|| model.link_unhashed().write()).as_deref(), form)
    }

    /// The run on screen: within its step where the learner plays it, and elsewhere as an exact state.
    pub fn of_run(model: &Model) -> Self {
        let link = model.link().write();
        let is_played = model.beat().is_some() || model.is_by_hand() && Subject::of(model).has_steps();
        if is_played { Self::of_step(model, Some(&link), Form::Guided) } else { Self::Link(link) }
    }

    fn of_step(model: &Model, link: Option<&str>, form: Form) -> Self {
        let step = Some(model.guide().step_id().to_owned());
        let run = link.map(|link| link.trim_start_matches('#').to_owned());
        Self::Lesson(LessonRoute { id: model.lesson_id(), step, run, form })
    }

    /// The id of the lesson that it opens, or of the sandbox.
    pub fn lesson_id(&self) -> Option<&'static str> {
        match self {
            Self::Lesson(route) => Some(route.id),
            Self::Sandbox(_) => Some(sandbox::SCENE.id),
            _ => None,
        }
    }

    /// The step that it names, by id or released number.
    #[doc(hidden)]
    pub fn step_name(&self) -> Option<&str> {
        match self {
            Self::Lesson(route) => route.step.as_deref(),
            _ => None,
        }
    }

    /// The layout that it asks for.
    pub fn form(&self) -> Option<Form> {
        match self {
            Self::Lesson(LessonRoute { form, .. }) | Self::Sandbox(form) => Some(*form),
            Self::Lab | Self::Switches | Self::Debris { .. } => Some(Form::Lab),
            _ => None,
        }
    }

    /// Whether it is a page that stands in place of the session.
    pub fn is_away(&self) -> bool {
        matches!(
            self,
            Self::Front
                | Self::Play(_)
                | Self::Course(_)
                | Self::Teach(_)
                | Self::Challenges
                | Self::Draw(_)
                | Self::Practice(_)
                | Self::Exam(_)
                | Self::Step(_)
        )
    }

    /// Whether it is a dialog over whatever was open.
    pub fn is_dialog(&self) -> bool {
        matches!(self, Self::Exercise(..))
    }
}

impl LessonRoute {
    /// Whether the built-in course has its step in another lesson now. A teacher's copy of the lesson may still have it.
    #[doc(hidden)]
    pub fn may_have_moved(&self) -> bool {
        let names = retired::moves().filter(|(from, _)| from.0 == self.id);
        names.flat_map(|(from, _)| retired::names(from)).any(|name| self.step == Some(name))
    }

    /// Leads to the other lesson, if the one with these ids has given the step away.
    #[doc(hidden)]
    pub fn follow_move(&mut self, ids: &StepIds) {
        if let Some((lesson, step)) = self.step.as_ref().and_then(|name| ids.moved_to(name)) {
            (self.id, self.step) = (lesson, Some(step.to_owned()));
        }
    }

    fn parse(id: &'static str, parts: &[&str]) -> Self {
        let (parts, form) = match parts {
            [before @ .., LECTURE] => (before, Form::Lecture),
            // `lab` alone is a step's id.
            [_, LAB] => (&parts[..1], Form::Lab),
            _ => (parts, Form::Guided),
        };
        let step = parts.first().filter(|step| !step.is_empty()).map(|step| (*step).to_owned());
        let run = parts.get(1..).map(|rest| rest.join("/")).filter(|run| !run.is_empty());
        Self { id, step, run, form }
    }
}

/// A lesson by its id, or by the id of a scene that belongs to it.
fn find_lesson(name: &str, own: OwnLessons<'_>) -> Option<&'static str> {
    let built_in = || syllabus::find(name).map(|topic| topic.id).or((name == CLUSTER).then_some(CLUSTER));
    // An unlisted `shop.md` or `debris.md` had that address before the scene existed.
    let scene = || {
        scenes::heading(name)
            .filter(|scene| ![scenes::shop::SCENE.id, scenes::debris::ID].contains(&scene.id))
    };
    own(name).or_else(built_in).or_else(|| Some(scene()?.lesson_id))
}

/// Undoes percent-encoding, by which browsers write letters beyond ASCII. What is no valid encoding stays as it is.
fn decoded(part: &str) -> String {
    let mut pieces = part.split('%');
    let mut bytes = pieces.next().unwrap_or_default().as_bytes().to_vec();
    for piece in pieces {
        let byte =
            piece.split_at_checked(2).and_then(|(hex, rest)| Some((u8::from_str_radix(hex, 16).ok()?, rest)));
        let Some((byte, rest)) = byte else { return part.to_owned() };
        bytes.push(byte);
        bytes.extend(rest.as_bytes());
    }
    String::from_utf8(bytes).unwrap_or_else(|_| part.to_owned())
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
    fn each_address_is_read_and_written() {
        let cases = [
            ("", Route::Start),
            ("#home", Route::Front),
            ("#lab/shop:1", Route::LinkInLab("#shop:1".to_owned())),
            ("#course", Route::Course(None)),
            ("#course/ending", Route::Course(Some(Recap::ENDING))),
            ("#teach", Route::Teach(Teaching::Plan)),
            ("#teach/worksheet/ghost", Route::Teach(Teaching::Paper("ghost".to_owned(), Print::Worksheet))),
            ("#teach/exam", Route::Teach(Teaching::Exams)),
            ("#teach/exam/2/key", Route::Teach(Teaching::Exam(2, Print::Key))),
            ("#teach/guide/lessons", Route::Teach(Teaching::Guide("lessons".to_owned(), String::new()))),
            ("#teach/guide/cli/list", Route::Teach(Teaching::Guide("cli".to_owned(), "list".to_owned()))),
            ("#teach/key/week-3", Route::Teach(Teaching::Paper("week-3".to_owned(), Print::Key))),
            ("#play", Route::Play(PlayRoute::default())),
            ("#play/show", Route::Play(PlayRoute { run: None, is_lecture: true })),
            ("#play/v2:AB", Route::Play(PlayRoute { run: Some("v2:AB".to_owned()), is_lecture: false })),
            ("#lab", Route::Lab),
            ("#challenges", Route::Challenges),
            ("#challenge-cas", lesson("challenge-cas", None, None, Form::Guided)),
            ("#home/switches", Route::Switches),
            ("#home/debris", Route::Debris { is_lecture: false }),
            ("#home/debris/show", Route::Debris { is_lecture: true }),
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
    fn a_lesson_is_found_by_an_encoded_id_and_by_its_scenes() {
        assert_eq!(Route::parse("#%C3%BCbung/2", &own), lesson("übung", Some("2"), None, Form::Guided));
        for scene in scenes::ALL.iter().filter(|scene| ![SANDBOX, "shop", "debris"].contains(&scene.id)) {
            let id = Route::parse(&format!("#{}", scene.id), &own).lesson_id();
            assert!(id.is_some_and(|id| syllabus::find(id).is_some()), "{}", scene.id);
        }
    }

    #[test]
    fn a_file_of_any_name_has_an_address_that_opens_it() {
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
    fn only_an_unknown_id_is_looked_for_beside_the_page() {
        let unknown = |fragment| Route::unknown_lesson(fragment, &own);
        assert_eq!(["#week-4/intro", "#lab"].map(unknown), [Some("week-4"), Some("lab")]);
        assert_eq!(["#play", "#shop", "#play/v2:AB"].map(unknown), [Some("play"), Some("shop"), None]);
        assert_eq!(["#debris", "#home/debris"].map(unknown), [Some("debris"), None]);
        for fragment in ["", "#week-3", "#thruster/retry/lab", "#course/x", "#v2:AB", "#Week", "#../a"] {
            assert_eq!(unknown(fragment), None, "{fragment}");
        }
    }
}
