//! Mapping lines that messages suggest. Each prints as a whole mapping on one line, to be merged into the user's.

use std::fmt;

/// A value in a mapping.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Value {
    /// `null`
    Null,
    /// `true` or `false`
    Boolean(bool),
    /// A number, in digits.
    Number(String),
    /// A string.
    String(String),
    /// A list.
    List(Vec<Value>),
    /// An object, in the order in which it is printed.
    Object(Vec<(String, Value)>),
}

impl Value {
    /// A list of `elements`.
    pub fn list<T: Into<Self>>(elements: impl IntoIterator<Item = T>) -> Self {
        Self::List(elements.into_iter().map(Into::into).collect())
    }

    /// An object of `members`.
    pub fn object<K: Into<String>>(members: impl IntoIterator<Item = (K, Self)>) -> Self {
        let members = members.into_iter();
        Self::Object(members.map(|(key, value)| (key.into(), value)).collect())
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::String(text.to_owned())
    }
}

impl From<String> for Value {
    fn from(text: String) -> Self {
        Self::String(text)
    }
}

impl From<bool> for Value {
    fn from(value: bool) -> Self {
        Self::Boolean(value)
    }
}

impl From<u16> for Value {
    fn from(number: u16) -> Self {
        Self::Number(number.to_string())
    }
}

/// Keys to set in one object of the mapping, printed from its root: `resources: {site: {attributes: {ttl: {to: TTL}}}}`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    path: Vec<String>,
    settings: Vec<(String, Value)>,
}

impl Suggestion {
    /// For the object that `keys` lead to from the root of the mapping.
    pub fn at<K: Into<String>>(keys: impl IntoIterator<Item = K>) -> Self {
        Self {
            path: keys.into_iter().map(Into::into).collect(),
            settings: Vec::new(),
        }
    }

    /// For a resource, by its name without the provider's prefix.
    pub fn resource(name: &str) -> Self {
        Self::at(["resources", name])
    }

    /// For an attribute of a resource, by its dotted address.
    pub fn attribute(resource: &str, address: &str) -> Self {
        Self::at(["resources", resource, "attributes", address])
    }

    /// Adds a key.
    #[must_use]
    pub fn set(mut self, key: &str, value: impl Into<Value>) -> Self {
        self.settings.push((key.to_owned(), value.into()));
        self
    }

    /// Without backticks, for a line of its own.
    pub fn line(&self) -> String {
        let root = self.path.iter().rfold(self.settings.clone(), |inner, key| {
            vec![(key.clone(), Value::Object(inner))]
        });
        members(&root)
    }
}

/// In backticks, as messages quote it.
impl fmt::Display for Suggestion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "`{}`", self.line())
    }
}

/// In YAML's flow style.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Null => f.write_str("null"),
            Self::Boolean(value) => write!(f, "{value}"),
            Self::Number(digits) => f.write_str(digits),
            Self::String(text) => f.write_str(&scalar(text)),
            Self::List(elements) => {
                let elements = Vec::from_iter(elements.iter().map(Self::to_string));
                write!(f, "[{}]", elements.join(", "))
            }
            Self::Object(all) => write!(f, "{{{}}}", members(all)),
        }
    }
}

fn members(all: &[(String, Value)]) -> String {
    let all = all
        .iter()
        .map(|(key, value)| format!("{}: {value}", scalar(key)));
    Vec::from_iter(all).join(", ")
}

/// Quoted unless every version of YAML reads it as this string. Text from a server cannot end the quotes or the
/// backticks, or reach a terminal as an escape.
fn scalar(text: &str) -> String {
    const RESERVED: [&str; 9] = ["true", "false", "null", "yes", "no", "on", "off", "y", "n"];
    let is_plain = text.starts_with(|first: char| first.is_ascii_alphabetic() || first == '/')
        && !text.ends_with(' ')
        && (text.bytes()).all(|byte| byte.is_ascii_alphanumeric() || b"_-./ ".contains(&byte))
        && !RESERVED.contains(&text.to_ascii_lowercase().as_str());
    if is_plain {
        return text.to_owned();
    }
    let escaped = text.chars().map(|one| match one {
        '"' | '\\' => format!("\\{one}"),
        ' '..='~' if one != '`' => one.to_string(),
        _ if one.is_alphanumeric() => one.to_string(),
        _ => format!("\\U{:08x}", u32::from(one)),
    });
    format!("\"{}\"", String::from_iter(escaped))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strings_that_yaml_would_misread_are_quoted() {
        let texts = ["GET /a", "GET /a/{id}", "no", "1", "", "a: b", "`\u{1b}\""];
        assert_eq!(
            Value::list(texts).to_string(),
            r#"[GET /a, "GET /a/{id}", "no", "1", "", "a: b", "\U00000060\U0000001b\""]"#
        );
    }
}
