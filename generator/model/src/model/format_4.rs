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
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;

/// The last format that needs this.
pub const VERSION: u64 = 4;

/// Shared objects are not linked yet. Fails for a damaged reason, since the provider would do something else without it.
pub fn migrate(model: &mut Provider) -> Result<(), String> {
    for (name, resource) in &mut model.resources {
        within(name, migrate_resource(resource))?;
    }
    for (name, source) in &mut model.data_sources {
        source
            .jq
            .extend(within(name, expressions(&source.reasons))?);
        within(
            name,
            source
                .arguments
                .values_mut()
                .try_for_each(migrate_attribute),
        )?;
        within(name, migrate_object(&mut source.attributes))?;
    }
    for (name, action) in &mut model.actions {
        action.polls.extend(within(name, polls(&action.reasons))?);
        action
            .jq
            .extend(within(name, expressions(&action.reasons))?);
        within(name, migrate_object(&mut action.arguments))?;
    }
    for (name, ephemeral) in &mut model.ephemeral {
        ephemeral
            .jq
            .extend(within(name, expressions(&ephemeral.reasons))?);
        within(name, migrate_object(&mut ephemeral.attributes))?;
    }
    for (name, object) in &mut model.objects {
        within(name, migrate_object(object))?;
    }
    Ok(())
}

/// The rule of a reason whose text no release has written.
struct Damaged(&'static str);

fn within<T>(name: &str, result: Result<T, Damaged>) -> Result<T, String> {
    result.map_err(|Damaged(rule)| format!("the reason `{rule}` of `{name}` is damaged"))
}

fn migrate_resource(resource: &mut Resource) -> Result<(), Damaged> {
    for then in &mut resource.operations.then {
        assign_role(then, &resource.attributes);
    }
    assign_switches(resource)?;
    assign_writes(resource)?;
    resource.refreshes_from_list |= has(&resource.reasons, "refresh.mapping");
    resource.polls.extend(polls(&resource.reasons)?);
    resource.jq.extend(expressions(&resource.reasons)?);
    migrate_object(&mut resource.attributes)
}

/// The data of the reasons with this rule.
fn parsed<T>(
    reasons: &[Reason],
    rule: &'static str,
    parse: impl Fn(&str) -> Option<T>,
) -> Result<Vec<T>, Damaged> {
    let all = texts(reasons, rule).map(|text| parse(text).ok_or(Damaged(rule)));
    all.collect()
}

fn from_json<T: DeserializeOwned>(text: &str) -> Option<T> {
    serde_json::from_str(text).ok()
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

fn assign_switches(resource: &mut Resource) -> Result<(), Damaged> {
    const RULE: &str = "mapping.sets";
    #[derive(Deserialize)]
    struct Indexed {
        then: usize,
        sets: BTreeMap<String, Switched>,
        #[serde(default)]
        requires: BTreeMap<String, Vec<Switched>>,
    }
    for Indexed {
        then,
        sets,
        requires,
    } in parsed(&resource.reasons, RULE, from_json)?
    {
        let request = resource
            .operations
            .then
            .get_mut(then)
            .ok_or(Damaged(RULE))?;
        request.role = ThenRole::Switch(Switch { sets, requires });
    }
    Ok(())
}

fn assign_writes(
    Resource {
        writes, reasons, ..
    }: &mut Resource,
) -> Result<(), Damaged> {
    if has(reasons, "writes.exact") {
        writes.exact = Some(true);
    }
    writes.keeps_omitted |= has(reasons, "update.keeps_omitted");
    if let Some(limit) = parsed(reasons, "update.max_properties", |text| text.parse().ok())?.first()
    {
        writes.max_properties = Some(*limit);
    }
    if let Some(reason) = reasons.iter().find(|one| one.rule == "update.read_only") {
        writes.read_only = reason.names().map(str::to_owned).collect();
    }
    Ok(())
}

fn polls(reasons: &[Reason]) -> Result<Vec<Poll>, Damaged> {
    parsed(reasons, "wait.poll", from_json)
}

fn expressions(reasons: &[Reason]) -> Result<Expressions, Damaged> {
    let all = parsed(reasons, "mapping.expression", |text| {
        let (key, source) = text.split_once(": ")?;
        Some((key.to_owned(), source.to_owned()))
    });
    Ok(all?.into_iter().collect())
}

fn migrate_object(attributes: &mut Attributes) -> Result<(), Damaged> {
    if attributes.shared().is_some() {
        return Ok(());
    }
    attributes.values_mut().try_for_each(migrate_attribute)
}

fn migrate_attribute(attribute: &mut Attribute) -> Result<(), Damaged> {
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
    let wire_form = |text: &str| WireForm::try_from(text.to_owned()).ok();
    let read_as = parsed(&attribute.reasons, "mapping.read_as", wire_form)?.pop();
    let sent_as = parsed(&attribute.reasons, "mapping.sent_as", wire_form)?.pop();
    if read_as.is_some() || sent_as.is_some() {
        let conversions = attribute.conversions.get_or_insert_default();
        (conversions.read_as, conversions.sent_as) = (read_as, sent_as);
    }
    for Expression { key, source } in Expression::all(&expressions(&attribute.reasons)?) {
        attribute.set_expression(key.direction, source);
    }
    attribute.kind.object_mut().map_or(Ok(()), migrate_object)
}
