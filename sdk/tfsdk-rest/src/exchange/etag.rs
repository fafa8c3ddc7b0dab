//! Tracks an object's `ETag`, for conditional requests.

use crate::declaration::{Binding, IfMatch, Method, Operation};
use crate::private_state::Private;
use crate::wire::response::Response;

/// The error for a write that lost to a concurrent one.
pub(crate) const CHANGED: &str = "The object has changed since Terraform last read it. Nothing \
    was overwritten. Run `terraform plan` to review the changes, then apply again.";

/// Stores the `ETag` of a successful response to `operation`. A write that returns none invalidates the stored one.
pub(crate) fn learn(
    private: &Private,
    binding: &Binding,
    operation: &Operation,
    response: &Response,
) {
    let mut create = binding.create.iter();
    let is_create = create.any(|one| (one.method, one.path) == (operation.method, operation.path));
    let is_at_object = binding.read.iter().any(|read| read.path == operation.path);
    let has_object = (is_at_object || is_create) && operation.among.is_empty();
    if is_used(binding) && (has_object || operation.method != Method::Get) {
        let etag = response.etag();
        private.get().etag = etag.filter(|etag| has_object && !etag.is_empty());
    }
}

/// Whether any request has an `If-Match` header.
pub(crate) fn is_used(binding: &Binding) -> bool {
    let calls = [&binding.update, &binding.delete];
    let calls = calls.into_iter().flatten();
    calls
        .chain(binding.then.iter().map(|then| then.operation()))
        .any(|call: &Operation| call.if_match.is_some_and(|version| version.is_tag()))
}

/// Whether a request needs an `ETag` that is not known.
pub(crate) fn is_missing(operation: &Operation, private: &Private) -> bool {
    operation.if_match == Some(IfMatch::Needed) && private.etag().is_none()
}

/// Whether the tag is weak and the API does not require one. `If-Match` uses strong comparison, so a
/// conforming server rejects every weak tag (RFC 9110, 13.1.1).
pub(crate) fn is_withheld(operation: &Operation, private: &Private) -> bool {
    operation.if_match == Some(IfMatch::Known)
        && private.etag().is_some_and(|tag| tag.starts_with("W/"))
}
