//! What people write from habit, in Python or as a textbook does, and what this language has instead.

const ASSIGN: &str = "write `←` or `<-` to assign";
const UPDATE: &str = "write it out, as in `count ← count + 1`";
const COMMENT: &str = "begin a comment with `#`, and divide with `/`, which rounds down";
const FIELDS: &str = "put a message's fields in round brackets, as in `send Vote(term) to p`";

const SYMBOLS: &[(&str, &str)] = &[
    ("==", "write `=` to compare"),
    (":=", ASSIGN),
    ("≔", ASSIGN),
    ("+=", UPDATE),
    ("-=", UPDATE),
    ("*=", UPDATE),
    ("++", UPDATE),
    ("<>", "write `≠` or `!=`"),
    ("=<", "write `≤` or `<=`"),
    ("=>", "write `≥` or `>=` to compare, and `not a or b` for “a implies b”"),
    ("->", "write `send Name to node` to send, and `not a or b` for “a implies b”"),
    ("→", "write `send Name to node` to send, and `not a or b` for “a implies b”"),
    ("⇒", "write `not a or b` for “a implies b”"),
    ("&&", "write `and`"),
    ("&", "write `and`, or `*` for the members that two sets share"),
    ("||", "write `or`"),
    ("|", "write `size(x)` for a size, `{x for x in s if …}` to build a set, and `+` to join two sets"),
    ("\\", "write `-` for the difference of two sets"),
    ("%", "write `mod`"),
    ("**", "multiply, or `define` a function"),
    ("^", "multiply, or `define` a function"),
    ("//", COMMENT),
    ("/*", COMMENT),
    ("▷", COMMENT),
    ("⟨", FIELDS),
    ("〈", FIELDS),
    ("⌊", "divide with `/`, which rounds down"),
    ("⌈", "divide with `/`, which rounds down; a majority is `size(Node) / 2 + 1`"),
    ("∞", "use a large number; `none` is below every value"),
];

const HANDLER: &str = "begin a handler with `on`, as in `on Vote(term) from p:`";
const BLOCK: &str = "end the line with `:`, and indent what belongs to it";
const SEND: &str = "write `send Name(fields) to others`, or name a node or a role";
const ADD: &str = "write `add item to collection`";
const TIMER: &str =
    "write `set timer name to 100` and `stop timer name`, and handle it with `on timer name:`";
const WAIT: &str = "a handler never waits; write `when condition:` for what follows, or set a timer";
const VARIABLES: &str = "declare variables with `var name = value`, or `disk` if they survive a crash";
const ANNOUNCE: &str = "write `announce Name(value)`, which the diagram shows and a property can read";
const ROLE: &str = "write `role Name: A, B, C`";
const PROPERTY: &str = "write a property at the left margin, as in `always agreement: condition`";

/// Each entry has the words, separated by spaces, and the remedy for all of them.
const WORDS: &[(&str, &str)] = &[
    ("upon receive receiving receipt recv event handle handler", HANDLER),
    (
        "init initially initialisation initialization",
        "give each variable its first value, or write `on start:`",
    ),
    ("then do begin end endif endfor done fi od", BLOCK),
    (
        "def function fn func proc",
        "write `procedure name(x):` for statements, and `define name(x) = …` for a value",
    ),
    ("let const int state variable variables persistent stable volatile", VARIABLES),
    ("class process node nodes processes actor", ROLE),
    ("assert invariant property safety never liveness", PROPERTY),
    ("len length count card", "write `size(x)`"),
    ("range", "write `1..n`, which includes both ends"),
    ("abs", "write `max(x, -x)`"),
    ("keys items", "loop over the map itself, which gives its keys"),
    ("sorted sort", "use a set, which is always in order"),
    ("set", "write `{}` for an empty set, and `{x for x in list}` for a list's items"),
    ("list dict map", "write `[]` for an empty list, and `{:}` for an empty map"),
    ("rand randint", "write `random(low, high)`"),
    ("choice choose", "write `pick(collection)`"),
    ("True TRUE", "write `true`"),
    ("False FALSE", "write `false`"),
    ("None null nil NULL NIL undefined", "write `none`"),
    ("AND", "write `and`"),
    ("OR", "write `or`"),
    ("NOT", "write `not`"),
    ("is equals", "write `=` or `≠`"),
    ("implies", "write `not a or b` for “a implies b”"),
    ("union", "join two sets with `+`"),
    ("forall foreach each every", "write `for x in items:`, or `all x in items: condition`"),
    ("exists some", "write `any x in items: condition`"),
    ("elseif elsif", "write `elif`"),
    ("otherwise", "write `else:`"),
    ("me this myself myId", "write `self`"),
    ("sender", "name the sender in the handler, as in `on Vote from sender:`, or use `reply`"),
    ("everyone everybody peers neighbours neighbors", "write `others`, or the name of a role"),
    ("broadcast multicast forward", SEND),
    ("append push insert enqueue", ADD),
    ("delete pop discard dequeue", "write `remove item from collection`"),
    ("start restart reset cancel timeout schedule sleep after", TIMER),
    ("wait await until repeat loop", WAIT),
    ("pass ignore nothing", "write `skip` to do nothing, or `return` to end the handler"),
    ("break continue exit", "filter the loop, as in `for x in items if condition:`, or `return`"),
    ("print output decide deliver trigger emit log", ANNOUNCE),
    (
        "save persist store",
        "declare the variable with `disk`, which saves it before the step's messages leave",
    ),
    ("ms s sec seconds milliseconds", "leave out the unit, because times are always in milliseconds"),
];

/// Returns the foreign symbol with which `text` begins, if any, and the remedy.
pub(crate) fn symbol(text: &str) -> Option<(&'static str, &'static str)> {
    if text.starts_with('!') && !text.starts_with("!=") {
        return Some(("!", "write `not`"));
    }
    SYMBOLS.iter().copied().find(|it| text.starts_with(it.0))
}

/// Returns the remedy for a word that means something in another notation.
pub(crate) fn word(word: &str) -> Option<&'static str> {
    WORDS.iter().find(|it| it.0.split(' ').any(|own| own == word)).map(|it| it.1)
}
