//! The lifecycle pass: how a resource is updated, waited for and destroyed.
//!
//! | Question | Modules |
//! | --- | --- |
//! | How is an update sent? | `update`, `stated_update`, `partial_update`, `rename`, `version_field`, `renamed_version` |
//! | Which arguments stay out of it? | `create_options` |
//! | Which requests follow a write? | `then`, `members`, `subpaths`, `switches`, `stated_parameters` |
//! | When is the object ready? | `wait`, `status`, `lost_status`, `polling`, `task_waits` |
//! | How is it destroyed, and when is it gone? | `destroy`, `element_delete`, `soft_delete` |
//! | Which writes run one at a time? | `lock` |
//! | Where does hand-written code run? | `hooks` |

mod create_options;
pub mod destroy;
pub mod element_delete;
pub mod hooks;
mod lock;
mod lost_status;
mod members;
pub mod partial_update;
pub mod polling;
mod rename;
mod renamed_version;
pub mod soft_delete;
mod stated_parameters;
mod stated_update;
mod status;
mod subpaths;
pub mod switches;
pub mod task_waits;
pub mod then;
pub mod update;
mod version_field;
mod wait;

use crate::diagnostic::Sink;
use crate::lower::context::{Context, Subject};

use crate::lower::identity::id_source;
use crate::lower::operation::bodies::Bodies;
use crate::lower::operation::crud::Crud;
use crate::lower::operation::{conditional_headers, further_reads, import_id};
use crate::lower::overrides::{layout, ownership, write_only_version};
use crate::mapping::ResourceMapping;
use crate::model::Resource;
use crate::openapi::{Operation, Schema};

/// Runs the lifecycle decisions on a resource whose names and identity are final.
pub fn decide(
    subject: Subject<'_>,
    crud: &Crud<'_>,
    bodies: &Bodies<'_>,

    resource: &mut Resource,
    sink: &mut Sink,
) {
    further_reads::drop_unused(resource);
    stated_parameters::send_new_keys(subject, resource);
    stated_update::settle(subject, resource, sink);
    switches::withhold_invented(resource);
    switches::report(subject, &bodies.object, resource, sink);
    members::settle(subject.entry, resource, sink);
    import_id::complete(
        &mut resource.import,
        &resource.operations,
        &resource.attributes,
    );
    update::send_changes_below(subject.proposal, &mut resource.operations);
    update::limit_properties(&bodies.shapes, resource);
    version_field::settle(subject, (crud.update, &bodies.shapes), resource, sink);
    update::send_required(
        &bodies.shapes,
        &mut resource.operations,
        &resource.attributes,
    );
    id_source::follow_upsert(&mut resource.operations, &resource.attributes);
    element_delete::name_element(subject, crud, resource);
    destroy::settle(subject, crud.delete, resource);
    add_safeguards(subject.entry, resource, sink);
    update::send_required_collections(subject.context.api, &bodies.shapes, resource);
    let writes = (crud.create, crud.update, crud.delete);
    add_waits(subject, writes, &bodies.object, resource, sink);
    resource.hooks = hooks::decide(subject, resource, sink);
}

/// Adds conditional requests, deletion protection, versions of write-only values and partial ownership to `resource`.
pub fn add_safeguards(entry: Option<&ResourceMapping>, resource: &mut Resource, sink: &mut Sink) {
    conditional_headers::settle(entry, &mut resource.operations, &mut resource.reasons, sink);
    resource.protected_by = destroy::protect(&mut resource.attributes, entry, sink);
    resource.versions = write_only_version::add(&mut resource.attributes, entry, sink);
    resource.owns_listed =
        ownership::listed(&mut resource.attributes, &resource.operations, entry, sink);
}

/// Sets the waits, timeouts and lock key, then the block syntax, which covers `timeouts`. `object` is the read's
/// schema.
pub fn add_waits(
    subject: Subject<'_>,
    (create, update, delete): (&Operation, Option<&Operation>, Option<&Operation>),
    object: &Schema,
    resource: &mut Resource,
    sink: &mut Sink,
) {
    let Context { mapping, .. } = subject.context;
    let attributes =
        switches::before_switches(&resource.attributes, &resource.switched_addresses());
    let follow_ups = switches::operations(subject);
    let facts = wait::Facts {
        context: subject.context,
        name: &subject.proposal.name,
        has_soft_delete: resource.soft_delete.is_some(),
        create,
        update,
        delete,
        read_schema: object,
        follow_ups: &follow_ups,
        attributes: &attributes,
        operations: &resource.operations,
    };
    resource.waiting = wait::decide(facts, mapping, subject.entry, &mut resource.reasons, sink);
    switches::complete_waits(resource);
    layout::decide(subject.entry, &mapping.defaults.layout, resource);
}
