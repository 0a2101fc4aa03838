//! UI state that is independent of the run, such as open panels and the selected tab.
//!
//! It is not stored in links or saved sessions, and changing it does not affect playback. By contrast, a
//! [`crate::Dialog`] pauses the run, and only one can be open at a time.

pub(crate) mod instrument;
pub(crate) mod pacing;
pub(crate) mod rule_panel;

use std::collections::BTreeMap;

/// A tab of the Lab's side panel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    /// The assumptions and their dials.
    #[default]
    Switches,
    /// The scene's dials, the seed, the presets and the fault matrix.
    Setup,
    /// The lesson and its claims, or information about an imported log.
    Lesson,
}

/// A page of the inspector panel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Drawer {
    /// Details of the current selection.
    #[default]
    Details,
    /// The branches of the session's history.
    History,
}

/// A part of the page that can be shown or hidden.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Panel {
    /// The inspector, which shows details of the selection and the history.
    Inspector,
    /// The Lab's tools for viewing and navigating a run.
    Tools,
    /// The table of events, in place of the diagram.
    Table,
    /// The run's metrics, shown in place of the events.
    Measures,
    /// The drawer of assumption switches in a lesson.
    Assumptions,
    /// The list of presets.
    Presets,
    /// The command palette.
    Palette,
    /// The fault matrix.
    Matrix,
    /// The world view, in place of the lanes.
    World,
    /// Draws the time axis to scale instead of stretching it around events.
    TrueScale,
    /// Shows heartbeat messages in the picture of the free-play cluster.
    Heartbeats,
    /// Makes a protocol ask what a node will do before it acts.
    Predict,
}

/// A message that changes the [`PageState`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PageMsg {
    /// Opens a panel.
    Open(Panel),
    /// Closes a panel.
    Close(Panel),
    /// Toggles a panel.
    Toggle(Panel),
    /// Selects a tab.
    Tab(Tab),
    /// Opens the inspector at the given page.
    Drawer(Drawer),
    /// Selects the inspector's page without opening the inspector.
    DrawerPage(Drawer),
    /// Shows the description of the fault with this ID. `None` hides it.
    About(Option<&'static str>),
    /// Toggles the display of the probability that a correctness claim holds. The string is the claim's ID.
    ToggleOdds(&'static str),
    /// Highlights the events relevant to a correctness claim: its violation, or the ordering that it is
    /// about. The string is the claim's ID.
    ShowClaim(&'static str),
    /// Toggles the diagram's highlighting for the correctness claim with this ID.
    ToggleClaim(&'static str),
    /// Opens an exercise, given its ID and optional source code from a link. `None` closes it.
    Exercise(Option<(String, Option<String>)>),
    /// Switches to the lesson layout without opening a lesson step, so that an embedded page can show a
    /// linked run. Lasts until the user opens the lesson or the Lab screen.
    Embed,
}

/// The state of the page's panels and tabs, which is kept when the session is replaced.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PageState {
    /// A bit for each open [`Panel`].
    open: u32,
    tab: Tab,
    drawer: Drawer,
    about: Option<&'static str>,
    odds: Option<&'static str>,
    shown_claim: Option<&'static str>,
    exercise: Option<(String, Option<String>)>,
    is_embedded: bool,
    /// The title or question above the open protocol's headline. Empty if there is none.
    pub(crate) title: String,
    /// The progress of event-by-event playback in the Lab, or `None` if the Lab plays at constant speed.
    pub(crate) pacing: Option<pacing::Pacing>,
    /// The ID of the lesson chosen in the Lab's menu, while it is loading.
    pub(crate) opening: Option<&'static str>,
    pub(crate) rule: rule_panel::PanelState,
    pub(crate) instrument: instrument::InstrumentState,
    /// Every set of dials that the Lab has fitted to a run, as opposed to those that the user chose.
    pub(crate) fitted: Vec<Dials>,
}

impl PageState {
    /// Returns whether `panel` is open.
    pub fn is_open(&self, panel: Panel) -> bool {
        self.open & bit(panel) != 0
    }

    /// Returns the selected tab of the Lab's side panel.
    pub fn tab(&self) -> Tab {
        self.tab
    }

    /// Returns the selected page of the inspector.
    pub fn drawer(&self) -> Drawer {
        self.drawer
    }

    /// Returns the ID of the fault whose description is shown.
    pub fn about(&self) -> Option<&'static str> {
        self.about
    }

    /// Returns the ID of the claim whose probability is shown below the lanes.
    pub fn odds(&self) -> Option<&'static str> {
        self.odds
    }

    /// Returns the ID of the claim that is highlighted in the diagram.
    pub fn shown_claim(&self) -> Option<&'static str> {
        self.shown_claim
    }

    /// Returns the ID of the open exercise, and any source code supplied by a link.
    pub fn exercise(&self) -> Option<&(String, Option<String>)> {
        self.exercise.as_ref()
    }

    pub(crate) fn is_embedded(&self) -> bool {
        self.is_embedded
    }

    /// Leaves the embedded layout that [`PageMsg::Embed`] enabled. Called when the user opens the lesson or
    /// the Lab screen.
    pub(crate) fn end_embedding(&mut self) {
        self.is_embedded = false;
    }

    pub(crate) fn set(&mut self, panel: Panel, is_open: bool) {
        self.update(if is_open { PageMsg::Open(panel) } else { PageMsg::Close(panel) });
    }

    pub(crate) fn update(&mut self, msg: PageMsg) {
        match msg {
            PageMsg::Toggle(panel) if self.is_open(panel) => self.update(PageMsg::Close(panel)),
            PageMsg::Open(panel) | PageMsg::Toggle(panel) => {
                // The world view would hide these two.
                if matches!(panel, Panel::Table | Panel::Measures) {
                    self.open &= !bit(Panel::World);
                }
                self.open |= bit(panel);
            }
            PageMsg::Close(panel) => self.open &= !bit(panel),
            PageMsg::Tab(tab) => self.tab = tab,
            PageMsg::Drawer(drawer) => {
                self.drawer = drawer;
                self.open |= bit(Panel::Inspector);
            }
            PageMsg::DrawerPage(drawer) => self.drawer = drawer,
            PageMsg::About(fault) => self.about = fault,
            PageMsg::ToggleOdds(claim) => self.odds = (self.odds != Some(claim)).then_some(claim),
            PageMsg::ShowClaim(claim) => self.shown_claim = Some(claim),
            PageMsg::ToggleClaim(claim) => {
                self.shown_claim = (self.shown_claim != Some(claim)).then_some(claim);
            }
            PageMsg::Exercise(exercise) => self.exercise = exercise,
            PageMsg::Embed => self.is_embedded = true,
        }
    }
}

const fn bit(panel: Panel) -> u32 {
    1 << panel as u32
}

/// Values of one fault's dials, keyed by `fault.dial`.
pub(crate) type Dials = BTreeMap<String, i64>;

#[cfg(test)]
mod tests {
    use lightcone_course::scenes;
    use lightcone_engine::sim::Trace;
    use lightcone_formats::{Execution, Remarks};

    use super::*;
    use crate::{Dialog, LessonMsg, LogFile, Model, Msg, save};

    fn model_after(msgs: impl IntoIterator<Item = PageMsg>) -> Model {
        let mut model = Model::new(scenes::OPENING);
        msgs.into_iter().for_each(|msg| model.update(Msg::Page(msg)));
        model
    }

    #[test]
    fn opening_a_panel_does_not_affect_playback_or_the_saved_session() {
        let mut model = model_after([]);
        model.update(Msg::Run);
        model.caveat = "It has no effect.".to_owned();
        let seen =
            |it: &Model| (it.pace.clone(), it.status.clone(), it.caveat.clone(), it.can_undo(), save(it));
        let before = seen(&model);
        for msg in
            [PageMsg::Open(Panel::Presets), PageMsg::Tab(Tab::Lesson), PageMsg::Drawer(Drawer::History)]
        {
            model.update(Msg::Page(msg));
            assert_eq!(seen(&model), before);
        }
        assert!(model.is_moving());
    }

    #[test]
    fn panels_and_dialogs_open_and_close_independently() {
        let mut model = model_after([PageMsg::Open(Panel::Matrix), PageMsg::Drawer(Drawer::History)]);
        model.update(Msg::Dialog(Dialog::Help));
        model.update(Msg::Page(PageMsg::Close(Panel::Matrix)));
        assert_eq!(model.dialog, Some(Dialog::Help));
        model.update(Msg::Close);
        assert!(model.page().is_open(Panel::Inspector) && !model.page().is_open(Panel::Matrix));
    }

    #[test]
    fn opening_the_table_or_metrics_panel_closes_the_world_panel() {
        for panel in [Panel::Table, Panel::Measures] {
            let model = model_after([PageMsg::Open(Panel::World), PageMsg::Toggle(panel)]);
            assert!(model.page().is_open(panel) && !model.page().is_open(Panel::World));
        }
    }

    #[test]
    fn toggling_twice_restores_the_initial_state() {
        for msg in [PageMsg::Toggle(Panel::Table), PageMsg::ToggleOdds("a"), PageMsg::ToggleClaim("a")] {
            assert_ne!(*model_after([msg.clone()]).page(), PageState::default());
            assert_eq!(*model_after([msg.clone(), msg]).page(), PageState::default());
        }
        assert_eq!(
            model_after([PageMsg::ToggleOdds("a"), PageMsg::ToggleOdds("b")]).page().odds(),
            Some("b")
        );
    }

    #[test]
    fn open_panels_stay_open_after_changing_the_seed_or_importing_a_log() {
        let mut model = model_after([PageMsg::Open(Panel::Table)]);
        model.update(Msg::Seed("12345".to_owned()));
        let trace = Trace::of_log(vec!["a".to_owned()]);
        let executions = vec![Execution { name: String::new(), trace, remarks: Remarks::default() }];
        model.open_log(LogFile { title: "a.log".to_owned(), format: String::new(), executions });
        assert!(model.log_format().is_some() && model.page().is_open(Panel::Table));
        model.update(Msg::Page(PageMsg::Tab(Tab::Setup)));
        model.update(Msg::CloseLog);
        assert_eq!((model.page().is_open(Panel::Table), model.page().tab()), (true, Tab::Setup));
    }

    #[test]
    fn embedded_page_stays_in_guided_mode_until_the_user_switches_to_lab_mode() {
        let mut model = model_after([PageMsg::Embed]);
        assert!(model.is_guided() && !model.guide().is_shown);
        model.update(Msg::Guide(LessonMsg::Show(false)));
        assert!(!model.is_guided());
        model.update(Msg::Guide(LessonMsg::Show(true)));
        assert!(model.is_guided());
    }
}
