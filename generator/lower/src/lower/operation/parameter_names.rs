//! Resolves name collisions between the parameters of one type. Different parameters stay different attributes: the
//! second gets a suffix, as in `name_in_header` or `name_2`.

use super::parameter;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::model::{Attribute, AttributeMap, Presence, Sent, Validator};
use crate::naming;
use crate::openapi::{Api, Location, Operation, Parameter};
use crate::source::Position;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;

/// The kind of type that has the parameters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Owner {
    Resource,
    DataSource,
}

type Key = (Location, String);

/// The names of parameters that become attributes.
#[derive(Debug, Default)]
pub struct Names {
    by_key: BTreeMap<Key, String>,
    /// Parameters that share their name with one of another operation, but none of its enum values.
    by_position: BTreeMap<Position, String>,
    /// Required parameters that are named like a path parameter, and so have its value. Each maps to that parameter,
    /// and to the name to use in an operation whose path lacks it.
    in_path: BTreeMap<Key, (String, String)>,
}

/// Header names are case-insensitive.
fn key(parameter: &Parameter) -> Key {
    let name = match parameter.location {
        Location::Header => parameter.name.to_ascii_lowercase(),
        _ => parameter.name.clone(),
    };
    (parameter.location, name)
}

pub(super) fn location_name(location: Location) -> &'static str {
    match location {
        Location::Path => "path",
        Location::Query => "query",
        Location::Header => "header",
        Location::Cookie => "cookie",
    }
}

impl Names {
    /// Gives each of `parameters` a unique name, starting from its preferred one. A parameter shares an existing
    /// attribute that can hold its values.
    pub fn of(
        owner: Owner,
        (api, operations, noun): (&Api, &[&Operation], &str),
        mut parameters: Vec<(&Parameter, String)>,
        attributes: &AttributeMap,
        sink: &mut Sink,
    ) -> Self {
        let is_taken = |name: &str| attributes.contains_key(name);
        parameters.order_by_key(|(parameter, name)| {
            let key = key(parameter);
            (name.clone(), key.1 != *name, key)
        });
        let mut holders: BTreeMap<String, &Parameter> = BTreeMap::new();
        let all = operations.iter().flat_map(|one| &one.parameters);
        for parameter in all.filter(|one| one.location == Location::Path) {
            if let Ok(root) = naming::root_property(&parameter.name, noun) {
                holders.entry(root.name).or_insert(parameter);
            }
        }
        let wanted: BTreeSet<String> = parameters.iter().map(|(_, name)| name.clone()).collect();
        let mut names = Self::default();
        for (parameter, name) in parameters {
            let key = key(parameter);
            if let Some(holder) = names
                .by_key
                .get(&key)
                .and_then(|name| holders.get(name))
                .copied()
                && !names.by_position.contains_key(&parameter.position)
                && exclude_each_other(api, holder, parameter)
            {
                let unique = unused_name(&format!("{name}_2"), |unique| {
                    holders.contains_key(unique) || wanted.contains(unique) || is_taken(unique)
                });
                warn_collision(owner, (holder, parameter), (&name, &unique), sink);
                holders.insert(unique.clone(), parameter);
                names.by_position.insert(parameter.position.clone(), unique);
            }
            if names.by_key.contains_key(&key) || names.in_path.contains_key(&key) {
                continue;
            }
            let Some(holder) = holders.get(&name).copied() else {
                let other = attributes.get(&name);
                let unique = match other.filter(|other| !can_fill(api, other, parameter)) {
                    Some(_) => {
                        let unique = format!("{name}_in_{}", location_name(parameter.location));
                        let unique =
                            unused_name(&unique, |one| wanted.contains(one) || is_taken(one));
                        warn_body_collision(parameter, (&name, &unique), sink);
                        unique
                    }
                    None => name,
                };
                holders.insert(unique.clone(), parameter);
                names.by_key.insert(key, unique);
                continue;
            };
            if holder.location == Location::Path && parameter.required {
                let mut others = names.in_path.iter();
                let other = others.find(|(other, (wire, _))| {
                    *wire == holder.name && other.0 != parameter.location
                });
                if let Some(((other, _), _)) = other {
                    note_shared_path_value((holder, parameter), *other, &name, sink);
                }
                names.in_path.insert(key, (holder.name.clone(), name));
                continue;
            }
            let first = match holder.location == parameter.location {
                true => format!("{name}_2"),
                false => format!("{name}_in_{}", location_name(parameter.location)),
            };
            let unique = unused_name(&first, |unique| {
                holders.contains_key(unique) || wanted.contains(unique) || is_taken(unique)
            });
            warn_collision(owner, (holder, parameter), (&name, &unique), sink);
            holders.insert(unique.clone(), parameter);
            names.by_key.insert(key, unique);
        }
        names
    }

    /// The attribute name of a parameter. `in_path` returns the attribute of a path parameter.
    pub fn get(
        &self,
        parameter: &Parameter,
        in_path: impl Fn(&str) -> Option<String>,
    ) -> Option<String> {
        let key = key(parameter);
        match self.in_path.get(&key) {
            Some((wire, name)) => Some(in_path(wire).unwrap_or_else(|| name.clone())),
            None => self
                .by_position
                .get(&parameter.position)
                .or(self.by_key.get(&key))
                .cloned(),
        }
    }
}

/// Whether the attribute can be sent as the parameter: it is a scalar or has the same type, and their enums agree.
fn can_fill(api: &Api, attribute: &Attribute, parameter: &Parameter) -> bool {
    let single = attribute.kind.is_scalar();
    let wanted = parameter::attribute(api, parameter, "", attribute.presence, None);
    let same = single || attribute.kind == wanted.kind;
    let differ = enum_values(attribute).zip(enum_values(&wanted));
    (same || attribute.sent == Sent::Never) && differ.is_none_or(|(one, other)| one == other)
}

/// Whether both list their values, and no value is in both lists.
fn exclude_each_other(api: &Api, one: &Parameter, other: &Parameter) -> bool {
    let [one, other] =
        [one, other].map(|each| parameter::attribute(api, each, "", Presence::Required, None));
    let both = enum_values(&one).zip(enum_values(&other));
    both.is_some_and(|(one, other)| one.is_disjoint(&other))
}

fn enum_values(attribute: &Attribute) -> Option<BTreeSet<&String>> {
    let mut checks = attribute.validators.iter();
    checks.find_map(|check| match check {
        Validator::OneOf(values) => Some(values.iter().collect()),
        _ => None,
    })
}

fn unused_name(first: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let mut name = first.to_owned();
    let mut number = 2;
    while is_taken(&name) {
        number += 1;
        let stem = first.strip_suffix("_2").unwrap_or(first);
        name = format!("{stem}_{number}");
    }
    name
}

fn note_shared_path_value(
    (holder, parameter): (&Parameter, &Parameter),
    other: Location,
    name: &str,
    sink: &mut Sink,
) {
    let message = format!(
        "path parameter `{}` and the parameters `{}` in the {} and the {} are treated as one value",
        holder.name,
        parameter.name,
        location_name(parameter.location),
        location_name(other)
    );
    sink.push(
        Diagnostic::note(Code::NameCollision, message)
            .at(&parameter.position, format!("filled in from `{name}`"))
            .help(
                "nothing needs doing if they always have the same value; otherwise rename the \
                 path parameter in the document, which does not change the requests",
            ),
    );
}

/// Warns of a parameter and a body property that have one name but different values.
fn warn_body_collision(parameter: &Parameter, (name, unique): (&str, &str), sink: &mut Sink) {
    let place = location_name(parameter.location);
    let message = format!(
        "`{}` is both a {place} parameter and a property with different values, and both would be \
         the attribute `{name}`",
        parameter.name
    );
    sink.push(
        Diagnostic::warning(Code::NameCollision, message)
            .at(&parameter.position, format!("becomes `{unique}`"))
            .help(format!(
                "nothing needs doing if the generated name suits you; otherwise `rename` `{unique}` under \
                 `attributes` in the mapping"
            )),
    );
}

fn warn_collision(
    owner: Owner,
    (kept, other): (&Parameter, &Parameter),
    (name, unique): (&str, &str),
    sink: &mut Sink,
) {
    let help = match owner {
        Owner::Resource => format!(
            "give `{unique}` a descriptive name with `rename`, under the resource's `attributes` in the mapping"
        ),
        Owner::DataSource => {
            format!("nothing needs doing: configurations set this parameter as `{unique}`")
        }
    };
    let message = match kept.name == other.name {
        true if kept.location == other.location => format!(
            "parameter `{}` allows different values in two operations",
            kept.name
        ),
        true => format!(
            "`{}` is both a {} parameter and a {} parameter, and both would be the attribute \
             `{name}`",
            kept.name,
            location_name(kept.location),
            location_name(other.location)
        ),
        false => format!(
            "the parameters `{}` and `{}` would both be the attribute `{name}`",
            kept.name, other.name
        ),
    };
    sink.push(
        Diagnostic::warning(Code::NameCollision, message)
            .at(&other.position, format!("becomes `{unique}`"))
            .at(&kept.position, format!("keeps the name `{name}`"))
            .help(help),
    );
}
