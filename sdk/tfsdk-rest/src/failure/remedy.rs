//! Every mapping line that the provider suggests. `tests/it/advice/runtime` has a test named after each variant.

use super::FOR_MAINTAINER;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// A change to the mapping of one resource. It never holds a secret.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Remedy {
    /// For the attribute at this dotted address.
    Attribute(String, Setting),
    /// Where the create response has the id by which the object was read.
    ProvenId(Place),
    /// The same for a value that was not tried.
    PossibleId(Place),
    /// The list's call, and the property of its elements that equals an attribute.
    Find(Lookup),
    /// The same, to refuse a create that would return an existing object.
    FindFirst(Lookup),
    /// The property of the create request that holds the arguments.
    Wrap(String),
    /// Where responses have the object.
    Unwrap(String),
    ReadRetry,
    Adopt,
    RefuseExisting,
    Lock,
    /// All responses to the read that mean that the object does not exist.
    Gone(Vec<Value>),
    /// The marking property, and its value unless any will do.
    SoftDelete(Place, Option<String>),
    /// The path of the update.
    Put(String),
    EtagRequired,
    EtagNever,
}

/// A change to the entry of one attribute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Setting {
    Volatile,
    /// The API sets it, also in an update.
    ServerDefault,
    /// A value that is sent in place of a removed one.
    Default(Value),
    SendEmpty,
    NeverRead,
    /// The number format, as the mapping names it.
    Rounded(&'static str),
    /// The value of `equal` that accepts a similar string.
    Similar(&'static str),
    IgnoreOrder,
    Sensitive,
    Subset,
    OwnListed,
    Replace,
    ReplaceWhenUnset,
    Computed,
    Type(&'static str),
    /// The API's values by Terraform's.
    ReadAs(Vec<(String, Value)>),
    /// Where responses have it.
    ReadFrom(String),
}

/// A pointer into a response, or a header.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Place {
    pub path: String,
    /// The operation, if the document may not have this place in its response.
    pub undocumented_in: Option<String>,
}

impl Place {
    /// `line`, which names this place in the response to `step`, with what makes the generator accept it.
    fn allowed(&self, line: Suggestion, step: &str) -> Suggestion {
        let Some(call) = self.undocumented_in.as_deref() else {
            return line;
        };
        line.set(
            step,
            Value::object([("call", call.into()), ("undocumented", true.into())]),
        )
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Lookup {
    pub list: String,
    pub property: String,
    pub attribute: String,
}

impl Lookup {
    fn value(&self) -> Value {
        let same = Value::object([(&self.property, self.attribute.as_str().into())]);
        Value::object([("list", self.list.as_str().into()), ("where", same)])
    }
}

const ALWAYS: &str = "if the API always does this";

impl Setting {
    /// The attribute's entry.
    pub(crate) fn entry(&self) -> Value {
        let one = |key, value: Value| Value::object([(key, value)]);
        match self {
            Self::Volatile => one("volatile", true.into()),
            Self::ServerDefault => {
                Value::object([("default", "server".into()), ("volatile", true.into())])
            }
            Self::Default(value) => one("default", value.clone()),
            Self::SendEmpty => one("clear", "send_empty".into()),
            Self::NeverRead => one("read", "never".into()),
            Self::Rounded(word) | Self::Similar(word) => one("equal", (*word).into()),
            Self::IgnoreOrder => one("order", "ignore".into()),
            Self::Sensitive => one("sensitive", true.into()),
            Self::Subset => one("equal", "subset".into()),
            Self::OwnListed => one("own", "listed".into()),
            Self::Replace => one("replace", true.into()),
            Self::ReplaceWhenUnset => one("replace", one("when", "unset".into())),
            Self::Computed => one("computed", true.into()),
            Self::Type(name) => one("type", (*name).into()),
            Self::ReadAs(rows) => one("from", one("as", Value::Object(rows.clone()))),
            Self::ReadFrom(from) => {
                Value::object([("from", from.as_str().into()), ("read", "always".into())])
            }
        }
    }

    /// When it applies, and what else the maintainer must know.
    fn terms(&self) -> (&'static str, &'static str) {
        match self {
            Self::Default(_) => (
                "if only another value replaces it",
                " Its value should be that of a new object.",
            ),
            Self::Similar(_) => ("if such values always mean the same", ""),
            Self::IgnoreOrder => ("if the order has no meaning", ""),
            Self::Sensitive => ("if the value is a secret", ""),
            Self::SendEmpty => ("if an empty value clears it", ""),
            Self::NeverRead => (ALWAYS, " Plans then show no drift in it."),
            Self::ReplaceWhenUnset => ("if no update can remove it", ""),
            Self::Computed => ("if the API always assigns it", ""),
            Self::ReadAs(_) => ("if that is the API's spelling of the value", ""),
            Self::ReadFrom(_) => ("if responses have the value there", ""),
            Self::Volatile
            | Self::ServerDefault
            | Self::Rounded(_)
            | Self::Subset
            | Self::OwnListed
            | Self::Replace
            | Self::Type(_) => (ALWAYS, ""),
        }
    }
}

impl Remedy {
    fn line(&self, type_name: &str) -> Suggestion {
        // A provider's name has no underscore.
        let name = type_name.split_once('_').map_or(type_name, |parts| parts.1);
        let entry = Suggestion::resource(name);
        let one = |key: &str, value: Value| Value::object([(key, value)]);
        match self {
            Self::Attribute(address, setting) => {
                entry.set("attributes", one(address, setting.entry()))
            }
            Self::ProvenId(place) | Self::PossibleId(place) => {
                place.allowed(entry.set("id", place.path.as_str()), "create")
            }
            Self::Find(lookup) => entry.set("find", lookup.value()),
            Self::FindFirst(lookup) => entry
                .set("find", lookup.value())
                .set("on_conflict", "error"),
            Self::Wrap(path) => entry.set("create", one("wrap", path.as_str().into())),
            Self::Unwrap(path) => entry.set("unwrap", path.as_str()).set("undocumented", true),
            Self::ReadRetry => entry.set("consistency", one("read_retry", "2m".into())),
            Self::Adopt => entry.set("on_conflict", "adopt"),
            Self::RefuseExisting => entry.set("on_conflict", "error"),
            Self::Lock => entry.set("lock", name),
            Self::Gone(all) => entry.set("read", one("gone", Value::List(all.clone()))),
            Self::SoftDelete(field, value) => {
                let values = value.as_deref().map(|one| ("values", Value::list([one])));
                let sign = [("field", field.path.as_str().into())]
                    .into_iter()
                    .chain(values);
                field.allowed(entry.set("soft_delete", Value::object(sign)), "read")
            }
            Self::Put(path) => entry.set("update", one("call", format!("PUT {path}").into())),
            Self::EtagRequired => entry.set("etag", "required"),
            Self::EtagNever => entry.set("etag", "never"),
        }
    }

    fn terms(&self) -> (&'static str, &'static str) {
        let condition = match self {
            Self::Attribute(_, setting) => return setting.terms(),
            Self::ProvenId(_) | Self::Unwrap(_) | Self::EtagRequired => ALWAYS,
            Self::PossibleId(_) => "if this property of the response is the ID",
            Self::Find(_) => "to look the new object up in the list",
            Self::FindFirst(_) => "if this create can return an existing object",
            Self::Wrap(_) => "if the request has the object in an envelope",
            Self::ReadRetry => "if reads lag behind writes",
            Self::Adopt => "if such objects always exist",
            Self::RefuseExisting => "to prevent such requests",
            Self::Lock => "if the API accepts one change at a time",
            Self::Gone(_) => "if this response means that the object is deleted",
            Self::SoftDelete(..) => "if the list marks deleted objects in this way",
            Self::Put(_) => "if the API also has a PUT, which replaces the object",
            Self::EtagNever => "if the API sends no ETags",
        };
        (condition, "")
    }
}

/// One sentence for each of `remedies`, the likeliest first. The first starts in lower case.
pub(super) fn sentences(type_name: &str, remedies: &[Remedy]) -> Option<String> {
    let all = remedies.iter().enumerate().map(|(index, remedy)| {
        let ((condition, remark), line) = (remedy.terms(), remedy.line(type_name));
        let start = if index == 0 { "" } else { " Otherwise, " };
        format!("{start}{condition}, add {line} to the mapping.{remark}")
    });
    Some(all.collect()).filter(|_| !remedies.is_empty())
}

/// The last paragraph of a warning, with its leading empty line; empty without remedies.
pub(crate) fn paragraph(type_name: &str, remedies: &[Remedy]) -> String {
    sentences(type_name, remedies)
        .map_or_else(String::new, |text| format!("\n\n{FOR_MAINTAINER} {text}"))
}
