//! Picks the id: the attribute that fills the last path parameter, as `id` does in `/pets/{petId}`. The candidate names
//! come from `infer::id_names`.
//!
//! | The first that applies | Id |
//! | --- | --- |
//! | The mapping has `id: /uuid`, or the parameter takes an "ID or name" | That property, which the server assigns |
//! | `/repos/{repo}` takes a string, and `id` is a number | `name` |
//! | Otherwise | The first candidate name that fits the parameter |

use super::path_parameters::{self, Paths};
use super::{id_evidence, own_id};
use crate::infer::{id_names, reason};
use crate::lexicon::ids;
use crate::model::{Attribute, AttributeMap, Fact, Kind, Presence, Reason, Returned, Sent, Told};
use crate::naming;
use crate::openapi::{Api, Operation, Shape};
use std::collections::BTreeMap;
use tfsdk_conventions::id;

/// Picks the attribute that fills `parameter`, a path parameter that the create's path lacks. `parents` has the
/// attributes that earlier parameters have taken.
pub fn pick(
    paths: &Paths<'_>,
    parameter: &str,
    parents: &BTreeMap<String, String>,
    attributes: &AttributeMap,
) -> Option<String> {
    let is_free = |name: &String| parents.values().all(|parent| parent != name);
    if let Some(name) = preferred(paths, parameter, attributes).filter(is_free) {
        return Some(name);
    }
    let is_mapped = id_evidence::mapped_location(paths).is_some();
    if !is_mapped && is_by_name(paths, parameter, attributes) {
        return Some("name".to_owned());
    }
    let api = paths.subject.context.api;
    let mut candidates = id_names::candidates(parameter, &paths.subject.proposal.noun);
    // After the names that the parameter itself suggests, and before a mere `id`.
    let generic = candidates.iter().position(|name| name == "id");
    let at = generic.unwrap_or(candidates.len());
    candidates.splice(at..at, by_convention(paths, parameter, attributes));
    own_id::correct(paths, parameter, attributes, &mut candidates);
    // Only the parameter's exact name is better evidence.
    if let Some(name) = qualified_key(paths, parameter, attributes) {
        candidates.insert(candidates.len().min(1), name);
    }
    candidates
        .into_iter()
        .filter(is_free)
        .filter(|name| path_parameters::scalar(attributes, name) && !is_reference(attributes, name))
        .filter(|name| id_evidence::fits(paths, parameter, name, &attributes[name.as_str()]))
        .find(|name| !is_upload(api, paths.create, &attributes[name.as_str()]))
}

/// A reason for `gen explain` that compares the `chosen` id with the other candidates. `None` if there are none, or if
/// `parameter` is named after it.
pub fn runners_up(
    paths: &Paths<'_>,
    (parameter, chosen): (&str, &str),
    attributes: &AttributeMap,
) -> Option<Reason> {
    let is_only_in_path = attributes.get(chosen)?.is(Fact::PathParameter);
    if !is_only_in_path && naming::fold(parameter).ends_with(&naming::fold(chosen)) {
        return None;
    }
    let mut names = vec![chosen.to_owned()];
    for name in id_names::candidates(parameter, &paths.subject.proposal.noun) {
        if path_parameters::scalar(attributes, &name) && !names.contains(&name) {
            names.push(name);
        }
    }
    let evidence = |name: &String| {
        let attribute = &attributes[name.as_str()];
        let origin = match attribute.presence {
            _ if attribute.is(Fact::PathParameter) => "is in no body, so a create must discover it",
            Presence::Computed => "is assigned by the server",
            Presence::Required => "is a required argument",
            _ => "is an optional argument",
        };
        let objection = match () {
            () if name == chosen => "",
            () if !id_evidence::fits(paths, parameter, name, attribute) => {
                ", but does not fit the parameter"
            }
            () if is_reference(attributes, name) => ", but refers to another object",
            () => "",
        };
        format!("`{name}` {origin}{objection}")
    };
    let because = Vec::from_iter(names.iter().map(evidence)).join("; runner-up ");
    (names.len() > 1).then(|| reason("identity.candidates", because))
}

/// The attribute that wins over all candidate names: the one at the mapping's `id` pointer, or the server's id if the
/// parameter accepts an "id or name".
fn preferred(paths: &Paths<'_>, parameter: &str, attributes: &AttributeMap) -> Option<String> {
    let is_assigned = |name: &&str| {
        path_parameters::scalar(attributes, name)
            && attributes[*name].presence == Presence::Computed
    };
    match id_evidence::mapped_location(paths) {
        Some(Told::Answer(pointer)) => attributes
            .iter()
            .filter(|(_, one)| pointer.strip_prefix('/') == Some(&one.wire))
            .map(|(name, _)| name.as_str())
            .find(is_assigned),
        None if id_evidence::accepts_id(paths, parameter) => {
            let is_created = |name: &&str| {
                let field = paths.declared(&attributes[*name].wire);
                field.bodies.created.is_some()
            };
            let mut ids = id::ASSIGNED
                .iter()
                .copied()
                .filter(is_assigned)
                .filter(is_created);
            ids.find(|name| id_evidence::fits(paths, parameter, name, &attributes[*name]))
        }
        _ => None,
    }
    .map(str::to_owned)
}

/// The required argument `external_id` for `/tenants/{external_tenant_id}`.
fn qualified_key(paths: &Paths<'_>, parameter: &str, attributes: &AttributeMap) -> Option<String> {
    let name = id_names::without_inner_noun(parameter, &paths.subject.proposal.noun)?;
    let is_required = attributes.get(&name)?.presence == Presence::Required;
    is_required.then_some(name)
}

/// Candidate names for a parameter that is not called an id: `{issue_number}` suggests `number`, and the description
/// "The slug of the team" suggests `slug`.
fn by_convention(paths: &Paths<'_>, parameter: &str, attributes: &AttributeMap) -> Vec<String> {
    let name = naming::attribute(parameter).unwrap_or_default();
    let declared = paths.item.parameter(parameter);
    let description = declared.map_or("", |one| &one.description).to_lowercase();
    let words: Vec<&str> = description
        .split(|one: char| !one.is_alphanumeric())
        .collect();
    let is_called_id = name.ends_with("id") && name != "iid";
    if is_called_id || words.contains(&"id") {
        return Vec::new();
    }
    let mut found: Vec<&str> = match name.rsplit('_').next().unwrap_or_default() {
        "index" | "number" | "iid" => vec!["number", "index", "iid"],
        "filepath" | "filename" => vec!["path", "filename"],
        "username" | "login" => vec!["username", "login"],
        "name" if !attributes.contains_key("name") => Vec::from_iter(only_name(attributes)),
        _ => Vec::new(),
    };
    let described = words.windows(2).take(3).filter(|pair| pair[1] == "of");
    found.extend(
        described
            .map(|pair| pair[0])
            .filter(|word| id::is_name(word)),
    );
    found.into_iter().map(str::to_owned).collect()
}

/// The only argument such as `rule_name` that names the object itself and is not deprecated.
fn only_name(attributes: &AttributeMap) -> Option<&str> {
    let mut names = attributes.iter().filter(|(name, one)| {
        let is_deprecated =
            !one.deprecated.is_empty() || one.description.to_lowercase().starts_with("deprecated");
        name.strip_suffix("_name")
            .is_some_and(|stem| !ids::DISPLAY_NAME_STEMS.contains(&stem))
            && one.sent == Sent::OnCreate
            && one.returned == Returned::Always
            && !is_deprecated
    });
    let (name, _) = names.next()?;
    names.next().is_none().then_some(name)
}

/// Whether `/repos/{repo}` takes the name: the parameter is a string, and the `id` is a number.
fn is_by_name(paths: &Paths<'_>, parameter: &str, attributes: &AttributeMap) -> bool {
    let schema = paths.parameter(parameter);
    parameter == paths.subject.proposal.noun
        && !path_parameters::scalar(attributes, parameter)
        && path_parameters::scalar(attributes, "name")
        && attributes
            .get("id")
            .is_some_and(|id| id.kind == Kind::Integer)
        && schema
            .is_some_and(|schema| paths.subject.context.api.schema(schema).shape == Shape::String)
}

/// Whether an optional `file_id` that only requests have names another object, since responses have an `id`.
fn is_reference(attributes: &AttributeMap, name: &str) -> bool {
    let returned = |name: &str| attributes.get(name).map(|one| one.returned);
    name.ends_with("_id")
        && attributes
            .get(name)
            .is_some_and(|one| one.presence != Presence::Required)
        && returned(name) == Some(Returned::Never)
        && returned("id") == Some(Returned::Always)
}

/// Whether the attribute is the content of a file, which identifies nothing.
fn is_upload(api: &Api, create: &Operation, attribute: &Attribute) -> bool {
    let body = create.body().and_then(|body| body.schema.as_ref());
    body.is_some_and(|body| {
        api.schema(body)
            .property(&attribute.wire)
            .is_some_and(|one| api.schema(&one.schema).format == "binary")
    })
}
