//! Starts and cancels *Find a failure*, and reads its state. None of this needs the code of the search.

use lightcone_words::say;

use crate::state::lab::search::{Report, Request};
use crate::{Model, Panel};

/// Returns whether the open run can be searched, which a task and a drawing cannot.
pub fn is_offered(model: &Model) -> bool {
    let features = model.features();
    features.has_rules && !features.is_task
}

/// Asks for a run in which the property with this ID fails, or any property for `None`.
pub fn start(model: &mut Model, property: Option<&str>) {
    if !is_offered(model) {
        return;
    }
    if model.program().is_some() {
        return model.notice(say!("find.former-program").to_owned());
    }
    model.finish_rerun();
    // These would hide the search and its result.
    model.page.set(Panel::Table, false);
    model.page.set(Panel::Measures, false);
    let revision = model.revision();
    if let Some(open) = &mut model.protocol {
        let property = open.protocol.property_names().iter().position(|it| Some(it.1.as_str()) == property);
        (open.search, open.search_report) = (Some(Request { revision, property }), None);
    }
}

/// Cancels the search, or dismisses its report.
pub fn close(model: &mut Model) {
    if let Some(open) = &mut model.protocol {
        (open.search, open.search_report) = (None, None);
    }
}

/// Returns the search that the user is waiting for, if any. Any change of the run cancels it.
pub fn pending(model: &Model) -> Option<Request> {
    model.protocol.as_ref()?.search.filter(|it| it.revision == model.revision())
}

/// Returns the report of the last search, while the run that it describes is open.
pub fn report(model: &Model) -> Option<&Report> {
    model.protocol.as_ref()?.search_report.as_ref().filter(|it| model.session.is_run_of(&it.run))
}
