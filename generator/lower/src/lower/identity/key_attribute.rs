//! Adapts an attribute to filling a path parameter. No request to that path can change it, so as a rule it forces
//! replacement.
//!
//! | In `/teams/{team}/pets/{name}` | Becomes |
//! | --- | --- |
//! | The parent `team`, or a `name` that the create requires or has in its path | Required |
//! | An optional `name` | Optional and computed |
//! | A `name` that the update can change | Updated in place |
//! | An id that requests have only because they share the schema of responses | Computed |

use super::item_path::ItemParameter;
use super::path_parameters::Paths;
use super::{id_evidence, path_example, standalone_name};
use crate::infer;
use crate::lower::attribute::construct;
use crate::model::{Attribute, Clear, Fact, PlanRule, Presence, Sent, Topic};
use crate::openapi::{Method, Operation};

/// An attribute for a parameter that no body has.
pub fn new(call: &Operation, parameter: &str, is_assigned: bool) -> Attribute {
    let mut attribute = construct::path_parameter(call, parameter);
    if is_assigned {
        (attribute.presence, attribute.plan) = (Presence::Computed, PlanRule::KeepsPriorValue);
    }
    attribute.replaces = !is_assigned;
    let because = "it is a path parameter and appears in no body";
    attribute.reasons.push(Fact::PathParameter.because(because));
    attribute
}

/// Adapts the attribute `name` to a parameter of the item's path.
pub fn constrain(
    paths: &Paths<'_>,
    parameter: &ItemParameter<'_>,
    name: &str,
    attribute: &mut Attribute,
) {
    attribute.keep_when_removed();
    let is_examined = parameter.is_new_id();
    if is_examined && id_evidence::is_server_assigned(paths, name, attribute) {
        leave_to_server(attribute);
    } else if is_examined && id_evidence::is_renamable(paths, name, attribute) {
        let because = "the update accepts a new value, so a rename keeps the object";
        (attribute.reasons).push(infer::reason("replace.renamed", because));
    } else if parameter.is_new_id() && attribute.presence != Presence::Required {
        keep_once_known(attribute);
    } else {
        require(attribute);
    }
    if parameter.is_id && parameter.is_in_create && would_rename(paths, attribute) {
        attribute.sent = Sent::Never;
    }
    let (subject, parameter_name) = (paths.subject, parameter.name);
    for operation in [paths.create, paths.item] {
        path_example::fit_example(subject.context.api, operation, parameter_name, attribute);
    }
    let rule = match parameter.is_id {
        true => "identity.path_parameter",
        false => "parent.path_parameter",
    };
    let because = format!("it fills the path parameter `{{{parameter_name}}}`");
    attribute.reasons.push(infer::reason(rule, because));
    let renamed = standalone_name::reason(subject, &paths.item.path, parameter_name, name);
    attribute.reasons.extend(renamed);
}

/// Whether only a `PATCH` has the attribute, as an optional property. There it would mean a rename.
fn would_rename(paths: &Paths<'_>, attribute: &Attribute) -> bool {
    let in_update = paths.declared(&attribute.wire).bodies.update;
    paths.others[0].is_some_and(|update| update.method == Method::Patch)
        && attribute.sent == Sent::OnUpdate
        && !in_update.is_some_and(|property| property.required)
}

pub fn leave_to_server(attribute: &mut Attribute) {
    (attribute.presence, attribute.plan) = (Presence::Computed, PlanRule::KeepsPriorValue);
    (attribute.sent, attribute.replaces, attribute.example) = (Sent::Never, false, None);
    attribute.clear = Clear::ByBody;
    attribute.validators.clear();
    let topics = [Topic::PRESENCE, Topic::SENT, Topic::REMOVAL, Topic::REPLACE];
    attribute.redecide(&topics);
    let because = "the server assigns it, and requests only repeat it";
    (attribute.reasons).push(Fact::ServerAssignedId.because(because));
}

/// For an id that the server chooses unless the configuration does.
fn keep_once_known(attribute: &mut Attribute) {
    if attribute.presence == Presence::Optional {
        attribute.presence = Presence::OptionalComputed;
    }
    attribute.plan = PlanRule::KeepsPriorValue;
    attribute.replaces = attribute.presence == Presence::OptionalComputed;
}

pub fn require(attribute: &mut Attribute) {
    if attribute.presence == Presence::Computed {
        // No request's body has it; only the path does.
        attribute.sent = Sent::Never;
    }
    (attribute.presence, attribute.plan) = (Presence::Required, PlanRule::AsConfigured);
    (attribute.replaces, attribute.default) = (true, None);
}
