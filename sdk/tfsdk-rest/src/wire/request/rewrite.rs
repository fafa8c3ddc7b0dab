//! Lets hooks and expressions rewrite a body before it is encoded: first each attribute's value, then the object, then
//! the whole body.
//!
//! A rewrite never sees a part where it expects a whole. An attribute of a merge patch is given all of its value, and
//! an object of a partial body gets the unchanged values as `fillers`.

use super::decision::{Decision, is_sendable};
use super::fillers::Fillers;
use super::view::{View, carries_nested, kind};
use super::{Others, encode, removed};
use crate::declaration::{Attribute, Body, Operation};
use crate::failure::Failure;
use crate::value::{places, pointer};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::value::json::Json;

/// The values that go back as the server has them, by their pointers in the object. Null omits one.
pub(crate) type StoredValues = BTreeMap<String, Json>;

/// The hooks and expressions of one request.
pub(crate) trait Rewrite: std::fmt::Debug {
    /// The attributes of the object.
    fn attributes(&self) -> &'static [Attribute];

    /// The addresses of the attributes that it converts, inner ones first.
    fn addresses(&self) -> Vec<&'static str>;

    /// Converts one value. `None` is a property that the body lacks.
    fn attribute(
        &self,
        address: &'static str,
        value: Option<Json>,
    ) -> Result<Option<Json>, Failure>;

    /// The values that take the place of conversions in `object`.
    fn stored(&self, object: &Json) -> StoredValues;

    /// Whether [`Self::object`] or [`Self::body`] may change anything.
    fn is_beyond_attributes(&self) -> bool;

    fn object(&self, object: Json) -> Result<Json, Failure>;

    /// Takes and returns null for no body.
    fn body(&self, body: Json) -> Result<Json, Failure>;

    /// Whether [`Self::object`] or [`Self::body`] has the name of this property.
    fn mentions(&self, _property: &str) -> bool {
        false
    }

    /// Whether the server's object may have this top-level property, as far as the read before the request shows.
    fn may_be_stored(&self, _name: &str) -> bool {
        true
    }

    /// The result of [`Self::object`] and [`Self::body`] with the stored values that they have lost; `None` if there are
    /// none. An element has no `envelope`, because it is no body.
    fn restored(&self, _body: &Json, _envelope: Option<&str>) -> Option<Json> {
        None
    }
}

/// Rewrites `json`, the object that `operation` sends for `decision`.
pub(super) fn object(
    operation: &Operation,
    decision: &Decision,
    others: Others<'_>,
    json: &mut Json,
) -> Result<Fillers, Failure> {
    let mut fillers = Fillers::default();
    let is_object = !matches!(kind(operation), Body::Fixed(_) | Body::JsonPatch);
    let Some(rewrite) = others.rewrite.filter(|_| is_object) else {
        return Ok(fillers);
    };
    let (view, step) = (View::of(operation), decision.root());
    let whole = || -> Result<Json, Failure> {
        let mut whole = encode::object(decision.attributes, step, View::Whole, &[])?;
        others.add_to(&mut whole, "");
        convert(rewrite, &mut whole, "", &|_| false)?;
        Ok(whole)
    };
    if view == View::Merge {
        convert_merge_patch(rewrite, decision, &whole()?, json)?;
    } else {
        let is_replaced = |chain: &[&Attribute]| {
            (view == View::Whole || chain.len() > 1) && carries_nested(operation, chain, step.phase)
        };
        convert(rewrite, json, "", &is_replaced)?;
    }
    if kind(operation) == Body::Changed && rewrite.is_beyond_attributes() {
        fillers = Fillers::fill(decision, json, &whole()?, view == View::Merge);
    }
    *json = rewrite.object(std::mem::take(json))?;
    Ok(fillers)
}

/// Rewrites the complete `body` of `operation`.
pub(super) fn body(
    operation: &Operation,
    others: Others<'_>,
    fillers: Fillers,
    mut body: Json,
) -> Result<Json, Failure> {
    if let Some(rewrite) = others.rewrite {
        body = rewrite.body(body)?;
        fillers.remove(rewrite, &mut body, operation.wraps);
        body = rewrite
            .restored(&body, Some(operation.wraps))
            .unwrap_or(body);
    }
    if let Some(masks) = others.masks {
        masks.apply(&mut body);
    }
    Ok(body)
}

/// Rewrites the complete object of an element, which has no body of its own.
pub(crate) fn element(
    rewrite: &dyn Rewrite,
    decision: &Decision,
    mut json: Json,
) -> Result<Json, Failure> {
    let is_sent = |chain: &[&Attribute]| chain.iter().all(|link| is_sendable(link, decision.phase));
    convert(rewrite, &mut json, "", &is_sent)?;
    let json = rewrite.object(json)?;
    Ok(rewrite.restored(&json, None).unwrap_or(json))
}

impl Others<'_> {
    /// Converts `value`, which a template or a JSON Patch takes from the pointer `place` of the object.
    pub(super) fn converted(self, value: Json, place: &str) -> Result<Json, Failure> {
        let Some(rewrite) = self.rewrite else {
            return Ok(value);
        };
        let mut object = pointer::wrap(place, value);
        convert(rewrite, &mut object, place, &|_| false)?;
        if !rewrite.is_beyond_attributes() {
            object = rewrite.restored(&object, None).unwrap_or(object);
        }
        let converted = object.pointer_mut(place).map(std::mem::take);
        Ok(converted.unwrap_or_default())
    }
}

/// Converts the attributes at or below the pointer `within`. An absent one is converted too if it `is_replaced`, which
/// means that its absence unsets it.
fn convert(
    rewrite: &dyn Rewrite,
    object: &mut Json,
    within: &str,
    is_replaced: &dyn Fn(&[&Attribute]) -> bool,
) -> Result<(), Failure> {
    let stored = rewrite.stored(object);
    convert_except(rewrite, stored, object, within, is_replaced)
}

fn convert_except(
    rewrite: &dyn Rewrite,
    mut stored: StoredValues,
    object: &mut Json,
    within: &str,
    is_replaced: &dyn Fn(&[&Attribute]) -> bool,
) -> Result<(), Failure> {
    let (attributes, mut done) = (rewrite.attributes(), BTreeSet::new());
    for address in rewrite.addresses() {
        for place in places::of(attributes, address, object, pointer::in_request) {
            let value = object.pointer(&place).cloned();
            let is_due = value.is_some() || is_replaced(&places::chain(attributes, address));
            let is_within = format!("{place}/").starts_with(&format!("{within}/"));
            // The variants of a union may share a property.
            if is_due && is_within && done.insert(place.clone()) {
                let value = match stored.remove(&place) {
                    None => rewrite.attribute(address, value)?,
                    Some(Json::Null) => None,
                    unconverted => unconverted,
                };
                places::set(object, &place, value);
            }
        }
    }
    Ok(())
}

/// Replaces the parts of converted attributes in `patch` by their values in the converted `whole`, with null for the
/// members that they lose.
fn convert_merge_patch(
    rewrite: &dyn Rewrite,
    decision: &Decision,
    whole: &Json,
    patch: &mut Json,
) -> Result<(), Failure> {
    let (attributes, step) = (decision.attributes, decision.root());
    let unchanged = step.between(step.prior, step.prior);
    let mut before = encode::object(attributes, unchanged, View::Whole, &[]).unwrap_or_default();
    // The prior value may be what an expression rejects.
    if convert_except(rewrite, StoredValues::new(), &mut before, "", &|_| false).is_err() {
        before = Json::Null;
    }
    let changes = patch.clone();
    for address in rewrite.addresses() {
        for place in places::of(attributes, address, &changes, pointer::in_request) {
            let Some(part) = changes.pointer(&place) else {
                continue;
            };
            let mut value = match whole.pointer(&place) {
                Some(value) => Some(value.clone()),
                None => rewrite.attribute(address, Some(part.clone()))?,
            };
            if let (Some(value), Some(former)) = (&mut value, before.pointer(&place)) {
                removed::add_nulls(value, former, former);
            }
            places::set(patch, &place, value);
        }
    }
    Ok(())
}
