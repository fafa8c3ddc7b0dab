//! Lets an `auth` entry for an OAuth flow correct the document's flow of that kind, although it names no `scheme`.
//!
//! ```text
//! oauth: {flow: client_credentials, token_url: /token, fields: {audience: api}}
//! ```
//!
//! The document's `client_id` then gets the audience, and there is no second credential.

use super::Way;
use crate::mapping::AuthMapping;
use crate::model::Authentication;
use crate::openapi::Api;

/// Removes from `ways` those of the document that the entry replaces.
pub fn give_way(api: &Api, entry: &AuthMapping, ways: &mut Vec<Way>) {
    let Some(flow) = entry.flow.filter(|_| entry.scheme.is_none()) else {
        return;
    };
    let is_replaced = |way: &Way| {
        let is_elsewhere = way
            .schemes
            .iter()
            .any(|scheme| api.scheme_origins.contains_key(scheme));
        let has_flow =
            matches!(&way.authentication, Authentication::Granted(grant) if grant.flow == flow);
        way.entry.is_none() && has_flow && !is_elsewhere
    };
    ways.retain(|way| !is_replaced(way));
}
