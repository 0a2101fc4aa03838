//! The coastlines of the maps, from Natural Earth (public domain).

use crate::shape::Point;

/// Returns each coastline as a closed polygon, in degrees of longitude (east) and latitude (north).
pub(crate) fn rings() -> impl Iterator<Item = Vec<Point>> {
    include_str!("coasts.txt").lines().filter_map(|line| line.split(' ').map(point).collect())
}

fn point(text: &str) -> Option<Point> {
    let (east, north) = text.split_once(',')?;
    Some(Point::new(east.parse::<i32>().ok()?.into(), north.parse::<i32>().ok()?.into()))
}
