//! Derives a validator and an equality rule from the `format` of a string or number.
//!
//! A validator must never reject a value that the API accepts, so only unambiguous formats are validated (`Strict`).
//! The others only make equivalent spellings compare equal (`Lenient`). A format that the document's own example,
//! default or enum contradicts is ignored, with a note.

use crate::model::{Equality, Form, Kind, Reason, Topic};
use crate::openapi::Schema;
use crate::source::Tree;

/// Whether values in another format are rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Check {
    Strict,
    Lenient,
}
use Check::{Lenient, Strict};

/// String formats: their names, their meaning, whether they are validated, and why.
const TEXTS: &[(&[&str], Form, Check, &str)] = &[
    (
        &["date-time", "datetime", "rfc3339", "timestamp"],
        Form::Timestamp,
        Lenient,
        "many servers also accept times without a zone or with a space, so values are only \
         compared as instants",
    ),
    (
        &["date", "full-date"],
        Form::Date,
        Lenient,
        "many servers also accept a time of day, so values are only compared as dates",
    ),
    (
        &["duration", "google-duration", "timespan"],
        Form::Duration,
        Lenient,
        "the format may mean ISO 8601 or Go syntax, so values are only compared as durations",
    ),
    (
        &["guid", "uuid", "uuid1", "uuid3", "uuid4", "uuid5", "uuid7"],
        Form::Uuid,
        Strict,
        "a UUID has 32 hex digits in a few equivalent notations",
    ),
    (
        &["ip", "ip-address", "ipaddress", "ipvanyaddress"],
        Form::Ip,
        Strict,
        "an IP address has a fixed syntax",
    ),
    (
        &["ipv4"],
        Form::Ipv4,
        Strict,
        "an IP address has a fixed syntax",
    ),
    (
        &["ipv6"],
        Form::Ipv6,
        Strict,
        "an IP address has a fixed syntax",
    ),
    (
        &["cidr", "ip-network", "ipvanyinterface", "ipvanynetwork"],
        Form::Cidr,
        Strict,
        "a CIDR range has a fixed syntax; a single address is also accepted",
    ),
    (
        &["cidr-v4", "ipv4-cidr", "ipv4interface", "ipv4network"],
        Form::Ipv4Cidr,
        Strict,
        "a CIDR range has a fixed syntax; a single address is also accepted",
    ),
    (
        &["cidr-v6", "ipv6-cidr", "ipv6interface", "ipv6network"],
        Form::Ipv6Cidr,
        Strict,
        "a CIDR range has a fixed syntax; a single address is also accepted",
    ),
    (
        &["mac", "mac-address", "macaddress"],
        Form::MacAddress,
        Strict,
        "a MAC address has a fixed syntax",
    ),
    (
        &["base64", "base64url", "byte"],
        Form::Base64,
        Lenient,
        "the format is also used for plain text, so values are only compared as bytes",
    ),
    (
        &["decimal"],
        Form::Decimal,
        Lenient,
        "the format is also used for amounts with a unit, so values are only compared as numbers",
    ),
    (
        &["iri", "uri", "url"],
        Form::Url,
        Lenient,
        "the format is also used for relative references and template names, so only absolute \
         URLs are normalized",
    ),
    (
        &["int32", "int64", "uint32", "uint64"],
        Form::Int64,
        Lenient,
        "numeric strings can be of any size, so they are only compared as numbers",
    ),
];

const NUMBERS: &[(&str, Form, Check, &str)] = &[
    (
        "int32",
        Form::Int32,
        Strict,
        "the format limits the integer's range",
    ),
    (
        "int64",
        Form::Int64,
        Strict,
        "the format limits the integer's range",
    ),
    (
        "uint32",
        Form::Uint32,
        Strict,
        "the format limits the integer's range",
    ),
    (
        "uint64",
        Form::Uint64,
        Strict,
        "the format limits the integer's range",
    ),
    (
        "float",
        Form::Float32,
        Lenient,
        "the server rounds it, so values are compared at that precision",
    ),
    (
        "double",
        Form::Float64,
        Lenient,
        "the server rounds it, so values are compared at that precision",
    ),
];

const CASELESS: [&str; 4] = ["email", "hostname", "idn-email", "idn-hostname"];

/// The equality rule and the validator that a format implies.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Meaning {
    pub equality: Equality,
    pub check: Option<Form>,
    pub reason: Option<Reason>,
}

/// The meaning of the schema's format, unless the document contradicts it.
pub fn meaning(schema: &Schema, kind: &Kind) -> Meaning {
    if !schema.values.is_empty() || contrary(schema, kind).is_some() {
        return Meaning::default();
    }
    let reason = |because: &str| Some(Topic::FORMAT.because(&schema.format, because.to_owned()));
    match kind {
        Kind::String if schema.format == "json" => Meaning {
            equality: Equality::Json,
            check: None,
            reason: reason("it is a JSON string, so formatting is ignored"),
        },
        Kind::String if CASELESS.contains(&schema.format.as_str()) => Meaning {
            equality: Equality::CaseInsensitive,
            check: None,
            reason: reason("servers convert it to lower case, so case is ignored"),
        },
        _ => match found(schema, kind) {
            Some((form, check, because)) => Meaning {
                equality: match kind {
                    // Integers are compared exactly.
                    Kind::Integer => Equality::Exact,
                    _ => Equality::Form(form),
                },
                // A pattern is more precise: `ipv4` also appears beside patterns of ranges.
                check: (check == Strict && schema.patterns.is_empty()).then_some(form),
                // Numeric formats need no explanation.
                reason: reason(because).filter(|_| *kind == Kind::String),
            },
            None => Meaning::default(),
        },
    }
}

/// The meaning of a format or schema name that OpenAPI does not define.
pub fn by_convention(schema: &Schema, kind: &Kind) -> Option<Meaning> {
    if !matches!(kind, Kind::String | Kind::Scalar(_)) || !schema.values.is_empty() {
        return None;
    }
    let is_quantity = || {
        schema
            .name()
            .is_some_and(|name| name.ends_with("resource.Quantity"))
    };
    let (form, rule, because) = match schema.format.as_str() {
        "hostname" | "idn-hostname" | "fqdn" | "domain" | "domain-name" | "dns-name" => (
            Form::DnsName,
            "format.dns_name",
            "case and a trailing dot are insignificant in a DNS name",
        ),
        format if format == "quantity" || is_quantity() => (
            Form::Quantity,
            "format.quantity",
            "servers may change the unit suffix, so values are compared as quantities",
        ),
        _ => return None,
    };
    Some(Meaning {
        equality: Equality::Form(form),
        check: None,
        reason: Some(crate::infer::reason(rule, because)),
    })
}

fn found(schema: &Schema, kind: &Kind) -> Option<(Form, Check, &'static str)> {
    let format = schema.format.as_str();
    match kind {
        Kind::String => {
            let mut texts = TEXTS.iter();
            let (_, form, check, because) = texts.find(|(names, ..)| names.contains(&format))?;
            Some((*form, *check, because))
        }
        Kind::Integer | Kind::Number => {
            let mut numbers = NUMBERS.iter();
            let (_, form, check, because) = numbers.find(|(name, ..)| *name == format)?;
            let whole = !matches!(form, Form::Float32 | Form::Float64);
            (whole == (*kind == Kind::Integer)).then_some((*form, *check, because))
        }
        _ => None,
    }
}

/// The keyword by which the document contradicts the format, and the value that it has there.
pub fn contrary<'s>(schema: &'s Schema, kind: &Kind) -> Option<(&'static str, &'s Tree)> {
    let (form, ..) = found(schema, kind)?;
    let stated = [("example", &schema.example), ("default", &schema.default)];
    stated
        .into_iter()
        .filter_map(|(keyword, value)| Some((keyword, value.as_ref()?)))
        .chain(schema.values.first().map(|value| ("enum", value)))
        .find(|(_, value)| match value {
            Tree::String(text) | Tree::Number(text) => !text.is_empty() && !may_be(form, text),
            _ => false,
        })
}

/// Whether the text may have the format. This is a coarse check for obvious contradictions.
pub fn may_be(form: Form, text: &str) -> bool {
    let shaped = |shape: &str| {
        text.len() >= shape.len()
            && shape
                .bytes()
                .zip(text.bytes())
                .all(|(shape, byte)| match shape {
                    b'0' => byte.is_ascii_digit(),
                    _ => byte == shape,
                })
    };
    let all = |allowed: fn(char) -> bool| text.chars().all(allowed);
    let whole = || text.parse::<i128>();
    let address = text.split('/').next().unwrap_or_default();
    match form {
        Form::Timestamp | Form::Date => shaped("0000-00-00"),
        Form::Duration => {
            let signless = text.trim_start_matches(['-', '+']);
            let begins = signless.starts_with(|c: char| c == 'P' || c == '.' || c.is_ascii_digit());
            begins && signless.ends_with(|c: char| c.is_ascii_alphabetic() || c == '0')
        }
        Form::Uuid => text.chars().filter(char::is_ascii_hexdigit).count() >= 32,
        Form::Ip => text.parse::<std::net::IpAddr>().is_ok(),
        Form::Ipv4 => text.parse::<std::net::Ipv4Addr>().is_ok(),
        Form::Ipv6 => text.parse::<std::net::Ipv6Addr>().is_ok(),
        Form::Cidr => address.parse::<std::net::IpAddr>().is_ok(),
        Form::Ipv4Cidr => address.parse::<std::net::Ipv4Addr>().is_ok(),
        Form::Ipv6Cidr => address.parse::<std::net::Ipv6Addr>().is_ok(),
        Form::MacAddress => all(|c| c.is_ascii_hexdigit() || matches!(c, ':' | '-' | '.')),
        Form::Base64 => all(|c| c.is_ascii_alphanumeric() || "+/-_=\r\n".contains(c)),
        Form::Decimal | Form::Float32 | Form::Float64 => text.parse::<f64>().is_ok(),
        Form::Url => text.contains(':'),
        Form::DnsName | Form::Quantity => !text.contains(' '),
        Form::Int32 => whole().is_ok_and(|number| i32::try_from(number).is_ok()),
        Form::Int64 => whole().is_ok_and(|number| i64::try_from(number).is_ok()),
        Form::Uint32 => whole().is_ok_and(|number| u32::try_from(number).is_ok()),
        Form::Uint64 => whole().is_ok_and(|number| u64::try_from(number).is_ok()),
    }
}
