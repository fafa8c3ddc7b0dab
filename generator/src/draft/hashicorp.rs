//! Converts the `generator_config.yml` of HashiCorp's tfplugingen-openapi to a mapping, for `gen init --from`.

use super::Draft;
use super::node::Node;
use crate::report::Analysis;
use crate::source::Tree;
use crate::{infer, naming};
use tfsdk_conventions::collections::OrderBy;

pub fn provider(root: &mut Node, config: &Tree) {
    let name = config
        .get("provider")
        .and_then(|provider| provider.get("name")?.as_str());
    if let Some(Ok(name)) = name.map(naming::attribute) {
        root.entry("provider").entry("name").text(&name);
    }
}

/// Adds the resources and data sources of `config` to `draft`, and notes the keys that have no equivalent.
pub fn import(draft: &mut Draft, analysis: &Analysis, config: &Tree) {
    let Draft {
        root, not_carried, ..
    } = draft;
    root.entry("generate")
        .raw("{resources: listed, data_sources: listed}");
    note_unknown_keys(
        Some(config),
        "",
        &["provider", "resources", "data_sources"],
        not_carried,
    );
    note_unknown_keys(config.get("provider"), "provider.", &["name"], not_carried);
    for (name, settings) in members(config, "resources") {
        let place = format!("resources.{name}.");
        note_unknown_keys(
            Some(settings),
            &place,
            &["create", "read", "update", "delete", "schema"],
            not_carried,
        );
        let entry = root.entry("resources").entry(name);
        operations(entry, analysis, settings, &place, not_carried);
        entry.entry("data_sources").raw("false");
        schema(entry, settings, true, &place, not_carried);
    }
    for (name, settings) in members(config, "data_sources") {
        let place = format!("data_sources.{name}.");
        note_unknown_keys(Some(settings), &place, &["read", "schema"], not_carried);
        let Some(read) = call(settings, "read") else {
            not_carried.push(format!("`{place}read` needs a `path` and a `method`"));
            continue;
        };
        let entry = root.entry("data_sources").entry(name);
        if settings.get("schema").is_none() {
            entry.text(&read);
            continue;
        }
        entry.entry("call").text(&read);
        schema(entry, settings, false, &place, not_carried);
    }
}

/// Writes the operations that differ from those of the inferred resource.
fn operations(
    entry: &mut Node,
    analysis: &Analysis,
    settings: &Tree,
    place: &str,
    not_carried: &mut Vec<String>,
) {
    let spelled = |operation| analysis.documented(operation).map(|found| found.call());
    let read = call(settings, "read");
    let mut resources = analysis.model.resources.values();
    let inferred = resources.find(|resource| {
        read.is_some() && resource.operations.read.as_ref().and_then(spelled) == read
    });
    if let Some(resource) = inferred {
        entry.entry("at").text(&resource.at);
    }
    let found = inferred.map(|resource| &resource.operations);
    for (step, found) in [
        ("create", found.map(|found| &found.create)),
        ("read", found.and_then(|found| found.read.as_ref())),
        ("update", found.and_then(|found| found.update.as_ref())),
        ("delete", found.and_then(|found| found.delete.as_ref())),
    ] {
        match (call(settings, step), found.and_then(spelled)) {
            (Some(configured), found) if Some(&configured) != found.as_ref() => {
                entry.entry(step).text(&configured)
            }
            (None, _) if settings.get(step).is_some() || ["create", "read"].contains(&step) => {
                not_carried.push(format!("`{place}{step}` needs a `path` and a `method`"));
            }
            // That tool generates schemas only: an absent step does not mean that there is none.
            (None, Some(found)) => entry.remark(&format!("The {step} is inferred: `{found}`.")),
            _ => {}
        }
    }
}

fn schema(
    entry: &mut Node,
    settings: &Tree,
    is_resource: bool,
    place: &str,
    not_carried: &mut Vec<String>,
) {
    let Some(schema) = settings.get("schema") else {
        return;
    };
    note_unknown_keys(
        Some(schema),
        &format!("{place}schema."),
        &["ignores", "attributes"],
        not_carried,
    );
    let attributes = schema.get("attributes").unwrap_or(&Tree::Null);
    let place = format!("{place}schema.attributes.");
    note_unknown_keys(
        Some(attributes),
        &place,
        &["aliases", "overrides"],
        not_carried,
    );
    let id = call(settings, "read")
        .filter(|read| read.ends_with('}'))
        .and_then(|read| infer::parameters(&read).pop());
    for (parameter, alias) in members(attributes, "aliases") {
        let alias = address(alias.as_str().unwrap_or_default());
        match id.as_deref() == Some(parameter) {
            true if is_resource => entry.entry("id").text(&alias),
            // A data source's last parameter is bound to `id` already.
            true if alias == "id" => {}
            _ => entry
                .entry("attributes")
                .entry(&address(parameter))
                .entry("rename")
                .text(&alias),
        }
    }
    for ignored in schema.list("ignores") {
        let ignored = address(ignored.as_str().unwrap_or_default());
        entry
            .entry("attributes")
            .entry(&ignored)
            .raw("{ignore: true}");
    }
    for (name, changes) in members(attributes, "overrides") {
        note_unknown_keys(
            Some(changes),
            &format!("{place}overrides.{name}."),
            &["description"],
            not_carried,
        );
        if let Some(description) = changes.get("description").and_then(Tree::as_str) {
            entry
                .entry("attributes")
                .entry(&address(name))
                .entry("description")
                .text(description);
        }
    }
}

/// `category.displayName` as Terraform spells it.
fn address(dotted: &str) -> String {
    let names = dotted
        .split('.')
        .map(|name| naming::attribute(name).unwrap_or_else(|_| name.to_owned()));
    names.collect::<Vec<_>>().join(".")
}

fn call(settings: &Tree, step: &str) -> Option<String> {
    let text = |key| settings.get(step)?.get(key)?.as_str();
    Some(format!(
        "{} {}",
        text("method")?.to_ascii_uppercase(),
        text("path")?
    ))
}

/// Sorted, so that the order of keys does not reach the output.
fn members<'a>(node: &'a Tree, key: &str) -> Vec<(&'a str, &'a Tree)> {
    let members = node.get(key).into_iter().flat_map(Tree::members);
    let mut members: Vec<_> = members.map(|(name, value)| (&**name, value)).collect();
    members.order_by_key(|(name, _)| *name);
    members
}

fn note_unknown_keys(
    node: Option<&Tree>,
    place: &str,
    known: &[&str],
    not_carried: &mut Vec<String>,
) {
    let keys = node
        .into_iter()
        .flat_map(Tree::members)
        .map(|(key, _)| &**key);
    let mut keys: Vec<_> = keys.filter(|key| !known.contains(key)).collect();
    keys.sort_unstable();
    not_carried.extend(
        keys.iter()
            .map(|key| format!("`{place}{key}` has no equivalent")),
    );
}
