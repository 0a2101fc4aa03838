//! Transposes shapes for diagrams in which time runs downwards. Text is moved but not rotated.

use crate::shape::{Figure, Point, Shape};

/// Converts a layer from horizontal layout coordinates to screen coordinates, swapping x and y if
/// `is_vertical`.
pub(crate) fn orient_layer(is_vertical: bool, mut layer: Vec<Figure>) -> Vec<Figure> {
    for (shape, _) in layer.iter_mut().filter(|_| is_vertical).flat_map(|figure| &mut figure.shapes) {
        each_point(shape, |at| *at = Point::new(at.y, at.x));
        if let Shape::Rect { width, height, .. } = shape {
            std::mem::swap(width, height);
        }
    }
    layer
}

/// Translates a shape by `x` and `y` pixels.
pub(crate) fn move_by(shape: &mut Shape, x: f64, y: f64) {
    each_point(shape, |at| *at = Point::new(at.x + x, at.y + y));
}

fn each_point(shape: &mut Shape, change: impl Fn(&mut Point)) {
    match shape {
        Shape::Line(from, to) => [from, to].into_iter().for_each(change),
        Shape::Path { points, .. } => points.iter_mut().for_each(change),
        Shape::Glow { points, at, .. } => points.iter_mut().chain([at]).for_each(change),
        Shape::Circle { at, .. } | Shape::Rect { at, .. } | Shape::Text { at, .. } => change(at),
    }
}
