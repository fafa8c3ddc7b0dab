//! Adds to each security requirement the credentials that the mapping sends with every request: `auth` entries with
//! `to` and without `scheme`.

use super::Way;
use crate::model::{Authentication, KeyLocation};
use tfsdk_conventions::collections::OrderBy;

/// The most credentials in one combination.
const MAX_COMBINED: usize = 5;

/// Combines each of `alternatives`, and the empty one, with each subset of those credentials. The provider uses the
/// first combination that is fully configured, so the longest come first.
pub fn added(ways: &[Way], alternatives: Vec<Vec<String>>) -> Vec<Vec<String>> {
    let everywhere = Vec::from_iter(ways.iter().filter(|way| way.is_everywhere));
    if everywhere.is_empty() {
        return alternatives;
    }
    let place_of = |name: &String| {
        let way = ways.iter().find(|way| way.authentication.name() == name);
        way.map(place)
    };
    let mut all = alternatives;
    all.push(Vec::new());
    for way in everywhere {
        let is_free = |names: &&Vec<String>| {
            names.len() < MAX_COMBINED
                && !names.iter().any(|name| place_of(name) == Some(place(way)))
        };
        let name = way.authentication.name().to_owned();
        let longer = all.iter().filter(is_free).take(1 << MAX_COMBINED);
        let longer =
            Vec::from_iter(longer.map(|names| [&names[..], std::slice::from_ref(&name)].concat()));
        all.extend(longer);
    }
    all.retain(|names| !names.is_empty());
    all.order_by_key(|names| std::cmp::Reverse(names.len()));
    all
}

/// Where the credential is sent. Two credentials for one header are alternatives.
fn place(way: &Way) -> (KeyLocation, String) {
    match &way.authentication {
        Authentication::ApiKey { location, name, .. } => (*location, name.to_ascii_lowercase()),
        Authentication::Granted(grant) if let Some(placed) = &grant.placement => {
            (placed.location, placed.name.to_ascii_lowercase())
        }
        _ => (KeyLocation::Header, "authorization".to_owned()),
    }
}
