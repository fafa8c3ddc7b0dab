//! Converts Stainless's pagination schemes to the mapping's `pagination` of a list operation.

use super::config::Value;
use crate::openapi::{Api, Location, Operation};
use crate::source::quote::flow;

const PROPERTY: &str = "x-stainless-pagination-property";

/// Whether the operation has the scheme's parameters and response properties.
pub fn fits(scheme: &Value<'_>, api: &Api, operation: &Operation) -> bool {
    let has_parameter = |name: &str| operation.parameter_in(Location::Query, name).is_some();
    let Some(response) = operation.success().map(|position| api.schema(position)) else {
        return false;
    };
    let has_property = |(name, field): &(&str, Value<'_>)| {
        let marks = field.get(PROPERTY);
        response.property(name).is_some()
            || marks.get("from_header").is_set()
            || marks.get("is_top_level_array").is_set()
    };
    scheme
        .get("request")
        .members()
        .iter()
        .all(|(name, _)| has_parameter(name))
        && scheme.get("response").members().iter().all(has_property)
}

/// The `pagination` value for `scheme`, as inline YAML; `None` if its type or the purpose of its fields is unknown.
pub fn convert(scheme: &Value<'_>) -> Option<String> {
    let (request, response) = (scheme.get("request"), scheme.get("response"));
    let mut keys = match scheme.get("type").text()? {
        "cursor" => vec![
            (
                "cursor",
                field(
                    &request,
                    "next_cursor_param",
                    &["cursor", "next_cursor", "after", "page_token"],
                )?,
            ),
            (
                "next",
                field(
                    &response,
                    "next_cursor_field",
                    &["next_cursor", "cursor", "next", "next_page_token"],
                )?,
            ),
        ],
        "cursor_id" => {
            let mut lists = response.members().into_iter();
            let id = lists.find_map(|(_, list)| {
                field(
                    &list.get("items").get("properties"),
                    "cursor_item_id",
                    &["id"],
                )
            });
            vec![
                (
                    "after",
                    field(
                        &request,
                        "next_cursor_id_param",
                        &["after", "starting_after", "after_id"],
                    )?,
                ),
                ("property", id?),
            ]
        }
        "cursor_url" => {
            let url = field(&response, "cursor_url_field", &["next", "next_url"])?;
            if url.eq_ignore_ascii_case("header:link") {
                return Some("link_header".to_owned());
            }
            vec![("next_url", url)]
        }
        "offset" => vec![(
            "offset",
            field(&request, "offset_count_param", &["offset", "skip"])?,
        )],
        "page_number" => vec![(
            "page",
            field(&request, "page_number_param", &["page", "page_number"])?,
        )],
        _ => return None,
    };
    keys.extend(field(&response, "has_next_page", &["has_more"]).map(|name| ("more", name)));
    keys.extend(field(&response, "offset_total_count_field", &[]).map(|name| ("total", name)));
    let pairs: Vec<_> = keys
        .iter()
        .map(|(key, value)| format!("{key}: {}", flow(value)))
        .collect();
    Some(format!("{{{}}}", pairs.join(", ")))
}

/// The field with this purpose, else one without a purpose that has a usual name.
fn field(fields: &Value<'_>, purpose: &str, usual: &[&str]) -> Option<String> {
    find(fields, &|_, mark| mark == Some(purpose)).or_else(|| {
        find(fields, &|name, mark| {
            mark.is_none() && usual.contains(&name)
        })
    })
}

fn find(fields: &Value<'_>, is_wanted: &dyn Fn(&str, Option<&str>) -> bool) -> Option<String> {
    fields.members().into_iter().find_map(|(name, field)| {
        let marks = field.get(PROPERTY);
        if !is_wanted(name, marks.get("purpose").text()) {
            let inner = find(&field.get("properties"), is_wanted);
            return inner.map(|inner| format!("{name}.{inner}"));
        }
        let header = marks.get("from_header").text();
        Some(header.map_or_else(|| name.to_owned(), |header| format!("header:{header}")))
    })
}
