//! Chooses the values that an update sends to clear removed arguments: null, an empty value, a default, or none.
//!
//! OpenAPI documents rarely say how a value is cleared. So the first request uses the likeliest way, and a second one
//! the other way if the server rejects the first or keeps the value. Neither sends a value that the plan did not show:
//! an empty value may stand for null, but 0 never does.

use super::comparison::stays;
use super::import::is_often_on;
use super::memory::{Fact, Memory};
use super::visit::{Peers, attribute_key, visit};
use crate::declaration::{Attribute, Body, Clear, Equality, Kind, Operation, Presence, Sent};
use crate::schema::is_valid;
use crate::value::{is_zero_for, member, put};
use crate::wire::request::{Content, Phase, View, carries, explicit_null, kind, may_be_merged};
use std::borrow::Cow;
use tfsdk::Value;

/// Each string that is emptied alone may cost a rejected request.
const MAX_SINGLE_STRINGS: usize = 3;

/// Sets to null each unknown value in `plan` that stands for a removed optional and computed argument.
pub(crate) fn mark(
    attributes: &'static [Attribute],
    memory: &Memory,
    prior: &Value,
    plan: &mut Value,
) {
    let root = Peers::root(prior, &Value::Null);
    visit(attributes, plan, &root, &mut |_, value, peers| {
        // Nothing is removed from a new element that takes the place of another.
        if value.is_unknown() && !peers.renamed && memory.has(&peers.key, Fact::Configured) {
            *value = Value::Null;
        }
        memory.covers(&peers.key)
    });
}

/// `state` without the top-level objects that `plan` returns to their default, since their secrets go with them.
pub(crate) fn without_removed<'a>(
    attributes: &[Attribute],
    memory: &Memory,
    plan: &Value,
    state: &'a Value,
) -> Cow<'a, Value> {
    let mut state = Cow::Borrowed(state);
    for one in attributes {
        let is_open = !one.kind.members().is_empty() && member(plan, one.name).is_unknown();
        if is_open && memory.has(&attribute_key("", one), Fact::Configured) {
            put(state.to_mut(), one.name, Value::Null);
        }
    }
    state
}

/// Gives null to the members that have no empty value, in each object that `plan` empties because `wanted` removes it.
pub(crate) fn null_members(
    attributes: &'static [Attribute],
    [prior, wanted]: [&Value; 2],
    plan: &mut Value,
) {
    let root = Peers::root(prior, wanted);
    visit(attributes, plan, &root, &mut |attribute, value, peers| {
        let is_emptied =
            peers.other.is_null() && !peers.prior.is_null() && value.as_object().is_some();
        for one in attribute.kind.members().iter().filter(|_| is_emptied) {
            let was_set = one.write_only || !is_zero_for(one, member(peers.prior, one.name));
            let empty = member(value, one.name);
            let merges_to_nothing =
                empty.as_str() == Some("{}") || !one.returned && empty.as_map().is_some();
            if was_set && (empty.is_null() || merges_to_nothing) {
                put(value, one.name, explicit_null());
            }
        }
        value != peers.prior
    });
}

/// The top-level attributes with a zero value that nobody configured. Some servers return such a value and then reject it.
pub(crate) fn echoed_zeros(attributes: &[Attribute], content: Content<'_>) -> Vec<&'static str> {
    let echoed = attributes.iter().filter(|one| {
        let planned = member(content.plan, one.name);
        one.presence == Presence::OptionalComputed
            && member(content.config, one.name).is_null()
            && planned == member(content.prior, one.name)
            && is_zero_for(one, planned)
            && one.default.is_none()
    });
    echoed.map(|one| one.name).collect()
}

/// The removals of one update request.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Removal<'a> {
    pub attributes: &'static [Attribute],
    pub update: &'a Operation,
    pub memory: &'a Memory,
    pub prior: &'a Value,
}

impl Removal<'_> {
    /// `plan` with the first choice for each removed argument. The body's style decides if null is omitted or sent.
    pub(crate) fn first(self, plan: &Value) -> Value {
        self.fill_removed(plan, self.prior, |attribute, peers, is_top| {
            self.first_value(attribute, peers, is_top)
        })
    }

    /// `plan` with another value for each removed argument that `stored` still has.
    pub(crate) fn second(self, plan: &Value, stored: &Value) -> Value {
        self.fill_removed(plan, stored, |attribute, peers, is_top| {
            self.second_value(attribute, peers, is_top)
        })
    }

    /// The plans to try in turn after the server has rejected the first. A rejection does not name the value, but is
    /// usually about a null, so the next plan replaces only the nulls.
    pub(crate) fn after_rejection(self, plan: &Value) -> Vec<Value> {
        let without_nulls = self.fill_removed(plan, self.prior, |attribute, peers, is_top| {
            let first = self.first_value(attribute, peers, is_top);
            if first == Some(explicit_null()) {
                return None;
            }
            let unchanged = || is_zero_for(attribute, peers.prior).then(|| peers.prior.clone());
            first
                .or_else(|| self.second_value(attribute, peers, is_top))
                .or_else(unchanged)
        });
        let mut plans = vec![
            self.first(plan),
            without_nulls,
            self.second(plan, self.prior),
        ];
        plans.dedup();
        let last = self.fill_removed(plan, self.prior, |attribute, peers, is_top| {
            self.first_value(attribute, peers, is_top)
                .or_else(|| last_resort_value(attribute, peers.prior))
        });
        for plan in self.with_empty_strings(plan).into_iter().chain([last]) {
            if !plans.contains(&plan) {
                plans.push(plan);
            }
        }
        plans.split_off(1)
    }

    /// The plans with an empty string for a removed one that the server should choose, but that the update may require.
    /// Each is first emptied alone, so that the server still chooses those that can be omitted.
    fn with_empty_strings(self, plan: &Value) -> Vec<Value> {
        let mut keys = Vec::new();
        let all = self.fill_removed(plan, self.prior, |attribute, peers, is_top| {
            let first = self.first_value(attribute, peers, is_top);
            if first.is_none() && self.may_require_string(attribute, is_top) {
                keys.push(peers.key.clone());
                return Some(Value::string(""));
            }
            first.or_else(|| last_resort_value(attribute, peers.prior))
        });
        let alone = keys.iter().map(|key| {
            self.fill_removed(plan, self.prior, |attribute, peers, is_top| {
                match peers.key == *key {
                    true => Some(Value::string("")),
                    false => self.first_value(attribute, peers, is_top),
                }
            })
        });
        alone.take(MAX_SINGLE_STRINGS).chain([all]).collect()
    }

    /// A partial body has null for a removed property, so its rejection does not show that the property is required.
    fn may_require_string(self, attribute: &Attribute, is_top: bool) -> bool {
        let may_be_required = match (View::of(self.update), is_top) {
            (View::Whole, _) | (View::Top, false) => true,
            _ => is_top && self.update.always.contains(&attribute.name),
        };
        let can_be_empty =
            attribute.clear == Clear::ByBody && zero(attribute, &Value::Null).is_some();
        may_be_required && can_be_empty && is_chosen_string(attribute)
    }

    /// The value that clears `attribute` if the first choice did not. `peers.other` is what the server still has.
    fn second_value(
        self,
        attribute: &'static Attribute,
        peers: &Peers<'_>,
        is_top: bool,
    ) -> Option<Value> {
        let first = self.first_value(attribute, peers, is_top);
        let is_new_default = attribute.presence == Presence::OptionalComputed
            && !stays(attribute, peers.prior, peers.other);
        if is_zero_for(attribute, peers.other) || is_new_default || !attribute.returned {
            return first;
        }
        let was_null =
            attribute.clear == Clear::Null || is_top && View::of(self.update) != View::Whole;
        let is_nullable = attribute.clear == Clear::Null && attribute.is_reset();

        match (first, attribute.kind) {
            // Null was sent first, so the `true` that remains may be the server's default.
            (None, _) if is_flag_cleared_only_by_null(attribute) => None,
            // Not for lists: where null is allowed, an empty list means something else.
            (None, Kind::String | Kind::Boolean | Kind::Map(_) | Kind::Json) if is_nullable => {
                empty(attribute, peers.other)
            }
            (first, _) if attribute.clear != Clear::ByBody => first,
            // An empty map merges to nothing; its keys are then sent as null.
            (Some(first), Kind::Map(_)) => Some(first),
            (Some(first), _) if attribute.sameness() == Equality::Subset => Some(first),
            (Some(_), _) => Some(explicit_null()),
            (None, Kind::List(_) | Kind::Set(_)) if is_top && may_be_merged(self.update) => {
                Some(explicit_null())
            }

            (None, _) if !attribute.is_reset() && !was_null => Some(explicit_null()),
            (None, _) => empty(attribute, peers.other).or_else(|| (!was_null).then(explicit_null)),
        }
    }

    /// The value to send first for a removed `attribute`. With `None`, the body omits it or has null, by its style.
    fn first_value(self, attribute: &Attribute, peers: &Peers<'_>, is_top: bool) -> Option<Value> {
        if attribute.clear != Clear::ByBody {
            return None;
        }
        // No read would show that a server that merges has kept it. Lists are replaced whole.
        let is_stated = matches!(kind(self.update), Body::Only(_) | Body::Fixed(_));
        let is_merged =
            may_be_merged(self.update) || is_stated && View::of(self.update) == View::Top;
        let is_unread = !attribute.returned || peers.prior.is_unknown();
        let may_stay = !is_top && !peers.listed && is_merged && is_unread;
        if !attribute.is_reset() {
            return may_stay.then(explicit_null);
        }
        // Null would also remove the members of others.
        if attribute.sameness() == Equality::Subset
            && attribute.presence == Presence::OptionalComputed
        {
            return empty(attribute, peers.prior);
        }
        // A plain PATCH has no defined meaning for null, and a value that is not returned cannot be checked.
        // An omitted map that survives would need two more requests: the empty map, and its keys as null.
        let is_map = matches!(attribute.kind, Kind::Map(_)) && kind(self.update) == Body::Full;
        let needs_value = is_top && (may_be_merged(self.update) || is_map) || is_unread;
        let has_empty = matches!(
            attribute.kind,
            Kind::String | Kind::Boolean | Kind::List(_) | Kind::Set(_) | Kind::Map(_)
        );
        let observed = self
            .memory
            .value(&peers.key, Fact::Default, &attribute.kind);
        observed
            .map(|default| clearing_others(attribute, default, peers.prior))
            .or_else(|| attribute.server_default())
            .filter(|_| !peers.excluded)
            .or_else(|| empty(attribute, &Value::Null).filter(|_| needs_value && has_empty))
            .or_else(|| may_stay.then(explicit_null))
    }

    /// `plan`, with the value that `choose` gives for each removed argument.
    fn fill_removed(
        self,
        plan: &Value,
        stored: &Value,
        mut choose: impl FnMut(&'static Attribute, &Peers<'_>, bool) -> Option<Value>,
    ) -> Value {
        let mut plan = plan.clone();
        let (attributes, root) = (self.attributes, Peers::root(self.prior, stored));
        visit(attributes, &mut plan, &root, &mut |one, value, peers| {
            if !value.is_null() || peers.prior.is_null() {
                return one.is_argument() && value != peers.prior;
            }
            let is_top = is_top_level(attributes, self.prior, peers.prior);
            let is_sent = one.sent != Sent::Never
                || carries(self.update, one, Phase::Update)
                || !is_top && matches!(self.update.body, Body::Fixed(_));
            if one.is_argument() && !one.inline && is_sent {
                *value = choose(one, peers, is_top).unwrap_or_default();
            }
            false
        });
        plan
    }
}

/// Whether `value` is a property of `object` itself, as the members of its variant are.
fn is_top_level(attributes: &[Attribute], object: &Value, value: &Value) -> bool {
    attributes.iter().any(|one| {
        let own = member(object, one.name);
        std::ptr::eq(own, value) || one.is_form() && is_top_level(one.kind.members(), own, value)
    })
}

/// The default of an object, and empty values for the other members of `prior`, which a server that merges would keep.
fn clearing_others(attribute: &Attribute, mut default: Value, prior: &Value) -> Value {
    let cleared = empty(attribute, prior).unwrap_or_default();
    for (name, value) in default.as_object_mut().into_iter().flatten() {
        if value.is_null() {
            value.clone_from(member(&cleared, name));
        }
    }
    default
}

/// For a server that accepts neither null nor omission: the empty value, or else the prior one. The rest of the update
/// then succeeds, and the comparison warns of the value that stayed.
fn last_resort_value(attribute: &Attribute, prior: &Value) -> Option<Value> {
    let applies = attribute.clear == Clear::ByBody && attribute.returned;
    applies.then(|| empty(attribute, prior).unwrap_or_else(|| prior.clone()))
}

/// Whether `attribute` is a nullable flag whose default may be true, so that its removal never sends false.
pub(super) fn is_flag_cleared_only_by_null(attribute: &Attribute) -> bool {
    matches!(attribute.kind, Kind::Boolean)
        && attribute.clear == Clear::Null
        && attribute.is_reset()
        && (is_often_on(attribute) || attribute.presence == Presence::OptionalComputed)
}

/// Whether one of the requests of a removal has the empty value.
pub(super) fn tries_empty(attribute: &Attribute) -> bool {
    attribute.is_reset()
        && matches!(attribute.clear, Clear::ByBody | Clear::Null)
        && empty(attribute, &Value::Null).is_some()
}

/// The empty value, unless the plan leaves the choice of a string to the server.
fn empty(attribute: &Attribute, stored: &Value) -> Option<Value> {
    if is_chosen_string(attribute) {
        return None;
    }
    zero(attribute, stored)
}

fn is_chosen_string(attribute: &Attribute) -> bool {
    attribute.presence == Presence::OptionalComputed
        && matches!(attribute.kind, Kind::String)
        && attribute.returned
}

/// The empty value, if the document allows it. That of an object clears each member that `stored` has.
fn zero(attribute: &Attribute, stored: &Value) -> Option<Value> {
    let zero = match attribute.kind {
        Kind::String => Value::string(""),
        Kind::Boolean => Value::Bool(false),
        Kind::List(_) => Value::list([]),
        Kind::Set(_) => Value::set([]),
        Kind::Map(_) => Value::Map(std::collections::BTreeMap::new()),
        Kind::Json if stored.as_str().is_some_and(|text| text.starts_with('{')) => {
            Value::string("{}")
        }
        Kind::Object(members)
            if members
                .iter()
                .all(|one| one.presence != Presence::Required && !one.is_form()) =>
        {
            Value::object(members.iter().filter(|one| one.is_shown()).map(|one| {
                let old = member(stored, one.name);
                let clears = !is_zero_for(one, old)
                    && (one.presence == Presence::Optional || one.is_enforced());
                let cleared = clears.then(|| one.server_default().or_else(|| zero(one, old)));
                (one.name, cleared.flatten().unwrap_or_default())
            }))
        }
        _ => return None,
    };
    is_valid(attribute, &zero).then_some(zero)
}
