//! Switches between scenes and protocols, each of which keeps its own saved session.

use lightcone_course::scenes::Scene;
use lightcone_words::say;

use super::{restore, save};
use crate::logic::address::link::NO_HASH;
use crate::logic::lab::protocol;
use crate::state::titles;
use crate::{FORMAT, Link, Model};

/// The key of a protocol's task, under which nothing is saved. No scene ID contains a slash.
const TASK_KEY: &str = "/task";

impl Model {
    /// Returns the key under which this session is saved when the user opens another.
    pub(crate) fn session_key(&self) -> String {
        match self.run_heading() {
            Some(_) if self.features().is_task => TASK_KEY.to_owned(),
            Some(heading) => [protocol::KEY_PREFIX, heading.id].concat(),
            None => self.scene().id.to_owned(),
        }
    }

    /// Adds the current session to the saved sessions.
    pub(crate) fn store_session(&mut self) {
        if self.features().is_task {
            return;
        }
        let others = std::mem::take(&mut self.saved_sessions);
        let own = save(self);
        self.saved_sessions = others;
        self.saved_sessions.insert(self.session_key(), own);
    }

    /// Saves the current session and switches to `scene`, restoring its saved session if there is one.
    pub(crate) fn resume(&mut self, scene: &'static Scene) {
        if self.features().is_task {
            // A task is a lesson's step, although it has the Lab's layout.
            self.lesson.show(true);
            self.show_instrument(None);
        }
        self.store_session();
        let kept = self.saved_sessions.remove(scene.id).and_then(|text| restore(&text).ok());
        let is_kept = kept.is_some();
        self.become_another(kept.unwrap_or_else(|| Self::new(scene)));
        if is_kept {
            self.announce(say!("update.is-as-you-left", title = titles::scene(self.scene())));
        }
    }
}

impl Model {
    /// Returns a link to the current run, position and view.
    pub fn link(&self) -> Link {
        Link { hash: self.session().trace().hash().short(), ..self.link_unhashed() }
    }

    /// Returns a link without the trace hash, which takes a pass over the whole trace to compute. The page
    /// saves one after each message, so that it can offer a link after a crash.
    pub fn link_unhashed(&self) -> Link {
        let session = self.session();
        Link {
            spec: session.spec(),
            position: session.position(),
            view: session.view.clone(),
            format: FORMAT,
            hash: NO_HASH.to_owned(),
        }
    }
}
