//! Attributes for string and number formats that Terraform has no types for, each with its
//! validation and semantic equality.
//!
//! As a schema: `custom::cidr().required()`. As the type of a model's field: [`Cidr`].

mod duration;
mod network;
mod numbers;
mod text;
mod text_kind;

#[cfg(test)]
mod tests;

pub use numbers::{float32, float64, int32, int64};
pub(crate) use numbers::{integer, to_f32};
pub use text::{
    Cidr, Duration, ExactJson, Ip, Ipv4, Ipv4Cidr, Ipv6, Ipv6Cidr, Json, MacAddress, TextError,
    Timestamp, Uuid,
};
pub use text_kind::TextKind;

use crate::schema::Attribute;

/// A string attribute with the validator and semantic equality of a format.
fn text(kind: TextKind) -> Attribute {
    Attribute::string().validator(kind).equality(kind)
}

/// A JSON string. Whitespace, member order and number notation are ignored in comparisons.
pub fn json() -> Attribute {
    text(TextKind::Json)
}

/// A JSON string that the API returns exactly as it was sent.
pub fn exact_json() -> Attribute {
    text(TextKind::ExactJson)
}

/// An IPv4 or IPv6 address.
pub fn ip() -> Attribute {
    text(TextKind::Ip)
}

/// An IPv4 address.
pub fn ipv4() -> Attribute {
    text(TextKind::Ipv4)
}

/// An IPv6 address. All notations of one address are equal.
pub fn ipv6() -> Attribute {
    text(TextKind::Ipv6)
}

/// A CIDR block, such as `10.0.0.0/8` or `fd00::/8`.
pub fn cidr() -> Attribute {
    text(TextKind::Cidr)
}

/// An IPv4 CIDR block.
pub fn ipv4_cidr() -> Attribute {
    text(TextKind::Ipv4Cidr)
}

/// An IPv6 CIDR block. All notations of one block are equal.
pub fn ipv6_cidr() -> Attribute {
    text(TextKind::Ipv6Cidr)
}

/// A MAC address. `00:1b:2c:3d:4e:5f`, `00-1B-2C-3D-4E-5F` and `001b.2c3d.4e5f` are equal.
pub fn mac_address() -> Attribute {
    text(TextKind::MacAddress)
}

/// An RFC 3339 timestamp. The same instant in different time zones is equal.
pub fn timestamp() -> Attribute {
    text(TextKind::Timestamp)
}

/// A Go duration. `1h30m` and `90m` are equal.
pub fn duration() -> Attribute {
    text(TextKind::Duration)
}

/// A UUID in its form of 36 characters, in upper or lower case.
pub fn uuid() -> Attribute {
    text(TextKind::Uuid)
}
