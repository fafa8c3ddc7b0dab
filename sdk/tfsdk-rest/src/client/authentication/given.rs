//! Reads an authentication argument from the provider block, or else from its environment variable.

use super::Environment;
use super::parameters::{Parameter, Shape};
use crate::failure::Failure;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// A value and where it comes from.
#[derive(Clone)]
pub(crate) struct Given {
    /// A single string, or a program with its arguments.
    pub words: Vec<String>,
    /// `` `token` in the provider block ``
    pub origin: String,
    pub place: Place,
}

impl Given {
    /// The value of a string argument.
    pub(super) fn text(&self) -> &str {
        self.words.first().map_or("", String::as_str)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Place {
    Block,
    Environment,
    /// Of credentials with an empty part, which may be an unset variable: any others come first.
    LastResort,
}

/// The value of `parameter`; `None` if it is not set.
///
/// # Errors
/// The value is unknown or malformed.
pub(crate) fn find(
    parameter: &Parameter,
    config: &Value,
    environment: Environment<'_>,
) -> Result<Option<Given>, Failure> {
    let (attribute, variable) = parameter.source;
    let value = config.attribute(attribute).unwrap_or(&Value::Null);
    if !value.is_wholly_known() {
        return Err(Failure::of_attribute(
            attribute,
            format!(
                "The provider cannot call the API yet: its `{attribute}` is known only after \
                 apply. Apply the resources it depends on first (with -target), or set a known \
                 value."
            ),
        ));
    }
    let words: Vec<String> = match (value.as_str(), value.as_elements()) {
        (Some(text), _) => vec![text.to_owned()],
        (None, elements) => elements
            .unwrap_or_default()
            .iter()
            .filter_map(|element| element.as_str().map(str::to_owned))
            .collect(),
    };
    if words.iter().any(|word| !word.is_empty()) {
        return Ok(Some(Given {
            words,
            origin: format!("`{attribute}` in the provider block"),
            place: Place::Block,
        }));
    }
    let Some(text) = environment(variable).filter(|text| !text.is_empty()) else {
        return Ok(None);
    };
    let words = match parameter.shape {
        Shape::Text => vec![text],
        Shape::Words => split(&text).ok_or_else(|| {
            Failure::new(format!(
                "The environment variable {variable} must contain a program and its arguments, \
                 separated by spaces or as a JSON array of strings."
            ))
        })?,
    };
    Ok(Some(Given {
        words,
        origin: format!("the environment variable {variable}"),
        place: Place::Environment,
    }))
}

/// Splits a command at whitespace, or parses it as a JSON array of strings.
fn split(text: &str) -> Option<Vec<String>> {
    let text = text.trim();
    let words: Vec<String> = match text.starts_with('[') {
        false => text.split_whitespace().map(str::to_owned).collect(),
        true => {
            let json = Json::parse_bytes(text.as_bytes()).ok()?;
            let words = json.as_array()?.iter();
            let words = words.map(|word| word.as_str().map(str::to_owned));
            words.collect::<Option<_>>()?
        }
    };
    (!words.is_empty()).then_some(words)
}

/// Whether `parameter` is the empty string, which [`find`] takes for unset.
pub(super) fn is_empty(
    parameter: &Parameter,
    config: &Value,
    environment: Environment<'_>,
) -> bool {
    let (attribute, variable) = parameter.source;
    config.attribute(attribute).and_then(Value::as_str) == Some("")
        || environment(variable).as_deref() == Some("")
}

#[cfg(test)]
mod tests {
    use super::split;

    #[test]
    fn a_program_has_arguments() {
        for (text, words) in [
            ("vault print token", Some(vec!["vault", "print", "token"])),
            (r#"["a b", "c"]"#, Some(vec!["a b", "c"])),
            (r#"["a", 1]"#, None),
            ("[", None),
            ("[]", None),
        ] {
            let words = words.map(|words| words.into_iter().map(str::to_owned).collect::<Vec<_>>());
            assert_eq!(split(text), words, "{text}");
        }
    }
}
