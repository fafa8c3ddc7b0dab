//! Example configurations: the smallest block that is valid.

use super::hcl::{self, assignments, block, quoted};
use super::sample::{Member, Sample, members};
use crate::model;
use std::collections::BTreeMap;

/// Expressions by name; `None` where no valid value was found.
pub type Arguments = BTreeMap<String, Option<String>>;

/// Requires and configures the provider. It has no version, which only a release knows.
pub fn provider(provider: &model::Provider) -> String {
    let default = &provider.endpoint.default;
    let endpoint = (default.is_empty() || default.starts_with('/'))
        .then(|| ("endpoint", quoted("https://api.example.com")));
    let header = format!("provider {}", quoted(&provider.name));
    format!(
        "{}\n\n{}",
        required_provider(provider),
        block(&header, &assignments(endpoint))
    )
}

/// The `terraform` block with the provider's source address.
pub fn required_provider(provider: &model::Provider) -> String {
    let source = hcl::braces(&assignments([("source", quoted(&provider.registry))]));
    let entry = assignments([(&provider.name, source)]);
    block("terraform", &block("required_providers", &entry))
}

/// `KEYWORD "TYPE" "example" { … }`
pub fn named(keyword: &str, type_name: &str, body: &str) -> String {
    block(
        &format!("{keyword} {} \"example\"", quoted(type_name)),
        body,
    )
}

/// The smallest valid block of a query.
pub fn list(provider: &str, type_name: &str, attributes: &model::AttributeMap) -> String {
    let mut lines = assignments([("provider", provider.to_owned())]);
    let config = body(arguments(attributes));
    if !config.is_empty() {
        hcl::paragraph(&mut lines, &block("config", &config));
    }
    named("list", type_name, &lines)
}

/// The arguments of the smallest valid block.
pub fn arguments(attributes: &model::AttributeMap) -> Arguments {
    members(attributes, 0).iter().map(argument).collect()
}

fn argument(member: &Member) -> (String, Option<String>) {
    (member.name.clone(), member.value.as_ref().map(value))
}

/// The assignments, and a comment for each argument without a value.
pub fn body(arguments: Arguments) -> String {
    let known = arguments
        .iter()
        .filter_map(|(name, value)| Some((name, value.clone()?)));
    let mut text = assignments(known);
    for (name, _) in arguments.iter().filter(|(_, value)| value.is_none()) {
        hcl::paragraph(
            &mut text,
            &format!("# {name} is required: set a value of your own"),
        );
    }
    text
}

/// The body of a resource: `given` without its blocks, and then the required blocks.
pub fn resource_body(resource: &model::Resource, mut given: Arguments) -> String {
    let blocks = &resource.state.blocks;
    given.retain(|name, _| !blocks.contains_key(name));
    let mut text = body(given);
    if !blocks.is_empty() {
        nested_blocks(&mut text, blocks, "", &members(&resource.attributes, 0));
    }
    text
}

fn nested_blocks(
    text: &mut String,
    blocks: &BTreeMap<String, model::Nesting>,
    prefix: &str,
    all: &[Member],
) {
    let is_block =
        |prefix: &str, member: &Member| blocks.contains_key(&format!("{prefix}{}", member.name));
    for member in all.iter().filter(|member| is_block(prefix, member)) {
        let name = &member.name;
        let elements = match &member.value {
            Some(Sample::List(elements)) => elements.as_slice(),
            Some(object) => std::slice::from_ref(object),
            None => {
                hcl::paragraph(
                    text,
                    &format!("# {name} is required: add a block of your own"),
                );
                continue;
            }
        };
        let prefix = format!("{prefix}{name}.");
        for element in elements {
            let Sample::Object(members) = element else {
                continue;
            };
            let arguments = members.iter().filter(|member| !is_block(&prefix, member));
            let mut inner = body(arguments.map(argument).collect());
            nested_blocks(&mut inner, blocks, &prefix, members);
            hcl::paragraph(text, &block(name, &inner));
        }
    }
}

fn value(sample: &Sample) -> String {
    match sample {
        Sample::Text(text) => quoted(text),
        Sample::Number(digits) => digits.clone(),
        Sample::Boolean(value) => value.to_string(),
        Sample::Json => "jsonencode({})".to_owned(),
        Sample::Dynamic => "{}".to_owned(),
        Sample::Null => "null".to_owned(),
        Sample::List(elements) => hcl::list(elements.iter().map(value)),
        Sample::Map(entries) => hcl::object(entries.iter().map(|(key, one)| (key, value(one)))),
        Sample::Object(members) => {
            let all = members.iter().map(argument);
            hcl::braces(&body(
                all.map(|(name, value)| (hcl::key(&name), value)).collect(),
            ))
        }
    }
}
