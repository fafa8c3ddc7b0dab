//! Parses and prints import IDs. For the template `{stand}/{id}`, these formats are tried in order:
//!
//! | Format | Example |
//! | --- | --- |
//! | The object's path or URL | `/stands/north/drinks/7` |
//! | The template, or another one that the mapping lists | `north/7` |
//! | The template without the parts that the provider block supplies | `7` |

use crate::declaration::{Presence, Resource};
use crate::failure::Failure;
use crate::resource::identity::schema::names_in;
use crate::resource::identity::{self, evidence};
use crate::value::plain_text::one_line;
use crate::value::{declared, look_up, typed};
use crate::wire::location;
use crate::wire::request::{argument, parameter_attribute, path};
use tfsdk::Value;
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::OrderBy;

/// The addresses of the attributes in an import ID, with their values.
pub(super) type Parts = Vec<(String, Value)>;

pub(super) fn parse(declaration: &'static Resource, id: &str) -> Result<Parts, Failure> {
    if let Some(parts) = parse_as_path(declaration, id) {
        return Ok(parts);
    }
    let by_full_template = parse_any(declaration, id);
    let short = short_template(declaration);
    let full_count = names_in(declaration.binding.import_id).count();
    let short_count = names_in(&short).count();
    let has_short_form = 0 < short_count && short_count < full_count;
    if by_full_template.is_err() && has_short_form {
        // If the short form fails too, the error shows the full one.
        return parse_template(declaration, &short, id).or(by_full_template);
    }
    by_full_template
}

/// The import ID of `object`; `None` if it lacks a part, or a part is a secret.
pub(super) fn of_object(declaration: &'static Resource, object: &Value) -> Option<Value> {
    let (mut id, mut rest) = (String::new(), declaration.binding.import_id);
    while let Some((before, name, after)) = Template::new(rest).split_first() {
        if declared(declaration.attributes, name)?.sensitive {
            return None;
        }
        id = id + before + &argument(look_up(object, name)?)?;
        rest = after;
    }
    (!id.is_empty()).then(|| Value::string(id + rest))
}

/// The parts of an import ID that is the object's path or URL.
pub(super) fn parse_as_path(declaration: &'static Resource, id: &str) -> Option<Parts> {
    let (binding, attributes) = (declaration.binding, declaration.attributes);
    let own_id = evidence::evidence(declaration)?;
    let template = identity::item_path(declaration)?;
    if !location::has_fixed_segment(template) || own_id.id_in(id).is_none() {
        return None;
    }
    let parameters = location::parameters(template, id);
    // Text without a leading `/` is ambiguous: `branches/a` may be a name, and `north/drinks/7` a parent and a name. It
    // counts as a path only if the API assigns the id, and if it has two segments for each parameter, as
    // `stands/north/drinks/7` has.
    let has_all_segments = id.matches('/').count() + 1 >= 2 * parameters.len();
    let is_relative_path = has_all_segments && own_id.attribute.presence == Presence::Computed;
    if !path::is_link(id) && !is_relative_path {
        return None;
    }
    let attribute_of =
        |parameter| parameter_attribute(parameter, attributes, binding.path_parameters);
    let mut parts = Parts::new();
    for name in names_in(binding.import_id) {
        let (_, text) = parameters
            .iter()
            .find(|(parameter, _)| attribute_of(parameter) == Some(name))?;
        parts.push((
            name.to_owned(),
            typed(declared(attributes, name), name, text).ok()?,
        ));
    }
    Some(parts)
}

/// Parses `id` by the first import format that fits. Formats with more fixed text are tried first, because `{id}` alone
/// fits any id.
fn parse_any(resource: &Resource, id: &str) -> Result<Parts, Failure> {
    let binding = resource.binding;
    if binding.other_import_ids.is_empty() {
        return parse_template(resource, binding.import_id, id);
    }
    let mut templates = [&[binding.import_id], binding.other_import_ids].concat();
    templates.order_by_key(|template| {
        let placeholder_length: usize =
            names_in(template).map(|name| name.len() + "{}".len()).sum();
        std::cmp::Reverse(template.len() - placeholder_length)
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
        if !identity::is_from_provider(resource, name) {
            if !short.is_empty() {
                short.push_str(before);
            }
            short.push_str(&format!("{{{name}}}"));
        }
        rest = after;
    }
    short
}

/// Parses `id` by `template`. An empty template gives no parts.
pub(crate) fn parse_template(
    resource: &Resource,
    template: &str,
    id: &str,
) -> Result<Parts, Failure> {
    let wrong = || wrong_format(template, id);
    let mut parts = Parts::new();
    let (mut template_rest, mut rest) = (template, id);
    while let Some((before, name, after)) = Template::new(template_rest).split_first() {
        rest = rest.strip_prefix(before).ok_or_else(wrong)?;
        let text = first_value(rest, after)
            .filter(|text| !text.is_empty())
            .ok_or_else(wrong)?;
        let value = typed(declared(resource.attributes, name), name, text).map_err(|failure| {
            Failure::new(format!(
                "The import ID must have the format {}, where {failure}",
                placeholders(template)
            ))
        })?;
        parts.push((name.to_owned(), value));
        (template_rest, rest) = (after, &rest[text.len()..]);
    }
    if !template.is_empty() && rest != template_rest {
        return Err(wrong());
    }
    Ok(parts)
}

/// The value at the start of `text`. `after` is the rest of the template: for `north/7` and `/{id}`, the value is
/// `north`. Separators are not escaped, so only the last value may contain one.
fn first_value<'t>(text: &'t str, after: &str) -> Option<&'t str> {
    if after.is_empty() {
        return Some(text);
    }
    let separator = after.find('{').map_or(after, |next| &after[..next]);
    if separator.is_empty() {
        return None;
    }
    text.split_once(separator).map(|(value, _)| value)
}

/// `<stand>/<id>` for `{stand}/{id}`.
pub(super) fn placeholders(template: &str) -> String {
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
