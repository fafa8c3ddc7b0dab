//! Fills the fields that formats 1 to 4 lack. Those stored what a provider does in reasons and in the fields of other
//! things. The reasons stay, as explanations.
//!
//! | Up to format 4 | Field |
//! | --- | --- |
//! | `always` of a `GET` under `then` | `role: {read: […]}` |
//! | `mapping.sets: {"then":0,"sets":…}` | `role: {switch: {sets: …}}` of that request |
//! | `update.max_properties: 3` | `writes: {max_properties: 3}` |
//! | `sent.back: an update sends …` | `handling: {sent_back: true}` |
//! | `mapping.expression: update.to: {a: .b}` | `jq: {update.to: "{a: .b}"}` |

use super::{
    Attribute, AttributeMap, Attributes, Body, Expression, Expressions, KeptBy, Kind, Method, Poll,
    Provider, Reason, Resource, Strictness, Switch, Switched, Then, ThenRole, WireForm,
    set_of_element,
};
use serde::Deserialize;
use std::collections::BTreeMap;

/// The last format that needs this.
pub const VERSION: u64 = 4;

/// Shared objects are not linked yet.
pub fn migrate(model: &mut Provider) -> Result<(), String> {
    for (name, resource) in &mut model.resources {
        for then in &mut resource.operations.then {
            assign_role(then, &resource.attributes);
        }
        assign_switches(name, resource)?;
        assign_writes(resource);
        resource.refreshes_from_list |= has(&resource.reasons, "refresh.mapping");
        resource.polls.extend(polls(&resource.reasons));
        resource.jq.extend(expressions(&resource.reasons));
        migrate_object(&mut resource.attributes);
    }
    for source in model.data_sources.values_mut() {
        source.arguments.values_mut().for_each(migrate_attribute);
        source.jq.extend(expressions(&source.reasons));
        migrate_object(&mut source.attributes);
    }
    for action in model.actions.values_mut() {
        action.polls.extend(polls(&action.reasons));
        action.jq.extend(expressions(&action.reasons));
        migrate_object(&mut action.arguments);
    }
    for ephemeral in model.ephemeral.values_mut() {
        ephemeral.jq.extend(expressions(&ephemeral.reasons));
        migrate_object(&mut ephemeral.attributes);
    }
    model.objects.values_mut().for_each(migrate_object);
    Ok(())
}

/// The explanations of the reasons with this rule.
fn texts<'a>(reasons: &'a [Reason], rule: &'a str) -> impl Iterator<Item = &'a str> {
    let own = reasons.iter().filter(move |one| one.rule == rule);
    own.map(|one| one.because.as_str())
}

fn has(reasons: &[Reason], rule: &str) -> bool {
    texts(reasons, rule).next().is_some()
}

fn assign_role(then: &mut Then, attributes: &AttributeMap) {
    let call = &then.call;
    let may_read = match call.method {
        Method::Get => true,
        Method::Post => !call.sends_object() && !matches!(call.body, Body::Only(_)),
        _ => false,
    };
    // `{audit.added}` may also be the member of an object.
    let is_collection = |name: &str| {
        let attribute = attributes.get(name);
        attribute.is_some_and(|one| matches!(one.kind, Kind::List(_) | Kind::Set(_)))
    };
    let edits_set = call.inputs().filter_map(set_of_element).any(is_collection);
    if may_read && !call.always.is_empty() {
        then.role = ThenRole::Read(std::mem::take(&mut then.call.always));
    } else if edits_set || then.edited_object().is_some() {
        then.role = ThenRole::Member;
    }
}

fn assign_switches(name: &str, resource: &mut Resource) -> Result<(), String> {
    #[derive(Deserialize)]
    struct Indexed {
        then: usize,
        sets: BTreeMap<String, Switched>,
        #[serde(default)]
        requires: BTreeMap<String, Vec<Switched>>,
    }
    for text in texts(&resource.reasons, "mapping.sets") {
        let Ok(Indexed {
            then,
            sets,
            requires,
        }) = serde_json::from_str(text)
        else {
            continue;
        };
        let Some(request) = resource.operations.then.get_mut(then) else {
            return Err(format!(
                "a `sets` of `{name}` belongs to a request that does not exist"
            ));
        };
        request.role = ThenRole::Switch(Switch { sets, requires });
    }
    Ok(())
}

fn assign_writes(
    Resource {
        writes, reasons, ..
    }: &mut Resource,
) {
    writes.exact |= has(reasons, "writes.exact");
    writes.keeps_omitted |= has(reasons, "update.keeps_omitted");
    if let Some(limit) = texts(reasons, "update.max_properties").find_map(|text| text.parse().ok())
    {
        writes.max_properties = Some(limit);
    }
    if let Some(reason) = reasons.iter().find(|one| one.rule == "update.read_only") {
        writes.read_only = reason.names().map(str::to_owned).collect();
    }
}

fn polls(reasons: &[Reason]) -> impl Iterator<Item = Poll> {
    texts(reasons, "wait.poll").filter_map(|text| serde_json::from_str(text).ok())
}

fn expressions(reasons: &[Reason]) -> Expressions {
    let all = texts(reasons, "mapping.expression").filter_map(|text| text.split_once(": "));
    all.map(|(key, source)| (key.to_owned(), source.to_owned()))
        .collect()
}

fn migrate_object(attributes: &mut Attributes) {
    if attributes.shared().is_none() {
        attributes.values_mut().for_each(migrate_attribute);
    }
}

fn migrate_attribute(attribute: &mut Attribute) {
    let handling = &mut attribute.handling;
    for reason in &attribute.reasons {
        match reason.rule.as_str() {
            "identity.key" => handling.identifies = true,
            "returned.maybe" => handling.maybe_returned = true,
            "sent.back" => handling.sent_back = true,
            "plan.survives_renames" => handling.survives_renames = true,
            "removal.keeps_imported" => handling.keeps_imported = true,
            "removal.follow_up" => handling.reset_by_follow_up = true,
            "provider.optional_parameter" => handling.optional_default = true,
            "equality.exact" => handling.strictness = Strictness::Exact,
            "equality.similar" => handling.strictness = Strictness::Similar,
            "sent.kept_by_omission" => handling.kept_by = Some(KeptBy::Omission),
            "sent.kept_by_mask" => handling.kept_by = Some(KeptBy::Mask),
            _ => {}
        }
    }
    let [read_as, sent_as] = ["mapping.read_as", "mapping.sent_as"].map(|rule| {
        let text = texts(&attribute.reasons, rule).last()?;
        WireForm::try_from(text.to_owned()).ok()
    });
    if read_as.is_some() || sent_as.is_some() {
        let conversions = attribute.conversions.get_or_insert_default();
        (conversions.read_as, conversions.sent_as) = (read_as, sent_as);
    }
    for Expression { key, source } in Expression::all(&expressions(&attribute.reasons)) {
        attribute.set_expression(key.direction, source);
    }
    if let Some(members) = attribute.kind.object_mut() {
        migrate_object(members);
    }
}
