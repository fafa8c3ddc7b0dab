//! Reads a parent that only the create's path has from the parent object in responses, so that an import finds it.

use super::path_parameters::Paths;
use crate::infer::{self, json_pointer};
use crate::lexicon::ids;
use crate::model::{Attribute, Returned, Sent};
use crate::naming;

/// Reads the attribute for `{org}` in `POST /orgs/{org}/teams` from `organization.name`. The parameter's name or
/// description has to say which key it is, because a wrong one would replace the object.
pub fn read_back(paths: &Paths<'_>, parameter: &str, attribute: &mut Attribute) {
    let is_unread = (attribute.sent, attribute.returned) == (Sent::Never, Returned::Never);
    if is_unread && let Some(pointer) = find(paths, parameter) {
        let because = format!("responses have the parent at `{pointer}`");
        attribute
            .reasons
            .push(infer::reason("parent.expanded", because));
        (attribute.wire, attribute.returned) = (pointer, Returned::Always);
    }
}

/// The JSON pointer to the parent's key in the read response, such as `/organization/name`.
fn find(paths: &Paths<'_>, parameter: &str) -> Option<String> {
    let (api, create) = (paths.subject.context.api, paths.create);
    let declared = create.parameter(parameter)?;
    let description = declared.description.to_lowercase();
    let description = description.trim_start_matches("the ");
    let name = naming::attribute(parameter).ok()?;
    let is_stated = |key: &&str| {
        name.rsplit('_').next() == Some(key) || description.starts_with(&format!("{key} of "))
    };
    let key = ids::PARENT_KEYS.into_iter().find(is_stated);
    let key = key.filter(|_| !name.contains("_or_") && !description.contains(" or "))?;
    let (collection, _) = create.path.split_once(&format!("/{{{parameter}}}"))?;
    let noun = naming::singular(&naming::attribute(collection.rsplit('/').next()?).ok()?);
    let is_parent = |wire: &str| {
        naming::attribute(wire).is_ok_and(|wire| {
            wire == noun
                || matches!(
                    (noun.as_str(), wire.as_str()),
                    ("org", "organization") | ("repo", "repository")
                )
        })
    };
    let properties = paths.shapes.all().flat_map(|body| body.properties());
    let parameters = paths.item.parameters.iter().map(|one| one.name.as_str());
    let names = properties.map(|one| one.name.as_str()).chain(parameters);
    let field = paths.declared(names.filter(|name| is_parent(name)).min()?);
    let parent = api.schema(&field.bodies.read.as_ref()?.schema);
    parent
        .property(key)
        .map(|_| json_pointer::of(&[field.wire.as_str(), key]))
}
