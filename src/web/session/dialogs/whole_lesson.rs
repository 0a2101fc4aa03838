//! The address of a lesson's own page, `learn/ID/`. The site's build lists those pages: see `src/pack/previews.rs`.

use crate::kit::language;
use crate::kit::prelude::*;
use crate::session::page::Page;
use crate::shell::address;
use crate::shell::library::dropped;

/// The address for the lesson on screen, if the site has a page about this very lesson. The pages are in English.
pub fn address(page: Page) -> Option<String> {
    let id = page
        .read(|model| (model.guide().is_shown && !model.guide().is_cluster()).then(|| model.lesson_id()))?;
    let listed = document().query_selector("meta[name=lightcone-learn]").ok()??.get_attribute("content")?;
    let is_there = listed.split(' ').any(|it| it == id) && dropped::text(id).is_none();
    let base = address::base();
    let (folder, _) = base.rsplit_once('/').filter(|_| is_there && language::folder().is_none())?;
    Some(format!("{folder}/learn/{id}/"))
}
