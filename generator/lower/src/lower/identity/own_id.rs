//! Finds the id that the server gives an object where its name does not match the path parameter, and keeps arguments
//! that are no keys out of that parameter.
//!
//! ```text
//! /widgets/{id}       responses have `widget_id`, and no `id`      `widget_id` becomes a candidate
//! /widgets/{ref}      the create returns a bare id                 the argument `name` is none any more
//! ```

use super::path_parameters::Paths;
use crate::infer::id_names;
use crate::lexicon::{first_sentence, has_phrase, ids, split, writes};
use crate::model::{Attribute, AttributeMap, Kind, Presence};
use crate::naming;
use crate::openapi::Shape;
use crate::source::Tree;
use tfsdk_conventions::{id, is_listed};

/// Corrects the `candidates` for the last path parameter, which are in order of preference.
pub fn correct(
    paths: &Paths<'_>,
    parameter: &str,
    attributes: &AttributeMap,
    candidates: &mut Vec<String>,
) {
    let declared = paths.item.parameter(parameter);
    let mut words = split(first_sentence(declared.map_or("", |one| &one.description)));
    words.extend(split(parameter));
    let takes_name = words
        .iter()
        .any(|word| is_listed(word, ids::NATURAL_KEY_WORDS));
    let takes_id = words.iter().any(|word| writes::is_opaque_id(word));
    let natural = candidates.iter().rposition(|name| name == id::NATURAL[0]);
    let own =
        named_after_object(paths, attributes).or_else(|| named_after_vendor(paths, attributes));
    if let Some(own) = own {
        match natural {
            Some(at) if takes_id && !takes_name => candidates.insert(at, own),
            _ if takes_id || !takes_name => candidates.push(own),
            _ => {}
        }
    }
    candidates.extend(natural_key(paths, parameter, attributes));
    let is_text_argument = |name: &String| {
        let is_argument =
            |one: &Attribute| one.kind == Kind::String && one.presence != Presence::Computed;
        attributes.get(name).is_some_and(is_argument) && !writes::is_opaque_id(name)
    };
    if takes_id && !takes_name && is_numeric(paths, parameter) {
        candidates.retain(|name| !is_text_argument(name));
    } else if !takes_name && (returns_bare_id(paths) || returns_id(paths, parameter)) {
        let parameter = naming::fold(parameter);
        candidates
            .retain(|name| !is_text_argument(name) || parameter.ends_with(&naming::fold(name)));
    }
}

/// The only attribute such as `gid`, `entity_id` or, for a `Widget`, `widget_id`.
fn named_after_object(paths: &Paths<'_>, attributes: &AttributeMap) -> Option<String> {
    let noun = naming::fold(&paths.subject.proposal.noun);
    let schema = paths.shapes.read.as_ref().and_then(|read| read.name());
    let schema = naming::fold(&schema.unwrap_or_default());
    let is_own = |name: &str, attribute: &Attribute| {
        let owner = naming::fold(name.rsplit_once('_').map_or("", |(owner, _)| owner));
        let is_assigned = attribute.presence == Presence::Computed;
        let is_shared = || {
            let bodies = paths.declared(&attribute.wire).bodies;
            let both = bodies.create.zip(bodies.read);
            both.is_some_and(|(sent, read)| !sent.required && sent.schema == read.schema)
        };
        let is_schema_stem = schema.starts_with(&owner) && owner.ends_with(&noun);
        let is_named = owner.is_empty()
            || owner == "entity"
            || naming::singular(&owner) == noun
            || owner == schema
            || is_schema_stem;
        is_named
            && writes::is_opaque_id(name)
            && attribute.is_readable()
            && (is_assigned || is_shared())
    };
    let mut all = attributes.iter().filter(|(name, one)| is_own(name, one));
    let (name, _) = all.next()?;
    all.next().is_none().then(|| name.clone())
}

/// `acme_id` in the "Acme API", if the server assigns it.
fn named_after_vendor(paths: &Paths<'_>, attributes: &AttributeMap) -> Option<String> {
    let (name, _) = attributes.iter().find(|(name, attribute)| {
        attribute.presence == Presence::Computed
            && attribute.is_readable()
            && id_names::is_vendor_id(paths.subject.context.api, name)
    })?;
    Some(name.clone())
}

/// The last resort: `domain` for `{domain_name}`, or the only property with the parameter's format of an address.
fn natural_key(paths: &Paths<'_>, parameter: &str, attributes: &AttributeMap) -> Option<String> {
    let api = paths.subject.context.api;
    if let [noun, last] = &split(parameter)[..]
        && is_listed(last, "address name")
        && attributes
            .get(noun)
            .is_some_and(|one| one.kind == Kind::String && one.is_readable())
    {
        return Some(noun.clone());
    }
    let declared = api.schema(paths.parameter(parameter)?);
    if !is_listed(&declared.format, ids::NATURAL_KEY_FORMATS) {
        return None;
    }
    let mut all = attributes.iter().filter(|(_, one)| {
        let returned = paths.declared(&one.wire).bodies.read;
        returned.is_some_and(|one| api.schema(&one.schema).format == declared.format)
    });
    let (name, _) = all.next()?;
    all.next().is_none().then(|| name.clone())
}

fn is_numeric(paths: &Paths<'_>, parameter: &str) -> bool {
    let api = paths.subject.context.api;
    let schema = paths.parameter(parameter).map(|one| api.schema(one));
    schema.is_some_and(|one| matches!(one.shape, Shape::Integer | Shape::Number))
}

/// Whether the create returns a scalar that is no message.
fn returns_bare_id(paths: &Paths<'_>) -> bool {
    let Some(response) = paths.create.success() else {
        return false;
    };
    let schema = paths.subject.context.api.schema(response);
    let example = schema.example.as_ref().and_then(Tree::as_str);
    let is_prose = |text: &str| text.contains(' ') || text.chars().all(char::is_alphabetic);
    let is_message = !schema.values.is_empty()
        || example.is_some_and(is_prose)
        || has_phrase(&schema.description, &ids::NOT_AN_ID);
    matches!(schema.shape, Shape::String | Shape::Integer) && !is_message
}

/// Whether the parameter is named like an id, which the create returns.
fn returns_id(paths: &Paths<'_>, parameter: &str) -> bool {
    let mut returned = paths.shapes.created.iter().flat_map(|one| one.properties());
    writes::is_opaque_id(parameter)
        && returned
            .any(|one| one.name == "id" || naming::fold(&one.name) == naming::fold(parameter))
}
