//! Tests that prose, closing lines and unusual spellings do not change what a log is taken to say.

use lightcone_formats::Execution;

use super::only;

/// Returns each event's host and causes, which is all that a misreading could change.
fn graph(read: &Execution) -> Vec<(String, Vec<u32>)> {
    let trace = &read.trace;
    let causes = |event| trace.causes(event).map(|cause| cause.0).collect();
    trace.events().map(|event| (trace.name(trace.node(event)).to_owned(), causes(event))).collect()
}

#[test]
fn prose_does_not_become_a_host() {
    for payload in ["{\"id\":N}", "{\"id\":N,\"size\":3}", "{seq=N}"] {
        let hops = [("kiwi", "lime", "7"), ("lime", "plum", "8"), ("plum", "kiwi", "9")];
        let hops = hops.map(|(from, to, id)| {
            let payload = payload.replace('N', id);
            format!("{from} sent {payload} to {to}\n{to} received {payload} from {from}\n")
        });
        let plain = only(&hops.concat());
        assert_eq!((plain.trace.nodes(), plain.trace.messages()), (3, 3), "{payload}");
        for log in [
            format!("Booting\n{}", hops.concat()),
            format!("Starting 3 nodes now\n{}All done\n", hops.concat()),
            format!("Booting\n{}Ready\n{}{}", hops[0], hops[1], hops[2]),
            hops.clone().map(|hop| format!("Waiting\n{hop}")).concat(),
        ] {
            let read = only(&log);
            assert_eq!((graph(&read), read.remarks.error_count()), (graph(&plain), 0), "{log}");
            assert!(read.remarks.unread.count > 0, "{log}");
        }
    }
}

#[test]
fn a_heading_still_names_the_host_of_the_clocks_below_it() {
    for log in [
        "ash\nsend {\"ash\":1}\nlocal {\"ash\":2}\nelm\nlocal {\"elm\":1}\nreceive {\"ash\":1,\"elm\":2}\n",
        "ash\nsend [1,0]\nlocal [2,0]\nelm\nlocal [0,1]\nreceive [1,2]\n",
    ] {
        let read = only(log);
        assert_eq!((read.trace.names().join(" ").as_str(), read.trace.messages()), ("ash elm", 1), "{log}");
    }
}

#[test]
fn lines_that_restate_a_clock_do_not_spoil_a_log_with_two_clocks_per_event() {
    let events = [
        ("ash", "send", [0, 0], [1, 0]),
        ("elm", "local", [0, 0], [0, 1]),
        ("elm", "receive", [0, 1], [1, 2]),
        ("elm", "send", [1, 2], [1, 3]),
        ("ash", "local", [1, 0], [2, 0]),
        ("ash", "receive", [2, 0], [3, 3]),
    ];
    let list: fn([u32; 2]) -> String = |[ash, elm]| format!("[{ash},{elm}]");
    let map: fn([u32; 2]) -> String = |[ash, elm]| format!("{{\"ash\":{ash},\"elm\":{elm}}}");
    for clock in [list, map] {
        let single =
            events.map(|(host, what, _, after)| format!("node {host}: {what}, clock {}\n", clock(after)));
        let expected = graph(&only(&single.concat()));
        for (pair, closing) in [
            ("OLD -> NEW", "node HOST: done, clock NEW"),
            ("OLD -> NEW", "Last value: HOST NEW"),
            ("OLD -> NEW", "After all messages were sent, HOST ends at NEW"),
            ("NEW (was OLD)", "node HOST: done, clock NEW"),
        ] {
            let mut log = String::new();
            for (host, what, before, after) in events {
                let pair = pair.replace("OLD", &clock(before)).replace("NEW", &clock(after));
                log += &format!("node {host}: {what}, clock {}\n", pair.replace(['(', ')'], ""));
            }
            for (host, last) in [("ash", [3, 3]), ("elm", [1, 3])] {
                log += &format!("{}\n", closing.replace("HOST", host).replace("NEW", &clock(last)));
            }
            let read = only(&log);
            assert_eq!(graph(&read), expected, "{log}");
            assert_eq!((read.remarks.error_count(), read.remarks.unread.count), (0, 2), "{log}");
        }
    }
}

/// Returns a log of a request and its reply, in which `line` places each event's text and time.
fn exchange(line: &str, times: [u32; 4]) -> String {
    let events = [
        "ash sends m1 to elm",
        "elm receives m1 from ash",
        "elm sends m2 to ash",
        "ash receives m2 from elm",
    ];
    let written = |(event, time): (&str, u32)| {
        let (host, what) = event.split_once(' ').unwrap();
        line.replace("HOST", host).replace("WHAT", what).replace('#', &time.to_string()) + "\n"
    };
    events.into_iter().zip(times).map(written).collect()
}

#[test]
fn a_lamport_time_that_falls_along_a_message_is_an_error_or_a_warning() {
    for (line, is_error) in [
        ("HOST WHAT, Lamport time #", true),
        ("HOST WHAT (Lamport clock is #)", true),
        ("HOST WHAT at logical time #.", true),
        ("[lamport #] HOST WHAT", true),
        (r#"{"host":"HOST","text":"WHAT, Lamport timestamp #"}"#, true),
        ("# HOST WHAT", false),
        ("[#] HOST WHAT", false),
        ("#: HOST WHAT", false),
        ("HOST # WHAT", false),
        ("HOST WHAT at time #", false),
        ("HOST WHAT, clock #", false),
        ("HOST WHAT with Lamport time #", false),
        ("HOST WHAT (#)", false),
        ("t=# HOST WHAT", false),
        (r#"{"host":"HOST","text":"WHAT","tick":#}"#, false),
    ] {
        let right = only(&exchange(line, [1, 2, 3, 4]));
        assert_eq!((right.remarks.error_count(), right.remarks.gaps.count), (0, 0), "{line}");
        let wrong = only(&exchange(line, [4, 2, 3, 5]));
        assert_eq!((wrong.trace.nodes(), wrong.trace.messages()), (2, 2), "{line}");
        let warnings = wrong.remarks.gaps.lines.iter();
        let warned =
            warnings.filter(|(line, why)| *line == 2 && why.as_ref().unwrap().contains("not checked"));
        let expected = (usize::from(is_error), usize::from(!is_error));
        assert_eq!((wrong.remarks.error_count(), warned.count()), expected, "{line}");
    }
}

#[test]
fn a_number_that_travels_with_the_message_is_no_lamport_time() {
    for line in ["HOST WHAT, value #", "HOST WHAT with Lamport time #"] {
        let read = only(&exchange(line, [1, 1, 3, 3]));
        assert_eq!((read.remarks.error_count(), read.remarks.gaps.count), (0, 0), "{line}");
    }
}

#[test]
fn a_history_without_times_places_each_read_after_its_write() {
    // Each case gives a read and its write, as a process and a position among that process's operations.
    for (history, write, read) in [
        ("Ann: W(k)5 W(k)6\nBen:              R(k)6", ("Ann", 2), ("Ben", 1)),
        ("Ben: R(k)6\nAnn: W(k)6", ("Ann", 1), ("Ben", 1)),
        ("Cy: R(y)1\nBen: R(x)2 W(y)1\nAnn: W(x)1 W(x)2", ("Ben", 2), ("Cy", 1)),
    ] {
        let trace = only(history).trace;
        let time = |name: &str, count: u32| {
            let event = trace
                .events()
                .find(|it| (trace.name(trace.node(*it)), trace.own_count(*it)) == (name, count));
            trace.at(event.expect(history))
        };
        assert!(time(write.0, 2 * write.1) < time(read.0, 2 * read.1 - 1), "{history}");
    }
    // No such order exists here, but every operation is still placed.
    assert_eq!(only("Ann: R(x)1 W(y)1\nBen: R(y)1 W(x)1 R(z)7").trace.len(), 10);
}
