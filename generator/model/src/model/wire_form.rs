//! How the API encodes an attribute's scalars, if not as Terraform does: a number as a string, or `true` as `"on"`.

use super::Attribute;
use crate::source::Pointer;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::fmt;
use tfsdk_conventions::PropertyPath;

/// The encoding in requests or in responses.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub enum WireForm {
    String,
    Number,
    Uppercase,
    Lowercase,
    /// Pairs of Terraform's value and the API's, which is null if the property is omitted.
    Values(Vec<(Value, Value)>),
}

/// As the model stores it, and as the runtime reads it.
impl fmt::Display for WireForm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::String => f.write_str("string"),
            Self::Number => f.write_str("number"),
            Self::Uppercase => f.write_str("uppercase"),
            Self::Lowercase => f.write_str("lowercase"),
            Self::Values(rows) => write!(f, "{}", serde_json::json!(rows)),
        }
    }
}

impl From<WireForm> for String {
    fn from(form: WireForm) -> Self {
        form.to_string()
    }
}

impl TryFrom<String> for WireForm {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        Ok(match text.as_str() {
            "string" => Self::String,
            "number" => Self::Number,
            "uppercase" => Self::Uppercase,
            "lowercase" => Self::Lowercase,
            table => Self::Values(serde_json::from_str(table).map_err(|_| {
                "expected `string`, `number`, `uppercase`, `lowercase` or a JSON list of pairs"
                    .to_owned()
            })?),
        })
    }
}

impl Attribute {
    /// The pointers in responses and in requests, in the runtime's syntax; `None` if `wire` alone is enough.
    pub fn places(&self) -> Option<[String; 2]> {
        let [read, sent] = self.encodings().map(|form| form.map(String::from));
        let (read, sent) = (read.as_deref(), sent.as_deref());
        if self.sent_at.is_empty() && read.or(sent).is_none() {
            return None;
        }
        let place = |wire: &str, form: Option<&str>| match form {
            None => wire.to_owned(),
            Some(form) if PropertyPath::new(wire).is_pointer() => {
                format!("{wire}/{{as {}}}", Pointer::escape(form))
            }
            Some(form) => Pointer::root()
                .child(wire)
                .child(&format!("{{as {form}}}"))
                .to_string(),
        };
        let sent_at = if self.sent_at.is_empty() {
            &self.wire
        } else {
            &self.sent_at
        };
        Some([place(&self.wire, read), place(sent_at, sent)])
    }
}
