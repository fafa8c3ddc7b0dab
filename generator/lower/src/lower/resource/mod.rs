//! Lowers managed resources. [`lower`] chooses one of four forms, rejects a resource that could do harm or has an
//! undocumented path, and lets `lint` add its doubts.
//!
//! After the lock, `assembly` runs `unoffered`, `kept_members`, `kept_secrets`, `guesses`, `null_members`, `list_resource` and `refresh` on the result, in this order.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Is it an object with a create and a read, as most resources are? | `phases` |
//! | Is it an object that nothing reads, lowered by the same phases? | `unread` |
//! | Is it a link between two objects, without a body? | `association` |
//! | Is it one element of a list or map in a parent object? | `element` |
//! | Why does it have no usable create? | `missing_create` |
//! | Does its create link an existing object? | `link` |
//! | Which attributes are secrets by their context? | `secrets` |
//! | What do writes do with properties that have no attribute, or no change? | `unoffered`, `exact_writes` |
//! | Which members of an object stay while they are not configured? | `kept_members` |
//! | Which omitted secrets does an update keep? | `kept_secrets` |
//! | Which names change its requests? | `guesses` |
//! | Which unconfigured members of its elements do plans leave out? | `null_members` |
//! | How are all its objects listed, and refreshed from that list? | `list_resource`, `refresh` |

mod association;
mod element;
pub mod exact_writes;
pub mod guesses;
pub mod kept_members;
pub mod kept_secrets;
mod link;
pub mod list_resource;
pub mod missing_create;
pub mod null_members;
mod phases;
pub mod refresh;
mod secrets;
pub mod unoffered;
mod unread;

use crate::check::harm;
use crate::diagnostic::Sink;
use crate::fit::paths;
use crate::infer::{Proposal, roles};
use crate::lower::body::restated;
use crate::lower::context::trial::{self, Isolation, Trial};
use crate::lower::context::{Context, Subject};
use crate::lower::lifecycle::element_delete;
use crate::lower::lint;
use crate::lower::operation::crud::Crud;
use crate::lower::overrides::renaming;
use crate::lower::overrides::rules::Settings;
use crate::mapping::ResourceMapping;
use crate::model::{
    AttributeMap, Fact, OnConflict, OnDestroy, Operations, Reason, Resource, Waiting, Writes,
};
use crate::openapi::Operation;
use std::collections::BTreeMap;

/// Lowers the resource on trial. Even the real lowering starts so, because the lock may replace its result.
pub fn try_lower(subject: Subject<'_>, variant: Option<&str>) -> Trial<Result<Resource, String>> {
    trial::run(subject.context, Isolation::Diagnostics, |_, sink| {
        lower(subject, variant, sink)
    })
}

/// Like [`try_lower`], for an entry whose property paths are not yet resolved.
pub fn try_entry(
    context: Context<'_>,
    proposal: &Proposal,
    entry: Option<&ResourceMapping>,
) -> Trial<Result<Resource, String>> {
    trial::run(context, Isolation::Diagnostics, |context, sink| {
        let entry = entry.map(|entry| restated::resource(context.api, proposal, entry, sink));
        let subject = Subject {
            context,
            proposal,
            entry: entry.as_ref(),
        };
        lower(subject, None, sink)
    })
}

/// The resource, or why the proposal cannot be one. `variant` selects one variant of a union.
fn lower(subject: Subject<'_>, variant: Option<&str>, sink: &mut Sink) -> Result<Resource, String> {
    let (context, proposal) = (subject.context, subject.proposal);
    let create = context
        .operation(proposal.create)
        .ok_or_else(|| missing_create::create(context, proposal))?;
    let mut resource = if let Some(entry) = subject.entry
        && let Some(element) = &entry.element
    {
        element::lower(subject, create, (entry, element), sink)?
    } else if roles::is_association(context.api, proposal) {
        association::lower(subject, create, sink)?
    } else if unread::applies(subject, create, variant) {
        unread::lower(subject, create, variant, sink)?
    } else {
        phases::from_crud(subject, &Crud::of(subject, create)?, variant, sink)?
    };
    link::check(subject, create, &resource)?;
    if subject.user_entry().is_none() {
        reject_harm(subject, create, &resource)?;
        reject_undocumented_paths(subject, &resource)?;
    }
    lint::review(subject, &mut resource);
    Ok(resource)
}

/// Rejects an inferred resource that could change or delete the objects of others.
fn reject_harm(
    subject: Subject<'_>,
    create: &Operation,
    resource: &Resource,
) -> Result<(), String> {
    let (context, proposal) = (subject.context, subject.proposal);
    let is_held_back = proposal.doubts.iter().any(|doubt| doubt.is(Fact::Harmful));
    if let Some(harm) = harm::changes_others(resource)
        && !is_held_back
    {
        return Err(format!("`{}` {harm}", create.call()));
    }
    let delete = context.operation(proposal.delete);
    element_delete::check(context.api, create, delete, resource)?;
    Ok(())
}

/// Rejects an inferred resource with a property path that the document lacks, whichever rule has chosen it.
fn reject_undocumented_paths(subject: Subject<'_>, resource: &Resource) -> Result<(), String> {
    let Context { api, mapping, .. } = subject.context;
    let indexes = subject.proposal.operations();
    let operations = Vec::from_iter(indexes.map(|index| &api.operations[index]));
    let inferred_waits = match mapping.default_waits() {
        [] => &resource.waiting.waits[..],
        _ => &[],
    };
    let lack = paths::in_requests(api, resource, &operations).or_else(|| {
        inferred_waits
            .iter()
            .find_map(|wait| paths::in_wait(api, wait))
    });
    lack.map_or(Ok(()), Err)
}

/// A resource whose lifecycle is yet to be decided.
fn draft(
    subject: Subject<'_>,
    attributes: AttributeMap,
    operations: Operations,
    import: Vec<String>,
    reasons: Vec<Reason>,
) -> Resource {
    let on_conflict = subject
        .entry
        .and_then(|entry| entry.identity.on_conflict.as_ref());
    Resource {
        at: subject.proposal.at.clone(),
        attributes: attributes.into(),
        operations,
        import,
        reasons,
        on_conflict: on_conflict.map_or(OnConflict::AsAnswered, |mapped| mapped.value),
        on_destroy: OnDestroy::Delete,
        description: String::new(),
        deprecated: String::new(),
        from_provider: BTreeMap::new(),
        state: Default::default(),
        protected_by: String::new(),
        versions: BTreeMap::new(),
        twins: Vec::new(),
        constraints: Vec::new(),
        owns_listed: Vec::new(),
        soft_delete: None,
        waiting: Waiting::default(),
        polls: Vec::new(),
        writes: Writes::default(),
        refreshes_from_list: false,
        find: None,
        element: None,
        doubts: Vec::new(),
        schema_version: 0,
        jq: BTreeMap::new(),
        hooks: Vec::new(),
    }
}

/// Applies the mapping's `attributes` and `rules`. Later passes see the final names.
fn apply_overrides(
    subject: Subject<'_>,
    settings: &Settings<'_>,
    resource: &mut Resource,
    sink: &mut Sink,
) {
    resource
        .reasons
        .extend(settings.apply(&mut resource.attributes, sink));
    if let Some(entry) = subject.entry {
        renaming::follow(resource, entry);
    }
}
