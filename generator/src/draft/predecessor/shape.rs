//! Finds the mapping's `type` or `block` that gives an inferred attribute the type of its counterpart in the old
//! provider that is being replaced.

use super::words;
use crate::model::{Attribute, Kind};
use crate::provider_schema::{Member, Syntax, Type};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shape {
    Same,
    Type(String),
    /// The document has another scalar type, which the API may insist on.
    Converted(String),
    Block(&'static str),
}

/// The mapping setting that gives `new` the type of the old attribute `name`; `None` if there is none.
pub fn of(name: &str, old: &Member, new: &Attribute, is_sdkv2: bool) -> Option<Shape> {
    match &old.ty {
        Type::Dynamic if new.kind == Kind::Dynamic => Some(Shape::Same),
        Type::Dynamic => Some(Shape::Type("dynamic".to_owned())),
        Type::Tuple => None,
        ty if ty.object().is_some() => of_object(old, &new.kind, is_sdkv2),
        Type::String if !is_scalar_or_json(&new.kind) => {
            let is_json =
                name.ends_with("_json") || words::terms(&old.description).contains("json");
            is_json.then(|| Shape::Type("json".to_owned()))
        }
        ty => of_values(ty, &new.kind),
    }
}

fn is_scalar_or_json(kind: &Kind) -> bool {
    kind.is_scalar() || *kind == Kind::Json
}

fn of_object(old: &Member, new: &Kind, is_sdkv2: bool) -> Option<Shape> {
    let new_names = Vec::from_iter(new.object()?.keys().map(|name| words::key(name)));
    if !old
        .ty
        .object()?
        .keys()
        .any(|name| new_names.contains(&words::key(name)))
    {
        return None;
    }
    let is_repeated = matches!(new, Kind::List(element) | Kind::Set(element) if matches!(**element, Kind::Object(_)));
    let is_single = matches!(new, Kind::Object(_));
    // terraform-plugin-sdk presents its computed blocks as attributes.
    let is_block = old.syntax == Syntax::Block || is_sdkv2 && old.ty.is_repeated();
    match (&old.ty, new) {
        (Type::Object(_), Kind::Object(_)) if is_block => Some(Shape::Block("single")),
        (ty, _) if is_block => {
            (ty.is_repeated() && (is_repeated || is_single)).then(|| Shape::Block(ty.outer_name()))
        }
        (Type::List(_), Kind::List(_)) | (Type::Set(_), Kind::Set(_)) => Some(Shape::Same),
        (Type::Object(_), Kind::Object(_)) | (Type::Map(_), Kind::Map(_)) => Some(Shape::Same),
        (ty, _) => {
            (ty.is_repeated() && is_repeated).then(|| Shape::Type(ty.outer_name().to_owned()))
        }
    }
}

fn of_values(old: &Type, new: &Kind) -> Option<Shape> {
    let Some(element) = old.element() else {
        return of_scalar(old, new);
    };
    let is_same_container = matches!(
        (old, new),
        (Type::List(_), Kind::List(_))
            | (Type::Set(_), Kind::Set(_))
            | (Type::Map(_), Kind::Map(_))
    );
    let new_element = match (old, new) {
        (Type::List(_) | Type::Set(_), Kind::List(new_element) | Kind::Set(new_element))
        | (Type::Map(_), Kind::Map(new_element)) => new_element,
        (_, Kind::Json) => return element.is_primitive().then(|| Shape::Type(old.name())),
        _ => return None,
    };
    match of_values(element, new_element)? {
        // As an element, a JSON string would need quotes inside its quotes.
        Shape::Same if **new_element == Kind::Json => Some(Shape::Type(old.name())),
        Shape::Same if is_same_container => Some(Shape::Same),
        Shape::Same => Some(Shape::Type(old.outer_name().to_owned())),
        _ if !element.is_primitive() => None,
        Shape::Converted(_) => Some(Shape::Converted(old.name())),
        _ => Some(Shape::Type(old.name())),
    }
}

fn of_scalar(old: &Type, new: &Kind) -> Option<Shape> {
    match (old, new) {
        (Type::String, Kind::String | Kind::Scalar(_) | Kind::Json)
        | (Type::Number, Kind::Integer | Kind::Number)
        | (Type::Bool, Kind::Boolean) => Some(Shape::Same),
        // Such a string is sent as the document's type, so the API notices nothing.
        (Type::String, Kind::Integer | Kind::Number | Kind::Boolean)
        | (Type::Number | Type::Bool, Kind::Scalar(_) | Kind::Json) => {
            Some(Shape::Type(old.name()))
        }
        (Type::Number, Kind::String) => Some(Shape::Converted(old.name())),
        _ => None,
    }
}
