//! Corrects one element that `in_parent` sends back as it was read, where that read hides a value or lags. A *fixed* member
//! is one that no request can change (see `list`). No IO.
//!
//! | Member | Prior state | Plan | Read | Sent |
//! | --- | --- | --- | --- | --- |
//! | `size`, changed | 1 | 2 | 1 | 1: the element's own request changes it |
//! | `size`, unchanged | 2 | 2 | 1 | 2 if a refresh would keep 2, or in a repair. Otherwise `write::check` stops the request |
//! | A secret | `"a"` | `"b"` | None | `"b"` |
//! | A fixed secret | `"a"` | `"b"` | None | `"a"`, until the element is replaced |
//! | A fixed member that is no secret | `"x"` | any | `"x"`, or none | As it was read |

use super::list::List;
use crate::declaration::{Attribute, Kind, Sent};
use crate::value::secrets::{mask, may_be_secret};
use crate::value::{changed, is_empty, member, pointer};
use crate::wire::request::Decision;
use crate::wire::request::kept::Kept;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The versions of one element, or of one of its members. A missing one is null.
#[derive(Clone, Copy)]
pub(super) struct Versions<'a> {
    pub config: &'a Value,
    /// The value that the write aims for.
    pub wanted: &'a Value,
    pub prior: &'a Value,
    /// The value in the read before the update.
    pub stored: &'a Value,
}

impl Versions<'_> {
    fn of_member(self, name: &str) -> Self {
        Self {
            config: member(self.config, name),
            wanted: member(self.wanted, name),
            prior: member(self.prior, name),
            stored: member(self.stored, name),
        }
    }
}

impl List {
    /// Writes into `json`, an element or an object inside one, the values that the read hides or has outdated. `outer`
    /// is the address of `json`, such as `pools`.
    pub(super) fn put_configured(
        &self,
        decision: &Decision,
        members: &[Attribute],
        outer: &str,
        object: Versions<'_>,
        json: &mut Json,
    ) {
        let is_property = |member: &&Attribute| member.returned || member.sent != Sent::Never;
        for attribute in members
            .iter()
            .filter(|member| member.is_argument())
            .filter(is_property)
        {
            let versions = object.of_member(attribute.name);
            let address = format!("{outer}.{}", attribute.name);
            let place = pointer::in_request(attribute);
            if let Kind::Object(inner) = attribute.kind
                && let Some(nested @ Json::Object(_)) = json.pointer_mut(&place)
            {
                self.put_configured(decision, inner, &address, versions, nested);
                continue;
            }
            let is_configured = !versions.config.is_null() && !decision.is_ignored(&address);
            let Some(value) = self.value_for_parent(attribute, versions, is_configured) else {
                continue;
            };
            // An inline attribute has no property of its own to write.
            if value.is_null() || attribute.inline {
                continue;
            }
            if let Some(property) = Kept::encoded(attribute, place, value, decision.phase) {
                json.insert(&property.pointer, property.value);
            }
        }
    }

    /// Whether `put_configured` would put a value that the plan leaves alone in the place of another one. Here,
    /// `object.stored` is the state that a refresh would give, so masks and other spellings are no differences.
    pub(super) fn restores_configured(
        &self,
        decision: &Decision,
        members: &[Attribute],
        outer: &str,
        object: Versions<'_>,
    ) -> bool {
        let mut arguments = members.iter().filter(|member| member.is_argument());
        arguments.any(|attribute| {
            let versions = object.of_member(attribute.name);
            let address = format!("{outer}.{}", attribute.name);
            if let Kind::Object(inner) = attribute.kind
                && !versions.stored.is_null()
            {
                return self.restores_configured(decision, inner, &address, versions);
            }
            let is_configured = !versions.config.is_null() && !decision.is_ignored(&address);
            is_configured
                && !attribute.inline
                && versions.wanted == versions.prior
                && changed(attribute, versions.wanted, versions.stored)
                && self.value_for_parent(attribute, versions, true).is_some()
        })
    }

    /// The value of one member in the parent's body; `None` leaves it as it was read. A change that reads can show is
    /// left to the element's own request.
    fn value_for_parent<'a>(
        &self,
        attribute: &Attribute,
        versions: Versions<'a>,
        is_configured: bool,
    ) -> Option<&'a Value> {
        let Versions {
            wanted,
            prior,
            stored,
            ..
        } = versions;
        let is_fixed = self.is_fixed(attribute) || self.is_key(attribute);
        let holds_secret = may_be_secret(attribute) || attribute.kind.has(may_be_secret);
        let is_hidden = holds_secret || (!attribute.returned && !is_fixed);
        if !is_hidden {
            // The parent's body must not try to change a fixed value, even if the read has lagged.
            if !is_configured || is_fixed {
                return None;
            }
            // The plan does not change the value, so another one is a spelling, or the effect of a write that is repaired.
            let is_outdated = wanted == prior && changed(attribute, wanted, stored);
            return is_outdated.then_some(wanted);
        }
        // Only the replacement of the element may change a fixed value.
        let value = if is_fixed && !prior.is_null() {
            prior
        } else {
            wanted
        };
        // An unconfigured secret, such as a generated one, goes back from the state, unless that has only a mask.
        let is_only_in_state = is_empty(stored) && !value.as_str().is_some_and(mask::is_stand_in);
        (is_configured || is_only_in_state).then_some(value)
    }
}
