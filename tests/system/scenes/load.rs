//! Tests the scenes about load: how each mitigation affects the claims at the scene's default seed.

use super::*;

#[test]
fn every_mitigation_except_hedging_prevents_a_cascading_failure() {
    let with = |remedy| verdicts(&run("cascade", None, &[("cascade.remedy", remedy)]));
    let found: Vec<String> = (0..7).map(with).collect();
    // Mitigations: none, circuit breaker, bulkhead, backpressure, load shedding, rate limit, hedged request.
    assert_eq!(found, ["+-+++", "-++++", "-++++", "+++++", "+++++", "+++++", "+--++"]);
    let calm = [("cascade.slowness", 1), ("cascade.load", 3)];
    assert_eq!(&verdicts(&run("cascade", None, &calm))[..2], "-+", "where nobody is slow, all is well");
}

#[test]
fn circuit_switching_gives_constant_delay_but_wastes_capacity_unlike_packet_switching() {
    let with = |sharing, sender, load| {
        let dials = [("circuit.sharing", sharing), ("circuit.sender", sender), ("circuit.load", load)];
        verdicts(&run("circuit", None, &dials))
    };
    // Claims: constant delay, no wasted slot, nothing dropped, everything delivered, nothing late.
    assert_eq!(with(0, 0, 80), "+-+++");
    assert_eq!(with(0, 0, 130), "+--++", "B and C lose; A does not notice");
    assert_eq!(with(1, 0, 80), "-++++");
    assert_eq!(with(1, 0, 110), "-+--+", "datagrams are lost");
    assert_eq!(with(1, 1, 110), "-+-+-", "what a stream keeps comes late");
}

#[test]
fn finding_a_moved_service_depends_on_how_callers_address_it() {
    // The claims concern caller A after the first move, A after the second move, and callers B, C and E.
    assert_eq!(verdicts(&run("addresses", None, &[])), "+--++");
    for ttl in [500_000_000, 2_000_000_000, 60_000_000_000] {
        assert_eq!(verdicts(&run("addresses", None, &[("addresses.ttl", ttl)])), "+--++", "{ttl}");
    }
    // No call fails before the service moves.
    let (_, engine) = run("addresses", None, &[]);
    let trace = engine.trace();
    let early = TrueTime::ZERO + Duration::secs(7);
    let failed = trace.events().filter(|&event| trace.label_word(event) == "failed call");
    assert!(failed.clone().count() > 30 && failed.clone().all(|event| trace.at(event) > early));
}

#[test]
fn unversioned_value_is_misinterpreted_during_a_rollout() {
    let with = |custom, lag| {
        let dials = [("versions.custom", custom), ("administrator.lag", lag)];
        verdicts(&run("versions", None, &dials))
    };
    // Message formats: number only, number with a version, both numbers, negotiated.
    assert_eq!([0, 1, 2, 3].map(|custom| with(custom, 8_000_000_000)), ["-+-+", "+--+", "++++", "++++"]);
    assert_eq!(with(0, 0), "-+-+", "installed everywhere at once, it still meets reports that are under way");
    let settings = Settings { assume: [("administrator".to_owned(), true)].into(), ..Settings::default() };
    let held = RunSpec::new("versions", None, settings, Tape::default()).expect("there is an administrator");
    assert_eq!(verdicts(&finish(held)), "++++", "with one version the number is enough");
}

#[test]
fn each_simulated_incident_violates_at_least_one_service_guarantee() {
    let with = |cause, obeys| {
        verdicts(&run("real-causes", None, &[("real-causes.cause", cause), ("real-causes.obeys", obeys)]))
    };
    // Claims: all visits are served in time, none is refused, no live server is taken over, no pair is
    // entirely off, and one of each pair stays on if the switch obeys only servers that have not been shot.
    let expected = ["+++++", "-++++", "-++++", "-++++", "-++++", "-+-++", "-++++", "+-+++", "-+--+"];
    assert_eq!([0, 1, 2, 3, 4, 5, 6, 7, 8].map(|cause| with(cause, 0)), expected);
    assert_eq!([with(8, 1), with(8, 2)], ["-+-++"; 2], "one of each pair is left, or all are");
}

#[test]
fn each_simulated_incident_enables_its_faults_only_temporarily() {
    let causes = scenes::real_causes::CAUSE.dial.choices;
    assert_eq!((causes[0].id, causes.len()), ("none", 9), "eight causes");
    for id in causes[1..].iter().map(|choice| choice.id) {
        let preset = faults::presets::find(id).expect("there is such a preset");
        let own = RunSpec::of(scenes::find("real-causes").expect("a scene"));
        let spec = own.with_dials(&[("real-causes.cause", id)]).expect("a cause");
        let mut engine = spec.start();
        let is_held = |engine: &Engine, fault: &str| engine.fault(fault).expect("a fault").0;
        while engine.now() < TrueTime::ZERO + Duration::secs(9) {
            engine.step().expect("it is longer");
        }
        let own = |fault: &&&str| **fault != "latency";
        assert!(preset.breaks.iter().filter(own).all(|fault| is_held(&engine, fault)), "{id}: too early");
        while engine.now() < TrueTime::ZERO + Duration::secs(40) {
            engine.step().expect("it is longer");
        }
        for fault in preset.breaks {
            assert!(!is_held(&engine, fault), "{id}: {fault} is held");
        }
        for (name, value) in preset.dials {
            let (fault, dial) = name.split_once('.').expect("owner and dial");
            let dials = faults::find(fault).expect("a fault").dials;
            let index = dials.iter().position(|other| other.id == dial).expect("a dial of it");
            let (_, values) = engine.fault(fault).expect("a fault");
            assert_eq!(values[index], *value, "{id}: {name}");
        }
        while engine.step().is_ok() {}
        assert!(preset.breaks.iter().filter(own).all(|fault| is_held(&engine, fault)), "{id}: it stays");
    }
}

#[test]
fn exactly_two_mitigation_combinations_pass_the_chaos_scene_within_budget() {
    let mut ways = Vec::new();
    for (front, backends, rollout) in (0..24).map(|n| (n % 4, n / 4 % 2, n / 8)) {
        let dials =
            [("chaos-day.front", front), ("chaos-day.backends", backends), ("chaos-day.rollout", rollout)];
        let found = verdicts(&run("chaos-day", None, &dials));
        if found == "+++++" {
            ways.push((front, backends, rollout));
        }
        let cost = [front, backends, rollout].iter().filter(|dial| **dial > 0).count();
        assert_eq!(found.starts_with('+'), cost <= 2, "{dials:?}: {found}");
    }
    // The solutions are hedged requests or a fourth backend, each combined with rollback.
    assert_eq!(ways, [(3, 0, 2), (0, 1, 2)]);
    assert_eq!(verdicts(&run("chaos-day", None, &[])), "+----", "without a remedy nothing holds");
}
