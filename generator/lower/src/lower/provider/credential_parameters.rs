//! Takes the parameters out of the operations that an `auth` entry of the mapping fills with a credential, so that they
//! become no arguments of resources.

use crate::infer::form_credentials;
use crate::mapping::{Carrier, Mapping};
use crate::model::{Argument, KeyLocation, Provider};
use crate::openapi::{Api, Location};

/// A parameter stays if the mapping lists it under `parameters`, or a type of the `locked` model has an argument for it.
pub fn withdraw(api: &mut Api, mapping: &Mapping, locked: Option<&Provider>) {
    let entries = mapping.provider.auth.iter();
    let entries = entries.filter(|(_, entry)| entry.scheme.is_none() && !entry.ignore);
    let of_entries = entries.filter_map(|(key, _)| mapping.provider.carrier(key).cloned());
    let of_logins = mapping
        .provider
        .hooks
        .logins
        .values()
        .filter(|login| login.is_extended);
    for carrier in of_entries.chain(of_logins.flat_map(|login| login.carriers())) {
        let Carrier::Named(place, name) = &carrier else {
            continue;
        };
        if is_listed(mapping, name) || locked.is_some_and(|model| has_argument(model, name)) {
            continue;
        }
        let location = match place {
            KeyLocation::Header => Location::Header,
            KeyLocation::Query => Location::Query,
            KeyLocation::Form => {
                form_credentials::withdraw_field(api, name);
                Location::Query
            }
            KeyLocation::Cookie => Location::Cookie,
        };
        for operation in &mut api.operations {
            operation.parameters.retain(|parameter| {
                parameter.location != location || !parameter.name.eq_ignore_ascii_case(name)
            });
        }
    }
}

fn is_listed(mapping: &Mapping, name: &str) -> bool {
    let of_entries = mapping.resources.values().flat_map(|one| &one.parameters);
    let mut listed = of_entries.chain(&mapping.parameters);
    listed.any(|one| one.value.eq_ignore_ascii_case(name))
}

/// Whether a type of `model` fills the query parameter, header or cookie `name` from an attribute.
pub fn has_argument(model: &Provider, name: &str) -> bool {
    let calls = model.main_requests();
    let mut all =
        calls.flat_map(|call| call.query.iter().chain(&call.headers).chain(&call.cookies));
    all.any(|(own, argument): (&String, &Argument)| {
        own.eq_ignore_ascii_case(name) && argument.attribute().is_some()
    })
}
