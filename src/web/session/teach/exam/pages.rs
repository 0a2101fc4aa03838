//! Splits an exam variant's sections into pages, each with a page number and a line for the student's name.
//!
//! CSS cannot do this: Firefox and Safari print nothing in the page margins, and no browser numbers each
//! variant's pages separately.

use lightcone_app::paper::Print;

use crate::kit::el::{El, el};
use crate::kit::words::say;

/// The usable page height below the running head, in pixels. It equals 243 mm, which fits both Letter and A4.
const PAGE_HEIGHT: i32 = 918;

/// Splits `sections` into pages and appends them to `sheet`, which must be rendered so that they can be
/// measured. `label` names the variant.
pub(super) fn append(sheet: &El, sections: Vec<El>, label: &str, print: Print) {
    // Measure at the paper's width, which differs from the sheet's width on screen.
    let ruler = el("div").class("room-page room-ruler").children(sections.iter().cloned());
    let _ = sheet.clone().child(ruler.clone());
    let (mut pages, mut room) = (Vec::<Vec<El>>::new(), 0);
    for section in sections {
        let height = section.raw().scroll_height();
        match pages.last_mut() {
            // Never leave the title alone on a page.
            Some(page) if height <= room || page.last().is_some_and(is_title) => page.push(section),
            _ => {
                pages.push(vec![section]);
                room = PAGE_HEIGHT;
            }
        }
        room -= height;
    }
    ruler.raw().remove();
    let all = pages.len();
    let _ = sheet.clone().children((1_usize..).zip(pages).map(|(n, sections)| {
        let name = (print != Print::Key).then(|| el("span").text(say!("paper.name")));
        let number = el("b").text(label).child(el("small").text(&say!("room.page", n, all)));
        el("div")
            .class("room-page")
            .child(el("p").class("paper-running").child(number).maybe(name))
            .children(sections)
    }));
}

fn is_title(section: &El) -> bool {
    section.raw().local_name() == "header"
}
