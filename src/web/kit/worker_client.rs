//! The page's end of a web worker: starts it, listens to it, and ends it when dropped.

use std::cell::RefCell;

use js_sys::{Function, Promise};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{ErrorEvent, Event, MessageEvent, Worker, WorkerOptions, WorkerType};

use crate::kit::{loader, texts};

/// Why a worker gives no answer.
#[derive(Clone, Copy, Debug)]
pub enum Loss {
    /// Its script ran and failed.
    Stopped,
    /// Its script did not load.
    Absent,
}

type Listener = Closure<dyn Fn(Event)>;

/// A running worker.
pub struct WorkerClient {
    worker: Worker,
    listener: RefCell<Option<Listener>>,
}

impl WorkerClient {
    /// Starts a module beside the page under a name, which may be empty; `None` where the browser refuses.
    pub fn start(script: &str, name: &str) -> Option<Self> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        options.set_name(name);
        let worker = Worker::new_with_options(&format!("./{script}{}", texts::build()), &options).ok()?;
        Some(Self { worker, listener: RefCell::new(None) })
    }

    /// Passes all messages and errors to `hear`, in place of the former listener.
    pub fn listen(&self, hear: impl Fn(Result<JsValue, Loss>) + 'static) {
        let listener = Listener::new(move |event: Event| {
            if let Some(message) = event.dyn_ref::<MessageEvent>() {
                return hear(Ok(message.data()));
            }
            // The page reports it, so the console need not.
            event.prevent_default();
            loader::check_build();
            hear(Err(if event.is_instance_of::<ErrorEvent>() { Loss::Stopped } else { Loss::Absent }));
        });
        self.worker.set_onmessage(Some(listener.as_ref().unchecked_ref()));
        self.worker.set_onerror(Some(listener.as_ref().unchecked_ref()));
        self.listener.replace(Some(listener));
    }

    /// The promise of the next message. It is rejected with the text that `why` gives.
    pub fn next_message(&self, why: impl Fn(Loss) -> &'static str + Copy + 'static) -> Promise {
        Promise::new(&mut |done: Function, failed: Function| {
            self.listen(move |heard| {
                let _ = match heard {
                    Ok(message) => done.call1(&JsValue::NULL, &message),
                    Err(loss) => failed.call1(&JsValue::NULL, &why(loss).into()),
                };
            });
        })
    }

    /// Sends a message.
    pub fn post(&self, message: &JsValue) -> Result<(), JsValue> {
        self.worker.post_message(message)
    }

    /// Ends the worker. Nothing more is heard of it.
    pub fn terminate(&self) {
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

impl Drop for WorkerClient {
    fn drop(&mut self) {
        self.terminate();
    }
}
