//! Paints a drawing on an HTML canvas, resolving its tones to the page's colours.
//!
//! The diagram package decides the order of the drawing calls, and this module translates each to the canvas
//! API. Must not depend on what the shapes represent.

use std::cell::RefCell;
use std::ops::Range;

use js_sys::{JsString, Uint8Array};
use lightcone_diagram::canvas::{self, Canvas, Texts};
use lightcone_diagram::shape::{Anchor, Drawing, Font, Point};
use lightcone_diagram::{Theme, Tone};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, BlobPropertyBag, CanvasRenderingContext2d, HtmlCanvasElement};

use crate::kit::dom;
use crate::kit::prelude::*;

/// Stroke width of the halo around text, in pixels.
const HALO: f64 = 6.0;

#[wasm_bindgen]
extern "C" {
    /// Canvas context bindings that take JavaScript strings. Passing a Rust string copies it, and
    /// garbage-collecting thousands of copies occasionally delays a frame.
    type Context;
    type Gradient;

    #[wasm_bindgen(method, js_name = createRadialGradient)]
    fn radial_gradient(this: &Context, x0: f64, y0: f64, r0: f64, x1: f64, y1: f64, r1: f64) -> Gradient;
    #[wasm_bindgen(method, catch, js_name = addColorStop)]
    fn add_stop(this: &Gradient, offset: f64, colour: &str) -> Result<(), JsValue>;
    #[wasm_bindgen(method, setter, js_name = fillStyle)]
    fn set_fill_gradient(this: &Context, style: &Gradient);
    #[wasm_bindgen(method, setter, js_name = fillStyle)]
    fn set_fill_style(this: &Context, style: &JsString);
    #[wasm_bindgen(method, setter, js_name = strokeStyle)]
    fn set_stroke_style(this: &Context, style: &JsString);
    #[wasm_bindgen(method, setter)]
    fn set_font(this: &Context, font: &JsString);
    #[wasm_bindgen(method, js_name = strokeText)]
    fn stroke_text(this: &Context, text: &JsString, x: f64, y: f64);
    #[wasm_bindgen(method, js_name = fillText)]
    fn fill_text(this: &Context, text: &JsString, x: f64, y: f64);
}

/// Paints drawings on a canvas, caching the page's colours until they change.
#[derive(Debug, Default)]
pub struct Painter {
    /// The range of y coordinates that the canvas holds, or `None` for the whole drawing.
    pub band: Option<Range<f64>>,
    /// The canvas's computed style, from which `colours` and `fonts` are read on demand.
    style: Option<web_sys::CssStyleDeclaration>,
    colours: RefCell<Vec<(Tone, JsString)>>,
    fonts: RefCell<Vec<(Font, JsString)>>,
    read_at: Option<u32>,
}

/// Returns a counter that increases whenever the colours or the device pixel ratio may have changed.
pub(crate) fn count_colour_changes(track_theme: impl Fn() + 'static) -> ReadSignal<u32> {
    let (count, set_count) = signal(0_u32);
    let change = move || {
        // Wait, because another effect sets the theme attribute in the same tick.
        dom::when_settled(move || set_count.update(|count| *count = count.wrapping_add(1)));
    };
    Effect::new(move |_| {
        track_theme();
        change();
    });
    for query in ["(prefers-color-scheme: dark)", "(forced-colors: active)", "(prefers-contrast: more)"] {
        dom::follow_media(query, move |_| change());
    }
    let ratio = StoredValue::new(window().device_pixel_ratio());
    dom::listen_while_shown::<web_sys::Event>(&window(), "resize", move |_| {
        let now = window().device_pixel_ratio();
        if ratio.get_value() != now {
            ratio.set_value(now);
            change();
        }
    });
    count
}

impl Painter {
    /// Paints `drawing` on `canvas`. `changes` is the current value of `colour_changes`; a new value clears
    /// the cached colours.
    pub fn paint(&mut self, canvas: &HtmlCanvasElement, drawing: &Drawing, changes: u32) {
        if self.read_at != Some(changes) {
            self.read_style(canvas);
            self.read_at = Some(changes);
        }
        let ratio = window().device_pixel_ratio() * dom::display_scale(canvas);
        // A scaled-down canvas is resampled again, so oversample to keep small text legible.
        let ratio = if ratio < 0.95 { 2.0 * ratio } else { ratio };
        self.put(canvas, drawing, ratio);
    }

    /// Renders `drawing` to a new canvas for export, with an opaque background and at up to double
    /// resolution. Uses the theme's colours, except that `is_for_paper` forces black text on white.
    pub fn poster(drawing: &Drawing, is_for_paper: bool) -> Option<HtmlCanvasElement> {
        let canvas: HtmlCanvasElement = document().create_element("canvas").ok()?.dyn_into().ok()?;
        let mut painter = Self::default();
        painter.read_style(&document().document_element()?);
        if is_for_paper {
            cached(&painter.colours, Tone::Ink, || "#000000".into());
            cached(&painter.colours, Tone::Panel, || "#ffffff".into());
        }
        let context = painter.put(&canvas, drawing, 2.0)?;
        // Paint the background behind the existing content.
        context.set_global_composite_operation("destination-over").ok()?;
        context.unchecked_ref::<Context>().set_fill_style(&painter.colour(Tone::Panel));
        context.fill_rect(0.0, 0.0, drawing.width, drawing.height);
        Some(canvas)
    }

    fn put(
        &mut self,
        canvas: &HtmlCanvasElement,
        drawing: &Drawing,
        ratio: f64,
    ) -> Option<CanvasRenderingContext2d> {
        let context: CanvasRenderingContext2d = canvas.get_context("2d").ok().flatten()?.dyn_into().ok()?;
        let Range { start: top, end: bottom } = self.band.clone().unwrap_or(0.0..drawing.height);
        let ratio = ratio.min(max_ratio(drawing.width, bottom - top));
        let pixels = |length: f64| (length * ratio).round() as u32;
        let (width, height) = (pixels(drawing.width), pixels(bottom - top));
        // Setting the size clears the canvas, and takes time even if it stays the same.
        if (canvas.width(), canvas.height()) != (width, height) {
            canvas.set_width(width);
            canvas.set_height(height);
        }
        let _ = context.set_transform(ratio, 0.0, 0.0, ratio, 0.0, -top * ratio);
        context.clear_rect(0.0, top, drawing.width, bottom - top);
        context.set_line_join("round");
        canvas::paint(
            drawing,
            &mut Brush { painter: self, context: context.clone(), line: None, font: None },
        );
        Some(context)
    }

    fn read_style(&mut self, element: &web_sys::Element) {
        let style = window().get_computed_style(element).ok().flatten();
        *self = Self { band: self.band.take(), style, ..Self::default() };
    }

    fn token(&self, token: &str) -> Option<String> {
        let value = self.style.as_ref()?.get_property_value(token).ok()?;
        Some(value.trim().to_owned()).filter(|value| !value.is_empty())
    }

    fn colour(&self, tone: Tone) -> JsString {
        let read =
            || self.token(tone.token()).map_or_else(|| Theme::Light.colour(tone).into(), JsString::from);
        cached(&self.colours, tone, read)
    }

    fn font(&self, font: Font) -> JsString {
        let read = || {
            let (slant, token, other) = match font {
                Font::Code | Font::Stamp => ("", "--mono", "monospace"),
                Font::Aside => ("italic ", "--serif", "serif"),
                _ => ("", "--sans", "sans-serif"),
            };
            let family = self.token(token).unwrap_or_else(|| other.to_owned());
            JsString::from(format!("{slant}{} {}px {family}", font.weight(), font.size()))
        };
        cached(&self.fonts, font, read)
    }
}

/// Returns the maximum number of canvas pixels per pixel of an area at which all browsers paint it.
fn max_ratio(width: f64, height: f64) -> f64 {
    // Safari's limits are 16,777,216 pixels, and 16,384 on a side. The differences allow for rounding.
    const MAX_AREA: f64 = 16_700_000.0;
    const MAX_SIDE: f64 = 16_300.0;
    (MAX_AREA / (width * height)).sqrt().min(MAX_SIDE / width.max(height))
}

/// A stroke style without its colour: width, dash pattern, and whether the caps are round.
type Line = (f64, &'static [f64], bool);

/// Returns the cached value for `key`, calling `read` to compute it on a miss.
fn cached<K: PartialEq>(
    cache: &RefCell<Vec<(K, JsString)>>,
    key: K,
    read: impl FnOnce() -> JsString,
) -> JsString {
    if let Some((_, value)) = cache.borrow().iter().find(|(known, _)| *known == key) {
        return value.clone();
    }
    let value = read();
    cache.borrow_mut().push((key, value.clone()));
    value
}

/// The `Canvas` implementation for an HTML canvas. It tracks the current stroke and font, because setting
/// them again is slow.
struct Brush<'a> {
    painter: &'a Painter,
    context: CanvasRenderingContext2d,
    line: Option<Line>,
    font: Option<Font>,
}

impl Brush<'_> {
    fn context(&self) -> &Context {
        self.context.unchecked_ref()
    }
}

impl Canvas for Brush<'_> {
    fn set_fill(&mut self, tone: Tone) {
        self.context().set_fill_style(&self.painter.colour(tone));
    }

    fn set_stroke(&mut self, tone: Tone, width: f64, dash: &'static [f64], is_round: bool) {
        if self.line != Some((width, dash, is_round)) {
            if self.line.is_none_or(|(_, before, _)| before != dash) {
                let dash: js_sys::Array = dash.iter().map(|length| JsValue::from_f64(*length)).collect();
                let _ = self.context.set_line_dash(&dash);
            }
            self.context.set_line_width(width);
            self.context.set_line_cap(if is_round { "round" } else { "butt" });
            self.line = Some((width, dash, is_round));
        }
        self.context().set_stroke_style(&self.painter.colour(tone));
    }

    fn set_opacity(&mut self, opacity: f64) {
        self.context.set_global_alpha(opacity);
    }

    fn set_font(&mut self, font: Font, anchor: Anchor) {
        if self.font != Some(font) {
            self.context().set_font(&self.painter.font(font));
            self.font = Some(font);
        }
        self.context.set_text_align(match anchor {
            Anchor::Start => "left",
            Anchor::Middle => "center",
            Anchor::End => "right",
        });
    }

    fn begin_path(&mut self) {
        self.context.begin_path();
    }

    fn move_to(&mut self, at: Point) {
        self.context.move_to(at.x, at.y);
    }

    fn line_to(&mut self, at: Point) {
        self.context.line_to(at.x, at.y);
    }

    fn close_path(&mut self) {
        self.context.close_path();
    }

    fn circle(&mut self, at: Point, radius: f64) {
        self.context.move_to(at.x + radius, at.y);
        let _ = self.context.arc(at.x, at.y, radius, 0.0, std::f64::consts::TAU);
    }

    fn rect(&mut self, at: Point, width: f64, height: f64, round: f64) {
        if round > 0.0 {
            let max = width.min(height) / 2.0;
            let _ = self.context.round_rect_with_f64(at.x, at.y, width, height, round.min(max));
        } else {
            self.context.rect(at.x, at.y, width, height);
        }
    }

    fn fill(&mut self) {
        self.context.fill();
    }

    fn stroke(&mut self) {
        self.context.stroke();
    }

    fn glow(&mut self, tone: Tone, opacity: f64, at: Point, radius: f64) {
        // Fill colours are the same in both themes, and have the form `#rrggbb`.
        let colour = Theme::Light.colour(tone);
        let gradient = self.context().radial_gradient(at.x, at.y, 0.0, at.x, at.y, radius.max(1.0));
        let _ = gradient.add_stop(0.0, colour).and(gradient.add_stop(1.0, &format!("{colour}15")));
        self.context().set_fill_gradient(&gradient);
        self.set_opacity(opacity);
        self.context.fill();
    }

    fn texts(&mut self, texts: &[Texts<'_>]) {
        // Convert each text to a JavaScript string only once, because every conversion creates garbage.
        let hand_over = |alike: &Texts<'_>| alike.all.iter().map(|(_, text)| JsString::from(*text)).collect();
        let handed: Vec<Vec<JsString>> = texts.iter().map(hand_over).collect();
        self.set_stroke(Tone::Panel, HALO, &[], false);
        for (alike, handed) in texts.iter().zip(&handed).filter(|(alike, _)| alike.font.has_halo()) {
            self.set_font(alike.font, alike.anchor);
            for (text, (at, _)) in handed.iter().zip(&alike.all) {
                self.context().stroke_text(text, at.x, at.y);
            }
        }
        for (alike, handed) in texts.iter().zip(&handed) {
            self.set_font(alike.font, alike.anchor);
            self.set_fill(alike.tone);
            for (text, (at, _)) in handed.iter().zip(&alike.all) {
                self.context().fill_text(text, at.x, at.y);
            }
        }
    }
}

/// Downloads `canvas` as a PNG file. Calls `failed` if there is no canvas or the browser cannot encode it,
/// for example because it is too large.
pub(crate) fn download_png(name: &str, canvas: Option<&HtmlCanvasElement>, failed: impl FnOnce()) {
    match canvas.and_then(png) {
        Some(blob) => dom::download_blob(name, &blob),
        None => failed(),
    }
}

/// Encodes `canvas` at once. Chromium's `toBlob` waits for an idle period, often for a whole second.
fn png(canvas: &HtmlCanvasElement) -> Option<Blob> {
    let url = canvas.to_data_url().ok()?;
    let decoded = window().atob(url.strip_prefix("data:image/png;base64,")?).ok()?;
    let bytes = Uint8Array::from(&Vec::from_iter(decoded.chars().map(|byte| byte as u8))[..]);
    let options = BlobPropertyBag::new();
    options.set_type("image/png");
    Blob::new_with_u8_array_sequence_and_options(&js_sys::Array::of1(&bytes), &options).ok()
}
