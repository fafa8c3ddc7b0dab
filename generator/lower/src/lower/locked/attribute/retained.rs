//! Keeps an attribute of the previous model (the lock) whole, when inference now gives none for its property, or one of
//! another type.

use super::stated::{Hidden, Stated};
use super::{Merge, Scope, Usage, limits};
use crate::lower::locked::body::is_sent;
use crate::lower::locked::place::Place;
use crate::lower::locked::spelling::wire;
use crate::model::{Attribute, AttributeMap, Fact, Presence, Sent};

impl Merge<'_> {
    /// Whether the mapping removes the attribute at `address`, or makes it sensitive.
    pub fn hidden(&self, address: &str) -> Hidden {
        self.hides.map_or(Hidden::Nothing, |hides| hides(address))
    }

    /// Retains a locked attribute that inference no longer gives, unless the mapping or the API has removed it.
    pub(super) fn unpaired(
        &self,
        name: &str,
        locked: &Attribute,
        scope: &Scope,
    ) -> Option<Attribute> {
        let address = format!("{}{name}", scope.prefix);
        let is_mapped = locked.is_mapped() && !self.deferred.contains(&address);
        if self.followed.contains(&address) {
            return None;
        }
        if self.fixed.contains(&address) {
            return Some(as_locked(locked.clone()));
        }
        if self.is_open(&address) || is_mapped || self.moved.contains(&locked.request_property()) {
            return None;
        }
        self.retained(&address, locked, &scope.place.of(locked, false))
    }

    /// The attribute without the members that the API has removed; `None` if it does not work any more.
    pub(super) fn retained(
        &self,
        address: &str,
        locked: &Attribute,
        place: &Place,
    ) -> Option<Attribute> {
        let is_allowed = match self.usage {
            Usage::Configured => place.allows(locked),
            Usage::Read => locked.is_readable() && place.returns(&locked.kind),
        };
        let hidden = self.hidden(address);
        let mut kept = (is_allowed && hidden != Hidden::Attribute).then(|| locked.clone())?;
        if let Some(members) = kept.kind.object_mut() {
            *members = self
                .members(address, locked, &place.inside(&locked.kind))?
                .into();
        }
        let gains_update = self.has_update && !self.had_update;
        let is_create_only = is_sent(&kept) && kept.replaces && !place.update.exists();
        if gains_update && is_create_only && kept.sent == Sent::Always {
            kept.sent = Sent::OnCreate;
        }
        if hidden == Hidden::Value
            || kept.kind.is_text() && place.is_password() && !kept.is_sensitivity_mapped()
        {
            (kept.sensitive, kept.example) = (true, None);
        }
        if kept.description.is_empty() && !kept.inline && kept.presence != Presence::Constant {
            kept.description = place.description();
        }
        Some(as_locked(kept))
    }

    /// The locked members that still work; `None` if the API has removed them all.
    fn members(&self, address: &str, locked: &Attribute, place: &Place) -> Option<AttributeMap> {
        let members = wire::properties(locked.kind.object()?, &AttributeMap::default(), place);
        let all = members.iter().filter_map(|(name, one)| {
            // A discriminator need not be a property of its variant.
            let kept = match one.presence == Presence::Constant && locked.inline {
                true => one.clone(),
                false => self.retained(&format!("{address}.{name}"), one, &place.of_any(one))?,
            };
            Some((name.clone(), kept))
        });
        let mut all = AttributeMap::from_iter(all);
        limits::drop_dangling(&mut all);
        (members.is_empty() || !all.is_empty()).then_some(all)
    }
}

/// Applies the mapping's settings for the retyped `inferred` attribute to `kept`. `None` if they depend on the type.
pub fn with_mapping(
    mut kept: Attribute,
    inferred: &Attribute,
    stated: Stated,
) -> Option<Attribute> {
    let before = Stated::of(&kept, &kept);
    let is_argument = |one: &Attribute| one.presence.is_argument();
    let has_presence =
        is_argument(&kept) == is_argument(inferred) && kept.default == inferred.default;
    if stated.limits && !before.limits
        || stated.equality && !before.equality
        || stated.presence && !has_presence
    {
        return None;
    }
    if stated.presence {
        (kept.presence, kept.plan, kept.clear) = (inferred.presence, inferred.plan, inferred.clear);
    }
    if stated.replacement {
        kept.replaces = inferred.replaces;
    }
    kept.sensitive = inferred.sensitive || kept.sensitive && !stated.secrecy;
    if kept.is_mapped() || inferred.is_mapped() {
        kept.description.clone_from(&inferred.description);
        kept.reasons.retain(|one| !one.is_mapped());
        kept.reasons.extend(
            inferred
                .reasons
                .iter()
                .filter(|one| one.is_mapped())
                .cloned(),
        );
    }
    kept.deprecated.clone_from(&inferred.deprecated);
    Some(kept)
}

/// Marks an attribute as taken from the lock. Its nested objects lose the names that deduplication gave them there.
pub fn as_locked(mut attribute: Attribute) -> Attribute {
    if let Some(members) = attribute.kind.object_mut() {
        let all = members.iter();
        *members = all
            .map(|(name, one)| (name.clone(), as_locked(one.clone())))
            .collect();
    }
    if !attribute.is(Fact::Kept) {
        let because = "the lock keeps it, although inference would now decide otherwise";
        attribute.reasons.push(Fact::Kept.because(because));
    }
    attribute
}
