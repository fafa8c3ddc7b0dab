//! Names the provider attributes of API keys: a single key is `api_key`, and several are named after their schemes. No
//! two keys share an attribute.

use super::mechanism;
use crate::lower::provider::RESERVED;
use crate::lower::provider::connection;
use crate::mapping::Mapping;
use crate::model::{Authentication, KeyLocation};
use crate::naming;
use crate::openapi::{Api, SecurityScheme};
use std::collections::{BTreeMap, BTreeSet};

/// The name of a single key, and of one whose scheme has no valid Terraform name.
pub const PLAIN: &str = "api_key";

/// The attribute names by scheme. A reserved name gets a suffix (`version_key`), and a duplicate gets a number.
pub fn attributes(
    api: &Api,
    mapping: &Mapping,
    provider: &str,
    locked: &[Authentication],
) -> BTreeMap<String, String> {
    let reserved = reserved_names(api, mapping, provider);
    let all = api.security_schemes.iter();
    let all = all.filter(|(name, _)| !mechanism::is_left_to_hook(api, mapping, name));
    let keys = all.filter_map(|(name, scheme)| match scheme {
        SecurityScheme::ApiKey { location, name: to } => {
            Some((name, (location, to, api.scheme_origins.get(name))))
        }
        _ => None,
    });
    let keys: Vec<_> = keys.collect();
    // Entries of the mapping have their names, whatever their schemes are called.
    let mut owners = BTreeMap::new();
    let mut decided = BTreeSet::new();
    for (attribute, entry) in &mapping.provider.auth {
        if let Some(scheme) = &entry.scheme
            && let Some((_, key)) = keys.iter().find(|(name, _)| **name == scheme.value)
        {
            owners.insert(attribute.clone(), *key);
            decided.insert(&scheme.value);
        }
    }
    let mut named = BTreeMap::new();
    for (scheme, key) in &keys {
        let is_free = |name: &str| {
            !owners.contains_key(name)
                && !reserved.contains(name)
                && !mapping.provider.auth.contains_key(name)
        };
        let same = locked
            .iter()
            .filter(|one| is_sent_as(one, key.0, key.1))
            .map(Authentication::name)
            .filter(|name| is_free(name));
        // Of several keys in one header, each keeps the attribute that is named after it.
        let is_named =
            |name: &str, scheme: &str| naming::attribute(scheme).is_ok_and(|own| own == name);
        let same = same.filter(|name| {
            keys.iter()
                .all(|(other, own)| other == scheme || own.1 != key.1 || !is_named(name, other))
        });
        if let Some(name) = same.min_by_key(|name| !is_named(name, scheme))
            && decided.insert(scheme)
        {
            owners.insert(name.to_owned(), *key);
            named.insert((*scheme).clone(), name.to_owned());
        }
    }
    for (scheme, key) in keys.iter().filter(|(scheme, _)| !decided.contains(scheme)) {
        let plain = match keys.len() {
            1 => PLAIN.to_owned(),
            _ => naming::attribute(scheme).unwrap_or_else(|_| PLAIN.to_owned()),
        };
        let start = match reserved.contains(&plain) || naming::is_reserved(&plain) {
            true => format!("{plain}_key"),
            false => plain,
        };
        let mut name = start.clone();
        let mut number = 1;
        while owners.get(&name).is_some_and(|owner| owner != key) || reserved.contains(&name) {
            number += 1;
            name = format!("{start}_{number}");
        }
        owners.insert(name.clone(), *key);
        named.insert((*scheme).clone(), name);
    }
    named
}

fn is_sent_as(locked: &Authentication, location: &str, name: &str) -> bool {
    let Authentication::ApiKey {
        location: own,
        name: sent,
        ..
    } = locked
    else {
        return false;
    };
    let has_name = sent == name || *own == KeyLocation::Header && sent.eq_ignore_ascii_case(name);
    has_name && *own == super::scheme::location(location)
}

fn reserved_names(api: &Api, mapping: &Mapping, provider: &str) -> BTreeSet<String> {
    let mut reserved: BTreeSet<String> = RESERVED.map(str::to_owned).into();
    let connection = connection::lower(api, mapping, provider);
    let sources = connection.iter().flat_map(|known| known.sources());
    reserved.extend(sources.map(|(name, _)| name.to_owned()));
    reserved.extend(mapping.provider.hooks.arguments.keys().cloned());
    for (name, scheme) in &api.security_schemes {
        let names: &[&str] = match scheme {
            _ if mechanism::infers_digest(api, name) => &DIGEST,
            _ if mechanism::inferred_discovery(api, mapping, name).is_some() => &DISCOVERY,
            SecurityScheme::Bearer => &["token"],
            SecurityScheme::Basic => &["username", "password"],
            SecurityScheme::OAuth(flows) if flows.is_empty() => &["token"],
            SecurityScheme::OAuth(_) => &OAUTH,
            _ => &[],
        };
        reserved.extend(names.iter().map(|name| (*name).to_owned()));
    }
    reserved
}

const DIGEST: [&str; 4] = ["username", "password", "digest_username", "digest_password"];

const DISCOVERY: [&str; 5] = [
    "token",
    "token_url",
    "client_id",
    "client_secret",
    "discovery_url",
];

const OAUTH: [&str; 8] = [
    "token",
    "token_url",
    "client_id",
    "client_secret",
    "username",
    "password",
    "oauth_username",
    "oauth_password",
];
