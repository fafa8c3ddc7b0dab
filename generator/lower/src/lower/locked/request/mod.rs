//! Makes an inferred request look like the locked one for the same operation, as far as the document still allows.
//!
//! ```text
//! locked      DELETE /disks/{id}?force=true
//! inferred    DELETE /disks/{id}?region={region}      `region` is optional, and configurations already set it
//! restored    DELETE /disks/{id}?force=true
//! ```
//!
//! `region` is dropped, because it would change the request of an unchanged configuration.
//!
//! This file restores the body style, query parameters, headers and cookies. `envelopes` decides whether a locked
//! envelope stays, and `binding` which attributes fill the path.

pub mod binding;
mod envelopes;

use super::index::Index;
use super::role::Role;
use crate::infer;
use crate::model::{Argument, AttributeMap, Body, Method, Operation, Paging};
use crate::openapi::{self, Api, Location, Parameter};
use std::collections::BTreeMap;

/// The values of the parameters in one location, by the parameters' names.
pub type Arguments = BTreeMap<String, Argument>;

/// A locked request with its operation in the current document.
#[derive(Clone, Copy)]
pub struct LockedRequest<'a> {
    api: &'a Api,
    role: Role,
    pub call: &'a Operation,
    documented: &'a openapi::Operation,
    /// The locked attributes of its type.
    attributes: &'a AttributeMap,
}

impl<'a> LockedRequest<'a> {
    /// `None` if the document does not have the operation.
    pub fn new(
        api: &'a Api,
        index: &Index,
        role: Role,
        call: &'a Operation,
        attributes: &'a AttributeMap,
    ) -> Option<Self> {
        Some(Self {
            api,
            role,
            call,
            documented: index.operation(api, call)?,
            attributes,
        })
    }

    /// Gives the `inferred` request the locked body style, response envelope and parameters. `attributes` are those of
    /// the type that will send it.
    pub fn restore(self, inferred: &mut Operation, attributes: &AttributeMap) {
        if self.keeps_body_style(inferred) {
            inferred.body = self.call.body.clone();
        }
        if self.keeps_response_envelope(inferred) {
            inferred.unwraps.clone_from(&self.call.unwraps);
        }
        let paging = inferred.paging.as_ref();
        let by_location = [
            &mut inferred.query,
            &mut inferred.headers,
            &mut inferred.cookies,
        ];
        for ((location, locked), arguments) in parameters(self.call).into_iter().zip(by_location) {
            // First the new parameters that would change the request are dropped, and then the locked ones are put
            // back.
            arguments.retain(|name, value| {
                locked.contains_key(name) || self.may_gain(location, name, value)
            });
            for (name, value) in locked {
                let has_successor = arguments
                    .get(name)
                    .is_some_and(|inferred| supersedes(inferred, value, attributes));
                if !has_successor && self.can_send(location, name, value, paging) {
                    arguments.insert(name.clone(), value.clone());
                }
            }
        }
    }

    /// Whether the locked style, such as the full object or only its changes, still suits the request's body.
    fn keeps_body_style(self, inferred: &Operation) -> bool {
        let locked = self.call;
        // The body that inference has found for a delete may select the object. Without it, the request may remove the
        // objects of others. `ByMethod` is the default style, in which a delete has no body.
        let is_bodiless_delete = locked.method == Method::Delete && locked.body == Body::ByMethod;
        locked.media_type == inferred.media_type
            && locked.wraps == inferred.wraps
            && !is_bodiless_delete
    }

    /// Whether the request may have a parameter that the locked one lacks. An optional one must not change what an
    /// unchanged configuration sends, so it needs a new attribute, which no configuration sets yet. The update may gain
    /// a parameter for any attribute, because an unchanged configuration sends no update.
    fn may_gain(self, location: Location, name: &str, value: &Argument) -> bool {
        let declared = self.documented.parameter_in(location, name);
        if declared.is_some_and(|parameter| parameter.required) {
            return true;
        }
        let Some(address) = value.attribute() else {
            return false;
        };
        self.role == Role::Update || self.attributes.find(address).is_none()
    }

    /// Whether the operation still has the parameter for this value, and pagination does not fill it.
    fn can_send(
        self,
        location: Location,
        name: &str,
        value: &Argument,
        paging: Option<&Paging>,
    ) -> bool {
        if paging.is_some_and(|paging| paging.uses(name)) {
            return false;
        }
        let declared = self.documented.parameter_in(location, name);
        declared.is_some_and(|parameter| accepts(self.api, parameter, value))
    }
}

/// Whether the `inferred` value of a parameter takes the place of the `locked` one.
fn supersedes(inferred: &Argument, locked: &Argument, attributes: &AttributeMap) -> bool {
    match (locked.attribute(), inferred.attribute()) {
        // A locked attribute that is gone was renamed.
        (Some(locked), Some(inferred)) => locked == inferred || attributes.find(locked).is_none(),
        // Both are constants. If they differ, the document has changed the value, as it may for `api-version`.
        (None, None) => true,
        _ => false,
    }
}

/// False for a constant that the parameter's `enum` lacks.
pub fn accepts(api: &Api, parameter: &Parameter, value: &Argument) -> bool {
    let (Argument::Constant(text), Some(schema)) = (value, &parameter.schema) else {
        return true;
    };
    let allowed = infer::keywords::enum_values(api, schema);
    allowed.is_empty() || allowed.contains(text)
}

pub fn parameters(call: &Operation) -> [(Location, &Arguments); 3] {
    [
        (Location::Query, &call.query),
        (Location::Header, &call.headers),
        (Location::Cookie, &call.cookies),
    ]
}
