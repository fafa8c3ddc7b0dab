//! Which settings of a rule fit an attribute. A pattern matches attributes of many kinds, so what would
//! be an error in an attribute's own entry is skipped here.

use super::Owner;
use crate::lower::overrides::constraints::{self, innermost};
use crate::lower::overrides::retype;
use crate::mapping::{AttributeMapping, Order};
use crate::model::{Attribute, Clear, Equality, Form, Kind, Presence, Sent};

/// The keys of `rule` that fit. `outcome` is the attribute with its final type and presence; without
/// it, only keys that do not depend on them are returned.
pub fn keys<'r>(
    rule: &'r AttributeMapping,
    owner: Owner,
    attribute: &Attribute,
    outcome: Option<&Attribute>,
) -> Vec<&'r str> {
    let is_input = owner != Owner::DataSource && attribute.presence != Presence::Computed;
    let is_path = attribute.presence == Presence::Required && attribute.sent == Sent::Never;
    let fits = |key: &&str| match *key {
        "ignore" => true,
        _ if attribute.presence == Presence::Constant => false,
        "sensitive" | "description" | "deprecated" => true,
        "type" => rule.of.is_some_and(|of| retype::fits(attribute, of)),
        "read" => owner != Owner::Call,
        "write_only" => {
            owner == Owner::DataSource || owner == Owner::Resource && is_input && !is_path
        }
        "computed" if rule.presence == Some(Presence::Computed) => {
            owner == Owner::Resource && !is_path
        }
        "default" if rule.server_default => owner == Owner::Resource && is_input && !is_path,
        "computed" | "default" | "const" | "hide" if owner == Owner::Call => false,
        "required" | "optional" | "computed" | "default" | "const" | "hide" => is_input && !is_path,
        "validate" => {
            is_input
                && outcome.is_some_and(|one| constraints::misfit(one, &rule.validators).is_none())
        }
        key => owner == Owner::Resource && outcome.is_some_and(|one| fits_in_plans(key, rule, one)),
    };
    rule.written
        .iter()
        .map(|(key, _)| &**key)
        .filter(fits)
        .collect()
}

fn fits_in_plans(key: &str, rule: &AttributeMapping, attribute: &Attribute) -> bool {
    let Attribute { kind, presence, .. } = attribute;
    match key {
        "stable" | "volatile" => {
            matches!(presence, Presence::Computed | Presence::OptionalComputed)
                || attribute.reset == Some(crate::model::Reset::Empty)
        }
        "replace" if rule.replace == Some(true) => *presence != Presence::Computed,
        "replace" => {
            *presence != Presence::Computed
                && matches!(attribute.sent, Sent::Always | Sent::OnUpdate)
        }
        "clear" => {
            let has_empty = !matches!(
                kind,
                Kind::Integer | Kind::Number | Kind::Boolean | Kind::Json | Kind::Dynamic
            );
            matches!(presence, Presence::Optional | Presence::OptionalComputed)
                && (has_empty || rule.clear != Some(Clear::Empty))
        }
        "order" => {
            matches!(kind, Kind::List(_) | Kind::Set(_))
                && match &rule.order {
                    Some(Order::Key(key)) => kind.object().is_some_and(|all| all.contains_key(key)),
                    _ => true,
                }
        }
        _ => match (&rule.equality, innermost(kind)) {
            (Some(Equality::Exact), _) => true,
            (Some(Equality::Json), kind) => kind.is_text(),
            (Some(Equality::JsonText | Equality::Subset), Kind::Json | Kind::Dynamic) => true,
            (Some(Equality::Form(Form::Float32 | Form::Float64)), kind) => *kind == Kind::Number,
            (Some(Equality::Form(Form::Quantity)), Kind::Scalar(_)) => true,
            (_, kind) => *kind == Kind::String,
        },
    }
}
