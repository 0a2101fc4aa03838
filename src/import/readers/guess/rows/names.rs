//! The field names that logging tools use for each part of an event, and predicates that classify a name.
//!
//! Must not depend on field values.

/// The part of a log event that a JSON field holds, such as its host, clock or time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Role {
    Host,
    Clock,
    Event,
    Time,
    Execution,
    /// A Lamport clock value.
    Lamport,
    /// The event's own ID, which is unique within its `Trace`.
    Id,
    Trace,
    /// The IDs of the event's causes.
    Causes,
    /// A message ID. The `Verb` field says whether the message is sent or received.
    Message,
    Verb,
    /// The IDs of the messages that the event sends.
    Sends,
    Receives,
    From,
    To,
    /// The end time of a tracing span. The next two variants are the span's length (`Duration`) and its kind,
    /// such as client or server (`Part`).
    End,
    Duration,
    Part,
    /// References to further causes, such as span links.
    References,
    /// The ID of one segment of a distributed trace, in formats that number the spans from 0 within each
    /// segment.
    Segment,
    /// A Kafka topic. With `Partition` and `Offset`, it identifies a message.
    Topic,
    Partition,
    Offset,
    /// The instance of a service that has several, such as a pod name. The `Pid` variant is the process ID on
    /// that instance.
    Instance,
    Pid,
}

/// Number of `Role` variants.
pub(super) const ROLES: usize = Role::Pid as usize + 1;

/// The conventional JSON field names for each part of an event, such as its host or clock. They are listed
/// most likely first, in lower case and without punctuation.
pub(super) const DEFAULT_NAMES: [(Role, &[&str]); ROLES] = [
    (
        Role::Host,
        &[
            "host",
            "node",
            "process",
            "proc",
            "service",
            "actor",
            "replica",
            "server",
            "hostname",
            "nodeid",
            "nodename",
            "processid",
            "processname",
            "procid",
            "servicename",
            "servicecode",
            "hostid",
            "traceridentity",
            "identity",
            "machine",
            "member",
            "peer",
            "participant",
            "instance",
            "worker",
            "agent",
            "rank",
            "localendpointservicename",
            "who",
            "processservicename",
            "app",
            "application",
            "gcogaeappmodule",
            "gcorcloudrunrevisionservicename",
            "gcork8scontainercontainername",
            "component",
            "podname",
            "pod",
            "container",
            "author",
            "pid",
            "cloudrolename",
            "svc",
            // In an event store, the stream or aggregate acts as the host.
            "stream",
            "streamid",
            "streamname",
            "eventstreamid",
            "aggregate",
            "aggregateid",
        ],
    ),
    (
        Role::Clock,
        &[
            "clock",
            "vectorclock",
            "vclock",
            "vc",
            "vector",
            "vectortime",
            "vectortimestamp",
            "vectorstamp",
            "vts",
            "vt",
            "clocks",
            "causality",
            "clockafter",
            "newclock",
        ],
    ),
    (
        Role::Event,
        &[
            "event",
            "message",
            "msg",
            "text",
            "label",
            "description",
            "displayname",
            "name",
            "action",
            "tag",
            "eventname",
            "endpointname",
            "eventtype",
            "type",
            "operation",
            "operationname",
            "op",
            "what",
            "kind",
            "transactionname",
            "spanname",
            "subject",
            "mt",
            "log",
            "line",
            "shortmessage",
            "raw",
        ],
    ),
    (
        Role::Time,
        &[
            "timestamp",
            "time",
            "ts",
            "at",
            "wall",
            "datetime",
            "walltime",
            "wallclock",
            "physicaltime",
            "starttime",
            "start",
            "begin",
            "startedat",
            "date",
            "when",
            "t",
            "sendtime",
            "senttime",
            "sentat",
            "sendat",
            "realtimetimestamp",
        ],
    ),
    (Role::Execution, &["execution", "trace", "run", "runid", "executionid"]),
    (
        Role::Lamport,
        &[
            "lamport",
            "lamportclock",
            "lamporttime",
            "lamporttimestamp",
            "lclock",
            "lc",
            "logicalclock",
            "logicaltime",
            "logicaltimestamp",
            "lt",
            "l",
        ],
    ),
    (
        Role::Id,
        &["eventid", "spanid", "tracespanid", "id", "uid", "uuid", "eid", "transactionid", "hash", "commit"],
    ),
    (Role::Trace, &["traceid", "tracetraceid", "operationid"]),
    (
        Role::Causes,
        &[
            "causes",
            "cause",
            "parents",
            "parent",
            "parentspanid",
            "parentid",
            "parentids",
            "parentevent",
            "causedby",
            "causeid",
            "causeids",
            "causalparents",
            "dependson",
            "dependencies",
            "deps",
            "after",
            "happensafter",
            "happenedafter",
            "predecessors",
            "previous",
            "prev",
            "follows",
            "followsfrom",
            "inresponseto",
            "triggeredby",
            "causationid",
            "traceparentid",
            "operationparentid",
        ],
    ),
    (
        Role::Message,
        &[
            "messageid",
            "msgid",
            "mid",
            "messageuuid",
            "packetid",
            "packet",
            "correlationid",
            "requestid",
            "message",
            "msg",
            "id",
            "reqid",
            "req",
            "rpcid",
            "callid",
            "jobid",
            "taskid",
        ],
    ),
    (
        Role::Verb,
        &[
            "event",
            "type",
            "kind",
            "action",
            "op",
            "operation",
            "direction",
            "dir",
            "eventtype",
            "eventkind",
            "eventname",
            "what",
            "name",
            "verb",
            "phase",
            "tag",
        ],
    ),
    (Role::Sends, &["sends", "sent", "send", "sentmessage", "sentmessages", "sentid"]),
    (
        Role::Receives,
        &["receives", "received", "receive", "recv", "receivedmessage", "receivedmessages", "receivedid"],
    ),
    (Role::From, &["from", "src", "source", "sender", "fromnode", "origin"]),
    (Role::To, &["to", "dst", "dest", "destination", "receiver", "tonode", "recipient", "target"]),
    (
        Role::End,
        &[
            "endtime",
            "end",
            "endedat",
            "finishedat",
            "recvtime",
            "receivetime",
            "receivedtime",
            "receivedat",
            "recvat",
            "arrivedat",
            "arrivaltime",
            "deliveredat",
        ],
    ),
    (Role::Duration, &["duration", "durationms", "durationus", "durationns", "durationnano"]),
    (Role::Part, &["spankind", "kind", "type"]),
    (Role::References, &["references", "refs", "links"]),
    (Role::Segment, &["segmentid"]),
    (Role::Topic, &["topic"]),
    (Role::Partition, &["partition"]),
    (Role::Offset, &["offset"]),
    (Role::Instance, &["serviceinstanceid", "instanceid", "podname", "pod", "hostname"]),
    (Role::Pid, &["pid"]),
];

/// The penalty per level of JSON nesting when ranking fields that could hold the same part of an event. It
/// makes shallower fields win.
pub(super) const DEPTH_RANK: usize = 100;

/// The first this many field names for [`Role::Id`] in `DEFAULT_NAMES` unambiguously denote an event or span
/// ID.
pub(super) const SPAN_NAMES: usize = 3;

/// The first this many field names for [`Role::Message`] in `DEFAULT_NAMES` always denote a message ID.
/// Fields with the later names may hold message text instead.
pub(super) const OWN_NAMES: usize = 6;

/// The field names for IDs that several messages may share, such as `correlationid`. They are given as
/// indices into the [`Role::Message`] list in `DEFAULT_NAMES`. Such a field is not treated as a message ID if
/// the event names its cause.
pub(super) const CORRELATION_IDS: [usize; 9] = [6, 7, 10, 11, 12, 13, 14, 15, 16];

/// The position of OpenTelemetry's field name `links` in the [`Role::References`] list in `DEFAULT_NAMES`.
pub(super) const LINKS: usize = 2;

/// The positions of `source` and `origin` in the [`Role::From`] list in `DEFAULT_NAMES`. These fields are
/// ambiguous: they may name the event's host rather than a message's sender.
pub(super) const FROM_NAME_INDICES: [usize; 2] = [2, 5];

/// Keys of nested objects that only wrap the fields of an event.
pub(super) const WRAPPERS: [&str; 19] = [
    "contextmap",
    "mdc",
    "jsonpayload",
    "fields",
    "attributemap",
    "data",
    "log",
    "record",
    "json",
    "source",
    "labels",
    "attributes",
    "context",
    "spancontext",
    "resource",
    "extra",
    "metadata",
    "meta",
    "tags",
];

/// JSON keys that are prefixed to the names of their nested fields before matching. For example,
/// `{"host":{"name":…}}` is treated like a field called `hostname`.
pub(super) const OWNERS: [&str; 16] = [
    "rpc",
    "message",
    "msg",
    "packet",
    "host",
    "node",
    "process",
    "service",
    "server",
    "parent",
    "localendpoint",
    "actor",
    "event",
    "trace",
    "transaction",
    "span",
];

/// The JSON key of a nested object that is also searched for the event's host, as in `{"span":{"node":"a"}}`.
pub(super) const SPAN: &str = "span";

/// JSON keys under which an event may describe its message, as in `{"rpc":{"to":"b"}}`. The message's ID,
/// sender and receiver are read from such objects.
pub(super) const MESSAGE_OBJECTS: [&str; 4] = ["rpc", "message", "msg", "packet"];

/// Normalises a name to lower case without punctuation, so `vectorClock`, `vector_clock` and `Vector-Clock`
/// are equal.
pub(super) fn plain(name: &str) -> String {
    name.chars().filter(|it| it.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// Returns whether a field name denotes an event's causes, or a message that it sends or receives.
pub(crate) fn names_causes(field: &str) -> bool {
    let roles = [Role::Causes, Role::Message, Role::Sends, Role::Receives];
    field != "id" && names_role(field, &roles)
}

/// Returns whether a field name denotes the event's host.
pub(crate) fn names_host(field: &str) -> bool {
    names_role(field, &[Role::Host])
}

/// Returns whether a field name denotes the event's own ID.
pub(crate) fn names_event(field: &str) -> bool {
    names_role(field, &[Role::Id])
}

/// Returns whether a field name denotes a vector clock.
pub(crate) fn names_clock(field: &str) -> bool {
    names_role(field, &[Role::Clock])
}

/// Returns whether a field with this name may hold a list of IDs.
pub(crate) fn names_several(field: &str) -> bool {
    names_role(field, &[Role::Causes, Role::Sends, Role::Receives])
}

/// Returns whether a field name denotes a sender or receiver.
pub(crate) fn names_peer(field: &str) -> bool {
    names_role(field, &[Role::From, Role::To])
}

/// Returns whether a field name denotes the event's causes.
pub(crate) fn names_parents(field: &str) -> bool {
    names_role(field, &[Role::Causes])
}

/// Returns whether a field name denotes a span, trace or parent ID.
pub(crate) fn names_span(field: &str) -> bool {
    ["spanid", "traceid", "parentid"].contains(&&*plain(field))
}

/// Returns whether a field name denotes a logical clock, which may be a single number.
pub(crate) fn names_count(field: &str) -> bool {
    names_role(field, &[Role::Clock, Role::Lamport])
}

/// Returns whether a field name denotes a message's sender.
pub(crate) fn names_sender(field: &str) -> bool {
    names_role(field, &[Role::From])
}

/// Returns whether a field name may denote a message ID.
pub(crate) fn names_message(field: &str) -> bool {
    names_role(field, &[Role::Message])
}

/// Returns whether `field` is a conventional name for any part of an event, such as its host, clock or time.
pub(crate) fn is_usual(field: &str) -> bool {
    names_role(field, &DEFAULT_NAMES.map(|(role, _)| role))
}

fn names_role(field: &str, roles: &[Role]) -> bool {
    let plain = plain(field);
    DEFAULT_NAMES.iter().any(|(role, names)| roles.contains(role) && names.contains(&&*plain))
}

/// Returns whether the fields describe a whole message: its sender, receiver, send time and receive time.
pub(crate) fn describe_whole_message(fields: &[String]) -> bool {
    let ends = [Role::From, Role::To, Role::Time, Role::End];
    ends.into_iter().all(|role| fields.iter().any(|field| names_role(field, &[role])))
}
