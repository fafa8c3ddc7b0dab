//! Decides whether an attribute is required, optional or computed, and how it is planned, sent, read back and hidden.
//!
//! Generated providers most often go wrong here, so each decision is a table of rules. The first rule that matches
//! decides, and its name is recorded in the model as the reason.

mod described_secrets;
mod facts;
mod removal;

use super::scope::Updatable;
use crate::infer::{self, prose, server_fields};
use crate::lower::field::secrets;
use crate::lower::field::usage::ReadBack;
use crate::mapping::ServerDefaults;
use crate::model::{Attribute, Clear, Fact, Kind, PlanRule, Presence, Reason, Returned, Sent};
use crate::openapi::Schema;

pub use facts::{Decided, Facts};

/// One row of a decision table. `gives` returns the decision if the rule matches.
struct Rule<T> {
    name: &'static str,
    /// The explanation to record. Empty where it would add nothing to the decision.
    because: &'static str,
    gives: fn(&Facts, Presence) -> Option<T>,
}

const fn rule<T>(
    name: &'static str,
    because: &'static str,
    gives: fn(&Facts, Presence) -> Option<T>,
) -> Rule<T> {
    Rule {
        name,
        because,
        gives,
    }
}

const PRESENCE: &[Rule<Presence>] = &[
    rule(
        "presence.shown_once",
        "only the create response has it, so Terraform keeps that value",
        |facts, _| (facts.read_back == ReadBack::Once).then_some(Presence::Computed),
    ),
    rule(
        "presence.answer_only",
        "no request accepts it",
        |facts, _| (!facts.in_create && !facts.in_update).then_some(Presence::Computed),
    ),
    rule(
        "presence.form",
        "another variant may be set instead",
        |facts, _| facts.is_variant.then_some(Presence::Optional),
    ),
    rule(
        "presence.constant",
        "requests require it, and only one value is allowed",
        |facts, _| (facts.required && is_constant(facts.schema)).then_some(Presence::Constant),
    ),
    rule(
        "presence.required_default",
        "requests require it, and the document specifies a default",
        |facts, _| {
            (facts.required && facts.default.is_some()).then_some(Presence::OptionalComputed)
        },
    ),
    rule(
        "presence.required",
        "the create request requires it",
        |facts, _| (facts.required && !facts.schema.nullable).then_some(Presence::Required),
    ),
    rule(
        "presence.request_only",
        "it is optional in requests and never returned",
        |facts, _| (!facts.read_back.detects_drift()).then_some(Presence::Optional),
    ),
    rule(
        Fact::ServerDefault.rule(),
        "the document specifies a default, which the server fills in",
        |facts, _| (facts.schema.default.is_some()).then_some(Presence::OptionalComputed),
    ),
    rule(
        "presence.all_optional",
        "the mapping specifies that the server fills in optional attributes",
        |facts, _| {
            let all = facts.server_defaults == ServerDefaults::AllOptional;
            all.then_some(Presence::OptionalComputed)
        },
    ),
    rule(
        "presence.derived",
        "it is optional in requests, and responses mark it read-only",
        |facts, _| facts.is_derived.then_some(Presence::OptionalComputed),
    ),
    rule(
        "presence.nullable",
        "it is optional in requests, and null means unset",
        |facts, _| {
            (facts.schema.nullable && facts.read_back != ReadBack::Always)
                .then_some(Presence::Optional)
        },
    ),
    rule(
        "presence.no_server_default",
        "the mapping specifies that the server fills in no defaults",
        |facts, _| {
            let never = facts.server_defaults == ServerDefaults::Never;
            never.then_some(Presence::Optional)
        },
    ),
    rule(
        "presence.optional_in_answer",
        "it is optional in requests, and responses return the server's value if it is omitted",
        |_, _| Some(Presence::OptionalComputed),
    ),
];

/// What is known of a computed value before apply.
const PLAN: &[Rule<PlanRule>] = &[
    rule("plan.configured", "", |_, presence| {
        let decided = [Presence::Required, Presence::Optional, Presence::Constant];
        decided
            .contains(&presence)
            .then_some(PlanRule::AsConfigured)
    }),
    rule("plan.default_sent", "", |facts, _| {
        facts.required.then_some(PlanRule::KeepsPriorValue)
    }),
    rule(
        "plan.touched_name",
        "servers set properties of this name on every update, although requests list it",
        |facts, presence| {
            let chosen = presence == Presence::OptionalComputed;
            let is_lock_version = server_fields::is_lock_version(facts.name)
                || facts.name == "version" && *facts.kind == Kind::Integer;
            let touched = facts.updatable == Updatable::Yes
                && (server_fields::is_touched(facts.name, facts.schema, facts.kind)
                    || is_lock_version);
            (chosen && touched).then_some(PlanRule::ChangesOnUpdate)
        },
    ),
    rule("plan.server_keeps", "", |_, presence| {
        (presence == Presence::OptionalComputed).then_some(PlanRule::KeepsPriorValue)
    }),
    rule("plan.shown_once", "", |facts, _| {
        (facts.read_back == ReadBack::Once).then_some(PlanRule::KeepsPriorValue)
    }),
    rule(
        "plan.never_updated",
        "the object is never updated",
        |facts, _| (facts.updatable == Updatable::No).then_some(PlanRule::KeepsPriorValue),
    ),
    rule(
        "plan.stable_name",
        "servers set properties of this name only once",
        |facts, _| {
            // The runtime keeps a link to the object itself, whatever its name.
            let is_free_form = matches!(facts.kind, Kind::Json | Kind::Dynamic | Kind::Map(_));
            let is_volatile = facts.name == "url" || is_free_form;
            (server_fields::is_stable(facts.name) && !is_volatile)
                .then_some(PlanRule::KeepsPriorValue)
        },
    ),
    rule(
        "plan.immutable",
        "its description says that it never changes",
        |facts, _| {
            let is_string_or_integer = matches!(facts.kind, Kind::String | Kind::Integer);
            (is_string_or_integer && prose::is_immutable(&facts.schema.description))
                .then_some(PlanRule::KeepsPriorValue)
        },
    ),
    rule(
        "plan.volatile",
        "an update of the object may change it",
        |_, _| Some(PlanRule::ChangesOnUpdate),
    ),
];

const REPLACES: &[Rule<bool>] = &[
    rule("replace.nobody_sets_it", "", |_, presence| {
        (!presence.is_argument()).then_some(false)
    }),
    rule(
        "replace.create_only",
        "the create request accepts it, and the update request does not",
        |facts, _| (facts.in_create && !facts.in_update).then_some(true),
    ),
    rule(
        "replace.extension",
        "a vendor extension marks it as immutable",
        |facts, _| (facts.in_create && facts.schema.create_only).then_some(true),
    ),
];

/// Which requests send the attribute.
const SENT: &[Rule<Sent>] = &[
    rule(
        Fact::SentOnCreate.rule(),
        "only the create request accepts it",
        |facts, _| {
            let only = facts.in_create && !facts.in_update && facts.updatable == Updatable::Yes;
            only.then_some(Sent::OnCreate)
        },
    ),
    rule(
        Fact::SentOnUpdate.rule(),
        "only the update request accepts it, so an update follows the create",
        |facts, _| (!facts.in_create && facts.in_update).then_some(Sent::OnUpdate),
    ),
];

/// How a null value is sent.
const CLEAR: &[Rule<Clear>] = &[rule(
    "clear.required_nullable",
    "it is required but nullable, and a required Terraform attribute cannot be null",
    |facts, _| {
        let null = facts.required && facts.schema.nullable && facts.default.is_none();
        null.then_some(Clear::AlwaysNull)
    },
)];

/// Whether the value in responses is used.
const RETURNED: &[Rule<Returned>] = &[
    rule(
        "kind.disagrees",
        "its type differs between requests and responses",
        |facts, _| (facts.read_back == ReadBack::OtherType).then_some(Returned::Never),
    ),
    rule(
        "returned.masked",
        "responses mask it, so the configured value is kept",
        |facts, presence| {
            (facts.masked && presence != Presence::Computed).then_some(Returned::Never)
        },
    ),
    // The presence rule has already recorded the reason.
    rule("returned.never", "", |facts, _| {
        (!facts.read_back.detects_drift()).then_some(Returned::Never)
    }),
];

const SENSITIVE: &[Rule<bool>] = &[
    rule("sensitive.no_secret", "", |facts, _| {
        // A boolean is not worth hiding.
        matches!(facts.kind, Kind::Boolean).then_some(false)
    }),
    rule(
        "sensitive.format",
        "the document marks it as a password",
        |facts, _| (facts.schema.format == "password").then_some(true),
    ),
    rule(
        Fact::HiddenAsWriteOnly.rule(),
        "the document marks it as write-only",
        |facts, _| {
            let hides = secrets::hides_write_only(facts.name, facts.schema, facts.kind);
            (facts.schema.write_only && hides).then_some(true)
        },
    ),
    rule(
        "sensitive.name",
        "its name suggests a secret",
        |facts, _| secrets::is_certain(facts.name, facts.schema, facts.kind).then_some(true),
    ),
    rule(
        Fact::HoldsSecret.rule(),
        "its value contains a secret",
        |facts, _| facts.holds_secret.then_some(true),
    ),
    rule(
        "sensitive.shown_once",
        "a key that is returned only once is a secret",
        |facts, _| {
            let called = ["key", "value"].contains(&facts.name);
            (facts.read_back == ReadBack::Once && called && facts.kind.is_text()).then_some(true)
        },
    ),
];

/// Applies all tables to one property. Default decisions record no reason.
pub fn decide(facts: &Facts) -> Decided {
    let mut reasons = Vec::new();
    let facts = &without_public_secret(facts, &mut reasons);
    let presence = first_match(
        (PRESENCE, Presence::OptionalComputed),
        facts,
        Presence::Optional,
        &mut reasons,
    );
    let replaces = first_match((REPLACES, false), facts, presence, &mut reasons);
    let plan = first_match(
        (PLAN, PlanRule::ChangesOnUpdate),
        facts,
        presence,
        &mut reasons,
    );
    let sent = first_match((SENT, Sent::Always), facts, presence, &mut reasons);
    let clear = first_match((CLEAR, Clear::ByBody), facts, presence, &mut reasons);
    let returned = first_match((RETURNED, Returned::Always), facts, presence, &mut reasons);
    let sensitive = first_match((SENSITIVE, false), facts, presence, &mut reasons);
    if replaces && sent == Sent::OnCreate {
        // The reason for the replacement says the same.
        reasons.retain(|reason| !reason.is(Fact::SentOnCreate));
    }
    let mut decided = Decided {
        reset: None,
        presence,
        plan,
        replaces,
        sent,
        clear,
        returned,
        sensitive,
        // The request requires the property, so the provider sends the documented default.
        default: facts
            .default
            .clone()
            .filter(|_| facts.required && presence == Presence::OptionalComputed),
        reasons,
    };
    if !facts.is_parameter {
        removal::decide(facts, &mut decided);
    }
    described_secrets::hide(facts, &mut decided);
    follow_derived(facts, &mut decided);
    follow_observed(facts, &mut decided);
    decided
}

/// Reads the members of a value with `read: always`. A server may return a secret as a hash, so that needs its own key.
fn follow_observed(facts: &Facts, decided: &mut Decided) {
    let is_withheld = decided.sensitive || facts.schema.write_only;
    if facts.is_observed && facts.read_back == ReadBack::Never && !is_withheld {
        decided.returned = Returned::Always;
        let because = "the mapping always reads a value that contains it";
        decided
            .reasons
            .push(infer::reason("returned.observed", because));
    }
}

/// An update may change a derived value that is not configured. This comes last, because removal decides whether
/// the attribute is computed at all.
fn follow_derived(facts: &Facts, decided: &mut Decided) {
    let is_open = decided.presence == Presence::OptionalComputed
        && decided.plan == PlanRule::KeepsPriorValue
        && !decided.replaces
        && !facts.required_in_update
        && facts.schema.default.is_none();
    if facts.is_derived && is_open && !server_fields::is_stable(facts.name) {
        decided.plan = PlanRule::ChangesOnUpdate;
        let because = "responses mark it read-only, so an update may derive it again";
        decided.reasons.push(infer::reason("plan.derived", because));
    }
}

/// Drops the documented default of a secret: it is public, so the user must choose a value.
fn without_public_secret<'a>(facts: &Facts<'a>, reasons: &mut Vec<Reason>) -> Facts<'a> {
    let secret = facts.default.is_some()
        && first_match(
            (SENSITIVE, false),
            facts,
            Presence::Optional,
            &mut Vec::new(),
        );
    let mut facts = facts.clone();
    if secret && facts.default.take().is_some() {
        reasons.push(infer::reason(
            "default.public",
            "it is a secret, so its documented default is ignored",
        ));
    }
    facts
}

/// The decision of the first matching rule of `table`, or else `otherwise`.
fn first_match<T: Copy>(
    (table, otherwise): (&[Rule<T>], T),
    facts: &Facts,
    presence: Presence,
    reasons: &mut Vec<Reason>,
) -> T {
    let mut matches = table
        .iter()
        .filter_map(|rule| Some((rule, (rule.gives)(facts, presence)?)));
    let Some((rule, decision)) = matches.next() else {
        return otherwise;
    };
    if !rule.because.is_empty() {
        reasons.push(infer::reason(rule.name, rule.because.to_owned()));
    }
    decision
}

pub fn is_optional(presence: Presence) -> bool {
    matches!(presence, Presence::Optional | Presence::OptionalComputed)
}

pub fn may_be_computed(presence: Presence) -> bool {
    matches!(presence, Presence::Computed | Presence::OptionalComputed)
}

fn is_constant(schema: &Schema) -> bool {
    let one = schema.values.len() == 1 && !schema.nullable;
    (one || schema.only_null) && !schema.extensions.contains_key("x-extensible-enum")
}

/// Keeps the prior value in plans (`UseStateForUnknown`), also for the computed members of a computed object.
pub fn keep_prior(attribute: &mut Attribute) {
    attribute.plan = PlanRule::KeepsPriorValue;
    if let (Presence::Computed, Kind::Object(members)) = (attribute.presence, &mut attribute.kind) {
        let computed = members
            .values_mut()
            .filter(|one| one.presence == Presence::Computed);
        computed.for_each(keep_prior);
    }
}

/// Applies the mapping's `volatile: false`.
pub fn keep_as_mapped(attribute: &mut Attribute) {
    keep_prior(attribute);
    if may_be_computed(attribute.presence) && attribute.kind == Kind::String {
        let because = "it stays even if it resembles a name that changes";
        attribute.handling.survives_renames = true;
        attribute
            .reasons
            .push(infer::reason("plan.survives_renames", because));
    }
}
#[cfg(test)]
mod tests;
