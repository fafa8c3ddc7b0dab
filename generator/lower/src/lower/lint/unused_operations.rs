//! Lists each operation that the provider does not call under `skipped` in the model, with the reason.

use crate::infer;
use crate::infer::evidence::miss::{self, Miss};
use crate::lower::body::unsupported;
use crate::lower::context::Context;
use crate::lower::reference::lookup;
use crate::lower::reference::operation_index::{self, Call};
use crate::lower::selection::extent;
use crate::model::{Operation, Provider, Skipped};
use crate::openapi::{self, Api, Method, Shape};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::IntoMap;

/// The reason of an operation under `ignore`.
pub const IGNORED: &str = "the mapping ignores it";
const NO_DATA_SOURCE: &str = "no data source reads it; add one under `data_sources`";

/// Earlier decisions about the document's operations, by index.
#[derive(Clone, Copy)]
pub struct Decisions<'a> {
    /// Whether it was chosen for some type.
    pub chosen: &'a [bool],
    /// Why the mapping or the document deliberately excludes it.
    pub decided: &'a [Option<&'static str>],
    /// The operations in use before the mapping's `generate` removed types.
    pub called: &'a BTreeSet<Call>,
    /// Whether the command has no need of it, so that it is not listed.
    pub out_of_reach: &'a [bool],
}

/// Appends to `provider.skipped`. An entry is *deliberate* if the mapping or a rule excludes the operation on purpose.
pub fn report(context: Context<'_>, provider: &mut Provider, before: Decisions<'_>) {
    let (api, mapping, skip_reasons) = (context.api, context.mapping, context.skip_reasons);
    let called = operation_index::called(provider);
    let spelled: Vec<Call> = api
        .operations
        .iter()
        .map(operation_index::spelled)
        .collect();
    let mut variants: BTreeMap<&Call, usize> = BTreeMap::new();
    for call in &spelled {
        *variants.entry(call).or_default() += 1;
    }

    let is_unused = |index: usize| !called.contains(&spelled[index]) && !before.chosen[index];
    let misses = misses(api, provider, is_unused, before.out_of_reach);
    let updates = updates(provider);
    for (index, operation) in api.operations.iter().enumerate() {
        let call = &spelled[index];
        let chosen = before.chosen[index];
        let is_called = called.contains(call) && (chosen || variants[call] == 1);
        if is_called || before.out_of_reach[index] {
            continue;
        }
        let mut entries = mapping.ignore.iter();
        let ignored = entries.any(|entry| lookup::means(&entry.value, operation));
        let decided = match ignored {
            true => Some(IGNORED),
            false => before.decided[index],
        };
        let left_out = (chosen && before.called.contains(call))
            .then_some("the mapping's `generate` excludes the type that would use it");
        let opt_in = skip_reasons
            .is_opt_in(Some(index))
            .then_some(NO_DATA_SOURCE);
        let decided = decided.or(left_out).or(opt_in);
        provider.skipped.push(Skipped {
            subject: operation.call(),
            deliberate: decided.is_some() || extent::takes_only_listed(mapping),
            reason: (decided.map(str::to_owned))
                .or_else(|| replaced(&updates, operation))
                .or_else(|| skip_reasons.reason(index))
                .or_else(|| misses.get(&index).map(|miss| missed(api, miss)))
                .unwrap_or_else(|| unused(api, operation)),
        });
    }
    provider
        .skipped
        .extend(api.bodiless.iter().map(|call| Skipped {
            subject: call.clone(),
            deliberate: true,
            reason: "it neither reads nor changes an object".to_owned(),
        }));
}

/// What each unused create lacks to become a resource. A read that only a data source uses counts as available.
fn misses(
    api: &Api,
    provider: &Provider,
    is_unused: impl Fn(usize) -> bool,
    out_of_reach: &[bool],
) -> BTreeMap<usize, Miss> {
    let resources = provider.resources.values().map(|one| &one.operations);
    let reads = resources.flat_map(|own| [&own.read, &own.list]).flatten();
    let taken = BTreeSet::from_iter(reads.map(|read| read.path.as_str()));
    let open = api.operations.iter().enumerate().map(|(index, one)| {
        let is_free_read = one.method == Method::Get && !taken.contains(one.path.as_str());
        !out_of_reach[index] && (is_unused(index) || is_free_read)
    });
    miss::misses(api, open.collect())
}

fn missed(api: &Api, miss: &Miss) -> String {
    format!("it may create an object, but {}", miss.describe(api))
}

/// The update of each resource, by its path without the names of parameters.
fn updates(provider: &Provider) -> BTreeMap<String, String> {
    let resources = provider.resources.values();
    let updates = resources.filter_map(|one| one.operations.update.as_ref());
    let spelled = |one: &Operation| format!("{} {}", one.method.as_str(), one.path);
    updates
        .map(|one| (infer::key(&one.path), spelled(one)))
        .into_map()
}

/// The reason of a `PUT` or `PATCH` at the path of a resource's update.
fn replaced(updates: &BTreeMap<String, String>, operation: &openapi::Operation) -> Option<String> {
    if !matches!(operation.method, Method::Put | Method::Patch) {
        return None;
    }
    let update = updates.get(&infer::key(&operation.path))?;
    (*update != operation.call()).then(|| format!("the resource is updated by `{update}` instead"))
}

/// Why the operation belongs to no type. A reason states only what the document shows, or what `gen` has not found.
fn unused(api: &Api, operation: &openapi::Operation) -> String {
    let body = operation.body().and_then(|body| body.schema.as_ref());
    let in_bulk = body.is_some_and(|body| matches!(api.schema(body).shape, Shape::Array(_)));
    if in_bulk && operation.commands().is_none() {
        return "it takes a list of objects, but a resource manages a single object".to_owned();
    }
    if let Some(union) = body.map(|body| infer::flat(api, body))
        && matches!(union.shape, Shape::Union(_))
    {
        return format!("it takes {}", unsupported::describe_non_object(&union));
    }
    if let Some(name) = operation.unsupported().filter(|name| name.contains("xml")) {
        return format!("its request or response is `{name}`, and XML is not supported");
    }
    if let Some(refused) = unsupported::unsendable(operation) {
        return refused;
    }
    let at_item = Template::new(&operation.path).ends_in_parameter();
    match (operation.method, operation.unsupported()) {
        (Method::Get, Some(name)) => format!("it returns `{name}`, which is not JSON"),
        (Method::Get, None) => unused_read(api, operation),
        (Method::Post, _) if operation.responses.iter().any(|one| one.status == "201") => {
            "it returns 201 Created, but no read of the new object was found; name both under `resources`".to_owned()
        }
        (Method::Post, _) if !at_item => {
            "no resource uses this POST; the mapping can make it the create of one, or an action".to_owned()
        }
        (method, _) => why_unassigned(method.as_str()),
    }
}

/// The reason that the model stores for a write that nothing else explains.
pub fn why_unassigned(method: &str) -> String {
    format!("no resource uses this {method}; the mapping can assign it to one")
}

fn unused_read(api: &Api, read: &openapi::Operation) -> String {
    if let Some(media) = read.whole_answer() {
        return format!("it returns `{}`, which is not JSON", media.name);
    }
    let Some(response) = read.success() else {
        return "its response has no JSON schema".to_owned();
    };
    let schema = infer::flat(api, response);
    match schema.shape {
        Shape::Object(_) | Shape::Array(_) | Shape::Union(_) => NO_DATA_SOURCE.to_owned(),
        _ => format!("it returns {}", unsupported::describe_non_object(&schema)),
    }
}
