//! Converts the document's `x-stainless-*` annotations to entries under `attributes` of the drafted mapping.

use super::config::names_terraform;
use crate::draft::Draft;
use crate::draft::annotations::{Annotation, Annotations, Effect};
use crate::draft::node::Node;
use crate::model::{Attribute, AttributeMap, Kind, Operation, Presence};
use crate::openapi::{Api, Schema};
use crate::report::Analysis;
use crate::source::quote::flow;
use crate::source::{Pointer, Position, Tree};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

const FAMILY: &str = "x-stainless";

const CONVERTED: [&str; 6] = [
    "skip",
    "terraform-configurability",
    "sensitive",
    "collection-type",
    "naming",
    "deprecation-message",
];

const SDK_ONLY: [&str; 7] = [
    "empty-object",
    "enum-deprecations",
    "model",
    "model-skip",
    "nominal",
    "renameMap",
    "variantName",
];

const EQUIVALENTS: &[(&str, &str)] = &[
    ("always-send", "body"),
    ("-any", "type"),
    ("const", "const"),
    ("override-schema", "overlays"),
    ("pagination", "pagination"),
    ("param", "rename"),
];

/// Keys of an attribute's entry, with finished YAML.
type Settings = Vec<(&'static str, String)>;

struct Walker<'a> {
    analysis: &'a Analysis,
    /// The annotations that an attribute has taken.
    carried: BTreeSet<Position>,
}

/// Adds attribute entries to `draft`. `config` is the file number of `stainless.yml`, whose annotations count as used.
pub fn import(draft: &mut Draft, analysis: &Analysis, config: usize) {
    let mut walker = Walker {
        analysis,
        carried: BTreeSet::new(),
    };
    for (name, resource) in &analysis.model.resources {
        let own = &resource.operations;
        let calls = [&own.create]
            .into_iter()
            .chain(&own.update)
            .chain(&own.read);
        let schemas: Vec<_> = calls.flat_map(|call| walker.bodies(call)).collect();
        let entry = draft.root.entry("resources").entry(analysis.short(name));
        walker.walk(entry, &resource.attributes, "", &schemas, true);
    }
    for (name, source) in &analysis.model.data_sources {
        let name = analysis.short(name);
        // A resource's own data sources follow its entry.
        if draft.root.entry("data_sources").has(name) {
            let schemas = walker.bodies(&source.read);
            let entry = draft.root.entry("data_sources").entry(name);
            walker.walk(entry, &source.attributes, "", &schemas, false);
        }
    }
    Annotations::new(&analysis.api).finish_by(draft, FAMILY, EQUIVALENTS, |one| {
        match one.owner.file == config || walker.carried.contains(&one.owner.child(&one.name)) {
            true => Effect::Kept,
            false => effect(one),
        }
    });
}

fn effect(annotation: &Annotation) -> Effect {
    match annotation.name.trim_start_matches("x-stainless-") {
        "skip" if !names_terraform(&annotation.value) => Effect::SdkOnly,
        "naming" if new_name(&annotation.value).is_none() => Effect::SdkOnly,
        name if SDK_ONLY.contains(&name) => Effect::SdkOnly,
        name if CONVERTED.contains(&name) => Effect::Lost(
            "it is not on the property of an attribute, or its value does not fit; see `attributes` in the mapping reference".to_owned(),
        ),
        _ => Effect::Unknown,
    }
}

impl Walker<'_> {
    /// The objects in the request and the response.
    fn bodies(&self, call: &Operation) -> Vec<Rc<Schema>> {
        let api = &self.analysis.api;
        let Some(operation) = self.analysis.documented(call) else {
            return Vec::new();
        };
        let request = operation.body().and_then(|body| body.schema.as_ref());
        let inside = |(body, envelope): (Option<&Position>, &String)| {
            let path = Pointer::parse(&crate::mock_steps::pointer(envelope));
            path.segments().try_fold(api.schema(body?), |schema, name| {
                Some(api.schema(&schema.property(&name)?.schema))
            })
        };
        [(request, &call.wraps), (operation.success(), &call.unwraps)]
            .into_iter()
            .filter_map(inside)
            .collect()
    }

    fn walk(
        &mut self,
        entry: &mut Node,
        attributes: &AttributeMap,
        prefix: &str,
        schemas: &[Rc<Schema>],
        is_resource: bool,
    ) {
        let api = &self.analysis.api;
        let objects = objects(api, schemas);
        for (name, attribute) in attributes {
            let address = format!("{prefix}{name}");
            let properties = objects
                .iter()
                .filter_map(|object| object.property(&attribute.wire));
            let places: Vec<_> = properties.map(|property| &property.schema).collect();
            let mut converted = BTreeMap::new();
            for (position, value) in annotations(api, &places) {
                let key = position.pointer.last();
                // Of contradicting annotations the request's wins, and the other is reported.
                if let Some(settings) = convert(&key, &value, attribute, is_resource)
                    && converted.entry(key).or_insert((value.clone(), settings)).0 == value
                {
                    self.carried.insert(position);
                }
            }
            let mut settings: Settings = converted
                .into_values()
                .flat_map(|(_, settings)| settings)
                .collect();
            let is_ignored = settings.iter().any(|(key, _)| *key == "ignore");
            settings.retain(|(key, _)| !is_ignored || *key == "ignore");
            for (key, yaml) in settings {
                entry
                    .entry("attributes")
                    .entry(&address)
                    .in_flow_style()
                    .entry(key)
                    .raw(&yaml);
            }
            if let Some(nested) = attribute.kind.object().filter(|_| !is_ignored) {
                let inner = match attribute.inline {
                    true => objects.clone(),
                    false => places.iter().map(|place| api.schema(place)).collect(),
                };
                self.walk(entry, nested, &format!("{address}."), &inner, is_resource);
            }
        }
    }
}

/// The keys that give the attribute the annotation's effect; `None` if the annotation does not apply.
fn convert(key: &str, value: &Tree, attribute: &Attribute, is_resource: bool) -> Option<Settings> {
    let unless = |is_so: bool, settings: &[(&'static str, &str)]| {
        let settings = settings.iter().filter(|_| !is_so);
        Some(
            settings
                .map(|(key, yaml)| (*key, (*yaml).to_owned()))
                .collect(),
        )
    };
    let is = |presence| !is_resource || attribute.presence == presence;
    match (key.strip_prefix("x-stainless-")?, value.as_str()) {
        ("skip", _) if names_terraform(value) => unless(false, &[("ignore", "true")]),
        ("sensitive", _) => unless(false, &[("sensitive", &value.as_bool()?.to_string())]),
        ("naming", _) => unless(false, &[("rename", &flow(new_name(value)?))]),
        ("deprecation-message", Some(text)) => unless(false, &[("deprecated", &flow(text))]),
        ("collection-type", Some(wanted @ ("set" | "list"))) => match attribute.kind {
            Kind::List(_) => unless(wanted == "list", &[("type", wanted)]),
            Kind::Set(_) => unless(wanted == "set", &[("type", wanted)]),
            _ => None,
        },
        ("terraform-configurability", Some(wanted)) => match wanted {
            "required" => unless(is(Presence::Required), &[("required", "true")]),
            // Always stated: `skip` may yet change which optional attributes are computed.
            "optional" => unless(!is_resource, &[("optional", "true"), ("computed", "false")]),
            "computed" => unless(is(Presence::Computed), &[("computed", "true")]),
            "computed_optional" => {
                unless(!is_resource, &[("optional", "true"), ("computed", "true")])
            }
            _ => None,
        },
        _ => None,
    }
}

fn new_name(naming: &Tree) -> Option<&str> {
    naming.get("terraform")?.get("property_name")?.as_str()
}

/// The annotations at `places`, behind their references and in their `allOf`, nearest first.
fn annotations(api: &Api, places: &[&Position]) -> Vec<(Position, Tree)> {
    let (mut found, mut seen) = (Vec::new(), BTreeSet::new());
    let mut open: Vec<_> = places.iter().rev().map(|place| (*place).clone()).collect();
    while let Some(place) = open.pop() {
        if !seen.insert(place.clone()) {
            continue;
        }
        open.push(api.schema(&place).position.clone());
        let file = api.sources.file(place.file);
        let node = file.at(&place.pointer).unwrap_or(&Tree::Null);
        let own = node
            .members()
            .iter()
            .filter(|(key, _)| key.starts_with(FAMILY));
        found.extend(own.map(|(key, value)| (place.child(key), value.clone())));
        let members = node.list("allOf").len();
        open.extend((0..members).map(|index| place.child("allOf").child(&index.to_string())));
        let local = node
            .get("$ref")
            .and_then(|target| target.as_str()?.strip_prefix('#'));
        let pointer = local
            .map(Pointer::from_fragment)
            .filter(|pointer| file.at(pointer).is_some());
        open.extend(pointer.map(|pointer| Position { pointer, ..place }));
    }
    found
}

/// The schemas with their elements, map values and variants, in order.
fn objects(api: &Api, schemas: &[Rc<Schema>]) -> Vec<Rc<Schema>> {
    let (mut all, mut seen) = (Vec::new(), BTreeSet::new());
    let mut open: Vec<_> = schemas.iter().rev().cloned().collect();
    while let Some(schema) = open.pop() {
        if !seen.insert(schema.position.clone()) {
            continue;
        }
        let (inner, choice) = (schema.element(), schema.choice());
        let branches = choice.into_iter().flat_map(|choice| &choice.branches);
        let inner = branches.map(|branch| &branch.position).chain(inner);
        open.extend(inner.map(|position| api.schema(position)));
        all.push(schema);
    }
    all
}
