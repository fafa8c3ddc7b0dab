//! Checks the patterns, flags and time formats that an expression spells out, so that `gen` refuses those that would fail
//! during an apply.

use crate::library;
use crate::pattern::{self, Pattern};
use jaq_core::load::lex::{StrPart, Tok, Token};

/// Checks a call of the library's function `name`. `block` has the tokens after its opening parenthesis.
pub(crate) fn check_call(name: &str, block: &[Token<&str>]) -> Result<(), String> {
    let arguments = block.split(|Token(text, _)| matches!(*text, ";" | ")"));
    let arguments = Vec::from_iter(arguments.filter(|tokens| !tokens.is_empty()).map(literal));
    match (name, &arguments[..]) {
        ("test" | "match" | "capture" | "scan" | "splits", [source])
        | ("sub" | "gsub", [source, _]) => check_pattern(source.as_deref(), ""),
        ("test" | "match" | "capture" | "scan" | "splits" | "split", [source, Some(flags)])
        | ("sub" | "gsub", [source, _, Some(flags)]) => check_pattern(source.as_deref(), flags),
        ("strftime" | "strptime", [Some(format)]) if !library::is_time_format(format) => Err(
            format!("the time format `{format}` has an unknown `%` specifier"),
        ),
        _ => Ok(()),
    }
}

fn check_pattern(source: Option<&str>, flags: &str) -> Result<(), String> {
    if !pattern::are_flags(flags) {
        return Err(format!("cannot use `{flags}` as {}", pattern::WANTED_FLAGS));
    }
    if let Some(source) = source
        && let Err(why) = Pattern::compile(source, flags, "")
    {
        return Err(format!(
            "cannot use the regular expression `{source}`: {why}"
        ));
    }
    Ok(())
}

/// The text of an argument that is a string without interpolation. Null stands for no flags.
fn literal(argument: &[Token<&str>]) -> Option<String> {
    let text = |part: &StrPart<&str, _>| match part {
        StrPart::Str(text) => Some((*text).to_owned()),
        StrPart::Char(character) => Some(character.to_string()),
        StrPart::Term(_) => None,
    };
    match argument {
        [Token(_, Tok::Str(parts))] => parts.iter().map(text).collect(),
        [Token("null", _)] => Some(String::new()),
        _ => None,
    }
}
