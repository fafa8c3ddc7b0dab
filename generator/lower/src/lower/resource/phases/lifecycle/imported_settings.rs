//! Lets settings that always exist keep their unconfigured values after an import, as they do after a create.
//! Terraform plans null for an unconfigured argument unless it is computed.

use crate::infer::{self, Form};
use crate::lower::context::Subject;
use crate::lower::decided::{self, Aspect};
use crate::lower::operation::crud::Crud;
use crate::mapping::ServerDefaults;
use crate::model::{
    Attribute, AttributeMap, Clear, Kind, PlanRule, Presence, Reset, Resource, Returned, Sent,
    Topic,
};

pub fn keep(subject: Subject<'_>, crud: &Crud<'_>, resource: &mut Resource) {
    let mapping = subject.context.mapping;
    let is_singleton = subject.proposal.form == Form::Singleton
        && crud
            .update
            .is_some_and(|update| update.path == crud.create.path)
        && (crud.delete.is_none()
            || crud
                .update
                .is_some_and(|update| std::ptr::eq(update, crud.create)));
    if mapping.defaults.server_defaults != ServerDefaults::Never && is_singleton {
        let mut updates = resource.operations.update.iter();
        let is_partial = updates.any(|update| !update.sends_full_object());
        keep_members(&mut resource.attributes, "", is_partial);
    }
}

fn keep_members(attributes: &mut AttributeMap, prefix: &str, is_partial: bool) {
    for (name, attribute) in attributes.iter_mut() {
        if decided::on_attribute(attribute, Aspect::UnconfiguredSetting) {
            continue;
        }
        let address = format!("{prefix}{name}");
        if is_cleared(attribute) {
            make_computed(attribute, &address, is_partial);
        } else if has_default(attribute) {
            let because = "after an import, the value that the setting has counts as its default";
            attribute.handling.keeps_imported = true;
            attribute
                .reasons
                .push(infer::reason("removal.keeps_imported", because));
        }
        if let Kind::Object(members) = &mut attribute.kind {
            keep_members(members, &format!("{address}."), is_partial);
        }
    }
}

fn has_default(attribute: &Attribute) -> bool {
    attribute.presence == Presence::OptionalComputed
        && matches!(attribute.effective_reset(), Some(Reset::To(_)))
}

fn is_cleared(attribute: &Attribute) -> bool {
    let is_removable = match attribute.effective_reset() {
        Some(reset) => matches!(reset, Reset::Empty | Reset::Null),
        None => is_updatable_secret(attribute),
    };
    attribute.presence == Presence::Optional
        && is_removable
        && attribute.returned == Returned::Always
        && !attribute.inline
        && !attribute.kind.contains(|member| member.write_only)
}

/// A secret has no reset, but an update clears it like any other optional argument.
fn is_updatable_secret(attribute: &Attribute) -> bool {
    attribute.sensitive
        && !attribute.write_only
        && attribute.default.is_none()
        && matches!(attribute.sent, Sent::Always | Sent::OnUpdate)
}

fn make_computed(attribute: &mut Attribute, address: &str, is_partial: bool) {
    attribute.presence = Presence::OptionalComputed;
    attribute.plan = PlanRule::KeepsPriorValue;
    if attribute.reset == Some(Reset::Empty) {
        attribute.reset = Some(Reset::Server);
        // The provider would send null for a computed string, which the document does not allow.
        if is_partial && attribute.kind == Kind::String && attribute.validators.is_empty() {
            attribute.clear = Clear::Empty;
        }
    }
    attribute.reset.get_or_insert(Reset::Server);
    attribute.redecide(&[Topic::PRESENCE, Topic::REMOVAL]);
    let because = format!(
        "a setting that was never configured keeps its value; `{address}: {{optional: true}}` clears it"
    );
    attribute
        .reasons
        .push(infer::reason("presence.imported_setting", because));
}
