//! How a resource maps onto the API.

use super::{
    Change, Consistency, Element, Expressions, Literal, OnConflict, Operation, SoftDelete, Step,
    Then, Wait,
};

/// How a resource is destroyed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnDestroy {
    /// The delete operation is called.
    Delete,
    /// Terraform removes the object from the state with a warning, without calling the API.
    Forget,
    /// The object remains and its attributes are reset to these values. Null removes a value.
    Reset(&'static [(&'static str, Literal)]),
    /// Destroying fails with an error.
    Error,
}

builder! {
    /// The API operations of a resource and how they relate to its attributes.
    ///
    /// # Examples
    ///
    /// ```
    /// use tfsdk_rest::declaration::*;
    ///
    /// static BINDING: Binding = Binding::new()
    ///     .create(post("/fridges"))
    ///     .read(get("/fridges/{fridgeId}"))
    ///     .update(put("/fridges/{fridgeId}"))
    ///     .delete(delete("/fridges/{fridgeId}"))
    ///     .path_parameters(&[("fridgeId", "id")])
    ///     .import_id("{id}");
    /// ```
    #[derive(Clone, Copy, Debug)]
    pub struct Binding {}
    defaults {
        /// The operation that creates the object.
        pub create: Option<Operation> = None => create(Some(Operation)),
        /// The operation that reads the object.
        pub read: Option<Operation> = None => read(Some(Operation)),
        /// The operation that updates the object.
        pub update: Option<Operation> = None => update(Some(Operation)),
        /// The operation that deletes the object.
        pub delete: Option<Operation> = None => delete(Some(Operation)),
        /// The operation that lists objects, in the same shape as `read` returns them. Its path parameters and query
        /// attributes become the list's arguments.
        pub list: Option<Operation> = None => list(Some(Operation)),
        /// Pairs of path parameter and attribute, where their names differ.
        pub path_parameters: &'static [(&'static str, &'static str)] = &[] => path_parameters(_),
        /// Pairs of attribute and the provider argument that supplies its default. A `?` after such an argument lets
        /// the attribute stay unset.
        pub from_provider: &'static [(&'static str, &'static str)] = &[] => from_provider(_),
        /// The import ID template, with attributes in braces: `{stand}/{id}`.
        pub import_id: &'static str = "" => import_id(_),
        /// Further formats that an import accepts. If several match, the one with the most literal text wins.
        pub other_import_ids: &'static [&'static str] = &[] => other_import_ids(_),
        /// The attributes of the identity; empty for those of `import_id`.
        pub identity: &'static [&'static str] = &[] => identity(_),
        /// The follow-ups, switches, further reads and edits of members, in order.
        pub then: &'static [Then] = &[] => then(_),
        /// How the resource is destroyed.
        pub on_destroy: OnDestroy = OnDestroy::Delete => on_destroy(_),
        /// The attribute that must be false before the object may be destroyed; empty for none.
        pub protected_by: &'static str = "" => protected_by(_),
        /// How to recognize a soft-deleted object.
        pub soft_delete: Option<&'static SoftDelete> = None => soft_delete(Some(&'static SoftDelete)),
        /// Pairs of write-only attribute and its version attribute. Names may be dotted paths. A version that is not
        /// configured is incremented automatically.
        pub versions: &'static [(&'static str, &'static str)] = &[] => versions(_),
        /// The secrets that have a write-only twin with a version: `password_wo` and `password_wo_version` for
        /// `password`. Names may be dotted paths. A secret must have no default and no nested attributes, and must not
        /// be in a set.
        pub twins: &'static [&'static str] = &[] => twins(_),
        /// The rules between arguments. A configuration that breaks one fails validation.
        pub constraints: &'static [super::Constraint] = &[] => constraints(_),
        /// Collections in which Terraform manages only the configured elements, and leaves the others unchanged.
        pub owns_listed: &'static [&'static str] = &[] => owns_listed(_),
        /// Changes that force replacement, by attribute. Names may be dotted paths. Other changes are updates.
        pub replaced_when: &'static [(&'static str, Change)] = &[] => replaced_when(_),
        /// Computed attributes, each with the only arguments whose updates change it. Names may be dotted paths. They
        /// stay known in other plans.
        pub changes_with: &'static [(&'static str, &'static [&'static str])] = &[] => changes_with(_),
        /// The conditions to wait for after a request.
        pub waits: &'static [Wait] = &[] => waits(_),
        /// The default timeout of each step in seconds, which users can override in `timeouts`.
        pub timeouts: &'static [(Step, u64)] = &[] => timeouts(_),
        /// Settings for an eventually consistent API.
        pub consistency: Option<&'static Consistency> = None => consistency(Some(&'static Consistency)),
        /// The list operation that finds an object by its configuration, to adopt it or when the create response has no
        /// ID.
        pub find: Option<&'static Operation> = None => find(Some(&'static Operation)),
        /// The policy for creating an object that already exists.
        pub on_conflict: OnConflict = OnConflict::AsAnswered => on_conflict(_),
        /// Set if the object is an element of a parent object, which is read and written back.
        pub element: Option<&'static Element> = None => element(Some(&'static Element)),
        /// Lock key template, such as `stand/{stand}`. Writes with the same key run one at a time within the provider
        /// process. Empty disables locking.
        pub lock: &'static str = "" => lock(_),
        /// The attribute that tells the object from the others of its parent; empty for the last one that the read needs.
        pub key: &'static str = "" => key(_),
        /// The jq expressions and error checks, by their places.
        pub expressions: Expressions = &[],
        /// The operations that read a task, with their queries and headers. A poll of any other URL has the scopes of
        /// the request that has started its task.
        pub polls: &'static [Operation] = &[] => polls(_),
        /// Whether the reads of all objects share one list request, whose elements must equal them. Users can turn that
        /// off with `refresh_from_list = false`.
        pub refreshes_from_list: bool = false => refreshed_from_list(),
        /// Whether the object's status, such as `provisioning` or `failed`, neither delays nor fails a write.
        pub ignores_status: bool = false => ignoring_status(),
        /// Whether the server keeps the properties that a full update omits.
        pub keeps_omitted: bool = false => keeping_omitted(),
        /// Whether the mapping has `exact_writes: false`. A `PATCH` then sends all that its body lists, and a full
        /// update its unchanged secrets. A request before the delete may fail with a 404, or with an error in a 200.
        pub has_inexact_writes: bool = false => inexact_writes(),
        /// The most properties in one partial update. Further changes get further requests.
        pub max_properties: Option<usize> = None => max_properties(Some(usize)),
        /// The JSON pointers of read-only properties without an attribute. An update does not send them back with the
        /// other unmanaged properties. The step `*` is each element of an array or value of a map.
        pub read_only: &'static [&'static str] = &[] => read_only(_),
        /// The update operations that the provider does not use. The plan of a replacement mentions them in a warning.
        pub unused_updates: Option<&'static str> = None => unused_updates(Some(&'static str)),
        /// The operation that deactivates an object. The error of a refused delete mentions it.
        pub deactivation: Option<&'static str> = None => deactivation(Some(&'static str)),
    }
}

impl Binding {
    /// Whether [`Self::changes_with`] names the attribute at `address`.
    pub(crate) fn is_dependent_output(&self, address: &str) -> bool {
        let mut outputs = self.changes_with.iter();
        outputs.any(|(output, _)| *output == address)
    }

    /// Declares the jq expressions and error checks. Needs the Cargo feature `jq`.
    #[cfg(feature = "jq")]
    pub const fn expressions(mut self, expressions: Expressions) -> Self {
        self.expressions = expressions;
        self
    }
}
