//! Maps the field errors in a 400 or 422 response to arguments, so that Terraform can point to their lines.

use crate::declaration::{Attribute, Kind};
use crate::failure::Failure;
use crate::value::pointer;
use crate::wire::{message, response};
use tfsdk::AttributePath;

/// Wrappers that may precede a property in a field's path, as in `/data/attributes/name`.
const MAX_WRAPPERS: usize = 2;

const MAX_NAMED: usize = 10;

/// Reports `failure` at the first argument that `body` rejects, and names the others.
pub(super) fn locate(failure: Failure, attributes: &[Attribute], body: &[u8]) -> Failure {
    let paths = arguments(attributes, body);
    let Some(first) = paths.first() else {
        return failure;
    };
    let names: Vec<_> = paths.iter().map(|path| format!("`{path}`")).collect();
    failure.at(first.clone()).or_advise(&format!(
        "Correct {} in the configuration. If the configuration is valid, report this to the \
         provider's maintainer.",
        names.join(", ")
    ))
}

fn arguments(attributes: &[Attribute], body: &[u8]) -> Vec<AttributePath> {
    let root = AttributePath::root();
    let mut paths = Vec::new();
    for field in message::fields(&response::parse_quietly(body).unwrap_or_default()) {
        let found =
            (0..=MAX_WRAPPERS).find_map(|skipped| member(attributes, field.get(skipped..)?, &root));
        paths.extend(found.filter(|path| paths.len() < MAX_NAMED && !paths.contains(path)));
    }
    paths
}

/// The deepest argument along `steps`, which are property names and indexes.
fn member(
    attributes: &[Attribute],
    steps: &[String],
    parent: &AttributePath,
) -> Option<AttributePath> {
    let mut arguments = attributes.iter().filter(|one| one.is_argument());
    arguments.find_map(|attribute| {
        let path = parent.attribute(attribute.name);
        let pointer = pointer::in_request(attribute);
        let wire: Vec<_> = pointer.split('/').skip(1).map(pointer::unescape).collect();
        if wire.is_empty() {
            // Which variant the field belongs to is not known, so the parent is reported.
            return None;
        }
        let (start, rest) = steps.split_at_checked(wire.len())?;
        let is_same = |(a, b): (&String, &String)| letters(a).eq(letters(b));
        let is_match = start.iter().zip(&wire).all(is_same);
        is_match.then(|| inside(&attribute.kind, rest, path))
    })
}

/// Stops at sets, which have no indexes, and at maps, whose keys may be secret.
fn inside(kind: &Kind, steps: &[String], path: AttributePath) -> AttributePath {
    match (kind, steps) {
        (Kind::Object(members), _) => member(members, steps, &path).unwrap_or(path),
        (Kind::List(element), [index, rest @ ..]) => match index.parse::<u32>() {
            Ok(index) => inside(element, rest, path.index(index.into())),
            Err(_) => path,
        },
        _ => path,
    }
}

/// Validators often report the name in the server's code: `DisplayName` for `display_name`.
fn letters(name: &str) -> impl Iterator<Item = char> {
    let letters = name.chars().filter(|one| !matches!(one, '_' | '-'));
    letters.map(|one| one.to_ascii_lowercase())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{list, string};

    static RULE: Kind = Kind::Object(&[string("port").required()]);
    static WIDGET: &[Attribute] = &[
        string("id").computed(),
        string("name").required().wire("/metadata/name"),
        string("body").optional(),
        string("kind").optional(),
        string("time_zone").optional().wire("tz"),
        list("rules", &RULE).optional(),
    ];

    #[test]
    fn field_errors_lead_to_arguments() {
        for (body, expected) in [
            (
                r#"{"detail": [{"loc": ["body", "tz"], "msg": "x"}]}"#,
                "time_zone",
            ),
            (
                r#"{"detail": [{"loc": ["body", "body"], "msg": "x"}]}"#,
                "body",
            ),
            (
                r#"{"detail": [{"loc": ["body", "rules", 1, "port"]}]}"#,
                "rules[1].port",
            ),
            (
                r##"{"errors": [{"pointer": "#/rules/0/other"}]}"##,
                "rules[0]",
            ),
            (
                r#"{"errors": [{"source": {"pointer": "/data/attributes/tz"}}]}"#,
                "time_zone",
            ),
            (
                r#"{"errors": {"Kind": ["x"], "$.tz": ["x"]}}"#,
                "kind time_zone",
            ),
            (r#"{"errors": {"tz": "x"}}"#, "time_zone"),
            (r#"{"tz": ["x"]}"#, "time_zone"),
            (r#"{"message": {"tz": ["x"]}}"#, "time_zone"),
            (
                r#"{"errors": [{"field": "tz"}, {"field": "tz"}]}"#,
                "time_zone",
            ),
            (r#"{"error": {"param": "rules[2][port]"}}"#, "rules[2].port"),
            (
                r#"{"details": {"kind": "W", "causes": [{"field": "metadata.name"}]}}"#,
                "name",
            ),
            (
                r#"{"invalid-params": [{"name": "tz", "reason": "x"}]}"#,
                "time_zone",
            ),
            (
                r#"{"details": {"kind": "W"}, "path": "/kind", "name": "kind"}"#,
                "",
            ),
            (r#"{"errors": [{"field": "id"}, {"field": "other"}]}"#, ""),
            ("kind", ""),
        ] {
            let paths = arguments(WIDGET, body.as_bytes());
            let paths: Vec<_> = paths.iter().map(ToString::to_string).collect();
            assert_eq!(paths.join(" "), expected, "{body}");
        }
    }
}
