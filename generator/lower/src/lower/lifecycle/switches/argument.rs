//! Makes a switched attribute an argument: the create keeps it, the update loses it, and without a configuration it is
//! the server's.

use crate::infer;
use crate::lower::field::per_body::Shapes;
use crate::lower::lifecycle::stated_update;
use crate::model::{
    Attribute, Clear, Kind, PlanRule, Presence, Reset, Resource, Sent, Switched, Topic, Validator,
};
use crate::openapi::Api;

/// The addresses of the objects around `address`, outermost first, and then that itself.
pub fn with_outer(address: &str) -> impl Iterator<Item = &str> {
    let outer = address.match_indices('.').map(|(dot, _)| &address[..dot]);
    outer.chain([address])
}

pub(super) fn is_removable(resource: &Resource, address: &str) -> bool {
    let mut switches = resource.switches_at(address).into_iter();
    switches.any(|(then, effect)| effect == Switched::Null && then.when.is_after_update())
}

pub(super) fn make(api: &Api, shapes: &Shapes, address: &str, resource: &mut Resource) {
    let switches = resource.switches_at(address);
    let is_updated = switches.iter().any(|(then, _)| then.when.is_after_update());
    let takes_any = switches
        .iter()
        .any(|(_, effect)| *effect == Switched::Configured);
    let reasons = Vec::from_iter(switches.iter().map(|(then, effect)| {
        infer::reason(
            "mapping.then",
            format!("`{}` sets it to {effect}", then.call.call()),
        )
    }));
    let constants = resource.switched_constants(address);
    let is_removable = is_removable(resource, address);
    let is_in_update = is_in_update(api, shapes, address, resource);

    for own in with_outer(address) {
        if let Some(attribute) = resource.attributes.find_mut(own)
            && (own == address || attribute.presence == Presence::Computed)
        {
            make_configurable(attribute, is_removable, is_updated);
        }
    }
    if is_updated && !is_removable {
        keep_outer_objects(address, resource);
    }
    if is_updated {
        stated_update::update_in_place(&mut resource.attributes, address);
    }
    let Some(attribute) = resource.attributes.find_mut(address) else {
        return;
    };
    attribute.replaces |= !is_updated && !is_in_update;
    attribute.reasons.extend(reasons);
    if is_updated && is_in_update && !attribute.handling.sent_back {
        let because = "the update's body has it too, as the server has it";
        attribute.send_back(because);
    }
    if !takes_any {
        offer(constants, attribute);
    }
}

/// Lets an optional object around `address` stay when it is removed, if it has no other arguments than switched constants.
fn keep_outer_objects(address: &str, resource: &mut Resource) {
    for outer in with_outer(address) {
        let found = resource.attributes.find(outer);
        let Some(members) = found.and_then(|attribute| attribute.kind.object()) else {
            continue;
        };
        let all_stay = members.iter().all(|(name, member)| {
            let inner = format!("{outer}.{name}");
            member.presence == Presence::Computed
                || resource.is_switched(&inner) && !is_removable(resource, &inner)
        });
        if all_stay && let Some(attribute) = resource.attributes.find_mut(outer) {
            attribute.keep_when_removed();
        }
    }
}

/// Whether the document describes it as a writable property of the update.
fn is_in_update(api: &Api, shapes: &Shapes, address: &str, resource: &Resource) -> bool {
    let chain = with_outer(address).filter_map(|own| resource.attributes.find(own));
    let mut steps = chain.flat_map(Attribute::request_path);
    let body = resource
        .operations
        .update
        .as_ref()
        .and(shapes.update.clone());
    let property = body.and_then(|body| {
        steps.try_fold(body, |outer, step| {
            let schema = &outer.property(&step)?.schema;
            (!api.schema(schema).read_only).then(|| infer::flat(api, schema))
        })
    });
    property.is_some()
}

fn make_configurable(attribute: &mut Attribute, is_removable: bool, leaves_update: bool) {
    let was_computed = attribute.presence == Presence::Computed;
    attribute.sent = match attribute.sent {
        _ if was_computed => Sent::Never,
        _ if !leaves_update => return,
        Sent::Always | Sent::OnCreate => Sent::OnCreate,
        Sent::OnUpdate | Sent::Never => Sent::Never,
    };
    attribute.redecide(&[Topic::SENT, Topic::REPLACE]);
    let is_needed = attribute.presence == Presence::Required || attribute.default.is_some();
    if attribute.sent == Sent::OnCreate && is_needed {
        return;
    }
    attribute.redecide(&[Topic::PRESENCE, Topic::REMOVAL]);
    (attribute.default, attribute.reset, attribute.clear) = (None, None, Clear::ByBody);
    if !attribute.is_readable() {
        (attribute.presence, attribute.plan) = (Presence::Optional, PlanRule::AsConfigured);
        return;
    }
    attribute.presence = Presence::OptionalComputed;
    if is_removable || !was_computed {
        attribute.plan = PlanRule::KeepsPriorValue;
    }
    if is_removable {
        attribute.reset = Some(Reset::Server);
        let because = "a follow-up request sets it to null when it is removed";
        attribute.handling.reset_by_follow_up = true;
        attribute
            .reasons
            .push(infer::reason("removal.follow_up", because));
    }
}

/// Limits a string to the `constants` of its switches, unless the create takes others. With only one, the value of a new
/// object stays valid too.
fn offer(constants: Vec<String>, attribute: &mut Attribute) {
    if attribute.kind == Kind::String && attribute.sent == Sent::Never && constants.len() > 1 {
        attribute.example = None;
        attribute
            .validators
            .retain(|check| !matches!(check, Validator::OneOf(_)));
        attribute.validators.push(Validator::OneOf(constants));
    }
}
