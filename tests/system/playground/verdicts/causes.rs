//! Tests that a headline names the cause of what went wrong, and that Paxos's choice of a value is marked.

use lightcone_app::picture::PictureCache;
use lightcone_app::{Model, Msg, screen};

use super::headlines::{Ended, visit};

const SITUATIONS: &str = include_str!("causes.txt");

#[test]
#[ignore = "slow"]
fn situations_get_their_headlines() {
    let mut wrong = Vec::new();
    let lines = Vec::from_iter(SITUATIONS.lines().filter(|line| !line.is_empty() && !line.starts_with('#')));
    for pair in lines.chunks(2) {
        let (id, set) = pair[0].split_once(": ").unwrap();
        let text = Ended::try_new(id, set).unwrap_or_else(|why| panic!("{set}: {why}")).text();
        if text != pair[1].trim() {
            wrong.push(format!("{id}: {set}\n  {text}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn is_marked(model: &Model) -> bool {
    let stage = PictureCache::default().stage(model, &model.lab_view((1096.0, 420.0)), 0.0);
    stage.picture.labels.iter().any(|label| label.text == "Rome is chosen")
}

#[test]
fn second_of_three_acceptances_is_marked_as_the_choice() {
    let mut model = visit("#home/paxos");
    assert!(is_marked(&model));
    let mut captions = Vec::new();
    while is_marked(&model)
        || model.trace().events().filter(|it| model.trace().label(*it) == "Accepted 1").count() > 1
    {
        captions.push((screen::caption(&model).text, is_marked(&model)));
        model.dispatch(Msg::StepBack);
    }
    let (caption, is_shown) = captions.pop().unwrap();
    assert!(caption.starts_with("Lyra accepts") && is_shown, "{caption}");
    assert!(caption.ends_with("That completes a majority for ballot 1, so Rome is now chosen."), "{caption}");
    assert!(captions.iter().all(|it| !it.0.contains("now chosen")), "{captions:?}");
}
