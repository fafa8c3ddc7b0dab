//! Adds `oidc_token` and `oidc_token_file` to one OAuth 2 flow of each token endpoint.

use super::{Access, Way};
use crate::mapping::{ProviderMapping, Variables};
use crate::model::{Authentication, Flow, Oidc, Provider, Source};
use crate::naming;
use tfsdk_conventions::collections::OrderBy;

pub(super) const ROLES: [&str; 2] = ["oidc_token", "oidc_token_file"];

impl Access {
    /// Must run after all other attributes of the provider block are known, which keep their names and variables.
    pub fn add_oidc(&self, mapping: &ProviderMapping, provider: &mut Provider) {
        let offers = self
            .ways
            .iter()
            .filter_map(|way| offer(way, mapping, &provider.name));
        let mut offers = Vec::from_iter(offers);
        offers.order_by_key(|one| (!one.is_stated, !one.is_for_clients));
        for Offer {
            scheme,
            oidc,
            is_stated,
            ..
        } in offers
        {
            let is_taken = |own: &Source| {
                provider
                    .settings()
                    .iter()
                    .any(|one| one.name == own.attribute || one.environment == own.environment)
            };
            // A collision with what the mapping asks for is reported later.
            if is_stated || !is_taken(&oidc.token) && !is_taken(&oidc.file) {
                provider
                    .extensions
                    .schemes
                    .entry(scheme.to_owned())
                    .or_default()
                    .oidc = Some(oidc);
            }
        }
    }
}

struct Offer<'a> {
    scheme: &'a str,
    oidc: Oidc,
    /// Whether the mapping has a flow or a variable for the token.
    is_stated: bool,
    is_for_clients: bool,
}

fn offer<'a>(way: &'a Way, mapping: &ProviderMapping, provider: &str) -> Option<Offer<'a>> {
    let Authentication::Granted(grant) = &way.authentication else {
        return None;
    };
    // The credentials for another host have a prefix.
    let host = grant
        .address
        .as_ref()?
        .attribute
        .strip_suffix("token_url")?;
    let entry = mapping
        .auth
        .iter()
        .find(|(_, one)| Some(&one.position) == way.entry.as_ref());
    let variable = |role: &str| match &entry?.1.environment {
        Variables::Several(all) => Some(all.get(role)?.value.clone()),
        _ => None,
    };
    let sources = ROLES.map(|role| Source {
        attribute: format!("{host}{role}"),
        environment: variable(role)
            .unwrap_or_else(|| naming::environment_variable(&format!("{provider}_{host}{role}"))),
    });
    let flow = entry.and_then(|(key, _)| mapping.oidc_flow(key));
    Some(Offer {
        scheme: way.authentication.name(),
        oidc: Oidc::new(sources, flow.unwrap_or_default()),
        is_stated: flow.is_some() || ROLES.iter().any(|role| variable(role).is_some()),
        is_for_clients: grant.flow == Flow::ClientCredentials,
    })
}
