//! Conditional replacement: only some changes of an attribute replace the object, such as a disk that shrinks.

use super::Attributes;
use crate::declaration::{Attribute, Change, Kind};
use crate::value::{View, at, equal, from_text, identifying, put};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::schema::{AttributeKind, PlanRule};

/// Makes the attribute at `address` require replacement when it undergoes `change`.
pub(super) fn add(
    attributes: &mut Attributes,
    declared: &'static [Attribute],
    address: &str,
    change: Change,
) {
    let (name, rest) = address.split_once('.').unwrap_or((address, ""));
    let declared = declared.iter().find(|one| one.name == name);
    let Some((attribute, declared)) = attributes.get_mut(name).zip(declared) else {
        return;
    };
    if rest.is_empty() {
        *attribute = attribute
            .clone()
            .requires_replace_if(describe(change), move |planned| {
                may_be_change(change, declared, planned.prior, planned.planned)
            });
    } else if let AttributeKind::Nested(_, inner) = &mut attribute.kind
        && let Kind::Object(members)
        | Kind::List(Kind::Object(members))
        | Kind::Map(Kind::Object(members)) = &declared.kind
    {
        add(inner, members, rest, change);
    }
}

/// Keeps a create-only object from being replaced because the provider gives one of its write-only members a first version.
/// `versions` has the addresses of the version attributes. Their own plan decides whether they replace it.
pub(super) fn spare_first_versions(attributes: &mut Attributes, versions: &[&'static str]) {
    let steps = Vec::from_iter(
        versions
            .iter()
            .filter_map(|address| address.split_once('.')),
    );
    for name in BTreeSet::from_iter(steps.iter().map(|(name, _)| *name)) {
        let inner = steps.iter().filter(|(outer, _)| *outer == name);
        let inner = Vec::from_iter(inner.map(|(_, rest)| *rest));
        let Some(attribute) = attributes.get_mut(name) else {
            continue;
        };
        if let AttributeKind::Nested(_, members) = &mut attribute.kind {
            spare_first_versions(members, &inner);
        }
        let rules = &mut attribute.plan_rules;
        let is_conditional = rules.contains(&PlanRule::RequiresReplaceIfConfigured);
        if !is_conditional && !rules.contains(&PlanRule::RequiresReplace) {
            continue;
        }
        rules.retain(|rule| {
            !matches!(
                rule,
                PlanRule::RequiresReplace | PlanRule::RequiresReplaceIfConfigured
            )
        });
        *attribute = attribute
            .clone()
            .requires_replace_if("it changes", move |change| {
                let is_exempt = is_conditional && change.config.is_null();
                !is_exempt && without_first_versions(change, &inner) != *change.prior
            });
    }
}

/// The planned value without those of the `versions` that neither the configuration nor the state has.
fn without_first_versions(change: &tfsdk::schema::Change<'_>, versions: &[&str]) -> Value {
    let mut planned = change.planned.clone();
    for version in versions {
        if at(change.config, version).is_null() && at(change.prior, version).is_null() {
            put(&mut planned, version, Value::Null);
        }
    }
    planned
}

fn describe(change: Change) -> &'static str {
    match change {
        Change::Shrinks => "it shrinks",
        Change::Grows => "it grows",
        Change::Set => "it is set",
        Change::Unset => "it is removed",
        Change::Between(..) => "it changes between certain values",
    }
}

/// Whether going from `prior` to `planned` is `change`, or may be once unknown values are known. Terraform refuses an
/// update that later becomes a replacement.
pub(crate) fn may_be_change(
    change: Change,
    attribute: &Attribute,
    prior: &Value,
    planned: &Value,
) -> bool {
    let kind = &attribute.kind;
    let same =
        |one: &Value, other: &Value| equal(kind, attribute.sameness(), one, other, View::Whole);
    let among = |texts: &[&str], value: &Value| {
        let mut values = texts.iter().map(|text| from_text(kind, text));
        !value.is_null() && (texts.is_empty() || values.any(|one| same(&one, value)))
    };
    match change {
        Change::Set => prior.is_null() && !planned.is_null(),
        Change::Unset => !prior.is_null() && planned.known_equal(&Value::Null) != Some(false),
        Change::Between(from, to) => {
            among(from, prior)
                && (planned.is_unknown() || among(to, planned) && !same(prior, planned))
        }
        Change::Shrinks => exceeds(attribute, prior, planned),
        Change::Grows => exceeds(attribute, planned, prior),
    }
}

/// Whether `one` may be the greater number, or have an element that `other` lacks.
fn exceeds(attribute: &Attribute, one: &Value, other: &Value) -> bool {
    let elements = |value: &Value| match (attribute.kind, value) {
        (_, Value::Map(members)) => members.keys().map(Value::string).collect(),
        (Kind::List(element) | Kind::Set(element), Value::List(all) | Value::Set(all)) => all
            .iter()
            .map(|one| identifying(attribute, element, one))
            .collect(),
        _ => BTreeSet::new(),
    };
    match (attribute.kind, one, other) {
        (_, Value::Number(one), Value::Number(other)) => one > other,
        (Kind::Integer | Kind::Number, ..) => !one.is_null() && !other.is_null(),
        _ => one.is_unknown() || !elements(one).is_subset(&elements(other)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{INTEGER, integer, list};

    #[test]
    fn changes_are_told_apart() {
        use Change::{Between, Grows, Set, Shrinks, Unset};
        const UP: Change = Between(&["9"], &["10"]);
        let (size, sizes) = (integer("size"), list("sizes", &INTEGER));
        let one = |number: i64| Value::from(number);
        let many = |numbers: &[i64]| Value::list(numbers.iter().copied().map(one));
        for (attribute, prior, planned, expected) in [
            (size, one(9), one(10), &[Grows, UP][..]),
            (size, one(9), one(11), &[Grows]),
            (size, one(10), one(9), &[Shrinks]),
            (size, Value::Null, one(10), &[Set]),
            (size, one(9), Value::Null, &[Unset]),
            (size, one(9), Value::unknown(), &[Shrinks, Grows, Unset, UP]),
            (
                size,
                one(9),
                Value::unknown_not_null(),
                &[Shrinks, Grows, UP],
            ),
            (size, Value::Null, Value::unknown(), &[Set]),
            (sizes, many(&[1, 2]), many(&[2, 1]), &[]),
            (sizes, many(&[1]), many(&[2, 1]), &[Grows]),
            (sizes, many(&[1]), many(&[2]), &[Shrinks, Grows]),
            (sizes, many(&[1]), Value::Null, &[Shrinks, Unset]),
            (sizes, many(&[]), Value::unknown(), &[Grows, Unset]),
        ] {
            let mut found = vec![Shrinks, Grows, Set, Unset, UP];
            found.retain(|change| may_be_change(*change, &attribute, &prior, &planned));
            assert_eq!(found, expected, "{prior:?} to {planned:?}");
        }
    }
}
