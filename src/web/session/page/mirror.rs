//! Signals that mirror values of the model.
//!
//! Unlike a [`crate::kit::memo::Memo`], a mirror is up to date as soon as a message was sent, so a listener can read it at once.
//! Components only read a mirror, and change its value by a message. A value that is set directly stays until the model's changes.

use std::cell::RefCell;

use lightcone_app::{Model, PageMsg};

use crate::kit::prelude::*;

type Update = Box<dyn Fn(&Model)>;
type Renew = Box<dyn Fn(&PageMsg)>;

/// The writing ends of all mirrors.
#[derive(Default)]
pub struct Mirrors {
    updates: Vec<Update>,
    renewals: Vec<Renew>,
}

impl Mirrors {
    /// A signal that notifies its readers when the value differs.
    pub fn add<T: PartialEq + Send + Sync + 'static>(
        &mut self,
        model: &Model,
        of: fn(&Model) -> T,
    ) -> RwSignal<T> {
        self.add_renewed(model, of, |_| false)
    }

    /// A signal that also notifies them after certain messages.
    pub fn add_renewed<T: PartialEq + Send + Sync + 'static>(
        &mut self,
        model: &Model,
        of: fn(&Model) -> T,
        is_renewed_by: fn(&PageMsg) -> bool,
    ) -> RwSignal<T> {
        let signal = RwSignal::new(of(model));
        self.feed(signal, model, of);
        self.renewals.push(Box::new(move |msg| {
            if is_renewed_by(msg) {
                signal.notify();
            }
        }));
        signal
    }

    /// Makes a mirror of a signal that exists already.
    pub fn feed<T: PartialEq + Send + Sync + 'static>(
        &mut self,
        signal: RwSignal<T>,
        model: &Model,
        of: fn(&Model) -> T,
    ) {
        let mirrored = RefCell::new(of(model));
        signal.set(of(model));
        self.updates.push(Box::new(move |model| {
            let now = of(model);
            if *mirrored.borrow() != now {
                mirrored.replace(of(model));
                signal.set(now);
            }
        }));
    }

    /// Brings all signals up to date.
    pub fn update(&self, model: &Model) {
        self.updates.iter().for_each(|update| update(model));
    }

    /// Notifies the readers of the signals that a message renews.
    pub fn renew(&self, msg: &PageMsg) {
        self.renewals.iter().for_each(|renew| renew(msg));
    }
}
