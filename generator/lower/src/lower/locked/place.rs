//! Looks up an attribute's property in all bodies of the current document. When inference disagrees with the previous
//! model, this shows whether the API has changed or only the guess.

use super::body::{Body, is_sent, request_location};
use super::index::Index;
use crate::lower::schema::description;
use crate::model::{Attribute, AttributeMap, Kind, Operation, Presence, Resource};
use crate::openapi::Api;

/// The schemas at one property path, in each body of a type.
#[derive(Clone)]
pub struct Place<'a> {
    pub api: &'a Api,
    pub create: Body,
    pub update: Body,
    pub read: Body,
    /// The response to the create.
    pub created: Body,
}

impl<'a> Place<'a> {
    pub fn nowhere(api: &'a Api) -> Self {
        Self {
            api,
            create: Body::default(),
            update: Body::default(),
            read: Body::default(),
            created: Body::default(),
        }
    }

    /// The root object of a resource, in the bodies of its operations.
    pub fn of_resource(api: &'a Api, index: &Index, resource: &Resource) -> Self {
        let operations = &resource.operations;
        let request =
            |call: &Operation| Body::request(api, index.operation(api, call), &call.wraps);
        let response =
            |call: &Operation| Body::response(api, index.operation(api, call), &call.unwraps);
        let further = operations
            .then
            .iter()
            .filter(|one| !one.supplied().is_empty());
        let reads = operations.read.iter().chain(further.map(|one| &one.call));
        Self {
            api,
            create: request(&operations.create),
            update: operations.update.as_ref().map(request).unwrap_or_default(),
            read: reads.map(response).fold(Body::default(), Body::join),
            created: response(&operations.create),
        }
    }

    /// The attribute at a dotted address among the `attributes` of this object, with its place.
    pub fn find<'m>(
        &self,
        attributes: &'m AttributeMap,
        address: &str,
    ) -> Option<(&'m Attribute, Self)> {
        let (name, rest) = address.split_once('.').unwrap_or((address, ""));
        let attribute = attributes.get(name)?;
        let place = self.of(attribute, true);
        match rest {
            "" => Some((attribute, place)),
            _ => place
                .inside(&attribute.kind)
                .find(attribute.kind.object()?, rest),
        }
    }

    /// Whether any body has it.
    pub fn exists(&self) -> bool {
        self.is_writable() || self.read.exists() || self.created.exists()
    }

    fn map(&self, change: impl Fn(&Body, bool) -> Body) -> Self {
        Self {
            api: self.api,
            create: change(&self.create, true),
            update: change(&self.update, true),
            read: change(&self.read, false),
            created: change(&self.created, false),
        }
    }

    /// Descends to a member of this object. With `is_paired`, a variant is known to still exist, so it may lack some
    /// members.
    pub fn of(&self, attribute: &Attribute, is_paired: bool) -> Self {
        let api = self.api;
        self.map(|body, is_request| match &attribute.kind {
            _ if attribute.whole => body.clone(),
            Kind::Object(members) if attribute.inline => {
                body.variant(api, members, is_request, !is_paired)
            }
            _ if attribute.inline => body.clone(),
            // A reference is sent with its id, which the schema of its target often marks as read-only.
            _ if is_request && attribute.sent_at.contains("/{") => body.at(api, &attribute.sent_at),
            _ if is_request => {
                (body.at(api, request_location(attribute))).without(|one| one.read_only)
            }
            _ => body.at(api, &attribute.wire).without(|one| one.write_only),
        })
    }

    /// Like [`Self::of`], but a free-form object has any member of the type of its values.
    pub fn of_any(&self, attribute: &Attribute) -> Self {
        let mut place = self.of(attribute, false);
        let bodies = [
            &mut place.create,
            &mut place.update,
            &mut place.read,
            &mut place.created,
        ];
        for (own, outer) in
            bodies
                .into_iter()
                .zip([&self.create, &self.update, &self.read, &self.created])
        {
            if outer.is_free_form() && !attribute.inline {
                *own = outer.elements(self.api);
            }
        }
        place
    }

    /// The place of the objects in a value of this type.
    pub fn inside(&self, kind: &Kind) -> Self {
        self.map(|body, _| body.inside(self.api, kind))
    }

    /// The create request, or the update request if only that has the property.
    pub fn request(&self) -> &Body {
        match self.create.exists() {
            true => &self.create,
            false => &self.update,
        }
    }

    pub fn is_writable(&self) -> bool {
        self.request().exists()
    }

    /// A property that only an update takes is optional, whatever its schema says.
    pub fn is_required(&self) -> bool {
        self.create.exists() && self.create.is_required
    }

    pub fn is_updatable(&self) -> bool {
        self.update.schemas.iter().any(|one| !one.create_only)
    }

    pub fn has_default(&self) -> bool {
        let mut schemas = self.request().schemas.iter();
        schemas.any(|one| one.default.is_some())
    }

    pub fn is_password(&self) -> bool {
        let mut schemas = self.request().schemas.iter().chain(&self.read.schemas);
        schemas.any(|one| one.format == "password")
    }

    pub fn accepts(&self, kind: &Kind) -> bool {
        self.request().fits(self.api, kind, false)
    }

    pub fn returns(&self, kind: &Kind) -> bool {
        self.read.fits(self.api, kind, true)
    }

    /// Whether the document still accepts or returns the attribute's type here.
    pub fn allows(&self, attribute: &Attribute) -> bool {
        let kind = &attribute.kind;
        match is_sent(attribute) {
            true if attribute.presence == Presence::Constant => self.is_writable(),
            true => self.accepts(kind),
            false => self.returns(kind) || self.created.fits(self.api, kind, true),
        }
    }

    pub fn description(&self) -> String {
        let schemas = self.request().schemas.iter().chain(&self.read.schemas);
        description::first(schemas.map(|one| &one.description))
    }
}
