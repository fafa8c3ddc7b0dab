//! Prints the blocks of example configurations as HCL.

use super::hcl::{self, assignments, block, quoted};
use super::literals;
use super::sample::{Member, Sample, members};
use super::variables::Variables;
use crate::model;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;

/// Requires and configures the provider for all other examples. It has no version, which only a release knows.
pub fn provider(provider: &model::Provider) -> String {
    let default = &provider.endpoint.default;
    let is_needed = default.is_empty() || default.starts_with('/');
    let endpoint = (is_needed && provider.extensions.offers("endpoint"))
        .then(|| ("endpoint", quoted("https://api.example.com")));
    let header = format!("provider {}", quoted(&provider.name));
    let (mut blocks, mut values) = (vec![required_provider(provider)], Vec::from_iter(endpoint));
    for name in needed_parameters(provider) {
        let variable = format!("{}_{name}", provider.name.replace('-', "_"));
        let environment = &provider.parameters[name].environment;
        let description = format!("The examples need this, or {environment} in the environment.");
        let body = assignments([
            ("description", quoted(&description)),
            ("type", "string".to_owned()),
            ("default", "null".to_owned()),
        ]);
        blocks.push(block(&format!("variable {}", quoted(&variable)), &body));
        values.push((name, format!("var.{variable}")));
    }
    blocks.push(block(&header, &assignments(values)));
    blocks.join("\n\n")
}

/// The provider's defaults that requests need. The other examples omit their arguments.
fn needed_parameters(provider: &model::Provider) -> BTreeSet<&str> {
    let resources = provider.resources.values();
    let resources = resources.map(|one| (&one.from_provider, &*one.attributes));
    let sources = provider.data_sources.values();
    let sources = sources.map(|one| (&one.from_provider, &one.arguments));
    let all = resources.chain(sources).flat_map(|(defaults, attributes)| {
        defaults.iter().filter(move |(name, _)| {
            let attribute = attributes.get(name.as_str());
            attribute.is_some_and(|one| !one.handling.optional_default)
        })
    });
    let names = all.map(|(_, source)| source.as_str());
    names
        .filter(|name| provider.parameters.contains_key(*name) && provider.extensions.offers(name))
        .collect()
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

/// The smallest valid block of a query, with a variable for each parent.
pub fn list(provider: &str, type_name: &str, attributes: &model::AttributeMap) -> String {
    let mut lines = assignments([("provider", provider.to_owned())]);
    let (mut variables, mut all) = (Variables::default(), members(attributes, 0));
    for one in &mut all {
        let expression = variables.refer(&one.name, "parent", &attributes[one.name.as_str()]);
        one.value = Some(Sample::Expression(expression));
    }
    if !all.is_empty() {
        hcl::paragraph(&mut lines, &block("config", &body(&all)));
    }
    let blocks = variables.blocks().chain([named("list", type_name, &lines)]);
    Vec::from_iter(blocks).join("\n\n")
}

/// The assignments, and a comment for each argument without a value.
pub fn body<'m>(members: impl IntoIterator<Item = &'m Member>) -> String {
    lines(members, str::to_owned)
}

fn lines<'m>(members: impl IntoIterator<Item = &'m Member>, key: fn(&str) -> String) -> String {
    let (known, unknown): (Vec<_>, Vec<_>) =
        members.into_iter().partition(|one| one.value.is_some());
    let known = known.into_iter();
    let mut text =
        assignments(known.filter_map(|one| Some((key(&one.name), value(one.value.as_ref()?)))));
    for Member { name, .. } in unknown {
        hcl::paragraph(
            &mut text,
            &format!("# {name} is required: set a value of your own"),
        );
    }
    text
}

/// The body of a resource: its attributes, and then its blocks.
pub fn resource_body(resource: &model::Resource, members: &[Member]) -> String {
    let mut members = members.to_vec();
    write_as_maps(&resource.attributes, &mut members);
    let (blocks, members) = (&resource.state.blocks, &members[..]);
    let mut text = body(members.iter().filter(|one| !blocks.contains_key(&one.name)));
    nested_blocks(&mut text, blocks, "", members);
    text
}

/// Converts the lists that Terraform sees as maps.
fn write_as_maps(attributes: &model::AttributeMap, members: &mut [Member]) {
    fn inside(attributes: &model::AttributeMap, sample: &mut Sample) {
        match sample {
            Sample::Object(members) => write_as_maps(attributes, members),
            Sample::List(all) => all.iter_mut().for_each(|one| inside(attributes, one)),
            Sample::Map(all) => all.iter_mut().for_each(|(_, one)| inside(attributes, one)),
            _ => {}
        }
    }
    for member in members {
        let Some((attribute, sample)) = attributes.get(&member.name).zip(member.value.as_mut())
        else {
            continue;
        };
        if let Some(attributes) = attribute.kind.object() {
            inside(attributes, sample);
        }
        if let (Some((key, _)), Sample::List(elements)) = (attribute.map_key(), &*sample) {
            let entries: BTreeMap<_, _> =
                elements.iter().filter_map(|one| entry(key, one)).into_map();
            *sample = Sample::Expression(hcl::braces(&assignments(entries)));
        }
    }
}

/// The key and the value of an element in its map.
fn entry(key: &str, element: &Sample) -> Option<(String, String)> {
    let Sample::Object(members) = element else {
        return None;
    };
    let (keys, others): (Vec<_>, Vec<_>) = members.iter().partition(|one| one.name == key);
    let key = match keys.first().and_then(|one| one.value.as_ref()) {
        Some(Sample::Expression(expression)) => format!("({expression})"),
        sample => hcl::key(
            &sample
                .and_then(Sample::single)
                .unwrap_or_else(|| key.to_owned()),
        ),
    };
    Some((key, hcl::braces(&lines(others, hcl::key))))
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
            let mut inner = body(arguments);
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
        Sample::Encoded(json) => format!(
            "jsonencode({})",
            value(&literals::typed(json, &model::Kind::Dynamic))
        ),
        Sample::Dynamic => "{}".to_owned(),
        Sample::Null => "null".to_owned(),
        Sample::List(elements) => hcl::list(elements.iter().map(value)),
        Sample::Map(entries) => hcl::object(entries.iter().map(|(key, one)| (key, value(one)))),
        Sample::Object(members) => hcl::braces(&lines(members, hcl::key)),
        Sample::Expression(expression) => expression.clone(),
    }
}
