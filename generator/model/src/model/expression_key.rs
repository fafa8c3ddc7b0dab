//! A jq expression, and the key that says where it runs.

use std::fmt;

/// A jq expression of an attribute, a type or one of its operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Expression<'a> {
    pub key: ExpressionKey<'a>,
    pub source: &'a str,
}

/// Where an expression runs. Declarations and sheets spell it as `from`, `update.to` or `attributes.size.from`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ExpressionKey<'a> {
    pub converts: Converts<'a>,
    pub direction: Direction,
}

impl<'a> ExpressionKey<'a> {
    /// The address of the attribute that it converts.
    pub fn attribute(self) -> Option<&'a str> {
        match self.converts {
            Converts::Attribute(address) => Some(address),
            Converts::Itself | Converts::Body(_) => None,
        }
    }
}

/// The value that an expression converts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Converts<'a> {
    /// The attribute or the object whose reason it is.
    Itself,
    /// The whole body of an operation, such as `update` or `then.0`.
    Body(&'a str),
    /// The attribute at this address, seen from its type.
    Attribute(&'a str),
}

impl<'a> Converts<'a> {
    pub fn key(self, direction: Direction) -> ExpressionKey<'a> {
        ExpressionKey {
            converts: self,
            direction,
        }
    }
}

/// Whether a conversion applies to responses or to requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Direction {
    FromResponse,
    ToRequest,
    /// From a successful response to the error that it reports, or to `false`. Only an operation has one.
    Error,
}

impl Direction {
    pub const BOTH: [Self; 2] = [Self::FromResponse, Self::ToRequest];

    /// Its key in the mapping.
    pub fn key(self) -> &'static str {
        match self {
            Self::FromResponse => "from",
            Self::ToRequest => "to",
            Self::Error => "error",
        }
    }

    pub fn of_key(key: &str) -> Option<Self> {
        let mut all = Self::BOTH.into_iter().chain([Self::Error]);
        all.find(|one| one.key() == key)
    }
}

impl<'a> ExpressionKey<'a> {
    /// Reads a key of [`Expressions`](super::Expressions).
    pub fn parse(key: &'a str) -> Option<Self> {
        let Some((owner, direction)) = key.rsplit_once('.') else {
            return Some(Converts::Itself.key(Direction::of_key(key)?));
        };
        let converts = match owner.strip_prefix("attributes.") {
            Some(address) => Converts::Attribute(address),
            None => Converts::Body(owner),
        };
        Some(converts.key(Direction::of_key(direction)?))
    }
}

impl fmt::Display for ExpressionKey<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let direction = self.direction.key();
        match self.converts {
            Converts::Itself => f.write_str(direction),
            Converts::Body(operation) => write!(f, "{operation}.{direction}"),
            Converts::Attribute(address) => write!(f, "attributes.{address}.{direction}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_read_as_it_is_spelled() {
        for (key, text) in [
            (Converts::Itself.key(Direction::FromResponse), "from"),
            (
                Converts::Body("then.0").key(Direction::ToRequest),
                "then.0.to",
            ),
            (
                Converts::Attribute("disk.to").key(Direction::FromResponse),
                "attributes.disk.to.from",
            ),
        ] {
            assert_eq!(key.to_string(), text);
            assert_eq!(ExpressionKey::parse(text), Some(key));
        }
        assert_eq!(ExpressionKey::parse("update"), None);
    }
}
