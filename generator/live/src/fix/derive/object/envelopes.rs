//! Proposes `unwrap` and `wrap` where a body has the object in another place than the model expects.
//!
//! ```text
//! GET /widgets/7 returns {"data": {"name": "xqza"}}            read: {unwrap: data}
//! POST /widgets works only with {"widget": {"name": "xqza"}}   create: {wrap: widget, undocumented: true}
//! ```

use crate::body::{self, as_pointer, is_opaque};
use crate::fix::derive::{Facts, Fix, Need};
use crate::table::trace;
use gen_model::model::{Attribute, Kind, Operation, Presence, Sent};
use gen_search::tree;
use serde_json::Value as Json;

/// Where one operation's response had the object.
struct Envelope<'a> {
    /// `create`, `read` or `update`.
    step: &'static str,
    operation: &'a Operation,
    pointer: String,
}

/// Proposes `unwrap`: once for the resource if all responses agree, or else for each operation.
pub fn of_responses(facts: &Facts) -> Vec<Need> {
    let observed = observed_envelopes(facts);
    let is_shared = observed.len() > 1
        && observed
            .iter()
            .all(|other| other.pointer == observed[0].pointer);
    let mut needs = Vec::new();
    for Envelope {
        step,
        operation,
        pointer,
    } in &observed
    {
        if as_pointer(&operation.unwraps) == *pointer {
            continue;
        }
        let evidence = evidence(&operation.call(), pointer);
        if is_shared {
            let whole_resource = &[];
            return vec![unwrap(whole_resource, pointer, &evidence)];
        }
        needs.push(unwrap(&[step], pointer, &evidence));
    }
    needs
}

pub fn evidence(call: &str, envelope: &str) -> String {
    match envelope {
        "" => format!("{call} returns the object without an envelope"),
        _ => format!("{call} returns the object in `{envelope}`"),
    }
}

/// Proposes `pets.*` if the `keys` of a value lead through the object's name, as `pets`, `tf-abc`, `motto` do. The second
/// fix is for a document that lacks the envelope.
pub fn by_name(keys: &[String], token: &str) -> Vec<Fix> {
    let is_name = |key: &String| key.to_lowercase().contains(token);
    let Some(at) = keys.iter().position(is_name) else {
        return Vec::new();
    };
    let envelope = tree::spelled(&[&keys[..at], &["*".to_owned()]].concat());
    let evidence = "the read returns the object under its name";
    let fix = Fix::new(&["read", "unwrap"], envelope, evidence);
    vec![fix.clone(), fix.and(&["read", "undocumented"], true)]
}

fn observed_envelopes<'a>(facts: &Facts<'a>) -> Vec<Envelope<'a>> {
    let (table, operations) = (facts.table, &facts.resource.operations);
    let mut observed = Vec::new();
    if let Some((read, response)) = operations.direct_read().zip(table.first_read()) {
        observed.extend(envelope(facts, "read", read, response));
    }
    // A 202 returns a task, and not the object.
    if let Some(created) = &table.created
        && created.response.status != 202
    {
        observed.extend(envelope(
            facts,
            "create",
            &operations.create,
            &created.response.body,
        ));
    }
    if let Some((update, response)) = operations.update.as_ref().zip(table.updated.as_ref()) {
        observed.extend(envelope(facts, "update", update, response));
    }
    observed
}

fn envelope<'a>(
    facts: &Facts,
    step: &'static str,
    operation: &'a Operation,
    response: &Json,
) -> Option<Envelope<'a>> {
    // The test does not look for values behind a list or the object's own name.
    if is_opaque(&operation.unwraps) {
        return None;
    }
    let keys = trace::envelope(
        facts.test_plan,
        facts.config(),
        response,
        &facts.table.token,
    )?;
    let pointer = tree::pointer(&keys);
    // Only a read is sure to be the object. Another response may share a property such as `status` with it.
    if step != "read" && !is_test_object(facts, response.pointer(&pointer)?) {
        return None;
    }
    Some(Envelope {
        step,
        operation,
        pointer,
    })
}

fn is_test_object(facts: &Facts, object: &Json) -> bool {
    let id = facts
        .table
        .created
        .as_ref()
        .and_then(|created| created.id.clone());
    let has_its_id = id.is_some() && body::text(&object["id"]) == id;
    has_its_id || body::is_marked(object, &facts.table.token)
}

/// `unwrap` below the mapping's `keys`: alone, or with `undocumented` for an envelope that the document lacks.
pub fn unwrap(keys: &[&str], pointer: &str, evidence: &str) -> Need {
    // `/data` is written as `data`.
    let value = match pointer.strip_prefix('/') {
        Some(key) if !key.contains(['/', '~']) && key != "0" => key,
        _ => pointer,
    };
    let plain = Fix::new(&[keys, &["unwrap"]].concat(), value, evidence);
    let undocumented = plain.clone().and(&[keys, &["undocumented"]].concat(), true);
    Need::one_of(vec![plain, undocumented])
}

/// Proposes `wrap` where a write worked only with the object inside an envelope.
pub fn of_requests(facts: &Facts) -> Vec<Need> {
    let (table, operations) = (facts.table, &facts.resource.operations);
    let mut needs = Vec::new();
    for (step, operation, wrap) in [
        ("create", Some(&operations.create), &table.create_wrap),
        ("update", operations.update.as_ref(), &table.dialect.wrap),
    ] {
        if let Some((operation, wrap)) = operation.zip(wrap.as_deref())
            && operation.wraps.is_empty()
        {
            let evidence = format!(
                "{} works only with the object inside `{wrap}`",
                operation.call()
            );
            let fix = Fix::new(&[step, "wrap"], wrap, &evidence);
            needs.push(fix.and(&[step, "undocumented"], true).into());
        }
    }
    needs
}

/// Proposes `wrap` for an object argument that is only the create's envelope: the read has just its members.
pub fn documented_wrap(facts: &Facts) -> Vec<Need> {
    let create = &facts.resource.operations.create;
    let Some(read) = facts.table.first_read() else {
        return Vec::new();
    };
    if !create.wraps.is_empty() {
        return Vec::new();
    }
    for (name, attribute) in facts.resource.attributes.iter() {
        if is_flattened_in(facts, facts.object(read), name, attribute)
            && !has_required_sibling(facts, name)
        {
            let wrap = attribute.request_property();
            let evidence = format!("only {} has the object inside `{wrap}`", create.call());
            return vec![Fix::new(&["create", "wrap"], wrap, &evidence).into()];
        }
    }
    Vec::new()
}

/// Whether `object` lacks the object argument `name`, and has the test value of one of its members at the top level.
fn is_flattened_in(facts: &Facts, object: &Json, name: &str, attribute: &Attribute) -> bool {
    let Kind::Object(members) = &attribute.kind else {
        return false;
    };
    if attribute.inline || object.get(&attribute.wire).is_some() {
        return false;
    }
    members.iter().any(|(member_name, member)| {
        let sent = &facts.config()[name][member_name];
        facts.has_token(sent) && object[&member.wire] == *sent
    })
}

/// With `wrap`, a required argument outside the envelope could not be sent.
fn has_required_sibling(facts: &Facts, name: &str) -> bool {
    facts.resource.attributes.iter().any(|(other, attribute)| {
        other != name
            && attribute.presence == Presence::Required
            && matches!(attribute.sent, Sent::Always | Sent::OnCreate)
    })
}
