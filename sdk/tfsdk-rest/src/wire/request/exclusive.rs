//! Keeps properties that exclude each other out of one body. A server may return both, as two forms of one setting, and
//! the one that is not configured would then be sent back. The same holds for an alias, while the setting changes.

use super::decision::{Decision, Phase, Transition};
use crate::declaration::{Attribute, Clear, Kind};
use crate::value::{aliases, decode_quietly, is_zero, member, pointer};
use tfsdk::Value;
use tfsdk::value::json::Json;

pub(super) fn without_rivals(mut json: Json, decision: &Decision) -> Json {
    let kind = Kind::Object(decision.attributes);
    let may_have_rivals = kind.has(Attribute::has_exclusions) || kind.has(aliases::is_alias);
    if decision.element.is_none() && may_have_rivals {
        inside(&mut json, &kind, decision.root(), decision.content().config);
    }
    json
}

fn inside(json: &mut Json, kind: &Kind, step: Transition<'_>, config: &Value) {
    match (kind, &mut *json) {
        (Kind::Object(members), Json::Object(_)) => {
            drop_rivals(json, members, step, config);
            drop_outdated_aliases(json, members, step, config);
            for one in members
                .iter()
                .filter(|one| !step.of(one.name).wanted.is_null())
            {
                if let Some(part) = json.pointer_mut(&pointer::in_request(one)) {
                    inside(part, &one.kind, step.of(one.name), member(config, one.name));
                }
            }
        }
        (Kind::Map(element), Json::Object(entries)) => {
            for (key, entry) in entries {
                inside(entry, element, step.of(key), member(config, key));
            }
        }
        (Kind::List(element) | Kind::Set(element), Json::Array(all)) => {
            let configured = step.between(step.wanted, config).elements(element);
            for ((json, step), configured) in
                all.iter_mut().zip(step.elements(element)).zip(configured)
            {
                inside(json, element, step, configured.prior);
            }
        }
        _ => {}
    }
}

/// A configured value wins, then one that is not empty. An empty value that clears a former one stays, and has no rival.
fn drop_rivals(json: &mut Json, members: &[Attribute], step: Transition<'_>, config: &Value) {
    let sent = members
        .iter()
        .filter(|one| !one.inline && !one.whole)
        .filter_map(|one| {
            let is_empty = is_zero(&decode_quietly(
                &Kind::Dynamic,
                json.pointer(&pointer::in_request(one))?,
            ));
            let is_unconfigured = member(config, one.name).is_null();
            let clears = is_empty
                && is_unconfigured
                && (!is_zero(step.of(one.name).prior) || one.clear == Clear::AlwaysNull);
            (!clears).then_some(((is_unconfigured, is_empty), one))
        });
    let mut sent = Vec::from_iter(sent);
    sent.sort_by_key(|(rank, _)| *rank);
    let mut kept = Vec::new();
    for ((is_unconfigured, _), one) in sent {
        match is_unconfigured && kept.iter().any(|other| one.excludes(other)) {
            true => pointer::remove(json, &pointer::in_request(one)),
            false => kept.push(*one),
        }
    }
}

/// Drops the unconfigured name of a setting that an update changes under its other name, or moves to that name.
fn drop_outdated_aliases(
    json: &mut Json,
    members: &[Attribute],
    step: Transition<'_>,
    config: &Value,
) {
    if step.phase != Phase::Update {
        return;
    }
    let changes = |attribute: &Attribute| step.of(attribute.name).effect(attribute).is_change();
    let is_configured = |attribute: &Attribute| !member(config, attribute.name).is_null();
    for [used, other] in aliases::pairs(members, step.prior) {
        let is_outdated = if changes(other) {
            is_configured(used) && json.pointer(&pointer::in_request(used)).is_some()
        } else {
            changes(used)
        };
        if is_outdated && !is_configured(other) {
            pointer::remove(json, &pointer::in_request(other));
        }
    }
}
