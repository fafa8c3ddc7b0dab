//! Looks up an attribute's property in all bodies of the current document. When inference disagrees with the lock, this
//! shows whether the API has changed or only the guess.
//!
//! ```text
//! the place of `disk.size`    create     integer, required
//!                             update     (absent), so `is_updatable` is false
//!                             read       integer
//!                             created    integer
//! ```
//!
//! Three methods step from an object to a member. They agree for a named property, and differ in what they assume:
//!
//! | Method | For | A variant of a `oneOf` is the schema with | A member of a free-form object |
//! | --- | --- | --- | --- |
//! | [`Place::of`] | An attribute that inference has too | Most of its members | Is absent |
//! | [`Place::of_unmatched`] | An attribute that may be gone | All its members | Is absent |
//! | [`Place::of_retained`] | A member of an object that only the lock has | All its members | Exists |

use super::body::{Body, is_sent, request_location};
use super::index::Index;
use crate::lower::schema::description;
use crate::model::{Attribute, AttributeMap, Kind, Operation, Presence, Resource};
use crate::openapi::Api;

#[derive(Clone, Copy, PartialEq)]
pub enum Direction {
    Request,
    Response,
}

/// Whether a request body or a parameter with these schemas takes values of this type.
pub fn request_accepts(api: &Api, request: &Body, kind: &Kind) -> bool {
    let is_response = false;
    request.fits(api, kind, is_response)
}

/// Whether values of a response with these schemas can be read into this type.
fn response_returns(api: &Api, response: &Body, kind: &Kind) -> bool {
    let is_response = true;
    response.fits(api, kind, is_response)
}

/// How a variant of the model is recognised among the schemas of a `oneOf`.
#[derive(Clone, Copy, PartialEq)]
enum VariantMatch {
    BestOverlap,
    AllMembers,
}

/// The schemas at one property path, in each body of a type. A [`Body`] without schemas means that the property is
/// absent.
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
        // Some attributes come from the response of a follow-up request, such as `GET /teams/{id}/quota`.
        let supplying_follow_ups = operations
            .then
            .iter()
            .filter(|follow_up| follow_up.is_read());
        let reads = operations
            .read
            .iter()
            .chain(supplying_follow_ups.map(|follow_up| &follow_up.call));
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
        let place = self.of(attribute);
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

    fn map(&self, change: impl Fn(&Body, Direction) -> Body) -> Self {
        Self {
            api: self.api,
            create: change(&self.create, Direction::Request),
            update: change(&self.update, Direction::Request),
            read: change(&self.read, Direction::Response),
            created: change(&self.created, Direction::Response),
        }
    }

    /// A variant is known to exist, so its schema may lack some of its members.
    pub fn of(&self, attribute: &Attribute) -> Self {
        self.map(|body, direction| {
            self.member(body, direction, attribute, VariantMatch::BestOverlap)
        })
    }

    /// The place of a member that may be gone. A variant exists only if a schema has all its members.
    pub fn of_unmatched(&self, attribute: &Attribute) -> Self {
        self.map(|body, direction| {
            self.member(body, direction, attribute, VariantMatch::AllMembers)
        })
    }

    /// Like [`Self::of_unmatched`], but an object without named properties has every member, with the schema of its
    /// values.
    pub fn of_retained(&self, attribute: &Attribute) -> Self {
        self.map(|body, direction| {
            if body.is_free_form() && !attribute.inline {
                return body.elements(self.api);
            }
            self.member(body, direction, attribute, VariantMatch::AllMembers)
        })
    }

    /// The schemas of `attribute` inside one body of its `object`.
    fn member(
        &self,
        object: &Body,
        direction: Direction,
        attribute: &Attribute,
        variants: VariantMatch,
    ) -> Body {
        let (api, is_request) = (self.api, direction == Direction::Request);
        match &attribute.kind {
            // A variant that is the whole value, such as the string in "a string or a list", is at the object's own
            // path.
            _ if attribute.whole => object.clone(),
            // An object variant is one of the schemas of the `oneOf`.
            Kind::Object(members) if attribute.inline => object.variant(
                api,
                members,
                is_request,
                variants == VariantMatch::AllMembers,
            ),
            // The map of additional properties is the object itself.
            _ if attribute.inline => object.clone(),
            _ if !is_request => object
                .at(api, &attribute.wire)
                .without(|schema| schema.write_only),
            // The braces in `/rack/{}/id` mark a reference. It is sent with its id, which the schema of its target
            // often marks as read-only.
            _ if attribute.sent_at.contains("/{") => object.at(api, &attribute.sent_at),
            _ => object
                .at(api, request_location(attribute))
                .without(|schema| schema.read_only),
        }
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
        self.update.schemas.iter().any(|schema| !schema.create_only)
    }

    pub fn has_default(&self) -> bool {
        let mut schemas = self.request().schemas.iter();
        schemas.any(|schema| schema.default.is_some())
    }

    pub fn is_password(&self) -> bool {
        let mut schemas = self.request().schemas.iter().chain(&self.read.schemas);
        schemas.any(|schema| schema.format == "password")
    }

    /// Whether the request takes values of this type.
    pub fn accepts(&self, kind: &Kind) -> bool {
        request_accepts(self.api, self.request(), kind)
    }

    /// Whether the read's response has values of this type.
    pub fn returns(&self, kind: &Kind) -> bool {
        response_returns(self.api, &self.read, kind)
    }

    /// Whether the attribute still works here: a request accepts one that is sent, and a response returns any other.
    pub fn allows(&self, attribute: &Attribute) -> bool {
        let kind = &attribute.api_kind();
        if !is_sent(attribute) {
            return self.returns(kind) || response_returns(self.api, &self.created, kind);
        }
        match attribute.presence {
            Presence::Constant => self.is_writable(),
            _ => self.accepts(kind),
        }
    }

    pub fn description(&self) -> String {
        let schemas = self.request().schemas.iter().chain(&self.read.schemas);
        description::first(schemas.map(|schema| &schema.description))
    }
}
