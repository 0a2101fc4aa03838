//! Checks the layout of the `debris` picture for every combination of faults, and for each single fault with
//! a rescue, a partition and each clock.

use std::collections::BTreeSet;

use lightcone_app::Model;
use lightcone_app::lab::debris;
use lightcone_course::scenes::debris::harness::Clock;
use lightcone_course::scenes::debris::run::{Run, fallacies};
use lightcone_diagram::{Theme, Tone, svg};

use super::{PHONE, caption, with};
use crate::players::flaws::{Flaw, Found, flaws};
use crate::players::pictures::texts;
use crate::seeds::is_extended;

/// The picture size in a 1366 × 657 window.
const WIDE: (f64, f64) = (960.0, 440.0);

fn look(model: &Model, case: &str, all: &mut BTreeSet<String>) {
    let (picture, sentence) = (debris::picture(model).expect("a picture"), caption(model).headline);
    let labels = picture.arrows.iter().flat_map(|arrow| &arrow.labels);
    let labels = labels.chain(picture.walls.iter().map(|wall| &wall.label));
    let named = Vec::from_iter(labels.filter(|it| it.tone == Tone::Lost && sentence.contains(&it.text)));
    for (size, name) in [(WIDE, "wide"), (PHONE, "phone")] {
        let drawing = picture.clone().lay_out(size).draw().drawing();
        let (mut found, written) = (flaws(&drawing), texts(&drawing, "label"));
        let unsaid = named.iter().filter(|label| written.iter().all(|(text, _)| *text != label.text));
        found.extend(unsaid.map(|label| Found(Flaw::Unsaid, format!("“{}”", label.text))));
        if let Ok(folder) = std::env::var("LIGHTCONE_PICTURES") {
            let file = format!("{folder}/debris-{}-{name}.svg", case.replace(", ", "-"));
            std::fs::write(file, svg::write(&drawing, Theme::Light)).expect("the folder is there");
        }
        all.extend(found.iter().map(|flaw| format!("debris/{case}, {name}: {flaw}")));
    }
}

#[test]
#[ignore = "slow"]
fn diagram_has_no_layout_defects_under_any_combination_of_faults() {
    let mut all = BTreeSet::new();
    for bits in (0..256_u32).filter(|bits| is_extended() || bits.count_ones() <= 1 || bits.is_multiple_of(5))
    {
        let faults =
            Vec::from_iter(fallacies().enumerate().filter(|(nth, _)| bits >> nth & 1 == 1).map(|it| it.1));
        let (mut model, case) = (with(&faults), if bits == 0 { "none".to_owned() } else { faults.join("+") });
        look(&model, &case, &mut all);
        if faults.len() > 1 {
            continue;
        }
        for clock in Clock::ALL {
            debris::choose_clock(&mut model, Some(clock));
            look(&model, &format!("{case}, {clock:?}"), &mut all);
        }
        let (mut parted, mut rescued) = (with(&faults), with(&faults));
        debris::toggle_partition(&mut parted);
        look(&parted, &format!("{case}, partition"), &mut all);
        let rescue = Run::of(rescued.spec()).and_then(|run| run.rescue());
        rescue.iter().flat_map(|plan| &plan.messages).for_each(|it| debris::add(&mut rescued, *it));
        look(&rescued, &format!("{case}, rescued"), &mut all);
    }
    assert!(all.is_empty(), "{all:#?}");
}
