//! Makes a required member optional in the schema if reads return its object without it. An import leaves it null, and
//! `-generate-config-out` could never give a valid configuration. The plan requires it of each write that needs it.
//!
//! ```text
//! POST {"feeder": {"kind": "syrup", "recipe": "…"}}    GET {"feeder": {"kind": "syrup"}}
//! ```

use super::Attributes;
use crate::declaration::{Attribute, Presence};
use tfsdk::schema::{self, AttributeKind};

/// Whether an import fills in the members of `attribute`.
pub(crate) fn is_imported(attribute: &Attribute) -> bool {
    attribute.returned && attribute.is_argument()
}

/// Whether the plan, and not the schema, requires this `member` of an object that [`is_imported`].
pub(crate) fn is_required_by_plan(member: &Attribute) -> bool {
    member.presence == Presence::Required && !member.returned && !member.write_only
}

pub(super) fn relax(attributes: &mut Attributes, declared: &'static [Attribute]) {
    for object in declared.iter().filter(|one| is_imported(one)) {
        let kind = attributes.get_mut(object.name).map(|one| &mut one.kind);
        let Some(AttributeKind::Nested(_, members)) = kind else {
            continue;
        };
        let declared = object.kind.members();
        for member in declared.iter().filter(|one| is_required_by_plan(one)) {
            if let Some(member) = members.get_mut(member.name) {
                member.presence = schema::Presence::Optional;
            }
        }
        relax(members, declared);
    }
}
