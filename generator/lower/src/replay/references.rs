//! Validates the names in a stored `model.yaml`: every attribute, server, credential and hook that it refers to must
//! exist. Lowering guarantees this, but an edited file may break it.

use super::{Faults, entry, values};
use crate::model::{AttributeMap, Authentication, Body, Kind, Operation, Provider, Resource, Sign};
use crate::source::Pointer;
use std::collections::{BTreeMap, BTreeSet};

/// These become names of Rust functions.
const HOOKS: &str = "plan before_create before_update before_delete before_read before_list \
    before_then after_read after_delete";

pub(super) fn check(model: &Provider, faults: &mut Faults) {
    provider(model, faults);
    for (name, one) in &model.resources {
        resource(model, one, &entry("resources", name), faults);
    }
    for (name, one) in &model.data_sources {
        let at = entry("data_sources", name);
        let lists = one.search.iter().map(|search| &search.list);
        check_operations(model, lists.chain([&one.read]), &at, faults);
        check_from_provider(model, &one.from_provider, &one.arguments, &at, faults);
        for name in one.search.iter().flat_map(|search| &search.by) {
            attribute(name, &one.arguments, &at.child("search"), faults);
        }
        if !one.hooks_of.is_empty() {
            let hooked = model
                .resources
                .iter()
                .filter(|(_, one)| !one.hooks.is_empty());
            let hooked = hooked.map(|(name, _)| name);
            faults.among(
                &at.child("hooks_of"),
                "resource with hooks",
                &one.hooks_of,
                hooked,
            );
        }
    }
    for (name, one) in &model.actions {
        let at = entry("actions", name);
        check_operations(model, [&one.call], &at, faults);
        check_from_provider(model, &one.from_provider, &one.arguments, &at, faults);
    }
    for (name, one) in &model.ephemeral {
        let at = entry("ephemeral", name);
        check_operations(
            model,
            one.renew.iter().chain(&one.close).chain([&one.open]),
            &at,
            faults,
        );
        check_from_provider(model, &one.from_provider, &one.attributes, &at, faults);
    }
}

fn provider(model: &Provider, faults: &mut Faults) {
    let top = |key: &str| Pointer::root().child(key);
    let is_plain = |text: &str, signs: &str| {
        text.chars()
            .all(|one| one.is_ascii_alphanumeric() || signs.contains(one))
    };
    if !is_plain(&model.registry, "-_./:") || !model.registry.contains('/') {
        faults.add(
            &top("registry"),
            "this is not a source address",
            "write `namespace/name`",
        );
    }
    let release = model.version.split(['-', '+']).next().unwrap_or_default();
    let numbers = release.split('.').map(|part| part.parse::<u64>().is_ok());
    if !is_plain(&model.version, ".-+") || !numbers.eq([true; 3]) {
        faults.add(
            &top("version"),
            "this is not a version",
            "write three numbers: `1.4.0`",
        );
    }
    let mut seen = BTreeSet::new();
    for setting in model.settings() {
        let (at, name) = (top(setting.section), setting.name);
        faults.name(&at, name);
        if !seen.insert(name) {
            faults.add(
                &at,
                format!("the provider block has `{name}` twice"),
                "rename one",
            );
        }
        if !is_plain(setting.environment, "_") {
            let message = format!(
                "`{}` cannot be an environment variable",
                setting.environment
            );
            faults.add(&at, message, "use letters, digits and underscores");
        }
    }
    signing(model, &model.signing, &top("signing"), faults);
    let extended = Vec::from_iter(model.extensions.schemes.keys().cloned());
    signing(model, &[extended], &top("extensions"), faults);
    let custom = &model.custom;
    for (key, names, mut taken) in [
        (
            "resources",
            &custom.resources,
            model.resources.keys().collect(),
        ),
        (
            "data_sources",
            &custom.data_sources,
            model.data_sources.keys().collect(),
        ),
        ("functions", &custom.functions, BTreeSet::new()),
    ] {
        let at = entry("custom", key);
        for name in names {
            faults.type_name(&at, name);
            if key != "functions" && !name.starts_with(&format!("{}_", model.name)) {
                faults.add(
                    &at,
                    format!("`{name}` lacks the provider's prefix"),
                    "rename it",
                );
            }
            if !taken.insert(name) {
                faults.add(&at, format!("`{name}` is declared twice"), "remove one");
            }
        }
    }
}

fn resource(model: &Provider, resource: &Resource, at: &Pointer, faults: &mut Faults) {
    let (all, attributes) = (&resource.operations, &resource.attributes);
    let optional = [
        &all.read,
        &all.update,
        &all.delete,
        &all.list,
        &resource.find,
    ];
    let others = all.then.iter().map(|then| &then.call).chain([&all.create]);
    check_operations(
        model,
        optional.into_iter().flatten().chain(others),
        at,
        faults,
    );
    check_from_provider(model, &resource.from_provider, attributes, at, faults);
    let hooks = at.child("hooks");
    for (index, hook) in resource.hooks.iter().enumerate() {
        match hook.split_once('.') {
            Some(("encode" | "decode", name)) => {
                faults.among(&hooks, "attribute", name, attributes.keys())
            }
            Some(("validate" | "plan", name)) => nested_attribute(name, attributes, &hooks, faults),
            _ => faults.among(&hooks, "hook", hook, HOOKS.split(' ')),
        }
        if resource.hooks[..index].contains(hook) {
            faults.add(&hooks, format!("`{hook}` is declared twice"), "remove one");
        }
    }
    let mut refer = |key, name: &String| attribute(name, attributes, &at.child(key), faults);
    if !resource.protected_by.is_empty() {
        refer("protected_by", &resource.protected_by);
    }
    for name in &resource.owns_listed {
        refer("owns_listed", name);
    }
    for name in resource.versions.keys().chain(resource.versions.values()) {
        refer("versions", name);
    }
    for wait in &resource.waiting.waits {
        if let Sign::Attribute(name) = &wait.sign {
            refer("waiting", name);
        }
    }
}

/// Like [`attribute`], but also inside collections, and every step must exist.
fn nested_attribute(address: &str, attributes: &AttributeMap, at: &Pointer, faults: &mut Faults) {
    let mut object = Some(attributes);
    for name in address.split('.') {
        faults.among(
            at,
            "attribute",
            name,
            object.into_iter().flat_map(|all| all.keys()),
        );
        let members = object.and_then(|all| all.get(name)?.kind.object());
        object = members.map(|all| &**all);
    }
}

/// Checks that `path` leads to an attribute, or into one that has no declared members.
fn attribute(path: &str, attributes: &AttributeMap, at: &Pointer, faults: &mut Faults) {
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    faults.among(at, "attribute", name, attributes.keys());
    if let Some(Kind::Object(inner)) = attributes.get(name).map(|one| &one.kind)
        && !rest.is_empty()
    {
        attribute(rest, inner, at, faults);
    }
}

fn check_from_provider(
    model: &Provider,
    pairs: &BTreeMap<String, String>,
    attributes: &AttributeMap,
    at: &Pointer,
    faults: &mut Faults,
) {
    let at = at.child("from_provider");
    for (name, source) in pairs {
        attribute(name, attributes, &at, faults);
        faults.among(&at, "provider parameter", source, model.parameters.keys());
    }
}

fn check_operations<'a>(
    model: &Provider,
    all: impl IntoIterator<Item = &'a Operation>,
    at: &Pointer,
    faults: &mut Faults,
) {
    for call in all {
        if !call.path.starts_with('/') {
            faults.add(
                at,
                format!("`{}` is not a path", call.path),
                "begin it with `/`",
            );
        }
        if !call.server.is_empty() {
            faults.among(at, "server", &call.server, model.servers.keys());
        }
        if let Body::Fixed(text) = &call.body {
            values::json(text, at, faults);
        }
        signing(model, &call.signing, at, faults);
    }
}

fn signing(model: &Provider, groups: &[Vec<String>], at: &Pointer, faults: &mut Faults) {
    for name in groups.iter().flatten() {
        let known = model.authentication.iter().map(Authentication::name);
        faults.among(at, "authentication", name, known);
    }
}
