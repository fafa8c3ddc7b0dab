//! Phase 6, lifecycle: decides how the resource is updated, waited for and destroyed, and what its unconfigured
//! arguments mean.
//!
//! It may change requests, and how an attribute is planned, sent and read back. It adds only the arguments that the
//! mapping asks for, such as a deletion protection, and renames none.

mod children;
mod imported_settings;

use crate::diagnostic::Sink;
use crate::lower::context::Subject;
use crate::lower::lifecycle::{self, partial_update};
use crate::lower::operation::bodies::Bodies;
use crate::lower::operation::crud::Crud;
use crate::model::Resource;

pub fn decide(
    subject: Subject<'_>,
    crud: &Crud<'_>,
    bodies: &Bodies<'_>,
    resource: &mut Resource,
    sink: &mut Sink,
) {
    lifecycle::decide(subject, crud, bodies, resource, sink);
    children::leave_alone(subject, crud, resource);
    imported_settings::keep(subject, crud, resource);
    partial_update::decide(crud.update, &bodies.shapes, resource);
}
