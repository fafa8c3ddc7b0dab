//! Compiles the text of an expression, and explains its mistakes.

use crate::budget::Machine;
use crate::{VARIABLES, library, literals};
use jaq_core::compile::Undefined;
use jaq_core::load::lex::{StrPart, Tok, Token};
use jaq_core::load::{self, Arena, File, Lexer, Loader};
use jaq_core::{Compiler, Filter};
use std::collections::BTreeSet;

/// jaq's parser and compiler are recursive.
const LONGEST: usize = 8000;

/// What jq has, and a pure function cannot.
const IMPURE: [&str; 19] = [
    "$ENV",
    "$__loc__",
    "$__prog_args",
    "debug",
    "env",
    "get_search_list",
    "halt",
    "halt_error",
    "import",
    "include",
    "input",
    "input_filename",
    "input_line_number",
    "inputs",
    "localtime",
    "module",
    "now",
    "stderr",
    "strflocaltime",
];

/// Why an expression cannot be compiled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    pub message: String,
    /// The undefined function or variable, and the defined ones, if that is the mistake.
    pub undefined: Option<(String, Vec<&'static str>)>,
}

impl Mistake {
    pub(crate) fn general(message: &str) -> Self {
        Self {
            message: message.to_owned(),
            undefined: None,
        }
    }

    /// `found` is a part of `source`.
    fn expected(wanted: &str, found: &str, source: &str) -> Self {
        let start = found.as_ptr().addr().wrapping_sub(source.as_ptr().addr());
        let rest = source.get(start..).filter(|_| !found.is_empty());
        Self::general(&match rest {
            Some(rest) => {
                let line = rest.lines().next().unwrap_or_default();
                let beginning = String::from_iter(line.chars().take(20));
                format!("expected {wanted} at `{beginning}`")
            }
            None => format!("expected {wanted} at the end"),
        })
    }

    fn impure(name: &str) -> Self {
        Self::general(&format!(
            "`{name}` is not available, because an expression has no environment, files, clock or output"
        ))
    }

    fn undefined(name: &str, kind: &Undefined) -> Self {
        let (message, defined) = match kind {
            _ if IMPURE.contains(&name) => return Self::impure(name),
            Undefined::Filter(arity) if library::names().contains(&name) => {
                let noun = if *arity == 1 { "argument" } else { "arguments" };
                return Self::general(&format!("`{name}` does not take {arity} {noun}"));
            }
            Undefined::Filter(_) => (format!("there is no function `{name}`"), library::names()),
            other => (
                format!("there is no {} `{name}`", other.as_str()),
                VARIABLES.to_vec(),
            ),
        };
        Self {
            message,
            undefined: Some((name.to_owned(), defined)),
        }
    }
}

/// What the tokens of an expression show.
#[derive(Default)]
pub(crate) struct Outline {
    pub variables: BTreeSet<String>,
    pub has_default: bool,
    words: BTreeSet<String>,
    /// The words in the heads of definitions, which may hide functions of the library.
    defined: BTreeSet<String>,
    /// What is wrong with the first call that has an invalid literal.
    invalid_call: Option<String>,
    /// The offsets at which the bodies of definitions begin and end, with the text that encloses them.
    enclosures: Vec<(usize, &'static str)>,
}

impl Outline {
    /// Whether it both records paths and has a loop.
    pub(crate) fn may_build_endless_path(&self) -> bool {
        let has_any = |names: &str| names.split(' ').any(|name| self.words.contains(name));
        has_any("path path_value del pick")
            && has_any("def recurse repeat while until reduce foreach getpath")
    }

    fn add_word(&mut self, word: &str, next: Option<&Token<&str>>) {
        self.words.insert(word.to_owned());
        if let Some(Token(text, Tok::Block(block))) = next
            && text.starts_with('(')
            && !self.defined.contains(word)
            && self.invalid_call.is_none()
        {
            self.invalid_call = literals::check_call(word, block).err();
        }
    }

    fn add(&mut self, tokens: &[Token<&str>], source: &str) {
        let (mut open_definitions, mut is_in_head) = (0_usize, false);
        for (index, Token(text, kind)) in tokens.iter().enumerate() {
            match (kind, *text) {
                (Tok::Var, _) => drop(self.variables.insert((*text).to_owned())),
                // Before a sign, it is the key of an object.
                (Tok::Word, "def") => {
                    self.add_word(text, None);
                    is_in_head = !matches!(tokens.get(index + 1), Some(Token(_, Tok::Sym)));
                }
                (Tok::Word, _) if is_in_head => drop(self.defined.insert((*text).to_owned())),
                (Tok::Word, _) => self.add_word(text, tokens.get(index + 1)),
                (Tok::Sym, ":") if is_in_head => {
                    (open_definitions, is_in_head) = (open_definitions + 1, false);
                    self.enclosures.push((load::span(source, text).end, " ("));
                }
                (Tok::Sym, ";") if open_definitions > 0 => {
                    open_definitions -= 1;
                    let end = load::span(source, text).start;
                    self.enclosures.push((end, ") | ."));
                }
                (Tok::Block(inner), _) => self.add(inner, source),
                (Tok::Str(parts), _) => {
                    for part in parts {
                        if let StrPart::Term(inner) = part {
                            self.add(std::slice::from_ref(inner), source);
                        }
                    }
                }
                _ => {}
            }
        }
    }

    /// `source` without tail calls. Those use no stack while they run, but may leave a chain of closures whose release
    /// overflows it.
    fn without_tail_calls(&self, source: &str) -> String {
        let mut text = source.to_owned();
        for (offset, enclosure) in self.enclosures.iter().rev() {
            text.insert_str(*offset, enclosure);
        }
        text
    }
}

pub(crate) fn compile(source: &str) -> Result<(Filter<Machine>, Outline), Mistake> {
    if source.len() > LONGEST {
        let message = format!("it is longer than {LONGEST} bytes");
        return Err(Mistake::general(&message));
    }
    let tokens = Lexer::new(source).lex().unwrap_or_default();
    if let Some(Token(first @ ("import" | "include" | "module"), _)) = tokens.first() {
        return Err(Mistake::impure(first));
    }
    let mut filter = filter(source)?;
    let mut outline = Outline {
        has_default: matches!(tokens[..], [Token(".", _), Token("//", _), ..]),
        ..Outline::default()
    };
    outline.add(&tokens, source);
    if let Some(problem) = &outline.invalid_call {
        return Err(Mistake::general(problem));
    }
    if !outline.enclosures.is_empty() {
        filter = self::filter(&outline.without_tail_calls(source))?;
    }
    Ok((filter, outline))
}

fn filter(source: &str) -> Result<Filter<Machine>, Mistake> {
    let invalid = || Mistake::general("it is not valid jq");
    let (arena, file) = (
        Arena::default(),
        File {
            code: source,
            path: (),
        },
    );
    let modules = Loader::new(library::definitions()).load(&arena, file);
    let modules = modules.map_err(|errors| {
        let first = errors.first().and_then(|(_, error)| match error {
            load::Error::Lex(all) => all.first().map(|(wanted, at)| (wanted.as_str(), *at)),
            load::Error::Parse(all) => all.first().map(|(wanted, at)| (wanted.as_str(), *at)),
            load::Error::Io(_) => None,
        });
        first.map_or_else(invalid, |(wanted, at)| match wanted {
            "nothing" => Mistake::expected("the end", at, source),
            sign if !sign.contains(char::is_alphabetic) => {
                Mistake::expected(&format!("`{sign}`"), at, source)
            }
            _ => Mistake::expected(wanted, at, source),
        })
    })?;
    let compiler = Compiler::default().with_funs(library::natives());
    let compiled = compiler.with_global_vars(VARIABLES).compile(modules);
    compiled.map_err(|errors| {
        let first = errors.first().and_then(|(_, all)| all.first());
        first.map_or_else(invalid, |(name, kind)| Mistake::undefined(name, kind))
    })
}
