//! The rule that text shown to learners belongs in the translation catalogue, and its exceptions.
//! `src/words/lib.rs` describes which strings stay outside the catalogue.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use crate::source::{File, files, strings_of};

/// Directories of the packages that make up the user interface.
const PAGE: [&str; 3] = ["src/diagram", "src/app", "src/web"];

/// Lower-level directories whose code supplies text to the user interface.
const LOWER_LAYERS: [&str; 6] =
    ["src/analysis", "src/course/explore", "src/engine", "src/exercises", "src/faults", "src/judge"];

/// Files that are exempt because learners never see their strings: invariants checked by tests, a state
/// digest, and the parsers of `www/matrix.txt` and of a lesson's `picture` line.
const EXEMPT_FILES: [&str; 5] = [
    "src/analysis/instrument.rs",
    "src/diagram/instruments/clocks/settings.rs",
    "src/engine/clocks/dotted/laws.rs",
    "src/engine/sim/engine/digest.rs",
    "src/course/explore/rows.rs",
];

/// Code fragments after which a string literal needs no translation, in the packages below the UI. Such a
/// string is an assertion message, Rust source, the name of a random stream, or part of a trace.
const BEFORE_CODE: [&str; 9] = [
    "panic!(",
    "unreachable!(",
    "demands:",
    ".draw(",
    ".draw_pair(",
    "effects.lose(",
    "effects.delay(",
    "cx.log(",
    "Release { effect:",
];

/// Strings that look like prose but are not translated, as (file path, start of the string).
pub const NO_PROSE: &[(&str, &str)] = &[
    // The syntax of figures, logs and search queries, and examples of it.
    ("src/app/logic/address/sketch.rs", "lanes {}"),
    ("src/app/logic/screens/editor/saved.rs", "\\n# "),
    ("src/app/logic/screens/editor/marks.rs", "# sequence diagram"),
    ("src/app/logic/screens/editor/marks.rs", "# A majority of the replies"),
    ("src/app/logic/screens/editor/marks.rs", "instead of "),
    ("src/app/logic/screens/editor/marks.rs", "par {block}"),
    ("src/app/logic/screens/editor/marks.rs", "opt {block}"),
    ("src/web/session/pictures/diagram/search.rs", "x -> y"),
    ("src/analysis/lettered.rs", "event name"),
    ("src/analysis/lettered.rs", "last inside cut"),
    ("src/analysis/lettered.rs", "empty cut"),
    ("src/web/session/dialogs/log.rs", "alice {"),
    // Lines of a lesson file, and a diagnostic about one.
    ("src/web/session/lab/setup/names.rs", "scene: {}"),
    ("src/app/logic/lesson/problem_file.rs", "ask: {ask}"),
    ("src/app/logic/lesson/problem_file.rs", "# {title}"),
    ("src/app/logic/address/task_link/built_in.rs", "{lines}"),
    ("src/app/logic/address/task_link/spec.rs", "is blocked"),
    ("src/app/logic/address/task_link/spec.rs", "protocol: "),
    ("src/app/logic/address/task_link/spec.rs", "set: "),
    ("src/app/logic/address/task_link/spec.rs", "recorded: "),
    ("src/app/logic/address/task_link/spec.rs", "controls: "),
    ("src/app/logic/address/task_link/spec.rs", "shows: "),
    ("src/app/logic/address/task_link/spec.rs", "faults: "),
    ("src/app/logic/address/task_link/spec.rs", "cause: "),
    ("src/app/logic/address/task_link/spec.rs", "commands: "),
    ("src/app/logic/lesson/file.rs", "{text}. Line {} of the"),
    ("src/app/presentation/lesson/lint.rs", "solved by"),
    ("src/app/presentation/lesson/lint.rs", "this needs a struck rule"),
    ("src/app/presentation/lesson/lint.rs", "{} fails even with"),
    ("src/app/presentation/lesson/lint.rs", ", and require it with"),
    // The parts of the grader's messages that the page removes.
    ("src/app/logic/hand_in.rs", " on the command line"),
    ("src/app/logic/hand_in.rs", ", or pass "),
    // Diagnostics of a lesson's `picture` line, its options, and labels in a trace.
    ("src/engine/sim/engine/acts.rs", "node down"),
    ("src/diagram/instruments/cluster/commit.rs", "yes votes"),
    ("src/diagram/instruments/cluster/custom.rs", "eyes asked"),
    ("src/app/logic/lesson/hidden_facts.rs", "eyes asked"),
    ("src/diagram/instruments/cluster/election.rs", "vote for"),
    ("src/diagram/instruments/cluster/shelf.rs", "orders undone"),
    ("src/diagram/instruments/logs/state.rs", "entry term"),
    ("src/diagram/instruments/commits.rs", "commits index"),
    ("src/diagram/instruments/commits.rs", "applies index"),
    ("src/diagram/instruments/commits.rs", "overwrites index"),
    ("src/diagram/instruments/logs/state.rs", "vote for"),
    ("src/diagram/instruments/queue.rs", "{id:?} in `{option}` i"),
    ("src/diagram/instruments/queue.rs", "the card of {} has no "),
    ("src/diagram/instruments/slider.rs", "{name:?} in `slider` i"),
    ("src/diagram/instruments/waits/waves.rs", "waves need one server "),
    ("src/diagram/instruments/queue/answers.rs", "`seconds` must be a wh"),
    ("src/diagram/instruments/queue/link.rs", "`queue` needs a run, n"),
    ("src/diagram/instruments/queue/link.rs", "this run has no link; "),
    ("src/diagram/instruments/queue/link.rs", "`from` and `to` must n"),
    ("src/diagram/instruments/queue/server.rs", "write `figure = waitin"),
    ("src/diagram/instruments/queue/server.rs", "`scale` must be a numb"),
    ("src/diagram/instruments/queue/server.rs", "no card has a queue {:"),
    ("src/diagram/instruments/queue/server.rs", "{name:?} in `limit` is"),
    ("src/diagram/instruments/votes/read.rs", "name one to four kinds "),
    ("src/diagram/instruments/votes/read.rs", "{} has no row "),
    // Rust's keywords, and a row of Canvas's CSV.
    ("src/app/logic/hand_in/report/program_shape.rs", "as break const"),
    ("src/app/logic/hand_in/report/roster.rs", "Points Possible"),
    // A name in stored links.
    ("src/app/state/comparing/spec.rs", "pinned run"),
    // Selectors.
    ("src/web/kit/dom/focus.rs", ":is(button, input"),
    ("src/web/shell/host_page/height.rs", ".playground, .sketch"),
    ("src/web/shell/host_page/height.rs", ".say, .program"),
    // Read only by tests.
    ("src/diagram/parts.rs", "; COVERED by"),
    ("src/engine/sim/step_count.rs", "threads of a search"),
    // Names of fault effects.
    ("src/faults/fates.rs", ""),
    ("src/engine/sim/defences.rs", ""),
    ("src/engine/sim/engine/defences.rs", "node down"),
    ("src/engine/sim/tape.rs", "restart without disk"),
    ("src/diagram/instruments/history/calls/traffic.rs", "held back"),
    ("src/diagram/instruments/history/calls/traffic.rs", "node down"),
    ("src/diagram/overlays/fault_signs.rs", "rate limit"),
    ("src/diagram/overlays/fault_signs.rs", "stale address"),
    ("src/diagram/overlays/words.rs", "held back"),
    ("src/diagram/overlays/words.rs", "delivered early"),
    ("src/app/logic/lab/effect/impact.rs", "delivered early"),
    ("src/course/explore/searcher/jobs.rs", "held back"),
    ("src/course/explore/searcher/survived.rs", "held back"),
    ("src/app/presentation/picture/spotlight/walk.rs", "held back"),
    ("src/diagram/words.rs", "stale address"),
    ("src/engine/sim/engine/agents.rs", "poses as"),
    ("src/diagram/layout/waiting.rs", "run queue"),
    ("src/engine/sim/engine/turns.rs", "run queue"),
    ("src/engine/sim/engine/turns.rs", "node down"),
    ("src/engine/sim/network.rs", "node down"),
    ("src/faults/link_queues.rs", "left in queue"),
    ("src/faults/transport_cost.rs", "run queue"),
    ("src/analysis/measures.rs", "left in queue"),
    // Labels and log lines in a trace, and the operations of a history.
    ("src/engine/sim/engine/acts.rs", "clock set"),
    ("src/engine/sim/engine/commands.rs", "nobody has the address"),
    ("src/engine/sim/engine/turns.rs", "a message made no sense"),
    ("src/analysis/history.rs", "read {key}"),
    ("src/analysis/history.rs", "write {key}"),
    ("src/analysis/history.rs", "append {key}"),
    ("src/analysis/history.rs", "cas {key}"),
    // Headings of module comments, a unit, and rustc's messages.
    ("src/engine/base/doc.rs", "What it does"),
    ("src/engine/base/doc.rs", "The assumption it breaks"),
    ("src/engine/base/doc.rs", "What to look for"),
    ("src/engine/sim/dial.rs", "{value} ppm"),
    ("src/judge/clocks/runs.rs", "add with overflow"),
    ("src/judge/lib.rs", "assign to"),
    // Rust declarations that the sandbox requires.
    ("src/judge/sandbox/protocol.rs", "fn "),
    ("src/judge/sandbox/protocol.rs", "struct "),
    ("src/judge/sandbox/protocol.rs", "{TYPES}"),
    ("src/judge/sandbox/traitor.rs", "struct "),
    // Errors for library callers and file parsers, and multi-line assertions.
    ("src/engine/clocks/hybrid.rs", "the stamp is"),
    ("src/engine/clocks/hybrid.rs", "one of the two clocks"),
    ("src/engine/clocks/physical.rs", "a clock's"),
    ("src/engine/sim/engine.rs", "a tape is followed"),
    ("src/engine/sim/tape.rs", "an action is added"),
    ("src/engine/sim/trace/write.rs", "a replay differs"),
    // Fonts and selectors.
    ("src/diagram/svg.rs", "Inter,"),
    ("src/diagram/svg.rs", "'Iowan"),
    ("src/web/session/pictures/network/targets.rs", "link cut"),
    ("src/web/session/pictures/network/targets.rs", "node paused"),
    ("src/web/session/pictures/network/targets.rs", "node crashed"),
    ("src/web/session/pictures/network/targets.rs", "translate("),
    ("src/diagram/svg.rs", "ui-monospace,"),
    ("src/web/session/lesson/guided.rs", "(height < "),
    ("src/web/session/code/exercise/code.rs", "(width < "),
    ("src/web/kit/keys.rs", "textarea,"),
    ("src/web/kit/keys.rs", "button,"),
];

/// Reports hard-coded phrases in user-facing code, which cannot be translated. Single words are allowed,
/// because they look like ids.
pub fn phrases(file: &File) -> Vec<String> {
    let is_below = LOWER_LAYERS.iter().any(|it| file.path.starts_with(it))
        && !EXEMPT_FILES.contains(&file.path.as_str());
    let is_shown = is_below || PAGE.iter().any(|it| file.path.starts_with(it));
    // The scripting API is exempt, because its messages are for programmers and not for learners.
    let is_shown = is_shown && !EXEMPT_FILES.contains(&file.path.as_str());
    if !is_shown || file.path.contains("/tests") || file.path.starts_with("src/web/session/exports/script") {
        return Vec::new();
    }
    // An inline test module comes last in its file.
    let text = file.text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
    let found = strings_of(text).into_iter().filter(|(at, quoted)| {
        let inside = quoted.trim_matches('"');
        if !is_phrase(inside) {
            return false;
        }
        let line = text[..*at].trim_end().lines().next_back().unwrap_or_default();
        let is_code = [".expect(", "reason =", ".class("].iter().any(|it| line.ends_with(it))
            || ["assert!(", "assert_eq!("].iter().any(|it| line.contains(it))
            || (is_below
                && (BEFORE_CODE.iter().any(|it| line.ends_with(it)) || line.contains("fate_entry(")))
            || inside.contains("=\\\"")
            || (file.path.starts_with("src/web") && is_classes(inside))
            || NO_PROSE.iter().any(|(path, start)| *path == file.path && inside.starts_with(start));
        !is_code
    });
    found
        .map(|(_, quoted)| format!("{quoted} belongs in the package's words.txt, or in www/words/en.txt"))
        .collect()
}

/// Returns whether `text` has a word next to another word or to a format placeholder. Units such as `ms` are
/// too short to count.
fn is_phrase(text: &str) -> bool {
    if !text.contains(' ') {
        return false;
    }
    let text = text.replace("\\n", " ").replace('{', " {");
    let parts: Vec<&str> =
        text.split_whitespace().map(|it| it.trim_matches(|c| ".,;:!?…()'“”".contains(c))).collect();
    let is_word = |it: &str| !it.is_empty() && it.chars().all(|c| c.is_alphabetic() || c == '\'');
    let is_pair =
        |one: &str, other: &str| one.len() > 2 && is_word(one) && (is_word(other) || other.contains('{'));
    parts.windows(2).any(|two| is_pair(two[0], two[1]) || is_pair(two[1], two[0]))
}

/// Returns whether every word of `text` is a CSS class in the project's style sheets.
fn is_classes(text: &str) -> bool {
    static CLASSES: LazyLock<BTreeSet<String>> = LazyLock::new(|| {
        let css: String = files(&["css"]).iter().map(|it| without_comments(&it.text)).collect();
        let name = |rest: &str| rest.chars().take_while(|c| c.is_alphanumeric() || *c == '-').collect();
        css.split('.').map(name).collect()
    });
    text.split_whitespace().all(|it| it == "{class}" || CLASSES.contains(it))
}

/// Replaces each comment in a style sheet with a space.
fn without_comments(css: &str) -> String {
    let mut parts = css.split("/*");
    let mut kept = parts.next().unwrap_or_default().to_owned();
    kept.extend(parts.filter_map(|part| Some([" ", part.split_once("*/")?.1])).flatten());
    kept
}
