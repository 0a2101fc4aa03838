//! Applies and undoes presets, which are groups of settings that reproduce real incidents.
//!
//! A preset normally becomes part of the run's settings, as on the command line. When changes apply from the
//! current time onwards, it becomes a sequence of acts on the tape instead. That sequence has a recognisable
//! shape, so it is undone and redone as one step, even in a restored or linked session. Must not depend on
//! specific presets.

use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::{Act, Action, BadSetting, Position, Settings};
use lightcone_words::say;

use crate::logic::lab::undo::ChangeKind;
use crate::state::model::Model;
use crate::state::session::{Change, Session};
use crate::state::titles;

impl Model {
    /// Applies a preset's settings and describes them in the status.
    pub(crate) fn preset(&mut self, title: &str, preset: &Settings) {
        let says = match self.settings_in_words(preset) {
            Ok(words) => format!("{title}. {words}"),
            Err(why) => return self.announce(say!("presets.that-cannot-be-done", why)),
        };
        if self.is_from_now_on && self.position() != Position::default() {
            return self.change_run(ChangeKind::Edit, |model| model.preset_by_hand(preset, says));
        }
        let before = self.session.spec().settings().clone();
        self.rerun(before.overlaid(preset), Change { says, fault: None, dial: None });
        self.session.note_preset(before);
    }

    /// Applies a preset from the current time onwards, by recording its settings as user actions. Nothing is
    /// applied unless all of them are valid.
    fn preset_by_hand(&mut self, preset: &Settings, says: String) {
        let shown = self.shown_now();
        self.pace = crate::Pace::Still;
        let acts = acts(preset, |fault| self.engine().fault(fault).is_none_or(|(is_held, _)| is_held));
        let done = acts.iter().try_for_each(|act| self.engine().check(act)).and_then(|()| self.wait(shown));
        match done.and_then(|()| acts.iter().try_for_each(|act| self.act(act))) {
            Ok(()) => {
                self.announce(says);
                self.note_stop();
            }
            Err(why) => self.announce(say!("presets.that-cannot-be-done-2", why)),
        }
    }

    /// Describes `settings` in two sentences: which assumptions no longer hold, and which parameter values
    /// are set.
    fn settings_in_words(&self, settings: &Settings) -> Result<String, String> {
        let mut names = Vec::new();
        for id in settings.assume.keys() {
            let entry = lightcone_faults::find(id)
                .ok_or_else(|| say!("presets.no-such-assumption", id = format!("{id:?}")))?;
            names.push(format!("“{}”", titles::fault(entry)));
        }
        let dials = self.dials_in_words(settings)?;
        let dials: Vec<String> = dials.iter().map(|(dial, value)| format!("{dial} {value}")).collect();
        Ok(say!("presets.you-no-longer-assume", names = names.join(", "), dials = dials.join(", ")))
    }

    /// Returns the parameters (dials) in `settings` for display, as (title, value with its unit).
    ///
    /// # Errors
    /// Returns a message with a suggested fix if a parameter is unknown or its value is out of range.
    pub fn dials_in_words(&self, settings: &Settings) -> Result<Vec<(&'static str, String)>, String> {
        let in_words = |(name, value): (&String, &i64)| {
            let (owner, dial) = self.session.spec().find_dial(name)?;
            dial.parse(owner, &value.to_string())?;
            Ok((titles::dial(owner, dial), titles::dial_value(owner, dial, *value)))
        };
        // List dials set to zero last, since disabled effects matter less than enabled ones.
        let (off, on): (Vec<_>, Vec<_>) = settings.dials.iter().partition(|(_, value)| **value == 0);
        on.into_iter().chain(off).map(in_words).collect::<Result<_, BadSetting>>().map_err(|bad| bad.0)
    }

    /// Returns whether `settings` are already in effect.
    pub fn is_set(&self, settings: &Settings) -> bool {
        let fault = |id: &str| self.engine().fault(id);
        let holds = |(id, held): (&String, &bool)| fault(id).is_some_and(|(is_held, _)| is_held == *held);
        let stands = |(name, value): (&String, &i64)| {
            let Ok((owner, dial)) = self.session.spec().find_dial(name) else { return false };
            let index = lightcone_faults::find(owner)
                .and_then(|entry| entry.dials.iter().position(|other| other.id == dial.id));
            index.zip(fault(owner)).is_some_and(|(index, (_, dials))| dials.get(index) == Some(value))
        };
        settings.assume.iter().all(holds) && settings.dials.iter().all(stands)
    }

    /// Advances the simulation to the displayed time `shown`, so that the next manual act happens at that
    /// time.
    pub(crate) fn wait(&mut self, shown: TrueTime) -> Result<(), String> {
        if shown > self.engine().now() { self.act(&Act::Wait(shown)) } else { Ok(()) }
    }

    /// Undoes the preset that was applied to the run's initial settings.
    pub(crate) fn take_preset_back(&mut self) {
        if let Some(before) = self.session.take_settings_before_preset() {
            self.restart_with(before, say!("presets.the-settings-are-as").to_owned());
        }
    }
}

/// Returns the actions that apply `settings` in the middle of a run.
///
/// The first actions restate which faults are enabled, and serve only to mark the start of the sequence. The
/// faults' parameters are set next. The faults are enabled last, so that no packet meets a fault before it is
/// configured.
fn acts(settings: &Settings, is_held: impl Fn(&str) -> bool) -> Vec<Act> {
    let assume = |fault: &String, held| Act::Assume { fault: fault.clone(), held };
    let first = settings.assume.keys().map(|fault| assume(fault, is_held(fault)));
    let turns = settings.dials.iter().filter_map(|(name, value)| {
        let (fault, dial) = name.split_once('.')?;
        Some(Act::Turn { fault: fault.to_owned(), dial: dial.to_owned(), value: *value })
    });
    let last = settings.assume.iter().map(|(fault, held)| assume(fault, *held));
    first.chain(turns).chain(last).collect()
}

/// Returns how many actions at the end of `actions` came from applying one preset (a named group of fault
/// settings), or 0 if none did.
fn length_at_end(actions: &[Action]) -> usize {
    let Some(last) = actions.last() else { return 0 };
    let here = actions.iter().rev().take_while(|action| action.after_turn == last.after_turn);
    let mut acts = here.map(|action| &action.act).peekable();
    let mut broken: Vec<&str> = Vec::new();
    while let Some(Act::Assume { fault, .. }) = acts.next_if(|act| is_break(act)) {
        broken.push(fault);
    }
    let mut turns = 0;
    while acts
        .next_if(|act| matches!(act, Act::Turn { fault, .. } if broken.contains(&fault.as_str())))
        .is_some()
    {
        turns += 1;
    }
    let begins =
        |fault: &&str| matches!(acts.next(), Some(Act::Assume { fault: first, .. }) if first == fault);
    match turns > 0 && !broken.is_empty() && broken.iter().all(begins) {
        true => turns + 2 * broken.len(),
        false => 0,
    }
}

/// Returns how many actions at the start of `actions` came from applying one preset (a named group of fault
/// settings), or 0 if none did.
fn length_at_start(actions: &[Action]) -> usize {
    let Some(first) = actions.first() else { return 0 };
    let here = actions.iter().take_while(|action| action.after_turn == first.after_turn).count();
    let is_one = |length: &usize| length_at_end(&actions[..*length]) == *length;
    (1..=here).find(is_one).unwrap_or(0)
}

fn is_wait(action: &Action) -> bool {
    action.act.is_timing()
}

fn is_break(act: &Act) -> bool {
    matches!(act, Act::Assume { held: false, .. })
}

impl Session {
    /// Returns how many recorded actions to replay when the user steps forward once. A step covers one action
    /// or all the actions of one preset, plus any wait before them.
    pub(crate) fn actions_in_next_step(&self) -> usize {
        let ahead = self.engine().tape().actions().get(self.position().actions..).unwrap_or_default();
        let waits = usize::from(ahead.first().is_some_and(is_wait));
        waits + length_at_start(&ahead[waits..]).max(1)
    }

    /// Returns how many of the most recent actions are undone by one step back.
    pub(crate) fn actions_in_previous_step(&self) -> usize {
        let behind = self.engine().tape().actions().get(..self.position().actions).unwrap_or_default();
        let last = length_at_end(behind).max(1);
        let before = behind.len().checked_sub(last + 1).map(|index| &behind[index]);
        last + usize::from(
            before.is_some_and(|it| {
                is_wait(it) && Some(it.after_turn) == behind.last().map(|it| it.after_turn)
            }),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Msg;
    use crate::presentation::screen;
    use lightcone_course::scenes;
    use lightcone_faults::presets;

    fn model() -> Model {
        Model::new(scenes::find("crossed-letters").expect("a scene"))
    }

    fn set(model: &mut Model, preset: &presets::Preset) {
        model.update(Msg::Preset(preset.title.to_owned(), preset.settings()));
    }

    #[test]
    fn action_taken_between_events_applies_at_the_displayed_time() {
        let mut model = model();
        (0..2).for_each(|_| model.update(Msg::Step));
        let (was, now) = (model.position(), model.engine().now());
        let next = model.engine().next_at().expect("a letter is under way");
        let half = lightcone_engine::base::Duration(next.since(now).0 / 2);
        model.update(Msg::Speed(crate::Speed(half)));
        model.update(Msg::Run);
        model.update(Msg::Tick { passed: lightcone_engine::base::Duration::secs(1), turns_most: 10 });
        assert_eq!((model.position(), model.shown_now()), (was, now + half));
        let letter = model.engine().in_flight()[0].name;
        model.update(Msg::Act(Act::Drop(letter)));
        let lost = model.trace().fates().last().map(|fate| fate.at);
        assert_eq!(lost, Some(now + half), "{}", model.status.text());
        let again = crate::Link::parse(&model.link().write()).expect("its own link");
        assert_eq!(again.spec.tape, *model.engine().tape());
        model.update(Msg::StepBack);
        assert_eq!(model.position(), was);
        model.update(Msg::Step);
        assert!(model.engine().in_flight().iter().all(|flight| flight.name != letter));
    }

    #[test]
    fn every_preset_can_be_applied_and_then_undone_in_one_step() {
        for preset in presets::ALL {
            for turns in [0, 3] {
                let mut model = model();
                model.update(Msg::FromNowOn(true));
                (0..turns).for_each(|_| model.update(Msg::Step));
                let (before, hash) = (model.settings(), model.trace().hash());
                let was = screen::assumptions(&model);
                set(&mut model, preset);
                assert!(
                    model.is_set(&preset.settings()),
                    "{} after {turns}: {}",
                    preset.id,
                    model.status.text()
                );
                let entry = lightcone_faults::find(preset.breaks[0]).expect("a fault");
                assert!(model.status.text().contains(preset.title), "{}", model.status.text());
                assert!(model.status.text().contains(entry.assumption), "{}", model.status.text());
                assert!(screen::transport(&model).can_step_back, "{}", preset.id);
                model.update(Msg::StepBack);
                assert_eq!(screen::assumptions(&model), was, "{} after {turns}", preset.id);
                assert_eq!((model.settings(), model.trace().hash()), (before, hash), "{}", preset.id);
                assert_eq!(model.position().turn, turns);
                if turns > 0 {
                    model.update(Msg::Step);
                    assert!(model.is_set(&preset.settings()), "{}: a step does it again", preset.id);
                    assert_eq!(model.position().turn, turns, "and nothing besides");
                    model.update(Msg::Reset);
                    model.update(Msg::Step);
                    assert_eq!(model.position().turn, 1, "far from it a step is a turn");
                }
            }
        }
    }

    #[test]
    fn preset_becomes_inactive_when_any_preset_value_is_changed() {
        for preset in presets::ALL {
            let settings = preset.settings();
            let mut model = model();
            set(&mut model, preset);
            for (name, value) in &settings.dials {
                let (_, dial) = model.session.spec().find_dial(name).expect("a dial");
                let other = if *value == dial.least { dial.most } else { dial.least };
                model.update(Msg::Dial(name.clone(), other));
                assert!(!model.is_set(&settings), "{}: {name} is {other}", preset.id);
                model.update(Msg::Dial(name.clone(), *value));
                assert!(model.is_set(&settings), "{}: {name} is back", preset.id);
            }
            for (id, held) in &settings.assume {
                model.update(Msg::Assume(id.clone(), !held));
                assert!(!model.is_set(&settings), "{}: {id}", preset.id);
                model.update(Msg::Assume(id.clone(), *held));
            }
        }
    }

    #[test]
    fn preset_applied_before_the_run_starts_becomes_the_initial_settings() {
        let preset = presets::find("s-band").expect("a preset");
        let mut model = model();
        set(&mut model, preset);
        assert_eq!(*model.spec().settings(), preset.settings());
    }

    #[test]
    fn undoing_a_preset_keeps_earlier_manual_changes() {
        let mut model = model();
        model.update(Msg::FromNowOn(true));
        model.update(Msg::Step);
        let by_hand = |model: &mut Model| {
            model.update(Msg::Assume("reliable".to_owned(), false));
            model.update(Msg::Dial("reliable.loss".to_owned(), 500_000));
        };
        by_hand(&mut model);
        let was = screen::assumptions(&model);
        set(&mut model, presets::find("microbursts").expect("a preset"));
        set(&mut model, presets::find("lossy-card").expect("a preset"));
        model.update(Msg::StepBack);
        assert!(model.is_set(&presets::find("microbursts").expect("a preset").settings()));
        model.update(Msg::StepBack);
        assert_eq!(screen::assumptions(&model), was);
        // Manual changes are undone one act at a time.
        model.update(Msg::StepBack);
        let reliable = screen::assumptions(&model).remove(0);
        assert_eq!((reliable.id, reliable.is_held), ("reliable", false));
    }

    #[test]
    fn status_line_reports_parameter_values_that_are_invalid_or_have_no_effect() {
        for turns in [0, 2] {
            let mut model = model();
            (0..turns).for_each(|_| model.update(Msg::Step));
            model.update(Msg::Dial("bandwidth.capacity".to_owned(), 9_600));
            assert!(
                model.status.text().contains("no effect while “Bandwidth is infinite” is on"),
                "{}",
                model.status.text()
            );
            model.update(Msg::Assume("bandwidth".to_owned(), false));
            model.update(Msg::Dial("bandwidth.capacity".to_owned(), 9_601));
            assert!(!model.status.text().contains("no effect"), "{}", model.status.text());
            model.update(Msg::Dial("bandwidth.capacity".to_owned(), -1));
            assert!(
                model.status.text().contains("bandwidth.capacity") && model.status.text().contains("-1"),
                "{}",
                model.status.text()
            );
            assert_eq!(
                model.engine().fault("bandwidth").map(|(_, dials)| dials[0]),
                Some(9_601),
                "nothing changed"
            );
        }
    }

    #[test]
    fn invalid_preset_is_rejected_with_a_message() {
        let mut model = model();
        for (dial, value, place) in
            [("reliable.loss", 2_000_000, "reliable.loss"), ("reliable.lost", 1, "no setting")]
        {
            let settings = Settings { dials: [(dial.to_owned(), value)].into(), ..Settings::default() };
            model.update(Msg::Preset("Mine".to_owned(), settings));
            assert!(
                model.status.text().starts_with("These settings cannot be applied")
                    && model.status.text().contains(place),
                "{}",
                model.status.text()
            );
        }
        let settings = Settings { assume: [("gravity".to_owned(), false)].into(), ..Settings::default() };
        model.update(Msg::Preset("Mine".to_owned(), settings));
        assert!(
            model.status.text().contains("no assumption has the id \"gravity\""),
            "{}",
            model.status.text()
        );
    }
}
