//! Divides a variant's sections into pages, each with its number and a line for the name.
//!
//! Firefox and Safari print nothing in a page's margins, and no browser counts the pages of each variant apart.

use lightcone_app::paper::Print;

use crate::kit::el::{El, el};
use crate::kit::words::say;

/// The height that a page offers below its running head, in pixels: 243 mm, which fits Letter as well as A4.
const PAGE: i32 = 918;

/// Appends the pages to `sheet`, which must be rendered. `label` names the variant.
pub(super) fn append(sheet: &El, sections: Vec<El>, label: &str, print: Print) {
    // On a screen the sheet has another width than on paper.
    let ruler = el("div").class("room-page room-ruler").children(sections.iter().cloned());
    let _ = sheet.clone().child(ruler.clone());
    let (mut pages, mut room) = (Vec::<Vec<El>>::new(), 0);
    for section in sections {
        let height = section.raw().scroll_height();
        match pages.last_mut() {
            // The title never stands alone.
            Some(page) if height <= room || page.last().is_some_and(is_title) => page.push(section),
            _ => {
                pages.push(vec![section]);
                room = PAGE;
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
