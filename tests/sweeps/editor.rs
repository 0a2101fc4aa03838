//! Tests the figure editor with random gestures and edits.

#[path = "../system/editor/figures.rs"]
mod figures;
mod model;

use lightcone_app::editor::{Action, Editor, Stamps};
use lightcone_diagram::event_diagram::{Gesture, Position, Viewport};

use figures::{Dice, guide};

use crate::seeds::is_extended;

#[test]
fn random_gestures_can_be_undone_and_redone() {
    for (seed, source) in (0..).zip(guide().repeat(if is_extended() { 4 } else { 1 })) {
        let (mut dice, mut editor) = (Dice::new(seed), Editor::new(source, Stamps::Vector));
        for _ in 0..120 {
            let diagram = editor.diagram();
            let (lanes, layout) = (diagram.lanes.len(), diagram.lay_out(&Viewport::new(1_400.0, 700.0)));
            let mut any = || {
                let lane = dice.below(lanes) as f64 + [0.0, 0.0, 0.3, -0.5][dice.below(4)];
                layout.place(layout.point(Position { lane, at: dice.below(30) as f64 / 3.0 - 2.0 }))
            };
            let (from, via, to, action) = (any(), any(), any(), Action::ALL[dice.below(Action::ALL.len())]);
            let mut dragged = Some(from).filter(|from| editor.can_drag(*from) && dice.below(2) == 0);
            if dragged.is_none() {
                editor.gesture(Gesture::Tap(from));
                if editor.actions().contains(&action) && !editor.act(action, &format!("n {}", dice.below(9)))
                {
                    dragged = editor.pick_up(action);
                }
            }
            for gesture in
                dragged.into_iter().flat_map(|from| [Gesture::Drag(from, via), Gesture::Drop(from, to)])
            {
                editor.gesture(gesture);
                editor.diagram().lay_out(&Viewport::new(370.0, 600.0)).draw();
                // The parser may only reject an edit because of a crash or a pause. Any other rejection means
                // that the editor generated invalid source.
                let caption = editor.caption().0;
                assert!(
                    !caption.contains("not possible")
                        || ["crashes", "pauses"].iter().any(|verb| editor.source().contains(verb)),
                    "{caption}\n{}",
                    editor.source()
                );
            }
            match dice.below(60) {
                0 => editor.add_cut(),
                1 => editor.add_lane(),
                _ => {}
            }
        }
        let last = editor.source().to_owned();
        (0..300).for_each(|_| editor.undo());
        assert!(editor.source() == source && last != source);
        (0..300).for_each(|_| editor.redo());
        assert_eq!(editor.source(), last);
    }
}
