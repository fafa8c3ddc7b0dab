//! Finds a target by how the API spells or reads its key, where neither its name nor its path shows it.
//!
//! | Argument | Target |
//! | --- | --- |
//! | `id` in `GET /GetBucketInfo?id=`, whose response lists the grants | The bucket, whose own read that is |
//! | `access_key_id` | The `key` whose assigned id is the property `accessKeyId` |
//! | `target.namespace` | The `namespace` whose key `namespace` is in the paths of several types |

use super::sites::{Name, Site};
use crate::model::reference::Target;
use crate::model::{Argument, Fact, Operation, Presence, Provider, Resource};
use crate::naming::fold;
use std::collections::BTreeMap;

pub struct Keys<'a> {
    /// The keys that are named like their type, and that scope several other types.
    scopes: BTreeMap<&'a str, Target<'a>>,
    /// The keys that the server assigns, by their folded property.
    by_property: BTreeMap<String, Vec<Target<'a>>>,
    /// The same by the path of the read, and the query parameter that has the key.
    by_parameter: BTreeMap<(&'a str, &'a str), Vec<Target<'a>>>,
}

impl<'a> Keys<'a> {
    pub fn new(provider: &'a Provider) -> Self {
        let mut keys = Self {
            scopes: BTreeMap::new(),
            by_property: BTreeMap::new(),
            by_parameter: BTreeMap::new(),
        };
        for (type_name, resource) in &provider.resources {
            let Some(key) = own_key(resource) else {
                continue;
            };
            let target = (type_name.as_str(), key.as_str());
            if provider.without_prefix(type_name) == key && is_scope(provider, target) {
                keys.scopes.insert(key.as_str(), target);
            }
            keys.add_assigned(resource, target);
        }
        keys
    }

    fn add_assigned(&mut self, resource: &'a Resource, target: Target<'a>) {
        let (_, key) = target;
        let attribute = resource.attributes.get(key);
        let Some(attribute) = attribute.filter(|key| key.presence == Presence::Computed) else {
            return;
        };
        let property = fold(&attribute.wire);
        self.by_property.entry(property).or_default().push(target);
        if let Some(parameter) = read_parameter(resource, key) {
            self.by_parameter.entry(parameter).or_default().push(target);
        }
    }

    pub fn target(&self, owner: &str, resource: &Resource, site: &Site<'_>) -> Option<Target<'a>> {
        let mut found = self.scopes.get(site.name()).copied();
        if found.is_none() && site.is_top_level() {
            found = self
                .by_read(resource, site)
                .or_else(|| self.by_property(site));
        }
        let (type_name, key) = found?;
        (type_name != owner).then_some((type_name, key))
    }

    fn by_read(&self, resource: &Resource, site: &Site<'_>) -> Option<Target<'a>> {
        let parameter = read_parameter(resource, &site.address)?;
        let mut known = self.by_parameter.iter();
        let (_, targets) = known.find(|(other, _)| **other == parameter)?;
        sole(targets)
    }

    /// The type's name must fit too, because the settings of a user may also have `userId` as their key.
    fn by_property(&self, site: &Site<'_>) -> Option<Target<'a>> {
        let name = Name::of(site);
        name.key()?;
        let (type_name, key) = sole(self.by_property.get(&fold(&name.whole))?)?;
        let is_named = type_name.rsplit('_').next() == name.stem().rsplit('_').next();
        is_named.then_some((type_name, key))
    }
}

/// The key in its path, or else the assigned id in the query of its read.
fn own_key(resource: &Resource) -> Option<&String> {
    if Fact::Association.is_among(&resource.reasons) {
        return None;
    }
    let reads = resource.operations.read.iter();
    let mut in_query = reads
        .flat_map(|read| read.query.values())
        .filter_map(Argument::attribute);
    let is_assigned = |name: &&String| {
        let attribute = resource.attributes.get(name.as_str());
        attribute.is_some_and(|attribute| attribute.presence == Presence::Computed)
    };
    resource.key().or_else(|| in_query.find(is_assigned))
}

fn is_scope(provider: &Provider, (type_name, key): Target<'_>) -> bool {
    let children = provider.resources.iter().filter(|(name, resource)| {
        let mut parameters = resource.operations.create.path_parameters.values();
        name.as_str() != type_name && parameters.any(|attribute| attribute == key)
    });
    children.count() > 1
}

fn sole<'a>(targets: &[Target<'a>]) -> Option<Target<'a>> {
    match targets {
        [target] => Some(*target),
        _ => None,
    }
}

/// The path of the read, and its query parameter that `attribute` fills.
fn read_parameter<'r>(resource: &'r Resource, attribute: &str) -> Option<(&'r str, &'r str)> {
    let read: &Operation = resource.operations.read.as_ref()?;
    let mut query = read.query.iter();
    let (parameter, _) = query.find(|(_, argument)| {
        Argument::attribute(argument).is_some_and(|name| name == attribute)
    })?;
    Some((read.path.as_str(), parameter.as_str()))
}
