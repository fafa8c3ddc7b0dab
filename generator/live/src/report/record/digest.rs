//! Digests of all that a resource's live test depends on, so that a later change shows without a server.
//!
//! They are taken from the model in the form that `model.yaml` stores, which omits defaults, so a new version of `gen`
//! gives the same ones. A change of this file makes every stored proof stale.

use gen_model::model::{Attribute, AttributeMap, Fact, Kind, Provider, Resource};
use serde::Deserialize;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::fmt;

/// The code of the hooks of a resource, by its type name; `None` if the crate is not at hand.
pub type HookCode<'a> = &'a dyn Fn(&str) -> Option<String>;

/// The facts that the runtime acts on, by names that never change.
const FACTS: [(Fact, &str); 6] = [
    (Fact::Key, "key"),
    (Fact::MaybeReturned, "maybe_returned"),
    (Fact::AcceptsSimilar, "similar"),
    (Fact::SurvivesRenames, "survives_renames"),
    (Fact::KeepsImported, "keeps_imported"),
    (Fact::StrictlyEqual, "strict"),
];

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Digests {
    /// The operations, the attributes and their comparisons, and the names of the hooks.
    requests: String,
    authentication: String,
    /// Absent if there is no hook, or its code was not known.
    hooks: Option<String>,
}

impl Digests {
    pub fn of(model: &Provider, type_name: &str, code: HookCode) -> Option<Self> {
        let resource = model.resources.get(type_name)?;
        Some(Self {
            requests: digest(requests(model, type_name, resource)),
            authentication: digest(authentication(model)),
            hooks: code(type_name).map(|code| digest(code.into())),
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
        if matches!((&self.hooks, &now.hooks), (Some(old), Some(new)) if old != new) {
            changes.push("hooks");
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
        if let Some(hooks) = &self.hooks {
            write!(f, ", hooks: {}", json!(hooks))?;
        }
        write!(f, "}}")
    }
}

fn digest(mut value: Json) -> String {
    value.sort_all_objects();
    let hash = ring::digest::digest(&ring::digest::SHA256, value.to_string().as_bytes());
    hash.as_ref()[..6]
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect()
}

fn requests(model: &Provider, type_name: &str, resource: &Resource) -> Json {
    json!({
        "attributes": Objects::default().digest(&resource.attributes),
        "operations": resource.operations,
        "import": [resource.import, resource.state.import_formats],
        "destroy": [resource.on_destroy, resource.protected_by, resource.soft_delete],
        "versions": resource.versions,
        "owns_listed": resource.owns_listed,
        "waiting": [resource.waiting.waits, resource.waiting.consistency],
        "find": [resource.find, resource.on_conflict],
        "element": resource.element,
        "hooks": resource.hooks,
        "headers": model.headers,
        "from_list": model.refreshed_from_list().any(|name| name == type_name),
        "keeps_omitted": Fact::KeepsOmitted.is_among(&resource.reasons),
        "max_properties": resource.max_properties(),
    })
}

/// How credentials reach the server. The arguments and variables that supply them do not count.
fn authentication(model: &Provider) -> Json {
    let schemes = model.authentication.iter().map(|scheme| {
        let name = scheme.name();
        let is_in = |set: &Vec<String>| set.iter().any(|member| member == name);
        let sets = Vec::from_iter(model.signing.iter().map(is_in));
        without_sources(json!([scheme, model.extensions.schemes.get(name), sets]))
    });
    json!([Json::from_iter(schemes), model.extensions.before_request])
}

fn without_sources(value: Json) -> Json {
    match value {
        Json::Array(elements) => elements.into_iter().map(without_sources).collect(),
        Json::Object(members) => members
            .into_iter()
            .filter(|(key, _)| key != "attribute" && !key.ends_with("environment"))
            .map(|(key, member)| (key, without_sources(member)))
            .collect(),
        scalar => scalar,
    }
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
        let members = attributes
            .iter()
            .map(|(name, attribute)| (name.clone(), self.attribute(attribute)));
        let digest = digest(members.collect());
        self.0.insert(key, digest.clone());
        digest
    }

    fn attribute(&mut self, attribute: &Attribute) -> Json {
        let facts = FACTS.iter().filter(|(fact, _)| attribute.is(*fact));
        json!({
            "kind": self.kind(&attribute.kind),
            "place": [attribute.wire, attribute.places(), attribute.inline, attribute.whole],
            "plan": [attribute.presence, attribute.plan, attribute.default],
            "replace": [attribute.replaces, attribute.replaces_when],
            "exchange": [attribute.sent, attribute.returned, attribute.write_only],
            "removal": [attribute.effective_clear(), attribute.effective_reset()],
            "equality": attribute.equality,
            "facts": Json::from_iter(facts.map(|(_, name)| *name)),
        })
    }

    fn kind(&mut self, kind: &Kind) -> Json {
        match kind {
            Kind::List(element) => json!({"list": self.kind(element)}),
            Kind::Set(element) => json!({"set": self.kind(element)}),
            Kind::Map(element) => json!({"map": self.kind(element)}),
            Kind::Object(attributes) => json!({"object": self.digest(attributes)}),
            scalar => json!(scalar),
        }
    }
}
