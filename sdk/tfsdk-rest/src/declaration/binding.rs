//! How a resource maps onto the API.

use super::{
    Change, Consistency, Element, Literal, OnConflict, Operation, SoftDelete, Step, Then, Wait,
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
    /// Additional requests that accompany a create, update or delete, in order.
    pub then: &'static [Then],
    /// How the resource is destroyed.
    pub on_destroy: OnDestroy,
    /// The attribute that must be false before the object may be destroyed; empty for none.
    pub protected_by: &'static str,
    /// How to recognize a soft-deleted object.
    pub soft_delete: Option<&'static SoftDelete>,
    /// Pairs of write-only attribute and its version attribute. Names may be dotted paths.
    pub versions: &'static [(&'static str, &'static str)],
    /// Collections in which Terraform manages only the configured elements.
    pub owns_listed: &'static [&'static str],
    /// Changes that force replacement, by attribute. Names may be dotted paths.
    pub replaced_when: &'static [(&'static str, Change)],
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
            owns_listed: &[],
            replaced_when: &[],
            waits: &[],
            timeouts: &[],
            consistency: None,
            find: None,
            on_conflict: OnConflict::AsAnswered,
            element: None,
            lock: "",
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

    /// Additional requests that accompany a create, update or delete, in order.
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
}

impl Default for Binding {
    fn default() -> Self {
        Self::new()
    }
}
