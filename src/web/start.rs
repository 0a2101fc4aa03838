//! Puts the page together from its floors. Only here do the shell and the screens get what the session shows.

use crate::kit::el::{self, el};
use crate::kit::frame;
use crate::screens;
use crate::session::browser::host_page::{commands, fields};
use crate::session::pictures::menus::Menus;
use crate::session::{dialogs, root, views};
use crate::shell::host::Host;
use crate::shell::start::{self, Visit};
use crate::shell::{embed, host_page, navigation, theme};

/// Finds what was left last time, and puts the page into the document.
pub async fn mount() {
    let restored = root::restore(Visit::begin().await).await;
    start::run(move || {
        let host = Host::new(restored.screen());
        let page = root::open(host, restored);
        navigation::watch(host);
        theme::follow(host.theme);
        screens::follow_title(host, move |screen| views::title(page, screen));
        let menus = Menus::new(page);
        let skip = root::skip_link(page);
        let screen = screens::view(
            host,
            move |screen| views::view(page, menus, screen),
            move |frame| views::with_notices(page, frame),
        );
        let over = el("div").class("over").child(embed::dialog(host.embedding));
        el::mount(&[skip, screen, over.children(dialogs::dialogs(page)).children(menus.view())]);
        if frame::is_framed() {
            commands::watch(page);
            host_page::watch(host, fields(page));
        }
        root::run(page);
    });
}
