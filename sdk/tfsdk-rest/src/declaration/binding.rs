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
pub struct Binding {
    /// The operation that creates the object.
    pub create: Option<Operation>,
    /// The operation that reads the object.
    pub read: Option<Operation>,
    /// The operation that updates the object.
    pub update: Option<Operation>,
    /// The operation that deletes the object.
    pub delete: Option<Operation>,
    /// The operation that lists objects, in the same shape as `read` returns them.
    pub list: Option<Operation>,
    /// Pairs of path parameter and attribute, where their names differ.
    pub path_parameters: &'static [(&'static str, &'static str)],
    /// Pairs of attribute and the provider argument that supplies its default.
    pub from_provider: &'static [(&'static str, &'static str)],
    /// The import ID template, with attributes in braces: `{stand}/{id}`.
    pub import_id: &'static str,
    /// Further formats that an import accepts.
    pub other_import_ids: &'static [&'static str],
    /// The attributes of the identity; empty for those of `import_id`.
    pub identity: &'static [&'static str],
    /// The follow-ups, switches, further reads and edits of members, in order.
    pub then: &'static [Then],
    /// How the resource is destroyed.
    pub on_destroy: OnDestroy,
    /// The attribute that must be false before the object may be destroyed; empty for none.
    pub protected_by: &'static str,
    /// How to recognize a soft-deleted object.
    pub soft_delete: Option<&'static SoftDelete>,
    /// Pairs of write-only attribute and its version attribute. Names may be dotted paths.
    pub versions: &'static [(&'static str, &'static str)],
    /// The secrets that have a write-only twin, such as `password_wo`. Names may be dotted paths.
    pub twins: &'static [&'static str],
    /// The rules between arguments.
    pub constraints: &'static [super::Constraint],
    /// Collections in which Terraform manages only the configured elements.
    pub owns_listed: &'static [&'static str],
    /// Changes that force replacement, by attribute. Names may be dotted paths.
    pub replaced_when: &'static [(&'static str, Change)],
    /// Computed attributes, each with the only arguments whose updates change it. Names may be dotted paths.
    pub changes_with: &'static [(&'static str, &'static [&'static str])],
    /// The conditions to wait for after a request.
    pub waits: &'static [Wait],
    /// The default timeout of each step in seconds, which users can override in `timeouts`.
    pub timeouts: &'static [(Step, u64)],
    /// Settings for an eventually consistent API.
    pub consistency: Option<&'static Consistency>,
    /// The list operation that finds an object by its configuration when its ID is unknown.
    pub find: Option<&'static Operation>,
    /// The policy for creating an object that already exists.
    pub on_conflict: OnConflict,
    /// Set if the object is an element of a parent object.
    pub element: Option<&'static Element>,
    /// Lock key template, such as `stand/{stand}`. Writes with the same key run one at a time.
    /// Empty disables locking.
    pub lock: &'static str,
    /// The attribute that tells the object from the others of its parent; empty for the last one that the read needs.
    pub key: &'static str,
    /// The jq expressions and error checks, by their places.
    pub expressions: Expressions,
    /// The operations that read a task, with their queries and headers.
    pub polls: &'static [Operation],
    /// Whether the reads of all objects share one list request.
    pub refreshes_from_list: bool,
    /// Whether the object's status neither delays nor fails a write.
    pub ignores_status: bool,
    /// Whether the server keeps the properties that a full update omits.
    pub keeps_omitted: bool,
    /// Whether the mapping has `exact_writes: false`.
    pub has_inexact_writes: bool,
    /// The most properties in one partial update.
    pub max_properties: Option<usize>,
    /// The JSON pointers of read-only properties without an attribute.
    pub read_only: &'static [&'static str],
    /// The update operations that the provider does not use.
    pub unused_updates: Option<&'static str>,
    /// The operation that deactivates an object.
    pub deactivation: Option<&'static str>,
}

impl Binding {
    /// Creates a binding without operations.
    pub const fn new() -> Self {
        Self {
            create: None,
            read: None,
            update: None,
            delete: None,
            list: None,
            path_parameters: &[],
            from_provider: &[],
            import_id: "",
            other_import_ids: &[],
            identity: &[],
            then: &[],
            on_destroy: OnDestroy::Delete,
            protected_by: "",
            soft_delete: None,
            versions: &[],
            twins: &[],
            constraints: &[],
            owns_listed: &[],
            replaced_when: &[],
            changes_with: &[],
            waits: &[],
            timeouts: &[],
            consistency: None,
            find: None,
            on_conflict: OnConflict::AsAnswered,
            element: None,
            lock: "",
            key: "",
            expressions: &[],
            polls: &[],
            refreshes_from_list: false,
            ignores_status: false,
            keeps_omitted: false,
            has_inexact_writes: false,
            max_properties: None,
            read_only: &[],
            unused_updates: None,
            deactivation: None,
        }
    }

    /// The operation that creates the object.
    pub const fn create(mut self, operation: Operation) -> Self {
        self.create = Some(operation);
        self
    }

    /// The operation that reads the object.
    pub const fn read(mut self, operation: Operation) -> Self {
        self.read = Some(operation);
        self
    }

    /// The operation that updates the object.
    pub const fn update(mut self, operation: Operation) -> Self {
        self.update = Some(operation);
        self
    }

    /// The operation that deletes the object.
    pub const fn delete(mut self, operation: Operation) -> Self {
        self.delete = Some(operation);
        self
    }

    /// The operation that lists objects. Its path parameters and query attributes become the list's
    /// arguments.
    pub const fn list(mut self, operation: Operation) -> Self {
        self.list = Some(operation);
        self
    }

    /// Maps path parameters to attributes with different names.
    pub const fn path_parameters(
        mut self,
        parameters: &'static [(&'static str, &'static str)],
    ) -> Self {
        self.path_parameters = parameters;
        self
    }

    /// Maps attributes to the provider arguments that supply their defaults. A `?` after such an argument lets the
    /// attribute stay unset.
    pub const fn from_provider(
        mut self,
        attributes: &'static [(&'static str, &'static str)],
    ) -> Self {
        self.from_provider = attributes;
        self
    }

    /// Sets the import ID template, such as `{stand}/{id}`.
    pub const fn import_id(mut self, template: &'static str) -> Self {
        self.import_id = template;
        self
    }

    /// Accepts further import ID templates. If several match, the one with the most literal text
    /// wins.
    pub const fn other_import_ids(mut self, templates: &'static [&'static str]) -> Self {
        self.other_import_ids = templates;
        self
    }

    /// The attributes of the identity, when they are not those of the import id.
    pub const fn identity(mut self, attributes: &'static [&'static str]) -> Self {
        self.identity = attributes;
        self
    }

    /// Sets how the resource is destroyed. The default calls the delete operation.
    pub const fn on_destroy(mut self, policy: OnDestroy) -> Self {
        self.on_destroy = policy;
        self
    }

    /// The follow-ups, switches, further reads and edits of members, in order.
    pub const fn then(mut self, calls: &'static [Then]) -> Self {
        self.then = calls;
        self
    }

    /// The object may only be destroyed once this attribute is false.
    pub const fn protected_by(mut self, attribute: &'static str) -> Self {
        self.protected_by = attribute;
        self
    }

    /// How to recognize a soft-deleted object.
    pub const fn soft_delete(mut self, sign: &'static SoftDelete) -> Self {
        self.soft_delete = Some(sign);
        self
    }

    /// Pairs write-only attributes with their version attributes. A version that is not configured
    /// is incremented automatically.
    pub const fn versions(mut self, versions: &'static [(&'static str, &'static str)]) -> Self {
        self.versions = versions;
        self
    }

    /// Gives each of these secrets a write-only twin with a version: `password_wo` and `password_wo_version` for
    /// `password`. A secret must have no default and no nested attributes, and must not be in a set.
    pub const fn twins(mut self, secrets: &'static [&'static str]) -> Self {
        self.twins = secrets;
        self
    }

    /// Fails the validation of a configuration that breaks one of these rules.
    pub const fn constraints(mut self, constraints: &'static [super::Constraint]) -> Self {
        self.constraints = constraints;
        self
    }

    /// Manages only the configured elements of these collections and leaves the others unchanged.
    pub const fn owns_listed(mut self, attributes: &'static [&'static str]) -> Self {
        self.owns_listed = attributes;
        self
    }

    /// Forces replacement for these changes. Other changes to the attributes are updates.
    pub const fn replaced_when(mut self, changes: &'static [(&'static str, Change)]) -> Self {
        self.replaced_when = changes;
        self
    }

    /// Keeps these computed attributes known, except in the plans that change one of their arguments.
    pub const fn changes_with(
        mut self,
        outputs: &'static [(&'static str, &'static [&'static str])],
    ) -> Self {
        self.changes_with = outputs;
        self
    }

    /// Whether [`Self::changes_with`] names the attribute at `address`.
    pub(crate) fn is_dependent_output(&self, address: &str) -> bool {
        let mut outputs = self.changes_with.iter();
        outputs.any(|(output, _)| *output == address)
    }

    /// The conditions to wait for after a request.
    pub const fn waits(mut self, waits: &'static [Wait]) -> Self {
        self.waits = waits;
        self
    }

    /// How long each step may take by default, in seconds.
    pub const fn timeouts(mut self, limits: &'static [(Step, u64)]) -> Self {
        self.timeouts = limits;
        self
    }

    /// Settings for an eventually consistent API.
    pub const fn consistency(mut self, expected: &'static Consistency) -> Self {
        self.consistency = Some(expected);
        self
    }

    /// Sets the list operation that finds an object by its configuration, to adopt it or when the
    /// create response has no ID.
    pub const fn find(mut self, list: &'static Operation) -> Self {
        self.find = Some(list);
        self
    }

    /// Manages the object as an element of a parent, which is read and written back.
    pub const fn element(mut self, element: &'static Element) -> Self {
        self.element = Some(element);
        self
    }

    /// The policy for creating an object that already exists.
    pub const fn on_conflict(mut self, policy: OnConflict) -> Self {
        self.on_conflict = policy;
        self
    }

    /// Sets the lock key template, such as `stand/{stand}`. Writes with the same key run one at a
    /// time within the provider process.
    pub const fn lock(mut self, key: &'static str) -> Self {
        self.lock = key;
        self
    }

    /// Names the attribute that tells the object from the others of its parent.
    pub const fn key(mut self, attribute: &'static str) -> Self {
        self.key = attribute;
        self
    }

    /// Declares the jq expressions and error checks. Needs the Cargo feature `jq`.
    #[cfg(feature = "jq")]
    pub const fn expressions(mut self, expressions: Expressions) -> Self {
        self.expressions = expressions;
        self
    }

    /// Declares the query and the headers of the operations that read a task. A poll of any other URL has the scopes of
    /// the request that has started its task.
    pub const fn polls(mut self, reads: &'static [Operation]) -> Self {
        self.polls = reads;
        self
    }

    /// Lets the reads share the list, whose elements must equal them. Users can turn that off with
    /// `refresh_from_list = false`.
    pub const fn refreshed_from_list(mut self) -> Self {
        self.refreshes_from_list = true;
        self
    }

    /// Lets no status of the object, such as `provisioning` or `failed`, delay or fail a write.
    pub const fn ignoring_status(mut self) -> Self {
        self.ignores_status = true;
        self
    }

    /// Declares that the update keeps the properties that it omits, although it has a full body.
    pub const fn keeping_omitted(mut self) -> Self {
        self.keeps_omitted = true;
        self
    }

    /// Makes a `PATCH` send all that its body lists, and a full update its unchanged secrets. A request before the delete
    /// may then fail with a 404, or with an error in a 200.
    pub const fn inexact_writes(mut self) -> Self {
        self.has_inexact_writes = true;
        self
    }

    /// Limits the properties in the partial body of an update. Further changes get further requests.
    pub const fn max_properties(mut self, limit: usize) -> Self {
        self.max_properties = Some(limit);
        self
    }

    /// Names the JSON pointers of read-only properties that have no attribute. An update does not send them back with
    /// the other unmanaged properties. The step `*` is each element of an array or value of a map.
    pub const fn read_only(mut self, pointers: &'static [&'static str]) -> Self {
        self.read_only = pointers;
        self
    }

    /// Names the operations of the API that may update an object and that the provider does not use. The plan of a
    /// replacement mentions them in a warning.
    pub const fn unused_updates(mut self, operations: &'static str) -> Self {
        self.unused_updates = Some(operations);
        self
    }

    /// Names the operation that deactivates an object. The error of a refused delete mentions it.
    pub const fn deactivation(mut self, operation: &'static str) -> Self {
        self.deactivation = Some(operation);
        self
    }
}

impl Default for Binding {
    fn default() -> Self {
        Self::new()
    }
}
