//! Keeps the values that someone else has changed between the plan and the apply (*their* changes), if the configuration
//! does not set them. A request that replaces an object would otherwise send the planned ones back.
//!
//! ```text
//! prior state              name = "Tea", colour = "blue"      colour is not configured
//! read before the write    {"name": "Tea", "colour": "red"}
//! request                  PUT {"name": "Coffee", "colour": "red"}
//! ```

use super::visit::{Place, Then, Traversal, descend_if};
use crate::declaration::Attribute;
use crate::value::secrets::{mask, may_be_secret};
use crate::value::{changed, is_zero, member};
use crate::wire::request::Content;
use std::collections::BTreeSet;
use tfsdk::{AttributePath, Value};

/// The changes of others to one object.
#[derive(Clone, Debug)]
pub(crate) struct Theirs {
    attributes: &'static [Attribute],
    prior: Value,
    /// The prior state with those changes.
    current: Value,
    /// The memory keys of the values that they have cleared.
    cleared: BTreeSet<String>,
}

impl Theirs {
    /// Compares `current`, the state that a refresh would give now, with `prior`. `None` if only configured values differ.
    /// An address under `ignore_changes` counts as not configured.
    pub(crate) fn find(
        attributes: &'static [Attribute],
        config: &Value,
        prior: &Value,
        mut current: Value,
        is_ignored: impl Fn(&str) -> bool,
    ) -> Option<Self> {
        let mut has_their_change = false;
        let mut cleared = BTreeSet::new();
        let traversal = Traversal::new(attributes, [prior, config]);
        traversal.visit(&mut current, |place, current, [prior, config]| {
            let attribute = place.attribute;
            let is_unset = config.is_null() && attribute.provider_default().is_none();
            let is_unmanaged = is_unset || is_ignored(&place.address());
            // A configured object may have unconfigured members.
            if !is_unmanaged && !attribute.kind.members().is_empty() {
                return descend_if(current != prior);
            }
            if is_unmanaged && is_their_change(place, config, prior, current) {
                has_their_change = true;
                if current.is_null() {
                    cleared.insert(place.key.clone());
                }
            } else {
                // The result differs from the prior state only by the changes that are kept.
                current.clone_from(prior);
            }
            Then::Skip
        });
        has_their_change.then(|| Self {
            attributes,
            prior: prior.clone(),
            current,
            cleared,
        })
    }

    /// Treats the values that the server has chosen for the new object `current` as changes of others, so that an
    /// update right after the create does not erase them.
    pub(crate) fn chosen_in_create(
        attributes: &'static [Attribute],
        create: Content<'_>,
        current: &Value,
    ) -> Self {
        let mut completed = create.plan.clone();
        let traversal = Traversal::new(attributes, [current]);
        traversal.visit(&mut completed, |place, planned, [current]| {
            if !planned.is_null() && !planned.is_unknown() {
                return Then::Descend;
            }
            let is_chosen = !is_zero(current) && !may_be_secret(place.attribute);
            if is_chosen && can_be_theirs(place.attribute) && !place.in_renamed_element {
                planned.clone_from(current);
            }
            Then::Skip
        });
        Self {
            attributes,
            prior: create.plan.clone(),
            current: completed,
            cleared: BTreeSet::new(),
        }
    }

    /// The top-level attributes that have such a change.
    pub(crate) fn names(&self) -> impl Iterator<Item = &'static str> {
        let names = self.attributes.iter().map(|attribute| attribute.name);
        names.filter(|name| member(&self.current, name) != member(&self.prior, name))
    }

    pub(crate) fn has_changed(&self, path: &AttributePath) -> bool {
        self.current.get(path) != self.prior.get(path)
    }

    /// A copy that does not clear the values which `plan` changes. A planned change or removal is sent even if a read
    /// shows that the value is gone, because the read may be outdated.
    pub(crate) fn except_planned_changes(&self, plan: &Value) -> Self {
        let mut theirs = self.clone();
        let traversal = Traversal::new(self.attributes, [&self.prior]);
        traversal.inspect(plan, |place, planned, [prior]| {
            if planned == prior {
                return Then::Skip;
            }
            theirs.cleared.remove(&place.key);
            Then::Descend
        });
        theirs
    }

    /// Puts their values into `object`, a plan or a prior state, where that has the prior one.
    pub(crate) fn put_into(&self, object: &mut Value) {
        let traversal = Traversal::new(self.attributes, [&self.prior, &self.current]);
        traversal.visit(object, |place, value, [prior, theirs]| {
            // An element with another name may be a new one, to which their changes do not belong.
            if place.in_renamed_element {
                return Then::Skip;
            }
            if self.cleared.contains(&place.key) && value == prior {
                *value = Value::Null;
            }
            if theirs == prior || theirs.is_null() {
                return Then::Skip;
            }
            let was_set = !prior.is_null() && !prior.is_unknown();
            // The plan may change other members of the same object, so their values are put in one by one.
            if was_set && !place.attribute.kind.members().is_empty() {
                return Then::Descend;
            }
            // A member of another `oneOf` variant than `object` has does not belong in it.
            if value == prior && !place.is_of_other_variant {
                value.clone_from(theirs);
            }
            Then::Skip
        });
    }
}

/// Whether a value that Terraform does not set has changed from `prior` to `current`, and can be sent as it is now.
fn is_their_change(place: &Place<'_>, config: &Value, prior: &Value, current: &Value) -> bool {
    let attribute = place.attribute;
    // An element that they have added is not one of the plan, however similar the two are.
    let prior_parent = place.counterpart_of_parent();
    let is_in_their_element = place.in_list && prior_parent.is_null();
    // In a set or a reordered list, `config` is only guessed, so the value may be configured after all.
    if is_in_their_element || place.is_guessed || !can_be_theirs(attribute) {
        return false;
    }
    // A mask or a hash must never be sent in place of a secret.
    let is_readable = || is_plain_secret(attribute, current) && is_plain_secret(attribute, prior);
    if may_be_secret(attribute) && !is_readable() {
        return false;
    }
    if current.is_null() && !absence_shows_clearing(attribute, config, prior) {
        return false;
    }
    changed(attribute, current, prior)
}

/// Whether a read without a value shows that someone has cleared the one that the server had chosen. It
/// does not if responses may omit (*withhold*) a value that the server has.
fn absence_shows_clearing(attribute: &Attribute, config: &Value, prior: &Value) -> bool {
    let was_chosen = config.is_null() && attribute.may_be_computed() && !is_zero(prior);
    was_chosen && !attribute.may_be_withheld()
}

/// Whether a change of the argument can be kept. Reads must show it, and it must not be a variant or conflict with a
/// sibling, which the plan may set. Sending their version would defeat optimistic locking.
fn can_be_theirs(attribute: &Attribute) -> bool {
    let stands_alone = !attribute.inline && !attribute.has_exclusions();
    attribute.is_argument() && attribute.returned && stands_alone && !attribute.is_lock_version()
}

/// Whether `value` is the secret itself, and not a mask or a hash of it.
fn is_plain_secret(attribute: &Attribute, value: &Value) -> bool {
    let text = value.as_str().unwrap_or_default();
    !text.is_empty() && !mask::is_stand_in(text) && !mask::stands_in(attribute.name, text)
}
