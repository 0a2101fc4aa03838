//! The coastlines of the maps, from Natural Earth (public domain).

use crate::shape::Point;

/// Each coast as a ring of points, in degrees east and north.
pub(crate) fn rings() -> impl Iterator<Item = Vec<Point>> {
    include_str!("coasts.txt").lines().filter_map(|line| line.split(' ').map(point).collect())
}

fn point(text: &str) -> Option<Point> {
    let (east, north) = text.split_once(',')?;
    Some(Point::new(east.parse::<i32>().ok()?.into(), north.parse::<i32>().ok()?.into()))
}
