//! Converts one OpenAPI parameter into an attribute, and into the request argument that sends it.

use crate::diagnostic::{Code, Diagnostic};
use crate::lower::attribute::scope::Scope;
use crate::lower::attribute::{documented_names, kind};
use crate::lower::field::per_body::Shapes;
use crate::lower::field::secrets;
use crate::lower::schema::{description, validators, values};
use crate::model::{
    Argument, Attribute, Equality, Kind, Operation, Presence, Reason, Returned, Sent, Style,
};
use crate::openapi::{Api, Location, Parameter, SecurityScheme, Shape};
use std::collections::BTreeMap;

/// Headers that the runtime or the provider block sets.
const MANAGED_HEADERS: [&str; 11] = [
    "accept",
    "accept-encoding",
    "authorization",
    "connection",
    "content-length",
    "content-type",
    "host",
    "te",
    "transfer-encoding",
    "upgrade",
    "user-agent",
];

/// The map of `call` for the parameter's location; `None` for a path parameter.
pub fn arguments<'a>(
    call: &'a mut Operation,
    parameter: &Parameter,
) -> Option<&'a mut BTreeMap<String, Argument>> {
    match parameter.location {
        Location::Query => Some(&mut call.query),
        Location::Header => Some(&mut call.headers),
        Location::Cookie => Some(&mut call.cookies),
        Location::Path => None,
    }
}

/// Whether `name` means the parameter. Header names ignore case.
pub fn is_named(parameter: &Parameter, name: &str) -> bool {
    match parameter.location {
        Location::Header => parameter.name.eq_ignore_ascii_case(name),
        _ => parameter.name == name,
    }
}

/// The value that `call` has for `parameter`; `None` for a path parameter.
pub fn given<'a>(call: &'a Operation, parameter: &Parameter) -> Option<&'a Argument> {
    let arguments = match parameter.location {
        Location::Query => &call.query,
        Location::Header => &call.headers,
        Location::Cookie => &call.cookies,
        Location::Path => return None,
    };
    let found = arguments.iter().find(|(name, _)| is_named(parameter, name));
    found.map(|(_, argument)| argument)
}

/// Whether the runtime or the authentication fills the parameter.
pub fn is_ours(api: &Api, parameter: &Parameter) -> bool {
    let lower = parameter.name.to_ascii_lowercase();
    let place = match parameter.location {
        Location::Query => "query",
        Location::Header => "header",
        Location::Cookie => "cookie",
        Location::Path => return false,
    };
    let is_credential = api.security_schemes.values().any(|scheme| match scheme {
        SecurityScheme::ApiKey { location, name } => {
            let is_there = location == place || (location.as_str(), place) == ("form", "query");
            is_there && name.eq_ignore_ascii_case(&lower)
        }
        _ => false,
    });
    is_credential || place == "header" && MANAGED_HEADERS.contains(&lower.as_str())
}

/// The argument that sends an attribute as the parameter. Most styles do not affect a scalar.
pub fn argument(parameter: &Parameter, attribute: &str, kind: &Kind) -> Argument {
    let single = kind.is_scalar();
    let style = parameter.style.filter(|style| match style {
        Style::Json | Style::Reserved | Style::Cookie | Style::CookieCommas => true,
        _ => !single,
    });
    Argument::of(attribute.to_owned(), style)
}

/// The parameter's only allowed value, or else its default.
pub fn constant(api: &Api, parameter: &Parameter) -> Option<String> {
    let schema = api.schema(parameter.schema.as_ref()?);
    let only = match schema.values.as_slice() {
        [only] => Some(only),
        _ => schema
            .default
            .as_ref()
            .filter(|default| values::fault(api, default, &schema).is_none()),
    };
    only?.scalar_text()
}

/// A warning if the parameter's default violates its schema.
pub fn faulty_default(api: &Api, parameter: &Parameter) -> Option<Diagnostic> {
    let schema = api.schema(parameter.schema.as_ref()?);
    let fault = values::fault(api, schema.default.as_ref()?, &schema)?;
    let name = &parameter.name;
    let message = format!("the default of parameter `{name}` violates its schema: {fault}");
    Some(
        Diagnostic::warning(Code::Conflict, message)
            .at_value(&schema.position.child("default"), "the default")
            .help("correct the default or the schema; until then it is not sent"),
    )
}

/// The attribute for a parameter.
pub fn attribute(
    api: &Api,
    parameter: &Parameter,
    name: &str,
    presence: Presence,
    reason: Option<Reason>,
) -> Attribute {
    let schema = parameter.schema.as_ref().map(|schema| api.schema(schema));
    let kind = schema.as_ref().map_or(Kind::String, |schema| {
        let shapes = Shapes {
            create: Some(schema.clone()),
            // The members of a parameter can be updated with it.
            update: Some(schema.clone()),
            ..Shapes::default()
        };
        // Nested, so that no name is reserved.
        let scope = Scope {
            open: vec![parameter.position.child("value")],
            is_parameter: true,
            ..Scope::default()
        };
        let (kind, _) = kind::lower(api, &shapes, &scope, name);
        match parameter.style {
            Some(Style::Json) => kind,
            _ => as_text(kind),
        }
    });
    let checks = |schema| validators::lower(api, schema, &kind);
    let described = schema.as_ref().map(|schema| schema.description.as_str());
    let text = [parameter.description.trim(), described.unwrap_or_default()]
        .into_iter()
        .map(str::trim)
        .find(|text| !text.is_empty());
    let mut attribute = Attribute {
        wire: parameter.name.clone(),
        presence,
        sent: Sent::Never,
        returned: Returned::Never,
        sensitive: schema
            .as_ref()
            .is_some_and(|s| s.format == "password" || secrets::is_certain(name, s, &kind)),
        equality: match kind {
            Kind::Json => Equality::Json,
            _ => Equality::Exact,
        },
        validators: match &schema {
            Some(schema) if !matches!(schema.shape, Shape::Any) => checks(schema),
            _ => Vec::new(),
        },
        description: description::clean(text.unwrap_or_default()),
        deprecated: description::deprecation(schema.as_ref().is_some_and(|one| one.deprecated)),
        reasons: reason.into_iter().collect(),
        kind,
        ..Attribute::default()
    };
    documented_names::record(api, schema.iter(), name, &mut attribute);
    attribute
}

/// Replaces JSON and mixed scalar types with strings, since a parameter is sent as text anyway.
fn as_text(kind: Kind) -> Kind {
    match kind {
        Kind::Json | Kind::Scalar(_) => Kind::String,
        // A union with non-object variants is sent as text too.
        Kind::Object(forms) if forms.values().any(|form| form.whole) => Kind::String,
        Kind::List(element) => Kind::List(Box::new(as_text(*element))),
        Kind::Set(element) => Kind::Set(Box::new(as_text(*element))),
        Kind::Map(element) => Kind::Map(Box::new(as_text(*element))),
        other => other,
    }
}
