//! Notices, which consist of one sentence about what happened and an optional action.

use lightcone_app::Dialog;
use lightcone_app::shell::Screen;

use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::storage;
use crate::kit::words::say;
use crate::shell::host::{Host, Request};

/// Returns a view of the warning that work is not being saved, because storage is blocked or full.
/// `has_ways_out` allows buttons for backing up or sharing the work instead. Every screen shows this warning.
/// The exercise dialog repeats it, because it covers the screen.
pub(crate) fn unstored(host: Host, has_ways_out: bool) -> impl Fn() -> Vec<El> {
    // Do not warn when embedded, because many browsers block storage in all cross-site iframes.
    let is_blocked = storage::is_blocked() && !host.is_embedded;
    let is_dismissed = RwSignal::new(false);
    let is_shown = Memo::new(move || (is_blocked || storage::is_full()) && !is_dismissed.get());
    move || {
        if !is_shown.get() {
            return Vec::new();
        }
        let screen = untrack(|| host.screen());
        let is_drawing = matches!(screen, Screen::Draw { .. });
        let has_ways = has_ways_out
            && !host.is_embedded
            && !is_drawing
            && !matches!(screen, Screen::Practice(_) | Screen::Exam(_) | Screen::Step(_));
        let says = match (is_blocked, has_ways) {
            (true, _) => say!("notices.your-browser-does-not"),
            (false, true) => say!("notices.your-browsers-storage-is"),
            (false, false) => say!("notices.full"),
        };
        let says = [says, if is_drawing { say!("notices.export-figure") } else { "" }].join(" ");
        let open = |dialog: Dialog, label| {
            button("", move || host.request(Request::Dialog(dialog.clone()))).text(label)
        };
        let ways = has_ways.then(|| {
            let ways =
                [open(Dialog::HandIn, say!("backup.save")), open(Dialog::Share, say!("notices.share"))];
            el("div").class("row").children(ways)
        });
        let notice = notice(says.trim_end(), true, ways, move || is_dismissed.set(true));
        vec![notice.class("notice warns is-unstored").attr("role", "alert")]
    }
}

/// Builds a notice with a message, an optional action and a dismiss button.
pub(crate) fn notice(says: &str, warns: bool, way_out: Option<El>, dismiss: impl Fn() + 'static) -> El {
    el("div")
        .class(if warns { "notice warns" } else { "notice" })
        .attr("role", "status")
        .child(el("p").text(says))
        .maybe(way_out)
        .child(button("quiet", dismiss).text(say!("notices.dismiss")))
}
