//! Classifies a response property by whether a declared attribute covers it. Updates send back the others.

use super::pointer;
use crate::declaration::{Attribute, Kind, Wire};

/// How the declaration covers a property, in ascending order of detail.
#[derive(Clone, Copy)]
pub(crate) enum Claim {
    Undocumented,
    /// An attribute is converted from it, or collects all additional properties.
    Converted,
    /// Attributes are inside it, at the same places in requests and responses.
    Around,
    Attribute(&'static Attribute),
}

/// How `attributes` cover the property at `path` of an object.
pub(crate) fn claim(
    attributes: impl IntoIterator<Item = &'static Attribute>,
    path: &[&str],
) -> Claim {
    let mut best = Claim::Undocumented;
    for attribute in attributes {
        let covers = |wire: &&'static str| rest(attribute, wire, path).is_some();
        let is_inside = |wire: &&'static str| {
            rest(attribute, wire, path)
                .is_some_and(|rest| !rest.is_empty() && !rest.contains(['*', '{']))
        };
        let found = match (attribute.kind, attribute.wire) {
            (Kind::Object(members), _) if attribute.inline && !attribute.whole => {
                claim(members, path)
            }
            _ if attribute.inline => Claim::Converted,
            (_, Wire::Same(wire)) => match rest(attribute, wire, path) {
                None => continue,
                Some("") => Claim::Attribute(attribute),
                Some(rest) if rest.contains(['*', '{']) => Claim::Converted,
                Some(_) => Claim::Around,
            },
            (_, Wire::Different(wires)) if wires.iter().all(is_inside) => Claim::Around,
            (_, Wire::Different(wires)) if wires.iter().any(covers) => Claim::Converted,
            (_, Wire::Different(_)) => continue,
        };
        match (found, best) {
            (Claim::Attribute(_), _) => return found,
            (Claim::Undocumented, _) | (_, Claim::Around) => {}
            _ => best = found,
        }
    }
    best
}

/// The steps of `wire` after `path`; `None` if it leads elsewhere.
fn rest(attribute: &Attribute, wire: &'static str, path: &[&str]) -> Option<&'static str> {
    let Some(mut rest) = wire.strip_prefix('/') else {
        let name = if wire.is_empty() {
            attribute.name
        } else {
            wire
        };
        return (path == [name]).then_some("");
    };
    for name in path {
        let (step, after) = rest.split_once('/').unwrap_or((rest, ""));
        if step != *name && !(step.contains('~') && pointer::unescape(step) == *name) {
            return None;
        }
        rest = after;
    }
    Some(rest)
}
