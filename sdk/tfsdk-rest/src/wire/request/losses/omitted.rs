//! Judges an attribute that a body lacks, although it replaces the object around it: may the object have a value there?
//! One rule covers secrets and the other arguments that no read returns, of any type.
//!
//! | Evidence | Example | The object |
//! | --- | --- | --- |
//! | The read has a value | `"key": "****"` | Has the secret |
//! | It has a flag | `"has_key": false` | Is as the flag says |
//! | Another element shows its secret | `[{"key": "s3"}, {}]` | Has none |
//! | None, but Terraform has sent a value that is now left to the server | `default: server` | May have it |
//! | None, and Terraform has created the object | | Has none |
//! | None, and it was imported | | May have it |
//! | None, and it always exists | | May have it if no read returns it, or this one has null for other properties |
//! | None, and it is someone else's element | | May have it if requests require it, or reads hide such secrets |

use super::{Cause, Origin, Replacement, Search, Versions, looks_masked, raw};
use crate::declaration::{Attribute, Kind, Presence};
use crate::value::secrets::{mask, may_be_secret};
use crate::value::withheld::{is_unavailable, is_withheld};
use crate::value::{at, decode_quietly, is_empty, is_zero, member, places, pointer};
use crate::wire::request::address;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::twin;

impl Search<'_> {
    /// Judges an attribute that the body lacks, although it replaces the `object` around it.
    pub(super) fn omitted(
        &mut self,
        attribute: &Attribute,
        chain: &[&Attribute],
        value: Versions,
        object: Versions,
    ) {
        if self.has_unshown_value(attribute, chain, value) {
            return self.add(chain, &[], Cause::Unimported, value.origin);
        }
        let is_unimported = self.may_have_unread_value(attribute, chain, value, object);
        let is_secret = may_be_secret(attribute) || attribute.is_kept_unread() || is_unimported;
        let is_real = |own: &Value| {
            let is_mask = is_secret && own.as_str().is_some_and(mask::is_stand_in);
            !own.is_null() && !own.is_unknown() && !is_mask
        };
        if is_set_apart(attribute) && value.wanted == value.prior && !is_empty(value.prior) {
            return self.add(chain, &[], Cause::SetApart, value.origin);
        }
        // The request has it elsewhere, or the plan removes it.
        let is_planned =
            value.wanted != value.prior || !value.prior.as_str().is_some_and(looks_masked);
        if is_planned && (is_real(value.wanted) || is_real(value.prior)) && !attribute.write_only {
            return;
        }
        if let Kind::Object(members) = attribute.kind
            && (!value.read.is_null() || !attribute.returned)
        {
            return self.object(members, chain, value);
        }
        let holds_unread = !attribute.returned && attribute.kind.has(may_be_secret);
        if !is_secret && !holds_unread {
            return self.masks_in(attribute, chain, value, object);
        }
        let cause = match self.cause(attribute, chain, value, object) {
            None => return,
            Some(Cause::Unread) if is_unimported && !may_be_secret(attribute) => Cause::Unimported,
            Some(cause) => cause,
        };
        self.add(chain, &[], cause, value.origin);
    }

    /// Whether an earlier write has sent a value that is to stay, and that the state has lost because responses omit it.
    fn has_unshown_value(
        &self,
        attribute: &Attribute,
        chain: &[&Attribute],
        value: Versions,
    ) -> bool {
        let is_own = matches!(value.origin, Origin::Terraform | Origin::Imported);
        let is_unset = value.wanted.is_null() || value.wanted.is_unknown();
        // Elements share an address, so the record may be of a sibling that still configures the value.
        let is_unconfigured = || {
            let configured = places::values(chain, self.write.decision.content().config);
            configured.into_iter().all(Value::is_null)
        };
        is_own
            && is_unset
            && value.prior.is_null()
            && value.read.is_null()
            && may_keep_unshown_value(attribute)
            && self.write.unconfirmed.contains(&address(chain))
            && is_unconfigured()
    }

    /// Whether others may have set an argument that is no secret, and that no read shows.
    fn may_have_unread_value(
        &self,
        attribute: &Attribute,
        chain: &[&Attribute],
        value: Versions,
        object: Versions,
    ) -> bool {
        let content = self.write.decision.content();
        let is_set_up_by_others = match value.origin {
            Origin::Terraform => false,
            Origin::Imported => true,
            // Users can configure nothing in the parent of an `element`.
            Origin::Existing => !content.plan.is_null(),
            // Other elements are likely to have what the configured ones have.
            Origin::Foreign => {
                let own = places::values(chain, content.config);
                attribute.presence == Presence::Required || !own.into_iter().all(is_empty)
            }
        };
        let shown = object.read.pointer(&pointer::of_attribute(attribute));
        let is_shown_empty = !attribute.is_never_read()
            && shown.is_some_and(|json| is_empty(&decode_quietly(&Kind::Dynamic, json)));
        is_set_up_by_others
            && chain.iter().any(|outer| !outer.returned)
            && !is_shown_empty
            && !self.has_rival(attribute, chain, object)
    }

    /// Whether the object gets a value that conflicts with `attribute`, so that users could not configure that.
    fn has_rival(&self, attribute: &Attribute, chain: &[&Attribute], object: Versions) -> bool {
        let mut siblings = siblings(chain, self.write).iter();
        siblings
            .any(|other| attribute.excludes(other) && !member(object.wanted, other.name).is_null())
    }

    /// Why the object may have the omitted secret; `None` if it has none, or is meant to lose it.
    fn cause(
        &self,
        attribute: &Attribute,
        chain: &[&Attribute],
        value: Versions,
        object: Versions,
    ) -> Option<Cause> {
        let (write, address) = (self.write, address(chain));
        let content = write.decision.content();
        let is_own = value.origin != Origin::Foreign;
        let is_unset = is_own && write.unset.contains(&address);
        let is_configured = is_own && !at(content.config, &address).is_null();
        let is_shown = !is_empty(&decode_quietly(&Kind::Dynamic, value.read));
        let mut versions = write.versions.iter();
        let version = versions.find(|(secret, version)| {
            *secret == address && is_own && !at(write.prior, version).is_null()
        });
        if let Some(pair @ (_, version)) =
            version.filter(|_| !write.decision.repeats_secrets || !is_configured)
        {
            let is_at_risk = content.unchanged.contains(pair) && (is_configured || !is_unset);
            return is_at_risk.then_some(Cause::Unversioned(version));
        }
        if attribute.write_only && !value.wanted.is_null() {
            return None;
        }
        if is_unavailable(attribute, object.wanted) {
            return Some(Cause::Unversioned(self.version_of_twin(attribute, chain)));
        }
        // The plan removes or replaces the value of a twin.
        if value.prior.is_unknown() && is_withheld(attribute, object.prior) {
            return None;
        }
        if is_shown || value.read.is_null() && value.prior.as_str().is_some_and(mask::is_stand_in) {
            return Some(Cause::Masked);
        }
        if let Some(is_set) = raw::flag(object.read, attribute) {
            return is_set.then_some(Cause::Masked);
        }
        let is_ignored = is_own && attribute.write_only && write.decision.is_ignored(&address);
        let may_exist = !is_unset && self.may_be_unread(attribute, chain, value, object);
        (is_ignored || may_exist).then_some(Cause::Unread)
    }

    fn version_of_twin(&self, secret: &Attribute, chain: &[&Attribute]) -> &'static str {
        let name = twin::version_name(secret.name);
        let mut siblings = siblings(chain, self.write).iter();
        let version = siblings.find(|sibling| sibling.name == name);
        version.map_or(secret.name, |version| version.name)
    }

    /// Whether the object may have a secret for which the read has nothing.
    fn may_be_unread(
        &self,
        attribute: &Attribute,
        chain: &[&Attribute],
        value: Versions,
        object: Versions,
    ) -> bool {
        let is_never_read = !attribute.returned || attribute.write_only;
        let is_null = object.read.pointer(&pointer::of_attribute(attribute)) == Some(&Json::Null);
        if is_null && !is_never_read || raw::shows(value.siblings, attribute) {
            return false;
        }
        let is_left_out = is_left_out(attribute, object.read);
        match value.origin {
            Origin::Terraform => false,
            Origin::Imported => true,
            // Nobody has set up an object that has only empty values.
            Origin::Existing => {
                (is_never_read || is_left_out) && has_arguments(chain, self.write, object.read)
            }
            // If no element shows a secret that Terraform has, reads hide it, whatever the document says.
            Origin::Foreign => {
                let objects = [self.write.decision.content().config, self.write.prior];
                let mut own = objects
                    .into_iter()
                    .flat_map(|object| places::values(chain, object));
                let is_hidden = is_never_read || attribute.may_be_withheld() || !own.all(is_empty);
                is_hidden || is_left_out || attribute.presence == Presence::Required
            }
        }
    }
}

/// Whether the object `read` lacks the property of `attribute`, although it has null for others that are unset.
fn is_left_out(attribute: &Attribute, read: &Json) -> bool {
    let place = pointer::of_attribute(attribute);
    let around = place.rsplit_once('/').map_or("", |(around, _)| around);
    let properties = read.pointer(around).and_then(Json::as_object);
    read.pointer(&place).is_none() && properties.is_some_and(|all| all.values().any(Json::is_null))
}

/// The attributes of the object that has the last one of `chain`.
fn siblings(chain: &[&Attribute], write: Replacement<'_>) -> &'static [Attribute] {
    match chain {
        [.., parent, _] => parent.kind.members(),
        _ => write.decision.attributes,
    }
}

/// Whether the object `read`, which has the last attribute of `chain`, has a value for any argument.
fn has_arguments(chain: &[&Attribute], write: Replacement<'_>, read: &Json) -> bool {
    let members = siblings(chain, write);
    let stored = decode_quietly(&Kind::Object(members), read);
    let mut arguments = members.iter().filter(|one| one.is_argument());
    arguments.any(|one| !is_zero(member(&stored, one.name)))
}

/// Whether a follow-up sets this secret, although the document says that the update takes it too.
pub(crate) fn is_set_apart(attribute: &Attribute) -> bool {
    attribute.is_sent_back()
        && attribute.is_argument()
        && matches!(attribute.kind, Kind::String)
        && may_be_secret(attribute)
}

/// Whether its value stays after its removal, but leaves the state if responses omit it against the document.
pub(crate) fn may_keep_unshown_value(attribute: &Attribute) -> bool {
    attribute.keeps_last_value() && attribute.returned && !may_be_secret(attribute)
}
