//! Decides which scopes a request has: never an unset one, and in a poll or a probe those of the request before it.

use super::Exchange;
use crate::declaration::Operation;
use crate::failure::Failure;
use crate::value::put;
use crate::wire::request::{Request, Scopes};
use std::borrow::Cow;
use tfsdk::Value;

impl Exchange<'_> {
    /// `arguments` without the optional scopes that only a response has given them.
    pub(super) fn without_unset_scopes<'v>(&self, arguments: &'v Value) -> Cow<'v, Value> {
        let mut arguments = Cow::Borrowed(arguments);
        if let Some((_, private)) = &self.object {
            for name in &private.get().unset_scopes {
                put(arguments.to_mut(), name, Value::Null);
            }
        }
        arguments
    }

    /// Completes `request`, which is built from a URL and follows from a request of `origin`.
    pub(crate) fn add_scopes(
        &self,
        request: &mut Request,
        (scopes, origin): (Scopes, &Operation),
        arguments: &Value,
    ) -> Result<(), Failure> {
        let arguments = self.without_unset_scopes(arguments);
        scopes.add_to(request, origin, self.source(&arguments))
    }
}
