//! Stores the guesses from names that change requests, so that the sheet shows them and the lock keeps them.
//!
//! | Argument | Guess | Effect |
//! | --- | --- | --- |
//! | `lock_version`, an integer `version` | It is the version for optimistic locking | While it is not configured, updates send the one in the state |
//! | A boolean such as `enabled`, without a documented default | The default may be true | An imported value stays while it is not configured |

use crate::infer;
use crate::model::{Attribute, AttributeMap};

/// Runs on the final names. `locked` has the attributes of the previous model, whose guesses stay.
pub fn decide(attributes: &mut AttributeMap, locked: Option<&AttributeMap>) {
    for (name, attribute) in attributes.iter_mut() {
        let locked = locked.and_then(|locked| locked.get(name));
        let (is_version, may_be_true) = guesses(name, attribute, locked);
        if is_version && !attribute.handling.lock_version {
            let because = "its name is that of a version for optimistic locking";
            attribute
                .reasons
                .push(infer::reason("sent.lock_version", because));
        }
        if may_be_true && !attribute.handling.may_default_to_true {
            let because = "its name suggests that the server turns it on by default";
            attribute
                .reasons
                .push(infer::reason("removal.may_default_to_true", because));
        }
        attribute.handling.lock_version = is_version;
        attribute.handling.may_default_to_true = may_be_true;
        // Checked first, because changing a shared nested object copies it.
        if changes_members(attribute, locked)
            && let Some(members) = attribute.kind.object_mut()
        {
            decide(members, members_of(locked));
        }
    }
}

/// Whether it is a lock version, and whether its default may be true.
fn guesses(name: &str, attribute: &Attribute, locked: Option<&Attribute>) -> (bool, bool) {
    let kept = locked.map(|locked| locked.handling).unwrap_or_default();
    let is_version = attribute.is_named_like_lock_version(name)
        || kept.lock_version && attribute.presence.is_argument();
    let may_be_true = attribute.is_named_like_default_on(name)
        || kept.may_default_to_true && attribute.has_unknown_boolean_default();
    (is_version, may_be_true)
}

fn changes_members(attribute: &Attribute, locked: Option<&Attribute>) -> bool {
    let Some(members) = attribute.kind.object() else {
        return false;
    };
    attribute.presence.is_argument()
        && members.iter().any(|(name, member)| {
            let locked = members_of(locked).and_then(|locked| locked.get(name));
            let stored = (
                member.handling.lock_version,
                member.handling.may_default_to_true,
            );
            guesses(name, member, locked) != stored || changes_members(member, locked)
        })
}

fn members_of(attribute: Option<&Attribute>) -> Option<&AttributeMap> {
    attribute?.kind.object().map(|members| &**members)
}
