//! The points at which hand-written functions can change a resource's plans, requests and responses.

use crate::hooks::{AfterDelete, AfterRead, BeforeCall, Convert, Plan};

/// The jq expressions of a type, as pairs of a place and a source.
///
/// Each place ends in `from` for responses or `to` for requests. Alone, that is the object. After `attributes.ADDRESS.`
/// it is a value, and after `create.`, `read.`, `update.`, `delete.`, `list.`, `find.` or `then.INDEX.` the whole body.
/// `error` after one of those, or after `invoke.`, `open.`, `renew.` or `close.`, gives the message of an error in a
/// successful response, or `false`.
pub type Expressions = &'static [(&'static str, &'static str)];

builder! {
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
    pub struct Hooks {}
    defaults {
        /// Runs on each plan, after the declared rules.
        pub plan: Option<Plan> = None => plan(Some(Plan)),
        /// Runs before the create request.
        pub before_create: Option<BeforeCall> = None => before_create(Some(BeforeCall)),
        /// Runs before the update request.
        pub before_update: Option<BeforeCall> = None => before_update(Some(BeforeCall)),
        /// Runs before the delete request.
        pub before_delete: Option<BeforeCall> = None => before_delete(Some(BeforeCall)),
        /// Runs before the read request.
        pub before_read: Option<BeforeCall> = None => before_read(Some(BeforeCall)),
        /// Runs before the request for the first page of a list.
        pub before_list: Option<BeforeCall> = None => before_list(Some(BeforeCall)),
        /// Runs before each [`Then`](super::Then) request.
        pub before_then: Option<BeforeCall> = None => before_then(Some(BeforeCall)),
        /// Runs on each object in a response, before it is decoded.
        pub after_read: Option<AfterRead> = None => after_read(Some(AfterRead)),
        /// Runs after an object is deleted.
        pub after_delete: Option<AfterDelete> = None => after_delete(Some(AfterDelete)),
        /// Converts attribute values in requests.
        pub encode: &'static [(&'static str, Convert)] = &[] => encode(_),
        /// Converts attribute values in responses.
        pub decode: &'static [(&'static str, Convert)] = &[] => decode(_),
    }
}

/// An empty [`Hooks`].
pub const fn hooks() -> Hooks {
    Hooks::new()
}
