//! Chooses the OAuth 2 scopes to request: those of the operations that the provider calls.

use super::Access;
use crate::lexicon::credentials;
use crate::lower::reference::operation_index;
use crate::model::{Authentication, Flow, Provider};
use crate::openapi::{Api, Way};
use std::collections::BTreeSet;

impl Access {
    /// Fills in the scopes that the mapping does not specify. Must run after all types are lowered.
    pub fn add_scopes(&self, api: &Api, provider: &mut Provider) {
        let called = operation_index::called(provider);
        let needed: BTreeSet<&(String, String)> = api
            .operations
            .iter()
            .filter(|one| !one.scopes.is_empty() && called.contains(&operation_index::spelled(one)))
            .flat_map(|one| &one.scopes)
            .collect();
        for (way, authentication) in self.ways.iter().zip(&mut provider.authentication) {
            let (Authentication::Granted(grant), false) = (authentication, way.scoped) else {
                continue;
            };
            let flow = match grant.flow {
                Flow::ClientCredentials => Way::ClientCredentials,
                Flow::Password => Way::Password,
                // A refresh token has its scopes already.
                _ => continue,
            };
            let own = needed.iter().filter(|(scheme, scope)| {
                way.schemes.contains(scheme) && !api.withholds_scope(scheme, flow, scope)
            });
            let has_no_user = flow == Way::ClientCredentials && way.extension.discovery.is_some();
            let scopes: BTreeSet<&str> = own
                .flat_map(|(_, scope)| scope.split_whitespace())
                .filter(|scope| !(has_no_user && credentials::USER_SCOPES.contains(scope)))
                .collect();
            grant.scopes = scopes.into_iter().map(str::to_owned).collect();
        }
    }
}
