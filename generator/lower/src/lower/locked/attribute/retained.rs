//! Keeps a locked attribute whole when inference has none for its property, or one that cannot be merged with it.
//!
//! The attribute stays for as long as the document has its property with its type, and the mapping does not remove it.
//!
//! ```text
//! locked      address {street, fax}
//! inferred    (no attribute)
//! document    address: {street}
//! retained    address {street}
//! ```

use super::mapping::Hidden;
use super::object::Scope;
use super::reasons::marked_as_kept;
use super::{Merge, Usage, validators};
use crate::lower::locked::body::is_sent;
use crate::lower::locked::place::Place;
use crate::lower::locked::spelling::properties;
use crate::mapping::keys::SettingsKey;
use crate::model::{Attribute, AttributeMap, Presence, Sent};

/// What remains of a locked attribute that matches no inferred one. `None` if the mapping or the API has removed it.
pub fn unmatched(
    merge: &Merge<'_>,
    name: &str,
    locked: &Attribute,
    scope: &Scope<'_>,
) -> Option<Attribute> {
    let address = scope.address(name);
    // An earlier merge that retained it did not fit the document.
    if merge.misfits.contains(&address) {
        return None;
    }
    // A locked request uses it, for example as a path parameter, so it need not be in any body.
    if merge.requests.unchanged.contains(&address) {
        return Some(marked_as_kept(locked.clone()));
    }
    if merge.mapping.explains_absence(&address, locked) {
        return None;
    }
    if_working(merge, &address, locked, &scope.place.of_unmatched(locked))
}

/// The locked attribute without the members that the API has removed. `None` if the document does not have it at
/// `place`, or the mapping hides it.
pub fn if_working(
    merge: &Merge<'_>,
    address: &str,
    locked: &Attribute,
    place: &Place<'_>,
) -> Option<Attribute> {
    let is_documented = match merge.usage {
        Usage::Configured => place.allows(locked),
        Usage::Read => locked.is_readable() && place.returns(&locked.api_kind()),
    };
    let hidden = merge.mapping.hidden(address);
    if !is_documented || hidden == Hidden::Attribute {
        return None;
    }

    let mut retained = locked.clone();
    if let Some(members) = retained.kind.object_mut() {
        *members = working_members(merge, address, locked, &place.inside(&locked.kind))?.into();
    }
    // An update that the resource has gained must not send what only the create takes.
    let gains_update = merge.has_update && !merge.had_update;
    let is_create_only = is_sent(&retained) && retained.replaces && !place.update.exists();
    if gains_update && is_create_only && retained.sent == Sent::Always {
        retained.sent = Sent::OnCreate;
    }
    // Lowering has not seen this attribute, so the mapping's `sensitive` and a new `format: password` are applied here.
    let is_password = retained.kind.is_text()
        && place.is_password()
        && !retained.has_mapped(SettingsKey::Sensitive);
    if hidden == Hidden::Value || is_password {
        (retained.sensitive, retained.example) = (true, None);
    }
    if retained.description.is_empty()
        && !retained.inline
        && retained.presence != Presence::Constant
    {
        retained.description = place.description();
    }
    Some(marked_as_kept(retained))
}

/// The members of the `locked` object that still work. `None` if the API has removed them all.
fn working_members(
    merge: &Merge<'_>,
    address: &str,
    locked: &Attribute,
    place: &Place<'_>,
) -> Option<AttributeMap> {
    let members = properties::respelled(locked.kind.object()?, &AttributeMap::default(), place);
    let working = members.iter().filter_map(|(name, member)| {
        // A discriminator need not be a property of its variant.
        if locked.inline && member.presence == Presence::Constant {
            return Some((name.clone(), member.clone()));
        }
        let place = place.of_retained(member);
        let retained = if_working(merge, &format!("{address}.{name}"), member, &place)?;
        Some((name.clone(), retained))
    });
    let mut working = AttributeMap::from_iter(working);
    validators::drop_dangling(&mut working);
    let has_lost_all = working.is_empty() && !members.is_empty();
    (!has_lost_all).then_some(working)
}
