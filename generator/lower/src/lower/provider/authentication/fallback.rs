//! Gives a provider without a documented credential an optional `token` and `headers`. Most such APIs need one anyway.
//!
//! | The document has | The provider block gains |
//! | --- | --- |
//! | No security scheme, or one that only unused operations require | `token`, for a bearer token, and `headers` |
//! | A scheme that it lacked when the lock was written | The same, since users may have set them |

use crate::lower::provider::block::free_source;
use crate::mapping::Mapping;
use crate::model::{Authentication, Provider, Source};
use crate::openapi::{Api, SecurityScheme};

/// Must run once the provider block has all other arguments.
pub fn add(api: &Api, mapping: &Mapping, provider: &mut Provider, locked: Option<&Provider>) {
    let stated = &mapping.provider;
    let is_decided =
        !stated.auth.is_empty() || stated.hooks.before_request || mapping.beside().is_some();
    if is_decided {
        return;
    }
    let is_locked = locked.is_some_and(|locked| locked.extensions.fallback_credentials);
    if !is_locked && !is_undocumented(api, provider) {
        return;
    }
    provider.extensions.fallback_credentials = true;
    if let Some(Source {
        attribute,
        environment,
    }) = free_source(provider, "token")
    {
        if !provider.signing.is_empty() {
            provider.signing.insert(0, vec![attribute.clone()]);
        }
        let token = Authentication::Bearer {
            attribute,
            environment,
        };
        provider.authentication.insert(0, token);
    }
    if let Some(headers) = free_source(provider, "headers") {
        provider.connection.get_or_insert_default().extra_headers = Some(headers);
    }
}

/// Whether the document leaves open how the requests of `provider` authenticate.
pub fn is_undocumented(api: &Api, provider: &Provider) -> bool {
    let requests = Vec::from_iter(provider.main_requests());
    let mut schemes = api.security_schemes.values();
    if schemes.any(|scheme| *scheme == SecurityScheme::Certificate)
        || requests.iter().all(|one| one.anonymous)
    {
        return false;
    }
    if api.security_schemes.is_empty() {
        return true;
    }
    let has_scheme = |security: &Option<Vec<Vec<String>>>| {
        security.iter().flatten().any(|names| !names.is_empty())
    };
    let protected = api
        .operations
        .iter()
        .filter(|one| has_scheme(&one.security));
    let protected = Vec::from_iter(protected.map(|operation| operation.call()));
    let is_used = requests.iter().any(|one| protected.contains(&one.call()));
    !has_scheme(&api.security) && !protected.is_empty() && !is_used
}
