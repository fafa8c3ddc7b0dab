//! A set of scalar types, for schemas such as `type: [string, integer]`.

use super::Shape;
use crate::source::Tree;

/// The scalar types that a schema allows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Scalars {
    pub text: bool,
    pub integer: bool,
    /// Numbers with a fraction, and those without.
    pub number: bool,
    pub boolean: bool,
}

impl Scalars {
    /// `None` unless the shape allows only scalars.
    pub fn of(shape: &Shape) -> Option<Self> {
        let mut scalars = Self::default();
        match shape {
            Shape::String => scalars.text = true,
            Shape::Integer => scalars.integer = true,
            Shape::Number => scalars.number = true,
            Shape::Boolean => scalars.boolean = true,
            Shape::Scalar(several) => scalars = *several,
            _ => return None,
        }
        Some(scalars)
    }

    /// From the names in a `type` list. `None` if one is not a scalar type.
    pub fn named(types: &[&str]) -> Option<Self> {
        let mut scalars = Self::default();
        for name in types {
            match *name {
                "string" | "file" => scalars.text = true,
                "integer" => scalars.integer = true,
                "number" => scalars.number = true,
                "boolean" => scalars.boolean = true,
                _ => return None,
            }
        }
        Some(scalars)
    }

    /// The types of these values. `None` if one is not a scalar, or there are none.
    pub fn of_values(values: &[Tree]) -> Option<Self> {
        let mut scalars = Self::default();
        for value in values {
            match value {
                Tree::String(_) => scalars.text = true,
                Tree::Boolean(_) => scalars.boolean = true,
                Tree::Number(digits) => {
                    match digits.bytes().all(|b| b == b'-' || b.is_ascii_digit()) {
                        true => scalars.integer = true,
                        false => scalars.number = true,
                    }
                }
                _ => return None,
            }
        }
        (scalars != Self::default()).then_some(scalars)
    }

    /// The union.
    pub fn or(self, other: Self) -> Self {
        Self {
            text: self.text || other.text,
            integer: self.integer || other.integer,
            number: self.number || other.number,
            boolean: self.boolean || other.boolean,
        }
    }

    /// The intersection.
    pub fn and(self, other: Self) -> Self {
        Self {
            text: self.text && other.text,
            integer: self.integer && (other.integer || other.number)
                || self.number && other.integer,
            number: self.number && other.number,
            boolean: self.boolean && other.boolean,
        }
    }

    /// The shape that allows exactly these types. `None` for the empty set.
    pub fn shape(self) -> Option<Shape> {
        match (self.text, self.integer || self.number, self.boolean) {
            (false, false, false) => None,
            (true, false, false) => Some(Shape::String),
            (false, true, false) if self.number => Some(Shape::Number),
            (false, true, false) => Some(Shape::Integer),
            (false, false, true) => Some(Shape::Boolean),
            _ => Some(Shape::Scalar(self)),
        }
    }
}
