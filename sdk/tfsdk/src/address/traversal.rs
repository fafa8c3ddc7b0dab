//! Splits a Terraform address into names and bracketed keys, as HCL reads a traversal: `a.b[0]` is `a`, `b`, `[0]`.
//! Whitespace and comments may appear between any two parts.

use super::{AddressError, InstanceKey};
use crate::Number;
use crate::path::{PathError, Reader};

#[derive(Debug)]
pub(super) enum Part {
    /// A name, the first one or one behind a dot.
    Name(String),
    Key(InstanceKey),
}

/// A part with its character position, counted from 1.
pub(super) type Positioned = (usize, Part);

impl From<PathError> for AddressError {
    fn from(error: PathError) -> Self {
        Self {
            position: error.position,
            message: error.message.to_owned(),
        }
    }
}

pub(super) fn split(text: &str) -> Result<Vec<Positioned>, AddressError> {
    let mut reader = Reader::new(text);
    skip_blank(&mut reader)?;
    let start = reader.position + 1;
    let Some(first) = reader.identifier() else {
        return Err(reader.error("an address begins with a name").into());
    };
    let mut parts = vec![(start, Part::Name(first))];
    loop {
        skip_blank(&mut reader)?;
        let start = reader.position + 1;
        let part = match reader.take() {
            None => return Ok(parts),
            Some('\n' | '\r') => {
                skip_lines(&mut reader)?;
                return Ok(parts);
            }
            Some('.') => {
                skip_blank(&mut reader)?;
                let found = reader.identifier();
                Part::Name(found.ok_or_else(|| reader.error("a name must follow the dot"))?)
            }
            Some('[') => Part::Key(key(&mut reader)?),
            Some(_) => {
                reader.position -= 1;
                return Err(reader.error("`.` or `[` expected").into());
            }
        };
        parts.push((start, part));
    }
}

fn key(reader: &mut Reader) -> Result<InstanceKey, AddressError> {
    skip_blank(reader)?;
    let key = match reader.peek() {
        Some('"') => {
            reader.position += 1;
            InstanceKey::from(reader.string()?)
        }
        Some(digit) if digit.is_ascii_digit() => {
            let wrong = reader.error("a numeric key must be an integer that fits in 64 bits");
            let whole = Number::parse(&number(reader)).ok();
            let whole = whole.and_then(|number| number.to_i64());
            InstanceKey::Number(whole.ok_or(wrong)?)
        }
        _ => {
            let wrong = reader.error("a key must be an integer or a string in double quotes");
            return Err(wrong.into());
        }
    };
    skip_blank(reader)?;
    if reader.peek() != Some(']') {
        return Err(reader.error("`]` expected after the key").into());
    }
    reader.position += 1;
    Ok(key)
}

/// Takes the text of a number: digits, then an optional fraction and exponent.
fn number(reader: &mut Reader) -> String {
    let mut text = digits(reader, 0).unwrap_or_default();
    if reader.peek() == Some('.')
        && let Some(fraction) = digits(reader, 1)
    {
        text.push_str(&fraction);
    }
    if matches!(reader.peek(), Some('e' | 'E')) {
        let sign = reader.characters.get(reader.position + 1);
        let lead = if matches!(sign, Some('+' | '-')) {
            2
        } else {
            1
        };
        if let Some(exponent) = digits(reader, lead) {
            text.push_str(&exponent);
        }
    }
    text
}

/// Takes `lead` characters and the digits after them. Takes nothing if no digit follows.
fn digits(reader: &mut Reader, lead: usize) -> Option<String> {
    let rest = &reader.characters[reader.position..];
    let count = rest
        .iter()
        .skip(lead)
        .take_while(|digit| digit.is_ascii_digit())
        .count();
    let taken: String = rest.iter().take(lead + count).collect();
    (count > 0).then(|| {
        reader.position += lead + count;
        taken
    })
}

/// Skips spaces, tabs and comments, but not line ends.
fn skip_blank(reader: &mut Reader) -> Result<(), AddressError> {
    loop {
        let rest = &reader.characters[reader.position..];
        reader.position += match rest {
            [' ' | '\t', ..] => 1,
            ['#', ..] | ['/', '/', ..] => {
                let to_end = rest.iter().take_while(|character| **character != '\n');
                to_end.count()
            }
            ['/', '*', inside @ ..] => match inside.windows(2).position(|end| end == ['*', '/']) {
                Some(length) => length + 4,
                None => return Err(reader.error("unterminated comment").into()),
            },
            _ => return Ok(()),
        };
    }
}

/// Checks that only empty lines and comments follow the address.
fn skip_lines(reader: &mut Reader) -> Result<(), AddressError> {
    loop {
        skip_blank(reader)?;
        match reader.take() {
            None => return Ok(()),
            Some('\n' | '\r') => {}
            Some(_) => {
                reader.position -= 1;
                return Err(reader.error("unexpected text after the address").into());
            }
        }
    }
}
