//! Repairs a misfit of a merged type in place, where the document leaves only one fix. A *merged* type combines the
//! lock with inference, and a *misfit* is something that it sends or expects and the document does not allow.
//!
//! | The document now | Repair |
//! | --- | --- |
//! | Requires a property with a single value, such as `type: "card"` | Send it as a constant |
//! | Requires a property in the body of the update | Send it in every update |
//! | Requires another value that is optional | Make the attribute required |
//! | Does not return a nested computed attribute | Remove it |
//! | Does not return an argument | Stop reading it back |

use crate::fit::{Fault, Misfit, Role};
use crate::lower::attribute::construct;
use crate::lower::locked::body::is_sent;
use crate::model::{
    Attribute, AttributeMap, Fact, Literal, Operation, PlanRule, Presence, Returned, Sent, Topic,
};
use crate::naming;
use tfsdk_conventions::PropertyPath;

/// Returns whether it has repaired the misfit in the `merged` attributes or their `update`.
pub fn try_repair(
    misfit: &Misfit,
    merged: &mut AttributeMap,
    update: Option<&mut Operation>,
    inferred: &AttributeMap,
) -> bool {
    repair(misfit, merged, update, inferred.find(&misfit.address)).is_some()
}

/// `None` if no repair applies. `inferred` is the attribute that inference has at the misfit's address.
fn repair(
    misfit: &Misfit,
    merged: &mut AttributeMap,
    update: Option<&mut Operation>,
    inferred: Option<&Attribute>,
) -> Option<()> {
    let address = misfit.address.as_str();
    let is_in_body = PropertyPath::new(&misfit.place).is_pointer();
    match (&misfit.fault, misfit.role) {
        // The root object lacks a required property that allows only one value.
        (Fault::Lacks(property, Some(value)), role) if address.is_empty() => {
            let name = add_constant(merged, property, value, role)?;
            // A partial update has only the changed attributes and those in `always`.
            if role == Role::Update
                && let Some(update) = update
                && !update.sends_full_object()
            {
                update.always.push(name);
            }
        }
        // A nested object lacks such a property.
        (Fault::Lacks(property, Some(value)), role) => {
            let object = merged.find_mut(address)?.kind.object_mut()?;
            add_constant(object, property, value, role)?;
        }
        // The document requires a value that the provider may omit. An update's body then always has it. For any other
        // request or a parameter, the user must configure it.
        (Fault::Optional, Role::Update) if is_in_body => update?.always.push(address.to_owned()),
        (Fault::Optional, _) => make_required(merged.find_mut(address)?),
        // Responses lack a computed attribute or have it in another type (`Refused`), and inference has no substitute.
        (Fault::Absent | Fault::Refused, Role::Read)
            if inferred.is_none() && merged.find(address)?.presence == Presence::Computed =>
        {
            remove_member(merged, address)?;
        }
        // Responses lack an argument, and inference does not read it from elsewhere.
        (Fault::Absent, Role::Read) if !inferred.is_some_and(Attribute::is_readable) => {
            let argument = merged
                .find_mut(address)
                .filter(|attribute| is_sent(attribute))?;
            argument.returned = Returned::Never;
        }
        _ => return None,
    }
    Some(())
}

/// Returns the constant's name. `None` if an argument or another constant has the property.
fn add_constant(
    object: &mut AttributeMap,
    property: &str,
    value: &Literal,
    role: Role,
) -> Option<String> {
    let has_property =
        |member: &Attribute| is_sent(member) && member.request_property() == property;
    if let Some((name, existing)) = object.iter_mut().find(|(_, member)| has_property(member)) {
        if existing.presence != Presence::Constant || existing.default.as_ref() != Some(value) {
            return None;
        }
        // The other request already sends the same constant, so both do.
        existing.sent = Sent::Always;
        return Some(name.clone());
    }
    let mut name = naming::property(property).ok()?;
    // An attribute that does not send this property may have the name, such as a computed `type`.
    while object.contains_key(&name) {
        name.insert_str(0, "sent_");
    }
    let reason = Fact::Kept.because("requests now require it of the variant that the lock has");
    let mut constant = construct::constant(property, value.clone(), reason);
    (constant.sent, constant.returned) = (role.sent(), Returned::Never);
    object.insert(name.clone(), constant);
    Some(name)
}

fn make_required(attribute: &mut Attribute) {
    attribute.presence = Presence::Required;
    (attribute.plan, attribute.reset) = (PlanRule::AsConfigured, None);
    attribute.redecide(&[Topic::PRESENCE, Topic::REMOVAL]);
    attribute.reasons.retain(|reason| !reason.is(Fact::Kept));
    attribute
        .reasons
        .push(Fact::Kept.because("the request that the lock keeps requires it"));
}

/// `None` for a root attribute, and for the last member of an object.
fn remove_member(attributes: &mut AttributeMap, address: &str) -> Option<()> {
    let (parent, name) = address.rsplit_once('.')?;
    let members = attributes.find_mut(parent)?.kind.object_mut()?;
    if members.len() <= 1 {
        return None;
    }
    members.remove(name);
    Some(())
}
