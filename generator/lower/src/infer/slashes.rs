//! Finds path parameters whose values contain slashes, such as `app/db` in `/secrets/{path}`.

use crate::lexicon::ids;
use crate::model::Provider;
use crate::naming::fold;
use crate::openapi::{Api, Location, Parameter, Written};

/// Marks those parameters to be sent with unescaped slashes, unless their description asks for encoding.
/// A parameter stays as it is if the `locked` provider escapes it at that path.
pub fn keep_slashes(api: &mut Api, locked: Option<&Provider>) {
    let is_escaped = |path: &str, name: &str| {
        let mut calls = locked.into_iter().flat_map(Provider::main_requests);
        let placeholder = format!("{{{name}}}");
        calls.any(|call| {
            call.path.contains(&placeholder) && super::key(&call.path) == super::key(path)
        })
    };
    for operation in &mut api.operations {
        for parameter in &mut operation.parameters {
            if is_path(parameter) && !is_escaped(&operation.path, &parameter.name) {
                parameter.written = Written::Slashes;
            }
        }
    }
}

fn is_path(parameter: &Parameter) -> bool {
    let is_encoded = || {
        let description = parameter.description.to_ascii_lowercase();
        ids::ENCODING_STEMS
            .iter()
            .any(|word| description.contains(word))
    };
    // `{id_or_path}` and `{project_path}` name one object, and servers expect them encoded.
    let is_named = |name: &str| {
        let kind = name.strip_suffix("path");
        kind.is_some_and(|kind| {
            matches!(kind, "" | "file" | "folder" | "object" | "secret") || kind.ends_with("mount")
        })
    };
    parameter.location == Location::Path
        && parameter.written == Written::Plain
        && is_named(&fold(&parameter.name))
        && !is_encoded()
}
