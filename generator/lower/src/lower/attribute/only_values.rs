//! Shows the constants of a nested object as arguments. Terraform drops a member that the schema lacks without an error,
//! so a hidden constant would replace whatever users write.
//!
//! ```text
//! when_full = {action = "keep"}    an error, since `action` allows only "discard"
//! when_full = {}                   plans and sends `action = "discard"`
//! ```
//!
//! A resource's own constants stay hidden, because Terraform rejects an unknown argument there. So do those that
//! select a variant: its discriminator, or all of them if it has none of its own.

use super::extensions;
use super::scope::Scope;
use crate::lower::field::per_body::Shapes;
use crate::lower::schema::description;
use crate::model::{
    Attribute, AttributeMap, Fact, Handling, Kind, Literal, PlanRule, Presence, Returned, Sent,
    Validator,
};
use crate::openapi::{Api, Schema, Shape};

pub fn show(api: &Api, shapes: &Shapes, scope: &Scope, members: &mut AttributeMap) {
    if scope.address.is_empty() || scope.is_parameter || extensions::has_speakeasy_shapes(api) {
        return;
    }
    let Some(request) = shapes.request() else {
        return;
    };
    let is_constant =
        |one: &&mut Attribute| one.presence == Presence::Constant && one.sent == Sent::Always;
    for constant in members.values_mut().filter(is_constant) {
        if let Some(property) = request.property(&constant.wire) {
            let is_read = shapes
                .read
                .iter()
                .any(|one| one.property(&constant.wire).is_some());
            make_argument(constant, &api.schema(&property.schema), is_read);
        }
    }
}

/// Whether `attribute` is a constant, or an argument that [`show`] has made of one.
pub fn has_one_value(attribute: &Attribute) -> bool {
    attribute.presence == Presence::Constant || attribute.is(Fact::OnlyValue)
}

fn make_argument(constant: &mut Attribute, schema: &Schema, is_read: bool) {
    match &constant.default {
        Some(Literal::String(value) | Literal::Number(value)) => {
            constant.validators = vec![Validator::OneOf(vec![value.clone()])];
        }
        Some(Literal::Boolean(_)) => {}
        Some(Literal::Json(_)) | None => return,
    }
    if constant.kind == Kind::Number && matches!(schema.shape, Shape::Integer) {
        constant.kind = Kind::Integer;
    }
    if !is_read || schema.write_only {
        constant.returned = Returned::Never;
    }
    (constant.presence, constant.plan) = (Presence::OptionalComputed, PlanRule::KeepsPriorValue);
    constant.description = description::clean(&schema.description);
    let because = "requests require it, and its only allowed value is its default";
    constant.handling = Handling::default();
    constant.reasons = vec![Fact::OnlyValue.because(because)].into();
}
