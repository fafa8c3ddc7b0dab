//! Makes the computed values in a plan unknown that the update outdates. Terraform fails an apply whose result differs
//! from a known planned value.
//!
//! ```text
//! the update changes           becomes unknown, unless it is configured
//! name, from "My Shop"         slug = "my-shop", and url = "/shops/my-shop"
//! owner.id                     owner.name
//! size_gb                      size_mb, which conflicts with it
//! policies                     token_policies, of which it is an alias
//! type, from "tcp" to "http"   path, which only the new variant has
//! a list without keys          the ids of its elements, if the request lacks them
//! ```

use super::dependent_outputs::expect_dependent_outputs;
use super::identity::{Identity, predict_ids};
use crate::convergence::stale::stale_members;
use crate::convergence::visit::{Place, Then, Traversal};
use crate::declaration::{Attribute, Equality, Kind, Plan, Presence, Resource};
use crate::value::followers::{Changes, Tie};
use crate::value::{aliases, changed, collection, declared, elements, member, put};
use crate::wire::request::is_of_another_variant;
use tfsdk::Value;
use tfsdk_conventions::id;

/// Makes the outdated values in `plan` unknown. Values that only identify the object keep their prior value.
pub(crate) fn predict_computed(
    resource: &Resource,
    config: &Value,
    prior: &Value,
    plan: &mut Value,
) {
    if plan == prior {
        return;
    }
    let attributes = resource.attributes;
    let changes = Changes::of(attributes, config, prior);
    predict_ids(resource, &changes, prior, plan);
    // An id may be among them, and the object's URL then changes too.
    expect_dependent_outputs(resource, config, prior, plan);
    make_conflicting_unknown(attributes, config, prior, plan);
    make_aliases_unknown(attributes, config, prior, plan);
    let prediction = Prediction {
        changes,
        identity: Identity::of(resource, prior, plan),
    };
    let traversal = Traversal::new(attributes, [prior, config]);
    traversal.visit(plan, |place, planned, [prior, config]| {
        // In a set or a reordered list, it is only a guess which configured element belongs to a planned one.
        if place.is_guessed || is_unconfigured_reference(place.attribute, config) {
            return Then::Skip;
        }
        if is_dependent_output(resource, place) {
            return Then::Skip;
        }
        prediction.predict(place, config, prior, planned);
        prediction.make_stale_members_unknown(place.attribute, config, prior, planned);
        Then::Descend
    });
}

/// Whether the declaration names the arguments that the value changes with, so that nothing need be guessed.
fn is_dependent_output(resource: &Resource, place: &Place<'_>) -> bool {
    place.attribute.plan == Plan::ChangesOnUpdate
        && resource.binding.is_dependent_output(&place.address())
}

/// Makes the ids of the elements unknown in each changed list that the server cannot match with its own, and so may
/// create again. `has_own_requests` names the top-level lists whose elements are written one by one.
pub(crate) fn expect_new_element_ids(
    resource: &Resource,
    has_own_requests: impl Fn(&Attribute) -> bool,
    prior: &Value,
    plan: &mut Value,
) {
    Traversal::new(resource.attributes, [prior]).visit(plan, |place, planned, [prior]| {
        let attribute = place.attribute;
        if has_own_requests(attribute) || !changed(attribute, planned, prior) {
            return Then::Skip;
        }
        let mut ids = unsent_ids(attribute);
        ids.retain(|id| {
            let address = format!("{}.{id}", place.address());
            !resource.binding.is_dependent_output(&address)
        });
        if !ids.is_empty() && !has_sent_key(attribute) && !elements(planned).is_empty() {
            let mut objects = elements(planned).to_vec();
            for members in objects.iter_mut().filter_map(Value::as_object_mut) {
                members.extend(ids.iter().map(|id| ((*id).to_owned(), Value::unknown())));
            }
            *planned = collection(&attribute.kind, objects);
        }
        Then::Descend
    });
}

/// The ids that the server gives to the elements of `list`, unless the mapping states that they stay.
fn unsent_ids(list: &Attribute) -> Vec<&'static str> {
    let (Kind::List(Kind::Object(members)) | Kind::Set(Kind::Object(members))) = list.kind else {
        return Vec::new();
    };
    let is_unsent_id = |attribute: &&Attribute| {
        id::OPAQUE.contains(&attribute.name)
            && attribute.presence == Presence::Computed
            && !attribute.is_sent_back()
            && attribute.returned
            && attribute.may_follow_name()
    };
    let ids = members.iter().filter(is_unsent_id);
    ids.map(|attribute| attribute.name).collect()
}

/// Whether requests have a key, such as `name`, by which the server can recognise the elements of `list`.
fn has_sent_key(list: &Attribute) -> bool {
    match list.sameness() {
        Equality::KeyedBy(key) | Equality::MatchedBy(key) => {
            declared(list.kind.members(), key).is_some_and(Attribute::is_argument)
        }
        _ => list.map_key().is_some(),
    }
}

struct Prediction<'a> {
    /// The old values of the arguments that the update changes.
    changes: Changes,
    identity: Identity<'a>,
}

impl Prediction<'_> {
    /// Corrects `planned`, the value of one attribute.
    fn predict(&self, place: &Place<'_>, config: &Value, prior: &Value, planned: &mut Value) {
        let attribute = place.attribute;
        let prior_parent = place.counterpart_of_parent();
        // The attribute did not apply to the prior variant, so the server may give it its first value.
        let is_of_new_variant = planned.is_null()
            && attribute.may_be_computed()
            && is_of_another_variant(attribute, prior_parent);
        make_conflicting_unknown(attribute.kind.members(), config, prior, planned);
        make_aliases_unknown(attribute.kind.members(), config, prior, planned);

        let is_output = attribute.presence == Presence::Computed && attribute.returned;
        // The object's own URL stays as long as its ids do.
        if is_output && self.identity.is_kept_url(prior) {
            planned.clone_from(prior);
            return;
        }
        let is_outdated = planned == prior && self.follows_changes(place, config, prior);
        if is_outdated || is_of_new_variant {
            *planned = Value::unknown();
        }
    }

    /// Whether the server has derived `prior` from an argument that changes, and may derive another value now.
    fn follows_changes(&self, place: &Place<'_>, config: &Value, prior: &Value) -> bool {
        let attribute = place.attribute;
        if self.changes.is_empty() || !is_chosen_by_server(attribute, config) {
            return false;
        }
        // A value that only mentions the old argument may do so by chance. It must be a slug of it, or a link to it.
        // The ties, from weakest to strongest, are `None`, `Mention`, `Slug` and `Link`.
        if self.changes.tie_of(attribute, prior) < Some(Tie::Slug) {
            return false;
        }
        // `predict_ids` has decided on the ids, by a stricter rule.
        if self.identity.is_id(prior) || self.identity.is_copy_of_kept_id(attribute, prior) {
            return false;
        }
        // The declaration may state that a value survives renames. A computed path such as "/shops/my-shop" is outdated
        // even then, and also if it is sensitive.
        let may_be_slug = attribute.may_follow_name() && !place.is_sensitive;
        let is_computed_path = attribute.presence == Presence::Computed
            && prior.as_str().is_some_and(|text| text.contains('/'));
        may_be_slug || is_computed_path
    }

    /// Makes the unconfigured members of a nested object unknown if its `id`, `name` or `type` changes.
    fn make_stale_members_unknown(
        &self,
        attribute: &Attribute,
        config: &Value,
        prior: &Value,
        planned: &mut Value,
    ) {
        let Some(members) = planned.as_object_mut() else {
            return;
        };
        for stale in stale_members(attribute, config, prior) {
            let is_left_to_server = stale.may_be_computed()
                && stale.provider_default().is_none()
                && member(config, stale.name).is_null();
            if is_left_to_server && !self.identity.is_id(member(prior, stale.name)) {
                members.insert(stale.name.to_owned(), Value::unknown());
            }
        }
    }
}

/// Makes the unconfigured members of an object unknown that conflict with a changed one: the server derives or clears them.
fn make_conflicting_unknown(
    members: &[Attribute],
    config: &Value,
    prior: &Value,
    planned: &mut Value,
) {
    if !members.iter().any(Attribute::has_exclusions) {
        return;
    }
    for argument in members {
        let configured = member(config, argument.name);
        if configured.is_null() || !changed(argument, configured, member(prior, argument.name)) {
            continue;
        }
        for other in members.iter().filter(|other| other.excludes(argument)) {
            if other.is_argument() && is_chosen_by_server(other, member(config, other.name)) {
                put(planned, other.name, Value::unknown());
            }
        }
    }
}

/// Makes the unconfigured name of a setting unknown if the plan changes or removes it under its other name.
fn make_aliases_unknown(members: &[Attribute], config: &Value, prior: &Value, planned: &mut Value) {
    if planned.as_object().is_none() {
        return;
    }
    for [used, other] in aliases::pairs(members, prior) {
        let [new, old] = [&*planned, prior].map(|object| member(object, used.name));
        let may_change = new.is_unknown() || changed(used, new, old);
        if may_change && is_chosen_by_server(other, member(config, other.name)) {
            put(planned, other.name, Value::unknown());
        }
    }
}

/// Whether an update may give the attribute a value of the server's choice, and responses show it.
fn is_chosen_by_server(attribute: &Attribute, config: &Value) -> bool {
    match attribute.presence {
        _ if !attribute.returned => false,
        Presence::Computed => true,
        Presence::OptionalComputed => {
            config.is_null() && attribute.default.is_none() && !attribute.replaces
        }
        _ => false,
    }
}

/// Whether `attribute` is an unconfigured reference to another object, such as `owner = {id, name}`. Its members do not
/// follow this object's arguments, even if they resemble them.
fn is_unconfigured_reference(attribute: &Attribute, config: &Value) -> bool {
    let Kind::Object(members) = attribute.kind else {
        return false;
    };
    let has_id = members.iter().any(|inner| id::PLAIN.contains(&inner.name));
    has_id && attribute.is_argument() && config.is_null()
}
