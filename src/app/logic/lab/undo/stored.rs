//! Stores the latest changes that *Undo* can revert as text, which a saved session carries.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use lightcone_course::scenes::Notes;
use lightcone_engine::base::TrueTime;
use serde::{Deserialize, Serialize};

use crate::logic::address::link::{Fields, NO_HASH, pack, unpack};
use crate::state::lab::undo::{ChangeKind, UndoEntry, UndoStack};
use crate::state::view::view_of;
use crate::{FORMAT, Link, Model};

/// Maximum number of changes that are stored. The session is saved after every change, so it must stay small.
const MAX_STORED: usize = 20;

/// The serialised form of an [`UndoEntry`]. The encoding is positional.
#[derive(Serialize, Deserialize)]
struct StoredEntry {
    lesson: String,
    /// The run and its position, without the scene and the program, which are the session's.
    run: Fields,
    instant: Option<TrueTime>,
    is_restart: bool,
    title: Option<String>,
}

/// Serialises the model's latest changes, back to the last edit of its program. Returns `None` if there are none.
pub(crate) fn write(model: &Model) -> Option<String> {
    let now = model.session.spec();
    let store = |entry: &UndoEntry| {
        let (spec, view) = (entry.run.clone(), view_of(now.scene));
        let link = Link { spec, position: entry.position, view, format: FORMAT, hash: NO_HASH.to_owned() };
        let mut run = Fields::of(&link);
        run.scene.clear();
        StoredEntry {
            lesson: entry.lesson.clone(),
            run,
            instant: entry.instant,
            is_restart: entry.kind == ChangeKind::Restart,
            title: entry.title.clone(),
        }
    };
    let latest =
        model.undo.entries.iter().rev().take(MAX_STORED).take_while(|it| it.run.has_same_source(now));
    let (stored, notes): (Vec<_>, Vec<Notes>) =
        latest.map(|entry| (store(entry), entry.run.notes().cloned().unwrap_or_default())).unzip();
    (!stored.is_empty()).then(|| STANDARD_NO_PAD.encode(pack(&(stored, notes))))
}

/// Reads the output of [`write()`]. `scene` is the field of that name in the session's own run. Returns `None` if the
/// text is damaged.
pub(crate) fn read(text: &str, scene: &str) -> Option<UndoStack> {
    let packed = STANDARD_NO_PAD.decode(text).ok()?;
    // Earlier releases stored no notes.
    let (stored, mut notes): (Vec<StoredEntry>, Vec<Notes>) =
        unpack(&packed).or_else(|_| unpack(&packed).map(|stored| (stored, Vec::new()))).ok()?;
    let mut entries = Vec::new();
    for StoredEntry { lesson, mut run, instant, is_restart, title } in stored.into_iter().rev() {
        scene.clone_into(&mut run.scene);
        let Link { mut spec, position, .. } = run.check().ok()?;
        spec.set_notes(notes.pop().unwrap_or_default());
        let kind = if is_restart { ChangeKind::Restart } else { ChangeKind::Edit };
        entries.push(UndoEntry { lesson, run: spec, position, instant, kind, title });
    }
    Some(UndoStack { entries, ..UndoStack::default() })
}
