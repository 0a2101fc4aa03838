//! The playground's screen, driven as the page drives it: time, flips, links, counts and the sentence.

mod credit;
mod day;
mod lanes;

use lightcone::app::play::{Dares, Mood, PlayMsg, Playground};
use lightcone::app::{Link, Model, Msg};
use lightcone::base::{Duration, TrueTime};
use lightcone::diagram::{Theme, svg};
use lightcone::scenes::{
    self,
    shop::{Dare, Defence, Flip, Loss, Order, Outcome},
};

const FRAME: Duration = Duration::millis(100);
const WORLD: (f64, f64) = (832.0, 290.0);
const LOSS: Flip = Flip::Fault(0, true);
const LATENCY: Flip = Flip::Fault(1, true);
const RETRY: Flip = Flip::Defence(Defence::Retry, true);

fn flipped(flips: &[Flip]) -> Playground {
    let mut play = Playground::new(Dares::restore(""), true);
    flips.iter().for_each(|&flip| play.update(PlayMsg::Flip(flip)));
    play
}

fn watch(play: &mut Playground, seconds: u64) {
    (0..10 * seconds).for_each(|_| play.update(PlayMsg::Tick(FRAME)));
}

fn hash(play: &Playground) -> String {
    play.round().engine().trace().hash().short()
}

fn first(play: &Playground, outcome: Outcome) -> Order {
    play.ledger().orders().iter().find(|order| order.outcome == outcome).expect("such an order").clone()
}

/// Replays the open order with the defence on offer, and returns that and the new outcome.
fn again(play: &mut Playground) -> (Defence, Outcome) {
    let remedy = play.caption().remedy.expect("a remedy");
    play.update(PlayMsg::Again(remedy));
    assert_eq!(play.open_order().unwrap().outcome, Outcome::Open);
    watch(play, 40);
    assert!(!play.is_playing(), "the replay stops at the order's end");
    (remedy, play.open_order().unwrap().outcome)
}

/// `UPDATE_EXPECT=1` writes the picture anew.
#[test]
fn the_html_holds_the_first_picture() {
    let play = flipped(&[]);
    let world = play.world(WORLD);
    assert_eq!((world.messages.len(), play.caption().mood, play.has_defences()), (1, Mood::Good, false));
    for (name, size) in [("opening", WORLD), ("opening-tall", (374.0, 260.0))] {
        let file = format!("{}/www/{name}.svg", env!("CARGO_MANIFEST_DIR"));
        expect_test::expect_file![file].assert_eq(&svg::write(&play.world(size).drawing, Theme::Page));
    }
}

#[test]
fn a_message_lost_by_hand_is_lost_again_in_each_replay() {
    let mut play = Playground::new(Dares::restore(&Dare::ALL.map(Dare::id).join(" ")), true);
    let is_paid = |_: &u32| {
        play.update(PlayMsg::Step);
        play.caption().text.contains("Bank sends “paid” to Shop")
    };
    assert!((0..12).find(is_paid).is_some());
    let message = play.caption().sent.unwrap();
    assert!(play.world(WORLD).messages.iter().any(|drawn| drawn.0 == message));
    play.update(PlayMsg::Lose(message));
    assert_eq!(play.ledger().parcel(message).unwrap().loss, Some(Loss::ByHand));
    play.update(PlayMsg::Toggle);
    watch(&mut play, 10);
    play.update(PlayMsg::Open(first(&play, Outcome::NoGoods).number));
    assert_eq!(again(&mut play), (Defence::Retry, Outcome::PaidTwice));
    assert_eq!(again(&mut play), (Defence::Key, Outcome::Late));
    play.update(PlayMsg::Close);
    assert!(play.is_playing());
}

#[test]
fn the_run_does_not_depend_on_the_frame_rate_or_on_rewinding() {
    let (mut smooth, mut jerky) = (flipped(&[LOSS, RETRY]), flipped(&[LOSS, RETRY]));
    watch(&mut smooth, 30);
    jerky.update(PlayMsg::Tick(Duration::secs(30)));
    assert_eq!(hash(&smooth), hash(&jerky));
    jerky.update(PlayMsg::Seek(TrueTime::ZERO + Duration::secs(3)));
    assert!(!jerky.ledger().switches().broken[0], "the switches go back too");
    jerky.update(PlayMsg::Seek(TrueTime(u64::MAX)));
    assert_eq!((hash(&smooth), smooth.counts()), (hash(&jerky), jerky.counts()));
    smooth.update(PlayMsg::Step);
    let before = (hash(&smooth), smooth.caption());
    smooth.update(PlayMsg::Step);
    assert_ne!(hash(&smooth), before.0);
    smooth.update(PlayMsg::StepBack);
    assert_eq!((hash(&smooth), smooth.caption()), before);
}

#[test]
fn after_any_use_a_link_gives_the_same_run_here_and_in_the_lab() {
    for seed in 0..6_u64 {
        let (mut play, mut state) = (flipped(&[]), seed);
        let mut below = |bound: usize| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (state >> 33) as usize % bound
        };
        for _ in 0..150 {
            let (place, switches) = (below(8), play.ledger().switches());
            let msg = match below(14) {
                0 => PlayMsg::Flip(Flip::Fault(place, !switches.broken[place])),
                1 => PlayMsg::Flip(Flip::Defence(Defence::ALL[place], !switches.defences[place])),
                2 => PlayMsg::Flip(Flip::Timeout(Duration::millis(500 + 500 * place as u64))),
                3 => PlayMsg::Seek(TrueTime(play.round().now().0 / 8 * (2 + place as u64))),
                4 => [PlayMsg::Step, PlayMsg::StepBack][place % 2],
                5 => PlayMsg::Open(below(play.ledger().orders().len() + 2) as u32),
                6 => PlayMsg::Again(Defence::ALL[place]),
                7 => {
                    play.world(WORLD).messages.first().map_or(PlayMsg::Close, |drawn| PlayMsg::Lose(drawn.0))
                }
                _ if !play.is_playing() => PlayMsg::Toggle,
                _ => PlayMsg::Tick(Duration::millis(below(4_000) as u64)),
            };
            play.update(msg);
            assert!(play.round().engine().now() <= play.round().now(), "{seed}: {msg:?}");
            assert!(!play.caption().text.is_empty() && play.tiles(9).tiles.len() <= 9);
            if let Some(order) = play.open_order() {
                assert!(play.tiles(9).tiles.iter().any(|tile| tile.number == order.number));
                assert!(!play.lanes().unwrap().diagram(lanes::DESK).targets.is_empty());
            }
        }
        let (link, mut other, mut lab) = (play.link().write(), flipped(&[]), Model::new(scenes::OPENING));
        assert!(other.open_link(&Link::parse(&link).unwrap()), "{seed}");
        assert_eq!(
            (other.ledger().orders(), other.open_order()),
            (play.ledger().orders(), play.open_order())
        );
        lab.update(Msg::Open(link));
        while lab.is_moving() {
            lab.update(Msg::Tick { passed: FRAME, turns_most: 1_000 });
        }
        assert_eq!(lab.trace().hash().short(), hash(&play));
    }
}

#[test]
fn a_link_that_the_switches_cannot_show_is_left_to_the_lab() {
    let mut play = flipped(&[LOSS]);
    let (before, link) = (hash(&play), play.link());
    let retuned =
        Link { spec: link.spec.clone().with_dials(&[("shop.orders", "30")]).unwrap(), ..link.clone() };
    for link in [Model::new(scenes::OPENING).link(), retuned, Link { hash: "12345678".to_owned(), ..link }] {
        assert!(!play.open_link(&link));
    }
    assert_eq!(hash(&play), before);
}

#[test]
fn counts_begin_again_at_a_flip_with_the_share_without_it_beside_them() {
    let mut play = flipped(&[LATENCY]);
    watch(&mut play, 20);
    let begun = play.ledger().orders().len() as u32;
    play.update(PlayMsg::Flip(Flip::Defence(Defence::Batch, true)));
    assert!(play.counts().iter().all(|count| count.is_zero));
    watch(&mut play, 12);
    let counts = play.counts();
    assert_eq!([&counts[0].change, &counts[1].change], ["0% → 100%", "100% → 0%"]);
    let row = play.tiles(18);
    let label = row.flips.last().unwrap();
    assert_eq!((label.text.as_str(), row.tiles[label.slot].number), ("+ Batch", begun + 1));
    let served = row.tiles[label.slot..].iter().filter(|tile| tile.outcome == Outcome::OnTime);
    assert_eq!(counts[0].value, served.count().to_string());
}

#[test]
fn the_sentence_is_about_the_counted_orders_and_stays_to_be_read() {
    for fault in 0..8 {
        let mut play = flipped(&[Flip::Fault(fault, true)]);
        let begun = play.ledger().orders().len() as u32;
        let (mut topic, mut since, mut warned) = (None, 0, None);
        for frame in 0..600 {
            play.update(PlayMsg::Tick(FRAME));
            let (caption, counts) = (play.caption(), play.counts());
            assert!(caption.order.is_none_or(|number| number > begun));
            if caption.mood == Mood::Good && caption.order.is_none() {
                assert!(
                    counts[0].value.parse::<u32>().unwrap() >= 5
                        && counts[1..].iter().all(|count| count.is_zero)
                );
            }
            if caption.order != topic {
                assert!(topic.is_none() || frame - since >= 30, "{fault}: {}", caption.text);
                (topic, since) = (caption.order, frame);
            }
            warned = warned.or((caption.mood >= Mood::Warning).then_some(frame));
        }
        assert!(warned.is_some_and(|frame| frame < 100), "{fault}: {warned:?}");
    }
}

#[test]
fn a_useless_defence_gets_no_credit_for_a_firewall_that_has_opened() {
    let mut play = flipped(&[Flip::Fault(5, true)]);
    watch(&mut play, 17);
    play.update(PlayMsg::Flip(Flip::Defence(Defence::Compress, true)));
    watch(&mut play, 16);
    assert!(play.counts()[0].value.parse::<u32>().unwrap() >= 5);
    assert!(play.caption().text.contains("proves nothing: the firewall was open"), "{:?}", play.caption());
}

#[test]
fn a_wrong_defence_is_named_and_stuck_orders_count_against_the_share() {
    let mut play = flipped(&[Flip::Fault(7, true), RETRY]);
    watch(&mut play, 10);
    assert!(play.scope().contains("overdue"));
    assert!(play.counts().iter().all(|count| count.change.is_empty()), "the fault is not held against Retry");
    watch(&mut play, 20);
    assert!(play.caption().text.starts_with("“Retry” did not help. Order"), "{:?}", play.caption());
    let mut play = flipped(&[RETRY, Flip::Fault(7, true)]);
    watch(&mut play, 5);
    assert_eq!(play.counts()[0].change, "", "the order that the flip caught counts for neither side");
    watch(&mut play, 5);
    assert_eq!(play.counts()[0].change, "100% → 0%");
    watch(&mut play, 6);
    assert!(play.scope().contains("overdue"), "{}", play.scope());
}

#[test]
fn a_harmed_order_that_is_not_counted_is_mentioned() {
    let mut play = flipped(&[Flip::Fault(5, true)]);
    watch(&mut play, 6);
    assert!(play.ledger().orders()[7].outcome > Outcome::Late && play.counts().iter().all(|it| it.is_zero));
    assert_eq!(play.scope(), "Order 8 began before the flip, and is not counted.");
}

#[test]
fn a_paused_shop_asks_for_play() {
    let mut play = flipped(&[]);
    [PlayMsg::Toggle, PlayMsg::Reset, PlayMsg::Flip(LOSS)].into_iter().for_each(|msg| play.update(msg));
    assert!(play.caption().text.ends_with("Watch the next orders. Press Play."));
    play.update(PlayMsg::Toggle);
    assert!(play.caption().text.ends_with("Watch the next orders."));
}

#[test]
fn a_lecture_runs_in_rounds_that_keep_the_switches() {
    let mut play = flipped(&[LOSS, RETRY, Flip::Timeout(Duration::secs(3))]);
    let (switches, seed) = (play.ledger().switches(), play.link().spec.seed);
    for _ in 0..90 * 6 {
        play.update(PlayMsg::Tick(Duration::secs(10)));
        assert!(play.round().engine().trace().len() < 10_000);
    }
    assert!(play.is_playing() && play.link().spec.seed != seed);
    assert_eq!(play.ledger().switches(), switches);
}

#[test]
fn a_dare_that_was_met_is_stored_and_gives_way_to_the_next() {
    let mut play = Playground::new(Dares::restore("of-another-version"), true);
    let number = |play: &Playground| play.dares().card(play.ledger()).number;
    watch(&mut play, 10);
    assert_eq!(number(&play), 1);
    play.update(PlayMsg::Flip(LOSS));
    watch(&mut play, 90);
    let stored = play.dares().store();
    assert!(stored.starts_with("of-another-version "));
    assert_eq!([number(&play), number(&Playground::new(Dares::restore(&stored), true))], [2, 2]);
}

#[test]
fn the_cure_is_named_only_after_other_defences_have_failed_too() {
    let mut play = flipped(&[LATENCY]);
    let offer = |play: &Playground| (play.caption().remedy, play.caption().hides_remedy);
    watch(&mut play, 20);
    assert_eq!(offer(&play), (None, true), "many late orders are one failure");
    play.update(PlayMsg::Open(play.caption().order.unwrap()));
    play.update(PlayMsg::Again(Defence::Sign));
    watch(&mut play, 10);
    assert_eq!(offer(&play), (Some(Defence::Batch), false));
    play.update(PlayMsg::NextDare);
    assert_eq!(offer(&play), (None, true), "each dare has its own first failure");
}
