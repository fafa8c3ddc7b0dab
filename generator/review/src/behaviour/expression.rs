//! Spells a jq expression by its tokens, so that white space and comments do not count.

use crate::spelling::quoted;
use jaq_core::load::Lexer;
use jaq_core::load::lex::{StrPart, Tok, Token};

/// The lexer is recursive, and no longer expression compiles.
const LONGEST: usize = 8000;

/// `. * 60` for `.*60 # minutes`. An invalid expression stays as it is.
pub fn without_layout(source: &str) -> String {
    if source.len() > LONGEST {
        return source.to_owned();
    }
    match Lexer::new(source).lex() {
        Ok(tokens) => spell_all(&tokens),
        Err(_) => source.to_owned(),
    }
}

fn spell_all(tokens: &[Token<&str>]) -> String {
    Vec::from_iter(tokens.iter().map(spell)).join(" ")
}

fn spell(Token(text, kind): &Token<&str>) -> String {
    match kind {
        // Its last token is the closing bracket.
        Tok::Block(inner) => format!("{} {}", &text[..1], spell_all(inner)),
        Tok::Str(parts) => format!(
            "\"{}\"",
            String::from_iter(parts.iter().map(spell_in_string))
        ),
        _ => (*text).to_owned(),
    }
}

fn spell_in_string(part: &StrPart<&str, Token<&str>>) -> String {
    let literal = match part {
        StrPart::Term(interpolated) => return format!("\\{}", spell(interpolated)),
        StrPart::Str(text) => quoted(text),
        StrPart::Char(letter) => quoted(&letter.to_string()),
    };
    literal[1..literal.len() - 1].to_owned()
}
