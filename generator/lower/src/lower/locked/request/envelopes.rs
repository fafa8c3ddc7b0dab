//! Decides whether a request keeps its locked envelope when inference has chosen another. It does if the document has
//! at least as many of the locked attributes there.
//!
//! ```text
//! response             {"data": {"id", "name"}, "meta": {"id"}}
//! locked attributes    id, name
//! locked envelope      /data       has two of them, and stays
//! inferred envelope    /meta       has one
//! ```

use super::LockedRequest;
use crate::lower::locked::body::{Body, is_sent, request_location};
use crate::lower::locked::place::Direction;
use crate::lower::locked::role::Role;
use crate::model::{Attribute, AttributeMap, Kind, Operation, Sent};

impl LockedRequest<'_> {
    /// Whether `inferred` has another request envelope, which must give way to the locked one.
    pub fn keeps_request_envelope(self, inferred: &Operation) -> bool {
        self.keeps(Direction::Request, &self.call.wraps, &inferred.wraps)
    }

    /// The same for the response.
    pub fn keeps_response_envelope(self, inferred: &Operation) -> bool {
        self.keeps(Direction::Response, &self.call.unwraps, &inferred.unwraps)
    }

    fn keeps(self, direction: Direction, locked: &str, inferred: &str) -> bool {
        if locked == inferred {
            return false;
        }
        let inside = |envelope: &str| match direction {
            Direction::Request => Body::request(self.api, Some(self.documented), envelope),
            Direction::Response => Body::response(self.api, Some(self.documented), envelope),
        };
        let (locked_body, inferred_body) = (inside(locked), inside(inferred));
        let in_locked = self.count(self.attributes, &locked_body, direction);
        let in_inferred = self.count(self.attributes, &inferred_body, direction);
        // An envelope without named properties may have any of the attributes.
        let is_free_form = !locked.is_empty() && locked_body.is_free_form();
        let fits_as_well = in_locked > 0 && in_locked >= in_inferred;
        is_free_form || fits_as_well
    }

    /// Counts the `attributes`, including members of variants, that the locked body had and `body` has too.
    fn count(self, attributes: &AttributeMap, body: &Body, direction: Direction) -> usize {
        let is_response = direction == Direction::Response;
        let count = |attribute: &Attribute| match &attribute.kind {
            _ if !is_response && self.is_only_in_other_write(attribute) => 0,
            // A variant is either the whole body, or an object whose members are properties of the body.
            kind if attribute.whole => usize::from(body.fits(self.api, kind, is_response)),
            Kind::Object(members) if attribute.inline => self.count(members, body, direction),
            _ => usize::from(self.has_property(body, attribute, direction)),
        };
        attributes.values().map(count).sum()
    }

    /// Whether only the create sends the attribute while this is the update, or the other way round.
    fn is_only_in_other_write(self, attribute: &Attribute) -> bool {
        match self.role {
            Role::Update => attribute.sent == Sent::OnCreate,
            _ => attribute.sent == Sent::OnUpdate,
        }
    }

    fn has_property(self, body: &Body, attribute: &Attribute, direction: Direction) -> bool {
        let has = |path: &str| body.at(self.api, path).exists();
        match direction {
            Direction::Request => is_sent(attribute) && has(request_location(attribute)),
            Direction::Response => attribute.is_readable() && has(&attribute.wire),
        }
    }
}
