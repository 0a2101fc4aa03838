//! Plots of many runs that belong to a scene, measured on request.

use crate::scenes::entry;
pub use crate::scenes::extras::measured::Measured;

/// What can be measured in the scene of this id, with nothing measured yet.
///
/// # Example
/// ```
/// # use lightcone_course as lightcone;
/// use lightcone::explore::measured;
///
/// let mut remedies = measured::of("cascade").expect("remedies side by side");
/// assert_eq!(remedies.progress().0, 0);
/// remedies.measure_next();
/// assert_eq!(remedies.progress().0, 1);
/// assert!(measured::of("crossed-letters").is_none());
/// ```
pub fn of(scene: &str) -> Option<Box<dyn Measured>> {
    entry(scene)?.measured.map(|start| start())
}
