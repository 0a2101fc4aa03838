//! Lints a sandbox program for unused functions, checks without assertions, and failing tests.
//!
//! An unused function that looks like a check or a handler is an error. Other dead code is only a warning, so
//! the program still runs.

use lightcone_interpreter::{Diagnostic, DiagnosticKind, FunctionOutline, Outcome, SourcePos, Tested};
use lightcone_words::say;

/// Names of the check functions that the simulator calls.
pub(super) const CHECKS: [&str; 2] = ["always", "at_end"];

/// Event names that suggest that a function is meant to be a handler.
const EVENTS: [&str; 8] = ["start", "message", "timer", "restart", "timeout", "tick", "crash", "recover"];

/// Number of names at the start of `EVENTS` that suggest a handler on their own, such as `start`. The later
/// ones, such as `tick`, are also common helper names, so they need a prefix such as `on_`.
const PLAIN_EVENTS: usize = 4;

/// The call graph of a learner's program, including the appended `Net` code.
pub(super) struct CallGraph {
    functions: Vec<FunctionOutline>,
    /// Number of source lines written by the learner, excluding the appended `Net` code.
    lines: u32,
}

impl CallGraph {
    pub(super) fn new(functions: Vec<FunctionOutline>, lines: u32) -> Self {
        Self { functions, lines }
    }

    /// Returns whether any function calls the function at `path`.
    pub(super) fn is_called(&self, path: &str) -> bool {
        self.functions.iter().flat_map(|it| &it.calls).any(|callee| self.functions[*callee].path == path)
    }

    /// Returns whether the learner's code uses any of the fields or functions in `paths`.
    pub(super) fn uses_any(&self, paths: &[&str]) -> bool {
        self.functions.iter().filter(|it| it.at.line <= self.lines).any(|it| {
            let callees = it.calls.iter().map(|callee| &self.functions[*callee].path);
            it.fields.iter().chain(callees).any(|path| paths.contains(&path.as_str()))
        })
    }

    /// Returns the functions at `paths` and all functions that they call, transitively.
    fn reachable(&self, paths: &[&str]) -> Vec<&FunctionOutline> {
        let is_root = |index: &usize| paths.contains(&self.functions[*index].path.as_str());
        let mut found: Vec<usize> = (0..self.functions.len()).filter(is_root).collect();
        let mut next = 0;
        while let Some(&caller) = found.get(next) {
            for callee in &self.functions[caller].calls {
                if !found.contains(callee) {
                    found.push(*callee);
                }
            }
            next += 1;
        }
        found.into_iter().map(|index| &self.functions[index]).collect()
    }

    /// Returns whether the function at `path`, or anything it calls, contains an assertion written by the
    /// learner.
    pub(super) fn asserts(&self, path: &str) -> bool {
        self.reachable(&[path]).iter().any(|it| it.asserts && it.at.line <= self.lines)
    }

    /// Returns the learner's unused functions: those unreachable from the entry points in `entries`. A
    /// function called by another unused function is left out, so that only its caller is reported.
    fn dead(&self, entries: &[&str]) -> Vec<&FunctionOutline> {
        let live = self.reachable(entries);
        // The interpreter calls these trait methods implicitly.
        let is_of_trait =
            |it: &FunctionOutline| matches!(&*it.name, "default" | "cmp" | "partial_cmp" | "fmt");
        let is_dead = |it: &&FunctionOutline| {
            it.at.line <= self.lines && !is_of_trait(it) && live.iter().all(|live| live.path != it.path)
        };
        let has_caller = |it: &FunctionOutline| {
            let mut callers = self.functions.iter().filter(|caller| caller.path != it.path);
            callers.any(|caller| caller.calls.iter().any(|callee| self.functions[*callee].path == it.path))
        };
        self.functions.iter().filter(is_dead).filter(|it| !has_caller(it)).collect()
    }

    fn lacks_timer_handler(&self, entries: &[&str]) -> bool {
        !entries.contains(&"Node::timer") && self.reachable(entries).iter().any(|it| it.path == "Net::timer")
    }

    /// Returns an error for the first function that looks like a check or handler but is never called.
    pub(super) fn unused_entry_error(&self, entries: &[&str], text: &str) -> Option<Diagnostic> {
        let lacks_timer = self.lacks_timer_handler(entries);
        let is_meant_to_run =
            |it: &&FunctionOutline| it.name != "main" && !it.name.starts_with('_') && !is_called_in(text, it);
        self.dead(entries).into_iter().filter(is_meant_to_run).find_map(|it| {
            let name = &it.name;
            if is_handler(it, lacks_timer) {
                return Some(at(
                    it.at,
                    say!("sandbox.unused-handler", name),
                    say!("sandbox.unused-handler.help"),
                ));
            }
            let is_named_so = CHECKS.iter().any(|check| normalise_name(check) == normalise_name(name));
            let takes_nodes = it.params.iter().any(|ty| ty.contains("[Node]") || ty.contains("Vec<Node>"));
            let only_reads = !it.returns && it.params.iter().all(|ty| !ty.starts_with("&mut"));
            let is_check = is_named_so || (takes_nodes || only_reads) && self.asserts(&it.path);
            let help = if is_named_so { say!("sandbox.misplaced.help") } else { say!("sandbox.unused.help") };
            is_check.then(|| at(it.at, say!("sandbox.unused", name), help))
        })
    }

    /// Returns warnings about likely mistakes in the learner's program. It warns if an unused function would
    /// check or send something, if a check has no assertion, or if a timer is set but has no handler.
    pub(super) fn warnings(&self, entries: &[&str]) -> Vec<Diagnostic> {
        let mut all = Vec::new();
        for it in self.dead(entries) {
            if self.asserts(&it.path) || it.params.iter().any(|ty| ty.contains("[Node]")) {
                all.push(at(
                    it.at,
                    say!("sandbox.dead-check", name = it.name),
                    say!("sandbox.dead-check.help"),
                ));
            } else if takes_net(it) {
                all.push(at(
                    it.at,
                    say!("sandbox.dead", name = it.name),
                    say!("sandbox.unused-handler.help"),
                ));
            }
        }
        for it in self.functions.iter().filter(|it| entries.contains(&it.path.as_str())) {
            if CHECKS.contains(&it.name.as_str()) && !self.asserts(&it.path) {
                all.push(at(
                    it.at,
                    say!("sandbox.empty-check", name = it.name),
                    say!("sandbox.empty-check.help"),
                ));
            }
        }
        let sets_timer = |it: &&FunctionOutline| {
            it.calls.iter().any(|callee| self.functions[*callee].path == "Net::timer")
        };
        if self.lacks_timer_handler(entries)
            && let Some(it) = self.reachable(entries).into_iter().find(sets_timer)
        {
            all.push(at(it.at, say!("sandbox.no-timer", name = it.name), say!("sandbox.no-timer.help")));
        }
        all
    }
}

/// Returns `None` for a test that passed. Otherwise returns a diagnostic, with `true` if the test failed and
/// `false` if it could not run.
pub(super) fn test_diagnostic(
    Tested { name, outcome, .. }: Tested,
    text: &str,
) -> Option<(Diagnostic, bool)> {
    let (fault, has_failed) = match outcome {
        Outcome::Passed => return None,
        Outcome::Failed(fault) => (fault, true),
        Outcome::NotRun(fault) => (fault, false),
    };
    let what = match has_failed {
        true => say!("sandbox.test.failed", name, why = fault.what),
        false => say!("sandbox.test.not-run", name, why = fault.what),
    };
    // A panic inside `Net` has no line in the learner's source.
    let is_in_text = fault.at.line as usize <= text.lines().count();
    Some((at(if is_in_text { fault.at } else { SourcePos::default() }, what, ""), has_failed))
}

fn at(at: SourcePos, what: String, help: &str) -> Diagnostic {
    Diagnostic { at, when: DiagnosticKind::Reading, what, help: help.to_owned() }
}

/// Converts a name to lower case and removes its underscores.
fn normalise_name(name: &str) -> String {
    name.to_ascii_lowercase().replace('_', "")
}

fn takes_net(function: &FunctionOutline) -> bool {
    function.params.iter().any(|ty| ty.trim_start_matches("&mut").trim_start_matches('&').trim() == "Net")
}

/// Returns whether a function looks like a handler: it is named after an event, or could be the missing timer
/// handler.
fn is_handler(function: &FunctionOutline, lacks_timer: bool) -> bool {
    let name = normalise_name(&function.name);
    let event = ["on", "handle"].iter().find_map(|prefix| name.strip_prefix(prefix));
    let is_named_so =
        EVENTS[..PLAIN_EVENTS].contains(&name.as_str()) || event.is_some_and(|event| EVENTS.contains(&event));
    let suits_timers =
        name.contains("time") || name.contains("tick") || function.params.iter().any(|ty| ty == "&str");
    (takes_net(function) && (is_named_so || lacks_timer && suits_timers))
        || (lacks_timer && name.ends_with("timer"))
}

/// Searches the source text for a call to `function`. This finds calls that the call graph lacks, such as
/// those in tests or comments.
fn is_called_in(text: &str, function: &FunctionOutline) -> bool {
    let is_letter = |c: char| c.is_alphanumeric() || c == '_';
    text.match_indices(&function.name).any(|(at, name)| {
        let (before, after) = (&text[..at], &text[at + name.len()..]);
        let is_word = !before.ends_with(is_letter) && !after.starts_with(is_letter);
        let is_other = before.trim_end().ends_with("fn") || before.ends_with("net.");
        is_word && !is_other && (after.starts_with('(') || before.ends_with("::"))
    })
}
