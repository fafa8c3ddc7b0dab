//! Builds `gen explain` for one attribute: the rules that shaped it, and the mapping lines that override them.
//!
//! The rule names that are written here only describe a result. The rules are the tables in `lower::attribute::presence`,
//! and `naming::attribute` for the name.

use super::{Decision, Explanation, Location, key_at, origin, resource};
use crate::mapping::AttributeMapping;
use crate::model::data::MappedByRule;
use crate::model::{Attribute, Equality, Fact, Kind, PlanRule, Presence, Reason, Sent, Topic};
use crate::report::Analysis;
use crate::report::entity::{Entity, Member, Mode};
use crate::report::summary::Summary;
use std::collections::BTreeMap;

/// Explains `member`, the last attribute in `chain`, which leads to it from the top level of `entity`.
pub fn explain(
    analysis: &Analysis,
    entity: &Entity<'_>,
    chain: &[Member<'_>],
    member: Member<'_>,
) -> Explanation {
    let attribute = member.attribute;
    let entry = resource::entry(analysis, entity);
    let mut known = chain.to_vec();
    // A list data source may name a property differently from its resource, or have one that the resource lacks.
    let counterpart = entry
        .resource
        .filter(|resource| !resource.attributes.contains_key(chain[0].name))
        .map(|resource| {
            resource
                .attributes
                .iter()
                .find(|(_, one)| one.wire == chain[0].attribute.wire)
        });
    if let Some(Some((name, _))) = counterpart {
        known[0].name = name;
    }
    let key = key(entry.attributes, &known);
    let config = entry.attributes.and_then(|entries| entries.get(&key));
    let managed = entity.mode == Mode::Resource;
    let mut decisions = vec![Decision {
        document: origin::of(analysis, entity, chain),
        mapping: config
            .and_then(|one| key_at(analysis, &one.position, &["rename", "rename_from", "from"])),
        ..Decision::new(
            "name.wire",
            &format!("its API name is `{}`", attribute.wire),
        )
    }];
    let of_lifecycle = |reason: &&Reason| {
        ["presence", "plan", "replace", "sent", "clear", "removal"].contains(&topic(&reason.rule))
    };
    let removal = create_only_removal(chain, attribute).filter(|_| managed);
    let reasons = attribute
        .reasons
        .iter()
        .filter(|reason| !(member.is_result && of_lifecycle(reason)))
        .filter(|reason| !is_overruled(reason, attribute))
        .filter(|reason| removal.is_none() || !reason.is_about(Topic::REMOVAL));
    decisions.extend(reasons.map(|reason| decision(analysis, reason, config)));
    decisions.extend(removal);
    if managed
        && attribute.presence != Presence::Computed
        && !chain.iter().any(|member| member.attribute.replaces)
        && attribute.replaces_when.is_empty()
    {
        decisions.push(Decision::new("replace.never", "it is updated in place"));
    }
    let calls = entity.calls.iter();
    let in_path = calls
        .flat_map(|(_, call)| call.path_parameters.values())
        .chain(entry.resource.iter().flat_map(|resource| &resource.import))
        .any(|name| name == chain[0].name);
    if managed && in_path && attribute.replaces {
        decisions.push(Decision::new(
            "replace.path",
            "a different value identifies a different object",
        ));
    }
    if attribute.kind.is_text() && !chain.iter().any(|member| member.attribute.sensitive) {
        decisions.push(Decision::new("sensitive.unmarked", "plans show its value"));
    }
    let address: Vec<&str> = chain.iter().map(|member| member.name).collect();
    if let Some(mut decision) =
        super::reference::decision(analysis, entity, &address.join("."), attribute)
    {
        let own = analysis
            .mapping
            .resources
            .get(analysis.model.entry_of(entity.name));
        let stated = own.and_then(|own| own.references.get(&key));
        decision.mapping = stated.map(|stated| Location::at(&stated.position, ""));
        decisions.push(decision);
    }
    for decision in decisions
        .iter_mut()
        .filter(|_| !matches!(counterpart, Some(None)))
    {
        let settings = settings(&decision.rule, attribute, managed, in_path);
        decision.change = settings
            .iter()
            .map(|setting| format!("attributes: {{{key}: {{{setting}}}}}"))
            .collect();
        let of_resource = match topic(&decision.rule) {
            "replace" if managed && decision.rule == "replace.create_only" => {
                Some("then: [{when: update, call: OPERATION}]")
            }
            "identity" if managed => Some("id: ATTRIBUTE"),
            "together" if managed => Some("relations: [{exactly_one: [ATTRIBUTE, ATTRIBUTE]}]"),
            _ => None,
        };
        decision.change.extend(of_resource.map(str::to_owned));
        if managed && !in_path && attribute.kind.is_primitive() {
            decision
                .change
                .extend(switch_lines(&decision.rule, &key, attribute));
        }
    }
    let names: Vec<_> = chain.iter().map(|member| member.name).collect();
    Explanation {
        subject: format!("{}.{}", entity.address(), names.join(".")),
        summary: Summary::of(member).words(),
        under: entry.under,
        beside: entry.beside,
        decisions,
        attributes: member.members().into_iter().map(Summary::of).collect(),
    }
}

/// The lines for a value that operations of its own change, beside the `rule` that keeps it from being updated.
fn switch_lines(rule: &str, key: &str, attribute: &Attribute) -> Option<String> {
    let entry = |value: &str| format!("{{call: OPERATION, sets: {{{key}: {value}}}}}");
    let sent = entry(&format!("\"{{{key}}}\""));
    let entries = match (rule, attribute.presence) {
        ("replace.create_only", Presence::Required) => sent,
        ("replace.create_only", _) => format!("{sent}, {}", entry("null")),
        ("presence.answer_only", Presence::Computed) => entry("VALUE"),
        _ => return None,
    };
    Some(format!("then: [{entries}]"))
}

/// Whether the reason is that of a computed attribute, which a later rule has made an argument. The mapping's own reason
/// already states what it overrides.
fn is_overruled(reason: &Reason, attribute: &Attribute) -> bool {
    let is_of_computed = reason.rule == "presence.answer_only" || reason.is_about(Topic::PLAN);
    is_of_computed && attribute.presence == Presence::Required && !attribute.is_mapped()
}

/// What removing an optional create-only argument does. No update can reset it, whatever its reasons say.
fn create_only_removal(chain: &[Member<'_>], attribute: &Attribute) -> Option<Decision> {
    let is_reset = chain.len() == 1 && attribute.effective_reset().is_some();
    let (rule, because) = match attribute.presence {
        _ if attribute.write_only || !chain.iter().any(|one| one.attribute.replaces) => {
            return None;
        }
        Presence::Optional => ("removal.replaces", "removing it replaces the object"),
        Presence::OptionalComputed if is_reset || attribute.default.is_some() => (
            "removal.replaces",
            "removing it replaces the object, unless it has its default",
        ),
        Presence::OptionalComputed => (
            "removal.stays",
            "it is create-only, so the value stays when it is removed, and the plan warns",
        ),
        _ => return None,
    };
    Some(Decision::new(rule, because))
}

fn topic(rule: &str) -> &str {
    rule.split('.').next().unwrap_or(rule)
}

fn decision(analysis: &Analysis, reason: &Reason, config: Option<&AttributeMapping>) -> Decision {
    let mut decision = Decision::new(&reason.rule, &reason.because);
    if let Some(MappedByRule { selector, .. }) = reason.get() {
        let mut rules = analysis.mapping.rules.iter();
        let rule = rules.rfind(|rule| rule.selector == selector);
        decision.mapping = rule.map(|rule| Location::at(&rule.position, ""));
    } else if let Some(config) = config.filter(|_| reason.is_mapped()) {
        decision.mapping = Some(Location::at(&config.position, ""));
        let file = analysis.api.sources.file(config.position.file);
        if let Some(node) = file
            .at(&config.position.pointer)
            .filter(|_| reason.is(Fact::MappedEntry))
        {
            let keys: Vec<_> = node
                .members()
                .iter()
                .map(|(key, _)| format!("`{key}`"))
                .collect();
            decision.because = format!(
                "the mapping sets {}, which overrides the above",
                keys.join(", ")
            );
        }
    } else if reason.rule == "provider.parameter" {
        decision.mapping = key_at(
            analysis,
            &analysis.mapping.provider.position,
            &["parameters"],
        );
    }
    decision
}

/// The mapping addresses attributes by the names that they have without `rename`.
fn key(entries: Option<&BTreeMap<String, AttributeMapping>>, chain: &[Member<'_>]) -> String {
    chain.iter().fold(String::new(), |above, member| {
        let renamed = entries.into_iter().flatten().find(|(key, entry)| {
            let parent = key.rsplit_once('.').map_or("", |(parent, _)| parent);
            parent == above && entry.rename.as_deref() == Some(member.name)
        });
        match renamed {
            Some((key, _)) => key.clone(),
            None if above.is_empty() => member.name.to_owned(),
            None => format!("{above}.{}", member.name),
        }
    })
}

/// The settings of the attribute's mapping entry that would override `rule`.
fn settings(
    rule: &str,
    attribute: &Attribute,
    managed: bool,
    in_path: bool,
) -> &'static [&'static str] {
    match topic(rule) {
        "name" if in_path => &["rename: NAME"],
        "name" => &["rename: NAME", "ignore: true"],
        "sensitive" if !attribute.sensitive => &["sensitive: true"],
        "sensitive"
            if managed && !attribute.write_only && attribute.presence != Presence::Computed =>
        {
            &["sensitive: false", "write_only: true"]
        }
        "sensitive" => &["sensitive: false"],
        "kind" if rule == Fact::DocumentedNames.rule() => &["as: {NAME: NUMBER}"],
        "kind" if rule == Fact::NamedValues.rule() => match attribute.kind {
            Kind::List(_) => &["type: list(integer)"],
            Kind::Set(_) => &["type: set(integer)"],
            Kind::Map(_) => &["type: map(integer)"],
            _ => &["type: integer"],
        },
        "kind" if attribute.kind == Kind::Json => &["type: dynamic"],
        "kind" => &["type: json"],
        "reference" if rule == "reference.none" => &["reference: RESOURCE"],
        "reference" => &["reference: RESOURCE", "reference: false"],
        "presence" if !managed && attribute.presence == Presence::Required => &["optional: true"],
        "presence" if !managed => &["required: true"],
        _ if !managed => &[],
        "presence" | "parameter" => match attribute.presence {
            Presence::Required => &["optional: true", "default: VALUE"],
            Presence::Optional => &["required: true", "default: server"],
            Presence::OptionalComputed => &["required: true", "optional: true", "default: VALUE"],
            Presence::Computed => &["default: server"],
            Presence::Constant => &["const: VALUE"],
        },
        "default" => &["default: VALUE"],
        "plan" if attribute.plan == PlanRule::KeepsPriorValue => &["volatile: true"],
        "plan" if attribute.plan == PlanRule::ChangesOnUpdate => {
            &["stable: true", "volatile: {with: ARGUMENT}"]
        }
        "replace" | "sent"
            if attribute.replaces
                && (in_path || matches!(attribute.sent, Sent::OnCreate | Sent::Never)) =>
        {
            &[]
        }
        "replace" | "sent" if attribute.replaces => &["replace: false"],
        "replace" | "sent" => &["replace: true"],
        "returned" => &["read: always"],
        "removal" if rule == "removal.stays" => &["optional: true"],
        "removal" if rule == "removal.replaces" => &["default: server"],
        "removal"
            if matches!(
                attribute.kind,
                Kind::String | Kind::List(_) | Kind::Set(_) | Kind::Map(_)
            ) =>
        {
            &["default: server", "clear: send_null", "clear: send_empty"]
        }
        "removal" => &["default: server", "clear: send_null"],
        "clear" => &["clear: send_empty", "clear: omit"],
        "equality" | "format" if attribute.equality != Equality::Exact => &["equal: exact"],
        "collection"
            if matches!(attribute.kind, Kind::List(_)) && attribute.equality == Equality::Exact =>
        {
            &["order: ignore"]
        }
        "collection" => &["order: keep"],
        _ => &[],
    }
}
