//! Which schemes the provider handles beyond their type, and which it leaves to the `before_request` hook.

use crate::mapping::Mapping;
use crate::openapi::{Api, Mechanism, SecurityScheme};

/// Whether `scheme` is digest authentication without an entry in the mapping.
pub fn infers_digest(api: &Api, scheme: &str) -> bool {
    api.mechanism(scheme) == Some(Mechanism::Digest)
}

/// The discovery URL for client credentials that `scheme` gets without an entry in the mapping. `None` if the document
/// or the mapping has an explicit OAuth flow, which would use the same attributes.
pub fn inferred_discovery(api: &Api, mapping: &Mapping, scheme: &str) -> Option<String> {
    let mut schemes = api.security_schemes.values();
    let mut entries = mapping.provider.auth.values();
    let has_flow = schemes.any(|one| matches!(one, SecurityScheme::OAuth(all) if !all.is_empty()))
        || entries
            .any(|one| one.flow.is_some() || one.discovery_url.is_some() || one.private_key_jwt);
    discovery_url(api, scheme).filter(|_| !has_flow)
}

pub fn discovery_url(api: &Api, scheme: &str) -> Option<String> {
    match api.mechanism(scheme)? {
        Mechanism::OpenIdConnect(url) => Some(url),
        _ => None,
    }
}

pub fn has_entry(mapping: &Mapping, scheme: &str) -> bool {
    let mut named = mapping.provider.auth.values().flat_map(|one| &one.scheme);
    named.any(|named| named.value == scheme)
}

/// Whether only a hook can satisfy `scheme`, which therefore has no attribute and is no part of a requirement.
pub fn is_left_to_hook(api: &Api, mapping: &Mapping, scheme: &str) -> bool {
    let has_hook = mapping.provider.hooks.before_request;
    let is_unsupported = match api.mechanism(scheme) {
        Some(Mechanism::SigV4) => true,
        Some(Mechanism::Signature(_)) => has_hook,
        _ if infers_digest(api, scheme) => false,
        _ => {
            has_hook
                && matches!(
                    api.security_schemes.get(scheme),
                    Some(SecurityScheme::Other(_))
                )
        }
    };
    is_unsupported && !has_entry(mapping, scheme)
}
