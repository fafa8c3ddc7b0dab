//! Reconciles the schemas that the create, the update and the read give to one value. Terraform validates a
//! configuration before it knows which request will send it, so the limits must suit both.
//!
//! | One body has | Another has | Result |
//! | --- | --- | --- |
//! | `maxLength: 20` in the create | `maxLength: 50` in the update | [`widened`]: 50 |
//! | An object in the create | A free-form object in the update | [`of_object`]: the create's object |
//! | A string in the create | A list in the update | [`are_incompatible`] |
//! | A string in a request | An integer in the response | They [`agree`] |
//!
//! `Shapes` holds the value's schema in each body. A *free-form* object has no named properties.

use super::per_body::Shapes;
use crate::infer::keywords::choice;
use crate::openapi::{Additional, Api, Scalars, Schema, Shape};
use std::collections::HashSet;
use std::rc::Rc;
use tfsdk_conventions::collections::OrderBy;

/// The object's schemas, with the create's schema in place of a free-form update. Such an update takes the create's
/// members too, so they need not force replacement.
pub fn of_object(api: &Api, shapes: &Shapes) -> Shapes {
    let mut shapes = shapes.clone();
    if let (Some(create), Some(update)) = (&shapes.create, &mut shapes.update)
        && (!create.properties().is_empty() || choice(create).is_some())
        && api.takes_any_object(update)
    {
        *update = Rc::clone(create);
    }
    shapes
}

/// The object's schemas, with a `oneOf` response narrowed to the variant that the request sends.
pub fn with_sent_variant(api: &Api, shapes: &Shapes) -> Shapes {
    let mut narrowed = shapes.clone();
    if let (Some(sent), Some(read)) = (shapes.request(), &shapes.read)
        && let Shape::Union(union) = &read.shape
    {
        let mut variants = union
            .branches
            .iter()
            .map(|branch| api.schema(&branch.position));
        if let Some(variant) = variants.find(|variant| variant.position == sent.position) {
            narrowed.read = Some(variant);
        }
    }
    narrowed
}

/// The schema to validate against, with the wider of each limit that both requests specify. A limit that only one
/// specifies is assumed to be forgotten in the other.
pub fn widened(shapes: &Shapes) -> Option<Rc<Schema>> {
    let (Some(create), Some(update)) = (&shapes.create, &shapes.update) else {
        return shapes.first().cloned();
    };
    if create == update
        || std::mem::discriminant(&create.shape) != std::mem::discriminant(&update.shape)
    {
        return Some(Rc::clone(create));
    }
    let mut wide = Schema::clone(create);
    // `values` is the `enum`. Two different single values are each request's own constant, and no choice for users.
    if !create.values.is_empty() && !are_different_constants(create, update) {
        let creatable: HashSet<_> = create.values.iter().collect();
        let new = update
            .values
            .iter()
            .filter(|value| !creatable.contains(value));
        wide.values.extend(new.cloned());
        // Examples and tests use the first values, so those should suit both requests.
        let updatable: HashSet<_> = update.values.iter().collect();
        wide.values
            .order_by_key(|value| !(creatable.contains(value) && updatable.contains(value)));
    }
    let number = |digits: &String| digits.parse::<f64>().ok();
    widen(&mut wide.minimum, &update.minimum, |a, b| {
        number(a) < number(b)
    });
    widen(&mut wide.maximum, &update.maximum, |a, b| {
        number(a) > number(b)
    });
    widen(&mut wide.min_length, &update.min_length, u64::lt);
    widen(&mut wide.max_length, &update.max_length, u64::gt);
    widen(&mut wide.min_items, &update.min_items, u64::lt);
    widen(&mut wide.max_items, &update.max_items, u64::gt);
    Some(Rc::new(wide))
}

/// Replaces `limit` with the `other` one if both exist and that is wider.
fn widen<T: Clone>(limit: &mut Option<T>, other: &Option<T>, is_wider: impl Fn(&T, &T) -> bool) {
    if let (Some(limit), Some(other)) = (limit, other)
        && is_wider(other, limit)
    {
        limit.clone_from(other);
    }
}

/// Whether each allows one value, and not the same.
pub fn are_different_constants(create: &Schema, update: &Schema) -> bool {
    matches!((&create.values[..], &update.values[..]), ([one], [other]) if one != other)
}

/// Whether a request forbids properties that it does not name.
pub fn is_closed(request: &Schema) -> bool {
    matches!(&request.shape, Shape::Object(object) if object.additional == Additional::Forbidden)
}

/// Whether the two requests take different ones of a scalar, a list and an object, which no server converts. Of two
/// lists, the elements are compared: a list of ids is incompatible with a list of objects.
pub fn are_incompatible(api: &Api, create: &Schema, update: &Schema) -> bool {
    if let (Shape::Array(Some(left)), Shape::Array(Some(right))) = (&create.shape, &update.shape) {
        let (left, right) = (api.schema(left), api.schema(right));
        let is_scalar_beside_object = |scalar: &Schema, object: &Schema| {
            Scalars::of(&scalar.shape).is_some() && matches!(object.shape, Shape::Object(_))
        };
        return is_scalar_beside_object(&left, &right) || is_scalar_beside_object(&right, &left);
    }
    match (Structure::of(create), Structure::of(update)) {
        (Some(create), Some(update)) => create != update,
        _ => false,
    }
}

#[derive(PartialEq)]
enum Structure {
    Scalar,
    List,
    Object,
}

impl Structure {
    /// `None` if the schema leaves it open, as a union or a free-form object does.
    fn of(schema: &Schema) -> Option<Self> {
        match &schema.shape {
            Shape::Array(_) => Some(Self::List),
            shape if Scalars::of(shape).is_some() => Some(Self::Scalar),
            _ if !schema.properties().is_empty() => Some(Self::Object),
            _ => None,
        }
    }
}

/// Gives a string field of the create's form body the type on which the update and the read agree: `size` becomes an
/// integer if only the form calls it a string. A form sends every value as text anyway.
pub fn type_form_fields(api: &Api, shapes: &mut Shapes) {
    let (Some(create), Some(update), Some(read)) =
        (&mut shapes.create, &shapes.update, &shapes.read)
    else {
        return;
    };
    let Shape::Object(form) = &mut Rc::make_mut(create).shape else {
        return;
    };
    for field in &mut form.properties {
        if let (Some(updated), Some(returned)) =
            (update.property(&field.name), read.property(&field.name))
            && let typed = api.schema(&returned.schema)
            && matches!(typed.shape, Shape::Boolean | Shape::Integer | Shape::Number)
            && !typed.read_only
            && api.schema(&updated.schema).shape == typed.shape
            && api.schema(&field.schema).shape == Shape::String
        {
            field.schema = returned.schema.clone();
        }
    }
}

/// Whether a response's value can be converted to the request's type.
pub fn agree(api: &Api, sent: &Rc<Schema>, returned: &Rc<Schema>) -> bool {
    match (&sent.shape, &returned.shape) {
        (Shape::Array(Some(sent)), Shape::Array(Some(returned))) => {
            sent == returned || agree_flat(&api.schema(sent).shape, &api.schema(returned).shape)
        }
        (sent, returned) => agree_flat(sent, returned),
    }
}

/// Like [`agree`], without a look inside arrays.
fn agree_flat(sent: &Shape, returned: &Shape) -> bool {
    match (sent, returned) {
        (Shape::Any | Shape::Union(_), _) | (_, Shape::Any | Shape::Union(_)) => true,
        (Shape::Integer | Shape::Number, Shape::Integer | Shape::Number) => true,
        // Many frameworks return a decimal as a string, to keep its digits. For an integer, a string is often a name.
        (Shape::Number, Shape::String) => true,
        // Numbers and booleans can be read as text.
        (Shape::String | Shape::Scalar(_), _) if Scalars::of(returned).is_some() => true,
        _ => std::mem::discriminant(sent) == std::mem::discriminant(returned),
    }
}
