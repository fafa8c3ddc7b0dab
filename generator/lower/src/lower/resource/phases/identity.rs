//! Phase 2, identity: chooses the attributes that address the object, by their name, type and presence.
//!
//! It may add, rename and change the attributes of the id and the parents. Afterwards the keys are final.

use super::object::Object;
use crate::diagnostic::Sink;
use crate::lower::context::Subject;
use crate::lower::identity::{Identity, stated_keys};
use crate::lower::operation::crud::Crud;
use crate::lower::resource::link;
use crate::mapping::ResourceMapping;

/// The entry with its `id` resolved against the object's attributes, if that changes it.
pub fn resolved_entry(
    subject: Subject<'_>,
    crud: &Crud<'_>,
    Object { bodies, root, .. }: &Object<'_>,
) -> Option<ResourceMapping> {
    let envelopes = [bodies.create.wrap.as_str(), &bodies.read_pointer];
    stated_keys::with_resolved_id(subject, crud, envelopes, &root.attributes)
}

pub fn choose(
    subject: Subject<'_>,
    crud: &Crud<'_>,
    object: &mut Object<'_>,
    sink: &mut Sink,
) -> Identity {
    let (shapes, root) = (&object.bodies.shapes, &mut object.root);
    let identity = Identity::of(subject, crud, shapes, &mut root.attributes, sink);
    let linked = (shapes, object.writable_key.as_deref());
    link::separate_id(subject, linked, &identity, &mut root.attributes);
    root.reasons.extend(identity.candidates.clone());
    identity
}
