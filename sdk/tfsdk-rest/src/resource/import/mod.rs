//! Imports an object: parses an import ID such as `north/7` by the resource's template (`{stand}/{id}`) into the
//! attributes that the following read needs. An ID such as `name:tea` that finds nothing is a `lookup`.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which values does an ID such as `name:eth0,labels.env:prod` ask for? | `terms` |
//! | Which listed object has them? | `lookup` |
//! | Which elements of a create-only shared collection does the import put into the state? | `listed` |

pub(crate) mod listed;
pub(crate) mod lookup;
mod terms;

use super::identity::schema::{copy_to_state, names_in};
use super::identity::{self, evidence};
use super::{RestResource, read, write};
use crate::client::parameters;
use crate::convergence::{Against, compare};
use crate::declaration::{Presence, Resource};
use crate::exchange::{Exchange, check_types};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::value::plain_text::one_line;
use crate::value::{at, declared, look_up, put, put_into, typed};
use crate::wire::location;
use crate::wire::request::path;
use crate::wire::request::{argument, parameter_attribute};
use tfsdk::Value;
use tfsdk::resource::{ImportRequest, ImportResponse};
use tfsdk_conventions::Template;

/// Fills the state from the import ID or the resource identity. A singleton accepts any ID and is read at once,
/// because it has no id to put in the state.
pub(super) async fn import_object(
    resource: &RestResource,
    request: ImportRequest<'_>,
    response: &mut ImportResponse,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    if let Some(identity) = request.identity {
        copy_to_state(declaration, identity, &mut response.state);
        return provided(resource, &mut response.state);
    }
    if let Some(found) = Box::pin(lookup::import_by_lookup(
        resource,
        &request,
        &response.state,
    ))
    .await?
    {
        response.state = found;
        return Ok(());
    }
    let values =
        parse_import_id(declaration, request.id).map_err(|failure| match lookup::lookup_advice(
            resource,
        ) {
            Some(advice) => failure.and(&advice),
            None if request.id.contains(':') => failure.for_maintainer(lookup::NEEDS_LIST),
            None => failure,
        })?;
    if !values.is_empty() {
        address(resource, values, &mut response.state)?;
        return resolve_name(resource, &request, &mut response.state).await;
    }
    let exchange = resource.exchange(resource.client()?, request.context, Known::nothing());
    let Some(decoded) = read::fetch(declaration, &exchange, &response.state).await? else {
        return Err(Failure::new(
            "The object to import does not exist in the API. Check the provider's \
             `endpoint`, or create the object instead of importing it.",
        ));
    };
    check_types(&exchange, &decoded)?;
    let attributes = declaration.attributes;
    let found = compare(attributes, &response.state, &decoded.value, Against::State);
    response.state = found.value;
    resource.private.get().singleton = true;
    Ok(())
}

/// Puts the parts of an import ID into `state`, with those that the provider block supplies.
fn address(
    resource: &RestResource,
    values: Vec<(String, Value)>,
    state: &mut Value,
) -> Result<(), Failure> {
    for (name, value) in values {
        put_into(resource.declaration.attributes, state, &name, value);
    }
    provided(resource, state)
}

/// Advice for when the first read after an import fails; `None` for any other read.
pub(super) fn import_advice(resource: &RestResource) -> Option<String> {
    let binding = resource.declaration.binding;
    if binding.import_id.is_empty() || !resource.private.get().is_being_imported() {
        return None;
    }
    let formats = [&[binding.import_id], binding.other_import_ids].concat();
    Some(format!(
        "Check the import ID: this provider expects the format {}, which may differ from \
         that of other providers.{}",
        placeholders(&formats.join(" or ")),
        lookup::lookup_advice(resource).map_or_else(String::new, |advice| format!(" {advice}"))
    ))
}

/// `: the import ID is "7"`, or nothing if the objects have none that may be shown.
pub(super) fn import_hint(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    objects: &[Value],
) -> String {
    let import_id = |object| {
        Some(
            exchange
                .shown(&import_id_of(declaration, object)?)
                .to_string(),
        )
    };
    match Vec::from_iter(objects.iter().rev().filter_map(import_id).take(5)).join(" or ") {
        ids if ids.is_empty() => ids,
        ids => format!(": the import ID is {ids}"),
    }
}

fn import_id_of(declaration: &'static Resource, object: &Value) -> Option<Value> {
    let (mut id, mut rest) = (String::new(), declaration.binding.import_id);
    while let Some((before, name, after)) = Template::new(rest).split_first() {
        declared(declaration.attributes, name).filter(|one| !one.sensitive)?;
        id = id + before + &argument(look_up(object, name)?)?;
        rest = after;
    }
    (!id.is_empty()).then(|| Value::string(id + rest))
}

/// Parses an import ID, which may omit the parts that the provider block supplies.
fn parse_import_id(
    declaration: &'static Resource,
    id: &str,
) -> Result<Vec<(String, Value)>, Failure> {
    if let Some(values) = parse_as_path(declaration, id) {
        return Ok(values);
    }
    let whole = parse_any(declaration, id);
    let short = short_template(declaration);
    let parts = names_in(declaration.binding.import_id).count();
    match whole {
        Err(_) if (1..parts).contains(&names_in(&short).count()) => {
            parse_template(declaration, &short, id).or(whole)
        }
        whole => whole,
    }
}

/// The parts of an import ID that is the object's path or URL.
fn parse_as_path(declaration: &'static Resource, id: &str) -> Option<Vec<(String, Value)>> {
    let (binding, attributes) = (declaration.binding, declaration.attributes);
    let evidence = evidence::evidence(declaration)?;
    let template =
        identity::item_path(declaration).filter(|path| location::has_fixed_segment(path))?;
    evidence.id_in(id)?;
    let found = location::parameters(template, id);
    // `branches/a` may be a name, and `north/drinks/7` a parent and a name.
    let is_whole = id.matches('/').count() + 1 >= 2 * found.len();
    if !(path::is_link(id) || is_whole && evidence.attribute.presence == Presence::Computed) {
        return None;
    }
    let part = |name: &str| {
        let is_for_name = |parameter| {
            parameter_attribute(parameter, attributes, binding.path_parameters) == Some(name)
        };
        let (_, text) = found.iter().find(|(parameter, _)| is_for_name(parameter))?;
        let value = typed(declared(attributes, name), name, text).ok()?;
        Some((name.to_owned(), value))
    };
    names_in(binding.import_id).map(part).collect()
}

/// Stores the id as the API spells it, where the import ID was a URL, or a name that a rename would break.
async fn resolve_name(
    resource: &RestResource,
    request: &ImportRequest<'_>,
    state: &mut Value,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let evidence = evidence::evidence(declaration).filter(|id| id.attribute.returned);
    let Some(id) = evidence.filter(|id| id.attribute.presence == Presence::Computed) else {
        return Ok(());
    };
    let takes_either = ["_or_", "-or-", "Or"]
        .iter()
        .any(|word| id.parameter.contains(word));
    if !takes_either && parse_as_path(declaration, request.id).is_none() {
        return Ok(());
    }
    let exchange = resource.exchange(resource.client()?, request.context, Known::nothing());
    let Some(found) = read::fetch(declaration, &exchange, state).await? else {
        return Ok(());
    };
    let mut resolved = state.clone();
    put(&mut resolved, id.name, at(&found.value, id.name).clone());
    if resolved != *state
        && let Ok(Some(again)) = read::fetch(declaration, &exchange, &resolved).await
        && identity::has_same_id(declaration, &found.value, &again.value)
    {
        *state = resolved;
    }
    Ok(())
}

/// Fills in the attributes that come from the provider block, where the import has not set them.
fn provided(resource: &RestResource, state: &mut Value) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let from = declaration.binding.from_provider;
    if from.is_empty() {
        return Ok(());
    }
    let attributes = declaration.attributes;
    let binding = declaration.binding;
    let is_needed = |name: &str| {
        let read = binding.read.as_ref();
        read.is_none_or(|read| write::parameters(declaration, read).any(|one| one == name))
    };
    for pair @ (name, source) in from {
        // An optional scope that locates nothing is left to the read: the object may have none.
        let mut requests = binding.update.iter().chain(&binding.delete);
        let locates = is_needed(name)
            || requests
                .any(|request| write::parameters(declaration, request).any(|one| one == *name));
        if locates || !parameters::is_optional(source) {
            let only = std::slice::from_ref(pair);
            parameters::fill_needed(resource.client()?, attributes, only, state, is_needed)?;
        }
    }
    Ok(())
}

/// Parses `id` by the first import format that fits. Most fixed text first, because `{id}` alone fits any id.
fn parse_any(resource: &Resource, id: &str) -> Result<Vec<(String, Value)>, Failure> {
    let binding = resource.binding;
    if binding.other_import_ids.is_empty() {
        return parse_template(resource, binding.import_id, id);
    }
    let mut templates = [&[binding.import_id], binding.other_import_ids].concat();
    templates.sort_by_key(|template| {
        let variable: usize = names_in(template).map(|name| name.len() + 2).sum();
        std::cmp::Reverse(template.len() - variable)
    });
    let fitting = templates
        .iter()
        .find_map(|template| parse_template(resource, template, id).ok());
    fitting.ok_or_else(|| wrong_format(&templates.join(" or "), id))
}

/// The import ID template without the parts that the provider block supplies.
fn short_template(resource: &Resource) -> String {
    let binding = resource.binding;
    let mut short = String::new();
    let mut rest = binding.import_id;
    while let Some((before, name, after)) = Template::new(rest).split_first() {
        let mut provided = binding.from_provider.iter();
        if !provided.any(|(known, _)| *known == name) {
            if !short.is_empty() {
                short.push_str(before);
            }
            short.push_str(&format!("{{{name}}}"));
        }
        rest = after;
    }
    short
}

/// Parses `id` by `template` into attribute names and values. An empty template gives none.
pub(crate) fn parse_template(
    resource: &Resource,
    template: &str,
    id: &str,
) -> Result<Vec<(String, Value)>, Failure> {
    let mut values = Vec::new();
    let mut template_rest = template;
    let mut rest = id;
    while let Some((before, name, after)) = Template::new(template_rest).split_first() {
        rest = rest
            .strip_prefix(before)
            .ok_or_else(|| wrong_format(template, id))?;
        let separator = after.find('{').map_or(after, |next| &after[..next]);
        let text = if separator.is_empty() && after.is_empty() {
            std::mem::take(&mut rest)
        } else {
            // Separators are not escaped, so only the last attribute may contain one.
            let (text, _) = rest
                .split_once(separator)
                .filter(|_| !separator.is_empty())
                .ok_or_else(|| wrong_format(template, id))?;
            rest = &rest[text.len()..];
            text
        };
        if text.is_empty() {
            return Err(wrong_format(template, id));
        }
        let value = typed(declared(resource.attributes, name), name, text).map_err(|failure| {
            Failure::new(format!(
                "The import ID must have the format {}, where {failure}",
                placeholders(template)
            ))
        })?;
        values.push((name.to_owned(), value));
        template_rest = after;
    }
    if !template.is_empty() && rest != template_rest {
        return Err(wrong_format(template, id));
    }
    Ok(values)
}

fn placeholders(template: &str) -> String {
    template.replace('{', "<").replace('}', ">")
}

fn wrong_format(template: &str, id: &str) -> Failure {
    let form = placeholders(template);
    Failure::new(format!(
        "The import ID must have the format {form}, with a value for each part, but is \"{}\".",
        one_line(id, 200)
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{Attribute, Binding, integer, string};
    use tfsdk::Number;

    static ATTRIBUTES: &[Attribute] = &[string("stand"), integer("id")];
    static NESTED: Binding = Binding::new().import_id("{stand}/{id}");
    static SWAPPED: Binding = Binding::new().import_id("{id}/{stand}");
    static SINGLE: Binding = Binding::new();

    fn parse_import_id(
        binding: &'static Binding,
        id: &str,
    ) -> Result<Vec<(String, Value)>, String> {
        let resource = Resource::new("kiosk_drink", ATTRIBUTES, binding);
        parse_template(&resource, binding.import_id, id).map_err(|failure| failure.to_string())
    }

    #[test]
    fn parts_are_typed() {
        assert_eq!(
            parse_import_id(&NESTED, "north/7").unwrap(),
            [
                ("stand".to_owned(), Value::string("north")),
                ("id".to_owned(), Value::from(7))
            ]
        );
        let big = parse_import_id(&NESTED, "n/18446744073709551616").unwrap();
        assert_eq!(
            big[1].1,
            Value::Number(Number::parse("18446744073709551616").unwrap())
        );
    }

    #[test]
    fn what_the_provider_gives_may_be_left_out() {
        let short = |template, from| {
            static HOLDER: &[(&str, &str)] = &[("stand", "stand")];
            let from = if from { HOLDER } else { &[] };
            let binding = Box::leak(Box::new(Binding::new().import_id(template)));
            binding.from_provider = from;
            short_template(&Resource::new("kiosk_drink", ATTRIBUTES, binding))
        };
        assert_eq!(short("{stand}/{id}", true), "{id}");
        assert_eq!(short("{id}/{stand}", true), "{id}");
        assert_eq!(short("{a}/{stand}:{id}", true), "{a}:{id}");
        assert_eq!(short("{stand}", true), "");
        assert_eq!(short("{stand}/{id}", false), "{stand}/{id}");
    }

    #[test]
    fn the_last_part_may_contain_the_separator() {
        assert_eq!(
            parse_import_id(&SWAPPED, "7/north/east").unwrap(),
            [
                ("id".to_owned(), Value::from(7)),
                ("stand".to_owned(), Value::string("north/east"))
            ]
        );
    }

    #[test]
    fn mistakes_are_explained() {
        for id in ["", "north", "north/", "/7"] {
            let failure = parse_import_id(&NESTED, id).unwrap_err();
            assert!(failure.contains("<stand>/<id>"), "{id}: {failure}");
        }
        assert!(
            parse_import_id(&NESTED, "north/x")
                .unwrap_err()
                .contains("`id` must be a number")
        );
        assert!(
            parse_import_id(&NESTED, "a/b/7")
                .unwrap_err()
                .contains("`id` must be a number")
        );
        assert!(
            parse_import_id(&NESTED, "n/1.5")
                .unwrap_err()
                .contains("must be a number")
        );
    }

    #[test]
    fn a_single_object_takes_any_text() {
        assert_eq!(parse_import_id(&SINGLE, "settings").unwrap(), []);
    }
}
