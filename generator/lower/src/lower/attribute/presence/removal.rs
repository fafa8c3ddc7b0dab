//! Decides what the provider sends when an optional argument is removed from the configuration. Runs after the tables
//! in `presence`; the first matching rule of `REMOVAL` wins.

use super::{Decided, Facts, Rule, first_match, rule};
use crate::infer::{prose, server_fields};
use crate::lexicon::values;
use crate::lower::field::usage::ReadBack;
use crate::lower::schema::values::literal;
use crate::mapping::ServerDefaults;
use crate::model::{Fact, Kind, Literal, PlanRule, Presence, Reset, Returned, Topic};
use crate::source::Tree;

#[derive(Clone, Copy, PartialEq)]
enum Removal {
    /// The server keeps the value.
    Keeps,
    /// The documented default applies again.
    Default,
    /// The server chooses again. The attribute stays computed, so that the state shows its choice.
    Resets,
    /// The value is cleared, and the attribute is not computed.
    Clears,
}

const REMOVAL: &[Rule<Removal>] = &[
    rule(
        "removal.default",
        "removing it restores the documented default",
        |facts, _| default(facts).map(|_| Removal::Default),
    ),
    rule(
        "removal.describes_target",
        "the server fills it in from the object that the reference selects",
        |facts, presence| {
            (facts.describes_target && presence == Presence::OptionalComputed)
                .then_some(Removal::Keeps)
        },
    ),
    rule(
        "removal.flag",
        "removing it restores the server's default, or else false",
        |facts, _| (*facts.kind == Kind::Boolean).then_some(Removal::Resets),
    ),
    rule("removal.nullable", "", |facts, presence| {
        (presence == Presence::Optional && facts.schema.nullable).then_some(Removal::Resets)
    }),
    rule("removal.server_chooses", "", |facts, _| {
        let is_generated = !server_fields::is_free_text(facts.name)
            && prose::is_generated(&facts.schema.description);
        let is_fixed = !facts.in_update && !has_empty_value(facts);
        (server_fields::is_chosen(facts.name) || is_generated || is_fixed).then_some(Removal::Keeps)
    }),
    rule(
        "removal.filled_in",
        "the server derives it or adds the creator, so removing it lets the server choose again",
        |facts, _| {
            let is_filled = facts.is_derived || grants_creator(facts);
            is_filled.then_some(Removal::Resets)
        },
    ),
    rule(
        "removal.clears",
        "it is empty unless it is configured, so removing it clears it",
        |facts, _| {
            let is_plain = has_empty_value(facts) || is_plain_value(facts);
            // After an import, a value that the server filled in must not replace the object.
            (is_plain && facts.in_update && !facts.required_in_update).then_some(Removal::Clears)
        },
    ),
    rule(
        "removal.resets",
        "removing it lets the server choose the value again",
        |_, _| Some(Removal::Resets),
    ),
];

/// Sets `decided.reset` for an optional argument, and makes the argument non-computed if removing it clears the value.
pub fn decide(facts: &Facts, decided: &mut Decided) {
    let is_optional = super::is_optional(decided.presence);
    // A generated secret must reach the state, and an empty password is not the absence of one.
    let is_server_owned = decided.sensitive
        || decided.plan == PlanRule::ChangesOnUpdate
        || facts.server_defaults == ServerDefaults::AllOptional;
    let is_unverifiable = decided.returned == Returned::Never
        && !has_empty_value(facts)
        && *facts.kind != Kind::Boolean
        && default(facts).is_none();
    // An import that finds the default must know it, or the plan would replace the object to remove it.
    let shows_default = (facts.is_observed || facts.is_always_read) && default(facts).is_some();
    let replaces_already =
        decided.replaces && decided.presence == Presence::Optional && !shows_default;
    if !is_optional
        || facts.required
        || facts.is_variant
        || facts.name.is_empty()
        || is_server_owned
        || is_unverifiable
        || replaces_already
    {
        return;
    }
    let removal = first_match(
        (REMOVAL, Removal::Keeps),
        facts,
        decided.presence,
        &mut decided.reasons,
    );
    decided.reset = match removal {
        Removal::Keeps => return,
        Removal::Default => default(facts).map(|value| Reset::To(Box::new(value))),
        // A server that never returns null may take it to mean "unchanged", so the empty string is sent.
        Removal::Clears if facts.schema.nullable && facts.is_empty_unless_set => {
            Some(Reset::To(Box::new(Literal::String(String::new()))))
        }
        _ if facts.schema.nullable => Some(Reset::Null),
        Removal::Clears if decided.presence == Presence::OptionalComputed && !decided.replaces => {
            (decided.presence, decided.plan) = (Presence::Optional, PlanRule::AsConfigured);
            Topic::retract(&[Topic::PRESENCE], &mut decided.reasons);
            Some(Reset::Empty)
        }
        Removal::Clears | Removal::Resets => Some(Reset::Server),
    };
}

/// The default, unless it is empty. So is the zero value of a Protobuf enum, such as `TIER_UNSPECIFIED`, for which the server
/// chooses a real one.
fn default(facts: &Facts) -> Option<Literal> {
    let is_empty = |tree: &Tree| {
        let json = tree.to_json();
        matches!(json.as_str(), "null" | "\"\"" | "[]" | "{}") || json.ends_with("UNSPECIFIED\"")
    };
    match &facts.schema.default {
        Some(tree) => facts
            .default
            .clone()
            .filter(|_| !is_empty(tree) && facts.kind.object().is_none()),
        None => (*facts.kind == Kind::Boolean
            && prose::defaults_to_true(&facts.schema.description))
        .then_some(Literal::Boolean(true))
        .or_else(|| {
            response_default(facts)
                .filter(|tree| !is_empty(tree))
                .and_then(|tree| literal(tree, facts.kind))
        }),
    }
}

/// The default in the response's schema, if the request takes null, which may then mean "unchanged".
fn response_default<'a>(facts: &Facts<'a>) -> Option<&'a Tree> {
    let applies = facts.schema.nullable && facts.kind.is_primitive();
    facts
        .shapes
        .read
        .as_ref()?
        .default
        .as_ref()
        .filter(|_| applies)
}

/// Owners and access control lists, to which servers add whoever creates the object.
fn grants_creator(facts: &Facts) -> bool {
    match facts.name {
        "owners" | "owner_ids" | "acl" => true,
        // A list of that name says what the object may do, and not who may use it.
        "permissions" => matches!(facts.kind, Kind::Object(members)
            if members.values().all(|one| matches!(one.kind, Kind::List(_) | Kind::Set(_)))),
        _ => false,
    }
}

/// Whether the type has a natural empty value: free text and collections.
fn has_empty_value(facts: &Facts) -> bool {
    match facts.kind {
        Kind::List(_) | Kind::Set(_) | Kind::Map(_) => true,
        Kind::String => facts.schema.values.is_empty() && server_fields::is_free_text(facts.name),
        _ => false,
    }
}

/// Whether it is a string or object that nothing suggests the server fills in.
fn is_plain_value(facts: &Facts) -> bool {
    let schema = facts.schema;
    let is_plain = match facts.kind {
        Kind::String => {
            schema.values.is_empty()
                && !facts.name.ends_with("_id")
                && !is_choice(facts.name)
                && !["uuid", "date-time"].contains(&&*schema.format)
        }
        // An import cannot distinguish the server's `{}` from a configured one.
        Kind::Json | Kind::Dynamic => false,
        // An object that a create cannot set starts with the server's defaults, and so does a `spec`.
        Kind::Object(_) if !facts.in_create || facts.name == "spec" => false,
        Kind::Object(members) => members.values().all(|one| match one.presence {
            Presence::Computed => false,
            _ if one.is(Fact::OnlyValue) => true,
            Presence::OptionalComputed => {
                one.kind == Kind::Boolean && one.reset == Some(Reset::Server)
            }
            _ => true,
        }),
        _ => false,
    };
    let has_empty_default = schema.default.is_some() && facts.kind.object().is_none();
    is_plain
        && (has_empty_default
            || facts.read_back != ReadBack::Always && !prose::has_default(&schema.description))
}

/// Names of durations, and of enums whose members the document omits. The server always has a value.
fn is_choice(name: &str) -> bool {
    name.rsplit('_')
        .next()
        .is_some_and(|noun| values::CHOICE_NOUNS.contains(&noun))
}
