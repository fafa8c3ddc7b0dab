//! What a resource's writes do beyond their own operation: the reads before them, and the values that they add.

use super::Managed;
use gen_model::model::{
    Attribute, Body, Direction, Expression, IfMatch, Method, OnConflict, OnDestroy, Operation,
    Presence, Sent, Then,
};

pub(super) const READS: &str = "reads the object first";
const MAY_READ: &str = "may read the object first";
const CHECKS: &str = "checks for an existing object first";
const MAY_CHECK: &str = "may check for an existing object first";

impl<'a> Managed<'a> {
    /// The read by which the create looks for an existing object, or builds on one.
    pub(super) fn read_before_create(self) -> Option<String> {
        let resource = self.resource;
        let create = &resource.operations.create;
        let has_key = |test: fn(&Attribute) -> bool| {
            let mut keys = resource.import.iter();
            keys.any(|name| {
                let is_given = resource.from_provider.contains_key(name);
                !is_given && resource.attributes.get(name).is_none_or(test)
            })
        };
        let is_assigned = has_key(|key| key.presence == Presence::Computed);
        let may_be_assigned = has_key(|key| key.presence != Presence::Required);
        let is_in_path = |name: &String| create.path_parameters.values().any(|own| own == name);
        let is_in_place = resource.import.iter().all(is_in_path);

        let text = if resource.element.is_some() {
            CHECKS
        } else if is_assigned || resource.operations.read.is_none() {
            resource.find.as_ref().map(|_| CHECKS)?
        } else if may_be_assigned {
            MAY_CHECK
        } else if resource.on_conflict != OnConflict::AsAnswered {
            CHECKS
        } else if !is_in_place {
            "checks for an existing object first, and fails if there is one"
        } else if self.update_behind(create).is_some() {
            CHECKS
        } else {
            MAY_CHECK
        };
        Some(text.to_owned())
    }

    /// A partial update with a version needs no read, since the server rejects it if the object has changed.
    pub(super) fn read_before_update(self, update: &Operation) -> Option<String> {
        self.resource.operations.read.as_ref()?;
        let is_whole = update.sends_full_object() || self.echoes(update);
        let is_guarded = update.if_match.is_some() && !is_whole;
        Some(if is_guarded { MAY_READ } else { READS }.to_owned())
    }

    pub(super) fn read_before_destroy(self) -> Option<String> {
        let resource = self.resource;
        resource.operations.read.as_ref()?;
        let needs_etag =
            |call: &Operation| matches!(call.if_match, Some(IfMatch::Known | IfMatch::Needed));
        let text = match resource.on_destroy {
            OnDestroy::Reset(_) => READS,
            _ if !self.sends_delete() => return None,
            _ if resource.element.is_some() || self.switches_before_delete() => READS,
            _ if self.requests().any(needs_etag) => MAY_READ,
            _ => return None,
        };
        Some(text.to_owned())
    }

    pub(super) fn sends_delete(self) -> bool {
        self.resource.on_destroy == OnDestroy::Delete && self.resource.operations.delete.is_some()
    }

    pub(super) fn switches_before_delete(self) -> bool {
        let mut follow_ups = self.resource.operations.then.iter();
        self.sends_delete()
            && follow_ups.any(|then| then.when.is_of_deletion() && then.switch().is_some())
    }

    /// The further writes of a create or an update that have the attribute at `address`, a part of it, or its object.
    pub(super) fn follow_ups_with(self, address: &'a str) -> impl Iterator<Item = &'a Then> {
        let overlaps = move |name: &str| is_within(name, address) || is_within(address, name);
        self.resource.operations.then.iter().filter(move |then| {
            let mut names = then.carried().into_iter().chain(then.edited());
            !then.when.is_of_deletion() && names.any(overlaps)
        })
    }

    /// Whether the update or a follow-up request can change the attribute at `address`.
    pub(super) fn can_update(self, address: &'a str) -> bool {
        let is_updated = |end: usize| {
            let attribute = self.resource.attributes.find(&address[..end]);
            attribute.is_some_and(|own| matches!(own.sent, Sent::Always | Sent::OnUpdate))
        };
        let ends = address.match_indices('.').map(|(end, _)| end);
        let is_in_object = ends.chain([address.len()]).all(is_updated);
        let is_in_update = self.resource.operations.update.iter().any(|update| {
            let is_named = update.inputs().any(|input| is_within(address, input));
            is_named || update.sends_object() && is_in_object
        });
        let mut follow_ups = self.follow_ups_with(address);
        is_in_update || follow_ups.any(|then| then.when.is_after_update())
    }

    /// The update, if `call` is its operation, as the create of a singleton is too.
    fn update_behind(self, call: &Operation) -> Option<&'a Operation> {
        let update = self.resource.operations.update.as_ref()?;
        let is_same = update.method == call.method && update.path == call.path;
        is_same.then_some(update)
    }

    fn is_update(self, call: &Operation) -> bool {
        let mut updates = self.resource.operations.update.iter();
        updates.any(|update| std::ptr::eq(update, call))
    }

    /// Whether `call` writes an object that exists: it is the update, or the create of a singleton.
    fn overwrites(self, call: &Operation) -> bool {
        let is_singleton = self.resource.element.is_none()
            && !(self.sends_delete() && call.path.trim_end_matches('/').ends_with('}'));
        self.is_update(call) || is_singleton && self.update_behind(call).is_some()
    }

    /// Whether the body of `call` is the object as it was read, with the changes.
    pub fn echoes(self, call: &Operation) -> bool {
        self.is_update(call) && (call.body == Body::Echo || self.resource.element.is_some())
    }

    /// Whether `call` returns to the server the properties of the read that have no attribute.
    pub fn sends_back(self, call: &Operation) -> bool {
        let is_json = call.content.is_none() && !call.media_type.contains("form");
        let is_full = call.sends_full_object() || call.body == Body::Echo;
        self.echoes(call) || self.overwrites(call) && is_full && is_json
    }

    /// Whether the body of `call` has the attribute at `address` as the object's version.
    pub fn sends_as_version(self, call: &Operation, address: &str) -> bool {
        let version = self
            .update_behind(call)
            .and_then(|update| update.if_match.as_ref());
        self.overwrites(call) && matches!(version, Some(IfMatch::Field(name)) if name == address)
    }

    /// Whether an expression for a whole request names `property`.
    pub fn may_add(self, property: &str) -> bool {
        let mut expressions = Expression::all(&self.resource.jq);
        !property.is_empty()
            && expressions.any(|one| {
                one.key.direction == Direction::ToRequest && one.source.contains(property)
            })
    }
}

/// Whether the dotted address `inner` is `outer`, or a member of it.
pub fn is_within(inner: &str, outer: &str) -> bool {
    let rest = inner.strip_prefix(outer);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

pub fn has_body(call: &Operation) -> bool {
    match call.body {
        Body::None => false,
        Body::ByMethod => !matches!(call.method, Method::Get | Method::Delete),
        _ => true,
    }
}
