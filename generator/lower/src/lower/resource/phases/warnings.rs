//! Phase 8, warnings: reports the mapping's requests and property paths that cannot work. It changes nothing.

use crate::diagnostic::Sink;
use crate::lower::context::Subject;
use crate::lower::field::per_body::Shapes;
use crate::lower::lint;
use crate::lower::operation::crud::Crud;
use crate::model::Resource;

pub fn report(
    subject: Subject<'_>,
    crud: &Crud<'_>,
    shapes: &Shapes,
    resource: &Resource,
    sink: &mut Sink,
) {
    lint::requests::report(subject, crud, resource, sink);
    lint::paths::report_attributes(subject, shapes, resource, sink);
}
