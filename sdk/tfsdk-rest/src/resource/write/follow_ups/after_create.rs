//! Decides from the configuration which requests complete a new object.
//!
//! ```text
//! POST  /pets             {"name": "rex"}    the create
//! PATCH /pets/1           {"note": "shy"}    1. the update, if a configured argument is one that only it takes
//! PUT   /pets/1/owner     {"owner": "ann"}   2. each follow-up that sets a configured argument, or sets none
//! POST  /pets/1/activate                     3. the switches
//! ```

use super::{FollowUp, follow_ups};
use crate::declaration::{Attribute, Kind, Resource, Sent, When};
use crate::resource::preserve::unchanged;
use crate::resource::write::{self, DESCEND, SKIP_MEMBERS};
use crate::resource::{RestResource, members, switches};
use crate::value::{configured, with_defaults};
use crate::wire::request::{Content, Decision, Phase, carries_nested};
use tfsdk::Value;

/// The requests after the create, in the order of the example above.
pub(crate) fn create_follow_ups(resource: &RestResource, config: &Value) -> Vec<FollowUp> {
    let declaration = resource.declaration;
    let mut due = declared_follow_ups(resource, config);
    let names = left_to_update(declaration, config, &due);
    if let Some(operation) = &declaration.binding.update
        && !names.is_empty()
    {
        due.insert(0, FollowUp { operation, names });
    }
    let with_defaults = with_defaults(declaration.attributes, config);
    // Only the switches for changed values are added. In a new object, every wanted value is a change.
    let add_for_unchanged_values = false;
    switches::add_switches(
        resource,
        Content::of_arguments(&with_defaults),
        add_for_unchanged_values,
        &mut due,
    );
    due
}

/// The requests under `then` that set a configured attribute, or that set no attribute and so always follow.
/// `write::attributes_set_by_follow_up` says which attributes a request sets.
fn declared_follow_ups(resource: &RestResource, config: &Value) -> Vec<FollowUp> {
    let mut due = Vec::new();
    for operation in follow_ups(resource, When::Create) {
        let decision = write::decision(resource.declaration, Content::of_arguments(config));
        let mut attributes = Vec::from_iter(write::attributes_set_by_follow_up(
            resource.declaration,
            operation,
        ));
        let sets_nothing =
            attributes.is_empty() || write::has_no_values(resource.declaration, operation);
        // A follow-up that sends only `limits.cpu` is not due for a configured `limits.memory`.
        attributes.retain(|attribute| {
            is_configured(attribute, config)
                && unchanged::has_changed_part(resource, operation, attribute, &decision)
        });
        if sets_nothing || !attributes.is_empty() {
            let names = attributes.iter().map(|attribute| attribute.name).collect();
            due.push(FollowUp { operation, names });
        }
    }
    due
}

/// The top-level attributes with a configured value that neither the create nor a `due` follow-up sends.
fn left_to_update(
    declaration: &'static Resource,
    config: &Value,
    due: &[FollowUp],
) -> Vec<&'static str> {
    let mut names = Vec::new();
    if !Kind::Object(declaration.attributes).has(|attribute| attribute.sent == Sent::OnUpdate) {
        return names;
    }
    let decision = write::decision(declaration, Content::of_arguments(config));
    decision.walk(&mut |attribute, chain, step| {
        let is_top_level = chain.len() == 1;
        // `step.wanted` is the value in `config`. `is_configured` also counts the provider's default.
        let is_configured_at_top = is_top_level && is_configured(attribute, config);
        let has_value = !step.wanted.is_null() || is_configured_at_top;
        // If a read shows that a nested value is missing, a repair sends it.
        let is_left_to_repair = !is_top_level && !write::is_unreadable(chain);
        if !has_value || is_left_to_repair || !only_update_sends(declaration, chain, due) {
            return DESCEND;
        }
        names.push(chain[0].name);
        SKIP_MEMBERS
    });
    names.dedup();
    names
}

/// Whether the last attribute of `chain` reaches the server by no other request than the update.
fn only_update_sends(
    declaration: &'static Resource,
    chain: &[&'static Attribute],
    due: &[FollowUp],
) -> bool {
    let attribute = chain[chain.len() - 1];
    let create_path = declaration
        .binding
        .create
        .as_ref()
        .map_or("", |create| create.path);
    // `PUT /pets/{name}` has set the name, and an update would rename the object to it.
    let is_in_create_path = create_path.contains(&format!("{{{}}}", attribute.name));
    let has_element_requests = members::has_members(declaration, chain[0]);
    attribute.sent == Sent::OnUpdate
        && attribute.is_shown()
        && !is_in_create_path
        && !has_element_requests
        && !due
            .iter()
            .any(|follow_up| carries_nested(follow_up.operation, chain, Phase::Update))
}

/// A constant of the mapping is not in the schema (`is_shown`), and does not count as configured.
fn is_configured(attribute: &Attribute, config: &Value) -> bool {
    attribute.is_shown() && !configured(attribute, config).is_null()
}

/// The decision for `follow_up` after the `create`. A declared follow-up sends its whole body, and the update only the
/// attributes that were left to it.
///
/// The state `created` already has the planned values, so a partial body would be empty. Each attribute is therefore
/// sent as if the server had null for it.
pub(crate) fn completion(
    resource: &RestResource,
    create: &Decision,
    follow_up: &FollowUp,
    created: &Value,
) -> Decision {
    let mut decision = create.completing(created.clone());
    let is_declared = follow_ups(resource, When::Create)
        .any(|declared| std::ptr::eq(declared, follow_up.operation));
    if is_declared {
        for attribute in write::in_body(resource.declaration, follow_up.operation) {
            decision.resend_over(attribute.name, Value::Null);
        }
    }
    for name in &follow_up.names {
        decision.resend_over(name, Value::Null);
    }
    decision
}
