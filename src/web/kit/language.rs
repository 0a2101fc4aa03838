//! Chooses the page's language and loads its translation from `languages/CODE/` beside the page.

use std::cell::OnceCell;

use crate::kit::prelude::*;
use crate::kit::texts;
use crate::kit::words::say;

/// The language of the source, for which nothing is loaded.
const ENGLISH: &str = "en";

struct Language {
    folder: String,
    /// The English catalogue and the translated one.
    catalogues: [String; 2],
}

thread_local! {
    static LANGUAGE: OnceCell<Language> = const { OnceCell::new() };
}

/// Loads the language of `?lang=CODE`, or else of `<html lang>`. If that fails the page stays English, and this returns the notice.
pub async fn load() -> Option<String> {
    let root = document().document_element()?;
    let query = window().location().search().unwrap_or_default();
    let asked = query.split(['?', '&']).find_map(|pair| pair.strip_prefix("lang=")).map(str::to_owned);
    let code = asked.or_else(|| root.get_attribute("lang")).filter(|code| !code.is_empty())?;
    let loaded = if code == ENGLISH { Ok(()) } else { install(&code).await };
    let _ = root.set_attribute("lang", if loaded.is_ok() { &code } else { ENGLISH });
    loaded.err().map(|why| say!("language.failed", why))
}

async fn install(code: &str) -> Result<(), String> {
    // It becomes part of a path.
    if code.len() > 35 || !code.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-') {
        return Err(say!("language.bad-code").to_owned());
    }
    let folder = format!("languages/{code}/");
    let place = format!("{folder}words.txt");
    let translated = texts::fetch(&place).await?;
    // Some servers answer with the page for any file that they lack.
    if translated.trim_start().starts_with('<') {
        return Err(say!("language.absent", place));
    }
    let english = texts::fetch("languages/en/words.txt").await?;
    lightcone_words::install_translation(&english, &translated);
    let _ = LANGUAGE.with(|language| language.set(Language { folder, catalogues: [english, translated] }));
    Ok(())
}

/// The folder of the translation in use, with its `/`.
pub fn folder() -> Option<String> {
    LANGUAGE.with(|language| Some(language.get()?.folder.clone()))
}

/// The English catalogue and the translated one, for a worker. `None` in English.
pub fn catalogues() -> Option<js_sys::Array> {
    LANGUAGE.with(|language| {
        let [english, translated] = &language.get()?.catalogues;
        Some(js_sys::Array::of2(&english.into(), &translated.into()))
    })
}
