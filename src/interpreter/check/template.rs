//! Parses the format strings of `format!` and related macros, and resolves each placeholder to its argument.

use syn::Expr;
use syn::ext::IdentExt as _;

use crate::diagnostic::Diagnostic;
use crate::ir::{Align, Count, Piece, Style};

/// A format argument, either passed after the format string or captured by name inside it.
pub(super) struct Argument {
    name: String,
    pub(super) value: Expr,
    pub(super) is_displayed: bool,
    pub(super) is_debugged: bool,
    /// Whether the argument is used as a width or precision.
    pub(super) is_count: bool,
}

struct Reader<'a> {
    lit: &'a syn::LitStr,
    args: Vec<Argument>,
    /// The index of the argument that the next `{}` consumes.
    next: usize,
}

/// Parses a format string into pieces and arguments. `is_value` means that the program can observe the
/// result, so it must match `rustc`'s output exactly.
pub(super) fn read(
    lit: &syn::LitStr,
    values: &[Expr],
    is_value: bool,
) -> Result<(Vec<Piece>, Vec<Argument>), Diagnostic> {
    let args = values.iter().map(|value| match value {
        Expr::Assign(named) => Argument::new(super::describe_place(&named.left), (*named.right).clone()),
        value => Argument::new(String::new(), value.clone()),
    });
    let mut reader = Reader { lit, args: args.collect(), next: 0 };
    let (mut pieces, all) = (Vec::new(), lit.value());
    let mut rest = all.chars().peekable();
    while let Some(c) = rest.next() {
        if matches!(c, '{' | '}') && rest.next_if_eq(&c).is_some() || !matches!(c, '{' | '}') {
            match pieces.last_mut() {
                Some(Piece::Text(text)) => text.push(c),
                _ => pieces.push(Piece::Text(c.into())),
            }
            continue;
        }
        let inner: String = rest.by_ref().take_while(|c| *c != '}').collect();
        let (name, how) = inner.split_once(':').unwrap_or((&inner, ""));
        // Keep printed output on one line.
        let how = if how == "#?" && !is_value { "?" } else { how };
        let Some(style) = reader.style(how)?.filter(|_| c == '{') else {
            let fault = Diagnostic::compile_error(lit.span(), format!("`{{{inner}}}` isn't supported here"));
            return Err(fault.help("write `{}` or `{:?}`, with a width and a precision as in `{:>8.2}`"));
        };
        let index = reader.argument_index(name)?;
        reader.args[index].is_debugged |= style.is_debug;
        reader.args[index].is_displayed |= !style.is_debug;
        pieces.push(Piece::Value(index, style));
    }
    Ok((pieces, reader.args))
}

impl Argument {
    fn new(name: String, value: Expr) -> Self {
        Self { name, value, is_displayed: false, is_debugged: false, is_count: false }
    }
}

impl Reader<'_> {
    /// Returns the index of the argument with this name or number, or of the next positional argument if
    /// `name` is empty.
    fn argument_index(&mut self, name: &str) -> Result<usize, Diagnostic> {
        let index = if name.is_empty() {
            self.next += 1;
            self.next - 1
        } else if let Ok(index) = name.parse::<u16>() {
            usize::from(index)
        } else if let Some(index) = self.args.iter().position(|it| it.name == name) {
            index
        } else {
            let parsed = syn::parse_str::<syn::Ident>(name).ok().map(|it| it.unraw().to_string());
            let Some(known) = parsed.or_else(|| (name == "self").then(|| name.to_owned())) else {
                let fault = Diagnostic::compile_error(
                    self.lit.span(),
                    "invalid format string: only a name can appear in `{…}`",
                );
                return Err(fault.help(format!("write `{{}}`, and `{name}` after the format string")));
            };
            let path = syn::Path::from(syn::Ident::new(&known, self.lit.span()));
            let value = Expr::Path(syn::ExprPath { attrs: Vec::new(), qself: None, path });
            self.args.push(Argument::new(name.to_owned(), value));
            self.args.len() - 1
        };
        if index >= self.args.len() {
            let fault = Diagnostic::compile_error(
                self.lit.span(),
                "this string has a `{}` for which there is no value",
            );
            return Err(fault.help("write the value after the format string"));
        }
        Ok(index)
    }

    /// Parses the format specification after the colon. Returns `None` if any part is unsupported.
    fn style(&mut self, mut how: &str) -> Result<Option<Style<Count>>, Diagnostic> {
        let side = |sign: Option<char>| match sign? {
            '<' => Some(Align::Left),
            '^' => Some(Align::Centre),
            '>' => Some(Align::Right),
            _ => None,
        };
        let fill = how.chars().next().filter(|_| side(how.chars().nth(1)).is_some());
        how = &how[fill.map_or(0, char::len_utf8)..];
        let align = side(how.chars().next());
        how = &how[usize::from(align.is_some())..];
        let has_sign = skip(&mut how, '+');
        let has_zeros = !how.starts_with("0$") && skip(&mut how, '0');
        let width = self.count(&mut how)?;
        let precision = if skip(&mut how, '.') { self.count(&mut how)? } else { None };
        let is_debug = skip(&mut how, '?');
        Ok(how.is_empty().then_some(Style { fill, align, has_sign, has_zeros, width, precision, is_debug }))
    }

    /// Consumes a leading width or precision: a number or `name$`.
    fn count(&mut self, how: &mut &str) -> Result<Option<Count>, Diagnostic> {
        let is_name = |name: &str| !name.is_empty() && name.chars().all(|c| c.is_alphanumeric() || c == '_');
        if let Some((name, rest)) = how.split_once('$').filter(|(name, _)| is_name(name)) {
            let index = self.argument_index(name)?;
            self.args[index].is_count = true;
            *how = rest;
            return Ok(Some(Count::Argument(index)));
        }
        let (digits, rest) = how.split_at(how.find(|c: char| !c.is_ascii_digit()).unwrap_or(how.len()));
        *how = rest;
        let count = (!digits.is_empty()).then(|| digits.parse().map(Count::Is)).transpose();
        count.map_err(|_| {
            let what = format!("invalid format string: integer `{digits}` does not fit into the type `u16`");
            Diagnostic::compile_error(self.lit.span(), what).help("write a smaller number")
        })
    }
}

/// Consumes `sign` if it is the next character, and returns whether it was.
fn skip(how: &mut &str, sign: char) -> bool {
    how.strip_prefix(sign).map(|rest| *how = rest).is_some()
}
