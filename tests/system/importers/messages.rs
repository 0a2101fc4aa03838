//! Tests how hosts and causal edges are inferred from free-form log lines that mention messages and causes by
//! name.

use super::only;

/// A log and its expected summary: the host of each event, the edges between hosts as `line>line`, and the
/// error count if there are errors.
type Case = (&'static str, &'static str);

pub(super) fn check(cases: &[Case]) {
    for (log, expected) in cases {
        let execution = only(log);
        let trace = &execution.trace;
        let line = |event| trace.line(event).unwrap_or_default();
        let mut events: Vec<_> = trace.events().map(|event| (line(event), event)).collect();
        events.sort_unstable();
        let hosts: Vec<&str> = events.iter().map(|(_, event)| trace.name(trace.node(*event))).collect();
        let arrows = events
            .iter()
            .flat_map(|&(to, event)| trace.causes_elsewhere(event).map(move |cause| (line(cause), to)));
        let mut arrows: Vec<(u32, u32)> = arrows.collect();
        arrows.sort_unstable();
        let arrows: Vec<String> = arrows.iter().map(|(from, to)| format!("{from}>{to}")).collect();
        let errors = match execution.remarks.error_count() {
            0 => String::new(),
            count => format!("; errors {count}"),
        };
        assert_eq!(format!("{}; {}{errors}", hosts.join(" "), arrows.join(" ")), *expected, "{log}");
    }
}

#[test]
fn hosts_are_detected_despite_logger_prefixes_and_suffixes() {
    check(&[
        (
            r#"2024/03/01 10:00:00 node.go:33: a sent m1
2024/03/01 10:00:00 node.go:39: b received m1
2024/03/01 10:00:00 node.go:33: b sent m2
2024/03/01 10:00:00 node.go:39: a received m2
"#,
            "a b b a; 1>2 3>4",
        ),
        (
            r#"I0301 10:00:00.000123 4000 node.cc:42] a sent m1
I0301 10:00:00.000223 4000 node.cc:47] b received m1
I0301 10:00:00.000323 4000 node.cc:42] b sent m2
I0301 10:00:00.000423 4000 node.cc:47] a received m2
"#,
            "a b b a; 1>2 3>4",
        ),
        (
            r#"2024-03-01 10:00:00.123 | INFO     | __main__:send:20 - a sent m1
2024-03-01 10:00:00.223 | INFO     | __main__:recv:30 - b received m1
2024-03-01 10:00:00.323 | INFO     | __main__:send:20 - b sent m2
2024-03-01 10:00:00.423 | INFO     | __main__:recv:30 - a received m2
"#,
            "a b b a; 1>2 3>4",
        ),
        (
            r#"INFO:root:a sent m1
INFO:root:b received m1
INFO:root:b sent m2
INFO:root:a received m2
"#,
            "a b b a; 1>2 3>4",
        ),
        (
            r#"node.go:33: a id=e1 start
node.go:34: a id=e2 parent=e1 work
node.go:33: b id=e3 parent=e2 work
"#,
            "a a b; 2>3",
        ),
        (
            r#"10:00:00 [pool-1-thread-1] INFO Node - n1 sent m1
10:00:00 [pool-1-thread-2] INFO Node - n2 received m1
10:00:00 [pool-1-thread-3] INFO Node - n2 sent m2
10:00:00 [pool-1-thread-1] INFO Node - n1 received m2
"#,
            "n1 n2 n2 n1; 1>2 3>4",
        ),
        (
            r#"P1 [leader] sends m1
P2 [follower] receives m1
P3 [follower] receives m1
P3 [follower] sends m2
P1 [leader] receives m2
"#,
            "P1 P2 P3 P3 P1; 1>2 1>3 4>5",
        ),
        (
            r#"  1:	proc  0 (sender:1) q.pml:3 Send 1	-> queue 1 (q)
  2:	proc  1 (receiver:1) q.pml:5 Recv 1	<- queue 1 (q)
  3:	proc  1 (receiver:1) q.pml:5 Send 2	-> queue 2 (r)
  4:	proc  0 (sender:1) q.pml:3 Recv 2	<- queue 2 (r)
  5:	proc  0 (sender:1) q.pml:4 Send 3	-> queue 1 (q)
  6:	proc  1 (receiver:1) q.pml:6 Recv 3	<- queue 1 (q)
2 processes created
"#,
            "sender:1 receiver:1 receiver:1 sender:1 sender:1 receiver:1; 1>2 3>4 5>6",
        ),
        (
            r#"  1:	proc  0 (sender:1) q.pml:3 Send 1	-> queue 1 (q)
  2:	proc  1 (receiver:1) q.pml:5 Recv 1	<- queue 1 (q)
  3:	proc  1 (receiver:1) q.pml:5 Send 1	-> queue 2 (r)
  4:	proc  0 (sender:1) q.pml:3 Recv 1	<- queue 2 (r)
  5:	proc  0 (sender:1) q.pml:4 Send 1	-> queue 1 (q)
  6:	proc  1 (receiver:1) q.pml:6 Recv 1	<- queue 1 (q)
2 processes created
"#,
            "sender:1 receiver:1 receiver:1 sender:1 sender:1 receiver:1; 1>2 3>4 5>6",
        ),
        (
            r#"info: Web[0]
      => SpanId:00f067aa0ba902b7, TraceId:4bf92f3577b34da6a3ce929d0e0e4736, ParentId:0000000000000000
      calling
info: Db[0]
      => SpanId:00f067aa0ba902b8, TraceId:4bf92f3577b34da6a3ce929d0e0e4736, ParentId:00f067aa0ba902b7
      query
"#,
            "Web Db; 1>4",
        ),
        (
            r#"[SEND] n1 -> n2: m1
[RECV] n2 <- n1: m1
[SEND] n2 -> n1: m2
[RECV] n1 <- n2: m2
"#,
            "n1 n2 n2 n1; 1>2 3>4",
        ),
        (
            r#"[SEND] n1 -> n2: m1
[RECV] n2 <- n1: m1
"#,
            "n1 n2; 1>2",
        ),
        (
            r#"[SEND] n1 sent m1
[RECV] n2 received m1
[SEND] n2 sent m2
[RECV] n1 received m2
"#,
            "n1 n2 n2 n1; 1>2 3>4",
        ),
        (
            r#"SEND n1 -> n2 m1
RECV n1 -> n2 m1
SEND n2 -> n1 m2
RECV n2 -> n1 m2
"#,
            "n1 n2 n2 n1; 1>2 3>4",
        ),
        (
            r#"[SEND] n1 m1
[RECV] n2 m1
[SEND] n2 m2
[RECV] n1 m2
"#,
            "n1 n2 n2 n1; 1>2 3>4",
        ),
        (
            r#"send from=a to=b msg=m1
receive from=a to=b msg=m1
"#,
            "a b; 1>2",
        ),
        (
            r#"event,from,to,msg
send,a,b,m1
receive,a,b,m1
"#,
            "a b; 2>3",
        ),
    ]);
}

#[test]
fn sends_and_receives_are_recognised_in_many_phrasings() {
    check(&[
        (
            r#"P0 send(P1, m1)
P1 receive(P0, m1)
P1 send(P2, m2)
P2 receive(P1, m2)
P2 send(P0, m3)
P0 receive(P2, m3)
"#,
            "P0 P1 P1 P2 P2 P0; 1>2 3>4 5>6",
        ),
        (
            r#"P0: send P1 m1
P1: recv P0 m1
P1: send P2 m2
P2: recv P1 m2
P2: send P0 m3
P0: recv P2 m3
"#,
            "P0 P1 P1 P2 P2 P0; 1>2 3>4 5>6",
        ),
        (
            r#"P0 send P1 hello
P1 recv P0 hello
P1 send P2 hello
P2 recv P1 hello
P2 send P0 hello
P0 recv P2 hello
"#,
            "P0 P1 P1 P2 P2 P0; 1>2 3>4 5>6",
        ),
        (
            r#"P0 send(P1, m1)
P1 receive(P0, m1)
P1 send(P0, m2)
P0 receive(P1, m2)
"#,
            "P0 P1 P1 P0; 1>2 3>4",
        ),
        (
            r#"P0 send(m1, P1)
P1 receive(m1, P0)
P1 send(m2, P2)
P2 receive(m2, P1)
P2 send(m3, P0)
P0 receive(m3, P2)
"#,
            "P0 P1 P1 P2 P2 P0; 1>2 3>4 5>6",
        ),
        (
            r#"P0 sending Message(sender=P0, receiver=P1, body='m1')
P1 received Message(sender=P0, receiver=P1, body='m1')
P0 sending Message(sender=P0, receiver=P1, body='m2')
P1 received Message(sender=P0, receiver=P1, body='m2')
"#,
            "P0 P1 P0 P1; 1>2 3>4",
        ),
        (
            r#"P0 sending Message(sender=P0, receiver=P1, body='m1')
P1 received Message(sender=P0, receiver=P1, body='m1')
P1 sending Message(sender=P1, receiver=P2, body='m2')
P2 received Message(sender=P1, receiver=P2, body='m2')
P2 sending Message(sender=P2, receiver=P0, body='m3')
P0 received Message(sender=P2, receiver=P0, body='m3')
P0 sending Message(sender=P0, receiver=P2, body='m4')
P2 received Message(sender=P0, receiver=P2, body='m4')
"#,
            "P0 P1 P1 P2 P2 P0 P0 P2; 1>2 3>4 5>6 7>8",
        ),
        (
            r#"a --> b m1
b <-- a m1
b --> a m2
a <-- b m2
"#,
            "a b b a; 1>2 3>4",
        ),
        (
            r#"n1 --> n2 m1
n2 <-- n1 m1
n2 --> n1 m2
n1 <-- n2 m2
"#,
            "n1 n2 n2 n1; 1>2 3>4",
        ),
        (
            r#"log: 1 paul {sending,{hello,91}}
log: 1 george {sending,{hello,34}}
log: 2 john {received,{hello,91}}
log: 3 john {received,{hello,34}}
"#,
            "paul george john john; 1>3 2>4",
        ),
        (
            r#"P1: send(m1), recv(m2)
P2: recv(m1), send(m2), send(m3)
P3: recv(m3)
"#,
            "P1 P1 P2 P2 P2 P3; 1>2 2>1 2>3",
        ),
        (
            r#"P0 sends to P1
P0 sends to P2
P1 receives from P0
P2 receives from P0
"#,
            "P0 P0 P1 P2; 1>3 2>4",
        ),
        (
            r#"Process 0 sent message to 1 at time 1
Process 1 received message from 0 at time 2
"#,
            "Process 0 Process 1; 1>2",
        ),
        (
            r#"P0 sent message with id m1 to P1
P1 received message with id m1 from P0
P1 sent message with id m2 to P0
P0 received message with id m2 from P1
"#,
            "P0 P1 P1 P0; 1>2 3>4",
        ),
        (
            r#"P0: message m1 was sent to P1
P1: message m1 was received from P0
P1: message m2 was sent to P0
P0: message m2 was received from P1
"#,
            "P0 P1 P1 P0; 1>2 3>4",
        ),
        (
            r#"P0 enviou m1 para P1
P1 recebeu m1 de P0
P1 enviou m2 para P0
P0 recebeu m2 de P1
"#,
            "P0 P1 P1 P0; 1>2 3>4",
        ),
        (
            r#"P0 s(m1)
P1 r(m1)
P1 s(m2)
P0 r(m2)
"#,
            "P0 P1 P1 P0; 1>2 3>4",
        ),
        (
            r#"P0 OUT m1
P1 IN m1
P1 OUT m2
P0 IN m2
"#,
            "P0 P1 P1 P0; 1>2 3>4",
        ),
        (
            r#"P0 TX m1
P1 RX m1
P1 TX m2
P0 RX m2
"#,
            "P0 P1 P1 P0; 1>2 3>4",
        ),
    ]);
}

#[test]
fn sends_and_receives_with_the_same_message_name_are_paired_in_order() {
    check(&[
        (
            r#"a sends m1 to b
b receives m1 from a
b sends m2 to a
a receives m2 from b
a sends m3 to b
b receives m3 from a
b receives m3 from a
"#,
            "a b b a a b b; 1>2 3>4 5>6 5>7",
        ),
        (
            r#"a sends m3 to b
b receives m3 from a
b receives m3 from a
"#,
            "a b b; 1>2 1>3",
        ),
        (
            r#"10:00:01 leader sends heartbeat to f1
10:00:01 f1 receives heartbeat from leader
10:00:02 leader sends heartbeat to f1
10:00:02 f1 receives heartbeat from leader
"#,
            "leader f1 leader f1; 1>2 3>4",
        ),
        (
            r#"leader -> f1: heartbeat
f1 <- leader: heartbeat
leader -> f1: heartbeat
f1 <- leader: heartbeat
"#,
            "leader f1 leader f1; 1>2 3>4",
        ),
        (
            r#"leader sends heartbeat to f1 L=1
f1 receives heartbeat from leader L=2
leader sends heartbeat to f1 L=3
f1 receives heartbeat from leader L=4
"#,
            "leader f1 leader f1; 1>2 3>4",
        ),
        (
            r#"a sends ping
b receives ping
b sends pong
a receives pong
a sends ping
b receives ping
b sends pong
a receives pong
"#,
            "a b b a a b b a; 1>2 3>4 5>6 7>8",
        ),
        (
            r#"a sends hello to b
a sends hello to b
b received hello from a
b received hello from a
"#,
            "a a b b; 1>3 2>4",
        ),
    ]);
}

#[test]
fn event_ids_and_causes_are_recognised_in_several_phrasings() {
    check(&[
        (
            r#"web id=e1 order placed
pay id=e2 parent=e1 paid
mail id=e3 parent=e2 mailed
"#,
            "web pay mail; 1>2 2>3",
        ),
        (
            r#"2024-03-01 10:00:00 INFO web id=e1 order placed
2024-03-01 10:00:01 INFO pay id=e2 parent=e1 paid
2024-03-01 10:00:02 INFO mail id=e3 parent=e2 mailed
"#,
            "web pay mail; 1>2 2>3",
        ),
        (
            r#"[a] event=e1 type=OrderPlaced
[b] event=e2 type=PaymentTaken parent=e1
"#,
            "a b; 1>2",
        ),
        (
            r#"[a] e1 OrderPlaced
[b] e2 PaymentTaken caused by e1
"#,
            "a b; 1>2",
        ),
    ]);
}

#[test]
fn lamport_timestamps_are_validated_regardless_of_how_the_log_labels_them() {
    for clock in [
        "Lamport clock: N",
        "Clock: N",
        "clock=N",
        "Lamport timestamp = N",
        "L=N",
        "LT: N",
        "(N)",
        "ts=N",
        "timestamp N",
    ] {
        let log = |one: &str, other: &str| {
            let [one, other] = [one, other].map(|count| clock.replace('N', count));
            only(&format!("P1 send m1 {one}\nP2 receive m1 {other}\n"))
        };
        assert_eq!(log("3", "4").remarks.error_count(), 0, "{clock}");
        assert_eq!(log("3", "2").remarks.error_count(), 1, "{clock}");
        assert_eq!(log("3", "2").trace.messages(), 1, "{clock}");
    }
}

#[test]
fn event_label_falls_back_to_the_line_text_when_there_is_no_message_name() {
    for (log, labels) in [
        (
            "P0 sending Message(sender=P0, receiver=P1, body='m1')\nP1 received Message(sender=P0, receiver=P1, body='m1')\n\
             P0 sending Message(sender=P0, receiver=P1, body='m2')\n",
            ["m1", "m1", "m2"],
        ),
        ("a.go:1: a id=e1 x\na.go:2: a id=e2 parent=e1 y\na.go:1: b id=e3 parent=e2 z\n", ["x", "y", "z"]),
        (
            "a sends Ping(seq=1)\nb gets Ping(seq=1)\nb computes 5\n",
            ["Ping(seq=1)", "Ping(seq=1)", "computes 5"],
        ),
    ] {
        let trace = only(log).trace;
        assert_eq!(trace.events().map(|event| trace.label(event)).collect::<Vec<_>>(), labels, "{log}");
    }
}
