//! Keeps the values that someone else has changed between the plan and the apply, if the configuration does not set them.
//! A request that replaces an object would otherwise send the planned ones back.

use super::plan::is_version;
use super::visit::{Peers, visit};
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
    pub(crate) fn find(
        attributes: &'static [Attribute],
        [config, prior]: [&Value; 2],
        mut current: Value,
        is_ignored: impl Fn(&str) -> bool,
    ) -> Option<Self> {
        let (root, mut has_any) = (Peers::root(prior, config), false);
        let mut cleared = BTreeSet::new();
        visit(
            attributes,
            &mut current,
            &root,
            &mut |attribute, value, peers| {
                let is_open = peers.other.is_null() && attribute.provider_default().is_none()
                    || is_ignored(&peers.address());
                // An element that they have added is not one of the plan, however similar the two are.
                let is_in_their_element = peers.listed && !peers.has_prior_object();
                let is_cleared = value.is_null()
                    && peers.other.is_null()
                    && attribute.may_be_computed()
                    && !is_zero(peers.prior)
                    && !attribute.may_be_withheld();
                let is_theirs = is_open
                    && !is_in_their_element
                    && !peers.guessed
                    && can_be_theirs(attribute)
                    && (!may_be_secret(attribute)
                        || is_readable(attribute, [&*value, peers.prior]))
                    && (!value.is_null() || is_cleared)
                    && changed(attribute, value, peers.prior);
                has_any |= is_theirs;
                if is_theirs && is_cleared {
                    cleared.insert(peers.key.clone());
                }
                let has_parts = !is_open && !attribute.kind.members().is_empty();
                if !is_theirs && !has_parts {
                    value.clone_from(peers.prior);
                }
                has_parts && value != peers.prior
            },
        );
        has_any.then(|| Self {
            attributes,
            prior: prior.clone(),
            current,
            cleared,
        })
    }

    /// The values that the server has given to the new object `current` where the plan of its create has none.
    pub(crate) fn chosen_in_create(
        attributes: &'static [Attribute],
        create: Content<'_>,
        current: &Value,
    ) -> Self {
        let (mut completed, root) = (create.plan.clone(), Peers::root(current, create.config));
        visit(
            attributes,
            &mut completed,
            &root,
            &mut |attribute, value, peers| {
                let is_open = value.is_null() || value.is_unknown();
                let is_chosen = !is_zero(peers.prior) && !may_be_secret(attribute);
                if is_open && is_chosen && can_be_theirs(attribute) && !peers.renamed {
                    value.clone_from(peers.prior);
                }
                !is_open
            },
        );
        Self {
            attributes,
            prior: create.plan.clone(),
            current: completed,
            cleared: BTreeSet::new(),
        }
    }

    /// The top-level attributes that have such a change.
    pub(crate) fn names(&self) -> impl Iterator<Item = &'static str> {
        let names = self.attributes.iter().map(|one| one.name);
        names.filter(|name| member(&self.current, name) != member(&self.prior, name))
    }

    pub(crate) fn has_changed(&self, path: &AttributePath) -> bool {
        self.current.get(path) != self.prior.get(path)
    }

    /// Without the cleared values that `plan` changes. A planned removal is sent whatever a read shows, because it may lag.
    pub(crate) fn beside(&self, plan: &Value) -> Self {
        let (mut theirs, root) = (self.clone(), Peers::root(&self.prior, &self.current));
        visit(
            self.attributes,
            &mut plan.clone(),
            &root,
            &mut |_, value, peers| {
                let is_changed = value != peers.prior;
                if is_changed {
                    theirs.cleared.remove(&peers.key);
                }
                is_changed
            },
        );
        theirs
    }

    /// Puts their values into `object`, a plan or a prior state, where that has the prior one.
    pub(crate) fn put_into(&self, object: &mut Value) {
        let root = Peers::root(&self.prior, &self.current);
        visit(
            self.attributes,
            object,
            &root,
            &mut |attribute, value, peers| {
                if self.cleared.contains(&peers.key) && value == peers.prior && !peers.renamed {
                    *value = Value::Null;
                }
                if peers.other == peers.prior || peers.other.is_null() || peers.renamed {
                    return false;
                }
                let was_set = !peers.prior.is_null() && !peers.prior.is_unknown();
                let has_parts = was_set && !attribute.kind.members().is_empty();
                if !has_parts && value == peers.prior && !peers.excluded {
                    value.clone_from(peers.other);
                }
                has_parts
            },
        );
    }
}

fn can_be_theirs(attribute: &Attribute) -> bool {
    attribute.is_argument()
        && !attribute.inline
        && !attribute.has_exclusions()
        && !is_version(attribute)
        && attribute.returned
}

/// Whether each of `values` is the secret itself, and not a mask or a hash of it.
fn is_readable(secret: &Attribute, values: [&Value; 2]) -> bool {
    let is_plain = |text: &str| {
        !text.is_empty() && !mask::is_stand_in(text) && !mask::stands_in(secret.name, text)
    };
    values
        .iter()
        .all(|value| value.as_str().is_some_and(is_plain))
}
