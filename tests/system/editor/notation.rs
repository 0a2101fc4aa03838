//! Tests event names and cuts in the figure notation.

use lightcone_analysis::lettered::{self, Cut};
use lightcone_app::log_figure::{self, Form};
use lightcone_diagram::{Axis, Theme};
use lightcone_formats::notation;
use lightcone_import::{Text, packet_capture};

#[test]
fn event_names_and_cuts_from_the_source_appear_in_the_rendered_diagram() {
    let source = "cut none: a 0\na [x] -> b [\"<y>\"]: m\nb: works\ncut C: a 1, b 1";
    let trace = notation::read(source).unwrap().trace;
    assert_eq!(Vec::from_iter(trace.events().map(|event| lettered::name(&trace, event))), ["x", "<y>", ""]);
    let cut = |name: &str, count| Cut { name: name.into(), counts: vec![count; 2] };
    assert_eq!(lettered::cuts(&trace), [cut("none", 0), cut("C", 1)]);
    let svg = log_figure::svg("", &trace, &Form::new(800.0, Theme::Light, Axis::TrueTime));
    assert!([">x<", ">&lt;y&gt;<", ">C<", ">works<", ">m<"].iter().all(|text| svg.contains(text)), "{svg}");
    assert!(log_figure::text(&trace, Axis::TrueTime).ends_with("a 1, b 1\n"));
}

#[test]
fn text_that_only_resembles_a_cut_or_an_event_name_is_not_parsed_as_such() {
    let trace = notation::read("cut does: a 1\ncut: b 2\ncut -> b: a 1").unwrap().trace;
    assert!(trace.len() == 4 && !lettered::is_lettered(&trace));
    let trace = packet_capture::read(&Text::new("10:00:01.100 a -> b [SYN]\n10:00:01.200 b -> a [ACK]"))
        .unwrap()
        .trace;
    assert_eq!(trace.label(trace.events().next().unwrap()), "[SYN]");
}

#[test]
fn invalid_event_name_or_cut_is_reported_with_a_line_and_column() {
    for (last, column, advice) in [
        ("b [x]", 4, "another name"),
        ("b [y", 5, "in brackets"),
        ("b [y] begins work", 4, "not an event"),
        ("a -x b [y]", 6, "on the `receives` line"),
        ("cut C a 1", 7, "`cut C: P 2, Q 1`"),
        ("cut C: a 2", 8, "0 to 1"),
        ("cut C: z 1", 8, "one of a, b"),
        ("cut C: a 1, a 0", 13, "twice"),
    ] {
        let mistake = notation::read(&format!("a [x] -> b\n{last}")).expect_err(last).remove(0);
        assert!(
            (mistake.line, mistake.column) == (2, column) && mistake.says.contains(advice),
            "{last}: {mistake}"
        );
    }
}
