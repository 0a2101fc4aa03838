//! The worker that judges learners' code for the page: a module of its own, fetched at first use.
//!
//! For the sandbox the page makes a second instance on its own thread. That one has no JavaScript glue, so its exports
//! take and give numbers only.

#[cfg(target_arch = "wasm32")]
mod sandbox {
    use std::cell::RefCell;

    use wasm_bindgen::prelude::wasm_bindgen;

    thread_local! {
        /// Holds a text, a request or an answer.
        static BUFFER: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
        /// The text that requests are about.
        static TEXT: RefCell<String> = const { RefCell::new(String::new()) };
    }

    /// Gives the buffer this length, and returns its address.
    #[wasm_bindgen]
    pub fn sandbox_buffer(length: usize) -> usize {
        BUFFER.with_borrow_mut(|buffer| {
            buffer.resize(length, 0);
            buffer.as_mut_ptr().expose_provenance()
        })
    }

    /// Takes the buffer as the text of the following requests.
    #[wasm_bindgen]
    pub fn sandbox_text() {
        TEXT.set(BUFFER.with_borrow(|buffer| String::from_utf8_lossy(buffer).into_owned()));
    }

    /// Answers the request in the buffer, and returns the answer's length.
    #[wasm_bindgen]
    pub fn sandbox_answer() -> usize {
        BUFFER.with_borrow_mut(|buffer| {
            *buffer = TEXT.with_borrow(|text| lightcone_judge::sandbox::answer(text, buffer));
            buffer.len()
        })
    }
}

fn main() {
    #[cfg(target_arch = "wasm32")]
    lightcone_workers::listen(|message| {
        use lightcone_judge::{Answer, Ask};

        // The two catalogues of a translation, which need no answer.
        if js_sys::Array::is_array(&message) {
            let file = |place| js_sys::Array::from(&message).get(place).as_string().unwrap_or_default();
            return lightcone_words::install_translation(&file(0), &file(1));
        }
        // A sandbox program. The page only needs to know that reading it ends.
        if let Some(text) = wasm_bindgen::JsCast::dyn_ref::<js_sys::Uint8Array>(&message) {
            let _ = lightcone_judge::sandbox::check(&String::from_utf8_lossy(&text.to_vec()));
            return lightcone_workers::reply(&wasm_bindgen::module());
        }
        let asked: Option<Ask> = message.as_string().and_then(|asked| serde_json::from_str(&asked).ok());
        let answer = asked.as_ref().map_or(Answer::Unknown, lightcone_judge::answer);
        lightcone_workers::reply(&serde_json::to_string(&answer).unwrap_or_default().into());
    });
}
