//! A picture as figures with keys, and the frames of the animation from one such picture to another.

use crate::shape::{Drawing, Figure, Point, Shape};

/// Figures from the lowest to the uppermost. Those of two pictures that have one key are the same thing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Parts {
    pub(super) empty: Drawing,
    pub(super) figures: Vec<(String, Figure)>,
}

impl Parts {
    pub(super) fn add(&mut self, key: &str, figure: Figure) {
        self.figures.push((format!("{}/{}/{key}", figure.class, figure.kind), figure));
    }

    /// The drawing, with a layer for each figure.
    pub fn drawing(&self) -> Drawing {
        Drawing {
            layers: self.figures.iter().map(|(_, it)| vec![it.clone()]).collect(),
            ..self.empty.clone()
        }
    }

    fn find(&self, key: &str) -> Option<&Figure> {
        self.figures.iter().find(|(own, _)| own == key).map(|(_, figure)| figure)
    }

    /// The picture at a share of the way from an older one. What both have moves; the rest fades out early, or in late.
    #[must_use]
    pub fn since(&self, old: &Self, share: f64) -> Self {
        let eased = share * share * (3.0 - 2.0 * share);
        let mut figures = Vec::new();
        for (key, figure) in &self.figures {
            let figure = old
                .find(key)
                .map_or_else(|| faded(figure, 2.0 * share - 1.0), |old| moved(old, figure, eased));
            figures.push((key.clone(), figure));
        }
        let gone = old.figures.iter().filter(|(key, _)| share < 0.5 && self.find(key).is_none());
        figures.extend(gone.map(|(key, figure)| (key.clone(), faded(figure, 1.0 - 2.0 * share))));
        Self { empty: self.empty.clone(), figures }
    }
}

fn faded(figure: &Figure, opacity: f64) -> Figure {
    let mut figure = figure.clone();
    figure.shapes.iter_mut().for_each(|(_, style)| style.opacity *= opacity.max(0.0));
    figure
}

/// The nearer of the two figures, with its points moved towards the other's.
fn moved(old: &Figure, new: &Figure, share: f64) -> Figure {
    let (near, far, share) = if share < 0.5 { (old, new, share) } else { (new, old, 1.0 - share) };
    let (mut near, mut far) = (near.clone(), far.clone());
    let (own, others) = (points(&mut near), points(&mut far));
    if own.len() == others.len() {
        own.into_iter().zip(others).for_each(|(own, other)| *own = own.toward(*other, share));
    }
    near
}

fn points(figure: &mut Figure) -> Vec<&mut Point> {
    let mut all = Vec::new();
    for (shape, _) in &mut figure.shapes {
        match shape {
            Shape::Line(from, to) => all.extend([from, to]),
            Shape::Path { points, .. } | Shape::Glow { points, .. } => all.extend(points),
            Shape::Circle { at, .. } | Shape::Rect { at, .. } | Shape::Text { at, .. } => all.push(at),
        }
    }
    all
}
