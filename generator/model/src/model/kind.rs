//! The Terraform type of an attribute.

use super::{Attribute, Attributes};
use serde::{Deserialize, Serialize};

/// The type of an attribute or element.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    #[default]
    String,
    Integer,
    Number,
    Boolean,
    /// A string that is sent as a number or a boolean if it parses as one.
    Scalar(Scalar),
    /// Any JSON value, written as JSON text.
    Json,
    /// Any JSON value, as a dynamic Terraform value.
    Dynamic,
    List(Box<Kind>),
    Set(Box<Kind>),
    Map(Box<Kind>),
    Object(Attributes),
}

/// The scalar types that the API accepts for one value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scalar {
    TextOrNumber,
    TextOrBoolean,
    NumberOrBoolean,
    Any,
}

impl Kind {
    /// Whether Terraform sees a string, including strings that stand for other scalars or for JSON.
    pub fn is_text(&self) -> bool {
        matches!(self, Kind::String | Kind::Scalar(_) | Kind::Json)
    }

    /// Whether it is a string, a number, a boolean, or a choice of these. JSON text is not.
    pub fn is_scalar(&self) -> bool {
        self.is_string_or_number() || *self == Kind::Boolean
    }

    /// Whether it is a scalar of one type, unlike [`Kind::Scalar`], for which the API accepts several.
    pub fn is_primitive(&self) -> bool {
        self.is_scalar() && !matches!(self, Kind::Scalar(_))
    }

    /// Whether it is a scalar other than a boolean, as an id is.
    pub fn is_string_or_number(&self) -> bool {
        matches!(
            self,
            Kind::String | Kind::Scalar(_) | Kind::Integer | Kind::Number
        )
    }

    /// The kind of the values inside collections.
    pub fn innermost(&self) -> &Kind {
        match self {
            Kind::List(element) | Kind::Set(element) | Kind::Map(element) => element.innermost(),
            kind => kind,
        }
    }

    pub fn innermost_mut(&mut self) -> &mut Kind {
        match self {
            Kind::List(element) | Kind::Set(element) | Kind::Map(element) => {
                element.innermost_mut()
            }
            kind => kind,
        }
    }

    /// The attributes of the object, or of the objects in a list, set or map.
    pub fn object(&self) -> Option<&Attributes> {
        match self {
            Kind::Object(attributes) => Some(attributes),
            Kind::List(element) | Kind::Set(element) | Kind::Map(element) => element.object(),
            _ => None,
        }
    }

    pub fn object_mut(&mut self) -> Option<&mut Attributes> {
        match self {
            Kind::Object(attributes) => Some(attributes),
            Kind::List(element) | Kind::Set(element) | Kind::Map(element) => element.object_mut(),
            _ => None,
        }
    }

    /// The attributes of [`Self::object`], if there is one.
    pub fn members(&self) -> impl Iterator<Item = &Attribute> {
        self.object().into_iter().flat_map(|all| all.values())
    }

    /// Whether a member at any depth passes `test`.
    pub fn contains(&self, test: fn(&Attribute) -> bool) -> bool {
        self.members()
            .any(|one| test(one) || one.kind.contains(test))
    }
}
