//! Finds the values for a test's update step: two valid configurations that differ in one updatable value.

use super::members::with;
use super::{Sample, allowed, nth};
use crate::model::{
    Attribute, AttributeMap, Clear, Fact, Kind, Literal, Presence, Reset, Returned, Sent, Validator,
};
use serde_json::{Value as Json, json};
use std::collections::HashSet;
use tfsdk_conventions::collections::OrderBy;

/// How deep inside objects the value may be.
const DEPTH: usize = 3;

/// Free text, which an API is least likely to interpret.
const PREFERRED: [&str; 6] = [
    "description",
    "comment",
    "display_name",
    "title",
    "label",
    "name",
];

pub struct Change {
    pub before: Json,
    pub after: Json,
    /// Whether responses show the value.
    pub is_returned: bool,
}

/// `None` if no attribute has two values between which it can change.
pub fn change(attributes: &AttributeMap) -> Option<Change> {
    change_member(attributes, DEPTH)
}

/// The optional attributes whose removal has an effect, the best first, each with a value that is not its default.
pub fn removable(attributes: &AttributeMap) -> impl Iterator<Item = (&String, Json)> {
    let optional = candidates(attributes).into_iter().filter(|(_, one)| {
        (one.presence == Presence::Optional
            || one.default.is_some()
            || one.effective_reset().is_some())
            && one.returned == Returned::Always
            && !one.inline
            // The mapping sends null whatever the document allows, so a mock cannot judge it.
            && !matches!(one.clear, Clear::Null | Clear::AlwaysNull)
            && !one.is(Fact::Needed)
    });
    optional.filter_map(|(name, attribute)| {
        // An update may allow only the first values of an enum.
        let count = if allowed(attribute).is_some() { 1 } else { 3 };
        let samples = (0..count).filter_map(|which| nth(attribute, which));
        let mut values = samples
            .filter(|one| !one.has_placeholder())
            .filter_map(|one| one.to_json());
        Some((name, values.find(|value| !is_default(attribute, value))?))
    })
}

/// Whether a server that lacks the value may return the same.
fn is_default(attribute: &Attribute, value: &Json) -> bool {
    let default = match (&attribute.default, attribute.effective_reset()) {
        (Some(default), _) => default,
        (_, Some(Reset::To(default))) => default,
        _ => return [json!(""), json!(0), json!(false), json!([]), json!({})].contains(value),
    };
    is_literal(value, default)
}

/// Whether both are the same value.
pub fn is_literal(value: &Json, literal: &Literal) -> bool {
    match literal {
        Literal::String(text) => value == text,
        Literal::Boolean(flag) => value == flag,
        Literal::Number(digits) => value.as_f64() == digits.parse().ok(),
        Literal::Json(text) => serde_json::from_str(text).is_ok_and(|own: Json| own == *value),
    }
}

/// The attributes that can change in place, the least likely to be interpreted first.
fn candidates(attributes: &AttributeMap) -> Vec<(&String, &Attribute)> {
    let selectors = selectors(attributes);
    let mut candidates: Vec<_> = attributes
        .iter()
        .filter(|(name, one)| can_change(one) && !selectors.contains(name) && !selects_variant(one))
        .collect();
    candidates.order_by_key(|(name, one)| {
        (
            one.returned == Returned::Never,
            one.has_canonical_form(),
            one.sent != Sent::Always,
            !one.deprecated.is_empty(),
            !one.kind.is_primitive(),
            PREFERRED
                .iter()
                .position(|preferred| preferred == name)
                .unwrap_or(usize::MAX),
            *name == "id"
                || name.ends_with("_id")
                || ["kind", "type", "api_version", "status", "state"].contains(&name.as_str()),
            one.presence != Presence::Required,
        )
    });
    candidates
}

/// Changes one attribute of an object, at most `depth` levels down.
fn change_member(attributes: &AttributeMap, depth: usize) -> Option<Change> {
    candidates(attributes)
        .into_iter()
        .find_map(|(name, attribute)| {
            let values = values(attribute, depth)?;

            let mut before = Sample::Object(with(attributes, &[name], 0)).to_json()?;
            let mut after = before.clone();
            *before.get_mut(name)? = values.before;
            after[name] = values.after;
            let is_returned = values.is_returned && attribute.returned == Returned::Always;
            Some(Change {
                before,
                after,
                is_returned,
            })
        })
}

/// Whether the mapping's `equal` makes the two values the same, so that no plan would show the change.
fn have_same_form(attribute: &Attribute, values: [&Json; 2]) -> bool {
    let Some(Ok(program)) = attribute.own_form().map(tfsdk_jq::Program::compile) else {
        return false;
    };
    let [before, after] = values.map(|value| {
        let no_variables = tfsdk_jq::VARIABLES.map(|_| Json::Null.to_string());
        let output = program.run(value.to_string(), no_variables).ok()?;
        Some(output.json)
    });
    before.is_some() && before == after
}

/// Two different values of one attribute.
fn values(attribute: &Attribute, depth: usize) -> Option<Change> {
    let is_unchecked = attribute.validators.is_empty();
    let before = nth(attribute, 0)?.to_json()?;
    let after = match (&attribute.kind, attribute.kind.object()) {
        (Kind::Object(members), _) => return change_member(members, depth.checked_sub(1)?),
        (Kind::List(_) | Kind::Set(_), Some(members)) if is_unchecked && before[0].is_object() => {
            let one = change_member(members, depth.checked_sub(1)?)?;
            return Some(Change {
                before: json!([one.before]),
                after: json!([one.after]),
                ..one
            });
        }
        (_, Some(_)) => return None,
        _ => (1..=2)
            .filter_map(|which| nth(attribute, which)?.to_json())
            .find(|after| *after != before && !have_same_form(attribute, [&before, after]))?,
    };
    Some(Change {
        before,
        after,
        is_returned: true,
    })
}

fn can_change(attribute: &Attribute) -> bool {
    attribute.presence.is_argument()
        && matches!(attribute.sent, Sent::Always | Sent::OnUpdate)
        && !attribute.replaces
        && attribute.replaces_when.is_empty()
        && !attribute.write_only
}

/// Whether it may be the discriminator of variants that were merged into one object.
fn selects_variant(attribute: &Attribute) -> bool {
    allowed(attribute).is_some() && attribute.is(Fact::NeededByVariant)
}

/// The attributes whose values decide which others are allowed.
fn selectors(attributes: &AttributeMap) -> HashSet<&String> {
    let validators = attributes.values().flat_map(|one| &one.validators);
    let selectors = validators.filter_map(|validator| match validator {
        Validator::OnlyWith { attribute, .. } | Validator::NeededWith { attribute, .. } => {
            Some(attribute)
        }
        _ => None,
    });
    selectors.collect()
}
