//! Decides which keys of a rule fit an attribute. A pattern matches attributes of many types, so a key that would be an
//! error in an attribute's own entry is skipped here.

use super::Owner;
use crate::lower::attribute::relocated;
use crate::lower::overrides::constraints::{self};
use crate::lower::overrides::example;
use crate::lower::overrides::expression;
use crate::lower::overrides::keyed_map;
use crate::lower::overrides::retype::{self, Around};
use crate::lower::overrides::wire_form;
use crate::mapping::{AttributeMapping, Container, Order, Rule, Typed};
use crate::model::data::Direction;
use crate::model::{Attribute, Clear, Equality, Fact, Form, Kind, Presence, Sent};

/// The context of the attribute.
#[derive(Clone, Copy)]
pub struct Target {
    pub owner: Owner,
    pub around: Around,
    /// Whether `rename`, `own` and `version` reach the passes that need them.
    pub is_followed: bool,
}

/// Whether the rule names one attribute of one type, as an entry does. It then has no others to skip.
pub fn is_exact(rule: &Rule) -> bool {
    !rule.selector.contains(['*', '{']) && rule.conditions.is_empty()
}

/// Whether its `type` converts one scalar into another.
pub fn converts_like_entry(rule: &Rule) -> bool {
    is_exact(rule) && matches!(rule.settings.of, Some(Typed::Text | Typed::Single(_)))
}

/// The keys of `rule` that fit. `outcome` is the attribute with its final type and presence; without
/// it, only keys that do not depend on them are returned.
pub fn keys<'r>(
    rule: &'r Rule,
    target: Target,
    attribute: &Attribute,
    outcome: Option<&Attribute>,
) -> Vec<&'r str> {
    let owner = target.owner;
    let is_like_entry = owner == Owner::Resource && is_exact(rule);
    let hides_like_entry = owner == Owner::DataSource && is_exact(rule) && rule.settings.hide;
    let converts = converts_like_entry(rule) && owner != Owner::Call;
    let rule = &rule.settings;
    let is_tracked = target.is_followed && target.around == Around::Object;
    let is_input = owner != Owner::DataSource && attribute.presence != Presence::Computed;
    let is_path = attribute.presence == Presence::Required && attribute.sent == Sent::Never;
    let has_form = rule.wire_forms().iter().any(Option::is_some);
    let fits = |key: &&str| match *key {
        "ignore" => true,
        _ if attribute.presence == Presence::Constant => false,
        "sensitive" | "description" | "deprecated" | "inferred" => true,
        "required" | "optional" | "computed" | "replace"
            if is_like_entry && (is_input || rule.presence.is_some()) =>
        {
            true
        }
        "const" | "hide" if hides_like_entry => true,
        "from" | "to" if has_form && !wire_form::fits(attribute) => false,
        "to" if has_form && !is_input => false,
        "from" | "to" | "type" if rule.has_expression() && owner == Owner::Call => false,
        "to" if rule.expression(Direction::ToRequest).is_some() && !is_input => false,
        "from" | "to" if has_unfit_expression(attribute, rule, key) => false,
        "from" | "rename_from" | "to" => relocated::unresolved_key(rule, Some(attribute)).is_none(),
        "variants" | "max_depth" => attribute.kind.object().is_some() && owner != Owner::Call,
        "extra" => false,
        "example" => is_input && outcome.is_some_and(|one| example::stated(rule, one).is_ok()),
        "rename" => target.is_followed || owner == Owner::DataSource,
        "version" => is_tracked && outcome.is_some_and(|one| one.write_only),
        "block" => target.is_followed && can_be_block(attribute, rule.block),
        "own" => is_tracked && is_input && outcome.is_some_and(has_distinct_elements),
        "kept_by" => owner == Owner::Resource && is_input,
        "undocumented" => attribute.is(Fact::MappedSchema),
        "type" | "order" if keyed_map::is_requested(attribute, rule) => {
            owner != Owner::Call && keyed_map::fits(attribute, rule)
        }
        "type" if rule.reference_key().is_some() => attribute.is(Fact::MappedReference),
        "type" if converts && attribute.kind.is_scalar() => true,
        "type" if rule.of.is_none() => attribute.is(Fact::MappedSchema),
        "type" if is_set_of_list(rule, attribute) => true,
        "type" if has_form && wire_form::convert(&mut attribute.clone(), rule) => true,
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

fn can_be_block(attribute: &Attribute, nesting: Option<crate::model::Nesting>) -> bool {
    match &attribute.kind {
        Kind::List(element) | Kind::Set(element) => {
            matches!(**element, Kind::Object(_)) && nesting != Some(crate::model::Nesting::Single)
        }
        kind => matches!(kind, Kind::Object(_)),
    }
}

fn has_distinct_elements(attribute: &Attribute) -> bool {
    let is_keyed = matches!(
        attribute.equality,
        Equality::KeyedBy(_) | Equality::MatchedBy(_)
    );
    match &attribute.kind {
        Kind::List(element) | Kind::Set(element) => element.object().is_none() || is_keyed,
        kind => matches!(kind, Kind::Map(_)),
    }
}

/// Whether `type` leaves the attributes of the elements as they are.
pub fn keeps_elements(rule: &AttributeMapping) -> bool {
    matches!(rule.of, Some(Typed::Many(_, None)))
}

fn is_set_of_list(entry: &AttributeMapping, attribute: &Attribute) -> bool {
    entry.of == Some(Typed::Many(Container::Set, None)) && matches!(attribute.kind, Kind::List(_))
}

/// Terraform's sets cannot have computed members, so a rule's `type: set` makes such a list unordered.
pub fn relax_set(entry: &mut AttributeMapping, attribute: &Attribute) {
    let is_set = entry.typed_by_rule && is_set_of_list(entry, attribute);
    if is_set
        && entry
            .of
            .take_if(|of| !retype::fits(attribute, *of))
            .is_some()
    {
        entry.order.get_or_insert(match &attribute.equality {
            Equality::KeyedBy(key) | Equality::MatchedBy(key) => Order::Key(key.clone()),
            _ => Order::Ignored,
        });
        let because = "its elements have computed values, so `type: set` gives an unordered list";
        entry.reasons.push(Fact::ComputedMembers.because(because));
    }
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
        _ => match (&rule.equality, kind.innermost()) {
            (Some(Equality::Exact), _) => true,
            (Some(Equality::Json), kind) => kind.is_text(),
            (Some(Equality::JsonText | Equality::Subset), Kind::Json | Kind::Dynamic) => true,
            (Some(Equality::Form(Form::Float32 | Form::Float64)), kind) => *kind == Kind::Number,
            (Some(Equality::Form(Form::Quantity)), Kind::Scalar(_)) => true,
            (_, kind) => *kind == Kind::String,
        },
    }
}

fn has_unfit_expression(attribute: &Attribute, rule: &AttributeMapping, key: &str) -> bool {
    Direction::of_key(key).is_some_and(|direction| {
        rule.expression(direction).is_some()
            && expression::misfit(attribute, rule, direction).is_some()
    })
}
