//! The key of a resource, and where each placeholder of its requests takes its value from.
//!
//! ```text
//! POST /accounts/{account}/piers/{pier}/boats/{id}/paint/{colour}
//!                 Setting         Parent       Key        Argument
//! ```
//!
//! A request names an attribute for each placeholder, and the attribute's role is the origin. A constant is part of the
//! path or an `Argument::Constant`, and the id of a task belongs to a `Wait`, so neither can be taken for an attribute.

use super::{Argument, Fact, Operation, Presence, Resource, Slot, set_of_element};
use crate::naming::fold;
use tfsdk_conventions::placeholder::Side;

/// Where the value of a placeholder comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// [`Resource::key`].
    Key,
    /// Another part of the import ID.
    Parent,
    /// An attribute whose default the provider block supplies.
    Setting,
    Argument,
    /// A computed attribute.
    Response,
    /// The element of a collection that the request adds, changes or removes.
    Element,
}

/// A path parameter that gets the object's key or a parent's, although nothing in the paths shows that it means that.
#[derive(Clone, Debug)]
pub struct Unexplained<'a> {
    pub slot: Slot,
    /// Its position among the parameters of its path.
    pub position: usize,
    pub address: &'a str,
    pub origin: Origin,
}

impl Resource {
    /// The attribute that tells the object from the others of its parent; `None` if no attribute addresses it.
    /// For `GET /piers/{pier}/boats/{id}?region=…` it is `id`, although the import ID ends with the region.
    pub fn key(&self) -> Option<&String> {
        let is = |name: &str, fact| self.attributes.find(name).is_some_and(|one| one.is(fact));
        let is_scope = |name: &String| {
            let mut arguments = self.operations.read.iter().flat_map(Operation::arguments);
            arguments.any(|one| Argument::attribute(one) == Some(name))
                && !is(name, Fact::FillsId)
                && !self
                    .attributes
                    .find(name)
                    .is_some_and(|one| one.handling.identifies)
        };
        let own = self.import.iter().rfind(|name| !is_scope(name));
        own.filter(|name| !is(name, Fact::FillsParent))
            .or(self.import.last())
    }

    /// The origin of the placeholder for `address`.
    pub fn origin(&self, address: &str) -> Origin {
        if set_of_element(address).is_some() {
            return Origin::Element;
        }
        let address = Side::strip(address);
        let attribute = self.attributes.find(address);
        if self.from_provider.contains_key(address) {
            Origin::Setting
        } else if self.key().is_some_and(|key| key == address) {
            Origin::Key
        } else if self.import.iter().any(|part| part == address) {
            Origin::Parent
        } else if attribute.is_some_and(|one| one.presence == Presence::Computed) {
            Origin::Response
        } else {
            Origin::Argument
        }
    }

    /// The request whose path addresses the object.
    pub fn item(&self) -> Option<&Operation> {
        let operations = &self.operations;
        let writes = operations.delete.as_ref().or(operations.update.as_ref());
        operations.direct_read().or(writes)
    }

    /// The parameters of `call` for which the paths do not explain their origin. `type_name` says what the key identifies.
    pub fn unexplained<'a>(&self, type_name: &str, call: &'a Operation) -> Vec<Unexplained<'a>> {
        let slots = Slot::all(&call.path).into_iter().enumerate();
        let filled = slots.filter_map(|(position, slot)| {
            let address = call.path_parameters.get(&slot.name)?;
            Some(Unexplained {
                slot,
                position,
                address,
                origin: self.origin(address),
            })
        });
        filled
            .filter(|one| !self.explains(type_name, call, one))
            .collect()
    }

    fn explains(&self, type_name: &str, call: &Operation, filled: &Unexplained<'_>) -> bool {
        let (slot, address) = (&filled.slot, filled.address);
        let create = &self.operations.create;
        let is_create = std::ptr::eq(call, create);
        match filled.origin {
            Origin::Key if slot.is_about(type_name) => return true,
            Origin::Key => {}
            // The create's path says what a parent is.
            Origin::Parent if !is_create => {}
            _ => return true,
        }
        let known = self
            .item()
            .into_iter()
            .chain((!is_create).then_some(create));
        let known = Vec::from_iter(known.flat_map(|other| slots_of(other, address)));
        let wire = self.attributes.find(address).map(|one| one.wire.as_str());
        let is_named = |name: &str| slot.namesake().is_some_and(|own| fold(&own) == fold(name));
        known.is_empty()
            || known
                .iter()
                .any(|other| slot.may_be(other) || slot.mentions(&other.noun))
            || wire.into_iter().chain([address]).any(is_named)
    }
}

/// The path parameters of `call` that `address` fills.
fn slots_of(call: &Operation, address: &str) -> Vec<Slot> {
    let mut slots = Slot::all(&call.path);
    slots.retain(|slot| {
        call.path_parameters
            .get(&slot.name)
            .is_some_and(|own| own == address)
    });
    slots
}
