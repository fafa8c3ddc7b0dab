//! Derives the mapping entries for a resource's envelopes, id and list from the responses that the live test recorded.

use super::{Facts, Fix, Need, overlay};
use crate::body::{self, as_pointer, is_opaque, members, normalised};
use crate::table::Created;
use crate::table::trace;
use gen_model::model::{Kind, Operation, Presence, Sent, Told};
use gen_search::tree;
use serde_json::{Value as Json, json};

fn unwrap_value(pointer: &str) -> &str {
    let key = pointer.strip_prefix('/');
    key.filter(|key| !key.contains(['/', '~']) && *key != "0")
        .unwrap_or(pointer)
}

/// Two alternatives: the `unwrap` entry alone, and with `undocumented` for an envelope that the document lacks.
fn unwrap_fixes(keys: &[&str], pointer: &str, evidence: &str) -> Vec<Fix> {
    let plain = Fix::new(
        &[keys, &["unwrap"]].concat(),
        unwrap_value(pointer),
        evidence,
    );
    vec![
        plain.clone(),
        plain.and(&[keys, &["undocumented"]].concat(), true),
    ]
}

/// Proposes `unwrap` where a response has the object in another place than the model expects.
pub fn envelopes(facts: &Facts) -> Vec<Need> {
    let (table, operations) = (facts.table, &facts.resource.operations);
    let created = table
        .created
        .as_ref()
        .filter(|one| one.response.status != 202);
    let responses = [
        ("read", operations.direct_read(), table.first_read()),
        (
            "create",
            Some(&operations.create),
            created.map(|one| &one.response.body),
        ),
        ("update", operations.update.as_ref(), table.updated.as_ref()),
    ];
    let id = table.created.as_ref().and_then(|one| one.id.clone());
    let has_own_id = |object: &Json| id.is_some() && body::text(&object["id"]) == id;
    let observed = responses.into_iter().filter_map(|(key, operation, body)| {
        let (operation, body) = (operation.filter(|one| !is_opaque(&one.unwraps))?, body?);
        let pointer = tree::pointer(&trace::envelope(
            facts.test_plan,
            facts.config(),
            body,
            &table.token,
        )?);
        // Only a read is sure to be the object. Another response may share a property such as `status` with it.
        let is_object = key == "read"
            || body
                .pointer(&pointer)
                .is_some_and(|one| body::is_marked(one, &table.token) || has_own_id(one));
        is_object.then_some((key, operation, pointer))
    });
    let observed: Vec<_> = observed.collect();
    let wrong = observed
        .iter()
        .filter(|(_, operation, pointer)| as_pointer(&operation.unwraps) != *pointer);
    let evidence = |operation: &Operation, pointer: &str| match pointer {
        "" => format!(
            "{} returns the object without an envelope",
            operation.call()
        ),
        _ => format!("{} returns the object in `{pointer}`", operation.call()),
    };
    let is_shared = observed.len() > 1
        && observed
            .iter()
            .all(|(.., pointer)| *pointer == observed[0].2);
    match wrong.clone().next() {
        Some((_, operation, pointer)) if is_shared => vec![Need(unwrap_fixes(
            &[],
            pointer,
            &evidence(operation, pointer),
        ))],
        _ => wrong
            .map(|(key, operation, pointer)| {
                Need(unwrap_fixes(&[key], pointer, &evidence(operation, pointer)))
            })
            .collect(),
    }
}

/// Proposes `wrap` where a write worked only with the object inside an envelope.
pub fn wraps(facts: &Facts) -> Vec<Need> {
    let (table, operations) = (facts.table, &facts.resource.operations);
    let observed = [
        ("create", Some(&operations.create), &table.create_wrap),
        ("update", operations.update.as_ref(), &table.dialect.wrap),
    ];
    let need = |(key, operation, wrap): (&str, Option<&Operation>, &Option<String>)| {
        let (operation, wrap) = (
            operation.filter(|one| one.wraps.is_empty())?,
            wrap.as_deref()?,
        );
        let evidence = format!(
            "{} works only with the object inside `{wrap}`",
            operation.call()
        );
        Some(
            Fix::new(&[key, "wrap"], wrap, &evidence)
                .and(&[key, "undocumented"], true)
                .into(),
        )
    };
    observed.into_iter().filter_map(need).collect()
}

/// Proposes `wrap` for an object argument that is only the create's envelope: the read has just its members.
pub fn documented_wrap(facts: &Facts) -> Vec<Need> {
    let create = &facts.resource.operations.create;
    let Some(read) = facts.table.first_read().filter(|_| create.wraps.is_empty()) else {
        return Vec::new();
    };
    let object = facts.object(read);
    let envelope = facts.resource.attributes.iter().find(|(name, outer)| {
        let Kind::Object(members) = &outer.kind else {
            return false;
        };
        let mut members = members.iter();
        // With `wrap`, a required argument outside this object could not be sent.
        let has_no_required_sibling = facts.resource.attributes.iter().all(|(other, one)| {
            other == *name
                || one.presence != Presence::Required
                || !matches!(one.sent, Sent::Always | Sent::OnCreate)
        });
        has_no_required_sibling
            && !outer.inline
            && object.get(&outer.wire).is_none()
            && members.any(|(member, inner)| {
                let sent = &facts.config()[name.as_str()][member];
                body::mentions(sent, &facts.table.token) && object[&inner.wire] == *sent
            })
    });
    let need = envelope.map(|(_, outer)| {
        let wrap = outer.request_property();
        let evidence = format!("only {} has the object inside `{wrap}`", create.call());
        Fix::new(&["create", "wrap"], wrap, &evidence).into()
    });
    Vec::from_iter(need)
}

/// Proposes `unwrap` and `pagination` for the list operation.
pub fn list(facts: &Facts) -> Vec<Need> {
    let list = facts
        .resource
        .operations
        .list
        .as_ref()
        .filter(|one| one.entries.is_none());
    let Some((list, listing)) = list.zip(facts.table.listing.as_ref()) else {
        return Vec::new();
    };
    let (page, mut needs) = (&listing.first_page, Vec::new());
    let has_objects = |value: &Json| value.get(0).is_some_and(Json::is_object);
    let arrays = members(page)
        .into_iter()
        .filter(|one| page.is_object() && has_objects(one.value));
    let array = arrays.max_by_key(|one| {
        (
            body::mentions(one.value, &facts.table.token),
            one.value.as_array().map(Vec::len),
        )
    });
    let pointer = array
        .map(|one| one.pointer())
        .or(has_objects(page).then(String::new));
    let is_found = page
        .pointer(&as_pointer(&list.unwraps))
        .is_some_and(Json::is_array);
    if let Some(pointer) = pointer.filter(|_| !is_found) {
        let evidence = format!("{} returns the objects in `{pointer}`", list.call());
        needs.push(Need(unwrap_fixes(&["list"], &pointer, &evidence)));
    }
    if let Some(way) = listing
        .pagination
        .as_ref()
        .filter(|_| list.paging.is_none())
    {
        let evidence = format!("{} returns one page of the objects at a time", list.call());
        let fix = Fix::new(&["list", "pagination"], way.clone(), &evidence);
        needs.push(overlay::with_pagination(facts, fix, list, page, way).into());
    }
    needs
}

/// Proposes where the new object's id comes from, and makes an id argument computed if the server assigns it.
pub fn id(facts: &Facts) -> Vec<Need> {
    let refused = facts.table.refused_id.as_ref();
    let refused =
        refused.filter(|name| facts.attribute(name).is_some_and(crate::plan::is_argument));
    let assigned = refused.map(|name| {
        Fix::attribute(name, "computed", true, "a create succeeds only without it").into()
    });
    let source = facts
        .table
        .created
        .as_ref()
        .and_then(|created| id_source(facts, created));
    let assigned = assigned.or_else(|| replaced_id(facts).map(Need::from));
    assigned.into_iter().chain(source).collect()
}

/// Makes a required id computed if the server replaced the sent value with an unrelated one.
fn replaced_id(facts: &Facts) -> Option<Fix> {
    let (name, created) = (facts.resource.import.last()?, facts.table.created.as_ref()?);
    let attribute = facts.attribute(name)?;
    let sent = body::text(body::get(&created.config, name))?;
    let stored = body::text(body::get(&facts.decoded(facts.table.first_read()?), name))?;
    let is_replaced = created.id.as_ref() == Some(&stored)
        && normalised(&stored) != normalised(&sent)
        && !stored.to_lowercase().contains(&facts.table.token);
    let applies = attribute.presence == Presence::Required && !facts.test_plan.is_overridden(name);
    (is_replaced && applies)
        .then(|| Fix::attribute(name, "computed", true, "the server assigns its own"))
}

/// Proposes each place that holds the new object's id, such as a header, if the provider would not find it.
fn id_source(facts: &Facts, created: &Created) -> Option<Need> {
    let (id, read) = (
        created.id.as_ref()?,
        facts.resource.operations.read.as_ref()?,
    );
    let is_id = |value: &Json| {
        body::text(value).is_some_and(|text| {
            text == *id || text.trim_end_matches('/').ends_with(&format!("/{id}"))
        })
    };
    if finds_id(facts, created, &is_id) {
        return None;
    }
    let fix = |source: &str, place: &str| {
        Fix::new(
            &["id"],
            source,
            &format!("{} finds the object by {place}", read.call()),
        )
    };
    let (mut fixes, mut last) = (Vec::new(), Vec::new());
    for member in members(&created.response.body)
        .into_iter()
        .filter(|one| is_id(one.value))
        .take(2)
    {
        let place = format!("`{}` of the create response", member.keys.join("."));
        let attribute = facts
            .resource
            .attributes
            .iter()
            .find(|(_, one)| normalised(&one.wire) == member.key());
        fixes.extend(attribute.map(|(name, _)| fix(name, &place)));
        let own = facts.resource.import.last().zip(member.keys.last());
        last.extend(
            own.map(|(name, key)| Fix::attribute(name, "from", *key, &fix("", &place).evidence)),
        );
        let create = &facts.resource.operations.create;
        fixes.push(overlay::with_property(
            facts,
            fix(&member.pointer(), &place),
            create,
            &created.response.body,
            &member.keys,
        ));
    }
    let configured = created
        .config
        .as_object()
        .into_iter()
        .flatten()
        .filter(|(_, value)| is_id(value));
    fixes.extend(configured.map(|(name, _)| fix(name, &format!("its `{name}`"))));
    let headers = created
        .headers
        .iter()
        .filter(|(name, value)| *name != "content-length" && is_id(&value.as_str().into()));
    fixes.extend(
        headers.map(|(name, _)| fix(&format!("header:{name}"), &format!("the header `{name}`"))),
    );
    let listed = facts
        .resource
        .operations
        .list
        .as_ref()
        .zip(facts.test_plan.name.as_ref());
    if let Some((list, name)) = listed.filter(|_| fixes.is_empty()) {
        let find = json!({"list": list.call(), "where": {facts.test_plan.wire_keys(name).join("."): name}});
        let fix = Fix::new(
            &["find"],
            find,
            "the create returns no id, and the list has the object",
        );
        fixes.push(super::with_full_find(fix, facts.table, facts.test_plan));
    }
    Some(Need([fixes, last].concat()))
}

fn finds_id(facts: &Facts, created: &Created, is_id: &dyn Fn(&Json) -> bool) -> bool {
    let (resource, response) = (facts.resource, &created.response.body);
    let in_header = |name: &str| {
        created
            .headers
            .get(&name.to_lowercase())
            .is_some_and(|one| is_id(&one.as_str().into()))
    };
    match &resource.operations.create.told {
        Some(Told::Header(name)) => in_header(name),
        Some(Told::Answer(pointer)) => response.pointer(pointer).is_some_and(is_id),
        None => {
            let object = response
                .pointer(&as_pointer(&resource.operations.create.unwraps))
                .unwrap_or(response);
            let values: Json =
                serde_json::from_str(&facts.reading(object).values).unwrap_or_default();
            let known = [&values, &created.config].map(|all| {
                resource
                    .import
                    .last()
                    .map_or(&Json::Null, |name| body::get(all, name))
            });
            let has_result = resource
                .waiting
                .waits
                .iter()
                .any(|wait| !wait.result.is_empty());
            match known.iter().find(|one| !one.is_null()) {
                _ if has_result
                    || is_id(response)
                    || facts.table.task.is_some()
                        && !members(response).iter().any(|one| is_id(one.value)) =>
                {
                    true
                }
                Some(value) => is_id(value) || is_id(known[1]),
                None => in_header("location") || resource.find.is_some(),
            }
        }
    }
}
