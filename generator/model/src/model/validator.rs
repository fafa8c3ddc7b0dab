//! Validators of configured values, and the formats of strings and numbers.

use serde::{Deserialize, Serialize};

/// A validator of a configured value. Numeric bounds are decimal strings, so they stay exact.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Validator {
    LengthAtLeast(u64),
    LengthAtMost(u64),
    Pattern(String),
    OneOf(Vec<String>),
    AtLeast(String),
    AtMost(String),
    MultipleOf(String),
    SizeAtLeast(u64),
    SizeAtMost(u64),
    Unique,
    /// May be set only if the sibling `attribute` has one of the values.
    OnlyWith {
        attribute: String,
        values: Vec<String>,
    },
    /// Must be set if the sibling `attribute` has one of the values.
    NeededWith {
        attribute: String,
        values: Vec<String>,
    },
    GreaterThan(String),
    LessThan(String),
    Form(Form),
    /// Applies to the keys of a map.
    Keys(Box<Validator>),
    /// May be set only together with all of these siblings.
    Requires(Vec<String>),
    ConflictsWith(Vec<String>),
    /// At least one of this attribute and these siblings must be set.
    AtLeastOneOf(Vec<String>),
    ExactlyOneOf(Vec<String>),
}

impl Validator {
    /// Whether it is a `const`, or an enum of one. For a secret, that value is the secret.
    pub fn allows_one_value(&self) -> bool {
        matches!(self, Self::OneOf(values) if values.len() == 1)
    }

    /// Whether the validator refers to sibling attributes.
    pub fn is_relation(&self) -> bool {
        matches!(
            self,
            Self::OnlyWith { .. }
                | Self::NeededWith { .. }
                | Self::Requires(_)
                | Self::ConflictsWith(_)
                | Self::AtLeastOneOf(_)
                | Self::ExactlyOneOf(_)
        )
    }
}

/// A format of strings or numbers, which defines the valid values and which of them are equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Form {
    Timestamp,
    Date,
    Duration,
    Uuid,
    Ip,
    Ipv4,
    Ipv6,
    Cidr,
    Ipv4Cidr,
    Ipv6Cidr,
    MacAddress,
    Base64,
    Decimal,
    Url,
    Float32,
    Float64,
    Int32,
    Int64,
    Uint32,
    Uint64,
    DnsName,
    Quantity,
}
