//! Finds the target that is clear from an attribute's surroundings: the schema of the referenced object decides, then a
//! collection of that name beside or above the attribute's own, as `/teams` is for `team_id` in `/users`.

use super::nouns::{collection, spelled_nouns};
use super::sites::{Name, Site};
use crate::lexicon::references::{BEFORE_PROPER_NOUNS, FOREIGN_KEY_SIBLINGS};
use crate::model::reference::{
    Target, element, implied_key, is_collapsed, is_described_as_id, is_in_path, is_uuid, key_for,
    may_hold_key, may_refer_when_nested, shape,
};
use crate::model::{Attribute, Kind, Presence, Provider, Resource};
use crate::naming;
use std::collections::{BTreeMap, BTreeSet};

pub struct Nearby<'a> {
    provider: &'a Provider,
    /// The type names of resources with a key, by the folded nouns that their name or their path spells.
    by_noun: BTreeMap<String, BTreeSet<&'a str>>,
}

impl<'a> Nearby<'a> {
    pub fn new(provider: &'a Provider) -> Self {
        let mut by_noun: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for (name, resource) in provider.possible_targets() {
            let path = shape(&resource.operations.create);
            let of_path = (0..path.len()).flat_map(|at| spelled_nouns(&path, at));
            for noun in of_path.chain([naming::fold(provider.without_prefix(name))]) {
                by_noun.entry(noun).or_default().insert(name);
            }
        }
        Self { provider, by_noun }
    }

    /// The target of the attribute at `site` in the type `owner`.
    pub fn target(&self, owner: &str, site: &Site<'_>) -> Option<Target<'a>> {
        let attribute = site.attribute;
        let is_possible = site.is_top_level() || may_refer_when_nested(site.name(), attribute);
        if !is_possible || !may_hold_key(attribute) {
            return None;
        }
        let name = Name::of(site);
        let type_name = self
            .by_schema(owner, site)
            .or_else(|| self.by_name(owner, site, &name))?;
        let key = name.key().or_else(|| implied_key(attribute));
        let key = key_for(&self.provider.resources[type_name], key, attribute)?;
        Some((type_name, key))
    }

    fn by_name(&self, owner: &str, site: &Site<'_>, name: &Name) -> Option<&'a str> {
        if !name.is_of_own_api(site) || name.key().is_none() && !is_bare_key(site.attribute) {
            return None;
        }
        let type_name = self.find_by_noun(owner, name.stem(), &name.whole)?;
        let is_own_key = site.attribute.presence == Presence::Computed && self.is_key(owner, site);
        (!is_own_key && !self.is_contradicted(site, name, type_name)).then_some(type_name)
    }

    /// Whether the attribute is the key of its own resource.
    pub fn is_key(&self, owner: &str, site: &Site<'_>) -> bool {
        let key = self.provider.resources.get(owner).and_then(Resource::key);
        key == Some(&site.address)
    }

    /// Whether something about the attribute speaks against the `target` that its name suggests.
    pub fn is_contradicted(&self, site: &Site<'_>, name: &Name, target: &str) -> bool {
        let has_sibling = |end: &&str| site.has_sibling(&format!("{}_{end}", name.stem()));
        // `service_uuid` does not refer to a service whose key is `id`.
        let mut attributes = self.provider.resources[target].attributes.keys();
        let is_other_key = name
            .key()
            .is_some_and(|key| key != "id" && !attributes.any(|own| own.ends_with(key)));
        is_other_key
            || FOREIGN_KEY_SIBLINGS.iter().any(has_sibling)
            || self.names_another_service(site.attribute, target)
    }

    /// Whether the description has a proper noun that is neither the API's nor the target's: "The ID of the token at Stripe."
    fn names_another_service(&self, attribute: &Attribute, target: &str) -> bool {
        let sentence = attribute
            .description
            .split(['.', '\n'])
            .next()
            .unwrap_or_default();
        let words = Vec::from_iter(sentence.split(' '));
        let known = naming::fold(&format!("{}{target} ids uuids", self.provider.title));
        let is_known = |word: &str| known.contains(&naming::singular(&naming::fold(word)));
        // A title capitalises every word.
        let is_title = words
            .iter()
            .all(|word| !word.starts_with(char::is_lowercase));
        !is_title
            && words.windows(2).any(|two| {
                BEFORE_PROPER_NOUNS.contains(&two[0].to_lowercase().as_str())
                    && two[1].starts_with(char::is_uppercase)
                    && !is_known(two[1])
            })
    }

    pub fn by_schema(&self, owner: &str, site: &Site<'_>) -> Option<&'a str> {
        let resources = &self.provider.resources;
        let target = resources.get(owner)?.referenced_by(&site.address)?;
        Some(resources.get_key_value(target)?.0)
    }

    /// Finds the one resource whose name ends in `noun` and whose collection lies beside or above that of `owner`.
    /// Otherwise its whole name must be `noun`, and either have several words or its key be called `name`.
    fn find_by_noun(&self, owner: &str, noun: &str, name: &str) -> Option<&'a str> {
        if self.provider.without_prefix(owner) == noun {
            return None;
        }
        let all = self.by_noun.get(&naming::fold(noun))?.iter().copied();
        let all = all.filter(|name| name.rsplit('_').next() == noun.rsplit('_').next());
        let own = self.path_of(owner);
        let is_own_noun = owner.ends_with(&format!("_{noun}"));
        let rank = |candidate: &'a str| {
            let resource = &self.provider.resources[candidate];
            let is_named = self.provider.without_prefix(candidate) == noun;
            // The owner's own noun means the owner, and not a cousin.
            if is_own_noun && !is_named {
                return None;
            }
            let path = shape(&resource.operations.create);
            let depth = collection(&path, noun).filter(|at| own.starts_with(&path[..*at]));
            let parameters = resource
                .operations
                .read
                .iter()
                .flat_map(|read| read.path_parameters.keys());
            let has_key = || {
                name != noun
                    && parameters
                        .chain(resource.key())
                        .any(|one| naming::fold(one) == naming::fold(name))
            };
            let is_clearly_named = is_named && (noun.contains('_') || has_key());
            (depth.is_some() || is_clearly_named).then_some((depth, is_named))
        };
        let mut ranked = Vec::from_iter(
            all.filter(|name| *name != owner)
                .filter_map(|name| Some((rank(name)?, name))),
        );
        ranked.sort();
        let (_, best) = match ranked[..] {
            [.., second, best] if best.0 == second.0 => return None,
            _ => *ranked.last()?,
        };
        (!self.has_nearer(owner, noun, best)).then_some(best)
    }

    /// Beside `policy_groups`, `group_id` need not mean the `groups` further up.
    pub fn has_nearer(&self, owner: &str, noun: &str, target: &str) -> bool {
        let (own, target_path) = (self.path_of(owner), self.path_of(target));
        let depth =
            collection(&target_path, noun).filter(|at| own.starts_with(&target_path[..*at]));
        let is_nearer = |resource: &Resource| {
            let path = shape(&resource.operations.create);
            let is_beside = path
                .split_last()
                .is_some_and(|(_, area)| Some(area.len()) > depth && own.starts_with(area));
            is_beside && !own.starts_with(&path)
        };
        self.provider.resources.iter().any(|(name, resource)| {
            name.ends_with(noun) && name != target && name != owner && is_nearer(resource)
        })
    }

    /// The shape of a resource's create, or of a data source's read; empty for another type.
    fn path_of(&self, type_name: &str) -> Vec<&'a str> {
        let provider = self.provider;
        let create = provider
            .resources
            .get(type_name)
            .map(|resource| &resource.operations.create);
        let read = || Some(&provider.data_sources.get(type_name)?.read);
        create.or_else(read).map(shape).unwrap_or_default()
    }
}

/// Whether an attribute that is called just `user` holds a key. An integer with a limit or a default is a quantity.
fn is_bare_key(attribute: &Attribute) -> bool {
    let is_plain_integer = *element(&attribute.kind) == Kind::Integer
        && attribute.validators.is_empty()
        && attribute.default.is_none()
        && attribute.description.is_empty();
    is_plain_integer
        || is_uuid(attribute)
        || is_in_path(attribute)
        || is_collapsed(attribute)
        || is_described_as_id(attribute)
}
