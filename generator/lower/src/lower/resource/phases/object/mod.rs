//! Phase 1, the object: finds it in each request and response, pairs its fields across those bodies, and lowers the
//! fields to attributes with their type, presence, sensitivity and equality.
//!
//! The mapping's keys that correct a schema, such as `type` and `from`, already apply here. Afterwards the bodies are
//! final.

mod json_api_copies;
mod root;

use self::root::Root;
use crate::diagnostic::Sink;
use crate::infer::parent_response;
use crate::lower::context::Subject;
use crate::lower::decided::{self, OperationKey};
use crate::lower::operation::bodies::Bodies;
use crate::lower::operation::crud::Crud;
use crate::lower::resource::link;

pub struct Object<'a> {
    pub bodies: Bodies<'a>,
    pub root: Root<'a>,
    /// The read-only id that the create sends, if it links an existing object.
    pub writable_key: Option<String>,
}

pub fn lower<'a>(
    subject: Subject<'a>,
    crud: &Crud<'a>,
    variant: Option<&str>,
    sink: &mut Sink,
) -> Result<Object<'a>, String> {
    let mut bodies = Bodies::of(subject, crud, sink)?;
    let writable_key = link::make_id_writable(subject, crud.create, &mut bodies.shapes);
    // The parent gives no attributes, but the identity phase must know that it is returned.
    let parent = (bodies.shapes.created).take_if(|_| returns_parent(subject, crud));
    let root = Root::of(subject, crud, &bodies, variant, sink)?;
    bodies.shapes.created = bodies.shapes.created.take().or(parent);
    Ok(Object {
        bodies,
        root,
        writable_key,
    })
}

/// Whether the create's response is the parent, of which the resource keeps nothing.
pub fn returns_parent(subject: Subject<'_>, crud: &Crud<'_>) -> bool {
    let entry = subject.step(|entry| &entry.create);
    !decided::in_operation(entry, &[OperationKey::Unwrap])
        && parent_response::returns_parent(subject.context.api, crud.create, crud.reading.call)
}
