//! The web worker that packages a teacher's course. It is a separate WebAssembly module, fetched on first
//! use.
//!
//! `www/maker.js` sends `[format, title, list, lessons, files]`, where the last two are arrays of
//! name-content pairs. The reply is the package's bytes or an error message.

fn main() {
    #[cfg(target_arch = "wasm32")]
    lightcone_workers::listen(|message| {
        use js_sys::{Array, Uint8Array};
        use lightcone_pack::files::Files;
        use lightcone_pack::{Course, Format, pack};
        use wasm_bindgen::JsValue;

        let asked = Array::from(&message);
        let text = |value: JsValue| value.as_string().unwrap_or_default();
        let pairs = |place| {
            let all = Array::from(&asked.get(place)).to_vec().into_iter();
            all.map(|pair| Array::from(&pair)).map(move |pair| (text(pair.get(0)), pair.get(1)))
        };
        let format = match text(asked.get(0)).as_str() {
            "html" => Format::Html,
            "scorm" => Format::Scorm,
            _ => Format::Zip,
        };
        let lessons = pairs(3).map(|(id, lesson)| (id, text(lesson))).collect();
        let course = Course { title: text(asked.get(1)), list: text(asked.get(2)), lessons };
        let site =
            Files(pairs(4).map(|(name, content)| (name, Uint8Array::new(&content).to_vec())).collect());
        let now = (js_sys::Date::now() / 1000.0) as u32;
        lightcone_workers::reply(&match pack(site, Some(&course), format, now, None) {
            Ok(bytes) => Uint8Array::from(bytes.as_slice()).into(),
            Err(why) => why.into(),
        });
    });
}
