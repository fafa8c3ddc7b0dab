//! Tests whether an attribute can be the resource's id: whether it fits the path parameter, who assigns it, and whether
//! it can be updated.
//!
//! | Parameter | Attribute | Fits |
//! | --- | --- | --- |
//! | A UUID | An integer `id` | No |
//! | An integer or a UUID | The argument `title` | No: it is free text |
//! | A string, after a create whose response may have an id | The argument `title` | No, if the parameter is named like an id |
//! | Any other | A computed one | Yes |

use super::missing_id;
use super::path_parameters::Paths;
use crate::infer::{self, prose};
use crate::lexicon::{ids, values};
use crate::lower::attribute::presence;
use crate::mapping::Id;
use crate::model::{Attribute, Kind, Presence, Returned, Sent, Told};
use crate::naming;
use crate::openapi::Shape;
use tfsdk_conventions::id;

pub fn is_id_name(name: &str) -> bool {
    name.rsplit('_')
        .next()
        .is_some_and(|word| id::OPAQUE.contains(&word))
}

/// Whether the attribute `name` can hold the values of `parameter`.
pub fn fits(paths: &Paths<'_>, parameter: &str, name: &str, attribute: &Attribute) -> bool {
    let api = paths.subject.context.api;
    let declared = paths.parameter(parameter).map(|schema| api.schema(schema));
    let is_uuid = declared.as_ref().is_some_and(|one| one.format == "uuid");
    let is_integer = declared.is_some_and(|one| one.shape == Shape::Integer);
    let has_same_name = naming::attribute(parameter).is_ok_and(|own| own == name);
    if is_uuid && attribute.kind == Kind::Integer && !has_same_name {
        return false;
    }
    if attribute.presence == Presence::Computed {
        return true;
    }
    let is_uuid_argument = matches!(name, "uuid" | "guid") || has_format(paths, attribute, "uuid");
    if is_integer && is_uuid_argument && attribute.kind == Kind::String && !has_same_name {
        return false;
    }
    let is_free_text = attribute.kind == Kind::String
        && !has_same_name
        && !is_id_name(name)
        && !has_format(paths, attribute, "uuid");
    if mapped_location(paths).is_some() {
        return attribute.presence != Presence::Required && !is_free_text;
    }
    // An undescribed response may have the id. If not, the provider tries the name.
    let is_undescribed = !infer::wording::has_status(paths.create, "204")
        && paths
            .create
            .success()
            .is_none_or(|schema| api.takes_any_object(&api.schema(schema)));
    let may_return_id = (missing_id::has_location(paths.create) || is_undescribed)
        && naming::attribute(parameter).is_ok_and(|own| is_id_name(&own));
    let takes_id = is_uuid || is_integer || may_return_id;
    !(is_free_text && takes_id)
}

/// The location of the id in the create response, if the mapping's `id` specifies one.
pub fn mapped_location<'a>(paths: &Paths<'a>) -> Option<&'a Told> {
    match &paths.subject.entry?.identity.id.as_ref()?.value {
        Id::Told(told) => Some(told),
        Id::Attributes(_) => None,
    }
}

/// Whether the name or the description of the parameter offers the id as an alternative.
pub fn accepts_id(paths: &Paths<'_>, parameter: &str) -> bool {
    let described = paths.item.parameter(parameter);
    let name = naming::attribute(parameter).unwrap_or_default();
    let texts = [
        Some(name.as_str()),
        described.map(|one| one.description.as_str()),
    ];
    texts.into_iter().flatten().any(|text| {
        let text = text.to_ascii_lowercase();
        let words = text.split(|one: char| !one.is_alphanumeric());
        let words: Vec<_> = words.filter(|word| !ids::ARTICLES.contains(word)).collect();
        let is_name = |word| id::is_name(word) || ["username", "label"].contains(&word);
        let is_id = |word| id::OPAQUE.contains(&word);
        let is_pair = |id, name| is_id(id) && is_name(name);
        let mut choices = words.windows(3).filter(|three| three[1] == "or");
        choices.any(|three| is_pair(three[0], three[2]) || is_pair(three[2], three[0]))
    })
}

/// Whether the server assigns this id although a request has it, because that request only repeats the object's schema.
pub fn is_server_assigned(paths: &Paths<'_>, name: &str, attribute: &Attribute) -> bool {
    let is_optional = presence::is_optional(attribute.presence);
    let bodies = paths.declared(&attribute.wire).bodies;
    let is_parameter = paths.item.parameter(&attribute.wire).is_some();
    if bodies.all().next().is_none() && !is_parameter {
        return false;
    }
    // The create does not take it, and the update only repeats it.
    if is_optional && attribute.sent == Sent::OnUpdate && is_id_name(name) {
        return true;
    }
    let (Some(created), true) = (&bodies.created, is_optional) else {
        return false;
    };
    if attribute.returned != Returned::Always || attribute.default.is_some() {
        return false;
    }
    let Some(sent) = &bodies.create else {
        return is_id_name(name);
    };
    // A client may choose a string, unless the description says otherwise.
    let description = &paths.subject.context.api.schema(&sent.schema).description;
    let is_described = prose::is_generated(description)
        && !prose::has_default(description)
        && !description.to_ascii_lowercase().contains("if ");
    id::OPAQUE.contains(&name)
        && sent.schema == created.schema
        && (attribute.kind == Kind::Integer || is_described)
}

/// Whether the update can rename the object. A body that repeats the create's says nothing about that.
pub fn is_renamable(paths: &Paths<'_>, name: &str, attribute: &Attribute) -> bool {
    let bodies = paths.declared(&attribute.wire).bodies;
    let (Some(create), Some(update)) = (&bodies.create, &bodies.update) else {
        return false;
    };
    let description = &paths.subject.context.api.schema(&update.schema).description;
    let is_fixed = prose::is_immutable(description)
        || values::FIXED_ID
            .iter()
            .any(|phrase| description.to_ascii_lowercase().contains(phrase));
    create.required
        && !update.required
        && attribute.sent == Sent::Always
        && attribute.returned == Returned::Always
        && !attribute.replaces
        && !is_fixed
        && ["name", "slug"].iter().any(|word| name.ends_with(word))
}

fn has_format(paths: &Paths<'_>, attribute: &Attribute, format: &str) -> bool {
    let field = paths.declared(&attribute.wire);
    let schemas = field.schemas(paths.subject.context.api);
    schemas.iter().any(|one| one.format == format)
}
