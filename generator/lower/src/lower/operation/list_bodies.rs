//! Sends the object as a list of one where a write takes a list of such objects.

use super::bodies::Bodies;
use super::crud::Crud;
use crate::infer;
use crate::infer::evidence::fields::Names;
use crate::lower::context::Subject;
use crate::lower::decided::{self, OperationKey};
use crate::model::Fact;
use crate::openapi::{Method, Shape};
use tfsdk_conventions::suggestion::Suggestion;

pub fn enter(subject: Subject<'_>, crud: &Crud<'_>, bodies: &mut Bodies<'_>) {
    let api = subject.context.api;
    if subject.proposal.is(Fact::WholeSet) {
        return;
    }
    let writes = [
        (
            "create",
            Some(crud.create),
            subject.step(|entry| &entry.create),
            &mut bodies.create,
        ),
        (
            "update",
            crud.update,
            subject.step(|entry| &entry.update),
            &mut bodies.update,
        ),
    ];
    for (step, operation, entry, request) in writes {
        let (Some(operation), Some(schema)) = (operation, &request.schema) else {
            continue;
        };
        let Shape::Array(Some(element)) = &api.schema(schema).shape else {
            continue;
        };
        // Any other request may replace the whole list, with the objects of others.
        let is_of_one = operation.method == Method::Post
            || operation.path.ends_with('}') && crud.reading.listed.is_none();
        let is_mapped = decided::in_operation(entry, &[OperationKey::Wrap, OperationKey::Body]);
        let fields = Names::of(api, element);
        let is_object = 2 * fields.shared(&Names::of(api, &bodies.position)) > fields.len();
        if !is_of_one || is_mapped || !is_object || !request.wrap.is_empty() {
            continue;
        }
        request.schema = Some(element.clone());
        if step == "create" || bodies.json_patch.is_none() {
            request.wrap = "/0".to_owned();
            let undo = Suggestion::at([step]).set("wrap", "");
            let because = format!(
                "`{}` takes a list of such objects; {undo} turns this off",
                operation.call()
            );
            bodies.reasons.push(infer::reason("envelope.list", because));
        }
    }
}
