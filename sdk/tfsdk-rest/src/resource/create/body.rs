//! Decodes the new object from the body of the create's response. The operation's `unwraps` is the JSON pointer of the
//! object in that body, such as `/data`. The values around the object are its *envelope*.
//!
//! | Body | Result |
//! | --- | --- |
//! | `{"data": {"id": 7, "name": "Tea"}}` | The object at `data` |
//! | `[{"id": 6, "name": "Cola"}, {"id": 7, "name": "Tea"}]` | The one element that agrees with the plan |
//! | `{"data": {"id": 7}, "token": "…"}` | The object, with the `token` that no read returns |
//! | `{"id": 900, "state": "queued"}`, to be polled at `/tasks/900` | No object |
//! | `{"id": "north"}` for `POST /stands/north/drinks`, if nothing reads drinks | No object |

use super::creation::Creation;
use crate::declaration::{Attribute, Kind, Resource, Told};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::private_state::Underway;
use crate::resource::identity::evidence::Evidence;
use crate::resource::identity::likeness::Likeness;
use crate::resource::identity::{self, parent_id};
use crate::value::canonical_form::Respelling;
use crate::value::{View, at, declared, equal_for, member, pointer, put, wire_form};
use crate::wire;
use crate::wire::location;
use crate::wire::response::{self, Decoded};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Decodes the new object. `None` if the body is empty, or if the mapping's `id` key says that it has only the id.
pub(super) fn object_in_response(
    creation: &Creation<'_>,
    exchange: &Exchange<'_>,
) -> Result<Option<Decoded>, Failure> {
    let (create, accepted) = (creation.operation, &creation.accepted);
    let attributes = creation.declaration.attributes;
    let has_only_id = matches!(create.told, Some(Told::Answer(_)));
    if has_only_id {
        return Ok(None);
    }
    let Some(json) = exchange.json(create, accepted, attributes)? else {
        return Ok(None);
    };
    let (list, _) = split_at_first_element(create.unwraps);
    if let Some(Json::Array(elements)) = response::unwrap(&json, list) {
        return planned_element(creation, exchange, elements).map(Some);
    }
    let mut object = exchange.object_in(create, accepted, &json)?;
    // In a read, an omitted property may stand for a value such as `false`. The response to a create may omit any
    // property, so the omission means nothing here.
    for name in &object.lacks {
        if declared(attributes, name).is_some_and(wire_form::has_omitted_value) {
            put(&mut object.value, name, Value::Null);
        }
    }
    Ok(Some(object))
}

/// Splits `/items/0/drink` into the list `/items` and the place `/drink` in each element.
fn split_at_first_element(unwraps: &str) -> (&str, &str) {
    match unwraps.split_once("/0") {
        Some((list, rest)) if rest.is_empty() || rest.starts_with('/') => (list, rest),
        _ => (unwraps, ""),
    }
}

/// The only object among `elements`, or the only one that agrees with the plan and did not exist before.
fn planned_element(
    creation: &Creation<'_>,
    exchange: &Exchange<'_>,
    elements: &[Json],
) -> Result<Decoded, Failure> {
    let declaration = creation.declaration;
    let (list, in_element) = split_at_first_element(creation.operation.unwraps);
    let mut objects = Vec::new();
    for (index, element) in elements.iter().enumerate() {
        if let Some(object) = element
            .pointer(in_element)
            .filter(|json| json.as_object().is_some())
        {
            let place = format!("{}/{index}{in_element}", pointer::of(list));
            objects.push(exchange.decoded(declaration.attributes, object, &place)?);
        }
    }
    if objects.len() > 1 {
        objects.retain(|object| agrees_with_plan(declaration, creation.plan, &object.value));
    }
    if objects.len() > 1 {
        let before = &creation.before;
        objects.retain(|object| !before.was_listed(declaration, exchange, &object.value));
    }
    let how_many = match objects.len() {
        1 => return Ok(objects.remove(0)),
        0 => "none has",
        _ => "several have",
    };
    Err(Failure::new(format!(
        "{} returned a list of {} elements, of which {how_many} the planned values. Report this \
         to the provider's maintainer.",
        creation.accepted.call,
        elements.len(),
    ))
    .introduced_by("The provider cannot identify the new object."))
}

/// Whether no value of a returned object contradicts the plan.
fn agrees_with_plan(declaration: &'static Resource, plan: &Value, object: &Value) -> bool {
    let kind = Kind::Object(declaration.attributes);
    let object = &Respelling::new(View::Returned).everywhere(&kind, plan, object);
    declaration.attributes.iter().all(|attribute| {
        let (planned, returned) = (member(plan, attribute.name), member(object, attribute.name));
        let is_not_comparable =
            !planned.is_wholly_known() || planned.is_null() || returned.is_null();
        is_not_comparable || equal_for(attribute, planned, returned, View::Returned)
    })
}

/// Decodes the response again after a hook or a jq expression has failed on it. The result omits the values that cannot
/// be converted, but may still have the id.
pub(super) fn convertible_part(creation: &Creation<'_>) -> Option<Decoded> {
    let mut part = object_in_response(creation, &creation.exchange.lenient()).ok()??;
    // Any attribute may lack a nested value, so the object must be read back.
    let attributes = creation.declaration.attributes.iter();
    part.lacks = attributes.map(|attribute| attribute.name).collect();
    Some(part)
}

/// Whether `returned` is the asynchronous task and not the new object. The task's `id` would address an unrelated
/// object.
pub(super) fn describes_task(
    creation: &Creation<'_>,
    evidence: &Evidence,
    underway: &Underway,
    returned: &Value,
) -> bool {
    let (attributes, plan) = (creation.declaration.attributes, creation.plan);
    let id = evidence.current_id(returned);
    let is_planned_id = !creation.is_assigned(evidence.name) && evidence.current_id(plan) == id;
    if is_planned_id {
        return false;
    }
    // For the id 900, `/tasks/900` is such a URL. `/drinks/900` is not, because it is the path of the object.
    let is_task_with_id =
        |url: &str| evidence.id_in(url).is_none() && location::last_segment(url) == id;
    let mut polled_urls = underway.tasks.iter().flat_map(|task| &task.urls);
    if !polled_urls.any(|url| is_task_with_id(url)) {
        return false;
    }
    // A task has none of the planned values.
    Likeness::of(attributes, evidence.name, plan, returned).same == 0
}

/// Whether `returned` is the parent: it has the parent's id, and none of the planned values. The first child of parent 1
/// may well be number 1, so a number counts only if `find` can supply the id.
pub(super) fn describes_parent(creation: &Creation<'_>, returned: &Value) -> bool {
    let (declaration, plan) = (creation.declaration, creation.plan);
    let mut ids = plan.clone();
    let Some(name) = identity::own_id(declaration).filter(|name| creation.is_assigned(name)) else {
        return false;
    };
    put(&mut ids, name, at(returned, name).clone());
    let Some(id) = parent_id::shared_with_parent(declaration, &ids) else {
        return false;
    };
    let may_be_chance = id.parse::<u64>().is_ok() && declaration.binding.find.is_none();
    !may_be_chance && Likeness::of(declaration.attributes, name, plan, returned).same == 0
}

/// Adds to `object` the values that only the create returns, such as a secret key. Also searches the envelope.
pub(super) fn add_returned_once(creation: &Creation<'_>, object: &mut Value) {
    let declaration = creation.declaration;
    let (attributes, identity) = (declaration.attributes, wire::identity(declaration));
    let is_missing = |attribute: &&Attribute| {
        let may_be_hidden_in_reads = !attribute.returned || attribute.sensitive;
        may_be_hidden_in_reads
            && creation.is_assigned(attribute.name)
            && !identity.contains(&attribute.name)
            && member(object, attribute.name).is_null()
    };
    let missing = Vec::from_iter(attributes.iter().filter(is_missing));
    // For an element of a parent's list, the response describes the parent.
    let is_element = declaration.binding.element.is_some();
    if missing.is_empty() || is_element {
        return;
    }
    let Ok(Some(json)) = creation
        .exchange
        .json(creation.operation, &creation.accepted, attributes)
    else {
        return;
    };
    let levels = object_and_envelopes(&json, &pointer::of(creation.operation.unwraps));
    for attribute in missing {
        let mut values = levels.iter().map(|level| {
            let decoded = response::decode(std::slice::from_ref(attribute), level, "");
            member(&decoded.value, attribute.name).clone()
        });
        if let Some(value) = values.find(|value| !value.is_null()) {
            put(object, attribute.name, value);
        }
    }
}

/// For `/data/drink`, the values at `/data/drink`, at `/data` and at the root.
fn object_and_envelopes<'j>(json: &'j Json, object_at: &str) -> Vec<&'j Json> {
    let has_several =
        |list: &str| matches!(json.pointer(list), Some(Json::Array(all)) if all.len() > 1);
    // A pointer such as `/items/0` is skipped if the list has several elements, because the first may be another
    // object.
    let is_ambiguous = |at: &str| {
        at.match_indices("/0")
            .any(|(end, _)| has_several(&at[..end]))
    };
    let envelopes = object_at
        .rmatch_indices('/')
        .map(|(end, _)| &object_at[..end]);
    std::iter::once(object_at)
        .chain(envelopes)
        .filter(|at| !is_ambiguous(at))
        .filter_map(|at| json.pointer(at))
        .collect()
}
