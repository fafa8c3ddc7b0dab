//! Warns if a create or an update requires a property that is new since the lock, and the provider may send the request
//! without it. That happens in two cases:
//!
//! - The attribute is optional, because only the update requires it.
//! - The mapping states the request's `body`, which does not mention the attribute.
//!
//! ```text
//! document    PUT /teams/{id} now requires `region`, POST /teams does not
//! warning     the update of `team` now requires `region`, and the provider may send it without that
//! ```

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::locked::body::Body;
use crate::lower::locked::index::Index;
use crate::lower::locked::place::Place;
use crate::lower::locked::without_prefix;
use crate::model::{Attribute, Operation, Presence, Provider, Resource};
use crate::openapi::Api;
use tfsdk_conventions::suggestion::Suggestion;

/// An attribute for a property that the locked resource lacks.
struct NewAttribute<'a> {
    provider: &'a Provider,
    type_name: &'a str,
    name: &'a str,
    attribute: &'a Attribute,
}

pub fn report(api: &Api, index: &Index, previous: &Provider, provider: &Provider, sink: &mut Sink) {
    for (type_name, locked) in &previous.resources {
        let resource = provider.resources.get(type_name);
        // A resource that is a list element of its parent has the parent's requests, and no bodies of its own.
        let Some(resource) = resource.filter(|resource| resource.element.is_none()) else {
            continue;
        };
        for (name, attribute) in resource.attributes.iter() {
            // An inline attribute, such as a variant of a `oneOf`, is no property.
            if attribute.inline || has_property(locked, attribute) {
                continue;
            }
            let new = NewAttribute {
                provider,
                type_name,
                name,
                attribute,
            };
            let place = Place::of_resource(api, index, resource).of(attribute);
            new.check("create", &resource.operations.create, &place.create, sink);
            // An update that the lock lacks has no earlier requirements to compare with.
            if let Some(update) = &resource.operations.update
                && locked.operations.update.is_some()
            {
                new.check("update", update, &place.update, sink);
            }
        }
    }
}

/// Whether the locked resource has an attribute for the same API property, under any name.
fn has_property(locked: &Resource, attribute: &Attribute) -> bool {
    locked
        .attributes
        .values()
        .any(|other| other.wire == attribute.wire)
}

impl NewAttribute<'_> {
    /// Warns if `call` requires the `property` and may lack it. `key` is `create` or `update`, as in the mapping.
    fn check(&self, key: &str, call: &Operation, property: &Body, sink: &mut Sink) {
        if !property.exists() || !property.is_required {
            return;
        }
        let Self {
            provider,
            type_name,
            name,
            ..
        } = *self;
        let is_missing_from_stated_body =
            !call.sends_object() && call.inputs().all(|input| input != name);
        let accepts_null = property.schemas.iter().any(|schema| schema.nullable);
        let help = if is_missing_from_stated_body {
            format!("add `{name}` to the `body` of its `{key}` in the mapping")
        } else if self.attribute.presence == Presence::Optional && !accepts_null {
            let line =
                Suggestion::attribute(provider.entry_of(type_name), name).set("required", true);
            format!("write {line}, or give it a `default` there")
        } else {
            return;
        };
        let resource = without_prefix(&provider.name, type_name);
        let message = format!(
            "the {key} of `{resource}` now requires `{name}`, and the provider may send it without that"
        );
        sink.push(Diagnostic::warning(Code::BreakingChange, message).help(help));
    }
}
