//! Reads how parameters are serialised (`style`, `explode`, `collectionFormat`), and warns of unsendable ones.

use crate::diagnostic::{Code, Diagnostic};
use crate::model::Style;
use crate::openapi::{Api, Dialect, Shape, Written, extension};
use crate::source::{Position, Tree};

/// The serialisation of the parameter `node`, whose `in` is `location`.
pub fn of(api: &Api, node: &Tree, location: &str) -> (Option<Style>, Written) {
    let text = |name: &str| node.get(name).and_then(Tree::as_str);
    let flag = |name: &str| node.get(name).and_then(Tree::as_bool);
    let reserved =
        flag("allowReserved") == Some(true) || extension::keeps_slashes(&api.families, node);
    if location == "path" {
        let written = match text("style") {
            Some("label") => Written::Label,
            Some("matrix") => Written::Matrix,
            _ if reserved => Written::Slashes,
            _ => Written::Plain,
        };
        return (None, written);
    }
    let content = node.get("content").map(Tree::members).unwrap_or_default();
    if content.first().is_some_and(|(name, _)| is_json(name)) {
        return (Some(Style::Json), Written::Plain);
    }
    let style = match api.dialect {
        Dialect::V2 if text("type") != Some("array") => None,
        Dialect::V2 => match text("collectionFormat") {
            Some("multi") => None,
            Some("ssv") => Some(Style::Spaces),
            Some("tsv") => Some(Style::Tabs),
            Some("pipes") => Some(Style::Pipes),
            _ => Some(Style::Commas),
        },
        Dialect::V3 | Dialect::V31 => {
            // Exploded unless stated otherwise where the style is `form`; headers are `simple`.
            let exploded = flag("explode");
            match text("style") {
                Some("cookie") if location == "cookie" => Some(match exploded {
                    Some(false) => Style::CookieCommas,
                    _ => Style::Cookie,
                }),
                Some("deepObject") => Some(Style::Members),
                Some("spaceDelimited") if exploded != Some(true) => Some(Style::Spaces),
                Some("pipeDelimited") if exploded != Some(true) => Some(Style::Pipes),
                _ if location == "header" && exploded != Some(true) => Some(Style::Commas),
                _ if location != "header" && exploded == Some(false) => Some(Style::Commas),
                _ => None,
            }
        }
    };
    match style {
        None if reserved && location == "query" => (Some(Style::Reserved), Written::Plain),
        style => (style, Written::Plain),
    }
}

pub fn is_json(media: &str) -> bool {
    let essence = media.split(';').next().unwrap_or("").trim();
    essence.ends_with("/json") || essence.ends_with("+json")
}

/// Whether a parameter cannot be serialised: an object, array or union needs a JSON media type.
pub fn is_unsupported(api: &Api, media: &str, schema: &Position) -> bool {
    let composed = || {
        let schema = api.schema(schema);
        matches!(
            schema.shape,
            Shape::Object(_) | Shape::Array(_) | Shape::Union(_)
        )
    };
    !is_json(media) && composed()
}

pub fn unsupported_media(place: &Position, name: &str, media: &str, required: bool) -> Diagnostic {
    left_out(
        place,
        &format!("parameter `{name}` has the media type `{media}`, but only JSON is supported"),
        required,
    )
}

/// Whether the path parameter `node` is JSON, or an exploded array or object in a style with a prefix.
pub fn is_structured(api: &Api, node: &Tree, schema: &Position) -> bool {
    let content = node.get("content").map(Tree::members).unwrap_or_default();
    if content.iter().any(|(name, _)| is_json(name)) {
        return true;
    }
    let style = node.get("style").and_then(Tree::as_str);
    matches!(style, Some("label" | "matrix"))
        && node.get("explode") == Some(&Tree::Boolean(true))
        && matches!(api.schema(schema).shape, Shape::Array(_) | Shape::Object(_))
}

pub fn structured_path(place: &Position, name: &str) -> Diagnostic {
    let message = format!("the path parameter `{name}` cannot be exploded or sent as JSON");
    Diagnostic::warning(Code::Unread, message)
        .at(place, "sent as one plain value")
        .help("if the provider needs this operation, correct the path in the hook `before_request`")
}

/// For OpenAPI 3.2's `in: querystring`.
pub fn whole_query(place: &Position, name: &str, required: bool) -> Diagnostic {
    left_out(
        place,
        &format!(
            "parameter `{name}` is `in: querystring`, which is supported only as a form with properties"
        ),
        required,
    )
}

fn left_out(place: &Position, message: &str, required: bool) -> Diagnostic {
    let diagnostic = match required {
        true => Diagnostic::warning(
            Code::Unread,
            format!("{message}: the request is sent without it, although it is required"),
        ),
        false => Diagnostic::note(Code::Unread, message),
    };
    diagnostic.at(place, "not used").help(
        "use an overlay to declare parameters with `in: query` and a `schema`, or send \
         constants with `query: {NAME: VALUE}` on the operation in the mapping",
    )
}

pub fn second_body(place: &Position) -> Diagnostic {
    Diagnostic::warning(
        Code::Malformed,
        "this operation has more than one `in: body` parameter",
    )
    .at(place, "not used")
    .help("merge them into one, with an overlay if the document is not yours")
}

pub fn form_beside_body(place: &Position) -> Diagnostic {
    Diagnostic::warning(
        Code::Malformed,
        "this operation has both `in: body` and `in: formData` parameters",
    )
    .at(place, "no `formData` parameter is used")
    .help("remove the body parameter, or move the form fields into its schema")
}

pub fn invalid_location(position: &Position, name: &str, location: &str) -> Diagnostic {
    let message = match location {
        "" => format!("parameter `{name}` is missing the required field `in`"),
        other => format!("parameter `{name}` has the unknown location `in: {other}`"),
    };
    Diagnostic::warning(Code::Malformed, message)
        .at(position, "not used")
        .help("write `in: query`, `header`, `path` or `cookie`")
}

/// Headers that the HTTP client controls: another value would break every request.
const CONNECTION: [&str; 6] = [
    "connection",
    "content-length",
    "host",
    "te",
    "transfer-encoding",
    "upgrade",
];

/// The warning for an `apiKey` scheme that no request can carry.
pub fn invalid_api_key(position: &Position, name: &str, location: &str) -> Option<Diagnostic> {
    let at = position.child("name");
    match location {
        "header" if CONNECTION.contains(&name.to_ascii_lowercase().as_str()) => Some(
            Diagnostic::warning(
                Code::Malformed,
                format!("the header `{name}` is set by the HTTP client and cannot carry an API key"),
            )
            .at_value(&at, "not used")
            .help("name the header that the API expects, with an overlay if the document is not yours"),
        ),
        "header" | "query" | "cookie" => invalid_name(&at, name, location),
        _ => Some(
            Diagnostic::warning(Code::Malformed, "this `apiKey` security scheme has no valid `in` field")
                .at(position, "not used")
                .help("write `in: header`, `query` or `cookie`"),
        ),
    }
}

/// The warning for a missing name, or a header or cookie name that is not a token (RFC 9110, RFC 6265).
pub fn invalid_name(position: &Position, name: &str, location: &str) -> Option<Diagnostic> {
    let in_token = |c: char| c.is_ascii_alphanumeric() || "!#$%&'*+-.^_`|~".contains(c);
    let (message, help) = match location {
        _ if name.is_empty() => (
            "this parameter is missing the required field `name`".to_owned(),
            "add `name` with a string value",
        ),
        "header" | "cookie" if !name.chars().all(in_token) => (
            format!("`{name}` is not a valid {location} name"),
            match location {
                "header" => "use only letters, digits and hyphens",
                _ => "use only letters, digits, hyphens and underscores",
            },
        ),
        _ => return None,
    };
    let diagnostic = Diagnostic::warning(Code::Malformed, message).at(position, "not used");
    Some(diagnostic.help(help))
}

/// Strips catch-all syntax from a path parameter (`path+`, `path*`, `*path`, `path:.*`). Returns its name, and whether
/// its value may span several segments.
pub fn catch_all(written: &str) -> (&str, bool) {
    let (name, pattern) = written.split_once(':').unwrap_or((written, ""));
    let name = name.trim();
    let plain = name.trim_start_matches('*').trim_end_matches(['*', '+']);
    let slashes = plain != name || matches!(pattern.trim(), ".*" | ".+" | "**");
    match plain.is_empty() {
        true => (written, false),
        false => (plain, slashes),
    }
}

#[cfg(test)]
mod tests {
    use super::catch_all;

    #[test]
    fn catch_alls_are_written_in_many_ways() {
        for written in ["path+", "path*", "*path", "**path", "path:.*", "path: .+"] {
            assert_eq!(catch_all(written), ("path", true), "{written}");
        }
        assert_eq!(catch_all("path"), ("path", false));
        assert_eq!(catch_all("id:int"), ("id", false));
        assert_eq!(catch_all("+"), ("+", false));
    }
}
