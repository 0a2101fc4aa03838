//! Tests the import of sample output from the logging libraries of many languages and tools.

use super::report;

/// Sample logs, each with its expected numbers of hosts, events and causal edges between hosts.
const LOGS: [(&str, [usize; 3]); 33] = [
    (
        r#"{"timestamp":"2024-05-01T10:00:00.000001Z","level":"INFO","fields":{"message":"send prepare","vclock":"{\"coord\": 1}"},"target":"tpc::coordinator","span":{"node":"coord","name":"node"},"spans":[{"node":"coord","name":"node"}]}
{"timestamp":"2024-05-01T10:00:00.000101Z","level":"INFO","fields":{"message":"got prepare","vclock":"{\"coord\": 1, \"p1\": 1}"},"target":"tpc::part","span":{"node":"p1","name":"node"},"spans":[{"node":"p1","name":"node"}]}
"#,
        [2, 2, 1],
    ),
    (
        r#"2024-05-01 10:00:00,001 - P0 - INFO - SEND to P1 clock=[1, 0, 0]
2024-05-01 10:00:00,002 - P1 - INFO - RECV from P0 clock=[1, 1, 0]
2024-05-01 10:00:00,003 - P1 - INFO - SEND to P2 clock=[1, 2, 0]
2024-05-01 10:00:00,004 - P2 - INFO - RECV from P1 clock=[1, 2, 1]
2024-05-01 10:00:00,005 - P2 - INFO - LOCAL clock=[1, 2, 2]
"#,
        [3, 5, 2],
    ),
    (
        r#"2024/05/01 10:00:00 [node-1] sending request, vc=map[node-1:1]
2024/05/01 10:00:00 [node-2] received request, vc=map[node-1:1 node-2:1]
2024/05/01 10:00:01 [node-2] sending reply, vc=map[node-1:1 node-2:2]
2024/05/01 10:00:01 [node-1] received reply, vc=map[node-1:2 node-2:2]
"#,
        [2, 4, 2],
    ),
    (
        r#"10:00:00.001 [main] INFO  com.acme.Node - alice: sent m {alice=1}
10:00:00.002 [main] INFO  com.acme.Node - bob: received m {alice=1, bob=1}
10:00:00.003 [main] INFO  com.acme.Node - bob: works {alice=1, bob=2}
"#,
        [2, 3, 1],
    ),
    (
        r#"{"@t":"2024-05-01T10:00:00.0010000Z","@m":"Sending order 1","Node":"shop","VectorClock":{"shop":1}}
{"@t":"2024-05-01T10:00:00.0020000Z","@m":"Order 1 received","Node":"store","VectorClock":{"shop":1,"store":1}}
"#,
        [2, 2, 1],
    ),
    (
        r#"{"name":"api","hostname":"h1","pid":7,"level":30,"msg":"publish","msgId":"x1","event":"send","time":"2024-05-01T10:00:00.001Z","v":0}
{"name":"worker","hostname":"h2","pid":9,"level":30,"msg":"consume","msgId":"x1","event":"receive","time":"2024-05-01T10:00:00.004Z","v":0}
"#,
        [2, 2, 1],
    ),
    (
        r#"10:00:00.001 [info] :a sent ping %{a: 1}
10:00:00.002 [info] :b got ping %{a: 1, b: 1}
10:00:00.003 [info] :b sent pong %{a: 1, b: 2}
10:00:00.004 [info] :a got pong %{a: 2, b: 2}
"#,
        [2, 4, 2],
    ),
    (
        r#"node1-1  | node1 [1, 0] send hello
node2-1  | node2 [1, 1] recv hello
node2-1  | node2 [1, 2] send hi
node1-1  | node1 [2, 2] recv hi
"#,
        [2, 4, 2],
    ),
    (
        r#"p1 {"p1":1}
starts
p1 {"p1":2,"p3":4}
hears from p3
p2 {"p2":1,"p3":2}
hears from p3
"#,
        [2, 3, 0],
    ),
    (
        r#"p2 [3, 4, 1] recv m7
p1 [5, 2, 1] recv m8
p2 [3, 6, 2] recv m9
p1 [8, 6, 2] recv m11
"#,
        [2, 4, 1],
    ),
    (
        r#"time=1 app=orders action=produce topic=t partition=0 offset=5
time=2 app=billing action=consume topic=t partition=0 offset=5
time=3 app=mail action=consume topic=t partition=0 offset=5
"#,
        [3, 3, 2],
    ),
    (
        r#"commit=c3 parents=c1,c2 author=ann merge
commit=c2 parents=c0 author=ben fix
commit=c1 parents=c0 author=ann feature
commit=c0 parents= author=ann init
"#,
        [2, 4, 2],
    ),
    (
        r#"Rank 0: event 1, vector clock = (1,0,0)
Rank 1: event 1, vector clock = (0,1,0)
Rank 1: event 2, vector clock = (1,2,0)
Rank 2: event 1, vector clock = (1,2,1)
"#,
        [3, 4, 2],
    ),
    (
        r#"Process;Event;Vector clock
P1;a;(1,0)
P1;b;(2,0)
P2;c;(2,1)
"#,
        [2, 3, 1],
    ),
    (
        r#"process,event,P1,P2
P1,a,1,0
P2,b,1,1
P2,c,1,2
"#,
        [2, 3, 1],
    ),
    (
        r#"| node | event | clock |
|------|-------|-------|
| A | send | [1,0] |
| B | recv | [1,1] |
"#,
        [2, 2, 1],
    ),
    (
        r#"{"__REALTIME_TIMESTAMP":"1714557600010000","_HOSTNAME":"n1","SYSLOG_IDENTIFIER":"raft","MESSAGE":"send AppendEntries id=7 to n2"}
{"__REALTIME_TIMESTAMP":"1714557600020000","_HOSTNAME":"n2","SYSLOG_IDENTIFIER":"raft","MESSAGE":"recv AppendEntries id=7 from n1"}
"#,
        [2, 2, 1],
    ),
    (
        r#"127.0.0.1:8001 {"127.0.0.1:8001":1}
send
127.0.0.1:8002 {"127.0.0.1:8001":1, "127.0.0.1:8002":1}
recv
"#,
        [2, 2, 1],
    ),
    (
        r#"[{"eventId":"1","aggregateId":"order-1","eventType":"Placed","metadata":{"correlationId":"c","causationId":null}},
{"eventId":"2","aggregateId":"payment-1","eventType":"Charged","metadata":{"correlationId":"c","causationId":"1"}}]"#,
        [2, 2, 1],
    ),
    (
        r#"A ["A": 1] sends
B ["A": 1, "B": 1] receives
"#,
        [2, 2, 1],
    ),
    (
        r#"A {"A"=>1} sends
B {"A"=>1, "B"=>1} receives
"#,
        [2, 2, 1],
    ),
    (
        r#"P0: (1, 0) send
P1: (0, 1) local
P1: (1, 2) receive
"#,
        [2, 3, 1],
    ),
    (
        r#"[alice] Sent hello VectorClock(alice=1, bob=0)
[bob] Got hello VectorClock(alice=1, bob=1)
"#,
        [2, 2, 1],
    ),
    (
        r#"b {"a":1,"b":1} receives
a {"a":1} sends
b {"a":1,"b":2} works
"#,
        [2, 3, 1],
    ),
    (
        r#"{"level":30,"time":1714557600010,"pid":1,"hostname":"x","node":0,"vc":[1,0],"msg":"send"}
{"level":30,"time":1714557600020,"pid":2,"hostname":"x","node":1,"vc":[1,1],"msg":"recv"}
"#,
        [2, 2, 1],
    ),
    (
        r#"[pod/a-1/app] {"ts":1.5,"msg":"send","vc":{"a-1":1}}
[pod/b-1/app] {"ts":1.6,"msg":"recv","vc":{"a-1":1,"b-1":1}}
"#,
        [2, 2, 1],
    ),
    ("[10:00:01] p1 send [1, 0, 0]\n[10:00:02] p2 recv [1, 1, 0]\n[10:00:03] p3 tick [0, 0, 1]\n", [3, 3, 1]),
    (
        "2024-03-04 10:00:01 p1 send clock=[1, 0, 0]\n2024-03-04 10:00:02 p2 recv clock=[1, 1, 0]\n\
         2024-03-04 10:00:03 p3 tick clock=[0, 0, 1]\n",
        [3, 3, 1],
    ),
    (
        "{\"node\":\"a\",\"clock\":{\"a\":1.0},\"event\":\"x\"}\n{\"node\":\"b\",\"clock\":{\"a\":1.0,\"b\":1.0},\"event\":\"y\"}\n",
        [2, 2, 1],
    ),
    ("P0 [|1; 0|] begins\nP1 [|1; 1|] hears\n", [2, 2, 1]),
    ("P0 event send VC(1,0)\nP1 event recv VC(1,1)\n", [2, 2, 1]),
    ("A  A:1;B:0  begins\nB  A:1;B:1  hears\n", [2, 2, 1]),
    ("a [{a,{1,63478633519}}] put k\nb [{a,{1,63478633519}},{b,{1,63478633522}}] put k\n", [2, 2, 1]),
];

#[test]
fn output_of_common_loggers_is_imported() {
    for (log, expected) in LOGS {
        let report = report(log);
        assert_eq!([report.hosts, report.events, report.edges], expected, "{log}");
        assert!(report.errors.is_empty() && report.unparsed_lines == 0, "{log}\n{report:?}");
    }
}
