//! Detects assumptions whose switch is on although the run violates them through its script, its programs or
//! the learner's acts.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Outcome, SpanKind};
use lightcone_words::say;

use crate::Model;
use crate::logic::lab::debris;
use crate::logic::lesson::open_question;
use crate::logic::queries::subject::Subject;
use crate::state::view::ViewAs;

/// Minimum offset at which a wall clock counts as inaccurate.
const MIN_CLOCK_OFF: Duration = Duration::millis(1);

/// Returns faults that are switched off but occurred anyway, for example because the learner dropped a
/// message. Each is (fault ID, description). While a question is open, the result reveals no more than the
/// picture does.
pub fn exceptions(model: &Model) -> Vec<(&'static str, String)> {
    if !Subject::of(model).can_run() {
        return Vec::new();
    }
    let asks = model.is_asking() && model.guide().asks() || open_question::is_at_stake_in_lab(model);
    let hides_causes = model.instrument().is_some_and(|spec| spec.option("causes").is_some());
    let is_veiled = asks && (model.view.view_as != ViewAs::Outside || hides_causes);
    let says = |fault: &str| match fault {
        "liars" if asks => exception(model, fault).map(|_| say!("exception.somebody-lies").to_owned()),
        _ if is_veiled || asks && fault == "clocks" => None,
        _ => exception(model, fault),
    };
    let is_held = |id: &str| model.engine().fault(id).is_none_or(|(is_held, _)| is_held);
    let held = lightcone_faults::ALL.iter().filter(|entry| is_held(entry.id));
    held.filter_map(|entry| Some((entry.id, says(entry.id)?))).collect()
}

fn exception(model: &Model, fault: &str) -> Option<String> {
    let trace = model.trace();
    let struck = |kind: SpanKind| {
        let span = trace.spans().find(|span| span.kind == kind)?;
        span.nodes.first().map(|node| trace.shown_name(*node))
    };
    let staged = || trace.fates().filter(|entry| matches!(entry.fault, "script" | "hand"));
    let has = |outcome: Outcome| staged().any(|entry| entry.outcome == outcome);
    // In the debris scene, every partition span is the firewall, which has its own switch.
    let is_firewall = || debris::is_shown(model);
    match fault {
        "reliable" if struck(SpanKind::Partition).is_some() && !is_firewall() => {
            Some(say!("exception.partition").to_owned())
        }
        "reliable" if struck(SpanKind::Cut).is_some() => Some(say!("exception.cut").to_owned()),
        "reliable" if has(Outcome::Lost) => Some(say!("exception.lost").to_owned()),
        "reliable" if has(Outcome::Copied) => Some(say!("exception.copied").to_owned()),
        "latency" if staged().any(|entry| entry.effect.starts_with("held")) => {
            Some(say!("exception.delayed").to_owned())
        }
        "crashes" => struck(SpanKind::Outage).map(|node| say!("exception.crashed", node)),
        "pauses" => struck(SpanKind::Pause).map(|node| say!("exception.paused", node)),
        "clocks" => {
            let now = trace.now();
            let wall = |node: NodeId| trace.wall_at(node, now).0;
            let nodes = || NodeId::first(trace.nodes());
            let off = nodes().filter(|node| wall(*node).abs_diff(now.0 as i64) >= MIN_CLOCK_OFF.0);
            // If several clocks are off, name the one that disagrees most with the others.
            let apart =
                |node| nodes().map(|other| u128::from(wall(node).abs_diff(wall(other)))).sum::<u128>();
            let node = trace.shown_name(off.min_by_key(|node| std::cmp::Reverse(apart(*node)))?);
            Some(say!("exception.clock", node))
        }
        "liars" => {
            let node = trace.shown_name(*model.session.spec().liars().first()?);
            Some(say!("exception.lies", node))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use lightcone_course::lesson::Lesson;
    use lightcone_course::scenes;
    use lightcone_engine::sim::Act;

    use super::*;
    use crate::{LessonMsg, Msg};

    fn of(model: &Model, fault: &str) -> Option<String> {
        exceptions(model).into_iter().find(|(id, _)| *id == fault).map(|(_, says)| says)
    }

    #[test]
    fn honesty_assumption_is_flagged_as_violated_while_a_node_lies() {
        let mut model = Model::new(scenes::find("traitor").expect("a scene"));
        assert!(of(&model, "liars").is_some_and(|says| says.contains("lies")));
        model.update(Msg::Dial("traitor.liar".to_owned(), 0));
        assert_eq!(of(&model, "liars"), None);
    }

    /// Creates a model that shows an unanswered one-question lesson on `scene`. `keys` is inserted into the
    /// question's `run` block.
    fn asked(scene: &str, keys: &str) -> Model {
        let scene = scenes::find(scene).expect("a scene");
        let text = format!(
            "# T\n\n## Which? {{#which}}\n\n- **This**\n- That\n\n```run\n{keys}\nuntil: the end\n```\n"
        );
        let mut model = Model::new(scene);
        model.update(Msg::Guide(LessonMsg::Show(true)));
        model.update(Msg::Guide(LessonMsg::Calm(true)));
        model.begin_lesson(Lesson::parse("t.md", &text, scene).expect("it is valid"), None);
        assert!(model.is_asking());
        model
    }

    #[test]
    fn assumption_warnings_do_not_reveal_what_an_unanswered_question_hides() {
        assert!(of(&asked("two-questions", "asked at: 3 s"), "reliable").is_some());
        assert_eq!(of(&asked("two-questions", "asked at: 3 s\nas: B"), "reliable"), None);
        let says = of(&asked("traitor", "as: L1"), "liars").expect("somebody lies");
        assert!(!says.contains("Lyra"), "{says}");
    }

    #[test]
    fn active_partition_is_flagged_only_while_the_network_is_assumed_reliable() {
        let mut model = Model::new(scenes::OPENING);
        model.update(Msg::Step);
        assert_eq!(of(&model, "reliable"), None);
        model.update(Msg::Act(Act::Partition { group: vec![NodeId(0)], one_way: false }));
        assert!(of(&model, "reliable").is_some_and(|says| says.contains("partition")));
        model.update(Msg::StepBack);
        assert_eq!(of(&model, "reliable"), None);
        model.update(Msg::Step);
        model.update(Msg::Assume("reliable".to_owned(), false));
        assert_eq!(of(&model, "reliable"), None);
    }
}
