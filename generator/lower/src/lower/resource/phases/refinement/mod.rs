//! Phase 4, refinement: the rules of inference that need the whole resource, such as the source of a new id.
//!
//! They may add attributes, and change any attribute or request. The overrides come next and win, so a new rule of
//! inference belongs here if it can do without the final names.

mod added_element;
mod delete_arguments;
mod namesakes;
mod open_keys;
mod shown_once;
mod source_parents;
mod upsert_keys;
mod whole_set;

use super::binding::Binder;
use super::required_inputs;
use crate::diagnostic::Sink;
use crate::lower::identity::{assigned_id, id_source};
use crate::lower::lifecycle::{soft_delete, switches, update};
use crate::lower::overrides::rules::Settings;
use crate::lower::resource::secrets;
use crate::model::Resource;

pub fn apply(
    binder: &Binder<'_>,
    settings: &Settings<'_>,
    resource: &mut Resource,
    sink: &mut Sink,
) {
    let Binder {
        subject,
        crud,
        bodies,
        identity,
    } = *binder;
    let shapes = &bodies.shapes;
    if let Some(ids) = &bodies.whole_set {
        whole_set::settle(subject, crud, ids, resource, sink);
    }
    delete_arguments::add(subject, crud.delete, resource);
    required_inputs::add(subject, crud, bodies, resource);
    soft_delete::decide(subject, bodies, resource, sink);
    added_element::recognise(subject, resource);
    id_source::decide(subject, crud, shapes, (identity, settings), resource, sink);
    assigned_id::withhold(subject, crud, shapes, settings, resource);
    source_parents::settle(subject, shapes, resource);
    update::keep_create_only(&resource.operations, &mut resource.attributes);
    namesakes::separate(subject, shapes, resource);
    open_keys::show(subject, resource);
    shown_once::add(subject, crud, shapes, resource);
    switches::lower(subject, shapes, resource, sink);
    secrets::mark_in_context(subject, crud.create, resource);
    upsert_keys::settle(subject, crud, resource);
}
