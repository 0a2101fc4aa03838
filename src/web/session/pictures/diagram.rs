//! The space-time diagram: its toolbars, its canvas, and the table that serves as its text alternative.
//!
//! The `diagram` layer supplies the picture as plain data. This module repaints it on changes, handles
//! pointer and keyboard input, and exposes it to screen readers. Must not depend on how anything is laid out.

mod aids;
mod anchors;
mod arrange;
mod band;
mod beside;
mod cutting;
mod dot_menu;
mod grips;
mod heads;
mod instrument;
mod keys;
mod lanes;
pub(crate) mod narration;
mod odds;
pub(crate) mod pinned;
mod pointer;
mod scroll_box;
mod search;
mod sight;
mod speech;
mod stage;
mod targets;
mod tip;

use std::rc::Rc;
use std::sync::Arc;

pub(crate) use odds::odds;

use crate::kit::dom;
use crate::kit::el::{El, el, follow};
use crate::kit::memo::Memo;
use crate::kit::painter::Painter;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;
use crate::session::pictures::menus::Menus;
use crate::session::pictures::table;

use lightcone_analysis::history::Level;
use lightcone_app::picture::PictureCache;
use lightcone_app::{Model, Selection};
use lightcone_diagram::{Half, Index, Picture, Stage, View, Window};
use lightcone_engine::base::EventId;
use lightcone_engine::sim::Trace;

/// A handle to the diagram's view state and its last painted picture. Copies of this handle share state.
#[derive(Clone, Copy)]
pub(crate) struct Diagram {
    pub(crate) page: Page,
    menus: Menus,
    /// Whether the diagram is shown beside a lesson step, which then determines its visible range.
    is_guided: bool,
    canvas: StoredValue<El, LocalStorage>,
    /// The overlay on the canvas that receives pointer events and the focus.
    pub(crate) stage: StoredValue<El, LocalStorage>,
    /// The element that holds the picture, and scrolls it if it is larger.
    body: StoredValue<El, LocalStorage>,
    scroll_box: StoredValue<scroll_box::ScrollBox, LocalStorage>,
    /// The size of the visible part of the picture, in pixels.
    size: ReadSignal<(f64, f64)>,
    /// A callback that measures the diagram's size immediately.
    measure: StoredValue<Rc<dyn Fn()>, LocalStorage>,
    /// The range of the run that is visible.
    visible_range: RwSignal<VisibleRange>,
    /// How far the lanes are scrolled, in pixels.
    scroll: RwSignal<f64>,
    /// Whether the visible range scrolls to follow the current time.
    is_following: RwSignal<bool>,
    /// The event that receives the focus when the user tabs into the diagram.
    tab_stop: RwSignal<Option<EventId>>,
    /// Whether an event in the diagram has the focus, and the user reached it by keyboard.
    is_focused: RwSignal<bool>,
    /// The hovered event. It stays set while its tooltip lingers.
    hover: RwSignal<Option<EventId>>,
    /// The event under the pointer right now, without the delay for which a tooltip lingers.
    pointed: StoredValue<Option<EventId>>,
    selected: Memo<Selection>,
    /// A counter of repaints, which overlays track in order to update with the picture.
    pub(crate) painted: RwSignal<u32>,
    kept: StoredValue<PaintCache, LocalStorage>,
    /// The pictures of the runs that this one is compared with.
    beside: StoredValue<beside::ComparedPictures, LocalStorage>,
    /// The picture of the pinned run, once its code has loaded.
    pinned: StoredValue<Option<Rc<dyn pinned::PinnedPicture>>, LocalStorage>,
    /// A counter that is incremented to force a repaint when the model has not changed.
    repaint_requests: RwSignal<u32>,
}

/// The range of a run that the diagram shows.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum VisibleRange {
    /// Shows the whole run as long as it fits legibly. A longer run shows only its most recent part.
    #[default]
    Latest,
    /// The whole run.
    Whole,
    /// A range that the user has chosen.
    Chosen(Window),
    /// An automatically chosen range that is frozen for the duration of a drag.
    Held(Window),
}

/// State that is cached between repaints of the diagram.
#[derive(Default)]
struct PaintCache {
    /// The current run's picture while other runs are being compared with it. Outside a comparison, the
    /// picture is stored in `stage` instead.
    picture: Option<Picture>,
    stage: Option<Stage>,
    cache: PictureCache,
    cones: stage::Cones,
    /// The current run's side of a comparison: its picture, with the differences from the other runs marked.
    /// `None` outside a comparison.
    half: Option<Half>,
    painter: Painter,
    /// The height at which the picture was laid out, in pixels.
    height: f64,
    /// A scene id and the complete default run of that scene, which determines the picture's scale.
    scale: Option<(&'static str, Box<(Trace, Index)>)>,
}

/// Builds the Lab's space-time diagram with its toolbars.
pub(crate) fn diagram(page: Page, menus: Menus) -> El {
    let (diagram, body) = Diagram::with_body(page, menus, false);
    let body = diagram
        .make_scrollable(body.class("pane-body"))
        .child(odds(diagram))
        .child(tip::tip(diagram))
        .child(diagram.envelope())
        .child(table::table(page, diagram.painted))
        .shows(move || match page.is_measures.get() {
            true => crate::session::on_demand::EXTRAS.view(|extras| (extras.measures)(page)),
            false => Vec::new(),
        });
    el("section")
        .class("pane space-time")
        .attr("aria-label", say!("diagram.space-time-diagram"))
        .child(diagram.head())
        .child(diagram.second_head())
        .child(diagram.staged(diagram.tiles(body)))
        .child(lanes::popover(diagram))
        .child(cutting::popover(diagram))
        .child(search::popover(diagram))
}

impl Diagram {
    /// Creates a diagram and the element that holds its backdrop, canvas and markers. The caller must insert
    /// that element into the document.
    pub(crate) fn with_body(page: Page, menus: Menus, is_guided: bool) -> (Self, El) {
        let canvas = el("canvas").class("space-time-picture").attr("aria-hidden", "true");
        let stage = el("div").class("space-time-picture");
        let body = el("div");
        let (size, measure) = dom::measured(if is_guided { &stage } else { &body });
        let diagram = Self {
            page,
            menus,
            is_guided,
            canvas: StoredValue::new_local(canvas.clone()),
            stage: StoredValue::new_local(stage.clone()),
            body: StoredValue::new_local(body.clone()),
            scroll_box: StoredValue::new_local(scroll_box::ScrollBox::default()),
            size,
            measure: StoredValue::new_local(measure),
            visible_range: RwSignal::new(VisibleRange::default()),
            scroll: RwSignal::new(0.0),
            is_following: RwSignal::new(true),
            tab_stop: RwSignal::new(None),
            is_focused: RwSignal::new(false),
            hover: RwSignal::new(None),
            pointed: StoredValue::new(None),
            selected: page.part(|model| model.view.selection),
            painted: RwSignal::new(0),
            kept: StoredValue::new_local(PaintCache::default()),
            beside: StoredValue::new_local(beside::ComparedPictures::default()),
            pinned: StoredValue::new_local(None),
            repaint_requests: RwSignal::new(0),
        };
        diagram.reset_view_on_change();
        diagram.return_to_present();
        let colours = page.host.colour_changes();
        diagram.follow_run(colours);
        diagram.follow_pointer(colours);
        diagram.keep_menu_at_dot();
        page.seen.set_value(Some(Rc::new(move || {
            let events = |picture: &Picture| picture.dots.iter().map(|dot| dot.event).collect();
            diagram.picture(events).unwrap_or_default()
        })));
        page.revealer.set_value(Some(Rc::new(move |event| diagram.reveal(event))));
        let body = diagram.watch_band(body, colours);
        let body = body.child(diagram.backdrop()).child(canvas).child(diagram.set_up_overlay(stage));
        (diagram, body.shows(anchors::marks(diagram)))
    }

    /// Returns whether the time axis is vertical, either by the user's choice or because a lesson is shown on
    /// a phone.
    fn is_vertical(self) -> bool {
        self.is_guided
            && self.page.is_phone.get_untracked()
            && self.page.read(|model| {
                !model.features().is_standalone
                    && model.instrument().is_none()
                    && !model.guide().is_time_rightwards()
            })
            || self.page.read(|model| model.view.look.is_vertical)
    }

    /// Installs an effect that resets zoom and scroll when the scene, lesson step, axis or observer changes.
    /// Changing the scene's settings keeps them, except in a protocol, which must show the effect of each change.
    fn reset_view_on_change(self) {
        let what = self.page.part(|model| {
            let run = model.features().is_previewed.then(|| model.revision());
            (model.scene().id, run, model.guide().step, model.view.axis, model.view.view_as)
        });
        let mut before = what.get_untracked();
        follow(move || {
            let now = what.get();
            if before != now {
                before = now;
                self.visible_range.set(VisibleRange::default());
                self.scroll.set(0.0);
                self.tab_stop.set(None);
                self.is_following.set(true);
            }
        });
    }

    /// Installs an effect that pans back to the current time whenever the playback position changes. It
    /// applies only while the Lab's tools are closed, because the user then has no *Follow* button to do
    /// this.
    fn return_to_present(self) {
        let position = self.page.part(Model::position);
        follow(move || {
            position.get();
            if untrack(|| !self.is_guided && !self.page.has_tools.get() && !self.is_following.get()) {
                self.visible_range.set(VisibleRange::default());
                self.is_following.set(true);
            }
        });
    }

    /// Installs an effect that repaints the diagram whenever something visible changes.
    fn follow_run(self, colours: ReadSignal<u32>) {
        let run = self.page.part(|model| {
            let run = Arc::as_ptr(model.engine().setup()).addr();
            let others = model.others().iter().map(|other| (other.position(), other.chosen()));
            let others: Vec<_> = others.collect();
            // Whatever a lesson hides during a question must appear as soon as it is answered.
            let asked = (
                model.open_question().is_some(),
                model.is_asking(),
                // A question of *Predict* may have the same position and time as the step before it.
                lightcone_app::lab::rules::predict::is_asking(model),
                model.lesson_overlays(),
                model.guide().step,
                model.guide().frame,
                lightcone_app::beats::view(model).map(|beat| beat.index),
            );
            let index = (model.revision(), model.trace().branch(), model.position(), model.shown_now());
            (run, index, model.view.clone(), others, asked, model.instrument().is_some())
        });
        let is_moving = self.page.part(Model::is_moving);
        let has_rule = self.page.part(lightcone_app::lab::rules::panel::is_shown);
        let mut before = None;
        let mut painted_moment = None;
        follow(move || {
            self.repaint_requests.track();
            self.page.is_phone.track();
            self.page.is_true_scale.track();
            self.page.has_heartbeats.track();
            self.page.has_tools.track();
            self.page.odds.track();
            has_rule.with(|_| ());
            self.page.shown_claim.track();
            // Another run changes the rest of the page and hence the picture's size, so wait for the layout.
            let subject = run.with(|run| run.0);
            if before.replace(subject).is_some_and(|before| before != subject) {
                return dom::when_settled(move || {
                    // By then the page may have switched between the Lab and the guided form, which disposes
                    // of this diagram.
                    if self.measure.try_with_value(|measure| measure()).is_some() {
                        self.request_repaint();
                    }
                });
            }
            let is_focused = self.is_focused.get().then(|| self.tab_stop.get()).flatten();
            let (width, height) = self.size.get();
            let view = (self.visible_range.get(), self.scroll.get(), self.is_following.get());
            let moment = Some(run.with(|run| run.1));
            // The table and the measures cover the picture, so there is no need to paint it.
            if !self.page.is_table.get() && !self.page.is_measures.get() && width >= 1.0 && height >= 1.0 {
                self.paint((width, height), view, is_focused, !is_moving.get(), colours.get());
                untrack(|| self.follow_in_box());
                self.follow_scroll(colours.get());
                painted_moment = moment;
                self.painted.update(|n| *n = n.wrapping_add(1));
                let lacks_stamps = self.picture(|picture| picture.counts.unstamped > 0) == Some(true);
                if lacks_stamps != self.page.lacks_stamps.get_untracked() {
                    self.page.lacks_stamps.set(lacks_stamps);
                }
            } else if painted_moment.take_if(|painted| Some(*painted) != moment).is_some() {
                self.forget_picture();
            }
        });
    }

    /// Installs an effect that labels what the pointer is over. It keeps the layout, and repaints only if a label
    /// appears or disappears.
    fn follow_pointer(self, colours: ReadSignal<u32>) {
        follow(move || {
            let (message, event) = (self.page.pointed.get(), self.hover.get());
            self.kept.update_value(|kept| {
                if kept.stage.as_mut().is_some_and(|stage| stage.point_at(message, event)) {
                    self.paint_stage(kept, colours.get_untracked());
                }
            });
        });
    }

    /// Discards the last painted picture, so that overlays do not describe an earlier run.
    fn forget_picture(self) {
        self.kept.update_value(|kept| (kept.picture, kept.stage, kept.half) = (None, None, None));
        self.painted.update(|n| *n = n.wrapping_add(1));
    }

    fn paint(
        self,
        (width, height): (f64, f64),
        (range, scroll, is_following): (VisibleRange, f64, bool),
        focus: Option<EventId>,
        speaks: bool,
        changes: u32,
    ) {
        self.kept.update_value(|kept| {
            self.page.read(|model| {
                let (width, height) = self.size_picture(kept, model, (width, height));
                kept.height = height;
                self.move_band(kept, height);
                let view = match self.is_guided {
                    true => model.lesson_view(
                        (width, height),
                        self.page.is_phone.get_untracked() || self.is_vertical(),
                    ),
                    false => model.lab_view((width, height)),
                };
                let mut view = View { scroll, focus, speaks, ..view };
                kept.cache.follow(model, &view);
                view.below = odds::room(self.page, model);
                if !self.is_guided {
                    let shown = self.page.shown_claim.get_untracked();
                    view.level = shown.and_then(Level::named).unwrap_or(view.level);
                    kept.follow_scale(model);
                }
                view.window = match range {
                    VisibleRange::Whole | VisibleRange::Chosen(_) if self.is_scrolling() => None,
                    VisibleRange::Latest if self.is_guided || view.window.is_some() => view.window,
                    _ => kept.window(model, &view, range, is_following && !self.is_guided),
                };
                if !model.others().is_empty() && self.paint_comparison(kept, model, &view, changes) {
                    return;
                }
                kept.half = None;
                let cones_closed = self.open_cones(&mut kept.cones, model.view.selection);
                kept.cache.point_at(self.page.pointed.get_untracked(), self.hover.get_untracked());
                kept.cache.set_clock(dom::now_millis());
                let stacked =
                    self.pinned.get_value().and_then(|it| it.paint(model, &mut kept.cache, &view, changes));
                let stage = stacked.unwrap_or_else(|| kept.cache.stage(model, &view, cones_closed));
                if kept.cache.is_gliding() {
                    self.repaint_in_next_frame();
                }
                (kept.picture, kept.stage) = (None, Some(stage));
                self.paint_stage(kept, changes);
            });
        });
    }

    /// Forces a repaint of the diagram.
    fn request_repaint(self) {
        self.repaint_requests.update(|n| *n = n.wrapping_add(1));
    }

    fn repaint_in_next_frame(self) {
        // The diagram may be gone by then.
        request_animation_frame(move || _ = self.repaint_requests.try_update(|n| *n = n.wrapping_add(1)));
    }

    /// Calls `select` with the last painted picture. Returns `None` if nothing has been painted yet.
    pub(crate) fn picture<T>(self, select: impl FnOnce(&Picture) -> T) -> Option<T> {
        self.kept.with_value(|kept| {
            kept.stage.as_ref().map(|stage| &stage.picture).or(kept.picture.as_ref()).map(select)
        })
    }
}
