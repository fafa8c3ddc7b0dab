//! Holds the responses that the live test's experiment recorded for one resource, from which `derive` finds mapping
//! entries. The log stores these types under their field names.
//!
//! The experiment sends each argument a *tracer*: a recognisable value that it looks for in the next read.

pub mod blame;
pub mod outputs;
mod removal;
pub mod status;
mod template;
pub mod trace;
mod wire_form;

pub use removal::{is_found_without_name, leaves_keys};
pub use template::full_template;

use serde::{Deserialize, Serialize};
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Table {
    /// Part of every value that is unique to the run.
    pub token: String,
    /// Whether the model has the structure that a search has found.
    #[serde(skip)]
    pub is_searched: bool,
    /// Required arguments without which the server accepted a create.
    #[serde(skip)]
    pub needless: Vec<String>,
    /// The create that has omitted them all, for the report.
    #[serde(skip)]
    pub omission: String,
    /// Whether the experiment has ended early, to be repeated with the lines for `needless` and `selection`.
    #[serde(skip)]
    pub is_unfinished: bool,
    /// The arguments whose `optional` is from this run, and so leaves their default and clearing open.
    #[serde(skip)]
    pub made_optional: Vec<String>,
    #[serde(skip)]
    pub selection: Selection,
    /// The first object as its list showed it; null if it did not.
    #[serde(skip)]
    pub element: Json,
    /// Whether a partial update has erased an argument that it omitted.
    #[serde(skip)]
    pub erases_omitted: bool,
    /// Optional arguments without which the server rejected the create, whatever else it had.
    pub demanded: Vec<String>,
    /// Those of `demanded` that the server also asked for with other values of the required enumerations.
    #[serde(skip)]
    pub demanded_by_variants: Vec<String>,
    /// Whether an optional argument had another value in a new object whose other arguments differed, if that was tried.
    #[serde(skip)]
    pub follows_others: BTreeMap<String, bool>,
    /// Whether the model's body has failed before any update had worked, and a larger one has not.
    #[serde(skip)]
    pub needs_whole_body: bool,
    /// An id argument that had to be left out for the create to succeed.
    pub refused_id: Option<String>,
    /// The property around the object, if the create succeeded only with one.
    pub create_wrap: Option<String>,
    /// The first object, which has only the required arguments.
    pub created: Option<Created>,
    /// Whether that object is a singleton that existed before, so that its values are not defaults.
    pub is_borrowed: bool,
    /// The read of a second such object. Values that differ from the first are generated.
    pub twin: Option<Json>,
    pub task: Option<Task>,
    /// The object while the server was at work after a write, and when it had finished.
    pub settling: Option<[Json; 2]>,
    pub listing: Option<Listing>,
    /// An object after each write that stored a new value.
    pub listed: Vec<Listed>,
    /// The comparison of the list with reads was given up.
    pub is_list_incomparable: bool,
    pub dialect: Dialect,
    /// An argument that the `PATCH` could not remove, and the `PUT` at the same URL could.
    pub needs_put: Option<String>,
    /// Whether there may be objects below that URL, which the `PUT` was not tried with.
    pub has_children: bool,
    /// The body of an update's response.
    pub updated: Option<Json>,
    /// Whether an update gave the object another id.
    pub moves_id: bool,
    /// By attribute path.
    pub arguments: BTreeMap<String, Argument>,
    /// The response to a deliberately invalid write of an object that exists.
    pub invalid: Option<Response>,
    pub deletion: Option<Deletion>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Response {
    pub status: u16,
    #[serde(default)]
    pub body: Json,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Created {
    /// By attribute name.
    pub config: Json,
    pub response: Response,
    pub headers: BTreeMap<String, String>,
    /// The value under which a read found it, unless the request's URL had that.
    pub id: Option<String>,
    /// Null if no read found it.
    pub read: Json,
    /// How many seconds passed before a read found it.
    pub lag: u64,
}

impl Created {
    /// Whether the server assigned an id, and the response does not have it.
    pub fn lacks_id(&self) -> bool {
        let Some(id) = &self.id else { return false };
        let leaves = [&self.response.body, &self.config]
            .map(gen_search::tree::leaves)
            .concat();
        let texts = leaves
            .iter()
            .filter_map(|(_, value)| crate::body::text(value));
        let mut texts = texts.chain(self.headers.values().cloned());
        !texts.any(|text| text == *id || text.split('/').any(|segment| segment == id))
    }
}

/// A query with which the read returns properties that it otherwise omits.
#[derive(Clone, Debug, Default)]
pub struct Selection {
    pub query: BTreeMap<String, String>,
    /// The arguments that it has shown.
    pub paths: BTreeSet<String>,
}

/// A task that a write has started.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Task {
    /// Its path, with the write's response property in braces.
    pub url: String,
    pub id: Json,
    /// The response when it had ended.
    pub last: Json,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Listing {
    pub first_page: Json,
    /// The mapping's `pagination` that led to another page.
    pub pagination: Option<Json>,
}

/// One object as its read returned it, and as the list did right afterwards.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Listed {
    pub read: Json,
    /// Null if the list lacked it.
    pub element: Json,
    /// Whether it was listed after an update. Only that shows that the list does not lag.
    pub follows_update: bool,
}

/// How updates had to differ from the model's.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Dialect {
    pub style: Option<Style>,
    pub mask: Option<String>,
    pub wrap: Option<String>,
    pub needs_etag: bool,
    /// An update-only argument that must repeat the object's name.
    pub name_in: Option<String>,
    /// A create-only argument without which the server rejects an update.
    pub with: Option<String>,
    /// An argument that no response has, and that makes the server ignore an update as a repetition.
    pub without: Option<String>,
    /// What the model's own update did, as in "returns 422".
    pub because: String,
}

/// What an update's body has: all arguments, the changed ones, or the whole object as it was read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Style {
    Full,
    Changed,
    Echo,
}

/// The writes that were tried for one argument.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Argument {
    /// The tracer, as a configuration has it.
    pub value: Json,
    pub update: Option<Write>,
    /// The error of an update without any change, after `update` was rejected. The argument is then not to blame.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub control: Option<Response>,
    /// The configuration that `update` did not bring about; null if it has.
    #[serde(skip)]
    pub refused: Json,
    /// The other arguments that its updates changed on purpose.
    #[serde(skip)]
    pub companions: Vec<String>,
    /// Whether an update ignored the tracer, but stored the value that the server had given the second object.
    #[serde(skip)]
    pub takes_twins_value: bool,
    /// Whether `update` was rejected, but an object that was created with the tracer could be updated to the first value.
    #[serde(skip)]
    pub is_reversible: bool,
    /// The operation of `update`, if the model's own did not store the tracer and this one did.
    pub call: Option<String>,
    /// A create with the tracer. Its `before` is the object with only what is required.
    pub create: Option<Write>,
    pub removals: BTreeMap<Removal, Write>,
    /// An update with null, if another removal has worked before that was tried.
    #[serde(skip)]
    pub null: Option<Write>,
    /// Each value of a boolean or enum with the read after it, if responses do not show the tracer as it was sent.
    pub series: Vec<(Json, Json)>,
    /// An unsorted list with the read after it, if the tracer could not show whether the server sorts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unsorted: Option<(Json, Json)>,
}

/// The result of a write: the reads before and after it, or the error.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Write {
    Accepted { before: Json, after: Json },
    Rejected(Response),
}

/// What an update sends for an argument that is no longer configured.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Removal {
    /// Nothing in a full body, and null or an empty array in a partial one.
    Plain,
    Null,
    Empty,
    /// The value that a new object has.
    Initial,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Deletion {
    pub before: Json,
    /// The last read after the delete.
    pub after: Response,
    /// Whether the first read after the delete still had the object.
    pub was_slow: bool,
    /// Whether the list worked, and lacked the object.
    pub is_unlisted: bool,
}

impl Write {
    /// The reads before and after it.
    pub fn reads(&self) -> Option<(&Json, &Json)> {
        match self {
            Self::Accepted { before, after } => Some((before, after)),
            Self::Rejected(_) => None,
        }
    }

    pub fn rejection(&self) -> Option<&Response> {
        match self {
            Self::Accepted { .. } => None,
            Self::Rejected(response) => Some(response),
        }
    }
}

impl Argument {
    pub fn updates(&self) -> impl Iterator<Item = &Write> {
        self.update.iter().chain(self.removals.values())
    }

    pub fn writes(&self) -> impl Iterator<Item = &Write> {
        self.updates().chain(&self.create)
    }
}

impl Table {
    /// The read of the object with only what is required.
    pub fn first_read(&self) -> Option<&Json> {
        let read = self.created.as_ref().map(|one| &one.read);
        read.filter(|read| !read.is_null())
    }

    /// The reads of two objects that were created alike.
    pub fn twin_reads(&self) -> Option<(&Json, &Json)> {
        self.first_read().zip(self.twin.as_ref())
    }

    /// The configuration of the first object, which has only the required arguments.
    pub fn first_config(&self) -> &Json {
        self.created.as_ref().map_or(&Json::Null, |one| &one.config)
    }

    /// All reads of objects that existed.
    pub fn reads(&self) -> impl Iterator<Item = &Json> {
        let writes = self.arguments.values().flat_map(Argument::writes);
        let later = writes.filter_map(|one| Some(one.reads()?.1));
        self.first_read().into_iter().chain(&self.twin).chain(later)
    }

    /// All errors that were not about a missing object.
    pub fn errors(&self) -> impl Iterator<Item = &Response> {
        let writes = self.arguments.values().flat_map(Argument::writes);
        writes.filter_map(Write::rejection).chain(&self.invalid)
    }
}
