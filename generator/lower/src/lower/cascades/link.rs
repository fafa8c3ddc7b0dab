//! Works out how the provider finds a parent's children: by which of their attributes, and with which values for their list.
//!
//! ```text
//! parent    GET /sites/{site}/hives/{id}
//! children  GET /sites/{site_id}/frames     `hive_id` is the parent's `id`, and the scope `site_id` is its `site`
//! ```

use crate::model::{Cascade, Kind, Operation, Provider, Reference, Resource, Returned};
use std::collections::BTreeMap;
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::IntoMap;

/// An attribute that refers to the parent.
#[derive(Clone, Copy)]
pub struct Referrer<'a> {
    pub type_name: &'a str,
    pub resource: &'a Resource,
    pub address: &'a str,
    pub reference: &'a Reference,
}

impl Referrer<'_> {
    /// Whether users set it, and it surely refers to one such parent.
    pub fn is_plain_argument(&self) -> bool {
        let attribute = self.resource.attributes.find(self.address);
        attribute.is_some_and(|attribute| attribute.presence.is_argument())
            && self.is_single()
            && !self.reference.tentative
    }

    /// Whether it holds one key. An object with a list of keys has other parents too.
    pub fn is_single(&self) -> bool {
        let attribute = self.resource.attributes.find(self.address);
        attribute.is_some_and(|attribute| !matches!(attribute.kind, Kind::List(_) | Kind::Set(_)))
    }
}

/// The references of all resources, also the tentative ones, by the type name of their target.
pub fn referrers(provider: &Provider) -> BTreeMap<&str, Vec<Referrer<'_>>> {
    let mut all: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (type_name, resource) in &provider.resources {
        for (address, reference) in provider.references.get(type_name).into_iter().flatten() {
            all.entry(reference.resource.as_str())
                .or_default()
                .push(Referrer {
                    type_name,
                    resource,
                    address,
                    reference,
                });
        }
    }
    all
}

/// Why the provider cannot find the children.
pub enum Obstacle {
    /// The child or the parent lacks the attribute, or has it only inside a list.
    NoAttribute,
    NoList,
    /// The list needs this attribute, for which the parent has no value.
    Unscoped(String),
    /// Neither the list's request nor any response has the attribute.
    Unread,
}

#[derive(Clone, Copy)]
pub struct Parent<'a> {
    pub provider: &'a Provider,
    pub type_name: &'a str,
    pub resource: &'a Resource,
    pub referrers: &'a [Referrer<'a>],
}

impl<'a> Parent<'a> {
    /// The cascade to the objects of `child_type` whose `attribute` equals the parent's `parent_attribute`.
    pub fn link(
        self,
        child_type: &str,
        attribute: &str,
        parent_attribute: &str,
    ) -> Result<Cascade, Obstacle> {
        let child = self
            .provider
            .resources
            .get(child_type)
            .ok_or(Obstacle::NoAttribute)?;
        if !is_addressable(child, attribute) || !is_addressable(self.resource, parent_attribute) {
            return Err(Obstacle::NoAttribute);
        }
        if child.element.is_some() {
            return Err(Obstacle::NoList);
        }
        let list = child.list_of_children().ok_or(Obstacle::NoList)?;
        let is_returned = (child.attributes.find(attribute))
            .is_some_and(|link| link.returned == Returned::Always);
        if !is_returned && list.parameters().all(|name| name != attribute) {
            return Err(Obstacle::Unread);
        }
        Ok(Cascade {
            resource: child_type.to_owned(),
            attribute: attribute.to_owned(),
            parent_attribute: parent_attribute.to_owned(),
            scope: self.scope(child, list, attribute)?,
            stated: false,
        })
    }

    /// The parent's attribute for each one that locates the children, apart from their `link`.
    fn scope(
        self,
        child: &Resource,
        list: &Operation,
        link: &str,
    ) -> Result<BTreeMap<String, String>, Obstacle> {
        let by_position = self.shared_prefix(list);
        let is_in_path = |name: &str| list.path_parameters.values().any(|filling| filling == name);
        let locates = |name: &str| {
            let mut of_item = child
                .operations
                .direct_read()
                .into_iter()
                .flat_map(Operation::parameters);
            is_in_path(name)
                || child.from_provider.contains_key(name)
                || of_item.any(|other| other == name)
        };
        let mut scope = BTreeMap::new();
        for name in list.parameters() {
            let is_own_key = child.key().is_some_and(|key| key == name) && !is_in_path(name);
            if name == link || is_own_key || !locates(name) {
                continue;
            }
            let is_parent_key = self.resource.key().is_some_and(|key| key == name);
            let namesake = (!is_parent_key && is_addressable(self.resource, name)).then_some(name);
            match by_position.get(name).copied().or(namesake) {
                Some(source) => {
                    scope.insert(name.to_owned(), source.to_owned());
                }
                None if is_in_path(name) && !child.from_provider.contains_key(name) => {
                    return Err(Obstacle::Unscoped(name.to_owned()));
                }
                None => {}
            }
        }
        Ok(scope)
    }

    /// The attributes in the start that the path of `list` shares with the parent's, each with the parent's attribute.
    fn shared_prefix<'l>(self, list: &'l Operation) -> BTreeMap<&'l str, &'a str> {
        let operations = &self.resource.operations;
        let Some(item) = operations.direct_read().or(operations.delete.as_ref()) else {
            return BTreeMap::new();
        };
        let parts = Template::new(&list.path)
            .parts()
            .zip(Template::new(&item.path).parts());
        parts
            .take_while(|((own, _), (of_parent, _))| own == of_parent)
            .filter_map(|((_, own), (_, of_parent))| {
                Some((filling(list, own?)?, filling(item, of_parent?)?))
            })
            .into_map()
    }
}

fn filling<'o>(operation: &'o Operation, parameter: &str) -> Option<&'o str> {
    let name = operation
        .path_parameters
        .get(parameter.trim_end_matches('+'));
    name.map(String::as_str)
}

/// Whether the resource has one value at `address`, and not one in each element of a collection.
fn is_addressable(resource: &Resource, address: &str) -> bool {
    let chain = resource.attributes.chain_to(address).unwrap_or_default();
    chain.split_last().is_some_and(|(last, outer)| {
        last.kind.object().is_none()
            && outer
                .iter()
                .all(|object| matches!(object.kind, Kind::Object(_)))
    })
}
