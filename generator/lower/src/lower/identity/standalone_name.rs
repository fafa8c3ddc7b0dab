//! Names a path parameter that is only numbered or generic after its collection: in `/clients/{id1}/mappers/{id2}`,
//! the attributes are `client_id` and `id`.

use super::parent_name;
use crate::lower::context::Subject;
use crate::model::Reason;
use crate::{infer, naming};
use tfsdk_conventions::id;

/// The name for a parameter that identifies another object.
pub fn of_parent(subject: Subject<'_>, path: &str, parameter: &str) -> Option<String> {
    let key = bare_key(subject, path, parameter)?;
    let noun = parent_name::collection(path, parameter)?;
    Some(format!("{noun}_{key}"))
}

/// The name for a parameter that identifies the object itself.
pub fn of_own_key(subject: Subject<'_>, path: &str, parameter: &str) -> Option<String> {
    let key = bare_key(subject, path, parameter)?;
    let all = infer::parameters(path);
    let is_last = path
        .trim_end_matches('/')
        .ends_with(&format!("{{{parameter}}}"));
    // A `{resource_id}` that the user chooses need not be the `id` of responses.
    let is_numbered = parameter.ends_with(|one: char| one.is_ascii_digit());
    (is_last && is_numbered && !all.contains(&key)).then_some(key)
}

/// `id` for `id1` or `resource_id`.
fn bare_key(subject: Subject<'_>, path: &str, parameter: &str) -> Option<String> {
    let full = naming::attribute(parameter).ok()?;
    let key = match full.strip_prefix("resource_") {
        Some(_) if parent_name::collection(path, parameter)?.contains("resource") => return None,
        Some(key) => key,
        None => full.trim_end_matches(|one: char| one.is_ascii_digit() || one == '_'),
    };
    // Without a collection of its own, it is one part of a composite key.
    let is_vague = key != full
        && (id::KEYS.contains(&key) || key == "sid")
        && parent_name::collection(path, parameter).is_some();
    (is_vague && !parent_name::is_mentioned(subject, parameter) && !is_property(subject, &full))
        .then(|| key.to_owned())
}

/// The reason for the attribute `name` of a parent, if it has that name by this rule.
pub fn reason(subject: Subject<'_>, path: &str, parameter: &str, name: &str) -> Option<Reason> {
    if of_parent(subject, path, parameter)? != name {
        return None;
    }
    let full = naming::attribute(parameter).ok()?;
    let why =
        format!("it is named after its collection; `attributes: {{{full}: {{}}}}` undoes that");
    Some(infer::reason("name.standalone", why))
}

/// Whether the object has the value under the parameter's name, which is then the vendor's term.
fn is_property(subject: Subject<'_>, name: &str) -> bool {
    let api = subject.context.api;
    let proposal = subject.proposal;
    let operations = proposal.operations();
    let mut responses = operations.filter_map(|index| api.operations[index].success());
    responses.any(|response| {
        let (_, object) = infer::unwrap(api, response, &proposal.noun.as_str().into());
        (api.schema(&object).properties().iter())
            .any(|one| naming::fold(&one.name) == naming::fold(name))
    })
}
