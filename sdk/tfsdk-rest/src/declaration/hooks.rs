//! The points at which hand-written functions can change a resource's plans, requests and responses.

use crate::hooks::{AfterDelete, AfterRead, BeforeCall, Convert, Plan};

/// The jq expressions of a type, as pairs of a place and a source.
///
/// Each place ends in `from` for responses or `to` for requests. Alone, that is the object. After `attributes.ADDRESS.`
/// it is a value, and after `create.`, `read.`, `update.`, `delete.`, `list.`, `find.` or `then.INDEX.` the whole body.
/// `error` after one of those, or after `invoke.`, `open.`, `renew.` or `close.`, gives the message of an error in a
/// successful response, or `false`.
pub type Expressions = &'static [(&'static str, &'static str)];

/// The hook functions of a resource. Unset hooks have no overhead.
///
/// # Examples
///
/// ```
/// use tfsdk_rest::declaration::{Hooks, hooks};
/// use tfsdk_rest::hooks::{Key, Known, Maybe, Outcome, Outgoing, key};
///
/// const SERIAL: Key<String> = key("serial");
///
/// fn before_create(request: &mut Outgoing, known: Known<'_>) -> Outcome {
///     if let Maybe::Known(serial) = known.plan.get(SERIAL) {
///         request.header("X-Serial", &serial);
///     }
///     Ok(())
/// }
///
/// static HOOKS: Hooks = hooks().before_create(before_create);
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Hooks {
    /// Runs on each plan, after the declared rules.
    pub plan: Option<Plan>,
    /// Runs before the create request.
    pub before_create: Option<BeforeCall>,
    /// Runs before the update request.
    pub before_update: Option<BeforeCall>,
    /// Runs before the delete request.
    pub before_delete: Option<BeforeCall>,
    /// Runs before the read request.
    pub before_read: Option<BeforeCall>,
    /// Runs before the request for the first page of a list.
    pub before_list: Option<BeforeCall>,
    /// Runs before each [`Then`](super::Then) request.
    pub before_then: Option<BeforeCall>,
    /// Runs on each object in a response, before it is decoded.
    pub after_read: Option<AfterRead>,
    /// Runs after an object is deleted.
    pub after_delete: Option<AfterDelete>,
    /// Converts attribute values in requests.
    pub encode: &'static [(&'static str, Convert)],
    /// Converts attribute values in responses.
    pub decode: &'static [(&'static str, Convert)],
}

/// An empty [`Hooks`].
pub const fn hooks() -> Hooks {
    Hooks {
        plan: None,
        before_create: None,
        before_update: None,
        before_delete: None,
        before_read: None,
        before_list: None,
        before_then: None,
        after_read: None,
        after_delete: None,
        encode: &[],
        decode: &[],
    }
}

impl Hooks {
    /// Runs on each plan, after the declared rules.
    pub const fn plan(mut self, hook: Plan) -> Self {
        self.plan = Some(hook);
        self
    }

    /// Runs before the create request.
    pub const fn before_create(mut self, hook: BeforeCall) -> Self {
        self.before_create = Some(hook);
        self
    }

    /// Runs before the update request.
    pub const fn before_update(mut self, hook: BeforeCall) -> Self {
        self.before_update = Some(hook);
        self
    }

    /// Runs before the delete request.
    pub const fn before_delete(mut self, hook: BeforeCall) -> Self {
        self.before_delete = Some(hook);
        self
    }

    /// Runs before the read request.
    pub const fn before_read(mut self, hook: BeforeCall) -> Self {
        self.before_read = Some(hook);
        self
    }

    /// Runs before the request for the first page of a list.
    pub const fn before_list(mut self, hook: BeforeCall) -> Self {
        self.before_list = Some(hook);
        self
    }

    /// Runs before each [`Then`](super::Then) request.
    pub const fn before_then(mut self, hook: BeforeCall) -> Self {
        self.before_then = Some(hook);
        self
    }

    /// Runs on each object in a response, before it is decoded.
    pub const fn after_read(mut self, hook: AfterRead) -> Self {
        self.after_read = Some(hook);
        self
    }

    /// Runs after an object is deleted.
    pub const fn after_delete(mut self, hook: AfterDelete) -> Self {
        self.after_delete = Some(hook);
        self
    }

    /// Converts attribute values in requests.
    pub const fn encode(mut self, attributes: &'static [(&'static str, Convert)]) -> Self {
        self.encode = attributes;
        self
    }

    /// Converts attribute values in responses.
    pub const fn decode(mut self, attributes: &'static [(&'static str, Convert)]) -> Self {
        self.decode = attributes;
        self
    }
}
