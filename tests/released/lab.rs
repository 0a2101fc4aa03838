//! Checks the links to rescues in the Lab's scene `debris`.

use lightcone::scenes::debris::run::Run;

use crate::fixture::{lines_since, split};
use crate::stored::open;

#[test]
fn released_links_to_debris_scene_solutions_still_overcome_their_fault() {
    for line in lines_since("60d23731", "rescues.txt") {
        let [fault, link] = split(&line);
        let run = Run::of(open(link).spec()).expect("a run of the scene");
        assert_eq!(run.rescued_from(), Some(fault), "{link}");
    }
}
