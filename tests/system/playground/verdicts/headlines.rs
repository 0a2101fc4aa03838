//! Tests that the verdicts and headlines of unscripted runs say what really happened, and why.

use std::sync::Arc;

use lightcone_app::lab::{actions, address, protocol};
use lightcone_app::picture::PictureCache;
use lightcone_app::route::Route;
use lightcone_app::{Model, Msg, restore, save, saved_program, screen};
use lightcone_course::protocols::{self, Property, Protocol};
use lightcone_course::scenes::{self, Verdict};
use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Act, Actor, Context, Engine, TimerId, Word};
use lightcone_programs::commit::Say;

const FILE: &str = protocols::catalogue::ENTRIES;
const ADDRESSES: &str = include_str!("addresses.txt");

fn settle(model: &mut Model) {
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::secs(1), turns_most: 10_000 });
    }
}

fn play_out(model: &mut Model) {
    settle(model);
    model.dispatch(Msg::ToEnd);
    settle(model);
}

/// Opens an address, or the one with this name in [`ADDRESSES`], and goes to the end of its run.
pub(super) fn visit(name: &str) -> Model {
    let named = ADDRESSES.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
    let mut model = Model::new(scenes::OPENING);
    address::open(&mut model, &Route::protocol_in(named.unwrap_or(name)).unwrap()).unwrap();
    play_out(&mut model);
    assert!(model.notices.is_empty(), "{name} has another trace: {:?}", model.notices);
    model
}

fn failures(properties: &[Property]) -> Vec<Word> {
    properties.iter().filter(|it| it.verdict != Verdict::Holds).map(|it| it.name.clone()).collect()
}

fn count(engine: &Engine, label: &str) -> usize {
    engine.trace().events().filter(|event| engine.trace().label_word(*event) == label).count()
}

/// A protocol's run with more settings and actions, at the moment at which the Lab stops it.
pub(super) struct Ended {
    protocol: Arc<Protocol>,
    pub engine: Engine,
    pub properties: Vec<Property>,
}

impl Ended {
    /// Fails if one of the actions is impossible at its time.
    pub(super) fn try_new(id: &str, set: &str) -> Result<Self, String> {
        Self::with_program(id, set, None)
    }

    fn with_program(id: &str, set: &str, program: Option<&str>) -> Result<Self, String> {
        let entry = FILE.split("\n[").find(|entry| entry.starts_with(&format!("{id}]"))).unwrap();
        let protocol = crate::playground::programs::parse(&format!("[{entry}\nset: {set}"), id, program)?;
        let run = &protocol.run.spec;
        let (mut engine, mut ahead, end) = (run.start(), run.start(), protocol.end(run));
        while ahead.step().is_ok_and(|turn| turn.at <= end) {
            engine.step().unwrap();
        }
        while engine.follow_tape().unwrap() {}
        let properties = protocol.properties(run, &engine, true);
        Ok(Self { protocol, engine, properties })
    }

    fn new(id: &str, set: &str) -> Self {
        Self::try_new(id, set).unwrap_or_else(|why| panic!("{set}: {why}"))
    }

    /// Returns the explanation of the worst failure, or the news if there is none.
    pub(super) fn text(&self) -> String {
        let run = &self.protocol.run.spec;
        let all = || self.properties.iter();
        match all().find(|it| it.is_violated()).or_else(|| all().find(|it| it.is_blocked)) {
            Some(it) => self.protocol.explanation(it, run, &self.engine).unwrap_or_else(|| it.detail.clone()),
            None => match all().find(|it| it.verdict == Verdict::Undecided) {
                Some(it) => it.detail.clone(),
                None => self.protocol.news(run, &self.engine).unwrap_or_default(),
            },
        }
    }

    pub(super) fn violates(&self, id: &str) -> bool {
        self.properties.iter().find(|it| it.id == id).unwrap().is_violated()
    }

    pub(super) fn count(&self, label: &str) -> usize {
        count(&self.engine, label)
    }
}

#[test]
fn shared_runs_get_the_verdicts_and_headlines_of_what_happened() {
    let mut wrong = Vec::new();
    for (name, failed, headline) in [
        ("client-clock-set", &[][..], "The client estimates an offset"),
        ("clock-set-with-jitter", &[], "The client estimates an offset"),
        ("other-clock-set", &[], "The client estimates an offset"),
        ("two-chosen-one-learned", &["Agreement"], "Rome was chosen in ballot 1, and Oslo in ballot 2"),
        ("former-proposer-forgets", &["Termination"], "Rome was chosen in ballot 1, but Bo cannot reach"),
        ("altered-epoch", &["Single primary"], "Server B took over while Server A was still the primary"),
        ("leader-crashed", &[], "Lyra won an election"),
        ("deposed-leader-alone", &["Progress"], "the deposed Vega still believes that it leads, but"),
        ("small-quorums", &["Linearizability"], "R + W ≤ 3 need not overlap"),
        ("foreign-encoding", &["Conservation", "Termination"], "Perth could not decode Kourou's “marker”"),
        ("receiver-crashed", &[], "Vega did not deliver “point”."),
        ("receiver-paused", &[], "Vega did not deliver “point”."),
        ("reader-crashed", &["Availability"], "Bob crashed while waiting for replies from a quorum"),
        ("firewalled-replica", &["Convergence"], "every running replica still accepts updates"),
    ] {
        let model = visit(name);
        let shown = (failures(&protocol::properties(&model)), screen::caption(&model).text);
        if shown.0 != failed || !shown.1.contains(headline) {
            wrong.push((name, shown));
        }
    }
    assert_eq!(wrong, []);
}

#[test]
fn headlines_give_the_reason() {
    let lose_logs = "raft.bug = volatile-log; at 1 s crash S1; at 1 s crash S2; at 1 s crash S3; \
                     at 2 s restart S1; at 2 s restart S2";
    let mut wrong = Vec::new();
    for (id, set, expected) in [
        ("failover", "at 2 s pause B; at 8 s resume B", "Server B's timeout expired during its own pause"),
        ("ntp", "at 1.55 s set clock Client to 0 s", "a clock was set between its request and its reply"),
        (
            "snapshot",
            "at 1.3 s crash G3; at 1.5 s restart G3",
            "Perth was down when Kourou's “marker” arrived",
        ),
        ("snapshot", "at 1.1 s crash G2; at 1.22 s restart G2", "Svalbard was down when Perth's “pays 40”"),
        (
            "snapshot",
            "drop send \"marker\" at G3; duplicate send \"report\" at G2",
            "the snapshot omits Kourou's stock",
        ),
        (
            "quorum-store",
            "two-questions.reads = one; protocol.replica-delay = 0 ms; at 1 s partition A, M1, M2; at 2 s write 2 at A; at 3 s read at B",
            "Bob read x=1 after Alice's write of x=2 had completed, because quorums with R + W ≤ 3",
        ),
        (
            "crdt",
            "at 2 s isolate Bo; at 2.1 s add at Bo; at 2.2 s crash Bo",
            "replicas are equal, but Bo stopped",
        ),
        ("two-phase-commit", "at 0.3 s crash C; at 1 s restart C", "restarted with no decision on its disk"),
        ("paxos", "at 0.55 s crash Vega; at 0.55 s crash Lyra", "Rome was chosen in ballot 1, but Bo"),
        ("raft", "at 1 s isolate S3; at 4 s heal", "Orion timed out and raised the term, which deposed Vega"),
        ("raft", "raft.pre-vote = on; at 1 s isolate S3; at 4 s heal", "Vega leads"),
        ("raft", lose_logs, "without the acknowledged write x=1"),
        (
            "causal-broadcast",
            "at 1 s isolate G1; at 1.1 s target 3 at G1; at 1.2 s crash G1",
            "Svalbard and Vega did not deliver “target 3”",
        ),
    ] {
        let text = Ended::new(id, set).text();
        if !text.contains(expected) {
            wrong.push((set, text));
        }
    }
    assert_eq!(wrong, []);
}

#[test]
fn undecodable_messages_are_not_blamed_on_the_channels() {
    let mut model = visit("foreign-encoding");
    model.dispatch(Msg::Dial("protocol.fifo".to_owned(), 0));
    play_out(&mut model);
    let headline = screen::caption(&model).text;
    assert!(headline.contains("could not decode") && !headline.contains("FIFO"), "{headline}");
}

#[test]
fn setting_the_servers_clock_condemns_no_reply_in_flight() {
    assert!(!Ended::new("ntp", "at 1.65 s set clock Server to 9 s").violates("ntp-error-bound"));
}

#[test]
fn writes_of_the_latest_primary_do_no_damage_whatever_their_epoch() {
    assert_eq!(count(visit("altered-epoch").engine(), "conflict"), 0);
    // Server B takes over with epoch 2, because it was down throughout epoch 3.
    let set = "at 2 s crash B; at 3 s crash A; at 4 s restart A; at 9 s crash A; at 10 s restart B";
    let ended = Ended::new("failover", set);
    assert_eq!((failures(&ended.properties), ended.count("conflict")), (vec![], 0));
}

#[test]
fn proposer_keeps_the_learned_value_when_it_proposes_again() {
    let mut model = visit("#home/paxos");
    for acceptor in [NodeId(1), NodeId(2)] {
        model.dispatch(Msg::Act(Act::Crash(acceptor)));
        play_out(&mut model);
    }
    let button = actions::commands(&model).into_iter().find(|it| it.text == "Propose Oslo").unwrap();
    model.dispatch(button.msg.unwrap());
    play_out(&mut model);
    assert_eq!(count(model.engine(), "wants Oslo"), 2);
    assert_eq!(model.engine().memory(NodeId(4)).unwrap()["disk"]["learned"], "Rome");
    assert_eq!(failures(&protocol::properties(&model)), [""; 0]);
}

#[test]
fn former_program_gets_the_current_names_and_stays_the_protocol() {
    let model = visit("two-chosen-one-learned");
    assert_eq!((count(model.engine(), "learns Oslo"), count(model.engine(), "Oslo is chosen")), (2, 0));
    let session = save(&model);
    assert_eq!(saved_program(&session).as_deref(), model.spec().program());
    assert!(protocol::current(&restore(&session).unwrap()).is_some());
    assert_eq!(visit(&address::shortest(&model).unwrap().to_fragment()).trace().hash(), model.trace().hash());

    let own = "// My Paxos\n    chosen: Option<City>,";
    assert_eq!(protocols::with_current_names(own), own);
    assert!(!protocols::heading("paxos").unwrap().has_program(own));
    assert!(!protocols::heading("ntp").unwrap().has_program(model.spec().program().unwrap()));
}

#[test]
fn deposed_leader_is_not_called_the_leader() {
    let model = visit("deposed-leader-alone");
    assert_eq!(actions::menu_name(&model, NodeId(0)), "Vega");
}

#[test]
fn learning_a_value_that_no_majority_accepted_violates_agreement() {
    let program = crate::playground::compiled::source("paxos").unwrap().replace("usize = 2;", "usize = 1;");
    let ended =
        Ended::with_program("paxos", "at 0 s crash Lyra; at 0 s crash Orion", Some(&program)).unwrap();
    assert_eq!(ended.text(), "Ann learned Rome, which no majority had accepted");
}

#[test]
fn storing_one_increment_twice_loses_no_update() {
    let set = "seed = 930; secure = broken; secure.taps = 10000; secure.inject = 0 s; secure.tamper = 15%; \
               at 16894 ms crash G1; at 28101 ms restart G1";
    let ended = Ended::new("lease", set);
    let trace = ended.engine.trace();
    assert_eq!(trace.events().filter(|event| trace.label(*event) == "record 4").count(), 2);
    assert!(!ended.violates("none-lost"));
}

#[test]
fn executing_a_forged_request_is_not_reported_as_executing_each_once() {
    let ended = Ended::new("request-retry", "seed = 345; secure = broken; secure.taps = 10000");
    assert!(ended.count("burned") > 3);
    assert_eq!(ended.text(), "Kourou received an acknowledgement for each request.");
}

#[test]
fn dashes_in_a_crashed_servers_log_are_explained() {
    let texts = |name| {
        let model = visit(name);
        let stage = PictureCache::default().stage(&model, &model.lab_view((1096.0, 420.0)), 0.0);
        let labels = stage.picture.labels.iter().map(|label| label.text.clone());
        Vec::from_iter(labels.chain(stage.cards.iter().map(|card| card.view.says()))).join("\n")
    };
    let crashed = texts("leader-crashed");
    assert!(crashed.contains("x=1 from term 1, not known to be committed"), "{crashed}");
    assert!(crashed.contains("Dashed log entries"), "{crashed}");
    assert!(!texts("#home/paxos").contains("Dashed"));
}

/// A participant whose yes is followed by a no, as if an attacker had altered a duplicate.
#[derive(Clone, serde::Serialize)]
struct Fickle;

impl Actor for Fickle {
    type Message = Say;

    fn message(&mut self, from: NodeId, message: Say, cx: &mut Context<'_>) {
        if message == Say::Can {
            cx.send(from, "yes", &Say::Vote(true));
            cx.set_timer(TimerId::new("later", 0), Duration::millis(300));
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        cx.send(NodeId(0), "no", &Say::Vote(false));
    }
}

#[test]
fn late_no_does_not_overwrite_the_coordinators_decision() {
    let run = &protocols::load("two-phase-commit").unwrap().run.spec;
    let mut setup = run.setup();
    let spawn = setup.spawn;
    setup.spawn = Arc::new(move |node| if node == NodeId(1) { Box::new(Fickle) } else { spawn(node) });
    let mut engine = Engine::with_tape(Arc::new(setup), run.tape.clone(), true);
    while engine.now().since_epoch() < Duration::secs(3) && engine.step().is_ok() {}
    // The no is sent and received, and the unacknowledged decision is resent afterwards.
    assert_eq!(count(&engine, "no"), 2);
    assert_eq!(engine.memory(NodeId(0)).unwrap()["decided"], true);
    assert!(count(&engine, "go") > 6, "the decision to commit was not resent");
}

#[test]
fn unknown_observation_is_refused_with_the_known_ones() {
    let why = Ended::try_new("raft", "seed = 1\nnews: last send; observed luck | Lucky.").err().unwrap();
    assert!(why.contains("no observation \"luck\"") && why.contains("nothing-altered"), "{why}");
}
