//! Serialises a session as text for the browser's storage, and restores it.
//!
//! A saved session contains the same data as a link, plus the history of branches, the title and the latest changes
//! that *Undo* can revert. Must not depend on where it is stored.

mod sessions;

use std::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use lightcone_course::protocols;
use lightcone_course::scenes::{RunSpec, algorithm};
use lightcone_engine::base::{Duration, map_of};
use lightcone_engine::sim::Position;
use lightcone_words::say;
use serde::{Deserialize, Serialize};

use crate::logic::address::link::{
    BadLink, Fields, Link, apply_first_defaults, compiled, pack_with_view, unpack_with_view,
};
use crate::logic::lab::{address, protocol, undo};
use crate::logic::lesson::protocol_task;
use crate::logic::sandbox::survived;
use crate::state::session::Session;
use crate::state::session::history::{Branch, BranchId, History};
use crate::state::session::playback::SeekReason;
use crate::state::view;
use crate::{FORMAT, Model, Pace, View};

/// The prefix of every saved session.
const PREFIX: &str = "lightcone-session-1:";

/// The key of the entry in `Saved::left` that holds the open protocol's ID instead of a session. Earlier
/// releases ignore this entry.
const OPEN_PROTOCOL: &str = "home";
/// The key of the entry that holds the run's title. No scene ID contains a slash.
const TITLE: &str = "/title";
/// The key of the entry that holds the changes that *Undo* can revert.
const UNDO: &str = "/undo";

/// An error from restoring a saved session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadSession(pub String);

impl fmt::Display for BadSession {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&say!("saved.unreadable", why = self.0))
    }
}

impl std::error::Error for BadSession {}

/// Converts a decoding error, since saved sessions use the same encoding as links. The advice on copying a
/// link is dropped.
impl From<BadLink> for BadSession {
    fn from(bad: BadLink) -> Self {
        Self(match bad {
            BadLink::Damaged(what) => format!("{what}."),
            BadLink::Impossible(what) => what,
            BadLink::Unknown(_) | BadLink::Newer(_) | BadLink::TooLong(_) => {
                say!("saved.it-is-not-a").to_owned()
            }
        })
    }
}

/// The serialised fields of a saved session. New fields must be appended, with a new version prefix.
#[derive(Serialize, Deserialize)]
struct Saved {
    /// Each branch, as a link to its furthest position and the point at which it forked from its parent.
    branches: Vec<(Fields, Option<ForkPoint>)>,
    current: u32,
    turn: u64,
    actions: u32,
    speed: u64,
    /// Ignored. The encoding is positional, so the slot must stay.
    unused: bool,
    left: Vec<(String, String)>,
}

impl Saved {
    /// Moves the session of a protocol that was a sandbox program to its compiled scene.
    fn convert_protocol(&mut self) {
        if self.left.iter().any(|(key, _)| key == OPEN_PROTOCOL) {
            compiled::convert_branches(self.branches.iter_mut().map(|it| &mut it.0).collect());
        }
    }
}

/// The point at which a branch forked, as (parent index, turn, number of earlier actions).
type ForkPoint = (u32, u64, u32);

/// Serialises the model's session as text.
pub fn save(model: &Model) -> String {
    let model = model.session();
    if let Some(task) = protocol_task::open(model) {
        return task.earlier_session.clone();
    }
    let view = model.view.clone();
    let branch = |(id, branch): (BranchId, &Branch)| {
        let mut spec = model.session.spec().clone();
        // Cannot fail, because the branch's settings were valid when it was created.
        let _ = spec.set(branch.settings.clone());
        spec.tape = branch.tape.clone();
        // Other branches get the default view, since they may lack nodes that the current view refers to.
        let view = if id == model.history().current() { view.clone() } else { view::view_of(model.scene()) };
        let link = Link { spec, position: branch.furthest, view, format: FORMAT, hash: String::new() };
        let parent = branch.parent.map(|(parent, at)| (parent.0, at.turn, at.actions as u32));
        let mut fields = Fields::of(&link);
        // The text is stored only once, with the first branch.
        if id.0 > 0 && link.spec.text().is_some() {
            fields.scene.clear();
        }
        (fields, parent)
    };
    // If a seek or playback is in progress, save its destination.
    let position = match &model.pace {
        Pace::Towards(journey) => journey.to,
        Pace::Planned(playing) => playing.to(),
        Pace::Still | Pace::Playing(_) | Pace::Until(_) => model.position(),
    };
    let mut saved = Saved {
        branches: model.history().branches().map(branch).collect(),
        current: model.history().current().0,
        turn: position.turn,
        actions: position.actions as u32,
        speed: model.speed.0.0,
        unused: false,
        left: model.saved_sessions.clone().into_iter().collect(),
    };
    saved.left.extend(model.run_heading().map(|it| (OPEN_PROTOCOL.to_owned(), it.id.to_owned())));
    if !address::title(model).is_empty() {
        saved.left.push((TITLE.to_owned(), address::title(model).to_owned()));
    }
    // After a reload, a survived run would count as the learner's own, and the next search would keep its
    // dials.
    let (spec, view) = match survived::replaced(model) {
        Some((spec, position, view)) => {
            let link = Link {
                spec: spec.clone(),
                position,
                view: view.clone(),
                format: FORMAT,
                hash: String::new(),
            };
            (saved.branches, saved.current) = (vec![(Fields::of(&link), None)], 0);
            (saved.turn, saved.actions) = (position.turn, position.actions as u32);
            (spec, view)
        }
        None => {
            saved.left.extend(undo::stored::write(model).map(|text| (UNDO.to_owned(), text)));
            (model.session.spec(), &view)
        }
    };
    format!("{PREFIX}{}", STANDARD_NO_PAD.encode(pack_with_view::<_, i64>(&saved, view, spec)))
}

/// Restores a model from a saved session.
///
/// # Errors
/// Fails with a reason if `text` is not a valid saved session.
pub fn restore(text: &str) -> Result<Model, BadSession> {
    restore_with(text, |_, _| {})
}

/// Like [`restore`], but uses the parameter defaults of the first release. The caller must know that the
/// session is that old, because `text` does not record it.
///
/// # Errors
/// See [`restore`].
pub fn restore_first_release(text: &str) -> Result<Model, BadSession> {
    let mut model = restore_with(text, apply_first_defaults)?;
    for text in model.saved_sessions.values_mut() {
        if let Ok(left) = restore_with(text, apply_first_defaults) {
            *text = save(&left);
        }
    }
    Ok(model)
}

/// Returns the sandbox program that a saved session runs, without running it.
pub fn saved_program(text: &str) -> Option<String> {
    let (mut saved, _) = unpack_with_view::<Saved, i64>(&decode(text).ok()?).ok()?;
    saved.convert_protocol();
    let (fields, _) = saved.branches.into_iter().next()?;
    fields.check().ok()?.spec.program().map(str::to_owned)
}

/// Returns whether a saved session runs an algorithm, whose language must load before it is restored.
pub fn has_saved_algorithm(text: &str) -> bool {
    let saved = decode(text).ok().and_then(|bytes| unpack_with_view::<Saved, i64>(&bytes).ok());
    let first = saved.and_then(|(saved, _)| saved.branches.into_iter().next());
    first.is_some_and(|(fields, _)| fields.scene.split('\n').next() == Some(algorithm::ID))
}

fn decode(text: &str) -> Result<Vec<u8>, BadSession> {
    let bad = |why: &str| BadSession(why.to_owned());
    let body = text.strip_prefix(PREFIX).ok_or_else(|| bad(say!("saved.it-is-not-a")))?;
    STANDARD_NO_PAD.decode(body).map_err(|_| bad(say!("saved.it-has-characters-that")))
}

fn restore_with(text: &str, apply_defaults: fn(&mut RunSpec, &mut View)) -> Result<Model, BadSession> {
    let bad = |why: &str| BadSession(why.to_owned());
    let (mut saved, further) = unpack_with_view::<Saved, i64>(&decode(text)?).map_err(BadSession::from)?;
    saved.convert_protocol();
    let mut branches = Vec::new();
    let mut links = Vec::new();
    let first = saved.branches.first().map(|(fields, _)| fields.scene.clone()).unwrap_or_default();
    for (mut fields, parent) in saved.branches {
        if fields.scene.is_empty() {
            fields.scene.clone_from(&first);
        }
        let mut link = fields.check().map_err(BadSession::from)?;
        apply_defaults(&mut link.spec, &mut link.view);
        branches.push(Branch {
            settings: link.spec.settings().clone(),
            tape: link.spec.tape.clone(),
            parent: parent
                .map(|(id, turn, actions)| (BranchId(id), Position { turn, actions: actions as usize })),
            furthest: link.position,
        });
        links.push(link);
    }
    let history = History::of(branches, BranchId(saved.current))
        .ok_or_else(|| bad(say!("saved.its-branches-do-not")))?;
    let mut link =
        links.into_iter().nth(saved.current as usize).ok_or_else(|| bad(say!("saved.it-has-no-branch")))?;
    let mut view = link.view;
    further.check(&mut view, &mut link.spec).map_err(BadSession::from)?;
    apply_defaults(&mut link.spec, &mut view);
    let mut model = Model::with(Session::with_history(link.spec, history), view);
    model.speed = crate::Speed(Duration(saved.speed));
    model.saved_sessions = map_of(saved.left);
    model.go(Position { turn: saved.turn, actions: saved.actions as usize }, SeekReason::Session);
    // If the protocol has been removed or has another program now, the session opens as a plain run.
    if let Some(open) = model.saved_sessions.remove(OPEN_PROTOCOL).and_then(|id| protocols::load(&id).ok())
        && protocol::is_run_of(&open, model.session.spec())
    {
        protocol::attach(&mut model, open);
    } else {
        protocol::attach_own_work(&mut model);
    }
    let title = model.saved_sessions.remove(TITLE).unwrap_or_default();
    address::set_title(&mut model, &title);
    // The run is worth more than its earlier versions, so it opens even if they cannot be read.
    let changes = model.saved_sessions.remove(UNDO).and_then(|text| undo::stored::read(&text, &first));
    model.undo = changes.unwrap_or_default();
    Ok(model)
}
