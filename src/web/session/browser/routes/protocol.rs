//! The routes below `#home/PROTOCOL`, which open a classic protocol or a running drawing in the Lab.

use lightcone_app::lab::address::{self, OpenError};
use lightcone_app::lab::opening::saved_session;
use lightcone_app::lab::protocol::KEY_PREFIX;
use lightcone_app::route::{ProtocolRoute, Route};
use lightcone_app::{Dialog, Link, Msg, saved_program};
use lightcone_course::protocols;

use crate::kit::interpreter;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::lab::{opening, present};
use crate::session::lesson::guided;
use crate::session::page::Page;
use crate::shell::host::Request;

/// Returns the programs that the interpreter must admit before `route` can open: any former program of
/// the protocol that the route's link or the `saved` session still needs.
fn missing_programs(route: &ProtocolRoute, saved: Option<&str>) -> Vec<String> {
    let Some(heading) = protocols::heading(&route.id) else { return Vec::new() };
    let link = route.link().and_then(|text| Link::parse_of_protocol(&text).ok());
    let linked = link.and_then(|link| link.spec.program().map(str::to_owned));
    let mut programs = Vec::new();
    for text in [linked, saved.and_then(saved_program)].into_iter().flatten() {
        if heading.has_program(&text) && !interpreter::is_admitted(&text) {
            programs.push(text);
        }
    }
    programs
}

async fn admit(programs: &[String]) -> Result<(), String> {
    for text in programs {
        interpreter::admit(text).await?;
    }
    Ok(())
}

/// Loads the programs of the protocol that `route` names, if any, so that the route opens without waiting.
pub(crate) async fn admit_protocol(route: &Route) {
    if let Route::Protocol(route) = route {
        for text in missing_programs(route, None) {
            interpreter::admit_with_retries(&text).await;
        }
    }
}

/// Opens a protocol's route, first loading any former program that it needs.
pub(super) fn open(page: Page, route: ProtocolRoute) {
    let route = super::situation::up_to_date(route);
    let key = format!("{KEY_PREFIX}{}", route.id);
    let programs = page.read(|model| missing_programs(&route, saved_session(model, &key)));
    if programs.is_empty() {
        return show(page, &route);
    }
    let wait = page.host.begin_wait();
    interpreter::forget_failure();
    page.is_loading_protocol.set(true);
    wasm_bindgen_futures::spawn_local(async move {
        let admitted = admit(&programs).await;
        // The user may have gone elsewhere in the meantime.
        let is_wanted = page.host.end_wait(wait);
        if !page.host.is_waiting() {
            page.is_loading_protocol.set(false);
        }
        if is_wanted {
            match admitted {
                Ok(()) => show(page, &route),
                Err(why) => page.host.after_retry(why, Box::new(move || open(page, route))),
            }
        }
    });
}

fn show(page: Page, route: &ProtocolRoute) {
    if let Err(why) = address::check_with_link(route) {
        return refuse(page, why);
    }
    opening::leave_link(page);
    let mut opened = Ok(());
    page.change(|model| opened = address::open(model, route));
    guided::show(page, false);
    present::set(page, route.is_presented);
    window().scroll_to_with_x_and_y(0.0, 0.0);
    if let Err(why) = opened {
        refuse(page, why);
    }
}

fn refuse(page: Page, why: OpenError) {
    match why {
        OpenError::Invalid(why) => {
            let why = why.trim_end_matches('.');
            page.send(Msg::Dialog(Dialog::BadLink(say!("lab.protocol-failed", why))));
        }
        // The link gets an error, or opens as a plain run.
        OpenError::OtherLink(link) => page.host.request(Request::Route(Route::Link(link))),
    }
}
