//! `ignore_not_found` and `exists`: a data source that reports a missing object instead of failing.

use super::RestDataSource;
use crate::declaration::{self, Lookup};
use crate::exchange::Exchange;
use crate::exchange::origin::{Wording, ancestors};
use crate::failure::Failure;
use crate::wire::request::{Content, Request};
use std::borrow::Cow;
use tfsdk::schema::{Attribute, AttributeKind, Presence};
use tfsdk::{Type, Value};
use tfsdk_conventions::Template;
use tfsdk_conventions::control::{EXISTS, IGNORE_NOT_FOUND};

/// Whether `source` gets the two attributes: it looks up one object, and has no attribute of either name.
pub(super) fn applies_to(source: &declaration::DataSource) -> bool {
    let shown = source.attributes.iter().filter(|one| one.is_shown());
    let mut all = shown.chain(source.arguments);
    matches!(source.lookup, Lookup::One)
        && !all.any(|one| [IGNORE_NOT_FOUND.name, EXISTS.name].contains(&one.name))
}

pub(super) fn attributes() -> [(Cow<'static, str>, Attribute); 2] {
    [
        (IGNORE_NOT_FOUND, Presence::Optional),
        (EXISTS, Presence::Computed),
    ]
    .map(|(control, presence)| {
        let attribute = Attribute::new(AttributeKind::Type(Type::Bool), presence);
        let attribute = attribute.description(control.description);
        (Cow::Borrowed(control.name), attribute)
    })
}

pub(super) fn is_ignored(config: &Value) -> bool {
    config.attribute(IGNORE_NOT_FOUND.name) == Some(&Value::Bool(true))
}

pub(super) fn report(exists: bool, config: &Value, state: &mut Value) {
    let asked = config.attribute(IGNORE_NOT_FOUND.name).cloned();
    if let Some(state) = state.as_object_mut() {
        state.insert(IGNORE_NOT_FOUND.name.to_owned(), asked.unwrap_or_default());
        state.insert(EXISTS.name.to_owned(), Value::Bool(exists));
    }
}

impl RestDataSource {
    /// Checks that a 404 came from the API: a proxy or a wrong base path must not make every object look missing.
    pub(super) async fn confirm_missing(
        &self,
        exchange: &Exchange<'_>,
        arguments: &Value,
        content: Content<'_>,
        failure: &Failure,
    ) -> Result<(), Failure> {
        let Some(missing) = failure.not_found() else {
            return Ok(());
        };
        let read = &self.declaration.read;
        let list = self.declaration.search.map(|search| &search.list);
        // A list without parents cannot be missing because its parent is.
        let has_witness = list.is_some_and(|list| !Template::new(list.path).has_parameters());
        if !has_witness && Wording::of(&missing).is_like_an_api() {
            return Ok(());
        }
        let list = list.and_then(|list| exchange.request(list, arguments, Some(content)).ok());
        let above = ancestors(read.path, &missing.path).into_iter();
        let is_listed = |path: &String| list.as_ref().is_some_and(|list| list.path == *path);
        let above = above.filter(|path| !is_listed(path)).map(|path| Request {
            path,
            headers: missing.headers.clone(),
            ..Request::get(read)
        });
        let probes = list.iter().cloned().chain(above).collect();
        let reached = exchange.reach_api(probes, &missing, false).await;
        reached.map_err(|tried| {
            Failure::new(format!(
                "{} returned 404 Not Found{tried}, and the provider cannot confirm that the response came from the \
                 API, so `{}` does not apply. Check the provider's `{}` and any proxy in front of the API.",
                missing.call,
                IGNORE_NOT_FOUND.name,
                missing.endpoint
            )).introduced_by("The provider cannot tell whether the object exists.")
        })
    }
}
