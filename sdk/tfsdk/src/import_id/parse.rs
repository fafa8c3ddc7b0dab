//! Parses an import ID such as `north/7` into attribute values, by its template `{project}/{number:integer}`.

use super::{ImportId, Kind, Part};
use crate::{Diagnostics, Number, Value};
use std::collections::BTreeMap;

impl ImportId {
    /// The values in an ID, by attribute name.
    ///
    /// # Errors
    /// The ID does not match the template. The message shows the format and names the invalid part.
    pub fn parse(&self, id: &str) -> Result<BTreeMap<String, Value>, Diagnostics> {
        let mut rest = id.strip_prefix(self.prefix.as_str()).ok_or_else(|| {
            self.invalid_id(id, &format!("it does not start with {:?}", self.prefix))
        })?;
        let mut values = BTreeMap::new();
        for (position, part) in self.parts.iter().enumerate() {
            let is_last = position + 1 == self.parts.len();
            let (text, after) = split(part, rest, is_last).ok_or_else(|| {
                self.invalid_id(
                    id,
                    &format!("{:?} is missing after <{}>", part.separator, part.name),
                )
            })?;
            if text.is_empty() {
                return Err(self.invalid_id(id, &format!("<{}> is empty", part.name)));
            }
            let text = decoded(text).ok_or_else(|| {
                let what = format!("the escapes in <{}> are not valid UTF-8", part.name);
                self.invalid_id(id, &what)
            })?;
            let value = typed(part.kind, text).map_err(|(text, wanted)| {
                let what = format!("<{}> must be {wanted}, but is {text:?}", part.name);
                self.invalid_id(id, &what)
            })?;
            values.insert(part.name.clone(), value);
            rest = after;
        }
        Ok(values)
    }

    fn invalid_id(&self, id: &str, what: &str) -> Diagnostics {
        let shown: String = id.chars().take(200).collect();
        let mut detail = format!(
            "The import ID must have the form {}, but is {shown:?}: {what}.",
            self.form()
        );
        let separators: Vec<_> = self.parts.iter().rev().skip(1).collect();
        if let Some(part) = separators.first() {
            detail.push_str(&format!(
                " If a part contains {:?}, write it as {}.",
                part.separator,
                super::print::escaped(&part.separator, &part.separator)
            ));
        }
        Diagnostics::from_error("Invalid import ID", detail)
    }
}

/// The text of a part and what follows its separator. The last part goes to the end, so that it
/// may contain any separator.
fn split<'a>(part: &Part, rest: &'a str, is_last: bool) -> Option<(&'a str, &'a str)> {
    if is_last {
        return Some((rest.strip_suffix(part.separator.as_str())?, ""));
    }
    rest.split_once(part.separator.as_str())
}

/// Decodes percent escapes. `None` if the result is not UTF-8.
fn decoded(text: &str) -> Option<String> {
    String::from_utf8(percent_encoding::percent_decode_str(text).collect()).ok()
}

fn typed(kind: Kind, text: String) -> Result<Value, (String, &'static str)> {
    match kind {
        Kind::Text => Ok(Value::string(text)),
        Kind::Integer => match Number::parse(&text).ok().filter(Number::is_integer) {
            Some(number) => Ok(Value::Number(number)),
            None => Err((text, "an integer")),
        },
        Kind::Number => match Number::parse(&text) {
            Ok(number) => Ok(Value::Number(number)),
            Err(_) => Err((text, "a number")),
        },
        Kind::Bool => match text.as_str() {
            "true" => Ok(Value::Bool(true)),
            "false" => Ok(Value::Bool(false)),
            _ => Err((text, "true or false")),
        },
    }
}
