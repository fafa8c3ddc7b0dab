//! Gives each path parameter of a resource's requests its attribute. For a boat that is read at
//! `/piers/{id}/boats/{boatId}`, the first row that fits wins:
//!
//! | The parameter | Example | Gets |
//! | --- | --- | --- |
//! | Is an attribute that the mapping has written | `/v2/boats/{label}/paint` | `label` |
//! | Means one of the item's path, or a parent of the create (see `Slot`) | `/boats/{id}/launch` | The boat's key |
//! | Is named after the resource | `/launch/{vesselId}`, for the resource `vessel` | The boat's key |
//! | Is named after an attribute | `/makers/{makerId}/notify`, `/makers/{id}/notify` | `maker_id` |
//! | Ends an update or a delete, and names no other object | `DELETE /wrecks/{key}` | The boat's key |
//! | Has the generic name of a key, about which the review asks | `/tolls/{id}/pay` | The pier's key |
//!
//! Any other parameter has no origin, and `gen` stops. In particular, a position is no evidence outside the item's path.

use crate::infer::{self, Form, evidence::fields};
use crate::lower::context::Subject;
use crate::lower::overrides::renaming;
use crate::lower::reference::stated_path;
use crate::mapping::OperationMapping;
use crate::model::{AttributeMap, Presence, Slot};
use crate::naming::{self, Verb};
use crate::openapi::{Method, Operation};
use std::collections::BTreeMap;

/// What a request does, as far as that says what its path may have.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// `create_path` has given an argument to each of its parameters that is no key.
    Create,
    /// A list has many objects, so its path has their parents.
    List,
    /// An update or a delete must address the object.
    Write,
    Other,
}

/// The keys of a resource, from which the paths of its requests are filled.
#[derive(Clone, Copy)]
pub struct Origins<'a> {
    pub subject: Subject<'a>,
    /// The operation whose path addresses the object.
    pub item: &'a Operation,
    pub create: &'a Operation,
    /// `Identity::bound`.
    pub bound: &'a BTreeMap<String, String>,
}

impl Origins<'_> {
    /// The attribute for each path parameter of `call` that has one. `step` is its entry in the mapping.
    pub fn bind(
        self,
        (call, step): (&Operation, Option<&OperationMapping>),
        purpose: Purpose,
        attributes: &AttributeMap,
    ) -> BTreeMap<String, String> {
        let mut path = Path {
            origins: self,
            call,
            step,
            purpose,
            attributes: Some(attributes),
            filled: stated_path::bound(step, call),
        };
        path.fill_all();
        path.filled
    }

    /// Only the keys of the object and its parents, for a request whose other parameters may be an element's.
    pub fn keys(self, call: &Operation) -> BTreeMap<String, String> {
        let mut path = Path {
            origins: self,
            call,
            step: None,
            purpose: Purpose::Other,
            attributes: None,
            filled: BTreeMap::new(),
        };
        path.fill_all();
        path.filled
    }

    /// The parameter of the item's path that has the object's own key.
    fn key(self) -> Option<Slot> {
        let is_item = self.subject.proposal.form == Form::Item;
        Slot::all(&self.item.path).pop().filter(|_| is_item)
    }

    fn is_of_item(self, parameter: &str) -> bool {
        infer::parameters(&self.item.path)
            .iter()
            .any(|own| own == parameter)
    }
}

/// One path while its parameters are filled.
struct Path<'a> {
    origins: Origins<'a>,
    call: &'a Operation,
    step: Option<&'a OperationMapping>,
    purpose: Purpose,
    /// `None` if only keys are wanted.
    attributes: Option<&'a AttributeMap>,
    filled: BTreeMap<String, String>,
}

impl Path<'_> {
    fn fill_all(&mut self) {
        let slots = Slot::all(&self.call.path);
        for rule in [
            Self::set_apart,
            Self::as_written,
            Self::as_in_item,
            Self::as_in_create,
            Self::as_elsewhere,
            Self::key_by_name,
            Self::key_by_purpose,
            Self::attribute_by_name,
            Self::key_by_mention,
            Self::by_generic_name,
        ] {
            for slot in &slots {
                if !self.filled.contains_key(&slot.name)
                    && let Some(attribute) = rule(self, slot)
                {
                    self.filled.insert(slot.name.clone(), attribute);
                }
            }
        }
    }

    /// A parameter whose name means something else in the item's path.
    fn set_apart(&self, slot: &Slot) -> Option<String> {
        self.bound(&scoped(self.call, &slot.name))
    }

    /// A placeholder that has the name of both the document's parameter and an attribute. In the item's path, and after
    /// the collection of a parent, it is only the document's name.
    fn as_written(&self, slot: &Slot) -> Option<String> {
        let (item, written) = (self.origins.item, infer::parameters(self.step?.named()?));
        let mut of_item = Slot::all(&item.path);
        let is_in_item = of_item
            .iter()
            .any(|own| own.prefix == slot.prefix || own.name == slot.name);
        of_item.pop_if(|_| infer::key(&item.path).ends_with("{}"));
        let is_meant = matches!(self.purpose, Purpose::Write | Purpose::Other)
            && written.contains(&slot.name)
            && slot.is_specific()
            && !is_in_item
            && of_item.iter().all(|parent| parent.noun != slot.noun);
        self.attribute(&slot.name).filter(|_| is_meant)
    }

    fn as_in_item(&self, slot: &Slot) -> Option<String> {
        let counterpart = self.counterpart(slot, self.origins.item)?;
        if self.purpose == Purpose::List
            && let Some(key) = self.origins.key().filter(|key| key.name == counterpart)
            && !stated_path::lists_by_key(slot, &key)
        {
            return None;
        }
        // The mapping's `id` changes only the parameters that are named as in the item's path.
        let own = self
            .bound(&slot.name)
            .filter(|_| !self.origins.is_of_item(&slot.name));
        let is_key = self
            .origins
            .key()
            .is_some_and(|key| key.name == counterpart);
        own.filter(|_| is_key && self.purpose != Purpose::List)
            .or_else(|| self.bound(&counterpart))
    }

    /// A parent that only the create has.
    fn as_in_create(&self, slot: &Slot) -> Option<String> {
        let Origins {
            subject, create, ..
        } = self.origins;
        let parent = self.counterpart(slot, create)?;
        let stated =
            stated_path::bound(subject.step(|entry| &entry.create), create).remove(&parent);
        let own = || {
            self.bound(&parent)
                .filter(|_| !self.origins.is_of_item(&parent))
        };
        let attribute = stated
            .or_else(|| self.bound(&scoped(create, &parent)))
            .or_else(own);
        self.unused(attribute)
    }

    /// A specific name that another request of the resource has too.
    fn as_elsewhere(&self, slot: &Slot) -> Option<String> {
        self.unused(self.bound(&slot.name).filter(|_| slot.is_specific()))
    }

    fn key_by_name(&self, slot: &Slot) -> Option<String> {
        let proposal = self.origins.subject.proposal;
        let is_own = slot.is_about(&proposal.noun) || slot.is_about(&proposal.name);
        self.key().filter(|_| is_own)
    }

    fn key_by_purpose(&self, slot: &Slot) -> Option<String> {
        let is_last = infer::parameters(&self.call.path).last() == Some(&slot.name);
        let is_key = match self.purpose {
            Purpose::Create => infer::key(&self.call.path).ends_with("{}"),
            Purpose::Write => self.addresses_object(slot),
            Purpose::List | Purpose::Other => false,
        };
        self.key().filter(|_| is_last && is_key)
    }

    /// Whether the last parameter of an update or a delete can only be the key.
    fn addresses_object(&self, last: &Slot) -> bool {
        let (api, Some(key)) = (self.origins.subject.context.api, self.origins.key()) else {
            return false;
        };
        if last.names_object() || last.is_specific() && self.attribute_by_name(last).is_some() {
            return false;
        }
        let rest = infer::without_format(&self.call.path).rsplit('}').next();
        let rest = rest.unwrap_or_default().trim_matches(['/', ':', '.']);
        let ends_path =
            rest.is_empty() || matches!(Verb::of(rest), Some(Verb::Update | Verb::Delete));
        // `DELETE /fleets/{id}/boats` is at a collection.
        if !ends_path && naming::fold(rest).contains(&naming::fold(&key.noun)) {
            return false;
        }
        let writable = fields::writable(api, self.call, &key.noun);
        let takes_key = fields::inputs(api, self.call).iter().any(|input| {
            let is_key = |name: String| fields::is_same_key(&name, &key.name, &key.noun);
            input.key().is_some_and(is_key)
                && (input.is_in_query || writable.get(&input.name).is_some())
        });
        let states_inputs = |step: &OperationMapping| {
            step.template().is_some() || step.placeholders().next().is_some()
        };
        let has_other_place = takes_key || self.step.is_some_and(states_inputs);
        // With the key in its body, the path may have either that again or a parent.
        let has_all_parents =
            self.filled.len() + 1 >= infer::parameters(&self.origins.item.path).len();
        let is_update = matches!(self.call.method, Method::Put | Method::Patch);
        !has_other_place
            || has_all_parents
            || last.name == key.name
            || is_update && !last.is_specific()
    }

    fn attribute_by_name(&self, slot: &Slot) -> Option<String> {
        self.attribute(&slot.namesake()?)
    }

    /// `/boat-settings/{id}`
    fn key_by_mention(&self, slot: &Slot) -> Option<String> {
        let mut of_item = Slot::all(&self.origins.item.path);
        of_item.pop_if(|_| self.purpose == Purpose::List && self.origins.key().is_some());
        let mut mentioned = of_item.iter().rev().filter(|own| slot.mentions(&own.noun));
        mentioned.find_map(|own| self.unused(self.bound(&own.name)))
    }

    /// A name such as `id` means the item's parameter of that name, or the key attribute of that name. Beside the key, it
    /// may be any argument: `/boats/{id}/rename/{name}`.
    fn by_generic_name(&self, slot: &Slot) -> Option<String> {
        let bound = self.origins.bound;
        let own_key = self.origins.key().and_then(|key| self.bound(&key.name));
        let namesake = bound.values().find(|key| **key == slot.name).cloned();
        let mut keys = [self.bound(&slot.name), namesake].into_iter().flatten();
        let is_listed =
            |key: &String| self.purpose == Purpose::List && Some(key) == own_key.as_ref();
        let argument = || {
            let name = self.attribute(&naming::attribute(&slot.name).ok()?)?;
            let is_computed = self
                .attributes?
                .get(&name)
                .is_some_and(|one| one.presence == Presence::Computed);
            let is_taken = self.unused(Some(name.clone())).is_none();
            (self.key().is_none() && !(is_computed && is_taken) && !is_listed(&name))
                .then_some(name)
        };
        keys.find_map(|key| self.unused(Some(key).filter(|key| !is_listed(key))))
            .or_else(argument)
    }

    fn bound(&self, parameter: &str) -> Option<String> {
        self.origins.bound.get(parameter).cloned()
    }

    fn counterpart(&self, slot: &Slot, other: &Operation) -> Option<String> {
        let api = self.origins.subject.context.api;
        let mut all = stated_path::counterparts(api, &self.call.path, &other.path).into_iter();
        all.find(|(own, _)| *own == slot.name)?.1
    }

    /// The object's own key, if the path may have it and does not yet.
    fn key(&self) -> Option<String> {
        let key = self
            .origins
            .key()
            .filter(|_| self.purpose != Purpose::List)?;
        self.unused(self.bound(&key.name))
    }

    fn unused(&self, attribute: Option<String>) -> Option<String> {
        attribute.filter(|name| self.filled.values().all(|used| used != name))
    }

    /// The scalar attribute that the mapping calls `name`. The overrides may yet add or rename it.
    fn attribute(&self, name: &str) -> Option<String> {
        let (attributes, entry) = (self.attributes?, self.origins.subject.entry);
        let name = entry.map_or(name, |entry| renaming::original(entry, attributes, name));
        let exists = match entry.and_then(|entry| entry.attributes.get(name)) {
            Some(own) if own.ignore => false,
            Some(own) if own.extra => true,
            _ => attributes.get(name).is_some_and(|one| one.kind.is_scalar()),
        };
        exists.then(|| name.to_owned())
    }
}

/// The key in `Identity::bound` of a parameter that means something else in `call` than in the item's path.
pub fn scoped(call: &Operation, parameter: &str) -> String {
    format!("{parameter} of {}", call.path)
}
