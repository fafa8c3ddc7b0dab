//! Finds the object in a read's response that is a map with the object's own key: `GET /rules/staff` returns
//! `{"staff": {…}}`.

use super::try_lower;
use crate::infer::evidence::fields::{Names, Object};
use crate::infer::{self, Form, Proposal};
use crate::lower::context::Context;
use crate::model::data::Paired;
use crate::model::{Fact, Reason};
use crate::openapi::{Additional, Api, Operation, Shape};
use serde_json::json;

/// `known` with the `unwrap` of its read, if the values of that map have most fields of the create.
pub fn unwrapped(context: Context<'_>, known: &Proposal) -> Option<Proposal> {
    let api = context.api;
    let create = context.operation(known.create)?;
    let read = context.operation(known.read)?;
    let is_plain_item = known.form == Form::Item && !known.is(Fact::Paired);
    if !is_plain_item || !infer::key(&read.path).ends_with("{}") {
        return None;
    }
    let shown = fields_of_values(api, read)?;
    let taken = Object::taken(api, create, &known.noun).own;
    if 2 * taken.shared(&shown) <= taken.len() {
        return None;
    }
    let resource = try_lower(context, known)?;
    let unwrap = format!("/{{{}}}", resource.key()?);
    let entry =
        json!({"create": {"call": create.call()}, "read": {"call": read.call(), "unwrap": unwrap}});
    let mut proposal = known.clone();
    proposal.reasons.push(Reason::of(Paired(entry)));
    try_lower(context, &proposal).map(|_| proposal)
}

/// The properties of the values, if the response is nothing but a map.
fn fields_of_values(api: &Api, read: &Operation) -> Option<Names> {
    let response = api.schema(read.success()?);
    let Shape::Object(map) = &response.shape else {
        return None;
    };
    match &map.additional {
        Additional::Schema(values) if map.properties.is_empty() => Some(Names::of(api, values)),
        _ => None,
    }
}
