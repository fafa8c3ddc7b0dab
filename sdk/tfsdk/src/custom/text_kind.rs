//! String formats such as CIDR blocks and UUIDs: validates a string, and gives the canonical form by which it is
//! compared.

use super::{duration, network};
use crate::schema::equalities::{self, Timestamp};
use crate::schema::{Equality, Validator};
use crate::value::json;
use crate::{AttributePath, Diagnostics, Value};

/// A string format. Validates and compares attribute values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TextKind {
    /// JSON, compared semantically.
    Json,
    /// A JSON string, compared exactly.
    ExactJson,
    /// An IPv4 or IPv6 address.
    Ip,
    /// An IPv4 address.
    Ipv4,
    /// An IPv6 address.
    Ipv6,
    /// An IPv4 or IPv6 CIDR block.
    Cidr,
    /// An IPv4 CIDR block.
    Ipv4Cidr,
    /// An IPv6 CIDR block.
    Ipv6Cidr,
    /// A MAC address of 6, 8 or 20 bytes.
    MacAddress,
    /// An RFC 3339 timestamp.
    Timestamp,
    /// A Go duration.
    Duration,
    /// A UUID.
    Uuid,
}

impl TextKind {
    /// Describes the format, with an example.
    pub fn wanted(self) -> &'static str {
        match self {
            Self::Json | Self::ExactJson => "a JSON string, such as the result of jsonencode",
            Self::Ip => "an IP address, such as 192.0.2.1 or 2001:db8::1",
            Self::Ipv4 => "an IPv4 address, such as 192.0.2.1",
            Self::Ipv6 => "an IPv6 address, such as 2001:db8::1",
            Self::Cidr => "a CIDR block, such as 192.0.2.0/24 or 2001:db8::/32",
            Self::Ipv4Cidr => "an IPv4 CIDR block, such as 192.0.2.0/24",
            Self::Ipv6Cidr => "an IPv6 CIDR block, such as 2001:db8::/32",
            Self::MacAddress => "a MAC address, such as 00:1b:2c:3d:4e:5f",
            Self::Timestamp => "an RFC 3339 timestamp, such as 2024-05-01T12:00:00Z",
            Self::Duration => "a duration, such as 1h30m or 45s",
            Self::Uuid => "a UUID, such as 6f1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d",
        }
    }

    /// The canonical form of `text`; `None` if it does not have this format.
    pub fn canonical(self, text: &str) -> Option<String> {
        match self {
            Self::Json => canonical_by(&equalities::Json, text),
            Self::ExactJson => json::Json::parse(text).ok().map(|_| text.to_owned()),
            Self::Ip => network::ip(text).map(|address| address.to_string()),
            Self::Ipv4 => text
                .parse::<std::net::Ipv4Addr>()
                .ok()
                .map(|a| a.to_string()),
            Self::Ipv6 => text
                .parse::<std::net::Ipv6Addr>()
                .ok()
                .map(|a| a.to_string()),
            Self::Cidr => network::cidr(text).map(network::print_cidr),
            Self::Ipv4Cidr => network::cidr(text)
                .filter(|(address, _)| address.is_ipv4())
                .map(network::print_cidr),
            Self::Ipv6Cidr => network::cidr(text)
                .filter(|(address, _)| address.is_ipv6())
                .map(network::print_cidr),
            Self::MacAddress => network::mac(text).map(|bytes| network::print_mac(&bytes)),
            Self::Timestamp => canonical_by(&Timestamp, text),
            Self::Duration => duration::parse(text).map(duration::print),
            Self::Uuid => is_uuid(text).then(|| text.to_ascii_lowercase()),
        }
    }
}

fn canonical_by(equality: &impl Equality, text: &str) -> Option<String> {
    let canonical = equality.canonical(&Value::String(text.to_owned()))?;
    canonical.as_str().map(str::to_owned)
}

fn is_uuid(text: &str) -> bool {
    text.len() == 36
        && text.bytes().enumerate().all(|(at, byte)| match at {
            8 | 13 | 18 | 23 => byte == b'-',
            _ => byte.is_ascii_hexdigit(),
        })
}

impl Validator for TextKind {
    fn describe(&self) -> String {
        self.wanted().to_owned()
    }

    fn validate(&self, path: &AttributePath, value: &Value, diagnostics: &mut Diagnostics) {
        let Some(text) = value.as_str() else {
            return;
        };
        if TextKind::canonical(*self, text).is_none() {
            diagnostics.attribute_error(
                path.clone(),
                "Invalid value",
                format!("The value must be {}.", self.wanted()),
            );
        }
    }
}

/// An invalid string equals only itself.
impl Equality for TextKind {
    fn equal(&self, left: &Value, right: &Value) -> bool {
        match (
            Equality::canonical(self, left),
            Equality::canonical(self, right),
        ) {
            (Some(left), Some(right)) => left == right,
            _ => left == right,
        }
    }

    fn canonical(&self, value: &Value) -> Option<Value> {
        TextKind::canonical(*self, value.as_str()?).map(Value::String)
    }
}
