//! Digests of all that a resource's live test depends on, so that a later change shows without a server.
//!
//! They are taken from the model in the form that `model.yaml` stores, which omits defaults, so a new version of `gen`
//! gives the same ones. A change of this file makes every stored proof stale.

use gen_model::model::{AttributeMap, Provider, Resource};
use gen_review::digest;
use serde::Deserialize;
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use tfsdk_conventions::Safeguard;

/// The code of the hooks of a resource, by its type name; `None` if the crate is not at hand.
pub type HookCode<'a> = &'a dyn Fn(&str) -> Option<String>;

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Digests {
    /// The operations, the attributes and their comparisons, and the names of the hooks.
    requests: String,
    authentication: String,
    /// Absent in the record of an earlier release.
    base_path: Option<String>,
    /// Absent if there is no hook, or its code was not known.
    hooks: Option<String>,
}

impl Digests {
    pub fn of(model: &Provider, type_name: &str, code: HookCode) -> Option<Self> {
        let resource = model.resources.get(type_name)?;
        Some(Self {
            requests: digest::of(requests(model, type_name, resource)),
            authentication: digest::of(authentication(model)),
            base_path: Some(digest::of(base_paths(model, resource))),
            hooks: code(type_name).map(|code| digest::of(code.into())),
        })
    }

    /// The names of the parts that differ.
    pub fn changes(&self, now: &Self) -> Vec<&'static str> {
        let mut changes = Vec::new();
        if self.requests != now.requests {
            changes.push("requests");
        }
        if self.authentication != now.authentication {
            changes.push("authentication");
        }
        for (part, old, new) in [
            ("base_path", &self.base_path, &now.base_path),
            ("hooks", &self.hooks, &now.hooks),
        ] {
            if old.is_some() && new.is_some() && old != new {
                changes.push(part);
            }
        }
        changes
    }
}

impl fmt::Display for Digests {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{{requests: {}, authentication: {}",
            json!(self.requests),
            json!(self.authentication)
        )?;
        if let Some(base_path) = &self.base_path {
            write!(f, ", base_path: {}", json!(base_path))?;
        }
        if let Some(hooks) = &self.hooks {
            write!(f, ", hooks: {}", json!(hooks))?;
        }
        write!(f, "}}")
    }
}

fn requests(model: &Provider, type_name: &str, resource: &Resource) -> Json {
    let mut all = json!({
        "attributes": Objects::default().digest(&resource.attributes),
        "operations": resource.operations.without_roles(),
        "import": [resource.import, resource.state.import_formats],
        "destroy": [resource.on_destroy, resource.protected_by, resource.soft_delete],
        "versions": resource.versions,
        "owns_listed": resource.owns_listed,
        "waiting": [resource.waiting.waits, resource.waiting.consistency],
        "find": [resource.find, resource.on_conflict],
        "element": resource.element,
        "hooks": resource.hooks,
        "headers": model.headers,
        "from_list": resource.refreshes_from_list,
        "keeps_omitted": resource.writes.keeps_omitted,
        "max_properties": resource.writes.max_properties,
    });
    let switches = digest::switches(&resource.operations);
    if !switches.is_empty() {
        all["switches"] = json!(switches);
    }
    let expressions = resource.expressions();
    if !expressions.is_empty() {
        all["expressions"] = json!(expressions);
    }
    // The safeguards of earlier releases were in no digest, and their records stay fresh.
    let name = type_name.strip_prefix(&format!("{}_", model.name));
    let mut safeguards = model.safeguards(name.unwrap_or(type_name));
    safeguards.retain(|one| *one != Safeguard::EmptyLists && !Safeguard::OF_0_1_7.contains(one));
    if !safeguards.is_empty() {
        all["safeguards"] = safeguards.iter().map(|one| one.name()).collect();
    }
    all
}

/// The paths in the URLs of the resource's servers. Another host may be the same API, and the test has its own anyway.
fn base_paths(model: &Provider, resource: &Resource) -> Json {
    let all = &resource.operations;
    let operations = [&all.read, &all.update, &all.delete, &all.list]
        .into_iter()
        .flatten();
    let path = |server: &String| {
        let mut url = model
            .servers
            .get(server)
            .map_or(&model.endpoint.default, |own| &own.default)
            .clone();
        for (name, variable) in &model.variables {
            if let Some(default) = &variable.default {
                url = url.replace(&format!("{{{name}}}"), default);
            }
        }
        let rest = url.split_once("//").map_or(url.as_str(), |(_, rest)| rest);
        let path = rest.split_once('/').map_or("", |(_, path)| path);
        path.trim_end_matches('/').to_owned()
    };
    operations
        .chain([&all.create])
        .map(|operation| path(&operation.server))
        .collect::<BTreeSet<_>>()
        .into_iter()
        .collect()
}

/// How credentials reach the server. The arguments and variables that supply them do not count.
fn authentication(model: &Provider) -> Json {
    json!([
        Json::from_iter(digest::credentials(model)),
        model.extensions.before_request
    ])
}

/// The digests of nested objects, which many attributes may share.
#[derive(Default)]
struct Objects(BTreeMap<*const AttributeMap, String>);

impl Objects {
    fn digest(&mut self, attributes: &AttributeMap) -> String {
        let key = std::ptr::from_ref(attributes);
        if let Some(known) = self.0.get(&key) {
            return known.clone();
        }
        let members = attributes.iter().map(|(name, attribute)| {
            (
                name.clone(),
                digest::attribute(attribute, &mut |inner| self.digest(inner)),
            )
        });
        let digest = digest::of(members.collect());
        self.0.insert(key, digest.clone());
        digest
    }
}
