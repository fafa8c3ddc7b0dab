//! Proposes `from`, `to` and `read` for an argument that responses have in another place than the model expects.
//!
//! | Sent | Read afterwards | Fix |
//! | --- | --- | --- |
//! | `"colour": "xqza"` | `"look": {"shade": "xqza"}` | `from: look.shade` |
//! | `"owner": 7` | `"owner": {"id": 7}` | `from: owner.id` |
//! | `"note": "xqza"` | `"note": "xqza"`, undocumented | `read: always` |

use super::unreturned::unreturned;
use crate::body::covers;
use crate::fix::derive::evidence::{Sighting, has_wire_form, sightings};
use crate::fix::derive::{Facts, Fix, Need};
use crate::plan::{TestPlan, is_stated};
use crate::table::Table;
use crate::table::trace::{EACH, Trace, select};
use gen_lower::report::Analysis;
use gen_model::model::{Attribute, Kind, Sent};
use gen_search::tree::{self, Steps};
use serde_json::Value as Json;

pub fn needs(facts: &Facts) -> Vec<Need> {
    let mut sighted = sightings(facts);
    // The mapping's `read: never` is final.
    sighted.retain(|seen| seen.attribute.is_readable() || !is_stated(seen.attribute, &["read"]));
    let mut needs = Vec::from_iter(sighted.iter().filter_map(|seen| need(facts, seen)));
    for (path, attribute) in facts.top_level_arguments() {
        if sighted.iter().all(|seen| seen.path != path) {
            needs.extend(filled_reference(facts, &path, attribute));
        }
    }
    needs
}

/// The fix for one argument, if the provider does not find its value.
fn need(facts: &Facts, seen: &Sighting) -> Option<Need> {
    // `wire_forms` proposes the `from` of such an argument.
    if has_wire_form(facts, &seen.path) {
        return None;
    }
    match &seen.trace {
        Trace::At(keys) if !seen.is_read(facts) => relocation(facts, seen, keys),
        // The property has another value than was sent, which may be an object around it: `{"id": 7}` for 7.
        Trace::Altered(keys) if !seen.is_read(facts) => {
            let inner = keys_to_id(&seen.stored(), &seen.attribute.kind)?;
            let keys = [keys.clone(), inner].concat();
            if !covers(&select(seen.read, &keys), seen.value) {
                return None;
            }
            relocation(facts, seen, &keys)
        }
        Trace::Absent => unreturned(facts, seen).map(Need::from),
        _ => None,
    }
}

/// The keys to a scalar that the server has expanded to an object: `id` of a reference, or `value` of a labelled choice.
fn keys_to_id(stored: &Json, kind: &Kind) -> Option<Steps> {
    let has_type = match kind {
        Kind::List(element) | Kind::Set(element) => {
            let inner = keys_to_id(stored.as_array()?.first()?, element)?;
            return Some([vec![EACH.to_owned()], inner].concat());
        }
        Kind::Integer => Json::is_number,
        Kind::String => Json::is_string,
        _ => return None,
    };
    let key = ["id", "value"]
        .into_iter()
        .find(|key| has_type(&stored[key]))?;
    Some(vec![key.to_owned()])
}

/// Locates a reference that had no test value and that the server filled in, such as the owners of a new object.
fn filled_reference(facts: &Facts, path: &str, attribute: &Attribute) -> Option<Need> {
    let can_be_updated = !attribute.replaces && attribute.sent != Sent::Never;
    if !can_be_updated || is_stated(attribute, &["read"]) {
        return None;
    }
    let read = facts.table.first_read()?;
    let property = facts.property_of(path, read)?;
    let is_top_level = facts.without_envelope(&property)?.len() == 1;
    if !is_top_level {
        return None;
    }
    let inner = keys_to_id(&select(read, &property), &attribute.kind)?;
    let keys = [property, inner].concat();
    let value = select(read, &keys);
    let seen = Sighting {
        path: path.to_owned(),
        attribute,
        value: &value,
        read,
        trace: Trace::At(keys.clone()),
    };
    if seen.is_read(facts) {
        return None;
    }
    relocation(facts, &seen, &keys)
}

/// The alternative fixes that make the provider read the argument at `path` from `keys` of a raw response. The trials
/// call this when a failed check has seen the value there.
pub fn relocations(
    table: &Table,
    analysis: &Analysis,
    test_plan: &TestPlan,
    path: &str,
    keys: &[String],
) -> Vec<Fix> {
    let Some(attribute) = test_plan.attribute(path) else {
        return Vec::new();
    };
    // `relocation` uses only the path and the attribute, so no value or read is needed.
    let seen = Sighting {
        path: path.to_owned(),
        attribute,
        value: &Json::Null,
        read: &Json::Null,
        trace: Trace::At(keys.to_vec()),
    };
    let need = relocation(&Facts::new(table, analysis, test_plan), &seen, keys);
    need.map(|need| need.alternatives).unwrap_or_default()
}

/// Proposes to read the argument from `keys` of the response. `None` if another argument is read from there.
fn relocation(facts: &Facts, seen: &Sighting, keys: &[String]) -> Option<Need> {
    let path = seen.path.as_str();
    let keys = facts.without_envelope(keys)?;
    let unread_parents = seen.unread_parents(facts);
    // `read: always` is for a property that the document has only in requests. The objects around it may need it too.
    let always_read = |mut fix: Fix| {
        for level in [path].iter().chain(&unread_parents) {
            fix = fix.and(&["attributes", level, "read"], "always");
        }
        fix
    };
    let is_in_modelled_place = keys == facts.test_plan.wire_keys(path);
    if is_in_modelled_place {
        if seen.attribute.is_readable() && unread_parents.is_empty() {
            return None;
        }
        let evidence = "responses have the value, although the document omits it".to_owned();
        return Some(
            always_read(Fix {
                entries: Vec::new(),
                evidence,
            })
            .into(),
        );
    }
    if is_read_by_another(facts, path, &keys) {
        return None;
    }
    // A member's `from` starts at its object.
    let relative = keys.strip_prefix(&facts.test_plan.parent_keys(path)[..])?;
    if relative.is_empty() {
        return None;
    }
    let evidence = format!("responses have the value in `{}`", keys.join("."));
    let from = seen.fix("from", tree::spelled(relative), &evidence);
    // `from` alone may also move the property in requests, which `to` prevents.
    let to = tree::spelled(&seen.attribute.request_path());
    let from_and_to = from.clone().and(&["attributes", path, "to"], to);
    // The first of these with which the rebuilt model reads the value is kept.
    Some(Need::one_of(vec![
        from.clone(),
        always_read(from),
        from_and_to.clone(),
        always_read(from_and_to),
    ]))
}

fn is_read_by_another(facts: &Facts, path: &str, keys: &[String]) -> bool {
    facts
        .arguments_and_members()
        .iter()
        .any(|(other, attribute)| {
            other != path && attribute.is_readable() && facts.test_plan.wire_keys(other) == keys
        })
}
