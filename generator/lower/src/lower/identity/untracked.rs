//! Tracks a new object whose create does not return it: by an id under another name, or by its arguments in a list.
//!
//! ```text
//! POST /pets               returns {"newPetId": 7}      the id is at `/newPetId`
//! POST /teams/{id}/pets    returns the team             the pet is searched among the team's `pets`
//! ```

use crate::fit::body::{Body, is_sent};
use crate::infer::evidence::fields;
use crate::infer::{self, json_pointer};
use crate::lexicon::{ids, split, writes};
use crate::lower::context::Subject;
use crate::lower::field::per_body::Shapes;
use crate::model::{Attribute, AttributeMap, Fact, Kind, Presence, Resource, Told};
use crate::naming::{fold, singular};
use crate::openapi::{Api, Method, Operation, Schema};
use crate::source::Position;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::{envelope, id, is_listed};

/// The only place in the create's response that is named like the id of the resource's objects.
pub fn id_in_response(subject: Subject<'_>, create: &Operation) -> Option<Told> {
    const DEEPEST: usize = 3;
    let api = subject.context.api;
    let noun = fold(&subject.proposal.noun);
    let is_noun = |name: &str| name.len() > 2 && noun.ends_with(&singular(name));
    let is_own = |name: &str, is_nested: bool| {
        let mut words = split(name);
        words.pop();
        words.retain(|word| !is_listed(word, "created new"));
        let is_bare_in_object = words.is_empty() && is_nested;
        writes::is_opaque_id(name) && (is_noun(&words.concat()) || is_bare_in_object)
    };
    let mut objects = vec![(String::new(), infer::flat(api, create.success()?))];
    for depth in 0..DEEPEST {
        let mut found = Vec::new();
        for (outer, object) in std::mem::take(&mut objects) {
            for property in object.properties() {
                let place = format!("{outer}{}", json_pointer::of(&[&property.name]));
                let value = infer::flat(api, &property.schema);
                let name = fold(&property.name);
                if !infer::is_single(&value.shape) {
                    let is_only_member = name.ends_with(&noun) && object.properties().len() == 1;
                    if is_noun(&name)
                        || name.starts_with(&noun)
                        || is_only_member
                        || envelope::is_generic(&name)
                    {
                        objects.push((place, value));
                    }
                } else if is_own(&property.name, depth > 0) {
                    found.push(place);
                }
            }
        }
        if !found.is_empty() {
            return (found.len() == 1).then(|| Told::Answer(found.remove(0)));
        }
    }
    None
}

/// The read of the parent, if the create returns that parent. Its `id` is then not that of the new object.
pub fn returned_parent<'a>(
    subject: Subject<'a>,
    create: &Operation,
    shapes: &Shapes,
) -> Option<&'a Operation> {
    let object = shapes.read.as_ref()?;
    let created = shapes.created.as_ref()?;
    let is_object = created
        .properties()
        .iter()
        .all(|one| object.property(&one.name).is_some());
    if is_object {
        return None;
    }
    parent_like_response(subject, create)
}

/// The read of the parent, if its response has the same properties as that of the `create`.
fn parent_like_response<'a>(subject: Subject<'a>, create: &Operation) -> Option<&'a Operation> {
    let context = subject.context;
    let api = context.api;
    let parent = &create.path[..=create.path.rfind("}/")?];
    let read = context.operation(context.calls.at(Method::Get, &infer::key(parent)))?;
    let returned = Body::response(api, Some(create), "").names(api);
    let is_same = match returned.len() {
        0 => false,
        1 => api.schema(create.success()?).position == api.schema(read.success()?).position,
        _ => returned == Body::response(api, Some(read), "").names(api),
    };
    is_same.then_some(read)
}

/// For a `resource` without a read: the parameter of its delete that would get a value of the parent, because the
/// `create` returns that parent.
pub fn filled_by_parent(
    subject: Subject<'_>,
    create: &Operation,
    resource: &Resource,
) -> Option<String> {
    let api = subject.context.api;
    let delete = resource.operations.delete.as_ref()?;
    let mut parameters = infer::parameters(&delete.path);
    let has_own_key = parameters.len() > infer::parameters(&create.path).len();
    let has_other_source = resource.operations.create.told.is_some() || resource.find.is_some();
    if !has_own_key || has_other_source {
        return None;
    }
    let parameter = parameters.pop()?;
    let name = delete.path_parameters.get(&parameter)?;
    let key = resource.attributes.get(name)?;
    let is_from_response = key.presence == Presence::Computed && !key.is(Fact::PathParameter);
    // A parent may name its only child, as `alarm_id` does.
    let names_child = fold(name) == fold(&parameter) && !id::KEYS.contains(&name.as_str());
    if !is_from_response || names_child {
        return None;
    }

    let read = parent_like_response(subject, create)?;
    let schema = |body: Option<&Position>| body.map(|body| api.schema(body).position.clone());
    let response = schema(create.success());
    // A folder in a folder has the schema of its parent.
    if response == schema(fields::request(create)) {
        return None;
    }
    let noun = &subject.proposal.noun;
    let taken = fields::writable(api, create, noun);
    let returned = fields::Object::returned(api, create, noun).own;
    let is_parent = response == schema(read.success()) || taken.shared(&returned) < taken.len();
    is_parent.then_some(parameter)
}

/// The place of the list of such objects in the response of their parent's `read`.
pub fn children_in(api: &Api, read: &Operation, object: &Schema) -> Option<String> {
    let parent = infer::flat(api, read.success()?);
    let list = parent.properties().iter().find(|one| {
        let schema = api.schema(&one.schema);
        schema
            .element()
            .is_some_and(|element| api.schema(element).position == object.position)
    })?;
    Some(json_pointer::of(&[&list.name]))
}

/// The required arguments that identify a new object among the elements of a list, by property: its names, or else all
/// that its create sends.
pub fn joint_key(attributes: &AttributeMap, element: &Schema) -> Option<BTreeMap<String, String>> {
    let is_shown = |one: &Attribute| {
        one.presence == Presence::Required
            && matches!(one.kind, Kind::String | Kind::Integer)
            && one.is_readable()
            && !one.sensitive
            && element.property(&one.wire).is_some()
    };
    let sent = attributes
        .iter()
        .filter(|(_, one)| is_sent(one) && one.presence != Presence::Constant);
    let mut keys = Vec::from_iter(
        sent.clone()
            .filter(|(name, one)| is_listed(name, ids::JOINT_KEY_NAMES) && is_shown(one)),
    );
    if keys.is_empty() && sent.clone().all(|(_, one)| is_shown(one)) {
        keys.extend(sent);
    }
    let keys: BTreeMap<_, _> = keys
        .into_iter()
        .map(|(name, one)| (one.wire.clone(), name.clone()))
        .into_map();
    (!keys.is_empty()).then_some(keys)
}
