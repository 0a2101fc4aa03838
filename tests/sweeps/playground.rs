//! Uses the controls of each of the Lab's protocols in a random order.

use std::panic::{AssertUnwindSafe, catch_unwind};

use lightcone_app::instrument::InstrumentMsg;
use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::{actions, effect, fit, partition, protocol, scenario, undo};
use lightcone_app::picture::PictureCache;
use lightcone_app::{Model, Msg, NetworkMsg, PageMsg, Panel, Selection, restore, save, screen};
use lightcone_course::protocols;
use lightcone_course::scenes;
use lightcone_diagram::{CardView, Stage};
use lightcone_engine::base::{Cause, Chance, Draw, Duration, NodeId, Seed};
use lightcone_engine::sim::{Act, Settings, Tape};
use lightcone_faults as faults;

use crate::seeds::{one_in, seed_count};

/// The size of the pictures, in pixels.
const SIZE: (f64, f64) = (1_096.0, 420.0);
const MOVES: usize = 30;
/// The number of the control *Undo*.
const UNDO: u64 = 10;

#[test]
fn random_use_of_a_protocol_can_be_shown_undone_shared_saved_and_reset() {
    let mut failed = Vec::new();
    for heading in one_in(2, 0, protocols::headings()) {
        for seed in 0..seed_count(5) {
            let mut moves = Vec::new();
            if catch_unwind(AssertUnwindSafe(|| play(heading.id, seed, &mut moves))).is_err() {
                failed.push(format!("{} with seed {seed}: {moves:?}", heading.id));
            }
        }
    }
    assert!(failed.is_empty(), "{}", failed.join("\n"));
}

fn play(id: &str, seed: u64, moves: &mut Vec<u64>) {
    let cause = Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 };
    let mut random = Chance::new(Seed(seed), id).draw("moves", cause);
    let mut model = Model::new(scenes::OPENING);
    protocol::open(&mut model, id).expect("a protocol");
    let healthy = model.trace().hash();
    let mut cache = PictureCache::default();
    let mut undoable = Vec::new();
    for _ in 0..MOVES {
        let control = random.below(26);
        moves.push(control);
        let before = Snapshot::of(&model);
        use_control(&mut model, control, &mut random);
        let has_changed = Snapshot::of(&model).inputs != before.inputs;
        if control == UNDO {
            undoable.pop().unwrap_or(before).assert_restored(&model);
        } else if has_changed {
            undoable.push(before);
        }
        assert_eq!(undo::is_possible(&model), !undoable.is_empty());
        model.dispatch(Msg::Tick { passed: Duration::millis(random.below(5_000)), turns_most: 100_000 });
        assert!(!screen::caption(&model).text.is_empty());
        effect::sentence(&model);
        screen::inspector(&model);
        if cache.instrument(&model, SIZE).is_none() {
            let stage = cache.stage(&model, &model.lab_view(SIZE), 0.0);
            stage.draw();
            if has_changed {
                assert_matches_fresh_picture(&stage, &model);
            }
        }
    }
    model.dispatch(Msg::ToEnd);
    assert!(protocol::is_at_end(&model));
    assert_eq!(Model::open(model.link()).trace().hash(), model.trace().hash());
    let mut restored = restore(&save(&model)).expect("a session");
    restored.dispatch(Msg::Tick { passed: Duration::ZERO, turns_most: 100_000 });
    assert_eq!(protocol::properties(&restored), protocol::properties(&model));
    assert_actions_are_recorded_again(&mut model);
    model.dispatch(Msg::Reset);
    assert_eq!(model.trace().hash(), healthy);
}

/// Adds an action and removes it, which records all the others twice, and expects the same events as before.
fn assert_actions_are_recorded_again(model: &mut Model) {
    let events = |model: &Model| {
        let trace = model.trace();
        Vec::from_iter(
            trace.events().map(|it| (trace.at(it), trace.node(it), trace.kind(it), trace.label(it))),
        )
    };
    let before = events(model);
    edits::apply(model, &Edit::SetClock(When::Now, NodeId(0), 0));
    let actions = model.engine().tape().actions();
    let Some(added) = actions.iter().rposition(|it| matches!(it.act, Act::SetClock(..))) else { return };
    edits::apply(model, &Edit::Remove(added));
    model.dispatch(Msg::ToEnd);
    let after = events(model);
    let difference = before.iter().zip(&after).position(|(one, other)| one != other);
    let difference = difference.map(|index| (&before[index], &after[index]));
    assert_eq!((difference, after.len()), (None, before.len()));
}

/// The inputs and trace hash of a run, which *Undo* must restore.
struct Snapshot {
    inputs: (Seed, Settings, Tape, Vec<u8>),
    /// The trace hash, or `None` if actions lie ahead, because a change of settings first moves past those.
    hash: Option<String>,
}

impl Snapshot {
    fn of(model: &Model) -> Self {
        let run = model.spec();
        let is_past_actions = model.position().actions == run.tape.actions().len();
        let hash = is_past_actions.then(|| model.trace().hash().to_string());
        Self { inputs: (run.seed, run.settings().clone(), run.tape.clone(), run.inactive().to_vec()), hash }
    }

    fn assert_restored(&self, model: &Model) {
        let now = Self::of(model);
        assert_eq!(now.inputs, self.inputs);
        if self.hash.is_some() {
            assert_eq!(now.hash, self.hash);
        }
    }
}

/// Compares everything but the labels' positions and the highlights on cards, which depend on earlier frames.
fn assert_matches_fresh_picture(cached: &Stage, model: &Model) {
    let fresh = PictureCache::default().stage(model, &model.lab_view(SIZE), 0.0);
    assert_eq!(cached.picture.frame, fresh.picture.frame);
    assert_eq!(cached.picture.dots, fresh.picture.dots);
    assert_eq!(cached.picture.arrows, fresh.picture.arrows);
    assert_eq!(cached.picture.ghost, fresh.picture.ghost);
    assert_eq!(cards(cached), cards(&fresh));
}

fn cards(stage: &Stage) -> Vec<CardView> {
    let mut cards = Vec::from_iter(stage.cards.iter().map(|card| card.view.clone()));
    cards.iter_mut().flat_map(|card| &mut card.rows).for_each(|row| row.glow = 0.0);
    cards
}

fn pick<T>(random: &mut Draw, all: impl IntoIterator<Item = T>) -> Option<T> {
    let mut all = Vec::from_iter(all);
    (!all.is_empty()).then(|| all.swap_remove(random.below(all.len() as u64) as usize))
}

/// Uses one control, with random arguments. Returns `None` if it has nothing to act on.
fn use_control(model: &mut Model, control: u64, random: &mut Draw) -> Option<()> {
    match control {
        0..=2 => {
            let fault = pick(random, faults::ALL)?.id;
            fit::flip(model, fault, !model.settings().assume[fault]);
        }
        3 => {
            let mut nodes = actions::shown_nodes(model);
            nodes.retain(|node| model.engine().check(&Act::Crash(*node)).is_ok());
            actions::apply(model, &[Act::Crash(pick(random, nodes)?)]);
        }
        4 => {
            let repairs = actions::named_repairs(model).into_iter().map(|(_, act)| act);
            let restart = pick(random, repairs.filter(|act| matches!(act, Act::Restart(_))))?;
            actions::apply(model, &[restart]);
        }
        5 => {
            let group = pick(random, partition::groups(model))?;
            partition::begin(model, Act::Partition { group, one_way: false });
        }
        6 => actions::apply(model, &actions::heals(model)),
        7 | 8 => model.dispatch(pick(random, actions::commands(model))?.msg?),
        9 => {
            let setting = pick(random, protocol::current(model)?.settings.clone())?;
            model.dispatch(Msg::Dial(setting.name.to_owned(), pick(random, setting.choices)?.0));
        }
        UNDO => undo::undo(model),
        11 => model.dispatch(Msg::Seek(random.below(model.position().turn + 1))),
        12 => {
            let message = pick(random, model.trace().message_ids())?;
            model.dispatch(Msg::Network(NetworkMsg::Toggle(model.trace().message_ref(message, 0))));
        }
        13 => model.dispatch(Msg::Select(Selection::Event(pick(random, model.trace().events())?))),
        14 => effect::show_event(model),
        15 => {
            let kinds = model.offered_instruments().into_iter().map(|it| Some(it.kind)).chain([None]);
            model.dispatch(Msg::Instrument(InstrumentMsg::Show(pick(random, kinds)?)));
        }
        16 => model.dispatch(Msg::Seed(random.below(1_000).to_string())),
        17 => {
            let name = model.trace().message_ref(pick(random, model.trace().message_ids())?, 0);
            undo::end_drag(model);
            for millis in [40, 80] {
                undo::drag(model, Msg::Network(NetworkMsg::Delay(name, Duration::millis(millis))));
            }
        }
        18 | 19 => {
            let event = pick(random, model.trace().events())?;
            edits::apply(model, &pick(random, edits::of_dot(model, event))?.edit?);
        }
        20 | 21 => {
            let name = model.trace().message_ref(pick(random, model.trace().message_ids())?, 0);
            edits::apply(model, &pick(random, edits::of_message(model, name))?.edit?);
        }
        22 => {
            let event = pick(random, model.trace().events())?;
            let offers = partition::around(model, model.trace().node(event), When::Event(event));
            edits::apply(model, &pick(random, offers)?.edit?);
        }
        23 => scenario::open(model, &pick(random, scenario::offered(model))?.id).expect("a scenario"),
        _ => {
            let heartbeats = Msg::Page(PageMsg::Toggle(Panel::Heartbeats));
            model.dispatch(pick(random, [Msg::Step, Msg::StepBack, Msg::Run, Msg::ToEnd, heartbeats])?);
        }
    }
    Some(())
}
