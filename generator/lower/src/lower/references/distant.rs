//! Finds the target of a reference anywhere in the API, by the names of collections, path parameters and types.

use super::sites::{Name, Site};
use crate::model::reference::{Prefix, element, is_amount, is_collapsed, is_id, is_in_path, shape};
use crate::model::{Fact, Kind, Presence, Provider, ReferenceEvidence as Evidence, Resource};
use crate::naming::{self, fold};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::id;

/// An argument that may be a reference.
pub struct Argument<'a> {
    provider: &'a Provider,
    owner: &'a str,
    name: Name,
    is_in_path: bool,
    is_required: bool,
    /// Whether its values can only be ids, so that `project` is as clear as `project_id`.
    is_id: bool,
    /// Whether the API has it as a nested object with an id.
    is_object: bool,
}

/// How well a resource fits an argument. Earlier fields weigh more.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Fit {
    /// `device_role` beside `device`, for its `role`.
    is_sibling: bool,
    is_collection: bool,
    has_type_name: bool,
    is_parameter: bool,
    shared_segments: usize,
}

/// The type names by each folded word that an argument may have for them: the last of the name, the collection and the
/// path parameter. No other type can fit, so an argument is not compared with the whole API.
pub struct Spellings(BTreeMap<String, BTreeSet<String>>);

impl Spellings {
    pub fn new(provider: &Provider) -> Self {
        let mut all = BTreeMap::<_, BTreeSet<_>>::new();
        for (name, resource) in &provider.resources {
            let collection = collection(resource).map(|last| naming::singular(&last));
            let words = [last_word(name)]
                .into_iter()
                .chain(collection.as_deref())
                .chain(own_parameters(resource));
            for word in words {
                all.entry(fold(word)).or_default().insert(name.clone());
            }
        }
        Self(all)
    }

    fn types(&self, words: [&str; 3]) -> BTreeSet<&String> {
        words
            .into_iter()
            .filter_map(|word| self.0.get(&fold(word)))
            .flatten()
            .collect()
    }
}

fn last_word(name: &str) -> &str {
    name.rsplit('_').next().unwrap_or(name)
}

/// The last fixed segment of the create's path, spelled as an attribute.
fn collection(resource: &Resource) -> Option<String> {
    let last = shape(&resource.operations.create)
        .into_iter()
        .rfind(|one| *one != "{}")?;
    naming::attribute(last).ok()
}

/// The parameters that end the paths of the read and the delete.
fn own_parameters(resource: &Resource) -> impl Iterator<Item = &str> {
    let operations = &resource.operations;
    let all = operations.read.iter().chain(&operations.delete);
    all.filter_map(|one| {
        Some(
            one.path
                .trim_end_matches('/')
                .strip_suffix('}')?
                .rsplit_once('{')?
                .1,
        )
    })
}

impl<'a> Argument<'a> {
    pub fn new(provider: &'a Provider, owner: &str, site: &Site<'_>) -> Option<Self> {
        let attribute = site.attribute;
        let (owner, resource) = provider.resources.get_key_value(owner)?;
        let mut parameters = resource.operations.create.path_parameters.values();
        let is_in_path = site.is_top_level()
            && (is_in_path(attribute) || parameters.any(|one| one == site.name()));
        let mut name = Name::of(site);
        // In a body, `username` is as often the object's own name as a user's.
        if is_in_path
            && name.key().is_none()
            && let Some(stem) = name
                .whole
                .strip_suffix("name")
                .filter(|one| !one.is_empty())
        {
            name.whole = format!("{stem}_name");
        }
        let is_number = *element(&attribute.kind) == Kind::Integer && !is_amount(site.name());
        Some(Self {
            provider,
            owner,
            name,
            is_in_path,
            is_required: is_in_path
                || attribute.is(Fact::Needed)
                || attribute.presence == Presence::Required && site.is_top_level(),
            is_id: is_number || is_id(site.name(), attribute),
            is_object: is_collapsed(attribute)
                || !site.is_top_level() && id::PLAIN.contains(&site.name()),
        })
    }

    pub fn target(&self, spellings: &Spellings) -> Option<(&'a str, Evidence)> {
        let noun = self.name.stem();
        // A bare `id` or `key` refers to no other type, whatever that is called.
        if id::OPAQUE.contains(&noun) || id::NATURAL.contains(&noun) {
            return None;
        }
        // An object is surely a reference, so `parent` in `parent_group` only qualifies its noun.
        let unqualified = noun.match_indices('_').map(|(at, _)| &noun[at + 1..]);
        let mut unqualified = unqualified.filter(|_| self.is_object);
        self.best(spellings, noun).or_else(|| {
            let own = self.is_own_parent().then_some(self.owner);
            let other = || Some(unqualified.find_map(|noun| self.best(spellings, noun))?.0);
            Some((own.or_else(other)?, Evidence::Name))
        })
    }

    /// The evidence if its name spells the collection of `type_name`. `shelf_name` may be a plain text, unless shelves
    /// are addressed by name.
    pub fn evidence_for(&self, type_name: &str) -> Evidence {
        let mut keys = self.provider.resources[type_name].import.iter();
        let holds_key = match self.name.key() {
            Some(key) if id::is_name(key) => keys.any(|one| one == key || *one == self.name.whole),
            _ => self.is_id,
        };
        match holds_key || self.is_in_path {
            true => Evidence::Operations,
            false => Evidence::Name,
        }
    }

    /// Whether it holds a key, and its name is that of the type or its collection. A path parameter of the same name is
    /// not enough: the settings and the logo of a board may both be at `{board_id}`.
    pub fn spells(&self, type_name: &str) -> bool {
        if type_name == self.owner {
            return self.is_own_parent() && self.is_id;
        }
        let fit = self.fit(self.name.stem(), type_name);
        // An element has the path of the object that it is a part of.
        let is_element = self.provider.resources[type_name].element.is_some();
        let is_named = fit.is_sibling || fit.has_type_name || fit.is_collection && !is_element;
        is_named && self.evidence_for(type_name) == Evidence::Operations
    }

    /// Whether it is the `parent` or `parent_folder` of a folder.
    fn is_own_parent(&self) -> bool {
        let rest = self.name.stem().strip_prefix("parent");
        !self.is_required
            && self.name.key().is_none_or(|key| !id::is_name(key))
            && rest.is_some_and(|rest| self.owner.ends_with(rest))
    }

    /// The resource that fits `noun` best. If several fit equally well, the one with the shortest name is a guess.
    fn best(&self, spellings: &Spellings, noun: &str) -> Option<(&'a str, Evidence)> {
        if !self.is_in_path && self.names_collection(noun, &self.provider.resources[self.owner]) {
            return None;
        }
        let spelled = spellings
            .types([last_word(noun), noun, &self.name.whole])
            .into_iter();
        let others = spelled
            .filter(|one| *one != self.owner)
            .filter_map(|one| Some(self.provider.resources.get_key_value(one)?.0));
        let mut all =
            Vec::from_iter(others.filter_map(|one| Some((self.judge(noun, one)?, one.as_str()))));
        all.order_by_key(|(rank, name)| (std::cmp::Reverse(*rank), name.len()));
        match all[..] {
            [(first, name), (second, _), ..] if first == second => Some((name, Evidence::Name)),
            [((evidence, _), name), ..] => Some((name, evidence)),
            [] => None,
        }
    }

    /// `None` if the argument cannot mean the type.
    fn judge(&self, noun: &str, type_name: &str) -> Option<(Evidence, Fit)> {
        let fit = self.fit(noun, type_name);
        let is_spelled = fit.is_sibling || fit.is_collection || fit.is_parameter;
        if is_spelled && self.evidence_for(type_name) == Evidence::Operations {
            return Some((Evidence::Operations, fit));
        }
        let scope = type_name
            .strip_suffix(noun)
            .filter(|one| one.ends_with('_'))?;
        let is_likely = match self.name.key() {
            _ if self.is_in_path => true,
            Some(key) if id::is_name(key) => self.is_required && fit.has_type_name,
            Some(_) => self.is_required || self.is_object || self.owner.starts_with(scope),
            // A server may create an object for an unknown name, but not for an unknown id.
            None => {
                fit.has_type_name
                    && (self.is_required || has_assigned_id(&self.provider.resources[type_name]))
            }
        };
        is_likely.then_some((Evidence::Name, fit))
    }

    fn fit(&self, noun: &str, type_name: &str) -> Fit {
        let [own, other] = [self.owner, type_name].map(|name| &self.provider.resources[name]);
        let [own_path, path] = [own, other].map(|one| shape(&one.operations.create));
        let shared_segments = own_path
            .iter()
            .zip(&path)
            .take_while(|(a, b)| a == b)
            .count();
        let [owner, short] = [self.owner, type_name].map(|name| self.provider.without_prefix(name));
        let scope = short.strip_suffix(noun).filter(|one| one.ends_with('_'));
        let is_own_key = !self.is_in_path && own.key() == Some(&self.name.whole);
        Fit {
            is_sibling: shared_segments + 1 == path.len()
                && !Fact::Association.is_among(&other.reasons)
                && scope.is_some_and(|scope| format!("{owner}_").starts_with(scope)),
            is_collection: short == noun || self.names_collection(noun, other),
            has_type_name: short == noun,
            is_parameter: !is_own_key && self.names_parameter(other),
            shared_segments,
        }
    }

    /// As `shelf_id` names `/shelves`. A singular segment is often a variant, as in `/stages/source`.
    fn names_collection(&self, noun: &str, resource: &Resource) -> bool {
        collection(resource).is_some_and(|last| {
            fold(&naming::singular(&last)) == fold(noun)
                && (last != noun || self.name.key().is_some())
        })
    }

    /// As `shelf_id` names the parameter in `/racks/{shelf_id}`.
    fn names_parameter(&self, resource: &Resource) -> bool {
        resource.element.is_none()
            && own_parameters(resource).any(|last| fold(last) == fold(&self.name.whole))
    }
}

fn has_assigned_id(resource: &Resource) -> bool {
    let key = Prefix::of_object(resource)
        .next()
        .and_then(|mut path| resource.attributes.get(path.attributes.pop()?));
    key.is_some_and(|one| one.presence == Presence::Computed)
}
