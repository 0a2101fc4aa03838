//! The terminal's diagram of an algorithm's run, which has the messages' fields and marks each violation.

use lightcone_app::{View, figure};
use lightcone_course::protocols::Protocol;
use lightcone_course::scenes::{RunSpec, Verdict};
use lightcone_diagram::words::what_happened;
use lightcone_engine::sim::{Engine, EventKind};

pub(super) fn diagram(protocol: &Protocol, run: &RunSpec, engine: &Engine, view: &View) -> String {
    let (trace, properties) = (engine.trace(), protocol.properties(run, engine, false));
    figure::described_text(engine, view, &|event| {
        let (label, mut text) = (trace.spoken_label(event), what_happened(trace, event));
        if trace.kind(event) == EventKind::Decide {
            text = format!("announces “{label}”");
        } else if let Some(message) = trace.message(event) {
            let is_receipt = trace.kind(event) == EventKind::Receive;
            let payload = is_receipt.then(|| trace.received_payload(event)).flatten();
            if let Some(chip) = engine.chip(message, payload.unwrap_or_else(|| trace.payload(message))) {
                text = text.replacen(&format!("“{label}”"), &format!("“{}”", chip.text), 1);
            }
        }
        for property in properties.iter().filter(|it| it.verdict == Verdict::Broken(Some(event))) {
            text += &format!(" ({event}, violates {})", property.name);
        }
        text
    })
}
