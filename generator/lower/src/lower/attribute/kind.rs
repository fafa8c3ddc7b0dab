//! Decides the Terraform type (`Kind`) of an attribute from its schemas in requests and responses. A value that
//! Terraform cannot type becomes a JSON string.

use super::corrections::undocumented;
use super::equality::{self, Order};
use super::scope::{Contradicted, Scope};
use super::{examples, extensions};
use crate::infer::keywords;
use crate::lower::field::compatibility;
use crate::lower::field::per_body::Shapes;
use crate::lower::union::{layout, narrowing, speakeasy};
use crate::model::{Fact, Kind, Scalar};
use crate::openapi::{Additional, Api, Contradiction, Object, Scalars, Schema, Shape};
use std::rc::Rc;

/// Deeper nesting is given as JSON text.
pub const DEEPEST: usize = 10;

/// Why a value is JSON text.
#[derive(Clone, Copy, Debug)]
pub enum WhyJson {
    Recursion,
    TooDeep,
    TooLarge(&'static str),
    Untyped(&'static str),
}

impl WhyJson {
    pub fn text(self) -> &'static str {
        match self {
            Self::Recursion => "the schema is recursive",
            Self::TooDeep => "it is nested too deeply",
            Self::TooLarge(text) | Self::Untyped(text) => text,
        }
    }
}

/// An update that takes any member, as a map does, takes those that the create names. It would empty the object otherwise.
fn with_open_update(shapes: &Shapes) -> Shapes {
    let is_open = shapes
        .update
        .as_ref()
        .is_some_and(|update| match &update.shape {
            Shape::Object(object) => {
                object.properties.is_empty()
                    && object.choice.is_none()
                    && object.additional != Additional::Forbidden
            }
            _ => false,
        });
    let mut shapes = shapes.clone();
    if is_open && shapes.create.is_some() {
        shapes.update = shapes.create.clone();
    }
    shapes
}

/// The type of a value, and the cause if it is a JSON string. `name` is empty for an element of a list or map.
pub fn lower(api: &Api, shapes: &Shapes, scope: &Scope, name: &str) -> (Kind, Option<WhyJson>) {
    let Some(schema) = shapes.first() else {
        return untyped("no schema describes it");
    };
    let unrolled = scope.depth_of(name).map(|depth| Scope {
        unrolled: Some((depth, scope.open.len())),
        ..scope.clone()
    });
    let scope = unrolled.as_ref().unwrap_or(scope);
    scope.objects.visit(schema, scope.open.len());
    if let Some(why) = forced_json(shapes, schema, scope, name) {
        return (Kind::Json, Some(why));
    }
    let scalars = speakeasy::of_scalars(shapes).filter(|_| extensions::has_speakeasy_shapes(api));
    if let Some(objects) = union_as_objects(api, scalars.as_ref().unwrap_or(shapes), scope, name) {
        return (object(api, &objects, scope, name, schema).0, None);
    }
    let shapes = &narrowed(api, shapes);
    match &schema.shape {
        Shape::Object(_)
            if undocumented::is_inside(scope, name) && !is_map_of_objects(api, schema) =>
        {
            object(api, shapes, scope, name, schema)
        }
        Shape::Boolean => (Kind::Boolean, None),
        Shape::Integer => (Kind::Integer, None),
        Shape::Number => (Kind::Number, None),
        Shape::String if schema.format == "int-or-string" && shapes.request().is_some() => {
            (Kind::Scalar(Scalar::TextOrNumber), None)
        }
        Shape::String => (Kind::String, None),
        Shape::Scalar(several) => (scalar(*several, shapes), None),
        Shape::Any => untyped(Fact::AnyValue.wording()),
        Shape::Union(choice) => (
            Kind::Json,
            Some(match layout::excess(choice, scope.union_depth) {
                Some(why) => WhyJson::TooLarge(why),
                None => WhyJson::Untyped("the schema allows several types"),
            }),
        ),
        Shape::Array(None) => untyped("the elements have no schema"),
        Shape::Array(Some(place)) => {
            let elements = shapes.map(|side| match &side.shape {
                Shape::Array(Some(element)) => {
                    Some(examples::of_element(api.schema(element), side))
                }
                _ => None,
            });
            let (element, why) = lower(api, &elements, &scope.inside(schema, name), "");
            if element == Kind::Json && api.is_any_of(place) {
                return untyped("it is a tuple, with a type for each position");
            }
            let kind = match equality::of_array(schema, &element, scope.collections_of(name)).0 {
                Order::Set => Kind::Set(Box::new(element)),
                _ => Kind::List(Box::new(element)),
            };
            (kind, why)
        }
        Shape::Object(object) if object.properties.is_empty() && object.choice.is_none() => {
            match &object.additional {
                Additional::Schema(_) => {
                    let values = shapes.map(|side| keywords::map_value(api, side));
                    let (element, why) = lower(api, &values, &scope.inside(schema, name), "");
                    (Kind::Map(Box::new(element)), why)
                }
                _ => untyped("the object has no named properties"),
            }
        }
        Shape::Object(_) => object(api, &with_open_update(shapes), scope, name, schema),
    }
}

/// The shapes of a value that is no union in the first body.
fn narrowed(api: &Api, shapes: &Shapes) -> Shapes {
    narrowing::of(api, &compatibility::with_sent_variant(api, shapes))
}

/// Whether it is a map whose values are objects, or collections of them. Its members are then those of each value.
fn is_map_of_objects(api: &Api, schema: &Schema) -> bool {
    let Shape::Object(Object {
        properties,
        choice: None,
        additional: Additional::Schema(value),
        ..
    }) = &schema.shape
    else {
        return false;
    };
    let element = |list: &Rc<Schema>| match &list.shape {
        Shape::Array(Some(element)) => Some(api.schema(element)),
        _ => None,
    };
    let mut nested = std::iter::successors(Some(api.schema(value)), element).take(DEEPEST);
    properties.is_empty()
        && nested.any(|one| match &one.shape {
            Shape::Union(choice) => choice.of_objects(),
            shape => matches!(shape, Shape::Object(_)),
        })
}

fn untyped(because: &'static str) -> (Kind, Option<WhyJson>) {
    (Kind::Json, Some(WhyJson::Untyped(because)))
}

/// Why the value is JSON text whatever its type: recursion, depth or a contradiction.
fn forced_json(shapes: &Shapes, schema: &Schema, scope: &Scope, name: &str) -> Option<WhyJson> {
    if scope.ends_at(schema, name) {
        scope.objects.cut();
        return Some(WhyJson::Recursion);
    }
    // `max_depth` raises the limit by two levels for each recursion, because a list of objects takes two.
    let deepest = scope
        .unrolled
        .map_or(DEEPEST, |(depth, open)| DEEPEST.max(open + 2 * depth));
    if scope.open.len() > deepest {
        scope.objects.cut();
        return Some(WhyJson::TooDeep);
    }
    if let Some(contradiction) = &schema.contradiction {
        let by = match shapes.request().is_some() {
            true => Contradicted::Request,
            false => Contradicted::Response,
        };
        scope.contradictions.borrow_mut().push((
            format!("{}{name}", scope.address),
            by,
            Contradiction::clone(contradiction),
        ));
        if by == Contradicted::Request || contradiction.is_meant() {
            return Some(WhyJson::Untyped("no value satisfies its schema"));
        }
    }
    None
}

/// The schemas of a union as objects with variants, if it can be expressed so.
fn union_as_objects(api: &Api, shapes: &Shapes, scope: &Scope, name: &str) -> Option<Shapes> {
    let schema = shapes.first()?;
    let is_choice = |side: &&Rc<Schema>| side.choice().is_some();
    let has_union = shapes
        .all()
        .any(|side| matches!(side.shape, Shape::Union(_)));
    if has_union && is_choice(&schema) && scope.union_depth < layout::DEEPEST {
        let configured = shapes.request().is_some();
        let mut objects = shapes.map(|side| layout::as_object(side, configured));
        if let (Some(create), None, Some(update)) =
            (&objects.create, &objects.update, &shapes.update)
        {
            objects.update = match update.shape {
                Shape::Any | Shape::Union(_) => Some(Rc::clone(create)),
                _ => layout::as_only_variant(api, schema, update),
            };
        }
        // An attribute can keep its configured value unread, but a collection's element (no `name`) must be read back.
        if let ("", None, Some(read)) = (name, &objects.read, &shapes.read) {
            objects.read = layout::as_only_variant(api, schema, read);
        }
        if objects
            .first()
            .is_some_and(|first| first.position == schema.position)
        {
            return Some(objects);
        }
    }
    None
}

/// The type of a value with several scalar types. If no request has it, it is a plain string.
fn scalar(several: Scalars, shapes: &Shapes) -> Kind {
    if shapes.request().is_none() {
        return Kind::String;
    }
    let number = several.integer || several.number;
    Kind::Scalar(match (several.text, number, several.boolean) {
        (true, true, false) => Scalar::TextOrNumber,
        (true, false, _) => Scalar::TextOrBoolean,
        (false, ..) => Scalar::NumberOrBoolean,
        (true, true, true) => Scalar::Any,
    })
}

fn object(
    api: &Api,
    shapes: &Shapes,
    scope: &Scope,
    name: &str,
    schema: &Schema,
) -> (Kind, Option<WhyJson>) {
    if scope.budget.ends_at(scope.open.len()) {
        return untyped("the schema would have too many attributes");
    }
    let shapes = &compatibility::with_sent_variant(api, shapes);
    let attributes = scope
        .objects
        .lower(api, schema, shapes, &scope.inside(schema, name));
    match attributes.is_empty() {
        true => untyped("none of its properties yields a valid Terraform name"),
        false => {
            let attributes = attributes.called(schema.name().as_deref());
            (Kind::Object(attributes), None)
        }
    }
}
