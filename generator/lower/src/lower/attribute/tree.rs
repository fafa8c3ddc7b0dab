//! Entry point of the attributes pass, for every resource, data source, action and ephemeral resource: lowers the
//! top-level object, then reports and removes unusable attributes.

use super::scope::Scope;
use super::{budget, collision, contradiction};
use crate::diagnostic::Sink;
use crate::lower::field::per_body::Shapes;
use crate::mapping::ResourceMapping;
use crate::model::{AttributeMap, Fact, Provider, Reason, Skipped};
use crate::openapi::Api;

/// The attributes of a root object, before parameters and overrides.
pub struct AttributeTree {
    pub attributes: AttributeMap,
    /// Holds the findings that are not reported yet.
    pub scope: Scope,
}

impl AttributeTree {
    pub fn lower(
        api: &Api,
        shapes: &Shapes,
        mut scope: Scope,
        name: &str,
        sink: &mut Sink,
    ) -> Self {
        let attributes = budget::lower(api, shapes, &mut scope, name, sink);
        Self { attributes, scope }
    }

    /// Reports collisions and contradictions, and removes attributes that can have no value.
    /// Fails if the object requires one of those.
    pub fn prune(&mut self, sink: &mut Sink) -> Result<(), String> {
        collision::report(self.scope.collisions.take(), None, sink);
        let impossible = contradiction::report(&self.scope, None, None, sink);
        contradiction::leave_out(&mut self.attributes, &impossible)
    }

    /// Like [`Self::prune`], for a resource with a mapping entry. Returns why attributes were removed.
    pub fn prune_resource(
        &mut self,
        name: &str,
        entry: Option<&ResourceMapping>,
        sink: &mut Sink,
    ) -> Result<Vec<Reason>, String> {
        collision::report(self.scope.collisions.take(), Some(name), sink);
        let impossible = contradiction::report(&self.scope, Some(name), entry, sink);
        contradiction::leave_out(&mut self.attributes, &impossible)?;
        Ok(impossible
            .iter()
            .map(|address| left_out(address, "its schema allows no value"))
            .collect())
    }

    /// Takes the fields that got no attribute out of the scope, as reasons.
    pub fn take_dropped(&mut self) -> Vec<Reason> {
        let dropped = self.scope.dropped.take();
        dropped
            .iter()
            .map(|(wire, because)| left_out(wire, because))
            .collect()
    }
}

fn left_out(name: &str, because: &str) -> Reason {
    Fact::Dropped.because(format!("`{name}` is left out: {because}"))
}

/// Lists the dropped properties among `reasons` under `skipped`.
pub fn record_dropped(provider: &mut Provider, type_name: &str, reasons: &[Reason]) {
    let dropped = reasons
        .iter()
        .filter(|reason| reason.is(Fact::Dropped) || reason.is(Fact::Omitted));
    provider.skipped.extend(dropped.map(|reason| Skipped {
        subject: type_name.to_owned(),
        reason: reason.because.clone(),
        deliberate: reason.is(Fact::Omitted),
    }));
}
