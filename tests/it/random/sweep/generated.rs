//! The provider that `gen` makes of a document and a mapping, in memory.

use super::judge::{Fault, Kind};
use generator::diagnostic::{Severity, Sink};
use generator::evolve::Lock;
use generator::model::{AttributeMap, Presence};
use generator::source::Sources;
use generator::{Inputs, declared};
use serde_json::Value as Json;
use std::path::Path;
use std::sync::Arc;
use tfsdk_rest::RestProvider;

#[derive(Clone)]
pub struct Generated {
    provider: Arc<dyn Fn() -> RestProvider + Send + Sync>,
    model: Arc<generator::model::Provider>,
}

impl Generated {
    /// With `earlier`, this is a regeneration.
    pub fn new(document: &Json, mapping: &Json, earlier: Option<&Self>) -> Result<Self, Fault> {
        let (sources, mut sink) = (Sources::default(), Sink::default());
        let add = |name, json: &Json| sources.add(Path::new(name), json.to_string()).unwrap();
        let inputs = Inputs {
            document: add("openapi.json", document),
            mapping: Some(add(
                "mapping.json",
                &super::spellings::mapping(document, mapping),
            )),
            lock: earlier.map_or_else(Lock::default, |one| Lock::of((*one.model).clone())),
            ..Inputs::default()
        };
        let model = generator::understand(sources, &inputs, &mut sink).1;
        let errors = sink.diagnostics().iter();
        let errors = errors.filter(|one| one.severity == Severity::Error);
        let model = model.map_err(|_| Fault {
            kind: Kind::Rejected,
            detail: String::from_iter(errors.map(|one| format!("{}; ", one.message))),
        })?;
        let declaration = declared::provider(&model);
        Ok(Self {
            provider: Arc::new(move || RestProvider::new(declaration)),
            model: Arc::new(model),
        })
    }

    /// Whether a resource has an argument of this name, at any depth.
    pub fn has_argument(&self, name: &str) -> bool {
        let mut resources = self.model.resources.values();
        resources.any(|resource| has_argument(&resource.attributes, name))
    }

    pub fn provider(&self) -> RestProvider {
        (self.provider)()
    }
}

fn has_argument(attributes: &AttributeMap, wanted: &str) -> bool {
    attributes.iter().any(|(name, attribute)| {
        let members = attribute.kind.object();
        attribute.presence != Presence::Computed
            && (name == wanted || members.is_some_and(|members| has_argument(members, wanted)))
    })
}
