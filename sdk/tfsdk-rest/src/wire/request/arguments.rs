//! Encodes path, query, header and cookie parameters.

use super::element::declared_member;
use super::styled::{self, Pairs};
use super::{Content, Phase, Source, argument, encode, part, path, stated};
use crate::declaration::{Argument, Attribute, Operation, Style};
use crate::failure::Failure;
use crate::value::look_up;
use crate::value::{at, declared, wire_form};
use http::header::{COOKIE, HeaderName, HeaderValue};
use std::borrow::Cow;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::placeholder::Side;

/// The attribute for a path parameter: the declared one. A declaration omits those that are named like their parameters.
pub(crate) fn parameter_attribute(
    parameter: &str,
    attributes: &'static [Attribute],
    declared: &'static [(&'static str, &'static str)],
) -> Option<&'static str> {
    if let Some((_, attribute)) = declared.iter().find(|(name, _)| *name == parameter) {
        return Some(attribute);
    }
    let named = attributes.iter().find(|a| a.name == parameter);
    named.map(|attribute| attribute.name)
}

/// The arguments, with a member for each parameter of `operation` that has one side of a change, as `name.old-value`.
pub(super) fn with_sides<'a>(
    operation: &Operation,
    source: Source<'a>,
    content: Option<Content<'_>>,
) -> Cow<'a, Value> {
    let mut arguments = Cow::Borrowed(source.arguments);
    let Some(content) = content else {
        return arguments;
    };
    for name in addresses(operation, source.attributes, source.path_parameters) {
        let value = match stated::side(name, source.attributes) {
            Some((address, Side::Old)) => at(content.prior, address),
            Some((address, Side::New)) => at(content.plan, address),
            None => continue,
        };
        if !value.is_unknown()
            && let Some(members) = arguments.to_mut().as_object_mut()
        {
            members.insert(name.to_owned(), value.clone());
        }
    }
    arguments
}

/// The addresses of the values in the path, query, headers and cookies of `operation`.
pub(crate) fn addresses(
    operation: &Operation,
    attributes: &'static [Attribute],
    path_parameters: &'static [(&'static str, &'static str)],
) -> impl Iterator<Item = &'static str> + use<> {
    let in_path = path::parameters(operation.path)
        .filter_map(move |name| parameter_attribute(name, attributes, path_parameters));
    let others = [operation.query, operation.headers, operation.cookies].into_iter();
    in_path.chain(
        others
            .flatten()
            .filter_map(|(_, argument)| argument.source()),
    )
}

pub(super) fn path_value(parameter: &str, source: Source<'_>) -> Result<String, Failure> {
    let name = parameter_attribute(parameter, source.attributes, source.path_parameters)
        .ok_or_else(|| {
            Failure::new(format!(
                "No attribute is mapped to the path parameter `{{{parameter}}}`. Report this to \
                 the provider's maintainer."
            ))
        })?;
    let sent = value(&Argument::Attribute(name), source).ok().flatten();
    sent.and_then(|(json, _)| json.scalar_text())
        .ok_or_else(|| {
            Failure::new(format!(
                "The value of `{name}`, which is part of the request path, is missing. Set it, \
                 or import the object again if the state lacks it."
            ))
        })
}

pub(super) fn query(parameters: &[(&str, Argument)], source: Source<'_>) -> Result<Pairs, Failure> {
    let mut query = Vec::new();
    for (parameter, given) in parameters {
        if let Some((json, style)) = value(given, source)? {
            query.extend(styled::query(parameter, &json, style));
        }
    }
    Ok(query)
}

pub(super) fn headers(
    parameters: &[(&str, Argument)],
    cookie_parameters: &[(&str, Argument)],
    source: Source<'_>,
) -> Result<Vec<(HeaderName, HeaderValue)>, Failure> {
    let mut headers = Vec::new();
    for (header, given) in parameters {
        let Some((json, style)) = value(given, source)? else {
            continue;
        };
        let Some(text) = styled::header(&json, style) else {
            continue;
        };
        let name = header.parse().map_err(|_| {
            Failure::new(format!(
                "{header:?} is not a valid header name. Report this to the provider's maintainer."
            ))
        })?;
        let value = HeaderValue::from_bytes(text.as_bytes()).map_err(|_| {
            let from = match given.source() {
                Some(name) => format!("The value of `{name}`"),
                None => "A fixed value".to_owned(),
            };
            Failure::new(format!(
                "{from} cannot be sent in the header {header}: it has a line break or another \
                 control character. Remove it, for example with trimspace()."
            ))
        })?;
        headers.push((name, value));
    }
    let mut cookies = Vec::new();
    for (cookie, given) in cookie_parameters {
        if let Some((json, style)) = value(given, source)? {
            cookies.extend(styled::cookies(cookie, &json, style).ok_or_else(|| {
                Failure::new(format!(
                    "The value of `{}` cannot be sent in the cookie {cookie}: it has a semicolon or a \
                     control character. Remove that, or encode the value as the API expects.",
                    given.source().unwrap_or(cookie)
                ))
            })?);
        }
    }
    let pair = |(name, text): &(String, String)| format!("{name}={text}");
    let cookies = Vec::from_iter(cookies.iter().map(pair));
    // Text without control characters is always a valid header value.
    if let Ok(value) = HeaderValue::from_bytes(cookies.join("; ").as_bytes())
        && !cookies.is_empty()
    {
        headers.push((COOKIE, value));
    }
    Ok(headers)
}

/// The value of an argument and its style; `None` if it is null or unknown.
fn value(given: &Argument, source: Source<'_>) -> Result<Option<(Json, Option<Style>)>, Failure> {
    let (name, style) = match given {
        Argument::Constant(text) => return Ok(Some((Json::from(*text), None))),
        Argument::Attribute(name) => (*name, None),
        Argument::Styled(name, style) => (*name, Some(*style)),
    };
    // Without a change, both sides are the value itself.
    let (name, value) = match stated::side(name, source.attributes) {
        Some((address, _)) => (address, source.arguments.attribute(name)),
        None => (name, None),
    };
    if let Some((address, steps)) = part::split(source.attributes, name)
        && let Some(attribute) = declared(source.attributes, address)
    {
        let json = part::select(attribute, at(source.arguments, address), steps)?;
        return Ok(json.map(|json| (json, style)));
    }
    let value = match value.or_else(|| look_up(source.arguments, name)) {
        None | Some(Value::Null | Value::Unknown(_)) => return Ok(None),
        Some(value) => value,
    };
    let attribute = declared(source.attributes, name);
    let Some(attribute) = attribute.or_else(|| declared_member(source.attributes, name)) else {
        // The element that a request adds to a set, or removes.
        let element = argument(value).ok_or_else(|| {
            Failure::new(format!(
                "`{name}` cannot be sent in a query or header: only strings, numbers and \
                 booleans can. Report this to the provider's maintainer."
            ))
        })?;
        let set = name.rsplit_once('.').map(|(set, _)| set);
        let json = match set.and_then(|set| declared(source.attributes, set)) {
            Some(set) => wire_form::encode(set, Json::from(element)),
            None => Some(Json::from(element)),
        };
        return Ok(json.map(|json| (json, style)));
    };
    let json = encode::json(&attribute.kind, value, Phase::Create).map_err(|what| {
        Failure::new(format!(
            "The value of `{name}` {what}. Correct it in the configuration."
        ))
    })?;
    let json = wire_form::encode(attribute, json);
    Ok(json.map(|json| (json, style)))
}
