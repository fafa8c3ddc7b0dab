//! The model: the fully decided description of a provider in Terraform's terms, as plain data sorted by name.
//!
//! `gen-lower` builds it, `gen model` prints it, every generated crate carries it as `model.yaml`, and `gen-emit` turns
//! it into Rust. It knows neither OpenAPI's schemas nor Rust's identifiers.
//!
//! It holds no source positions, which would change `model.yaml` with every edit of the document.
//!
//! | Question | Modules |
//! | --- | --- |
//! | What is in the provider block? | `setting`, `server`, `authentication`, `login`, `connection`, `path_parameter`, `extensions` |
//! | Which types are there beside plain resources? | `data_source`, `search`, `action`, `element`, `custom`, `beside` |
//! | How are an object's attributes stored? | `attributes`, `attribute_map`, `share` |
//! | Which type and values does an attribute have? | `kind`, `keyed_map`, `validator`, `refused`, `constraint`, `canonical_forms` |
//! | What does changing or removing it do? | `change`, `reset`, `handling`, `guesses` |
//! | Where and how do bodies have it? | `wire`, `wire_form`, `value_names`, `conversions`, `expressions`, `expression_key` |
//! | What does a request consist of? | `operation`, `method`, `parameter`, `placeholders`, `paging` |
//! | What is the key, and where does each placeholder get its value? | `origin`, `slot`, `distinct_parameters` |
//! | How is an object created, updated and destroyed? | `identity`, `update`, `role`, `switch`, `precondition`, `writes`, `exact_writes`, `safeguards`, `destroy`, `cascade` |
//! | How is it waited for and refreshed? | `waiting`, `refresh` |
//! | How do Terraform and its registry see a type? | `layout`, `twins`, `state`, `page` |
//! | What refers to what? | `reference` |
//! | Why was something decided, and how surely? | `reasons`, `facts`, `confidence` |
//! | Which other operations may concern an object? | `unused_updates`, `parents` |
//! | Which format does `model.yaml` have, and how is an older one read? | `format`, `format_4`, `migration` |

mod action;
mod attribute_map;
mod attributes;
mod authentication;
mod beside;
mod canonical_forms;
mod cascade;
mod change;
mod confidence;
mod connection;
mod constraint;
mod conversions;
mod custom;
mod data_source;
mod destroy;
mod distinct_parameters;
mod element;
mod exact_writes;
mod expression_key;
mod expressions;
mod extensions;
mod facts;
mod format;
mod format_4;
mod guesses;
mod handling;
mod identity;
mod keyed_map;
mod kind;
mod layout;
mod login;
mod method;
mod migration;
mod operation;
mod origin;
mod page;
mod paging;
mod parameter;
mod parents;
mod path_parameter;
mod placeholders;
mod precondition;
mod reasons;
pub mod reference;
mod refresh;
mod refused;
mod reset;
mod role;
mod safeguards;
mod search;
mod server;
mod setting;
mod share;
mod slot;
mod state;
mod switch;
#[cfg(test)]
mod tests;
mod twins;
mod unused_updates;
mod update;
mod validator;
mod value_names;
mod waiting;
mod wire;
mod wire_form;
mod writes;

pub use action::{Action, Ephemeral, Expires};
pub use attribute_map::AttributeMap;
pub use attributes::Attributes;
pub use authentication::{
    Authentication, Client, Flow, Grant, KeyLocation, Names, Placement, Source,
};
pub use beside::{Beside, PinnedFile};
pub use cascade::{Cascade, Cascades};
pub use change::Change;
pub use confidence::{Candidate, Confidence, Confirmation, Doubt};
pub use connection::Connection;
pub use constraint::Constraint;
pub use conversions::Conversions;
pub use custom::Custom;
pub use data_source::{DataSource, Lookup};
pub use destroy::{Gone, OnDestroy, SoftDelete};
pub use element::Element;
pub use expression_key::{Converts, Direction, Expression, ExpressionKey};
pub use expressions::Expressions;
pub use extensions::{
    BEFORE_REQUEST, BehavesAs, Discovery, Extensions, HookArgument, HookPoints, Oidc, OidcFlow,
    SchemeExtension,
};
pub use facts::data;
pub use facts::{Fact, MappedKey, Topic};
pub use format::{FORMAT_KEY, FORMAT_VERSION};
pub use handling::{Handling, KeptBy, Strictness};
pub use identity::{OnConflict, Told};
pub use keyed_map::KeyedMap;
pub use kind::{Kind, Scalar};
pub use layout::{NESTED_HOOKS, Nesting, Predecessor};
pub use login::{Login, LoginOutput, LoginRequest};
pub use method::Method;
pub use migration::ONE_BEHAVIOUR;
pub use operation::{Operation, Operations};
pub use origin::{Origin, Unexplained};
pub use page::Page;
pub use paging::{Pages, Paging, Size};
pub use parameter::{Argument, BYTES, Part, Style, Whole};
pub use parents::crosses_parents;
pub use path_parameter::PathParameter;
pub use precondition::IfMatch;
pub use reasons::{NEEDED, Reason, Reasons};
pub use reference::{Reference, ReferenceEvidence, References};
pub use reset::Reset;
pub use role::{Then, ThenRole};
pub use search::Search;
pub use server::{Endpoint, Server, Variable};
pub use setting::Setting;
pub use share::Known;
pub use slot::Slot;
pub use state::{LAST_VERSION, Migration, State, Upgrade, import_names};
pub use switch::{Switch, Switched};
pub use update::{Body, Clear, Mask, When, mentioned, set_of_element};
pub use validator::{Form, Validator};
pub use value_names::NameTable;
pub use waiting::{Consistency, LifeStep, Poll, Sign, Wait, Waiting};
pub use wire_form::WireForm;
pub use writes::Writes;

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, remote = "Self")] // `format` wraps the derived code.
pub struct Provider {
    /// Shows which migrations a stored model needs; absent for 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mapping_version: Option<u8>,
    /// The prefix of all type names.
    pub name: String,
    /// The source address without a host: `namespace/name`.
    pub registry: String,
    /// The provider's own version.
    pub version: String,
    pub title: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub description: String,
    pub endpoint: Endpoint,
    /// Server URL variables that the provider block sets, by attribute.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub variables: BTreeMap<String, Variable>,
    /// Path parameters that the provider block may set, by attribute.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub parameters: BTreeMap<String, PathParameter>,
    /// Further base URLs that some operations use, by attribute.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub servers: BTreeMap<String, Server>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub authentication: Vec<Authentication>,
    /// The sets of schemes that must be sent together, by their first attributes; empty if any one is enough.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub signing: Vec<Vec<String>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub connection: Option<Connection>,
    #[serde(default, skip_serializing_if = "Extensions::is_empty")]
    pub extensions: Extensions,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub headers: BTreeMap<String, String>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub resources: BTreeMap<String, Resource>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub data_sources: BTreeMap<String, DataSource>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub actions: BTreeMap<String, Action>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub ephemeral: BTreeMap<String, Ephemeral>,
    /// The attributes that hold keys of other objects, by type name.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub references: BTreeMap<String, References>,
    /// Additions to registry pages, by type name.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub pages: BTreeMap<String, Page>,
    /// Whether `docs/` and `examples/` are generated.
    #[serde(default = "yes", skip_serializing_if = "is_true")]
    pub docs: bool,
    /// Whether tests against a mock API are wanted.
    #[serde(default = "yes", skip_serializing_if = "is_true")]
    pub tests: bool,
    /// The hand-written types and functions.
    #[serde(default, skip_serializing_if = "Custom::is_empty")]
    pub custom: Custom,
    /// Nested objects that several attributes share, by the name that those refer to.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub objects: BTreeMap<String, Attributes>,
    /// Low-confidence resources, generated only once the mapping lists them, by name without the prefix.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub candidates: BTreeMap<String, Candidate>,
    /// What was not generated, and why. Nothing is dropped silently.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub skipped: Vec<Skipped>,
}

/// An operation or property of the document that the provider omits.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Skipped {
    /// An operation (`POST /pets/search`) or an attribute (`acme_pet.extra`).
    pub subject: String,
    pub reason: String,
    /// Whether the mapping asks for the omission, or a data source covers it.
    #[serde(default, skip_serializing_if = "is_false")]
    pub deliberate: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Resource {
    /// The path by which a mapping entry selects it; empty if only the mapping defines it.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub at: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub description: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub deprecated: String,
    pub attributes: Attributes,
    pub operations: Operations,
    /// Optional attributes, each with the provider attribute that supplies its default.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub from_provider: BTreeMap<String, String>,
    /// The attributes that identify an object, in the order of the import ID `{stand}/{id}`.
    pub import: Vec<String>,
    #[serde(default)]
    pub on_destroy: OnDestroy,
    /// The attribute that must be false before an object is destroyed.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub protected_by: String,
    /// Write-only attributes, each with the version attribute that triggers sending it again.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub versions: BTreeMap<String, String>,
    /// The secrets that have a write-only twin, such as `password` with `password_wo`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub twins: Vec<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub constraints: Vec<Constraint>,
    /// Lists, sets and maps of which Terraform manages only the configured elements.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub owns_listed: Vec<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub soft_delete: Option<SoftDelete>,
    #[serde(default, skip_serializing_if = "Waiting::is_empty")]
    pub waiting: Waiting,
    /// The documented reads of its tasks.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub polls: Vec<Poll>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub writes: Writes,
    /// Whether the reads of a Terraform run share one request for the list.
    #[serde(default, skip_serializing_if = "is_false")]
    pub refreshes_from_list: bool,
    /// The operation that finds an object by its configured values when its id is unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub find: Option<Operation>,
    #[serde(default, skip_serializing_if = "OnConflict::is_default")]
    pub on_conflict: OnConflict,
    /// Set if the object is a list element of a parent, which its operations read and write.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub element: Option<Element>,
    #[serde(default)]
    pub schema_version: i64,
    #[serde(default, skip_serializing_if = "State::is_empty")]
    pub state: State,
    /// Its own expressions, without those of its attributes.
    #[serde(default, skip_serializing_if = "Expressions::is_empty")]
    pub jq: Expressions,
    /// The hand-written hooks, sorted: `before_create`, `encode.size`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hooks: Vec<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub doubts: Vec<Doubt>,
    /// The rules that shaped the resource, in the order in which they applied.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reasons: Vec<Reason>,
}

/// The default is an optional string.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Attribute {
    /// The API's name of the property, or a JSON pointer to it (starting with `/`).
    pub wire: String,
    /// JSON pointer to it in requests, where they have it elsewhere.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub sent_at: String,
    /// Boxed, because few attributes have any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub conversions: Option<Box<Conversions>>,
    pub kind: Kind,
    pub presence: Presence,
    #[serde(default)]
    pub plan: PlanRule,
    /// Narrows `ChangesOnUpdate` to the updates of the arguments at these addresses.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub changes_with: Vec<String>,
    #[serde(default, skip_serializing_if = "is_false")]
    pub replaces: bool,
    /// The kinds of change that force replacement, if not all do.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub replaces_when: Vec<Change>,
    #[serde(default)]
    pub sent: Sent,
    #[serde(default)]
    pub returned: Returned,
    #[serde(default, skip_serializing_if = "is_false")]
    pub sensitive: bool,
    #[serde(default, skip_serializing_if = "is_false")]
    pub write_only: bool,
    /// A `oneOf` variant of the enclosing object, whose members the API has directly in that object.
    #[serde(default, skip_serializing_if = "is_false")]
    pub inline: bool,
    /// A variant that is not an object: in the API it is the whole value.
    #[serde(default, skip_serializing_if = "is_false")]
    pub whole: bool,
    /// What is sent when it is removed from the configuration.
    #[serde(default, skip_serializing_if = "Clear::is_usual")]
    pub clear: Clear,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reset: Option<Reset>,
    #[serde(default)]
    pub equality: Equality,
    #[serde(default, skip_serializing_if = "is_default")]
    pub handling: Handling,
    /// A list of objects that Terraform sees as a map, by the key that its `equality` names.
    #[serde(default, skip_serializing_if = "is_false")]
    pub as_map: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub default: Option<Literal>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub validators: Vec<Validator>,
    /// An example from the document that passes the validators.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub example: Option<Literal>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub description: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub deprecated: String,
    /// The `wire` of the sibling that replaces this deprecated argument. Both name one setting.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub alias_of: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reasons: Reasons,
}

impl Attribute {
    /// Whether a data source has it.
    pub fn is_readable(&self) -> bool {
        self.returned == Returned::Always && !self.write_only
    }

    /// Whether it is a `oneOf` variant of the enclosing object.
    pub fn is_form(&self) -> bool {
        self.whole || self.inline && matches!(self.kind, Kind::Object(_))
    }
}

fn yes() -> bool {
    true
}

fn is_true(value: &bool) -> bool {
    *value
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

fn is_false(value: &bool) -> bool {
    !value
}

/// Who sets an attribute.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Presence {
    Required,
    #[default]
    Optional,
    Computed,
    OptionalComputed,
    /// A fixed value that is sent, but is not in the Terraform schema.
    Constant,
}

impl Presence {
    /// Whether a configuration can set the attribute: it is required or optional.
    pub fn is_argument(self) -> bool {
        !matches!(self, Presence::Computed | Presence::Constant)
    }
}

/// What is known of a computed value before apply.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PlanRule {
    /// Not computed: the configuration decides.
    #[default]
    AsConfigured,
    KeepsPriorValue,
    ChangesOnUpdate,
}

/// Which request bodies carry an attribute.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Sent {
    #[default]
    Always,
    OnCreate,
    OnUpdate,
    Never,
}

/// Whether responses contain an attribute.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Returned {
    #[default]
    Always,
    Never,
}

/// When a configured and a returned value count as equal.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Equality {
    #[default]
    Exact,
    Json,
    /// The same JSON value, which responses may encode as a string.
    JsonText,
    /// The configured JSON is a subset of the returned JSON.
    Subset,
    CaseInsensitive,
    Form(Form),
    Unordered,
    KeyedBy(String),
    /// The order matters, but responses may change it: elements are matched by this property.
    MatchedBy(String),
}

/// A value known in advance.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Literal {
    String(String),
    /// In digits, so that it stays exact.
    Number(String),
    Boolean(bool),
    /// A list, set, map or object as JSON text.
    Json(String),
}
