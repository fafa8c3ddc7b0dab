//! Notices that the provider's `endpoint` has changed since an object was last seen. After a typo such as `/api/v1` for
//! `/api/v2`, every read returns 404 or 403, and no object may count as deleted without more evidence.

use crate::resource::RestResource;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::digest::{SHA256, digest};

/// Saves in the private state that the object exists at the configured endpoint.
pub(crate) fn remember(resource: &RestResource) {
    if let Some(digest) = endpoint_digest(resource) {
        resource.private.get().endpoint = Some(digest);
    }
}

/// False if no endpoint was saved, as in a state that another provider has written.
pub(super) fn has_changed(resource: &RestResource) -> bool {
    let saved = resource.private.get().endpoint.clone();
    match (saved, endpoint_digest(resource)) {
        (Some(saved), Some(current)) => saved != current,
        _ => false,
    }
}

/// A digest of the base URL. The URL itself is not stored, because its path may hold a secret.
fn endpoint_digest(resource: &RestResource) -> Option<String> {
    let binding = resource.declaration.binding;
    let operation = binding.read.as_ref().or(binding.delete.as_ref())?;
    let url = resource.client().ok()?.base_url(operation)?;
    Some(short_digest(&url))
}

pub(super) fn short_digest(text: &str) -> String {
    URL_SAFE_NO_PAD.encode(&digest(&SHA256, text.as_bytes()).as_ref()[..9])
}
