//! Merges one attribute of the previous model (the lock) with the newly inferred attribute for the same property. Each
//! locked decision (type, presence, replacement, validators) is kept unless the API or the mapping has changed it.

use super::stated::Stated;
use super::{Usage, limits};
use crate::lower::locked::body::{is_sent, request_pointer};
use crate::lower::locked::place::Place;
use crate::lower::overrides::settings::make_computed;
use crate::model::{
    Attribute, Equality, Fact, Kind, PlanRule, Presence, Reset, Returned, Sent, Topic,
};

/// Whether the two cannot be merged: they differ in type or property path, or only the locked one is an argument.
pub fn is_other_attribute(
    locked: &Attribute,
    inferred: &Attribute,
    place: &Place<'_>,
    stated: Stated,
    usage: Usage,
) -> bool {
    let is_configured = usage == Usage::Configured;
    let is_read = locked.returned == Returned::Always;
    let has_moved = is_read && locked.wire != inferred.wire && !locked.inline
        || is_configured
            && is_sent(locked)
            && !locked.inline
            && request_pointer(locked) != request_pointer(inferred);
    let is_lost = match usage {
        Usage::Read => {
            let is_hidden = !inferred.is_readable()
                || inferred.presence == Presence::Constant && locked.presence != Presence::Constant;
            is_hidden && !stated.place && !stated.presence
        }
        Usage::Configured if stated.presence => false,
        Usage::Configured => match (locked.presence, inferred.presence) {
            (Presence::Computed, _) if !inferred.is_readable() && locked.is_readable() => {
                !place.is_required()
            }
            (Presence::Constant, Presence::Constant) => false,
            // No refresh would give existing objects the default.
            (Presence::Constant, _) => {
                (!inferred.is_readable() || is_added_tag(locked))
                    && accepts_constant(inferred, locked)
                    || inferred.presence == Presence::Computed
            }
            (Presence::Computed, Presence::Computed) => false,
            (_, Presence::Constant) => !place.is_required(),
            (_, presence) => presence == Presence::Computed,
        },
    };
    let is_retyped =
        locked.presence != Presence::Constant && !has_shape(&locked.kind, &inferred.kind);
    is_retyped && !stated.kind || has_moved && !stated.place || is_lost
}

/// The `inferred` argument as a computed attribute, if the `locked` one is computed and cannot simply become optional:
/// it forces replacement, has required members, or is sent in no body.
pub fn still_read_only(locked: &Attribute, inferred: &Attribute) -> Option<Attribute> {
    fn constrains_config(one: &Attribute) -> bool {
        one.replaces || matches!(one.presence, Presence::Required | Presence::Constant)
    }
    fn show_constants(locked: &Attribute, attribute: &mut Attribute) {
        let Some((old, new)) = locked.kind.object().zip(attribute.kind.object_mut()) else {
            return;
        };
        for member in new.values_mut() {
            if let Some(same) = old.values().find(|one| one.wire == member.wire) {
                if (same.presence, member.presence) == (Presence::Computed, Presence::Constant) {
                    *member = super::as_locked(same.clone());
                }
                show_constants(same, member);
            }
        }
    }
    let is_argument = inferred.presence.is_argument();
    let cannot_be_optional = inferred.replaces
        || inferred.sent == Sent::Never
        || inferred.kind.contains(constrains_config);
    let applies = locked.presence == Presence::Computed
        && is_argument
        && (inferred.is_readable() || !locked.is_readable())
        && cannot_be_optional;
    let mut attribute = applies.then(|| inferred.clone())?;
    make_computed(&mut attribute);
    show_constants(locked, &mut attribute);
    (attribute.plan, attribute.reset) = (locked.plan, None);
    Some(attribute)
}

/// Whether values of the locked type are values of the inferred one, apart from their order and their members.
pub fn has_shape(locked: &Kind, inferred: &Kind) -> bool {
    match (locked, inferred) {
        (Kind::List(old) | Kind::Set(old), Kind::List(new) | Kind::Set(new))
        | (Kind::Map(old), Kind::Map(new)) => has_shape(old, new),
        (Kind::Object(_), Kind::Object(_))
        | (Kind::Integer, Kind::Number)
        | (Kind::String | Kind::Scalar(_), Kind::Scalar(_))
        | (Kind::Scalar(_), Kind::String) => true,
        _ => locked == inferred,
    }
}

/// The inferred type with the lists, sets and strings of the locked one.
fn in_containers(locked: &Kind, inferred: &Kind) -> Kind {
    match (locked, inferred) {
        (Kind::List(old), Kind::List(new) | Kind::Set(new)) => {
            Kind::List(in_containers(old, new).into())
        }
        (Kind::Set(old), Kind::List(new) | Kind::Set(new)) => {
            Kind::Set(in_containers(old, new).into())
        }
        (Kind::Map(old), Kind::Map(new)) => Kind::Map(in_containers(old, new).into()),
        // A wider scalar would send the same string as a number or a boolean.
        (Kind::String | Kind::Scalar(_), Kind::Scalar(_)) => locked.clone(),
        _ => inferred.clone(),
    }
}

/// Whether it is a constant that `fit` has added to choose a variant.
pub fn is_added_tag(locked: &Attribute) -> bool {
    (locked.presence, locked.returned) == (Presence::Constant, Returned::Never)
        && locked.is(Fact::Kept)
}

fn accepts_constant(attribute: &Attribute, constant: &Attribute) -> bool {
    use crate::model::Literal::{Boolean, Number, String};
    constant.default.as_ref().is_some_and(|value| {
        matches!(
            (value, &attribute.kind),
            (String(_), Kind::String | Kind::Scalar(_))
                | (Number(_), Kind::Integer | Kind::Number)
                | (Boolean(_), Kind::Boolean)
        ) && attribute
            .validators
            .iter()
            .all(|one| one.refuses(value).is_none())
    })
}

/// A locked attribute and the inferred one for the same property.
pub struct Pair<'a> {
    pub locked: &'a Attribute,
    pub inferred: &'a Attribute,
    pub place: &'a Place<'a>,
    /// The decisions that the mapping makes, which the lock does not keep.
    pub stated: Stated,
    /// Whether the locked provider never read the enclosing object back.
    pub is_newly_read: bool,
    pub had_update: bool,
    /// Whether any change of an attribute around it replaces the object.
    pub is_in_replacing: bool,
    /// Whether it fills the path of the create.
    pub is_needed: bool,
}

impl Pair<'_> {
    /// The inferred attribute with the decisions that the lock keeps. Its members are still the inferred ones.
    pub fn merged(&self, usage: Usage) -> Attribute {
        let (locked, inferred, stated) = (self.locked, self.inferred, self.stated);
        let mut merged = inferred.clone();
        if !stated.kind && !stated.containers && has_shape(&locked.kind, &inferred.kind) {
            merged.kind = in_containers(&locked.kind, &inferred.kind);
        }
        if merged.kind != inferred.kind
            || !stated.equality
                && !stated.containers
                && locked.equality != Equality::Exact
                && locked.kind == merged.kind
        {
            merged.equality = locked.equality.clone();
        }
        // An inline attribute has no property, but existing states identify it by its `wire` name.
        if locked.inline && !stated.name {
            merged.wire.clone_from(&locked.wire);
        }
        if !stated.secrecy && locked.sensitive && !merged.sensitive {
            (merged.sensitive, merged.example) = (true, None);
        }
        if usage == Usage::Read {
            return merged;
        }
        if !stated.place {
            self.keep_bodies(&mut merged);
        }
        if !stated.presence {
            self.keep_presence(&mut merged);
        }
        if !stated.replacement {
            self.keep_replacement(&mut merged);
        }
        if !stated.limits && locked.presence.is_argument() {
            limits::keep(&locked.validators, &mut merged.validators);
        }
        merged
    }

    pub fn is_newly_read(&self, merged: &Attribute) -> bool {
        let was_unread = self.is_newly_read || self.locked.returned == Returned::Never;
        // `to` alone does not ask for the read.
        let is_only_sent_elsewhere = [self.locked, self.inferred].iter().all(|attribute| {
            attribute.has_mapped("to")
                && !attribute.has_mapped("from")
                && !attribute.has_mapped("read")
        });
        let is_stated = self.stated.place && (self.stated.presence || !is_only_sent_elsewhere);
        was_unread && merged.returned == Returned::Always && !is_stated
    }

    /// Keeps the attribute in each body that had it and still has its property.
    fn keep_bodies(&self, merged: &mut Attribute) {
        let (locked, place) = (self.locked, self.place);
        let must_stay_unread = merged.sensitive || merged.is(Fact::ChangedByChildren);
        if locked.returned == Returned::Always && place.returns(&merged.kind) && !must_stay_unread {
            merged.returned = Returned::Always;
        }
        // A server may return a secret as a hash.
        if locked.returned == Returned::Never && locked.sensitive && is_sent(locked) {
            merged.returned = Returned::Never;
        }
        if !is_sent(locked) || merged.presence == Presence::Computed {
            return;
        }
        let has = |sent: Sent, only: Sent| sent == Sent::Always || sent == only;
        // An object that only the update sent stays out of the create, which may require more of its members.
        let stays_update_only = locked.sent == Sent::OnUpdate
            && locked.kind.object().is_some()
            && !locked.inline
            && place.is_updatable()
            && !place.is_required();
        let in_create = has(merged.sent, Sent::OnCreate) && !stays_update_only
            || has(locked.sent, Sent::OnCreate) && place.create.exists();
        let in_update = has(merged.sent, Sent::OnUpdate)
            || has(locked.sent, Sent::OnUpdate) && self.had_update && place.is_updatable();
        merged.sent = match (in_create, in_update) {
            (true, true) => Sent::Always,
            (true, false) => Sent::OnCreate,
            (false, true) => Sent::OnUpdate,
            (false, false) => Sent::Never,
        };
    }

    /// Restores the locked presence, default and plan rule in `merged`, unless the API now requires the value or has
    /// changed its default.
    fn keep_presence(&self, merged: &mut Attribute) {
        let (locked, inferred, place) = (self.locked, self.inferred, self.place);
        let is_parameter = inferred.sent == Sent::Never && locked.sent == Sent::Never;
        let is_required_by_api = inferred.presence == Presence::Required
            && (self.is_needed
                || place.is_required()
                || !place.is_writable() && (is_parameter || is_sent(inferred)));
        match (locked.presence, inferred.presence) {
            (_, Presence::Constant | Presence::Computed) | (Presence::Required, _) => {}
            (Presence::Constant, _) if accepts_constant(inferred, locked) => {
                leave_to_server(merged);
                (merged.presence, merged.plan) =
                    (Presence::OptionalComputed, PlanRule::KeepsPriorValue);
                (merged.default, merged.reset) = (locked.default.clone(), None);
            }
            (Presence::Constant, _) => {}
            // An update would otherwise undo what other resources have done.
            _ if inferred.is(Fact::ManagedByChildren) => {}
            // A default that was a constant, or that the document still has, is sent as before.
            _ if is_required_by_api
                && !(locked.default.is_some()
                    && (place.has_default() || locked.is(Fact::Kept))) => {}
            (Presence::Computed, _) => {
                leave_to_server(merged);
                (merged.presence, merged.plan) = (Presence::OptionalComputed, locked.plan);
            }
            // The server generates a value that only the create returns, which would be lost otherwise.
            (Presence::Optional, Presence::OptionalComputed)
                if !inferred.is_readable() && inferred.sensitive && inferred.default.is_none() => {}
            _ if has_other_default(locked, inferred) => {}
            _ => {
                (merged.presence, merged.plan, merged.clear) =
                    (locked.presence, locked.plan, locked.clear);
                (merged.default, merged.reset) = (locked.default.clone(), locked.reset.clone());
                if inferred.is(Fact::ResetByFollowUp) && locked.presence == inferred.presence {
                    merged.reset = merged.reset.take().or(inferred.reset.clone());
                }
                if self.is_newly_read(merged) && merged.default.is_none() && !merged.is_form() {
                    leave_to_server(merged);
                }
                let is_refused = |value| {
                    merged
                        .validators
                        .iter()
                        .any(|one| one.refuses(value).is_some())
                };
                if merged.default.as_ref().is_some_and(is_refused) {
                    (merged.presence, merged.plan) = (inferred.presence, inferred.plan);
                    merged.default.clone_from(&inferred.default);
                }
            }
        }
        if (locked.presence, inferred.presence) == (Presence::Computed, Presence::Computed)
            && self.had_update
        {
            merged.plan = locked.plan;
        }
    }

    fn keep_replacement(&self, merged: &mut Attribute) {
        if self.inferred.is(Fact::QueryScope) {
            return;
        }
        let locked = self.locked;
        let is_updated =
            self.place.is_updatable() && matches!(merged.sent, Sent::Always | Sent::OnUpdate);
        // The object around it is replaced on any change.
        if self.is_in_replacing && !locked.replaces && merged.replaces && is_sent(locked) {
            (merged.replaces, merged.sent) = (false, Sent::Always);
        }
        if locked.presence != Presence::Computed && !locked.replaces && is_updated {
            merged.replaces = false;
        }
    }
}

/// Matches the elements of a list as the `locked` one does, while they have its key. By another key or by position, an
/// unchanged configuration would move the server's values from one element to another.
pub fn keep_element_key(locked: &Attribute, merged: &mut Attribute) {
    let (Equality::KeyedBy(key) | Equality::MatchedBy(key)) = &locked.equality else {
        return;
    };
    let (Kind::List(_), Some(members)) = (&merged.kind, merged.kind.object()) else {
        return;
    };
    let by_wire = || members.values().find(|one| one.wire == *key);
    let member = members.get(key).or_else(by_wire);
    if member.is_some_and(|one| one.kind.is_scalar()) {
        merged.equality = locked.equality.clone();
    }
}

/// Whether the document has changed the default. The new one then wins, because the API really applies it.
fn has_other_default(locked: &Attribute, inferred: &Attribute) -> bool {
    let [old, new] = [locked, inferred].map(|one| match &one.reset {
        Some(Reset::To(value)) => Some(&**value),
        _ => one.default.as_ref(),
    });
    old.zip(new).is_some_and(|(old, new)| old != new)
}

/// Makes the attribute an optional argument whose omission plans no change to an existing object.
pub fn leave_to_server(attribute: &mut Attribute) {
    attribute.default = None;
    if !attribute.is_readable() {
        (attribute.presence, attribute.plan) = (Presence::Optional, PlanRule::AsConfigured);
        return;
    }
    let was_cleared = attribute.presence == Presence::Optional;
    attribute.presence = Presence::OptionalComputed;
    if attribute.plan == PlanRule::AsConfigured {
        attribute.plan = PlanRule::KeepsPriorValue;
    }
    attribute.reset = match attribute.reset.take() {
        _ if attribute.kind == Kind::Boolean || attribute.sensitive => None,
        Some(Reset::Null) => Some(Reset::Null),
        reset => (was_cleared || reset.is_some()).then_some(Reset::Server),
    };
}

/// Records as a reason which decisions come from the lock instead of inference.
pub fn with_lock_reason(
    mut merged: Attribute,
    inferred: &Attribute,
    is_renamed: bool,
) -> Attribute {
    let presence = |one: &Attribute| {
        (
            one.presence,
            one.plan,
            one.clear,
            one.default.clone(),
            one.reset.clone(),
        )
    };
    let limits = |one: &Attribute| {
        Vec::from_iter(
            one.validators
                .iter()
                .filter(|one| !one.is_relation())
                .cloned(),
        )
    };
    let has_containers = in_containers(&merged.kind, &inferred.kind) == inferred.kind;
    let kept: [(bool, &str, &[Topic]); 8] = [
        (is_renamed, "name", &[]),
        (!has_containers, "type", &[]),
        (
            (merged.sent, merged.returned) != (inferred.sent, inferred.returned),
            "bodies",
            &[],
        ),
        (
            presence(&merged) != presence(inferred),
            "presence",
            &[Topic::PRESENCE, Topic::REMOVAL],
        ),
        (
            merged.replaces != inferred.replaces,
            "update in place",
            &[Topic::REPLACE],
        ),
        (merged.sensitive != inferred.sensitive, "sensitivity", &[]),
        (merged.equality != inferred.equality, "comparison", &[]),
        (limits(&merged) != limits(inferred), "validation", &[]),
    ];
    let kept = Vec::from_iter(kept.into_iter().filter(|(differs, ..)| *differs));
    if !kept.is_empty() {
        kept.iter()
            .for_each(|(.., topics)| Topic::retract(topics, &mut merged.reasons));
        let what = Vec::from_iter(kept.iter().map(|(_, what, _)| *what)).join(", ");
        merged
            .reasons
            .push(Fact::Kept.because(format!("the lock decides its {what}")));
    }
    merged
}
