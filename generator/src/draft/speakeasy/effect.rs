//! Decides for each use of a Speakeasy annotation whether it has its effect under `extensions: [x-speakeasy]`, so that
//! `gen init` can list those that are lost.

use super::entity_operations;
use crate::draft::annotations::{Annotation, Effect};
use crate::model::Operation;
use crate::openapi::is_known_extension;
use crate::report::Analysis;
use crate::source::{Pointer, Position, Tree};
use std::collections::BTreeSet;

/// These shape only the code of client libraries.
const SDK_ONLY: [&str; 12] = [
    "docs",
    "enum-format",
    "enums",
    "errors",
    "group",
    "include",
    "max-method-params",
    "mcp",
    "model-namespace",
    "server-id",
    "test",
    "usage-example",
];

/// These describe the type, so they also apply to elements and to the schemas of parameters.
const OF_TYPES: [&str; 6] = [
    "entity",
    "entity-description",
    "enum-descriptions",
    "param-sensitive",
    "type-override",
    "unknown-values",
];

/// The kind of object that has an annotation.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Site {
    Operation,
    Parameter,
    Property,
    /// A schema under `components`, or a member of `allOf`.
    Component,
    Variant,
    /// Any other schema.
    Schema,
    Elsewhere,
}

pub struct Judge<'a> {
    analysis: &'a Analysis,
    /// The names of the components that are variants of a union.
    variants: BTreeSet<String>,
}

impl<'a> Judge<'a> {
    pub fn new(analysis: &'a Analysis) -> Self {
        let sources = &analysis.api.sources;
        let mut variants = BTreeSet::new();
        for number in 0..sources.count() {
            collect_variants(&sources.file(number).tree, &mut variants);
        }
        Self { analysis, variants }
    }

    pub fn effect(&self, annotation: &Annotation) -> Effect {
        let Annotation { owner, value, .. } = annotation;
        let file = self.analysis.api.sources.file(owner.file);
        let node = file.at(&owner.pointer).unwrap_or(&Tree::Null);
        let name = annotation.name.trim_start_matches("x-speakeasy-");
        let lost = |reason: &str| Effect::Lost(reason.to_owned());
        let text = |key| node.get(key).and_then(Tree::as_str);
        match (name, site(&owner.pointer, node)) {
            _ if SDK_ONLY.contains(&name) => Effect::SdkOnly,
            ("name-override", Site::Operation | Site::Elsewhere) => Effect::SdkOnly,
            ("example" | "extension-rewrite", _) => Effect::Unknown,
            _ if !is_known_extension(&annotation.name) => Effect::Unknown,
            ("entity-operation", Site::Operation) => self.of_operation(owner, value),
            _ if !has_supported_value(name, value) => lost("this value is not supported"),
            ("ignore" | "terraform-ignore", Site::Operation | Site::Property) => Effect::Kept,
            ("ignore" | "terraform-ignore", Site::Parameter)
                if node.get("required").and_then(Tree::as_bool) != Some(true) =>
            {
                Effect::Kept
            }
            ("ignore" | "terraform-ignore", _) => {
                lost("only properties, operations and optional parameters can be left out")
            }
            ("match", Site::Parameter) if text("in") == Some("path") => Effect::Kept,
            ("match", _) => lost("it applies only to path parameters; see `rename`"),
            ("name-override", Site::Parameter | Site::Property | Site::Variant) => Effect::Kept,
            ("name-override", Site::Component) if self.variants.contains(&owner.pointer.last()) => {
                Effect::Kept
            }
            ("name-override", _) => lost("it names a type, not an attribute; see `rename`"),
            ("deprecation-message", Site::Operation) => lost("see `deprecated` of the resource"),
            (_, Site::Property | Site::Component) => Effect::Kept,
            (_, Site::Variant | Site::Schema) if OF_TYPES.contains(&name) => Effect::Kept,
            ("entity", _) => lost("it applies only to schemas"),
            _ => lost("it applies only to properties; see `attributes` in the mapping reference"),
        }
    }

    fn of_operation(&self, position: &Position, value: &Tree) -> Effect {
        let model = &self.analysis.model;
        let is_this = |call: &Operation| {
            let documented = self.analysis.documented(call);
            documented.is_some_and(|documented| documented.position == *position)
        };
        let stated = entity_operations(value);
        if stated.is_empty() && has_text(value) {
            return Effect::Lost("it does not name an entity and a step".to_owned());
        }
        for (name, steps, is_first) in stated {
            let type_name = format!("{}_{name}", model.name);
            let in_resource = model.resources.get(&type_name).is_some_and(|resource| {
                let calls = &resource.operations;
                let optional = [&calls.read, &calls.update, &calls.delete, &calls.list];
                is_this(&calls.create) || optional.into_iter().flatten().any(is_this)
            });
            let in_data_source = (model.data_sources.get(&type_name)).is_some_and(|source| {
                is_this(&source.read) || source.search.iter().any(|by| is_this(&by.list))
            });
            let is_invoked = matches!(steps.as_str(), "invoke" | "open" | "close" | "renew");
            if !is_first {
                return Effect::Lost("each step has one operation; see `then`".to_owned());
            }
            if !(in_resource || in_data_source || is_invoked) {
                return Effect::Lost(format!(
                    "no resource or data source `{name}` uses this operation"
                ));
            }
        }
        Effect::Kept
    }
}

fn has_text(value: &Tree) -> bool {
    value.as_str().is_some()
        || value.elements().iter().any(has_text)
        || value.members().iter().any(|(_, inner)| has_text(inner))
}

fn has_supported_value(name: &str, value: &Tree) -> bool {
    match name {
        "match" => value.as_str().is_some_and(|name| !name.contains('.')),
        "type-override" => value.as_str() == Some("any"),
        "unknown-values" => matches!(value.as_str(), Some("allow" | "disallow")),
        "deprecation-message" | "entity-description" | "name-override" => value.as_str().is_some(),
        "conflicts-with" | "entity" | "enum-descriptions" | "required-with" | "xor-with" => {
            has_text(value)
        }
        _ => value.as_bool().is_some(),
    }
}

fn site(pointer: &Pointer, node: &Tree) -> Site {
    let segments: Vec<String> = pointer.segments().collect();
    let segments: Vec<&str> = segments.iter().map(String::as_str).collect();
    let is_parameter = ["in", "name"].map(|key| node.get(key).and_then(Tree::as_str).is_some());
    match segments[..] {
        [.., "properties", _] => Site::Property,
        _ if is_parameter == [true, true] => Site::Parameter,
        ["paths", _, _] => Site::Operation,
        [.., "oneOf" | "anyOf", _] => Site::Variant,
        [.., "schemas" | "definitions" | "allOf", _] => Site::Component,
        [.., "schema" | "items" | "additionalProperties"] => Site::Schema,
        // A file of its own, or a part of one, that a reference names.
        _ if node.get("responses").is_some() => Site::Operation,
        _ if node.get("type").or(node.get("properties")).is_some() => Site::Component,
        _ => Site::Elsewhere,
    }
}

fn collect_variants(node: &Tree, names: &mut BTreeSet<String>) {
    let branches = ["oneOf", "anyOf"].map(|key| node.get(key).map(Tree::elements));
    let references = branches.into_iter().flatten().flatten();
    let references = references.filter_map(|branch| branch.get("$ref")?.as_str());
    names.extend(references.filter_map(|target| Some(target.rsplit_once('/')?.1.to_owned())));
    let members = node.members().iter().map(|(_, value)| value);
    for inner in members.chain(node.elements()) {
        collect_variants(inner, names);
    }
}
