//! Validates the nesting of a stored `model.yaml` before its references to shared objects are resolved: the objects
//! must exist, form no cycle, and not expand without bound.

use super::{Faults, entry};
use crate::model::{AttributeMap, Attributes, Kind, Provider};
use crate::source::Pointer;
use std::collections::HashMap;

/// The most levels of objects and collections.
const MAX_DEPTH: usize = 64;
/// The most attributes of one type, and of all types, with shared objects expanded.
const MAX_ATTRIBUTES: (usize, usize) = (100_000, 10_000_000);

#[derive(Clone, Copy, Default)]
struct Extent {
    attributes: usize,
    depth: usize,
}

/// The top-level attributes of all types, with their pointers, except where a data source reuses a resource's.
pub(super) fn roots(model: &Provider) -> Vec<(Pointer, &AttributeMap)> {
    let mut all: Vec<(Pointer, &AttributeMap)> = Vec::new();
    for (name, one) in &model.resources {
        all.push((
            entry("resources", name).child("attributes"),
            &one.attributes,
        ));
    }
    for (name, one) in &model.data_sources {
        all.push((
            entry("data_sources", name).child("arguments"),
            &one.arguments,
        ));
        if one.attributes.shared().is_none() {
            all.push((
                entry("data_sources", name).child("attributes"),
                &one.attributes,
            ));
        }
    }
    for (name, one) in &model.actions {
        all.push((entry("actions", name).child("arguments"), &one.arguments));
    }
    for (name, one) in &model.ephemeral {
        all.push((
            entry("ephemeral", name).child("attributes"),
            &one.attributes,
        ));
    }
    all
}

/// The object in `kind`, which is written at `at`, and the place of that object.
pub(super) fn object_in(kind: &Kind, at: Pointer) -> Option<(&Attributes, Pointer)> {
    match kind {
        Kind::Object(object) => Some((object, at.child("object"))),
        Kind::List(element) => object_in(element, at.child("list")),
        Kind::Set(element) => object_in(element, at.child("set")),
        Kind::Map(element) => object_in(element, at.child("map")),
        _ => None,
    }
}

pub(super) fn check(model: &Provider, faults: &mut Faults) {
    faults.type_name(&Pointer::root().child("name"), &model.name);
    let resources = model
        .resources
        .iter()
        .map(|(name, one)| ("resources", name, &one.attributes));
    let actions = model
        .actions
        .iter()
        .map(|(name, one)| ("actions", name, &one.arguments));
    let ephemeral = model
        .ephemeral
        .iter()
        .map(|(name, one)| ("ephemeral", name, &one.attributes));
    let objects = model
        .objects
        .iter()
        .map(|(name, one)| ("objects", name, one));
    for (section, name, attributes) in resources.chain(actions).chain(ephemeral).chain(objects) {
        match section {
            // A shared object may be named after the type that contains it.
            "objects" => faults.name(&entry(section, name), &name.replace('-', "_")),
            _ => faults.type_name(&entry(section, name), name),
        }
        if attributes.shared().is_some() {
            let message =
                format!("`{name}` refers to a shared object instead of listing its attributes");
            faults.add(&entry(section, name), message, "list the attributes inline");
        }
    }
    for (name, source) in &model.data_sources {
        let at = entry("data_sources", name);
        faults.type_name(&at, name);
        if let Some(owner) = source.attributes.shared() {
            faults.among(
                &at.child("attributes"),
                "resource",
                owner,
                model.resources.keys(),
            );
        }
        if names_an_object(&source.arguments) {
            let message = "arguments of a data source cannot use shared objects";
            faults.add(
                &at.child("arguments"),
                message,
                "list the attributes inline",
            );
        }
    }
    let mut walk = Walk {
        model,
        faults,
        shared: HashMap::new(),
    };
    for name in model.objects.keys() {
        walk.shared(name, &entry("objects", name), 0);
    }
    let sources = model.data_sources.values().filter_map(|source| {
        let (name, owner) = model.resources.get_key_value(source.attributes.shared()?)?;
        Some((
            entry("resources", name).child("attributes"),
            &*owner.attributes,
        ))
    });
    let mut total = 0_usize;
    for (at, attributes) in roots(model).into_iter().chain(sources) {
        let own = walk.members(attributes, &at, 0).attributes;
        total = total.saturating_add(own);
        if own > MAX_ATTRIBUTES.0 || total > MAX_ATTRIBUTES.1 {
            let message = "the model has too many attributes once shared objects are expanded";
            return walk
                .faults
                .add(&at, message, "give large objects `kind: json`");
        }
    }
}

fn names_an_object(attributes: &AttributeMap) -> bool {
    let mut objects = attributes.values().filter_map(|one| one.kind.object());
    objects.any(|object| object.shared().is_some() || names_an_object(object))
}

struct Walk<'a, 'f> {
    model: &'a Provider,
    faults: &'a mut Faults<'f>,
    /// `None` while the object is being measured.
    shared: HashMap<&'a str, Option<Extent>>,
}

impl Walk<'_, '_> {
    fn members(&mut self, attributes: &AttributeMap, at: &Pointer, depth: usize) -> Extent {
        let mut extent = Extent {
            attributes: attributes.len(),
            depth: 1,
        };
        for (name, attribute) in attributes {
            if attribute.kind.object().is_none() && crate::naming::is_legal(name) {
                continue;
            }
            let at = at.child(name);
            self.faults.name(&at, name);
            let Some((object, place)) = object_in(&attribute.kind, at.child("kind")) else {
                continue;
            };
            let levels = place.segments().count() - at.segments().count() - 1;
            let below = depth + levels;
            let inner = match object.shared() {
                _ if below > MAX_DEPTH => Extent::default(),
                Some(name) => self.shared(name, &place, below),
                None => self.members(object, &place, below),
            };
            if below + inner.depth > MAX_DEPTH {
                let message = format!("attributes are nested more than {MAX_DEPTH} levels deep");
                self.faults
                    .add(&place, message, "give the inner ones `kind: json`");
                continue;
            }
            extent.attributes = extent.attributes.saturating_add(inner.attributes);
            extent.depth = extent.depth.max(inner.depth + levels);
        }
        extent
    }

    fn shared(&mut self, name: &str, used_at: &Pointer, depth: usize) -> Extent {
        let objects = &self.model.objects;
        let Some((name, object)) = objects.get_key_value(name) else {
            self.faults
                .among(used_at, "shared object", name, objects.keys());
            return Extent::default();
        };
        if let Some(known) = self.shared.get(name.as_str()) {
            if known.is_none() {
                let help = "Terraform has no recursive types: give this attribute `kind: json`";
                self.faults
                    .add(used_at, format!("the object `{name}` is recursive"), help);
            }
            return known.unwrap_or_default();
        }
        self.shared.insert(name, None);
        let extent = self.members(object, &entry("objects", name), depth);
        self.shared.insert(name, Some(extent));
        extent
    }
}
