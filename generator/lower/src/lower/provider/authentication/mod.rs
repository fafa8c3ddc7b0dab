//! Turns the document's security schemes and the mapping's `auth` into attributes of the provider block, and decides
//! which credentials each request sends. A [`Way`] is one authentication method, such as a bearer token or an OAuth
//! flow.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which methods do the document and the mapping offer? | `scheme`, `mapped`, `mechanism`, `documented_flows`; `fallback` if neither offers one |
//! | Which attributes do they get? | `keys`, `oidc`; `keeping` for those of a released provider |
//! | Which credentials does a request send? | `requirements`, `everywhere` |
//! | Which OAuth scopes are requested, and are their braces placeholders? | `scopes`, `braces` |
//! | Which requirements can the provider not meet? | `unmet` |
//! | What do the pages show? | `example`, `token_format` |

pub mod braces;
mod documented_flows;
mod everywhere;
mod example;
pub mod fallback;
mod keeping;
mod keys;
mod mapped;
mod mechanism;
mod oidc;
mod requirements;
mod scheme;
mod scopes;
mod token_format;
mod unmet;

use self::keeping::Keeping;
use self::scheme::Names;
use crate::diagnostic::Sink;
use crate::mapping::Mapping;
use crate::model::{Authentication, Provider, SchemeExtension, Source};
use crate::openapi::{Api, Operation};
use crate::source::Position;
use std::collections::BTreeMap;

pub use requirements::Access;

/// An authentication method, and the security schemes that it satisfies.
#[derive(Clone, Debug)]
pub struct Way {
    /// The order of preference; lower comes first.
    rank: u8,
    /// Orders ways of the same rank.
    label: String,
    schemes: Vec<String>,
    authentication: Authentication,
    extension: SchemeExtension,
    /// The arguments that a login's placeholders add to the provider block.
    inputs: Vec<Source>,
    /// The entry of the mapping that gives it.
    entry: Option<Position>,
    /// Whether every request gets it, whatever the document requires.
    is_everywhere: bool,
    /// Whether the mapping specifies the OAuth scopes.
    scoped: bool,
}

/// Builds all authentication methods. Those of the `locked` model keep their names and their order, whatever their
/// schemes are called now. `kept` is the same model, unless `--update` frees the provider block.
pub fn lower(
    api: &Api,
    mapping: &Mapping,
    provider: &str,
    (locked, kept): (Option<&Provider>, Option<&Provider>),
    sink: &mut Sink,
) -> Access {
    let locked = locked.map_or(&[][..], |model| &model.authentication);
    let mut names = Names::new(api, mapping, provider, locked);
    names.login_properties = kept.map(keeping::login_properties).unwrap_or_default();
    let build =
        |keeping: &Keeping, sink: &mut Sink| ways(api, mapping, (&names, locked), keeping, sink);
    let keeping = Keeping::choose(kept, |keeping| build(keeping, &mut Sink::default()));
    let ways = build(&keeping, sink);
    unmet::report(api, mapping, sink);
    let kept = keeping.kept_in(&ways);
    let mut access = Access::new(api, mapping, ways);
    access.kept = kept;
    unmet::never_sent(api, &access, locked, sink);
    access
}

/// A mapping entry for a scheme replaces the method inferred from it.
fn ways(
    api: &Api,
    mapping: &Mapping,
    (names, locked): (&Names, &[Authentication]),
    keeping: &Keeping,
    sink: &mut Sink,
) -> Vec<Way> {
    let entries = &mapping.provider.auth;
    let decided: Vec<&String> = entries
        .values()
        .filter_map(|entry| entry.scheme.as_ref())
        .map(|scheme| &scheme.value)
        .collect();
    let replaces_all = entries
        .iter()
        .any(|(key, entry)| entry.scheme.is_none() && mapping.provider.carrier(key).is_some());
    let mut ways = Vec::new();
    for (name, scheme) in &api.security_schemes {
        let is_replaced = replaces_all && !api.scheme_origins.contains_key(name);
        if !decided.contains(&name)
            && !is_replaced
            && (keeping.has_all_schemes || !is_left_out(api, mapping, name))
        {
            let names = names.of(api, name);
            ways.extend(scheme::ways(&names, name, scheme));
            ways.extend(scheme::extended(api, mapping, &names, name));
        }
    }
    for (key, entry) in entries {
        if !keeping.has_all_schemes {
            documented_flows::give_way(api, entry, &mut ways);
        }
        let taken = ways.iter().flat_map(|way: &Way| {
            let attributes = way.authentication.attributes().into_iter();
            attributes.take(2).map(str::to_owned)
        });
        let taken = taken.collect();
        let names = match &entry.scheme {
            Some(scheme) => names.of(api, &scheme.value),
            None => names.clone(),
        };
        ways.extend(mapped::ways(api, mapping, &names, key, &taken, sink));
    }
    keeping.add_unused_inputs(&mut ways);
    ways.sort_by_cached_key(|way| {
        let position = locked
            .iter()
            .position(|one| one.name() == way.authentication.name());
        (
            way.rank,
            position.unwrap_or(locked.len()),
            way.label.clone(),
        )
    });
    // Ways with one name are merged: two bearer schemes share one attribute.
    let mut known: BTreeMap<String, usize> = BTreeMap::new();
    let mut merged: Vec<Way> = Vec::new();
    for way in ways {
        let name = way.authentication.name().to_owned();
        match known.get(&name) {
            Some(index) => {
                let first = &merged[*index];
                if let Authentication::Granted(_) = way.authentication
                    && (first.authentication != way.authentication
                        || first.extension != way.extension)
                {
                    unmet::warn_shared_attribute(api, first, &way, sink);
                }
                merged[*index].schemes.extend(way.schemes);
            }
            None => {
                known.insert(name, merged.len());
                merged.push(way);
            }
        }
    }
    merged
}

/// Marks the login operations in `decided`, so that no resource uses them.
pub fn decide(api: &Api, mapping: &Mapping, decided: &mut [Option<&'static str>]) {
    let logins = mapped::login_operations(api, mapping);
    for (operation, decided) in api.operations.iter().zip(decided) {
        if logins.iter().any(|login| std::ptr::eq(*login, operation)) {
            *decided = Some("it is used for authentication");
        }
    }
}

fn is_left_out(api: &Api, mapping: &Mapping, scheme: &String) -> bool {
    is_only_for_login(api, mapping, scheme) || mechanism::is_left_to_hook(api, mapping, scheme)
}

/// Whether only a login requires the security scheme `name`. Its credentials are then those of the login.
fn is_only_for_login(api: &Api, mapping: &Mapping, name: &String) -> bool {
    let has_it = |security: &Option<Vec<Vec<String>>>| {
        security.iter().flatten().any(|names| names.contains(name))
    };
    let logins = mapped::login_operations(api, mapping);
    let users = Vec::from_iter(api.operations.iter().filter(|one| has_it(&one.security)));
    let is_login = |user: &&Operation| logins.iter().any(|login| std::ptr::eq(*login, *user));
    !has_it(&api.security) && !users.is_empty() && users.iter().all(is_login)
}
