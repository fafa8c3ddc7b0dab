//! Visits the attributes of a value at every depth, each with its counterparts in the prior state and in a second
//! value, and with its key in the [`Memory`](super::Memory).

use super::variants::has_known_variant;
use crate::declaration::{Attribute, Kind};
use crate::value::{collection, elements, member, pair, pointer};
use crate::wire::request::{is_of_another_variant, kept::may_be_another};
use tfsdk::Value;

/// The key of an element that the prior state does not have. No fact is stored below it.
pub(super) const NEW: &str = "new";

pub(super) fn attribute_key(parent: &str, attribute: &Attribute) -> String {
    match attribute.inline {
        true => entry_key(parent, attribute.name),
        false => [parent, &pointer::of_attribute(attribute)].concat(),
    }
}

pub(super) fn entry_key(parent: &str, name: &str) -> String {
    [parent, "/", &pointer::escape(name)].concat()
}

#[derive(Clone, Debug)]
pub(super) struct Peers<'a> {
    /// The key of the prior value in the memory.
    pub key: String,
    pub prior: &'a Value,
    /// The counterpart in a second value that the caller chooses, usually the configuration or a response.
    pub other: &'a Value,
    pub secret: bool,
    /// Inside a list or set.
    pub listed: bool,
    /// Inside an element that may have replaced the prior one, since it has another key or name.
    pub renamed: bool,
    /// A change of the attribute, or of one around it, replaces the object.
    pub create_only: bool,
    /// The attribute belongs to another variant than the visited object has.
    pub excluded: bool,
    /// Inside a set, or a list whose `other` has another order, `other` is only the best guess.
    pub guessed: bool,
    /// The counterparts of the object around an attribute, and the attribute's name.
    within: Option<(&'a Peers<'a>, &'static str)>,
}

impl<'a> Peers<'a> {
    pub(super) fn root(prior: &'a Value, other: &'a Value) -> Self {
        Self {
            key: String::new(),
            prior,
            other,
            secret: false,
            listed: false,
            renamed: false,
            create_only: false,
            excluded: false,
            guessed: false,
            within: None,
        }
    }

    pub(super) fn attribute(&'a self, attribute: &Attribute) -> Self {
        Self {
            within: Some((self, attribute.name)),
            key: attribute_key(&self.key, attribute),
            secret: self.secret || attribute.sensitive,
            create_only: self.create_only || attribute.replaces,
            ..self.entry(attribute.name)
        }
    }

    /// Whether the prior object had another variant than that of the visited `attribute`.
    pub(super) fn was_excluded(&self, attribute: &Attribute) -> bool {
        (self.within).is_some_and(|(outer, _)| is_of_another_variant(attribute, outer.prior))
    }

    /// Whether the object around the visited attribute has a counterpart in `prior`.
    pub(super) fn has_prior_object(&self) -> bool {
        (self.within).is_some_and(|(outer, _)| !outer.prior.is_null())
    }

    /// The names of the attributes that lead to the value, without indexes and keys: `rules.port`.
    pub(super) fn address(&self) -> String {
        match self.within {
            None => String::new(),
            Some((outer, name)) if outer.within.is_none() => name.to_owned(),
            Some((outer, name)) => format!("{}.{name}", outer.address()),
        }
    }

    fn entry(&self, name: &str) -> Self {
        Self {
            key: entry_key(&self.key, name),
            prior: member(self.prior, name),
            other: member(self.other, name),
            ..*self
        }
    }
}

/// Returns whether to descend into the value.
pub(super) type Visitor<'v> = dyn FnMut(&'static Attribute, &mut Value, &Peers<'_>) -> bool + 'v;

/// Calls `visitor` for each attribute of `object`, parents first. The visitor may change the value.
pub(super) fn visit(
    attributes: &'static [Attribute],
    object: &mut Value,
    peers: &Peers<'_>,
    visitor: &mut Visitor<'_>,
) {
    for attribute in attributes {
        let excluded = is_of_another_variant(attribute, object)
            && has_known_variant(attributes, attribute, object);
        let members = object.as_object_mut();
        if let Some(value) = members.and_then(|all| all.get_mut(attribute.name)) {
            let mut peers = peers.attribute(attribute);
            peers.excluded = excluded;
            if visitor(attribute, value, &peers) {
                inside(&attribute.kind, value, &peers, visitor);
            }
        }
    }
}

pub(super) fn inside(kind: &Kind, value: &mut Value, peers: &Peers<'_>, visitor: &mut Visitor<'_>) {
    match (kind, &mut *value) {
        (Kind::Object(attributes), value) => visit(attributes, value, peers, visitor),
        (Kind::Map(Kind::Object(attributes)), Value::Map(entries)) => {
            for (name, entry) in entries {
                visit(attributes, entry, &peers.entry(name), visitor);
            }
        }
        (
            Kind::List(Kind::Object(attributes)) | Kind::Set(Kind::Object(attributes)),
            Value::List(all) | Value::Set(all),
        ) => {
            let (priors, others) = (elements(peers.prior), elements(peers.other));
            let partners = pair(all, priors).into_iter().zip(pair(all, others));
            for (position, (element, (prior, other))) in all.iter_mut().zip(partners).enumerate() {
                let is_renamed = |at: usize| may_be_another(attributes, [element, &priors[at]]);
                let peers = Peers {
                    key: prior.map_or_else(|| NEW.to_owned(), |at| format!("{}/{at}", peers.key)),
                    prior: prior.map_or(&Value::Null, |at| &priors[at]),
                    other: other.map_or(&Value::Null, |at| &others[at]),
                    listed: true,
                    renamed: peers.renamed || prior.is_some_and(is_renamed),
                    guessed: peers.guessed
                        || other != Some(position)
                        || matches!(kind, Kind::Set(_)),
                    ..*peers
                };
                visit(attributes, element, &peers, visitor);
            }
            *value = collection(kind, std::mem::take(all));
        }
        _ => {}
    }
}
