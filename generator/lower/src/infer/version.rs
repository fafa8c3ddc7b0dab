//! Handles a leading path parameter that selects the API's version and is not a parent: `/{apiVersion}/pets`.

use crate::naming::fold;
use crate::openapi::{Api, Location, Operation};
use std::borrow::Cow;
use tfsdk_conventions::collections::OrderBy;

/// Replaces the parameter by its default in all paths, unless it is `provided` by the provider block.
pub fn pin_versions<'a>(api: &mut Api, provided: impl IntoIterator<Item = &'a String>) {
    if provided.into_iter().any(|name| is_version(name)) {
        return;
    }
    for index in 0..api.operations.len() {
        if let Some((parameter, path)) = pinned(api, &api.operations[index]) {
            api.operations[index].parameters.remove(parameter);
            api.operations[index].path = path;
        }
    }
    api.operations
        .order_by(|a, b| (&a.path, a.method).cmp(&(&b.path, b.method)));
}

/// The index of the version parameter, and the path with its default filled in.
fn pinned(api: &Api, operation: &Operation) -> Option<(usize, String)> {
    let (name, rest) = leading(&operation.path)?;
    let mut parameters = operation.parameters.iter();
    let index = parameters.position(|one| one.location == Location::Path && one.name == name)?;
    let schema = api.schema(operation.parameters[index].schema.as_ref()?);
    let value = match schema.values.as_slice() {
        [only] => only,
        _ => schema.default.as_ref()?,
    };
    let value = value.as_str().filter(|value| is_version_segment(value))?;
    Some((index, format!("/{value}/{rest}")))
}

/// Fills the version of `path` into `written`: `GET /{apiVersion}/pets` with `/v2/pets` gives `GET /v2/pets`.
pub fn with_version_of<'a>(written: &'a str, path: &str) -> Cow<'a, str> {
    let (method, template) = written.split_at(written.find('/').unwrap_or(0));
    if let Some((_, rest)) = leading(template)
        && let Some(version) = path.split('/').nth(1)
        && is_version_segment(version)
    {
        return format!("{method}/{version}/{rest}").into();
    }
    written.into()
}

fn leading(path: &str) -> Option<(&str, &str)> {
    let parts = path.strip_prefix("/{")?.split_once("}/");
    parts.filter(|(name, _)| is_version(name))
}

fn is_version(parameter: &str) -> bool {
    matches!(fold(parameter).as_str(), "version" | "apiversion")
}

/// `v2`, `v1beta1`, `1.0` or a date.
pub fn is_version_segment(segment: &str) -> bool {
    let number = segment.strip_prefix(['v', 'V']).unwrap_or(segment);
    let rest = || number.replace("alpha", "").replace("beta", "");
    number.starts_with(|first: char| first.is_ascii_digit())
        && rest()
            .chars()
            .all(|one| one.is_ascii_digit() || ".-_".contains(one))
}
