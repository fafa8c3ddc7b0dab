//! Writes a drawn configuration in Terraform's language.

use super::configs::late;
use serde_json::Value as Json;
use tfsdk::schema::Block;

/// The resource that the marked values wait for.
pub const SOURCE: &str = "resource \"terraform_data\" \"late\" {\n  input = 0\n}\n";
const ZERO: &str = "terraform_data.late.output";

pub fn body(block: &Block, object: &Json) -> String {
    let members = object.as_object().into_iter().flatten();
    let lines = members.map(|(name, value)| match block.blocks.get(name.as_str()) {
        Some(nested) => blocks(name, &nested.block, value),
        None => format!("{name} = {}\n", expression(value)),
    });
    format!("{{\n{}}}\n", lines.collect::<String>())
}

fn blocks(name: &str, inside: &Block, value: &Json) -> String {
    let known = late(value).map_or(value, |(known, _)| known);
    let objects = known
        .as_array()
        .map_or(std::slice::from_ref(known), Vec::as_slice);
    let objects = objects.iter().filter(|object| !object.is_null());
    let written = objects.map(|object| {
        let body = body(inside, object);
        match late(value) {
            Some(_) => format!("dynamic {name:?} {{\nfor_each = [[0]][{ZERO}]\ncontent {body}}}\n"),
            None => format!("{name} {body}"),
        }
    });
    written.collect()
}

fn expression(json: &Json) -> String {
    match (late(json), json) {
        (Some((value, true)), _) => refined(value),
        (Some((value, false)), _) => format!("[{value}][{ZERO}]"),
        (None, Json::Array(elements)) => {
            let elements: Vec<_> = elements.iter().map(expression).collect();
            format!("[{}]", elements.join(", "))
        }
        (None, Json::Object(entries)) => {
            let entry = |(key, value)| format!("{key} = {}", expression(value));
            let entries: Vec<_> = entries.iter().map(entry).collect();
            format!("{{ {} }}", entries.join(", "))
        }
        (None, scalar) => scalar.to_string(),
    }
}

/// An expression of which Terraform knows a prefix, bounds, or that it is not null.
fn refined(value: &Json) -> String {
    match value {
        Json::String(text) => format!("\"{text}${{[\"\"][{ZERO}]}}\""),
        Json::Number(number) => format!("({ZERO} == 0 ? {number} : 9)"),
        _ => format!("({ZERO} == 0 ? {value} : {value})"),
    }
}
