//! Chooses an attribute's example value from the document's examples. An example must satisfy the attribute's schema.

use crate::lower::field::per_body::Shapes;
use crate::lower::schema::validators::scalar;
use crate::lower::schema::{formats, suggested, values};
use crate::model::{Kind, Literal};
use crate::openapi::{Api, MediaType, Schema, Shape};
use crate::source::Tree;
use std::rc::Rc;

/// Longer examples are not used.
const LONGEST: usize = 120;

/// The first valid and short example of the property `wire`: from its own schemas, or else from the example of the
/// enclosing object.
pub fn choose(
    api: &Api,
    parent: &Shapes,
    property: &Shapes,
    wire: &str,
    kind: &Kind,
) -> Option<Literal> {
    let schema = property.first()?;
    fn each(shapes: &Shapes) -> impl Iterator<Item = &Tree> {
        [&shapes.create, &shapes.update, &shapes.read]
            .into_iter()
            .filter_map(|side| side.as_ref()?.example.as_ref())
    }
    let inside = each(parent).filter_map(|example| example.get(wire));
    each(property)
        .chain(inside)
        .filter(|example| is_valid(api, example, schema, kind))
        .filter_map(|example| values::literal(example, kind))
        .find(|literal| match literal {
            Literal::String(text) | Literal::Number(text) | Literal::Json(text) => {
                text.chars().count() <= LONGEST
            }
            Literal::Boolean(_) => true,
        })
}

/// A string from an enum or a format that no validator has, such as that of the response.
pub fn suggested(api: &Api, property: &Shapes, kind: &Kind) -> Option<Literal> {
    let schema = property.first().filter(|_| *kind == Kind::String)?;
    if !schema.values.is_empty() || formats::meaning(schema, kind).reason.is_some() {
        return None;
    }
    let sides = [&property.create, &property.update, &property.read]
        .into_iter()
        .flatten();
    sides
        .filter_map(|side| suggested::string(api, side))
        .find(|text| is_valid(api, &Tree::String(text.as_str().into()), schema, kind))
        .map(Literal::String)
}

/// For a boolean that an update can set to only one value, the opposite value, so that a test can switch it.
pub fn before_switching(property: &Shapes) -> Option<Literal> {
    let create = property.create.as_ref()?;
    match (
        &create.shape,
        &create.values[..],
        &property.update.as_ref()?.values[..],
    ) {
        (Shape::Boolean, [], [Tree::Boolean(only)]) => Some(Literal::Boolean(!only)),
        _ => None,
    }
}

/// A body's schema with its media type's example, unless it has its own. `pointer` locates the object in the body.
pub fn of_body(
    api: &Api,
    side: Option<Rc<Schema>>,
    media: Option<&MediaType>,
    pointer: &str,
) -> Option<Rc<Schema>> {
    let side = side?;
    let found = media.and_then(|media| media.example.as_ref()).map(|place| {
        let inside = place.pointer.join(pointer);
        let file = api.sources.file(place.file);
        file.at(&inside).cloned()
    });
    let found = found
        .flatten()
        .filter(|found| matches!(found, Tree::Object(_)));
    Some(with_example(side, found))
}

/// The schemas of the property `wire`, with their part of the enclosing object's example.
pub fn inherit(property: Shapes, parent: &Shapes, wire: &str) -> Shapes {
    let of = |side: Option<Rc<Schema>>, parent: &Option<Rc<Schema>>| {
        let part = parent.as_ref().and_then(|parent| parent.example.as_ref());
        // Only objects are inherited: `choose` looks up other values in the enclosing example.
        let part = part.and_then(|example| example.get(wire));
        let part = part.filter(|part| is_object(part) || part.elements().iter().any(is_object));
        Some(with_example(side?, part.cloned()))
    };
    Shapes {
        create: of(property.create, &parent.create),
        update: of(property.update, &parent.update),
        read: of(property.read, &parent.read),
        created: property.created,
    }
}

/// The schema of the elements of `list`, with the first object of the list's example.
pub fn of_element(element: Rc<Schema>, list: &Schema) -> Rc<Schema> {
    let mut shown = list.example.iter().flat_map(Tree::elements);
    with_example(element, shown.find(|one| is_object(one)).cloned())
}

fn is_object(value: &Tree) -> bool {
    matches!(value, Tree::Object(_))
}

fn with_example(side: Rc<Schema>, example: Option<Tree>) -> Rc<Schema> {
    match (&side.example, example) {
        (None, Some(example)) => Rc::new(Schema {
            example: Some(example),
            ..Schema::clone(&side)
        }),
        _ => side,
    }
}

fn is_valid(api: &Api, example: &Tree, schema: &Rc<Schema>, kind: &Kind) -> bool {
    let (inner, single) = scalar(api, schema, kind);
    // An object's example is built from those of its members.
    if matches!(single, Kind::Object(_)) || values::fault(api, example, schema).is_some() {
        return false;
    }
    formats::meaning(&inner, single)
        .check
        .is_none_or(|form| all_scalars(example, &mut |text| formats::may_be(form, text)))
}

fn all_scalars(value: &Tree, test: &mut impl FnMut(&str) -> bool) -> bool {
    match value {
        Tree::String(text) | Tree::Number(text) => test(text),
        Tree::Array(elements) => elements.iter().all(|element| all_scalars(element, test)),
        Tree::Object(members) => members.iter().all(|(_, member)| all_scalars(member, test)),
        Tree::Null | Tree::Boolean(_) => true,
    }
}
