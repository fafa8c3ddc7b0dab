//! The phases that turn a create, read, update and delete into a resource. Each module's header specifies what it may
//! still change, so the order of all calls matters.
//!
//! | | Phase | Decides | Final afterwards |
//! | --- | --- | --- | --- |
//! | 1 | `object` | Envelopes, fields and their attributes | The bodies |
//! | 2 | `identity` | The id and the parents | The keys |
//! | 3 | `binding` | Requests, and the attributes of their parameters | |
//! | 4 | `refinement` | What inference sees only in the whole resource | |
//! | 5 | `overrides` | The mapping's `attributes`, `rules` and `relations` | The names |
//! | 6 | `lifecycle` | Updates, waits, deletion, and unconfigured arguments | |
//! | 7 | `completion` | Body templates and the import ID | The requests |
//! | 8 | `warnings` | Nothing | |
//! | 9 | `pruning` | Which computed attributes only the data source has | The attributes |
//! | 10 | `documentation` | The description | |
//!
//! Two modules have steps before the overrides, and others in `completion`:
//!
//! | Question | Modules |
//! | --- | --- |
//! | How are keys sent that the path lacks? | `addressing` |
//! | How do the update and the delete send what the document requires? | `required_inputs` |

mod addressing;
mod binding;
mod completion;
mod documentation;
mod identity;
mod lifecycle;
mod object;
mod overrides;
mod pruning;
mod refinement;
mod required_inputs;
mod warnings;

use self::binding::Binder;
use self::object::Object;
use crate::diagnostic::Sink;
use crate::lower::context::Subject;
use crate::lower::operation::crud::Crud;
use crate::lower::operation::keys;
use crate::model::Resource;

/// Runs the phases. `variant` selects one variant of a union.
pub fn from_crud<'a>(
    subject: Subject<'a>,
    crud: &Crud<'a>,
    variant: Option<&str>,
    sink: &mut Sink,
) -> Result<Resource, String> {
    let item = keys::item(subject, crud.create);
    let crud = &crud.addressed_by(item.as_ref());
    let mut object = object::lower(subject, crud, variant, sink)?;

    let entry = identity::resolved_entry(subject, crud, &object);
    let subject = subject.with_entry(entry.as_ref().or(subject.entry));
    let identity = identity::choose(subject, crud, &mut object, sink);

    let Object { bodies, root, .. } = object;
    let binder = Binder {
        subject,
        crud,
        bodies: &bodies,
        identity: &identity,
    };
    let mut resource = binder.resource(root.attributes, root.reasons, sink)?;
    refinement::apply(&binder, &root.settings, &mut resource, sink);

    let entry = overrides::apply(subject, crud.create, &root.settings, &mut resource, sink);
    let subject = subject.with_entry(entry.as_ref());

    lifecycle::decide(subject, crud, &bodies, &mut resource, sink);
    completion::apply(subject, &binder, &mut resource, sink);
    warnings::report(subject, crud, &bodies.shapes, &resource, sink);
    pruning::apply(subject, &root.settings, &mut resource);
    documentation::add(subject, crud, &bodies, &mut resource);
    Ok(resource)
}
