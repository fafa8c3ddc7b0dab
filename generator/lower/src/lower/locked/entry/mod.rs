//! Finds the mapping entry of each type, and detects which of its keys have changed since the lock was written.
//!
//! The lock already has the effect of an unchanged key. So each type stores a digest of each key that shapes it
//! (`digests`), and a key that is new, edited or removed gives its decisions back to the mapping and to inference
//! (`changed`).
//!
//! ```text
//! entry when the lock was written    {id: slug, wait: false}
//! entry today                        {id: name, wait: false, unwrap: data}
//! changed keys                       id, unwrap
//! ```

mod changed;
mod digests;
mod line;

pub use changed::Changed;
pub use digests::Digests;
pub use line::Line;

use super::without_prefix;
use crate::infer::Proposal;
use crate::lower::context::Context;
use crate::lower::reference::{lookup, operation_index};
use crate::mapping::ResourceMapping;
use crate::model::{Operation, Provider, Reason, Resource};

/// The entry of a resource. The resources that were split from one `oneOf` share an entry.
pub fn of_resource<'a>(
    context: Context<'a>,
    name: &str,
    resource: &Resource,
) -> Option<&'a ResourceMapping> {
    let shared_entry = resource.reasons.iter().find_map(Reason::split_entry);
    context.mapping.resources.get(shared_entry.unwrap_or(name))
}

/// The entry of a data source: that with its name, or else that of the resource which has its `read`.
pub fn of_data_source<'a>(
    context: Context<'a>,
    proposals: &[Proposal],
    name: &str,
    read: &Operation,
) -> Option<&'a ResourceMapping> {
    let Context { api, mapping, .. } = context;
    if let Some(entry) = mapping
        .data_sources
        .get(name)
        .or(mapping.resources.get(name))
    {
        return Some(entry);
    }
    let is_read = |index: usize| {
        let operation = &api.operations[index];
        operation_index::method(operation.method) == read.method
            && operation_index::path(operation) == read.path
    };
    proposals.iter().find_map(|proposal| {
        let entry = mapping.resources.get(&proposal.name)?;
        let mut reads = proposal.read.into_iter().chain(proposal.list);
        reads.any(is_read).then_some(entry)
    })
}

/// Whether the mapping's `ignore` matches the operation with this index.
pub fn is_ignored(context: Context<'_>, index: usize) -> bool {
    let mut patterns = context.mapping.ignore.iter();
    patterns.any(|pattern| lookup::means(&pattern.value, &context.api.operations[index]))
}

/// Stores each type's digests among its reasons, for the next run.
pub fn record(context: Context<'_>, proposals: &[Proposal], provider: &mut Provider) {
    let prefix = &provider.name;
    for (type_name, resource) in &mut provider.resources {
        let entry = of_resource(context, without_prefix(prefix, type_name), resource);
        Digests::of_resource(context, entry, resource).write(&mut resource.reasons);
    }
    for (type_name, source) in &mut provider.data_sources {
        let name = without_prefix(prefix, type_name);
        let entry = of_data_source(context, proposals, name, &source.read);
        Digests::of_data_source(context, entry).write(&mut source.reasons);
    }
    for (name, entry) in &context.mapping.actions {
        if let Some(action) = provider.actions.get_mut(&format!("{prefix}_{name}")) {
            Digests::of_entry(context, Some(&entry.operation.position)).write(&mut action.reasons);
        }
    }
    for (name, entry) in &context.mapping.ephemeral {
        if let Some(ephemeral) = provider.ephemeral.get_mut(&format!("{prefix}_{name}")) {
            Digests::of_entry(context, Some(&entry.position)).write(&mut ephemeral.reasons);
        }
    }
}
