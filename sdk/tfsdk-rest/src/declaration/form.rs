//! The string and number formats of OpenAPI's `format` keyword.

/// A string or number format. It defines which values are valid and which are equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// An RFC 3339 timestamp, in any time zone.
    Timestamp,
    /// A date, which equals the timestamp of its midnight.
    Date,
    /// A duration in ISO 8601 (`PT1H30M`) or Go (`1h30m`) syntax.
    Duration,
    /// A UUID, whatever its case, with or without hyphens.
    Uuid,
    /// An IPv4 or IPv6 address.
    Ip,
    /// An IPv4 address.
    Ipv4,
    /// An IPv6 address.
    Ipv6,
    /// An IPv4 or IPv6 CIDR block, or a single address.
    Cidr,
    /// An IPv4 CIDR block.
    Ipv4Cidr,
    /// An IPv6 CIDR block.
    Ipv6Cidr,
    /// A MAC address.
    MacAddress,
    /// Base64, standard or URL-safe, with or without padding.
    Base64,
    /// A decimal number in a string.
    Decimal,
    /// A URL. A default port and the case of the scheme and host are ignored.
    Url,
    /// A single-precision floating-point number.
    Float32,
    /// A double-precision floating-point number.
    Float64,
    /// A signed 32-bit integer.
    Int32,
    /// A signed 64-bit integer.
    Int64,
    /// An unsigned 32-bit integer.
    Uint32,
    /// An unsigned 64-bit integer.
    Uint64,
    /// A DNS name. Letter case and a trailing dot are ignored.
    DnsName,
    /// A number with a decimal or binary suffix, such as `500m` or `1Gi`.
    Quantity,
}
