//! Turns an observed behaviour of the API into the mapping line that errors and warnings suggest to the provider's
//! maintainer, such as `{equal: decimal}` for a padded number. All suggestions are in this file, except those about
//! tasks, which are in `exchange::poll::advice`.
//!
//! A suggestion must be safe in the worst case that fits its observation: it hides no real difference, and destroys or
//! takes over no object. Only a refused variant and a new id, which leave no other way, get lines that make plans show a
//! replacement. `tests/it/runtime/advice/runtime` has a test of each, and one of a lookalike that gets none.
//! A line that allows a guess is safe only for some servers, so its sentence states that condition.

use super::FOR_MAINTAINER;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// A behaviour of the API that implies a line. It never holds a secret.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Observation {
    /// A behaviour of the attribute at this dotted address.
    Attribute(String, Trait),
    /// Where responses have the object.
    ResponseEnvelope(String),
    /// The property of the create request that holds the arguments.
    RequestEnvelope(String),
    /// Where the create response has the id by which the object was read.
    ReadByOtherId(Place),
    NoUsableId(Lookup),
    NewObjectNotFound,
    MayHaveExisted(Lookup),
    ReturnedNamesake,
    ConflictWithSibling,
    /// Holds all responses of the read that mean that the object does not exist.
    ErrorSaysMissing(Vec<Value>),
    EmptyWhenUnlisted(Vec<Value>),
    /// The same for all requests of the resource, with a status that may also be a refusal.
    RefusedWhenMissing(Vec<Value>),
    /// The marking property, and its value unless any will do.
    MarkedInList(Place, Option<String>),
    PreconditionRequired,
    NoEtag,
    /// The operation that deactivates an object, and the property that its body sets to false, if any.
    DeletedOnlyInactive(String, Option<String>),
    /// The addresses of all variants.
    FixedVariant(Vec<String>),
    /// The step, and the body that its request needs.
    NeedsBody([&'static str; 2]),
    /// The status attribute and its value.
    Lapsed([String; 2]),
}

/// What the API does with one attribute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Trait {
    Masked,
    PaddedDecimal,
    ConvertedDuration,
    /// The number format, as the mapping names it.
    RoundedToFloat(&'static str),
    /// Terraform's spelling and the API's.
    RespelledMember([String; 2]),
    /// The words for true and false.
    FlagAsWord([String; 2]),
    OtherType(&'static str),
    /// Where responses have it.
    ReturnedElsewhere(String),
    ComputedChanged,
    FollowsArgument,
    KeptUnlessEmptied,
    /// The word for how a request keeps the secret.
    KeptBy(&'static str),
    AssignedId,
    FixedDiscriminator,
    NewId,
    Respelled,
    NeverCleared,
    NeverShown,
}

/// A pointer into a response, or a header.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Place {
    pub path: String,
    /// The operation, if the document may not have this place in its response.
    pub undocumented_in: Option<String>,
}

/// The list's operation, and the property of its elements that equals an attribute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Lookup {
    pub list: String,
    pub property: String,
    pub attribute: String,
}

const FIXED_VARIANT: &str = "the API has refused a change of the variant";

impl Trait {
    /// The evidence in words, and the attribute's entry.
    pub(crate) fn row(&self) -> (&'static str, Value) {
        let spelled = |rows| one("from", one("as", Value::Object(rows)));
        let row = |natural: &str, wire: &String| (natural.to_owned(), wire.as_str().into());
        match self {
            Self::Masked => ("the API masks the value", one("sensitive", true)),
            Self::PaddedDecimal => (
                "the API pads the number with zeros",
                one("equal", "decimal"),
            ),
            Self::ConvertedDuration => (
                "the API converts the duration to another unit",
                one("equal", "duration"),
            ),
            Self::RoundedToFloat(format) => (
                "the API stores the nearest floating-point number",
                one("equal", *format),
            ),
            Self::RespelledMember([natural, wire]) => (
                "the API has its own spelling of the value",
                spelled(vec![row(natural, wire)]),
            ),
            Self::FlagAsWord([yes, no]) => (
                "the API returns the flag as a word",
                spelled(vec![row("true", yes), row("false", no)]),
            ),
            Self::OtherType(name) => (
                "the response has another type than the document",
                one("type", *name),
            ),
            Self::ReturnedElsewhere(place) => (
                "the response has the value in another property",
                Value::object([("from", place.as_str().into()), ("read", "always".into())]),
            ),
            Self::ComputedChanged => (
                "an update has changed this computed value",
                one("volatile", true),
            ),
            Self::FollowsArgument => (
                "the API derives the value from a changed argument",
                one("volatile", true),
            ),
            Self::KeptUnlessEmptied => (
                "the API keeps the removed value, and no request had the empty one",
                one("clear", "send_empty"),
            ),
            Self::KeptBy(way) => ("the API keeps the secret", one("kept_by", *way)),
            Self::FixedDiscriminator => (FIXED_VARIANT, one("replace", true)),
            Self::NewId => (
                "plans can expect a new ID, although each update then changes or replaces the resources that refer to it",
                one("volatile", true),
            ),
            Self::Respelled => ("the API respells the value", one("equal", "similar")),
            Self::NeverCleared => ("the API cannot clear the value", one("default", "server")),
            Self::NeverShown => ("responses do not show the value", one("read", "never")),
            Self::AssignedId => (
                "the API has assigned an ID of its own",
                one("computed", true),
            ),
        }
    }
}

impl Observation {
    /// The evidence in words, and the line for the resource `name`.
    fn row(&self, name: &str) -> (&'static str, Suggestion) {
        let entry = Suggestion::resource(name);
        let gone = |all: &[Value]| one("gone", Value::List(all.to_vec()));
        match self {
            Self::Attribute(address, observed) => {
                let (evidence, own) = observed.row();
                (evidence, entry.set("attributes", one(address, own)))
            }
            Self::ResponseEnvelope(path) => (
                "the response has the object in an envelope",
                entry.set("unwrap", path.as_str()).set("undocumented", true),
            ),
            Self::RequestEnvelope(path) => (
                "the request has the object in an envelope",
                entry.set("create", one("wrap", path.as_str())),
            ),
            Self::ReadByOtherId(place) => (
                "this value of the response reads the new object",
                place.with_undocumented(entry.set("id", place.path.as_str()), "create"),
            ),
            Self::NoUsableId(lookup) => (
                "the response does not lead to the new object, and the list shows names",
                entry.set("find", lookup.value()),
            ),
            Self::NewObjectNotFound => (
                "reads may lag behind writes for longer than the provider waits",
                entry.set("consistency", one("read_retry", "2m")),
            ),
            Self::MayHaveExisted(lookup) => (
                "this create seems to return existing objects",
                entry
                    .set("find", lookup.value())
                    .set("on_conflict", "error"),
            ),
            Self::ReturnedNamesake => (
                "this create returns existing objects",
                entry.set("on_conflict", "error"),
            ),
            Self::ConflictWithSibling => (
                "the API refused one of two concurrent changes",
                entry.set("lock", name),
            ),
            Self::ErrorSaysMissing(all) => (
                "this error says that the object does not exist",
                entry.set("read", gone(all)),
            ),
            Self::EmptyWhenUnlisted(all) => (
                "the API returns nothing for an object that its list lacks",
                entry.set("read", gone(all)),
            ),
            Self::RefusedWhenMissing(all) => (
                "the API refuses requests for a missing object",
                entry.set("gone", Value::List(all.clone())),
            ),
            Self::MarkedInList(field, value) => {
                let values = value.as_deref().map(|one| ("values", Value::list([one])));
                let sign = [("field", field.path.as_str().into())]
                    .into_iter()
                    .chain(values);
                (
                    "the list marks an object as deleted that the read does not find",
                    field.with_undocumented(entry.set("soft_delete", Value::object(sign)), "read"),
                )
            }
            Self::DeletedOnlyInactive(call, flag) => {
                let body = flag.as_deref().map(|flag| ("body", one(flag, false)));
                let then = [
                    ("when", "before_delete".into()),
                    ("call", call.as_str().into()),
                ];
                let then = Value::object(then.into_iter().chain(body));
                (
                    "the API deletes only inactive objects",
                    entry.set("then", Value::list([then])),
                )
            }
            Self::FixedVariant(all) => {
                let rows = all
                    .iter()
                    .map(|address| (address, one("replace", one("when", "unset"))));
                (FIXED_VARIANT, entry.set("attributes", Value::object(rows)))
            }
            Self::Lapsed([field, status]) => {
                let sign = [
                    ("field", field.as_str().into()),
                    ("values", Value::list([status.as_str()])),
                ];
                (
                    "plans can create such an object again by themselves",
                    entry.set("soft_delete", Value::object(sign)),
                )
            }
            Self::NeedsBody([step, body]) => (
                "the API needs another body",
                entry.set(step, one("body", *body)),
            ),
            Self::PreconditionRequired => {
                ("the API requires `If-Match`", entry.set("etag", "required"))
            }
            Self::NoEtag => (
                "the API has sent no ETag for the object",
                entry.set("etag", "never"),
            ),
        }
    }

    /// The suggestion as a sentence that starts in lower case.
    pub(super) fn sentence(&self, type_name: &str) -> String {
        let (evidence, line) = self.row(without_provider(type_name));
        format!("{evidence}, so add {line} to the mapping.")
    }

    /// The same for a line that is safe only under a `condition` that the provider cannot check.
    pub(super) fn sentence_if(&self, condition: &str, type_name: &str) -> String {
        let (_, line) = self.row(without_provider(type_name));
        format!("if {condition}, add {line} to the mapping.")
    }
}

/// A provider's name has no underscore.
fn without_provider(type_name: &str) -> &str {
    type_name.split_once('_').map_or(type_name, |parts| parts.1)
}

/// The last paragraph of a warning, with its leading empty line; empty without an observation.
pub(crate) fn paragraph(type_name: &str, observation: Option<&Observation>) -> String {
    observation.map_or_else(String::new, |one| {
        format!("\n\n{FOR_MAINTAINER} {}", one.sentence(type_name))
    })
}

fn one(key: &str, value: impl Into<Value>) -> Value {
    Value::object([(key, value.into())])
}

impl Place {
    /// Adds `undocumented: true` for `step` to `line` if the document lacks this place, as the generator requires.
    fn with_undocumented(&self, line: Suggestion, step: &str) -> Suggestion {
        let Some(call) = self.undocumented_in.as_deref() else {
            return line;
        };
        let entry = Value::object([("call", call.into()), ("undocumented", true.into())]);
        line.set(step, entry)
    }
}

impl Lookup {
    fn value(&self) -> Value {
        let same = one(&self.property, self.attribute.as_str());
        Value::object([("list", self.list.as_str().into()), ("where", same)])
    }
}
