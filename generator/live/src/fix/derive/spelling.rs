//! Derives mapping entries for values that responses return with another type, order or spelling than was sent. The
//! input is the responses that the live test recorded.

use super::location::{Sighting, has_wire_form, sightings};
use super::{Facts, Fix, Need, is_stated};
use crate::body::{self, covers};
use crate::plan::is_argument;
use crate::table::trace::select;
use crate::table::{Argument, Write};
use gen_model::model::{Attribute, Equality, Kind, Presence};
use gen_search::tree;
use serde_json::{Value as Json, json};

/// Proposes `type` for properties whose type differs from the document's.
pub fn types(facts: &Facts) -> Vec<Need> {
    let mut fixes = std::collections::BTreeMap::new();
    for object in facts.table.reads().map(|read| facts.object(read)) {
        for (path, pointer) in facts.reading(object).misfits {
            let is_whole = facts.attribute(&path).is_some_and(|one| {
                one.kind.innermost() == &one.kind || one.kind.object().is_some()
            });
            let is_element = pointer
                .rsplit('/')
                .next()
                .is_some_and(|last| last.parse::<usize>().is_ok());
            let kind = match object.pointer(&pointer).filter(|_| is_whole && !is_element) {
                Some(Json::String(_)) => "string",
                Some(Json::Number(_)) => "number",
                Some(Json::Bool(_)) => "bool",
                _ => "json",
            };
            // An argument's type is that of requests, so JSON would only make it unusable.
            let is_scalar_argument = |one: &Attribute| {
                is_argument(one)
                    && matches!(
                        one.kind.innermost(),
                        Kind::String | Kind::Integer | Kind::Number | Kind::Boolean
                    )
            };
            if facts
                .attribute(&path)
                .is_some_and(|one| kind != "json" || !is_scalar_argument(one))
            {
                fixes.insert(
                    path.clone(),
                    Fix::attribute(
                        &path,
                        "type",
                        kind,
                        "responses have another type than the document",
                    ),
                );
            }
        }
    }
    fixes.into_values().map(Need::from).collect()
}

/// Proposes `from: {as: …}` for booleans and enums whose values responses represent differently, or omit.
pub fn wire_forms(facts: &Facts) -> Vec<Need> {
    let need = |(path, argument): (&String, &Argument)| {
        let form = argument.wire_form()?;
        let is_read = |(value, read): &(Json, Json)| body::get(&facts.decoded(read), path) == value;
        argument.series.iter().find(|one| !is_read(one))?;
        let text = |value: &Json| {
            value
                .as_str()
                .map_or_else(|| value.to_string(), str::to_owned)
        };
        let differing = form.table.iter().filter(|(value, shown)| value != shown);
        let table: Json = differing
            .map(|(value, shown)| (text(value), shown.clone()))
            .collect();
        let (value, shown) = form.table.iter().find(|(value, shown)| value != shown)?;
        let evidence = match shown {
            Json::Null => format!("responses omit it while it is {value}"),
            _ => format!("responses have {shown} for {value}"),
        };
        let (inside, own) = (
            facts.without_envelope(&form.keys)?,
            facts.test_plan.wire_keys(path),
        );
        let outer = facts.test_plan.parent_keys(path);
        let at = tree::spelled(inside.strip_prefix(&outer[..])?);
        let from = match inside == own && facts.attribute(path)?.request_path() == own {
            true => json!({"as": table}),
            false => json!({"at": at, "as": table}),
        };
        let fix = Fix::attribute(path, "from", from, &evidence);
        Some(Need(vec![
            fix.clone(),
            fix.and(&["attributes", path, "read"], "always"),
        ]))
    };
    facts.table.arguments.iter().filter_map(need).collect()
}

/// Proposes entries for values that come back reordered, respelled, masked or replaced.
pub fn spellings(facts: &Facts) -> Vec<Need> {
    let fix = |one: &Sighting| {
        let (attribute, stored) = (one.attribute, one.stored());
        if stored == *one.value
            || stored.is_null()
            || has_wire_form(facts, &one.path)
            || !attribute.is_readable()
        {
            return None;
        }
        let is_exact =
            attribute.equality == Equality::Exact && !is_stated(attribute, &["equal", "order"]);
        match (&attribute.kind, one.value, &stored) {
            (Kind::List(_), Json::Array(sent), Json::Array(all))
                if is_exact && is_shuffled(sent, all) =>
            {
                Some(one.fix(
                    "order",
                    "ignore",
                    "the server returns the elements in another order",
                ))
            }
            (Kind::String, ..) if is_salted(facts, one) => Some(one.fix(
                "read",
                "never",
                "responses have a hash, which changes although the value does not",
            )),
            _ if is_masked(&stored) && !attribute.sensitive => {
                Some(one.fix("sensitive", true, "responses mask the value"))
            }
            (Kind::Json, _, Json::String(_))
                if !one.value.as_str()?.starts_with('"')
                    && attribute.equality != Equality::JsonText
                    && !is_stated(attribute, &["equal"]) =>
            {
                Some(one.fix(
                    "type",
                    "string",
                    "responses have a string, whatever is sent",
                ))
            }
            (Kind::Json, Json::String(sent), Json::Object(all))
                if attribute.equality != Equality::Subset
                    && !is_stated(attribute, &["equal"])
                    && has_more_members(all, sent) =>
            {
                Some(one.fix("equal", "subset", "the server adds keys of its own"))
            }
            (Kind::String, Json::String(sent), Json::String(text))
                if is_exact
                    && serde_json::from_str(text).is_ok_and(|all| has_more_members(&all, sent)) =>
            {
                Some(one.fix("equal", "subset", "the server adds keys of its own"))
            }
            (Kind::String, Json::String(sent), _) if is_exact && !attribute.sensitive => {
                match equality(sent, &stored) {
                    Some(equal) => Some(one.fix(
                        "equal",
                        equal,
                        "the server returns the value in another spelling",
                    )),
                    None => server_assigned(facts, one, &stored),
                }
            }
            _ => None,
        }
    };
    sightings(facts)
        .iter()
        .filter_map(fix)
        .map(Need::from)
        .collect()
}

/// Proposes `computed` for a required argument that the server replaces with its own value in each new object.
fn server_assigned(facts: &Facts, sighting: &Sighting, stored: &Json) -> Option<Fix> {
    let other = select(facts.table.twin.as_ref()?, sighting.trace.keys()?);
    let is_replaced = body::mentions(sighting.value, &facts.table.token)
        && !body::mentions(stored, &facts.table.token)
        && other != *stored;
    let is_made_up = sighting.attribute.presence == Presence::Required
        && !facts.test_plan.is_overridden(&sighting.path);
    let is_first = Some(sighting.read) == facts.table.first_read();
    (is_replaced && is_made_up && is_first).then(|| {
        sighting.fix(
            "computed",
            true,
            "the server replaces the value with its own",
        )
    })
}

/// Whether a secret comes back as another text after each write, or in each object.
fn is_salted(facts: &Facts, sighting: &Sighting) -> bool {
    let Some(keys) = sighting.trace.keys() else {
        return false;
    };
    let others = facts.table.arguments.iter();
    let others = others.filter(|(path, _)| **path != sighting.path);
    let mut reads = others.flat_map(|(_, one)| one.updates().filter_map(Write::reads));
    let varies = |(before, after): (&Json, &Json)| {
        let [before, after] = [before, after].map(|read| select(read, keys));
        before != after && !body::is_empty(&before) && !body::is_empty(&after)
    };
    let mut twins = facts.table.twin_reads().into_iter();
    let is_hashed = sighting.attribute.sensitive && !covers(&sighting.stored(), sighting.value);
    is_hashed
        && !is_stated(sighting.attribute, &["read"])
        && (reads.any(varies) || twins.any(varies))
}

fn has_more_members(stored: &serde_json::Map<String, Json>, sent: &str) -> bool {
    let Ok(Json::Object(sent)) = serde_json::from_str(sent) else {
        return false;
    };
    let is_added = |(key, value): (&String, &Json)| !sent.contains_key(key) && !value.is_null();
    sent.iter()
        .all(|(key, value)| stored.get(key) == Some(value))
        && stored.iter().any(is_added)
}

fn is_shuffled(sent: &[Json], stored: &[Json]) -> bool {
    let own = stored.iter().filter(|one| sent.contains(one));
    sent.iter().all(|one| stored.contains(one)) && !own.eq(sent)
}

fn is_masked(value: &Json) -> bool {
    body::texts(value)
        .iter()
        .any(|text| text.contains("***") || text.to_lowercase().contains("redacted"))
}

/// The value of the mapping's `equal` under which `sent` and `stored` are the same.
fn equality(sent: &str, stored: &Json) -> Option<&'static str> {
    let is_duration = sent.starts_with(|c: char| c.is_ascii_digit())
        && sent.ends_with(['s', 'm', 'h'])
        || sent.starts_with("PT");
    let document = |text: &str| {
        serde_json::from_str::<Json>(text)
            .ok()
            .filter(|one| one.is_object() || one.is_array())
    };
    Some(match body::text(stored).filter(|text| text != sent)? {
        text if text.eq_ignore_ascii_case(sent) => "case_insensitive",
        text if text
            .trim_end_matches('.')
            .eq_ignore_ascii_case(sent.trim_end_matches('.')) =>
        {
            "dns_name"
        }
        text if document(&text).is_some() && document(&text) == document(sent) => "json",
        text if sent.contains("://")
            && text.trim_end_matches('/') == sent.trim_end_matches('/') =>
        {
            "url"
        }
        text if sent.contains('T') && sent.contains(':') && text.get(..10) == sent.get(..10) => {
            "timestamp"
        }
        text if text
            .parse::<std::net::IpAddr>()
            .is_ok_and(|address| Ok(address) == sent.parse()) =>
        {
            "ip"
        }
        text if text
            .parse::<f64>()
            .is_ok_and(|number| Ok(number) == sent.parse()) =>
        {
            "decimal"
        }
        _ if is_duration => "duration",
        _ => return None,
    })
}
