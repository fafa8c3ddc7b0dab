//! States the format of an argument with an example: "An RFC 3339 timestamp, such as `…`."

use crate::model::data::OtherFormat;
use crate::model::{Attribute, BYTES, Equality, Fact, Form, Kind, Reason, Validator};
use crate::view::docs::prose::code;
use crate::view::examples::{literals, sample};

/// A description with one of these words shows the format itself.
const SHOWS_FORMAT: [&str; 4] = ["example", "e.g.", "such as", "yyyy"];

/// The argument's format and example, as far as the type, the allowed values and the description do not show them.
pub fn sentence(name: &str, attribute: &Attribute) -> Option<String> {
    let (description, server_default) = attribute.description_and_default();
    let description = description.to_ascii_lowercase();
    if SHOWS_FORMAT.iter().any(|words| description.contains(words)) {
        return None;
    }
    let documented = literals::illustration(name, attribute);
    let Some((format, usual_example)) = format_of(attribute) else {
        let has_default = attribute.default.is_some() || server_default.is_some();
        let example = documented.filter(|value| !has_default && !is_free_text(name, value))?;
        return Some(format!("Example: {}.", code(&example)));
    };
    let is_single = matches!(attribute.kind, Kind::String | Kind::Json);
    let own_example = if is_single { documented } else { None };
    let example = own_example.or_else(|| valid_example(usual_example, attribute));
    if description.replace(' ', "").contains("rfc3339") {
        return example.map(|example| format!("Example: {}.", code(&example)));
    }
    let such_as = example.map(|example| format!(", such as {}", code(&example)));
    let mut sentence = match attribute.kind {
        Kind::List(_) | Kind::Set(_) => format!("Each element is {format}"),
        Kind::Map(_) => format!("Each value is {format}"),
        _ => format,
    };
    sentence.get_mut(..1).map(str::make_ascii_uppercase);
    Some(format!("{sentence}{}.", such_as.unwrap_or_default()))
}

fn is_free_text(name: &str, value: &str) -> bool {
    ["name", "description", "display_name", "title"].contains(&name) && value.contains(' ')
}

/// `example`, unless it is empty, or a pattern or a length rules it out.
fn valid_example(example: &str, attribute: &Attribute) -> Option<String> {
    let value = sample::Sample::Text(example.to_owned());
    (!example.is_empty() && sample::fits(&value, &attribute.validators)).then(|| example.to_owned())
}

/// The format in words, and an example, which is empty if it would add nothing.
fn format_of(attribute: &Attribute) -> Option<(String, &str)> {
    if attribute.is(Fact::JsonArray) && attribute.kind == Kind::Json {
        return Some(("a JSON array".to_owned(), ""));
    }
    let is_free_string =
        *attribute.kind.innermost() == Kind::String && sample::allowed(attribute).is_none();
    if !is_free_string || attribute.description.ends_with(BYTES) {
        return None;
    }
    let is_email = attribute.formats().any(|format| format.ends_with("email"));
    let (words, example) = match form_of(attribute) {
        Some(Form::Duration) => describe_duration(attribute),
        Some(form) => describe(form),
        None if is_email => ("an email address", "someone@example.com"),
        None if attribute.equality == Equality::Json && !attribute.description.contains("JSON") => {
            ("a JSON document", "")
        }
        None => {
            let OtherFormat { format, example } = Reason::find(&attribute.reasons)?;
            return Some((format!("in the format {}", code(format)), example));
        }
    };
    Some((words.to_owned(), example))
}

fn form_of(attribute: &Attribute) -> Option<Form> {
    if let Equality::Form(form) = attribute.equality {
        return Some(form);
    }
    attribute
        .validators
        .iter()
        .find_map(|validator| match validator {
            Validator::Form(form) => Some(*form),
            _ => None,
        })
}

/// JSON Schema means ISO 8601 by `duration`. Some documents mean another syntax, which their default shows.
fn describe_duration(attribute: &Attribute) -> (&'static str, &'static str) {
    let has_format = |name: &str| attribute.formats().any(|format| format == name);
    if has_format("google-duration") {
        ("a duration in seconds", "3600s")
    } else if has_format("duration") && attribute.default.is_none() {
        ("a duration", "PT1H")
    } else {
        describe(Form::Duration)
    }
}

fn describe(form: Form) -> (&'static str, &'static str) {
    match form {
        Form::Timestamp => ("an RFC 3339 timestamp", "2030-01-31T12:00:00Z"),
        Form::Date => ("a date", "2030-01-31"),
        Form::Duration => ("a duration", ""),
        Form::Uuid => ("a UUID", "6f1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d"),
        Form::Ip => ("an IP address", "192.0.2.1"),
        Form::Ipv4 => ("an IPv4 address", "192.0.2.1"),
        Form::Ipv6 => ("an IPv6 address", "2001:db8::1"),
        Form::Cidr => ("a network in CIDR notation", "192.0.2.0/24"),
        Form::Ipv4Cidr => ("an IPv4 network in CIDR notation", "192.0.2.0/24"),
        Form::Ipv6Cidr => ("an IPv6 network in CIDR notation", "2001:db8::/32"),
        Form::MacAddress => ("a MAC address", "00:1b:2c:3d:4e:5f"),
        Form::Base64 => ("encoded in Base64", "ZXhhbXBsZQ=="),
        Form::Decimal | Form::Float32 | Form::Float64 => ("a decimal number", "1.5"),
        Form::Int32 | Form::Int64 | Form::Uint32 | Form::Uint64 => ("an integer", "42"),
        Form::Url => ("a URL", "https://example.com/"),
        Form::DnsName => ("a DNS name", "www.example.com"),
        Form::Quantity => ("a Kubernetes quantity", "500m"),
    }
}
