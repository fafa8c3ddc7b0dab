//! Validates a model's attributes: names, and that presence, plan rule, default, equality and type agree.

use super::findings::{Findings, literal_words, type_words};
use crate::model::{
    Attribute, AttributeMap, Clear, Equality, Fact, Form, Kind, Literal, OnDestroy, PlanRule,
    Presence, Reset, Resource, Sent,
};
use crate::naming;

/// The kind of type that has the attributes. A data source has no plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Owner {
    Resource,
    DataSource,
    /// An action returns nothing, and defaults are filled in just before its request.
    Action,
}

/// Checks `attributes` and their nested attributes, and adds errors to `findings`. `place` is their owner's address.
pub(super) fn check(place: &str, attributes: &AttributeMap, owner: Owner, findings: &mut Findings) {
    if owner != Owner::DataSource {
        super::overlap::check(place, attributes, findings);
    }
    for (name, attribute) in attributes {
        let place = format!("{place}.{name}");
        if !naming::is_legal(name) {
            findings.add(
                &place,
                "rename",
                "this is not a valid Terraform name, which has only \
                lower-case letters, digits and underscores",
            );
        }
        check_attribute(&place, attribute, owner, findings);
        if let Some(nested) = attribute.kind.object() {
            check(&place, nested, owner, findings);
        }
    }
}

fn check_attribute(place: &str, attribute: &Attribute, owner: Owner, findings: &mut Findings) {
    let computed = matches!(
        attribute.presence,
        Presence::Computed | Presence::OptionalComputed
    );
    if attribute.wire.is_empty() {
        findings.add(place, "from", "it has no API property name");
    }
    // A key that the elements lack is reported for `order`.
    if let Some(why) = attribute.map_key().and_then(|_| attribute.map_obstacle()) {
        findings.add(place, "type", &format!("it cannot be a map: {why}"));
    }
    if owner == Owner::Resource {
        super::change::check(place, attribute, findings);
        let has_plan_rule = attribute.plan != PlanRule::AsConfigured;
        if computed && !has_plan_rule {
            findings.add(place, "computed", "a computed attribute needs a plan rule");
        }
        if !computed && has_plan_rule {
            findings.add(
                place,
                "stable",
                "only a computed attribute can have a plan rule",
            );
        }
        if attribute.write_only && computed {
            findings.add(
                place,
                "write_only",
                "a write-only attribute is not stored, so it cannot be computed",
            );
        }
        if attribute.presence == Presence::Computed && attribute.replaces {
            findings.add(
                place,
                "replace",
                "it is read-only, so it cannot force replacement",
            );
        }
        let configured = matches!(
            attribute.presence,
            Presence::Required | Presence::Optional | Presence::OptionalComputed
        );
        let is_create_only = configured && attribute.sent == Sent::OnCreate;
        let may_stay = attribute.write_only || attribute.is(Fact::CreateOption);
        if is_create_only && !attribute.replaces && !may_stay {
            findings.add(
                place,
                "replace",
                "no update request accepts it, so a change must replace the object",
            );
        }
        if attribute.presence == Presence::Computed && attribute.sent == Sent::OnUpdate {
            findings.add(place, "computed", "it is read-only, so it cannot be sent");
        }
    }
    let texts = attribute.kind.is_text() && attribute.kind != Kind::Json;
    let collections = matches!(
        attribute.kind,
        Kind::List(_) | Kind::Set(_) | Kind::Map(_) | Kind::Object(_)
    );
    if attribute.clear == Clear::Empty && !texts && !collections {
        let what = format!("{} has no empty value", type_words(&attribute.kind));
        findings.add(place, "clear", &what);
    }
    if !matches!(attribute.clear, Clear::ByBody | Clear::AlwaysNull)
        && attribute.presence == Presence::Required
        && owner != Owner::DataSource
    {
        findings.add(place, "clear", "it is required, so it is never removed");
    }
    let mapped_reset = match attribute.effective_reset() {
        Some(Reset::To(value)) if attribute.handling.keeps_unconfigured => Some(&**value),
        _ => None,
    };
    if let Some(default) = attribute.default.as_ref().or(mapped_reset) {
        let allowed = [Presence::OptionalComputed, Presence::Constant];
        let filled = owner == Owner::Action && attribute.presence == Presence::Optional;
        if !allowed.contains(&attribute.presence) && !filled {
            findings.add(
                place,
                "default",
                "a default needs an attribute that is optional and computed",
            );
        }
        let (word, called) = match findings.has_constant(place) {
            true => ("const", "constant"),
            false => ("default", "default"),
        };
        if !fits(default, &attribute.kind) {
            let found = literal_words(default);
            let wanted = type_words(&attribute.kind);
            findings.add(
                place,
                word,
                &format!("its {called} is {found}, but must be {wanted}"),
            );
        }
        for validator in &attribute.validators {
            if let Some(wanted) = validator.refuses(default) {
                let found = literal_words(default);
                let what =
                    format!("its {called} is {found}, which violates a constraint: {wanted}");
                findings.add(place, word, &what);
            }
        }
    }
    let list = matches!(attribute.kind, Kind::List(_) | Kind::Set(_));
    match &attribute.equality {
        Equality::Exact => {}
        // A string may hold JSON that the API reformats.
        Equality::Json if attribute.kind.innermost().is_text() => {}
        Equality::JsonText | Equality::Subset
            if matches!(
                attribute.kind.innermost(),
                Kind::Json | Kind::Dynamic | Kind::String
            ) => {}
        Equality::CaseInsensitive if *attribute.kind.innermost() == Kind::String => {}
        Equality::Form(Form::Float32 | Form::Float64)
            if *attribute.kind.innermost() == Kind::Number => {}
        Equality::Form(form)
            if !matches!(form, Form::Float32 | Form::Float64)
                && matches!(attribute.kind.innermost(), Kind::String | Kind::Scalar(_)) => {}
        Equality::Unordered if list => {}
        Equality::KeyedBy(key) | Equality::MatchedBy(key) if list => {
            let found = attribute.kind.object().and_then(|nested| {
                let mut by_wire = nested.values().filter(|inner| inner.wire == *key);
                nested.get(key).or_else(|| by_wire.next())
            });
            let wrong = match found.map(|found| &found.kind) {
                None => Some(format!("its elements have no `{key}` to match them by")),
                Some(kind) if kind.is_scalar() => None,
                Some(kind) => Some(format!(
                    "elements must be matched by a scalar, but their `{key}` is {}",
                    type_words(kind)
                )),
            };
            if let Some(wrong) = wrong {
                findings.add(place, "order", &wrong);
            }
        }
        other => {
            let (key, wanted) = match other {
                Equality::Unordered | Equality::KeyedBy(_) | Equality::MatchedBy(_) => {
                    ("order", "lists and sets")
                }
                Equality::Json => ("equal", "JSON strings"),
                Equality::JsonText | Equality::Subset => ("equal", "strings and dynamic values"),
                Equality::Form(Form::Float32 | Form::Float64) => ("equal", "numbers"),
                _ => ("equal", "strings"),
            };
            let found = type_words(&attribute.kind);
            findings.add(
                place,
                key,
                &format!(
                    "this `{key}` setting applies only to {wanted}, but the attribute is {found}"
                ),
            );
        }
    }
}

/// Validates the values that `on_destroy` resets the object to.
pub(super) fn check_reset(owner: &str, resource: &Resource, findings: &mut Findings) {
    let OnDestroy::Reset(values) = &resource.on_destroy else {
        return;
    };
    let mut wrong = |what: &str| findings.add(owner, "on_destroy", what);
    if resource.operations.update.is_none() {
        wrong("resetting it on destroy needs an update operation");
    }
    for (name, value) in values {
        let Some(attribute) = resource.attributes.get(name) else {
            wrong(&format!("it has no attribute `{name}` to reset"));
            continue;
        };
        let null = *value == Literal::Json("null".to_owned());
        if attribute.presence == Presence::Computed || attribute.sent == Sent::OnCreate {
            wrong(&format!(
                "no update request accepts `{name}`, so it cannot be reset"
            ));
        } else if null && attribute.presence == Presence::Required {
            wrong(&format!(
                "`{name}` is required, so it cannot be reset to null"
            ));
        } else if !null && !fits(value, &attribute.kind) {
            let (found, wanted) = (literal_words(value), type_words(&attribute.kind));
            wrong(&format!(
                "the reset value of `{name}` is {found}, but must be {wanted}"
            ));
        }
    }
}

fn fits(default: &Literal, kind: &Kind) -> bool {
    match (default, kind) {
        (Literal::String(_), Kind::String | Kind::Scalar(_))
        | (Literal::Boolean(_), Kind::Boolean)
        | (Literal::Number(_), Kind::Number)
        | (_, Kind::Json | Kind::Dynamic)
        | (Literal::Number(_) | Literal::Boolean(_), Kind::Scalar(_)) => true,
        (Literal::Number(digits), Kind::Integer) => digits
            .trim_start_matches('-')
            .bytes()
            .all(|byte| byte.is_ascii_digit()),
        (Literal::Json(text), Kind::List(_) | Kind::Set(_)) => text.starts_with('['),
        (Literal::Json(text), Kind::Map(_) | Kind::Object(_)) => text.starts_with('{'),
        _ => false,
    }
}
