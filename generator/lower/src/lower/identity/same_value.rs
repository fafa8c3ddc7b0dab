//! Decides whether a path parameter and a property have the same value where their names mislead: `{fileName}` is the
//! `filename`, and the `{id}` of a parent is not the `id` of its child.

use super::id_evidence;
use super::path_parameters::{Paths, scalar};
use crate::infer;
use crate::lower::decided;
use crate::lower::operation::shared_parameters::request_steps;
use crate::mapping::ParameterPlace;
use crate::model::{AttributeMap, Sent, Told};
use crate::naming::{self, fold};
use tfsdk_conventions::Template;
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::Suggestion;

/// Whether the mapping leaves the attribute `name` to inference.
fn is_open(paths: &Paths<'_>, name: &str) -> bool {
    let mapping = paths.subject.context.mapping;
    mapping
        .provider
        .default_for(name, ParameterPlace::Path)
        .is_none()
        && !decided::refers_to(paths.subject.user_entry(), name)
}

/// The argument of the create that has the value of the parameter whose attribute would be `name`.
pub fn argument(
    paths: &Paths<'_>,
    name: &str,
    by_server: bool,
    attributes: &mut AttributeMap,
) -> Option<String> {
    let own_name = match attributes.contains_key(name) {
        true => format!("{name}_in_path"),
        false => name.to_owned(),
    };
    if !is_open(paths, &own_name) {
        return None;
    }
    let (found, _) = attributes.iter().find(|(other, one)| {
        let is_returned_id =
            id_evidence::mapped_location(paths) == Some(&Told::Answer(format!("/{}", one.wire)));
        scalar(attributes, other)
            && matches!(one.sent, Sent::Always | Sent::OnCreate)
            && one.presence.is_argument()
            && fold(&request_steps(one).concat()) == fold(name)
            && (!by_server || is_returned_id)
    })?;
    let found = found.clone();
    let undo = Suggestion::at(["attributes", &own_name]).set("ignore", false);
    let because = format!("the path has the same value; {undo} keeps them apart");
    attributes
        .get_mut(&found)?
        .reasons
        .push(infer::reason("parameter.in_path", because));
    Some(found)
}

/// Whether the last parameter of the item's path is a parent's, because that path is the collection's.
pub fn is_parent(paths: &Paths<'_>, parameter: &str) -> bool {
    let path = infer::without_format(&paths.item.path);
    id::PLAIN.contains(&parameter)
        && paths.item.path == paths.create.path
        && paths.subject.proposal.read.is_none()
        && !Template::new(path).ends_in_parameter()
        && is_open(paths, parameter)
}

/// `parent_id` for a parent's `{id}` that no collection names, if the object has an `id` of its own.
pub fn unnamed_parent(
    paths: &Paths<'_>,
    path: &str,
    parameter: &str,
    attributes: &AttributeMap,
) -> Option<String> {
    let name = naming::attribute(parameter).ok()?;
    let is_confused = id::PLAIN.contains(&name.as_str())
        && path.starts_with(&format!("/{{{parameter}}}/"))
        && paths.subject.proposal.form == infer::Form::Item
        && attributes.contains_key(&name);
    (is_confused && is_open(paths, &name)).then(|| format!("parent_{name}"))
}
