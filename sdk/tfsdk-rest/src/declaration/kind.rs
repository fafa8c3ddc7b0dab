//! The type of an attribute or of an element of a collection.

use super::Attribute;

/// A Terraform type and its representation in the API.
#[derive(Clone, Copy, Debug)]
pub enum Kind {
    /// A string.
    String,
    /// An integer of any size.
    Integer,
    /// A decimal number.
    Number,
    /// A boolean.
    Boolean,
    /// Any JSON value in the API; a JSON string in Terraform.
    Json,
    /// A string in Terraform that is sent as a number or boolean if it parses as one.
    Scalar(Scalar),
    /// Any JSON value in the API; a dynamically typed value in Terraform.
    Dynamic,
    /// An ordered collection.
    List(&'static Kind),
    /// A collection without order or duplicates; an array of the API.
    Set(&'static Kind),
    /// Values by key; an object of the API with arbitrary members.
    Map(&'static Kind),
    /// An object with attributes of its own.
    Object(&'static [Attribute]),
}

/// The scalar types that an API property accepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scalar {
    /// A number or a string.
    TextOrNumber,
    /// A boolean or a string.
    TextOrBoolean,
    /// A number or a boolean.
    NumberOrBoolean,
    /// A number, a boolean or a string.
    Any,
}

/// A string that is sent as a number if it parses as one.
pub const TEXT_OR_NUMBER: Kind = Kind::Scalar(Scalar::TextOrNumber);
/// A string that is sent as a boolean if it is `true` or `false`.
pub const TEXT_OR_BOOLEAN: Kind = Kind::Scalar(Scalar::TextOrBoolean);
/// A value that is a number, `true` or `false`.
pub const NUMBER_OR_BOOLEAN: Kind = Kind::Scalar(Scalar::NumberOrBoolean);
/// A string that is sent as a number or boolean if it parses as one.
pub const ANY_SCALAR: Kind = Kind::Scalar(Scalar::Any);
/// String elements.
pub const STRING: Kind = Kind::String;
/// Integer elements.
pub const INTEGER: Kind = Kind::Integer;
/// Elements that are numbers.
pub const NUMBER: Kind = Kind::Number;
/// Elements that are `true` or `false`.
pub const BOOLEAN: Kind = Kind::Boolean;
/// Elements that are JSON text.
pub const JSON: Kind = Kind::Json;

/// Elements that are lists.
pub const fn list_of(element: &'static Kind) -> Kind {
    Kind::List(element)
}

/// Elements that are sets.
pub const fn set_of(element: &'static Kind) -> Kind {
    Kind::Set(element)
}

/// Elements that are maps.
pub const fn map_of(element: &'static Kind) -> Kind {
    Kind::Map(element)
}

/// Elements that are objects.
pub const fn object_of(attributes: &'static [Attribute]) -> Kind {
    Kind::Object(attributes)
}

impl Kind {
    /// The type of a collection's elements.
    pub(crate) fn element(&self) -> Option<&'static Kind> {
        match self {
            Self::List(element) | Self::Set(element) | Self::Map(element) => Some(element),
            _ => None,
        }
    }

    /// The attributes of an object, or of the objects in a collection.
    pub(crate) fn members(&self) -> &'static [Attribute] {
        match self {
            Self::Object(members) => members,
            _ => self.element().map_or(&[], Self::members),
        }
    }

    /// Whether `test` holds for an attribute at any depth.
    pub(crate) fn has(&self, test: fn(&Attribute) -> bool) -> bool {
        self.members()
            .iter()
            .any(|one| test(one) || one.kind.has(test))
    }
}
