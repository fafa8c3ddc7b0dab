//! Validates conditional replacement (`replace` with `when`): each condition must be possible for its attribute.

use super::findings::{Findings, type_words};
use crate::model::{Attribute, Change, Equality, Kind, Literal, Presence};

pub(super) fn check(place: &str, attribute: &Attribute, findings: &mut Findings) {
    for why in attribute
        .replaces_when
        .iter()
        .filter_map(|change| impossible(change, attribute))
    {
        findings.add(
            place,
            "when",
            &format!("its `replace` condition cannot apply: {why}"),
        );
    }
    let has_prior_members = match &attribute.kind {
        Kind::List(element) | Kind::Map(element) => matches!(**element, Kind::Object(_)),
        kind => matches!(kind, Kind::Object(_)),
    };
    if let Some(inner) = attribute.kind.object().filter(|_| !has_prior_members) {
        for (name, _) in inner.replacing_changes() {
            let why = "elements of sets and of nested collections have no prior value to compare";
            findings.add(&format!("{place}.{name}"), "when", why);
        }
    }
}

/// Why `attribute` can never undergo `change`, if so.
fn impossible(change: &Change, attribute: &Attribute) -> Option<String> {
    let kind = &attribute.kind;
    let is_keyed = matches!(
        attribute.equality,
        Equality::KeyedBy(_) | Equality::MatchedBy(_)
    );
    let is_fixed = !attribute.presence.is_argument();
    let always = attribute.presence == Presence::Required || attribute.default.is_some();
    let why = match change {
        _ if is_fixed || attribute.write_only => {
            "it is read-only, constant or write-only, so plans never show a configured change"
        }
        Change::Set if always => "it always has a value, so it is never `set`",
        Change::Unset if attribute.presence != Presence::Optional => {
            "it is required or has a default or computed value, so it is never `unset`"
        }
        Change::Set | Change::Unset => return None,
        Change::Shrinks | Change::Grows => match kind {
            Kind::List(_) | Kind::Set(_) if kind.object().is_some() && !is_keyed => {
                "its elements need a `key` under `order` to identify them"
            }
            Kind::Integer | Kind::Number | Kind::List(_) | Kind::Set(_) | Kind::Map(_) => {
                return None;
            }
            _ => "`shrinks` and `grows` need a number or a collection",
        },
        Change::Between { .. } if !kind.is_scalar() => "`from` and `to` apply only to scalars",
        Change::Between { from, to } => {
            return from
                .iter()
                .chain(to)
                .find_map(|value| refused(value, attribute));
        }
    };
    Some(why.to_owned())
}

/// Why the attribute can never have `value`, if so.
fn refused(value: &str, attribute: &Attribute) -> Option<String> {
    let number = || Literal::Number(value.to_owned());
    let literal = match attribute.kind {
        Kind::Boolean => value.parse().ok().map(Literal::Boolean),
        Kind::Integer => value.parse::<i128>().is_ok().then(number),
        Kind::Number => value.parse::<f64>().is_ok().then(number),
        _ => Some(Literal::String(value.to_owned())),
    };
    let why = match literal {
        Some(literal) => attribute
            .validators
            .iter()
            .find_map(|check| check.refuses(&literal))?,
        None => format!("it must be {}", type_words(&attribute.kind)),
    };
    Some(format!("`{value}` is not a valid value, because {why}"))
}
