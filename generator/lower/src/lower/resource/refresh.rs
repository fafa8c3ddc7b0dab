//! Applies the mapping's `refresh: list`: the provider refreshes objects from one list, instead of reading each.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::infer::json_pointer::{names, normalize, schema_at};
use crate::lower::context::Subject;
use crate::lower::reference::operation_index::spelled;
use crate::mapping::{Extent, Mapping, Refresh, ResourceMapping};
use crate::model::{Attribute, Kind, Operation, Resource};
use crate::openapi::Api;
use crate::source::Position;
use tfsdk_conventions::suggestion::Suggestion;

pub fn is_wanted(mapping: &Mapping, entry: Option<&ResourceMapping>) -> bool {
    let key = entry.and_then(|entry| entry.parts.refresh.as_ref());
    key.map_or(mapping.default_refresh(), |key| key.value) == Refresh::List
}

/// Marks the resource as refreshed from its list, if that is wanted and possible. Runs after the list is decided. Warns
/// if it is impossible and the resource's own entry asks for it, or if the list lacks an argument and would hide drift.
pub fn decide(subject: Subject<'_>, resource: &mut Resource, sink: &mut Sink) {
    let (context, entry) = (subject.context, subject.entry);
    let mapping = context.mapping;
    if !is_wanted(mapping, entry) {
        return;
    }
    let key = entry.and_then(|entry| entry.parts.refresh.as_ref());
    let is_off = (mapping.generate.list == Extent::None).then_some("`generate.list` is `none`");
    if let Some(why) = resource.why_read_singly().or(is_off) {
        if let Some(key) = key {
            let message = format!("`refresh: list` has no effect on this resource: {why}");
            let warning = Diagnostic::warning(Code::RuleUnmatched, message);
            let warning = warning.at(&key.position, "each object gets its own read");
            sink.push(warning.help("remove `refresh`"));
        }
    } else if let Some((address, element)) = unlisted_argument(context.api, resource) {
        let message = format!(
            "`refresh: list` is skipped for `{}`: the elements of its list lack `{address}`, so plans would miss drift in it",
            resource.at
        );
        let warning = Diagnostic::warning(Code::RuleUnmatched, message);
        let warning = warning.at(
            key.map_or(&element, |key| &key.position),
            "each object gets its own read",
        );
        let line = Suggestion::resource(subject.entry_name()).set("refresh", "read");
        sink.push(warning.help(format!(
            "write {line}, or add the property to the list with an overlay"
        )));
    } else {
        resource.refreshes_from_list = true;
        let because = "the mapping has `refresh: list`";
        resource
            .reasons
            .push(infer::reason("refresh.mapping", because));
    }
}

/// An argument that the document has in the read and not in the list, and the schema of the list's elements.
fn unlisted_argument(api: &Api, resource: &Resource) -> Option<(String, Position)> {
    let schema = |call: &Option<Operation>, below: &str| {
        let call = call.as_ref()?;
        let mut documented = api.operations.iter();
        let documented = documented.find(|one| spelled(one) == (call.method, call.path.clone()))?;
        let object = match call.unwraps.as_str() {
            "" => String::new(),
            unwraps => normalize(unwraps),
        };
        schema_at(api, documented.success()?, &(object + below))
    };
    let (read, element) = (
        schema(&resource.operations.read, "")?,
        schema(&resource.operations.list, "/0")?,
    );
    // The list's own path has the parents.
    let is_own = |(name, _): &(&String, &Attribute)| !resource.import.contains(name);
    let mut own = resource.attributes.iter().filter(is_own);
    let address =
        own.find_map(|(name, attribute)| unlisted(api, name, attribute, [&read, &element]))?;
    Some((address, element))
}

/// The address of `attribute`, or of a member, that the `read` schema has and the `listed` one lacks. A schema without
/// properties may have any.
fn unlisted(
    api: &Api,
    name: &str,
    attribute: &Attribute,
    [read, listed]: [&Position; 2],
) -> Option<String> {
    let is_argument = attribute.presence.is_argument();
    if !is_argument
        || !attribute.is_readable()
        || read == listed
        || names(api, listed, "").is_empty()
    {
        return None;
    }
    let own = |object: &Position| match attribute.inline {
        true => Some(object.clone()),
        false => schema_at(api, object, &normalize(&attribute.wire)),
    };
    let read = own(read)?;
    let Some(listed) = own(listed) else {
        return Some(name.to_owned());
    };
    let [read, listed] = [read, listed].map(|schema| match attribute.kind {
        Kind::Object(_) => Some(schema),
        _ => schema_at(api, &schema, "/*"),
    });
    let (read, listed) = read.zip(listed)?;
    let mut members = attribute.kind.object()?.iter();
    let inner = members.find_map(|(name, member)| unlisted(api, name, member, [&read, &listed]))?;
    Some(format!("{name}.{inner}"))
}
